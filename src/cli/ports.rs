//! `swarm-plan ports`: lists the connections that a swarm needs, or writes firewall rules for them.

use std::collections::BTreeSet;
use std::path::PathBuf;

use clap::{Args, ValueEnum};
use swarm_plan_core::ports;
use swarm_plan_core::swarm::spec::Specs;
use swarm_plan_lint::analysis::gaps::{GapKind, Gaps};
use swarm_plan_lint::analysis::outcome::DeployStatus;
use swarm_plan_lint::deploy_tools::command::SuggestedCommand;
use swarm_plan_lint::rules;
use swarm_plan_project::deploy::StackDeploy;
use swarm_plan_project::deploy::exposed_ports::{ExposedPort, exposed_ports};
use swarm_plan_project::deploy::judged_swarm::SwarmDeploys;

use crate::cli::args::{GlobalArgs, StackArgs};
use crate::cli::error::{self, Error};
use crate::cli::outcome::Outcome;
use crate::cli::project::OpenProjects;
use crate::cli::swarm::NodeSource;
use crate::cli::swarm_args::LiveArgs;
use crate::cli::terminal::{self, Terminal};
use crate::cli::{check, choose, refusal, running_stacks, swarm};
use crate::output::finding::{FindingBlock, group_by_remedy};
use crate::output::{
    self, Firewall, PortFindings, PortsFormat, PortsNodes, PortsReport, Rejection, SwarmPorts,
    SwarmSection, Swarms,
};
use crate::review::planned::{PlannedSwarm, chosen_labels, telling_file};
use crate::review::port_peers::{Clients, Peers};
use crate::review::reported_finding::ReportedFinding;
use crate::review::text::join_abbreviated;

#[derive(Debug, Args)]
pub(super) struct Arguments {
    /// Stack files, directories or stack names. Defaults to all stacks that the repository
    /// deploys. With `-c`, this is the stack name
    #[arg(value_name = "STACK")]
    pub words: Vec<PathBuf>,
    #[command(flatten)]
    pub stack: StackArgs,
    #[command(flatten)]
    pub live: LiveArgs,
    /// Show additional sections (`-v` shows all)
    #[arg(long, value_name = "SECTION", value_delimiter = ',')]
    pub show: Vec<Section>,
    /// Output format
    #[arg(long, value_name = "FORMAT", default_value = "human")]
    pub format: PortsFormat,
    /// Print firewall rules instead of the list of ports
    #[arg(long = "as", value_name = "FIREWALL", conflicts_with = "format")]
    pub rules: Option<Firewall>,
    /// Allow only these clients to reach published ports, such as `203.0.113.0/24`. Defaults to each port's `from` in the inventory, or else to everyone
    #[arg(long, value_name = "NETWORK", value_delimiter = ',', requires = "rules")]
    pub clients: Vec<String>,
}

impl Arguments {
    /// Whether the output is for people, and can include findings.
    fn prints_report(&self) -> bool {
        self.rules.is_none() && !matches!(self.format, PortsFormat::Json)
    }
}

/// The values of `--show`.
#[derive(Clone, Copy, Debug, ValueEnum)]
pub(super) enum Section {
    /// Notes on published ports and outgoing connections
    Notes,
    /// Every section; `notes` is the only one
    All,
}

/// Lists the ports of each swarm, or with `--as` writes the rules of a firewall.
pub(super) fn run(
    args: &Arguments,
    global: &GlobalArgs,
    terminal: &mut Terminal,
) -> Result<Outcome, Error> {
    let mut projects = OpenProjects::new(global)?;
    let deploys = choose::all(&args.words, &args.stack, &mut projects)?;
    // Even without a stack, the nodes need ports. So finding none is only an error if the user has named one.
    if deploys.is_empty() && args.stack.name.is_some() {
        return Err(choose::none(&args.stack));
    }

    let swarms = swarm::group(deploys, &args.stack, &args.live, &mut projects);
    let running = exposed_on_swarm(&swarms, args, global, &mut projects)?;

    let succeeds = if let Some(firewall) = args.rules {
        write_rules(firewall, swarms, running, args, global, &mut projects, terminal)?
    } else {
        write_ports_report(swarms, &running, args, global, &mut projects, terminal)?
    };
    Ok(Outcome::clean_if(succeeds))
}

/// Returns the command that writes firewall rules for the same stacks.
fn command_for_rules(args: &Arguments) -> String {
    let stacks = args.words.iter().map(|it| it.to_string_lossy());
    let ports = SuggestedCommand::swarm_plan(&args.live.selection().unwrap_or_default(), "ports")
        .with_same_inputs();
    ports.text("--as nftables").arguments(stacks).into()
}

/// The stacks of one swarm on their nodes.
struct Published {
    /// The labels of the chosen stacks.
    labels: Vec<String>,
    /// The stack file, if the swarm has one stack and another stack has the same name.
    file: Option<String>,
    planned: PlannedSwarm,
    source: NodeSource,
    rejections: Vec<Rejection>,
    /// The networks and services, with all ports whose published number is known.
    specs: Specs,
    /// The unknown values that decide which other ports are open, or on which nodes.
    unknown: BTreeSet<String>,
    /// Whether two services certainly publish the same port.
    has_conflict: bool,
    /// The findings about such conflicts, and about missing external objects.
    errors: Vec<FindingBlock>,
    exposed: Vec<ExposedPort>,
}

impl Published {
    /// Returns why the stacks that Docker accepts cannot get their ports.
    fn problem(&self) -> Option<&'static str> {
        if self.has_conflict {
            Some("two services publish the same port")
        } else if !self.planned.missing_objects.is_empty() {
            Some("an external object does not exist")
        } else {
            None
        }
    }

    /// Returns the name of the stack, if there is exactly one.
    fn only_stack(&self) -> Option<&str> {
        if let [only] = self.planned.names()[..] { Some(only) } else { None }
    }

    /// Returns the labels of the stacks, unless they are just their names.
    fn labels(&self) -> Vec<&str> {
        let labels = self.planned.labels();
        if labels == self.planned.names() { Vec::new() } else { labels }
    }

    /// Returns what the list does not cover.
    fn gaps(&self) -> Gaps {
        let mut gaps = self.planned.gaps();
        gaps.keep(GapKind::PartialStack);
        gaps.add(GapKind::Ports, &self.unknown);
        gaps.add(GapKind::RefusedStacks, self.rejections.iter().map(|it| &it.label));
        gaps
    }

    /// Whether firewall rules can be generated. They need every port, and the address of each node.
    fn allows_rules(&self) -> bool {
        let cluster = self.planned.swarm.whole().cluster();
        self.problem().is_none() && self.source.assumed().is_none() && Peers::of(cluster).is_ok()
    }

    /// Returns this swarm's section in the report of `ports`. Its core is a matrix of the connections that the nodes
    /// and the published ports need.
    ///
    /// The report flags the ports about which `check` has a finding, such as a published database. `running` has those
    /// of the running stacks that were not chosen. `skipped` has the files that might hold more stacks.
    fn describe(&self, running: &[ExposedPort], skipped: &Gaps) -> SwarmSection<SwarmPorts<'_>> {
        let simulation = self.planned.swarm.whole();
        let services: Vec<_> = self.specs.services.values().collect();
        let schedules = [simulation.final_schedule()];
        let mut matrix = ports::matrix_of(
            self.only_stack(),
            &self.specs,
            simulation.cluster(),
            &services,
            &schedules,
        );
        let objections = PortFindings([&self.exposed[..], running].concat());
        // Consecutive ports share a row, unless their findings differ.
        objections.join_ranges(&mut matrix);

        let ports = SwarmPorts {
            matrix,
            nodes: match &self.source {
                NodeSource::File { path, .. } => PortsNodes::Known(error::path_for_display(path)),
                NodeSource::Live => PortsNodes::Known("the swarm".to_owned()),
                NodeSource::Assumed(_) => PortsNodes::Assumed,
            },
            services,
            labels: self.labels(),
            gaps: [&self.gaps(), skipped].into_iter().collect(),
            problem: self.problem(),
            errors: &self.errors,
            objections,
        };
        // If Docker rejects all stacks, the section has only their errors. A swarm without any stack still shows the
        // ports that its nodes need.
        let is_rejected = self.planned.accepted.is_empty() && !self.rejections.is_empty();
        SwarmSection {
            name: join_abbreviated(&self.labels),
            labels: self.labels.clone(),
            file: self.file.clone(),
            inventory: match &self.source {
                NodeSource::File { path, .. } => Some(error::path_for_display(path)),
                NodeSource::Live | NodeSource::Assumed(_) => None,
            },
            content: (!is_rejected).then_some(ports),
            rejections: self.rejections.clone(),
        }
    }
}

/// Returns the inventories of the chosen stacks.
fn inventories(swarms: &[SwarmDeploys]) -> BTreeSet<&PathBuf> {
    swarms.iter().flat_map(SwarmDeploys::chosen).filter_map(|it| it.swarm.nodes.as_ref()).collect()
}

/// With `--live`, returns the ports that `check` objects to in the running stacks that are not chosen.
///
/// Those stacks are exported from the swarm and judged like files, so that an exposed port is flagged even if the
/// repository has no file for its stack.
fn exposed_on_swarm(
    chosen: &[SwarmDeploys],
    args: &Arguments,
    global: &GlobalArgs,
    projects: &mut OpenProjects,
) -> Result<Vec<ExposedPort>, Error> {
    let mut exposed = Vec::new();
    if !args.live.live {
        return Ok(exposed);
    }

    let names: BTreeSet<String> =
        chosen.iter().flat_map(SwarmDeploys::chosen).map(StackDeploy::stack_name).collect();
    // Read the nodes without warnings here, because the command reads them again for the chosen stacks.
    let quiet = GlobalArgs { quiet: true, ..global.clone() };
    let others =
        running_stacks::as_they_run(|it| !names.contains(it), &args.live.engine, projects, global)?;
    if others.is_empty() {
        return Ok(exposed);
    }

    for mut deploys in swarm::group(others, &args.stack, &args.live, projects) {
        let (cluster, _) = swarm::nodes(&mut deploys, &args.stack, &args.live, projects, &quiet)?;
        // `false` says that the nodes are real, not assumed. Only the ports are needed, so the judged swarm is dropped.
        deploys.judge(cluster, false, |it| exposed.extend(exposed_ports(&it)))?;
    }
    Ok(exposed)
}

/// Judges the chosen stacks of a swarm on its nodes, and collects the ports that they publish.
///
/// Two kinds of findings become `errors`: a port that another service holds, and a missing external object. If the
/// output is not a report that could include them, they are printed here.
fn judge_published_ports(
    mut deploys: SwarmDeploys,
    args: &Arguments,
    global: &GlobalArgs,
    projects: &mut OpenProjects,
) -> Result<Published, Error> {
    let (labels, file) = (chosen_labels(&deploys), telling_file(&deploys));
    let (cluster, source) = swarm::nodes(&mut deploys, &args.stack, &args.live, projects, global)?;
    // A running swarm, or an inventory that lists services, supplies published ports even without stack files.
    if deploys.all.is_empty() && cluster.services.is_none() && !global.quiet {
        terminal::complain("no stack found, so no published port is included; add `-c FILE`");
    }

    // Only the chosen stacks matter here, and the slow search of Git for manual changes is not needed.
    deploys.all.retain(|(_, is_chosen)| *is_chosen);
    deploys.needs_history = false;
    // A stack that only lacks an external object still has known ports, which a report shows together with the error.
    deploys.accepts_missing_objects = args.prints_report();
    let mut exposed = Vec::new();
    let (planned, rejections) = swarm::judge(deploys, cluster, &source, &args.stack, |it| {
        exposed.extend(exposed_ports(it));
    })?;

    let is_conflict = |rule: &str| rule == rules::id::PORT_HELD_BY_ANOTHER_SERVICE;
    // A stack that was rejected for a missing object has its error in `rejections`. `missing_objects` is only filled
    // for one that was accepted in spite of it, and so still needs an error.
    let is_missing = |rule: &'static str| {
        !planned.missing_objects.is_empty() && rules::id::MISSING_EXTERNAL_OBJECTS.contains(&rule)
    };
    let mut findings = planned.status_findings();
    findings.retain(|it| it.fails_deploy && (is_conflict(it.rule) || is_missing(it.rule)));
    let has_conflict = findings.iter().any(|it| is_conflict(it.rule));

    let errors: Vec<_> = findings.iter().map(ReportedFinding::block).collect();
    if !args.prints_report() {
        rejections.iter().for_each(refusal::report_rejection);
        group_by_remedy(errors.iter().cloned(), false).iter().for_each(refusal::print_block);
    }

    let mut specs = Specs::default();
    // These are the unknown values, such as `${PORT}`, that keep further ports out of `specs`.
    let unknown = planned.add_published(&mut specs);
    Ok(Published {
        labels,
        file,
        planned,
        source,
        rejections,
        specs,
        unknown,
        has_conflict,
        errors,
        exposed,
    })
}

/// Prints the report of `ports`, which lists the connections that each of the `swarms` needs. `running` has the ports
/// of other running stacks about which `check` has a finding.
///
/// Returns `false` if the command should fail, as when two services publish the same port.
fn write_ports_report(
    swarms: Vec<SwarmDeploys>,
    running: &[ExposedPort],
    args: &Arguments,
    global: &GlobalArgs,
    projects: &mut OpenProjects,
    terminal: &mut Terminal,
) -> Result<bool, Error> {
    // The report suggests the command for firewall rules only if it would work, and those are for one swarm.
    let has_one_inventory = inventories(&swarms).len() <= 1;
    let all = swarms.into_iter().map(|it| judge_published_ports(it, args, global, projects));
    let all = all.collect::<Result<Vec<_>, _>>()?;
    let skipped = skipped_files(args, projects)?;

    let allows_rules = has_one_inventory && all.iter().all(Published::allows_rules);
    let report = PortsReport {
        swarms: Swarms(all.iter().map(|it| it.describe(running, &skipped)).collect()),
        rules_command: allows_rules.then(|| command_for_rules(args)),
        shows_notes: global.verbose || !args.show.is_empty(),
        width: terminal.room(),
    };

    let succeeds = report.status() != DeployStatus::Fails;
    match args.format {
        PortsFormat::Human if global.quiet && succeeds => {}
        format @ PortsFormat::Human => report.write(format, terminal.text())?,
        format => report.write(format, terminal.out())?,
    }
    Ok(succeeds)
}

/// Prints the firewall rules for `ports --as`. They cover all stacks that may run on the nodes, even alternatives that
/// never run together. `exposed` has the ports of other running stacks about which `check` has a finding.
///
/// Returns `false`, and writes no rules, if Docker rejects a stack or there is a problem with its ports.
fn write_rules(
    firewall: Firewall,
    swarms: Vec<SwarmDeploys>,
    mut exposed: Vec<ExposedPort>,
    args: &Arguments,
    global: &GlobalArgs,
    projects: &mut OpenProjects,
    terminal: &mut Terminal,
) -> Result<bool, Error> {
    let published = published_on_nodes(swarms, args, global, projects)?;
    if published.iter().any(|it| it.problem().is_some() || !it.rejections.is_empty()) {
        // A firewall without the ports of one stack would cut that stack off. `judge_published_ports` has already
        // printed the errors.
        return Ok(false);
    }

    // `published` has an item for each group of stacks that run together. A group without an inventory was placed on
    // made-up nodes. Its ports still go into `specs`, but its nodes and its placement are not used.
    let with_real_nodes: Vec<_> =
        published.iter().filter(|it| it.source.assumed().is_none()).collect();
    let Some(first) = with_real_nodes.first() else {
        return Err(Error::usage(
            "firewall rules need your real nodes: write them with `swarm-plan nodes export -o nodes.yml`, or add `--live`",
        ));
    };

    let specs = joint_specs(&published)?;
    // The rules are attributed to a stack only if there is exactly one.
    let stack = if published.len() == 1 { first.only_stack() } else { None };
    // The stacks have at most one inventory between them, so the first has the nodes of all.
    let cluster = first.planned.swarm.whole().cluster();
    let schedules: Vec<_> =
        with_real_nodes.iter().map(|it| it.planned.swarm.whole().final_schedule()).collect();
    let services: Vec<_> = specs.services.values().collect();
    let mut matrix = ports::matrix_of(stack, &specs, cluster, &services, &schedules);

    exposed.extend(published.iter().flat_map(|it| it.exposed.iter().cloned()));
    let objections = PortFindings(exposed);
    objections.join_ranges(&mut matrix);

    print_rules(firewall, &matrix, &objections, args, terminal)?;
    Ok(true)
}

/// Collects the published ports for firewall rules. Unlike a report, these need all stacks that share the nodes,
/// including those that the user did not choose. Fails if the stacks have several inventories, because one set of rules
/// is for one swarm.
fn published_on_nodes(
    mut swarms: Vec<SwarmDeploys>,
    args: &Arguments,
    global: &GlobalArgs,
    projects: &mut OpenProjects,
) -> Result<Vec<Published>, Error> {
    let inventories = inventories(&swarms);
    if inventories.len() > 1 {
        let names: Vec<_> = inventories.iter().map(|it| error::path_for_display(it)).collect();
        return Err(Error::usage(format!(
            "the stacks belong to different swarms ({}); name a stack of one of them",
            join_abbreviated(&names)
        )));
    }

    // If `-c` names files that are not a stack of the repository, `swarms` lacks the repository's stacks, so the rules
    // may cut them off. With `--live`, the swarm itself supplies the ports of the other stacks.
    let lacks_other_stacks = swarms
        .iter()
        .flat_map(SwarmDeploys::chosen)
        .any(|it| it.options.is_unrelated_to_repository);
    if lacks_other_stacks && !args.live.live {
        terminal::complain(
            "the rules cover only these files; without `-c`, they cover all stacks of the swarm",
        );
    }

    // The rules apply to the nodes, so they would cut off any stack that they do not cover.
    for (_, is_chosen) in swarms.iter_mut().flat_map(|it| &mut it.all) {
        *is_chosen = true;
    }
    swarms.into_iter().map(|it| judge_published_ports(it, args, global, projects)).collect()
}

/// Returns the specs of all stacks. Fails if their ports depend on unknown values.
fn joint_specs(all: &[Published]) -> Result<Specs, Error> {
    let mut specs = Specs::default();
    let unknown: Vec<_> = all.iter().flat_map(|it| it.planned.add_published(&mut specs)).collect();
    if !unknown.is_empty() {
        return Err(Error::usage(format!(
            "the ports or their nodes depend on {}; set the values, or add --env-file",
            join_abbreviated(&unknown)
        )));
    }
    Ok(specs)
}

/// Prints the rules of a `firewall` for the connections in `matrix`, and its remarks on standard error. `objections`
/// has the findings of `check` about published ports. Fails if an address of a client or a node is invalid or missing.
fn print_rules(
    firewall: output::Firewall,
    matrix: &ports::Matrix,
    objections: &PortFindings,
    args: &Arguments,
    terminal: &mut Terminal,
) -> Result<(), Error> {
    let clients = Clients::read(&args.clients).map_err(|address| {
        Error::usage(format!(
            "`{address}` is not valid for --clients; use an address, or a subnet such as 10.0.0.0/8"
        ))
    })?;

    let peers = match Peers::of(matrix.cluster) {
        Ok(it) => it,
        // Some formats, such as AWS security groups, do not contain the addresses of the nodes.
        Err(_) if !firewall.needs_addresses() => Peers::default(),
        Err(without) => {
            return Err(Error::usage(format!(
                "the rules need the IP address of each node; add `address` to {}",
                join_abbreviated(&without)
            )));
        }
    };

    firewall.write_with(matrix, objections, &peers, &clients, terminal.out())?;
    for remark in firewall.remarks(matrix, objections) {
        terminal::complain(&remark);
    }
    Ok(())
}

/// Returns the files that the search for stacks skipped, unless the arguments name the stacks.
fn skipped_files(args: &Arguments, projects: &mut OpenProjects) -> Result<Gaps, Error> {
    if !args.words.is_empty() || !args.stack.files.is_empty() || args.stack.name.is_some() {
        return Ok(Gaps::default());
    }

    let here = projects.current_dir.clone();
    Ok([check::skipped_files(&projects.left_out(&here)?), projects.given_up(&here)?]
        .iter()
        .collect())
}
