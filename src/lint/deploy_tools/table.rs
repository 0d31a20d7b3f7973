//! The behavior of each deploy tool. Each row names the version from whose source it was read.

use swarm_plan_core::source::Sources;
use swarm_plan_core::stack::{Input, Stack};

use crate::deploy_tools::names::{self, ObjectNaming};
use crate::deploy_tools::{
    DeployFlags, ResolveImage, ToolLoader, ansible, compose, doco_cd, dokploy, load_unchanged,
    template,
};

/// How a tool differs from `docker stack deploy`.
#[derive(Debug)]
pub(super) struct Behavior {
    /// The value of `deployed-with`.
    name: &'static str,
    /// The flags that the tool passes unless it is configured otherwise.
    pub(super) flags: DeployFlags,
    /// Whether the tool has variables outside the repository, such as those of its UI.
    pub(super) has_own_variables: bool,
    /// Whether switches in its UI decide for each update if it prunes and resolves images.
    pub(super) has_switches: bool,
    /// Whether it resolves relative paths in its own container, so that not even its node has them.
    pub(super) has_own_paths: bool,
    /// Whether Docker may accept a date without quotes, because the tool adds them, or has a client of an unknown version.
    pub(super) may_accept_dates: bool,
    /// The name of an env file that the tool writes next to the stack file.
    pub(super) generated_env_file: Option<&'static str>,
    /// Names a config or secret after its content.
    pub(super) object_name: Option<ObjectNaming>,
    /// Returns whether the tool adds a label, given the names of the label and of the stack.
    pub(super) adds_label: fn(&str, &str) -> bool,
    /// Returns whether the tool attaches services to a network, given the names of the network and of the stack.
    pub(super) adds_network: fn(&str, &str) -> bool,
    /// Loads the stack with the changes that the tool makes to its files.
    pub(super) load: fn(&ToolLoader, &mut Sources, &Input) -> Stack,
}

const PLAIN: Behavior = Behavior {
    name: "docker",
    flags: DeployFlags { prune: None, resolve_image: None, with_registry_auth: None },
    has_own_variables: false,
    has_switches: false,
    has_own_paths: false,
    may_accept_dates: true,
    generated_env_file: None,
    object_name: None,
    adds_label: |_, _| false,
    adds_network: |_, _| false,
    load: load_unchanged,
};

/// The flags of a tool that is known to keep Docker's defaults.
const DEFAULT_FLAGS: DeployFlags = DeployFlags {
    prune: Some(false),
    resolve_image: Some(ResolveImage::Always),
    with_registry_auth: Some(false),
};

/// Defines [`Tool`] with one variant for each row.
macro_rules! tools {
    ($($(#[$doc:meta])* $tool:ident => $behavior:expr,)*) => {
        /// A program that deploys stacks.
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum Tool {
            $($(#[$doc])* $tool,)*
        }

        impl Tool {
            /// All tools, in the order of the table.
            pub const ALL: &[Self] = &[$(Self::$tool,)*];

            pub(super) fn behavior(self) -> &'static Behavior {
                match self {
                    $(Self::$tool => &const { $behavior },)*
                }
            }
        }
    };
}

tools! {
    /// `docker stack deploy` of the Docker CLI 28.2.2.
    Docker => Behavior { may_accept_dates: false, ..PLAIN },
    /// `docker compose config | docker stack deploy`, with Compose 5.5.1.
    ComposeConfig => Behavior { name: "compose-config", load: compose::load, ..PLAIN },
    /// Portainer 2.23.0. Pruning and resolving depend on how an update is started. It writes `stack.env`
    /// only for Compose, so a Swarm stack cannot use that file.
    Portainer => Behavior {
        name: "portainer",
        flags: DeployFlags { with_registry_auth: Some(true), ..PLAIN.flags },
        has_own_variables: true,
        has_switches: true,
        has_own_paths: true,
        ..PLAIN
    },
    /// Dokploy 0.30.2. It rewrites the file as YAML 1.2, which turns `mode: 0400` into a decimal number.
    Dokploy => Behavior {
        name: "dokploy",
        flags: DeployFlags { prune: Some(true), with_registry_auth: Some(true), ..DEFAULT_FLAGS },
        has_own_variables: true,
        generated_env_file: Some(".env"),
        adds_label: dokploy::adds_label,
        adds_network: dokploy::adds_network,
        load: dokploy::load,
        ..PLAIN
    },
    /// Komodo 2.3.2. It sends credentials only if the stack has a registry account.
    Komodo => Behavior {
        name: "komodo",
        flags: DeployFlags { with_registry_auth: None, ..DEFAULT_FLAGS },
        has_own_variables: true,
        generated_env_file: Some(".env"),
        ..PLAIN
    },
    /// swarm-cd 1.10.0. Its variables are those of its own process.
    SwarmCd => Behavior {
        name: "swarm-cd",
        flags: DeployFlags { with_registry_auth: Some(true), ..DEFAULT_FLAGS },
        has_own_variables: true,
        has_own_paths: true,
        object_name: Some(names::swarm_cd),
        load: template::load,
        ..PLAIN
    },
    /// doco-cd 0.147.0.
    DocoCd => Behavior {
        name: "doco-cd",
        flags: DeployFlags { prune: Some(true), with_registry_auth: Some(true), ..DEFAULT_FLAGS },
        object_name: Some(names::doco_cd),
        adds_label: |label, _| label.starts_with("cd.doco."),
        load: doco_cd::load,
        ..PLAIN
    },
    /// The module `docker_stack` of community.docker 5.2.2.
    Ansible => Behavior {
        name: "ansible",
        flags: DEFAULT_FLAGS,
        may_accept_dates: false,
        load: ansible::load,
        ..PLAIN
    },
}

impl Tool {
    /// Whether the flags that the repository does not give can differ from one update to the next.
    pub fn has_switches(self) -> bool {
        self.behavior().has_switches
    }

    /// Returns the name that `deployed-with` and JSON use.
    pub fn name(self) -> &'static str {
        self.behavior().name
    }

    /// Returns the tool with this name.
    pub fn from_name(name: &str) -> Option<Self> {
        Self::ALL.iter().copied().find(|it| it.name() == name)
    }
}
