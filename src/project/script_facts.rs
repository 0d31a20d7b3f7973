//! The facts collected from a repository's scripts and documents.

use std::collections::BTreeSet;
use std::rc::Rc;

use crate::project::path;
use crate::project::placeholder;
use crate::project::script::budget::{Budget, SEARCH};
use crate::project::shell::{FileEdit, Output, Source, State};
use crate::tools::{Login, Method};

/// The deploys and related commands found so far, in the order in which they were read.
#[derive(Debug, Default)]
pub(super) struct ScriptFacts {
    pub(super) deploys: Vec<Deploy>,
    /// The files that scripts generate, with their sources.
    pub(super) made: Vec<Made>,
    /// The script calls that were already followed, with their arguments, so that each is followed
    /// once.
    pub(super) calls: BTreeSet<String>,
    /// The variables that a workflow step sets for later steps.
    pub(super) handed_on: Vec<(String, String)>,
    /// Files that Compose starts.
    pub(super) started: Vec<(String, Source)>,
    /// Commands that can edit a YAML file in place.
    pub(super) edits: Vec<FileEdit>,
    /// The paths of the scripts that exceeded the budget. They can deploy more than was found.
    pub(super) over_budget: Vec<String>,
    /// The logins so far in the file that is being read.
    pub(super) logins: Vec<Login>,
    pub(super) budget: Rc<Budget>,
}

/// The text of a script, with a mapping to the lines of the file that contains it.
#[derive(Clone, Debug, Default)]
pub(super) struct Place {
    pub(super) path: String,
    /// Whether the text is documentation, of which a reader may run only some commands.
    pub(super) is_document: bool,
    pub(super) text: String,
    /// The one-based line in the file for each line of `text`.
    pub(super) lines: Vec<usize>,
}

/// A deploy command, with its paths not yet resolved.
#[derive(Clone, Debug)]
pub(super) struct Deploy {
    pub(super) path: String,
    pub(super) line: usize,
    pub(super) is_document: bool,
    pub(super) name: Option<String>,
    pub(super) files: Vec<Wanted>,
    pub(super) env_files: Vec<String>,
    pub(super) given: BTreeSet<String>,
    pub(super) others: bool,
    pub(super) method: Method,
    /// Why only a part of the stack is known, as a clause such as "`a.yml` is a template".
    pub(super) partial: Option<String>,
}

/// One of the files that are deployed together.
#[derive(Clone, Debug, PartialEq)]
pub(super) enum Wanted {
    File(Source),
    /// The output of a program.
    Printed(Output),
    /// A path of the tree that need not look like a stack file, such as a playbook or a template.
    Exact(String),
}

#[derive(Clone, Debug)]
pub(super) struct Made {
    /// The path of the script that generates the file.
    pub(super) by: String,
    pub(super) file: Source,
    pub(super) from: Output,
}

impl Place {
    /// Creates the place for a whole file.
    pub(super) fn whole(path: &str, text: &str) -> Self {
        let lines = (1..=text.split('\n').count()).collect();
        Self { path: path.to_owned(), is_document: false, text: text.to_owned(), lines }
    }

    /// Creates the place of an entry in a list of stacks. `line` is one-based.
    pub(super) fn line_of(path: &str, line: usize) -> Self {
        Self { path: path.to_owned(), lines: vec![line], ..Self::default() }
    }

    /// Returns the line in the file of the command at offset `at`. For a command with several
    /// lines, this is the first that mentions `stack` or `deploy`.
    fn line(&self, at: usize) -> usize {
        let at = at.min(self.text.len());
        let before = memchr::memchr_iter(b'\n', &self.text.as_bytes()[..at]).count();
        let names = |it: &&str| it.contains("stack") || it.contains("deploy");
        let lines: Vec<&str> = self.text.split('\n').skip(before).take(30).collect();
        let on = lines.iter().position(names).unwrap_or_default();
        self.lines.get(before + on).copied().unwrap_or(1)
    }
}

impl ScriptFacts {
    pub(super) fn made(&mut self, place: &Place, file: Source, mut from: Output) {
        if !self.budget.spend(256 + file.path.len() + from.size()) {
            return;
        }
        from.processing.saved_as.push(path::name(&file.path).to_owned());
        if file.path == placeholder::variable("GITHUB_ENV", None) {
            let lines =
                from.text.iter().flat_map(|it| it.lines()).filter_map(|it| it.split_once('='));
            self.handed_on
                .extend(lines.map(|(name, value)| (name.trim().to_owned(), value.to_owned())));
        } else if !matches!(file.path.as_str(), "/dev/null" | "" | "&1" | "&2") {
            self.made.push(Made { by: place.path.clone(), file, from });
        }
    }

    /// Records a deploy whose command starts at the byte offset `at`, unless the budget is exceeded.
    pub(super) fn deploy(
        &mut self,
        place: &Place,
        at: usize,
        state: &State,
        name: Option<String>,
        files: Vec<Wanted>,
        mut method: Method,
    ) -> Option<&mut Deploy> {
        let file_costs = files.iter().map(|file| match file {
            Wanted::File(Source { path, .. }) | Wanted::Exact(path) => SEARCH / 4 + 64 * path.len(),
            Wanted::Printed(output) => SEARCH / 4 + 64 * output.size(),
        });
        let cost = SEARCH / 2 + state.size() / 2 + at / 16 + 64 * self.logins.len();
        if !self.budget.spend(cost + file_costs.sum::<usize>()) {
            return None;
        }
        // The values in a document are examples.
        if !place.is_document {
            method.variables = state.known_values();
        }
        method.logins.clone_from(&self.logins);
        self.deploys.push(Deploy {
            path: place.path.clone(),
            line: place.line(at),
            is_document: place.is_document,
            name,
            files,
            env_files: state.env_files.clone(),
            given: BTreeSet::clone(&state.given),
            others: state.others,
            method,
            partial: None,
        });
        self.deploys.last_mut()
    }
}
