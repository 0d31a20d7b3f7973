//! A placement constraint spells a label in another case than the nodes do.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::Service;
use swarm_plan_core::value::constraint::Operator;

use crate::models::constraints::parsed_constraints;
use crate::models::words::code;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::edit::Patch;
use crate::rules::framework::rule::{Deployment, Findings};
use crate::rules::placement::placing::key_label_in_other_case;

pub(super) fn check(service: &Named<Service>, deployment: &Deployment, found: &mut Findings) {
    for it in parsed_constraints(service) {
        let Some(label) = key_label_in_other_case(&it.constraint.key, deployment.cluster) else {
            continue;
        };
        let key = &it.constraint.key_part;
        let length = label.len().min(key.text.len());
        let meant = format!("{}{label}", &key.text[..key.text.len() - length]);
        let at = it.part(key);
        let finding = found
            .draft()
            .milder_if(it.constraint.operator == Operator::NotEqual, Severity::Warning)
            .report(
                at,
                format!(
                    "nodes have the label {}, not {}",
                    code(&label),
                    code(&key.text[key.text.len() - length..])
                ),
            );
        finding.help(format!("use {}", code(&meant)));
        if it.constraint.operator == Operator::NotEqual {
            finding.note("Every node matches the constraint as it is now.");
        }
        let patch = Patch::part(it.text.place, &key.range, &meant);
        finding.fix(Patch::risky(patch, format!("use {}", code(&meant))));
    }
}
