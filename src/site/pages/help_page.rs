//! The page that the header's *Help* leads to.

use lockscope_diagram::{tag, text_tag};
use lockscope_state::{help, strings};

use super::static_page::{Shell, page};

/// The presses, the legend and the keys.
pub fn help_page(shell: &Shell<'_>) -> String {
    let about = "What you can press on the stage, and what its pictures mean.";
    let heading = [text_tag("h1", "", strings::OPEN_HELP), text_tag("p", "quiet", about)];
    let main = tag("main", "home help-page", heading).holding(help::sections("h2"));
    page(shell, strings::OPEN_HELP, about, main)
}
