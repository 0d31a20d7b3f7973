//! Translates `command`, `entrypoint` and `healthcheck`.

use swarm_plan_core::yaml::Node;

use crate::deploy_tools::compose::command::as_compose_splits;
use crate::deploy_tools::compose::convert::converter::{ComposeConverter, ConversionTopic};
use crate::deploy_tools::compose::convert::nodes;
use crate::deploy_tools::tree;

const NO_SHELL: ConversionTopic = (
    "no shell runs this command, and Compose drops everything after `&`, `|`, `;`, `<` or `>`, \
     so that part is left out",
    "do without the rest, or run the whole line with `sh -c`",
);

const NOT_EMPTIED: ConversionTopic = (
    "Docker cannot empty this key, so the image's default applies",
    "write the whole command line in `entrypoint`",
);

impl ComposeConverter<'_, '_> {
    pub(super) fn commands(&mut self, service: &mut Node) {
        for key in ["entrypoint", "command"] {
            let Some(node) = tree::get_mut(service, &[key]) else { continue };
            let Some(line) = node.as_text() else { continue };
            let (words, is_cut) = as_compose_splits(line);
            if is_cut {
                self.note_decision_needed(key, node.span(), "", NO_SHELL);
            }
            if words != line {
                tree::set_text(node, words);
            }
        }

        self.emptied_commands(service);
        self.health_check(service);
    }

    /// Handles an `entrypoint` or `command` that is empty, for which Docker takes the image's.
    fn emptied_commands(&mut self, service: &mut Node) {
        let is_empty =
            |it: &Node| it.as_text() == Some("") || it.as_list().is_some_and(<[_]>::is_empty);

        if let Some(span) = service.get("entrypoint").filter(|it| is_empty(it)).map(Node::span) {
            if let Some(command) =
                tree::remove(service, "command").filter(|it| !nodes::is_blank(&it.node))
            {
                nodes::set(service, &["entrypoint"], command.node);
                self.note_translation(
                    "entrypoint",
                    span,
                    "`command` replaces the empty `entrypoint`",
                );
            } else {
                self.note_decision_needed("entrypoint", span, "", NOT_EMPTIED);
            }
        } else if let Some(command) = service.get("command").filter(|it| is_empty(it))
            && service.get("entrypoint").is_none_or(Node::is_null)
        {
            self.note_decision_needed("command", command.span(), "", NOT_EMPTIED);
        }
    }

    fn health_check(&mut self, service: &mut Node) {
        let Some(check) = tree::get_mut(service, &["healthcheck"]) else { return };
        if self.value(check.get("disable")) == "true"
            && let Some(test) = tree::remove(check, "test")
        {
            self.note_translation(
                "healthcheck",
                test.key.span,
                "the test of a disabled check is removed",
            );
        }
    }
}
