//! The subcommands of `swarm-plan nodes`. This file has `nodes check`, which checks inventories.

use swarm_plan_core::cluster::Cluster;
use swarm_plan_core::cluster::drift::drift;
use swarm_plan_core::hidden::{self, Redactions};
use swarm_plan_core::source::{SourceId, Sources};
use swarm_plan_lint::rules::framework::rule::Preset;

use crate::cli::args::{GlobalArgs, SeverityArg};
use crate::cli::error::{Error, path_for_display};
use crate::cli::live;
use crate::cli::nodes_export::{self, NodesExport};
use crate::cli::outcome::Outcome;
use crate::cli::project::OpenProjects;
use crate::cli::swarm_args::Compared;
use crate::cli::terminal::{self, Terminal};
use crate::output::{self, CheckFormat, CheckOptions, CheckReport, ReportedStack};
use crate::review::stack_diagnostics::StackDiagnostics;
use crate::review::text::{join_at_most, wrap_to};
use crate::review::verdict;
use clap::{Args, Subcommand};
use std::path::{Path, PathBuf};
use std::sync::Arc;
use swarm_plan_lint::analysis::settings::Levels;
use swarm_plan_lint::analysis::verdict::{Entry, ExitPolicy};
use swarm_plan_lint::deploy_tools::command::SuggestedCommand;
use swarm_plan_lint::masking::mask::stream;
use swarm_plan_lint::rules;
use swarm_plan_lint::rules::framework::diagnostic::Severity;
use swarm_plan_lint::rules::framework::finding::Finding;
use swarm_plan_lint::rules::framework::rule::Group;
use swarm_plan_project::deploy::{self, LiveSwarm, StackDeploy};
use swarm_plan_project::repository::discovery::SkippedInventory;

/// The most nodes that `nodes check` lists below its findings.
const MAX_NAMED: usize = 20;

#[derive(Debug, Args)]
pub(super) struct Arguments {
    #[command(subcommand)]
    pub command: NodesCommand,
}

#[derive(Debug, Subcommand)]
pub(super) enum NodesCommand {
    /// Write the inventory of the running swarm: nodes, services, networks and more
    Export(NodesExport),
    /// Check an inventory; with `--live`, also compare it with the running swarm
    Check(NodesCheck),
}

#[derive(Debug, Args)]
pub(super) struct NodesCheck {
    /// Inventory file to check. Defaults to the inventories of all stacks
    pub file: Option<PathBuf>,
    #[command(flatten)]
    pub live: Compared,
    /// Output format
    #[arg(long, value_name = "FORMAT", default_value = "human")]
    pub format: CheckFormat,
    /// Set of rules to enable. The settings can override individual rules
    #[arg(long, value_name = "PRESET")]
    pub preset: Option<Preset>,
    /// Exit with code 1 if a finding has at least this severity. Defaults to `error`
    #[arg(long, value_name = "SEVERITY")]
    pub fail_on: Option<SeverityArg>,
}

pub(super) fn run(
    args: &Arguments,
    global: &GlobalArgs,
    terminal: &mut Terminal,
) -> Result<Outcome, Error> {
    match &args.command {
        NodesCommand::Export(args) => nodes_export::run(args, global, terminal),
        NodesCommand::Check(args) => check(args, global, terminal),
    }
}

/// Returns the inventories to check: the one that the user names, or else those of `folder` and the stacks below it.
///
/// An *inventory* is a file such as `nodes.yml` that describes a swarm. Fails if there is none, or if `--live` leaves
/// open which of several describes the running swarm.
fn inventories(
    args: &NodesCheck,
    folder: &Path,
    projects: &mut OpenProjects,
) -> Result<Vec<PathBuf>, Error> {
    if let Some(file) = &args.file {
        return Ok(vec![file.clone()]);
    }

    let all: Vec<_> = projects.inventories(folder)?.into_iter().collect();
    if all.len() > 1 && args.live.live {
        let names: Vec<_> = all.iter().map(|it| path_for_display(it)).collect();
        let names = join_at_most(&names, MAX_NAMED, "or");
        return Err(Error::usage(format!(
            "specify which inventory describes the running swarm: {names}"
        )));
    }

    let nearest = projects.search_nodes(folder)?;
    if !all.is_empty() {
        return Ok(all);
    }

    // No inventory is in use. If a file was skipped although it is named like one, say why.
    match nearest {
        // `init` has written this file with guessed nodes. Other commands skip it, but it can still be checked.
        Some(Err(SkippedInventory::Assumed(path))) => {
            terminal::complain(&format!(
                "the nodes in {} are assumed; correct them, or confirm them by removing its first line",
                path_for_display(&path)
            ));
            Ok(vec![path])
        }
        // Reading it says what is wrong.
        Some(Err(SkippedInventory::Unreadable(path, _))) => Ok(vec![path]),
        Some(Err(SkippedInventory::Foreign(path))) => Err(Error::usage(format!(
            "skipped {}, which does not look like an inventory; to see why, run `{}`",
            path_for_display(&path),
            SuggestedCommand::local("swarm-plan nodes check").argument(&path_for_display(&path))
        ))),
        _ => Err(Error::usage("no inventory found; run `swarm-plan nodes check FILE`")),
    }
}

/// An inventory with its findings.
struct CheckedInventory {
    /// The inventory is the only source, so it has the first id.
    sources: Sources,
    cluster: Option<Arc<Cluster>>,
    found: Vec<Finding>,
    hidden: Redactions,
}

/// Runs `nodes check`: checks each inventory, and with `--live` compares it with the swarm.
fn check(
    args: &NodesCheck,
    global: &GlobalArgs,
    terminal: &mut Terminal,
) -> Result<Outcome, Error> {
    let mut projects = OpenProjects::new(global)?;
    let folder = deploy::directory_of(args.file.as_deref())?;
    let settings = projects.settings(&folder)?;
    let files = inventories(args, &folder, &mut projects)?;
    let swarm = live::asked_for(args.live.live, &args.live.engine, global)?;

    let fail_on = args.fail_on.map(Severity::from);
    let fail_on =
        fail_on.or(settings.as_ref().and_then(|it| it.settings.fail_on)).unwrap_or(Severity::Error);

    let mut all = Vec::new();
    for file in files {
        let absolute = std::path::absolute(&file)?;
        let mut levels = settings.as_ref().map_or_default(|it| it.levels(&[absolute]));
        if let Some(preset) = args.preset {
            levels.preset = preset;
        }

        let mut inventory = CheckedInventory::read(file, levels, swarm.as_deref())?;
        if global.quiet {
            inventory.found.retain(|it| it.severity >= fail_on);
        }
        all.push(inventory);
    }

    let verdict = verdict::of_command(&entries(&all), ExitPolicy::of_check(fail_on));
    let format = args.format;
    // `--quiet` omits a passing report, but a program that reads a format such as JSON still needs its document.
    if !global.quiet || verdict.fails() || format.is_document() {
        write_all(&all, format, &folder, fail_on, global, terminal)?;
    }
    Ok(Outcome::of(&verdict))
}

impl CheckedInventory {
    /// Checks one inventory such as `nodes.yml` for `nodes check`, with the severities in `levels`. With a running
    /// `swarm`, the differences between the two become findings too.
    fn read(file: PathBuf, levels: Levels, swarm: Option<&LiveSwarm>) -> Result<Self, Error> {
        // The rules run on deploys, so the inventory is wrapped in one without stack files.
        let mut deploy = StackDeploy::of_nodes(Some(file), None);
        deploy.options.levels = levels;
        let mut inputs = deploy.read()?;
        let mut sources = std::mem::take(&mut inputs.sources);
        // The deploy has no stack files, so the inventory is its first source.
        let source = SourceId::default();

        if let Some(swarm) = swarm
            && let Some(cluster) = &inputs.cluster
        {
            let live = swarm.cluster(&mut Sources::default());
            inputs.inventory.extend(drift(cluster, source, &live));
            // Suggested commands must reach the same swarm.
            inputs.deploy.swarm.selection = Some(Arc::clone(&swarm.selection));
        }

        let mut findings = inputs.findings(&mut sources).report.findings;
        // No stack is loaded, so findings about stacks are meaningless.
        findings.retain(|it| it.span.source == source && is_about_nodes(it.rule));

        let hidden = if stream::shows_secrets() {
            Redactions::default()
        } else {
            hidden::in_quoted_file(source, &sources)
        };
        Ok(Self { sources, cluster: inputs.cluster, found: findings, hidden })
    }

    fn reported(&self) -> ReportedStack<'_> {
        let file = StackDiagnostics {
            hidden: &self.hidden,
            ..StackDiagnostics::new(&self.sources, &self.found)
        };
        ReportedStack::of_findings(file)
    }
}

/// Writes one report for each inventory, or a combined report if the format is machine-readable.
fn write_all(
    all: &[CheckedInventory],
    format: CheckFormat,
    folder: &Path,
    fail_on: Severity,
    global: &GlobalArgs,
    terminal: &mut Terminal,
) -> Result<(), Error> {
    let options = CheckOptions { folder, width: terminal.width(), ..CheckOptions::default() };
    let report_of = |inventories| report(inventories, fail_on, options);
    if format != CheckFormat::Human {
        return Ok(format.print(&report_of(all), terminal.out())?);
    }

    let shown = all.iter().filter(|it| !global.quiet || !it.found.is_empty());
    for (at, inventory) in shown.enumerate() {
        if at > 0 {
            writeln!(terminal.text())?;
        }
        write_text(inventory, &report_of(std::slice::from_ref(inventory)), global, terminal)?;
    }
    Ok(())
}

/// Returns the report about some inventories.
fn report<'a>(
    inventories: &'a [CheckedInventory],
    fail_on: Severity,
    options: CheckOptions<'a>,
) -> CheckReport<'a> {
    let stacks = inventories.iter().map(CheckedInventory::reported).collect();
    CheckReport::new(
        stacks,
        verdict::decide(&entries(inventories), ExitPolicy::of_check(fail_on)),
        options,
    )
}

fn entries(inventories: &[CheckedInventory]) -> Vec<Entry> {
    inventories.iter().flat_map(|it| &it.found).map(Entry::of_inventory).collect()
}

/// Writes the findings of an inventory, or the table of its nodes if it has none.
fn write_text(
    CheckedInventory { sources, cluster, found, .. }: &CheckedInventory,
    report: &CheckReport,
    global: &GlobalArgs,
    terminal: &mut Terminal,
) -> Result<(), Error> {
    let name = sources.get(SourceId::default()).name.clone();
    if found.is_empty()
        && let Some(cluster) = cluster
    {
        return Ok(output::write_nodes(&name, cluster, terminal.room(), terminal.text())?);
    }

    // Without the table, this line shows whether the whole file was read.
    let nodes = cluster.iter().flat_map(|it| &it.nodes);
    let names: Vec<_> =
        nodes.map(|it| output::escape_control_chars(&it.name.value).into_owned()).collect();
    if !global.quiet && !names.is_empty() {
        let line = format!("Nodes: {}", join_at_most(&names, MAX_NAMED, "and"));
        writeln!(terminal.text(), "{}\n", wrap_to(&line, 0, 2, report.options.width))?;
    }
    Ok(CheckFormat::Human.print(report, terminal.text())?)
}

/// Returns whether a rule checks the inventory.
fn is_about_nodes(rule: &str) -> bool {
    rules::lookup(rule).is_some_and(|it| it.group == Group::Inventory)
}
