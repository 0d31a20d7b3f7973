//! Builds the notes for a finding that Docker rejects.

use swarm_plan_core::sentence::Sentence;
use swarm_plan_core::stack::fact::StackProblemDetails;
use swarm_plan_core::stack::problem::{RefusingStep, StackProblem};
use swarm_plan_core::stack::refused::Refused;
use swarm_plan_core::value::release::Release;

use crate::rules::framework::finding::{Finding, NoteRole, Stated};

/// Adds notes to the finding for a `problem` that the loader has found: how far the deploy gets before it fails, and
/// the error that Docker prints. Does nothing if Docker accepts the problem.
///
/// `docker stack deploy` isn't atomic, so the step at which it fails decides what it leaves behind.
pub(super) fn add_docker_notes(problem: &StackProblem, finding: &mut Finding<Stated>) {
    // Older versions of Docker accept a duplicate key. Say so, or a user who deploys this file every day would take the
    // error for a false alarm.
    if matches!(problem.fact, StackProblemDetails::DuplicateKey { .. }) {
        finding.essential_note("Docker 28 and later will reject the file.".to_owned());
        return;
    }

    // Docker has no error for a limit of our parser.
    if matches!(&problem.fact, StackProblemDetails::Syntax { docker, .. } if docker.is_empty()) {
        return;
    }

    let Some(refusal) = &problem.refusal else { return };
    // The note names the release only if it is not the newest.
    let release = refusal.release;
    let (docker, deploy) = if release == Release::V29 {
        ("Docker".to_owned(), "The deploy".to_owned())
    } else {
        (format!("Docker {release}"), format!("With Docker {release}, the deploy"))
    };

    finding.note(match refusal.step {
        RefusingStep::Name => "Docker will reject the name.".to_owned(),
        RefusingStep::Read | RefusingStep::File(..) | RefusingStep::Image => {
            format!("{docker} will reject the file.")
        }
        RefusingStep::Networks => format!("{deploy} will fail before it creates anything."),
        RefusingStep::Secrets | RefusingStep::Configs | RefusingStep::Services => {
            format!("{deploy} will fail before it updates any service.")
        }
        RefusingStep::Manager => {
            format!("{deploy} will fail, and might leave the stack partly updated.")
        }
    });
    if matches!(
        refusal.step,
        RefusingStep::Secrets | RefusingStep::Configs | RefusingStep::Services
    ) {
        finding.add_note(NoteRole::Detail, "It might create networks first.".to_owned());
    }
    if let Some(error) = quotable_error(problem) {
        finding.quote_docker(error);
    }
}

/// Returns the error that Docker prints for a `problem`, shortened to one line for a note.
///
/// Returns `None` if there is none, if Docker combines it with other errors, or if its kind might repeat a secret, as
/// an error about a line of an env file does.
fn quotable_error(problem: &StackProblem) -> Option<Sentence> {
    match problem.fact {
        StackProblemDetails::Interpolation { .. }
        | StackProblemDetails::Cast { .. }
        | StackProblemDetails::EnvFileLine { .. }
        | StackProblemDetails::Undecodable { .. }
        | StackProblemDetails::Syntax { repeats_value: true, .. }
        | StackProblemDetails::Refused { reason: Refused::Template { .. }, .. } => None,
        // A fragment of a combined error, such as one of several duplicate keys, is meaningless
        // alone.
        _ if problem.is_told_with_others() => None,
        _ => {
            let error = problem.answer()?.in_one_line();
            // In a manager's `rpc error: code = … desc = REASON`, only the reason tells the user anything.
            let error =
                Sentence::new(error.split_once(" desc = ").map_or(&*error, |(_, reason)| reason))
                    .shortened();
            Some(error).filter(|it| !it.is_empty())
        }
    }
}
