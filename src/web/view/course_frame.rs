//! The HTML that puts a lesson into a course page.

use lockscope_diagram::escape;
use lockscope_state::address::is_local;
use lockscope_state::strings;

use crate::browser::site::url_of;

/// A frame around a route, and the confirmation after copying it: `copied`, or a warning.
pub fn course_frame(title: &str, route: &str, copied: &'static str) -> (String, &'static str) {
    let url = url_of(route);
    let (source, title) = (escape(&url), escape(&strings::page_title(title)));
    // Width and height are attributes, because course editors remove styles.
    let frame = format!(
        "<iframe src=\"{source}\" title=\"{title}\" width=\"100%\" height=\"600\" loading=\"lazy\" \
         allow=\"clipboard-write\" style=\"box-sizing:border-box;border:1px solid #8888\"></iframe>"
    );
    (frame, if is_local(&url) { strings::FRAME_IS_LOCAL } else { copied })
}
