//! How a system's servers work together. Sentences and pictures depend on this, never on a name.

/// How a system's servers decide who holds a lock.
#[derive(Clone, Copy, Default, Debug)]
pub enum Deployment {
    /// One server decides. It may have replicas.
    #[default]
    Primary,
    /// One server decides, and its clients keep their sessions alive.
    Coordinator {
        /// The names of heartbeat messages.
        beats: &'static [&'static str],
    },
    /// The servers agree on one log through a leader. Each server answers for the whole group.
    Consensus {
        /// The servers' common name.
        group: Group,
        /// The names of heartbeat messages. Pictures omit them for lack of room.
        beats: &'static [&'static str],
        /// The three messages of a round: the leader's proposal, the followers' acknowledgement and
        /// the commit. All three carry the change's number as their token.
        round: [&'static str; 3],
    },
    /// The servers know nothing of each other. No server grants alone, and clients count the votes.
    Independent(Group),
}

impl Deployment {
    /// Whether the servers agree on one log.
    pub fn is_consensus(&self) -> bool {
        matches!(self, Deployment::Consensus { .. })
    }

    /// Whether clients count the votes of independent servers.
    pub fn is_independent(&self) -> bool {
        matches!(self, Deployment::Independent(_))
    }

    /// The group that the servers form.
    pub fn group(&self) -> Option<Group> {
        match self {
            Deployment::Primary | Deployment::Coordinator { .. } => None,
            Deployment::Consensus { group, .. } | Deployment::Independent(group) => Some(*group),
        }
    }

    /// The names of heartbeat messages.
    pub fn beats(&self) -> &'static [&'static str] {
        match self {
            Deployment::Consensus { beats, .. } | Deployment::Coordinator { beats } => beats,
            _ => &[],
        }
    }

    /// The names of the proposal, the acknowledgement and the commit.
    pub fn round(&self) -> Option<[&'static str; 3]> {
        match self {
            Deployment::Consensus { round, .. } => Some(*round),
            _ => None,
        }
    }

    /// Whether a message with this name belongs to a consensus round.
    pub fn replicates(&self, message: &str) -> bool {
        self.round().is_some_and(|round| round.contains(&message))
    }
}

/// Servers that grant a lock only together. Pictures show them side by side under one name.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Group {
    /// The group's name: `Redis masters`.
    pub name: &'static str,
    /// The common prefix of the servers' labels. The rest of a label identifies the server.
    pub each: &'static str,
}
