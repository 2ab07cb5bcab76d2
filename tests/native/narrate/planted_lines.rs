//! If one wrong line in a correct program ends in harm or a stall, the verdict's evidence has that line.

use lockscope_core::run::{Run, compile};
use lockscope_core::sim::Table;
use lockscope_core::systems::Registry;
use lockscope_narrate::{explained, result};

use super::lock_designs::{LOCKS, Lock, two_clients};
use crate::support::{Case, Draws, replaying, seeds, usual_or_full};

/// Lines that may be put anywhere, besides the design's own release.
fn extra_lines(lock: Lock) -> Vec<String> {
    let commands = [
        "DEL lock",
        "SET lock 7",
        "SETEX lock 900 5",
        "PERSIST lock",
        "PEXPIRE lock 100",
        "EXPIRE lock 9000",
    ];
    let own = match lock.system {
        "redis" => commands.map(String::from).to_vec(),
        "redlock" => commands.map(|command| format!("{command} on all")).to_vec(),
        "zookeeper" => {
            ["delete lock/0", "await", "create lock sequential"].map(String::from).to_vec()
        }
        "postgres" => {
            ["delete from guard", "insert into guard set id = 1"].map(String::from).to_vec()
        }
        _ => Vec::new(),
    };
    let release = lock.frees.rsplit("; ").next().unwrap_or_default();
    let anywhere = [release, "sleep 20m", "work 20m", "stop", "acquire"].map(String::from);
    own.into_iter().chain(anywhere).collect()
}

/// A part of a correct line, and what it may become.
const SLIPS: [(&str, &str); 14] = [
    ("acquire", "acquire shared"),
    ("if ok break", "if not ok break"),
    ("if ok break", "break"),
    (" NX", ""),
    (" NX", " XX"),
    ("PX 900000", "PX 300"),
    ("IFEQ id", "IFEQ 0"),
    ("votes >= 3", "votes >= 0"),
    ("votes >= 3", "votes > 5"),
    ("highest below", "lowest above"),
    ("if refused break", "if ok break"),
    ("lock/mine", "lock/9"),
    ("delete from guard", "delete from guard where id == 2"),
    ("work 1s", "sleep 20m"),
];

/// Changes or adds one line, and returns its index.
fn plant(lines: &mut Vec<String>, lock: Lock, draws: &mut Draws) -> usize {
    let slips = SLIPS.iter().flat_map(|slip| {
        let places = lines.iter().enumerate().filter(|(_, line)| line.contains(slip.0));
        places.map(move |(index, _)| (index, *slip))
    });
    let (slips, extras) = (Vec::from_iter(slips), extra_lines(lock));
    if draws.up_to(2) == 0 {
        let (index, (right, wrong)) = draws.pick(&slips);
        lines[index] = lines[index].replace(right, wrong);
        return index;
    }
    let index = draws.up_to(lines.len() as u64) as usize;
    lines.insert(index, extras[draws.up_to(extras.len() as u64 - 1) as usize].clone());
    index
}

/// A case with one wrong line, in one client's program or in both, and the index of that line.
pub fn planted_case(lock: Lock, draws: &mut Draws) -> Option<(Case, usize)> {
    let mut case = two_clients(lock, draws, |program| program).invariant("x == done");
    let mut lines = case.scenario.clients.get("client-a").unwrap().program.clone();
    let index = plant(&mut lines, lock, draws);
    let affected = draws.pick(&[&["client-a"][..], &["client-b"], &["client-a", "client-b"]]);
    for id in affected {
        case.scenario.clients.get_mut(id.to_owned())?.program.clone_from(&lines);
    }
    // Client B comes during Client A's work or after it.
    let start = format!("{}ms", draws.pick(&[100, 500, 3_000]) + draws.up_to(300));
    case.scenario.clients.get_mut("client-b")?.start = Some(start);
    compile(&case.scenario, &[], &Registry::standard()).ok()?;
    Some((case, index))
}

fn goes_wrong(run: &Run) -> bool {
    let bad = ["Lost update", "Inconsistent", "Wrong data", "No progress", "No client got"];
    let word = result(run).word;
    bad.iter().any(|start| word.starts_with(start))
}

#[test]
fn a_planted_line_is_shown_in_nine_of_ten_cases() {
    let mut counts: Table<(&str, &str), (u32, u32)> = Table::new();
    for seed in seeds(usual_or_full(80, 600)) {
        let mut draws = Draws::new(seed);
        for lock in LOCKS {
            let Some((case, index)) = planted_case(lock, &mut draws) else { continue };
            let run = case.run();
            if !goes_wrong(&run) {
                continue;
            }
            let (_, evidence) = explained(&run);
            let is_shown =
                evidence.rows.iter().any(|row| row.line.is_some_and(|line| line.index == index));
            let (named, all) = counts.entry((lock.system, lock.frees)).or_default();
            (*named, *all) = (*named + u32::from(is_shown), *all + 1);
            if !is_shown {
                println!(
                    "seed {seed}, {} lacks line {}:\n{}",
                    lock.system,
                    index + 1,
                    evidence.text()
                );
            }
        }
    }
    println!("{counts:?}");
    let is_enough = |(named, all): &(u32, u32)| *all >= 10 && 10 * named >= 9 * all;
    assert!(replaying() || counts.len() == LOCKS.len() && counts.values().all(is_enough));
}
