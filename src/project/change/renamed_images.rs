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

/// Copies today's images of each edited stack to its version in the `base`, as `later_images`. `relations` has an entry
/// for each of `today`'s chosen stacks.
///
/// Two stacks with the same services and images can be taken for copies on different swarms, whose ports don't
/// conflict. Both sides must guess with the same images, or renaming an image would make such conflicts look new.
pub(super) fn share_with_base(
    base: &mut ChangeBase,
    today: &StacksToCheck,
    relations: &[ChangeProximity],
) {
    let has_several_stacks = today.chosen.len() + today.others.len() > 1;
    if !has_several_stacks {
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
        if let Some(Predecessor::SameStack(old_index)) = base.predecessors.get(index) {
            let services = stack.services.iter().map(|it| &it.service);
            let images =
                services.map(|it| (it.name.value.clone(), text(it.image.as_ref()).to_owned()));
            base.stacks.chosen[*old_index].swarm.later_images = images.collect();
        }
    }
}
