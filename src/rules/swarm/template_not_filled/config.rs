//! A config has placeholders, and no `template_driver` that fills them.

use swarm_plan_core::stack::Stack;
use swarm_plan_core::stack::model::is_true;

use crate::rules::framework::edit::{New, Patch};
use crate::rules::framework::rule::Findings;

pub(super) fn check(stack: &Stack, found: &mut Findings) {
    for config in
        stack.configs.iter().filter(|it| !is_true(&it.external) && it.template_driver.is_none())
    {
        let Some(file) = &config.file else { continue };
        if !stack.beside.templates.contains(file.as_str()) {
            continue;
        }

        // Docker makes the path absolute, but only for the machine that runs this check.
        let written = found.text(file.span()).trim_matches(['"', '\'']);
        let site = found.site(config.name.span());
        let filled = site.and_then(|it| it.insert(&["template_driver"], New::text("golang")));
        let message = format!(
            "Swarm does not replace the template placeholders in {}",
            crate::models::words::path(written)
        );
        found
            .report(file, message)
            .help("add `template_driver: golang`")
            .fix(Patch::risky(filled, "add `template_driver: golang`"));
    }
}
