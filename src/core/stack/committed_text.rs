//! Lists the pieces of text that a version of the stack files proves to be public.

use rustc_hash::FxHashSet;

use crate::private::pieces;
use crate::secret::is_secret_name;
use crate::stack::Stack;
use crate::stack::environment::Environment;
use crate::value::interpolation::substitute;
use crate::yaml::{Node, Value};

/// Returns the value of a variable.
type Lookup<'a> = &'a dyn Fn(&str) -> Option<String>;

/// Returns the words in the string values of a stack's files, and their ordinary numbers. They count as public, because
/// whoever has the files can read them.
///
/// For example, `--url=https://example.org` has the words `--url`, `https` and `example.org`. Variables get only their
/// values in `tracked`, which the caller knows to be public, or their defaults. So `${LEVEL:-notice}` gives `notice`,
/// unless `LEVEL` is tracked. The tracked value of a variable that sounds secret is left out.
pub fn committed_pieces(stack: &Stack, tracked: &Environment) -> FxHashSet<String> {
    let tracked_value = |name: &str| tracked.get(name).filter(|_| !is_secret_name(name)).cloned();
    // A report shows `${NAME}` for a value that it doesn't have, or must not print, so those forms are public too.
    let value_or_reference =
        |name: &str| tracked_value(name).or_else(|| Some(format!("${{{name}}}")));
    let reference = |name: &str| Some(format!("${{{name}}}"));

    let mut found = FxHashSet::default();
    let mut add = |text: &str| found.extend(pieces::of(text).map(str::to_owned));
    let mut pending: Vec<&Node> = stack.files.iter().map(|it| &it.document.root).collect();
    while let Some(node) = pending.pop() {
        match &node.value {
            Value::Text(text) if text.contains('$') => {
                let lookups: [Lookup; 3] = [&tracked_value, &value_or_reference, &reference];
                lookups.iter().flat_map(|it| substitute(text, it).result).for_each(|it| add(&it));
            }
            // Docker removes the backslashes of a command.
            Value::Text(text) if text.contains('\\') => {
                add(&format!("{text} {}", text.replace('\\', "")));
            }
            Value::Text(text) => add(text),
            Value::Int(number) => add(&number.to_string()),
            Value::Float(number) => add(&number.to_string()),
            Value::List(items) => pending.extend(items),
            Value::Map(map) => pending.extend(map.entries.iter().map(|it| &it.node)),
            Value::Null | Value::Bool(_) | Value::Uint(_) | Value::Timestamp(_) => {}
        }
    }
    found
}
