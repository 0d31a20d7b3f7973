//! Reads one of Traefik's files, in YAML or TOML, into a tree.

use std::borrow::Cow;
use std::collections::BTreeSet;
use std::ops::Range;
use std::sync::Arc;

use swarm_plan_core::source::{SourceId, ValueLocation};
use swarm_plan_core::yaml;
use toml::de::{DeTable, DeValue};

use crate::behavior::calls::config::traefik::tree::{
    MAX_DEPTH, TraefikFileRange, TraefikLocation, TraefikNode, TraefikOrigin, TraefikValue,
};

/// Stands for a text that a template or a conversion decides.
const UNKNOWN: &str = "${…}";

/// The sections of a file that Traefik certainly reads.
const SECTIONS: [&str; 5] = ["entryPoints", "http", "tcp", "tls", "udp"];

/// As much of a file as could be read.
#[derive(Default)]
pub(crate) struct ParsedTraefikFile {
    pub tree: TraefikNode,
    /// The byte offset of the first syntax error.
    pub error: Option<usize>,
    /// Whether that error is only a limit of our parser.
    pub is_beyond_limits: bool,
    /// The first key that a section of YAML has twice, with the byte offset of the repetition.
    pub duplicate: Option<(String, usize)>,
    /// The byte offset of the first item of a list that has no value, in a section that Traefik reads.
    pub empty_item: Option<usize>,
    /// The byte offset of the first date without quotes in such a section.
    pub date: Option<usize>,
}

/// Where a file comes from, and how it is read.
#[derive(Clone, Copy, Default)]
pub(crate) struct TraefikFileSource<'a> {
    /// The absolute path in the repository.
    pub path: &'a str,
    /// Where a service mounts it.
    pub place: ValueLocation,
    pub is_toml: bool,
    /// Whether something replaces `{{ … }}` before the file is parsed.
    pub is_template: bool,
    /// Whether Traefik gets the file as it is written.
    pub is_final: bool,
}

struct Reader<'a> {
    content: &'a str,
    source: TraefikFileSource<'a>,
    path: Arc<str>,
    /// The offsets of the line breaks.
    breaks: Vec<usize>,
}

/// Parses one of Traefik's YAML or TOML files into a tree. Also records where it has mistakes for which Traefik would
/// refuse it, such as a repeated key or a date without quotes.
pub(crate) fn parse(content: &str, source: TraefikFileSource) -> ParsedTraefikFile {
    // Lines are counted by `\n`, unless the file only has the `\r` of classic Mac OS.
    let line_break = if content.contains('\n') { b'\n' } else { b'\r' };
    let breaks = memchr::memchr_iter(line_break, content.as_bytes()).collect();
    let reader = Reader { content, source, path: source.path.into(), breaks };
    // The `{{ … }}` of a template can break the syntax, so they are overwritten first.
    let text = if source.is_template { without_actions(content) } else { content.into() };
    if source.is_toml {
        return reader.parse_toml(&text);
    }

    let document = yaml::parse(SourceId::default(), &text);
    let error = document.errors.first();
    // An empty item or a date only counts in the sections that Traefik certainly reads.
    let find = |is_wanted| {
        SECTIONS.iter().find_map(|it| first_in_yaml(document.root.get(it)?, is_wanted, 0))
    };
    ParsedTraefikFile {
        tree: reader.yaml(&document.root, 0),
        error: error.map(|it| it.span.start()),
        // Go's YAML parser, which Traefik uses too, starts its errors with `yaml:`. Any other error is taken for a
        // limit of our parser.
        is_beyond_limits: error.is_some_and(|it| !it.docker.starts_with("yaml:")),
        duplicate: document.duplicates.first().map(|it| (it.key.clone(), it.again.start())),
        empty_item: find(empty_item),
        date: find(date),
    }
}

/// Returns the first byte offset that `find` gives for a node, or for one below it.
fn first_in_yaml(
    node: &yaml::Node,
    find: fn(&yaml::Node) -> Option<usize>,
    depth: usize,
) -> Option<usize> {
    let below = |it| first_in_yaml(it, find, depth + 1);
    find(node).or_else(|| match &node.value {
        yaml::Value::Map(map) if depth < MAX_DEPTH => {
            map.entries.iter().map(|it| &it.node).find_map(below)
        }
        yaml::Value::List(items) if depth < MAX_DEPTH => items.iter().find_map(below),
        _ => None,
    })
}

fn empty_item(node: &yaml::Node) -> Option<usize> {
    let yaml::Value::List(items) = &node.value else { return None };
    items.iter().find(|it| matches!(it.value, yaml::Value::Null)).map(|it| it.span().start())
}

fn date(node: &yaml::Node) -> Option<usize> {
    matches!(node.value, yaml::Value::Timestamp(_)).then(|| node.span().start())
}

fn date_in_toml(value: &toml::Spanned<DeValue>, depth: usize) -> Option<usize> {
    let below = |it| date_in_toml(it, depth + 1);
    match value.get_ref() {
        DeValue::Datetime(_) => Some(value.span().start),
        DeValue::Table(table) if depth < MAX_DEPTH => table.values().find_map(below),
        DeValue::Array(items) if depth < MAX_DEPTH => items.iter().find_map(below),
        _ => None,
    }
}

/// Splits TOML before each header of a table.
fn tables(text: &str) -> Vec<&str> {
    let line_starts = text.match_indices('\n').map(|(at, _)| at + 1);
    let headers =
        line_starts.filter(|at| text[*at..].trim_start_matches([' ', '\t']).starts_with('['));
    let bounds: Vec<_> = [0].into_iter().chain(headers).chain([text.len()]).collect();
    bounds.windows(2).map(|it| &text[it[0]..it[1]]).collect()
}

/// Whether the only mistake in a TOML `text` is that it fills a table in two ways, with a header such as
/// `[http.routers]` and with dotted keys such as `routers.web.rule` under `[http]`. Our parser refuses that, but
/// Traefik's accepts it.
///
/// So each part from one header to the next must parse alone. Outside lists of tables, no header or value may occur
/// twice.
fn only_reopens_tables(text: &str) -> bool {
    let mut headers = BTreeSet::new();
    let mut values = BTreeSet::new();
    for part in tables(text) {
        let Ok(table) = DeTable::parse(part) else { return false };
        // Each item of a list of tables has keys of its own.
        if part.trim_start().starts_with("[[") {
            continue;
        }

        // Spaces and double quotes don't make another header: `[ "http" ]` repeats `[http]`.
        let header = part.trim_start().strip_prefix('[').and_then(|it| it.split(']').next());
        let is_repeated = header.is_some_and(|it| !headers.insert(it.replace([' ', '"'], "")));
        if is_repeated || !add_values(table.get_ref(), "", part, &mut values) {
            return false;
        }
    }
    true
}

/// Adds the paths of the values below a table that was parsed from `text`. Returns false if one is already taken.
fn add_values(table: &DeTable, path: &str, text: &str, values: &mut BTreeSet<String>) -> bool {
    table.iter().all(|(key, value)| {
        let path = format!("{path}\n{}", key.get_ref());
        let is_inline = text.get(value.span()).is_some_and(|it| it.starts_with('{'));
        match value.get_ref() {
            DeValue::Table(inner) if !is_inline => {
                !values.contains(&path) && add_values(inner, &path, text, values)
            }
            _ => values.insert(path),
        }
    })
}

/// Whether a line has only actions of a template, which can add or remove keys.
pub(crate) fn is_action(line: &str) -> bool {
    line.trim().starts_with("{{") && line.trim().ends_with("}}")
}

/// Overwrites the one-line actions of a Go template, such as `{{ env "HOST" }}`, so that the rest can be parsed as YAML
/// or TOML. The text keeps its length, so offsets stay valid for the original.
fn without_actions(content: &str) -> Cow<'_, str> {
    if !content.contains("{{") {
        return content.into();
    }

    let mut text = String::with_capacity(content.len());
    for mut line in content.split_inclusive(['\n', '\r']) {
        // A line such as `{{ end }}` becomes blank. Within a key or a value, letters keep the line valid.
        let filler = if is_action(line) { " " } else { "x" };
        while let Some((before, after)) = line.split_once("{{")
            && let Some((action, rest)) = after.split_once("}}")
        {
            text.extend([before, &filler.repeat(action.len() + "{{}}".len())]);
            line = rest;
        }
        text.push_str(line);
    }
    text.into()
}

impl Reader<'_> {
    fn parse_toml(&self, text: &str) -> ParsedTraefikFile {
        let (table, errors) = DeTable::parse_recoverable(text);
        let table = table.into_inner();
        let error = errors.first().map(|error| error.span().map_or(0, |span| span.start));

        ParsedTraefikFile {
            date: SECTIONS.iter().find_map(|it| date_in_toml(table.get(*it)?, 0)),
            tree: self.toml(&DeValue::Table(table), 0..0, 0),
            error,
            is_beyond_limits: error.is_some() && only_reopens_tables(text),
            ..ParsedTraefikFile::default()
        }
    }

    fn location(&self, range: Range<usize>) -> TraefikLocation {
        let line = self.breaks.partition_point(|it| *it < range.start) + 1;
        let part = TraefikFileRange {
            path: Arc::clone(&self.path),
            line,
            range,
            is_final: self.source.is_final,
        };
        TraefikLocation { place: self.source.place, origin: TraefikOrigin::File(part) }
    }

    /// Returns a text that was parsed from `range`, unless a template is written there.
    fn known<'t>(&self, text: &'t str, range: &Range<usize>) -> &'t str {
        if self.source.is_template
            && self.content.get(range.clone()).is_some_and(|it| it.contains("{{"))
        {
            UNKNOWN
        } else {
            text
        }
    }

    fn named(&self, name: &str, range: Range<usize>, node: TraefikNode) -> TraefikNode {
        TraefikNode {
            name: self.known(name, &range).to_owned(),
            name_at: self.location(range),
            ..node
        }
    }

    /// Converts a YAML value at this `depth` into the tree that all forms of Traefik's settings share, in which scalars
    /// are text. Floats, dates and anything deeper than `MAX_DEPTH` count as unknown.
    fn yaml(&self, source: &yaml::Node, depth: usize) -> TraefikNode {
        let range = source.span().range();
        let mut node =
            TraefikNode { value_at: self.location(range.clone()), ..TraefikNode::default() };
        match &source.value {
            yaml::Value::Map(map) if depth < MAX_DEPTH => {
                for yaml::Entry { key, node: value } in &map.entries {
                    let value = self.yaml(value, depth + 1);
                    node.children.push(self.named(&key.text, key.span.range(), value));
                }
            }
            yaml::Value::List(items) if depth < MAX_DEPTH => {
                set_items(&mut node, items.iter().map(|it| self.yaml(it, depth + 1)).collect());
            }
            yaml::Value::Null => node.value = TraefikValue::Null,
            yaml::Value::Bool(it) => node.value = TraefikValue::Text(it.to_string()),
            yaml::Value::Int(it) => node.value = TraefikValue::Text(it.to_string()),
            yaml::Value::Text(it) => node.value = TraefikValue::of(self.known(it, &range)),
            _ => node.value = TraefikValue::of(UNKNOWN),
        }
        node
    }

    /// Converts the TOML value at the byte `range` into the tree that all forms of Traefik's settings share, in which
    /// scalars are text. Floats, dates, non-decimal integers and anything deeper than `MAX_DEPTH` count as unknown.
    fn toml(&self, source: &DeValue, range: Range<usize>, depth: usize) -> TraefikNode {
        let mut node = TraefikNode::default();
        match source {
            DeValue::Table(table) if depth < MAX_DEPTH => {
                for (key, value) in table {
                    let value = self.toml(value.get_ref(), value.span(), depth + 1);
                    node.children.push(self.named(key.get_ref(), key.span(), value));
                }
            }
            DeValue::Array(items) if depth < MAX_DEPTH => {
                let items = items.iter().map(|it| self.toml(it.get_ref(), it.span(), depth + 1));
                set_items(&mut node, items.collect());
            }
            DeValue::Boolean(it) => node.value = TraefikValue::Text(it.to_string()),
            // The digits of a number such as `0x50` aren't its decimal value.
            DeValue::Integer(it) if it.radix() == 10 => node.value = TraefikValue::of(it.as_str()),
            DeValue::String(it) => node.value = TraefikValue::of(self.known(it, &range)),
            _ => node.value = TraefikValue::of(UNKNOWN),
        }
        TraefikNode { value_at: self.location(range), ..node }
    }
}

/// Stores the `items` of a list in its `node`. Scalars, as in `entryPoints: [web, websecure]`, become its value. If an
/// item is a section, all become children named `[0]`, `[1]` and so on, as in Traefik's labels.
fn set_items(node: &mut TraefikNode, items: Vec<TraefikNode>) {
    // A section has the value `None`, and an empty item has `Null`.
    if items.iter().all(|it| it.value != TraefikValue::None) {
        let texts = items.iter().filter(|it| it.value != TraefikValue::Null);
        node.item_lines =
            texts.clone().filter_map(|it| it.value_at.file()).map(|it| it.line).collect();
        node.value = TraefikValue::List(texts.map(|it| it.written().to_owned()).collect());
    } else {
        let named = |(at, it): (usize, TraefikNode)| TraefikNode {
            name: format!("[{at}]"),
            name_at: it.value_at.clone(),
            ..it
        };
        node.children = items.into_iter().enumerate().map(named).collect();
    }
}
