//! `swarm-plan nodes export` writes the inventory of a running swarm, and `swarm-plan nodes check`
//! checks an inventory.

use swarm_plan_core::cluster::drift::drift;
use swarm_plan_core::cluster::export;
use swarm_plan_core::source::{SourceId, Sources};

use crate::cli::args::{FindingsFormat, Global, Level, Preset};
use crate::cli::error::Error;
use crate::cli::error::shown;
use crate::cli::live;
use crate::cli::outcome::Outcome;
use crate::cli::project::Projects;
use crate::cli::swarm_args::{Compared, Engine, Written};
use crate::cli::terminal::Terminal;
use crate::cli::write;
use crate::deploy::{self, StackDeploy};
use crate::output::{self, About, CheckFormat, CheckView, Checked};
use crate::rules;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::Group;
use clap::{Args, Subcommand};
use std::path::{Path, PathBuf};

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
pub(super) struct NodesExport {
    #[command(flatten)]
    pub engine: Engine,
    #[command(flatten)]
    pub written: Written,
    /// Replace an existing file, including manual changes
    #[arg(long, requires = "output")]
    pub force: bool,
}

#[derive(Debug, Args)]
pub(super) struct NodesCheck {
    /// The inventory; by default the one in the settings
    pub file: Option<PathBuf>,
    #[command(flatten)]
    pub live: Compared,
    /// The format of the findings
    #[arg(long, value_name = "FORMAT", default_value = "human")]
    pub format: FindingsFormat,
    /// The set of rules to use; the settings can change single rules
    #[arg(long, value_name = "PRESET")]
    pub preset: Option<Preset>,
    /// The lowest severity that makes the command fail; by default `error`
    #[arg(long, value_name = "SEVERITY")]
    pub fail_on: Option<Level>,
}

pub(super) fn run(
    args: &Arguments,
    global: &Global,
    terminal: &mut Terminal,
) -> Result<Outcome, Error> {
    match &args.command {
        NodesCommand::Export(args) => export(args, global, terminal),
        NodesCommand::Check(args) => check(args, global, terminal),
    }
}

fn export(args: &NodesExport, global: &Global, terminal: &mut Terminal) -> Result<Outcome, Error> {
    let output = args.written.output.as_deref();
    if let Some(path) = output.filter(|it| !args.force && it.exists()) {
        return Err(Error::usage(format!(
            "{} already exists and can contain manual changes; choose a different file, or add \
             `--force`",
            shown(path)
        )));
    }
    let snapshot = live::snapshot(&args.engine, global)?;
    // Node labels can contain secrets too.
    let snapshot = if args.written.show_secrets { snapshot } else { snapshot.without_secrets() };
    let text = export::inventory(&live::cluster(&snapshot)?, &snapshot.source);
    match output {
        Some(path) => write::private(path, &text)?,
        None => terminal.out().write_all(text.as_bytes())?,
    }
    Ok(Outcome::Clean)
}

fn check(args: &NodesCheck, global: &Global, terminal: &mut Terminal) -> Result<Outcome, Error> {
    let mut projects = Projects::new(global)?;
    let folder = deploy::directory_of(args.file.as_deref())?;
    let found = projects.settings(&folder)?;
    let Some(file) =
        args.file.clone().map_or_else(|| projects.nodes(&folder), |it| Ok(Some(it)))?
    else {
        return Err(Error::usage(if Path::new("nodes.yml").is_file() {
            "nodes.yml does not describe your swarm yet: replace its example nodes with yours"
        } else {
            "no inventory found; run `swarm-plan nodes check FILE`"
        }));
    };
    let swarm = live::asked_for(args.live.live, &args.live.engine, global)?;
    let absolute = std::path::absolute(&file)?;
    let mut levels = found.as_ref().map(|it| it.levels(&[absolute])).unwrap_or_default();
    if let Some(preset) = args.preset {
        levels.preset = preset.into();
    }
    let fail_on = args.fail_on.map(Severity::from);
    let fail_on =
        fail_on.or(found.as_ref().and_then(|it| it.settings.fail_on)).unwrap_or(Severity::Error);
    let mut ready = StackDeploy { nodes: Some(file), levels, ..StackDeploy::default() }.read()?;
    let mut sources = std::mem::take(&mut ready.sources);
    // The inventory is the only source, so it has the first id.
    let source = SourceId::default();
    if let (Some(swarm), Some(cluster)) = (swarm, &ready.cluster) {
        let live = swarm.cluster(&mut Sources::default());
        ready.inventory.extend(drift(cluster, source, &live));
    }
    let mut found = ready.analyze(&mut sources).diagnostics;
    // No stack is loaded, so findings about stacks are meaningless.
    found.retain(|it| it.span.source == source && is_about_nodes(it.rule));
    if global.quiet {
        found.retain(|it| it.severity >= fail_on);
    }
    let fails = found.iter().any(|it| it.severity >= fail_on);
    let format = CheckFormat::from(args.format);
    let name = sources.get(source).name.clone();
    if let (CheckFormat::Human, Some(cluster), true) = (format, &ready.cluster, found.is_empty()) {
        if !global.quiet {
            output::write_nodes(&name, cluster, terminal.room(), terminal.text())?;
        }
        return Ok(Outcome::Clean);
    }
    let about = About { files: vec![name], ..About::default() };
    // In the machine-readable formats, `about` lists only stacks.
    let about = if format == CheckFormat::Human { &[&about][..] } else { &[] };
    let stacks = [Checked::new(&sources, &found)];
    let report =
        CheckView { about, folder: &folder, width: terminal.width(), ..CheckView::of(&stacks) };
    if !global.quiet || fails || format.is_document() {
        let out = if format == CheckFormat::Human { terminal.text() } else { terminal.out() };
        format.write(report, out)?;
        // Without the table, this line shows whether the whole file was read.
        let nodes = ready.cluster.iter().flat_map(|it| &it.nodes);
        let names: Vec<_> = nodes.map(|it| output::escaped(&it.name.value).into_owned()).collect();
        if format == CheckFormat::Human && !global.quiet && !names.is_empty() {
            let line = format!("Nodes: {}", output::shortened(&names, MAX_NAMED, "and"));
            writeln!(out, "{}", output::wrap_to(&line, 0, 2, report.width))?;
        }
    }
    Ok(if fails { Outcome::Findings } else { Outcome::Clean })
}

/// Returns whether a rule checks the inventory.
fn is_about_nodes(rule: &str) -> bool {
    rules::find(rule).is_some_and(|it| it.rule.group == Group::Inventory)
}
