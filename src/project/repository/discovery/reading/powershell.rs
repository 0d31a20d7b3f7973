//! Translates PowerShell into the POSIX shell, as far as deploy commands need it.
//!
//! Conditions are not evaluated, so every branch is followed.

use swarm_plan_core::shell::is_shell_identifier;

/// The maximum depth of nested brackets.
const MAX_DEPTH: usize = 24;

/// A value that is not known.
const UNKNOWN: &str = "$(unknown)";

/// The keywords that start a statement with a block.
const COMPOUND: [&str; 11] = [
    "if", "elseif", "else", "foreach", "for", "while", "function", "switch", "try", "catch",
    "finally",
];

/// Returns a shell script with the same commands on the same lines.
pub(crate) fn translate(script: &str) -> String {
    let mut lexer = Lexer { rest: script, line: 0, depth: 0 };
    let mut writer = Writer::default();
    while !lexer.rest.is_empty() {
        writer.statements(&lexer.tokens());
    }
    writer.script
}

#[derive(Debug)]
struct Token {
    kind: Kind,
    /// The 0-based line number.
    line: usize,
}

#[derive(Debug)]
enum Kind {
    /// A word in the syntax of the shell.
    Word(String),
    /// The start of an assignment in the syntax of the shell, such as `export TAG=` or `files+=`.
    Assignment(String),
    /// `(…)`, `@(…)` or `$(…)`.
    Parentheses(Vec<Token>),
    Block(Vec<Token>),
    Comma,
    Pipe,
    /// A line break, `;`, `&&` or `||`.
    End,
}

impl Token {
    fn word(&self) -> Option<&str> {
        if let Kind::Word(word) = &self.kind { Some(word) } else { None }
    }

    fn is(&self, keyword: &str) -> bool {
        self.word().is_some_and(|it| it.eq_ignore_ascii_case(keyword))
    }
}

struct Lexer<'t> {
    rest: &'t str,
    line: usize,
    depth: usize,
}

impl<'t> Lexer<'t> {
    fn advance(&mut self, length: usize) -> &'t str {
        let (taken, rest) = self.rest.split_at(length.min(self.rest.len()));
        self.line += taken.matches('\n').count();
        self.rest = rest;
        taken
    }

    fn eat(&mut self, prefix: &str) -> bool {
        let start = self.rest.get(..prefix.len());
        let is_there = start.is_some_and(|it| it.eq_ignore_ascii_case(prefix));
        if is_there {
            self.advance(prefix.len());
        }
        is_there
    }

    fn next(&mut self) -> Option<char> {
        let character = self.rest.chars().next()?;
        self.advance(character.len_utf8());
        Some(character)
    }

    fn skip_past(&mut self, end: &str) {
        self.advance(self.rest.find(end).map_or(self.rest.len(), |it| it + end.len()));
    }

    fn take_while(&mut self, keep: impl Fn(char) -> bool) -> &'t str {
        self.advance(self.rest.find(|it| !keep(it)).unwrap_or(self.rest.len()))
    }

    /// Reads PowerShell tokens up to the next unmatched `)` or `}`, which is consumed, or to the end of the text.
    ///
    /// `token` calls this again for the inside of each bracket, so the result is a tree. At `MAX_DEPTH`, nothing is
    /// read, which limits the recursion.
    fn tokens(&mut self) -> Vec<Token> {
        let mut tokens: Vec<Token> = Vec::new();
        if self.depth >= MAX_DEPTH {
            return tokens;
        }

        self.depth += 1;
        loop {
            self.take_while(|it| it != '\n' && it.is_whitespace());
            if self.rest.is_empty() || self.eat(")") || self.eat("}") {
                break;
            }

            let line = self.line;
            // There is no token for text such as a comment.
            let Some(kind) = self.token() else { continue };

            // `Kind::End` ends a statement, but a line break after a pipe or a comma does not.
            let continues =
                matches!(tokens.last().map(|it| &it.kind), Some(Kind::Pipe | Kind::Comma));
            if !(continues && matches!(kind, Kind::End)) {
                tokens.push(Token { kind, line });
            }
        }
        self.depth -= 1;
        tokens
    }

    /// Reads one token. Returns `None` after text that has no meaning here, such as a comment.
    fn token(&mut self) -> Option<Kind> {
        // `&&` must be tried before the call operator `&` is skipped.
        let kind = if self.eat("\n") || self.eat(";") || self.eat("&&") || self.eat("||") {
            Kind::End
        } else if self.skip_ignored() {
            return None;
        } else if self.eat("|") {
            Kind::Pipe
        } else if self.eat(",") {
            Kind::Comma
        } else if self.eat("(") || self.eat("@(") || self.eat("$(") {
            Kind::Parentheses(self.tokens())
        } else if self.eat("{") || self.eat("@{") {
            Kind::Block(self.tokens())
        } else if self.eat("@\"\n") {
            // The text of a here-string, in either kind of quotes, is not evaluated.
            self.skip_past("\n\"@");
            Kind::Word(UNKNOWN.to_owned())
        } else if self.eat("@'\n") {
            self.skip_past("\n'@");
            Kind::Word(UNKNOWN.to_owned())
        } else {
            self.assignment().unwrap_or_else(|| Kind::Word(self.word()))
        };
        Some(kind)
    }

    /// Skips a comment, a type annotation, an attribute, a line continuation or `&`. Returns whether there was one.
    fn skip_ignored(&mut self) -> bool {
        if self.eat("<#") {
            self.skip_past("#>");
        } else if self.eat("#") {
            self.take_while(|it| it != '\n');
        } else if self.eat("[") {
            self.take_while(|it| !matches!(it, ']' | '\n'));
            self.take_while(|it| it == ']');
        } else {
            return self.eat("`\n") || self.eat("&");
        }
        true
    }

    fn assignment(&mut self) -> Option<Kind> {
        let mut ahead = Lexer { ..*self };
        if !ahead.eat("$") {
            return None;
        }

        let (name, is_exported) = ahead.name();
        ahead.take_while(|it| it == ' ');
        let operator = ["=", "+="].into_iter().find(|it| ahead.eat(it))?;
        *self = ahead;
        let export = if is_exported { "export " } else { "" };
        Some(Kind::Assignment(format!("{export}{name}{operator}")))
    }

    /// Reads the name of a variable, and returns whether it is in the environment. Other names are
    /// case-insensitive, and are returned in lower case.
    fn name(&mut self) -> (String, bool) {
        let is_braced = self.eat("{");
        let is_exported = self.eat("env:");
        let _ = self.eat("script:") || self.eat("global:");
        let name = self.take_while(|it| it.is_ascii_alphanumeric() || it == '_');
        if is_braced {
            self.eat("}");
        }
        (if is_exported { name.to_owned() } else { name.to_ascii_lowercase() }, is_exported)
    }

    /// Reads one PowerShell word, and returns it in the syntax of the POSIX shell, for the shell interpreter. For
    /// example, `"stacks\$env:NAME.yml"` becomes `"stacks/${NAME}.yml"`.
    ///
    /// Both kinds of quotes become double quotes, with escapes for what single quotes kept literal.
    fn word(&mut self) -> String {
        // Splatting passes the elements of an array, as a variable without quotes does in the shell.
        let mut word = if self.eat("@") { self.variable(false) } else { String::new() };

        let mut quote = None;
        loop {
            let ends = |it: char| it.is_whitespace() || "(){};|,&".contains(it);
            if quote.is_none() && (self.rest.starts_with(ends) || self.rest.starts_with("`\n")) {
                return word;
            }

            let Some(character) = self.next() else { break };
            match (quote, character) {
                (None, '"' | '\'') => {
                    quote = Some(character);
                    word.push('"');
                }
                (Some(open), _) if open == character => {
                    quote = None;
                    word.push('"');
                }
                (None | Some('"'), '$') => word.push_str(&self.variable(quote.is_some())),
                // The backtick is PowerShell's escape character.
                (None | Some('"'), '`') => push_literal(&mut word, self.next().unwrap_or(' ')),
                // The `&` of `2>&1` must not end the word.
                (None, '>') if self.eat("&1") => word.push_str(">&1"),
                _ => push_literal(&mut word, character),
            }
        }
        if quote.is_some() { word + "\"" } else { word }
    }

    /// Reads the PowerShell variable or `(…)` after a `$`, and returns its equivalent in the POSIX shell.
    ///
    /// Properties of files are translated too, because loops use them to name stacks: `$file.Name` becomes
    /// `$(basename ${file})`. If the variable `is_quoted`, as in `"$name.yml"`, a dot is plain text instead.
    fn variable(&mut self, is_quoted: bool) -> String {
        if self.eat("(") {
            return value(&self.tokens()).join(" ");
        }

        let (name, _) = self.name();
        let name = match name.as_str() {
            // A lone `$` is literal.
            "" => return "\\$".to_owned(),
            "psscriptroot" => return "$(dirname $0)".to_owned(),
            "pwd" => "PWD",
            "args" => "@",
            name => name,
        };

        if is_quoted || !self.eat(".") {
            return format!("${{{name}}}");
        }

        let property = self.take_while(|it| it.is_ascii_alphanumeric() || it == '.');
        match property.to_ascii_lowercase().as_str() {
            "fullname" | "path" => format!("${{{name}}}"),
            "name" => format!("$(basename ${{{name}}})"),
            "basename" => format!("$(basename ${{{name}%.*}})"),
            "directoryname" => format!("$(dirname ${{{name}}})"),
            "mycommand.path" | "mycommand.definition" => "$0".to_owned(),
            _ => UNKNOWN.to_owned(),
        }
    }
}

fn push_literal(word: &mut String, character: char) {
    match character {
        '\\' => word.push('/'),
        '\n' => word.push('_'),
        '$' | '`' | '"' => word.extend(['\\', character]),
        _ => word.push(character),
    }
}

/// Translates the arguments of a command.
fn arguments(tokens: &[Token]) -> Vec<String> {
    let mut words: Vec<String> = Vec::new();
    for token in tokens {
        match &token.kind {
            Kind::Word(word) => words.push(word.clone()),
            Kind::Parentheses(inner) => words.extend(value(inner)),
            Kind::Pipe => words.push("|".to_owned()),
            Kind::Assignment(_) | Kind::Block(_) | Kind::Comma | Kind::End => {}
        }
    }
    words
}

/// Translates a PowerShell expression into words of the POSIX shell, one for each element. For example,
/// `@("a.yml", "b.yml")` gives two words, and `$dir + "/a.yml"` gives one.
fn value(tokens: &[Token]) -> Vec<String> {
    // Only the first stage of a pipeline is translated.
    let tokens = tokens.split(|it| matches!(it.kind, Kind::Pipe)).next().unwrap_or_default();
    let words = arguments(tokens);
    // A bare word, such as `Join-Path`, starts a command.
    if let Some(first) = tokens.first().and_then(Token::word)
        && first.starts_with(char::is_alphabetic)
    {
        return vec![command_result(first, &words)];
    }

    let is_list = tokens.iter().any(|it| matches!(it.kind, Kind::Parentheses(_) | Kind::Block(_)));
    let has_operator = words.iter().any(|it| it.starts_with('-'));
    let is_sum = words.iter().any(|it| it == "+");
    let operands = words.into_iter().filter(|it| it != "+");

    // Operators such as `-replace` are not evaluated. `+` joins its operands into one word, unless parentheses or
    // braces suggest a list.
    if has_operator && !is_list {
        vec![UNKNOWN.to_owned()]
    } else if is_sum && !is_list {
        vec![operands.collect()]
    } else {
        operands.collect()
    }
}

/// Translates the result of a few PowerShell commands that return paths into one word of the POSIX shell. For example,
/// `Get-ChildItem stacks` becomes `stacks/*`. The result of any other command is unknown. `words` start with the
/// command.
fn command_result(command: &str, words: &[String]) -> String {
    let has = |option: &str| words.iter().any(|it| it.eq_ignore_ascii_case(option));
    let paths: Vec<&str> =
        words[1..].iter().map(String::as_str).filter(|it| !it.starts_with('-')).collect();

    match (command.to_ascii_lowercase().as_str(), &paths[..]) {
        ("join-path" | "resolve-path", _) => paths.join("/"),
        ("split-path", [path]) if has("-leaf") => format!("$(basename {path})"),
        ("split-path", [path]) => format!("$(dirname {path})"),
        ("get-location", _) => "${PWD}".to_owned(),
        ("get-childitem" | "gci" | "dir" | "ls", _) => {
            let mut pattern = paths.join(if has("-recurse") { "/**/" } else { "/" });
            if !pattern.contains('*') {
                pattern.push_str(if paths.is_empty() { "*" } else { "/*" });
            }
            if has("-directory") { pattern + "/" } else { pattern }
        }
        _ => UNKNOWN.to_owned(),
    }
}

#[derive(Default)]
struct Writer {
    script: String,
    /// The line at the end of `script`, counted from zero.
    line: usize,
}

impl Writer {
    fn write(&mut self, line: usize, command: &str) {
        self.script.push_str(&"\n".repeat(line.saturating_sub(self.line)));
        self.line = self.line.max(line);
        self.script.extend([command, " ; "]);
    }

    /// Splits PowerShell `tokens` into statements, and writes the equivalent of each in the POSIX shell.
    fn statements(&mut self, mut tokens: &[Token]) {
        while let [first, rest @ ..] = tokens {
            let keyword = first.word().unwrap_or_default().to_ascii_lowercase();
            let is_compound = COMPOUND.contains(&keyword.as_str());

            // A statement ends with its block, or at a separator such as a line break or `;`. After a keyword such as
            // `if` or `foreach`, the block can start on the next line.
            let end = tokens.iter().position(|token| match token.kind {
                Kind::Block(_) => true,
                Kind::End => !is_compound,
                _ => false,
            });
            let (head, after) = tokens.split_at(end.unwrap_or(tokens.len()));

            match after.first().map(|it| &it.kind) {
                Some(Kind::Block(block)) => self.compound(first.line, &keyword, head, block),
                // `param(…)` declares the arguments of a script or a function.
                _ if keyword == "param" => self.parameters(rest.first()),
                _ => self.simple(head),
            }
            // Go on after the block or the separator.
            tokens = after.get(1..).unwrap_or_default();
        }
    }

    /// Writes the shell equivalent of a PowerShell statement with a block, such as `foreach ($f in $files) { … }`.
    ///
    /// `head` has the tokens before the block, and `keyword` is the first of them in lower case. The result goes on the
    /// same `line` as in the original. Each block starts with `true`, because the shell has no empty ones.
    fn compound(&mut self, line: usize, keyword: &str, head: &[Token], block: &[Token]) {
        let in_parentheses = head.iter().find_map(|token| match &token.kind {
            Kind::Parentheses(in_parentheses) => Some(&in_parentheses[..]),
            _ => None,
        });
        let is_piped_loop = head.last().is_some_and(|it| it.is("foreach-object") || it.is("%"));
        let for_loop = |name: &str, list: &[Token]| {
            let name = name.trim_matches(['$', '{', '}']);
            (format!("for {name} in {} ; do true", value(list).join(" ")), "done")
        };

        let (start, end) = match (keyword, in_parentheses) {
            // `foreach ($file in $files) { … }`
            ("foreach", Some([name, _, list @ ..])) => for_loop(name.word().unwrap_or("_"), list),
            // `$files | ForEach-Object { … }`, in which the item is `$_`.
            _ if is_piped_loop => for_loop("_", head),
            ("function", _) => {
                let name = head.get(1).and_then(Token::word).unwrap_or("unnamed");
                (format!("function {name} {{ true"), "}")
            }
            ("try" | "finally", _) => ("{ true".to_owned(), "}"),
            // Conditions are not translated, so any other block may or may not run.
            _ => ("if unknown ; then true".to_owned(), "fi"),
        };

        self.write(line, &start);
        if keyword == "function" {
            self.parameters(head.get(2));
        }
        self.statements(block);
        self.write(line, end);
    }

    /// Translates a list of parameters, which take the arguments in order.
    fn parameters(&mut self, list: Option<&Token>) {
        let Some(Token { kind: Kind::Parentheses(list), line }) = list else { return };
        for (index, parameter) in list.split(|it| matches!(it.kind, Kind::Comma)).enumerate() {
            let start = parameter.iter().position(|it| !matches!(it.kind, Kind::End));
            let Some((first, default)) = start.and_then(|it| parameter[it..].split_first()) else {
                continue;
            };
            let (Kind::Word(name) | Kind::Assignment(name)) = &first.kind else { continue };
            let name = name.trim_matches(['$', '{', '}', '=']);
            let default = value(default).join(" ");
            self.write(*line, &format!("{name}=${{{}:-{default}}}", index + 1));
        }
    }

    /// Translates an assignment, whose `start` ends with the operator.
    fn assignment(&mut self, line: usize, start: &str, expression: &[Token]) {
        // The command can be a deploy whose output is kept.
        if let Some(at) = expression.iter().position(|it| it.is("docker")) {
            self.simple(&expression[at..]);
        }

        let is_array = matches!(expression.first().map(|it| &it.kind), Some(Kind::Parentheses(_)));
        let value = match &value(expression)[..] {
            [single] if !is_array && !single.contains('*') => single.clone(),
            elements => format!("({})", elements.join(" ")),
        };
        self.write(line, &format!("{start}{value}"));
    }

    /// Translates a statement without a block.
    fn simple(&mut self, tokens: &[Token]) {
        let Some((first, rest)) = tokens.split_first() else { return };
        if let Kind::Assignment(start) = &first.kind {
            self.assignment(first.line, start, rest);
            return;
        }

        let mut words = arguments(tokens);
        if let Some(export) = as_export(&words) {
            self.write(first.line, &export);
            return;
        }

        for (index, word) in words.iter_mut().enumerate() {
            if let Some(replacement) = shell_equivalent(word, index) {
                replacement.clone_into(word);
            }
        }
        self.write(first.line, &words.join(" "));
    }
}

/// Translates `[Environment]::SetEnvironmentVariable(NAME, …)` or `Set-Item env:NAME …`. The value is left unknown.
fn as_export(words: &[String]) -> Option<String> {
    let (command, arguments) = words.split_first()?;
    let mut arguments = arguments.iter().map(|it| it.replace('"', ""));
    let name = match command.to_ascii_lowercase().as_str() {
        // The lexer has dropped `[Environment]`, like any type in brackets.
        "::setenvironmentvariable" => arguments.next()?,
        "invoke-expression" | "iex" => arguments.find(|it| it.contains("env:"))?,
        "set-item" | "si" | "new-item" | "ni" | "set-content" => arguments.find_map(|path| {
            let (drive, name) = path.split_once(':')?;
            drive.eq_ignore_ascii_case("env").then(|| name.trim_start_matches('/').to_owned())
        })?,
        _ => return None,
    };

    // A loop over the lines of an env file computes the name, so it might export any variable.
    Some(if is_shell_identifier(&name) {
        format!("export {name}={UNKNOWN}")
    } else {
        format!("export {UNKNOWN}")
    })
}

/// Returns the shell's word for the one at `index` in a command. It is empty for a parameter that needs no name.
fn shell_equivalent(word: &str, index: usize) -> Option<&'static str> {
    let is_program = index == 0;
    Some(match word.to_ascii_lowercase().trim_end_matches(".exe") {
        "docker" => "docker",
        "set-location" | "push-location" | "sl" | "chdir" if is_program => "cd",
        "get-content" | "gc" | "type" if is_program => "cat",
        "write-host" | "write-output" | "write-error" | "write-warning" if is_program => "echo",
        "throw" if is_program => "exit",
        "out-file" | "set-content" => "tee",
        "-path" | "-literalpath" | "-filepath" => "",
        _ => return None,
    })
}
