//! Detects a Compose key that `docker stack deploy` accepts but ignores.
//!
//! ## Why
//!
//! Swarm doesn't support every Compose feature. The deployment succeeds, but the service runs without the
//! unsupported setting, even if it is a security setting such as `security_opt`.
//!
//! For some of these keys, Docker prints `Ignoring unsupported options`. Others are dropped silently.
//!
//! ## Example
//!
//! Swarm can't run privileged containers:
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:1.27
//!     privileged: true
//! ```
//!
//! Swarm also doesn't wait for one service before starting another:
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
//! Remove the key. If Swarm has an alternative, the finding suggests it. For `depends_on`, make `web` retry until its
//! database is ready. For `privileged`, grant only the capabilities that the service needs.
//!
//! ```yaml good
//! services:
//!   web:
//!     image: nginx:1.27
//!     cap_add: [NET_ADMIN]
//! ```
//!
//! `swarm-plan check --fix --unsafe-fixes` can remove ignored keys that the service doesn't need, and replace
//! `shm_size` with a setting that Swarm supports.
//!
//! ## Details
//!
//! The finding is info-level when the key makes little difference, as in these cases:
//!
//! - The key is `depends_on` or `no-new-privileges`, and your repository has a deploy command for the stack. The
//!   Git hook and `diff` still warn about a change that adds `no-new-privileges`.
//! - A `security_opt` is set to `unconfined`, so the container simply keeps its default restrictions.
//! - A mount or a port already serves the same purpose, such as a mount of `/` next to `pid: host`.
//!
//! ## Source
//!
//! Docker CLI 28.2.2. `cli/compose/types/types.go` has the lists of forbidden, unsupported and
//! deprecated keys. `cli/compose/convert` sends only what it converts.

mod announced;
mod silent;

use swarm_plan_core::yaml::{Node, Value};

use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::edit::YamlCursor;
use crate::rules::framework::rule::{Check, Group, Mark, Rule, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "key-ignored",
    summary: "key has no effect in a swarm",
    group: Group::Compose,
    severity: Severity::Warning,
    impact: RuleImpact::Minor,
    check: Check::Several(&[Check::Problem(announced::check), Check::Problem(silent::check)]),
    formerly: &["key-ignored-silently"],
    mark: Mark::Unnecessary,
    can_be_info: true,
    ..Rule::DEFAULT
};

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

/// Returns whether a mount or a port of the service does the job of a `key` that Swarm ignores, so that little is lost.
/// `site` is the key's entry in the file.
fn is_replaced(key: &str, site: &YamlCursor) -> bool {
    let Some(service) = site.up() else { return false };
    let items = |key| service.node().get(key).and_then(Node::as_list).unwrap_or_default();
    let mounts =
        |test: &dyn Fn(&str) -> bool| items("volumes").iter().any(|mount| has_path(mount, test));
    let has = |key: &str| service.node().get(key).is_some();
    let is_host = site.node().as_text() == Some("host");

    match key {
        // Published ports make the service reachable at the node, as the host's network would.
        "network_mode" => is_host && !items("ports").is_empty(),
        // A program can read the node's processes from a mount. Assume that `command` tells it where that is.
        "pid" => is_host && has("command") && mounts(&|it| matches!(it, "/" | "/proc")),
        // Access to the Docker socket needs only its mount. `devices` or `pid` suggests that the service needs more of
        // the node than that.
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
