//! Keeps a renamed image from making old conflicts between stacks look new.
//!
//! Two stacks with the same services and images are taken for copies that run on different swarms. If a change renames
//! an image in one of them, their ports and routes start to conflict, although nobody edited those. So the base makes
//! that guess with today's images.

use swarm_plan_core::parallel::in_parallel;
use swarm_plan_core::stack::model::text;

use crate::change::ChangeProximity;
use crate::change::base::{ChangeBase, Predecessor};
use crate::deploy::footprint::{Footprint, LoadPurpose};
use crate::deploy::report::StacksToCheck;

/// Tells each stack of the `base` that the change edits which images its services have today.
pub(super) fn share_with_base(
    base: &mut ChangeBase,
    today: &StacksToCheck,
    relations: &[ChangeProximity],
) {
    if today.chosen.len() + today.others.len() < 2 {
        return;
    }

    let touched =
        (0..relations.len()).filter(|index| relations[*index] == ChangeProximity::Touched);
    let stacks = in_parallel(touched.collect(), |index: usize| {
        let (footprint, _) =
            Footprint::load(&today.chosen[index], LoadPurpose::FootprintOnly, &today.workspace);
        (index, footprint.stack)
    });

    for (index, stack) in stacks {
        if let Some(Predecessor::SameStack(old)) = base.predecessors.get(index) {
            let services = stack.services.iter().map(|it| &it.service);
            let images =
                services.map(|it| (it.name.value.clone(), text(it.image.as_ref()).to_owned()));
            base.stacks.chosen[*old].swarm.later_images = images.collect();
        }
    }
}
