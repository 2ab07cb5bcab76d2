//! Serialises an element tree to HTML.

use lockscope_diagram::{Element, escape};

/// Void elements, which have no content and no end tag.
const VOID: [&str; 6] = ["br", "hr", "img", "input", "link", "meta"];

/// Serialises an element. All text is escaped, so it never becomes markup.
pub fn html(element: &Element) -> String {
    let mut out = String::new();
    write(&mut out, element);
    out
}

fn write(out: &mut String, element: &Element) {
    if element.tag.is_empty() {
        out.push_str(&escape(&element.text));
        return;
    }
    out.push('<');
    out.push_str(element.tag);
    for (name, value) in &element.attributes {
        out.push_str(&format!(" {name}=\"{}\"", escape(value)));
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
    element.children.iter().for_each(|child| write(out, child));
    out.push_str(&format!("</{}>", element.tag));
}
