//! The order of a deploy across its services, as `diff` shows it.

use swarm_plan_core::plan::Plan;
use swarm_plan_core::plan::diff::{Diff, Object, Outcome, Remark};

use crate::analysis::Prepared;
use crate::deploy::Inputs;
use crate::output::plan::{assumed_times, order_sentence, time_axis};
use crate::output::views::compare::Options;
use crate::output::views::steps;
use crate::output::{Comparison, WIDTH};
use crate::rules::order::Dependencies;

/// The sections that the user asks for.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct OrderSections {
    pub updates: bool,
    pub steps: bool,
    /// Whether both are shown if the changed services depend on each other.
    pub if_needed: bool,
}

/// Sentences, followed by lines that keep their layout.
#[derive(Clone, Debug)]
pub(crate) struct Listing {
    pub text: String,
    pub lines: Vec<String>,
}

impl From<String> for Listing {
    fn from(text: String) -> Self {
        Self { text, lines: Vec::new() }
    }
}

/// A safe order for the services that a deploy changes.
#[derive(Clone, Debug, Default)]
pub(crate) struct UpdateOrder {
    /// The names of the services in each step. Empty if one step is enough.
    pub steps: Vec<Vec<String>>,
    /// The content of the sections.
    pub listings: Vec<Listing>,
}

impl UpdateOrder {
    pub(super) fn of(
        comparison: &Comparison,
        dependencies: &Dependencies,
        prepared: &Prepared,
        inputs: &Inputs,
        options: Options,
    ) -> Self {
        let (diff, sections) = (comparison.diff, options.order);
        let steps = safe_order(diff, dependencies.clone());
        let mut order = Self::default();
        if steps.is_empty() {
            return order;
        }
        if steps.len() > 1 {
            order.steps =
                steps.iter().map(|it| it.iter().map(|&it| it.to_owned()).collect()).collect();
        }
        let shows_both = sections.if_needed && steps.len() > 1;
        if sections.updates || shows_both {
            let times = options.simulation.unwrap_or_default().assumptions;
            order.listings.extend(match comparison.plan {
                Some(plan) => axis(plan, ""),
                None => prepared
                    .with_assumed_plan(comparison.sources, times, |it| {
                        axis(it, " The nodes are assumed too.")
                    })
                    .flatten(),
            });
        }
        if sections.steps || shows_both {
            order.listings.extend(steps::describe(
                &steps,
                diff,
                dependencies,
                &prepared.stack,
                inputs,
            ));
        } else if sections.updates {
            let sentence = order_sentence(&steps, diff.name);
            order.listings.extend(sentence.map(|it| format!("{it} (--show steps)").into()));
        }
        order
    }
}

/// Puts each service that the deploy creates or may change in one step.
fn safe_order<'a>(diff: &'a Diff, mut dependencies: Dependencies) -> Vec<Vec<&'a str>> {
    let services = || diff.changes().filter(|it| it.object == Object::Service);
    for change in services() {
        for remark in &change.remarks {
            if let Remark::PortFreed { by, .. } = remark {
                dependencies.put_first(by, &change.name);
            }
        }
    }
    dependencies
        .start_together(services().filter(|it| it.outcome == Outcome::Create).map(|it| &*it.name));
    let changed =
        services().filter(|it| it.outcome >= Outcome::InPlace && it.outcome != Outcome::Delete);
    dependencies.steps(&changed.map(|it| it.name.as_str()).collect())
}

/// Draws the updates of the deploy, if it makes any. A `remark` ends the text.
fn axis(plan: &Plan, remark: &str) -> Option<Listing> {
    let updates: Vec<_> = plan.updates.iter().filter(|it| it.is_deploy).collect();
    let together =
        if updates.len() > 1 { "Swarm updates these services at the same time. " } else { "" };
    let text = format!("{together}{}{remark}", assumed_times(plan.assumptions));
    (!updates.is_empty()).then(|| Listing { text, lines: time_axis(plan, &updates, WIDTH) })
}
