//! A server's box: its name, its faults, and what has just happened to it.

use lockscope_core::judge::{Ask, EventMeaning, Reason, ServerRole, Testimony, TruthEnd};
use lockscope_core::run::why::is_deleted_by_hand;
use lockscope_core::run::{NodeKind, event};
use lockscope_core::sim::{EventId, Micros, ProcId, Timer, What};
use lockscope_core::systems::{Fact, Piece};
use lockscope_narrate::removed;

use super::model::{Member, News, Server};
use super::reading::Reading;

impl Reading<'_> {
    pub(super) fn server(&self, place: ProcId) -> Server {
        let name = self.tiers.name(self.run, place);
        let mut server = Server { node: place, name, ..Server::default() };
        let mut informed = Some(place);
        if self.tiers.group.contains(&place) {
            informed = self.shapes.and_then(|shapes| (shapes.group)(self, &mut server));
        } else {
            server.condition = self.condition(place);
            let delay = self.account.restart_delay(place).zip(self.account.silent_until(place));
            server.silence = delay.map(|(span, until)| Timer { until: Some(until), span });
            // A replica learns its role only as it starts.
            let has_role = !server.condition.is_down && self.moment.at > Micros::ZERO;
            server.role = self.role(place).filter(|_| has_role && delay.is_none());
        }
        let is_service = self.run.names().node(place).kind == NodeKind::Service;
        if is_service || !self.tiers.is_crowd {
            server.news = self.news(place).or_else(|| self.refusal(place));
        }
        let informed = informed.filter(|node| !self.world.is_down(*node));
        server.is_out_of_reach = informed.is_none();
        if is_service {
            self.read_locks(&mut server, informed);
        }
        if let Some(shapes) = self.shapes {
            (shapes.rule)(self, &mut server);
        }
        self.read_data(&mut server);
        if let Some(shapes) = self.shapes.filter(|_| is_service) {
            (shapes.server)(self, &mut server, informed);
        }
        server
    }

    pub(super) fn read_group(&self, server: &mut Server) -> Option<ProcId> {
        server.members = self.tiers.group.iter().map(|node| self.member(*node)).collect();
        let informed = self.best_informed(&server.members);
        // A leader that is cut off does not know of its successor.
        for old in
            server.members.iter_mut().filter(|member| member.leads && Some(member.node) != informed)
        {
            old.condition.notes.push("replaced".into());
        }
        informed
    }

    fn member(&self, node: ProcId) -> Member {
        let leads = !self.world.is_down(node) && self.term_led(node).is_some();
        let is_with = |other: &&ProcId| {
            !self.world.is_down(**other) && (**other == node || !self.is_apart(node, **other))
        };
        let group = &self.tiers.group;
        let lacks_quorum =
            !self.world.is_down(node) && 2 * group.iter().filter(is_with).count() <= group.len();
        Member { node, leads, lacks_quorum, condition: self.condition(node) }
    }

    fn term_led(&self, node: ProcId) -> Option<u32> {
        let mut notes = self.own_past(node).filter_map(|event| event.note());
        let last = notes.find(|note| matches!(note, Testimony::Stand(_)))?;
        if let Testimony::Stand(ServerRole::Leads(term)) = *last { Some(term) } else { None }
    }

    /// The newest leader, or else the running server that has taken part in the newest change.
    fn best_informed(&self, members: &[Member]) -> Option<ProcId> {
        let running = members.iter().rev().filter(|member| !member.condition.is_down);
        let term = |member: &&Member| self.term_led(member.node);
        let leader = running.clone().filter(|own| own.leads).max_by_key(term).map(|own| own.node);
        leader.or_else(|| {
            // A message that a cut has held back may arrive too late to count, so only sendings do.
            let sent = self.past().filter_map(|(_, event)| match event.what {
                What::Send(id, _) => Some(self.run.record.message(id)),
                _ => None,
            });
            let changes = sent.filter(|own| {
                self.run.names().deployment.replicates(own.body.name)
                    && running.clone().any(|member| member.node == own.from)
            });
            let newest =
                changes.max_by_key(|own| (own.body.token.map(|number| number.0), own.sent));
            newest.map(|own| own.from).or(running.clone().next_back().map(|member| member.node))
        })
    }

    fn role(&self, node: ProcId) -> Option<String> {
        self.facts(node).iter().find_map(|fact| match fact {
            Fact::Row { key, value } if key[..] == [Piece::Word("role")] => match value.first() {
                Some(Piece::Word(role)) => Some(role.trim_end_matches(" of").into()),
                _ => None,
            },
            _ => None,
        })
    }

    /// The request for the lock that the server has just refused, unless the lock has changed since.
    fn refusal(&self, place: ProcId) -> Option<News> {
        use Testimony::{Decline, Free, Grant, Keep, Refuse};
        // A crowd has a count instead, and a session has the arrow of its wait.
        if self.tiers.is_crowd || self.tiers.session_noun.is_some() {
            return None;
        }
        let mut here = self.recent().filter(|event| event.node == place);
        let last = here.find_map(|event| match event.note()? {
            Decline(_, client, Ask::Acquire) | Refuse(_, client, Ask::Acquire, _) => {
                Some(Some(News::at(event, format!("refused {}", self.name(*client)))))
            }
            Grant { .. } | Keep { .. } | Free(..) => Some(None),
            _ => None,
        });
        last.flatten()
    }

    fn has_begun_since(&self, client: ProcId, event: EventId) -> bool {
        let mut later = self.past().take_while(|(id, _)| *id > event);
        later.any(|(_, event)| {
            event.node == client && matches!(event.note(), Some(Testimony::Begin(_)))
        })
    }

    fn news(&self, place: ProcId) -> Option<News> {
        let names = self.run.names();
        let is_independent = names.deployment.is_independent();
        let recent = self.past().zip(self.recent()).map(|(pair, _)| pair);
        recent.filter(|pair| self.tiers.place(pair.1.node) == place).find_map(|(id, event)| {
            let who = || Some(self.name(event::client(&self.run.record, event)?));
            if matches!(event.what, What::Restart) && !self.tiers.group.contains(&place) {
                return Some(News::at(event, "restarted".into()));
            }
            let text = match event.note()? {
                Testimony::Evict(_) if is_independent => "key evicted".into(),
                Testimony::Lapse { client, .. } if self.tiers.has_queue => {
                    format!("{}’s {} expired", self.name(*client), names.wording.untimed_grant)
                }
                Testimony::Own(own) if own.spec.meaning == EventMeaning::Conflict => {
                    "key exists: no second row".into()
                }
                Testimony::Own(undone)
                    if undone.spec.meaning == EventMeaning::Rollback
                        && !self.has_begun_since(undone.client?, id) =>
                {
                    format!("{}’s transaction undone", who()?)
                }
                Testimony::Refuse(_, _, Ask::Release, Reason::Held(holder)) => {
                    format!(
                        "{} may not delete {}’s {}",
                        who()?,
                        self.name(*holder),
                        names.wording.lock
                    )
                }
                Testimony::Free(_, why) if !is_independent => {
                    let (who, noun) = (who()?, names.wording.lock);
                    match why {
                        TruthEnd::Expired(_) => format!("{who}’s {noun} expired"),
                        TruthEnd::Removed(by) => {
                            format!("{} {} {who}’s {noun}", self.name(*by), removed(self.run, id))
                        }
                        _ if is_deleted_by_hand(self.run, event) => {
                            format!("{who}’s {noun} deleted by hand")
                        }
                        TruthEnd::Forgotten => format!("{who}’s {noun} is lost"),
                        _ => return None,
                    }
                }
                _ => return None,
            };
            Some(News::at(event, text))
        })
    }
}
