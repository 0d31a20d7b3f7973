//! `volumes` at the top level.

use crate::stack::keys::network::EXTERNAL;
use crate::stack::keys::shape::{
    ExtraKeys, OPTIONS, PAIRS, Record, Shape, TEXT, TEXTS, Type, Usage, key,
};

pub(super) static VOLUME: Record = Record::closed(&[
    key("name", &TEXT, "The name of the volume on the nodes, instead of `STACK_KEY`.").since(4),
    key(
        "external",
        &Shape::Record(&EXTERNAL),
        "`true` if the volume does not belong to the stack. A node that does not have it still \
         creates an empty one. Not together with `driver`, `driver_opts` or `labels`.",
    )
    .cast(),
    key("driver", &TEXT, "The driver. The default is `local`, which stores the data on one node."),
    key("driver_opts", &OPTIONS, "Options for the driver. They do not change an existing volume."),
    key("labels", &PAIRS, "Labels for the volume."),
    key(
        "x-cluster-spec",
        &Shape::Record(&CLUSTER_SPEC),
        "The settings of a cluster volume. Silently ignored: a deploy does not create cluster \
         volumes.",
    )
    .usage(Usage::Ignored)
    .since(10),
])
.with(ExtraKeys::Extensions(7))
.or(&[Type::Mapping, Type::Null]);

const OPEN: ExtraKeys = ExtraKeys::Accepted(0);

static CLUSTER_SPEC: Record = Record::closed(&[
    key("group", &TEXT, "The group of the volume. A deploy ignores it."),
    key(
        "access_mode",
        &Shape::Record(&ACCESS_MODE),
        "Which tasks can use the volume, and how. A deploy ignores it.",
    ),
    key(
        "accessibility_requirements",
        &Shape::Record(&ACCESSIBILITY),
        "Where the volume must be reachable. A deploy ignores it.",
    ),
    key(
        "capacity_range",
        &Shape::Record(&CAPACITY),
        "The size of the volume. A deploy ignores it.",
    ),
    key("availability", &TEXT, "`active`, `pause` or `drain`. A deploy ignores it."),
])
.with(OPEN);

static ACCESS_MODE: Record = Record::closed(&[
    key("scope", &TEXT, "The number of nodes: `single` or `multi`. A deploy ignores it."),
    key("sharing", &TEXT, "`none`, `readonly`, `onewriter` or `all`. A deploy ignores it."),
    key(
        "block_volume",
        &Shape::Record(&ANYTHING),
        "Use the volume as a block device. A deploy ignores it.",
    ),
    key(
        "mount_volume",
        &Shape::Record(&MOUNT_VOLUME),
        "Use the volume as a file system. A deploy ignores it.",
    ),
])
.with(OPEN);

static ANYTHING: Record = Record::closed(&[]).with(OPEN);

static MOUNT_VOLUME: Record = Record::closed(&[
    key("fs_type", &TEXT, "The type of the file system. A deploy ignores it."),
    key("mount_flags", &TEXTS, "Mount options. A deploy ignores them."),
])
.with(OPEN);

static ACCESSIBILITY: Record = Record::closed(&[
    key(
        "requisite",
        &TOPOLOGIES,
        "The volume must be reachable from one of these topologies. A deploy ignores them.",
    ),
    key(
        "preferred",
        &TOPOLOGIES,
        "The volume should be reachable from these topologies. A deploy ignores them.",
    ),
])
.with(OPEN);

const TOPOLOGIES: Shape = Shape::List { item: &Shape::Record(&TOPOLOGY), unique: false };

static TOPOLOGY: Record =
    Record::closed(&[key("segments", &PAIRS, "The parts of the topology. A deploy ignores them.")])
        .with(OPEN);

static CAPACITY: Record = Record::closed(&[
    key("required_bytes", &TEXT, "The minimum size. A deploy ignores it."),
    key("limit_bytes", &TEXT, "The maximum size. A deploy ignores it."),
])
.with(OPEN);
