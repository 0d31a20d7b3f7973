//! The record of what a stack reads, and of what it offers to other stacks.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use swarm_plan_core::image::{self, Kind};
use swarm_plan_core::stack::model::text;
use swarm_plan_core::stack::{Service, Stack, beside, neighbors};

use crate::deploy::footprint::{Created, Loaded};
use crate::deploy::unfollowed::mounted;
use crate::deploy::{StackDeploy, Workspace};
use crate::repository::disk::{self, clean};

/// The files on which a deploy depends. All paths are absolute.
#[derive(Debug, Default)]
pub(crate) struct Reads {
    /// The files without which it cannot be deployed.
    pub needed: BTreeSet<PathBuf>,
    /// These and all other files and mounted directories that it uses, and the targets of those that are links.
    paths: BTreeSet<PathBuf>,
    /// The objects and settings that other stacks can rely on.
    offers: BTreeSet<String>,
    /// The names of its services on networks that other stacks can join.
    names: BTreeSet<(String, String)>,
}

impl Reads {
    /// Loads a stack, and records what it reads. If that fails, it depends on the files that its deploy names.
    pub(crate) fn of(deploy: &StackDeploy, workspace: &Workspace) -> Self {
        let listed = deploy.files.iter().chain(deploy.all_env_files()).chain(&deploy.nodes);
        let listed = listed.chain(deploy.settings.iter().map(|it| &it.path));
        let paths = listed.filter_map(|it| disk::absolute(it).ok()).map(|it| clean(&it)).collect();
        let mut reads = Self { paths, ..Self::default() };
        // With its inventory, the stack is the one that the check needs again.
        let read = |deploy| Loaded::read(deploy, workspace).ok();
        let load = || {
            let whole = deploy.can_load_ahead().then(|| read(deploy.clone()));
            whole.flatten().or_else(|| read(deploy.without_nodes()))
        };
        if let Some(Loaded { inputs, mut stack, files, .. }) =
            deploy.is_repeatable().then(load).flatten()
        {
            // The check reads these two only after loading.
            stack.images.read_builds(&stack.services, &deploy.method.builds, &*files);
            reads.paths.extend(beside::dotenv_path(&stack).map(|it| clean(&it)));
            reads.needed = inputs.needed_files(&stack);
            reads.paths.extend(
                reads.needed.iter().cloned().chain(files.paths().iter().map(|it| clean(it))),
            );
            let mounts = mounted(&stack, &|_| false).into_iter().map(clean);
            reads.paths.extend(
                mounts.filter(|it| deploy.root.is_absolute() && it.starts_with(&deploy.root)),
            );
            reads.offers = offers(&stack, &inputs.name);
            let names = stack.services.iter().flat_map(|it| neighbors::names(it, &stack));
            reads.names = names.map(|(network, name)| (network, name.to_owned())).collect();
        }
        let targets: Vec<_> = reads.paths.iter().filter_map(|it| it.canonicalize().ok()).collect();
        reads.paths.extend(targets);
        reads
    }

    /// Returns the files and directories that the stack uses.
    pub(crate) fn paths(&self) -> impl Iterator<Item = &Path> {
        self.paths.iter().map(PathBuf::as_path)
    }

    /// Whether the stack uses one of the `changed` paths. A path of either side can be a directory, such as a mount
    /// or a submodule.
    pub(crate) fn has_any(&self, changed: &BTreeSet<PathBuf>) -> bool {
        self.paths().any(|own| {
            own.ancestors().any(|it| changed.contains(it))
                || changed.range(own.to_owned()..).next().is_some_and(|it| it.starts_with(own))
        })
    }

    /// Whether going from this version to `new` can give other stacks a finding: something that they can rely on
    /// goes away, or a name on a shared network comes or goes.
    pub(crate) fn affects_others(&self, new: &Self) -> bool {
        !self.offers.is_subset(&new.offers) || self.names != new.names
    }
}

/// Returns the objects that a stack creates, the middlewares that it defines, and the settings of its proxies.
fn offers(stack: &Stack, name: &str) -> BTreeSet<String> {
    let created = Created::of(stack, name, false);
    let mut offers: BTreeSet<String> = created.lists().into_iter().flatten().cloned().collect();
    offers.insert(name.to_owned());
    for service in &stack.services {
        let labels = service.deploy.iter().flat_map(|it| &it.labels).map(|it| &it.name.value);
        offers.extend(labels.filter(|it| it.contains(".middlewares.")).cloned());
        if is_proxy(service) {
            offers.extend(service.command.iter().flatten().map(|it| it.value.clone()));
            let variables = service.environment.iter();
            offers.extend(
                variables.map(|it| format!("{}={}", it.name.value, text(it.value.as_ref()))),
            );
        }
    }
    offers
}

fn is_proxy(service: &Service) -> bool {
    image::known(text(service.image.as_ref())).is_some_and(|it| it.product.kind == Kind::Proxy)
}
