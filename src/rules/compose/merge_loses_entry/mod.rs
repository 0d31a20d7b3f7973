//! Value is lost when Docker merges files or lists.
//!
//! ## Why
//!
//! Docker prints no warning when a value is lost. `docker stack config` shows the result of the
//! merge.
//!
//! ## Example
//!
//! If several list items set the same name, Docker uses only the last one. A second list of Traefik
//! middlewares can remove the one that asks for a password:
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
//! If two files have the same service, Docker keeps only 1 port for each published number, and only
//! 1 mount of each secret or config. It also removes the aliases of a network that the later file
//! has as a mapping, and ignores log options if the first file has none:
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
//! A network, volume, secret or config in a later file replaces the whole definition, even if it is
//! empty:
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
//! In a later file, Docker reads `false`, `0`, `""` and `0s` as missing, so the earlier value
//! stays:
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
//! Docker adds the words of the later health check to the earlier one, as arguments:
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
//! Write each value only once, in the file that needs it:
//!
//! ```yaml override.yml good
//! services:
//!   web:
//!     deploy: {replicas: 2}
//! ```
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

use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Preset, Rule, Traits};

pub(crate) const RULE: Rule = Rule {
    id: "merge-loses-entry",
    summary: "value is lost when Docker merges files or lists",
    group: Group::Compose,
    severity: Severity::Warning,
    preset: Preset::Default,
    check: Check::Several(&[
        Check::Stack(items::check),
        Check::Stack(entries::check),
        Check::Stack(definitions::check),
        Check::Stack(values::check),
        Check::Stack(healthchecks::check),
    ]),
    formerly: &[
        "healthcheck-tests-joined",
        "list-value-overwritten",
        "override-replaces-definition",
        "override-without-effect",
    ],
    ..Rule::USUAL
};

pub(crate) const TRAITS: Traits = Traits::BREAKS;
