//! The line about the info-level findings without which "no errors or warnings" would mislead.

use indexmap::IndexSet;
use rustc_hash::FxHashSet;
use swarm_plan_core::plural::format_count;
use swarm_plan_lint::rules::RuleTopic;
use swarm_plan_lint::rules::framework::diagnostic::Severity;
use swarm_plan_lint::rules::framework::finding::FindingCause;

use crate::output::CheckReport;
use crate::output::check::ListedFinding;
use crate::review::mask::masked;

/// Returns one sentence about the hidden info-level findings without which "no errors or warnings" would mislead:
/// secrets in variables, closed swarm ports, and output of Compose that Docker would reject.
///
/// `reported_variables` are the variables whose passwords a printed finding already reports.
pub(super) fn sentence(
    report: &CheckReport,
    reported_variables: &FxHashSet<&str>,
) -> Option<String> {
    let about = |topic: RuleTopic| -> Vec<_> {
        let is_hidden = |severity| severity == Severity::Info && severity < report.options.least;
        report
            .findings()
            .filter(|it| RuleTopic::of(it.rule) == topic && is_hidden(it.severity))
            .collect()
    };

    let others = [RuleTopic::ClosedSwarmPort, RuleTopic::ComposeOutput];
    let others = others.into_iter().filter_map(|it| first_message(&about(it)));
    let clauses: Vec<_> = secrets(&about(RuleTopic::PassedSecret), reported_variables)
        .into_iter()
        .chain(others)
        .collect();
    (!clauses.is_empty()).then(|| {
        let text = clauses.join("; ");
        crate::output::change_gaps::sentence(&format!("{text} (--show info)"))
    })
}

/// Names the first secret that a service gets through a variable, as in `PGPASSWORD: ${DB_PASSWORD}`, and counts the
/// others. A secret is left out if either variable is among the `reported_variables`, which a printed finding already
/// covers.
fn secrets(findings: &[ListedFinding], reported_variables: &FxHashSet<&str>) -> Option<String> {
    let passed = findings.iter().filter_map(|it| match it.unmasked().cause()? {
        FindingCause::PassedSecret(secret) => Some((it, secret)),
        _ => None,
    });
    let unreported = passed.filter(|(_, secret)| {
        let mut variables = secret.sources.iter().chain([&secret.name]);
        !variables.any(|it| reported_variables.contains(it.as_str()))
    });
    let (first, secret) = unreported.clone().next()?;
    let name = masked(&first.stack.masked(), &secret.name);

    // Several services can get the same secret.
    let names: IndexSet<_> = unreported.map(|(_, secret)| &secret.name).collect();
    let others = match names.len() - 1 {
        0 => String::new(),
        more => format!(" and {}", format_count(more, "more secret")),
    };
    Some(format!("`docker service inspect` will show {name}{others}"))
}

fn first_message(findings: &[ListedFinding]) -> Option<String> {
    let (first, rest) = findings.split_first()?;
    let message = &first.masked().message;
    Some(match rest.len() {
        0 => message.clone(),
        more => format!("{message}, with {}", format_count(more, "similar finding")),
    })
}
