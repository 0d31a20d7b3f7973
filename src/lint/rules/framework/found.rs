//! The limit on findings. The first ones of each rule are kept in full, and the rest are only counted.

use std::hash::Hasher;

use rustc_hash::FxHasher;
use swarm_plan_core::source::Span;

use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::Finding;

/// The maximum number of findings that are listed per rule and stack.
pub const MOST: usize = 1000;

/// Findings that are counted but not listed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Unlisted {
    pub rule: &'static str,
    /// The location of the first one.
    pub span: Span,
    /// A hash of the message. Findings with the same location and hash are duplicates.
    pub(super) message: u64,
    pub severity: Severity,
    pub count: usize,
}

/// Returns a hash of the message.
pub fn digest(message: &str) -> u64 {
    let mut hasher = FxHasher::default();
    hasher.write(message.as_bytes());
    hasher.finish()
}

/// Returns one summary of the unlisted findings for each rule and file.
pub fn summaries(mut unlisted: Vec<Unlisted>) -> Vec<Finding> {
    unlisted.sort_unstable();
    unlisted.dedup_by_key(|it| (it.rule, it.span, it.message));
    let groups = unlisted.chunk_by(|a, b| (a.rule, a.span.source) == (b.rule, b.span.source));
    groups.filter_map(summary).collect()
}

fn summary(unlisted: &[Unlisted]) -> Option<Finding> {
    let first = unlisted.first()?;
    let severity = unlisted.iter().map(|it| it.severity).max()?;
    let message = match unlisted.iter().map(|it| it.count).sum::<usize>() {
        1 => "one more finding of this rule is not listed".to_owned(),
        count => format!("{count} more findings of this rule are not listed, the first is here"),
    };
    let mut summary = Finding::without_decision(first.rule, severity, first.span, message);
    summary.help("fix the listed findings, then check again");
    Some(summary)
}
