//! Decides a verdict. `output` only prints the verdicts that it is given, which `tests/conventions/` enforces.

use indexmap::IndexSet;
use swarm_plan_lint::analysis::outcome::DeployStatus;
use swarm_plan_lint::analysis::verdict::{
    Blame, DeployFailure, Entry, ExitPolicy, FailureReason, Objection, ProblemEffect, Verdict,
};

/// Decides the verdict of a command: the status that it prints, and its reason to fail, if any. `entries` are the
/// problems that it has found, and `policy` says which of them count.
///
/// The status is [`DeployStatus::Fails`] exactly if the command fails because of a problem or an unreadable input.
pub(crate) fn decide(entries: &[Entry], policy: ExitPolicy) -> Verdict {
    // A failing deploy need not fail the command. For example, `diff --new` passes if the stack already failed before.
    let (failing, passing): (Vec<_>, Vec<_>) = entries
        .iter()
        .filter(|it| it.weight.effect().is_failure())
        .partition(|it| policy.rejects_deploy(it.weight));
    let reason = reason_to_fail(entries, &failing, policy);

    // These objections, as from `diff --exit-code`, only say that something differs. They fail the command, but say
    // nothing about the state of the stacks.
    let status = match reason {
        None
        | Some(FailureReason::Objection(
            Objection::Changes | Objection::OtherChanges | Objection::PendingFixes,
        )) => entries.iter().map(|it| it.weight.status_if_passing()).max().unwrap_or_default(),
        Some(_) => DeployStatus::Fails,
    };

    // The verdict still records the worst failing deploy that the policy lets pass, if the change affects its stack.
    let tolerated: Vec<_> = passing.into_iter().filter(|it| it.weight.is_of_change()).collect();
    Verdict::new(status, reason, worst_failure(&tolerated))
}

/// Like [`decide`], for the verdict of a whole command. The debug log shows how it was reached.
pub(crate) fn of_command(entries: &[Entry], policy: ExitPolicy) -> Verdict {
    let verdict = decide(entries, policy);
    for Entry { stack, rule, weight } in entries.iter().filter(|it| it.weight.is_notable()) {
        log::debug!(
            "{} in {stack} {}, and {}",
            rule.unwrap_or("a problem without a rule"),
            weight.explanation(),
            if policy.rejects(*weight) { "fails the command" } else { "lets the command pass" },
        );
    }
    log::debug!("the verdict is {}, because {}", verdict.status().symbol(), explanation(&verdict));
    verdict
}

/// Returns why a command got its verdict, as a clause that follows "because" in the debug log.
fn explanation(verdict: &Verdict) -> String {
    match (verdict.reason(), verdict.status()) {
        (Some(FailureReason::Deploy(it)), _) => {
            format!("the deploy of {} would not succeed", it.stacks.join(", "))
        }
        (Some(FailureReason::Threshold(level)), _) => {
            format!("a finding reaches --fail-on {level}")
        }
        (Some(FailureReason::Objection(it)), _) => {
            format!("no problem fails the command, which still fails for the reason {it:?}")
        }
        (None, DeployStatus::Works) => "no problem affects the result".to_owned(),
        (None, _) => "there are problems, but none fails the command".to_owned(),
    }
}

/// Returns why a command fails, if it does. Of several reasons, it picks the one that matters most to the author of a
/// change. `entries` are all problems, and `failing` has the deploys that fail the command.
fn reason_to_fail(
    entries: &[Entry],
    failing: &[&Entry],
    policy: ExitPolicy,
) -> Option<FailureReason> {
    let deploy = worst_failure(failing);
    let is_reached = entries.iter().any(|it| policy.reaches_threshold(it.weight));
    let threshold = if is_reached { policy.fail_on } else { None };

    match (deploy, threshold) {
        // A blame of `Past` or more means that the change affects the failing stack. The failure of any other stack
        // matters less than a finding that reaches `--fail-on`.
        (Some(deploy), _) if deploy.blame >= Blame::Past => Some(FailureReason::Deploy(deploy)),
        (_, Some(level)) => Some(FailureReason::Threshold(level)),
        (Some(deploy), None) => Some(FailureReason::Deploy(deploy)),
        // An objection is a reason besides problems, such as a difference with `diff --exit-code`.
        (None, None) => policy.objection.map(FailureReason::Objection),
    }
}

/// Sums up the most serious of some failing deploys, with the stacks that fail in this way. Returns `None` if there are
/// no `entries`.
///
/// They are ranked first by *blame*, which is how closely a problem is tied to the change, and then by their effect.
fn worst_failure(entries: &[&Entry]) -> Option<DeployFailure> {
    let rank = |entry: &Entry| (entry.weight.blame(), entry.weight.effect());
    let (blame, effect) = entries.iter().map(|it| rank(it)).max()?;

    // A blame below `Past` means that the change does not touch the stack. A report may show no finding of such a
    // stack, so the verdict names each failing one with that blame, whatever the effect.
    let is_unchanged = blame < Blame::Past;
    let is_alike =
        |it: &&&Entry| rank(it) == (blame, effect) || (is_unchanged && it.weight.blame() == blame);
    let alike = entries.iter().filter(is_alike);

    let stacks: IndexSet<_> = alike.map(|it| it.stack.clone()).collect();
    let has_effect = |stack: &String| {
        entries.iter().any(|it| it.stack == *stack && it.weight.effect() == effect)
    };
    // If the stacks fail in different ways, don't claim that Docker rejects them all.
    let effect = if stacks.iter().all(has_effect) { effect } else { ProblemEffect::Breaks };
    Some(DeployFailure { effect, blame, stacks: stacks.into_iter().collect() })
}

#[cfg(test)]
mod tests {
    use swarm_plan_lint::analysis::outcome::DeployStatus;
    use swarm_plan_lint::analysis::verdict::{
        Blame, Entry, ExitPolicy, FailingDeploys, FailureReason, Objection, ProblemAssessment,
        ProblemEffect, Verdict,
    };
    use swarm_plan_lint::rules::framework::diagnostic::Severity;

    fn verdict(effect: ProblemEffect, blame: Blame, policy: ExitPolicy) -> Verdict {
        let weight = ProblemAssessment::without_finding(effect, blame);
        super::decide(&[Entry { stack: "shop".to_owned(), rule: None, weight }], policy)
    }

    #[test]
    fn a_failing_deploy_counts_according_to_the_policy() {
        let status = |blame, deploys| {
            verdict(ProblemEffect::Breaks, blame, ExitPolicy { deploys, ..ExitPolicy::DEPLOY })
                .status()
        };
        assert_eq!(status(Blame::Past, FailingDeploys::Known), DeployStatus::Fails);
        assert_eq!(status(Blame::Past, FailingDeploys::New), DeployStatus::Risk);
        assert_eq!(status(Blame::UnchangedStack, FailingDeploys::Known), DeployStatus::Fails);
        assert_eq!(status(Blame::UnchangedStack, FailingDeploys::New), DeployStatus::Works);
        assert_eq!(status(Blame::UnchangedGuess, FailingDeploys::Known), DeployStatus::Works);
    }

    #[test]
    fn only_findings_of_the_change_reach_the_threshold() {
        let policy = ExitPolicy::of_check(Severity::Warning);
        let reason = FailureReason::Threshold(Severity::Warning);
        assert_eq!(verdict(ProblemEffect::Risk, Blame::Change, policy).reason(), Some(&reason));
        assert!(!verdict(ProblemEffect::Risk, Blame::Deploy, policy).fails());
    }

    #[test]
    fn differences_fail_the_command_without_changing_its_status() {
        let policy = ExitPolicy { objection: Some(Objection::Changes), ..ExitPolicy::DEPLOY };
        let verdict = super::decide(&[], policy);
        assert!(verdict.fails());
        assert_eq!(verdict.status(), DeployStatus::Works);
    }
}
