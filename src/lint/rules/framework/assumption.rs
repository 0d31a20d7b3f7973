//! What must be true for a finding to hold, and the one function that decides its level from that.

use swarm_plan_core::stack::env_placeholders::UnknownFillStep;
use swarm_plan_core::stack::nodes::HoldsOnNodes;

use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::{Decided, Finding, FindingOrigin, NoteRole, Stated};
use crate::rules::framework::rule::{ChangeRole, FailureScope, Group, Rule, RuleTag};

/// Something that a finding rests on, and that the files do not prove.
///
/// For example, `${PORT:-99999}` is an invalid port only if the deploy doesn't set `PORT`, which is `Default`.
/// [`decide`] limits the severity for each assumption:
///
/// - Most allow a warning at most.
/// - `Possible`, `MoreNodes`, `LeftOutStack`, `Reachable` and `NotInOtherFiles` allow info at most.
/// - `NoBaseFile` and `StandIn` hide the finding. So does `UnreadLinesDoNotMatter`, unless the rule reports
///   unchecked edits, and `WholeStack`, if an unseen file could resolve the finding.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Assumption {
    /// Something that is usually true, such as that a program reads a file. The rule says what, in its own words.
    Likely,
    /// Like [`Self::Likely`], for something that is just as often false.
    Possible,
    /// The swarm has more nodes than are assumed without an inventory. Holds what is assumed, such as `one node`.
    MoreNodes(&'static str),
    /// Only one node can run the service.
    OneNode,
    /// The swarm has no node to spare for the service.
    NoSpareNode,
    /// An external volume has the `local` driver, which keeps it on one node.
    LocalDriver,
    /// A release of Docker that is newer than the tables accepts no more than the newest one in them.
    NothingAdded,
    /// Two stacks run in the same swarm.
    SameSwarm,
    /// A stack that nothing deploys runs in the same swarm as the deployed ones.
    WeakStack,
    /// A stack runs, although commands deploy most others and not this one.
    LeftOutStack,
    /// Other people can reach the developer's machine that runs the stack.
    Reachable,
    /// The commit that the files are compared with is what runs.
    BaseRuns,

    /// The deploy does not set this variable, so that it has its default, or its value from `.env`.
    Default { name: String, is_from_file: bool },
    /// The files are the whole stack, although `reason` speaks against that. If a file `is_unseen`, it can
    /// have anything that these lack.
    WholeStack { reason: String, is_unseen: bool },
    /// The files are known to be incomplete for this reason, and the rest of the stack doesn't resolve the finding.
    NotInOtherFiles(String),
    /// This program, which gets the file before Docker does, does not repair it.
    NotRepairedBy(String),
    /// This step, whose target is unknown, does not fill in the placeholders of an env file.
    NotFilledBy(UnknownFillStep),
    /// An override file that is checked alone has no base file.
    NoBaseFile,
    /// The stand-in for an unknown value is that value.
    StandIn,
    /// The lines that the YAML parser cannot read have nothing to do with it.
    UnreadLinesDoNotMatter,
}

/// Whether a finding is reported.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FindingVisibility {
    Shown,
    /// It rests on too much, or the settings turn its rule off.
    Hidden,
}

impl Assumption {
    /// Returns what a finding assumes whose condition `holds` in this way.
    pub fn of_nodes(holds: HoldsOnNodes) -> Option<Self> {
        match holds {
            HoldsOnNodes::WithMoreNodes(assumed) => Some(Self::MoreNodes(assumed)),
            HoldsOnNodes::No | HoldsOnNodes::Yes => None,
        }
    }

    /// Returns the highest severity of a finding that rests on this unproven assumption, or `None` if the finding is
    /// too doubtful to report. `rule` is `None` for a policy.
    fn limit(&self, finding: &Finding, rule: Option<&Rule>) -> Option<Severity> {
        match self {
            // These can easily be false.
            Self::MoreNodes(_)
            | Self::Possible
            | Self::LeftOutStack
            | Self::Reachable
            | Self::NotInOtherFiles(_) => Some(Severity::Info),
            // The less of a stack we can read, the more it matters to say that an edit was not checked.
            Self::UnreadLinesDoNotMatter
                if rule.is_some_and(|it| it.in_change == ChangeRole::UncheckedEdit) =>
            {
                Some(Severity::Warning)
            }
            // The finding might merely result from what we lack: the base of an override file, the real value of a
            // variable, or the lines with invalid YAML.
            Self::NoBaseFile | Self::StandIn | Self::UnreadLinesDoNotMatter => None,
            // A stack file that we haven't seen could resolve it, for example by declaring a missing network.
            Self::WholeStack { is_unseen: true, .. } => {
                (!may_be_resolved_by_unseen_file(finding, rule?)).then_some(Severity::Warning)
            }
            _ => Some(Severity::Warning),
        }
    }

    /// Lowers a finding to the `limit` of this assumption, and adds the note that tells the user why.
    ///
    /// The error about `${PORT:-99999}` becomes a warning that names `PORT`, and loses its fix. A finding that is mild
    /// anyway gets a note only about an assumed swarm, such as `OneNode`, which the user can confirm in `nodes.yml`.
    fn apply(self, limit: Severity, finding: &mut Finding) {
        let is_lowered = finding.severity > limit;
        let is_about_swarm = limit == Severity::Warning && !self.is_about_file_content();
        if !is_lowered && !is_about_swarm {
            return;
        }

        finding.at_most(limit);
        // The fix would edit text that Docker might never get.
        if self.is_about_file_content() {
            finding.fix = None;
        }
        if let Some(note) = self.note(finding.stage.stops) {
            // This note has its own role, so that the report of `check` can find and reword it.
            let is_condition_of_rejection =
                matches!(self, Self::BaseRuns) && finding.stage.stops == FailureScope::Deploy;
            let role = if is_condition_of_rejection {
                NoteRole::RejectedIfDeployed
            } else {
                NoteRole::Essential
            };
            finding.add_note(role, note);
        }
        finding.assumptions.push(self);
    }

    /// Whether it is about what the files say when Docker gets them, and not about the swarm. A fix could then be wrong.
    pub(crate) fn is_about_file_content(&self) -> bool {
        matches!(
            self,
            Self::Default { .. }
                | Self::WholeStack { .. }
                | Self::NotInOtherFiles(_)
                | Self::NotRepairedBy(_)
                | Self::NotFilledBy(_)
        )
    }

    /// Returns the note that tells the user what a finding assumes. `stops` is what fails if the finding holds.
    ///
    /// There is none for the assumptions that rules explain in their own words, or that usually hide the finding.
    pub fn note(&self, stops: FailureScope) -> Option<String> {
        let note = match self {
            Self::MoreNodes(assumed) => {
                return Some(format!(
                    "Without `nodes.yml`, swarm-plan assumes {assumed}. This will matter if you add more."
                ));
            }
            Self::Default { name, is_from_file } => {
                let from = if *is_from_file { "the value in `.env`" } else { "the default" };
                return Some(format!(
                    "This assumes {from} for `{name}`. The deploy might set another value."
                ));
            }
            Self::WholeStack { reason, .. } | Self::NotInOtherFiles(reason) => {
                return Some(format!("The deployed stack might differ: {reason}."));
            }
            Self::NotRepairedBy(program) => {
                return Some(format!(
                    "`{}` processes the file before Docker does, and might change this.",
                    program.escape_debug()
                ));
            }
            Self::NotFilledBy(UnknownFillStep { program, script }) => {
                let script = script.escape_debug();
                return Some(format!(
                    "`{program}` in {script} might fill in the placeholder, but swarm-plan cannot tell which file it processes."
                ));
            }
            Self::OneNode => {
                "This assumes that only one node can run it. If there are more, list them in `nodes.yml`."
            }
            Self::NoSpareNode => {
                "This assumes that there is no spare node. If there is, list the nodes in `nodes.yml`."
            }
            Self::LocalDriver => {
                "This assumes that the external volume has the `local` driver, and is not a network share."
            }
            Self::SameSwarm => {
                "If both stacks use the same swarm, Docker will reject the one that is deployed second."
            }
            Self::NothingAdded => {
                "The nodes run a newer Docker version than swarm-plan knows, which might accept this."
            }
            Self::LeftOutStack => {
                "One of these stacks might be unused, because no deploy command names it."
            }
            Self::Reachable => "The stack is for development. This applies if others can reach it.",
            Self::WeakStack => {
                "This assumes that the stack runs in the same swarm as the deployed ones."
            }
            Self::BaseRuns if stops == FailureScope::Deploy => {
                "The deploy will fail if the previous version is currently deployed."
            }
            Self::BaseRuns => "This assumes that the previous version is currently deployed.",

            Self::Likely
            | Self::Possible
            | Self::NoBaseFile
            | Self::StandIn
            | Self::UnreadLinesDoNotMatter => return None,
        };
        Some(note.to_owned())
    }
}

/// Whether a stack file that we have not seen could resolve a finding, as it can declare a missing network.
fn may_be_resolved_by_unseen_file(finding: &Finding, rule: &Rule) -> bool {
    // Docker merges files by adding to them. So a committed password stays committed, a published port or an open admin
    // page usually stays open, and a change does what it does.
    let survives_merge = rule.group == Group::Secrets
        || rule.has(RuleTag::NeedsVisitors)
        || finding.origin == FindingOrigin::Change;
    rule.reports_absence() || (finding.severity == Severity::Error && !survives_merge)
}

/// Sets the severity of a finding from its assumptions and the settings, and says whether it is shown.
///
/// A rule states a problem as if it were certain. Each assumption then caps the severity and may add a note, or hides
/// the finding. For example, an error about `${PORT:-99999}` becomes a warning if the deploy may set `PORT`.
///
/// `rule` is `None` for a policy. `configured_level` takes the usual level of the rule and that of the finding. It
/// returns the level that the settings give it, or `None` if they turn the rule off.
pub fn decide(
    finding: Finding<Stated>,
    rule: Option<&Rule>,
    configured_level: impl Fn(Severity, Severity) -> Option<Severity>,
) -> (Finding, FindingVisibility) {
    // The settings can't raise a finding that is below its usual level, because it may be doubtful. The warnings of a
    // rule with `HasCertainWarnings` are milder but certain, so their own level counts as the usual one.
    let mut usual_level = match rule {
        Some(rule) if !rule.has(RuleTag::HasCertainWarnings) => rule.severity,
        _ => finding.severity,
    };
    let impact = rule.unwrap_or(&Rule::DEFAULT).impact;
    let stops = what_fails(&finding, rule);
    let is_mild_unless_added = finding.stage.is_mild_unless_added;
    let mut finding = finding.with_stage(Decided::stopping(stops, impact));

    // Each assumption either limits the level or hides the finding.
    let mut is_hidden = false;
    for assumption in std::mem::take(&mut finding.assumptions) {
        let Some(limit) = assumption.limit(&finding, rule) else {
            is_hidden = true;
            finding.assumptions.push(assumption);
            continue;
        };
        // The Git hook adds `BaseRuns`, because it can't know whether the commit that it compares with is deployed.
        // That caps an error at a warning. `is_error_in_diff` records that `diff` would report an error, so that the
        // hook can say that CI will fail. The usual level is capped too, so that a team that knows what runs can raise
        // it to an error in its settings.
        if assumption == Assumption::BaseRuns {
            finding.stage.is_error_in_diff = finding.severity == Severity::Error
                && configured_level(usual_level, Severity::Error) == Some(Severity::Error);
            usual_level = usual_level.min(limit);
        }
        assumption.apply(limit, &mut finding);
    }

    // Some findings are only info in a stack that already has them, but have their full level in the change that adds
    // them. Whether this one is new is decided later, so keep both levels.
    if is_mild_unless_added {
        finding.stage.level_if_added = configured_level(usual_level, finding.severity);
        finding.at_most(Severity::Info);
    }
    // This comes before the settings: making a warning an error there doesn't make it certain.
    finding.stage.is_certain = finding.severity == Severity::Error;

    match configured_level(usual_level, finding.severity) {
        Some(level) if !is_hidden => {
            finding.severity = level;
            // The flag describes a warning that `diff` would raise to an error, so drop it at any other level.
            finding.stage.is_error_in_diff &= level == Severity::Warning;
            (finding, FindingVisibility::Shown)
        }
        _ => (finding, FindingVisibility::Hidden),
    }
}

/// Returns what fails if a finding holds: the deploy, the tasks or nothing. Unless the rule has stated that for this
/// finding, it follows from the rule's impact. `rule` is `None` for a policy.
fn what_fails(finding: &Finding<Stated>, rule: Option<&Rule>) -> FailureScope {
    // A finding that its rule has lowered below the usual level is a milder case.
    let is_milder_case = rule.is_some_and(|it| finding.severity < it.severity);
    let impact = rule.unwrap_or(&Rule::DEFAULT).impact;
    let implied = if is_milder_case { FailureScope::Nothing } else { impact.stops() };
    finding.stage.stops.unwrap_or(implied)
}
