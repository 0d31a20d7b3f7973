//! Decides which changed files reach a deploy in a way that is not understood.
//!
//! One does if a command on the way names it, before or after the change, or if a changed line sets an unknown variable
//! of the stack. Nothing here knows a tool, and the deploy command need not be recognized.

mod calls;
mod names;
mod outline;
mod purpose;
mod refused;
mod reloads;
pub(super) mod required;
mod trace;
mod versions;
mod way;

pub(super) use outline::command::deploy_start;
pub(super) use reloads::ScriptedReloads;

use std::collections::BTreeSet;
use std::hash::{BuildHasher, Hash};
use std::path::PathBuf;
use std::sync::{Arc, Mutex, OnceLock, PoisonError};

use rustc_hash::{FxBuildHasher, FxHashMap};
use swarm_plan_core::source::{Files, decode};

use crate::change::reach::names::references;
use crate::change::reach::purpose::is_content;
use crate::change::reach::versions::Versions;
use crate::change::reach::way::{Call, Way};
use crate::change::read;
use crate::deploy::StackDeploy;
use crate::repository::discovery::kind::{Kind, kind};
use crate::repository::discovery::{
    DeployGap, Overview, Project, Reason, deployed_by, is_stack_template, path,
};
use crate::repository::disk::revision::Revision;

/// The size in bytes of the largest file whose lines are searched.
const MAX_BYTES: u64 = 1 << 20;

/// What is unknown about one deploy. Paths are relative to the root.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Unknowns {
    /// The script and the one-based line of the deploy command, if it was recognized.
    pub place: Option<(String, usize)>,
    pub runs: BTreeSet<String>,
    pub stack_files: Vec<String>,
    /// The env files that the deploy is known to load.
    pub env_files: BTreeSet<String>,
    /// The files that the services get.
    pub service_files: BTreeSet<String>,
    pub variables: BTreeSet<String>,
    /// The placeholders of a template, as they are written.
    pub placeholders: Vec<String>,
    /// The programs that may change the stack files.
    pub steps: Vec<String>,
    /// The names of the files that the deploy needs, and may create.
    pub products: BTreeSet<String>,
    /// Whether nothing shows where the deployed file comes from.
    pub lacks_source: bool,
}

/// The changed files of a repository, other than those of its stacks. Paths are relative to the root.
#[derive(Debug)]
pub(crate) struct Reach {
    root: PathBuf,
    base: Arc<Revision>,
    overview: Arc<Overview>,
    changed: BTreeSet<String>,
    /// Those of them whose names are those of scripts or pipelines.
    changed_scripts: Vec<String>,
    changed_with_spaces: Vec<String>,
    /// The files of all stacks, their directories, and the env files, scripts and runs of their deploys.
    stack_files: BTreeSet<String>,
    stack_folders: BTreeSet<String>,
    env_files: BTreeSet<String>,
    deploying: BTreeSet<String>,
    runs: BTreeSet<String>,
    /// The files that a shell sources on the way.
    sourced: BTreeSet<String>,
    /// The names of the stack files, without their directories.
    stack_names: BTreeSet<String>,
    /// The changed files that no longer exist.
    removed: Vec<String>,
    /// The hash of each file's name with its index in [`Self::files`], sorted.
    by_name: OnceLock<Vec<(u64, usize)>>,
    settings: OnceLock<Vec<Arc<Versions>>>,
    ways: Mutex<FxHashMap<BTreeSet<Call>, Arc<Way>>>,
    answers: Mutex<FxHashMap<Unknowns, Vec<PathBuf>>>,
    versions: Mutex<FxHashMap<String, Arc<Versions>>>,
}

impl Reach {
    /// Takes the files that may differ from `base`. Returns `None` if none of them can reach a deploy.
    pub(super) fn new(
        project: &Project,
        deploys: &[StackDeploy],
        base: &Arc<Revision>,
        mut changed: BTreeSet<String>,
    ) -> Option<Self> {
        let stacks = || project.stacks.iter();
        let stack_files: BTreeSet<_> = stacks().flat_map(|it| it.files.clone()).collect();
        let overview = Arc::clone(&project.overview);

        changed.retain(|file| !stack_files.contains(file));
        keep_possible_inputs(&mut changed, project);
        if changed.is_empty() {
            return None;
        }

        let loaded = deploys.iter().flat_map(|it| &it.method.loaded.files);
        let removed = changed.iter().filter(|it| overview.files.binary_search(it).is_err());
        Some(Self {
            root: project.root.clone(),
            base: Arc::clone(base),
            removed: removed.cloned().collect(),
            overview,
            stack_names: stack_files.iter().map(|it| path::name(it).to_owned()).collect(),
            changed_scripts: changed.iter().filter(|it| kind(it).is_some()).cloned().collect(),
            changed_with_spaces: changed.iter().filter(|it| it.contains(' ')).cloned().collect(),
            changed,
            stack_folders: stack_files.iter().map(|it| format!("{}/", path::folder(it))).collect(),
            stack_files,
            env_files: stacks().flat_map(|it| it.env_files.clone()).collect(),
            deploying: stacks().filter_map(|it| deployed_by(&it.from)).map(str::to_owned).collect(),
            runs: deploys.iter().flat_map(|it| &it.routes).map(|it| it.run.clone()).collect(),
            sourced: loaded.filter(|it| it.is_sourced()).map(|it| it.path.clone()).collect(),
            by_name: OnceLock::new(),
            settings: OnceLock::new(),
            ways: Mutex::default(),
            answers: Mutex::default(),
            versions: Mutex::default(),
        })
    }

    /// Returns the absolute paths of the changed files that may alter what is unknown about a deploy.
    pub(super) fn of_deploy(&self, unknowns: &Unknowns) -> Vec<PathBuf> {
        remembered(&self.answers, unknowns, || {
            trace::reaching_files(self, unknowns).iter().map(|it| self.root.join(it)).collect()
        })
    }

    /// Returns the absolute paths of the changed files that might affect a deploy for which we have found no stack.
    pub(super) fn of_gaps(&self, project: &Project) -> BTreeSet<PathBuf> {
        let unresolved_deploys = &self.overview.gaps;
        let mut possible_inputs = project.declarations.rewriters();
        possible_inputs.extend(project.skipped().filter(|it| it.may_be_deployed).map(|it| it.path));
        possible_inputs.extend(unresolved_deploys.iter().flat_map(|it| it.reads.iter().cloned()));

        let excluded = project.left_out.iter().filter(|it| it.reason == Reason::Excluded);
        let excluded: BTreeSet<_> = excluded.map(|it| &it.path).collect();
        let mut found = BTreeSet::new();
        let mut add = |path: PathBuf, reason: &str| {
            let file = project.relative(&path);
            if !excluded.contains(&file) && found.insert(path) {
                log::debug!("the effect of the change to {file} is unknown, because {reason}");
            }
        };

        for file in &self.changed {
            let may_be_input = possible_inputs.contains(file) || self.is_unopened_template(file);
            if may_be_input && self.versions(file).differ() {
                add(self.root.join(file), "it might be deployed, or generate a file that is");
            }
            if self.script_error(file).is_some() {
                add(self.root.join(file), "a shell can no longer run it");
            }
        }
        for deploy in unresolved_deploys {
            for path in self.of_deploy(&self.unknowns_of(deploy)) {
                add(path, "it feeds a deploy command whose stack file was not found");
            }
        }
        for script in self.changed_scripts.iter().filter(|it| self.has_changed_call(it)) {
            add(
                self.root.join(script),
                "it edits a call of a deploy script that discovery did not follow",
            );
        }
        found
    }

    /// Whether a file has changed, and belongs to no stack.
    pub(super) fn has_changed(&self, file: &str) -> bool {
        self.changed.contains(file)
    }

    /// Whether a file is a template of a stack, although its name does not say so.
    fn is_unopened_template(&self, file: &str) -> bool {
        kind(file).is_none()
            && !is_content(file)
            && !self.is_illustration(file)
            && is_stack_template(file, &self.text(self.base.later(), file))
    }

    fn unknowns_of(&self, gap: &DeployGap) -> Unknowns {
        let texts: Vec<_> = gap
            .reads
            .iter()
            .map(|it| self.text(self.base.later(), it))
            .filter(|it| it.contains("image:"))
            .collect();

        Unknowns {
            place: Some((gap.script.clone(), gap.line)),
            runs: gap.runs.clone(),
            stack_files: gap.reads.iter().cloned().collect(),
            variables: texts.iter().flat_map(|it| references(it)).collect(),
            products: gap.products.clone(),
            lacks_source: gap.reads.is_empty(),
            ..Unknowns::default()
        }
    }

    /// Returns the changed files that may set a variable although no command names them.
    fn settings(&self) -> &[Arc<Versions>] {
        self.settings.get_or_init(|| {
            let files = self.changed.iter().filter(|file| {
                let is_known = self.env_files.contains(*file) || self.deploying.contains(*file);
                !is_known && !is_content(file) && !self.is_illustration(file)
            });

            // A script keeps its variables to itself, unless it is the deploy that was not recognized.
            let may_set = |it: &Arc<Versions>| {
                !it.is_script || it.text().contains("deploy") || it.text().contains("stack")
            };
            let files = files.map(|it| self.versions(it)).filter(may_set);
            files.filter(|it| it.differ() && !it.has_own_variables).collect()
        })
    }

    fn is_illustration(&self, file: &str) -> bool {
        self.overview.purposes.is_illustration(file)
    }

    /// Returns the nearest directory of a stack above a file, with a slash at its end.
    fn stack_folder<'f>(&self, file: &'f str) -> Option<&'f str> {
        file.rmatch_indices('/')
            .map(|(at, _)| &file[..=at])
            .find(|it| self.stack_folders.contains(*it))
    }

    /// Returns the files of both trees.
    fn files(&self) -> impl Iterator<Item = &String> {
        self.overview.files.iter().chain(&self.removed)
    }

    /// Returns those of them that have a name.
    fn files_named<'a>(&'a self, name: &str) -> impl Iterator<Item = &'a String> {
        let by_name = self.by_name.get_or_init(|| {
            let mut all: Vec<_> =
                self.files().map(|it| FxBuildHasher.hash_one(path::name(it))).zip(0..).collect();
            all.sort_unstable();
            all
        });

        let wanted = FxBuildHasher.hash_one(name);
        let later = by_name[by_name.partition_point(|(hash, _)| *hash < wanted)..].iter();
        let found = later.take_while(move |(hash, _)| *hash == wanted);
        found.filter_map(|(_, at)| self.files().nth(*at)).filter(move |it| path::name(it) == name)
    }

    fn text(&self, files: &dyn Files, file: &str) -> String {
        let path = self.root.join(file);
        if self.base.later().size(&path).is_ok_and(|it| it > MAX_BYTES) {
            log::debug!("{file} is too large to search for its effect on a deploy");
            return String::new();
        }

        let bytes = read::if_readable(files.read_hint(&path), &path)
            .filter(|it| it.len() as u64 <= MAX_BYTES)
            .unwrap_or_default();
        let text =
            decode(bytes.clone()).unwrap_or_else(|_| String::from_utf8_lossy(&bytes).into_owned());
        text.trim_start_matches('\u{feff}').replace('\r', "")
    }

    fn versions(&self, file: &str) -> Arc<Versions> {
        remembered(&self.versions, file, || {
            let is_changed =
                self.changed.contains(file) && self.base.differs(&self.root.join(file));
            let old = is_changed.then(|| self.text(&*self.base, file));
            Arc::new(Versions::new(file, old, self.text(self.base.later(), file)))
        })
    }
}

/// Drops documents, and content that neither a script nor the settings name.
fn keep_possible_inputs(files: &mut BTreeSet<String>, project: &Project) {
    let rewriters = project.declarations.rewriters();
    let is_in_script = |file: &str| {
        let name = memchr::memmem::Finder::new(path::name(file));
        project.overview.scripts.values().any(|script| name.find(script.as_bytes()).is_some())
    };

    files.retain(|file| kind(file) != Some(Kind::Document));
    files.retain(|file| !is_content(file) || is_in_script(file) || rewriters.contains(file));
}

/// Returns the value for a key, and computes it the first time. Other threads do not wait for that.
fn remembered<K, V: Clone>(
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
