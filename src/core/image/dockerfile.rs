//! Reads the settings of an image from its Dockerfile, such as `HEALTHCHECK` and `ENV`, and which programs it lacks.

use std::collections::BTreeMap;

use crate::image::absent_programs;
use crate::image::facts::{HealthCheck, ImageConfig};
use crate::shell::{CommandLine, ProgramInvocation, WrapperTarget, leading_signs};
use crate::value::{duration, shlex};

/// The maximum number of build stages. Each stage copies the settings of its base.
const MAX_STAGES: usize = 200;

/// The maximum length of a value after its variables are expanded, in bytes.
const MAX_VALUE: usize = 4096;

/// Variables by name. `None` is a variable whose value is unknown.
pub type DockerfileVariables = BTreeMap<String, Option<String>>;

#[derive(Clone, Default)]
struct Stage {
    name: String,
    config: ImageConfig,
    variables: DockerfileVariables,
    /// Whether its health check is that of an earlier stage.
    inherits_check: bool,
    /// Whether it has a `CMD` of its own so far.
    has_own_command: bool,
}

/// Returns the settings of the stage `target`, or of the last stage. `arguments` are the build arguments. Returns
/// `None` if the Dockerfile has no such stage, or has more than `MAX_STAGES`.
pub fn read(
    text: &str,
    target: Option<&str>,
    arguments: &DockerfileVariables,
) -> Option<ImageConfig> {
    let mut globals = DockerfileVariables::new();
    let mut stages: Vec<Stage> = Vec::new();

    for line in instructions(text) {
        let (keyword, rest) = first_word(&line);
        match (keyword.to_ascii_uppercase().as_str(), stages.last_mut()) {
            ("FROM", _) => {
                let stage = Stage::from(rest, &stages, &globals);
                stages.push(stage);
            }
            // An `ARG` before the first `FROM` is global: `FROM` lines can use it, but a stage must declare
            // it again.
            ("ARG", None) => {
                declare(words(rest), arguments, &DockerfileVariables::new(), &mut globals);
            }
            ("ARG", Some(stage)) => {
                // `ARG` does not replace a variable that `ENV` has set.
                let is_not_in_env = |word: &String| {
                    !stage
                        .config
                        .environment
                        .contains_key(word.split('=').next().unwrap_or_default())
                };
                let declarations: Vec<_> = words(rest).into_iter().filter(is_not_in_env).collect();
                declare(declarations, arguments, &globals, &mut stage.variables);
            }
            (keyword, Some(stage)) => stage.apply(keyword, rest),
            _ => {}
        }
        // Each stage copies the settings of its base, so their number is limited.
        if stages.len() > MAX_STAGES {
            return None;
        }
    }

    let stage = match target {
        Some(name) => stages.into_iter().find(|it| it.name.eq_ignore_ascii_case(name)),
        None => stages.pop(),
    };
    stage.map(|it| it.config)
}

impl Stage {
    /// Starts a build stage from the arguments of `FROM`, such as `--platform=linux/amd64 node:22 AS build`.
    fn from(arguments: &str, earlier: &[Self], globals: &DockerfileVariables) -> Self {
        let mut words = arguments.split_whitespace().filter(|it| !it.starts_with("--"));
        // The base is empty if it has a variable whose value is unknown.
        let base = words.next().and_then(|it| expand(it, globals)).unwrap_or_default();
        // The name follows the word `AS`.
        let name = words.nth(1).unwrap_or_default().to_owned();

        // `FROM build` inherits the settings of that stage. An unknown base must not match a stage without a name.
        let is_base = |it: &&Self| !base.is_empty() && it.name.eq_ignore_ascii_case(&base);
        if let Some(stage) = earlier.iter().find(is_base) {
            let inherits_check = stage.config.healthcheck.is_some();
            return Self { name, inherits_check, has_own_command: false, ..stage.clone() };
        }

        let config = ImageConfig {
            // Any `COPY` can bring a shell under another name, so `sh` is never known to be absent.
            absent_programs: absent_programs(&base).into_iter().filter(|it| *it != "sh").collect(),
            base: (base != "scratch").then_some(base),
            ..Default::default()
        };
        Self { name, config, ..Self::default() }
    }

    /// Updates the stage's settings for one instruction, such as `EXPOSE 80`. The caller handles `FROM` and `ARG`.
    fn apply(&mut self, keyword: &str, arguments: &str) {
        // These can add a program such as `curl`, either to the image or when a container starts.
        if matches!(keyword, "ADD" | "CMD" | "COPY" | "ENTRYPOINT" | "RUN") {
            self.config.absent_programs.retain(|it| !may_install(keyword, arguments, it));
        }
        // Record whether the command is set in a later stage than the health check. The check may then have been
        // written for another program.
        if matches!(keyword, "CMD" | "ENTRYPOINT" | "HEALTHCHECK") {
            if keyword == "HEALTHCHECK" {
                self.inherits_check = false;
            }
            self.config.starts_in_later_stage = self.inherits_check;
        }

        match keyword {
            "ADD" | "COPY" => {
                // Next.js writes its standalone server to this directory.
                self.config.has_next_server |= arguments.contains(".next/standalone");
                self.record_copy(arguments);
            }
            "WORKDIR" => {
                let directory = expand(arguments.trim_matches('"'), &self.variables);
                self.config.layout.change_directory(directory.as_deref());
            }
            "CMD" => {
                self.config.command = command_items(arguments);
                self.has_own_command = true;
            }
            "ENTRYPOINT" => {
                self.config.entrypoint = command_items(arguments);
                // The `CMD` of the base was written for another entrypoint, so Docker drops it.
                if !self.has_own_command {
                    self.config.command.clear();
                }
            }
            "ENV" => self.set_variables(arguments),
            "HEALTHCHECK" => self.config.healthcheck = health_check(arguments),
            "USER" => self.config.user = self.values(arguments).pop().unwrap_or_default(),
            "VOLUME" => {
                let paths = self.values(arguments);
                self.config.volumes.extend(paths);
            }
            "EXPOSE" => {
                let ports = self.values(arguments);
                self.config.exposed_ports.extend(ports);
            }
            _ => {}
        }
    }

    /// Records a `COPY` or an `ADD`, unless one of its paths is unknown.
    fn record_copy(&mut self, mut arguments: &str) {
        let mut options = Vec::new();
        while arguments.starts_with("--") {
            let (option, rest) = first_word(arguments);
            options.push(option);
            arguments = rest;
        }

        let written: Vec<String> =
            serde_json::from_str(arguments).unwrap_or_else(|_| words(arguments));
        if let Some(paths) = written.iter().map(|it| expand(it, &self.variables)).collect() {
            self.config.layout.add_copy(&options, paths);
        }
    }

    fn set_variables(&mut self, arguments: &str) {
        let (first, rest) = first_word(arguments);
        let pairs =
            if first.contains('=') { words(arguments) } else { vec![format!("{first}={rest}")] };
        for (name, value) in pairs.iter().filter_map(|it| it.split_once('=')) {
            let value = expand(value, &self.variables);
            self.variables.insert(name.to_owned(), value.clone());
            self.config.environment.insert(name.to_owned(), value);
        }
    }

    /// Returns the expanded arguments. An unknown one is left out, and makes the config incomplete.
    fn values(&mut self, arguments: &str) -> Vec<String> {
        let written = serde_json::from_str(arguments).unwrap_or_else(|_| words(arguments));
        let known: Vec<_> = written.iter().filter_map(|it| expand(it, &self.variables)).collect();
        if known.len() < written.len() {
            self.config.base.get_or_insert_default();
        }
        known
    }
}

/// Returns the items of `CMD` or `ENTRYPOINT`. Docker gives anything but a JSON list to a shell.
fn command_items(arguments: &str) -> Vec<String> {
    serde_json::from_str(arguments)
        .unwrap_or_else(|_| ["/bin/sh", "-c", arguments].map(str::to_owned).into())
}

/// Whether a Dockerfile instruction may add a `program`, such as `curl`, to the image or to its containers. If none
/// does, a `curl` or `wget` that the base image lacks is assumed to be absent.
fn may_install(keyword: &str, arguments: &str, program: &str) -> bool {
    let has = |names: &[&str]| {
        arguments.split(|it: char| !it.is_ascii_alphanumeric()).any(|it| names.contains(&it))
    };

    match keyword {
        // BusyBox provides many programs, such as `wget`, without naming them.
        _ if has(&[program, "busybox"]) => true,
        "RUN" => {
            // The packages are not all named in `apk add $PACKAGES`, `xargs apt-get install` or `dpkg -i tools.deb`.
            let installs_unnamed_packages = has(&["apk", "apt", "aptitude", "dpkg"])
                && (!has_plain_list(arguments) || has(&["xargs", "deb"]));
            // The commands in a here-document or in a script file are not read, so they may install anything.
            let has_heredoc = arguments.contains("<<");
            installs_unnamed_packages || has_heredoc || runs_script(arguments)
        }
        "ADD" | "COPY" => may_copy_programs(arguments),
        _ => false,
    }
}

/// Whether the `arguments` of `COPY` or `ADD` may install programs without naming them, as in
/// `COPY --from=tools /out/ /usr/bin/`.
fn may_copy_programs(arguments: &str) -> bool {
    let is_separator = |it: char| it.is_whitespace() || "\"',;&|()[]".contains(it);
    let words: Vec<_> = arguments.split(is_separator).filter(|it| !it.is_empty()).collect();
    let Some((target, sources)) = words.split_last() else { return false };

    let is_program_directory = matches!(
        target.trim_end_matches(['/', '.']),
        "/bin" | "/sbin" | "/usr" | "/usr/bin" | "/usr/local" | "/usr/local/bin"
    );
    // A tree that is copied to the root can have such directories.
    let is_root = matches!(*target, "/" | "/.");
    // Neither an option such as `--chown=app` nor a single script or data file brings a program such as `curl`.
    let is_harmless = |word: &&str| {
        word.starts_with("--")
            || matches!(
                word.rsplit_once('.'),
                Some((_, "jar" | "js" | "json" | "py" | "sh" | "txt"))
            )
    };
    (is_program_directory || is_root) && !sources.iter().all(is_harmless)
}

/// Whether no command that installs packages has a variable, a substitution or a pattern.
fn has_plain_list(script: &str) -> bool {
    let mut commands = script.split([';', '&']);
    !commands
        .any(|it| (it.contains("install") || it.contains(" add")) && it.contains(['$', '`', '*']))
}

/// Whether the arguments of `RUN` start instructions that the Dockerfile does not show.
fn runs_script(mut arguments: &str) -> bool {
    while arguments.starts_with("--") {
        (_, arguments) = first_word(arguments);
    }

    let line = match serde_json::from_str::<Vec<String>>(arguments) {
        Ok(items) => CommandLine::of(&items.iter().map(String::as_str).collect::<Vec<_>>()),
        Err(_) => CommandLine::of(&["sh", "-c", arguments]),
    };
    line.is_incomplete || line.commands.iter().any(is_script)
}

fn is_script(command: &ProgramInvocation) -> bool {
    let program = command.words.first().map_or("", |it| &it.text);
    matches!(command.target, WrapperTarget::ScriptFile | WrapperTarget::Input)
        || program.contains(['/', '$'])
        || program.rsplit('.').next() == Some("sh")
        || program.starts_with("install-")
        || matches!(program, "." | "conda" | "make" | "mamba" | "micromamba" | "source")
}

/// Declares the variables of an `ARG` instruction.
fn declare(
    words: Vec<String>,
    arguments: &DockerfileVariables,
    globals: &DockerfileVariables,
    variables: &mut DockerfileVariables,
) {
    for word in words {
        let (name, default) = match word.split_once('=') {
            Some((name, value)) => (name, expand(value, variables)),
            None => (word.as_str(), globals.get(&word).cloned().flatten()),
        };
        variables.insert(name.to_owned(), arguments.get(name).cloned().unwrap_or(default));
    }
}

/// Reads the arguments of `HEALTHCHECK`. Returns `None` if Docker would refuse them.
fn health_check(arguments: &str) -> Option<HealthCheck> {
    let mut check = HealthCheck::default();
    let (mut word, mut rest) = first_word(arguments);
    while let Some((option, value)) = word.strip_prefix("--").and_then(|it| it.split_once('=')) {
        let time = || duration::read(value.trim_matches(['"', '\''])).ok();
        match option {
            "interval" => check.interval = time()?,
            "start-period" => check.start_period = time()?,
            "start-interval" => check.start_interval = time()?,
            _ => {}
        }
        (word, rest) = first_word(rest);
    }

    check.test = match word.to_ascii_uppercase().as_str() {
        "NONE" => vec!["NONE".to_owned()],
        "CMD" => match serde_json::from_str::<Vec<String>>(rest) {
            Ok(command) => ["CMD".to_owned()].into_iter().chain(command).collect(),
            Err(_) => vec!["CMD-SHELL".to_owned(), rest.to_owned()],
        },
        _ => return None,
    };
    Some(check)
}

/// Expands `$NAME`, `${NAME}` and `${NAME:-default}`. Returns `None` if a value is unknown.
fn expand(word: &str, variables: &DockerfileVariables) -> Option<String> {
    let mut parts = word.split('$');
    let mut expanded = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        let end = part.find(|c: char| !c.is_ascii_alphanumeric() && c != '_');
        let (expression, after) = match part.strip_prefix('{') {
            Some(braced) => braced.split_once('}')?,
            None => part.split_at(end.unwrap_or(part.len())),
        };

        let (name, default) = expression.split_once(":-").unwrap_or((expression, ""));
        let value = variables.get(name)?.as_deref()?;
        expanded.push_str(if value.is_empty() { default } else { value });
        expanded.push_str(after);
        if expanded.len() > MAX_VALUE {
            return None;
        }
    }
    Some(expanded)
}

fn words(text: &str) -> Vec<String> {
    shlex::words(text).unwrap_or_default()
}

fn first_word(text: &str) -> (&str, &str) {
    let (word, rest) = text.trim().split_once(char::is_whitespace).unwrap_or((text.trim(), ""));
    (word, rest.trim_start())
}

/// Returns the instructions, each as one line, without comments and here-documents.
fn instructions(text: &str) -> Vec<String> {
    // An `# escape=` directive at the top can make the backtick continue lines, as is usual on Windows.
    let mut directives = text.lines().map_while(|it| it.strip_prefix('#'));
    let has_backtick = directives.any(|it| it.replace(' ', "").eq_ignore_ascii_case("escape=`"));
    let escape = if has_backtick { '`' } else { '\\' };

    let mut instructions = Vec::new();
    let mut current = String::new();
    let mut lines = text.lines().map(str::trim_end);
    while let Some(line) = lines.next() {
        if line.is_empty() || line.trim_start().starts_with('#') {
            continue;
        }
        if let Some(start) = line.strip_suffix(escape) {
            current.push_str(start);
            continue;
        }

        current.push_str(line);
        // Skip the lines of each here-document.
        for delimiter in heredoc_delimiters(&current) {
            lines.find(|it| it.trim_start() == delimiter);
        }
        instructions.push(std::mem::take(&mut current));
    }
    // The last line may have ended with a continuation. Otherwise, this adds an empty instruction.
    instructions.push(current);
    instructions
}

/// Returns `EOF` for each redirection such as `<<EOF` and `<<- "EOF"` that is not inside quotes.
fn heredoc_delimiters(instruction: &str) -> Vec<&str> {
    leading_signs(instruction, '<')
        .filter_map(|at| instruction[at..].strip_prefix("<<"))
        .map(|rest| first_word(rest.trim_start_matches('-')))
        .map(|(word, _)| word.trim_matches(['"', '\'']))
        .filter(|name| name.starts_with(|it: char| it.is_ascii_alphabetic() || it == '_'))
        .collect()
}

#[cfg(test)]
mod tests {
    use super::{DockerfileVariables, read};

    #[test]
    fn a_program_is_absent_unless_the_last_stage_may_add_it() {
        let lacks_curl = |lines: &str| {
            let config =
                read(&format!("FROM debian:13 AS a\n{lines}\n"), None, &DockerfileVariables::new());
            config.is_some_and(|it| it.absent_programs.contains(&"curl"))
        };
        for lines in [
            "RUN apt-get install -y libcurl4 && rm -rf /var/lib/apt/lists/*",
            "RUN apt-get install -y curl\nFROM debian:13\nCOPY --from=a /app /app",
            "COPY start.sh /usr/local/bin/\nCOPY . .\nRUN useradd -u $UID app",
        ] {
            assert!(lacks_curl(lines), "{lines}");
        }
        for lines in [
            "RUN apt-get install -y curl\nFROM a",
            "RUN apt-get install -y $PACKAGES",
            "RUN xargs apt-get install -y < packages.txt",
            "RUN cd /app && ./setup",
            "RUN --network=host timeout 60 ./setup",
            "RUN if true; then ./setup; fi",
            "RUN cat setup | bash",
            "RUN <<EOF\napt-get install -y curl\nEOF",
            "COPY --from=tools /usr/bin/ /usr/bin/",
            "ADD root.tar.gz /",
            "FROM ${BASE}",
        ] {
            assert!(!lacks_curl(lines), "{lines}");
        }
    }

    #[test]
    fn only_instructions_set_the_user() {
        for lines in [
            "USER app\nRUN cat << EOF\nUSER root\nEOF",
            "RUN echo \"a <<word\"\nUSER app",
            "ENV NAME=app\nARG NAME=root\nUSER $NAME",
        ] {
            let config =
                read(&format!("FROM scratch\n{lines}\n"), None, &DockerfileVariables::new());
            assert_eq!(config.map(|it| it.user).as_deref(), Some("app"), "{lines}");
        }
    }
}
