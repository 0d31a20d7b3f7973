//! Prepares a rule's page for readers: example files get captions, and fixes become diffs.
//!
//! The source of a page names its files in the code fences, which Markdown renderers hide.
//! `rules/mod.rs` describes that syntax.

use similar::DiffTag;

use crate::rules::framework::edit::lines::{lines, steps};

/// A fenced code block in the source of a page.
struct ExampleBlock<'a> {
    /// The Markdown between the previous block and this one.
    introduction: &'a str,
    language: &'a str,
    /// The file's name as the reader knows it, or `None` for commands and fragments.
    file: Option<&'a str>,
    /// Whether this is the committed or deployed version of the file.
    is_previous: bool,
    /// Whether the example has a finding once this block is added to it.
    is_bad: bool,
    text: String,
}

impl<'a> ExampleBlock<'a> {
    /// Parses a code block of a rule's page. `fenced` is the text between its fences, and `introduction` the Markdown
    /// above it.
    ///
    /// The first line, such as `yaml nodes.yml bad`, has the language, the name of the example file, and whether the
    /// rule reports it. Readers see some files under another name than the tests of the page use.
    fn parse(introduction: &'a str, fenced: &'a str) -> Self {
        let (info, text) = fenced.split_once('\n').unwrap_or((fenced, ""));
        let mut words = info.split_whitespace();
        let language = words.next().unwrap_or_default();
        let is_bad = words.clone().any(|it| it == "bad");

        // A `console` block has commands, not a file.
        let (file, is_previous) = match words.next().filter(|_| language != "console") {
            None => (None, false),
            // A block with only `bad` or `good` is the stack file, and `old.yml` is its deployed version.
            Some("bad" | "good") => (Some("stack.yml"), false),
            Some("old.yml") => (Some("stack.yml"), true),
            Some("settings.toml") => (Some("swarm-plan.toml"), false),
            Some(name) => {
                // `old/` has the deployed version of a file, and `HEAD/` the committed one.
                let previous = name.strip_prefix("old/").or_else(|| name.strip_prefix("HEAD/"));
                (previous.or(Some(name)), previous.is_some())
            }
        };

        let (introduction, text) = (introduction.trim(), format!("{text}\n"));
        Self { introduction, language, file, is_previous, is_bad, text }
    }

    /// Renders this code block of a rule's page as Markdown, with a caption such as "Before" or "After" that relates it
    /// to the versions of its file in the `earlier` and `later` blocks.
    ///
    /// Returns `None` for a previous version that the next one repeats unchanged, or if the block only serves the test
    /// of the page.
    fn as_example(&self, earlier: &[Self], later: &[Self]) -> Option<String> {
        let code = fenced(self.language, &self.text);
        let Some(file) = self.file else { return Some(code) };

        // A snapshot stands in for `--live` in the test. The page's prose tells readers what is in that swarm.
        if self.text.contains("swarm-plan/snapshot/") || self.text.contains("\"snapshot.json\"") {
            return None;
        }

        let caption = if self.is_previous {
            match later.iter().find(|it| it.file == self.file) {
                Some(next) if next.text == self.text => return None,
                Some(_) => format!("**Before** (`{file}`)"),
                None => format!("**Before** (`{file}`, which the change deletes)"),
            }
        } else {
            match self.previous_version(earlier) {
                Some(previous) if previous.text == self.text => format!("`{file}` (unchanged)"),
                Some(_) => format!("**After** (`{file}`)"),
                // The paragraph above already names the file.
                None if self.is_introduced(file) => return Some(code),
                None => describe_file(file, self.language),
            }
        };
        Some(format!("{caption}:\n\n{code}"))
    }

    /// Renders this code block from the "Fix" section of a rule's page as a diff against the most similar version of
    /// its file in the page's `examples`. Returns `None` if the block is no file, or if they have no current version of
    /// it.
    fn as_fix(&self, examples: &[Self]) -> Option<String> {
        let file = self.file?;
        // A fix edits the current file, not its committed or deployed version.
        let versions = examples.iter().filter(|it| it.file == self.file && !it.is_previous);
        let diffs = versions.map(|it| whole_file_diff(&it.text, &self.text));
        let diff = diffs.min_by_key(|it| changed_percentage(it))?;

        if diff.lines().all(|it| !it.starts_with(['+', '-'])) {
            return Some(format!("`{file}` needs no changes."));
        }
        let code = fenced("diff", &diff);
        // No caption is needed if the paragraph above already names the file.
        if self.is_introduced(file) {
            return Some(code);
        }
        Some(format!("{}:\n\n{code}", describe_file(file, self.language)))
    }

    /// Returns the committed or deployed version that this block replaces.
    fn previous_version<'b>(&self, earlier: &'b [Self]) -> Option<&'b Self> {
        earlier.iter().rfind(|it| it.file == self.file).filter(|it| it.is_previous)
    }

    /// Returns whether the paragraph above the block already serves as its caption.
    fn is_introduced(&self, file: &str) -> bool {
        let paragraph = self.introduction.rsplit("\n\n").next().unwrap_or_default();
        paragraph.ends_with(':') && paragraph.contains(&format!("`{file}`"))
    }
}

/// Turns the Markdown `source` of a rule's page into the page that readers see.
///
/// The source has whole files, so that the tests can run them. Here they get captions, and those from `## Fix` on
/// become diffs against the example where possible. `reports` has the output to show after each bad example, in
/// order.
pub(crate) fn captioned_page(source: &str, reports: &[String]) -> String {
    // The parts between fences are alternately prose and code, and the last one is prose.
    let parts: Vec<_> = source.split("\n```").collect();
    let pairs = parts.iter().step_by(2).zip(parts.iter().skip(1).step_by(2));
    let blocks: Vec<_> = pairs.map(|(prose, code)| ExampleBlock::parse(prose, code)).collect();
    let first_fix = blocks
        .iter()
        .take_while(|block| !block.introduction.lines().any(|line| line == "## Fix"))
        .count();

    let mut reports = reports.iter();
    let mut paragraphs = Vec::new();
    for (index, block) in blocks.iter().enumerate() {
        let (earlier, later) = (&blocks[..index], &blocks[index + 1..]);
        // A fix that has its own previous version is shown as "Before" and "After".
        let is_diff =
            index >= first_fix && !block.is_previous && block.previous_version(earlier).is_none();
        let diff = if is_diff { block.as_fix(&blocks[..first_fix]) } else { None };
        let shown = diff.or_else(|| block.as_example(earlier, later));

        // A sentence that ends in a colon would introduce the caption instead of the code.
        let has_caption = shown.as_ref().is_none_or(|it| !it.starts_with("```"));
        paragraphs.push(match block.introduction.strip_suffix(':') {
            Some(sentence) if has_caption => format!("{sentence}."),
            _ => block.introduction.to_owned(),
        });
        paragraphs.extend(shown);

        if block.is_bad
            && let Some(report) = reports.next()
        {
            paragraphs.push(format!("swarm-plan reports:\n\n{}", fenced("text", report)));
        }
    }

    paragraphs.extend(parts.last().map(|it| it.trim().to_owned()));
    paragraphs.retain(|it| !it.is_empty());
    paragraphs.join("\n\n") + "\n"
}

/// Returns the caption of a file, which explains the names that have a special role in examples.
fn describe_file(file: &str, language: &str) -> String {
    let role = match (file, language) {
        // These two stand in for the responses of a server. Users have no such files.
        ("registry.json", _) => return "What `--images` finds in the registry".to_owned(),
        ("live.yml", _) => return "What `--live` finds in the running swarm".to_owned(),
        ("nodes.yml", "json") => "a snapshot of the running swarm",
        ("nodes.yml", _) => "the inventory, which describes your swarm",
        ("override.yml", _) => "merged into `stack.yml`",
        ("blog.yml", _) => "another stack in the same swarm",
        _ => return format!("`{file}`"),
    };
    format!("`{file}` ({role})")
}

/// Returns a Markdown code block.
fn fenced(language: &str, text: &str) -> String {
    format!("```{language}\n{}\n```", text.trim_end())
}

/// Returns a diff that keeps every unchanged line, so that the parents of a YAML key stay visible.
fn whole_file_diff(old: &str, new: &str) -> String {
    let (old, new) = (lines(old), lines(new));
    let mut diff = String::new();
    for step in steps(&old, &new) {
        let (before, after) = (&old[step.old_range()], &new[step.new_range()]);
        if step.tag() == DiffTag::Equal {
            diff.extend(before.iter().flat_map(|line| [" ", *line]));
        } else {
            diff.extend(before.iter().flat_map(|line| ["-", *line]));
            diff.extend(after.iter().flat_map(|line| ["+", *line]));
        }
    }
    diff
}

/// Returns the share of a diff's text that is in added or removed lines.
fn changed_percentage(diff: &str) -> usize {
    let changed: usize = diff.lines().filter(|it| it.starts_with(['+', '-'])).map(str::len).sum();
    100 * changed / diff.len().max(1)
}
