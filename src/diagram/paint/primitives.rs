//! Drawing primitives and their conversion to SVG elements. The page and exported files share this
//! code.

use lockscope_narrate as narrate;

use crate::hue::HUES;
use crate::palette::Role;
use crate::picture::{Anchor, Area, Point, Words};

/// The fill of a primitive.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Fill {
    /// No fill.
    None,
    /// The background colour, which hides anything behind it.
    Ground,
    /// The colour of a role.
    Solid(Role),
    /// A translucent tint of a role's colour.
    Tint(Role),
    /// Diagonal hatching in a role's colour.
    Hatch(Role),
}

/// The dash pattern of a line.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Dash {
    /// A continuous line.
    Solid,
    /// Dots.
    Dotted,
    /// Short dashes.
    Dashed,
}

/// The colour of a line or text.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Ink {
    /// The colour of a role.
    Role(Role),
    /// The background colour.
    Ground,
    /// The colour of separator lines.
    Hairline,
}

/// A stroke style.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Pen {
    /// The colour.
    pub ink: Ink,
    /// The width, in tenths of a pixel.
    pub tenths: i32,
    /// The dash pattern.
    pub dash: Dash,
}

/// A drawing primitive.
#[derive(Clone, PartialEq, Eq, Debug)]
#[allow(missing_docs, reason = "each variant says what its fields are")]
pub enum Primitive {
    /// A straight line.
    Line { from: Point, to: Point, pen: Pen },
    /// Path data in pixels.
    Path { data: String, pen: Option<Pen>, fill: Fill },
    /// A box with rounded corners.
    Rect { at: Point, width: i32, height: i32, round: i32, pen: Option<Pen>, fill: Fill },
    /// A circle; its radius in tenths of a pixel.
    Circle { at: Point, tenths: i32, pen: Option<Pen>, fill: Fill },
    /// A line of text in a colour.
    Text { words: Words, ink: Ink },
}

/// An SVG or HTML element. Both DOM nodes and exported files are built from it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Element {
    /// The tag name, such as `line`, `path`, `svg` or `p`. Empty for a text node.
    pub tag: &'static str,
    /// The attributes, as names and values.
    pub attributes: Vec<(&'static str, String)>,
    /// The child elements.
    pub children: Vec<Element>,
    /// The text content.
    pub text: String,
}

impl Element {
    /// An empty element.
    pub fn new(tag: &'static str) -> Element {
        Element { tag, attributes: Vec::new(), children: Vec::new(), text: String::new() }
    }

    /// The element with one more attribute.
    #[must_use]
    pub fn with(mut self, name: &'static str, value: impl ToString) -> Element {
        self.attributes.push((name, value.to_string()));
        self
    }

    /// Appends child elements.
    #[must_use]
    pub fn holding(mut self, children: impl IntoIterator<Item = Element>) -> Element {
        self.children.extend(children);
        self
    }
}

impl Ink {
    /// The word for this colour in a class.
    fn word(self) -> &'static str {
        match self {
            Ink::Role(role) => role.word(),
            Ink::Ground => "ground",
            Ink::Hairline => "hairline",
        }
    }
}

impl Primitive {
    /// Converts the primitive to an SVG element. Colours are classes: `s-ROLE` for strokes,
    /// `f-ROLE` for fills and text, `t-ROLE` for tints. `ground` and `hairline` can take the place
    /// of a role. `f-none` leaves an area empty. `h-ROLE` fills it with the pattern `hatch-ROLE` of
    /// [`defs`].
    pub fn element(&self) -> Element {
        match self {
            Primitive::Line { from, to, pen } => drawn(Element::new("line"), Some(pen), None)
                .with("x1", from.x)
                .with("y1", from.y)
                .with("x2", to.x)
                .with("y2", to.y),
            Primitive::Path { data, pen, fill } => {
                drawn(Element::new("path"), pen.as_ref(), Some(*fill)).with("d", data)
            }
            Primitive::Rect { at, width, height, round, pen, fill } => {
                let rect = drawn(Element::new("rect"), pen.as_ref(), Some(*fill));
                let rect = rect.with("x", at.x).with("y", at.y);
                let rect = rect.with("width", width).with("height", height);
                if *round > 0 { rect.with("rx", round) } else { rect }
            }
            Primitive::Circle { at, tenths: radius, pen, fill } => {
                drawn(Element::new("circle"), pen.as_ref(), Some(*fill))
                    .with("cx", at.x)
                    .with("cy", at.y)
                    .with("r", tenths(*radius))
            }
            Primitive::Text { words, ink } => {
                let Words { at, text, anchor, size, strong, mono, halo } = words;
                let mut class = ["f-", ink.word()].concat();
                for (on, word) in
                    [(*strong, " strong"), (*mono, " mono"), (*halo, " halo s-ground")]
                {
                    class.push_str(if on { word } else { "" });
                }
                let mut element = Element::new("text").with("class", class);
                element = element.with("x", at.x).with("y", at.y).with("font-size", size);
                element = match anchor {
                    Anchor::Start => element,
                    Anchor::Middle => element.with("text-anchor", "middle"),
                    Anchor::End => element.with("text-anchor", "end"),
                };
                Element { text: narrate::isolated(text), ..element }
            }
        }
    }
}

/// Adds the colour classes and stroke attributes to an element.
fn drawn(element: Element, pen: Option<&Pen>, fill: Option<Fill>) -> Element {
    let mut classes = Vec::new();
    classes.extend(pen.map(|pen| ["s-", pen.ink.word()].concat()));
    classes.extend(fill.map(|fill| match fill {
        Fill::None => "f-none".into(),
        Fill::Ground => "f-ground".into(),
        Fill::Solid(role) => format!("f-{}", role.word()),
        Fill::Tint(role) => format!("t-{}", role.word()),
        Fill::Hatch(role) => format!("h-{}", role.word()),
    }));
    let element = element.with("class", classes.join(" "));
    let Some(pen) = pen else { return element };
    let element = element.with("stroke-width", tenths(pen.tenths));
    match pen.dash {
        Dash::Solid => element,
        Dash::Dotted => element.with("stroke-dasharray", "2 4"),
        Dash::Dashed => element.with("stroke-dasharray", "5 4"),
    }
}

/// Formats tenths of a pixel as an SVG number.
pub(super) fn tenths(n: i32) -> String {
    let mut text = String::new();
    push_tenths(&mut text, n);
    text
}

/// Appends tenths of a pixel as an SVG number. A large picture has thousands of numbers, and
/// `format!` would dominate the rendering time.
pub(super) fn push_tenths(text: &mut String, n: i32) {
    let (whole, rest) = (n.unsigned_abs() / 10, n.unsigned_abs() % 10);
    if n < 0 {
        text.push('-');
    }
    let mut unit = 1;
    while unit <= whole / 10 {
        unit *= 10;
    }
    while unit > 0 {
        text.push(digit(whole / unit % 10));
        unit /= 10;
    }
    if rest > 0 {
        text.push('.');
        text.push(digit(rest));
    }
}

fn digit(n: u32) -> char {
    char::from(b'0' + n as u8)
}

/// The roles that have a hatch pattern.
pub(super) const HATCHED: [Role; 3] = [Role::Muted, Role::Hold, Role::Stale];

pub(super) fn pattern(role: Role, name: &str) -> Element {
    let line = Element::new("line").with("class", format!("s-{}", role.word()));
    let line = line.with("x1", 0).with("y1", 0).with("x2", 0).with("y2", 5);
    Element::new("pattern")
        .with("id", format!("hatch-{name}"))
        .with("width", 4)
        .with("height", 5)
        .with("patternUnits", "userSpaceOnUse")
        .with("patternTransform", "rotate(45)")
        .holding([line.with("stroke-width", 2)])
}

/// The patterns that hatched areas refer to.
pub fn defs() -> Element {
    Element::new("defs")
        .holding(HATCHED.map(|role| pattern(role, role.word())))
        .holding(HUES.map(|hue| pattern(Role::Stale, hue).with("class", hue)))
}

/// Primitives as elements in a client's hue. The class may be empty.
pub(super) fn in_hue(hue: &str, primitives: &[Primitive]) -> Vec<Element> {
    let elements = primitives.iter().map(Primitive::element);
    match hue {
        "" => elements.collect(),
        hue => vec![Element::new("g").with("class", hue).holding(elements)],
    }
}

pub(crate) fn pen(role: Role, tenths: i32, dash: Dash) -> Pen {
    Pen { ink: Ink::Role(role), tenths, dash }
}

pub(crate) fn upright(x: i32, top: i32, bottom: i32, pen: Pen) -> Primitive {
    Primitive::Line { from: Point { x, y: top }, to: Point { x, y: bottom }, pen }
}

pub(crate) fn level(left: i32, right: i32, y: i32, pen: Pen) -> Primitive {
    Primitive::Line { from: Point { x: left, y }, to: Point { x: right, y }, pen }
}

pub fn filled(area: &Area, pen: Option<Pen>, fill: Fill, round: i32) -> Primitive {
    Primitive::Rect {
        at: Point { x: area.left, y: area.top },
        width: area.right - area.left,
        height: (area.bottom - area.top).max(1),
        round,
        pen,
        fill,
    }
}

pub(super) fn text(words: &Words, ink: Ink) -> Primitive {
    Primitive::Text { words: words.clone(), ink }
}

/// A path without a fill.
pub(super) fn stroked(data: String, pen: Pen) -> Primitive {
    Primitive::Path { data, pen: Some(pen), fill: Fill::None }
}

/// Path data through these points, in tenths of a pixel relative to a point.
pub(super) fn through(at: Point, points: &[(i32, i32)], closed: bool) -> String {
    let mut data = String::new();
    trace(&mut data, at, points);
    if closed {
        data.push('Z');
    }
    data
}

pub(super) fn trace(data: &mut String, at: Point, points: &[(i32, i32)]) {
    for (index, (x, y)) in points.iter().enumerate() {
        data.push(if index == 0 { 'M' } else { 'L' });
        push_tenths(data, at.x * 10 + x);
        data.push(' ');
        push_tenths(data, at.y * 10 + y);
    }
}
