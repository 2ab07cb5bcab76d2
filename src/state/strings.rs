//! The texts of all parts, under one name. Text about a run comes from the narrator, and lesson
//! text from the lesson file.

pub use crate::current_run::strings::*;
pub use crate::links::strings::*;
pub use crate::page::strings::*;
pub use crate::problem::strings as problem;
pub use crate::race::strings::*;
pub use crate::sandbox::strings::*;
pub use crate::saved_work::strings::*;
pub use crate::stage::strings::*;
pub use crate::story::strings::*;
pub use crate::workbench::strings::*;
