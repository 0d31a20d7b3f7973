//! Classifies rules by topic and by the preset that enables them.

use clap::ValueEnum;

/// A set of rules that are enabled together. Each preset includes the ones before it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, ValueEnum)]
pub enum Preset {
    /// Problems that matter in every stack
    #[default]
    Default,
    /// Also best practices that many stacks do not follow
    Pedantic,
    /// Also style rules and less certain heuristics
    All,
}

impl Preset {
    /// All presets, smallest first.
    pub const ALL: [Self; 3] = [Self::Default, Self::Pedantic, Self::All];

    /// Returns `default`, `pedantic` or `all`.
    pub fn word(self) -> &'static str {
        match self {
            Self::Default => "default",
            Self::Pedantic => "pedantic",
            Self::All => "all",
        }
    }

    /// Parses the name of a preset.
    pub fn parse(word: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|it| it.word() == word)
    }
}

/// The topic of a rule.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Group {
    /// Problems with the YAML itself, as Docker's parser reads it.
    Yaml,
    /// Docker refuses the file, or drops or changes a part of it.
    Compose,
    /// Variables and their interpolation.
    Variables,
    /// References to undefined objects, and definitions that are unused.
    References,
    /// Specs that the swarm manager refuses.
    Swarm,
    /// Secrets in plain text.
    Secrets,
    /// Networks, ports and connections between services.
    Network,
    /// Volumes, mounts and the risk of losing data.
    Storage,
    /// Updates, health and restarts.
    Rollout,
    /// Memory, CPUs and logs.
    Resources,
    /// Image references and tags.
    Image,
    /// Privileges that an attacker could use from a compromised container.
    Security,
    /// The inventory of nodes.
    Inventory,
    /// Placement of tasks on the nodes of the inventory.
    Placement,
    /// Comments that silence rules.
    Suppressions,
    /// Team conventions and readability.
    Style,
}

impl Group {
    /// Returns the group's name as it appears in listings.
    pub fn word(self) -> &'static str {
        match self {
            Self::Yaml => "yaml",
            Self::Compose => "compose",
            Self::Variables => "variables",
            Self::References => "references",
            Self::Swarm => "swarm",
            Self::Secrets => "secrets",
            Self::Network => "network",
            Self::Storage => "storage",
            Self::Rollout => "rollout",
            Self::Resources => "resources",
            Self::Image => "image",
            Self::Security => "security",
            Self::Inventory => "inventory",
            Self::Placement => "placement",
            Self::Suppressions => "suppressions",
            Self::Style => "style",
        }
    }
}
