//! Connects components to the reducer: they read a shared state and dispatch actions.

use std::cell::Cell;
use std::ops::Deref;
use std::rc::Rc;

use lockscope_state::action::{PageAction, WorkbenchAction};
use lockscope_state::{Action, State, strings};
use yew::html::ImplicitClone;
use yew::prelude::*;

/// [`State::after`].
pub type Reducer = fn(&State, Action) -> State;

thread_local! {
    /// `None` until the workbench's chunk has loaded.
    pub static FULL_REDUCER: Cell<Option<Reducer>> = const { Cell::new(None) };
}

/// The state, wrapped for Yew's reducer.
struct PageStore {
    /// The state.
    state: Rc<State>,
    /// The actions that wait for the workbench's chunk. The story goes on meanwhile.
    waiting: Vec<Action>,
}

impl PageStore {
    fn after(&self, action: Action) -> PageStore {
        let (mut state, mut waiting) = (self.state.clone(), self.waiting.clone());
        let load_ended = matches!(action, Action::Workbench(WorkbenchAction::LoadEnded));
        if let Some(after) = FULL_REDUCER.get() {
            waiting.extend((!load_ended).then_some(action));
            for action in waiting.drain(..) {
                state = Rc::new(after(&state, action));
            }
        } else if load_ended {
            let notice = Action::Page(PageAction::Notice(strings::WORKBENCH_NOT_LOADED));
            if !waiting.is_empty() {
                return PageStore { state, waiting: Vec::new() }.after(notice);
            }
        } else {
            match state.after_without_workbench(action.clone()) {
                Some(next) => state = Rc::new(next),
                None => waiting.push(action),
            }
        }
        PageStore { state, waiting }
    }
}

impl Reducible for PageStore {
    type Action = Action;

    fn reduce(self: Rc<Self>, action: Action) -> Rc<Self> {
        Rc::new(self.after(action))
    }
}

/// Sends actions to the reducer.
#[derive(Clone, PartialEq)]
pub struct Dispatcher(pub Callback<Action>);

impl ImplicitClone for Dispatcher {}

impl Dispatcher {
    pub fn dispatch(&self, action: Action) {
        self.0.emit(action);
    }

    /// A callback that dispatches this action.
    pub fn doing(&self, action: Action) -> Callback<()> {
        self.0.reform(move |()| action.clone())
    }
}

/// A page's state from its first one on, and the number of actions that wait for the workbench.
#[hook]
pub fn use_page(opened: &Shared<State>) -> (StateProps, usize) {
    let store = use_reducer(|| PageStore { state: opened.0.clone(), waiting: Vec::new() });
    let to = use_callback(store.dispatcher(), |action, store| store.dispatch(action));
    (StateProps { state: Shared(store.state.clone()), to: Dispatcher(to) }, store.waiting.len())
}

/// A shared value that compares by pointer, which makes equality cheap.
pub struct Shared<T>(pub Rc<T>);

impl<T> Clone for Shared<T> {
    fn clone(&self) -> Self {
        Shared(self.0.clone())
    }
}

impl<T> ImplicitClone for Shared<T> {}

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

impl ImplicitClone for StateProps {}

/// A click handler that dispatches an action.
pub fn on_click(to: &Dispatcher, action: Action) -> Callback<MouseEvent> {
    let to = to.clone();
    Callback::from(move |_| to.dispatch(action.clone()))
}
