//! Finds the deploys in scripts, workflows, documents and the files of deploy tools.
//!
//! Start with `find_deploys`, which chooses a reader for a file. Readers such as `yaml`, `make`, `just` and
//! `document` extract shell commands for the `ShellInterpreter`. Readers for deploy tools, such as `komodo` and
//! `swarm_cd`, record deploys directly. The results go into `ScriptFacts`, and `budget` limits the work.

mod ansible;
pub(super) mod budget;
mod build_action;
mod code;
mod deploy_actions;
mod doco_cd;
mod document;
pub(super) mod fill_steps;
pub(super) mod gitlab;
pub(super) mod hosted_job;
mod job_end;
mod just;
mod komodo;
pub(super) mod make;
mod matrix;
mod portainer;
mod reusable;
mod scope;
mod swarm_cd;
mod terraform;
mod written;
mod yaml;

use memchr::memmem;
use swarm_plan_core::limit::Limit;
use swarm_plan_core::yaml::{Node, Value};
use swarm_plan_lint::analysis::gaps::FileGap;

use crate::repository::discovery::base::path;
use crate::repository::discovery::base::script_format::{ScriptFile, ScriptFormat};
use crate::repository::discovery::interpreting::script_facts::{
    DeployCommand, ScriptFacts, ScriptSource,
};
use crate::repository::discovery::reading::file_matching::DiscoveryFiles;
use crate::repository::discovery::reading::script_text::{MAX_SCRIPT, mentions_deploy};
use crate::repository::discovery::shell::{ShellInterpreter, ShellState, run_with_all_options};

/// Reads the file in which a tool lists its stacks.
struct ToolReader {
    /// Returns whether a file belongs to the tool, given its path and its text.
    recognizes: fn(&str, &str) -> bool,
    find_deploys: fn(&DiscoveryFiles, &ScriptFile, &mut ScriptFacts),
}

const TOOL_READERS: [ToolReader; 4] =
    [doco_cd::READER, komodo::READER, portainer::READER, swarm_cd::READER];

/// Returns whether `text` contains a command that creates or updates services.
pub fn mentions_rollout(text: &str) -> bool {
    mentions_deploy(text)
        || ["service create", "service scale", "service update"].iter().any(|it| text.contains(it))
}

/// Returns whether `text` contains a command that removes a stack.
pub(super) fn mentions_removal(text: &str) -> bool {
    ["stack rm", "stack remove", "stack down"].iter().any(|it| text.contains(it))
}

/// Returns the targets of a Makefile or a justfile, with their commands.
pub(crate) fn recipes(kind: ScriptFormat, text: &str) -> Vec<make::MakeRule> {
    if kind == ScriptFormat::Just { just::rules(text) } else { make::rules(text) }
}

/// Returns whether `text` has `command` as a whole word.
pub(super) fn calls(text: &str, command: &str) -> bool {
    let is_name = |it: char| it.is_alphanumeric() || matches!(it, '_' | '-');
    // Most texts lack the word, and `contains` needs no searcher to be built.
    !command.is_empty()
        && text.contains(command)
        && memmem::find_iter(text.as_bytes(), command).any(|at| {
            !text[..at].ends_with(is_name) && !text[at + command.len()..].starts_with(is_name)
        })
}

/// Returns whether `text` names one of the repository's deploy scripts.
pub(super) fn starts(world: &DiscoveryFiles, text: &str) -> bool {
    world.has_call(text)
}

/// Like [`starts`] for a whole file. The comments of a shell script often name other scripts, but call none.
pub(super) fn may_call(world: &DiscoveryFiles, script: &ScriptFile) -> bool {
    let mut commands = script.text.lines().filter(|it| !it.trim_start().starts_with('#'));
    starts(world, &script.text)
        && (script.kind != ScriptFormat::Shell || commands.any(|line| starts(world, line)))
}

/// Returns whether `text` can have a command that writes a stack file or a file that a stack needs.
pub(super) fn may_write(world: &DiscoveryFiles, text: &str) -> bool {
    text.contains("sed -i") || world.mentions_stack_file(text) || world.mentions_missing(text)
}

/// Whether an Ansible task may render a template to a YAML file, which a task in another file can deploy. The name of
/// the template, such as `shop.j2`, need not show that it is a stack.
pub(super) fn may_render_yaml(script: &ScriptFile) -> bool {
    let writes_yaml = |line: &str| line.contains("dest") && path::mentions_yaml(line);
    script.kind == ScriptFormat::Yaml
        && script.text.contains("template:")
        && script.text.lines().any(writes_yaml)
}

/// Returns whether a file can name stack files without a command, as those of tools and actions do.
pub(super) fn lists(path: &str, kind: ScriptFormat, text: &str) -> bool {
    let has = |word: &&str| memmem::find(text.as_bytes(), word.as_bytes()).is_some();
    let has_action = || has(&"uses:") && yaml::ACTIONS.iter().any(has);
    (kind == ScriptFormat::Terraform && has(&terraform::STACK))
        || (kind == ScriptFormat::Yaml && (yaml::KEYS.iter().any(has) || has_action()))
        || tool_reader(path, kind, text).is_some()
}

fn tool_reader(path: &str, kind: ScriptFormat, text: &str) -> Option<&'static ToolReader> {
    let readers: &[ToolReader] =
        if matches!(kind, ScriptFormat::Yaml | ScriptFormat::Data | ScriptFormat::Code) {
            &TOOL_READERS
        } else {
            &[]
        };
    readers.iter().find(|it| (it.recognizes)(path, text))
}

/// Records the deploys and related commands of one file in `facts`, which must start empty.
///
/// The configuration of a deploy tool, such as Komodo, has a reader of its own. Any other file is read according to its
/// format. If the work limit, `facts.budget`, is exceeded, only simple deploy commands are added, and the script is
/// reported as not fully read.
pub(super) fn find_deploys(world: &DiscoveryFiles, script: &ScriptFile, facts: &mut ScriptFacts) {
    facts.begin_run(script.path.clone());
    // The commands in documentation are weaker evidence than those of a script.
    facts.is_example = script.kind == ScriptFormat::Document;

    if script.text.len() > MAX_SCRIPT {
        facts.budget.exceed();
    } else if let Some(reader) = tool_reader(&script.path, script.kind, &script.text) {
        (reader.find_deploys)(world, script, facts);
    } else {
        match script.kind {
            ScriptFormat::Yaml if gitlab::is_pipeline(&script.path) => {
                yaml::find_deploys_in_jobs(world, script, facts);
            }
            ScriptFormat::Yaml => yaml::find_deploys(world, script, facts),
            ScriptFormat::Make => make::find_deploys(world, script, facts),
            ScriptFormat::Just => just::find_deploys(world, script, facts),
            ScriptFormat::Document => document::find_deploys(world, script, facts),
            ScriptFormat::Shell => {
                let place = ScriptSource::whole(&script.path, &script.text);
                let state = start(&script.path);
                let mut interpreter = ShellInterpreter::new(world, &place, facts);
                interpreter.script(state.clone(), &script.text);
                interpreter.record_named_files(&state);
                run_with_all_options(world, &place, state, facts);
            }
            ScriptFormat::Terraform => terraform::find_deploys(world, script, facts),
            ScriptFormat::Code => code::find_deploys(world, script, facts),
            // TOML and JSON have no commands, so only the reader of a deploy tool finds something in them.
            ScriptFormat::Data => {}
        }
    }

    handle_exceeded_limits(world, script, facts);
}

/// Adjusts the `facts` of a script that was not followed to its end, and records in `facts.given_up` the limits that
/// may have hidden a deploy. Does nothing if the script has exceeded no limit.
fn handle_exceeded_limits(world: &DiscoveryFiles, script: &ScriptFile, facts: &mut ScriptFacts) {
    // An *auxiliary* script names no deploy, and no script that leads to one. A YAML file is never taken for auxiliary,
    // so for it, the flag is no sign of a deploy.
    let may_call_deploy = !facts.is_auxiliary && script.kind != ScriptFormat::Yaml;

    // The part that was not followed may log in or export variables, so neither is known for certain.
    if facts.budget.is_exceeded() {
        facts.budget.exceeded_limits.record(Limit::ScriptWork);
        facts.logins.clear();
        // `others` says that the environment may have variables whose names we do not know.
        facts.deploys.iter_mut().for_each(|it| it.others = true);
        find_plain_deploys(world, script, facts);
    }

    let exceeded_limits = facts.budget.exceeded_limits.all();
    // A document only describes deploys, so it is not reported as unread.
    if exceeded_limits.is_empty() || script.kind == ScriptFormat::Document {
        return;
    }
    let may_deploy = may_call_deploy || !facts.deploys.is_empty() || mentions_deploy(&script.text);
    if may_deploy {
        let gaps = exceeded_limits.into_iter().map(|it| FileGap::beyond(it, &script.path, None));
        facts.given_up.extend(gaps);
    }
}

/// Adds the deploys of a script that exceeded its budget, by interpreting single lines in isolation.
///
/// Only literal commands such as `docker stack deploy -c stack.yml shop` can be understood that way. Lines with
/// `sed -i` are read too, since they may edit a stack file. The rest of the script may export any variable.
fn find_plain_deploys(world: &DiscoveryFiles, script: &ScriptFile, facts: &mut ScriptFacts) {
    const MAX_LINE_LENGTH: usize = 4000;
    const MAX_COMMANDS: usize = 100;

    facts.budget.renew();
    // An auxiliary script, one that is thought to deploy nothing, would be followed with less care.
    facts.is_auxiliary = false;
    let earlier_count = facts.deploys.len();
    let mut state = start(&script.path);
    state.others = true;

    let is_plain_deploy = |line: &str| mentions_deploy(line) && !line.contains(['$', '`', '{']);
    let lines = script.text.lines().zip(1..).filter(|(line, _)| line.len() < MAX_LINE_LENGTH);
    let commands = lines.filter(|(line, _)| is_plain_deploy(line) || line.contains("sed -i"));
    for (line, number) in commands.take(MAX_COMMANDS) {
        facts.begin_run(format!("{}:{number}", script.path));
        let place = ScriptSource {
            text: line.to_owned(),
            is_document: facts.is_example,
            ..ScriptSource::line_of(&script.path, number)
        };
        ShellInterpreter::new(world, &place, facts).script(state.clone(), line);
    }

    // The first attempt knows more about the commands that it has reached, so only other lines are added, and only if
    // they name their stack.
    let (found, from_single_lines) = facts.deploys.split_at(earlier_count);
    let is_new = |new: &&DeployCommand| {
        new.name.is_some() && !found.iter().any(|it| it.line == new.line && it.path == new.path)
    };
    let from_single_lines: Vec<DeployCommand> =
        from_single_lines.iter().filter(is_new).cloned().collect();
    facts.deploys.splice(earlier_count.., from_single_lines);
}

/// Returns the state in which a script starts: in its own directory, or in one above it.
fn start(path: &str) -> ShellState {
    let mut state = ShellState::default();
    state.folders = path::ancestors(path::folder(path)).into();
    let own = path::rooted(path);
    for name in ["0", "BASH_SOURCE", "BASH_SOURCE[0]"] {
        state.variables.insert(name, &own);
    }
    state
}

/// Returns a string, an integer or a boolean as text. Other numbers lose their spelling, as `1.10` does.
fn scalar(node: &Node) -> Option<String> {
    match &node.value {
        Value::Text(text) => Some(text.clone()),
        Value::Int(number) => Some(number.to_string()),
        Value::Bool(flag) => Some(flag.to_string()),
        _ => None,
    }
}

/// Parses a boolean as Ansible and actions spell it.
fn flag(text: &str) -> Option<bool> {
    match text.to_ascii_lowercase().as_str() {
        "true" | "yes" | "on" | "1" => Some(true),
        "false" | "no" | "off" | "0" => Some(false),
        _ => None,
    }
}
