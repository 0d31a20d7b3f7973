//! Calls the checks of a rule for each item of their input.

use std::mem::take;
use std::sync::OnceLock;

use swarm_plan_core::cluster;
use swarm_plan_core::source::Sources;
use swarm_plan_core::stack::Stack;

use crate::behavior::calls::ServiceCalls;
use crate::rules::framework::collected::CollectedFindings;
use crate::rules::framework::finding::FindingOrigin;
use crate::rules::framework::suppression::Directive;

use crate::rules::framework::rule::{
    Check, Options, Rule, RuleContext, SimulationView, StackOnCluster, Surroundings,
};

/// A stack, with all that the checks of a rule can read about it.
#[derive(Clone, Copy)]
pub struct CheckedStack<'a> {
    pub stack: &'a Stack,
    pub sources: &'a Sources,
    /// Caches the connections between the services, so that only the first rule that needs them computes them.
    pub calls: &'a OnceLock<ServiceCalls>,
    pub surroundings: Surroundings<'a>,
}

impl Rule {
    /// Runs those checks of this rule that need only the stack files, and adds their findings to `out`.
    ///
    /// The kind of a check decides whether it is called once for each problem that the loader has found, each secret in
    /// plain text (`Exposure`), each service, or the whole stack.
    pub fn check_stack(&self, input: CheckedStack, options: &Options, out: &mut CollectedFindings) {
        let CheckedStack { stack, sources, .. } = input;
        // The context owns the findings while the rule runs, and gives them back at the end.
        let context = RuleContext::new(self, sources, options, take(out));
        let mut rule_context = context.with_stack(self, input);

        for check in self.checks() {
            match check {
                Check::Problem(check) => {
                    rule_context.each(&stack.problems, |problem, context| {
                        context.service = problem.service.as_deref();
                        context.problem = Some(problem);
                        check(problem, context);
                    });
                    rule_context.problem = None;
                }
                Check::Exposure(check) => {
                    rule_context.each(&stack.exposures, |exposure, context| {
                        context.service = exposure.service.as_deref();
                        check(exposure, stack, context);
                    });
                }
                Check::Service(check) => rule_context.each(&stack.services, |service, context| {
                    context.service = Some(service.name.value.as_str());
                    check(service, stack, context);
                }),
                Check::Stack(check) => {
                    rule_context.service = None;
                    rule_context.each([stack], check);
                }
                // These need other inputs, and are run separately.
                Check::Inventory(_)
                | Check::Cluster(_)
                | Check::Placement(_)
                | Check::Change(_)
                | Check::Suppression(_)
                | Check::Several(_) => {}
            }
        }
        *out = rule_context.out;
    }

    /// Runs the checks for problems in the inventory.
    pub fn check_inventory(
        &self,
        problems: &[cluster::Problem],
        sources: &Sources,
        options: &Options,
        out: &mut CollectedFindings,
    ) {
        let mut context = RuleContext::new(self, sources, options, take(out));
        for check in self.checks() {
            if let Check::Inventory(check) = check {
                context.each(problems, check);
            }
        }
        *out = context.out;
    }

    /// Runs those checks of this rule that need the swarm as well as the stack, and adds their findings to `out`.
    ///
    /// If `deployment` has a diff, only the checks for changes run. Otherwise, only those for the cluster and for
    /// placement do, so that calling this in both ways reports nothing twice.
    pub(crate) fn check_deployment(
        &self,
        deployment: &StackOnCluster,
        simulation: Option<&dyn SimulationView>,
        input: CheckedStack,
        options: &Options,
        out: &mut CollectedFindings,
    ) {
        // The context owns the findings while the rule runs, and gives them back at the end.
        let context = RuleContext::new(self, input.sources, options, take(out));
        let mut rule_context = context.with_stack(self, input);
        rule_context.simulation = simulation;

        for check in self.checks() {
            match check {
                Check::Cluster(check) if deployment.diff.is_none() => {
                    rule_context.service = None;
                    rule_context.each([deployment], check);
                }
                Check::Change(check) => {
                    // Mark these findings as coming from the change, instead of from the files alone.
                    rule_context.origin = FindingOrigin::Change;
                    rule_context
                        .each(deployment.diff, |diff, context| check(diff, deployment, context));
                    rule_context.origin = FindingOrigin::State;
                }
                Check::Placement(check) if deployment.diff.is_none() => {
                    rule_context.each(&deployment.stack.services, |service, context| {
                        context.service = Some(service.name.value.as_str());
                        check(service, deployment, context);
                    });
                }
                _ => {}
            }
        }
        *out = rule_context.out;
    }

    /// Runs the checks for suppression comments.
    pub fn check_comments(
        &self,
        directives: &[Directive],
        sources: &Sources,
        options: &Options,
        out: &mut CollectedFindings,
    ) {
        let mut context = RuleContext::new(self, sources, options, take(out));
        for check in self.checks() {
            if let Check::Suppression(check) = check {
                context.each(directives, check);
            }
        }
        *out = context.out;
    }
}
