//! The output of `diff` for several stacks.

mod gate;
mod json;
mod stack;

pub(crate) use gate::GateReport;
pub use stack::StackChange;

use std::io;

use swarm_plan_core::plural::count;
use termcolor::WriteColor;

use crate::output::PlanFormat;
use crate::output::changes::body::Body;
use crate::output::changes::gaps::{Gaps, assumed_values};
use crate::output::changes::headline::proviso;
use crate::output::changes::human::{self, wrap};
use crate::output::changes::{View, html, markdown, problem};
use crate::output::markdown::{Comment, plain, with_code};
use crate::output::signs::Sign;
use crate::output::text::few;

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
                &self.untouched(view).unwrap_or_default(),
                &self.described(view).into_iter().flat_map(|it| &it.plan_data).collect::<Vec<_>>(),
                &self.gaps().all,
                out,
            ),
            (PlanFormat::Markdown, _) => {
                write!(out, "{}", self.markdown(&self.body(view), view).into_text())
            }
            (PlanFormat::Human, _) => self.human(&self.body(view), view, out),
        }
    }

    fn gaps(&self) -> Gaps {
        let mut gaps: Gaps = self.stacks.iter().map(|it| &it.gaps).collect();
        if self.stacks.iter().all(|it| it.loose.is_empty())
            && self.described(View::default()).is_empty()
        {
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
        let failing: Vec<_> = failing.map(|it| &it.content).collect();
        let reason = |stack| {
            let worst = problem::list(&[stack]).into_iter().next()?;
            let place = worst.places.first().map(|it| format!(" ({it})")).unwrap_or_default();
            Some(worst.sentence(true) + &place)
        };

        let text = match failing.len() {
            0 => return None,
            // Without a change, there is room for a few reasons.
            1..=3 if self.described(view).is_empty() => {
                failing.into_iter().filter_map(reason).collect::<Vec<_>>().join("; ")
            }
            _ => few(&failing.iter().map(|it| &it.label).collect::<Vec<_>>()),
        };
        Some(format!("untouched, and still failing (`--new` or `--changed` passes): {text}"))
    }

    fn body(&self, view: View) -> Body<'_> {
        let loose = self.stacks.iter().flat_map(|it| &it.loose);
        let contents: Vec<_> =
            loose.chain(self.described(view).into_iter().map(|it| &it.content)).collect();
        let mut body = Body::of(&contents);

        let headline = &mut body.headline;
        if contents.is_empty() {
            let proviso = proviso(&assumed_values(&self.gaps().all));
            headline.label = None;
            headline.text = format!("no changes in {}{proviso}", count(self.stacks.len(), "stack"));
        }
        if headline.sign != Sign::Fails && self.untouched(view).is_some() {
            headline.sign = Sign::Fails;
            headline.text += "; an untouched stack fails";
        }
        body
    }

    fn markdown(&self, body: &Body, view: View) -> Comment {
        let mut comment = Comment::default();
        let mut end = self.gaps().markdown(view);
        if let Some(text) = self.untouched(view) {
            end.extend(["\n", &plain(Sign::Fails.sign()), " ", &with_code(&text), "\n"]);
        }
        comment.end_with(end);

        let plans: Vec<_> = self.described(view).into_iter().map(|it| &it.plan).collect();
        markdown::body(body, None, &plans, view, &mut comment);
        comment
    }

    fn human(&self, body: &Body, view: View, out: &mut dyn WriteColor) -> io::Result<()> {
        human::body(body, None, view, out)?;
        self.described(view).iter().try_for_each(|it| out.write_all(&it.problems))?;

        let same = self.stacks.iter().filter(|it| view.unchanged && it.is_unremarkable());
        let same: Vec<&str> = same.map(StackChange::label).collect();
        if !same.is_empty() {
            writeln!(out, "\n{}", wrap(&format!("Unchanged: {}", same.join(", ")), 0, 2, view))?;
        }

        if let Some(text) = self.untouched(view) {
            writeln!(out)?;
            Sign::Fails.write(out)?;
            writeln!(out, " {}", wrap(&text, 2, 2, view))?;
        }
        self.gaps().write(view, out)
    }
}
