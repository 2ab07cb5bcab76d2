//! Finds a script or a Redis command that fails, and reads whether a command checks the owner.

use lockscope_core::judge::{EventMeaning, Reason, Testimony};
use lockscope_core::sim::{Language, MessageInfo, ProcId, statements};
use lockscope_core::systems::Body;
use lockscope_editor::MarkKind;
use lockscope_narrate::adversary::request_of;
use lockscope_narrate::span;

use super::scene::Scene;

/// The errors that the program has caused. Others, such as `READONLY`, come from the server's state.
const OWN_ERRORS: [&str; 2] = ["ERR", "WRONGTYPE"];

/// An error reply of Redis.
pub(super) struct CallError {
    /// The line and the error's text.
    pub what: String,
    /// Who meets it first, and what the program sees.
    pub effect: String,
}

impl Scene<'_> {
    /// The run's first error. All that follows may come from it, so a report begins with it.
    pub fn call_error(&mut self) -> Option<CallError> {
        self.error_reply().or_else(|| self.missing_node())
    }

    fn missing_node(&self) -> Option<CallError> {
        self.events().find_map(|(id, event)| match event.note()? {
            Testimony::Own(missing) if missing.spec.meaning == EventMeaning::NoNode => {
                let what =
                    format!("A command goes to node {}, which does not exist.", missing.value?);
                Some(CallError { what, effect: lockscope_narrate::sentence(self.run, id) })
            }
            _ => None,
        })
    }

    /// Words the first error reply that the program has caused, and marks its line in the editor.
    fn error_reply(&mut self) -> Option<CallError> {
        let (run, messages) = (self.run, &self.run.record.messages);
        let index = messages.iter().position(|reply| OWN_ERRORS.contains(&reply.body.name))?;
        let (reply, request) = (&messages[index], request_of(run, index)?);
        let (client, at) = (request.from, run.record.event(reply.sent).at);
        let earlier = run.record.events[..=reply.sent.0 as usize].iter().rev();
        let text =
            earlier.take_while(|event| event.at == at).find_map(|event| match event.note()? {
                Testimony::Refuse(_, refused, _, Reason::Error(text)) if *refused == client => {
                    Some(text)
                }
                _ => None,
            });
        // Only some errors have an event with their text. The values that were sent then show the mistake.
        let sent = || request.body.in_full(&run.names().locks).unwrap_or(request.body.name.into());
        let error =
            text.map_or_else(|| format!("an error, as “{}”", sent()), |text| format!("“{text}”"));
        let (noun, rest) = match request.body.name {
            "EVAL" => ("script", " The script stops there, and its earlier writes stay."),
            _ => ("command", ""),
        };
        let line = self.line_of(request.sent)?;
        let line = self.mark(client, line, MarkKind::Client, &format!("’s {noun} fails"));
        let (name, at) = (self.name(client), span(at));
        Some(CallError {
            what: format!("The {noun} in {line} fails with {error}."),
            effect: format!(
                "At {at}, {name}’s call in {line} ends in `rejected` for that error.{rest}"
            ),
        })
    }

    /// Whether a command compares the key's value in the same step as it changes the key.
    pub fn checks_owner(&self, request: &MessageInfo<Body>) -> bool {
        if request.body.name != "EVAL" {
            return request.body.name.ends_with("IFEQ");
        }
        let Some(line) = self.line_of(request.sent) else { return false };
        let system = self.run.system();
        system.is_some_and(|system| system.script_checks_owner(&self.script(request.from, line)))
    }

    /// The script in this line.
    fn script(&self, client: ProcId, line: usize) -> String {
        let all = statements(&self.run.names().programs[usize::from(client.0)][0]);
        let script = all.iter().find(|statement| {
            statement.language == Language::Lua && statement.lines.contains(&line)
        });
        script.map(|script| script.code.to_string()).unwrap_or_default()
    }
}
