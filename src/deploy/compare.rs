//! Compares a deploy with an earlier state, for `diff` and for the lenses of the editor.

use std::borrow::Cow;
use std::cmp::Reverse;
use std::collections::BTreeSet;
use std::path::PathBuf;
use std::sync::OnceLock;

use rustc_hash::FxHashSet;

use crate::analysis;
use crate::cluster::Cluster;
use crate::cluster::running::Running;
use crate::deploy::review::{self, Identity};
use crate::deploy::side::{self, Side};
use crate::deploy::{Contents, Inputs, lookups, make_names_relative, unknown};
use crate::engine::may_hide_objects;
use crate::hidden::{self, Hidden};
use crate::images;
use crate::not_checked::{Kind, NotChecked};
use crate::output::{Checked, Comparison, Introduced, Review, Reviewed, without_secrets};
use crate::plan::diff::{self, Object, Outcome};
use crate::plan::{self, Assumptions, Policy, WhatIf};
use crate::source::Sources;
use crate::stack::{Stack, Verdict};
use crate::swarm::spec::Specs;
use crate::swarm::{self, newer};

/// Above this product of nodes and services, an editor does not place tasks while someone types.
pub(crate) const MAX_PLACED_IN_EDITOR: usize = 200_000;

/// The state that a deploy is compared with. It belongs to one inventory.
#[derive(Debug)]
pub(crate) struct OldState {
    /// What runs before the deploy.
    pub running: Running,
    /// The stack files that `running` was derived from; `None` for a real swarm.
    stack: Option<OldStack>,
}

/// An earlier version of the stack files.
#[derive(Debug, Default)]
struct OldStack {
    sources: Sources,
    specs: Specs,
    hidden: Hidden,
    /// The nodes with the tasks of `specs`, placed on first use.
    placed: OnceLock<Cluster>,
    /// `None` if the stack did not exist.
    inputs: Option<Inputs>,
    /// The findings of `inputs`, analyzed on first use.
    findings: OnceLock<Vec<Identity>>,
    /// Whether Docker refuses the files, so that they were never deployed.
    is_refused: bool,
}

impl OldStack {
    fn findings(&self) -> &[Identity] {
        self.findings.get_or_init(|| {
            let Some(inputs) = &self.inputs else { return Vec::new() };
            // The new side always has a cluster, so the same rules must run here.
            let cluster = inputs.cluster.clone().unwrap_or_default();
            let request = analysis::Request { cluster: Some(&cluster), ..inputs.request() };
            let mut sources = inputs.sources.clone();
            let analysis =
                analysis::analyze_among(&mut sources, &request, &inputs.deploy.neighbors);
            analysis.diagnostics.iter().map(Identity::of).collect()
        })
    }
}

impl OldState {
    /// A running or saved swarm.
    pub(crate) fn swarm(running: Running) -> Self {
        Self { running, stack: None }
    }

    /// A revision, called `name`, that does not have the stack.
    pub(crate) fn absent(name: &str) -> Self {
        Self { running: side::running(name, &Specs::default()), stack: Some(OldStack::default()) }
    }

    /// The result of deploying earlier stack files, called `name` in reports. `shared` has the
    /// absolute paths of configs and secrets whose earlier content is unknown.
    ///
    /// # Errors
    ///
    /// If Docker refuses the files.
    pub(crate) fn deployed(
        inputs: &Inputs,
        name: &str,
        shared: &BTreeSet<PathBuf>,
    ) -> Result<Self, Box<Refused>> {
        let Prepared { sources, side, hidden } = prepare(inputs, Contents::Earlier(shared))?;
        let running = side::running(name, &side.specs);
        let inputs = Some(inputs.clone());
        let stack = OldStack { sources, specs: side.specs, hidden, inputs, ..OldStack::default() };
        Ok(Self { running, stack: Some(stack) })
    }

    /// The stack files of the revision `name`. If Docker refuses them, they were never deployed.
    pub(crate) fn revision(inputs: Inputs, name: &str) -> Self {
        Self::deployed(&inputs, name, &BTreeSet::new()).unwrap_or_else(|_| {
            let stack = OldStack { inputs: Some(inputs), is_refused: true, ..OldStack::default() };
            Self { stack: Some(stack), ..Self::absent(name) }
        })
    }

    /// The nodes with the tasks that run on them before the deploy.
    fn place<'a>(&'a self, cluster: &'a Cluster) -> &'a Cluster {
        match self.stack.as_ref().filter(|it| !it.specs.services.is_empty()) {
            Some(stack) => {
                stack.placed.get_or_init(|| plan::deployed(&stack.specs, cluster.clone()))
            }
            None => cluster,
        }
    }
}

/// Stack files that Docker refuses before it changes anything.
#[derive(Debug)]
pub(crate) struct Refused {
    pub sources: Sources,
    pub stack: Stack,
    pub verdict: Verdict,
}

/// How a comparison is made.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Options<'a> {
    /// What the settings require of a plan.
    pub policy: &'a Policy,
    pub assumptions: Assumptions,
    pub show_secrets: bool,
}

/// One side of a comparison, with its own copy of the sources.
struct Prepared {
    sources: Sources,
    side: Side,
    hidden: Hidden,
}

fn prepare(inputs: &Inputs, contents: Contents) -> Result<Prepared, Box<Refused>> {
    let mut sources = inputs.sources.clone();
    let mut side = inputs.prepare_with(&mut sources, contents);
    if inputs.in_editor {
        // The deploy may set the variables that the editor lacks.
        side.stack.problems.retain(|it| !it.lacks_variable);
    }
    if let Some(verdict) = side::refusal(&side.stack) {
        return Err(Box::new(Refused { sources, stack: side.stack, verdict }));
    }
    let hidden = inputs.secrets(&mut sources, &mut side.stack);
    Ok(Prepared { sources, side, hidden })
}

/// Compares a deploy with an old state, and passes the result to `show`.
///
/// # Errors
///
/// If Docker refuses the new stack files.
pub(crate) fn compare<T>(
    inputs: &Inputs,
    old: &OldState,
    options: Options,
    show: impl FnOnce(&Reviewed) -> T,
) -> Result<T, Box<Refused>> {
    let Prepared { sources, side: Side { stack, mut specs }, hidden } =
        prepare(inputs, Contents::Read)?;
    let (name, flags, running) = (inputs.name.as_str(), inputs.deploy.flags(), &old.running);
    swarm::images::add_facts(&stack, &mut specs);
    inputs.adapt_to(running, &stack, &mut specs);
    let before = inputs.cluster.as_ref().map(|cluster| old.place(cluster));
    let mut diff = diff::diff(&diff::Request {
        name,
        stack: &stack,
        specs: &specs,
        running,
        prune: flags.prunes(),
        cluster: before,
    });
    if !flags.resolves_all_images() {
        diff.tags = 0;
    }
    let unknown = unknown::mark(&mut diff, &stack, inputs);

    let sent = newer::read(&specs, running.api);
    let remaining = before.map(|cluster| pruned(cluster, running, inputs, &specs));
    let is_plannable = |cluster: &&Cluster| {
        let size = cluster.nodes.len().saturating_mul(sent.services.len());
        side::knows_tasks(cluster, running) && !(inputs.in_editor && size > MAX_PLACED_IN_EDITOR)
    };
    let what_if = WhatIf::default();
    let plan = remaining.as_deref().filter(is_plannable).map(|cluster| {
        let Options { policy, assumptions, .. } = options;
        let what_if = &what_if;
        let request =
            plan::Request { stack: name, specs: &sent, cluster, policy, what_if, assumptions };
        if inputs.in_editor { plan::brief(&request) } else { plan::plan(&request) }
    });

    let mut secrets = vec![Checked { hidden: &hidden, ..Checked::new(&sources, &[]) }];
    if let Some(old) = &old.stack {
        secrets.push(Checked { hidden: &old.hidden, ..Checked::new(&old.sources, &[]) });
    }
    let hidden = (!options.show_secrets).then_some(secrets.as_slice());
    let comparison = Comparison { diff: &diff, plan: plan.as_ref(), sources: &sources, hidden };
    let review = Review {
        findings: introduced(inputs, old, before, &comparison),
        unknown,
        image_reasons: images::explain(&stack, running, &specs),
        is_old_refused: old.stack.as_ref().is_some_and(|it| it.is_refused),
        not_checked: not_checked(inputs, old, &stack, &comparison),
    };
    Ok(show(&Reviewed { comparison, review: &review }))
}

/// The errors and warnings that the new stack has and the old state does not. `nodes` has the tasks
/// of the old state.
fn introduced(
    inputs: &Inputs,
    old: &OldState,
    nodes: Option<&Cluster>,
    comparison: &Comparison,
) -> Vec<Introduced> {
    let running = Some(Box::new(old.running.clone()));
    let cluster = Cluster { running, ..nodes.cloned().unwrap_or_default() };
    let mut sources = inputs.sources.clone();
    let request = analysis::Request { cluster: Some(&cluster), ..inputs.request() };
    let mut analysis = analysis::analyze_among(&mut sources, &request, &inputs.deploy.neighbors);
    let findings = &mut analysis.diagnostics;
    findings.retain(review::is_reviewed);
    match &old.stack {
        _ if findings.is_empty() => return Vec::new(),
        Some(stack) => review::remove_known(findings, stack.findings()),
        None => review::keep_changed(findings, comparison.diff, &sources, inputs),
    }
    if comparison.hidden.is_some() {
        let hidden = &hidden::hidden(&sources, &analysis.stack, &inputs.environment);
        *findings = without_secrets(&Checked { hidden, ..Checked::new(&sources, findings) });
    }
    if !inputs.in_editor {
        make_names_relative(&mut sources);
    }
    findings.sort_by_key(|it| Reverse(it.severity));
    findings.iter().map(|it| review::describe(it, &sources, comparison)).collect()
}

/// Returns the checks that could not be made for the services that change.
fn not_checked(
    inputs: &Inputs,
    old: &OldState,
    stack: &Stack,
    comparison: &Comparison,
) -> NotChecked {
    let services = comparison.diff.changes().filter(|it| it.object == Object::Service);
    let starts_tasks = services.filter(|it| it.outcome >= Outcome::Scale);
    let changed: FxHashSet<&str> = starts_tasks.filter_map(|it| it.key.as_deref()).collect();
    let mut part = stack.clone();
    part.services.retain(|it| changed.contains(it.name.value.as_str()));
    let mut gaps = inputs.not_checked(&part, comparison.sources, comparison.plan.is_some());
    // A lookup also decides whether an unchanged service restarts.
    gaps.add(Kind::ImageLookups, lookups::failures(stack, comparison.sources));
    if may_hide_objects(&old.running.name) {
        let created = comparison.diff.changes().filter(|it| it.outcome == Outcome::Create);
        gaps.add(Kind::HiddenObjects, created.map(|it| &it.name));
    }
    // Both sides have the same name, whatever it is.
    if old.stack.is_some() {
        gaps.remove(Kind::StackName);
    }
    if changed.is_empty() {
        for kind in [Kind::ExternalNetworks, Kind::ExternalSecrets, Kind::ExternalConfigs] {
            gaps.remove(kind);
        }
    }
    if old.stack.as_ref().is_some_and(|it| it.is_refused) {
        gaps.add(Kind::RunningState, [&inputs.name]);
    }
    gaps
}

/// The cluster without the services that `--prune` removes before the deploy.
pub(crate) fn pruned<'a>(
    cluster: &'a Cluster,
    running: &Running,
    inputs: &Inputs,
    specs: &Specs,
) -> Cow<'a, Cluster> {
    let mut cluster = Cow::Borrowed(cluster);
    if inputs.deploy.flags().prunes() {
        let kept: FxHashSet<&str> = specs.services.values().map(|it| it.name.as_str()).collect();
        let own: FxHashSet<&str> = running.services_of(&inputs.name).map(|it| it.0).collect();
        let stays = |name: &str| !own.contains(name) || kept.contains(name);
        let Cluster { services, tasks, .. } = cluster.to_mut();
        if let Some(services) = services {
            services.retain(|it| stays(&it.name.value));
        }
        if let Some(tasks) = tasks {
            tasks.retain(|it| stays(&it.service.value));
        }
    }
    cluster
}
