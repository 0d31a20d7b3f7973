//! `swarm-plan ports`: lists the connections that a swarm needs, or writes firewall rules for them.

use std::collections::BTreeSet;
use std::path::PathBuf;

use clap::{Args, ValueEnum};
use swarm_plan_core::ports;
use swarm_plan_core::swarm::spec::Specs;
use termcolor::WriteColor;

use crate::analysis::not_checked::{Kind, NotChecked};
use crate::cli::args::{Global, Stack};
use crate::cli::error::{self, Error};
use crate::cli::outcome::Outcome;
use crate::cli::project::Projects;
use crate::cli::swarm::{Joining, NodeSource};
use crate::cli::swarm_args::Live;
use crate::cli::terminal::{self, Terminal};
use crate::cli::{check, choose, running_stacks, swarm};
use crate::deploy::StackDeploy;
use crate::deploy::chosen::Deploys;
use crate::deploy::exposed::{ExposedPort, exposed_ports};
use crate::deployers::command::Command;
use crate::output::views::planned::Planned;
use crate::output::{self, Clients, Objections, Peers, PortsExtras, PortsView};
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
    pub live: Live,
    /// Show more than the ports; `-v` does the same
    #[arg(long, value_name = "SECTION", value_delimiter = ',')]
    pub show: Vec<Section>,
    /// The format of the list
    #[arg(long, value_name = "FORMAT", default_value = "human")]
    pub format: PortsFormat,
    /// Write firewall rules instead of the list
    #[arg(long = "as", value_name = "FIREWALL", conflicts_with = "format")]
    pub rules: Option<Firewall>,
    /// The clients that can use published ports, such as `203.0.113.0/24`; by default everyone
    #[arg(long, value_name = "NETWORK", value_delimiter = ',', requires = "rules")]
    pub clients: Vec<String>,
}

/// The values of `--show`.
#[derive(Clone, Copy, Debug, ValueEnum)]
pub(super) enum Section {
    /// Notes on published ports and outgoing connections
    Notes,
    /// Every section; `notes` is the only one
    All,
}

#[derive(Clone, Copy, Debug, ValueEnum)]
pub(super) enum PortsFormat {
    /// Text for a terminal
    Human,
    /// JSON, with the schema `ports`
    Json,
    /// Markdown, for a pull request or a wiki
    Markdown,
}

impl From<PortsFormat> for output::PortsFormat {
    fn from(it: PortsFormat) -> Self {
        match it {
            PortsFormat::Human => Self::Human,
            PortsFormat::Json => Self::Json,
            PortsFormat::Markdown => Self::Markdown,
        }
    }
}

#[derive(Clone, Copy, Debug, ValueEnum)]
pub(super) enum Firewall {
    /// A script for each node: the ports between nodes
    Ufw,
    /// A table for each node: the ports between nodes, and published ones
    Nftables,
    /// A script for each node: the ports between nodes
    Firewalld,
    /// A script for each node: published ports, which `ufw` and `firewalld` cannot block
    DockerUser,
    /// Security groups
    TerraformAws,
    /// Firewalls of Hetzner Cloud
    TerraformHetzner,
}

impl From<Firewall> for output::Firewall {
    fn from(it: Firewall) -> Self {
        match it {
            Firewall::Ufw => Self::Ufw,
            Firewall::Nftables => Self::Nftables,
            Firewall::Firewalld => Self::Firewalld,
            Firewall::DockerUser => Self::DockerUser,
            Firewall::TerraformAws => Self::TerraformAws,
            Firewall::TerraformHetzner => Self::TerraformHetzner,
        }
    }
}

pub(super) fn run(
    args: &Arguments,
    global: &Global,
    terminal: &mut Terminal,
) -> Result<Outcome, Error> {
    let mut projects = Projects::new(global)?;
    let deploys = choose::all(&args.words, &args.stack, &mut projects)?;
    if deploys.is_empty() && args.stack.name.is_some() {
        return Err(choose::none(&args.stack));
    }
    let swarms = swarm::group(deploys, &args.stack, &args.live, &mut projects);
    let running = exposed_on_swarm(&swarms, args, global, &mut projects)?;
    let succeeds = if let Some(firewall) = args.rules {
        write_rules(firewall, swarms, running, args, global, &mut projects, terminal)?
    } else {
        let joining = match args.format {
            PortsFormat::Human => Joining::Text,
            PortsFormat::Markdown => Joining::Markdown,
            PortsFormat::Json => Joining::Json,
        };
        let view = PortsView {
            // Rules are for one swarm.
            next: (inventories(&swarms).len() <= 1).then(|| {
                let stacks = args.words.iter().map(|it| it.to_string_lossy());
                let ports =
                    Command::swarm_plan(&args.live.selection().unwrap_or_default(), "ports")
                        .with_same_inputs();
                ports.text("--as nftables").arguments(stacks).into()
            }),
            notes: global.verbose || !args.show.is_empty(),
            width: terminal.room(),
            ..PortsView::default()
        };
        swarm::report_each(swarms, joining, terminal, |deploys, out| {
            list(deploys, &running, args, global, &mut projects, &view, out)
        })?
    };
    Ok(if succeeds { Outcome::Clean } else { Outcome::Findings })
}

/// The stacks of one swarm on their nodes.
struct Published {
    planned: Planned,
    source: NodeSource,
    /// The names of the stacks that Docker refuses.
    refused: Vec<String>,
    /// Whether two services certainly publish the same port.
    has_conflict: bool,
    exposed: Vec<ExposedPort>,
}

/// Returns the inventories of the chosen stacks.
fn inventories(swarms: &[Deploys]) -> BTreeSet<&PathBuf> {
    swarms.iter().flat_map(Deploys::chosen).filter_map(|it| it.nodes.as_ref()).collect()
}

/// With `--live`, returns the ports that `check` objects to in the running stacks that are not chosen.
fn exposed_on_swarm(
    chosen: &[Deploys],
    args: &Arguments,
    global: &Global,
    projects: &mut Projects,
) -> Result<Vec<ExposedPort>, Error> {
    let mut exposed = Vec::new();
    if !args.live.live {
        return Ok(exposed);
    }
    let names: BTreeSet<String> =
        chosen.iter().flat_map(Deploys::chosen).map(StackDeploy::stack_name).collect();
    let quiet = Global { quiet: true, ..global.clone() };
    let others =
        running_stacks::as_they_run(|it| !names.contains(it), &args.live.engine, projects, global)?;
    if others.is_empty() {
        return Ok(exposed);
    }
    for mut deploys in swarm::group(others, &args.stack, &args.live, projects) {
        let (cluster, _) = swarm::nodes(&mut deploys, &args.stack, &args.live, projects, &quiet)?;
        deploys.judge(cluster, false, |it| exposed.extend(exposed_ports(&it)))?;
    }
    Ok(exposed)
}

fn published(
    mut deploys: Deploys,
    args: &Arguments,
    global: &Global,
    projects: &mut Projects,
) -> Result<Published, Error> {
    let (cluster, source) = swarm::nodes(&mut deploys, &args.stack, &args.live, projects, global)?;
    if deploys.all.is_empty() && cluster.services.is_none() && !global.quiet {
        terminal::complain("no stack found, so no published port is included; add `-c FILE`");
    }
    deploys.all.retain(|it| it.1);
    let mut exposed = Vec::new();
    let (planned, refused) = swarm::judge(deploys, cluster, &source, &args.stack, |it| {
        exposed.extend(exposed_ports(it));
    })?;
    let concerns = planned.concerns().into_iter();
    let conflicts: Vec<_> = concerns
        .filter(|it| it.breaks && it.rule == rules::id::PORT_HELD_BY_ANOTHER_SERVICE)
        .collect();
    for it in &conflicts {
        terminal::complain(&output::escaped(&format!("{}:{}: {}", it.path, it.line, it.message)));
    }
    let has_conflict = !conflicts.is_empty();
    Ok(Published { planned, source, refused, has_conflict, exposed })
}

/// Writes the ports of one swarm, and returns whether all of them are known to be usable.
fn list(
    deploys: Deploys,
    running: &[ExposedPort],
    args: &Arguments,
    global: &Global,
    projects: &mut Projects,
    view: &PortsView,
    out: &mut dyn WriteColor,
) -> Result<bool, Error> {
    let Published { planned, source, refused, has_conflict, exposed } =
        published(deploys, args, global, projects)?;
    if planned.accepted.is_empty() && !refused.is_empty() {
        return Ok(false);
    }
    let mut specs = Specs::default();
    let unknown = planned.add_published(&mut specs);
    let names = planned.names();
    let simulation = planned.swarm.whole();
    let stack = names.first().copied().filter(|_| names.len() == 1);
    let services: Vec<_> = specs.services.values().collect();
    let mut matrix =
        ports::matrix_of(stack, &specs, simulation.cluster(), &services, &[simulation.schedule()]);
    let objections = Objections([&exposed[..], running].concat());
    objections.join_ranges(&mut matrix);
    let format = output::PortsFormat::from(args.format);
    if !(global.quiet && matrix.is_open() && format == output::PortsFormat::Human) {
        let view = PortsView {
            inventory: if let NodeSource::File { path, .. } = &source {
                error::shown(path)
            } else {
                "the swarm".to_owned()
            },
            // Rules need the address of each node.
            next: view.next.clone().filter(|_| Peers::of(matrix.cluster).is_ok()),
            ..*view
        };
        let mut gaps = planned.not_checked();
        gaps.keep(Kind::PartialStack);
        gaps.add(Kind::Ports, unknown);
        gaps.add(Kind::RefusedStacks, &refused);
        gaps.extend(&skipped_files(args, projects)?);
        let problem = if has_conflict {
            Some("two services publish the same port")
        } else {
            (!refused.is_empty()).then_some("the list lacks the stacks that Docker refuses")
        };
        let labels = Some(planned.labels()).filter(|it| *it != names).unwrap_or_default();
        let on_host = services
            .iter()
            .filter(|it| it.task_template.networks.iter().any(|it| it.target == "host"));
        let on_host_network = on_host.map(|it| it.name.as_str()).collect();
        let extras = PortsExtras {
            gaps,
            assumed: source.assumed(),
            problem,
            objections,
            labels,
            on_host_network,
        };
        format.write_with(&matrix, &view, &extras, out)?;
    }
    Ok(matrix.is_open() && refused.is_empty() && !has_conflict)
}

/// Writes the rules of a firewall for all stacks that may run on the nodes, alternatives included.
/// `exposed` has the ports of other running stacks that `check` objects to.
fn write_rules(
    firewall: Firewall,
    mut swarms: Vec<Deploys>,
    mut exposed: Vec<ExposedPort>,
    args: &Arguments,
    global: &Global,
    projects: &mut Projects,
    terminal: &mut Terminal,
) -> Result<bool, Error> {
    let inventories = inventories(&swarms);
    if inventories.len() > 1 {
        let names: Vec<_> = inventories.iter().map(|it| error::shown(it)).collect();
        return Err(Error::usage(format!(
            "the stacks belong to different swarms ({}); name a stack of one of them",
            output::few(&names)
        )));
    }
    if swarms.iter().flat_map(Deploys::chosen).any(|it| it.is_stray) && !args.live.live {
        terminal::complain(
            "the rules cover only these files; without `-c`, they cover all stacks of the swarm",
        );
    }
    // The rules apply to the nodes, so they would cut off any stack that they do not cover.
    swarms.iter_mut().flat_map(|it| &mut it.all).for_each(|it| it.1 = true);
    let all = swarms.into_iter().map(|it| published(it, args, global, projects));
    let all: Vec<Published> = all.collect::<Result<_, _>>()?;
    if all.iter().any(|it| it.has_conflict || !it.refused.is_empty()) {
        // A firewall without the ports of one stack would cut that stack off.
        return Ok(false);
    }
    let Some(first) = all.iter().find(|it| it.source.assumed().is_none()) else {
        return Err(Error::usage(
            "firewall rules need your real nodes: write them with `swarm-plan nodes export -o nodes.yml`, or add `--live`",
        ));
    };
    let mut specs = Specs::default();
    let unknown: Vec<_> = all.iter().flat_map(|it| it.planned.add_published(&mut specs)).collect();
    if !unknown.is_empty() {
        return Err(Error::usage(format!(
            "the ports or their nodes depend on {}; set the values, or add --env-file",
            output::few(&unknown)
        )));
    }
    let names = first.planned.names();
    let simulation = first.planned.swarm.whole();
    let stack = names.first().copied().filter(|_| names.len() == 1 && all.len() == 1);
    let cluster = simulation.cluster();
    let known = all.iter().filter(|it| it.source.assumed().is_none());
    let schedules: Vec<_> = known.map(|it| it.planned.swarm.whole().schedule()).collect();
    let services: Vec<_> = specs.services.values().collect();
    let mut matrix = ports::matrix_of(stack, &specs, cluster, &services, &schedules);
    exposed.extend(all.iter().flat_map(|it| it.exposed.iter().cloned()));
    let objections = Objections(exposed);
    objections.join_ranges(&mut matrix);
    let firewall = output::Firewall::from(firewall);
    let clients = Clients::read(&args.clients).map_err(|address| {
        Error::usage(format!(
            "`{address}` is not valid for --clients; use an address, or a subnet such as 10.0.0.0/8"
        ))
    })?;
    let peers = match Peers::of(cluster) {
        Ok(it) => it,
        Err(_) if !firewall.needs_addresses() => Peers::default(),
        Err(without) => {
            return Err(Error::usage(format!(
                "the rules need the IP address of each node; add `address` to {}",
                output::few(&without)
            )));
        }
    };
    firewall.write_with(&matrix, &objections, &peers, &clients, terminal.out())?;
    firewall.remarks(&matrix, &objections).iter().for_each(|it| terminal::complain(it));
    Ok(true)
}

/// Returns the files that the search for stacks skipped, unless the arguments name the stacks.
fn skipped_files(args: &Arguments, projects: &mut Projects) -> Result<NotChecked, Error> {
    if !args.words.is_empty() || !args.stack.files.is_empty() || args.stack.name.is_some() {
        return Ok(NotChecked::default());
    }
    let here = projects.here.clone();
    Ok([check::skipped_files(&projects.left_out(&here)?), projects.given_up(&here)?]
        .iter()
        .collect())
}
