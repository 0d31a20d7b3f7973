//! The output of `diff --last`: the verdict for each of the last commits. These types and their comments generate
//! `schemas/commits.schema.json`.

use std::io;

use serde::Serialize;
use swarm_plan_core::plural::count;
use termcolor::WriteColor;

use crate::analysis::outcome::DeployStatus;
use crate::analysis::verdict::Verdict;
use crate::masking::escape::write_json;
use crate::output::changes::report::{ComparedChange, DiffReport, ReportOptions};
use crate::output::escaped;
use crate::output::finding_json::StatusFindingJson;
use crate::output::reported_finding::verdict_word;
#[cfg(test)]
use crate::output::schema;
use crate::output::status_symbols::Sign;
use crate::output::style::Style;
use crate::output::text::{prose_width, wrap_to};

const SCHEMA: &str = "swarm-plan/commits/1";

/// The number of digits that are shown of a commit's hash.
const SHORT_HASH: usize = 8;

/// The verdicts for the last commits that changed a stack. New versions only add fields.
#[derive(Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub(crate) struct LastCommits {
    #[cfg_attr(test, schemars(extend("const" = SCHEMA)))]
    schema: &'static str,
    /// The version of swarm-plan.
    version: &'static str,
    /// The newest first.
    commits: Vec<CommitVerdict>,
    /// Why there are fewer commits than were asked for; null if there are as many.
    shortfall: Option<String>,
}

/// The result of comparing a commit with its first parent.
#[derive(Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub(crate) struct CommitVerdict {
    /// The full hash.
    commit: String,
    /// The first line of its message.
    subject: String,
    /// `bad`: `diff` fails for this commit.
    #[cfg_attr(test, schemars(extend("enum" = schema::VERDICTS)))]
    verdict: &'static str,
    /// The last line of the report of `diff`.
    text: String,
    /// The errors and warnings that the commit introduces.
    findings: Vec<StatusFindingJson>,
    #[serde(skip)]
    status: DeployStatus,
    #[serde(skip)]
    gist: String,
}

impl CommitVerdict {
    pub(crate) fn new(
        commit: String,
        subject: String,
        change: &ComparedChange,
        verdict: &Verdict,
        options: ReportOptions,
    ) -> Self {
        let report = DiffReport::new(change, verdict, options);
        let findings = change.problems().filter_map(|(_, it)| it.finding.as_ref());
        Self {
            commit,
            subject,
            verdict: verdict_word(verdict.status().into()),
            text: report.verdict_text.clone(),
            findings: StatusFindingJson::all(findings.filter(|it| it.is_new())),
            status: verdict.status(),
            gist: report.gist(),
        }
    }

    fn short_hash(&self) -> &str {
        self.commit.get(..SHORT_HASH).unwrap_or(&self.commit)
    }
}

impl LastCommits {
    pub(crate) fn new(commits: Vec<CommitVerdict>, shortfall: Option<String>) -> Self {
        Self { schema: SCHEMA, version: env!("CARGO_PKG_VERSION"), commits, shortfall }
    }

    pub(crate) fn write_json(&self, out: &mut dyn WriteColor) -> io::Result<()> {
        write_json(out, self)?;
        writeln!(out)
    }

    /// Writes two lines for each commit, and then how many would have failed.
    pub(crate) fn write_text(&self, width: usize, out: &mut dyn WriteColor) -> io::Result<()> {
        let wrap = |text: &str, column, indent| {
            wrap_to(&escaped(text), column, indent, prose_width(width))
        };
        for commit in &self.commits {
            Sign::from(commit.status).write(out)?;
            Style::Dim.write(&format!(" {} ", commit.short_hash()), out)?;
            Style::Strong
                .write_line(&wrap(&commit.subject, SHORT_HASH + 3, SHORT_HASH + 3), out)?;
            Style::Prose.write_line(&format!("    {}", wrap(&commit.gist, 4, 4)), out)?;
        }

        if !self.commits.is_empty() {
            writeln!(out)?;
        }
        let sentences = self.shortfall.iter().cloned().chain(self.conclusion());
        sentences.into_iter().try_for_each(|it| Style::Prose.write_line(&wrap(&it, 0, 0), out))
    }

    fn conclusion(&self) -> Option<String> {
        let worst = self.commits.iter().rev().max_by_key(|it| it.status)?;
        let failed = self.commits.iter().filter(|it| it.status == DeployStatus::Fails).count();
        let result = match (failed, self.commits.len()) {
            (0, 1) => "This deploy would not have failed.".to_owned(),
            (_, 1) => "This deploy would have failed.".to_owned(),
            (0, all) => format!("None of these {} would have failed.", count(all, "deploy")),
            (some, all) => format!("{some} of these {} would have failed.", count(all, "deploy")),
        };
        let hash = worst.short_hash();
        Some(format!("{result} For details, run `swarm-plan diff {hash}~ {hash}`."))
    }
}

#[test]
fn the_published_schema_is_current() {
    schema::assert_output::<LastCommits>("commits", "swarm-plan diff --last N --format json");
}
