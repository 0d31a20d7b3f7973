//! What a container executes. The words of `command` are arguments of the entrypoint, which the image may have.

use swarm_plan_core::image::repository;
use swarm_plan_core::stack::Service;
use swarm_plan_core::stack::model::Text;
use swarm_plan_core::value::shell::{is_shell, script_index};

use crate::rules::services::{command_line, image};

/// Programs that execute their first argument that is no option.
const LAUNCHERS: [&str; 4] = ["docker-init", "dumb-init", "env", "tini"];

/// A file that a container executes.
pub(super) struct Program<'a> {
    pub word: &'a Text,
    /// False if it is an argument of an entrypoint that is not known, and that probably executes it.
    pub is_certain: bool,
}

/// The script of `sh -c`.
pub(super) struct ShellScript<'a> {
    pub text: &'a Text,
    /// Whether words follow it, which the script gets as `$0`, `$1` and so on.
    pub has_arguments: bool,
    /// Whether the shell is the first word of the command line.
    pub is_first: bool,
}

/// Returns the files that the container of a service executes when it starts.
pub(super) fn programs(service: &Service) -> Vec<Program<'_>> {
    let is_script = |it: &Text| match it.value.rsplit_once('.') {
        Some((_, ending)) => matches!(ending, "sh" | "bash" | "py"),
        None => {
            !is_shell(&it.value)
                && it.starts_with('/')
                && !it.starts_with("/etc/")
                && !it.starts_with("/run/")
        }
    };
    let is_launcher =
        |it: &Text| it.value.rsplit('/').next().is_some_and(|it| LAUNCHERS.contains(&it));
    let command = service.command.iter().flatten().next();
    if service.entrypoint.is_none() {
        // Docker's official images execute a script that they get. Any other file may be their configuration.
        let is_official = image(service)
            .is_some_and(|it| !repository(&it.value).trim_start_matches("library/").contains('/'));
        let word = command.filter(|it| is_script(it));
        return word.map(|word| Program { word, is_certain: is_official }).into_iter().collect();
    }
    let first =
        command_line(service).find(|it| !it.is_empty() && !it.starts_with('-') && !is_launcher(it));
    // A start script usually ends with `exec "$@"`.
    let passed = command
        .filter(|it| is_script(it) && first.is_some_and(|it| is_script(it) && it.contains('.')));
    let first = first.map(|word| Program { word, is_certain: true });
    first.into_iter().chain(passed.map(|word| Program { word, is_certain: false })).collect()
}

/// Returns the script that the command line of a service gives to a shell.
pub(super) fn shell_script(service: &Service) -> Option<ShellScript<'_>> {
    let words: Vec<&str> = command_line(service).map(|it| it.value.as_str()).collect();
    let shell = words.iter().position(|it| is_shell(it))?;
    let at = shell + 1 + script_index(&words[shell + 1..])?;
    let text = command_line(service).nth(at)?;
    Some(ShellScript { text, has_arguments: at + 1 < words.len(), is_first: shell == 0 })
}

/// Whether the container executes a file, or has a shell read it.
pub(super) fn runs_file(service: &Service, path: &str) -> bool {
    let mut after_shell = command_line(service).skip_while(|it| !is_shell(&it.value)).skip(1);
    programs(service).iter().any(|it| it.word.value == path)
        || after_shell.find(|it| !it.starts_with('-')).is_some_and(|it| it.value == path)
}
