//! A compact replacement for Yew's `html!` macro that saves 29 kB of the download.
//!
//! Yew's macro inlines the construction of every element, about 300 bytes each. This macro uses the
//! same syntax but expands to calls of shared functions.
//!
//! Supported syntax:
//! - Content: elements, `<>…</>`, `{ expression }`, `{ for iterator }`, `if` with `else`, and
//!   `if let`.
//! - Attributes: literals, values in braces, `{name}` for `name={name}`, `key`, `ref`, and the
//!   listeners in [`on`].
//!
//! Mount components with [`part`](super::component::part).

use std::rc::Rc;

use yew::virtual_dom::{AttributeOrProperty, Attributes, Key, Listener, VList, VNode, VTag, VText};
use yew::{AttrValue, Html, NodeRef};

/// An element that is being built.
pub struct Tag(Box<TagDraft>);

struct TagDraft {
    tag: VTag,
    /// The number of attribute values set so far.
    set: usize,
}

/// Starts an element with these attribute names. The caller must [`set`](Tag::set) the values in
/// the same order.
#[inline(never)]
pub fn tag(name: &'static str, attributes: &'static [&'static str]) -> Tag {
    let mut tag = VTag::new(name);
    let values = vec![None; attributes.len()].into_boxed_slice();
    tag.set_attributes(Attributes::Dynamic { keys: attributes, values });
    Tag(Box::new(TagDraft { tag, set: 0 }))
}

/// An attribute value. An attribute without a value is omitted.
pub trait AttributeValue {
    /// Converts to Yew's attribute value.
    fn value(self) -> Option<AttrValue>;

    /// Sets this value as the element's next attribute.
    fn put(self, tag: Tag) -> Tag
    where
        Self: Sized,
    {
        tag.attribute(self.value())
    }
}

impl AttributeValue for &'static str {
    fn value(self) -> Option<AttrValue> {
        Some(AttrValue::Static(self))
    }

    #[inline(never)]
    fn put(self, tag: Tag) -> Tag {
        tag.attribute(self.value())
    }
}

impl AttributeValue for String {
    fn value(self) -> Option<AttrValue> {
        Some(self.into())
    }

    #[inline(never)]
    fn put(self, tag: Tag) -> Tag {
        tag.attribute(self.value())
    }
}

/// A boolean attribute: present or absent.
impl AttributeValue for bool {
    fn value(self) -> Option<AttrValue> {
        self.then_some(AttrValue::Static(""))
    }
}

impl<V: AttributeValue> AttributeValue for Option<V> {
    fn value(self) -> Option<AttrValue> {
        self.and_then(V::value)
    }
}

/// A value that can be an element's child.
pub trait Child: Sized {
    /// Converts to a node.
    fn html(self) -> Html;

    /// Appends this content to the element.
    fn put(self, tag: Tag) -> Tag {
        tag.child(self.html())
    }
}

impl Child for VNode {
    fn html(self) -> Html {
        self
    }
}

impl Child for Tag {
    #[inline(never)]
    fn html(self) -> Html {
        self.0.tag.into()
    }

    #[inline(never)]
    fn put(self, tag: Tag) -> Tag {
        tag.child(self.html())
    }
}

impl Child for &str {
    #[inline(never)]
    fn html(self) -> Html {
        self.to_string().html()
    }

    #[inline(never)]
    fn put(self, tag: Tag) -> Tag {
        tag.child(self.html())
    }
}

impl Child for String {
    #[inline(never)]
    fn html(self) -> Html {
        VText::new(lockscope_narrate::isolated(&self)).into()
    }

    #[inline(never)]
    fn put(self, tag: Tag) -> Tag {
        tag.child(self.html())
    }
}

impl Child for &String {
    fn html(self) -> Html {
        self.clone().html()
    }

    #[inline(never)]
    fn put(self, tag: Tag) -> Tag {
        tag.child(self.html())
    }
}

/// `None` renders nothing.
impl<C: Child> Child for Option<C> {
    fn html(self) -> Html {
        self.map_or_else(Html::default, C::html)
    }

    fn put(self, tag: Tag) -> Tag {
        match self {
            Some(content) => content.put(tag),
            None => tag,
        }
    }
}

impl Child for usize {
    fn html(self) -> Html {
        self.to_string().html()
    }
}

impl Tag {
    /// Sets the next attribute.
    pub fn set(self, value: impl AttributeValue) -> Tag {
        value.put(self)
    }

    #[inline(never)]
    fn attribute(mut self, value: Option<AttrValue>) -> Tag {
        let draft = &mut *self.0;
        if let Attributes::Dynamic { values, .. } = &mut draft.tag.attributes
            && let Some(place) = values.get_mut(draft.set)
        {
            *place = value.map(AttributeOrProperty::Attribute);
        }
        draft.set += 1;
        self
    }

    /// Sets a field's value.
    pub fn value(self, value: impl AttributeValue) -> Tag {
        self.holding(value.value())
    }

    #[inline(never)]
    fn holding(mut self, value: Option<AttrValue>) -> Tag {
        self.0.tag.set_value(value);
        self
    }

    /// Sets whether a checkbox or radio button is checked.
    #[inline(never)]
    pub fn checked(mut self, on: bool) -> Tag {
        self.0.tag.set_checked(on);
        self
    }

    /// Sets the key that identifies the element among its siblings.
    pub fn key(self, key: impl Into<Key>) -> Tag {
        self.known(key.into())
    }

    #[inline(never)]
    fn known(mut self, key: Key) -> Tag {
        self.0.tag.key = Some(key);
        self
    }

    /// Binds a reference to the element's DOM node.
    #[inline(never)]
    pub fn at(mut self, node: NodeRef) -> Tag {
        self.0.tag.node_ref = node;
        self
    }

    /// Adds an event listener.
    #[inline(never)]
    pub fn on(mut self, listener: Rc<dyn Listener>) -> Tag {
        self.0.tag.add_listener(listener);
        self
    }

    /// Appends a child.
    pub fn put(self, content: impl Child) -> Tag {
        content.put(self)
    }

    #[inline(never)]
    fn child(mut self, node: Html) -> Tag {
        self.0.tag.add_child(node);
        self
    }

    /// Appends several children.
    pub fn all(self, nodes: impl IntoIterator<Item = Html>) -> Tag {
        nodes.into_iter().fold(self, Tag::child)
    }
}

/// The empty builder at the start of the markup.
pub struct Nothing;

impl Nothing {
    /// Adds the first node.
    pub fn put(self, content: impl Child) -> One {
        One(content.html())
    }
}

/// A builder with a single node.
pub struct One(Html);

impl One {
    /// Adds a second node.
    pub fn put(self, content: impl Child) -> Many {
        many().put(self.0).put(content)
    }
}

/// A list of sibling nodes.
pub struct Many(Vec<Html>);

/// Starts an empty list.
pub fn many() -> Many {
    Many(Vec::new())
}

impl Many {
    /// Appends a node.
    pub fn put(self, content: impl Child) -> Many {
        self.child(content.html())
    }

    #[inline(never)]
    fn child(mut self, node: Html) -> Many {
        self.0.push(node);
        self
    }

    /// Appends several nodes.
    pub fn all(self, nodes: impl IntoIterator<Item = Html>) -> Many {
        nodes.into_iter().fold(self, Many::child)
    }
}

impl Child for One {
    fn html(self) -> Html {
        self.0
    }
}

impl Child for Many {
    #[inline(never)]
    fn html(self) -> Html {
        VList::with_children(self.0, None).into()
    }
}

/// Listener constructors, named after their events.
pub mod on {
    use std::rc::Rc;

    use yew::Callback;
    use yew::virtual_dom::Listener;

    macro_rules! listeners {
        ($($name:ident)*) => {$(
            #[inline(never)]
            pub fn $name(call: Callback<yew::html::$name::Event>) -> Rc<dyn Listener> {
                Rc::new(yew::html::$name::Wrapper::new(call))
            }
        )*};
    }

    listeners! {
        onblur onchange onclick onclose onfocus oninput onkeydown onlostpointercapture
        onpointercancel onpointerdown onpointermove onscroll onsubmit
    }
}

/// Compares two names at compile time, to match a closing tag with its opening tag.
pub const fn same(a: &str, b: &str) -> bool {
    let (a, b) = (a.as_bytes(), b.as_bytes());
    let mut i = 0;
    while i < a.len() && i < b.len() && a[i] == b[i] {
        i += 1;
    }
    i == a.len() && i == b.len()
}

/// Builds markup. The macro parses left to right and tracks the current builder and a stack of its
/// parents.
macro_rules! html {
    // `@in built [stack]`: between the tags of the current element.
    (@in $it:tt []) => { $crate::browser::html::Child::html($it) };
    (@in $it:tt [[$name:ident] $up:tt $($stack:tt)*] </ $close:ident> $($rest:tt)*) => {
        $crate::browser::html::html!(@in ({
            const { assert!($crate::browser::html::same(stringify!($name), stringify!($close)), "closed by another name") };
            $up.put($it)
        }) [$($stack)*] $($rest)*)
    };
    (@in $it:tt [[] $up:tt $($stack:tt)*] </> $($rest:tt)*) => {
        $crate::browser::html::html!(@in ($up.put($it)) [$($stack)*] $($rest)*)
    };
    (@in $it:tt [$($stack:tt)*] <> $($rest:tt)*) => {
        $crate::browser::html::html!(@in ($crate::browser::html::many()) [[] $it $($stack)*] $($rest)*)
    };
    (@in $it:tt [$($stack:tt)*] <$name:ident $($rest:tt)*) => {
        $crate::browser::html::html!(@tag $name [] [] [$it $($stack)*] $($rest)*)
    };
    (@in $it:tt $stack:tt { for $all:expr } $($rest:tt)*) => {
        $crate::browser::html::html!(@in ($it.all($all)) $stack $($rest)*)
    };
    (@in $it:tt $stack:tt { $one:expr } $($rest:tt)*) => {
        $crate::browser::html::html!(@in ($it.put($one)) $stack $($rest)*)
    };
    (@in $it:tt $stack:tt if $($rest:tt)*) => {
        $crate::browser::html::html!(@if $it $stack [] [] $($rest)*)
    };

    // `@if built [stack] [branches so far] [condition so far]`. A branch that is not taken keeps its place.
    (@if $it:tt $stack:tt [$($so:tt)*] [$($when:tt)*] { $($then:tt)* } else if $($rest:tt)*) => {
        $crate::browser::html::html!(@if $it $stack
            [$($so)* if $($when)* { $crate::browser::html::html!($($then)*) } else] [] $($rest)*)
    };
    (@if $it:tt $stack:tt [$($so:tt)*] [$($when:tt)*] { $($then:tt)* } else { $($or:tt)* } $($rest:tt)*) => {
        $crate::browser::html::html!(@in ($it.put(
            $($so)* if $($when)* { $crate::browser::html::html!($($then)*) } else { $crate::browser::html::html!($($or)*) }
        )) $stack $($rest)*)
    };
    (@if $it:tt $stack:tt [$($so:tt)*] [$($when:tt)*] { $($then:tt)* } $($rest:tt)*) => {
        $crate::browser::html::html!(@if $it $stack [$($so)*] [$($when)*] { $($then)* } else {} $($rest)*)
    };
    (@if $it:tt $stack:tt $so:tt [$($when:tt)*] $more:tt $($rest:tt)*) => {
        $crate::browser::html::html!(@if $it $stack $so [$($when)* $more] $($rest)*)
    };

    // `@tag name [names of attributes] [calls] [stack]`: inside the tag that opens an element.
    (@tag $name:ident [$($key:tt)*] [$($call:tt)*] [$up:tt $($stack:tt)*] /> $($rest:tt)*) => {
        $crate::browser::html::html!(@in (
            $up.put($crate::browser::html::tag(stringify!($name), &[$($key)*])$($call)*)
        ) [$($stack)*] $($rest)*)
    };
    (@tag $name:ident [$($key:tt)*] [$($call:tt)*] [$($stack:tt)*] > $($rest:tt)*) => {
        $crate::browser::html::html!(@in (
            $crate::browser::html::tag(stringify!($name), &[$($key)*])$($call)*
        ) [[$name] $($stack)*] $($rest)*)
    };
    (@tag $name:ident $keys:tt $calls:tt $stack:tt { $both:ident } $($rest:tt)*) => {
        $crate::browser::html::html!(@tag $name $keys $calls $stack $both={ $both } $($rest)*)
    };
    (@tag $name:ident $keys:tt [$($call:tt)*] $stack:tt key={ $key:expr } $($rest:tt)*) => {
        $crate::browser::html::html!(@tag $name $keys [$($call)* .key($key)] $stack $($rest)*)
    };
    (@tag $name:ident $keys:tt [$($call:tt)*] $stack:tt key=$key:literal $($rest:tt)*) => {
        $crate::browser::html::html!(@tag $name $keys [$($call)* .key($key)] $stack $($rest)*)
    };
    (@tag $name:ident $keys:tt [$($call:tt)*] $stack:tt ref={ $node:expr } $($rest:tt)*) => {
        $crate::browser::html::html!(@tag $name $keys [$($call)* .at($node)] $stack $($rest)*)
    };
    (@tag input $keys:tt [$($call:tt)*] $stack:tt checked={ $on:expr } $($rest:tt)*) => {
        $crate::browser::html::html!(@tag input $keys [$($call)* .checked($on)] $stack $($rest)*)
    };
    (@tag input $keys:tt [$($call:tt)*] $stack:tt value={ $value:expr } $($rest:tt)*) => {
        $crate::browser::html::html!(@tag input $keys [$($call)* .value($value)] $stack $($rest)*)
    };
    (@tag input $keys:tt [$($call:tt)*] $stack:tt value=$value:literal $($rest:tt)*) => {
        $crate::browser::html::html!(@tag input $keys [$($call)* .value($value)] $stack $($rest)*)
    };
    (@tag textarea $keys:tt [$($call:tt)*] $stack:tt value={ $value:expr } $($rest:tt)*) => {
        $crate::browser::html::html!(@tag textarea $keys [$($call)* .value($value)] $stack $($rest)*)
    };
    (@tag $name:ident $keys:tt $calls:tt $stack:tt onblur={ $told:expr } $($rest:tt)*) => {
        $crate::browser::html::html!(@listen $name $keys $calls $stack onblur ($told) $($rest)*)
    };
    (@tag $name:ident $keys:tt $calls:tt $stack:tt onchange={ $told:expr } $($rest:tt)*) => {
        $crate::browser::html::html!(@listen $name $keys $calls $stack onchange ($told) $($rest)*)
    };
    (@tag $name:ident $keys:tt $calls:tt $stack:tt onclick={ $told:expr } $($rest:tt)*) => {
        $crate::browser::html::html!(@listen $name $keys $calls $stack onclick ($told) $($rest)*)
    };
    (@tag $name:ident $keys:tt $calls:tt $stack:tt onclose={ $told:expr } $($rest:tt)*) => {
        $crate::browser::html::html!(@listen $name $keys $calls $stack onclose ($told) $($rest)*)
    };
    (@tag $name:ident $keys:tt $calls:tt $stack:tt onfocus={ $told:expr } $($rest:tt)*) => {
        $crate::browser::html::html!(@listen $name $keys $calls $stack onfocus ($told) $($rest)*)
    };
    (@tag $name:ident $keys:tt $calls:tt $stack:tt oninput={ $told:expr } $($rest:tt)*) => {
        $crate::browser::html::html!(@listen $name $keys $calls $stack oninput ($told) $($rest)*)
    };
    (@tag $name:ident $keys:tt $calls:tt $stack:tt onkeydown={ $told:expr } $($rest:tt)*) => {
        $crate::browser::html::html!(@listen $name $keys $calls $stack onkeydown ($told) $($rest)*)
    };
    (@tag $name:ident $keys:tt $calls:tt $stack:tt onlostpointercapture={ $told:expr } $($rest:tt)*) => {
        $crate::browser::html::html!(@listen $name $keys $calls $stack onlostpointercapture ($told) $($rest)*)
    };
    (@tag $name:ident $keys:tt $calls:tt $stack:tt onpointercancel={ $told:expr } $($rest:tt)*) => {
        $crate::browser::html::html!(@listen $name $keys $calls $stack onpointercancel ($told) $($rest)*)
    };
    (@tag $name:ident $keys:tt $calls:tt $stack:tt onpointerdown={ $told:expr } $($rest:tt)*) => {
        $crate::browser::html::html!(@listen $name $keys $calls $stack onpointerdown ($told) $($rest)*)
    };
    (@tag $name:ident $keys:tt $calls:tt $stack:tt onpointermove={ $told:expr } $($rest:tt)*) => {
        $crate::browser::html::html!(@listen $name $keys $calls $stack onpointermove ($told) $($rest)*)
    };
    (@tag $name:ident $keys:tt $calls:tt $stack:tt onscroll={ $told:expr } $($rest:tt)*) => {
        $crate::browser::html::html!(@listen $name $keys $calls $stack onscroll ($told) $($rest)*)
    };
    (@tag $name:ident $keys:tt $calls:tt $stack:tt onsubmit={ $told:expr } $($rest:tt)*) => {
        $crate::browser::html::html!(@listen $name $keys $calls $stack onsubmit ($told) $($rest)*)
    };
    (@listen $name:ident $keys:tt [$($call:tt)*] $stack:tt $on:ident $told:tt $($rest:tt)*) => {
        $crate::browser::html::html!(@tag $name $keys [$($call)* .on($crate::browser::html::on::$on($told))] $stack $($rest)*)
    };
    (@tag $name:ident [$($key:tt)*] [$($call:tt)*] $stack:tt $a:ident $(-$b:ident)* = { $value:expr } $($rest:tt)*) => {
        $crate::browser::html::html!(@tag $name
            [$($key)* concat!(stringify!($a) $(, "-", stringify!($b))*),] [$($call)* .set($value)] $stack $($rest)*)
    };
    (@tag $name:ident [$($key:tt)*] [$($call:tt)*] $stack:tt $a:ident $(-$b:ident)* = $value:literal $($rest:tt)*) => {
        $crate::browser::html::html!(@tag $name
            [$($key)* concat!(stringify!($a) $(, "-", stringify!($b))*),] [$($call)* .set($value)] $stack $($rest)*)
    };

    // Entry points.
    () => { yew::Html::default() };
    (<$($rest:tt)*) => { $crate::browser::html::html!(@in ($crate::browser::html::Nothing) [] <$($rest)*) };
    ({ $($one:tt)* } $($rest:tt)*) => {
        $crate::browser::html::html!(@in ($crate::browser::html::Nothing) [] { $($one)* } $($rest)*)
    };
    (if $($rest:tt)*) => { $crate::browser::html::html!(@in ($crate::browser::html::Nothing) [] if $($rest)*) };
    ($one:expr) => { $crate::browser::html::Child::html($one) };
}

pub(crate) use html;
