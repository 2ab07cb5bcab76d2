//! Texts for opening one's own file.

pub const OPEN_FILE: &str = "Open a file…";
pub const NO_READER: &str = "the reader for lesson files failed to load or stopped working. Check \
    the connection and try again";
pub const UNREADABLE: &str = "the browser could not read the file";

pub fn reading(name: &str) -> String {
    format!("Checking {name}…")
}

pub fn too_large(most_mib: u32) -> String {
    format!("the file is larger than {most_mib} MiB. Lessons, runs and saved work are smaller")
}

pub fn file_not_opened(name: &str, why: &str) -> String {
    format!("{name} was not opened: {why}.")
}

pub fn file_has_errors(name: &str) -> String {
    format!("{name} was not opened. Fix the errors, then open the file again.")
}

pub fn needs_file(id: &str) -> String {
    format!("This link needs the file for “{id}”. Open the file here, or ask the sender for it.")
}

pub fn from_file(name: &str, problems: usize) -> String {
    match problems {
        0 => format!("From your file {name}."),
        1 => format!("Your file {name} has 1 problem"),
        _ => format!("Your file {name} has {problems} problems"),
    }
}
