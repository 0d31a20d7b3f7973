//! Whether a service is meant to keep running, and the recipe for one that is meant to end.

use std::collections::BTreeSet;

use swarm_plan_core::cluster::TaskState;
use swarm_plan_core::cluster::running::{DeployedState, RunningService, Shortfall};
use swarm_plan_core::plan::diff::Diff;
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::field::FieldValue;
use swarm_plan_core::stack::model::RestartPolicy;
use swarm_plan_core::stack::{Service, Stack};
use swarm_plan_core::swarm::lifetime::Lifetime;
use swarm_plan_core::value::keyword::ServiceMode;
use swarm_plan_core::yaml::{Entry, Node};

use crate::behavior::calls::{CallTarget, ServiceCall, ServiceId, incoming};
use crate::behavior::services::update_config_of;
use crate::rules::advice::SuggestedAction;
use crate::rules::framework::diagnostic::Fix;
use crate::rules::framework::edit::{Patch, YamlFragment};
use crate::rules::framework::finding::{Finding, Stated};
use crate::rules::framework::rule::RuleContext;

/// Returns how long a service is meant to run. The table of calls tells whether it has callers.
pub(crate) fn of(service: &Named<Service>, stack: &Stack, context: &RuleContext) -> Lifetime {
    Lifetime::of_service(service, || is_called(service, stack, context))
}

/// Whether another service of the swarm connects to a service.
pub(crate) fn is_called(service: &Named<Service>, stack: &Stack, context: &RuleContext) -> bool {
    let is_it =
        |it: &ServiceId| it.service == service.name.value && it.stack == stack.context.stack_name;
    let reaches_it = |call: &ServiceCall| {
        !is_it(&call.caller) && call.target().into_iter().flat_map(CallTarget::owners).any(is_it)
    };
    context.calls().iter().filter(|it| it.is_connection()).any(reaches_it)
        || incoming::to_service(stack, service).any(|it| reaches_it(&it))
}

/// Returns the names of the services whose end another service awaits under Compose.
pub(crate) fn awaited(stack: &Stack) -> BTreeSet<&str> {
    fn entries(node: Option<&Node>) -> &[Entry] {
        node.and_then(Node::as_map).map_or(&[], |it| &it.entries)
    }
    let services = stack.files.iter().flat_map(|it| entries(it.document.root.get("services")));
    services
        .flat_map(|it| entries(it.node.get("depends_on")))
        .filter(|it| {
            it.node.get("condition").and_then(Node::as_text)
                == Some("service_completed_successfully")
        })
        .map(|it| it.key.text.as_str())
        .collect()
}

/// Returns the missing tasks of a running service if it is a server whose tasks have exited with 0.
pub fn ended_server(service: &RunningService, diff: &Diff) -> Option<Shortfall> {
    let mut tasks = service.tasks.iter().flat_map(|it| &it.all);
    if service.spec.mode.is_job() || !tasks.any(|it| it.state == TaskState::Complete) {
        return None;
    }
    let among = |callers: &DeployedState| {
        service.shortfall_among(None, Some(callers)).filter(|it| it.has_ended)
    };
    // A snapshot has only the hashes of variables, so the files may show more callers.
    among(diff.running)
        .or_else(|| among(&DeployedState::of_specs(diff.name, diff.specs, &|_| false)))
}

/// Returns `deploy.restart_policy`.
pub(crate) fn policy(service: &Service) -> Option<&RestartPolicy> {
    service.deploy.as_ref()?.restart_policy.as_ref()
}

/// Whether Swarm restarts a task only after a failure. Docker reads `restart` if there is no policy.
pub(crate) fn restarts_on_failure(service: &Service) -> bool {
    match policy(service) {
        Some(_) => service.restart_condition().is(|it| it == "on-failure"),
        None => FieldValue::of(&service.restart).is(|it| it.starts_with("on-failure")),
    }
}

/// The advice for a one-shot, such as a migration. A job is repeated only after a failure, runs again with
/// each deploy, and is the only kind of service whose end `--detach=false` accepts.
pub(crate) struct JobRecipe {
    help: String,
    fix: Option<Fix>,
}

impl JobRecipe {
    /// Builds the help and the fix that turn a service which runs only once, such as a migration, into a Swarm job.
    pub(crate) fn new(service: &Named<Service>, context: &RuleContext) -> Self {
        let job =
            if service.is_global() { ServiceMode::GlobalJob } else { ServiceMode::ReplicatedJob };
        let job = job.as_str();
        let help = format!("make it a job: set `deploy.mode` to `{job}`");
        // Swarm refuses a job with an `update_config`.
        if update_config_of(service).is_some() {
            return Self { help: format!("{help}, and remove `update_config`"), fix: None };
        }

        let patch = match service.deploy.as_ref().and_then(|it| it.mode.as_ref()) {
            Some(written) => {
                context.editable_entry_at(written.span()).and_then(|it| it.replace(job))
            }
            None => context
                .editable_entry_at(service.name.span())
                .and_then(|it| it.insert(&["deploy", "mode"], YamlFragment::text(job))),
        };
        Self { help, fix: Patch::risky(patch, "make it a job") }
    }

    pub(crate) fn add_to(self, finding: &mut Finding<Stated>) {
        finding.help(SuggestedAction::ChangeMode.help_with_caveats(self.help)).fix(self.fix);
    }
}
