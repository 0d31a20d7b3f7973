//! Finds mistakes in the Go template that each file of routes is, also in its comments.

/// The names of the functions of Go's templates, of Sprig 3 and of Traefik.
const FUNCTIONS: &str = include_str!("template_functions.txt");

/// The keywords and constants that start no block.
const KEYWORDS: [&str; 8] =
    ["break", "continue", "else", "end", "false", "nil", "template", "true"];

/// The words that start a block, which `end` closes.
const BLOCKS: [&str; 5] = ["block", "define", "if", "range", "with"];

/// The keywords, constants and functions that need no argument.
const STAND_ALONE: &str = "add addf all any break cat coalesce concat continue dict else end false hello html js \
    keys list now print println quote seq squote true tuple urlquery uuidv4";

/// What the actions of a template can do to a file.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum TemplateInfluence {
    /// Each stands for a piece of its line, or there is none.
    Values,
    /// They can add or remove keys.
    Structure,
}

/// Why Go refuses a template.
pub(super) struct TemplateMistake {
    /// The byte offset of the action.
    pub offset: usize,
    /// What the template has, as a noun phrase.
    pub problem: &'static str,
}

/// Checks the `{{ }}` actions of a Go template, and returns whether they only fill in values, as `{{ env "HOST" }}`
/// does, or can change the structure of the file, as `range` does.
///
/// Traefik runs each file of routes as a template. In the first case, the file can still be parsed as it is written.
/// The error is the first mistake found for which Go would refuse the template.
pub(super) fn check(content: &str) -> Result<TemplateInfluence, TemplateMistake> {
    let mut influence = TemplateInfluence::Values;
    // The offsets of the blocks, such as `if` and `range`, that are still open.
    let mut open_blocks = Vec::new();
    let mut rest = content;
    let has_variables = content.contains(":=");

    while let Some((_, after)) = rest.split_once("{{") {
        let offset = content.len() - after.len() - "{{".len();
        let mistake = |problem| TemplateMistake { offset, problem };
        let (action, next) = split_action(after).map_err(mistake)?;
        rest = next;

        // The dashes of `{{- end -}}` only trim white space.
        let code = action.trim_matches('-').trim();
        let first_word =
            code.split(|it: char| !it.is_alphanumeric() && it != '_').next().unwrap_or("");
        let always_runs = open_blocks.is_empty();
        if let Some(problem) = check_words(code, always_runs, has_variables) {
            return Err(mistake(problem));
        }

        match first_word {
            _ if code.is_empty() => return Err(mistake("an empty `{{ }}`")),
            _ if BLOCKS.contains(&first_word) => open_blocks.push(offset),
            "else" | "end" if open_blocks.is_empty() => {
                return Err(mistake("an `end` or an `else` outside a block"));
            }
            "end" => _ = open_blocks.pop(),
            // `{{ title }}` looks like a value, but names a function that fails without an argument.
            _ if lacks_arguments(code, first_word) => {
                return Err(mistake("an unknown word in `{{ }}`"));
            }
            _ => {}
        }

        // A block can repeat or drop lines, and the functions `indent` and `nindent` are used to insert some.
        let may_change_lines =
            !open_blocks.is_empty() || action.contains('\n') || code.contains("indent");
        if may_change_lines {
            influence = TemplateInfluence::Structure;
        }
    }

    match open_blocks.pop() {
        Some(offset) => Err(TemplateMistake { offset, problem: "a block without `{{ end }}`" }),
        None => Ok(influence),
    }
}

/// Whether the `first` word of an action stands alone in its command, although it needs arguments.
fn lacks_arguments(code: &str, first: &str) -> bool {
    let command = code.split('|').next().unwrap_or(code).trim_end();
    let is_alone = command.chars().all(|it| it.is_alphanumeric() || "._".contains(it));
    first.starts_with(char::is_alphabetic)
        && is_alone
        && !STAND_ALONE.split(' ').any(|it| it == first)
}

/// Returns the mistake in the `code` of one `{{ }}` action in Traefik's dynamic configuration, such as the unknown
/// function in `{{ HOST }}`.
///
/// Go rejects an unknown function or variable when it parses the template, but a missing field or a wrong argument only
/// if the action executes. `runs` says that it certainly does, because it is outside any block. `has_variables` says
/// whether the file declares any variable with `:=`.
fn check_words(code: &str, runs: bool, has_variables: bool) -> Option<&'static str> {
    if code.starts_with("/*") {
        return None;
    }

    let words = words(code);
    // These functions can skip their later arguments.
    let runs = runs && !words.iter().any(|it| matches!(*it, "and" | "or"));
    for word in &words {
        let name = word.split('.').next().unwrap_or(word);
        let mut known = FUNCTIONS.split_ascii_whitespace().chain(KEYWORDS).chain(BLOCKS);
        if name.starts_with(char::is_alphabetic) && !known.any(|it| it == name) {
            return Some("an unknown word in `{{ }}`");
        }

        // Traefik gives the template no data.
        let is_field = word
            .trim_start_matches('$')
            .strip_prefix('.')
            .is_some_and(|it| it.starts_with(char::is_alphabetic));
        let is_variable = name.starts_with('$') && name.len() > 1;
        let is_missing_field = is_field && runs;
        let is_undeclared = is_variable && !has_variables;
        if is_missing_field || is_undeclared {
            return Some("an unknown field or variable in `{{ }}`");
        }
    }

    // A string is only its opening quote here, so these are `env "A" "B"` and `env 1`.
    let has_wrong_arguments = match words[..] {
        ["env", "\"", "\"", ..] => true,
        ["env", argument, ..] => argument.starts_with(|it: char| it.is_ascii_digit()),
        _ => false,
    };
    (runs && has_wrong_arguments).then_some("an `env` that does not get exactly one name")
}

/// Splits the code between `{{` and `}}` of a Go template into tokens. A string is reduced to its opening quote, so
/// `env "HOST"` gives `env` and `"`.
///
/// A field stays attached to what it follows, as in `$item.Name` or `).Name`, so that it doesn't look like a field of
/// the template's data.
fn words(code: &str) -> Vec<&str> {
    let is_in_word = |it: char| it.is_alphanumeric() || "_.$".contains(it);
    let mut words = Vec::new();
    let mut characters = code.char_indices().peekable();
    while let Some((start, first)) = characters.next() {
        let mut end = start + first.len_utf8();
        if matches!(first, '"' | '\'' | '`') {
            skip_string(characters.by_ref().map(|(_, character)| character), first);
        } else if is_in_word(first) || first == ')' {
            while let Some((at, next)) = characters.next_if(|(_, it)| is_in_word(*it)) {
                end = at + next.len_utf8();
            }
        }

        if !first.is_whitespace() {
            words.push(&code[start..end]);
        }
    }
    words
}

/// Consumes the rest of a string, with its closing `quote`.
fn skip_string(mut characters: impl Iterator<Item = char>, quote: char) {
    while let Some(next) = characters.next().filter(|it| *it != quote) {
        if next == '\\' && quote != '`' {
            characters.next();
        }
    }
}

/// Splits the text after the `{{` of a Go template into the action and the text after its `}}`. A `}}` in a string or a
/// comment doesn't end the action.
///
/// The error names what Go would reject, as a noun phrase for the message. For example, `env 'HOST'` is invalid,
/// because single quotes can only hold one character.
fn split_action(text: &str) -> Result<(&str, &str), &'static str> {
    const UNCLOSED: &str = "a `{{` without `}}`";
    let is_comment = text.trim_start_matches(['-', ' ', '\t', '\n']).starts_with("/*");
    let mut offset = if is_comment { text.find("*/").ok_or(UNCLOSED)? } else { 0 };
    // Inside a string, this holds its quote character and the offset at which it starts.
    let mut quote = None;
    loop {
        match (quote, text.as_bytes().get(offset..).unwrap_or_default()) {
            // Outside a string.
            (None, [b'}', b'}', ..]) => return Ok((&text[..offset], &text[offset + "}}".len()..])),
            (None, [] | [b'{' | b'}', ..]) => return Err(UNCLOSED),
            (None, [b'\\', ..]) => return Err("a backslash in `{{ }}`"),
            (None, [sign @ (b'"' | b'\'' | b'`'), ..]) => quote = Some((*sign, offset)),

            // Inside a string. One between backticks can span lines, and has no escapes.
            (Some(_), []) | (Some((b'"' | b'\'', _)), [b'\n', ..]) => {
                return Err("an unclosed quote in `{{ }}`");
            }
            (Some((b'"' | b'\'', _)), [b'\\', ..]) => offset += 1,
            (Some((sign, start)), [next, ..]) if sign == *next => {
                let inner = &text[start + 1..offset];
                let is_one_character = inner.chars().count() == 1 || inner.starts_with('\\');
                if sign == b'\'' && !is_one_character {
                    return Err("a text in single quotes in `{{ }}`");
                }
                quote = None;
            }
            _ => {}
        }
        offset += 1;
    }
}
