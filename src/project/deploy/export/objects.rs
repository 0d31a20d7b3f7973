//! Declares the networks, volumes, secrets and configs that the exported services use.

use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;

use serde_json::Value;
use swarm_plan_core::cluster::running::{DeployedState, belongs_to_stack};
use swarm_plan_core::cluster::subnet::Subnet;
use swarm_plan_core::secret::Context;
use swarm_plan_core::swarm::convert::NAMESPACE_LABEL;
use swarm_plan_core::swarm::spec::{IpamConfig, Map, NetworkSpec, VolumeOptions};
use swarm_plan_core::value::namespace::Namespace;
use swarm_plan_core::yaml::emit::Item;

use crate::deploy::export::value::{SparseMapping, literal};
use crate::deploy::export::variables::ExtractedVariables;

/// The option that the Engine adds to every overlay network.
const VXLAN_OPTION: &str = "com.docker.network.driver.overlay.vxlanid_list";

/// The subnets that Swarm assigns to networks that do not specify one.
pub(super) struct DefaultAddressPool {
    ranges: Vec<Subnet>,
    /// The prefix length of each assigned subnet.
    prefix: u64,
}

impl DefaultAddressPool {
    /// Reads the pool from the response to `GET /info`, or uses Docker's default.
    pub(super) fn from_info(info: &Value) -> Self {
        let cluster = &info["Swarm"]["Cluster"];
        let listed = cluster["DefaultAddrPool"].as_array().into_iter().flatten();
        let mut ranges: Vec<Subnet> = listed.filter_map(|it| Subnet::read(it.as_str()?)).collect();
        if ranges.is_empty() {
            ranges.extend(Subnet::read("10.0.0.0/8"));
        }
        Self { ranges, prefix: cluster["SubnetSize"].as_u64().filter(|it| *it > 0).unwrap_or(24) }
    }

    /// Whether Swarm has presumably chosen this subnet. The API does not record who did.
    fn has_assigned(&self, config: &IpamConfig) -> bool {
        let subnet = Subnet::read(&config.subnet);
        !config.gateway.is_empty()
            && config.subnet.ends_with(&format!("/{}", self.prefix))
            && subnet.is_some_and(|subnet| self.ranges.iter().any(|it| it.overlaps(subnet)))
    }
}

/// Hands out the distinct keys of one section.
#[derive(Default)]
pub(super) struct KeyAllocator(BTreeSet<String>);

impl KeyAllocator {
    /// Returns a valid, unused key that is as close to `name` as possible.
    pub(super) fn allocate(&mut self, name: &str) -> String {
        let is_valid = |c: char| c.is_ascii_alphanumeric() || "._-".contains(c);
        let words: Vec<&str> = name.split(|c| !is_valid(c)).filter(|it| !it.is_empty()).collect();
        let base = if words.is_empty() { "unnamed".to_owned() } else { words.join("_") };
        let mut key = base.clone();
        let mut number = 1;
        while !self.0.insert(key.clone()) {
            number += 1;
            key = format!("{base}_{number}");
        }
        key
    }
}

/// One top-level section, such as `networks`.
#[derive(Default)]
struct Section {
    keys: KeyAllocator,
    /// The keys and definitions for each name in the swarm. Services can define a volume differently.
    declared: BTreeMap<String, Vec<(String, Option<Item>)>>,
}

impl Section {
    /// Returns the key of an object, and declares it if it is new. Without a definition, it is external.
    fn declare(&mut self, stack: &str, name: &str, definition: Option<Item>) -> String {
        let known = self.declared.entry(name.to_owned()).or_default();
        if let Some((key, _)) = known.iter().find(|(_, it)| *it == definition) {
            return key.clone();
        }
        let short = Namespace(stack).key_of(name);
        let key = self.keys.allocate(short.unwrap_or(name).trim_start_matches('.'));
        known.push((key.clone(), definition));
        key
    }

    /// Returns the entries of this top-level section, such as `networks`, sorted by key. An object without a definition
    /// gets `external: true`.
    fn into_entries(self, stack: &str) -> Vec<(String, Item)> {
        let mut entries = Vec::new();
        for (name, definitions) in self.declared {
            for (key, definition) in definitions {
                // In the stack `shop`, the key `data` gives the name `shop_data`, or just `data` if the object is
                // external. Only another name needs `name:`.
                let (implied_name, rest) = match definition {
                    Some(Item::Map(rest)) => (Namespace(stack).qualify(&key), rest),
                    _ => (key.clone(), vec![("external".to_owned(), Item::Bool(true))]),
                };
                let name = (name != implied_name).then(|| ("name".to_owned(), literal(&name)));
                entries.push((key, Item::Map(name.into_iter().chain(rest).collect())));
            }
        }
        entries.sort_by(|(a, _), (b, _)| a.cmp(b));
        entries
    }
}

/// The two kinds of files that Swarm stores.
#[derive(Clone, Copy)]
pub(super) enum FileKind {
    Secret,
    Config,
}

/// The objects of one stack file. Each method declares an object and returns its key.
pub(super) struct ExportedObjects<'a> {
    stack: &'a str,
    running: &'a DeployedState,
    pool: &'a DefaultAddressPool,
    config_files: &'a BTreeMap<String, PathBuf>,
    networks: Section,
    volumes: Section,
    secrets: Section,
    configs: Section,
}

impl<'a> ExportedObjects<'a> {
    pub(super) fn new(
        stack: &'a str,
        running: &'a DeployedState,
        pool: &'a DefaultAddressPool,
        config_files: &'a BTreeMap<String, PathBuf>,
    ) -> Self {
        let [networks, volumes, secrets, configs] = std::array::from_fn(|_| Section::default());
        Self { stack, running, pool, config_files, networks, volumes, secrets, configs }
    }

    /// Declares a network. It is external unless it belongs to the stack.
    pub(super) fn network(&mut self, name: &str, variables: &mut ExtractedVariables) -> String {
        let spec = self.running.networks.get(name).map(|it| &it.spec);
        let own = spec.filter(|it| belongs_to_stack(&it.labels, self.stack));
        let definition = own.map(|it| self.network_definition(it, variables));
        self.networks.declare(self.stack, name, definition)
    }

    /// Declares the volume of a mount in the top-level `volumes`, and returns its key. It is external unless the
    /// `options` of the mount say how to create it.
    pub(super) fn volume(
        &mut self,
        name: &str,
        options: Option<&VolumeOptions>,
        variables: &mut ExtractedVariables,
    ) -> String {
        // Docker gives a label to each volume that a stack defines. An external one has neither labels nor a driver.
        let options = options.filter(|it| !it.labels.is_empty() || it.driver_config.is_some());
        let definition = options.map(|options| {
            let mut volume = SparseMapping::default();
            if let Some(driver) = &options.driver_config {
                volume.text("driver", &driver.name, "");
                // Without a driver's name, even an empty `driver_opts` is needed for Docker to send a driver config.
                if driver.name.is_empty() || !driver.options.is_empty() {
                    volume.insert("driver_opts", variables.map(&driver.options, Context::Option));
                }
            }
            volume.add("labels", variables.map(&own_labels(&options.labels), Context::Label));
            volume.into_item()
        });
        self.volumes.declare(self.stack, name, definition)
    }

    /// Declares a secret or a config. It is external unless a file has its content.
    pub(super) fn file(&mut self, kind: FileKind, name: &str) -> String {
        let (section, path) = match kind {
            FileKind::Secret => (&mut self.secrets, None),
            FileKind::Config => (&mut self.configs, self.config_files.get(name)),
        };
        let definition =
            path.map(|it| Item::Map(vec![("file".to_owned(), literal(&it.to_string_lossy()))]));
        section.declare(self.stack, name, definition)
    }

    /// Returns the top-level sections that are not empty.
    pub(super) fn into_sections(self) -> Vec<(String, Item)> {
        let mut networks = self.networks.into_entries(self.stack);
        networks.retain(|(key, item)| key != "default" || *item != Item::Map(Vec::new()));
        let sections = [
            ("networks", networks),
            ("volumes", self.volumes.into_entries(self.stack)),
            ("secrets", self.secrets.into_entries(self.stack)),
            ("configs", self.configs.into_entries(self.stack)),
        ];
        let filled = sections.into_iter().filter(|(_, entries)| !entries.is_empty());
        filled.map(|(name, entries)| (name.to_owned(), Item::Map(entries))).collect()
    }

    /// Converts a running network to its definition in the top-level `networks`, without the default values.
    fn network_definition(&self, spec: &NetworkSpec, variables: &mut ExtractedVariables) -> Item {
        let mut options = spec.options.clone().unwrap_or_default();
        // The Engine adds this option to every overlay network.
        options.remove(VXLAN_OPTION);

        let mut network = SparseMapping::default();
        network.text("driver", &spec.driver, "overlay");
        network.add("driver_opts", variables.map(&options, Context::Option));
        network.add("attachable", Item::Bool(spec.attachable));
        network.add("internal", Item::Bool(spec.internal));

        if let Some(settings) = &spec.ipam {
            // A subnet that Swarm seems to have assigned from its default pool is left for Swarm to choose.
            let chosen = settings.config.iter().flatten().filter(|it| !self.pool.has_assigned(it));
            let subnets =
                chosen.map(|it| Item::Map(vec![("subnet".to_owned(), literal(&it.subnet))]));
            let mut ipam = SparseMapping::default();
            ipam.text("driver", &settings.driver, "default");
            ipam.add("config", Item::List(subnets.collect()));
            network.add("ipam", ipam.into_item());
        }

        network.add("labels", variables.map(&own_labels(&spec.labels), Context::Label));
        network.into_item()
    }
}

/// Returns the labels without the one that Docker adds to everything in a stack.
pub(super) fn own_labels(labels: &Map) -> Map {
    let mut labels = labels.clone();
    labels.remove(NAMESPACE_LABEL);
    labels
}
