//! Recognizes a refusal by its end, for a line whose start was cut off.

use std::cmp::Reverse;

use swarm_plan_lint::deploy_tools::command::SwarmSelection;

use crate::output::explain::context::is_start;
use crate::output::explain::pattern::{self, MessagePattern};
use crate::output::explain::schema_error::SchemaError;
use crate::output::explain::{ENTRIES, Entry, ExplanationMatch};

/// The number of lines that are searched.
const MAX_LINES: usize = 50;

/// The minimum number of words in the end of an example that identifies its message.
const MIN_WORDS: usize = 7;

/// Explains the first line that starts in the middle of a message that `check` predicts.
pub(super) fn matches(swarm: &SwarmSelection, text: &str) -> Vec<ExplanationMatch> {
    let mut lines =
        text.lines().take(MAX_LINES).map(|it| it.split_whitespace().collect::<Vec<_>>().join(" "));
    lines.find_map(|it| explain_line(swarm, &it)).unwrap_or_default()
}

fn explain_line(swarm: &SwarmSelection, line: &str) -> Option<Vec<ExplanationMatch>> {
    let wordings = SchemaError::without_start(line).map_or_default(|it| it.table_wordings());
    let mut found: Vec<_> = wordings.iter().filter_map(|it| by_template(swarm, it)).collect();
    for it in &mut found {
        line.clone_into(&mut it.explanation.text);
    }

    if found.is_empty() {
        found.push(by_template(swarm, line).or_else(|| by_example(swarm, line))?);
    }
    Some(found)
}

fn entries() -> impl Iterator<Item = &'static Entry> {
    ENTRIES.iter().filter(|it| it.rule.is_some() && !it.alone && it.context.is_empty())
}

/// Explains a `line` that has only the end of a known error message, because its start was cut off.
///
/// The distinctive ends of the template (`says`) are tried for each of the [`entries`]. The entry that matches the most
/// literal letters wins, and among equals the one whose whole template has the fewest.
fn by_template(swarm: &SwarmSelection, line: &str) -> Option<ExplanationMatch> {
    let found = entries().filter_map(|entry| {
        MessagePattern::ends(&entry.says).find_map(|(end, letters)| {
            // Compiling an expression for each end would be slow, so first look for the text before its first `{name}`.
            if !line.contains(end.split('{').next()?) {
                return None;
            }

            let pattern = MessagePattern::new(end);
            // The match must begin the line, apart from the rest of a word or a prefix such as a timestamp.
            let (range, words) =
                pattern.find(line).into_iter().find(|(range, _)| is_start(&line[..range.start]))?;
            let rank = (Reverse(letters), pattern::letters(&entry.says));
            Some((rank, entry.explain_part(swarm, &line[range], &words)))
        })
    });
    found.min_by_key(|(rank, _)| *rank).map(|(_, explained)| explained)
}

/// Returns the only entry with an example that ends like the line. Many templates omit the end.
fn by_example(swarm: &SwarmSelection, line: &str) -> Option<ExplanationMatch> {
    let end = line.trim_start_matches(['.', '…', ' ']);
    if end.split(' ').count() < MIN_WORDS {
        return None;
    }

    let mut found = entries().filter(|entry| entry.examples.iter().any(|it| it.ends_with(end)));
    let entry = found.next()?;
    found.all(|it| it.rule == entry.rule).then(|| entry.explain_part(swarm, end, &Vec::new()))
}
