//! Judges the stacks that the user has chosen together with the others of their swarm, for `plan` and `ports`.
//!
//! To *prepare* a stack is to convert it to service specs as Docker would. To *judge* it is to run the rules on the
//! result. A [`SwarmMember`] is what a stack contributes to the simulation of its swarm: mainly those specs.

use std::sync::{Arc, Mutex};

use swarm_plan_core::cluster::{Cluster, Node};
use swarm_plan_core::plan::diff::{Diff, Object as DiffObject};
use swarm_plan_core::source::{Named, SourceId, Sources, Span, Spanned, ValueLocation};
use swarm_plan_core::stack::{Object, Stack, StackProblem, StackProblemDetails};
use swarm_plan_lint::analysis::outcome::{self, DeployStatus, StatusFinding};
use swarm_plan_lint::analysis::swarm::{StackInSwarm, SwarmMember, SwarmModel};
use swarm_plan_lint::analysis::{
    self, DeployAnalysis, DeployContext, JudgmentScope, PreparedDeploy, RulesToRun,
};
use swarm_plan_lint::behavior::services::known_replica_count;
use swarm_plan_lint::rules;
use swarm_plan_lint::rules::framework::diagnostic::Severity;
use swarm_plan_lint::rules::framework::finding::Finding;
use swarm_plan_lint::rules::framework::rule::{FailureScope, Group};

use crate::deploy::rejected_files::RejectedFiles;
use crate::deploy::shared_simulation::{links_of_running, member_of};
use crate::deploy::{DeployInputs, InputError, StackDeploy, Workspace};
use crate::repository::discovery::DeployEvidence;

/// The deploys of one swarm, in their order. Each has whether the user has chosen it.
pub struct SwarmDeploys {
    pub all: Vec<(StackDeploy, bool)>,
    /// The strongest evidence of the repository.
    pub strongest: DeployEvidence,
    /// It has the stacks that were loaded to find the swarms.
    pub workspace: Workspace,
    /// The inputs of their nodes, once those have been read. The stacks' own inputs leave them out.
    pub inventory: Option<DeployInputs>,
    /// All stacks of the repository, if the command needs the routes of those that only run.
    pub repository: Arc<[StackDeploy]>,
    /// Whether the command reports manual changes, which takes a search of the Git history.
    pub needs_history: bool,
    /// Whether to judge a stack that only lacks external objects. It still fails, but its placement and ports are known.
    pub accepts_missing_objects: bool,
}

/// A chosen stack that Docker or the manager refuses.
#[derive(Debug)]
pub struct RejectedStack {
    pub inputs: DeployInputs,
    pub refused: RejectedFiles,
    /// The errors that stop its deploy or its tasks.
    pub errors: Vec<Finding>,
}

/// A chosen stack that Docker accepts, with its judgment.
pub struct JudgedStack<'a, 'b> {
    pub inputs: &'a DeployInputs,
    pub sources: &'a Sources,
    pub prepared: &'a PreparedDeploy<'b>,
    /// The findings that keep its plan from getting `✓`, the worst first.
    pub status_findings: &'a [StatusFinding<'a>],
    pub member: Arc<SwarmMember>,
    /// Its index in the swarm.
    pub index: usize,
    /// The verdict from its findings and changes, before its tasks are placed.
    pub status: DeployStatus,
}

impl SwarmDeploys {
    /// Returns the deploys that the user has chosen.
    pub fn chosen(&self) -> impl Iterator<Item = &StackDeploy> {
        self.all.iter().filter_map(|(deploy, is_chosen)| is_chosen.then_some(deploy))
    }

    /// Judges the chosen deploys on the nodes of `cluster`, and calls `on_judged` for each that Docker accepts.
    /// Returns the swarm, and the chosen stacks that Docker rejects.
    ///
    /// `nodes_are_assumed` means that there is no inventory, and `cluster` is a guess. The rules then do not see it.
    ///
    /// # Errors
    ///
    /// If a file of a chosen stack cannot be read.
    pub fn judge(
        mut self,
        cluster: Cluster,
        nodes_are_assumed: bool,
        mut on_judged: impl FnMut(JudgedStack),
    ) -> Result<(Arc<SwarmModel>, Vec<RejectedStack>), InputError> {
        let cluster = Arc::new(cluster);
        let known_cluster = if nodes_are_assumed { None } else { Some(&*cluster) };
        let strongest_evidence = self.strongest;

        let from_files = self.chosen().filter(|it| it.source.exported.is_none());
        let from_files: Vec<_> = from_files.map(StackDeploy::stack_name).collect();
        let only_running =
            self.repository.iter().filter(|it| !from_files.contains(&it.stack_name()));
        let running_links = links_of_running(only_running, &cluster, &self.workspace);

        // The stacks compete for the same nodes, so the first pass collects the specs of all of them.
        let mut entries = Vec::new();
        let mut to_judge = Vec::new();
        let mut rejected = Vec::new();
        for (deploy, is_chosen) in std::mem::take(&mut self.all) {
            if !is_chosen {
                // A stack that was not chosen only takes up room. It is skipped if it cannot be read.
                let member = deploy.member(&cluster, nodes_are_assumed, &self.workspace);
                entries.extend(member.map(|member| deploy.entry(member, strongest_evidence)));
                continue;
            }

            let inputs = deploy.read_for(&cluster, &self.workspace)?;
            let (mut sources, stack) = self.load(&inputs);
            let nodes = self.locate_nodes(known_cluster, &mut sources)?;
            // `prepare` takes the stack out of the mutex instead of parsing it again.
            let stack = Mutex::new(Some(stack));
            let context =
                DeployContext { loaded: Some(&stack), ..self.context(&inputs, nodes.as_deref()) };
            let prepared = analysis::prepare(&mut sources, context);
            // A verdict is the error with which Docker rejects the deploy.
            if let Some(verdict) = prepared.verdict.clone() {
                let errors = errors(&prepared, &sources);
                // If only an external secret is missing, for example, placement and ports are still known.
                let can_still_judge =
                    self.accepts_missing_objects && lacks_only_external_objects(&prepared, &errors);
                if !can_still_judge {
                    let refused = RejectedFiles { sources, stack: prepared.stack, verdict };
                    rejected.push(RejectedStack { inputs, refused, errors });
                    continue;
                }
            }

            let mut member = member_of(&prepared, &sources, nodes_are_assumed);
            self.mark_scaled_up(&mut member, &inputs);
            let entry = inputs.deploy.entry(member, strongest_evidence);
            let index_in_swarm = entries.len();
            to_judge.push((index_in_swarm, Arc::clone(&entry.member), inputs));
            entries.push(entry);
        }

        // The second pass judges each chosen stack in the complete swarm.
        let swarm = SwarmModel::new(entries, Arc::clone(&cluster), running_links);
        for (index, member, inputs) in to_judge {
            self.judge_in_swarm(&inputs, member, &swarm, index, known_cluster, &mut on_judged)?;
        }
        Ok((swarm, rejected))
    }

    /// Runs the rules on the stack at `index` of `swarm`, and calls `on_judged` with the findings and the stack's
    /// status, which says whether its deploy works, is a risk or fails.
    ///
    /// `known_cluster` has the nodes of `swarm`, or is `None` if they are only assumed.
    fn judge_in_swarm(
        &self,
        inputs: &DeployInputs,
        member: Arc<SwarmMember>,
        swarm: &Arc<SwarmModel>,
        index: usize,
        known_cluster: Option<&Cluster>,
        on_judged: impl FnOnce(JudgedStack),
    ) -> Result<(), InputError> {
        let (mut sources, stack) = self.load(inputs);
        let nodes = self.locate_nodes(known_cluster, &mut sources)?;
        // `prepare` takes the stack out of the mutex instead of parsing it again.
        let stack = Mutex::new(Some(stack));
        let in_swarm = StackInSwarm::new(swarm, index);
        let context = DeployContext {
            loaded: Some(&stack),
            in_swarm: Some(&in_swarm),
            // `swarm` was built for these same nodes, so its simulation can be reused.
            can_reuse_simulation: true,
            ..self.context(inputs, nodes.as_deref())
        };
        let prepared = &analysis::prepare(&mut sources, context);

        let scope = JudgmentScope { rules: RulesToRun::Plan, simulation: None };
        let mut judgment = analysis::judge(prepared, &sources, scope);
        let ignores = &inputs.deploy.options.inherited_ignores;
        judgment
            .report
            .findings
            .retain(|it| !ignores.iter().any(|ignore| ignore.silences(it, &prepared.stack)));
        // These findings make the deploy a risk or a failure.
        let status_findings = &status_findings(&judgment);

        // A stack that Docker rejects gets here if it only lacks external objects. Its deploy still fails.
        let is_rejected = prepared.verdict.is_some();
        let rejection = is_rejected.then_some(DeployStatus::REFUSED);
        let statuses =
            status_findings.iter().map(|status_finding| status_finding.status).chain(rejection);
        // The tasks are placed later, for the whole swarm.
        let placement = None;
        let worst_status = outcome::status_of_deploy(judgment.diff.as_ref(), placement, statuses);
        on_judged(JudgedStack {
            inputs,
            sources: &sources,
            prepared,
            status_findings,
            member,
            index,
            status: worst_status,
        });
        Ok(())
    }

    /// Reads the inventory or the running swarm again into the `sources` of one stack, and returns the `known` nodes
    /// with their locations there. Findings and ignore comments in the inventory then work as in `check`. Returns
    /// `None` if the nodes are only assumed.
    fn locate_nodes(
        &self,
        known: Option<&Cluster>,
        sources: &mut Sources,
    ) -> Result<Option<Arc<Cluster>>, InputError> {
        let Some((known, inventory)) = known.zip(self.inventory.as_ref()) else { return Ok(None) };
        let Some(read) = inventory.deploy.clone().read_nodes(&self.workspace, sources)? else {
            return Ok(None);
        };
        let mut located = Arc::clone(&read.cluster);
        // The nodes of `--add` follow those of the file. They have no location, so they get the start of the inventory.
        let inventory = located.nodes.first().map_or_default(|it| it.name.span().source);
        for added in known.nodes.iter().skip(located.nodes.len()) {
            Arc::make_mut(&mut located).nodes.push(at_start_of(inventory, added));
        }
        Ok(Some(located))
    }

    /// Marks the services to which `--scale` gives more replicas than their file does.
    fn mark_scaled_up(&self, member: &mut SwarmMember, inputs: &DeployInputs) {
        for (key, count) in &inputs.deploy.options.replicas {
            let (_, written) = &*self.workspace.parse_cache.load_shared(inputs);
            let has_enough =
                written.service(key).is_some_and(|it| known_replica_count(it) >= Some(*count));
            if let Some(spec) = member.specs.services.get(key) {
                member.specs.facts.entry(spec).is_scaled_up = !has_enough;
            }
        }
    }

    /// Loads a chosen stack, with the numbers of replicas that `--scale` sets.
    fn load(&self, inputs: &DeployInputs) -> (Sources, Stack) {
        let (sources, mut stack) = self.workspace.parse_cache.load(inputs);
        for service in &mut stack.services {
            if let Some(count) = inputs.deploy.options.replicas.get(&service.name.value) {
                // The file has another number, so findings point at the service.
                service.value.deploy.get_or_insert_default().replicas =
                    Some(Spanned::new(*count, service.name.place));
            }
        }
        (sources, stack)
    }

    /// Returns the context in which a chosen deploy is analyzed. `cluster` is `None` if the nodes are only assumed.
    fn context<'a>(
        &'a self,
        inputs: &'a DeployInputs,
        cluster: Option<&'a Cluster>,
    ) -> DeployContext<'a> {
        let context = cluster.map_or_else(|| inputs.context(), |it| inputs.context_on(it));
        // Searching the Git history is costly, so a command such as `ports` turns it off.
        let history = context.history.filter(|_| self.needs_history);
        // The inventory is read once for the whole swarm, so the stack's own `inputs` lack the facts about it.
        let of_nodes = self.inventory.as_ref().map(DeployInputs::context);
        DeployContext {
            is_inventory_half_read: self
                .inventory
                .as_ref()
                .is_some_and(|it| inputs.misses_details_in(it)),
            inventory_path: of_nodes.and_then(|it| it.inventory_path),
            history,
            ..context
        }
    }
}

/// Returns the kind and the name of the external object whose absence is this problem, if Docker rejects that.
pub fn missing_object(problem: &StackProblem) -> Option<(Object, &str)> {
    match &problem.fact {
        StackProblemDetails::ExternalMissing { object, name, scope: None, .. }
            if problem.refusal.is_some() =>
        {
            Some((*object, name))
        }
        _ => None,
    }
}

/// Whether Docker will accept a stack once its external objects exist. The `errors` must name them,
/// which they do not if the rule is turned off.
fn lacks_only_external_objects(prepared: &PreparedDeploy, errors: &[Finding]) -> bool {
    let mut rejections = prepared.stack.problems.iter().filter(|it| it.refusal.is_some());
    let mut blockers = errors.iter().filter(|it| it.stage.stops == FailureScope::Deploy).peekable();
    rejections.all(|it| missing_object(it).is_some())
        && blockers.peek().is_some()
        && blockers.all(|it| rules::id::MISSING_EXTERNAL_OBJECTS.contains(&it.rule))
}

/// Returns the findings that keep a plan from getting `✓`. Besides those that count against any deploy, these are the
/// warnings of the rules for which `concerns_plan` holds, and those about new tasks that might not start.
fn status_findings<'a>(judgment: &'a DeployAnalysis) -> Vec<StatusFinding<'a>> {
    let mut status_findings = judgment.status_findings();
    // A doubt about starting doesn't matter if the deploy keeps the service's tasks, which have started already.
    let keeps_tasks = |finding: &Finding| {
        let mut changes = judgment.diff.iter().flat_map(Diff::changes);
        changes.any(|it| {
            it.object == DiffObject::Service
                && it.key == finding.service
                && !outcome::starts_tasks(it)
        })
    };
    for finding in &judgment.report.findings {
        let is_of_plan = rules::definition(finding.rule).concerns_plan()
            || (finding.says_tasks_might_not_start() && !keeps_tasks(finding));
        let is_relevant = is_of_plan && finding.severity >= Severity::Warning;
        if is_relevant && !status_findings.iter().any(|it| std::ptr::eq(it.finding, finding)) {
            status_findings.push(StatusFinding::of_risk(finding));
        }
    }
    status_findings
}

/// Locates a node of `--add`, which no file has, at the start of the `inventory`. Without a location, a finding about it
/// would appear at the start of each stack file.
fn at_start_of(inventory: SourceId, added: &Named<Node>) -> Named<Node> {
    let start = ValueLocation::at(Span::new(inventory, 0, 0));
    let mut node = added.clone();
    node.name.place = start;
    node.value.role.place = start;
    if let Some(zone) = &mut node.value.zone {
        zone.place = start;
    }
    node
}

/// Returns the findings for which a deploy certainly fails, without those that are about the inventory.
fn errors(prepared: &PreparedDeploy, sources: &Sources) -> Vec<Finding> {
    let scope = JudgmentScope { rules: RulesToRun::Verdict, simulation: None };
    let mut findings = analysis::judge(prepared, sources, scope).report.findings;

    findings.retain(|finding| {
        let is_of_nodes =
            rules::lookup(finding.rule).is_some_and(|it| it.group == Group::Inventory);
        finding.fails_deploy() && !is_of_nodes
    });
    findings
}
