//! Detects a mount with a Windows path, or a volume name that Docker mistakes for a drive letter.
//!
//! ## Why
//!
//! Linux nodes don't have paths such as `C:\data`, so they reject the service's tasks.
//!
//! A volume with a one-letter name has the same problem. Docker reads `a:/data` as a path on drive `a:` rather than
//! as a mount of the volume `a`, and Linux nodes reject that path because it isn't absolute.
//!
//! ## Example
//!
//! This mount uses a Windows path.
//!
//! ```yaml bad
//! services:
//!   app:
//!     image: example/shop:4.2
//!     volumes: ['C:\data:/srv']
//! ```
//!
//! This mount uses a volume named `a`.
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
//! For the first example, use a path that exists on the nodes. The constraint keeps the service on the nodes that have
//! it.
//!
//! ```yaml good
//! services:
//!   app:
//!     image: example/shop:4.2
//!     volumes: ["/srv/data:/srv"]
//!     deploy: {placement: {constraints: [node.labels.data == true]}}
//! ```
//!
//! For the second example, give the volume a longer name, or use the long mount syntax, as shown here. The constraint
//! keeps the service on the node that has the volume's data.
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
use crate::rules::framework::rule::{Check, Group, Rule, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "windows-path",
    summary: "mount has a Windows path, or a name that looks like one",
    group: Group::Storage,
    severity: Severity::Warning,
    impact: RuleImpact::StopsTasks,
    check: Check::Several(&[Check::Service(path::check), Check::Service(drive::check)]),
    formerly: &["one-letter-volume"],
    can_rise_to: Some(Severity::Error),
    ..Rule::DEFAULT
};
