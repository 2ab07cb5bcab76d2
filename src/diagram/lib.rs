//! Sequence diagrams: lays out a run as marks. All geometry is in whole pixels.
//!
//! [`layout()`] returns a [`Picture`] of lanes and [`Mark`]s. [`paths`] converts a mark to
//! primitives, and [`Primitive::element`] converts those to SVG elements. The page and the [`svg`]
//! export therefore draw the same thing. [`still`] renders a crop of the picture at one moment.
//!
//! [`layout_story`] returns a calmer picture of the same run. `story/` chooses and places its marks.
//! [`timing`] draws a run on a horizontal time axis.
//!
//! A mark of the full picture passes through three folders. Files with the same name
//! handle the same marks.
//!
//! | To change | open |
//! |---|---|
//! | whether something gets a mark | `scene/` |
//! | the icon or label of one event | `scene/signs/` |
//! | the label of a message | `scene/messages.rs` |
//! | where a mark stands, and the label of any other mark | the mark's file in `layout/` |
//! | how a mark looks | `paint/shapes.rs`, `paint/arrows.rs`, `paint/icons.rs` |
//! | how a mark is explained | `paint/legend.rs` |

mod chart;
mod hit_test;
mod hue;
mod label_placer;
mod layout;
mod paint;
pub mod palette;
mod perspective;
mod picture;
mod scene;
mod story;
mod text_width;
pub mod timing;

pub use chart::{chart, charts_svg};
pub use hit_test::hit;
pub use hue::{MOST_HUES, hue_class, is_crowd, mark_hue};
pub use layout::time_axis::Frozen;
pub use layout::{layout, layout_both, layout_frozen};
pub use paint::crop::{Still, blank, still, uncovered};
pub use paint::header::{header, heads, leave_only_names};
pub use paint::html::{tag, text_tag};
pub use paint::legend::{help_legend, legend_image};
pub use paint::pointers::{question_mark, ring};
pub use paint::primitives::{Dash, Element, Fill, Ink, Pen, Primitive, defs};
pub use paint::shapes::paths;
pub use paint::story::styled;
pub use paint::svg::{escape, still_svg, svg, svg_in_theme};
pub use paint::timeline::{TimelineSign, timeline_pauses, timeline_signs};
pub use palette::Role;
pub use perspective::layout_perspective;
pub use picture::{
    Anchor, Area, DurationSlot, FILE_WIDTH, Fate, GroupHeader, Knot, Lane, LaneStatus, Mark,
    Picture, Point, Shape, Style, Words,
};
pub use scene::inbox::{email_name, is_inbox};
pub use scene::message_words::{is_first_connect, message_words, server_command};
pub use scene::messages::usual_travel;
pub use scene::plain_words::plain_label;
pub use story::{
    Exchange, Fold, FoldedRows, RowText, StoryLayout, StoryRows, StoryStop, StoryView,
    layout_story, layout_story_view, story_steps,
};
