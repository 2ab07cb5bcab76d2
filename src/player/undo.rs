//! The stacks behind *Undo* and *Redo*.

/// The maximum depth of the undo stack.
pub const MOST_UNDO: usize = 50;

/// What *Undo* and *Redo* bring back. Each stack has its newest entry last.
#[derive(Clone, Debug)]
pub struct UndoStack<T> {
    past: Vec<T>,
    future: Vec<T>,
}

impl<T> UndoStack<T> {
    /// Stacks with these entries, such as those of an earlier visit.
    pub fn new(past: Vec<T>, future: Vec<T>) -> UndoStack<T> {
        UndoStack { past, future }
    }

    /// What *Undo* brings back.
    pub fn past(&self) -> &[T] {
        &self.past
    }

    /// What *Redo* brings back.
    pub fn future(&self) -> &[T] {
        &self.future
    }

    /// Records the stage as it was before a change. What was undone cannot come back after that.
    pub fn remember(&mut self, before: T) {
        self.past.push(before);
        if self.past.len() > MOST_UNDO {
            self.past.remove(0);
        }
        self.future.clear();
    }

    /// Takes out the entry that *Undo* brings back.
    pub fn pop_undo(&mut self) -> Option<T> {
        self.past.pop()
    }

    /// Takes out the entry that *Redo* brings back.
    pub fn pop_redo(&mut self) -> Option<T> {
        self.future.pop()
    }

    /// Records the stage as it was before an undo.
    pub fn keep_for_redo(&mut self, undone: T) {
        self.future.push(undone);
    }

    /// Records the stage as it was before a redo.
    pub fn keep_for_undo(&mut self, left: T) {
        self.past.push(left);
    }

    /// Makes the last undo final.
    pub fn forget_redo(&mut self) {
        self.future.clear();
    }
}
