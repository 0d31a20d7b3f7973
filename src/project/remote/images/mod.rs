//! Looks up the images of a deploy, and applies the results as the Docker CLI would.
//!
//! The manager reports what the deploy itself will see: digest and platforms. A registry also
//! reports the config. Each image is requested once in a command, however many stacks use it.
//!
//! Start with `look_up`. `manager` asks the Engine, and `batch` runs the lookups in parallel and remembers them.

mod batch;
mod manager;

pub(crate) use manager::ManagerLookups;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::LazyLock;

use swarm_plan_core::cluster::running::DeployedState;
use swarm_plan_core::image::facts::{Access, ImageFacts};
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::model::Text;
use swarm_plan_core::stack::{Service, Stack};
use swarm_plan_core::swarm::convert::IMAGE_LABEL;
use swarm_plan_core::value::image;
use swarm_plan_core::value::namespace::Namespace;
use swarm_plan_lint::deploy_tools::DeployFlags;
use swarm_plan_lint::masking::confidential::ConfidentialValues;
use swarm_plan_lint::masking::mask::stream;

use crate::remote::engine::DockerClientEnv;
use crate::remote::images::batch::ImageLookupCache;
use crate::remote::registry::RegistryClient;

/// The number of images that are read from registries at the same time.
const REGISTRY_WORKERS: usize = 20;

/// The reason why an image with a confidential name is not checked.
const WITHHELD: &str = "its name contains a hidden value, which is never sent";

static CLIENT: LazyLock<RegistryClient> =
    LazyLock::new(|| RegistryClient::new(&DockerClientEnv::of_the_process().folder));

static FROM_REGISTRIES: ImageLookupCache = ImageLookupCache::new();

/// The images to look up, and where.
#[derive(Clone, Copy)]
pub(crate) struct ImageLookupRequest<'a> {
    pub stack: &'a Stack,
    /// The values that must not be sent.
    pub confidential: &'a ConfidentialValues<'a>,
    /// The name of the stack.
    pub name: &'a str,
    pub flags: DeployFlags,
    /// Whether the registries are read directly.
    pub reads_registries: bool,
    /// The manager to ask.
    pub manager: Option<&'a ManagerLookups>,
    /// Whether the progress bar is turned off.
    pub quiet: bool,
}

/// Looks up the images of a stack in their registries, through the swarm's manager, or both, as `request` says. Returns
/// the facts by image name. A failure is recorded in the facts of its image.
pub(crate) fn look_up(request: ImageLookupRequest) -> BTreeMap<String, ImageFacts> {
    let mut images = BTreeMap::new();
    if request.reads_registries {
        let names = names(request.stack, request.confidential);
        images = read_registries(names.map(str::to_owned).collect(), request.quiet);
    }

    if let Some(manager) = request.manager {
        for (name, answer) in manager.ask(request) {
            let facts = match images.remove(&name) {
                Some(from_registry) => combine(answer, from_registry),
                None => answer,
            };
            images.insert(name, facts);
        }
        exempt_local_images(&mut images, &manager.running);
    }

    // An image name that contains a secret is never sent anywhere. So an image that was due for a lookup and still has
    // no facts is marked as withheld.
    let is_asked = |service: &&Named<Service>| {
        let resolves =
            |it: &ManagerLookups| is_resolved(service, request.name, request.flags, &it.running);
        request.reads_registries || request.manager.is_some_and(resolves)
    };
    for name in request.stack.services.iter().filter(is_asked).filter_map(|it| name(it)) {
        images.entry(name.to_owned()).or_insert_with(|| ImageFacts::unknown(WITHHELD));
    }
    images
}

/// Marks an image as unknown if its registry lacks it, but a service runs it without a digest. Such
/// an image was built or loaded on the node, and new tasks can still use it there.
fn exempt_local_images(images: &mut BTreeMap<String, ImageFacts>, running: &DeployedState) {
    for service in running.services.values() {
        let written = service.spec.labels.get(IMAGE_LABEL);
        let Some(facts) = written.and_then(|it| images.get_mut(it)) else { continue };
        let is_up = service.tasks.as_ref().is_some_and(|it| it.up().0 > 0);
        let is_pinned = service.spec.task_template.container_spec.image.contains('@');
        if facts.access == Access::Missing && is_up && !is_pinned {
            *facts = ImageFacts::unknown("the registry does not have the image, but a node might");
        }
    }
}

/// Reads images from their registries, in parallel. Later requests for them are answered from memory.
pub(crate) fn read_registries(
    names: BTreeSet<String>,
    quiet: bool,
) -> BTreeMap<String, ImageFacts> {
    FROM_REGISTRIES.get(names, REGISTRY_WORKERS, quiet, |(), name| match image::read(name) {
        Ok(image) => CLIENT.read(&image),
        Err(_) => ImageFacts::unknown("the name is not valid"),
    })
}

/// Returns the names of the images of a stack that can be looked up.
pub(crate) fn names<'a>(
    stack: &'a Stack,
    confidential: &ConfidentialValues,
) -> impl Iterator<Item = &'a str> {
    stack.services.iter().filter_map(|it| public_name(it, confidential))
}

/// Like [`name`], but returns `None` if a request would reveal a confidential value.
fn public_name<'a>(service: &'a Service, confidential: &ConfidentialValues) -> Option<&'a str> {
    let image = service.image.as_ref()?;
    name(service).filter(|it| !confidential.has_text(image) && !stream::is_confidential(it))
}

/// Returns the image of a service, unless it is invalid, a bare identifier, or partly unknown.
fn name(service: &Service) -> Option<&str> {
    service.reference.as_ref().filter(|it| !it.domain.is_empty())?;
    let is_known = |it: &&Text| !it.place.is_unset() && !it.value.contains("${");
    service.image.as_ref().filter(is_known).map(|it| it.value.as_str())
}

/// Returns whether the deploy looks up the image of a service, given its `--resolve-image`.
fn is_resolved(
    service: &Named<Service>,
    stack: &str,
    flags: DeployFlags,
    running: &DeployedState,
) -> bool {
    let old = running.services.get(&Namespace(stack).qualify(&service.name.value));
    flags.resolves(
        old.and_then(|it| it.spec.labels.get(IMAGE_LABEL)).map(String::as_str) != name(service),
    )
}

/// Prefers the answer of the manager, which can see another registry than this machine does.
fn combine(manager: ImageFacts, registry: ImageFacts) -> ImageFacts {
    match manager.access {
        Access::Readable if manager.digest == registry.digest => registry,
        Access::Denied if registry.access == Access::Private => registry,
        // The config is still useful, but it is unknown what the deploy will send.
        Access::Unknown => ImageFacts { config: registry.config, ..manager },
        _ => manager,
    }
}
