//! Finds deploys in YAML files such as workflows and playbooks: both shell commands and entries
//! that name stack files.

use rustc_hash::FxHashSet;
use swarm_plan_core::image::facts::Expiry;
use swarm_plan_core::source::Sources;
use swarm_plan_core::yaml::{self, Map, Node, Value};
use swarm_plan_lint::deploy_tools::{DeployFlags, DeployMethod, DockerLogin, ResolveImage, Tool};

use crate::repository::discovery::base::deploy_facts::DeployEvidence;
use crate::repository::discovery::base::name_words::split_lowercase_words;
use crate::repository::discovery::base::script_format::ScriptFile;
use crate::repository::discovery::base::yaml_nodes;
use crate::repository::discovery::base::{path, placeholder};
use crate::repository::discovery::interpreting::programs::{mentions_renderer, only_reads};
use crate::repository::discovery::interpreting::script_facts::{
    ScriptFacts, ScriptSource, StackFileArgument,
};
use crate::repository::discovery::reading::file_matching::DiscoveryFiles;
use crate::repository::discovery::reading::script_text::{mentions_build, mentions_deploy};
use crate::repository::discovery::script::deploy_actions::DeployAction;
use crate::repository::discovery::script::gitlab::{self, GitLabPipeline};
use crate::repository::discovery::script::reusable::with_inputs;
use crate::repository::discovery::script::scope::{
    CommandScope, replace_template_expressions, turns,
};
use crate::repository::discovery::script::written::OverwrittenVariables;
use crate::repository::discovery::script::{
    ansible, build_action, flag, hosted_job, job_end, may_write, mentions_removal, portainer,
    scalar, start, starts,
};
use crate::repository::discovery::shell::{
    FileEdit, ProgramOutput, RunState, ShellInterpreter, ShellState,
};

/// Parts of the names of actions that deploy a stack or build an image.
pub(super) const ACTIONS: [&str; 9] = [
    "portainer",
    "deploy-swarm",
    "docker-swarm",
    "docker-stack-",
    "swarm-stack",
    "stack-deploy",
    "swarm-deploy",
    "deploy-stack",
    "build-push-action",
];

/// The keys that hold the name of a stack.
const NAMES: [&str; 5] = ["stack_name", "stack-name", "stackName", "stack", "name"];

/// Keys under which lists and actions name the file of a stack.
pub(super) const KEYS: [&str; 12] = [
    "compose_file",
    "compose-file",
    "composeFile",
    "stack_file",
    "stack-file",
    "stackFile",
    "stack-definition",
    "stack_file_path",
    "stack_file_name",
    "docker_compose_file",
    "docker_stack",
    "deployment_file",
];

/// Records the deploys in a YAML file such as a CI workflow, an Ansible playbook or a Taskfile.
///
/// A reusable workflow is read once for each set of inputs with which it is called, since they can select the stack.
pub(super) fn find_deploys(world: &DiscoveryFiles, script: &ScriptFile, facts: &mut ScriptFacts) {
    let mut sources = Sources::default();
    let document = yaml::parse(sources.add(&script.path, &script.text), &script.text);

    let mut state = start(&script.path);
    // The steps of a workflow start at the root of the checkout, and not next to its file.
    if is_workflow(&script.path) {
        state.folders = vec![String::new()].into();
    }
    // The tasks of an Ansible role are in `ROLE/tasks/`.
    if let Some((role, _)) = script.path.rsplit_once("/tasks/") {
        state.variables.insert("role_path", &path::rooted(role));
        // Finding the role's hosts means reading the playbooks, which is worth it only if the role deploys.
        if mentions_deploy(&script.text) || script.text.contains("docker_stack") {
            state.run_state.host = ansible::group_of_role(world, role, &facts.budget);
        }
    }

    let is_taskfile = path::name(&script.path).to_ascii_lowercase().starts_with("taskfile");
    // In a Taskfile or a playbook, variables have the values that the file gives them, while in a pipeline only literal
    // values are known. A list at the top level is taken for a playbook or its tasks.
    let has_final_values = is_taskfile || document.root.as_list().is_some();
    let states = with_inputs(world, &[script.path.as_str()], &document.root, &state, &facts.budget);

    let mut reader = Reader::new(world, &script.path, &sources, facts);
    for (caller, mut state) in states.into_iter().enumerate() {
        // Each set of inputs is recorded as a branch, so that their deploys don't count as one execution.
        state.run_state.take("caller", caller);
        reader.read_node(
            &document.root,
            &CommandScope { state, has_final_values, ..CommandScope::default() },
            "",
        );
    }
}

/// Like [`find_deploys`], for a pipeline of GitLab. Each job is a run.
pub(super) fn find_deploys_in_jobs(
    world: &DiscoveryFiles,
    script: &ScriptFile,
    facts: &mut ScriptFacts,
) {
    for pipeline in gitlab::build(world, script, &facts.budget) {
        read_jobs(world, script, &pipeline, facts);
    }
}

/// Records the deploys in the jobs of one GitLab `pipeline`.
///
/// A job has a *variant* for each set of variables with which it can run, such as each combination of
/// `parallel:matrix`. Each is interpreted by itself, because it can deploy another stack.
fn read_jobs(
    world: &DiscoveryFiles,
    script: &ScriptFile,
    pipeline: &GitLabPipeline,
    facts: &mut ScriptFacts,
) {
    let mut reader = Reader::new(world, &script.path, &pipeline.sources, facts);
    for job in &pipeline.jobs {
        reader.facts.begin_run(format!("{} {}", script.path, job.name));
        let earlier_deploys = reader.facts.deploys.len();
        for (number, variables) in job.variants.iter().enumerate() {
            let mut state = start(&script.path);
            // A job starts at the root of the checkout.
            state.folders = vec![String::new()].into();
            variables.apply(job.environment.as_deref(), &mut state, &reader.facts.budget);
            // Each variant is recorded as a branch, so that their deploys don't count as one execution.
            state.run_state.take("variant", number);

            // Effects of the previous variant, such as `docker stack rm`, don't carry over.
            reader.trail = RunState::default();
            let scope = CommandScope { state, ..CommandScope::default() };
            for lines in &job.scripts {
                reader.script(&lines.iter().collect::<Vec<_>>(), &scope);
            }
        }

        // A failure of `after_script` does not fail the job, so nothing there can check a deploy.
        let [main_script, _] = &job.scripts;
        reader.record_end_of_job(earlier_deploys, || vec![job_end::joined(main_script)]);
    }
}

/// Whether a YAML file is where CI systems keep their pipelines: at the root, or in a hidden directory like `.github`.
fn is_workflow(path: &str) -> bool {
    path.starts_with('.') || !path.contains('/')
}

struct Reader<'r, 't> {
    world: &'r DiscoveryFiles<'t>,
    path: &'r str,
    /// The file, followed by those that it includes.
    sources: &'r Sources,
    /// The indexes of the items and entries that lead to the current node.
    route: Vec<usize>,
    /// What the earlier steps of the run have done.
    trail: RunState,
    /// The number of scripts and modules that were interpreted.
    steps: usize,
    /// Whether the file names a file that a stack needs and the repository lacks.
    mentions_missing: bool,
    facts: &'r mut ScriptFacts,
}

impl<'r, 't> Reader<'r, 't> {
    fn new(
        world: &'r DiscoveryFiles<'t>,
        path: &'r str,
        sources: &'r Sources,
        facts: &'r mut ScriptFacts,
    ) -> Self {
        let mentions_missing = sources.all().any(|(_, file)| world.mentions_missing(&file.text));
        let route = Vec::new();
        let trail = RunState::default();
        Self { world, path, sources, route, trail, steps: 0, mentions_missing, facts }
    }

    /// Returns the one-based line on which a node starts.
    fn line(&self, node: &Node) -> usize {
        self.sources.get(node.span().source).line_of(node.span().start()) + 1
    }

    /// Reads the item or entry at `index` of the current node.
    fn child(&mut self, index: usize, node: &Node, scope: &CommandScope, key: &str) {
        self.route.push(index);
        self.read_node(node, scope, key);
        self.route.pop();
    }

    /// Returns a state for each combination of the scope's choices, after the earlier steps of the run.
    fn iteration_states(&self, scope: &CommandScope) -> Vec<ShellState> {
        let mut states = turns(scope, &self.facts.budget);
        for state in &mut states {
            state.run_state.resume(&self.trail);
        }
        states
    }

    /// Interprets one step of the run.
    fn run(&mut self, place: &ScriptSource, scope: &CommandScope) {
        self.steps += 1;
        for (turn, state) in self.iteration_states(scope).into_iter().enumerate() {
            let after =
                ShellInterpreter::new(self.world, place, self.facts).script(state, &place.text);
            match ShellState::common_trail(&after) {
                Some(trail) if turn == 0 => self.trail.resume(&trail),
                Some(trail) => self.trail.add_removals(&trail),
                None => {}
            }
        }
    }

    /// Looks for deploys and related commands in a YAML `node`, which is the value of `key`, or an item of that value.
    /// The file's schema is not known, so any string may be a shell command.
    fn read_node(&mut self, node: &Node, scope: &CommandScope, key: &str) {
        // Each node counts towards the work limit, with a fixed cost and the length of its text.
        if !self.facts.budget.spend(64 + node.as_text().map_or(0, str::len)) {
            return;
        }

        // A job that writes a `.env` and never loads it can be reported. So a step that may write one counts too, and
        // so do the steps after such a write, until one may have loaded the file.
        let concerns_dotenv = |text| {
            matches!(key, "run" | "script") && self.facts.dotenvs.depend_on(&self.facts.run, text)
        };
        match &node.value {
            // A `name` is only a title, even if it reads `docker stack deploy`.
            Value::Text(text)
                if (key != "name" && self.may_affect_deploy(text)) || concerns_dotenv(text) =>
            {
                self.run_strings(vec![(node, text)], scope);
            }
            Value::List(items) => {
                // A list is taken for steps, the words of one command, or the lines of a script.
                let has_only_scalars =
                    items.iter().all(|it| it.as_map().is_none() && it.as_list().is_none());
                if !has_only_scalars {
                    self.read_steps(items, scope, key);
                } else if key == "argv" || is_argv(items) {
                    self.run_argv(items, scope);
                } else {
                    self.script(&items.iter().collect::<Vec<_>>(), scope);
                }
            }
            Value::Map(map) => self.read_mapping(map, scope, key),
            _ => {}
        }
    }

    /// Looks for deploys in a list of CI steps or Ansible tasks, which is the value of `key`.
    ///
    /// Each step can affect the later ones. Its variables are passed on in the scope, and effects such as
    /// `docker stack rm` in `self.trail`.
    fn read_steps(&mut self, items: &[Node], outer: &CommandScope, key: &str) {
        let mut scope = outer.clone();
        for (index, item) in items.iter().enumerate() {
            let trail_before = self.trail.clone();
            let steps_before = self.steps;
            let conditions_before = self.facts.conditions;
            // On GitHub's own machines, the steps up to a deploy show which variables it can have. Remember its index.
            if key == "steps" && scope.is_in_hosted_job {
                scope.state.run_state.hosted_step = Some(index);
            }
            self.child(index, item, &scope, key);

            let was_skipped = self.steps == steps_before;
            if was_skipped {
                // A step that we did not interpret might take long enough for an earlier `docker stack rm` to finish.
                self.trail.wait();
            } else if item.get("if").or_else(|| item.get("when")).is_some() {
                // The step might not run, so keep only the effects that also hold without it.
                self.trail.intersect(&trail_before);
            }

            // The action or the scripts that a step runs may overwrite variables through `$GITHUB_ENV`.
            if key == "steps" {
                OverwrittenVariables::by_step(item, self.world, &self.facts.budget)
                    .apply(&mut scope.state);
            }
            // What the step itself writes there is uncertain if it has an `if`, or its script has an undecided one.
            let is_certain = item.get("if").is_none() && self.facts.conditions == conditions_before;
            self.hand_on_variables(&mut scope, is_certain);
        }
    }

    /// Gives the later steps the variables that the last one wrote to `$GITHUB_ENV`.
    fn hand_on_variables(&mut self, scope: &mut CommandScope, is_certain: bool) {
        let handed_on = std::mem::take(&mut self.facts.handed_on);

        // The rows of a matrix share the scope, but each can write its own values.
        let rows = scope.choices.iter().map(|it| it.len()).fold(1, usize::saturating_mul);
        let is_in_all_rows = |written: &ProgramOutput| {
            rows == 1 || handed_on.iter().filter(|it| *it == written).count() >= rows
        };

        for written in &handed_on {
            let is_certain = is_certain && is_in_all_rows(written);
            scope.receive(written, is_certain, self.world, &self.facts.budget);
        }
    }

    /// Looks for deploys and related commands in a YAML mapping, and then in its children. `name` is the key above it,
    /// and `outer` has the variables and directories of the enclosing mappings.
    ///
    /// The file's schema is not known, so the mapping is tried as each thing that it could be: an Ansible task, a CI
    /// step that `uses` an action, or an entry in a list of stacks.
    fn read_mapping(&mut self, map: &Map, outer: &CommandScope, name: &str) {
        let mut scope = outer.clone();
        scope.enter(map, self.world, &self.facts.budget);
        scope.is_in_hosted_job |= hosted_job::is_hosted(self.path, map);

        // Ansible's module can have a prefix, as in `community.docker.docker_stack`.
        if let Some(index) = map.entries.iter().position(|it| it.key.text.ends_with("docker_stack"))
        {
            self.read_docker_stack_task(index, &map.entries[index].node, &scope);
            return;
        }

        let action = map.get("uses").and_then(Node::as_text).unwrap_or_default().to_lowercase();
        // A step can log in to a registry or deploy a stack through its action. `read_action` returns `true` for a
        // deploy action, whose inputs need no further reading.
        self.record_login(&action, map.get("with"), &scope);
        if let Some(inputs) = map.get("with")
            && self.read_action(&action, inputs, &scope)
        {
            return;
        }
        // Like a program, an action may read a `.env` that an earlier step has written.
        let program = action.split('@').next().unwrap_or_default();
        if !program.is_empty() {
            self.facts.start_program(program, &[]);
        }
        // The name of the action says that it deploys, but no known input names the file. Record a deploy without
        // files.
        if let Some(uses) = map.get("uses")
            && deploys_unnamed_file(&action, map.get("with"))
        {
            let stack_name = map.get("with").and_then(|it| input(it, &NAMES));
            self.record_deploy(uses, &scope, stack_name.as_deref(), "", &DeployMethod::default());
        }

        // An unknown action may bring the images that the job has built to other nodes.
        self.facts.builds.undistributed.follow_with(&self.facts.run, program, &[]);

        // Each of these does nothing unless the mapping has its shape. In order, they look for an action or module that
        // may edit a stack file, an Ansible module that writes a file, one that creates a network, secret or config,
        // and an entry in a list of stacks.
        self.record_unknown_step(map, &action, name, &scope);
        self.record_module_writes(map, name, &scope);
        self.record_module_object(map, name, &scope);
        self.read_listed_stack(map, &scope, name);
        self.read_children(map, &scope, name);
    }

    /// Records the network, secret or config that an Ansible module creates.
    fn record_module_object(&mut self, arguments: &Map, module: &str, scope: &CommandScope) {
        let Some((object, name)) = ansible::created_object(module, arguments) else { return };
        for state in self.iteration_states(scope) {
            let name = state.resolve(&name, &self.facts.budget);
            self.facts.create(&state, object, &name);
        }
    }

    /// Records the files that an Ansible module such as `template` or `copy` writes, so that a later deploy of `dest`
    /// can be traced to its source. `map` is a task, or else the arguments of the module `name`.
    fn record_module_writes(&mut self, map: &Map, name: &str, scope: &CommandScope) {
        let mut record_write = |module: &str, argument: &dyn Fn(&str) -> Option<String>| {
            // A write records only the path of its script, so any line will do.
            let place = ScriptSource::line_of(self.path, 1);
            for state in self.iteration_states(scope) {
                ansible::record_write(self.world, module, argument, &place, &state, self.facts);
            }
        };

        // `map` holds the arguments if it has `dest`, as for `copy`, or `regexp`, as for `replace`.
        if map.get("dest").or_else(|| map.get("regexp")).is_some() {
            record_write(name, &|key| {
                map.get(key).and_then(scalar).map(|it| replace_template_expressions(&it))
            });
        }

        // In a task, the arguments can be one string, as in `ansible.builtin.template: src=a.j2 dest=a.yml`.
        let writes = |module: &str| module.ends_with("template") || module.ends_with("copy");
        for entry in map.entries.iter().filter(|it| writes(&it.key.text)) {
            if let Some(text) = entry.node.as_text().map(replace_template_expressions) {
                record_write(&entry.key.text, &|key| inline_argument(&text, key));
            }
        }
    }

    /// Looks for deploys in each entry of a YAML mapping, such as a workflow's `jobs`. `name` is the key above the
    /// mapping.
    ///
    /// Each job starts a new *run*: a sequence of commands in which earlier effects, such as `docker stack rm`, carry
    /// over to later steps.
    fn read_children(&mut self, map: &Map, scope: &CommandScope, name: &str) {
        // CI systems run `before_script` and `script` in the same shell.
        let list = |key: &str| map.get(key).and_then(Node::as_list);
        let joined = list("before_script").zip(list("script"));
        if let Some((before, script)) = joined {
            self.script(&before.iter().chain(script).collect::<Vec<_>>(), scope);
        }

        for (index, entry) in map.entries.iter().enumerate() {
            let key = entry.key.text.as_str();
            if joined.is_some() && matches!(key, "before_script" | "script") {
                continue;
            }

            // A job is at the top level, or directly under `jobs` or the `tasks` of a Taskfile. `route` has an index
            // for each level from the root to this mapping.
            if self.route.is_empty() || (self.route.len() == 1 && matches!(name, "jobs" | "tasks"))
            {
                self.facts.begin_run(format!("{} {key}", self.path));
                self.trail = RunState::default();
            }
            let earlier_deploys = self.facts.deploys.len();
            match entry.node.as_text() {
                Some(command)
                    if command.contains('\n') && ansible::runs_without_shell(name, key) =>
                {
                    // Ansible's `command` uses no shell. A line break only separates arguments, so all lines are one
                    // command.
                    let mut joined = entry.node.clone();
                    joined.value = Value::Text(command.replace("\\\n", " ").replace('\n', " "));
                    self.child(index, &joined, scope, key);
                }
                _ => self.child(index, &entry.node, scope, key),
            }

            // Mark the deploys whose result a CI job never checks. GitHub lists its jobs under `jobs`. In Drone and
            // Woodpecker, the `steps` at the top level count as one job.
            let is_job = match self.route.len() {
                0 => key == "steps",
                1 => name == "jobs",
                _ => false,
            };
            // CI files have paths such as `.github/workflows/deploy.yml` and `.drone.yml`.
            let is_ci_file = self.path.starts_with('.');
            if is_job && is_ci_file {
                self.record_end_of_job(earlier_deploys, || job_end::scripts_of_steps(&entry.node));
            }
        }
    }

    /// Marks the deploys with which the job that was just read ends. `scripts` returns those of its steps, and the first
    /// `earlier_deploys` belong to other jobs.
    fn record_end_of_job(&mut self, earlier_deploys: usize, scripts: impl FnOnce() -> Vec<String>) {
        let deploys = &mut self.facts.deploys[earlier_deploys..];
        if !deploys.is_empty() && !job_end::has_separate_watch(self.sources) {
            job_end::mark_last_deploys(self.world.tree, self.path, &scripts(), deploys);
        }
    }

    /// Interprets the strings in `nodes`, such as the items of a CI job's `script`, as consecutive lines of one shell
    /// script, and records its deploys. A script that has nothing to do with a deploy is skipped.
    fn script(&mut self, nodes: &[&Node], scope: &CommandScope) {
        let mut strings: Vec<(&Node, &str)> = Vec::new();
        for node in nodes {
            collect_strings(node, &mut strings);
        }
        if strings.iter().any(|(_, code)| code.contains("docker") || self.may_affect_deploy(code)) {
            self.run_strings(strings, scope);
        }
    }

    /// Interprets `strings`, each with its node, as one script.
    fn run_strings(&mut self, strings: Vec<(&Node, &str)>, scope: &CommandScope) {
        // With GitLab's `include`, the lines can come from several files. Attribute the script to the one that deploys.
        let deploying_line =
            strings.iter().find(|(_, code)| mentions_deploy(code)).or(strings.last());
        let path = match deploying_line {
            Some((node, _)) => self.sources.get(node.span().source).name.clone(),
            None => self.path.to_owned(),
        };

        // Join the lines, and keep the number that each has in its file. Expressions such as `${{ matrix.stack }}`
        // become placeholders.
        let mut text = String::new();
        let mut lines = Vec::new();
        for (node, code) in strings {
            for (line, number) in code.lines().zip(self.first_line_of_text(node)..) {
                text.push_str(&replace_template_expressions(line));
                text.push('\n');
                lines.push(number);
            }
        }

        let text = scope.dialect.translate(text);
        let place = ScriptSource { path, is_document: false, text, lines };
        self.run(&place, scope);
    }

    /// Returns whether `text` can be a command that deploys, or prepares a deploy.
    fn may_affect_deploy(&self, text: &str) -> bool {
        if mentions_deploy(text) || prepares_deploy(text) || starts(self.world, text) {
            return true;
        }

        let may_handle_stack_file =
            text.contains(' ') && (may_write(self.world, text) || self.may_get_stack(text));
        // The path can be in a variable.
        let may_write_missing_file =
            || self.mentions_missing && text.contains(['>', '|']) && text.contains('$');
        // A file with only anchors is no stack file, but a later step can append one to its copy.
        let may_start_joined_file =
            || text.contains("cat ") && text.contains('>') && path::mentions_yaml(text);
        may_handle_stack_file || may_write_missing_file() || may_start_joined_file()
    }

    /// Whether a command names the copy of a stack file, or ends in the directory of one.
    fn may_get_stack(&self, text: &str) -> bool {
        let mut copies = self.facts.made.iter().map(|it| path::name(&it.file.path));
        let folder = path::join("", text.split_whitespace().next_back().unwrap_or_default());
        let mut names = self.world.stack_paths().filter(|it| it.starts_with(&folder));
        (path::mentions_yaml(text) && copies.any(|it| path::mentions_yaml(it) && text.contains(it)))
            || names.any(|it| path::folder(it) == folder)
    }

    /// Interprets a deploy command that is written as a list of words, such as Ansible's
    /// `argv: [docker, stack, deploy, …]`. Other commands are skipped.
    fn run_argv(&mut self, items: &[Node], scope: &CommandScope) {
        let words: Vec<String> = items
            .iter()
            .filter_map(Node::as_text)
            .map(|word| {
                let word = replace_template_expressions(word);
                // No shell reads these words, so quotes keep our interpreter from splitting or expanding them.
                if word.contains([' ', '"', '$']) { format!("'{word}'") } else { word }
            })
            .collect();
        let text = words.join(" ");
        if !mentions_deploy(&text) {
            return;
        }

        let Some(first) = items.first() else { return };
        let lines = vec![self.line(first)];
        let place = ScriptSource { path: self.path.to_owned(), is_document: false, text, lines };
        self.run(&place, scope);
    }

    /// Records the deploy or the removal by Ansible's module `docker_stack`, once for each item of the task's loop. Its
    /// `arguments` are the entry at `index` of the current task.
    fn read_docker_stack_task(&mut self, index: usize, arguments: &Node, scope: &CommandScope) {
        // These indexes lead from the root to the arguments, so that a stack that is written inline can be found again.
        let route = [&self.route[..], &[index]].concat();
        let place = ScriptSource::line_of(self.path, self.line(arguments));
        // Count the task as interpreted. Otherwise, it would be assumed to last until an earlier removal has finished.
        self.steps += 1;

        // The place is a single line without a script, so the byte offsets below are 0.
        for state in self.iteration_states(scope) {
            // `state: absent` removes the stack. `trail` passes that on to the later tasks.
            if let Some((name, waits)) = ansible::removal(arguments, &state, &self.facts.budget) {
                self.trail.remove(&name, state.run_state.target(), place.removal(0, waits));
            }

            let Some(task) =
                ansible::task(arguments, self.path, &route, &state, &self.facts.budget)
            else {
                continue;
            };
            if let Some(deploy) =
                self.facts.deploy(&place, 0, &state, task.name, task.files, task.method)
            {
                // This says why only a part of the stack is known, as when Jinja generates its keys.
                deploy.partial = task.partial;
            }
        }
    }

    /// Returns the line on which the text of a string starts. For a block scalar, it is the one after its `|` or `>`.
    fn first_line_of_text(&self, node: &Node) -> usize {
        let written = self.sources.get(node.span().source).text.get(node.span().start()..);
        let is_block = written.is_some_and(|it| it.starts_with(['|', '>']));
        self.line(node) + usize::from(is_block)
    }

    /// Records the YAML files that a GitHub action or an Ansible module of unknown effect gets. It may change them,
    /// which makes errors in those files uncertain.
    ///
    /// `map` is a step that uses `action`, or else the arguments of the module `key`.
    fn record_unknown_step(&mut self, map: &Map, action: &str, key: &str, scope: &CommandScope) {
        // In a playbook, where `has_final_values` holds, a mapping with `path` is taken for a module's arguments. If it
        // also has `regexp`, as for `replace`, `record_module_writes` records an edit instead.
        let is_unread_module =
            || scope.has_final_values && map.get("path").is_some() && map.get("regexp").is_none();
        let (program, inputs) = match map.get("with").and_then(Node::as_map) {
            Some(inputs) => (action.split('@').next(), inputs),
            None if is_unread_module() => (key.rsplit('.').next(), map),
            None => return,
        };
        // Actions and modules that are known only to read their files, such as `stat`, change nothing.
        let Some(program) = program.filter(|it| !only_reads(it, &[""])) else { return };

        // Assume that a file under one of `KEYS`, such as `stack_file`, is deployed and not changed.
        let inputs = inputs
            .entries
            .iter()
            .filter(|it| !KEYS.contains(&it.key.text.as_str()))
            .filter_map(|it| it.node.as_text());
        // An input with a deploy command is interpreted as a script instead.
        for input in inputs.filter(|it| path::mentions_yaml(it) && !mentions_deploy(it)) {
            for word in replace_template_expressions(input).split([',', '\n', ' ', '"', '\'']) {
                self.facts.unknown_step(&scope.state, program, word);
            }
        }
    }

    /// Records the files that a GitHub `action` creates or edits. Its code is not read, so its name and those of its
    /// `inputs` decide.
    fn record_action_writes(&mut self, action: &str, inputs: &Node, state: &ShellState) {
        // A write records only the path of its script, so any line will do.
        let place = ScriptSource::line_of(self.path, 1);
        for input in inputs.as_map().into_iter().flat_map(|it| &it.entries) {
            let value = replace_template_expressions(input.node.as_text().unwrap_or_default());
            // An input such as `output_file` is taken to name a file that the action creates, from unknown sources.
            if input.key.text.contains("output") {
                self.facts.made(&place, state.source(&value), ProgramOutput::default());
            }

            // An action such as `replace-tokens` or `jinja2-action` is taken to edit each YAML file that it gets.
            let fills_in = |word: &&str| {
                path::mentions_yaml(word)
                    && (action.contains("replace") || action.contains("jinja"))
            };
            for file in value.split([',', '\n', ' ', '"', '[', ']']).filter(fills_in) {
                let run = self.facts.run.clone();
                let file = state.source(file);
                let words = vec![action.to_owned()];
                self.facts.edits.push(FileEdit { run, file, is_in_place: true, words });
            }
        }
    }

    /// Records the images that an action builds or computes the tags of.
    fn record_builds(&mut self, action: &str, inputs: &Node, scope: &CommandScope) {
        if let Some(action) = build_action::DockerBuildAction::named(action) {
            action.record(inputs, &self.iteration_states(scope), self.world, self.facts);
        }
    }

    /// Records the login to a registry that a GitHub `action` makes with these `inputs`, if any. It suggests that the
    /// registry is private, and shows whether the password that a deploy sends to the swarm expires.
    fn record_login(&mut self, action: &str, inputs: Option<&Node>, scope: &CommandScope) {
        let input = |name: &str| {
            let text = replace_template_expressions(&scalar(inputs?.get(name)?)?);
            Some(scope.state.resolve(&text, &self.facts.budget))
        };
        let known = |text: String| placeholder::is_known(&text).then_some(text);

        let login = if action.starts_with("aws-actions/amazon-ecr-login") {
            DockerLogin::of_cloud(Expiry::Ecr)
        } else if action.starts_with("docker/login-action") {
            let registry = input("registry").unwrap_or_else(|| "docker.io".to_owned());
            if registry.contains(".dkr.ecr.") {
                // For Amazon ECR, the action exchanges the access key in its inputs for a temporary password.
                DockerLogin { registry: known(registry), ..DockerLogin::of_cloud(Expiry::Ecr) }
            } else {
                let password = input("password").unwrap_or_default();
                DockerLogin::new(known(registry), input("username").and_then(known), &password)
            }
        } else if let Some(action) = DeployAction::of(action)
            && let Some(password) = action.password_inputs.iter().find_map(|it| input(it))
        {
            // A known deploy action logs in by itself if it gets a password.
            let registry = input(action.registry_input).unwrap_or_else(|| "docker.io".to_owned());
            DockerLogin::new(known(registry), input(action.user_input).and_then(known), &password)
        } else {
            return;
        };
        self.facts.logins.push(login);
    }

    /// Reads the inputs of an action. Returns whether the action deploys a stack.
    ///
    /// Many actions deploy stacks, so they are recognized by a word in their name and an input that names the
    /// files.
    fn read_action(&mut self, action: &str, inputs: &Node, scope: &CommandScope) -> bool {
        self.record_action_writes(action, inputs, &scope.state);
        self.record_builds(action, inputs, scope);

        if let Some(known) = DeployAction::of(action) {
            self.read_known_action(&known, inputs, scope);
            return true;
        }

        let is_portainer = action.contains("portainer");
        if !is_portainer && !["stack", "swarm"].iter().any(|it| action.contains(it)) {
            return false;
        }

        // An input with the generic name `file` counts only if it may be a YAML file. `KEYS` are the usual inputs for a
        // stack's files, such as `compose_file`, and `NAMES` those for its name.
        let is_file = |it: &String| path::mentions_yaml(it) || !placeholder::is_known(it);
        let Some(files) = input(inputs, &["file"]).filter(is_file).or_else(|| input(inputs, &KEYS))
        else {
            return false;
        };
        // A standalone stack runs without a swarm, so the step is handled, but no deploy is recorded.
        if switch(inputs, &["standalone"]) == Some(true) {
            return true;
        }

        let mut method = DeployMethod { flags: action_flags(inputs), ..DeployMethod::default() };
        let mut scope = action_scope(inputs, scope);
        let mut name = input(inputs, &NAMES);
        if is_portainer {
            method.tool = Some(Tool::Portainer);
            // Portainer does not see the variables of the workflow, and may have others that we do not know.
            scope.state.others = true;
            scope.state.forget_literals();
            if let Some(name) = &mut name
                && placeholder::is_known(name)
            {
                *name = portainer::stack_name(name);
            }
        }

        // This node gives the deploy its line.
        let node = KEYS.iter().find_map(|it| inputs.get(it)).unwrap_or(inputs);
        self.record_deploy(node, &scope, name.as_deref(), &files, &method);
        true
    }

    /// Records the deploy of a GitHub action that we have a model of, such as `cssnr/stack-deploy-action`. `action` has
    /// the names of its inputs, and the defaults for those that the step's `inputs` leave out.
    fn read_known_action(&mut self, action: &DeployAction, inputs: &Node, scope: &CommandScope) {
        let files =
            input(inputs, &[action.files_input]).unwrap_or_else(|| action.default_files.to_owned());
        // If the action has a `mode`, any but `swarm` starts the files with Compose. An unknown mode may be `swarm`.
        let mode = input(inputs, action.mode_input.as_slice());
        let runs_compose = mode.is_some_and(|it| {
            placeholder::is_known(&it) && !it.trim().eq_ignore_ascii_case("swarm")
        });
        if runs_compose {
            let started = files.split_whitespace().map(|it| scope.state.source(it));
            self.facts.started.extend(started.map(|it| (it, DeployEvidence::Deployed)));
            return;
        }

        let is_set = |names: &[&str]| input(inputs, names).is_some_and(|it| !it.is_empty());
        // A login turns `--with-registry-auth` on. So does any value of the input for that flag, even `false`.
        let forwards_login =
            is_set(action.password_inputs) || is_set(action.forwarding_input.as_slice());
        // An input with an expression makes its flag unknown.
        let asked = action_flags(inputs);
        let flags = DeployFlags {
            prune: if is_set(&["prune"]) { asked.prune } else { action.flags.prune },
            resolve_image: if is_set(&["resolve_image"]) {
                asked.resolve_image
            } else {
                action.flags.resolve_image
            },
            with_registry_auth: if forwards_login {
                Some(true)
            } else {
                action.flags.with_registry_auth
            },
        };
        let waits_for_tasks = switch(inputs, &["detach"]).map_or(action.waits_for_tasks, |it| !it);
        let method = DeployMethod { flags, waits_for_tasks, ..DeployMethod::default() };

        let name = input(inputs, &NAMES);
        let first_new = self.facts.deploys.len();
        let mut inner = action_scope(inputs, scope);
        // An unknown input may belong to a later release of the action, which could set any variable from it.
        inner.state.others |= action.has_unknown_input(Some(inputs));
        self.record_deploy(inputs, &inner, name.as_deref(), &files, &method);
        // These actions run the Docker client on the runner. One of GitHub's own machines is no node of the swarm.
        for deploy in &mut self.facts.deploys[first_new..] {
            deploy.has_remote_client = scope.is_in_hosted_job;
        }
    }

    /// Records a deploy if `map` looks like an entry in a list of stacks, in a format that no known tool defines. An
    /// example is `{stack_name: shop, stack_file: shop.yml}`.
    ///
    /// `parent_key` is the key above the mapping. `KEYS` are the usual keys for a stack's file, and `NAMES` those for
    /// its name.
    fn read_listed_stack(&mut self, map: &Map, scope: &CommandScope, parent_key: &str) {
        let has = |it: &str| map.get(it).is_some();
        let has_swarm_hint =
            ["repo", "branch", "stack_name", "stack-name", "stack"].into_iter().any(has);

        for entry in &map.entries {
            let key = entry.key.text.as_str();
            // The variables of an Ansible role can list stacks with `name` and `compose`.
            let is_ansible_entry = key == "compose" && has("name") && parent_key.contains("stack");
            // A key that starts with `compose`, such as `compose_file`, is as likely to be for plain Compose. It counts
            // only beside a key that suggests a list of stacks to deploy. The other `KEYS` suffice by themselves.
            let is_file_key = KEYS.contains(&key)
                && (has_swarm_hint || !key.to_lowercase().starts_with("compose"));
            if !is_ansible_entry && !is_file_key {
                continue;
            }

            let Some(file) = entry.node.as_text().map(replace_template_expressions) else {
                continue;
            };
            let stack_name = NAMES
                .iter()
                .find_map(|it| map.get(it))
                .and_then(Node::as_text)
                .map(replace_template_expressions);
            let stack_name =
                // Without a name, an entry with a `repo` is named by its key, as in `shop: {repo: …}`.
                stack_name.or_else(|| (has("repo") && !parent_key.is_empty()).then(|| parent_key.to_owned()));

            let mut scope = scope.clone();
            // A key such as `env_file` can supply variables whose names we do not know.
            scope.state.others |= map.entries.iter().any(|it| it.key.text.contains("env"));
            self.record_deploy(
                &entry.node,
                &scope,
                stack_name.as_deref(),
                &file,
                &DeployMethod::default(),
            );
        }
    }

    /// Records a deploy that a YAML `node` describes without a shell command, such as the inputs of an action.
    ///
    /// `file_list` is one string, as in `base.yml,prod.yml`. It and the `name` can depend on a matrix or a loop, as in
    /// `${{ matrix.stack }}.yml`, so each iteration is recorded as a deploy of its own.
    fn record_deploy(
        &mut self,
        node: &Node,
        scope: &CommandScope,
        name: Option<&str>,
        file_list: &str,
        method: &DeployMethod,
    ) {
        let place = ScriptSource::line_of(self.path, self.line(node));
        // The place has only one line and no script text, so the deploy is at its start.
        let byte_offset = 0;

        for state in self.iteration_states(scope) {
            let resolved_list = state.resolve(file_list, &self.facts.budget);
            let paths = split_file_list(&resolved_list);
            let files = paths.map(|it| StackFileArgument::File(state.source(it))).collect();
            let stack_name = name.map(|it| state.resolve(it, &self.facts.budget));
            self.facts.deploy(&place, byte_offset, &state, stack_name, files, method.clone());
        }
    }
}

/// Returns the paths in a list of stack files. They are separated by commas, spaces or line breaks, and can have
/// Docker's options between them, as in `base.yml -c prod.yml`.
fn split_file_list(list: &str) -> impl Iterator<Item = &str> {
    let words = list.split([',', '\n', ' ']).map(|it| it.trim_start_matches("--compose-file="));
    words.filter(|it| !matches!(*it, "" | "-c" | "--compose-file"))
}

/// Returns an argument of a module whose arguments are one string, as in `template: src=a dest=b`.
fn inline_argument(arguments: &str, key: &str) -> Option<String> {
    let value =
        arguments.split_whitespace().find_map(|it| it.strip_prefix(key)?.strip_prefix('='))?;
    Some(value.replace(['"', '\''], ""))
}

/// Returns the input of an action under the first of its possible `names`.
fn input(inputs: &Node, names: &[&str]) -> Option<String> {
    names
        .iter()
        .find_map(|it| inputs.get(it))
        .and_then(scalar)
        .map(|it| replace_template_expressions(&it))
}

/// Like [`input`], for a boolean.
fn switch(inputs: &Node, names: &[&str]) -> Option<bool> {
    flag(&input(inputs, names)?)
}

/// Returns the flags of the deploy that the inputs of an action ask for.
fn action_flags(inputs: &Node) -> DeployFlags {
    DeployFlags {
        prune: switch(inputs, &["prune", "prune-stack", "prune_stack"]),
        resolve_image: input(inputs, &["resolve_image"])
            .as_deref()
            .and_then(ResolveImage::from_name),
        with_registry_auth: switch(inputs, &["registry_auth", "with_registry_auth"]),
    }
}

/// Returns the scope in which an action deploys: on the host that its inputs name, and with their variables.
fn action_scope(inputs: &Node, outer: &CommandScope) -> CommandScope {
    let mut scope = outer.clone();
    if let Some(host) = input(
        inputs,
        &["host", "remote_host", "ssh_remote_hostname", "url", "portainer-host", "portainer_url"],
    ) {
        let endpoint =
            input(inputs, &["endpoint", "endpoint-id", "endpoint_id"]).unwrap_or_default();
        scope.state.run_state.host = Some(format!("{host}/{endpoint}"));
    }
    scope.state.others |=
        yaml_nodes::entries(Some(inputs)).iter().any(|it| it.key.text.contains("env"));
    scope
}

/// Whether the name of a GitHub action, such as `acme/swarm-deploy`, suggests that it deploys to a swarm. This is the
/// last resort for a step in which no known input names the stack file.
fn deploys_unnamed_file(action: &str, inputs: Option<&Node>) -> bool {
    /// Clouds and tools that also deploy "stacks", which have nothing to do with Docker.
    const CLOUDS: [&str; 8] =
        ["aws", "azure", "cdk", "cfn", "cloudformation", "pulumi", "spacelift", "terraform"];

    // The commands of a local action, and those in the inputs, are read where they are written.
    let mut texts = yaml_nodes::entries(inputs).iter().filter_map(|it| it.node.as_text());
    if action.starts_with('.') || texts.any(mentions_deploy) {
        return false;
    }

    let name = split_lowercase_words(action.split('@').next().unwrap_or_default());
    let has = |word: &str| name.iter().any(|it| it == word);
    let deploys = name.iter().any(|it| it.contains("deploy"));
    if has("swarm") || has("portainer") {
        deploys || has("stack")
    } else {
        // `stack` alone is too common a word to mean Swarm.
        has("stack") && (deploys || has("docker")) && !CLOUDS.into_iter().any(has)
    }
}

/// Whether the `text` of a step seems to have a command that prepares a later deploy, such as a login, a build or a
/// `docker stack rm`. Such a step must be interpreted even if it deploys nothing itself.
fn prepares_deploy(text: &str) -> bool {
    const SETUP_COMMANDS: [&str; 9] = [
        "docker login",
        "ecr get-login",
        "acr login",
        "context use",
        "yq -i",
        "GITHUB_ENV",
        "network create",
        "secret create",
        "config create",
    ];
    const COMPOSE_COMMANDS: [&str; 3] = [" config", " build", " push"];

    let has_any = |commands: &[&str]| commands.iter().any(|it| text.contains(it));
    let renders_or_builds = || mentions_renderer(text) || mentions_build(text);
    let changes_services = || mentions_removal(text) || text.contains("service update");
    let prepares_with_compose = || text.contains("compose ") && has_any(&COMPOSE_COMMANDS);

    has_any(&SETUP_COMMANDS) || renders_or_builds() || changes_services() || prepares_with_compose()
}

/// Collects the strings of a list, including those of nested lists, which aliases often create.
fn collect_strings<'n>(node: &'n Node, found: &mut Vec<(&'n Node, &'n str)>) {
    match &node.value {
        Value::Text(text) => found.push((node, text)),
        Value::List(items) => items.iter().for_each(|it| collect_strings(it, found)),
        _ => {}
    }
}

/// Whether a list holds the words of one command.
fn is_argv(items: &[Node]) -> bool {
    let words: FxHashSet<&str> = items.iter().filter_map(Node::as_text).collect();
    words.contains("stack") && words.contains("deploy")
}
