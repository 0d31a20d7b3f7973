//! A config has placeholders, and no `template_driver` that fills them.

use swarm_plan_core::stack::Stack;
use swarm_plan_core::stack::model::is_true;

use crate::rules::framework::edit::{Patch, YamlFragment};
use crate::rules::framework::rule::RuleContext;

pub(super) fn check(stack: &Stack, context: &mut RuleContext) {
    for config in
        stack.configs.iter().filter(|it| !is_true(&it.external) && it.template_driver.is_none())
    {
        let Some(file) = &config.file else { continue };
        if !stack.context.templates.contains(file.as_str()) {
            continue;
        }

        // Docker makes the path absolute, but only for the machine that runs this check.
        let written = context.text(file.span()).trim_matches(['"', '\'']);
        let site = context.editable_entry_at(config.name.span());
        let filled =
            site.and_then(|it| it.insert(&["template_driver"], YamlFragment::text("golang")));
        let message = format!(
            "Swarm does not replace the template placeholders in {}",
            crate::models::message_format::backticked_path(written)
        );
        context
            .report(file, message)
            .help("add `template_driver: golang`")
            .fix(Patch::risky(filled, "add `template_driver: golang`"));
    }
}
