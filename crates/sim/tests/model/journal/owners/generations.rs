//! Trace F8: the start of a generation. A new generation first allocates its number. It then fences each
//! earlier generation from `fenced_below` on, by storing row 0 in all of that generation's fence buckets, and
//! raises `fenced_below`. Only then may it assign shards and read. A start may stop at any step while older
//! generations keep running. The model has two buckets instead of 16.

use super::super::Act;
use super::super::config::{Break, JournalModel};
use super::super::state::State;

impl JournalModel {
    pub fn generation(&self, e: u8) -> u8 {
        self.generations.get(usize::from(e)).copied().unwrap_or(0)
    }

    /// An owner's fence bucket. The owners of one generation alternate between the two buckets.
    fn bucket(&self, e: u8) -> u8 {
        (0..e).filter(|other| self.generation(*other) == self.generation(e)).count() as u8 % 2
    }

    pub fn is_same_generation(&self, e: u8, other: u8) -> bool {
        self.generation(e) == self.generation(other)
    }

    pub fn generation_acts(&self, s: &State, out: &mut Vec<Act>) {
        let last = self.generations.iter().max().copied().unwrap_or(0);
        for g in 1..=last {
            if s.generations.last_taken + 1 == g {
                out.push(Act::TakeGeneration(g));
            }
            if s.generations.last_taken < g {
                continue;
            }
            let fenced = s.generations.fenced & (1 << g) != 0;
            if !fenced {
                out.push(Act::FenceGenerations(g));
            }
            if s.generations.raised & (1 << g) == 0 && (fenced || self.has_break(Break::RaiseFirst)) {
                out.push(Act::RaiseFencedBelow(g));
            }
        }
    }

    pub fn generation_step(&self, s: &mut State, act: Act) {
        let generations = &mut s.generations;
        match act {
            Act::TakeGeneration(g) => {
                generations.last_taken = g;
                generations.read_fenced_below[usize::from(g)] = generations.fenced_below;
            }
            Act::FenceGenerations(g) => {
                let from = if self.has_break(Break::LastGeneration) {
                    g - 1
                } else {
                    generations.read_fenced_below[usize::from(g)]
                };
                for old in from..g {
                    generations.fenced_buckets[usize::from(old)] |=
                        if self.has_break(Break::OneBucket) { 0b01 } else { 0b11 };
                }
                generations.fenced |= 1 << g;
            }
            Act::RaiseFencedBelow(g) => {
                generations.raised |= 1 << g;
                // The compare-and-set fails if a later generation has been taken.
                if generations.last_taken == g {
                    generations.fenced_below = g;
                }
            }
            _ => {}
        }
    }

    /// Whether this owner's generation may assign shards.
    pub fn is_generation_ready(&self, s: &State, e: u8) -> bool {
        let g = self.generation(e);
        let both = s.generations.fenced & s.generations.raised & (1 << g) != 0;
        g == 0 || both || (self.grants_early() && s.generations.last_taken >= g)
    }

    fn grants_early(&self) -> bool {
        self.has_break(Break::GrantFirst) || self.has_break(Break::ReadFirst)
    }

    /// Mutation: whether this owner has read early, and must now wait for the fences.
    pub fn must_wait(&self, s: &State, e: u8) -> bool {
        let g = self.generation(e);
        self.has_break(Break::ReadFirst) && g > 0 && s.generations.fenced & (1 << g) == 0
    }

    /// Whether this owner's bucket has the fence of its whole generation.
    pub fn is_generation_fenced(&self, s: &State, e: u8) -> bool {
        s.generations.fenced_buckets[usize::from(self.generation(e))] & (1 << self.bucket(e)) != 0
    }
}
