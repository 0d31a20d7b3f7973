//! Docker ignores a key and prints no warning.

use swarm_plan_core::stack::fact::StackProblemDetails;
use swarm_plan_core::stack::problem::StackProblem;
use swarm_plan_core::value::keyword::ServiceMode;
use swarm_plan_core::yaml::{Node, Value};

use crate::behavior::message_format::{backticked, backticked_snippet};
use crate::rules::advice::remove_key;
use crate::rules::compose::key_ignored::{is_default, is_replaced};
use crate::rules::framework::diagnostic::{Fix, Severity};
use crate::rules::framework::edit::{Patch, YamlCursor};
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::RuleContext;
use crate::rules::shared::fixes::raise_version_hint;
use crate::rules::shared::tmpfs;

/// Reports a key that Docker ignores without a warning, such as `depends_on` or `tmpfs`.
///
/// It is only info if nothing is lost: the value is the default, another setting does the same job (`is_replaced`), or
/// the service doesn't need a start order.
pub(super) fn check(problem: &StackProblem, context: &mut RuleContext) {
    let StackProblemDetails::IgnoredKey { key } = &problem.fact else { return };

    let entry = context.readonly_entry_at(problem.span);
    let is_default = entry.as_ref().is_some_and(|it| is_default(it.node()));
    // Without `depends_on`, a service can start before its dependencies. That does no harm if Swarm restarts it until
    // they are up, or if it has no replicas until someone scales it.
    let needs_no_order = key == "depends_on"
        && entry
            .as_ref()
            .and_then(YamlCursor::up)
            .is_some_and(|service| restarts(service.node()) || starts_later(service.node()));
    let is_harmless = is_default || needs_no_order;
    let loses_nothing = is_harmless || entry.as_ref().is_some_and(|it| is_replaced(key, it));
    // If the repository already deploys the stack (`is_established`), it evidently runs without the order. The finding
    // is then only info, except in the change that adds the key.
    let is_tolerated = key == "depends_on" && context.is_established();

    // Removing a key that the service needs would only hide that Swarm ignores it.
    let fix = match context.editable_entry_at(problem.span) {
        Some(site) if is_harmless => {
            Patch::risky(site.remove(), format!("remove {}", backticked(key)))
                .map(Fix::without_effect)
        }
        // Swarm does support a mount of type `tmpfs` under `volumes`, so this key can be converted instead.
        Some(site) if key == "tmpfs" && !loses_nothing => {
            Patch::risky(tmpfs::replace_tmpfs(&site), "move the `tmpfs` mounts to `volumes`")
        }
        _ => None,
    };
    let name = problem.service.as_deref().map_or_else(|| "the service".to_owned(), backticked);
    let help = match key.as_str() {
        "depends_on" if !is_default => Help::naming(&name, |it| {
            format!(
                "remove `depends_on`; make {it} retry until the services that it needs are ready"
            )
        }),
        "tmpfs" if !is_default => tmpfs_help(problem, context).into(),
        _ => remove_key(key),
    };

    let finding = context
        .draft()
        .downgrade_if(loses_nothing, Severity::Info)
        .mild_unless_added_if(is_tolerated)
        .report(problem, format!("Swarm ignores {}", backticked(key)));
    finding.note("Docker prints no warning about this key.").help(help).fix(fix);
}

/// Returns the help for the key `tmpfs`, which Swarm ignores. It proposes a mount of type `tmpfs` under `volumes` for
/// the first path that doesn't have the option `exec`, which such a mount lacks.
fn tmpfs_help(problem: &StackProblem, context: &RuleContext) -> String {
    let value = context.readonly_entry_at(problem.span).map(|it| it.node());
    let items = value.map_or(&[][..], |it| it.as_list().unwrap_or(std::slice::from_ref(it)));
    let paths = items.iter().filter_map(Node::as_text);
    let runs_programs = |path: &&str| path.split([':', ',']).any(|it| it == "exec");

    let mount = backticked_snippet(&tmpfs::for_item(
        paths.clone().find(|it| !runs_programs(it)).unwrap_or("PATH"),
    ));
    // The options of a `tmpfs` mount need version 3.6 of the file format.
    let version = raise_version_hint(6, context);
    let help = if items.len() > 1 {
        format!("replace each path with a mount under `volumes`, such as {mount}{version}")
    } else {
        format!("replace it with the mount {mount} under `volumes`{version}")
    };

    if paths.clone().any(|it| runs_programs(&it)) {
        format!(
            "{help}; drop the paths with `exec`, because such a mount does not allow executables"
        )
    } else {
        help
    }
}

/// Returns whether a service restarts after a failure, so that it recovers if it starts before its
/// dependencies.
fn restarts(service: &Node) -> bool {
    let deploy = service.get("deploy");
    let is_job =
        deploy.and_then(|it| it.get("mode")?.as_text()).is_some_and(ServiceMode::looks_like_job);
    let policy = deploy.and_then(|it| it.get("restart_policy"));

    // Docker ignores `restart` next to a policy.
    let never_restarts = match policy {
        Some(policy) => policy.get("condition").and_then(Node::as_text) == Some("none"),
        None => service.get("restart").and_then(Node::as_text) == Some("no"),
    };
    !is_job && !never_restarts
}

/// Returns whether a service may have zero replicas, so that it starts only when the user scales it up.
fn starts_later(service: &Node) -> bool {
    // This is the text as written, so a variable may have any value.
    let may_be_zero = |it: &str| it == "0" || it.contains('$');
    let replicas = service.get("deploy").and_then(|it| it.get("replicas"));
    replicas.is_some_and(|count| {
        matches!(count.value, Value::Int(0)) || count.as_text().is_some_and(may_be_zero)
    })
}
