//! Detects an image that appears to exist only on the machine that built it.
//!
//! ## Why
//!
//! `docker stack deploy` doesn't build images or copy them between nodes. A node can't pull an image that your deploy
//! script builds and never pushes, or one without a slash in its name that isn't an official image. It rejects the
//! task with `No such image`.
//!
//! Local images cause trouble even on a single node, because they have no registry digest. If you rebuild the image
//! with the same tag and redeploy, Swarm sees no change and keeps running the old code. This rule reports that if
//! your deploy builds the image, or if another script builds one with a name such as `shop:latest`.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: shop:4.2
//! ```
//!
//! ## Fix
//!
//! Push the image to a registry that every node can reach, and use its full name:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: registry.example.com/shop:4.2
//! ```
//!
//! ## Source
//!
//! Docker's manual, "Deploy a stack to a swarm": build, push, deploy; docker-library/official-images,
//! `library`. Reported in moby/moby#31357.

use swarm_plan_core::image::facts::ImageFacts;
use swarm_plan_core::image::{image_repository_name, is_official, tag};
use swarm_plan_core::secret::is_secret_name;
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::model::Text;
use swarm_plan_core::stack::nodes::{HoldsOnNodes, SwarmNodes};
use swarm_plan_core::stack::{Service, Stack, VariableUse, placeholder};

use crate::behavior::message_format::backticked;
use crate::behavior::services::{
    backticked_name, may_be_global, may_be_job, needs_several_nodes, parsed_image_reference,
};
use crate::rules::advice::{SuggestedAction, Workload};
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "image-local-only",
    summary: "nodes cannot pull the image",
    group: Group::Image,
    severity: Severity::Warning,
    impact: RuleImpact::Breaks,
    check: Check::Service(check),
    can_be_info: true,
    ..Rule::DEFAULT
};

/// Reports an image that is in no registry, such as `myapp:1`, with at most one finding.
///
/// Other nodes can't pull it. And if the deploy rebuilds it under the same tag, Swarm sees no change and keeps the old
/// tasks, even on a single node.
fn check(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    if let Some(written) = service.image.as_ref().filter(|it| is_never_pushed(service, it, stack)) {
        report_never_pushed(service, written, stack, context);
        return;
    }

    let Some((written, image)) = parsed_image_reference(service) else { return };
    if let Some(builder) = builder_without_update(service, written, stack, context) {
        context
            .report(written, format!("{builder} rebuilds {}, but {} will keep the old image", backticked(written), backticked_name(service)))
            .note("An image that is not pushed has no digest, so with the same tag the service does not change.")
            .help(Help::from("use a new tag for each build, such as the commit").or("push the image to a registry"));
        return;
    }

    // A name with a registry or an account can be pushed. Without either, it means an official image of Docker Hub.
    if image.domain != "docker.io" || written.value.contains('/') {
        return;
    }

    // A service that is pinned to one node can use an image that was built on that node.
    let can_move = stack.context.nodes.has_several_nodes_for(service);
    if can_move == HoldsOnNodes::No {
        return;
    }
    // If the registry has an image of this name, the nodes can pull it. That doesn't help a service with `build`,
    // because they would get that image instead of the one that is built here.
    if service.build.is_none() && stack.images.facts(service).is_some_and(ImageFacts::exists) {
        return;
    }

    let name = image_repository_name(&written.value);
    // Without `build`, the image is local if Docker Hub has no official image of that name. The name must be literal,
    // because a variable before the tag, as in `${REGISTRY}app`, could add a registry.
    let problem = if service.build.is_some() {
        "is built on this machine"
    } else if !is_official(name) && has_literal_name(context.text(written.span())) {
        "is not on Docker Hub"
    } else {
        return;
    };

    context
        .draft_assuming_nodes(can_move)
        .report(written, format!("{} {problem}, so other nodes cannot pull it", backticked(name)))
        .help(push_help(name));
}

/// Whether the deploy builds the image on one node, although the inventory lets the service run on another.
fn is_never_pushed(service: &Named<Service>, image: &Text, stack: &Stack) -> bool {
    let nodes = &stack.context.nodes;
    if !matches!(nodes, SwarmNodes::Known { .. }) {
        return false;
    }

    let may_run_elsewhere = || {
        nodes.has_several_nodes_for(service) == HoldsOnNodes::Yes
            || nodes.confine_to_workers(service)
    };
    stack.context.builds.stays_on_one_node(&placeholder::replace(image, "*"))
        && may_run_elsewhere()
        && !stack.images.facts(service).is_some_and(ImageFacts::exists)
}

/// Reports an image that the deploy builds on one node and never pushes, although the service can run on another.
fn report_never_pushed(
    service: &Named<Service>,
    image: &Text,
    stack: &Stack,
    context: &mut RuleContext,
) {
    // Instead of pushing the image, the user can pin the service to the manager that builds it. That is no option if
    // its tasks need several nodes, or must run on workers.
    let can_be_pinned = !may_be_global(service)
        && !needs_several_nodes(service)
        && !stack.context.nodes.confine_to_workers(service);
    let pin = can_be_pinned.then(|| {
        SuggestedAction::Move(Workload::of(service, stack))
            .help_with_caveats("add a `node.hostname` constraint for the node that builds it")
    });

    let message = format!(
        "the deploy builds the image of {} but never pushes it, so other nodes cannot pull it",
        backticked_name(service)
    );
    let push = push_help(image_repository_name(image));
    context.report_known_part(image, message).help(Help::from(push).or_maybe(pin));
}

/// Says how to push the image with this `name`. Without a slash, it needs another name first.
fn push_help(name: &str) -> String {
    let push = if name.contains('/') {
        "run `docker push` for the image between the build and the deploy".to_owned()
    } else {
        let full_name = backticked(&format!("REGISTRY/{name}:VERSION"));
        format!("push the image to a registry and use its full name: {full_name}")
    };
    format!("{push}; a private one needs `--with-registry-auth`")
}

/// Detects an image that is rebuilt under the same tag, such as `shop:latest`, and never pushed. Swarm then sees no
/// change, and keeps the old tasks.
///
/// Returns what builds it, as the subject of a message, or `None` if there is no such build, or if the service may get
/// the new image anyway.
fn builder_without_update(
    service: &Named<Service>,
    image: &Text,
    stack: &Stack,
    context: &RuleContext,
) -> Option<&'static str> {
    let builds = &stack.context.builds;
    // If another script builds the image and the service can run on several nodes, it matters more whether they can
    // pull it, which the caller checks next.
    let can_move = || stack.context.nodes.has_several_nodes_for(service) == HoldsOnNodes::Yes;
    // A service "misses" a build if the image is not pushed, and no command updates the service.
    let builder = if builds.misses(image, &service.name) {
        "the deploy"
    } else if builds.misses_build_elsewhere(image, &service.name) && !can_move() {
        "a script"
    } else {
        return None;
    };

    // A variable such as `${COMMIT}` in the service changes its spec with each build. `path` starts with `services` and
    // the name of the service.
    let changes_service = |it: &VariableUse| {
        it.path.get(1) == Some(&service.name.value) && may_differ_per_build(&it.name, context)
    };
    // A version in a variable is probably raised for each release.
    let is_fixed = !image.place.is_interpolated() || tag(image).is_none_or(|it| it == "latest");
    // A job starts new tasks with each deploy.
    let is_replaced = may_be_job(service) || stack.unknown_uses().any(changes_service);
    (is_fixed && !is_replaced).then_some(builder)
}

/// Whether a variable might get a new value with each build, as its time or its commit does. Swarm then replaces the
/// tasks.
fn may_differ_per_build(variable: &str, context: &RuleContext) -> bool {
    const OF_BUILD: [&str; 12] = [
        "BUILD",
        "BUILT",
        "COMMIT",
        "DATE",
        "DEPLOY",
        "HASH",
        "RELEASE",
        "REVISION",
        "SHA",
        "TAG",
        "TIMESTAMP",
        "VERSION",
    ];
    const OF_SHELL: [&str; 6] = ["HOME", "LOGNAME", "PATH", "PWD", "SHELL", "USER"];

    // The deploy supplies a value that is not in the repository, as a script does with `NOW=$(date)`. The
    // shell's own variables, such as `HOME`, are the same in each run.
    let is_computed =
        context.surroundings.gives_variable(variable) && !OF_SHELL.contains(&variable);
    // Assume that a secret stays the same between builds, even with a name such as `DEPLOY_TOKEN`.
    !is_secret_name(variable)
        && (is_computed || variable.split('_').any(|it| OF_BUILD.contains(&it)))
}

/// Returns whether an image name has no variable before its tag. Such a variable could add a
/// registry to the name.
fn has_literal_name(written: &str) -> bool {
    written.split_once('$').is_none_or(|(before, _)| before.contains(':'))
}
