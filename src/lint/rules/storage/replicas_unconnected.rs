//! Detects a database with several replicas that aren't configured as a cluster.
//!
//! ## Why
//!
//! Swarm's replicas are independent copies of a container, and Swarm spreads connections across them. Each replica
//! keeps its own data, so a client only finds what it stored if it happens to reach the same replica again.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   cache:
//!     image: redis:7.4
//!     deploy: {replicas: 2}
//! ```
//!
//! ## Fix
//!
//! Remove `replicas` to run a single task. If you need more, set up replication as the database's documentation
//! describes, with one service for each member:
//!
//! ```yaml good
//! services:
//!   cache:
//!     image: redis:7.4
//! ```
//!
//! ## Source
//!
//! Docker's manual, "Use Swarm mode routing mesh" and "Networking with overlay networks". Swarm
//! spreads the connections to a service over its tasks.

use swarm_plan_core::image::{Kind, Product};
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::field::{FieldValue, could_be_anything};
use swarm_plan_core::stack::model::Port;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::mounts::has_unknown_target;
use crate::behavior::services::{
    backticked_name, has_unknown_option, has_unknown_variable, known_replica_count,
    may_skip_virtual_ip, recognized_image, service_report_location,
};
use crate::rules::advice::SuggestedAction;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact};
use crate::rules::storage::single_writer_many_replicas::second_writer;

pub(crate) const RULE: Rule = Rule {
    id: "replicas-unconnected",
    summary: "replicas of a database do not share their data",
    group: Group::Storage,
    severity: Severity::Warning,
    impact: RuleImpact::Breaks,
    check: Check::Service(check),
    ..Rule::DEFAULT
};

/// For each protocol, parts of the names of options and variables that configure clustering.
/// Databases that are not listed have no such options.
const LINKS: &[(&str, &[&str])] = &[
    ("AMQP", &["cluster", "nodename", "peer"]),
    ("ArangoDB", &["agency", "cluster", "join"]),
    ("Cassandra", &["seed"]),
    ("ClickHouse", &["cluster", "keeper"]),
    ("CouchDB", &["cluster", "nodename", "seed"]),
    ("Elasticsearch", &["cluster", "discovery", "master"]),
    ("MongoDB", &["repl"]),
    ("MySQL", &["cluster", "galera", "master", "primary", "repl", "slave", "wsrep"]),
    ("Neo4j", &["cluster", "discovery"]),
    ("OpenSearch", &["cluster", "discovery", "master"]),
    ("PostgreSQL", &["master", "primary", "repl", "slave"]),
    ("Redis", &["cluster", "master", "repl", "sentinel", "slave"]),
    ("RethinkDB", &["join"]),
    ("Solr", &["cloud", "zk"]),
];

/// Substrings that suggest that settings come from a file, a script or a template.
const UNSEEN: &[&str] = &["conf", "etc/", ".sh", "{{"];

/// Reports a database, cache or queue that runs several replicas without being set up as a cluster, such as `redis`
/// with `replicas: 3`. Each replica has its own data, and Swarm spreads the connections over all of them.
fn check(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    let Some(speaks) = recognized_image(service).and_then(|it| database(it.product)) else {
        return;
    };
    // `single-writer-many-replicas` reports replicas that write to the same data directory.
    if may_be_cluster(service, speaks) || second_writer(service, stack).is_some() {
        return;
    }

    let deploy = service.deploy.as_ref();
    let name = backticked_name(service);
    let (place, message) = if let Some(count) = known_replica_count(service).filter(|it| *it > 1) {
        let message = format!("the {count} replicas of {name} do not share their data");
        (deploy.and_then(|it| it.replicas.as_ref()).map(|it| it.place), message)
    } else if service.is_global() && !service.ports.iter().any(may_be_in_host_mode) {
        // A port in host mode is exempt, because each client can then use the replica on its own node.
        let message =
            format!("{name} runs on every node, and its replicas do not share their data");
        (deploy.and_then(|it| it.mode.as_ref()).map(|it| it.place), message)
    } else {
        return;
    };

    context
        .report(place.unwrap_or_else(|| service_report_location(service)), message)
        .note(
            "Swarm spreads connections over all replicas, so a client finds its data only \
             sometimes.",
        )
        .help(
            Help::from("set up a cluster as the database's documentation describes")
                .or(SuggestedAction::RunOne(service, stack).help_with_caveats("run 1 replica")),
        );
}

/// Returns the protocol of a product that stores data for its clients.
fn database(product: &Product) -> Option<&'static str> {
    let keeps = matches!(product.kind, Kind::Database | Kind::Cache | Kind::Queue);
    (keeps && !product.speaks.is_empty()).then_some(product.speaks)
}

/// Returns whether the replicas of a database might form a cluster, or clients can address them individually, as with
/// `endpoint_mode: dnsrr`. `speaks` is its protocol, such as `Redis`.
fn may_be_cluster(service: &Service, speaks: &str) -> bool {
    // A value that only the deploy knows might turn clustering on.
    let has_unknown_setting = || {
        has_unknown_option(service)
            || has_unknown_variable(service)
            || has_unknown_target(service)
            || service.hostname.as_ref().is_some_and(could_be_anything)
    };
    // So might a config, an env file, or a file, script or template that these values hint at (`UNSEEN`).
    let may_have_unseen_settings = || {
        let words = service.command.iter().chain(&service.entrypoint).flatten();
        let targets = service.volumes.iter().filter_map(|it| it.target.as_ref());
        let mut values = words.chain(&service.hostname).chain(targets);
        !service.configs.is_empty()
            || !service.env_file.is_empty()
            || values.any(|it| contains_any(&it.value, UNSEEN))
    };

    let may_be_linked =
        || has_unknown_setting() || may_have_unseen_settings() || has_links(service, speaks);
    may_skip_virtual_ip(service) || may_be_linked()
}

/// Returns whether an option or a variable configures clustering or replication.
pub(in crate::rules) fn has_links(service: &Service, speaks: &str) -> bool {
    let links =
        LINKS.iter().find(|(protocol, _)| *protocol == speaks).map_or(&[][..], |(_, links)| links);
    let words = service.command.iter().chain(&service.entrypoint).flatten();
    let names = service.environment.iter().map(|it| &it.name);
    words.chain(names).any(|it| contains_any(it, links) || it.contains("tasks."))
}

fn contains_any(text: &str, parts: &[&str]) -> bool {
    let text = text.to_lowercase();
    parts.iter().any(|it| text.contains(it))
}

/// Whether a port may be published in host mode, so that clients use the replica on their own node.
fn may_be_in_host_mode(port: &Port) -> bool {
    FieldValue::of(&port.mode).may_be(|it| it == "host")
        && FieldValue::of(&port.published).may_be(|it| *it > 0)
}
