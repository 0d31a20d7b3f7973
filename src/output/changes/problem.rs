//! The findings of a change as its report lists them, each with what it leads to. The worst is the first line.

use std::cmp::Reverse;

use indexmap::{IndexMap, IndexSet};
use rustc_hash::{FxHashMap, FxHashSet};
use swarm_plan_core::plan::Cause;
use swarm_plan_core::plan::diff::{Outcome, Reach, Stage};
use swarm_plan_core::plural::count;

use crate::analysis::outcome::{DeploySign, failures};
use crate::output::changes::answer::Content;
use crate::output::changes::place::{Place, Places};
use crate::output::changes::{Reviewed, words};
use crate::output::concern::ShownConcern;
use crate::output::plan::{causes, nowhere};
use crate::output::signs::Sign;
use crate::output::text::{few, listed};
use crate::rules::framework::acceptance;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Harm, Stops};
use crate::rules::{is_refusal, join_doubts};
use crate::secrecy::mask::Mask;

/// Something that keeps a stack from getting a tick.
#[derive(Clone, Debug)]
pub(super) struct Problem {
    pub sign: Sign,
    /// One sentence with its subject and its effect.
    pub text: String,
    /// `None` if the deploy fails although no finding says so, because its rule is turned off.
    pub finding: Option<ShownConcern>,
}

impl Problem {
    /// Takes a finding whose secrets are masked. `effect` is what it does to the deploy.
    pub(super) fn of(finding: ShownConcern, effect: Option<String>) -> Self {
        let outage = || {
            let verb = if finding.outages.len() == 1 { "goes" } else { "go" };
            let verb = if finding.breaks { verb } else { "may go" };
            (!finding.outages.is_empty()).then(|| format!("{} {verb} down", few(&finding.outages)))
        };
        let effect = effect.or_else(outage).map(|it| it + ": ").unwrap_or_default();
        let text = format!("{effect}{}", finding.message);
        Self { sign: finding.sign().into(), text, finding: Some(finding) }
    }

    /// Returns a failure for which there is no finding.
    pub(super) fn failure(text: String) -> Self {
        Self { sign: Sign::Fails, text, finding: None }
    }

    fn rank(&self) -> Rank {
        let sign = self.sign;
        match &self.finding {
            Some(it) => Rank { sign, is_new: it.is_new, severity: it.severity, harm: it.harm },
            None => Rank { sign, is_new: true, severity: Severity::Error, harm: Harm::Refusal },
        }
    }

    /// Returns its text without the names in which its copies differ. `label` is that of its stack.
    fn common_text(&self, label: &str, has_several_stacks: bool) -> String {
        let Some(finding) = &self.finding else { return self.text.clone() };
        let text = match &finding.service {
            Some(service) => self.text.replace(&format!("`{service}`"), ""),
            None => self.text.clone(),
        };

        // What has the name of its stack in it is still the same finding in each stack that shares the file.
        if has_several_stacks && finding.copies.conflict.is_none() {
            let stack = label.split(' ').next().unwrap_or_default();
            return text.replace(&format!("`{stack}_"), "`");
        }
        text
    }
}

/// Orders problems by how much they matter to a reviewer. Any new one matters more than an existing one.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Rank {
    is_new: bool,
    sign: Sign,
    severity: Severity,
    harm: Harm,
}

impl Reviewed<'_> {
    /// Returns the problems of the deploy.
    pub(super) fn problems(&self, mask: &Mask) -> Vec<Problem> {
        // The first finding that stops the deploy takes the place of this sentence.
        let mut stop = self
            .diff
            .halt
            .map(|it| format!("the deploy stops at {}", words::refused(self.diff, it)));
        let mut problems = Vec::new();

        // Docker creates networks, secrets and configs before it gets to a service.
        let stops_early = self.diff.reach(Stage::Services) == Reach::Not;
        let (late, early): (Vec<_>, Vec<_>) =
            self.review.concerns.iter().partition(|it| stops_early && it.service.is_some());
        for finding in early.into_iter().chain(late) {
            let effect = match finding.stops {
                Stops::Deploy if finding.breaks && self.diff.halt.is_some() => {
                    stop.take().map(|_| "the deploy stops".to_owned())
                }
                Stops::Deploy
                    if finding.is_rejection && is_refusal(finding.rule, Severity::Error) =>
                {
                    Some("Docker rejects the file as written".to_owned())
                }
                Stops::Deploy if !finding.breaks && self.diff.may_stop().next().is_some() => {
                    Some("the deploy might stop".to_owned())
                }
                Stops::Tasks if finding.breaks && finding.is_of_placement => {
                    self.pending(finding.service.as_deref())
                }
                _ => None,
            };
            problems.push(Problem::of(mask.concern(finding), effect));
        }

        // A failure that no finding explains becomes a problem of its own.
        let is_explained =
            self.sign() < DeploySign::Fails || problems.iter().any(|it| it.sign == Sign::Fails);
        let failure = stop.or_else(|| if is_explained { None } else { self.failure_of_plan() });
        problems.extend(failure.map(|it| Problem::failure(mask.text(&it))));
        problems
    }

    /// Says how many tasks of the service with this key stay pending, if any do.
    fn pending(&self, key: Option<&str>) -> Option<String> {
        let service = self.plan?.services.iter().find(|it| it.key.is_some() && it.key == key)?;
        (service.missing() > 0).then(|| format!("{} cannot run", count(service.missing(), "task")))
    }

    fn failure_of_plan(&self) -> Option<String> {
        let plan = self.plan?;
        let first = *failures(plan).first()?;
        match first.cause {
            Cause::Refused => {
                Some(format!("the deploy stops at service {}", plan.services[first.at].name))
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

    /// Whether the row of an object or the plan has better advice for a finding. `has_fix` says whether a row has any.
    pub(super) fn has_better_help(&self, finding: &ShownConcern, has_fix: bool) -> bool {
        let stops = self.diff.changes().any(|it| it.outcome == Outcome::Fails || it.may_fail());
        finding.is_in_diff && finding.stops == Stops::Deploy && stops && has_fix
            || self.plan.is_some_and(|it| finding.is_in_plan(it) && !it.pending.is_empty())
    }
}

/// Problems that differ only in their places, services and stacks.
pub(super) struct ListedProblem {
    pub sign: Sign,
    /// Whether the change introduces it.
    pub is_new: bool,
    /// The labels of the stacks that have it.
    pub labels: Vec<String>,
    pub text: String,
    pub places: Vec<String>,
    /// The line that a link to the places leads to.
    pub first_place: Option<Place>,
    /// The level and the rule.
    pub rule: Option<(Severity, &'static str)>,
    pub help: Option<String>,
    /// Further sentences.
    pub notes: Vec<String>,
}

impl ListedProblem {
    /// Whether it is an error or a warning that the change adds.
    pub(super) fn is_added(&self) -> bool {
        self.is_new && self.sign != Sign::Unknown
    }

    pub(super) fn severity(&self) -> Severity {
        self.rule.map_or(Severity::Error, |(level, _)| level)
    }

    /// Names its stacks. Returns `None` for a file that belongs to no stack, whose path starts the text.
    pub(super) fn label(&self) -> Option<String> {
        let first = self.labels.first()?;
        let is_file = self.places.first().is_some_and(|it| it.starts_with(&format!("{first}:")));
        (!is_file).then(|| few(&self.labels))
    }

    /// Returns its sentence, after its stacks if the report `has_several`.
    pub(super) fn sentence(&self, has_several: bool) -> String {
        match self.label() {
            Some(label) if has_several => format!("{label}: {}", self.text),
            _ => self.text.clone(),
        }
    }

    /// Returns the words that follow its location if it was there before the change.
    pub(super) fn age(&self) -> &'static str {
        if self.is_new { "" } else { " (existing problem)" }
    }

    /// Returns its level and its rule, such as `error[image-major-jump]`.
    pub(super) fn code(&self) -> Option<String> {
        self.rule.map(|(level, rule)| format!("{level}[{rule}]"))
    }
}

/// The parts of a [`ListedProblem`] while they are collected.
struct Alike<'a> {
    first: &'a Problem,
    places: Places<'a>,
    services: IndexSet<&'a String>,
    labels: IndexSet<&'a String>,
}

/// Returns the problems of some stacks, in this order: the new ones, one for all that was not understood, and the
/// existing ones. Each help and each note is given once.
pub(super) fn list(stacks: &[&Content]) -> Vec<ListedProblem> {
    let mut groups = group_alike(stacks);
    groups.sort_by_key(|it| Reverse(it.first.rank()));

    let names = groups.iter().filter_map(|it| it.first.finding.as_ref()?.accepted_by.as_deref());
    let mut acceptance = acceptance::advice_for_all(names);
    let mut said = FxHashSet::default();
    let mut listed: Vec<_> =
        groups.into_iter().map(|it| it.listed(&mut said, &mut acceptance)).collect();
    let first_existing = listed.partition_point(|it| it.is_new);
    listed.splice(first_existing..first_existing, doubts(stacks));
    listed
}

/// Groups the problems other than doubts, in the order in which they first appear.
fn group_alike<'a>(stacks: &[&'a Content]) -> Vec<Alike<'a>> {
    let mut groups = IndexMap::new();
    let mut keys_of_conflicts = FxHashMap::default();

    for stack in stacks {
        for problem in stack.problems.iter().filter(|it| it.sign != Sign::Unknown) {
            let finding = problem.finding.as_ref();
            let Rank { sign, is_new, severity, .. } = problem.rank();
            let text = problem.common_text(&stack.label, stacks.len() > 1);
            let mut key = (sign.sign(), is_new, severity, finding.map(|it| it.rule), text);

            // All sides of a conflict join the group of the first.
            if let Some(conflict) = finding.and_then(|it| it.copies.conflict.as_ref()) {
                key = keys_of_conflicts.entry(conflict).or_insert(key).clone();
            }

            groups.entry(key).or_insert_with(|| Alike::new(problem)).add(&stack.label, problem);
        }
    }
    groups.into_values().collect()
}

/// Returns the one line about the changed inputs that were not understood.
fn doubts(stacks: &[&Content]) -> Option<ListedProblem> {
    let mut labels = IndexSet::new();
    let mut messages = Vec::new();
    for stack in stacks {
        for problem in stack.problems.iter().filter(|it| it.sign == Sign::Unknown) {
            messages.push(problem.text.clone());
            if !stack.is_file() {
                labels.insert(stack.label.clone());
            }
        }
    }

    Some(ListedProblem {
        sign: Sign::Unknown,
        is_new: true,
        labels: labels.into_iter().collect(),
        text: join_doubts(messages)?,
        places: Vec::new(),
        first_place: None,
        rule: None,
        help: None,
        notes: Vec::new(),
    })
}

impl<'a> Alike<'a> {
    fn new(first: &'a Problem) -> Self {
        Self {
            first,
            places: Places::default(),
            services: IndexSet::new(),
            labels: IndexSet::new(),
        }
    }

    fn add(&mut self, label: &'a String, problem: &'a Problem) {
        self.labels.insert(label);
        let Some(finding) = &problem.finding else { return };

        self.places.add(&finding.path, finding.line);
        // The sentence about one side of a conflict names the other.
        if self.first.text == problem.text || finding.copies.conflict.is_none() {
            self.services.extend(&finding.service);
        }
    }

    /// Returns the sentence of the first problem, followed by the services that it does not name.
    fn text(&self) -> String {
        let text = &self.first.text;
        let is_named =
            |name: &str| text.contains(&format!("`{name}`")) || text.contains(&format!("_{name}`"));
        let others: Vec<_> =
            self.services.iter().filter(|it| !is_named(it)).map(|it| format!("`{it}`")).collect();

        match others.len() {
            0 => text.clone(),
            all if all == self.services.len() => format!("{text}, in {}", few(&others)),
            _ => format!("{text}; the same goes for {}", listed(&others)),
        }
    }

    /// Returns the one entry of the report for these problems. It leaves out the sentences that earlier entries have `said`.
    ///
    /// `acceptance` explains how to accept findings with a comment. The first entry to which that applies takes it.
    fn listed(
        self,
        said: &mut FxHashSet<String>,
        acceptance: &mut Option<String>,
    ) -> ListedProblem {
        let Problem { sign, finding, .. } = self.first;
        let text = self.text();

        let mut notes = Vec::new();
        if let Some(finding) = finding {
            notes.extend(finding.effects.iter().map(|it| format!("Also, {it}.")));
            notes.extend(finding.caveats.iter().filter_map(|it| once(it.clone(), said)));
            if finding.is_new && finding.severity == Severity::Error && !finding.breaks {
                notes.extend(once(
                    "This does not stop the deploy, so it fails only with `--fail-on error`."
                        .to_owned(),
                    said,
                ));
            }
            if finding.accepted_by.is_some() {
                notes.extend(acceptance.take());
            }
        }

        ListedProblem {
            sign: *sign,
            is_new: self.first.rank().is_new,
            labels: self.labels.into_iter().cloned().collect(),
            text,
            places: self.places.all(),
            first_place: self.places.first(),
            rule: finding.as_ref().map(|it| (it.severity, it.rule)),
            help: finding.as_ref().and_then(|it| once(it.help.clone()?, said)),
            notes,
        }
    }
}

fn once(sentence: String, said: &mut FxHashSet<String>) -> Option<String> {
    said.insert(sentence.clone()).then_some(sentence)
}
