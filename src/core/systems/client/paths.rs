//! Follows a program's control flow, to tell the judge what a task means to do next.

use std::ops::Range;

use super::guards::sets;
use super::operations::{Declaration, Op};
use crate::judge::{Access, Ask, CellId, LockId, Retry, Targets};
use crate::sim::{Expr, Instr, Line, Outcome, Set, Task};
use crate::systems::writes_ahead::WritesAhead;
use crate::systems::{OwnOp, Source};

/// Which ways a walk takes at a branch.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Ways {
    /// Every call succeeds, no expression holds, and each loop ends after this round.
    Usual,
    /// Every call succeeds, and an expression can go either way.
    Successful,
    All,
}

/// The lines that a task can reach from `start`. With [`Ways::Usual`], they come in their order.
pub(crate) fn reachable(lines: &[Line<Op>], start: usize, ways: Ways) -> Vec<usize> {
    walk(lines, start, ways, &|_| false)
}

/// The instructions that a task can reach without passing one for which `is_barrier` holds.
pub(crate) fn reachable_before<'l>(
    lines: &'l [Line<Op>],
    is_barrier: &dyn Fn(&Instr<Op>) -> bool,
) -> impl Iterator<Item = &'l Instr<Op>> + use<'l> {
    let stops = |pc: usize| lines.get(pc).is_none_or(|line| is_barrier(&line.instr));
    walk(lines, 0, Ways::All, &stops).into_iter().map(|pc| &lines[pc].instr)
}

/// Whether a task whose calls succeed can finish or idle without reaching this line.
pub(crate) fn is_avoidable(lines: &[Line<Op>], line: usize) -> bool {
    let others = walk(lines, 0, Ways::Successful, &|pc| pc == line);
    let leads_there = |pc: &usize| reachable(lines, *pc, Ways::Successful).contains(&line);
    !others.iter().all(leads_there)
}

/// Whether a task can write between spawning this one and its next `poll`.
pub(crate) fn writes_after_spawn(lines: &[Line<Op>], task: usize) -> bool {
    let stops = |pc: usize| lines.get(pc).is_none_or(|line| is_poll(&line.instr));
    let spawns =
        (0..lines.len()).filter(|pc| matches!(lines[*pc].instr, Instr::Spawn(t) if t == task));
    let mut later = spawns.flat_map(|pc| walk(lines, pc, Ways::All, &stops));
    later.any(|pc| target(&lines[pc].instr) != Targets::NONE)
}

pub(crate) fn is_poll(instr: &Instr<Op>) -> bool {
    matches!(instr, Instr::Call(Op::Own(_, own)) if matches!(own.role.takes, Some(Source::Queue)))
}

/// Whether a branch on a rejection leads to a line that takes a lock.
pub fn retries_after_rejection(lines: &[Line<Op>]) -> bool {
    let after_rejection = |(pc, line): (usize, &Line<Op>)| match line.instr {
        Instr::OnOutcome(Outcome::Rejected, negated, to) => Some(if negated { pc + 1 } else { to }),
        _ => None,
    };
    let starts = lines.iter().enumerate().filter_map(after_rejection);
    let reached = starts.flat_map(|start| reachable(lines, start, Ways::All));
    reached.filter_map(|pc| lock_change(&lines.get(pc)?.instr)).any(|(_, takes)| takes)
}

/// Whether a line does work, and a task whose calls succeed comes back to it.
pub(crate) fn is_repeated_work(lines: &[Line<Op>], pc: usize) -> bool {
    let works = lines.get(pc).is_some_and(|line| {
        matches!(line.instr, Instr::Work(_) | Instr::Call(Op::Job { .. }))
            || target(&line.instr) != Targets::NONE
    });
    works && reachable(lines, pc + 1, Ways::Successful).contains(&pc)
}

/// The accesses whose repetition begins a task's next round within one section.
pub(crate) fn round_openers(task: &Task<Op>, all: &[Task<Op>], takes_locks: bool) -> Vec<Access> {
    let (lines, mut only_writes) = (&task.lines, !takes_locks);
    for line in lines {
        match line.instr {
            // A transaction is one unit, whatever it repeats.
            Instr::Call(Op::Own("begin", _)) => return Vec::new(),
            Instr::Call(Op::Read { .. } | Op::Own(..)) => only_writes = false,
            _ => {}
        }
    }
    // A handler works in the section that it interrupts, and its undo is no new round.
    let is_in_handler = |own: &Access| {
        let has_it = |task: &Task<Op>| task.lines.iter().any(|line| access(line) == Some(*own));
        all.iter().any(|task| task.trigger.is_notice() && has_it(task))
    };
    let opener = |pc: usize| {
        access(&lines[pc])
            .filter(|own| (only_writes || opens_loop(lines, pc)) && !is_in_handler(own))
    };
    (0..lines.len()).filter_map(opener).collect()
}

/// Whether a line is a loop's first access to a cell, and no later line looks the same to the judge.
/// A loop that only waits for its section's next write is a part of that update.
fn opens_loop(lines: &[Line<Op>], pc: usize) -> bool {
    let ends = |at: usize| lines.get(at).is_none_or(|line| ends_section(&line.instr));
    let after = |at: usize| walk(lines, at + 1, Ways::Successful, &ends);
    let (round, own) = (after(pc), access(&lines[pc]));
    let is_rival = |&at: &usize| {
        access(&lines[at]).is_some_and(|other| at < pc || at > pc && Some(other) == own)
    };
    let mut writes = round.iter().filter(|at| target(&lines[**at].instr) != Targets::NONE);
    round.contains(&pc)
        && !round.iter().any(is_rival)
        && (writes.clone().next().is_none() || writes.any(|at| after(*at).contains(&pc)))
}

fn access(line: &Line<Op>) -> Option<Access> {
    match line.instr {
        Instr::Call(Op::Read { cell, .. }) => Some(Access::Read(cell)),
        Instr::Call(Op::Write { cell, .. }) => Some(Access::Write(cell)),
        _ => None,
    }
}

/// The result includes the end of the program, as the index after its last line.
fn walk(lines: &[Line<Op>], start: usize, ways: Ways, stops: &dyn Fn(usize) -> bool) -> Vec<usize> {
    let (mut found, mut open) = (Vec::new(), vec![start]);
    let mut seen = vec![false; lines.len() + 1];
    while let Some(pc) = open.pop() {
        if pc > lines.len() || stops(pc) || std::mem::replace(&mut seen[pc], true) {
            continue;
        }
        found.push(pc);
        let Some(line) = lines.get(pc) else { continue };
        let next = match line.instr {
            Instr::Goto(to) | Instr::Again(to) if ways == Ways::Usual && to <= pc => [None, None],
            Instr::Goto(to) | Instr::Again(to) => [Some(to), None],
            Instr::OnOutcome(.., to) if ways == Ways::All => [Some(pc + 1), Some(to)],
            Instr::OnOutcome(outcome, negated, to) if (outcome == Outcome::Ok) != negated => {
                [Some(to).filter(|to| ways != Ways::Usual || *to > pc), None]
            }
            Instr::If(_, to) if ways != Ways::Usual => [Some(pc + 1), Some(to)],
            // A loop's body runs at least once, so the loop is left only from its end.
            Instr::Break { end, .. } => [Some(end + 1), None],
            Instr::Stop(None) => [None, None],
            _ => [Some(pc + 1), None],
        };
        if let Instr::Again(head) = line.instr
            && matches!(lines[head].instr, Instr::Repeat { times, .. } if times != u32::MAX)
        {
            open.push(pc + 1);
        }
        open.extend(next.into_iter().flatten());
    }
    found
}

fn ends_section(instr: &Instr<Op>) -> bool {
    match instr {
        Instr::Call(Op::Own(_, own)) => own.ends_section,
        Instr::Call(op) => matches!(
            op,
            Op::Acquire { .. } | Op::Step { .. } | Op::Release { .. } | Op::Begin | Op::Abort
        ),
        Instr::Stop(_) => true,
        _ => false,
    }
}

/// The lock that an instruction takes (`true`) or gives back.
fn lock_change(instr: &Instr<Op>) -> Option<(LockId, bool)> {
    match instr {
        Instr::Call(Op::Acquire { lock, .. } | Op::Step { lock, .. }) => Some((*lock, true)),
        Instr::Call(Op::Release { lock }) => Some((*lock, false)),
        Instr::Call(Op::Own(_, own)) => match own.get() {
            Some(&Declaration::Locked(lock, ..)) => Some((lock, true)),
            Some(&Declaration::Unlocked(lock)) => Some((lock, false)),
            None => own.ends_section.then_some((own.role.key?.0, own.role.ask? == Ask::Acquire)),
        },
        _ => None,
    }
}

/// For each line, whether it ends the task's section. Taking or releasing a lock does not, while the
/// task is sure to hold another one.
fn section_ends(lines: &[Line<Op>]) -> Vec<bool> {
    let change = |pc: usize| lock_change(&lines.get(pc)?.instr);
    let mut ends = Vec::from_iter(lines.iter().map(|line| ends_section(&line.instr)));
    let locks = Set::from_iter((0..lines.len()).filter_map(change).map(|change| change.0));
    for &outer in locks.iter().filter(|_| locks.len() > 1) {
        let releases = (0..lines.len()).filter(|pc| change(*pc) == Some((outer, false)));
        let until_taken =
            |start| walk(lines, start, Ways::Successful, &|pc| change(pc) == Some((outer, true)));
        let free = Vec::from_iter(releases.chain([0]).flat_map(until_taken));
        for (pc, ends) in ends.iter_mut().enumerate() {
            *ends &= change(pc).is_none_or(|change| change.0 == outer) || free.contains(&pc);
        }
    }
    ends
}

/// The locals into which a line reads.
fn read_targets(line: &Line<Op>) -> &[usize] {
    match &line.instr {
        Instr::Call(Op::Read { place, .. }) => std::slice::from_ref(place),
        Instr::Call(Op::Own(_, own)) if own.role.writes == Targets::NONE => &own.sets,
        _ => &[],
    }
}

/// The next line that reads into the same locals as this one.
fn next_read(lines: &[Line<Op>], pc: usize) -> Option<usize> {
    let own = read_targets(&lines[pc]).first();
    (pc + 1..lines.len()).find(|at| read_targets(&lines[*at]).first() == own)
}

/// Whether the result of the first line's read can outlast the others, in a copy or in a write.
/// Otherwise a read into the same locals after them makes the task forget it.
fn is_kept(lines: &[Line<Op>]) -> bool {
    lines.iter().any(|line| {
        let is_result = |place| read_targets(&lines[0]).contains(&place);
        matches!(&line.instr, Instr::Let(_, value) if value.has_place(&is_result))
            || target(&line.instr) != Targets::NONE
    })
}

/// Whether a statement's result still matters after the task has read into the same locals again.
fn is_kept_statement(lines: &[Line<Op>], pc: usize) -> bool {
    let loops_back = |line: &Line<Op>| matches!(line.instr, Instr::Goto(to) | Instr::Again(to) | Instr::If(_, to) | Instr::OnOutcome(.., to) if to <= pc);
    let end_of_loop = || (pc..lines.len()).find(|at| loops_back(&lines[*at]));
    !read_targets(&lines[pc]).is_empty()
        && is_kept(&lines[pc..next_read(lines, pc).or_else(end_of_loop).unwrap_or(pc)])
}

/// The cells of which a task keeps one read's value while it makes another.
pub(crate) fn cells_read_twice(lines: &[Line<Op>]) -> Vec<CellId> {
    let read = |pc: usize| match lines[pc].instr {
        Instr::Call(Op::Read { cell, place, .. }) => Some((pc, cell, place)),
        _ => None,
    };
    let reads = Vec::from_iter((0..lines.len()).filter_map(read));
    let outlasts = |&&(pc, cell, place): &&(usize, CellId, usize)| {
        let mut later = reads.iter().filter(|other| other.0 > pc && other.1 == cell);
        later.any(|other| {
            other.2 != place || is_kept(&lines[pc..next_read(lines, pc).unwrap_or(pc)])
        })
    };
    reads.iter().filter(outlasts).map(|read| read.1).collect()
}

/// Whether a call with this outcome leads to a goal, on a way that does not first join that of a
/// success, or pass a line at which `stops` holds.
fn leads_to(
    lines: &[Line<Op>],
    (call, outcome): (usize, Outcome),
    is_goal: &dyn Fn(usize) -> bool,
    stops: &dyn Fn(usize) -> bool,
) -> bool {
    let instr = |at: usize| lines.get(at).map(|line| &line.instr);
    let is_call =
        |at| instr(at).is_none_or(|own| matches!(own, Instr::Call(op) if !op.is_declaration()));
    walk(lines, call + 1, Ways::All, &is_call).into_iter().any(|at| {
        let Some(&Instr::OnOutcome(tested, negated, to)) = instr(at) else { return false };
        let after = |outcome| if (tested == outcome) != negated { to } else { at + 1 };
        let is_over = |next| stops(next) && !is_goal(next) || next == after(Outcome::Ok);
        walk(lines, after(outcome), Ways::All, &is_over).into_iter().any(is_goal)
    })
}

/// Whether the rejection of a write to a cell can make that cell the section's next target.
fn retries_rejection(lines: &[Line<Op>], ends: &[bool], pc: usize) -> bool {
    let is_goal = |at: usize| lines.get(at).and_then(access) == access(&lines[pc]);
    let stops = |at: usize| {
        lines.get(at).is_none_or(|line| ends[at] || target(&line.instr) != Targets::NONE)
    };
    access(&lines[pc]).is_some() && leads_to(lines, (pc, Outcome::Rejected), &is_goal, &stops)
}

/// Whether a write without an answer leads back to itself. A write to a cell must read that cell
/// again on the way.
fn retry(lines: &[Line<Op>], pc: usize) -> Retry {
    let is_goal = |at: usize| match access(&lines[pc]) {
        Some(Access::Write(cell)) => lines.get(at).and_then(access) == Some(Access::Read(cell)),
        _ => at == pc,
    };
    let is_tested = |call| leads_to(lines, (call, Outcome::Timeout), &is_goal, &|at| at == pc);
    match is_tested(pc) || commit_of(lines, pc).is_some_and(is_tested) {
        false => Retry::Never,
        true if is_repeated_work(lines, pc) => Retry::OrNextRound,
        true => Retry::Surely,
    }
}

/// The `COMMIT` that ends the transaction of this line.
fn commit_of(lines: &[Line<Op>], pc: usize) -> Option<usize> {
    let is = |at: &usize, verb| matches!(&lines[*at].instr, Instr::Call(op) if op.verb() == verb);
    (pc..lines.len()).take_while(|at| !is(at, "begin")).find(|at| is(at, "commit"))
}

pub(crate) fn target(instr: &Instr<Op>) -> Targets {
    match instr {
        Instr::Call(Op::Write { .. }) => Targets::CELLS,
        Instr::Call(Op::Own(_, own)) if !own.role.is_on_lock => own.role.writes,
        _ => Targets::NONE,
    }
}

/// Marks each write and job with the writes that follow it.
///
/// The judge needs this to see that a crash between two writes tore the section. The mark also
/// tells whether a job takes effect through a write.
pub fn link_writes(tasks: &mut [Task<Op>]) {
    for index in 0..tasks.len() {
        let mut lines = std::mem::take(&mut tasks[index].lines);
        let others = || tasks.iter().flat_map(|task| &task.lines);
        link_task(&mut lines, &|local| others().any(|line| sets(line, local)));
        tasks[index].lines = lines;
    }
}

/// `is_shared` tells the locals that another task sets.
fn link_task(lines: &mut [Line<Op>], is_shared: &dyn Fn(usize) -> bool) {
    let (ends, polls) = (section_ends(lines), lines.iter().any(|line| is_poll(&line.instr)));
    let onward = Vec::from_iter((0..lines.len()).map(|pc| onward(lines, pc)));
    let writes = Vec::from_iter(lines.iter().map(|line| match line.instr {
        Instr::Spawn(_) if polls => Targets::TASK,
        _ => target(&line.instr),
    }));
    let written = |way: Vec<usize>| {
        way.into_iter()
            .filter_map(|at| writes.get(at))
            .fold(Targets::NONE, |all, one| all.with(*one))
    };
    for pc in 0..lines.len() {
        if matches!(&lines[pc].instr, Instr::Call(Op::Own(_, own)) if own.role.table.is_some()) {
            let is_kept = is_kept_statement(lines, pc);
            if let Instr::Call(Op::Own(_, own)) = &mut lines[pc].instr {
                own.role.is_kept = is_kept;
            }
        }
        let is_job = |at: usize| matches!(lines[at].instr, Instr::Call(Op::Job { .. }));
        let (mut ahead, is_over) =
            (WritesAhead::default(), |at: usize| ends.get(at) != Some(&false));
        if is_job(pc) {
            // A job that is named just before a transaction belongs to it.
            let (start, stops) = (after_begin(lines, pc + 1), |at| is_over(at) || is_job(at));
            let way = way_ahead(lines, &onward, start, &stops, &|_| None);
            ahead.targets.push(written(way).without(Targets::TASK));
        } else if target(&lines[pc].instr) != Targets::NONE {
            let fixed = fixed_tests(lines, pc, &is_over, is_shared);
            for truths in 0..1 << fixed.len() {
                let bit = |at| fixed.iter().position(|test| test.0 == at);
                let jumps = |at| Some(bit(at).is_some_and(|bit| truths >> bit & 1 == 1));
                ahead.targets.push(written(way_ahead(lines, &onward, pc + 1, &is_over, &jumps)));
            }
            ahead.tests.extend(fixed.into_iter().map(|test| test.1));
        } else {
            continue;
        }
        let later = written(reachable(lines, pc + 1, Ways::Usual));
        let (is_checked, again) = (is_checked(lines, pc), retry(lines, pc));
        let insists = retries_rejection(lines, &ends, pc);
        match &mut lines[pc].instr {
            Instr::Call(Op::Write { then, template, .. }) => {
                (*then, template.retry, template.retries_rejection) = (ahead, again, insists);
            }
            Instr::Call(Op::Job { writes, .. }) => *writes = ahead.targets != [Targets::NONE],
            Instr::Call(Op::Own(_, OwnOp { role, .. })) => {
                (role.then, role.later, role.is_checked, role.retry) =
                    (ahead, later, is_checked, again);
            }
            _ => {}
        }
    }
}

/// What a task has still to write in its section, if it has passed a branch on the lines since its
/// last write. At that write, the branch may have been open.
pub(super) fn writes_left(
    lines: &[Line<Op>],
    passed: Range<usize>,
    locals: &[i64],
) -> Option<Targets> {
    let pc = passed.end;
    lines.get(passed)?.iter().find(|line| matches!(line.instr, Instr::If(..)))?;
    let (ends, onward) =
        (section_ends(lines), Vec::from_iter((0..lines.len()).map(|at| onward(lines, at))));
    let is_over = |at: usize| ends.get(at) != Some(&false);
    // A call on the line before may still be under way. Any other line may end another branch.
    let is_after_call = matches!(lines[pc - 1].instr, Instr::Call(_)) || pc == lines.len();
    let fixed = fixed_tests(lines, pc - usize::from(is_after_call), &is_over, &|_| false);
    let jumps = |at| Some(fixed.iter().any(|(own, test)| *own == at && test.eval(locals) != 0));
    let way = way_ahead(lines, &onward, pc, &is_over, &jumps);
    Some(way.into_iter().fold(Targets::NONE, |all, at| all.with(target(&lines[at].instr))))
}

/// The first branches after a line that the locals at that line decide, with their conditions.
fn fixed_tests(
    lines: &[Line<Op>],
    pc: usize,
    stops: &dyn Fn(usize) -> bool,
    is_shared: &dyn Fn(usize) -> bool,
) -> Vec<(usize, Expr)> {
    let rest = walk(lines, pc, Ways::All, &|at| at != pc && stops(at));
    let varies = |local| is_shared(local) || rest.iter().any(|at| sets(&lines[*at], local));
    let fixed = (pc..lines.len()).filter_map(|at| match &lines[at].instr {
        Instr::If(test, _) if rest.contains(&at) && !test.has_place(&varies) => {
            Some((at, test.clone()))
        }
        _ => None,
    });
    fixed.take(WritesAhead::MOST_TESTS).collect()
}

/// The line after this one if every call succeeds, no expression holds, and each loop that can end does.
fn onward(lines: &[Line<Op>], pc: usize) -> Option<usize> {
    let to = match lines[pc].instr {
        Instr::Goto(to) | Instr::Again(to) => to,
        Instr::OnOutcome(outcome, negated, to) if (outcome == Outcome::Ok) != negated => to,
        Instr::Break { end, .. } => end + 1,
        _ => pc + 1,
    };
    let can_end = || reachable(lines, to, Ways::Successful).contains(&(pc + 1));
    if to > pc { Some(to) } else { can_end().then_some(pc + 1) }
}

/// The lines that follow by [`onward`] and by forward branches. A branch goes both ways unless `jumps`
/// decides it.
fn way_ahead(
    lines: &[Line<Op>],
    onward: &[Option<usize>],
    start: usize,
    stops: &dyn Fn(usize) -> bool,
    jumps: &dyn Fn(usize) -> Option<bool>,
) -> Vec<usize> {
    let (mut found, mut open) = (Vec::new(), vec![start]);
    while let Some(pc) = open.iter().copied().min() {
        open.retain(|at| *at != pc);
        if stops(pc) {
            continue;
        }
        found.push(pc);
        match (&lines[pc].instr, jumps(pc)) {
            (&Instr::If(_, to), Some(true)) if to > pc => open.push(to),
            (&Instr::If(_, to), None) if to > pc => open.extend([pc + 1, to]),
            _ => open.extend(onward[pc]),
        }
    }
    found
}

/// The line after a database's `BEGIN`, if that is the next call from `pc` on. Otherwise `pc` itself.
/// The word `begin` of other systems exists only to set what follows apart.
fn after_begin(lines: &[Line<Op>], pc: usize) -> usize {
    let acts = |at: &usize| matches!(lines[*at].instr, Instr::Call(_) | Instr::Work(_));
    let begins = |at: &usize| matches!(&lines[*at].instr, Instr::Call(op @ Op::Own(..)) if op.verb() == "begin");
    (pc..lines.len()).find(acts).filter(begins).map_or(pc, |at| at + 1)
}

/// Whether the program branches on a statement's success. A failed insert also fails the rest of its
/// transaction, so a branch on any of that counts.
fn is_checked(lines: &[Line<Op>], pc: usize) -> bool {
    let Instr::Call(Op::Own(verb, ref own)) = lines[pc].instr else { return false };
    // The locals that hold the statement's number of rows.
    let mut counts = Vec::from_iter(own.role.rowcount);
    let (mut is_last_call, mut is_checked_later, mut has_committed) = (true, false, false);
    for line in reachable(lines, pc + 1, Ways::Usual).into_iter().filter_map(|pc| lines.get(pc)) {
        let uses_count = |expr: &Expr| expr.has_place(&|local| counts.contains(&local));
        match line.instr {
            Instr::If(ref test, _) if uses_count(test) => return true,
            Instr::Let(local, ref value) if uses_count(value) => counts.push(local),
            _ => counts.retain(|local| !sets(line, *local)),
        }
        match line.instr {
            Instr::OnOutcome(outcome, ..) if !outcome.unknown() && is_last_call => return true,
            Instr::OnOutcome(outcome, ..) => is_checked_later |= !outcome.unknown(),
            Instr::Call(ref op) if op.is_declaration() => {}
            Instr::Call(ref op) if verb != "insert" || has_committed || op.verb() == "begin" => {
                break;
            }
            Instr::Call(ref op) => (is_last_call, has_committed) = (false, op.verb() == "commit"),
            _ => {}
        }
    }
    is_checked_later && has_committed
}
