//! Lays out a table as plain text.

#[derive(Clone, Copy)]
pub(super) enum Align {
    Left,
    Right,
}

/// Formats columns two spaces apart, without trailing padding.
pub(super) fn table(rows: &[Vec<String>], aligns: &[Align], indent: &str) -> String {
    let width = |column: usize| {
        let cells = rows.iter().filter_map(|row| row.get(column));
        cells.map(|cell| cell.chars().count()).max().unwrap_or(0)
    };
    let widths: Vec<usize> = (0..aligns.len()).map(width).collect();
    let mut text = String::new();
    for row in rows {
        let mut line = indent.to_string();
        for ((cell, align), width) in row.iter().zip(aligns).zip(&widths) {
            match align {
                Align::Left => line.push_str(&format!("{cell:<width$}  ")),
                Align::Right => line.push_str(&format!("{cell:>width$}  ")),
            }
        }
        text.push_str(line.trim_end());
        text.push('\n');
    }
    text
}
