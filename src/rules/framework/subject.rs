//! What a finding is about. The subject does not change if lines move, a value changes, or a list gets another item.

use std::borrow::Cow;
use std::collections::BTreeSet;
use std::hash::{Hash, Hasher};

use rustc_hash::{FxHashMap, FxHasher};
use swarm_plan_core::source::{SourceId, Sources, Span};
use swarm_plan_core::stack::File;
use swarm_plan_core::yaml::{Node, Value};

/// The thing that a finding is about. Texts from the files are hashed, because they can be secret.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Subject {
    /// A key of a service, or of the stack. `path` is a hash of the keys and the names of list items that lead to it.
    Key { service: Option<String>, path: u64 },
    /// Something that several keys can name, such as a variable or a file. Holds a hash of its name.
    Named(u64),
    /// Something that several stacks claim, such as a port. Each of them has the same subject.
    Shared { claim: String, stacks: BTreeSet<String> },
}

impl Subject {
    /// Returns the subject of something that several keys can name.
    pub(crate) fn named(name: &str) -> Self {
        Self::Named(step(0, name))
    }

    /// Returns the subject of a conflict between stacks. `claim` tells it from their other conflicts of the rule.
    pub(crate) fn shared<'a>(claim: String, stacks: impl IntoIterator<Item = &'a str>) -> Self {
        Self::Shared { claim, stacks: stacks.into_iter().map(str::to_owned).collect() }
    }

    /// Returns the subject without the stacks of a conflict.
    pub(crate) fn without_stacks(&self) -> Self {
        match self {
            Self::Shared { claim, .. } => Self::shared(claim.clone(), []),
            other => other.clone(),
        }
    }
}

/// Returns the hash of a path that is continued by `name`.
pub(crate) fn step(path: u64, name: &str) -> u64 {
    let mut hasher = FxHasher::default();
    (path, name).hash(&mut hasher);
    hasher.finish()
}

/// Finds the paths of spans in the files of one stack.
pub(crate) struct Paths<'a> {
    files: &'a [File],
    /// The services of each file that has been searched for one.
    services: FxHashMap<SourceId, FxHashMap<&'a str, (Span, &'a Node)>>,
    /// The outline of a whole file, or of one service in it.
    outlines: FxHashMap<(SourceId, Option<&'a str>), Outline>,
}

impl<'a> Paths<'a> {
    pub(crate) fn new(files: &'a [File]) -> Self {
        Self { files, services: FxHashMap::default(), outlines: FxHashMap::default() }
    }

    /// Returns the hash of the path of a span in a stack file. Within `service`, the path starts at the service and
    /// leads through aliases, so that it stays the same if a value moves to an anchor.
    pub(crate) fn of(&mut self, span: Span, service: Option<&str>) -> Option<u64> {
        let root = &self.files.iter().find(|it| it.source == span.source)?.document.root;
        let services = self.services.entry(span.source).or_insert_with(|| {
            let entries = root.get("services").and_then(Node::as_map).into_iter();
            let entries = entries.flat_map(|it| &it.entries);
            entries.map(|it| (it.key.text.as_str(), (it.key.span, &it.node))).collect()
        });
        if let Some((name, (key, node))) = service.and_then(|it| services.get_key_value(it)) {
            let outline = self.outlines.entry((span.source, Some(name)));
            let path = outline.or_insert_with(|| Outline::of(node, Some(*key))).path(span);
            if path.is_some() {
                return path;
            }
        }
        let outline = self.outlines.entry((span.source, None));
        Some(outline.or_insert_with(|| Outline::of(root, None)).path(span).unwrap_or_default())
    }

    /// Returns the subject of a finding about a span. Outside the stack files, as in an env file or the inventory,
    /// the name at the start of the line takes the place of the path.
    pub(crate) fn subject(
        &mut self,
        span: Span,
        service: Option<&str>,
        sources: &Sources,
    ) -> Subject {
        let path = self.of(span, service).unwrap_or_else(|| {
            let source = sources.get(span.source);
            let line = &source.text[source.line_range(source.line_of(span.start()))];
            let name = line.split(['=', ':']).next().unwrap_or_default();
            step(step(0, "environment"), name.trim())
        });
        Subject::Key { service: service.map(str::to_owned), path }
    }
}

/// The keys and values below a node, sorted by their start, the outer ones first.
struct Outline(Vec<Part>);

struct Part {
    span: Span,
    path: u64,
    /// The index of the smallest part that contains it.
    outer: Option<usize>,
}

impl Outline {
    /// Takes a service with its `key`, or the root of a file.
    fn of(root: &Node, key: Option<Span>) -> Self {
        let mut parts: Vec<Part> =
            key.map(|span| Part { span, path: 0, outer: None }).into_iter().collect();
        let mut open = vec![(root, "", 0)];
        while let Some((node, name, path)) = open.pop() {
            parts.push(Part { span: node.span(), path, outer: None });
            match &node.value {
                // The outline of the file has each anchor once, where it is written.
                _ if key.is_none() && node.place.via.is_some() => {}
                Value::Map(map) => {
                    for entry in &map.entries {
                        let path = step(path, &entry.key.text);
                        parts.push(Part { span: entry.key.span, path, outer: None });
                        open.push((&entry.node, &entry.key.text, path));
                    }
                }
                // The long form of such an item has the subject of the short one.
                Value::List(items)
                    if ["volumes", "ports", "secrets", "configs"].contains(&name) =>
                {
                    parts.extend(items.iter().map(|item| {
                        let path = item_name(item, name).map_or(path, |it| step(path, &it));
                        Part { span: item.span(), path, outer: None }
                    }));
                }
                Value::List(items) => open.extend(items.iter().map(|item| {
                    (item, "", item_name(item, name).map_or(path, |it| step(path, &it)))
                })),
                _ => {}
            }
        }
        parts.sort_by_key(|it| (it.span.start(), std::cmp::Reverse(it.span.end())));
        for at in 1..parts.len() {
            parts[at].outer = around(&parts, at - 1, parts[at].span);
        }
        Self(parts)
    }

    fn path(&self, span: Span) -> Option<u64> {
        let last = self.0.partition_point(|it| it.span.start() <= span.start()).checked_sub(1)?;
        around(&self.0, last, span).map(|at| self.0[at].path)
    }
}

/// Returns the index of the part `from`, or of the nearest around it, that reaches the end of `span`.
fn around(parts: &[Part], from: usize, span: Span) -> Option<usize> {
    std::iter::successors(Some(from), |at| parts[*at].outer)
        .find(|at| span.end() <= parts[*at].span.end())
}

/// Returns the name of an item in the list with this key. It is the key that the item would have in a mapping, so
/// that both ways to write it agree. The words of a command have no names.
fn item_name<'a>(item: &'a Node, list: &str) -> Option<Cow<'a, str>> {
    let is_path = |it: &&str| it.starts_with('/');
    let name = match (list, item.as_text()) {
        ("command" | "entrypoint" | "test", _) => None,
        ("ports", Some(port)) => port.rsplit(':').next()?.split('/').next(),
        ("ports", None) => match &item.get("target").unwrap_or(item).value {
            Value::Int(number) => return Some(number.to_string().into()),
            _ => item.get("target")?.as_text(),
        },
        ("volumes", Some(mount)) => mount.split(':').skip(1).find(is_path).or(Some(mount)),
        (_, Some(text)) => text.split(['=', '!']).next().map(str::trim),
        ("volumes", None) => item.get("target")?.as_text(),
        (_, None) => item.get("source")?.as_text(),
    };
    name.map(Cow::Borrowed)
}
