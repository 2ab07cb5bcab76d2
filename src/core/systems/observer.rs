//! Storage for omniscient observers, which tell the judge who truly holds a lock.
//!
//! If several servers share a lock, no single server knows the truth. Such a system defines an
//! observer type, and its processes report to it through `cx.observer()`. The observer serves
//! testimony only. A process must never base a decision on it.

use std::any::Any;
use std::fmt;

/// The observers of one world, at most one of each type.
#[derive(Default)]
pub struct Observers(Vec<Box<dyn Observer>>);

impl Observers {
    /// The observer of this type. The first call creates it.
    pub(crate) fn get<T: Any + Clone + Default>(&mut self) -> &mut T {
        let known = self.0.iter().position(|observer| <dyn Any>::is::<T>(observer.as_ref()));
        let index = known.unwrap_or_else(|| {
            self.0.push(Box::new(T::default()));
            self.0.len() - 1
        });
        match <dyn Any>::downcast_mut(self.0[index].as_mut()) {
            Some(observer) => observer,
            None => unreachable!("the index was chosen by type"),
        }
    }
}

/// State that keyframes and forks can copy without knowing its type.
trait Observer: Any {
    fn boxed(&self) -> Box<dyn Observer>;
}

impl<T: Any + Clone> Observer for T {
    fn boxed(&self) -> Box<dyn Observer> {
        Box::new(self.clone())
    }
}

impl Clone for Observers {
    fn clone(&self) -> Observers {
        Observers(self.0.iter().map(|observer| Observer::boxed(observer.as_ref())).collect())
    }
}

impl fmt::Debug for Observers {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Observers")
    }
}
