//! Finds the init scripts of a database that a change edits or adds, although they will not run.
//!
//! This is a note and no finding, because owners edit such a script along with the migration that does the same.

use std::collections::{BTreeMap, BTreeSet};

use swarm_plan_core::cluster::running::Content;
use swarm_plan_core::plan::diff::{Diff, Object};
use swarm_plan_core::swarm::spec::{Data, ServiceSpec};
use swarm_plan_lint::behavior::message_format::backticked_short_list;
use swarm_plan_lint::rules::framework::change::ChangeFacts;
use swarm_plan_lint::rules::shared::init_scripts::{
    INIT_DIRECTORY, script_name, skips_init_scripts,
};

/// Returns a note for each database whose init scripts the change edits or adds in vain, by the service's name in the
/// swarm. By default, images run the scripts in `/docker-entrypoint-initdb.d` only if they find no data.
pub(super) fn notes(diff: &Diff, facts: &ChangeFacts) -> BTreeMap<String, String> {
    let mut notes = BTreeMap::new();
    for change in diff.changes().filter(|it| it.object == Object::Service) {
        let old = diff.running.service(&change.name).map(|it| &it.spec);
        let new = change.key.as_ref().and_then(|it| diff.specs.services.get(it));
        // Comparing the storage takes both specs, so a new or renamed service gets no note.
        let Some((old, new)) = old.zip(new) else { continue };

        let edited =
            change.key.as_ref().and_then(|it| facts.files.as_ref()?.edited_init_scripts.get(it));
        let mut scripts: BTreeSet<&str> =
            edited.into_iter().flatten().map(String::as_str).collect();
        scripts.extend(new_scripts(old, new, diff));
        if !scripts.is_empty() && skips_init_scripts(old, new) {
            let scripts = backticked_short_list(scripts);
            let note =
                format!("{scripts} will not run on the existing data, only on an empty volume.");
            notes.insert(change.name.clone(), note);
        }
    }
    notes
}

/// What a container has at a path.
#[derive(PartialEq)]
enum Origin<'a> {
    Config(&'a str),
    Secret(&'a str),
    Mount,
}

/// Returns the names of the scripts that only the `new` spec has, or has with another content.
fn new_scripts<'a>(old: &ServiceSpec, new: &'a ServiceSpec, diff: &Diff) -> Vec<&'a str> {
    let before = init_files(old);
    let is_new = |(target, origin): &(&str, Origin)| {
        before.get(target).is_none_or(|earlier| has_other_content(earlier, origin, diff))
    };
    // A file can replace a mounted directory that had the same script.
    let had_directory = before.contains_key(INIT_DIRECTORY);
    let added = init_files(new).into_iter().filter(|it| !had_directory && is_new(it));
    added
        .filter_map(|(target, _)| {
            script_name(target)
                .or((target == INIT_DIRECTORY && before.is_empty()).then_some(target))
        })
        .collect()
}

/// Returns what a service mounts at or below the directory of init scripts.
fn init_files(spec: &ServiceSpec) -> BTreeMap<&str, Origin<'_>> {
    let container = &spec.task_template.container_spec;
    let configs = container.configs.iter();
    let configs =
        configs.filter_map(|it| Some((&it.file.as_ref()?.name, Origin::Config(&it.name))));
    let secrets = container.secrets.iter();
    let secrets =
        secrets.filter_map(|it| Some((&it.file.as_ref()?.name, Origin::Secret(&it.name))));
    let mounts = container.mounts.iter().map(|it| (&it.target, Origin::Mount));

    let all = configs.chain(secrets).chain(mounts);
    all.filter(|(target, _)| target.starts_with(INIT_DIRECTORY))
        .map(|(target, origin)| (target.trim_end_matches('/'), origin))
        .collect()
}

/// Whether an init script certainly has another content after the deploy. `old` and `new` say what supplies the file.
///
/// That is only known if a config replaces a config, or a secret a secret, and both have a hash of their content.
fn has_other_content(old: &Origin, new: &Origin, diff: &Diff) -> bool {
    let (running, data): (_, Option<&Data>) = match (old, new) {
        // Swarm never changes the content of an existing config or secret.
        _ if old == new => return false,
        (Origin::Config(old), Origin::Config(new)) => {
            let spec = diff.specs.configs.iter().find(|it| it.name == *new);
            (diff.running.configs.get(*old), spec.map(|it| &it.data))
        }
        (Origin::Secret(old), Origin::Secret(new)) => {
            let spec = diff.specs.secrets.iter().find(|it| it.name == *new);
            (diff.running.secrets.get(*old), spec.map(|it| &it.data))
        }
        _ => return false,
    };
    match (running.map(|it| &it.content), data.map(Content::of)) {
        (Some(Content::Hash(old, _)), Some(Content::Hash(new, _))) => *old != new,
        _ => false,
    }
}
