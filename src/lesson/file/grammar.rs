//! Reference tables for the syntax of programs, edits and assertions. The examples are tested.

use lockscope_core::run::{FAULTS, fault_offers};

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
        "acquire [LOCK] [shared] [as LOCAL] [within DURATION]",
        "acquire within 5s",
        &["ok", "refused", "rejected", "timeout", "closed"],
        "Asks for a lock and waits for the grant, or gives up after the duration. The default is \
         the first lock. After the grant, or at its `locked` line, the client thinks it holds the \
         lock, and a critical section begins or continues. The local gets the token, or 0.",
    ),
    call(
        "enter [LOCK] [shared]",
        "enter",
        &["ok", "refused", "closed"],
        "Gets a place in the queue, in ZooKeeper only. This is the first of the four steps of \
         `acquire`.",
    ),
    call(
        "list [LOCK]",
        "list",
        &["ok", "refused", "lost", "closed"],
        "Reads the queue. Ok: no entry blocks the client, which now thinks it holds the lock. \
         Refused: an entry does. Lost: the client's entry no longer exists.",
    ),
    call(
        "watch [LOCK]",
        "watch",
        &["ok", "refused", "closed"],
        "Sets a watch on the entry that was ahead of the client in the list, or as `lock.watch` \
         says. Refused: there is no such entry.",
    ),
    call(
        "await [LOCK]",
        "await",
        &["ok", "refused", "lost"],
        "Waits for a notification. Ok: the watch has fired or, by default, the connection was \
         lost, so list the queue again. Refused: the client has no watch. Lost: its session has \
         expired.",
    ),
    call(
        "renew [LOCK]",
        "renew",
        &["ok", "refused", "rejected", "timeout", "closed"],
        "Renews the lease. Some systems only test the hold, or send nothing. A refusal tells the \
         client that it has lost the lock. A timeout changes nothing, except on PostgreSQL.",
    ),
    call(
        "release [LOCK]",
        "release",
        &["ok", "refused", "rejected", "timeout", "closed"],
        "Releases the lock, as the client's library does. An outer hold or a transaction can keep \
         it. A critical section ends with its last lock. Refused: no hold was found to release.",
    ),
    call(
        "check [LOCK]",
        "check",
        &["ok", "lost"],
        "Compares the client's deadline with its own clock, without sending a message. Lost: the \
         client stops thinking it holds the lock, if it did.",
    ),
    call(
        "give-up [LOCK]",
        "give-up",
        &["ok"],
        "Treats the lock as lost. A critical section ends with its last lock. The client sends no \
         message and runs no handler.",
    ),
    call(
        "read CELL [as LOCAL] [under LOCK] [fence TOKEN] [within DURATION]",
        "read balance as seen",
        &["ok", "rejected", "timeout", "closed"],
        "Reads a cell into a local of the same name, or of the name after `as`. With `fence`, \
         the resource checks that token.",
    ),
    call(
        "write CELL = EXPRESSION [under LOCK] [fence TOKEN] [where CONDITION] [within DURATION]",
        "write balance = balance - 10 where version",
        &["ok", "rejected", "timeout", "closed"],
        "Writes an expression over locals to a cell. Without `fence`, it carries the client's \
         latest token for the cell's lock, or the one after `under`. The resource checks the condition \
         atomically with the write. The condition `version` requires the version that this task, \
         or else another, last read or wrote. Any other condition is an expression over that \
         resource's cells and the locals.",
    ),
    call(
        "insert CELL = EXPRESSION [under LOCK] [fence TOKEN] [within DURATION]",
        "insert balance = 1",
        &["ok", "rejected", "timeout", "closed"],
        "Writes a cell only if it has never been written, like an insert with a unique key.",
    ),
    call(
        "claim [LOCK] [within DURATION]",
        "claim",
        &["ok", "rejected", "timeout", "closed"],
        "Sends the token to every resource that the lock guards or that a program accesses \
         `under` the lock, until one fails. No cell changes.",
    ),
    call(
        "begin",
        "begin",
        &["ok"],
        "Begins a critical section, as a grant does. An open critical section starts over.",
    ),
    call(
        "abort",
        "abort",
        &["ok"],
        "Abandons the critical section on purpose. This does not count as a half-finished update.",
    ),
    call(
        "job NAME [EXPRESSION|every DURATION]",
        "job invoice-7",
        &[],
        "Names the work of the critical section. The expression or the period tells its instances \
         apart. By default, the message or row that the task has taken does.",
    ),
    call(
        "locked [LOCK] [shared] [in TABLE]",
        "locked",
        &[],
        "Declares that the client acts as the holder of a hand-made lock from here on. With `in`, \
         that table is the lock and no data. Nothing is sent.",
    ),
    call(
        "unlocked [LOCK]",
        "unlocked",
        &[],
        "Declares that the client stops acting as the holder. Nothing is sent, so put it before \
         the command that frees the lock.",
    ),
    form(
        "work DURATION",
        "work 1s",
        "Uses the processor for that long. Time spent paused does not count.",
    ),
    form("sleep DURATION", "sleep 250ms", "Waits for a timer on the monotonic clock."),
    form(
        "sleep EXPRESSION [ms|s]",
        "sleep random(100ms, 300ms)",
        "Waits for a computed time. `work` also has this form.",
    ),
    form("[let] LOCAL = EXPRESSION", "let left = 3", "Sets a local, shared by all tasks."),
    form(
        "LOCAL += EXPRESSION",
        "left += 1",
        "Changes a local. There are also `-=`, `*=`, `/=`, `%=`, `++` and `--`.",
    ),
    form(
        "[let] LOCAL = random()",
        "let id = random()",
        "Sets a local to a value that no other call of any client gets. `uuid()` is the same.",
    ),
    form(
        "[let LOCAL =] STEP([EXPRESSION])",
        "let new = deposit(balance)",
        "Runs a step that the scenario gives.",
    ),
    form(
        "if CONDITION",
        "if ok and left > 0",
        "Runs the lines down to `else` or `end` if the condition holds.",
    ),
    form("else [if CONDITION]", "else", "Runs its lines if no earlier branch of the `if` ran."),
    form(
        "while CONDITION",
        "while refused",
        "Repeats the lines down to `end` while the condition holds.",
    ),
    form("loop", "loop", "Repeats the lines down to `end` or `until`."),
    form("repeat NUMBER", "repeat 3", "Repeats those lines at most that many times."),
    form(
        "until CONDITION",
        "until ok or refused",
        "Closes a `loop` or `repeat`, and leaves it if the condition holds.",
    ),
    form(
        "spawn [TASK]",
        "spawn heartbeat",
        "Starts the lines down to `end` as a task, or starts that task anew.",
    ),
    form("end", "end", "Closes the innermost block."),
    form("break", "break", "Leaves the innermost loop."),
    form("continue", "continue", "Goes to the first line of the innermost loop."),
    form("stop [TASK]", "stop", "Ends this task, or the one with that name."),
    form(
        "if CONDITION break|continue|stop",
        "if not ok stop",
        "Does that if the condition holds. This `if` has no `end`.",
    ),
    form("LABEL:", "again:", "Marks a target for `goto`."),
    form("goto LABEL", "goto again", "Jumps to the label."),
    form(
        "if CONDITION goto LABEL",
        "if not ok goto again",
        "Jumps to the label if the condition holds.",
    ),
    form(
        "# WORDS",
        "# a comment",
        "Comments and empty lines do nothing. After an instruction, put spaces around `#`.",
    ),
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
        "The expression is true (not 0) at the end of the run. It can use figures, metrics and \
         cells. It fails if one of its figures is null.",
    ),
    form(
        "FIGURE == null",
        "duplicate_work == null",
        "The figure does not apply to this run. `!= null` asserts the opposite.",
    ),
    form(
        "EVENT before EVENT [before EVENT]...",
        "expire client-a#1 before write client-a#1 token 41",
        "These events happen in this order. Each event can have a time, a token and a value.",
    ),
    form(
        "EVENT [at TIME] [token NUMBER] [value NUMBER]",
        "accept client-a#1 token 41 value 90",
        "The event happens at that time, with that token and that value. For a read or write, the \
         value is the data. For a `check`, it is 1 for valid and otherwise 0. For a `count`, it \
         is the microseconds for which the client may use the lock, or 0.",
    ),
    form(
        "verdict WORDS",
        "verdict Lost update",
        "The verdict begins with these words, or is a special case of one that does. So \
         `verdict Safe` also accepts “Safe so far”, and can accept “Write never applied”.",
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
        "The run has at most that many faults. Settings, restarts, reconnections and tokens sent \
         by hand do not count.",
    ),
    form(
        "without KIND... [on NODE...]",
        "without pause suspend freeze",
        "No edit of these kinds takes effect, anywhere or on these nodes. The kind `faults` \
         covers all faults, but with `on` it excludes network faults.",
    ),
    form(
        "paused less than DURATION",
        "paused less than 9s",
        "A process or task is paused, suspended or frozen, and these edits' durations add up to less.",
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
        "`lockscope search` finds these counts under the variant's own resource check. This form \
         works only in `expect`.",
    ),
];
