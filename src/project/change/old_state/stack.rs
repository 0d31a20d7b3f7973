//! An earlier version of a stack's files, as it was loaded.

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::sync::{LazyLock, OnceLock};

use swarm_plan_core::hidden::Redactions;
use swarm_plan_core::source::{Files, Sources};
use swarm_plan_core::stack::derived::DerivedCache;
use swarm_plan_core::stack::environment::Environment;
use swarm_plan_core::swarm::spec::Specs;
use swarm_plan_lint::analysis;
use swarm_plan_lint::analysis::match_findings::FindingTally;

use crate::change::history::Acceptance;
use crate::change::old_state::OldFiles;
use crate::deploy::DeployInputs;

/// An earlier version of the stack files.
#[derive(Debug, Default)]
pub struct OldStack {
    pub sources: Sources,
    pub hidden: Redactions,
    /// Whether Docker refuses the files, so that they were never deployed.
    pub is_refused: bool,
    /// Whether Docker might reject the files at any step, including for a missing config or secret file.
    pub(in crate::change) may_be_rejected: bool,
    /// How far Docker gets with the files, decided on first use.
    pub(in crate::change) acceptance: OnceLock<Acceptance>,
    /// See [`DeployInputs::object_names`].
    pub(in crate::change) object_names: BTreeMap<PathBuf, String>,
    /// Its proxies with their files.
    pub routing: DerivedCache,
    /// As much of its specs as can be made, also if Docker refuses the files.
    pub(super) specs: Specs,
    /// `None` if the stack did not exist.
    pub(in crate::change) inputs: Option<DeployInputs>,
    /// The files that Docker rejects, if the state has only their valid parts.
    pub(super) rejected_inputs: Option<DeployInputs>,
    /// The findings of `inputs`, analyzed on first use.
    pub(super) findings: OnceLock<FindingTally<'static>>,
}

impl OldStack {
    /// The files among which the stack was read; `None` if it did not exist.
    pub(in crate::change) fn files(&self) -> Option<&dyn Files> {
        Some(self.inputs.as_ref()?.tree())
    }

    /// Returns the stack files as they were written; `None` if the stack did not exist.
    pub fn written_inputs(&self) -> Option<&DeployInputs> {
        self.inputs.as_ref().or(self.rejected_inputs.as_ref())
    }

    /// Whether Docker rejects the files, and their valid parts are assumed to run.
    pub fn is_guessed(&self) -> bool {
        self.rejected_inputs.is_some()
    }

    /// Returns the state, called `name`, that the valid parts of the files would give. If Docker rejects the files,
    /// this is the best guess at what is running.
    pub(in crate::change) fn as_if_accepted(&self, name: &str) -> OldFiles {
        let mut specs = self.specs.clone();
        // A key with the wrong indentation can look like a service, and one with an invalid name has never run.
        specs.services.retain(|key, service| {
            let has_image = !service.task_template.container_spec.image.is_empty();
            let has_valid_name =
                key.chars().all(|it| it.is_ascii_alphanumeric() || "._-".contains(it));
            has_image && has_valid_name
        });
        let stack = Self {
            specs,
            sources: self.sources.clone(),
            hidden: self.hidden.clone(),
            rejected_inputs: self.inputs.clone(),
            ..Self::default()
        };
        OldFiles::of_stack(name, stack)
    }

    /// The specs that the files have deployed.
    pub(super) fn deployed_specs(&self) -> &Specs {
        static NONE: LazyLock<Specs> = LazyLock::new(Specs::default);
        if self.is_refused { &NONE } else { &self.specs }
    }

    /// The variables of the deploy; `None` if the stack did not exist.
    pub fn environment(&self) -> Option<&Environment> {
        Some(&self.inputs.as_ref()?.environment)
    }

    pub(in crate::change) fn findings(&self) -> &FindingTally<'static> {
        self.findings.get_or_init(|| {
            let Some(inputs) = &self.inputs else { return FindingTally::default() };
            // The new side always has a cluster, so the same rules must run here.
            let cluster = inputs.cluster.as_deref().cloned().unwrap_or_default().with_running(None);
            let mut sources = inputs.sources.clone();
            let analyzed =
                analysis::findings_of(vec![(&mut sources, inputs.context_on(&cluster))]).pop();
            FindingTally::of(&analyzed.unwrap_or_default().report.findings)
        })
    }
}
