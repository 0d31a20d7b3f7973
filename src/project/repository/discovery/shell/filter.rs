//! Simulates text filters in pipelines, such as `sed`, `grep` and `cut`.

use std::sync::Arc;

use regex::Regex;

use crate::repository::discovery::base::placeholder::{self, StringPart};
use crate::repository::discovery::base::regex_cache::compiled;
use crate::repository::discovery::script::budget::MAX_VALUE;

/// The maximum number of commands in one `sed` script.
const MAX_COMMANDS: usize = 32;

/// Returns what a text filter such as `grep` or `sed` prints for the input `text`. `words` are its arguments.
///
/// Scripts use these to select env lines or stack names, as in `export $(grep -v '^#' .env)`. Returns `None` for a
/// program or an option that is not modeled, so the caller must treat the output as unknown.
pub(super) fn filtered(program: &str, words: &[String], text: &str) -> Option<String> {
    let (options, arguments): (Vec<&str>, Vec<&str>) =
        words.iter().map(String::as_str).partition(|it| it.starts_with('-'));
    // The letters of the short options. A long option yields a dash.
    let letters: String = options.iter().map(|it| &it[1..]).collect();

    match program {
        // An approximation: the order, repetition and layout of the lines are ignored.
        "cat" | "sort" | "tee" | "uniq" | "xargs" => Some(text.to_owned()),
        "sed" => {
            let arguments = EditorArguments::read(program, words)
                .filter(|it| it.other_options.is_empty() && !it.is_in_place)?;
            sed(&arguments.possible_scripts(words).join("\n"), arguments.is_extended, text)
        }
        // `-v`, `-E` and `-e` are modeled. `-h` and `-s` only hide file names and errors.
        "grep" | "egrep" if letters.chars().all(|it| "vEehs".contains(it)) => {
            grep(program, &letters, &arguments, text)
        }
        "tail" => {
            // Only `tail -n +N` is understood, which prints from line N on.
            let first: usize =
                words.concat().trim_start_matches("-n").strip_prefix('+')?.parse().ok()?;
            Some(keep_lines(text, |number, _| number >= first))
        }
        "yq" => yq(arguments, text),
        "tr" if options == ["-d"] => {
            let [characters] = arguments[..] else { return None };
            // Escapes, classes and ranges are not modeled. The short length limits the work for each character.
            let is_plain = characters.len() < 16 && !characters.contains(['\\', '[', '-']);
            is_plain.then(|| text.replace(|it| characters.contains(it), ""))
        }
        "tr" => {
            let [from, to] = words else { return None };
            Some(text.replace(single_character(from)?, &single_character(to)?.to_string()))
        }
        "cut" => cut(words, text),
        _ => None,
    }
}

/// Runs `grep` with the `letters` of its options.
fn grep(program: &str, letters: &str, patterns: &[&str], text: &str) -> Option<String> {
    // Without `-e`, a second argument is a file.
    let most = if letters.contains('e') { MAX_COMMANDS } else { 1 };
    if patterns.is_empty() || patterns.len() > most {
        return None;
    }

    let is_extended = program == "egrep" || letters.contains('E');
    let is_inverted = letters.contains('v');
    let patterns: Vec<_> =
        patterns.iter().map(|it| regex(it, is_extended)).collect::<Option<_>>()?;
    Some(keep_lines(text, |_, line| patterns.iter().any(|it| it.is_match(line)) != is_inverted))
}

/// Runs `yq 'del(.name)'` or `yq 'del(.version)'`, which delete one line.
fn yq(mut arguments: Vec<&str>, text: &str) -> Option<String> {
    arguments.retain(|it| !matches!(*it, "e" | "eval"));
    let [script] = arguments[..] else { return None };
    let key = script.trim().strip_circumfix("del(.", ')')?;
    let is_scalar = matches!(key, "name" | "version");
    is_scalar.then(|| keep_lines(text, |_, line| line.split(':').next() != Some(key)))
}

/// Parses an argument of `tr` that stands for one character.
fn single_character(argument: &str) -> Option<char> {
    if argument == "\\n" { Some('\n') } else { argument.parse().ok() }
}

/// Runs `cut` with a delimiter and one field.
fn cut(words: &[String], text: &str) -> Option<String> {
    let option = |name: &str| {
        let at = words.iter().position(|it| it.starts_with(name))?;
        match &words[at][name.len()..] {
            "" => words.get(at + 1).map(String::as_str),
            attached => Some(attached),
        }
    };
    let delimiter = option("-d")?;
    let field = option("-f")?.parse::<usize>().ok()?;

    let fields = text.lines().map(|line| line.split(delimiter).nth(field.checked_sub(1)?));
    Some(fields.collect::<Option<Vec<_>>>()?.join("\n"))
}

/// Returns what `xargs` prints without a command: the words of its input, without their quotes.
///
/// This is the idiom in `export $(cat .env | xargs)`. Returns `None` for an option that is not modeled, or for a quote
/// that is not closed on its line.
pub(super) fn xargs(arguments: &[String], text: &str) -> Option<String> {
    // These do not change the output: `echo` is the default command, and the caller has removed the file of `-a`.
    let arguments = arguments.iter().filter(|it| !matches!(it.as_str(), "-r" | "-a" | "echo"));
    // The words are joined, so that `-n 1` and `-n1` are the same.
    match arguments.map(String::as_str).collect::<String>().as_str() {
        // With an explicit delimiter, quotes have no special meaning.
        "-0" => return Some(text.to_owned()),
        "-d\\n" | "-d\n" | "-rd\\n" => return Some(text.replace('\n', " ")),
        "" | "-L1" | "-n1" => {}
        _ => return None,
    }

    let mut words = String::new();
    let mut rest = text.chars();
    while let Some(character) = rest.next() {
        match character {
            '"' | '\'' => {
                let (inner, after) = rest
                    .as_str()
                    .split_once(character)
                    .filter(|(inner, _)| !inner.contains('\n'))?;
                words.push_str(inner);
                rest = after.chars();
            }
            '\\' => words.push(rest.next()?),
            '\n' => words.push(' '),
            it => words.push(it),
        }
    }
    Some(words)
}

/// Returns the lines for which `keep` holds, given the number of a line, counted from one, and its text.
fn keep_lines(text: &str, keep: impl Fn(usize, &str) -> bool) -> String {
    let kept = text.lines().enumerate().filter(|(index, line)| keep(index + 1, line));
    kept.map(|(_, line)| line).collect::<Vec<_>>().join("\n")
}

fn regex(pattern: &str, is_extended: bool) -> Option<Arc<Regex>> {
    let pattern = if is_extended { pattern.to_owned() } else { extended(pattern) };
    let pattern = Some(pattern).filter(|it| it.len() < 1024)?;
    compiled(pattern, 1 << 18)
}

/// Splits `text` at the first unescaped delimiter.
fn split_at_delimiter(text: &str, delimiter: char) -> Option<(&str, &str)> {
    let mut is_escaped = false;
    text.split_once(|character| {
        let is_delimiter = character == delimiter && !is_escaped;
        is_escaped = character == '\\' && !is_escaped;
        is_delimiter
    })
}

/// Returns what `sed` prints for `text`, as needed for `export $(sed '/^#/d' .env)`. `is_extended` means `-E` or `-r`.
///
/// Only the commands `d` and `s` are modeled, each with an optional line number or pattern as its address. Returns
/// `None` for anything else, or for a script with too many commands.
fn sed(mut script: &str, is_extended: bool, text: &str) -> Option<String> {
    let mut text = text.to_owned();
    for _ in 0..MAX_COMMANDS {
        script = script.trim_start_matches([';', '\n', ' ']);
        if script.is_empty() {
            return Some(text);
        }

        // Split off the address, as in `3d` or `/^#/d`.
        let command = script.trim_start_matches(|it: char| it.is_ascii_digit());
        let number: Option<usize> = script[..script.len() - command.len()].parse().ok();
        let (pattern, command) = match command.strip_prefix('/') {
            Some(rest) => {
                let (pattern, command) = split_at_delimiter(rest, '/')?;
                (Some(regex(pattern, is_extended)?), command.trim_start())
            }
            None => (None, command.trim_start()),
        };
        let applies = |line_number: usize, line: &str| {
            number.is_none_or(|it| it == line_number)
                && pattern.as_ref().is_none_or(|it| it.is_match(line))
        };

        if let Some(rest) = command.strip_prefix('d') {
            text = keep_lines(&text, |number, line| !applies(number, line));
            script = rest;
        } else {
            (text, script) = substitute(command.strip_prefix('s')?, is_extended, &text, applies)?;
        }
    }
    None
}

/// Runs one `s` command of `sed` on `text`. `script` starts after the `s`, as in `/from/to/g`. `applies` tests the
/// command's address, given a one-based line number and the line.
///
/// Returns the new text and the rest of the script, or `None` if the command is invalid or the result could get too
/// long. `is_extended` means `sed -E`.
fn substitute<'s>(
    script: &'s str,
    is_extended: bool,
    text: &str,
    applies: impl Fn(usize, &str) -> bool,
) -> Option<(String, &'s str)> {
    let delimiter = script.chars().next()?;
    let (from, rest) = split_at_delimiter(&script[delimiter.len_utf8()..], delimiter)?;
    let (to, rest) = split_at_delimiter(rest, delimiter)?;
    let pattern = regex(from, is_extended)?;

    // `sed` writes the match and its groups as `&` and `\1`, and the `regex` crate as `${0}` and `${1}`.
    let mut replacement = to.replace('$', "$$").replace('&', "${0}").replace("\\/", "/");
    for group in 1..10 {
        replacement = replacement.replace(&format!("\\{group}"), &format!("${{{group}}}"));
    }

    let is_global = rest.starts_with('g');
    let mut result = Vec::new();
    let mut size = 0;
    for (index, line) in text.lines().enumerate() {
        // Check the worst case before replacing: each byte can be a match, and each byte of the replacement can repeat
        // one.
        if size + (line.len() + 1).saturating_mul(to.len() + 1) > MAX_VALUE {
            return None;
        }

        // A count of zero replaces all matches.
        let count = usize::from(!is_global);
        let line = if applies(index + 1, line) {
            pattern.replacen(line, count, &replacement)
        } else {
            line.into()
        };
        size += line.len() + 1;
        result.push(line);
    }

    Some((result.join("\n"), &rest[usize::from(is_global)..]))
}

/// The arguments of `sed`, or of a `perl` that is used like it.
#[derive(Default)]
pub(in crate::repository::discovery) struct EditorArguments<'w> {
    scripts: Vec<&'w str>,
    /// The indexes of the files among the words.
    pub(in crate::repository::discovery) files: Vec<usize>,
    pub(in crate::repository::discovery) is_in_place: bool,
    is_extended: bool,
    /// The options whose effect is not modeled, such as `-n`.
    other_options: Vec<&'w str>,
}

impl<'w> EditorArguments<'w> {
    /// Sorts the unquoted arguments `words` of `sed` or `perl` into options, scripts and files, as for
    /// `sed -i s/a/b/ stack.yml`. Returns `None` for any other `program`.
    pub(in crate::repository::discovery) fn read(
        program: &str,
        words: &'w [String],
    ) -> Option<Self> {
        if !matches!(program, "sed" | "perl") {
            return None;
        }

        // Perl's patterns are read like the extended ones of `sed -E`.
        let mut arguments = Self { is_extended: program == "perl", ..Self::default() };
        let mut rest = words.iter().map(String::as_str).enumerate().peekable();
        while let Some((index, word)) = rest.next() {
            if !word.starts_with('-') {
                arguments.files.push(index);
                continue;
            }
            match arguments.add_option(word) {
                // The script is the next word, as in `-e s/a/b/`.
                Some("") => arguments.scripts.extend(rest.next().map(|(_, script)| script)),
                script => arguments.scripts.extend(script),
            }
            // On macOS, the ending of the backup is a word of its own, as in `-i ''`.
            rest.next_if(|(_, next)| word.ends_with('i') && matches!(*next, "" | ".bak" | ".orig"));
        }

        // Without `-e`, the first operand is the script.
        if arguments.scripts.is_empty() && !arguments.files.is_empty() {
            arguments.scripts.push(&words[arguments.files.remove(0)]);
        }
        Some(arguments)
    }

    /// Records an option of `sed` or `perl`, or a group such as `-pi`. If it takes a script, as `-e` does, returns the
    /// part of the script that is attached to it. That is empty if the script is the next word.
    fn add_option(&mut self, word: &'w str) -> Option<&'w str> {
        match word.split_once('=').unwrap_or((word, "")) {
            ("--expression", script) => return Some(script),
            ("--in-place", _) => self.is_in_place = true,
            ("--regexp-extended", _) => self.is_extended = true,
            _ if word.starts_with("--") => self.other_options.push(word),
            _ => {
                // The rest of the word after `e` is a script, and after `i` the ending of a backup.
                let (letters, rest) = word.split_at(word.find(['e', 'i']).unwrap_or(word.len()));
                self.is_extended |= letters.contains(['E', 'r']);
                self.is_in_place |= rest.starts_with('i');
                // `-E` and `-r` were just handled. Perl's `-p` makes it work like `sed`, and its `-0777` is ignored.
                if letters.contains(|it| !"-Erp07".contains(it)) {
                    self.other_options.push(letters);
                }
                return rest.strip_prefix('e');
            }
        }
        None
    }

    /// Returns the arguments with which `sed` would do the same in a pipeline.
    pub(in crate::repository::discovery) fn in_pipeline(&self) -> Vec<String> {
        let options = self.other_options.iter().copied().chain(self.is_extended.then_some("-E"));
        let scripts = self.scripts.iter().flat_map(|it| ["-e", it]);
        options.chain(scripts).map(str::to_owned).collect()
    }

    /// Returns the scripts, and then the files among the `words`. In `sed $OPTIONS s/a/b/`, the script looks like a file.
    fn possible_scripts(&self, words: &'w [String]) -> Vec<&'w str> {
        self.scripts
            .iter()
            .copied()
            .chain(self.files.iter().map(|it| words[*it].as_str()))
            .collect()
    }
}

/// An `s` command of `sed` or Perl.
pub(in crate::repository::discovery) struct SedSubstitution {
    /// The lines to which it applies, or `None` for all.
    pub(in crate::repository::discovery) address: Option<Arc<Regex>>,
    /// An unknown part of the pattern matches any word.
    pub(in crate::repository::discovery) pattern: Arc<Regex>,
}

/// Returns the substitutions of a command, or `None` if they are not known. A `c` command replaces whole lines.
pub(in crate::repository::discovery) fn substitutions(
    program: &str,
    words: &[String],
) -> Option<Vec<SedSubstitution>> {
    let arguments = EditorArguments::read(program, words)?;
    let mut found = Vec::new();
    for line in
        arguments.possible_scripts(words).iter().flat_map(|it| it.lines()).take(MAX_COMMANDS)
    {
        add_substitutions(line, arguments.is_extended, &mut found)?;
    }
    (!found.is_empty()).then_some(found)
}

/// Adds to `found` the patterns that one line of a `sed` script replaces. Returns `None` if a pattern is unknown or
/// invalid. `is_extended` means `sed -E`.
///
/// The patterns show which text of a stack file is a placeholder. The replacement is not needed, so this also works for
/// `s/__TAG__/$TAG/` with an unknown `TAG`.
fn add_substitutions(
    line: &str,
    is_extended: bool,
    found: &mut Vec<SedSubstitution>,
) -> Option<()> {
    let mut rest = line;
    // The limit only bounds the work for a huge script. Later patterns are ignored.
    while !rest.is_empty() && found.len() < 8 * MAX_COMMANDS {
        // Skip separators, braces and addresses that are line numbers.
        rest = rest.trim_start_matches(|it: char| it.is_ascii_digit() || "; ,{}".contains(it));
        // An address such as `/image:/` limits the command to the matching lines.
        let addressed = split_address(rest);

        // For a range such as `/from/,/to/`, drop both ends, since they say nothing about the lines between them.
        if let Some((_, after)) = addressed
            && let Some(range_end) = after.strip_prefix(',')
        {
            rest = split_address(range_end).map_or("", |(_, command)| command);
            continue;
        }

        let address = addressed.and_then(|(pattern, _)| partial_regex(pattern, is_extended));
        let mut command = addressed.map_or(rest, |(_, command)| command).trim_start().chars();
        match (command.next(), command.next()) {
            // `s/from/to/`, with any delimiter.
            (Some('s'), Some(delimiter)) if delimiter.is_ascii_punctuation() => {
                let Some((from, after)) = split_at_delimiter(command.as_str(), delimiter) else {
                    break;
                };
                let Some((_, after)) = split_at_delimiter(after, delimiter) else { break };
                // If `|` is the delimiter, `\|` is taken for a literal bar, and not for an alternation.
                let from =
                    if delimiter == '|' { from.replace("\\|", "[|]") } else { from.to_owned() };
                found
                    .push(SedSubstitution { address, pattern: partial_regex(&from, is_extended)? });
                rest = next_command(after);
            }
            // `/address/c text` replaces the whole line.
            (Some('c'), _) if address.is_some() => {
                found.push(SedSubstitution { address, pattern: regex(".+", true)? });
                break;
            }
            _ => rest = next_command(rest),
        }
    }
    Some(())
}

/// Splits `/pattern/rest` into the pattern and the rest.
fn split_address(command: &str) -> Option<(&str, &str)> {
    split_at_delimiter(command.strip_prefix('/')?, '/')
}

fn next_command(script: &str) -> &str {
    script.split_once(';').map_or("", |(_, rest)| rest)
}

/// Compiles a pattern whose unknown parts match any word. Returns `None` if no part is known.
fn partial_regex(pattern: &str, is_extended: bool) -> Option<Arc<Regex>> {
    let parts = placeholder::parts(pattern);
    if !parts.iter().any(|it| matches!(it, StringPart::Known(_))) {
        return None;
    }

    let pieces = parts.into_iter().map(|part| match part {
        StringPart::Known(text) if is_extended => text.to_owned(),
        StringPart::Known(text) => extended(text),
        _ => r"[[:word:]]+".to_owned(),
    });
    let pattern: String = pieces.collect();
    // Perl takes the braces of `{{TAG}}` literally.
    regex(&pattern, true)
        .or_else(|| regex(&pattern.replace("{{", r"\{\{").replace("}}", r"\}\}"), true))
}

/// Converts a basic regular expression, the default of `sed` and `grep`, to an extended one. The two swap the meanings
/// of `(` and `\(`, and likewise for `)`, `{`, `}`, `|`, `+` and `?`.
fn extended(pattern: &str) -> String {
    let mut done = String::new();
    let mut rest = pattern.chars();
    while let Some(it) = rest.next() {
        match it {
            '\\' => match rest.next() {
                Some(it @ ('(' | ')' | '{' | '}' | '|' | '+' | '?')) => done.push(it),
                Some(it) => done.extend(['\\', it]),
                None => {}
            },
            '(' | ')' | '{' | '}' | '|' | '+' | '?' => done.extend(['\\', it]),
            // `$` stays an anchor at the end of the pattern, and before a `\`, as in `$\)`. In `$TAG`, it is literal.
            '$' if rest.as_str().starts_with(|it| it != '\\') => done.extend(['\\', it]),
            _ => done.push(it),
        }
    }
    done
}

#[cfg(test)]
mod tests {
    use super::filtered;

    #[test]
    fn filters_match_the_real_programs() {
        for (program, words, text, want) in [
            ("sed", vec!["s/\\.yml$//"], "a.yml\nb.yml", Some("a\nb")),
            ("sed", vec!["-E", "s|:| -c x/|g"], "a:b:c", Some("a -c x/b -c x/c")),
            ("sed", vec!["-n", "p"], "a", None),
            ("sed", vec!["-e", "/^a/d", "-e", "/c/s/\"//g"], "a\n\"b\"\n\"c\"", Some("\"b\"\nc")),
            ("sed", vec!["/a/,/b/d"], "a", None),
            ("grep", vec!["-v", "^a"], "a\nba", Some("ba")),
            ("tail", vec!["-n", "+2"], "a\nb", Some("b")),
            ("tr", vec![",", " "], "a,b", Some("a b")),
            ("cut", vec!["-d.", "-f1"], "a.yml\nb.yml", Some("a\nb")),
        ] {
            let words: Vec<String> = words.into_iter().map(str::to_owned).collect();
            assert_eq!(filtered(program, &words, text).as_deref(), want, "{program} {words:?}");
        }
    }
}
