//! Reports container labels that a tool reads only from services.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::field::could_start_with;
use swarm_plan_core::stack::model::Text;
use swarm_plan_core::stack::{Service, Stack};

use crate::rules::framework::edit::Patch;
use crate::rules::framework::rule::RuleContext;
use crate::rules::shared::fixes::labels_to_deploy;

/// Label prefixes, each with the tool that reads them.
const READERS: &[(&str, &str)] = &[
    ("swarm.cronjob.", "`swarm-cronjob`"),
    ("shepherd.", "`shepherd`"),
    ("com.df.", "`docker-flow-proxy`"),
    ("gantry.", "`gantry`"),
];

/// Reports labels such as `swarm.cronjob.schedule` under `labels`. Those go to the containers, but their tool reads the
/// labels of the service.
pub(super) fn check(service: &Named<Service>, _: &Stack, context: &mut RuleContext) {
    for (prefix, program) in READERS {
        let starts = |it: &&Named<Text>| it.name.value.starts_with(prefix);
        // If `deploy.labels` has labels for the tool too, the tool does see the service.
        let may_have_service_label = service
            .deploy
            .iter()
            .flat_map(|it| &it.labels)
            .any(|it| starts(&it) || could_start_with(&it.name, prefix));

        if !may_have_service_label && let Some(first) = service.labels.iter().find(starts) {
            let patch = labels_to_deploy(context, service, |it| it.starts_with(prefix));
            let message =
                format!("{program} ignores labels under `labels`; it reads `deploy.labels`");
            context
                .report(first.name.place, message)
                .help("move these labels to `deploy.labels`")
                .fix(Patch::risky(patch, "move the labels to `deploy.labels`"));
        }
    }
}
