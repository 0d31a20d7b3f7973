//! What a comparison did not check. The report names what the change newly depends on, and only counts the rest.

use std::collections::{BTreeMap, BTreeSet};
use std::io;

use swarm_plan_core::plan::diff::Outcome;
use swarm_plan_core::plural::{NAMED, count};
use termcolor::WriteColor;

use crate::analysis::not_checked::{Gap, GapKind, NotChecked};
use crate::masking::mask::Mask;
use crate::output::changes::{ReviewedComparison, View};
use crate::output::markdown::with_code;
use crate::output::not_checked;
use crate::output::not_checked::topic::{Coverage, topics};
use crate::output::style::Style;
use crate::output::text::{few, wrap_to};

/// The gaps of one or more stacks.
#[derive(Clone, Default)]
pub(in crate::output) struct Gaps {
    pub all: NotChecked,
    /// Those that bear on the change, apart from the `required` ones.
    relevant: NotChecked,
    /// The variables and external objects that the change adds. The reader has to provide them.
    required: NotChecked,
    /// Those that the previous version had too.
    unchanged: NotChecked,
    /// The images that the change brings, if they were not looked up.
    images: BTreeSet<String>,
    /// The secrets and configs whose content the change may have edited.
    contents: BTreeSet<String>,
}

/// The kinds of inputs that have to exist before the deploy.
const REQUIRED: [GapKind; 4] = [
    GapKind::Variables,
    GapKind::ExternalNetworks,
    GapKind::ExternalSecrets,
    GapKind::ExternalConfigs,
];

/// Whether the effect of a changed file is not known. It may set any variable, or be any secret or config.
pub(in crate::output) fn has_changed_file(gaps: &NotChecked) -> bool {
    gaps.iter().any(|(kind, _)| kind == GapKind::ChangedFiles)
}

/// Returns the names of the values from outside Git that a comparison takes to be the same.
pub(in crate::output) fn assumed_values(gaps: &NotChecked) -> Vec<String> {
    let values = gaps.iter().filter(|(kind, _)| *kind == GapKind::EarlierValues);
    values.flat_map(|(_, gaps)| gaps).map(|it| it.name.clone()).collect()
}

/// Returns the images that a change brings, if they were not looked up.
fn unchecked_new_images(reviewed: &ReviewedComparison) -> BTreeSet<String> {
    let review = reviewed.review;
    let are_unchecked = review.not_checked.iter().any(|(kind, _)| kind == GapKind::Images);
    if review.is_old_refused || !are_unchecked {
        return BTreeSet::new();
    }

    let with_new_image = reviewed.diff.changes().filter(|change| {
        change.outcome == Outcome::Create || change.fields.iter().any(|it| it.name == "image")
    });
    let specs = with_new_image.filter_map(|change| reviewed.spec(change));
    specs.map(|spec| spec.task_template.container_spec.image.clone()).collect()
}

impl Gaps {
    /// Sorts the gaps of a comparison. If its deploy `moves_tasks`, an old gap in their placement bears on it.
    pub(in crate::output) fn of(
        reviewed: &ReviewedComparison,
        moves_tasks: bool,
        mask: &Mask,
    ) -> Self {
        let review = reviewed.review;
        let mut gaps = Self {
            all: review.not_checked.clone(),
            images: unchecked_new_images(reviewed),
            ..Self::default()
        };

        for (kind, gap) in review.not_checked.each() {
            let external = review.external_objects.get(&(kind, gap.name.clone()));
            // The previous version of an unchanged stack is not judged, so it has no list of gaps.
            let is_old = review.is_untouched
                || review.old_gaps.as_ref().is_some_and(|old| old.has(kind, gap));
            let is_relevant = match kind {
                // Such a variable can restart a service without an edit.
                GapKind::EarlierValues => review.image_variables.contains(&gap.name),
                GapKind::Placement => moves_tasks || !is_old,
                // A skipped file is only listed if the change edits it.
                GapKind::ImageLookups | GapKind::SkippedFiles => true,
                // A rotated secret keeps its key, and gets another name.
                _ => !is_old || external.is_some_and(|it| it.is_newly_used),
            };

            if !is_relevant {
                gaps.unchanged.add(kind, [gap.clone()]);
            } else if review.old_gaps.is_some() && REQUIRED.contains(&kind) {
                gaps.required.add(
                    kind,
                    [external.map_or_else(|| gap.name.clone(), |it| mask.text(&it.name))],
                );
            } else {
                gaps.relevant.add(kind, [gap.clone()]);
            }
        }
        gaps
    }

    /// Keeps the line from repeating the values that "no changes" has named.
    pub(in crate::output) fn leave_values_to_headline(&mut self) {
        let mut named = NotChecked::default();
        named.add(GapKind::Variables, assumed_values(&self.all));
        self.relevant.subtract(&named);
        self.relevant.remove(GapKind::EarlierValues);
        self.unchanged.remove(GapKind::EarlierValues);
    }

    /// Adds gaps that bear on the change, except for those that are `unchanged`.
    pub(in crate::output) fn add(&mut self, gaps: &NotChecked, unchanged: &NotChecked) {
        let mut relevant = gaps.clone();
        relevant.subtract(unchanged);

        self.all.extend(gaps);
        self.relevant.extend(&relevant);
        self.unchanged.extend(unchanged);
    }

    /// Adds the secrets and configs whose content cannot be compared. The line names them if they `may_differ`.
    pub(in crate::output) fn add_contents(&mut self, names: Vec<String>, may_differ: bool) {
        if may_differ {
            self.contents.extend(names.iter().cloned());
        }

        let cause = "cannot compare the content, which Docker does not allow to change";
        self.all
            .add(GapKind::UnreadParts, names.into_iter().map(|name| Gap::new(name, cause, None)));
    }

    /// Returns a phrase for each kind of gap that bears on the change.
    fn phrases(&self) -> Vec<String> {
        let required = topics(&self.required, Coverage::AllNames);
        let mut phrases: Vec<_> =
            required.iter().map(|it| format!("new {}", it.subject(NAMED))).collect();
        match self.images.len() {
            0 => {}
            1 => phrases.push("the new image".to_owned()),
            several => phrases.push(count(several, "new image")),
        }
        if !self.contents.is_empty() {
            phrases.push(format!("the content of {}", few(&Vec::from_iter(&self.contents))));
        }

        // The line with the `?` has already named these files.
        let mut relevant = self.relevant.clone();
        relevant.remove_files(|file| {
            self.all.has(GapKind::ChangedFiles, &file.display().to_string().into())
        });
        relevant.remove_usual();

        let others = topics(&relevant, Coverage::Usual);
        let is_alone =
            phrases.is_empty() && others.len() == 1 && self.unchanged_counts().is_empty();
        for topic in others {
            // A bare path would not say what is wrong with it.
            let needs_reason = matches!(topic.kind, GapKind::UnreadParts | GapKind::ImageLookups);
            phrases.push(if is_alone || needs_reason {
                topic.with_explanation()
            } else {
                topic.subject(NAMED)
            });
        }
        phrases
    }

    /// Returns the text after "Not checked:", or `None` if no gap could hide an effect of the change.
    fn line(&self) -> Option<String> {
        let mut topics = self.phrases();
        let may_hide_change = self.unchanged.iter().any(|(kind, _)| {
            matches!(kind, GapKind::EarlierValues | GapKind::UnreadParts | GapKind::PartialStack)
        });
        if topics.is_empty() && !may_hide_change {
            return None;
        }

        topics.extend(self.unchanged_counts());
        // A topic can be a list itself, so commas could not separate them.
        (!topics.is_empty()).then(|| topics.join("; "))
    }

    /// Whether the line has a single topic with its remedy, so that `--show all` would add nothing.
    fn is_line_complete(&self) -> bool {
        let has_others = !self.images.is_empty()
            || !self.contents.is_empty()
            || self.required.iter().next().is_some();
        !has_others && self.unchanged_counts().is_empty() && self.phrases().len() == 1
    }

    /// Counts the gaps that the change does not touch by kind, as in `2 variables`.
    fn unchanged_counts(&self) -> Vec<String> {
        // A variable is listed twice, for its value today and for its value in the last deploy.
        let unnamed = self.unchanged.each().filter(|(kind, gap)| {
            !kind.is_usual() && !self.relevant.has(GapKind::EarlierValues, gap)
        });
        let mut names: BTreeMap<_, BTreeSet<_>> = BTreeMap::new();
        for (kind, gap) in unnamed {
            names
                .entry((kind == GapKind::Placement, counted_noun(kind)))
                .or_default()
                .insert(&gap.name);
        }
        let phrases = names.into_iter().map(|((is_placement, noun), names)| {
            let counted = count(names.len(), noun);
            if is_placement { format!("placement of {counted}") } else { counted }
        });
        phrases.collect()
    }

    /// Writes the line or the whole section for a terminal, after an empty line.
    pub(in crate::output) fn write(&self, view: View, out: &mut dyn WriteColor) -> io::Result<()> {
        if view.shows_all() {
            return not_checked::write_section(
                &topics(&self.all, Coverage::AllTopics),
                view.room(),
                out,
            );
        }
        let Some(line) = self.line() else { return Ok(()) };
        if self.is_line_complete() {
            return not_checked::write_line(&line, view.room(), out);
        }

        // Without its spaces, the hint is kept on one line.
        let hint = "(use --show all for details)";
        let unbroken = hint.replace(' ', "=");
        let text = wrap_to(&format!("Not checked: {line} {unbroken}"), 0, 2, view.room());
        write!(out, "\n{}", text.trim_end_matches(&unbroken))?;
        Style::Dim.write_line(hint, out)
    }

    /// Like [`Self::write`], for a comment.
    pub(in crate::output) fn markdown(&self, view: View) -> String {
        if view.shows_all() {
            return not_checked::markdown(&self.all);
        }
        self.line().map(|it| format!("\nNot checked: {}\n", with_code(&it))).unwrap_or_default()
    }

    /// Like [`Self::write`], for a page, which has the whole section folded below the line.
    pub(in crate::output) fn html(&self) -> String {
        not_checked::folded_html(self.line().as_deref(), &self.all)
    }
}

impl<'a> FromIterator<&'a Self> for Gaps {
    fn from_iter<I: IntoIterator<Item = &'a Self>>(stacks: I) -> Self {
        let mut sum = Self::default();
        for stack in stacks {
            sum.all.extend(&stack.all);
            sum.images.extend(stack.images.iter().cloned());
            sum.contents.extend(stack.contents.iter().cloned());
            sum.relevant.extend(&stack.relevant);
            sum.required.extend(&stack.required);
            sum.unchanged.extend(&stack.unchanged);
        }
        sum
    }
}

/// Returns the noun under which the gaps of a kind are counted.
fn counted_noun(kind: GapKind) -> &'static str {
    match kind {
        GapKind::ExternalNetworks => "external network",
        GapKind::ExternalSecrets => "external secret",
        GapKind::ExternalConfigs => "external config",
        GapKind::Variables | GapKind::EarlierValues | GapKind::Ports => "variable",
        GapKind::Placement => "service",
        GapKind::Files | GapKind::PartialStack | GapKind::ConfigCalls | GapKind::UnreadParts => {
            "file"
        }
        _ => "other input",
    }
}
