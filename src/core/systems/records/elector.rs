//! Kubernetes' leader election. `acquire` runs an elector, and `release` cancels it.
//!
//! The elector renews in the background, so a program needs no `renew`.
//! Source: `tools/leaderelection/leaderelection.go` of client-go 0.31.0 and 5.0.0.

use super::events::{RELEASE_FIRST, SUCCESSOR};
use super::protocol::{Identity, NO_REPLY, Record, Reply, Request, Write};
use super::sighting::Sighting;
use crate::judge::{Ask, BeliefEnd, Grant, LockId, Mode, OwnEvent, Reason, Testimony, Token};
use crate::sim::insides::{LibraryTimer, Timer};
use crate::sim::{
    ClockKind, Clocks, ConnId, Flow, Local, Micros, Outcome, ProcId, Purpose, Table, Waiting, up_to,
};
use crate::systems::{Body, ClientCx, Fact, LockCall, LockClient, Requests, Settings, asks};

/// A reply or a timer that an elector waits for.
#[derive(Clone, Copy, PartialEq)]
enum Awaited {
    Get,
    /// After a failed update on the fast path, the elector reads the Lease.
    Update {
        is_fast_path: bool,
    },
    Release(AfterRelease),
    NextTry,
    /// The end of the renew deadline, or of a candidate's `within`.
    Deadline,
}

/// What happens when a release has been answered or has timed out.
#[derive(Clone, Copy, PartialEq)]
enum AfterRelease {
    /// The task that called `release` goes on.
    Resume(usize),
    /// The program learns that it no longer leads under this grant.
    Stop(Option<Grant>),
}

#[derive(Clone, Copy)]
struct Options {
    duration: Micros,
    renew_deadline: Micros,
    retry_period: Micros,
    jitter_percent: u64,
    request_timeout: Option<Micros>,
    /// The loop of 2017 cannot interrupt a request.
    is_old_loop: bool,
    shares_identity: bool,
    releases: bool,
    has_epoch: bool,
}

impl Options {
    fn of(settings: &Settings) -> Options {
        let renew_deadline = settings.duration("leader.renew_deadline");
        let half = Micros(renew_deadline.0 / 2).max(Micros::from_secs(1));
        Options {
            duration: Micros::from_secs(settings.duration("lease.ttl").0 / 1_000_000),
            renew_deadline,
            retry_period: settings.duration("leader.retry_period"),
            jitter_percent: settings.count("leader.jitter"),
            request_timeout: (settings.choice("leader.timeout") == "half-deadline").then_some(half),
            is_old_loop: settings.choice("leader.timeout") == "none",
            shares_identity: settings.choice("leader.identity") == "shared",
            releases: settings.choice("leader.release") == "on-cancel",
            has_epoch: settings.choice("lock.token") == "transitions",
        }
    }

    fn release_timeout(&self) -> Micros {
        self.request_timeout.map_or(self.renew_deadline, |timeout| timeout.min(self.renew_deadline))
    }
}

/// One running election.
#[derive(Clone, Copy, Default)]
struct Election {
    task: usize,
    leads: bool,
    seen: Option<Sighting>,
    /// The start of the current try. The library compares its sighting with this moment.
    tried: Local,
    /// The number of tries since the last success.
    tries: u32,
    /// The start of the ticker that repeats a failed renewal.
    ticker: Option<Local>,
    /// The end of the current renewal.
    deadline: Local,
}

#[derive(Clone)]
pub(super) struct Elector {
    server: ProcId,
    options: Options,
    elections: Table<LockId, Election>,
    awaited: Requests<(LockId, Awaited)>,
}

impl Elector {
    pub fn new(settings: &Settings, server: ProcId) -> Elector {
        let options = Options::of(settings);
        Elector { server, options, elections: Table::new(), awaited: Requests::default() }
    }

    fn election(&mut self, lock: LockId) -> &mut Election {
        self.elections.entry(lock).or_default()
    }

    fn identity(&self, cx: &ClientCx) -> Option<Identity> {
        let own = Identity::Process(cx.me(), cx.state.life());
        Some(if self.options.shares_identity { Identity::Shared } else { own })
    }

    fn token(&self, record: Record) -> Option<Token> {
        self.options.has_epoch.then_some(Token(record.transitions))
    }

    fn set_timer(&mut self, cx: &mut ClientCx, lock: LockId, at: Local, what: Awaited) {
        let span = cx.clock(ClockKind::Mono).until(at);
        self.awaited.set_timer(cx, Some(span), (lock, what));
    }

    /// Drops the requests and timers of an election. A release goes on.
    fn forget(&mut self, cx: &mut ClientCx, lock: LockId) {
        self.awaited
            .take_where(cx, |(of, what)| *of == lock && !matches!(what, Awaited::Release(_)));
    }

    fn send(
        &mut self,
        cx: &mut ClientCx,
        request: Request,
        note: Option<Testimony>,
        what: (LockId, Awaited),
    ) {
        let number = cx.state.request();
        cx.ask(self.server, request.body(number), note);
        self.awaited.add(cx, number, self.options.request_timeout, what);
    }

    /// `tryAcquireOrRenew`. A leader whose own lease is still valid skips the read.
    fn begin_try(&mut self, cx: &mut ClientCx, lock: LockId) {
        let (now, me, options) = (cx.clock(ClockKind::Mono), self.identity(cx), self.options);
        let election = self.election(lock);
        (election.tried, election.tries) = (now, election.tries + 1);
        let Election { leads, seen, tries, .. } = *election;
        if leads && tries == 1 && !options.is_old_loop {
            election.deadline = now.plus(options.renew_deadline);
            self.set_timer(cx, lock, now.plus(options.renew_deadline), Awaited::Deadline);
        }
        let note = asks(lock, if leads { Ask::Renew } else { Ask::Acquire }, tries == 1, None);
        let own = seen.filter(|seen| seen.record.holder == me && !seen.has_expired(now));
        match own.filter(|_| !options.is_old_loop) {
            Some(seen) => self.update(cx, lock, Some(seen.record), note, true),
            None => self.send(cx, Request::Get(lock), note, (lock, Awaited::Get)),
        }
    }

    fn found(&mut self, cx: &mut ClientCx, lock: LockId, found: Option<Record>) {
        let me = self.identity(cx);
        if let Some(record) = found {
            let election = self.election(lock);
            let is_foreign = record.holder.is_some() && record.holder != me;
            if is_foreign && election.leads && election.seen.is_some_and(|s| s.record.holder == me)
            {
                cx.note(Testimony::Own(SUCCESSOR.event()));
            }
            let seen = Sighting::after(election.seen, cx, record, is_foreign);
            election.seen = Some(seen);
            if is_foreign && !seen.has_expired(election.tried) {
                return self.failed(cx, lock);
            }
            if is_foreign {
                seen.report_takeover(cx, lock);
            }
        }
        self.update(cx, lock, found, None, false);
    }

    fn update(
        &mut self,
        cx: &mut ClientCx,
        lock: LockId,
        old: Option<Record>,
        note: Option<Testimony>,
        is_fast_path: bool,
    ) {
        let holder = self.identity(cx);
        let record = Record {
            holder,
            duration: Some(self.options.duration),
            // The server chooses the version.
            version: 0,
            transitions: old.map_or(0, |old| old.transitions + i64::from(old.holder != holder)),
        };
        let ask = if self.election(lock).leads { Ask::Renew } else { Ask::Acquire };
        let (expected, token) = ([old.map(|old| old.version); 2], self.token(record));
        let request = Request::Write(lock, Write { expected, record: Some(record), ask, token });
        self.send(cx, request, note, (lock, Awaited::Update { is_fast_path }));
    }

    /// The next renewal counts from the arrival of this reply, however late that is.
    fn succeeded(&mut self, cx: &mut ClientCx, lock: LockId, record: Record, grant: Grant) {
        let (now, options, token) = (cx.clock(ClockKind::Mono), self.options, self.token(record));
        self.forget(cx, lock);
        let Election { task, leads, .. } = *self.election(lock);
        *self.election(lock) = Election {
            task,
            leads: true,
            seen: Some(Sighting { record, since: now }),
            ticker: options.is_old_loop.then_some(now),
            deadline: now.plus(options.renew_deadline),
            ..Election::default()
        };
        if !leads && !cx.waits(task) {
            return self.give_up(cx, lock);
        }
        if leads {
            cx.note(Testimony::Answer(lock, Ask::Renew, Outcome::Ok));
            if cx.state.believes(lock) && cx.state.last_grant(lock) != Some(grant) {
                cx.believe((task, lock), Mode::Exclusive, grant, token, None);
            }
        } else {
            cx.acquired((task, lock), Mode::Exclusive, grant, token, None);
        }
        // The renew loop of a new leader begins at once.
        let wait = if leads || options.is_old_loop { options.retry_period } else { Micros::ZERO };
        self.set_timer(cx, lock, now.plus(wait), Awaited::NextTry);
    }

    fn failed(&mut self, cx: &mut ClientCx, lock: LockId) {
        let (now, options) = (cx.clock(ClockKind::Mono), self.options);
        let (period, election) = (options.retry_period, self.election(lock));
        let next = if election.leads {
            let start = *election.ticker.get_or_insert(now);
            let tick = start.plus(Micros((start.until(now).0 / period.0 + 1) * period.0));
            if options.is_old_loop && election.tried >= election.deadline {
                return self.stop_leading(cx, lock);
            }
            // The old loop makes one last try when its deadline has passed.
            if options.is_old_loop { tick.min(election.deadline) } else { tick }
        } else {
            let random = cx.random(Purpose::Backoff, cx.state.last_request());
            let jitter_ms = up_to(random, period.0 / 1000 * options.jitter_percent / 100);
            now.plus(period).plus(Micros::from_millis(jitter_ms))
        };
        self.set_timer(cx, lock, next, Awaited::NextTry);
    }

    fn unanswered(&mut self, cx: &mut ClientCx, lock: LockId, what: Awaited, how: Outcome) {
        match what {
            Awaited::Update { is_fast_path: true } => {
                self.send(cx, Request::Get(lock), None, (lock, Awaited::Get));
            }
            Awaited::Release(then) => released(cx, lock, then, how),
            _ => self.failed(cx, lock),
        }
    }

    /// `renew` tries the release before it returns, and only then does `Run` cancel the work.
    fn stop_leading(&mut self, cx: &mut ClientCx, lock: LockId) {
        cx.note(Testimony::Answer(lock, Ask::Renew, Outcome::Timeout));
        let Some(request) = self.cancel(cx, lock) else {
            return cx.doubt(lock, BeliefEnd::Deadline);
        };
        cx.note(Testimony::Own(OwnEvent { lock: Some(lock), ..RELEASE_FIRST.event() }));
        let then = AfterRelease::Stop(cx.state.last_grant(lock));
        self.send_release(cx, lock, request, then);
    }

    /// Whether the program still acts as the leader. That includes the time of a last release.
    fn is_leading(&self, cx: &ClientCx, lock: LockId) -> bool {
        cx.state.believes(lock) || self.elections.get(&lock).is_some_and(|e| e.leads)
    }

    fn give_up(&mut self, cx: &mut ClientCx, lock: LockId) {
        self.forget(cx, lock);
        if let Some(election) = self.elections.remove(&lock) {
            cx.too_late(election.task, lock, Outcome::Timeout);
        }
    }

    /// Ends the election. Returns the release, if the elector must send one.
    fn cancel(&mut self, cx: &mut ClientCx, lock: LockId) -> Option<Request> {
        self.forget(cx, lock);
        let old = self.elections.remove(&lock).filter(|e| e.leads)?.seen?.record;
        let record = Some(Record { holder: None, ..old });
        let write =
            Write { expected: [Some(old.version); 2], record, ask: Ask::Release, token: None };
        let releases = self.options.releases && old.holder == self.identity(cx);
        releases.then_some(Request::Write(lock, write))
    }

    fn send_release(
        &mut self,
        cx: &mut ClientCx,
        lock: LockId,
        request: Request,
        then: AfterRelease,
    ) {
        let (number, within) = (cx.state.request(), Some(self.options.release_timeout()));
        cx.ask(self.server, request.body(number), asks(lock, Ask::Release, true, within));
        self.awaited.add(cx, number, within, (lock, Awaited::Release(then)));
    }
}

fn released(cx: &mut ClientCx, lock: LockId, then: AfterRelease, outcome: Outcome) {
    cx.note(Testimony::Answer(lock, Ask::Release, outcome));
    match then {
        AfterRelease::Resume(task) => cx.finish(task, outcome),
        AfterRelease::Stop(grant) if cx.state.last_grant(lock) == grant => {
            cx.doubt(lock, BeliefEnd::Deadline);
        }
        // The program has won a new election meanwhile.
        AfterRelease::Stop(_) => {}
    }
}

impl LockClient for Elector {
    fn boxed(&self) -> Box<dyn LockClient> {
        Box::new(self.clone())
    }

    fn acquire(&mut self, cx: &mut ClientCx, call: LockCall) -> Flow {
        let (LockCall { task, lock, .. }, until) = (call, call.deadline(cx));
        let is_candidate = |e: &Election| !e.leads && e.task != task;
        if cx.state.believes(lock) || self.elections.get(&lock).is_some_and(is_candidate) {
            let why = Reason::Because("its elector is running already");
            return cx.refuse_locally(lock, Ask::Acquire, why);
        }
        self.forget(cx, lock);
        self.elections.insert(lock, Election { task, ..Election::default() });
        if let Some(until) = until {
            self.set_timer(cx, lock, until, Awaited::Deadline);
        }
        self.begin_try(cx, lock);
        Flow::Wait(Waiting { verb: "acquire", on: self.server, until })
    }

    fn renew(&mut self, cx: &mut ClientCx, call: LockCall) -> Flow {
        Flow::Done(if cx.state.believes(call.lock) { Outcome::Ok } else { Outcome::Refused })
    }

    fn release(&mut self, cx: &mut ClientCx, call: LockCall) -> Flow {
        if !self.is_leading(cx, call.lock) {
            return cx.refuse_locally(call.lock, Ask::Release, Reason::Nothing);
        }
        let why = if self.options.releases { BeliefEnd::Released } else { BeliefEnd::GivenUp };
        cx.doubt(call.lock, why);
        let Some(request) = self.cancel(cx, call.lock) else { return Flow::Done(Outcome::Ok) };
        self.send_release(cx, call.lock, request, AfterRelease::Resume(call.task));
        let until = Some(cx.clock(ClockKind::Mono).plus(self.options.release_timeout()));
        Flow::Wait(Waiting { verb: "release", on: self.server, until })
    }

    fn on_message(&mut self, cx: &mut ClientCx, _: (ProcId, ConnId), body: &Body) {
        let (Some((lock, what)), Some(reply)) = (self.awaited.take(cx, body.request), body.get())
        else {
            return;
        };
        match (what, *reply) {
            (_, Reply::Found(record)) => self.found(cx, lock, record),
            (Awaited::Update { .. }, Reply::Written(Some((record, grant)))) => {
                self.succeeded(cx, lock, record, grant);
            }
            (Awaited::Release(then), Reply::Written(_)) => released(cx, lock, then, Outcome::Ok),
            _ => self.unanswered(cx, lock, what, Outcome::Refused),
        }
    }

    fn on_timer(&mut self, cx: &mut ClientCx, number: u64) {
        let Some((lock, what)) = self.awaited.take(cx, number) else { return };
        let Election { leads, task, .. } = self.elections.get(&lock).copied().unwrap_or_default();
        match what {
            Awaited::NextTry if leads || cx.waits(task) => self.begin_try(cx, lock),
            Awaited::Deadline if leads => self.stop_leading(cx, lock),
            Awaited::NextTry | Awaited::Deadline => self.give_up(cx, lock),
            _ => {
                cx.abandon(self.server);
                self.unanswered(cx, lock, what, Outcome::Timeout);
            }
        }
    }

    fn on_closed(&mut self, cx: &mut ClientCx, peer: ProcId, conn: ConnId) {
        if peer != self.server || cx.connection(peer) > Some(conn) {
            return;
        }
        let is_sent = |(_, what): &(_, _)| !matches!(what, Awaited::NextTry | Awaited::Deadline);
        for (lock, what) in self.awaited.take_where(cx, is_sent) {
            self.unanswered(cx, lock, what, Outcome::Closed);
        }
    }

    /// A process that ends in order cancels the context of each election.
    fn on_exit(&mut self, cx: &mut ClientCx) {
        for lock in self.elections.keys().copied().collect::<Vec<_>>() {
            if let Some(request) = self.cancel(cx, lock) {
                cx.ask(self.server, request.body(NO_REPLY), asks(lock, Ask::Release, true, None));
            }
        }
        self.awaited.take_where(cx, |_| true);
        self.on_crash();
    }

    /// A candidate's task runs the elector. A leader's renewals run beside its program.
    fn task_of(&self, number: u64) -> Option<usize> {
        match self.awaited.get(number)? {
            (_, Awaited::Release(AfterRelease::Resume(task))) => Some(*task),
            (_, Awaited::Release(AfterRelease::Stop(_))) => None,
            (lock, _) => self.elections.get(lock).filter(|e| !e.leads).map(|e| e.task),
        }
    }

    /// A countdown for each election. A standby counts to its takeover. A leader counts to its next
    /// renewal, or to its deadline while it tries to renew.
    fn timers(&self, now: Micros, clocks: &Clocks) -> Vec<LibraryTimer> {
        let timer = |(lock, election): (&LockId, &Election)| {
            if !election.leads {
                return election.seen?.takeover_timer(now, clocks);
            }
            let countdown = |end, span| Timer { until: clocks.mono.when(now, end), span };
            if election.tries > 0 {
                let timer = countdown(election.deadline, self.options.renew_deadline);
                return Some(LibraryTimer {
                    running: "renew deadline in".into(),
                    due: "renew deadline has passed",
                    timer,
                });
            }
            let next = self
                .awaited
                .deadline(|(of, what)| of == lock && matches!(what, Awaited::NextTry))?;
            let timer = countdown(next, self.options.retry_period);
            Some(LibraryTimer { running: "renews in".into(), due: "renewal is due", timer })
        };
        self.elections.iter().filter_map(timer).collect()
    }

    fn facts(&self, now: Micros, clocks: &Clocks) -> Vec<Fact> {
        let elections = self.elections.iter();
        elections.filter_map(|(lock, e)| Some(e.seen?.fact(*lock, now, clocks))).collect()
    }

    fn on_crash(&mut self) {
        self.awaited.clear();
        self.elections = Table::new();
    }

    fn on_settings(&mut self, settings: &Settings) {
        self.options = Options::of(settings);
    }
}
