//! A server's sessions or leases, each above its client, and above them the locks that hang on them.
//!
//! It is a grid: a row for each lock, one for the sessions, and one for a pool. A line ties a lock to
//! its session, and an arrow leads to it from each session that waits, or from a client that watches.

use lockscope_core::sim::{LockWait, ProcId, Session, SessionLock};
use lockscope_diagram::{Element, tag, text_tag};

use super::bands::{line, middle};
use super::html::{aloud, when, words};
use super::painter::Painter;
use crate::scene::{Key, Server};

/// A client with several tasks, or one that has restarted, can have several sessions.
const MOST_STACKED: usize = 2;

/// The sessions of each column. In a pool each has its own, and otherwise it has that of its client.
type Columns<'s> = Vec<Vec<&'s Session>>;

/// Puts an element into these rows and columns, which count from 0.
fn in_grid(
    element: Element,
    rows: std::ops::Range<usize>,
    columns: std::ops::Range<usize>,
) -> Element {
    let lines =
        [rows.start, columns.start, rows.end, columns.end].map(|line| (line + 1).to_string());
    element.with("style", format!("grid-area:{}", lines.join("/")))
}

fn column_of(columns: &Columns, client: ProcId) -> Option<usize> {
    columns.iter().position(|stack| stack.iter().any(|session| session.client == Some(client)))
}

impl Painter<'_> {
    /// The whole grid. `noun` is the system's word for a session, such as `lease`.
    pub fn sessions(&self, server: &Server, noun: &str) -> Element {
        let (columns, locks) = (self.columns(server), server.keys.len());
        let has_pool = server.insides.has_pool;
        let mut parts =
            Vec::from_iter((0..locks).flat_map(|row| self.lock_row(server, row, &columns)));
        for (column, stack) in columns.iter().enumerate() {
            let tiles = stack
                .iter()
                .take(MOST_STACKED)
                .map(|session| self.session(session, noun, has_pool));
            let more = (stack.len() > MOST_STACKED)
                .then(|| words("", &format!("and {} more", stack.len() - MOST_STACKED)));
            let none = (stack.is_empty() && !has_pool)
                .then(|| words("session is-absent", &format!("no {noun} ")));
            let class = ["session-stack", self.side_of_watch(server, column)].concat();
            let stack = tag("div", &class, tiles.chain(more).chain(none));
            parts.push(in_grid(stack, locks..locks + 1, column..column + 1));
        }
        parts.extend(
            has_pool.then(|| in_grid(self.pool(&columns), locks + 1..locks + 2, 0..columns.len())),
        );
        let is_tight = locks > 1 || locks > 0 && !server.tables.is_empty();
        let class = [
            "sessions",
            when(locks == 0 && !has_pool, " has-no-lock"),
            when(is_tight, " is-tight"),
        ];
        tag("div", &class.concat(), parts).with("style", format!("--places:{}", columns.len()))
    }

    /// The class that makes room in a column for the arrow of its client's watch, or nothing. A
    /// watch passes its client's lease on the side that is farther from the key.
    fn side_of_watch(&self, server: &Server, column: usize) -> &'static str {
        let client = self.scene.clients[column].node;
        let watch = server.insides.waits.iter().find(|wait| wait.is_watch && wait.client == client);
        let key = watch.and_then(|watch| server.keys.iter().find(|key| key.lock.0 == watch.lock));
        match key.and_then(|key| key.holder) {
            Some(holder) if holder < client => " has-watch-right",
            Some(holder) if holder > client => " has-watch-left",
            _ => "",
        }
    }

    /// Sorts a server's sessions into as many columns as there are clients.
    fn columns<'s>(&self, server: &'s Server) -> Columns<'s> {
        let mut columns = vec![Vec::new(); self.scene.clients.len()];
        for (index, session) in server.insides.sessions.iter().enumerate() {
            let user = session.client.map(|client| usize::from(client.0));
            let column = if server.insides.has_pool { Some(index % columns.len()) } else { user };
            if let Some(stack) = column.and_then(|column| columns.get_mut(column)) {
                // A lock's line ends at the uppermost session.
                stack.insert(if session.locks.is_empty() { stack.len() } else { 0 }, session);
            }
        }
        columns
    }

    /// One lock, its line down to its session, and the arrows of its waiters.
    fn lock_row(&self, server: &Server, row: usize, columns: &Columns) -> Vec<Element> {
        let (key, to_sessions) = (&server.keys[row], row..server.keys.len());
        let found = columns.iter().enumerate().find_map(|(column, stack)| {
            let mut locks = stack.iter().flat_map(|session| &session.locks);
            Some((
                column,
                locks.find(|lock| lock.lock == key.lock.0 && Some(lock.client) == key.holder)?,
            ))
        });
        let Some((column, lock)) = found else {
            return vec![in_grid(self.key(key, server), row..row + 1, 0..columns.len())];
        };
        let class =
            [&self.hue(lock.client), "tie", when(column + 1 == columns.len(), " is-rightmost")];
        let tie = tag("p", &class.concat(), [words("", lock.tie), aloud(". ")]);
        let mut parts = vec![
            in_grid(
                self.lock_card(key, lock, server.insides.has_pool),
                row..row + 1,
                column..column + 1,
            ),
            in_grid(tie, to_sessions.clone(), column..column + 1),
        ];
        for LockWait { client, is_watch, .. } in
            server.insides.waits.iter().filter(|wait| wait.lock == lock.lock)
        {
            let Some(from) = column_of(columns, *client).filter(|from| *from != column) else {
                continue;
            };
            let between = if from > column { column + 1..from + 1 } else { from..column };
            let is_cut = self.scene.cuts.contains(&(server.node, *client));
            let class = [
                &self.hue(*client),
                "wait-arrow",
                when(from < column, " leads-right"),
                when(*is_watch, " is-watch"),
                when(is_cut, " is-cut"),
            ];
            let verb = if *is_watch { "watches" } else { "waits" };
            let arrow =
                tag("p", &class.concat(), [words("", &format!("{} {verb} ", self.name(*client)))]);
            parts.push(in_grid(arrow, to_sessions.clone(), between));
        }
        parts
    }

    /// The card of a lock that hangs on a session: `A’s key`, with its name and a detail or token.
    fn lock_card(&self, key: &Key, lock: &SessionLock, has_pool: bool) -> Element {
        let who = self.name(lock.client);
        // A pool may have lent the session to another client since.
        let (title, detail) = if has_pool {
            (format!("{} ", lock.noun), format!("taken by {who}"))
        } else {
            (format!("{who}’s {} ", lock.noun), lock.detail.clone())
        };
        let name = if lock.name.is_empty() {
            self.lock_name(key.lock)
        } else {
            text_tag("code", "", format!("\"{}\"", lock.name))
        };
        let detail = if detail.is_empty() {
            self.token(key.token, true)
        } else {
            words("key-detail", &format!(" {detail} "))
        };
        let class =
            [self.hue(lock.client).as_str(), "key ", if key.holds { "is-held" } else { "is-kept" }]
                .concat();
        tag("div", &class, [tag("p", "", [words("key-title", &title), name]), detail])
    }

    /// The card of one session: its user, its state and its countdown.
    fn session(&self, session: &Session, noun: &str, has_pool: bool) -> Element {
        let user = session.client.map(|client| self.name(client));
        let (owner, state) = match user {
            Some(user) if has_pool => (String::new(), format!("{user}: {}", session.state)),
            Some(user) => (format!("{user}’s "), session.state.into()),
            None => (String::new(), "idle in the pool".into()),
        };
        let title = format!("{owner}{noun} {}", session.id);
        let name = tag("span", "session-name", [words("", &format!("{} ", title.trim_end()))]);
        let [left, bar] = self.countdown(session.timer, "");
        let class =
            [&self.hue(session.client), "session", when(session.client.is_none(), " is-unused")]
                .concat();
        tag("p", &class, [name, left, words("session-state", &state), bar, aloud(". ")])
    }

    /// The pool connects each client to the session that it has borrowed.
    fn pool(&self, columns: &Columns) -> Element {
        let loans = self.scene.clients.iter().enumerate().filter_map(|(place, client)| {
            let ends = [column_of(columns, client.node)?, place]
                .map(|column| middle(column, columns.len()));
            Some(line(&self.hue(client.node), ends))
        });
        tag("div", "pool", [tag("svg", "", loans).with("aria-hidden", "true"), words("", "Pool")])
    }
}
