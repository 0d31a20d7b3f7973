//! A stack on its way through the analysis, step by step.

use std::sync::Arc;

use crate::analysis::certainty::Uncertainty;
use crate::analysis::comments::{directives, judge, take_refused};
use crate::analysis::deploy::deploy;
use crate::analysis::doubt::Doubt;
use crate::analysis::problems::{drop_consequences, is_known};
use crate::analysis::sift::{adjust, drop_covered, explain_invisible, keep_the_first};
use crate::analysis::{Analysis, Request, Subject};
use crate::found::{self, Found, place};
use crate::policy;
use crate::rule::{Rule, Subjects};
use crate::rules;
use crate::source::{Sources, Span};
use crate::stack::neighbors::Neighbors;
use crate::stack::{Stack, beside, exposure};
use crate::suppression;
use crate::swarm::convert;
use crate::swarm::manager;
use crate::swarm::spec::Specs;
use crate::tools;

/// What is known of a stack so far.
pub(super) struct Known<'a> {
    sources: &'a mut Sources,
    request: Request<'a>,
    neighbors: &'a Arc<Neighbors>,
    stack: Stack,
    specs: Specs,
    found: Found,
}

impl<'a> Known<'a> {
    /// What the files say.
    pub(super) fn read(subject: Subject<'a>) -> Self {
        let Subject { sources, request, neighbors } = subject;
        let stack = crate::analysis::load(sources, &request, true);
        Self {
            sources,
            request,
            neighbors,
            stack,
            specs: Specs::default(),
            found: Found::default(),
        }
    }

    /// What a deploy would send, and what Docker and the manager refuse of it.
    pub(super) fn convert(&mut self) {
        let Self { request, stack, .. } = self;
        let nameless = convert::check_name(request.stack_name);
        let (specs, problems) = convert::convert(&convert::Input {
            stack,
            namespace: request.stack_name,
            existing: request.existing,
            disk: request.disk,
            read_data: false,
        });
        // A stack without a name would make every name in it wrong.
        let refused =
            if nameless.is_none() { manager::refusals(stack, &specs) } else { Vec::new() };
        stack.problems.extend(problems);
        stack.problems.extend(nameless);
        stack.problems.extend(refused);
        drop_consequences(&mut stack.problems);
        let problems = std::mem::take(&mut stack.problems);
        (stack.incomplete, stack.problems) =
            problems.into_iter().partition(|it| it.lacks_variable && !is_known(&it.fact));
        self.specs = specs;
    }

    /// What lies beside the stack, and which secrets it gives away.
    pub(super) fn look_beside(&mut self) {
        let Self { request, stack, .. } = self;
        stack.beside = beside::read(stack, request.disk);
        stack.surroundings = beside::Surroundings::read(stack, request.stack_name, request.disk);
        stack.neighbors = self.neighbors.clone();
        stack.beside.data_path_port =
            request.cluster.and_then(|it| it.settings.data_path_port.as_ref()).map(|it| it.value);
        stack.exposures = exposure::find(stack, self.sources, request.disk);
    }

    /// What rules can look at.
    pub(super) fn subjects(&self) -> Subjects {
        Subjects::STACK
            .and(Subjects::PROBLEMS.unless(self.stack.problems.is_empty()))
            .and(Subjects::EXPOSURES.unless(self.stack.exposures.is_empty()))
            .and(Subjects::INVENTORY.unless(self.request.inventory.is_empty()))
    }

    /// What a rule says.
    pub(super) fn judge(&mut self, rule: &'static Rule) {
        let Request { levels, inventory, .. } = self.request;
        if levels.is_off(rule) {
            return;
        }
        let options = levels.options(rule.id);
        rule.run(&self.stack, self.sources, options, &mut self.found);
        if !inventory.is_empty() {
            rule.run_over_inventory(inventory, self.sources, options, &mut self.found);
        }
    }

    /// What is left to tell after all rules have spoken.
    pub(super) fn conclude(self) -> Analysis {
        let Self { sources, request, stack, specs, mut found, .. } = self;
        let sources = &*sources;
        let levels = request.levels;
        let doubt = Doubt::of(&stack, sources);
        if let Some(cluster) = request.cluster {
            deploy(&stack, &specs, &doubt, cluster, sources, &request, &mut found);
        }
        if stack.is_broken() {
            found.listed_mut().retain(|it| {
                rules::find(it.rule).is_none_or(|rule| !doubt.casts(rule.rule, it, sources))
            });
            keep_the_first(&mut found, &stack);
        }
        if rules::is_part(stack.files.iter().map(|it| &it.document.root)) {
            let may_come =
                |rule: &str| rules::find(rule).is_some_and(|it| rules::is_of_absence(it.rule));
            found.listed_mut().retain(|it| !may_come(it.rule));
            found.unlisted_mut().retain(|it| !may_come(it.rule));
        }
        tools::adjust_findings(&mut found, &stack);
        let uncertainty = Uncertainty::new(&stack, sources);
        uncertainty.apply(&mut found);
        explain_invisible(&mut found, sources);
        policy::check(&levels.active_policies(), &stack, &mut found);
        found.listed_mut().retain_mut(|it| adjust(it.rule, &mut it.severity, levels));
        found.unlisted_mut().retain_mut(|it| adjust(it.rule, &mut it.severity, levels));

        drop_covered(&mut found);

        let mut directives = directives(sources, &stack);
        let line_of = |span: Span| sources.get(span.source).line_of(span.start());
        let refused = take_refused(&mut found);
        let mut silenced = suppression::apply(&mut directives, line_of, &mut found);
        judge(&mut directives, levels, &refused, line_of, |it| {
            doubt.is_about(it, sources) || uncertainty.may_need(it)
        });
        found.append(refused);
        let comments = Subjects::SUPPRESSIONS.unless(directives.is_empty());
        for rule in rules::about(comments).filter(|it| !levels.is_off(it)) {
            let mut about = Found::default();
            rule.run_over(&directives, sources, levels.options(rule.id), &mut about);
            about.listed_mut().retain_mut(|it| adjust(it.rule, &mut it.severity, levels));
            about.unlisted_mut().retain_mut(|it| adjust(it.rule, &mut it.severity, levels));
            found.append(about);
        }

        silenced.sort_by(|a, b| place(&a.diagnostic).cmp(&place(&b.diagnostic)));
        silenced.dedup_by(|a, b| place(&a.diagnostic) == place(&b.diagnostic));
        let unlisted = found.unlisted().to_vec();
        let diagnostics = found::joined(found.into_diagnostics(), rules::ONE_CAUSE);
        #[expect(deprecated, reason = "the old name goes on working")]
        let analysis =
            Analysis { stack, specs, diagnostics, untold: unlisted.clone(), unlisted, silenced };
        analysis
    }
}
