//! Groups the unchecked inputs into topics, and describes each topic.

use std::collections::BTreeMap;

use swarm_plan_core::plural::{NAMED, format_count, plural};
use swarm_plan_lint::analysis::gaps::{Gap, GapKind, GapWeight, Gaps};
use swarm_plan_lint::rules::shared::engines;

use crate::output::escape_control_chars;
use crate::output::gaps::sentences::Phrasing;
use crate::review::text::join_at_most;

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
pub(super) struct GapTopic<'a> {
    pub kind: GapKind,
    /// At least one, the most important first.
    gaps: Vec<&'a Gap>,
    /// The explanation that replaces the usual remedy for the kind.
    reason: Option<String>,
    coverage: Coverage,
}

/// Groups the inputs that were not checked into topics, each of which is one entry under "Not checked". Inputs share a
/// topic if they have the same kind and `own_reason`. The topics that are most likely to hide a failure come first.
pub(super) fn topics(gaps: &Gaps, coverage: Coverage) -> Vec<GapTopic<'_>> {
    let mut groups: BTreeMap<_, Vec<&Gap>> = BTreeMap::new();
    // Skip the kinds that a finding already reports, such as a removed file.
    for (kind, gap) in gaps.each().filter(|(kind, _)| !kind.is_reported()) {
        // A guessed stack name on which nothing depends appears only in the fullest list.
        let is_harmless_name = kind == GapKind::StackName && gap.is_minor();
        if !is_harmless_name || coverage == Coverage::AllTopics {
            groups.entry((kind, own_reason(kind, gap))).or_default().push(gap);
        }
    }

    let mut topics: Vec<_> = groups
        .into_iter()
        .map(|((kind, reason), gaps)| GapTopic { kind, gaps, reason, coverage })
        .collect();
    topics.sort_by_key(|topic| (topic.gaps.iter().all(|gap| gap.is_minor()), rank(topic.kind)));
    topics
}

/// Returns the reason for a gap, if it is more useful than the usual remedy for its kind.
fn own_reason(kind: GapKind, gap: &Gap) -> Option<String> {
    match kind {
        GapKind::ImageLookups
        | GapKind::UnreadParts
        | GapKind::SkippedFiles
        | GapKind::Files
        | GapKind::RunningCommit => gap.reason(),
        _ => None,
    }
}

/// Orders the kinds by what they can hide: whole files, a refused deploy, tasks that do not start, and
/// at last details.
fn rank(kind: GapKind) -> u8 {
    match kind {
        GapKind::UntrackedFiles
        | GapKind::RemovedFiles
        | GapKind::LostInputs
        | GapKind::SkippedFiles
        | GapKind::RefusedStacks
        | GapKind::PartialStack
        | GapKind::RunningState
        | GapKind::HashedValues
        | GapKind::RunningCommit
        | GapKind::ChangedFiles => 0,
        GapKind::ExternalNetworks
        | GapKind::ExternalSecrets
        | GapKind::ExternalConfigs
        | GapKind::HiddenObjects
        | GapKind::SharedInventory
        | GapKind::PruneSwitch => 1,
        GapKind::Placement
        | GapKind::ImageLookups
        | GapKind::Ports
        | GapKind::RequiredPorts
        | GapKind::NodeSizes
        | GapKind::NodeLabels
        | GapKind::UnsetGiven
        | GapKind::NewerEngine => 2,
        GapKind::Variables
        | GapKind::Files
        | GapKind::PullSwitch
        | GapKind::EarlierValues
        | GapKind::ConfigCalls
        | GapKind::UnreadParts => 3,
        GapKind::Images | GapKind::StackName | GapKind::AssumedNodes => 4,
    }
}

impl GapTopic<'_> {
    /// Says what was not checked. Names at most `most` inputs, unless all names were asked for.
    pub(super) fn subject(&self, most: usize) -> String {
        // Docker deploys an unset variable as an empty value without any message, so each one is named.
        let most = if self.coverage == Coverage::AllNames || self.kind == GapKind::UnsetGiven {
            self.gaps.len()
        } else {
            most
        };
        let names: Vec<_> = self.gaps.iter().map(|it| escape_control_chars(&it.name)).collect();
        self.subject_of(&join_at_most(&names, most, "and"))
    }

    /// Returns the subject with as many names as fit in `room` columns, or `None` if none does.
    pub(super) fn subject_within(&self, room: usize) -> Option<String> {
        (1..=NAMED).rev().map(|most| self.subject(most)).find(|it| it.chars().count() <= room)
    }

    /// Says what was not checked, such as `skipped file deploy/stack.yml`, with only the first name. If that is wider
    /// than `room` columns, `...` can replace the start of the name.
    pub(super) fn subject_cut_to(&self, room: usize) -> String {
        const ELLIPSIS: &str = "...";

        let whole = self.subject(1);
        let excess = whole.chars().count().saturating_sub(room);
        let mut names: Vec<String> =
            self.gaps.iter().map(|it| escape_control_chars(&it.name).into()).collect();
        let end: String = names[0].chars().skip(excess + ELLIPSIS.len()).collect();
        // Don't cut if nothing would be left of the name, or if the rest has spaces, at which it can be wrapped.
        let can_cut = !end.is_empty() && !end.contains(' ');
        let wants_whole_names = self.coverage == Coverage::AllNames;
        if excess == 0 || !can_cut || wants_whole_names {
            return whole;
        }

        names[0] = format!("{ELLIPSIS}{end}");
        self.subject_of(&join_at_most(&names, 1, "and"))
    }

    /// Returns a phrase such as `images (use --images)`.
    pub(super) fn with_explanation(&self) -> String {
        format!("{} ({})", self.subject(NAMED), self.explanation())
    }

    /// Returns a phrase such as `stack.yml.j2 (written as a template)`, for inputs that could not be read. `check` uses
    /// the `Full` phrasing, and the reports with tables use the `Brief` one.
    pub(super) fn with_cause(&self, phrasing: Phrasing) -> String {
        let names: Vec<_> = self.gaps.iter().map(|it| escape_control_chars(&it.name)).collect();
        // A skipped or missing stack file can hide a whole stack, so `check` names several. Other inputs are counted
        // after the first.
        let may_be_stack =
            self.kind == GapKind::SkippedFiles || self.has_cause(Gap::DEPLOYED_FILE_NOT_FOUND);
        let most = if may_be_stack && phrasing == Phrasing::Full { NAMED } else { 1 };
        let names = join_at_most(&names, most, "and");
        let reason = escape_control_chars(self.reason.as_deref().unwrap_or(self.kind.remedy()));
        // `Files` are env files and the files of configs and secrets. Without another reason, they were not found.
        let is_missing_file = self
            .reason
            .as_deref()
            .map_or(self.kind == GapKind::Files, |it| it == Gap::FILE_NOT_FOUND);
        if phrasing == Phrasing::Full
            && let Some(phrase) = self.as_unread_part(&names)
        {
            return phrase;
        }

        match self.kind {
            _ if is_missing_file && phrasing == Phrasing::Brief => format!("{names} (not found)"),
            GapKind::SkippedFiles => format!("the {} ({reason})", self.subject(most)),
            GapKind::PartialStack => {
                format!("the files that the deploy might add to {names} (not found)")
            }
            GapKind::ConfigCalls => {
                format!("{names} (its hostnames or its syntax are not understood)")
            }
            GapKind::Files if self.reason.is_none() => {
                format!("{names} (not found, and assumed to exist at deploy time)")
            }
            _ => format!("{names} ({reason})"),
        }
    }

    /// Returns a phrase such as "the placeholders in stack.yml", if only a part of the inputs with these `names` stays
    /// unknown. After "Not checked", the names alone would suggest that they were not read at all.
    ///
    /// Returns `None` for any other cause.
    fn as_unread_part(&self, names: &str) -> Option<String> {
        // The most important input stands for all.
        let gap = self.gaps[0];
        Some(match gap.cause.as_deref()? {
            // The names are the locations of deploy commands, which were read although their files were not found.
            Gap::DEPLOYED_FILE_NOT_FOUND if self.gaps.len() == 1 => {
                format!("a stack file that was not found (deployed by {names})")
            }
            Gap::DEPLOYED_FILE_NOT_FOUND => {
                format!("stack files that were not found (deployed by {names})")
            }
            Gap::UNKNOWN_PLACEHOLDERS => match gap.remedy {
                Some(remedy) => format!("the placeholders in {names} ({remedy})"),
                None => format!("the placeholders in {names}"),
            },
            // We ran into one of our own limits, so only a part of the input was checked.
            cause if gap.limit.is_some() => format!("parts of {names} ({cause})"),
            _ => return None,
        })
    }

    /// Returns the weight of its most important input.
    pub(super) fn weight(&self) -> GapWeight {
        self.gaps[0].weight
    }

    /// Returns the number of inputs.
    pub(super) fn len(&self) -> usize {
        self.gaps.len()
    }

    /// Returns what the topic adds to a count of inputs. The nodes are one input, however many services need them.
    pub(super) fn input_count(&self) -> usize {
        if matches!(self.kind, GapKind::Placement | GapKind::AssumedNodes) { 1 } else { self.len() }
    }

    /// Whether its inputs were not checked for this `cause`.
    pub(super) fn has_cause(&self, cause: &str) -> bool {
        self.gaps[0].cause.as_deref() == Some(cause)
    }

    /// Whether these inputs are unchecked in any ordinary run, which has no swarm, no registry and no variables of a
    /// deploy. The short report mostly just counts them.
    ///
    /// Other gaps are worth naming, such as a check that the user asked for and that could not be done.
    pub(super) fn is_routine(&self) -> bool {
        match self.kind {
            GapKind::ExternalNetworks
            | GapKind::ExternalSecrets
            | GapKind::ExternalConfigs
            | GapKind::Placement
            | GapKind::AssumedNodes
            | GapKind::RunningState
            | GapKind::EarlierValues
            | GapKind::Variables
            | GapKind::Images => true,
            // Few inventories describe a firewall, so this matters only to someone who has selected its rule.
            GapKind::RequiredPorts => self.gaps.iter().all(|it| it.is_minor()),
            _ => false,
        }
    }

    /// Says how the user can get these unchecked inputs checked, or why that was not possible. The text follows their
    /// names, as in `images (use --images)`.
    pub(super) fn explanation(&self) -> String {
        // A specific reason, such as why a file was skipped, replaces the usual remedy for the kind.
        if let Some(reason) = &self.reason {
            // Only suggest checking a skipped file if it may matter, unlike one for development, and has no remedy of
            // its own.
            let might_be_deployed = self.kind == GapKind::SkippedFiles
                && self.gaps.iter().any(|it| !it.is_minor() && it.remedy.is_none());
            let advice = match self.gaps.len() {
                _ if !might_be_deployed => "",
                1 => "; to check it, pass it as an argument",
                _ => "; to check them, pass them as arguments",
            };
            return format!("{}{advice}", escape_control_chars(reason));
        }

        let remedy = self.kind.remedy();
        let list_names_under = |key: &str| {
            format!("use --live to check that they exist, or list them under `{key}` in nodes.yml")
        };
        let first = self.gaps[0];
        match (self.kind, &first.cause) {
            // The `cause` describes the assumed nodes if the gap is minor, and otherwise the risky assumption.
            (GapKind::AssumedNodes, Some(nodes)) if first.is_minor() => {
                format!("this check assumed {nodes}; {remedy}")
            }
            (GapKind::AssumedNodes, Some(risk)) => {
                format!("this check assumed {}", escape_control_chars(risk))
            }
            // The advice for several objects is worded in the plural. A single one gets the usual remedy.
            (GapKind::ExternalNetworks, _) if self.gaps.len() > 1 => list_names_under("networks"),
            (GapKind::ExternalSecrets, _) if self.gaps.len() > 1 => list_names_under("secrets"),
            (GapKind::ExternalConfigs, _) if self.gaps.len() > 1 => list_names_under("configs"),
            (GapKind::Variables, _) if self.coverage == Coverage::AllNames => {
                format!("{remedy}, or hide this line with `given` in swarm-plan.toml")
            }
            _ => remedy.to_owned(),
        }
    }

    /// Says what was not checked, such as `external network proxy` for the `names` `proxy`.
    fn subject_of(&self, names: &str) -> String {
        let noun = |noun: &str| format!("{} {names}", plural(self.gaps.len(), noun));
        match self.kind {
            GapKind::ExternalNetworks => noun("external network"),
            GapKind::ExternalSecrets => noun("external secret"),
            GapKind::ExternalConfigs => noun("external config"),
            GapKind::Placement => {
                format!("placement of {}", format_count(self.gaps.len(), "service"))
            }
            GapKind::RunningState => format!("what is currently deployed in {names}"),
            GapKind::PruneSwitch => format!("whether Portainer prunes, which removes {names}"),
            GapKind::PullSwitch => {
                format!("whether Portainer pulls again, which might restart {names}")
            }
            GapKind::HiddenObjects => format!("whether Portainer hides {names}"),
            // Only the fullest listing names the images that were not looked up.
            GapKind::Images if self.coverage != Coverage::AllTopics => "images".to_owned(),
            GapKind::ImageLookups | GapKind::Images => noun("image"),
            GapKind::PartialStack => format!("possible override files for {names}"),
            // The reason follows the names, and says what is wrong with the files.
            GapKind::Files if self.reason.is_some() => noun("file"),
            GapKind::Files => noun("missing file"),
            GapKind::StackName => noun("inferred stack name"),
            GapKind::SkippedFiles => noun("skipped file"),
            GapKind::Variables | GapKind::UnsetGiven => noun("variable"),
            GapKind::EarlierValues => {
                format!("the deployed {} of {names}", plural(self.gaps.len(), "value"))
            }
            GapKind::HashedValues => format!("the effect of changing {names}"),
            GapKind::RunningCommit => format!("the deployed commit of {names}"),
            GapKind::AssumedNodes => "the effect of adding nodes".to_owned(),
            GapKind::RefusedStacks => noun("rejected stack"),
            GapKind::ConfigCalls => format!("hostnames in {names}"),
            GapKind::UnreadParts => names.to_owned(),
            GapKind::ChangedFiles => noun("changed file"),
            GapKind::LostInputs => noun("lost input"),
            GapKind::UntrackedFiles => noun("untracked file"),
            GapKind::RemovedFiles => format!("the deploy of the {}", noun("removed file")),
            GapKind::NewerEngine => {
                format!("bugs and options of Docker {names} (known up to {})", engines::NEWEST)
            }
            GapKind::SharedInventory => format!("whether {names} is right for all your swarms"),
            GapKind::NodeSizes => format!("reservations on {names}"),
            GapKind::NodeLabels => format!("constraints on {names}"),
            GapKind::RequiredPorts => "the required ports".to_owned(),
            GapKind::Ports => format!("ports that depend on {names}"),
        }
    }
}
