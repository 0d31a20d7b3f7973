//! Detects an update that will run two copies of a database on the same data.
//!
//! ## Why
//!
//! With `order: start-first`, the new task starts while the old one is still running. Both then use the same data
//! directory, so the new task either fails to start or corrupts the data.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   db:
//!     image: postgres:17
//!     volumes: ["data:/var/lib/postgresql/data"]
//!     deploy:
//!       placement: {constraints: [node.labels.db == true]}
//!       update_config: {order: start-first}
//! volumes:
//!   data: {}
//! ```
//!
//! ## Fix
//!
//! Use `order: stop-first`, so that the old task stops before the new one opens the data:
//!
//! ```yaml good
//! services:
//!   db:
//!     image: postgres:17
//!     volumes: ["data:/var/lib/postgresql/data"]
//!     deploy:
//!       placement: {constraints: [node.labels.db == true]}
//!       update_config: {order: stop-first}
//! volumes:
//!   data: {}
//! ```
//!
//! ## Details
//!
//! This rule also covers applications with a built-in SQLite database, such as Uptime Kuma.
//!
//! Renaming the service causes the same problem if you deploy without `--prune`, because the old service keeps
//! running.
//!
//! ## Source
//!
//! SwarmKit's updater (`manager/orchestrator/update/updater.go`): Swarm stops the old task when the
//! new one runs. Reported in docker-library/postgres#171.

use swarm_plan_core::cluster::Cluster;
use swarm_plan_core::cluster::running::belongs_to_stack;
use swarm_plan_core::image;
use swarm_plan_core::plan::diff::{Diff, Object};
use swarm_plan_core::plan::moved::allowed_nodes;
use swarm_plan_core::source::{Named, ValueLocation};
use swarm_plan_core::stack::model::text;
use swarm_plan_core::stack::{Service, Stack};
use swarm_plan_core::swarm::convert::NAMESPACE_LABEL;
use swarm_plan_core::swarm::spec::{Mode, Mount, ServiceSpec};
use swarm_plan_core::value::constraint::{Key, Operator};
use swarm_plan_core::value::keyword::UpdateOrder;
use swarm_plan_core::value::namespace::Namespace;

use crate::behavior::constraints::parsed_constraints;
use crate::behavior::message_format::backticked;
use crate::behavior::mounts::{
    builtin_sqlite_path, data_mount, has_one_writer, innermost_mount, is_writable,
    starts_on_used_data,
};
use crate::behavior::services::{
    self, has_unknown_variable, known_replica_count, start_first_setting, unconfirmed_stack_name,
};
use crate::rules::advice::{SuggestedAction, remove_service};
use crate::rules::framework::assumption::Assumption;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::edit::Patch;
use crate::rules::framework::finding::FindingFact;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact, StackOnCluster};
use crate::rules::placement::placing::nodes_matching_constraints;
use crate::rules::shared::built::known_or_base;

pub(crate) const RULE: Rule = Rule {
    id: "single-writer-start-first",
    summary: "update runs 2 copies of a database on the same data",
    group: Group::Rollout,
    severity: Severity::Error,
    impact: RuleImpact::StopsTasks,
    check: Check::Several(&[Check::Service(check), Check::Change(check_renamed)]),
    in_table: Some("two copies share the data"),
    ..Rule::DEFAULT
};

/// Reports `start-first` for a database that needs its files to itself, since the old and the new task overlap. For
/// other images, a mounted `SQLite` file suggests the same.
///
/// The finding is certain only for the database's own image. One that is built on it can be a tool that just reads the
/// files.
fn check(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    let Some(order) = start_first_setting(service) else { return };
    let database = known_or_base(service, stack).filter(|it| it.product.single_writer);
    let shares_data = match &database {
        Some(known) => has_one_writer(service, known) && data_mount(service, known).is_some(),
        None => has_mounted_sqlite(service),
    };
    if !shares_data {
        return;
    }

    let patch = context
        .editable_entry_at(order.place.span)
        .and_then(|it| it.replace(UpdateOrder::StopFirst.as_str()));
    let message = format!(
        "an update will run 2 copies of {} on the same data",
        backticked(&service.name.value)
    );
    let finding = context
        .draft()
        .assuming_if(database.is_none() || is_built(service, stack), Assumption::Likely)
        .report(order, message);
    // A program that doesn't keep its files locked, as with Redis or SQLite, does start. It may then damage the data.
    let starts = database.as_ref().is_none_or(starts_on_used_data);
    finding.add_facts(starts.then_some(FindingFact::OnlyDamagesData));
    finding
        .note(
            "`start-first` starts the new task before the old one stops. This might damage the \
             data.",
        )
        .help(
            SuggestedAction::StopFirst(order.place, service)
                .help_with_caveats("use `order: stop-first`"),
        )
        .fix(Patch::risky(patch, "use `stop-first`"));
}

/// Whether a well-known application keeps its SQLite database on a mount that the next task gets too.
fn has_mounted_sqlite(service: &Service) -> bool {
    let may_use_server = !service.env_file.is_empty() || has_unknown_variable(service);
    let mount = builtin_sqlite_path(service).and_then(|path| innermost_mount(service, path));
    !may_use_server && mount.is_some_and(|it| is_writable(it) && it.source.is_some())
}

/// Reports a service that takes the data of one that keeps running, after the service or its stack was renamed.
fn check_renamed(diff: &Diff, deployment: &StackOnCluster, context: &mut RuleContext) {
    // Without `--prune`, the services that are no longer in the stack file stay in the swarm.
    let left = diff.left.iter().filter(|it| it.object == Object::Service);
    let left = left.filter_map(|it| Some(&diff.running.service(&it.name)?.spec));
    // A service with 0 replicas writes nothing, whether it is the old one or the new one.
    let left: Vec<_> = left
        .chain(services_under_old_stack_name(diff, deployment, context))
        .filter(|spec| !matches!(&spec.mode, Mode::Replicated(spec) if spec.replicas == Some(0)))
        .collect();
    if left.is_empty() {
        return;
    }

    for service in deployment.stack.services.iter().filter(|it| known_replica_count(it) != Some(0))
    {
        if let Some(shared) = shared_data(service, &left, deployment) {
            report_shared(service, &shared, diff, deployment, context);
        }
    }
}

/// Returns the services that keep running under an earlier name of the stack.
///
/// Docker cannot rename a stack. If `shop` is now deployed as `store`, it creates `store_db` and leaves `shop_db`
/// running.
fn services_under_old_stack_name<'a>(
    diff: &Diff,
    deployment: &StackOnCluster<'a>,
    context: &RuleContext,
) -> Vec<&'a ServiceSpec> {
    let cluster = deployment.cluster;
    let Some(running) = &cluster.running else { return Vec::new() };
    let running_specs = running.services.values().map(|it| &it.spec);
    let creates_a_service =
        || diff.specs.services.values().any(|it| !diff.running.services.contains_key(&it.name));

    let change = context.change_facts();
    if let Some(former) = change.deploy.as_ref().and_then(|it| it.former_stack.as_ref()) {
        running_specs.filter(|it| belongs_to_stack(&it.labels, &former.name)).collect()
    } else if running.is_real_swarm() && creates_a_service() {
        // A swarm does not record the earlier name of a stack, so it has to be guessed.
        running_specs.filter(|old| may_be_predecessor(old, diff, cluster)).collect()
    } else {
        Vec::new()
    }
}

/// Whether the deploy creates a service that has the same key as the running service `old`, and can share a node with
/// it. For example, `shop_db` and a new `store_db` both have the key `db`.
fn may_be_predecessor(old: &ServiceSpec, diff: &Diff, cluster: &Cluster) -> bool {
    let Some(old_stack) = old.labels.get(NAMESPACE_LABEL) else { return false };
    let Some(key) = Namespace(old_stack).key_of(&old.name) else { return false };
    let Some(new) = diff.specs.services.get(key) else { return false };

    let is_created = !diff.running.services.contains_key(&new.name);
    is_created && !allowed_nodes(old, cluster).is_disjoint(&allowed_nodes(new, cluster))
}

/// A mount to which both a service and one that has left the file write.
struct SharedData<'a> {
    old: &'a ServiceSpec,
    new: &'a ServiceSpec,
    source: &'a str,
    place: ValueLocation,
    /// Whether the new service starts although the old one uses the data.
    starts: bool,
}

/// Finds the data mount that a database `service` shares with one of the services that are `left` running, such as
/// itself under its old name. Only a program that needs its files to itself counts.
fn shared_data<'a>(
    service: &'a Named<Service>,
    left: &[&'a ServiceSpec],
    deployment: &'a StackOnCluster,
) -> Option<SharedData<'a>> {
    let known =
        known_or_base(service, deployment.stack).filter(|it| has_one_writer(service, it))?;
    let mount = data_mount(service, &known)?;

    let new = deployment.spec(service)?;
    let mut mounts = new.task_template.container_spec.mounts.iter();
    // A source with a template, such as `data-{{.Service.Name}}`, or with an unknown variable can name different
    // volumes.
    let data = mounts
        .find(|it| it.target == text(mount.target.as_ref()) && !it.source.contains(['{', '$']))?;

    let old = left.iter().copied().find(|old| writes_to(old, data))?;
    Some(SharedData {
        old,
        new,
        source: &data.source,
        place: mount.place,
        starts: starts_on_used_data(&known),
    })
}

/// Whether a running service can write to the mount `data`, and may be a database.
fn writes_to(old: &ServiceSpec, data: &Mount) -> bool {
    let container = &old.task_template.container_spec;
    let is_same =
        |it: &Mount| !it.read_only && it.source == data.source && it.target == data.target;
    let is_other_program =
        image::recognize_image(&container.image).is_some_and(|it| !it.product.single_writer);
    !is_other_program && container.mounts.iter().any(is_same)
}

/// Reports a service that mounts the data of an old one which keeps running, as after a rename without `--prune`.
fn report_shared(
    service: &Named<Service>,
    shared: &SharedData,
    diff: &Diff,
    deployment: &StackOnCluster,
    context: &mut RuleContext,
) {
    let SharedData { old, new, source, place, starts } = *shared;
    let name = backticked(&service.name.value);
    let volume = backticked(source);

    let removal =
        SuggestedAction::RemoveOrphan { spec: old, others: deployment.all, diff, context };
    let guessed = unconfirmed_stack_name(diff, deployment.stack);
    let swarm = context.swarm_selection();
    let mut help = removal.help_with_caveats(remove_service(
        &swarm,
        &old.name,
        guessed,
        " just before the deploy",
    ));
    // A service of another stack may still be needed, so its removal gets a condition.
    if !belongs_to_stack(&old.labels, diff.name) {
        help = help.provided("the new service replaces it");
    }

    // The two are sure to meet only if the same constraints keep both on one node.
    let is_certain = !is_built(service, deployment.stack)
        && constraints(old) == constraints(new)
        && has_one_node(service, deployment);
    let message = format!(
        "{} will keep running, so it and {name} will both write to {volume}",
        backticked(&old.name)
    );
    let finding =
        context.draft().assuming_if(!is_certain, Assumption::Likely).report(place, message);
    finding.service = Some(service.name.value.clone());
    // `starts` means that the program doesn't keep its files locked, so the second copy can start.
    finding.add_facts(starts.then_some(FindingFact::OnlyDamagesData));
    let harm = if starts { "might damage" } else { "will fail to start or will damage" };
    finding.note(format!("On the same node, the new service {harm} the data.")).help(help);
}

/// Whether the image is only built on a database, so that it can be a tool that just reads the files.
fn is_built(service: &Named<Service>, stack: &Stack) -> bool {
    stack.images.dockerfile(service).is_some() || services::recognized_image(service).is_none()
}

fn constraints(spec: &ServiceSpec) -> &[String] {
    spec.task_template.placement.as_ref().map_or(&[], |it| &it.constraints)
}

/// Whether a constraint or the inventory leaves exactly one node for a service.
fn has_one_node(service: &Named<Service>, deployment: &StackOnCluster) -> bool {
    let names_node = parsed_constraints(service).iter().any(|parsed| {
        parsed.constraint.operator == Operator::Equal
            && matches!(parsed.constraint.key, Key::Hostname | Key::Id)
    });
    names_node || nodes_matching_constraints(service, deployment.cluster).len() == 1
}
