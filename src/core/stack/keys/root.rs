//! The top level of a stack file.

use crate::stack::keys::network::NETWORK;
use crate::stack::keys::secret::{CONFIG, SECRET};
use crate::stack::keys::service::SERVICE;
use crate::stack::keys::shape::{ExtraKeys, MapShape, Names, Others, Record, Shape, TEXT, key};
use crate::stack::keys::volume::VOLUME;

pub static ROOT: Record = Record::closed(&[
    key(
        "version",
        &TEXT,
        "The version of the file format, `\"3.0\"` to `\"3.13\"`, in quotes. It decides which keys \
         are allowed. Remove it to use the newest version.",
    ),
    key(
        "services",
        &objects(&Shape::Record(&SERVICE)),
        "The services of the stack, by name. In the swarm, a service is called `STACK_NAME`.",
    ),
    key(
        "networks",
        &Shape::Map(MapShape {
            names: Names::Object,
            others: Others::Unchecked,
            value: &Shape::Record(&NETWORK),
        }),
        "The networks of the stack. Docker creates a network if a service uses it, and never \
         changes an existing one. Services without `networks` share `default`.",
    ),
    key(
        "volumes",
        &objects(&Shape::Record(&VOLUME)),
        "The named volumes of the stack. Each node creates its own volume when it starts a task \
         that mounts it. The data stays on that node.",
    ),
    key(
        "secrets",
        &objects(&Shape::Record(&SECRET)),
        "The secrets of the stack. A deploy creates all of them, except external ones. Their \
         content cannot change later.",
    )
    .since(1),
    key(
        "configs",
        &objects(&Shape::Record(&CONFIG)),
        "The configs of the stack: files that are not confidential. A deploy creates all of them, \
         except external ones. Their content cannot change later.",
    )
    .since(3),
])
.with(ExtraKeys::Extensions(4));

/// A mapping from object names to objects of the given shape.
const fn objects(shape: &'static Shape) -> Shape {
    Shape::Map(MapShape { names: Names::Object, others: Others::Refused, value: shape })
}
