//! The line about the info-level findings without which "no errors or warnings" would mislead.

use indexmap::IndexSet;
use swarm_plan_core::plural::format_count;

use crate::output::CheckReport;
use crate::output::check::ListedFinding;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::id;

/// Returns one sentence about all such findings that the report does not print.
pub(super) fn sentence(report: &CheckReport) -> Option<String> {
    let of_rule = |rule: &str| -> Vec<_> {
        let is_hidden = |severity| severity == Severity::Info && severity < report.options.least;
        report.findings().filter(|it| it.rule == rule && is_hidden(it.severity)).collect()
    };

    let others = [id::REQUIRED_PORT_CLOSED, id::COMPOSE_OUTPUT_REFUSED];
    let others = others.into_iter().filter_map(|rule| first_message(&of_rule(rule)));
    let clauses: Vec<_> =
        secrets(&of_rule(id::SECRET_FROM_VARIABLE)).into_iter().chain(others).collect();
    (!clauses.is_empty()).then(|| {
        let text = clauses.join("; ");
        crate::output::doubts::sentence(&format!("{text} (--show info)"))
    })
}

/// Names the first secret that is passed through a variable, and counts the others.
fn secrets(findings: &[ListedFinding]) -> Option<String> {
    let first = findings.first()?;
    // The finding is at the name, which an item of a list has in one string with its value.
    let span = first.unmasked().span;
    let written = first.stack.unmasked().sources.get(span.source).text.get(span.range())?;
    let name = written.trim_matches(['"', '\'']).split('=').next()?;

    // Several services can get the same secret.
    let messages: IndexSet<_> = findings.iter().map(|it| &it.unmasked().message).collect();
    Some(match messages.len() - 1 {
        0 => format!("the secret {name} is passed through a variable"),
        more => {
            format!("{name} and {} are passed through variables", format_count(more, "more secret"))
        }
    })
}

fn first_message(findings: &[ListedFinding]) -> Option<String> {
    let (first, rest) = findings.split_first()?;
    let message = &first.masked().message;
    Some(match rest.len() {
        0 => message.clone(),
        more => format!("{message}, with {}", format_count(more, "similar finding")),
    })
}
