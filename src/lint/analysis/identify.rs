//! Gives findings the identities by which two reports are compared.

use std::collections::BTreeMap;

use swarm_plan_core::image::image_repository_name;
use swarm_plan_core::source::{Sources, Span};
use swarm_plan_core::stack::Stack;
use swarm_plan_core::stack::environment::Environment;
use swarm_plan_core::stack::model::text;

use crate::behavior::subject::{FindingSubject, step};
use crate::rules;
use crate::rules::framework::finding::{Finding, FindingCause, PasswordStrength};
use crate::rules::framework::identity::{FindingIdentity, MarkedText, MountPaths};
use crate::rules::framework::paths::SpanPaths;
use crate::rules::framework::rule::FailureScope;

/// Gives each finding the identities by which it is recognized in another commit or in a baseline.
///
/// Line numbers change with unrelated edits, so an identity rests on a *subject*. Unless the rule has named one, that
/// is normally the service and the path of keys at the span, such as `web` and `deploy.replicas`.
pub(super) fn identify(
    findings: Vec<Finding>,
    stack: &Stack,
    sources: &Sources,
    environment: &Environment,
) -> Vec<Finding> {
    if findings.is_empty() {
        return Vec::new();
    }

    // A *covered* finding is one that another makes redundant. It reappears once the other is fixed, and must not look
    // new then, so it needs identities too.
    let covered = findings.iter().flat_map(|it| &it.stage.covered);
    let mut paths =
        SpanPaths::new(stack, sources, findings.iter().chain(covered).map(|it| it.span));
    let hashes_of_values = value_hashes(stack, environment);
    let images = image_hashes(stack);
    let mounted_files = mounted_file_hashes(stack);
    let mounts = mount_paths(stack);

    let mut identities_of = |finding: &mut Finding| -> Vec<FindingIdentity> {
        let span = finding.span;
        // `marked` describes the value that the span points at, which becomes part of the identity.
        let (path, marked) = paths.locate(span, finding.service.as_deref());
        if finding.subjects.is_empty() {
            let subject = if rules::ONE_CAUSE.contains(&finding.rule) {
                // For these rules, all uses of one name are the same problem, wherever they are.
                let name = sources.get(span.source).text.get(span.range()).unwrap_or_default();
                FindingSubject::named(name.trim_matches(['"', '\'']))
            } else {
                FindingSubject::Key { service: finding.service.clone(), path }
            };
            finding.subjects.push(subject);
        }

        // Docker cannot edit a config or secret, so users *rotate* it: `site_v1` becomes `site_v2`. To keep its
        // findings from looking new, their identity also gets a hash of the file or target, which does not depend on
        // that key. There are two exceptions. If Docker rejects the key itself, another wrong key is another mistake. A
        // finding that points at a secret value gets no such hash either, so that a different value there is not taken
        // for the old one.
        let survives_rotation = finding.stage.stops != FailureScope::Deploy && !marked.is_secret;
        let mounted_file = if survives_rotation { hash_around(span, &mounted_files) } else { None };
        let mount = if survives_rotation { hash_around(span, &mounts) } else { None };
        let is_token = finding.password().map(|it| it.strength == PasswordStrength::Token);
        let identities =
            finding.subjects.iter().map(|it| identity(it, marked, mounted_file, mount, &images));
        identities.map(|it| FindingIdentity { is_token, ..it }).collect()
    };

    let tracked = findings.into_iter().map(|mut finding| {
        let identities = identities_of(&mut finding);
        for covered in &mut finding.stage.covered {
            covered.stage.identities = identities_of(covered);
        }
        finding.stage.values = values_behind(&finding, &hashes_of_values);
        finding.identified(identities)
    });
    tracked.collect()
}

/// Returns a hash of the values that a finding is about, given the [`value_hashes`] of its stack.
fn values_behind(finding: &Finding, hashes: &BTreeMap<Span, u64>) -> u64 {
    let of_object = match finding.cause() {
        Some(FindingCause::MissingObject(name)) => step(0, name),
        _ => 0,
    };
    // Each wrong value needs a correction of its own. Other findings are about the written text.
    let is_about_value = finding.stage.is_certain && finding.stage.stops != FailureScope::Nothing;
    of_object ^ hash_around(finding.span, hashes).filter(|_| is_about_value).unwrap_or(0)
}

/// Returns hashes by which findings about configs, secrets and volumes are recognized after their key is renamed, as
/// from `site_v1` to `site_v2`. They are listed by the spans at which a finding can point.
///
/// A declaration is recognized by its file, a use by its service and its target or file, and an option of a volume by
/// its name and value. [`step`] adds a text to a hash, which starts at 0.
fn mounted_file_hashes(stack: &Stack) -> BTreeMap<Span, u64> {
    let mut hashes = BTreeMap::new();
    let mut files = BTreeMap::new();
    for object in stack.configs.iter().chain(&stack.secrets) {
        let Some(file) = &object.value.file else { continue };
        files.insert(object.name.value.as_str(), file);
        hashes.extend([object.name.span(), file.span()].map(|it| (it, step(0, &file.value))));
    }

    for service in &stack.services {
        for used in service.configs.iter().chain(&service.secrets) {
            let file = || files.get(used.source.as_ref()?.value.as_str()).copied();
            if let Some(path) = used.target.as_ref().or_else(file) {
                hashes.insert(used.place.span, step(step(0, &service.name.value), &path.value));
            }
        }
    }

    for option in stack
        .volumes
        .iter()
        .flat_map(|volume| volume.driver_opts.iter().flat_map(|options| options.iter()))
    {
        hashes.insert(option.value.span(), step(step(0, &option.name.value), &option.value.value));
    }
    hashes
}

/// Returns hashes of the paths of each bind mount, and of each config or secret that a service gets from a file, by the
/// spans at which a finding can point.
///
/// They let a finding stay the same one when a commit replaces the mount `./nginx.conf:/etc/nginx/nginx.conf` with a
/// config of that file.
fn mount_paths(stack: &Stack) -> BTreeMap<Span, MountPaths> {
    // `step` adds a text to a hash, which starts at 0.
    let hash = |path: &str| step(0, path.trim_end_matches('/'));
    let directory =
        |path: &str| hash(path.rsplit_once('/').map_or(path, |(directory, _)| directory));
    let objects = stack.configs.iter().chain(&stack.secrets);
    let files: BTreeMap<_, _> =
        objects.filter_map(|it| Some((it.name.value.as_str(), it.value.file.as_ref()?))).collect();

    let mut paths = BTreeMap::new();
    for service in &stack.services {
        for mount in service.volumes.iter().filter(|it| text(it.kind.as_ref()) == "bind") {
            let ends = [&mount.source, &mount.target].map(|it| hash(text(it.as_ref())));
            paths.insert(mount.place.span, MountPaths::Bind(ends));
        }
        for used in service.configs.iter().chain(&service.secrets) {
            let Some(&file) = files.get(text(used.source.as_ref())) else { continue };
            let source = file.value.as_str();
            let target = used.target.as_ref().map_or(source, |it| it.value.as_str());
            // The bind mount may have been that of the whole directory.
            let hashes = [hash(source), hash(target), directory(source), directory(target)];
            paths.extend([used.place.span, file.span()].map(|it| (it, MountPaths::Object(hashes))));
        }
    }
    paths
}

/// Returns a hash of the values of the variables in each string that has some.
fn value_hashes(stack: &Stack, environment: &Environment) -> BTreeMap<Span, u64> {
    let mut hashes = BTreeMap::new();
    for variable in &stack.variables {
        let hash = hashes.entry(variable.place.span).or_default();
        *hash = step(*hash, environment.get(&variable.name).map_or("", String::as_str));
    }
    hashes
}

/// Returns the hash of the value that contains `span`.
fn hash_around<T: Copy>(span: Span, hashes: &BTreeMap<Span, T>) -> Option<T> {
    let longest = Span::new(span.source, span.start(), u32::MAX as usize);
    let (string, hash) = hashes.range(..=longest).next_back()?;
    string.contains(span).then_some(*hash)
}

/// Returns a hash of the repository of each service's image, unless a variable hides it.
fn image_hashes(stack: &Stack) -> BTreeMap<&str, u64> {
    let hashes = stack.services.iter().filter_map(|service| {
        let name = image_repository_name(&service.image.as_ref()?.value);
        (!name.contains('$')).then(|| (service.name.value.as_str(), step(0, name)))
    });
    hashes.collect()
}

/// Returns the hashes by which a finding about `subject` is recognized in another commit.
///
/// `marked` describes the text that the finding points at. `mounted_file` and `mount` identify the config, secret or
/// mount there, if any. `images` has hashes of the image repositories, by service.
fn identity(
    subject: &FindingSubject,
    marked: MarkedText,
    mounted_file: Option<u64>,
    mount: Option<MountPaths>,
    images: &BTreeMap<&str, u64>,
) -> FindingIdentity {
    // The image keeps a finding from counting as moved to an unrelated service. A secret gets none, because it is the
    // same leak wherever it is written.
    let image = match subject {
        FindingSubject::Key { service: Some(name), .. } if !marked.is_secret => {
            images.get(name.as_str()).copied()
        }
        _ => None,
    };
    // These two stand in for a path of keys that has changed, so other kinds of subject don't get them.
    let (mounted_file, mount) = match subject {
        FindingSubject::Key { .. } => (mounted_file, mount),
        _ => (None, None),
    };
    FindingIdentity { image, mounted_file, mount, ..FindingIdentity::of(subject, marked) }
}
