//! The wording of the changes to Traefik's routes.

use std::collections::BTreeSet;

use crate::output::changes::value::SecretFilter;
use crate::output::signs::Sign;
use crate::output::text::few;
use crate::rules::traefik::route_change::{RouteChange, RouteEvent};

pub(super) const TITLE: &str = "Routes:";

/// Returns the changes with their secrets masked. A mask needs the whole secret, so a rule that has one is shown in
/// place of the address that was cut from it.
pub(super) fn masked(changes: &[RouteChange], veil: &SecretFilter) -> Vec<RouteChange> {
    let names = |all: &BTreeSet<String>| all.iter().map(|it| veil.text(it)).collect();
    let mask = |it: &RouteChange| {
        let rule = veil.text(&it.rule);
        let address = if rule == it.rule { veil.text(&it.address) } else { rule.clone() };
        RouteChange {
            address,
            rule,
            old_services: names(&it.old_services),
            new_services: names(&it.new_services),
            ..*it
        }
    };
    changes.iter().map(mask).collect()
}

/// Returns the sign of a change, and a line such as `wiki.example.org loses its login`.
pub(super) fn line(it: &RouteChange) -> (Sign, String) {
    let [old, new] = [&it.old_services, &it.new_services].map(|it| few(&Vec::from_iter(it)));
    let loses = if it.certain { "loses" } else { "may lose" };
    let (sign, text) = match it.change {
        RouteEvent::Goes if !it.certain => {
            (Sign::Risk, format!("goes away, unless Traefik still reads the labels of {old}"))
        }
        RouteEvent::Goes if it.new_services.is_empty() => {
            (Sign::Risk, format!("goes away; it no longer leads to {old}"))
        }
        RouteEvent::Goes => {
            (Sign::Risk, format!("goes away; its requests reach {new} instead of {old}"))
        }
        RouteEvent::LosesLogin => (Sign::Risk, format!("{loses} its login")),
        RouteEvent::LosesAddressFilter => {
            (Sign::Risk, format!("{loses} its filter for client addresses"))
        }
        RouteEvent::LosesTls => (Sign::Risk, format!("{loses} TLS")),
        RouteEvent::Moves => (Sign::Update, format!("moves from {old} to {new}")),
        RouteEvent::Appears => (Sign::Create, format!("appears, and leads to {new}")),
    };
    (sign, format!("{} {text}", it.address))
}

/// Returns the part of the headline about losses, such as `; 1 route goes away`. Empty if there are none.
pub(super) fn clause(changes: &[RouteChange]) -> String {
    let part = |is_gone: bool, [one, several]: [&str; 2]| {
        let losses = || {
            changes.iter().filter(|it| it.is_loss() && (it.change == RouteEvent::Goes) == is_gone)
        };
        match (
            losses().map(|it| &it.address).collect::<BTreeSet<_>>().len(),
            losses().all(|it| it.certain),
        ) {
            (0, _) => String::new(),
            (1, true) => format!("; 1 route {one}"),
            (1, false) => format!("; 1 route may {several}"),
            (count, true) => format!("; {count} routes {several}"),
            (count, false) => format!("; {count} routes may {several}"),
        }
    };
    part(true, ["goes away", "go away"]) + &part(false, ["loses protection", "lose protection"])
}
