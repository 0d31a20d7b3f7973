//! `swarm-plan plan`: simulates a deploy on the nodes of the inventory.

use std::path::PathBuf;

use clap::{Args, ValueEnum};

use crate::analysis::not_checked::NotChecked;
use crate::analysis::outcome::{self, DeploySign};
use crate::cli::args::{self, DeployWords, Global, Stack};
use crate::cli::error::Error;
use crate::cli::outcome::Outcome;
use crate::cli::project::Projects;
use crate::cli::running_stacks;
use crate::cli::swarm_args::Live;
use crate::cli::terminal::{self, Terminal};
use crate::cli::{choose, swarm};
use crate::cluster::Cluster;
use crate::deploy::{StackDeploy, lookups};
use crate::output::views::together::Together;
use crate::output::{PlanExtras, PlanFormat, PlanSection, PlanView, few};
use crate::plan::{self, Assumptions, Policy, Survive, WhatIf};
use crate::plural::plural;
use crate::remote::progress::Bar;
use crate::rules;
use crate::settings;
use crate::swarm::unknown::Unknowns;
use crate::value::duration;

#[derive(Debug, Args)]
pub(super) struct Arguments {
    /// Stack files, directories or names of stacks; by default all stacks that the repository
    /// deploys. After `-c`, the name of the stack
    #[arg(value_name = "STACK")]
    pub words: Vec<PathBuf>,
    #[command(flatten)]
    pub stack: Stack,
    #[command(flatten)]
    pub deploy: DeployWords,
    /// Remove services that are not in the file any more
    #[arg(long, num_args = 0..=1, require_equals = true, default_missing_value = "true")]
    pub prune: Option<bool>,
    #[command(flatten)]
    pub live: Live,
    /// Show what happens if this node fails after the deploy
    #[arg(long, value_name = "NODE", value_delimiter = ',')]
    pub down: Vec<String>,
    /// Show what happens if this node is drained after the deploy
    #[arg(long, value_name = "NODE", value_delimiter = ',')]
    pub drain: Vec<String>,
    /// Add nodes before the deploy, such as `2x4cpu8GiB,storage=ssd`
    #[arg(long, value_name = "SPEC")]
    pub add: Vec<String>,
    /// The times that containers need in an update, such as `pull=45s,start=20s,stop=5s`
    #[arg(long, value_name = "TIMES", value_delimiter = ',')]
    pub assume: Vec<String>,
    /// Show more than the problems and 1 row for each service; `-v` shows all
    #[arg(long, value_name = "SECTION", value_delimiter = ',')]
    pub show: Vec<Section>,
    /// The format of the plan
    #[arg(long, value_name = "FORMAT", default_value = "human")]
    pub format: args::PlanFormat,
}

/// The values of `--show`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub(super) enum Section {
    /// How the tasks of each service are replaced, and how long it takes
    Updates,
    /// What happens when a node, a zone or 2 managers fail
    Failures,
    /// What runs on each node, and why there
    Nodes,
    /// How many addresses the networks have
    Addresses,
    /// How many more tasks of each service fit
    Capacity,
    /// Every section, and every service
    All,
}

impl Section {
    /// Returns the output sections that this value selects.
    fn shown(self) -> &'static [PlanSection] {
        match self {
            Self::Updates => &[PlanSection::Updates],
            Self::Failures => &[PlanSection::Failures],
            Self::Nodes => &[PlanSection::Nodes],
            Self::Addresses => &[PlanSection::Addresses],
            Self::Capacity => &[PlanSection::Capacity],
            Self::All => &PlanSection::ALL,
        }
    }
}

pub(super) fn run(
    args: &Arguments,
    global: &Global,
    terminal: &mut Terminal,
) -> Result<Outcome, Error> {
    let mut projects = Projects::new(global)?;
    let may_be_several = !args.live.live && PlanFormat::from(args.format) == PlanFormat::Human;
    let swarms = choose::swarms(&args.words, &args.stack, may_be_several, &mut projects)?;
    swarm::for_each(swarms, terminal, |deploys, terminal| {
        of_swarm(deploys, args, global, &mut projects, terminal)
    })
}

fn of_swarm(
    mut deploys: Vec<StackDeploy>,
    args: &Arguments,
    global: &Global,
    projects: &mut Projects,
    terminal: &mut Terminal,
) -> Result<Outcome, Error> {
    if deploys.is_empty() && args.live.live {
        let name = args.stack.name.as_deref();
        deploys = running_stacks::deploys(name, &args.live.engine, projects, global)?;
    }
    if deploys.is_empty() {
        return Err(choose::none(&args.stack));
    }
    for deploy in &mut deploys {
        deploy.requested_flags = args.deploy.flags(args.prune);
    }
    let swarm::Nodes { mut cluster, shared_paths, .. } =
        swarm::nodes(&deploys, &args.stack, &args.live, projects, global)?;
    for deploy in &mut deploys {
        deploy.shared_paths.clone_from(&shared_paths);
    }
    let manager = match cluster.running.as_deref().filter(|_| args.live.live) {
        Some(running) => Some((args.live.engine.target()?, running.clone())),
        None => None,
    };
    lookups::enable(&mut deploys, args.deploy.images, manager, global.quiet);
    for text in &args.add {
        plan::add_nodes(&mut cluster, text).map_err(|it| Error::usage(format!("--add {it}")))?;
    }
    if cluster.nodes.is_empty() {
        terminal::complain("the inventory has no nodes");
    }
    let what_if =
        WhatIf { down: nodes(&cluster, &args.down)?, drain: nodes(&cluster, &args.drain)? };
    let survive = failures_to_survive(&deploys, &cluster)?;
    let requested: Vec<String> = deploys.iter().map(StackDeploy::stack_name).collect();
    let (together, is_accepted) = swarm::prepare(deploys, &cluster, &args.stack, projects)?;
    if together.members.is_empty() {
        return Ok(Outcome::Findings);
    }
    if let Some(message) = plan::too_many_tasks(&together.specs, &together.cluster) {
        return Err(Error::usage(message));
    }
    let policy = Policy { survive, min_available: together.min_available() };
    let title = swarm::title(&together);
    let request = together.request(&title, &policy, &what_if, assumptions(&args.assume)?);
    let bar = Bar::new(label(plan::Stage::Placing), 0, global.quiet);
    let show = |it: plan::Progress| bar.show(label(it.stage), it.done, it.of);
    let mut plan = plan::full(&request, &together.facts, together.timing(), &show);
    drop(bar);
    together.restore(&mut plan);
    let blockers = if is_accepted { Vec::new() } else { refusals(&requested, &together) };
    let assumed = together.unknown(Unknowns::names_of_placement);
    let signs = together.members.iter().map(|it| it.sign);
    let signs = signs.chain((!assumed.is_empty()).then_some(DeploySign::Risk));
    let sign = signs.chain((!is_accepted).then_some(DeploySign::Fails)).max().unwrap_or_default();
    let succeeds = outcome::sign(None, Some(&plan), [sign]) < DeploySign::Fails;
    let format = PlanFormat::from(args.format);
    if !(global.quiet && succeeds && format == PlanFormat::Human) {
        let all = if global.verbose { &[Section::All][..] } else { &[] };
        let sections = args.show.iter().chain(all).flat_map(|it| it.shown()).copied().collect();
        let view = PlanView { sections, width: terminal.room() };
        let out = if format == PlanFormat::Human { terminal.text() } else { terminal.out() };
        let mut stacks = together.names();
        if stacks.len() == 1 {
            stacks.clear();
        }
        let is_brief = global.quiet && format == PlanFormat::Human;
        let not_checked = if is_brief { NotChecked::default() } else { together.not_checked() };
        let concerns: Vec<_> = together.members.iter().flat_map(|it| it.concerns.clone()).collect();
        let (stacks, not_checked) = (&stacks, &not_checked);
        let extras = PlanExtras {
            stacks,
            not_checked,
            blockers: &blockers,
            sign,
            assumed: &assumed,
            concerns: &concerns,
            connections: &together.connections,
        };
        format.write_with(&plan, &view, Some(extras), out)?;
    }
    Ok(if succeeds { Outcome::Clean } else { Outcome::Findings })
}

/// Returns every failure that the `survive` setting of any stack names. The stacks share one plan,
/// so it must meet the strictest setting.
fn failures_to_survive(deploys: &[StackDeploy], cluster: &Cluster) -> Result<Vec<Survive>, Error> {
    let mut all = Vec::new();
    for deploy in deploys {
        for failure in policy(deploy.levels.policy(), cluster)?.survive {
            if !all.contains(&failure) {
                all.push(failure);
            }
        }
    }
    Ok(all)
}

/// Returns a clause for the `requested` stacks that Docker refuses, and one for each port that two
/// stacks publish.
fn refusals(requested: &[String], together: &Together) -> Vec<String> {
    let accepted = together.names();
    let refused: Vec<_> = requested.iter().filter(|it| !accepted.contains(&it.as_str())).collect();
    let mut clauses = Vec::new();
    if !refused.is_empty() {
        let stacks = plural(refused.len(), "stack");
        clauses.push(format!("Docker refuses the other {stacks} {}", few(&refused)));
    }
    for (port, holder, service) in together.port_conflicts() {
        clauses.push(format!("{holder} and {service} both publish port {port}"));
    }
    clauses
}

/// Returns the indexes of the named nodes, without duplicates. Fails for an unknown name.
fn nodes(cluster: &Cluster, names: &[String]) -> Result<Vec<u32>, Error> {
    let mut found = Vec::new();
    for name in names {
        let Some(index) = cluster.node(name) else {
            let known = cluster.nodes.iter().map(|it| it.name.value.as_str());
            let near = rules::near(name, known);
            let help = near.map(|it| format!("; did you mean `{it}`?")).unwrap_or_default();
            return Err(Error::usage(format!("the inventory has no node `{name}`{help}")));
        };
        if !found.contains(&(index as u32)) {
            found.push(index as u32);
        }
    }
    Ok(found)
}

/// Parses the values of `--assume`, such as `pull=45s`.
pub(super) fn assumptions(texts: &[String]) -> Result<Assumptions, Error> {
    let mut assumptions = Assumptions::default();
    for text in texts {
        let usage = || {
            Error::usage(format!(
                "--assume `{text}`: write pull=45s, start=20s, stop=5s or work=1m"
            ))
        };
        let (name, value) = text.split_once('=').ok_or_else(usage)?;
        let nanoseconds = duration::read(value).map_err(|_| usage())?;
        let milliseconds = u64::try_from(nanoseconds / 1_000_000).map_err(|_| usage())?;
        match name {
            "pull" => assumptions.pull = milliseconds,
            "start" => assumptions.start = milliseconds,
            "stop" => assumptions.stop = milliseconds,
            "work" => assumptions.work = milliseconds,
            _ => return Err(usage()),
        }
    }
    Ok(assumptions)
}

/// Converts the `[plan]` settings. Fails if a `survive` entry is not a keyword, a node or a zone.
pub(super) fn policy(wanted: &settings::Policy, cluster: &Cluster) -> Result<Policy, Error> {
    let mut policy = Policy { min_available: wanted.min_available.clone(), ..Policy::default() };
    for word in &wanted.survive {
        let Some(survive) = Survive::read(word, cluster) else {
            let words = Survive::WORDS.join(", ");
            return Err(Error::usage(format!(
                "`survive` in the settings cannot be `{}`: write {words}, or the name of a node or \
                 zone",
                word.value
            )));
        };
        policy.survive.push(survive);
    }
    Ok(policy)
}

/// Names a stage in the progress bar.
fn label(stage: plan::Stage) -> &'static str {
    match stage {
        plan::Stage::Placing => "placing tasks",
        plan::Stage::Updates => "simulating updates",
        plan::Stage::Losses => "simulating failures",
    }
}
