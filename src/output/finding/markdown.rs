//! Formats a finding as Markdown, with the same sentences as in a terminal.

use swarm_plan_lint::rules::framework::diagnostic::Severity;

use crate::output::StatusSymbol;
use crate::output::finding::{ALSO, FindingBlock, RemarkLine};
use crate::output::links::WebLinks;
use crate::output::markdown::{code, escape_markdown, message_to_markdown};

impl FindingBlock {
    /// Returns the finding as a list item.
    pub(in crate::output) fn markdown_item(&self, links: WebLinks) -> String {
        let lead = match self.severity {
            Severity::Error => StatusSymbol::Fails.emoji().to_owned(),
            Severity::Warning => StatusSymbol::Risk.emoji().to_owned(),
            mild => format!("{mild}:"),
        };
        let mut parts = vec![format!("- {lead} **{}**", message_to_markdown(&self.message))];
        parts.extend(self.markdown_details(links));
        parts.join("<br>") + "\n"
    }

    /// Returns the lines below the message.
    pub(in crate::output) fn markdown_details(&self, links: WebLinks) -> Vec<String> {
        let locations =
            self.list_locations(|it| links.to(&it.path, it.line, code(&it.to_string())));
        let rule = self.rule.map_or_default(code);
        let origin = format!("{locations}{} {rule}", escape_markdown(&self.context()));

        let mut parts = vec![origin.trim().to_owned()];
        parts.retain(|it| !it.is_empty());
        parts.extend(self.remarks().iter().map(RemarkLine::markdown));
        parts
    }
}

impl RemarkLine {
    /// Returns the remark as one line of Markdown, which also fits in a table cell.
    pub(in crate::output) fn markdown(&self) -> String {
        let (initial, rest) = self.label.split_at(1);
        let mut parts =
            vec![format!("{}{rest}: {}", initial.to_uppercase(), message_to_markdown(&self.text))];
        if self.label == ALSO {
            parts.extend(self.commands.iter().map(|it| message_to_markdown(it)));
            return parts.join(", ");
        }
        parts.extend(self.steps.iter().map(|it| message_to_markdown(it)));
        parts.extend(self.commands.iter().map(|it| code(it)));
        parts.join("<br>")
    }
}
