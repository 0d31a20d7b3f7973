//! Finds the changed files that might affect a deploy through a value or a step that we cannot evaluate.
//!
//! Suppose that `stack.yml` uses `${REPLICAS}`, and a commit edits only `site.json`:
//!
//! ```sh
//! export REPLICAS=$(jq .size site.json)
//! docker stack deploy -c stack.yml shop
//! ```
//!
//! We never run `jq`, so the stack looks the same before and after the commit. To avoid reporting "no changes":
//!
//! 1. The caller lists what is unknown about the deploy in [`DeployUnknowns`]. Here, that is `REPLICAS`.
//! 2. `ChangeReach::call_chain` collects the *call chain*: the deploy scripts, and the files that they refer to.
//! 3. [`outline`] flattens the old and the new version of each of these files into assignments and commands.
//! 4. [`trace`] finds the statements that set `REPLICAS`, then those that they depend on, and so on. It returns a
//!    file if such a statement in it was edited, or if such a statement reads a changed part of it. Here, it returns
//!    `site.json` if the key `size` has changed.
//!
//! The search matches the names of variables and files, so it also works for tools that we do not recognize.
//!
//! *Discovery* is the earlier search of the repository for stacks and deploy commands. A *run* is an entry point that
//! it found: a file with an optional job or target, such as `deploy.sh` or `Makefile release`.

mod call_chain;
mod calls;
mod names;
mod outline;
mod purpose;
mod reloads;
pub(super) mod required;
mod script_errors;
mod trace;
pub(super) mod versions;
mod visibility;

pub(super) use outline::command::deploy_start;
pub(super) use reloads::{ReloadKind, ScriptedReloads};

use std::collections::{BTreeMap, BTreeSet};
use std::hash::{BuildHasher, Hash};
use std::path::PathBuf;
use std::sync::{Arc, Mutex, OnceLock, PoisonError};

use rustc_hash::{FxBuildHasher, FxHashMap};
use swarm_plan_core::source::{Files, decode_lossy};
use swarm_plan_lint::rules::framework::changed_file_gap_reason::ChangedFileGapReason;

use crate::change::indirect_inputs::call_chain::{CallChain, FileCall, ReferencedPaths};
use crate::change::indirect_inputs::names::referenced_variables;
use crate::change::indirect_inputs::purpose::is_application_file;
use crate::change::indirect_inputs::versions::FileVersions;
use crate::change::read;
use crate::deploy::StackDeploy;
use crate::repository::discovery::SkippedFile;
use crate::repository::discovery::base::path;
use crate::repository::discovery::base::script_format::{ScriptFormat, detect_script_format};
use crate::repository::discovery::{
    DeployGap, Project, Reason, RepositoryOverview, deployed_by, is_stack_template,
};
use crate::repository::disk::revision::Revision;

/// The size in bytes of the largest file whose lines are searched.
const MAX_BYTES: u64 = 1 << 20;

/// What is unknown about one deploy. Paths are relative to the root.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct DeployUnknowns {
    /// The script and the one-based line of the deploy command, if it was recognized.
    pub deploy_command: Option<(String, usize)>,
    /// The runs that execute the deploy command.
    pub runs: BTreeSet<String>,
    pub stack_files: Vec<String>,
    /// The env files that the deploy is known to load.
    pub env_files: BTreeSet<String>,
    /// The files of the stack's configs and secrets, and the `env_file` entries of its services.
    pub service_files: BTreeSet<String>,
    /// The variables of the stack whose values are unknown.
    pub variables: BTreeSet<String>,
    /// The strings that a script replaces in the stack files, such as `__TAG__`.
    pub placeholders: Vec<String>,
    /// The programs that may change the stack files.
    pub rewriters: Vec<String>,
    /// The names of the files that the deploy uses, and that one of its steps might generate.
    pub generated_files: BTreeSet<String>,
    /// Whether we found neither the deployed stack file nor a file from which it is generated.
    pub is_stack_source_unknown: bool,
}

/// The changed files of a repository, other than those of its stacks. Paths are relative to the root.
#[derive(Debug)]
pub struct ChangeReach {
    root: PathBuf,
    base: Arc<Revision>,
    overview: Arc<RepositoryOverview>,
    changed: BTreeSet<String>,
    /// The changed files that might be scripts or pipelines, judging by their names.
    changed_scripts: Vec<String>,
    /// The changed files whose paths contain a space.
    changed_with_spaces: Vec<String>,
    /// The files of all stacks.
    stack_files: BTreeSet<String>,
    /// The directories of the stack files, each with a trailing slash.
    stack_folders: BTreeSet<String>,
    env_files: BTreeSet<String>,
    /// The files that contain the deploy command of a stack.
    deploy_scripts: BTreeSet<String>,
    runs: BTreeSet<String>,
    /// The files that a deploy loads with `.` or `source`.
    sourced: BTreeSet<String>,
    /// The names of the stack files, without their directories.
    stack_file_names: BTreeSet<String>,
    /// The changed files that no longer exist.
    removed: Vec<String>,
    /// The hash of each file's name with its index in [`Self::files`], sorted.
    by_name: OnceLock<Vec<(u64, usize)>>,
    changed_settings: OnceLock<Vec<Arc<FileVersions>>>,
    call_chains: Mutex<FxHashMap<BTreeSet<FileCall>, Arc<CallChain>>>,
    files_by_deploy: Mutex<FxHashMap<DeployUnknowns, Vec<(PathBuf, String)>>>,
    versions: Mutex<FxHashMap<String, Arc<FileVersions>>>,
    paths_by_statement: Mutex<FxHashMap<usize, Arc<ReferencedPaths>>>,
}

impl ChangeReach {
    /// Prepares the search for changed files that affect a deploy only through its scripts, such as `VERSION` in
    /// `export TAG=$(cat VERSION)`.
    ///
    /// `changed` lists the files that might differ from the revision `base`, relative to the root. Returns `None` if
    /// none of them needs to be traced.
    pub(super) fn new(
        project: &Project,
        deploys: &[StackDeploy],
        base: &Arc<Revision>,
        mut changed: BTreeSet<String>,
    ) -> Option<Self> {
        let stacks = || project.stacks.iter();
        let stack_files: BTreeSet<_> = stacks().flat_map(|it| it.files.clone()).collect();
        let overview = Arc::clone(&project.overview);

        // Stack files are compared directly, so they need no tracing.
        changed.retain(|file| !stack_files.contains(file));
        keep_possible_inputs(&mut changed, project);
        if changed.is_empty() {
            return None;
        }

        let ways_to_deploy = deploys.iter().flat_map(|it| &it.source.routes);
        let loaded_env_files =
            deploys.iter().flat_map(|it| &it.source.method.loaded_env_files.files);
        // `overview.files` is the sorted list of the files that exist after the change.
        let removed = changed.iter().filter(|it| overview.files.binary_search(it).is_err());
        Some(Self {
            root: project.root.clone(),
            base: Arc::clone(base),
            removed: removed.cloned().collect(),
            overview,
            stack_file_names: stack_files.iter().map(|it| path::name(it).to_owned()).collect(),
            // The format is detected from names that suggest commands, such as `*.sh`, `*.yml` and `Makefile`.
            changed_scripts: changed
                .iter()
                .filter(|it| detect_script_format(it).is_some())
                .cloned()
                .collect(),
            // Commands are split at spaces, so these paths need a separate search.
            changed_with_spaces: changed.iter().filter(|it| it.contains(' ')).cloned().collect(),
            changed,
            stack_folders: stack_files.iter().map(|it| format!("{}/", path::folder(it))).collect(),
            stack_files,
            env_files: stacks().flat_map(|it| it.env_files.clone()).collect(),
            deploy_scripts: stacks()
                .filter_map(|it| deployed_by(&it.from))
                .map(str::to_owned)
                .collect(),
            // A run is an entry point, such as `deploy.sh` or `Makefile release`.
            runs: ways_to_deploy.map(|it| it.run.clone()).collect(),
            sourced: loaded_env_files
                .filter(|it| it.is_sourced())
                .map(|it| it.path.clone())
                .collect(),
            // The remaining fields are caches.
            by_name: OnceLock::new(),
            changed_settings: OnceLock::new(),
            call_chains: Mutex::default(),
            files_by_deploy: Mutex::default(),
            versions: Mutex::default(),
            paths_by_statement: Mutex::default(),
        })
    }

    /// Returns the absolute paths of the changed files that may alter what is unknown about a deploy. Each comes
    /// with a sentence that says how.
    pub(super) fn of_deploy(&self, unknowns: &DeployUnknowns) -> Vec<(PathBuf, String)> {
        cached(&self.files_by_deploy, unknowns, || {
            trace::find_affecting_files(self, unknowns)
                .into_iter()
                .map(|(file, reason)| (self.root.join(file), reason))
                .collect()
        })
    }

    /// Returns the absolute paths of the changed files that might affect a deploy that discovery could not follow, such
    /// as `render | docker stack deploy -c - shop`, and of the scripts that a shell can no longer run. Each file
    /// comes with the reason.
    pub(super) fn changes_to_unfollowed_deploys(
        &self,
        project: &Project,
    ) -> BTreeMap<PathBuf, ChangedFileGapReason> {
        let unfollowed_deploys = &self.overview.gaps;
        // Possible inputs are the programs in the `rewritten-by` setting, the stack files that discovery skipped, and
        // the files that the unfollowed deploys read.
        let rewriters = project.declarations.rewriters();
        let mut possible_inputs = rewriters.clone();
        possible_inputs
            .extend(project.skipped().filter(SkippedFile::may_be_deployed).map(|it| it.path));
        possible_inputs.extend(unfollowed_deploys.iter().flat_map(|it| it.reads.iter().cloned()));

        // A file that the user has excluded is never reported.
        let excluded = project.left_out.iter().filter(|it| it.reason == Reason::Excluded);
        let excluded: BTreeSet<_> = excluded.map(|it| &it.path).collect();
        // A file keeps the first reason that it gets, so the order of the loops below matters.
        let mut found = BTreeMap::new();
        let mut add = |path: PathBuf, reason: ChangedFileGapReason| {
            let file = project.relative(&path);
            if !excluded.contains(&file) && !found.contains_key(&path) {
                log::debug!("the effect of the change to {file} is unknown");
                found.insert(path, reason);
            }
        };

        for file in &self.changed {
            let may_be_input =
                possible_inputs.contains(file) || self.is_undiscovered_template(file);
            if may_be_input && self.versions(file).is_changed() {
                let reason = if rewriters.contains(file) {
                    "swarm-plan does not run the programs in `rewritten-by`"
                } else {
                    "swarm-plan cannot tell whether a deploy uses it"
                };
                add(self.root.join(file), ChangedFileGapReason::Obstacle(reason.to_owned()));
            }
            if self.script_error(file).is_some() {
                let reason = "a shell can no longer run the script".to_owned();
                add(self.root.join(file), ChangedFileGapReason::Obstacle(reason));
            }
        }

        // As for a known deploy, an edit of `VERSION` matters if the script has `export TAG=$(cat VERSION)`.
        for deploy in unfollowed_deploys {
            let command = format!("{}:{}", deploy.script, deploy.line);
            for (path, _) in self.of_deploy(&self.unknowns_of(deploy)) {
                let reason = format!("swarm-plan cannot tell which stack files {command} deploys");
                add(path, ChangedFileGapReason::Obstacle(reason));
            }
        }

        // As when `ssh manager "./up.sh shop"` becomes `ssh manager "./up.sh market"`.
        for script in self.changed_scripts.iter().filter(|it| self.has_changed_call(it)) {
            let effect = "It affects the arguments of a deploy script".to_owned();
            add(self.root.join(script), ChangedFileGapReason::Effect(effect));
        }
        found
    }

    /// Whether a file has changed, and belongs to no stack.
    pub(super) fn has_changed(&self, file: &str) -> bool {
        self.changed.contains(file)
    }

    /// Whether a file is a template of a stack, although its name does not say so.
    fn is_undiscovered_template(&self, file: &str) -> bool {
        detect_script_format(file).is_none()
            && !is_application_file(file)
            && !self.is_sample_or_unused(file)
            && is_stack_template(file, &self.text(self.base.later(), file))
    }

    /// Lists what is unknown about a deploy command whose stack could not be loaded, such as
    /// `render | docker stack deploy -c - shop`. The files that the command reads are treated as its stack files.
    fn unknowns_of(&self, gap: &DeployGap) -> DeployUnknowns {
        // An input that contains `image:` is probably the template of the stack, so its variables are traced.
        let templates: Vec<_> = gap
            .reads
            .iter()
            .map(|it| self.text(self.base.later(), it))
            .filter(|it| it.contains("image:"))
            .collect();

        DeployUnknowns {
            deploy_command: Some((gap.script.clone(), gap.line)),
            runs: gap.runs.clone(),
            stack_files: gap.reads.iter().cloned().collect(),
            variables: templates.iter().flat_map(|it| referenced_variables(it)).collect(),
            generated_files: gap.products.clone(),
            is_stack_source_unknown: gap.reads.is_empty(),
            ..DeployUnknowns::default()
        }
    }

    /// Returns the changed files that might set a variable even if no command refers to them, such as `.envrc`.
    fn changed_settings(&self) -> &[Arc<FileVersions>] {
        self.changed_settings.get_or_init(|| {
            let candidates = self.changed.iter().filter(|file| {
                // The env files and the script of a known deploy are traced with that deploy. Assume that source code
                // and samples set no variables for one.
                let belongs_to_known_deploy =
                    self.env_files.contains(*file) || self.deploy_scripts.contains(*file);
                !belongs_to_known_deploy
                    && !is_application_file(file)
                    && !self.is_sample_or_unused(file)
            });

            // The variables of a script such as `bench.sh` stay in its process. They matter only if the script might
            // contain a deploy command that we did not recognize.
            let may_reach_deploy = |file: &Arc<FileVersions>| {
                !file.is_script || file.text().contains("deploy") || file.text().contains("stack")
            };
            candidates
                .map(|file| self.versions(file))
                .filter(may_reach_deploy)
                // An edit of comments does not count. A Compose or Kubernetes file only sets variables in containers.
                .filter(|file| file.is_changed() && !file.is_container_manifest)
                .collect()
        })
    }

    /// Whether a file is documentation, a sample, a test, vendored code or a retired copy.
    fn is_sample_or_unused(&self, file: &str) -> bool {
        self.overview.purposes.is_illustration(file)
    }

    /// Returns the nearest directory of a stack above a file, with a slash at its end.
    fn stack_folder<'f>(&self, file: &'f str) -> Option<&'f str> {
        file.rmatch_indices('/')
            .map(|(at, _)| &file[..=at])
            .find(|it| self.stack_folders.contains(*it))
    }

    /// Returns the files that exist before or after the change.
    fn files(&self) -> impl Iterator<Item = &String> {
        self.overview.files.iter().chain(&self.removed)
    }

    /// Returns the files called `name` in any directory, including removed ones.
    fn files_named<'a>(&'a self, name: &str) -> impl Iterator<Item = &'a String> {
        let by_name = self.by_name.get_or_init(|| {
            let mut all: Vec<_> =
                self.files().map(|it| FxBuildHasher.hash_one(path::name(it))).zip(0..).collect();
            all.sort_unstable();
            all
        });

        let wanted_hash = FxBuildHasher.hash_one(name);
        let first_match = by_name.partition_point(|(hash, _)| *hash < wanted_hash);
        by_name[first_match..]
            .iter()
            .take_while(move |(hash, _)| *hash == wanted_hash)
            .filter_map(|(_, index)| self.files().nth(*index))
            // Different names can have the same hash.
            .filter(move |file| path::name(file) == name)
    }

    /// Reads a file without its byte order mark and carriage returns. An unreadable or oversized file gives an empty
    /// text.
    fn text(&self, files: &dyn Files, file: &str) -> String {
        let path = self.root.join(file);
        if self.base.later().size(&path).is_ok_and(|it| it > MAX_BYTES) {
            log::debug!("{file} is too large to search for its effect on a deploy");
            return String::new();
        }

        let bytes = read::if_readable(files.read_hint(&path), &path)
            .filter(|it| it.len() as u64 <= MAX_BYTES)
            .unwrap_or_default();
        decode_lossy(&bytes).replace('\r', "")
    }

    /// Returns a file as it is before and after the change.
    fn versions(&self, file: &str) -> Arc<FileVersions> {
        cached(&self.versions, file, || {
            let is_changed =
                self.changed.contains(file) && self.base.differs(&self.root.join(file));
            let old = is_changed.then(|| self.text(&*self.base, file));
            Arc::new(FileVersions::new(file, old, self.text(self.base.later(), file)))
        })
    }
}

/// Removes documentation from `files`. Also removes application files, unless the `rewritten-by` setting or a script
/// mentions them, as in `python3 render.py`.
fn keep_possible_inputs(files: &mut BTreeSet<String>, project: &Project) {
    let rewriters = project.declarations.rewriters();
    let is_in_script = |file: &str| {
        let name = memchr::memmem::Finder::new(path::name(file));
        project.overview.scripts.values().any(|script| name.find(script.as_bytes()).is_some())
    };

    files.retain(|file| detect_script_format(file) != Some(ScriptFormat::Document));
    files.retain(|file| {
        !is_application_file(file) || is_in_script(file) || rewriters.contains(file)
    });
}

/// Returns the cached value for `key`, or computes and stores it. The lock is not held while `compute` runs.
fn cached<K, V: Clone>(
    known: &Mutex<FxHashMap<K::Owned, V>>,
    key: &K,
    compute: impl FnOnce() -> V,
) -> V
where
    K: ToOwned<Owned: Eq + Hash> + Eq + Hash + ?Sized,
{
    let lock = || known.lock().unwrap_or_else(PoisonError::into_inner);
    if let Some(value) = lock().get(key) {
        return value.clone();
    }
    let value = compute();
    lock().entry(key.to_owned()).or_insert(value).clone()
}
