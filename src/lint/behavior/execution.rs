//! What a container executes. The words of `command` are arguments of the entrypoint, which the image may have.

use std::sync::Arc;

use swarm_plan_core::image::image_repository_name;
use swarm_plan_core::image::program::Program;
use swarm_plan_core::shell::{
    CommandLine, CommandWord, ProgramInvocation, WrapperTarget, program_name, without_wrappers,
};
use swarm_plan_core::source::{SourceMapping, ValueLocation};
use swarm_plan_core::stack::Service;
use swarm_plan_core::stack::field::known_start;
use swarm_plan_core::stack::model::Text;
use swarm_plan_core::value::shell::is_shell;

use crate::behavior::files::may_exist;
use crate::behavior::services::{command_line, resolved_image_text};

/// A file that a container executes.
pub(crate) struct ExecutedFile<'a> {
    pub word: &'a Text,
    /// False if it is an argument of an entrypoint that is not known, and that probably executes it.
    pub is_certain: bool,
}

/// The script of `sh -c`.
pub(crate) struct ShellScript<'a> {
    pub text: &'a Text,
    /// Whether words follow it, which the script gets as `$0`, `$1` and so on.
    pub has_arguments: bool,
    /// Whether the shell is the first word of the command line.
    pub is_first: bool,
}

/// Whether a word looks like an executable file: `start.sh`, or an absolute path without an ending.
fn is_script(word: &Text) -> bool {
    if let Some((_, ending)) = word.value.rsplit_once('.') {
        return matches!(ending, "sh" | "bash" | "py");
    }
    let is_data = word.starts_with("/etc/") || word.starts_with("/run/");
    !is_shell(&word.value) && word.starts_with('/') && !is_data
}

/// Returns the files that the container of a service executes when it starts, going by its `entrypoint` and the first
/// word of its `command`.
pub(crate) fn programs(service: &Service) -> Vec<ExecutedFile<'_>> {
    let command = service.command.iter().flatten().next();
    if service.entrypoint.is_none() {
        // The command is an argument of the image's entrypoint, if it has one. Assume that an official image, which has
        // no `/` in its name, always executes a script that it gets. Others probably do.
        let is_official = resolved_image_text(service).is_some_and(|it| {
            !image_repository_name(&it.value).trim_start_matches("library/").contains('/')
        });
        // Any other file, as in `command: /etc/app.yml`, may be a configuration.
        let word = command.filter(|it| is_script(it));
        return word
            .map(|word| ExecutedFile { word, is_certain: is_official })
            .into_iter()
            .collect();
    }

    let first = executed(service);
    // A script such as `start.sh` usually ends with `exec "$@"`, and so probably executes the command too. An
    // entrypoint without an ending may be a binary.
    let has_start_script = first.is_some_and(|it| is_script(it) && it.contains('.'));
    let passed = command.filter(|it| has_start_script && is_script(it));
    let first = first.map(|word| ExecutedFile { word, is_certain: true });
    first.into_iter().chain(passed.map(|word| ExecutedFile { word, is_certain: false })).collect()
}

/// Returns the word of the command line that is executed behind its wrappers. That can be a shell.
fn executed(service: &Service) -> Option<&Text> {
    let items: Vec<&Text> = command_line(service).filter(|it| !it.is_empty()).collect();
    let command = without_wrappers(&items.iter().map(|it| it.as_str()).collect::<Vec<_>>());
    let at = match command.target {
        WrapperTarget::Program => command.start,
        _ => command.wrappers.last()?.words.start,
    };
    items.get(at).copied()
}

/// Returns the commands that the entrypoint and the command of a service run.
pub(crate) fn commands(service: &Service) -> Arc<CommandLine> {
    CommandLine::of(&command_line(service).map(|it| it.as_str()).collect::<Vec<_>>())
}

/// Returns the programs of a service with their arguments, also those behind `sh -c`. A word of a script has the
/// place of the whole script.
pub(crate) fn command_words(service: &Service) -> Vec<Text> {
    let items: Vec<&Text> = command_line(service).collect();
    commands(service).words().map(|word| located(word, items[word.item])).collect()
}

fn located(word: &CommandWord, item: &Text) -> Text {
    let written = match item.place.written {
        SourceMapping::Verbatim(_) if word.text != item.value => SourceMapping::Encoded,
        other => other,
    };
    Text::new(word.text.clone(), ValueLocation { written, ..item.place })
}

/// Returns the script that the command line of a service gives to a shell.
pub(crate) fn shell_script(service: &Service) -> Option<ShellScript<'_>> {
    let mut rest = command_line(service).skip(commands(service).script?);
    Some(ShellScript {
        text: rest.next()?,
        has_arguments: rest.next().is_some(),
        is_first: is_shell(command_line(service).next()?),
    })
}

/// Whether the container executes a file, or has a shell read it.
pub(crate) fn runs_file(service: &Service, path: &str) -> bool {
    // A script can repair a file before it runs it.
    let line = commands(service);
    let first = line.commands.iter().find(|command| command.words.iter().any(|it| it.text == path));
    let is_started = |it: &ProgramInvocation| {
        it.words[0].text == path
            && (it.target == WrapperTarget::ScriptFile || line.script.is_some())
    };
    first.is_some_and(is_started) || programs(service).iter().any(|it| it.word.value == path)
}

/// Returns the item of the command line that starts a `program` without the entrypoint of the image, as a script or the
/// service's own entrypoint does.
pub(crate) fn direct_start<'a>(service: &'a Service, program: &str) -> Option<&'a Text> {
    let line = commands(service);
    if service.entrypoint.is_none() && line.script.is_none() {
        return None;
    }
    let start = line.commands.iter().find(|it| it.program() == program)?;
    command_line(service).nth(start.words.first()?.item)
}

/// Whether a data store serves its data on a `port` of the container. An option such as `--port` replaces the usual one.
pub(crate) fn serves_data_on(service: &Service, program: &Program, port: u32) -> bool {
    let chosen = program.port_option.as_deref().and_then(|it| port_of_server(service, it));
    chosen.map_or_else(|| program.serves_data_on(port), |it| it == port)
}

/// Returns the number that the server of a service gets in an `option`.
fn port_of_server(service: &Service, option: &str) -> Option<u32> {
    // A script can give the same option to a client, such as `mongosh`.
    let is_server = |command: &&ProgramInvocation| {
        let name = command.program();
        name.starts_with('-')
            || name.ends_with("-server")
            || matches!(name, "mongod" | "docker-entrypoint.sh")
    };
    let line = commands(service);
    let words = line.commands.iter().filter(is_server).flat_map(|it| &it.words);
    let words: Vec<_> = words.flat_map(|it| it.text.split([' ', '='])).collect();
    // With `--port 0`, Redis only serves TLS, which is usually on its usual port.
    words.windows(2).rfind(|it| it[0] == option)?[1].parse().ok().filter(|it| *it != 0)
}

/// Whether the program may get an option that is not in sight: from a variable, or from a script that was not
/// read. In `--port=${PORT}`, only the value is unknown.
pub(crate) fn has_unknown_option(service: &Service) -> bool {
    let may_be_option =
        |start: &str| start.is_empty() || (start.starts_with('-') && !start.contains('='));
    let line = commands(service);
    let mut before_expansions = line.words().filter_map(|it| Some(&it.text[..it.expansion?]));

    line.is_incomplete
        || command_line(service).filter_map(known_start).any(may_be_option)
        || before_expansions.any(may_be_option)
        || line.commands.iter().any(|it| is_unread_script(it, service))
}

/// Whether a command of a service runs a script whose text we don't see, and which might give the program further
/// options.
fn is_unread_script(command: &ProgramInvocation, service: &Service) -> bool {
    let Some(CommandWord { text: file, .. }) = command.words.first() else { return false };
    // A command such as `echo` runs nothing, and one that starts with an option only has arguments for the entrypoint.
    if command.takes_text() || file.starts_with('-') {
        return false;
    }

    let name = program_name(file);
    let ending = name.rsplit_once('.').map(|(_, ending)| ending);
    let is_script = command.target == WrapperTarget::ScriptFile
        || matches!(ending, Some("sh" | "bash" | "py"))
        || matches!(name, "." | "source" | "eval");
    // A file that the service mounts is the user's own, and is taken for a script even without an ending.
    if file.starts_with('/') && may_exist(service, file) {
        return is_script || ending.is_none();
    }

    // Assume that an `entrypoint.sh` that isn't mounted is the image's own, and only passes its arguments on.
    is_script && !matches!(name, "docker-entrypoint.sh" | "entrypoint.sh")
}
