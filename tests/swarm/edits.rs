//! Deploys single edits of stack files, and compares their effect with the prediction of
//! `diff --live`.

use serde_json::Value;

use crate::conformance::Tally;
use crate::swarm::difference::{Diff, State, name_of};
use crate::swarm::docker::{Swarm, list, text};
use crate::swarm::marked::Marked;

/// The name of the stack that contains only jobs.
const JOBS: &str = "jobs";

/// The stacks whose containers must run before the edit. The others stay pending, which is faster,
/// and the manager replaces their tasks by the same rules.
const RUNNING: [&str; 4] = ["both", "deploy", JOBS, "network"];

#[test]
#[ignore = "needs a real swarm: bash tests/swarm/lab.sh test"]
fn edits_have_the_effect_that_diff_predicts() {
    let swarm = Swarm::of_the_lab();
    let folder = tempfile::tempdir().unwrap();
    let edits = Marked::all("edits", folder.path());
    let (running, waiting): (Vec<_>, Vec<_>) =
        edits.iter().partition(|it| RUNNING.contains(&it.name.as_str()));
    for edit in running {
        swarm.deploy(&edit.name, &edit.old).unwrap();
    }
    swarm.settled();
    // Pause the nodes. It is enough that a replacement task is created, so it does not need to
    // start.
    swarm.set_all("pause");
    for edit in waiting {
        swarm.deploy(&edit.name, &edit.old).unwrap();
    }
    swarm.placed();
    let mut tally = Tally::default();
    let (mut agreed, mut all) = (0, 0);
    for edit in &edits {
        let before = State::of(&swarm);
        let diff = Diff::live(&swarm, &edit.name, &edit.new, &[]);
        swarm.deploy(&edit.name, &edit.new).unwrap();
        swarm.placed();
        let after = State::of(&swarm);
        for (_, change) in diff.changes().filter(|it| is_edited(it.1)) {
            let (predicted, actual) =
                (predicted_effect(change, &after), actual_effect(change, &before, &after));
            let name = text(&change["name"]);
            println!("{name:<46}{actual}");
            all += 1;
            agreed += usize::from(predicted == actual);
            tally.count("swarm: edits as predicted", &name, predicted == actual, || {
                format!("\n    Swarm: {actual}\n    diff:  {predicted}\n    {:#}", change["fields"])
            });
        }
        let again = Diff::live(&swarm, &edit.name, &edit.new, &[]);
        // A change that Docker ignores still shows up after the deploy.
        let is_ignored = |it: &Value| it["outcome"] == "ignored" || it["path"] == "Data";
        let mut others = again.differences();
        others.retain(|change| {
            let mut fields = list(&change["fields"]).peekable();
            fields.peek().is_none() || !fields.all(is_ignored)
        });
        tally.count("swarm: edits that are done", &edit.name, others.is_empty(), || {
            format!("{others:#?}")
        });
    }
    println!("{agreed} of {all}");
    // Jobs must run to completion. Remove the other stacks, so that they do not start.
    for edit in edits.iter().filter(|it| it.name != JOBS) {
        swarm.remove_stack(&edit.name);
    }
    swarm.set_all("active");
    swarm.reset();
    tally.finish();
}

/// Whether a change is one of the edits: any service, or an object with a changed field other than
/// `Data`.
fn is_edited(change: &Value) -> bool {
    let fields = change["fields"].as_array().unwrap();
    change["object"] == "service" || fields.iter().any(|it| it["path"] != "Data")
}

/// Describes the predicted effect of a change, in the same terms as [`actual_effect`].
fn predicted_effect(change: &Value, after: &State) -> String {
    let replaced = change["replaced"].as_u64().unwrap_or_default();
    match text(&change["outcome"]).as_str() {
        // The old content of a secret cannot be read, but these edits do not change it.
        "unknown" if change["object"] == "secret" => worst_field(change),
        "restart" if is_a_job(change, after) => "runs again".to_owned(),
        "restart" => format!("{replaced} replaced"),
        "none" | "ignored" => "nothing".to_owned(),
        other => other.to_owned(),
    }
}

fn worst_field(change: &Value) -> String {
    let fields = change["fields"].as_array().unwrap();
    let is_in_place = fields.iter().any(|it| it["outcome"] == "in_place");
    if is_in_place { "in_place" } else { "nothing" }.to_owned()
}

fn is_a_job(change: &Value, after: &State) -> bool {
    after.specs[&name_of(change)]["Mode"]["ReplicatedJob"].is_object()
}

/// Describes the effect that a change had on the swarm.
fn actual_effect(change: &Value, before: &State, after: &State) -> String {
    let name = name_of(change);
    let (old, new) = (before.tasks_of(&name.1), after.tasks_of(&name.1));
    let fewer = old.len().saturating_sub(new.len());
    let replaced = old.difference(&new).count() - fewer;
    match () {
        () if is_a_job(change, after) && new.difference(&old).count() > 0 => {
            "runs again".to_owned()
        }
        () if replaced > 0 => format!("{replaced} replaced"),
        () if old.len() != new.len() => "scale".to_owned(),
        () if before.specs[&name] != after.specs[&name] => "in_place".to_owned(),
        () => "nothing".to_owned(),
    }
}
