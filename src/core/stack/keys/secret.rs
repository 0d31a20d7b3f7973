//! `secrets` and `configs` at the top level.

use crate::stack::keys::shape::{ExtraKeys, OPTIONS, PAIRS, Record, Shape, TEXT, Type, key};

pub(super) static SECRET: Record = Record::closed(&[
    key("name", &TEXT, REAL_NAME).since(5),
    key("file", &TEXT, CONTENT),
    key("external", &Shape::Record(&EXTERNAL), EXISTS).cast(),
    key(
        "driver",
        &TEXT,
        "A plugin that provides the content when a task starts. Not together with `file`.",
    )
    .since(8),
    key("driver_opts", &OPTIONS, "Options for the driver.").since(8),
    key("template_driver", &TEXT, TEMPLATE).since(8),
    key("labels", &PAIRS, "Labels for the secret. A deploy can change only the labels."),
])
.with(ExtraKeys::Extensions(7));

pub(super) static CONFIG: Record = Record::closed(&[
    key("name", &TEXT, REAL_NAME).since(5),
    key("file", &TEXT, CONTENT),
    key("external", &Shape::Record(&EXTERNAL), EXISTS).cast(),
    key("template_driver", &TEXT, TEMPLATE).since(8),
    key("labels", &PAIRS, "Labels for the config. A deploy can change only the labels."),
])
.with(ExtraKeys::Extensions(7));

const REAL_NAME: &str =
    "The name in the swarm, instead of `STACK_KEY`. To change the content, use a new name.";
const CONTENT: &str =
    "The file with the content, relative to the directory of the first stack file.";
const EXISTS: &str = "`true` if it already exists. Docker does not create it, and ignores all \
                      other keys except `name`.";
const TEMPLATE: &str =
    "`golang` replaces template placeholders, such as `{{ .Service.Name }}`, for each task.";

/// Unlike `external` of networks and volumes, this accepts unknown keys.
static EXTERNAL: Record = Record::closed(&[key(
    "name",
    &TEXT,
    "The name in the swarm. Deprecated: use `name` next to `external`.",
)])
.with(ExtraKeys::Accepted(0))
.or(&[Type::Bool, Type::Mapping]);
