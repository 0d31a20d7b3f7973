//! The short form of what was not checked: what could not be read, and the limits of running offline.

use swarm_plan_core::plural::{NAMED, format_count};
use swarm_plan_lint::analysis::gaps::{GapKind, GapWeight, Gaps};

use crate::output::escape_control_chars;
use crate::output::gaps::topic::{Coverage, GapTopic, topics};
use crate::output::paragraph::Paragraph;
use crate::review::text::{join_at_most, join_with_and};

/// The most reasons that a report gives for inputs that it could not read.
const MAX_REASONS: usize = 2;

/// How much the closing paragraph explains.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Phrasing {
    /// For `check`, as in `your swarm's external secrets (use --live)`.
    Full,
    /// For the reports with tables, as in `external secrets (--live)`.
    Brief,
}

/// Where a gap belongs in the closing paragraph.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Place {
    /// It is in the repository, and could hide a problem.
    Unread,
    /// Only the running swarm could settle it.
    Swarm,
    /// It has a phrase of its own among the limits.
    Limit,
}

/// Says where a kind of gap is mentioned: among the unread inputs, in the phrase that suggests `--live`, or as a
/// limit of its own.
fn place(kind: GapKind) -> Place {
    match kind {
        GapKind::UnreadParts
        | GapKind::SkippedFiles
        | GapKind::PartialStack
        | GapKind::ConfigCalls
        | GapKind::Files
        | GapKind::ChangedFiles
        | GapKind::LostInputs
        | GapKind::RemovedFiles
        | GapKind::UntrackedFiles => Place::Unread,
        GapKind::ExternalNetworks
        | GapKind::ExternalSecrets
        | GapKind::ExternalConfigs
        | GapKind::Placement
        | GapKind::AssumedNodes
        | GapKind::RunningState
        | GapKind::EarlierValues => Place::Swarm,
        GapKind::Images
        | GapKind::ImageLookups
        | GapKind::Variables
        | GapKind::Ports
        | GapKind::RequiredPorts
        | GapKind::NodeSizes
        | GapKind::NodeLabels
        | GapKind::SharedInventory
        | GapKind::UnsetGiven
        | GapKind::HashedValues
        | GapKind::RunningCommit
        | GapKind::RefusedStacks
        | GapKind::StackName
        | GapKind::NewerEngine
        | GapKind::HiddenObjects
        | GapKind::PruneSwitch
        | GapKind::PullSwitch => Place::Limit,
    }
}

/// Returns "Not checked" for `check`: the inputs among the `gaps` that could not be read, and then the `limits` of running
/// offline. It is a list if it has such an input and anything else, and otherwise one sentence.
pub(in crate::output) fn paragraph(gaps: &Gaps, limits: &Gaps) -> Option<Paragraph> {
    let mut items = unread_phrases(gaps, Phrasing::Full);
    let has_unread_input = !items.is_empty();
    items.extend(limit_phrases(limits, Phrasing::Full));

    match items.len() {
        0 => None,
        2.. if has_unread_input => Some(Paragraph { text: "Not checked:".to_owned(), items }),
        _ => Some(format!("Not checked: {}.", join_with_and(&items)).into()),
    }
}

/// Returns the sentence about the inputs that could not be read, for the reports with tables.
pub(super) fn unread_inputs(gaps: &Gaps) -> Option<String> {
    let phrases = unread_phrases(gaps, Phrasing::Brief);
    (!phrases.is_empty()).then(|| format!("Could not read: {}.", phrases.join("; ")))
}

/// Names the inputs in the repository that could hide a problem.
fn unread_phrases(gaps: &Gaps, phrasing: Phrasing) -> Vec<String> {
    let mut serious = Gaps::default();
    for (kind, gap) in
        gaps.each().filter(|(kind, it)| place(*kind) == Place::Unread && !it.is_minor())
    {
        serious.add(kind, [gap.clone()]);
    }

    let mut topics = topics(&serious, Coverage::Usual);
    // A file that is known to be deployed matters more than one that only might be.
    topics.sort_by_key(|it| {
        (it.weight(), it.kind == GapKind::Files, it.kind == GapKind::SkippedFiles)
    });

    let phrases = topics.iter().take(MAX_REASONS).map(|it| it.with_cause(phrasing));
    let mut phrases: Vec<_> = phrases.collect();
    let omitted: usize = topics.iter().skip(MAX_REASONS).map(GapTopic::len).sum();
    if omitted > 0 {
        let inputs = format_count(omitted, "more input");
        phrases.push(match phrasing {
            Phrasing::Full => format!("{inputs} (use -v)"),
            Phrasing::Brief => format!("and {inputs} (-v)"),
        });
    }
    phrases
}

/// Says how to settle the skipped file that is most likely to be a stack, unless it is less likely than `least`.
pub(in crate::output) fn advice_for_files(gaps: &Gaps, least: GapWeight) -> Option<String> {
    let files =
        gaps.each().map(|(_, it)| it).filter(|it| it.weight <= least && it.command.is_some());
    let file = files.min_by_key(|it| it.weight)?;
    let advice = format!("If you deploy {}, run `{}`.", file.name, file.command.as_ref()?);
    Some(escape_control_chars(&advice).to_string())
}

/// Says how to settle the deploy commands whose stacks were not checked.
pub(in crate::output) fn advice_for_commands(gaps: &Gaps) -> Option<String> {
    let commands =
        gaps.stacks().filter(|(kind, it)| *kind == GapKind::UnreadParts && it.limit.is_none());
    let names = Vec::from_iter(commands.map(|(_, it)| &it.name).collect::<indexmap::IndexSet<_>>());
    (!names.is_empty()).then(|| {
        let commands = join_at_most(&names, 1, "and");
        format!("To account for {commands}, run `swarm-plan add -c FILE NAME` with its files and stack name.")
    })
}

/// Returns a sentence such as "Not checked: placement (--live) and images (--images)." for the reports with tables.
/// `main_limit` is a phrase that comes first, such as the one about unknown nodes in `plan`.
pub(super) fn offline_limits(gaps: &Gaps, main_limit: Option<&str>) -> Option<String> {
    let phrases = limit_phrases(gaps, Phrasing::Brief);
    let rest = (!phrases.is_empty()).then(|| join_with_and(&phrases));
    let parts: Vec<_> = main_limit.into_iter().chain(rest.as_deref()).collect();
    (!parts.is_empty()).then(|| format!("Not checked: {}.", parts.join("; ")))
}

/// Names the `gaps` that an option or a setting would close, but not the files that could not be read.
fn limit_phrases(gaps: &Gaps, phrasing: Phrasing) -> Vec<String> {
    let mut topics = topics(gaps, Coverage::Usual);
    topics.sort_by_key(|it| it.kind);
    let mut with_options =
        Vec::from_iter(swarm_subject(&topics, phrasing).map(|it| (it, "--live")));
    let mut without_options = Vec::new();
    for topic in topics.iter().filter(|it| place(it.kind) == Place::Limit) {
        match topic.kind {
            GapKind::Images => with_options.push(("images".to_owned(), "--images")),
            GapKind::Variables if topic.len() == 1 => {
                with_options.push((format!("the {}", topic.subject(1)), "--env-file"));
            }
            GapKind::Variables => {
                with_options.push((format_count(topic.len(), "variable"), "--env-file"));
            }
            GapKind::StackName if phrasing == Phrasing::Brief => {
                with_options.push((topic.subject(NAMED), "-s NAME"));
            }
            _ => without_options.push(topic.with_explanation()),
        }
    }

    // The first phrase shows that the options are something to use.
    let phrases = with_options.iter().enumerate().map(|(index, (subject, option))| {
        let verb = if index == 0 && phrasing == Phrasing::Full { "use " } else { "" };
        format!("{subject} ({verb}{option})")
    });
    phrases.chain(without_options).collect()
}

/// Names what only the running swarm knows, as in "external secrets and placement".
fn swarm_subject(topics: &[GapTopic], phrasing: Phrasing) -> Option<String> {
    let has = |kind: GapKind| topics.iter().any(|it| it.kind == kind);
    let nouns = |all: &[(GapKind, &'static str)]| -> Vec<&'static str> {
        all.iter().filter(|(kind, _)| has(*kind)).map(|(_, noun)| *noun).collect()
    };

    let objects = nouns(&[
        (GapKind::ExternalNetworks, "networks"),
        (GapKind::ExternalSecrets, "secrets"),
        (GapKind::ExternalConfigs, "configs"),
    ]);
    let mut others = nouns(&[
        (GapKind::Placement, "placement"),
        (GapKind::RunningState, "the running services"),
        (GapKind::EarlierValues, "the deployed values of variables"),
    ]);
    if has(GapKind::AssumedNodes) && !has(GapKind::Placement) {
        others.insert(0, "your nodes");
    }

    let external = format!("external {}", join_with_and(&objects));
    Some(match (objects.len(), others.len()) {
        (0, 0) => return None,
        (0, _) => join_with_and(&others),
        (_, 0) if phrasing == Phrasing::Full => format!("your swarm's {external}"),
        (_, 0) => external,
        (1, 1) => format!("{external} and {}", others[0]),
        _ => format!("{external}, and {}", join_with_and(&others)),
    })
}
