//! Looks up the images of a [`StackDeploy`], in their registries (`--images`) or through a manager (`--live`).

use std::collections::BTreeSet;
use std::sync::Arc;

use swarm_plan_core::cluster::running::DeployedState;
use swarm_plan_core::image::facts::{DeployImages, ScriptLogin};
use swarm_plan_core::source::Sources;
use swarm_plan_core::stack::Service;
use swarm_plan_core::stack::Stack;
use swarm_plan_lint::analysis::gaps::Gap;
use swarm_plan_lint::deploy_tools::ResolveImage;
use swarm_plan_lint::masking::confidential::ConfidentialValues;

use crate::deploy::{DeployInputs, SharedFileSource, StackDeploy, Workspace, is_stdin};
use crate::remote::engine::Target;
use crate::remote::images::{self, ImageLookupRequest, ManagerLookups};
use crate::repository::disk;

/// The lookups that are made when a deploy is read. By default there are none.
#[derive(Clone, Debug, Default)]
pub struct ImageLookups {
    reads_registries: bool,
    manager: Option<Arc<ManagerLookups>>,
    quiet: bool,
}

impl ImageLookups {
    /// Whether no image is looked up.
    pub(super) fn are_off(&self) -> bool {
        !self.reads_registries && self.manager.is_none()
    }
}

/// Turns on the image lookups for deploys that read these `files`. `option` is the value of `--images`, which overrides
/// the setting `images`, and `manager` is the running swarm with its state.
///
/// We contact registries only if the user asks for that. A `manager` is asked unless the user turns lookups off.
pub fn enable(
    deploys: &mut [StackDeploy],
    files: &SharedFileSource,
    option: Option<bool>,
    manager: Option<(Target, DeployedState)>,
    quiet: bool,
) {
    let manager = manager.map(|(target, running)| Arc::new(ManagerLookups::new(target, running)));
    for deploy in &mut *deploys {
        deploy.options.images = option.or(deploy.options.images);
        deploy.options.lookups = ImageLookups {
            reads_registries: deploy.options.images == Some(true),
            manager: if deploy.options.images == Some(false) { None } else { manager.clone() },
            quiet,
        };
    }

    if deploys.len() > 1 {
        read_together(deploys, files, quiet);
    }
}

/// Reads the images of all stacks in one parallel batch, instead of one batch for each stack.
fn read_together(deploys: &[StackDeploy], files: &SharedFileSource, quiet: bool) {
    // A pipe can be read only once.
    let is_repeatable = |deploy: &&StackDeploy| {
        let mut paths = deploy.source.files.iter().chain(deploy.all_env_files());
        !paths.any(|it| is_stdin(it) || disk::is_handed_over(it))
    };

    let workspace = Workspace::of(Arc::clone(files));
    let mut names = BTreeSet::new();
    for deploy in
        deploys.iter().filter(|it| it.options.lookups.reads_registries).filter(is_repeatable)
    {
        if let Ok(mut inputs) = deploy.without_nodes().read_from(&workspace) {
            let stack = inputs.load();
            let confidential =
                ConfidentialValues::new(&stack, &inputs.sources, &inputs.environment);
            names.extend(images::names(&stack, &confidential).map(str::to_owned));
        }
    }
    images::read_registries(names, quiet);
}

impl DeployInputs {
    /// Records in the environment what the rules need to know about images: the deploy's `--resolve-image` and
    /// `--with-registry-auth` flags, its `docker login` commands, and the results of lookups if those are turned on.
    pub fn with_images(mut self) -> Self {
        let flags = self.deploy.flags();
        let lookups = &self.deploy.options.lookups;
        let logins = self.deploy.source.method.logins.iter().map(|login| ScriptLogin {
            registry: registry_host(login.registry.as_deref().unwrap_or_default()).to_owned(),
            user: login.user.clone(),
            expiry: login.expiry.clone(),
        });

        // A flag that we have not seen is normally unknown. But with `--live` and no deploy script, our own command
        // line stands for that of the deploy, so a missing `--with-registry-auth` is known to be off.
        let are_all_flags_known = lookups.manager.is_some() && self.deploy.script().is_none();
        let default_registry_auth = are_all_flags_known.then_some(false);
        let mut deploy_images = DeployImages {
            never_resolves: flags.resolve_image == Some(ResolveImage::Never),
            resolves_only_changed: flags.resolve_image == Some(ResolveImage::Changed),
            with_registry_auth: flags.with_registry_auth.or(default_registry_auth),
            logins: logins.collect(),
            ..DeployImages::default()
        };

        if lookups.reads_registries || lookups.manager.is_some() {
            // The image names come from the parsed stack. Parsing adds files to the sources, so it works on a copy.
            let mut inputs = self.clone();
            let stack = &inputs.load();
            deploy_images.images = images::look_up(ImageLookupRequest {
                stack,
                // An image name that contains a secret must not be sent anywhere.
                confidential: &ConfidentialValues::new(stack, &inputs.sources, &inputs.environment),
                name: &self.name,
                flags,
                reads_registries: lookups.reads_registries,
                manager: lookups.manager.as_deref(),
                quiet: lookups.quiet,
            });
        }

        self.environment = self.environment.with_images(deploy_images);
        self
    }
}

/// Returns the registry in the address of a `docker login`: `docker.io` for `https://index.docker.io/v1/`.
fn registry_host(address: &str) -> &str {
    let host = address.trim_start_matches("https://").split('/').next().unwrap_or_default();
    host.trim_start_matches("index.")
}

/// Returns the images whose lookup failed, as the stack file spells them, each with the reason.
pub fn failures(stack: &Stack, sources: &Sources) -> Vec<Gap> {
    let failures = stack.services.iter().filter_map(|service| {
        let problem = stack.images.facts(service)?.problem.as_ref()?;
        Some(Gap::new(written_image(service, sources)?, problem, None))
    });
    failures.collect()
}

/// Returns the image of a service as it is written, but with a login such as `ann:password@registry/web` masked.
pub(super) fn written_image(service: &Service, sources: &Sources) -> Option<String> {
    let span = service.image.as_ref()?.span();
    let name = sources.get(span.source).text.get(span.range())?.trim().trim_matches(['"', '\'']);

    // The `@` of a digest, as in `web@sha256:…` or `web@${DIGEST}`, ends no login.
    let is_digest = |rest: &str| {
        !rest.contains('/') && ["sha", "$", "{", "_"].iter().any(|it| rest.starts_with(it))
    };
    Some(match name.rmatch_indices('@').find(|(at, _)| !is_digest(&name[at + 1..])) {
        Some((at, _)) => format!("****{}", &name[at..]),
        None => name.to_owned(),
    })
}
