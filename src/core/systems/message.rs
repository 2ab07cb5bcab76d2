//! Messages between simulated processes, in a form that every system shares.

use std::any::Any;
use std::rc::Rc;

use crate::judge::{LockId, Token};

/// A message payload: name, request number, optional token and the system's own typed content.
#[derive(Clone, Debug)]
pub struct Body {
    /// The message's name in its protocol.
    pub name: &'static str,
    /// The number that a reply shares with its request.
    pub request: u64,
    /// The message's token, for display.
    pub token: Option<Token>,
    spell: Option<Spell>,
    content: Rc<dyn Content>,
}

/// Formats a message in full. `locks` are the lock names.
pub type Spell = fn(body: &Body, locks: &[String]) -> Option<String>;

/// Typed content of a message; every `'static` type is one.
pub trait Content: Any {}
impl<T: Any> Content for T {}

impl std::fmt::Debug for dyn Content {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("Content")
    }
}

impl Body {
    /// A message with this content.
    pub fn new(name: &'static str, request: u64, content: impl Content) -> Body {
        Body { name, request, token: None, spell: None, content: Rc::new(content) }
    }

    /// The same message with a token to show.
    #[must_use]
    pub fn with_token(self, token: Option<Token>) -> Body {
        Body { token, ..self }
    }

    /// Attaches a formatter for the full text.
    #[must_use]
    pub fn spelled(self, spell: Spell) -> Body {
        Body { spell: Some(spell), ..self }
    }

    /// The full text, if the message has more to show than its name.
    pub fn in_full(&self, locks: &[String]) -> Option<String> {
        self.spell.and_then(|spell| spell(self, locks))
    }

    /// The content, if it is of this type.
    pub fn get<T: Content>(&self) -> Option<&T> {
        let content: &dyn Any = self.content.as_ref();
        content.downcast_ref()
    }
}

/// A resource's query to a lock service, or the reply. A service that supports the query replies
/// with the same request number. The reply is true only for the moment it is sent.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Inquiry {
    /// Does this token belong to a current holder of the lock?
    Holds(LockId, Token),
    /// Yes or no.
    Answer(bool),
    /// This server does not know. The resource must ask another server.
    Unknown,
}

impl Inquiry {
    /// The reply to the request with this number, which asked about `token`.
    pub(crate) fn answer(request: u64, token: Token, holds: bool) -> Body {
        let name = if holds { "yes" } else { "no" };
        Body::new(name, request, Inquiry::Answer(holds)).with_token(Some(token))
    }
}
