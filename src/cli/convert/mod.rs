//! `swarm-plan convert`: writes a stack file for a Compose project.
//!
//! `deploy_tools::compose::convert` does the conversion. This file supplies its inputs and writes its results, and
//! `rules` supplies the check of each draft, because that layer cannot depend on the rules.

mod rules;

use std::ffi::{OsStr, OsString};
use std::path::{Path, PathBuf};
use std::process::Command;
use std::{env, fs};

use clap::Args;
use swarm_plan_core::source::Sources;
use swarm_plan_core::stack::environment::Environment;
use swarm_plan_lint::deploy_tools::convert::{
    self, Conversion, ConversionNoteKind, ConversionRequest, InvalidProject, NewFile,
};
use swarm_plan_lint::masking::mask::stream;
use swarm_plan_project::repository::disk::{Disk, normalize_path};

use crate::cli::args::{GlobalArgs, ListFormat};
use crate::cli::error::{Error, path_for_display};
use crate::cli::outcome::Outcome;
use crate::cli::terminal::Terminal;
use crate::cli::write;
use crate::output::ConversionReport;
use crate::review::location::place;

#[derive(Debug, Args)]
pub(super) struct Arguments {
    /// Compose files to convert. Defaults to the files that `docker compose` would use
    #[arg(value_name = "FILE")]
    pub paths: Vec<PathBuf>,
    /// A Compose file, as in `docker compose -f`; can be repeated
    #[arg(short, long = "file", value_name = "FILE", conflicts_with = "paths")]
    pub files: Vec<PathBuf>,
    /// Include the services of this profile; can be repeated
    #[arg(long = "profile", value_name = "NAME")]
    pub profiles: Vec<String>,
    /// Read variables from this file instead of `.env`
    #[arg(long = "env-file", value_name = "FILE")]
    pub env_files: Vec<PathBuf>,
    /// The stack file to write
    #[arg(short, long, value_name = "FILE", default_value = "stack.yml")]
    pub output: PathBuf,
    /// Replace the files of an earlier conversion
    #[arg(long)]
    pub force: bool,
    /// Output format
    #[arg(long, value_enum, default_value = "human")]
    pub format: ListFormat,
    /// Instead of converting, run this command with the variables that Compose reads from `.env`
    #[arg(last = true, value_name = "COMMAND")]
    pub command: Vec<OsString>,
}

/// Runs `convert`: turns a Compose project into a stack file, writes the new files and prints the report. The command
/// fails if the conversion leaves a decision to the user.
///
/// If a command follows the arguments, nothing is converted. That command runs with the project's variables instead,
/// because `docker stack deploy` does not read `.env`.
pub(super) fn run(
    args: &Arguments,
    global: &GlobalArgs,
    terminal: &mut Terminal,
) -> Result<Outcome, Error> {
    let mut request = conversion_request(args)?;
    if let Some((program, arguments)) = args.command.split_first() {
        return run_with_variables(program, arguments, request);
    }

    let mut sources = Sources::default();
    let converted = convert::convert(&mut request, &mut sources);
    // An error can quote the files too, so masking starts before the result is inspected.
    hide_secrets(converted.as_ref().ok(), &Environment::from(request.variables), &sources);
    let conversion = converted.map_err(|it| located(it, &sources))?;

    // Existing files are checked first, so that a refusal leaves nothing half written.
    check_targets(&conversion, args.force)?;
    // The values of `.env` are never copied, so its permissions don't count.
    let copied = conversion.inputs.iter().filter(|it| !it.ends_with(".env"));
    let originals: Vec<_> = copied.filter_map(|it| fs::metadata(it).ok()).collect();
    write_all(&conversion.files, &originals)?;

    let report = ConversionReport { conversion: &conversion, sources: &sources };
    let must_decide = conversion.notes.iter().any(|it| it.kind == ConversionNoteKind::Decision);
    match args.format {
        ListFormat::Json => report.write_json(terminal.out())?,
        ListFormat::Human if global.quiet && !must_decide => {}
        ListFormat::Human => {
            let width = terminal.width();
            report.write_human(terminal.text(), width, global.verbose)?;
        }
    }
    Ok(Outcome::clean_if(!must_decide))
}

/// Collects the inputs of `convert` from the command line and the process: the Compose files and the output as absolute
/// paths, and the variables that Compose would see. Fails for `-`, for a missing file, or if the current directory is
/// unknown.
fn conversion_request(args: &Arguments) -> Result<ConversionRequest<'_>, Error> {
    // The Compose files can be given with an option or as positional arguments.
    let files = if args.files.is_empty() { &args.paths } else { &args.files };
    if files.iter().chain([&args.output]).any(|it| it == Path::new("-")) {
        return Err(Error::usage(
            "`convert` needs file names instead of `-`, because it must resolve relative paths",
        ));
    }
    for path in files.iter().chain(&args.env_files) {
        fs::metadata(path).map_err(|source| Error::Read { path: path.clone(), source })?;
    }

    let directory =
        env::current_dir().map_err(|source| Error::Read { path: ".".into(), source })?;
    let absolute = |path: &PathBuf| normalize_path(&directory.join(path));
    let variables = env::vars_os()
        .filter_map(|(name, value)| Some((name.into_string().ok()?, value.into_string().ok()?)));

    Ok(ConversionRequest {
        files: files.iter().map(absolute).collect(),
        env_files: args.env_files.iter().map(absolute).collect(),
        profiles: &args.profiles,
        output: absolute(&args.output),
        directory: directory.clone(),
        variables: variables.collect(),
        disk: &Disk,
        // The converter is in a layer below the rules, so it gets its check of each draft as a function.
        check: rules::check,
    })
}

/// Runs a command with the variables that Compose reads from its env files.
fn run_with_variables(
    program: &OsStr,
    arguments: &[OsString],
    mut request: ConversionRequest,
) -> Result<Outcome, Error> {
    let mut sources = Sources::default();
    convert::read_variables(&mut request, &mut sources).map_err(|it| located(it, &sources))?;

    // The command inherits the variables of this process, which win over env files, as they do in Compose.
    let added = request.variables.iter().filter(|(name, _)| env::var_os(name).is_none());
    match Command::new(program).args(arguments).envs(added).status() {
        Ok(status) => Ok(Outcome::clean_if(status.success())),
        Err(error) => Err(Error::usage(format!(
            "cannot run {}: {error}",
            path_for_display(Path::new(program))
        ))),
    }
}

/// Keeps the secret values of the project's variables out of the output, also if the conversion has failed.
fn hide_secrets(converted: Option<&Conversion>, variables: &Environment, sources: &Sources) {
    // The words of the Compose files are public, such as a service whose name is also a password.
    let mut public = Sources::default();
    for source in converted.iter().flat_map(|it| &it.compose_files).map(|it| sources.get(*it)) {
        public.add(source.name.clone(), source.text.clone());
    }

    stream::add_stack(converted.map_or("", |it| &it.name), variables, &public);
}

fn located(InvalidProject { span, message }: InvalidProject, sources: &Sources) -> Error {
    let Some(span) = span else { return Error::usage(message) };
    let (line, column) = place(sources, span, span.start());
    Error::usage(format!("{}:{line}:{column}: {message}", sources.get(span.source).name))
}

/// Fails if a file that `convert` would write is one of its inputs, or exists and may not be replaced.
fn check_targets(conversion: &Conversion, force: bool) -> Result<(), Error> {
    let inputs: Vec<_> =
        conversion.inputs.iter().filter_map(|it| fs::canonicalize(it).ok()).collect();

    // The stack file is the last, so in reverse order it is reported first.
    let existing = conversion.files.iter().rev().filter(|it| it.path.symlink_metadata().is_ok());
    for file in existing {
        // `shown` is relative to the current directory, and so is empty for that directory itself.
        let name =
            path_for_display(Path::new(if file.shown.is_empty() { "." } else { &file.shown }));
        let problem = if fs::canonicalize(&file.path).is_ok_and(|it| inputs.contains(&it)) {
            "is part of the project; choose another file with `--output`"
        } else if !file.path.is_file() {
            "exists, and is not a regular file; choose another with `--output`"
        } else if force {
            continue;
        } else {
            "exists; replace it with `--force`, or choose another file with `--output`"
        };
        return Err(Error::usage(format!("{name} {problem}")));
    }
    Ok(())
}

/// Writes all `files` or none. The last is the stack file, and the others share a directory next to it.
///
/// `originals` describes the files that the content comes from, whose permissions limit those of the new files.
fn write_all(files: &[NewFile], originals: &[fs::Metadata]) -> Result<(), Error> {
    let before_stack_file = files.iter().rev().nth(1);
    let directory = before_stack_file.and_then(|it| it.path.parent());
    let created = directory.filter(|it| !it.is_dir());
    if let Some(path) = created {
        let path_shown = || Path::new(&files[0].shown).parent().unwrap_or(path).to_owned();
        fs::create_dir(path).map_err(|source| Error::Create { path: path_shown(), source })?;
    }

    let mut written: Vec<Backup> = Vec::new();
    for file in files {
        let backup = Backup::of(Path::new(&file.shown));
        if let Err(error) = write_one(file, originals) {
            // The first error is the one to report, even if undoing fails too.
            for backup in written {
                let _ = backup.restore();
            }
            let _ = created.map(fs::remove_dir);
            return Err(error);
        }
        written.push(backup);
    }
    Ok(())
}

fn write_one(file: &NewFile, originals: &[fs::Metadata]) -> Result<(), Error> {
    let path = Path::new(&file.shown);
    if file.is_private {
        return write::private_verbatim(path, &file.text);
    }
    write::derived(path, file.text.as_bytes(), originals)
        .map_err(|source| Error::Create { path: path.to_owned(), source })
}

/// A file as it was before it was written.
struct Backup<'a> {
    path: &'a Path,
    /// `None` if it could not be read, as for a new file.
    content: Option<(Vec<u8>, fs::Metadata)>,
}

impl<'a> Backup<'a> {
    fn of(path: &'a Path) -> Self {
        Self { path, content: fs::read(path).ok().zip(fs::metadata(path).ok()) }
    }

    fn restore(self) -> std::io::Result<()> {
        let Some((bytes, metadata)) = self.content else { return fs::remove_file(self.path) };
        fs::write(self.path, bytes)?;
        fs::set_permissions(self.path, metadata.permissions())
    }
}
