//! Builds the note that quotes Docker's own error in a finding.

use swarm_plan_core::sentence::Sentence;
use swarm_plan_core::stack::fact::Fact;
use swarm_plan_core::stack::problem::{Problem, Step};
use swarm_plan_core::stack::refused::Refused;
use swarm_plan_core::value::release::Release;

/// Returns a one-line note with the effect of a problem on the deploy and Docker's error, or `None`
/// if Docker does not refuse it.
pub(super) fn docker_note(problem: &Problem) -> Option<Sentence> {
    let refusal = problem.refusal.as_ref()?;
    // The message names the release only if it is not the newest.
    let newest = refusal.release == Release::V29;
    let stops = if newest {
        "The deploy stops here.".to_owned()
    } else {
        format!("With Docker {}, the deploy stops here.", refusal.release)
    };

    let effect = match refusal.step {
        Step::Name => "Docker refuses the name.".to_owned(),
        Step::Read | Step::File(..) | Step::Image if newest => {
            "Docker refuses the file.".to_owned()
        }
        Step::Read | Step::File(..) | Step::Image => {
            format!("Docker {} refuses the file.", refusal.release)
        }
        Step::Networks => format!("{stops} Nothing is created yet."),
        Step::Secrets | Step::Configs | Step::Services => {
            format!("{stops} It creates the networks, but no service.")
        }
        Step::Manager => format!("{stops} Other parts of the stack can already be deployed."),
    };

    let error = error(problem).map(|it| format!(" Docker's error: {it}"));
    Some((effect + &error.unwrap_or_default()).into())
}

/// Returns Docker's error, or `None` if it might repeat a secret: an interpolated value, a line of
/// an env file, or a value that could not be converted.
fn error(problem: &Problem) -> Option<Sentence> {
    match problem.fact {
        Fact::Interpolation { .. }
        | Fact::Cast { .. }
        | Fact::EnvFileLine { .. }
        | Fact::Undecodable { .. }
        | Fact::Syntax { repeats_value: true, .. }
        | Fact::Refused { reason: Refused::Template { .. }, .. } => None,
        // A fragment of a combined error, such as one of several duplicate keys, is meaningless
        // alone.
        _ if problem.is_told_with_others() => None,
        _ => {
            let error = problem.answer()?.in_one_line();
            // The start of a manager's error only names the protocol.
            let error =
                Sentence::new(error.split_once(" desc = ").map_or(&*error, |(_, reason)| reason))
                    .shortened();
            Some(error).filter(|it| !it.is_empty())
        }
    }
}
