//! `swarm-plan add`: lists a stack in `swarm-plan.toml`, from the arguments of its `docker stack deploy`.
//!
//! `existing` chooses the entry, `draft` edits it, `trial` checks the stack with it, and `candidates` chooses the
//! further settings that the stack needs.

mod candidates;
mod draft;
mod existing;
mod stack_file;
mod trial;

use std::path::{Path, PathBuf};
use std::{fs, io};

use clap::Args;
use swarm_plan_core::swarm::convert::check_name;
use swarm_plan_lint::deploy_tools::Tool;
use swarm_plan_lint::deploy_tools::command::{SuggestedCommand, SwarmSelection};
use swarm_plan_project::deploy::{self, full_path, relativize_path};
use swarm_plan_project::repository::discovery::UNKNOWN_BASE;
use swarm_plan_project::repository::disk;
use toml_edit::Value;

use crate::cli::add::candidates::{Completed, Rejection};
use crate::cli::add::draft::Draft;
use crate::cli::add::existing::WantedStack;
use crate::cli::add::stack_file::{may_be_stack_file, not_a_stack_file};
use crate::cli::args::GlobalArgs;
use crate::cli::choose::with_quoted_commas;
use crate::cli::error::{Error, path_for_display};
use crate::cli::outcome::Outcome;
use crate::cli::project::OpenProjects;
use crate::cli::settings_edit::{SettingsDocument, print_excerpt, print_sentences};
use crate::cli::settings_entry::SettingsEntry;
use crate::cli::terminal::Terminal;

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

/// Runs `add`, which lists a stack in `swarm-plan.toml`. It succeeds once the entry is there, even if the stack has
/// errors.
pub(super) fn run(
    args: &Arguments,
    global: &GlobalArgs,
    terminal: &mut Terminal,
) -> Result<Outcome, Error> {
    let files = with_quoted_commas(&args.files);
    check_arguments(args, &files)?;

    // `--strict` would override the settings that are tried out, such as `strict = false`.
    let global = &GlobalArgs { strict: false, ..global.clone() };
    let absolute = |paths: &[PathBuf]| paths.iter().map(|it| full_path(it)).collect();
    let stack = WantedStack {
        name: &args.stack,
        files: absolute(&files),
        env_files: absolute(&args.env_files),
    };

    let mut projects = OpenProjects::new(global)?;
    let directory = deploy::directory_of(Some(&stack.files[0]))?;
    let document = SettingsDocument::applying_to(&directory, &mut projects)?;
    let settings = projects.settings(&directory)?;
    let entries: Vec<_> = settings.iter().flat_map(|it| SettingsEntry::all(it)).collect();

    let mut draft = stack.draft(document, &entries, &mut projects, global)?;
    let overruled = add_options(args, &mut draft);
    let completed = candidates::complete(&draft, global)?;
    if completed.draft.is_changed() && !args.dry_run {
        completed.draft.document.save()?;
    }

    if !global.quiet {
        print_changes(&completed.draft, args, terminal)?;
        print_sentences(&advice(&completed, &overruled, &stack, args, global)?, terminal)?;
    }
    Ok(Outcome::Clean)
}

/// Fails unless the arguments of `add` are a valid stack name and readable files. `files` are the paths of `-c`.
fn check_arguments(args: &Arguments, files: &[PathBuf]) -> Result<(), Error> {
    // Reports suggest commands such as `swarm-plan add -c blog.yml NAME`, which a user may paste unchanged.
    if args.stack == "NAME" {
        return Err(Error::usage("replace NAME with the name under which you deploy the stack"));
    }
    if disk::is_yaml(Path::new(&args.stack)) {
        return Err(Error::usage(format!(
            "the last argument is the name of the stack; if {0} is a stack file, write `-c {0}`",
            path_for_display(Path::new(&args.stack))
        )));
    }
    // The suggested command for an override file has this placeholder if its base file is unknown.
    if files.iter().any(|it| it == Path::new(UNKNOWN_BASE) && !it.exists()) {
        return Err(Error::usage(format!(
            "replace {UNKNOWN_BASE} with the stack file that your deploy passes first"
        )));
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

    // A program can make a stack from any kind of file.
    if args.rewritten_by.is_some() {
        return Ok(());
    }
    for path in files {
        if !may_be_stack_file(&deploy::read_text(path)?) {
            return Err(not_a_stack_file(path));
        }
    }
    Ok(())
}

/// Adds the keys that the command line asks for. Returns those for which the entry already has another value.
fn add_options(args: &Arguments, draft: &mut Draft) -> Vec<&'static str> {
    let env_files = args.env_files.iter().map(|it| draft.document.written_path(it));
    let options: [(_, Option<Value>); 7] = [
        ("env-files", (!args.env_files.is_empty()).then(|| env_files.collect())),
        ("nodes", args.nodes.as_ref().map(|it| draft.document.written_path(it).into())),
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

/// Prints what the settings have lost and gained.
fn print_changes(draft: &Draft, args: &Arguments, terminal: &mut Terminal) -> Result<(), Error> {
    let (file, name) = (draft.document.shown_path(), &args.stack);
    if !draft.is_changed() {
        return print_sentences(&[format!("{file} already lists {name}.")], terminal);
    }

    let heading = if let Some(old) = &draft.replaced {
        let verb = if args.dry_run { "Would replace" } else { "Replaced" };
        print_excerpt(
            &format!("{verb} this entry of {file}, which cannot be deployed"),
            old,
            terminal,
        )?;
        "The new entry keeps the other keys, and has".to_owned()
    } else {
        let verb = if args.dry_run { "Would add" } else { "Added" };
        let entry = if draft.is_new() { String::new() } else { format!(", for the stack {name}") };
        format!("{verb} to {file}{entry}")
    };
    print_excerpt(&heading, &draft.additions(), terminal)
}

/// Returns the sentences that `add` prints after the new settings: what else the edit affects, and what to do next.
///
/// `overruled` are the keys whose options had no effect, because the entry already has another value.
fn advice(
    completed: &Completed,
    overruled: &[&str],
    stack: &WantedStack,
    args: &Arguments,
    global: &GlobalArgs,
) -> Result<Vec<String>, Error> {
    let Completed { draft, hidden_elsewhere, rejection, marker, guessed_namesakes } = completed;
    let name = stack.name;

    // The commands must select their entries in the new settings, where a name can have become ambiguous.
    let folder = draft.document.folder();
    let settings =
        OpenProjects::with_settings(&draft.document.text(), folder, global)?.settings(folder)?;
    let entries: Vec<_> = settings.iter().flat_map(|it| SettingsEntry::all(it)).collect();
    let removal = entries.get(draft.index).map_or_default(|it| it.remove_command().to_string());

    let keeps =
        |key| format!("The entry keeps its own `{key}`. To change that, run `{removal}` first.");
    let mut sentences: Vec<_> = overruled.iter().map(keeps).collect();
    sentences.extend(hidden_elsewhere.iter().map(|it| format!("The placeholders also hide {it}.")));
    sentences.extend(stack.remaining(&entries, draft));
    // Discovery may have taken other files for a stack of this name, and the new entry does not replace those.
    sentences.extend(guessed_namesakes.iter().map(|file| {
        let file = relativize_path(file.clone());
        format!(
            "{} is still checked, also as {name}. If you don't deploy it, run `{}`.",
            path_for_display(&file),
            SuggestedCommand::remove_file(&file)
        )
    }));

    // If errors remain, suggest the options that could remove them. `Incomplete` means that an image or a declaration
    // is missing. A `marker` is a word such as `IMAGE_TAG` in an error, which may be a placeholder.
    if let Some(rejection) = rejection {
        sentences.push(format!("Docker will still reject {name}."));
        if *rejection == Rejection::Incomplete {
            sentences.push("If your deploy merges more files, run this command again with a `-c` for each of them.".to_owned());
        }
        if !draft.has_key("rewritten-by") {
            sentences.push("If a program edits its files first, run this command again with `--rewritten-by PROGRAM`.".to_owned());
        }
    } else if let Some(marker) = &marker
        && !draft.has_key("rewritten-by")
    {
        sentences.push(format!(
            "If a program replaces {marker}, run this command again with `--rewritten-by PROGRAM`."
        ));
    }

    let check = check_command(stack);
    sentences.push(if args.dry_run {
        "Nothing was written, because of `--dry-run`.".to_owned()
    } else if draft.has_assumptions() {
        format!("Remove any setting that isn't true, then run `{check}`.")
    } else {
        format!("To check the stack, run `{check}`.")
    });
    Ok(sentences)
}

/// Returns the command that checks the stack from the current directory.
fn check_command(stack: &WantedStack) -> SuggestedCommand {
    let check = SuggestedCommand::swarm_plan(SwarmSelection::DEFAULT, "check");
    let here = full_path(Path::new("."));
    match stack.files.last() {
        // A name selects only the stacks below the current directory.
        Some(last) if !stack.files.iter().any(|it| it.starts_with(&here)) => {
            check.argument(&relativize_path(last.clone()).to_string_lossy())
        }
        // `check shop` would take the name for the directory `shop`, and `check shop.eu` for a file.
        _ if Path::new(stack.name).exists() || stack.name.contains('.') => {
            check.option("-s", stack.name)
        }
        _ => check.argument(stack.name),
    }
}
