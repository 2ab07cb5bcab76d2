//! Lane layout: the x position and header of each node, and its status line over time.

use super::crowd::{self, BarOffsets, NARROW, is_crowd};
use crate::diagram::picture::{Area, GroupHeader, Lane, LaneStatus};
use crate::diagram::scene::Scene;
use crate::diagram::scene::labels::{cut_short, value};
use crate::diagram::scene::signs::seen;
use crate::diagram::text_width::{SIZE, fit, width as width_of};
use crate::judge::{Ask, Grant, Testimony, Token};
use crate::narrate;
use crate::run::{NodeKind, Run};
use crate::sim::{EventId, Micros, ProcId, Set, Table, What};

/// The height of the header with its margins.
pub(crate) const HEADER: i32 = 60;
/// The size of a lane's name.
pub(crate) const NAME: i32 = 13;
/// How far the bars of one column reach to the left of the lifeline.
pub(crate) const BARS: i32 = 32;
/// The extra width of each additional column.
pub(crate) const COLUMN: i32 = 28;
/// The extra width for the timing marks of a lock attempt.
pub(crate) const ASIDE: i32 = 10;
/// The distances between grouped lanes, and the leftward extent of such a lane's marks.
const CLOSE: i32 = 40;
const CLOSER: i32 = 32;
const CLOSEST: i32 = 26;
const SLIM: i32 = 16;
/// The right margin for the labels of the last lane.
const RIGHT: i32 = 112;
/// The minimum distance between two lanes when there is enough room.
const NEAREST: i32 = 104;
/// The right margin and lane distance on narrow pages.
const TIGHT_RIGHT: i32 = 48;
const SNUG_RIGHT: i32 = 72;
const TIGHTEST: i32 = 70;
/// With this many clients beside a server group, the reduced distances and margin below may apply.
const SEVERAL: i32 = 5;
const ELBOW: i32 = 52;
const ELBOW_GROUP: i32 = 66;
const ELBOW_RIGHT: i32 = 52;
/// A header of this width fits a full name. Extra width first goes to the gaps between headers.
const FULL_HEADER: i32 = 100;
/// A header narrower than this has its name in smaller and lighter letters.
const SMALL_HEADER: i32 = 104;

/// The size of a lane's name in a header, and whether it is strong.
pub(crate) fn name_face(header: &Area) -> (i32, bool) {
    if header.right - header.left < SMALL_HEADER { (SIZE, false) } else { (NAME, true) }
}

/// How far the marks of a lane reach to the left of its lifeline.
pub(crate) fn reach(run: &Run, lane: &Lane, story: &Scene) -> i32 {
    let gauge = BarOffsets::of(run);
    if lane.kind != NodeKind::Client {
        let several = (run.names().locks.len() as i32 - 1).clamp(0, 2);
        return if lane.grouped { SLIM + 9 * several } else { 8 };
    }
    let columns = story.bars.iter().filter(|b| b.client == lane.node).map(|b| b.column).max();
    gauge.reach + 3 + story.aside() + story.pitch() * columns.unwrap_or(0)
}

/// A group's name, its lane count, and the minimum lane distance at which the name fits.
fn group(run: &Run, tight: bool) -> (String, i32, i32) {
    let names = run.names();
    let nodes = (0..names.nodes.len()).map(|index| ProcId(index as u16));
    let count = nodes.filter(|node| names.member(*node).is_some()).count() as i32;
    let mut label = names.group.map_or_else(String::new, |group| group.name.to_string());
    if tight && width_of(&label, SIZE, true, false) + 10 > CLOSEST * count {
        label = label.split(' ').next().unwrap_or_default().to_string();
    }
    let room = width_of(&label, SIZE, true, false) + 10;
    (label, count, room / count.max(1) + 1)
}

/// How lanes are spread over a width.
struct Spread {
    /// The x coordinate of the first lane.
    first: i32,
    /// Lane distances: by default, between clients, within a group and within a crowd.
    spacing: i32,
    clients: i32,
    close: i32,
    narrow: i32,
    /// Half the width of a header.
    half: i32,
    /// There is a crowd.
    crowd: bool,
    width: i32,
}

/// Spreads the lanes between the axis and `width`. If they do not fit, they move closer where
/// allowed. After that the picture grows wider.
fn spread(run: &Run, story: &Scene, axis: i32, width: i32, tight: bool) -> Spread {
    let names = run.names();
    let mut columns = vec![0; names.nodes.len()];
    for bar in &story.bars {
        if let Some(most) = columns.get_mut(usize::from(bar.client.0)) {
            *most = bar.column.max(*most);
        }
    }
    let most = columns.iter().copied().max().unwrap_or(0);
    let own = story.pitch() * columns.first().copied().unwrap_or(0);
    let bars = BarOffsets::of(run).reach + story.aside() + own;
    let first = axis + if tight { 12 } else { 16 } + bars;
    let (_, members, least) = group(run, tight);
    let inner = (members - 1).max(0);
    let clients = names.of_kind(NodeKind::Client).count() as i32;
    let crowd = if is_crowd(run) { clients - 1 } else { 0 };
    let [narrowest, narrow] = NARROW.map(|narrow| narrow + story.pitch() * most);
    let gaps = (names.nodes.len() as i32 - 1 - inner - crowd).max(1);
    let first_to_last = |gap, close| gaps * (gap + story.pitch() * most) + inner * close;
    let roomy = first + RIGHT + first_to_last(NEAREST, CLOSE.max(least)) + crowd * narrow;
    // Compress grouped lanes first, so that all other lanes stay visible.
    let snug = tight || members > 0;
    let short = if snug { (roomy - width).max(0) } else { 0 };
    let right = (RIGHT - short / 2).max(if tight { TIGHT_RIGHT } else { SNUG_RIGHT });
    // With a crowd, the servers need room on their right for labels about the clients.
    let nearest = if snug && crowd == 0 { TIGHTEST } else { NEAREST };
    let close = match (tight, short) {
        (true, _) => CLOSEST,
        (false, 0) => CLOSE,
        (false, _) => CLOSER,
    };
    let close = close.max(least);
    let others = first + right + first_to_last(nearest, close);
    let several = if tight { 2 } else { SEVERAL };
    if others > width && names.led() && crowd == 0 && clients >= several {
        let (first, right) = (first - 8, right.min(ELBOW_RIGHT));
        let (more, pairs) = (story.pitch() * most, clients - 1);
        let spacing = ELBOW_GROUP + more;
        let others = first + right + (gaps - pairs) * spacing + inner * close;
        let clients = ((width - others) / pairs).clamp(ELBOW + more, TIGHTEST + more);
        let width = width.max(others + pairs * clients);
        let half = (spacing - 3) / 2;
        return Spread { first, spacing, clients, close, narrow, half, crowd: false, width };
    }
    let width = width.max(others + crowd * narrowest);
    let narrow = ((width - others) / crowd.max(1)).clamp(narrowest, narrow);
    let spacing = (width - first - right - inner * close - crowd * narrow) / gaps;
    let between = (spacing - FULL_HEADER).clamp(3, 20);
    let half = (spacing - between).min(128) / 2;
    Spread { first, spacing, clients: spacing, close, narrow, half, crowd: crowd > 0, width }
}

/// Lays out the lanes between the axis and `width`. Grouped lanes sit close together under one
/// header.
pub(crate) fn lanes(
    run: &Run,
    story: &Scene,
    axis: i32,
    width: i32,
    tight: bool,
) -> (Vec<Lane>, Vec<GroupHeader>, i32) {
    let names = run.names();
    let spread = spread(run, story, axis, width, tight);
    let Spread { first, spacing, clients, close, narrow, half, crowd, width } = spread;
    let sayings = LaneStatuses::of(run);
    let mut lanes: Vec<Lane> = Vec::new();
    for (index, node) in names.nodes.iter().enumerate() {
        let proc = ProcId(index as u16);
        let member = names.member(proc);
        let crowded = crowd && node.kind == NodeKind::Client;
        let grouped = member.is_some() || crowded;
        let pitch = if crowded { narrow } else { close };
        let x = lanes.last().map_or(first, |last| {
            last.x
                + match (last.grouped && grouped, last.kind == node.kind, node.kind) {
                    (true, true, _) => pitch,
                    (_, true, NodeKind::Client) => clients,
                    _ => spacing,
                }
        });
        let half = match node.kind {
            _ if grouped => pitch / 2,
            NodeKind::Client if clients < spacing => (clients - 3) / 2,
            _ => half,
        };
        let header = Area { left: x - half, top: 8, right: x + half, bottom: HEADER - 8 };
        let most = 2 * half - if spacing < NEAREST { 2 } else { 8 };
        let mut sayings = sayings.get(&proc).cloned().unwrap_or_default();
        if !grouped {
            sayings.iter_mut().for_each(|saying| shorten(saying, most));
        }
        let (size, strong) = name_face(&header);
        let label = match member {
            Some(name) => name.to_string(),
            None if crowded => crowd::name(run, proc, narrow),
            // If the full name does not fit, keep its distinguishing part.
            None if width_of(&node.label, size, strong, false) > most => {
                cut_short(run, proc, most, size, strong)
            }
            None => node.label.clone(),
        };
        let own = story.stands.iter().filter(|stand| stand.node == proc);
        let stands = own.map(|stand| (stand.at, stand.standing)).collect();
        let kind = node.kind;
        lanes.push(Lane { node: proc, kind, x, header, label, grouped, sayings, stands });
    }
    let of = |kind: NodeKind, label: String, sayings| head(&lanes, kind, label, sayings);
    let heads = [
        of(NodeKind::Client, crowd::label(run), crowd::sayings(story)),
        of(NodeKind::Service, group(run, tight).0, Vec::new()),
    ];
    let heads = heads.into_iter().flatten().collect();
    (lanes, heads, width)
}

/// The box around the names of a group.
fn head(
    lanes: &[Lane],
    kind: NodeKind,
    label: String,
    sayings: Vec<LaneStatus>,
) -> Option<GroupHeader> {
    let own = lanes.iter().filter(|lane| lane.grouped && lane.kind == kind);
    let mut grouped = own.map(|lane| lane.header);
    let first = grouped.next()?;
    let right = grouped.next_back().unwrap_or(first).right;
    Some(GroupHeader { area: Area { right, ..first }, label, sayings })
}

/// Shortens a status line to fit its header.
fn shorten(saying: &mut LaneStatus, most: i32) {
    // Drop the equals sign first.
    if width_of(&saying.text, SIZE, false, false) > most {
        saying.text = saying.text.replace(" = ", " ");
    }
    let rest = saying.text.split_once(' ').map(|(_, rest)| rest.to_string());
    if let Some(rest) = rest.filter(|_| width_of(&saying.text, SIZE, false, false) > most) {
        saying.text = rest;
    }
    saying.text = fit(&saying.text, most, SIZE, false);
}

/// The width of the axis, set by its longest time label.
pub(crate) fn axis(run: &Run) -> i32 {
    width_of(&tick(Micros(run.end.0 / 100_000 * 100_000 + 100_000)), SIZE, false, true).max(40) + 14
}

/// A moment on the axis: `3 s`, `3.5 s`.
pub(crate) fn tick(at: Micros) -> String {
    match at.0 / 100_000 % 10 {
        0 => format!("{} s", at.0 / 1_000_000),
        tenth => format!("{}.{tenth} s", at.0 / 1_000_000),
    }
}

/// Builds the status line of each lane, event by event.
struct LaneStatuses<'r> {
    run: &'r Run,
    said: Table<ProcId, Vec<LaneStatus>>,
    tokens: Table<Grant, (ProcId, ProcId, Option<Token>)>,
    believed: Table<ProcId, Grant>,
    held: Table<ProcId, Vec<Grant>>,
    highest: Table<ProcId, Token>,
    down: Set<ProcId>,
}

impl LaneStatuses<'_> {
    fn of(run: &Run) -> Table<ProcId, Vec<LaneStatus>> {
        let mut sayings = LaneStatuses {
            run,
            said: Table::new(),
            tokens: Table::new(),
            believed: Table::new(),
            held: Table::new(),
            highest: Table::new(),
            down: Set::default(),
        };
        sayings.begin();
        for (index, event) in run.record.events.iter().enumerate() {
            let id = EventId(index as u32);
            match event.what {
                What::Crash(_) => sayings.say(id, event.node, "down".into()),
                What::Restart => sayings.restarted(id, event.node),
                What::End(0) => sayings.say(id, event.node, "done".into()),
                _ => {}
            }
            if let Some(note) = event.note() {
                sayings.hear(id, event.node, note);
            }
            // A crashed process keeps the status "down" until it restarts.
            match event.what {
                What::Crash(_) => {
                    sayings.down.insert(event.node);
                }
                What::Restart => {
                    sayings.down.remove(&event.node);
                }
                _ => {}
            }
        }
        sayings.said
    }

    fn figure(&self, token: Token) -> String {
        narrate::figure(self.run.names(), token)
    }

    fn begin(&mut self) {
        let names = self.run.names();
        for node in names.of_kind(NodeKind::Client) {
            self.say(EventId(0), node, "no lock".into());
        }
        for node in names.of_kind(NodeKind::Service) {
            self.say(EventId(0), node, "free".into());
        }
        for node in names.of_kind(NodeKind::Gateway) {
            let checks = self.run.compiled.settings.word("resource.check") == "gateway";
            self.say(EventId(0), node, if checks { "checks" } else { "passes on" }.into());
        }
        for node in names.of_kind(NodeKind::Resource) {
            // Prefer the first cell that the invariant mentions, because it matters most.
            let setup = &self.run.compiled.setup;
            let own = |cell: &usize| names.homes.get(*cell) == Some(&node);
            let first = setup.invariant.as_ref().and_then(|i| i.first_var()).filter(own);
            let first = first.or_else(|| (0..names.homes.len()).find(own));
            let initial = first.and_then(|i| Some((i, setup.cells.get(i)?)));
            let text = match initial {
                Some((cell, value)) => format!("{} = {value}", names.cells[cell]),
                None => String::new(),
            };
            self.say(EventId(0), node, text);
        }
    }

    fn say(&mut self, event: EventId, node: ProcId, text: String) {
        if self.down.contains(&node) && text != "restarted" {
            return;
        }
        let from = self.run.record.events.get(event.0 as usize).map_or(Micros::ZERO, |e| e.at);
        let said = self.said.entry(node).or_default();
        if said.last().is_none_or(|s| s.text != text) {
            said.push(LaneStatus { from, event, text });
        }
    }

    fn hear(&mut self, id: EventId, node: ProcId, note: &Testimony) {
        match note {
            Testimony::Ask { ask: Ask::Acquire, first: true, .. } => {
                self.say(id, node, "asks".into());
            }
            Testimony::Queue(_, client, _) | Testimony::Refuse(_, client, Ask::Acquire, _) => {
                self.say(id, *client, "waits".into());
            }
            Testimony::Count(_, Ask::Acquire, _, _, None) => self.say(id, node, "waits".into()),
            Testimony::Grant { client, token, .. } => {
                self.tokens.insert(Grant(id), (node, *client, *token));
                self.held.entry(node).or_default().push(Grant(id));
                self.service(id, node);
            }
            Testimony::Keep { of, .. } => self.keeps(id, node, *of),
            Testimony::Mint(grant, token) => {
                if let Some(known) = self.tokens.get_mut(grant) {
                    known.2 = Some(*token);
                }
            }
            Testimony::Believe(_, grant, _) => {
                self.believed.insert(node, *grant);
                self.believer(id, node);
            }
            Testimony::Doubt(..) => {
                self.believed.remove(&node);
                self.say(id, node, "no lock".into());
            }
            Testimony::Free(grant, _) => self.freed(id, node, *grant),
            Testimony::Accept(op, write, ..) => {
                if let Some(token) = op.token.filter(|_| self.checks()) {
                    self.saw(id, node, token);
                } else {
                    let cell = self.run.names().cell(op.cell);
                    let text = match self.run.names().cells.len() {
                        1 => format!("{cell} = {}", write.value),
                        _ => value(self.run, "", op.cell, write.value),
                    };
                    self.say(id, node, text);
                }
            }
            Testimony::Mark(op) | Testimony::Admit(op, ..) => {
                if let Some(token) = op.token {
                    self.saw(id, node, token);
                }
            }
            Testimony::Forward(op, Some(_)) if self.checks_in_front() => {
                if let Some(token) = op.token {
                    self.saw(id, node, token);
                }
            }
            Testimony::Hand(_, token, None) if self.checks() => self.saw(id, node, *token),
            Testimony::Reject(_, _, why) | Testimony::Hand(_, _, Some(why)) => {
                if let Some(token) = seen(*why) {
                    self.saw(id, node, token);
                }
            }
            _ => {}
        }
    }

    /// Updates the status of the servers when a grant ends, and of a client that still believes in
    /// it.
    fn freed(&mut self, id: EventId, node: ProcId, grant: Grant) {
        let known = self.tokens.get(&grant).copied();
        // One server may end a grant that another server made.
        let other = known.map(|known| known.0).filter(|other| *other != node);
        for server in [Some(node), other].into_iter().flatten() {
            self.held.entry(server).or_default().retain(|g| *g != grant);
            self.service(id, server);
        }
        if let Some((_, client, _)) = known
            && self.believed.get(&client) == Some(&grant)
        {
            self.believer(id, client);
        }
    }

    /// A client's name for a status line, shortened to leave room for a token and an arrow.
    fn named(&self, client: ProcId) -> String {
        cut_short(self.run, client, 64, SIZE, false)
    }

    /// Shows one server's own record of a majority lock.
    fn keeps(&mut self, id: EventId, node: ProcId, of: Option<(ProcId, Option<Token>)>) {
        let text = match of {
            None => "free".into(),
            Some((client, Some(token))) => {
                format!("{} → {}", self.figure(token), self.named(client))
            }
            Some((client, None)) => format!("held by {}", self.named(client)),
        };
        self.say(id, node, text);
    }

    fn checks(&self) -> bool {
        let check = self.run.compiled.settings.word("resource.check");
        check.starts_with("token") || check.ends_with("claim")
    }

    fn checks_in_front(&self) -> bool {
        self.run.compiled.settings.word("resource.check") == "gateway"
    }

    fn saw(&mut self, id: EventId, node: ProcId, token: Token) {
        let highest = self.highest.entry(node).or_insert(token);
        *highest = token.max(*highest);
        let text = format!("highest seen {}", narrate::figure(self.run.names(), *highest));
        self.say(id, node, text);
    }

    fn restarted(&mut self, id: EventId, node: ProcId) {
        let mut text = "restarted".to_string();
        if let Some(highest) = crate::run::why::forgotten(self.run, id).iter().map(|m| m.1).max() {
            self.highest.remove(&node);
            text = format!("restarted, forgot {}", self.figure(highest));
        }
        self.say(id, node, text);
    }

    fn believer(&mut self, id: EventId, client: ProcId) {
        let Some(grant) = self.believed.get(&client) else { return };
        let Some((service, _, token)) = self.tokens.get(grant).copied() else { return };
        let true_still = self.held.get(&service).is_some_and(|h| h.contains(grant));
        let text = match token {
            Some(token) if true_still => format!("holds {}", self.figure(token)),
            Some(token) => format!("thinks {}", self.figure(token)),
            None if true_still => "holds".into(),
            None => "thinks it holds".into(),
        };
        self.say(id, client, text);
    }

    fn service(&mut self, id: EventId, node: ProcId) {
        if self.run.names().member(node).is_some() && !self.run.names().led() {
            // A server of a majority lock shows only its own record. No single server owns the
            // grant.
            return;
        }
        let held = self.held.get(&node).cloned().unwrap_or_default();
        let text = match held.as_slice() {
            [] => "free".into(),
            [grant] => match self.tokens.get(grant) {
                Some((_, client, Some(token))) => {
                    format!("{} → {}", self.figure(*token), self.named(*client))
                }
                Some((_, client, None)) => format!("held by {}", self.named(*client)),
                None => String::new(),
            },
            many => format!("{} grants", many.len()),
        };
        self.say(id, node, text);
    }
}
