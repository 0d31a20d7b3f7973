//! Translates the top-level `configs` and `secrets`, and removes objects that lose their services.

use swarm_plan_core::source::Span;
use swarm_plan_core::stack::Object;
use swarm_plan_core::value::namespace::Namespace;
use swarm_plan_core::yaml::{Entry, Node, Value};

use crate::deploy_tools::command::{SuggestedCommand, SwarmSelection};
use crate::deploy_tools::compose::convert::converter::{ComposeConverter, ConversionTopic};
use crate::deploy_tools::compose::convert::steps::SetupStep;
use crate::deploy_tools::compose::convert::{InvalidProject, nodes};
use crate::deploy_tools::compose::template;
use crate::deploy_tools::tree;

const FROM_VARIABLE: ConversionTopic = (
    "a stack file cannot take the content from a variable, so the object is external",
    "create it with the command below, or use a `file` that Git ignores",
);

const WITH_VARIABLES: ConversionTopic = (
    "Docker does not interpolate variables in a config, so it is external",
    "substitute them in the file and create it with the command below, or use `template_driver: golang`",
);

const WITH_DEFAULTS: ConversionTopic = (
    "Docker does not interpolate variables in a config, so its file has their defaults",
    "edit the file, or use `template_driver: golang`",
);

const IMMUTABLE: ConversionTopic = (
    "Swarm copies the file of a config or secret once, and rejects new content under the same name",
    "give the object a new `name` when its file changes",
);

/// Returns the names by which a service refers to the objects of a section, as they are written.
fn references<'n>(service: &'n Node, section: &str) -> Vec<(&'n str, Span)> {
    if section == "networks" {
        return nodes::names(service.get(section));
    }
    let sources = tree::items(service.get(section)).iter().map(|it| it.get("source").unwrap_or(it));
    sources.filter_map(|it| Some((it.as_text()?, it.span()))).collect()
}

impl ComposeConverter<'_, '_> {
    /// Removes the networks, configs and secrets that only the services in `left_out` use, such as those of inactive
    /// profiles, and unused ones whose file is missing. Docker creates a config or secret even if no service uses it.
    pub(super) fn remove_orphans(&mut self, root: &mut Node, services: &Node, left_out: &[Entry]) {
        for section in ["networks", "configs", "secrets"] {
            let Some(objects) = tree::get_mut(root, &[section]) else { continue };
            tree::retain(objects, |object| {
                let is_orphan = self.is_orphan(object, section, services, left_out);
                if is_orphan {
                    let name = object.key.text.as_str();
                    let message = format!("`{name}` is left out, because no service uses it");
                    self.enter(&[section, name]);
                    self.note_translation("", object.key.span, &message);
                }
                !is_orphan
            });

            if nodes::is_blank(objects) {
                tree::remove(root, section);
            }
        }
    }

    /// Whether a network, config or secret is to be removed: none of the remaining `services` uses it, and either a
    /// service in `left_out` did, or its file is missing, which would fail the deploy.
    fn is_orphan(
        &self,
        object: &Entry,
        section: &str,
        services: &Node,
        left_out: &[Entry],
    ) -> bool {
        let name = object.key.text.as_str();
        let uses = |service: &Entry| self.may_use(&service.node, section, name);
        // A service uses the network `default` without naming it.
        if name == "default" || tree::entries(services).iter().any(uses) {
            return false;
        }

        let file = object.node.get("file").map(|it| self.resolve(&self.value(Some(it))));
        left_out.iter().any(uses) || file.is_some_and(|it| !self.exists(&it))
    }

    /// Whether a service names an object, or can do so with other values of its variables.
    fn may_use(&self, service: &Node, section: &str, name: &str) -> bool {
        references(service, section).into_iter().any(|(written, _)| {
            written == name
                || (written.contains('$') && written.contains(name))
                || self.expand(written) == name
        })
    }

    /// Translates the top-level `configs` and `secrets` of a Compose project. Fails if one of the `services` uses an
    /// undeclared one.
    ///
    /// Those with a `file` stay, with a remark that Swarm cannot change their content. Those with `content` or
    /// `environment`, which Docker does not support, become a file or an external object.
    pub(super) fn objects(
        &mut self,
        root: &mut Node,
        services: &Node,
    ) -> Result<(), InvalidProject> {
        for (section, word) in [("configs", "config"), ("secrets", "secret")] {
            // Pairs of the name of an object and a service that uses it.
            let users = self.users(root, services, section, word)?;

            for object in tree::get_mut(root, &[section]).into_iter().flat_map(tree::entries_mut) {
                let name = object.key.text.clone();
                self.enter(&[section, &name]);
                if let Some(file) = object.node.get("file") {
                    self.inputs.push(self.resolve(&self.value(Some(file))));
                    self.remark("file", file.span(), IMMUTABLE);
                }

                let Some((span, topic)) = self.replace_inline_content(word, object) else {
                    continue;
                };

                // The decision is noted at each service that uses the object, or else at the object.
                let mut object_users = users.iter().filter(|(used, _)| *used == name).peekable();
                if object_users.peek().is_none() {
                    self.note_decision_needed("", span, "", topic);
                }
                for (_, service) in object_users {
                    self.enter(&["services", service]);
                    self.note_decision_needed(section, span, &name, topic);
                }
            }
        }
        Ok(())
    }

    /// Returns a pair of an object's name and a service's name for each use of a config or secret. Fails if `root`
    /// doesn't declare the object.
    ///
    /// `section` is `configs` or `secrets`, and `word` is its singular for the message.
    fn users<'s>(
        &self,
        root: &Node,
        services: &'s Node,
        section: &str,
        word: &str,
    ) -> Result<Vec<(String, &'s str)>, InvalidProject> {
        let mut users = Vec::new();
        for service in tree::entries(services) {
            for (written, span) in references(&service.node, section) {
                let name = self.expand(written);
                if nodes::get(root, &[section, &name]).is_none() {
                    let message = format!("the {word} `{written}` is not declared");
                    return Err(InvalidProject::at(span, message));
                }
                users.push((name, service.key.text.as_str()));
            }
        }
        Ok(users)
    }

    /// Replaces the `content` or `environment` of a config or secret, which Docker does not support. `word` is
    /// `config` or `secret`. Returns the decision that the user must review, if any.
    ///
    /// Fixed text moves to a file. If a variable supplies the content, its value is not written anywhere: the
    /// object becomes external, and the user creates it.
    fn replace_inline_content(
        &mut self,
        word: &str,
        object: &mut Entry,
    ) -> Option<(Span, ConversionTopic)> {
        let entry = tree::remove(&mut object.node, "content")
            .or_else(|| tree::remove(&mut object.node, "environment"))?;
        let span = entry.key.span;
        let text = tree::scalar_text(&entry.node).unwrap_or_default();

        let names = template::names_in(&text);
        // `COMPOSE_PROJECT_NAME` doesn't count: its value is just the project's name, which may be written out.
        let is_set =
            |it: &&str| *it != template::PROJECT && self.request.variables.contains_key(*it);
        let is_fixed_text = entry.key.text == "content" && !names.iter().any(is_set);
        if is_fixed_text {
            let file = self.add_file(&object.key.text, self.expand(&text), word == "secret");
            nodes::set(&mut object.node, &["file"], nodes::text(file, span));
            self.note_translation("content", span, "`content` moves to a file");
            // The file gets the defaults of unset variables, so the user must review a text with any variable.
            return (!names.is_empty()).then_some((span, WITH_DEFAULTS));
        }

        // The content comes from variables, so the object becomes external, and a step creates it.
        self.make_external(object, span);

        let kind = if word == "secret" { Object::Secret } else { Object::Config };
        let create = SuggestedCommand::create(SwarmSelection::DEFAULT, kind)
            .argument(&self.value(object.node.get("name")));
        if entry.key.text == "content" {
            // The file keeps its `${…}` for the user to fill in, so it has none of their values.
            let file = self.add_file(&object.key.text, text.replace("$$", "$"), false);
            let file = self.shown(&self.resolve(&self.expand(&file)));
            self.steps.insert(SetupStep::Plain(create.argument(&file).into()));
            return Some((span, WITH_VARIABLES));
        }

        // With `environment: TOKEN`, the step pipes the value of `TOKEN` to the command.
        let variable = self.expand(&text);
        if template::is_name(&variable) {
            self.steps.insert(SetupStep::Piped {
                variable: variable.clone(),
                into: create.text("-").into(),
            });
        }
        self.used.insert(variable);
        Some((nodes::extent(&entry), FROM_VARIABLE))
    }

    /// Leaves only `name` and `external` of an object. Without a name, it gets the one that the stack would give it.
    fn make_external(&self, object: &mut Entry, span: Span) {
        if object.node.get("name").is_none() {
            let name = nodes::text(Namespace(&self.name).qualify(&object.key.text), span);
            nodes::set(&mut object.node, &["name"], name);
        }
        tree::retain(&mut object.node, |it| it.key.text == "name");
        nodes::set(&mut object.node, &["external"], nodes::new(Value::Bool(true), span));
    }
}
