//! Links a rule to its documentation.

use crate::rules::framework::captions::captioned_page;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Rule, Traits};

/// A rule and the source of its documentation.
#[derive(Debug)]
pub struct Entry {
    pub rule: &'static Rule,
    pub(crate) traits: Traits,
    pub(super) page: RulePageSource,
}

#[derive(Debug)]
pub(super) enum RulePageSource {
    /// The `//!` header of the file that defines the rule.
    Header(&'static str),
    /// The section that begins with `# ID` in a Markdown file that documents several rules.
    Section(&'static str),
}

impl Entry {
    /// The rule's documentation in Markdown.
    pub fn documentation(&self) -> String {
        let file = match self.page {
            RulePageSource::Header(file) => file,
            RulePageSource::Section(file) => return section(file, self.rule.id),
        };
        let header = file.lines().map_while(|line| line.strip_prefix("//!"));
        let lines: Vec<_> = header.map(|line| line.strip_prefix(' ').unwrap_or(line)).collect();
        lines.join("\n") + "\n"
    }

    /// Returns the documentation as readers see it, with captioned files and the fix as a diff.
    pub(crate) fn readable_page(&self) -> String {
        self.page_with_reports(&[])
    }

    /// Like `readable_page`, with one of the `reports` after each example that has a finding.
    ///
    /// Only the generator of the manual needs this. Reports must stay out of `documentation`,
    /// whose words are treated as public when secrets are redacted.
    #[doc(hidden)]
    pub fn page_with_reports(&self, reports: &[String]) -> String {
        captioned_page(&self.documentation(), reports)
    }

    /// Returns the levels that the rule's findings can have without settings, the lowest first.
    pub(crate) fn levels(&self) -> Vec<Severity> {
        let usual = self.rule.severity;
        // Any error is a warning if it rests on an unknown input.
        let lowest =
            if self.traits.can_be_info { Severity::Info } else { usual.min(Severity::Warning) };
        let highest = self.traits.can_rise_to.unwrap_or(usual);

        let all = [Severity::Hint, Severity::Info, Severity::Warning, Severity::Error];
        all.into_iter().filter(|level| (lowest..=highest).contains(level)).collect()
    }

    /// Returns the URL of the rule's documentation.
    pub fn address(&self) -> String {
        let repository = env!("CARGO_PKG_REPOSITORY");
        format!("{repository}/blob/main/src/rules/README.md#{}", self.rule.id)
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
