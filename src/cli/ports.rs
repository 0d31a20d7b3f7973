//! `swarm-plan ports`: lists the connections that a swarm needs, or writes firewall rules for them.

use std::path::PathBuf;

use clap::{Args, ValueEnum};

use crate::analysis::not_checked::{Kind, NotChecked};
use crate::cli::args::{Global, Stack};
use crate::cli::error::{self, Error};
use crate::cli::outcome::Outcome;
use crate::cli::project::Projects;
use crate::cli::swarm_args::Live;
use crate::cli::terminal::{self, Terminal};
use crate::cli::{check, choose, swarm};
use crate::deploy::StackDeploy;
use crate::output::{self, Clients, Peers, PortsView};
use crate::ports::{self, Matrix};
use crate::scheduler::{self, Options};
use crate::value::shell;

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
    let may_be_several =
        !args.live.live && args.rules.is_none() && matches!(args.format, PortsFormat::Human);
    let swarms = choose::swarms(&args.words, &args.stack, may_be_several, &mut projects)?;
    swarm::for_each(swarms, terminal, |deploys, terminal| {
        of_swarm(deploys, args, global, &mut projects, terminal)
    })
}

fn of_swarm(
    deploys: Vec<StackDeploy>,
    args: &Arguments,
    global: &Global,
    projects: &mut Projects,
    terminal: &mut Terminal,
) -> Result<Outcome, Error> {
    if deploys.is_empty() && args.stack.name.is_some() {
        return Err(choose::none(&args.stack));
    }
    let nodes = swarm::nodes(&deploys, &args.stack, &args.live, projects, global)?;
    if deploys.is_empty() && nodes.cluster.services.is_none() && !global.quiet {
        terminal::complain("no stack found, so no published port is included; add `-c FILE`");
    }
    let inventory = nodes.path.as_deref().map_or_else(|| "the swarm".to_owned(), error::shown);
    let (together, is_accepted) = swarm::prepare(deploys, &nodes.cluster, &args.stack, projects)?;
    if !is_accepted {
        // A firewall without the ports of one stack would cut that stack off.
        return Ok(Outcome::Findings);
    }
    let (specs, unknown) = together.published();
    if !unknown.is_empty() && args.rules.is_some() {
        return Err(Error::usage(format!(
            "the ports or their nodes depend on {}; set the values, or add --env-file",
            output::few(&unknown)
        )));
    }
    let (specs, cluster) = (&specs, &together.cluster);
    let options = Options::of(specs, cluster);
    let services: Vec<_> = specs.services.values().collect();
    let schedule = scheduler::schedule(&services, cluster, &options);
    let names = together.names();
    let stack = names.first().copied().filter(|_| names.len() == 1);
    let matrix = ports::matrix(stack, specs, cluster, &schedule);

    let Some(firewall) = args.rules else {
        let format = output::PortsFormat::from(args.format);
        let view = PortsView {
            inventory,
            next: next(args, &matrix),
            notes: global.verbose || !args.show.is_empty(),
            width: terminal.room(),
        };
        if !(global.quiet && matrix.is_open() && format == output::PortsFormat::Human) {
            let is_human = format == output::PortsFormat::Human;
            let out = if is_human { terminal.text() } else { terminal.out() };
            let mut gaps = together.not_checked();
            gaps.keep(Kind::PartialStack);
            gaps.add(Kind::Ports, unknown);
            gaps.extend(&skipped_files(args, projects)?);
            format.write_with(&matrix, &view, &gaps, out)?;
        }
        return Ok(if matrix.is_open() { Outcome::Clean } else { Outcome::Findings });
    };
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
    firewall.write(&matrix, &peers, &clients, terminal.out())?;
    Ok(Outcome::Clean)
}

/// Returns the files that the search for stacks skipped, unless the arguments name the stacks.
fn skipped_files(args: &Arguments, projects: &mut Projects) -> Result<NotChecked, Error> {
    if !args.words.is_empty() || !args.stack.files.is_empty() || args.stack.name.is_some() {
        return Ok(NotChecked::default());
    }
    let here = projects.here.clone();
    Ok(check::skipped_files(&projects.left_out(&here)?))
}

/// Returns the command that writes firewall rules for the same ports, or `None` if a node has no
/// address.
fn next(args: &Arguments, matrix: &Matrix) -> Option<String> {
    Peers::of(matrix.cluster).ok()?;
    let mut words = vec!["swarm-plan ports".to_owned()];
    words.extend(args.words.iter().map(|it| shell::argument(&it.to_string_lossy())));
    let mut option = |option: &str, value: &str| {
        words.push(format!("{option} {}", shell::word(value)));
    };
    args.stack.options().iter().for_each(|(name, value)| option(name, value));
    args.live.engine.host.iter().for_each(|it| option("--host", it));
    args.live.engine.context.iter().for_each(|it| option("--context", it));
    if args.live.live {
        words.push("--live".to_owned());
    }
    Some(format!("{} --as nftables", words.join(" ")))
}
