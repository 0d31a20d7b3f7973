//! Finds the key that a span of a stack belongs to, and the value there.

use std::borrow::Cow;

use rustc_hash::FxHashMap;
use swarm_plan_core::source::{SourceId, Sources, Span};
use swarm_plan_core::stack::{File, Stack};
use swarm_plan_core::yaml::{Node, Value};

use crate::behavior::subject::step;
use crate::rules::framework::identity::{IdentityPrivacy, MarkedText};

/// Finds the paths of spans in the files of one stack.
pub(crate) struct SpanPaths<'a> {
    files: &'a [File],
    texts: Texts<'a>,
    /// The sorted starts of the spans that will be asked for, if they are known.
    wanted: Option<Vec<usize>>,
    /// The services of each file that has been searched for one.
    services: FxHashMap<SourceId, FxHashMap<&'a str, (Span, &'a Node)>>,
    /// The outline of a whole file, or of one service in it.
    outlines: FxHashMap<(SourceId, Option<&'a str>), Outline<'a>>,
}

/// The files of a stack, and the sorted spans of the secrets in them.
struct Texts<'a> {
    sources: Option<&'a Sources>,
    secrets: Vec<Span>,
}

impl<'a> Texts<'a> {
    fn at(&self, span: Span) -> &'a str {
        self.sources.and_then(|it| it.get(span.source).text.get(span.range())).unwrap_or_default()
    }

    /// Returns the first secret that overlaps a span.
    fn secret_in(&self, span: Span) -> Option<Span> {
        let is_before = |it: &Span| (it.source, it.end()) <= (span.source, span.start());
        let first = self.secrets.get(self.secrets.partition_point(is_before)).copied();
        first.filter(|it| it.source == span.source && it.start() < span.end())
    }

    /// Returns the path for a span outside the stack files: that of a variable with the name that starts its line.
    fn path_of_line(&self, span: Span) -> u64 {
        let source = self.sources.map(|it| it.get(span.source));
        let line = source.map_or(span.range(), |it| it.line_range(it.line_of(span.start())));
        let line = Span::new(span.source, line.start, line.end);

        let name = self.at(line).split(['=', ':']).next().unwrap_or_default();
        self.step(step(0, "environment"), name.trim(), line)
    }

    /// Continues a path by a `name` that is written within `span`, unless it may be a secret.
    fn step(&self, path: u64, name: &str, span: Span) -> u64 {
        let end =
            || self.at(span).find(name).map_or(span.end(), |it| span.start() + it + name.len());
        let is_secret = self.secret_in(span).is_some_and(|it| it.start() < end());
        if is_secret { path } else { step(path, name) }
    }
}

impl<'a> SpanPaths<'a> {
    /// Prepares to look up the keys that lead to each of `spans`, such as `environment` and `DB_HOST`, in a `stack`
    /// that was loaded from `sources`.
    ///
    /// `spans` must have every span that will be looked up, because the rest of each file is not indexed.
    pub(crate) fn new(
        stack: &'a Stack,
        sources: &'a Sources,
        spans: impl Iterator<Item = Span>,
    ) -> Self {
        let mut wanted: Vec<_> = spans.map(Span::start).collect();
        wanted.sort_unstable();
        // Paths are saved as hashes, so they must leave out the secrets in the files. Both lists are sorted for binary
        // searches.
        let mut secrets: Vec<_> = stack.exposures.iter().map(|it| it.span).collect();
        secrets.sort_unstable();
        Self {
            texts: Texts { sources: Some(sources), secrets },
            wanted: Some(wanted),
            ..Self::without_texts(&stack.files)
        }
    }

    /// Takes files of which only [`Self::of`] is asked.
    pub(crate) fn without_texts(files: &'a [File]) -> Self {
        let texts = Texts { sources: None, secrets: Vec::new() };
        Self {
            files,
            texts,
            wanted: None,
            services: FxHashMap::default(),
            outlines: FxHashMap::default(),
        }
    }

    /// Returns the hash of the path of a span, or `None` if it is in no stack file.
    pub(crate) fn of(&mut self, span: Span) -> Option<u64> {
        let file = self.files.iter().find(|it| it.source == span.source)?;
        Some(self.part(file, span, None).map_or(0, |it| it.path))
    }

    /// Returns the two things from which the identity of a finding at `span` is built: the hash of its path, and the
    /// hashes of the text that it marks. With a `service`, the path starts at that service, if the span is in it.
    ///
    /// The path is the chain of keys that leads to the span, such as `environment` and `DB_PASSWORD`. Unlike a line
    /// number, it survives edits elsewhere in the file. Outside the stack files, as in an env file or the inventory,
    /// the name at the start of the line takes its place.
    pub(crate) fn locate(&mut self, span: Span, service: Option<&str>) -> (u64, MarkedText) {
        let written = self.texts.at(span).trim_matches(['"', '\'']);
        let file = self.files.iter().find(|it| it.source == span.source);
        let (path, marked) = if let Some(file) = file {
            let part = self.part(file, span, service);
            // A span that is in no key or value gets the empty path, 0, and no text.
            part.map_or_default(|it| (it.path, it.marked(span, &self.texts)))
        } else {
            // An env file can hold secrets, so `IdentityPrivacy::Value` keeps the hash of the text out of reports.
            let marked = MarkedText {
                text: step(0, written),
                privacy: IdentityPrivacy::Value,
                ..MarkedText::default()
            };
            (self.texts.path_of_line(span), marked)
        };
        if !self.texts.secret_in(span).is_some_and(|it| it.contains(span)) {
            return (path, marked);
        }

        // The span is in a secret, which is identified by its own text. Whitespace is left out, so that indenting a
        // private key of several lines doesn't make it a new leak.
        let text = written.split_whitespace().fold(0, step);
        (
            path,
            MarkedText {
                value: Some(text),
                text,
                privacy: IdentityPrivacy::Value,
                is_secret: true,
            },
        )
    }

    /// Returns the smallest key or value of a stack file that contains `span`, with the hash of the keys that lead to
    /// it. A mount, a port, a secret or a config in a list counts as one value.
    ///
    /// If the span is in `service`, that path starts at the service and leads through aliases, so that it stays the
    /// same if a value moves to an anchor. Otherwise, it starts at the root of the file.
    fn part(&mut self, file: &'a File, span: Span, service: Option<&str>) -> Option<Part<'a>> {
        let root = &file.document.root;
        let texts = &self.texts;
        let wanted = self.wanted.as_deref();
        let services = self.services.entry(span.source).or_insert_with(|| {
            let entries = file.tree().get("services").and_then(Node::as_map).into_iter();
            let entries = entries.flat_map(|it| &it.entries);
            entries.map(|it| (it.key.text.as_str(), (it.key.span, &it.node))).collect()
        });

        // An outline is an index of the keys and values below a node. Each one is built on first use.
        if let Some((name, (key, node))) = service.and_then(|it| services.get_key_value(it)) {
            let outline = self.outlines.entry((span.source, Some(name)));
            let part = outline
                .or_insert_with(|| Outline::of(span.source, node, Some(*key), texts, wanted))
                .part(span);
            if part.is_some() {
                return part;
            }
        }

        let outline = self.outlines.entry((span.source, None));
        outline.or_insert_with(|| Outline::of(span.source, root, None, texts, wanted)).part(span)
    }
}

/// The keys and values below a node, sorted by their start, the outer ones first.
struct Outline<'a>(Vec<Part<'a>>);

#[derive(Clone, Copy)]
struct Part<'a> {
    span: Span,
    path: u64,
    /// `None` for a key.
    node: Option<&'a Node>,
    kind: Kind,
    /// The index of the smallest part that contains it.
    outer: Option<u32>,
}

/// The kinds of values that are named and compared in a way of their own.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Kind {
    Image,
    Mount,
    Port,
    /// A secret or a config of a service.
    Reference,
    Constraint,
    Command,
    Other,
}

impl Kind {
    /// Returns the kind of the value of a key, or of its items.
    fn of(key: &str) -> Self {
        match key {
            "image" => Self::Image,
            "volumes" => Self::Mount,
            "ports" => Self::Port,
            "secrets" | "configs" => Self::Reference,
            "constraints" => Self::Constraint,
            "command" | "entrypoint" | "test" => Self::Command,
            _ => Self::Other,
        }
    }
}

/// The last step of the way to a key or a value.
#[derive(Clone, Copy)]
enum Step<'a> {
    Key(&'a str, Span),
    Item(&'a Node, Kind),
}

/// The ways to the parts of an outline. Few of them are needed, so each is hashed on first use.
struct Ways<'a>(Vec<Way<'a>>);

struct Way<'a> {
    /// The index of the way that it continues; `None` at the root.
    before: Option<usize>,
    step: Step<'a>,
    path: Option<u64>,
}

impl<'a> Ways<'a> {
    fn add(&mut self, before: Option<usize>, step: Step<'a>) -> usize {
        self.0.push(Way { before, step, path: None });
        self.0.len() - 1
    }

    /// Returns the hash of a path of keys and list items, such as `environment` and `DB_HOST`, and caches it.
    ///
    /// Each entry of `self` is the last step of a path, with the index of the step `before` it. `way` is the index of
    /// such an entry, or `None` for the empty path, whose hash is 0.
    fn path(&mut self, mut way: Option<usize>, texts: &Texts<'a>) -> u64 {
        // Go up to the nearest step whose hash is cached, and then hash the steps below it.
        let mut unhashed = Vec::new();
        while let Some(at) = way.filter(|it| self.0[*it].path.is_none()) {
            unhashed.push(at);
            way = self.0[at].before;
        }

        let known = way.and_then(|it| self.0[it].path).unwrap_or(0);
        unhashed.into_iter().rev().fold(known, |path, at| {
            let path = match self.0[at].step {
                Step::Key(name, span) => texts.step(path, name, span),
                // An item without a name, such as a word of a command, shares the path of its list.
                Step::Item(item, kind) => item_name(item, kind, texts)
                    .map_or(path, |it| texts.step(path, &it, item.span())),
            };
            *self.0[at].path.insert(path)
        })
    }
}

impl<'a> Outline<'a> {
    /// Lists the keys and values below `root`, each with its span and the hash of its path, such as `environment` and
    /// `DB_HOST`. A finding is identified by the path around its span, so it keeps its identity if lines move.
    ///
    /// `root` is a service, with `key` as the span of its name, or else the root of a file. `wanted` has the sorted
    /// start offsets of the spans that will be looked up, if known. Parts that contain none of them are left out, which
    /// saves hashing their paths. So are those that an alias brings in from outside the `file`.
    fn of(
        file: SourceId,
        root: &'a Node,
        key: Option<Span>,
        texts: &Texts<'a>,
        wanted: Option<&[usize]>,
    ) -> Self {
        let mut parts = Vec::new();
        let mut ways = Ways(Vec::new());
        let mut add = |ways: &mut Ways<'a>, way, span: Span, node, kind| {
            if span.source == file && wanted.is_none_or(|starts| has_start_in(starts, span)) {
                parts.push(Part { span, path: ways.path(way, texts), node, kind, outer: None });
            }
        };
        if let Some(span) = key {
            add(&mut ways, None, span, None, Kind::Other);
        }

        // `ways` stores each path as its last step and the index of its parent. A `way` is such an index, or `None` for
        // the root.
        let mut pending = vec![(root, Kind::Other, None)];
        while let Some((node, kind, way)) = pending.pop() {
            add(&mut ways, way, node.span(), Some(node), kind);
            match &node.value {
                // For a whole file, skip aliases (`via`), so that an anchor is listed once, where it is written.
                _ if key.is_none() && node.place.via.is_some() => {}
                Value::Map(map) => {
                    for entry in &map.entries {
                        let way = Some(ways.add(way, Step::Key(&entry.key.text, entry.key.span)));
                        add(&mut ways, way, entry.key.span, None, Kind::Other);
                        pending.push((&entry.node, Kind::of(&entry.key.text), way));
                    }
                }
                Value::List(items) => {
                    for item in items {
                        let way = Some(ways.add(way, Step::Item(item, kind)));
                        // Don't descend into a mount, a port, or a `Reference` to a secret or config, so that its long
                        // form has the same path as its short form.
                        if matches!(kind, Kind::Mount | Kind::Port | Kind::Reference) {
                            add(&mut ways, way, item.span(), Some(item), kind);
                        } else {
                            pending.push((item, kind, way));
                        }
                    }
                }
                _ => {}
            }
        }
        Self::nested(parts)
    }

    /// Sorts the parts, and links each to the smallest one around it.
    fn nested(mut parts: Vec<Part<'a>>) -> Self {
        parts.sort_by_key(|it| (it.span.start(), std::cmp::Reverse(it.span.end())));
        for at in 1..parts.len() {
            parts[at].outer = around(&parts, at - 1, parts[at].span).map(|it| it as u32);
        }
        Self(parts)
    }

    fn part(&self, span: Span) -> Option<Part<'a>> {
        let last = self.0.partition_point(|it| it.span.start() <= span.start()).checked_sub(1)?;
        around(&self.0, last, span).map(|at| self.0[at])
    }
}

/// Whether one of the sorted `starts` is in a span or at its end.
fn has_start_in(starts: &[usize], span: Span) -> bool {
    let next = starts.partition_point(|it| *it < span.start());
    starts.get(next).is_some_and(|it| *it <= span.end())
}

/// Returns the index of the part `from`, or of the nearest around it, that reaches the end of `span`.
fn around(parts: &[Part], from: usize, span: Span) -> Option<usize> {
    std::iter::successors(Some(from), |at| parts[*at].outer.map(|it| it as usize))
        .find(|at| span.end() <= parts[*at].span.end())
}

impl Part<'_> {
    /// Returns what a span within this part marks.
    fn marked(&self, span: Span, texts: &Texts) -> MarkedText {
        let Some(node) = self.node else { return MarkedText::default() };
        let written = texts.at(span).trim_matches(['"', '\'']);
        let text = if span == self.span { node.as_text().unwrap_or(written) } else { written };
        let value = self.value(node, text).map(|it| step(0, &it));
        let is_private = texts.secret_in(self.span).is_some() || texts.at(self.span).contains('$');
        MarkedText {
            value,
            text: value.unwrap_or_else(|| text.split_whitespace().fold(0, step)),
            privacy: if is_private { IdentityPrivacy::Value } else { IdentityPrivacy::None },
            is_secret: false,
        }
    }

    /// Returns the part of `node` whose change makes a finding a different one, which then counts as new. `marked` is
    /// the text at the finding's span. With `None`, the finding stays the same whatever the value is.
    ///
    /// For example, mounting `/root` instead of `/etc` is a new problem, so the result for a mount is its source. Tags,
    /// amounts and whole commands often change while their problem stays, so they don't count. `node.as_text()` is
    /// `None` for the long form of a mount or a port.
    fn value<'t>(&self, node: &'t Node, marked: &'t str) -> Option<Cow<'t, str>> {
        let value = match (self.kind, node.as_text()) {
            // `app` in `registry/app:1.2`.
            (Kind::Image, Some(image)) => image.rsplit('/').next()?.split([':', '@']).next()?,
            (Kind::Mount, Some(mount)) => {
                let (source, _) = mount.split_once(':')?;
                source.trim_end_matches('/')
            }
            (Kind::Mount, None) => node.get("source")?.as_text()?.trim_end_matches('/'),
            // The published port: `8080` in `8080:80`.
            (Kind::Port, Some(port)) => port.rsplit(':').nth(1)?,
            (Kind::Port, None) => return scalar(node.get("published")?),
            (Kind::Constraint, Some(text)) => return Some(text.replace(' ', "").into()),
            (Kind::Command | Kind::Other, Some(whole)) => {
                // For other texts, a single word counts, such as `debug` in `MODE=debug`. There is no value if the
                // finding marks several words, only the name `MODE`, or an amount such as `512M`.
                let (name, _) = whole.split_once('=').unwrap_or_default();
                let value = marked.rsplit('=').next()?;
                let is_word = !value.contains(char::is_whitespace) && value != name;
                let is_amount = value.starts_with(|it: char| it.is_ascii_digit());
                if !is_word || is_amount {
                    return None;
                }
                value.trim_start_matches("./")
            }
            _ => return None,
        };
        Some(value.into())
    }
}

/// Returns a text or a whole number as text.
fn scalar(node: &Node) -> Option<Cow<'_, str>> {
    match &node.value {
        Value::Int(number) => Some(number.to_string().into()),
        _ => node.as_text().map(Cow::Borrowed),
    }
}

/// Returns the name that identifies an item of a list, so that a finding about it survives a reordering of the list.
///
/// The usual ways to write an item give the same name: `MODE=debug` is named like the key `MODE` of a mapping, and a
/// port or a mount by its target in the short and the long form. The words of a command have no names.
fn item_name<'a>(item: &'a Node, kind: Kind, texts: &Texts<'a>) -> Option<Cow<'a, str>> {
    // Use the text with its `${VARIABLE}`, because the value can be secret, and differs between machines. The result is
    // `None` for a literal number, and for a mapping, which is the long form of an item.
    let written = |node: &'a Node| {
        let source = || texts.at(node.span()).trim_matches(['"', '\'']);
        if node.place.is_interpolated() { Some(source()) } else { node.as_text() }
    };
    let is_path = |it: &&str| it.starts_with('/');

    let name = match (kind, written(item)) {
        (Kind::Command, _) => None,
        // `80` in `8080:80/tcp`.
        (Kind::Port, Some(port)) => port.rsplit(':').next()?.split('/').next(),
        (Kind::Port, None) => {
            // The item is the long form, or a bare number.
            let target = item.get("target").unwrap_or(item);
            return written(target).map(Cow::Borrowed).or_else(|| scalar(target));
        }
        // `/data` in `files:/data:ro`, or all of an anonymous volume.
        (Kind::Mount, Some(mount)) => mount.split(':').skip(1).find(is_path).or(Some(mount)),
        // `MODE` in `MODE=debug`, or `node.role` in `node.role != manager`.
        (_, Some(text)) => text.split(['=', '!']).next().map(str::trim),
        (Kind::Mount, None) => written(item.get("target")?),
        // The long form of a config or a secret.
        (_, None) => written(item.get("source")?),
    };
    name.map(Cow::Borrowed)
}
