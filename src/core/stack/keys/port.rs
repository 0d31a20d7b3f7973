//! The keys of a service's `ports`.

use crate::stack::keys::shape::{INTEGER, Record, Shape, TEXT, Type, key};

/// The list of ports of a service.
pub(super) const PORTS: Shape = Shape::List {
    item: &Shape::Changed {
        before: &Shape::Port(&[Type::Text, Type::Number]),
        since: 2,
        after: &Shape::OneOf(&[
            Shape::Port(&[Type::Number]),
            Shape::Port(&[Type::Text]),
            Shape::Record(&PORT),
        ]),
    },
    unique: true,
};

static PORT: Record = Record::closed(&[
    key("target", &INTEGER, "The port in the container.").cast(),
    key(
        "published",
        &INTEGER,
        "The port on the nodes. By default, Swarm chooses a free one. For a range, use the short \
         form.",
    )
    .cast(),
    key("protocol", &TEXT, "`tcp` (the default), `udp` or `sctp`."),
    key(
        "mode",
        &TEXT,
        "`ingress` (the default) publishes the port on every node, with load balancing. `host` \
         publishes it only on the node of the task, so each node can run only one task.",
    ),
]);
