//! Compares a deploy with an earlier state, for `diff` and for the lenses of the editor.

use std::borrow::Cow;
use std::collections::BTreeSet;
use std::path::PathBuf;
use std::sync::OnceLock;

use rustc_hash::FxHashSet;

use crate::cluster::Cluster;
use crate::cluster::running::Running;
use crate::deploy::side::{self, Side};
use crate::deploy::{Contents, Inputs};
use crate::hidden::Hidden;
use crate::output::{Checked, Comparison};
use crate::plan::diff::{self, Diff, Object, Outcome, Remark};
use crate::plan::{self, Assumptions, Policy, WhatIf};
use crate::source::{Sources, Span};
use crate::stack::{Stack, Verdict};
use crate::swarm::newer;
use crate::swarm::spec::Specs;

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
        let stack = OldStack { sources, specs: side.specs, hidden, placed: OnceLock::new() };
        Ok(Self { running, stack: Some(stack) })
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
    show: impl FnOnce(&Comparison) -> T,
) -> Result<T, Box<Refused>> {
    let Prepared { sources, side: Side { stack, mut specs }, hidden } =
        prepare(inputs, Contents::Read)?;
    let (name, flags, running) = (inputs.name.as_str(), inputs.deploy.flags, &old.running);
    inputs.resolve_images(&mut specs, running);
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
    mark_unknown(&mut diff, &stack, inputs);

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
    Ok(show(&Comparison { diff: &diff, plan: plan.as_ref(), sources: &sources, hidden }))
}

/// The cluster without the services that `--prune` removes before the deploy.
pub(crate) fn pruned<'a>(
    cluster: &'a Cluster,
    running: &Running,
    inputs: &Inputs,
    specs: &Specs,
) -> Cow<'a, Cluster> {
    let mut cluster = Cow::Borrowed(cluster);
    if inputs.deploy.flags.prunes() {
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

/// Withdraws the predictions that depend on a variable whose value only the deploy knows: the
/// value may be the one that runs.
fn mark_unknown(diff: &mut Diff, stack: &Stack, inputs: &Inputs) {
    let environment = &inputs.environment;
    let unknown = stack.variables.iter().filter(|variable| {
        let is_unset_in_editor = inputs.in_editor && !variable.has_default;
        !environment.contains_key(&variable.name)
            && (environment.given().holds(&variable.name) || is_unset_in_editor)
    });
    let unknown: Vec<Span> = unknown.map(|it| it.place.span).collect();
    let is_unknown = |span: &Span| {
        unknown.iter().any(|text| {
            text.source == span.source && span.start() <= text.end() && text.start() <= span.end()
        })
    };
    let changes = diff.steps.iter_mut().flat_map(|it| &mut it.changes);
    for change in changes.filter(|it| it.object == Object::Service) {
        let mut has_unknown = false;
        for field in change.fields.iter_mut().filter(|it| it.outcome == Outcome::Restart) {
            if field.span.as_ref().is_some_and(is_unknown) {
                field.outcome = Outcome::Unknown;
                has_unknown = true;
            }
        }
        let runs_again = change.remarks.contains(&Remark::RunsAgain);
        if has_unknown && !runs_again && change.outcome == Outcome::Restart {
            change.outcome =
                change.fields.iter().map(|it| it.outcome).max().unwrap_or(Outcome::None);
        }
    }
}
