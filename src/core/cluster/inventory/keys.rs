//! The keys of an inventory. Both the reader and the JSON schema use this table.

use crate::cluster::inventory::task::MAX_COUNT;
use crate::cluster::{Availability, NodeStatus, TaskState};
use crate::value::keyword::ServiceMode;

/// A key, with the type of its value and its description.
pub(super) struct InventoryKey {
    pub(super) name: &'static str,
    pub(super) shape: InventoryShape,
    pub(super) doc: &'static str,
}

/// The type of a value.
pub(super) enum InventoryShape {
    Text,
    /// A string, or a number or boolean that stands for its spelling.
    Scalar,
    Flag,
    /// An integer in an inclusive range.
    Number(u64, u64),
    /// A number of CPUs.
    Cpus,
    /// A size such as `8GiB`, or a number of bytes.
    Memory,
    Word(&'static [&'static str]),
    Texts,
    /// A mapping from user-defined names to strings, or a list of `name=value`.
    Labels,
    /// A mapping from resource kinds to a count or a list of names.
    Generic,
    /// A list of `Labels`, used for the topologies of a volume.
    ListOfLabels,
    Record(&'static [InventoryKey]),
    List(&'static [InventoryKey]),
    /// A mapping from names to nodes, or a list of nodes.
    Nodes,
    /// A record with [`FIREWALL`], or only its `Rules`.
    Firewall,
    /// A list of ports, and of records with [`ALLOW`].
    Rules,
    /// A list of ports.
    Ports,
    /// A mapping from user-defined names to records, or a list of names.
    MapOrTexts(&'static [InventoryKey]),
    /// A mapping from user-defined names to records, or services in the format of the Engine API.
    Services(&'static [InventoryKey]),
}

const fn key(name: &'static str, shape: InventoryShape, doc: &'static str) -> InventoryKey {
    InventoryKey { name, shape, doc }
}

const PORT: InventoryShape = InventoryShape::Number(1, 65535);
const MTU: InventoryShape = InventoryShape::Number(68, 65535);
const COUNT: InventoryShape = InventoryShape::Number(0, i64::MAX as u64);

/// The top-level keys.
pub(super) static ROOT: [InventoryKey; 12] = [
    key("cluster", InventoryShape::Record(&CLUSTER), "Settings of the whole swarm."),
    key("defaults", InventoryShape::Record(&DEFAULTS), "Default values for all nodes."),
    key("nodes", InventoryShape::Nodes, "The nodes of the swarm, each with a name of your choice."),
    key("managers", InventoryShape::Nodes, "Like `nodes`, for nodes that are managers."),
    key("workers", InventoryShape::Nodes, "Like `nodes`, for nodes that are workers."),
    key(
        "shared-paths",
        InventoryShape::Texts,
        "The absolute directories that all nodes mount from the same storage, such as a NAS.",
    ),
    key(
        "secrets",
        InventoryShape::Texts,
        "The names of the existing secrets. If missing, they are unknown.",
    ),
    key(
        "configs",
        InventoryShape::Texts,
        "The names of the existing configs. If missing, they are unknown.",
    ),
    key(
        "volumes",
        InventoryShape::MapOrTexts(&VOLUME),
        "The existing cluster volumes (CSI). If missing, they are unknown.",
    ),
    key(
        "networks",
        InventoryShape::MapOrTexts(&NETWORK),
        "The existing networks, by name. If missing, they are unknown.",
    ),
    key(
        "services",
        InventoryShape::Services(&SERVICE),
        "The running services, in the format of the Engine API or in a short form. If missing, \
         they are unknown.",
    ),
    key("tasks", InventoryShape::List(&TASK), "The running tasks. If missing, they are unknown."),
];

pub(super) static CLUSTER: [InventoryKey; 3] = [
    key("data_path_port", PORT, "The UDP port for overlay networks between nodes (default: 4789)."),
    key(
        "default_addr_pool",
        InventoryShape::Texts,
        "The address pools for the subnets of overlay networks (default: 10.0.0.0/8).",
    ),
    key(
        "subnet_size",
        InventoryShape::Number(1, 32),
        "The prefix length of these subnets (default: 24).",
    ),
];

pub(super) static DEFAULTS: [InventoryKey; 4] = [
    key("os", InventoryShape::Text, "The operating system, as Docker reports it (default: linux)."),
    key("arch", InventoryShape::Text, "The architecture, as Docker reports it (default: x86_64)."),
    key("mtu", MTU, "The MTU of the network between the nodes."),
    key("firewall", InventoryShape::Firewall, "The firewall of each node that has no `firewall`."),
];

pub(super) static NODE: [InventoryKey; 24] = [
    key("id", InventoryShape::Text, "The ID of the node (default: its name)."),
    key("hostname", InventoryShape::Text, "The host name of the node (default: its name)."),
    key(
        "role",
        InventoryShape::Word(&["worker", "manager"]),
        "The role of the node (default: worker).",
    ),
    key(
        "availability",
        InventoryShape::Word(&Availability::WORDS),
        "Whether the node accepts new tasks (default: active).",
    ),
    key(
        "state",
        InventoryShape::Word(&NodeStatus::WORDS),
        "Whether the managers can reach the node (default: ready).",
    ),
    key("address", InventoryShape::Text, "The address of the node, as the managers see it."),
    key("os", InventoryShape::Text, "The operating system, as Docker reports it."),
    key(
        "arch",
        InventoryShape::Text,
        "The architecture, such as x86_64 (amd64) or aarch64 (arm64).",
    ),
    key("engine", InventoryShape::Scalar, "The version of Docker Engine, such as `28.2.2`."),
    key("cpus", InventoryShape::Cpus, "The number of CPUs. If missing, the node has enough."),
    key("nano_cpus", COUNT, "The number of CPUs in billionths."),
    key(
        "memory",
        InventoryShape::Memory,
        "The memory, such as 8GiB. If missing, the node has enough.",
    ),
    key("memory_bytes", COUNT, "The memory in bytes."),
    key("resources", InventoryShape::Record(&RESERVED), "Another place for `cpus` and `memory`."),
    key("labels", InventoryShape::Labels, "The labels for constraints with `node.labels.NAME`."),
    key(
        "engine_labels",
        InventoryShape::Labels,
        "The labels for constraints with `engine.labels.NAME`.",
    ),
    key(
        "generic_resources",
        InventoryShape::Generic,
        "Other resources, with a number or with names, such as GPU: 2.",
    ),
    key(
        "plugins",
        InventoryShape::Texts,
        "All plugins of the node, such as volume/local. If missing, the node has every plugin.",
    ),
    key("csi", InventoryShape::List(&CSI), "The drivers for cluster volumes."),
    key(
        "zone",
        InventoryShape::Scalar,
        "The zone of the node. Nodes in the same zone can fail together. Swarm does not know it.",
    ),
    key(
        "host",
        InventoryShape::Scalar,
        "The physical machine of a virtual one. Swarm does not know it.",
    ),
    key(
        "reserved",
        InventoryShape::Record(&RESERVED),
        "The resources that the operating system needs. Swarm does not know them.",
    ),
    key(
        "firewall",
        InventoryShape::Firewall,
        "What the firewall of the node allows. Swarm does not know it.",
    ),
    key("mtu", MTU, "The MTU of the node's network."),
];

pub(super) static CSI: [InventoryKey; 2] = [
    key("plugin", InventoryShape::Text, "The name of the driver."),
    key("topology", InventoryShape::Labels, "The topology of the node, as the driver reports it."),
];

pub(super) static RESERVED: [InventoryKey; 2] = [
    key("cpus", InventoryShape::Cpus, "The number of CPUs."),
    key("memory", InventoryShape::Memory, "The memory, such as 512MiB."),
];

pub(super) static FIREWALL: [InventoryKey; 2] = [
    key(
        "default",
        InventoryShape::Word(&["deny", "allow"]),
        "What happens to all other traffic (default: deny).",
    ),
    key("allow", InventoryShape::Rules, "The traffic that the firewall allows."),
];

pub(super) static ALLOW: [InventoryKey; 2] = [
    key(
        "from",
        InventoryShape::Text,
        "`any`, `cluster`, an address, a subnet, or the name of a node (default: any).",
    ),
    key(
        "ports",
        InventoryShape::Ports,
        "The ports, such as 2377/tcp, 30000-32767/udp, esp or all.",
    ),
];

pub(super) static NETWORK: [InventoryKey; 5] = [
    key("driver", InventoryShape::Text, "The driver of the network (default: overlay)."),
    key(
        "scope",
        InventoryShape::Word(&["swarm", "local"]),
        "The scope of the network. The default for overlay networks is swarm.",
    ),
    key("attachable", InventoryShape::Flag, "Whether containers outside of services can join."),
    key("encrypted", InventoryShape::Flag, "Whether traffic between nodes is encrypted."),
    key("subnet", InventoryShape::Text, "The subnet, such as 10.5.0.0/24."),
];

pub(super) static VOLUME: [InventoryKey; 6] = [
    key("driver", InventoryShape::Text, "The CSI driver."),
    key("group", InventoryShape::Text, "The group of the volume."),
    key(
        "availability",
        InventoryShape::Word(&Availability::WORDS),
        "Whether tasks can use the volume (default: active).",
    ),
    key(
        "scope",
        InventoryShape::Word(&["single", "multi"]),
        "The number of nodes that can use the volume at the same time (default: single).",
    ),
    key(
        "sharing",
        InventoryShape::Word(&["none", "readonly", "onewriter", "all"]),
        "The tasks that can use the volume at the same time (default: none).",
    ),
    key(
        "topology",
        InventoryShape::ListOfLabels,
        "Where the volume is reachable (default: everywhere).",
    ),
];

pub(super) static SERVICE: [InventoryKey; 8] = [
    key("image", InventoryShape::Text, "The image."),
    key(
        "mode",
        InventoryShape::Word(ServiceMode::KEYWORDS),
        "The mode of the service (default: replicated).",
    ),
    key("replicas", COUNT, "The number of tasks (default: 1)."),
    key("constraints", InventoryShape::Texts, "The placement constraints."),
    key(
        "max_replicas_per_node",
        COUNT,
        "The maximum number of tasks on each node (default: no limit).",
    ),
    key(
        "reservations",
        InventoryShape::Record(&RESERVATIONS),
        "The resources that each task reserves.",
    ),
    key("ports", InventoryShape::List(&PUBLISHED), "The published ports."),
    key("networks", InventoryShape::Texts, "The names of the networks."),
];

pub(super) static RESERVATIONS: [InventoryKey; 5] = [
    key("cpus", InventoryShape::Cpus, "The number of CPUs."),
    key("nano_cpus", COUNT, "The number of CPUs in billionths."),
    key("memory", InventoryShape::Memory, "The memory, such as 256MiB."),
    key("memory_bytes", COUNT, "The memory in bytes."),
    key(
        "generic_resources",
        InventoryShape::Generic,
        "Other resources with a number, such as GPU: 1.",
    ),
];

pub(super) static PUBLISHED: [InventoryKey; 4] = [
    key("published", PORT, "The published port."),
    key("target", PORT, "The port in the container."),
    key(
        "protocol",
        InventoryShape::Word(&["tcp", "udp", "sctp"]),
        "The protocol of the port (default: tcp).",
    ),
    key(
        "mode",
        InventoryShape::Word(&["ingress", "host"]),
        "Where the port is published: on every node, or only on the nodes of the tasks (default: \
         ingress).",
    ),
];

pub(super) static TASK: [InventoryKey; 6] = [
    key("service", InventoryShape::Text, "The name of the service."),
    key("node", InventoryShape::Text, "The name of the node."),
    key(
        "slot",
        COUNT,
        "The number of the task, as in `shop_api.1`. If missing: 1, 2, 3 and so on.",
    ),
    key(
        "count",
        InventoryShape::Number(0, MAX_COUNT),
        "The number of tasks for this entry (default: 1).",
    ),
    key(
        "state",
        InventoryShape::Word(&TaskState::WORDS),
        "The state of the task (default: running).",
    ),
    key(
        "desired_state",
        InventoryShape::Word(&TaskState::WORDS),
        "The desired state of the task (default: running).",
    ),
];
