//! Links a rule to its documentation.

use crate::rules::framework::captions::captioned_page;
use crate::rules::framework::rule::{Rule, RulePageSource};

impl Rule {
    /// The rule's documentation in Markdown.
    pub fn documentation(&self) -> String {
        let file = match self.page {
            RulePageSource::Header(file) => file,
            RulePageSource::Section(file) => return section(file, self.id),
        };
        let header = file.lines().map_while(|line| line.strip_prefix("//!"));
        let lines: Vec<_> = header.map(|line| line.trim_prefix(' ')).collect();
        lines.join("\n") + "\n"
    }

    /// Returns the documentation as readers see it, with captioned files and the fix as a diff.
    pub fn readable_page(&self) -> String {
        self.page_with_reports(&[])
    }

    /// Like `readable_page`, with one of the `reports` after each example that has a finding.
    ///
    /// Only the generator of the manual needs this. Reports must stay out of `documentation`,
    /// whose words are treated as public when secrets are redacted.
    pub fn page_with_reports(&self, reports: &[String]) -> String {
        captioned_page(&self.documentation(), reports)
    }

    /// Returns the URL of the rule's documentation.
    pub fn address(&self) -> String {
        let repository = env!("CARGO_PKG_REPOSITORY");
        format!("{repository}/blob/main/src/rules/README.md#{}", self.id)
    }
}

fn section(file: &str, id: &str) -> String {
    let title = format!("# {id}");
    let mut is_code = false;
    let is_within = |line: &&str| {
        is_code ^= line.starts_with("```");
        is_code || !line.starts_with("# ")
    };
    let lines = file.lines().skip_while(|line| *line != title).skip(1);
    let lines: Vec<_> = lines.take_while(is_within).collect();
    lines.join("\n").trim().to_owned() + "\n"
}
