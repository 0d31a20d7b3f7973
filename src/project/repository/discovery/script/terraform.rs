//! Terraform: the commands of its provisioners and the stacks of Portainer's provider, with the values of its variables.

use std::collections::BTreeMap;

use swarm_plan_lint::deploy_tools::{DeployMethod, Tool};

use crate::repository::discovery::base::script_format::ScriptFile;
use crate::repository::discovery::base::{path, placeholder};
use crate::repository::discovery::interpreting::script_facts::{
    ScriptFacts, ScriptSource, StackFileArgument,
};
use crate::repository::discovery::reading::file_matching::DiscoveryFiles;
use crate::repository::discovery::reading::script_text::read_script;
use crate::repository::discovery::script::budget::ScriptBudget;
use crate::repository::discovery::script::{code, flag, portainer, start};
use crate::repository::discovery::shell::ProgramOutput;

/// The start of a stack in Portainer's provider.
pub(super) const STACK: &str = "resource \"portainer_stack\"";

/// Records the deploys in a Terraform file: each `resource "portainer_stack"` for Swarm, and the commands in the file's
/// strings, such as those of a provisioner. The known variables of its module are filled in first.
pub(super) fn find_deploys(world: &DiscoveryFiles, script: &ScriptFile, facts: &mut ScriptFacts) {
    let folder = path::folder(&script.path);
    let values = module_values(world, folder);

    let mut text = script.text.replace("${path.module}", &path::rooted(folder));
    text = text.replace("${path.root}", &path::rooted(folder));
    text = with_values(text, &values, &facts.budget);

    // Assume that a resource starts a line, unlike one after `#`, and ends at the next `}` that does.
    let starts_line = |&offset: &usize| offset == 0 || text[..offset].ends_with('\n');
    for offset in text.match_indices(STACK).map(|(offset, _)| offset).filter(starts_line) {
        let block = text[offset..].split("\n}").next().unwrap_or_default();
        // This is a rough cost for finding the line and reading the block.
        if !facts.budget.spend(offset / 16 + 16 * block.len()) {
            return;
        }
        let place = ScriptSource::line_of(&script.path, text[..offset].matches('\n').count() + 1);
        portainer_stack(block, &values, &place, facts);
    }

    code::find_deploys(world, &ScriptFile { text, ..script.clone() }, facts);
}

/// Returns the known variables of the module in a directory.
fn module_values(world: &DiscoveryFiles, folder: &str) -> BTreeMap<String, String> {
    let mut values = BTreeMap::new();
    for name in world.files_below(folder).filter(|it| !it.contains('/')) {
        if matches!(name.rsplit_once('.'), Some((_, "tf" | "tfvars"))) {
            let text = read_script(world.tree, &path::join(folder, name)).unwrap_or_default();
            read(&text, &mut values);
        }
    }
    values
}

/// Returns the expression of each argument of a block, without those of nested blocks.
fn arguments(block: &str) -> BTreeMap<&str, &str> {
    let mut arguments = BTreeMap::new();
    let mut depth = 0_usize;
    for line in block.lines().skip(1) {
        if depth == 0
            && let Some((name, value)) = line.split_once('=')
        {
            arguments.insert(name.trim(), value.trim());
        }
        depth = (depth + line.matches('{').count()).saturating_sub(line.matches('}').count());
    }
    arguments
}

/// Returns the first string of an expression, as in `file("stack.yml")`, or else the value of its variable.
fn evaluate(expression: &str, values: &BTreeMap<String, String>) -> String {
    let variable = expression.split_once('.').and_then(|(_, name)| values.get(name)).cloned();
    let string = expression.split('"').nth(1).map(code::filled);
    string.or(variable).unwrap_or_else(|| placeholder::variable(expression, None))
}

/// Replaces `${var.NAME}` and `${local.NAME}` in a Terraform file with their `values`. Each search counts towards the
/// work limit, `budget`, beyond which nothing more is replaced.
fn with_values(
    mut text: String,
    values: &BTreeMap<String, String>,
    budget: &ScriptBudget,
) -> String {
    for (name, value) in values {
        for kind in ["var", "local"] {
            let reference = format!("${{{kind}.{name}}}");
            if budget.spend(text.len() / 16) && text.contains(&reference) {
                text = budget.replace(&text, &reference, value);
            }
        }
    }
    text
}

/// Records the deploy of one Terraform `resource "portainer_stack"`, whose text is `block`. `values` has the known
/// variables of its module.
///
/// A `standalone` stack runs with Compose, so its file is only recorded as started by Compose.
fn portainer_stack(
    block: &str,
    values: &BTreeMap<String, String>,
    place: &ScriptSource,
    facts: &mut ScriptFacts,
) {
    let arguments = arguments(block);
    let text = |name: &str| arguments.get(name).map(|it| evaluate(it, values));
    let keys = ["stack_file_path", "file_path_in_repository", "stack_file_content"];
    let Some(file) = keys.into_iter().find_map(text) else { return };

    let mut state = start(&place.path);
    match text("deployment_type").as_deref() {
        Some("swarm") => {}
        Some("standalone") => return facts.start_with_compose([state.source(&file)]),
        _ => return,
    }

    // The variables that Portainer passes are not read, so any variable may be set.
    state.others = true;
    // Each endpoint of Portainer counts as a swarm of its own.
    state.run_state.host = text("endpoint_id").map(|it| format!("portainer/{it}"));
    let mut method = DeployMethod::with_tool(Tool::Portainer);
    method.flags.prune = arguments.get("prune").and_then(|it| flag(it));
    let name = text("name")
        .map(|it| if placeholder::is_known(&it) { portainer::stack_name(&it) } else { it });

    let is_template =
        arguments.get("stack_file_content").is_some_and(|it| it.starts_with("templatefile"));
    // `templatefile(…)` changes the file on its way, so it is recorded like a filter in a pipeline.
    let stack_file = if is_template {
        let mut output =
            ProgramOutput { sources: vec![state.source(&file)], ..ProgramOutput::default() };
        output.processing.filters.push(vec!["templatefile".to_owned()]);
        StackFileArgument::Printed(output)
    } else {
        StackFileArgument::File(state.source(&file))
    };

    // Terraform applies all files of a module together, so their Portainer stacks are one run, named after the
    // directory.
    facts.run = format!("{}/", path::folder(&place.path));
    let byte_offset = 0;
    facts.deploy(place, byte_offset, &state, name, vec![stack_file], method);
}

/// Adds the string values in the `text` of a `.tf` or `.tfvars` file to `values`: assignments such as `stack = "shop"`,
/// and the defaults of `variable` blocks. This reads single lines, and does not parse Terraform's language.
fn read(text: &str, values: &mut BTreeMap<String, String>) {
    // The name in the latest `variable "stack" {`.
    let mut variable = None;
    for line in text.lines().map(str::trim) {
        if let Some(rest) = line.strip_prefix("variable ") {
            variable = rest.split('"').nth(1).map(str::to_owned);
        }

        let Some((name, value)) = line.split_once('=') else { continue };
        // The name is the last word before the `=`, since a block can be on one line: `locals { stack = "shop" }`.
        let name = name.split(' ').rfind(|it| !it.is_empty() && *it != "{").unwrap_or_default();
        // Take the first string in quotes, unless it refers to another value, as `"${var.stage}"` does.
        let Some(value) = value.split('"').nth(1).filter(|it| !it.contains('$')) else { continue };

        match (&variable, name) {
            // A default must not replace a value from a `.tfvars` file that was read earlier.
            (Some(variable), "default") => {
                values.entry(variable.clone()).or_insert_with(|| value.to_owned());
            }
            _ => {
                values.insert(name.to_owned(), value.to_owned());
            }
        }
    }
}
