//! A JSON value of any shape. Unlike `serde_json::Value`, it keeps the order of an object's fields.

use std::fmt;

use serde::de::{self, Deserialize, Deserializer, MapAccess, SeqAccess, Visitor};
use serde::ser::{Serialize, Serializer};

/// A JSON value. Numbers are integers, because Lockscope writes no fractions.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Json {
    /// `null`.
    Null,
    /// A boolean.
    Bool(bool),
    /// A non-negative integer.
    Number(u64),
    /// A negative integer.
    Negative(i64),
    /// A string.
    Text(String),
    /// An array.
    List(Vec<Json>),
    /// An object, with its fields in written order.
    Object(Vec<(String, Json)>),
}

impl Json {
    /// Parses a JSON text.
    ///
    /// # Errors
    /// Reports the first unexpected character, with its line and column.
    pub fn parse(text: &str) -> Result<Json, String> {
        serde_json::from_str(text).map_err(|error| match error.is_eof() {
            // Learners read this about a file that was cut off, and `serde_json` says "EOF".
            true => format!("it ends too early at line {} column {}", error.line(), error.column()),
            false => error.to_string(),
        })
    }

    /// The value of a field, if this is an object with that field.
    pub fn get(&self, name: &str) -> Option<&Json> {
        match self {
            Json::Object(fields) => fields.iter().find(|f| f.0 == name).map(|f| &f.1),
            _ => None,
        }
    }

    /// Builds an object, omitting fields that are `None`.
    pub fn object(fields: impl IntoIterator<Item = (&'static str, Option<Json>)>) -> Json {
        let there = fields.into_iter().filter_map(|(name, value)| Some((name.into(), value?)));
        Json::Object(there.collect())
    }

    /// The value in indented lines, as it stands at this depth of a larger text.
    pub fn indented(&self, depth: usize) -> String {
        // A line break inside a string is escaped, so each one here begins a line.
        format!("{self:#}").replace('\n', &format!("\n{}", "  ".repeat(depth)))
    }
}

/// One line with `{}`, indented lines with `{:#}`.
impl fmt::Display for Json {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let write =
            if f.alternate() { serde_json::to_string_pretty } else { serde_json::to_string };
        f.write_str(&write(self).map_err(|_| fmt::Error)?)
    }
}

impl Serialize for Json {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        match self {
            Json::Null => serializer.serialize_unit(),
            Json::Bool(yes) => yes.serialize(serializer),
            Json::Number(number) => number.serialize(serializer),
            Json::Negative(number) => number.serialize(serializer),
            Json::Text(text) => text.serialize(serializer),
            Json::List(values) => values.serialize(serializer),
            Json::Object(fields) => serializer.collect_map(fields.iter().map(|f| (&f.0, &f.1))),
        }
    }
}

impl<'de> Deserialize<'de> for Json {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Json, D::Error> {
        deserializer.deserialize_any(JsonVisitor)
    }
}

struct JsonVisitor;

impl<'de> Visitor<'de> for JsonVisitor {
    type Value = Json;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a JSON value")
    }

    fn visit_unit<E>(self) -> Result<Json, E> {
        Ok(Json::Null)
    }

    fn visit_bool<E>(self, yes: bool) -> Result<Json, E> {
        Ok(yes.into())
    }

    fn visit_u64<E>(self, number: u64) -> Result<Json, E> {
        Ok(number.into())
    }

    fn visit_i64<E>(self, number: i64) -> Result<Json, E> {
        Ok(number.into())
    }

    fn visit_f64<E: de::Error>(self, _: f64) -> Result<Json, E> {
        Err(E::custom("expected a whole number of at most 64 bits"))
    }

    fn visit_str<E>(self, text: &str) -> Result<Json, E> {
        Ok(text.into())
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut list: A) -> Result<Json, A::Error> {
        std::iter::from_fn(|| list.next_element::<Json>().transpose()).collect()
    }

    fn visit_map<A: MapAccess<'de>>(self, mut map: A) -> Result<Json, A::Error> {
        let fields = std::iter::from_fn(|| map.next_entry().transpose());
        fields.collect::<Result<_, _>>().map(Json::Object)
    }
}

impl From<&str> for Json {
    fn from(text: &str) -> Json {
        Json::Text(text.into())
    }
}

impl From<String> for Json {
    fn from(text: String) -> Json {
        Json::Text(text)
    }
}

impl From<u64> for Json {
    fn from(number: u64) -> Json {
        Json::Number(number)
    }
}

impl From<i64> for Json {
    fn from(number: i64) -> Json {
        u64::try_from(number).map_or(Json::Negative(number), Json::Number)
    }
}

impl From<bool> for Json {
    fn from(yes: bool) -> Json {
        Json::Bool(yes)
    }
}

impl<T: Into<Json>> From<Option<T>> for Json {
    fn from(value: Option<T>) -> Json {
        value.map_or(Json::Null, Into::into)
    }
}

impl FromIterator<Json> for Json {
    fn from_iter<I: IntoIterator<Item = Json>>(values: I) -> Json {
        Json::List(values.into_iter().collect())
    }
}

#[cfg(test)]
mod tests {
    use super::Json;

    #[test]
    fn what_is_written_is_read_again_in_the_same_order() {
        let text = r#"{"c":[1,-2,true,null,"ü\"\\\n\u0001𝄞",18446744073709551615],"b":{},"a":[]}"#;
        let json = Json::parse(text).unwrap();
        assert_eq!(json.to_string(), text);
        assert_eq!(Json::parse(&format!("{json:#}")).unwrap(), json);
    }

    #[test]
    fn lines_are_indented_and_texts_are_not() {
        let json = Json::object([("a", Some("x\ny".into())), ("b", None)]);
        assert_eq!(json.indented(1), "{\n    \"a\": \"x\\ny\"\n  }");
    }

    #[test]
    fn what_is_no_json_is_an_error_with_its_place() {
        for (text, why) in [
            ("[1,", "it ends too early at line 1 column 3"),
            ("[1\n 2]", "expected `,` or `]` at line 2 column 2"),
            ("1.5", "expected a whole number of at most 64 bits at line 1 column 3"),
        ] {
            assert_eq!(Json::parse(text), Err(why.into()), "{text}");
        }
        assert!(Json::parse(&"[".repeat(100_000)).is_err());
    }
}
