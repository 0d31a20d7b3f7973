//! Key has no effect in a swarm.
//!
//! ## Why
//!
//! Docker prints a warning for some of these keys, but not for all. The service runs without them, even if they
//! are important for security, such as `security_opt`.
//!
//! - If the repository deploys the stack, `depends_on` and `no-new-privileges` are info.
//! - If a change adds `no-new-privileges`, the hook and `diff` warn about it.
//! - A `security_opt` of `unconfined` is info, because the container only keeps its default restrictions.
//! - A key is also info if a mount or a port does its job, as a mount of `/` does for `pid: host`.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:1.27
//!     privileged: true
//! ```
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:1.27
//!     depends_on: [db]
//!   db:
//!     image: postgres:17
//! ```
//!
//! ## Fix
//!
//! Remove the key. If Swarm has a replacement, the finding shows it. `--fix --unsafe-fixes` replaces
//! `shm_size`, and removes only keys that the service does not need:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: nginx:1.27
//!     cap_add: [NET_ADMIN]
//!   db:
//!     image: postgres:17
//! ```
//!
//! ## Source
//!
//! Docker CLI 28.2.2. `cli/compose/types/types.go` has the lists of forbidden, unsupported and
//! deprecated keys. `cli/compose/convert` sends only what it converts.

mod announced;
mod silent;

use swarm_plan_core::yaml::{Node, Value};

use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::edit::Site;
use crate::rules::framework::rule::{Check, Group, Mark, Preset, Rule, Traits};

pub(crate) const RULE: Rule = Rule {
    id: "key-ignored",
    summary: "key has no effect in a swarm",
    group: Group::Compose,
    severity: Severity::Warning,
    preset: Preset::Default,
    check: Check::Several(&[Check::Problem(announced::check), Check::Problem(silent::check)]),
    formerly: &["key-ignored-silently"],
    mark: Mark::Unnecessary,
    ..Rule::USUAL
};

pub(crate) const TRAITS: Traits = Traits { can_be_info: true, ..Traits::STOPS_NOTHING };

/// Returns whether a value is empty, zero or false, so that ignoring it changes nothing.
fn is_default(value: &Node) -> bool {
    match &value.value {
        Value::Null | Value::Bool(false) | Value::Int(0) => true,
        Value::Text(text) => text.is_empty(),
        Value::List(items) => items.is_empty(),
        Value::Map(map) => map.is_empty(),
        _ => false,
    }
}

/// Returns whether a mount or a port of the service does the job of the key at `site`.
fn is_replaced(key: &str, site: &Site) -> bool {
    let Some(service) = site.up() else { return false };
    let items = |key| service.node().get(key).and_then(Node::as_list).unwrap_or_default();
    let mounts =
        |test: &dyn Fn(&str) -> bool| items("volumes").iter().any(|mount| has_path(mount, test));
    let has = |key: &str| service.node().get(key).is_some();
    let is_host = site.node().as_text() == Some("host");

    match key {
        "network_mode" => is_host && !items("ports").is_empty(),
        // An option has to tell the program where the mount is.
        "pid" => is_host && has("command") && mounts(&|it| matches!(it, "/" | "/proc")),
        "privileged" => {
            !has("devices") && !has("pid") && mounts(&|it| it.ends_with("/docker.sock"))
        }
        "shm_size" => mounts(&|it| it == "/dev/shm"),
        _ => false,
    }
}

/// Returns whether the source or the target of a mount, in either syntax, passes the `test`.
fn has_path(mount: &Node, test: &dyn Fn(&str) -> bool) -> bool {
    match mount.as_text() {
        Some(short) => short.split(':').any(test),
        None => ["source", "target"].iter().filter_map(|key| mount.get(key)?.as_text()).any(test),
    }
}
