//! Collects what is known to be public in a deploy, and keeps all other text of the swarm and the shell out of its findings.
//!
//! The rules see the real values. The rule itself is in [`swarm_plan_core::private`]. `variables` finds what is private because
//! of its source, and `release` exempts the images and hosts that a comparison with a swarm shows.

mod release;
mod variables;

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
use swarm_plan_core::stack::running_text::RunningTexts;
use swarm_plan_core::swarm::spec::Specs;

use crate::analysis::outcome::DeployFindings;
use crate::analysis::private_text::variables::{PrivateInputs, located, used_variables};
use crate::analysis::value_origin::VariableOrigins;
use crate::analysis::vocabulary::VOCABULARY;
use crate::analysis::{DeployContext, PreparedDeploy, running_values};
use crate::behavior::calls::ServiceCalls;
use crate::masking::mask::{Mask, stream};

/// Collects the text that the reports of a `stack` must mask if no real swarm is read: the values from env files that
/// Git ignores, and the values of the shell that look like generated keys. Returns `None` if there are none.
///
/// Also hides those keys in the output that belongs to no single stack.
pub(super) fn find_in_files(
    stack: &Stack,
    sources: &Sources,
    context: &DeployContext,
) -> Option<PrivateText> {
    let inputs = PrivateInputs::of(stack, sources, context);
    variables::hide_in_streams(&inputs, stack, context);
    if inputs.is_empty() {
        return None;
    }

    let mut private = PrivateText::new(TextOrigin::Files, Arc::default());
    private.withheld = inputs.withheld(stack, sources, context);
    inputs.ignored.into_iter().chain(inputs.generated).for_each(|it| private.add_variable(it));
    Some(private)
}

/// Collects what the reports of a `stack` may show of the `running` swarm and of the deploy's variables. Free text,
/// such as the value of a label, is private unless it is known to be public, as it is if Git has it.
///
/// Also returns the strings in which the swarm differs from the files.
pub(super) fn find_on_swarm(
    stack: &Stack,
    specs: &Specs,
    running: &DeployedState,
    sources: &Sources,
    context: &DeployContext,
) -> (PrivateText, RunningTexts) {
    let origin = if context.is_export { TextOrigin::Swarm } else { TextOrigin::SwarmAndFiles };
    let mut private = PrivateText::new(origin, Arc::clone(&running.pieces));
    // A file that was exported from the swarm only repeats it, so its text does not count as public.
    if !context.is_export {
        // The generated values of the shell are not withheld here, so a name can show them. In free text they are
        // private anyway.
        let inputs =
            PrivateInputs { generated: Vec::new(), ..PrivateInputs::of(stack, sources, context) };
        add_repository_text(&mut private, &inputs, stack, sources, context);
        release::show_names(
            &mut private.withheld,
            &inputs,
            (stack, specs),
            running,
            sources,
            context,
        );
    } else if let Some(withheld) =
        context.variable_origins.and_then(VariableOrigins::withheld_by_repository)
    {
        // An export still hides the values of the repository's ignored env files, apart from the names, images and
        // hosts that run.
        private.withheld = withheld.clone();
        release::show_running_names(&mut private.withheld, running);
    }
    private.add_specs(specs);
    let passwords = private.add_running_stack(running, context.request.stack_name);

    let mut texts = running_values::trace(specs, stack, running, &mut private, sources, context);
    texts.set_passwords(passwords);
    (private, texts)
}

impl PreparedDeploy<'_> {
    /// Returns what a report that prints the resolved specs may show, or `None` if no text is known to be private. It
    /// can be stricter than what applies to findings: even a plain word such as `south` is masked if only the shell
    /// supplies it.
    ///
    /// `old_files` are the other side of a comparison, whose text may be shown too.
    pub fn private_text(
        &self,
        sources: &Sources,
        old_files: Option<&Sources>,
    ) -> Option<Arc<PrivateText>> {
        let Self { stack, specs, context, .. } = self;
        let known = stack.context.private_text();
        let uses_shell = context.variable_origins.is_some_and(|origins| {
            used_variables(stack).into_iter().any(|it| origins.is_from_shell(it))
        });
        // What was collected for the findings is enough if the shell supplies nothing, or if it was collected for a
        // real swarm.
        if !uses_shell || known.is_some_and(|it| it.origin() != TextOrigin::Files) {
            return known.cloned();
        }

        let mut private = PrivateText::new(TextOrigin::Files, Arc::default());
        add_repository_text(
            &mut private,
            &PrivateInputs::of(stack, sources, context),
            stack,
            sources,
            context,
        );
        for (_, file) in old_files.into_iter().flat_map(Sources::all) {
            private.add_public(&file.text);
        }
        private.add_specs(specs);
        Some(Arc::new(private))
    }
}

/// Tells `private` which text is in the repository, and may therefore be shown, and which comes from elsewhere.
///
/// With `command: join ${REGION:-north}` and `REGION=south` in the shell, a report may show `join` and `north`, which
/// everyone can read in Git. It prints `${REGION}` in place of `south`.
fn add_repository_text(
    private: &mut PrivateText,
    inputs: &PrivateInputs,
    stack: &Stack,
    sources: &Sources,
    context: &DeployContext,
) {
    private.withheld = inputs.withheld(stack, sources, context);

    let environment = context.request.environment;
    let mut set_variables = used_variables(stack);
    set_variables.retain(|it| environment.contains_key(*it));
    // Finding the committed values reads env files, which is only worth it if the deploy sets a variable.
    let origins = context.variable_origins.filter(|_| !set_variables.is_empty());
    // A value from an env file that Git ignores never counts as committed.
    let ignored: BTreeSet<String> = inputs.ignored.iter().map(|it| it.name.clone()).collect();
    let committed = origins
        .map_or_default(|it| it.public_variables(private.origin()))
        .with_unknown_values(&ignored);

    // A value that differs from the committed one comes from elsewhere, such as the shell, and counts as private.
    let mut uncommitted = set_variables;
    uncommitted.retain(|it| environment.get(*it) != committed.get(*it));
    for variable in located(&uncommitted, stack, context) {
        private.add_outside_value(&variable.value);
        private.add_variable(variable);
    }

    // Next to a real swarm, free text is private until it is shown to be public, including that of an `env_file`.
    // Without one, only the values of the `uncommitted` variables need that proof.
    if private.origin() == TextOrigin::SwarmAndFiles {
        add_env_files(private, stack, sources, context);
    }
    // These are the words of the stack as it would be with only the committed values.
    #[expect(clippy::iter_over_hash_type, reason = "the words go into another set")]
    for word in committed_pieces(stack, &committed) {
        private.add_public(&word);
    }
    // A reviewer has to see whom a service calls, even if the shell supplies the URL.
    if private.has_outside_values() {
        for call in ServiceCalls::new(stack, sources).connections() {
            private.add_public(&call.host);
        }
    }
}

/// Tells `private` whether reports may show the values that services get from an `env_file`. They are public only if
/// Git stores that file.
fn add_env_files(
    private: &mut PrivateText,
    stack: &Stack,
    sources: &Sources,
    context: &DeployContext,
) {
    let Some(origins) = context.variable_origins else { return };
    let entries = stack.services.iter().flat_map(|it| &it.environment);
    // A bare name in an env file takes its value from the shell, so the file says nothing about it.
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

/// Masks the text that is not known to be public, such as a running value that no commit has, in the findings of a
/// deploy to a real swarm.
pub(super) fn hide_in_findings(
    report: &mut DeployFindings,
    prepared: &PreparedDeploy,
    sources: &Sources,
) {
    let Some(private) = prepared.stack.context.private_text() else { return };
    // The origin `Files` means that no real swarm was read. `--show-secrets` turns masking off.
    if private.origin() == TextOrigin::Files || stream::shows_secrets() {
        return;
    }

    // A secret that is partly masked could not be recognized later, so this mask also has all secrets of the stack. It
    // is only built if a text quotes something private.
    let mask = LazyCell::new(|| {
        let hidden = hidden::hidden(sources, &prepared.stack, prepared.context.request.environment);
        Mask::new([(sources, &hidden)].into_iter(), &VOCABULARY)
    });
    report.redact(|text| {
        if private.quoted_in(text).is_empty() { text.to_owned() } else { mask.redact(text) }
    });
}

/// Masks the `private` text of a `stack` in the errors that a plan quotes from its tasks.
pub fn hide_in_plan(plan: &mut Plan, stack: &str, private: Option<&Arc<PrivateText>>) {
    if private.is_none() || stream::shows_secrets() {
        return;
    }

    let mask = LazyCell::new(|| {
        let hidden = Redactions { private: private.cloned(), ..Redactions::default() };
        Mask::new([(&Sources::default(), &hidden)].into_iter(), &VOCABULARY)
    });
    let failing = plan.services.iter_mut().filter(|it| it.down.is_some());
    // A plan also lists the services of other stacks, which `private` knows nothing about.
    let own = failing.filter(|it| belongs_to_stack(&it.spec.labels, stack));
    for error in own.filter_map(|it| it.down.as_mut()?.error.as_mut()) {
        *error = mask.redact(error);
    }
}
