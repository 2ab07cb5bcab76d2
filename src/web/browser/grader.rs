//! Fills a gradebook in the page, with one search at a time in the pool of workers.

use std::cell::RefCell;
use std::rc::Rc;

use gloo_timers::callback::Timeout;
use lockscope_homework::{Answer, Assignment, Gradebook, HandedIn, Item, Job, Task, strings};
use lockscope_state::problem::page_id;

use super::adversary_workers::SearchProgress;
use super::device::now;
use super::worker_news::News;
use super::worker_pool::Workload;
use super::{lessons, pending, site};

/// Exercises run in the page itself, which must draw and take presses between them.
const TURN_MS: u64 = 50;

/// A gradebook at work. Dropping it ends the work.
pub struct Grader {
    pub book: RefCell<Gradebook>,
    pub news: News,
    running: RefCell<Option<(Job, Rc<SearchProgress>)>>,
    next_turn: RefCell<Option<Timeout>>,
}

/// Whether the site has a page for each item.
pub fn is_on_site(assignment: &Assignment) -> bool {
    assignment.items.iter().all(has_page)
}

fn has_page(item: &Item) -> bool {
    match item {
        Item::Problem(id) => site::is_built(&page_id(id)),
        Item::Exercise(id, ..) => site::is_built(id),
    }
}

async fn task(item: &Item) -> Result<Task, String> {
    let missing = || strings::not_on_site(&item.to_string());
    match item {
        _ if !has_page(item) => Err(missing()),
        Item::Problem(id) => {
            Ok(Task::Problem(lessons::problem(&page_id(id)).await?.problem.into()))
        }
        Item::Exercise(id, edition, level) => {
            let (lesson, _) = lessons::fetch(id, Some(*edition)).await?;
            lessons::load_systems(&lesson).await?;
            Task::exercise(lesson, *edition, *level).ok_or_else(missing)
        }
    }
}

impl Grader {
    /// Fetches the tasks and their systems.
    ///
    /// # Errors
    /// Tells the user what did not arrive.
    pub async fn load(assignment: Assignment) -> Result<Rc<Grader>, String> {
        let mut tasks = Vec::new();
        for item in &assignment.items {
            tasks.push(task(item).await?);
        }
        let book = Gradebook::new(assignment, tasks).into();
        Ok(Rc::new(Grader {
            book,
            news: News::default(),
            running: None.into(),
            next_turn: None.into(),
        }))
    }

    /// Grades these files in place of the earlier ones.
    pub fn grade(self: &Rc<Self>, files: &[HandedIn]) {
        self.book.borrow_mut().set_files(files);
        self.take_turn();
    }

    /// Grades these answers, each with the index of its task, in place of the earlier ones.
    pub fn grade_answers(self: &Rc<Self>, answers: Vec<(usize, Answer)>) {
        if self.book.borrow_mut().set_answers(answers) {
            self.take_turn();
        }
    }

    /// Grades again what has failed to be graded.
    pub fn try_again(self: &Rc<Self>) {
        self.book.borrow_mut().try_again();
        self.take_turn();
    }

    fn take_turn(self: &Rc<Self>) {
        let (begun, grader) = (now(), Rc::downgrade(self));
        let go_on = move || _ = grader.upgrade().inspect(Grader::take_turn);
        while self.collect_search() && !self.book.borrow().is_done() {
            if now() > begun + TURN_MS {
                self.next_turn.replace(Some(pending::after("grading", 0, go_on)));
                break;
            }
            let Some(job) = self.book.borrow_mut().step() else { continue };
            let progress = SearchProgress::start(job.brief.clone());
            progress.news.listen(go_on.clone());
            self.running.replace(Some((job, progress)));
        }
        self.news.tell();
    }

    /// Enters the result of a search that has ended. False while it runs.
    fn collect_search(&self) -> bool {
        let mut running = self.running.borrow_mut();
        if let Some((job, progress)) = running.take_if(|(_, progress)| !progress.is_running()) {
            let search = progress.search.borrow();
            self.book.borrow_mut().finish(job, search.is_over().then_some(&search));
        }
        running.is_none()
    }
}
