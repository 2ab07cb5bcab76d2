//! Chooses what the story's picture shows, words it and puts it into rows. A plot knows no pixels.

mod bars;
mod data;
mod draft;
mod effects;
mod failover;
mod faults;
mod keys;
mod locks;
mod messages;
pub(super) mod model;
mod operations;
mod outages;
mod pairs;
mod queue;
mod repeats;
mod row_lock;
mod row_reports;
mod rows;
mod stall;
mod statuses;
mod told;

pub(super) use draft::Plot;
use lockscope_core::judge::Testimony;
use lockscope_core::run::Run;
use lockscope_core::sim::{EventId, Micros, Set, Table, What, sort_by_key};
use lockscope_narrate::Ledger;
use lockscope_narrate::account::{Account, Moment};
use model::Bearing;
use pairs::Pairs;

use crate::hue::is_crowd;
use crate::scene::messages::slow;
use crate::scene::queue::woken;
use crate::scene::spans::LaneSpans;

/// The plot of a run up to a horizon, with rows and bars in time order.
pub(super) fn plot<'r>(
    run: &'r Run,
    told: &[EventId],
    horizon: Micros,
    is_plain: bool,
) -> Plot<'r> {
    let crowd = is_crowd(run);
    let mut plot = Plot {
        run,
        system: run.system(),
        told: told.iter().copied().filter(|id| (id.0 as usize) < run.record.events.len()).collect(),
        crowd,
        is_plain,
        slow: slow(run),
        ledger: Ledger::of(run),
        spans: LaneSpans::of(run, &crate::scene::bars::bars(run)),
        pairs: Pairs::of(run),
        notes: Vec::new(),
        wanted: Set::new(),
        rows: Vec::new(),
        folded: Table::new(),
        split: Set::new(),
        lost_at_once: Set::new(),
        delayed: Set::new(),
        commits: run.commits().iter().collect(),
        restart_delays: Vec::new(),
        bars: Vec::new(),
        statuses: vec![Vec::new(); run.names().nodes.len()],
        woken: if crowd { woken(run) } else { Vec::new() },
        shared: Vec::new(),
    };
    plot.signs();
    plot.results();
    plot.conclusions();
    plot.deleted_entries();
    follow_the_account(&mut plot, horizon);
    plot.tell_restart_delays();
    plot.keys(horizon);
    plot.bars_after_a_failover(horizon);
    plot.row_lock(horizon);
    plot.other_bars();
    plot.stored_values();
    if crowd {
        plot.crowd_counts();
    }
    plot.faults();
    plot.told_events();
    plot.part_effects();
    plot.tell_stall();
    sort_by_key(&mut plot.notes, |note| (note.at, note.event, note.bearing == Bearing::Explains));
    sort_by_key(&mut plot.bars, |bar| bar.from);
    // The last calls before the horizon need their replies.
    let placed = rows::rows(&plot, horizon.plus(plot.slow).plus(plot.slow));
    (plot.rows, plot.split, plot.lost_at_once) = (placed.rows, placed.split, placed.lost_at_once);
    plot.fold_repeats();
    plot.rows.retain(|row| row.opens.at <= horizon);
    plot.bars.retain(|bar| bar.from.at <= horizon);
    plot
}

/// Takes bars and statuses from the account, at each moment at which they can change.
fn follow_the_account(plot: &mut Plot, horizon: Micros) {
    let run = plot.run;
    let mut account = Account::at(run, Moment::default());
    let (mut open, mut said) = (Vec::new(), statuses::Said::new(plot));
    let mut look = |moment| {
        account.advance(moment);
        plot.update_bars(&account, &mut open);
        plot.update_restart_delays(&account);
        plot.update_statuses(&account, &mut said);
    };
    look(Moment::default());
    for (index, event) in (0..).zip(&run.record.events).take_while(|own| own.1.at <= horizon) {
        let is_traffic = matches!(event.what, What::Deliver(_) | What::Send(_, None))
            || matches!(event.note(), Some(Testimony::Decline(..) | Testimony::Decide(..)));
        if !is_traffic {
            look(Moment::of_event(run, index));
        }
        // A lease also runs out on a server that cannot report it.
        let next = run.record.events.get(index as usize + 1).map_or(run.end, |next| next.at);
        if event.at < next {
            let change = Moment { event: Some(index), at: next }.last_change(run);
            if event.at < change.at && change.at < next {
                look(change);
            }
        }
    }
}
