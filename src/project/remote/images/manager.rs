//! Asks the manager for exactly the images that the deploy will ask for.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Mutex, PoisonError};

use swarm_plan_core::cluster::running::DeployedState;
use swarm_plan_core::image::facts::{Access, ImageFacts};
use swarm_plan_core::swarm::images::with_tag;
use swarm_plan_core::value::image::{self, Image};

use crate::remote::engine::{ImageResolution, ImageResolver, Target};
use crate::remote::images::batch::ImageLookupCache;
use crate::remote::images::{CLIENT, ImageLookupRequest, is_resolved, public_name};
use crate::remote::registry::real_platforms;

/// The manager of a running swarm, and its answers so far. The stacks of a command share it.
#[derive(Debug)]
pub(crate) struct ManagerLookups {
    target: Target,
    pub(super) running: DeployedState,
    /// The answers to requests without the user's login.
    without_login: ImageLookupCache,
    with_login: ImageLookupCache,
    /// The registries for which the manager has run into the time limit.
    slow_registries: Mutex<BTreeSet<String>>,
}

impl ManagerLookups {
    pub(crate) fn new(target: Target, running: DeployedState) -> Self {
        Self {
            target,
            running,
            without_login: ImageLookupCache::new(),
            with_login: ImageLookupCache::new(),
            slow_registries: Mutex::default(),
        }
    }

    /// Asks the manager about the images that the deploy would look up, given its `--resolve-image`. Returns the
    /// answers by image name. Names that are confidential or partly unknown are left out.
    pub(super) fn ask(&self, request: ImageLookupRequest) -> BTreeMap<String, ImageFacts> {
        let services = request.stack.services.iter();
        let selected =
            services.filter(|it| is_resolved(it, request.name, request.flags, &self.running));
        // An image name that contains a confidential value must not be sent anywhere.
        let names = selected.filter_map(|it| public_name(it, request.confidential));
        let names = names.map(str::to_owned).collect();

        // A registry can answer differently with a login, so each kind of request has its own cache.
        let sends_login = request.flags.with_registry_auth == Some(true);
        let results = if sends_login { &self.with_login } else { &self.without_login };
        let workers = ImageResolver::max_connections(&self.target);
        results.get(names, workers, request.quiet, |resolver: &mut Option<ImageResolver>, name| {
            // The closure only runs for images that are not cached. A worker thread connects on first use.
            if resolver.is_none() {
                *resolver = ImageResolver::open(&self.target).ok();
            }
            match (resolver, image::read(name)) {
                (Some(resolver), Ok(image)) => self.resolve(resolver, &image, sends_login),
                _ => ImageFacts::unknown("cannot connect to the manager"),
            }
        })
    }

    /// Asks the swarm's manager to look up one image, to learn what a deploy would get from the registry. `sends_login`
    /// is whether the deploy has `--with-registry-auth`.
    ///
    /// An answer that does not prove a problem gives unknown facts, with the reason. A registry that was too slow once
    /// is not asked again.
    fn resolve(
        &self,
        resolver: &mut ImageResolver,
        image: &Image,
        sends_login: bool,
    ) -> ImageFacts {
        // The deploy gives up on such a registry too, and then drops the digest.
        let too_slow = || ImageFacts {
            is_unreachable: true,
            ..ImageFacts::unknown("the manager did not answer in time")
        };
        let slow = || self.slow_registries.lock().unwrap_or_else(PoisonError::into_inner);
        if slow().contains(&image.domain) {
            return too_slow();
        }

        let login = if sends_login { CLIENT.logins.engine_header(&image.domain) } else { None };
        let reference = with_tag(image);

        let only = |access| ImageFacts { access, ..ImageFacts::default() };
        match resolver.resolve(&reference, login.as_deref()) {
            Ok(ImageResolution::Found { digest, platforms }) => {
                let platforms = real_platforms(platforms);
                ImageFacts { digest: Some(digest), platforms, ..only(Access::Readable) }
            }
            // The deploy can run on another machine, with another login, so this refusal proves nothing.
            Ok(ImageResolution::Denied) if sends_login => ImageFacts::unknown(
                "this machine has no login that the registry accepts; run `docker login`",
            ),
            // An image that was built or loaded on the manager can run there without a pull.
            Ok(ImageResolution::Missing | ImageResolution::Denied)
                if resolver.has_locally(&reference) =>
            {
                ImageFacts::unknown("the manager has the image, but cannot find it in the registry")
            }
            Ok(ImageResolution::Missing) => only(Access::Missing),
            Ok(ImageResolution::Denied) => ImageFacts {
                access: Access::Denied,
                ..ImageFacts::unknown("the registry requires a login; add `--with-registry-auth`")
            },
            Ok(ImageResolution::Slow) => {
                slow().insert(image.domain.clone());
                too_slow()
            }
            // This status is taken to mean that the manager cannot reach the registry, so a deploy's lookup would fail
            // too.
            Ok(ImageResolution::Failed(500)) => ImageFacts {
                is_unreachable: true,
                ..ImageFacts::unknown("the lookup of the manager failed with status 500")
            },
            Ok(ImageResolution::Failed(status)) => ImageFacts::unknown(format!(
                "the manager answered GET /distribution with status {status}"
            )),
            Err(_) => ImageFacts::unknown("the manager gave no valid answer to GET /distribution"),
        }
    }
}
