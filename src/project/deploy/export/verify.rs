//! Loads an exported file as Docker would, and describes how its services differ from the running ones.

use std::collections::{BTreeMap, BTreeSet};
use std::io;
use std::path::Path;

use swarm_plan_core::cluster::running::DeployedState;
use swarm_plan_core::plan::diff::{self, Change, Object, Outcome};
use swarm_plan_core::source::{Files, Sources};
use swarm_plan_core::stack::environment::Environment;
use swarm_plan_core::stack::{self, RefusingStep};
use swarm_plan_core::swarm::convert::{self, Existing};

/// An exported file refers to no other files.
struct NoFiles;

impl Files for NoFiles {
    fn read(&self, _: &Path) -> io::Result<Vec<u8>> {
        Err(io::ErrorKind::NotFound.into())
    }

    fn size(&self, _: &Path) -> io::Result<u64> {
        Err(io::ErrorKind::NotFound.into())
    }
}

/// Simulates a deploy of the exported file `text` as the stack `name`, and describes what it would change in the
/// `running` services. `environment` has the passwords that the export replaced by variables.
///
/// Returns comments for each service, by its name in the swarm, or `None` if the Docker CLI rejects the file. The
/// comments name keys and never values.
pub(super) fn differences(
    text: &str,
    name: &str,
    environment: &Environment,
    running: &DeployedState,
) -> Option<BTreeMap<String, Vec<String>>> {
    let mut sources = Sources::default();
    let files = [sources.add(name, text)];
    // An exported file refers to no other files, so any directory will do.
    let working_dir = Path::new("/");
    let input =
        stack::Input { files: &files, working_dir, environment, interpolate: true, disk: &NoFiles };
    let stack = stack::load(&mut sources, &input);

    let (specs, problems) = convert::convert(&convert::Input {
        stack: &stack,
        namespace: name,
        existing: &Existing::default(),
        disk: &NoFiles,
        read_data: false,
    });
    let first_error = stack::verdict(stack.problems.iter().chain(&problems));
    // Converting the services is the CLI's last step. An error from the manager still leaves specs to compare.
    let is_rejected_by_cli = first_error.is_some_and(|error| error.step <= RefusingStep::Services);
    if is_rejected_by_cli {
        return None;
    }

    let request =
        diff::Request { name, stack: &stack, specs: &specs, running, prune: false, cluster: None };
    Some(comments_by_service(&diff::diff(&request), name, running))
}

/// Describes what the deploy in `diff` would change in each running service of the stack called `name`.
fn comments_by_service(
    diff: &diff::Diff,
    name: &str,
    running: &DeployedState,
) -> BTreeMap<String, Vec<String>> {
    let changes: BTreeMap<&str, &Change> = diff
        .changes()
        .filter(|it| it.object == Object::Service)
        .map(|it| (it.name.as_str(), it))
        .collect();

    let comments = running.services_of(name).map(|(service, _)| {
        // A running service is missing from the diff if no key can give its name, as when the name lacks the stack's
        // prefix.
        let comment = changes.get(service).map_or_else(
            || Some(format!("A stack file cannot express the name {service}. A deploy creates a second service.")),
            |change| describe(change),
        );
        (service.to_owned(), comment.into_iter().collect())
    });
    comments.collect()
}

fn describe(change: &Change) -> Option<String> {
    let name = |field: &diff::Field| {
        if field.is_order { format!("the order of {}", field.name) } else { field.name.clone() }
    };
    let keys: BTreeSet<String> = change.fields.iter().map(name).collect();
    let restarts = change.fields.iter().any(|it| it.outcome >= Outcome::Unknown);
    let effect = if restarts { "changes this and restarts the tasks" } else { "changes this" };
    let list = keys.into_iter().collect::<Vec<_>>().join(", ");
    (!list.is_empty()).then(|| format!("A stack file cannot express: {list}. A deploy {effect}."))
}
