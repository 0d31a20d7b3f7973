//! The report of `diff` as one value. The terminal, Markdown and HTML only print it.
//!
//! Start with `stack`, which describes one stack by its `rows` and `problems`. A row has an `effect` and `edits`,
//! which come from the stack files (`written`) or else from the specs (`resolved`). [`DiffReport`] then joins the
//! stacks into `sections`, and adds the `closing` sentences and the `verdict`.

mod alike;
mod closed_ports;
mod closing;
mod commit_tags;
mod config_lines;
mod counts;
mod edits;
mod effect;
mod elision;
mod line;
mod old_rejection;
mod old_tasks;
mod problems;
mod resolved;
mod routine;
mod rows;
mod sections;
mod stack;
mod subject;
mod twins;
mod undeployed;
mod unedited;
mod untouched;
mod verdict;
mod written;

pub(super) use line::{EditLine, Mark};
pub(crate) use old_rejection::EffectsIfAccepted;
pub(crate) use problems::ShownProblem;
pub(super) use sections::{Section, ShownRow};
pub(crate) use stack::{ComparedStack, DeployVerdict, StackState};
pub(crate) use undeployed::DeployLikelihood;

use std::cmp::Reverse;

use indexmap::IndexSet;
use swarm_plan_core::plural::NAMED;
use swarm_plan_lint::analysis::gaps::Gaps;
use swarm_plan_lint::analysis::verdict::{Blame, Entry, ExitPolicy, ProblemEffect, Verdict};
use swarm_plan_lint::rules;
use swarm_plan_lint::rules::RuleTopic;
use swarm_plan_lint::rules::framework::diagnostic::Severity;
use swarm_plan_lint::rules::framework::rule::RuleTag;

use crate::output::diff::{JsonShape, SwarmTrouble, UndeclaredObjects, View};
use crate::output::finding::{FindingBlock, drop_repeated_notes, group_by_remedy};
use crate::output::{PlanFormat, gaps};

/// The options that decide what a report contains.
#[derive(Clone, Copy, Debug)]
pub(crate) struct ReportOptions {
    pub format: PlanFormat,
    pub view: View,
    /// Whether the user has asked how the updates proceed.
    pub shows_updates: bool,
    pub policy: ExitPolicy,
    /// Whether the report is that of a CI job, which has a level at which it fails even if the user sets none.
    pub is_of_job: bool,
}

/// All stacks of one comparison, and the problems that belong to none of them.
#[derive(Default)]
pub(crate) struct ComparedChange {
    pub stacks: Vec<ComparedStack>,
    /// Each has the label of the stack or the file that it is about.
    pub loose: Vec<(String, ShownProblem)>,
    pub gaps: Gaps,
    /// Sentences about the comparison as a whole.
    pub notes: Vec<String>,
    /// The problems that count in the verdict, but that the caller lists itself.
    pub listed_elsewhere: Vec<Entry>,
    /// The parts of a swarm that need attention. Each has a row.
    pub troubles: Vec<SwarmTrouble>,
    /// The revision, the file or the swarm that the stacks are compared with.
    pub old_side: String,
    /// The date and the commit of the new side, for the footer of a page.
    pub origin: Option<String>,
    pub shape: JsonShape,
    pub undeclared: UndeclaredObjects,
    /// Whether it describes a whole swarm, so that the command can fail although no stack shows why.
    pub is_of_whole_swarm: bool,
    /// Whether the deploys succeed, whatever the options of the command are.
    pub verdict_of_deploys: Verdict,
}

/// A report, in the order of its parts in a terminal. Its texts are masked, but not escaped.
pub(crate) struct DiffReport<'a> {
    /// See [`ComparedChange::old_side`].
    pub(super) old_side: &'a str,
    /// See [`ComparedChange::origin`].
    pub(super) origin: Option<&'a str>,
    /// Sentences that name the compared commit.
    pub(super) base_notes: Vec<String>,
    pub(super) sections: Vec<Section>,
    pub(super) findings: Vec<FindingBlock>,
    /// The stacks, for the details that the user has asked for.
    pub(super) stacks: &'a [ComparedStack],
    /// What the deploy now needs, and what was not checked.
    pub(super) closing: Vec<String>,
    /// All that was not checked, if the user has asked for it.
    pub(super) all_gaps: Gaps,
    pub(super) verdict: &'a Verdict,
    pub(super) verdict_text: String,
}

impl ReportOptions {
    /// Returns the options for a terminal without optional sections.
    pub(crate) fn new(policy: ExitPolicy) -> Self {
        let view = View::default();
        Self { format: PlanFormat::Human, view, shows_updates: false, policy, is_of_job: false }
    }

    /// Whether the rows give the number of tasks and the duration of each update.
    fn shows_pace(self) -> bool {
        self.shows_updates || self.view.shows_all() || self.format == PlanFormat::Html
    }
}

impl ComparedChange {
    /// Returns the list from which the verdict follows.
    pub(crate) fn entries(&self) -> Vec<Entry> {
        let own = self.problems().map(|(stack, problem)| problem.entry(stack));
        let troubles = self.troubles.iter().map(|it| Entry::of_trouble(&it.name));
        // The change might affect a stack that a limit hides.
        let exceeded_limits = self.gaps.stacks().filter(|(_, it)| it.limit.is_some());
        let unchecked = exceeded_limits.map(|(_, it)| Entry::of_unchecked_stack(&it.name));
        own.chain(self.listed_elsewhere.iter().cloned()).chain(troubles).chain(unchecked).collect()
    }

    /// Returns the last line of its report.
    pub(crate) fn verdict_text(&self, verdict: &Verdict, options: ReportOptions) -> String {
        DiffReport::new(self, verdict, options).verdict_text
    }

    /// Returns each problem with the label of its stack.
    pub(crate) fn problems(&self) -> impl Iterator<Item = (&str, &ShownProblem)> {
        let of_stacks = self
            .stacks
            .iter()
            .flat_map(|stack| stack.problems.iter().map(|it| (&*stack.label, it)));
        of_stacks.chain(self.loose.iter().map(|(label, it)| (label.as_str(), it)))
    }

    /// Returns everything that was not checked.
    pub(super) fn all_gaps(&self) -> Gaps {
        let deployed = self.stacks.iter().filter(|it| !it.is_hypothetical());
        deployed.map(|it| &it.all_gaps).chain([&self.gaps]).collect()
    }

    /// Puts a `sentence` before the steps of each deploy that has some.
    pub(crate) fn introduce_steps(&mut self, sentence: &str) {
        for stack in self.stacks.iter_mut().filter(|it| it.details.has_steps) {
            stack.details.listings.insert(0, sentence.to_owned().into());
        }
    }

    /// Whether the report prints the steps of a deploy.
    pub(crate) fn has_steps(&self) -> bool {
        self.stacks.iter().any(|it| it.details.has_steps)
    }

    /// Whether the change does something to a stack, or adds a problem.
    pub(crate) fn has_effect(&self) -> bool {
        self.stacks.iter().any(|it| !it.rows.is_empty() || it.state == StackState::Gone)
            || self
                .problems()
                .any(|(_, it)| it.weight.is_notable() && it.weight.blame() == Blame::Change)
    }
}

impl<'a> DiffReport<'a> {
    /// Arranges the compared stacks into the report of `diff`, and words the `verdict`, which is already decided.
    ///
    /// Most problems become finding blocks. Three kinds can become closing sentences instead: failures that only the
    /// simulation shows, old errors that have nothing to do with the edits, and "doubts". Those are changes whose
    /// effect is not known, such as an edit of a script that could not be followed.
    pub(crate) fn new(
        change: &'a ComparedChange,
        verdict: &'a Verdict,
        options: ReportOptions,
    ) -> Self {
        let ReportOptions { view, policy, .. } = options;
        let stacks = &change.stacks[..];

        // A problem with an unknown effect gets no block, unless it fails the command.
        let (doubts, other_problems): (Vec<_>, Vec<_>) = change.problems().partition(|(_, it)| {
            it.weight.effect() == ProblemEffect::Unknown && !policy.rejects(it.weight)
        });
        // A doubt about a stack that the change doesn't touch is left out.
        let doubts = doubts.into_iter().map(|(_, it)| it).filter(|it| it.weight.is_of_change());
        let doubts = closing::doubts(doubts, stacks, &change.gaps);
        let shown = shown_problems(other_problems, change, options);

        let counted = counted_findings(&shown, policy);
        let mut findings: Vec<_> = counted.iter().map(|it| it.weight).collect();
        findings.extend(change.listed_elsewhere.iter().map(|it| it.weight));
        // Beside a changed stack, the verdict leaves out a file that seems to be for Compose. Without `-v`, it is only
        // `mentioned` in a closing sentence.
        let (main_stacks, mentioned) = undeployed::set_aside(stacks);
        let counts = verdict::Counts {
            stacks: &main_stacks,
            orphans: counted.iter().filter(|it| it.is_orphaned_service()).count(),
            findings: &findings,
            troubles: change.troubles.len(),
            has_unchecked_stacks: change.gaps.has_stacks_beyond_limit(),
            doubts: &doubts,
            // A CI job has a `--fail-on` level even if the user sets none, so the verdict need not name `error`.
            names_threshold: !options.is_of_job,
        };
        let ending = verdict::ending(verdict, &counts);

        let notes = stacks.iter().flat_map(|it| &it.notes).chain(&change.notes).cloned();
        // Several stacks can have the same note, which is printed once.
        let mut closing: IndexSet<_> = ending.repair.into_iter().chain(notes).collect();
        closing.extend(unedited::image_caveat(stacks, ending.says_no_changes, view));
        // The simulation can show that tasks break although there is no finding, as when the rule is turned off. Such a
        // problem gets a sentence instead of a block. It was counted above, so the verdict still has it.
        let (simulated, shown): (Vec<_>, Vec<_>) = shown.into_iter().partition(|(_, it)| {
            it.finding.is_none() && it.weight.effect() == ProblemEffect::Breaks
        });
        closing.extend(simulated.iter().map(|(stack, it)| {
            format!("In {stack}, {}. Run `swarm-plan plan` for details.", it.block.message)
        }));
        // So does an old error that the change doesn't touch. Its block would be the same in every report.
        let (old_errors, shown): (Vec<_>, Vec<_>) = shown
            .into_iter()
            .partition(|(stack, it)| !view.shows_all() && it.is_untouched_error(stack, stacks));
        // Name the external objects and variables that the deploy did not need before.
        closing.extend(closing::needs(stacks));
        closing.extend(doubts.sentences(view.shows_all()));
        // With `-v`, `all_gaps` lists all that was not checked. Otherwise, one sentence names only what could hide an
        // effect of this deploy.
        if !view.shows_all() {
            closing.extend(undeployed::sentences(&mentioned, &main_stacks));
            closing.extend(untouched::sentences(&old_errors, change, policy));
            let exceeded_limits = change.all_gaps().exceeded_limits();
            let commands = change.gaps.unfollowed_deploys();
            let hiding =
                stacks.iter().map(|it| &it.hiding_gaps).chain([&exceeded_limits, &commands]);
            closing.extend(gaps::sentence(&hiding.collect()));
        }

        let with_rows = if view.shows_all() { stacks.iter().collect() } else { main_stacks };
        // An HTML page can fold the list, so it has it even without `-v`.
        let shows_gaps = view.shows_all() || options.format == PlanFormat::Html;
        Self {
            old_side: &change.old_side,
            origin: change.origin.as_deref(),
            base_notes: base_notes(stacks),
            sections: sections::of(&with_rows, view),
            findings: to_finding_blocks(&shown, stacks, options),
            stacks,
            closing: Vec::from_iter(closing),
            all_gaps: if shows_gaps { change.all_gaps() } else { Gaps::default() },
            verdict,
            verdict_text: ending.verdict,
        }
    }
}

/// Returns the sentences that name the compared commits. Each names its stack, unless it applies to all changed ones.
fn base_notes(stacks: &[ComparedStack]) -> Vec<String> {
    let notes = stacks.iter().filter_map(|stack| {
        let note = stack.base_note.as_ref()?;
        let is_general =
            stacks.iter().all(|it| it.rows.is_empty() || it.base_note == stack.base_note);
        Some(if is_general { note.clone() } else { format!("{}: {note}", stack.about.name) })
    });
    Vec::from_iter(notes.collect::<IndexSet<_>>())
}

/// Returns the problems that the report shows: first the new ones, and then the others, each by how serious they are.
/// Each has the label of its stack.
fn shown_problems<'a>(
    mut problems: Vec<(&'a str, &'a ShownProblem)>,
    change: &ComparedChange,
    ReportOptions { view, policy, .. }: ReportOptions,
) -> Vec<(&'a str, &'a ShownProblem)> {
    if !view.shows_all() {
        // The verdict names an unchanged stack that fails. If Docker rejects it, a closing sentence says why. For any
        // other reason, there is room only if nothing else is shown.
        let has_room = !change.has_effect();
        let mut explained = IndexSet::new();
        problems.retain(|(stack, problem @ ShownProblem { weight, .. })| {
            if weight.is_of_change() {
                let is_always_shown = problem
                    .block
                    .rule
                    .is_some_and(|it| rules::definition(it).has(RuleTag::AlwaysShown));
                weight.is_notable() || policy.rejects(*weight) || is_always_shown
            } else {
                has_room
                    && !problem.rejects_untouched_stack()
                    && policy.rejects(*weight)
                    && explained.len() < untouched::MAX_STACKS
                    && explained.insert(*stack)
            }
        });
    }

    problems.sort_by_key(|(_, problem)| {
        let impact = problem.finding.as_ref().map(|finding| finding.stage.impact);
        let is_failure = problem.weight.effect().is_failure() && problem.weight.is_of_change();
        Reverse((
            problem.is_own(),
            is_failure,
            problem.weight.severity(),
            problem.weight.effect(),
            impact,
        ))
    });
    problems
}

/// Returns the problems that the last line of the report counts, as in "2 errors". Each counts once, even if several
/// stacks have it, as when they share a file.
fn counted_findings<'a>(
    shown: &[(&str, &'a ShownProblem)],
    policy: ExitPolicy,
) -> Vec<&'a ShownProblem> {
    // Two problems are the same if their `key`, `subject` and `message` are equal.
    let mut seen = IndexSet::new();
    let mut counted = Vec::new();
    for &(_, problem) in shown {
        let ShownProblem { weight, block, .. } = problem;
        // It counts if it fails the command, or if it affects the verdict on a stack that the change touches.
        let counts = policy.rejects(*weight) || (weight.is_notable() && weight.is_of_change());

        let key = if let Some(conflict) = &block.conflict {
            // All sides of a conflict between stacks, such as over a port, have this fingerprint.
            conflict.clone()
        } else if RuleTopic::of(block.rule) == RuleTopic::ChangedContent {
            // Alternative files of one stack can declare the same config or secret, which was edited only once.
            block.message.clone()
        } else {
            format!("{:?} {:?}", block.rule, block.locations)
        };
        // Problems that no rule reports may differ only in their messages.
        let message = if block.rule.is_none() { &block.message[..] } else { "" };
        // Removed services can share a location, so their names must tell them apart. The sides of a conflict have
        // different names too, but are one problem.
        let subject = block.names.subject.as_ref().filter(|_| block.conflict.is_none());
        if counts && seen.insert((key, subject, message)) {
            counted.push(problem);
        }
    }
    counted
}

/// Sorts the findings about plain-text passwords by urgency. Other problems keep their places.
///
/// A block names only the first few of its findings and counts the rest, so a real token must come before a weak
/// password.
fn with_urgent_passwords_first<'a>(
    mut problems: Vec<(&'a str, &'a ShownProblem)>,
) -> Vec<(&'a str, &'a ShownProblem)> {
    let strength = |problem: &ShownProblem| Some(problem.finding.as_ref()?.password()?.strength);
    let mut passwords: Vec<_> =
        problems.iter().copied().filter(|(_, it)| strength(it).is_some()).collect();
    // New findings come first, then the more severe ones. The strengths are ordered from a token to a placeholder.
    passwords
        .sort_by_key(|(_, it)| (it.block.is_existing, Reverse(it.block.severity), strength(it)));

    let places = problems.iter_mut().filter(|(_, it)| strength(it).is_some());
    for (place, password) in places.zip(passwords) {
        *place = password;
    }
    problems
}

/// Turns problems, each with the label of its stack, into the blocks that a report prints.
///
/// Problems with the same remedy share a block, and a note is printed only once. Without `-v`, a finding does not quote
/// Docker's error.
fn to_finding_blocks(
    problems: &[(&str, &ShownProblem)],
    stacks: &[ComparedStack],
    options: ReportOptions,
) -> Vec<FindingBlock> {
    let shows_all = options.view.shows_all();
    let has_several_stacks = problems.iter().any(|(stack, _)| *stack != problems[0].0);

    let problems =
        if shows_all { problems.to_vec() } else { with_urgent_passwords_first(problems.to_vec()) };
    let blocks = problems.iter().map(|&(stack, problem)| {
        let mut block = FindingBlock { stacks: vec![stack.to_owned()], ..problem.block.clone() };
        // Without a file name, only the label tells the reader which stack is meant.
        if block.locations.is_empty() && has_several_stacks {
            block.message = format!("{stack}: {}", block.message);
        }
        // A finding explains Docker's error in its own words, so the quotation is left to `-v`. A problem without a
        // finding keeps its notes.
        if !shows_all && problem.finding.is_some() {
            block.notes.retain(|it| !problem.block.docker_notes.contains(it));
        }
        // Without `-v`, suggest an ignore comment only if the finding fails this command, or is an error, which would
        // fail a CI job.
        if !options.policy.rejects(problem.weight) && block.severity < Severity::Error && !shows_all
        {
            block.ignore_comments.clear();
        }
        block
    });

    let mut blocks = group_by_remedy(blocks, shows_all);
    // Many reports have several blocks about plain-text passwords, whose alternative remedies would crowd out all other
    // findings.
    if !shows_all {
        let is_password =
            |problem: &ShownProblem| problem.finding.iter().any(|it| it.password().is_some());
        let passwords = problems.iter().filter(|(_, it)| is_password(it));
        let password_rules: IndexSet<_> = passwords.map(|(_, it)| it.block.rule).collect();
        for block in blocks.iter_mut().filter(|it| password_rules.contains(&it.rule)) {
            block.keep_one_note_and_help();
        }
    }
    drop_repeated_notes(&mut blocks);
    old_rejection::suggest_listing(&mut blocks, stacks);

    // The location of a finding normally tells which stacks have it. It does not if some stacks that use the file are
    // spared, or if the stacks outnumber both the locations and the names that fit in the verdict (`NAMED`).
    for block in &mut blocks {
        let uses_file = |stack: &&ComparedStack| {
            block.locations.iter().any(|it| stack.about.files.contains(&it.path))
        };
        let affected = block.stacks.len();
        let spares_some = stacks.iter().filter(uses_file).count() > affected;
        block.shows_stacks = spares_some || affected > NAMED.max(block.locations.len());
    }
    blocks
}
