//! Reference tables for the syntax of programs, edits and assertions. The examples are tested.

use crate::run::{FAULTS, fault_offers};

/// One syntax form, with an example and its meaning.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Form {
    /// The syntax, with placeholders in capitals and optional parts in brackets.
    pub form: &'static str,
    /// A valid example line.
    pub example: &'static str,
    /// The meaning, in one or two sentences.
    pub about: &'static str,
    /// The possible outcomes, for program instructions.
    pub outcomes: &'static [&'static str],
}

const fn form(form: &'static str, example: &'static str, about: &'static str) -> Form {
    Form { form, example, about, outcomes: &[] }
}

const fn call(
    name: &'static str,
    example: &'static str,
    outcomes: &'static [&'static str],
    about: &'static str,
) -> Form {
    Form { form: name, example, about, outcomes }
}

/// Lines of a program.
pub const WORDS: &[Form] = &[
    call(
        "acquire [LOCK] [shared] [within DURATION]",
        "acquire within 5s",
        &["ok", "timeout", "closed"],
        "Asks for a lock, the first one where none is named, and waits until it is granted, or for \
         at most that long. A grant begins a belief and, where none is open, a section.",
    ),
    call(
        "enter [LOCK] [shared]",
        "enter",
        &["ok", "refused", "closed"],
        "In a system with a queue that clients keep: takes a place at its end, which is the first of the \
         four steps of `acquire`.",
    ),
    call(
        "list [LOCK]",
        "list",
        &["ok", "refused", "lost", "closed"],
        "Reads the queue. Ok: nobody is before it, and a belief begins. Refused: somebody is. Lost: its \
         own place is gone.",
    ),
    call(
        "watch [LOCK]",
        "watch",
        &["ok", "refused", "closed"],
        "Asks to be told when what stood before it in the list is gone. Refused: it is gone already.",
    ),
    call(
        "await [LOCK]",
        "await",
        &["ok", "refused", "lost"],
        "Waits until it is told. Ok: something is gone, so it has to list again. Refused: it watches \
         nothing. Lost: its session is over.",
    ),
    call(
        "renew [LOCK]",
        "renew",
        &["ok", "refused", "timeout", "closed"],
        "Asks the service for more time. A refusal ends the belief; no answer changes nothing.",
    ),
    call(
        "release [LOCK]",
        "release",
        &["ok", "refused", "timeout", "closed"],
        "Ends the belief and the section, and tells the service. Refused: the grant was over.",
    ),
    call(
        "check [LOCK]",
        "check",
        &["ok", "lost"],
        "Compares the client's own deadline with its own clock; no message is sent. Lost ends the \
         belief.",
    ),
    call(
        "give-up [LOCK]",
        "give-up",
        &["ok"],
        "Declares the lock lost by its own decision: ends belief and section, tells nobody, and runs \
         no handler.",
    ),
    call(
        "read CELL [as LOCAL] [under LOCK] [within DURATION]",
        "read balance as seen",
        &["ok", "rejected", "timeout", "closed"],
        "Reads a cell into a local of the same name, or of the name after `as`.",
    ),
    call(
        "write CELL = EXPRESSION [under LOCK] [where CONDITION] [within DURATION]",
        "write balance = balance - 10 where version",
        &["ok", "rejected", "timeout", "closed"],
        "Writes a cell; the expression is over locals. It carries the token of the latest grant of the \
         lock that guards the cell, or of the one that `under` names. The \
         condition is `version` (still the one that this section read) or an expression over the \
         cells of that resource and the locals; the resource looks at it as it writes.",
    ),
    call(
        "insert CELL = EXPRESSION [under LOCK] [within DURATION]",
        "insert balance = 1",
        &["ok", "rejected", "timeout", "closed"],
        "Writes a cell that nobody has written yet, as a unique key does.",
    ),
    call(
        "claim [LOCK] [within DURATION]",
        "claim",
        &["ok", "rejected", "timeout", "closed"],
        "Makes the token known to every resource that the lock guards, or that a program names it for \
         with `under`, and touches no cell.",
    ),
    call("begin", "begin", &["ok"], "Begins a section, as a grant does; an open one starts over."),
    call("abort", "abort", &["ok"], "Gives the section up by intention; that tears nothing."),
    call(
        "job NAME",
        "job invoice-7",
        &["ok"],
        "Names the section's work: done twice under one name, it is duplicate work.",
    ),
    form("work DURATION", "work 1s", "Uses the processor for that long; a pause stretches it."),
    form("sleep DURATION", "sleep 250ms", "Waits for a timer on the monotonic clock."),
    form("let LOCAL = EXPRESSION", "let left = 3", "Sets a local, shared by all tasks."),
    form("LABEL:", "again:", "A place to go to; nothing happens here."),
    form("goto LABEL", "goto again", "Goes on at the label."),
    form(
        "if [not] OUTCOME goto LABEL",
        "if not ok goto again",
        "Goes to the label if the last call of this task ended so.",
    ),
    form(
        "if EXPRESSION goto LABEL",
        "if left > 0 goto again",
        "Goes to the label if the expression is not 0.",
    ),
    form("loop", "loop", "Repeats the lines down to `end` for ever."),
    form("repeat NUMBER", "repeat 3", "Repeats the lines down to `end` that often."),
    form("end", "end", "Ends the lines of a `loop` or `repeat`."),
    form("break", "break", "Leaves the innermost loop."),
    form("stop [TASK]", "stop", "Ends this task, or the one with that name."),
    form("# WORDS", "# a remark", "A remark; so is an empty line."),
];

/// Edits.
pub fn edits() -> Vec<Form> {
    let docs = FAULTS.iter().flat_map(|fault| fault.docs);
    docs.map(|(syntax, example, about)| form(syntax, example, about)).collect()
}

/// The words that the `faults` key takes.
pub fn fault_words() -> Vec<&'static str> {
    fault_offers(|_| true).into_iter().map(|(word, _)| word).collect()
}

/// Assertions.
pub const ASSERTIONS: &[Form] = &[
    form(
        "EXPRESSION",
        "stale_accepted == 1 and balance == 90",
        "Not 0 over the figures of the verdict, the metrics, and the cells at the end. A figure \
         that is null fails.",
    ),
    form(
        "FIGURE == null",
        "duplicate_work == null",
        "The figure does not arise in this run; `!= null`: it does.",
    ),
    form(
        "EVENT before EVENT [before EVENT]...",
        "expire client-a#1 before write client-a#1 token 41",
        "These events happen in this order; each may have its facts, as below.",
    ),
    form(
        "EVENT [at TIME] [token NUMBER] [value NUMBER]",
        "accept client-a#1 token 41 value 90",
        "The event happens: then, with that token, with that value (what is read or written; of a \
         `check`, 1 for yes and 0 for no; of a `count`, for how many \
         microseconds the client may act, 0 where it may not).",
    ),
    form("no EVENT", "no reject client-a", "The event does not happen."),
    form(
        "setting SETTING VALUE",
        "setting resource.check token",
        "The setting has that value from the start to the end.",
    ),
    form(
        "at most NUMBER faults",
        "at most 2 faults",
        "No more edits than that break something: settings, restarts, repairs and tokens by hand do not.",
    ),
    form(
        "without KIND... [on NODE...]",
        "without pause suspend freeze",
        "No edit of these kinds takes effect, anywhere or on these nodes. The kind `faults` stands for \
         all; with `on` it leaves out those of the network.",
    ),
    form(
        "paused less than DURATION",
        "paused less than 9s",
        "A process or task is paused, suspended or frozen, and these stops add up to less than that.",
    ),
    form(
        "after every crash EXPRESSION",
        "after every crash balance == 110",
        "The expression holds at the end of the run of every crash point. Only `expect` takes this form.",
    ),
    form(
        "NUMBER of NUMBER crashes do harm",
        "2 of 9 crashes do harm",
        "`lockscope search --faults crash` gives this count. Only `expect` takes this form.",
    ),
    form(
        "NUMBER of NUMBER pauses do harm",
        "0 of 81 pauses do harm",
        "What `lockscope search` counts under the variant's own resource check; only in `expect`.",
    ),
];
