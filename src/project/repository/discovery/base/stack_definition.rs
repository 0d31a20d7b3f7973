//! The results of discovery: the stacks that a repository deploys, and the files that were skipped.

use swarm_plan_core::stack::environment::DeployTimeVariables;

use crate::repository::discovery::base::script_format::{ScriptFormat, detect_script_format};

/// The result of searching a tree for stacks. All paths are relative to its root and use `/`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Found {
    /// The stacks, sorted by their files. Two of them differ in their name, files, env files, variables or
    /// target.
    pub deployments: Vec<StackDefinition>,
    /// The files that resemble stack files but belong to no deployment, sorted by path.
    pub left_out: Vec<ExcludedStackFile>,
}

/// A stack and the inputs that it is deployed with.
///
/// For `docker stack deploy -c base.yml -c prod.yml shop` in `deploy.sh`, it has the name `shop`, the two paths,
/// and that line of the script as its origin.
///
/// This is a result of discovery, and holds only names and paths. Unlike the input of the rules, it has neither the
/// contents of the files nor a loaded stack.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct StackDefinition {
    /// The stack name, or `None` if it is not specified or is known only at deploy time.
    pub name: Option<String>,
    /// The stack files, in merge order.
    pub files: Vec<String>,
    /// The env files that the deploy loads into its environment. Files that do not exist are
    /// omitted.
    pub env_files: Vec<String>,
    /// The variables whose values are known only at deploy time.
    pub given: DeployTimeVariables,
    /// The files that the deploy creates, decrypts or downloads before it uses them, such as the
    /// file of a config.
    pub made: Vec<String>,
    pub from: Origin,
}

/// The evidence that a stack is deployed.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum Origin {
    /// No deploy was found. The stack was guessed from the file's name and contents.
    #[default]
    Look,
    /// A deploy command, or an entry in a deploy tool's configuration. `line` is one-based.
    Deployed { path: String, line: usize },
    /// An entry in the settings file. `line` is one-based.
    Settings { path: String, line: usize },
}

/// A file that has services or is named like a stack file, but is not checked as part of any stack.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ExcludedStackFile {
    pub path: String,
    pub reason: Reason,
}

/// The reason why a file is not treated as a stack or cannot be checked.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Reason {
    /// The file is for local use: Compose starts it, its name suggests so, or it builds images
    /// without naming them.
    Development,
    /// The file is named like a stack file but has no `services`.
    NoServices,
    /// The file uses too few Swarm features, and nothing deploys it.
    NoSign,
    /// The file is among samples, tests, archives or vendored code.
    Sample,
    /// The file is a template that must be rendered first.
    Template,
    /// The file extends another file, but its base is unknown.
    Override,
    /// The file is deployed together with the named file, which exists only at deploy time.
    MadeBase(String),
    /// The settings exclude the file.
    Excluded,
    /// The file is not valid YAML, or a deploy tool's file has a mistake.
    Unreadable,
}

/// Returns whether Docker accepts `name` as a stack name.
pub(crate) fn is_stack_name(name: &str) -> bool {
    name.starts_with(|it: char| it.is_ascii_alphanumeric())
        && name.bytes().all(|it| it.is_ascii_alphanumeric() || matches!(it, b'_' | b'-' | b'.'))
}

/// Returns the path of the script or configuration that deploys a stack. Documents do not count,
/// because their commands are only examples.
pub fn deployed_by(origin: &Origin) -> Option<&str> {
    match origin {
        Origin::Deployed { path, .. }
            if detect_script_format(path) == Some(ScriptFormat::Document) =>
        {
            None
        }
        Origin::Deployed { path, .. } | Origin::Settings { path, .. } => Some(path),
        Origin::Look => None,
    }
}
