//! The checks that would matter for a stack but could not be made, and how to make them.

use std::collections::{BTreeMap, BTreeSet};

use serde::ser::{Serialize, Serializer};

/// An input that a report lacks. The order is that of the report.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, serde::Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "kebab-case")]
pub(crate) enum Kind {
    /// Whether external networks exist. The names are their keys in the stack file.
    ExternalNetworks,
    /// Whether external secrets exist.
    ExternalSecrets,
    /// Whether external configs exist.
    ExternalConfigs,
    /// Whether tasks find a node. The names are services.
    Placement,
    /// The running state, if the old side of a comparison was never deployed. The names are stacks.
    RunningState,
    /// Whether objects that look new already exist, since Portainer can hide them. The names are
    /// those objects.
    HiddenObjects,
    /// Whether the tool prunes. The names are the services that it would remove.
    PruneSwitch,
    /// Whether the tool pulls images again. The names are the services that it may then restart.
    PullSwitch,
    /// The images whose lookup failed. The names are the images as written, each with the reason.
    ImageLookups,
    /// Whether images exist and fit the nodes. The names are the images as written.
    Images,
    /// The parts of a stack that its deploy adds. The names are the stack files that were read.
    PartialStack,
    /// The values of variables.
    Variables,
    /// The files of configs and secrets, and env files, that only the deploy has.
    Files,
    /// The names that depend on the name of the stack, which is a guess.
    StackName,
    /// The files that resemble stack files but belong to no stack. The names are their paths, each with the reason.
    SkippedFiles,
}

impl Kind {
    /// Returns advice on how to make the check.
    pub(crate) fn remedy(self) -> &'static str {
        match self {
            Self::ExternalNetworks
            | Self::ExternalSecrets
            | Self::ExternalConfigs
            | Self::Placement => "use --live, or run `swarm-plan nodes export -o nodes.yml`",
            Self::RunningState => "use --live",
            Self::HiddenObjects => "use the key of an administrator",
            Self::ImageLookups => "remove the cause, or use --images=false",
            Self::PruneSwitch | Self::PullSwitch => {
                "pass --prune or --resolve-image to see each choice"
            }
            Self::Images => "add --images",
            Self::PartialStack => "list all its files under `[[stacks]]`",
            Self::Files => "run the check where you deploy, with --strict",
            Self::StackName => "add -s NAME, or list the stack under `[[stacks]]`",
            Self::SkippedFiles => "`-v` shows why; pass a file to check it",
            Self::Variables => "add --env-file, or list them under `given`",
        }
    }
}

/// The names of everything that was not checked, by kind.
///
/// Names are recorded as written in the stack file, before interpolation, so they cannot contain
/// the secret value of a variable. Paths are masked.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[cfg_attr(test, schemars(description = "The checks that would matter and could not be made."))]
pub(crate) struct NotChecked(
    #[cfg_attr(test, schemars(with = "Vec<Entry>"))] BTreeMap<Kind, BTreeSet<String>>,
);

/// A check that could not be made, and the things that it would cover.
#[derive(serde::Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
struct Entry<'a> {
    /// New kinds can be added.
    kind: Kind,
    names: &'a BTreeSet<String>,
    /// How to make the check.
    remedy: &'static str,
}

impl NotChecked {
    /// Records names of one kind. Without names, nothing is recorded.
    pub(crate) fn add(&mut self, kind: Kind, names: impl IntoIterator<Item = impl Into<String>>) {
        for name in names {
            self.0.entry(kind).or_default().insert(name.into());
        }
    }

    /// Adds the gaps of another stack.
    pub(crate) fn extend(&mut self, other: &Self) {
        for (kind, names) in &other.0 {
            self.add(*kind, names);
        }
    }

    /// Forgets a kind that does not matter for a report.
    pub(crate) fn remove(&mut self, kind: Kind) {
        self.0.remove(&kind);
    }

    /// The kinds and their names, in the order of the report.
    pub(crate) fn iter(&self) -> impl Iterator<Item = (Kind, &BTreeSet<String>)> {
        self.0.iter().map(|(kind, names)| (*kind, names))
    }
}

impl<'a> FromIterator<&'a Self> for NotChecked {
    fn from_iter<I: IntoIterator<Item = &'a Self>>(stacks: I) -> Self {
        let mut all = Self::default();
        for stack in stacks {
            all.extend(stack);
        }
        all
    }
}

impl Serialize for NotChecked {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let entries = self.iter().map(|(kind, names)| Entry { kind, names, remedy: kind.remedy() });
        serializer.collect_seq(entries)
    }
}
