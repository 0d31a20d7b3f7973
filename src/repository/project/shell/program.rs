//! Interprets a simple command: optional assignments, then a program and its arguments.

use crate::repository::project::path;
use crate::repository::project::placeholder::{self, Part};
use crate::repository::project::script::budget::COMMAND;
use crate::repository::project::shell::command::Simple;
use crate::repository::project::shell::docker::options;
use crate::repository::project::shell::docker::ssh_destination;
use crate::repository::project::shell::run::{Runner, distinct};
use crate::repository::project::shell::state::{Output, State};
use crate::repository::project::shell::table::Names;

/// Programs that end at once, unlike `sleep` or a build.
const INSTANT: [&str; 10] = ["tee", "[", "[[", "test", ":", "cat", "grep", "sed", "envsubst", "cp"];

/// Programs that inject variables from an external source into the command that they run.
const ENV_INJECTORS: [&str; 12] = [
    "doppler",
    "infisical",
    "op",
    "chamber",
    "aws-vault",
    "envconsul",
    "direnv",
    "vault",
    "summon",
    "teller",
    "berglas",
    "sops",
];

/// Programs that run a command with the variables of env files, by default those of `.env`.
const ENV_LOADERS: [&str; 4] = ["dotenv", "dotenvx", "env-cmd", "godotenv"];

impl Runner<'_, '_> {
    pub(super) fn simple(&mut self, mut state: State, command: &Simple) -> Vec<State> {
        if self.is_quiet_program(command) {
            for word in command.words.iter().filter(|it| it.contains(['$', '`', '('])) {
                self.string(&mut state, word);
            }
            return vec![state];
        }
        let (mut state, made) = self.redirected(state, &command.redirects);
        let assigned = command.words.iter().take_while(|it| is_assignment(it)).count();
        let (before, rest) = command.words.split_at(assigned);
        if rest.is_empty() {
            for it in before {
                self.assign(&mut state, it);
            }
            return vec![state];
        }
        if matches!(rest[0].as_str(), "export" | "declare" | "typeset" | "readonly" | "local") {
            let exports = rest[0] == "export"
                || rest.iter().any(|it| it.starts_with('-') && it.contains('x'));
            if exports {
                return self.export(state, &rest[1..]);
            }
            for word in &rest[1..] {
                // The value of a local variable ends with its function.
                if let Some(name) = self.assign(&mut state, word) {
                    state.set_literal(&name, None);
                }
            }
            return vec![state];
        }
        // `NAME=value program` gives the variable to the program alone.
        let mut inner = state.clone();
        for word in before {
            if let Some(name) = self.assign(&mut inner, word) {
                inner.give(&name);
            }
        }
        self.facts.budget.spend(inner.copied_size(state.addresses()) / 4);
        let mut words = Vec::new();
        for it in rest {
            words.extend(self.fields(&mut inner, it));
        }
        if words.is_empty() || self.facts.budget.is_exceeded() {
            return vec![state];
        }
        let saved = std::mem::take(&mut inner.output);
        let has_own = assigned > 0;
        self.captures += usize::from(made.is_some());
        let after = self.program(inner, &words);
        self.captures -= usize::from(made.is_some());
        let all = after.into_iter().map(|mut outcome| {
            let printed = std::mem::replace(&mut outcome.output, saved.clone());
            let printed = if printed.is_empty() && made.is_some() {
                Output { sources: Vec::new(), ..Output::default() }
            } else {
                printed
            };
            self.deliver(&mut outcome, printed, made.as_deref());
            if has_own {
                outcome.given.clone_from(&state.given);
                outcome.variables.clone_from(&state.variables);
                outcome.literals.clone_from(&state.literals);
                outcome.unexported.clone_from(&state.unexported);
            }
            outcome.input.clone_from(&state.input);
            outcome
        });
        all.collect()
    }

    /// Interprets a program, and stores what it prints in the `output` of the returned states.
    pub(super) fn program(&mut self, mut state: State, words: &[String]) -> Vec<State> {
        let size: usize = words.iter().map(String::len).sum();
        let Some(first) = words.first().filter(|_| self.facts.budget.spend(COMMAND + size)) else {
            return vec![state];
        };
        let program = path::name(first);
        if self.functions.contains_key(&words[0]) {
            return self.call(state, &words[0], &words[1..]);
        }
        if let Some(states) = self.builtin(&state, program, &words[1..]) {
            return states;
        }
        // Handle env files that are passed as arguments, as in `env $(cat .env | xargs) docker …`.
        let files: Vec<String> = words.iter().filter_map(|it| content(it)).collect();
        if !files.is_empty() && words.iter().any(|it| path::name(it).starts_with("docker")) {
            let mut ways = vec![state.clone()];
            for it in &files {
                ways = distinct(
                    ways.into_iter().flat_map(|way| self.env_file(way, it, true)).collect(),
                );
            }
            let words: Vec<String> =
                words.iter().filter(|it| content(it).is_none()).cloned().collect();
            return ways.into_iter().flat_map(|it| self.program(it, &words)).collect();
        }
        let docker = words.iter().position(|it| path::name(it) == "docker");
        if words.iter().take(2).any(|it| ENV_LOADERS.contains(&path::name(it))) {
            match docker {
                Some(at) => return self.with_env_files(&state, &words[..at], &words[at..]),
                None => state.others = true,
            }
        }
        state.others |= ENV_INJECTORS.contains(&program);
        if matches!(program, "read" | "unset" | "getopts" | "mapfile") {
            for name in words {
                state.set_literal(name, None);
            }
        }
        // A program in front of Docker, such as `sudo` or `env`, can change the variables.
        if !matches!(program, "docker" | "docker.exe" | "exec" | "time" | "command")
            && words[1..].iter().any(|it| it.contains("docker ") || path::name(it) == "docker")
        {
            state.forget_literals();
        }
        if let Some(states) = self.docker(&state, words) {
            return states;
        }
        if self.follow_call(&mut state, words) {
            return vec![state];
        }
        let runs = matches!(program, "ssh" | "bash" | "sh");
        if let Some(text) = state.input.text.clone().filter(|it| runs && is_script(it)) {
            return self.within(state, words, &text);
        }
        if let Some(at) = words.iter().skip(1).position(|it| is_script(it)) {
            // `ssh` joins all its arguments into one script, as in `ssh host cd app '&&' docker …`.
            let end = if program == "ssh" { words.len() } else { at + 2 };
            return self.within(state, &words[..=at], &words[at + 1..end].join(" "));
        }
        let is_object =
            |it: &String| matches!(it.as_str(), "stack" | "secret" | "config" | "network");
        if !INSTANT.contains(&program) && !words.get(1).is_some_and(is_object) {
            state.wait();
        }
        self.filter(&mut state, program, &words[1..]);
        vec![state]
    }

    /// Interprets a `command` that runs with the env files that the words of a `loader` name.
    fn with_env_files(
        &mut self,
        state: &State,
        loader: &[String],
        command: &[String],
    ) -> Vec<State> {
        let mut files = options(loader, &["-e", "-f", "--env-file", "--file"]);
        files.extend(files.is_empty().then(|| ".env".to_owned()));
        let mut ways = vec![state.clone()];
        for file in &files {
            ways =
                distinct(ways.into_iter().flat_map(|it| self.env_file(it, file, true)).collect());
        }
        let after: Vec<State> = ways.into_iter().flat_map(|it| self.program(it, command)).collect();
        let mut state = state.clone();
        state.resume(&after);
        state.output = after.into_iter().next().map(|it| it.output).unwrap_or_default();
        vec![state]
    }

    /// Interprets a script that is passed as an argument, as in `ssh host '…'`, `bash -c '…'` or
    /// `sops exec-env FILE '…'`. `words` are those before it.
    fn within(&mut self, mut state: State, words: &[String], script: &str) -> Vec<State> {
        let mut ways = vec![state.clone()];
        if let Some(host) = ssh_destination(words) {
            let remote = &mut ways[0];
            remote.given = Names::default();
            remote.unexported = Names::default();
            remote.env_files.clear();
            remote.absent_env_files.clear();
            remote.others = false;
            remote.trail.host = Some(host);
            remote.trail.context = None;
        } else if let [program, command, file, ..] = words
            && (path::name(program), command.as_str()) == ("sops", "exec-env")
        {
            ways = self.env_file(State { others: false, ..state.clone() }, file, true);
        }
        let after = self.nested(ways, script);
        state.resume(&after);
        state.output = after.into_iter().next().map(|it| it.output).unwrap_or_default();
        vec![state]
    }
}

/// Returns the path if a word is a placeholder for the content of a file.
fn content(word: &str) -> Option<String> {
    if placeholder::is_known(word) {
        return None;
    }
    match placeholder::parts(word).as_slice() {
        [Part::Content(path) | Part::Excerpt(path), ..] => Some((*path).to_owned()),
        _ => None,
    }
}

/// Returns whether a word looks like a script that runs Docker.
fn is_script(word: &str) -> bool {
    word.contains(' ') && word.contains("docker")
}

fn is_assignment(word: &str) -> bool {
    let Some((name, _)) = word.split_once('=') else { return false };
    let name = name.trim_end_matches('+').split('[').next().unwrap_or_default();
    super::environment::is_name(name)
}
