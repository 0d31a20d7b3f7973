//! Compares a whole swarm with the repository, and finds the revision that each differing service
//! was deployed from.

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::sync::Arc;

use crate::cli::declared::{Declared, Differences};
use crate::cli::diff::sides::{Old, Pair};
use crate::cli::error::Error;
use crate::cluster::running::Running;
use crate::deploy::{Deploy, Workspace};
use crate::disk::Disk;
use crate::disk::revision::{Revision, recent};
use crate::output::{Drift, Drifted, Origin, ServiceDrift, StackDrift};
use crate::project;
use crate::swarm::convert::NAMESPACE_LABEL;

/// The maximum number of revisions to search for each stack.
const REVISIONS: usize = 30;

/// Compares each stack with the swarm. Stacks that have files come first, then those that only run.
/// Returns `None` if the services of the swarm cannot be read.
pub(super) fn drift(pairs: &[Pair]) -> Result<Option<Drift>, Error> {
    let Some(running) = running(pairs) else { return Ok(None) };
    let mut stacks = stacks(&running);
    let mut found = Vec::new();
    for deploy in pairs.iter().filter_map(|it| it.new.as_ref()) {
        let about = deploy.about();
        let state = if stacks.remove(about.name.as_str()).is_some() || is_seen(&found, &about.name)
        {
            compared(deploy, &running)?
        } else {
            Drifted::NotDeployed(about.files)
        };
        found.push(StackDrift { name: about.name, state });
    }
    let left = stacks.into_iter().map(|(name, services)| StackDrift {
        name: name.to_owned(),
        state: Drifted::NoFile(services),
    });
    found.extend(left);
    Ok(Some(Drift { stacks: found, with_networks: !running.unseen.networks }))
}

/// The parts of a swarm that no stack file declares.
#[derive(Default)]
pub(super) struct Undeclared {
    /// The name and the services of each stack without a file.
    pub stacks: Vec<(String, Vec<String>)>,
    /// The services that belong to no stack.
    pub services: Vec<String>,
}

/// Finds the stacks and services that run without a file.
pub(super) fn undeclared(pairs: &[Pair]) -> Undeclared {
    let Some(running) = running(pairs) else { return Undeclared::default() };
    let mut stacks = stacks(&running);
    for deploy in pairs.iter().filter_map(|it| it.new.as_ref()) {
        stacks.remove(deploy.about().name.as_str());
    }
    let standalone = running.services.values().map(|it| &it.spec);
    let standalone = standalone.filter(|it| !it.labels.contains_key(NAMESPACE_LABEL));
    Undeclared {
        stacks: stacks.into_iter().map(|(name, services)| (name.to_owned(), services)).collect(),
        services: standalone.map(|it| it.name.clone()).collect(),
    }
}

/// Returns the running swarm, or `None` if its services cannot be read.
pub(super) fn running(pairs: &[Pair]) -> Option<Running> {
    let snapshot = pairs.iter().find_map(|it| match &it.old {
        Old::Live(snapshot) => Some(snapshot),
        _ => None,
    });
    let snapshot = snapshot.filter(|it| it.services.is_some())?;
    Some(Running::of_snapshot(snapshot))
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

fn compared(deploy: &Deploy, running: &Running) -> Result<Drifted, Error> {
    let Some(declared) = declared(deploy, &Workspace::disk(), running)? else {
        return Ok(Drifted::Refused);
    };
    let now = declared.differences(running);
    if now.is_empty() {
        return Ok(Drifted::No);
    }
    let origins = origins(deploy, &now, running);
    let service = |(name, keys): (String, Vec<String>)| {
        let origin = origins.get(&name).cloned().unwrap_or_default();
        ServiceDrift { name, keys, origin }
    };
    Ok(Drifted::Services(now.into_iter().map(service).collect()))
}

/// Loads the files of a deploy, or returns `None` if Docker refuses them.
fn declared(
    deploy: &Deploy,
    workspace: &Workspace,
    running: &Running,
) -> Result<Option<Declared>, Error> {
    let inputs = deploy.without_nodes().with_unknown_variables().read_from(workspace)?;
    Ok(Declared::read(inputs, running))
}

/// Returns, for each differing service, the newest revision whose files match the running service.
fn origins(deploy: &Deploy, now: &Differences, running: &Running) -> BTreeMap<String, Origin> {
    let mut found = BTreeMap::new();
    let files = deploy.files.iter().chain(deploy.all_env_files());
    let files: Vec<PathBuf> = files.filter_map(|it| std::path::absolute(it).ok()).collect();
    let Ok(folder) = deploy.directory() else { return found };
    let root = project::root_of(&folder, &Disk);
    let revisions = recent(&root, &files, REVISIONS).unwrap_or_default();
    for (id, day) in &revisions {
        if found.len() == now.len() {
            break;
        }
        let Ok(Some(revision)) = Revision::open(&root, id) else { continue };
        // A revision with missing or refused files cannot have been deployed.
        let then = declared(deploy, &Workspace::disk().with_files(Arc::new(revision)), running);
        let Ok(Some(then)) = then else { continue };
        let same = then.same(running);
        for name in now.keys().filter(|it| same.contains(*it)) {
            let origin = || Origin::Revision { id: id.clone(), day: day.clone() };
            found.entry(name.clone()).or_insert_with(origin);
        }
    }
    let rest = match revisions.len() {
        0 => Origin::Unknown,
        REVISIONS => Origin::NotIn(REVISIONS),
        _ => Origin::ByHand,
    };
    for name in now.keys() {
        found.entry(name.clone()).or_insert_with(|| rest.clone());
    }
    found
}
