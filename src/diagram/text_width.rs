//! Estimates text width from a fixed table, so that layouts are the same on every platform.
//!
//! The tables describe the site's own fonts, and `xtask/subset_fonts.py` prints them.

/// The height of a line of text of 12 px.
pub(super) const LINE: i32 = line_height(SIZE);
/// The default font size.
pub(super) const SIZE: i32 = 12;
/// The font size of a token's digits.
pub(super) const FIGURES: i32 = 13;

/// Advances of U+0020 to U+007E in thousandths of the size.
const REGULAR: [i32; 95] = [
    282, 288, 466, 634, 642, 982, 645, 300, 365, 365, 501, 662, 289, 460, 289, 361, 649, 649, 649,
    649, 649, 649, 649, 649, 649, 649, 289, 302, 662, 662, 662, 512, 966, 690, 655, 731, 722, 602,
    591, 747, 744, 269, 571, 672, 566, 904, 754, 765, 639, 765, 644, 642, 646, 745, 690, 986, 683,
    679, 629, 365, 361, 365, 472, 457, 323, 562, 613, 572, 613, 584, 371, 614, 592, 243, 243, 549,
    243, 876, 591, 600, 613, 613, 377, 528, 328, 592, 563, 819, 546, 563, 553, 427, 333, 427, 662,
];

/// The advances for bold text.
const STRONG: [i32; 95] = [
    252, 322, 523, 644, 651, 1005, 663, 326, 374, 374, 540, 673, 319, 466, 319, 379, 647, 647, 647,
    647, 647, 647, 647, 647, 647, 647, 319, 330, 673, 673, 673, 544, 1000, 728, 660, 737, 723, 606,
    588, 750, 746, 277, 580, 704, 566, 923, 760, 769, 646, 773, 653, 651, 661, 736, 728, 1021, 720,
    714, 653, 374, 379, 374, 482, 470, 352, 575, 625, 583, 625, 592, 389, 626, 613, 262, 262, 570,
    262, 901, 612, 609, 625, 625, 397, 550, 354, 613, 587, 840, 569, 589, 566, 455, 359, 455, 673,
];

/// The advance of every monospaced character.
const MONO: i32 = 603;
/// The advance of a non-ASCII letter, regular and bold. Both are above the average, because
/// the reader's own fonts draw most scripts.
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
            (None, '\u{a0}' | '’' | '·') if !mono => table[usize::from(b',' - b' ')],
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
pub(super) fn wrapped(text: &str, most: i32, strong: bool) -> Vec<String> {
    let measure = |text: &str| width(text, SIZE, strong, false);
    // Units and symbols never begin a line. A digit may, or `emails = 1` would find no room.
    let clings = |word: &str| word.len() <= 2 && !word.starts_with(|c: char| c.is_ascii_digit());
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
