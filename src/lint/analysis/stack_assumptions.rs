//! Finds what the findings of a stack assume about its unknown inputs, such as the default of a variable, and
//! removes the fixes that could be wrong.
//!
//! Suppose `stack.yml` uses an undeclared network, and `deploy.sh` deploys a generated `ready/stack.yml`:
//!
//! 1. Discovery can't follow the script, so it records `UnknownDeployment::GeneratedCopy` in the stack's
//!    `UnknownDeployInputs`.
//! 2. `undefined-network` reports an error, as for any stack.
//! 3. This module adds `Assumption::WholeStack` to the finding, because the script might declare the network.
//! 4. `assumption::decide` lowers it to a warning with a note. Nothing else lowers or hides a finding for an assumption.
//! 5. If Docker accepted the file before an edit added the network, `change::withdrawn_assumptions` withdraws
//!    `WithdrawableAssumption::Repaired`, so `diff` and the hook report an error.

use std::collections::BTreeSet;

use rustc_hash::FxHashSet;
use swarm_plan_core::source::{Sources, Span};
use swarm_plan_core::stack::env_placeholders::UnknownFillStep;
use swarm_plan_core::stack::problem::FileStep;
use swarm_plan_core::stack::unknown::PartialStack;
use swarm_plan_core::stack::{
    Object, RefusingStep, Stack, StackProblem, StackProblemDetails, VariableUse,
};
use swarm_plan_core::yaml::Node;

use crate::analysis::lasting_problems;
use crate::behavior::subject::FindingSubject;
use crate::deploy_tools::shell_file::env_assignment;
use crate::rules;
use crate::rules::framework::assumption::Assumption;
use crate::rules::framework::diagnostic::{Safety, Severity};
use crate::rules::framework::finding::{Finding, FindingOrigin, Stated};
use crate::rules::framework::rule::{Absence, FailureScope, Group, Rule, RuleTag};
use crate::rules::framework::suppression::Directive;

/// The parts of one stack that are unknown or assumed.
#[derive(Debug)]
pub(super) struct StackAssumptions<'a> {
    stack: &'a Stack,
    sources: &'a Sources,
    /// The uses of variables with an unknown or assumed value, sorted by the span of their strings.
    uses: Vec<&'a VariableUse>,
    /// The spans of the problems that no other file can repair.
    faults_of_files: FxHashSet<Span>,
    /// The spans of the problems that no step of the deploy repairs. Empty if it has no such step.
    typos: FxHashSet<Span>,
}

impl<'a> StackAssumptions<'a> {
    /// Indexes the uncertain variables of a stack and the problems that its unknown inputs can't repair.
    /// [`Self::add_assumptions`] looks up the span of each finding there.
    pub(super) fn new(stack: &'a Stack, sources: &'a Sources) -> Self {
        Self {
            stack,
            sources,
            uses: uncertain_uses(stack),
            faults_of_files: faults_of_files(stack, sources),
            typos: typos(stack),
        }
    }

    /// Adds to each finding what it assumes, and removes the fixes that could be wrong.
    ///
    /// For example, an error about `${PORT:-99999}` assumes that the deploy leaves `PORT` unset. No severity changes
    /// here: `assumption::decide` later lowers or hides the finding.
    pub(super) fn add_assumptions(&self, findings: &mut Vec<Finding<Stated>>) {
        // These two can apply even if all variables and files are known: that the stack runs where the finding matters,
        // and that no step of the deploy, such as `sed`, repairs the file.
        for finding in findings.iter_mut() {
            let assumption = self.about_role(finding).or_else(|| self.about_steps(finding));
            finding.assumptions.extend(assumption);
        }

        let unknown = &self.stack.unknown;
        let are_inputs_known = self.stack.unknown_value_spans.is_empty()
            && !unknown.variables
            && self.stack.env_placeholders.0.is_empty()
            && unknown.partial.is_none();
        if are_inputs_known {
            return;
        }

        for finding in findings {
            let Some(rule) = rules::lookup(finding.rule) else {
                // The finding has no built-in rule. Hide it if it points at an unknown value, for which
                // the model only holds a stand-in.
                if self.stack.is_unknown(finding.span) {
                    finding.assumptions.push(Assumption::StandIn);
                }
                continue;
            };

            let assumption = self.about_unknown_inputs(rule, finding.span, finding.severity);
            finding.assumptions.extend(assumption);
            // For example, removing an unused network could break another file of a partial stack.
            if !self.is_fix_right(rule, finding) {
                finding.fix = None;
            }
        }
    }

    /// Returns what a finding assumes about where its stacks run.
    fn about_role(&self, finding: &Finding<Stated>) -> Option<Assumption> {
        if let Some(FindingSubject::Shared { stacks, .. }) = finding.conflict() {
            return self
                .stack
                .neighborhood()
                .needs_left_out_stack(stacks.iter())
                .then_some(Assumption::LeftOutStack);
        }

        (self.stack.context.nodes.are_for_development()
            && rules::definition(finding.rule).has(RuleTag::NeedsVisitors))
        .then_some(Assumption::Reachable)
    }

    /// Returns what a finding assumes if the deploy might change the files before Docker reads them.
    ///
    /// For example, if a script pipes `stack.yml` through an unknown program, which is a *step*, an error about a
    /// missing `image` assumes that this program doesn't add it. Returns `None` if no such change is expected to
    /// resolve the finding.
    fn about_steps(&self, finding: &Finding<Stated>) -> Option<Assumption> {
        let unknown = &self.stack.unknown;
        let assumption = match unknown.steps.first() {
            Some(step) => Assumption::NotRepairedBy(step.clone()),
            None => Assumption::WholeStack {
                reason: unknown.deployment.as_ref()?.reason(),
                is_unseen: false,
            },
        };

        let rule = rules::lookup(finding.rule)?;
        // A step isn't taken to excuse a finding that depends on what runs or on another stack, or that is outside the
        // stack files.
        let is_about_stack_file = finding.origin == FindingOrigin::State
            && finding.conflict().is_none()
            && self.stack.files.iter().any(|it| it.source == finding.span.source);
        // The rules about secrets are exempt too: a secret in a file is exposed, whatever Docker gets.
        let is_about_secret = rule.group == Group::Secrets;
        // A step may well turn a file that Docker refuses into a valid one, or add a missing setting.
        let can_be_repaired = rule.impact.stops() == FailureScope::Deploy || rule.reports_absence();
        // It is hardly there to correct a misspelling.
        let is_typo = self.typos.contains(&finding.span) || finding.has_spelling_fix();
        (is_about_stack_file && !is_about_secret && can_be_repaired && !is_typo)
            .then_some(assumption)
    }

    /// Whether a step of the deploy can repair a problem before Docker sees it.
    pub(super) fn may_be_repaired(&self, problem: &StackProblem) -> bool {
        (self.stack.unknown.may_be_repaired() && !self.typos.contains(&problem.span))
            || self.about_env_line(problem.span).is_some()
    }

    /// Returns what a rejection at `span` assumes, if that is in a line of an `env_file` that a step might fill in.
    fn about_env_line(&self, span: Span) -> Option<Assumption> {
        if !self.stack.env_files.contains(&span.source) {
            return None;
        }

        let file = self.sources.get(span.source);
        let (name, _) = env_assignment(&file.text[file.line_range(file.line_of(span.start()))])?;
        let value = self.stack.env_placeholders.in_file(file.name.as_ref(), name)?;
        value.unknown_fill_step.clone().map(Assumption::NotFilledBy)
    }

    /// Returns the names of the variables at these spans that have an unknown or assumed value.
    pub(super) fn variables_at(&self, spans: impl Iterator<Item = Span>) -> BTreeSet<String> {
        spans.flat_map(|span| self.uses_at(span)).map(|it| it.name.clone()).collect()
    }

    /// Whether a problem is in a value for which the default of a variable was assumed.
    pub(super) fn rests_on_default(&self, problem: &StackProblem) -> bool {
        let is_of_value = problem.refusal.as_ref().is_some_and(|it| match it.step {
            RefusingStep::File(_, step) => step > FileStep::Interpolate,
            step => step > RefusingStep::Read,
        });
        (is_of_value || matches!(problem.fact, StackProblemDetails::Cast { .. }))
            && self.default_at(problem.span).is_some()
    }

    /// Whether an ignore comment that silences nothing here may be needed by a deploy with other inputs. It is then not
    /// reported as unused.
    pub(super) fn may_need(&self, directive: &Directive) -> bool {
        let stack = self.stack;
        // Assume that the stack files that we have not seen can cause any finding.
        if stack.unknown.partial.is_some() {
            return true;
        }

        // A file that only the deploy has isn't reported as missing here, but may be in a stricter check.
        let names = |rule: &str| directive.names.iter().any(|it| it.id == rule);
        let may_be_about_file_elsewhere = !stack.files_elsewhere.is_empty()
            && (names(rules::id::MISSING_FILE) || names(rules::id::ENV_FILE_MISSING));
        may_be_about_file_elsewhere || self.may_need_with_other_values(directive)
    }

    /// Whether other values of the variables could cause a finding on the lines of an ignore comment. For example,
    /// `ignore[image-latest-tag]` on `image: web:${TAG:-1.4}` is needed by a deploy with `TAG=latest`.
    fn may_need_with_other_values(&self, directive: &Directive) -> bool {
        let stack = self.stack;
        let source = self.sources.get(directive.span.source);
        let covers = |span: &Span| {
            span.source == directive.span.source
                && directive.lines.start <= source.line_of(span.end())
                && source.line_of(span.start()) < directive.lines.end
        };

        // Whether the comment is anywhere in the service that uses a variable. A variable in the image only counts for
        // a comment that covers the image.
        let is_covered = |name: &str| stack.service(name).is_some_and(|it| covers(&it.place.span));
        let is_in_covered_service = |it: &VariableUse| match it.path.as_slice() {
            [section, name, key, ..] => section == "services" && key != "image" && is_covered(name),
            _ => false,
        };

        let is_about_image = directive
            .names
            .iter()
            .all(|it| rules::lookup(&it.id).is_some_and(|rule| rule.group == Group::Image));
        // In a path such as `services.web.image`, the index 2 has the key of the service's setting.
        let may_cause_finding = |it: &VariableUse| match it.path.get(2).map(String::as_str) {
            Some("image") => covers(&it.place.span),
            // Assume that no other variable causes a finding of the rules about images.
            _ if is_about_image => false,
            // A setting such as `deploy.replicas` decides findings about other keys. Assume that a label doesn't.
            Some("deploy") if !it.path.iter().any(|key| key == "labels") => {
                is_in_covered_service(it)
            }
            _ => covers(&it.place.span),
        };

        // A value that is unknown here can keep a rule silent, so it may hide a finding anywhere in its service.
        let may_hide_finding = || {
            stack.unknown_value_spans.iter().any(covers)
                || stack.unknown_uses().any(is_in_covered_service)
        };
        stack.variables.iter().any(may_cause_finding) || may_hide_finding()
    }

    /// Returns what a finding of `rule` at `span` assumes about the unknown inputs, or `None` if it holds regardless.
    /// `level` is the severity that the rule reported.
    ///
    /// For example, a finding in `${PORT:-80}` assumes that the default applies, if the deploy may set `PORT`. Others
    /// can assume that no step fills in a placeholder, or that no further stack file resolves them.
    fn about_unknown_inputs(&self, rule: &Rule, span: Span, level: Severity) -> Option<Assumption> {
        // Docker may refuse a placeholder in an `env_file`, but a step such as `sed` might fill it in first.
        if rule.impact.stops() == FailureScope::Deploy
            && let Some(assumption) = self.about_env_line(span)
        {
            return Some(assumption);
        }
        // Such a rule is about how the file is written, so its findings are taken to hold for any unknown inputs.
        if rules::is_about_written_text(rule) {
            return None;
        }
        if let Some(default) = self.default_at(span) {
            // In the mount `${STORE}:cache`, a step that fills in `STORE` doesn't repair the relative target.
            let is_unrelated = matches!(default, Assumption::NotFilledBy(_))
                && self.is_about_written_target(rule, span);
            return (!is_unrelated).then_some(default);
        }
        self.about_other_files(rule, span, level)
    }

    /// Returns what a finding of `rule` at `span` assumes in a *partial* stack, which seems to be merged with further
    /// files. These might resolve it, as by supplying a missing `image`. `level` is the reported severity.
    ///
    /// The result says how likely that is. `WholeStack` lowers the finding to a warning, and `NotInOtherFiles` to info.
    /// `WholeStack` with `is_unseen` hides findings about missing settings, and most errors.
    fn about_other_files(&self, rule: &Rule, span: Span, level: Severity) -> Option<Assumption> {
        let partial = self.stack.unknown.partial.as_ref()?;
        // Docker refuses such a file whatever the others contain.
        if self.is_fault_of_file(span) {
            return None;
        }

        // No command is known to merge the files, but another file has something that this one lacks.
        let is_evidence_weak = matches!(partial, PartialStack::SuppliedBy(_));
        // `is_unseen` allows that another file has anything that these lack. With weak evidence, it is only set for
        // errors, and not for the one about a network that was probably just left out of `networks`.
        let is_unseen =
            !is_evidence_weak || (level == Severity::Error && !self.is_forgotten_network(span));

        // Two kinds of findings would remain warnings with `WholeStack`, and are too doubtful for that.
        let is_probably_resolved = if rule.reports_absence() {
            // A warning about a missing setting, such as a health check, that the `SuppliedBy` file may well add.
            !is_unseen && level == Severity::Warning
        } else {
            // A refusal that is doubtful twice over: another file, or a step such as `sed`, can repair it.
            // `about_steps` has usually lowered it to a warning already, which `is_unseen` does not hide.
            let stops_deploy = rule.impact.stops() == FailureScope::Deploy;
            is_unseen && stops_deploy && self.stack.unknown.may_be_repaired()
        };
        if is_probably_resolved {
            return Some(Assumption::NotInOtherFiles(partial.reason()));
        }
        Some(Assumption::WholeStack { reason: partial.reason().clone(), is_unseen })
    }

    /// Whether the stack lacks the network at this span although it declares others, which suggests a slip.
    fn is_forgotten_network(&self, span: Span) -> bool {
        let lacks = |it: &StackProblem| {
            it.span == span
                && matches!(it.fact, StackProblemDetails::Undefined { object: Object::Network, .. })
        };
        !self.stack.networks.is_empty() && self.stack.problems.iter().any(lacks)
    }

    /// Whether a finding is about the target of a mount such as `${STORE}:cache`, which no value of its source repairs.
    fn is_about_written_target(&self, rule: &Rule, span: Span) -> bool {
        let mount = self.sources.get(span.source).text.get(span.range()).unwrap_or_default();
        rules::id::INVALID_MOUNT_TARGETS.contains(&rule.id)
            && mount.split_once(':').is_some_and(|(_, target)| !target.contains('$'))
    }

    fn default_at(&self, span: Span) -> Option<Assumption> {
        let variable = self.uses_at(span).next()?;
        if self.stack.is_unknown(span) {
            return None;
        }
        if let Some(step) =
            self.uses_at(span).find_map(|it| step_that_might_fill(self.stack, &it.name))
        {
            return Some(Assumption::NotFilledBy(step.clone()));
        }
        Some(Assumption::Default { name: variable.name.clone(), is_from_file: variable.is_set })
    }

    /// Returns the uncertain variables that overlap a span inside one string.
    fn uses_at(&self, span: Span) -> impl Iterator<Item = &'a VariableUse> {
        let start = |span: Span| (span.source, span.start());
        let end = self.uses.partition_point(|it| start(it.place.span) <= start(span));
        let holds = move |outer: Span| outer.source == span.source && span.end() <= outer.end();
        let same_string =
            self.uses[..end].iter().rev().copied().take_while(move |it| holds(it.place.span));
        same_string.filter(move |it| it.span.start() < span.end() && span.start() < it.span.end())
    }

    /// Returns whether Docker refuses one file at this span, whatever the other files contain.
    pub(super) fn is_fault_of_file(&self, span: Span) -> bool {
        self.faults_of_files.contains(&span)
    }

    /// Returns whether a span overlaps the `version` of a stack file.
    fn has_version(&self, span: Span) -> bool {
        let files = self.stack.files.iter().filter(|it| it.source == span.source);
        let mut versions = files.filter_map(|it| it.document.root.get("version")).map(Node::span);
        versions.any(|it| it.start() < span.end() && span.start() < it.end())
    }

    /// Whether a span is in a template with lines that were not read, such as `{% include %}` or a second branch.
    fn is_in_half_read_template(&self, span: Span) -> bool {
        let mut files = self.stack.files.iter().filter(|it| it.source == span.source);
        files.any(|it| it.document.errors.is_empty() && !it.document.guessed.is_empty())
    }

    /// Whether a finding can keep its fix although some inputs of the stack are unknown, such as a variable or a
    /// further stack file. An unsafe fix gets more leeway, because the user has to ask for it with `--unsafe-fixes`.
    fn is_fix_right(&self, rule: &Rule, finding: &Finding<Stated>) -> bool {
        let Some(fix) = &finding.fix else { return true };
        let unknown = &self.stack.unknown;

        // In a template, unread lines such as `{% include %}` can use an anchor, or belong to a key, that the fix
        // removes or moves.
        let mut structural_edits = fix
            .edits
            .iter()
            .filter(|it| it.replacement.is_empty() || it.replacement.contains('\n'));
        if fix.safety == Safety::Safe
            && structural_edits.any(|it| self.is_in_half_read_template(it.span))
        {
            return false;
        }

        // Removing an unused network or editing `version` is only right if the files are never merged with others.
        // Another file may use that network, and all files must have the same version.
        let is_about_unused_object =
            rule.group == Group::References && rule.absence == Absence::Common;
        if is_about_unused_object || fix.edits.iter().any(|it| self.has_version(it.span)) {
            return !unknown.shared && unknown.partial.is_none();
        }
        // Such a rule is about how the file is written, so its fix is taken to be right for any unknown inputs.
        if rules::is_about_written_text(rule) {
            return true;
        }

        // An edit of `${PORT:-80}` may be wrong for the value that the real deploy has.
        let edits_variable = fix.edits.iter().any(|it| {
            self.uses_at(it.span).next().is_some() || self.stack.unknown_values.touches(it.span)
        });
        // A file that we have not seen may resolve the finding.
        let needs_other_files = unknown.partial.is_some() && !self.is_fault_of_file(finding.span);
        !needs_other_files && (!edits_variable || fix.safety == Safety::Unsafe)
    }
}

/// Returns the uses of variables to which the real deploy might give another value, sorted by position for a binary
/// search.
fn uncertain_uses(stack: &Stack) -> Vec<&VariableUse> {
    // If the deploy may export variables that we don't see, they can replace the default in `${PORT:-80}`, or a value
    // from a `.env` that we only assume is loaded.
    let may_be_exported = |it: &VariableUse| {
        stack.unknown.variables && (!it.is_set || stack.assumed.contains(&it.name))
    };
    // A step of the deploy, such as `sed`, might replace a placeholder in the env file that sets the variable.
    let may_be_filled = |it: &VariableUse| step_that_might_fill(stack, &it.name).is_some();
    let mut uses: Vec<_> = (stack.variables.iter())
        .filter(|it| stack.is_unknown(it.place.span) || may_be_exported(it) || may_be_filled(it))
        .collect();

    // Docker misreads `web:${TAG:?use build-<number>}` as `web:<number>`, which no value of `TAG` repairs.
    let garbled = stack.problems.iter().filter(|it| stack.is_garbled_image(it));
    let garbled: FxHashSet<_> = garbled.map(|it| it.span).collect();
    uses.retain(|it| !garbled.contains(&it.place.span));
    uses.sort_by_key(|it| it.place.span);
    uses
}

/// Returns the spans of the problems that no further stack file can repair: those for which Docker refuses a file
/// before it merges it with others, and those that outlast any merge.
fn faults_of_files(stack: &Stack, sources: &Sources) -> FxHashSet<Span> {
    // `RefusingStep::Image` is the first step after the merge. A key that only Compose understands does not count,
    // because Compose may be the tool that merges the files.
    let before_merge = stack.problems.iter().filter(|problem| {
        problem.refusal.as_ref().is_some_and(|it| it.step < RefusingStep::Image)
            && !rules::is_compose_only(problem)
    });
    before_merge.chain(lasting_problems::find(stack, sources)).map(|it| it.span).collect()
}

/// Returns the spans of the problems that are assumed to remain even if the deploy edits the files first. A step such
/// as `sed` can fill in an invalid value, but is hardly there to correct a misspelled key.
fn typos(stack: &Stack) -> FxHashSet<Span> {
    let mut spans = FxHashSet::default();
    // Typos only have to be singled out if the deploy may have such a step.
    if !stack.unknown.may_be_repaired() {
        return spans;
    }
    spans.extend(stack.problems.iter().filter(|it| rules::is_typo(it)).map(|it| it.span));

    // An undeclared object, such as a network, counts as a typo too if its file declares others of that kind. The
    // exception is a known command that passes the file through a program, which could add the declaration.
    let has_known_step = !stack.unknown.steps.is_empty() && !stack.unknown.is_undeployed;
    if !has_known_step {
        let forgotten = stack.problems.iter().filter(|it| is_forgotten_declaration(it, stack));
        spans.extend(forgotten.map(|it| it.span));
    }
    spans
}

/// Returns the step with an unknown target that could fill in the value of a variable.
fn step_that_might_fill<'a>(stack: &'a Stack, variable: &str) -> Option<&'a UnknownFillStep> {
    let (_, value) = stack.env_placeholders.loaded().find(|(name, _)| *name == variable)?;
    value.unknown_fill_step.as_ref()
}

/// Whether a file uses an undeclared network, volume, secret or config, although it declares others of that kind itself.
fn is_forgotten_declaration(problem: &StackProblem, stack: &Stack) -> bool {
    let StackProblemDetails::Undefined { object, .. } = &problem.fact else { return false };
    let file = stack.files.iter().find(|it| it.source == problem.span.source);
    let section = file.and_then(|it| it.document.root.get(&format!("{}s", object.word())));
    let Some(declared) = section.and_then(Node::as_map) else { return false };
    // Docker doesn't expand a key such as `site_${VERSION}`, so another program must get the file first.
    !declared.is_empty() && declared.entries.iter().all(|it| !it.key.text.contains('$'))
}
