//! `swarm-plan nodes export` writes the inventory of the running swarm, or refreshes an existing one.

use std::path::{Path, PathBuf};

use clap::Args;
use swarm_plan_core::cluster::export;
use swarm_plan_lint::deploy_tools::command::SuggestedCommand;
use swarm_plan_project::deploy;
use swarm_plan_project::deploy::inventory_update::{self, UpdateRefusal};
use swarm_plan_project::repository::discovery::SkippedInventory;
use swarm_plan_project::repository::disk::history;

use crate::cli::args::GlobalArgs;
use crate::cli::error::{Error, path_for_display};
use crate::cli::outcome::Outcome;
use crate::cli::project::OpenProjects;
use crate::cli::swarm_args::{EngineArgs, Written};
use crate::cli::terminal::Terminal;
use crate::cli::{live, write};
use crate::output;
use crate::review::text::{join_at_most, wrap_to};

/// The most inventories that an error lists.
const MAX_NAMED: usize = 10;

#[derive(Debug, Args)]
pub(super) struct NodesExport {
    /// Inventory file for `--update`. Defaults to the inventory of your stacks
    #[arg(requires = "update", conflicts_with = "output")]
    pub file: Option<PathBuf>,
    #[command(flatten)]
    pub engine: EngineArgs,
    #[command(flatten)]
    pub written: Written,
    /// Replace an existing file, including manual changes
    #[arg(long, requires = "output")]
    pub force: bool,
    /// Refresh an existing inventory, keeping firewalls, comments and all else that Swarm does not know
    #[arg(long, conflicts_with = "force")]
    pub update: bool,
}

/// Runs `nodes export`.
pub(super) fn run(
    args: &NodesExport,
    global: &GlobalArgs,
    terminal: &mut Terminal,
) -> Result<Outcome, Error> {
    if args.update {
        return update(args, global, terminal);
    }

    let output = args.written.output.as_deref();
    if let Some(path) = output.filter(|it| !args.force && it.exists()) {
        return Err(Error::usage(format!(
            "{} already exists and might contain manual changes; add `--update` to keep them, \
             or `--force` to replace the file",
            path_for_display(path)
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

/// Runs `nodes export --update`: edits the inventory to match the running swarm, and prints what has changed. If the
/// update is refused, the file stays as it was.
fn update(
    args: &NodesExport,
    global: &GlobalArgs,
    terminal: &mut Terminal,
) -> Result<Outcome, Error> {
    let path = match args.file.as_ref().or(args.written.output.as_ref()) {
        Some(path) => path.clone(),
        None => find_inventory(args, global)?,
    };
    let cannot_write = |source| Error::Create { path: path.clone(), source };
    write::check_inside(&path).map_err(cannot_write)?;
    let text = deploy::read_text(&path)?;

    let snapshot = live::snapshot(&args.engine, global)?;
    // Secrets in node labels are hashed, but a label that the file already has in plain text stays as it is. It takes
    // the real values to recognize those.
    let unmasked = live::cluster(&snapshot)?;
    let snapshot = if args.written.show_secrets { snapshot } else { snapshot.without_secrets() };
    // If Git tracks the file, a node that is neither in the swarm nor in the committed text is kept, unless the file's
    // nodes are made up. It has probably not joined yet, and nothing could restore its entry.
    let committed = history::committed_text(&path);
    let updated =
        inventory_update::update(&text, live::cluster(&snapshot)?, &unmasked, committed.as_deref())
            .map_err(|it| explain(&it, &path, args))?;

    let is_changed = updated.text.trim_end() != text.trim_end();
    if is_changed {
        write::replace(&path, &text, &updated.text).map_err(cannot_write)?;
    }

    if !global.quiet {
        for change in &updated.changes {
            let line = wrap_to(&output::escape_control_chars(change), 0, 4, terminal.width());
            writeln!(terminal.text(), "{line}")?;
        }
        let gap = if updated.changes.is_empty() { "" } else { "\n" };
        let result = if is_changed { "was updated" } else { "is up to date" };
        writeln!(terminal.text(), "{gap}{} {result}.", path_for_display(&path))?;
    }
    Ok(Outcome::Clean)
}

/// Returns the inventory to update if the user names none. That is the only one of the current directory and the stacks
/// below it.
fn find_inventory(args: &NodesExport, global: &GlobalArgs) -> Result<PathBuf, Error> {
    let mut projects = OpenProjects::new(global)?;
    let folder = deploy::directory_of(None)?;
    let all: Vec<_> = projects.inventories(&folder)?.into_iter().collect();
    match (all.as_slice(), projects.search_nodes(&folder)?) {
        ([only], _) => Ok(only.clone()),
        // A file that `check` skips is taken too. The update replaces the nodes that `init` has assumed, and says what
        // is wrong with a file that it cannot read or edit.
        (
            [],
            Some(Err(
                SkippedInventory::Assumed(path)
                | SkippedInventory::Foreign(path)
                | SkippedInventory::Unreadable(path, _),
            )),
        ) => Ok(path),
        ([], _) => Err(Error::usage(format!(
            "no inventory found; create one with `{}`",
            export_command(args).text("-o nodes.yml")
        ))),
        _ => {
            let names: Vec<_> = all.iter().map(|it| path_for_display(it)).collect();
            let names = join_at_most(&names, MAX_NAMED, "or");
            Err(Error::usage(format!(
                "specify which inventory describes the running swarm: {names}"
            )))
        }
    }
}

fn export_command(args: &NodesExport) -> SuggestedCommand {
    SuggestedCommand::reading_swarm(&args.engine.selection(), "nodes export")
}

/// Says why the file was left alone, and what to do instead.
fn explain(refusal: &UpdateRefusal, path: &Path, args: &NodesExport) -> Error {
    let file = path_for_display(path);
    let export = export_command(args);
    let advice = match refusal {
        UpdateRefusal::Mistake(_) => {
            format!(
                "to see it, run `{}`",
                SuggestedCommand::local("swarm-plan nodes check").argument(&file)
            )
        }
        UpdateRefusal::OtherSwarm => {
            "choose its swarm with `--host` or `--context`, or give its nodes their real hostnames"
                .to_owned()
        }
        UpdateRefusal::OtherIds => {
            "choose its swarm with `--host` or `--context`, or remove each `id` if you have rebuilt the swarm"
                .to_owned()
        }
        UpdateRefusal::MaybeRenamed { .. } => {
            "give that entry its current `hostname`, or delete it if the machine has left".to_owned()
        }
        UpdateRefusal::SeveralDocuments => "join them into one".to_owned(),
        UpdateRefusal::NotYaml | UpdateRefusal::NoInventory => {
            format!("write a new inventory with `{}`", export.text("-o FILE"))
        }
        UpdateRefusal::Layout(_) | UpdateRefusal::WrongResult => {
            format!("edit it by hand, using the output of `{export}`")
        }
    };
    Error::usage(format!("cannot update {file}: {refusal}; {advice}"))
}
