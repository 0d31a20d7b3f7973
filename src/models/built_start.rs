//! How a container starts from an image whose Dockerfile is in the repository.

use std::sync::Arc;

use swarm_plan_core::image::facts::ImageConfig;
use swarm_plan_core::image::layout::absolute;
use swarm_plan_core::image::{self, image_repository_name};
use swarm_plan_core::shell::{CommandLine, ProgramInvocation, program_name};
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::field::has_unknown;
use swarm_plan_core::stack::{Service, Stack};

use crate::models::services::command_line;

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
    /// Returns `None` if the service has no Dockerfile, or starts through an entrypoint or a script that was not read.
    pub(crate) fn of(service: &'a Named<Service>, stack: &'a Stack) -> Option<Self> {
        let dockerfile = stack.images.dockerfile(service)?;
        let has_entrypoint = service.entrypoint.is_some() || !dockerfile.entrypoint.is_empty();
        let is_unknown = has_unknown(command_line(service).chain(&service.working_dir));
        if is_unknown || !(has_entrypoint || has_plain_base(dockerfile)) {
            return None;
        }

        let mut texts = start_items(service, dockerfile);
        let mut line = CommandLine::of(&texts);
        if let Some(arguments) = passed_arguments(&line, dockerfile) {
            texts.extend(script_of(&line.commands[0], dockerfile));
            line = arguments;
        }
        for command in &line.commands {
            match script_of(command, dockerfile) {
                Some(script) => texts.push(script),
                None if looks_like_script(command.program()) => return None,
                None => {}
            }
        }

        let own_directory = service.working_dir.as_ref().map(|it| it.as_str());
        let working_dir = own_directory.or(dockerfile.layout.working_dir.as_deref());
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
            let has_option = arguments.iter().any(|it| it.text.starts_with('-'));
            (!has_option).then_some("package.json")?
        } else {
            Some(program.text.as_str()).filter(|it| it.contains('/'))?
        };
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
    let passes_on = script.contains("$@") || script.contains("${@}");
    (passes_on && !arguments.is_empty()).then(|| CommandLine::of(&arguments))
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
