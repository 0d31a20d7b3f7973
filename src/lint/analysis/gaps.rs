//! The checks that would matter for a stack but could not be made, and how to make them.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use serde::ser::{Serialize, Serializer};
use swarm_plan_core::limit::Limit;

/// An input that a report lacks. The order is that of the JSON output.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, serde::Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum GapKind {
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
    /// The published ports that depend on unknown values. The names are those values.
    Ports,
    /// The findings that are only info because the nodes are assumed. Each has the assumption as its reason.
    AssumedNodes,
    /// The stacks that Docker refuses, which a list of ports lacks.
    RefusedStacks,
    /// The calls in the configuration of a proxy or of Prometheus that has a mistake, or a variable in a host.
    /// The names are paths, each with the first such line.
    ConfigCalls,
    /// The effect of a changed file that a service mounts, or that the deploy loads in an unknown way.
    ChangedFiles,
    /// The parts of scripts, env files and mounts that a reader gave up. The names are places, each with the reason.
    UnreadParts,
    /// The files that a changed stack needs, and that Git neither tracks nor ignores.
    UntrackedFiles,
    /// The stack files that a change removes, each with the place that still deploys it.
    RemovedFiles,
    /// The files, variables and commands that a deploy needs, and that it lacks after a change.
    LostInputs,
    /// The changes in a release of Docker that is newer than the tables. The names are its versions.
    NewerEngine,
    /// Whether values from outside Git were the same in the last deploy. The names are variables or placeholders.
    EarlierValues,
    /// Whether the firewalls let the required ports through. The name is the inventory, or the rule if there is none.
    RequiredPorts,
    /// Whether reservations fit on the nodes whose size the inventory omits. The names are those nodes.
    NodeSizes,
    /// Constraints on labels and platforms, which the table of `docker node ls` omits. The names are their keys.
    NodeLabels,
    /// The variables under `given` that are not set, although strict mode says that this is the machine that deploys.
    UnsetGiven,
    /// The effect of changing variables whose old values a snapshot has only as hashes. The names are those variables.
    HashedValues,
    /// Which commit runs, if the clone or Git is the obstacle. The names are stacks, each with the reason and its cure.
    RunningCommit,
    /// Whether an inventory is right for each of the swarms that it is used for. The name is its path.
    SharedInventory,
}

impl GapKind {
    /// Returns the advice that a report prints for this kind of entry under "Not checked", which lists what could not
    /// be verified. It usually names the option or the file that would make the check possible.
    pub fn remedy(self) -> &'static str {
        match self {
            Self::ExternalNetworks => {
                "use --live to check that it exists, or list it under `networks` in nodes.yml"
            }
            Self::ExternalSecrets => {
                "use --live to check that it exists, or list it under `secrets` in nodes.yml"
            }
            Self::ExternalConfigs => {
                "use --live to check that it exists, or list it under `configs` in nodes.yml"
            }
            Self::Placement | Self::RunningState | Self::EarlierValues => {
                "use --live to check against your swarm"
            }
            Self::HiddenObjects => "use an administrator's API key",
            Self::ImageLookups => "remove the cause, or use --images=false",
            Self::PruneSwitch => "add --prune or --prune=false",
            Self::PullSwitch => "add --resolve-image",
            Self::Images => "use --images to query their registries",
            Self::PartialStack => {
                "if you deploy several files, run `swarm-plan add -c FILE -c FILE NAME`"
            }
            Self::Files => {
                "assumed to exist at deploy time; use --strict to report missing files as errors"
            }
            Self::StackName => "use -s NAME to set the real name",
            Self::SkippedFiles => "if you deploy this file, pass it as an argument",
            Self::Variables => "use --env-file to supply values",
            Self::AssumedNodes => "list your nodes in nodes.yml",
            Self::RefusedStacks => "see `swarm-plan check`",
            Self::ConfigCalls => "check the host or the syntax there",
            Self::ChangedFiles => "check by hand which services need it",
            Self::UnreadParts => "check it by hand",
            Self::UntrackedFiles => "add it with `git add`, or ignore it",
            Self::LostInputs => "restore it, unless this is intended",
            Self::RemovedFiles => "change or remove that command",
            Self::NodeSizes => "add `cpus` and `memory` to the inventory",
            Self::NodeLabels => "not in `docker node ls`; use `swarm-plan nodes export`",
            Self::UnsetGiven => "listed under `given`, but not set here",
            Self::HashedValues => "the snapshot has only hashes of the old values; use --live",
            Self::RunningCommit => "give the job a clone with the whole history",
            Self::SharedInventory => "give each environment its own, such as nodes.staging.yml",
            Self::NewerEngine => "update swarm-plan",
            Self::RequiredPorts => "describe each `firewall` in nodes.yml",
            Self::Ports => "set the values, or use --env-file",
        }
    }

    /// Whether a finding reports the gap, so that only JSON lists it again.
    pub fn is_reported(self) -> bool {
        matches!(
            self,
            Self::ChangedFiles | Self::LostInputs | Self::RemovedFiles | Self::UntrackedFiles
        )
    }

    /// Whether nearly every report has this gap, so that a report about a change omits it.
    pub fn is_usual(self) -> bool {
        matches!(
            self,
            Self::Images
                | Self::StackName
                | Self::AssumedNodes
                | Self::RequiredPorts
                | Self::SharedInventory
        )
    }
}

/// How much an unchecked input can hide, from most to least.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum GapWeight {
    /// It is probably a whole stack, so the verdict cannot be `✓`.
    Stack,
    Usual,
    /// It is unlikely to hide a failure, as a file for development is.
    Minor,
}

/// One thing that was not checked.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Gap {
    pub weight: GapWeight,
    pub name: String,
    /// Why it was not checked, if the kind does not imply that.
    pub cause: Option<String>,
    /// How to check it, if the remedy for its kind does not apply.
    pub remedy: Option<&'static str>,
    /// For a skipped file that might be a stack, the `swarm-plan add` that lists it.
    pub command: Option<String>,
    /// The limit of ours that is the cause.
    pub limit: Option<Limit>,
}

impl Gap {
    /// The cause for a file that a program loads, but that the repository lacks.
    pub const FILE_NOT_FOUND: &str = "this file was not found in the repository";
    /// The cause for a deploy command whose stack file the repository lacks.
    pub const DEPLOYED_FILE_NOT_FOUND: &str = "this line deploys a stack file that was not found";
    /// The cause for a stack file that is a template.
    pub const UNKNOWN_PLACEHOLDERS: &str = "its placeholders are unknown";

    /// Creates a gap that has its own cause.
    pub fn new(name: String, cause: &str, remedy: Option<&'static str>) -> Self {
        Self { cause: Some(cause.to_owned()), remedy, ..Self::from(name) }
    }

    /// Creates the gap for the part of the file `name` that is beyond a `limit`.
    pub fn beyond(limit: Limit, name: String) -> Self {
        let weight = if limit.hides_stacks() { GapWeight::Stack } else { GapWeight::Usual };
        Self { weight, limit: Some(limit), ..Self::new(name, &limit.to_string(), None) }
    }

    /// Returns the file of a gap whose name is `PATH:LINE`.
    fn script(&self) -> Option<&Path> {
        self.name.rsplit_once(':').map(|(path, _)| Path::new(path))
    }

    /// Whether it is unlikely to hide a failure.
    pub fn is_minor(&self) -> bool {
        self.weight == GapWeight::Minor
    }

    /// Returns the cause, followed by the remedy if there is one.
    pub fn reason(&self) -> Option<String> {
        let cause = self.cause.as_ref()?;
        Some(self.remedy.map_or_else(|| cause.clone(), |remedy| format!("{cause}; {remedy}")))
    }
}

/// A part of a file that its reader does not follow.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct FileGap {
    pub path: String,
    /// The one-based line, unless it is the whole file.
    pub line: Option<usize>,
    pub reason: FileGapReason,
    pub weight: GapWeight,
}

/// Why a reader does not follow a part of a file.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum FileGapReason {
    Limit(Limit),
    Other(&'static str),
}

impl FileGap {
    /// Returns the part of the file at `path`, or of one of its lines, that is beyond a `limit`.
    pub fn beyond(limit: Limit, path: &str, line: Option<usize>) -> Self {
        let reason = FileGapReason::Limit(limit);
        Self { path: path.to_owned(), line, reason, weight: GapWeight::Usual }
    }

    /// Returns the deploy command in a line of the script at `path`, whose stack files were not found.
    pub fn of_deploy(path: &str, line: usize) -> Self {
        let reason = FileGapReason::Other(Gap::DEPLOYED_FILE_NOT_FOUND);
        Self { path: path.to_owned(), line: Some(line), reason, weight: GapWeight::Usual }
    }
}

impl From<FileGap> for Gap {
    fn from(FileGap { path, line, reason, weight }: FileGap) -> Self {
        let name = line.map_or_else(|| path.clone(), |line| format!("{path}:{line}"));
        match reason {
            FileGapReason::Limit(limit) => Self::beyond(limit, name),
            FileGapReason::Other(cause) => Self { weight, ..Self::new(name, cause, None) },
        }
    }
}

impl<T: Into<String>> From<T> for Gap {
    fn from(name: T) -> Self {
        Self {
            weight: GapWeight::Usual,
            name: name.into(),
            cause: None,
            remedy: None,
            command: None,
            limit: None,
        }
    }
}

impl Serialize for Gap {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        match self.reason() {
            None => serializer.serialize_str(&self.name),
            Some(reason) => serializer.collect_str(&format_args!("{} ({reason})", self.name)),
        }
    }
}

/// The names of everything that was not checked, by kind.
///
/// Names are recorded as written in the stack file, before interpolation, so they cannot contain
/// the secret value of a variable. Paths are masked.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Gaps(BTreeMap<GapKind, BTreeSet<Gap>>);

/// A check that could not be made, and the things that it would cover.
#[derive(serde::Serialize)]
struct Entry<'a> {
    /// New kinds can be added.
    kind: GapKind,
    names: &'a BTreeSet<Gap>,
    /// How to make the check.
    remedy: &'static str,
}

impl Gaps {
    /// Records names of one kind. Without names, nothing is recorded.
    pub fn add(&mut self, kind: GapKind, names: impl IntoIterator<Item = impl Into<Gap>>) {
        for name in names {
            self.0.entry(kind).or_default().insert(name.into());
        }
    }

    /// Adds the gaps of another stack.
    pub fn extend(&mut self, other: &Self) {
        for (kind, names) in &other.0 {
            self.add(*kind, names.iter().cloned());
        }
    }

    /// Forgets a kind that does not matter for a report.
    pub fn remove(&mut self, kind: GapKind) {
        self.0.remove(&kind);
    }

    /// Forgets the gaps that nearly every report has.
    pub fn remove_usual(&mut self) {
        self.0.retain(|kind, _| !kind.is_usual());
    }

    /// Forgets the gaps that `earlier` has too. Those of limits stay, because a change can lie beyond one.
    pub fn subtract(&mut self, earlier: &Self) {
        self.0.retain(|kind, gaps| {
            gaps.retain(|gap| gap.limit.is_some() || !earlier.has(*kind, gap));
            !gaps.is_empty()
        });
    }

    /// Forgets the skipped and changed files that are checked after all.
    pub fn remove_files(&mut self, is_checked: impl Fn(&Path) -> bool) {
        self.0.retain(|kind, gaps| {
            if matches!(kind, GapKind::SkippedFiles | GapKind::ChangedFiles) {
                gaps.retain(|it| !is_checked(Path::new(&it.name)));
            }
            !gaps.is_empty()
        });
    }

    /// Forgets all kinds but one.
    pub fn keep(&mut self, kind: GapKind) {
        self.0.retain(|it, _| *it == kind);
    }

    /// Whether it has this gap.
    pub fn has(&self, kind: GapKind, gap: &Gap) -> bool {
        self.0.get(&kind).is_some_and(|gaps| gaps.contains(gap))
    }

    /// Whether the effect of the change to a file is unknown.
    pub fn has_changed_file(&self, file: &Path) -> bool {
        self.0
            .get(&GapKind::ChangedFiles)
            .into_iter()
            .flatten()
            .any(|it| Path::new(&it.name) == file)
    }

    /// Returns the gaps that are whole stacks, each with its kind.
    pub fn stacks(&self) -> impl Iterator<Item = (GapKind, &Gap)> {
        self.each().filter(|(_, it)| it.weight == GapWeight::Stack)
    }

    /// Returns the gaps that a limit of ours causes.
    pub fn exceeded_limits(&self) -> Self {
        let mut exceeded_limits = Self::default();
        for (kind, gap) in self.each().filter(|(_, it)| it.limit.is_some()) {
            exceeded_limits.add(kind, [gap.clone()]);
        }
        exceeded_limits
    }

    /// Returns the deploy commands whose stack files were not found, unless their script is reported as unchecked.
    pub fn unfollowed_deploys(&self) -> Self {
        let all = self.0.get(&GapKind::UnreadParts).into_iter().flatten();
        let is_deploy = |gap: &&Gap| gap.cause.as_deref() == Some(Gap::DEPLOYED_FILE_NOT_FOUND);
        let is_reported = |gap: &Gap| gap.script().is_some_and(|it| self.has_changed_file(it));
        let mut deploys = Self::default();
        deploys.add(
            GapKind::UnreadParts,
            all.filter(is_deploy).filter(|it| !is_reported(it)).cloned(),
        );
        deploys
    }

    /// Narrows the unfollowed parts of scripts to those that a change can affect: what is beyond a limit, and the deploy
    /// commands in a script for which `is_edited` holds. Such a command is only listed, so it counts as no stack.
    pub fn of_edited_scripts(&self, is_edited: impl Fn(&Path) -> bool) -> Self {
        let is_in_edited_script = |gap: &Gap| gap.script().is_some_and(&is_edited);
        let mut gaps = self.exceeded_limits();
        for (kind, gap) in
            self.each().filter(|(_, it)| it.limit.is_none() && is_in_edited_script(it))
        {
            gaps.add(kind, [Gap { weight: GapWeight::Usual, ..gap.clone() }]);
        }
        gaps
    }

    /// Whether a limit of ours has probably hidden whole stacks.
    pub fn has_stacks_beyond_limit(&self) -> bool {
        self.stacks().any(|(_, it)| it.limit.is_some())
    }

    /// Returns each gap with its kind.
    pub fn each(&self) -> impl Iterator<Item = (GapKind, &Gap)> {
        self.iter().flat_map(|(kind, gaps)| gaps.iter().map(move |gap| (kind, gap)))
    }

    /// The kinds and their gaps, in the order of the kinds.
    pub fn iter(&self) -> impl Iterator<Item = (GapKind, &BTreeSet<Gap>)> {
        self.0.iter().map(|(kind, names)| (*kind, names))
    }
}

impl<'a> FromIterator<&'a Self> for Gaps {
    fn from_iter<I: IntoIterator<Item = &'a Self>>(stacks: I) -> Self {
        let mut all = Self::default();
        for stack in stacks {
            all.extend(stack);
        }
        all
    }
}

impl Serialize for Gaps {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let entries = self.iter().map(|(kind, names)| Entry { kind, names, remedy: kind.remedy() });
        serializer.collect_seq(entries)
    }
}
