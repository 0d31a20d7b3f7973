//! Docker ignores a part of a mount, a port or a list.
//!
//! ## Why
//!
//! Docker refuses unknown keys in most places, but not here. It prints no warning, and the service
//! runs differently than the file says.
//!
//! ## Example
//!
//! `docker compose` supports more keys of a mount than `docker stack deploy`, which ignores them:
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
//! The short form of a mount supports `ro`, `rw`, `nocopy` and propagation modes such as `rslave`.
//! `z` and `Z` have no effect, and a misspelled `ro` leaves the mount writable:
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:1.27
//!     volumes: ["/srv/web:/web:ro,z"]
//! ```
//!
//! A secret or config with an unknown key gets the default owner and mode:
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
//! Swarm uses TCP for an unknown protocol, and the routing mesh for an unknown mode:
//!
//! ```yaml bad
//! services:
//!   dns:
//!     image: example/dns:4.2
//!     ports: [{target: 53, published: 5353, protocol: upd}]
//! ```
//!
//! The container cannot find a host without an address:
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:1.27
//!     extra_hosts: [db.example.com]
//! ```
//!
//! Without `=`, the whole item is a name. A label gets no value, and Docker looks for a variable
//! with this long name in the shell:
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
//! Correct the key or word, or remove it:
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
use crate::rules::framework::rule::{Check, Group, Preset, Rule, Traits};

pub(crate) const RULE: Rule = Rule {
    id: "mount-key-ignored",
    summary: "Docker ignores a part of a mount, a port or a list",
    group: Group::Compose,
    severity: Severity::Warning,
    preset: Preset::Default,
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
    ..Rule::USUAL
};

pub(crate) const TRAITS: Traits = Traits {
    can_be_info: true,
    can_rise_to: Some(Severity::Error),
    suggests_spelling: true,
    ..Traits::STOPS_NOTHING
};
