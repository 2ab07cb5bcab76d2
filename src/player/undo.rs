//! The stacks behind *Undo* and *Redo*.

/// The maximum depth of the undo stack.
pub const MOST_UNDO: usize = 50;

/// The only writer of a stage's two stacks. Each has its newest entry last.
#[derive(Debug)]
pub struct UndoStack<'u, T> {
    past: &'u mut Vec<T>,
    future: &'u mut Vec<T>,
}

impl<'u, T> UndoStack<'u, T> {
    /// Borrows a stage's stacks.
    pub fn of(past: &'u mut Vec<T>, future: &'u mut Vec<T>) -> UndoStack<'u, T> {
        UndoStack { past, future }
    }

    /// The same stacks, in which an undo is a redo.
    #[must_use]
    pub fn reversed(self) -> UndoStack<'u, T> {
        UndoStack { past: self.future, future: self.past }
    }

    /// Records the stage as it was before a change. What was undone cannot come back after that.
    pub fn remember(self, before: T) {
        self.past.push(before);
        if self.past.len() > MOST_UNDO {
            self.past.remove(0);
        }
        self.future.clear();
    }

    /// Takes the newest entry out.
    pub fn pop(self) -> Option<T> {
        self.past.pop()
    }

    /// Records the stage as it was before an undo.
    pub fn keep_for_redo(self, undone: T) {
        self.future.push(undone);
    }

    /// Makes the last undo final.
    pub fn forget_redo(self) {
        self.future.clear();
    }

    /// Puts other stacks in place, such as those of an earlier visit.
    pub fn replace(self, [past, future]: [Vec<T>; 2]) {
        (*self.past, *self.future) = (past, future);
    }
}
