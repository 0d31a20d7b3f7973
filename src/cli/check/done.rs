//! One stack, checked: what the report shows of it.

use std::sync::OnceLock;

use crate::analysis::{self, Analysis, Subject};
use crate::cli::error::Error;
use crate::deploy::{Deploy, Inputs, Workspace, make_names_relative};
use crate::diagnostic::Diagnostic;
use crate::hidden::{Clues, Hidden};
use crate::not_checked::NotChecked;
use crate::output::{About, Checked};
use crate::source::Sources;
use crate::suppression::Silenced;
use crate::tools::Tool;

/// The size of a large stack, in bytes.
const LARGE: usize = 1 << 20;

/// A stack that was checked.
pub(super) struct Done {
    /// What the report says of the stack itself.
    pub(super) about: About,
    /// The program that deploys it.
    pub(super) tool: Tool,
    pub(super) not_checked: NotChecked,
    sources: Sources,
    pub(super) diagnostics: Vec<Diagnostic>,
    /// What comments silence.
    silenced: Vec<Silenced>,
    /// What is found and not shown.
    pub(super) unshown: Vec<Diagnostic>,
    /// How many of these the baseline accepts.
    pub(super) accepted: usize,
    /// Where to look for what no output may show.
    clues: Clues,
    /// What that is, once a text is to be shown.
    hidden: OnceLock<Hidden>,
}

impl Done {
    /// What there is to tell of an analysis, and the rest of it.
    pub(super) fn of(
        inputs: &Inputs,
        mut sources: Sources,
        it: Analysis,
        clues: Clues,
    ) -> (Self, impl Sized + use<>) {
        let knows_nodes = inputs.cluster.as_ref().is_some_and(|it| !it.nodes.is_empty());
        let not_checked = inputs.not_checked(&it.stack, &sources, knows_nodes);
        make_names_relative(&mut sources);
        let (mut diagnostics, silenced) = (it.diagnostics, it.silenced);
        // An exported stack has no file in which the user could look up a line.
        for finding in diagnostics.iter_mut().filter(|_| inputs.deploy.exported.is_some()) {
            if let Some(service) = finding.service.clone() {
                finding.note(format!("This is the running service `{}_{service}`.", inputs.name));
            }
        }
        let done = Self {
            about: inputs.deploy.about(),
            tool: inputs.deploy.method.tool(),
            not_checked,
            sources,
            diagnostics,
            silenced,
            unshown: Vec::new(),
            accepted: 0,
            clues,
            hidden: OnceLock::new(),
        };
        (done, (it.stack, it.specs))
    }

    pub(super) fn shown(&self) -> Checked<'_> {
        let hidden = self.hidden.get_or_init(|| self.clues.hidden(&self.sources));
        Checked { hidden, ..self.counted() }
    }

    /// For a report that shows no text of the stack.
    pub(super) fn counted(&self) -> Checked<'_> {
        Checked {
            silenced: &self.silenced,
            unshown: &self.unshown,
            accepted: self.accepted,
            ..Checked::new(&self.sources, &self.diagnostics)
        }
    }
}

/// Checks stacks, several of them together. Returns those that could be read, and why the others could not.
/// `alone` says that the process has nothing else to do.
pub(super) fn check(
    deploys: Vec<Deploy>,
    workspace: &Workspace,
    alone: bool,
    show_secrets: bool,
) -> (Vec<Done>, Vec<Error>) {
    let (mut read, mut errors) = (Vec::new(), Vec::new());
    for deploy in deploys {
        match deploy.read_from(workspace) {
            Ok(mut inputs) => read.push((std::mem::take(&mut inputs.sources), inputs)),
            Err(error) => errors.push(error.into()),
        }
    }
    let size = |sources: &Sources| sources.all().map(|(_, it)| it.text.len()).sum::<usize>();
    let mut all = Vec::new();
    // Trees take many times the memory of their texts.
    for group in read.chunk_by_mut(|a, b| size(&a.0) + size(&b.0) < LARGE) {
        let subjects = group.iter_mut().map(|(sources, inputs)| Subject {
            sources,
            request: inputs.request(),
            neighbors: &inputs.deploy.neighbors,
        });
        let analyses = analysis::analyze_all(subjects);
        for ((sources, inputs), analysis) in group.iter_mut().zip(analyses) {
            let is_clean = analysis.diagnostics.is_empty() && analysis.silenced.is_empty();
            let clues = if show_secrets || is_clean {
                Clues::default()
            } else {
                Clues::of(&analysis.stack, &inputs.environment)
            };
            let (done, rest) = Done::of(inputs, std::mem::take(sources), analysis, clues);
            if alone && size(&done.sources) > LARGE {
                // The process ends soon; taking a large tree apart piece by piece would take longer.
                std::mem::forget(rest);
            }
            all.push(done);
        }
    }
    (all, errors)
}
