//! The short form of what was not checked: what could not be read, and the limits of running offline.

use swarm_plan_core::plural::{NAMED, format_count};
use swarm_plan_lint::analysis::gaps::{Gap, GapKind, GapWeight, Gaps};

use crate::output::escape_control_chars;
use crate::output::gaps::topic::{Coverage, GapTopic, topics};
use crate::review::text::{join_at_most, join_with_and};

/// The most reasons that a report gives for inputs that it could not read.
const MAX_REASONS: usize = 2;

/// The objects that a stack expects to find in the swarm.
const EXTERNAL_OBJECTS: [(GapKind, &str); 3] = [
    (GapKind::ExternalNetworks, "networks"),
    (GapKind::ExternalSecrets, "secrets"),
    (GapKind::ExternalConfigs, "configs"),
];

/// What else only the running swarm knows.
const SWARM_FACTS: [(GapKind, &str); 3] = [
    (GapKind::Placement, "placement"),
    (GapKind::RunningState, "the running services"),
    (GapKind::EarlierValues, "the deployed values of variables"),
];

/// How much the closing paragraph explains.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Phrasing {
    /// For `check`, as in `the placeholders in stack.yml`.
    Full,
    /// For the reports with tables, as in `stack.yml (its placeholders are unknown)`.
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

/// Returns the one sentence in which `check` says what it did not check, such as "Not checked: your swarm's external
/// secrets (use --live) and 3 more inputs (use -v)."
///
/// It takes the files that could not be read from `gaps`, and all else from `limits`. The caller leaves `limits` empty
/// if it only checks a change, as a Git hook does. What most repositories have, such as variables with unknown values,
/// is only counted.
pub(in crate::output) fn summary(gaps: &Gaps, limits: &Gaps) -> Option<String> {
    let (mut phrases, unnamed) = unread_phrases(gaps, Phrasing::Full);

    let mut limits = topics(limits, Coverage::Usual);
    // The unread files are dealt with above.
    limits.retain(|it| place(it.kind) != Place::Unread);
    limits.sort_by_key(|it| it.kind);
    // Name whatever is not routine, such as a check that the user asked for and that could not be done.
    let failed_checks = limits.extract_if(.., |it| !it.is_routine());
    phrases.extend(failed_checks.map(|it| it.with_explanation()));

    // A missing secret stops a deploy, so a `✓` must not seem to cover it.
    if let Some(objects) = external_objects(&limits) {
        phrases.push(format!("your swarm's {objects} (use --live)"));
        limits.retain(|topic| EXTERNAL_OBJECTS.iter().all(|(kind, _)| *kind != topic.kind));
    }

    let rest = unnamed + limits.iter().map(GapTopic::input_count).sum::<usize>();
    if rest > 0 {
        let count = if phrases.is_empty() {
            format!("{} from outside the repository", format_count(rest, "input"))
        } else {
            format_count(rest, "more input")
        };
        phrases.push(format!("{count} (use -v)"));
    }
    (!phrases.is_empty()).then(|| format!("Not checked: {}.", join_with_and(&phrases)))
}

/// Returns the sentence about the inputs that could not be read, for the reports with tables.
pub(super) fn unread_inputs(gaps: &Gaps) -> Option<String> {
    let (mut phrases, unnamed) = unread_phrases(gaps, Phrasing::Brief);
    if unnamed > 0 {
        phrases.push(format!("and {} (-v)", format_count(unnamed, "more input")));
    }
    (!phrases.is_empty()).then(|| format!("Could not read: {}.", phrases.join("; ")))
}

/// Returns phrases such as `stack.yml.j2 (written as a template)` for the inputs in the repository that could not be
/// read, and the number of further such inputs. Only those that are most likely to hide a problem get a phrase. Minor
/// ones, such as a file for development, are not even counted.
fn unread_phrases(gaps: &Gaps, phrasing: Phrasing) -> (Vec<String>, usize) {
    let mut serious = Gaps::default();
    for (kind, gap) in
        gaps.each().filter(|(kind, it)| place(*kind) == Place::Unread && !it.is_minor())
    {
        serious.add(kind, [gap.clone()]);
    }

    let mut topics = topics(&serious, Coverage::Usual);
    // Among equal weights, a file that is known to be deployed comes before a skipped one, which only might be. Env
    // files and the files of configs and secrets (`Files`) come last.
    topics.sort_by_key(|it| {
        (it.weight(), it.kind == GapKind::Files, it.kind == GapKind::SkippedFiles)
    });

    // However many other reasons there are, `check` (`Phrasing::Full`) names a deployed file that was not found, and a
    // skipped file. Each can be a whole stack.
    let deploy = topics.iter().position(|it| it.has_cause(Gap::DEPLOYED_FILE_NOT_FOUND));
    let skipped = topics.iter().position(|it| it.kind == GapKind::SkippedFiles);
    let is_named = |index: usize| {
        index < MAX_REASONS
            || (phrasing == Phrasing::Full && [deploy, skipped].contains(&Some(index)))
    };
    let (named, unnamed): (Vec<_>, Vec<_>) =
        topics.iter().enumerate().partition(|(index, _)| is_named(*index));
    let phrases = named.iter().map(|(_, it)| it.with_cause(phrasing));
    (phrases.collect(), unnamed.iter().map(|(_, it)| it.len()).sum())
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
    let phrases = limit_phrases(gaps);
    let rest = (!phrases.is_empty()).then(|| join_with_and(&phrases));
    let parts: Vec<_> = main_limit.into_iter().chain(rest.as_deref()).collect();
    (!parts.is_empty()).then(|| format!("Not checked: {}.", parts.join("; ")))
}

/// Returns phrases for what was not checked, except for the inputs that could not be read. Those that only need an
/// option as their advice come first, as in `images (--images)`.
fn limit_phrases(gaps: &Gaps) -> Vec<String> {
    let mut topics = topics(gaps, Coverage::Usual);
    topics.sort_by_key(|it| it.kind);
    let mut with_options = Vec::from_iter(swarm_subject(&topics).map(|it| (it, "--live")));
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
            GapKind::StackName => {
                with_options.push((topic.subject(NAMED), "-s NAME"));
            }
            _ => without_options.push(topic.with_explanation()),
        }
    }

    let phrases = with_options.iter().map(|(subject, option)| format!("{subject} ({option})"));
    phrases.chain(without_options).collect()
}

/// Names what only the running swarm knows, as in "external secrets and placement".
fn swarm_subject(topics: &[GapTopic]) -> Option<String> {
    let has = |kind: GapKind| topics.iter().any(|it| it.kind == kind);
    let mut others = nouns_of(topics, &SWARM_FACTS);
    // "Placement" already says that the nodes are unknown.
    if has(GapKind::AssumedNodes) && !has(GapKind::Placement) {
        others.insert(0, "your nodes");
    }

    let Some(external) = external_objects(topics) else {
        return (!others.is_empty()).then(|| join_with_and(&others));
    };
    // If either part is a list with its own "and", a comma separates the two.
    Some(match others[..] {
        [] => external,
        [only] if nouns_of(topics, &EXTERNAL_OBJECTS).len() == 1 => {
            format!("{external} and {only}")
        }
        _ => format!("{external}, and {}", join_with_and(&others)),
    })
}

/// Names the kinds of external objects among the `topics`, as in "external networks and secrets".
fn external_objects(topics: &[GapTopic]) -> Option<String> {
    let nouns = nouns_of(topics, &EXTERNAL_OBJECTS);
    (!nouns.is_empty()).then(|| format!("external {}", join_with_and(&nouns)))
}

/// Returns those of the `nouns` whose kinds are among the `topics`.
fn nouns_of(topics: &[GapTopic], nouns: &[(GapKind, &'static str)]) -> Vec<&'static str> {
    let present = nouns.iter().filter(|(kind, _)| topics.iter().any(|it| it.kind == *kind));
    present.map(|(_, noun)| *noun).collect()
}
