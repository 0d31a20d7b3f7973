//! Parses a shell script. It notes the first syntax error, and goes on after it.

use crate::shell::command::{Redirect, ShellCommand, SimpleCommand, fill};
use crate::shell::quote;

/// The maximum nesting depth of commands.
pub(super) const DEPTH: usize = 60;

/// A parsed script. Offsets are in bytes.
#[derive(Debug)]
pub struct ParsedScript {
    pub commands: Vec<ShellCommand>,
    /// The offset of the first word that had to be skipped.
    pub skipped: Option<usize>,
    /// The offset of the first thing that Bash refuses. For a block or a quote that stays open, it is their start.
    pub error: Option<usize>,
}

/// Parses a shell script into a syntax tree, without running or expanding anything.
///
/// It never fails. The result has the offset of the first syntax error, and parsing goes on after it, so that a
/// later `docker stack deploy` is still found.
pub fn parse(text: &str) -> ParsedScript {
    let mut skipped = None;
    let mut parser = ShellParser { text, ..ShellParser::default() };
    let mut commands = Vec::new();

    while parser.at < text.len() {
        let before = parser.at;
        commands.extend(parser.list(&[]));

        // `list` stops early at something that can't start a command, such as a `done` or `)` without its opener.
        // Record the error, skip that word, and go on. `skipped` tells callers where the first such gap is.
        if parser.at < text.len() {
            skipped.get_or_insert(parser.at);
            parser.refuse(parser.at);
            parser.skip_word();
        }
        // Always advance, even on invalid input.
        if parser.at == before {
            parser.at = parser.next_at();
        }
    }

    // The text of a here-document follows its command, so it is added to the tree only now.
    let here = std::mem::take(&mut parser.here);
    for command in &mut commands {
        fill(command, &here);
    }
    ParsedScript { commands, skipped, error: parser.error }
}

#[derive(Default)]
pub(super) struct ShellParser<'t> {
    text: &'t str,
    pub(super) at: usize,
    pub(super) depth: usize,
    /// The here-documents whose text starts after the next line break, as `(index, delimiter)`.
    pending_here: Vec<(usize, String)>,
    here: Vec<(usize, String)>,
    error: Option<usize>,
    /// Whether valid syntax may have been misread, so that later errors mean nothing.
    is_lost: bool,
}

const ENDS: [&str; 8] = ["then", "fi", "done", "else", "elif", "esac", "}", "do"];

impl ShellParser<'_> {
    pub(super) fn rest(&self) -> &str {
        &self.text[self.at..]
    }

    /// Notes a syntax error at an offset.
    pub(super) fn refuse(&mut self, at: usize) {
        if !self.is_lost {
            self.error.get_or_insert(at);
        }
    }

    fn next_at(&self) -> usize {
        self.at + self.rest().chars().next().map_or(1, char::len_utf8)
    }

    /// Skips spaces, comments and escaped line breaks.
    pub(super) fn skip_spaces(&mut self) {
        loop {
            let rest = self.rest();
            let cut = match rest.as_bytes() {
                [b' ' | b'\t' | b'\r', ..] => 1,
                [b'\\', b'\n', ..] => 2,
                [b'\\', b'\r', b'\n', ..] => 3,
                [b'#', ..] => rest.find('\n').unwrap_or(rest.len()),
                _ => return,
            };
            self.at += cut;
        }
    }

    /// Skips whitespace, comments and the command separators `;` and `&`. After a line break, it also consumes the
    /// pending here-documents.
    pub(super) fn separators(&mut self) {
        loop {
            self.skip_spaces();
            let rest = self.rest();
            if rest.starts_with('\n') {
                self.line_break();
                continue;
            }

            // The `;;` that ends an arm of `case` and the redirection `&>` only start like separators.
            let is_other_operator = self.end_of_arm().is_some() || rest.starts_with("&>");
            if is_other_operator || !rest.starts_with([';', '&']) {
                return;
            }
            // `&&` needs a command before it, so it is a syntax error here.
            if rest.starts_with("&&") {
                self.refuse(self.at);
            }
            self.at += 1;
        }
    }

    /// Returns the operator that ends an arm of `case`, if it comes next.
    pub(super) fn end_of_arm(&self) -> Option<&'static str> {
        [";;&", ";;", ";&"].into_iter().find(|it| self.rest().starts_with(it))
    }

    /// Consumes a line break, and the here-documents that start after it.
    fn line_break(&mut self) {
        self.at += 1;
        for (number, end) in std::mem::take(&mut self.pending_here) {
            let start = self.at;
            let stop = self.skip_through_line(&end);
            self.here[number] = (start, self.text[start..stop.max(start)].to_owned());
        }
    }

    /// Skips lines through the one that is `delimiter`. Returns its offset, or the end of the text.
    fn skip_through_line(&mut self, delimiter: &str) -> usize {
        for line in self.text[self.at..].split_inclusive('\n') {
            let start = self.at;
            self.at += line.len();
            if line.trim() == delimiter {
                return start;
            }
        }
        self.text.len()
    }

    /// Consumes a reserved word if it comes next, and returns whether it did.
    pub(super) fn eat_keyword(&mut self, word: &str) -> bool {
        self.separators();
        let found = self.is_at_keyword(word);
        if found {
            self.at += word.len();
        }
        found
    }

    pub(super) fn is_at_keyword(&self, word: &str) -> bool {
        let rest = self.rest();
        // The first byte decides nearly all of these many comparisons.
        rest.as_bytes().first() == word.as_bytes().first()
            && rest.starts_with(word)
            && rest[word.len()..]
                .chars()
                .next()
                .is_none_or(|it| it.is_whitespace() || ";&|()<>".contains(it))
    }

    /// Parses commands up to one of the keywords `ends`, or a closing parenthesis.
    ///
    /// That word is not consumed. If `ends` is empty, any closing keyword such as `fi` or `done` ends the list.
    /// `is_lost` means that valid syntax may have been misread, so no later error is recorded.
    pub(super) fn list(&mut self, ends: &[&str]) -> Vec<ShellCommand> {
        let mut commands: Vec<ShellCommand> = Vec::new();
        self.depth += 1;
        // Limit the nesting, so that a script can't overflow the stack.
        self.is_lost |= self.depth > DEPTH;

        loop {
            self.separators();
            if self.is_at_end_of_list(ends) || self.depth > DEPTH {
                break;
            }

            let before = self.at;
            let Some(first) = self.pipe() else { break };
            let chain_start = commands.len();
            self.chain(first, &mut commands);
            self.expect_end_of_command();

            // A command in the background runs in a subshell.
            if self.rest().starts_with('&') && !self.rest().starts_with("&&") {
                let body = commands.split_off(chain_start);
                commands.push(ShellCommand::Group { body, is_subshell: true });
            }

            // Always advance, even on invalid input.
            if self.at == before {
                self.at = self.next_at();
            }
        }

        self.depth -= 1;
        commands
    }

    /// Whether a list ends here. Without `ends`, any closing keyword ends it.
    fn is_at_end_of_list(&self, ends: &[&str]) -> bool {
        let rest = self.rest();
        let ends = if ends.is_empty() { &ENDS } else { ends };
        rest.is_empty()
            || rest.starts_with(')')
            || self.end_of_arm().is_some()
            || ends.iter().any(|it| self.is_at_keyword(it))
    }

    fn expect_end_of_command(&mut self) {
        self.skip_spaces();
        let rest = self.rest();
        let is_end = rest.is_empty()
            || rest.starts_with(['\n', ';', '&', ')'])
            || ENDS.iter().any(|it| self.is_at_keyword(it));
        if !is_end {
            self.refuse(self.at);
        }
    }

    /// Parses the `&&` and `||` operators after `first`, and appends the resulting commands.
    ///
    /// The syntax tree has no node for these operators. `[ -f .env ] && . ./.env` becomes an `if`, whereas
    /// `cd app && make` becomes two commands in a row, as if the first always succeeded.
    fn chain(&mut self, first: ShellCommand, commands: &mut Vec<ShellCommand>) {
        let mut last = first;
        // Each condition wraps the commands before it, so a chain is cut after `DEPTH` operators to bound the depth of
        // the tree. `is_lost` then suppresses later syntax errors, which the cut may have caused.
        for length in 1..=DEPTH {
            self.is_lost |= length == DEPTH;
            self.skip_spaces();
            let rest = self.rest();
            let is_and = rest.starts_with("&&");
            if !is_and && !rest.starts_with("||") {
                break;
            }

            self.at += 2;
            self.separators();
            let Some(next) = self.pipe() else { break };

            // `is_test` holds for `[`, `[[` and `test`, and for an `If`, such as one that this loop has just built.
            last = if is_test(&last) {
                // `[ … ] && b` has `b` as its `then`, and `[ … ] || b` has it as its `else`.
                let (then, otherwise) =
                    if is_and { (vec![next], Vec::new()) } else { (Vec::new(), vec![next]) };
                ShellCommand::If { arms: vec![(vec![last], then)], otherwise }
            } else if is_and {
                // In `a && b`, `a` is assumed to succeed, so `b` simply follows it.
                commands.push(last);
                next
            } else {
                // In `a || b`, `a` runs, and `b` may or may not. So `b` is a branch with an empty condition.
                commands.push(last);
                ShellCommand::If { arms: vec![(Vec::new(), vec![next])], otherwise: Vec::new() }
            };
        }
        commands.push(last);
    }

    /// Parses a pipeline such as `a | b`, or a single command. Returns `None` if no command starts here.
    fn pipe(&mut self) -> Option<ShellCommand> {
        let mut stages = vec![self.command()?];
        loop {
            self.skip_spaces();
            let rest = self.rest();
            if !rest.starts_with('|') || rest.starts_with("||") {
                break;
            }
            // Bash's `|&` also pipes standard error.
            self.at += if rest.starts_with("|&") { 2 } else { 1 };
            // The next stage can be on a later line.
            self.separators();
            let Some(next) = self.command() else { break };
            stages.push(next);
        }
        if stages.len() == 1 { stages.pop() } else { Some(ShellCommand::Pipe(stages)) }
    }

    /// Parses one simple or compound command with its redirections. A leading `!` is ignored.
    ///
    /// Returns `None` if no command starts here. `refuse` records a syntax error, but doesn't stop the parser.
    pub(super) fn command(&mut self) -> Option<ShellCommand> {
        self.skip_spaces();
        if self.is_at_keyword("!") {
            self.at += 1;
            self.skip_spaces();
        }
        self.skip_time_of_block();
        // `coproc` is valid but not modeled, so an error after it may be false. `is_lost` suppresses those.
        self.is_lost |= self.is_at_keyword("coproc");
        // A closing keyword such as `fi` can't start a command.
        if ENDS.iter().any(|it| self.is_at_keyword(it)) {
            self.refuse(self.at);
        }

        let command = self.compound();
        let Some(command) = command else { return self.simple().map(ShellCommand::Simple) };

        // A compound command can be followed by redirections, as in `done < hosts.txt`.
        let mut redirects = Vec::new();
        loop {
            self.skip_spaces();
            let Some(redirect) = self.redirect() else { break };
            redirects.push(redirect);
        }
        Some(if redirects.is_empty() {
            command
        } else {
            ShellCommand::Redirected(Box::new(command), redirects)
        })
    }

    /// Skips a `time` that measures a compound command. Before a program, it is a wrapper.
    fn skip_time_of_block(&mut self) {
        let start = self.at;
        if self.is_at_keyword("time") {
            self.at += "time".len();
            self.skip_spaces();
            if !self.rest().starts_with('(') && self.opening_keyword().is_none() {
                self.at = start;
            }
        }
    }

    /// Parses `[[ … ]]`, in which operators and parentheses are words.
    ///
    /// In `[[ -f a && -f b ]]`, the `&&` must not end the command. The result has all words, including both
    /// brackets. An operator is read one character at a time, so `&&` gives two words. A missing `]]` is recorded
    /// as a syntax error.
    fn test_words(&mut self) -> Vec<String> {
        let start = self.at;
        let mut words: Vec<String> = Vec::new();
        loop {
            self.skip_spaces();
            let last = words.last().map_or("", String::as_str);
            if last == "]]" {
                return words;
            }

            let rest = self.rest();
            let next = rest.trim_start();
            // The test goes on in the next line only next to an operator, a bracket or a comment.
            let continues = matches!(last, "[[" | "&" | "|" | "(")
                || next.starts_with(['&', '|', ')', ']', '#']);
            let ends_with_line = rest.starts_with('\n') && !continues;
            // The `]]` is missing if the script, the command or the line ends first.
            if rest.is_empty() || rest.starts_with("; ") || ends_with_line {
                self.refuse(start);
                return words;
            }

            if rest.starts_with('\n') {
                self.at += rest.len() - next.len();
            } else {
                let from = self.at;
                self.skip_word();
                words.push(self.text[from..self.at].to_owned());
            }
        }
    }

    /// Parses the words and redirections of a simple command, such as `TAG=1 make > log`. If there are none, it records
    /// a syntax error and returns `None`.
    fn simple(&mut self) -> Option<SimpleCommand> {
        let mut command = SimpleCommand { at: self.at, ..SimpleCommand::default() };
        // Inside `[[ … ]]`, operators such as `&&` and `<` are ordinary words.
        if self.is_at_keyword("[[") {
            command.words = self.test_words();
        }
        loop {
            self.skip_spaces();
            if let Some(it) = self.redirect() {
                command.redirects.push(it);
            } else if let Some(it) = self.word() {
                command.words.push(it);
            } else {
                break;
            }
        }

        if command.words.is_empty() && command.redirects.is_empty() {
            self.refuse(command.at);
            return None;
        }
        Some(command)
    }

    /// Parses a redirection. Irrelevant ones, such as `2>&1`, become [`Redirect::Other`].
    ///
    /// Returns `None`, and consumes nothing, if none starts here. The analysis needs to know what a command reads
    /// and which files its output goes to, so standard error counts as irrelevant.
    fn redirect(&mut self) -> Option<Redirect> {
        let rest = self.rest();
        if !matches!(rest.as_bytes(), [b'<' | b'>' | b'&' | b'0'..=b'9', ..]) {
            return None;
        }

        // The sign can follow a file descriptor, as in `2>`, or the `&` of `&>`.
        let digits = rest.bytes().take_while(u8::is_ascii_digit).count();
        let prefix_length = if rest.starts_with("&>") { 1 } else { digits };
        let sign = &rest[prefix_length..];
        let is_process_substitution = sign.starts_with("<(") || sign.starts_with(">(");
        // `<(sort a)` is a word of the command, although it starts with the same sign.
        if is_process_substitution {
            return None;
        }

        let sign = ["<<<", "<<-", "<<", "<&", "<>", "<", ">>", ">&", ">|", ">"]
            .into_iter()
            .find(|it| sign.starts_with(it))?;
        let is_stderr = rest.starts_with('2');

        self.at += prefix_length + sign.len();
        self.skip_spaces();
        let at = self.at;
        let target = self.word().unwrap_or_default();
        if target.is_empty() {
            self.refuse(at);
        }

        Some(match sign {
            // The text of a here-document starts on the next line, so only reserve a slot for it now.
            "<<" | "<<-" => {
                let delimiter = target.replace(['\'', '"', '\\'], "");
                self.pending_here.push((self.here.len(), delimiter));
                self.register_here(at, String::new())
            }
            "<<<" => self.register_here(at, target),
            "<" => Redirect::From(target),
            ">>" if !is_stderr => Redirect::Append(target),
            ">" | ">|" if !is_stderr => Redirect::To(target),
            _ => Redirect::Other,
        })
    }

    /// Stores a here-document or here-string. The redirection has only its index, until [`fill`] completes it.
    fn register_here(&mut self, offset: usize, text: String) -> Redirect {
        let index = self.here.len();
        self.here.push((offset, text));
        Redirect::Here { at: index, text: String::new() }
    }

    fn skip_word(&mut self) {
        if self.word().is_none() {
            self.at = self.next_at().min(self.text.len());
        }
    }

    /// Parses one word, keeping its quotes. Returns `None` if no word starts here.
    pub(super) fn word(&mut self) -> Option<String> {
        let start = self.at;
        self.at += quote::word(self.rest());

        // An extended pattern such as `@(a|b)` is read as a part of its word, except after an `=`, as in an assignment.
        let is_assignment = self.text[start..self.at].contains('=');
        while !is_assignment
            && self.rest().starts_with('(')
            && self.text[start..self.at].ends_with(['?', '*', '+', '@', '!'])
        {
            self.at += 1 + quote::bracket(&self.rest()[1..]);
            self.at += quote::word(self.rest());
        }

        let word = &self.text[start..self.at];
        // In `$(case $x in a) …)`, the `)` after the pattern is mistaken for the end of the substitution. `is_lost`
        // suppresses the false syntax errors that would follow.
        self.is_lost |= word.contains(' ')
            && word.split_once("$(").is_some_and(|(_, inner)| inner.contains("case "));
        // An unclosed quote or bracket is a syntax error. Such a word runs to the end of the script, and takes in both
        // characters that are appended here as a test. A final backslash, which is valid, takes only the line break.
        let is_unclosed =
            self.rest().is_empty() && quote::word(&format!("{word}\n ")) > word.len() + 1;
        if is_unclosed {
            self.refuse(start);
        }
        (!word.is_empty()).then(|| word.to_owned())
    }
}

fn is_test(command: &ShellCommand) -> bool {
    let ShellCommand::Simple(it) = command else {
        return matches!(command, ShellCommand::If { .. });
    };
    it.words.first().is_some_and(|it| matches!(it.as_str(), "[" | "[[" | "test"))
}
