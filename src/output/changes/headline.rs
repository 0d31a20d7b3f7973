//! The first line of a report: the most serious new finding, or else a summary of the change.

use indexmap::IndexSet;
use swarm_plan_core::plural::count;

use crate::output::changes::answer::StackDiffContent;
use crate::output::changes::problem::ListedProblem;
use crate::output::changes::summary::{self, ObjectEvent};
use crate::output::changes::written;
use crate::output::status_symbols::Sign;
use crate::output::text::{either, few};
use crate::rules::framework::diagnostic::Severity;

/// The first line.
pub(super) struct Headline {
    /// The status of the stacks that the line is about.
    pub sign: Sign,
    /// Those stacks; `None` if the sentence names them itself.
    pub label: Option<String>,
    pub text: String,
    /// Whether the text includes the first of the problems, so that the report must not repeat it.
    pub has_first_problem: bool,
    /// Sentences that explain the status or the exit code.
    pub remarks: Vec<String>,
}

impl Headline {
    /// Takes some stacks, and the list of their `problems`, in which the new ones come first.
    pub(super) fn of(stacks: &[&StackDiffContent], problems: &[ListedProblem]) -> Self {
        let mut line = match problems.first() {
            Some(first) if first.is_added() => Self::of_new_problem(first, stacks),
            _ => Self::of_summary(stacks, problems),
        };

        if line.sign != Sign::Fails
            && let Some(level) = stacks.iter().find_map(|it| it.fails_on)
        {
            line.remarks.push(format!("This change fails with --fail-on {level}."));
        }
        line
    }

    fn of_new_problem(worst: &ListedProblem, stacks: &[&StackDiffContent]) -> Self {
        let mut own = stacks.iter().filter(|it| worst.block.stacks.contains(&it.label));
        let has_old_failure = worst.sign != Sign::Fails
            && own.any(|it| it.problems.iter().any(|problem| problem.sign == Sign::Fails));
        let mut remarks = Vec::new();
        if has_old_failure {
            remarks.push("The deploy will also fail because of an existing error.".to_owned());
        }

        log::debug!(
            "the first line reports {}, the most serious new finding",
            worst.block.rule.unwrap_or("a failure without a rule")
        );
        let sign = if has_old_failure { Sign::Fails } else { worst.sign };
        Self { sign, label: worst.label(), text: worst.title(), has_first_problem: true, remarks }
    }

    /// Returns the line for a change that adds no error or warning.
    fn of_summary(all: &[&StackDiffContent], problems: &[ListedProblem]) -> Self {
        let stacks: Vec<_> = all.iter().copied().filter(|it| !it.is_file()).collect();
        let (blocked, deployable): (Vec<_>, Vec<_>) =
            stacks.iter().copied().partition(|it| it.is_blocked());
        let existing: Vec<_> = problems.iter().filter(|it| !it.is_new()).collect();
        let doubt = problems.first().filter(|it| it.sign == Sign::Unknown);

        log::debug!(
            "the first line summarizes the change, because it adds no error or warning; it {} an unknown effect, and has {}",
            if doubt.is_some() { "has" } else { "does not have" },
            count(existing.len(), "existing problem")
        );

        let mut clauses = summary::clauses(&deployable);
        if let Some(doubt) = doubt {
            clauses.push(doubt.block.message.clone());
            clauses.extend(written::clause(all.iter().flat_map(|it| &it.rows)));
        }
        if !blocked.is_empty() {
            clauses.push(still_blocked(&blocked, stacks.len()));
        } else if !existing.is_empty() {
            let existing = count_existing(&existing);
            let restarts = stacks.iter().flat_map(|it| &it.effects).any(ObjectEvent::restarts);
            let subject =
                if stacks.len() == 1 { "the stack also has" } else { "the stacks also have" };
            match &mut clauses[..] {
                [] => clauses.push(format!("no changes, but a deploy will run into {existing}")),
                _ if !restarts => clauses.push(format!("{subject} {existing}")),
                [only] if doubt.is_none() => *only = format!("{only}, which triggers {existing}"),
                _ => clauses.push(format!("the deploy will run into {existing}")),
            }
        }

        let labels: Vec<_> = stacks.iter().map(|it| &it.label).collect();
        Self {
            sign: worst_sign(problems),
            label: (!labels.is_empty()).then(|| few(&labels)),
            text: if clauses.is_empty() { no_changes(&stacks) } else { clauses.join("; ") },
            has_first_problem: doubt.is_some(),
            remarks: Vec::new(),
        }
    }

    /// Returns the line without its sign.
    pub(super) fn sentence(&self) -> String {
        self.label.as_ref().map_or_else(|| self.text.clone(), |it| format!("{it}: {}", self.text))
    }
}

pub(super) fn worst_sign(problems: &[ListedProblem]) -> Sign {
    problems.iter().map(|it| it.sign).max_by_key(|it| it.gravity()).unwrap_or(Sign::Works)
}

/// Describes the stacks that Docker rejected before the change too, in a line about a `total` number of stacks.
fn still_blocked(blocked: &[&StackDiffContent], total: usize) -> String {
    if blocked.len() < total {
        let labels: Vec<_> = blocked.iter().map(|it| &it.label).collect();
        return format!("{} still cannot be deployed", few(&labels));
    }

    let changes: IndexSet<_> =
        blocked.iter().filter_map(|it| summary::changed_objects(it)).collect();
    let stacks = if total == 1 { "the stack" } else { "these stacks" };
    match &Vec::from_iter(changes)[..] {
        [change] => format!("{change}, but {stacks} still cannot be deployed"),
        [_, _, ..] => format!("{stacks} have changed, but still cannot be deployed"),
        [] => format!("{stacks} still cannot be deployed"),
    }
}

/// Returns a phrase such as "an existing warning" or "3 existing problems".
fn count_existing(problems: &[&ListedProblem]) -> String {
    let is_warning = |problem: &&ListedProblem| problem.block.severity < Severity::Error;
    match problems {
        [only] => format!("an existing {}", only.block.severity),
        _ if problems.iter().all(is_warning) => count(problems.len(), "existing warning"),
        _ => count(problems.len(), "existing problem"),
    }
}

fn no_changes(stacks: &[&StackDiffContent]) -> String {
    let optional: IndexSet<_> =
        stacks.iter().flat_map(|it| &it.optional_variables).map(|it| format!("`{it}`")).collect();
    if optional.is_empty() {
        return format!("no changes{}", proviso(stacks.iter().flat_map(|it| &it.assumed)));
    }
    format!(
        "only the use of variables has changed, which has no effect unless {} is set",
        either(&Vec::from_iter(optional))
    )
}

/// Returns the clause that follows "no changes" if values with these names are only taken to be the same.
pub(super) fn proviso<'a>(names: impl IntoIterator<Item = &'a String>) -> String {
    let names: IndexSet<_> = names.into_iter().map(|it| format!("`{it}`")).collect();
    let verb = match names.len() {
        0 => return String::new(),
        1 => "is",
        _ => "are",
    };
    format!(", if {} {verb} the same", few(&Vec::from_iter(names)))
}
