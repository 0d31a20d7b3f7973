//! Translates batch files into the POSIX shell, as far as deploy commands need it.

use rustc_hash::FxHashMap;

/// The maximum number of `if` and `for` in one command.
const MAX_DEPTH: usize = 8;

/// The longest name of a variable, in bytes.
const MAX_NAME: usize = 128;

/// Translates a Windows batch file into a POSIX shell script. Each command stays on its line, so that the line numbers
/// in reports stay right. Some, such as `goto` and `exit`, are dropped.
pub(crate) fn translate(script: &str) -> String {
    let mut translator = Translator::default();
    let mut translated = String::new();
    let mut lines = script.lines();
    while let Some(line) = lines.next() {
        let mut command = line.trim_end().to_owned();
        let mut line_count = 1;
        // A `^` at the end of a line continues the command on the next.
        while command.ends_with('^')
            && let Some(next) = lines.next()
        {
            command.pop();
            command.push_str(next.trim_end());
            line_count += 1;
        }

        translated.push_str(&translator.translate_command(&command, 0));
        translated.push_str(&"\n".repeat(line_count));
    }
    translated
}

#[derive(Default)]
struct Translator {
    /// The words that close the open parentheses, innermost last.
    closers: Vec<&'static str>,
    /// The first spelling of each variable, by its name in lower case.
    spellings: FxHashMap<String, String>,
}

/// Splits off the first word, which can contain quoted spaces.
fn split_word(text: &str) -> (&str, &str) {
    let mut is_quoted = false;
    let end = text.find(|character: char| {
        is_quoted ^= character == '"';
        !is_quoted && character.is_whitespace()
    });
    let (word, rest) = text.split_at(end.unwrap_or(text.len()));
    (word, rest.trim_start())
}

/// Returns the text after a keyword in any letter case, if the text starts with it.
fn strip_keyword<'t>(text: &'t str, keyword: &str) -> Option<&'t str> {
    let (word, rest) = split_word(text);
    word.eq_ignore_ascii_case(keyword).then_some(rest)
}

impl Translator {
    /// Translates one command of a Windows batch file into the POSIX shell, so that the shell interpreter can find its
    /// deploys. For example, `cd /d stacks` becomes `cd stacks`. Labels and comments become the empty string.
    ///
    /// `depth` counts the commands on the same line that enclose this one, such as `if` and `for`, to limit the
    /// recursion.
    fn translate_command(&mut self, text: &str, depth: usize) -> String {
        let text = text.trim_start_matches([' ', '\t', '@']);
        if depth > MAX_DEPTH || text.starts_with(':') {
            return String::new();
        }

        // Batch ends every block with `)`, but the shell needs `fi` or `done`, depending on what opened it.
        if let Some(rest) = text.strip_prefix(')') {
            let closer = self.closers.pop().unwrap_or_default();
            return match strip_keyword(rest.trim_start(), "else") {
                Some(body) => format!("else {}", self.translate_body(body, "fi", depth)),
                None => closer.to_owned(),
            };
        }

        let (word, rest) = split_word(text);
        let word = word.to_ascii_lowercase();
        match word.as_str() {
            // Labels can be reached with `goto`, so `exit` does not end the script.
            "" | "rem" | "goto" | "exit" | "setlocal" | "endlocal" => String::new(),
            "set" => self.translate_set(rest, depth),
            "if" => self.translate_if(rest, depth),
            "for" => self.translate_for(rest, depth),
            "call" => self.translate_command(rest, depth + 1),
            "cd" | "chdir" | "pushd" => {
                format!("cd {}", self.words(strip_keyword(rest, "/d").unwrap_or(rest)))
            }
            "type" => format!("cat {}", self.words(rest)),
            "docker" | "docker.exe" => format!("docker {}", self.words(rest)),
            _ => self.words(text),
        }
    }

    /// Translates the body of a batch file's `if` or `for` into the POSIX shell, and ends it with `closer`, which is
    /// `fi` or `done`. The body is a command, a command in parentheses, or the `(` that opens a block. `depth` limits
    /// the recursion.
    fn translate_body(&mut self, text: &str, closer: &'static str, depth: usize) -> String {
        let command = match text.strip_prefix('(') {
            None => text,
            Some(inner) => {
                let Some((first, rest)) = inner.split_once(')') else {
                    // The block goes on, so the line with its `)` writes the closer.
                    self.closers.push(closer);
                    return self.translate_command(inner, depth + 1);
                };
                if let Some(other) = strip_keyword(rest.trim_start(), "else") {
                    let first = self.translate_command(first, depth + 1);
                    return format!(
                        "{first} ; else {}",
                        self.translate_body(other, closer, depth + 1)
                    );
                }
                first
            }
        };
        format!("{} ; {closer}", self.translate_command(command, depth + 1))
    }

    /// Translates the text after the `set` of a batch file, such as `TAG=1` or `"TAG=1" & docker …`, into the POSIX
    /// shell. It becomes an `export`, because programs inherit all variables on Windows. `depth` limits the recursion.
    fn translate_set(&mut self, text: &str, depth: usize) -> String {
        // `/p` reads the value from the input, and `/a` calculates it.
        let computed = strip_keyword(text, "/p").or_else(|| strip_keyword(text, "/a"));
        let text = computed.unwrap_or(text);
        let (assignment, rest) = match text.strip_prefix('"') {
            Some(quoted) => quoted.split_once('"').unwrap_or((quoted, "")),
            None => text.split_once('&').unwrap_or((text, "")),
        };
        // `for /f %%a in (.env) do set %%a` might export any variable.
        if assignment.starts_with(['%', '!']) {
            return "export $(unknown)".to_owned();
        }
        let Some((name, value)) = assignment.split_once('=') else { return String::new() };

        let value = match computed {
            Some(_) => "$(unknown)".to_owned(),
            None => self.words(&value.trim_end().replace('"', "")),
        };
        let name = self.spelling(name.trim());
        let rest = self.translate_command(rest.trim_start_matches([' ', '&']), depth + 1);
        format!("export {name}=\"{value}\" ; {rest}")
    }

    /// Translates the text after the `if` of a batch file into the POSIX shell, including its body.
    ///
    /// `"%1"=="prod" …` becomes `if [ "${1}" = "prod" ] ; then …`. Any other kind of condition becomes the command
    /// `unknown`, for which the interpreter follows both branches. `depth` limits the recursion.
    fn translate_if(&mut self, text: &str, depth: usize) -> String {
        // `/i` makes the comparison case-insensitive, which is not modeled.
        let text = strip_keyword(text, "/i").unwrap_or(text);
        let negated = strip_keyword(text, "not");
        let (first, rest) = split_word(negated.unwrap_or(text));
        let (second, after_second) = split_word(rest);

        let is_unary =
            ["exist", "defined", "errorlevel"].iter().any(|it| first.eq_ignore_ascii_case(it));
        let (comparison, body) = match first.split_once("==") {
            _ if is_unary => (None, after_second),
            // `a== b`
            Some((left, "")) => (Some((left, second)), after_second),
            // `a==b`
            Some(sides) => (Some(sides), rest),
            // `a == b`, or another operator such as `a equ b`
            None => {
                let (third, body) = split_word(after_second);
                ((second == "==").then_some((first, third)), body)
            }
        };

        let operator = if negated.is_some() { "!=" } else { "=" };
        let condition = match comparison {
            Some((left, right)) => {
                format!("[ {} {operator} {} ]", self.words(left), self.words(right))
            }
            None => "unknown".to_owned(),
        };
        format!("if {condition} ; then {}", self.translate_body(body, "fi", depth))
    }

    /// Translates the text after the `for` of a batch file, such as `%%f in (*.yml) do …`, into a loop of the POSIX
    /// shell. Returns the empty string if it has another form. `depth` limits the recursion.
    fn translate_for(&mut self, text: &str, depth: usize) -> String {
        let parts = text.split_once("%%").and_then(|(options, rest)| {
            let (_, from_list) = rest.split_once('(')?;
            let (list, body) = from_list.split_once(')')?;
            Some((options, rest.chars().next()?, list, strip_keyword(body.trim_start(), "do")?))
        });
        let Some((options, name, list, body)) = parts else { return String::new() };

        let (option, _) = split_word(options);
        let list = match option.to_ascii_lowercase().as_str() {
            "" => self.words(&list.replace(',', " ")),
            // `/d` matches only directories, as a final slash does in the shell.
            "/d" => format!("{}/", self.words(list.trim())),
            // Options such as `/f` and `/r` parse files or walk directories, which is not modeled.
            _ => "$(unknown)".to_owned(),
        };
        format!("for {name} in {list} ; do {}", self.translate_body(body, "done", depth))
    }

    /// Returns the first spelling of a variable. Names are case-insensitive on Windows.
    fn spelling(&mut self, name: &str) -> String {
        self.spellings.entry(name.to_ascii_lowercase()).or_insert_with(|| name.to_owned()).clone()
    }

    /// Translates the words of a batch command into the POSIX shell: `stacks\%NAME%.yml` becomes `stacks/${NAME}.yml`.
    /// Batch's escape character `^` is dropped, and characters such as `$` and `#` are escaped for the shell.
    fn words(&mut self, text: &str) -> String {
        let mut words = String::new();
        let mut rest = text;
        while let Some(character) = rest.chars().next() {
            rest = &rest[character.len_utf8()..];
            match character {
                '%' | '!' => match self.variable(character, rest) {
                    Some((value, after)) => {
                        words.push_str(&value);
                        rest = after;
                    }
                    None => words.push(character),
                },
                '\\' => words.push('/'),
                '^' => {}
                '\'' | '`' | '$' | '#' | ';' | '(' | ')' => words.extend(['\\', character]),
                _ => words.push(character),
            }
        }

        // A quote ends with its line.
        if words.matches('"').count() % 2 == 1 { words + "\"" } else { words }
    }

    /// Translates a batch variable or argument, such as `%NAME%`, `!NAME!` or `%1`, into the POSIX shell. `text` starts
    /// after the opening `sign`. Returns the translation and the text that follows, or `None` if none is recognized.
    fn variable<'t>(&mut self, sign: char, text: &'t str) -> Option<(String, &'t str)> {
        // Arguments and loop variables, such as `%1`, `%*`, `%~dp0` and `%%f`, have no closing sign.
        if sign == '%' && text.starts_with(|it: char| it.is_ascii_digit() || "%~*".contains(it)) {
            return parameter(text.trim_prefix('%'));
        }

        let end = text.bytes().take(MAX_NAME).position(|it| char::from(it) == sign)?;
        let name = &text[..end];
        let rest = &text[end + 1..];
        // Two signs can also be unrelated, as in `echo Done! Really!`.
        if name.is_empty() || name.contains(' ') {
            return None;
        }

        let value = if name.eq_ignore_ascii_case("cd") {
            "${PWD}".to_owned()
        } else if name.contains(|it: char| !it.is_ascii_alphanumeric() && it != '_') {
            // Substrings and replacements, such as `%TAG:~0,7%`, are not evaluated.
            "$(unknown)".to_owned()
        } else {
            format!("${{{}}}", self.spelling(name))
        };
        Some((value, rest))
    }
}

/// Translates an argument or a loop variable of a batch file into the POSIX shell, and returns it with the text that
/// follows. `text` starts after the `%` or `%%`.
///
/// Modifiers after a `~` select parts of a path: `d` the drive, `p` the directory, `n` the name, `x` the extension, and
/// `f` all of it. For example, `~dp0` is the directory of the script. Only a few combinations are recognized.
fn parameter(text: &str) -> Option<(String, &str)> {
    let (modifiers, rest) = match text.strip_prefix('~') {
        None => ("", text),
        Some(rest) => {
            // A name must follow the modifiers: in `%%~f`, the `f` is the variable itself.
            let modifiers = ["dpnx", "dp", "nx", "n", "f"].into_iter().find(|modifiers| {
                let name = rest.strip_prefix(modifiers).unwrap_or_default();
                name.starts_with(|it: char| it.is_ascii_alphanumeric())
            });
            rest.split_at(modifiers.map_or(0, str::len))
        }
    };

    let name = rest.chars().next().filter(|it| it.is_ascii_alphanumeric() || *it == '*')?;
    // `%*` stands for all arguments, like the shell's `$@`.
    let name = if name == '*' { '@' } else { name };
    let value = match modifiers {
        "dp" => format!("$(dirname ${{{name}}})/"),
        "nx" => format!("$(basename ${{{name}}})"),
        "n" => format!("$(basename ${{{name}%.*}})"),
        _ => format!("${{{name}}}"),
    };
    Some((value, &rest[1..]))
}
