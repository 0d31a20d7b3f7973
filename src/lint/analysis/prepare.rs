//! Prepares a deploy: the one place that turns stack files into what a swarm receives.

use std::borrow::Cow;
use std::cell::OnceCell;
use std::collections::BTreeSet;
use std::path::Path;
use std::sync::{Arc, LazyLock, Mutex, OnceLock};

use swarm_plan_core::cluster::Cluster;
use swarm_plan_core::cluster::running::DeployedState;
use swarm_plan_core::plan::diff::{self, Diff};
use swarm_plan_core::plan::hash_assumed_values;
use swarm_plan_core::source::{Files, Sources, normalize_path};
use swarm_plan_core::stack::config_facts::ConfigFacts;
use swarm_plan_core::stack::context::SecretSearch;
use swarm_plan_core::stack::exposure::Section;
use swarm_plan_core::stack::neighborhood::Neighborhood;
use swarm_plan_core::stack::nodes::NodeSigns;
use swarm_plan_core::stack::running_text::RunningTexts;
use swarm_plan_core::stack::{self, DockerVerdict, RefusingStep, Stack, exposure};
use swarm_plan_core::swarm::env_files::EnvFilePath;
use swarm_plan_core::swarm::spec::Specs;
use swarm_plan_core::swarm::{convert, manager, newer, unknown};
use swarm_plan_core::value::inventory_facts::InventoryFacts;

use crate::analysis::contents::ContentLoading;
use crate::analysis::history::RevisionHistory;
use crate::analysis::inventory::Inventory;
use crate::analysis::problems::{drop_consequences, is_independent_of_variables};
use crate::analysis::stack_assumptions::StackAssumptions;
use crate::analysis::swarm::{StackInSwarm, SwarmMember};
use crate::analysis::value_origin::VariableOrigins;
use crate::analysis::{Request, adapt_specs, defaults, private_text, removed_services};
use crate::behavior::calls::{self, ServiceCalls};
use crate::behavior::stand_ins::add_written_names;
use crate::behavior::traefik::polling::RunningProxies;
use crate::deploy_tools::command::SwarmSelection;
use crate::deploy_tools::compose::mounted_file;
use crate::deploy_tools::wrong_swarm::WrongSwarm;
use crate::deploy_tools::{DeployFlags, DeployMethod, ReleaseMode};
use crate::rules;
use crate::rules::framework::collected::CollectedFindings;
use crate::rules::framework::rule::{CheckedStack, RuleTag, Surroundings};

/// The argument of [`prepare`]: the borrowed inputs of a deploy, and the options for one analysis of it.
///
/// `DeployInputs` owns the files and variables, and its `context` method lends them out. A caller overrides fields to
/// ask another question about the same files. For example, `diff` prepares the old `stack.yml` with an empty swarm,
/// and a stack that only takes up room in a simulation gets the `depth` [`PreparationDepth::Specs`].
#[derive(Clone, Copy)]
pub struct DeployContext<'a> {
    /// The files, and the swarm before the deploy. `cluster.running` is what the deploy is compared with.
    pub request: Request<'a>,
    /// The other stacks of the swarm, as far as they are known.
    pub neighbors: &'a Neighborhood,
    /// The facts that come with the nodes, such as the directories that all of them mount.
    pub inventory_facts: &'a InventoryFacts,
    /// The place of the stack among the others of its swarm, if there are any and the nodes are known.
    pub in_swarm: Option<&'a StackInSwarm>,
    /// Whether the cluster of the request is the one that `in_swarm` was made for.
    pub can_reuse_simulation: bool,
    /// Whether the inventory says something that was not understood, so that no finding about its nodes is certain.
    pub is_inventory_half_read: bool,
    /// Set if the running swarm is that of another environment.
    pub wrong_swarm: Option<&'a WrongSwarm>,
    /// The file that describes the swarm, unless the running swarm was read.
    pub inventory_path: Option<&'a std::path::Path>,
    /// The signs of a second node in the repository.
    pub node_signs: NodeSigns,
    /// The tool that deploys.
    pub method: &'a DeployMethod,
    /// The script and the one-based line of the deploy command, if the repository has one.
    pub command_location: Option<(&'a str, usize)>,
    /// The swarm that suggested commands reach. `None` is the default swarm.
    pub swarm: Option<&'a Arc<SwarmSelection>>,
    /// The Traefik services of the swarm, if that was read from a manager.
    pub running_proxies: Option<&'a RunningProxies>,
    /// Where the variables are set, if the deploy can have env files.
    pub variable_origins: Option<&'a dyn VariableOrigins>,
    pub flags: DeployFlags,
    pub contents: ContentLoading<'a>,
    /// The stack, if it has been loaded from the same sources. Preparing takes it.
    pub loaded: Option<&'a Mutex<Option<Stack>>>,
    /// The other revisions of the files, which show where the running services come from.
    pub history: Option<&'a dyn RevisionHistory>,
    /// Whether the file only describes a running stack, so that nothing is deployed.
    pub is_export: bool,
    /// Whether a comparison with a swarm shows the images and hosts that ignored env files give, as a reviewer needs them.
    pub shows_release: bool,
    /// How much is read besides the stack files.
    pub depth: PreparationDepth,
}

/// How much preparing finds out about a stack. Each includes those before it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum PreparationDepth {
    Specs,
    /// The configuration files that name other services, which decide the effect of a failure.
    Configs,
    /// The files that the stack names, and the rest of the deploy, which rules need.
    Surroundings,
    /// The secrets in all these files, which some rules report and each report has to mask.
    Secrets,
}

/// A deploy whose files are merged and converted to specs. [`prepare`] builds it, and `judge` runs the rules on it.
///
/// It has three sets of specs, each derived from the one before:
///
/// - `specs` is what the tool sends, with stand-ins for unknown values.
/// - `assumed` takes those values from the running services, so that `image: app:${TAG}` does not look like a change
///   just because `TAG` is unknown.
/// - `stored` lacks the fields that the manager's version does not know. The simulation uses this set.
pub struct PreparedDeploy<'a> {
    pub context: DeployContext<'a>,
    /// The merged stack files, with the problems that Docker and the manager have with them.
    pub stack: Stack,
    /// The specs as the tool sends them.
    pub specs: Specs,
    /// The specs with each unknown value taken from what runs, if there are such values.
    assumed: Option<Specs>,
    /// Docker's first error, if it refuses the deploy.
    pub verdict: Option<DockerVerdict>,
    /// The services that `docker stack rm` or `--prune` removes before any is created.
    pub removed: BTreeSet<String>,
    /// The swarm without those services.
    pub swarm: Option<Cow<'a, Cluster>>,
    stored: OnceCell<Specs>,
    in_swarm: OnceCell<Option<StackInSwarm>>,
    /// The table of calls, once something has asked for it.
    pub(super) calls: OnceLock<ServiceCalls>,
}

/// Loads the stack files and converts them to the specs that the deploy would send. This is the step before `judge`,
/// which runs the rules on the result.
///
/// It never fails: mistakes in the files are recorded in `stack.problems`, and Docker's first error in `verdict`.
/// `context.depth` says how much is read besides the stack files. Env files are added to `sources`, so that findings
/// can point into them.
pub fn prepare<'a>(sources: &mut Sources, context: DeployContext<'a>) -> PreparedDeploy<'a> {
    let request = &context.request;
    // Reuse the stack if the caller has already loaded it from these sources.
    let loaded = context.loaded.and_then(|it| it.lock().ok()?.take());
    let interpolate = true;
    let mut stack = loaded.unwrap_or_else(|| crate::analysis::load(sources, request, interpolate));
    stack.images.read_builds(&stack.services, &context.method.builds, request.disk);

    let (mut specs, verdict) = convert(&mut stack, sources, &context);

    if context.depth >= PreparationDepth::Surroundings {
        read_surroundings(&mut stack, &context);
    } else if context.depth == PreparationDepth::Configs {
        read_configs(&mut stack, &context);
    }
    let search = (context.depth >= PreparationDepth::Secrets)
        .then(|| find_secrets(&mut stack, sources, &context));
    adapt_specs::adapt(&mut specs, &stack, &context);
    stack.context.secret_search =
        search.map(|it| with_private_text(it, &stack, &specs, sources, &context));
    // An unknown value, as in `image: app:${TAG}`, must not look like a change to the running service.
    let assumed = with_running_values(&specs, &stack, &context);

    // Services that `docker stack rm` or `--prune` removes make room for the new tasks.
    stack.context.running_twin = super::running_twin::find(&stack, &specs, &context);
    let removed =
        removed_services::removed_services(&specs, stack.context.running_twin.as_ref(), &context);
    let swarm = swarm_at_start(&specs, &removed, &context);

    PreparedDeploy {
        context,
        stack,
        specs,
        assumed,
        verdict,
        removed,
        swarm,
        stored: OnceCell::new(),
        in_swarm: OnceCell::new(),
        calls: OnceLock::new(),
    }
}

/// Finds the secrets that are written in the stack files, in the files of configs and in env files, including those
/// that the deploy itself loads. Stores them in `stack.exposures`.
///
/// Returns the other facts that rules need about those files, such as which are outside Git, and which have the markers
/// of a merge conflict.
fn find_secrets(stack: &mut Stack, sources: &mut Sources, context: &DeployContext) -> SecretSearch {
    let Request { environment, disk, .. } = context.request;
    let mut exposures = exposure::find(stack, sources, disk);
    // A placeholder is no secret in use if each service overwrites it when it starts.
    exposures.retain(|it| !rules::is_overwritten_placeholder(it, stack, sources, disk));
    stack.exposures = exposures;

    let env_files = context.variable_origins.into_iter().flat_map(VariableOrigins::env_files);
    #[expect(clippy::disallowed_methods, reason = "these paths are as the user sees them")]
    let paths = env_files.filter_map(|it| std::path::absolute(it).ok());
    // Search each file once, even if the deploy names it in several ways.
    let paths: BTreeSet<_> = paths.map(|it| normalize_path(&it)).collect();
    for path in &paths {
        let found = exposure::in_loaded_file(path, stack, environment, sources, disk);
        stack.exposures.extend(found);
    }

    SecretSearch {
        outside_git: files_outside_git(stack, sources, disk).into_iter().collect(),
        script_readers: exposure::script_readers::find(stack, sources, disk),
        conflicts: super::conflicts::find(stack, context, &paths, sources),
        possible_configs: mounted_file::possible_configs(stack, disk),
        ..SecretSearch::default()
    }
}

/// Completes a `search` for secrets with the `PrivateText`, which decides what reports must mask because it comes from
/// outside Git, such as the values of ignored env files.
///
/// If the deploy is compared with a real swarm, that also covers the running values, and the result gets the strings in
/// which the swarm differs from the files.
fn with_private_text(
    search: SecretSearch,
    stack: &Stack,
    specs: &Specs,
    sources: &Sources,
    context: &DeployContext,
) -> SecretSearch {
    let Some(running) = context.running().filter(|it| it.is_real_swarm()) else {
        let private_text = private_text::find_in_files(stack, sources, context).map(Arc::new);
        return SecretSearch { private_text, ..search };
    };
    let (private, running_texts) =
        private_text::find_on_swarm(stack, specs, running, sources, context);
    SecretSearch { private_text: Some(Arc::new(private)), running_texts, ..search }
}

/// Returns the files for secrets that are already outside Git, so that no help tells the user to keep them out of it.
fn files_outside_git(stack: &Stack, sources: &Sources, disk: &dyn Files) -> BTreeSet<String> {
    // Such a help is given for an env file or a config that contains a secret, and for the empty file of a secret.
    let exposed = stack
        .exposures
        .iter()
        .filter(|it| matches!(it.section, Section::EnvFile | Section::Config));
    let secret_files = stack.secrets.iter().filter_map(|it| it.file.as_ref()).map(|it| &it.value);
    let empty = secret_files.filter(|file| disk.size(Path::new(file)).is_ok_and(|size| size == 0));
    let mut files: BTreeSet<_> =
        exposed.map(|it| &sources.get(it.span.source).name).chain(empty).cloned().collect();

    let root = stack.unknown.files.repository.as_ref();
    files.retain(|file| {
        let path = Path::new(file);
        let is_elsewhere = path.is_absolute() && root.is_some_and(|it| !path.starts_with(it));
        // Git still stores a file that it tracks, even if `.gitignore` matches it.
        (is_elsewhere || disk.is_ignored(path)) && !disk.is_tracked(path)
    });
    files
}

/// Returns the specs with each unknown value taken from what runs, if there are such values.
fn with_running_values(specs: &Specs, stack: &Stack, context: &DeployContext) -> Option<Specs> {
    let running = context.running()?;
    let names = &stack.unknown_values.names;
    if names.is_empty() {
        return None;
    }

    let mut specs = specs.clone();
    swarm_plan_core::plan::assume(&mut specs, names, running, context.request.stack_name);
    Some(specs)
}

/// Returns the swarm as it is when Docker starts to create and update services.
fn swarm_at_start<'a>(
    specs: &Specs,
    removed: &BTreeSet<String>,
    context: &DeployContext<'a>,
) -> Option<Cow<'a, Cluster>> {
    let cluster = context.request.cluster?;
    let jobs = removed_services::started_jobs(specs, context);
    let cleared = removed_services::without(cluster, removed, &jobs);
    Some(super::engine::on_all_nodes(cleared, context.request.levels.engine))
}

/// Converts the stack to specs, and adds the problems for which the client or the manager would refuse it.
///
/// Returns the specs, and Docker's first error if it certainly refuses the deploy.
fn convert(
    stack: &mut Stack,
    sources: &Sources,
    context: &DeployContext,
) -> (Specs, Option<DockerVerdict>) {
    let request = &context.request;
    // `context.contents` decides whether the contents of config and secret files are read.
    let ((mut specs, problems), are_files_read) =
        context.contents.with_files(request, |disk, existing, read_data| {
            let namespace = request.stack_name;
            (
                convert::convert(&convert::Input { stack, namespace, existing, disk, read_data }),
                read_data,
            )
        });
    // The stand-in for a value such as `memory: ${MEMORY}` must not decide what the manager accepts or places.
    unknown::withdraw(stack, request.stack_name, &mut specs);
    // The comparison with what runs needs to know whether `docker stack rm` comes first, and whether a script deploys
    // the services in steps.
    specs.facts.removes_stack = context.method.removal.is_some();
    specs.facts.is_in_steps = context.method.release != ReleaseMode::AtOnce;
    add_written_names(stack, sources, &mut specs);
    // An env file that only the deploy has adds nothing to a spec, so its path is kept for the comparison. The export
    // of a running stack doesn't show which env files it was deployed with.
    if !context.is_export {
        for (key, spec) in &specs.services {
            specs.facts.entry(spec).env_files =
                stack.service(key).map(|it| EnvFilePath::all(it, stack));
        }
    }

    let invalid_name = convert::check_name(request.stack_name);
    // An invalid stack name makes every derived name invalid, so report only the stack name.
    let refused =
        if invalid_name.is_none() { manager::refusals(stack, &specs) } else { Vec::new() };
    stack.problems.extend(problems.into_iter().chain(invalid_name).chain(refused));
    // The rules need the sizes to report a config or secret that is empty or too large. The conversion records them
    // only if it does not read the files.
    if are_files_read {
        super::contents::add_file_sizes(stack, request.disk);
    }

    let verdict = certain_verdict(stack, &mut specs, sources, context);
    // Report one problem for each mistake: drop those in a value that an earlier step has already refused.
    drop_consequences(&mut stack.problems);

    // Set aside the problems that unset variables cause, because the file itself may be correct. A problem stays if it
    // would be there whatever value the variable had.
    (stack.incomplete, stack.problems) = std::mem::take(&mut stack.problems)
        .into_iter()
        .partition(|it| it.lacks_variable && !is_independent_of_variables(&it.fact));
    (specs, verdict)
}

/// Returns Docker's first error among the certain refusals. Records in the `specs` which services have only doubtful ones.
///
/// A refusal is doubtful if the real deploy might avoid it: by setting `PORT` in `${PORT:-99999}`, or through a step
/// such as `sed` that edits the file first.
fn certain_verdict(
    stack: &Stack,
    specs: &mut Specs,
    sources: &Sources,
    context: &DeployContext,
) -> Option<DockerVerdict> {
    // A stack is partial if only some of its files are known. The tool that merges them may be Compose, which
    // understands more keys than Docker.
    let is_partial = stack.unknown.partial.is_some();
    let problems = stack.problems.iter().filter(|it| !is_partial || !rules::is_compose_only(it));
    let refusals: Vec<_> = problems.filter(|it| it.refusal.is_some()).collect();
    if refusals.is_empty() {
        return None;
    }

    // A refusal of a default, as in `${PORT:-99999}`, is doubtful, unless it is `unavoidable`: it remains even if the
    // variable is treated as unknown.
    let stack_assumptions = StackAssumptions::new(stack, sources);
    let unavoidable =
        defaults::unavoidable_refusals(&refusals, &stack_assumptions, sources, context);
    let (doubtful, certain): (Vec<_>, Vec<_>) = refusals.into_iter().partition(|it| {
        let needs_default =
            stack_assumptions.rests_on_default(it) && !unavoidable.contains(&it.span);
        needs_default || stack_assumptions.may_be_repaired(it)
    });
    for key in doubtful.iter().filter_map(|it| it.service.as_ref()) {
        // `has_refused_default` tells the diff not to predict that Docker stops at this service. So it must not be set
        // if the service also has a certain refusal.
        let is_refused = certain.iter().any(|it| it.service.as_ref() == Some(key));
        if !is_refused && let Some(spec) = specs.services.get(key) {
            specs.facts.entry(spec).has_refused_default = true;
        }
    }

    // In a partial stack, an error only counts if the files that we have not seen cannot repair it.
    stack::verdict(
        certain.into_iter().filter(|it| !is_partial || stack_assumptions.is_fault_of_file(it.span)),
    )
}

/// Adds what many rules need to know besides the stack files: the files that they name, and the rest of the deploy.
fn read_surroundings(stack: &mut Stack, context: &DeployContext) {
    let Request { disk, cluster, levels, .. } = context.request;
    read_configs(stack, context);
    stack.context.mounted_texts = crate::behavior::mounted_texts::read(stack, disk);
    stack.context.configs = ConfigFacts::of_stack(stack, disk);

    stack.context.nodes = context.inventory().nodes_of(stack);
    stack.context.is_established = context.node_signs.is_complete;
    stack.context.inventory = context.inventory_facts.clone();
    stack.context.builds = context.method.builds.clone();
    stack.context.engine = super::engine::newest(cluster, levels.engine);
    stack.context.neighborhood = context.neighbors.clone().into();
}

/// Reads the configuration files of proxies and of other programs that name services.
fn read_configs(stack: &mut Stack, context: &DeployContext) {
    let Request { disk, stack_name, .. } = context.request;
    stack_name.clone_into(&mut stack.context.stack_name);
    stack.context.routing = crate::behavior::traefik::read(stack, &context.method.builds, disk);
    // If only its directory is mounted, a file of Traefik is found through the path that `routing` has for it.
    let targets = crate::behavior::traefik::files(stack);
    stack.context.config_texts = calls::config::texts(stack, targets, disk);
}

impl<'a> DeployContext<'a> {
    /// Returns the context of a `docker stack deploy` without options, about whose script nothing is known.
    ///
    /// `request` has the files, the variables and the swarm, and `neighbors` the other stacks on that swarm. A caller
    /// that knows more overrides single fields of the result.
    pub fn plain(request: Request<'a>, neighbors: &'a Neighborhood) -> Self {
        // The context only borrows these, so the defaults have to outlive the call.
        static DOCKER: LazyLock<DeployMethod> = LazyLock::new(DeployMethod::default);
        static NO_FACTS: InventoryFacts = InventoryFacts::NONE;

        Self {
            request,
            neighbors,
            inventory_facts: request.cluster.map_or(&NO_FACTS, |it| &it.facts),
            method: &DOCKER,
            command_location: None,
            inventory_path: None,
            swarm: None,
            running_proxies: None,
            variable_origins: None,
            flags: DeployFlags::DOCKER,
            contents: ContentLoading::IfCompared,
            in_swarm: None,
            can_reuse_simulation: false,
            is_inventory_half_read: request.inventory.iter().any(|it| it.kind.loses_value()),
            wrong_swarm: None,
            node_signs: NodeSigns::default(),
            loaded: None,
            history: None,
            is_export: false,
            shows_release: true,
            depth: PreparationDepth::Secrets,
        }
    }

    /// Returns the context for a stack that only takes part in a simulation, so that no rule runs on it.
    pub fn for_simulation(&self) -> Self {
        let depth = if self.must_survive_failures() {
            PreparationDepth::Configs
        } else {
            PreparationDepth::Specs
        };
        Self { depth, ..*self }
    }

    /// Whether the settings have `survive`, so that a check needs the effects of failures.
    pub(crate) fn must_survive_failures(&self) -> bool {
        !self.request.levels.policy().survive.is_empty()
    }

    /// The nodes of the deploy.
    pub fn inventory(&self) -> Inventory<'a> {
        Inventory::new(self.request.cluster, self.node_signs)
    }

    /// The state that the deploy is compared with, if it is known.
    pub fn running(&self) -> Option<&'a DeployedState> {
        self.request.cluster?.running.as_deref()
    }
}

impl PreparedDeploy<'_> {
    /// Docker's error, if it refuses the files before it changes anything in the swarm.
    pub fn refusal(&self) -> Option<&DockerVerdict> {
        self.verdict.as_ref().filter(|it| it.step < RefusingStep::Networks)
    }

    /// Returns a copy of this deploy for reports, which must not print the secrets of running services. It has the
    /// `hashed` form of its swarm, in which hashes replace the values that might be secret.
    pub fn on_hashed_swarm<'h>(&'h self, hashed: &'h Cluster) -> PreparedDeploy<'h> {
        let request = Request { cluster: Some(hashed), ..self.context.request };
        let context = DeployContext { request, ..self.context };

        // An unknown value, such as `${TOKEN}`, was filled in from the running service, so it has to be hashed too.
        let mut assumed = self.assumed.clone();
        if let (Some(assumed), Some(revealed), Some(hashed)) =
            (&mut assumed, self.context.running(), context.running())
        {
            hash_assumed_values(assumed, &self.specs, revealed, hashed);
        }
        // `running_texts` has strings of the swarm in plain text.
        let mut stack = self.stack.clone();
        if let Some(search) = &mut stack.context.secret_search {
            search.running_texts = RunningTexts::default();
        }
        PreparedDeploy {
            context,
            stack,
            specs: self.specs.clone(),
            assumed,
            verdict: self.verdict.clone(),
            removed: self.removed.clone(),
            swarm: swarm_at_start(&self.specs, &self.removed, &context),
            stored: OnceCell::new(),
            in_swarm: OnceCell::new(),
            calls: self.calls.clone(),
        }
    }

    /// Returns the stack, which was prepared with these sources, as the rules get it.
    pub(super) fn for_rules<'s>(&'s self, sources: &'s Sources) -> CheckedStack<'s> {
        let DeployContext { request, method, depth, .. } = self.context;
        let mut surroundings = Surroundings::with_variables(request.environment);
        surroundings.files = (depth >= PreparationDepth::Surroundings).then_some(request.disk);
        surroundings.method = method;
        surroundings.cluster = request.cluster;
        surroundings.is_inventory_half_read = self.context.is_inventory_half_read;
        surroundings.wrong_swarm = self.context.wrong_swarm;
        surroundings.existing = request.existing;
        CheckedStack { stack: &self.stack, sources, calls: &self.calls, surroundings }
    }

    /// Runs the rules that read files, whatever the settings say, and drops their findings. A caller that records the
    /// reads learns from them which files the findings of the stack depend on.
    pub fn read_files_of_rules(&self, sources: &Sources) {
        for rule in rules::BUILT_IN.iter().filter(|it| it.has(RuleTag::ReadsFiles)) {
            let options = self.context.request.levels.options(rule.id);
            rule.check_stack(self.for_rules(sources), options, &mut CollectedFindings::default());
        }
    }

    /// Returns the calls of the stack, which was prepared with these sources.
    pub fn calls(&self, sources: &Sources) -> &ServiceCalls {
        self.calls.get_or_init(|| ServiceCalls::new(&self.stack, sources))
    }

    /// Returns the place of the stack in its swarm, or `None` if the nodes are only assumed.
    pub(super) fn in_swarm(&self, sources: &Sources) -> Option<&StackInSwarm> {
        let DeployContext { in_swarm, can_reuse_simulation, .. } = self.context;
        let of = |cluster| {
            StackInSwarm::of(
                SwarmMember::of(self, sources),
                cluster,
                in_swarm,
                can_reuse_simulation,
            )
        };
        self.in_swarm.get_or_init(|| self.context.inventory().known().map(of)).as_ref()
    }

    /// Returns a message if a plan of the stack would have too many tasks to fit in memory.
    pub fn excess(&self) -> Option<String> {
        swarm_plan_core::plan::too_many_tasks(
            self.specs.services.values().collect(),
            self.context.request.cluster?,
        )
    }

    /// The specs that are compared with what runs. They invent no change for an unknown value.
    pub(crate) fn compared_specs(&self) -> &Specs {
        self.assumed.as_ref().unwrap_or(&self.specs)
    }

    /// The specs as the manager stores them: without the fields that its version does not know.
    pub(crate) fn stored_specs(&self) -> &Specs {
        let api = self.context.running().and_then(|it| it.api);
        self.stored.get_or_init(|| newer::read(self.compared_specs(), api))
    }

    /// Compares the deploy with what runs. Returns `None` if that is unknown, or if Docker refuses the
    /// files.
    pub fn diff(&self) -> Option<Diff<'_>> {
        if self.refusal().is_some() {
            return None;
        }
        self.compare()
    }

    /// Compares as much of the deploy as could be converted with what runs.
    pub(super) fn compare(&self) -> Option<Diff<'_>> {
        Some(self.compare_with(self.context.running()?))
    }

    /// Compares the deploy with the `running` state, which need not be that of its context.
    pub fn compare_with<'s>(&'s self, running: &'s DeployedState) -> Diff<'s> {
        let DeployContext { request, flags, .. } = self.context;
        let compared = diff::Request {
            name: request.stack_name,
            stack: &self.stack,
            specs: self.compared_specs(),
            running,
            prune: flags.prunes(),
            // A cluster without nodes means that the nodes are unknown.
            cluster: request.cluster.filter(|it| !it.nodes.is_empty()),
        };
        let mut diff = diff::diff(&compared);
        // `tags` counts the services that restart if their tag has moved in the registry. With
        // `--resolve-image changed` or `never`, Docker does not look up an unchanged tag.
        if !flags.resolves_all_images() {
            diff.tags = 0;
        }
        diff
    }
}

/// Returns Docker's error if it refuses the stack before it changes anything in the swarm.
pub fn refusal(stack: &Stack) -> Option<DockerVerdict> {
    stack::verdict(&stack.problems).filter(|it| it.step < RefusingStep::Networks)
}
