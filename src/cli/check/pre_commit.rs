//! Tells which files pre-commit passes to the hook. It splits a long list into batches, and starts a run for each.

use std::path::{Path, PathBuf};

use swarm_plan_core::source::SourceId;
use swarm_plan_core::yaml::{self, Document, Node};
use swarm_plan_project::deploy;
use swarm_plan_project::repository::disk::history;
use swarm_plan_project::repository::disk::{ask_git, regular_files};

use crate::cli::check::process::RunningProcess;

/// This many names in a row of the list show that no pattern has chosen them.
const MIN_BATCH: usize = 100;

/// A way to run pre-commit for which the whole list of files is known.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum PreCommitRun {
    AllFiles,
    Commit,
}

/// The place of a batch in the list of files.
pub(super) enum BatchPosition {
    /// Holds the whole list, which this run checks.
    First(Vec<PathBuf>),
    Later,
}

impl PreCommitRun {
    /// Reads the command line of pre-commit. No variable has its options.
    pub(super) fn of_parent() -> Option<Self> {
        let parent = RunningProcess::ancestors().next()?;
        let words: Vec<_> = parent.words.iter().map(String::as_str).collect();

        let is_config = |it: &&str| it.starts_with("-c") || it.starts_with("--con");
        if words.iter().any(|it| is_config(it) && *it != "--config=.pre-commit-config.yaml") {
            None
        } else if words.contains(&"--hook-type=pre-commit") {
            Some(Self::Commit)
        } else {
            let has_all = words.contains(&"--all-files") || words.contains(&"-a");
            (has_all && words.contains(&"run")).then_some(Self::AllFiles)
        }
    }

    /// Tells whether the file `names` that pre-commit has passed are the first or a later batch of a longer list.
    ///
    /// pre-commit starts one process for each batch, which would check shared stacks many times. So the process with
    /// the first file checks the whole list, and the others do nothing. Returns `None` if that is not certain to work;
    /// each process then checks its own names.
    pub(super) fn batch(self, root: &Path, names: &[PathBuf]) -> Option<BatchPosition> {
        // The whole list is only known if nothing filters it. So the configuration must have no filter such as `files`
        // or `exclude`, and there must be enough names to confirm that below.
        if names.len() < MIN_BATCH || !passes_every_file(root) {
            return None;
        }

        let files = self.files(root)?;

        // pre-commit skips links and missing files, and a name with a leading `-` is rewritten. No process would then
        // see the first file, and so none would check the list.
        let first = files.first().filter(|it| !it.to_string_lossy().starts_with('-'))?;
        if !root.join(first).symlink_metadata().ok()?.is_file() {
            return None;
        }
        if names.contains(first) {
            return Some(BatchPosition::First(files));
        }

        // This is only a later batch if its names follow each other in the whole list too.
        let start = files.iter().position(|it| it.as_os_str() == names[0].as_os_str())?;
        let continues_list = files[start..].starts_with(&names[..MIN_BATCH]);
        continues_list.then_some(BatchPosition::Later)
    }

    /// Returns the files of all batches together, or `None` during a merge or if Git fails.
    fn files(self, root: &Path) -> Option<Vec<PathBuf>> {
        let names = match self {
            Self::AllFiles => regular_files(root),
            Self::Commit if history::parents(root).len() > 1 => return None,
            Self::Commit => {
                let args = ["diff", "--staged", "--name-only", "-z", "--diff-filter=d"];
                ask_git(root, &args)?.split_terminator('\0').map(str::to_owned).collect()
            }
        };
        Some(names.into_iter().map(PathBuf::from).collect())
    }
}

fn configuration(root: &Path) -> Document {
    let text = deploy::read_text(&root.join(".pre-commit-config.yaml")).unwrap_or_default();
    yaml::parse(SourceId::default(), &text)
}

/// Whether the configuration has hooks that run swarm-plan, and all of them pass the `test`.
fn our_hooks_all(configuration: &Document, test: impl Fn(&Node) -> bool) -> bool {
    fn items<'a>(node: &'a Node, key: &str) -> &'a [Node] {
        node.get(key).and_then(Node::as_list).unwrap_or_default()
    }

    let hooks = items(&configuration.root, "repos").iter().flat_map(|it| items(it, "hooks"));
    let is_ours = |hook: &&Node| {
        let command = hook.get("entry").or_else(|| hook.get("id")).and_then(Node::as_text);
        let program = command.and_then(|it| it.split(' ').next()?.rsplit('/').next());
        matches!(program, Some("swarm-plan" | "swarm-plan-system"))
    };

    let mut ours = hooks.filter(is_ours).peekable();
    ours.peek().is_some() && ours.all(test)
}

/// Whether pre-commit passes the changed files to swarm-plan. If so, an empty list means that all were excluded.
pub(super) fn passes_file_names(root: &Path) -> bool {
    our_hooks_all(&configuration(root), |hook| {
        hook.get("pass_filenames").is_none_or(|it| it.as_bool() == Some(true))
    })
}

/// Whether the configuration keeps no file from swarm-plan.
fn passes_every_file(root: &Path) -> bool {
    const FILTERS: [&str; 5] = ["files", "exclude", "types", "types_or", "exclude_types"];
    let is_unfiltered = |node: &Node| FILTERS.iter().all(|it| node.get(it).is_none());
    let configuration = configuration(root);
    is_unfiltered(&configuration.root) && our_hooks_all(&configuration, is_unfiltered)
}
