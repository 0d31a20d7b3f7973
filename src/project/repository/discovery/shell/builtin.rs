//! Commands of the shell itself, and small programs whose output is known.

use swarm_plan_core::limit::Limit;

use crate::repository::discovery::base::path;
use crate::repository::discovery::base::placeholder::{self, StringPart};
use crate::repository::discovery::interpreting::programs::only_reads;
use crate::repository::discovery::reading::file_matching::has_glob;
use crate::repository::discovery::shell::docker::subcommand;
use crate::repository::discovery::shell::environment::MAX_PATH;
use crate::repository::discovery::shell::merge::distinct;
use crate::repository::discovery::shell::output::ProgramOutput;
use crate::repository::discovery::shell::run::{NESTING, ShellInterpreter, argument_variables};
use crate::repository::discovery::shell::state::{ShellFlow, ShellState};

const NAMES: [&str; 24] = [
    "xargs", "cd", "pushd", "set", "source", ".", "exit", "return", "continue", "break", "shift",
    "unset", "echo", "printf", "pwd", "dirname", "basename", "realpath", "readlink", "git", "ls",
    "find", "true", "mktemp",
];

/// The most positional arguments that one `shift` drops.
const MAX_ARGUMENTS: usize = 64;

impl ShellInterpreter<'_, '_> {
    /// Interprets a builtin such as `cd`, or a small program with a predictable output, such as `dirname` or `find`.
    /// Scripts use these to locate their stack files, as in `cd "$(dirname "$0")"`.
    ///
    /// `words` are the expanded arguments. Returns a state for each possible path through the command, or `None` if the
    /// caller must treat it like any other program.
    pub(super) fn builtin(
        &mut self,
        state: &ShellState,
        name: &str,
        words: &[String],
    ) -> Option<Vec<ShellState>> {
        // `NAMES` lists the commands that are modeled here or in `known_output`. Others need no copy of the state.
        if !NAMES.contains(&name) {
            return None;
        }

        let mut state = state.clone();
        let first_argument = words.first().map_or("", String::as_str);
        match name {
            "cd" | "pushd" => self.enter(&mut state, operand(words, 0)),
            "set" => self.set(&mut state, words),
            "source" | "." => return Some(self.source_with_arguments(state, words)),
            "exit" => state.flow = ShellFlow::Ended,
            "return" => state.flow = ShellFlow::Returned,
            // `break` counts as `continue`, so that the deploys for the remaining values of a loop are found too.
            "continue" | "break" => state.flow = ShellFlow::Next,
            "shift" => {
                (0..first_argument.parse().unwrap_or(1).min(MAX_ARGUMENTS))
                    .for_each(|_| shift(&mut state));
            }
            // `unset -f` removes a function, not a variable.
            "unset" if first_argument != "-f" => unset(&mut state, words),
            "xargs" => return self.xargs(&state, words),
            "find" => {
                let found = self.find_output(&state, words);
                if let Some(command) = exec_command(words) {
                    // The files may exist only where the script runs.
                    if found.is_empty() && subcommand(command, &["stack"], &["deploy"]).is_some() {
                        self.record_fileless_deploy(None);
                    }
                    return Some(self.for_each(&state, &found, command, "{}"));
                }
                print(&mut state, found.join("\n"));
            }
            "mktemp" => print(&mut state, self.facts.new_temporary_path()),
            "true" => {}
            _ => {
                let text = self.known_output(&state, name, words)?;
                print(&mut state, text);
            }
        }
        Some(vec![state])
    }

    /// Interprets `set`. Its operands replace the positional arguments, which POSIX scripts use in place of an array, as
    /// in `set -- "$@" -c prod.yml`.
    fn set(&self, state: &mut ShellState, words: &[String]) {
        let (options, operands) = split_set_arguments(words);
        set_options(state, options);
        // With only options, as in `set -e`, the arguments stay.
        let Some(operands) = operands else { return };

        // Inside `eval`, operands that are all unknown are taken for `eval set -- "$(getopt …)"`, which only sorts the
        // arguments.
        let are_all_unknown =
            !operands.is_empty() && !operands.iter().any(|it| placeholder::is_known(it));
        let only_sorts = self.evals > 0 && are_all_unknown;
        // This is what `"$@"` expands to if the caller is not known. `set -- "$@"` keeps the arguments.
        let unknown_list = placeholder::variable("@", None);
        if only_sorts || operands == std::slice::from_ref(&unknown_list) {
            return;
        }

        // An unknown list has any length, so the words from there on have no known position.
        let mut arguments = argument_variables(operands);
        let known_count = operands.iter().take_while(|it| **it != unknown_list).count();
        for number in known_count + 1..=operands.len() {
            arguments.remove(&number.to_string());
        }
        state.variables.copy_arguments_from(&arguments);
    }

    /// Returns what a command that scripts use to build paths, such as `dirname` or `pwd`, prints for the arguments
    /// `words`. Returns `None` for any other command.
    fn known_output(&self, state: &ShellState, name: &str, words: &[String]) -> Option<String> {
        let first = operand(words, 0);
        Some(match name {
            "echo" | "printf" => echo(words),
            // The first of `folders` is the most likely working directory.
            "pwd" => path::rooted(state.folders.first().map_or("", |it| it)),
            "dirname" => first.rsplit_once('/').map_or(".", |(folder, _)| folder).to_owned(),
            // `basename -s .yml shop.yml` is the same as `basename shop.yml .yml`.
            "basename" if first == "-s" => basename(operand(words, 2), operand(words, 1)),
            "basename" => basename(first, operand(words, 1)),
            // Links are not followed, so the path is printed as it is given.
            "realpath" | "readlink" => {
                words.iter().rfind(|it| !it.starts_with('-')).cloned().unwrap_or_default()
            }
            // `git rev-parse --show-toplevel` prints the root of the repository.
            "git" if words.iter().any(|it| it == "--show-toplevel") => path::rooted(""),
            "ls" => self.ls_output(state, words).join("\n"),
            _ => return None,
        })
    }

    /// Interprets `xargs` if its input is known, and its command runs Docker or might edit a YAML file.
    fn xargs(&mut self, state: &ShellState, words: &[String]) -> Option<Vec<ShellState>> {
        let text = state.input.text.as_ref()?;
        let (mark, command) = xargs_arguments(words)?;

        let edits = path::is_yaml(text.trim_end())
            && command.first().is_some_and(|it| !only_reads(it, &command[1..]));
        if !edits && !command.iter().any(|it| it.contains("docker")) {
            return None;
        }

        let items: Vec<String> = text.split_whitespace().map(str::to_owned).collect();
        Some(self.for_each(state, &items, command, mark))
    }

    pub(super) fn enter(&mut self, state: &mut ShellState, wanted: &str) {
        if wanted.is_empty() || wanted == "-" || wanted.len() > MAX_PATH {
            return;
        }

        let known = placeholder::settled(wanted);
        let joined =
            known.iter().flat_map(|it| state.folders.iter().map(|folder| path::join(folder, it)));
        let there: Vec<String> = joined.filter(|it| self.repository_files.has_folder(it)).collect();

        // A directory that is not in the repository is probably on a server. Files in it are later
        // matched by the end of their paths.
        let first = before_base_variable(state.folders.first().map_or("", String::as_str), wanted);
        state.folders =
            if there.is_empty() { vec![path::join(first, wanted)] } else { there }.into();
    }

    /// Returns the lines that `ls` prints for the arguments `words`, going by the files of the repository. Scripts use
    /// this to find their stacks, as in `for file in $(ls stacks)`. Options are ignored.
    fn ls_output(&self, state: &ShellState, words: &[String]) -> Vec<String> {
        let mut found = Vec::new();
        let paths: Vec<&String> = words.iter().filter(|it| !it.starts_with('-')).collect();
        let here = "*".to_owned();

        for word in if paths.is_empty() { vec![&here] } else { paths } {
            // A glob or a YAML file is printed with its path. Any other word is taken for a directory.
            if has_glob(word) || path::is_yaml(word) {
                found.extend(self.glob(state, word));
                continue;
            }
            // `ls DIRECTORY` prints names without the directory.
            let inside = self.glob(state, &format!("{}/*", word.trim_end_matches('/')));
            found.extend(inside.iter().map(|it| path::name(it).to_owned()));
        }
        found
    }

    /// Interprets the command `words` once for each item of `found`, and returns the states after the last one.
    ///
    /// This models `find -exec` and `xargs -I {}`, where `mark` is the `{}` that stands for the item. If no word has
    /// the mark, the item is appended, as with a plain `xargs`. Each state is one possible path through the script.
    pub(super) fn for_each(
        &mut self,
        state: &ShellState,
        found: &[String],
        words: &[String],
        mark: &str,
    ) -> Vec<ShellState> {
        let mut states = vec![state.clone()];
        self.nesting += 1;
        for item in self.facts.budget.exceeded_limits.take(Limit::Repetitions, found) {
            // The command can be another `find -exec`. Give up on the script if it nests too deeply.
            if self.nesting >= NESTING {
                self.facts.budget.exceed();
            }
            if self.facts.budget.is_exceeded() {
                break;
            }

            let command: Vec<String> = if words.iter().any(|word| word.contains(mark)) {
                words.iter().map(|word| self.facts.budget.replace(word, mark, item)).collect()
            } else {
                words.iter().chain([item]).cloned().collect()
            };
            states =
                distinct(states.into_iter().flat_map(|it| self.program(it, &command)).collect());
        }
        self.nesting -= 1;
        states
    }
}

/// Splits the arguments of `xargs` into the mark that stands for each item, such as the `%` of `-I %`, and the command
/// that it runs. Returns `None` if an option lacks its value.
fn xargs_arguments(words: &[String]) -> Option<(&str, &[String])> {
    let mut rest = words;
    let mut mark = "{}";
    while let [option, after @ ..] = rest
        && option.starts_with('-')
    {
        rest = after;
        match option.strip_prefix("-I").or_else(|| option.strip_prefix("-i")) {
            // The value of `-i` is optional, so it is never the next word.
            Some("") if option == "-i" => {}
            Some("") => {
                mark = after.first()?;
                rest = &after[1..];
            }
            Some(attached) => mark = attached,
            // These options take the next word as their value.
            None if matches!(option.as_str(), "-n" | "-P" | "-L") => rest = after.get(1..)?,
            None => {}
        }
    }
    Some((mark, rest))
}

/// Returns the command after the `-exec` of `find`.
fn exec_command(words: &[String]) -> Option<&[String]> {
    let start = words.iter().position(|it| it == "-exec")? + 1;
    let end = words.iter().rposition(|it| matches!(it.as_str(), ";" | "+"));
    Some(&words[start..end.unwrap_or(words.len()).max(start)])
}

/// Returns the output of `echo`, or of a `printf` with a trivial format.
fn echo(words: &[String]) -> String {
    let is_printed = |it: &&str| !matches!(*it, "-n" | "-e" | "%s" | "%s\\n" | "%s\n" | "--");
    let printed: Vec<&str> = words.iter().map(String::as_str).filter(is_printed).collect();
    printed.join(" ") + "\n"
}

fn basename(file: &str, ending: &str) -> String {
    let name = path::name(file.trim_end_matches('/'));
    let name = name.strip_suffix(ending).unwrap_or(name);
    if name == "." { placeholder::unknown() } else { name.to_owned() }
}

/// Interprets `unset`. An unknown name can be that of any variable.
fn unset(state: &mut ShellState, names: &[String]) {
    for name in names {
        state.unset(name);
    }
    if !names.iter().all(|it| placeholder::is_known(it)) {
        state.forget_literals();
    }
}

fn print(state: &mut ShellState, text: String) {
    state.output.add(ProgramOutput { text: Some(text), ..ProgramOutput::default() });
}

/// Splits the words after `set` into its options and the new positional arguments. Those are `None` if it keeps the
/// old ones, as `set -eo pipefail` does.
fn split_set_arguments(words: &[String]) -> (&[String], Option<&[String]>) {
    let mut at = 0;
    while let Some(word) = words.get(at) {
        if word == "--" {
            return (&words[..at], Some(&words[at + 1..]));
        }
        // An unknown word usually holds options, as in `set $TRACE`.
        if !word.starts_with(['-', '+']) && placeholder::is_known(word) {
            return (&words[..at], Some(&words[at..]));
        }
        let takes_name = word.ends_with('o');
        at += 1 + usize::from(takes_name);
    }
    (words, None)
}

/// Interprets `set -a` and `set -o allexport`, and their `+` forms, which turn the option off.
fn set_options(state: &mut ShellState, words: &[String]) {
    for (at, it) in words.iter().enumerate() {
        let is_option = |sign: char| it.starts_with(sign);
        let names = words.get(at + 1).is_some_and(|it| it == "allexport");
        let is_short = it.len() < 8 && it.contains('a');
        if is_option('-') && (is_short || names) {
            state.exports_all = true;
        } else if is_option('+') && (is_short || names) {
            state.exports_all = false;
        }
    }
}

/// Returns the argument with this index after the options, as in `cd -P -- "$here"`. It is empty if there is none.
pub(super) fn operand(words: &[String], index: usize) -> &str {
    let mut operands =
        words.iter().map(String::as_str).filter(|it| !matches!(*it, "-P" | "-L" | "--"));
    operands.nth(index).unwrap_or_default()
}

/// Interprets `shift`, which drops the first positional argument.
fn shift(state: &mut ShellState) {
    let before = state.variables.clone();
    let Some(all) = before.get("@") else { return shift_unknown_arguments(state) };

    let mut at = 1;
    while let Some(next) = before.get(&(at + 1).to_string()) {
        state.variables.insert(&at.to_string(), next);
        at += 1;
    }
    state.variables.remove(&at.to_string());
    state.variables.insert("@", all.split_once(' ').map_or("", |(_, rest)| rest));
}

/// Interprets `shift` while the arguments are placeholders, as in a script whose caller is not known.
///
/// After `stage=$1; shift; name=$1`, the two variables must not share a placeholder, or the stage that selects a file
/// would also name the stack. So the placeholders in existing values are renumbered: `$2` becomes `$1`, and `$1` gets a
/// name of its own.
fn shift_unknown_arguments(state: &mut ShellState) {
    let before = state.variables.clone();
    for (name, value) in before.unordered().filter(|(_, value)| !placeholder::is_known(value)) {
        state.variables.insert(name, &placeholder::after_shift(value));
    }
    // The working directory can have them too, as after `cd "$1"`.
    if !state.folders.iter().all(|it| placeholder::is_known(it)) {
        state.folders =
            state.folders.iter().map(|it| placeholder::after_shift(it)).collect::<Vec<_>>().into();
    }

    // Even without a caller, an argument has a value inside `if [ "$2" = prod ]`. Move such values into `$1` to `$9`.
    for at in 1..=9 {
        match before.get(&(at + 1).to_string()) {
            Some(next) => state.variables.insert(&at.to_string(), next),
            None => state.variables.remove(&at.to_string()),
        }
    }
}

/// Returns the directory from which `cd` follows the path `wanted`, when the script is in `current`.
///
/// In `cd "$REPO/shop"; cd "$REPO/blog"`, the second command only works if `$REPO` is absolute. It therefore starts
/// where the first one did, and not in `shop`.
fn before_base_variable<'p>(current: &'p str, wanted: &str) -> &'p str {
    let Some((base, _)) = wanted.split_once('/') else { return current };
    let is_variable =
        matches!(placeholder::parts(base)[..], [StringPart::Variable(name, _)] if !name.is_empty());
    if is_variable && let Some((before, _)) = current.split_once(base) { before } else { current }
}

#[cfg(test)]
mod tests {
    use super::{before_base_variable, placeholder};

    #[test]
    fn a_repeated_base_variable_starts_the_path_again() {
        let [repo, other] = ["REPO", "OTHER"].map(|it| placeholder::variable(it, None));
        let current = format!("scripts/{repo}/shop");
        assert_eq!(before_base_variable(&current, &format!("{repo}/blog")), "scripts/");
        for relative in [format!("{other}/blog"), repo, "shop/blog".to_owned()] {
            assert_eq!(before_base_variable(&current, &relative), current);
        }
    }
}
