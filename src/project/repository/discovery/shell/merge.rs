//! Keeps the number of paths through a script small.
//!
//! Each condition that cannot be decided doubles the paths. Beyond a limit, similar paths are joined, and the variables
//! in which they differ become unknown. Paths that choose different stack files are never joined. Neither are
//! those that have chosen different env files, as for `customers/$1.env`, or different arms of a long `case`. Each such
//! choice raises the limit.

use std::collections::BTreeMap;

use rustc_hash::{FxHashMap, FxHashSet};
use swarm_plan_core::limit::Limit;

use crate::repository::discovery::base::placeholder;
use crate::repository::discovery::shell::state::{ShellFlow, ShellState};

/// The maximum number of paths that are followed at once.
const MAX_STATES: usize = Limit::ScriptPaths.most();

/// If there are many choices, the paths of each above which similar ones are joined.
const USUAL_PER_CHOICE: usize = 2;

/// Likewise, the paths of each choice above which the others are dropped.
const MAX_PER_CHOICE: usize = 4;

/// How far apart two paths can be in the list to be joined. The latest condition has made its paths neighbors.
const MAX_DISTANCE: usize = 4;

/// Keeps the number of `states`, each of which is one path through a script, within a limit. Equivalent ones are
/// merged. If too many remain, similar ones are joined, and as a last resort, some are dropped.
pub(super) fn distinct(states: Vec<ShellState>) -> Vec<ShellState> {
    let mut states = merged(states, ShellState::is_equivalent);
    if states.len() <= MAX_STATES {
        return states;
    }

    // A *choice* is what a path has taken from a long list, such as one file for `customers/$1.env`. Paths with
    // different choices are different deploys, so many choices raise the limits, up to the limit on env files.
    let choices: FxHashSet<_> = states.iter().map(|it| &it.choices).collect();
    let choice_count = choices.len().min(Limit::EnvFiles.most());
    let join_above = MAX_STATES.max(USUAL_PER_CHOICE * choice_count);
    while states.len() > join_above && join_most_similar(&mut states) {
        states = merged(states, ShellState::is_equivalent);
    }

    let drop_above = MAX_STATES.max(MAX_PER_CHOICE * choice_count);
    if states.len() > drop_above { first_of_each_choice(states, drop_above) } else { states }
}

/// Like [`distinct`], for the `states` after a `case`. If it is a table that gives a variable many values, such as the
/// names of customers, each value is a choice.
pub(super) fn distinct_arms(mut states: Vec<ShellState>) -> Vec<ShellState> {
    if let Some(name) = variable_of_table(&states) {
        let prefix = format!("{name}=");
        for state in states.iter_mut().filter(|it| it.flow != ShellFlow::Ended) {
            let choice = format!("{prefix}{}", state.variables.get(&name).unwrap_or_default());
            // In a loop, the later row replaces the earlier one.
            state.choices.retain(|it| !it.starts_with(&prefix));
            state.choices.push(choice);
        }
    }
    distinct(states)
}

/// Returns the variable to which a long `case` gives many different values, as in
/// `a) STACK=shop;; b) STACK=blog;; …`. Such a `case` is called a *table*. `states` are the paths after it.
///
/// The caller keeps these paths apart, since joining them would make the variable unknown.
fn variable_of_table(states: &[ShellState]) -> Option<String> {
    /// With this many paths, one more condition exceeds the limit, above which paths are joined.
    const SHORTEST_TABLE: usize = MAX_STATES / 2 + 1;

    // An arm that exits, as for a usage message, leads to no further deploy.
    let running: Vec<_> = states.iter().filter(|it| it.flow != ShellFlow::Ended).collect();
    if running.len() < SHORTEST_TABLE {
        return None;
    }

    let mut values: BTreeMap<&str, FxHashSet<&str>> = BTreeMap::new();
    for pair in running.windows(2) {
        for name in differing_variables(pair[0], pair[1]) {
            let own = pair.iter().filter_map(|it| it.variables.get(name));
            // Values such as `--prune` don't count, because a script that parses options combines them.
            let known = own.filter(|it| placeholder::is_known(it) && !it.starts_with('-'));
            values.entry(name).or_default().extend(known);
        }
    }
    let (name, all) = values.into_iter().max_by_key(|(_, all)| all.len())?;
    (all.len() >= SHORTEST_TABLE).then(|| name.to_owned())
}

/// Drops all but `most` of the `states`, each of which is one path through a script.
///
/// Paths with different `choices`, such as different files for `customers/$1.env`, are different deploys. So the first
/// path of each choice is kept before the second of any. Paths that have exited are dropped first.
fn first_of_each_choice(states: Vec<ShellState>, most: usize) -> Vec<ShellState> {
    let mut counts = FxHashMap::default();
    let with_rank = |state: ShellState| {
        let count = counts.entry(state.choices.clone()).or_insert(0_usize);
        *count += 1;
        ((state.flow == ShellFlow::Ended, *count), state)
    };
    let mut ranked: Vec<_> = states.into_iter().map(with_rank).collect();
    ranked.sort_by_key(|(rank, _)| *rank);

    let excess = ranked.split_off(most);
    let drops_running_path = excess.iter().any(|(_, it)| it.flow != ShellFlow::Ended);
    let mut dropped: FxHashMap<_, Vec<_>> = FxHashMap::default();
    for (_, state) in &excess {
        dropped.entry(&state.choices).or_default().push(state);
    }

    let mut kept: Vec<_> = ranked.into_iter().map(|(_, state)| state).collect();
    for state in &mut kept {
        // A value is certain only if the dropped paths have it too.
        let choice = state.choices.clone();
        for other in dropped.get(&choice).into_iter().flatten() {
            state.intersect(other);
        }
        // With this mark, a later deploy outside documentation reports that the script was not fully followed.
        state.stands_for_dropped_paths |= drops_running_path;
    }
    kept
}

/// Merges each state into the first for which `is_same` holds.
pub(super) fn merged(
    states: Vec<ShellState>,
    is_same: fn(&ShellState, &ShellState) -> bool,
) -> Vec<ShellState> {
    if states.len() < 2 {
        return states;
    }

    let mut kept: Vec<ShellState> = Vec::with_capacity(states.len());
    for state in states {
        // Searching only the latest states keeps a huge `case` from taking quadratic time.
        let start = kept.len().saturating_sub(4 * MAX_STATES);
        match kept[start..].iter_mut().find(|it| is_same(it, &state)) {
            Some(same) => same.intersect(&state),
            None => kept.push(state),
        }
    }
    kept
}

/// Reduces the number of `states`, each of which is one path through a script. It joins the pairs that lose the fewest
/// known values, since a variable in which two states differ becomes unknown. Returns `false` if no pair can be joined.
fn join_most_similar(states: &mut Vec<ShellState>) -> bool {
    // Only states that are near each other are compared. The latest condition has made its paths neighbors.
    let mut pairs = Vec::new();
    for distance in 1..=MAX_DISTANCE {
        for (first, second) in (distance..states.len()).enumerate() {
            pairs.extend(loss(&states[first], &states[second]).map(|it| (it, first, second)));
        }
    }
    let Some(least) = pairs.iter().map(|(loss, ..)| *loss).min() else { return false };

    let mut is_joined = vec![false; states.len()];
    let mut slots: Vec<_> = states.drain(..).map(Some).collect();
    for (loss, first, second) in pairs {
        // Joining changes a state, so the losses of its other pairs are out of date.
        let is_outdated = is_joined[first] || is_joined[second];
        if loss != least || is_outdated {
            continue;
        }
        if let Some(other) = slots[second].take()
            && let Some(state) = &mut slots[first]
        {
            join(state, &other);
            is_joined[first] = true;
            is_joined[second] = true;
        }
    }
    states.extend(slots.into_iter().flatten());
    true
}

/// Counts the useful values that would become unknown if two paths through a script were joined into one. Returns
/// `None` if they must stay apart, because they may lead to different deploys.
fn loss(one: &ShellState, other: &ShellState) -> Option<usize> {
    const SWITCHES: [&str; 7] = ["", "0", "1", "yes", "no", "true", "false"];

    // They must agree in their surroundings, such as their directory and their env files.
    if !one.has_surroundings_of(other) {
        return None;
    }
    // Both have exited, so the following commands don't read their variables.
    if one.flow == ShellFlow::Ended {
        return Some(0);
    }

    let mut loss = 0;
    for name in differing_variables(one, other) {
        for value in [one, other].map(|it| it.variables.get(name).unwrap_or_default()) {
            // Assume that this variable selects a stack file.
            if value.contains(".yml") || value.contains(".yaml") {
                return None;
            }
            // A word such as `staging` can become a part of a path, whereas a switch such as `true` is no loss.
            loss += usize::from(placeholder::is_known(value) && !SWITCHES.contains(&value));
        }
    }
    Some(loss)
}

pub(super) fn differing_variables<'a>(
    one: &'a ShellState,
    other: &'a ShellState,
) -> impl Iterator<Item = &'a str> {
    one.variables.differing_names(&other.variables)
}

/// Makes `state` stand for `other` too.
pub(super) fn join(state: &mut ShellState, other: &ShellState) {
    let names: Vec<_> = differing_variables(state, other).map(str::to_owned).collect();
    for name in names {
        state.variables.insert(&name, &placeholder::variable(&name, None));
    }
    for name in other.given.iter() {
        state.give(name);
    }
    state.others |= other.others;
    state.intersect(other);
}
