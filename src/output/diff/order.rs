//! The order of a deploy across its services, as `diff` prints it.

use crate::output::plan::UpdateChart;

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
#[derive(Clone, Debug, Default)]
pub(crate) struct SafeDeployOrder {
    /// The names of the services in each step. Empty if one step is enough.
    pub steps: Vec<Vec<String>>,
    /// The updates on one time axis, drawn with characters.
    pub timeline: Option<UpdateChart>,
    /// The content of the other sections.
    pub listings: Vec<CaptionedLines>,
    /// Whether the `listings` have the steps, or say why there are none.
    pub shows_steps: bool,
}
