//! The playground: the cluster on the start page, with a guided round and then free play.
//!
//! Start reading at [`Play`]. A `round` is one run with the learner's edits, and the `guide` finds the
//! moments at which its time waits. [`markup`] serves both the static page and the program.

mod caption;
mod check;
mod guide;
mod history;
mod link;
mod markup;
mod play;
mod round;
mod sections;

pub use caption::{Caption, caption};
pub use check::check;
pub use guide::Cue;
pub use link::{ROUTE, tab_of_link};
pub use markup::{Notice, STAGE, markup, still};
pub use play::{Play, Press};
pub use round::system_of;
