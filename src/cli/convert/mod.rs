//! `swarm-plan convert`: writes a stack file for a Compose project.

mod rules;

use std::ffi::OsString;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::{env, fs};

use clap::Args;
use swarm_plan_core::source::Sources;
use swarm_plan_core::stack::environment::Environment;

use crate::cli::args::{Global, ListFormat};
use crate::cli::error::{Error, shown};
use crate::cli::outcome::Outcome;
use crate::cli::terminal::Terminal;
use crate::cli::write;
use crate::deployers::convert::{self, Conversion, Invalid, Kind, NewFile, Request};
use crate::output::{ConversionReport, place};
use crate::repository::disk::{Disk, clean};
use crate::secrecy::mask::stream;

#[derive(Debug, Args)]
pub(super) struct Arguments {
    /// The Compose files; by default, those that Compose finds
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
    /// The format of the report
    #[arg(long, value_enum, default_value = "human")]
    pub format: ListFormat,
    /// Write nothing, and run this command with the variables that Compose reads from `.env`
    #[arg(last = true, value_name = "COMMAND")]
    pub command: Vec<OsString>,
}

pub(super) fn run(
    args: &Arguments,
    global: &Global,
    terminal: &mut Terminal,
) -> Result<Outcome, Error> {
    let files = if args.files.is_empty() { &args.paths } else { &args.files };
    if files.iter().chain([&args.output]).any(|it| it == Path::new("-")) {
        return Err(Error::usage(
            "`convert` needs the names of files, because paths start at them",
        ));
    }
    let directory =
        env::current_dir().map_err(|source| Error::Read { path: ".".into(), source })?;
    let absolute = |path: &PathBuf| clean(&directory.join(path));
    let variables =
        env::vars_os().filter_map(|it| Some((it.0.into_string().ok()?, it.1.into_string().ok()?)));
    let mut request = Request {
        files: files.iter().map(absolute).collect(),
        env_files: args.env_files.iter().map(absolute).collect(),
        profiles: &args.profiles,
        output: absolute(&args.output),
        directory: directory.clone(),
        variables: variables.collect(),
        disk: &Disk,
        is_executable,
        check: rules::check,
    };
    let mut sources = Sources::default();
    if let Some((program, arguments)) = args.command.split_first() {
        convert::read_variables(&mut request, &mut sources).map_err(|it| located(it, &sources))?;
        let added = request.variables.iter().filter(|it| env::var_os(it.0).is_none());
        let status = Command::new(program).args(arguments).envs(added).status();
        let status = status.map_err(|error| {
            Error::usage(format!("cannot run {}: {error}", shown(Path::new(program))))
        })?;
        return Ok(if status.success() { Outcome::Clean } else { Outcome::Findings });
    }
    let converted = convert::convert(&mut request, &mut sources);
    // The words of the Compose files are public, such as a service whose name is also a password.
    let mut public = Sources::default();
    for source in converted.iter().flat_map(|it| &it.compose_files).map(|it| sources.get(*it)) {
        public.add(source.name.clone(), source.text.clone());
    }
    let name = converted.as_ref().map_or("", |it| &it.name);
    stream::add_stack(name, &Environment::from(request.variables), &public);
    let conversion = converted.map_err(|it| located(it, &sources))?;
    check_targets(&conversion, args.force)?;
    write_all(&conversion.files)?;
    let report = ConversionReport { conversion: &conversion, sources: &sources };
    let must_decide = conversion.notes.iter().any(|it| it.kind == Kind::Decision);
    match args.format {
        ListFormat::Json => report.write_json(terminal.out())?,
        ListFormat::Human if global.quiet && !must_decide => {}
        ListFormat::Human => {
            let width = terminal.width();
            report.write_human(terminal.text(), width, global.verbose)?;
        }
    }
    Ok(if must_decide { Outcome::Findings } else { Outcome::Clean })
}

fn located(Invalid { span, message }: Invalid, sources: &Sources) -> Error {
    let Some(span) = span else { return Error::usage(message) };
    let (line, column) = place(sources, span, span.start());
    Error::usage(format!("{}:{line}:{column}: {message}", sources.get(span.source).name))
}

/// Fails if a file to write is an input, or exists and may not be replaced.
fn check_targets(conversion: &Conversion, force: bool) -> Result<(), Error> {
    let inputs: Vec<_> =
        conversion.inputs.iter().filter_map(|it| fs::canonicalize(it).ok()).collect();
    for file in conversion.files.iter().rev().filter(|it| it.path.symlink_metadata().is_ok()) {
        let name = shown(Path::new(if file.shown.is_empty() { "." } else { &file.shown }));
        let problem = if fs::canonicalize(&file.path).is_ok_and(|it| inputs.contains(&it)) {
            "is a part of the project; choose another file with `--output`"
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

/// Writes all files or none. The last is the stack file, and the others share a directory next to it.
fn write_all(files: &[NewFile]) -> Result<(), Error> {
    let directory = files.iter().rev().nth(1).and_then(|it| it.path.parent());
    let created = directory.filter(|it| !it.is_dir());
    if let Some(path) = created {
        let path_shown = || Path::new(&files[0].shown).parent().unwrap_or(path).to_owned();
        fs::create_dir(path).map_err(|source| Error::Create { path: path_shown(), source })?;
    }
    let mut written = Vec::new();
    let result = files.iter().try_for_each(|file| {
        let path = Path::new(&file.shown);
        let before = fs::read(path).ok().zip(fs::metadata(path).ok());
        if file.is_private {
            write::private_verbatim(path, &file.text)?;
        } else {
            let done = write::public(path, file.text.as_bytes());
            done.map_err(|source| Error::Create { path: path.to_owned(), source })?;
        }
        written.push((path, before));
        Ok(())
    });
    if result.is_err() {
        // The first error is the one to report, even if undoing fails too.
        for (path, before) in written {
            let _ = match before {
                Some((bytes, metadata)) => fs::write(path, bytes)
                    .and_then(|()| fs::set_permissions(path, metadata.permissions())),
                None => fs::remove_file(path),
            };
        }
        let _ = created.map(fs::remove_dir);
    }
    result
}

#[cfg(unix)]
fn is_executable(path: &Path) -> bool {
    use std::os::unix::fs::PermissionsExt;
    fs::metadata(path).is_ok_and(|it| it.permissions().mode() & 0o111 != 0)
}

#[cfg(not(unix))]
fn is_executable(_: &Path) -> bool {
    false
}
