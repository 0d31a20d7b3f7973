//! Detects a secret or config that the service's user doesn't have permission to read.
//!
//! ## Why
//!
//! Secrets and configs are owned by root unless you set `uid`. With a restrictive mode such as `0400`, a container
//! that runs as another user can't read the file. The container's user comes from the service's `user` key, or from
//! the image's `USER` instruction.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:1.27
//!     user: "1000:1000"
//!     secrets: [{source: key, target: key, mode: 0400}]
//! secrets:
//!   key: {external: true}
//! ```
//!
//! ## Fix
//!
//! Set `uid` to make the service's user the owner of the file:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: nginx:1.27
//!     user: "1000:1000"
//!     secrets: [{source: key, target: key, mode: 0400, uid: "1000"}]
//! secrets:
//!   key: {external: true}
//! ```
//!
//! ## Details
//!
//! Elasticsearch also exits if everyone can read the secret in `ELASTIC_PASSWORD_FILE`, as Swarm's default mode allows.
//!
//! ## Source
//!
//! Docker CLI 28.2.2, `cli/compose/convert/service.go`: `uid` and `gid` are `0` by default.

use swarm_plan_core::source::{Named, Spanned};
use swarm_plan_core::stack::file_support::file_reader;
use swarm_plan_core::stack::model::{FileReference, Text, text};
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::files::secret_path;
use crate::behavior::message_format::backticked;
use crate::behavior::services::backticked_name;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::edit::{Patch, YamlFragment};
use crate::rules::framework::finding::{Finding, FindingFact, Help, Stated};
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact, RuleTag};
use crate::rules::secrets::variable_help::access_keys;

pub(crate) const RULE: Rule = Rule {
    id: "secret-unreadable-by-user",
    summary: "user of the service cannot read a secret or config",
    group: Group::Secrets,
    severity: Severity::Warning,
    impact: RuleImpact::Breaks,
    check: Check::Several(&[Check::Service(check), Check::Service(check_file_variables)]),
    tags: &[RuleTag::NeedsRegistry, RuleTag::CanKeepTasksFromStarting],
    ..Rule::DEFAULT
};

/// The permissions to read a file.
const OWNER_READS: u32 = 0o400;
const GROUP_READS: u32 = 0o040;
const OTHERS_READ: u32 = 0o004;

/// The mode of a secret without `mode`.
const DEFAULT_MODE: u32 = 0o444;

/// The user that runs a container.
struct User<'a> {
    name: &'a str,
    group: Option<&'a str>,
    is_number: bool,
}

/// Reports each secret or config whose `mode` keeps the container's user from reading it.
fn check(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    let Some(user) = unprivileged_user(service, stack) else { return };

    for file in service.secrets.iter().chain(&service.configs) {
        // Everyone can read a file with the default mode, and a mode from an unset variable is unknown.
        let Some(mode) = file.mode.as_ref().filter(|it| !it.place.is_unset()) else { continue };
        if may_read(&user, file, mode.value) {
            continue;
        }

        let finding = report(&user, file, mode, context);
        if service.user.is_none() {
            finding.note("The `USER` of the image sets this user.");
        }
    }
}

/// Reports a secret in a `_FILE` variable that lacks the mode or the owner which the image demands. For example,
/// Elasticsearch exits if the secret in `ELASTIC_PASSWORD_FILE` has Swarm's default mode.
fn check_file_variables(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    for variable in &service.environment {
        let path = text(variable.value.as_ref());
        let Some(file) = service.secrets.iter().find(|it| secret_path(it) == path) else {
            continue;
        };
        let Some(reader) = file_reader(service, &variable.name) else { continue };
        // `keys` are the `mode` and the `uid` that the image demands. Most images accept any.
        let Some(keys) = access_keys(&reader) else { continue };
        // A mode from an unset variable is unknown.
        if file.mode.as_ref().is_some_and(|it| it.place.is_unset()) {
            continue;
        }

        let mode = file.mode.as_ref().map_or(DEFAULT_MODE, |it| it.value);
        let source = backticked(text(file.source.as_ref()));
        let name = backticked_name(service);
        // `owner` is the user who has to read the file. Skip it if `check` already tests the container's user.
        let owner = reader.owner.filter(|_| unprivileged_user(service, stack).is_none());
        let cannot_read = |owner: &String| {
            !may_read(&User { name: owner, group: None, is_number: true }, file, mode)
        };
        let message = if !reader.modes.contains(&format!("{mode:04o}").as_str()) {
            format!("{name} will not start, because the secret {source} has the mode {mode:04o}")
        } else if let Some(owner) = owner.map(|it| it.to_string()).filter(cannot_read) {
            format!("{name} will not start, because its user {owner} cannot read {source}")
        } else {
            continue;
        };
        context
            .report(file.place, message)
            .help(format!("give the secret {keys} in the service's `secrets`"))
            .add_facts([FindingFact::TasksMightNotStart]);
    }
}

/// Returns the user that the service or its image sets, unless it is root or unknown.
fn unprivileged_user<'a>(service: &'a Named<Service>, stack: &'a Stack) -> Option<User<'a>> {
    let written = match (&service.user, stack.images.config(service)) {
        // An unset variable, as in `user: ${UID}`, leaves the user unknown.
        (Some(user), _) if !user.place.is_unset() => &user.value,
        (None, Some(config)) => &config.user,
        _ => return None,
    };
    let (name, group) = match written.split_once(':') {
        Some((name, group)) => (name, Some(group)),
        None => (written.as_str(), None),
    };

    let is_number = name.parse::<u32>().is_ok();
    // An image without `USER` runs as root.
    let is_root = matches!(name, "" | "0" | "root");
    // The ID behind a name in the service, such as `user: app`, is unknown. A name in the image's own `USER` is taken
    // to have an ID other than 0.
    let has_unknown_id = !is_number && service.user.is_some();
    if is_root || has_unknown_id {
        return None;
    }
    Some(User { name, group, is_number })
}

/// Whether the user can read the file, or that depends on an unknown ID.
fn may_read(user: &User, file: &FileReference, mode: u32) -> bool {
    if [&file.uid, &file.gid].into_iter().flatten().any(|it| it.place.is_unset()) {
        return true;
    }

    let owner = id_or_root(file.uid.as_ref());
    let group = id_or_root(file.gid.as_ref());
    let may_own = owner == user.name || (!user.is_number && owner != "0");
    let may_be_in_group = user.group.is_none_or(|it| it == group || it.parse::<u32>().is_err());

    mode & OTHERS_READ != 0
        || (may_own && mode & OWNER_READS != 0)
        || (may_be_in_group && mode & GROUP_READS != 0)
}

fn id_or_root(id: Option<&Text>) -> &str {
    match text(id) {
        "" => "0",
        id => id,
    }
}

/// Reports a mounted `file` whose `mode` keeps the container's `user` from reading it.
fn report<'f>(
    user: &User,
    file: &FileReference,
    mode: &Spanned<u32>,
    context: &'f mut RuleContext,
) -> &'f mut Finding<Stated> {
    let name = user.name;
    let shown = if user.is_number { name.to_owned() } else { backticked(name) };
    let source = backticked(text(file.source.as_ref()));
    let owner = id_or_root(file.uid.as_ref());

    let help: Help = if user.is_number {
        Help::from(format!("add `uid: \"{name}\"`")).or("use a mode such as `0444`")
    } else {
        Help::from("add `uid` with the number of this user").or("use a mode such as `0444`")
    };
    // `uid` only takes a number, and owning the file only helps if the mode lets the owner read.
    let patch = if user.is_number && file.uid.is_none() && mode.value & OWNER_READS != 0 {
        let uid = YamlFragment::Inline(format!("\"{name}\""));
        context.editable_entry_at(mode.span()).and_then(|it| it.up()?.insert(&["uid"], uid))
    } else {
        None
    };

    context
        .report(mode, format!("user {shown} cannot read {source}, which belongs to user {owner}"))
        .help(help)
        .fix(Patch::risky(patch, "set the owner of the file"))
}
