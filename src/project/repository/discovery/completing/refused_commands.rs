//! Finds the deploy commands whose arguments Docker refuses.

use std::collections::BTreeMap;

use swarm_plan_core::shell::deploy::CommandRefusal;
use swarm_plan_lint::deploy_tools::refused_commands::RefusedCommand;

use crate::repository::discovery::base::deploy_facts::DeployEvidence;
use crate::repository::discovery::base::route::DeployRoute;
use crate::repository::discovery::base::script_format::{ScriptFormat, detect_script_format};
use crate::repository::discovery::base::tree::Tree;
use crate::repository::discovery::interpreting::script_facts::{DeployCommand, ScriptFacts};
use crate::repository::discovery::resolving::discovered_stack::DiscoveredStack;

/// Records for each stack the deploy commands whose arguments Docker refuses, such as one with an unknown option.
/// Also records whether another command can still deploy the stack.
pub(crate) fn record(tree: &Tree, facts: &ScriptFacts, stacks: &mut [DiscoveredStack]) {
    if facts.deploys.iter().all(|it| it.refusal.is_none()) {
        return;
    }

    // One line can be reached with different arguments. It counts only if Docker refuses all of them.
    let mut ways_by_place: BTreeMap<_, Vec<&DeployCommand>> = BTreeMap::new();
    for deploy in facts.deploys.iter().filter(|it| it.evidence == DeployEvidence::Deployed) {
        ways_by_place.entry((&deploy.path, deploy.line)).or_default().push(deploy);
    }
    let refused: Vec<_> = ways_by_place
        .values()
        .filter_map(|ways| Some((certain_refusal(tree, ways)?, ways)))
        .collect();

    for DiscoveredStack { facts, .. } in stacks {
        // A route is one way in which a stack is deployed. It has no line number, so it is matched with a command by
        // its `run` (the script or CI job) and its `position` among the deploys of that run.
        let leads_to = |route: &DeployRoute, ways: &[&DeployCommand]| {
            ways.iter().any(|it| it.run == route.run && it.position == route.position)
        };
        let refused_for_stack =
            refused.iter().filter(|(_, ways)| facts.routes.iter().any(|it| leads_to(it, ways)));
        facts.method.refused.commands =
            refused_for_stack.map(|(command, _)| command.clone()).collect();

        let works = |route: &DeployRoute| refused.iter().all(|(_, ways)| !leads_to(route, ways));
        facts.method.refused.has_alternative =
            !facts.method.refused.commands.is_empty() && facts.routes.iter().any(works);
    }
}

/// Returns the deploy command on one line of a script, if Docker is certain to refuse its arguments, as for an unknown
/// option or a second stack name.
///
/// `ways` has the command once for each set of arguments with which the line is reached. All of them must be refused.
fn certain_refusal(tree: &Tree, ways: &[&DeployCommand]) -> Option<RefusedCommand> {
    let DeployCommand { path, line, refusal, .. } = ways.first()?;
    let refusal = refusal.clone().filter(|_| ways.iter().all(|it| it.refusal.is_some()))?;

    // Other languages are only translated approximately, which can add or lose a word. There, only an unknown long
    // option, such as `--prun`, is trusted.
    let is_translated = detect_script_format(path) == Some(ScriptFormat::Code)
        || matches!(path.rsplit('.').next(), Some("ps1" | "bat" | "cmd"));
    let is_long_option =
        matches!(&refusal, CommandRefusal::UnknownOption(it) if it.starts_with("--"));
    if is_translated && !is_long_option {
        return None;
    }

    let text = tree.text(path)?;
    // Read the command as it is written, with the lines that continue it after a backslash.
    let lines: Vec<&str> = text.lines().skip(line.saturating_sub(1)).collect();
    let length = lines.iter().position(|it| !it.trim_end().ends_with('\\'))? + 1;
    let written = lines[..length].join(" ");
    // An unknown option is wrong whatever the other arguments are. The other refusals depend on the number, the order
    // or the values of the words, which a variable such as `$FLAGS` can change.
    let is_confirmed = matches!(refusal, CommandRefusal::UnknownOption(_))
        || (has_literal_arguments(&written)
            // A file or a name that is blamed must also be in the text.
            && refusal.word().is_none_or(|it| it.starts_with('-') || written.contains(it)));

    // A word with punctuation may be a leftover of a program's syntax, and not an argument.
    let is_plain = |word: &str| word.chars().all(|it| it.is_alphanumeric() || "-_./".contains(it));
    (is_confirmed && refusal.word().is_none_or(is_plain))
        .then(|| RefusedCommand::new(tree.path(path), &text, *line, refusal))
}

/// Whether Docker gets the arguments of a deploy command as they are `written`.
///
/// Only then can we count its names and judge its values. `$FLAGS`, Ansible's `{% if prune %}` and the
/// `<< parameters.name >>` of a pipeline can each become any number of words.
fn has_literal_arguments(written: &str) -> bool {
    written.split_once("stack ").is_some_and(|(_, arguments)| {
        !arguments.contains(['$', '{', '%', '`']) && !arguments.contains("<<")
    })
}
