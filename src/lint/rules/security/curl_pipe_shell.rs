//! Detects a container that downloads a script and runs it.
//!
//! ## Why
//!
//! The container downloads the script every time it starts. Anyone who controls the URL, or the connection to it,
//! can therefore run code in your swarm. If the download fails, the application doesn't start.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   tool:
//!     image: example/tool:1.0
//!     command: [sh, -c, "curl -fsSL https://get.example.com/install.sh | sh"]
//! ```
//!
//! ## Fix
//!
//! Install the software when you build the image, then use that image and remove the command:
//!
//! ```yaml good
//! services:
//!   tool:
//!     image: example/tool-installed:1.0
//! ```
//!
//! ## Source
//!
//! CIS Docker Benchmark 4.x: trusted content in images. Reported in dockware/dockware#89.

use rustc_hash::FxHashMap;
use swarm_plan_core::shell::{ProgramInvocation, WrapperTarget};
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::execution::commands;
use crate::behavior::services::{backticked_name, command_line};
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "curl-pipe-shell",
    summary: "container runs a script that it downloads",
    group: Group::Security,
    severity: Severity::Warning,
    impact: RuleImpact::Exposes,
    check: Check::Service(check),
    ..Rule::DEFAULT
};

/// Reports the first pipeline in a service's command that runs what it downloads, as `curl URL | sh` does.
fn check(service: &Named<Service>, _: &Stack, context: &mut RuleContext) {
    let line = commands(service);
    // For each pipeline with a download: the index of the item of `entrypoint` or `command` that has it, and the
    // program.
    let mut downloads = FxHashMap::default();

    for command in &line.commands {
        if matches!(command.program(), "curl" | "wget") {
            downloads.insert(command.pipeline, (command.words[0].item, command.program()));
        } else if runs_input(command)
            && let Some((item, program)) = downloads.get(&command.pipeline)
            && let Some(script) = command_line(service).nth(*item)
        {
            let message = format!(
                "{} downloads a script and runs it at each start",
                backticked_name(service)
            );
            let place = context.known_part(script.place, program);
            context.report(place, message).help("install the software in the image instead");
            return;
        }
    }
}

/// Whether a command runs its standard input as a program.
fn runs_input(command: &ProgramInvocation) -> bool {
    let has_no_program = command.words.get(1).is_none_or(|it| it.text == "-");
    command.target == WrapperTarget::Input
        || command.program() == "stdin"
        || (matches!(command.program(), "python" | "python3" | "perl") && has_no_program)
}
