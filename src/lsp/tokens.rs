//! Semantic tokens for syntax inside values: variables, template placeholders, constraints and
//! durations.

use std::ops::Range;

use gen_lsp_types::{SemanticTokensDeltaParams, SemanticTokensParams, SemanticTokensRangeParams};
use serde_json::{Value, json};
use swarm_plan_core::source::SourceMapping;
use swarm_plan_core::stack::keys::{self, NEWEST, Shape};
use swarm_plan_core::value::{constraint, duration, interpolation, template};
use swarm_plan_core::yaml::{Node, Value as Yaml};

use crate::lsp::complete::matches;
use crate::lsp::convert::{ColumnEncoding, path_of};
use crate::lsp::files::OpenDocument;
use crate::lsp::server::Server;
use crate::lsp::trees::ParsedStackFile;

/// The token legend, which uses the protocol's standard token types.
pub(super) const KINDS: &[&str] =
    &["variable", "operator", "property", "number", "macro", "string"];

/// Stands for any item of a list in a path of keys.
const LIST_ITEM: &str = "0";

/// A token type. The discriminant is its index in [`KINDS`].
#[derive(Clone, Copy)]
enum Kind {
    Variable,
    Operator,
    Property,
    Number,
    Macro,
    Text,
}

/// A byte range within one line, and its token type.
type Token = (Range<usize>, Kind);

/// The tokens that were last sent for a file, kept to compute deltas.
#[derive(Clone, Debug, Default)]
pub(super) struct SentTokens {
    id: u64,
    data: Vec<u32>,
}

/// Handles `textDocument/semanticTokens/full`.
pub(super) fn full(server: &mut Server, params: &SemanticTokensParams) -> Option<Value> {
    let path = path_of(&params.text_document.uri);
    let data = data(server, &path, None)?;
    let sent = server.sent_tokens.entry(path).or_default();
    *sent = SentTokens { id: sent.id + 1, data };
    Some(json!({ "resultId": sent.id.to_string(), "data": sent.data }))
}

/// Handles `textDocument/semanticTokens/range`.
pub(super) fn range(server: &mut Server, params: &SemanticTokensRangeParams) -> Option<Value> {
    let path = path_of(&params.text_document.uri);
    let document = server.documents.get(&path)?;
    let bytes = document.lines.bytes(&document.text, params.range);
    Some(json!({ "data": data(server, &path, Some(bytes))? }))
}

/// Handles `textDocument/semanticTokens/full/delta`. Returns a single edit, or all tokens if the
/// client's previous result is not the last one sent.
pub(super) fn delta(server: &mut Server, params: &SemanticTokensDeltaParams) -> Option<Value> {
    let path = path_of(&params.text_document.uri);
    let new = data(server, &path, None)?;

    let sent = server.sent_tokens.entry(path).or_default();
    let old = std::mem::replace(sent, SentTokens { id: sent.id + 1, data: new });
    let id = sent.id.to_string();
    let new = &sent.data;
    if old.id.to_string() != params.previous_result_id {
        return Some(json!({ "resultId": id, "data": new }));
    }

    // The edit replaces what lies between the common start and the common end.
    let same = |pairs: &mut dyn Iterator<Item = (&u32, &u32)>| {
        pairs.take_while(|(old, new)| old == new).count()
    };
    let start = same(&mut old.data.iter().zip(new));
    let end = same(&mut old.data[start..].iter().rev().zip(new[start..].iter().rev()));

    let removed = old.data.len() - start - end;
    let added = &new[start..new.len() - end];
    let edit = json!({ "start": start, "deleteCount": removed, "data": added });
    let is_same = removed == 0 && added.is_empty();
    Some(json!({ "resultId": id, "edits": if is_same { vec![] } else { vec![edit] } }))
}

/// Returns the tokens of a file in the protocol's encoding: five integers each, with positions
/// relative to the previous token.
fn data(
    server: &mut Server,
    path: &std::path::Path,
    part: Option<Range<usize>>,
) -> Option<Vec<u32>> {
    if !server.client.wants("semanticTokens") || !server.is_stack(path) {
        return None;
    }

    let tree = server.tree(path)?;
    let document = server.documents.get(path)?;
    let mut found = tokens(&tree);
    if let Some(part) = part {
        found.retain(|(range, _)| range.start < part.end && part.start < range.end);
    }
    Some(encode(document, &found, server.client.encoding))
}

/// Encodes sorted tokens as the protocol requires, with five integers each: the line and the column relative to the
/// previous token, the length, the type, and the modifiers, of which we use none.
fn encode(document: &OpenDocument, tokens: &[Token], encoding: ColumnEncoding) -> Vec<u32> {
    let mut data = Vec::with_capacity(tokens.len() * 5);
    let mut line = 0;
    let mut column = 0;
    for (range, kind) in tokens {
        let text = document.text.get(range.clone()).unwrap_or_default();
        let at = document.lines.position(&document.text, range.start);
        // On a new line, the column counts from the start of that line.
        if at.line != line {
            column = 0;
        }
        let length = encoding.length(text) as u32;
        data.extend([at.line - line, at.character - column, length, *kind as u32, 0]);
        line = at.line;
        column = at.character;
    }
    data
}

/// Returns the semantic tokens of a file, with which the editor colors it, in source order.
fn tokens(tree: &ParsedStackFile) -> Vec<Token> {
    let mut collector = TokenCollector { text: &tree.text, found: Vec::new() };
    collector.node(&tree.document.root, &mut Vec::new());
    let mut found = collector.found;
    found.sort_by_key(|(range, _)| (range.start, range.end));

    // Drop empty tokens, and those that overlap an earlier one or span several lines, which not all clients support.
    let mut end = 0;
    found.retain(|(it, _)| {
        let text = tree.text.get(it.clone()).unwrap_or_default();
        let is_apart = it.start >= end && !text.is_empty() && !text.contains(['\n', '\r']);
        end = if is_apart { it.end } else { end };
        is_apart
    });
    found
}

struct TokenCollector<'a> {
    text: &'a str,
    found: Vec<Token>,
}

impl<'a> TokenCollector<'a> {
    /// Collects the tokens of the strings in the node at `path`. Skips what comes from an alias or a merge key (`via`).
    fn node(&mut self, node: &'a Node, path: &mut Vec<&'a str>) {
        if node.place.via.is_some() {
            return;
        }

        match &node.value {
            Yaml::Map(map) => {
                for entry in map.entries.iter().filter(|it| it.key.via.is_none()) {
                    path.push(&entry.key.text);
                    self.node(&entry.node, path);
                    path.pop();
                }
            }
            Yaml::List(items) => {
                path.push(LIST_ITEM);
                for item in items {
                    self.node(item, path);
                }
                path.pop();
            }
            Yaml::Text(text) => self.scalar(text, node, path),
            _ => {}
        }
    }

    /// Collects the tokens in the string at `path`: variables such as `${TAG}`, placeholders such as `{{.Node.ID}}`,
    /// the parts of a placement constraint, and durations.
    fn scalar(&mut self, value: &str, node: &Node, path: &[&str]) {
        let span = node.span();
        // Tokens need offsets in the file. If escapes or line breaks make the value differ from it, scan the source
        // text.
        let (start, text) = match node.place.written {
            SourceMapping::Verbatim(at) => (at as usize, value),
            _ => (span.start(), self.text.get(span.range()).unwrap_or_default()),
        };

        if text.contains('$') {
            self.variables(start, text);
        }
        // Mark placeholders only below `services`, where most of the values that Swarm expands are written.
        if text.contains("{{") && path.first() == Some(&"services") {
            let all = template::placeholders(text).into_iter();
            let all = all.map(|it| (start + it.range.start..start + it.range.end, Kind::Macro));
            self.found.extend(all);
        }
        if path.last() == Some(&LIST_ITEM) && is_constraint(path) {
            self.constraint(start, text);
        } else if is_duration(text, path) {
            self.found.push((start..start + text.len(), Kind::Number));
        }
    }

    fn variables(&mut self, start: usize, text: &str) {
        for it in interpolation::substitute(text, &|_| None).uses {
            let name = it.name_range;
            let whole = it.range;
            self.found.push((start + name.start..start + name.end, Kind::Variable));
            if let Some(operator) = it.operator {
                let sign = start + name.end..start + name.end + operator.as_str().len();
                self.found.push((sign.clone(), Kind::Operator));
                let end = start + whole.end - usize::from(it.braced);
                self.found.push((sign.end..end.max(sign.end), Kind::Text));
            }
        }
    }

    fn constraint(&mut self, start: usize, text: &str) {
        let Ok(it) = constraint::read(text) else { return };
        let key = it.key_part.range;
        let value = it.value.range;
        let between = text.get(key.end..value.start).unwrap_or_default();
        let sign = key.end + between.len() - between.trim_start().len();
        let sign = start + sign..start + sign + it.operator.as_str().len();
        self.found.push((start + key.start..start + key.end, Kind::Property));
        self.found.push((sign, Kind::Operator));
        self.found.push((start + value.start..start + value.end, Kind::Text));
    }
}

fn is_constraint(path: &[&str]) -> bool {
    let path: Vec<String> = path.iter().map(|it| (*it).to_owned()).collect();
    matches(&path, "services.*.deploy.placement.constraints.*")
}

fn is_duration(text: &str, path: &[&str]) -> bool {
    // Test the text first: few values look like durations, and looking up the key is slower.
    text.starts_with(|c: char| c.is_ascii_digit())
        && text.ends_with(['s', 'm', 'h'])
        && duration::read(text).is_ok()
        && keys::shapes(path, NEWEST).iter().any(|it| matches!(it, Shape::Duration { .. }))
}
