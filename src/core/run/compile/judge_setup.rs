//! Derives the judge's configuration from a scenario's data, conditions and programs.

use super::conditions::Conditions;
use super::constants::constant_subject;
use super::programs::Programs;
use crate::judge::{Ask, CellId, Duty, Feed, RowId, Setup, Targets, Work};
use crate::sim::{Instr, Line, ProcId, Task, Trigger, length_at};
use crate::systems::{
    JobSubject, Op, OwnOp, Source, System, Vocabulary, Ways, cells_read_twice, declared_locks,
    is_avoidable, is_poll, is_repeated_work, lock_tables, reachable, round_openers, target,
    unserved_locks, writes_after_spawn,
};

/// Builds the judge's configuration.
pub(super) fn setup(
    system: &dyn System,
    initial: &[(CellId, i64)],
    conditions: Conditions,
    vocabulary: &Vocabulary,
    programs: &Programs,
) -> Setup {
    let is_job = |instr: &Instr<Op>| matches!(instr, Instr::Call(Op::Job { .. }));
    let writes = |instr: &Instr<Op>| is_job(instr) || target(instr) != Targets::NONE;
    let has_write = |task: &Task<Op>| task.lines.iter().any(|line| writes(&line.instr));
    let beyond_cells = |instr: &Instr<Op>| target(instr).without(Targets::CELLS) != Targets::NONE;
    let works = |instr: &Instr<Op>| {
        writes(instr) || matches!(instr, Instr::Work(_)) || ask(instr) == Some(Ask::Release)
    };
    let any =
        |is: &dyn Fn(&Instr<Op>) -> bool| !clients(programs, is, |tasks| tasks > 0).is_empty();
    let polls = any(&is_poll);
    let mut setup = Setup {
        cells: initial.iter().map(|c| c.1).collect(),
        invariant: conditions.invariant,
        final_condition: conditions.at_end,
        measures: conditions.measures,
        jobs: polls || any(&is_job) || any(&beyond_cells),
        renews: any(&|instr| ask(instr) == Some(Ask::Renew)),
        alone: clients(programs, &takes, |tasks| tasks == 1),
        tokens: any(&takes),
        polls,
        consumers: clients(programs, &is_poll, |tasks| tasks > 0),
        namers: clients(programs, &is_job, |tasks| tasks > 0),
        writers: clients(programs, &writes, |tasks| tasks > 0),
        idlers: clients(programs, &works, |tasks| tasks == 0),
        lock_tables: programs.iter().flat_map(|(tasks, _)| lock_tables(tasks)).collect(),
        unserved_locks: programs.iter().flat_map(|(tasks, _)| unserved_locks(tasks)).collect(),
        declarers: clients_with(programs, |tasks| !declared_locks(tasks).is_empty()),
        single_task: clients_with(programs, |tasks| tasks.len() == 1),
        hears: system.hearing(),
        ..Setup::default()
    };
    for (table, spec) in (0..).zip(&vocabulary.stored.tables) {
        for row in &spec.rows {
            setup.rows.insert(RowId { table, id: row[0] }, row.clone());
        }
    }
    let takers = clients(programs, &takes, |tasks| tasks > 0);
    for (client, (tasks, _)) in (0..).map(ProcId).zip(programs) {
        for (index, task) in (0..).zip(tasks.iter()).filter(|task| !task.1.trigger.is_notice()) {
            for access in round_openers(task, tasks, takers.contains(&client)) {
                setup.openers.push((client, index, access));
            }
            setup
                .read_twice
                .extend(cells_read_twice(&task.lines).into_iter().map(|cell| (client, cell)));
            let parent = match task.trigger {
                Trigger::Spawn { task: by, .. } => Some((by as u16, &tasks[by])),
                _ => None,
            };
            if let Some((by, parent)) = parent.filter(|_| has_write(task) && can_end(&task.lines)) {
                let writes_later = writes_after_spawn(&parent.lines, index.into());
                setup.workers.insert((client, index), (by, writes_later));
            }
            // A job that is spawned for a message is owed only with that message.
            if !parent.is_some_and(|(_, parent)| spawns_after_poll(&parent.lines, index)) {
                add_jobs(&mut setup, client, &task.lines, tasks);
            }
            add_loops(&mut setup, client, &task.lines);
            if !setup.namers.contains(&client) {
                add_unnamed_feed(&mut setup, client, &task.lines);
            }
        }
    }
    // Another kind of client may be meant to take over.
    if takers.iter().any(|client| !setup.leaders.contains(client)) {
        setup.leaders.clear();
    }
    setup
}

/// A task that cannot end, such as a heartbeat, is there for no single message.
fn can_end(lines: &[Line<Op>]) -> bool {
    let is_end =
        |pc: usize| lines.get(pc).is_none_or(|line| matches!(line.instr, Instr::Stop(None)));
    reachable(lines, 0, Ways::Successful).into_iter().any(is_end)
}

fn spawns_after_poll(lines: &[Line<Op>], task: u16) -> bool {
    let polls = (0..lines.len()).filter(|pc| is_poll(&lines[*pc].instr));
    let mut later =
        polls.flat_map(|pc| reachable(lines, pc, Ways::All)).filter_map(|pc| lines.get(pc));
    later.any(|line| matches!(line.instr, Instr::Spawn(which) if which == usize::from(task)))
}

/// Finds the jobs that a task reaches if its calls succeed, and where each gets its subjects.
fn add_jobs(setup: &mut Setup, client: ProcId, lines: &[Line<Op>], tasks: &[Task<Op>]) {
    let from = |pc| reachable(lines, pc, Ways::Successful);
    let usual = from(0);
    for &pc in &usual {
        let Some(Instr::Call(Op::Job { name: job, subject, .. })) = lines.get(pc).map(|l| &l.instr)
        else {
            continue;
        };
        let sources = usual.iter().filter_map(|at| Some((*at, source(&lines.get(*at)?.instr)?)));
        let leading = sources.filter(|(at, _)| *at < pc && from(*at).contains(&pc));
        match leading.min_by_key(|(at, _)| (!from(pc).contains(at), *at)) {
            Some((at, Source::Table(table, filter))) => {
                let (filter, loops) = (filter.clone(), from(pc).contains(&at));
                setup.feeds.push(Feed { client, job: *job, table: *table, filter, loops });
            }
            Some((_, Source::Queue)) => {}
            None => {
                let period =
                    if let JobSubject::Period(span) = subject { Some(*span) } else { None };
                let is_certain = !is_avoidable(lines, pc);
                let subject = constant_subject(subject, tasks);
                let branches = |at: &usize| {
                    lines.get(*at).is_some_and(|line| matches!(line.instr, Instr::If(..)))
                };
                let is_on_demand = period.is_none()
                    && is_repeated_work(lines, pc)
                    && from(pc).iter().any(branches);
                setup.duties.push(Duty {
                    client,
                    job: *job,
                    subject,
                    is_certain,
                    is_on_demand,
                    period,
                });
            }
        }
    }
}

/// A loop that picks a matching row and then writes works through a queue, even without a `job`.
fn add_unnamed_feed(setup: &mut Setup, client: ProcId, lines: &[Line<Op>]) {
    for pc in reachable(lines, 0, Ways::Successful) {
        let Some(Source::Table(table, filter)) = lines.get(pc).and_then(|line| source(&line.instr))
        else {
            continue;
        };
        let round = reachable(lines, pc + 1, Ways::Successful);
        let writes = round.iter().filter_map(|pc| lines.get(*pc)).map(|line| target(&line.instr));
        let writes = writes.fold(Targets::NONE, Targets::with);
        let moves_on =
            writes.meets(Targets::table(*table)) || filter.is_some() && writes != Targets::NONE;
        if round.contains(&pc) && moves_on {
            let (job, table, filter) = (Work::UNNAMED, *table, filter.clone());
            return setup.feeds.push(Feed { client, job, table, filter, loops: true });
        }
    }
}

/// Notes how long a task sleeps in a loop that does work, and whether it does so as a leader.
fn add_loops(setup: &mut Setup, client: ProcId, lines: &[Line<Op>]) {
    let usual = reachable(lines, 0, Ways::Successful);
    let Some(&pc) = usual.iter().find(|pc| is_repeated_work(lines, **pc)) else { return };
    let round = reachable(lines, pc + 1, Ways::Successful);
    let locks = usual.iter().filter_map(|pc| lines.get(*pc)).any(|line| takes(&line.instr));
    let rest = setup.rests.entry(client).or_default();
    let locals = first_values(lines);
    for &pc in &round {
        if let Some(Instr::Sleep(span)) = lines.get(pc).map(|line| &line.instr) {
            *rest = rest.plus(length_at(lines, pc, *span, &locals));
        }
    }
    if !round.contains(&lines.len()) && locks && !setup.polls {
        setup.leaders.push(client);
    }
}

fn source(instr: &Instr<Op>) -> Option<&Source> {
    let Instr::Call(Op::Own(_, own)) = instr else { return None };
    own.role.takes.as_ref()
}

fn ask(instr: &Instr<Op>) -> Option<Ask> {
    match instr {
        Instr::Call(Op::Renew { .. }) => Some(Ask::Renew),
        Instr::Call(Op::Release { .. }) => Some(Ask::Release),
        Instr::Call(Op::Own(_, own)) => own.role.ask,
        _ => None,
    }
}

fn takes(instr: &Instr<Op>) -> bool {
    matches!(
        instr,
        Instr::Call(
            Op::Acquire { .. } | Op::Step { .. } | Op::Own(_, OwnOp { acquires: true, .. })
        )
    )
}

/// The nodes in which the number of tasks with such a line fits.
fn clients(
    programs: &Programs,
    is: &dyn Fn(&Instr<Op>) -> bool,
    fits: fn(usize) -> bool,
) -> Vec<ProcId> {
    let has = |task: &&Task<Op>| task.lines.iter().any(|line| is(&line.instr));
    clients_with(programs, |tasks| fits(tasks.iter().filter(has).count()))
}

fn clients_with(programs: &Programs, fits: impl Fn(&[Task<Op>]) -> bool) -> Vec<ProcId> {
    let all = (0..).map(ProcId).zip(programs);
    all.filter(|(_, (tasks, _))| fits(tasks)).map(|c| c.0).collect()
}

/// The locals after each assignment has run once, with the greatest random numbers. They estimate
/// the length of a computed `sleep`.
fn first_values(lines: &[Line<Op>]) -> Vec<i64> {
    let mut locals = Vec::new();
    for line in lines {
        if let Instr::Let(place, expr) = &line.instr {
            locals.resize(locals.len().max(place + 1), 0);
            locals[*place] = expr.eval_without_luck(&locals);
        }
    }
    locals
}
