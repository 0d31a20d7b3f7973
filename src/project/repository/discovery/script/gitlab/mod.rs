//! Builds the jobs of a GitLab pipeline as GitLab does: from its local includes, `extends`, `!reference`
//! and defaults. Hidden jobs never run.
//!
//! `files` merges the included files, after `inputs` has prepared their text. Start with `with_children`, which
//! builds the jobs from that result, and gives them the values from `variables`.

mod files;
mod inputs;
mod variables;

use swarm_plan_core::source::Sources;
use swarm_plan_core::yaml::{Map, Node, Value};

use crate::repository::discovery::base::path;
use crate::repository::discovery::base::script_format::ScriptFile;
use crate::repository::discovery::reading::file_matching::DiscoveryFiles;
use crate::repository::discovery::reading::script_text::read_script;
use crate::repository::discovery::script::budget::ScriptBudget;
use crate::repository::discovery::script::gitlab::files::{PipelineFiles, merge};
use crate::repository::discovery::script::gitlab::variables::{JobVariables, VariableOverrides};

/// The path of a project's pipeline.
pub(in crate::repository::discovery) const PIPELINE: &str = ".gitlab-ci.yml";

/// GitLab's limit for nested `extends` and `!reference`.
const MAX_DEPTH: usize = 11;

/// GitLab's limit for nested child pipelines.
const MAX_CHILD_DEPTH: usize = 2;

/// The top-level keys that are not jobs.
const KEYWORDS: [&str; 11] = [
    "after_script",
    "before_script",
    "cache",
    "default",
    "image",
    "include",
    "services",
    "spec",
    "stages",
    "variables",
    "workflow",
];

/// The jobs of a pipeline, and the files that their spans refer to.
pub(super) struct GitLabPipeline {
    pub(super) sources: Sources,
    pub(super) jobs: Vec<Job>,
}

/// A job that can run.
pub(super) struct Job {
    pub(super) name: String,
    /// The lines of `before_script` and `script`, which share a shell, and those of `after_script`.
    pub(super) scripts: [Vec<Node>; 2],
    /// The name of its environment, which can refer to variables.
    pub(super) environment: Option<String>,
    /// Its variables, for each of its rules and each combination of its matrix.
    pub(super) variants: Vec<JobVariables>,
}

/// Returns whether a file is a pipeline of GitLab.
pub(super) fn is_pipeline(file: &str) -> bool {
    path::name(file).contains("gitlab-ci") || file.starts_with(".gitlab/")
}

/// Returns the paths of the files that `.gitlab-ci.yml` includes, or starts as child pipelines. That file itself is
/// left out.
pub(in crate::repository::discovery) fn included_files(world: &DiscoveryFiles) -> Vec<String> {
    let budget = ScriptBudget::default();
    let Some(files) = main_files(world, &budget) else { return Vec::new() };

    // Child pipelines are found by building all jobs. Skip that work if no job can have a `trigger`.
    let has_children = files.sources.all().any(|(_, file)| file.text.contains("trigger"));
    let sources = if has_children {
        with_children(world, files, Parent::None, &budget)
            .into_iter()
            .map(|it| it.sources)
            .collect()
    } else {
        vec![files.sources]
    };

    sources
        .iter()
        .flat_map(Sources::all)
        .map(|(_, file)| file.name.clone())
        .filter(|it| it != PIPELINE)
        .collect()
}

fn main_files(world: &DiscoveryFiles, budget: &ScriptBudget) -> Option<PipelineFiles> {
    if !world.has_file(PIPELINE) {
        return None;
    }
    let text = read_script(world.tree, PIPELINE)?;
    Some(PipelineFiles::read(world, PIPELINE, &text, budget))
}

/// What starts a pipeline.
#[derive(Clone, Copy)]
enum Parent<'a> {
    None,
    /// The project's pipeline may, in a way that is not followed.
    Possible(&'a Map),
    /// A job with a `trigger` does. `depth` is 1 for a child, and 2 for its child.
    Job {
        job: &'a Job,
        forwards: bool,
        depth: usize,
    },
}

/// Builds the pipeline that starts in `script`, and its child pipelines.
pub(super) fn build(
    world: &DiscoveryFiles,
    script: &ScriptFile,
    budget: &ScriptBudget,
) -> Vec<GitLabPipeline> {
    let files = PipelineFiles::read(world, &script.path, &script.text, budget);
    let main = if script.path == PIPELINE { None } else { main_files(world, budget) };
    let parent = main.as_ref().map_or(Parent::None, |it| Parent::Possible(&it.root));
    with_children(world, files, parent, budget)
}

/// Builds the jobs of the GitLab pipeline in `files`. Returns that pipeline, followed by the child pipelines that its
/// jobs start with `trigger: include:`.
///
/// `parent` says what starts this pipeline. That matters because a triggering job passes its variables down, and they
/// can select the stack to deploy.
fn with_children(
    world: &DiscoveryFiles,
    files: PipelineFiles,
    parent: Parent,
    budget: &ScriptBudget,
) -> Vec<GitLabPipeline> {
    let mut builder = Builder { files: &files, budget, is_incomplete: false };
    let definitions = builder.definitions();

    // These variables can get their values from outside a job, so its own values for them are not certain.
    let mut overrides = VariableOverrides::of(&files, definitions.iter().map(|it| &it.keys));
    // A pipeline in another file than `.gitlab-ci.yml` may be triggered from there in a way that we did not follow, and
    // then gets the variables of that `root`.
    if let Parent::Possible(root) = parent {
        overrides.add_parent(root);
    }
    let globals = files.root.get("variables").map_or_default(|it| builder.resolved(it, 0));
    let mut jobs: Vec<Job> =
        definitions.iter().map(|it| it.job(&globals, &overrides, budget)).collect();

    let depth = if let Parent::Job { depth, .. } = parent { depth } else { 0 };
    let mut pipelines = Vec::new();
    for (job, definition) in jobs.iter_mut().zip(&definitions) {
        if let Parent::Job { job: trigger, .. } = parent {
            job.name = format!("{} > {}", trigger.name, job.name);
        }
        if depth < MAX_CHILD_DEPTH
            && let Some(trigger) = definition.keys.get("trigger")
        {
            pipelines.extend(triggered(world, job, trigger, depth + 1, budget));
        }
        // Add the variables of the triggering job only now, because GitLab by default does not forward them a second
        // time, to this job's own children.
        if let Parent::Job { job: trigger, forwards: true, .. } = parent {
            job.variants = variables::below(&job.variants, &trigger.variants, budget);
        }
    }

    pipelines.insert(0, GitLabPipeline { sources: files.sources, jobs });
    pipelines
}

/// Returns the child pipelines that the `trigger` of a job starts.
fn triggered(
    world: &DiscoveryFiles,
    job: &Job,
    trigger: &Node,
    depth: usize,
    budget: &ScriptBudget,
) -> Vec<GitLabPipeline> {
    let Some(includes) = trigger.get("include") else { return Vec::new() };
    let forwards = trigger.get("forward").and_then(|it| it.get("yaml_variables")?.as_bool());
    let parent = Parent::Job { job, forwards: forwards.unwrap_or(true), depth };
    with_children(world, PipelineFiles::of_child(world, includes, budget), parent, budget)
}

/// The keys of a job, with all that it inherits.
struct Definition<'a> {
    name: &'a str,
    keys: Map,
    /// Whether it uses a part that is not in the repository.
    is_incomplete: bool,
}

impl Definition<'_> {
    fn job(&self, globals: &Node, overrides: &VariableOverrides, budget: &ScriptBudget) -> Job {
        let keys = &self.keys;
        let environment = keys.get("environment").map(|it| it.get("name").unwrap_or(it));
        Job {
            name: self.name.to_owned(),
            scripts: [lines(keys, &["before_script", "script"]), lines(keys, &["after_script"])],
            environment: environment.and_then(Node::as_text).map(str::to_owned),
            variants: variables::of_job(keys, globals, overrides, self.is_incomplete, budget),
        }
    }
}

struct Builder<'a> {
    files: &'a PipelineFiles,
    budget: &'a ScriptBudget,
    /// Whether the last job uses a part that is not in the repository.
    is_incomplete: bool,
}

impl<'a> Builder<'a> {
    /// Returns the jobs that can run.
    fn definitions(&mut self) -> Vec<Definition<'a>> {
        let mut definitions = Vec::new();
        for name in self.files.root.entries.iter().map(|it| it.key.text.as_str()) {
            if !name.starts_with('.') && !KEYWORDS.contains(&name) {
                let keys = self.job(name);
                definitions.push(Definition { name, keys, is_incomplete: self.is_incomplete });
            }
        }
        definitions
    }

    /// Returns the keys of the GitLab job `name`, with those that it gets from `extends` and `!reference`, and its
    /// default scripts. Afterward, `self.is_incomplete` says whether one of these parts could not be read.
    fn job(&mut self, name: &str) -> Map {
        self.is_incomplete = false;
        let extended = self.extended(name, 0);
        let Value::Map(mut job) = self.resolved(&extended, 0).value else { return Map::default() };

        let root = &self.files.root;
        // Of the keys of `default`, only these scripts are read. GitLab also accepts them at the top level.
        for key in ["before_script", "after_script"] {
            let default = root.get("default").and_then(|it| it.as_map()?.entry(key));
            // The default applies unless the job has this key itself, or opts out, as with `inherit: {default: false}`.
            let is_wanted = job.get(key).is_none() && inherits(&job, "default", key);
            if is_wanted && let Some(entry) = default.or_else(|| root.entry(key)) {
                let mut entry = entry.clone();
                entry.node = self.resolved(&entry.node, 0);
                job.entries.push(entry);
            }
        }
        job
    }

    /// Returns the top-level entry `name` of a GitLab pipeline, merged with the entries that its `extends` lists. Later
    /// ones override earlier ones, and its own keys win. `depth` counts the `extends` and `!reference` that led here.
    fn extended(&mut self, name: &str, depth: usize) -> Node {
        let own = self.files.root.get(name);
        // The entry can be in a remote include, which we lack. The depth limit ends cycles.
        let Some(own) = own.filter(|it| depth < MAX_DEPTH && self.budget.spend(size(it))) else {
            self.is_incomplete = true;
            return Node::default();
        };

        let mut node = Node::default();
        for parent in one_or_more(own.get("extends")).iter().filter_map(Node::as_text) {
            let parent = self.extended(parent, depth + 1);
            // A parent that could not be read is null, and merging it would erase the earlier ones.
            if !parent.is_null() {
                merge(&mut node, parent);
            }
        }
        merge(&mut node, own.clone());
        node
    }

    /// Returns a copy of `node` in which each of GitLab's `!reference` tags, such as `!reference [.setup, script]`, is
    /// replaced with the value that it names. `depth` counts the references that led here, which ends cycles.
    fn resolved(&mut self, node: &Node, depth: usize) -> Node {
        let value = match &node.value {
            Value::List(keys) if self.files.is_reference(node) => {
                // The first key names a top-level entry, and the others lead into it.
                let mut keys = keys.iter().filter_map(Node::as_text);
                let start = self.extended(keys.next().unwrap_or_default(), depth);
                let found = keys.try_fold(&start, |node, key| node.get(key));
                // The value can be in a remote include, which we lack.
                self.is_incomplete |= found.is_none();
                return found.map_or_default(|it| self.resolved(it, depth + 1));
            }
            Value::List(items) => {
                Value::List(items.iter().map(|it| self.resolved(it, depth)).collect())
            }
            Value::Map(map) => {
                let mut map = map.clone();
                for entry in &mut map.entries {
                    entry.node = self.resolved(&entry.node, depth);
                }
                Value::Map(map)
            }
            other => other.clone(),
        };
        Node::new(value, node.place)
    }
}

/// Returns whether a job inherits `name` from a `section`, which is `default` or `variables`.
fn inherits(job: &Map, section: &str, name: &str) -> bool {
    match job.get("inherit").and_then(|it| it.get(section)).map(|it| &it.value) {
        Some(Value::Bool(flag)) => *flag,
        Some(Value::List(names)) => names.iter().any(|it| it.as_text() == Some(name)),
        _ => true,
    }
}

/// Returns the items of a list, or a single value as the only item.
fn one_or_more(node: Option<&Node>) -> &[Node] {
    node.map_or(&[], |it| it.as_list().unwrap_or(std::slice::from_ref(it)))
}

/// Returns the items of a list, with those of nested lists in their place.
fn flattened(node: Option<&Node>) -> Vec<&Node> {
    let items = one_or_more(node).iter();
    items
        .flat_map(|it| if it.as_list().is_some() { flattened(Some(it)) } else { vec![it] })
        .collect()
}

/// Returns the commands under some keys of a job.
fn lines(job: &Map, keys: &[&str]) -> Vec<Node> {
    keys.iter().flat_map(|it| flattened(job.get(it))).cloned().collect()
}

/// Returns the approximate number of bytes of a tree.
fn size(node: &Node) -> usize {
    64 + match &node.value {
        Value::Text(text) => text.len(),
        Value::List(items) => items.iter().map(size).sum(),
        Value::Map(map) => map.entries.iter().map(|it| 64 + size(&it.node)).sum(),
        _ => 0,
    }
}
