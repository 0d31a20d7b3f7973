//! What a comparison did not check. It takes one line, and none if the change has no part in it.

use std::collections::BTreeSet;
use std::io;

use swarm_plan_core::plan::diff::Outcome;
use swarm_plan_core::plural::count;
use termcolor::WriteColor;

use crate::analysis::not_checked::{GivenUp, Kind, NotChecked};
use crate::output::changes::{Reviewed, View};
use crate::output::markdown::with_code;
use crate::output::not_checked;
use crate::output::style::Style;
use crate::output::text::{few, wrap_to};

/// The gaps of one or more stacks.
#[derive(Clone, Default)]
pub(super) struct Gaps {
    pub all: NotChecked,
    /// Those that bear on the change.
    relevant: NotChecked,
    /// The images that the change brings, if they were not looked up.
    images: BTreeSet<String>,
    /// The secrets and configs whose content the change may have edited.
    contents: BTreeSet<String>,
}

/// Returns a few words for the gaps of a kind, unless they bear on every change.
fn topic(kind: Kind) -> Option<&'static str> {
    Some(match kind {
        Kind::ExternalNetworks | Kind::ExternalSecrets | Kind::ExternalConfigs => {
            "external objects"
        }
        Kind::Placement => "placement",
        Kind::Variables => "variables",
        Kind::Files | Kind::PartialStack | Kind::UnreadParts | Kind::ConfigCalls => "some files",
        _ => return None,
    })
}

/// Whether the effect of a changed file is not known. It may set any variable, or be any secret or config.
pub(super) fn has_changed_file(gaps: &NotChecked) -> bool {
    gaps.iter().any(|(kind, _)| kind == Kind::ChangedFiles)
}

/// Returns the names of the values from outside Git that a comparison takes to be the same.
pub(super) fn assumed_values(gaps: &NotChecked) -> Vec<String> {
    let values = gaps.iter().filter(|(kind, _)| *kind == Kind::EarlierValues);
    values.flat_map(|(_, gaps)| gaps).map(|it| it.name.clone()).collect()
}

/// Returns the images that a change brings, if they were not looked up.
fn unchecked_new_images(reviewed: &Reviewed) -> BTreeSet<String> {
    let review = reviewed.review;
    let are_unchecked = review.not_checked.iter().any(|(kind, _)| kind == Kind::Images);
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
    /// Takes the gaps of a comparison. If its deploy `moves_tasks`, an old gap in their placement bears on it.
    pub(super) fn of(reviewed: &Reviewed, moves_tasks: bool) -> Self {
        let review = reviewed.review;
        let mut relevant = review.not_checked.clone();
        let mut old = NotChecked::default();
        for (kind, gaps) in review.old_gaps.iter().flat_map(NotChecked::iter) {
            let is_relevant = match kind {
                Kind::Placement => moves_tasks,
                Kind::Variables => has_changed_file(&relevant),
                _ => topic(kind).is_none(),
            };
            if !is_relevant {
                old.add(kind, gaps.iter().cloned());
            }
        }
        relevant.subtract(&old);

        let images = unchecked_new_images(reviewed);
        Self { all: review.not_checked.clone(), relevant, images, contents: BTreeSet::new() }
    }

    /// Keeps the line from repeating the values that "no changes" has named.
    pub(super) fn leave_values_to_headline(&mut self) {
        let mut named = NotChecked::default();
        named.add(Kind::Variables, assumed_values(&self.relevant));
        self.relevant.subtract(&named);
        self.relevant.remove(Kind::EarlierValues);
    }

    /// Adds gaps that bear on the change.
    pub(super) fn add(&mut self, gaps: &NotChecked) {
        self.all.extend(gaps);
        self.relevant.extend(gaps);
    }

    /// Adds the secrets and configs whose content cannot be compared. The line names them if they `may_differ`.
    pub(super) fn add_contents(&mut self, names: Vec<String>, may_differ: bool) {
        if may_differ {
            self.contents.extend(names.iter().cloned());
        }

        let reason = "cannot compare the content; Docker needs the same as before";
        self.all.add(
            Kind::UnreadParts,
            names.into_iter().map(|path| GivenUp { path, line: None, reason }),
        );
    }

    /// Returns the line. The gaps that every deploy of the stack has take a word each, if there are others.
    fn line(&self) -> Option<String> {
        let images = (!self.images.is_empty()).then(|| count(self.images.len(), "new image"));
        let mut topics = Vec::from_iter(images);
        if !self.contents.is_empty() {
            topics.push(format!("the content of {}", few(&Vec::from_iter(&self.contents))));
        }
        topics.extend(not_checked::topics(&self.relevant));
        if topics.is_empty() {
            return None;
        }

        let others = self.usual_topics();
        if !others.is_empty() {
            topics.push(others.join(", "));
        }
        Some(format!("Not checked: {}", topics.join("; ")))
    }

    /// Returns the words for the gaps that do not bear on the change, and that the line has not named yet.
    fn usual_topics(&self) -> Vec<&'static str> {
        let mut others = self.all.clone();
        others.subtract(&self.relevant);
        if !self.contents.is_empty() {
            others.remove(Kind::UnreadParts);
        }
        if !assumed_values(&self.relevant).is_empty() {
            others.remove(Kind::Variables);
        }

        let others: indexmap::IndexSet<_> =
            others.iter().filter_map(|(kind, _)| topic(kind)).collect();
        Vec::from_iter(others)
    }

    /// Writes the line or the whole section for a terminal, after an empty line.
    pub(super) fn write(&self, view: View, out: &mut dyn WriteColor) -> io::Result<()> {
        if view.shows_all() {
            return not_checked::human_in_full(&self.all, view.room(), out);
        }
        let Some(line) = self.line() else { return Ok(()) };
        // The option is kept on one line.
        let text = wrap_to(&format!("{line} (--show=all)"), 0, 2, view.room());
        write!(out, "\n{}", text.trim_end_matches("(--show=all)"))?;
        Style::Dim.write_line("(--show all)", out)
    }

    /// Like [`Self::write`], for a comment.
    pub(super) fn markdown(&self, view: View) -> String {
        if view.shows_all() {
            return not_checked::markdown(&self.all);
        }
        self.line().map(|it| format!("\n{}\n", with_code(&it))).unwrap_or_default()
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
        }
        sum
    }
}
