//! Gives a stack its proxies and its routing table, each built once.

use std::sync::{Arc, OnceLock};

use swarm_plan_core::image::build::Builds;
use swarm_plan_core::limit::Limit;
use swarm_plan_core::plan::diff::Diff;
use swarm_plan_core::source::{Files, Named, NoFiles, Spanned};
use swarm_plan_core::stack::derived::DerivedCache;
use swarm_plan_core::stack::model::Text;
use swarm_plan_core::stack::neighbors::SameSwarmEvidence;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::calls::command_line;
use crate::behavior::calls::config::traefik::tree::{TraefikNode, TraefikOrigin, TraefikValue};
use crate::behavior::proxy_networks;
use crate::behavior::traefik::fault::{FaultCertainty, TraefikFault};
use crate::behavior::traefik::flags::arguments;
use crate::behavior::traefik::judge;
use crate::behavior::traefik::labels::TraefikLabels;
use crate::behavior::traefik::proxy::{TraefikProxy, is_traefik};
use crate::behavior::traefik::running::{self, ConfigReader};
use crate::behavior::traefik::select::ProviderSelection;
use crate::behavior::traefik::view::{LabeledService, ProxyView, VisibleProxy};

/// The number of proxies that get a view. With more, none counts as known.
const MAX_PROXIES: usize = Limit::Proxies.most();

/// What is kept with a stack.
struct Kept {
    proxies: Vec<Arc<TraefikProxy>>,
    table: OnceLock<Table>,
    faults: OnceLock<Vec<TraefikFault>>,
}

impl Kept {
    fn read(stack: &Stack, builds: &Builds, disk: &dyn Files) -> Self {
        if stack.services.iter().any(|it| has_too_many_settings(it)) {
            stack.context.exceeded_limits.record(Limit::TraefikSettings);
        }

        let services = stack.services.iter().filter(|it| is_traefik(it));
        Self::new(
            services.map(|it| Arc::new(TraefikProxy::read(it, stack, builds, disk))).collect(),
        )
    }

    fn new(proxies: Vec<Arc<TraefikProxy>>) -> Self {
        Self { proxies, table: OnceLock::new(), faults: OnceLock::new() }
    }

    fn of(stack: &Stack) -> &Self {
        stack.context.routing.get_or_init(|| Self::read(stack, &stack.context.builds, &NoFiles))
    }
}

/// Reads the proxies of a stack with their files, for its surroundings and for its neighbors.
pub fn read(stack: &Stack, builds: &Builds, disk: &dyn Files) -> DerivedCache {
    DerivedCache::new(Kept::read(stack, builds, disk))
}

/// Like [`read`], for the proxies that run before the deploy in `diff`.
pub fn read_running(
    diff: &Diff,
    stack: &Stack,
    configs: ConfigReader,
    disk: &dyn Files,
) -> DerivedCache {
    let proxies = running::proxies(diff, stack, configs, disk);
    DerivedCache::new(Kept::new(proxies.into_iter().map(Arc::new).collect()))
}

/// Returns the proxies in a result of [`read`].
pub(super) fn cached_proxies(routing: &DerivedCache) -> &[Arc<TraefikProxy>] {
    routing.get::<Kept>().map_or(&[], |it| &it.proxies)
}

/// Returns the Traefik that a service of the stack runs.
pub fn proxy_of<'s>(service: &Named<Service>, stack: &'s Stack) -> Option<&'s TraefikProxy> {
    Kept::of(stack)
        .proxies
        .iter()
        .find(|it| it.service.name.value == service.name.value)
        .map(|it| &**it)
}

/// Returns the paths in their containers of the files that the proxies of a stack load.
pub fn files(stack: &Stack) -> Vec<String> {
    Kept::of(stack).proxies.iter().flat_map(|it| &it.files).cloned().collect()
}

/// Returns the routers, middlewares and services that each Traefik in the swarm gets from a stack.
///
/// A *view* has those of one proxy. There are three kinds: for `deploy.labels`, for a proxy's files alone, and for the
/// labels of containers.
///
/// The result is cached, so the stack's neighbors must be set before the first call.
pub fn traefik_routing_table(stack: &Stack) -> &Table {
    Kept::of(stack).table.get_or_init(|| {
        let members: Vec<_> =
            stack.services.iter().map(|it| LabeledService::of(it, None)).collect();
        let proxies = proxies(&stack.context.routing, stack);
        let views = readers(&proxies).into_iter().map(|it| ProxyView::new(it, &members, stack));
        // The stack's own proxies have no `stack`. One that reads no labels of services still needs a view of its
        // files.
        let file_only =
            proxies.iter().filter(|it| it.stack.is_none() && !it.proxy.may_read_services());
        let file_views = file_only.map(|it| ProxyView::new(Some(it.clone()), &[], stack));

        // Some proxies read the labels of containers. If this stack has its own proxy, another one that is not known to
        // be in the same swarm is more likely an alternative to it.
        let has_own = proxies.iter().any(|it| it.stack.is_none());
        let of_containers = proxies.iter().take(MAX_PROXIES).filter(|it| {
            it.proxy.container_provider().is_some() && (it.is_certainly_in_swarm || !has_own)
        });
        let container_views =
            of_containers.map(|it| ProxyView::of_containers(it.clone(), stack)).collect();
        Table {
            views: views.collect(),
            other_views: file_views.collect(),
            container_views,
            proxies,
        }
    })
}

/// Counts what was not read of the proxies of a stack and of its neighbors. If a change raises this, findings can
/// vanish without a repair.
pub fn unread_parts(stack: &Stack) -> usize {
    let count = |it: &TraefikProxy| {
        it.unread.len() + usize::from(it.is_open) + usize::from(!it.is_complete())
    };
    proxies(&stack.context.routing, stack).iter().map(|it| count(&it.proxy)).sum()
}

/// Returns the faults in the Traefik labels of a stack, and in the options and files of its proxies.
pub(crate) fn faults(stack: &Stack) -> &[TraefikFault] {
    let kept = Kept::of(stack);
    kept.faults.get_or_init(|| {
        let table = traefik_routing_table(stack);
        let mut faults = judge::faults(&table.views, stack);
        faults.extend(kept.proxies.iter().flat_map(|it| &it.faults).cloned());
        // These proxies read no labels of services, so there is nothing to compare, and each is judged alone.
        faults.extend(table.other_views.chunks(1).flat_map(|it| judge::faults(it, stack)));

        // If a proxy also reads a service's `deploy.labels`, its container labels may be meant only for Compose, so
        // their faults are less certain.
        faults.extend(judge::faults(&table.container_views, stack).into_iter().map(|fault| {
            let has_both = table.view_of(&fault.service).is_some_and(|it| it.proxy().is_some());
            fault.only_if(has_both, FaultCertainty::Likely)
        }));
        faults
    })
}

/// Returns the Traefik labels of a service of the stack, unless it has none or turns them off.
pub(crate) fn labels_of<'s>(
    service: &Named<Service>,
    stack: &'s Stack,
) -> Option<&'s TraefikLabels> {
    let entry = traefik_routing_table(stack).views.first()?.entry(&service.name)?;
    let is_on = entry.selection != ProviderSelection::Off && !entry.labels.may_be_off();
    Some(&*entry.labels).filter(|it| is_on && !it.is_empty())
}

/// Returns the options with which a service's program starts, such as `api.insecure=true`. Each is in lowercase, and
/// comes with the flag that sets it. That text is empty for an option from a file or a variable.
///
/// For Traefik 2 and 3, they can come from a file, flags or variables. For other programs, they are the flags.
pub(crate) fn effective_startup_options(
    service: &Named<Service>,
    stack: &Stack,
) -> Vec<(String, Text)> {
    // If neither options nor files of a Traefik were read, as for version 1, its flags are all that is known.
    let Some(proxy) = proxy_of(service, stack)
        .filter(|it| !it.options.children.is_empty() || !it.files.is_empty())
    else {
        return arguments(service).collect();
    };

    let nodes = proxy.options.paths().into_iter();
    // A section that only holds other keys is no option, but an empty one such as `api: {}` turns its feature on.
    let set =
        nodes.filter(|(_, node)| node.value != TraefikValue::None || node.children.is_empty());
    set.map(|(path, node)| as_option(&path, node)).collect()
}

/// Returns `path=value` for a node, and the flag that sets it. That text is empty if no flag does.
fn as_option(path: &str, node: &TraefikNode) -> (String, Text) {
    let value = match node.value {
        TraefikValue::None | TraefikValue::Null => "true".to_owned(),
        _ => node.items().join(","),
    };
    let word = if let TraefikOrigin::Flag(word) = &node.value_at.origin {
        word.to_string()
    } else {
        String::new()
    };
    (format!("{path}={}", value.to_ascii_lowercase()), Spanned::new(word, node.value_at.place))
}

/// Returns every Traefik that might serve a stack: its own, followed by those of the other stacks in its swarm.
///
/// `own` is the cache that [`read`] has filled. It is a parameter so that a comparison can pass the proxies of the
/// earlier stack files. If it is empty, those of `stack` are used.
pub(super) fn proxies(own: &DerivedCache, stack: &Stack) -> Vec<VisibleProxy> {
    let own = own.get::<Kept>().unwrap_or_else(|| Kept::of(stack));
    let own = own.proxies.iter().map(|it| VisibleProxy {
        proxy: Arc::clone(it),
        stack: None,
        is_certainly_in_swarm: true,
    });

    let neighbors = stack.neighborhood();
    // Take one more than the limit, so that `readers` can tell that there are too many.
    let others =
        neighbors.services(proxy_networks::ProxyKind::Traefik).take(MAX_PROXIES + 1).map(|other| {
            let service = &other.service.service;
            let (stack_index, _) = other.order;
            let kept = neighbors.routing(stack_index).and_then(DerivedCache::get::<Kept>);
            let cached_proxy = kept.and_then(|kept| {
                kept.proxies.iter().find(|proxy| proxy.service.name.value == service.name.value)
            });
            // If the neighbor has no cached proxy, read what its service alone shows, without files.
            let proxy = cached_proxy.cloned().unwrap_or_else(|| {
                Arc::new(TraefikProxy::read(
                    service,
                    &Stack::default(),
                    &Builds::default(),
                    &NoFiles,
                ))
            });
            VisibleProxy {
                proxy,
                stack: Some(other.stack.name.clone()),
                // `Named`, the weakest evidence, doesn't make it certain that both stacks run in the same swarm.
                is_certainly_in_swarm: other.tie > SameSwarmEvidence::Named,
            }
        });
    let all: Vec<_> = own.chain(others).collect();
    if all.iter().filter(|it| it.is_certainly_in_swarm).count() > MAX_PROXIES {
        stack.context.exceeded_limits.record(Limit::Proxies);
    }
    all
}

/// Whether a service has more labels, or a proxy more flags or variables, than are read.
fn has_too_many_settings(service: &Service) -> bool {
    let is_over = |count: usize| count > Limit::TraefikSettings.most();
    let has_many_options =
        is_over(service.environment.len()) || is_over(command_line(service).count());
    is_over(service.deploy.as_ref().map_or(0, |it| it.labels.len()))
        || is_over(service.labels.len())
        || (has_many_options && is_traefik(service))
}

/// Returns the proxies that may read the labels of a stack's services, or else one `None`.
pub(super) fn readers(proxies: &[VisibleProxy]) -> Vec<Option<VisibleProxy>> {
    // A stack with its own proxy is more likely an alternative to another than its user.
    let has_own = proxies.iter().any(|it| it.stack.is_none());
    let readers = proxies
        .iter()
        .filter(|it| it.proxy.may_read_services() && (it.is_certainly_in_swarm || !has_own));
    let readers: Vec<_> = readers.cloned().map(Some).collect();
    if (1..=MAX_PROXIES).contains(&readers.len()) { readers } else { vec![None] }
}

/// What the proxies of a swarm make of one stack.
#[derive(Debug)]
pub struct Table {
    proxies: Vec<VisibleProxy>,
    /// One for each proxy that may read the labels of services, or else one without a proxy.
    pub views: Vec<ProxyView>,
    /// One for each proxy of the stack that does not. It has only the files.
    other_views: Vec<ProxyView>,
    /// One for each proxy that reads the labels of containers.
    pub(crate) container_views: Vec<ProxyView>,
}

impl Table {
    /// Returns each Traefik of the stack, and then those of the other stacks.
    pub fn proxies(&self) -> impl Iterator<Item = &TraefikProxy> {
        self.proxies.iter().map(|it| &*it.proxy)
    }

    /// Whether a proxy may read a router in the labels of the containers of a service of the stack.
    pub fn routes_containers_of(&self, service: &str) -> bool {
        let mut entries = self.container_views.iter().filter_map(|it| it.entry(service));
        entries.any(|it| it.selection.may_be_read() && it.labels.router().is_some())
    }

    /// Returns the view of the proxy that a service of the stack runs.
    pub(crate) fn view_from(&self, proxy: &str) -> Option<&ProxyView> {
        let mut own = self.views.iter().chain(&self.other_views).filter(|it| it.has_own_proxy());
        own.find(|view| view.proxy().is_some_and(|own_proxy| own_proxy.service.name.value == proxy))
    }

    /// Returns the view of the first proxy that may read a service of the stack.
    pub(crate) fn view_of(&self, service: &str) -> Option<&ProxyView> {
        self.views
            .iter()
            .find(|view| view.entry(service).is_some_and(|entry| entry.selection.may_be_read()))
    }
}
