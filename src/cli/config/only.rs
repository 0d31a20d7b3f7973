//! `config --only`: some services as a stack that is ready to deploy.

use std::collections::BTreeSet;

use swarm_plan_core::source::{Sources, Span};
use swarm_plan_core::stack::environment::Environment;
use swarm_plan_core::stack::neighborhood::Neighborhood;
use swarm_plan_core::stack::{self, RefusingStep, Stack};
use swarm_plan_core::swarm::convert::Existing;
use swarm_plan_core::value::namespace::Namespace;
use swarm_plan_lint::analysis::{
    ContentLoading, DeployContext, PreparationDepth, PreparedDeploy, Request, prepare,
};
use swarm_plan_lint::masking::mask::stream;
use swarm_plan_lint::rules;
use swarm_plan_project::deploy::rejected_files::RejectedFiles;
use swarm_plan_project::deploy::{DeployInputs, relativize_path};

use crate::cli::config::Arguments;
use crate::cli::error::{Error, path_for_display};
use crate::cli::outcome::Outcome;
use crate::cli::printed_stack::PrintedStackMask;
use crate::cli::refusal;
use crate::cli::terminal::{self, Terminal};
use crate::review::text::join_abbreviated;

/// Prints a stack file with only the services of `--only`, to be piped to `docker stack deploy -c -`.
///
/// After any problem, standard output stays empty, so that the deploy at the other end of the pipe fails too.
pub(super) fn run(
    inputs: &DeployInputs,
    args: &Arguments,
    terminal: &mut Terminal,
) -> Result<Outcome, Error> {
    // The printed file does not depend on the nodes, or on which objects exist.
    let request = Request { existing: &Existing::default(), cluster: None, ..inputs.request() };
    let mut sources = inputs.sources.clone();
    let whole = prepare(
        &mut sources,
        DeployContext { request, contents: ContentLoading::Read, ..inputs.context() },
    );
    // Only the client's errors count here, not those that a manager would return.
    if let Some(verdict) = whole.verdict.clone().filter(|it| it.step < RefusingStep::Manager) {
        if let Some(reason) = verdict.at.and_then(|it| unset_variables_at(it, &whole.stack)) {
            terminal::complain(&reason);
        }
        refusal::report(
            inputs,
            RejectedFiles { sources, stack: whole.stack, verdict },
            &args.stack,
        );
        return Ok(Outcome::Findings);
    }

    if let Some(reason) = missing_env_file(inputs, &whole.stack) {
        terminal::complain(&format!("the stack is not ready to deploy: {reason}"));
        return Ok(Outcome::Findings);
    }

    let keys = args.only.iter().map(|it| key(it, &whole.stack, &inputs.name));
    let keys = keys.collect::<Result<Vec<_>, _>>()?;
    let text = stack::show_deployable(&whole.stack, &keys);
    if let Some(reason) = describe_unknown_input(&whole.stack, &keys)
        .or_else(|| difference_after_reload(&whole, &text, &keys))
    {
        terminal::complain(&format!("the stack is not ready to deploy: {reason}"));
        return Ok(Outcome::Findings);
    }

    // Masking would change what the text deploys, so it is printed in full or not at all.
    if PrintedStackMask::is_needed_by_config(&args.stack)
        && may_contain_secrets(&text, inputs, &sources, &whole.stack)
    {
        return Err(Error::usage(
            "the stack might contain secrets; pipe it to `docker stack deploy -c -`, or add \
             `--show-secrets`",
        ));
    }

    write!(terminal.out(), "{text}")?;
    Ok(Outcome::Clean)
}

/// Names an env file that the deploy loads and that cannot be read here, if the `stack` could get a value from it.
fn missing_env_file(inputs: &DeployInputs, stack: &Stack) -> Option<String> {
    let mut entries = stack.services.iter().flat_map(|it| &it.environment);
    let has_variables =
        !stack.variables.is_empty() || entries.any(|it| it.from_shell || it.value.is_none());
    if !has_variables {
        return None;
    }

    let source = &inputs.deploy.source;
    let required = source.method.loaded_env_files.sequence.required_absent_files();
    let mut files = required.map(|it| source.root.join(&it.path));
    let missing = files.find(|it| inputs.tree().read(it).is_err())?;
    let script = inputs.deploy.script().unwrap_or("its deploy");
    Some(format!(
        "{script} loads {}, which cannot be read here",
        path_for_display(&relativize_path(missing))
    ))
}

/// Whether the deployable `text` of a stack may show a secret. In that text, each `$` is escaped as `$$`.
fn may_contain_secrets(
    text: &str,
    inputs: &DeployInputs,
    sources: &Sources,
    stack: &Stack,
) -> bool {
    let hidden = inputs.secrets(sources, stack);
    let has_private_text =
        hidden.private.as_ref().is_some_and(|it| !it.withheld.in_document(text).is_empty());
    !hidden.spans.is_empty()
        || has_private_text
        || stream::would_hide(&text.replace("$$", "$"))
        || hidden.values.iter().any(|it| text.contains(&it.replace('$', "$$")))
}

/// Returns the key of a service, given that key or its name in the swarm.
fn key<'a>(name: &str, stack: &'a Stack, stack_name: &str) -> Result<&'a str, Error> {
    let by_full_name = || stack.service(Namespace(stack_name).key_of(name)?);
    if let Some(service) = stack.service(name).or_else(by_full_name) {
        return Ok(&service.name.value);
    }

    let near = rules::near(name, stack.services.iter().map(|it| it.name.value.as_str()));
    let help = near.map_or_default(|it| format!("; did you mean `{it}`?"));
    Err(Error::usage(format!("the stack has no service `{name}`{help}")))
}

/// Returns why `config --only` cannot print a deployable file for the services `keys`, if they need an input that only
/// the real deploy has. For example, Docker would take a variable that is unset here for an empty one.
fn describe_unknown_input(stack: &Stack, keys: &[&str]) -> Option<String> {
    if let Some(partial) = &stack.unknown.partial {
        return Some(partial.reason());
    }
    if let Some(path) = stack.files_elsewhere.first() {
        return Some(format!("{path} does not exist here"));
    }
    if !stack.unknown.steps.is_empty() {
        return Some(format!(
            "its deploy first passes the files to {}",
            join_abbreviated(&stack.unknown.steps)
        ));
    }
    if !stack.unknown.substitution_markers.is_empty() {
        return Some(format!(
            "its deploy replaces {}",
            join_abbreviated(&Vec::from_iter(stack.unknown.shown_marks()))
        ));
    }

    ask_for_values(variables_without_value(stack, keys))
}

/// Names the unset variables in a value that Docker rejects. Docker's own error, such as "invalid
/// reference format" for `nginx:${TAG}`, does not mention them.
fn unset_variables_at(rejected: Span, stack: &Stack) -> Option<String> {
    let overlaps = |value: Span| {
        value.source == rejected.source
            && value.start() <= rejected.end()
            && rejected.start() <= value.end()
    };
    let unset = stack.variables.iter().filter(|it| !it.is_set && !it.has_default);
    ask_for_values(unset.filter(|it| overlaps(it.place.span)).map(|it| &it.name).collect())
}

/// Explains how to set these variables. Returns `None` if there are none.
fn ask_for_values(names: BTreeSet<&String>) -> Option<String> {
    let names = Vec::from_iter(names);
    if names.is_empty() {
        return None;
    }
    let names = join_abbreviated(&names);
    Some(format!("no value is known for {names}; export a value, or pass `--env-file`"))
}

/// Returns the variables that the output of `config --only` needs, and that are unset or known only to the deploy.
/// `keys` are the selected services. Their env files count too, and so do top-level sections such as `networks`.
fn variables_without_value<'a>(stack: &'a Stack, keys: &[&str]) -> BTreeSet<&'a String> {
    let unset = stack.variables.iter().filter(|it| !it.is_set && !it.has_default);
    // Docker does not deploy `build` or a top-level extension such as `x-defaults`, so skip the uses there.
    let printed = unset.chain(stack.unknown_uses()).filter(|variable| match &variable.path[..] {
        [section, key, field, ..] if section == "services" => {
            keys.contains(&key.as_str()) && field != "build"
        }
        path => !path.first().is_some_and(|it| it.starts_with("x-")),
    });

    let services = keys.iter().filter_map(|it| stack.service(it));
    let of_env_files = services.flat_map(|it| &it.environment).filter(|variable| {
        variable.env_file.is_some() && variable.value.iter().any(|it| it.place.is_unset())
    });

    printed.map(|it| &it.name).chain(of_env_files.map(|it| &it.name.value)).collect()
}

/// Verifies the stack file `text` that `config --only` is about to print, by loading it as Docker would. Deploying it
/// must not change anything that deploying the `whole` stack would not.
///
/// `keys` are the selected services. Returns `None` if they get the same specs from both, and otherwise a message that
/// names one that does not.
fn difference_after_reload(whole: &PreparedDeploy, text: &str, keys: &[&str]) -> Option<String> {
    let mut sources = Sources::default();
    let files = &[sources.add("<stdin>", text)];
    let environment = &Environment::new().with_release(whole.stack.release);
    let request = Request { files, environment, ..whole.context.request };

    let neighbors = Neighborhood::default();
    let plain = DeployContext::plain(request, &neighbors);
    let part = prepare(
        &mut sources,
        DeployContext { contents: ContentLoading::Read, depth: PreparationDepth::Specs, ..plain },
    );

    let printed_specs = &part.specs;
    let original_specs = &whole.specs;
    // The printed file may have fewer networks, but those that it has must be the same.
    let has_same_objects = (&printed_specs.secrets, &printed_specs.configs)
        == (&original_specs.secrets, &original_specs.configs)
        && printed_specs
            .networks
            .iter()
            .all(|(name, it)| original_specs.networks.get(name) == Some(it));
    // The client must accept the text. The manager's errors do not count here.
    let is_sound =
        has_same_objects && part.verdict.iter().all(|it| it.step >= RefusingStep::Manager);

    // A problem outside the services is reported for the first of them.
    let key = keys.iter().find(|it| {
        !is_sound || printed_specs.services.get(**it) != original_specs.services.get(**it)
    })?;
    Some(format!(
        "deploying `{key}` from a separate file would change its spec; deploy the whole stack"
    ))
}
