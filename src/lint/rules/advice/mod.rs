//! Advice that removes, restarts or moves something.
//!
//! Such advice is a [`SuggestedAction`], and [`SuggestedAction::losses`] says what following it would cost.
//! [`SuggestedAction::help_with_caveats`] prints it with that cost, and [`SuggestedAction::if_harmless`] withholds it
//! unless it costs nothing. `tests/advice.rs` fails for a help that goes around them.
//!
//! Start with the actions in this file, and their costs in `loss`. `workload`, `routes`, `dependents`, `needs`,
//! `nodes` and `rename` work out which costs apply. `remedies` words the fixes that the simulation has tried.

pub mod dependents;
mod loss;
mod needs;
mod next_name;
mod nodes;
mod remedies;
mod rename;
mod routes;
mod workload;

pub use loss::ActionCost;
pub(crate) use next_name::{ContentHashes, next_name};
pub use nodes::{Drain, NodeChange};
pub(crate) use nodes::{label_command, misspelled_label};
pub use remedies::{RemedyWriter, known_as};
pub use rename::{ObjectNames, ObjectRename, new_name};
pub use workload::Workload;

use std::collections::BTreeSet;

use swarm_plan_core::cluster::Cluster;
use swarm_plan_core::image::{self, RecognizedImage};
use swarm_plan_core::plan::diff::Diff;
use swarm_plan_core::plan::{self, Quorum};
use swarm_plan_core::source::{Named, ValueLocation};
use swarm_plan_core::stack::field::FieldValue;
use swarm_plan_core::stack::model::{Mount, Port};
use swarm_plan_core::stack::{Object, Service, Stack};
use swarm_plan_core::swarm::lifetime;
use swarm_plan_core::swarm::spec::{ServiceSpec, Specs};
use swarm_plan_core::unused::{ObjectUsers, Unused};
use swarm_plan_core::value::shared_paths::SharedPaths;
use swarm_plan_core::watch::{Progress, ProgressDetails};

use crate::behavior::calls::broken::lost_names;
use crate::behavior::calls::published::{PortNeed, PortUser, PublishedPort};
use crate::behavior::calls::{ServiceCall, incoming};
use crate::behavior::message_format::{backticked, backticked_short_list};
use crate::behavior::services::{
    known_replica_count, may_be_global, may_skip_virtual_ip, may_start_first,
};
use crate::deploy_tools::command::{SuggestedCommand, SwarmSelection};
use crate::rules::framework::finding::{CostRole, Help, with_clause};
use crate::rules::framework::rule::RuleContext;
use crate::rules::shared::engines::UPDATES_ALIASES_SINCE;

/// Something that a report tells people to do, and that can cost them data, tasks, callers, routes or the quorum.
///
/// For example, "add a constraint" is a `Move`. If the service has a local volume, the cost is that its data has to
/// be copied first. There are three ways to deal with that:
///
/// - [`Self::help_with_caveats`] returns the help of a finding, with the warning about the data as a note.
/// - [`Self::sentence_with_caveats`] appends the warning to the advice, for places that take a single text.
/// - [`Self::if_harmless`] returns `None`, so that an automatic fix doesn't add the constraint.
#[derive(Debug)]
pub enum SuggestedAction<'a> {
    /// Remove a service. Holds the services of its stack that can take over its routes.
    Remove(&'a ServiceSpec, &'a Specs),
    /// Like `Remove`, before the deploy of the service that needs its port or its storage.
    Replace(&'a ServiceSpec, &'a Specs),
    /// Like `Replace`, for a service that has left its file, and that others may still call.
    RemoveOrphan {
        spec: &'a ServiceSpec,
        others: &'a Specs,
        diff: &'a Diff<'a>,
        context: &'a RuleContext<'a>,
    },
    /// Remove a service, which the next deploy creates again.
    Recreate(&'a ServiceSpec, &'a SharedPaths),
    /// Remove a config, a secret or a network.
    RemoveObject(&'a Unused, &'a ObjectUsers<'a>),
    /// Remove the lock of a database that waits for its restore.
    Unlock,
    /// Remove a stack.
    RemoveStack,
    /// Like `RemoveStack`, for one whose services are known, as are the `others` of its swarm.
    RemoveOrphanedStack { specs: &'a Specs, others: &'a Specs },

    /// Replace the tasks of a service, of which some do not run.
    Restart(Workload),
    /// Replace the tasks of a healthy service, so that they return from these moves.
    Spread(&'a plan::PlannedService<'a>, &'a [plan::DisplacedTask]),
    /// Drain a node, as far as one service is concerned.
    Drain(Drain<'a>),
    /// Reboot the node with this index.
    Reboot(u32, &'a Quorum),
    /// Install another version of Docker on nodes.
    UpdateDocker,
    /// Leave the swarm on all nodes, and create a new one.
    RecreateSwarm,
    /// Run a newer major version of this image.
    Upgrade(&'a str),
    /// Return a service to its previous spec.
    RollBack(&'a Progress, &'a ProgressDetails),
    /// Give a service a constraint that may exclude its node.
    Move(Workload),
    /// Run fewer tasks of a service.
    ScaleDown(Workload),
    /// Like `ScaleDown`, to 1 replica, whatever the mode of the service is.
    RunOne(&'a Named<Service>, &'a Stack),
    /// Mount a volume at a path whose files are in the task so far.
    AddVolume(&'a Named<Service>, &'a Stack),
    /// Keep the files of a mount in another place.
    ReplaceMount,
    /// Mount another volume that exists.
    SwitchVolume,
    /// Create the volume of a mount again, with the same driver and device.
    RecreateVolume(&'a Mount, &'a Stack),
    /// Change the options of a network, which Docker does not update.
    EditNetwork,
    /// Add a network to a service, or to the one that it calls.
    JoinNetwork { service: &'a Service, call: Option<&'a ServiceCall>, stack: &'a Stack },
    /// Give a service that may be running a network alias. `None` stands for a service that is not known.
    AddAlias(Option<&'a Named<Service>>, &'a Stack),
    /// Change the options of a volume whose files are on a server or in a directory.
    EditVolume,
    /// Change a file that may be a config.
    EditConfig,
    /// Change the file with this absolute path, which a stack may have as a config or in a bind mount.
    EditFile(&'a str, &'a Stack),
    /// Change the content of a config or a secret.
    EditContent(Object),
    /// Change `deploy.mode`.
    ChangeMode,
    /// Run a service on every node.
    RunEverywhere(&'a Service),
    /// Take a service out of its stack file.
    LeaveStack,
    /// Replace a service with a container that Swarm does not manage.
    LeaveSwarm,
    /// Publish the ports of a service in host mode, on every node.
    UseHostPorts(&'a Service),
    /// Take a file out of Git.
    Untrack,
    /// Take this number of env files out of Git.
    UntrackEnvFiles(usize),
    /// Make a program ask for a password.
    RequireLogin,
    /// Stop publishing a port.
    ClosePort(&'a Port, &'a RuleContext<'a>),
    /// Take a port from a running service, so that the deploy can give it to another.
    FreePort,
    /// Make updates stop a task first. Holds the place of the order that is written.
    StopFirst(ValueLocation, &'a Service),
    /// Restart a server whenever it exits. Holds the place of the condition that is written.
    RestartAlways(ValueLocation),
    /// Change the nodes with these indexes, in a swarm with these services.
    ChangeNodes {
        change: NodeChange<'a>,
        nodes: &'a [u32],
        cluster: &'a Cluster,
        services: Vec<&'a ServiceSpec>,
        shared_paths: &'a SharedPaths,
    },
}

impl SuggestedAction<'_> {
    /// Returns what the user would lose by following this advice, such as data, routes or uptime. The list is empty if
    /// we know of no harm.
    ///
    /// For example, `Recreate` means removing a service and deploying it again, which takes it and its routes down
    /// until the deploy. [`Self::help_with_caveats`] adds these costs to a help, and [`Self::if_harmless`] withholds
    /// advice that has any. Each `of_…` function returns the costs of one kind of action, if they apply.
    pub fn losses(&self) -> Vec<ActionCost> {
        let mut losses = Vec::new();
        match self {
            Self::Remove(spec, others) => {
                losses.extend(routes::cost_of_removing([*spec], others));
                losses.extend(workload::data_in_task(spec));
            }
            Self::RemoveOrphan { spec, others, diff, context } => {
                losses.extend(callers_of_orphan(spec, diff, context));
                losses.extend(SuggestedAction::Replace(spec, others).losses());
            }
            Self::Replace(spec, others) => {
                losses.push(ActionCost::DownUntilReplaced);
                losses.extend(SuggestedAction::Remove(spec, others).losses());
            }
            Self::Recreate(spec, shared_paths) => {
                let service = Workload::of_spec(spec, shared_paths);
                losses.push(ActionCost::DownUntilDeploy);
                losses.extend(routes::of_service(spec));
                losses.extend(service.data_in_task().or_else(|| service.data_of_unpinned()));
            }
            Self::RemoveObject(object, users) => {
                losses.extend(users.need(object).then_some(ActionCost::Object));
            }

            Self::Restart(service) => losses.extend(service.data_of_unpinned()),
            Self::Spread(service, moves) => losses = of_spread(service, moves),
            Self::Drain(drain) => losses = drain.losses(),
            Self::Reboot(node, quorum) => losses.extend(of_reboot(*node, quorum)),
            Self::UpdateDocker => losses.push(ActionCost::TasksOfNode),
            Self::RecreateSwarm => losses.push(ActionCost::Swarm),
            Self::Upgrade(image) => {
                losses.extend(major_of_data(image).map(ActionCost::DataOfVersion));
            }
            Self::RollBack(progress, details) => losses.extend(of_rollback(progress, details)),
            Self::Move(service) => {
                let on_node = || service.local_data.clone().map(ActionCost::DataOnNode);
                losses.extend(service.data_in_task().or_else(on_node));
                losses.extend(service.host_port.map(ActionCost::Address));
            }

            Self::SwitchVolume => losses.push(ActionCost::FilesOfOldVolume),
            Self::ScaleDown(service) => losses.extend(service.data_of_replicas()),
            // A global service has to change its mode to run one replica, which Swarm can't do in an update.
            Self::RunOne(service, stack) => {
                losses.extend(may_be_global(service).then_some(ActionCost::Mode));
                losses.extend(Workload::of(service, stack).data_of_replicas());
            }
            Self::JoinNetwork { service, call, stack } => {
                losses.extend(of_joining(service, *call, stack));
            }

            Self::AddAlias(service, stack) => losses.extend(of_alias(*service, stack)),
            Self::EditNetwork => losses.push(ActionCost::Name(Object::Network)),
            Self::EditVolume => losses.push(ActionCost::Name(Object::Volume)),
            Self::EditConfig => losses.push(ActionCost::Name(Object::Config)),
            Self::EditFile(path, stack) => losses.extend(rename::of_edit(path, stack)),
            Self::EditContent(object) => losses.push(ActionCost::Name(*object)),
            Self::ChangeMode => losses.push(ActionCost::Mode),
            // Here the mode changes the other way, to `global`.
            Self::RunEverywhere(service) => {
                losses.extend((!may_be_global(service)).then_some(ActionCost::Mode));
            }

            Self::LeaveStack => losses.push(ActionCost::Orphan),
            Self::LeaveSwarm => losses.extend([ActionCost::PartsOfStack, ActionCost::Orphan]),
            // A port in host mode is only open on the nodes with a task, so this includes running on all of them.
            Self::UseHostPorts(service) => {
                losses.extend(needs::of_host_ports(service));
                losses.extend(SuggestedAction::RunEverywhere(service).losses());
            }
            Self::RequireLogin => losses.push(ActionCost::AnonymousClients),
            Self::Untrack => losses.push(ActionCost::FileOfClones),
            Self::UntrackEnvFiles(count) => losses.push(ActionCost::EnvFilesOfClones(*count)),
            Self::Unlock => losses.push(ActionCost::EmptyDatabase),
            Self::RemoveStack => losses.push(ActionCost::Stack),
            Self::RemoveOrphanedStack { specs, others } => losses = of_stack(specs, others),
            Self::FreePort => losses.push(ActionCost::PortUntilDeploy),

            Self::AddVolume(service, stack) => {
                losses.push(ActionCost::FilesOfTask);
                losses.extend(needs::of_volume(service, stack));
            }
            Self::ReplaceMount => losses.push(ActionCost::FilesOfMount),
            Self::RecreateVolume(mount, stack) => {
                losses
                    .extend(workload::owns_files(mount, stack).then_some(ActionCost::FilesOfMount));
            }

            Self::ClosePort(port, context) => {
                losses.push(ActionCost::Callers(callers(port, context)));
                losses.extend(context.stack().and_then(|it| routes::of_port(port, it)));
            }
            Self::StopFirst(order, service) => {
                losses.extend(of_anchor(*order, "update_config"));
                losses.extend(needs::of_stop_first(service));
                losses.extend(
                    (known_replica_count(service) == Some(1)).then_some(ActionCost::DownInUpdate),
                );
            }
            Self::RestartAlways(place) => losses.extend(of_anchor(*place, "restart_policy")),
            Self::ChangeNodes { change, nodes, cluster, services, shared_paths } => {
                losses.extend(change.loss(nodes, cluster, services, shared_paths));
            }
        }

        losses
    }

    /// Returns `advice`, which tells people to take the action, and its cost as one sentence. Rules use
    /// [`Self::help_with_caveats`] instead.
    pub fn sentence_with_caveats(&self, advice: impl Into<String>) -> String {
        self.losses().iter().fold(advice.into(), |text, loss| with_clause(&text, &loss.to_string()))
    }

    /// Returns the help of a rule that tells people to take the action. A further step gets a line of its own, and a
    /// risk to data becomes a note.
    ///
    /// Every option of `advice` gets the costs. Add an alternative that is another action afterwards, with [`Help::or`].
    pub fn help_with_caveats(&self, advice: impl Into<Help>) -> Help {
        self.losses().iter().fold(advice.into(), |help, loss| loss.added_to(help))
    }

    /// Returns `advice`, unless the action has a cost. For a fix, and for advice that has an alternative.
    pub fn if_harmless<T>(&self, advice: T) -> Option<T> {
        self.losses().is_empty().then_some(advice)
    }
}

/// Returns the help that removes a key or an option which has no effect.
pub(crate) fn remove_key(key: &str) -> Help {
    Help::naming(&backticked(key), |it| format!("remove {it}"))
}

/// Returns the help that keeps the files at a `path` of a task in a named volume, without its costs.
pub(crate) fn mount_volume_at(path: &str) -> Help {
    Help::naming(&backticked(path), |it| format!("mount a named volume at {it}"))
}

/// What remains of a leak if the secret only leaves the repository.
pub(crate) const STILL_INSPECTABLE: &str = "`docker service inspect` will still show the value";

/// Returns the help that keeps env files with passwords out of Git. `files` stands for `count` of them.
pub(crate) fn untrack_env_files(files: &str, count: usize) -> Help {
    SuggestedAction::UntrackEnvFiles(count)
        .help_with_caveats(format!("at least keep {files} out of Git"))
        .with_cost(CostRole::Consequence, STILL_INSPECTABLE)
}

/// Returns the words that explain the variable which a command has instead of an inferred stack name.
pub fn stack_placeholder_hint(guessed_stack: Option<&str>) -> &'static str {
    if guessed_stack.is_some() { " (set STACK to the stack name)" } else { "" }
}

/// Returns the help that removes a `service`, without its costs. `when` is empty, or continues the sentence, as in
/// ` first`. If `guessed_stack` is the name of its stack, a variable stands for that.
pub fn remove_service(
    swarm: &SwarmSelection,
    service: &str,
    guessed_stack: Option<&str>,
    when: &str,
) -> Help {
    Help::run(
        SuggestedCommand::docker(swarm, "service rm").into(),
        SuggestedCommand::local("").service(service, guessed_stack).into(),
        format!("{when}{}", stack_placeholder_hint(guessed_stack)),
    )
    .removing(service)
}

/// Returns the advice for a service whose tasks have failed for good, so that no deploy of the same spec starts them.
pub fn force_restart_advice(
    swarm: &SwarmSelection,
    spec: &ServiceSpec,
    shared_paths: &SharedPaths,
) -> String {
    // Docker's own waiting takes the end of a migration for a failure.
    let command =
        SuggestedCommand::docker(swarm, "service update --force --detach").argument(&spec.name);
    SuggestedAction::Restart(Workload::of_spec(spec, shared_paths))
        .sentence_with_caveats(format!("once the cause is fixed, run `{command}`"))
}

/// Returns the further step that a new alias needs if an update keeps a task, and the Engine may be too old for that.
fn of_alias(service: Option<&Named<Service>>, stack: &Stack) -> Option<ActionCost> {
    let may_keep_aliases = service.is_none_or(|service| {
        !may_skip_virtual_ip(service)
            && (may_start_first(service)
                || known_replica_count(service).is_none_or(|replicas| replicas > 1))
    });
    let may_be_old = stack.context.engine.is_none_or(|it| it < UPDATES_ALIASES_SINCE);
    (may_keep_aliases && may_be_old).then_some(ActionCost::AliasOfRunningService)
}

/// Returns the loss of the quorum, if the managers cannot do without a node.
fn of_reboot(node: u32, quorum: &Quorum) -> Option<ActionCost> {
    if quorum.survives(&[node]) {
        return None;
    }
    Some(ActionCost::Quorum { left: quorum.without(&[node]), managers: quorum.managers.len() })
}

/// Returns the loss of the default network, if a service or the one that it calls lists no network yet.
fn of_joining(service: &Service, call: Option<&ServiceCall>, stack: &Stack) -> Option<ActionCost> {
    let called = call.and_then(|it| it.target()?.service.find(stack));
    let has_none = service.networks.is_empty() || called.is_some_and(|it| it.networks.is_empty());
    (has_none && stack.services.len() > 1).then_some(ActionCost::DefaultNetwork)
}

/// Returns the cost of replacing the tasks of a healthy service.
fn of_spread(service: &plan::PlannedService, moves: &[plan::DisplacedTask]) -> Vec<ActionCost> {
    let update = service.spec.update_config.as_ref().filter(|it| !it.starts_first());
    let at_once = update.map_or(1, |it| it.parallelism);

    let losses = [
        (at_once == 0 || service.wanted() <= at_once).then_some(ActionCost::AllTasks),
        moves.iter().find_map(|it| it.left_behind.first()).cloned().map(ActionCost::DataOnNode),
        workload::data_in_task(service.spec),
        workload::first_host_port(service.spec).map(ActionCost::Address),
    ];
    losses.into_iter().flatten().collect()
}

/// Returns the services of all stacks that call a name which only `spec` still answers to.
fn callers_of_orphan(spec: &ServiceSpec, diff: &Diff, context: &RuleContext) -> Option<ActionCost> {
    let stack = context.stack()?;
    let mut callers = BTreeSet::new();
    for name in lost_names(diff).iter().filter(|it| it.service == spec.name) {
        let outside: Vec<_> = incoming::anywhere(stack, name.name).collect();
        let calls = context.calls().iter().chain(&outside);
        callers.extend(
            calls.filter(|it| name.breaks(it, stack, diff.running)).map(|it| it.caller.full_name()),
        );
    }

    (!callers.is_empty()).then(|| ActionCost::CallersOfName(callers.into_iter().collect()))
}

/// Returns what a user loses by removing the stack with these `specs`: the stack itself, its routes, and the calls to
/// it from the rest of the swarm, which is in `others`.
fn of_stack(specs: &Specs, others: &Specs) -> Vec<ActionCost> {
    let mut callers = BTreeSet::new();
    for (key, removed) in &specs.services {
        // The service may have moved to another stack, as from `shop_db` to `data_db`. A caller that also reaches it
        // there loses nothing.
        let suffix = format!("_{key}");
        let successors: Vec<_> =
            others.services.values().filter(|it| it.name.ends_with(&suffix)).collect();
        let is_cut_off = |caller: &&ServiceSpec| {
            lifetime::calls(caller, removed)
                && !successors.iter().any(|it| lifetime::calls(caller, it))
        };
        callers.extend(others.services.values().filter(is_cut_off).map(|it| it.name.clone()));
    }

    let mut losses = vec![ActionCost::Stack];
    if !callers.is_empty() {
        losses.push(ActionCost::CallersOfName(callers.into_iter().collect()));
    }
    losses.extend(routes::cost_of_removing(specs.services.values(), others));
    losses
}

/// Returns the services that call a published port at a node.
fn callers(port: &Port, context: &RuleContext) -> Vec<String> {
    let names: BTreeSet<_> =
        port_users(port, context).iter().map(|it| it.service.full_name()).collect();
    names.into_iter().collect()
}

fn port_users(port: &Port, context: &RuleContext) -> BTreeSet<PortUser> {
    let Some(stack) = context.stack() else { return BTreeSet::new() };
    let FieldValue::Known(published) = FieldValue::of(&port.published) else {
        return BTreeSet::new();
    };
    let Some(target) = &port.target else { return BTreeSet::new() };

    let port = PublishedPort { published: published.value, target: target.value, nodes: &[] };
    port.users(stack, context.calls())
}

/// The way to protect a port that stays published.
pub(crate) const USE_FIREWALL: &str = "use the firewall chain `DOCKER-USER` to limit access";

/// Returns the help for an exposed port that cannot be closed, because the Docker daemon connects to it. The daemon is
/// on no overlay network, so it has no other address to change to.
pub(crate) fn keep_port_for_daemon(port: &Port, context: &RuleContext) -> Option<Help> {
    let users = port_users(port, context);
    let purpose = users.first()?.purpose;
    let names: Vec<_> =
        users.iter().filter(|it| it.purpose == purpose).map(|it| it.service.full_name()).collect();
    let services = backticked_short_list(names.iter().map(String::as_str));
    let usage = match purpose {
        PortNeed::Logs => format!("sends the logs of {services} to it"),
        PortNeed::Image => format!("pulls the image of {services} from it"),
        PortNeed::Call => return None,
    };
    Some(format!("{USE_FIREWALL}; keep the port, because the Docker daemon {usage}").into())
}

/// Returns `help`, which changes the address of a call, with the cost of editing the file that has it.
pub(crate) fn with_file_edit_caveat(
    call: &ServiceCall,
    stack: &Stack,
    help: impl Into<Help>,
) -> Help {
    match &call.file {
        Some(file) => SuggestedAction::EditFile(&file.path, stack).help_with_caveats(help),
        None => help.into(),
    }
}

/// Returns the cost of editing a value under `key`, if it comes from an anchor.
fn of_anchor(place: ValueLocation, key: &'static str) -> Option<ActionCost> {
    place.via.map(|_| ActionCost::SharedAnchor(key))
}

/// Returns the downtime of a rollback that is stop-first although updates are not.
fn of_rollback(progress: &Progress, details: &ProgressDetails) -> Option<ActionCost> {
    // A rollback keeps the tasks of the previous spec.
    if progress.done == 0 || !details.rollback.changes_order {
        return None;
    }
    Some(ActionCost::StopsFirst {
        service: progress.service.clone(),
        is_down: details.rollback.stops_all_tasks,
    })
}

/// Returns the major version of an image, if it is that of a data store.
fn major_of_data(image: &str) -> Option<u32> {
    image::recognize_image(image).filter(RecognizedImage::is_stateful)?.major()
}
