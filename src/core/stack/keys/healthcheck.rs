//! `healthcheck`: how a node finds out whether a task works.

use crate::stack::keys::shape::{BOOL, COMMAND, NUMBER, Record, Shape, key};

pub(super) static HEALTHCHECK: Record = Record::closed(&[
    key(
        "test",
        &COMMAND,
        "The command of the health check. A string runs in the shell of the container. A list \
         starts with `CMD`, `CMD-SHELL` or `NONE`. Swarm replaces a task if its health check \
         fails.",
    ),
    key("interval", &SINCE_3_4, "The time between 2 checks. The default is `30s`."),
    key("timeout", &SINCE_3_4, "The time after which a check fails. The default is `30s`."),
    key(
        "retries",
        &NUMBER,
        "The number of failures in a row after which a task is unhealthy. The default is 3.",
    )
    .cast(),
    key(
        "start_period",
        &SINCE_3_4,
        "The time after the start in which failures do not count. The default is `0s`.",
    )
    .since(4),
    key(
        "start_interval",
        &SINCE_3_4,
        "The time between 2 checks during `start_period`. The default is `5s`.",
    )
    .since(12),
    key("disable", &BOOL, "`true` turns off the health check of the image.").cast(),
]);

/// Before version 3.4, the schema accepts any string, and an invalid duration fails later.
const SINCE_3_4: Shape = Shape::Duration { since: 4 };
