//! Finds the hosts that lead to a service, in the files of its stack and of the stacks around it.

use std::ops::Range;
use std::path::{Path, PathBuf};

use swarm_plan_core::source::Span;
use swarm_plan_core::stack::Stack;
use swarm_plan_core::stack::neighborhood::StackName;
use swarm_plan_lint::analysis;
use swarm_plan_lint::behavior::calls::{NameKind, ServiceCall, ServiceId};
use swarm_plan_project::deploy::{StackDeploy, Workspace};

use crate::lsp::convert::normalize_path;
use crate::lsp::neighbors::RelatedStacks;
use crate::lsp::server::Server;

/// A host in a file, as one service uses it. Several services can share one through an anchor or a file.
#[derive(Clone, Debug)]
pub(super) struct HostMention {
    pub path: PathBuf,
    /// The bytes of the host, or of the whole value if the host comes from a variable.
    pub range: Range<usize>,
    /// The services that answer to it.
    pub services: Vec<ServiceId>,
    /// The bytes of the service's name, if the host is that name and can mean nothing else.
    pub name: Option<Range<usize>>,
    /// Whether the host stops working if the service gets another name. An alias does not.
    pub uses_name: bool,
}

/// The stacks that include a file, and the other stacks of their swarms.
pub(super) struct StacksAroundFile {
    own: Vec<StackDeploy>,
    around: Vec<StackDeploy>,
    workspace: Workspace,
}

impl StacksAroundFile {
    /// Finds the stacks that include the file at `path` (`own`), and the other stacks on their swarms (`around`), as
    /// `check` does.
    pub(super) fn of(server: &Server, path: &Path) -> Self {
        let files = server.files();
        let workspace = server.projects.workspace(&files, &server.environment);
        let jobs = server.projects.stacks_of(path, &files);

        // This gives all stacks of a job's project, each linked to the others on its swarm.
        let related =
            |job| RelatedStacks::around(job, &server.projects, &server.environment, &files);
        let own: Vec<_> =
            jobs.iter().filter_map(|it| related(it).deploys.get(&it.key).cloned()).collect();
        let all = jobs.first().map_or_default(related);

        let others = all.deploys.iter().filter(|(key, _)| jobs.iter().all(|it| it.key != **key));
        let others = others.map(|(_, deploy)| deploy);
        let around =
            others.filter(|other| own.iter().any(|it| is_neighbor(it, other))).cloned().collect();
        Self { own, around, workspace }
    }

    /// Returns the service with this key in each stack that includes the file.
    pub(super) fn services_named(&self, key: &str) -> Vec<ServiceId> {
        let id = |it: &StackDeploy| ServiceId { stack: it.stack_name(), service: key.to_owned() };
        self.own.iter().map(id).collect()
    }

    /// Returns the bytes to edit in `host` when the service `key` is renamed, such as `db` in `postgres://db:5432`.
    /// `own` are all host names in the stacks that include the file, from [`Self::own_hosts`].
    ///
    /// Several callers can share that text through an anchor or a file. Returns `None` unless it means the service
    /// `key` for all of them, because the edit would otherwise break a call to another service.
    pub(super) fn certain_name(
        &self,
        host: &HostMention,
        key: &str,
        own: &[HostMention],
    ) -> Option<Range<usize>> {
        let services = self.services_named(key);
        let mut at_same_place =
            own.iter().filter(|it| it.path == host.path && it.range == host.range);
        let means_renamed_service = |mention: &HostMention| {
            mention.name == host.name
                && mention.services.iter().any(|service| services.contains(service))
        };
        let name = host.name.clone()?;
        at_same_place.all(means_renamed_service).then_some(name)
    }

    /// Returns the files of the stacks with this name.
    pub(super) fn files_of(&self, stack: &str) -> Vec<PathBuf> {
        let named = self.own.iter().chain(&self.around).filter(|it| it.stack_name() == stack);
        named.flat_map(|it| it.source.files.iter().cloned()).collect()
    }

    /// Loads the stacks that include the file, calls `read` on each, and collects its results. With a `name`, it loads
    /// that other stack of the swarm instead, for example to find a Traefik middleware that is defined there.
    ///
    /// The second argument of `read` returns the path of the file that a span is in.
    pub(super) fn read<T>(
        &self,
        name: Option<&str>,
        mut read: impl FnMut(&Stack, &dyn Fn(Span) -> PathBuf) -> Option<T>,
    ) -> Vec<T> {
        let deploys = if name.is_some() { &self.around } else { &self.own };
        let deploys = deploys.iter().filter(|it| name.is_none_or(|name| it.stack_name() == name));
        let found = deploys.filter_map(|deploy| {
            let inputs = deploy.clone().read_from(&self.workspace).ok()?;
            let mut sources = inputs.sources.clone();
            let prepared = analysis::prepare(&mut sources, inputs.context());
            read(&prepared.stack, &|it| {
                normalize_path(&inputs.working_dir.join(&sources.get(it.source).name))
            })
        });
        found.collect()
    }

    /// Returns the hosts of the stacks that include the file.
    pub(super) fn own_hosts(&self) -> Vec<HostMention> {
        self.own.iter().flat_map(|it| called_hosts(it, &self.workspace)).collect()
    }

    /// Returns the hosts that lead to one of the `services`, among the `own` ones and those of the other
    /// stacks, sorted by their places.
    pub(super) fn callers(
        &self,
        services: &[ServiceId],
        own: Vec<HostMention>,
    ) -> Vec<HostMention> {
        let around = if services.is_empty() { &[] } else { &self.around[..] };
        let mut all = own;
        all.extend(around.iter().flat_map(|it| called_hosts(it, &self.workspace)));
        all.retain(|host| host.services.iter().any(|it| services.contains(it)));
        all.sort_by_key(|it| (it.path.clone(), it.range.start));
        all.dedup_by(|one, other| one.path == other.path && one.range == other.range);
        all
    }
}

fn is_neighbor(deploy: &StackDeploy, other: &StackDeploy) -> bool {
    let name = StackName(other.stack_name());
    !deploy.site().is_apart_from(other.site())
        && deploy.swarm.neighbors.stacks(name).next().is_some()
}

/// Returns each host that a stack calls, with its place in a file and the services that it leads to.
///
/// An example is `db` in `DATABASE_URL: postgres://db:5432`. The place can also be in a configuration file of the
/// service.
fn called_hosts(deploy: &StackDeploy, workspace: &Workspace) -> Vec<HostMention> {
    // An editor's workspace skips what it cannot read, so this does not fail.
    let inputs = deploy.clone().read_from(workspace).unwrap_or_default();
    let mut sources = inputs.sources.clone();
    let prepared = analysis::prepare(&mut sources, inputs.context());
    let path_of = |name: &str| normalize_path(&inputs.working_dir.join(name));

    let to_mention = |call: &ServiceCall| {
        // Point at the host itself, or at the whole value if the host comes from a variable.
        let span = call.span.unwrap_or(call.place.span);
        let (path, range) = match &call.file {
            Some(part) => (path_of(&part.path), part.range.clone()),
            None => (path_of(&sources.get(span.source).name), span.range()),
        };

        let target = call.target();
        let services =
            target.into_iter().flat_map(|it| [&it.service].into_iter().chain(&it.others));
        HostMention {
            path,
            range,
            services: services.cloned().collect(),
            name: call.service_name_span().map(Span::range),
            // A call by the service's name breaks if the service is renamed. One by an alias does not.
            uses_name: target.is_some_and(|it| matches!(it.name, NameKind::Short | NameKind::Full)),
        }
    };
    prepared.calls(&sources).all().iter().map(to_mention).collect()
}
