//! Finds the revision that a running service was deployed from. What no revision has was changed by hand.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use swarm_plan_core::cluster::Cluster;
use swarm_plan_core::stack::environment::Environment;

use crate::analysis::scaling::{HandChanges, History};
use crate::analysis::{Context, Depth, prepare};
use crate::deploy::drift::{self, Differences};
use crate::deploy::earlier::EarlierProject;
use crate::deploy::{Inputs, StackDeploy, Workspace};
use crate::repository::discovery;
use crate::repository::disk::history::is_shallow;
use crate::repository::disk::revision::recent;
use crate::repository::disk::{Disk, is_in_index};

/// The maximum number of revisions to search, of the files of a stack and of the whole repository.
const MAX_REVISIONS: usize = 30;

/// The source of the running version of a service.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum Origin {
    /// The files are not tracked by Git, or the clone lacks their history.
    #[default]
    Unknown,
    /// The service matches this revision, which was committed on `day`.
    Revision { id: String, day: String },
    /// The service matches no revision of the files.
    ByHand,
    /// The service matches none of this many recent revisions. Older ones were not searched.
    NotIn(usize),
}

/// What the history says about one running service or config.
#[derive(Clone, Debug)]
pub(crate) struct Provenance {
    pub origin: Origin,
    /// The keys in which it differs from the revision that is most like it. `None` if no revision has it.
    other_keys: Option<Vec<String>>,
}

impl Provenance {
    /// Takes a revision that differs in `other_keys`, if it is closer than all so far. One without a difference is the
    /// origin.
    fn keep_closest(&mut self, other_keys: Vec<String>, id: &str, day: &str) {
        if self.other_keys.as_ref().is_some_and(|best| best.len() <= other_keys.len()) {
            return;
        }
        if other_keys.is_empty() {
            self.origin = Origin::Revision { id: id.to_owned(), day: day.to_owned() };
        }
        self.other_keys = Some(other_keys);
    }
}

/// Searches the history of repositories, and keeps the revisions that it has opened.
#[derive(Default)]
pub(crate) struct Revisions {
    /// The absolute path of the settings that the user names.
    settings: Option<PathBuf>,
    /// By the root of their repository, and their id.
    opened: BTreeMap<(PathBuf, String), Option<EarlierProject>>,
}

impl Revisions {
    pub(crate) fn with_settings(settings: Option<PathBuf>) -> Self {
        Self { settings, ..Self::default() }
    }

    /// Looks for the revisions whose deploys gave the services and configs with these `names` their state in `swarm`.
    pub(crate) fn search(
        &mut self,
        deploy: &StackDeploy,
        swarm: &Cluster,
        names: &[&str],
    ) -> BTreeMap<String, Provenance> {
        let Ok(folder) = deploy.directory() else { return BTreeMap::new() };
        let root = discovery::root_of(&folder, &Disk);
        let Candidates { revisions, unmatched } = Candidates::of(deploy, &root);

        let start = Provenance { origin: unmatched, other_keys: None };
        let mut found: BTreeMap<_, _> =
            names.iter().map(|it| ((*it).to_owned(), start.clone())).collect();
        for (id, day) in revisions {
            if found.values().all(|it| matches!(it.origin, Origin::Revision { .. })) {
                break;
            }
            let Some(compared) = self.open(&root, &id).and_then(|it| compare(deploy, it, swarm))
            else {
                continue;
            };

            for (name, other_keys) in compared {
                if let Some(provenance) = found.get_mut(&name) {
                    provenance.keep_closest(other_keys, &id, &day);
                }
            }
        }
        found
    }

    fn open(&mut self, root: &Path, id: &str) -> Option<&mut EarlierProject> {
        let entry = self.opened.entry((root.to_owned(), id.to_owned()));
        entry
            .or_insert_with(|| EarlierProject::open(root, id, self.settings.clone(), None).ok())
            .as_mut()
    }
}

impl History for Inputs {
    fn hand_changes(&self, swarm: &Cluster, services: &[&str]) -> HandChanges {
        if self.in_editor {
            return HandChanges::new();
        }

        let found = Revisions::default().search(&self.deploy, swarm, services);
        let known = found.into_iter().filter(|(_, it)| it.origin != Origin::Unknown);
        known.filter_map(|(name, it)| Some((name, it.other_keys?))).collect()
    }
}

/// Compares the swarm with a revision, deployed with its own scripts, variables and settings. Returns `None` if that has
/// missing or refused files, and so cannot have been deployed.
fn compare(
    deploy: &StackDeploy,
    revision: &mut EarlierProject,
    swarm: &Cluster,
) -> Option<Differences> {
    let mut old = revision.versions_of(&mut [deploy.clone()], true).ok()?.pop()??;
    old.requested_flags = deploy.requested_flags;

    // Today's shell and untracked env files say nothing about the values of an earlier deploy.
    old.env_files.extend(deploy.env_files.iter().cloned());
    old.env_files.retain(|it| is_in_index(&super::full_path(it)));
    let workspace = Workspace {
        variables: Environment::default(),
        ..Workspace::disk().with_files(revision.texts())
    };
    let inputs = old.without_nodes().with_unknown_variables().read_from(&workspace).ok()?;

    let context = Context { history: None, depth: Depth::Surroundings, ..inputs.context_on(swarm) };
    let prepared = prepare(&mut inputs.sources.clone(), context);
    Some(drift::of_existing(&prepared.diff()?))
}

/// The revisions to search.
struct Candidates {
    /// Their ids and days. Those that have changed the stack files come first.
    revisions: Vec<(String, String)>,
    /// The origin of a service that matches none.
    unmatched: Origin,
}

impl Candidates {
    /// Lists the recent revisions to try: first those that change the stack files and env files, then those that change
    /// another input of the deploy, then any.
    #[expect(clippy::disallowed_methods, reason = "paths are relative to where the user is")]
    fn of(deploy: &StackDeploy, root: &Path) -> Self {
        let changing = |files: &[PathBuf]| recent(root, files, MAX_REVISIONS).unwrap_or_default();

        let named = deploy.files.iter().chain(deploy.all_env_files());
        let mut files: Vec<PathBuf> = named.filter_map(|it| std::path::absolute(it).ok()).collect();
        let mut revisions = changing(&files);
        if revisions.is_empty() {
            return Self { revisions, unmatched: Origin::Unknown };
        }

        files.extend(deploy.script().map(|it| root.join(it)));
        if let Ok(mut inputs) = deploy.without_nodes().read() {
            let stack = inputs.load();
            files.extend(inputs.object_files(&stack));
            files.extend(inputs.service_env_files(&stack));
        }
        files.retain(|it| it.starts_with(root));
        let of_inputs = changing(&files);
        let of_repository = changing(&[]);

        let covers_repository = of_repository.len() < MAX_REVISIONS;
        // A script can take its variables from any file.
        let covers_inputs =
            (1..MAX_REVISIONS).contains(&of_inputs.len()) && deploy.method.variables.is_empty();
        let unmatched = if !covers_repository && !covers_inputs {
            Origin::NotIn(MAX_REVISIONS)
        } else if is_shallow(root) {
            Origin::Unknown
        } else {
            Origin::ByHand
        };

        for revision in of_inputs.into_iter().chain(of_repository) {
            if !revisions.contains(&revision) {
                revisions.push(revision);
            }
        }
        Self { revisions, unmatched }
    }
}
