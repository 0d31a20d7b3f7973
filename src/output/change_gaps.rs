//! The sentences of `diff` and the hook about changes whose effect is not known.

use std::hash::Hash;

use indexmap::{IndexMap, IndexSet};
use swarm_plan_core::plural::format_count;
use swarm_plan_lint::analysis::gaps::{GapKind, GapWeight, Gaps};
use swarm_plan_lint::rules::RuleTopic;
use swarm_plan_lint::rules::framework::change::ChangeGap;
use swarm_plan_lint::rules::framework::changed_file_gap_reason::ChangedFileGapReason;

use crate::output::gaps::advice_for_files;
use crate::output::plan::capitalized;
use crate::review::text::{join_abbreviated, join_with_and};

/// The most reasons for which files were not checked, and the most other doubts.
const MAX_DOUBTS: usize = 4;

/// The changes whose effect is not known.
#[derive(Default)]
pub(super) struct ChangeGaps {
    /// The changed files, each with the reason.
    files: IndexMap<String, ChangedFileGapReason>,
    /// The edited files that are not taken for stacks, each with the reason. They leave the verdict alone.
    skipped: IndexMap<String, String>,
    /// The sentences that say how to get the edited stacks among them checked.
    advice: IndexSet<String>,
    /// The sentences about data that a service might leave behind.
    data_risks: IndexSet<String>,
    /// The sentences about other inputs.
    others: IndexSet<String>,
}

impl ChangeGaps {
    /// Records a finding that says that the effect of a change is not known. Secrets in its texts must already be
    /// masked.
    pub(super) fn add(
        &mut self,
        cause: &ChangeGap,
        rule: Option<&'static str>,
        message: &str,
        help: Option<&str>,
    ) {
        if let ChangeGap::ChangedFiles(files) = cause {
            // Keep the files instead of the message, so that those with the same reason can share a sentence.
            for file in files {
                self.files.entry(file.path.clone()).or_insert_with(|| file.reason.clone());
            }
        } else if RuleTopic::of(rule) == RuleTopic::LostData {
            // Data that might be left behind is counted separately in the verdict, and keeps its help.
            let sentences: Vec<_> = [message].into_iter().chain(help).map(sentence).collect();
            self.data_risks.insert(sentences.join(" "));
        } else {
            self.others.insert(sentence(message));
        }
    }

    /// Adds the skipped files among the `gaps` of a change, unless a finding has named them.
    pub(super) fn add_skipped_files(&mut self, gaps: &Gaps) {
        self.advice.extend(advice_for_files(gaps, GapWeight::Stack));

        for (kind, gap) in gaps.each() {
            if kind == GapKind::SkippedFiles
                && !self.files.contains_key(&gap.name)
                && let Some(cause) = &gap.cause
            {
                self.skipped.insert(gap.name.clone(), cause.clone());
            }
        }
    }

    /// Forgets the files whose effect the report shows in another way.
    pub(super) fn remove_files(&mut self, is_shown: impl Fn(&String) -> bool) {
        self.files.retain(|path, _| !is_shown(path));
        self.skipped.retain(|path, _| !is_shown(path));
    }

    /// Returns the closing sentences of a report about the changes whose effect is not known: the files that were not
    /// checked, how to get them checked, data that might be left behind, and other inputs.
    ///
    /// Files with the same reason share a sentence. Each list is shortened unless the report `shows_all`.
    pub(super) fn sentences(&self, shows_all: bool) -> Vec<String> {
        let most = if shows_all { usize::MAX } else { MAX_DOUBTS };
        let list =
            |paths: &[&str]| if shows_all { join_with_and(paths) } else { join_abbreviated(paths) };
        // Findings name the `unchecked` files. The `skipped` ones are not taken for stacks.
        let unchecked = by_reason(&self.files);
        let skipped = by_reason(&self.skipped);

        let mut sentences = Vec::new();
        for (reason, paths) in unchecked.iter().take(most) {
            sentences.push(sentence(&reason.describe(&list(paths))));
        }
        for (cause, paths) in skipped.iter().take(most) {
            sentences.push(format!("The change to {} was not checked ({cause}).", list(paths)));
        }

        let omitted = unchecked.values().skip(most).chain(skipped.values().skip(most));
        let omitted: usize = omitted.map(Vec::len).sum();
        if omitted > 0 {
            let files = format_count(omitted, "more file");
            sentences.push(format!("The change to {files} was not checked (-v lists them)."));
        }

        let others = self.data_risks.iter().take(most).chain(self.others.iter().take(most));
        sentences.extend(self.advice.iter().chain(others).cloned());
        sentences
    }

    /// Returns the part of the verdict that counts them.
    pub(super) fn count(&self) -> Option<String> {
        self.risks_to_data()
            .into_iter()
            .chain(self.unknown_effects())
            .reduce(|all, it| format!("{all}, and {it}"))
    }

    /// Counts the changes whose effect is not known.
    pub(super) fn unknown_effects(&self) -> Option<String> {
        let verb = |number| if number == 1 { "was" } else { "were" };
        match (self.files.len(), self.others.len()) {
            (0, 0) => None,
            (files, 0) => {
                Some(format!("{} {} not checked", format_count(files, "changed file"), verb(files)))
            }
            (files, others) => Some(format!(
                "the effect of {} is not known",
                format_count(files + others, "change")
            )),
        }
    }

    /// Counts the services that might leave their data behind.
    pub(super) fn risks_to_data(&self) -> Option<String> {
        match self.data_risks.len() {
            0 => None,
            1 => Some("the data of 1 service needs attention".to_owned()),
            many => Some(format!("the data of {many} services needs attention")),
        }
    }
}

/// Groups the paths of `files` by their reasons.
fn by_reason<R: Eq + Hash>(files: &IndexMap<String, R>) -> IndexMap<&R, Vec<&str>> {
    let mut groups: IndexMap<&R, Vec<&str>> = IndexMap::new();
    for (path, reason) in files {
        groups.entry(reason).or_default().push(path);
    }
    groups
}

/// Turns the message of a finding into a sentence. One that starts with a name keeps its spelling.
pub(super) fn sentence(message: &str) -> String {
    let first = message.split(' ').next().unwrap_or_default();
    let is_word = first.chars().all(|it| it.is_ascii_lowercase());
    format!("{}.", if is_word { capitalized(message) } else { message.to_owned() })
}
