//! Detects an application that keeps its SQLite database on a network volume.
//!
//! ## Why
//!
//! SQLite relies on file locks and shared memory, which NFS and CIFS don't provide reliably. The application might
//! fail with `database is locked`, or the database might become corrupt.
//!
//! ## Example
//!
//! Sonarr keeps its SQLite database in `/config`, which is on an NFS volume here.
//!
//! ```yaml bad
//! services:
//!   library:
//!     image: lscr.io/linuxserver/sonarr:4.0.15
//!     volumes: ["shared:/config"]
//! volumes:
//!   shared:
//!     driver_opts: {type: nfs, o: "addr=192.0.2.20,nfsvers=4", device: ":/library"}
//! ```
//!
//! ## Fix
//!
//! Move `/config`, which holds the database, to a local volume, and constrain the service to that node. The NFS volume
//! can still hold other files, so it is now mounted at `/tv`:
//!
//! ```yaml good
//! services:
//!   library:
//!     image: lscr.io/linuxserver/sonarr:4.0.15
//!     volumes: ["config:/config", "shared:/tv"]
//!     deploy: {placement: {constraints: [node.hostname == w1]}}
//! volumes:
//!   config: {}
//!   shared:
//!     driver_opts: {type: nfs, o: "addr=192.0.2.20,nfsvers=4", device: ":/library"}
//! ```
//!
//! Alternatively, configure the application to use a database server.
//!
//! ## Source
//!
//! [SQLite over a network](https://www.sqlite.org/useovernet.html). Reported in Sonarr/Sonarr#1886.

use swarm_plan_core::plan;
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::model::{Mount, text};
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::mounts::host_path;
use crate::behavior::mounts::{builtin_sqlite_path, innermost_mount, is_writable, volume_option};
use crate::behavior::services::backticked_name;
use crate::rules::advice::SuggestedAction;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "sqlite-on-network-volume",
    summary: "SQLite database is on a network volume",
    group: Group::Storage,
    severity: Severity::Warning,
    impact: RuleImpact::Breaks,
    check: Check::Service(check),
    in_table: Some("SQLite on a network volume"),
    ..Rule::DEFAULT
};

/// Reports a `SQLite` database on an NFS or CIFS volume, or on other shared storage, where its file locks aren't
/// reliable. A service gets at most one finding.
///
/// The database's path comes from a variable with a value such as `sqlite:////data/app.db`, or from our table of
/// images.
fn check(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    if !service.volumes.iter().any(|it| network_file_system(it, stack).is_some()) {
        return;
    }

    let of_image = builtin_sqlite_path(service);
    let values = service.environment.iter().map(|it| text(it.value.as_ref()));

    for path in values.filter_map(database_file).chain(of_image) {
        let Some(mount) = innermost_mount(service, path).filter(|it| is_writable(it)) else {
            continue;
        };

        if let Some(file_system) = network_file_system(mount, stack) {
            let message =
                format!("the SQLite database of {} is on {file_system}", backticked_name(service));
            context
                .report(mount.place, message)
                .note("File locks are not reliable there, so the database might become corrupt.")
                .help(
                    SuggestedAction::ReplaceMount.help_with_caveats(
                        Help::from("use a local volume with a new name and a placement constraint")
                            .or("use a database server"),
                    ),
                );
            return;
        }
    }
}

/// Names the network file system of a mount, if it has one.
fn network_file_system(mount: &Mount, stack: &Stack) -> Option<&'static str> {
    match plan::network_file_system(text(volume_option(mount, stack, "type"))) {
        name @ Some("NFS" | "CIFS") => name,
        _ => stack
            .context
            .inventory
            .shared_paths
            .contains_path(host_path(mount, stack)?)
            .then_some("shared storage"),
    }
}

/// The absolute path in a value such as `sqlite:////data/app.db` or `/data/app.sqlite3`.
fn database_file(value: &str) -> Option<&str> {
    let is_url = value.starts_with("sqlite") || value.starts_with("jdbc:sqlite:");
    let is_file = matches!(value.rsplit('.').next(), Some("sqlite" | "sqlite3"));
    let start = value.find('/').filter(|it| is_url || (is_file && *it == 0))?;
    let slashes = value[start..].bytes().take_while(|it| *it == b'/').count();
    value.get(start + slashes - 1..)
}
