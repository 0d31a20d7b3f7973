//! Compares the running services and configs of a stack with one of its commits.

use std::collections::{BTreeMap, BTreeSet};
use std::hash::{DefaultHasher, Hash, Hasher};
use std::path::Path;
use std::sync::Mutex;

use swarm_plan_core::cluster::Cluster;
use swarm_plan_core::plan::diff::{Change, Diff, Object, Outcome};
use swarm_plan_core::source::{Sources, Span, normalize_path};
use swarm_plan_core::stack::committed_value::CommittedValue;
use swarm_plan_core::stack::model::Text;
use swarm_plan_core::stack::{Service, Stack};
use swarm_plan_core::swarm::convert::IMAGE_LABEL;
use swarm_plan_core::swarm::spec::ServiceSpec;
use swarm_plan_lint::analysis::{DeployContext, PreparationDepth, PreparedDeploy, prepare};
use swarm_plan_lint::behavior::manual_change::{IMAGE_PATH, is_same_image, is_setting};

use crate::change::history::filled_keys;
use crate::deploy::footprint::LoadedStack;
use crate::deploy::outside_values::text_at;
use crate::deploy::{DeployInputs, drift};

/// A swarm that commits are compared with.
pub(super) struct ComparedSwarm<'a> {
    pub cluster: &'a Cluster,
    /// A hash of the stack's running specs. One run can see a swarm in several forms, as with and without its secrets.
    pub key: u64,
}

impl<'a> ComparedSwarm<'a> {
    /// Takes the swarm in which the stack with this name runs.
    pub(super) fn new(cluster: &'a Cluster, stack: &str) -> Self {
        let mut hasher = DefaultHasher::new();
        for (_, service) in cluster.running.iter().flat_map(|it| it.services_of(stack)) {
            serde_json::to_vec(&service.spec).unwrap_or_default().hash(&mut hasher);
        }
        Self { cluster, key: hasher.finish() }
    }
}

/// The comparisons of one commit, by the name of each service and config that both the commit and the swarm have.
pub(super) type Comparisons = BTreeMap<String, CommitComparison>;

/// How a running service or config compares with one commit.
pub(super) struct CommitComparison {
    /// The API paths of the fields that certainly differ, except for the image.
    pub other_fields: BTreeSet<String>,
    pub image: ImageMatch,
    /// Whether the commit might have the image that was last deployed, which Docker records in a label.
    pub may_be_last_deploy: bool,
    /// Whether it also differs in values that Git does not store.
    pub differs_outside_git: bool,
    /// See `ServiceHistory::committed_values`.
    pub committed_values: BTreeSet<CommittedValue>,
    /// The service's spec in that commit. `None` for a config.
    pub spec: Option<ServiceSpec>,
}

impl CommitComparison {
    /// Whether a deploy of the commit can have given this result. An image that is only known at deploy time, such as
    /// `app:${TAG}`, does not rule that out.
    pub(super) fn is_exact(&self) -> bool {
        self.other_fields.is_empty() && self.image != ImageMatch::Other
    }
}

/// Whether a commit has the image that runs.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum ImageMatch {
    Same,
    Other,
    /// The image is set at deploy time, as in `app:${TAG}`, or the object is a config.
    Unknown,
}

/// Compares the running services and configs with one committed `version` of their stack, to see whether they were
/// deployed from it. The result is keyed by their names, and is empty if Docker refuses the files before it changes
/// anything.
pub(super) fn compare(version: LoadedStack, swarm: &Cluster) -> Comparisons {
    let LoadedStack { inputs, mut sources, stack } = version;
    let stack = Mutex::new(Some(stack));
    let context = DeployContext {
        loaded: Some(&stack),
        depth: PreparationDepth::Specs,
        ..inputs.context_on(swarm)
    };
    let prepared = prepare(&mut sources, context);
    let Some(diff) = prepared.diff() else { return Comparisons::new() };

    // An object that a deploy of this version would create or delete exists on only one side, so it can't be compared.
    let existing = diff.changes().filter(|it| {
        matches!(it.object, Object::Service | Object::Config)
            && !matches!(it.outcome, Outcome::Create | Outcome::Delete)
    });
    existing
        .map(|it| (it.name.clone(), compare_object(it, &diff, &prepared, &inputs, &sources)))
        .collect()
}

/// Returns the `ServiceHistory::committed_values` of one version of a service.
pub(super) fn committed_values(
    service: &Service,
    stack: &Stack,
    inputs: &DeployInputs,
    sources: &Sources,
) -> BTreeSet<CommittedValue> {
    let written = service.environment.iter().filter(|it| it.env_file.is_none());
    let with_variables =
        written.filter_map(|it| CommittedValue::with_variables(it, sources, &inputs.environment));
    let literal = literal_values(service, stack, inputs, sources).into_iter();
    literal.map(CommittedValue::literal).chain(with_variables).collect()
}

/// Returns the values of a service's variables that its commit has in plain text, and that are no secrets.
///
/// Running variables are only kept as hashes, because any of them could be a password. If a commit has
/// `LOG_LEVEL: debug` in plain text, the hash of `debug` can safely be turned back into that value.
pub(super) fn literal_values(
    service: &Service,
    stack: &Stack,
    inputs: &DeployInputs,
    sources: &Sources,
) -> BTreeSet<String> {
    let is_committed = |span: Span| {
        stack.files.iter().any(|it| it.source == span.source)
            || inputs.tree().is_tracked(&normalize_path(
                &inputs.working_dir.join(&sources.get(span.source).name),
            ))
    };
    let is_public = |value: &&Text| {
        let span = value.span();
        // The value of `${DB_PASSWORD}` comes from elsewhere.
        let is_literal =
            text_at(sources, span).is_some_and(|it| !it.contains('$') && it.contains(&value.value));
        let is_secret = stack.exposures.iter().any(|exposure| {
            span.contains(exposure.span)
                || text_at(sources, exposure.span)
                    .is_some_and(|secret| value.value.contains(secret))
        });
        is_literal && !is_secret && is_committed(span)
    };

    let values =
        service.environment.iter().filter(|it| !it.from_shell).filter_map(|it| it.value.as_ref());
    values.filter(is_public).map(|it| it.value.clone()).collect()
}

/// Compares one running service or config with a commit. `change` is what deploying that commit would do to it.
///
/// This serves the search for the commit from which the object was deployed: the fewer fields a deploy of the commit
/// would change, the better it matches. `prepared`, `inputs` and `sources` are those of the commit.
fn compare_object(
    change: &Change,
    diff: &Diff,
    prepared: &PreparedDeploy,
    inputs: &DeployInputs,
    sources: &Sources,
) -> CommitComparison {
    // Collect the API paths of the settings that a deploy of the commit would certainly change.
    let settings: Vec<_> = drift::certain_fields(change).filter(|it| is_setting(it)).collect();
    // A label such as `routers.${NAME}.tls` only seems to differ from the running `routers.shop.tls`.
    let same_once_filled =
        filled_keys::explained_paths(&settings, &prepared.stack.unknown_values.names);
    let differing_paths =
        settings.iter().map(|it| it.path.as_str()).filter(|it| !same_once_filled.contains(it));
    let mut differing_fields: BTreeSet<_> = differing_paths.map(str::to_owned).collect();
    // The image and the values from outside Git are recorded apart from the other fields. A variable from the shell
    // can differ even if the service was deployed from exactly this commit.
    let would_change_image = differing_fields.remove(IMAGE_PATH);
    let (fields_outside_git, fields_in_git): (BTreeSet<_>, _) = differing_fields
        .into_iter()
        .partition(|it| is_from_outside_git(it, change, prepared, inputs));

    // The diff can miss another image: with `--resolve-image never`, Docker keeps one that was set by hand. So the
    // images are also compared directly. The result is `None` for a config, and for an image such as `app:${TAG}`.
    let image = compare_image(change, diff, prepared);
    let service = change.key.as_ref().and_then(|it| prepared.stack.service(it));
    CommitComparison {
        committed_values: service
            .map_or_default(|it| committed_values(it, &prepared.stack, inputs, sources)),
        spec: service.and_then(|it| diff.specs.services.get(&it.name.value)).cloned(),
        other_fields: fields_in_git,
        image: match image {
            _ if would_change_image => ImageMatch::Other,
            Some(image) if image.is_running => ImageMatch::Same,
            Some(_) => ImageMatch::Other,
            None => ImageMatch::Unknown,
        },
        // Whether `docker stack deploy` last sent this image, even if `docker service update` has replaced it since. An
        // unknown image cannot rule that out.
        may_be_last_deploy: image.is_none_or(|it| it.was_last_deployed),
        differs_outside_git: !fields_outside_git.is_empty(),
    }
}

/// How the image in a commit relates to the running service.
#[derive(Clone, Copy)]
struct ImageComparison {
    is_running: bool,
    was_last_deployed: bool,
}

/// Compares the image in a commit with the running service. Returns `None` for a config, and for an image such as
/// `web:${TAG}`, which is set at deploy time.
///
/// The diff alone is not enough: with `--resolve-image never`, Docker keeps a manually set image.
fn compare_image(
    change: &Change,
    diff: &Diff,
    prepared: &PreparedDeploy,
) -> Option<ImageComparison> {
    if change.object != Object::Service {
        return None;
    }
    let committed_spec = prepared.specs.services.get(change.key.as_ref()?)?;
    let committed_image = committed_spec.labels.get(IMAGE_LABEL)?;
    if committed_image.contains("${") {
        return None;
    }

    let running_spec = &diff.running.service(&change.name)?.spec;
    let running_image = &running_spec.task_template.container_spec.image;
    // `docker stack deploy` sets this label, and `docker service update --image` leaves it alone.
    let last_deployed_image = running_spec.labels.get(IMAGE_LABEL);
    Some(ImageComparison {
        is_running: is_same_image(committed_image, running_image),
        was_last_deployed: last_deployed_image == Some(committed_image),
    })
}

/// Whether a field might come from an ignored or encrypted file. Every commit seems to have today's content of such a
/// file, so an edit to `env_file: .env` would otherwise look like a manual change to the service.
fn is_from_outside_git(
    field: &str,
    change: &Change,
    prepared: &PreparedDeploy,
    inputs: &DeployInputs,
) -> bool {
    let stack = &prepared.stack;
    let is_ignored = |path: &Path| inputs.tree().is_ignored(path);
    let field = field.trim_prefix("TaskTemplate.ContainerSpec.");

    // Any variable of the service might come from one of its ignored env files.
    if field.starts_with("Env") {
        let service = change.key.as_ref().and_then(|it| stack.service(it));
        let directory = inputs.working_dir.join(&stack.working_dir);
        let mut files = service.into_iter().flat_map(|it| it.env_file.iter());
        return files.any(|it| is_ignored(&normalize_path(&directory.join(&it.value))));
    }

    // `Data` is the content of a config. A service's `Secrets` and `Configs` can depend on such content too, because
    // some tools put a hash of it into the name.
    let is_of_object = ["Secrets", "Configs", "Data"].iter().any(|it| field.starts_with(it));
    is_of_object && inputs.object_files(stack).iter().any(|it| is_ignored(it))
}
