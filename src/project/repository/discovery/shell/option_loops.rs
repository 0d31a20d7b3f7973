//! Follows the branches of a script that need several options, as in `./start.sh -e swarm -s bucket`.
//!
//! A loop over options is interpreted once, so each path has at most one option. Repeating it would multiply the paths.
//! Instead, the script is interpreted a second time, in which each variable that an option can set is unknown.

use std::rc::Rc;

use crate::repository::discovery::base::placeholder;
use crate::repository::discovery::interpreting::script_facts::{ScriptFacts, ScriptSource};
use crate::repository::discovery::reading::file_matching::DiscoveryFiles;
use crate::repository::discovery::shell::merge::{differing_variables, join};
use crate::repository::discovery::shell::run::ShellInterpreter;
use crate::repository::discovery::shell::state::{ShellFlow, ShellState};

/// How an interpretation of a script treats its loops over options.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum OptionLoops {
    /// Each option has its own path.
    #[default]
    Separate,
    /// Like `Separate`, after a loop whose options could be combined.
    Combinable,
    /// One path stands for all combinations.
    Combined,
}

impl OptionLoops {
    /// The name of the condition that tells the paths of the two interpretations apart.
    pub(in crate::repository::discovery) const CONDITION: &str = "options";
}

/// Adds to `facts` the deploys that the script at `place` reaches only with several options at once, as in
/// `./start.sh -e swarm -s bucket`. `state` is the one in which the script starts.
///
/// The first interpretation has given each option a path of its own. This one follows the script again, and takes each
/// variable that an option can set for unknown.
pub(in crate::repository::discovery) fn run_with_all_options(
    world: &DiscoveryFiles,
    place: &ScriptSource,
    mut state: ShellState,
    facts: &mut ScriptFacts,
) {
    let has_several_options = facts.option_loops == OptionLoops::Combinable;
    // An auxiliary script names no deploy, and one that has exceeded the work limit would probably do so again.
    if !has_several_options || facts.is_auxiliary || facts.budget.is_exceeded() {
        return;
    }

    // With its own budget, this attempt cannot spoil the results of the first.
    let mut combined = ScriptFacts::with_budget(Rc::new(facts.budget.for_another_attempt()));
    combined.begin_run(facts.run.clone());
    combined.conditions = facts.conditions;
    combined.option_loops = OptionLoops::Combined;
    // The two interpretations count as branches of a condition, so that their deploys exclude each other.
    state.run_state.take(OptionLoops::CONDITION, true);

    // Lend it the cache of parsed scripts.
    std::mem::swap(&mut combined.parsed, &mut facts.parsed);
    ShellInterpreter::new(world, place, &mut combined).script(state, &place.text);
    std::mem::swap(&mut combined.parsed, &mut facts.parsed);

    facts.budget.charge_total(combined.budget.spent());
    if !combined.budget.is_exceeded() {
        facts.add_other_branches(combined);
    }
}

impl ShellInterpreter<'_, '_> {
    /// Returns the states that follow a loop which might parse options, such as `while getopts …`. It started in
    /// `before`, and its body has led to `after`, which has a state for each option.
    ///
    /// The states stay as they are, unless [`run_with_all_options`] is interpreting the script a second time. Then they
    /// are joined into one that stands for all combinations of options.
    pub(super) fn after_option_loop(
        &mut self,
        before: &ShellState,
        after: Vec<ShellState>,
    ) -> Vec<ShellState> {
        let continuing = || after.iter().filter(|it| it.flow == ShellFlow::On);
        let setting = continuing().filter(|it| it.variables != before.variables);
        // There is nothing to combine unless at least two paths set variables.
        if setting.count() < 2 {
            return after;
        }
        if self.facts.option_loops != OptionLoops::Combined {
            // This is the first interpretation, so ask for the second.
            self.facts.option_loops = OptionLoops::Combinable;
            return after;
        }

        let mut combined = before.clone();
        continuing().for_each(|it| join(&mut combined, it));
        // Without its option, a variable keeps the value that it had before the loop.
        let changed: Vec<_> = differing_variables(before, &combined).map(str::to_owned).collect();
        for name in changed {
            let default = before.variables.get(&name).and_then(placeholder::settled);
            combined.variables.insert(&name, &placeholder::variable(&name, default.as_deref()));
        }
        vec![combined]
    }
}
