//! Collects what is known to be public in a deploy, and keeps all other text of the swarm and the shell out of its findings.
//!
//! The rules see the real values. The rule itself is in [`swarm_plan_core::private`].

use std::cell::LazyCell;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use swarm_plan_core::cluster::running::{DeployedState, belongs_to_stack};
use swarm_plan_core::hidden::{self, Redactions};
use swarm_plan_core::plan::Plan;
use swarm_plan_core::private::{PrivateText, TextOrigin};
use swarm_plan_core::source::Sources;
use swarm_plan_core::stack::Stack;
use swarm_plan_core::stack::committed_text::committed_pieces;
use swarm_plan_core::swarm::spec::Specs;

use crate::analysis::outcome::DeployFindings;
use crate::analysis::vocabulary::VOCABULARY;
use crate::analysis::{DeployContext, PreparedDeploy, running_values};
use crate::masking::mask::{Mask, stream};
use crate::models::calls::ServiceCalls;

/// Stores in the context of a `stack` what its reports may show of the `running` swarm and of the deploy's variables.
pub(super) fn find_on_swarm(
    stack: &mut Stack,
    specs: &Specs,
    running: &DeployedState,
    sources: &Sources,
    context: &DeployContext,
) {
    let origin = if context.is_export { TextOrigin::Swarm } else { TextOrigin::SwarmAndFiles };
    let mut private = PrivateText::new(origin, Arc::clone(&running.pieces));
    // An exported file only repeats the swarm, and proves nothing.
    if !context.is_export {
        add_files(&mut private, stack, sources, context);
    }
    private.add_specs(specs);
    let passwords = private.add_running_stack(running, context.request.stack_name);

    let mut texts = running_values::trace(specs, stack, running, &mut private, sources, context);
    texts.set_passwords(passwords);
    stack.context.running_texts = texts;
    stack.context.private_text = Some(Arc::new(private));
}

impl PreparedDeploy<'_> {
    /// Returns what a report of the resolved specs may show, or `None` if they have no text from a swarm or the shell.
    /// `old_files` are the other side of a comparison.
    pub(crate) fn private_text(
        &self,
        sources: &Sources,
        old_files: Option<&Sources>,
    ) -> Option<Arc<PrivateText>> {
        let Self { stack, specs, context, .. } = self;
        if let Some(of_swarm) = &stack.context.private_text {
            return Some(Arc::clone(of_swarm));
        }
        let origins = context.variable_origins?;
        if !used_variables(stack).into_iter().any(|it| origins.is_from_shell(it)) {
            return None;
        }

        let mut private = PrivateText::new(TextOrigin::Files, Arc::default());
        add_files(&mut private, stack, sources, context);
        for (_, file) in old_files.into_iter().flat_map(Sources::all) {
            private.add_public(&file.text);
        }
        private.add_specs(specs);
        Some(Arc::new(private))
    }
}

/// Adds what today's files prove, and the variables whose values they lack.
fn add_files(private: &mut PrivateText, stack: &Stack, sources: &Sources, context: &DeployContext) {
    let environment = context.request.environment;
    let mut used = used_variables(stack);
    used.retain(|it| environment.contains_key(*it));

    let origins = context.variable_origins.filter(|_| !used.is_empty());
    let public = origins.map_or_default(|it| it.public_variables(private.origin()));
    for name in used {
        if environment.get(name) != public.get(name) {
            private.add_outside_variable(name, &environment[name]);
        }
    }

    if private.origin() == TextOrigin::SwarmAndFiles {
        add_env_files(private, stack, sources, context);
    }
    #[expect(clippy::iter_over_hash_type, reason = "the pieces go into another set")]
    for piece in committed_pieces(stack, &public) {
        private.add_public(&piece);
    }
    if private.has_outside_variables() {
        for call in ServiceCalls::new(stack, sources).connections() {
            private.add_public(&call.host);
        }
    }
}

/// Adds the values in the `env_file` of each service, which are public only if Git stores that file.
fn add_env_files(
    private: &mut PrivateText,
    stack: &Stack,
    sources: &Sources,
    context: &DeployContext,
) {
    let Some(origins) = context.variable_origins else { return };
    let entries = stack.services.iter().flat_map(|it| &it.environment);
    let of_files = entries.filter(|it| it.env_file.is_some() && !it.from_shell);

    let mut is_stored = BTreeMap::new();
    for value in of_files.filter_map(|it| it.value.as_ref()) {
        let file = value.span().source;
        if *is_stored.entry(file).or_insert_with(|| origins.is_stored(&sources.get(file).name)) {
            private.add_public(&value.value);
        } else {
            private.add_outside_value(&value.value);
        }
    }
}

/// Returns the variables that a stack can use, as `${LEVEL}` or by a bare name in `environment`.
fn used_variables(stack: &Stack) -> BTreeSet<&str> {
    let entries = stack.services.iter().flat_map(|it| &it.environment);
    let bare = entries.filter(|it| it.from_shell).map(|it| it.name.value.as_str());
    stack.variables.iter().map(|it| it.name.as_str()).chain(bare).collect()
}

/// Masks the private text in the findings of a deploy to a real swarm.
pub(super) fn hide_in_findings(
    report: &mut DeployFindings,
    prepared: &PreparedDeploy,
    sources: &Sources,
) {
    let Some(private) = &prepared.stack.context.private_text else { return };
    if stream::shows_secrets() {
        return;
    }

    // A secret that is partly masked would no longer be recognized, so this mask has all secrets of the stack.
    let mask = LazyCell::new(|| {
        let hidden = hidden::hidden(sources, &prepared.stack, prepared.context.request.environment);
        Mask::new([(sources, &hidden)].into_iter(), &VOCABULARY)
    });
    report.redact(|text| {
        if private.quoted_in(text).is_empty() { text.to_owned() } else { mask.redact(text) }
    });
}

/// Masks the `private` text of a `stack` in the errors that a plan quotes from its tasks.
pub(crate) fn hide_in_plan(plan: &mut Plan, stack: &str, private: Option<&Arc<PrivateText>>) {
    if private.is_none() || stream::shows_secrets() {
        return;
    }

    let mask = LazyCell::new(|| {
        let hidden = Redactions { private: private.cloned(), ..Redactions::default() };
        Mask::new([(&Sources::default(), &hidden)].into_iter(), &VOCABULARY)
    });
    let failing = plan.services.iter_mut().filter(|it| it.down.is_some());
    let own = failing.filter(|it| belongs_to_stack(&it.spec.labels, stack));
    for error in own.filter_map(|it| it.down.as_mut()?.error.as_mut()) {
        *error = mask.redact(error);
    }
}
