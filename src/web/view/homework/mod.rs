//! Homework: the teacher's picker, the student's page and the grading, all at `lessons/homework.html`.

mod answers;
mod desk;
mod download;
mod field;
mod grades;
mod grading;
mod hand_in;
pub(super) mod in_task;
pub(super) mod page;
mod picker;
mod sharing;
mod signature;
mod student;
mod students_file;
