//! The output of `diff --last`: the verdict for each of the last commits. These types and their comments generate
//! `schemas/commits.schema.json`.

use std::io;

use indexmap::IndexMap;
use serde::Serialize;
use swarm_plan_core::plural::format_count;
use swarm_plan_lint::analysis::outcome::DeployStatus;
use swarm_plan_lint::analysis::verdict::ProblemEffect;
use swarm_plan_lint::masking::escape::write_json;
use swarm_plan_lint::rules::RuleTopic;
use termcolor::WriteColor;

use crate::output::change_gaps::sentence;
use crate::output::diff::report::ShownProblem;
use crate::output::escape_control_chars;
use crate::output::finding_json::StatusFindingJson;
#[cfg(test)]
use crate::output::schema;
use crate::output::status_symbols::{StatusSymbol, verdict_word};
use crate::output::style::Style;
use crate::review::text::{prose_width, wrap_to};

const SCHEMA: &str = "swarm-plan/commits/1";

/// The number of digits that are shown of a commit's hash.
const SHORT_HASH: usize = 8;

/// The most older errors that the text names.
const MAX_OLDER_ERRORS: usize = 3;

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
    /// The errors that make deploys of these commits fail, and that none of them introduces.
    older_errors: Vec<String>,
    /// The number of other commits in the same period whose effect on a deploy is not known.
    unchecked: usize,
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
    /// Like `verdict`, but without the problems that its parent already had.
    #[cfg_attr(test, schemars(extend("enum" = schema::VERDICTS)))]
    own_verdict: &'static str,
    /// The status of its row. Like `own_verdict`, but not `good` if the commit runs into an older problem: its restart
    /// sets that off, or Docker still rejects the stack.
    #[cfg_attr(test, schemars(extend("enum" = schema::VERDICTS), transform = schema::may_be_absent))]
    row_verdict: &'static str,
    /// The worst effect of the commit itself, or the reason why it could not be compared.
    summary: String,
    /// The status behind `row_verdict`, or `None` if the commit could not be compared.
    #[serde(skip)]
    status: Option<DeployStatus>,
    #[serde(skip)]
    own_failures: Vec<ShownProblem>,
    #[serde(skip)]
    inherited_failures: Vec<ShownProblem>,
}

/// The verdicts on one commit, each with its last line, and the problems behind them.
pub(crate) struct JudgedCommit {
    /// Covers everything that its deploy runs into.
    pub whole: (DeployStatus, String),
    /// Leaves out the problems that its parent had too.
    pub own: (DeployStatus, String),
    /// Like the status in `own`, with the `triggered` problem.
    pub row_status: DeployStatus,
    pub worst_own: Option<ShownProblem>,
    /// The worst old problem that it runs into, if it has none of its own.
    pub triggered: Option<ShownProblem>,
    pub own_problems: Vec<ShownProblem>,
    pub inherited_failures: Vec<ShownProblem>,
}

impl CommitVerdict {
    /// Builds the row of one commit for `diff --last`.
    ///
    /// It has three verdicts. `whole` covers all that the commit's deploy runs into, and `own` only the problems that
    /// the commit introduces. The row shows `own`, made worse by an older problem that the commit has `triggered`.
    pub(crate) fn new(commit: String, subject: String, judged: JudgedCommit) -> Self {
        let JudgedCommit { row_status: status, inherited_failures, .. } = judged;
        let ((whole_status, text), (own_status, own_text)) = (judged.whole, judged.own);
        // The summary is the commit's worst problem, or else the one that it triggers, or else its own verdict.
        let worst = judged.worst_own.as_ref().map(describe);
        let summary =
            worst.or_else(|| judged.triggered.as_ref().map(describe_triggered)).unwrap_or(own_text);

        let own_problems = || judged.own_problems.iter();
        Self {
            commit,
            subject,
            verdict: verdict_word(whole_status.into()),
            text,
            findings: StatusFindingJson::all(
                own_problems().filter_map(|it| it.finding.as_ref()).filter(|it| it.is_new()),
            ),
            own_verdict: verdict_word(own_status.into()),
            row_verdict: verdict_word(status.into()),
            summary: sentence(&summary),
            status: Some(status),
            own_failures: own_problems()
                .filter(|it| it.weight.effect().is_failure())
                .cloned()
                .collect(),
            inherited_failures,
        }
    }

    /// Returns the row of a commit that could not be compared for this `reason`.
    pub(crate) fn unread(commit: String, subject: String, reason: &str) -> Self {
        let text = format!("not checked: {}", reason.lines().next().unwrap_or_default());
        let doubtful = verdict_word(StatusSymbol::Unknown);
        Self {
            commit,
            subject,
            verdict: doubtful,
            summary: sentence(&text),
            text,
            findings: Vec::new(),
            own_verdict: doubtful,
            row_verdict: doubtful,
            status: None,
            own_failures: Vec::new(),
            inherited_failures: Vec::new(),
        }
    }

    /// Whether the commit itself breaks its deploy. With `--fail-on`, a row also gets `✗` for a deploy that succeeds.
    fn fails_deploy(&self) -> bool {
        self.status.is_some_and(|it| it == DeployStatus::Fails) && !self.own_failures.is_empty()
    }

    fn short_hash(&self) -> &str {
        self.commit.get(..SHORT_HASH).unwrap_or(&self.commit)
    }
}

impl LastCommits {
    /// Builds the result of `diff --last` from the `commits`, the newest first. `unchecked` counts the other commits
    /// whose effect is not known, and `shortfall` says why there are fewer commits than were asked for.
    pub(crate) fn new(
        commits: Vec<CommitVerdict>,
        unchecked: usize,
        shortfall: Option<String>,
    ) -> Self {
        let older_errors = older_errors(&commits);
        Self {
            schema: SCHEMA,
            version: env!("CARGO_PKG_VERSION"),
            commits,
            shortfall,
            older_errors,
            unchecked,
        }
    }

    pub(crate) fn write_json(&self, out: &mut dyn WriteColor) -> io::Result<()> {
        write_json(out, self)?;
        writeln!(out)
    }

    /// Writes two lines for each commit, and then how many would have failed.
    pub(crate) fn write_text(&self, width: usize, out: &mut dyn WriteColor) -> io::Result<()> {
        let wrap = |text: &str, column, indent| {
            wrap_to(&escape_control_chars(text), column, indent, prose_width(width))
        };
        // The subject follows the status symbol, and the hash with a space on each side.
        let subject_column = SHORT_HASH + 3;
        for commit in &self.commits {
            commit.status.map_or(StatusSymbol::Unknown, StatusSymbol::from).write(out)?;
            Style::Dim.write(&format!(" {} ", commit.short_hash()), out)?;
            Style::Strong
                .write_line(&wrap(&commit.subject, subject_column, subject_column), out)?;
            Style::Prose.write_line(&format!("    {}", wrap(&commit.summary, 4, 4)), out)?;
        }

        if !self.commits.is_empty() {
            writeln!(out)?;
        }
        let sentences = self.remarks().into_iter().chain(self.conclusion());
        sentences.into_iter().try_for_each(|it| Style::Prose.write_line(&wrap(&it, 0, 0), out))
    }

    /// Returns the sentences about what the rows leave out.
    fn remarks(&self) -> Vec<String> {
        let named = self.older_errors.iter().take(MAX_OLDER_ERRORS);
        let mut remarks: Vec<_> = named.map(|it| format!("An older error: {it}.")).collect();
        if self.older_errors.len() > MAX_OLDER_ERRORS {
            let rest = format_count(self.older_errors.len() - MAX_OLDER_ERRORS, "more older error");
            remarks.push(format!("Add `--format json` to see {rest}."));
        }
        if self.unchecked > 0 {
            let commits = format_count(
                self.unchecked,
                if self.commits.is_empty() { "commit" } else { "other commit" },
            );
            remarks.push(format!("Not checked: {commits} with an unknown effect on a deploy."));
        }
        remarks.extend(self.shortfall.clone());
        remarks
    }

    /// Returns the last paragraph of `diff --last`, such as "2 of these 5 deploys would have failed, and 1 more was
    /// risky", followed by the `diff` command for the worst commit.
    ///
    /// Commits that could not be compared have no `status`, and don't count. Returns `None` if no others remain.
    fn conclusion(&self) -> Option<String> {
        let compared: Vec<_> = self.commits.iter().filter(|it| it.status.is_some()).collect();
        // The newest commit comes first, and `max_by_key` takes the last maximum, so reverse to prefer the newest.
        let worst = compared.iter().rev().max_by_key(|it| it.status)?;
        let failed = compared.iter().filter(|it| it.fails_deploy()).count();
        // With `--fail-on`, a commit can have the status `Fails` although its deploy succeeds. It then counts as risky.
        let statuses = compared.iter().filter_map(|it| it.status);
        let marked = statuses.filter(|it| *it == DeployStatus::Fails || *it == DeployStatus::Risk);
        let risky = marked.count() - failed;

        let are_all_compared = compared.len() == self.commits.len();
        let deploys = match (compared.len(), are_all_compared) {
            (1, true) => "this deploy".to_owned(),
            (1, false) => "the checked deploy".to_owned(),
            (all, true) => format!("these {all} deploys"),
            (all, false) => format!("the {all} checked deploys"),
        };
        let failures = match (failed, compared.len()) {
            (0, 1) => format!("{deploys} would not have failed"),
            (_, 1) => format!("{deploys} would have failed"),
            (0, _) => format!("none of {deploys} would have failed"),
            _ => format!("{failed} of {deploys} would have failed"),
        };
        let verb = if risky == 1 { "was" } else { "were" };
        let risk_clause = match (risky, failed) {
            (0, _) => String::new(),
            _ if compared.len() == 1 => ", but it was risky".to_owned(),
            (_, 0) => format!(", but {risky} {verb} risky"),
            _ => format!(", and {risky} more {verb} risky"),
        };

        // The counts only cover each commit's own problems, so admit it if an inherited error fails a deploy too.
        let inherits_error = compared.iter().any(|it| !it.inherited_failures.is_empty());
        let limit = if inherits_error { "apart from errors of earlier commits, " } else { "" };
        let result = sentence(&format!("{limit}{failures}{risk_clause}"));
        let hash = worst.short_hash();
        Some(format!("{result} For details, run `swarm-plan diff {hash}~ {hash}`."))
    }
}

/// Returns the message of a problem. A row has no notes, so it also names the clients that reject a repeated key.
fn describe(problem: &ShownProblem) -> String {
    let is_repeated_key = RuleTopic::of(problem.block.rule) == RuleTopic::RepeatedKey;
    let clients = if is_repeated_key { ", which Docker 28 and later reject" } else { "" };
    format!("{}{clients}", problem.block.message)
}

/// Describes an old problem that a commit runs into. The cause of a rejection is named once, in another row or below
/// the list.
fn describe_triggered(problem: &ShownProblem) -> String {
    if problem.weight.effect() == ProblemEffect::Rejects {
        "Docker still rejects the stack, because of an earlier error".to_owned()
    } else {
        format!("a restart runs into an older problem: {}", problem.block.message)
    }
}

/// Describes the errors that make deploys of the `commits` fail, but that none of them introduces. Each is named once,
/// with the newest commit that has it. `commits` has the newest first.
fn older_errors(commits: &[CommitVerdict]) -> Vec<String> {
    let mut errors = IndexMap::new();
    for (at, commit) in commits.iter().enumerate() {
        for problem in &commit.inherited_failures {
            let message = &problem.block.message;
            // Skip an error that this commit or an older one in the list introduces, because that has a row of its own.
            let mut introduced = commits[at..].iter().flat_map(|it| &it.own_failures);
            if introduced.any(|it| it.cause_message() == problem.cause_message()) {
                continue;
            }

            let location =
                problem.block.locations.first().map(|it| format!("{}:{} ", it.path, it.line));
            errors.entry(message).or_insert_with(|| {
                format!(
                    "{} ({}in {})",
                    describe(problem),
                    location.unwrap_or_default(),
                    commit.short_hash()
                )
            });
        }
    }
    errors.into_values().collect()
}

#[test]
fn the_published_schema_is_current() {
    schema::assert_output::<LastCommits>("commits", "swarm-plan diff --last N --format json");
}
