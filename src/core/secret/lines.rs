//! Configuration files of any format, read line by line: `key: value`, `key = value`,
//! `define('key', 'value')`, `<key>value</key>`, `requirepass value`.

use rustc_hash::FxHashSet;

use crate::secret::collector::LeakCollector;
use crate::secret::command;
use crate::secret::expression::is_expression;
use crate::secret::formats;
use crate::secret::json;
use crate::secret::name::{NameSensitivity, name_sensitivity};
use crate::secret::named;
use crate::secret::script::ScriptTexts;
use crate::secret::strength::looks_random;
use crate::secret::text::Context;
use crate::secret::value::describes_test;
use crate::secret::words::words;
use crate::secret::written::InterpolatedText;
use std::ops::Range;

/// The maximum length of a line to check, in bytes. Longer lines are data, not settings.
const LONGEST: usize = 8192;

/// Finds the credentials that a name or a position reveals in a config file, env file or script, such as
/// `password = hunter2`.
///
/// `written` is the text with its variables replaced. For a shell script, `script` says which parts are data, not code.
pub(super) fn find(
    context: Context,
    written: &InterpolatedText,
    script: Option<&ScriptTexts>,
    found: &mut LeakCollector,
) {
    let text: &str = &written.text;
    // If the text looks like JSON and has keys, `json::find` searches all of it and returns `true`.
    if context == Context::Config && json::find(&(0..text.len()), written, found) {
        return;
    }
    // A script can pass a password as an option, as in `mysql -phunter2`.
    if text.starts_with("#!") {
        command::find(&(0..text.len()), written, found);
    }

    // It can also write one to a file, as in `echo "requirepass hunter2" >> redis.conf`.
    for range in script.iter().flat_map(|it| &it.written) {
        find_in_output(
            written.offset_of(range.start)..written.offset_of(range.end),
            written,
            found,
        );
    }

    find_by_line(Reader::new(context, written, script), found);
}

/// Searches the text that a script writes to a file or a client, as in `echo "requirepass hunter2" >> redis.conf`.
fn find_in_output(range: Range<usize>, written: &InterpolatedText, found: &mut LeakCollector) {
    let text: &str = &written.text;
    let Some(output) = text.get(range.clone()).filter(|it| it.len() <= LONGEST) else { return };

    let lines = output.split_inclusive('\n').flat_map(|it| it.split_inclusive("\\n"));
    let mut start = range.start;
    for with_break in lines {
        let line = trimmed(text, start..start + with_break.trim_suffix("\\n").len(), &[]);
        start += with_break.len();

        // The output differs from the source if it has an escape, or a format of `printf`.
        let content = &text[line.clone()];
        let is_literal = !content.contains('\\') && !content.contains("%s");
        if !is_literal {
            continue;
        }
        // Neither a comment nor a log line that starts with `[INFO]` is a setting.
        if is_comment(content) || is_tagged_message(content) {
            continue;
        }

        formats::find(line.clone(), written, found);
        // Scripts also write messages such as `password changed`.
        let is_word = |value: &Range<usize>| {
            let word = text[value.clone()].trim_end_matches(['.', '!', '?', ',', ':']);
            word.chars().all(|it| it.is_alphabetic() || it == '-')
        };
        if let Some((name, value)) = directive(text, &line).filter(|(_, value)| !is_word(value)) {
            named::find(name, value, Context::Config, written, found);
        }
    }
}

/// Whether a line starts with a tag such as `[INFO]`, and not with a host such as `[smtp.example.org]`.
fn is_tagged_message(line: &str) -> bool {
    let tag = line.strip_prefix('[').and_then(|it| it.split(']').next());
    tag.is_some_and(|it| it.contains(' ') || !it.contains('.'))
}

/// Searches a config or env file of any format for credentials, line by line. Skips comments and overlong
/// lines.
///
/// `reader` checks each line, and remembers in `named` a line such as `name: DB_PASSWORD`, whose value may follow
/// on the next. Skipping lines that were harmless before is only for speed.
fn find_by_line(mut reader: Reader, found: &mut LeakCollector) {
    const USUAL_LINE_LENGTH: usize = 32;

    let Reader { context, written, .. } = reader;
    let text: &str = &written.text;
    let mut start = 0;
    let mut end_of_comment = 0;
    // Lines already known to have no credential. Services in one file often repeat lines.
    let mut harmless_lines: FxHashSet<&str> = FxHashSet::default();
    harmless_lines.reserve(text.len().min(LONGEST) / USUAL_LINE_LENGTH);

    for line in text.split('\n') {
        let range = start..start + line.len();
        start += line.len() + 1;
        // A block comment that started on an earlier line is still open.
        if range.start < end_of_comment {
            continue;
        }
        end_of_comment = comment(&text[range.start..]).map_or(0, |it| range.start + it);

        // After `name: DB_PASSWORD`, a line can have a credential although it had none elsewhere.
        let follows_name = reader.named.is_some();
        let is_known_harmless = || !follows_name && harmless_lines.contains(line);
        if line.len() > LONGEST || is_known_harmless() {
            continue;
        }

        // A line of a crontab can start with `*`, as a comment does.
        let cron_command = if context == Context::Config { scheduled(line) } else { None };
        match cron_command {
            Some(cron_command) => {
                command::find(&(range.end - cron_command.len()..range.end), written, found);
            }
            None if is_comment(line) => continue,
            None => {}
        }
        reader.line(range.clone(), found);

        // A line can be skipped next time only if it neither depends on the line before nor affects the one
        // after.
        if !follows_name && reader.named.is_none() && found.is_free(written, &range) {
            harmless_lines.insert(line);
        }
    }
}

/// Checks the settings of one text, line by line.
struct Reader<'a> {
    context: Context,
    written: &'a InterpolatedText<'a>,
    /// `None` unless the text is a shell script.
    script: Option<&'a ScriptTexts>,
    is_program: bool,
    /// Whether it is Kafka's JAAS configuration, which lists passwords as `user_NAME="password"`.
    has_users: bool,
    /// The value of the last setting if that is `name`, as in `- name: DB_PASSWORD`.
    named: Option<&'a str>,
}

impl<'a> Reader<'a> {
    /// Prepares to check `written` from its first line. `script` is `None` unless that is a shell script.
    fn new(
        context: Context,
        written: &'a InterpolatedText<'a>,
        script: Option<&'a ScriptTexts>,
    ) -> Self {
        let text: &str = &written.text;
        Self {
            context,
            written,
            script,
            // In source code such as Python, only a quoted value is a literal. A shell needs no quotes for one.
            is_program: context == Context::Config && !written.is_script && is_program(text),
            // These modules of Java's JAAS list passwords as `user_NAME="password"`.
            has_users: text.contains("PlainLoginModule ") || text.contains("DigestLoginModule "),
            // No line such as `name: DB_PASSWORD` is waiting for its `value` yet.
            named: None,
        }
    }

    /// Finds the credentials in the settings of the line at `range`.
    ///
    /// Shell code can look like a setting, as the call `read_password vault2` does. What is found in such a call is a
    /// *lookalike*, which is masked in output, but not reported.
    fn line(&mut self, range: Range<usize>, found: &mut LeakCollector) {
        let text: &'a str = &self.written.text;
        let range = trimmed(text, range, &[]);
        let is_shell_code =
            self.script.is_some_and(|it| it.is_code(self.written.range(&range).start));
        // Some config files identify a password by its position in the line, as `.pgpass` does.
        if self.context == Context::Config {
            found.as_lookalikes_if(is_shell_code, |found| {
                formats::find(range.clone(), self.written, found);
            });
        }

        // A prefix such as `export ` or `- ` is not a part of the setting's name.
        let range = range.end - without_prefix(&text[range.clone()]).len()..range.end;
        if let Some(settings) = settings(text, range.clone(), self.context) {
            for (name, value) in settings {
                let is_argument = self.is_in_argument(name, &value, is_shell_code);
                found.as_lookalikes_if(is_argument, |found| self.setting(name, value, found));
            }
        } else if let Some((name, value)) = directive(text, &range) {
            // In a script, `name value` is a command with its argument, unless it continues one with an option.
            let is_command = is_shell_code && !name.starts_with('-');
            found.as_lookalikes_if(is_command, |found| self.setting(name, value, found));
        }
    }

    /// Whether an apparent setting is a pattern in a script, or a command's argument as in `read_secret shop/db:v2`.
    fn is_in_argument(&self, name: &str, value: &Range<usize>, starts_in_code: bool) -> bool {
        let Some(script) = self.script else { return false };
        let at = self.written.range(value).start;
        let is_assigned =
            self.written.text[..value.start].trim_end_matches([' ', '"', '\'']).ends_with('=');
        // A script can print a login.
        let is_call = name.split_once(' ').is_some_and(|(it, _)| !matches!(it, "echo" | "printf"));
        script.is_code(at) && (script.is_pattern(at) || (starts_in_code && is_call && !is_assigned))
    }

    /// Finds the credentials in one setting of a config file or script. `value` is a byte range of the text.
    fn setting(&mut self, name: &'a str, value: Range<usize>, found: &mut LeakCollector) {
        let text: &'a str = &self.written.text;
        // Commands and prompts also have `=` and `:`, as in `ssh -o UsePassword=no host`.
        if self.only_looks_like_setting(name, &value) {
            return;
        }

        let name = match name {
            // In `name: DB_PASSWORD` followed by `value: …`, the first setting names the second.
            "value" => self.named.take().unwrap_or(name),
            // In Kafka's JAAS configuration, `user_ann="…"` sets the password of `ann`.
            _ if self.has_users && name.starts_with("user_") => "password",
            _ => name,
        };
        // Remember the `DB_PASSWORD` of `name: DB_PASSWORD` for the next setting only.
        self.named = (name == "name").then(|| &text[value.clone()]);

        // Without quotes, the value may be computed, as in `password = auth.read(path)`.
        let is_quoted = text[..value.start].ends_with(['"', '\'', '`']);
        if is_quoted || !self.is_code(&text[value.clone()]) {
            named::find(name, value, self.context, self.written, found);
        }
    }

    fn only_looks_like_setting(&self, name: &str, value: &Range<usize>) -> bool {
        let text: &str = &self.written.text;
        // The options in a script are checked as parts of their commands.
        let is_shell_syntax = self.written.is_script
            && (name.contains(" -") || is_empty_in_script(name, text, value));
        if is_shell_syntax {
            return true;
        }

        is_switch_in_command(name, &text[value.clone()])
            || is_upstream(name, text, value)
            || is_test_result(name, text, value)
    }

    /// Whether a value without quotes is computed.
    fn is_code(&self, value: &str) -> bool {
        self.is_program || (self.context == Context::Config && is_expression(value))
    }
}

/// Whether the text is source code in a language such as Python or PHP. There, only quoted values
/// are literals.
fn is_program(text: &str) -> bool {
    const STATEMENTS: [&str; 9] =
        ["import ", "from ", "def ", "const ", "let ", "var ", "local ", "module.exports", "<?php"];
    let mut lines = text.split('\n').filter(|it| !it.starts_with(' '));
    lines.any(|line| STATEMENTS.iter().any(|it| line.starts_with(it)))
}

/// Returns the command of a crontab line.
fn scheduled(line: &str) -> Option<&str> {
    let is_time =
        |field: &str| field.bytes().all(|byte| byte.is_ascii_digit() || b"*/,-".contains(&byte));
    if !is_time(line.get(..1)?) {
        return None;
    }

    let mut fields = line.splitn(6, ' ');
    let is_job = fields.by_ref().take(5).filter(|it| !it.is_empty() && is_time(it)).count() == 5;
    if is_job { fields.next() } else { None }
}

/// If `text` starts with a block comment, returns the offset of its closing delimiter.
fn comment(text: &str) -> Option<usize> {
    let line = text.trim_start_matches([' ', '\t']);
    let (_, close) =
        [("<!--", "-->"), ("/*", "*/")].iter().find(|(open, _)| line.starts_with(open))?;
    text.find(close)
}

/// Whether the line is a comment in a common configuration format.
pub(super) fn is_comment(line: &str) -> bool {
    let line = line.trim_start();
    let is_npm = line.contains("/:_");
    line.starts_with(['#', ';', '*'])
        || (line.starts_with("//") && !is_npm)
        || line.starts_with("<!--")
}

/// Returns the name and the value's byte range of each setting in the line at `range`, which must start after any
/// prefix such as `export `. The format of a config file is not known, so several syntaxes are tried.
///
/// Returns `None` if the line should be tried as a [`directive`] instead, such as `requirepass hunter2`.
fn settings(
    text: &str,
    range: Range<usize>,
    context: Context,
) -> Option<Vec<(&str, Range<usize>)>> {
    let line = &text[range.clone()];
    // An env file has only `NAME=value`, and no directives.
    if context == Context::EnvFile {
        return Some(setting(text, range, &['=']).into_iter().collect());
    }
    // As in PHP's `define('NAME', 'value')`, or XML's `<add key="name" value="…"/>`.
    if let Some(only) = definition(text, &range).or_else(|| element(text, &range)) {
        return Some(vec![only]);
    }
    // As in `<password>…</password>`, or else `<user password="…"/>`.
    if line.starts_with('<') {
        let found = elements(text, &range);
        return Some(if found.is_empty() { attributes(text, &range) } else { found });
    }
    // As in `auth: { user: ann, password: … }`.
    if has_inline_map(line) {
        return Some(braced(text, &range));
    }
    setting(text, range, &[':', '=']).map(|only| vec![only])
}

/// Removes what precedes the name of a setting, such as `export `.
fn without_prefix(line: &str) -> &str {
    let prefixes = ["export ", "- ", "set ", "SET ", "ENV ", "ARG ", "SetEnv "];
    if let Some(rest) = prefixes.into_iter().find_map(|it| line.strip_prefix(it)) {
        return rest;
    }

    // npm has the registry before the name: `//npm.example.com/:_password=…`.
    if let Some(rest) = line.strip_prefix("//")
        && let Some(registry_length) = rest.find("/:_")
    {
        return &rest[registry_length + "/:".len()..];
    }
    line
}

/// Parses `name = value`, with any of `separators` between the two, into the name and the byte range of the unquoted
/// value. Returns `None` if there is no separator, or the text before it can't be a name.
fn setting<'a>(
    text: &'a str,
    range: Range<usize>,
    separators: &[char],
) -> Option<(&'a str, Range<usize>)> {
    const MAX_NAME_LENGTH: usize = 99;

    let line = &text[range.clone()];
    // Split at the first separator, because the value can contain more of them.
    let at = line.find(separators)?;
    // The operator can be longer, as `:=` and `=>` are.
    let rest = line[at + 1..].trim_start_matches(['=', '>']);
    // Programs decorate a name, as in `$password` and `['password']`.
    let name = line[..at].trim().trim_matches(['"', '\'', '[', ']', '$']);
    // Quotes and brackets can also be inside a name, as in `config['db']['password']`.
    let is_name = !name.is_empty()
        && name.len() <= MAX_NAME_LENGTH
        && name.bytes().all(|it| it.is_ascii_alphanumeric() || b"_-. []'\"/\\@".contains(&it));
    let value = range.end - rest.len()..range.end;
    is_name.then(|| (name, unquoted(text, value)))
}

/// Whether the line has braces that enclose settings. Those of a template, a shell variable or a
/// command substitution are part of a value.
fn has_inline_map(line: &str) -> bool {
    let Some((before, _)) = line.split_once('{') else { return false };
    let is_shell = before.ends_with('$') || before.contains("$(");
    line.contains('}') && !line.contains("{{") && !is_shell
}

/// Whether the shell syntax around an apparent setting shows that it has no value, as in
/// `read -p "Password: " answer` or `PASSWORD=; next`.
fn is_empty_in_script(name: &str, text: &str, value: &Range<usize>) -> bool {
    let closes_name =
        |quote| text[..value.start].ends_with(quote) && name.matches(quote).count() == 1;
    (text[..value.start].ends_with('=') && text[value.start..].starts_with(';'))
        || ['"', '\''].into_iter().any(closes_name)
}

/// Whether an apparent setting is a command with a switch among its arguments, as in
/// `ssh -o UsePassword=no host`.
fn is_switch_in_command(name: &str, value: &str) -> bool {
    let first = value.split([' ', '/', '"', '\'']).next().unwrap_or_default();
    name.contains(' ') && words().booleans.contains(first.to_ascii_lowercase().as_str())
}

/// Whether an apparent setting is a message that a command prints about a test, as in `echo "PASS: 3 checks"`.
fn is_test_result(name: &str, text: &str, value: &Range<usize>) -> bool {
    let Some(command) = name.strip_suffix("PASS") else { return false };
    let is_label = command.contains(' ')
        && command.ends_with([' ', '"', '\'', '['])
        && text[..value.start].trim_end_matches([' ', '"', '\'']).ends_with(':');

    // A script can also print a login, or write it to a file.
    let message = &text[value.clone()];
    let first_word = message.split([' ', '"', '\'']).next().unwrap_or_default();
    let rest = message[first_word.len()..].trim_start_matches([' ', '"', '\'']);
    let is_saved = rest.starts_with('>') && !rest.starts_with(">&");
    is_label && !is_saved && describes_test(message)
}

/// Whether an apparent setting is a directive of nginx that names an upstream server, as in
/// `proxy_pass db:5432;`. In the settings of other programs, `proxy_pass` is a password.
fn is_upstream(name: &str, text: &str, value: &Range<usize>) -> bool {
    const AROUND: [char; 4] = [' ', '\t', '"', '\''];
    matches!(name.split_whitespace().next(), Some("proxy_pass" | "memcached_pass"))
        && !text[..value.start].trim_end_matches(AROUND).ends_with('=')
        && text[value.end..].trim_start_matches(AROUND).starts_with(';')
}

/// Parses an inline map such as `{ user: x, password: y }`.
fn braced<'a>(text: &'a str, range: &Range<usize>) -> Vec<(&'a str, Range<usize>)> {
    let mut found = Vec::new();
    let mut start = range.start;
    for piece in text[range.clone()].split(['{', '}', ',']) {
        let piece_range = trimmed(text, start..start + piece.len(), &[]);
        start += piece.len() + 1;
        found.extend(setting(text, piece_range, &[':', '=']));
    }
    found
}

/// Parses PHP's `define('NAME', 'value')`.
fn definition<'a>(text: &'a str, range: &Range<usize>) -> Option<(&'a str, Range<usize>)> {
    let rest = text[range.clone()].strip_prefix("define(")?;
    let (name, value) = rest.split_once(',')?;
    let start = range.end - value.len();
    let value = trimmed(text, start..range.end, &[';', ')']);
    Some((name.trim().trim_matches(['"', '\'']), unquoted(text, value)))
}

/// Parses an XML element such as `<add key="password" value="…"/>`.
fn element<'a>(text: &'a str, range: &Range<usize>) -> Option<(&'a str, Range<usize>)> {
    let line = &text[range.clone()];
    let (_, after) = line.strip_prefix('<')?.split_once("key=\"")?;
    let (name, after) = after.split_once('"')?;
    let (_, after) = after.split_once("value=\"")?;
    let value = &after[..after.find('"')?];
    let start = range.end - after.len();
    Some((name, start..start + value.len()))
}

/// Parses every XML element of the form `<password>value</password>` in the line.
fn elements<'a>(text: &'a str, range: &Range<usize>) -> Vec<(&'a str, Range<usize>)> {
    let mut found = Vec::new();
    let mut line = &text[range.clone()];
    while let Some((_, tag)) = line.split_once('<')
        && let Some((name, rest)) = tag.split_once('>')
    {
        let start = range.end - rest.len();
        if let Some(length) = rest.find('<').filter(|it| rest[*it..].starts_with("</")) {
            found.push((name, start..start + length));
        }
        line = rest;
    }
    found
}

/// Parses the attributes of an XML element such as `<user name="x" password="y"/>`.
fn attributes<'a>(text: &'a str, range: &Range<usize>) -> Vec<(&'a str, Range<usize>)> {
    let mut found = Vec::new();
    let mut at = range.start;
    while let Some(sign) = text[at..range.end].find("=\"").map(|it| at + it) {
        let name = text[at..sign].rsplit(char::is_whitespace).next().unwrap_or_default();
        let start = sign + 2;
        let Some(length) = text[start..range.end].find('"') else { break };
        found.push((name, start..start + length));
        at = start + length + 1;
    }
    found
}

/// Parses a line that sets a credential without `=` or `:`, such as `requirepass hunter2` or `secret "hunter2";`, into
/// the name and the byte range of the unquoted value. Returns `None` for any other line.
fn directive<'a>(text: &'a str, range: &Range<usize>) -> Option<(&'a str, Range<usize>)> {
    let line = &text[range.clone()];
    // After these directives of nginx and Apache, the name is that of the header, such as `X-Api-Key`.
    let header =
        ["proxy_set_header ", "RequestHeader set "].iter().find_map(|it| line.strip_prefix(it));
    let (name, rest) = header.unwrap_or(line).split_once(char::is_whitespace)?;
    let start = range.end - rest.len();
    let value = trimmed(text, start..range.end, &[';']);

    let is_name = name.bytes().all(|it| it.is_ascii_alphanumeric() || b"_-.".contains(&it));
    let one_word = !text[value.clone()].contains(char::is_whitespace);
    let quoted = text[value.clone()].starts_with(['"', '\'']);
    // Two plain words, such as `token expired`, may be prose, so they need a name that means a password.
    let is_clearly_value = quoted || header.is_some() || looks_random(&text[value.clone()]);
    let least_sensitivity =
        if is_clearly_value { NameSensitivity::Secret } else { NameSensitivity::Password };
    let names_credential = name_sensitivity(name) >= least_sensitivity;
    (is_name && one_word && names_credential).then(|| (name, unquoted(text, value)))
}

/// Narrows a value's range to exclude quotes, a trailing comment, and a final comma or semicolon.
fn unquoted(text: &str, range: Range<usize>) -> Range<usize> {
    let range = trimmed(text, range, &[]);
    let value = &text[range.clone()];
    if let Some(quote) = value.chars().next().filter(|it| matches!(it, '"' | '\'' | '`')) {
        // A triple-quoted string can contain single quote characters.
        let triple = [quote; 3].iter().collect::<String>();
        if let Some(rest) = value.strip_prefix(&triple) {
            let inner = range.start + 3;
            return inner..rest.find(&triple).map_or(range.end, |it| inner + it);
        }
        let inner = range.start + 1;
        let close = text[inner..range.end].find(quote).map_or(range.end, |it| inner + it);
        return inner..close;
    }

    let begins_comment = |rest: &[u8]| {
        matches!(rest, [b' ' | b'\t', b'#', ..] | [b' ', b';', ..] | [b' ', b'/', b'/', ..])
    };
    let bytes = value.as_bytes();
    let comment = (0..bytes.len()).find(|at| begins_comment(&bytes[*at..]));
    let end = comment.map_or(range.end, |it| range.start + it);
    trimmed(text, range.start..end, &[',', ';'])
}

/// Narrows a range to exclude surrounding whitespace and any trailing `signs`.
fn trimmed(text: &str, range: Range<usize>, signs: &[char]) -> Range<usize> {
    let value = text[range.clone()].trim_start();
    let start = range.end - value.len();
    let end = value.trim_end_matches(|it: char| signs.contains(&it) || it.is_whitespace());
    start..start + end.len()
}

#[cfg(test)]
mod tests {
    use super::find;
    use crate::secret::collector::LeakCollector;
    use crate::secret::text::Context;
    use crate::secret::written::InterpolatedText;

    fn values(text: &str, context: Context) -> Vec<String> {
        let mut found = LeakCollector::default();
        find(context, &InterpolatedText::plain(text), None, &mut found);
        found.leaks().into_iter().map(|it| text[it.range].to_owned()).collect()
    }

    #[test]
    fn settings_of_any_format_are_read() {
        for text in [
            "a: 1\n  password: Harbor17 # note",
            "auth_password: \"Harbor17\"",
            "password = Harbor17",
            "spring.mail.password=Harbor17",
            "define('DB_PASSWORD', 'Harbor17');",
            "'password' => 'Harbor17',",
            "requirepass Harbor17",
            "<password>Harbor17</password>",
            "<login><user>shop</user><password>Harbor17</password></login>",
            "<add key=\"DbPassword\" value=\"Harbor17\"/>",
            "auth: { user: x, password: Harbor17 }",
            "- name: DB_PASSWORD\n  value: Harbor17",
            "{\n  \"password\": \"Harbor17\"\n}",
            "#!/bin/sh\nmysql -u root -pHarbor17",
            "*/5 3 * * 1-5 mysqldump -uroot -pHarbor17 app",
            "export PGPASSWORD=Harbor17",
            "proxy_pass = Harbor17",
            "value: Harbor17\n- name: DB_PASSWORD\nvalue: Harbor17",
            "password = \"\"\"Harbor17\"\"\"",
            "import os\npassword = 'Harbor17'",
            "/* no end\npassword = Harbor17",
            "//npm.example.com/:_password=Harbor17",
            "<user username=\"shop\" password=\"Harbor17\" roles=\"admin\"/>",
            "proxy_set_header X-Api-Key Harbor17;",
            "x.PlainLoginModule required\nuser_shop=\"Harbor17\";",
            "[s3]\nregion = {\"a\":\"b\"}\nsecret_key = Harbor17",
        ] {
            assert_eq!(values(text, Context::Config), ["Harbor17"], "{text}");
        }
        assert_eq!(values("A=1\nDB_PASSWORD='Harbor17'\n", Context::EnvFile), ["Harbor17"]);
    }

    #[test]
    fn ignores_settings_without_credentials() {
        for text in [
            "password_file: /run/secrets/prom",
            "# password: Harbor17",
            "- targets: ['node-exporter:9100']",
            "password: ${PASSWORD}",
            "password required",
            "passwords are kept elsewhere",
            "// password: Harbor17",
            "<!--\n  <password>Harbor17</password>\n-->",
            "/* was:\n   password: Harbor17\n*/",
            "<Set name=\"Password\"><Property name=\"a.password\"/></Set>",
            "import auth\npassword = auth.read17(path)",
            "basicConstraints = CA:FALSE",
            "passwd: files systemd",
            "challengePassword = The password of the request",
            "license = \"Apache-2.0 OR MIT\"",
            "db_password: !secret db_password",
            "password = sys.env(\"PASSWORD\")",
            "password = local.file.key.content",
            "{ user: \"shop\", pwd: _getEnv(\"PASSWORD\") }",
            "proxy_pass brokers;",
            "proxy_pass db:5432; # primary",
            "server { proxy_pass db:5432; }",
            "upstream_pass: 10.0.0.7:5432",
            "<input type=\"password\" name=\"word\">",
        ] {
            assert_eq!(values(text, Context::Config), [""; 0], "{text}");
        }
    }
}
