//! User of the service cannot read a secret or config.
//!
//! ## Why
//!
//! Secrets and configs belong to root, unless `uid` sets another user. With a mode such as `0400`,
//! other users cannot read them. The user comes from `user`, or from the `USER` of the image.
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
//! Set the owner of the file:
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
//! ## Source
//!
//! Docker CLI 28.2.2, `cli/compose/convert/service.go`: `uid` and `gid` are `0` by default.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::model::text;
use swarm_plan_core::stack::{Service, Stack};

use crate::models::words::code;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::edit::{New, Patch};
use crate::rules::framework::rule::{Check, Findings, Group, Preset, Rule, Traits};

pub(crate) const RULE: Rule = Rule {
    id: "secret-unreadable-by-user",
    summary: "user of the service cannot read a secret or config",
    group: Group::Secrets,
    severity: Severity::Warning,
    preset: Preset::Default,
    check: Check::Service(check),
    ..Rule::USUAL
};

pub(crate) const TRAITS: Traits = Traits { needs_registry: true, ..Traits::BREAKS };

fn check(service: &Named<Service>, stack: &Stack, found: &mut Findings) {
    let user = match (&service.user, stack.images.config(service)) {
        (Some(user), _) if !user.place.is_unset() => &user.value,
        (None, Some(config)) => &config.user,
        _ => return,
    };
    let (user, group) = match user.split_once(':') {
        Some((user, group)) => (user, Some(group)),
        None => (user.as_str(), None),
    };
    // The number of a named user is unknown, but only root has 0.
    let is_number = user.parse::<u32>().is_ok();
    if matches!(user, "" | "0" | "root") || (!is_number && service.user.is_some()) {
        return;
    }
    for it in service.secrets.iter().chain(&service.configs) {
        let Some(mode) = it.mode.as_ref().filter(|it| !it.place.is_unset()) else { continue };
        let owner = match text(it.uid.as_ref()) {
            "" => "0",
            it => it,
        };
        let group_of_file = match text(it.gid.as_ref()) {
            "" => "0",
            it => it,
        };
        let unknown = [&it.uid, &it.gid].into_iter().flatten().any(|it| it.place.is_unset());
        let of_group = group.is_none_or(|it| it == group_of_file || it.parse::<u32>().is_err());
        let readable = mode.value & 0o004 != 0
            || ((owner == user || (!is_number && owner != "0")) && mode.value & 0o400 != 0)
            || (of_group && mode.value & 0o040 != 0);
        if unknown || readable {
            continue;
        }
        let own = is_number && it.uid.is_none() && mode.value & 0o400 != 0;
        let site = found.site(mode.span()).and_then(|it| it.up()).filter(|_| own);
        let uid = New::Inline(format!("\"{user}\""));
        let patch = site.and_then(|it| it.insert(&["uid"], uid));
        let help = if is_number {
            format!("add `uid: \"{user}\"`, or use a mode such as `0444`")
        } else {
            "add `uid` with the number of this user, or use a mode such as `0444`".to_owned()
        };
        let shown = if is_number { user.to_owned() } else { code(user) };
        let finding = found
            .report(
                mode,
                format!(
                    "user {shown} cannot read {}, which belongs to user {owner}",
                    code(text(it.source.as_ref()))
                ),
            )
            .help(help)
            .fix(Patch::risky(patch, "set the owner of the file"));
        if service.user.is_none() {
            finding.note("The `USER` of the image sets this user.");
        }
    }
}
