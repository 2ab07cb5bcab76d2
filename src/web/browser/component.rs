//! Mounts all components through one type-erased Yew component, which saves 44 kB of code.
//!
//! Each Yew component type adds about 2 kB for mounting, comparing and unmounting. Components
//! mounted through [`part`] share that code.

use std::any::Any;
use std::rc::Rc;

use yew::functional::{FunctionProvider, Hook, HookContext};
use yew::html::HtmlResult;
use yew::virtual_dom::{Key, VChild};
use yew::{Html, Properties, component};

/// A type-erased component with its properties.
trait AnyComponent {
    fn draw(&self, context: &mut HookContext) -> HtmlResult;
    fn same(&self, other: &dyn AnyComponent) -> bool;
    fn props(&self) -> &dyn Any;
}

struct Of<T: FunctionProvider>(T::Properties);

impl<T: FunctionProvider + 'static> AnyComponent for Of<T> {
    fn draw(&self, context: &mut HookContext) -> HtmlResult {
        T::run(context, &self.0)
    }

    fn same(&self, other: &dyn AnyComponent) -> bool {
        other.props().downcast_ref::<T::Properties>() == Some(&self.0)
    }

    fn props(&self) -> &dyn Any {
        &self.0
    }
}

#[derive(Properties)]
struct Props {
    inner: Rc<dyn AnyComponent>,
}

impl PartialEq for Props {
    fn eq(&self, other: &Props) -> bool {
        Rc::ptr_eq(&self.inner, &other.inner) || self.inner.same(&*other.inner)
    }
}

/// Runs the wrapped component's hooks as hooks of the carrier component.
struct Draw(Rc<dyn AnyComponent>);

impl Hook for Draw {
    type Output = HtmlResult;

    fn run(self, context: &mut HookContext) -> HtmlResult {
        self.0.draw(context)
    }
}

fn use_inner(inner: &Rc<dyn AnyComponent>) -> Draw {
    Draw(inner.clone())
}

#[component]
fn Carrier(props: &Props) -> HtmlResult {
    use_inner(&props.inner)
}

/// Mounts component `T` with these properties. The key must distinguish it from its siblings and
/// from other components that can take its position. Yew treats two components with the same key as
/// one.
pub fn part<T: FunctionProvider + 'static>(key: impl Into<Key>, props: T::Properties) -> Html {
    let inner: Rc<dyn AnyComponent> = Rc::new(Of::<T>(props));
    VChild::<Carrier>::new(Props { inner }, Some(key.into())).into()
}
