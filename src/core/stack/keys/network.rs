//! `networks` at the top level.

use crate::stack::keys::shape::{BOOL, ExtraKeys, OPTIONS, PAIRS, Record, Shape, TEXT, Type, key};

pub(super) static NETWORK: Record = Record::closed(&[
    key(
        "name",
        &TEXT,
        "The name of the network in the swarm, instead of `STACK_KEY`. Other stacks use this name.",
    )
    .since(5),
    key(
        "external",
        &Shape::Record(&EXTERNAL),
        "`true` if the network already exists in the swarm. Docker does not create it, and ignores \
         all other keys except `name`.",
    )
    .cast(),
    key("driver", &TEXT, "The driver. The default is `overlay`, which connects all nodes."),
    key(
        "driver_opts",
        &OPTIONS,
        "Options for the driver, such as `encrypted: \"\"` to encrypt the traffic between nodes.",
    ),
    key(
        "attachable",
        &BOOL,
        "`true` if containers outside of services can join the network. The default is `false`.",
    )
    .cast()
    .since(2),
    key("internal", &BOOL, "`true` blocks connections to the outside. The default is `false`.")
        .cast(),
    key("ipam", &Shape::Record(&IPAM), "The addresses of the network."),
    key("labels", &PAIRS, "Labels for the network."),
])
.with(ExtraKeys::Extensions(7))
.or(&[Type::Mapping, Type::Null]);

/// `external` of networks and volumes.
pub(super) static EXTERNAL: Record = Record::closed(&[key(
    "name",
    &TEXT,
    "The name in the swarm. Deprecated: use `name` next to `external`.",
)])
.or(&[Type::Bool, Type::Mapping]);

static IPAM: Record = Record::closed(&[
    key("driver", &TEXT, "The driver that assigns the addresses. By default, Swarm assigns them."),
    key(
        "config",
        &Shape::List { item: &Shape::Record(&SUBNET), unique: false },
        "The subnets. By default, Swarm uses the next free /24 of its address pool.",
    ),
]);

static SUBNET: Record = Record::closed(&[key(
    "subnet",
    &TEXT,
    "The addresses in CIDR notation, such as `10.20.0.0/22`. A /24 has enough addresses for about \
     250 tasks.",
)]);
