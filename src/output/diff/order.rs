//! The order of a deploy across its services, as `diff` prints it.

use swarm_plan_core::plan::Assumptions;
use swarm_plan_lint::analysis::PreparedDeploy;

/// Sentences, followed by lines that keep their layout.
#[derive(Clone, Debug)]
pub(crate) struct CaptionedLines {
    pub text: String,
    pub lines: Vec<String>,
}

impl From<String> for CaptionedLines {
    fn from(text: String) -> Self {
        Self { text, lines: Vec::new() }
    }
}

/// A safe order for the services that a deploy changes.
#[derive(Clone, Default)]
pub(crate) struct SafeDeployOrder<'a> {
    /// The names of the services in each step. Empty if one step is enough.
    pub steps: Vec<Vec<String>>,
    /// `None` unless the report shows the updates on one time axis.
    pub timeline: Option<Timeline<'a>>,
    /// The content of the other sections.
    pub listings: Vec<CaptionedLines>,
    /// Whether the `listings` have the steps, or say why there are none.
    pub shows_steps: bool,
}

/// What it takes to simulate the updates of a deploy if its nodes are not known.
#[derive(Clone, Copy)]
pub(crate) struct Timeline<'a> {
    pub prepared: &'a PreparedDeploy<'a>,
    pub times: Assumptions,
}
