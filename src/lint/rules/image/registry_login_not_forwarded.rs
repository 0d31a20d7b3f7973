//! Detects a private image that is deployed without `--with-registry-auth`.
//!
//! ## Why
//!
//! `docker login` only applies to the machine that you deploy from. Without `--with-registry-auth`, the nodes can't
//! pull a private image, and report "No such image". An existing service keeps the credentials that it already has,
//! but loses its image digest and restarts.
//!
//! ## Example
//!
//! This image needs credentials, but the stack is deployed without `--with-registry-auth`. The JSON below stands for
//! those two facts, and isn't a file that you write.
//!
//! ```json registry.json
//! {"images": {"registry.example.com/shop:4.2": {"access": "private"}}, "with_registry_auth": false}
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
//! Add `--with-registry-auth` to your `docker stack deploy` command. The stack file doesn't need to change:
//!
//! ```json registry.json good
//! {"images": {"registry.example.com/shop:4.2": {"access": "private"}}, "with_registry_auth": true}
//! ```
//!
//! ## Details
//!
//! swarm-plan treats an image as private if your deploy script logs in to its registry, or if `--images` finds that it
//! needs credentials.
//!
//! ## Source
//!
//! Measured with Docker Engine 28.5.2 and 29.7.2. Reported in moby/moby#30184 and moby/moby#31534.

use swarm_plan_core::image::facts::{Access, ScriptLogin};
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::nodes::HoldsOnNodes;
use swarm_plan_core::stack::{Service, Stack};
use swarm_plan_core::value::image::Image;

use crate::behavior::message_format::backticked;
use crate::behavior::services::parsed_image_reference;
use crate::rules::framework::assumption::Assumption;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact, RuleTag};
use crate::rules::image::registry_login_needed::PUBLIC;

pub(crate) const RULE: Rule = Rule {
    id: "registry-login-not-forwarded",
    summary: "deploy does not give the nodes the registry credentials",
    group: Group::Image,
    severity: Severity::Warning,
    impact: RuleImpact::StopsTasks,
    check: Check::Service(check),
    can_be_info: true,
    tags: &[RuleTag::NeedsRegistry],
    ..Rule::DEFAULT
};

/// Reports an image that needs credentials, unless the deploy passes them to the nodes with `--with-registry-auth`.
///
/// The registry's answer shows whether the image is private. Without one, a login in the deploy script suggests it.
fn check(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    let deploy = &stack.images.deploy;
    if deploy.with_registry_auth == Some(true) {
        return;
    }
    let Some((written, image)) = parsed_image_reference(service) else { return };

    let name = || backticked(&image.familiar_name());
    // It can be unknown whether the deploy has the flag (`None`). The finding is then only info.
    let lacks_flag = deploy.with_registry_auth == Some(false);
    // `is_likely` makes it a warning: the deploy lacks the flag, and the image is probably private.
    let (message, is_likely) = match stack.images.facts(service).map(|it| it.access) {
        Some(Access::Private) => (
            format!("{} is private, so nodes can pull it only with credentials", name()),
            lacks_flag,
        ),
        // `Denied` means that the image is private or doesn't exist. The second is more likely for a name without a
        // slash, which `image-local-only` reports, and for an image that the repository builds and may not have pushed
        // yet.
        Some(Access::Denied) if written.value.contains('/') && !stack.images.is_built(service) => (
            format!(
                "{} is private or does not exist, so nodes need credentials to pull it",
                name()
            ),
            lacks_flag,
        ),
        // The registry wasn't asked, or gave no usable answer, so the script's `docker login` is the evidence.
        None | Some(Access::Unknown)
            if lacks_flag && may_need_script_login(service, image, stack) =>
        {
            let registry = backticked(&image.domain);
            let message = format!(
                "the deploy logs in to {registry}, but the nodes will not get the credentials"
            );
            // A login is too weak for a warning if the registry mostly has public images (`PUBLIC`). It is also too
            // weak if images are looked up (`deploy.images`), and an unknown variable has prevented that for this one:
            // with the real value, it might turn out to be public.
            let was_skipped = stack.is_unknown(written.span()) && !deploy.images.is_empty();
            (message, !was_skipped && !PUBLIC.contains(&image.domain.as_str()))
        }
        _ => return,
    };

    let finding =
        context.draft().assuming_if(!is_likely, Assumption::Possible).report(written, message);
    if lacks_flag {
        finding.help("add `--with-registry-auth` to `docker stack deploy`");
    } else {
        finding.help("deploy with `--with-registry-auth`, after `docker login`");
    }
}

/// Whether the deploy logs in for an image that other nodes may have to pull.
fn may_need_script_login(service: &Named<Service>, image: &Image, stack: &Stack) -> bool {
    // If the service is pinned to one node, the script might log in and pull on that node.
    let is_pinned = || {
        !service.constraints().is_empty()
            && stack.context.nodes.has_several_nodes_for(service) == HoldsOnNodes::No
    };
    stack.images.deploy.logins.iter().any(|login| is_for(login, image)) && !is_pinned()
}

/// Returns whether the login might be needed to pull the image. On Docker Hub, the user must also
/// be the owner of the image.
fn is_for(login: &ScriptLogin, image: &Image) -> bool {
    // The tool of a cloud, such as `gcloud auth configure-docker`, need not name the registry.
    if login.registry.is_empty() {
        return login.expiry.as_ref().is_some_and(|it| it.is_of_cloud_registry(&image.domain));
    }

    let owner = image.path.split('/').next();
    login.registry == image.domain
        && (image.domain != "docker.io" || login.user.as_deref() == owner)
}
