//! `swarm-plan add`: lists a stack in `swarm-plan.toml`, from the arguments of its `docker stack deploy`.
//!
//! `draft` edits the settings, `trial` checks the stack with them, and `candidates` chooses the further settings that
//! the stack needs.

mod candidates;
mod draft;
mod trial;

use std::path::{Path, PathBuf};
use std::{fs, io};

use clap::Args;
use swarm_plan_core::swarm::convert::check_name;
use toml_edit::Value;

use crate::cli::add::candidates::{Completed, Rejection};
use crate::cli::add::draft::Draft;
use crate::cli::add::trial::ListedStack;
use crate::cli::args::GlobalArgs;
use crate::cli::choose::with_quoted_commas;
use crate::cli::error::{Error, path_for_display};
use crate::cli::outcome::Outcome;
use crate::cli::project::OpenProjects;
use crate::cli::terminal::Terminal;
use crate::cli::write;
use crate::deploy::{self, full_path, relativize_path};
use crate::deploy_tools::Tool;
use crate::deploy_tools::command::SuggestedCommand;
use crate::output::{escape_control_chars, wrap_to};
use crate::repository::discovery::{NAME, is_repository, root_of};
use crate::repository::disk::Disk;

#[derive(Debug, Args)]
pub(super) struct Arguments {
    /// Name of the stack
    #[arg(value_name = "STACK")]
    pub stack: String,
    /// Stack file. Repeat to merge several files in order
    #[arg(
        short = 'c',
        long = "compose-file",
        value_name = "FILE",
        value_delimiter = ',',
        required = true
    )]
    pub files: Vec<PathBuf>,
    /// Env file with the variables of the deploy
    #[arg(long = "env-file", value_name = "FILE")]
    pub env_files: Vec<PathBuf>,
    /// Node inventory file of the stack's swarm
    #[arg(short, long, value_name = "FILE")]
    pub nodes: Option<PathBuf>,
    /// Remove services that are no longer in the stack files
    #[arg(long, value_name = "BOOL", hide_possible_values = true, num_args = 0..=1, require_equals = true, default_missing_value = "true")]
    pub prune: Option<bool>,
    /// Send registry credentials to the nodes
    #[arg(long, value_name = "BOOL", hide_possible_values = true, num_args = 0..=1, require_equals = true, default_missing_value = "true")]
    pub with_registry_auth: Option<bool>,
    /// When Docker queries the registry to resolve image digests
    #[arg(long, value_name = "WHEN", value_parser = ["always", "changed", "never"])]
    pub resolve_image: Option<String>,
    /// Accepted as in `docker stack deploy`, but has no effect
    #[arg(short, long, hide = true, num_args = 0..=1, require_equals = true, default_missing_value = "true")]
    pub detach: Option<bool>,
    /// Tool that deploys the stack
    #[arg(long, value_name = "TOOL", value_parser = tool_names())]
    pub deployed_with: Option<String>,
    /// Program that changes the stack files before Docker reads them. It is never run
    #[arg(long, value_name = "PROGRAM", value_parser = program)]
    pub rewritten_by: Option<String>,
    /// Print the settings without writing them
    #[arg(long)]
    pub dry_run: bool,
}

fn tool_names() -> Vec<&'static str> {
    Tool::ALL.iter().map(|it| it.name()).collect()
}

fn program(name: &str) -> Result<String, &'static str> {
    if name.trim().is_empty() { Err("expected the name of a program") } else { Ok(name.to_owned()) }
}

/// Runs `add`. It succeeds once the entry is there, even if the stack has errors.
pub(super) fn run(
    args: &Arguments,
    global: &GlobalArgs,
    terminal: &mut Terminal,
) -> Result<Outcome, Error> {
    let files = with_quoted_commas(&args.files);
    check_arguments(args, &files)?;

    let path = settings_path(&files[0], global)?;
    let shown_path = relativize_path(path.clone());
    let cannot_write = |source| Error::Create { path: shown_path.clone(), source };
    let old_text = if path.exists() { Some(deploy::read_text(&path)?) } else { None };
    let stack = ListedStack {
        name: args.stack.clone(),
        files: files.iter().map(|it| full_path(it)).collect(),
        folder: path.parent().unwrap_or(&path).to_owned(),
        global: GlobalArgs { strict: false, ..global.clone() },
    };

    let written: Vec<_> = files.iter().map(|it| stack.written_path(it)).collect();
    let mut draft = Draft::new(old_text.as_deref().unwrap_or_default(), &args.stack, &written)
        .ok_or_else(|| cannot_write(io::Error::other("its list of stacks cannot be edited")))?;
    let overruled = add_options(args, &stack, &mut draft);
    let completed = candidates::complete(&draft, &stack)?;

    if completed.draft.is_changed() && !args.dry_run {
        let text = completed.draft.text();
        match &old_text {
            Some(old) => {
                write::check_inside(&path).and_then(|()| write::replace(&path, old, &text))
            }
            None => write::create(&path, &text),
        }
        .map_err(cannot_write)?;
    }
    if !global.quiet {
        print(&completed, &overruled, &path_for_display(&shown_path), args, terminal)?;
    }
    Ok(Outcome::Clean)
}

fn check_arguments(args: &Arguments, files: &[PathBuf]) -> Result<(), Error> {
    if args.stack == "NAME" {
        return Err(Error::usage("replace NAME with the name under which you deploy the stack"));
    }
    let is_allowed = |it: char| it.is_ascii_alphanumeric() || "-_.".contains(it);
    if check_name(&args.stack).is_some() || !args.stack.chars().all(is_allowed) {
        return Err(Error::usage("the stack name is invalid; use letters, digits, `-` and `_`"));
    }

    for path in files.iter().chain(&args.env_files).chain(&args.nodes) {
        let cannot_read = |source| Error::Read { path: path.clone(), source };
        if deploy::is_stdin(path) {
            return Err(Error::usage(
                "standard input cannot be listed; pass the files from which your deploy makes it",
            ));
        }
        if !fs::metadata(path).map_err(cannot_read)?.is_file() {
            return Err(cannot_read(io::Error::other("it is not a regular file")));
        }
    }
    Ok(())
}

/// Returns the absolute path of the settings that apply to a stack file, or else of a new file in the repository's root.
fn settings_path(file: &Path, global: &GlobalArgs) -> Result<PathBuf, Error> {
    let mut projects = OpenProjects::new(global)?;
    let directory = deploy::directory_of(Some(&full_path(file)))?;
    if let Some(settings) = projects.settings(&directory)? {
        return Ok(settings.path.clone());
    }

    let root = root_of(&directory, &Disk);
    let is_below_here = !is_repository(&root, &Disk) && root.starts_with(&projects.current_dir);
    Ok(if is_below_here { projects.current_dir.join(NAME) } else { root.join(NAME) })
}

/// Adds the keys that the command line asks for. Returns those for which the entry already has another value.
fn add_options(args: &Arguments, stack: &ListedStack, draft: &mut Draft) -> Vec<&'static str> {
    let env_files = args.env_files.iter().map(|it| stack.written_path(it));
    let options: [(_, Option<Value>); 7] = [
        ("env-files", (!args.env_files.is_empty()).then(|| env_files.collect())),
        ("nodes", args.nodes.as_ref().map(|it| stack.written_path(it).into())),
        ("prune", args.prune.map(Value::from)),
        ("with-registry-auth", args.with_registry_auth.map(Value::from)),
        ("resolve-image", args.resolve_image.as_ref().map(Value::from)),
        ("deployed-with", args.deployed_with.as_ref().map(Value::from)),
        ("rewritten-by", args.rewritten_by.as_ref().map(Value::from)),
    ];

    let mut overruled = Vec::new();
    for (key, value) in options {
        let Some(value) = value else { continue };
        if draft.has_other_value(key, &value) {
            overruled.push(key);
        }
        draft.add_key(key, value, None);
    }
    overruled
}

/// Prints what was added to the settings `file`, and what to do next.
fn print(
    completed: &Completed,
    overruled: &[&str],
    file: &str,
    args: &Arguments,
    terminal: &mut Terminal,
) -> Result<(), Error> {
    let Completed { draft, hidden_elsewhere, rejection } = completed;
    let name = &args.stack;
    if draft.is_changed() {
        let verb = if args.dry_run { "Would add" } else { "Added" };
        let entry = if draft.is_new() { String::new() } else { format!(", for the stack {name}") };
        writeln!(terminal.text(), "{verb} to {file}{entry}:\n")?;
        for line in draft.additions().lines().chain([""]) {
            writeln!(
                terminal.text(),
                "{}",
                format!("  {}", escape_control_chars(line)).trim_end()
            )?;
        }
    } else {
        writeln!(terminal.text(), "{file} already lists {name}.")?;
    }

    let mut sentences: Vec<_> = overruled
        .iter()
        .map(|it| format!("The entry keeps its own `{it}`. To change that, edit the file."))
        .collect();
    sentences.extend(hidden_elsewhere.iter().map(|it| format!("The placeholders also hide {it}.")));
    if let Some(rejection) = rejection {
        sentences.push(format!("Docker will still reject {name}."));
        if *rejection == Rejection::Incomplete {
            sentences.push("If your deploy merges more files, remove this entry, and pass a `-c` for each of them.".to_owned());
        }
        if !draft.has_key("rewritten-by") {
            sentences.push("If a program edits its files first, run this command again with `--rewritten-by PROGRAM`.".to_owned());
        }
    }
    let check = SuggestedCommand::local("swarm-plan check");
    // `check shop` would take the name for the directory `shop`.
    let check =
        if Path::new(name).exists() { check.option("-s", name) } else { check.argument(name) };
    if args.dry_run {
        sentences.push("Nothing was written, because of `--dry-run`.".to_owned());
    } else if draft.has_assumptions() {
        sentences.push(format!("Remove any setting that isn't true, then run `{check}`."));
    } else {
        sentences.push(format!("To check the stack, run `{check}`."));
    }

    for sentence in sentences {
        let line = wrap_to(&escape_control_chars(&sentence), 0, 0, terminal.width());
        writeln!(terminal.text(), "{line}")?;
    }
    Ok(())
}
