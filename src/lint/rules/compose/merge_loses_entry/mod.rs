//! Detects a value that is lost when Docker merges stack files or repeated list items.
//!
//! ## Why
//!
//! When you deploy several files with `-c`, Docker merges them by rules that differ from those of
//! `docker compose`. Some values are dropped without a warning, so the deployed service differs
//! from what your files say. The same happens if a list sets one name twice. To see the merged
//! result, run `docker stack config`.
//!
//! ## Example
//!
//! If several list items set the same name, Docker only uses the last one. Here, `LOG_LEVEL=info`
//! is lost.
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: example/shop:4.2
//!     environment:
//!       - LOG_LEVEL=info
//!       - LOG_LEVEL=debug
//! ```
//!
//! If two files define the same service, Docker keeps only one port for each published number, even
//! if the protocols differ. Here, the TCP port is lost.
//!
//! ```yaml override.yml
//! services:
//!   dns:
//!     deploy: {placement: {constraints: [node.role == worker]}}
//! ```
//!
//! ```yaml bad
//! services:
//!   dns:
//!     image: example/dns:1.11
//!     ports:
//!       - "5353:5353/tcp"
//!       - "5353:5353/udp"
//! ```
//!
//! A network, volume, secret or config in a later file replaces the earlier definition completely,
//! even if the later one is empty. Here, `front` loses its encryption:
//!
//! ```yaml stack.yml
//! services:
//!   web:
//!     image: nginx:1.27
//! networks:
//!   front:
//!     driver_opts: {encrypted: "true"}
//! ```
//!
//! ```yaml override.yml bad
//! services:
//!   web:
//!     networks: [front]
//! networks:
//!   front: {}
//! ```
//!
//! Docker treats `false`, `0`, `""` and `0s` in a later file as if they weren't set, so they can't
//! override an earlier value. Here, the service stays read-only:
//!
//! ```yaml stack.yml
//! services:
//!   web:
//!     image: nginx:1.27
//!     read_only: true
//! ```
//!
//! ```yaml override.yml bad
//! services:
//!   web:
//!     read_only: false
//! ```
//!
//! If both files have a health check, Docker appends the later command to the earlier one as extra
//! arguments:
//!
//! ```yaml stack.yml
//! services:
//!   web:
//!     image: nginx:1.27
//!     healthcheck:
//!       test: [CMD, curl, "http://localhost/"]
//! ```
//!
//! ```yaml override.yml bad
//! services:
//!   web:
//!     healthcheck:
//!       test: [CMD, curl, "http://localhost/health"]
//! ```
//!
//! ## Fix
//!
//! Set each value in only one place:
//!
//! - Remove one of the two `LOG_LEVEL` items.
//! - Define `dns`, with both of its ports, in only one file.
//! - Define the network `front` in only one file, or repeat its `driver_opts`.
//! - Move `read_only: true` from the base file to the override files that need it.
//! - Write the health check in only one file.
//!
//! An override file is still fine for settings that the base file doesn't have. Here, it sets the
//! number of replicas instead of trying to turn off `read_only`.
//!
//! ```yaml override.yml good
//! services:
//!   web:
//!     deploy: {replicas: 2}
//! ```
//!
//! ## Details
//!
//! The rule also reports these losses when Docker merges files:
//!
//! - A service mounts the same secret or config more than once, and only one mount is kept.
//! - A later file lists a service's network as a mapping, which drops that network's aliases.
//! - A later file sets logging options, which are ignored if the first file has none.
//!
//! A repeated list item can also be a security problem. For example, a second Traefik label with a
//! router's middlewares replaces the first, which might be the one that requires authentication.
//!
//! ## Source
//!
//! Docker CLI 28.2.2, `cli/compose/loader/merge.go`, and `transformMappingOrList` in `loader.go`.
//! `docker stack config` shows the result. Reported in docker/cli#1582 and docker/cli#6223.

mod definitions;
mod entries;
mod files;
mod healthchecks;
mod items;
mod values;

use swarm_plan_core::stack::Stack;

use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "merge-loses-entry",
    summary: "value is lost when Docker merges files or lists",
    group: Group::Compose,
    severity: Severity::Warning,
    impact: RuleImpact::Breaks,
    check: Check::Stack(check),
    formerly: &[
        "healthcheck-tests-joined",
        "list-value-overwritten",
        "override-replaces-definition",
        "override-without-effect",
    ],
    ..Rule::DEFAULT
};

fn check(stack: &Stack, context: &mut RuleContext) {
    // After `docker compose config`, Docker gets a single file that Compose has merged by its own rules.
    if stack.tool.is_merged {
        return;
    }
    items::check(stack, context);
    entries::check(stack, context);
    definitions::check(stack, context);
    values::check(stack, context);
    healthchecks::check(stack, context);
}
