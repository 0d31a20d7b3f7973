//! Shell word expansion: variables, command substitution, braces and field splitting.

use std::borrow::Cow;

use swarm_plan_core::shell::quote;

use crate::repository::discovery::base::path;
use crate::repository::discovery::base::placeholder::{self, StringPart};
use crate::repository::discovery::reading::file_matching::is_specific;
use crate::repository::discovery::script::budget::MAX_VALUE;
use crate::repository::discovery::shell::output::{ProgramOutput, StandardStream};
use crate::repository::discovery::shell::run::{NESTING, ShellInterpreter};
use crate::repository::discovery::shell::state::ShellState;

/// The longest word in which braces are expanded, in bytes.
const MAX_BRACES: usize = 2048;

/// The fields that the expansion of a word has produced so far.
#[derive(Default)]
struct Fields {
    done: Vec<String>,
    current: String,
    /// Whether the current word exists, though it may be empty.
    is_open: bool,
}

impl Fields {
    fn push(&mut self, text: &str) {
        self.current.push_str(text);
        self.is_open = true;
    }

    /// Like [`Self::push`], without a copy if the text starts the field.
    fn push_owned(&mut self, text: String) {
        if self.current.is_empty() {
            self.current = text;
        } else {
            self.current.push_str(&text);
        }
        self.is_open = true;
    }

    /// Appends the value of an unquoted expansion such as `$FILES`. As in a shell, whitespace in it ends the current
    /// *field*, which is one argument of the command.
    fn split(&mut self, value: &str) {
        // The placeholder for an unknown `${FILES:--c a.yml}` would be broken by a split at the space in its default.
        // So the default is used as the value.
        let is_list =
            |it: &StringPart| matches!(it, StringPart::Variable(_, Some(it)) if it.contains(' '));
        if !placeholder::is_known(value)
            && placeholder::parts(value).iter().any(is_list)
            && let Some(words) = placeholder::settled(value)
        {
            return self.split(&words);
        }

        let mut parts = value.split([' ', '\t', '\n']).peekable();
        while let Some(it) = parts.next() {
            if !it.is_empty() {
                self.push(it);
            }
            if parts.peek().is_some() {
                self.end();
            }
        }
    }

    fn end(&mut self) {
        if std::mem::take(&mut self.is_open) {
            self.done.push(std::mem::take(&mut self.current));
        }
    }
}

impl ShellInterpreter<'_, '_> {
    /// Expands a word into fields.
    pub(super) fn fields(&mut self, state: &mut ShellState, word: &str) -> Vec<String> {
        self.fields_of_all(state, &[word])
    }

    /// Expands the `words` of a shell command into the arguments that its program gets, which a shell calls *fields*.
    /// One word can give several, as `$FILES` and `{a,b}.yml` do.
    pub(super) fn fields_of_all(
        &mut self,
        state: &mut ShellState,
        words: &[impl AsRef<str>],
    ) -> Vec<String> {
        let mut fields = Fields { done: Vec::with_capacity(words.len()), ..Fields::default() };
        for word in words {
            // A CI system fills in expressions such as `${{ matrix.stack }}` before the shell sees the word.
            let word = self.resolved(state, word.as_ref());
            // Only braces with a comma are expanded. That copies the word for each choice, so a huge one is left alone.
            let may_have_braces = word.len() <= MAX_BRACES && word.contains(',');
            let alternatives =
                if may_have_braces { &braces(&word) } else { std::slice::from_ref(&word) };
            for alternative in alternatives {
                self.expand(state, alternative, false, &mut fields);
                fields.end();
            }
        }
        fields.done
    }

    /// Like [`Self::fields`], but without splitting, as in an assignment.
    pub(super) fn string(&mut self, state: &mut ShellState, word: &str) -> String {
        let mut fields = Fields::default();
        let word = self.resolved(state, word);
        self.expand(state, &word, true, &mut fields);
        fields.current
    }

    /// Fills in the placeholders that a word has from the file around the script.
    fn resolved<'a>(&self, state: &ShellState, word: &'a str) -> Cow<'a, str> {
        if placeholder::is_known(word) {
            word.into()
        } else {
            state.resolve(word, &self.facts.budget).into()
        }
    }

    /// Expands the quotes, escapes and substitutions of a shell word, such as `"stacks/$1".yml`, and appends the result
    /// to `out`. A part whose value is unknown becomes a placeholder.
    ///
    /// With `is_quoted`, the result of a substitution is not split at whitespace, as in an assignment. Nothing is
    /// appended once the work limit for the script is reached.
    fn expand(&mut self, state: &mut ShellState, word: &str, is_quoted: bool, out: &mut Fields) {
        // Give up on the script if it nests too deeply, which limits the recursion.
        if self.nesting >= NESTING {
            self.facts.budget.exceed();
        }
        // The unit of the budget is about one copied byte. These are rough estimates for the call and for each byte.
        if !self.facts.budget.spend(32 + 16 * word.len()) {
            return;
        }

        self.nesting += 1;
        let mut rest = word;
        while let Some(first) = rest.chars().next() {
            // A piece is a stretch of plain text, or one whole escape, quoted string or substitution.
            let (piece, after) = rest.split_at(piece_length(rest, first));
            rest = after;

            match first {
                '\\' => out.push(piece[1..].trim_start_matches('\n')),
                '\'' => out.push(piece[1..].trim_end_matches('\'')),
                '"' => {
                    let inner = piece[1..].strip_suffix('"').unwrap_or(&piece[1..]);
                    // These give one field for each element, even in quotes, and none for an empty list.
                    let is_list = matches!(inner, "$@" | "${@}") || inner.ends_with("[@]}");
                    if is_list && inner.starts_with('$') {
                        self.expand(state, inner, false, out);
                    } else {
                        self.expand_in_double_quotes(state, inner, !is_list, out);
                    }
                }
                '`' | '$' => {
                    // For `$name`, the piece is only the `$`, so the name is consumed from `rest`.
                    let skipped = self.expand_substitution(state, piece, rest, is_quoted, out);
                    rest = &rest[skipped..];
                }
                // A process substitution, as in `-c <(envsubst < stack.yml)`.
                '<' | '>' if rest.starts_with('(') => {
                    let (script, after) = rest[1..].split_at(quote::bracket(&rest[1..]));
                    let script = script.trim_suffix(')');
                    out.push(&self.process_substitution(state, script));
                    rest = after;
                }
                _ => out.push(piece),
            }
        }
        self.nesting -= 1;
    }

    /// Interprets `<(script)`, and returns the placeholder for its output.
    fn process_substitution(&mut self, state: &ShellState, script: &str) -> String {
        let printed = self.printed(state, script);
        self.facts.budget.spend(printed.size());
        self.streams.push(printed);
        placeholder::stream(self.streams.len() - 1)
    }

    /// Expands the text between double quotes, in which single quotes have no special meaning, and appends the result
    /// to `out`. Unless `is_quoted`, the result of a substitution is split at whitespace, which approximates the
    /// elements of a list such as `${files[@]}`.
    fn expand_in_double_quotes(
        &mut self,
        state: &mut ShellState,
        text: &str,
        is_quoted: bool,
        out: &mut Fields,
    ) {
        let mut rest = text;
        while let Some(at) = rest.find(['$', '`', '\\']) {
            out.push(&rest[..at]);
            rest = &rest[at..];
            // The piece is one escape or substitution. For `$name`, it is only the `$`, and the name is skipped below.
            let length = quote::step(rest).max(1);
            let (piece, after) = rest.split_at(length.min(rest.len()));
            rest = after;

            if let Some(escaped) = piece.strip_prefix('\\') {
                // In double quotes, a backslash escapes only these characters, and stays before any other. An escaped
                // line break disappears.
                let is_escape = escaped.starts_with(['$', '`', '"', '\\', '\n']);
                out.push(if is_escape { escaped.trim_start_matches('\n') } else { piece });
            } else {
                let skipped = self.expand_substitution(state, piece, rest, is_quoted, out);
                rest = &rest[skipped..];
            }
        }

        out.push(rest);
        // `""` is an argument although it is empty. `is_open` says that the current word exists.
        if text.is_empty() {
            out.is_open = true;
        }
    }

    /// Expands `$name`, `${…}`, `$(…)` or a command in backticks. Returns the number of bytes of
    /// `after` that it consumed.
    ///
    /// For `$name`, `piece` is only the `$`, and the name starts `after`. All other forms are completely in
    /// `piece`.
    fn expand_substitution(
        &mut self,
        state: &mut ShellState,
        piece: &str,
        after: &str,
        is_quoted: bool,
        out: &mut Fields,
    ) -> usize {
        let mut consumed = 0;
        let value = match piece.as_bytes() {
            [b'`', ..] => self.command_substitution(state, piece[1..].trim_end_matches('`')),
            // Arithmetic, `$((…))`, is not evaluated.
            [b'$', b'(', b'(', ..] => placeholder::unknown(),
            [b'$', b'(', .., b')'] => self.command_substitution(state, &piece[2..piece.len() - 1]),
            // The closing bracket is missing.
            [b'$', b'(', ..] => self.command_substitution(state, &piece[2..]),
            [b'$', b'{', .., b'}'] => self.expand_parameter(state, &piece[2..piece.len() - 1]),
            [b'$', b'{', ..] => self.expand_parameter(state, &piece[2..]),
            _ => {
                // Special parameters such as `$1` and `$@` have one character.
                consumed = match after.chars().next() {
                    Some(it) if it.is_ascii_digit() || "@*#?$!-".contains(it) => 1,
                    _ => name_length(after),
                };
                if consumed == 0 {
                    out.push("$");
                    return 0;
                }
                self.read(state, &after[..consumed])
            }
        };

        // Repeated lines such as `A=$A$A` grow exponentially, so give up on the script if a value gets too long.
        if value.len() > MAX_VALUE || out.current.len() > MAX_VALUE {
            self.facts.budget.exceed();
        }
        if !self.facts.budget.spend(value.len()) {
            return consumed;
        }

        // Outside quotes, the shell splits the value into fields at whitespace.
        if is_quoted {
            out.push_owned(value);
        } else {
            let count = out.done.len();
            out.split(&value);
            // Each new field counts towards the work limit, roughly as 32 bytes.
            self.facts.budget.spend(32 * (out.done.len() - count));
        }
        consumed
    }

    /// Returns the value of `${text}`, including operators such as `${TAG:-latest}` and `${file%.yml}`. What is unknown
    /// until the deploy becomes a placeholder.
    ///
    /// The forms with and without a colon, such as `:-` and `-`, are treated alike.
    fn expand_parameter(&mut self, state: &mut ShellState, text: &str) -> String {
        if self.facts.budget.is_exceeded() {
            return placeholder::unknown();
        }
        if let Some(name) = text.strip_prefix('!') {
            // `${!name[@]}` lists the keys of an array. Other indirect references are unknown.
            let keys = name.strip_suffix("[@]").or_else(|| name.strip_suffix("[*]"));
            return keys.map_or_else(placeholder::unknown, |it| state.value(&format!("!{it}")));
        }

        let (name, operation) = self.parameter_name(state, text);
        if name.is_empty() {
            return placeholder::unknown();
        }

        // Copying the value counts towards the work limit.
        let current_value =
            state.variables.get(&name).filter(|it| self.facts.budget.spend(it.len()));
        if operation.is_empty() {
            return self.read(state, &name);
        }
        let current_value = current_value.map(str::to_owned);

        // `${NAME:-word}` uses a default.
        if let Some(word) = operation.strip_prefix(":-").or_else(|| operation.strip_prefix('-')) {
            return self.or_default(state, &name, current_value, word);
        }
        // `${NAME:=word}` also assigns the default, unless the variable is known to have a value.
        if let Some(word) = operation.strip_prefix(":=").or_else(|| operation.strip_prefix('=')) {
            if let Some(value) = state.literal(&name).filter(|it| !it.is_empty()) {
                return value.to_owned();
            }
            let value = self.or_default(state, &name, current_value, word);
            state.set(&name, &value);
            return value;
        }
        // `${NAME:+word}` gives the word only if the variable is set.
        if let Some(word) = operation.strip_prefix(":+").or_else(|| operation.strip_prefix('+')) {
            return if current_value.is_some() { self.string(state, word) } else { String::new() };
        }

        let value = self.read(state, &name);
        // `${NAME:?message}` yields the value. A substring such as `${NAME:0:7}` is approximated by the whole
        // value.
        if operation.starts_with([':', '?']) {
            return value;
        }
        // An unknown value cannot be edited, so the result is another placeholder.
        if !placeholder::is_known(&value) {
            return trimmed_placeholder(&value, operation);
        }
        self.edited_value(state, value, operation)
    }

    /// Splits the inside of `${…}` into the name under which its value is stored, and the rest.
    fn parameter_name<'a>(&mut self, state: &mut ShellState, text: &'a str) -> (String, &'a str) {
        let end = if text.starts_with(['@', '*']) { 1 } else { name_length(text) };
        let (name, rest) = text.split_at(end);
        let Some((key, rest)) = rest.strip_prefix('[').and_then(|it| it.split_once(']')) else {
            return (name.to_owned(), rest);
        };

        match self.string(state, key).as_str() {
            "@" | "*" | "0" => (name.to_owned(), rest),
            key => (format!("{name}[{key}]"), rest),
        }
    }

    /// Applies the `operation` of a Bash expansion to a known `value`, as `${file%.yml}` does to derive a stack name.
    ///
    /// `%` and `#` remove a suffix or a prefix, `/` replaces text, and `,` and `^` change the case of the whole value.
    /// Doubled, `%` and `#` take the longest match, and `/` replaces all. Any other operator gives an unknown value.
    /// `operation` must not be empty.
    fn edited_value(&mut self, state: &mut ShellState, value: String, operation: &str) -> String {
        let operator = operation.as_bytes()[0];
        let is_doubled = operation.as_bytes().get(1) == Some(&operator);
        let word = operation.get(1 + usize::from(is_doubled)..).unwrap_or_default();

        match operator {
            b'%' | b'#' => {
                let at_end = operator == b'%';
                cut(&value, &self.string(state, word), is_doubled, at_end)
            }
            b'/' => {
                let (from, to) = word.split_once('/').unwrap_or((word, ""));
                let from = self.string(state, from);
                let to = self.string(state, to);
                if from.is_empty() {
                    value
                } else if from == "#" && !is_doubled {
                    // `${files[@]/#/-c }` puts `-c ` before each element.
                    value.split_whitespace().map(|it| to.clone() + it).collect::<Vec<_>>().join(" ")
                } else if is_doubled {
                    self.facts.budget.replace(&value, &from, &to)
                } else {
                    value.replacen(&from, &to, 1)
                }
            }
            b',' => value.to_lowercase(),
            b'^' => value.to_uppercase(),
            _ => placeholder::unknown(),
        }
    }

    /// Returns the value of `${name:-word}`. `set` is the value that the script has given the variable. Without one,
    /// the caller can still supply it, so the result is a placeholder, which carries the default if that is known. An
    /// empty value counts as none.
    fn or_default(
        &mut self,
        state: &mut ShellState,
        name: &str,
        set: Option<String>,
        word: &str,
    ) -> String {
        let set = set.filter(|it| !it.is_empty());
        set.unwrap_or_else(|| {
            let word = self.string(state, word);
            placeholder::variable(name, Some(&word))
        })
    }

    /// Returns the result of the command substitution `$(script)`: its output if that is known, and otherwise a
    /// placeholder.
    ///
    /// If the output comes from a file, as in `$(cat .env)`, the placeholder names that file, and `self.substitutions`
    /// keeps the details. A later `export` or `for` can then read it.
    fn command_substitution(&mut self, state: &mut ShellState, script: &str) -> String {
        let printed = self.printed(state, script);
        if let Some(text) = printed.text {
            return text.trim_end_matches('\n').to_owned();
        }

        let word = match printed.sources.first() {
            // A placeholder can't contain another, so `$STAGE.env` is named `_.env`. A path such as `$1` could be any
            // file, so it is left to the next arms, which give a plain unknown value for it.
            Some(it) if !placeholder::is_known(&it.path) && is_specific(path::name(&it.path)) => {
                placeholder::excerpt(
                    &placeholder::display_with_wildcards(&it.path).replace('*', "_"),
                )
            }
            // After a filter such as `cut`, the output counts as an excerpt, and not as the content of the file.
            Some(it) if printed.is_changed => placeholder::excerpt(&it.path),
            Some(it) => placeholder::content(&it.path),
            None => return placeholder::unknown(),
        };
        self.substitutions.insert(word.clone(), printed);
        word
    }

    /// Interprets a script in a subshell and returns its output.
    pub(in crate::repository::discovery) fn printed(
        &mut self,
        state: &ShellState,
        script: &str,
    ) -> ProgramOutput {
        if !self.facts.budget.spend(state.copied_size(state.addresses())) {
            return ProgramOutput::default();
        }
        let inner = ShellState { output: StandardStream::default(), ..state.clone() };
        self.captures += 1;
        let states = self.nested(vec![inner], script);
        self.captures -= 1;
        states.into_iter().next().map_or_default(|mut it| it.output.take())
    }
}

/// Returns the length in bytes of the plain text, quote or expansion that `text` starts with.
fn piece_length(text: &str, first: char) -> usize {
    let ends_plain_text = |it: &u8| quote::is_special(*it) || matches!(it, b'<' | b'>');
    match text.as_bytes().iter().position(ends_plain_text).unwrap_or(text.len()) {
        0 => quote::step(text).max(first.len_utf8()).min(text.len()),
        length => length,
    }
}

/// Returns the length of the name of a variable at the start of `text`.
fn name_length(text: &str) -> usize {
    text.find(|it: char| !(it.is_ascii_alphanumeric() || it == '_')).unwrap_or(text.len())
}

/// Returns the placeholder for an unknown value with a prefix or suffix removed, as in
/// `${file%.yml}`. It is named after the variable and the operator, so equal expressions get equal
/// placeholders.
fn trimmed_placeholder(value: &str, operator: &str) -> String {
    match placeholder::parts(value).as_slice() {
        [StringPart::Variable(name, _)] if operator.starts_with(['%', '#']) => {
            placeholder::variable(&format!("{name}{operator}"), None)
        }
        _ => placeholder::unknown(),
    }
}

/// Removes what matches a `pattern` from a value: from its end for `${value%pattern}`, which is `at_end`, or from its
/// start for `${value#pattern}`. `is_longest` means `%%` or `##`.
///
/// A `*` is supported only at the end of a suffix, or at the start of a prefix. Otherwise, the value stays as it is.
fn cut(value: &str, pattern: &str, is_longest: bool, at_end: bool) -> String {
    let Some(star) = pattern.find('*') else {
        let cut = if at_end { value.strip_suffix(pattern) } else { value.strip_prefix(pattern) };
        return cut.unwrap_or(value).to_owned();
    };

    let before = &pattern[..star];
    let after = pattern[star + 1..].trim_start_matches('*');
    let is_text_then_star = !before.is_empty() && after.is_empty();
    let is_star_then_text = before.is_empty() && !after.is_empty();
    let kept = if at_end && is_text_then_star {
        // As in `%.*` and `%%.*`.
        let at = if is_longest { value.find(before) } else { value.rfind(before) };
        at.map(|it| &value[..it])
    } else if !at_end && is_star_then_text {
        // As in `#*/` and `##*/`.
        let at = if is_longest { value.rfind(after) } else { value.find(after) };
        at.map(|it| &value[it + after.len()..])
    } else {
        None
    };
    kept.unwrap_or(value).to_owned()
}

/// Performs brace expansion, which turns `{a,b}.yml` into `a.yml` and `b.yml`.
fn braces(word: &str) -> Vec<Cow<'_, str>> {
    const MAX_PAIRS: usize = 4;

    let mut found = vec![Cow::from(word)];

    for _ in 0..MAX_PAIRS {
        let next = expand_one_pair(&found);
        if next == found {
            break;
        }
        found = next;
    }
    found
}

/// Performs one round of Bash's brace expansion, which expands the first pair in each word: `{a,b}.{yml,env}` becomes
/// `a.{yml,env}` and `b.{yml,env}`. Once there are too many results, the remaining words stay as they are.
fn expand_one_pair<'w>(words: &[Cow<'w, str>]) -> Vec<Cow<'w, str>> {
    const MAX_RESULTS: usize = 1000;

    let mut expanded = Vec::new();
    for word in words {
        match brace(word) {
            Some((open, close)) if expanded.len() < MAX_RESULTS => {
                let prefix = &word[..open];
                let suffix = &word[close + 1..];
                let choices = word[open + 1..close].split(',');
                expanded
                    .extend(choices.map(|choice| Cow::from(format!("{prefix}{choice}{suffix}"))));
            }
            _ => expanded.push(word.clone()),
        }
    }
    expanded
}

/// Returns the offsets of the first unquoted pair of braces that contains a comma.
fn brace(word: &str) -> Option<(usize, usize)> {
    let mut at = 0;
    while at < word.len() {
        if word[at..].starts_with('{') {
            let end = at + word[at..].find('}')?;
            if word[at..end].contains(',') && !word[at..end].contains(['$', '"', '\'', ' ']) {
                return Some((at, end));
            }
        }
        at += quote::step(&word[at..]).max(1);
    }
    None
}
