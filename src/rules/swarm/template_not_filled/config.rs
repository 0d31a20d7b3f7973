//! A config has placeholders, and no `template_driver` that fills them.

use swarm_plan_core::stack::Stack;
use swarm_plan_core::stack::model::is_true;
use swarm_plan_core::stack::model::text;

use crate::rules::framework::edit::{New, Patch};
use crate::rules::framework::rule::Findings;

pub(super) fn check(stack: &Stack, found: &mut Findings) {
    for it in
        stack.configs.iter().filter(|it| !is_true(&it.external) && it.template_driver.is_none())
    {
        let path = text(it.file.as_ref());
        let Some(file) = it.file.as_ref().filter(|_| stack.beside.templates.contains(path)) else {
            continue;
        };
        // Docker makes the path absolute, but only for the machine that runs this check.
        let written = found.text(file.span()).trim_matches(['"', '\'']);
        let site = found.site(it.name.span());
        let filled = site.and_then(|it| it.insert(&["template_driver"], New::text("golang")));
        found
            .report(
                file,
                format!(
                    "Swarm does not replace the template placeholders in {}",
                    crate::models::words::path(written)
                ),
            )
            .help("add `template_driver: golang`")
            .fix(Patch::risky(filled, "add `template_driver: golang`"));
    }
}
