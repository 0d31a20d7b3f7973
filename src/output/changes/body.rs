//! Joins the reports of one or more stacks. What several of them say is said once.

use std::collections::BTreeMap;

use indexmap::{IndexMap, IndexSet};
use swarm_plan_core::plan::diff::Object;
use swarm_plan_core::plural::count;

use crate::output::changes::View;
use crate::output::changes::answer::StackDiffContent;
use crate::output::changes::blocks::{self, EditBlock};
use crate::output::changes::headline::{Headline, worst_sign};
use crate::output::changes::problem::{self, ListedProblem};
use crate::output::changes::row::ReachedByDeploy;
use crate::output::changes::{left, summary, totals};
use crate::output::links::WebLinks;
use crate::output::status_symbols::Sign;
use crate::output::text::few;
use crate::output::views::order::CaptionedLines;

/// A report without its gaps.
pub(super) struct DiffBody<'a> {
    pub headline: Headline,
    /// The status of the whole comparison, including the stacks that the headline is not about.
    pub status: Sign,
    blocks: Vec<EditBlock<'a>>,
    /// Lines of help on how the updates stop losing requests. Each deploy would get them, so they are shown on request.
    pub remedies: IndexSet<&'a str>,
    pub stacks: Vec<&'a StackDiffContent>,
    /// Sentences about where the deploys stop, the state of the swarm, and harms that leave the sign alone.
    pub halts: Vec<String>,
    /// The new ones first.
    problems: Vec<ListedProblem>,
    /// The sentences that count the changed services and the new findings.
    pub totals: Vec<String>,
    /// Where the places in a comment lead.
    pub links: WebLinks<'a>,
    pub left: IndexSet<&'a left::OrphanGroup>,
    pub unchanged: BTreeMap<Object, Vec<&'a str>>,
}

/// The sentence below a report that leaves out some details of its edits.
pub(super) const SEE_ALL_EDITS: &str = "Use -v to see each edit in full.";

/// The titles of the changes that a deploy may not reach.
pub(super) const AFTER_HALT: [(ReachedByDeploy, &str); 2] = [
    (ReachedByDeploy::Maybe, "These changes might be applied before the deploy stops:"),
    (ReachedByDeploy::No, "Once that is fixed, the deploy will make these changes:"),
];

impl<'a> DiffBody<'a> {
    pub(super) fn of(stacks: &[&'a StackDiffContent], view: View) -> Self {
        let mut unchanged: BTreeMap<_, Vec<&str>> = BTreeMap::new();
        for (object, name) in stacks.iter().flat_map(|it| &it.unchanged) {
            unchanged.entry(*object).or_default().push(name);
        }

        let mut problems = problem::list(stacks);
        let headline = Headline::of(stacks, &problems);
        let status = worst_sign(&problems);
        let mut halts = halts(stacks);
        // The summary says this, unless a finding has taken its place.
        if problems.first().is_some_and(ListedProblem::is_added) {
            halts.extend(summary::fixed_stacks(stacks).map(|it| it + "."));
        }
        let totals = totals::lines(stacks, &problems);
        if !view.shows_all() {
            halts.extend(limit_existing(&mut problems));
            problems = problem::fold_long_runs(problems);
        }
        if stacks.iter().any(|it| it.label != stacks[0].label) {
            let others = &mut problems[usize::from(headline.has_first_problem)..];
            others.iter_mut().for_each(ListedProblem::show_stacks);
        }
        if stacks.iter().any(|it| it.is_shortened) {
            halts.push(SEE_ALL_EDITS.to_owned());
        }

        Self {
            blocks: blocks::of(stacks, |_| true),
            remedies: stacks.iter().flat_map(|it| &it.remedy).flat_map(|it| it.lines()).collect(),
            stacks: stacks.to_vec(),
            halts,
            headline,
            status,
            problems,
            totals,
            links: WebLinks::default(),
            left: stacks.iter().flat_map(|it| &it.left).collect(),
            unchanged,
        }
    }

    /// Returns the finding that serves as the headline, if there is one.
    pub(super) fn leading_problem(&self) -> Option<&ListedProblem> {
        self.problems.first().filter(|it| it.is_added())
    }

    /// Returns the problems that are listed below the headline.
    pub(super) fn other_problems(&self) -> &[ListedProblem] {
        &self.problems[usize::from(self.headline.has_first_problem)..]
    }

    /// Returns the sections about the order of the updates.
    pub(super) fn listings(&self) -> impl Iterator<Item = &CaptionedLines> {
        self.stacks.iter().flat_map(|it| &it.order)
    }

    /// Returns the blocks that the deploy reaches with this certainty.
    pub(super) fn blocks(&self, reached: ReachedByDeploy) -> Vec<&EditBlock<'a>> {
        self.blocks.iter().filter(|it| it.reached == reached).collect()
    }
}

/// Drops all but the worst few of the problems that were there before the change. Returns a sentence that counts them.
fn limit_existing(problems: &mut Vec<ListedProblem>) -> Option<String> {
    const MAX_EXISTING: usize = 2;

    let end = problems.partition_point(ListedProblem::is_new) + MAX_EXISTING;
    // Counting a single problem would save nothing.
    let hidden = problems.len().checked_sub(end).filter(|it| *it > 1)?;
    problems.truncate(end);
    Some(format!("Use -v to see {}.", count(hidden, "more existing problem")))
}

fn halts(stacks: &[&StackDiffContent]) -> Vec<String> {
    let mut labels: IndexMap<&String, Vec<&str>> = IndexMap::new();
    for stack in stacks {
        if let Some(halt) = &stack.halt {
            labels.entry(halt).or_default().push(&stack.label);
        }
    }

    let labeled = |(halt, labels): (&String, Vec<&str>)| {
        if labels.len() == stacks.len() {
            halt.clone()
        } else {
            format!("{}: {halt}", few(&labels))
        }
    };

    let others: IndexSet<_> =
        stacks.iter().flat_map(|it| it.lost_managers.iter().chain(&it.asides)).cloned().collect();
    labels.into_iter().map(labeled).chain(others).collect()
}
