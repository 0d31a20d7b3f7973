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
    if options.iter().any(|(option, _)| STORES.iter().any(|store| option.starts_with(store))) {
        return;
    }

    // A DNS challenge works whichever instance requested it.
    let has_acme = |it: &str| it.starts_with("acme.") || it.contains(".acme.");
    let mut all = options.iter().filter(|(option, _)| has_acme(option));
    let Some((_, option)) =
        all.find(|(option, _)| option.contains("tlschallenge") || option.contains("httpchallenge"))
    else {
        return;
    };

    let message =
        format!("each instance of {} requests its own certificates", code(&service.name.value));
    found
        .report(texts::word(option, found), message)
        .note("Let's Encrypt can reach the wrong instance. Then the request fails.")
        .help(
            Action::RunOne(service, stack)
                .advise("use a different program to renew the certificates, or run 1 replica"),
        );
}
