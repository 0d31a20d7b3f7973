//! `swarm-plan plan`: simulates a deploy on the live, given or assumed nodes.

use std::path::PathBuf;

use clap::{Args, ValueEnum};
use swarm_plan_core::cluster::Cluster;
use swarm_plan_core::plan::{self, Assumptions, Survive, WhatIf};
use swarm_plan_core::value::duration;
use termcolor::WriteColor;

use crate::analysis::not_checked::NotChecked;
use crate::analysis::outcome::{self, DeploySign, PlanBasis};
use crate::analysis::settings;
use crate::analysis::simulation;
use crate::cli::args::{self, DeployWords, Global, Stack};
use crate::cli::check::no_stacks;
use crate::cli::error::{self, Error};
use crate::cli::outcome::Outcome;
use crate::cli::project::Projects;
use crate::cli::running_stacks;
use crate::cli::swarm::{Joining, NodeSource};
use crate::cli::swarm_args::Live;
use crate::cli::terminal::{self, Terminal};
use crate::cli::{choose, maintenance, swarm};
use crate::deploy::chosen::Deploys;
use crate::deploy::{StackDeploy, Workspace, lookups};
use crate::deployers::command::SwarmSelection;
use crate::output::views::pages::Pages;
use crate::output::views::planned::Planned;
use crate::output::{PlanExtras, PlanFormat, PlanSection, PlanView, few};
use crate::remote::progress::Bar;
use crate::repository::discovery::SkippedInventory;
use crate::rules;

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
    /// Show what happens if this node fails, or all with a zone or label such as `zone=b`; with `--live` now, otherwise after the deploy
    #[arg(long, value_name = "NODE", value_delimiter = ',')]
    pub down: Vec<String>,
    /// Show what happens if this node is drained; with `--live` now, otherwise after the deploy
    #[arg(long, value_name = "NODE", value_delimiter = ',')]
    pub drain: Vec<String>,
    /// Show the steps that drain, reboot and restore each node in turn
    #[arg(long, conflicts_with_all = ["down", "drain", "show"])]
    pub maintenance: bool,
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
    let mut deploys = choose::all(&args.words, &args.stack, &mut projects)?;
    if deploys.is_empty() && args.live.live {
        let name = args.stack.name.as_deref();
        deploys = running_stacks::deploys(name, &args.live.engine, &mut projects, global)?;
    }
    if deploys.is_empty() {
        return Err(no_stacks(&args.stack, &mut projects));
    }
    for deploy in &mut deploys {
        deploy.requested_flags = args.deploy.flags(args.prune);
    }
    if args.live.live && (args.maintenance || !args.drain.is_empty() || !args.down.is_empty()) {
        deploys = from_what_runs(deploys, args, &mut projects, global)?;
    }
    let swarms = swarm::group(deploys, &args.stack, &args.live, &mut projects);
    let swarms = with_named_nodes(swarms, args)?;
    let format = PlanFormat::from(args.format);
    let joining = match format {
        PlanFormat::Human => Joining::Text,
        PlanFormat::Markdown | PlanFormat::Html => Joining::Markdown,
        PlanFormat::Json => Joining::Json,
    };
    let (swarms, failures): (Vec<_>, Vec<_>) = swarms.into_iter().unzip();
    let width = terminal.room();
    let mut index = 0;
    let succeeds = if format == PlanFormat::Html && swarms.len() > 1 {
        let mut pages = Pages::new(&swarms);
        let mut succeeds = true;
        for (index, deploys) in swarms.into_iter().enumerate() {
            let target = Target::Page(&mut pages, index);
            succeeds &=
                of_swarm(deploys, &failures[index], args, global, &mut projects, width, target)?;
        }
        pages.write(terminal.out())?;
        succeeds
    } else {
        swarm::report_each(swarms, joining, terminal, |deploys, out| {
            index += 1;
            let target = Target::Stream { out, is_followed: index < failures.len() };
            of_swarm(deploys, &failures[index - 1], args, global, &mut projects, width, target)
        })?
    };
    Ok(if succeeds { Outcome::Clean } else { Outcome::Findings })
}

/// The names in `--down` and `--drain` that are meant for one swarm.
struct Failures {
    down: Vec<String>,
    drain: Vec<String>,
}

/// Returns the swarms that have a node of `--down` or `--drain`, each with its own such nodes. Without these
/// options, returns all swarms.
fn with_named_nodes(
    swarms: Vec<Deploys>,
    args: &Arguments,
) -> Result<Vec<(Deploys, Failures)>, Error> {
    let names = || args.down.iter().chain(&args.drain);
    let is_choice = swarms.len() > 1 && names().next().is_some() && args.add.is_empty();
    let clusters: Vec<_> =
        swarms.iter().map(|it| is_choice.then(|| swarm::peek_at_nodes(it))?).collect();
    let has = |at: usize, name: &str| {
        clusters[at].as_ref().is_none_or(|it| !WhatIf::select(it, name).is_empty())
    };
    if let Some(name) = names().find(|name| is_choice && !(0..swarms.len()).any(|at| has(at, name)))
    {
        let known = clusters.iter().flatten().flat_map(|it| &it.nodes);
        let near = rules::near(name, known.map(|it| it.name.value.as_str()));
        let help = near.map(|it| format!("; did you mean `{it}`?")).unwrap_or_default();
        return Err(Error::usage(format!("no swarm has a node `{name}`{help}")));
    }
    let chosen = swarms.into_iter().enumerate().filter_map(|(at, deploys)| {
        let own = |names: &[String]| names.iter().filter(|it| has(at, it)).cloned().collect();
        let failures = Failures { down: own(&args.down), drain: own(&args.drain) };
        (!is_choice || names().any(|it| has(at, it))).then_some((deploys, failures))
    });
    Ok(chosen.collect())
}

/// Replaces the deploys of the files with the stacks as they run, which is what a node takes with it. If none
/// of them runs, the plan can only be that of their first deploy.
fn from_what_runs(
    chosen: Vec<StackDeploy>,
    args: &Arguments,
    projects: &mut Projects,
    global: &Global,
) -> Result<Vec<StackDeploy>, Error> {
    let is_whole =
        args.words.is_empty() && args.stack.files.is_empty() && args.stack.name.is_none();
    let of_files = |name: &str| chosen.iter().find(|it| it.stack_name() == name);
    let is_wanted = |name: &str| is_whole || of_files(name).is_some();
    let mut running = running_stacks::as_they_run(is_wanted, &args.live.engine, projects, global)?;
    for deploy in &mut running {
        let Some(files) = of_files(&deploy.stack_name()) else { continue };
        // The swarm does not know the settings, or which directories the nodes share.
        deploy.levels = files.levels.clone();
        deploy.shared_paths.clone_from(&files.shared_paths);
        deploy.nodes.clone_from(&files.nodes);
    }
    Ok(if running.is_empty() { chosen } else { running })
}

/// Where the plan of one swarm goes.
enum Target<'a> {
    /// It `is_followed` if the plan of another swarm comes next.
    Stream { out: &'a mut dyn WriteColor, is_followed: bool },
    /// The page of several swarms, and the index of this one.
    Page(&'a mut Pages, usize),
}

/// Writes the plan of one swarm, and returns whether its deploys succeed.
fn of_swarm(
    deploys: Deploys,
    failures: &Failures,
    args: &Arguments,
    global: &Global,
    projects: &mut Projects,
    width: usize,
    target: Target,
) -> Result<bool, Error> {
    let draft = deploys.chosen().find_map(|it| match &it.skipped_nodes {
        Some(SkippedInventory::Assumed(path)) => Some(error::shown(path)),
        _ => None,
    });
    let inventory = deploys.chosen().find_map(|it| it.nodes.as_deref()).map(error::shown);
    let scripted = SwarmSelection::common(deploys.chosen().filter_map(StackDeploy::swarm));
    let swarm = args.live.selection().or(scripted).unwrap_or_default();
    let Prepared { planned, refused, source, what_if } =
        prepare(deploys, failures, args, global, projects)?;
    if planned.accepted.is_empty() {
        return Ok(false);
    }
    if let Some(message) = planned.swarm.whole().excess() {
        return Err(Error::usage(message));
    }
    let bar = Bar::new(label(plan::Stage::Placing), 0, global.quiet);
    let show = |it: plan::Progress| bar.show(label(it.stage), it.done, it.of);
    let shown: Vec<usize> = planned.accepted.iter().map(|it| it.index).collect();
    let mut stacks = planned.names();
    let title = simulation::title(stacks.iter().copied());
    let (mut plan, is_certain) =
        planned.swarm.plan(&shown, &what_if, assumptions(&args.assume)?, &show);
    plan.stack = &title;
    drop(bar);
    let mut unknown = planned.unknown_placement();
    let half_read = source.half_read().map(error::shown);
    unknown.extend(half_read.is_some().then(|| "the unknown keys of the inventory".to_owned()));
    let recovery_varies = !plan.left_to_chance().is_empty();
    let concerns = planned.concerns();
    let doubted = concerns.iter().filter_map(|it| it.doubted_service.as_deref());
    let basis = PlanBasis {
        stacks: planned.accepted.iter().map(|it| it.sign).max().unwrap_or_default(),
        has_refused: !refused.is_empty(),
        has_unknown: !unknown.is_empty() || recovery_varies || plan.without_node().next().is_some(),
        is_certain: is_certain
            && source.assumed().is_none()
            && half_read.is_none()
            && !outcome::fails_only_for(&plan, doubted),
    };

    let mut sign = outcome::sign_of_plan(&plan, basis);
    let closed_ports = planned.closed_ports();
    if closed_ports.is_some() {
        sign = sign.max(DeploySign::of_concern(false));
    }

    let succeeds = sign < DeploySign::Fails;
    let format = PlanFormat::from(args.format);
    let is_brief = global.quiet && format == PlanFormat::Human;
    if args.maintenance || !(is_brief && succeeds) {
        let all = if global.verbose { &[Section::All][..] } else { &[] };
        let sections = args.show.iter().chain(all).flat_map(|it| it.shown()).copied().collect();
        if stacks.len() == 1 {
            stacks.clear();
        }
        let blocker = format!("the plan leaves out {}, which Docker refuses", few(&refused));
        let blockers = Vec::from_iter(basis.has_refused.then_some(blocker));
        let advice = planned.connections.entrances.advice_for(&plan).filter(|_| succeeds);
        let extras = PlanExtras {
            stacks: &stacks,
            labels: &planned.labels(),
            draft_inventory: draft.as_deref(),
            inventory: inventory.as_deref(),
            half_read_inventory: half_read.as_deref(),
            not_checked: &if is_brief { NotChecked::default() } else { planned.not_checked() },
            blockers: &blockers,
            closed_ports: closed_ports.as_ref(),
            sign,
            is_certain: basis.is_certain,
            assumed_nodes: source.assumed(),
            assumed: &unknown,
            concerns: &concerns,
            concerns_by_stack: &planned.concerns_by_stack(),
            broken: &planned.broken(),
            recovery_varies,
            is_followed: matches!(target, Target::Stream { is_followed: true, .. }),
            connections: &planned.connections,
            entrances: &planned.connections.entrances,
            advice: advice.as_deref(),
        };
        if args.maintenance {
            let report = maintenance::report(
                &plan,
                &swarm,
                planned.swarm.whole().facts(),
                extras,
                &args.live,
                format,
            )?;
            if let Target::Stream { out, .. } = target
                && !(is_brief && report.succeeds())
            {
                report.write(format, width, out)?;
            }
            return Ok(report.succeeds());
        }
        match target {
            Target::Stream { out, .. } => {
                let view = PlanView { sections, width };
                format.write_with(&plan, &swarm, &view, Some(extras), out)?;
            }
            Target::Page(pages, index) => pages.set(index, &plan, &swarm, extras)?,
        }
    }
    Ok(succeeds)
}

/// A swarm that is ready for its plan.
struct Prepared {
    planned: Planned,
    /// The names of the stacks that Docker refuses.
    refused: Vec<String>,
    source: NodeSource,
    what_if: WhatIf,
}

/// Reads the nodes, applies the options that name them, and judges the deploys on them.
fn prepare(
    mut deploys: Deploys,
    failures: &Failures,
    args: &Arguments,
    global: &Global,
    projects: &mut Projects,
) -> Result<Prepared, Error> {
    let (mut cluster, source) =
        swarm::nodes(&mut deploys, &args.stack, &args.live, projects, global)?;
    let manager = match cluster.running.as_deref().filter(|_| args.live.live) {
        Some(running) => Some((args.live.engine.target()?, running.clone())),
        None => None,
    };
    let mut chosen: Vec<_> = deploys.chosen().cloned().collect();
    lookups::enable(
        &mut chosen,
        &Workspace::disk().files,
        args.deploy.images,
        manager,
        global.quiet,
    );
    deploys.all.iter_mut().filter(|it| it.1).zip(chosen).for_each(|(old, new)| old.0 = new);
    for text in &args.add {
        plan::add_nodes(&mut cluster, text).map_err(|it| Error::usage(format!("--add {it}")))?;
    }
    if cluster.nodes.is_empty() {
        terminal::complain("the inventory has no nodes");
    }
    let what_if = WhatIf {
        down: nodes(&cluster, &source, &failures.down)?,
        drain: nodes(&cluster, &source, &failures.drain)?,
    };
    for deploy in deploys.chosen().filter(|_| source.assumed().is_none()) {
        check_policy(deploy.levels.policy(), &cluster)?;
    }
    let (planned, refused) = swarm::judge(deploys, cluster, &source, &args.stack, |_| {})?;
    Ok(Prepared { planned, refused, source, what_if })
}

/// Returns the indexes of the named nodes, without duplicates. Fails for an unknown name.
fn nodes(cluster: &Cluster, source: &NodeSource, names: &[String]) -> Result<Vec<u32>, Error> {
    let mut found = indexmap::IndexSet::new();
    for name in names {
        let selected = WhatIf::select(cluster, name);
        if selected.is_empty() {
            let known = cluster.nodes.iter().map(|it| it.name.value.as_str());
            if source.assumed().is_some() {
                let known = crate::output::few(&known.collect::<Vec<_>>());
                return Err(Error::usage(format!(
                    "there is no inventory, and `{name}` is not among the assumed nodes: {known}"
                )));
            }
            if name.contains('=') {
                return Err(Error::usage(format!("no node has the zone or label `{name}`")));
            }
            let near = rules::near(name, known);
            let help = near.map(|it| format!("; did you mean `{it}`?")).unwrap_or_default();
            return Err(Error::usage(format!("the inventory has no node `{name}`{help}")));
        }
        found.extend(selected);
    }
    Ok(found.into_iter().collect())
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

/// Fails if a `survive` entry of the settings is not a keyword, a node or a zone.
pub(super) fn check_policy(wanted: &settings::Policy, cluster: &Cluster) -> Result<(), Error> {
    let Some(word) = wanted.survive.iter().find(|it| Survive::read(it, cluster).is_none()) else {
        return Ok(());
    };
    Err(Error::usage(format!(
        "`survive` in the settings cannot be `{}`: write {}, or the name of a node or zone",
        word.value,
        Survive::WORDS.join(", ")
    )))
}

/// Names a stage in the progress bar.
fn label(stage: plan::Stage) -> &'static str {
    match stage {
        plan::Stage::Placing => "placing tasks",
        plan::Stage::Updates => "simulating updates",
        plan::Stage::Losses => "simulating failures",
    }
}
