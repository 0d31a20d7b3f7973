//! Makes one finding of those that have one cause.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use indexmap::IndexMap;
use swarm_plan_core::plural::format_count;

use crate::behavior::subject::FindingSubject;
use crate::behavior::traefik::route_change::{RouteChange, RouteEvent};
use crate::rules::framework::assumption::Assumption;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::{Finding, FindingOrigin, Help};
use crate::rules::framework::rule::FailureScope;
use crate::rules::{COVERED, id};

/// The most other effects that a finding lists.
const MAX_EFFECTS: usize = 8;

/// Drops the finding that a job doesn't set a variable, if another says that the change has removed it.
pub(super) fn join_lost_variables(findings: &mut Vec<Finding>) {
    let losses: Vec<_> =
        findings.iter().filter(|it| it.rule == id::DEPLOY_INPUT_MISSING).cloned().collect();
    findings.retain(|finding| !losses.iter().any(|it| finding.repeats_lost_variable(it)));
}

/// Joins the conflicts that the ports of one range have with one stack into that of the first port.
///
/// Docker expands `8000-8009:8000-8009` to ten ports, so that one line would otherwise get up to ten findings.
pub(super) fn join_port_ranges(findings: &mut Vec<Finding>) {
    // The check that compares with the running services has the origin `Change`. It already reports at most one port
    // for each service, so it has nothing to join.
    let is_port_conflict = |finding: &mut Finding| {
        [id::PORT_CONFLICT, id::PORT_HELD_BY_ANOTHER_SERVICE].contains(&finding.rule)
            && finding.origin != FindingOrigin::Change
    };

    let mut findings_by_range: IndexMap<_, Vec<Finding>> = IndexMap::new();
    for finding in findings.extract_if(.., is_port_conflict) {
        // A range that overlaps the ports of two other stacks keeps one finding for each of them.
        let stacks = match finding.conflict() {
            Some(FindingSubject::Shared { stacks, .. }) => Some(stacks.clone()),
            _ => None,
        };
        // The ports of a range all have the span of that range.
        let key = (finding.rule, finding.span, finding.severity, finding.service.clone(), stacks);
        findings_by_range.entry(key).or_default().push(finding);
    }

    for mut same_range in findings_by_range.into_values() {
        let mut first = same_range.remove(0);
        if !same_range.is_empty() {
            first.add_effect(format!(
                "this also applies to {} of this range",
                format_count(same_range.len(), "more port")
            ));
        }
        // A subject identifies a problem when `check --new` compares the findings with those of the base commit.
        // Keeping the subject of each port makes the finding new if a change extends the conflict to further ports.
        first.subjects.extend(same_range.into_iter().flat_map(|it| it.subjects));
        findings.push(first);
    }
}

/// Joins the findings that assume an unfilled placeholder in an env file into one, whose help says how to declare them.
///
/// A step of the deploy script, such as `sed` on a file that we cannot determine, might fill them all in. A note in
/// each finding says so, and "if it does" in the help refers to that step.
pub(super) fn join_unfilled_placeholders(findings: &mut Vec<Finding>) {
    let is_of_placeholder = |finding: &mut Finding| {
        finding.assumptions.iter().any(|it| matches!(it, Assumption::NotFilledBy(_)))
    };
    let mut others: Vec<_> = findings.extract_if(.., is_of_placeholder).collect();
    if others.is_empty() {
        return;
    }

    // The worst finding stands for all. Among equals, prefer one that is printed to one that is only counted.
    others.sort_by_key(|it| {
        (Reverse((it.severity, it.stage.impact)), it.unlisted.is_some(), it.span)
    });
    // Services that share an env file repeat its findings, so count places instead of findings.
    let places: BTreeSet<_> = others.iter().map(|it| it.span).collect();
    let mut first = others.remove(0);
    if places.len() > 1 {
        let more = format_count(places.len() - 1, "more value");
        first.essential_note(format!("The same goes for {more}."));
    }
    first.help(
        Help::from(
            "if it does, list the text that it replaces under `placeholders` in swarm-plan.toml",
        )
        .or("write the real values in the env file"),
    );
    first.stage.covered.extend(others);
    findings.push(first);
}

/// Joins the findings about the removal of one service into the worst of them, which lists the others as further
/// effects. An `unlisted` finding is only counted and never printed, so it stays as it is.
pub(super) fn join_removals(findings: &mut Vec<Finding>) {
    let mut groups: IndexMap<_, Vec<Finding>> = IndexMap::new();
    for it in findings.extract_if(.., |it| it.removed_service().is_some() && it.unlisted.is_none())
    {
        groups.entry(it.removed_service().cloned()).or_default().push(it);
    }

    for mut group in groups.into_values() {
        group.sort_by_key(|it| Reverse((it.severity, it.stage.impact)));
        let mut worst = group.remove(0);
        for other in group.iter().take(MAX_EFFECTS) {
            worst.add_effect(other.message.clone());
        }
        if group.len() > MAX_EFFECTS {
            worst.add_effect(format!("{} more", group.len() - MAX_EFFECTS));
        }
        findings.push(worst);
    }
}

/// Reports a Traefik route that a change takes down with the finding that causes it, if there is one, and drops the
/// findings that this makes redundant. For example, the finding about a misspelled middleware then names the route that
/// it disables.
///
/// `stack` is the name of the stack, and `is_cause` selects the findings that may count as a cause.
pub fn join_routes(
    findings: &mut Vec<Finding>,
    stack: &str,
    routes: &[RouteChange],
    is_cause: impl Fn(&Finding) -> bool,
) {
    // A route that `is_explained` has already been attributed to the finding about its cause.
    let mut losses: Vec<_> =
        routes.iter().filter(|it| it.is_loss() && !it.is_explained).cloned().collect();
    if losses.is_empty() {
        return;
    }

    let causes = findings.iter_mut().filter(|it| is_cause(it));
    // A finding with `outages` already names the routes that it takes down. `explain` marks the losses that a finding
    // accounts for.
    for finding in causes.filter(|it| it.stage.outages.is_empty()) {
        finding.explain(stack, &mut losses);
    }
    findings.retain(|finding| !reports_explained_loss(finding, stack, &losses));
}

/// Whether a finding reports only those `losses` of routes for which another finding gives the cause.
fn reports_explained_loss(finding: &Finding, stack: &str, losses: &[RouteChange]) -> bool {
    let is_about_loss = [id::ROUTE_REMOVED, id::ROUTE_LOSES_PROTECTION].contains(&finding.rule);
    // The settings can make a loss an error, which its cause may not be.
    if !is_about_loss || finding.severity == Severity::Error {
        return false;
    }

    let is_about_removal = finding.rule == id::ROUTE_REMOVED;
    !losses.iter().filter(|route| !route.is_explained).any(|route| {
        let is_removal = route.change == RouteEvent::Goes;
        route.key_in(stack) == finding.service.as_deref() && is_removal == is_about_removal
    })
}

impl Finding {
    /// Whether it reports a held port that `conflict`, between two services of the same stack, already points at.
    #[doc(hidden)]
    pub fn is_other_end_of(&self, conflict: &Self) -> bool {
        self.rule == id::PORT_HELD_BY_ANOTHER_SERVICE
            && conflict.rule == id::PORT_CONFLICT
            && conflict.is_new()
            && conflict.related.iter().any(|it| it.span == self.span)
    }

    /// Whether another analysis of the same files has `other`, a more specific finding about the same fault.
    #[doc(hidden)]
    pub fn is_covered_by(&self, other: &Finding) -> bool {
        (self.span == other.span && self.yields_to(other.rule, other.severity))
            || self.repeats_lost_variable(other)
    }

    /// Whether it says that a job doesn't set a variable, and `loss` says that the change has removed it. That doesn't
    /// hold for a required variable, because only this finding says that the deploy fails.
    fn repeats_lost_variable(&self, loss: &Finding) -> bool {
        let is_never_set = self.rule == id::VARIABLE_NOT_PASSED && !self.subjects.is_empty();
        is_never_set
            && self.stage.stops != FailureScope::Deploy
            && loss.rule == id::DEPLOY_INPUT_MISSING
            && loss.span.contains(self.span)
    }

    /// Like [`Self::is_covered_by`], for a finding that a comment has silenced.
    #[doc(hidden)]
    pub fn is_covered_by_silenced(&self, other: &Finding) -> bool {
        self.span == other.span && self.yields_to(other.rule, other.severity)
    }

    /// Whether a finding of this `rule` and `severity` makes it redundant, if both are at the same place.
    fn yields_to(&self, rule: &str, severity: Severity) -> bool {
        severity >= self.severity && COVERED.contains(&(rule, self.rule))
    }
}
