//! What the menu of a row in the sequence diagram offers.

use lockscope_cluster::RowFault;
use lockscope_core::run::{NodeKind, Run};
use lockscope_core::sim::MsgId;
use lockscope_diagram::Exchange;
use lockscope_narrate::{name_in_sentence, short_name};
use lockscope_player::{Playhead, is_over};

/// One line of the menu. Its verb and a choice make a sentence: *Lose* *the reply*.
#[derive(Debug)]
pub struct FaultGroup {
    /// `Pause A`, `Delay` or `Lose`.
    pub verb: String,
    /// The words on each button, and its fault.
    pub choices: Vec<(&'static str, RowFault)>,
}

/// The servers of a call that goes to several. Otherwise there is nothing to choose.
pub fn servers(run: &Run, exchanges: &[Exchange]) -> Vec<String> {
    let requests =
        exchanges.iter().filter(|_| exchanges.len() > 1).filter_map(|exchange| exchange.request);
    requests.map(|id| short_name(run, run.record.message(id).to)).collect()
}

/// The faults of a call. Delay and loss strike the exchange with the index `server`.
pub fn fault_groups(run: &Run, exchanges: &[Exchange], server: usize) -> Vec<FaultGroup> {
    let Some(&Exchange { request, reply }) = exchanges.get(server) else { return Vec::new() };
    let answer = if request.is_some() { "the reply" } else { "the notification" };
    let of_messages = |verb: &str, fault: fn(MsgId) -> RowFault| {
        let mut choices = Vec::new();
        for (words, message) in [("the request", request), (answer, reply)] {
            if let Some(id) = message.filter(|id| run.record.message(*id).lost.is_none()) {
                choices.push((words, fault(id)));
            }
        }
        FaultGroup { verb: verb.into(), choices }
    };
    let mut groups = Vec::from_iter(pauses(run, exchanges));
    groups.push(of_messages("Delay", RowFault::Delay));
    groups.push(of_messages("Lose", RowFault::Lose));
    groups.iter_mut().for_each(|group| group.choices.retain(|(_, fault)| has_effect(run, *fault)));
    groups.retain(|group| !group.choices.is_empty());
    groups
}

/// A fault has no effect at the run's limit, nor does a delay of a message that never arrives.
fn has_effect(run: &Run, fault: RowFault) -> bool {
    let Some(event) = fault.event(run) else { return false };
    let head = Playhead { event: Some(event.0), at: run.record.event(event).at };
    let is_in_vain =
        matches!(fault, RowFault::Delay(id) if run.record.message(id).delivered.is_none());
    !is_over(run, head) && !is_in_vain
}

/// The places around a call at which its client can be paused. `None` for a call between servers.
fn pauses(run: &Run, exchanges: &[Exchange]) -> Option<FaultGroup> {
    let (record, request) = (&run.record, exchanges[0].request);
    let arrival = |reply: &MsgId| record.message(*reply).delivered;
    let replies = exchanges.iter().filter_map(|exchange| exchange.reply);
    let last_reply = replies.max_by_key(arrival).filter(|reply| arrival(reply).is_some());
    let mut choices = Vec::new();
    let client = if let Some(request) = request {
        choices.push(("before the call", RowFault::PauseBeforeCall(request)));
        choices.push(("before the reply", RowFault::PauseBeforeReply(request)));
        choices
            .extend(last_reply.map(|reply| ("after the reply", RowFault::PauseAfterReply(reply))));
        record.message(request).from
    } else {
        choices.push(("after the notification", RowFault::PauseAfterReply(last_reply?)));
        record.message(last_reply?).to
    };
    let verb = format!("Pause {}", name_in_sentence(run, client));
    (run.names().node(client).kind == NodeKind::Client).then_some(FaultGroup { verb, choices })
}
