//! Calls the checks of a rule for each item of their input.

use std::mem::take;
use std::sync::OnceLock;

use swarm_plan_core::cluster;
use swarm_plan_core::source::Sources;
use swarm_plan_core::stack::Stack;

use crate::models::calls::ServiceCalls;
use crate::rules::framework::collected::CollectedFindings;
use crate::rules::framework::finding::FindingOrigin;
use crate::rules::framework::suppression::Directive;

use crate::rules::framework::rule::{
    Check, Options, Rule, RuleContext, SimulationView, StackOnCluster,
};

impl Rule {
    /// Runs the checks for a stack, its services, its problems and its exposed secrets. All rules share the `calls`.
    pub(crate) fn check_stack(
        &self,
        stack: &Stack,
        calls: &OnceLock<ServiceCalls>,
        sources: &Sources,
        options: &Options,
        out: &mut CollectedFindings,
    ) {
        let context = RuleContext::new(self, sources, options, take(out));
        let mut found = context.with_files(self, stack, calls);

        for check in self.checks() {
            match check {
                Check::Problem(check) => {
                    found.each(&stack.problems, |problem, context| {
                        context.service = problem.service.as_deref();
                        context.problem = Some(problem);
                        check(problem, context);
                    });
                    found.problem = None;
                }
                Check::Exposure(check) => found.each(&stack.exposures, |exposure, context| {
                    context.service = exposure.service.as_deref();
                    check(exposure, stack, context);
                }),
                Check::Service(check) => found.each(&stack.services, |service, context| {
                    context.service = Some(service.name.value.as_str());
                    check(service, stack, context);
                }),
                Check::Stack(check) => {
                    found.service = None;
                    found.each([stack], check);
                }
                Check::Inventory(_)
                | Check::Cluster(_)
                | Check::Placement(_)
                | Check::Change(_)
                | Check::Suppression(_)
                | Check::Several(_) => {}
            }
        }
        *out = found.out;
    }

    /// Runs the checks for problems in the inventory.
    pub(crate) fn check_inventory(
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

    /// Runs the checks for changes if `deployment` has a diff, and those for the cluster and for placement otherwise.
    pub(crate) fn check_deployment(
        &self,
        deployment: &StackOnCluster,
        simulation: Option<&dyn SimulationView>,
        calls: &OnceLock<ServiceCalls>,
        sources: &Sources,
        options: &Options,
        out: &mut CollectedFindings,
    ) {
        let context = RuleContext::new(self, sources, options, take(out));
        let mut found = context.with_files(self, deployment.stack, calls);
        found.simulation = simulation;

        for check in self.checks() {
            match check {
                Check::Cluster(check) if deployment.diff.is_none() => {
                    found.service = None;
                    found.each([deployment], check);
                }
                Check::Change(check) => {
                    found.origin = FindingOrigin::Change;
                    found.each(deployment.diff, |diff, context| check(diff, deployment, context));
                    found.origin = FindingOrigin::State;
                }
                Check::Placement(check) if deployment.diff.is_none() => {
                    found.each(&deployment.stack.services, |service, context| {
                        context.service = Some(service.name.value.as_str());
                        check(service, deployment, context);
                    });
                }
                _ => {}
            }
        }
        *out = found.out;
    }

    /// Runs the checks for suppression comments.
    pub(crate) fn check_comments(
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
