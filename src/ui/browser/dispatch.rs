//! Connects components to the reducer: they read a shared state and dispatch actions.

use std::ops::Deref;
use std::rc::Rc;

use web_sys::MouseEvent;
use yew::{Callback, Properties, Reducible, UseReducerDispatcher};

use crate::ui::state::{Action, State};

/// The state, wrapped for Yew's reducer.
#[derive(Clone)]
pub struct PageStore(pub Rc<State>);

impl Reducible for PageStore {
    type Action = Action;

    fn reduce(self: Rc<Self>, action: Action) -> Rc<Self> {
        Rc::new(PageStore(Rc::new(self.0.after(action))))
    }
}

/// Sends actions to the reducer.
pub type Dispatcher = UseReducerDispatcher<PageStore>;

/// A shared value that compares by pointer, which makes equality cheap.
pub struct Shared<T>(pub Rc<T>);

impl<T> Clone for Shared<T> {
    fn clone(&self) -> Self {
        Shared(self.0.clone())
    }
}

impl<T> PartialEq for Shared<T> {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

impl<T> Deref for Shared<T> {
    type Target = T;

    fn deref(&self) -> &T {
        &self.0
    }
}

/// The properties of a view that needs only the state and the dispatcher.
#[derive(Clone, Properties, PartialEq)]
pub struct StateProps {
    pub state: Shared<State>,
    pub to: Dispatcher,
}

/// A click handler that dispatches an action.
pub fn on_click(to: &Dispatcher, action: Action) -> Callback<MouseEvent> {
    let to = to.clone();
    Callback::from(move |_| to.dispatch(action.clone()))
}
