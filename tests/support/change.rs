//! Checks a case that is a change in Git or has a pipeline, which only the program can do.

use std::fs;
use std::path::Path;

use swarm_plan::analysis::Analysis;
use swarm_plan::diagnostic::Severity;
use swarm_plan::testing;
use swarm_plan_core::source::{Sources, Span};

use crate::support::{Case, FOLDER, Findings, Repository, repository};

/// The directory of a case that has the committed versions of its files.
const HEAD: &str = "HEAD/";

/// The library knows nothing about the job that deploys a stack.
const PIPELINE: &str = ".gitlab-ci.yml";

impl Case {
    /// Returns the command that checks it, or `None` if the library can.
    pub fn command(&self) -> Option<&'static str> {
        let has = |name| self.beside.keys().any(|it| it.starts_with(Path::new(FOLDER).join(name)));
        if has(HEAD) { Some("check --new") } else { has(PIPELINE).then_some("check") }
    }

    /// Returns a repository with the change in its working tree, and the files in that tree.
    pub fn check_out_change(&self) -> (Repository, Sources) {
        let others = self.beside.iter().map(|(path, bytes)| {
            (path.strip_prefix(FOLDER).unwrap().to_str().unwrap(), str::from_utf8(bytes).unwrap())
        });
        let all =
            self.files.iter().map(|(name, text)| (name.as_str(), text.as_str())).chain(others);
        let (old, today): (Vec<_>, Vec<_>) = all.partition(|(name, _)| name.starts_with(HEAD));
        let old: Vec<_> = old.into_iter().map(|(name, text)| (&name[HEAD.len()..], text)).collect();
        let folder = repository(&[&today[..], &old].concat());
        for (name, _) in old {
            fs::remove_file(folder.file(name)).unwrap();
        }
        let mut sources = Sources::default();
        for (name, text) in today {
            folder.write(name, text);
            sources.add(name, text);
        }
        (folder, sources)
    }

    /// Returns the findings of its [`Self::command`].
    pub(super) fn check_with(&self, command: &str) -> Findings {
        let (folder, sources) = self.check_out_change();
        let mut analysis = Analysis::default();
        for found in folder.list(command, "findings") {
            let text = |key: &str| found[key].as_str().unwrap();
            let (id, source) = sources.all().find(|(_, it)| it.name == text("path")).unwrap();
            let line =
                source.line_range(found["range"]["start"]["line"].as_u64().unwrap() as usize - 1);
            let (rule, level) = (
                testing::lookup(text("rule")).unwrap().id,
                Severity::parse(text("severity")).unwrap(),
            );
            let span = Span::new(id, line.start, line.end);
            let finding =
                testing::finding(rule, level, span, [text("message"), text("help")], None);
            analysis.diagnostics.push(finding);
        }
        Findings { sources, analysis }
    }
}
