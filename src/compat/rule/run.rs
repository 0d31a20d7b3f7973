//! Runs a released rule, which can be built in or written by a user of the library.

use std::sync::OnceLock;

use swarm_plan_core::cluster;
use swarm_plan_core::source::Sources;
use swarm_plan_core::stack::Stack;

use crate::analysis::cluster_rules::with_simulation;
use crate::compat::found::Found;
use crate::compat::rule::{Check, Findings, Options, Rule, StackOnCluster};
use crate::rules::framework::suppression::Directive;

impl Rule {
    /// Runs the rule's checks for a stack, its services, its problems and its exposed secrets.
    ///
    /// This lets a user of the library run a single rule. The findings are added to `out`. Checks that need the nodes
    /// or a diff are skipped: see [`Self::run_on`].
    pub fn run(
        &'static self,
        stack: &Stack,
        sources: &Sources,
        options: &Options,
        out: &mut Found,
    ) {
        // This caches which services call each other, so that the checks work it out at most once.
        let calls = OnceLock::new();
        let mut found = Findings::of(self, sources, options, out);
        found.inner = found.inner.with_files(&self.properties(), stack, &calls);

        for check in self.checks() {
            // These say what the next findings are about, so they must not carry over from the previous check.
            found.inner.service = None;
            found.inner.problem = None;
            match check {
                Check::Problem(check) => found.each(&stack.problems, |problem, found| {
                    found.inner.service = problem.service.as_deref();
                    found.inner.problem = Some(problem);
                    check(problem, found);
                }),
                Check::Exposure(check) => found.each(&stack.exposures, |exposure, found| {
                    found.inner.service = exposure.service.as_deref();
                    check(exposure, stack, found);
                }),
                Check::Service(check) => found.each(&stack.services, |service, found| {
                    found.inner.service = Some(&service.name.value);
                    check(service, stack, found);
                }),
                Check::Stack(check) => found.each([stack], check),
                _ => {}
            }
        }
    }

    /// Runs the rule's checks for changes if `deployment` has a diff, and its checks for the
    /// cluster and for placement otherwise.
    ///
    /// This lets a user of the library run a single rule that needs a swarm, so a caller who wants both kinds calls it
    /// twice. The findings are added to `out`. [`Self::run`] has the checks that need only the stack.
    pub fn run_on(
        &'static self,
        deployment: &StackOnCluster,
        sources: &Sources,
        options: &Options,
        out: &mut Found,
    ) {
        with_simulation(deployment, |simulation| {
            let calls = OnceLock::new();
            let mut found = Findings::of(self, sources, options, out);
            found.inner = found.inner.with_files(&self.properties(), deployment.stack, &calls);
            found.inner.simulation = simulation;

            for check in self.checks() {
                // This says what the next findings are about, so it must not carry over from the previous check.
                found.inner.service = None;
                match (check, deployment.diff) {
                    (Check::Change(check), Some(diff)) => {
                        found.each([diff], |diff, found| check(diff, deployment, found));
                    }
                    (Check::Cluster(check), None) => found.each([deployment], check),
                    (Check::Placement(check), None) => {
                        found.each(&deployment.stack.services, |service, found| {
                            found.inner.service = Some(&service.name.value);
                            check(service, deployment, found);
                        });
                    }
                    _ => {}
                }
            }
        });
    }

    /// Runs the rule's checks for problems in the inventory.
    pub fn run_over_inventory(
        &'static self,
        problems: &[cluster::Problem],
        sources: &Sources,
        options: &Options,
        out: &mut Found,
    ) {
        let mut found = Findings::of(self, sources, options, out);
        for check in self.checks() {
            if let Check::Inventory(check) = check {
                found.each(problems, check);
            }
        }
    }

    /// Runs the rule's checks for suppression comments.
    pub fn run_over(
        &'static self,
        directives: &[Directive],
        sources: &Sources,
        options: &Options,
        out: &mut Found,
    ) {
        let mut found = Findings::of(self, sources, options, out);
        for check in self.checks() {
            if let Check::Suppression(check) = check {
                found.each(directives, check);
            }
        }
    }
}
