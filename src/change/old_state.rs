//! The state that a deploy is compared with.

use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;
use std::sync::{Arc, LazyLock, OnceLock};

use swarm_plan_core::cluster::Cluster;
use swarm_plan_core::cluster::pairing::copy_ids;
use swarm_plan_core::cluster::running::{DeployedState, belongs_to_stack};
use swarm_plan_core::hidden::Redactions;
use swarm_plan_core::source::{Files, Sources};
use swarm_plan_core::stack::derived::DerivedCache;
use swarm_plan_core::stack::environment::Environment;
use swarm_plan_core::stack::refused::Refused as Refusal;
use swarm_plan_core::stack::{Problem, Stack, StackProblemDetails};
use swarm_plan_core::swarm::facts::SpecFacts;
use swarm_plan_core::swarm::spec::Specs;
use swarm_plan_core::swarm::validate;

use crate::analysis::PreparationDepth;
use crate::analysis::contents::running;
use crate::analysis::match_findings::FindingTally;
use crate::analysis::swarm::StackInSwarm;
use crate::analysis::swarm::earlier::EarlierSwarm;
use crate::analysis::{self, ContentLoading, DeployContext, PreparedDeploy};
use crate::change::StackImpact;
use crate::change::context::ChangeContext;
use crate::change::history::Acceptance;
use crate::change::history::FixedRejection;
use crate::change::swarm_values::{ConfigContents, RealSwarm, hash_unknown_variables};
use crate::deploy::DeployInputs;
use crate::deploy::footprint::LoadedStack;
use crate::deploy::rejected_files::RejectedFiles;
use crate::models::calls;
use crate::models::traefik::route_change::OtherStacks;

/// What a deploy is compared with: a real swarm, or the result of deploying earlier stack files.
///
/// [`DeployedState`] lists the services and objects. This type adds where they come from. For `diff --live`, `running`
/// is read from the manager, and `stack` is `None`. For `diff main`, `running` is derived from the `stack.yml` of that
/// revision, and `stack` keeps those files, so that their findings and text can be compared too.
///
/// It caches the nodes of the first deploy that it is used with, so it must not be reused with another inventory.
#[derive(Debug)]
pub(crate) struct OldState {
    pub running: DeployedState,
    /// The stack files that `running` was derived from; `None` for a real swarm.
    pub stack: Option<OldStack>,
    /// The new findings and lost inputs of the stack, if the state is a revision of its repository.
    pub impact: Option<StackImpact>,
    /// The other stacks of the revision. Set only if they may also have changed and `impact` is `None`.
    pub others: Option<OtherStacks>,
    /// Set if Docker rejects the base of a change, but not the new version.
    pub fixed_rejection: Option<FixedRejection>,
    /// The nodes with `running` on them, built on first use.
    swarm: OnceLock<Cluster>,
    /// Like `swarm`, but with the other stacks of the swarm too, if the state comes from stack files.
    earlier: OnceLock<EarlierSwarm>,
    /// The nodes of a snapshot, if the deploy is placed on those of an inventory instead.
    saved_nodes: Option<Cluster>,
    /// The swarm that `running` is taken from, if `diff` compares with a real one.
    real: Option<Arc<RealSwarm>>,
    /// A copy of this state with hashes instead of values, if `running` has values that no report may show.
    shown: Option<Box<Self>>,
}

/// An earlier version of the stack files.
#[derive(Debug, Default)]
pub(crate) struct OldStack {
    pub sources: Sources,
    pub hidden: Redactions,
    /// Whether Docker refuses the files, so that they were never deployed.
    pub is_refused: bool,
    /// Whether Docker might reject the files at any step, including for a missing config or secret file.
    pub(super) may_be_rejected: bool,
    /// How far Docker gets with the files, decided on first use.
    pub(super) acceptance: OnceLock<Acceptance>,
    /// See [`DeployInputs::object_names`].
    pub(super) object_names: BTreeMap<PathBuf, String>,
    /// Its proxies with their files.
    pub routing: DerivedCache,
    /// As much of its specs as can be made, also if Docker refuses the files.
    specs: Specs,
    facts: SpecFacts,
    /// `None` if the stack did not exist.
    pub(super) inputs: Option<DeployInputs>,
    /// The files that Docker rejects, if the state has only their valid parts.
    rejected_inputs: Option<DeployInputs>,
    /// The findings of `inputs`, analyzed on first use.
    findings: OnceLock<FindingTally<'static>>,
}

impl OldStack {
    /// The files among which the stack was read; `None` if it did not exist.
    pub(super) fn files(&self) -> Option<&dyn Files> {
        Some(self.inputs.as_ref()?.tree())
    }

    /// Returns the stack files as they were written; `None` if the stack did not exist.
    pub(crate) fn written_inputs(&self) -> Option<&DeployInputs> {
        self.inputs.as_ref().or(self.rejected_inputs.as_ref())
    }

    /// Whether Docker rejects the files, and their valid parts are assumed to run.
    pub(crate) fn is_guessed(&self) -> bool {
        self.rejected_inputs.is_some()
    }

    /// Returns the state, called `name`, that the valid parts of the files would give. If Docker rejects the files,
    /// this is the best guess at what is running.
    pub(super) fn as_if_accepted(&self, name: &str) -> OldState {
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
            facts: self.facts.clone(),
            sources: self.sources.clone(),
            hidden: self.hidden.clone(),
            rejected_inputs: self.inputs.clone(),
            ..Self::default()
        };
        OldState::of_files(name, stack)
    }

    /// The variables of the deploy; `None` if the stack did not exist.
    pub(crate) fn environment(&self) -> Option<&Environment> {
        Some(&self.inputs.as_ref()?.environment)
    }

    pub(super) fn findings(&self) -> &FindingTally<'static> {
        self.findings.get_or_init(|| {
            let Some(inputs) = &self.inputs else { return FindingTally::default() };
            // The new side always has a cluster, so the same rules must run here.
            let cluster =
                Cluster { running: None, ..inputs.cluster.as_deref().cloned().unwrap_or_default() };
            let mut sources = inputs.sources.clone();
            let analyzed =
                analysis::findings_of(vec![(&mut sources, inputs.context_on(&cluster))]).pop();
            FindingTally::of(&analyzed.unwrap_or_default().report.findings)
        })
    }
}

impl OldState {
    /// A running or saved swarm.
    pub(crate) fn swarm(running: DeployedState) -> Self {
        Self {
            running,
            stack: None,
            impact: None,
            others: None,
            fixed_rejection: None,
            swarm: OnceLock::new(),
            earlier: OnceLock::new(),
            saved_nodes: None,
            real: None,
            shown: None,
        }
    }

    /// The old side of `diff` for one `stack` of a running or saved swarm.
    pub(crate) fn of_real_swarm(swarm: Arc<RealSwarm>, stack: &str) -> Self {
        let shown = Self::swarm(swarm.shown.clone());
        let state = match swarm.revealed_for(stack) {
            Some(revealed) => Self { shown: Some(Box::new(shown)), ..Self::swarm(revealed) },
            None => shown,
        };
        Self { real: Some(swarm), ..state }
    }

    /// Whether the rules see running values that no report may show.
    pub(crate) fn has_revealed_values(&self) -> bool {
        self.shown.is_some()
    }

    /// Returns the real swarm before a deploy as a report may show it: with hashes in place of possible secrets.
    pub(crate) fn hashed_swarm(&self, inputs: &DeployInputs, prepared: &PreparedDeploy) -> Cluster {
        let mut swarm = self.shown.as_deref().unwrap_or(self).swarm_before(inputs).clone();
        if let Some(running) = &mut swarm.running {
            hash_unknown_variables(running, prepared);
        }
        swarm
    }

    /// The contents of the running configs, as far as they are known.
    pub(super) fn config_contents(&self) -> &ConfigContents {
        static NONE: LazyLock<ConfigContents> = LazyLock::new(ConfigContents::default);
        self.real.as_ref().map_or(&NONE, |it| &it.configs)
    }

    /// Adds the nodes of its snapshot, so that its tasks can be found on the nodes of an inventory.
    pub(crate) fn with_saved_nodes(self, nodes: Cluster) -> Self {
        Self { saved_nodes: Some(nodes), ..self }
    }

    /// A revision, called `name`, that does not have the stack.
    pub(crate) fn absent(name: &str) -> Self {
        Self::of_files(name, OldStack::default())
    }

    /// The result of deploying earlier stack files, called `name` in reports. `unversioned` has the
    /// absolute paths of configs and secrets whose earlier content is unknown.
    ///
    /// # Errors
    ///
    /// If Docker refuses the files.
    pub(crate) fn deployed(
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

        let secrets_to_mask = secrets(inputs, &sources, &prepared.stack, depth);
        let routing = prepared.stack.context.routing.clone();
        // A network with an invalid subnet never existed, so fixing the subnet must not look like an update.
        remove_uncreatable_objects(&mut prepared.specs, &prepared.stack);
        let specs = std::mem::take(&mut prepared.specs);
        let mut facts = std::mem::take(&mut prepared.facts);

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
                facts.stack = Some(with_config_contents(loaded.stack, inputs, depth));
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
            facts,
            inputs: Some(inputs.clone()),
            rejected_inputs: None,
            findings: OnceLock::new(),
            acceptance: OnceLock::new(),
        };
        (Self::of_files(name, stack), load_error)
    }

    /// The stack files of the revision `name`. If Docker refuses them, they were never deployed. Unless the `depth`
    /// includes their secrets, no report may quote them.
    pub(crate) fn revision(loaded: LoadedStack, name: &str, depth: PreparationDepth) -> Self {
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

    fn of_files(name: &str, stack: OldStack) -> Self {
        let deployed = if stack.is_refused { &Specs::default() } else { &stack.specs };
        let running = running(name, deployed);
        Self { stack: Some(stack), ..Self::swarm(running) }
    }

    /// Returns this revision with the `specs` that its history has shown to run.
    pub(super) fn corrected(&self, specs: Specs) -> Self {
        let mut stack = OldStack { specs, facts: self.facts().clone(), ..OldStack::default() };
        if let Some(own) = &self.stack {
            stack.sources = own.sources.clone();
            stack.hidden = own.hidden.clone();
            stack.routing = own.routing.clone();
            stack.inputs.clone_from(&own.inputs);
        }
        Self {
            impact: self.impact.clone(),
            fixed_rejection: self.fixed_rejection.clone(),
            ..Self::of_files(&self.running.name, stack)
        }
    }

    /// The other parts of the change that follows this state. There are none unless the state is a revision.
    pub(super) fn change_context(&self) -> &ChangeContext {
        static NONE: LazyLock<ChangeContext> = LazyLock::new(ChangeContext::default);
        self.impact.as_ref().map_or(&NONE, |it| &it.context)
    }

    /// The facts about the running services that only their stack files have.
    pub(super) fn facts(&self) -> &SpecFacts {
        self.stack.as_ref().filter(|it| !it.is_refused).map_or(SpecFacts::NONE, |it| &it.facts)
    }

    /// The specs that the stack files have deployed.
    pub(super) fn specs(&self) -> &Specs {
        static NONE: LazyLock<Specs> = LazyLock::new(Specs::default);
        self.stack.as_ref().filter(|it| !it.is_refused).map_or(&NONE, |it| &it.specs)
    }

    /// The specs of the same stack under its old name, if that keeps running.
    fn former_specs(&self) -> Option<&Specs> {
        Some(&self.impact.as_ref()?.facts.former_stack.as_ref()?.specs)
    }

    /// The specs whose tasks are on the nodes before the deploy. A renamed stack has none of its own yet.
    fn placed_specs(&self) -> &Specs {
        self.former_specs().unwrap_or_else(|| self.specs())
    }

    /// Leaves the old tasks unplaced if the deploy of `inputs` has the same specs. Returns whether it has.
    pub(crate) fn skip_simulation(&mut self, inputs: &DeployInputs) -> bool {
        let in_swarm = inputs.deploy.swarm.in_swarm.as_ref();
        let same = in_swarm.and_then(|it| EarlierSwarm::unless_changed(self.specs(), it));
        same.is_some_and(|it| self.earlier.set(it).is_ok())
    }

    /// Returns `None` for a real swarm, and without an inventory.
    fn earlier(&self, inputs: &DeployInputs) -> Option<&EarlierSwarm> {
        let nodes = self.stack.as_ref().and(inputs.cluster.as_ref())?;
        Some(self.earlier.get_or_init(|| {
            EarlierSwarm::new(self.placed_specs(), &inputs.sources, &inputs.context(), nodes)
        }))
    }

    /// Returns the place of a deploy among the others that follow these stack files.
    pub(super) fn place(&self, inputs: &DeployInputs) -> Option<StackInSwarm> {
        Some(self.earlier(inputs)?.place(inputs.deploy.swarm.in_swarm.as_ref()?))
    }

    /// Returns the swarm before the deploy of `inputs`: the nodes, if they are known, with the services and tasks of
    /// this state. The result of the first call is cached.
    pub(super) fn swarm_before(&self, inputs: &DeployInputs) -> &Cluster {
        self.swarm.get_or_init(|| {
            let mut cluster = inputs.cluster.as_deref().cloned().unwrap_or_default();
            if let Some(saved) = &self.saved_nodes {
                copy_ids(saved, &mut cluster);
            }
            // Stack files do not say where their tasks run, so that comes from a simulation.
            if let Some(earlier) = self.earlier(inputs) {
                cluster = earlier.part(self.placed_specs(), cluster);
            }

            let mut running = self.running.clone();
            self.restore_earlier_names(&mut running, inputs);
            self.adjust_other_stacks(&mut running, inputs);
            Cluster { running: Some(Box::new(running)), ..cluster }
        })
    }

    /// Keeps Docker from seeming to reject the deploy of `inputs` for an update, such as new content for a config, if
    /// the object in `state` probably had another name, as with `name: site-${VERSION}` or a renamed stack.
    fn restore_earlier_names(&self, state: &mut DeployedState, inputs: &DeployInputs) {
        let Some(old_inputs) = self.stack.as_ref().and_then(|it| it.inputs.as_ref()) else {
            return;
        };
        old_inputs.rename_earlier_versions(state, inputs);

        let earlier_stack_name = self.impact.as_ref().and_then(|it| it.facts.earlier_name.as_ref());
        if let Some(name) = earlier_stack_name {
            inputs.return_edited_objects(state, name);
        }
    }

    /// Gives `state` the services that other stacks leave behind, and frees the ports of the stacks that the deploy of
    /// `inputs` removes first.
    fn adjust_other_stacks(&self, state: &mut DeployedState, inputs: &DeployInputs) {
        // If `shop` is now deployed as `store`, the services of `shop` keep running.
        if let Some(specs) = self.former_specs() {
            state.services.extend(running("", specs).services);
        }
        // A service that moves here from another stack has left its data behind, so the rules must see it.
        for service in self.change_context().departed.iter().flat_map(|it| it.services()) {
            state.services.entry(service.spec.name.clone()).or_insert_with(|| service.clone());
        }

        // After `docker stack rm blog`, the ports of `blog` are free.
        for stack in &inputs.deploy.source.method.removed_stacks {
            let specs = state.services.values_mut().map(|it| &mut it.spec);
            for spec in specs.filter(|it| belongs_to_stack(&it.labels, stack)) {
                spec.endpoint_spec = None;
            }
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
        (stack.context.config_contents, ..) = calls::config::contents(&stack, inputs.tree());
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
fn is_doubtful_size(problem: &Problem) -> bool {
    // No version rejects a file for being too large below this size.
    let lowest_limit = validate::SECRET_LIMIT as u64;
    matches!(problem.fact, StackProblemDetails::FileSize { size, .. } if size == 0 || size >= lowest_limit)
}
