//! The findings of a change as its report lists them, each with what it leads to. The worst is the first line.

use std::cmp::Reverse;

use indexmap::{IndexMap, IndexSet};
use swarm_plan_core::plan::Cause;
use swarm_plan_core::plan::diff::{Reach, Stage};
use swarm_plan_core::plural::count;

use crate::analysis::outcome::{DeployStatus, failures};
use crate::masking::mask::Mask;
use crate::output::changes::answer::StackDiffContent;
use crate::output::changes::{ReviewedComparison, words};
use crate::output::finding::{FindingBlock, HelpLine, drop_repeated_notes, fold_by};
use crate::output::plan::{causes, nowhere};
use crate::output::reported_finding::ReportedFinding;
use crate::output::status_symbols::Sign;
use crate::output::text::few;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Impact, Stops};
use crate::rules::{is_refusal, join_doubts};

/// The number of findings with the same rule and help from which they share one block.
const LONG_RUN: usize = 4;

/// Something that keeps a stack from getting a check mark.
#[derive(Clone, Debug)]
pub(super) struct DiffProblem {
    pub sign: Sign,
    message: String,
    /// What it leads to, such as `2 tasks cannot run`. The report puts this in front of the message.
    effect: Option<String>,
    /// `None` if the deploy fails although no finding says so, because its rule is turned off.
    pub finding: Option<ReportedFinding>,
    /// The notes that the plan adds to those of the finding.
    pub notes: Vec<String>,
    /// Replaces the help of the finding, unless it is empty.
    pub help: Vec<HelpLine>,
}

impl DiffProblem {
    /// Takes a finding whose secrets are masked. `effect` is what it does to the deploy.
    pub(super) fn of(finding: ReportedFinding, effect: Option<String>) -> Self {
        let outage = || {
            let verb = if finding.breaks { "will" } else { "might" };
            (!finding.outages.is_empty())
                .then(|| format!("{} {verb} go down", few(&finding.outages)))
        };
        let bare = Self::without_finding(finding.sign().into(), finding.message.clone());
        Self { effect: effect.or_else(outage), finding: Some(finding), ..bare }
    }

    /// Returns a problem that no rule reports.
    pub(super) fn without_finding(sign: Sign, message: String) -> Self {
        Self { sign, message, effect: None, finding: None, notes: Vec::new(), help: Vec::new() }
    }

    /// Returns a failure for which there is no finding.
    pub(super) fn failure(message: String) -> Self {
        Self::without_finding(Sign::Fails, message)
    }

    /// Returns the effect and the message as one sentence.
    pub(super) fn text(&self) -> String {
        self.after_effect(&self.message)
    }

    fn after_effect(&self, message: &str) -> String {
        self.effect.as_ref().map_or_else(|| message.to_owned(), |it| format!("{it}: {message}"))
    }

    fn rank(&self) -> Rank {
        let sign = self.sign;
        match &self.finding {
            Some(it) => Rank { sign, is_new: it.is_new(), severity: it.severity, harm: it.harm() },
            None => Rank { sign, is_new: true, severity: Severity::Error, harm: Impact::Refusal },
        }
    }

    /// Prepares a problem of `stack` for the renderer, without its effect.
    fn block(&self, stack: &StackDiffContent) -> FindingBlock {
        let mut block = match &self.finding {
            Some(finding) => finding.block(),
            None if self.sign == Sign::Fails => FindingBlock::new(Severity::Error, &self.message),
            None => FindingBlock::new(Severity::Warning, &self.message),
        };
        block.is_existing = !self.rank().is_new;
        // A file that belongs to no stack has its path as its label.
        if self.finding.as_ref().is_none_or(|it| it.path != stack.label) {
            block.stacks = vec![stack.label.clone()];
        }

        block.pinned_notes.extend_from_slice(&self.notes);
        if self.finding.iter().any(|it| it.is_new() && it.severity == Severity::Error && !it.breaks)
        {
            let note =
                "This will not stop the deploy, so `diff` fails only with `--fail-on error`.";
            block.notes.push(note.to_owned());
        }
        if !self.help.is_empty() {
            block.help.clone_from(&self.help);
        }
        block
    }
}

/// Orders problems by how much they matter to a reviewer. Any new one matters more than an existing one.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Rank {
    is_new: bool,
    sign: Sign,
    severity: Severity,
    harm: Impact,
}

impl ReviewedComparison<'_> {
    /// Returns the problems of the deploy.
    pub(super) fn problems(&self, mask: &Mask) -> Vec<DiffProblem> {
        // The first finding that stops the deploy takes the place of this sentence.
        let mut stop = self
            .diff
            .halt
            .map(|it| format!("the deploy will fail at {}", words::refused(self.diff, it)));
        let mut problems = Vec::new();

        // Docker creates networks, secrets and configs before it gets to a service.
        let stops_early = self.diff.reach(Stage::Services) == Reach::Not;
        let (late, early): (Vec<_>, Vec<_>) =
            self.review.concerns.iter().partition(|it| stops_early && it.service.is_some());
        for finding in early.into_iter().chain(late) {
            let effect = match finding.stops {
                Stops::Deploy if finding.breaks && self.diff.halt.is_some() => {
                    stop.take().map(|_| "the deploy will fail".to_owned())
                }
                Stops::Deploy
                    if finding.is_rejection() && is_refusal(finding.rule, Severity::Error) =>
                {
                    Some("Docker rejects the file as written".to_owned())
                }
                Stops::Deploy if !finding.breaks && self.diff.may_stop().next().is_some() => {
                    Some("the deploy might fail".to_owned())
                }
                Stops::Tasks if finding.breaks && finding.is_of_placement() => {
                    self.pending(finding.service.as_deref())
                }
                _ => None,
            };
            problems.push(DiffProblem::of(mask.concern(finding), effect));
        }

        // A failure that no finding explains becomes a problem of its own.
        let is_explained =
            self.sign() < DeployStatus::Fails || problems.iter().any(|it| it.sign == Sign::Fails);
        let failure = stop.or_else(|| if is_explained { None } else { self.failure_of_plan() });
        problems.extend(failure.map(|it| DiffProblem::failure(mask.text(&it))));
        problems
    }

    /// Says how many tasks of the service with this key stay pending, if any do.
    fn pending(&self, key: Option<&str>) -> Option<String> {
        let service = self.plan?.services.iter().find(|it| it.key.is_some() && it.key == key)?;
        (service.missing() > 0).then(|| {
            format!("{} cannot run and will stay pending", count(service.missing(), "task"))
        })
    }

    fn failure_of_plan(&self) -> Option<String> {
        let plan = self.plan?;
        let first = *failures(plan).first()?;
        match first.cause {
            Cause::Refused => {
                Some(format!("the deploy will fail at service {}", plan.services[first.at].name))
            }
            Cause::Pending => {
                let service = &plan.services[first.at];
                let why = plan
                    .pending_of(first.at)
                    .map(|it| format!(": {}", nowhere(plan, it)))
                    .unwrap_or_default();
                Some(format!(
                    "{} of {} cannot run{why}",
                    count(service.missing(), "task"),
                    service.name
                ))
            }
            _ => causes(plan).into_iter().next().map(|(.., text)| text),
        }
    }
}

/// Problems that differ only in their locations, services and stacks.
pub(super) struct ListedProblem {
    pub sign: Sign,
    pub block: FindingBlock,
}

impl ListedProblem {
    /// Whether the change introduces it.
    pub(super) fn is_new(&self) -> bool {
        !self.block.is_existing
    }

    /// Whether it only says that a changed input was not understood.
    pub(super) fn is_doubt(&self) -> bool {
        self.sign == Sign::Unknown
    }

    /// Whether it is an error or a warning that the change adds.
    pub(super) fn is_added(&self) -> bool {
        self.is_new() && !self.is_doubt()
    }

    /// Names its stacks. Returns `None` for a file that belongs to no stack.
    pub(super) fn label(&self) -> Option<String> {
        (!self.block.stacks.is_empty()).then(|| few(&self.block.stacks))
    }

    /// Returns the first line of its entry in the list of problems.
    pub(super) fn title(&self) -> String {
        if self.is_doubt() { self.block.message.clone() } else { self.block.title() }
    }

    /// Makes it name its stacks: after its location, or in front of its message if it has no location.
    pub(super) fn show_stacks(&mut self) {
        if !self.block.locations.is_empty() {
            self.block.shows_stacks = true;
        } else if let Some(label) = self.label() {
            self.block.message = format!("{label}: {}", self.block.message);
        }
    }

    /// Returns the message and the services that it is about, for a text that has no separate location.
    pub(super) fn in_one_line(&self) -> String {
        let mut block = self.block.clone();
        block.is_existing = false;
        format!("{}{}", block.message, block.context())
    }
}

/// Returns the problems of some stacks, in this order: the new ones, one for all that was not understood, and the
/// existing ones. Each note is given once.
pub(super) fn list(stacks: &[&StackDiffContent]) -> Vec<ListedProblem> {
    let blocks = stacks.iter().flat_map(|stack| {
        let problems = stack.problems.iter().filter(|it| it.sign != Sign::Unknown);
        problems.map(move |problem| (problem, problem.block(stack)))
    });
    let mut groups = fold_by(blocks, |it| (it.sign.gravity(), it.effect.clone(), it.notes.clone()));
    groups.sort_by_key(|(first, _)| Reverse(first.rank()));

    let mut listed = Vec::new();
    for (first, mut block) in groups {
        block.message = first.after_effect(&block.message);
        listed.push(ListedProblem { sign: first.sign, block });
    }
    drop_repeated_notes(listed.iter_mut().map(|it| &mut it.block));

    let first_existing = listed.partition_point(ListedProblem::is_new);
    listed.splice(first_existing..first_existing, doubts(stacks));
    listed
}

/// Returns the one line about the changed inputs that were not understood.
fn doubts(stacks: &[&StackDiffContent]) -> Option<ListedProblem> {
    let mut labels = IndexSet::new();
    let mut doubts = Vec::new();
    for stack in stacks {
        for problem in stack.problems.iter().filter(|it| it.sign == Sign::Unknown) {
            doubts.extend(problem.finding.iter().map(|it| (it.doubt.clone(), problem.text())));
            if !stack.is_file() {
                labels.insert(stack.label.clone());
            }
        }
    }

    let mut block = FindingBlock::new(Severity::Info, join_doubts(doubts)?);
    block.stacks = labels.into_iter().collect();
    Some(ListedProblem { sign: Sign::Unknown, block })
}

/// Folds many findings with the same rule and help, such as ten bad lines of an env file, into the first of them. Each
/// of the others becomes a note with its location and its whole message.
pub(super) fn fold_long_runs(problems: Vec<ListedProblem>) -> Vec<ListedProblem> {
    let mut runs: IndexMap<_, Vec<_>> = IndexMap::new();
    for (index, problem) in problems.into_iter().enumerate() {
        let FindingBlock { rule, is_existing, stacks, help, severity, .. } = &problem.block;
        let help: Vec<_> = help.iter().map(|it| (it.text.clone(), it.commands.clone())).collect();
        let key = (*rule, *severity, *is_existing, problem.sign.gravity(), stacks.clone(), help);
        runs.entry(key).or_default().push((index, problem));
    }

    let mut folded = Vec::new();
    for ((rule, ..), mut run) in runs {
        if rule.is_some() && run.len() >= LONG_RUN {
            for (_, other) in run.split_off(1) {
                absorb(&mut run[0].1.block, other);
            }
        }
        folded.extend(run);
    }
    folded.sort_by_key(|(index, _)| *index);
    folded.into_iter().map(|(_, problem)| problem).collect()
}

fn absorb(first: &mut FindingBlock, other: ListedProblem) {
    let location = other.block.location_text().unwrap_or_default();
    let has_other_services = other.block.services != first.services;
    let text = if has_other_services { other.in_one_line() } else { other.block.message.clone() };

    first.notes.push(format!("Also at {location}: {text}"));
    first.notes.extend(other.block.notes);
    if other.block.pinned_notes != first.pinned_notes {
        first.notes.extend(other.block.pinned_notes);
    }
    first.ignore_comments.extend(other.block.ignore_comments);
}
