//! Stacks that are written inline in an Ansible playbook.

use swarm_plan_core::source::{SourceId, Sources};
use swarm_plan_core::stack::environment::DeployTimeVariables;
use swarm_plan_core::stack::joined::parse_files;
use swarm_plan_core::stack::unknown::UnknownDeployInputs;
use swarm_plan_core::stack::{self, Input, Stack};
use swarm_plan_core::yaml::{self, Document, Node, Value};

use crate::deploy_tools::{ToolLoader, load_unchanged, tree};

/// The mappings under `compose` of one `docker_stack` task.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct InlineMappings {
    /// The file name of the playbook, without its directory. The playbook is one of the files of the stack.
    pub playbook: String,
    /// In the order of the playbook.
    pub mappings: Vec<InlineMapping>,
}

/// One mapping under `compose`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct InlineMapping {
    /// Its index among all items of `compose`, which is its position in the merge.
    pub position: usize,
    /// The indexes of the items and entries that lead to it from the root of the playbook. Unlike a byte
    /// offset, they stay valid while values are typed in an editor.
    pub path: Vec<usize>,
}

impl InlineMappings {
    /// Returns the playbook among the `files` of the stack, where it takes the place of its first mapping.
    pub fn find_playbook(&self, files: &[SourceId], sources: &Sources) -> Option<SourceId> {
        let file = *files.get(self.mappings.first()?.position)?;
        let file_name = sources.get(file).name.rsplit(['/', '\\']).next()?;
        (file_name == self.playbook).then_some(file)
    }
}

/// Loads the stack of an Ansible `docker_stack` task, whose `compose` can list both paths and inline mappings.
///
/// The playbook is among `input.files`, but is no stack file. Only those mappings are taken from it, and each is merged
/// like a file, at its position in that list.
pub(super) fn load(loader: &ToolLoader, sources: &mut Sources, input: &Input) -> Stack {
    let Some(inline) = &loader.method.inline else { return load_unchanged(loader, sources, input) };
    let Some(playbook) = inline.find_playbook(input.files, sources) else {
        return load_unchanged(loader, sources, input);
    };

    let files: Vec<_> = input.files.iter().copied().filter(|it| *it != playbook).collect();
    let mut documents = parse_files(sources, &files, input.environment);

    let text = &sources.get(playbook).text;
    let Document { root: playbook_root, mut comments, .. } = yaml::parse(playbook, text);
    let mut given = input.environment.given().clone();
    let unknown = without_marks_of_other_tasks(inline, &playbook_root, &files, sources, input);
    for mapping in &inline.mappings {
        let Some(mut root) = descend(&playbook_root, &mapping.path).cloned() else { continue };
        // Handle the Jinja expressions of the mapping. `given` collects the variables that only the deploy knows.
        render(&mut root, text, &mut given);
        // Keep the comments inside the mapping, which can be ignore comments.
        let range = root.span().range();
        let comments = comments.extract_if(.., |it| range.contains(&it.span.start())).collect();
        let document = Document { root, comments, ..Document::default() };
        documents.insert(mapping.position.min(documents.len()), (playbook, document));
    }

    let environment = input.environment.with(given).with_unknown(unknown);
    let input = Input { environment: &environment, ..*input };
    let mut stack = stack::load_documents(sources, &input, documents, None);
    // The documents differ from the text of the files, so a fix can't derive its edits from them.
    stack.tool.is_rewritten = true;
    stack
}

/// Returns what is unknown about a deploy, without the placeholders that occur only in other tasks of the `playbook`.
///
/// A placeholder is a text that is replaced before the deploy. It concerns this stack only if it is in one of the
/// `inline` mappings under `compose`, or in the stack's other `files`.
fn without_marks_of_other_tasks(
    inline: &InlineMappings,
    playbook: &Node,
    files: &[SourceId],
    sources: &Sources,
    input: &Input,
) -> UnknownDeployInputs {
    let mappings: Vec<_> =
        inline.mappings.iter().filter_map(|it| descend(playbook, &it.path)).collect();
    let mut unknown = UnknownDeployInputs::clone(input.environment.unknown());
    unknown.substitution_markers.retain(|mark| {
        mappings.iter().any(|it| contains_text(it, mark))
            || files.iter().any(|it| sources.get(*it).text.contains(mark))
    });
    // With no placeholder left, the stack is not a template.
    unknown.is_template &= !unknown.substitution_markers.is_empty();
    unknown
}

/// Whether a key or a string in a node contains this `part`.
fn contains_text(node: &Node, part: &str) -> bool {
    match &node.value {
        Value::Map(map) => {
            map.entries.iter().any(|it| it.key.text.contains(part) || contains_text(&it.node, part))
        }
        Value::List(items) => items.iter().any(|it| contains_text(it, part)),
        Value::Text(text) => text.contains(part),
        _ => false,
    }
}

fn descend<'n>(root: &'n Node, path: &[usize]) -> Option<&'n Node> {
    path.iter().try_fold(root, |node, &index| match &node.value {
        Value::List(items) => items.get(index),
        Value::Map(map) => map.entries.get(index).map(|it| &it.node),
        _ => None,
    })
}

/// Returns whether a Jinja expression under this key can yield a list or a mapping.
fn can_be_collection(key: &str, node: &Node) -> bool {
    let is_whole = |text: &str| text.starts_with("{{") && text.ends_with("}}");
    node.as_text().is_some_and(|it| is_whole(it.trim())) && key != "image"
}

/// Imitates what Ansible does to a stack that is written inline in the playbook `source`. Jinja expressions become
/// variables that only the deploy knows, whose names are added to `given`.
fn render(node: &mut Node, source: &str, given: &mut DeployTimeVariables) {
    match &mut node.value {
        Value::Map(map) => {
            // Leave out an entry whose key is unknown, or whose whole value is an expression that may yield a list or a
            // mapping, as in `ports: "{{ ports }}"`.
            map.entries.retain(|entry| {
                !entry.key.text.contains("{{") && !can_be_collection(&entry.key.text, &entry.node)
            });
            map.entries.iter_mut().for_each(|it| render(&mut it.node, source, given));
        }
        Value::List(items) => items.iter_mut().for_each(|it| render(it, source, given)),
        // Between `{% raw %}` and `{% endraw %}`, braces are not Jinja's, as in Swarm's `{{.Task.Slot}}`.
        Value::Text(text) if text.contains("{{") && !text.contains("{% raw") => {
            let text = replace_expressions(text, given);
            tree::set_text(node, text);
        }
        // Ansible reads YAML 1.1, in which these words are booleans unless they are quoted.
        Value::Text(_) => match source.get(node.place.span.range()) {
            Some("yes" | "Yes" | "on") => node.value = Value::Bool(true),
            Some("no" | "No" | "off") => node.value = Value::Bool(false),
            _ => {}
        },
        _ => {}
    }
}

/// Replaces each Jinja expression with a variable, and adds its name to `given`. The name is the first word of the
/// expression, so `{{ tag | default('1') }}` becomes `${tag}`.
fn replace_expressions(text: &str, given: &mut DeployTimeVariables) -> String {
    let mut replaced = String::new();
    let mut rest = text;
    while let Some((before, after)) = rest.split_once("{{")
        && let Some((expression, after)) = after.split_once("}}")
    {
        let mut words = expression.split(|it: char| !it.is_ascii_alphanumeric() && it != '_');
        let name = words.find(|word| word.starts_with(|it: char| it.is_ascii_alphabetic()));
        let name = name.unwrap_or("expression");
        replaced.extend([before, "${", name, "}"]);
        given.names.insert(name.to_owned());
        rest = after;
    }
    replaced + rest
}
