//! Assertions about the faults of a run. A task uses them to rule out what its goal forbids.

use lockscope_core::run::{Edit, EditTarget, FAULTS, Names, Run};
use lockscope_core::sim::{LineError, Micros, ProcId, Scanner, instead};

/// The word that stands for every kind of fault.
const ANY: &str = "faults";

/// Faults that must not happen: `without pause freeze on client-a`.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Without {
    kinds: Vec<&'static str>,
    /// The nodes to spare. If there are none, the faults must not happen anywhere.
    nodes: Vec<String>,
}

impl Without {
    /// Parses what follows the word `without`.
    pub fn scan(s: &mut Scanner<'_>, names: &Names) -> Result<Without, LineError> {
        let known = || FAULTS.iter().map(|fault| fault.word).chain([ANY]);
        let (mut kinds, mut nodes) = (Vec::new(), Vec::new());
        while kinds.is_empty() || !["", "on"].contains(&s.peek_text()) {
            let token = s.take("a kind of fault such as `pause`")?;
            let word = if token.text == "crash" { "kill" } else { token.text };
            let Some(kind) = known().find(|kind| *kind == word) else {
                let known = instead(token.text, "kinds", known());
                return Err(s.wrong(token, format!("no kind of fault `{}`{known}", token.text)));
            };
            kinds.push(kind);
        }
        if s.accept("on") {
            while nodes.is_empty() || s.peek().is_some() {
                nodes.push(names.node(scan_node(s, names)?).id.clone());
            }
        }
        Ok(Without { kinds, nodes })
    }

    /// The first edit that breaks the restriction.
    pub fn broken_by<'r>(&self, run: &'r Run) -> Option<&'r Edit> {
        applied(run).find(|edit| self.forbids(edit))
    }

    pub fn forbids_settings(&self) -> bool {
        self.kinds.contains(&"set") && self.nodes.is_empty()
    }

    fn forbids(&self, edit: &Edit) -> bool {
        let named = self.kinds.contains(&edit.fault.word);
        let spared = |id: &str| self.nodes.iter().any(|node| node == id);
        // A node is well even if its network is not, so `faults` does not cover its links.
        let hits = match &edit.target {
            EditTarget::Node(node) | EditTarget::Task(node, _) => spared(node),
            EditTarget::Message(from, to, _) => named && (spared(from) || spared(to)),
            EditTarget::Links(ways) => {
                named && ways.pairs().iter().any(|(from, to)| spared(from) || spared(to))
            }
            EditTarget::Setting(_) => false,
        };
        (named || edit.fault.is_fault && self.kinds.contains(&ANY))
            && (hits || self.nodes.is_empty())
    }
}

/// Parses the id of a node.
pub fn scan_node(s: &mut Scanner<'_>, names: &Names) -> Result<ProcId, LineError> {
    let token = s.take("the id of a node")?;
    names.find(token.text).ok_or_else(|| {
        let known = instead(token.text, "nodes", names.nodes.iter().map(|n| n.id.as_str()));
        s.wrong(token, format!("no node `{}`{known}", token.text))
    })
}

/// How many of a run's edits are faults.
pub fn fault_count(run: &Run) -> usize {
    run.compiled.edits.iter().filter(|edit| edit.fault.is_fault).count()
}

/// The total length of all stops. Unlike the metric `paused_us`, it includes paused tasks.
pub fn pause_length(run: &Run) -> Micros {
    let stops = applied(run).filter(|edit| edit.is_stop());
    stops.filter_map(|edit| edit.lasts).fold(Micros::ZERO, Micros::plus)
}

/// The edits that took effect.
fn applied(run: &Run) -> impl Iterator<Item = &Edit> {
    let edits = run.compiled.edits.iter().enumerate();
    edits.filter(|(index, _)| !run.unused_edits.contains(index)).map(|(_, edit)| edit)
}
