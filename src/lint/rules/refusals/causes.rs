//! What a refusal shows about a file: that it has a typo, or that it was written for Compose.

use swarm_plan_core::stack::check::{Segment, ViolationKind};
use swarm_plan_core::stack::keys::SERVICE;
use swarm_plan_core::stack::model::{is_true, text};
use swarm_plan_core::stack::{Stack, StackProblem, StackProblemDetails};

use crate::behavior::message_format::{closest_spelling, nearest_object};
use crate::rules::refusals::{is_compose_only, meant_key, specification};

/// Whether a problem is the misspelling of a known key or of a declared name.
pub fn is_typo(problem: &StackProblem) -> bool {
    match &problem.fact {
        StackProblemDetails::Shape(violation) => match &violation.kind {
            // A key that only `needs` a newer file version, or that only Compose knows, is spelled correctly.
            ViolationKind::UnknownKey { key, record, needs: None } => {
                !is_compose_only(problem) && meant_key::nearest(key, record).is_some()
            }
            _ => false,
        },
        StackProblemDetails::Undefined { name, known, .. } => nearest_object(name, known).is_some(),
        StackProblemDetails::UnknownMode { mode } => {
            closest_spelling(mode, ["global", "replicated"]).is_some()
        }
        _ => false,
    }
}

/// Whether [`needs_compose`] can hold for a file with this text. This is much faster than loading it.
pub fn may_need_compose(text: &str) -> bool {
    // Each is a part of a setting that may need Compose, such as `driver: bridge` or `condition: service_healthy`.
    const SIGNS: [&str; 9] = [
        "bridge",
        "service_",
        "devices:",
        "cpus:",
        "build:",
        "extends:",
        "mem_limit:",
        "ipam:",
        "host_ip:",
    ];

    SIGNS.iter().any(|it| text.contains(it)) || text.lines().any(has_key_of_compose)
}

/// Whether a line has a key that only Compose knows, at the top level or in a service.
fn has_key_of_compose(line: &str) -> bool {
    let Some((start, _)) = line.split_once(':') else { return false };
    let key = start.trim_start();

    if key == start {
        specification::is_compose_key(&[], key)
    } else {
        SERVICE.key(key).is_none() && specification::is_compose_key(&["services", "any"], key)
    }
}

/// Whether Docker refuses a stack, and only for what Compose accepts. The file is then probably written for Compose,
/// and not a stack file with a mistake.
pub fn needs_compose(stack: &Stack) -> bool {
    let refusals = stack.problems.iter().filter(|it| it.refusal.is_some());
    // An unset variable or a missing env file says nothing about the file itself.
    let caused_by_text = refusals.filter(|problem| {
        !problem.lacks_variable
            && !matches!(problem.fact, StackProblemDetails::EnvFileMissing { .. })
    });
    let (accepted, others): (Vec<_>, Vec<_>) =
        caused_by_text.partition(|it| compose_accepts(it, stack));

    // Swarm's services can't use a bridge network, which is no problem for Compose.
    let has_bridge = stack
        .networks
        .iter()
        .any(|it| text(it.driver.as_ref()) == "bridge" && !is_true(&it.external));

    // Assume that a problem within the span of an accepted one only follows from that.
    let is_repeated =
        |other: &&StackProblem| accepted.iter().any(|it| it.span.contains(other.span));
    let has_compose_feature = has_bridge || !accepted.is_empty();
    // Compose also rejects an undeclared network, volume, secret or config.
    has_compose_feature && others.iter().all(is_repeated) && !stack.has_undeclared_object()
}

/// Whether `docker compose` accepts what Docker refuses in this problem.
fn compose_accepts(problem: &StackProblem, stack: &Stack) -> bool {
    match &problem.fact {
        // These are keys of older Compose formats, such as `mem_limit`.
        StackProblemDetails::ForbiddenKey { .. } => true,
        // Compose can build the image, or take it from the service that this one extends.
        StackProblemDetails::ImageMissing => stack.files.iter().any(|file| {
            let service = || file.document.root.get("services")?.get(problem.service.as_ref()?);
            service().is_some_and(|it| it.get("build").or_else(|| it.get("extends")).is_some())
        }),
        StackProblemDetails::Shape(violation) => match violation.kind {
            // If the key only `needs` a newer file version, Compose accepts it, because it ignores `version`.
            ViolationKind::UnknownKey { needs, .. } => needs.is_some() || is_compose_only(problem),
            // Compose allows more types under some keys, such as a mapping for `depends_on`. The first two segments are
            // `services` and the name of the service.
            ViolationKind::WrongType { .. } => violation.path.iter().skip(2).any(has_further_types),
            _ => false,
        },
        _ => false,
    }
}

/// Whether Compose accepts more types for a key than Docker does.
fn has_further_types(segment: &Segment) -> bool {
    const KEYS: [&str; 4] = ["depends_on", "cpus", "env_file", "published"];
    matches!(segment, Segment::Key(key) if KEYS.contains(&key.as_str()))
}
