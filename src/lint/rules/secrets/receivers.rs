//! Finds the services that get a password, which can be written far from them: in an anchor, an `env_file`, or an env
//! file of the deploy.

use std::collections::BTreeMap;

use rustc_hash::FxHashMap;
use swarm_plan_core::source::Span;
use swarm_plan_core::stack::Stack;
use swarm_plan_core::stack::exposure::{Exposure, Section};

use crate::rules::framework::rule::RuleContext;
use crate::rules::secrets::holder::{Holder, enclosing};

/// A variable of a service that has a password.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Receiver {
    pub service: String,
    pub variable: String,
    /// Whether the variable only has a part of its value from the password's line, as in `postgres://shop:${PASS}@db`.
    pub has_more: bool,
    /// The place of its value.
    pub span: Span,
}

/// The variables of all services of a stack.
pub(super) struct Receivers<'a> {
    by_place: BTreeMap<Span, Vec<Receiver>>,
    /// By the variable of the deploy that their value uses.
    by_source: FxHashMap<&'a str, Vec<Receiver>>,
}

impl<'a> Receivers<'a> {
    /// Indexes the environment variables of all services, to find those that receive a password: by the place of their
    /// value, and by the variables of the deploy that it uses.
    pub(super) fn of(stack: &'a Stack, context: &RuleContext) -> Self {
        let mut by_place: BTreeMap<Span, Vec<Receiver>> = BTreeMap::new();
        let mut by_source: FxHashMap<&str, Vec<Receiver>> = FxHashMap::default();
        for service in &stack.services {
            for variable in &service.environment {
                let receiver = Receiver {
                    service: service.name.value.clone(),
                    variable: variable.name.value.clone(),
                    has_more: false,
                    span: variable.place.span,
                };
                // `environment: [DB_PASSWORD]` passes on the deploy's variable of the same name.
                if variable.from_shell || variable.value.is_none() {
                    by_source.entry(&variable.name.value).or_default().push(receiver.clone());
                }
                by_place.entry(receiver.span).or_default().push(receiver);
            }
        }

        for used in &stack.variables {
            for receiver in by_place.get(&used.place.span).into_iter().flatten() {
                let value = written_value(context.text(receiver.span), &receiver.variable);
                // The value can have more than the variable, as `postgres://shop:${PASS}@db` does.
                let has_more = value != context.text(used.span);
                by_source
                    .entry(&used.name)
                    .or_default()
                    .push(Receiver { has_more, ..receiver.clone() });
            }
        }
        Self { by_place, by_source }
    }

    /// Returns the variables that get an exposed password. There are none if another file overrides it.
    pub(super) fn find(
        &self,
        exposure: &Exposure,
        holder: Option<&Holder>,
        stack: &Stack,
    ) -> &[Receiver] {
        let found = if is_in_file_of_deploy(exposure, stack) {
            holder.and_then(|it| self.by_source.get(it.name.as_str()))
        } else {
            enclosing(&self.by_place, exposure.span)
        };
        found.map_or(&[], Vec::as_slice)
    }
}

/// Whether a password is in an env file that the deploy takes variables from, and not in an `env_file`.
pub(super) fn is_in_file_of_deploy(exposure: &Exposure, stack: &Stack) -> bool {
    exposure.section == Section::EnvFile && !stack.env_files.contains(&exposure.span.source)
}

/// Returns the value in `written`, which is the source text of the variable `name` in a list or a mapping.
pub(super) fn written_value<'a>(written: &'a str, name: &str) -> &'a str {
    let written = written.trim_matches(['"', '\'']);
    written.strip_prefix(name).and_then(|it| it.strip_prefix('=')).unwrap_or(written)
}
