//! Finds the commit that a running service was deployed from, and the fields in which it differs from that commit.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;
use std::sync::Mutex;

use swarm_plan_core::cluster::Cluster;
use swarm_plan_core::plan::diff::{Change, Diff, Object, Outcome};
use swarm_plan_core::source::{Sources, Span, normalize_path};
use swarm_plan_core::stack::model::Text;
use swarm_plan_core::stack::{Service, Stack};
use swarm_plan_core::swarm::convert::IMAGE_LABEL;
use swarm_plan_core::value::sha256::hashed;

use crate::analysis::manual_changes::RevisionHistory;
use crate::analysis::{DeployContext, PreparationDepth, PreparedDeploy, prepare};
use crate::change::history::recent::{CommitLabel, RecentVersions};
use crate::deploy::footprint::LoadedStack;
use crate::deploy::outside_values::text_at;
use crate::deploy::{DeployInputs, StackDeploy, drift};
use crate::models::manual_change::{
    IMAGE_PATH, ServiceHistories, ServiceHistory, is_same_image, is_setting,
};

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
pub(crate) struct Provenance {
    pub origin: Origin,
    history: ServiceHistory,
}

/// Looks for the commits whose deploys gave the services and configs with these `names` their state in `swarm`.
pub(crate) fn search(
    deploy: &StackDeploy,
    swarm: &Cluster,
    names: &[&str],
) -> BTreeMap<String, Provenance> {
    let Some(mut versions) = RecentVersions::of(deploy) else { return BTreeMap::new() };
    let mut matches: BTreeMap<_, _> = names.iter().map(|it| (*it, BestMatch::default())).collect();

    // Go back through the commits until each name has one that matches it exactly.
    while matches.values().any(|it| it.exact.is_none())
        && let Some((commit, version)) = versions.next()
    {
        for (name, comparison) in compare(version, swarm) {
            if let Some(best) = matches.get_mut(name.as_str()).filter(|it| it.exact.is_none()) {
                best.add_commit(comparison, &commit);
            }
        }
    }

    let unmatched = std::cell::LazyCell::new(|| versions.origin_of_unmatched());
    let finish = |(name, best): (&str, BestMatch)| {
        (name.to_owned(), best.into_provenance(|| Origin::clone(&unmatched)))
    };
    matches.into_iter().map(finish).collect()
}

impl RevisionHistory for DeployInputs {
    fn of_services(&self, swarm: &Cluster, services: &[&str]) -> ServiceHistories {
        if self.in_editor {
            return ServiceHistories::new();
        }

        let found = search(&self.deploy, swarm, services);
        found.into_iter().map(|(name, it)| (name, it.history)).collect()
    }
}

/// How a running service or config compares with one commit.
struct CommitComparison {
    /// The API paths of the fields that certainly differ, except for the image.
    other_fields: BTreeSet<String>,
    image: ImageMatch,
    /// Whether the commit might have the image that was last deployed, which Docker records in a label.
    may_be_last_deploy: bool,
    /// Whether it also differs in values that Git does not store.
    differs_outside_git: bool,
    /// See [`ServiceHistory::committed_values`].
    committed_values: BTreeMap<String, String>,
}

/// Whether a commit has the image that runs.
#[derive(Clone, Copy, PartialEq, Eq)]
enum ImageMatch {
    Same,
    Other,
    /// The image is set at deploy time, as in `app:${TAG}`, or the object is a config.
    Unknown,
}

/// The commits so far that are most like a running service or config.
#[derive(Default)]
struct BestMatch {
    exact: Option<CommitLabel>,
    /// The smallest number of differing fields, and the fields that differ in every commit with that number.
    closest: Option<(usize, BTreeSet<String>)>,
    /// The newest commit with the running image.
    with_image: Option<CommitLabel>,
    has_unknown_image: bool,
    has_reached_deployed_image: bool,
    differs_outside_git: bool,
    /// See [`ServiceHistory::committed_values`].
    committed_values: BTreeMap<String, String>,
}

impl BestMatch {
    /// Takes one `commit` into account in the search for the commit from which a running service was deployed.
    /// `comparison` says how the service differs from it. Commits are added from the newest to the oldest, until
    /// `exact` is set.
    ///
    /// There are three results. `exact` is a commit that matches the service. `with_image` is the newest commit with
    /// the running image. `keep_closest` remembers the differing fields of the nearest match: if no commit matches,
    /// those fields were probably changed by hand, as with `docker service scale`.
    fn add_commit(&mut self, comparison: CommitComparison, commit: &CommitLabel) {
        let CommitComparison {
            other_fields,
            image,
            may_be_last_deploy,
            differs_outside_git,
            committed_values,
        } = comparison;
        // The plain values of all commits are collected, so that a report can show them instead of their hashes.
        self.committed_values.extend(committed_values);
        match image {
            ImageMatch::Same if self.with_image.is_none() => self.with_image = Some(commit.clone()),
            ImageMatch::Unknown => self.has_unknown_image = true,
            ImageMatch::Same | ImageMatch::Other => {}
        }

        // An image that is only known at deploy time, such as `app:${TAG}`, does not rule out a match.
        let is_exact = other_fields.is_empty() && image != ImageMatch::Other;
        if is_exact {
            self.exact = Some(commit.clone());
            self.differs_outside_git = differs_outside_git;
        }

        // Not every commit may count as the nearest match: a service that was scaled to 1 by hand is not explained by
        // an old release that also had one replica. `may_be_last_deploy` says that the commit might have the image that
        // `docker stack deploy` last sent. Once the search has passed such a commit, older ones with another image are
        // *superseded*, and are skipped. Newer ones still count, because an undo can restore an old image and keep
        // their settings.
        let is_superseded = self.has_reached_deployed_image && !may_be_last_deploy;
        self.has_reached_deployed_image |= may_be_last_deploy;
        if is_exact || !is_superseded {
            self.keep_closest(other_fields);
        }
    }

    fn keep_closest(&mut self, fields: BTreeSet<String>) {
        match &mut self.closest {
            Some((count, _)) if *count < fields.len() => {}
            Some((count, known)) if *count == fields.len() => {
                known.retain(|it| fields.contains(it));
            }
            _ => self.closest = Some((fields.len(), fields)),
        }
    }

    /// Ends the search. `unmatched` returns the origin of a service that no commit explains.
    ///
    /// The history only says that a field or the image was never committed if all of it was searched. Finding a value
    /// is proof in any clone, but not finding it means nothing in a shallow one.
    fn into_provenance(self, unmatched: impl FnOnce() -> Origin) -> Provenance {
        let differing_fields = self.closest.map(|(_, fields)| fields);
        let found_fields = differing_fields.as_ref().is_some_and(BTreeSet::is_empty);
        let found_image = self.with_image.is_some();

        // After an undo, the image comes from one commit and the settings from another. The image then names the origin.
        let commit = if found_fields { self.exact.or(self.with_image) } else { self.exact };
        let origin =
            commit.map_or_else(unmatched, |CommitLabel { id, day }| Origin::Revision { id, day });

        let is_search_complete = origin != Origin::Unknown && differing_fields.is_some();
        let are_fields_decided = found_fields || is_search_complete;
        let is_image_decided = found_image || (is_search_complete && !self.has_unknown_image);
        let history = ServiceHistory {
            uncommitted_fields: if are_fields_decided { differing_fields } else { None },
            has_image: is_image_decided.then_some(found_image),
            committed_values: self.committed_values,
        };

        // A value from an ignored env file differs, so the commit alone did not produce what runs.
        let origin = if self.differs_outside_git { Origin::Unknown } else { origin };
        Provenance { origin, history }
    }
}

/// Compares the services and configs of the swarm with a committed version. Returns nothing if Docker rejects that.
fn compare(version: LoadedStack, swarm: &Cluster) -> Vec<(String, CommitComparison)> {
    let LoadedStack { inputs, mut sources, stack } = version;
    let stack = Mutex::new(Some(stack));
    let context = DeployContext {
        loaded: Some(&stack),
        depth: PreparationDepth::Specs,
        ..inputs.context_on(swarm)
    };
    let prepared = prepare(&mut sources, context);
    let Some(diff) = prepared.diff() else { return Vec::new() };

    let existing = diff.changes().filter(|it| {
        matches!(it.object, Object::Service | Object::Config)
            && !matches!(it.outcome, Outcome::Create | Outcome::Delete)
    });
    existing
        .map(|it| (it.name.clone(), compare_object(it, &diff, &prepared, &inputs, &sources)))
        .collect()
}

/// Returns the [`ServiceHistory::committed_values`] of one version of a service.
///
/// Running variables are only kept as hashes, because any of them could be a password. If a commit has
/// `LOG_LEVEL: debug` in plain text, the hash of `debug` can safely be turned back into that value.
fn committed_values(
    service: &Service,
    stack: &Stack,
    inputs: &DeployInputs,
    sources: &Sources,
) -> BTreeMap<String, String> {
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
        let is_secret = stack.exposures.iter().any(|it| {
            span.contains(it.span)
                || text_at(sources, it.span).is_some_and(|it| value.value.contains(it))
        });
        is_literal && !is_secret && is_committed(span)
    };

    let values =
        service.environment.iter().filter(|it| !it.from_shell).filter_map(|it| it.value.as_ref());
    values.filter(is_public).map(|it| (hashed(it.value.as_bytes()), it.value.clone())).collect()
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
    let differing_settings = drift::certain_fields(change).filter(|it| is_setting(it));
    let mut differing_fields: BTreeSet<_> = differing_settings.map(|it| it.path.clone()).collect();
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
            .map(|it| committed_values(it, &prepared.stack, inputs, sources))
            .unwrap_or_default(),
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

    let running_spec = &diff.running.services.get(&change.name)?.spec;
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
    let field = field.strip_prefix("TaskTemplate.ContainerSpec.").unwrap_or(field);

    if field.starts_with("Env") {
        let service = change.key.as_ref().and_then(|it| stack.service(it));
        let directory = inputs.working_dir.join(&stack.working_dir);
        let mut files = service.into_iter().flat_map(|it| it.env_file.iter());
        return files.any(|it| is_ignored(&normalize_path(&directory.join(&it.value))));
    }

    // Some tools put a hash of the content into the name of a secret or config.
    let is_of_object = ["Secrets", "Configs", "Data"].iter().any(|it| field.starts_with(it));
    is_of_object && inputs.object_files(stack).iter().any(|it| is_ignored(it))
}
