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
    /// Translates `entrypoint`, `command` and `healthcheck`, so that Docker runs what Compose would.
    pub(super) fn commands(&mut self, service: &mut Node) {
        for key in ["entrypoint", "command"] {
            let Some(node) = tree::get_mut(service, &[key]) else { continue };
            // Only a string needs care, because Compose and Docker split it differently. Of `migrate && serve`, Compose
            // runs just `migrate`, and the user is told that the rest is cut off.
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

    /// Translates an empty `entrypoint` or `command`. For Compose, it clears the image's default, but Docker treats it
    /// as unset.
    fn emptied_commands(&mut self, service: &mut Node) {
        let is_empty =
            |it: &Node| it.as_text() == Some("") || it.as_list().is_some_and(<[_]>::is_empty);

        if let Some(span) = service.get("entrypoint").filter(|it| is_empty(it)).map(Node::span) {
            // With no entrypoint, the command is the whole command line. As `entrypoint`, it has the same effect.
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
            // This only matters without an `entrypoint`, because setting one discards the image's command anyway.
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
