//! Reports Traefik instances that each request the same certificates.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::message_format::backticked;
use crate::behavior::services::has_several_tasks;
use crate::behavior::traefik::{effective_startup_options, is_traefik};
use crate::rules::advice::SuggestedAction;
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::RuleContext;
use crate::rules::shared::texts;

const STORES: &[&str] = &["boltdb", "consul", "etcd", "zookeeper"];

/// Reports several instances of Traefik that use an HTTP or TLS challenge for certificates. Only the instance that
/// started such a challenge can answer it.
pub(super) fn check(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    if !is_traefik(service) || !has_several_tasks(service, stack) {
        return;
    }

    let options = effective_startup_options(service, stack);
    // Traefik 1 can share certificates in a key-value store, and then only one instance requests
    // them.
    if options.iter().any(|(option, _)| STORES.iter().any(|store| option.starts_with(store))) {
        return;
    }

    // A DNS challenge works whichever instance requested it.
    let has_acme = |it: &str| it.starts_with("acme.") || it.contains(".acme.");
    let needs_same_instance =
        |it: &str| it.contains("tlschallenge") || it.contains("httpchallenge");
    let challenge = options.iter().find(|(name, _)| has_acme(name) && needs_same_instance(name));
    let Some((_, option)) = challenge else { return };

    let message = format!(
        "each instance of {} requests its own certificates",
        backticked(&service.name.value)
    );
    context
        .report(texts::word(option, context), message)
        .note("Let's Encrypt might reach the wrong instance, which makes the challenge fail.")
        .help(
            Help::in_steps("renew the certificates outside Traefik", [
                "get them with an ACME client such as `lego` or `certbot`, and a DNS challenge",
                "mount them as Docker secrets, and list them under `tls.certificates` in a file of the file provider; each renewal then needs new secrets and a deploy",
                "remove the certificate resolver, and replace `tls.certresolver` with `tls=true` in its routers",
            ])
                .or(SuggestedAction::RunOne(service, stack).help_with_caveats("run 1 replica")),
        );
}
