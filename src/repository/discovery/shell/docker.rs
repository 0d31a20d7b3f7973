//! Interprets Docker commands, and records the files that they deploy, render or start.

use std::sync::Arc;

use swarm_plan_core::image::facts::Expiry;
use swarm_plan_core::shell::{Variables, is_name, without_wrappers};
use swarm_plan_core::stack::loader::{Loss, LostVariable};

use crate::deployers::compose::{DEFAULT_FILES, OVERRIDE_FILES, Pipeline};
use crate::deployers::{Flags, Login, Method, ResolveImage, Tool};
use crate::repository::discovery::path;
use crate::repository::discovery::placeholder::{self, Part};
use crate::repository::discovery::programs::Action;
use crate::repository::discovery::script::budget::SEARCH;
use crate::repository::discovery::script_facts::Wanted;
use crate::repository::discovery::shell::client::Client;
use crate::repository::discovery::shell::exported::Renderer;
use crate::repository::discovery::shell::run::Runner;
use crate::repository::discovery::shell::state::{Output, Source, State};

impl Runner<'_, '_> {
    /// Interprets a Docker command, even behind a wrapper such as `sudo`. Returns `None` for other
    /// programs.
    pub(super) fn docker(&mut self, state: &State, words: &[String]) -> Option<Vec<State>> {
        if let Some(at) = subcommand(words, &["stack"], &["deploy", "up"]) {
            return Some(vec![self.deploy(state, words, at)]);
        }
        if let Some(at) = subcommand(words, &["docker"], &["deploy"]) {
            return Some(vec![self.deploy(state, words, at)]);
        }
        if let Some(at) = subcommand(words, &["stack"], &["rm", "remove", "down"]) {
            let target = Client::read(state, &words[..at]).aimed().trail.target();
            let mut state = state.clone();
            self.facts.budget.spend(SEARCH + self.at / 16);
            self.facts.builds.update(&self.facts.run, "*");
            let removal = self.place.removal(self.at, false);
            for name in positionals(&words[at..], &[]) {
                state.trail.remove(name, target.clone(), removal.clone());
            }
            return Some(vec![state]);
        }
        if let Some(at) = subcommand(words, &["context"], &["use"]) {
            let mut state = state.clone();
            state.trail.context = words.get(at).cloned();
            return Some(vec![state]);
        }
        if let Some(at) = subcommand(words, &["stack"], &["config"]) {
            let mut state = state.clone();
            let sources = options(&words[at..], &["-c", "--compose-file"]);
            state.output = Output::default();
            for file in &sources {
                let read = Output { sources: vec![state.source(file)], ..Output::default() };
                state.output.add(if file == "-" { Output::clone(&state.input) } else { read });
            }
            state.output.processing.is_interpolated =
                !words.iter().any(|it| it.starts_with("--skip-interpolation"));
            if state.output.processing.is_interpolated {
                let rendering = self.rendering(&state, Renderer::Docker);
                state.output.renderings.push(rendering);
            }
            return Some(vec![state]);
        }
        if let Some(at) = subcommand(words, &["docker"], &["login"]) {
            self.facts.logins.push(login(&words[at..], &state.input));
            return Some(vec![state.clone()]);
        }
        if subcommand(words, &["ecr"], &["get-login"]).is_some() {
            self.facts.logins.push(Login::of_cloud(Expiry::Ecr));
        } else if let Some(at) = subcommand(words, &["acr"], &["login"])
            && options(&words[at..], &["-p", "--password"]).is_empty()
        {
            self.facts.logins.push(Login::of_cloud(Expiry::Azure));
        }
        if let Some(at) = subcommand(words, &["network"], &["create"]) {
            let with_value = [
                "-d",
                "--driver",
                "-o",
                "--opt",
                "--subnet",
                "--gateway",
                "--ip-range",
                "--label",
                "--scope",
            ];
            let is_for_swarm = options(&words[at..], &["-d", "--driver", "--scope"])
                .iter()
                .any(|it| it == "overlay" || it == "swarm");
            let name = positionals(&words[at..], &with_value)
                .pop()
                .and_then(|it| placeholder::settled(it));
            self.facts.networks.extend(name.filter(|_| is_for_swarm).map(Into::into));
        }
        self.record_images(state, words);
        let is_standalone =
            |word: &str| path::name(word).trim_end_matches(".exe") == "docker-compose";
        let at = words.iter().position(|it| is_standalone(it) || path::name(it) == "compose")?;
        Some(vec![self.compose(state, &words[at + 1..], is_standalone(&words[at]))])
    }

    /// Interprets `docker stack deploy`, whose arguments start at the index `at`.
    fn deploy(&mut self, state: &State, words: &[String], at: usize) -> State {
        let (before, words) = words.split_at(at);
        let files = options(words, &["-c", "--compose-file"]);
        let files: Vec<Wanted> = files
            .iter()
            .flat_map(|it| it.split(','))
            .map(|it| match placeholder::parts(it).as_slice() {
                _ if matches!(it, "-" | "/dev/stdin") => {
                    Wanted::Printed(Output::clone(&state.input))
                }
                [Part::Stream(number)] => {
                    Wanted::Printed(self.streams.get(*number).cloned().unwrap_or_default())
                }
                _ => Wanted::File(state.source(it)),
            })
            .collect();
        let name = stack_name(words);
        if !files.is_empty() {
            let mut flags = deploy_flags(words);
            // An unknown word that is neither a file nor the name can contain any flag.
            let unknown = words.iter().filter(|it| !placeholder::is_known(it)).count();
            let paths = options(words, &["-c", "--compose-file"]);
            if unknown <= paths.iter().chain(&name).filter(|it| !placeholder::is_known(it)).count()
            {
                flags = flags.or(Flags::DOCKER);
            }
            // A command in documentation does not rule out that a tool does the real deploy.
            let tool = (!self.place.is_document).then_some(Tool::Docker);
            let lost_variables = self.lost_variables(state, before);
            let detach = words
                .iter()
                .rev()
                .find_map(|it| it.strip_prefix("--detach=").or_else(|| it.strip_prefix("-d=")));
            let waits_for_tasks =
                detach.is_some_and(|it| it.eq_ignore_ascii_case("false") || it == "0");
            let client = Client::read(state, before);
            // The addresses in a document are examples.
            let swarm = client.selection().filter(|_| !self.place.is_document).map(Arc::new);
            let method =
                Method { tool, flags, swarm, waits_for_tasks, lost_variables, ..Method::default() };
            let state = behind_wrappers(client.aimed(), before);
            self.facts.deploy(self.place, self.at, &state, name, files, method);
        }
        state.clone()
    }

    /// Returns the variables that are set but do not reach a Docker command, which starts with `words`.
    fn lost_variables(&self, state: &State, words: &[String]) -> Vec<LostVariable> {
        let (names, cause) = match without_wrappers(words).variables() {
            _ if self.facts.is_example => return Vec::new(),
            Variables::Dropped => (&state.given, Loss::Sudo),
            _ if state.is_opaque => return Vec::new(),
            _ => (&state.unexported, Loss::NotExported),
        };

        let is_passed = |name: &str| {
            words.iter().any(|it| {
                it.split_once('=').is_some_and(|it| it.0 == name) || !placeholder::is_known(it)
            })
        };
        if names.len() == 0 || !self.facts.budget.spend(self.at / 16 + 128 * names.len()) {
            return Vec::new();
        }
        let path = &self.place.path;
        let line = self.place.line(self.at);
        let lost = names.iter().filter(|it| !is_passed(it));
        lost.map(|it| LostVariable { name: it.to_owned(), path: path.clone(), line, cause })
            .collect()
    }

    /// Interprets a Compose command. `config` prints a stack, while `up`, `run` and `start` run one
    /// without a swarm.
    fn compose(&mut self, state: &State, words: &[String], is_standalone: bool) -> State {
        let mut state = state.clone();
        let command = words.iter().position(|word| {
            matches!(
                word.as_str(),
                "config"
                    | "convert"
                    | "up"
                    | "run"
                    | "build"
                    | "start"
                    | "pull"
                    | "push"
                    | "exec"
                    | "down"
                    | "logs"
                    | "ps"
            )
        });
        let Some(at) = command else { return state };
        if !matches!(words[at].as_str(), "config" | "convert") {
            state.wait();
        }
        let before = &words[..at];
        let command = words[at].as_str();
        let mut files = options(before, &["-f", "--file"]);
        if files.is_empty() {
            files = self.defaults(&state);
        }
        let sources: Vec<Source> = files.iter().map(|it| state.source(it)).collect();
        if !matches!(command, "config" | "convert") {
            if command == "build" {
                self.record_compose_build(&state, &files, &words[at + 1..]);
            }
            if matches!(command, "up" | "run" | "start") {
                self.facts.started.extend(sources);
            }
            return state;
        }
        let mut printed = Output { sources, ..Output::default() };
        let mut pipeline = self.pipeline(&state, words, is_standalone);
        let named = options(before, &["--env-file"]);
        let folder = options(before, &["--project-directory"]).pop();
        let folder = folder.unwrap_or_else(|| {
            files.first().map_or(String::new(), |it| path::folder(it).to_owned())
        });
        let default_env_file = path::join(&folder, ".env");
        let all = if named.is_empty() { vec![default_env_file.clone()] } else { named.clone() };
        for it in all {
            let found = self.find(&state, &it);
            let is_near = |path: &str| {
                !named.is_empty()
                    || state.folders.iter().any(|at| path::join(at, &default_env_file) == path)
            };
            if let Some(file) = found.into_iter().find(|it| is_near(&it.path)) {
                printed.env_files.push(file.path);
            } else {
                printed.others |= !named.is_empty() || self.has_example(&state, &it);
                pipeline.absent_env_files.extend(state.absent_env_file(&it));
            }
        }
        if !words.iter().any(|it| it == "--no-interpolate") {
            printed.renderings.push(self.rendering(&state, Renderer::Compose));
        }
        printed.processing.compose = Some(Box::new(pipeline));
        state.output = printed;
        if let Some(target) = options(words, &["-o", "--output"]).pop() {
            let printed = std::mem::take(&mut state.output);
            self.facts.wrote(self.place, &state, &target, printed);
        }
        state
    }

    /// Returns the options of `docker compose config` that affect its output.
    fn pipeline(&self, state: &State, words: &[String], is_standalone: bool) -> Pipeline {
        let has = |option: &str| words.iter().any(|it| it.starts_with(option));
        let settled = |value: String| placeholder::settled(&value).unwrap_or_default().into_owned();
        let directory = options(words, &["--project-directory"]).pop().map(settled);
        let directory = directory.filter(|it| !it.is_empty()).and_then(|directory| {
            let mut candidates = state.folders.iter().map(|it| path::join(it, &directory));
            candidates.find(|it| self.world.has_folder(it))
        });
        // The variable is exported with a value that is not known.
        let variable = "COMPOSE_PROJECT_NAME";
        let is_hidden = state.given.contains(variable) && state.known_value(variable).is_none();
        let from_variable = is_hidden.then(|| state.value(variable));
        let mut pipeline = Pipeline::default();
        pipeline.project_name =
            options(words, &["-p", "--project-name"]).pop().or(from_variable).map(settled);
        pipeline.project_directory = directory;
        pipeline.profiles = options(words, &["--profile"]).into_iter().map(settled).collect();
        pipeline.normalizes = !has("--no-normalize");
        pipeline.has_unknown_format = is_standalone;
        // These options change the forms of all values.
        if has("--no-interpolate") || has("--format") {
            pipeline.add_filter(&[], |_| None);
        }
        pipeline
    }

    /// Returns the files that Compose uses if there is no `-f` option.
    fn defaults(&self, state: &State) -> Vec<String> {
        if let Some(files) = state.variables.get("COMPOSE_FILE") {
            return files.split(':').map(str::to_owned).collect();
        }
        let is_there =
            |name: &str| state.folders.iter().any(|it| self.world.has_file(&path::join(it, name)));
        let Some(base) = DEFAULT_FILES.into_iter().find(|it| is_there(it)) else {
            return Vec::new();
        };
        let mut files = vec![base.to_owned()];
        files.extend(OVERRIDE_FILES.into_iter().find(|it| is_there(it)).map(str::to_owned));
        files
    }

    /// Returns whether an example file, such as `.env.example`, exists for a missing env file.
    fn has_example(&self, state: &State, path: &str) -> bool {
        ["example", "sample", "template", "dist"].iter().any(|ending| {
            let name = format!("{path}.{ending}");
            state.folders.iter().any(|it| self.world.has_file(&path::join(it, &name)))
        })
    }
}

/// Returns the state of a Docker command that starts with `words`, which can include `sudo`, `ssh` or another wrapper.
fn behind_wrappers(mut state: State, words: &[String]) -> State {
    let program = words.get(without_wrappers(words).start).map_or("", |it| path::name(it));
    state.is_opaque |= !matches!(Action::of(program), Action::Docker | Action::RunsRemotely);
    if ssh_destination(words).is_some() {
        for name in state.given.clone().iter() {
            state.set_literal(name, None);
        }
    }
    for (name, value) in words.iter().filter_map(|it| it.split_once('=')).filter(|it| is_name(it.0))
    {
        if state.known_value(name) != Some(value) {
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
pub(super) fn subcommand(words: &[String], first: &[&str], second: &[&str]) -> Option<usize> {
    let found = words
        .windows(2)
        .position(|it| second.contains(&it[1].as_str()) && first.contains(&path::name(&it[0])));
    found.map(|it| it + 2)
}

/// Returns all values of the option that has one of `names`, in order.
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
pub(in crate::repository::discovery) fn deploy_flags(words: &[String]) -> Flags {
    let words: Vec<String> = words
        .iter()
        .map(|it| placeholder::settled(it).map_or_else(|| it.clone(), Into::into))
        .collect();
    let switch = |name: &str| {
        match words.iter().rev().find_map(|it| it.strip_prefix(name))? {
            "=false" | "=False" | "=FALSE" | "=f" | "=F" | "=0" => Some(false),
            // An unknown value can be true.
            _ => Some(true),
        }
    };
    let resolve_image = options(&words, &["--resolve-image"]).pop();
    Flags {
        prune: switch("--prune"),
        resolve_image: resolve_image.as_deref().and_then(ResolveImage::from_name),
        with_registry_auth: switch("--with-registry-auth"),
    }
}

fn login(words: &[String], input: &Output) -> Login {
    let known = |word: &String| placeholder::settled(word).map(Into::into);
    let registry = positionals(words, &["-u", "--username", "-p", "--password"]).pop();
    let registry = registry.map_or_else(|| Some("docker.io".to_owned()), known);
    let user = options(words, &["-u", "--username"]).last().and_then(known);
    let password = options(words, &["-p", "--password"]).pop().or_else(|| input.text.clone());

    Login::new(registry, user, &password.unwrap_or_default())
}

/// Returns the name of the stack. Other words without an option can be variables that hold flags.
fn stack_name(words: &[String]) -> Option<String> {
    let with_value = [
        "-c",
        "--compose-file",
        "--resolve-image",
        "--orchestrator",
        "--namespace",
        "--kubeconfig",
        "--bundle-file",
    ];
    let mut names = positionals(words, &with_value);
    names.retain(|word| placeholder::settled(word).is_none_or(|it| !it.starts_with('-')));
    names.iter().find(|it| placeholder::is_known(it)).or(names.last()).map(|it| (*it).clone())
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
