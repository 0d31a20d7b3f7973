//! Detects a value that is lost when Docker merges stack files or repeated list items.
//!
//! ## Why
//!
//! Docker drops these values without a warning, so the deployed service differs from what your
//! files say. To see the merged result, run `docker stack config`.
//!
//! ## Example
//!
//! If several list items set the same name, Docker only uses the last one. With Traefik labels, for
//! example, a second list of middlewares can replace the one that requires authentication. Here,
//! `LOG_LEVEL=info` is lost:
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
//! When two files define the same service, Docker keeps only one port for each published number,
//! and one mount of each secret or config. It also drops a network's aliases if the later file has
//! that network as a mapping, and ignores logging options if the first file has none. Here, the TCP
//! port is lost:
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
//! Set each value in only one place. Remove repeated list items, and keep all of a service's ports
//! in one file, as well as the whole definition of a network. If a value differs between
//! environments, move it from the base file to their override files.
//!
//! In the last example, remove the health check from the override, and use that file only for other
//! settings:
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
