//! The sentences between the findings and the verdict: what the deploy now needs, and what was not checked.

use indexmap::{IndexMap, IndexSet};
use swarm_plan_core::plural::{count, plural};

use crate::analysis::not_checked::{Gap, GapKind, NotChecked};
use crate::output::changes::report::effect::EffectKind;
use crate::output::changes::report::problems::Problem;
use crate::output::changes::report::stack::{ComparedStack, StackState};
use crate::output::plan::capitalized;
use crate::output::text::{few, listed, shortened};
use crate::rules::framework::change::ChangeDoubt;
use crate::rules::id;

/// The most names of one kind in a sentence.
const MAX_NAMES: usize = 8;

/// The most reasons for which files were not checked, and the most other doubts.
const MAX_DOUBTS: usize = 4;

/// Returns the sentence about the external objects and variables that the deploys did not need before.
pub(super) fn needs(stacks: &[ComparedStack]) -> Option<String> {
    let all: NotChecked = stacks.iter().map(|it| &it.needs).collect();
    // Stacks share their networks, so one that another stack has already used exists.
    let is_in_use = |kind, gap: &Gap| {
        let has =
            |gaps: &NotChecked| gaps.each().any(|(own, it)| own == kind && it.name == gap.name);
        kind == GapKind::ExternalNetworks
            && stacks
                .iter()
                .any(|it| has(&it.all_gaps) && !has(&it.needs) && it.state != StackState::New)
    };
    let is_in_object_name = |variable: &str| {
        let used = format!("${{{variable}}}");
        all.each().any(|(kind, it)| kind != GapKind::Variables && it.name.contains(&used))
    };

    let mut needs = NotChecked::default();
    for (kind, gap) in all.each() {
        if !is_in_use(kind, gap) && !is_in_object_name(&gap.name) {
            needs.add(kind, [gap.clone()]);
        }
    }
    let phrases = needs.iter().map(|(kind, names)| {
        let noun = match kind {
            GapKind::ExternalSecrets => "secret",
            GapKind::ExternalConfigs => "config",
            GapKind::ExternalNetworks => "network",
            _ => "variable",
        };
        let names: Vec<_> = names.iter().map(|it| &it.name).collect();
        format!("the {} {}", plural(names.len(), noun), shortened(&names, MAX_NAMES, "and"))
    });

    let phrases: Vec<_> = phrases.collect();
    let has_lists = phrases.len() > 1 && needs.iter().any(|(_, names)| names.len() > 1);
    let text = if has_lists { phrases.join(", and ") } else { listed(&phrases) };
    (!phrases.is_empty()).then(|| format!("The deploy now needs {text}."))
}

/// The changes whose effect is not known.
#[derive(Default)]
pub(super) struct Doubts {
    /// The changed files, each with the reason.
    files: IndexMap<String, String>,
    /// The edited files that are not taken for stacks, each with the reason. They leave the verdict alone.
    skipped: Vec<String>,
    /// The sentences about data that a service might leave behind.
    data_risks: IndexSet<String>,
    /// The sentences about other inputs.
    others: IndexSet<String>,
}

impl Doubts {
    /// Collects the `doubts`, except those whose reason a row of the `stacks` already gives. `gaps` are those of
    /// the whole change.
    pub(super) fn of<'a>(
        doubts: impl Iterator<Item = &'a Problem>,
        stacks: &[ComparedStack],
        gaps: &NotChecked,
    ) -> Self {
        let has_rows = |path: &String| {
            let mut owners = stacks.iter().filter(|it| it.about.files.contains(path));
            owners.any(|it| !it.rows.is_empty())
        };
        let mut effects = stacks.iter().flat_map(ComparedStack::service_effects);
        let has_doubtful_row = effects.any(|it| it == EffectKind::MightRestart);

        let mut all = Self::default();
        for problem in doubts {
            match problem.finding.as_ref().map(|it| &it.doubt) {
                Some(ChangeDoubt::UncheckedFiles(files)) => {
                    for file in files.iter().filter(|it| !has_rows(&it.path)) {
                        all.files.entry(file.path.clone()).or_insert_with(|| file.reason.clone());
                    }
                }
                Some(ChangeDoubt::ShownInRows) if has_doubtful_row => {}
                _ if problem.block.rule == Some(id::DATA_LEFT_BEHIND) => {
                    let help = problem.block.help.iter().take(1).map(|it| sentence(&it.text));
                    let sentences: Vec<_> =
                        [sentence(&problem.block.message)].into_iter().chain(help).collect();
                    all.data_risks.insert(sentences.join(" "));
                }
                _ => _ = all.others.insert(sentence(&problem.block.message)),
            }
        }

        let skipped = gaps.each().filter(|(kind, it)| {
            *kind == GapKind::SkippedFiles
                && !all.files.contains_key(&it.name)
                && !has_rows(&it.name)
        });
        let skipped =
            skipped.filter_map(|(_, it)| Some(format!("{} ({})", it.name, it.cause.as_ref()?)));
        all.skipped = skipped.collect();
        all
    }

    pub(super) fn sentences(&self, shows_all: bool) -> Vec<String> {
        let most = if shows_all { usize::MAX } else { MAX_DOUBTS };
        let mut by_reason: IndexMap<&str, Vec<&str>> = IndexMap::new();
        for (path, reason) in &self.files {
            by_reason.entry(reason).or_default().push(path);
        }

        let mut files: Vec<_> = by_reason
            .iter()
            .take(most)
            .map(|(reason, paths)| {
                format!("{}, {reason}", if shows_all { listed(paths) } else { few(paths) })
            })
            .collect();
        let omitted: usize = by_reason.values().skip(most).map(Vec::len).sum();
        files.extend(
            (omitted > 0).then(|| format!("and {} (-v lists them)", count(omitted, "more file"))),
        );

        files.extend((!self.skipped.is_empty()).then(|| shortened(&self.skipped, most, "and")));

        let files =
            (!files.is_empty()).then(|| format!("Changed, but not checked: {}.", files.join("; ")));
        let others = self.data_risks.iter().take(most).chain(self.others.iter().take(most));
        files.into_iter().chain(others.cloned()).collect()
    }

    /// Returns the part of the verdict that counts them.
    pub(super) fn count(&self) -> Option<String> {
        let verb = |number| if number == 1 { "was" } else { "were" };
        let unknown = match (self.files.len(), self.others.len()) {
            (0, 0) => None,
            (files, 0) => {
                Some(format!("{} {} not checked", count(files, "changed file"), verb(files)))
            }
            (files, others) => {
                Some(format!("the effect of {} is not known", count(files + others, "change")))
            }
        };

        let data = match self.data_risks.len() {
            0 => None,
            1 => Some("the data of 1 service needs attention".to_owned()),
            many => Some(format!("the data of {many} services needs attention")),
        };
        data.into_iter().chain(unknown).reduce(|all, it| format!("{all}; {it}"))
    }
}

/// Turns the message of a finding into a sentence. One that starts with a name keeps its spelling.
pub(super) fn sentence(message: &str) -> String {
    let first = message.split(' ').next().unwrap_or_default();
    let is_word = first.chars().all(|it| it.is_ascii_lowercase());
    format!("{}.", if is_word { capitalized(message) } else { message.to_owned() })
}
