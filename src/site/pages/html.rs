//! Serialises an element tree to HTML.

use lockscope_diagram::{Element, escape};

/// Void elements, which have no content and no end tag.
const VOID: [&str; 6] = ["br", "hr", "img", "input", "link", "meta"];

/// The elements whose text has a direction of its own.
const PARAGRAPHS: [&str; 13] = [
    "p",
    "h1",
    "h2",
    "h3",
    "li",
    "ul",
    "ol",
    "dd",
    "td",
    "th",
    "summary",
    "blockquote",
    "figcaption",
];

/// Serialises an element. All text is escaped, so it never becomes markup. A paragraph in a
/// right-to-left script gets that direction, while the English ones around it keep theirs.
pub fn html(element: &Element) -> String {
    let mut out = String::new();
    write(&mut out, element, "ltr");
    out
}

fn write(out: &mut String, element: &Element, outer_direction: &str) {
    if element.tag.is_empty() {
        out.push_str(&escape(&element.text));
        return;
    }
    out.push('<');
    out.push_str(element.tag);
    for (name, value) in &element.attributes {
        out.push_str(&format!(" {name}=\"{}\"", escape(value)));
    }
    let is_of_card = element
        .attributes
        .iter()
        .any(|(name, value)| *name == "class" && value.starts_with("card-"));
    let is_paragraph = is_of_card || PARAGRAPHS.contains(&element.tag);
    let direction = match is_paragraph.then(|| right_to_left_lead(element)) {
        Some(lead) if lead > 0 => "rtl",
        Some(lead) if lead < 0 => "ltr",
        _ => outer_direction,
    };
    if direction != outer_direction {
        out.push_str(&format!(" dir=\"{direction}\""));
    }
    out.push('>');
    if VOID.contains(&element.tag) {
        return;
    }
    if element.tag == "script" && element.attributes.contains(&("type", "application/json".into()))
    {
        // Browsers do not decode entities inside `<script>`, so use JSON escapes to keep the text
        // from closing the element.
        out.push_str(&element.text.replace("</", "<\\/").replace("<!", "\\u003c!"));
    } else {
        out.push_str(&escape(&element.text));
    }
    element.children.iter().for_each(|child| write(out, child, direction));
    out.push_str(&format!("</{}>", element.tag));
}

/// How many more letters of the prose in an element run from right to left than the other way.
/// `dir="auto"` goes by the first letter, which in a sentence about a client is often its name A.
fn right_to_left_lead(element: &Element) -> isize {
    if matches!(element.tag, "code" | "pre" | "svg") {
        return 0;
    }
    let letters = element.text.chars().filter(|c| c.is_alphabetic());
    let own: isize = letters.map(|c| if is_right_to_left(c) { 1 } else { -1 }).sum();
    own + element.children.iter().map(right_to_left_lead).sum::<isize>()
}

/// Hebrew, Arabic and the scripts beside them in Unicode.
fn is_right_to_left(c: char) -> bool {
    matches!(c, '\u{590}'..='\u{8ff}' | '\u{fb1d}'..='\u{fdff}' | '\u{fe70}'..='\u{fefc}')
}
