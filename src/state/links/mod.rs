//! Links: reads and writes the address, and opens a lesson where a link leads.

pub mod address;
pub(crate) mod open_link;
pub(crate) mod strings;
