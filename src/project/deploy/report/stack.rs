//! The result of checking one stack, reduced to the data that reports and comparisons need.

use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;
use std::sync::{Arc, OnceLock};

use swarm_plan_core::cluster::{Cluster, NodeStatus};
use swarm_plan_core::hidden::{MaskingClues, Redactions};
use swarm_plan_core::image::image_repository_name;
use swarm_plan_core::source::{Sources, Span};
use swarm_plan_core::stack::{Stack, StackProblemDetails};
use swarm_plan_core::value::constraint::Role;
use swarm_plan_lint::analysis::AnalyzedDeploy;
use swarm_plan_lint::analysis::gaps::{Gap, GapKind, GapWeight, Gaps};
use swarm_plan_lint::behavior::traefik;
use swarm_plan_lint::behavior::traefik::swarm_state;
use swarm_plan_lint::rules::framework::assumption::Assumption;
use swarm_plan_lint::rules::framework::finding::Finding;
use swarm_plan_lint::rules::framework::suppression::Silenced;

use crate::deploy::{DeployInputs, make_names_relative};

/// The findings of a stack, and the files that they refer to.
///
/// This is what remains of an [`AnalyzedDeploy`] once the parsed files are freed. It keeps enough to compare two
/// commits, such as the fact that `shop` had a service `web` and used `${TAG}`.
///
/// Its findings are not masked, and include duplicates and those that a baseline accepts. `check` sets those aside in
/// a `CheckedStack`, and the output formats get the masked findings from a `ReportedStack`.
#[derive(Clone, Debug, Default)]
pub struct StackReport {
    /// Its index among the chosen stacks.
    pub index: usize,
    pub label: String,
    pub sources: Sources,
    /// Sorted by file and position.
    pub findings: Vec<Finding>,
    /// The findings that comments in the files suppress.
    pub silenced: Vec<Silenced>,
    /// The impacts of its change that comments silence without naming them.
    pub unnamed_impacts: Vec<Finding>,
    pub gaps: Gaps,
    /// The names of the workers that are down in its running swarm.
    pub dead_workers: Vec<String>,
    /// How many options and files of its proxies were not read.
    pub unread_routing: usize,
    /// The keys of its services; `None` if a mistake may hide some.
    pub services: Option<BTreeSet<String>>,
    /// The last part of the name of each service's image, such as `api` for `ghcr.io/shop/api:1.4`.
    pub image_names: BTreeMap<String, String>,
    /// Whether a file has invalid YAML, or a misspelled or misplaced key, which can hide other findings.
    pub is_malformed: bool,
    /// The absolute paths of the files without which it cannot be deployed.
    pub files: BTreeSet<PathBuf>,
    /// The variables that it uses, each with whether the deploy is known to set it.
    pub variables: BTreeMap<String, bool>,
    /// The variables and placeholders that it uses, and that the shell or the deploy fills in.
    pub outside_values: BTreeSet<String>,
    /// See [`swarm_state::digest`].
    pub routing: Option<u64>,
    /// The stack and its specs, if keeping them takes no further memory. Fixes are compared with them.
    pub analyzed: Option<Arc<AnalyzedDeploy>>,
    /// The data needed to locate the secrets in `sources`.
    clues: MaskingClues,
    /// The secrets to mask, located on first use.
    hidden: OnceLock<Redactions>,
}

impl StackReport {
    /// Builds the report of one stack by moving the findings out of its `analysis`. It also records the services,
    /// files and variables of the stack, so that two revisions can be compared without keeping the parsed files.
    ///
    /// `index` is the stack's position among the checked stacks. `clues` is used later to find the secrets to mask.
    pub fn new(
        index: usize,
        inputs: &DeployInputs,
        mut sources: Sources,
        analysis: &mut AnalyzedDeploy,
        clues: MaskingClues,
    ) -> Self {
        let knows_nodes = inputs.cluster.as_ref().is_some_and(|cluster| !cluster.nodes.is_empty());
        let mut gaps = inputs.gaps(&analysis.stack, &sources, knows_nodes);
        inputs.add_unknown_firewalls(&mut gaps);
        make_names_relative(&mut sources);

        let mut findings = std::mem::take(&mut analysis.report.findings);
        // Without an inventory, a severity can rest on a guess about the number of nodes. "Not checked" says so.
        let node_count_gaps =
            findings.iter().filter_map(|finding| assumed_nodes_gap(finding, &sources));
        gaps.add(GapKind::AssumedNodes, node_count_gaps);
        // A stack that was exported from a running swarm has no file in which the user could look up a line.
        if inputs.deploy.source.exported.is_some() {
            name_running_services(&mut findings, &inputs.name);
        }

        let stack = &analysis.stack;
        // A variable that is set only at deploy time, such as a CI secret, counts as set although it has no value here.
        let is_set = |name: &String| {
            inputs.environment.get(name).is_some()
                || inputs.deploy.source.deploy_time_variables.names.contains(name)
        };
        let variables = stack.variables.iter().map(|used| (used.name.clone(), is_set(&used.name)));
        let services = stack.services.iter().map(|service| service.name.value.clone());
        let has_syntax_error = stack.is_broken();
        let violates_schema = stack
            .problems
            .iter()
            .any(|problem| matches!(problem.fact, StackProblemDetails::Shape(_)));
        let traefik_labels_hash = swarm_state::digest(stack);

        let label = inputs.deploy.label();
        Self {
            index,
            findings: findings.into_iter().map(|it| it.listed_under(&label)).collect(),
            label,
            sources,
            silenced: std::mem::take(&mut analysis.report.silenced),
            unnamed_impacts: std::mem::take(&mut analysis.report.unnamed_impacts),
            gaps,
            dead_workers: inputs.cluster.as_deref().map_or_default(dead_workers),
            unread_routing: traefik::unread_parts(stack),
            // Invalid YAML can hide services, so the list is then unknown.
            services: (!has_syntax_error).then(|| services.collect()),
            image_names: image_names(stack),
            is_malformed: has_syntax_error || violates_schema,
            files: inputs.needed_files(stack),
            variables: variables.collect(),
            outside_values: inputs.outside_values(stack),
            routing: traefik_labels_hash,
            analyzed: None,
            clues,
            hidden: OnceLock::new(),
        }
    }

    /// Returns the report of a file that belongs to no stack. Its `sources` must not have a secret.
    pub fn of_file(label: String, sources: Sources, finding: Finding) -> Self {
        let finding = finding.listed_under(&label);
        Self { label, sources, findings: vec![finding], ..Self::default() }
    }

    /// Returns the name of the file that has a span.
    pub fn file_of(&self, span: Span) -> &str {
        &self.sources.get(span.source).name
    }

    /// Returns the secrets to mask. The first call locates them, which is expensive.
    pub fn hidden(&self) -> &Redactions {
        self.hidden.get_or_init(|| self.clues.hidden(&self.sources))
    }
}

fn image_names(stack: &Stack) -> BTreeMap<String, String> {
    let names = stack.services.iter().filter_map(|service| {
        let name = image_repository_name(service.image.as_ref()?).rsplit('/').next()?;
        Some((service.name.value.clone(), name.to_owned()))
    });
    names.collect()
}

/// Returns an entry for the report's "Not checked" list if the severity of a finding rests on an assumed number of
/// nodes, such as `one node` for a stack without an inventory.
fn assumed_nodes_gap(finding: &Finding, sources: &Sources) -> Option<Gap> {
    let assumed = finding.assumptions.iter().find_map(|it| match it {
        Assumption::MoreNodes(assumed) => Some(*assumed),
        _ => None,
    })?;

    let source = sources.get(finding.span.source);
    let line = source.line_of(finding.span.start()) + 1;
    let name = format!("{} at {}:{line}", finding.rule, source.name);

    Some(match &finding.service {
        // Here, a further node could separate a service from its data, so the entry says that and is not minor.
        Some(service) if finding.rule == swarm_plan_lint::rules::id::LOCAL_VOLUME_UNPINNED => {
            let service = service.escape_debug();
            let cause = format!(
                "{assumed}; if you add a node, `{service}` might start there with an empty volume"
            );
            Gap::new(name, &cause, None)
        }
        _ => Gap { weight: GapWeight::Minor, ..Gap::new(name, assumed, None) },
    })
}

/// Names the service in each finding of an exported stack, which has no file in which the user could look up a line.
fn name_running_services(findings: &mut [Finding], stack_name: &str) {
    for finding in findings {
        if let Some(service) = finding.service.clone() {
            finding.note(format!("This is the running service `{stack_name}_{service}`."));
        }
    }
}

/// Returns the names of the workers that a running swarm lists as down. A manager that is down has its own finding.
fn dead_workers(cluster: &Cluster) -> Vec<String> {
    if !cluster.running.as_ref().is_some_and(|it| it.is_real_swarm()) {
        return Vec::new();
    }

    let lost = cluster.down_nodes().map(|it| &cluster.nodes[it]);
    lost.filter(|it| it.role.value == Role::Worker && it.state.value == NodeStatus::Down)
        .map(|it| it.name.value.clone())
        .collect()
}
