//! The stacks of swarm-cd: `stacks.yaml`, or `stacks` in `config.yaml`.

use swarm_plan_core::source::{self, SourceId};
use swarm_plan_core::yaml::{self, Entry, Node};
use swarm_plan_lint::deploy_tools::{DeployMethod, Tool, template};

use crate::repository::discovery::base::path;
use crate::repository::discovery::base::script_format::ScriptFile;
use crate::repository::discovery::interpreting::script_facts::{
    ScriptFacts, ScriptSource, StackFileArgument,
};
use crate::repository::discovery::reading::file_matching::{DiscoveryFiles, SearchAmong};
use crate::repository::discovery::reading::script_text::read_script;
use crate::repository::discovery::script::{ToolReader, start};

pub(super) const READER: ToolReader = ToolReader { recognizes, find_deploys };

fn recognizes(path: &str, text: &str) -> bool {
    matches!(path.rsplit_once('.'), Some((_, "yml" | "yaml")))
        && text.contains("compose_file")
        && stacks(&yaml::parse(SourceId::default(), text).root).next().is_some()
}

/// Returns the entries that describe stacks.
fn stacks(root: &Node) -> impl Iterator<Item = &Entry> {
    let entries =
        root.get("stacks").unwrap_or(root).as_map().into_iter().flat_map(|it| &it.entries);
    entries.filter(|it| it.node.get("repo").is_some() && it.node.get("compose_file").is_some())
}

/// Records a deploy for each stack in the configuration of the tool swarm-cd, such as `stacks.yaml`.
///
/// If an entry has a `values_file`, its `compose_file` is a Go template. That is rendered here only to see whether it
/// can be checked.
fn find_deploys(world: &DiscoveryFiles, script: &ScriptFile, facts: &mut ScriptFacts) {
    let root = yaml::parse(SourceId::default(), &script.text).root;
    let lines = source::Source::new("", script.text.as_str());
    let state = start(&script.path);
    // Unless `auto_rotate` is off, swarm-cd adds a hash to the names of configs and secrets.
    let keeps_names = !rotates(world, &script.path);

    for stack in stacks(&root) {
        let text =
            |key: &str| stack.node.get(key).and_then(Node::as_text).filter(|it| !it.is_empty());
        let Some(file) = text("compose_file") else { continue };
        let line = stack.node.get("compose_file").map_or(0, |it| lines.line_of(it.span().start()));
        let locate = |file| world.find(&state.folders, file, SearchAmong::Files).into_iter().next();

        let mut method = DeployMethod { keeps_names, ..DeployMethod::with_tool(Tool::SwarmCd) };
        let mut stack_file = StackFileArgument::File(state.source(file));
        // The reason why only a part of the stack is known, if that is so.
        let mut partial = None;
        if let Some(values_file) = text("values_file")
            && let Some(file) = locate(file).map(|it| it.path)
        {
            let values_file = locate(values_file).map_or(values_file.to_owned(), |it| it.path);
            let template = text_or_empty(world, &file);
            let values = text_or_empty(world, &values_file);
            // Rendering counts towards the work limit, by a rough estimate of 8 units for each byte.
            if !facts.budget.spend(8 * (template.len() + values.len())) {
                return;
            }

            let rendered = template::render(&template, &values);
            // If the text is invalid and we could not evaluate all of it, the mistake may be ours. The deploy is then
            // recorded as if it had no `values_file`.
            if rendered.is_complete || is_valid_yaml(&rendered.text) {
                partial = (!rendered.is_complete)
                    .then(|| format!("`{file}` is a template that cannot be evaluated completely"));
                method.values_file = Some(values_file);
                // `Exact` accepts the template although it does not look like a stack file.
                stack_file = StackFileArgument::Exact(file);
            }
        }

        let place = ScriptSource::line_of(&script.path, line + 1);
        let name = Some(stack.key.text.clone());
        // The place is one line without a script, so the deploy is at its start.
        let byte_offset = 0;
        let files = vec![stack_file];
        if let Some(deploy) = facts.deploy(&place, byte_offset, &state, name, files, method) {
            deploy.partial = partial;
        }
    }
}

fn text_or_empty(world: &DiscoveryFiles, file: &str) -> String {
    if world.has_file(file) { world.tree.text(file).unwrap_or_default() } else { String::new() }
}

fn is_valid_yaml(text: &str) -> bool {
    let document = yaml::parse(SourceId::default(), text);
    document.errors.is_empty() && document.duplicates.is_empty()
}

/// Returns the setting `auto_rotate` from the configuration next to the list of stacks.
fn rotates(world: &DiscoveryFiles, list: &str) -> bool {
    let configs = ["config.yaml", "config.yml"].map(|it| path::join(path::folder(list), it));
    let texts =
        configs.iter().filter(|it| world.has_file(it)).filter_map(|it| read_script(world.tree, it));
    let mut roots = texts.map(|it| yaml::parse(SourceId::default(), &it).root);
    roots.all(|it| it.get("auto_rotate").and_then(Node::as_bool) != Some(false))
}
