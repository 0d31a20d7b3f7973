//! Words the steps at which a release waits for a person.

use swarm_plan_core::cluster::running::belongs_to_stack;
use swarm_plan_lint::rules::framework::finding::{DataDestination, LeftData};
use swarm_plan_lint::rules::framework::restore::{Restore, Writer};
use swarm_plan_lint::rules::shared::data::DataDirectory;

use crate::review::order::CaptionedLines;
use crate::review::release::commands::CommandWriter;
use crate::review::release::{ReleaseFacts, ReleaseStep, StepAction};
use crate::review::text::join_with_and;

/// Every move stops the release, even one to a volume that somebody has filled.
const MAY_BE_COPIED: &str = "A volume that already has the data needs no restore.";

/// Returns the step at which a release waits for a person to dump some databases, with the instructions for that. Their
/// *writers* have to stop first: the replicated callers that keep running, and are no databases themselves.
pub(super) fn for_dump(
    restores: &[&Restore],
    command_writer: &CommandWriter,
    facts: ReleaseFacts,
) -> ReleaseStep {
    let databases =
        join_with_and(&restores.iter().map(|it| facts.shown_key(&it.database)).collect::<Vec<_>>());
    let writers = writers_of(restores);
    // A writer that is already scaled to 0 needs no command, but can still have a task that has yet to stop.
    let (scaled, stopping): (Vec<_>, Vec<_>) = writers.into_iter().partition(|it| it.replicas > 0);

    let mut instructions = Vec::new();
    if !scaled.is_empty() {
        let stop = command_writer.scale(scaled.iter().map(|it| (&*it.name, 0)));
        let undo = command_writer.scale(scaled.iter().map(|it| (&*it.name, it.replicas)));
        instructions.push(with_commands("To stop the writers, run:", vec![stop]));
        instructions.push(with_commands("To undo that, run:", vec![undo]));
    }
    let stopping = stopping.iter().filter(|it| it.has_task).map(|it| &it.name);
    instructions.extend(with_names("These writers still have a running task:", stopping, facts));
    // Other callers, such as jobs and global services, might write too, but the release does not wait for them.
    instructions.extend(unscalable_callers(restores, facts).map(CaptionedLines::from));
    instructions.push(MAY_BE_COPIED.to_owned().into());
    stop(
        format!("stop the writers of {databases}, and dump the data"),
        restores,
        instructions,
        facts,
    )
}

/// Returns the step at which a release waits for a person to restore the data of some databases, with the instructions
/// for that.
pub(super) fn for_restore(
    restores: &[&Restore],
    command_writer: &CommandWriter,
    facts: ReleaseFacts,
) -> ReleaseStep {
    let places: Vec<_> = restores
        .iter()
        .map(|it| format!("of {}{}", facts.shown_key(&it.database), place(it, facts)))
        .collect();

    let mut instructions = vec![MAY_BE_COPIED.to_owned().into()];
    // A lock is a config that holds back the callers of a database. The steps create one only for a real swarm.
    if facts.diff.running.is_real_swarm() {
        let removals = restores.iter().map(|it| command_writer.unlock(&it.database)).collect();
        instructions.push(with_commands("After the restore, remove the lock:", removals));
    }
    // Assume that a writer with 0 replicas was stopped for the dump. The later steps cannot start one of another stack.
    let is_foreign = |name: &&String| {
        facts
            .diff
            .running
            .service(name)
            .is_some_and(|it| !belongs_to_stack(&it.spec.labels, facts.diff.name))
    };
    let writers = writers_of(restores).into_iter().filter(|it| it.replicas == 0).map(|it| &it.name);
    instructions.extend(with_names(
        "This stack will not start these writers again:",
        writers.filter(is_foreign),
        facts,
    ));
    if restores.iter().all(|it| it.can_return) {
        instructions.push(
            "To give up instead, revert the commit that has moved the database.".to_owned().into(),
        );
    }
    stop(format!("restore the data {}", places.join(", and ")), restores, instructions, facts)
}

/// Returns the sentence that names the callers which might write during a dump or a restore.
pub(super) fn unscalable_callers(restores: &[&Restore], facts: ReleaseFacts) -> Option<String> {
    let callers = restores.iter().flat_map(|it| &it.unscalable_callers);
    let caption = "These callers are running too, and the release does not wait for them:";
    with_names(caption, callers, facts).map(|it| it.text)
}

/// Says where the data of a database is to be restored, and where its old files are, as in " into new (the old files
/// stay in old)". The text starts with a space, or is empty.
fn place(restore: &Restore, facts: ReleaseFacts) -> String {
    let shown = |storage: &str| facts.mask.redact(storage);
    // If an earlier deploy has moved the database, its old storage is not known, so name only its present volume.
    let Some(LeftData { storage, destination, .. }) = &restore.data else {
        let spec = facts.diff.specs.services.values().find(|it| it.name == restore.database);
        let mount = spec.and_then(DataDirectory::of).and_then(|it| it.mount);
        return mount.map_or_default(|it| format!(" into {}", shown(&it.source)));
    };

    let (new, old_node) = match destination {
        DataDestination::Storage(storage) => (format!("into {}", shown(storage)), ""),
        DataDestination::OtherNode => ("on its new node".to_owned(), " on the old node"),
        DataDestination::Task => ("into its container, which has no volume for it".to_owned(), ""),
    };
    let old = storage
        .as_ref()
        .map_or_default(|it| format!(" (the old files stay in {}{old_node})", shown(it)));
    format!(" {new}{old}")
}

/// Returns the writers of all `restores`, each once.
pub(super) fn writers_of<'a>(restores: &[&'a Restore]) -> Vec<&'a Writer> {
    let mut writers: Vec<_> = restores.iter().flat_map(|it| &it.writers).collect();
    writers.sort_by_key(|it| &it.name);
    writers.dedup_by_key(|it| &it.name);
    writers
}

fn stop(
    text: String,
    restores: &[&Restore],
    instructions: Vec<CaptionedLines>,
    facts: ReleaseFacts,
) -> ReleaseStep {
    let services = restores
        .iter()
        .map(|it| facts.diff.specs.facts.shown_name(&it.database).to_owned())
        .collect();
    ReleaseStep { services, instructions, ..ReleaseStep::new(StepAction::Wait, text) }
}

fn with_commands(caption: &str, commands: Vec<String>) -> CaptionedLines {
    CaptionedLines { text: caption.to_owned(), lines: commands }
}

/// Completes a `caption` with the `names` of services, if there are any.
fn with_names<'a>(
    caption: &str,
    names: impl Iterator<Item = &'a String>,
    facts: ReleaseFacts,
) -> Option<CaptionedLines> {
    let shown: Vec<_> = names.map(|it| facts.diff.specs.facts.shown_name(it)).collect();
    (!shown.is_empty()).then(|| format!("{caption} {}.", join_with_and(&shown)).into())
}
