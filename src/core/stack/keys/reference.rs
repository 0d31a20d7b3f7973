//! A service's references to top-level networks, secrets and configs.

use crate::stack::keys::shape::{
    ExtraKeys, MapShape, NUMBER, Names, OPTIONS, Others, Record, SET, Shape, TEXT, Type, Usage, key,
};

/// The networks of a service: names, or names with details.
pub(super) const ATTACHMENTS: Shape = Shape::OneOf(&[
    SET,
    Shape::Map(MapShape {
        names: Names::Object,
        others: Others::Refused,
        value: &Shape::OneOf(&[Shape::Record(&ATTACHMENT), Shape::Plain(&[Type::Null])]),
    }),
]);

/// The secrets or configs of a service: names, or names with details.
pub(super) const FILES: Shape =
    Shape::List { item: &Shape::OneOf(&[TEXT, Shape::Record(&FILE)]), unique: false };

static ATTACHMENT: Record = Record::closed(&[
    key("aliases", &SET, "More names for the service on this network."),
    key("driver_opts", &OPTIONS, "Options for the network driver.").since(13),
    key("ipv4_address", &TEXT, "Silently ignored: tasks cannot have fixed addresses.")
        .usage(Usage::Ignored),
    key("ipv6_address", &TEXT, "Silently ignored: tasks cannot have fixed addresses.")
        .usage(Usage::Ignored),
]);

static FILE: Record = Record::closed(&[
    key("source", &TEXT, "The key of the secret or config at the top level."),
    key(
        "target",
        &TEXT,
        "The path of the file in the container. A relative path is in `/run/secrets` for a secret, \
         and in `/` for a config. The default is the key.",
    ),
    key("uid", &TEXT, "The owner of the file, as a number in quotes. The default is `\"0\"`."),
    key("gid", &TEXT, "The group of the file, as a number in quotes. The default is `\"0\"`."),
    key("mode", &NUMBER, "The permissions of the file, as an octal number. The default is `0444`.")
        .cast(),
])
.with(ExtraKeys::Accepted(0));
