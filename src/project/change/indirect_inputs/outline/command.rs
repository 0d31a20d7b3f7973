//! One command of a script, with its program, its arguments and its redirections.

use swarm_plan_core::shell::command::{Redirect, ShellCommand, SimpleCommand};
use swarm_plan_core::shell::{parse, quote, without_wrappers};
use swarm_plan_lint::deploy_tools::shell_file::unquoted;

use crate::change::indirect_inputs::names::paths;
use crate::repository::discovery::base::path;
use crate::repository::discovery::interpreting::programs::{ProgramAction, only_reads};

/// One stage of a pipeline. Variables in its words are not expanded.
#[derive(Clone, Debug, Default)]
pub(in crate::change) struct ParsedCommand {
    /// All words, including leading assignments and wrappers such as `sudo`.
    words: Vec<String>,
    /// The index of the program in `words`.
    start: usize,
    /// The files that its output is redirected to.
    outputs: Vec<String>,
    has_redirected_input: bool,
    has_redirected_errors: bool,
}

impl ParsedCommand {
    pub(super) fn of(simple: &SimpleCommand) -> Self {
        let start = without_wrappers(&simple.words).start;
        let mut command = Self { words: simple.words.clone(), start, ..Self::default() };
        command.redirect(&simple.redirects);
        command
    }

    /// Describes a step that no shell runs, such as a GitHub action, an Ansible module or a Make rule.
    pub(super) fn synthetic(name: &str, inputs: &str, output: Option<&str>) -> Self {
        Self {
            words: [name].into_iter().chain(inputs.split_whitespace()).map(str::to_owned).collect(),
            outputs: output.into_iter().map(str::to_owned).collect(),
            ..Self::default()
        }
    }

    /// Returns the commands of the first `$(…)` in a value, such as `cat` and `tr` for `$(cat VERSION | tr . -)`.
    /// Commands inside a block, such as an `if`, are left out.
    pub(super) fn substituted_in(value: &str) -> Vec<Self> {
        let Some(dollar) = value.find("$(") else { return Vec::new() };
        let from_dollar = &value[dollar..];
        let substitution_end = quote::step(from_dollar);
        let script = from_dollar.get("$(".len()..substitution_end).unwrap_or_default();
        let script = script.trim_suffix(')');

        let mut commands = Vec::new();
        for command in &parse(script).commands {
            match command {
                ShellCommand::Pipe(stages) => {
                    commands.extend(stages.iter().filter_map(simple).map(Self::of));
                }
                other => commands.extend(simple(other).map(Self::of)),
            }
        }
        commands
    }

    /// Adds its own redirections, or those of the block around it.
    pub(super) fn redirect(&mut self, redirects: &[Redirect]) {
        for redirect in redirects {
            match redirect {
                Redirect::From(_) | Redirect::Here { .. } => self.has_redirected_input = true,
                Redirect::To(file) | Redirect::Append(file) => self.outputs.push(file.clone()),
                Redirect::Other => self.has_redirected_errors = true,
            }
        }
    }

    /// Returns the name of the program, without its directory.
    pub(in crate::change) fn program(&self) -> &str {
        self.words.get(self.start).map_or("", |word| path::name(unquoted(word)))
    }

    pub(in crate::change) fn arguments(&self) -> &[String] {
        self.words.get(self.start + 1..).unwrap_or_default()
    }

    pub(in crate::change) fn words(&self) -> &[String] {
        &self.words
    }

    /// Whether it has one of these arguments.
    pub(in crate::change) fn has_argument(&self, wanted: &[&str]) -> bool {
        self.arguments().iter().any(|word| wanted.contains(&unquoted(word)))
    }

    /// Whether it deploys a stack, directly or behind a program such as `ssh` or `doppler run`.
    pub(in crate::change) fn is_deploy(&self) -> bool {
        let only_prints = matches!(self.program(), "echo" | "printf");
        !only_prints && deploy_start(&self.words).is_some()
    }

    /// Whether it only prints a message, so that the paths in it are not inputs.
    pub(in crate::change) fn is_message(&self) -> bool {
        // The output of `echo TAG=1` might be passed to `eval`, and `echo $(cat VERSION)` reads a file.
        let may_be_evaluated = self.words.iter().any(|word| word.contains(['=', '(']));
        self.program() == "echo" && self.outputs.is_empty() && !may_be_evaluated
    }

    /// Whether it starts the Docker client or Compose.
    pub(in crate::change) fn runs_docker(&self) -> bool {
        self.words.iter().any(|word| is_docker(word))
    }

    /// Whether it might run a script that it names, unlike `chmod`, `scp` or `shellcheck`.
    pub(in crate::change) fn may_run_script(&self) -> bool {
        let program = self.program();
        ProgramAction::of(program) == ProgramAction::RunsRemotely
            || !only_reads(program, self.arguments())
    }

    /// Whether it reads a redirection or the output of another command, as in `-c <(render)`.
    pub(in crate::change) fn has_computed_input(&self) -> bool {
        self.has_redirected_input
            || self.words.iter().any(|word| word.starts_with("<(") || word.contains("$("))
    }

    /// Whether it tests for the files that it names, or skips those that don't exist.
    pub(in crate::change) fn expects_missing_files(&self) -> bool {
        let is_test = matches!(self.program(), "[" | "[[" | "test" | "Test-Path");
        let is_optional_in_make = matches!(self.program(), "-include" | "sinclude" | "wildcard")
            || self.words.iter().any(|word| word.contains("$(wildcard"));
        // People write `. ./.env 2>/dev/null` for an optional file, but a deploy fails wherever its errors go.
        let silences_failure = self.has_redirected_errors && !self.is_deploy();
        is_test || is_optional_in_make || silences_failure
    }

    /// Returns the paths that the command is known to write, such as `out.yml` for `render > out.yml`,
    /// `render -o out.yml`, `cp live.yml out.yml` and `tee out.yml`.
    pub(in crate::change) fn written_paths(&self) -> Vec<String> {
        let arguments = self.arguments();
        let mut targets: Vec<&str> = self.outputs.iter().map(String::as_str).collect();
        for (index, word) in arguments.iter().enumerate() {
            if word == "-o" || word.starts_with("--output") {
                let attached_value = word.split_once('=').map(|(_, value)| value);
                let next_word = arguments.get(index + 1).map(String::as_str);
                targets.extend(attached_value.or(next_word));
            }
        }

        // `scp stack.yml manager:/srv` writes to another machine.
        let is_local_copy = matches!(ProgramAction::of(self.program()), ProgramAction::Copies(_))
            && !arguments.iter().any(|word| word.contains(':'));
        if is_local_copy || self.program() == "tee" {
            targets.extend(arguments.last().map(String::as_str));
        }
        targets.into_iter().filter_map(|target| paths(target).into_iter().next()).collect()
    }
}

/// Returns the index of the word at which `docker stack deploy` or one of its aliases starts.
pub(in crate::change) fn deploy_start(words: &[impl AsRef<str>]) -> Option<usize> {
    let subcommand = words.windows(2).position(|pair| {
        matches!(
            [bare(pair[0].as_ref()), bare(pair[1].as_ref())],
            ["stack", "deploy" | "up"] | ["docker", "deploy"]
        )
    })?;
    let follows_client = subcommand > 0 && is_docker(words[subcommand - 1].as_ref());
    Some(subcommand - usize::from(follows_client))
}

/// Whether a program is known not to change its input files, judging by its name alone, such as `echo` or `grep`.
pub(super) fn is_read_only_program(program: &str) -> bool {
    // The empty argument selects no subcommand, such as the `run` of `docker run`.
    only_reads(program, &[""])
}

/// Whether a string has a Docker command, as the argument of `su -c` or a here-document can.
pub(super) fn has_docker_command(text: &str) -> bool {
    text.split([' ', '\t', '\n', ';', '&', '|', '(']).any(is_docker)
}

fn is_docker(word: &str) -> bool {
    ProgramAction::of(path::name(bare(word))) == ProgramAction::Docker
}

/// Removes the punctuation that other languages put around a word, as in `["docker", "stack", "deploy"]`.
fn bare(word: &str) -> &str {
    word.trim_matches(['"', '\'', '`', ',', '[', ']', '@'])
}

pub(super) fn simple(command: &ShellCommand) -> Option<&SimpleCommand> {
    if let ShellCommand::Simple(it) = command { Some(it) } else { None }
}
