//! A cache of parsed inventories and stacks, shared by the deploys of a workspace.

use std::path::PathBuf;
use std::sync::{Arc, Mutex, PoisonError};

use rustc_hash::FxHashMap;

use crate::cluster::{Cluster, Problem};
use crate::deploy::footprint::Footprint;
use crate::deploy::{StackDeploy, Workspace};
use crate::disk::Recorded;
use crate::source::SourceId;
use crate::value::shared_paths::SharedPaths;

/// A parsed inventory or swarm.
pub(super) struct ParsedNodes {
    pub cluster: Arc<Cluster>,
    pub problems: Vec<Problem>,
    pub shared_paths: SharedPaths,
}

/// The latest text of an inventory, by its name and by the source that its spans refer to.
type Inventories = FxHashMap<(String, SourceId), (String, Arc<ParsedNodes>)>;

/// A stack that was loaded for its neighbors, and all that it was loaded from.
struct KeptStack {
    deploy: StackDeploy,
    files: Arc<Recorded>,
    footprint: Arc<Footprint>,
}

/// The kept stacks, by their files and their name.
type Stacks = FxHashMap<(Vec<PathBuf>, Option<String>), Arc<KeptStack>>;

/// The inventories and stacks that a workspace has parsed. Each is used only while its inputs are the same.
#[derive(Default)]
pub(crate) struct Memory {
    inventories: Mutex<Inventories>,
    stacks: Mutex<Stacks>,
}

impl std::fmt::Debug for Memory {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("Memory")
    }
}

impl Memory {
    /// Returns the result of `parse` for the text of an inventory.
    pub(super) fn nodes(
        &self,
        (name, source): (&str, SourceId),
        text: &str,
        parse: impl FnOnce() -> ParsedNodes,
    ) -> Arc<ParsedNodes> {
        let mut all = self.inventories.lock().unwrap_or_else(PoisonError::into_inner);
        let key = (name.to_owned(), source);
        if let Some((_, known)) = all.get(&key).filter(|it| it.0 == text) {
            return Arc::clone(known);
        }
        let parsed = Arc::new(parse());
        all.insert(key, (text.to_owned(), Arc::clone(&parsed)));
        parsed
    }
}

impl Workspace {
    /// Returns the result of `load` for a deploy, or an earlier one if no input has changed since.
    pub(super) fn kept_footprint(
        &self,
        deploy: &StackDeploy,
        load: impl FnOnce(&Self) -> Footprint,
    ) -> Arc<Footprint> {
        let all = || self.memory.stacks.lock().unwrap_or_else(PoisonError::into_inner);
        let key = (deploy.files.clone(), deploy.name.clone());
        let known = all().get(&key).cloned();
        let is_current = |it: &Arc<KeptStack>| {
            it.deploy.loads_like(deploy) && it.files.are_same_in(&*self.files)
        };
        if let Some(known) = known.filter(is_current) {
            return Arc::clone(&known.footprint);
        }
        let files = Arc::new(Recorded::of(Arc::clone(&self.files)));
        let recording = Self { inventories: files.clone(), ..self.with_files(files.clone()) };
        let footprint = Arc::new(load(&recording));
        let kept = KeptStack { deploy: deploy.clone(), files, footprint: Arc::clone(&footprint) };
        all().insert(key, Arc::new(kept));
        footprint
    }
}

impl StackDeploy {
    /// Whether both deploys give the same stack and specs, if the files that they read are the same.
    fn loads_like(&self, other: &Self) -> bool {
        let settings = |it: &Self| it.settings.as_ref().map(Arc::as_ptr);
        self.has_same_inputs(other)
            && settings(self) == settings(other)
            && (&self.nodes, &self.from, self.strict) == (&other.nodes, &other.from, other.strict)
    }
}
