//! Converts the marks and elements of a picture to virtual DOM nodes.

use lockscope_diagram::{Area, Element, Mark, Primitive, Shape, Style, styled};
use yew::Html;
use yew::virtual_dom::{Key, VNode, VTag, VText};

/// Converts a picture element to a virtual DOM node.
pub fn node(element: &Element) -> VNode {
    if element.tag.is_empty() {
        return VText::new(element.text.clone()).into();
    }
    tag(element).into()
}

/// Converts a non-text element to a virtual DOM tag. `data-key` becomes its key.
fn tag(element: &Element) -> VTag {
    let mut tag = VTag::new(element.tag);
    for (name, value) in &element.attributes {
        if *name == "data-key" {
            tag.key = Some(Key::from(value.as_str()));
        } else {
            tag.add_attribute(name, value.clone());
        }
    }
    if !element.text.is_empty() {
        tag.add_child(VText::new(element.text.clone()).into());
    }
    tag.add_children(element.children.iter().map(node));
    tag
}

/// Converts primitives to nodes. The nodes have no keys, because callers rebuild the whole list.
pub fn nodes(primitives: &[Primitive]) -> Html {
    primitives.iter().map(|p| node(&p.element())).collect()
}

/// Converts a mark to an SVG group. A highlighted mark gets a thicker line or a frame.
pub fn group(style: Style, mark: &Mark, hue: &str, lit: bool) -> Element {
    let group = Element::new("g").with("data-event", mark.event.0);
    let group = group.holding(styled(style, &mark.shape, mark.role).iter().map(Primitive::element));
    if matches!(mark.shape, Shape::Backing { .. }) {
        return group.with("class", "backing");
    }
    if !lit || matches!(mark.shape, Shape::Fog { .. }) {
        return if hue.is_empty() { group } else { group.with("class", hue) };
    }
    // The CSS class underlines text. A sign gets a frame.
    let framed = !matches!(
        mark.shape,
        Shape::Words(_) | Shape::Tick { .. } | Shape::Cap { .. } | Shape::PromiseEnd { .. }
    );
    // In the story, a frame around an arrow would strike through its label.
    let framed =
        framed && !matches!((style, &mark.shape), (Style::Story { .. }, Shape::Message { .. }));
    let frame = (framed && !mark.grows()).then(|| frame(mark.bounds));
    group.with("class", format!("lit {hue}").trim_end()).holding(frame)
}

/// Converts a mark to a keyed virtual DOM node.
pub fn drawn(mark: &Mark, index: usize, lit: bool) -> VNode {
    let mut group = tag(&group(Style::Full, mark, "", lit));
    group.key = Some(Key::from(index));
    group.into()
}

/// The frame around a highlighted mark.
fn frame(area: Area) -> Element {
    let frame = Element::new("rect").with("class", "frame").with("rx", 3);
    let frame = frame.with("x", area.left - 3).with("y", area.top - 3);
    frame.with("width", area.right - area.left + 6).with("height", area.bottom - area.top + 6)
}

/// The style that lays an HTML element over a point of the picture. `--px` is one of its pixels.
pub fn placed_at(x: i32, y: i32) -> String {
    format!("left:calc({x}*var(--px));top:calc({y}*var(--px))")
}

/// The style that lays an HTML element over an area. Its parent begins at the height `origin`.
pub fn placed(area: Area, origin: i32) -> String {
    let (width, height) = (area.right - area.left, area.bottom - area.top);
    let corner = placed_at(area.left, area.top - origin);
    format!("{corner};width:calc({width}*var(--px));height:calc({height}*var(--px))")
}
