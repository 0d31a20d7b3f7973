//! Tells a misspelled path from the path of another file, which only the deploy has.

use swarm_plan_core::shell::program_name as file_name;
use swarm_plan_core::stack::Stack;

use crate::behavior::message_format::edit_distance_within;

/// The length up to which one letter makes another word, as in `api` and `app`.
const SHORT_WORD: usize = 3;

/// The length from which a word can have two slips and still be recognized.
const LONG_WORD: usize = 9;

/// The spellings of each environment whose name is one letter away from that of another.
const ENVIRONMENTS: [&[&str]; 5] =
    [&["prd", "pro", "prod"], &["pprd", "pprod", "ppd", "pre"], &["fat"], &["sat"], &["uat"]];

/// Returns the one of its `neighbors` that a missing `file` is probably a misspelling of.
pub(crate) fn meant_name<'s>(
    file: &str,
    neighbors: &'s [String],
    stack: &Stack,
) -> Option<&'s str> {
    let is_used = |name: &str| {
        let objects = stack.configs.iter().chain(&stack.secrets).flat_map(|it| &it.value.file);
        let env_files = stack.services.iter().flat_map(|it| &it.env_file);
        objects.chain(env_files).any(|it| file_name(&it.value) == name)
    };

    let written = file_name(file);
    neighbors.iter().map(String::as_str).find(|name| match likeness(written, name) {
        Likeness::Slip => true,
        // If the stack uses `app.env` too, `api.env` belongs to another service.
        Likeness::SlipOrOtherWord => !is_used(name),
        Likeness::OtherFile => false,
    })
}

enum Likeness {
    Slip,
    SlipOrOtherWord,
    OtherFile,
}

/// Decides whether the `written` name of a missing file is a typo (a *slip*) for an `existing` one. A name with another
/// environment or number, such as `node2.env` next to `node1.env`, means another file.
fn likeness(written: &str, existing: &str) -> Likeness {
    let [written, existing] = [written, existing].map(|it| it.to_lowercase().replace('-', "_"));
    let digits = |name: &str| name.replace(|it: char| !it.is_ascii_digit(), "");
    let is_separator = |it: char| !it.is_alphanumeric();
    let mut pairs = written.split(is_separator).zip(existing.split(is_separator));
    // The first word in which the names differ, such as `api` and `app`.
    let (one, other) = pairs.find(|(one, other)| one != other).unwrap_or_default();

    let environment = |word: &str| ENVIRONMENTS.iter().position(|it| it.contains(&word));
    let is_other_environment =
        environment(one).zip(environment(other)).is_some_and(|(a, b)| a != b);
    // A single letter numbers the files too, as in `node-a.env` and `node-b.env`.
    let has_other_number =
        digits(&written) != digits(&existing) || (one.len() == 1 && other.len() == 1);
    // A long word can have two typos and still be recognized.
    let limit = if one.len().min(other.len()) >= LONG_WORD { 2 } else { 1 };
    if is_other_environment
        || has_other_number
        || edit_distance_within(&written, &existing, limit).is_none()
    {
        return Likeness::OtherFile;
    }

    // In a short word, another letter can make another word, as in `api` and `app`. Swapped letters are just a slip.
    let is_swapped = one.chars().all(|it| other.contains(it));
    let is_short = one.len() == other.len() && one.len() <= SHORT_WORD;
    if is_short && !is_swapped { Likeness::SlipOrOtherWord } else { Likeness::Slip }
}
