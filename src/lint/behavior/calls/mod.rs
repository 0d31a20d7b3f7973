//! The table of calls: which service names which host, where that is written, and what Swarm's DNS
//! server answers.
//!
//! [`settings`] and [`config`] find the addresses, and [`dns`] resolves them.
//!
//! Start with `call`, which has one row of the table. `address` and `script` parse values such as
//! `postgres://db:5432`, `locate` finds the host in the source, and `hide` keeps secrets out. `incoming`, `published`
//! and `broken` answer questions about calls: who calls a stack, who needs a published port, and which calls a deploy
//! breaks.

mod address;
pub(crate) mod broken;
mod call;
pub mod config;
mod dns;
pub(crate) mod hide;
pub mod incoming;
mod locate;
pub(crate) mod networks;
pub(crate) mod published;
pub mod route;
mod script;
mod servers;
mod settings;
pub mod stale;

pub(crate) use address::{first_host, only_host};
pub use call::{
    AddressRole, Balancing, CallSource, CallTarget, DnsAnswer, HostResolution, NameKind,
    ServiceCall, ServiceId, TASKS,
};
pub use config::ConfiguredProgram;
pub use settings::command_line;

use std::ops::Range;

use rustc_hash::FxHashMap;
use swarm_plan_core::limit::Limit;
use swarm_plan_core::source::{Named, Sources};
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::calls::dns::{Dns, DnsMember};
use crate::behavior::calls::hide::HiddenPlaces;

/// The addresses that the services of one stack name. A `PreparedDeploy` finds them once, for all rules and reports.
#[derive(Clone, Debug, Default)]
pub struct ServiceCalls {
    calls: Vec<ServiceCall>,
    /// The part of `calls` that belongs to each service that has any.
    by_service: FxHashMap<String, Range<usize>>,
}

impl ServiceCalls {
    /// Finds the *calls* of a stack, which are the hosts that its services name, and resolves each as Docker's DNS
    /// server would. For example, `DB_HOST=db` in `web` becomes a call from `web` to the service `db`.
    ///
    /// `stack.context` must already have the contents of the configuration files and the other stacks of the swarm.
    pub fn new(stack: &Stack, sources: &Sources) -> Self {
        let mut table = Self::default();
        let dns = Dns::new(stack);
        let hidden = HiddenPlaces::new(stack, sources);
        let shared_env_files = settings::shared_env_files(stack);

        for service in &stack.services {
            let caller = DnsMember::own(service, stack);
            let start = table.calls.len();
            // YAML aliases can repeat a long list of hosts for each service. Beyond the limit, services get no calls.
            if !stack.context.exceeded_limits.allows(Limit::Calls, start) {
                break;
            }

            let values = service.environment.iter().flat_map(|it| &it.value);
            if values.chain(settings::command_line(service)).any(|it| address::has_too_many(it)) {
                stack.context.exceeded_limits.record(Limit::Hostnames);
            }

            // Read the service's own settings, the health check of its image, and its configuration files.
            settings::read(caller, Some(sources), &mut table.calls);
            settings::read_image(caller, stack, &mut table.calls);
            config::read(caller, stack, &mut table.calls);

            let added = &mut table.calls[start..];
            if added.is_empty() {
                continue;
            }
            // Reports mask a secret value only as a whole, so drop the ports and schemes that were cut from one.
            for call in &mut *added {
                call.is_literal = locate::is_literal(call, stack, sources);
                hidden.apply(call);
            }
            dns.resolve_all(caller, added);
            // An env file that several services read doesn't say which of them uses an address. This must follow
            // `resolve_all`, which can clear `is_guess`.
            settings::doubt_shared(service, &shared_env_files, added);
            table.by_service.insert(service.name.value.clone(), start..table.calls.len());
        }
        table
    }

    /// Returns all calls in the order of the services, with listeners, public names and guesses.
    pub fn all(&self) -> &[ServiceCall] {
        &self.calls
    }

    /// Like [`Self::all`], for the service with this key.
    pub fn of(&self, service: &str) -> &[ServiceCall] {
        self.by_service.get(service).map_or(&[], |it| &self.calls[it.clone()])
    }

    /// Returns the addresses that services connect to.
    pub fn connections(&self) -> impl Iterator<Item = &ServiceCall> {
        self.calls.iter().filter(|it| it.is_connection())
    }
}

/// Returns the addresses in the settings of `service`, and in the files that `mounting` gets from `stack`, without
/// resolving them. The two differ for an earlier version, whose settings come from a spec.
pub fn unresolved(
    service: &Named<Service>,
    mounting: &Named<Service>,
    stack: &Stack,
) -> Vec<ServiceCall> {
    let mut calls = Vec::new();
    settings::read(DnsMember::own(service, stack), None, &mut calls);
    config::read(DnsMember::own(mounting, stack), stack, &mut calls);
    calls
}
