//! Detects a database whose replicas all mount the same data directory.
//!
//! ## Why
//!
//! Only one database process can use a data directory at a time. A second process either fails to start or corrupts
//! the data. If the replicas run on different nodes with local volumes, each of them ends up with different data
//! instead.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   db:
//!     image: postgres:17
//!     volumes: ["data:/var/lib/postgresql/data"]
//!     deploy:
//!       replicas: 2
//!       placement: {constraints: [node.labels.db == true]}
//! volumes:
//!   data: {}
//! ```
//!
//! ## Fix
//!
//! Remove `replicas` to run a single task. If you need a cluster, give each member its own service and volume:
//!
//! ```yaml good
//! services:
//!   db:
//!     image: postgres:17
//!     volumes: ["data:/var/lib/postgresql/data"]
//!     deploy:
//!       placement: {constraints: [node.labels.db == true]}
//! volumes:
//!   data: {}
//! ```
//!
//! ## Source
//!
//! The databases' manuals: the lock files `postmaster.pid`, `ibdata1`, `mongod.lock`. Reported in
//! docker-library/postgres#171.

use swarm_plan_core::image::{Kind, Product, RecognizedImage, keeping};
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::field::could_be_anything;
use swarm_plan_core::stack::model::Mount;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::mounts::{
    data_mount, find_volume_declaration, has_one_writer, is_writable, local_volume,
    may_be_per_task, starts_on_used_data,
};
use crate::behavior::services::{
    backticked_name, known_replica_count, may_have_one_per_node, recognized_image,
};
use crate::rules::advice::SuggestedAction;
use crate::rules::framework::assumption::Assumption;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::edit::{Patch, YamlFragment};
use crate::rules::framework::finding::FindingFact;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact};
use crate::rules::shared::fixes::raise_version_hint;
use crate::rules::storage::replicas_unconnected::has_links;

/// The minor version of the file format 3 that added `max_replicas_per_node`.
const MAX_REPLICAS_SINCE: u8 = 8;

pub(crate) const RULE: Rule = Rule {
    id: "single-writer-many-replicas",
    summary: "several replicas of a database write to the same data",
    group: Group::Storage,
    severity: Severity::Error,
    impact: RuleImpact::StopsTasks,
    check: Check::Service(check),
    in_table: Some("several copies share its data"),
    ..Rule::DEFAULT
};

/// Reports several replicas of a program that needs its data directory to itself.
///
/// A single server should run 1 replica. The members of a cluster need separate nodes if each node has its own
/// storage, and separate directories otherwise.
fn check(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    let Some(SecondWriter { count, mount, product }) = second_writer(service, stack) else {
        return;
    };
    let written_count = service.deploy.as_ref().and_then(|it| it.replicas.as_ref());

    // A custom image is only recognized by the path of its data directory, so its finding is less certain.
    let is_known_image = recognized_image(service).is_some();
    // With a local volume, only replicas on the same node collide. The same is assumed for a custom image, which is
    // often built for a cluster whose members run on separate nodes.
    let is_separate_per_node = !is_known_image || local_volume(mount, stack).is_some();
    let condition = if is_separate_per_node { " if they run on the same node" } else { "" };

    // Don't tell a possible cluster to run 1 replica, which might cost it its quorum.
    let (help, fix) = if !is_cluster(service, product) {
        let patch = one_replica(service, stack, context);
        let run_one = SuggestedAction::RunOne(service, stack);
        (run_one.help_with_caveats("run 1 replica"), Patch::risky(patch, "run 1 replica"))
    } else if is_separate_per_node {
        let help = format!(
            "add `max_replicas_per_node: 1`{}; that needs {count} nodes",
            raise_version_hint(MAX_REPLICAS_SINCE, context)
        );
        (
            help.into(),
            Patch::risky(one_per_node(service, context), "run at most 1 replica on each node"),
        )
    } else {
        (
            SuggestedAction::ReplaceMount
                .help_with_caveats("give each member its own data directory"),
            None,
        )
    };

    let message = format!(
        "{count} replicas of {} will write to the same data directory{condition}",
        backticked_name(service)
    );
    let finding = context
        .draft()
        .assuming_if(!is_known_image, Assumption::Likely)
        .report(written_count.map_or(mount.place, |it| it.place), message);
    // Most databases lock their files, but some programs, such as Redis, start on data that is in use.
    let second_starts = recognized_image(service).is_some_and(|it| starts_on_used_data(&it));
    finding.add_facts(second_starts.then_some(FindingFact::OnlyDamagesData));
    let harm = if second_starts { "might damage" } else { "will fail to start or will damage" };
    finding
        .related(mount.place.span, "the data directory")
        .note(format!("The second replica {harm} the data."))
        .help(help)
        .fix(fix);
}

/// Returns a patch that writes `replicas: 1`. Returns `None` if that can't be done safely, as when it would lose data
/// that only the other replicas have.
fn one_replica(service: &Named<Service>, stack: &Stack, context: &RuleContext) -> Option<Patch> {
    let written = service.deploy.as_ref()?.replicas.as_ref()?;
    // A custom image might be a cluster after all, and the patch must not overwrite a variable such as `${COUNT}`.
    if recognized_image(service).is_none() || written.place.is_interpolated() {
        return None;
    }
    let patch = context.editable_entry_at(written.span())?.write("1")?;
    SuggestedAction::RunOne(service, stack).if_harmless(patch)
}

fn one_per_node(service: &Named<Service>, context: &RuleContext) -> Option<Patch> {
    let keys = ["deploy", "placement", "max_replicas_per_node"];
    context
        .editable_entry_at(service.name.span())?
        .insert(&keys, YamlFragment::Inline("1".to_owned()))
}

/// Returns whether the replicas may be members of a cluster, which 1 replica cannot replace.
fn is_cluster(service: &Service, product: &Product) -> bool {
    product.kind == Kind::Quorum || has_links(service, product.speaks)
}

/// Replicas of a single-writer database that use the same data.
pub(super) struct SecondWriter<'a> {
    count: u64,
    mount: &'a Mount,
    product: &'static Product,
}

/// Describes the conflict if a service has several replicas on one data directory, and its program needs that directory
/// to itself, as `postgres` does.
pub(super) fn second_writer<'a>(service: &'a Service, stack: &Stack) -> Option<SecondWriter<'a>> {
    let count = known_replica_count(service).filter(|it| *it > 1)?;
    // A custom image is recognized by the path of its data directory.
    let known = recognized_image(service).or_else(|| built_on(service));
    let known = known.filter(|it| has_one_writer(service, it))?;
    let mount = data_mount(service, &known)?;
    let source = mount.source.as_ref()?;

    // The data is not shared if each replica has its own node or its own volume.
    let has_own_node = may_have_one_per_node(service);
    let volume = find_volume_declaration(stack, &source.value);
    let has_own_data = has_own_node || volume.is_some_and(|it| may_be_per_task(it));
    // A source such as `/srv/db-{{.Task.Slot}}` differs for each replica, and an unknown one might.
    if has_own_data || source.contains("{{") || could_be_anything(source) {
        return None;
    }
    Some(SecondWriter { count, mount, product: known.product })
}

/// Recognizes the database in a custom image by the path of its data directory.
fn built_on(service: &Service) -> Option<RecognizedImage<'_>> {
    let written = service.volumes.iter().filter(|it| is_writable(it));
    let mut targets = written.filter_map(|it| it.target.as_ref());
    targets.find_map(|it| keeping(it.value.trim_end_matches('/')))
}
