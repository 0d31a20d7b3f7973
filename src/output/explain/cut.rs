//! Recognizes a message by its start. `docker service ps` shows only 29 characters of an error, followed by `…`.

use indexmap::IndexSet;
use swarm_plan_lint::deploy_tools::command::{SuggestedCommand, SwarmSelection};

use crate::output::explain::context::NormalizedInput;
use crate::output::explain::pattern::match_start;
use crate::output::explain::{
    ENTRIES, Entry, Explanation, ExplanationMatch, several_causes, whole_messages,
};

/// The number of characters that Docker leaves of an error.
const VISIBLE_CHARS: usize = 29;

/// Words that show an error of the container runtime.
const OF_RUNTIME: &[&str] =
    &["OCI runtime", "start container process", "container init", "executable file not found"];

/// The starts of a task's error that examples leave out, each with the words of the examples that it can precede.
const OMITTED_STARTS: &[(&str, &[&str])] = &[
    ("no suitable node (", &["not available for new tasks"]),
    ("starting container failed: OCI runtime create failed: ", OF_RUNTIME),
    ("starting container failed: failed to create task for container: ", OF_RUNTIME),
    (
        "starting container failed: ",
        &[
            "error while ",
            "unable to find ",
            "logging driver",
            "sandbox join",
            "driver failed",
            "device driver",
        ],
    ),
];

/// Returns what is left of a cut message in a line, which can be a row of a table.
pub(super) fn visible_part(line: &str) -> Option<&str> {
    let before = match line.rsplit_once("…\"") {
        Some((before, _)) => before,
        None => line.trim_end().strip_suffix('…')?,
    };
    // Docker puts quotes around the error, and does not escape those inside it.
    if let Some((quote, '"')) = before.char_indices().nth_back(VISIBLE_CHARS) {
        return Some(&before[quote + 1..]);
    }
    let column = before.rsplit_once("  \"").map_or(before, |(_, last)| last);
    Some(column.trim_start().trim_start_matches('"'))
}

/// Explains an error that `docker service ps` has cut off, so that only its start is `visible`. The advice begins with
/// the command that shows the whole message.
pub(super) fn matches(swarm: &SwarmSelection, visible: &str) -> Vec<ExplanationMatch> {
    let text = format!("{visible}…");
    let input = NormalizedInput::new(&text);
    // `alone` marks the fallbacks for general phrases, such as "no space left on device".
    let specific = ENTRIES.iter().filter(|it| !it.alone);
    let mut found: Vec<_> = specific.filter_map(|it| explain_start(it, swarm, &input)).collect();

    let command = SuggestedCommand::docker(swarm, "service ps --no-trunc").argument("SERVICE");
    let request = format!("Run `{command}` to see the whole message.");
    let causes: IndexSet<_> = found.iter().map(|it| it.explanation.means.clone()).collect();
    match causes.len() {
        // A longer text can have whole messages before the cut.
        0 => found = whole_messages(swarm, &text),
        // All known messages with this start mean the same, so one explanation is enough.
        1 => found.truncate(1),
        _ => return vec![ambiguous(text, Vec::from_iter(causes), request)],
    }

    for it in &mut found {
        it.explanation.todo = format!("{request} {}", it.explanation.todo);
    }
    found
}

/// Explains the cut `input` by an entry whose message can begin with all of it.
fn explain_start(
    entry: &'static Entry,
    swarm: &SwarmSelection,
    input: &NormalizedInput,
) -> Option<ExplanationMatch> {
    let visible = input.text.trim_end_matches('…');
    full_templates(entry).iter().find_map(|template| {
        let words = match_start(template, visible)?;
        if !entry.context.fits(input, &(0..visible.len()), &words) {
            return None;
        }
        Some(entry.explain_part(swarm, &input.text, &words))
    })
}

/// Returns the forms that the whole message of an entry can have. Its own templates often cover only a part.
fn full_templates(entry: &Entry) -> Vec<String> {
    let mut templates = vec![entry.says.clone()];
    templates.extend(entry.also.iter().cloned());
    for example in &entry.examples {
        let example = example.trim_matches('"');
        templates.push(example.to_owned());

        let starts =
            OMITTED_STARTS.iter().filter(|(_, words)| words.iter().any(|it| example.contains(it)));
        templates.extend(starts.map(|(start, _)| format!("{start}{example}")));
    }
    // One reason of the scheduler starts with a number of nodes.
    templates.iter().map(|it| it.replace("(1 node ", "({count} {nodes} ")).collect()
}

/// Returns the explanation of a start that several messages have.
fn ambiguous(text: String, causes: Vec<String>, todo: String) -> ExplanationMatch {
    let means =
        "Docker has cut the message off, and several errors begin with these words.".to_owned();
    ExplanationMatch {
        explanation: Explanation { text, means, why: several_causes(&causes), todo, rule: None },
        causes,
        other_rules: &[],
        condition: None,
        points_to_log: false,
    }
}
