//! Messages for inputs that a command cannot work with: a stack that Docker refuses, and an
//! inventory with mistakes.

use std::path::PathBuf;

use swarm_plan_core::cluster::Problem;
use swarm_plan_core::plural::format_count;
use swarm_plan_core::source::Sources;
use swarm_plan_core::stack;
use swarm_plan_lint::analysis::inventory::{is_misspelled, severity_of_mistake};
use swarm_plan_lint::deploy_tools::command::SuggestedCommand;
use swarm_plan_lint::rules::framework::diagnostic::Severity;
use swarm_plan_lint::rules::framework::invisible::InvisibleCharacter;
use swarm_plan_lint::rules::framework::rule::FailureScope;
use swarm_plan_lint::rules::inventory::invalid_inventory;
use swarm_plan_project::deploy::DeployInputs;
use swarm_plan_project::deploy::judged_swarm::RejectedStack;
use swarm_plan_project::deploy::rejected_files::RejectedFiles;
use termcolor::NoColor;

use crate::cli::{args, terminal};
use crate::output::finding::{FindingBlock, group_by_remedy};
use crate::output::{self, Rejection};
use crate::review::location::FindingLocation;
use crate::review::reported_finding::ReportedFinding;
use crate::review::stack_diagnostics::StackDiagnostics;
use crate::review::{mask, status_findings};

/// Reports why Docker refuses a stack, and the command that shows all of its problems.
pub(super) fn report(inputs: &DeployInputs, refused: RejectedFiles, args: &args::StackArgs) {
    terminal::complain(&describe(inputs, refused, args.show_secrets));
    suggest_check(&check_command(inputs, args));
}

/// Explains why Docker rejects a stack, with the findings of `check`. If none of those accounts for the rejection,
/// Docker's own first error is put before them.
pub(super) fn rejection(rejected: RejectedStack, args: &args::StackArgs) -> Rejection {
    let mut findings = status_findings::of_rejected(&rejected, args.show_secrets);
    // The findings that make Docker refuse the deploy come first.
    findings.sort_by_key(|it| it.stage.stops != FailureScope::Deploy);
    let mut errors: Vec<_> = findings.iter().map(ReportedFinding::block).collect();

    let RejectedStack { inputs, refused, .. } = rejected;
    let check_command = check_command(&inputs, args);
    let is_explained = findings.iter().any(|it| it.stage.stops == FailureScope::Deploy);
    if !is_explained {
        let message = describe(&inputs, refused, args.show_secrets);
        let mut block = FindingBlock::new(Severity::Error, message);
        block.help.push(format!("run `{check_command}` for details").into());
        errors.insert(0, block);
    }
    Rejection {
        label: inputs.deploy.label(),
        name: inputs.deploy.stack_name(),
        errors,
        check_command,
    }
}

/// The most errors that are printed for a stack that Docker refuses.
const MAX_ERRORS: usize = 10;

/// Prints a rejection to standard error, for output that a program reads.
pub(super) fn report_rejection(rejection: &Rejection) {
    let label = output::escape_control_chars(&rejection.label);
    terminal::complain(&format!("Docker will reject the stack {label}"));

    let blocks = group_by_remedy(rejection.errors.iter().cloned(), false);
    blocks.iter().take(MAX_ERRORS).for_each(print_block);
    if blocks.len() > MAX_ERRORS {
        terminal::tell(&format!("and {}", format_count(blocks.len() - MAX_ERRORS, "more error")));
    }
    suggest_check(&rejection.check_command);
}

fn suggest_check(command: &str) {
    terminal::tell(&format!("run `{command}` to see all problems and how to fix them"));
}

/// Returns the command that shows all problems of a stack.
fn check_command(inputs: &DeployInputs, args: &args::StackArgs) -> String {
    let files = inputs.files.iter().map(|id| PathBuf::from(&inputs.sources.get(*id).name));
    let mut options = args::StackArgs { files: files.collect(), ..args.clone() }.options();
    // Standard input cannot be read again.
    options.retain(|(_, value)| value != "<stdin>");

    let check = SuggestedCommand::swarm_plan(
        &inputs.deploy.swarm_selection().cloned().unwrap_or_default(),
        "check",
    );
    options.iter().fold(check, |it, (name, value)| it.option(name, value)).into()
}

/// Returns one message for stack files that Docker refuses to load: the location, followed by Docker's own error. The
/// error may quote the stack, so secrets are masked unless `show_secrets` is set.
pub(super) fn describe(
    inputs: &DeployInputs,
    refused: RejectedFiles,
    show_secrets: bool,
) -> String {
    let RejectedFiles { sources, stack, verdict } = refused;
    let docker = verdict.sentence();
    let location = verdict.at.map(|span| format!("{}: ", FindingLocation::of(&sources, span)));

    // If only this program rejects the text, Docker has no error for it.
    let mut errors = stack.files.iter().flat_map(|it| &it.document.errors);
    let our_error = errors.find(|it| it.docker().is_empty()).map(|it| it.message().clone());
    let mut message = match our_error {
        Some(error) if docker.is_empty() => error.to_string(),
        _ => format!("Docker's error: {docker}"),
    };

    if !show_secrets {
        message = mask_env_lines(message, &stack.problems);

        let hidden = &inputs.secrets(&sources, &stack);
        message = mask::masked(
            &StackDiagnostics { hidden, ..StackDiagnostics::new(&sources, &[]) },
            &message,
        );
    }

    format!("{}{}", location.unwrap_or_default(), message.trim_end())
}

/// Masks the unreadable lines of env files, which may hold a secret whatever they look like.
fn mask_env_lines(mut message: String, problems: &[stack::StackProblem]) -> String {
    for problem in problems {
        if let stack::StackProblemDetails::EnvFileLine { reason, .. } = &problem.fact
            && let Some(line) = reason.repeated()
        {
            message = message.replace(line, "***");
        }
    }
    message
}

/// Reports the mistakes of the inventory, and returns whether it can be used despite them.
pub(super) fn check_inventory(inputs: &DeployInputs) -> bool {
    let blocks: Vec<_> =
        inputs.inventory.iter().map(|it| inventory_block(it, &inputs.sources)).collect();
    blocks.iter().for_each(print_block);

    if inputs.inventory.iter().any(|it| it.kind.loses_value() && !is_misspelled(&it.kind)) {
        terminal::complain("an inventory looks like this:");
        invalid_inventory::EXAMPLE.into_iter().for_each(terminal::tell);
    }
    blocks.iter().all(|it| it.severity < Severity::Error)
}

/// Describes a mistake in the inventory. It is an error if the inventory cannot be used.
fn inventory_block(problem: &Problem, sources: &Sources) -> FindingBlock {
    let invisible = InvisibleCharacter::at(sources, problem.span);
    let severity = severity_of_mistake(problem, sources);
    let mut block = FindingBlock::new(severity, problem.message().to_string());
    block.locations.push(FindingLocation::of(sources, problem.span));
    // With an invisible character, such as a no-break space, the line looks right, so the usual help would mislead.
    if let Some(cause) = invisible {
        block
            .notes
            .push(format!("There is {cause} at {}.", FindingLocation::of(sources, cause.span)));
        block.help.push(cause.help().into());
    } else if let Some(help) = invalid_inventory::help(problem, sources) {
        block.help.push(help);
    }
    block
}

/// Prints a finding and a blank line to standard error.
pub(super) fn print_block(block: &FindingBlock) {
    let mut text = NoColor::new(Vec::new());
    // Writing to a `Vec` cannot fail.
    let _ = block.write(output::WIDTH, &mut text);
    terminal::tell(&String::from_utf8_lossy(text.get_ref()));
    terminal::tell("");
}
