//! Compares a whole swarm with the repository, and finds the revision that each differing service
//! was deployed from.

use std::collections::BTreeMap;

use swarm_plan_core::cluster::running::Running;
use swarm_plan_core::cluster::snapshot::Snapshot;
use swarm_plan_core::swarm::convert::NAMESPACE_LABEL;

use crate::analysis::not_checked::GapKind;
use crate::analysis::outcome::DeployStatus;

use crate::change::history::provenance;
use crate::cli::args::Global;
use crate::cli::diff::arguments::Arguments;
use crate::cli::diff::compare::{IfSame, StackDiffResult, compare};
use crate::cli::diff::pair::{OldSideSource, StackPair};
use crate::cli::error::Error;
use crate::cli::troubles::{missing, of_managers, of_workers, troubles};
use crate::deploy::StackDeploy;
use crate::deploy::drift::{self, DriftedKeys};
use crate::output::{Drift, DriftExtras, Drifted, ReviewedComparison, ServiceDrift, StackDrift};
use crate::repository::phase::Phase;
use crate::rules;

/// Compares each stack with the swarm. Stacks that have files come first, then those that only run.
/// Returns `None` if the services of the swarm cannot be read.
pub(super) fn drift(
    pairs: &[StackPair],
    args: &Arguments,
    global: &Global,
) -> Result<Option<(Drift, DriftExtras)>, Error> {
    let _phase = Phase::start("comparing");
    let Some(running) = running(pairs) else { return Ok(None) };

    let swarm = args.live.engine.selection();
    let mut extras =
        DriftExtras { troubles: troubles(&swarm, &running), swarm, ..DriftExtras::default() };
    extras.troubles.extend(snapshot(pairs).into_iter().flat_map(of_managers));
    extras.lost_workers.extend(snapshot(pairs).into_iter().flat_map(of_workers));

    let mut without_file = stacks(&running);
    let mut found = Vec::new();
    for StackPair { old, new, .. } in pairs {
        let Some(deploy) = new else { continue };
        let about = deploy.about();
        let runs =
            without_file.remove(about.name.as_str()).is_some() || is_seen(&found, &about.name);

        let state = if runs {
            // The deploy may have had variables that are not set here.
            let deploy = deploy.clone().with_unknown_variables();
            compared(old, &deploy, &mut extras, args, global)?
        } else {
            Drifted::NotDeployed(about.files)
        };
        found.push(StackDrift { name: about.name, state });
    }

    let left = without_file.into_iter().map(|(name, services)| StackDrift {
        name: name.to_owned(),
        state: Drifted::NoFile(services),
    });
    found.extend(left);
    Ok(Some((Drift { stacks: found, with_networks: !running.unseen.networks }, extras)))
}

/// The parts of a swarm that no stack file declares.
#[derive(Default)]
pub(super) struct UndeclaredObjects {
    /// The name and the services of each stack without a file.
    pub stacks: Vec<(String, Vec<String>)>,
    /// The services that belong to no stack.
    pub services: Vec<String>,
}

/// Finds the stacks and services that run without a file.
pub(super) fn undeclared(pairs: &[StackPair]) -> UndeclaredObjects {
    let Some(running) = running(pairs) else { return UndeclaredObjects::default() };
    let mut stacks = stacks(&running);
    for deploy in pairs.iter().filter_map(|it| it.new.as_ref()) {
        stacks.remove(deploy.about().name.as_str());
    }

    let standalone = running.services.values().map(|it| &it.spec);
    let standalone = standalone.filter(|it| !it.labels.contains_key(NAMESPACE_LABEL));
    UndeclaredObjects {
        stacks: stacks.into_iter().map(|(name, services)| (name.to_owned(), services)).collect(),
        services: standalone.map(|it| it.name.clone()).collect(),
    }
}

/// Returns the running swarm, or `None` if its services cannot be read.
fn running(pairs: &[StackPair]) -> Option<Running> {
    snapshot(pairs).filter(|it| it.services.is_some()).map(Running::of_snapshot)
}

fn snapshot(pairs: &[StackPair]) -> Option<&Snapshot> {
    pairs.iter().find_map(|it| match &it.old {
        OldSideSource::Live(snapshot) => Some(&**snapshot),
        _ => None,
    })
}

/// Returns the names of the services of each running stack.
fn stacks(running: &Running) -> BTreeMap<&str, Vec<String>> {
    let mut stacks: BTreeMap<&str, Vec<String>> = BTreeMap::new();
    for (name, it) in &running.services {
        if let Some(stack) = it.spec.labels.get(NAMESPACE_LABEL) {
            stacks.entry(stack).or_default().push(name.clone());
        }
    }
    stacks
}

/// Returns whether another deploy has already been compared with the running stack `name`.
fn is_seen(found: &[StackDrift], name: &str) -> bool {
    found.iter().any(|it| it.name == name && !matches!(it.state, Drifted::NotDeployed(_)))
}

/// Judges the deploy of a running stack, and adds its other problems, besides drift, to `extras`.
fn compared(
    old: &OldSideSource,
    deploy: &StackDeploy,
    extras: &mut DriftExtras,
    args: &Arguments,
    global: &Global,
) -> Result<Drifted, Error> {
    let pair = StackPair::new(old.clone(), Some(deploy.clone()));
    let mut show = |outcome: &ReviewedComparison| Ok(differences(outcome, extras));
    let StackDiffResult::Shown(now) = compare(pair, IfSame::Compare, args, global, &mut show)?
    else {
        extras.sign = DeployStatus::REFUSED;
        return Ok(Drifted::Refused);
    };
    if now.is_empty() {
        return Ok(Drifted::No);
    }

    // Search the Git history for the revision from which each differing service was deployed.
    let on_swarm = StackDeploy { live: deploy.live.clone(), ..deploy.without_nodes() };
    let swarm = on_swarm.read()?.cluster.unwrap_or_default();
    let existing = now.iter().filter(|(_, keys)| !keys.is_empty());
    let differing: Vec<_> = existing.map(|(name, _)| name.as_str()).collect();
    let origins = provenance::search(deploy, &swarm, &differing);

    let service = |(name, keys): (String, Vec<String>)| {
        let origin = origins.get(&name).map(|it| it.origin.clone()).unwrap_or_default();
        ServiceDrift { name, keys, origin }
    };
    Ok(Drifted::Services(now.into_iter().map(service).collect()))
}

/// Returns the differences from the files, and adds the rest of the outcome to `extras`.
fn differences(outcome: &ReviewedComparison, extras: &mut DriftExtras) -> DriftedKeys {
    let diff = outcome.diff;
    let review = outcome.review;
    let mut differences = drift::differences(diff);

    let earlier_troubles = extras.troubles.len();
    add_image_troubles(outcome, &mut differences, extras);
    add_ended_servers(outcome, extras);
    for name in drift::undeclared(diff) {
        extras.troubles.push((name, "is running, but is not in the stack file".to_owned()));
    }

    let is_in_stack = |name: &String| diff.changes().any(|it| it.name == *name);
    let is_explained = !differences.is_empty()
        || extras.troubles.len() > earlier_troubles
        || extras.troubles.iter().any(|(name, _)| is_in_stack(name));
    let depends_on_variables = diff.changes().any(|it| !it.depends_on.is_empty());

    // A failure always gets a line. A lesser verdict gets one only if nothing else explains it.
    let sign = outcome.sign();
    let fails = sign == DeployStatus::Fails || review.adds_too_much.is_some();
    let has_unexplained_risk = sign > DeployStatus::Works && !is_explained && !depends_on_variables;
    if fails || has_unexplained_risk {
        extras.troubles.push((diff.name.to_owned(), format!("next deploy: {}", outcome.verdict())));
    }

    extras.sign = extras.sign.max(sign);
    extras.adds_too_much |= review.adds_too_much.is_some();
    extras.unread.extend(diff.changes().filter(|it| it.is_unread()).map(|it| it.name.clone()));
    extras.not_checked.extend(&review.not_checked);
    extras.not_checked.add(GapKind::Variables, diff.changes().flat_map(|it| &it.depends_on));
    differences
}

/// Turns the differences of images that the registry causes, and not the file, into troubles.
fn add_image_troubles(
    outcome: &ReviewedComparison,
    differences: &mut DriftedKeys,
    extras: &mut DriftExtras,
) {
    for (service, reason) in &outcome.review.image_reasons {
        extras.troubles.push((service.clone(), (*reason).to_owned()));
        if let Some(keys) = differences.get_mut(service) {
            keys.retain(|it| it != "image" && !it.contains("platforms"));
            if keys.is_empty() {
                differences.remove(service);
            }
        }
    }
}

/// Adds the servers whose tasks have ended, unless they have a trouble already.
fn add_ended_servers(outcome: &ReviewedComparison, extras: &mut DriftExtras) {
    let diff = outcome.diff;
    for (name, service) in diff.running.services_of(diff.name) {
        if let Some(ended) = rules::ended_server(service, diff)
            && extras.troubles.iter().all(|(troubled, _)| troubled != name)
        {
            extras.troubles.push((name.to_owned(), missing(&extras.swarm, service, &ended)));
        }
    }
}
