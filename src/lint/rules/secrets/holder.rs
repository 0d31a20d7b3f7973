//! Finds the variable, label or option that holds a password.
//!
//! A leak has a name only if that name gave it away. The password in `DB_URL: postgres://shop:hunter2@db` is recognized
//! by its position, and has none.

use std::collections::BTreeMap;

use swarm_plan_core::secret::LeakKind;
use swarm_plan_core::source::Span;
use swarm_plan_core::stack::Stack;
use swarm_plan_core::stack::exposure::{Exposure, Section};
use swarm_plan_core::yaml::Node;

use crate::rules::framework::rule::RuleContext;

/// The variable, label or option whose value has a password.
#[derive(Clone, Debug)]
pub(super) struct Holder {
    pub name: String,
    /// Whether the value has nothing but the password, which may be written as a default.
    pub is_only_password: bool,
}

/// A name with its value, as a file has them.
#[derive(Clone, Copy)]
struct Setting<'a> {
    name: &'a str,
    value: &'a str,
}

/// The settings in the files of a stack, by the span of their value. With aliases, several have the same one.
pub(super) struct Holders<'a>(BTreeMap<Span, Vec<Setting<'a>>>);

impl<'a> Holders<'a> {
    /// Indexes the settings in the stack files: a scalar `name: value` of a mapping by the span of its value, and a
    /// `name=value` of a list by that of the item.
    ///
    /// It reads the files before they are merged, because a password that another file overrides is exposed too.
    pub(super) fn of(stack: &'a Stack, context: &RuleContext<'a>) -> Self {
        let mut settings: BTreeMap<Span, Vec<Setting>> = BTreeMap::new();
        let mut add = |node: &Node, setting| settings.entry(node.span()).or_default().push(setting);
        // What an alias or a merge key repeats is visited at its anchor.
        let is_written_here = |node: &Node| node.place.via.is_none();

        let mut pending: Vec<&Node> = stack.files.iter().map(|it| &it.document.root).collect();
        while let Some(node) = pending.pop() {
            let entries = node.as_map().into_iter().flat_map(|it| &it.entries);
            for entry in entries.filter(|it| it.key.via.is_none()) {
                let child = &entry.node;
                if child.as_map().is_none() && child.as_list().is_none() {
                    // A scalar that isn't a string, such as `12345`, is taken as it is written.
                    let value = child.as_text().unwrap_or_else(|| context.text(child.span()));
                    add(child, Setting { name: &entry.key.text, value });
                } else if is_written_here(child) {
                    pending.push(child);
                }
            }
            for item in node.as_list().unwrap_or_default() {
                if let Some((name, value)) = item.as_text().and_then(|it| it.split_once('=')) {
                    add(item, Setting { name, value });
                } else if is_written_here(item) {
                    pending.push(item);
                }
            }
        }
        Self(settings)
    }

    /// Returns the variable, label or option whose value has an exposed password, such as `DB_URL` for
    /// `DB_URL: postgres://shop:hunter2@db`. Returns `None` if it finds none, as in a comment, and for a password in a
    /// command that has a name of its own.
    pub(super) fn find(&self, exposure: &Exposure, context: &RuleContext) -> Option<Holder> {
        let setting = match exposure.section {
            Section::Comment | Section::Config => return None,
            Section::Command | Section::Healthcheck => return option_before(exposure, context),
            Section::EnvFile => line_of_env_file(exposure, context),
            _ => self.setting_of(exposure),
        };
        let Some(Setting { name, value }) = setting else {
            // There may be no setting, as for a value that a repeated key replaces. Use the name that the search for
            // secrets found.
            let name = exposure.leak.name.clone()?;
            return Some(Holder { name, is_only_password: exposure.leak.kind == LeakKind::Named });
        };

        // The value is as short as the password, or only adds quotes, a comment or the `${NAME:-…}` of a default.
        let is_only_password = value.trim().chars().count() <= exposure.leak.length
            || has_nothing_else(value, context.text(exposure.span));
        Some(Holder { name: name.to_owned(), is_only_password })
    }

    /// With `x-password: &password hunter2` and `DB_PASSWORD: *password`, the variable says more than the anchor.
    fn setting_of(&self, exposure: &Exposure) -> Option<Setting<'a>> {
        let rank = |setting: &Setting| {
            (exposure.leak.name.as_deref() != Some(setting.name), setting.name.starts_with("x-"))
        };
        enclosing(&self.0, exposure.span)?.iter().copied().min_by_key(rank)
    }
}

/// Returns the item whose span contains `inner`. The spans of the `items` must not overlap.
pub(super) fn enclosing<T>(items: &BTreeMap<Span, T>, inner: Span) -> Option<&T> {
    let last_candidate = Span::new(inner.source, inner.start(), usize::MAX);
    let (span, item) = items.range(..=last_candidate).next_back()?;
    span.contains(inner).then_some(item)
}

/// Whether a `value` has only quotes, a comment or the syntax of a default around a `password`.
fn has_nothing_else(value: &str, password: &str) -> bool {
    let Some((before, after)) = value.rsplit_once(password) else { return false };
    let after = after.split(" #").next().unwrap_or_default();
    let [before, after] = [before, after].map(|it| it.trim().trim_matches(['"', '\'']));

    let variable = before.strip_circumfix("${", '-');
    match variable {
        Some(variable) => is_name(variable.trim_end_matches(':')) && after == "}",
        None => before.is_empty() && after.is_empty(),
    }
}

/// Returns the `NAME=value` in the line of a password.
fn line_of_env_file<'a>(exposure: &Exposure, context: &RuleContext<'a>) -> Option<Setting<'a>> {
    let text = context.whole_text(exposure.span);
    let before = text.get(..exposure.span.start())?;
    let line_start = before.rfind('\n').map_or(0, |it| it + 1);
    let (start, _) = before[line_start..].split_once('=')?;

    let value = text[line_start + start.len() + 1..].lines().next()?;
    let name = start.trim_start_matches(['#', ' ', '\t']);
    let name = name.trim_prefix("export ").trim();
    is_name(name).then_some(Setting { name, value })
}

/// Returns the option of a command whose argument has a password, as in `--broker=amqp://shop:hunter2@queue`.
fn option_before(exposure: &Exposure, context: &RuleContext) -> Option<Holder> {
    /// The most characters between the start of an option and the password in its argument.
    const NEAR: usize = 300;
    /// Parts of the names of options that take an address. Any other one may be a switch, such as `--verbose`.
    const TAKES_ADDRESS: [&str; 8] =
        ["backend", "broker", "connect", "database", "dsn", "endpoint", "uri", "url"];

    let leak = &exposure.leak;
    // A password such as that in `--password=hunter2` already has the name of its option. In a connection string, the
    // name is only that of a field, such as `Password`.
    if leak.name.is_some() && leak.kind != LeakKind::ConnectionString {
        return None;
    }

    let before = context.whole_text(exposure.span).get(..exposure.span.start())?;
    let start = before.char_indices().rev().nth(NEAR).map_or(0, |(at, _)| at);
    let near = &before[start..];
    // Read the source text backwards. The command can be a string, or a YAML list in either style.
    let mut words = near.rsplit(|it: char| it.is_whitespace() || ",[".contains(it));
    let own_word = words.next()?.trim_start_matches(['"', '\'']);
    let name = match own_word.split_once('=') {
        Some((name, _)) if name.starts_with('-') => name,
        _ => {
            // The option may be the word before, as in `--broker amqp://…`. A lone `-` only starts a list item.
            let previous = words.find(|it| !matches!(*it, "" | "-"))?.trim_matches(['"', '\'']);
            let takes_address = TAKES_ADDRESS.iter().any(|it| previous.contains(it));
            (previous.starts_with('-') && takes_address).then_some(previous)?
        }
    };
    is_name(name).then(|| Holder { name: name.to_owned(), is_only_password: false })
}

fn is_name(text: &str) -> bool {
    !text.is_empty() && text.chars().all(|it| it.is_ascii_alphanumeric() || "_.-".contains(it))
}
