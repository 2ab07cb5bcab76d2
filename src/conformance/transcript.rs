//! Parses transcripts of real servers: JSON Lines with requests, replies and push messages.

use serde_json::{Map, Value};

/// The name of a transcript feature that is not modelled.
pub type NotModelled = String;

/// A transcript.
#[derive(Clone, Default, Debug)]
pub struct Transcript {
    /// The system's name, such as `redis` or `redlock`.
    pub system: String,
    /// The server version, such as `redis 7.0.15`.
    pub version: String,
    /// How the servers were started.
    pub server: String,
    /// One sentence on what the transcript shows. May be empty.
    pub establishes: String,
    /// An unknown field in the first line.
    pub unknown: Option<String>,
    /// The steps in order.
    pub steps: Vec<Step>,
    /// The required relations between values of different steps.
    pub order: Vec<String>,
    /// The number of the line that lists the relations.
    pub last_line: usize,
}

/// One step: a client's command or an environment change, its reply, and the following events.
#[derive(Clone, Debug)]
pub struct Step {
    /// The line number in the file.
    pub line: usize,
    /// The step number.
    pub number: u64,
    /// The acting client, or `env` for an environment change.
    pub client: String,
    /// The operation's name.
    pub name: String,
    /// The operation's arguments.
    pub args: Map<String, Value>,
    /// The verbatim command, if the step has one.
    pub argv: Option<Vec<String>>,
    /// The target server, if there are several.
    pub node: Option<String>,
    /// The recorded reply.
    pub reply: Value,
    /// The events after the step, in file order.
    pub events: Vec<RecordedEvent>,
    /// An unknown or missing field, as `with …` or `without …`.
    pub wrong: Option<String>,
}

/// A server's push message or late reply.
#[derive(Clone, Debug)]
pub struct RecordedEvent {
    /// The line number in the file.
    pub line: usize,
    /// The receiving client.
    pub client: String,
    /// The event's content.
    pub what: Value,
    /// An unknown field in the event's line.
    pub unknown: Option<String>,
}

/// A parse error in a transcript.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Malformed {
    /// The line number, from 1.
    pub line: usize,
    /// Describes the found and the expected content.
    pub message: String,
}

/// Names a line's first unknown field. Skips `note`, which is only for readers.
pub fn unknown(fields: &Value, known: &[&str]) -> Option<String> {
    let mut fields = fields.as_object()?.iter();
    let strange = fields.find(|(name, _)| !known.contains(&name.as_str()) && *name != "note");
    strange.map(|(name, value)| format!("`{name}` {value}"))
}

/// The items of a list that has only texts.
fn texts(list: &Value) -> Option<Vec<String>> {
    list.as_array()?.iter().map(|text| text.as_str().map(String::from)).collect()
}

fn malformed<T>(line: usize, message: impl Into<String>) -> Result<T, Malformed> {
    Err(Malformed { line, message: message.into() })
}

/// Parses a transcript.
///
/// # Errors
/// Reports the first malformed line.
pub fn read(text: &str) -> Result<Transcript, Malformed> {
    let mut transcript = Transcript::default();
    for (index, line) in text.lines().enumerate().filter(|(_, line)| !line.trim().is_empty()) {
        let number = index + 1;
        let value: Value =
            serde_json::from_str(line).or_else(|error| malformed(number, no_json(line, &error)))?;
        if transcript.last_line > 0 {
            return malformed(
                number,
                "found another line after `order`, which must be the last line",
            );
        }
        let first = transcript.system.is_empty();
        match (value.get("meta"), first) {
            (Some(meta), true) => transcript.meta(number, meta)?,
            (None, false) => transcript.line(number, &value)?,
            (Some(_), false) => return malformed(number, "found a second `meta`"),
            (None, true) => return malformed(number, "expected `meta` in the first line"),
        }
    }
    if transcript.system.is_empty() {
        return malformed(1, "expected `meta` in the first line");
    }
    if transcript.last_line == 0 {
        let end = text.lines().count();
        return malformed(end, "expected a last line with `order` and `symbols`");
    }
    Ok(transcript)
}

/// The error message for a line with invalid JSON.
fn no_json(line: &str, error: &serde_json::Error) -> String {
    let why = error.to_string();
    // Each line is parsed alone, so the parser always reports line 1.
    let why = why.split(" at line").next().unwrap_or(&why);
    let begins: String = line.chars().take(20).collect();
    let at = error.column();
    format!(
        "invalid JSON at character {at}: {why}; expected `{{…}}` in each line, found `{begins}`"
    )
}

impl Transcript {
    fn meta(&mut self, line: usize, meta: &Value) -> Result<(), Malformed> {
        match meta.get("format") {
            Some(format) if format.as_u64() == Some(1) => {}
            None => return malformed(line, "expected `format` 1 in `meta`"),
            Some(format) => {
                return malformed(line, format!("found `format` {format}, expected the number 1"));
            }
        }
        let text = |name: &str| match meta.get(name).and_then(Value::as_str) {
            Some(text) => Ok(text.to_string()),
            None => malformed(line, format!("expected a text `{name}` in `meta`")),
        };
        self.system = text("system")?;
        self.version = text("version")?;
        self.server = text("server")?;
        self.establishes =
            meta.get("establishes").and_then(Value::as_str).unwrap_or_default().to_string();
        let known = ["format", "system", "scenario", "version", "server", "client", "establishes"];
        self.unknown = unknown(meta, &known);
        if self.system.is_empty() {
            return malformed(line, "found an empty `system`");
        }
        Ok(())
    }

    fn line(&mut self, line: usize, value: &Value) -> Result<(), Malformed> {
        if value.get("step").is_some() {
            let step = step(line, value, self.steps.len() as u64 + 1)?;
            self.steps.push(step);
            return Ok(());
        }
        if let Some(what) = value.get("event") {
            let after = value.get("after_step").and_then(Value::as_u64);
            let client = value.get("client").and_then(Value::as_str);
            let (Some(after), Some(client)) = (after, client) else {
                return malformed(line, "expected `client` and `after_step` beside `event`");
            };
            let Some(step) = self.steps.iter_mut().find(|step| step.number == after) else {
                return malformed(line, format!("there is no step {after} before this event"));
            };
            let unknown = unknown(value, &["event", "after_step", "client"]);
            step.events.push(RecordedEvent {
                line,
                client: client.into(),
                what: what.clone(),
                unknown,
            });
            return Ok(());
        }
        let Some(order) = value.get("order").filter(|order| order.is_array()) else {
            return malformed(line, "expected `step`, `event` or `order`");
        };
        let Some(order) = texts(order) else { return malformed(line, "expected texts in `order`") };
        (self.order, self.last_line) = (order, line);
        match unknown(value, &["order", "symbols"]) {
            Some(field) => malformed(line, format!("found {field} beside `order`")),
            None => Ok(()),
        }
    }
}

fn step(line: usize, value: &Value, expected: u64) -> Result<Step, Malformed> {
    let number = value.get("step").and_then(Value::as_u64);
    if number != Some(expected) {
        return malformed(line, format!("expected step {expected}: steps have no gaps"));
    }
    let (Some(client), Some(op), Some(reply)) =
        (value.get("client").and_then(Value::as_str), value.get("op"), value.get("reply"))
    else {
        return malformed(line, "expected `client`, `op` and `reply` beside `step`");
    };
    let Some(name) = op.get("name").and_then(Value::as_str) else {
        return malformed(line, "expected a text `name` in `op`");
    };
    if reply.get("type").and_then(Value::as_str).is_none() {
        return malformed(line, "expected a text `type` in `reply`");
    }
    let argv = match op.get("argv").map(texts) {
        Some(None) => return malformed(line, "expected texts in `argv`"),
        argv => argv.flatten(),
    };
    let args = match op.get("args") {
        None => Map::new(),
        Some(Value::Object(args)) => args.clone(),
        Some(_) => return malformed(line, "expected an object `args` in `op`"),
    };
    // Transcripts of etcd call the node `server`.
    let node = match op.get("node").or(op.get("server")) {
        None => None,
        Some(Value::String(node)) => Some(node.clone()),
        Some(_) => return malformed(line, "expected a text `node` in `op`"),
    };
    let strange = unknown(value, &["step", "client", "op", "reply"])
        .or_else(|| unknown(op, &["name", "args", "argv", "node", "server"]))
        .map(|field| format!("with {field}"));
    // A step without `argv` needs `args`, even if empty.
    let bare = argv.is_none() && op.get("args").is_none();
    let wrong = strange.or_else(|| bare.then(|| "without `args`".into()));
    // Reports use `name` and the runner uses `argv`, so the two must agree.
    if let Some(first) = argv.as_ref().and_then(|words| words.first())
        && !first.eq_ignore_ascii_case(name)
    {
        return malformed(line, format!("`name` is {name}, and the first word sent was {first}"));
    }
    Ok(Step {
        line,
        number: expected,
        client: client.into(),
        name: name.into(),
        args,
        argv,
        node,
        reply: reply.clone(),
        events: Vec::new(),
        wrong,
    })
}
