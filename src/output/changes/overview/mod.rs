//! The output of `diff` for several stacks.

mod gate;
mod json;
mod stack;

pub(crate) use gate::GateReport;
pub use stack::StackChange;

use std::io;

use swarm_plan_core::plural::count;
use swarm_plan_core::value::shell;
use termcolor::WriteColor;

use crate::output::PlanFormat;
use crate::output::changes::body::DiffBody;
use crate::output::changes::headline::proviso;
use crate::output::changes::human::{self, wrap};
use crate::output::changes::{View, html, markdown, problem};
use crate::output::markdown::{MarkdownComment, plain, with_code};
use crate::output::not_checked::{Gaps, assumed_values};
use crate::output::status_symbols::Sign;
use crate::output::text::few;

/// The most unchanged stacks for which the last line says why they fail.
const MAX_REASONS: usize = 3;

/// The stacks of one comparison.
pub struct Overview<'a> {
    pub stacks: &'a [StackChange],
}

impl Overview<'_> {
    /// Writes the edits and the added findings of all stacks, the worst first.
    pub fn write(
        &self,
        format: PlanFormat,
        view: View,
        out: &mut dyn WriteColor,
    ) -> io::Result<()> {
        match (format, self.stacks) {
            (PlanFormat::Json, _) => self.json_of_swarm(&[], out),
            (_, [only]) if !only.report.is_empty() && only.loose.is_empty() => {
                out.write_all(&only.report)
            }
            (PlanFormat::Html, _) => html::write_page(
                &self.body(view),
                &self
                    .untouched(view)
                    .map(|it| format!("{} {it}", Sign::Fails.sign()))
                    .unwrap_or_default(),
                &self.described(view).into_iter().flat_map(|it| &it.plan_data).collect::<Vec<_>>(),
                &self.gaps(view),
                out,
            ),
            (PlanFormat::Markdown, _) => {
                write!(out, "{}", self.markdown(&self.body(view), view).into_text())
            }
            (PlanFormat::Human, _) => self.human(&self.body(view), view, out),
        }
    }

    /// Returns the gaps of the stacks that the change affects.
    fn gaps(&self, view: View) -> Gaps {
        let mut stacks = self.described(view);
        let has_no_changes = stacks.is_empty() && self.stacks.iter().all(|it| it.loose.is_empty());
        if has_no_changes {
            // A commit that edits no stack can still be released to any of them, with another `TAG`.
            let has_edit = self.stacks.iter().any(|it| it.has_changed_input);
            stacks = self.stacks.iter().filter(|it| it.has_changed_input || !has_edit).collect();
        }

        let loose = self.stacks.iter().map(|it| &it.loose_gaps);
        let mut gaps: Gaps = stacks.into_iter().map(|it| &it.gaps).chain(loose).collect();
        if has_no_changes {
            gaps.leave_values_to_headline();
        }
        gaps
    }

    /// The stacks that the report describes, the worst first.
    fn described(&self, view: View) -> Vec<&StackChange> {
        let mut stacks: Vec<_> =
            self.stacks.iter().filter(|it| !it.is_unremarkable() && !it.is_brief(view)).collect();
        stacks
            .sort_by_key(|it| (it.is_untouched, std::cmp::Reverse(it.sign().gravity()), it.state));
        stacks
    }

    /// Returns the line about the stacks that fail the command although the change does not touch them.
    fn untouched(&self, view: View) -> Option<String> {
        let failing = self
            .stacks
            .iter()
            .filter(|it| it.is_brief(view) && it.sign() == Sign::Fails && !it.is_excused);
        let labels: Vec<_> = failing.clone().map(StackChange::label).collect();

        let (subject, command) = match labels[..] {
            [] => return None,
            [only] => (format!("{only} is"), format!("swarm-plan check {}", shell::word(only))),
            _ => (format!("{} are", few(&labels)), "swarm-plan check".to_owned()),
        };

        // Without a change, there is room for a few reasons.
        let mut reasons = String::new();
        if labels.len() <= MAX_REASONS && self.described(view).is_empty() {
            for worst in failing.filter_map(|it| problem::list(&[&it.content]).into_iter().next()) {
                let label = worst.label().unwrap_or_default();
                let place =
                    worst.block.locations.first().map(|it| format!(" ({}:{})", it.path, it.line));
                reasons.extend([
                    " In ",
                    &label,
                    &place.unwrap_or_default(),
                    ", ",
                    &worst.in_one_line(),
                    ".",
                ]);
            }
        }
        Some(format!(
            "{subject} unchanged, but cannot be deployed.{reasons} Run `{command}` for details, or use --changed to skip unchanged stacks."
        ))
    }

    fn body(&self, view: View) -> DiffBody<'_> {
        let loose = self.stacks.iter().flat_map(|it| &it.loose);
        let contents: Vec<_> =
            self.described(view).into_iter().map(|it| &it.content).chain(loose).collect();
        let mut body = DiffBody::of(&contents, view);

        let headline = &mut body.headline;
        if contents.is_empty() {
            let proviso = proviso(&assumed_values(&self.gaps(view).all));
            headline.label = None;
            headline.text = format!("no changes in {}{proviso}", count(self.stacks.len(), "stack"));
        }
        if self.untouched(view).is_some() {
            body.status = Sign::Fails;
        }
        body
    }

    fn markdown(&self, body: &DiffBody, view: View) -> MarkdownComment {
        let mut comment = MarkdownComment::default();
        let mut end = self.gaps(view).markdown(view) + &markdown::totals(body);
        if let Some(text) = self.untouched(view) {
            end.extend(["\n", &plain(Sign::Fails.sign()), " ", &with_code(&text), "\n"]);
        }
        comment.end_with(end);

        let plans: Vec<_> = self.described(view).into_iter().map(|it| &it.plan).collect();
        markdown::body(body, None, &plans, view, &mut comment);
        comment
    }

    fn human(&self, body: &DiffBody, view: View, out: &mut dyn WriteColor) -> io::Result<()> {
        human::body(body, None, view, out)?;
        for stack in self.described(view).into_iter().filter(|it| it.has_pending_tasks) {
            human::plan_problems(&stack.content, view, out)?;
        }

        let same = self.stacks.iter().filter(|it| view.unchanged && it.is_unremarkable());
        // If no stack was found, a changed file stands in for one.
        let same = same
            .filter(|it| !it.loose.iter().any(|file| file.is_file() && file.label == it.label()));
        let same: Vec<&str> = same.map(StackChange::label).collect();
        if !same.is_empty() {
            writeln!(out, "\n{}", wrap(&format!("Unchanged: {}", same.join(", ")), 0, 2, view))?;
        }

        self.gaps(view).write(view, out)?;
        human::totals(body, view, out)?;
        if let Some(text) = self.untouched(view) {
            writeln!(out)?;
            Sign::Fails.write(out)?;
            writeln!(out, " {}", wrap(&text, 2, 2, view))?;
        }
        Ok(())
    }
}
