//! The properties that few rules have.

/// Something that holds for a rule, and that other code asks about. A new property is a variant, and no field of `Rule`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RuleTag {
    /// It calls `RuleContext::files`. The hook and `diff` run such a rule to learn which files a stack depends on.
    ReadsFiles,
    /// Its warnings are about a milder problem, and not a doubtful one, so that the settings can raise them.
    HasCertainWarnings,
    /// `plan` explains the same problem. This is implied for the rules that place tasks.
    InPlan,
    /// The findings say that Docker does not get the value of a variable, on which a plan rests.
    LosesVariable,
    /// The findings can suggest a spelling.
    SuggestsSpelling,
    /// The findings are about an open port or page, which does no harm on a developer's machine.
    NeedsVisitors,
    /// Some findings need what only the registry knows about an image.
    NeedsRegistry,
    /// The new tasks run, but without their clients or their files, so that no update is "without downtime".
    CutsServiceOff,
    /// `diff` shows the findings at any level, because they say what the deploy as a whole is.
    AlwaysShown,
    /// Some findings have `FindingFact::LeavesNoNode`, so the hook compares them with the tasks of the old version.
    CanStopGlobalService,
    /// Some findings have `FindingFact::TasksMightNotStart`, so `plan` runs the rule.
    CanKeepTasksFromStarting,
    /// The findings name something that the inventory lacks, such as a label, or a service that it lists. A change of
    /// the swarm does not clear them, so a report says how to update that file.
    NamesInventoryItem,
}
