//! The ports on which the program of a service listens, and the settings that lead to them.
//!
//! A *listener* is a port that the program opens, as with `PORT=3000`. A *use* is a port to which something connects,
//! such as the target in `80:3000`. Programs have ports that no file names, so a use without a listener proves
//! nothing. It is only evidence if it had one before a change, which `mismatch` looks for. `mentions` has the
//! cautious questions for rules that see only one version, and `stock` says when the facts about an image apply.

mod listeners;
mod mentions;
mod mismatch;
mod settings_files;
mod stock;
mod uses;

pub(crate) use listeners::listen_port;
pub use listeners::{Listener, ListenerSource, may_set_port};
pub use mentions::has_files;
pub(crate) use mentions::{has_number, lacks_port, may_name_port, mentions_port};
pub use mismatch::{MovedSide, PortChange, PortMismatch};
pub use stock::StockServer;
pub(crate) use stock::ignored_port_variable;
pub use uses::{PortUse, UseKind};
pub(crate) use uses::{declared_ports, published_targets, routed_ports};

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::{Service, Stack};
use swarm_plan_core::swarm::spec::ServiceSpec;

use crate::behavior::calls::config::ProxyConfigFile;
use crate::behavior::listening::listeners::Listeners;
use crate::behavior::service_update::service_of;

/// The TCP ports of one version of a service.
pub struct ServicePorts {
    listeners: Listeners,
    /// The uses in its own settings. Those of its callers are in the table of calls.
    uses: Vec<PortUse>,
}

impl ServicePorts {
    /// Whether the program is known to listen on a port.
    pub(crate) fn listens_on(&self, port: u32) -> bool {
        self.listeners.on(port).is_some()
    }

    /// Reads a service of `stack`, or an earlier version of one, which gets these configuration `files`.
    pub fn of(service: &Named<Service>, files: &[ProxyConfigFile], stack: &Stack) -> Self {
        let uses = uses::of_service(service, &stack.context.exceeded_limits);
        let mut listeners = Listeners::of(service, files, stack);
        listeners.add_stand_ins(&uses);
        Self { listeners, uses }
    }
}

/// Whether an update makes Traefik use a port that the old tasks do not name. Traefik reads the port from the service,
/// so it uses the new one for the old tasks too.
pub fn switches_routed_port(old: &ServiceSpec, new: &ServiceSpec) -> bool {
    if old.labels == new.labels {
        return false;
    }

    let [old, new] = [old, new].map(service_of);
    let [before, after] = [&old, &new].map(uses::of_traefik);
    let mut moves = after.iter().filter_map(|it| Some((it.predecessor(&before, &after)?, it)));
    moves.any(|(was, is)| was.port != is.port && !mentions_port(&old, is.port))
}
