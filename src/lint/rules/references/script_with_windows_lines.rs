//! Detects a script that has Windows line endings.
//!
//! ## Why
//!
//! Windows ends each line with an extra carriage return. Linux reads it as part of the
//! interpreter's name in `#!/bin/sh`, so the container stops with `no such file or directory`. If
//! you pass the script to a shell instead, the carriage return becomes part of the last word on
//! each line.
//!
//! ## Example
//!
//! Here, `unix2dos` gives the script the line endings that a Windows editor would.
//!
//! ```sh start.sh
//! #!/bin/sh
//! exec /srv/app
//! ```
//!
//! ```console
//! $ unix2dos start.sh
//! ```
//!
//! ```yaml bad
//! services:
//!   app:
//!     image: example/app:6.2
//!     entrypoint: [/start.sh]
//!     configs: [{source: start, target: /start.sh, mode: 0555}]
//! configs:
//!   start: {file: ./start.sh}
//! ```
//!
//! ## Fix
//!
//! Convert the script to Unix line endings:
//!
//! ```console good
//! $ dos2unix start.sh
//! ```
//!
//! ## Details
//!
//! The rule also reports a byte order mark, which Windows editors can add to the start of a file.
//! nginx mistakes it for a directive and exits.
//!
//! ## Source
//!
//! execve(2); nodejs/docker-node#94.

use swarm_plan_core::image::program::Role;
use swarm_plan_core::image::{has_role, wants_executable};
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::calls::config::marked_for_nginx;
use crate::behavior::execution::runs_file;
use crate::behavior::files::config_path;
use crate::behavior::message_format::backticked_path;
use crate::behavior::mounts::file_extension;
use crate::behavior::services::resolved_image_text;
use crate::rules::advice::SuggestedAction;
use crate::rules::framework::assumption::Assumption;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "script-with-windows-lines",
    summary: "script has the line ends of Windows",
    group: Group::References,
    severity: Severity::Error,
    impact: RuleImpact::StopsTasks,
    check: Check::Several(&[Check::Service(check), Check::Service(check_byte_order_mark)]),
    ..Rule::DEFAULT
};

/// Reports a config whose file has CRLF line endings, if the container runs it as a script.
fn check(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    for reference in &service.configs {
        let source = reference.source.as_ref().map_or("", |it| &it.value);
        let config = stack.configs.iter().find(|it| it.name.value == source);
        let Some(file) = config.and_then(|it| it.file.as_ref()) else { continue };
        let target = config_path(reference);
        let has_windows_lines =
            stack.context.configs.get(&file.value).is_some_and(|it| it.has_windows_lines);
        if !has_windows_lines || !is_run(service, &target) {
            continue;
        }

        let message =
            format!("the container cannot run {} with CRLF line endings", backticked_path(&target));
        context
            .report(file, message)
            .note("The file has Windows line endings. Linux uses LF.")
            .help(SuggestedAction::EditConfig.help_with_caveats(
                "save the file with LF line endings, and add `*.sh text eol=lf` to \
                 `.gitattributes`",
            ));
    }
}

/// Reports the configuration files of nginx that start with a byte order mark, which Windows editors can add.
fn check_byte_order_mark(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    if !resolved_image_text(service).is_some_and(|it| has_role(it, Role::Nginx)) {
        return;
    }
    for place in marked_for_nginx(service, stack) {
        // This is only likely, because nginx may not include every file in its directory.
        context
            .draft()
            .assuming(Assumption::Likely)
            .report(place, "nginx cannot read a file that starts with a byte order mark")
            .note("nginx exits with \"unknown directive\".")
            .help(
                SuggestedAction::EditConfig.help_with_caveats("save the file as UTF-8 without BOM"),
            );
    }
}

/// Whether the container runs a file as a script.
fn is_run(service: &Service, target: &str) -> bool {
    let in_text = |script: &str| {
        file_extension(target) == Some("sh")
            && script
                .split(|c: char| c.is_whitespace() || ";&|\"'".contains(c))
                .any(|it| it == target)
    };
    let mut texts = [&service.entrypoint, &service.command].into_iter().flatten().flatten();
    runs_file(service, target)
        || texts.any(|it| it.value.contains(' ') && in_text(&it.value))
        || resolved_image_text(service).is_some_and(|it| wants_executable(&it.value, target))
}
