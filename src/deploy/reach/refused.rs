//! Finds the changed scripts of a deploy that a shell refuses. What they deploy is then not known.

use std::collections::BTreeSet;
use std::path::PathBuf;

use swarm_plan_core::shell::parse;
use swarm_plan_core::source::conflict;
use swarm_plan_core::value::shell::is_shell;

use crate::deploy::reach::Reach;
use crate::deploy::reach::outline::Outline;
use crate::repository::project::kind::{Kind, kind};
use crate::repository::project::{mentions_deploy, path};

impl Reach {
    /// Returns the absolute paths of the scripts on the way to a deploy in which the change leaves a syntax error.
    pub(in crate::deploy) fn refused_scripts(&self) -> impl Iterator<Item = PathBuf> {
        let files =
            self.changed.iter().filter(|it| kind(it).is_some() || self.sourced.contains(*it));
        let refused = files.filter(|it| self.is_refused(it) && self.leads_to_deploy(it));
        refused.map(|it| self.root.join(it))
    }

    fn is_refused(&self, file: &str) -> bool {
        let versions = self.versions(file);
        let text = versions.text();
        if !versions.differ() {
            return false;
        }
        if conflict::first_line(text).is_some() {
            // The stacks that it still deploys have a finding for that.
            return !self.deploying.contains(file)
                && !self.runs.contains(file)
                && !self.sourced.contains(file);
        }
        if self.sourced.contains(file) || kind(file) == Some(Kind::Shell) {
            return syntax_error(file, text).is_some();
        }
        if !versions.is_script || !versions.any(mentions_deploy) || text.contains("pwsh") {
            return false;
        }

        // The commands of a pipeline or a target may be for another shell, so only more errors count.
        let count = |outline: &Outline| {
            let deploying = outline.statements.iter().filter(|it| mentions_deploy(&it.text));
            let parts: BTreeSet<_> = deploying.map(|it| &it.scope.part).collect();
            outline.refused.iter().filter(|it| parts.contains(it)).count()
        };
        let errors = count(versions.outline());
        errors > 0 && errors > count(&versions.outlines()[0])
    }

    fn leads_to_deploy(&self, file: &str) -> bool {
        if self.deploying.contains(file) || self.runs.contains(file) || self.sourced.contains(file)
        {
            return true;
        }

        // The error can hide the command, or the call of the script that has it.
        let versions = self.versions(file);
        let calls_deploy = self.deploying.iter().any(|it| versions.mentions(path::name(it)));
        if !self.is_illustration(file) && (calls_deploy || versions.any(mentions_deploy)) {
            return true;
        }

        let runs = self.runs.iter().map(|it| it.split_once(' ').unwrap_or((it, "")));
        let starts = runs.map(|(script, job)| (script.to_owned(), job.to_owned())).collect();
        self.way(&starts).stations.contains_key(file)
    }
}

/// Returns the line, counted from 1, of the first syntax error in a file for a POSIX shell or Bash.
pub(in crate::deploy) fn syntax_error(file: &str, text: &str) -> Option<usize> {
    let interpreter = text.lines().next().and_then(|it| it.strip_prefix("#!"));
    let is_for_shell = match interpreter {
        Some(line) => line.split_whitespace().any(|it| is_shell(it) && !it.ends_with("zsh")),
        None => path::name(file).split('.').skip(1).any(|it| matches!(it, "sh" | "bash" | "env")),
    };
    if !is_for_shell {
        return None;
    }

    let offset = parse(text).error?.min(text.trim_end().len());
    Some(text[..offset].matches('\n').count() + 1)
}
