//! Texts about a lesson's editions.

pub const OPEN_NEWEST: &str = "Open the newest version";
pub const IS_OLDER_VERSION: &str = "This link opens an older version of the lesson.";

pub fn edition(edition: u32) -> String {
    format!("Edition {edition}")
}

pub fn no_edition(title: &str, wanted: u32, newest: u32) -> String {
    format!(
        "This link needs edition {wanted} of “{title}”, which this site does not have. Edition \
         {newest} is the newest one available."
    )
}
