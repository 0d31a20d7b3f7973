//! Finds the checks that would matter for a deploy, but need an input that is unknown.
//!
//! Each is a *gap*, which reports list under "Not checked".

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use rustc_hash::FxHashSet;
use swarm_plan_core::cluster::{BUILT_IN_NETWORKS, Cluster};
use swarm_plan_core::image::build::may_equal;
use swarm_plan_core::source::{Named, Sources, Unreadable};
use swarm_plan_core::stack::model::{FileObject, FileReference, is_true, text};
use swarm_plan_core::stack::{Object, Service, Stack, placeholder};
use swarm_plan_core::swarm::validate::CONFIG_LIMIT;
use swarm_plan_core::value::namespace::Namespace;
use swarm_plan_lint::analysis::gaps::{Gap, GapKind, GapWeight, Gaps};
use swarm_plan_lint::behavior::calls;
use swarm_plan_lint::behavior::constraints::parsed_constraints;
use swarm_plan_lint::behavior::message_format::unreadable;
use swarm_plan_lint::behavior::traefik;
use swarm_plan_lint::rules::inventory::required_port_closed;
use swarm_plan_lint::rules::shared::engines;

use crate::deploy::lookups;
use crate::deploy::{DeployInputs, InventoryChoice, relativize_path};
use crate::repository::discovery::SkippedInventory;

impl DeployInputs {
    /// Returns the checks that cannot be made for a stack that was loaded from `sources`.
    /// `knows_nodes` is whether the caller has nodes to place tasks on.
    pub fn gaps(&self, stack: &Stack, sources: &Sources, knows_nodes: bool) -> Gaps {
        let mut gaps = Gaps::default();
        self.add_external_objects(stack, &mut gaps);
        self.add_unknown_nodes(stack, knows_nodes, &mut gaps);
        self.add_shared_inventory(stack, &mut gaps);
        gaps.add(
            GapKind::NodeSizes,
            self.cluster.iter().flat_map(|it| nodes_without_size(stack, it)),
        );
        self.add_unread_images(stack, sources, &mut gaps);
        self.add_unread_files(stack, sources, &mut gaps);
        self.add_unread_routing(stack, knows_nodes, &mut gaps);
        self.add_unknown_variables(stack, &mut gaps);
        self.add_cuts(stack, sources, &mut gaps);
        gaps.add(GapKind::NewerEngine, engines::beyond_tables(stack).map(|it| it.to_string()));
        self.add_guessed_name(stack, sources, &mut gaps);
        gaps
    }

    /// Adds an entry under "Not checked" if the name of the stack is only a guess. It prefixes the names of the stack's
    /// objects, as in `shop_web`, so a wrong guess can hide a problem.
    fn add_guessed_name(&self, stack: &Stack, sources: &Sources, gaps: &mut Gaps) {
        // A name that comes from a path can make a service's name too long. That is listed even if all inputs count as
        // known, in which case `unknown.name` is not set.
        if stack.unknown.is_name_inferred && has_overlong_name(stack, &self.name) {
            gaps.add(GapKind::StackName, [Gap::from(&self.name)]);
        } else if stack.unknown.name {
            let knows_services = self.cluster.as_ref().is_some_and(|it| it.services.is_some());
            // The guess is unlikely to hide a failure if no running services are matched by name, and the files don't
            // depend on the name.
            let is_minor = !knows_services && !depends_on_name(stack, sources);
            let weight = if is_minor { GapWeight::Minor } else { GapWeight::Usual };
            gaps.add(GapKind::StackName, [Gap { weight, ..Gap::from(&self.name) }]);
        }
    }

    /// Adds the limits that the rules have run into. The gaps name the stack by its first file.
    fn add_cuts(&self, stack: &Stack, sources: &Sources, gaps: &mut Gaps) {
        let Some(first) = self.files.first() else { return };
        let gap = |limit| Gap::beyond(limit, self.shown_path((&sources.get(*first).name).into()));
        gaps.add(GapKind::UnreadParts, stack.context.exceeded_limits.all().into_iter().map(gap));
    }

    /// Adds to `gaps`, which reports list under "Not checked", what cannot be verified for lack of facts about the
    /// nodes. `knows_nodes` is whether the caller has nodes to place tasks on.
    fn add_unknown_nodes(&self, stack: &Stack, knows_nodes: bool, gaps: &mut Gaps) {
        if !knows_nodes {
            let services = stack.services.iter().filter(|it| has_placement_needs(it));
            gaps.add(
                GapKind::Placement,
                services.map(|it| Namespace(&self.name).qualify(&it.name.value)),
            );
        }

        // If the inventory is the output of `docker node ls`, it has no labels or platforms to test constraints on.
        let constraints =
            stack.services.iter().flat_map(parsed_constraints).map(|it| it.constraint);
        let untested = constraints.filter(|it| self.deploy.swarm.inventory.omits(&it.key));
        gaps.add(GapKind::NodeLabels, untested.map(|it| it.key_part.text.clone()));

        // A file with the name of an inventory may have been skipped, for example because it belongs to another tool.
        if self.cluster.is_none() {
            let skipped = self.deploy.swarm.skipped_nodes.as_ref();
            gaps.add(GapKind::UnreadParts, skipped.and_then(skipped_inventory));
        }
    }

    /// Adds an entry under "Not checked" if the stack relies on an inventory that several swarms share. Staging and
    /// production can have different secrets and node labels, so one `nodes.yml` may be wrong for either.
    fn add_shared_inventory(&self, stack: &Stack, gaps: &mut Gaps) {
        let InventoryChoice::SharedBySwarms(inventory) = &self.deploy.swarm.inventory_choice else {
            return;
        };

        let has_external =
            |objects: &[Named<FileObject>]| objects.iter().any(|it| is_true(&it.external));
        let mut constraints = stack.services.iter().flat_map(parsed_constraints);
        // External objects are only looked up if the inventory lists that kind. Constraints such as
        // `node.labels.disk == ssd` are tested against its labels.
        let relies_on_it = (self.existing.secrets.is_some() && has_external(&stack.secrets))
            || (self.existing.configs.is_some() && has_external(&stack.configs))
            || (self.existing.networks.is_some()
                && stack.networks.iter().any(|it| is_true(&it.external)))
            || constraints.any(|it| it.constraint.key_part.text.contains(".labels."));
        gaps.add(
            GapKind::SharedInventory,
            relies_on_it.then(|| self.shown_path(inventory.clone())),
        );
    }

    /// Adds an entry under "Not checked" if `required-port-closed` is on, but cannot run because no node describes its
    /// `firewall`.
    pub(super) fn add_unknown_firewalls(&self, gaps: &mut Gaps) {
        let rule = &required_port_closed::RULE;
        let levels = &self.deploy.options.levels;
        let mut nodes = self.cluster.iter().flat_map(|it| &it.nodes);
        if levels.disables(rule) || nodes.any(|it| it.firewall.is_some()) {
            return;
        }

        // The entry names the inventory, where the user can describe the firewalls. Unless `--select` asks for the
        // rule, the entry is minor, and is left out if there is no inventory.
        match &self.deploy.swarm.nodes {
            Some(inventory) => {
                let weight =
                    if levels.is_selected(rule) { GapWeight::Usual } else { GapWeight::Minor };
                let gap = Gap { weight, ..Gap::from(self.shown_path(inventory.clone())) };
                gaps.add(GapKind::RequiredPorts, [gap]);
            }
            None if levels.is_selected(rule) => gaps.add(GapKind::RequiredPorts, [rule.id]),
            None => {}
        }
    }

    /// Adds the images that were not looked up, or whose lookup failed.
    fn add_unread_images(&self, stack: &Stack, sources: &Sources, gaps: &mut Gaps) {
        if self.deploy.options.images.is_none() {
            let unread = stack.services.iter().filter(|it| stack.images.facts(it).is_none());
            gaps.add(GapKind::Images, unread.filter_map(|it| lookups::written_image(it, sources)));
        }
        gaps.add(GapKind::ImageLookups, lookups::failures(stack, sources));
    }

    /// Adds a gap for each file that only the deploy has, or that is changed before Docker gets it.
    fn add_unread_files(&self, stack: &Stack, sources: &Sources, gaps: &mut Gaps) {
        // We see only a part of the stack, for example because the deploy merges in a generated file. The gap
        // names the stack by its first file.
        if stack.unknown.partial.is_some() {
            gaps.add(GapKind::PartialStack, self.files.first().map(|id| &sources.get(*id).name));
        }

        if stack.unknown.is_template {
            let files = self.files.iter().map(|id| (*id, sources.get(*id)));
            // Of several stack files, only those with a placeholder such as `{{ tag }}` are named.
            let placeholders = &stack.unknown.substitution_markers;
            let templates = files.filter(|(_, file)| {
                placeholders.iter().any(|placeholder| file.text.contains(placeholder))
            });
            // Ansible renders no file for a stack that is written in its playbook.
            let inline = self.deploy.source.method.inline.as_ref();
            let playbook = inline.and_then(|it| it.find_playbook(&self.files, sources));
            let unread = templates.map(|(id, file)| {
                let remedy = (playbook != Some(id)).then_some("check the rendered file with -c");
                Gap::new(file.name.clone(), Gap::UNKNOWN_PLACEHOLDERS, remedy)
            });
            gaps.add(GapKind::UnreadParts, unread);
        }

        // The settings name a program that edits the stack files before the deploy.
        if let Some(program) = &self.deploy.source.rendering.rewritten_by {
            let subject = format!("what {program} changes");
            let cause = "swarm-plan does not run it";
            let remedy = Some("check its result with -c");
            gaps.add(GapKind::UnreadParts, [Gap::new(subject, cause, remedy)]);
        }

        // The stack refers to these files, as with `env_file`, but they exist only where it is deployed.
        gaps.add(GapKind::Files, stack.files_elsewhere.iter().map(|path| self.absent_file(path)));
    }

    /// Returns the gap for a file that only the deploy can read. One that git-crypt has locked is not missing.
    fn absent_file(&self, path: &str) -> Gap {
        let name = self.shown_path(path.into());
        let content = self.disk.0.read_hint(Path::new(path));
        if content.is_err_and(|it| Unreadable::from(&it).is_locked()) {
            Gap::new(name, Unreadable::LOCKED, None)
        } else {
            name.into()
        }
    }

    /// Adds gaps for the traffic that we could not trace: Traefik routes, and calls from one service to another.
    fn add_unread_routing(&self, stack: &Stack, knows_nodes: bool, gaps: &mut Gaps) {
        // Traefik loads a configuration file that we do not have, so the routes in it are unknown.
        let proxies = stack.services.iter().filter_map(|service| traefik::proxy_of(service, stack));
        // A stack that was exported from the swarm has none of its files, even if the repository does.
        let cause = match self.deploy.source.exported {
            Some(_) => "only the running services were read",
            None => Gap::FILE_NOT_FOUND,
        };
        let missing_files = proxies.flat_map(|proxy| &proxy.unread).map(|path| {
            let subject = self.shown_path(format!("Traefik's {path}").into());
            Gap::new(subject, cause, None)
        });
        gaps.add(GapKind::UnreadParts, missing_files);

        // Routers under `labels`, unlike those under `deploy.labels`, are read from each container by Traefik's Docker
        // provider. We check such routes only in part.
        let with_container_labels =
            stack.services.iter().filter(|service| !service.labels.is_empty());
        let routed = with_container_labels.filter(|service| {
            traefik::traefik_routing_table(stack).routes_containers_of(&service.name)
        });
        let partly_checked_routes = routed.map(|service| {
            let subject = format!("Traefik's routes to the containers of {}", service.name.value);
            let unchecked_parts = if knows_nodes {
                "their network and port, and conflicts with other stacks are not checked"
            } else {
                "their node, network and port, and conflicts with other stacks are not checked"
            };
            Gap::new(subject, unchecked_parts, None)
        });
        gaps.add(GapKind::UnreadParts, partly_checked_routes);

        // A line that we do not understand in a file such as `nginx.conf` might call another service.
        // A config that is too large for Docker has a finding instead.
        let is_too_large = |path: &Path| {
            self.tree().size(path).is_ok_and(|size| size > CONFIG_LIMIT as u64)
                && self.object_files(stack).contains(path)
        };
        let unparsed_config_lines = calls::config::given_up(stack)
            .into_iter()
            .filter(|(path, _)| !is_too_large(Path::new(path)));
        gaps.add(
            GapKind::ConfigCalls,
            unparsed_config_lines
                .map(|(path, line)| format!("{}:{line}", self.shown_path(path.into()))),
        );
    }

    /// Adds the variables whose values are unknown, and the lines of env files that may set some.
    fn add_unknown_variables(&self, stack: &Stack, gaps: &mut Gaps) {
        if !stack.variables.is_empty() {
            gaps.add(GapKind::UnreadParts, self.given_up.iter().cloned());
        }

        // Listing a variable under `given` says that its value is not meant to be checked.
        let listed = self.deploy.options.settings.iter().flat_map(|it| &it.settings.given);
        let names = stack.unknown_uses().map(|it| &it.name);
        let (given, others): (Vec<_>, Vec<_>) =
            names.partition(|name| listed.clone().any(|it| it.value == **name));
        gaps.add(GapKind::Variables, others);
        if self.deploy.options.strict {
            gaps.add(GapKind::UnsetGiven, given);
        }
    }

    /// Returns a path as the user sees it. It may come from a variable, so secrets in it are masked.
    pub fn shown_path(&self, path: PathBuf) -> String {
        let credentials = self.environment.credentials().iter();
        credentials
            .fold(relativize_path(path).display().to_string(), |text, it| text.replace(it, "***"))
    }

    /// Adds a gap for each external network, secret and config whose existence we cannot verify, because the swarm's
    /// list of such objects is unknown (`None` in `self.existing`).
    fn add_external_objects(&self, stack: &Stack, gaps: &mut Gaps) {
        // An object exists if the script or a stack that is deployed earlier creates it. Without `name:`, an external
        // object is named by its key.
        let scripted = &self.deploy.source.method.created_objects;
        let may_be_missing = |object: Object, key: &str, name: &str| {
            let name = if name.is_empty() { key } else { name };
            !self.deploy.swarm.created_earlier.contains(name)
                && !scripted.contains(&(object, name.to_owned()))
                && is_used(object, key, stack)
        };

        if self.existing.networks.is_none() {
            let unverified = stack.networks.iter().filter(|network| {
                let key = network.name.value.as_str();
                let name = text(network.value.name.as_ref());
                // Every node has `host`, `bridge` and `none`.
                let is_predefined =
                    BUILT_IN_NETWORKS.iter().any(|predefined| [key, name].contains(predefined));
                is_true(&network.external)
                    && !is_predefined
                    && may_be_missing(Object::Network, key, name)
            });
            gaps.add(GapKind::ExternalNetworks, unverified.map(|network| &network.name.value));
        }

        for (kind, object, names_in_swarm, declared) in [
            (GapKind::ExternalSecrets, Object::Secret, &self.existing.secrets, &stack.secrets),
            (GapKind::ExternalConfigs, Object::Config, &self.existing.configs, &stack.configs),
        ] {
            let is_unverified = |it: &&Named<FileObject>| {
                is_true(&it.external)
                    && may_be_missing(object, &it.name.value, text(it.value.name.as_ref()))
            };
            if names_in_swarm.is_none() {
                gaps.add(kind, declared.iter().filter(is_unverified).map(|it| &it.name.value));
            }
        }
    }
}

/// Whether a service may use the network, secret or config with this key. Docker looks up no other external object.
fn is_used(object: Object, key: &str, stack: &Stack) -> bool {
    let may_be_key = |name: &str| may_equal(&placeholder::replace(name, "*"), key);
    let may_name_it = |it: &FileReference| may_be_key(text(it.source.as_ref()));
    stack.services.iter().any(|service| match object {
        Object::Secret => service.secrets.iter().any(may_name_it),
        Object::Config => service.configs.iter().any(may_name_it),
        Object::Network | Object::Volume => service.network_keys().any(may_be_key),
    })
}

/// Whether a service's full name exceeds Docker's limit if the stack really has this name.
fn has_overlong_name(stack: &Stack, stack_name: &str) -> bool {
    const MAX_LENGTH: usize = 63;
    stack.services.iter().any(|it| stack_name.len() + "_".len() + it.name.len() > MAX_LENGTH)
}

/// The longest key that leaves room for any usual name of a stack within the 63 characters of a full name.
const SHORT_KEY: usize = 40;

/// Whether a wrong guess about the name of a stack could hide a problem. That is so if its files may spell out a full
/// name such as `shop_db`, or if a key is so long that the full name might exceed Docker's 63 characters.
fn depends_on_name(stack: &Stack, sources: &Sources) -> bool {
    let keys =
        stack.services.iter().map(|it| &it.name).chain(stack.networks.iter().map(|it| &it.name));
    let keys: FxHashSet<&str> = keys.map(|it| it.as_str()).chain(["default"]).collect();
    // The stack's name is unknown, so any `_` that is followed by a key may be part of a full name.
    let starts_with_key = |rest: &str| {
        let word = rest
            .bytes()
            .take(SHORT_KEY + 1)
            .take_while(|it| it.is_ascii_alphanumeric() || b"-_".contains(it));
        keys.contains(&rest[..word.count()])
    };

    let mut texts = stack.files.iter().map(|it| &sources.get(it.source).text);
    keys.iter().any(|it| it.len() > SHORT_KEY)
        || texts.any(|text| {
            memchr::memchr_iter(b'_', text.as_bytes()).any(|at| starts_with_key(&text[at + 1..]))
        })
}

/// Whether a task of the service may find no node although the swarm has one.
fn has_placement_needs(service: &Service) -> bool {
    let restricts_nodes = service.deploy.as_ref().is_some_and(|deploy| {
        !deploy.placement.constraints.is_empty()
            || deploy.placement.max_replicas_per_node.is_some()
            || deploy.resources.reservations.is_some()
    });
    restricts_nodes || service.ports.iter().any(|port| text(port.mode.as_ref()) == "host")
}

/// Returns the nodes on which a service would reserve CPUs or memory that the inventory does not give. The simulation
/// lets anything fit there.
pub fn nodes_without_size(stack: &Stack, cluster: &Cluster) -> BTreeSet<String> {
    let mut names = BTreeSet::new();
    let incomplete_count = cluster
        .nodes
        .iter()
        .filter(|it| it.nano_cpus.is_none() || it.memory_bytes.is_none())
        .count();
    for service in &stack.services {
        let reserves_cpus = !service.cpu_reservation().is_absent();
        let reserves_memory = !service.memory_reservation().is_absent();
        // Matching the constraints is needless once all nodes without a size are listed.
        if names.len() < incomplete_count && (reserves_cpus || reserves_memory) {
            let nodes =
                swarm_plan_lint::rules::nodes_matching_constraints(service, cluster).into_iter();
            let unknown = nodes.filter(|it| {
                (reserves_cpus && it.nano_cpus.is_none())
                    || (reserves_memory && it.memory_bytes.is_none())
            });
            names.extend(unknown.map(|it| it.name.value.clone()));
        }
    }
    names
}

/// Returns the gap for a file that has the name of an inventory, unless it only has assumed nodes.
fn skipped_inventory(skipped: &SkippedInventory) -> Option<Gap> {
    let (path, cause) = match skipped {
        SkippedInventory::Assumed(_) => return None,
        SkippedInventory::Foreign(path) => (path, "skipped as another tool's file".to_owned()),
        SkippedInventory::Unreadable(path, reason) => (path, format!("it {}", unreadable(reason))),
    };
    Some(Gap::new(path.display().to_string(), &cause, Some("see `swarm-plan nodes check`")))
}
