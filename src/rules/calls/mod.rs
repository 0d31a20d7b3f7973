//! The table of calls: which service names which host, where that is written, and what Swarm's DNS
//! server answers.
//!
//! [`settings`] and [`config`] find the addresses, and [`dns`] resolves them.

mod address;
pub(crate) mod broken;
mod call;
pub(crate) mod config;
mod dns;
mod hide;
mod locate;
pub(crate) mod networks;
pub(crate) mod routes;
mod script;
mod settings;
pub(crate) mod traefik_rule;

pub(crate) use address::first_host;
pub(crate) use call::{
    Answer, Balancing, Call, NameKind, Resolution, Role, ServiceId, Source, TASKS, Target,
};
pub(crate) use config::Program;
pub(crate) use routes::routes;

use std::ops::Range;

use rustc_hash::FxHashMap;

use crate::rules::calls::dns::{Dns, Member};
use crate::rules::calls::hide::HiddenPlaces;
use crate::source::Sources;
use crate::stack::Stack;

/// The number of calls after which the remaining services of a stack are not read. YAML aliases can repeat
/// a long list of hosts for each service.
const MAX_CALLS: usize = 200_000;

/// The addresses that the services of one stack name.
#[derive(Clone, Debug, Default)]
pub(crate) struct Calls {
    calls: Vec<Call>,
    /// The part of `calls` that belongs to each service that has any.
    by_service: FxHashMap<String, Range<usize>>,
}

impl Calls {
    /// Finds and resolves the calls of a stack whose surroundings and neighbors are set.
    pub(crate) fn new(stack: &Stack, sources: &Sources) -> Self {
        let (mut table, dns) = (Self::default(), Dns::new(stack));
        let hidden = HiddenPlaces::new(stack, sources);
        for service in &stack.services {
            let (caller, start) = (Member::own(service, stack), table.calls.len());
            if start > MAX_CALLS {
                break;
            }
            settings::read(caller, Some(sources), &mut table.calls);
            settings::read_image(caller, stack, &mut table.calls);
            config::read(caller, stack, &mut table.calls);
            if start < table.calls.len() {
                table.calls[start..].iter_mut().for_each(|it| hidden.apply(it));
                dns.resolve_all(caller, &mut table.calls[start..]);
                table.by_service.insert(service.name.value.clone(), start..table.calls.len());
            }
        }
        table
    }

    /// Returns all calls in the order of the services, with listeners, public names and guesses.
    pub(crate) fn all(&self) -> &[Call] {
        &self.calls
    }

    /// Like [`Self::all`], for the service with this key.
    pub(crate) fn of(&self, service: &str) -> &[Call] {
        self.by_service.get(service).map_or(&[], |it| &self.calls[it.clone()])
    }

    /// Returns the addresses that services connect to.
    pub(crate) fn connections(&self) -> impl Iterator<Item = &Call> {
        self.calls.iter().filter(|it| it.is_connection())
    }
}

/// Returns the addresses that the services of the other stacks connect to, as their stack files name
/// them. The places of these calls are not valid in the sources of `stack`.
pub(crate) fn of_neighbors(stack: &Stack) -> Vec<Call> {
    let mut calls = all_of_neighbors(stack);
    calls.retain(Call::is_connection);
    calls
}

/// Like [`of_neighbors`], with listeners, public names and guesses.
pub(crate) fn all_of_neighbors(stack: &Stack) -> Vec<Call> {
    of_neighbors_where(stack, &|_| true)
}

/// Like [`of_neighbors`], for the hosts that have one of `names` between their dots. This is much faster.
pub(crate) fn of_neighbors_to(stack: &Stack, names: &[&str]) -> Vec<Call> {
    let is_named = |part: &str| names.iter().any(|it| it.eq_ignore_ascii_case(part));
    let mut calls = of_neighbors_where(stack, &|host| {
        names.iter().any(|it| it.eq_ignore_ascii_case(host)) || host.split('.').any(is_named)
    });
    calls.retain(Call::is_connection);
    calls
}

fn of_neighbors_where(stack: &Stack, is_wanted: &dyn Fn(&str) -> bool) -> Vec<Call> {
    let (mut calls, dns) = (Vec::new(), Dns::new(stack));
    for caller in dns.neighbors() {
        let start = calls.len();
        if start > MAX_CALLS {
            break;
        }
        let mut own = Vec::new();
        settings::read(caller, None, &mut own);
        calls.extend(own.into_iter().filter(|it| is_wanted(&it.host)));
        if calls.len() == start {
            continue;
        }
        // The variables of another stack are not known, so each may be secret.
        calls[start..].iter_mut().filter(|it| it.place.is_interpolated()).for_each(hide::reduce);
        dns.resolve_all(caller, &mut calls[start..]);
    }
    calls
}
