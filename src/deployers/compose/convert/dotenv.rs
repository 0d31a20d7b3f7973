//! Env files, as Compose reads them.

use swarm_plan_core::source::{SourceId, Span};

use crate::deployers::compose::convert::{Invalid, template};

/// The maximum size in bytes of a value after interpolation. Linux passes no longer one to a program.
pub(super) const MAX_VALUE: usize = 1 << 17;

/// One variable of an env file.
pub(super) struct Line {
    pub(super) name: String,
    /// The span of the name.
    pub(super) span: Span,
    /// The value in the syntax of a Compose file, or `None` if the line has only a name.
    pub(super) text: Option<String>,
    /// Whether a shell that runs the line gets the same value.
    pub(super) suits_shell: bool,
}

/// Reads an env file.
///
/// # Errors
///
/// Fails at the first line that Compose refuses. The message has no part of the line.
pub(super) fn parse(source: SourceId, text: &str) -> Result<Vec<Line>, Invalid> {
    let mut lines = Vec::new();
    let mut rest = text.trim_start_matches('\u{feff}');
    loop {
        rest = rest.trim_start();
        if rest.is_empty() {
            return Ok(lines);
        }
        if rest.starts_with('#') {
            rest = split_line(rest).1;
            continue;
        }
        let exported = rest.strip_prefix("export").filter(|it| it.starts_with([' ', '\t']));
        rest = exported.map_or(rest, str::trim_start);
        let (written, after) = rest.split_at(rest.find(['=', ':', '\n']).unwrap_or(rest.len()));
        let (name, start) = (written.trim_end(), text.len() - rest.len());
        let span = Span::new(source, start, start + name.len());
        if name.is_empty() || !name.chars().all(|it| it.is_alphanumeric() || "_.-[]".contains(it)) {
            return Err(Invalid::at(span, "this line does not start with the name of a variable"));
        }
        let mut line = Line { name: name.to_owned(), span, text: None, suits_shell: false };
        rest = after;
        if let Some(value) = after.strip_prefix(['=', ':']) {
            let trimmed = value.trim_start_matches([' ', '\t']);
            let (text, suits_shell, after_value) = read_value(trimmed)
                .ok_or_else(|| Invalid::at(span, "the quote of this value is never closed"))?;
            if template::parse(&text).is_none() {
                return Err(Invalid::at(span, "this value has an invalid `${…}`"));
            }
            let is_tight = written == name && (value == trimmed || text.is_empty());
            line.suits_shell =
                suits_shell && is_tight && after.starts_with('=') && template::is_name(name);
            (line.text, rest) = (Some(text), after_value);
        }
        lines.push(line);
    }
}

fn split_line(text: &str) -> (&str, &str) {
    text.split_once('\n').unwrap_or((text, ""))
}

/// Returns the value at the start of `text`, whether a shell reads the same, and the text after it.
fn read_value(text: &str) -> Option<(String, bool, &str)> {
    let Some(quote) = text.chars().next().filter(|it| matches!(it, '"' | '\'')) else {
        let (line, rest) = split_line(text);
        let value = line.split(" #").next().unwrap_or_default().trim_end();
        let is_special = |it: char| it.is_whitespace() || "\"'`\\;&|<>()".contains(it);
        let differs = value.contains(is_special) || value.contains("$$") || line.ends_with('\r');
        return Some((value.to_owned(), !differs, rest));
    };
    let (mut value, mut suits_shell) = (String::new(), true);
    let mut characters = text[1..].chars();
    loop {
        match characters.next()? {
            it if it == quote => break,
            '$' if quote == '\'' => value.push_str("$$"),
            '\\' => match (characters.next()?, quote) {
                (it, _) if it == quote => {
                    suits_shell &= quote == '"';
                    value.push(it);
                }
                ('$', '"') => value.push_str("$$"),
                ('$', _) => value.push_str("\\$$"),
                ('\\', '"') => value.push('\\'),
                (it @ ('n' | 'r' | 't'), '"') => {
                    suits_shell = false;
                    value.push(match it {
                        'n' => '\n',
                        'r' => '\r',
                        _ => '\t',
                    });
                }
                (it, _) => value.extend(['\\', it]),
            },
            it => value.push(it),
        }
    }
    let rest = characters.as_str();
    let written = &text[..text.len() - rest.len()];
    let is_run = quote == '"' && ["`", "$(", "$$"].iter().any(|it| written.contains(it));
    Some((value, suits_shell && !is_run && !rest.starts_with('\r'), rest))
}
