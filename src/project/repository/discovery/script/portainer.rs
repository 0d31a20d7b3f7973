//! The app templates of Portainer: JSON that names stack files in Git repositories.

use swarm_plan_core::source::{self, SourceId};
use swarm_plan_core::yaml::{self, Node};
use swarm_plan_lint::deploy_tools::{DeployMethod, Tool};

use crate::repository::discovery::base::path;
use crate::repository::discovery::base::script_format::ScriptFile;
use crate::repository::discovery::interpreting::script_facts::{
    ScriptFacts, ScriptSource, StackFileArgument,
};
use crate::repository::discovery::reading::file_matching::DiscoveryFiles;
use crate::repository::discovery::script::{ToolReader, scalar};
use crate::repository::discovery::shell::ShellState;

pub(super) const READER: ToolReader = ToolReader {
    recognizes: |path, text| {
        matches!(path.rsplit_once('.'), Some((_, "json"))) && text.contains("\"stackfile\"")
    },
    find_deploys,
};

/// The `type` of a template for a Swarm stack. Other types are containers and Compose stacks.
const SWARM_STACK: &str = "2";

/// Records a deploy for each template of a Swarm stack whose file is in this repository.
fn find_deploys(world: &DiscoveryFiles, script: &ScriptFile, facts: &mut ScriptFacts) {
    let root = yaml::parse_json(SourceId::default(), &script.text).root;
    let lines = source::Source::new("", script.text.as_str());

    // Version 1 is a bare list.
    for template in root.get("templates").unwrap_or(&root).as_list().unwrap_or_default() {
        let Some(file) = template.get("repository").and_then(|it| it.get("stackfile")) else {
            continue;
        };

        // The file can be in another repository, so only its exact path counts.
        let path = path::join("", file.as_text().unwrap_or_default().trim_start_matches('/'));
        let is_stack = world.stack_file(&path).is_some_and(|it| it.has_services && !it.is_template);
        if !is_stack || template.get("type").and_then(scalar).as_deref() != Some(SWARM_STACK) {
            continue;
        }

        let mut state = ShellState::default();
        // Whoever deploys a template can enter any variable in Portainer's form.
        state.others = true;
        let name = template.get("name").and_then(Node::as_text).map(stack_name);
        let place = ScriptSource::line_of(&script.path, lines.line_of(file.span().start()) + 1);
        let method = DeployMethod::with_tool(Tool::Portainer);
        // Templates are offered, not deployed together.
        facts.begin_run(format!("{}:{}", script.path, place.lines[0]));
        // The place is one line without a script, so the deploy is at its start.
        let byte_offset = 0;
        let files = vec![StackFileArgument::Exact(path)];
        facts.deploy(&place, byte_offset, &state, name, files, method);
    }
}

/// Normalizes the name of a stack as Portainer does.
pub(super) fn stack_name(name: &str) -> String {
    name.to_lowercase()
        .replace(|it: char| !it.is_ascii_alphanumeric() && !matches!(it, '-' | '_'), "")
}
