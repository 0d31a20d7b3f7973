//! The settings that the public [`Settings`](super::Settings) has no fields for. Programs build
//! that struct with literals, so it cannot grow.

use std::collections::BTreeMap;

use crate::source::SourceId;
use crate::tools::Tool;

/// The keys of a settings file that were added after the first release.
#[derive(Clone, Debug, Default)]
pub(crate) struct Additions {
    /// Whether unknown inputs count as absent.
    pub strict: bool,
    /// Whether images are looked up in their registries; `None` leaves that to the command.
    pub images: Option<bool>,
    /// The tool that deploys all stacks.
    pub tool: Option<Tool>,
    /// The tools of single stacks, by stack name.
    pub stack_tools: BTreeMap<String, Tool>,
}

impl Additions {
    /// Reads these keys from a settings file. [`parse`](super::parse) reports their mistakes.
    pub(crate) fn parse(source: SourceId, text: &str) -> Self {
        super::read::parse_all(source, text).1
    }

    /// The tool that the settings name for a stack.
    pub(crate) fn tool_of(&self, stack: Option<&str>) -> Option<Tool> {
        stack.and_then(|name| self.stack_tools.get(name).copied()).or(self.tool)
    }
}
