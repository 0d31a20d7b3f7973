//! Finds the running images that a default replaces only because the job lacks a variable, as `latest` does in
//! `app:${TAG:-latest}`.

use std::collections::BTreeSet;

use swarm_plan_core::image::build::tag_of;
use swarm_plan_core::plan::diff::{Change, Diff, Outcome};
use swarm_plan_core::source::Sources;
use swarm_plan_core::stack::VariableUse;
use swarm_plan_core::swarm::convert::IMAGE_LABEL;
use swarm_plan_core::value::interpolation;

use crate::analysis::PreparedDeploy;
use crate::analysis::emptied_secrets::emptied_variables;
use crate::analysis::history::ImageSource;
use crate::behavior::manual_change::{IMAGE_PATH, is_same_image};
use crate::behavior::revert::Reverts;
use crate::rules::framework::change::LostImageVariable;

/// Returns the variables that gave a running service its image, or may have, and that this deploy lacks. With
/// `image: app:${TAG:-latest}` and no `TAG`, the deploy would replace the running `app:1.4` with `app:latest`.
pub(super) fn find(
    prepared: &PreparedDeploy,
    diff: &Diff,
    reverts: &Reverts,
    sources: &Sources,
) -> Vec<LostImageVariable> {
    // Only the Git history shows whether the running tag came from a variable or from an earlier default, and only a
    // real swarm has a running tag.
    let Some(history) = prepared.context.history else { return Vec::new() };
    if !diff.running.is_real_swarm() {
        return Vec::new();
    }
    let with_defaults = image_variables_without_value(prepared);
    if with_defaults.is_empty() {
        return Vec::new();
    }

    let environment = prepared.context.request.environment;
    // With `--strict` or in CI, this run is taken to have the variables of the deploy, so no later step sets them.
    let is_in_deploy_job = environment.unknown().is_strict || environment.contains_key("CI");

    let mut lost = Vec::new();
    for change in diff.changes() {
        let Some(key) = &change.key else { continue };
        let Some([running, new]) = replaced_release(change, diff) else { continue };

        // The path of each use is `services`, the key of the service, and `image`.
        let mut uses: Vec<_> = with_defaults.iter().filter(|it| it.path[1] == *key).collect();
        // Nothing is lost if the running image already has the default in that place.
        uses.retain(|it| !has_default_of(it, running, sources));

        let names: BTreeSet<String> = uses.iter().map(|it| it.name.clone()).collect();
        if names.is_empty() {
            continue;
        }
        let is_certain = match history.source_of_image(key, running, &names) {
            // No commit has the running image, so a variable supplied it. That is uncertain if the service is newer
            // than the files, because the clone can lack the commit that has raised the default.
            ImageSource::Variable => !reverts.is_stale(key),
            // The history cannot tell. A default that is not a later version suggests a lost variable.
            ImageSource::Unknown if !is_upgrade(running, new) => false,
            // The default has probably been raised, or a commit gives the running image without the variables.
            ImageSource::Unknown | ImageSource::Commit => continue,
        };
        lost.extend(uses.into_iter().map(|it| LostImageVariable {
            used: VariableUse::clone(it),
            service: key.clone(),
            running_image: running.to_owned(),
            is_certain,
            is_in_deploy_job,
        }));
    }
    lost
}

/// Whether the `new` image is a later version of the same form as the `running` one, as after an edit of its default from
/// `2.4` to `2.5`. The default of a variable that a job sets is rarely ahead of what the job deploys.
fn is_upgrade(running: &str, new: &str) -> bool {
    let [running, new] = [running, new].map(tag_of);
    let form = |tag: &str| tag.replace(|it: char| it.is_ascii_digit(), "");
    let numbers = |tag: &str| -> Vec<u64> {
        tag.split(|it: char| !it.is_ascii_digit()).filter_map(|it| it.parse().ok()).collect()
    };
    form(running) == form(new) && numbers(running) < numbers(new)
}

/// Returns the uses of variables in images that take their defaults, unless the deploy may still set them.
fn image_variables_without_value<'a>(prepared: &'a PreparedDeploy) -> Vec<&'a VariableUse> {
    let PreparedDeploy { stack, context, .. } = prepared;
    let emptied = emptied_variables(stack, context);
    let is_in_image = |used: &VariableUse| matches!(&used.path[..], [section, _, key] if section == "services" && key == "image");
    let has_no_value = |used: &VariableUse| {
        let is_unset = !used.is_set && !context.request.environment.given().holds(&used.name);
        is_unset || emptied.contains(&used.name)
    };
    stack
        .variables
        .iter()
        .filter(|it| it.has_default && is_in_image(it) && has_no_value(it))
        .collect()
}

/// Returns the image that the last deploy gave a service, if it still runs, and the one that this `change` replaces it with.
fn replaced_release<'a>(change: &Change, diff: &'a Diff) -> Option<[&'a str; 2]> {
    change.fields.iter().find(|it| it.path == IMAGE_PATH && it.outcome != Outcome::Unknown)?;
    let running = &diff.running.service(&change.name)?.spec;
    let deployed = running.labels.get(IMAGE_LABEL)?;
    let new = diff.specs.services.get(change.key.as_ref()?)?.labels.get(IMAGE_LABEL)?;

    let was_set_by_hand = !is_same_image(deployed, &running.task_template.container_spec.image);
    (deployed != new && !was_set_by_hand).then_some([deployed, new])
}

/// Whether the `running` image has the default of a variable in its place, as `docker.io/app:1.4` has for the first in
/// `${REGISTRY:-docker.io}/app:${TAG:-latest}`. The characters before and after the variable mark that place.
fn has_default_of(used: &VariableUse, running: &str, sources: &Sources) -> bool {
    let text = &sources.get(used.span.source).text;
    let expression = text.get(used.span.range()).unwrap_or_default();
    let Ok(default) = interpolation::substitute(expression, &|_| None).result else { return false };

    // A space stands for either end of the image. Beside another variable, any character fits.
    let marker = |neighbor: Option<char>, of_variable: char| match neighbor {
        Some(it) if it == of_variable => String::new(),
        Some(it) if it.is_ascii_alphanumeric() || "/:@._-".contains(it) => it.to_string(),
        _ => " ".to_owned(),
    };
    let before = marker(text.get(..used.span.start()).and_then(|it| it.chars().next_back()), '}');
    let after = marker(text.get(used.span.end()..).and_then(|it| it.chars().next()), '$');
    format!(" {running} ").contains(&format!("{before}{default}{after}"))
}
