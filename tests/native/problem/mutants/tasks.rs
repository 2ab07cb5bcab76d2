//! What the text of each task demands, checked on the servers' own state.

use lockscope_core::judge::Testimony;
use lockscope_core::run::{NodeKind, event};
use lockscope_core::sim::{EventId, Micros, ProcId, What};
use lockscope_core::systems::Fact;

use super::dice::Throw;
use crate::support::count;

/// The error names the demand that is not met.
type Checked = Result<(), &'static str>;

fn demand(holds: bool, what: &'static str) -> Checked {
    if holds { Ok(()) } else { Err(what) }
}

pub fn check(problem: usize, throw: &Throw) -> Checked {
    let limit = Micros::parse(&throw.run.compiled.scenario.until).unwrap();
    // The time of the last fault is rounded up to a second.
    let ends_in_time =
        |client: &ProcId| throw.ends_within(*client, limit.plus(Micros::from_secs(1)));
    demand(throw.clients().iter().all(ends_in_time), "each client ends in time")?;
    if !(8..=12).contains(&problem) {
        demand(throw.has_serial_balance(100, &throw.clients()), "each deposit counts once")?;
    }
    match problem {
        3 if throw.faults == 0 && !throw.has_late_start => {
            demand(count(&throw.run, "expire") == 0, "each lock is released")
        }
        4 => throw.recovers_quickly(),
        7 | 13 => throw.spares_zookeeper(),
        8 => throw.sells_each_seat_once(),
        9 => {
            let sum: i64 =
                throw.clients().iter().map(|client| throw.input(*client, "amount")).sum();
            demand(throw.column("accounts", "balance") == [100 + sum], "each deposit counts once")
        }
        10 => throw.sells_to_the_payer(),
        11 => throw.pays_interest_once(),
        12 => throw.mails_each_receipt(),
        14 => throw.follows_redlock(),
        _ => Ok(()),
    }
}

impl Throw {
    /// All but the relay, which need not end.
    fn clients(&self) -> Vec<ProcId> {
        let names = self.run.names();
        names.of_kind(NodeKind::Client).filter(|client| names.node(*client).id != "relay").collect()
    }

    fn events(&self, node: ProcId, kind: &str) -> Vec<EventId> {
        let all = (0..).map(EventId).zip(&self.run.record.events);
        all.filter(|(_, event)| event.node == node && event::kind(event) == kind)
            .map(|(id, _)| id)
            .collect()
    }

    fn is_dead(&self, client: ProcId) -> bool {
        self.events(client, "crash").len() > self.events(client, "restart").len()
    }

    fn ends_within(&self, client: ProcId, span: Micros) -> bool {
        let mut events = self.run.record.events.iter();
        let end = events.rfind(|event| event.node == client && matches!(event.what, What::End(0)));
        self.is_dead(client) || end.is_some_and(|end| end.at <= self.calm_from.plus(span))
    }

    fn input(&self, client: ProcId, name: &str) -> i64 {
        let spec = self.run.compiled.scenario.clients.get(&self.run.names().node(client).id);
        *spec.unwrap().inputs.get(name).unwrap()
    }

    fn cell(&self, name: &str) -> i64 {
        self.run.judgement.values
            [self.run.names().cells.iter().position(|cell| cell == name).unwrap()]
    }

    /// A column at the end, without the rows that have an open change.
    fn column(&self, table: &str, column: &str) -> Vec<i64> {
        let world = self.run.world_at(EventId(self.run.record.events.len() as u32 - 1));
        for fact in world.facts(self.run.names().find("postgres").unwrap()) {
            if let Fact::Table { name, columns, rows, .. } = fact
                && &*name == table
            {
                let index = columns.iter().position(|name| &**name == column).unwrap();
                return rows
                    .iter()
                    .filter(|row| row.uncommitted.is_none())
                    .map(|row| row.values[index])
                    .collect();
            }
        }
        Vec::new()
    }

    fn has_serial_balance(&self, so_far: i64, left: &[ProcId]) -> bool {
        let comes_next = |next: &ProcId| {
            let rest = Vec::from_iter(left.iter().copied().filter(|client| client != next));
            self.has_serial_balance(
                so_far * self.input(*next, "factor") + self.input(*next, "amount"),
                &rest,
            )
        };
        so_far == self.cell("balance") && left.iter().all(|client| self.is_dead(*client))
            || left.iter().any(comes_next)
    }

    fn recovers_quickly(&self) -> Checked {
        let clients = self.clients();
        let is_late = |client: &ProcId| {
            self.input(*client, "slow") == 0 && !self.ends_within(*client, Micros::from_secs(15))
        };
        let has_crash = clients.iter().any(|client| self.is_dead(*client));
        demand(
            !has_crash || !clients.iter().any(is_late),
            "a quick deposit takes 15 s after a crash",
        )
    }

    fn spares_zookeeper(&self) -> Checked {
        demand(count(&self.run, "wake-up") <= 2, "one notification for each turn")?;
        let looks = |client| ["list", "watch", "look"].map(|kind| self.events(client, kind).len());
        demand(self.clients().into_iter().flat_map(looks).all(|calls| calls <= 8), "nobody polls")
    }

    fn first_values(&self, table: &str, column: &str) -> Vec<i64> {
        let rows = self.run.compiled.scenario.rows.get(table).unwrap();
        rows.iter().map(|row| *row.get(column).unwrap()).collect()
    }

    fn sells_each_seat_once(&self) -> Checked {
        let (left, orders) = (self.column("stock", "seats")[0], self.column("orders", "id"));
        let seats = self.first_values("stock", "seats")[0];
        demand(left >= 0 && left + orders.len() as i64 == seats, "each seat is free or ordered")?;
        let is_served = |buyer| self.is_dead(buyer) || orders.contains(&self.input(buyer, "me"));
        demand(
            left == 0 || self.clients().into_iter().all(is_served),
            "nobody is turned away in vain",
        )
    }

    fn sells_to_the_payer(&self) -> Checked {
        let is_sold = self.column("seats", "sold") == [1];
        for (buyer, cell) in self.clients().into_iter().zip(["paid_a", "paid_b"]) {
            let owns = is_sold && self.column("seats", "owner") == [self.input(buyer, "me")];
            demand(!owns || self.cell(cell) > 0, "the owner has paid")?;
            let is_even = is_sold && self.cell(cell) == i64::from(owns);
            demand(self.is_dead(buyer) || is_even, "the seat is sold, and paid once")?;
        }
        demand(self.faults > 0 || count(&self.run, "accept") <= 1, "only a fault excuses a refund")
    }

    fn pays_interest_once(&self) -> Checked {
        let [factor, bonus] = ["factor", "bonus"].map(|name| self.input(ProcId(0), name));
        let due =
            self.first_values("accounts", "balance").into_iter().map(|old| factor * old + bonus);
        demand(due.eq(self.column("accounts", "balance")), "each account gets its interest once")
    }

    fn mails_each_receipt(&self) -> Checked {
        let booked = self.column("deposits", "id");
        for (teller, cell) in self.clients().into_iter().zip(["receipt_a", "receipt_b"]) {
            let is_booked = booked.contains(&self.input(teller, "me"));
            demand(is_booked || self.is_dead(teller), "each deposit is booked")?;
            demand(
                self.cell(cell) == i64::from(is_booked),
                "just the booked deposits get a receipt",
            )?;
        }
        let is_rare = count(&self.run, "accept") <= booked.len() + self.faults as usize;
        demand(self.cell("stray") == 0 && is_rare, "no other receipt leaves")
    }

    /// The living nodes that have a key of this client after an event.
    fn keys(&self, client: ProcId, after: EventId) -> usize {
        let world = self.run.world_at(after);
        let has_key = |node: &ProcId| {
            let facts = world.facts(*node);
            let is_clients = |fact: &Fact| matches!(fact, Fact::Holder { client: owner, .. } if *owner == client);
            !world.is_down(*node) && facts.iter().any(is_clients)
        };
        self.run.names().of_kind(NodeKind::Service).filter(has_key).count()
    }

    fn follows_redlock(&self) -> Checked {
        for (id, event) in (0..).map(EventId).zip(&self.run.record.events) {
            if matches!(event.note(), Some(Testimony::Read(_) | Testimony::Told(..))) {
                demand(self.keys(event.node, id) >= 3, "the lock is valid from read to write")?;
            }
            // The solutions sleep only between two attempts. A late message can leave one key.
            if matches!(event.what, What::End(0) | What::Sleep(_)) {
                demand(
                    self.keys(event.node, id) as u64 <= self.faults,
                    "each attempt is unlocked",
                )?;
            }
        }
        Ok(())
    }
}
