//! Finds the scripts of each deploy that have the markers of an unfinished merge.

use std::collections::BTreeMap;

use swarm_plan_core::source::conflict::first_line;

use crate::repository::discovery::base::deploy_facts::DeployEvidence;
use crate::repository::discovery::base::script_format::ScriptFile;
use crate::repository::discovery::base::stack_definition::deployed_by;
use crate::repository::discovery::base::tree::Tree;
use crate::repository::discovery::resolving::discovered_stack::DiscoveredStack;

/// Records for each stack the markers of an unfinished Git merge, such as `<<<<<<<`, in the scripts that deploy it and
/// in the env files that those load. Only the first conflict of each file is recorded.
pub(crate) fn record(tree: &Tree, scripts: &[&ScriptFile], stacks: &mut [DiscoveredStack]) {
    let mut conflict_lines: BTreeMap<String, Option<usize>> =
        scripts.iter().map(|it| (it.path.clone(), first_line(&it.text))).collect();

    for DiscoveredStack { stack, facts, .. } in stacks {
        // No script is known to deploy a stack that is only documented or guessed.
        if facts.evidence != DeployEvidence::Deployed {
            continue;
        }

        for file in &facts.method.loaded_env_files.files {
            conflict_lines
                .entry(file.path.clone())
                .or_insert_with(|| first_line(&tree.text(&file.path)?));
        }

        // The name of a script's run starts with its path, as in `Makefile deploy` or `deploy.py:12`.
        let callers = facts.routes.iter().filter_map(|it| it.run.split([' ', ':']).next());
        let loaded = facts.method.loaded_env_files.files.iter().map(|it| it.path.as_str());
        for path in callers.chain(deployed_by(&stack.from)).chain(loaded) {
            if let Some(Some(line)) = conflict_lines.get(path) {
                facts.method.conflicts.insert(tree.path(path), *line);
            }
        }
    }
}
