//! Finds deploy commands in the strings and lists of programs in other languages.

use crate::repository::discovery::base::script_format::ScriptFile;
use crate::repository::discovery::base::{path, placeholder};
use crate::repository::discovery::interpreting::script_facts::{ScriptFacts, ScriptSource};
use crate::repository::discovery::reading::file_matching::DiscoveryFiles;
use crate::repository::discovery::reading::script_text::mentions_deploy;
use crate::repository::discovery::script::budget::ScriptBudget;
use crate::repository::discovery::script::start;
use crate::repository::discovery::shell::{ShellInterpreter, ShellState, is_shell_identifier};

/// The maximum length of a line in bytes. Longer lines are machine-generated.
const MAX_LINE_LENGTH: usize = 4000;

/// Finds the deploys in a program such as `deploy.py`. It interprets the shell commands that seem to deploy a stack or
/// to produce its file, with the constants of the program as variables.
pub(super) fn find_deploys(world: &DiscoveryFiles, script: &ScriptFile, facts: &mut ScriptFacts) {
    let lines: Vec<&str> = script.text.lines().collect();
    let state = constants(&script.path, &lines);

    let mut index = 0;
    while index < lines.len() && !facts.budget.is_exceeded() {
        let found = block(&lines[index..], &facts.budget).or_else(|| command(&lines[index..]));
        let (code, lines_used) = found.unwrap_or_default();

        if !code.is_empty() {
            let count = code.split('\n').count();
            let numbers = (1..=count).map(|line| index + line);
            let place = ScriptSource {
                path: script.path.clone(),
                is_document: false,
                text: code,
                lines: numbers.collect(),
            };
            // Nothing shows whether one execution of the program reaches two commands, so each is a run of its own.
            facts.begin_run(format!("{}:{}", script.path, index + 1));
            let earlier_count = facts.fileless_deploys.len();
            ShellInterpreter::new(world, &place, facts).script(state.clone(), &place.text);
            // A message such as "docker stack deploy failed" looks like a deploy without files. That is only kept if
            // the line seems to run the string as a command.
            if !starts_program(lines[index]) {
                facts.fileless_deploys.truncate(earlier_count);
            }
        }
        index += lines_used.max(1);
    }
}

/// Whether a line has a list of arguments or a call that runs a command. Other strings may be messages, such as
/// `"docker stack deploy failed"`.
fn starts_program(line: &str) -> bool {
    const CALLS: [&str; 9] =
        ["exec", "popen", "run(", "sh ", "sh(", "spawn", "subprocess", "sudo(", "system"];

    let before = line.split("stack").next().unwrap_or_default().to_ascii_lowercase();
    let is_list = line.contains("\"stack\",") || line.contains("'stack',");
    // The scripts of a `package.json` follow their names.
    let is_named_script = before.trim_start().starts_with('"') && before.contains("\":");
    is_list || is_named_script || CALLS.iter().any(|it| before.contains(it))
}

/// Returns the shell state in which the commands of a program such as `deploy.py` start. It has a variable for each
/// assignment of one quoted word, such as `STACK = 'shop'`, so that a command which uses the constant gets its value.
fn constants(path: &str, lines: &[&str]) -> ShellState {
    let mut state = start(path);
    for line in lines.iter().filter(|it| it.len() < MAX_LINE_LENGTH) {
        let Some((name, value)) = line.split_once('=') else { continue };
        // The name can follow a keyword, such as `const`.
        let name = name.split_whitespace().next_back().unwrap_or_default();
        let value = value.trim().trim_end_matches([';', ',']);

        let is_text =
            value.len() > 1 && value.starts_with(['"', '\'']) && value.ends_with(['"', '\'']);
        let value = value.trim_matches(['"', '\'']);
        // Inner quotes, `$` and `{` suggest a computed value, as in `'a' + b + 'c'`. A space might split the argument.
        let is_plain_word = !value.contains(['"', '\'', '$', '{', ' ']);
        if is_shell_identifier(name) && is_text && is_plain_word {
            state.variables.insert(name, value);
        }
    }
    state
}

/// Reads a triple-quoted string or here-document that mentions a deploy. Returns its text and the
/// number of lines that it spans.
fn block(lines: &[&str], budget: &ScriptBudget) -> Option<(String, usize)> {
    const MAX_BLOCK_LINES: usize = 400;

    let first = lines[0];
    // A line with two triple quotes also closes its string.
    let quote = ["'''", "\"\"\""].into_iter().find(|it| first.matches(it).count() == 1);
    let end = quote.or_else(|| here_document_end(first))?;
    // Count the lines between the opening and the closing one.
    let length = lines
        .iter()
        .skip(1)
        .take(MAX_BLOCK_LINES)
        .take_while(|it| budget.spend(it.len()))
        .position(|it| if quote.is_some() { it.contains(end) } else { it.trim() == end })?;

    let start = quote.and_then(|it| first.split_once(it)).map_or("", |(_, start)| start);
    let inner = [start].into_iter().chain(lines[1..=length].iter().copied());
    let last = lines[length + 1].split(end).next().unwrap_or_default();
    let text = inner.chain([last]).collect::<Vec<_>>().join("\n");
    // A Jenkinsfile writes the variable `TAG` as `${env.TAG}`.
    mentions_deploy(&text).then(|| (text.replace("${env.", "${"), length + 2))
}

/// Returns the word that ends the here-document that a line starts.
fn here_document_end(line: &str) -> Option<&str> {
    let (_, rest) = line.split_once("<<")?;
    let word = rest.trim_start_matches(['-', '~']).trim_matches(['"', '\'', ' ']);
    (!word.is_empty() && word.chars().all(|it| it.is_ascii_uppercase() || it == '_'))
        .then_some(word)
}

/// Reads a command that deploys a stack or produces its file, if one starts on the first of these `lines` of a program.
/// It can be a string or a list of words. Returns it as a shell command, with the number of lines that it spans.
fn command(lines: &[&str]) -> Option<(String, usize)> {
    let line = lines[0];
    let trimmed = line.trim_start();
    let is_comment = trimmed.starts_with("//") || trimmed.starts_with('#');
    if line.len() > MAX_LINE_LENGTH || is_comment {
        return None;
    }

    // `docker compose config` can print the file that a later command deploys.
    let renders = line.contains("compose") && line.contains(" config");
    // The provisioners of Terraform have one command in each string, and an earlier one can download the stack file.
    let downloads =
        ["curl ", "wget "].iter().any(|it| line.contains(it)) && path::mentions_yaml(line);
    if renders || downloads || (mentions_deploy(line) && line.contains("stack ")) {
        return Some(command_from_string(lines));
    }

    // In a list such as `["docker", "stack", "deploy"]`, a quote follows the word.
    if !line.contains("stack\"") && !line.contains("stack'") {
        return None;
    }
    Some(command_from_list(lines)).filter(|(code, _)| mentions_deploy(code))
}

/// Extracts a shell command from a string literal in a program, such as `os.system("docker stack deploy …")`. Lines
/// that end in a backslash are joined. Returns the command, and the number of lines that it spans.
fn command_from_string(lines: &[&str]) -> (String, usize) {
    const MAX_STRING_LINES: usize = 30;

    let mut text = String::new();
    let mut used = 0;
    for line in lines.iter().take(MAX_STRING_LINES) {
        used += 1;
        let Some(more) = line.trim_end().strip_suffix('\\') else {
            text.push_str(line);
            break;
        };
        text.push_str(more);
    }

    // The literal starts at the last quote before the command's name, and ends at the next quote of that kind.
    let at = ["docker", "stack", "curl ", "wget "]
        .iter()
        .find_map(|it| text.find(it))
        .unwrap_or_default();
    let open = text[..at].rfind(['"', '\'', '`']);
    let code = open.map_or(text.as_str(), |open| {
        let quote = &text[open..=open];
        let rest = &text[open + 1..];
        rest.find(quote).map_or(rest, |end| &rest[..end])
    });
    // The program's own interpolations, such as `{name}`, become placeholders.
    (filled(code), used)
}

/// Turns a list of arguments in a program, such as Python's `["docker", "stack", "deploy", "-c", file, "shop"]`, into a
/// shell command. An item that is not a string literal becomes a placeholder for an unknown value if a comma follows
/// it, and is dropped otherwise.
///
/// The first of `lines` must contain the quoted word `stack`. Returns the command, and the number of lines that the
/// list takes.
fn command_from_list(lines: &[&str]) -> (String, usize) {
    const MAX_LIST_LINES: usize = 30;

    // The scan starts at the quote before `stack`.
    let before = lines[0].split("stack").next().unwrap_or_default();
    let start = before.char_indices().next_back().map_or(0, |(at, _)| at);

    let mut words = Vec::new();
    let mut word = String::new();
    let mut quote = None;
    let mut bracket_depth = 0_i32;
    let mut line_count = 0;
    'lines: for line in lines.iter().take(MAX_LIST_LINES) {
        line_count += 1;
        let from = if line_count == 1 { start } else { 0 };
        for character in line[from..].chars() {
            match (quote, character) {
                (Some(end), _) if character == end => {
                    words.push(filled(&std::mem::take(&mut word)));
                    quote = None;
                }
                (None, '"' | '\'' | '`') => {
                    word.clear();
                    quote = Some(character);
                }
                // An item without quotes is a variable or an expression.
                (None, ',') if bracket_depth == 0 => {
                    let name = std::mem::take(&mut word);
                    if !name.trim().is_empty() {
                        words.push(placeholder::variable(name.trim(), None));
                    }
                }
                (None, '(' | '[') => bracket_depth += 1,
                (None, ')' | ']') if bracket_depth == 0 => break 'lines,
                (None, ')' | ']') => bracket_depth -= 1,
                _ => word.push(character),
            }
        }

        let list_continues = quote.is_none() && line.trim_end().ends_with([',', '[', '(']);
        if !list_continues {
            break;
        }
    }

    (format!("docker {}", words.join(" ")), line_count)
}

/// Replaces the interpolations `{name}`, `#{name}` and `${name}` with placeholders for unknown
/// values.
pub(super) fn filled(code: &str) -> String {
    let mut text = String::new();
    let mut rest = code;
    while let Some(start) = rest.find('{') {
        let Some(end) = rest[start..].find('}').map(|it| start + it) else { break };
        text.push_str(rest[..start].trim_end_matches(['$', '#']));
        let name = rest[start + 1..end].trim_matches(['{', ' ']);
        text.push_str(&placeholder::variable(name.trim_start_matches("env."), None));
        rest = rest[end..].trim_start_matches('}');
    }
    text + rest
}
