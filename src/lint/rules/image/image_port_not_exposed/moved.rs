//! A change moves a program or something that connects to it to another port, but not both.

use std::collections::BTreeMap;

use swarm_plan_core::plan::diff::Diff;
use swarm_plan_core::source::{Files, Named};
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::calls::config::config_files;
use crate::behavior::calls::config::mounts::ContainerMounts;
use crate::behavior::calls::hide::HiddenPlaces;
use crate::behavior::calls::{self, ServiceCall, ServiceId, incoming};
use crate::behavior::listening::{
    ListenerSource, MovedSide, PortChange, PortMismatch, PortUse, ServicePorts, StockServer,
    UseKind, has_number,
};
use crate::behavior::program_settings::ProgramSetting;
use crate::behavior::service_update::ServiceUpdate;
use crate::behavior::services::{has_unknown_variable, known_replica_count};
use crate::rules::framework::rule::{RuleContext, StackOnCluster};
use crate::rules::image::image_port_not_exposed::wording::{LostConnection, report};
use crate::rules::image::image_port_not_exposed::{mounted_files, served};
use crate::rules::shared::built::is_built;

/// Reports each service that the change cuts off from a published port, a proxy, its health check or a caller.
///
/// For example, `PORT` changes from 3000 to 8080, but `ports` still has `80:3000`.
pub(super) fn check(diff: &Diff, deployment: &StackOnCluster, context: &mut RuleContext) {
    let stack = deployment.stack;
    let comparison = StackComparison::new(diff, stack, context.files());
    if comparison.edited.is_empty() {
        return;
    }

    let hidden = HiddenPlaces::new(stack, context.sources());
    for (id, calls) in comparison.affected_servers(context.calls()) {
        let Some(server) = id.find(stack) else { continue };
        let mut lost = comparison.lost_connections(&id, server, &calls);
        // The message names the ports, so it would reveal one that comes from a secret or from outside the repository.
        lost.retain(|it| !it.is_hidden(&hidden));
        report(&lost, server, context);
    }
}

/// Both versions of a stack.
struct StackComparison<'a> {
    stack: &'a Stack,
    /// The earlier stack with its configuration files. `None` if the old side is a swarm.
    earlier_stack: Option<&'a Stack>,
    /// The texts of the settings files that each service mounts, by its key. Empty unless a port may have changed.
    mounted_files: BTreeMap<String, Vec<String>>,
    /// The services that both have, by their keys.
    updates: BTreeMap<&'a str, ServiceUpdate<'a>>,
    /// The earlier versions of those whose settings or configuration files may differ.
    edited: BTreeMap<&'a str, Named<Service>>,
}

impl<'a> StackComparison<'a> {
    fn new(diff: &'a Diff, stack: &'a Stack, files: &dyn Files) -> Self {
        let updates = ServiceUpdate::all(diff, stack).into_iter();
        let updates: BTreeMap<_, _> = updates.map(|it| (it.service.name.as_str(), it)).collect();

        let earlier_stack = diff.running.facts.stack.as_deref();
        let earlier_files = earlier_stack.map(|it| &it.context.config_texts.contents);
        let has_edited_file =
            earlier_files.is_some_and(|it| *it != stack.context.config_texts.contents);
        let edited = updates.iter().filter(|(_, it)| it.is_edited() || has_edited_file);
        let edited = edited.map(|(key, it)| (*key, it.earlier_service())).collect();
        let mounted_files = mounted_files::read(diff, stack, files);
        Self { stack, earlier_stack, mounted_files, updates, edited }
    }

    fn is_own(&self, id: &ServiceId) -> bool {
        id.stack == self.stack.context.stack_name
    }

    /// Returns the services whose connections the change may break: those that it edits, and those that an edited
    /// service connects to. Each comes with those of the `calls` to it in which either end is edited.
    ///
    /// A call is an address in a service's settings, such as `DB_URL=postgres://db:5432`.
    fn affected_servers<'c>(
        &self,
        calls: &'c [ServiceCall],
    ) -> BTreeMap<ServiceId, Vec<&'c ServiceCall>> {
        let stack = &self.stack.context.stack_name;
        let id = |key: &str| ServiceId { stack: stack.clone(), service: key.to_owned() };
        let mut servers: BTreeMap<_, _> =
            self.edited.keys().map(|it| (id(it), Vec::new())).collect();

        let is_edited = |it: &ServiceId| self.is_own(it) && self.edited.contains_key(&*it.service);
        for call in calls {
            // If several services have the host's name, it is unknown whose ports count.
            if let Some(server) = only_server(call)
                && (is_edited(server) || is_edited(&call.caller))
            {
                servers.entry(server.clone()).or_default().push(call);
            }
        }
        servers
    }

    /// Returns the connections that reached `server` before the change, and lead to a closed port after it. They come
    /// from its own settings, such as a published port or its health check, or from other services.
    ///
    /// `calls` are the addresses of the server in the settings of this stack's services.
    fn lost_connections(
        &self,
        id: &ServiceId,
        server: &Named<Service>,
        calls: &[&ServiceCall],
    ) -> Vec<LostConnection> {
        // Only a service of this stack that exists before and after the change has an `update`.
        let update = self.updates.get(&*id.service).copied().filter(|_| self.is_own(id));
        let is_new = self.is_own(id) && update.is_none();
        // A new service had no connections, and one without replicas is meant to have none.
        if is_new || known_replica_count(server) == Some(0) {
            return Vec::new();
        }

        let ports = self.ports_of(server, update);
        let connection = |mismatch, caller: Option<&ServiceId>| LostConnection {
            mismatch,
            caller: caller.cloned(),
            is_caller_in_stack: caller.is_none_or(|it| self.is_own(it)),
            is_server_in_stack: update.is_some(),
        };
        let mut lost: Vec<_> =
            ports.own_mismatches().into_iter().map(|it| connection(it, None)).collect();

        // The earlier versions of other stacks are not known, so their calls count as unchanged.
        let from_outside =
            update.into_iter().flat_map(|it| incoming::to_service(self.stack, it.service));
        let from_outside: Vec<_> = from_outside.filter(|it| only_server(it) == Some(id)).collect();
        let calls: Vec<_> = calls.iter().copied().chain(&from_outside).collect();
        // Take one caller at a time, because each has its own earlier version to compare with.
        for calls in calls.chunk_by(|one, other| one.caller == other.caller) {
            let mismatches = self.mismatches_of_caller(calls, &ports);
            lost.extend(mismatches.into_iter().map(|it| connection(it, Some(&calls[0].caller))));
        }

        lost.retain(|it| {
            // The checks that need no earlier version may already warn about this port.
            let is_reported = it.is_caller_in_stack
                && it.is_server_in_stack
                && served::warns_of(&it.mismatch.port_use, server, self.stack);
            !is_reported && !self.may_answer(&it.mismatch, server, update)
        });
        lost
    }

    /// Reads both versions of a server. Without an `update`, it is in another stack, and counts as unchanged.
    fn ports_of(&self, server: &Named<Service>, update: Option<ServiceUpdate>) -> PortChange {
        let stack = self.stack;
        let earlier = update.and_then(|_| self.edited.get(server.name.as_str())).unwrap_or(server);
        let earlier_mounts = update.and_then(|_| self.earlier_mounts(&server.name));
        let earlier_files = earlier_mounts.map(|(service, stack)| config_files(service, stack));
        let files = update.map(|_| config_files(server, stack));
        PortChange {
            before: ServicePorts::of(earlier, &earlier_files.unwrap_or_default(), stack),
            after: ServicePorts::of(server, &files.unwrap_or_default(), stack),
        }
    }

    /// Returns a version of a service that mounts the files which it had before the change, and the stack with their
    /// contents. A swarm has no files, but a config that keeps its name keeps its content.
    fn earlier_mounts(&self, key: &str) -> Option<(&'a Named<Service>, &'a Stack)> {
        if let Some(stack) = self.earlier_stack {
            return Some((stack.service(key)?, stack));
        }
        let update = self.updates.get(key).filter(|it| !changes_files(**it))?;
        Some((update.service, self.stack))
    }

    /// Returns the connections of one caller that reached a server before the change, and miss its port afterwards.
    ///
    /// `calls` are the addresses of the server in the caller's settings after the change, and must not be empty.
    /// `ports` has the server's ports in both versions.
    fn mismatches_of_caller(
        &self,
        calls: &[&ServiceCall],
        ports: &PortChange,
    ) -> Vec<PortMismatch> {
        let id = &calls[0].caller;
        let Some(caller) = id.find(self.stack) else { return Vec::new() };
        let after: Vec<_> =
            calls.iter().filter_map(|it| PortUse::of_call(it, caller, self.stack)).collect();
        let Some(earlier) = self.edited.get(&*id.service).filter(|_| self.is_own(id)) else {
            // The caller is not edited, or is in another stack, so assume that it used the same ports before.
            return ports.mismatches(&after, &after);
        };

        // Addresses can be in config files too. `mounting` is a version of the caller that mounts the earlier files,
        // and `stack` has their contents. If those are unknown, the current contents stand in for them.
        let (mounting, stack) = self.earlier_mounts(&id.service).unwrap_or((earlier, self.stack));
        let mut earlier_calls = calls::unresolved(earlier, mounting, stack);
        // The earlier calls are not resolved, so only their host tells that they went to this server.
        earlier_calls.retain(|old| calls.iter().any(|it| it.host == old.host));
        let before = earlier_calls.iter().filter_map(|it| PortUse::of_call(it, earlier, stack));
        ports.mismatches(&before.collect::<Vec<_>>(), &after)
    }

    /// Whether a connection that seems to miss the server's port may still work, so that the `mismatch` must not be
    /// reported. For example, a mounted file may make the server listen on that port too.
    ///
    /// `port_use` is the connection, `listener` the port that the server seems to open, and `old_port` the one on which
    /// both agreed before the change. `update` is `None` for a server in another stack.
    fn may_answer(
        &self,
        mismatch: &PortMismatch,
        server: &Named<Service>,
        update: Option<ServiceUpdate>,
    ) -> bool {
        let PortMismatch { port_use, listener, old_port } = mismatch;
        // A port that the user has configured is more reliable than an image's default, or a guess from a health check.
        let is_stated =
            matches!(listener.source, ListenerSource::Setting(_) | ListenerSource::Config { .. });
        let stock = StockServer::of(server, self.stack);
        let is_in_settings = settings_mention(server, stock.as_ref(), port_use.port);
        // A well-known program can have further ports, or settings that open them without naming the number.
        if stock.is_some_and(|it| self.may_open_other_port(&it, mismatch, server, update)) {
            return true;
        }

        let Some(update) = update else {
            // The files of another stack are not read, so any mount may replace a port that is only a default or a
            // guess.
            let has_mounts = !server.configs.is_empty() || !server.volumes.is_empty();
            return is_in_settings || (has_mounts && !is_stated);
        };

        let mut files = self.mounted_files.get(&server.name.value).into_iter().flatten();
        let is_mentioned = is_in_settings || files.any(|it| has_number(it, port_use.port));
        // A custom build or an unknown variable can replace the image's default port.
        let is_default_doubtful = listener.source == ListenerSource::Default
            && (is_built(server, self.stack) || has_unknown_variable(server));
        let may_be_set_elsewhere =
            is_mentioned || is_default_doubtful || self.gets_unread_file(update);
        if !is_stated && may_be_set_elsewhere {
            return true;
        }

        // Only the server has moved. That is harmless if its setting is just the port that the program shows in links.
        if mismatch.moved_side() == MovedSide::Listener {
            return is_outside_port(mismatch);
        }
        // The connection has moved. A setting that mentions its new port may open it, and so may a different image.
        if is_mentioned || update.replaces_image() {
            return true;
        }
        // So may an image that exposes it, unless a setting replaces that port: with `EXPOSE 80` and `PORT=8080`, port
        // 80 is taken to be closed.
        let Some(image) = self.stack.images.config(server) else { return false };
        let exposes = |port: u32| image.tcp_ports().any(|it| it == port);
        let replaces_exposed_port = is_stated && !exposes(*old_port);
        exposes(port_use.port) && !replaces_exposed_port
    }

    /// Whether a `server` with a well-known image (`stock`) may listen on the port that a `mismatch` connects to,
    /// although no visible setting names that port. `update` is `None` for a server in another stack, whose files are
    /// not read.
    fn may_open_other_port(
        &self,
        stock: &StockServer,
        mismatch: &PortMismatch,
        server: &Named<Service>,
        update: Option<ServiceUpdate>,
    ) -> bool {
        let source = &mismatch.listener.source;
        // A setting that moves, as from `PGPORT=5433` to `PGPORT=5434`, closes its old port.
        if mismatch.moved_side() == MovedSide::Listener
            && matches!(source, ListenerSource::Setting(_))
        {
            return false;
        }

        // Any other port is closed only if all settings that could open it have been read. The mounted files count as
        // read if the known port comes from one of them, or if `mounted_files` has their texts.
        let is_from_config = matches!(source, ListenerSource::Config { .. });
        let has_mounted_files =
            || self.mounted_files.get(&server.name.value).is_some_and(|it| !it.is_empty());
        let are_files_read = update.is_some() && (is_from_config || has_mounted_files());
        !stock.opens_only_by_name(mismatch.port_use.port, are_files_read)
    }

    /// Whether a change may give a service settings from a file that the repository lacks.
    fn gets_unread_file(&self, update: ServiceUpdate) -> bool {
        let mounts = ContainerMounts::of(update.service, self.stack).all;
        changes_files(update) && mounts.iter().any(|it| it.source.is_none())
    }
}

/// Returns the service to which a call connects, if it can only be one.
fn only_server(call: &ServiceCall) -> Option<&ServiceId> {
    call.target().filter(|it| call.is_connection() && it.others.is_empty()).map(|it| &it.service)
}

fn changes_files(update: ServiceUpdate) -> bool {
    let mut fields = update.change.fields.iter();
    fields
        .any(|field| ["configs", "secrets", "volumes"].iter().any(|it| field.name.starts_with(it)))
}

/// Whether a variable or the command has a number. A URL is the address of something else.
fn settings_mention(service: &Service, stock: Option<&StockServer>, port: u32) -> bool {
    let mut settings = ProgramSetting::all(service);
    settings.retain(|setting| {
        setting.is_argument() || !stock.is_some_and(|it| it.ignores(&setting.name))
    });
    settings.iter().any(|it| !it.value.contains("://") && has_number(&it.value, port))
}

/// Whether a variable has followed the published port, as `SSH_PORT=2222` does with `2222:22`. Unless its name says
/// otherwise, it then tells the program which port to show in its links.
fn is_outside_port(PortMismatch { port_use, listener, .. }: &PortMismatch) -> bool {
    !listener.is_main
        && port_use.kind == UseKind::Published
        && port_use.name == listener.port.to_string()
}
