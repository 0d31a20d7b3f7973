//! The facts about a stack that many rules, or the rules of other stacks, need besides its files.

use std::collections::BTreeMap;
use std::sync::{Arc, OnceLock};

use indexmap::IndexSet;

use crate::image::build::Builds;
use crate::limit::ExceededLimits;
use crate::private::PrivateText;
use crate::shell::deploy::CommandRefusal;
use crate::source::Span;
use crate::stack::config_facts::ConfigFacts;
use crate::stack::derived::DerivedCache;
use crate::stack::exposure::script_readers::ScriptReader;
use crate::stack::neighborhood::Neighborhood;
use crate::stack::nodes::SwarmNodes;
use crate::stack::running_text::RunningTexts;
use crate::value::inventory_facts::InventoryFacts;
use crate::value::release::Version;

/// What is known about a stack's deploy, swarm and repository. Preparing the deploy fills it in.
///
/// For example, `stack.yml` doesn't say that it is deployed as `shop`, that the swarm has three nodes, or
/// what the mounted `nginx.conf` contains.
///
/// A fact that only one rule needs gets no field here. That rule reads the file, or asks its `Surroundings`.
#[derive(Clone, Debug, Default)]
pub struct StackContext {
    /// The name under which the stack is deployed.
    pub stack_name: String,
    /// The facts about each config whose file could be read, by its path.
    pub configs: BTreeMap<String, ConfigFacts>,
    pub config_texts: ConfigTexts,
    /// `None` unless the deploy was prepared deeply enough to look for secrets.
    pub secret_search: Option<SecretSearch>,
    /// The contents of the other single text files that services mount, by their absolute paths.
    pub mounted_texts: BTreeMap<String, String>,
    /// Whether the repository deploys the stack, and no change to it is being judged. Its author then has
    /// seen it run.
    pub is_established: bool,
    /// The name of a running stack with the same services, if the name of this one is a guess.
    pub running_twin: Option<String>,
    pub nodes: SwarmNodes,
    /// The facts that come with the nodes, such as the directories that all of them mount.
    pub inventory: InventoryFacts,
    /// The images that scripts of the repository build.
    pub builds: Builds,
    /// The version of Docker that the user asks about, or else the newest one on the nodes.
    pub engine: Option<Version>,
    /// The other stacks of the swarm. If it is not set, it follows from `Stack::neighbors`.
    pub neighborhood: OnceLock<Neighborhood>,
    /// The limits that the analysis of the stack has exceeded so far.
    pub exceeded_limits: ExceededLimits,
    /// The proxies of the stack with their files, and its routing table.
    pub routing: DerivedCache,
    /// The variables that helps offer in place of the exposed secrets.
    pub secret_variables: DerivedCache,
    /// The mounted files that configs can replace, indexed for the fix that does so.
    pub mounted_files: DerivedCache,
    /// The commands that are meant to deploy the stack, but that Docker refuses.
    pub refused_commands: Vec<(Span, CommandRefusal)>,
}

/// The configuration files that can name hosts, such as `nginx.conf`.
#[derive(Clone, Debug, Default)]
pub struct ConfigTexts {
    /// Their contents, by their absolute paths.
    pub contents: BTreeMap<String, String>,
    /// The absolute paths of those that exist, but cannot be read.
    pub unread: Vec<String>,
    /// The absolute paths of those that start with a byte order mark.
    pub marked: Vec<String>,
    /// The paths in containers of those that options name.
    pub targets: Vec<String>,
}

/// What the search for secrets has found besides the secrets themselves.
#[derive(Clone, Debug, Default)]
pub struct SecretSearch {
    /// The paths of the files with exposed secrets, and of empty secret files, that no commit can get: Git ignores them,
    /// or they are outside the repository.
    pub outside_git: IndexSet<String>,
    /// The absolute paths of the mounted files that a config can replace, each with the `mode` that it then needs.
    pub possible_configs: BTreeMap<String, Option<u32>>,
    /// The lines of the deploy's scripts that read a password of an env file, by the span of that password.
    pub script_readers: BTreeMap<Span, Vec<ScriptReader>>,
    /// The first marker of an unfinished merge in each input that has one.
    pub conflicts: Vec<Span>,
    /// The strings in which a real swarm differs from the files.
    pub running_texts: RunningTexts,
    /// What a report may show of a real swarm, and of the values that Git doesn't have. `None` if the stack has neither.
    pub private_text: Option<Arc<PrivateText>>,
}

impl StackContext {
    /// Whether the search for secrets has found that no commit can get the file with this path.
    pub fn is_outside_git(&self, path: &str) -> bool {
        self.secret_search.as_ref().is_some_and(|it| it.outside_git.contains(path))
    }

    /// What a report may show of a real swarm, and of the values that Git doesn't have. `None` if the stack has neither.
    pub fn private_text(&self) -> Option<&Arc<PrivateText>> {
        self.secret_search.as_ref()?.private_text.as_ref()
    }
}
