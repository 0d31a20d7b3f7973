//! Finds the suppression comments of a stack, and determines why some of them have no effect.

use std::collections::BTreeSet;
use std::io::ErrorKind;
use std::path::Path;

use indexmap::IndexSet;
use swarm_plan_core::source::{Source, SourceId, Sources, Span};
use swarm_plan_core::stack::Stack;
use swarm_plan_core::yaml::Comment;

use crate::analysis::{PreparedDeploy, Request};
use crate::rules;
use crate::rules::framework::acceptance;
use crate::rules::framework::acceptance::Acceptance;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::{Finding, FindingOrigin};
use crate::rules::framework::rule::{Rule, RuleTag, Subjects};
use crate::rules::framework::suppression::{self, Directive, Silenced, SuppressionUsage};

/// Returns the suppression comments in all stack files and env files, with former rule IDs replaced
/// by current ones.
pub fn directives(sources: &Sources, stack: &Stack) -> Vec<Directive> {
    let mut found = Vec::new();
    for (id, source) in sources.all() {
        // One of the sources can be the description of a large swarm.
        if memchr::memmem::find(source.text.as_bytes(), b"swarm-plan:").is_none() {
            continue;
        }

        let file = stack.files.iter().find(|it| it.source == id);
        let comments = file.map(|it| it.document.comments.clone());
        let comments = comments.unwrap_or_else(|| env_file_comments(id, source));
        found.extend(suppression::directives(id, source, &comments));
    }

    for name in found.iter_mut().flat_map(|it| &mut it.names) {
        name.id = rules::current(&name.id).to_owned();
    }
    found
}

/// Returns the lines of an env file that begin with `#`.
fn env_file_comments(id: SourceId, source: &Source) -> Vec<Comment> {
    let lines = (0..source.lines()).map(|line| source.line_range(line));
    let comments = lines.filter_map(|range| {
        let text = &source.text[range.clone()];
        let indent = text.len() - text.trim_start().len();
        let span = Span::new(id, range.start + indent, range.end);
        text[indent..].starts_with('#').then_some(Comment { span, own_line: true })
    });
    comments.collect()
}

/// Gives the losses of each finding their spelling in comments, and adds the note that has the comment.
pub(super) fn offer_comments(findings: &mut [Finding], request: &Request) {
    for finding in findings {
        let losses: IndexSet<_> = finding
            .acceptance
            .keys()
            .iter()
            .map(|it| acceptance::word(&portable(it, request), request.stack_name))
            .collect();
        finding.acceptance = Acceptance::Keys(losses.into_iter().collect());

        finding.offer_ignore_comment();
    }
}

/// Makes a path in the repository relative to its root, so that an ignore comment that names it works in every
/// checkout. For example, `/home/ann/shop/data` becomes `./data`.
///
/// `loss` is what the comment must name to accept a finding. It is returned unchanged if it is no such path.
fn portable(loss: &str, request: &Request) -> String {
    let path = Path::new(loss);
    if !path.is_absolute() {
        return loss.to_owned();
    }

    // The root has a `.git`. That is a file in a worktree, and otherwise a directory, for which `size` fails.
    let is_root = |directory: &Path| {
        let error = request.disk.size(&directory.join(".git")).err();
        error.is_none_or(|it| it.kind() == ErrorKind::IsADirectory)
    };
    let root =
        request.working_dir.ancestors().find(|it| is_root(it)).unwrap_or(request.working_dir);
    match path.strip_prefix(root) {
        Ok(inside) => format!("./{}", inside.display()).replace('\\', "/"),
        Err(_) => loss.to_owned(),
    }
}

/// The findings that comments have taken out of a report.
pub(super) struct SuppressedFindings {
    pub all: Vec<Silenced>,
    /// The impacts of the change whose comments do not name them, and so may have been written for earlier ones.
    pub unnamed_impacts: Vec<Finding>,
}

/// Removes and returns the findings that ignore comments suppress.
///
/// A comment *accepts* a finding if it names what changes, as `ignore[image-major-jump: 17]` does. One with only a rule
/// *silences* it. If that hides an *impact*, which is a warning or an error that the change causes, the finding is
/// usually also listed in `unnamed_impacts`, because the comment may have been written for an earlier change.
pub(super) fn apply(
    directives: &mut [Directive],
    stack: &str,
    line_of: impl Fn(Span) -> usize,
    findings: &mut Vec<Finding>,
) -> SuppressedFindings {
    let mut all = acceptance::accept(directives, stack, &line_of, findings);

    // Some intended effects have nothing that a comment could name, such as an outage that a caller survives by
    // retrying. For those, the rule alone is enough.
    let has_nothing_to_name =
        |finding: &Finding| finding.can_be_planned() && finding.acceptance.keys().is_empty();
    let is_impact = |finding: &&Finding| {
        finding.origin == FindingOrigin::Change && finding.severity >= Severity::Warning
    };
    let impacts = findings.iter().filter(is_impact).filter(|it| !has_nothing_to_name(it));
    let impacts: BTreeSet<_> = impacts.map(|it| (it.rule, it.span)).collect();

    let silenced = suppression::silence(directives, line_of, findings);
    let unnamed =
        silenced.iter().map(|it| &it.finding).filter(|it| impacts.contains(&(it.rule, it.span)));
    let unnamed_impacts = unnamed.cloned().collect();
    all.extend(silenced);
    SuppressedFindings { all, unnamed_impacts }
}

/// Removes and returns the findings that Docker refuses, because comments cannot silence them.
pub(super) fn take_refused(findings: &mut Vec<Finding>) -> Vec<Finding> {
    findings.extract_if(.., |it| it.is_refusal()).collect()
}

/// Records why each rule name in an ignore comment silenced nothing, so that only a comment that is really needless
/// gets reported as unused.
///
/// `refused` holds Docker's own errors, which no comment can silence. A name for one of those becomes `Powerless`. A
/// directive for which `is_uncertain` returns true is not marked as unused, because it may apply to unparsed lines or
/// unknown values.
pub(super) fn classify_unused(
    directives: &mut [Directive],
    prepared: &PreparedDeploy,
    refused: &[Finding],
    line_of: impl Fn(Span) -> usize,
    is_uncertain: impl Fn(&Directive) -> bool,
) {
    let refused_lines: BTreeSet<_> =
        refused.iter().map(|it| (it.span.source, it.rule, line_of(it.span))).collect();

    for directive in directives.iter_mut().filter(|it| it.malformed.is_none()) {
        let uncertain = is_uncertain(directive);
        let source = directive.span.source;
        let lines = &directive.lines;

        for name in directive.names.iter_mut().filter(|it| it.standing != SuppressionUsage::Used) {
            let (id, _) = name.rule_and_losses();
            let lines_of_comment = (source, id, lines.start)..(source, id, lines.end);
            // `range` panics if its start is after its end, so the lines are tested first.
            let is_refused =
                lines.start < lines.end && refused_lines.range(lines_of_comment).next().is_some();
            name.standing = if is_refused {
                SuppressionUsage::Powerless
            } else {
                why_unused(id, uncertain, prepared)
            };
        }
    }
}

/// Returns the standing of a rule or policy that a comment names, and that has no finding there.
fn why_unused(id: &str, is_uncertain: bool, prepared: &PreparedDeploy) -> SuppressionUsage {
    let levels = prepared.context.request.levels;
    let is_active_policy = || levels.active_policies().iter().any(|it| it.declaration.id == id);

    match rules::lookup(id) {
        Some(rule) if is_uncertain || !has_run(rule, prepared) => SuppressionUsage::Unjudged,
        Some(_) => SuppressionUsage::Unused,
        None if rules::is_gone(id) => SuppressionUsage::Unjudged,
        None if is_active_policy() && !is_uncertain => SuppressionUsage::Unused,
        None if levels.policy_ids().any(|it| it == id) => SuppressionUsage::Unjudged,
        None => SuppressionUsage::Unknown,
    }
}

/// Whether a rule has had all that it can find something in. One about changes never has: which state the comment
/// was written for is not known.
fn has_run(rule: &Rule, PreparedDeploy { stack, context, .. }: &PreparedDeploy) -> bool {
    let needs = |subjects| rule.check.subjects().intersects(subjects);
    let lacks_inventory = || needs(Subjects::CLUSTER) && context.inventory().known().is_none();
    let lacks_images = || {
        rule.has(RuleTag::NeedsRegistry)
            && stack.services.iter().any(|it| stack.images.facts(it).is_none())
    };
    let is_disabled = context.request.levels.disables(rule);
    !(is_disabled || needs(Subjects::CHANGES) || lacks_inventory() || lacks_images())
}
