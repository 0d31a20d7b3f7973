//! Decides whether matching words are Docker's whole message, or only resemble a part of it.

use std::ops::Range;
use std::sync::LazyLock;

use regex::Regex;
use serde::Deserialize;
use swarm_plan_core::image::parse_tag_version;
use swarm_plan_core::stack::keys;
use swarm_plan_lint::rules::is_compose_key;

use crate::output::explain::pattern::Captures;

/// The text that Docker, or the log of a CI job, prints before a message in the same line.
static PREFIX: LazyLock<Option<Regex>> = LazyLock::new(|| {
    let wrappers = r"Error response from daemon|docker|service \S+|desc =|failed to \w+ \w+ \S+";
    Regex::new(&format!(r#"(^(\d\S*Z )?(err: )?|\b({wrappers}):? )["']?$"#)).ok()
});

/// The text to explain, with each run of whitespace replaced by one space.
pub(super) struct NormalizedInput {
    pub(super) text: String,
    /// The offsets in `text` at which the original lines start.
    starts: Vec<usize>,
}

impl NormalizedInput {
    pub(super) fn new(original: &str) -> Self {
        let mut text = String::new();
        let mut starts = Vec::new();
        for line in original.lines().filter(|it| !it.trim().is_empty()) {
            starts.push(text.len());
            text.extend(line.split_whitespace().flat_map(|word| [word, " "]));
        }
        text.pop();
        Self { text, starts }
    }

    /// Extends a range to whole lines.
    pub(super) fn lines(&self, range: &Range<usize>) -> Range<usize> {
        let before = self.starts.iter().rev().find(|it| **it <= range.start);
        let after = self.starts.iter().find(|it| **it >= range.end);
        before.copied().unwrap_or(0)..after.copied().unwrap_or(self.text.len())
    }

    /// Whether the message at `range` is an error of a YAML parser, and not as Docker prints it for a stack file.
    /// Prometheus and many other programs use the same parser, but put their own words before its message.
    pub(super) fn is_of_other_yaml(&self, range: &Range<usize>) -> bool {
        let Some(start) = self.text[..range.end].rfind("yaml: ") else { return false };
        // The details of "unmarshal errors" have lines of their own.
        let is_same_message = start >= self.lines(range).start
            || self.text[start..].starts_with("yaml: unmarshal errors:");
        let before = &self.text[self.lines(&(start..start)).start..start];
        // Docker says "failed to …" only about its requests, which come after it has parsed the stack file.
        let is_of_docker =
            !before.contains("failed to ") && PREFIX.as_ref().is_some_and(|it| it.is_match(before));
        is_same_message && !is_of_docker
    }
}

/// The conditions of an entry whose words have other meanings elsewhere.
#[derive(Debug, Default, Deserialize)]
#[serde(default)]
pub(super) struct Context {
    /// Whether the words count if they begin a message.
    begins: bool,
    /// The words count if their line contains one of these phrases.
    with: Vec<String>,
    /// The words do not count if their line contains one of these phrases.
    without: Vec<String>,
    /// The kind of key that `{place}` and `{key}` must name.
    key: Option<KeyKind>,
    /// The words count only if `{version}` is lower than this one.
    below: Option<Vec<u32>>,
}

/// The reason why Docker does not know a key.
#[derive(Clone, Copy, Debug, Deserialize)]
#[serde(rename_all = "lowercase")]
enum KeyKind {
    /// Only the Compose Specification has it.
    Compose,
    /// It needs a newer `version`.
    Newer,
}

/// Whether a message can start after this part of a line, which may end with the rest of a word.
pub(super) fn is_start(before: &str) -> bool {
    (before.split_whitespace().count() <= 1 && !before.ends_with(char::is_alphanumeric))
        || PREFIX.as_ref().is_some_and(|it| it.is_match(before))
}

impl Context {
    /// Whether the words count wherever they are.
    pub(super) fn is_empty(&self) -> bool {
        !self.begins && self.with.is_empty() && self.key.is_none() && self.below.is_none()
    }

    /// Whether the text at `range`, which matches a known error message, really is that error. `words` are the values
    /// of the message's placeholders.
    ///
    /// Other programs print some of Docker's words too. So an entry can require that the match `begins` a message, or
    /// that its lines have one of the texts in `with`. It can also exclude texts (`without`), and restrict the
    /// captured key or version.
    pub(super) fn fits(
        &self,
        input: &NormalizedInput,
        range: &Range<usize>,
        words: &Captures,
    ) -> bool {
        let lines = input.lines(range);
        let before = &input.text[lines.start..range.start];
        let lines_have_any =
            |texts: &[String]| texts.iter().any(|it| input.text[lines.clone()].contains(it));
        // If an entry has both `begins` and `with`, either is enough. `PREFIX` matches what can precede a message, such
        // as "Error response from daemon: ".
        let needs_context = self.begins || !self.with.is_empty();
        let has_required_context = !needs_context
            || (self.begins && PREFIX.as_ref().is_some_and(|it| it.is_match(before)))
            || lines_have_any(&self.with);
        let is_version_below = |limit: &Vec<u32>| {
            words
                .iter()
                .any(|(name, value)| *name == "version" && parse_tag_version(value) < *limit)
        };

        // A status such as 404 can be a piece of a port, a time or an ID.
        let is_part_of_token = input.text[range.clone()].bytes().all(|it| it.is_ascii_digit())
            && (before.ends_with(|it: char| it.is_alphanumeric() || ".:-/".contains(it))
                || input.text[range.end..].starts_with(char::is_alphanumeric));

        has_required_context
            && !is_part_of_token
            && !lines_have_any(&self.without)
            && self.key.is_none_or(|it| it.fits(words))
            && self.below.as_ref().is_none_or(is_version_below)
    }
}

impl KeyKind {
    fn fits(self, words: &Captures) -> bool {
        let word = |wanted: &str| {
            words.iter().find(|(name, _)| *name == wanted).map_or("", |(_, value)| *value)
        };
        let mut path: Vec<_> = word("place").split('.').filter(|it| *it != "(root)").collect();
        match self {
            Self::Compose => is_compose_key(&path, word("key")),
            Self::Newer => {
                path.push(word("key"));
                keys::lookup(&path).is_some_and(|it| it.since > 0)
            }
        }
    }
}
