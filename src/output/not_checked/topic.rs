//! Groups the unchecked inputs into topics, and describes each topic.

use std::collections::BTreeMap;

use swarm_plan_core::plural::{NAMED, count, plural};

use crate::analysis::not_checked::{Gap, Kind, NotChecked};
use crate::output::escaped;
use crate::output::text::shortened;
use crate::rules::shared::engines;

/// How much the section lists.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Coverage {
    Usual,
    /// Lists of names are not shortened.
    AllNames,
    /// Also names the images, and an inferred stack name on which nothing depends.
    AllTopics,
}

/// The unchecked inputs that share one entry of the section.
pub(super) struct UncheckedTopic<'a> {
    pub kind: Kind,
    /// At least one, the most important first.
    gaps: Vec<&'a Gap>,
    /// The explanation that replaces the usual remedy for the kind.
    reason: Option<String>,
    coverage: Coverage,
}

/// Returns the topics, starting with those that are most likely to hide a failure.
pub(super) fn topics(not_checked: &NotChecked, coverage: Coverage) -> Vec<UncheckedTopic<'_>> {
    let mut groups: BTreeMap<_, Vec<&Gap>> = BTreeMap::new();
    for (kind, gap) in not_checked.each().filter(|(kind, _)| !kind.is_reported()) {
        let is_harmless_name = kind == Kind::StackName && gap.is_minor;
        if !is_harmless_name || coverage == Coverage::AllTopics {
            groups.entry((kind, own_reason(kind, gap))).or_default().push(gap);
        }
    }

    let mut topics: Vec<_> = groups
        .into_iter()
        .map(|((kind, reason), gaps)| UncheckedTopic { kind, gaps, reason, coverage })
        .collect();
    topics.sort_by_key(|topic| (topic.gaps.iter().all(|gap| gap.is_minor), rank(topic.kind)));
    topics
}

/// Returns the reason for a gap, if it is more useful than the usual remedy for its kind.
fn own_reason(kind: Kind, gap: &Gap) -> Option<String> {
    match kind {
        Kind::ImageLookups | Kind::UnreadParts | Kind::SkippedFiles => gap.reason(),
        _ => None,
    }
}

/// Orders the kinds by what they can hide: whole files, a refused deploy, tasks that do not start, and
/// at last details.
fn rank(kind: Kind) -> u8 {
    match kind {
        Kind::UntrackedFiles
        | Kind::RemovedFiles
        | Kind::LostInputs
        | Kind::SkippedFiles
        | Kind::RefusedStacks
        | Kind::PartialStack
        | Kind::RunningState
        | Kind::ChangedFiles => 0,
        Kind::ExternalNetworks
        | Kind::ExternalSecrets
        | Kind::ExternalConfigs
        | Kind::HiddenObjects
        | Kind::PruneSwitch => 1,
        Kind::Placement | Kind::ImageLookups | Kind::Ports | Kind::NewerEngine => 2,
        Kind::Variables
        | Kind::Files
        | Kind::PullSwitch
        | Kind::EarlierValues
        | Kind::ConfigCalls
        | Kind::UnreadParts => 3,
        Kind::Images | Kind::StackName | Kind::AssumedNodes => 4,
    }
}

impl UncheckedTopic<'_> {
    /// Says what was not checked. Names at most `most` inputs, unless all names were asked for.
    pub(super) fn subject(&self, most: usize) -> String {
        let most = if self.coverage == Coverage::AllNames { self.gaps.len() } else { most };
        let names: Vec<_> = self.gaps.iter().map(|it| escaped(&it.name)).collect();
        self.subject_of(&shortened(&names, most, "and"))
    }

    /// Returns the subject with as many names as fit in `room` columns, or `None` if none does.
    pub(super) fn subject_within(&self, room: usize) -> Option<String> {
        (1..=NAMED).rev().map(|most| self.subject(most)).find(|it| it.chars().count() <= room)
    }

    /// Returns the subject with one name, and cuts off the start of that name to fit in `room` columns. A name with
    /// spaces stays whole, because it can be wrapped.
    pub(super) fn subject_cut_to(&self, room: usize) -> String {
        const ELLIPSIS: &str = "...";

        let whole = self.subject(1);
        let excess = whole.chars().count().saturating_sub(room);
        let mut names: Vec<String> = self.gaps.iter().map(|it| escaped(&it.name).into()).collect();
        let end: String = names[0].chars().skip(excess + ELLIPSIS.len()).collect();
        if excess == 0 || end.is_empty() || end.contains(' ') || self.coverage == Coverage::AllNames
        {
            return whole;
        }

        names[0] = format!("{ELLIPSIS}{end}");
        self.subject_of(&shortened(&names, 1, "and"))
    }

    /// Returns a phrase such as `images (use --images)`.
    pub(super) fn with_explanation(&self) -> String {
        format!("{} ({})", self.subject(NAMED), self.explanation())
    }

    /// Says how to check the inputs, or why they could not be checked.
    pub(super) fn explanation(&self) -> String {
        if let Some(reason) = &self.reason {
            let might_be_deployed = self.kind == Kind::SkippedFiles
                && self.gaps.iter().any(|it| !it.is_minor && it.remedy.is_none());
            let advice = match self.gaps.len() {
                _ if !might_be_deployed => "",
                1 => "; to check it, pass it as an argument",
                _ => "; to check them, pass them as arguments",
            };
            return format!("{}{advice}", escaped(reason));
        }

        let remedy = self.kind.remedy();
        let list_names_under = |key: &str| {
            format!("use --live to check that they exist, or list them under `{key}` in nodes.yml")
        };
        let first = self.gaps[0];
        match (self.kind, &first.cause) {
            (Kind::AssumedNodes, Some(nodes)) if first.is_minor => {
                format!("this check assumed {nodes}; {remedy}")
            }
            (Kind::AssumedNodes, Some(risk)) => format!("this check assumed {}", escaped(risk)),
            (Kind::ExternalNetworks, _) if self.gaps.len() > 1 => list_names_under("networks"),
            (Kind::ExternalSecrets, _) if self.gaps.len() > 1 => list_names_under("secrets"),
            (Kind::ExternalConfigs, _) if self.gaps.len() > 1 => list_names_under("configs"),
            (Kind::Variables, _) if self.coverage == Coverage::AllNames => {
                format!("{remedy}, or hide this line with `given` in swarm-plan.toml")
            }
            _ => remedy.to_owned(),
        }
    }

    /// Says what was not checked, such as `external network proxy` for the `names` `proxy`.
    fn subject_of(&self, names: &str) -> String {
        let noun = |noun: &str| format!("{} {names}", plural(self.gaps.len(), noun));
        match self.kind {
            Kind::ExternalNetworks => noun("external network"),
            Kind::ExternalSecrets => noun("external secret"),
            Kind::ExternalConfigs => noun("external config"),
            Kind::Placement => format!("placement of {}", count(self.gaps.len(), "service")),
            Kind::RunningState => format!("what is currently deployed in {names}"),
            Kind::PruneSwitch => format!("whether Portainer prunes, which removes {names}"),
            Kind::PullSwitch => {
                format!("whether Portainer pulls again, which might restart {names}")
            }
            Kind::HiddenObjects => format!("whether Portainer hides {names}"),
            Kind::Images if self.coverage != Coverage::AllTopics => "images".to_owned(),
            Kind::ImageLookups | Kind::Images => noun("image"),
            Kind::PartialStack => format!("override files for {names}"),
            Kind::Files => noun("missing file"),
            Kind::StackName => noun("inferred stack name"),
            Kind::SkippedFiles => noun("skipped file"),
            Kind::Variables => noun("variable"),
            Kind::EarlierValues => {
                format!("the deployed {} of {names}", plural(self.gaps.len(), "value"))
            }
            Kind::AssumedNodes => "the effect of adding nodes".to_owned(),
            Kind::RefusedStacks => noun("rejected stack"),
            Kind::ConfigCalls => format!("hostnames in {names}"),
            Kind::UnreadParts => names.to_owned(),
            Kind::ChangedFiles => noun("changed file"),
            Kind::LostInputs => noun("lost input"),
            Kind::UntrackedFiles => noun("untracked file"),
            Kind::RemovedFiles => format!("the deploy of the {}", noun("removed file")),
            Kind::NewerEngine => {
                format!("bugs and options of Docker {names} (known up to {})", engines::NEWEST)
            }
            Kind::Ports => format!("ports that depend on {names}"),
        }
    }
}
