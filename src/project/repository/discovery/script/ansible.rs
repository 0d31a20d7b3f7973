//! The tasks of Ansible that use the module `docker_stack`, and those that write its files.

use swarm_plan_core::source::SourceId;
use swarm_plan_core::stack::Object;
use swarm_plan_core::yaml::{self, Entry, Map, Node, Value};
use swarm_plan_lint::deploy_tools::{
    DeployFlags, DeployMethod, InlineMapping, InlineMappings, ResolveImage, Tool,
};

use crate::repository::discovery::base::path::{self, without_template_ending};
use crate::repository::discovery::base::placeholder;
use crate::repository::discovery::base::yaml_nodes::entries;
use crate::repository::discovery::interpreting::script_facts::{
    ScriptFacts, ScriptSource, StackFileArgument,
};
use crate::repository::discovery::reading::file_matching::DiscoveryFiles;
use crate::repository::discovery::reading::script_text::read_script;
use crate::repository::discovery::script::budget::ScriptBudget;
use crate::repository::discovery::script::scope::replace_template_expressions;
use crate::repository::discovery::script::{calls, flag, scalar};
use crate::repository::discovery::shell::{FileEdit, ProgramOutput, ScriptPath, ShellState};

/// The stack that one task deploys.
pub(super) struct Task {
    pub(super) name: Option<String>,
    pub(super) files: Vec<StackFileArgument>,
    pub(super) method: DeployMethod,
    /// Why only a part of the stack is known.
    pub(super) partial: Option<String>,
}

/// Returns the name of the stack that a task removes, and whether the task waits until it is gone.
pub(super) fn removal(
    arguments: &Node,
    state: &ShellState,
    budget: &ScriptBudget,
) -> Option<(String, bool)> {
    let argument = |key: &str| arguments.get(key).and_then(scalar);
    if argument("state").as_deref() != Some("absent") {
        return None;
    }

    let name = argument("name")?;
    let waits = argument("absent_retries").is_some_and(|it| it != "0");
    Some((state.resolve(&replace_template_expressions(&name), budget), waits))
}

/// Returns the type and the name of the object that an Ansible module such as `docker_secret` creates in a swarm, so
/// that a later deploy can rely on it.
pub(super) fn created_object(module: &str, arguments: &Map) -> Option<(Object, String)> {
    let argument = |key: &str| arguments.get(key).and_then(scalar);
    // `community.docker.docker_secret` is the same as `docker_secret`.
    let object = match module.rsplit('.').next()? {
        "docker_secret" => Object::Secret,
        "docker_config" => Object::Config,
        // Assume that only an overlay network spans the swarm.
        "docker_network" if argument("driver")? == "overlay" => Object::Network,
        _ => return None,
    };
    if argument("state").as_deref() == Some("absent") {
        return None;
    }

    let mut name = replace_template_expressions(&argument("name")?);
    // With this option, Ansible appends a version to the name, as in `token_v3`.
    if argument("rolling_versions").and_then(|it| flag(&it)) == Some(true) {
        name.extend(["_v", &placeholder::unknown()]);
    }
    Some((object, name))
}

/// Reads the arguments of a `docker_stack` task. Returns `None` if it removes the stack, or has no `compose`.
///
/// `route` has the indexes that lead to the arguments from the root of `playbook`. They are needed to find a stack
/// again that is written inline under `compose`.
pub(super) fn task(
    arguments: &Node,
    playbook: &str,
    route: &[usize],
    state: &ShellState,
    budget: &ScriptBudget,
) -> Option<Task> {
    let text = |node: &Node| {
        scalar(node).map(|it| state.resolve(&replace_template_expressions(&it), budget))
    };
    let argument = |key: &str| arguments.get(key).and_then(text);
    if argument("state").as_deref() == Some("absent") {
        return None;
    }

    let entries = &arguments.as_map()?.entries;
    let index = entries.iter().position(|it| it.key.text == "compose")?;
    let compose = &entries[index].node;
    let items = compose.as_list().unwrap_or(std::slice::from_ref(compose));

    // Each item is the path of a stack file, or a mapping in the playbook itself.
    let mut files = Vec::new();
    let mut mappings = Vec::new();
    for (position, item) in items.iter().enumerate() {
        if item.as_map().is_some() {
            let index_in_list = compose.as_list().is_some().then_some(position);
            let path = route.iter().copied().chain([index]).chain(index_in_list).collect();
            mappings.push(InlineMapping { position, path });
            files.push(StackFileArgument::Exact(playbook.to_owned()));
        } else {
            files.extend(text(item).map(|it| StackFileArgument::File(state.source(&it))));
        }
    }

    let inline = InlineMappings { playbook: path::name(playbook).to_owned(), mappings };
    let method = DeployMethod {
        flags: task_flags(argument),
        inline: Some(inline).filter(|it| !it.mappings.is_empty()),
        ..DeployMethod::with_tool(Tool::Ansible)
    };

    // If Jinja decides the keys of an inline stack, only a part of it is known. `partial` has the reason.
    let is_templated = items.iter().any(|it| it.as_map().is_some() && has_generated_part(it));
    let partial =
        is_templated.then(|| format!("Ansible generates parts of the stack in `{playbook}`"));
    Some(Task { name: argument("name"), files, method, partial })
}

/// Returns whether Jinja decides the structure of a mapping, and not only its values.
fn has_generated_part(node: &Node) -> bool {
    match &node.value {
        Value::Text(text) => text.contains("{%"),
        Value::List(items) => items.iter().any(has_generated_part),
        Value::Map(map) => {
            map.entries.iter().any(|it| it.key.text.contains("{{") || has_generated_part(&it.node))
        }
        _ => false,
    }
}

/// Returns the deploy flags among the arguments of a task. A switch that is left out is off.
fn task_flags(argument: impl Fn(&str) -> Option<String>) -> DeployFlags {
    let switch = |key: &str| argument(key).map_or(Some(false), |it| flag(&it));
    let resolve_image = argument("resolve_image").filter(|it| placeholder::is_known(it));
    DeployFlags {
        prune: switch("prune"),
        resolve_image: resolve_image.as_deref().and_then(ResolveImage::from_name),
        with_registry_auth: switch("with_registry_auth"),
    }
}

/// Records the file that a module such as `copy`, `template`, `get_url` or `replace` writes.
///
/// This links the path on the server that a later task deploys to its source in the repository. `raw_argument` returns
/// an argument of the task before its variables are replaced.
pub(super) fn record_write(
    world: &DiscoveryFiles,
    module: &str,
    raw_argument: &dyn Fn(&str) -> Option<String>,
    place: &ScriptSource,
    state: &ShellState,
    facts: &mut ScriptFacts,
) {
    let argument = |key: &str| raw_argument(key).map(|it| state.resolve(&it, &facts.budget));
    // `ansible.builtin.copy` is the same as `copy`.
    let module = module.rsplit('.').next().unwrap_or_default();
    let Some(mut target) = argument("dest").or_else(|| argument("path")) else { return };

    // `replace` and `lineinfile` edit a file in place, so they are recorded like `sed -i`.
    if let Some(pattern) = argument("regexp") {
        let words = as_sed_command(module, &pattern);
        facts.edits.push(FileEdit {
            run: facts.run.clone(),
            file: state.source(&target),
            is_in_place: true,
            words,
        });
        return;
    }

    let mut from = ProgramOutput::default();
    if let Some(source) = argument("src") {
        // Ansible looks in these directories of the role or the playbook first.
        let preferred = if module == "template" { "templates" } else { "files" };
        let folders = state.folders.iter().flat_map(|it| [path::join(it, preferred), it.clone()]);
        let origin =
            ScriptPath { path: source.clone(), folders: folders.collect::<Vec<_>>().into() };
        if matches!(module, "copy" | "synchronize")
            && let Some(folder) = folder_at(world, &origin)
        {
            // A final slash on `src` copies only the contents. One on `dest` makes no difference.
            let name = if source.ends_with('/') { "" } else { path::name(&source) };
            let copy = format!("{}/{name}", target.trim_end_matches('/'));
            return record_folder(
                world,
                &folder,
                &state.source(copy.trim_end_matches('/')),
                place,
                facts,
            );
        }

        let uses_loop_item = |key: &str| {
            raw_argument(key).is_some_and(|it| it.contains(&placeholder::variable("item", None)))
        };
        // With `src: "{{ item }}"` and a fixed `dest`, that is taken for a directory even without a final slash.
        let gets_several_files = || uses_loop_item("src") && !uses_loop_item("dest");
        let is_directory = target.ends_with('/') || gets_several_files();
        if is_directory {
            target = format!("{}/{}", target.trim_end_matches('/'), path::name(&source));
        } else if uses_loop_item("dest") && source.starts_with(path::ROOTED) {
            // As in `dest: "/srv/{{ item | basename }}"` in a loop over files of the repository. Jinja filters are not
            // evaluated, so assume that they reduce the path of a template to the name of its result.
            target = target.replace(&source, without_template_ending(path::name(&source)));
        }
        from.sources.push(origin);
    }

    // Ansible renders the file on its way, which is recorded like a filter in a pipeline.
    if module == "template" {
        from.processing.filters.push(vec![module.to_owned()]);
    }
    // A module with only `path`, such as `file` or `stat`, is not taken to write it.
    if raw_argument("dest").is_some() {
        facts.made(place, state.source(&target), from);
    }
}

/// Returns the directory of the repository that `source` means, or `None` if that is a file or unknown.
fn folder_at(world: &DiscoveryFiles, source: &ScriptPath) -> Option<String> {
    let mut paths = source.folders.iter().map(|it| path::join(it, &source.path));
    let first = paths.find(|it| world.has_file(it) || world.has_folder(it))?;
    (!world.has_file(&first)).then_some(first)
}

/// Records that `copy` becomes a copy of a `folder` of the repository. Of its contents, only those are recorded that
/// are stack files, or have the name of something that a stack file needs.
fn record_folder(
    world: &DiscoveryFiles,
    folder: &str,
    copy: &ScriptPath,
    place: &ScriptSource,
    facts: &mut ScriptFacts,
) {
    // Each entry counts towards the script's work limit, with a fixed cost and the length of its path.
    let contents = world.directories_below(folder).chain(world.files_below(folder));
    let mut needed: Vec<_> = contents.take_while(|it| facts.budget.spend(64 + it.len())).collect();
    needed.retain(|it| {
        world.mentions_missing(path::name(it))
            || (path::is_yaml(it) && world.stack_file(&path::join(folder, it)).is_some())
    });

    // The empty path stands for the folder itself.
    for entry in [""].into_iter().chain(needed) {
        let source =
            ScriptPath { path: path::join(folder, entry), folders: vec![String::new()].into() };
        let target = format!("{}/{entry}", copy.path).trim_end_matches('/').to_owned();
        facts.copied_with_folder(place, ScriptPath { path: target, ..copy.clone() }, source);
    }
}

/// Returns a `sed` command that edits the same text as a module with a `regexp`.
fn as_sed_command(module: &str, pattern: &str) -> Vec<String> {
    let script = if module == "replace" {
        format!("s`{pattern}``")
    } else {
        format!("/{}/c", pattern.replace('/', "\\/"))
    };
    vec!["sed".to_owned(), "-E".to_owned(), script]
}

/// Returns the group of a pattern of hosts, such as `managers` for `managers[0]`. `all` can be any.
pub(super) fn group(hosts: &str) -> Option<String> {
    hosts
        .trim_matches([' ', '"', '\''])
        .split('[')
        .next()
        .filter(|it| !matches!(*it, "" | "all"))
        .map(str::to_owned)
}

/// Returns the group on which the playbooks run the role in a directory, if they agree on one.
///
/// The tasks of a role don't say where they run. That is in the `hosts` of the play that lists the role.
pub(super) fn group_of_role(
    world: &DiscoveryFiles,
    role: &str,
    budget: &ScriptBudget,
) -> Option<String> {
    // For `ansible/roles/web`, look for YAML files in `ansible` and `ansible/playbooks`.
    let ansible_root = path::folder(path::folder(role));
    let files = world
        .files_below(ansible_root)
        .filter(|it| matches!(path::folder(it), "" | "playbooks") && path::mentions_yaml(it));
    let texts = files.filter_map(|it| read_script(world.tree, &path::join(ansible_root, it)));

    let name = path::name(role);
    let mut groups = Vec::new();
    for text in texts.take_while(|it| budget.spend(it.len())).filter(|it| calls(it, name)) {
        let playbook = yaml::parse(SourceId::default(), &text).root;
        let plays = playbook.as_list().unwrap_or_default().iter().filter(|it| runs_role(it, name));
        let hosts = plays.filter_map(|play| play.get("hosts"));
        groups.extend(hosts.map(|it| group(&replace_template_expressions(it.as_text()?))));
    }

    groups.dedup();
    if groups.len() == 1 { groups.pop()? } else { None }
}

/// Whether a play lists a role in `roles`, or has a task that includes it.
fn runs_role(play: &Node, name: &str) -> bool {
    // A role is `web`, `../roles/web` or `shop.swarm.web`, alone or in a mapping.
    let is_role = |node: &Node| {
        let written = node.get("role").or_else(|| node.get("name")).unwrap_or(node);
        written.as_text().is_some_and(|it| calls(it, name))
    };
    let has_role = |list: &Node| list.as_list().is_some_and(|it| it.iter().any(is_role));

    let mut pending = vec![play];
    while let Some(task) = pending.pop() {
        for Entry { key, node } in entries(Some(task)) {
            // `include_role: {name: "{{ item }}"}` gets its roles from a loop.
            let loops_over_role =
                || ["loop", "with_items"].iter().filter_map(|it| task.get(it)).any(has_role);
            match key.text.trim_start_matches("ansible.builtin.") {
                "roles" if has_role(node) => return true,
                "include_role" | "import_role" if is_role(node) || loops_over_role() => {
                    return true;
                }
                "pre_tasks" | "tasks" | "post_tasks" | "block" | "rescue" | "always" => {
                    pending.extend(node.as_list().unwrap_or_default());
                }
                _ => {}
            }
        }
    }
    false
}

/// Whether `key` has the text of the module `command`, in which a line break only separates words. `parent` is the key
/// above it. Some CI systems have a `command` too, but under `run` or `steps`, and pass it to a shell.
pub(super) fn runs_without_shell(parent: &str, key: &str) -> bool {
    let is_full_name = |it: &str| it.starts_with("ansible.") && it.ends_with(".command");
    match key {
        "cmd" => parent == "command" || is_full_name(parent),
        "command" => {
            matches!(parent, "" | "block" | "rescue" | "always" | "handlers")
                || parent.ends_with("tasks")
        }
        _ => is_full_name(key),
    }
}

#[cfg(test)]
mod tests {
    use swarm_plan_core::source::SourceId;
    use swarm_plan_core::yaml;

    use super::runs_role;

    #[test]
    fn a_play_runs_only_the_roles_that_it_lists_or_includes() {
        for (play, runs_web) in [
            ("roles: [db, web]", true),
            ("roles: [{role: ../roles/web, tags: shop}]", true),
            ("tasks: [{block: [{ansible.builtin.import_role: {name: web}}]}]", true),
            ("tasks: [{include_role: name=web}]", true),
            ("tasks: [{include_role: {name: '{{ item }}'}, loop: [db, web]}]", true),
            ("roles: [web-proxy]", false),
            ("roles: [db]\ntags:\n  - web", false),
            ("roles:\n  - db\n  # - web", false),
            ("roles: [{role: db, vars: {client: web}}]", false),
        ] {
            let root = yaml::parse(SourceId::default(), play).root;
            assert_eq!(runs_role(&root, "web"), runs_web, "{play}");
        }
    }
}
