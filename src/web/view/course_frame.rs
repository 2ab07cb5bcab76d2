//! The HTML that puts a lesson or a stage into a course page.

use lockscope_diagram::escape;
use lockscope_state::links::address::is_local;
use lockscope_state::strings;

use crate::browser::site::url_of;

const STAGE_ALONE: &str = "stage=1";

/// A frame around a route, and the confirmation after copying it: `copied`, or a warning.
pub fn course_frame(title: &str, route: &str, copied: &'static str) -> (String, &'static str) {
    frame(title, &url_of(route), copied)
}

/// A frame with only the stage of a route. `static/stage.js` reads the parameter.
pub fn stage_frame(title: &str, route: &str) -> (String, &'static str) {
    let url = url_of(route);
    let (page, fragment) = url.split_at(url.find('#').unwrap_or(url.len()));
    let url = match page.split_once('?') {
        Some((_, query)) if query.split('&').any(|pair| pair == STAGE_ALONE) => url.clone(),
        Some(_) => format!("{page}&{STAGE_ALONE}{fragment}"),
        None => format!("{page}?{STAGE_ALONE}{fragment}"),
    };
    frame(title, &url, strings::FRAME_COPIED)
}

fn frame(title: &str, url: &str, copied: &'static str) -> (String, &'static str) {
    let (source, title) = (escape(url), escape(&strings::page_title(title)));
    // Width and height are attributes, because course editors remove styles.
    let frame = format!(
        "<iframe src=\"{source}\" title=\"{title}\" width=\"100%\" height=\"600\" loading=\"lazy\" \
         allow=\"clipboard-write; fullscreen\" style=\"box-sizing:border-box;border:1px solid #8888\"></iframe>"
    );
    (frame, if is_local(url) { strings::FRAME_IS_LOCAL } else { copied })
}
