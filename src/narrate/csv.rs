//! Quotes the fields of the CSV exports.

use csv_core::{QuoteStyle, WriterBuilder};

/// A field, in quotes only if it needs them.
pub fn csv_field(text: &str) -> String {
    field(text, QuoteStyle::Necessary)
}

pub(crate) fn quoted_csv_field(text: &str) -> String {
    field(text, QuoteStyle::Always)
}

fn field(text: &str, style: QuoteStyle) -> String {
    // At most, each byte is doubled, and the field gets two quotes and a separator.
    let mut out = vec![0; 2 * text.len() + 3];
    let mut writer = WriterBuilder::new().quote_style(style).build();
    let (_, _, written) = writer.field(text.as_bytes(), &mut out);
    // The writer closes the quotes only together with a separator, which is then left out.
    let (_, closing) = writer.delimiter(&mut out[written..]);
    String::from_utf8_lossy(&out[..written + closing - 1]).into()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_field_is_quoted_if_it_must_be_or_on_request() {
        assert_eq!(
            ["", "é", "a,b", "\"", "\n"].map(csv_field),
            ["", "é", "\"a,b\"", "\"\"\"\"", "\"\n\""]
        );
        assert_eq!(["", "5"].map(quoted_csv_field), ["\"\"", "\"5\""]);
    }
}
