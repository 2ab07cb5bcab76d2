//! The HTML that puts a lesson into a course page.

use crate::diagram::escape;
use crate::ui::browser::site::url_of;
use crate::ui::strings;

/// A frame around a route. Its width and height are attributes, because course editors remove styles.
pub fn course_frame(title: &str, route: &str) -> String {
    let (source, title) = (escape(&url_of(route)), escape(&strings::page_title(title)));
    format!(
        "<iframe src=\"{source}\" title=\"{title}\" width=\"100%\" height=\"600\" loading=\"lazy\" \
         allow=\"clipboard-write\" style=\"box-sizing:border-box;border:1px solid #8888\"></iframe>"
    )
}
