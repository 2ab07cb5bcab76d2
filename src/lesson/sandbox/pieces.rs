//! The ready pieces of a client's program.

use lockscope_core::sim::Micros;

/// Something that a client can do. Every lock service of the sandbox runs every piece.
#[derive(PartialEq, Eq, Debug)]
pub struct Piece {
    /// The name in links. A released name must keep its meaning.
    pub word: &'static str,
    /// The proposed duration.
    pub span: Option<Micros>,
    /// The data that the piece reads or writes.
    pub(super) cell: Option<&'static str>,
    /// The program's lines. `Client::spec` fills in the names between braces.
    pub(super) lines: &'static [&'static str],
}

pub(super) const BALANCE: &str = "balance";
pub(super) const SENT: &str = "sent";

const fn piece(word: &'static str, lines: &'static [&'static str]) -> Piece {
    Piece { word, span: None, cell: None, lines }
}

/// What the client with this index deposits. A deposits 10, B 20 and C 40, so a balance shows whose money is there.
pub(super) fn amount(client: usize) -> i64 {
    10 << client
}

impl Piece {
    const fn lasting(self, seconds: u64) -> Piece {
        Piece { span: Some(Micros::from_secs(seconds)), ..self }
    }

    const fn on(self, cell: &'static str) -> Piece {
        Piece { cell: Some(cell), ..self }
    }
}

pub(super) const ACQUIRE: Piece = piece("acquire", &["acquire"]);
pub(super) const READ: Piece = piece("read", &["read balance"]).on(BALANCE);
pub(super) const WORK: Piece = piece("work", &["work {span}"]).lasting(1);
pub(super) const DEPOSIT: Piece =
    piece("deposit", &["job {job}", "write balance = balance + {amount}"]).on(BALANCE);
/// Each client has a cell of its own, and `begin` parts the check from the email. The judge then
/// counts a second email as duplicate work, and not as corrupt data.
pub(super) const LOOK: Piece =
    piece("look", &["read sent_{other}", "if sent_{other} == 1 goto finish", "begin"]).on(SENT);
const EMAIL: Piece = piece("email", &["job email", "write sent_{me} = 1"]).on(SENT);
pub(super) const RELEASE: Piece = piece("release", &["release"]);
pub(super) const HEARTBEAT: Piece = piece("heartbeat", &["let renewing = 1"]).lasting(3);

/// All pieces.
pub const PIECES: [&Piece; 14] = [
    &ACQUIRE,
    &piece("try", &["acquire within {span}", "if not ok goto quit"]).lasting(5),
    &HEARTBEAT,
    &piece("renew", &["renew"]),
    &piece("check", &["check", "if lost goto quit"]),
    &RELEASE,
    &READ,
    &DEPOSIT,
    &LOOK,
    &EMAIL,
    &WORK,
    &piece("sleep", &["sleep {span}"]).lasting(1),
    &piece("stop", &["if not ok goto quit"]),
    &piece("retry", &["if not ok goto again"]),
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
