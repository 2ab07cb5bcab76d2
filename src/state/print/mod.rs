//! A run or a whole lesson as slides for print.

pub mod lesson_slides;
pub mod printed_slides;
