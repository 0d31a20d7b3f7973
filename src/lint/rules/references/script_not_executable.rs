//! Detects a script that is mounted from a config or secret without permission to execute it.
//!
//! ## Why
//!
//! By default, Docker mounts configs and secrets with the mode `0444`, which isn't executable. A
//! container that tries to run such a script stops with `permission denied`. Some images silently
//! skip the script instead.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   app:
//!     image: example/app:6.2
//!     entrypoint: /start.sh
//!     configs: [{source: start, target: /start.sh}]
//! configs:
//!   start: {external: true}
//! ```
//!
//! ## Fix
//!
//! Add `mode: 0555` where the service mounts the script:
//!
//! ```yaml good
//! services:
//!   app:
//!     image: example/app:6.2
//!     entrypoint: /start.sh
//!     configs: [{source: start, target: /start.sh, mode: 0555}]
//! configs:
//!   start: {external: true}
//! ```
//!
//! ## Details
//!
//! The rule also reports a program that the image has renamed, such as `minio` in `pgsty/silo`.
//!
//! ## Source
//!
//! Docker's manual, Compose file, `configs`, long syntax; the start script of the image `nginx`: "Ignoring, not
//! executable".

use swarm_plan_core::image::wants_executable;
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::field::FieldValue;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::execution::{ExecutedFile, direct_start, programs};
use crate::behavior::files::{config_path, may_exist, secret_path};
use crate::behavior::message_format::{backticked, backticked_path};
use crate::behavior::services::{command_line, recognized_image, resolved_image_text};
use crate::rules::framework::assumption::Assumption;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::edit::{Patch, YamlFragment};
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact};
use crate::rules::shared::built::unmodified_image_assumption;

pub(crate) const RULE: Rule = Rule {
    id: "script-not-executable",
    summary: "container cannot execute a script or a program",
    group: Group::References,
    severity: Severity::Error,
    impact: RuleImpact::StopsTasks,
    check: Check::Several(&[Check::Service(check), Check::Service(check_renamed)]),
    ..Rule::DEFAULT
};

/// The permission bits of which a file needs at least one to be executable.
const EXECUTE: u32 = 0o111;

/// Reports a config or a secret that has to be executable, because the service runs it or the image expects that at
/// its path. The default mode, `0444`, is not.
///
/// The finding is less certain if the file is only an argument of an unknown entrypoint, which probably executes it.
fn check(service: &Named<Service>, _: &Stack, context: &mut RuleContext) {
    let started = started(service);
    let configs = service.configs.iter().map(|it| (it, config_path(it)));
    let secrets = service.secrets.iter().map(|it| (it, secret_path(it)));
    for (reference, target) in configs.chain(secrets) {
        // Any execute bit, or an unknown mode, may be enough. A reference with an unknown variable has no known path.
        let may_run = FieldValue::of(&reference.mode).may_be(|it| it & EXECUTE != 0);
        if may_run || reference.place.is_unset() {
            continue;
        }

        let program = started.iter().find(|it| it.word.value == target);
        let message = if program.is_some() {
            format!("the container cannot execute {}", backticked_path(&target))
        } else if resolved_image_text(service)
            .is_some_and(|it| wants_executable(&it.value, &target))
        {
            format!("the image ignores {}, which is not executable", backticked_path(&target))
        } else {
            continue;
        };

        let place = reference.mode.as_ref().map_or(reference.place, |it| it.place);
        let site = context.editable_entry_at(reference.place.span);
        let patch = match &reference.mode {
            Some(mode) => context.editable_entry_at(mode.span()).and_then(|it| it.write("0555")),
            None => {
                site.and_then(|it| it.insert(&["mode"], YamlFragment::Inline("0555".to_owned())))
            }
        };

        context
            .draft()
            .assuming_if(program.is_some_and(|it| !it.is_certain), Assumption::Likely)
            .report(place, message)
            .help("add `mode: 0555` to the config in the service")
            .fix(Patch::risky(patch, "allow everyone to execute it"));
    }
}

/// Reports a program that the service starts by its former name, which only the entrypoint of the image still accepts.
fn check_renamed(service: &Named<Service>, _: &Stack, context: &mut RuleContext) {
    let Some(known) = recognized_image(service) else { return };
    for (old, new) in &known.program().renamed_programs {
        let Some(start) = direct_start(service, old) else { continue };
        // A script that knows the new name may choose between both, or create a link.
        let is_new_program = |word: &str| word == new || word.ends_with(&format!("bin/{new}"));
        let may_have_old = command_line(service)
            .any(|it| it.split([' ', '\n', ';']).any(is_new_program))
            || may_exist(service, &format!("/usr/bin/{old}"));
        if may_have_old {
            continue;
        }

        let message = format!("{} has no program {}", backticked(known.name()), backticked(old));
        context
            .draft()
            .assuming(unmodified_image_assumption(service))
            .report(start, message)
            .help(format!("replace {} with {}", backticked(old), backticked(new)));
    }
}

/// Returns the programs that the container executes directly, including that of its health check.
fn started(service: &Service) -> Vec<ExecutedFile<'_>> {
    let test = service.healthcheck.as_ref().filter(|it| !it.test_is_shell);
    let test = test.and_then(|it| it.test.get(1));
    test.map(|word| ExecutedFile { word, is_certain: true })
        .into_iter()
        .chain(programs(service))
        .collect()
}
