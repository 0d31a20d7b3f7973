//! The keys of a service's `volumes`.

use crate::stack::keys::shape::{BOOL, ExtraKeys, Record, SET, Shape, TEXT, key};

/// The list of mounts of a service.
pub(super) const MOUNTS: Shape = Shape::Changed {
    before: &SET,
    since: 2,
    // Docker's schema has `uniqueItems` one level too deep, so it has no effect.
    after: &Shape::List { item: &Shape::OneOf(&[TEXT, Shape::Record(&MOUNT)]), unique: false },
};

static MOUNT: Record = Record::closed(&[
    key("type", &TEXT, "`volume`, `bind`, `tmpfs`, `npipe`, `cluster` or `image`."),
    key(
        "source",
        &TEXT,
        "The name of the volume, or the path on the node. Not for `tmpfs` or for a volume without \
         a name.",
    ),
    key("target", &TEXT, "The absolute path in the container."),
    key("read_only", &BOOL, "`true` makes the mount read-only.").cast(),
    key("consistency", &TEXT, "Only has an effect on Docker Desktop."),
    key("bind", &Shape::Record(&BIND), "Options for `type: bind`."),
    key("volume", &Shape::Record(&VOLUME), "Options for `type: volume`."),
    key("tmpfs", &Shape::Record(&TMPFS), "Options for `type: tmpfs`.").since(6),
])
.requiring(&["type"]);

static BIND: Record = Record::closed(&[key(
    "propagation",
    &TEXT,
    "Whether the node and the container see each other's new mounts below the path: `rprivate` \
     (the default), `private`, `rshared`, `shared`, `rslave` or `slave`.",
)])
.with(ExtraKeys::Accepted(0));

static VOLUME: Record = Record::closed(&[key(
    "nocopy",
    &BOOL,
    "`true` leaves a new volume empty. By default, Docker copies the files that the image has at \
     the target.",
)
.cast()])
.with(ExtraKeys::Accepted(0));

static TMPFS: Record = Record::closed(&[key(
    "size",
    &Shape::Size,
    "The maximum size in bytes, as a whole number. The default is no limit.",
)])
.with(ExtraKeys::Accepted(0));
