//! A cache of parsed inventories and stacks, shared by the deploys of a workspace.

use std::path::PathBuf;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Arc, Mutex, PoisonError};

use rustc_hash::FxHashMap;
use swarm_plan_core::source::{SourceId, Sources};
use swarm_plan_core::stack::Stack;
use swarm_plan_lint::analysis;

use crate::deploy::footprint::{CreatedObjects, Footprint, LoadPurpose};
use crate::deploy::{DeployInputs, ParsedNodes, StackDeploy, Workspace};
use crate::repository::discovery::DeployId;
use crate::repository::disk::{AccessRecord, RecordingFiles};

/// The size in bytes of all stack files that a cache keeps in parsed form, which is about 20 times as large.
const MAX_CACHED_BYTES: usize = 12 << 20;

/// The latest text of an inventory, by its name and by the source that its spans refer to.
type Inventories = FxHashMap<(String, SourceId), (String, Arc<ParsedNodes>)>;

/// A stack that was loaded for its neighbors, and all that it was loaded from.
struct KeptStack {
    deploy: StackDeploy,
    record: AccessRecord,
    footprint: Arc<Footprint>,
}

/// The files, the name and the identity of a stack.
type StackKey = (Vec<PathBuf>, Option<String>, Option<DeployId>);

fn key_of(deploy: &StackDeploy) -> StackKey {
    (deploy.source.files.clone(), deploy.source.name.clone(), deploy.source.id.clone())
}

/// A whole stack, with the deploy and the sources that it was loaded from.
struct WholeStack {
    deploy: StackDeploy,
    parsed: Arc<(Sources, Stack)>,
}

type Shared<K, T> = Mutex<FxHashMap<K, Arc<T>>>;

/// The inventories and stacks that a workspace has parsed. Each is used only while its inputs are the same.
#[derive(Default)]
pub struct ParseCache {
    inventories: Arc<Mutex<Inventories>>,
    /// A stack can be kept twice: with and without the objects that earlier deploys create.
    stacks: Shared<(StackKey, Arc<CreatedObjects>), KeptStack>,
    /// `None` unless the files cannot change.
    loaded: Option<Shared<StackKey, WholeStack>>,
    /// The size of the stack files that were parsed for `loaded`.
    loaded_bytes: AtomicUsize,
}

impl std::fmt::Debug for ParseCache {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("Memory")
    }
}

impl ParseCache {
    /// Returns a memory that also keeps whole stacks, for a command that needs each of them several times.
    /// It does not notice if their files change.
    pub fn of_whole_stacks() -> Self {
        Self { loaded: Some(Shared::default()), ..Self::default() }
    }

    /// Returns a cache for other versions of the stacks, which shares only the inventories with this one.
    pub fn without_stacks(&self) -> Self {
        Self { inventories: Arc::clone(&self.inventories), ..Self::default() }
    }

    /// Takes over the stacks that `other` has loaded for these deploys. They must read the same in both trees.
    pub(crate) fn copy_from<'a>(
        &self,
        other: &Self,
        deploys: impl Iterator<Item = &'a StackDeploy>,
    ) {
        let (Some(own), Some(other)) = (&self.loaded, &other.loaded) else { return };
        let [mut own, other] =
            [own, other].map(|it| it.lock().unwrap_or_else(PoisonError::into_inner));
        own.extend(
            deploys.map(key_of).filter_map(|key| other.get(&key).cloned().map(|it| (key, it))),
        );
    }

    /// Parses the stack of `inputs`, or returns a copy from the cache. Also returns the sources of `inputs`, followed
    /// by the env files of the services.
    pub fn load(&self, inputs: &DeployInputs) -> (Sources, Stack) {
        Arc::unwrap_or_clone(self.load_shared(inputs))
    }

    /// Parses and merges the stack files of `inputs`, or returns the cached result. The `Sources` are the texts that
    /// the spans of the stack point into. Unlike [`Self::load`], it shares the result instead of copying it.
    ///
    /// Once `MAX_CACHED_BYTES` of input have been cached, further stacks are parsed on each call.
    pub fn load_shared(&self, inputs: &DeployInputs) -> Arc<(Sources, Stack)> {
        let parse = || {
            let mut sources = inputs.sources.clone();
            let interpolate = true;
            let stack = analysis::load(&mut sources, &inputs.request(), interpolate);
            Arc::new((sources, stack))
        };

        let deploy = &inputs.deploy;
        // The results of image lookups and the text of a stack that was exported from a swarm do not come from files,
        // so the cache would not notice if they differed.
        let is_cacheable = deploy.options.lookups.are_off() && deploy.source.exported.is_none();
        // Only commands that need each stack several times have this cache.
        let cache = match &self.loaded {
            Some(cache) if is_cacheable => cache,
            _ => return parse(),
        };

        let lock_cache = || cache.lock().unwrap_or_else(PoisonError::into_inner);
        let key = key_of(deploy);
        let cached = lock_cache().get(&key).cloned();
        // The same files can give another stack with other variables, settings or another Docker client.
        if let Some(cached) = cached
            && cached.deploy.has_same_load_inputs(deploy)
            && let (_, stack) = &*cached.parsed
            && stack.client == inputs.environment.client()
        {
            return Arc::clone(&cached.parsed);
        }

        let bytes_before = self.loaded_bytes.fetch_add(inputs.size(), Ordering::Relaxed);
        if bytes_before + inputs.size() > MAX_CACHED_BYTES {
            return parse();
        }

        let parsed = parse();
        let entry = WholeStack { deploy: deploy.clone(), parsed: Arc::clone(&parsed) };
        lock_cache().insert(key, Arc::new(entry));
        parsed
    }

    /// Returns the parsed form of the inventory file `name`, and calls `parse` only if its `text` is not cached.
    ///
    /// `source` is part of the cache key because the spans in the result refer to it.
    pub(super) fn nodes(
        &self,
        name: &str,
        source: SourceId,
        text: &str,
        parse: impl FnOnce() -> ParsedNodes,
    ) -> Arc<ParsedNodes> {
        let mut all = self.inventories.lock().unwrap_or_else(PoisonError::into_inner);
        let key = (name.to_owned(), source);
        if let Some((known_text, known)) = all.get(&key)
            && known_text == text
        {
            return Arc::clone(known);
        }
        let parsed = Arc::new(parse());
        all.insert(key, (text.to_owned(), Arc::clone(&parsed)));
        parsed
    }
}

impl Workspace {
    /// Returns the *footprint* of a deploy, which is what other stacks on its swarm need to know about it. An earlier
    /// one is reused if no input has changed, so an editor need not parse every stack after each edit.
    ///
    /// `purpose` is not part of the cache key, so it must be the same for all deploys with the same inventory.
    pub(super) fn kept_footprint(
        &self,
        deploy: &StackDeploy,
        purpose: LoadPurpose,
    ) -> Arc<Footprint> {
        let lock_cache = || self.parse_cache.stacks.lock().unwrap_or_else(PoisonError::into_inner);
        // A stack can be loaded twice, without and with the objects that earlier stacks create, so both results are
        // kept.
        let key = (key_of(deploy), Arc::clone(&deploy.swarm.created_earlier));
        let cached = lock_cache().get(&key).cloned();
        let is_current = |kept: &Arc<KeptStack>| {
            let are_files_unchanged = || kept.record.holds_in(&*self.files);
            kept.deploy.has_same_load_inputs(deploy) && are_files_unchanged()
        };
        if let Some(cached) = cached.filter(is_current) {
            return Arc::clone(&cached.footprint);
        }

        // Record the files that loading reads, so that the next call can tell whether one has changed.
        let files = Arc::new(RecordingFiles::new(Arc::clone(&self.files)));
        let recording = Self { inventories: files.clone(), ..self.with_files(files.clone()) };
        let (footprint, _) = Footprint::load(deploy, purpose, &recording);
        let footprint = Arc::new(footprint);

        let kept = KeptStack {
            deploy: deploy.clone(),
            record: files.take_record(),
            footprint: Arc::clone(&footprint),
        };
        lock_cache().insert(key, Arc::new(kept));
        footprint
    }
}

impl StackDeploy {
    /// Whether both deploys give the same stack and specs, if the files that they read are the same.
    fn has_same_load_inputs(&self, other: &Self) -> bool {
        let has_same_settings = match (&self.options.settings, &other.options.settings) {
            (Some(own), Some(other)) => Arc::ptr_eq(own, other) || own.is_same_as(other),
            (own, other) => own.is_none() && other.is_none(),
        };
        // `has_same_inputs` ignores `candidates`, the other files that may supply what the stack lacks. Loading
        // consults them, so it matters whether there are any.
        let has_same_source = || {
            self.has_same_inputs(other)
                && self.source.unknown.candidates.is_some()
                    == other.source.unknown.candidates.is_some()
                && self.source.origin == other.source.origin
        };
        let has_same_options = || {
            self.options.levels.object_names() == other.options.levels.object_names()
                && self.options.strict == other.options.strict
                && self.options.absent_env_files == other.options.absent_env_files
                && self.options.has_unknown_variables == other.options.has_unknown_variables
                && self.options.is_deployed_elsewhere == other.options.is_deployed_elsewhere
        };
        // A running swarm is completed by the inventory file that it replaces, as with the zones of its nodes.
        let has_same_swarm = || {
            let is_live = self.swarm.live.is_some();
            is_live == other.swarm.live.is_some()
                && (!is_live || self.swarm.replaced_inventory == other.swarm.replaced_inventory)
                && self.swarm.nodes == other.swarm.nodes
        };
        has_same_source() && has_same_settings && has_same_options() && has_same_swarm()
    }
}
