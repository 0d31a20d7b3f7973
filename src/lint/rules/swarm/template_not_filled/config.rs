//! A config has placeholders, and no `template_driver` that fills them.

use swarm_plan_core::stack::Stack;
use swarm_plan_core::stack::config_facts::Placeholders;
use swarm_plan_core::stack::model::{is_true, text};

use crate::behavior::files::config_path;
use crate::behavior::traefik::proxy_of;
use crate::rules::framework::edit::{Patch, YamlFragment};
use crate::rules::framework::rule::RuleContext;

/// Reports a config whose file has placeholders such as `{{.Node.Hostname}}`, but that has no `template_driver`. The
/// container then gets them as they are written.
pub(super) fn check(stack: &Stack, context: &mut RuleContext) {
    for config in
        stack.configs.iter().filter(|it| !is_true(&it.external) && it.template_driver.is_none())
    {
        let Some(file) = &config.file else { continue };
        let Some(placeholders) =
            stack.context.configs.get(file.as_str()).and_then(|it| it.placeholders)
        else {
            continue;
        };
        // Traefik fills in `{{ env "NAME" }}` in its files of routes by itself.
        if placeholders == Placeholders::Variables && is_filled_by_traefik(&config.name, stack) {
            continue;
        }

        // Show the path as it is written, because the absolute one depends on the machine that runs this check.
        let written = context.text(file.span()).trim_matches(['"', '\'']);
        let site = context.editable_entry_at(config.name.span());
        let filled =
            site.and_then(|it| it.insert(&["template_driver"], YamlFragment::text("golang")));
        let message = format!(
            "Swarm does not replace the template placeholders in {}",
            crate::behavior::message_format::backticked_path(written)
        );
        context
            .report(file, message)
            .help("add `template_driver: golang`")
            .fix(Patch::risky(filled, "add `template_driver: golang`"));
    }
}

/// Whether only Traefik gets the config with this key, as a file of routes, which it runs as a template.
fn is_filled_by_traefik(key: &str, stack: &Stack) -> bool {
    let uses = stack
        .services
        .iter()
        .flat_map(|service| service.configs.iter().map(move |it| (service, it)));
    let mut uses = uses.filter(|(_, config)| text(config.source.as_ref()) == key).peekable();
    uses.peek().is_some()
        && uses.all(|(service, config)| {
            proxy_of(service, stack).is_some_and(|it| it.may_load_as_routes(&config_path(config)))
        })
}
