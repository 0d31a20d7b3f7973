//! The state that a deploy is compared with. It comes from a live swarm, a snapshot or an earlier
//! version of the stack file.
//!
//! Start with `DeployedState`, and with `task` for its tasks. `activity` and `expectation` classify single tasks.
//! `versions` and `shortfall` draw conclusions about a service from them. `crashes` and `database_outage` mark
//! tasks in a snapshot, using the timestamps that `times` compares.

pub(crate) mod activity;
pub(crate) mod crashes;
pub(crate) mod database_outage;
pub(crate) mod expectation;
mod objects;
pub(crate) mod shortfall;
mod task;
pub(crate) mod times;
pub(crate) mod versions;

pub use activity::TaskActivity;
pub use activity::{lost_managers, lost_workers};
pub use objects::{Labelled, SwarmObjects};
pub use shortfall::Shortfall;
pub use task::{RunningTask, Tasks};
pub use times::unix_millis;
pub use versions::{ServiceVersions, VersionState};

use rustc_hash::FxHashMap;
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use crate::cluster::snapshot::Snapshot;
use crate::cluster::{TaskError, UpdateState};
use crate::memo::Memo;
use crate::private::SwarmPieces;
use crate::shared::Shared;
use crate::swarm::convert::{NAMESPACE_LABEL, id_of};
use crate::swarm::facts::SpecFacts;
use crate::swarm::newer::Api;
use crate::swarm::spec::{Data, Driver, Map, NetworkSpec, ServiceSpec, Specs, TaskSpec};
use crate::value::sha256::sha256;

/// The services, networks, secrets and configs that exist before a deploy, by full name.
///
/// This is the old side of a diff. [`Self::of_snapshot`] reads it from a real swarm. If no swarm is read, as in
/// `swarm-plan diff main`, [`Self::of_specs`] derives it from the earlier stack files, as if they had been
/// deployed to an empty swarm. It then has no tasks, previous specs or other stacks.
///
/// Unlike `Cluster`, it has no nodes. The main crate's `OldState` wraps it, and adds the files that it came
/// from.
#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub struct DeployedState {
    /// The name to show in reports, such as a file name, a revision or a snapshot's source.
    pub name: String,
    /// Whether this covers the whole swarm instead of a single stack.
    pub is_whole: bool,
    /// The Engine's API version, if known.
    pub api: Option<Api>,
    pub services: SwarmObjects<Shared<RunningService>>,
    pub networks: SwarmObjects<RunningNetwork>,
    pub secrets: SwarmObjects<RunningObject>,
    pub configs: SwarmObjects<RunningObject>,
    /// The lists to which access was denied.
    pub unreadable_lists: UnreadableLists,
    /// The names and the generated text of a real swarm.
    pub pieces: Arc<SwarmPieces>,
    /// The names of the secrets that the services of a real swarm use.
    pub used_secrets: Arc<BTreeSet<String>>,
    /// Facts about the services that their specs lack. Only a state that is built from stack files has them.
    pub facts: SpecFacts,
}

/// Flags for the lists that are unknown. The corresponding maps of [`DeployedState`] are empty.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct UnreadableLists {
    pub services: bool,
    pub networks: bool,
    pub secrets: bool,
    pub configs: bool,
}

/// An existing service.
#[derive(Clone, Debug, Default)]
pub struct RunningService {
    pub spec: ServiceSpec,
    pub id: String,
    /// The object version, which increases with every change. `None` if unknown.
    pub version: Option<u64>,
    /// The spec that `docker service rollback` would restore.
    pub previous: Option<ServiceSpec>,
    /// The state of the last update.
    pub update: UpdateState,
    /// The tasks, or `None` if they are unknown.
    pub tasks: Option<Tasks>,
}

impl RunningService {
    /// Whether the last update did not finish, so that some tasks may run the previous version.
    pub fn is_half_updated(&self) -> bool {
        match self.update {
            UpdateState::Completed | UpdateState::RollbackCompleted => false,
            // Another deploy clears the state of an update that hangs.
            UpdateState::None => {
                self.previous.is_some()
                    && !self.spec.mode.is_job()
                    && self.outdated_tasks().next().is_some()
            }
            _ => true,
        }
    }

    /// Returns the running and starting tasks of other versions. A new placement alone replaces no task.
    #[doc(hidden)]
    pub fn outdated_tasks(&self) -> impl Iterator<Item = &RunningTask> {
        let current = &self.spec.task_template;
        let is_other = move |template: &TaskSpec| {
            let placement = current.placement.clone();
            let runtime = current.runtime.clone();
            TaskSpec { placement, runtime, ..template.clone() } != *current
        };
        let wanted = self.tasks.iter().flat_map(Tasks::wanted);
        wanted.filter(move |it| it.template.as_deref().is_some_and(is_other))
    }

    /// Whether the version of each task is known.
    pub(crate) fn knows_versions(&self) -> bool {
        !self.is_half_updated() || self.tasks.as_ref().is_some_and(|it| it.has_templates)
    }

    /// Reconstructs the spec that an outdated task was created from, using its template and the
    /// ports of the previous spec.
    pub fn made_from(&self, template: &TaskSpec) -> ServiceSpec {
        let previous = self.previous.as_ref().unwrap_or(&self.spec);
        ServiceSpec {
            task_template: template.clone(),
            endpoint_spec: previous.endpoint_spec.clone(),
            ..self.spec.clone()
        }
    }
}

/// A network that exists.
#[derive(Clone, Debug, Default)]
pub struct RunningNetwork {
    pub spec: NetworkSpec,
    pub id: String,
}

/// A secret or config that exists.
#[derive(Clone, Debug, Default)]
pub struct RunningObject {
    pub id: String,
    pub labels: Map,
    pub content: Content,
    pub driver: Option<Driver>,
    pub templating: Option<Driver>,
}

impl Labelled for Shared<RunningService> {
    fn labels(&self) -> &Map {
        &self.spec.labels
    }
}

impl Labelled for RunningNetwork {
    fn labels(&self) -> &Map {
        &self.spec.labels
    }
}

impl Labelled for RunningObject {
    fn labels(&self) -> &Map {
        &self.labels
    }
}

/// The content of a secret or config, identified by its hash.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum Content {
    /// The content is unavailable. Swarm never returns secrets, and an old revision can lack the
    /// file.
    #[default]
    Unknown,
    /// The content is provided by a driver.
    None,
    /// The SHA-256 hash in hexadecimal, and the size in bytes if known.
    Hash(String, Option<usize>),
}

impl Content {
    /// Hashes the data that a deploy sends.
    pub fn of(data: &Data) -> Self {
        /// Most configs are the same in all versions of a stack.
        static HASHES: Memo<Content> = Memo::of_files();

        HASHES.of(data.base64().as_bytes(), || match data.bytes() {
            Some(bytes) => Self::Hash(sha256(&bytes), Some(bytes.len())),
            None => Self::Unknown,
        })
    }
}

impl DeployedState {
    /// Whether it was read from a running swarm or a snapshot, and not derived from earlier stack files.
    #[doc(hidden)]
    pub fn is_real_swarm(&self) -> bool {
        self.is_whole
    }

    /// Returns the state after deploying `specs` to an empty swarm. Content for which `is_known`
    /// returns false is recorded as unknown.
    ///
    /// This is the old side of a diff between two versions of a stack file, where no swarm is read. It has no
    /// tasks, and `is_whole` is `false` because a real swarm may have more. The content of a secret or config is
    /// stored as a hash. A secret from a driver has none.
    pub fn of_specs(name: &str, specs: &Specs, is_known: &dyn Fn(&Data) -> bool) -> Self {
        let service = |spec: &ServiceSpec| {
            let service = RunningService { spec: spec.clone(), ..RunningService::default() };
            (spec.name.clone(), service.into())
        };
        let network = |spec: &NetworkSpec| {
            (spec.name.clone(), RunningNetwork { spec: spec.clone(), ..RunningNetwork::default() })
        };

        let content = |driver: &Option<Driver>, data: &Data| match driver {
            Some(_) => Content::None,
            None if is_known(data) => Content::of(data),
            None => Content::Unknown,
        };
        let secrets = specs.secrets.iter().map(|secret| {
            let object = RunningObject {
                labels: secret.labels.clone(),
                content: content(&secret.driver, &secret.data),
                driver: secret.driver.clone(),
                templating: secret.templating.clone(),
                ..RunningObject::default()
            };
            (secret.name.clone(), object)
        });

        let configs = specs.configs.iter().map(|config| {
            let object = RunningObject {
                labels: config.labels.clone(),
                content: content(&None, &config.data),
                templating: config.templating.clone(),
                ..RunningObject::default()
            };
            (config.name.clone(), object)
        });

        Self {
            name: name.to_owned(),
            is_whole: false,
            api: None,
            services: specs.services.values().map(service).collect(),
            networks: specs.networks.values().map(network).collect(),
            secrets: secrets.collect(),
            configs: configs.collect(),
            unreadable_lists: UnreadableLists::default(),
            pieces: Arc::default(),
            used_secrets: Arc::default(),
            facts: specs.facts.clone(),
        }
    }

    /// Reads the services, networks, secrets and configs of a real swarm from a snapshot of the Engine's responses,
    /// skipping invalid objects.
    ///
    /// A list that the snapshot lacks, as when access was denied, is marked in `unreadable_lists`, so that a diff
    /// doesn't take its objects as absent. `is_whole` says that this is the whole swarm, not just one stack.
    pub fn of_snapshot(snapshot: &Snapshot) -> Self {
        let networks: Vec<_> = snapshot.networks.iter().flatten().filter_map(network).collect();
        let configs: BTreeMap<_, _> =
            snapshot.configs.iter().flatten().filter_map(|it| object(it, config_content)).collect();
        let secrets =
            snapshot.secrets.iter().flatten().filter_map(|it| object(it, secret_content)).collect();

        // Services refer to networks and configs by ID.
        let names = Names {
            networks: networks.iter().map(|it| (it.id.as_str(), it.spec.name.as_str())).collect(),
            configs: configs.iter().map(|(name, it)| (it.id.as_str(), name.as_str())).collect(),
        };

        let services = services_with_tasks(snapshot, &names);
        let containers = services.values().map(|it| &it.spec.task_template.container_spec);
        let used_secrets = containers.flat_map(|it| &it.secrets).map(|it| it.name.clone());
        let used_secrets = Arc::new(used_secrets.collect());

        let unreadable_lists = UnreadableLists {
            services: snapshot.services.is_none(),
            networks: snapshot.networks.is_none(),
            secrets: snapshot.secrets.is_none(),
            configs: snapshot.configs.is_none(),
        };
        Self {
            name: snapshot.source.clone(),
            is_whole: true,
            api: api(&snapshot.info),
            services: services.into_iter().map(|(name, it)| (name, it.into())).collect(),
            secrets,
            configs: configs.into(),
            networks: networks.into_iter().map(|it| (it.spec.name.clone(), it)).collect(),
            unreadable_lists,
            pieces: Arc::new(SwarmPieces::of_snapshot(snapshot)),
            used_secrets,
            facts: SpecFacts::default(),
        }
    }

    /// Returns the service with this full name.
    pub fn service(&self, name: &str) -> Option<&RunningService> {
        self.services.get(name).map(|it| &**it)
    }

    /// Returns the services of a stack.
    pub fn services_of<'a>(
        &'a self,
        stack: &'a str,
    ) -> impl Iterator<Item = (&'a str, &'a RunningService)> {
        self.services.of_stack(stack).map(|(name, it)| (name.as_str(), &**it))
    }

    /// Returns the state after `docker stack rm`. Volumes are not part of it.
    #[doc(hidden)]
    #[must_use]
    pub fn without_stack(&self, stack: &str) -> Self {
        let mut rest = self.clone();
        rest.services.retain(|_, it| !belongs_to_stack(&it.spec.labels, stack));
        rest.networks.retain(|_, it| !belongs_to_stack(&it.spec.labels, stack));
        rest.secrets.retain(|_, it| !belongs_to_stack(&it.labels, stack));
        rest.configs.retain(|_, it| !belongs_to_stack(&it.labels, stack));
        rest
    }

    /// Returns the object version of each service that has one.
    pub fn versions(&self) -> BTreeMap<&str, u64> {
        let all = self.services.iter();
        all.filter_map(|(name, it)| Some((name.as_str(), it.version?))).collect()
    }
}

/// Whether `labels` mark an object as part of `stack`.
pub fn belongs_to_stack(labels: &Map, stack: &str) -> bool {
    labels.get(NAMESPACE_LABEL).is_some_and(|it| it == stack)
}

fn api(info: &Value) -> Option<Api> {
    let (major, minor) = info.get("ApiVersion")?.as_str()?.split_once('.')?;
    Some((major.parse().ok()?, minor.parse().ok()?))
}

fn text(value: &Value, key: &str) -> String {
    value.get(key).and_then(Value::as_str).unwrap_or_default().to_owned()
}

fn version(value: &Value) -> Option<u64> {
    value.get("Version")?.get("Index")?.as_u64()
}

/// Returns a copy without null fields, which Go writes for empty slices and maps.
pub(crate) fn without_nulls(value: &Value) -> Value {
    match value {
        Value::Object(map) => {
            let entries = map.iter().filter(|(_, value)| !value.is_null());
            entries.map(|(key, it)| (key.clone(), without_nulls(it))).collect()
        }
        Value::Array(items) => items.iter().map(without_nulls).collect(),
        other => other.clone(),
    }
}

/// Maps the IDs that service specs contain to the names of networks and configs.
struct Names<'a> {
    networks: FxHashMap<&'a str, &'a str>,
    configs: FxHashMap<&'a str, &'a str>,
}

impl Names<'_> {
    /// Replaces the network and config IDs in a task template with values derived from their names.
    fn resolve_ids(&self, task: &mut TaskSpec) {
        for it in &mut task.networks {
            if let Some(name) = self.networks.get(it.target.as_str()) {
                (*name).clone_into(&mut it.target);
            }
        }

        let privileges = task.container_spec.privileges.as_mut();
        if let Some(it) = privileges.and_then(|it| it.credential_spec.as_mut())
            && let Some(name) = self.configs.get(it.config.as_str())
        {
            it.config = id_of(name);
        }
    }
}

fn spec(value: Option<&Value>, names: &Names) -> Option<ServiceSpec> {
    let mut spec: ServiceSpec = serde_json::from_value(without_nulls(value?)).ok()?;
    names.resolve_ids(&mut spec.task_template);
    Some(spec)
}

/// Reads the services by name, each with its tasks if those are known.
fn services_with_tasks(snapshot: &Snapshot, names: &Names) -> BTreeMap<String, RunningService> {
    let mut tasks = tasks_by_service(snapshot, names);

    let mut services = BTreeMap::new();
    for mut service in snapshot.services.iter().flatten().filter_map(|it| service(it, names)) {
        if let Some(tasks) = &mut tasks {
            let all = tasks.remove(&service.id).unwrap_or_default();
            service.tasks = Some(Tasks { all, has_templates: snapshot.task_specs });
        }
        services.insert(service.spec.name.clone(), service);
    }
    services
}

/// Reads the `Spec` of a task. Returns `None` if it is invalid or has no image.
fn template(value: &Value, names: &Names) -> Option<TaskSpec> {
    let mut spec: TaskSpec = serde_json::from_value(without_nulls(value)).ok()?;
    names.resolve_ids(&mut spec);
    (!spec.container_spec.image.is_empty()).then_some(spec)
}

/// Groups the tasks by the id of their service, the oldest first. Skips the ended tasks of earlier runs of a job.
///
/// Returns `None` if the snapshot has no list of tasks.
///
/// Swarm keeps ended tasks, and their order shows which version failed or worked last. A pending task whose error may
/// be out of date gets `TaskError::Forgotten` instead. `names` resolves the IDs of networks and configs in a task's
/// spec.
fn tasks_by_service(
    snapshot: &Snapshot,
    names: &Names,
) -> Option<BTreeMap<String, Vec<RunningTask>>> {
    let down_nodes = activity::down_nodes(snapshot.nodes.as_deref().unwrap_or_default());
    // Each deploy runs a job again, under a higher iteration number.
    let iteration = |value: &Value, path: &str| value.pointer(path).and_then(Value::as_u64);
    let current_job_runs: FxHashMap<String, u64> = (snapshot.services.iter().flatten())
        .filter_map(|it| Some((text(it, "ID"), iteration(it, "/JobStatus/JobIteration/Index")?)))
        .collect();
    // When each updated service was last deployed. A service without a previous spec is left out.
    let redeployed_at: FxHashMap<String, &str> = (snapshot.services.iter().flatten())
        .filter(|it| !it["PreviousSpec"].is_null())
        .filter_map(|it| Some((text(it, "ID"), times::deployed_at(it)?)))
        .collect();

    // If the times are equal or missing, a task with an error counts as older, as a failed task is older than its
    // replacement.
    let mut values: Vec<&Value> = snapshot.tasks.as_ref()?.iter().collect();
    values.sort_by_key(|it| (it["CreatedAt"].as_str(), it["Status"]["Err"].is_null()));

    let mut tasks: BTreeMap<String, Vec<RunningTask>> = BTreeMap::new();
    for value in values {
        let service = text(value, "ServiceID");
        let mut task = task::read(value, &down_nodes, |spec| template(spec, names));

        let was_created_before = |at: &&str| times::predates(&text(value, "CreatedAt"), at);
        // After a new deploy, the scheduler tries an already pending task only once more, so its `no suitable node`
        // message can be stale. That doesn't apply to a task that is bound to a node, as that of a global service is,
        // because the scheduler keeps trying it.
        let waits_for_any_node = task.lacks_node() && task.node.is_empty();
        if waits_for_any_node && redeployed_at.get(&service).is_some_and(was_created_before) {
            task.error = TaskError::Forgotten;
        }

        // How an earlier run of a job ended says nothing about the current one, but a task of it that is still active
        // counts.
        let run = iteration(value, "/JobIteration/Index").unwrap_or_default();
        let is_of_earlier_run = current_job_runs.get(&service).is_some_and(|it| run < *it);
        if task.is_wanted() || !is_of_earlier_run {
            tasks.entry(service).or_default().push(task);
        }
    }
    Some(tasks)
}

fn service(value: &Value, names: &Names) -> Option<RunningService> {
    Some(RunningService {
        spec: spec(value.get("Spec"), names)?,
        id: text(value, "ID"),
        version: version(value),
        previous: spec(value.get("PreviousSpec"), names),
        update: UpdateState::read(&text(&value["UpdateStatus"], "State")),
        tasks: None,
    })
}

fn network(value: &Value) -> Option<RunningNetwork> {
    let id = value.get("Id").or(value.get("ID")).and_then(Value::as_str).unwrap_or_default();
    let spec: NetworkSpec = serde_json::from_value(without_nulls(value)).ok()?;
    (!spec.name.is_empty()).then(|| RunningNetwork { spec, id: id.to_owned() })
}

/// Reads a secret or config with its name. `content` reads the content from its spec.
fn object(value: &Value, content: fn(&Value) -> Content) -> Option<(String, RunningObject)> {
    let spec = value.get("Spec")?;
    let labels = spec.get("Labels").map_or_default(without_nulls);
    let object = RunningObject {
        id: text(value, "ID"),
        labels: serde_json::from_value(labels).unwrap_or_default(),
        content: content(spec),
        driver: named_driver(spec, "Driver"),
        templating: named_driver(spec, "Templating"),
    };
    Some((text(spec, "Name"), object))
}

/// Reads the driver in the field `key` of a spec. One without a name counts as absent.
fn named_driver(spec: &Value, key: &str) -> Option<Driver> {
    let driver: Driver = serde_json::from_value(without_nulls(spec.get(key)?)).ok()?;
    (!driver.name.is_empty()).then_some(driver)
}

/// Swarm never reveals the content of a secret, and a secret from a driver has none.
fn secret_content(spec: &Value) -> Content {
    if named_driver(spec, "Driver").is_some() { Content::None } else { Content::Unknown }
}

/// Reads the content of a config, which is Base64 or has been replaced by its hash.
fn config_content(spec: &Value) -> Content {
    match spec.get("Data") {
        Some(Value::String(encoded)) => serde_json::from_value(encoded.as_str().into())
            .map_or(Content::Unknown, |data| Content::of(&data)),
        Some(Value::Object(hidden)) => match hidden.get("sha256").and_then(Value::as_str) {
            Some(hash) => Content::Hash(hash.to_owned(), None),
            None => Content::Unknown,
        },
        _ => Content::Unknown,
    }
}
