//! Detects an SSH private key that is mounted with permissions which OpenSSH rejects.
//!
//! ## Why
//!
//! Secrets and configs have the mode `0444` by default, so every user can read them. If the user who runs OpenSSH
//! owns a private key that others can read, OpenSSH ignores the key and prints "UNPROTECTED PRIVATE KEY FILE".
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   backup:
//!     image: example/backup:5.3
//!     secrets:
//!       - {source: backup_key, target: /root/.ssh/id_ed25519}
//! secrets:
//!   backup_key: {external: true}
//! ```
//!
//! ## Fix
//!
//! Set `mode: 0400`. If the container does not run as root, also set `uid`:
//!
//! ```yaml good
//! services:
//!   backup:
//!     image: example/backup:5.3
//!     secrets:
//!       - {source: backup_key, target: /root/.ssh/id_ed25519, mode: 0400}
//! secrets:
//!   backup_key: {external: true}
//! ```
//!
//! ## Source
//!
//! OpenSSH, `sshkey_perm_ok` in `authfile.c`. Reported in docker/compose#9648.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::model::{FileReference, text};
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::files::{config_path, secret_path};
use crate::behavior::message_format::backticked;
use crate::behavior::services::command_line;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "ssh-key-readable",
    summary: "SSH rejects a private key that others can read",
    group: Group::Secrets,
    severity: Severity::Warning,
    impact: RuleImpact::Breaks,
    check: Check::Service(check),
    ..Rule::DEFAULT
};

/// The permissions of the group and of others.
const NOT_OWNER: u32 = 0o077;

/// Reports an SSH private key in a secret or config whose mode gives access to others than its owner.
fn check(service: &Named<Service>, _: &Stack, context: &mut RuleContext) {
    let secrets = service.secrets.iter().map(|it| (it, secret_path(it)));
    let configs = service.configs.iter().map(|it| (it, config_path(it)));
    for (reference, path) in secrets.chain(configs) {
        // The default mode is `0444`. A mode from an unset variable is unknown.
        let is_open = reference
            .mode
            .as_ref()
            .is_none_or(|it| !it.place.is_unset() && it.value & NOT_OWNER != 0);
        // SSH checks the mode only of a key that its own user owns.
        if is_open && is_private_key(&path, service) && is_owner(reference, &path, service) {
            let name = backticked(text(reference.source.as_ref()));
            let message =
                format!("SSH will reject the private key {name}, because others can read it");
            context.report(reference.place, message).help("set `mode: 0400` for it");
        }
    }
}

/// Whether SSH reads a private key from the path: by default, or because an option names it.
fn is_private_key(path: &str, service: &Service) -> bool {
    let (directory, name) = path.rsplit_once('/').unwrap_or_default();
    let is_default =
        (directory.ends_with("/.ssh") && name.starts_with("id_") && !name.contains('.'))
            || (directory == "/etc/ssh" && name.starts_with("ssh_host_") && name.ends_with("_key"));

    let mut values = service.environment.iter().map(|it| text(it.value.as_ref()));
    let command =
        || command_line(service).map(|it| it.value.as_str()).collect::<Vec<_>>().join(" ");
    is_default
        || values.any(|it| it.contains(path) && names_key(it, path))
        || names_key(&command(), path)
}

/// Whether a command line passes `path` to an SSH client as its key.
fn names_key(line: &str, path: &str) -> bool {
    let words: Vec<_> = line.split([' ', '\n', '=', '"', '\'']).collect();
    let is_client =
        |word: &&str| matches!(word.rsplit('/').next(), Some("ssh" | "scp" | "sftp" | "autossh"));
    let is_key_option = |word: &str| word == "-i" || word.ends_with("IdentityFile");

    words.iter().any(is_client)
        && words.windows(2).any(|pair| is_key_option(pair[0]) && pair[1] == path)
}

/// Whether the file belongs to the user of the container. SSH accepts any mode of another user's key.
fn is_owner(reference: &FileReference, path: &str, service: &Service) -> bool {
    let user = text(service.user.as_ref()).split(':').next().unwrap_or_default();
    match (text(reference.uid.as_ref()), user) {
        ("" | "0", "") => !path.starts_with("/home/"),
        ("" | "0", user) => matches!(user, "0" | "root"),
        (owner, user) => user.is_empty() || user == owner,
    }
}
