//! Detects a config or secret whose name doesn't include a version.
//!
//! ## Why
//!
//! Swarm can't change the content of an existing config or secret. If you edit the file but keep
//! the name, the next deployment fails partway through with `only updates to Labels are allowed`.
//!
//! ## Example
//!
//! ```text site.conf
//! listen 80
//! ```
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:1.27
//!     configs: [{source: site, target: /etc/site}]
//! configs:
//!   site: {file: ./site.conf}
//! ```
//!
//! ## Fix
//!
//! Add a version to the config's `name`, and change it whenever you edit the file. Here, the
//! version comes from the variable `SITE_VERSION`.
//!
//! ```yaml good
//! services:
//!   web:
//!     image: nginx:1.27
//!     configs: [{source: site, target: /etc/site}]
//! configs:
//!   site:
//!     name: site-${SITE_VERSION:-1}
//!     file: ./site.conf
//! ```
//!
//! `swarm-plan check --fix --unsafe-fixes --select config-not-versioned` can name the config for you. It appends
//! the first digits of the file's SHA-256 hash to the name. Run it again after each edit to update
//! the name. Docker then creates a new config, replaces the tasks that use it, and keeps the old
//! config for a rollback.
//!
//! The automatic fix doesn't rename secrets, because a hash could help someone guess a weak secret.
//!
//! ## Source
//!
//! SwarmKit, `manager/controlapi/config.go` and `secret.go`.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::Stack;
use swarm_plan_core::stack::config_facts::DIGITS;
use swarm_plan_core::stack::model::{FileObject, Text, is_true, text};

use crate::behavior::message_format::{backticked, backticked_snippet};
use crate::rules::advice::{ContentHashes, next_name};
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::edit::{Patch, YamlFragment};
use crate::rules::framework::rule::{Check, Group, Preset, Rule, RuleContext, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "config-not-versioned",
    summary: "config or secret has no version in its name",
    group: Group::Compose,
    severity: Severity::Info,
    impact: RuleImpact::Minor,
    preset: Preset::Pedantic,
    check: Check::Stack(check),
    ..Rule::DEFAULT
};

fn check(stack: &Stack, context: &mut RuleContext) {
    for secret in stack.secrets.iter().filter(|it| it.file.is_some()) {
        check_name(secret, None, stack, context);
    }

    for config in &stack.configs {
        let Some(file) = &config.file else { continue };
        let hash = stack.context.configs.get(&file.value).map(|it| it.hash.as_str());
        check_name(config, hash, stack, context);
    }
}

/// Reports a config or secret whose name won't change with its file: it has no `name`, or one with an outdated
/// hash. Swarm rejects new content under an existing name. `hash` is that of the current content.
fn check_name(
    object: &Named<FileObject>,
    hash: Option<&str>,
    stack: &Stack,
    context: &mut RuleContext,
) {
    // The deploy doesn't create an external object, so it sends no content for it.
    if is_true(&object.external) {
        return;
    }

    let name = object.value.name.as_ref().filter(|it| !it.value.is_empty());
    let shown = backticked(&object.name.value);
    let (at, message) = match name {
        None => (
            object.name.place,
            format!("the next deploy will fail if the content of {shown} changes"),
        ),
        Some(name) if is_stale(name, &object.name.value, hash) => {
            (name.place, format!("the name of {shown} contains the hash of its old content"))
        }
        // Any other name is trusted to change with the content, for example through a variable.
        Some(_) => return,
    };

    // An outdated name, `KEY.HASH`, gets the current hash. Without a swarm to ask, no name counts as taken.
    let old = name.and_then(|it| it.value.rsplit('.').next());
    let hashes = ContentHashes { old, new: hash };
    let refreshed = name.map(|it| next_name(&it.value, hashes, &|_| false));
    // For an object without a name, the help proposes a variable, and the fix writes `KEY.HASH` if the hash is known,
    // which it never is for a secret.
    let example =
        refreshed.clone().unwrap_or_else(|| format!("{}-${{VERSION}}", object.name.value));
    let name_in_fix = refreshed.or_else(|| versioned(&object.name.value, hash?));
    let patch = name_in_fix.and_then(|it| set_name(object, &it, stack, context));
    context
        .report(at, message)
        .note("Swarm cannot change the content of a config or secret.")
        .help(format!(
            "use a new name whenever the content changes, such as {}",
            backticked_snippet(&format!("name: {example}"))
        ))
        .fix(Patch::risky(patch, "add a hash of the content to the name"));
}

/// Returns a patch that gives a config a `new` name.
fn set_name(
    config: &Named<FileObject>,
    new: &str,
    stack: &Stack,
    context: &RuleContext,
) -> Option<Patch> {
    // Docker looks up the config of a `credential_spec` by its key, so that one must not get a `name`.
    if is_credential_spec(stack, &config.name.value) {
        return None;
    }

    let site = context.editable_entry_at(config.name.place.span)?;
    if text(config.value.name.as_ref()).is_empty() {
        site.insert(&["name"], YamlFragment::text(new))
    } else {
        site.child("name")?.replace(new)
    }
}

/// The maximum length of the key in a generated name. Swarm allows 64 characters in total.
const LONGEST: usize = 64 - 1 - DIGITS;

/// Returns the name `KEY.HASH`, or `None` if Swarm would refuse it.
fn versioned(key: &str, hash: &str) -> Option<String> {
    let is_word = |c: char| c.is_ascii_alphanumeric() || "-_.".contains(c);
    let fits = key.starts_with(|c: char| c.is_ascii_alphanumeric()) && key.chars().all(is_word);
    let key: String = key.chars().take(LONGEST).collect();
    fits.then(|| format!("{key}.{hash}"))
}

/// Returns whether a name ends in a hash that no longer matches the content. Names with variables
/// are managed by the user and are never stale.
fn is_stale(name: &Text, key: &str, hash: Option<&str>) -> bool {
    let Some(hash) = hash else { return false };
    if name.place.is_interpolated() {
        return false;
    }

    let Some((_, old)) = name.value.rsplit_once('.') else { return false };
    let is_hash = old.len() == DIGITS
        && old.bytes().all(|it| it.is_ascii_digit() || (b'a'..=b'f').contains(&it));
    is_hash && old != hash && versioned(key, old).as_ref() == Some(&name.value)
}

/// Returns whether a credential spec uses this config. Docker looks such a config up by its key, so
/// it must not get a `name`.
fn is_credential_spec(stack: &Stack, key: &str) -> bool {
    let mut configs = stack.services.iter().filter_map(|it| it.credential_spec.as_ref());
    configs.any(|it| text(it.config.as_ref()) == key)
}
