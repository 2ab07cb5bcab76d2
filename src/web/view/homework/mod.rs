//! Homework: the teacher's picker, the student's page and the grading, all at `lessons/homework.html`.

mod answers;
mod continue_from_file;
mod desk;
mod download;
pub(super) mod exercise;
mod grades;
mod grading;
mod hand_in;
pub(super) mod in_task;
pub(super) mod page;
mod picker;
mod shared_computer;
mod signature;
mod student;
mod wrong_name;
