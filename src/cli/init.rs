//! `swarm-plan init`: a first `swarm-plan.toml` and `nodes.yml`, to be read and changed. What is there
//! already is left alone.

use clap::Args;
use std::collections::BTreeSet;
use std::fmt::Write as _;
use std::io::ErrorKind;
use std::path::Path;
use std::path::PathBuf;

use serde_json::{Value, json};

use crate::cli::args::Global;
use crate::cli::choose::below;
use crate::cli::error::Error;
use crate::cli::error::shown;
use crate::cli::outcome::Outcome;
use crate::cli::project::{Projects, Reach};
use crate::cli::terminal::Terminal;
use crate::cli::write;
use crate::deploy;
use crate::output::escaped;
use crate::project::name_of;
use crate::project::{Origin, Project};

#[derive(Debug, Args)]
pub(super) struct Arguments {
    /// The directory for the new files
    #[arg(default_value = ".")]
    pub folder: PathBuf,
}

const SETTINGS: &str = include_str!("init/swarm-plan.toml");

const NODES: &str = include_str!("init/nodes.yml");

/// The example that stacks of the folder take the place of.
const EXAMPLE: &str = "\
# [[stacks]]
# name = \"shop\"
# files = [\"stack.yml\", \"stack.prod.yml\"]
# env-files = [\"prod.env\"]
";

/// The line that variables of the repository take the place of.
const GIVEN: &str = "# given = [\"TAG\"]\n";

pub(super) fn run(
    args: &Arguments,
    global: &Global,
    terminal: &mut Terminal,
) -> Result<Outcome, Error> {
    let out = terminal.out();
    let folder = deploy::directory_of(Some(&args.folder.join("-")))?;
    let mut projects = Projects::new(global)?;
    let project = projects.around(&folder, Reach::Whole)?;
    let settings = SETTINGS.replace(EXAMPLE, &stacks(project, &folder));
    let settings = settings.replace(GIVEN, &given(project));
    for (name, text) in [("swarm-plan.toml", settings.as_str()), ("nodes.yml", NODES)] {
        let path = args.folder.join(name);
        match write::create(&path, text) {
            Ok(()) => writeln!(out, "wrote {}", shown(&path))?,
            Err(error) if error.kind() == ErrorKind::AlreadyExists => {
                writeln!(out, "kept {}", shown(&path))?;
            }
            Err(source) => return Err(Error::Create { path, source }),
        }
    }
    writeln!(out, "next: swarm-plan check")?;
    writeln!(out, "for plans, replace the examples in nodes.yml with your nodes")?;
    Ok(Outcome::Clean)
}

/// The stacks that the repository deploys from the folder, each with the place that says so.
fn stacks(project: &Project, folder: &Path) -> String {
    let mut text = String::new();
    let path = |it: &String| {
        let path = project.path(it);
        let from = path.strip_prefix(folder).map(|it| it.display().to_string());
        json!(from.unwrap_or_else(|_| it.clone()))
    };
    for it in below(&project.root, folder, &project.stacks) {
        let by = match &it.from {
            Origin::Look => "looks like a stack".to_owned(),
            Origin::Deployed { path, line } => format!("deployed by {}:{line}", escaped(path)),
            Origin::Settings { path, line } => format!("listed in {}:{line}", escaped(path)),
        };
        let name = json!(name_of(&project.root, it).unwrap_or_default());
        let files: Vec<_> = it.files.iter().map(path).collect();
        let _ = writeln!(text, "# {by}\n[[stacks]]\nname = {name}\nfiles = {}", list(&files));
        if !it.env_files.is_empty() {
            let files: Vec<_> = it.env_files.iter().map(path).collect();
            let _ = writeln!(text, "env-files = {}", list(&files));
        }
        text.push('\n');
    }
    if text.is_empty() { EXAMPLE.to_owned() } else { text.trim_end().to_owned() + "\n" }
}

fn list(items: &[Value]) -> String {
    let items: Vec<_> = items.iter().map(ToString::to_string).collect();
    format!("[{}]", items.join(", "))
}

/// The variables that only a deploy gives.
fn given(project: &Project) -> String {
    let names: BTreeSet<_> = project.stacks.iter().flat_map(|it| &it.given.names).collect();
    if names.is_empty() {
        GIVEN.to_owned()
    } else {
        format!("given = {}\n", list(&names.iter().map(|it| json!(it)).collect::<Vec<_>>()))
    }
}
