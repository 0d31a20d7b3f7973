//! Rewrites the expressions that Docker reads differently than Compose.

use swarm_plan_core::source::Span;
use swarm_plan_core::yaml::{Node, Value};

use crate::deploy_tools::compose::convert::InvalidProject;
use crate::deploy_tools::compose::convert::converter::{ComposeConverter, ConversionTopic};
use crate::deploy_tools::compose::project;
use crate::deploy_tools::compose::template::{
    self, ComposeVariables, InterpolationPart, PROJECT, VariableReference,
};
use crate::deploy_tools::tree;

const NO_EFFECT: ConversionTopic = (
    "Docker has no such expression, so a variable no longer has its effect here",
    "keep the present result, or set the whole value with one new variable",
);

/// The keys of a service whose values the Engine reads as templates.
const TEMPLATED: [&str; 3] = ["environment", "hostname", "volumes"];

/// Returns a text that the Engine's templates turn into `text`.
pub(super) fn without_templates(text: &str) -> String {
    text.replace("{{", "{{\"{{\"}}")
}

impl ComposeConverter<'_, '_> {
    /// Returns the present value of a text, or the reason why Compose refuses it.
    pub(super) fn checked_value(&self, text: &str, span: Span) -> Result<String, InvalidProject> {
        project::checked_value(text, span, &self.request.variables)
    }

    /// Fails at the first value that Compose cannot interpolate.
    pub(super) fn require_variables(&self, node: &Node) -> Result<(), InvalidProject> {
        match &node.value {
            Value::Text(text) if text.contains('$') => {
                self.checked_value(text, node.span()).map(drop)
            }
            Value::List(items) => items.iter().try_for_each(|it| self.require_variables(it)),
            _ => tree::entries(node).iter().try_for_each(|it| self.require_variables(&it.node)),
        }
    }

    /// Rewrites the `${…}` in the values of the tree into forms that Docker reads, and escapes `{{` where Swarm expects
    /// a template. Records in `used` the variables that the deploy needs.
    pub(super) fn variables(&mut self, root: &mut Node) {
        // `environment: [TOKEN]` needs a variable too, without any `$`.
        self.used.extend(project::passed_names(root).into_iter().map(|(name, _)| name));

        for section in tree::entries_mut(root) {
            if section.key.text.starts_with("x-") {
                // Discard the notes for this section. What a service takes from it is reported for that service.
                let count = self.notes.len();
                tree::for_each_scalar(&mut section.node, &mut |it| self.scalar("", it, false));
                self.notes.truncate(count);
                continue;
            }

            for object in tree::entries_mut(&mut section.node) {
                self.enter(&[&section.key.text, &object.key.text]);
                for entry in tree::entries_mut(&mut object.node) {
                    let key = entry.key.text.as_str();
                    // Swarm reads `{{` in these settings as a Go template, so it must be escaped.
                    let is_templated = section.key.text == "services" && TEMPLATED.contains(&key);
                    tree::for_each_scalar(&mut entry.node, &mut |it| {
                        self.scalar(key, it, is_templated);
                    });
                }
            }
        }
    }

    /// Rewrites the `${…}` in a string from Compose's syntax into the smaller one that Docker supports, and adds a note
    /// under `key` if that changes it.
    ///
    /// `is_templated` says that Swarm would read `{{` in this setting as a Go template, so it is escaped.
    fn scalar(&mut self, key: &str, node: &mut Node, is_templated: bool) {
        let Some((text, parts)) = node.as_text().and_then(|it| Some((it, template::parse(it)?)))
        else {
            return;
        };

        let mut writer = Writer { variables: &self.request.variables, lost: Vec::new() };
        let mut new = writer.parts(&parts);
        // These variables no longer affect the value, as when `${A:-${B}}` had to become `${B}`.
        let mut lost = writer.lost;
        lost.dedup();
        if !lost.is_empty() {
            self.note_decision_needed(key, node.span(), &lost.join(", "), NO_EFFECT);
        } else if new != text {
            self.note_translation(key, node.span(), "a `$` is rewritten for Docker's variables");
        }

        if is_templated && new.contains("{{") {
            new = without_templates(&new);
            self.note_translation(
                key,
                node.span(),
                "`{{` is escaped, because Swarm reads it as a template",
            );
        }

        // Remember which variables the deploy needs.
        self.used.extend(template::names_in(&new).into_iter().map(str::to_owned));
        if new != text {
            tree::set_text(node, new);
        }
    }
}

/// Writes parts in the syntax of Docker.
struct Writer<'v, 't> {
    variables: &'v ComposeVariables,
    /// The variables that have lost a part of their effect.
    lost: Vec<&'t str>,
}

impl<'t> Writer<'_, 't> {
    fn parts(&mut self, parts: &[InterpolationPart<'t>]) -> String {
        self.joined(parts, false)
    }

    /// Writes the literal and variable `parts` of a Compose value in Docker's syntax. `$NAME` stays without braces
    /// where Docker reads it the same way.
    ///
    /// `is_nested` says that the result goes into a longer value, so that every name needs its braces.
    fn joined(&mut self, parts: &[InterpolationPart<'t>], is_nested: bool) -> String {
        let mut written = String::new();
        for (index, part) in parts.iter().enumerate() {
            let can_omit_braces = |next: &str| {
                // A text follows each variable, even if it is empty. In `$A${B:+x}`, the replacement `x` would continue
                // the name `A`.
                let is_next_last = index + 2 == parts.len();
                let touches_next_dollar = next.is_empty() && !is_next_last;
                // Docker would take `$A-x` for a variable with a default, even without braces.
                let looks_like_operator = next.trim_start_matches(':').starts_with(['-', '?']);
                !is_nested && !touches_next_dollar && !looks_like_operator
            };
            let text = match (part, parts.get(index + 1)) {
                (InterpolationPart::Text(text), _) => template::escape(text),
                // `COMPOSE_PROJECT_NAME` needs braces for a default, because only Compose sets it.
                (InterpolationPart::Variable(it), Some(InterpolationPart::Text(next)))
                    if !it.is_braced && it.name != PROJECT && can_omit_braces(next) =>
                {
                    format!("${}", it.name)
                }
                (InterpolationPart::Variable(it), _) => self.variable(it),
            };
            written.push_str(&text);
        }
        written
    }

    /// Returns one `${…}` of a Compose file in a form that Docker reads. Its `argument` is what follows the operator,
    /// such as the default.
    ///
    /// Docker has neither nested variables nor `:+`. For those, this picks the form that gives the same result with the
    /// current values. The variables that then lose some of their effect are added to `lost`, so that the user is told.
    fn variable(&mut self, variable: &VariableReference<'t>) -> String {
        let VariableReference { name, operator, argument, .. } = variable;
        let value = self.variables.get(*name);
        // Compose sets `COMPOSE_PROJECT_NAME` itself and Docker does not, so its value becomes the default. That
        // doesn't fit `${COMPOSE_PROJECT_NAME:+x}`, whose result is the argument.
        if *name == PROJECT && !variable.uses_argument(value) {
            return format!("${{{name}:-{}}}", value.map_or("", String::as_str));
        }

        let nested_names = template::names(argument);
        // Docker has `${A}` and `${A:?message}` too, so only the message needs care.
        if operator.is_empty() || operator.ends_with('?') {
            // Docker would take a `-` or a `:?` in the message for the operator, and a `}` for the end.
            let words = argument.iter().map(|it| match it {
                InterpolationPart::Text(text) => {
                    text.replace(['-', '{', '}'], " ").replace(":?", ":")
                }
                InterpolationPart::Variable(it) => it.name.to_owned(),
            });
            return format!("${{{name}{operator}{}}}", words.collect::<String>());
        }

        // The best form keeps the variable with a literal default. That must not contain the value of a nested
        // variable, which may be a secret. Only the project's name is safe to write out.
        let has_no_outside_value =
            nested_names.iter().all(|it| *it == PROJECT || !self.variables.contains_key(*it));
        // Docker ends a default at the first `}`, and looks for `:-` before `-`.
        let is_valid_default = |default: &str| {
            !default.contains('}') && (*operator == ":-" || !default.contains(":-"))
        };
        match template::evaluate(argument, self.variables) {
            // `${A:-x}` stays. If `B` is unset, `${A:-${B:-x}}` becomes `${A:-x}`, and `B` is lost.
            Ok(default)
                if operator.ends_with('-')
                    && has_no_outside_value
                    && is_valid_default(&default) =>
            {
                self.lost.extend(nested_names.into_iter().filter(|it| *it != PROJECT));
                format!("${{{name}{operator}{default}}}")
            }
            // The argument applies today, so it replaces the expression, and `A` is lost. If only `B` is set,
            // `${A:-${B}}` becomes `${B}`. If `A` is set, `${A:+x}` becomes `x`.
            _ if variable.uses_argument(value) => {
                self.lost.push(name);
                self.joined(argument, true)
            }
            // `A` is unset or empty, so `${A:+x}` yields nothing.
            _ if operator.ends_with('+') => {
                self.lost.push(name);
                String::new()
            }
            // `A` is set, and its default can't be written: if both are set, `${A:-${B}}` becomes `${A:?}`. The deploy
            // then fails without `A`, instead of using an empty value.
            _ => {
                self.lost.extend(if nested_names.is_empty() { vec![*name] } else { nested_names });
                format!("${{{name}{}}}", operator.replace('-', "?"))
            }
        }
    }
}
