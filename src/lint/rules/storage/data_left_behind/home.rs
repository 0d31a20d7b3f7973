//! Asks whether a running service can still run on its *homes*: the nodes on which it last had its data.
//!
//! Comparing constraints cannot tell. A label can move to another node, and `node.hostname == db-1` can mean the same
//! node as `node.labels.db == true`, or another.

use std::collections::BTreeSet;

use swarm_plan_core::cluster::NodeStatus;
use swarm_plan_core::cluster::running::RunningService;
use swarm_plan_core::plan::diff::Change;
use swarm_plan_core::plan::moved::{allowed_nodes, may_run_on};
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::Service;
use swarm_plan_core::swarm::spec::{Mode, ServiceSpec};

use crate::behavior::message_format::{backticked, backticked_sorted_list};
use crate::behavior::services::backticked_name;
use crate::rules::framework::acceptance;
use crate::rules::framework::finding::{Finding, Help, LeftData, Stated};
use crate::rules::framework::rule::{RuleContext, StackOnCluster};
use crate::rules::storage::data_left_behind::moved::{AddedConstraints, NodeStorage, node_storage};

/// A service with data on its nodes, whose tasks show which nodes those are.
pub(super) struct DataHomes<'a> {
    running: &'a RunningService,
    new: &'a ServiceSpec,
    service: &'a Named<Service>,
    deployment: &'a StackOnCluster<'a>,
    storage: NodeStorage<'a>,
    /// The ids of the nodes.
    homes: BTreeSet<&'a str>,
}

impl<'a> DataHomes<'a> {
    /// Finds the *homes* of a service with local data: the nodes on which it last ran. `old` is its running spec.
    ///
    /// Returns `None` if it has no such data, if it can't move, or if the swarm doesn't show where it has run or where
    /// the `new` spec can run.
    pub(super) fn find(
        old: &ServiceSpec,
        new: &'a ServiceSpec,
        service: &'a Named<Service>,
        deployment: &'a StackOnCluster<'a>,
    ) -> Option<Self> {
        let running = deployment.cluster.running.as_ref()?.service(&old.name)?;
        let homes = running.versions().last_nodes();
        let can_move = match &new.mode {
            Mode::Replicated(it) => it.replicas != Some(0),
            // On several nodes, each task has its own data. A global service on a single node is like one replica.
            Mode::Global(_) => homes.len() == 1,
            _ => false,
        };
        if homes.is_empty() || !can_move {
            return None;
        }

        let storage = node_storage(old, new, service, deployment.stack)?;
        // A constraint with an unset variable, or a spec that no node allows, doesn't show where the service will go.
        let is_placement_known = !service.constraints().iter().any(|it| it.place.is_unset())
            && !allowed_nodes(new, deployment.cluster).is_empty();
        is_placement_known.then_some(Self { running, new, service, deployment, storage, homes })
    }

    /// Reports that the service can no longer run on a *home*, a node that has its data, and returns `true`. For
    /// example, its constraint changes from `node.hostname == w1` to `w2`, but its local volume stays on `w1`.
    ///
    /// If it can still use all homes, this checks whether it has moved earlier, and returns `false`, so that the caller
    /// looks for other risks.
    pub(super) fn check(&self, change: &Change, context: &mut RuleContext) -> bool {
        let Some(home) = self.homes.iter().find(|it| self.cannot_run_on(it)) else {
            self.check_past_move(context);
            return false;
        };

        let NodeStorage { name, kind, .. } = self.storage;
        let state = self.state_of(home);
        let has_left = self.deployment.cluster.node(home).is_none();
        let is_down = self.is_down(home);
        let home = backticked(self.node_name(home));
        let message = format!(
            "{} will start on another node without its data: the {kind} {} stays on {home}{state}",
            backticked_name(self.service),
            backticked(name),
        );
        let help: Help = if has_left {
            "restore a backup on the new node before the deploy".into()
        } else if is_down {
            Help::from(format!("bring {home} back, and keep the service there"))
                .or("restore a backup on the new node before the deploy")
        } else {
            format!("copy the {kind} to the new node before the deploy").into()
        };

        // If the service is unchanged, any restart would move it, so the finding does not count as new in this change.
        let needs_no_deploy = change.fields.is_empty() && self.running.spec.name == self.new.name;
        let finding = self.report(&self.running.spec, message, needs_no_deploy, context);
        finding.help(help);
        finding.add_facts(
            (!needs_no_deploy).then(|| LeftData::on_node(name, &self.running.spec.name).into()),
        );
        true
    }

    /// Reports a service that has left its data before this deploy: it runs on another node than its first tasks did,
    /// and can't go back there. `homes` are the nodes on which it has run last.
    fn check_past_move(&self, context: &mut RuleContext) {
        let versions = self.running.versions();
        let Some(task) = versions.original_tasks().find(|it| self.cannot_run_on(&it.node)) else {
            return;
        };
        // The spec that this task had shows which storage it left on its node.
        let earlier = self.running.made_from(versions.version_of(task));
        let storage = node_storage(&earlier, self.new, self.service, self.deployment.stack);
        let Some(NodeStorage { name, kind, .. }) = storage else { return };

        let home = backticked(self.node_name(&task.node));
        let now = backticked_sorted_list(self.homes.iter().map(|it| self.node_name(it)));
        let message = format!(
            "{} has moved to {now} without its data, unless you copied the {kind} {} from {home}{}",
            backticked_name(self.service),
            backticked(name),
            self.state_of(&task.node)
        );
        let finding = self.report(&earlier, message, true, context);
        // A finding that doesn't depend on the change gets no note with an ignore comment, so this help has to name it.
        let comment = acceptance::comment(&finding.name_in_comment());
        finding.help(
            Help::from(format!(
                "save what it has written on {now}, and then move it back to {home}"
            ))
            .or(format!("accept the move with the comment `{comment}`")),
        );
    }

    /// Reports that the service moves away from its data, compared with the `earlier` spec. With `needs_no_deploy`, the
    /// move doesn't depend on this change, so the finding doesn't count as new.
    fn report<'f>(
        &self,
        earlier: &ServiceSpec,
        message: String,
        needs_no_deploy: bool,
        context: &'f mut RuleContext,
    ) -> &'f mut Finding<Stated> {
        // Point at the new constraint, which an ignore comment has to name. Without one, as when a label moves to
        // another node, it names the nodes that the service leaves. The same comment then works before and after the
        // move.
        let added = AddedConstraints::between(earlier, self.new, self.service);
        let (span, accepted) = added.map_or_else(
            || (self.service.name.span(), self.abandoned_nodes()),
            |it| (it.span, it.destinations),
        );

        let draft =
            context.draft().with_acceptance_keys(accepted).of_every_restart_if(needs_no_deploy);
        let finding = draft.report(span, message);
        finding.service = Some(self.service.name.value.clone());
        finding.note(self.storage.note)
    }

    /// Returns the names of the nodes on which the service has run, and no longer can.
    fn abandoned_nodes(&self) -> Vec<String> {
        let used: BTreeSet<_> = self.running.versions().served().map(|it| &it.node).collect();
        used.into_iter()
            .filter(|it| self.cannot_run_on(it))
            .map(|it| self.node_name(it).to_owned())
            .collect()
    }

    /// Whether the new spec cannot run on the node with this id.
    fn cannot_run_on(&self, node: &str) -> bool {
        !may_run_on(self.new, node, self.deployment.cluster)
    }

    /// Returns the clause that says why the data on a node is out of reach, or an empty string.
    fn state_of(&self, node: &str) -> &'static str {
        if self.deployment.cluster.node(node).is_none() {
            ", which has left the swarm"
        } else if self.is_down(node) {
            ", which is down"
        } else {
            ""
        }
    }

    fn is_down(&self, node: &str) -> bool {
        let cluster = self.deployment.cluster;
        cluster.node(node).is_some_and(|it| cluster.nodes[it].state.value == NodeStatus::Down)
    }

    /// Returns the name of a node, or its id if it has left the swarm.
    fn node_name(&self, id: &'a str) -> &'a str {
        let cluster = self.deployment.cluster;
        cluster.node(id).map_or(id, |it| &cluster.nodes[it].name.value)
    }
}
