//! A template placeholder such as `{{.Task.Slot}}` is in a key where Swarm does not replace it.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::model::Text;
use swarm_plan_core::stack::{Service, Stack};
use swarm_plan_core::value::template::{FIELDS, placeholders};

use crate::behavior::message_format::backticked;
use crate::rules::framework::rule::RuleContext;

/// Reports placeholders such as `{{.Task.Slot}}` in a service's command, labels and some other values in which Swarm
/// does not replace them.
pub(super) fn check(service: &Named<Service>, _: &Stack, context: &mut RuleContext) {
    let words = [&service.command, &service.entrypoint].into_iter().flatten().flatten();
    let labels = service.deploy.iter().flat_map(|it| &it.labels).chain(&service.labels);
    let health = service.healthcheck.iter().flat_map(|it| &it.test);
    let plain = [
        (&service.image, "`image`"),
        (&service.user, "`user`"),
        (&service.working_dir, "`working_dir`"),
    ];

    let plain = plain.into_iter().filter_map(|(it, place)| Some((it.as_ref()?, place)));
    let all = (words.map(|it| (it, "a command")))
        .chain(labels.map(|it| (&it.value, "a label")))
        .chain(health.map(|it| (it, "a health check")))
        .chain(plain);
    for (text, place) in all {
        report(text, place, context);
    }
}

/// Reports the first of Swarm's placeholders in `text`. `place` says where that is, such as "a label".
fn report(text: &Text, place: &str, context: &mut RuleContext) {
    if !text.value.contains("{{") {
        return;
    }

    // Other programs use `{{…}}` too, so report only placeholders with Swarm's own fields.
    let own = placeholders(&text.value)
        .into_iter()
        .find(|placeholder| placeholder.fields.iter().any(|it| FIELDS.contains(&it.text.as_str())));
    let Some(own) = own else { return };

    let span = context.part(&text.value, &own.range, text.place);
    let placeholder = text.value.get(own.range.clone()).unwrap_or_default();
    context
        .report(span, format!("Swarm does not replace {} in {place}", backticked(placeholder)))
        .help("use an environment variable, the hostname or a mount instead");
}
