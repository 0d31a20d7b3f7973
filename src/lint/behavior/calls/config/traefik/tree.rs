//! The tree into which Traefik reads labels, flags, variables and files alike.

use std::ops::Range;
use std::sync::Arc;

use swarm_plan_core::image::traefik::{TraefikKey, TraefikKeyType, TraefikValueKind};
use swarm_plan_core::limit::Limit;
use swarm_plan_core::source::ValueLocation;
use swarm_plan_core::value::duration;

/// The number of levels that are read. No key of Traefik is nearly as deep.
pub(crate) const MAX_DEPTH: usize = 24;

/// The number of labels, flags or variables of one service that are read.
pub(crate) const MAX_SETTINGS: usize = Limit::TraefikSettings.most();

/// Where a key or a value is written.
#[derive(Clone, Debug, Default)]
pub struct TraefikLocation {
    /// The place in the stack file. For a file, that of its config or mount.
    pub place: ValueLocation,
    pub origin: TraefikOrigin,
}

/// The kind of text that has a key or a value.
#[derive(Clone, Debug, Default)]
pub enum TraefikOrigin {
    #[default]
    Whole,
    /// A word in the name of a label, at this byte offset.
    Label(usize),
    /// This word of a command.
    Flag(Arc<str>),
    File(TraefikFileRange),
}

/// A piece of one of Traefik's files.
#[derive(Clone, Debug)]
pub struct TraefikFileRange {
    /// The absolute path in the repository.
    pub path: Arc<str>,
    /// Starts at 1.
    pub line: usize,
    /// In bytes.
    pub range: Range<usize>,
    /// Whether Traefik gets the file as it is written, so that `${NAME}` in it is only text.
    pub is_final: bool,
}

impl TraefikFileRange {
    /// Returns the name of the file, without its directory.
    pub fn name(&self) -> &str {
        self.path.rsplit(['/', '\\']).next().unwrap_or_default()
    }
}

impl TraefikLocation {
    pub fn at(place: ValueLocation) -> Self {
        Self { place, origin: TraefikOrigin::Whole }
    }

    pub fn file(&self) -> Option<&TraefikFileRange> {
        if let TraefikOrigin::File(part) = &self.origin { Some(part) } else { None }
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum TraefikValue {
    /// The key only has other keys, or is `{}`.
    #[default]
    None,
    /// Nothing follows the key in a file.
    Null,
    Text(String),
    /// A list in a file.
    List(Vec<String>),
    /// A text with `${NAME}` for each part that is not known.
    Unknown(String),
}

impl TraefikValue {
    pub fn of(text: &str) -> Self {
        if has_unknown_part(text) {
            Self::Unknown(text.to_owned())
        } else {
            Self::Text(text.to_owned())
        }
    }
}

/// Whether a text has `${NAME}`. `${1}` is a group of a regular expression.
pub(crate) fn has_unknown_part(text: &str) -> bool {
    text.contains('$')
        && text
            .split("${")
            .skip(1)
            .any(|rest| !rest.starts_with(|character: char| character.is_ascii_digit()))
}

/// Whether two names are equal for some values of their unknown parts.
pub(crate) fn may_be_equal(one: &str, other: &str) -> bool {
    /// Returns the known start and end of a name that has unknown parts.
    fn ends(name: &str) -> Option<(&str, &str)> {
        let (start, _) = name.split_once("${")?;
        let (_, end) = name.rsplit_once('}')?;
        Some((start, end))
    }

    match (ends(one), ends(other)) {
        (None, None) => one == other,
        (Some((start, end)), None) => other.starts_with(start) && other.ends_with(end),
        (None, Some((start, end))) => one.starts_with(start) && one.ends_with(end),
        (Some((start, end)), Some((other_start, other_end))) => {
            (start.starts_with(other_start) || other_start.starts_with(start))
                && (end.ends_with(other_end) || other_end.ends_with(end))
        }
    }
}

/// Parses a boolean as Go does.
pub(crate) fn boolean(text: &str) -> Option<bool> {
    match text {
        "true" | "True" | "TRUE" | "1" | "t" | "T" => Some(true),
        "false" | "False" | "FALSE" | "0" | "f" | "F" => Some(false),
        _ => None,
    }
}

/// Parses a duration, in nanoseconds. A bare number is in seconds.
pub(crate) fn nanoseconds(text: &str) -> Option<i64> {
    let seconds = text.parse::<i64>().ok().map(|it| it.saturating_mul(1_000_000_000));
    seconds.or_else(|| duration::read(text).ok())
}

/// A key with its value, or with the keys below it.
#[derive(Clone, Debug, Default)]
pub struct TraefikNode {
    /// As written. An item of a list of sections is called `[0]`.
    pub name: String,
    pub value: TraefikValue,
    pub children: Vec<TraefikNode>,
    /// The first mention of the key.
    pub name_at: TraefikLocation,
    pub value_at: TraefikLocation,
    /// The line of each item, if the value is a list in a file.
    pub item_lines: Vec<usize>,
    /// Its row in the table, once it is decoded.
    pub key: Option<&'static TraefikKey>,
}

impl TraefikNode {
    /// Returns the node at a path such as `http.routers.web.rule`, and adds the nodes that are missing. `at` is where
    /// the path is written.
    pub fn insert(&mut self, path: &str, at: &TraefikLocation) -> &mut Self {
        let mut node = self;
        let mut offset = 0;
        for word in path.splitn(MAX_DEPTH, '.') {
            let mut at = at.clone();
            // In a label, each node points at its own word, so that a fix for a typo can replace just that.
            if let TraefikOrigin::Label(start) = &mut at.origin {
                *start += offset;
            }
            offset += word.len() + 1;

            // `domains[0]` is the item `[0]` below the key `domains`.
            node = match word.find('[') {
                Some(index @ 1..) if word.ends_with(']') => {
                    node.entry(&word[..index], at.clone()).entry(&word[index..], at)
                }
                _ => node.entry(word, at),
            };
        }
        node
    }

    /// Returns the child with this `name` in any letter case, and adds it if it is missing. `name_at` is where the name
    /// is written.
    fn entry(&mut self, name: &str, name_at: TraefikLocation) -> &mut Self {
        let known = self.children.iter().rposition(|it| it.is(name));
        let index = known.unwrap_or_else(|| {
            let value_at = name_at.clone();
            // Most keys have one child, and a first push would make room for four.
            if self.children.is_empty() {
                self.children.reserve_exact(1);
            }
            self.children.push(Self {
                name: name.to_owned(),
                name_at,
                value_at,
                ..Self::default()
            });
            self.children.len() - 1
        });

        let child = &mut self.children[index];
        // Of two spellings such as `Web` and `web`, Traefik keeps the one that sorts first.
        if name < child.name.as_str() {
            name.clone_into(&mut child.name);
        }
        child
    }

    /// Whether it has this name, in any letter case.
    pub fn is(&self, name: &str) -> bool {
        self.name.eq_ignore_ascii_case(name)
    }

    pub fn child(&self, name: &str) -> Option<&Self> {
        self.children.iter().find(|it| it.is(name))
    }

    /// Returns the node at a path with dots.
    pub fn get(&self, path: &str) -> Option<&Self> {
        path.split('.').try_fold(self, Self::child)
    }

    pub fn has(&self, path: &str) -> bool {
        self.get(path).is_some()
    }

    /// Returns the keys of the section at a path.
    pub fn below(&self, path: &str) -> &[Self] {
        self.get(path).map_or(&[], |it| &it.children)
    }

    /// Like [`Self::get`], for a key whose value is not empty.
    pub(crate) fn get_non_empty(&self, path: &str) -> Option<&Self> {
        self.get(path).filter(|it| it.is_unknown() || !it.items().is_empty())
    }

    /// Returns the value, if it is one known text.
    pub fn text(&self) -> Option<&str> {
        if let TraefikValue::Text(text) = &self.value { Some(text) } else { None }
    }

    /// Like [`Self::text`], with the unknown parts.
    pub fn written(&self) -> &str {
        if let TraefikValue::Text(text) | TraefikValue::Unknown(text) = &self.value {
            text
        } else {
            ""
        }
    }

    pub fn text_at(&self, path: &str) -> Option<&str> {
        self.get(path)?.text()
    }

    /// Returns the boolean at a path, or `default` if there is no such key. `None` if it is unknown or invalid.
    pub(crate) fn boolean_at(&self, path: &str, default: bool) -> Option<bool> {
        self.get(path).map_or(Some(default), |it| boolean(it.text()?))
    }

    /// Returns the duration at a path in milliseconds, or `default` if there is no such key. `None` if it is
    /// unknown or invalid.
    pub(crate) fn millis_at(&self, path: &str, default: u64) -> Option<u64> {
        let Some(node) = self.get(path) else { return Some(default) };
        u64::try_from(nanoseconds(node.text()?)? / 1_000_000).ok()
    }

    pub fn is_unknown(&self) -> bool {
        matches!(self.value, TraefikValue::Unknown(_))
    }

    pub fn meaning(&self) -> Option<TraefikValueKind> {
        self.key?.meaning
    }

    /// Returns the items of a list, or else the value unless it is empty. They can have unknown parts.
    pub fn items(&self) -> Vec<&str> {
        match (&self.value, self.written()) {
            (TraefikValue::List(items), _) => items.iter().map(String::as_str).collect(),
            (_, "") => Vec::new(),
            (_, text) if self.key.is_some_and(|it| it.kind == TraefikKeyType::List) => {
                text.split(',').map(str::trim).collect()
            }
            (_, text) => vec![text],
        }
    }

    /// Returns this node and all below it, the upper ones first.
    pub fn all(&self) -> Vec<&Self> {
        let mut all = vec![self];
        let mut next = 0;
        while let Some(&node) = all.get(next) {
            all.extend(&node.children);
            next += 1;
        }
        all
    }

    /// Returns the nodes below this one, each with its path in lowercase.
    pub fn paths(&self) -> Vec<(String, &Self)> {
        let mut all = Vec::new();
        self.add_paths("", &mut all);
        all
    }

    fn add_paths<'a>(&'a self, prefix: &str, all: &mut Vec<(String, &'a Self)>) {
        for child in &self.children {
            let path = format!("{prefix}{}", child.name.to_ascii_lowercase());
            let prefix = format!("{path}.");
            all.push((path, child));
            child.add_paths(&prefix, all);
        }
    }
}
