//! Explains the error messages of Docker and Traefik: their meaning, their cause and the remedy.
//!
//! The known messages are listed in TOML files and are searched for in text that the user supplies.
//! Other programs print some of the same words, so such an entry has a [`Context`]. Without that
//! context, a later entry lists the possible causes, or there is no explanation.

mod context;
mod cut;
mod ending;
mod pattern;
mod schema_error;

use std::collections::BTreeSet;
use std::ops::Range;
use std::sync::LazyLock;

use serde::Deserialize;
use swarm_plan_lint::deploy_tools::command::{SuggestedCommand, SwarmSelection};

use crate::output::explain::context::{Context, NormalizedInput};
use crate::output::explain::pattern::{Captures, MessagePattern};
use crate::output::explain::schema_error::SchemaError;

/// The tables of known messages, with more specific messages first.
const FILES: [&str; 10] = [
    include_str!("traefik.toml"),
    include_str!("schema.toml"),
    include_str!("engine.toml"),
    include_str!("container.toml"),
    include_str!("connection.toml"),
    include_str!("swarm.toml"),
    include_str!("manager.toml"),
    include_str!("values.toml"),
    include_str!("fragments.toml"),
    include_str!("proxy_fragments.toml"),
];

/// The maximum number of different messages with `…` that are explained.
const MAX_CUT_MESSAGES: usize = 20;

/// A known error message and its explanation.
#[derive(Debug, Deserialize)]
pub struct Entry {
    /// The message, with `{name}` placeholders for its variable parts.
    says: String,
    /// Other wordings of the message. In each line, only the first that matches counts.
    #[serde(default)]
    also: Vec<String>,
    means: String,
    /// The value that `{detail}` stands for in `means`.
    detail: Option<Detail>,
    /// The cause, if the message has only one.
    #[serde(default)]
    why: String,
    /// Whether `why` explains the role of variables, so that it also holds for a message with an empty value.
    #[serde(default)]
    covers_variables: bool,
    /// The possible causes, if the message does not show which one applies.
    #[serde(default)]
    causes: Vec<String>,
    /// The remedy. A command for a manager starts with `{docker}`, and one for a single node with `docker`. `{logs}`
    /// is the command that reads a service's log.
    #[serde(rename = "do")]
    todo: String,
    /// What the remedy can cost, if it removes, restarts or moves something.
    cost: Option<String>,
    /// The rule that detects this error in the stack file before a deploy.
    pub rule: Option<String>,
    /// The rules that `check` reports instead for some stack files with this message.
    #[serde(default)]
    other_rules: Vec<String>,
    /// The condition under which the rule finds the fault, such as "with an inventory of the nodes".
    /// `None` if it always does.
    only: Option<String>,
    /// Whether the entry is a fallback that applies only if no earlier entry has matched in the line.
    #[serde(default)]
    alone: bool,
    /// Whether the other messages of its line are more likely the cause, so that it is explained after them.
    #[serde(default)]
    is_secondary: bool,
    /// Whether the explanation only points to the log of the task.
    #[serde(default)]
    points_to_log: bool,
    #[serde(flatten)]
    context: Context,
    /// Examples of the message, exactly as Docker prints it.
    pub examples: Vec<String>,
    #[serde(skip)]
    patterns: Vec<MessagePattern>,
}

/// A value from the message, without which the sentence that explains the message is still complete.
#[derive(Clone, Copy, Debug, Deserialize)]
#[serde(rename_all = "kebab-case")]
enum Detail {
    /// The rest of the message, which follows the sentence after a colon.
    Quote,
    /// The number of nodes, in parentheses.
    NodeCount,
}

impl Detail {
    /// Returns the template that replaces `{detail}`. It leaves out a value that is not among the captured `words`.
    fn template(self, words: &Captures) -> &'static str {
        let (name, whole, cut_off) = match self {
            Self::Quote => ("what", ": {what}", "."),
            Self::NodeCount => ("count", " ({count})", ""),
        };
        if pattern::whole_value(words, name).is_some() { whole } else { cut_off }
    }
}

/// The explanation of one error message found in the input.
#[derive(Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Explanation {
    /// The matched text, with each run of whitespace replaced by one space.
    pub text: String,
    pub means: String,
    pub why: String,
    pub todo: String,
    /// The rule that detects this error in the stack file before a deploy.
    pub rule: Option<&'static str>,
}

#[derive(Deserialize)]
struct Table {
    error: Vec<Entry>,
}

/// All known error messages, with more specific ones first.
pub static ENTRIES: LazyLock<Vec<Entry>> = LazyLock::new(|| {
    let mut entries = Vec::new();
    for text in FILES {
        // Parsing cannot fail in practice: the files are embedded, and a test reads each one.
        entries.extend(toml::from_str::<Table>(text).map_or_default(|it| it.error));
    }
    for it in &mut entries {
        it.patterns =
            [&it.says].into_iter().chain(&it.also).map(|it| MessagePattern::new(it)).collect();
    }
    entries
});

/// An explanation, and the details that [`Explanation`] has no field for.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct ExplanationMatch {
    pub(crate) explanation: Explanation,
    /// The possible causes. Empty if the message has only one.
    pub(crate) causes: Vec<String>,
    /// The rules that `check` reports instead of the first one for some stack files.
    pub(crate) other_rules: &'static [String],
    /// The condition under which the rules find the fault. `None` if they always do.
    pub(crate) condition: Option<&'static str>,
    /// Whether the log of the task makes the explanation unnecessary.
    pub(crate) points_to_log: bool,
}

impl ExplanationMatch {
    /// Gives an unset variable as the cause of an empty value.
    fn suspect_variable(&mut self) {
        let Explanation { means, why, todo, .. } = &mut self.explanation;
        *means = means.replace("``", "`\"\"`");
        *why = "The value is empty, probably because a variable is not set. Docker then uses an \
                empty string, and it does not read `.env`."
            .into();
        *todo = "Export the variable in the shell that runs `docker stack deploy`, or give it a \
                 default, as in `${NAME:-VALUE}`."
            .into();
    }
}

/// Returns the command that reads the log of a `service`, with a placeholder if that is unknown.
pub(crate) fn log_command(swarm: &SwarmSelection, service: Option<&str>) -> String {
    SuggestedCommand::docker(swarm, "service logs")
        .argument(service.unwrap_or("SERVICE"))
        .to_string()
}

/// Whether a message, or the start of the text `after` it, shows an empty value.
fn has_empty_value(message: &str, after: &str) -> bool {
    let mut words = message.split(' ').chain(after.split_whitespace().next());
    message.contains("invalid empty ")
        || words.any(|it| matches!(it.trim_end_matches([':', ',', '.']), "''" | "\"\""))
}

/// Joins causes for an [`Explanation`], which has no list of them.
fn several_causes(causes: &[String]) -> String {
    format!("There are several possible causes. {}", causes.join(" "))
}

/// A message in the input.
struct Located {
    range: Range<usize>,
    /// The byte of the input by which it is sorted.
    position: usize,
    explained: ExplanationMatch,
}

impl Entry {
    /// Searches the user's pasted `input` for this known error message, and adds each occurrence with its explanation
    /// to `found`. `swarm` is the swarm that suggested commands must reach.
    ///
    /// Entries are tried from the most specific to the most general, so `found` already has the better matches.
    fn locate(
        &'static self,
        swarm: &SwarmSelection,
        input: &NormalizedInput,
        found: &mut Vec<Located>,
    ) {
        let first_of_entry = found.len();
        for (range, words) in self.patterns.iter().flat_map(|it| it.find(&input.text)) {
            let lines = input.lines(&range);
            // If the entry has several wordings (`also`), a line that matches more than one gets a single explanation.
            // An entry with just one wording can match repeatedly in a line.
            let has_other_wording = !self.also.is_empty()
                && found[first_of_entry..].iter().any(|it| lines.contains(&it.range.start));
            if has_other_wording {
                continue;
            }

            // Skip text that a more specific entry has already matched. A fallback (`alone`) needs the whole line to be
            // free.
            let claimed = if self.alone { &lines } else { &range };
            let is_taken =
                found.iter().any(|it| it.range.start < claimed.end && claimed.start < it.range.end);
            if is_taken || !self.context.fits(input, &range, &words) {
                continue;
            }

            let mut explained = self.explain_range(swarm, &input.text, &range, &words);
            if input.is_of_other_yaml(&range) {
                explained.condition.get_or_insert("in a stack file");
            }
            // A secondary message is sorted after the others on its line.
            let position = if self.is_secondary { lines.end - 1 } else { range.start };
            found.push(Located { range, position, explained });
        }
    }

    /// Explains the error message that this entry has matched at a `range` of `text`. `words` are the captured values.
    /// If the message shows an empty value, such as `""`, an unset variable can be given as the likely cause.
    fn explain_range(
        &'static self,
        swarm: &SwarmSelection,
        text: &str,
        range: &Range<usize>,
        words: &Captures,
    ) -> ExplanationMatch {
        // A pattern with `node` also matches `nodes`.
        let is_plural = text[range.clone()].ends_with(char::is_alphabetic)
            && text[range.end..].starts_with('s');
        let end = range.end + usize::from(is_plural);
        let message = &text[range.start..end];

        let mut explained = self.explain(swarm, message, words);
        // Keep an explanation that already deals with variables, or that lists several causes.
        let has_own_cause = self.covers_variables || !self.causes.is_empty();
        // Assume that an entry with a rule is about the stack file, which is where Docker substitutes variables.
        let is_about_stack_file = self.rule.is_some();
        if is_about_stack_file && !has_own_cause && has_empty_value(message, &text[end..]) {
            explained.suspect_variable();
        }
        explained
    }

    /// Explains a part of a message. A value that was cut off is written like `SERVICE`.
    fn explain_part(
        &'static self,
        swarm: &SwarmSelection,
        text: &str,
        words: &Captures,
    ) -> ExplanationMatch {
        let cut_off = pattern::placeholders(&self.says).map(|name| (name, pattern::CUT_OFF));
        self.explain(swarm, text, &words.iter().copied().chain(cut_off).collect())
    }

    /// Builds the explanation of an error message `text` from the templates of this entry: what it means, why it
    /// happens, and what to do.
    ///
    /// `words` are the values that the pattern has captured, such as the name of a network. They replace the
    /// placeholders in the templates. `{docker}` becomes a Docker command that reaches `swarm`.
    fn explain(
        &'static self,
        swarm: &SwarmSelection,
        text: &str,
        words: &Captures,
    ) -> ExplanationMatch {
        let fill = |text: &String| pattern::fill(text, words);
        let causes: Vec<_> = self.causes.iter().map(fill).collect();
        let why = if causes.is_empty() { fill(&self.why) } else { several_causes(&causes) };

        let mut remedy = self
            .todo
            .replace("{docker}", &SuggestedCommand::client(swarm).to_string())
            .replace("{logs}", &log_command(swarm, None));
        // `cost` warns that the remedy removes, restarts or moves something.
        remedy.extend(self.cost.iter().flat_map(|it| [" ", it]));
        let detail = self.detail.map_or("", |it| it.template(words));
        let explanation = Explanation {
            text: pattern::unquoted(text).to_owned(),
            means: fill(&self.means.replace("{detail}", detail)),
            why,
            todo: fill(&remedy),
            rule: self.rule.as_deref(),
        };

        let condition = self.only.as_deref();
        ExplanationMatch {
            explanation,
            causes,
            other_rules: &self.other_rules,
            condition,
            points_to_log: self.points_to_log,
        }
    }
}

/// Explains every known error message in `text`, in order of appearance. Placement constraints come after the
/// other reasons why no node takes a task.
pub fn explain(text: &str) -> Vec<Explanation> {
    matches(SwarmSelection::DEFAULT, text).into_iter().map(|it| it.explanation).collect()
}

/// Explains every known error message in `text`, like [`explain`], but with all details. Suggested commands reach
/// `swarm`.
///
/// Messages that `docker service ps` has cut off with `…` are recognized by their start. The lines between them are
/// searched together, because a message can span several.
pub(crate) fn matches(swarm: &SwarmSelection, text: &str) -> Vec<ExplanationMatch> {
    let mut found = Vec::new();
    let mut whole_lines = String::new();
    let mut cut_messages = BTreeSet::new();
    for line in text.split_inclusive('\n') {
        if let Some(visible) = cut::visible_part(line) {
            // A table repeats the error for each task.
            if cut_messages.len() >= MAX_CUT_MESSAGES || !cut_messages.insert(visible) {
                continue;
            }
            // Explain the earlier lines first, to keep the order of the input.
            found.extend(whole_messages(swarm, &std::mem::take(&mut whole_lines)));
            found.extend(cut::matches(swarm, visible));
        } else {
            whole_lines.push_str(line);
        }
    }
    found.extend(whole_messages(swarm, &whole_lines));

    let mut seen = BTreeSet::new();
    found.retain(|it| seen.insert((it.explanation.text.clone(), it.explanation.means.clone())));
    // As a last resort, look for a message whose start is missing.
    if found.is_empty() { ending::matches(swarm, text) } else { found }
}

fn whole_messages(swarm: &SwarmSelection, text: &str) -> Vec<ExplanationMatch> {
    let input = NormalizedInput::new(text);
    let mut found = schema_errors(swarm, &input);
    locate_entries(swarm, &input, &mut found);

    found.sort_by_key(|it| it.position);
    found.into_iter().map(|it| it.explained).collect()
}

fn locate_entries(swarm: &SwarmSelection, input: &NormalizedInput, found: &mut Vec<Located>) {
    for entry in ENTRIES.iter() {
        entry.locate(swarm, input, found);
    }
}

/// Explains the schema errors of Docker 29.8 and later, such as
/// `services.web: additional property 'profiles' is not allowed`.
///
/// The known messages are listed in the wording of earlier clients, so each error is translated to that wording and
/// then looked up.
fn schema_errors(swarm: &SwarmSelection, input: &NormalizedInput) -> Vec<Located> {
    let mut found = Vec::new();
    for error in SchemaError::all(input) {
        for wording in error.table_wordings() {
            let mut of_wording = Vec::new();
            locate_entries(swarm, &NormalizedInput::new(&wording), &mut of_wording);
            let Some(Located { mut explained, .. }) = of_wording.into_iter().next() else {
                continue;
            };

            // Quote the user's message, and not its translation.
            input.text[error.range.clone()].clone_into(&mut explained.explanation.text);
            found.push(Located {
                range: error.range.clone(),
                position: error.range.start,
                explained,
            });
        }
    }
    found
}
