//! A stack as the user wrote it, and the edits between two such versions.
//!
//! The files are merged and their anchors are resolved, but variables are not replaced.

use indexmap::IndexMap;
use swarm_plan_core::source::{Sources, Span};
use swarm_plan_core::stack::Stack;
use swarm_plan_core::yaml::{Node, Value};

/// The depth below which values are not told apart. No key of a stack file is that deep.
const MAX_DEPTH: usize = 16;

/// The keys whose entries have names that the user chooses. Each can be written as a list or as a mapping.
const NAMED_ENTRIES: [&str; 6] =
    ["environment", "labels", "deploy.labels", "sysctls", "networks", "depends_on"];

/// The keys whose lists are one value, in which the order matters.
const COMMANDS: [&str; 3] = ["command", "entrypoint", "healthcheck.test"];

/// The keys that take one item or a list.
const ONE_OR_MORE: [&str; 4] = ["env_file", "dns", "dns_search", "tmpfs"];

/// The top-level keys that declare objects.
pub const SECTIONS: [&str; 5] = ["services", "networks", "volumes", "secrets", "configs"];

/// A value with its location. Two settings are equal if their values are.
#[derive(Clone, Debug)]
pub struct Setting {
    pub value: SettingValue,
    pub span: Span,
}

/// The value of a [`Setting`]. Its secrets are not masked.
#[derive(Clone, Debug, PartialEq)]
pub enum SettingValue {
    Empty,
    Text(String),
    List(Vec<Setting>),
    Map(IndexMap<String, Setting>),
}

/// The objects of a stack, by their section and their key.
#[derive(Clone, Debug, Default)]
pub struct WrittenStack {
    objects: IndexMap<(&'static str, String), Setting>,
    /// Whether a file has lines that could not be parsed, and that are missing here.
    pub is_partial: bool,
    /// The placeholders that the deploy fills in, such as `{{zone}}`. The values have stand-ins for them.
    pub marks: Vec<String>,
}

/// One difference between two versions of an object.
#[derive(Clone, Debug)]
pub struct SettingEdit<'a> {
    /// The path of keys, such as `deploy.replicas`.
    pub key: String,
    /// The name of the variable, label or network.
    pub name: Option<&'a str>,
    pub old: Option<&'a Setting>,
    pub new: Option<&'a Setting>,
}

impl PartialEq for Setting {
    fn eq(&self, other: &Self) -> bool {
        self.value == other.value
    }
}

impl WrittenStack {
    /// Merges the files of a stack, so that a service that both `base.yml` and `prod.yml` declare is one object.
    pub fn of(stack: &Stack, sources: &Sources) -> Self {
        let placeholders = stack.unknown.substitution_markers.clone();
        let mut written = Self { marks: placeholders, ..Self::default() };
        for file in &stack.files {
            // The lines that could not be parsed are missing from the result.
            written.is_partial |= !file.document.errors.is_empty();
            for section in SECTIONS {
                let objects = file.document.root.get(section).and_then(Node::as_map);
                for entry in objects.iter().flat_map(|it| &it.entries) {
                    // The paths of settings, such as `deploy.replicas`, start at the object.
                    let (path, depth) = ("", 0);
                    let object = Setting::read(&entry.node, path, depth, sources);
                    merge_entry(
                        &mut written.objects,
                        (section, entry.key.text.clone()),
                        object,
                        path,
                    );
                }
            }
        }
        written
    }

    pub fn get(&self, section: &'static str, key: &str) -> Option<&Setting> {
        self.objects.get(&(section, key.to_owned()))
    }

    /// Returns the section and the key of each object.
    pub fn keys(&self) -> impl Iterator<Item = (&'static str, &str)> {
        self.objects.keys().map(|(section, key)| (*section, key.as_str()))
    }
}

impl Setting {
    /// Reads the value of the setting at the path `key`.
    ///
    /// Equivalent spellings get one form, so that rewriting `environment: [A=1]` as a mapping is not an edit. Nor is
    /// turning a single value into a list, for a key that accepts both.
    fn read(node: &Node, key: &str, depth: usize, sources: &Sources) -> Self {
        let span = node.span();
        let child = |node, key: &str| Self::read(node, key, depth + 1, sources);

        let value = match &node.value {
            _ if depth > MAX_DEPTH => SettingValue::Empty,
            Value::Null => SettingValue::Empty,
            Value::Text(text) if ONE_OR_MORE.contains(&key) => {
                SettingValue::List(vec![Self { value: SettingValue::Text(text.clone()), span }])
            }
            Value::Text(text) => SettingValue::Text(text.clone()),
            Value::List(items) if has_named_entries(key) => {
                SettingValue::Map(items.iter().filter_map(named_item).collect())
            }
            Value::List(items) => {
                // The key `-` keeps an item from being treated like the setting that has the list.
                SettingValue::List(items.iter().map(|it| child(it, "-")).collect())
            }
            Value::Map(map) => {
                let entries = map.entries.iter().map(|entry| {
                    (entry.key.text.clone(), child(&entry.node, &joined(key, &entry.key.text)))
                });
                SettingValue::Map(entries.collect())
            }
            // Numbers keep their spelling, such as `0440`.
            _ => {
                let text = sources.get(span.source).text.get(span.range());
                SettingValue::Text(text.unwrap_or_default().to_owned())
            }
        };
        Self { value, span }
    }

    /// Applies the value that a `later` file has for this setting, whose path is `key`.
    ///
    /// Mappings are merged by key, and lists such as `ports` gain the items that they lack. Any other value is
    /// replaced, including a list such as `command`. A key without a value changes nothing.
    fn merge(&mut self, later: Self, key: &str) {
        match (&mut self.value, later.value) {
            (_, SettingValue::Empty) => {}
            (SettingValue::Map(own), SettingValue::Map(entries)) => {
                for (name, setting) in entries {
                    let key = joined(key, &name);
                    merge_entry(own, name, setting, &key);
                }
            }
            (SettingValue::List(own), SettingValue::List(items)) if !is_command(key) => {
                let added: Vec<_> = items.into_iter().filter(|it| !own.contains(it)).collect();
                own.extend(added);
            }
            (_, value) => *self = Self { value, span: later.span },
        }
    }

    /// Returns the setting at a path such as `deploy.replicas`.
    pub fn at(&self, key: &str) -> Option<&Self> {
        key.split('.').try_fold(self, |setting, name| setting.entries()?.get(name))
    }

    /// Returns the entries, if it is a mapping.
    pub fn entries(&self) -> Option<&IndexMap<String, Self>> {
        match &self.value {
            SettingValue::Map(entries) => Some(entries),
            _ => None,
        }
    }

    /// Returns all texts in it.
    pub fn texts(&self) -> Vec<&str> {
        match &self.value {
            SettingValue::Empty => Vec::new(),
            SettingValue::Text(text) => vec![text],
            SettingValue::List(items) => items.iter().flat_map(Self::texts).collect(),
            SettingValue::Map(entries) => entries.values().flat_map(Self::texts).collect(),
        }
    }
}

fn merge_entry<K: std::hash::Hash + Eq>(
    entries: &mut IndexMap<K, Setting>,
    name: K,
    setting: Setting,
    key: &str,
) {
    match entries.get_mut(&name) {
        Some(earlier) => earlier.merge(setting, key),
        None => _ = entries.insert(name, setting),
    }
}

/// Splits a list item such as `LEVEL=debug` into its name and its value. A bare `LEVEL` has an empty value.
fn named_item(node: &Node) -> Option<(String, Setting)> {
    // Docker rejects `- LEVEL: debug`, but it is still an edit.
    if let Some(entry) = node.as_map().and_then(|it| it.entries.first()) {
        let value = match entry.node.as_text() {
            Some(text) => SettingValue::Text(text.to_owned()),
            None => SettingValue::Empty,
        };
        return Some((entry.key.text.clone(), Setting { value, span: node.span() }));
    }

    let text = node.as_text()?;
    let (name, value) = match text.split_once('=') {
        Some((name, value)) => (name, SettingValue::Text(value.to_owned())),
        None => (text, SettingValue::Empty),
    };
    Some((name.to_owned(), Setting { value, span: node.span() }))
}

fn joined(key: &str, name: &str) -> String {
    if key.is_empty() { name.to_owned() } else { format!("{key}.{name}") }
}

/// Whether the entries under a key are variables, labels or the like.
pub fn has_named_entries(key: &str) -> bool {
    NAMED_ENTRIES.contains(&key)
}

/// Whether a key holds a command.
pub fn is_command(key: &str) -> bool {
    COMMANDS.contains(&key)
}

/// Whether the values under a key, such as `deploy.replicas`, cannot be secret.
pub fn is_harmless(key: &str) -> bool {
    const HARMLESS: &str = "image ports expose restart container_name hostname depends_on user \
        working_dir env_file secrets configs cap_add cap_drop privileged read_only init tty \
        stdin_open network_mode mem_limit cpus shm_size ulimits stop_signal stop_grace_period \
        platform pull_policy profiles dns dns_search domainname links devices pid ipc isolation \
        oom_score_adj enable_ipv6 ipam ipv4_address tmpfs file name external driver attachable internal \
        deploy.replicas deploy.mode deploy.placement deploy.resources deploy.update_config \
        deploy.rollback_config deploy.restart_policy deploy.endpoint_mode healthcheck.interval \
        healthcheck.timeout healthcheck.retries healthcheck.start_period logging.driver";
    let is_under = |parent: &str| {
        key.strip_prefix(parent).is_some_and(|rest| rest.is_empty() || rest.starts_with('.'))
    };
    HARMLESS.split_whitespace().any(is_under)
}

/// Returns the edits between two versions of the setting at `key`, which is empty for a whole object.
///
/// Mappings are compared by key, and lists by their items regardless of order. A command is compared as a whole,
/// because the order of its words matters.
pub fn edits<'a>(
    key: &str,
    old: Option<&'a Setting>,
    new: Option<&'a Setting>,
) -> Vec<SettingEdit<'a>> {
    // A key without a value counts as absent.
    let [old, new] =
        [old, new].map(|version| version.filter(|setting| setting.value != SettingValue::Empty));
    let edit = |name, old, new| SettingEdit { key: key.to_owned(), name, old, new };
    if old == new {
        return Vec::new();
    }

    if let Some(names) = names_to_compare(key, old, new) {
        let mut entry_edits = Vec::new();
        for name in names {
            let [old, new] = [old, new].map(|it| it?.entries()?.get(name));
            // `deploy` has nested settings. In `environment`, the keys are names that the user has chosen.
            if !has_named_entries(key) {
                entry_edits.extend(edits(&joined(key, name), old, new));
            } else if old != new {
                entry_edits.push(edit(Some(name), old, new));
            }
        }
        return entry_edits;
    }

    match (items(old), items(new)) {
        (Some(before), Some(after)) if !is_command(key) => list_edits(key, before, after),
        _ => vec![edit(None, old, new)],
    }
}

/// Returns the items that only one version of the list at `key` has.
fn list_edits<'a>(key: &str, before: &'a [Setting], after: &'a [Setting]) -> Vec<SettingEdit<'a>> {
    let edit = |old, new| SettingEdit { key: key.to_owned(), name: None, old, new };
    let removed: Vec<_> = before.iter().filter(|it| !after.contains(it)).collect();
    let added: Vec<_> = after.iter().filter(|it| !before.contains(it)).collect();
    // If `80:80` goes and `8080:80` comes, that is shown as one edited item.
    if let ([old], [new]) = (&removed[..], &added[..]) {
        return vec![edit(Some(*old), Some(*new))];
    }
    let removed = removed.into_iter().map(|it| edit(Some(it), None));
    removed.chain(added.into_iter().map(|it| edit(None, Some(it)))).collect()
}

/// Returns the names of the entries in two versions of the mapping at `key`, so that each can be compared separately.
///
/// Returns `None` if the setting is not a mapping, or is better shown as one value. For example, a new `healthcheck`
/// with `test` and `interval` is one edit, but a new `environment` has one for each variable.
fn names_to_compare<'a>(
    key: &str,
    old: Option<&'a Setting>,
    new: Option<&'a Setting>,
) -> Option<Vec<&'a str>> {
    match (old, new) {
        (Some(old), Some(new)) => {
            let (old_entries, new_entries) = (old.entries()?, new.entries()?);
            let removed = old_entries.keys().filter(|it| !new_entries.contains_key(it.as_str()));
            Some(removed.chain(new_entries.keys()).map(String::as_str).collect())
        }
        (Some(added_or_removed), None) | (None, Some(added_or_removed)) => {
            let names: Vec<_> = added_or_removed.entries()?.keys().map(String::as_str).collect();
            // The empty key is a whole object, such as a service.
            let has_unrelated_keys = ["", "deploy", "deploy.placement"].contains(&key);
            let is_shown_by_entry =
                has_unrelated_keys || has_named_entries(key) || names.len() == 1;
            is_shown_by_entry.then_some(names)
        }
        (None, None) => None,
    }
}

/// Returns the items of a list. A missing list has none.
fn items(setting: Option<&Setting>) -> Option<&[Setting]> {
    match setting.map(|it| &it.value) {
        None => Some(&[]),
        Some(SettingValue::List(items)) => Some(items),
        Some(_) => None,
    }
}
