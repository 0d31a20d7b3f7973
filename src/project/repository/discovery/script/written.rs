//! Finds the variables that commands append to a file which later steps or jobs load.

use std::collections::BTreeSet;

use swarm_plan_core::yaml::Node;

use crate::repository::discovery::base::path;
use crate::repository::discovery::reading::file_matching::DiscoveryFiles;
use crate::repository::discovery::reading::script_text::read_script;
use crate::repository::discovery::script::budget::ScriptBudget;
use crate::repository::discovery::script::reusable::own_path;
use crate::repository::discovery::shell::{ShellState, is_shell_identifier};

/// The most files of one step that are searched.
const MAX_FILES: usize = 16;

/// Variables that get values which are not known.
#[derive(Debug, Default)]
pub(super) struct OverwrittenVariables {
    pub(super) names: BTreeSet<String>,
    /// Whether any other variable may be among them.
    pub(super) is_open: bool,
}

impl OverwrittenVariables {
    /// Returns the variables that a step of a GitHub workflow may add to `$GITHUB_ENV` through its action, or through
    /// the files that it runs. Later steps can't rely on the earlier values of those. `is_open` in the result means
    /// that it may add any variable.
    pub(super) fn by_step(step: &Node, world: &DiscoveryFiles, budget: &ScriptBudget) -> Self {
        let text = |key: &str| step.get(key).and_then(Node::as_text).unwrap_or_default();
        let mut files = possible_files(text("run"), text("working-directory"));

        let mut written = Self::default();
        if let Some(action) = own_path(text("uses")) {
            // The action is in this repository, so its files can be searched too.
            let folder = path::join("", action);
            files.extend(
                world.files_below(&folder).take(MAX_FILES).map(|it| path::join(&folder, it)),
            );
        } else {
            // The code of any other action is not here, so its name and its inputs have to tell.
            written.is_open = may_export(text("uses"), step);
        }

        // The number of files and their size are limited, because any word of a command can be a path.
        let files = files.iter().filter(|it| world.has_file(it)).take(MAX_FILES);
        let texts = files.filter_map(|it| read_script(world.tree, it));
        for text in texts.take_while(|it| budget.spend(it.len() / 16)) {
            written.add_lines(&text, "GITHUB_ENV");
            // JavaScript sets variables with `core.exportVariable`, whose arguments are not read.
            written.is_open |= text.contains("exportVariable");
        }
        written
    }

    /// Adds what the lines of a script that mention `file` may write to it. Only `echo NAME=…` shows a name.
    pub(super) fn add_lines(&mut self, script: &str, file: &str) {
        for line in script.lines().filter(|it| it.contains(file) && !it.trim().starts_with('#')) {
            let echoed = line.split("echo ").skip(1).map(|arguments| {
                let name = arguments.trim_start_matches([' ', '"', '\'']).split(['=', '<']).next();
                name.filter(|word| is_shell_identifier(word)).map(str::to_owned)
            });
            match echoed.collect::<Option<Vec<_>>>().filter(|it| !it.is_empty()) {
                Some(names) => self.names.extend(names),
                None => self.is_open |= !line.trim().starts_with("cat ") || line.contains('>'),
            }
        }
    }

    /// Makes the variables unknown in a state.
    pub(super) fn apply(&self, state: &mut ShellState) {
        for name in &self.names {
            state.forget(name);
        }
        if self.is_open {
            state.others = true;
            state.forget_literals();
        }
    }
}

/// Returns the words of a script that look like paths, as seen from the root. The script runs in `directory`.
fn possible_files(script: &str, directory: &str) -> Vec<String> {
    script
        .split(|it: char| it.is_whitespace() || "\"';&|()".contains(it))
        .map(|word| if word == "make" { "./Makefile" } else { word })
        .filter(|word| word.contains(['.', '/']))
        .map(|word| path::join(directory, word))
        .collect()
}

/// Whether an action of another repository may export variables. Its code is not here, so its name and the input
/// `script` of its `step` decide.
fn may_export(action: &str, step: &Node) -> bool {
    let name = path::name(action.split('@').next().unwrap_or_default());
    let script = step.get("with").and_then(|it| it.get("script")?.as_text());

    name.split(['-', '_']).any(|word| matches!(word, "env" | "dotenv"))
        || script.is_some_and(|it| it.contains("exportVariable"))
}
