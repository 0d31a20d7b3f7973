//! Checks the predictions for failing deploys: the error message, and the changes made before the
//! failure.

use serde_json::Value;

use crate::conformance::Tally;
use crate::swarm::difference::{Diff, State, name_of};
use crate::swarm::docker::{Swarm, list, text};
use crate::swarm::marked::Marked;

/// The name of the stack that the other stacks conflict with.
const CONFLICTING_STACK: &str = "beside";

#[test]
#[ignore = "needs a real swarm: bash tests/swarm/lab.sh test"]
fn failing_deploys_stop_where_diff_predicts() {
    let swarm = Swarm::of_the_lab();
    // No task needs to run, so pause the nodes.
    swarm.set_all("pause");
    let folder = tempfile::tempdir().unwrap();
    let (beside, cases): (Vec<_>, Vec<_>) = Marked::all("halts", folder.path())
        .into_iter()
        .partition(|it| it.name == CONFLICTING_STACK);
    swarm.deploy(CONFLICTING_STACK, &beside[0].old).unwrap();
    let mut tally = Tally::default();
    for case in &cases {
        swarm.deploy(&case.name, &case.old).unwrap();
        let before = State::of(&swarm);
        let diff = Diff::live(&swarm, &case.name, &case.new, &["--prune"]);
        let words = swarm.deploy_with(&case.name, &case.new, &["--prune"]).unwrap_err();
        let after = State::of(&swarm);
        println!("{}: {words}", case.name);
        let predicted: Vec<String> =
            diff.changes().map(|it| text(&it.1["message"])).filter(|it| !it.is_empty()).collect();
        tally.count("swarm: refusals as predicted", &case.name, predicted.contains(&words), || {
            format!("\n    Swarm: {words}\n    diff:  {predicted:?}")
        });
        let others: Vec<String> = diff
            .changes()
            .filter(|(step, change)| !matches_prediction(&diff, step, change, &before, &after))
            .map(|(step, change)| format!("{} {}: {change:#}", step["kind"], step["done"]))
            .collect();
        tally.count(
            "swarm: done before a deploy stops, as predicted",
            &case.name,
            others.is_empty(),
            || others.join("\n"),
        );
        swarm.remove_stack(&case.name);
    }
    swarm.reset();
    tally.finish();
}

/// Whether the deploy applied or skipped a change as the diff predicted.
fn matches_prediction(
    diff: &Diff,
    step: &Value,
    change: &Value,
    before: &State,
    after: &State,
) -> bool {
    let name = name_of(change);
    let is_done = match text(&change["outcome"]).as_str() {
        "create" => !before.specs.contains_key(&name) && after.specs.contains_key(&name),
        "delete" => !after.specs.contains_key(&name),
        _ => before.specs.get(&name) != after.specs.get(&name),
    };
    // If the content of a secret is unknown, the diff assumes that it is unchanged and predicts no
    // stop.
    let stops = list(&diff.0["steps"]).any(|it| it["done"] != "all");
    match (text(&step["done"]).as_str(), text(&change["outcome"]).as_str()) {
        ("none", _) | (_, "fails" | "unknown") => !is_done,
        // Docker processes the objects of a step in random order.
        ("part", _) | (_, "none" | "ignored") => true,
        _ => is_done == (stops || step["kind"] != "services"),
    }
}
