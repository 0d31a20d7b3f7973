//! Reports Traefik instances that each request the same certificates.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::nodes::Holds;
use swarm_plan_core::stack::{Service, Stack};

use crate::models::services::{mode, replicas};
use crate::models::traefik::{is_traefik, options};
use crate::models::words::code;
use crate::rules::advice::Action;
use crate::rules::framework::rule::Findings;
use crate::rules::shared::texts;

const STORES: &[&str] = &["boltdb", "consul", "etcd", "zookeeper"];

pub(super) fn check(service: &Named<Service>, stack: &Stack, found: &mut Findings) {
    let is_global = mode(service) == "global";
    let are_several = replicas(service).is_some_and(|it| it > 1);
    if !is_traefik(service)
        || !(are_several || is_global && stack.surroundings.nodes.let_move(service) == Holds::Yes)
    {
        return;
    }
    let options = options(service, stack);
    // Traefik 1 can share certificates in a key-value store, and then only one instance requests
    // them.
    if options.iter().any(|it| STORES.iter().any(|store| it.0.starts_with(store))) {
        return;
    }
    // A DNS challenge works whichever instance requested it.
    let has_acme = |it: &str| it.starts_with("acme.") || it.contains(".acme.");
    let mut all = options.iter().filter(|it| has_acme(&it.0));
    let Some((_, option)) =
        all.find(|it| it.0.contains("tlschallenge") || it.0.contains("httpchallenge"))
    else {
        return;
    };
    found
        .report(
            texts::word(option, found),
            format!("each instance of {} requests its own certificates", code(&service.name.value)),
        )
        .note("Let's Encrypt can reach the wrong instance. Then the request fails.")
        .help(
            Action::RunOne(service, stack)
                .advise("use a different program to renew the certificates, or run 1 replica"),
        );
}
