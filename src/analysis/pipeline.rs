//! The phases of the analysis of one stack.

use std::sync::Arc;

use crate::analysis::certainty::Uncertainty;
use crate::analysis::cluster_rules;
use crate::analysis::filters::{
    apply_severity, drop_covered, explain_invisible, limit_syntax_errors,
};
use crate::analysis::problems::{drop_consequences, is_independent_of_variables};
use crate::analysis::suppressions::{classify_unused, directives, take_refused};
use crate::analysis::unparsed::UnparsedLines;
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

/// The state of one stack between the phases of the analysis.
pub(super) struct Pipeline<'a> {
    sources: &'a mut Sources,
    request: Request<'a>,
    neighbors: &'a Arc<Neighbors>,
    stack: Stack,
    specs: Specs,
    found: Found,
}

impl<'a> Pipeline<'a> {
    /// Loads and merges the stack files.
    pub(super) fn load(subject: Subject<'a>) -> Self {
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

    /// Converts the stack to specs, and collects the problems for which the client or the manager
    /// would refuse it.
    pub(super) fn convert(&mut self) {
        let Self { request, stack, .. } = self;
        let invalid_name = convert::check_name(request.stack_name);
        let (specs, problems) = convert::convert(&convert::Input {
            stack,
            namespace: request.stack_name,
            existing: request.existing,
            disk: request.disk,
            read_data: false,
        });
        // An invalid stack name makes every derived name invalid, so report only the stack name.
        let refused =
            if invalid_name.is_none() { manager::refusals(stack, &specs) } else { Vec::new() };
        stack.problems.extend(problems);
        stack.problems.extend(invalid_name);
        stack.problems.extend(refused);
        drop_consequences(&mut stack.problems);
        let problems = std::mem::take(&mut stack.problems);
        (stack.incomplete, stack.problems) = problems
            .into_iter()
            .partition(|it| it.lacks_variable && !is_independent_of_variables(&it.fact));
        self.specs = specs;
    }

    /// Reads the files that the stack refers to, and finds exposed secrets.
    pub(super) fn read_related_files(&mut self) {
        let Self { request, stack, .. } = self;
        stack.beside = beside::read(stack, request.disk);
        stack.surroundings = beside::Surroundings::read(stack, request.stack_name, request.disk);
        stack.neighbors = self.neighbors.clone();
        stack.beside.data_path_port =
            request.cluster.and_then(|it| it.settings.data_path_port.as_ref()).map(|it| it.value);
        stack.exposures = exposure::find(stack, self.sources, request.disk);
    }

    /// Returns the kinds of input that this stack has for rules.
    pub(super) fn subjects(&self) -> Subjects {
        Subjects::STACK
            .and(Subjects::PROBLEMS.unless(self.stack.problems.is_empty()))
            .and(Subjects::EXPOSURES.unless(self.stack.exposures.is_empty()))
            .and(Subjects::INVENTORY.unless(self.request.inventory.is_empty()))
    }

    /// Runs one rule on the stack and the inventory, unless the settings disable it.
    pub(super) fn run_rule(&mut self, rule: &'static Rule) {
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

    /// Runs the cluster rules and policies, drops uncertain and redundant findings, and applies the
    /// settings and suppression comments.
    pub(super) fn finish(self) -> Analysis {
        let Self { sources, request, stack, specs, mut found, .. } = self;
        let sources = &*sources;
        let levels = request.levels;
        let unparsed = UnparsedLines::new(&stack, sources);
        if let Some(cluster) = request.cluster {
            cluster_rules::run(&stack, &specs, &unparsed, cluster, sources, &request, &mut found);
        }
        if stack.is_broken() {
            found.listed_mut().retain(|finding| {
                rules::find(finding.rule)
                    .is_none_or(|it| !unparsed.might_explain(it.rule, finding, sources))
            });
            limit_syntax_errors(&mut found, &stack);
        }
        if rules::is_part(stack.files.iter().map(|it| &it.document.root)) {
            let reports_absence =
                |rule: &str| rules::find(rule).is_some_and(|it| rules::is_of_absence(it.rule));
            found.listed_mut().retain(|it| !reports_absence(it.rule));
            found.unlisted_mut().retain(|it| !reports_absence(it.rule));
        }
        tools::adjust_findings(&mut found, &stack);
        let uncertainty = Uncertainty::new(&stack, sources);
        uncertainty.apply(&mut found);
        explain_invisible(&mut found, sources);
        policy::check(&levels.active_policies(), &stack, &mut found);
        found.listed_mut().retain_mut(|it| apply_severity(it.rule, &mut it.severity, levels));
        found.unlisted_mut().retain_mut(|it| apply_severity(it.rule, &mut it.severity, levels));

        drop_covered(&mut found);

        let mut directives = directives(sources, &stack);
        let line_of = |span: Span| sources.get(span.source).line_of(span.start());
        let refused = take_refused(&mut found);
        let mut silenced = suppression::apply(&mut directives, line_of, &mut found);
        classify_unused(&mut directives, levels, &refused, line_of, |directive| {
            unparsed.is_covered_by(directive, sources) || uncertainty.may_need(directive)
        });
        found.append(refused);
        let comments = Subjects::SUPPRESSIONS.unless(directives.is_empty());
        for rule in rules::about(comments).filter(|it| !levels.is_off(it)) {
            let mut of_rule = Found::default();
            rule.run_over(&directives, sources, levels.options(rule.id), &mut of_rule);
            of_rule.listed_mut().retain_mut(|it| apply_severity(it.rule, &mut it.severity, levels));
            of_rule
                .unlisted_mut()
                .retain_mut(|it| apply_severity(it.rule, &mut it.severity, levels));
            found.append(of_rule);
        }

        silenced.sort_by(|a, b| place(&a.diagnostic).cmp(&place(&b.diagnostic)));
        silenced.dedup_by(|a, b| place(&a.diagnostic) == place(&b.diagnostic));
        let unlisted = found.unlisted().to_vec();
        let diagnostics = found::joined(found.into_diagnostics(), rules::ONE_CAUSE);
        #[expect(deprecated, reason = "the field is part of the released API")]
        let analysis =
            Analysis { stack, specs, diagnostics, untold: unlisted.clone(), unlisted, silenced };
        analysis
    }
}
