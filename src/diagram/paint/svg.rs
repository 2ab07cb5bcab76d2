//! Exports a picture as a standalone SVG file with styles and a legend.

use std::fmt::Write;

use lockscope_core::run::Run;
use lockscope_narrate as narrate;

use super::header::heads;
use super::legend::legend;
use super::primitives::{Element, Fill, HATCHED, defs, filled, in_hue};
use super::story::styled;
use crate::hue::{HUES, mark_hue};
use crate::palette::{DARK, LIGHT, Palette, Role};
use crate::picture::{Area, Picture};
use crate::text_width::width;

/// Opens the style rules that apply on a dark system.
const IF_DARK: &str = "@media (prefers-color-scheme:dark){\n";

/// Like [`svg`], but always dark or always light, whatever the viewer's system prefers.
pub fn svg_in_theme(run: &Run, picture: &Picture, dark: bool) -> String {
    svg(run, picture).replace(IF_DARK, if dark { "@media all{\n" } else { "@media not all{\n" })
}

/// The picture as an SVG file with its own styles, light and dark, and a legend of its patterns.
pub fn svg(run: &Run, picture: &Picture) -> String {
    let (legend, legend_height) = legend(run, picture, picture.width, picture.height);
    let height = picture.height + legend_height;
    let width = picture.width;
    let mut out = String::new();
    // Writing to a string cannot fail.
    let _ = writeln!(
        out,
        "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"{width}\" height=\"{height}\" \
         viewBox=\"0 0 {width} {height}\" role=\"img\" aria-labelledby=\"title desc\">"
    );
    let headline = narrate::headline(run);
    let _ = writeln!(out, "<title id=\"title\">{}</title>", escape(&title(run)));
    let desc = format!("{} {}", headline.word, headline.rest);
    let _ = writeln!(out, "<desc id=\"desc\">{}</desc>", escape(desc.trim_end()));
    let _ = writeln!(out, "<style>\n{}</style>", style());
    write(&mut out, &defs());
    let page = Area { left: 0, top: 0, right: picture.width, bottom: height };
    let page = filled(&page, None, Fill::Ground, 0);
    let marks = picture.marks.iter().filter(|mark| !mark.is_replaced(run.end));
    let marks = marks
        .flat_map(|m| in_hue(mark_hue(run, picture, m), &styled(picture.style, &m.shape, m.role)));
    let all = [page.element()].into_iter().chain(marks).chain(heads(picture, Some(run.end)));
    all.chain(in_hue(HUES[0], &legend)).for_each(|element| write(&mut out, &element));
    out.push_str("</svg>\n");
    out
}

/// A still picture as a file of its own, with its styles.
pub fn still_svg(still: &Element) -> String {
    let style = Element { text: style(), ..Element::new("style") };
    let mut svg = still.clone().with("xmlns", "http://www.w3.org/2000/svg");
    svg.children.splice(0..0, [style, defs()]);
    let mut out = String::new();
    write(&mut out, &svg);
    out
}

fn title(run: &Run) -> String {
    let names: Vec<&str> = run.names().nodes.iter().map(|n| n.label.as_str()).collect();
    format!("Sequence diagram: {}", names.join(", "))
}

/// Colours as classes. The file cannot use the page's variables: many viewers do not know them.
fn style() -> String {
    let mut out = String::from(
        "text{text-rendering:geometricPrecision;font-family:Inter,Arial,sans-serif}\n\
         .mono{font-family:\"JetBrains Mono\",ui-monospace,SFMono-Regular,Menlo,Consolas,monospace}\n\
         .strong{font-weight:600}\n.f-none{fill:none}\npath,line{stroke-linejoin:round}\n",
    );
    colours(&mut out, &LIGHT);
    out.push_str(".halo{paint-order:stroke;stroke-width:3px}\n");
    for role in Role::ALL {
        let word = role.word();
        let _ = writeln!(out, ".t-{word}{{fill-opacity:.{:02}}}", LIGHT.wash);
    }
    for role in HATCHED {
        let word = role.word();
        let _ = writeln!(out, ".h-{word}{{fill:url(#hatch-{word})}}");
    }
    for hue in HUES {
        let _ = writeln!(out, ".{hue} .h-stale{{fill:url(#hatch-{hue})}}");
    }
    out.push_str(IF_DARK);
    colours(&mut out, &DARK);
    for role in Role::ALL {
        let _ = writeln!(out, ".t-{}{{fill-opacity:.{:02}}}", role.word(), DARK.wash);
    }
    out.push_str("}\n");
    out
}

fn colours(out: &mut String, palette: &Palette) {
    for role in Role::ALL {
        let (word, colour) = (role.word(), palette.of(role));
        let _ = writeln!(
            out,
            ".s-{word}{{stroke:#{colour:06X}}}.f-{word},.t-{word}{{fill:#{colour:06X}}}"
        );
    }
    for (hue, colour) in HUES.into_iter().zip(palette.clients()) {
        let _ = writeln!(
            out,
            ".{hue} .s-hold,.{hue} .s-stale{{stroke:#{colour:06X}}}\
             .{hue} .f-hold,.{hue} .t-hold,.{hue} .f-stale{{fill:#{colour:06X}}}"
        );
    }
    for (word, colour) in [("ground", palette.ground), ("hairline", palette.hairline)] {
        let _ = writeln!(out, ".s-{word}{{stroke:#{colour:06X}}}.f-{word}{{fill:#{colour:06X}}}");
    }
}

fn write(out: &mut String, element: &Element) {
    let _ = write!(out, "<{}", element.tag);
    for (name, value) in &element.attributes {
        let _ = write!(out, " {name}=\"{}\"", escape(value));
    }
    if let Some(length) = text_length(element) {
        let _ = write!(out, " textLength=\"{length}\" lengthAdjust=\"spacingAndGlyphs\"");
    }
    if element.children.is_empty() && element.text.is_empty() {
        out.push_str("/>\n");
        return;
    }
    out.push('>');
    out.push_str(&escape(&element.text));
    for child in &element.children {
        write(out, child);
    }
    let _ = writeln!(out, "</{}>", element.tag);
}

/// A file opens where the site's fonts are missing, so each label keeps the width that it was laid
/// out with. The width of other scripts is only a generous guess, which would stretch them.
fn text_length(element: &Element) -> Option<i32> {
    let attribute = |name| Some(&element.attributes.iter().find(|own| own.0 == name)?.1);
    let (size, class) = (attribute("font-size")?.parse().ok()?, attribute("class")?);
    let has = |name| class.split(' ').any(|own| own == name);
    let is_measured = element.text.chars().all(|c| c.is_ascii() || !c.is_alphabetic());
    (element.tag == "text" && is_measured)
        .then(|| width(element.text.trim(), size, has("strong"), has("mono")))
}

/// Escapes text for use between tags or in a quoted attribute.
pub fn escape(text: &str) -> String {
    let mut out = String::with_capacity(text.len());
    for c in text.chars() {
        match c {
            '&' => out.push_str("&amp;"),
            '<' => out.push_str("&lt;"),
            '>' => out.push_str("&gt;"),
            '"' => out.push_str("&quot;"),
            // XML forbids these characters.
            '\u{fffe}' | '\u{ffff}' => {}
            c if c < ' ' && c != '\n' && c != '\t' => {}
            c => out.push(c),
        }
    }
    out
}
