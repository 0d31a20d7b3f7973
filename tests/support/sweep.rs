//! Samples for the tests that try one property on many inputs.

use std::env;

/// The part of its inputs that a long test tries: a fixed sample, or all with `SWARM_PLAN_SWEEP=all`.
///
/// A test that compares each input with its own expected result does not take a sample.
#[derive(Clone, Copy)]
pub struct Sweep {
    step: usize,
}

impl Sweep {
    /// Creates a sweep whose sample in the gate has one of every `step` inputs. A plain `cargo test` tries half of those.
    pub fn one_in(step: usize) -> Self {
        match env::var("SWARM_PLAN_SWEEP").unwrap_or_default().as_str() {
            "" => Self { step: 2 * step },
            "cases" => Self { step },
            "all" => Self { step: 1 },
            other => panic!("SWARM_PLAN_SWEEP is `{other}`; use `all` or `cases`, or unset it"),
        }
    }

    /// Returns the inputs to try.
    pub fn of<I: IntoIterator>(self, inputs: I) -> impl Iterator<Item = I::Item> {
        inputs.into_iter().step_by(self.step)
    }

    /// Like [`Self::of`], for an inner loop. Each `round` of the outer loop tries other inputs.
    pub fn in_round<I: IntoIterator>(
        self,
        round: usize,
        inputs: I,
    ) -> impl Iterator<Item = I::Item> {
        self.of(inputs.into_iter().skip(round % self.step))
    }

    /// Scales a count that the whole sweep must exceed to show that it tests something. Inputs differ in
    /// size, so a sample needs only half of its share.
    pub fn share(self, whole: usize) -> usize {
        if self.step == 1 { whole } else { whole / self.step / 2 }
    }
}
