//! The old side of a comparison that comes from stack files.

use std::collections::BTreeSet;
use std::path::PathBuf;
use std::sync::{Arc, OnceLock};

use swarm_plan_core::cluster::Cluster;
use swarm_plan_core::cluster::running::DeployedState;
use swarm_plan_core::hidden::Redactions;
use swarm_plan_core::source::Sources;
use swarm_plan_core::stack::refused::Refused as Refusal;
use swarm_plan_core::stack::{Stack, StackProblem, StackProblemDetails};
use swarm_plan_core::swarm::spec::Specs;
use swarm_plan_core::swarm::validate;
use swarm_plan_lint::analysis::contents::running;
use swarm_plan_lint::analysis::swarm::StackInSwarm;
use swarm_plan_lint::analysis::swarm::earlier::EarlierSwarm;
use swarm_plan_lint::analysis::{self, ContentLoading, DeployContext, PreparationDepth};
use swarm_plan_lint::behavior::calls;
use swarm_plan_lint::behavior::traefik::route_change::OtherStacks;

use crate::change::StackImpact;
use crate::change::history::FixedRejection;
use crate::change::old_state::{OldStack, free_ports_of_removed_stacks};
use crate::deploy::DeployInputs;
use crate::deploy::footprint::LoadedStack;
use crate::deploy::rejected_files::RejectedFiles;

/// The result of deploying earlier stack files, such as those of a revision.
#[derive(Debug)]
pub struct OldFiles {
    /// The services and objects that the files give.
    pub(super) running: DeployedState,
    pub(in crate::change) stack: OldStack,
    /// The new findings and lost inputs of the stack, if the files are a revision of its repository.
    pub impact: Option<StackImpact>,
    /// The other stacks of the revision. Set only if they may also have changed and `impact` is `None`.
    pub others: Option<OtherStacks>,
    /// Set if Docker rejects the base of a change, but not the new version.
    pub(in crate::change) fixed_rejection: Option<FixedRejection>,
    /// The nodes with `running` on them, built on first use.
    swarm: OnceLock<Cluster>,
    /// Like `swarm`, but with the other stacks of the swarm too.
    earlier: OnceLock<EarlierSwarm>,
}

impl OldFiles {
    /// A revision, called `name`, that does not have the stack.
    pub fn absent(name: &str) -> Self {
        Self::of_stack(name, OldStack::default())
    }

    /// The result of deploying earlier stack files, called `name` in reports. `unversioned` has the
    /// absolute paths of configs and secrets whose earlier content is unknown.
    ///
    /// # Errors
    ///
    /// If Docker refuses the files.
    pub fn deployed(
        inputs: &DeployInputs,
        name: &str,
        unversioned: &BTreeSet<PathBuf>,
    ) -> Result<Self, Box<RejectedFiles>> {
        let (state, refused) =
            Self::of_earlier_files(inputs, None, name, unversioned, PreparationDepth::Secrets);
        refused.map_or(Ok(state), Err)
    }

    /// Builds the state that deploying the earlier files in `inputs` would give, and returns Docker's error if it cannot
    /// load them.
    ///
    /// - `loaded` saves parsing the files again.
    /// - `name` is the name of the state in reports.
    /// - `unversioned` has the paths of the configs and secrets whose earlier content is unknown, for example because
    ///   Git ignores them.
    /// - `depth` says whether to build only the specs, or also to read the files that the stack names and find the
    ///   secrets to mask.
    fn of_earlier_files(
        inputs: &DeployInputs,
        loaded: Option<(Sources, Stack)>,
        name: &str,
        unversioned: &BTreeSet<PathBuf>,
        depth: PreparationDepth,
    ) -> (Self, Option<Box<RejectedFiles>>) {
        let (mut sources, parsed_stack) = inputs.to_prepare(loaded);
        let contents = ContentLoading::Earlier(unversioned);
        // Today's swarm says nothing about what existed at the time, so the specs are built without it.
        let empty_swarm = Cluster::default();
        let context = DeployContext {
            contents,
            depth,
            loaded: Some(&parsed_stack),
            ..inputs.context_on(&empty_swarm)
        };
        let mut prepared = analysis::prepare(&mut sources, context);

        let mut secrets_to_mask = secrets(inputs, &sources, &prepared.stack, depth);
        // Usually both sides have the same values from the shell, and the new side masks them. With `diff --was`, this
        // side has values of its own, which it must mask itself.
        if depth == PreparationDepth::Secrets && !inputs.deploy.source.shell_values.is_empty() {
            secrets_to_mask.private = prepared.private_text(&sources, None);
        }
        let routing = prepared.stack.context.routing.clone();
        // A network with an invalid subnet never existed, so fixing the subnet must not look like an update.
        remove_uncreatable_objects(&mut prepared.specs, &prepared.stack);
        let mut specs = std::mem::take(&mut prepared.specs);

        let object_names_by_file = inputs.object_names(&prepared.stack);
        let is_missing =
            |file: &PathBuf| !unversioned.contains(file) && inputs.tree().size(file).is_err();
        let has_docker_error = prepared.verdict.is_some();
        // `may_be_rejected` is a cheap, generous test, which says whether `Acceptance::of` has to look closer. Besides
        // Docker's errors, it covers a config or secret whose `file:` is missing, empty or perhaps too large.
        let may_be_rejected = has_docker_error
            || object_names_by_file.keys().any(is_missing)
            || prepared.stack.problems.iter().any(is_doubtful_size);

        // `is_refused` is narrower: Docker cannot even load the files. The state is returned in that case too.
        let load_error = match RejectedFiles::require_loadable(prepared, &sources) {
            Ok(loaded) => {
                specs.facts.stack = Some(with_config_contents(loaded.stack, inputs, depth));
                None
            }
            Err(rejected) => Some(rejected),
        };
        let stack = OldStack {
            sources,
            hidden: secrets_to_mask,
            is_refused: load_error.is_some(),
            may_be_rejected,
            object_names: object_names_by_file,
            routing,
            specs,
            inputs: Some(inputs.clone()),
            rejected_inputs: None,
            findings: OnceLock::new(),
            acceptance: OnceLock::new(),
        };
        (Self::of_stack(name, stack), load_error)
    }

    /// The stack files of the revision `name`. If Docker refuses them, they were never deployed. Unless the `depth`
    /// includes their secrets, no report may quote them.
    pub fn revision(loaded: LoadedStack, name: &str, depth: PreparationDepth) -> Self {
        let LoadedStack { mut inputs, sources, stack } = loaded;
        let mut unversioned = inputs.object_files(&stack);
        unversioned.retain(|path| inputs.tree().is_ignored(path));

        // The editor does not have the variables of the deploy, so it loads the files again with those unknown.
        let loaded = (!inputs.in_editor).then_some((sources, stack));
        if inputs.in_editor {
            inputs = inputs.with_unknown_variables();
        }
        let (state, _) = Self::of_earlier_files(&inputs, loaded, name, &unversioned, depth);
        state
    }

    /// The result of deploying a `stack`, called `name` in reports.
    pub(super) fn of_stack(name: &str, stack: OldStack) -> Self {
        Self {
            running: running(name, stack.deployed_specs()),
            stack,
            impact: None,
            others: None,
            fixed_rejection: None,
            swarm: OnceLock::new(),
            earlier: OnceLock::new(),
        }
    }

    /// Its name in reports, such as a revision.
    pub(in crate::change) fn name(&self) -> &str {
        &self.running.name
    }

    /// Returns a copy of this revision in which `specs` are running instead of its own. This is for a base that
    /// probably never ran in full, as when the change reverts a commit that failed CI.
    ///
    /// The copy counts as accepted by Docker. It lacks `others`, the `object_names` and the cached results.
    pub(in crate::change) fn corrected(&self, specs: Specs) -> Self {
        let own = &self.stack;
        let stack = OldStack {
            specs: specs.with_facts(own.deployed_specs().facts.clone()),
            sources: own.sources.clone(),
            hidden: own.hidden.clone(),
            routing: own.routing.clone(),
            inputs: own.inputs.clone(),
            ..OldStack::default()
        };
        Self {
            impact: self.impact.clone(),
            fixed_rejection: self.fixed_rejection.clone(),
            ..Self::of_stack(&self.running.name, stack)
        }
    }

    /// The specs of the same stack under its old name, if that keeps running.
    fn former_specs(&self) -> Option<&Specs> {
        Some(&self.impact.as_ref()?.facts.deploy.former_stack.as_ref()?.specs)
    }

    /// The specs whose tasks are on the nodes before the deploy. A renamed stack has none of its own yet.
    fn placed_specs(&self) -> &Specs {
        self.former_specs().unwrap_or_else(|| self.stack.deployed_specs())
    }

    /// Leaves the old tasks unplaced if the deploy of `inputs` has the same specs. Returns whether it has.
    pub(super) fn skip_simulation(&mut self, inputs: &DeployInputs) -> bool {
        let in_swarm = inputs.deploy.swarm.in_swarm.as_ref();
        let same =
            in_swarm.and_then(|it| EarlierSwarm::unless_changed(self.stack.deployed_specs(), it));
        same.is_some_and(|it| self.earlier.set(it).is_ok())
    }

    /// Returns `None` without an inventory.
    fn earlier(&self, inputs: &DeployInputs) -> Option<&EarlierSwarm> {
        let nodes = inputs.cluster.as_ref()?;
        Some(self.earlier.get_or_init(|| {
            EarlierSwarm::new(self.placed_specs(), &inputs.sources, &inputs.context(), nodes)
        }))
    }

    /// Returns the place of a deploy among the others that follow these stack files.
    pub(super) fn place(&self, inputs: &DeployInputs) -> Option<StackInSwarm> {
        Some(self.earlier(inputs)?.place(inputs.deploy.swarm.in_swarm.as_ref()?))
    }

    /// See [`OldState::swarm_before`](super::OldState::swarm_before).
    pub(super) fn swarm_before(&self, inputs: &DeployInputs) -> &Cluster {
        self.swarm.get_or_init(|| {
            let mut cluster = inputs.cluster.as_deref().cloned().unwrap_or_default();
            // Stack files do not say where their tasks run, so that comes from a simulation.
            if let Some(earlier) = self.earlier(inputs) {
                cluster = earlier.part(self.placed_specs(), cluster);
            }

            let mut running = self.running.clone();
            self.restore_earlier_names(&mut running, inputs);
            self.add_services_of_other_stacks(&mut running);
            free_ports_of_removed_stacks(&mut running, inputs);
            cluster.with_running(Some(running))
        })
    }

    /// Keeps Docker from seeming to reject the deploy of `inputs` for an update, such as new content for a config, if
    /// the object in `state` probably had another name, as with `name: site-${VERSION}` or a renamed stack.
    fn restore_earlier_names(&self, state: &mut DeployedState, inputs: &DeployInputs) {
        let Some(old_inputs) = &self.stack.inputs else { return };
        old_inputs.rename_earlier_versions(state, inputs);

        let earlier_stack_name =
            self.impact.as_ref().and_then(|it| it.facts.deploy.earlier_name.as_ref());
        if let Some(name) = earlier_stack_name {
            inputs.return_edited_objects(state, name);
        }
    }

    /// Gives `state` the services that other stacks leave behind.
    fn add_services_of_other_stacks(&self, state: &mut DeployedState) {
        // If `shop` is now deployed as `store`, the services of `shop` keep running.
        if let Some(specs) = self.former_specs() {
            state.services.extend(running("", specs).services.into_inner());
        }
        // A service that moves here from another stack has left its data behind, so the rules must see it.
        let departed = self.impact.iter().flat_map(|it| it.context.departed.iter());
        for service in departed.flat_map(|it| it.services()) {
            state
                .services
                .entry(service.spec.name.clone())
                .or_insert_with(|| service.clone().into());
        }
    }
}

/// Reads the configuration files of a stack, unless preparing it to this `depth` has done so. They have its ports.
fn with_config_contents(
    mut stack: Stack,
    inputs: &DeployInputs,
    depth: PreparationDepth,
) -> Arc<Stack> {
    if depth < PreparationDepth::Surroundings {
        let targets = stack.context.config_texts.targets.clone();
        stack.context.config_texts = calls::config::texts(&stack, targets, inputs.tree());
    }
    Arc::new(stack)
}

/// Locates the secrets of a stack, if it was prepared to that depth.
fn secrets(
    inputs: &DeployInputs,
    sources: &Sources,
    stack: &Stack,
    depth: PreparationDepth,
) -> Redactions {
    if depth == PreparationDepth::Secrets {
        inputs.secrets(sources, stack)
    } else {
        Redactions::default()
    }
}

/// Removes the objects that no manager can have created, so that their repair is not taken for an update.
fn remove_uncreatable_objects(specs: &mut Specs, stack: &Stack) {
    for problem in stack.problems.iter().filter(|it| it.refusal.is_some()) {
        match &problem.fact {
            StackProblemDetails::Refused { reason: Refusal::Subnet { .. }, .. } => {
                specs.networks.retain(|_, it| validate::network(it).is_empty());
            }
            StackProblemDetails::Refused { reason: Refusal::ServiceName(_), .. } => {
                specs.services.retain(|key, _| problem.service.as_ref() != Some(key));
            }
            _ => {}
        }
    }
}

/// Whether a problem records a size of a config or secret that some version of Swarm rejects.
fn is_doubtful_size(problem: &StackProblem) -> bool {
    // No version rejects a file for being too large below this size.
    let lowest_limit = validate::SECRET_LIMIT as u64;
    matches!(problem.fact, StackProblemDetails::FileSize { size, .. } if size == 0 || size >= lowest_limit)
}
