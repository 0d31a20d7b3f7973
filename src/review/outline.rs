//! Derives the key path of a line, such as `services.web.ports`, from the indentation.

use std::collections::BTreeMap;
use std::ops::Range;

use swarm_plan_core::source::{Source, SourceId, Span};

use crate::review::stack_diagnostics::StackDiagnostics;

/// The maximum number of keys in a path.
const DEEPEST: usize = 32;

/// The number of bytes before a position that are searched for an inline key.
const NEAR: usize = 200;

/// The outlines of a stack's files, built on first use.
pub(crate) struct Outlines<'a> {
    stack: &'a StackDiagnostics<'a>,
    known: BTreeMap<SourceId, Outline>,
}

/// The key and the parent line of each line of a file.
struct Outline {
    lines: Vec<Line>,
}

#[derive(Clone, Default)]
struct Line {
    /// The byte range of the key. Empty if the line has no key.
    key: Range<usize>,
    above: Option<usize>,
}

impl<'a> Outlines<'a> {
    pub(crate) fn of(stack: &'a StackDiagnostics<'a>) -> Self {
        Self { stack, known: BTreeMap::new() }
    }

    /// Returns the keys that enclose a span, including the key on its line, joined by dots.
    pub(crate) fn path(&mut self, span: Span) -> String {
        self.enclosing_keys(span).join(".")
    }

    /// Returns the YAML keys that lead to the line of a span, outermost first, such as `services`, `web` and `ports`.
    /// The key on that line is included. Only the innermost [`DEEPEST`] keys are returned.
    fn enclosing_keys(&mut self, span: Span) -> Vec<&'a str> {
        let source = self.stack.sources.get(span.source);
        let outline = self.known.entry(span.source).or_insert_with(|| Outline::of(source));

        let mut keys: Vec<&str> = Vec::new();
        let mut at = Some(source.line_of(span.start()));
        while let Some(line) = at.and_then(|it| outline.lines.get(it)) {
            let key = Span::new(span.source, line.key.start, line.key.end);
            // A list item can have no key. A key that overlaps a secret is left out, because the path is printed.
            if !line.key.is_empty() && !self.stack.is_hidden(key) && keys.len() < DEEPEST {
                keys.push(source.text.get(line.key.clone()).unwrap_or_default());
            }
            at = if keys.len() < DEEPEST { line.above } else { None };
        }

        keys.reverse();
        keys
    }

    /// Like `path`, but adds the inline key of the span. The result ends with `environment.B` for
    /// both `environment: {A: 1, B: 2}` and the list item `- B=2`.
    pub(crate) fn entry(&mut self, span: Span) -> String {
        let path = self.path(span);
        self.inline_key(span).map_or_else(|| path.clone(), |key| format!("{path}.{key}"))
    }

    /// Returns the parts of the span's [entry](Self::entry).
    pub(crate) fn keys(&mut self, span: Span) -> Vec<String> {
        let enclosing = self.enclosing_keys(span);
        enclosing.into_iter().chain(self.inline_key(span)).map(str::to_owned).collect()
    }

    /// Returns the key of the span within its line, unless the line starts with it. The outline must be known.
    fn inline_key(&self, span: Span) -> Option<&'a str> {
        let source = self.stack.sources.get(span.source);
        let line = source.line_of(span.start());
        let own = self.known.get(&span.source).and_then(|it| it.lines.get(line));
        let own = own.map_or(0..0, |it| it.key.clone());
        let name = name_at(source, line, span.start()).filter(|it| *it != own)?;

        let is_secret = self.stack.is_hidden(Span::new(span.source, name.start, name.end));
        (!is_secret).then(|| &source.text[name])
    }
}

/// Finds the key that the byte offset `at` belongs to within its `line`, such as `B` for the `2` in `{A: 1, B: 2}` or
/// in `- B=2`. Returns the key's byte range in the file.
///
/// That is the last name that starts at or before `at`, at most [`NEAR`] bytes earlier, and is followed by `:` or `=`.
fn name_at(source: &Source, line: usize, at: usize) -> Option<Range<usize>> {
    let range = source.line_range(line);
    let text = source.text.get(range.clone())?;
    let bytes = text.as_bytes();

    // If `at` points to a quote, the name starts after it.
    let mut last_start = at.saturating_sub(range.start).min(text.len());
    if matches!(bytes.get(last_start), Some(b'"' | b'\'')) {
        last_start += 1;
    }

    for start in (last_start.saturating_sub(NEAR)..=last_start).rev() {
        let is_inside_name = start > 0 && is_name_byte(bytes[start - 1]);
        if is_inside_name || !text.is_char_boundary(start) {
            continue;
        }
        if let Some(length) = leading_key_length(&bytes[start..]) {
            let start_in_file = range.start + start;
            return Some(start_in_file..start_in_file + length);
        }
    }
    None
}

fn is_name_byte(byte: u8) -> bool {
    byte.is_ascii_alphanumeric() || !byte.is_ascii() || matches!(byte, b'_' | b'-' | b'.')
}

/// Returns the length of the name if `text` starts like `name: `, `name": ` or `name=`.
fn leading_key_length(text: &[u8]) -> Option<usize> {
    let length = text.iter().take_while(|byte| is_name_byte(**byte)).count();
    let mut after = &text[length..];
    if let [b'"' | b'\'', rest @ ..] = after {
        after = rest;
    }

    let is_key = matches!(after, [b':'] | [b':', b' ' | b'\t', ..] | [b'=', ..]);
    (length > 0 && is_key).then_some(length)
}

impl Outline {
    /// Finds the YAML key on each line, and the line of the key that encloses it, so that a finding can be given a path
    /// such as `services.web.image`.
    ///
    /// It only looks at the indentation, so it also works for a file that does not parse.
    fn of(source: &Source) -> Self {
        let mut lines = vec![Line::default(); source.lines()];
        // The indentation and line of each enclosing key.
        let mut enclosing_keys: Vec<(usize, usize)> = Vec::new();
        for (line_number, line) in lines.iter_mut().enumerate() {
            let range = source.line_range(line_number);
            let text = &source.text[range.clone()];
            let body = text.trim_start_matches([' ', '-']);
            if body.is_empty() || body.starts_with('#') {
                line.above = enclosing_keys.last().map(|(_, parent)| *parent);
                continue;
            }

            let indent = text.len() - body.len();
            // List items can have the same indentation as their parent key, so they count as one column deeper.
            let spaces = text.len() - text.trim_start_matches(' ').len();
            let is_item = text[spaces..].starts_with("- ");
            let depth = if is_item { spaces + 1 } else { indent };
            while enclosing_keys.last().is_some_and(|(key_indent, _)| *key_indent >= depth) {
                enclosing_keys.pop();
            }
            line.above = enclosing_keys.last().map(|(_, parent)| *parent);

            if let Some(key) = key(body) {
                let from = range.start + indent + key.start;
                line.key = from..from + key.len();
                enclosing_keys.push((indent, line_number));
            }
        }
        Self { lines }
    }
}

/// Returns the byte range of the plain or quoted key at the start of a line.
fn key(text: &str) -> Option<Range<usize>> {
    let quote = text.chars().next().filter(|it| matches!(it, '"' | '\''));
    let start = usize::from(quote.is_some());
    let rest = &text[start..];
    let fits = |c: char| c.is_alphanumeric() || matches!(c, '_' | '-' | '.' | '/' | '<');
    let end = rest.find(|c| !fits(c)).unwrap_or(rest.len());

    let after = &rest[end..];
    let after = quote.map_or(Some(after), |it| after.strip_prefix(it))?;
    let colon = after.strip_prefix(':')?;
    let is_key = end > 0 && (colon.is_empty() || colon.starts_with([' ', '\t']));
    is_key.then_some(start..start + end)
}

#[cfg(test)]
mod tests {
    use swarm_plan_core::source::{Sources, Span};

    use super::Outlines;
    use crate::review::stack_diagnostics::StackDiagnostics;

    #[test]
    fn keys_are_read_from_the_indentation() {
        let text = "services:\n  web: # x\n\n    ports:\n    - 80:80\n    - target: 1\n      \
                    mode: host\n    \"image\": x\nvolumes: {a: {}}\n";
        let mut sources = Sources::default();
        let id = sources.add("stack.yml", text);
        let stack = StackDiagnostics::new(&sources, &[]);
        let mut outlines = Outlines::of(&stack);
        let mut path = |part: &str| {
            let at = text.find(part).unwrap_or(text.len());
            outlines.path(Span::new(id, at, at + 1))
        };
        assert_eq!(path("# x"), "services.web");
        assert_eq!(path("80:80"), "services.web.ports");
        assert_eq!(path("target"), "services.web.ports.target");
        assert_eq!(path("mode"), "services.web.ports.mode");
        assert_eq!(path("image"), "services.web.image");
        assert_eq!(path("a: {}"), "volumes");
    }

    #[test]
    fn entry_includes_the_inline_key() {
        let text = "services:\n  web:\n    image: nginx:1\n    environment: {A: x, \"B\": y}\n  \
                    api:\n    environment:\n      - C=z\n      - \"D=1 2\"\n    ports: [80:80]\n";
        let mut sources = Sources::default();
        let id = sources.add("stack.yml", text);
        let stack = StackDiagnostics::new(&sources, &[]);
        let mut outlines = Outlines::of(&stack);
        let mut entry = |part: &str| {
            let at = text.find(part).unwrap_or(text.len());
            outlines.entry(Span::new(id, at, at + 1))
        };
        assert_eq!(entry("nginx"), "services.web.image");
        assert_eq!(entry("x,"), "services.web.environment.A");
        assert_eq!(entry("\"B"), "services.web.environment.B");
        assert_eq!(entry("y}"), "services.web.environment.B");
        assert_eq!(entry("z\n"), "services.api.environment.C");
        assert_eq!(entry("\"D"), "services.api.environment.D");
        assert_eq!(entry("80:80"), "services.api.ports");
    }
}
