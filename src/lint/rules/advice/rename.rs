//! The advice for a config or a secret whose content has changed.

use std::collections::{BTreeMap, BTreeSet};

use regex::Regex;
use swarm_plan_core::cluster::running::Content;
use swarm_plan_core::plan::diff::{self, Change, Diff};
use swarm_plan_core::stack::{Object, Stack};
use swarm_plan_core::value::interpolation::{self, VariableUse};
use swarm_plan_core::value::namespace::Namespace;
use swarm_plan_core::yaml::Node;

use crate::behavior::message_format::{backticked, backticked_snippet};
use crate::behavior::mounts::{bind_source, path_contains};
use crate::behavior::services::recognized_image;
use crate::rules::advice::{ActionCost, ContentHashes, next_name};

/// The words that mark a variable as a version, as in `SITE_REV`.
const VERSION_WORDS: [&str; 6] = ["REV", "REVISION", "SERIAL", "V", "VER", "VERSION"];

/// How the files of a stack name its configs and secrets.
#[derive(Clone, Debug, Default)]
pub struct ObjectNames {
    /// Whether stacks with other names may use one of the stack files.
    shares_files: bool,
    /// Each `name` with its variables, by the kind of its object, such as `config`, and its key.
    written: BTreeMap<(&'static str, String), String>,
    /// The variables that also give a port or the version of a known program, so that raising them would do harm.
    settings: BTreeSet<String>,
}

impl ObjectNames {
    /// Collects what is needed to propose a new name for a config or secret of a stack, such as each `name` as it is
    /// written, with its variables.
    pub fn of(stack: &Stack) -> Self {
        let mut written = BTreeMap::new();
        for file in &stack.files {
            for (kind, section) in [("config", "configs"), ("secret", "secrets")] {
                let objects = file.document.root.get(section).and_then(Node::as_map);
                for entry in objects.iter().flat_map(|it| &it.entries) {
                    let key = (kind, entry.key.text.clone());
                    // A definition in a later file replaces the earlier one completely, even if it has no `name`.
                    match entry.node.get("name").and_then(Node::as_text) {
                        Some(name) => written.insert(key, name.to_owned()),
                        None => written.remove(&key),
                    };
                }
            }
        }

        // The advice can be to raise a variable in a name. That would do harm if the variable also sets a port, or the
        // version of a known program, as in `postgres:${VERSION}`. The path of such a setting starts with `services`, a
        // name and a key.
        let is_setting = |path: &[String]| match path {
            [_, service, key] if key == "image" => {
                stack.service(service).is_some_and(|it| recognized_image(it).is_some())
            }
            [_, _, key, ..] => key == "ports",
            _ => false,
        };
        let settings = stack.variables.iter().filter(|it| is_setting(&it.path));
        let settings = settings.map(|it| it.name.clone()).collect();
        Self { shares_files: shares_files_with_other_stacks(stack), written, settings }
    }
}

/// Whether a stack with another name may use one of the files. Its own environments are on other swarms.
fn shares_files_with_other_stacks(stack: &Stack) -> bool {
    let unknown = &stack.unknown;
    let knows_all_users =
        unknown.is_named && !unknown.is_name_inferred && unknown.candidates.is_none();
    stack.may_share_files() && (unknown.is_reused || !knows_all_users)
}

/// A `name` with variables, such as `site-${V:-0}`.
struct VariableName<'a> {
    written: &'a str,
    /// The name after interpolation.
    resolved: &'a str,
    /// Its variables, without those in the default of another. There is at least one.
    uses: Vec<VariableUse>,
    /// See [`ObjectNames::settings`].
    settings: &'a BTreeSet<String>,
}

impl<'a> VariableName<'a> {
    /// Returns `None` if the name of a changed object is fixed.
    fn of(change: &'a Change, names: &'a ObjectNames) -> Option<Self> {
        let written = names.written.get(&(change.object.word(), change.key.clone()?))?;
        let mut uses = interpolation::substitute(written, &|_| None).uses;
        uses.sort_by_key(|it| it.range.start);
        uses.dedup_by(|next, kept| next.range.start < kept.range.end);
        (!uses.is_empty()).then_some(Self {
            written,
            resolved: &change.name,
            uses,
            settings: &names.settings,
        })
    }

    /// Returns the value of each variable in the name of a config or secret, if that is a number. If `site-${VERSION}`
    /// is `written`, and `site-7` is the `resolved` name, the result has 7.
    fn numbers(&self) -> Vec<Option<u64>> {
        // Turn the written name into a pattern with a group for each variable, such as `^site-(.*)$`.
        let mut pattern = "^".to_owned();
        let mut end = 0;
        for used in &self.uses {
            pattern += &regex::escape(&self.written[end..used.range.start]);
            pattern += "(.*)";
            end = used.range.end;
        }
        pattern += &regex::escape(&self.written[end..]);
        pattern.push('$');

        let values = Regex::new(&pattern).ok().and_then(|it| it.captures(self.resolved));
        let number = |group| values.as_ref()?.get(group)?.as_str().parse().ok();
        (1..=self.uses.len()).map(number).collect()
    }

    /// Returns the variable that counts the versions, with its value if that is a number.
    fn counter(&self) -> Option<(&str, Option<u64>)> {
        let variables = self.uses.iter().map(|it| it.written.as_str()).zip(self.numbers());
        variables
            .filter(|(name, _)| !self.settings.contains(*name))
            .filter(|(name, number)| says_version(name) || number.is_some())
            .max_by_key(|(name, number)| (says_version(name), number.is_some()))
    }

    /// Returns the written name with the next unused suffix, such as `site-${ENV}_v2`.
    fn with_suffix(&self, hashes: ContentHashes, diff: &Diff) -> String {
        let last = self.uses.last();
        let (head, tail) = self.written.split_at(last.map_or(0, |it| it.range.end));
        let resolved_head = self.resolved.strip_suffix(tail).unwrap_or(self.resolved);
        let suffix = next_name(tail, hashes, &|it| exists(&format!("{resolved_head}{it}"), diff));
        match last {
            // `$ENV_v2` would be another variable.
            Some(used) if !used.braced && tail.is_empty() => {
                format!("{}${{{}}}{suffix}", &head[..used.range.start], used.written)
            }
            _ => format!("{head}{suffix}"),
        }
    }
}

fn says_version(variable: &str) -> bool {
    let name = variable.to_ascii_uppercase();
    name.ends_with("VERSION") || name.split('_').any(|word| VERSION_WORDS.contains(&word))
}

/// Whether the swarm has a config or a secret with this name.
fn exists(name: &str, diff: &Diff) -> bool {
    diff.running.secrets.contains_key(name) || diff.running.configs.contains_key(name)
}

/// The edit that gives a config or secret a name that the swarm does not have yet.
pub enum ObjectRename {
    /// Set its `name` to this.
    Name(String),
    /// Replace the hash of the old content in its `name`, which gives this. The user has decided on that scheme.
    Hash(String),
    /// Change its key to this.
    Key(String),
}

impl ObjectRename {
    /// If the stack shares its files, a `name` there would give its object to all stacks, so the key has to change.
    pub fn of(change: &Change, diff: &Diff, names: &ObjectNames) -> Self {
        let contents = ConfigContents::of(change, diff);
        let hashes = contents.hashes();
        let name = next_name(&change.name, hashes, &|it| exists(it, diff));
        let namespace = Namespace(diff.name);
        let is_key = namespace.key_of(&change.name) == change.key.as_deref();

        match namespace.key_of(&name) {
            Some(key) if names.shares_files && is_key => Self::Key(key.to_owned()),
            _ if hashes.explain(&change.name) && hashes.new.is_some() => Self::Hash(name),
            _ => Self::Name(name),
        }
    }
}

/// The content of a config in the swarm and in the deploy. Both are unknown for a secret.
#[derive(Default)]
struct ConfigContents {
    running: Content,
    sent: Content,
}

impl ConfigContents {
    fn of(change: &Change, diff: &Diff) -> Self {
        if change.object != diff::Object::Config {
            return Self::default();
        }
        let sent = diff.specs.configs.iter().find(|it| it.name == change.name);
        Self {
            running: diff.running.configs.get(&change.name).map_or_default(|it| it.content.clone()),
            sent: sent.map_or_default(|it| Content::of(&it.data)),
        }
    }

    fn hashes(&self) -> ContentHashes<'_> {
        let [old, new] = [&self.running, &self.sent]
            .map(|it| if let Content::Hash(hash, _) = it { Some(hash.as_str()) } else { None });
        ContentHashes { old, new }
    }
}

/// Returns the advice to rename a config or secret whose content has changed, since Swarm can't update it in place. The
/// variables in its name stay.
pub fn new_name(change: &Change, diff: &Diff, names: &ObjectNames) -> String {
    let word = change.object.word();
    let variable_name = VariableName::of(change, names);
    // With a version variable, as in `site-${SITE_VERSION}`, the file needs no edit.
    if let Some((variable, number)) = variable_name.as_ref().and_then(VariableName::counter) {
        let now = number.map_or_default(|it| format!(", which is now {it},"));
        return format!("raise {}{now} to give the {word} a new name", backticked(variable));
    }

    let rename = match variable_name {
        Some(name) => {
            ObjectRename::Name(name.with_suffix(ConfigContents::of(change, diff).hashes(), diff))
        }
        None => ObjectRename::of(change, diff, names),
    };
    match rename {
        // If other stacks may use the same file, a `name` would give them all one object.
        ObjectRename::Key(key) => {
            format!(
                "give the {word} a new key, such as {}, and keep its `target`",
                backticked_snippet(&key)
            )
        }
        ObjectRename::Name(name) | ObjectRename::Hash(name) => {
            format!(
                "give the {word} a new name, such as {}",
                backticked_snippet(&format!("name: {name}"))
            )
        }
    }
}

/// Returns what it takes to deploy an edit of the file with this absolute path.
pub(super) fn of_edit(path: &str, stack: &Stack) -> Option<ActionCost> {
    if is_fixed_config(path, stack) {
        return Some(ActionCost::Name(Object::Config));
    }
    let mut sources = stack.services.iter().flat_map(|it| &it.volumes).filter_map(bind_source);
    sources.any(|it| it.value != "/" && path_contains(it, path)).then_some(ActionCost::NeedsRestart)
}

/// Whether the file with this absolute path is a config whose name no variable changes.
fn is_fixed_config(path: &str, stack: &Stack) -> bool {
    let fixed = stack.configs.iter().filter(|config| {
        config.value.name.as_ref().is_none_or(|name| !name.place.is_interpolated())
    });
    fixed.filter_map(|it| it.file.as_ref()).any(|it| it.value == path)
}
