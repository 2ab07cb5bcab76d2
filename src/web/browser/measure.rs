//! Measures the window and its elements.

use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::{HtmlElement, ResizeObserver};
use yew::{Callback, NodeRef, hook, use_effect_with, use_mut_ref, use_state_eq};

/// Tracks an element's width in whole pixels. The width is 0 before the first render.
#[hook]
pub fn use_width(node: &NodeRef) -> i32 {
    let width = use_state_eq(|| 0);
    let setter = width.setter();
    use_box(node, Callback::from(move |element: HtmlElement| setter.set(element.client_width())));
    // The observer reports a frame later. That frame would show what the caller guesses for 0.
    use_effect_with((node.clone(), width.setter()), |(node, setter)| {
        setter.set(node.cast::<HtmlElement>().map_or(0, |element| element.client_width()));
    });
    *width
}

/// Passes an element to the latest callback after the first render and after every resize.
#[hook]
pub fn use_box(node: &NodeRef, call: Callback<HtmlElement>) {
    let latest = use_mut_ref(|| call.clone());
    latest.replace(call);
    let node = node.clone();
    use_effect_with((), move |()| {
        let element = node.cast::<HtmlElement>();
        let measured = element.clone();
        let closure = Closure::<dyn FnMut()>::new(move || {
            if let Some(element) = &measured {
                let call = latest.borrow().clone();
                call.emit(element.clone());
            }
        });
        let observer = ResizeObserver::new(closure.as_ref().unchecked_ref()).ok();
        if let (Some(observer), Some(element)) = (&observer, &element) {
            observer.observe(element);
        }
        move || {
            if let Some(observer) = observer {
                observer.disconnect();
            }
            drop(closure);
        }
    });
}
