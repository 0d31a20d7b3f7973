//! Keys that Docker refuses, and what to write instead.

use swarm_plan_core::source::Span;
use swarm_plan_core::stack::keys::SERVICE;
use swarm_plan_core::stack::problem::StackProblem;
use swarm_plan_core::yaml::Node;

use crate::behavior::message_format::{backticked, did_you_mean_help};
use crate::behavior::subject::FindingSubject;
use crate::deploy_tools::convert::{CPU_PERIOD, MOVED_KEYS};
use crate::rules::framework::diagnostic::Fix;
use crate::rules::framework::edit::{Patch, YamlCursor, YamlFragment};
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::RuleContext;
use crate::rules::near;
use crate::rules::override_file::is_part;
use crate::rules::refusals::meant_key::nearest;
use crate::rules::refusals::specification::UnsupportedKeyAdvice;
use crate::rules::refusals::{FindingWording, words};

/// Describes a key of the Compose Specification that `docker stack deploy` does not support.
pub(super) fn of_compose(
    span: Span,
    key: &str,
    instead: UnsupportedKeyAdvice,
    context: &RuleContext,
) -> FindingWording {
    let fix = context.editable_entry_at(span).and_then(|site| match instead {
        UnsupportedKeyAdvice::Write(_) => moved(&site, key),
        // Only the user can decide to lose the effect of a key. Assume that it has none with the value `false`.
        UnsupportedKeyAdvice::Lose(_) if site.node().as_bool() != Some(false) => None,
        _ => Patch::risky(site.remove(), format!("remove {}", backticked(key))),
    });

    let help = match instead {
        UnsupportedKeyAdvice::Remove(why) | UnsupportedKeyAdvice::Lose(why) => {
            format!("remove {}; {why}", backticked(key))
        }
        UnsupportedKeyAdvice::Write(what) => what.to_owned(),
    };
    words(format!("`docker stack deploy` does not support {}", backticked(key)), help).fix(fix)
}

/// Returns a fix that moves a key of a service to the path where it means the same in Swarm, such as `mem_limit` to
/// `deploy.resources.limits.memory`. Returns `None` if there is no such path, or if the entry can't be moved.
fn moved(site: &YamlCursor, key: &str) -> Option<Fix> {
    // The entry has to be at `services.NAME.KEY`, with its value on one line.
    if site.depth() != 3 || !site.is_single() {
        return None;
    }

    let bare = site.as_written().trim_matches(['"', '\'']);

    let (key, value) = match key {
        // Docker needs an integer for these, so the value gets no quotes.
        "pids_limit" | "scale" => (key, YamlFragment::Inline(bare.to_owned())),
        // The quota is the CPU time in each period, so with the default period, `50000` means 0.5 CPUs.
        "cpu_quota" if site.up()?.node().get("cpu_period").is_none() => {
            let quota = bare.parse().ok().filter(|it: &u32| *it > 0)?;
            ("cpus", YamlFragment::text(&(f64::from(quota) / CPU_PERIOD).to_string()))
        }
        _ => (key, YamlFragment::text(bare)),
    };

    let (_, path) = MOVED_KEYS.iter().find(|(old, _)| *old == key)?;
    Patch::risky(site.move_as(path, value), format!("use `{}`", path.join(".")))
}

/// Describes a key from older Compose formats. `advice` is the client's own, and is used as a
/// fallback.
pub(super) fn forbidden(
    span: Span,
    key: &str,
    advice: &str,
    context: &RuleContext,
) -> FindingWording {
    let fix = context.editable_entry_at(span).and_then(|it| moved(&it, key));
    words(
        format!("Docker rejects {} in a stack file", backticked(key)),
        help_for_forbidden(key).unwrap_or_else(|| advice.into()),
    )
    .fix(fix)
}

/// Says what to do instead of using a key from older Compose formats, which Docker rejects.
fn help_for_forbidden(key: &str) -> Option<Help> {
    Some(match key {
        "mem_limit" => "use `deploy.resources.limits.memory`".into(),
        "memswap_limit" => "remove `memswap_limit`; Swarm has no limit for swap".into(),
        "cpu_quota" => "use `deploy.resources.limits.cpus`".into(),
        "cpu_shares" => Help::from("remove `cpu_shares`").or("use `deploy.resources.limits.cpus`"),
        "cpuset" => "remove `cpuset`; Swarm cannot assign a task to specific CPUs".into(),
        "extends" => Help::from("repeat the keys").or("share them with an anchor and `<<: *NAME`"),
        "volume_driver" => "set `driver` of the volume under the top-level `volumes`".into(),
        "volumes_from" => {
            "declare the volume at the top level, and mount it in both services".into()
        }
        _ => return None,
    })
}

/// Whether the mount at `span` has an unknown key that was meant to be `source`. The finding about that key
/// has the cause.
pub(super) fn has_misspelled_source(span: Span, context: &RuleContext) -> bool {
    let is_meant = |key: &str| key == "src" || near(key, ["source"]).is_some();
    let has_key = |site: &YamlCursor| {
        site.node()
            .as_map()
            .is_some_and(|map| map.entries.iter().any(|entry| is_meant(&entry.key.text)))
    };
    context
        .readonly_entry_at(span)
        .is_some_and(|site| has_key(&site) || site.up().is_some_and(|parent| has_key(&parent)))
}

/// Describes a service without an image. Returns `None` if it has a misspelled `image` key or a
/// value of the wrong type, which other rules report.
pub(super) fn no_image(problem: &StackProblem, context: &RuleContext) -> Option<FindingWording> {
    if context.editable_entry_at(problem.span).is_some_and(|it| has_faulty_image_key(it.node())) {
        return None;
    }

    // The only file has several services and none with an image, so it looks like an override file. The finding is
    // about the whole file, so its subject names no service.
    if is_part(context.tops().map(|it| it.node())) {
        let words = words(
            "no service has an `image`, so another file has to complete this one",
            "pass both files, such as `-c stack.yml -c stack.staging.yml`",
        );
        return Some(FindingWording { subject: Some(FindingSubject::named("")), ..words });
    }

    let service = problem.service.as_deref().unwrap_or_default();
    let message = format!("service {} has no `image`", backticked(service));

    // It may be meant to override a service of another file.
    let sections = context.tops().filter_map(|it| it.node().get("services")?.as_map());
    let in_other_files = sections
        .flat_map(|it| &it.entries)
        .filter(|it| it.node.get("image").is_some() && it.key.span.source != problem.span.source)
        .map(|it| it.key.text.as_str());
    if let Some(meant) = near(service, in_other_files) {
        return Some(words(message, did_you_mean_help(meant)));
    }

    let has_build =
        context.readonly_entry_at(problem.span).is_some_and(|it| it.node().get("build").is_some());
    let add = if has_build {
        "add `image`, and build and push it before the deploy; Swarm ignores `build`"
    } else {
        "add `image`"
    };
    let merge =
        Help::from("pass both files with `-c`").provided("another file of the stack has it");
    Some(words(message, Help::from(add).or(merge)))
}

/// Whether a service has a misspelled `image`, or one that is a list or a mapping.
fn has_faulty_image_key(service: &Node) -> bool {
    let Some(map) = service.as_map() else { return false };

    let keys = map.entries.iter().map(|it| it.key.text.as_str());
    let mut unknown = keys.filter(|key| SERVICE.key(key).is_none() && !key.starts_with("x-"));
    if unknown.any(|key| nearest(key, &SERVICE) == Some("image")) {
        return true;
    }

    map.get("image").is_some_and(|image| image.as_list().is_some() || image.as_map().is_some())
}
