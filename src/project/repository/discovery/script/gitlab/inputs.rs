//! Prepares the text of a pipeline's file for the YAML parser. Every line keeps its number.

use swarm_plan_core::source::SourceId;
use swarm_plan_core::yaml::{self, Document, Node};

use crate::repository::discovery::reading::script_text::MAX_SCRIPT;
use crate::repository::discovery::script::scalar;

/// The variable that replaces an input whose value is not known.
const UNKNOWN: &str = "$CI_INPUT";

/// Removes the `spec:` header of a GitLab file, and replaces each `$[[ inputs.NAME ]]` with its value in `inputs` or
/// its default. An input whose value can't be inserted becomes the variable [`UNKNOWN`].
pub(super) fn with_inputs(text: &str, inputs: Option<&Node>) -> String {
    // The header runs from `spec:` to `---`. A file without one has no inputs.
    let start = if text.starts_with("spec:") { Some(0) } else { text.find("\nspec:") };
    let Some(end) = start.and_then(|it| Some(it + text[it..].find("\n---")?)) else {
        return text.to_owned();
    };
    let header = yaml::parse(SourceId::default(), &text[..end]).root;

    // Empty lines replace the header, so that the others keep their numbers.
    let mut result = text[..=end].matches('\n').collect::<String>();
    let mut rest = &text[end + "\n---".len()..];
    while let Some((before, after)) = rest.split_once("$[[")
        && let Some((expression, after)) = after.split_once("]]")
    {
        // GitLab inserts a value after it has parsed the file. We insert it before, so it must not change the syntax.
        let is_plain = |it: &str| !it.contains(['\n', '"', '\'', '\\', '#']) && !it.contains(": ");
        let value = input_value(expression, inputs, &header);
        // The size limit keeps many uses of a long value from filling the memory.
        let value = value.filter(|it| is_plain(it) && result.len() < MAX_SCRIPT);

        // A string such as `1.10` must not become a number.
        let is_number = value.as_ref().is_some_and(|it| it.parse::<f64>().is_ok());
        let is_whole_value = before.ends_with(": ") && after.starts_with('\n');
        let quote = if is_number && is_whole_value { "'" } else { "" };
        result.extend([before, quote, value.as_deref().unwrap_or(UNKNOWN), quote]);
        rest = after;
    }
    result + rest
}

/// Evaluates `inputs.NAME` to the given value, or else to the default in the `header`.
fn input_value(expression: &str, inputs: Option<&Node>, header: &Node) -> Option<String> {
    let name = expression.trim().strip_prefix("inputs.")?;
    let default = || header.get("spec")?.get("inputs")?.get(name)?.get("default");
    scalar(inputs.and_then(|it| it.get(name)).or_else(default)?)
}

/// Parses a file. Of two equal keys the last counts, so the first is hidden behind a dot.
pub(super) fn parse(source: SourceId, text: &str) -> Node {
    let Document { root, duplicates, .. } = yaml::parse(source, text);
    if duplicates.is_empty() {
        return root;
    }

    let mut text = text.to_owned();
    for at in duplicates.iter().map(|it| it.first.start()) {
        if text.as_bytes().get(at).is_some_and(u8::is_ascii_alphabetic) {
            text.replace_range(at..=at, ".");
        }
    }
    yaml::parse(source, &text).root
}
