//! Detects a part of a mount, port or list item that Docker silently ignores.
//!
//! ## Why
//!
//! Docker rejects unknown keys in most places, but not in these. The deployment succeeds without a
//! warning, and the service doesn't get the setting that you wrote.
//!
//! ## Example
//!
//! `docker stack deploy` ignores mount options that only `docker compose` supports, such as the
//! `mode` of a `tmpfs` mount:
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:1.27
//!     volumes:
//!       - type: tmpfs
//!         target: /cache
//!         tmpfs: {size: 67108864, mode: 0700}
//! ```
//!
//! The short syntax for mounts supports `ro`, `rw`, `nocopy` and propagation modes such as
//! `rslave`. Other options, including `z` and `Z`, have no effect, so a misspelled `ro` leaves the
//! mount writable:
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:1.27
//!     volumes: ["/srv/web:/web:ro,z"]
//! ```
//!
//! Docker ignores an unknown key on a secret or config, so this file keeps its default owner and
//! mode:
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: example/shop:4.2
//!     secrets:
//!       - {source: key, permissions: "0400"}
//! secrets:
//!   key: {external: true}
//! ```
//!
//! Swarm falls back to TCP if a port's `protocol` is unknown, and to the routing mesh if its `mode`
//! is unknown:
//!
//! ```yaml bad
//! services:
//!   dns:
//!     image: example/dns:4.2
//!     ports: [{target: 53, published: 5353, protocol: upd}]
//! ```
//!
//! An `extra_hosts` entry has no effect without an IP address:
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:1.27
//!     extra_hosts: [db.example.com]
//! ```
//!
//! If a list item has no `=`, Docker treats the whole item as a name. A label ends up without a
//! value, and an environment variable is looked up in your shell under that name:
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:1.27
//!     environment:
//!       - "LEVEL: debug"
//! ```
//!
//! ## Fix
//!
//! Correct or remove the part that Docker ignores:
//!
//! - Remove `mode` from the `tmpfs` mount, and `z` from the bind mount.
//! - Rename the secret's `permissions` to `mode`.
//! - Add an IP address to the `extra_hosts` entry.
//! - Write the variable with `=` instead of `:`.
//!
//! The following service combines the corrected `tmpfs` mount, secret, host and variable.
//!
//! ```yaml good
//! services:
//!   web:
//!     image: nginx:1.27
//!     volumes:
//!       - type: tmpfs
//!         target: /cache
//!         tmpfs: {size: 67108864}
//!     secrets:
//!       - {source: key, mode: 0400}
//!     extra_hosts: ["db.example.com:192.0.2.7"]
//!     environment:
//!       - LEVEL=debug
//! secrets:
//!   key: {external: true}
//! ```
//!
//! For the port, correct the spelling of `udp`:
//!
//! ```yaml good
//! services:
//!   dns:
//!     image: example/dns:4.2
//!     ports: [{target: 53, published: 5353, protocol: udp}]
//! ```
//!
//! ## Source
//!
//! Docker CLI 28.2.2: `docker stack config` shows the result. For ports, Moby,
//! `daemon/cluster/convert/service.go`: an unknown word becomes the first one of its table.

mod hosts;
mod mounts;
mod options;
mod pairs;
mod ports;
mod references;

use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Rule, RuleImpact, RuleTag};

pub(crate) const RULE: Rule = Rule {
    id: "mount-key-ignored",
    summary: "Docker ignores a part of a mount, a port or a list",
    group: Group::Compose,
    severity: Severity::Warning,
    impact: RuleImpact::Minor,
    check: Check::Several(&[
        Check::Stack(mounts::check),
        Check::Problem(options::check),
        Check::Stack(references::check),
        Check::Service(ports::check),
        Check::Stack(hosts::check),
        Check::Stack(pairs::check),
    ]),
    formerly: &[
        "extra-host-dropped",
        "mount-option-ignored",
        "pair-with-colon",
        "port-word-ignored",
        "reference-key-ignored",
    ],
    can_be_info: true,
    can_rise_to: Some(Severity::Error),
    tags: &[RuleTag::SuggestsSpelling],
    ..Rule::DEFAULT
};
