//! States the facts of a finding before it is reported.

use swarm_plan_core::sentence::Sentence;
use swarm_plan_core::stack::VariableUse;
use swarm_plan_core::stack::nodes::HoldsOnNodes;

use crate::behavior::calls::ServiceCall;
use crate::behavior::calls::route::RouteFault;
use crate::behavior::subject::FindingSubject;
use crate::rules::framework::assumption::Assumption;
use crate::rules::framework::change::ChangeGap;
use crate::rules::framework::diagnostic::{Severity, Spot};
use crate::rules::framework::finding::{Finding, FindingCause, FindingFact, FindingOrigin, Stated};
use crate::rules::framework::rule::{FailureScope, RuleContext};
use crate::rules::framework::shared_cause::SharedCause;

/// The facts of a finding that differ from those of its rule.
#[derive(Debug, Default)]
pub(super) struct FindingOverrides {
    pub(super) subject: Option<FindingSubject>,
    pub(super) assumptions: Vec<Assumption>,
    pub(super) level: Option<Severity>,
    pub(super) is_mild_unless_added: bool,
    pub(super) stops: Option<FailureScope>,
    pub(super) origin: Option<FindingOrigin>,
    pub(super) losses: Vec<String>,
    pub(super) caveat: Option<String>,
    pub(super) cause: Option<FindingCause>,
    pub(super) facts: Vec<FindingFact>,
}

/// A builder that says how one finding differs from the usual finding of its rule. [`Self::report`] ends it.
///
/// - [`Self::downgrade_to`] is for a case that does less harm, such as tasks of a job that only wait for their turn.
/// - [`Self::assuming`] is for a case that does the same harm but might not occur, such as a CPU limit that only
///   some of the nodes reject.
/// - [`Self::with_failure_scope`] says what fails, without changing the severity. For example, a fault in Traefik's
///   settings stops tasks only if it keeps Traefik from starting.
#[must_use]
pub struct Draft<'f, 'a> {
    context: &'f mut RuleContext<'a>,
    overrides: FindingOverrides,
}

impl<'a> RuleContext<'a> {
    /// Starts a finding that has an assumption, a subject other than its key, or another effect than its rule.
    pub fn draft(&mut self) -> Draft<'_, 'a> {
        Draft { context: self, overrides: FindingOverrides::default() }
    }

    /// Starts a finding whose condition may hold only with more nodes than are assumed.
    pub(crate) fn draft_assuming_nodes(&mut self, condition: HoldsOnNodes) -> Draft<'_, 'a> {
        self.draft().assuming(Assumption::of_nodes(condition))
    }
}

impl<'f> Draft<'f, '_> {
    /// Says that the finding is a milder case than the usual one of its rule: it is certain, but stops nothing.
    pub(crate) fn downgrade_to(mut self, level: Severity) -> Self {
        self.overrides.level = Some(self.overrides.level.map_or(level, |it| it.min(level)));
        self
    }

    /// Like [`Self::downgrade_to`], if `condition` holds.
    pub(crate) fn downgrade_if(self, condition: bool, level: Severity) -> Self {
        if condition { self.downgrade_to(level) } else { self }
    }

    /// Says that people live with the finding. It is info, except in the change that adds it.
    pub(crate) fn mild_unless_added(mut self) -> Self {
        self.overrides.is_mild_unless_added = true;
        self
    }

    /// Like [`Self::mild_unless_added`], if `condition` holds.
    pub(crate) fn mild_unless_added_if(self, condition: bool) -> Self {
        if condition { self.mild_unless_added() } else { self }
    }

    /// Like [`Self::assuming`], if `condition` holds.
    pub(crate) fn assuming_if(self, condition: bool, assumption: Assumption) -> Self {
        self.assuming(condition.then_some(assumption))
    }

    /// Says that the finding is less certain than the usual one of its rule. If it holds, it stops the same.
    pub fn assuming(mut self, assumption: impl Into<Option<Assumption>>) -> Self {
        self.overrides.assumptions.extend(assumption.into());
        self
    }

    pub(crate) fn with_subject(mut self, subject: impl Into<Option<FindingSubject>>) -> Self {
        self.overrides.subject = subject.into();
        self
    }

    /// Says which faults of the routing table the finding is about.
    pub(crate) fn of_route_faults(mut self, faults: impl IntoIterator<Item = RouteFault>) -> Self {
        self.overrides.facts.extend(faults.into_iter().map(FindingFact::RouteFault));
        self
    }

    /// States what the finding stops, at whatever level the rule reports it.
    pub(crate) fn with_failure_scope(mut self, stops: FailureScope) -> Self {
        self.overrides.stops = Some(stops);
        self
    }

    /// States that Docker gets no value for a variable. If that use requires one, as `${TAG:?}` does, the deploy stops.
    pub(crate) fn lacking_variable(self, used: &VariableUse) -> Self {
        if used.is_required { self.with_failure_scope(FailureScope::Deploy) } else { self }
    }

    /// If `condition` holds, says that every restart brings the finding, so that this change does not add it.
    pub(crate) fn of_every_restart_if(mut self, condition: bool) -> Self {
        self.overrides.origin = condition.then_some(FindingOrigin::Restart);
        self
    }

    /// Says that the finding is one effect of taking the service with this full name out of the stack.
    pub(crate) fn of_removed(mut self, service: Option<&str>) -> Self {
        if let Some(service) = service {
            self.overrides.cause = Some(FindingCause::RemovedService(service.to_owned()));
        }
        self
    }

    /// Names the cause of the finding, so that all findings with this cause are reported as one.
    pub(crate) fn caused_by(mut self, cause: SharedCause) -> Self {
        self.overrides.facts.push(FindingFact::SharedCause(cause));
        self
    }

    /// Names what the change gives up, such as a version or an address, so that a comment can accept only that.
    pub(crate) fn with_acceptance_keys(
        mut self,
        losses: impl IntoIterator<Item = impl ToString>,
    ) -> Self {
        self.overrides.losses.extend(losses.into_iter().map(|it| it.to_string()));
        self
    }

    /// Adds a note that limits what the finding claims. Compact reports keep it.
    pub(crate) fn with_caveat(mut self, caveat: Option<String>) -> Self {
        self.overrides.caveat = caveat;
        self
    }

    /// If `condition` holds, says that the fix corrects a misspelled word, which no step of a deploy would do.
    pub(crate) fn of_typo_if(mut self, condition: bool) -> Self {
        if condition {
            self.overrides.cause = Some(FindingCause::Typo);
        }
        self
    }

    /// Says why the effect of a change is unknown.
    pub(crate) fn with_change_gap(mut self, gap: ChangeGap) -> Self {
        self.overrides.cause = Some(FindingCause::ChangeGap(gap));
        self
    }

    /// Says that another stack reports the same conflict at a better place.
    pub(crate) fn on_other_side(mut self) -> Self {
        self.overrides.origin = Some(FindingOrigin::OtherSide);
        self
    }

    /// Like [`RuleContext::report`].
    pub fn report(
        self,
        at: impl Into<Spot>,
        message: impl Into<String>,
    ) -> &'f mut Finding<Stated> {
        self.context.add_if_known(at.into(), Sentence::new(message), self.overrides)
    }

    /// Like [`RuleContext::report_known_part`].
    pub(crate) fn report_known_part(
        self,
        at: impl Into<Spot>,
        message: impl Into<String>,
    ) -> &'f mut Finding<Stated> {
        self.context.add(at.into(), Sentence::new(message), self.overrides)
    }

    /// Like [`RuleContext::report_call`].
    pub(crate) fn report_call(
        self,
        call: &ServiceCall,
        message: impl Into<String>,
    ) -> &'f mut Finding<Stated> {
        let finding = self.report(call, message);
        finding.service = Some(call.caller.service.clone());
        if let Some(file) = &call.file {
            let name = file.path.rsplit(['/', '\\']).next().unwrap_or_default();
            finding.note(format!("The host is in line {} of `{name}`.", file.line));
        }
        finding
    }
}
