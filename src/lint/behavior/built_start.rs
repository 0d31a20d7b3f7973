//! How a container starts from an image whose Dockerfile is in the repository.

use std::sync::Arc;

use swarm_plan_core::image::facts::ImageConfig;
use swarm_plan_core::image::layout::absolute;
use swarm_plan_core::image::{self, image_repository_name};
use swarm_plan_core::shell::{CommandLine, ProgramInvocation, WrapperTarget, program_name};
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::field::{has_unknown, known_items};
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::services::command_line;

/// The starts of the names of base images whose entrypoint only runs its arguments, as those of Docker's official
/// images do. Others can start a process supervisor, or fill a volume.
const PLAIN_BASES: [&str; 7] = [
    "denoland/deno",
    "dunglas/frankenphp",
    "gcr.io/distroless/",
    "ghcr.io/astral-sh/uv",
    "mcr.microsoft.com/dotnet/",
    "oven/bun",
    "serversideup/php",
];

/// Programs whose first operand is the file that they run.
const INTERPRETERS: [&str; 9] =
    ["bun", "deno", "dotnet", "java", "node", "php", "python", "python3", "ruby"];

/// Programs that find their command in `package.json`.
const PACKAGE_RUNNERS: [&str; 3] = ["npm", "pnpm", "yarn"];

/// The command-line tools of frameworks, with which start scripts migrate a database.
const FRAMEWORK_TOOLS: [&str; 5] = ["artisan", "console", "manage.py", "rails", "rake"];

/// Returns the entrypoint and the command of a container, from the stack file or else from its `dockerfile`.
pub(crate) fn start_items<'a>(service: &'a Service, dockerfile: &'a ImageConfig) -> Vec<&'a str> {
    let own = command_line(service).map(|it| it.as_str());
    let [entrypoint, command] =
        [&dockerfile.entrypoint, &dockerfile.command].map(|it| it.iter().map(String::as_str));
    match (&service.entrypoint, &service.command) {
        // An entrypoint in the stack file also discards the image's `CMD`.
        (Some(_), _) => own.collect(),
        (None, Some(_)) => entrypoint.chain(own).collect(),
        (None, None) => entrypoint.chain(command).collect(),
    }
}

/// The start of a container of which every step is in sight.
pub(crate) struct BuiltStart<'a> {
    pub dockerfile: &'a ImageConfig,
    /// The command line, without a start script that passes it on.
    pub line: Arc<CommandLine>,
    /// The items of the command line, and the scripts that it runs.
    texts: Vec<&'a str>,
    working_dir: Option<&'a str>,
}

impl<'a> BuiltStart<'a> {
    /// Works out what the container of a service runs at its start, from the stack file, its Dockerfile and its start
    /// scripts.
    ///
    /// Returns `None` if the service has no Dockerfile, or if the start seems to have a step that we can't see.
    /// Otherwise, rules assume that the container does nothing else.
    pub(crate) fn of(service: &'a Named<Service>, stack: &'a Stack) -> Option<Self> {
        let dockerfile = stack.images.dockerfile(service)?;
        let has_entrypoint = service.entrypoint.is_some() || !dockerfile.entrypoint.is_empty();
        // An entrypoint from the base image could do anything, unless that image is known to just run its arguments.
        if !has_entrypoint && !has_plain_base(dockerfile) {
            return None;
        }

        let mut texts = start_items(service, dockerfile);
        let mut line = CommandLine::of(&texts);
        // An unknown variable could name any program or script. Assume that an option's value, as in
        // `--level ${LEVEL}`, does not.
        if has_unknown(command_line(service)) && line.commands.iter().any(has_variable_operand) {
            return None;
        }

        let mut scripts = Vec::new();
        // If the entrypoint is a script with `exec "$@"`, its arguments are the real command.
        if let Some(arguments) = passed_arguments(&line, dockerfile) {
            scripts.extend(script_of(&line.commands[0], dockerfile));
            line = arguments;
        }
        for command in &line.commands {
            match script_of(command, dockerfile) {
                Some(script) => scripts.push(script),
                // A script whose text we don't have can do anything.
                None if looks_like_script(command.program()) => return None,
                None => {}
            }
        }
        if scripts.iter().any(|it| calls_other_script(it, dockerfile)) {
            return None;
        }
        texts.extend(scripts);

        let working_dir = match &service.working_dir {
            Some(own) => known_items([own]).next().map(|it| it.as_str()),
            None => dockerfile.layout.working_dir.as_deref(),
        };
        // The line is incomplete if a part of its `sh -c` script couldn't be parsed.
        (!line.is_incomplete).then_some(Self { dockerfile, line, texts, working_dir })
    }

    /// Whether the command line or one of its scripts has one of these words outside a comment.
    pub(crate) fn mentions(&self, wanted: &[&str]) -> bool {
        let is_separator = |it: char| it.is_whitespace() || "\"';|&()`".contains(it);
        let mut words = self.code_lines().flat_map(|line| line.split(is_separator));
        words.any(|it| wanted.contains(&program_name(it)))
    }

    /// Whether a script leaves a command running in the background, with `&`.
    pub(crate) fn has_background_command(&self) -> bool {
        self.code_lines()
            .any(|line| line.replace("&&", "").replace(">&", "").replace("&>", "").contains('&'))
    }

    /// Returns the absolute path of the file that the last command runs, as in `/app/server` or `node dist/main.js`.
    pub(crate) fn program_file(&self) -> Option<String> {
        // After `cd`, a relative path starts elsewhere.
        let working_dir = self.working_dir.filter(|_| !self.mentions(&["cd"]));
        let command = self.line.commands.last()?;
        let (program, arguments) = command.words.split_first()?;

        let file = if INTERPRETERS.contains(&command.program()) {
            let arguments: Vec<_> = arguments.iter().map(|it| it.text.as_str()).collect();
            interpreted_file(&arguments)?
        } else if PACKAGE_RUNNERS.contains(&command.program()) {
            // `npm start` finds its command in `package.json`, but an option such as `--prefix` can select another one.
            let has_option = arguments.iter().any(|it| it.text.starts_with('-'));
            (!has_option).then_some("package.json")?
        } else {
            // A name without a slash is looked up in `PATH`.
            Some(program.text.as_str()).filter(|it| it.contains('/'))?
        };
        // With a variable or a wildcard, the file isn't known.
        absolute(file, working_dir).filter(|it| !it.contains(['$', '*']))
    }

    fn code_lines(&self) -> impl Iterator<Item = &'a str> {
        self.texts.iter().flat_map(|it| it.lines()).filter(|it| !it.trim_start().starts_with('#'))
    }
}

/// Returns the file that an interpreter with these `arguments` runs, which is its first operand.
fn interpreted_file<'w>(arguments: &[&'w str]) -> Option<&'w str> {
    // Deno and Bun have the subcommand `run`.
    let is_operand = |word: &&str| !word.starts_with('-') && *word != "run";
    let at = arguments.iter().position(is_operand)?;
    let may_take_value = |word: &&str| {
        word.starts_with('-') && !word.contains('=') && !matches!(*word, "-jar" | "-u")
    };

    // If the word is the value of an option, the program is a later one.
    let may_be_value = arguments[..at].last().is_some_and(may_take_value)
        && arguments[at + 1..].iter().any(is_operand);
    Some(arguments[at]).filter(|it| has_program_extension(it) && !may_be_value)
}

fn has_plain_base(dockerfile: &ImageConfig) -> bool {
    dockerfile.base.as_deref().map(image_repository_name).is_none_or(|name| {
        image::is_official(name) || PLAIN_BASES.iter().any(|it| name.starts_with(it))
    })
}

/// Returns the arguments of a command line that consists of a start script with `exec "$@"`.
fn passed_arguments(line: &CommandLine, dockerfile: &ImageConfig) -> Option<Arc<CommandLine>> {
    let [command] = &line.commands[..] else { return None };
    let script = script_of(command, dockerfile)?;
    let arguments: Vec<_> = command.words[1..].iter().map(|it| it.text.as_str()).collect();

    // `exec "$@"` runs the arguments as a command, but `exec server --config "$@"` does not.
    let parsed = CommandLine::of(&["sh", "-c", script]);
    let commands = parsed.commands.iter().filter(|it| !it.takes_text());
    let positions: Vec<_> = commands.filter_map(position_of_arguments).collect();
    let passes_on = !positions.is_empty() && positions.iter().all(|it| *it == 0);
    (passes_on && !arguments.is_empty()).then(|| CommandLine::of(&arguments))
}

/// Returns the index of `"$@"` among the words of a command.
fn position_of_arguments(command: &ProgramInvocation) -> Option<usize> {
    command.words.iter().position(|it| matches!(it.text.as_str(), "$@" | "${@}"))
}

/// Whether a command has a variable that is not the value of an option, as it is in `--loglevel ${LEVEL}`.
fn has_variable_operand(command: &ProgramInvocation) -> bool {
    let takes_value = |word: &str| word.starts_with('-') && word != "--" && !word.contains('=');
    command.words.iter().enumerate().any(|(at, word)| {
        let Some((start, _)) = word.text.split_once("${") else { return false };
        let has_own_option = start.starts_with('-') && start.contains('=');
        let follows_option = command.words[..at].last().is_some_and(|it| takes_value(&it.text));
        !has_own_option && !follows_option
    })
}

/// Whether a start script for a shell might run or source a further script, which is not read.
fn calls_other_script(script: &str, dockerfile: &ImageConfig) -> bool {
    let interpreter = script.lines().next().filter(|it| it.starts_with("#!"));
    if interpreter.is_some_and(|it| !it.contains("sh")) {
        return false;
    }

    let parsed = CommandLine::of(&["sh", "-c", script]);
    parsed.is_incomplete || parsed.commands.iter().any(|it| may_be_script(it, dockerfile))
}

/// Whether a command of an image's start script might run a further script, whose steps we don't see.
fn may_be_script(command: &ProgramInvocation, dockerfile: &ImageConfig) -> bool {
    let Some(first) = command.words.first() else { return false };
    let program = command.program();
    if matches!(program, "." | "source") {
        // The script of a Python environment only sets variables.
        return command.words.get(1).is_none_or(|it| !it.text.ends_with("/bin/activate"));
    }

    // A variable can name any program. `"$@"` is an exception, because it runs the container's command, which is known.
    let is_variable = first.expansion.is_some() && position_of_arguments(command) != Some(0);
    // A file that the Dockerfile copies, such as `./bin/setup`, can be a script without an ending. But the one after
    // `exec` is usually the server, and a framework's tool such as `./manage.py` is known.
    let is_own_tool = first.text.contains('/')
        && !command.replaces_shell
        && !FRAMEWORK_TOOLS.contains(&program)
        && dockerfile.program_paths(&first.text).iter().any(|it| dockerfile.layout.has_copy_at(it));
    // `sh setup` runs one script, and `run-parts` runs all in a directory.
    let runs_scripts = command.target == WrapperTarget::ScriptFile || program == "run-parts";
    is_variable || is_own_tool || runs_scripts || looks_like_script(program)
}

/// Returns the text of the script that a command starts, if it was read.
fn script_of<'a>(command: &ProgramInvocation, dockerfile: &'a ImageConfig) -> Option<&'a str> {
    let paths = dockerfile.program_paths(&command.words.first()?.text);
    paths.iter().find_map(|it| dockerfile.start_scripts.get(it)).map(String::as_str)
}

fn looks_like_script(program: &str) -> bool {
    // The entrypoint of the official image of PHP only runs its arguments.
    let is_entrypoint = program.contains("entrypoint") && program != "docker-php-entrypoint";
    is_entrypoint || program == "init" || matches!(program.rsplit('.').next(), Some("sh" | "bash"))
}

fn has_program_extension(word: &str) -> bool {
    let extension = word.rsplit_once('.').map(|(_, extension)| extension);
    matches!(extension, Some("cjs" | "dll" | "jar" | "js" | "mjs" | "php" | "py" | "rb" | "ts"))
}
