//! Detects a deployment that gives the nodes short-lived registry credentials.
//!
//! ## Why
//!
//! `--with-registry-auth` stores your credentials in the service, and Swarm never renews them. The deployment works
//! at first. But if a task moves to another node after the credentials expire, that node can't pull a private
//! image, and reports "No such image".
//!
//! ## Example
//!
//! The CI job that deploys this stack logs in with `CI_JOB_TOKEN`, which expires when the job ends. The JSON below
//! stands for that login, and isn't a file that you write.
//!
//! ```json registry.json
//! {"logins": [{"registry": "registry.example.com", "expiry": {"job_token": "CI_JOB_TOKEN"}}], "with_registry_auth": true}
//! ```
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: registry.example.com/shop:4.2
//! ```
//!
//! ## Fix
//!
//! Before you deploy, log in with a long-lived, read-only token, such as a GitLab deploy token. Amazon ECR has no such
//! token, so you need to log in and redeploy on a schedule instead. The stack file doesn't need to change.
//!
//! ```json registry.json good
//! {"logins": [{"registry": "registry.example.com", "user": "deploy-token"}], "with_registry_auth": true}
//! ```
//!
//! ## Details
//!
//! The rule recognizes GitLab and GitHub job tokens, Amazon ECR passwords, and Google and Azure access tokens.
//!
//! A service isn't reported if only one node can run it, or if `--images` finds that its image is public.
//!
//! ## Source
//!
//! Reported in moby/moby#34351.

use swarm_plan_core::image::facts::{Access, DeployImages, Expiry, ScriptLogin};
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::field::FieldValue;
use swarm_plan_core::stack::model::Text;
use swarm_plan_core::stack::nodes::HoldsOnNodes;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::message_format::backticked;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "registry-login-expires",
    summary: "deploy gives the nodes registry credentials that expire",
    group: Group::Image,
    severity: Severity::Warning,
    impact: RuleImpact::Minor,
    check: Check::Service(check),
    can_be_info: true,
    ..Rule::DEFAULT
};

/// Reports an image that the nodes pull with a short-lived login from the deploy script, such as a CI job's token.
fn check(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    let deploy = &stack.images.deploy;
    // Without `--with-registry-auth`, the nodes don't get the login.
    if deploy.with_registry_auth != Some(true) {
        return;
    }
    let Some(image) = &service.image else { return };
    // A later login replaces an earlier one.
    let login = deploy.logins.iter().rfind(|it| is_for(it, image));
    let Some(expiry) = login.and_then(|it| it.expiry.as_ref()) else { return };

    // A task that can't move finds the image on its node, and a public image needs no login.
    let moves = stack.context.nodes.has_several_nodes_for(service);
    if moves == HoldsOnNodes::No || may_be_public(image, deploy) {
        return;
    }

    context
        .draft_assuming_nodes(moves)
        .report_known_part(image, format!("the nodes pull this image with {}", password(expiry)))
        .note(
            "Swarm never renews the credentials from `--with-registry-auth`. A node that gets \
             a task later cannot pull a private image.",
        )
        .help(help(expiry));
}

/// Whether an image is, or with some value of its variables can be, one that is known to need no login.
fn may_be_public(image: &Text, deploy: &DeployImages) -> bool {
    let mut public = deploy.images.iter().filter(|(_, facts)| facts.access == Access::Readable);
    let can_be = |name: &str| match image.value.split_once('$') {
        Some((known_start, _)) => !known_start.is_empty() && name.starts_with(known_start),
        None => name == image.value,
    };

    image.value.starts_with("public.ecr.aws/") || public.any(|(name, _)| can_be(name))
}

/// Whether a `docker login` in the deploy script may be for the registry of an image. Either can have the registry in a
/// variable. `login.registry` is empty if it is unknown.
fn is_for(login: &ScriptLogin, image: &Text) -> bool {
    let host = image.value.split('/').next().unwrap_or_default();
    if !login.registry.is_empty() {
        return login.registry == host;
    }
    // Both are unknown, as in `docker login $REGISTRY` and `image: $REGISTRY/shop`, so assume that they are the same.
    if FieldValue::of(image).is_unknown() && host.starts_with('$') {
        return true;
    }

    // The login's registry is unknown. The kind of its password tells whose registry it can be.
    match &login.expiry {
        Some(Expiry::JobToken(name)) if is_of_gitlab(name) => {
            // GitLab can be self-hosted, usually under a name such as `registry.example.com`.
            let is_registry = host.starts_with("registry.") || host.contains("gitlab.");
            is_registry && !super::registry_login_needed::PUBLIC.contains(&host)
        }
        // Assume that any other job token is GitHub's.
        Some(Expiry::JobToken(_)) => host == "ghcr.io",
        Some(cloud) => cloud.is_of_cloud_registry(host),
        // A login that isn't known to expire can be for any registry, so it might replace one that expires.
        None => true,
    }
}

fn is_of_gitlab(token: &str) -> bool {
    token.starts_with("CI_")
}

fn password(expiry: &Expiry) -> String {
    match expiry {
        Expiry::JobToken(name) => format!("{}, which expires when the job ends", backticked(name)),
        Expiry::Ecr => "an ECR password, which expires after 12h".to_owned(),
        Expiry::Google => "a Google access token, which expires after 1h".to_owned(),
        Expiry::Azure => "an Azure access token, which expires after 3h".to_owned(),
    }
}

fn help(expiry: &Expiry) -> &'static str {
    match expiry {
        Expiry::JobToken(name) if is_of_gitlab(name) => {
            "log in with a deploy token that has the scope `read_registry` just before the deploy; steps that push images still need the token of the job"
        }
        Expiry::JobToken(_) => {
            "log in with a personal token that has the scope `read:packages` just before the deploy; steps that push images still need the token of the job"
        }
        Expiry::Ecr => {
            "log in with `aws ecr get-login-password` and deploy again on a schedule, such as every 6h"
        }
        Expiry::Google => {
            "log in as `_json_key`, with the key of a service account that can only read"
        }
        Expiry::Azure => "log in as a service principal that has the role `AcrPull`",
    }
}
