//! Docker ignores a key and prints no warning.

use swarm_plan_core::stack::fact::Fact;
use swarm_plan_core::stack::problem::Problem;
use swarm_plan_core::yaml::{Node, Value};

use crate::models::words::code;
use crate::rules::compose::key_ignored::{is_default, is_replaced};
use crate::rules::framework::diagnostic::{Fix, Severity};
use crate::rules::framework::edit::Patch;
use crate::rules::framework::rule::Findings;
use crate::rules::shared::fixes::version_for;

pub(super) fn check(problem: &Problem, found: &mut Findings) {
    let Fact::IgnoredKey { key } = &problem.fact else { return };

    let service = found.seen(problem.span).and_then(|it| it.up()).filter(|_| key == "depends_on");
    let is_default = found.seen(problem.span).is_some_and(|it| is_default(it.node()));
    let is_harmless =
        is_default || service.is_some_and(|it| restarts(it.node()) || starts_later(it.node()));
    // Removing a key that the service needs would only hide that Swarm ignores it.
    let site = found.site(problem.span).filter(|_| is_harmless);
    let patch = site.and_then(|it| it.remove());
    let name = problem.service.as_deref().map_or_else(|| "the service".to_owned(), code);
    let help = match key.as_str() {
        "depends_on" if !is_default => {
            format!(
                "remove `depends_on`; let {name} retry until the services that it needs are ready"
            )
        }
        "tmpfs" if !is_default => {
            let version = version_for(6, found);
            let runs_programs = found
                .seen(problem.span)
                .is_some_and(|it| it.as_written().replace("noexec", "").contains("exec"));
            let limit = if runs_programs {
                "; drop the paths with `exec`, because such a mount runs no programs"
            } else {
                ""
            };
            format!(
                "use the long form: `volumes: [{{type: tmpfs, target: /path}}]`{version}{limit}"
            )
        }
        _ => format!("remove {}", code(key)),
    };
    let is_dispensable = key == "depends_on" && found.is_established();
    let is_replaced = found.seen(problem.span).is_some_and(|it| is_replaced(key, &it));
    let is_minor = is_harmless || is_replaced;
    let finding = found
        .draft()
        .milder_if(is_minor, Severity::Info)
        .mild_unless_added_if(is_dispensable)
        .report(problem, format!("Swarm ignores {}", code(key)));
    finding.note("Docker prints no warning about this key.").help(help);
    finding.fix(Patch::risky(patch, format!("remove {}", code(key))).map(Fix::without_effect));
}

/// Returns whether a service restarts after a failure, so that it recovers if it starts before its
/// dependencies.
fn restarts(service: &Node) -> bool {
    let deploy = service.get("deploy");
    let is_job =
        deploy.and_then(|it| it.get("mode")?.as_text()).is_some_and(|it| it.ends_with("-job"));
    let policy = deploy.and_then(|it| it.get("restart_policy"));
    let condition = policy.and_then(|it| it.get("condition")?.as_text());
    let alone = service.get("restart").and_then(Node::as_text).filter(|_| policy.is_none());
    !is_job && condition != Some("none") && alone != Some("no")
}

/// Returns whether a service may have zero replicas, so that it starts only when the user scales it up.
fn starts_later(service: &Node) -> bool {
    // This is the text as written, so a variable may have any value.
    let may_be_zero = |it: &str| it == "0" || it.contains('$');
    let replicas = service.get("deploy").and_then(|it| it.get("replicas"));
    replicas.is_some_and(|it| {
        matches!(it.value, Value::Int(0)) || it.as_text().is_some_and(may_be_zero)
    })
}
