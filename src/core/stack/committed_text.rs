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

/// Returns the pieces of all values in the files of a `stack`, given only the `tracked` variables and the defaults.
///
/// `${LEVEL:-notice}` proves `notice`, unless `LEVEL` is tracked. The value of a variable that sounds secret proves nothing.
pub fn committed_pieces(stack: &Stack, tracked: &Environment) -> FxHashSet<String> {
    let tracked_value = |name: &str| tracked.get(name).filter(|_| !is_secret_name(name)).cloned();
    // A report shows a variable whose value it doesn't have, or must not print.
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
