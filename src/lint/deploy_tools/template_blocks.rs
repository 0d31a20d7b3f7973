//! Finds the parts of a template that might not be rendered, such as the body of `{% if debug %}`.
//!
//! It knows the statements of Jinja, Go, Handlebars, ERB and Terraform. A block whose end it doesn't recognize reaches
//! to the end of the file.

use std::ops::Range;
use std::sync::LazyLock;

use regex::Regex;

/// Matches the start of a statement that opens a block, or one that closes it as `end`, or a comment of Jinja.
static STATEMENT: LazyLock<Option<Regex>> = LazyLock::new(|| {
    Regex::new(
        r"(?x)
          (?<comment> (?:^|[^$\{]) \{\# (?s:.*?) \#\} )
        | (?<end> (?: \{% | \{\{ | <% | %\{ ) [-+~\s]* end (?: if | for | block | call | filter | macro | set | with )? \b
            | \{\{ ~? / \w )
        | (?: \{% | \{\{ | <% | %\{ ) [-+~\s]*
            (?: if | unless | case | for | range | with | block | call | define | filter | macro ) [\s(] [^}]
        | \{% [-+\s]* set \s [^=%]* %\}
        | \{\{ ~? [\#^] \w
        | <% [^%\n]* (?: \sdo\b | \{ \s* -?%> )",
    )
    .ok()
});

/// Returns the byte ranges of the outermost blocks of a template, such as `{% if debug %}…{% endif %}`, in order. Their
/// text may never reach Docker.
pub(crate) fn conditional_ranges(text: &str) -> Vec<Range<usize>> {
    let mut ranges: Vec<Range<usize>> = Vec::new();
    let mut depth = 0_usize;
    for statement in STATEMENT.iter().flat_map(|it| it.captures_iter(text)) {
        let start = statement.get(0).map_or(0, |it| it.start());
        if statement.name("comment").is_some() {
            continue;
        }

        // A statement that opens a block has no named group. Until it is closed, the block reaches to the file's end.
        if statement.name("end").is_none() {
            if depth == 0 {
                ranges.push(start..text.len());
            }
            depth += 1;
        } else if depth == 0 {
            // The start of this block was not recognized, so it can be anywhere before.
            ranges.clear();
            ranges.push(0..start);
        } else {
            depth -= 1;
            if let Some(open) = ranges.last_mut().filter(|_| depth == 0) {
                open.end = start;
            }
        }
    }
    ranges
}
