//! The ready pieces of a client's program.

use lockscope_core::sim::Micros;

/// Something that a client can do. Every lock service of the sandbox runs every piece.
#[derive(PartialEq, Eq, Debug)]
pub struct Piece {
    /// The name in links. A released name must keep its meaning.
    pub word: &'static str,
    /// What the learner reads. A duration follows it, if the piece has one.
    title: &'static str,
    /// The proposed duration.
    pub span: Option<Micros>,
    /// The data that the piece reads or writes.
    pub(super) cell: Option<&'static str>,
    /// The program's lines. `Client::spec` fills in the names between braces.
    pub(super) lines: &'static [&'static str],
}

pub(super) const BALANCE: &str = "balance";
pub(super) const SENT: &str = "sent";

const fn piece(word: &'static str, title: &'static str, lines: &'static [&'static str]) -> Piece {
    Piece { word, title, span: None, cell: None, lines }
}

/// What the client with this index deposits. A deposits 10, B 20 and C 40, so a balance shows whose money is there.
pub(super) fn amount(client: usize) -> i64 {
    10 << client
}

impl Piece {
    /// The title in the list of the client with this index.
    pub fn title(&self, client: usize) -> String {
        self.title.replace("{amount}", &amount(client).to_string())
    }

    const fn lasting(self, seconds: u64) -> Piece {
        Piece { span: Some(Micros::from_secs(seconds)), ..self }
    }

    const fn on(self, cell: &'static str) -> Piece {
        Piece { cell: Some(cell), ..self }
    }
}

pub(super) const ACQUIRE: Piece = piece("acquire", "Acquire the lock", &["acquire"]);
pub(super) const READ: Piece = piece("read", "Read the balance", &["read balance"]).on(BALANCE);
pub(super) const WORK: Piece = piece("work", "Work for", &["work {span}"]).lasting(1);
pub(super) const DEPOSIT: Piece = piece(
    "deposit",
    "Write the balance plus {amount}",
    &["job {job}", "write balance = balance + {amount}"],
)
.on(BALANCE);
/// Each client has a cell of its own, and `begin` parts the check from the email. The judge then
/// counts a second email as duplicate work, and not as corrupt data.
pub(super) const LOOK: Piece = piece(
    "look",
    "Finish if the email was sent",
    &["read sent_{other}", "if sent_{other} == 1 goto finish", "begin"],
)
.on(SENT);
const EMAIL: Piece =
    piece("email", "Send the email", &["job email", "write sent_{me} = 1"]).on(SENT);
pub(super) const RELEASE: Piece = piece("release", "Release the lock", &["release"]);
pub(super) const HEARTBEAT: Piece =
    piece("heartbeat", "Keep renewing, every", &["let renewing = 1"]).lasting(3);

/// All pieces.
pub const PIECES: [&Piece; 14] = [
    &ACQUIRE,
    &piece("try", "Try for the lock for", &["acquire within {span}", "if not ok goto quit"])
        .lasting(5),
    &HEARTBEAT,
    &piece("renew", "Renew the lock once", &["renew"]),
    &piece("check", "Stop if the lease has expired", &["check", "if lost goto quit"]),
    &RELEASE,
    &READ,
    &DEPOSIT,
    &LOOK,
    &EMAIL,
    &WORK,
    &piece("sleep", "Wait for", &["sleep {span}"]).lasting(1),
    &piece("stop", "Stop if that failed", &["if not ok goto quit"]),
    &piece("retry", "Start over if that failed", &["if not ok goto again"]),
];

/// A piece in a client's program.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Step {
    /// What the client does.
    pub piece: &'static Piece,
    /// For how long. It is given exactly if the piece has a duration.
    pub span: Option<Micros>,
}

impl Step {
    /// The piece with its proposed duration.
    pub const fn of(piece: &'static Piece) -> Step {
        Step { piece, span: piece.span }
    }
}

/// A whole program to start from.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Job {
    /// Two holders at once lose an update.
    Deposit,
    /// Two holders at once do the work twice.
    Email,
}

impl Job {
    /// Both jobs.
    pub const ALL: [Job; 2] = [Job::Deposit, Job::Email];

    /// The job's steps under the lock.
    pub fn steps(self) -> Vec<Step> {
        let (first, last) = match self {
            Job::Deposit => (&READ, &DEPOSIT),
            Job::Email => (&LOOK, &EMAIL),
        };
        [&ACQUIRE, first, &WORK, last, &RELEASE].map(Step::of).into()
    }
}
