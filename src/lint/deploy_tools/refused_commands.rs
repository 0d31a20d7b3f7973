//! Deploy commands that Docker refuses, and the part of their scripts that a report may show.

use std::ops::Range;
use std::path::PathBuf;

use swarm_plan_core::shell::deploy::CommandRefusal;
use swarm_plan_core::source::{Sources, Span};

/// The commands that are meant to deploy a stack, but that Docker refuses.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct RefusedCommands {
    pub commands: Vec<RefusedCommand>,
    /// Whether another command or a deploy tool deploys the stack in spite of those.
    pub has_alternative: bool,
}

/// One such command.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RefusedCommand {
    /// The absolute path of its script.
    script: PathBuf,
    /// The script up to the mistake. Its secrets are not located, so all but the command and its ignore comment is blank.
    excerpt: String,
    /// The bytes of `excerpt` that a finding points at.
    range: Range<usize>,
    refusal: CommandRefusal,
}

impl RefusedCommand {
    /// Describes a `docker stack deploy` that Docker refuses, in the one-based `line` of a script with this `text`.
    ///
    /// A report quotes the excerpt that is built here. The script can have secrets anywhere, so the excerpt has only
    /// the command up to its mistake, and an ignore comment directly above it. Blank lines and spaces replace what
    /// comes before, which keeps the line and the column.
    pub fn new(script: PathBuf, text: &str, line: usize, refusal: CommandRefusal) -> Self {
        let index = line.saturating_sub(1);
        let is_ignore_comment = |line: &str| line.trim_start().starts_with("# swarm-plan:");
        let mut excerpt = String::new();
        for (at, earlier) in text.lines().take(index).enumerate() {
            if at + 1 == index && is_ignore_comment(earlier) {
                excerpt.push_str(earlier);
            }
            excerpt.push('\n');
        }

        let written = text.lines().nth(index).unwrap_or_default();
        let subcommand = ["stack deploy", "stack up"].iter().find_map(|it| find(written, it, 0));
        let subcommand = subcommand.unwrap_or_default();
        // Mark the word that Docker refuses, or else the subcommand.
        let mistake = refusal.word().and_then(|it| find(written, it, subcommand.end));
        let marked = mistake.unwrap_or(subcommand.clone());

        // Start at the subcommand, or at a `docker` directly before it. An assignment or a wrapper further left can
        // have a password.
        let before = &written[..subcommand.start];
        let start = before.trim_suffix("docker ").len();
        excerpt.push_str(&" ".repeat(written[..start].chars().count()));
        let offset = excerpt.len();
        excerpt.extend([&written[start..marked.end], "\n"]);

        let range = offset + marked.start - start..offset + marked.end - start;
        Self { script, excerpt, range, refusal }
    }

    /// Adds the excerpt to the `sources` of a report, and returns the location of the mistake with its reason.
    pub fn locate(&self, sources: &mut Sources) -> (Span, CommandRefusal) {
        let file = sources.add(self.script.to_string_lossy(), self.excerpt.clone());
        (Span::new(file, self.range.start, self.range.end), self.refusal.clone())
    }
}

/// Returns the range of the first `word` in a line that starts at the byte `from` or later, and not inside another word.
fn find(line: &str, word: &str, from: usize) -> Option<Range<usize>> {
    let mut starts = line[from..].match_indices(word).map(|(at, _)| from + at);
    let start = starts.find(|&at| at == 0 || line[..at].ends_with([' ', '\t', '"', '\'']))?;
    Some(start..start + word.len())
}
