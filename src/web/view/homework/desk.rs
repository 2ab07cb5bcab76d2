//! The state of the grading page: the files so far, and the assignment against which they are graded.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use lockscope_homework::{Assignment, HandedIn, named_assignments, strings};
use web_sys::File;
use yew::prelude::*;

use crate::browser::grader::{Grader, is_on_site};
use crate::browser::{homework_files, pending};

#[derive(Default)]
pub struct Desk {
    /// The assignment's link, as typed. Without one, the files decide.
    pub link: RefCell<String>,
    pub files: RefCell<Vec<HandedIn>>,
    /// The grader, or why there is none.
    pub grader: RefCell<Option<Result<Rc<Grader>, String>>>,
    /// How many reads and downloads are under way.
    pub awaited: Cell<usize>,
    pub shows_gradescope: Cell<bool>,
    pub redraw: Callback<()>,
}

impl Desk {
    pub fn add(self: &Rc<Self>, files: Vec<File>) {
        let desk = self.clone();
        self.wait_for(async move {
            let new = homework_files::read(files).await;
            // A file that the teacher adds again was not handed in twice.
            let is_again = |old: &HandedIn| {
                new.iter().any(|new| new == old || new.file == old.file && old.content.is_err())
            };
            desk.files.borrow_mut().retain(|old| !is_again(old));
            desk.files.borrow_mut().extend(new);
            desk.grade();
        });
    }

    /// Brings the grader in line with the link and the files.
    pub fn grade(self: &Rc<Self>) {
        match (self.wanted(), self.grader.take()) {
            (Err(why), _) => _ = self.grader.replace(Some(Err(why.into()))),
            (Ok(wanted), Some(Ok(grader))) if grader.book.borrow().assignment == wanted => {
                self.start(Ok(grader));
            }
            (Ok(wanted), _) => {
                let desk = self.clone();
                self.wait_for(async move {
                    let grader = Grader::load(wanted.clone()).await;
                    if desk.wanted() == Ok(wanted) {
                        desk.start(grader);
                    }
                });
            }
        }
        self.redraw.emit(());
    }

    /// If no file names an assignment, one without tasks still gives each file its row.
    fn wanted(&self) -> Result<Assignment, &'static str> {
        if !self.link.borrow().trim().is_empty() {
            return Assignment::read(&self.link.borrow());
        }
        let named = named_assignments(&self.files.borrow());
        let best = named.iter().find(|one| is_on_site(one)).or(named.first());
        Ok(best.cloned().unwrap_or_else(|| Assignment::new(strings::GRADES, Vec::new())))
    }

    fn start(&self, grader: Result<Rc<Grader>, String>) {
        self.grader.replace(Some(grader.clone()));
        if let Ok(grader) = grader {
            let redraw = self.redraw.clone();
            grader.news.listen(move || redraw.emit(()));
            grader.grade(&self.files.borrow());
        }
    }

    fn wait_for(self: &Rc<Self>, work: impl Future<Output = ()> + 'static) {
        let desk = self.clone();
        self.awaited.update(|count| count + 1);
        self.redraw.emit(());
        pending::spawn("homework", async move {
            work.await;
            desk.awaited.update(|count| count - 1);
            desk.redraw.emit(());
        });
    }
}
