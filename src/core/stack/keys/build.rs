//! `build`, which a deploy ignores.

use crate::stack::keys::shape::{ExtraKeys, PAIRS, Record, SET, Shape, TEXT, Type, Usage, key};

/// A path or a mapping. Docker validates it and then ignores it.
pub(super) const BUILD: Shape = Shape::OneOf(&[TEXT, Shape::Record(&DETAILS)]);

const IGNORED: Usage = Usage::Unsupported;

static DETAILS: Record = Record::closed(&[
    key("context", &TEXT, "The directory of the build. A deploy ignores it.").usage(IGNORED),
    key("dockerfile", &TEXT, "The path of the Dockerfile. A deploy ignores it.").usage(IGNORED),
    key("args", &PAIRS, "Build arguments. A deploy ignores them.").usage(IGNORED),
    key("labels", &PAIRS, "Labels for the image. A deploy ignores them.").usage(IGNORED).since(3),
    key("cache_from", &SET, "Images whose layers the build can reuse. A deploy ignores them.")
        .usage(IGNORED)
        .since(2),
    key("network", &TEXT, "The network during the build. A deploy ignores it.")
        .usage(IGNORED)
        .since(4),
    key("target", &TEXT, "The stage to build. A deploy ignores it.").usage(IGNORED).since(4),
    key(
        "shm_size",
        &Shape::Plain(&[Type::Integer, Type::Text]),
        "The size of `/dev/shm` during the build. A deploy ignores it.",
    )
    .usage(IGNORED)
    .since(5),
    key("extra_hosts", &PAIRS, "Host names during the build. A deploy ignores them.")
        .usage(IGNORED)
        .since(9),
])
.with(ExtraKeys::Accepted(11));
