//! A test harness for the replicated log, with message queues instead of a network. An omniscient
//! observer checks the safety invariants.

use std::collections::VecDeque;
use std::rc::Rc;

use lockscope_core::sim::{Local, Micros};
use lockscope_core::systems::consensus::{
    LeaderLink, LogEntry, Member, MemberEffect, MemberRole, Message, Peer, QuorumPacket, Stamp,
    Timing,
};

/// A message or connection close in flight between two servers.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Way {
    Said(Message<u16>),
    /// The operating system closed the connection.
    Closed,
}

/// The servers and the messages in flight between them. Cheap to clone.
#[derive(Clone, PartialEq, Eq, Hash)]
pub struct Ensemble {
    pub members: Vec<Rc<Member<u16>>>,
    pub running: Vec<bool>,
    /// The message queues, indexed by sender * number of servers + receiver.
    pub ways: Vec<Rc<VecDeque<Way>>>,
    /// Whether each queue is cut, indexed like `ways`. A cut holds messages in both directions.
    pub cut: Vec<bool>,
    /// Each server's local time.
    pub clocks: Vec<Local>,
    pub observer: Observer,
}

/// The omniscient observer's record, used to check safety.
#[derive(Clone, PartialEq, Eq, Hash, Default)]
pub struct Observer {
    /// The committed entries, in the order of their first commit on any server.
    pub decided: Vec<LogEntry<u16>>,
    /// The number of committed entries that each server has applied.
    pub carried: Vec<usize>,
    /// Each established leader, with its term.
    pub leaders: Vec<(u32, Peer)>,
}

/// The timeout settings for test servers.
pub fn timing(tick_ms: u64, init_limit: u32, sync_limit: u32) -> Timing {
    Timing { tick: Micros::from_millis(tick_ms), init_limit, sync_limit }
}

impl Ensemble {
    /// An ensemble of these members, all still stopped.
    pub fn new(members: Vec<Member<u16>>) -> Ensemble {
        let of = members.len();
        Ensemble {
            members: members.into_iter().map(Rc::new).collect(),
            running: vec![false; of],
            ways: (0..of * of).map(|_| Rc::default()).collect(),
            cut: vec![false; of * of],
            clocks: vec![Local(0); of],
            observer: Observer { carried: vec![0; of], ..Observer::default() },
        }
    }

    /// Servers that were never started before.
    pub fn fresh(of: u8, timing: Timing) -> Ensemble {
        Ensemble::new((0..of).map(|p| Member::new(Peer(p), of, timing)).collect())
    }

    /// Running servers, with the last one already established as leader.
    pub fn established(of: u8, log: &[LogEntry<u16>], timing: Timing) -> Ensemble {
        let leader = Peer(of - 1);
        let member = |p| Member::established(Peer(p), of, leader, log.to_vec(), timing);
        let mut ensemble = Ensemble::new((0..of).map(member).collect());
        ensemble.observer.decided = log.to_vec();
        for server in (0..of.into()).rev() {
            ensemble.start(server).expect("nothing is wrong at the start");
        }
        ensemble
    }

    pub fn of(&self) -> usize {
        self.members.len()
    }

    pub fn way(&self, from: usize, to: usize) -> usize {
        from * self.of() + to
    }

    /// Calls `what` on a server, then applies and checks the effects. Returns the number of
    /// effects.
    pub fn tell(
        &mut self,
        server: usize,
        what: impl FnOnce(&mut Member<u16>, Local) -> Vec<MemberEffect<u16>>,
    ) -> Result<usize, String> {
        let now = self.clocks[server];
        let effects = what(Rc::make_mut(&mut self.members[server]), now);
        let count = effects.len();
        for effect in effects {
            match effect {
                MemberEffect::Send(to, message) => self.send(server, to.0.into(), message),
                MemberEffect::Commit(entry) => self.carried_out(server, entry)?,
                MemberEffect::Became(role) => self.became(server, role)?,
            }
        }
        Ok(count)
    }

    fn send(&mut self, from: usize, to: usize, message: Message<u16>) {
        let way = self.way(from, to);
        Rc::make_mut(&mut self.ways[way]).push_back(Way::Said(message));
    }

    fn carried_out(&mut self, server: usize, entry: LogEntry<u16>) -> Result<(), String> {
        let place = self.observer.carried[server];
        self.observer.carried[server] += 1;
        if let Some(known) = self.observer.decided.get(place) {
            let alike = *known == entry;
            let said = || format!("{server} carries out {entry:?} as no. {place}, not {known:?}");
            return if alike { Ok(()) } else { Err(said()) };
        }
        if self.observer.decided.last().is_some_and(|last| entry.stamp <= last.stamp) {
            return Err(format!("{entry:?} is decided after one with a larger name"));
        }
        let have = self.members.iter().filter(|m| m.has(entry.stamp)).count();
        if have <= self.of() / 2 {
            return Err(format!("{server} carries out {entry:?}, which only {have} have logged"));
        }
        if self.observer.leaders.iter().any(|(term, _)| entry.stamp.term < *term) {
            return Err(format!("{server} decides {entry:?} for a leader that was deposed"));
        }
        self.observer.decided.push(entry);
        Ok(())
    }

    fn became(&mut self, server: usize, role: MemberRole) -> Result<(), String> {
        let (term, me) = (self.members[server].term(), Peer(server as u8));
        let leaders = &mut self.observer.leaders;
        match role {
            MemberRole::Leading if self.members.len() == 1 => Ok(()),
            MemberRole::Looking => Ok(()),
            MemberRole::Following(leader) if leaders.contains(&(term, leader)) => Ok(()),
            MemberRole::Following(leader) => Err(format!("{leader:?} does not lead term {term}")),
            MemberRole::Leading if leaders.iter().any(|(known, _)| *known == term) => {
                Err(format!("{server} leads term {term} after {leaders:?}"))
            }
            // A leader's final acknowledgement may arrive after a newer leader is established. That
            // stale leader has no followers and may lack committed entries.
            MemberRole::Leading
                if leaders.iter().all(|(known, _)| *known < term)
                    && self.observer.carried[server] < self.observer.decided.len() =>
            {
                Err(format!("{server} leads and does not know all that was decided"))
            }
            MemberRole::Leading => {
                leaders.push((term, me));
                Ok(())
            }
        }
    }

    /// Starts or restarts a server.
    pub fn start(&mut self, server: usize) -> Result<(), String> {
        self.running[server] = true;
        self.observer.carried[server] = 0;
        self.tell(server, |m, now| m.start(now)).map(|_| ())
    }

    /// Crashes a server and drops the messages in flight to it. Its operating system closes its
    /// connections, unless the machine is `off`.
    pub fn crash(&mut self, server: usize, off: bool) {
        Rc::make_mut(&mut self.members[server]).crash();
        self.running[server] = false;
        for other in (0..self.of()).filter(|o| *o != server) {
            let (to, from) = (self.way(other, server), self.way(server, other));
            self.ways[to] = Rc::new(VecDeque::new());
            if !off {
                Rc::make_mut(&mut self.ways[from]).push_back(Way::Closed);
            }
        }
    }

    /// Whether this queue has a deliverable message.
    pub fn arrives(&self, from: usize, to: usize) -> bool {
        let way = self.way(from, to);
        !self.cut[way] && !self.ways[way].is_empty()
    }

    /// Delivers the first message of this queue. A dead process's machine refuses it, unless the
    /// machine is `off`.
    pub fn deliver(&mut self, from: usize, to: usize, off: bool) -> Result<(), String> {
        let (way, back) = (self.way(from, to), self.way(to, from));
        let Some(first) = Rc::make_mut(&mut self.ways[way]).pop_front() else { return Ok(()) };
        let peer = Peer(from as u8);
        match (first, self.running[to]) {
            (Way::Said(message), true) => self.tell(to, |m, now| m.receive(now, peer, message)),
            (Way::Closed, true) => self.tell(to, |m, now| m.lost(now, peer)),
            (Way::Said(_), false) if !off => {
                Rc::make_mut(&mut self.ways[back]).push_back(Way::Closed);
                Ok(0)
            }
            (_, false) => Ok(0),
        }
        .map(|_| ())
    }

    /// Breaks the connections between two servers. Messages in flight are lost, and each server
    /// learns of the close later.
    pub fn reset(&mut self, one: usize, other: usize) {
        for (from, to) in [(one, other), (other, one)] {
            let way = self.way(from, to);
            self.ways[way] = Rc::new(VecDeque::from([Way::Closed]));
        }
    }

    /// Cuts or heals the link between two servers.
    pub fn set_cut(&mut self, one: usize, other: usize, cut: bool) {
        let (there, back) = (self.way(one, other), self.way(other, one));
        (self.cut[there], self.cut[back]) = (cut, cut);
    }

    /// Fires a server's alarm, first advancing its clock to the due time if necessary.
    pub fn alarm(&mut self, server: usize) -> Result<(), String> {
        let Some(due) = self.members[server].next_alarm() else { return Ok(()) };
        self.clocks[server] = self.clocks[server].max(due);
        self.tell(server, |m, now| m.alarm(now)).map(|_| ())
    }

    pub fn is_leading(&self, server: usize) -> bool {
        self.members[server].role() == MemberRole::Leading
    }

    /// The sender and receiver of a queue whose next message is a leader's ping.
    pub fn pinged(&self) -> Option<(usize, usize)> {
        let pairs = (0..self.of()).flat_map(|f| (0..self.of()).map(move |t| (f, t)));
        pairs.into_iter().find(|(from, to)| {
            let leads = |link: &LeaderLink| usize::from(link.by.0) == *to;
            match self.ways[self.way(*from, *to)].front() {
                Some(Way::Said(Message::Linked(link, QuorumPacket::Ping))) => leads(link),
                _ => false,
            }
        })
    }

    pub fn is_looking(&self, server: usize) -> bool {
        self.members[server].role() == MemberRole::Looking
    }

    /// Delivers one message from each queue. Returns false if none was deliverable.
    fn round(&mut self) -> Result<bool, String> {
        let pairs = (0..self.of()).flat_map(|f| (0..self.of()).map(move |t| (f, t)));
        let arriving: Vec<_> = pairs.filter(|(f, t)| self.arrives(*f, *t)).collect();
        for (from, to) in &arriving {
            self.deliver(*from, *to, false)?;
        }
        Ok(!arriving.is_empty())
    }

    /// Delivers messages until none is deliverable. No time passes.
    pub fn settle(&mut self) -> Result<(), String> {
        for _ in 0..1_000 {
            if !self.round()? {
                return Ok(());
            }
        }
        Err(format!("they never stop talking: {:?}", self.ways))
    }

    /// The leader, if every server that can follow it does. A server that promised a later epoch,
    /// as a would-be leader, cannot follow. It must wait until this leader steps down.
    pub fn is_whole(&self) -> Option<usize> {
        let leader = (0..self.of()).rev().find(|s| {
            self.is_leading(*s) && (self.members[*s].followers().count() + 1) > self.of() / 2
        })?;
        let term = self.members[leader].term();
        let follows = MemberRole::Following(Peer(leader as u8));
        let takes_part = |s: usize| {
            let (place, member) = (Peer(s as u8), &self.members[s]);
            let told = self.members[leader].followers().any(|f| f == place);
            let part = member.role() == follows && member.term() == term && told;
            s == leader || part || member.promised() > term
        };
        (0..self.of()).all(takes_part).then_some(leader)
    }

    /// Runs without faults for `long`, or until `until` holds. Clocks run at the same rate, alarms
    /// fire on time, and each message takes a millisecond.
    pub fn run(&mut self, long: Micros, until: impl Fn(&Ensemble) -> bool) -> Result<(), String> {
        let mut passed = 0;
        while passed < long.0 && !until(self) {
            let latency = if self.round()? { 1_000 } else { long.0 };
            let wait = |s: usize| self.members[s].next_alarm().map(|due| self.clocks[s].until(due));
            let wait = (0..self.of()).filter_map(wait).map(|w| w.0).fold(latency, u64::min);
            passed += wait;
            for server in 0..self.of() {
                self.clocks[server] = self.clocks[server].plus(Micros(wait));
                self.tell(server, |m, now| m.alarm(now))?;
            }
        }
        Ok(())
    }

    /// Runs until the ensemble is whole and stays whole after pending messages arrive. Returns the
    /// leader, or an error that names the time limit.
    pub fn recover(&mut self, longest: Micros) -> Result<usize, String> {
        const CALM: Micros = Micros::from_millis(500);
        for _ in 0..longest.0 / CALM.0 {
            self.run(longest, |e| e.is_whole().is_some())?;
            self.run(CALM, |_| false)?;
            if let Some(leader) = self.is_whole() {
                return Ok(leader);
            }
        }
        let roles: Vec<MemberRole> = self.members.iter().map(|m| m.role()).collect();
        Err(format!("after {longest} they are {roles:?}"))
    }
}

/// The id of a log entry.
pub fn stamp(term: u32, index: u32) -> Stamp {
    Stamp { term, index }
}
