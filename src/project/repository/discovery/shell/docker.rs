//! Interprets Docker commands, and records the files that they deploy, render or start.

use std::sync::Arc;

use swarm_plan_core::image::facts::Expiry;
use swarm_plan_core::shell::deploy::DeployArguments;
use swarm_plan_core::shell::{is_shell_identifier, without_wrappers};
use swarm_plan_core::stack::loader::{LostVariable, VariableLoss};
use swarm_plan_lint::deploy_tools::compose::{ComposePipeline, DEFAULT_FILES, OVERRIDE_FILES};
use swarm_plan_lint::deploy_tools::{
    DeployFlags, DeployMethod, DockerLogin, ReleaseMode, ResolveImage, Tool,
};

use crate::repository::discovery::base::path;
use crate::repository::discovery::base::placeholder::{self, StringPart};
use crate::repository::discovery::interpreting::programs::ProgramAction;
use crate::repository::discovery::interpreting::script_facts::StackFileArgument;
use crate::repository::discovery::script::budget::SEARCH;
use crate::repository::discovery::shell::client::{
    DockerCall, limit_logins, login_arguments, misplaced_env_file, unknown_client,
};
use crate::repository::discovery::shell::exported::Renderer;
use crate::repository::discovery::shell::output::{ProgramOutput, ScriptPath};
use crate::repository::discovery::shell::run::ShellInterpreter;
use crate::repository::discovery::shell::state::ShellState;
use crate::repository::discovery::shell::sudo::{
    kept_only_by_option, may_pass_variables, sudo_prefix,
};

/// The commands of Compose that end its global options.
const COMPOSE_COMMANDS: [&str; 12] = [
    "config", "convert", "up", "run", "build", "start", "pull", "push", "exec", "down", "logs",
    "ps",
];

impl ShellInterpreter<'_, '_> {
    /// Interprets a command of Docker or Compose, even behind a wrapper such as `sudo`, and returns the states after
    /// it. Returns `None` if the caller must treat the command `words` like any other program.
    pub(super) fn docker(
        &mut self,
        state: &ShellState,
        words: &[String],
    ) -> Option<Vec<ShellState>> {
        // This only saves time. Most commands have just options, paths and messages as arguments, and no word like
        // `stack`.
        let may_be_subcommand = |word: &String| {
            !word.starts_with('-')
                && word.as_bytes().iter().all(|it| matches!(it, b'a'..=b'z' | b'-'))
        };
        if words.iter().skip(1).any(may_be_subcommand) {
            // `swarm-plan diff --script` writes a script that deploys, so it counts like `docker stack deploy`.
            if let Some(after) = self.release_command(state, words) {
                return Some(after);
            }
            if let Some(after) = self.run_subcommand(state, words) {
                return Some(vec![after]);
            }
        }

        // That leaves Compose, as `docker-compose` or as `docker compose`.
        let is_standalone =
            |word: &str| matches!(path::name(word), "docker-compose" | "docker-compose.exe");
        let at = words.iter().position(|it| is_standalone(it) || path::name(it) == "compose")?;
        Some(vec![self.compose(state, &words[at + 1..], is_standalone(&words[at]))])
    }

    /// Interprets a subcommand such as `stack deploy`, and returns the state after it. For any other command, such as
    /// `docker build`, it records the logins, objects and images, and returns `None` so that the caller continues.
    ///
    /// `words` is the whole command, including wrappers such as `sudo`. `subcommand` finds a pair of words anywhere in
    /// it, and `at` is the index of the first argument after them.
    fn run_subcommand(&mut self, state: &ShellState, words: &[String]) -> Option<ShellState> {
        if let Some(at) = subcommand(words, &["stack"], &["deploy", "up"]) {
            return Some(self.deploy(state, words, at, ReleaseMode::AtOnce));
        }
        // Old versions of Docker have `docker deploy` as a short form.
        if let Some(at) = subcommand(words, &["docker"], &["deploy"]) {
            return Some(self.deploy(state, words, at, ReleaseMode::AtOnce));
        }
        if let Some(at) = subcommand(words, &["stack"], &["rm", "remove", "down"]) {
            return Some(self.stack_rm(state, words, at));
        }
        // Later commands of the script go to the swarm of this context.
        if let Some(at) = subcommand(words, &["context"], &["use"]) {
            let mut state = state.clone();
            state.run_state.context = words.get(at).cloned();
            return Some(state);
        }
        if let Some(at) = subcommand(words, &["stack"], &["config"]) {
            return Some(self.stack_config(state, words, at));
        }
        if let Some(at) = login_arguments(words) {
            let machine = DockerCall::read(state, &words[..at]).machine();
            self.facts.logins.push(DockerLogin { machine, ..login(&words[at..], &state.input) });
            return Some(state.clone());
        }

        self.record_cloud_login(state, words);
        self.record_objects(state, words);
        self.record_images(state, words);
        None
    }

    /// Interprets `docker stack rm`, whose arguments start at the index `at`.
    fn stack_rm(&mut self, state: &ShellState, words: &[String], at: usize) -> ShellState {
        let target = DockerCall::read(state, &words[..at]).aimed().run_state.target();
        self.facts.budget.spend(SEARCH + self.at / 16);
        self.facts.builds.update(&self.facts.run, "*");
        self.record_removed_stacks(state, words, at);

        let mut state = state.clone();
        let removal = self.place.removal(self.at, false);
        for name in positionals(&words[at..], &[]) {
            state.run_state.remove(name, target.clone(), removal.clone());
        }
        state
    }

    /// Interprets `docker stack config`, whose arguments start at the index `at` of `words`. Its output is recorded
    /// with its source files, so that a `docker stack deploy -c -` which reads it leads to them.
    fn stack_config(&self, state: &ShellState, words: &[String], at: usize) -> ShellState {
        let mut state = state.clone();
        state.output.take();
        for file in &options(&words[at..], &["-c", "--compose-file"]) {
            let read = self.content_of_operand(&state, file);
            state.output.add_separately(read);
        }

        let interpolates = !words.iter().any(|it| it.starts_with("--skip-interpolation"));
        state.output.processing.is_interpolated = interpolates;
        // This command replaces the variables, so the values that count are those that it sees here.
        if interpolates {
            let rendering = self.rendering(&state, Renderer::Docker);
            state.output.renderings.push(rendering);
        }
        state
    }

    /// Records the command `words` if it is a registry login with `aws`, `gcloud` or `az` that gives Docker a temporary
    /// password. Once that password has expired, a node that gets a task cannot pull the image.
    fn record_cloud_login(&mut self, state: &ShellState, words: &[String]) {
        let expiry = if subcommand(words, &["ecr"], &["get-login"]).is_some() {
            Expiry::Ecr
        } else if subcommand(words, &["auth"], &["configure-docker"]).is_some() {
            // The credential helper of gcloud gives Docker an access token.
            Expiry::Google
        } else if let Some(at) = subcommand(words, &["acr"], &["login"])
            && options(&words[at..], &["-p", "--password"]).is_empty()
        {
            // `az acr login` uses an access token unless it is given a password.
            Expiry::Azure
        } else {
            return;
        };

        let machine = DockerCall::read(state, words).machine();
        self.facts.logins.push(DockerLogin { machine, ..DockerLogin::of_cloud(expiry) });
    }

    /// Records a `docker stack deploy` with its files, stack name, flags and target. Of a command that shows no
    /// file, only the place is recorded.
    ///
    /// `words` is the whole expanded command, including wrappers such as `sudo` or `ssh`, and the arguments of `deploy`
    /// start at the index `at`. A word can have unknown parts, as `"$1"` does. The state is returned unchanged.
    pub(super) fn deploy(
        &mut self,
        state: &ShellState,
        words: &[String],
        at: usize,
        release: ReleaseMode,
    ) -> ShellState {
        let (command_words, argument_words) = words.split_at(at);
        // Docker also refuses an `--env-file` before `stack deploy`, so it is checked with the arguments.
        let all_arguments = misplaced_env_file(command_words).iter().chain(argument_words);
        let arguments = DeployArguments::read(all_arguments.map(String::as_str));
        // The reason why Docker would refuse these arguments, such as an unknown option. It counts only if they
        // certainly reach Docker, since an unknown wrapper might accept them.
        let is_for_docker = release == ReleaseMode::AtOnce && runs_docker(command_words);
        let refusal = arguments.refusal(placeholder::is_known).filter(|_| is_for_docker);

        let mut paths = arguments.files();
        // Find the files that a mistaken command was meant to deploy, so that the mistake is reported for their
        // stack.
        if paths.is_empty() && refusal.is_some() && !self.place.is_document {
            paths = arguments.meant_files();
        }
        if paths.is_empty() {
            self.record_if_deploy_without_files(command_words, &arguments);
            return state.clone();
        }

        let files = paths.iter().map(|it| self.deployed_file(state, it)).collect();
        let name = likely_stack_name(arguments.names());
        let mut method = DeployMethod {
            flags: deploy_flags(argument_words),
            waits_for_tasks: arguments.switch("--detach") == Some(false),
            release,
            lost_variables: self.lost_variables(state, command_words),
            is_in_powershell: self.place.path.rsplit('.').next() == Some("ps1"),
            ..DeployMethod::default()
        };

        // Docker resolves relative paths from the directory of the first file. That is the working directory for the
        // standard input, and no directory of the repository for `<(…)`.
        if paths[0] == "-" {
            method.working_dir = self.directory_of_pipe(state);
        }
        method.reads_descriptor = !self.place.is_document
            && matches!(placeholder::parts(paths[0])[..], [StringPart::Stream(_)]);

        // An unknown word that is neither a file nor the name can contain any flag. Without one, the flags that are
        // absent have Docker's defaults.
        let has_hidden_flags = count_unknown(argument_words.iter().map(String::as_str))
            > count_unknown(paths.iter().copied().chain(name));
        if !has_hidden_flags {
            method.flags = method.flags.or(DeployFlags::DOCKER);
        }

        // The addresses in a document are examples, and a tool might do the real deploy.
        let client = DockerCall::read(state, command_words);
        if !self.place.is_document {
            method.tool = Some(Tool::Docker);
            method.swarm = client.selection().map(Arc::new);
            method.sudo = sudo_prefix(command_words);
        }

        let wrapper = self.wrapper(command_words);
        let machine = client.machine();
        let has_remote_client = !self.place.is_document && client.is_outside_swarm();
        let docker_state = behind_wrappers(client.aimed(), command_words);
        let name = name.map(str::to_owned);
        if let Some(deploy) =
            self.facts.deploy(self.place, self.at, &docker_state, name, files, method)
        {
            deploy.refusal = refusal;
            deploy.has_remote_client = has_remote_client;
            // A client can forward only the credentials of its own machine, which is another one behind `ssh`.
            limit_logins(&mut deploy.method.logins, machine.as_deref());
            if let Some(program) = wrapper {
                let run = deploy.run.clone();
                let position = deploy.position;
                self.facts.builds.wrap_deploy(run, position, program);
            }
        }
        state.clone()
    }

    /// Returns the unknown program that runs a deploy whose command, without its arguments, has these `words`.
    fn wrapper(&self, words: &[String]) -> Option<String> {
        let [client @ .., object, _] = words else { return None };
        // In a document, any word of a sentence can precede `stack deploy`.
        let is_program = |name: &String| !self.place.is_document || name.starts_with("docker");
        if object == "stack" { unknown_client(client).filter(is_program) } else { None }
    }

    /// Returns the directory of the repository in which a command gets a stack on standard input, if it is certain.
    /// Docker resolves the stack's paths from there.
    fn directory_of_pipe(&self, state: &ShellState) -> Option<String> {
        if state.run_state.host.is_some() {
            return None;
        }

        // A script might be started in its own directory or at the root. Only one of them has the piped file.
        let files = self.repository_files;
        let has_input = |folder: &str| {
            state.input.sources.iter().any(|it| files.tree.has(&path::join(folder, &it.path)))
        };
        let is_only = |folder: &String| state.folders.iter().all(|it| it == folder);
        let mut possible = state.folders.iter().filter(|it| is_only(it) || has_input(it));
        let folder = possible.next().filter(|it| it.is_empty() || files.has_folder(it))?;
        possible.all(|it| it == folder).then(|| folder.clone())
    }

    /// Interprets one value of `--compose-file`: the standard input, a `<(…)`, or a path.
    fn deployed_file(&self, state: &ShellState, word: &str) -> StackFileArgument {
        if matches!(word, "-" | "/dev/stdin") {
            return StackFileArgument::Printed(ProgramOutput::clone(&state.input));
        }
        match placeholder::parts(word).as_slice() {
            [StringPart::Stream(number)] => {
                StackFileArgument::Printed(self.streams.get(*number).cloned().unwrap_or_default())
            }
            _ => StackFileArgument::File(state.source(word)),
        }
    }

    /// Returns the variables that are set but do not reach a Docker command, which starts with `words`.
    ///
    /// There are three causes: `TAG=1` without `export`, a `sudo` that resets the environment, and a `sudo -E`,
    /// which `sudo-rs` doesn't obey.
    fn lost_variables(&self, state: &ShellState, words: &[String]) -> Vec<LostVariable> {
        // An unknown word, as in `env $SETTINGS docker …`, might pass any variable.
        let has_unknown_word = words.iter().any(|it| may_pass_variables(it));
        let kept_by_sudo_option = kept_only_by_option(state, words);
        let count =
            state.unexported.len() + state.dropped_by_sudo.len() + kept_by_sudo_option.len();
        // A command in documentation is only an example, so it is not blamed for a lost variable.
        if self.facts.is_example || has_unknown_word || count == 0 {
            return Vec::new();
        }
        // Charge the work limit, whose unit is about one copied byte, with rough estimates: for finding the line of the
        // byte offset `self.at`, and for the record of each variable.
        if !self.facts.budget.spend(self.at / 16 + 128 * count) {
            return Vec::new();
        }

        let mut lost = Vec::new();
        // A command that was not understood may have exported them.
        if !state.may_have_unknown_variables {
            lost.extend(state.unexported.iter().map(|it| (it, VariableLoss::NotExported)));
        }
        // A script behind `sudo` can export the variables again, or load an env file that we can't see.
        if !state.others {
            let dropped = state.dropped_by_sudo.iter().filter(|it| !state.given.contains(it));
            lost.extend(dropped.map(|it| (it, VariableLoss::Sudo)));
        }

        lost.extend(kept_by_sudo_option.into_iter().map(|it| (it, VariableLoss::SudoRs)));

        // `sudo TAG=$TAG docker …` passes the variable explicitly.
        let assignments = words.iter().filter_map(|it| it.split_once('='));
        lost.retain(|(name, _)| assignments.clone().all(|(assigned, _)| assigned != *name));

        let path = &self.place.path;
        let line = self.place.line(self.at);
        lost.into_iter()
            .map(|(name, cause)| LostVariable {
                name: name.to_owned(),
                path: path.clone(),
                line,
                cause,
            })
            .collect()
    }

    /// Interprets a Compose command, and returns the state after it.
    ///
    /// The output of `config` is recorded with its source files, so that a `docker stack deploy -c -` which reads it
    /// leads to them. For `up`, `run` and `start`, the files are recorded as ones that run without a swarm.
    ///
    /// `words` are those after `compose`. `is_standalone` means `docker-compose`, as opposed to `docker compose`.
    fn compose(&mut self, state: &ShellState, words: &[String], is_standalone: bool) -> ShellState {
        let mut state = state.clone();
        let Some(command_index) =
            words.iter().position(|it| COMPOSE_COMMANDS.contains(&it.as_str()))
        else {
            return state;
        };
        let global = &words[..command_index];
        let command = words[command_index].as_str();

        let mut files = options(global, &["-f", "--file"]);
        if files.is_empty() {
            files = self.default_compose_files(&state);
        }
        let sources: Vec<ScriptPath> = files.iter().map(|it| state.source(it)).collect();

        if !matches!(command, "config" | "convert") {
            // These commands take time, during which an earlier `docker stack rm` can finish.
            state.wait();
            match command {
                "build" => self.record_compose_build(&state, &files, &words[command_index + 1..]),
                "up" | "run" | "start" => self.facts.start_with_compose(sources),
                _ => {}
            }
            return state;
        }

        let mut printed = ProgramOutput { sources, ..ProgramOutput::default() };
        let mut pipeline = self.compose_pipeline(&state, words, is_standalone);
        self.add_compose_env_files(&state, global, &mut printed, &mut pipeline);
        // Compose replaces the variables, so the values that count are those that it sees here.
        if !words.iter().any(|it| it == "--no-interpolate") {
            printed.renderings.push(self.rendering(&state, Renderer::Compose));
        }
        printed.processing.compose = Some(Box::new(pipeline));

        state.output = printed.into();
        if let Some(target) = options(words, &["-o", "--output"]).pop() {
            let printed = state.output.take();
            self.facts.wrote(self.place, &state, &target, printed);
        }
        state
    }

    /// Records the env files from which `docker compose config` takes variables: those of `--env-file`, or else the
    /// `.env` of the project directory.
    ///
    /// `global` are the words between `compose` and `config`. A file that the repository has is added to `printed`,
    /// which describes the command's output. One that it lacks is recorded in `pipeline`.
    fn add_compose_env_files(
        &self,
        state: &ShellState,
        global: &[String],
        printed: &mut ProgramOutput,
        pipeline: &mut ComposePipeline,
    ) {
        let mut env_file_paths = options(global, &["--env-file"]);
        let is_named = !env_file_paths.is_empty();
        pipeline.names_env_files = is_named;
        if !is_named {
            let directory = options(global, &["--project-directory"]).pop();
            let of_first_file = printed.sources.first().map_or("", |it| path::folder(&it.path));
            env_file_paths.push(path::join(directory.as_deref().unwrap_or(of_first_file), ".env"));
        }

        for written in &env_file_paths {
            // The search also matches files in other directories, but Compose reads the default `.env` from only
            // one.
            let is_exact =
                |file: &str| state.folders.iter().any(|it| path::join(it, written) == file);
            let found =
                self.find(state, written).into_iter().find(|it| is_named || is_exact(&it.path));
            if let Some(file) = found {
                printed.env_files.push(file.path);
            } else {
                // If the file is named, or has an example, it probably exists at the deploy and may set any
                // variable.
                printed.others |= is_named || self.has_example(state, written);
                pipeline.absent_env_files.extend(state.absent_env_file(written));
            }
        }
    }

    /// Returns the options of `docker compose config` that affect its output, so that we can later model what Docker
    /// gets from it. For example, `-p shop` decides the names of volumes, and `--profile` selects services.
    ///
    /// `words` are those after `compose`. `is_standalone` means `docker-compose`, whose output format is unknown.
    fn compose_pipeline(
        &self,
        state: &ShellState,
        words: &[String],
        is_standalone: bool,
    ) -> ComposePipeline {
        let has = |option: &str| words.iter().any(|it| it.starts_with(option));
        // `${NAME:-shop}` counts as `shop`. A value with any other unknown part becomes the empty string.
        let settled = |value: String| placeholder::settled(&value).unwrap_or_default().into_owned();
        let directory = options(words, &["--project-directory"]).pop().map(settled);
        let directory = directory.filter(|it| !it.is_empty()).and_then(|directory| {
            let mut candidates = state.folders.iter().map(|it| path::join(it, &directory));
            candidates.find(|it| self.repository_files.has_folder(it))
        });

        // If this variable is exported with an unknown value, it names the project, unless `-p` does.
        let variable = "COMPOSE_PROJECT_NAME";
        let is_hidden = state.given.contains(variable) && state.known_value(variable).is_none();
        let from_variable = is_hidden.then(|| state.value(variable));

        let mut pipeline = ComposePipeline::default();
        pipeline.project_name =
            options(words, &["-p", "--project-name"]).pop().or(from_variable).map(settled);
        pipeline.project_directory = directory;
        pipeline.profiles = options(words, &["--profile"]).into_iter().map(settled).collect();
        pipeline.normalizes = !has("--no-normalize");
        pipeline.has_unknown_format = is_standalone;

        // With these options, Compose prints its values in forms that we don't model. That is recorded like a filter
        // whose effect is unknown.
        if has("--no-interpolate") || has("--format") {
            pipeline.add_filter(&[], |_| None);
        }
        pipeline
    }

    /// Returns the files that Compose uses if there is no `-f` option.
    fn default_compose_files(&self, state: &ShellState) -> Vec<String> {
        if let Some(files) = state.variables.get("COMPOSE_FILE") {
            return files.split(':').map(str::to_owned).collect();
        }

        let is_there = |name: &str| {
            state.folders.iter().any(|it| self.repository_files.has_file(&path::join(it, name)))
        };
        let Some(base) = DEFAULT_FILES.into_iter().find(|it| is_there(it)) else {
            return Vec::new();
        };
        let mut files = vec![base.to_owned()];
        files.extend(OVERRIDE_FILES.into_iter().find(|it| is_there(it)).map(str::to_owned));
        files
    }

    /// Returns whether an example file, such as `.env.example`, exists for a missing env file.
    fn has_example(&self, state: &ShellState, path: &str) -> bool {
        ["example", "sample", "template", "dist"].iter().any(|ending| {
            let name = format!("{path}.{ending}");
            state.folders.iter().any(|it| self.repository_files.has_file(&path::join(it, &name)))
        })
    }
}

/// Picks the stack name among the positional `words` of `docker stack deploy`. They can also include variables that
/// hold flags, as in `$FLAGS shop`, so a known word is preferred. Otherwise, the last one is taken.
fn likely_stack_name<'w>(words: &[&'w str]) -> Option<&'w str> {
    // A variable can hold an option by default, as `${FLAGS:---prune}` does.
    let is_default_option = |word: &str| {
        !word.starts_with('-') && placeholder::settled(word).is_some_and(|it| it.starts_with('-'))
    };
    // A backslash in a folded YAML string escapes the space before the next option, which then starts with that space.
    let may_be_name = |word: &&str| !is_default_option(word) && !word.starts_with(" -");
    let mut names = words.iter().copied().filter(may_be_name);
    names.clone().find(|it| placeholder::is_known(it)).or(names.next_back())
}

fn count_unknown<'w>(words: impl IntoIterator<Item = &'w str>) -> usize {
    words.into_iter().filter(|it| !placeholder::is_known(it)).count()
}

/// Whether a command that starts with `words` certainly passes its arguments to Docker.
pub(super) fn runs_docker(words: &[String]) -> bool {
    let program = words.get(without_wrappers(words).start).map_or("", |it| path::name(it));
    matches!(ProgramAction::of(program), ProgramAction::Docker | ProgramAction::RunsRemotely)
}

/// Adapts `state` to the variables that Docker gets in a command that starts with `words`, which can include `sudo`,
/// `ssh` or another wrapper.
fn behind_wrappers(mut state: ShellState, words: &[String]) -> ShellState {
    // A wrapper that we don't know may add variables.
    state.may_have_unknown_variables |= !runs_docker(words);

    // `ssh` doesn't pass on the exported variables, so their exact values on the server are not known.
    if ssh_destination(words).is_some() {
        for name in state.given.clone().iter() {
            state.set_literal(name, None);
        }
    }

    // An assignment among the words, as in `ssh host TAG=1 docker …`, exports its variable. The value counts as unknown
    // unless the state already has it.
    for (name, value) in words.iter().filter_map(|it| it.split_once('=')) {
        if is_shell_identifier(name) && state.known_value(name) != Some(value) {
            state.forget(name);
        }
    }
    state
}

/// Returns the destination if `words` run `ssh`.
pub(super) fn ssh_destination(words: &[String]) -> Option<String> {
    let at = words.iter().position(|it| path::name(it) == "ssh")?;
    let with_value = ["-b", "-c", "-E", "-F", "-i", "-J", "-L", "-l", "-o", "-p", "-R", "-S"];
    let found = positionals(&words[at + 1..], &with_value);

    // A variable in front of the destination holds options.
    let is_host = |it: &str| !placeholder::is_known(it) || it.contains(['@', '.']);
    Some(match found.as_slice() {
        [first, second, ..] if !placeholder::is_known(first) && is_host(second) => {
            (*second).clone()
        }
        [first, ..] => (*first).clone(),
        [] => placeholder::unknown(),
    })
}

/// Returns the index of the first argument after a two-word command such as `stack deploy`.
#[inline]
pub(super) fn subcommand(words: &[String], first: &[&str], second: &[&str]) -> Option<usize> {
    let found = words
        .windows(2)
        .position(|it| second.contains(&it[1].as_str()) && first.contains(&path::name(&it[0])));
    found.map(|it| it + 2)
}

/// Returns all values of the option that has one of `names`, in order. The value can be the next word, or be attached,
/// as in `--file=a.yml`, `-f=a.yml` and `-fa.yml`.
pub(in crate::repository::discovery) fn options(words: &[String], names: &[&str]) -> Vec<String> {
    let mut found = Vec::new();
    let mut rest = words.iter();
    while let Some(word) = rest.next() {
        if names.contains(&word.as_str()) {
            found.extend(rest.next().cloned());
            continue;
        }

        let value = names.iter().find_map(|option| {
            let value = word.strip_prefix(option)?;
            if option.starts_with("--") {
                value.strip_prefix('=')
            } else {
                Some(value.trim_start_matches('='))
            }
        });
        found.extend(value.filter(|it| !it.is_empty()).map(str::to_owned));
    }
    found
}

/// Returns the flags among the arguments of `docker stack deploy`. Those that are absent are `None`.
pub(in crate::repository::discovery) fn deploy_flags(words: &[String]) -> DeployFlags {
    let words: Vec<String> = words
        .iter()
        .map(|it| placeholder::settled(it).map_or_else(|| it.clone(), Into::into))
        .collect();
    let arguments = DeployArguments::read(words.iter().map(String::as_str));
    DeployFlags {
        prune: arguments.switch("--prune"),
        resolve_image: arguments.value("--resolve-image").and_then(ResolveImage::from_name),
        with_registry_auth: arguments.switch("--with-registry-auth"),
    }
}

fn login(words: &[String], input: &ProgramOutput) -> DockerLogin {
    let known = |word: &String| placeholder::settled(word).map(Into::into);
    let registry = positionals(words, &["-u", "--username", "-p", "--password"]).pop();
    let registry = registry.map_or_else(|| Some("docker.io".to_owned()), known);
    let user = options(words, &["-u", "--username"]).last().and_then(known);
    let password = options(words, &["-p", "--password"]).pop().or_else(|| input.text.clone());

    DockerLogin::new(registry, user, &password.unwrap_or_default())
}

/// Returns the words that belong to no option. `with_value` lists the options that take a value.
pub(in crate::repository::discovery) fn positionals<'w>(
    words: &'w [String],
    with_value: &[&str],
) -> Vec<&'w String> {
    let mut found = Vec::new();
    let mut rest = words.iter();
    while let Some(word) = rest.next() {
        if with_value.contains(&word.as_str()) {
            rest.next();
        } else if !word.starts_with('-') {
            found.push(word);
        }
    }
    found
}
