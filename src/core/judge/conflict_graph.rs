//! The order that conflicts give to sections, and its cycles. Sections go by their index.

/// A set of sections.
#[derive(Clone, Default, Debug)]
pub(super) struct SectionSet(Vec<u64>);

impl SectionSet {
    pub fn set(&mut self, index: usize) {
        if self.0.len() <= index / 64 {
            self.0.resize(index / 64 + 1, 0);
        }
        self.0[index / 64] |= 1 << (index % 64);
    }

    pub fn unset(&mut self, index: usize) {
        if let Some(word) = self.0.get_mut(index / 64) {
            *word &= !(1 << (index % 64));
        }
    }

    pub fn has(&self, index: usize) -> bool {
        self.0.get(index / 64).is_some_and(|word| word >> (index % 64) & 1 == 1)
    }

    /// Adds the members of `more`, and tells each new one in ascending order.
    fn absorb(&mut self, more: &SectionSet, on_new: &mut dyn FnMut(usize)) {
        self.0.resize(self.0.len().max(more.0.len()), 0);
        for (index, (own, more)) in self.0.iter_mut().zip(&more.0).enumerate() {
            let mut new = more & !*own;
            while new != 0 {
                *own |= new;
                on_new(index * 64 + new.trailing_zeros() as usize);
                new &= new - 1;
            }
        }
    }
}

#[derive(Clone, Default, Debug)]
struct Node {
    before: SectionSet,
    /// A new section follows nearly all older ones, and telling each of them would take quadratic
    /// time. So this set is complete only below the index `known`, until a search needs it.
    after: SectionSet,
    known: usize,
}

#[derive(Clone, Default, Debug)]
pub(super) struct ConflictGraph(Vec<Node>);

impl ConflictGraph {
    /// Puts `me` after the `earlier` sections and before the `later` ones. A new section has the next
    /// index. Returns a cycle through one of the new edges, starting at `me`.
    pub fn order(
        &mut self,
        me: usize,
        mut earlier: SectionSet,
        later: &[usize],
    ) -> Option<Vec<usize>> {
        earlier.unset(me);
        if me == self.0.len() {
            self.0.push(Node { before: earlier.clone(), known: me, ..Node::default() });
        } else {
            let mut before = std::mem::take(&mut self.0[me].before);
            before.absorb(&std::mem::take(&mut earlier), &mut |other| {
                self.0[other].after.set(me);
                earlier.set(other);
            });
            self.0[me].before = before;
        }
        let mut outward = SectionSet::default();
        for &other in later {
            if other != me && !self.0[other].before.has(me) {
                outward.set(other);
                self.0[me].after.set(other);
                self.0[other].before.set(me);
            }
        }
        // A section without successors, as in any serial run, needs no search.
        if earlier.0.is_empty() && outward.0.is_empty() || self.after(me).0.is_empty() {
            return None;
        }
        let around = self.around(me);
        let edges = around.iter().flat_map(|&other| [(other, me), (me, other)]);
        let (from, to) = edges.filter(|(from, to)| earlier.has(*from) || outward.has(*to)).min()?;
        let mut path = self.path(to, from)?;
        path.rotate_right(usize::from(from == me));
        Some(path)
    }

    /// All successors of a section.
    fn after(&mut self, section: usize) -> &SectionSet {
        for other in self.0[section].known..self.0.len() {
            if self.0[other].before.has(section) {
                self.0[section].after.set(other);
            }
        }
        self.0[section].known = self.0.len();
        &self.0[section].after
    }

    /// The sections that share a cycle with `me`. They come after it, and also before it.
    fn around(&mut self, me: usize) -> Vec<usize> {
        let (mut later, mut open) = (SectionSet(vec![0; self.0.len().div_ceil(64)]), vec![me]);
        while let Some(here) = open.pop() {
            later.absorb(self.after(here), &mut |next| open.push(next));
        }
        let mut skipped = SectionSet(later.0.iter().map(|word| !word).collect());
        let (mut around, mut open) = (Vec::new(), vec![me]);
        while let Some(here) = open.pop() {
            around.push(here);
            skipped.absorb(&self.0[here].before, &mut |next| open.push(next));
        }
        around
    }

    /// A shortest path from one section to another, both ends included.
    fn path(&mut self, from: usize, to: usize) -> Option<Vec<usize>> {
        let mut seen = SectionSet::default();
        seen.set(from);
        // Each section in the order of discovery, with the place of the one that led to it.
        let (mut found, mut place) = (vec![(from, 0)], 0);
        while !self.0[to].before.has(found.get(place)?.0) {
            seen.absorb(self.after(found[place].0), &mut |next| found.push((next, place)));
            place += 1;
        }
        let mut path = vec![to, found[place].0];
        while place > 0 {
            place = found[place].1;
            path.push(found[place].0);
        }
        path.reverse();
        Some(path)
    }
}
