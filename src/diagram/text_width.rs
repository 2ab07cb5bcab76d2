//! Estimates text width from a fixed table, so that layouts are the same on every platform.
//!
//! The table describes DejaVu Sans, the widest font that system font stacks resolve to. Text that
//! fits in this font also fits in the others.

/// The height of a line of text of 12 px.
pub(super) const LINE: i32 = line_height(SIZE);
/// The default font size.
pub(super) const SIZE: i32 = 12;
/// The font size of a token's digits.
pub(super) const FIGURES: i32 = 13;

/// Advances of U+0020 to U+007E in thousandths of the size.
const REGULAR: [i32; 95] = [
    318, 401, 460, 838, 637, 951, 780, 275, 391, 391, 500, 838, 318, 361, 318, 337, 637, 637, 637,
    637, 637, 637, 637, 637, 637, 637, 337, 337, 838, 838, 838, 531, 1000, 685, 687, 699, 771, 632,
    576, 775, 752, 295, 295, 656, 558, 863, 749, 788, 604, 788, 695, 635, 611, 732, 685, 989, 686,
    611, 686, 391, 337, 391, 838, 500, 500, 613, 635, 550, 635, 616, 353, 635, 634, 278, 278, 580,
    278, 975, 634, 612, 635, 635, 412, 521, 393, 634, 592, 818, 592, 592, 525, 637, 337, 637, 838,
];

/// The advances for bold text.
const STRONG: [i32; 95] = [
    349, 457, 521, 838, 696, 1002, 873, 307, 458, 458, 523, 838, 380, 416, 380, 366, 696, 696, 696,
    696, 696, 696, 696, 696, 696, 696, 400, 400, 838, 838, 838, 581, 1000, 774, 763, 734, 831, 684,
    684, 821, 837, 373, 373, 775, 638, 996, 837, 851, 733, 851, 771, 721, 683, 813, 774, 1104, 771,
    725, 726, 458, 366, 458, 838, 500, 500, 675, 716, 593, 716, 679, 436, 716, 712, 343, 343, 666,
    343, 1042, 712, 688, 716, 716, 494, 596, 479, 712, 652, 924, 646, 652, 583, 712, 366, 712, 838,
];

/// The advance of every monospaced character.
const MONO: i32 = 603;
/// The advance of a non-ASCII letter, regular and bold. Both are slightly above the average.
const LETTER: [i32; 2] = [750, 850];
/// The advance of any other character.
const OTHER: i32 = 1000;

pub(super) const fn line_height(size: i32) -> i32 {
    size + 3
}

/// How wide a text is at most, in pixels.
pub(super) fn width(text: &str, size: i32, strong: bool, mono: bool) -> i32 {
    let table = if strong { &STRONG } else { &REGULAR };
    let advance = |c: char| {
        let index = (c as usize).wrapping_sub(0x20);
        match (table.get(index), c) {
            (Some(_), _) if mono => MONO,
            (Some(known), _) => *known,
            (None, '\u{c0}'..='\u{1fff}') if c.is_alphabetic() => LETTER[usize::from(strong)],
            (None, '\u{a0}' | '’') if !mono => table[usize::from(b',' - b' ')],
            (None, '“' | '”') => table[usize::from(b'0' - b' ')],
            (None, '−' | '×') => table[usize::from(b'+' - b' ')],
            _ => OTHER,
        }
    };
    let thousandths: i32 = text.chars().map(advance).sum();
    (thousandths * size + 999) / 1_000
}

/// The text, cut to a width with an ellipsis where it is too long.
pub(super) fn fit(text: &str, most: i32, size: i32, strong: bool) -> String {
    if width(text, size, strong, false) <= most {
        return text.into();
    }
    let mut kept: String = text.into();
    while kept.pop().is_some() {
        let cut = format!("{}…", kept.trim_end());
        if width(&cut, size, strong, false) <= most {
            return cut;
        }
    }
    String::new()
}

/// Breaks text at spaces into lines of at most this width, where its words allow that.
/// A word that `clings` never begins a line.
pub(super) fn wrapped(
    text: &str,
    most: i32,
    size: i32,
    strong: bool,
    clings: fn(&str) -> bool,
) -> Vec<String> {
    let measure = |text: &str| width(text, size, strong, false);
    let mut lines = Vec::new();
    for paragraph in text.lines() {
        if measure(paragraph) <= most {
            lines.push(paragraph.into());
            continue;
        }
        let mut line = String::new();
        for word in paragraph.split(' ') {
            let longer = if line.is_empty() { word.into() } else { format!("{line} {word}") };
            if line.is_empty() || clings(word) || measure(&longer) <= most {
                line = longer;
            } else {
                lines.push(std::mem::replace(&mut line, word.into()));
            }
        }
        lines.push(line);
    }
    lines
}
