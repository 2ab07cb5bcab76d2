//! Reads JSON into types that derive `Deserialize`, with little code for each type.
//!
//! Rust compiles serde_json's parser again for each type that it reads, and the page must download
//! every copy. Here the parser reads only [`Value`]s, and the types read those through `dyn`.
//! The parser still streams, so its errors keep their line and column.

use std::fmt;

use serde::de::{
    self, Deserialize, DeserializeOwned, DeserializeSeed, Deserializer, EnumAccess, Error as _,
    Expected, IgnoredAny, MapAccess, SeqAccess, Unexpected, VariantAccess, Visitor,
};

/// Reads as `T` does, in less code: `serde_json::from_str::<Compact<T>>(text)`.
///
/// `T` has no floats, and its structs are JSON objects.
#[derive(Debug)]
pub struct Compact<T>(pub T);

impl<'de, T: DeserializeOwned> Deserialize<'de> for Compact<T> {
    fn deserialize<D: Deserializer<'de>>(parser: D) -> Result<Compact<T>, D::Error> {
        let mut read = None;
        Receiver(&mut |value| T::deserialize(value).map(|value| read = Some(value)))
            .deserialize(parser)?;
        read.map(Compact).ok_or_else(no_value)
    }
}

/// serde_json's words for a place that lacks a usable value.
fn no_value<E: de::Error>() -> E {
    E::custom("expected value")
}

/// The value that the parser has reached.
enum Value<'a> {
    Null,
    Bool(bool),
    Number(u64),
    Negative(i64),
    Fraction,
    Text(&'a str),
    List(&'a mut dyn Entries),
    Object(&'a mut dyn Entries),
}

/// The unread part of a list or an object.
trait Entries {
    /// The next key of an object.
    fn key(&mut self) -> Result<Option<&str>, Error>;
    /// Passes the next value to the receiver, unless a list has ended.
    fn value(&mut self, receiver: Receiver<'_>) -> Result<(), Error>;
}

/// serde_json's error, in one pointer. It passes the parser as text, from which serde_json takes
/// line and column again.
#[derive(Debug)]
struct Error(serde_json::Error);

impl fmt::Display for Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

impl std::error::Error for Error {}

impl de::Error for Error {
    fn custom<T: fmt::Display>(message: T) -> Error {
        Error(serde_json::Error::custom(message))
    }

    fn invalid_type(found: Unexpected<'_>, expected: &dyn Expected) -> Error {
        Error::custom(format_args!("invalid type: {}, expected {expected}", described(found)))
    }

    fn invalid_value(found: Unexpected<'_>, expected: &dyn Expected) -> Error {
        Error::custom(format_args!("invalid value: {}, expected {expected}", described(found)))
    }
}

/// serde's own words would link the code that prints floats.
fn described(found: Unexpected<'_>) -> String {
    match found {
        Unexpected::Unit => "null".into(),
        Unexpected::Bool(yes) => format!("boolean `{yes}`"),
        Unexpected::Unsigned(number) => format!("integer `{number}`"),
        Unexpected::Signed(number) => format!("integer `{number}`"),
        Unexpected::Str(text) => format!("string {text:?}"),
        Unexpected::Seq => "sequence".into(),
        Unexpected::Map => "map".into(),
        Unexpected::Other(words) => words.into(),
        _ => "another value".into(),
    }
}

// ---- The parser's side ----------------------------------------------------------------------------

/// Takes one value. This is the only visitor that the parser meets.
struct Receiver<'a>(&'a mut dyn FnMut(Value<'_>) -> Result<(), Error>);

impl Receiver<'_> {
    fn take<E: de::Error>(self, value: Value<'_>) -> Result<(), E> {
        self.0(value).map_err(E::custom)
    }
}

impl<'de> DeserializeSeed<'de> for Receiver<'_> {
    type Value = ();

    fn deserialize<D: Deserializer<'de>>(self, parser: D) -> Result<(), D::Error> {
        parser.deserialize_any(self)
    }
}

impl<'de> Visitor<'de> for Receiver<'_> {
    type Value = ();

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a JSON value")
    }

    fn visit_unit<E: de::Error>(self) -> Result<(), E> {
        self.take(Value::Null)
    }

    fn visit_bool<E: de::Error>(self, yes: bool) -> Result<(), E> {
        self.take(Value::Bool(yes))
    }

    fn visit_u64<E: de::Error>(self, number: u64) -> Result<(), E> {
        self.take(Value::Number(number))
    }

    fn visit_i64<E: de::Error>(self, number: i64) -> Result<(), E> {
        self.take(Value::Negative(number))
    }

    fn visit_f64<E: de::Error>(self, _: f64) -> Result<(), E> {
        self.take(Value::Fraction)
    }

    fn visit_str<E: de::Error>(self, text: &str) -> Result<(), E> {
        self.take(Value::Text(text))
    }

    fn visit_seq<A: SeqAccess<'de>>(self, list: A) -> Result<(), A::Error> {
        self.take(Value::List(&mut List(list)))
    }

    fn visit_map<A: MapAccess<'de>>(self, entries: A) -> Result<(), A::Error> {
        self.take(Value::Object(&mut Object { entries, key: None }))
    }
}

struct List<A>(A);

impl<'de, A: SeqAccess<'de>> Entries for List<A> {
    fn key(&mut self) -> Result<Option<&str>, Error> {
        Ok(None)
    }

    fn value(&mut self, receiver: Receiver<'_>) -> Result<(), Error> {
        self.0.next_element_seed(receiver).map(drop).map_err(Error::custom)
    }
}

struct Object<A> {
    entries: A,
    key: Option<String>,
}

impl<'de, A: MapAccess<'de>> Entries for Object<A> {
    fn key(&mut self) -> Result<Option<&str>, Error> {
        self.key = self.entries.next_key().map_err(Error::custom)?;
        Ok(self.key.as_deref())
    }

    fn value(&mut self, receiver: Receiver<'_>) -> Result<(), Error> {
        self.entries.next_value_seed(receiver).map_err(Error::custom)
    }
}

// ---- The types' side ------------------------------------------------------------------------------

impl Value<'_> {
    fn instead_of(self, expected: &dyn Expected) -> Error {
        let found = match self {
            Value::Null => Unexpected::Unit,
            Value::Bool(yes) => Unexpected::Bool(yes),
            Value::Number(number) => Unexpected::Unsigned(number),
            Value::Negative(number) => Unexpected::Signed(number),
            Value::Fraction => Unexpected::Other("floating point"),
            Value::Text(text) => Unexpected::Str(text),
            Value::List(_) => Unexpected::Seq,
            Value::Object(_) => Unexpected::Map,
        };
        Error::invalid_type(found, expected)
    }
}

/// Defines methods that accept only some kinds of value. A visitor's code for all other kinds is
/// then never compiled.
macro_rules! accept {
    ($visitor:ident; $($($method:ident($($unused:ty),*))|+ => $arms:tt)+) => {
        $($(accept!(@one $visitor $method($($unused),*) $arms);)+)+
    };
    (@one $visitor:ident $method:ident($($unused:ty),*) { $($kind:pat => $visit:expr),+ $(,)? }) => {
        fn $method<V: Visitor<'de>>(self, $(_: $unused,)* $visitor: V) -> Result<V::Value, Error> {
            match self {
                $($kind => $visit,)+
                other => Err(other.instead_of(&$visitor)),
            }
        }
    };
}

type Names = &'static [&'static str];

impl<'de> Deserializer<'de> for Value<'_> {
    type Error = Error;

    accept! {
        visitor;
        deserialize_bool() => { Value::Bool(yes) => visitor.visit_bool(yes) }
        deserialize_u8() | deserialize_u16() | deserialize_u32() | deserialize_u64()
        | deserialize_i8() | deserialize_i16() | deserialize_i32() | deserialize_i64() => {
            Value::Number(number) => visitor.visit_u64(number),
            Value::Negative(number) => visitor.visit_i64(number),
        }
        deserialize_str() | deserialize_string() | deserialize_identifier() => {
            Value::Text(text) => visitor.visit_str(text),
        }
        deserialize_seq() | deserialize_tuple(usize) => {
            Value::List(list) => visitor.visit_seq(list),
        }
        deserialize_map() | deserialize_struct(&'static str, Names) => {
            Value::Object(object) => visitor.visit_map(object),
        }
        deserialize_any() => {
            Value::Null => visitor.visit_unit(),
            Value::Bool(yes) => visitor.visit_bool(yes),
            Value::Number(number) => visitor.visit_u64(number),
            Value::Negative(number) => visitor.visit_i64(number),
            Value::Text(text) => visitor.visit_str(text),
            Value::List(list) => visitor.visit_seq(list),
            Value::Object(object) => visitor.visit_map(object),
        }
    }

    serde::forward_to_deserialize_any! { f32 f64 char bytes byte_buf unit unit_struct tuple_struct }

    fn deserialize_option<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        match self {
            Value::Null => visitor.visit_none(),
            value => visitor.visit_some(value),
        }
    }

    fn deserialize_newtype_struct<V: Visitor<'de>>(
        self,
        _: &'static str,
        visitor: V,
    ) -> Result<V::Value, Error> {
        visitor.visit_newtype_struct(self)
    }

    fn deserialize_enum<V: Visitor<'de>>(
        self,
        _: &'static str,
        _: Names,
        visitor: V,
    ) -> Result<V::Value, Error> {
        let (name, content) = match self {
            Value::Text(name) => (Some(name.into()), None),
            Value::Object(object) => (object.key()?.map(String::from), Some(object)),
            _ => (None, None),
        };
        visitor.visit_enum(Variant { name: name.ok_or_else(no_value)?, content })
    }

    fn deserialize_ignored_any<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        if !matches!(self, Value::Fraction) {
            self.deserialize_any(IgnoredAny)?;
        }
        visitor.visit_unit()
    }
}

/// Lets `read` read the next value, if there is one.
fn next<T>(
    entries: &mut dyn Entries,
    read: impl FnOnce(Value<'_>) -> Result<T, Error>,
) -> Result<Option<T>, Error> {
    let (mut read, mut result) = (Some(read), None);
    entries.value(Receiver(&mut |value| {
        result = read.take().map(|read| read(value)).transpose()?;
        Ok(())
    }))?;
    Ok(result)
}

impl<'de> SeqAccess<'de> for &mut dyn Entries {
    type Error = Error;

    fn next_element_seed<S: DeserializeSeed<'de>>(
        &mut self,
        seed: S,
    ) -> Result<Option<S::Value>, Error> {
        next(*self, |value| seed.deserialize(value))
    }
}

impl<'de> MapAccess<'de> for &mut dyn Entries {
    type Error = Error;

    fn next_key_seed<S: DeserializeSeed<'de>>(
        &mut self,
        seed: S,
    ) -> Result<Option<S::Value>, Error> {
        self.key()?.map(|key| seed.deserialize(Value::Text(key))).transpose()
    }

    fn next_value_seed<S: DeserializeSeed<'de>>(&mut self, seed: S) -> Result<S::Value, Error> {
        self.next_element_seed(seed)?.ok_or_else(no_value)
    }
}

/// A variant of an enum: `"name"`, or `{"name": content}`.
struct Variant<'a> {
    name: String,
    content: Option<&'a mut dyn Entries>,
}

impl Variant<'_> {
    fn content<T>(self, read: impl FnOnce(Value<'_>) -> Result<T, Error>) -> Result<T, Error> {
        let content = self.content.map_or(Ok(None), |content| next(content, read))?;
        content.ok_or_else(no_value)
    }
}

impl<'de> EnumAccess<'de> for Variant<'_> {
    type Error = Error;
    type Variant = Self;

    fn variant_seed<S: DeserializeSeed<'de>>(self, seed: S) -> Result<(S::Value, Self), Error> {
        Ok((seed.deserialize(Value::Text(&self.name))?, self))
    }
}

impl<'de> VariantAccess<'de> for Variant<'_> {
    type Error = Error;

    fn unit_variant(self) -> Result<(), Error> {
        self.content.map_or(Ok(()), |mut content| content.next_value())
    }

    fn newtype_variant_seed<S: DeserializeSeed<'de>>(self, seed: S) -> Result<S::Value, Error> {
        self.content(|value| seed.deserialize(value))
    }

    fn tuple_variant<V: Visitor<'de>>(self, _: usize, visitor: V) -> Result<V::Value, Error> {
        self.content(|value| value.deserialize_seq(visitor))
    }

    fn struct_variant<V: Visitor<'de>>(self, _: Names, visitor: V) -> Result<V::Value, Error> {
        self.content(|value| value.deserialize_map(visitor))
    }
}

#[cfg(test)]
mod tests {
    use serde::Deserialize;

    use super::Compact;
    use crate::Json;

    #[derive(Default, PartialEq, Debug, Deserialize)]
    #[serde(default)]
    struct Sample {
        flag: bool,
        small: u8,
        signed: i64,
        text: Option<String>,
        kinds: Vec<Kind>,
        any: Option<Json>,
    }

    #[derive(PartialEq, Debug, Deserialize)]
    enum Kind {
        Unit,
        Nested(Box<Sample>),
        Pair(u32, String),
        Named { id: u32 },
    }

    fn compact(text: &str) -> Result<Sample, String> {
        serde_json::from_str(text).map(|Compact(read)| read).map_err(|error| error.to_string())
    }

    #[test]
    fn values_and_errors_are_those_of_serde_json() {
        for text in [
            r#"{"flag":true,"small":255,"signed":-3,"text":"ü\n","any":{"a":[1,-1,null]}}"#,
            r#"{"kinds":["Unit",{"Unit":null},{"Nested":{}},{"Pair":[1,""]},{"Named":{"id":2}}]}"#,
            r#"{"new":[1.5,{"a":[true]}],"newer":1e3,"text":null}"#,
            r#"{"small":256}"#,
            r#"{"small":-1}"#,
            r#"{"small":null}"#,
            r#"{"text":false}"#,
            r#"{"flag":true,"flag":true}"#,
            r#"{"kinds":["Other"]}"#,
            r#"{"kinds":[{"Pair":[1]}]}"#,
            r#"{"kinds":[{"Named":{}}]}"#,
            "{\"kinds\":[{\"Nested\":\n{\"flag\":\"yes\"}}]}",
            r#"{"kinds":["Unit""#,
            "{} {}",
            "<!doctype html>",
            "",
        ] {
            let direct = serde_json::from_str(text).map_err(|error| error.to_string());
            assert_eq!(compact(text), direct, "{text}");
        }
    }

    #[test]
    fn a_value_of_another_shape_is_an_error() {
        let deep = r#"{"kinds":[{"Nested":"#.repeat(10_000);
        for text in [
            r#"{"small":1.5}"#,
            r#"{"kinds":[{}]}"#,
            r#"{"kinds":["Pair"]}"#,
            r#"{"kinds":[{"Unit":null,"Named":{"id":2}}]}"#,
            r#"{"kinds":[{"Pair":[1,"",2]}]}"#,
            "[]",
            &deep,
        ] {
            assert!(compact(text).is_err(), "{text}");
        }
    }
}
