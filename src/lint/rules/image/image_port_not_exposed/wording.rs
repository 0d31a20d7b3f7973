//! Words the finding about a change that separates a port from its listener.

use swarm_plan_core::source::{Named, ValueLocation};
use swarm_plan_core::stack::Service;

use crate::behavior::calls::ServiceId;
use crate::behavior::calls::hide::HiddenPlaces;
use crate::behavior::listening::{Listener, ListenerSource, MovedSide, PortMismatch, UseKind};
use crate::behavior::message_format::backticked;
use crate::behavior::services::backticked_name;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::RuleContext;

/// The most further uses that one finding names.
const MAX_OTHERS: usize = 3;

/// A mismatch with its two ends, of which at least one is in the stack that is checked.
pub(super) struct LostConnection {
    pub mismatch: PortMismatch,
    /// `None` if the use is among the server's own settings.
    pub caller: Option<ServiceId>,
    pub is_caller_in_stack: bool,
    pub is_server_in_stack: bool,
}

impl LostConnection {
    /// Returns the locations of the use and the listener, as far as they are in this stack.
    fn places(&self) -> impl Iterator<Item = ValueLocation> {
        let of_use = self.is_caller_in_stack.then_some(self.mismatch.port_use.place);
        of_use.into_iter().chain(self.is_server_in_stack.then_some(self.mismatch.listener.place))
    }

    /// Whether a port comes from a hidden value. Reports mask those only as a whole, so they must not name it.
    pub(super) fn is_hidden(&self, hidden: &HiddenPlaces) -> bool {
        let PortMismatch { port_use, listener, .. } = &self.mismatch;
        (self.is_caller_in_stack && hidden.hides_port(port_use.place.span, port_use.port))
            || (self.is_server_in_stack && hidden.hides_port(listener.place.span, listener.port))
            || matches!(&listener.source, ListenerSource::Config { file, .. } if hidden.has_config(file))
    }

    /// Names what connects.
    fn client(&self) -> String {
        let port_use = &self.mismatch.port_use;
        match (&self.caller, port_use.kind) {
            (Some(caller), _) if self.is_caller_in_stack => backticked(&caller.service),
            (Some(caller), _) => backticked(&caller.full_name()),
            (None, UseKind::Traefik) => "Traefik".to_owned(),
            (None, UseKind::Caddy) => "Caddy".to_owned(),
            (None, UseKind::HealthCheck) => "the health check".to_owned(),
            _ if port_use.name.is_empty() => "the published port".to_owned(),
            _ => format!("port {}", port_use.name),
        }
    }

    /// Says where the client connects, as in "Traefik still uses 80".
    fn clause(&self) -> String {
        let port_use = &self.mismatch.port_use;
        let verb = match (port_use.kind, self.mismatch.moved_side()) {
            (UseKind::Published, MovedSide::Listener) => "still leads to",
            (UseKind::Published, _) => "will lead to",
            (_, MovedSide::Listener) => "still uses",
            _ => "will use port",
        };
        format!("{} {verb} {}", self.client(), port_use.port)
    }

    /// Says which side has changed its port, as in "`web` moves from port 80 to 8080, but Traefik still uses 80".
    ///
    /// The `listener` is the port of the server, and a use is whatever connects to it.
    fn message(&self, server: &str) -> String {
        let PortMismatch { old_port, listener, .. } = &self.mismatch;
        let clause = self.clause();
        // No setting names the server's port. It is only inferred from a published port or a health check.
        let is_stand_in = matches!(listener.source, ListenerSource::StandIn(_));
        match self.mismatch.moved_side() {
            MovedSide::Use if is_stand_in => {
                format!("{clause}, but {server} is still set up for port {old_port}")
            }
            MovedSide::Use => format!("{clause}, but {server} still listens on {old_port}"),
            MovedSide::Listener | MovedSide::Both => {
                let verb = if is_stand_in { "seems to move" } else { "moves" };
                format!("{server} {verb} from port {old_port} to {}, but {clause}", listener.port)
            }
        }
    }

    /// Says how to make the `server` and whatever connects to it agree on a port again: complete the change, or undo
    /// it.
    fn help(&self, server: &str) -> Help {
        let PortMismatch { port_use, old_port, listener } = &self.mismatch;
        let port = port_use.port;
        // The server has moved to another port, so the client can follow it.
        if self.mismatch.moved_side() != MovedSide::Use {
            let place = if self.is_caller_in_stack {
                "here".to_owned()
            } else {
                format!("in {}", self.client())
            };
            return Help::from(format!("use port {} {place} too", listener.port))
                .or(format!("keep port {old_port} in both places"));
        }

        // Only the client has moved.
        let help = Help::from(format!("keep port {old_port} here"))
            .or(format!("make {server} listen on {port}"));
        if port_use.kind == UseKind::Published {
            help.or(format!("write `{port}:{old_port}`, to change only the outside port"))
        } else {
            help
        }
    }
}

/// Reports the `lost` connections to a server as one finding, at the first of them.
pub(super) fn report(lost: &[LostConnection], server: &Named<Service>, context: &mut RuleContext) {
    let Some((first, others)) = lost.split_first() else { return };
    let Some(place) = first.places().next() else { return };
    let name = backticked_name(server);

    let finding = context.report_known_part(place, first.message(&name));
    // The finding belongs to the service whose edit causes it.
    let edited_caller =
        first.caller.as_ref().filter(|_| first.mismatch.moved_side() == MovedSide::Use);
    finding.service = Some(edited_caller.map_or(&server.name.value, |it| &it.service).clone());
    finding.essential_note(evidence(&first.mismatch.listener));

    let mut clauses = vec![first.clause()];
    for clause in others.iter().map(LostConnection::clause) {
        if clauses.len() <= MAX_OTHERS && !clauses.contains(&clause) {
            clauses.push(clause);
        }
    }
    if clauses.len() > 1 {
        finding.essential_note(format!("Also, {}.", clauses[1..].join(", and ")));
    }
    // The rule's usual level is info, but here the earlier version shows that the two belong together.
    finding.help(first.help(&name)).at_least(Severity::Warning);
}

/// Says how we know of a listener.
fn evidence(Listener { port, source, .. }: &Listener) -> String {
    match source {
        ListenerSource::Setting(name) if name.is_empty() => {
            format!("Its command sets port {port}.")
        }
        ListenerSource::Setting(name) => format!("Port {port} comes from {}.", backticked(name)),
        ListenerSource::Config { file, line } => format!("Port {port} comes from {file}:{line}."),
        ListenerSource::Default => format!("Port {port} is the default of its image."),
        ListenerSource::StandIn(UseKind::Published) => {
            format!("Its published port leads to {port}.")
        }
        ListenerSource::StandIn(_) => format!("Its health check uses port {port}."),
    }
}
