//! Adds the page that saves a learner's work to a file, and opens such a file.

use lockscope_state::saved_work::work_file::PAGE;
use lockscope_state::strings::work_file::{ABOUT, MY_WORK};

use crate::files::Files;
use crate::pages::tools::program_page;
use crate::unwritten::Unwritten;

/// A lesson with the page's id keeps its address. Its workbench has the same two buttons.
pub fn add(files: &Files, unwritten: &mut Unwritten) -> Option<String> {
    if files.contains_key(&format!("lessons/{PAGE}.json")) {
        return Some(format!("A lesson has the id `{PAGE}`, so the site has no page “{MY_WORK}”."));
    }
    unwritten.add(format!("lessons/{PAGE}.html"), |shell| Ok(program_page(MY_WORK, ABOUT, shell)));
    None
}
