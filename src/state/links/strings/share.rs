//! The entries of *Share*, each with its name and what it is for.

pub const LINK: [&str; 2] = ["Copy link", "Opens what you see now"];
pub const EMBED: [&str; 2] = ["Copy embed code", "For a course page or a blog"];
pub const PICTURE: [&str; 2] = ["Download picture", "For a slide"];
pub const MORE: &str = "More";
