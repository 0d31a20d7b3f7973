//! Finds the changed calls of deploy scripts that discovery could not follow.
//!
//! In `ssh manager "cd /srv/shop && ./up.sh market"`, the argument can be the name of the stack. Both sides of the
//! comparison then look the same, although the deploy has changed.

use std::collections::BTreeSet;
use std::path::Path;

use crate::change::indirect_inputs::ChangeReach;
use crate::change::indirect_inputs::names::referenced_variables;
use crate::change::indirect_inputs::outline::command::ParsedCommand;
use crate::change::indirect_inputs::outline::{FileUse, ScriptOutline, Statement};
use crate::repository::discovery::base::path;
use crate::repository::discovery::base::script_format::{ScriptFormat, detect_script_format};
use crate::repository::discovery::interpreting::programs::is_command_file;

/// What decides the effect of one call.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct CallSignature<'a> {
    text: &'a str,
    launcher_hash: u64,
    /// The values that the same file gives to the variables in the call.
    values: BTreeSet<&'a str>,
}

impl ChangeReach {
    /// Whether the change edits a call of a deploy script that the search for deploy commands could not follow, as when
    /// `ssh manager "./up.sh shop"` in `script` becomes `ssh manager "./up.sh market"`, or adds another beside it. Both
    /// versions of the stack then look the same, although the deploy has changed.
    pub(super) fn has_changed_call(&self, script: &str) -> bool {
        // Assume that the calls in a script that is known to start a deploy have been followed, and that a sample
        // deploys nothing.
        if self.runs.contains(script) || self.is_sample_or_unused(script) {
            return false;
        }
        let versions = self.versions(script);
        // These quick tests save parsing most files.
        if !versions.is_script
            || !versions.is_changed()
            || !self.may_name_deploy_script(versions.text())
        {
            return false;
        }

        let old_calls = self.unfollowed_calls(script, versions.old_outline());
        // If the script had no such call, a new one only adds a way to start a known deploy, and alters none.
        if old_calls.is_empty() {
            return false;
        }
        let new_calls = self.unfollowed_calls(script, versions.outline());
        !new_calls.is_subset(&old_calls)
    }

    /// Whether `script` has a deploy command whose stack file was not found.
    pub(in crate::change) fn has_unfollowed_deploy(&self, script: &Path) -> bool {
        self.overview.gaps.iter().any(|gap| self.root.join(&gap.script) == script)
    }

    /// A quick test that saves parsing most scripts.
    fn may_name_deploy_script(&self, text: &str) -> bool {
        self.deploy_scripts.iter().chain(&self.runs).any(|run| {
            let (file, _) = run.split_once(' ').unwrap_or((run, ""));
            // `make deploy` does not name the Makefile.
            is_command_file(path::name(file)) || text.contains(path::name(file))
        })
    }

    /// Returns the unfollowed calls of deploy scripts in one version of `script`, in a form that can be compared with
    /// another version. `outline` has the statements of that version.
    fn unfollowed_calls<'a>(
        &self,
        script: &str,
        outline: &'a ScriptOutline,
    ) -> BTreeSet<CallSignature<'a>> {
        let mut calls = BTreeSet::new();
        for statement in outline.statements.iter().filter(|it| self.calls_deploy(script, it)) {
            let job = statement.scope.job.as_deref().unwrap_or_default();
            // `runs` has the jobs whose calls were followed to a stack, such as `Makefile release`.
            if self.runs.contains(&format!("{script} {job}")) {
                continue;
            }

            // `./up.sh $NAME` also changes if `NAME=shop` does, or if the `ssh manager` that launches it does.
            let variables = referenced_variables(&statement.text);
            let assignments = variables
                .iter()
                .flat_map(|name| outline.statements_at(outline.assignments_by_name.get(name)));
            calls.insert(CallSignature {
                text: &statement.text,
                launcher_hash: statement.scope.launcher_hash,
                values: assignments.map(|it| it.text.as_str()).collect(),
            });
        }
        calls
    }

    /// Whether a statement of `script` runs a file that deploys a stack.
    fn calls_deploy(&self, script: &str, statement: &Statement) -> bool {
        // `SCRIPT=./up.sh` and `chmod +x up.sh` name the file without running it.
        if statement.file_use == FileUse::Assignment
            || !statement.commands.iter().any(ParsedCommand::may_run_script)
        {
            return false;
        }

        self.referenced_paths(script, statement).files.iter().any(|callee| {
            // `runs` has the known ways to start a deploy: a whole file, or a file and a target, as in
            // `Makefile deploy`. A shell script has no targets, so it is enough that it contains the deploy command.
            let deploys_whenever_run = self.runs.contains(callee)
                || (self.deploy_scripts.contains(callee)
                    && detect_script_format(callee) == Some(ScriptFormat::Shell));
            if deploys_whenever_run {
                return true;
            }
            // `make test` uses the same Makefile as `make deploy`, so the call must name a target that deploys.
            let mut arguments = statement.commands.iter().flat_map(ParsedCommand::arguments);
            arguments.any(|target| self.runs.contains(&format!("{callee} {target}")))
        })
    }
}
