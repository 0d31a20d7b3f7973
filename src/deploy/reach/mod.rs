//! Decides which changed files reach a deploy in a way that is not understood.
//!
//! One does if a command on the way names it, before or after the change, or if a changed line sets an unknown variable
//! of the stack. Nothing here knows a tool, and the deploy command need not be recognized.

mod commands;
mod purpose;
mod settings;
mod trace;
mod way;

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, OnceLock, PoisonError};

use rustc_hash::FxHashMap;
use swarm_plan_core::source::{Files, decode};

use crate::deploy::StackDeploy;
use crate::deploy::reach::commands::Commands;
use crate::deploy::reach::purpose::{is_content, is_illustration, is_script};
use crate::deploy::reach::settings::references;
use crate::deploy::reach::trace::Trace;
use crate::deploy::reach::way::{Part, Way, Ways, paths, split};
use crate::repository::disk::Disk;
use crate::repository::disk::revision::Revision;
use crate::repository::project::kind::{Kind, kind};
use crate::repository::project::{
    DeployGap, Overview, Project, Reason, deployed_by, path, resembles_stack,
};

/// The size in bytes of the largest file whose lines are searched.
const MAX_BYTES: u64 = 256 << 10;

/// What is unknown about one deploy. Paths are relative to the root.
#[derive(Debug, Default)]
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

/// A file before and after the change. A version that is absent or too large is empty.
#[derive(Debug)]
struct Versions {
    parts: [Vec<Part>; 2],
    is_script: bool,
    /// Whether more than its comments has changed.
    differs: bool,
}

impl Versions {
    /// Returns the text of both versions, with those jobs and targets that `is_wanted` accepts.
    fn texts(&self, is_wanted: impl Fn(&String) -> bool) -> [String; 2] {
        let [old, new] = &self.parts;
        let lacks = |parts: &[Part], part: &Part| parts.iter().all(|it| it.name != part.name);
        let is_renamed =
            new.iter().any(|it| it.name.as_ref().is_some_and(&is_wanted) && lacks(old, it));
        let counts =
            |it: &&Part| it.name.as_ref().is_none_or(&is_wanted) || is_renamed && lacks(new, it);
        [old, new].map(|parts| parts.iter().filter(counts).map(|it| it.text.as_str()).collect())
    }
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
    /// The files of all stacks, their directories, and the env files, scripts and runs of their deploys.
    stack_files: BTreeSet<String>,
    stack_folders: BTreeSet<String>,
    env_files: BTreeSet<String>,
    deploying: BTreeSet<String>,
    runs: BTreeSet<String>,
    ways: OnceLock<Ways>,
    /// By the path of a script and a text of it.
    commands: Mutex<FxHashMap<(String, String), Arc<Commands>>>,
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
        let is_named = |file: &str| {
            let name = memchr::memmem::Finder::new(path::name(file));
            overview.scripts.values().any(|it| name.find(it.as_bytes()).is_some())
        };
        changed.retain(|it| {
            !stack_files.contains(it)
                && kind(it) != Some(Kind::Document)
                && (!is_content(it) || is_named(it))
        });
        (!changed.is_empty()).then(|| Self {
            root: project.root.clone(),
            base: Arc::clone(base),
            overview,
            changed_scripts: changed.iter().filter(|it| kind(it).is_some()).cloned().collect(),
            changed,
            stack_folders: stack_files.iter().map(|it| format!("{}/", path::folder(it))).collect(),
            stack_files,
            env_files: stacks().flat_map(|it| it.env_files.clone()).collect(),
            deploying: stacks().filter_map(|it| deployed_by(&it.from)).map(str::to_owned).collect(),
            runs: deploys.iter().flat_map(|it| &it.routes).map(|it| it.run.clone()).collect(),
            ways: OnceLock::new(),
            commands: Mutex::default(),
            versions: Mutex::default(),
        })
    }

    /// Returns the absolute paths of the changed files that may alter what is unknown about a deploy.
    pub(super) fn of_deploy(&self, unknowns: &Unknowns) -> Vec<PathBuf> {
        let trace = Trace::new(self, unknowns, &self.way(unknowns));
        trace.reaching_files().into_iter().map(|it| self.root.join(it)).collect()
    }

    /// Returns the absolute paths of the changed files that a deploy without a stack reads, and of the changed
    /// templates of stacks.
    pub(super) fn of_gaps(&self, project: &Project) -> BTreeSet<PathBuf> {
        let gaps = &self.overview.gaps;
        let reason =
            |file: &str| project.left_out.iter().find(|it| it.path == file).map(|it| &it.reason);
        let is_template = |file: &str| match reason(file) {
            Some(Reason::MadeBase(_)) => true,
            Some(Reason::Template | Reason::Unreadable) => {
                resembles_stack(file, &self.text(&Disk, file))
            }
            None if kind(file).is_none() && !is_content(file) => {
                let text = self.text(&Disk, file);
                text.lines().any(|it| it.starts_with("services:")) && resembles_stack(file, &text)
            }
            _ => false,
        };
        let is_read = |file: &&String| {
            gaps.iter().any(|it| it.reads.contains(*file))
                || !is_illustration(file) && is_template(file)
        };
        let read = self.changed.iter().filter(is_read).filter(|it| self.versions(it).differs);
        let mut found: BTreeSet<_> = read.map(|it| self.root.join(it)).collect();
        found.extend(gaps.iter().flat_map(|it| self.of_deploy(&self.unknowns_of(it))));
        found.retain(|it| reason(&project.relative(it)) != Some(&Reason::Excluded));
        found
    }

    fn unknowns_of(&self, gap: &DeployGap) -> Unknowns {
        let texts: Vec<_> = gap
            .reads
            .iter()
            .map(|it| self.text(&Disk, it))
            .filter(|it| it.contains("image:"))
            .collect();
        Unknowns {
            place: Some((gap.script.clone(), gap.line)),
            runs: [gap.run.clone()].into(),
            stack_files: gap.reads.iter().cloned().collect(),
            variables: texts.iter().flat_map(|it| references(it)).map(str::to_owned).collect(),
            products: gap.products.clone(),
            lacks_source: gap.reads.is_empty(),
            ..Unknowns::default()
        }
    }

    /// Returns the way to a deploy. Without a recognized command, it starts wherever a script names the stack file.
    fn way(&self, unknowns: &Unknowns) -> Way {
        let script = unknowns.place.as_ref().map(|(script, _)| script);
        let runs = unknowns.runs.iter().map(|it| it.split_once(' ').unwrap_or((it, "")));
        let mut starts: Vec<_> =
            runs.map(|(file, job)| (file.to_owned(), job.to_owned())).collect();
        let read = |file: &str| {
            let text = if kind(file).is_some() || is_content(file) {
                self.text(&Disk, file)
            } else {
                String::new()
            };
            if is_script(file, &text) || self.overview.scripts.contains_key(file) {
                text
            } else {
                String::new()
            }
        };
        if let Some((script, line)) = &unknowns.place {
            starts.push((script.clone(), self.ways().part_at(script, *line, &read)));
            // A job can be in a file that its pipeline includes.
            starts.extend(
                unknowns
                    .runs
                    .iter()
                    .filter(|it| it.contains("gitlab"))
                    .map(|it| (script.clone(), it.clone())),
            );
        }
        if let Some(callee) = script.or(unknowns.stack_files.last()) {
            let scripts = self
                .overview
                .scripts
                .iter()
                .filter(|(_, text)| script.is_none() && text.contains(path::name(callee)));
            let callers = self.changed_scripts.iter().chain(scripts.map(|(file, _)| file));
            for file in callers.filter(|it| !self.runs.contains(*it)) {
                starts.extend(
                    self.parts_that_name(file, callee).into_iter().map(|it| (file.clone(), it)),
                );
            }
        }
        let own: BTreeSet<_> = starts.iter().map(|(file, _)| file.clone()).collect();
        // A loop names the file of each stack, of which only its own matters.
        let folder = unknowns.stack_files.first().map_or("", |it| path::folder(it));
        let is_of_other = |file: &str| {
            self.is_beside_other_stack(file, unknowns)
                && self
                    .overview
                    .files
                    .binary_search(&format!("{folder}/{}", path::name(file)))
                    .is_ok()
        };
        let mut way = self.ways().through(starts, &read, &is_of_other);
        // A script that deploys another stack keeps its variables to itself.
        way.retain(|file, _| {
            let is_foreign = self.env_files.contains(file)
                || kind(file) == Some(Kind::Shell) && self.deploying.contains(file);
            own.contains(file)
                || !is_foreign
                    && !["example", "sample"].iter().any(|it| path::name(file).contains(it))
        });
        way.extend(unknowns.env_files.iter().map(|it| (it.clone(), BTreeSet::new())));
        way
    }

    /// Returns the names of the parts of a script that name `callee`, except the runs of known deploys.
    fn parts_that_name(&self, script: &str, callee: &str) -> Vec<String> {
        let (versions, name) = (self.versions(script), path::name(callee));
        let is_callee = |word: &String| {
            Path::new(word).ends_with(callee) && name != path::name(script)
                || Path::new(path::folder(script)).join(word) == Path::new(callee)
        };
        let names = |line: &str| {
            line.contains(name) && !line.contains("compose ") && paths(line).iter().any(is_callee)
        };
        let parts = versions.parts[1].iter().filter(|it| {
            versions.is_script && it.text.contains(name) && it.text.lines().any(names)
        });
        let found = parts.map(|it| it.name.clone().unwrap_or_default());
        found
            .filter(|it| {
                !self.runs.contains(format!("{script} {it}").trim_end()) && !is_illustration(script)
            })
            .collect()
    }

    /// Whether the nearest directory of a stack above a file is not one of this deploy.
    fn is_beside_other_stack(&self, file: &str, unknowns: &Unknowns) -> bool {
        let mut own =
            unknowns.stack_files.iter().chain(unknowns.place.iter().map(|(script, _)| script));
        let mut folders = file.rmatch_indices('/').map(|(at, _)| &file[..=at]);
        folders
            .find(|it| self.stack_folders.contains(*it))
            .is_some_and(|folder| !own.any(|it| it.starts_with(folder)))
    }

    fn commands(&self, script: &str, text: &str) -> Arc<Commands> {
        let mut known = self.commands.lock().unwrap_or_else(PoisonError::into_inner);
        let read = || Arc::new(Commands::of(script, text, self.ways()));
        Arc::clone(known.entry((script.to_owned(), text.to_owned())).or_insert_with(read))
    }

    fn ways(&self) -> &Ways {
        self.ways.get_or_init(|| {
            let files = &self.overview.files;
            let removed = self.changed.iter().filter(|it| files.binary_search(it).is_err());
            Ways::among(files.iter().chain(removed).filter(|it| !self.stack_files.contains(*it)))
        })
    }

    fn text(&self, files: &dyn Files, file: &str) -> String {
        let path = self.root.join(file);
        if Disk.size(&path).is_ok_and(|it| it > MAX_BYTES) {
            return String::new();
        }
        let bytes = files
            .read_hint(&path)
            .ok()
            .filter(|it| it.len() as u64 <= MAX_BYTES)
            .unwrap_or_default();
        decode(bytes.clone()).unwrap_or_else(|_| String::from_utf8_lossy(&bytes).into_owned())
    }

    fn versions(&self, file: &str) -> Arc<Versions> {
        let read = || {
            let (new, is_changed) = (self.text(&Disk, file), self.changed.contains(file));
            let old = if is_changed { self.text(&*self.base, file) } else { new.clone() };
            let is_script = is_script(file, &new) || is_script(file, &old);
            let parts = [&old, &new].map(|it| split(file, it));
            let [before, after] = parts.each_ref().map(|it| it.iter().map(|it| &it.text));
            let differs = !before.eq(after)
                || is_changed && old == new && self.base.differs(&self.root.join(file));
            Arc::new(Versions { parts, is_script, differs })
        };
        let mut known = self.versions.lock().unwrap_or_else(PoisonError::into_inner);
        Arc::clone(known.entry(file.to_owned()).or_insert_with(read))
    }
}
