//! Mount has a Windows path, or a name that looks like one.
//!
//! ## Why
//!
//! A Linux node does not have such a path, so it rejects each task.
//!
//! In the short form, Docker also reads `a:/data` as a Windows path. It does not mount the volume `a`,
//! and a Linux node rejects each task, because that path is not absolute.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   app:
//!     image: example/shop:4.2
//!     volumes: ['C:\data:/srv']
//! ```
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:1.27
//!     volumes: ["a:/data"]
//! volumes:
//!   a: {}
//! ```
//!
//! ## Fix
//!
//! Write a path that the nodes have:
//!
//! ```yaml good
//! services:
//!   app:
//!     image: example/shop:4.2
//!     volumes: ["/srv/data:/srv"]
//!     deploy: {placement: {constraints: [node.labels.data == true]}}
//! ```
//!
//! Give the volume a longer name, or use the long form of the mount:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: nginx:1.27
//!     volumes:
//!       - {type: volume, source: a, target: /data}
//!     deploy: {placement: {constraints: [node.hostname == n1]}}
//! volumes:
//!   a: {}
//! ```
//!
//! ## Source
//!
//! Docker CLI 28.2.2, `cli/compose/loader/volume.go`: a path with a drive letter is not changed.
//! Reported in moby/moby#33746.

mod drive;
mod path;

pub(super) use path::may_be_for_windows;

use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Preset, Rule, Traits};

pub(crate) const RULE: Rule = Rule {
    id: "windows-path",
    summary: "mount has a Windows path, or a name that looks like one",
    group: Group::Storage,
    severity: Severity::Warning,
    preset: Preset::Default,
    check: Check::Several(&[Check::Service(path::check), Check::Service(drive::check)]),
    formerly: &["one-letter-volume"],
    ..Rule::USUAL
};

pub(crate) const TRAITS: Traits =
    Traits { can_rise_to: Some(Severity::Error), ..Traits::STOPS_TASKS };
