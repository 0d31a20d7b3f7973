//! Finds the deploy scripts that a shell can no longer run after the change. What they deploy is then unknown.

use std::collections::BTreeSet;

use swarm_plan_core::shell::{parse, without_comment};
use swarm_plan_core::source::{Files, conflict};
use swarm_plan_core::value::shell::is_shell;
use swarm_plan_lint::rules::framework::change::ScriptError;

use crate::change::indirect_inputs::ChangeReach;
use crate::change::indirect_inputs::outline::ScriptOutline;
use crate::change::indirect_inputs::outline::syntax_error::{SyntaxError, line_index};
use crate::change::read;
use crate::repository::discovery::base::path;
use crate::repository::discovery::base::script_format::{ScriptFormat, detect_script_format};
use crate::repository::discovery::mentions_deploy;
use crate::repository::disk::is_stored_with_cr;

impl ChangeReach {
    /// Returns why a shell can no longer run a script that a deploy uses, if the change causes that.
    pub(in crate::change) fn script_error(&self, file: &str) -> Option<ScriptError> {
        if detect_script_format(file).is_none() && !self.sourced.contains(file) {
            return None;
        }

        let error = match self.first_error(file) {
            Some(line) => ScriptError::Syntax { line },
            None => ScriptError::CarriageReturn { line: self.new_carriage_return(file)? },
        };
        self.leads_to_deploy(file).then_some(error)
    }

    /// Returns the first line, counted from 1, that the change breaks by giving a shell script CRLF line ends. A shell
    /// takes the CR for part of the command. Returns `None` if the script had such a line before, or if Git does not
    /// store the CR.
    fn new_carriage_return(&self, file: &str) -> Option<usize> {
        // Only the files that a shell reads are checked: its scripts, and whatever a deploy sources, such as
        // `live.conf`.
        if !self.sourced.contains(file) && !is_for_shell(file, self.versions(file).text()) {
            return None;
        }

        let first_broken_line_in = |tree: &dyn Files| {
            let path = self.root.join(file);
            let bytes = read::if_readable(tree.read_hint(&path), &path)?;
            String::from_utf8_lossy(&bytes).split('\n').position(has_harmful_carriage_return)
        };
        let index = first_broken_line_in(self.base.later())?;
        let was_already_broken = first_broken_line_in(&*self.base).is_some();
        // With `core.autocrlf`, only the work tree has CRLF, and the server gets a script that works.
        if was_already_broken || !is_stored_with_cr(&self.root, file) {
            return None;
        }
        Some(index + 1)
    }

    /// Returns the one-based line of a merge conflict marker or a shell syntax error in a changed file.
    fn first_error(&self, file: &str) -> Option<usize> {
        let versions = self.versions(file);
        let text = versions.text();
        if !versions.is_changed() {
            return None;
        }
        if let Some(index) = conflict::first_line(text) {
            // The stacks that it still deploys have a finding for the conflict.
            let is_reported_elsewhere = self.is_of_known_deploy(file);
            return if is_reported_elsewhere { None } else { Some(index + 1) };
        }
        if self.sourced.contains(file) || detect_script_format(file) == Some(ScriptFormat::Shell) {
            return syntax_error(file, text);
        }

        // The remaining files have embedded scripts, as pipelines and Makefiles do.
        let may_deploy = versions.is_script && versions.any(mentions_deploy);
        // The steps of a workflow with `shell: pwsh` do not use POSIX syntax.
        if !may_deploy || text.contains("pwsh") {
            return None;
        }

        // The commands of a job might be written for another shell, so errors count only if their number has grown.
        let errors = errors_near_deploys(versions.outline());
        let old_errors = errors_near_deploys(versions.old_outline());
        let first_additional_error = errors.get(old_errors.len())?;
        Some(first_additional_error.line(text))
    }

    /// Whether discovery has found that a file contains a deploy command, starts a deploy, or is sourced by one.
    fn is_of_known_deploy(&self, file: &str) -> bool {
        self.deploy_scripts.contains(file)
            || self.runs.contains(file)
            || self.sourced.contains(file)
    }

    /// Whether a file with a syntax error or CRLF line ends matters to a deploy: it deploys a stack, calls a script
    /// that does, or is used by one.
    fn leads_to_deploy(&self, file: &str) -> bool {
        if self.is_of_known_deploy(file) {
            return true;
        }

        // The error can keep the parser from finding the deploy command, or the call of the script that has it. So
        // search the text of both versions, unless the file is only a sample.
        let versions = self.versions(file);
        let calls_deploy = self.deploy_scripts.iter().any(|it| versions.mentions(path::name(it)));
        if !self.is_sample_or_unused(file) && (calls_deploy || versions.any(mentions_deploy)) {
            return true;
        }

        // Otherwise, look for it among the files that the known deploys refer to. Each starts at a *run*, which is a
        // file with an optional job, such as `deploy.sh` or `Makefile release`.
        let runs = self.runs.iter().map(|it| it.split_once(' ').unwrap_or((it, "")));
        let entry_points = runs.map(|(script, job)| (script.to_owned(), job.to_owned())).collect();
        self.call_chain(&entry_points).files.contains_key(file)
    }
}

/// Whether a line ends in a carriage return that the shell takes for a part of the last word.
fn has_harmful_carriage_return(line: &str) -> bool {
    // A carriage return does no harm at the end of a comment, except in the `#!` line.
    line.ends_with('\r') && (line.starts_with("#!") || without_comment(line).trim() == line.trim())
}

/// Returns the syntax errors of the jobs or targets that deploy.
fn errors_near_deploys(outline: &ScriptOutline) -> Vec<&SyntaxError> {
    // An open quote swallows the deploy command, which is then only a part of a word.
    let deploys = outline.statements.iter().filter(|it| mentions_deploy(&it.text));
    let jobs: BTreeSet<_> = deploys.map(|it| &it.scope.job).collect();
    outline.syntax_errors.iter().filter(|it| jobs.contains(&it.job)).collect()
}

/// Returns the line, counted from 1, of the first syntax error in a file for a POSIX shell or Bash.
fn syntax_error(file: &str, text: &str) -> Option<usize> {
    if !is_for_shell(file, text) {
        return None;
    }
    Some(line_index(text, parse(text).error?) + 1)
}

/// Whether a file is written for a POSIX shell or Bash, judging by its `#!` line or else by its extensions.
fn is_for_shell(file: &str, text: &str) -> bool {
    match text.lines().next().and_then(|it| it.strip_prefix("#!")) {
        Some(line) => line.split_whitespace().any(|it| is_shell(it) && !it.ends_with("zsh")),
        None => path::name(file).split('.').skip(1).any(|it| matches!(it, "sh" | "bash" | "env")),
    }
}
