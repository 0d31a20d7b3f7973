//! Tells the changes of a deploy command from those that someone else makes at the same time.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use swarm_plan_core::source::FileKind;
use swarm_plan_core::watch::WatchedService;
use swarm_plan_project::deploy::StackDeploy;
use swarm_plan_project::repository::discovery::base::script_format::is_program;
use swarm_plan_project::repository::discovery::interpreting::programs::ProgramAction;
use swarm_plan_project::repository::discovery::mentions_rollout;

use crate::cli::args::{GlobalArgs, StackArgs};
use crate::cli::choose;
use crate::cli::project::OpenProjects;
use crate::cli::watch::versions::ServicesSnapshot;

/// The size in bytes above which a file is not taken for a script.
const MAX_SCRIPT: u64 = 256 * 1024;

/// The most scripts that are read for one command.
const MAX_SCRIPTS: usize = 50;

/// The services that changed while a command ran.
#[derive(Default)]
pub(super) struct WatchScope {
    /// Those that the command is known to deploy.
    pub own: Vec<WatchedService>,
    /// Those that it may deploy.
    pub unattributed: Vec<WatchedService>,
    /// Those that it does not deploy.
    pub foreign: Vec<WatchedService>,
    /// The names of the services of a named stack that the command has left alone.
    pub untouched: BTreeSet<String>,
}

impl WatchScope {
    /// Chooses the services of a stack that were written to. If there are none, it takes all: the deploy
    /// is over, or the command has only asked a tool for one.
    pub(super) fn of_stack(
        name: &str,
        before: &ServicesSnapshot,
        after: &ServicesSnapshot,
    ) -> Self {
        let all = after.services.iter().filter(|it| it.stack.as_deref() == Some(name)).cloned();
        let (own, rest): (Vec<_>, Vec<_>) = all.partition(|it| after.is_written_since(before, it));
        let untouched = rest.iter().map(|it| it.name.clone()).collect();
        Self { own: if own.is_empty() { rest } else { own }, untouched, ..Self::default() }
    }

    /// Returns the services that the command deploys, or may deploy.
    pub(super) fn followed(&self) -> Vec<WatchedService> {
        [&self.own[..], &self.unattributed].concat()
    }

    /// Sorts the services that `changed` while a `command` such as `./deploy.sh` ran, because someone else can deploy
    /// at the same time. Judging by its words and scripts, the command deploys the `own` ones, may deploy the
    /// `unattributed` ones, and does not deploy the `foreign` ones.
    pub(super) fn new(
        changed: Vec<WatchedService>,
        command: &[String],
        global: &GlobalArgs,
    ) -> Self {
        let scripts = Scripts::read(command);
        let mut deploys = OpenProjects::new(global)
            .and_then(|mut it| choose::all(&[], &StackArgs::default(), &mut it))
            .unwrap_or_default();
        // Expect only the stacks that these scripts deploy. If they show no deploy at all, expect every stack below the
        // current directory.
        if scripts.has_deploy || deploys.iter().any(|it| scripts.run(it)) {
            deploys.retain(|it| scripts.run(it));
        }

        let is_own = |service: &WatchedService| {
            let is_named_by_command =
                service.stack.iter().chain([&service.name]).any(|it| scripts.names.contains(it));
            let is_in_expected_stack =
                service.stack.is_some() && deploys.iter().any(|it| it.source.name == service.stack);
            is_named_by_command || is_in_expected_stack
        };
        let (own, others): (Vec<_>, Vec<_>) = changed.into_iter().partition(is_own);

        // The other services may be the command's too if the name of an expected stack is unknown, or if none of its
        // own has changed, which suggests that a variable has given a stack another name.
        if own.is_empty() || deploys.iter().any(|it| it.source.name.is_none()) {
            Self { own, unattributed: others, ..Self::default() }
        } else {
            Self { own, foreign: others, ..Self::default() }
        }
    }
}

/// Returns the name of each service's stack, or its own name if it has none. Returns `None` for an empty list.
pub(super) fn owners(services: &[WatchedService]) -> Option<Vec<String>> {
    let names: BTreeSet<&String> =
        services.iter().map(|it| it.stack.as_ref().unwrap_or(&it.name)).collect();
    (!names.is_empty()).then(|| names.into_iter().cloned().collect())
}

/// A command line, with the scripts that it names and those that they name.
#[derive(Default)]
struct Scripts {
    /// The canonical path of each script.
    paths: BTreeSet<PathBuf>,
    /// The words of the command line, and of the lines that change a stack or a service.
    names: BTreeSet<String>,
    /// Whether there is such a line.
    has_deploy: bool,
}

impl Scripts {
    /// Reads a `command` such as `make deploy`, the scripts that it names, and those that they name in turn. Collects
    /// the words that may be the names of stacks or services: those of the command, and of each line that deploys.
    fn read(command: &[String]) -> Self {
        let line = command.join(" ");
        let mut scripts =
            Self { names: words(&line).map(str::to_owned).collect(), ..Self::default() };

        let mut unread = vec![(PathBuf::new(), line)];
        while let Some((directory, text)) = unread.pop() {
            // Join the lines that a backslash continues, so that a command is on one line with its arguments.
            let text = text.replace('\r', "").replace("\\\n", " ");
            for line in text.lines().filter(|it| !it.trim_start().starts_with('#')) {
                if mentions_rollout(line) {
                    scripts.has_deploy = true;
                    scripts.names.extend(words(line).map(str::to_owned));
                }
                unread.extend(words(line).filter_map(|it| scripts.open(it, &directory)));
            }
        }
        scripts
    }

    /// Returns the directory and the text of the script that a `word` of a command names, if it is readable, within the
    /// limits, and not read yet. `directory` is that of the script that contains the word.
    fn open(&mut self, word: &str, directory: &Path) -> Option<(PathBuf, String)> {
        // A task runner stands for the file with its commands, as `make` does for `Makefile`.
        let mut files = ProgramAction::of(word).command_files().iter().copied();
        let of_runner = files.find(|it| Path::new(it).is_file() || directory.join(it).is_file());
        let written = Path::new(of_runner.unwrap_or(word));
        let is_script = of_runner.is_some() || is_program(word);
        // Scripts can name further scripts, so their number and size are limited.
        if !is_script || self.paths.len() >= MAX_SCRIPTS {
            return None;
        }

        let is_small = |path: &PathBuf| {
            path.metadata().is_ok_and(|it| it.is_file() && (1..MAX_SCRIPT).contains(&it.len()))
        };
        // A script often reaches its neighbors through a variable, as in `$DIR/lib.sh`, so also look next to it.
        let places = [written.to_owned(), directory.join(written.file_name()?)];
        let path = places.into_iter().find(is_small)?.canonicalize().ok()?;
        if !self.paths.insert(path.clone()) {
            return None;
        }

        let text = FileKind::Other.decode(&std::fs::read(&path).ok()?).ok()?;
        Some((path.parent()?.to_owned(), text))
    }

    /// Whether one of the scripts makes this deploy.
    fn run(&self, deploy: &StackDeploy) -> bool {
        let path = deploy.script().and_then(|it| deploy.source.root.join(it).canonicalize().ok());
        path.is_some_and(|it| self.paths.contains(&it))
    }
}

fn words(line: &str) -> impl Iterator<Item = &str> {
    line.split(|it: char| !it.is_alphanumeric() && !"-_./".contains(it)).filter(|it| !it.is_empty())
}
