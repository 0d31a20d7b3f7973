//! Translates networks, and the names under which services reach each other.

use swarm_plan_core::cluster::BUILT_IN_NETWORKS;
use swarm_plan_core::source::Span;
use swarm_plan_core::yaml::{Node, Value};

use crate::deploy_tools::compose::convert::converter::{ComposeConverter, ConversionTopic};
use crate::deploy_tools::compose::convert::steps::SetupStep;
use crate::deploy_tools::compose::convert::{InvalidProject, nodes};
use crate::deploy_tools::compose::merge::hosts_to_list;
use crate::deploy_tools::compose::variables::fields;
use crate::deploy_tools::tree;

const NEIGHBORS: ConversionTopic = (
    "the service joins the default network instead of Docker's bridge, so it sees the others",
    "give it a network of its own if it must not",
);

const NO_NETWORK: ConversionTopic = (
    "a service cannot do without a network, so it gets an internal one of its own",
    "keep it, and attach no other service to it",
);

const SHARED_MODE: ConversionTopic = (
    "Swarm cannot share the network of a container: the service gets its own, and traffic that went \
     through a VPN leaves directly",
    "call the other service by its name, or run both processes in one container",
);

const EXTERNAL: ConversionTopic = (
    "an external network must exist in the swarm, and one that Compose used is local",
    "remove the local one, and create it with `docker network create --driver overlay --attachable NAME`",
);

const ADDRESS_FAMILY: ConversionTopic = (
    "a stack file cannot choose the IP version, so the network has only IPv4",
    "do without, or create the network yourself and declare it as `external`",
);

const HOST_GATEWAY: ConversionTopic = (
    "whether `host-gateway` works in a service depends on the Engine",
    "test it, or use an IP address",
);

impl ComposeConverter<'_, '_> {
    /// Returns the network aliases that services need to stay reachable, such as `database` for `links: [db:database]`.
    /// Each comes with the span of its service's name, which still identifies the service after a rename.
    pub(super) fn links(&self, services: &Node) -> Vec<(Span, Node)> {
        let mut aliases = Vec::new();
        for service in tree::entries(services) {
            // A service with a dot in its name gets renamed, so its old name becomes an alias.
            if service.key.text.contains('.') {
                aliases.push((service.key.span, nodes::text(&service.key.text, service.key.span)));
            }
            for link in tree::items(service.node.get("links")) {
                if let [name, alias] = fields(link.as_text().unwrap_or_default())[..]
                    && let Some(linked) =
                        services.as_map().and_then(|it| it.entry(&self.expand(name)))
                {
                    aliases.push((linked.key.span, nodes::text(alias, link.span())));
                }
            }
        }
        aliases
    }

    /// Renames the services and networks that have a dot in their name, which the manager refuses.
    pub(super) fn rename_dotted(&mut self, root: &mut Node, services: &mut Node) {
        self.rename_in("services", services);
        let Some(networks) = tree::get_mut(root, &["networks"]) else { return };
        for (old, new) in self.rename_in("networks", networks) {
            let all = tree::entries_mut(services).iter_mut();
            for used in all.filter_map(|it| tree::get_mut(&mut it.node, &["networks"])) {
                if let Value::List(items) = &mut used.value {
                    for item in items.iter_mut().filter(|it| it.as_text() == Some(&old)) {
                        tree::set_text(item, new.clone());
                    }
                }
                for entry in tree::entries_mut(used).iter_mut().filter(|it| it.key.text == old) {
                    entry.key.text.clone_from(&new);
                }
            }
        }
    }

    /// Replaces the dots in the keys of a `section`, such as `services`, with dashes, because Swarm rejects names with
    /// a dot. Returns the old and the new keys.
    fn rename_in(&mut self, section: &str, objects: &mut Node) -> Vec<(String, String)> {
        let mut renamed = Vec::new();
        for index in 0..tree::entries(objects).len() {
            let object = &tree::entries(objects)[index];
            let old = object.key.text.clone();
            let span = object.key.span;
            // A dot does no harm if `name` replaces the key, or if the object is external and so is not created.
            if old.contains('.')
                && object.node.get("name").is_none()
                && !self.is_external(&object.node)
            {
                let new = nodes::free_name(&old.replace('.', "-"), |it| objects.get(it).is_some());
                self.enter(&[section, &new]);
                self.note_translation(
                    "",
                    span,
                    &format!("`{old}` becomes `{new}`, because Swarm rejects names with a dot"),
                );
                tree::entries_mut(objects)[index].key.text.clone_from(&new);
                renamed.push((old, new));
            }
        }
        renamed
    }

    pub(super) fn is_external(&self, object: &Node) -> bool {
        object
            .get("external")
            .is_some_and(|it| it.as_map().is_some() || self.value(Some(it)) == "true")
    }

    /// Translates the networking keys of a Compose service. Fails if it uses a network that `root` does not declare.
    ///
    /// Swarm ignores `links` and `container_name`, so the names that they provide become network aliases. `aliases` has
    /// those that the `links` of other services give to this one.
    pub(super) fn attachments(
        &mut self,
        service: &mut Node,
        mut aliases: Vec<Node>,
        root: &mut Node,
    ) -> Result<(), InvalidProject> {
        for (name, span) in nodes::names(service.get("networks")) {
            let value = self.expand(name);
            if value != "default" && nodes::get(root, &["networks", &value]).is_none() {
                return Err(InvalidProject::at(
                    span,
                    format!("the network `{name}` is not declared"),
                ));
            }
        }

        self.extra_hosts(service);
        if let Some(links) = tree::remove(service, "links") {
            self.note_translation(
                "links",
                links.key.span,
                "`links` become aliases of the linked services",
            );
        }
        if let Some(name) = tree::remove(service, "container_name") {
            self.note_translation(
                "container_name",
                name.key.span,
                "`container_name` becomes an alias",
            );
            aliases.push(name.node);
        }
        // The service's own name, `owner`, needs no alias.
        aliases.retain(|it| it.as_text() != Some(self.owner()) && !self.value(Some(it)).is_empty());

        // This holds for `network_mode: host` and `none`.
        let cannot_have_aliases = self.network_mode(service, root)?;
        if !cannot_have_aliases && !aliases.is_empty() {
            self.add_aliases(service, &aliases);
        }
        Ok(())
    }

    /// Gives a service at least one more name in each of its networks.
    fn add_aliases(&mut self, service: &mut Node, aliases: &[Node]) {
        // Only the long syntax has aliases.
        if service.get("networks").is_none_or(|it| tree::entries(it).is_empty()) {
            self.networks_to_mapping(service, aliases[0].span());
        }

        for network in tree::get_mut(service, &["networks"]).into_iter().flat_map(tree::entries_mut)
        {
            for alias in aliases {
                if !tree::items(network.node.get("aliases")).contains(alias) {
                    nodes::push(&mut network.node, &["aliases"], alias.clone());
                }
            }
        }
    }

    /// Rewrites the list of a service's networks as a mapping, which has `default` if the list is empty.
    fn networks_to_mapping(&mut self, service: &mut Node, span: Span) {
        let listed =
            tree::items(service.get("networks")).iter().filter(|it| it.as_text().is_some());
        let mut names: Vec<_> = listed.map(|it| self.fixed("networks", it)).collect();
        if names.is_empty() {
            names.push("default".to_owned());
        }

        for name in names {
            nodes::set(service, &["networks", &name], nodes::new(Value::Null, span));
        }
    }

    /// Removes `network_mode`, which Swarm ignores. For `host` and `none`, attaches the service to a network that
    /// stands in for the mode, and returns `true`: such a service gets no aliases.
    fn network_mode(
        &mut self,
        service: &mut Node,
        root: &mut Node,
    ) -> Result<bool, InvalidProject> {
        let Some(entry) = tree::remove(service, "network_mode") else { return Ok(false) };
        let mode = self.fixed("network_mode", &entry.node);
        let span = nodes::extent(&entry);
        if !mode.is_empty() && service.get("networks").is_some_and(|it| !nodes::is_blank(it)) {
            return Err(InvalidProject::at(
                span,
                "a service cannot have both `network_mode` and `networks`",
            ));
        }

        let Some((wanted, network)) = self.network_for_mode(&mode, span) else { return Ok(false) };

        // Services can share the declaration of `host`. Each one with `none` needs its own network to stay
        // isolated.
        let is_taken = |name: &str| {
            nodes::get(root, &["networks", name]).is_some_and(|it| mode != "host" || *it != network)
        };
        let name = nodes::free_name(&wanted, is_taken);
        nodes::set(root, &["networks", &name], network);
        nodes::push(service, &["networks"], nodes::text(name, span));
        Ok(true)
    }

    /// Returns the name and the declaration of a network that stands in for a Compose `network_mode`, which Swarm
    /// ignores. Also adds a note about the mode at `span`.
    ///
    /// `host` becomes the external network `host`, and `none` an internal network for this service alone. Any other
    /// mode, such as `service:vpn`, has no stand-in.
    fn network_for_mode(&mut self, mode: &str, span: Span) -> Option<(String, Node)> {
        let yes = || nodes::new(Value::Bool(true), span);
        match mode {
            "host" => {
                let message = "`network_mode` becomes the external network `host`";
                self.note_translation("network_mode", span, message);
                let keys = [("name", nodes::text("host", span)), ("external", yes())];
                Some(("host".to_owned(), nodes::mapping(keys, span)))
            }
            "none" => {
                self.note_decision_needed("network_mode", span, "", NO_NETWORK);
                Some((
                    format!("{}-only", self.owner()),
                    nodes::mapping([("internal", yes())], span),
                ))
            }
            "" => None,
            "bridge" | "default" => {
                self.remark("network_mode", span, NEIGHBORS);
                None
            }
            _ => {
                self.note_decision_needed("network_mode", span, "", SHARED_MODE);
                None
            }
        }
    }

    /// Gives each address of a host in `extra_hosts` its own item, and writes `db=10.0.0.5` as `db:10.0.0.5`. It also
    /// asks the user to review `host-gateway`, which depends on the Engine.
    fn extra_hosts(&mut self, service: &mut Node) {
        let Some(hosts) = tree::get_mut(service, &["extra_hosts"]) else { return };
        if tree::entries(hosts).iter().any(|it| it.node.as_list().is_some()) {
            hosts_to_list(hosts);
            self.note_translation(
                "extra_hosts",
                hosts.span(),
                "each address of a host gets its own item",
            );
        }

        tree::for_each_scalar(hosts, &mut |host| {
            if self.value(Some(host)).ends_with("host-gateway") {
                self.note_decision_needed("extra_hosts", host.span(), "", HOST_GATEWAY);
            }
            if let Some(text) = host.as_text().filter(|it| it.contains('=')) {
                tree::set_text(host, text.replacen('=', ":", 1));
                self.note_translation("extra_hosts", host.span(), "`=` after a host becomes `:`");
            }
        });
    }

    /// Translates the top-level `networks`, and adds steps that create external ones in the swarm.
    pub(super) fn networks(&mut self, root: &mut Node) {
        for entry in tree::get_mut(root, &["networks"]).into_iter().flat_map(tree::entries_mut) {
            self.enter(&["networks", &entry.key.text]);
            let network = &mut entry.node;
            // Assume that an external network that Compose used is local, so a swarm can't use it. `host` works.
            if self.is_external(network) && self.value(network.get("name")) != "host" {
                self.note_decision_needed("external", entry.key.span, "", EXTERNAL);
                let legacy_name = nodes::get(network, &["external", "name"]);
                let name = network
                    .get("name")
                    .or(legacy_name)
                    .and_then(Node::as_text)
                    .unwrap_or(&entry.key.text);
                // The printed command must not reveal a variable's value, and Docker's own networks can't be created.
                if !name.contains('$') && !BUILT_IN_NETWORKS.contains(&name) {
                    self.steps.insert(SetupStep::Network(name.to_owned()));
                }
            }

            self.replace_bridge(network);
            self.address_families(network);
        }
    }

    /// Turns a bridge into an overlay network, without the options that only bridges have.
    fn replace_bridge(&mut self, network: &mut Node) {
        if let Some(driver) = tree::get_mut(network, &["driver"])
            && self.value(Some(driver)) == "bridge"
        {
            self.fixed("driver", driver);
            tree::set_text(driver, "overlay".to_owned());
            self.note_translation("driver", driver.span(), "the driver `bridge` becomes `overlay`");
        }

        if let Some(options) = tree::get_mut(network, &["driver_opts"]) {
            tree::retain(options, |option| {
                let is_of_bridge = option.key.text.starts_with("com.docker.network.bridge.");
                if is_of_bridge {
                    self.note_translation(
                        "driver_opts",
                        option.key.span,
                        "an option of bridges is removed",
                    );
                }
                !is_of_bridge
            });
            if nodes::is_blank(options) {
                tree::remove(network, "driver_opts");
            }
        }
    }

    /// Removes `enable_ipv4`, `enable_ipv6` and the IPv6 subnets from a network, because a stack file can't choose the
    /// IP version. The user must review that, unless the key had its default.
    fn address_families(&mut self, network: &mut Node) {
        for (key, default) in [("enable_ipv4", "true"), ("enable_ipv6", "false")] {
            let Some(entry) = tree::remove(network, key) else { continue };
            if self.value(Some(&entry.node)) == default {
                self.note_translation(
                    key,
                    entry.key.span,
                    &format!("`{key}` is removed, because it is the default"),
                );
            } else {
                self.note_decision_needed(key, nodes::extent(&entry), "", ADDRESS_FAMILY);
            }
        }

        let Some(ipam) = tree::get_mut(network, &["ipam"]) else { return };
        let pools = tree::items(ipam.get("config")).iter().cloned();
        let (ipv6_pools, kept): (Vec<_>, Vec<_>) =
            pools.partition(|it| self.value(it.get("subnet")).contains(':'));
        for pool in ipv6_pools {
            self.note_decision_needed("ipam", pool.span(), "", ADDRESS_FAMILY);
        }
        nodes::set_items(ipam, "config", kept);
    }
}
