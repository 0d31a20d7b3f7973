//! Stack files that swarm-cd renders as Go templates.
//!
//! Values, string literals and conditions on one value are evaluated. Every line keeps its number, so
//! that findings point to the right line of the template.

use swarm_plan_core::source::{self, SourceId, Sources};
use swarm_plan_core::stack::{Input, Stack};
use swarm_plan_core::yaml::{self, Node, Value};

use crate::deploy_tools::{ToolLoader, load_unchanged, tree};

/// The variable that replaces an action that cannot be evaluated.
const UNKNOWN: &str = "${template}";

/// The maximum size of a rendered template in bytes. Later actions are not evaluated.
const MAX_SIZE: usize = 4 << 20;

/// A rendered template.
#[derive(Debug)]
pub struct Rendered {
    pub text: String,
    /// Whether every action was evaluated.
    pub is_complete: bool,
}

pub(super) fn load(loader: &ToolLoader, sources: &mut Sources, input: &Input) -> Stack {
    let (Some(values_file), Some(&file)) = (&loader.method.values_file, input.files.first()) else {
        return load_unchanged(loader, sources, input);
    };

    let values = input.disk.read(&loader.root.join(values_file)).ok();
    let values = values.and_then(|it| source::FileKind::Stack.decode(&it).ok()).unwrap_or_default();
    let rendered = render(&sources.get(file).text, &values);
    sources.replace(file, rendered.text);

    let mut stack = load_unchanged(loader, sources, input);
    stack.tool.is_rewritten = true;
    stack
}

/// An open `if`, `range`, `with` or `define`.
struct Block {
    /// Whether the current branch is printed.
    is_active: bool,
    /// Whether no later branch can be printed.
    is_done: bool,
}

/// Renders a stack file that is a Go template, as swarm-cd does. `values` is the YAML text that `.Values` refers to.
///
/// Of Go's control structures, only `if` and `else` are evaluated. A block such as `range` is left out, and the result
/// is then marked as incomplete.
pub fn render(template: &str, values: &str) -> Rendered {
    let values = yaml::parse(SourceId::default(), values).root;
    let mut rendered = Rendered { text: String::new(), is_complete: true };
    // The open blocks. One `is_active` if its current branch is printed, and `is_done` if no later branch can be.
    let mut blocks: Vec<Block> = Vec::new();
    let is_active = |blocks: &[Block]| blocks.last().is_none_or(|it| it.is_active);

    let mut rest = template;
    while let Some((before, after)) = rest.split_once("{{")
        && let Some((action, after)) = split_action(after)
    {
        rendered.push(before, is_active(&blocks));
        // With `false`, only the line breaks are kept, so that line numbers still match the template.
        rendered.push(action, false);
        rest = after;

        // `{{-` and `-}}` only affect whitespace.
        let action = action.trim_matches('-').trim();
        let (keyword, argument) = action.split_once(' ').unwrap_or((action, ""));
        match keyword {
            "if" if is_active(&blocks) => {
                let is_taken = rendered.holds(argument, &values);
                blocks.push(Block { is_active: is_taken, is_done: is_taken });
            }
            // Any other block is skipped. If it could have printed something, the result is incomplete.
            "if" | "range" | "with" | "define" | "block" => {
                if is_active(&blocks) {
                    rendered.is_complete = false;
                }
                blocks.push(Block { is_active: false, is_done: true });
            }
            "else" => {
                let Some(block) = blocks.last_mut() else { continue };
                let condition = argument.trim().strip_prefix("if ");
                block.is_active =
                    !block.is_done && condition.is_none_or(|it| rendered.holds(it, &values));
                block.is_done |= block.is_active;
            }
            "end" => drop(blocks.pop()),
            _ if action.starts_with("/*") || !is_active(&blocks) => {}
            _ => rendered.print(action, &values, rest),
        }
    }

    rendered.push(rest, is_active(&blocks));
    rendered
}

/// Splits the text after `{{` at the `}}` that closes the action, skipping those in string literals.
fn split_action(text: &str) -> Option<(&str, &str)> {
    let is_comment = text.trim_start_matches(['-', ' ']).starts_with("/*");
    let mut quote = None;
    for (index, character) in text.char_indices() {
        match (quote, character) {
            (None, '"' | '`') if !is_comment => quote = Some(character),
            (Some(open), _) if open == character => quote = None,
            (None, '}') if text[index..].starts_with("}}") => {
                return Some((&text[..index], &text[index + 2..]));
            }
            _ => {}
        }
    }
    None
}

impl Rendered {
    /// Appends text, or only its line breaks if it is not printed.
    fn push(&mut self, text: &str, is_printed: bool) {
        if is_printed {
            self.text.push_str(text);
        } else {
            self.text.extend(text.matches('\n'));
        }
    }

    /// Appends the value of an action of a Go template, such as `{{ .Values.tag }}`. `rest` is the template after it.
    ///
    /// If the action can't be evaluated, or the output is already too large, the result is marked as incomplete. Unless
    /// the action is alone on its line, a variable then stands in for the value.
    fn print(&mut self, action: &str, values: &Node, rest: &str) {
        let value = evaluate(action, values).as_ref().and_then(tree::scalar_text);
        if self.text.len() < MAX_SIZE
            && let Some(value) = value
        {
            self.text.push_str(&value);
            return;
        }

        self.is_complete = false;
        // Assume that an action on a line of its own prints whole entries or nothing, so a variable can't stand in for
        // it.
        let starts_line =
            self.text.trim_end_matches(' ').chars().last().is_none_or(|it| it == '\n');
        let ends_line =
            rest.trim_start_matches([' ', '\r']).chars().next().is_none_or(|it| it == '\n');
        if !(starts_line && ends_line) {
            self.text.push_str(UNKNOWN);
        }
    }

    /// Evaluates a condition. One that cannot be evaluated holds, and makes the result incomplete.
    fn holds(&mut self, condition: &str, values: &Node) -> bool {
        let value = |word| evaluate(word, values);
        let answer = match condition.split_whitespace().collect::<Vec<_>>()[..] {
            [word] => value(word).map(|it| is_true(&it)),
            ["not", word] => value(word).map(|it| !is_true(&it)),
            [operator @ ("eq" | "ne"), a, b] => {
                value(a).zip(value(b)).map(|(a, b)| (a == b) == (operator == "eq"))
            }
            _ => None,
        };
        self.is_complete &= answer.is_some();
        answer.unwrap_or(true)
    }
}

/// Evaluates an operand of a Go template: a string literal, or a path such as `.Values.db.host` in the YAML `values`.
/// Returns `None` for anything else, including a literal with escapes.
///
/// A missing value is null. A list or a mapping is returned as a stand-in list that shows only whether it is empty.
fn evaluate(expression: &str, values: &Node) -> Option<Node> {
    let node = |value| Some(Node { value, ..Node::default() });
    for quote in ['"', '`'] {
        if let Some(text) = expression.strip_circumfix(quote, quote) {
            return if text.contains([quote, '\\']) {
                None
            } else {
                node(Value::Text(text.to_owned()))
            };
        }
    }

    let path = expression.trim_start_matches('$').strip_prefix(".Values.")?;
    let is_plain_path = path.chars().all(|it| it.is_alphanumeric() || "_.".contains(it));
    if values.as_map().is_none() || !is_plain_path {
        return None;
    }

    // A condition only asks whether a collection is empty, so its items need not be copied.
    let collection = |is_empty: bool| if is_empty { Vec::new() } else { vec![Node::default()] };
    node(match path.split('.').try_fold(values, Node::get).map(|it| &it.value) {
        None => Value::Null,
        Some(Value::List(items)) => Value::List(collection(items.is_empty())),
        Some(Value::Map(map)) => Value::List(collection(map.is_empty())),
        Some(value) => value.clone(),
    })
}

/// Returns whether Go considers a value true.
fn is_true(node: &Node) -> bool {
    match &node.value {
        Value::Null | Value::Bool(false) | Value::Int(0) => false,
        Value::Text(text) => !text.is_empty(),
        Value::List(items) => !items.is_empty(),
        _ => true,
    }
}
