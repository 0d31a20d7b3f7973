//! `swarm-plan plan`: what a deploy would do with the nodes of the inventory.

use clap::{Args, ValueEnum};
use std::sync::Arc;

use crate::cli::args::{self, DeployWords, Global, ResolveImage, Stack};
use crate::cli::choose;
use crate::cli::error::Error;
use crate::cli::job::{self, Job, Ready};
use crate::cli::live::Swarm;
use crate::cli::outcome::Outcome;
use crate::cli::progress::Bar;
use crate::cli::project::Projects;
use crate::cli::swarm_args::Live;
use crate::cli::terminal::{self, Terminal};
use crate::cluster::{Cluster, Kind};
use crate::invisible::Invisible;
use crate::output::{PlanFormat, PlanSection, PlanView};
use crate::plan::{self, Assumptions, Policy, Request, Survive, WhatIf};
use crate::rules;
use crate::settings;
use crate::side;
use crate::stack;
use crate::swarm::convert;
use crate::swarm::manager;
use crate::swarm::newer;
use crate::swarm::spec::Specs;
use crate::value::duration;

#[derive(Debug, Args)]
pub(super) struct Arguments {
    /// A stack file, or the name of a stack in the repository. After `-c`, the name of the stack
    #[arg(value_name = "STACK", conflicts_with = "name")]
    pub word: Option<String>,
    #[command(flatten)]
    pub stack: Stack,
    #[command(flatten)]
    pub deploy: DeployWords,
    /// As in `docker stack deploy`: remove services that are not in the file any more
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

/// What `--show` takes.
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
    /// What the output calls them.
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
    let wanted = choose::with_word(&args.stack, args.word.as_deref())?;
    let mut projects = Projects::new(global)?;
    let mut job = choose::one(&wanted, &mut projects)?;
    projects.find_nodes(&mut job)?;
    swarm_of(&mut job, &args.live, global)?;
    let settings = job.settings.clone();
    let mut ready = job.read()?;
    let Some(mut cluster) = inventory(&mut ready) else { return Err(Error::Told) };
    for text in &args.add {
        plan::add_nodes(&mut cluster, text).map_err(|it| Error::usage(format!("--add {it}")))?;
    }
    if cluster.nodes.is_empty() {
        terminal::complain("the inventory has no nodes");
    }
    let what_if =
        WhatIf { down: nodes(&cluster, &args.down)?, drain: nodes(&cluster, &args.drain)? };
    let policy = policy(settings.as_ref().map(|it| &it.settings.plan), &cluster)?;
    let Some(mut specs) = specs(&mut ready, &cluster, &args.stack) else {
        return Ok(Outcome::Findings);
    };
    let asks_registry = args.deploy.resolve_image == ResolveImage::Always;
    if let Some(running) = cluster.running.as_deref().filter(|_| !asks_registry) {
        side::keep_images(&mut specs, running);
    }
    let request = Request {
        stack: &ready.name,
        specs: &specs,
        cluster: &cluster,
        policy: &policy,
        what_if: &what_if,
        assumptions: assumptions(&args.assume)?,
    };
    let bar = Bar::new(global);
    let plan = plan::watched(&request, &|it| bar.show(it));
    bar.finish();
    let format = PlanFormat::from(args.format);
    if !(global.quiet && plan.succeeds() && format == PlanFormat::Human) {
        let all = if global.verbose { &[Section::All][..] } else { &[] };
        let sections = args.show.iter().chain(all).flat_map(|it| it.shown()).copied().collect();
        let view = PlanView { sections, width: terminal.room() };
        let out = if format == PlanFormat::Human { terminal.text() } else { terminal.out() };
        format.write_view(&plan, &view, out)?;
    }
    Ok(if plan.succeeds() { Outcome::Clean } else { Outcome::Findings })
}

/// Takes the running swarm where the user wants it, else the inventory.
pub(super) fn swarm_of(job: &mut Job, live: &Live, global: &Global) -> Result<(), Error> {
    job.live = Swarm::wanted(live, global)?.map(Arc::new);
    if job.live.is_none() && job.nodes.is_none() {
        return Err(Error::usage(
            "no `nodes.yml` contains your nodes: write it with `swarm-plan init` and replace its example \
             nodes, or add `-n FILE` or `--live`",
        ));
    }
    Ok(())
}

/// The places of nodes that the user named.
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

/// Times such as `pull=45s`.
pub(super) fn assumptions(texts: &[String]) -> Result<Assumptions, Error> {
    let mut it = Assumptions::default();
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
            "pull" => it.pull = milliseconds,
            "start" => it.start = milliseconds,
            "stop" => it.stop = milliseconds,
            "work" => it.work = milliseconds,
            _ => return Err(usage()),
        }
    }
    Ok(it)
}

/// What the settings want; a word that means nothing is an error.
pub(super) fn policy(
    wanted: Option<&settings::Policy>,
    cluster: &Cluster,
) -> Result<Policy, Error> {
    let Some(wanted) = wanted else { return Ok(Policy::default()) };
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

/// The inventory, after its mistakes were told; none where it cannot be used.
pub(super) fn inventory(ready: &mut Ready) -> Option<Cluster> {
    let mut usable = true;
    for it in &ready.inventory {
        terminal::complain(&format!("{}: {}", job::place(&ready.sources, it.span), it.message()));
        usable &= !(it.kind.is_unreadable() || is_misspelt(&it.kind));
        if let Some(cause) = Invisible::at(&ready.sources, it.span) {
            let place = job::place(&ready.sources, cause.span);
            terminal::complain(&format!("{place}: this is {cause}; {}", cause.help()));
            usable &= !matches!(it.kind, Kind::UnknownKey { .. });
        }
    }
    ready.cluster.take().filter(|_| usable)
}

/// Whether a key is most likely another one, whose value would be missing.
fn is_misspelt(kind: &Kind) -> bool {
    let Kind::UnknownKey { key, known } = kind else { return false };
    rules::near(key, known.iter().copied()).is_some()
}

/// What the deploy sends; none where Docker refuses the stack, which is told.
pub(super) fn specs(ready: &mut Ready, cluster: &Cluster, args: &args::Stack) -> Option<Specs> {
    let disk = ready.disk.clone();
    let mut stack = ready.load_to_deploy(&disk);
    let (specs, problems) = convert::convert(&convert::Input {
        stack: &stack,
        namespace: &ready.name,
        existing: &cluster.existing(),
        disk: &ready.disk,
        read_data: false,
    });
    let refused = manager::refusals(&stack, &specs);
    stack.problems.extend(convert::check_name(&ready.name));
    stack.problems.extend(problems);
    stack.problems.extend(refused);
    if let Some(refusal) = stack::verdict(&stack.problems) {
        job::refuse(ready, &mut stack, &refusal, args);
        return None;
    }
    Some(newer::read(&specs, cluster.running.as_ref().and_then(|it| it.api)))
}
