//! The extension point for deploy tools that change a stack before Docker reads it.

use std::fmt::Debug;
use std::panic::{RefUnwindSafe, UnwindSafe};

use crate::source::{Sources, Span};
use crate::stack::{Input, Stack};

/// Loads a stack as a deploy tool passes it to Docker.
///
/// [`load`](crate::stack::load) delegates to the loader of its environment, which in turn calls
/// [`load_documents`](crate::stack::load_documents).
pub trait StackLoader: Debug + Send + Sync + UnwindSafe + RefUnwindSafe {
    /// Returns the stack with the changes of the tool applied.
    fn load(&self, sources: &mut Sources, input: &Input) -> Stack;
}

/// The effects of a deploy tool on a loaded stack.
#[derive(Clone, Debug, Default)]
pub struct ToolEffects {
    /// Whether the documents differ from the files, so that edits to the files cannot be derived from them.
    pub is_rewritten: bool,
    /// Whether the output of `docker stack config` is deployed, so that variables are replaced twice.
    pub interpolates_twice: bool,
    /// Whether Docker gets its first file as `<(…)`, so that relative paths start in `/dev/fd`.
    pub reads_descriptor: bool,
    /// Whether Compose merged the files instead of Docker.
    pub is_merged: bool,
    /// Whether the tool can attach services to networks that the files do not name.
    pub adds_networks: bool,
    /// Whether the tool sends `security_opt` to the manager, which Docker does not.
    pub applies_security_options: bool,
    /// The name of the tool, if it adds `traefik.swarm.network` to a service whose domain it manages.
    pub adding_swarm_label: Option<&'static str>,
    /// The name of the tool, if it resolves relative paths in its own container.
    pub resolving_container: Option<&'static str>,
    /// The values that Compose prints in a form that Docker refuses, and that no filter is known to repair.
    pub compose_output: Vec<ComposeOutput>,
    /// The script and the one-based line of a `docker stack rm` that the deploy follows without a pause.
    pub removed_just_before: Option<(String, usize)>,
    /// Whether the deploy has `--detach=false`.
    pub waits_for_tasks: bool,
    /// The variables that the deploy sets without passing them to Docker.
    pub lost_variables: Vec<LostVariable>,
    /// Whether Compose runs the same files.
    pub compose_use: ComposeUse,
    /// The lines of the deploy's env files whose values do not arrive as they are meant.
    pub misread_lines: Vec<MisreadLine>,
    /// The values in those files that may be secrets.
    pub hidden: Vec<Span>,
}

/// A value that `docker compose config` prints in a form that `docker stack deploy` refuses.
#[derive(Clone, Debug)]
pub struct ComposeOutput {
    /// The form that Compose prints.
    pub form: ComposeForm,
    /// The location of the value in the input of Compose.
    pub span: Span,
    /// Whether the form reaches Docker.
    pub likelihood: Likelihood,
}

/// The forms in the output of Compose that Docker refuses.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ComposeForm {
    /// The top-level `name`.
    Name,
    /// `published` as a string.
    Published,
    /// A range of published ports for one target port.
    PublishedRange,
    /// The address of a port as `host_ip`.
    HostIp,
    /// `depends_on` as a mapping. Compose also derives it from `links`.
    DependsOn,
    /// `cpus` as a number.
    Cpus,
    /// The `mode` of a secret or config as a string.
    Mode,
    /// The `size` of a tmpfs mount as a string.
    TmpfsSize,
    /// The `profiles` of a service that is active.
    Profiles,
    /// The entries of `devices` as mappings.
    Devices,
}

/// How sure it is that a form reaches Docker unchanged.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Likelihood {
    /// Every program between Compose and Docker is understood.
    Certain,
    /// The output is saved in a file first, which a command that we did not see could edit.
    Likely,
    /// The version of Compose or the effect of a filter is unknown.
    Unknown,
}

/// A variable that a deploy command does not see, usually although its script sets it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LostVariable {
    /// The name of the variable.
    pub name: String,
    /// The script with the deploy command, relative to the root of the repository.
    pub path: String,
    /// The one-based line of that command.
    pub line: usize,
    /// Why the command does not see the variable.
    pub cause: VariableLoss,
}

/// The reason why a variable does not reach Docker.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum VariableLoss {
    /// The shell assigns or sources it without `export`.
    NotExported,
    /// The env files of this deploy lack it, and the one at the path, of another deploy, has it.
    Forgotten,
    /// Another command for the same stack loads an env file, and the one at the path does not.
    NotLoaded {
        /// The file and the line of that other command, such as `deploy.sh:7`.
        other_command: String,
        /// The env file, if it is in the repository, and so certainly sets the variable.
        env_file: Option<String>,
    },
    /// `sudo` starts Docker with a new environment.
    Sudo,
    /// Only `sudo -E` passes it on, and sudo-rs ignores that option.
    SudoRs,
    /// The job of the deploy writes it to `.env`, and nothing loads that file.
    OnlyInWrittenDotenv,
    /// Only jobs on GitHub's own machines deploy the stack, and none of their steps sets it.
    NeverSet {
        /// A variable with a similar name that the job sets, and that nothing uses.
        similar: Option<String>,
    },
}

/// Whether `docker compose` also runs the files of a stack, and so needs the keys that Swarm ignores.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum ComposeUse {
    /// Nothing suggests it.
    #[default]
    No,
    /// No command deploys the files, and their names do not say that they are for a swarm.
    Possible,
    /// A command in the repository starts one of the files.
    Known,
}

/// A line of an env file whose value does not reach Docker as it is meant.
#[derive(Clone, Debug)]
pub struct MisreadLine {
    /// The name of the variable.
    pub name: String,
    /// The location of the name.
    pub span: Span,
    /// What happens to the value.
    pub cause: Misreading,
    /// Whether other variables of the file are wrong or lost because of it.
    pub affects_others: bool,
    /// The replacements that repair the line, if they are known.
    pub edits: Vec<(Span, String)>,
}

/// The ways in which a deploy misreads `NAME=value`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Misreading {
    /// A shell ends the value at a space.
    Space,
    /// A shell sees no assignment, or an empty one.
    SpaceAtEquals,
    /// A shell ends the value at this character, such as `&`.
    Operator(char),
    /// A shell cannot parse the line, for example because a quote is open.
    Syntax,
    /// A shell expands a `$` that belongs to the value.
    Dollar,
    /// A shell removes quotes that belong to the value, as in JSON.
    QuotesRemoved,
    /// The file is split into words, whatever its quotes.
    Split,
    /// The quotes become a part of the value.
    QuotesKept,
    /// A reference to another variable stays as it is.
    NotExpanded,
    /// A shell takes a line that starts with a byte order mark for a command.
    ByteOrderMark,
}
