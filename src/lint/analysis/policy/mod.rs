//! A team's own rules: JSON Schemas that every service must satisfy.
//!
//! Start at `check`. `declaration` and `schema` read a policy, and `view` builds the JSON that it validates. `survey`
//! finds the results that depend on unknown values, and `locate` traces the other violations to the stack files.

mod declaration;
mod locate;
mod schema;
mod survey;
mod view;

use std::path::Path;
use std::sync::Arc;

use indexmap::IndexMap;
use jsonschema::error::ValidationErrorKind;
use jsonschema::{PatternOptions, ValidationError, Validator};
use serde_json::Value as Json;
use swarm_plan_core::source::{
    self, Files, Named, SourceId, Sources, Span, Unreadable, ValueLocation,
};
use swarm_plan_core::stack::environment::Environment;
use swarm_plan_core::stack::{self, Service, Stack};
use swarm_plan_core::yaml::{self, Node, Value};

use crate::masking::confidential::ConfidentialValues;
use crate::rules::framework::collected::CollectedFindings;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::{Finding, Stated};

use declaration::PolicyDeclaration;
pub use declaration::{PolicyError, declarations};
use schema::{PolicySchema, UnusableSchema};
use survey::{PolicyBudget, TooMuchWork};
use view::{PolicyView, PolicyVisibility};

/// The maximum number of times that a pattern may backtrack in one value.
const MAX_BACKTRACKS: usize = 20_000;

/// The maximum size of a compiled pattern, in bytes.
const MAX_PATTERN_SIZE: usize = 1 << 20;

/// The maximum size of a schema, in bytes.
const MAX_SCHEMA_SIZE: usize = 1 << 20;

/// The maximum number of violations that one finding describes.
const MAX_NOTES: usize = 20;

/// A rule of the settings, with its compiled schema.
#[derive(Clone, Debug)]
pub struct CompiledPolicy {
    pub declaration: PolicyDeclaration,
    schema: Arc<PolicySchema>,
    validator: Arc<Validator>,
}

/// Adds the schema of each policy to `sources`, whose first text is the settings file in `directory`.
/// Returns an error for each schema that cannot be read or used.
pub fn read_schemas(sources: &mut Sources, directory: &Path, disk: &dyn Files) -> Vec<PolicyError> {
    let mut errors = Vec::new();
    for declaration in declared_in(sources) {
        match read_schema(&declaration, directory, disk) {
            Ok(text) => {
                errors.extend(CompiledPolicy::compile(&declaration, &text).err());
                sources.add(declaration.schema, text);
            }
            Err(error) => errors.push(error),
        }
    }
    errors
}

fn read_schema(
    declaration: &PolicyDeclaration,
    directory: &Path,
    disk: &dyn Files,
) -> Result<String, PolicyError> {
    let bytes = disk.read(&directory.join(&declaration.schema)).map_err(|error| {
        let help = "write the path of a local file, relative to the settings file";
        declaration.error(&format!("cannot be read: {}", Unreadable::from(&error)), Some(help))
    })?;
    source::FileKind::Own
        .decode(&bytes)
        .map_err(|error| declaration.error(&format!("cannot be read: {error}"), None))
}

/// Returns the usable policies of a settings file whose schemas [`read_schemas`] has added.
pub fn compile_all(sources: &Sources) -> Vec<CompiledPolicy> {
    if sources.all().nth(1).is_none() {
        return Vec::new();
    }

    let compile = |declaration: &PolicyDeclaration| {
        let (_, schema) = sources.all().skip(1).find(|(_, it)| it.name == declaration.schema)?;
        CompiledPolicy::compile(declaration, &schema.text).ok()
    };
    declared_in(sources).iter().filter_map(compile).collect()
}

fn declared_in(sources: &Sources) -> Vec<PolicyDeclaration> {
    declarations(&sources.get(SourceId::default()).text).unwrap_or_default()
}

impl CompiledPolicy {
    /// Compiles the JSON Schema of a policy, which is a team's own rule for its services. `text` is the content of the
    /// file that the `declaration` in the settings names.
    ///
    /// The schema comes from the repository, so its size and the cost of its regular expressions are limited.
    /// References to other files and to URLs are errors, and are never followed.
    fn compile(declaration: &PolicyDeclaration, text: &str) -> Result<Self, PolicyError> {
        let error = |reason: String, help: Option<&str>| declaration.error(&reason, help);
        let unusable = |it: UnusableSchema| error(it.reason, Some(&it.help));
        if text.len() > MAX_SCHEMA_SIZE {
            return Err(error(format!("is larger than {} MiB", MAX_SCHEMA_SIZE >> 20), None));
        }

        let root: Json = serde_json::from_str(text)
            .map_err(|it| error(format!("is not valid JSON: {it}"), None))?;
        let schema = PolicySchema::new(root).map_err(unusable)?;

        let patterns = PatternOptions::fancy_regex()
            .backtrack_limit(MAX_BACKTRACKS)
            .size_limit(MAX_PATTERN_SIZE);
        let options = jsonschema::options().with_pattern_options(patterns);
        let validator = options.build(&schema.root).map_err(|fault| {
            if matches!(fault.kind(), ValidationErrorKind::Referencing(_)) {
                return unusable(UnusableSchema::unresolved());
            }

            let path = fault.instance_path().as_str();
            let at = if path.is_empty() { "/" } else { path };
            let reason = fault.masked_with("the value");
            error(format!("is not a valid JSON Schema at `{at}`: {reason}"), None)
        })?;

        Ok(Self {
            declaration: declaration.clone(),
            schema: Arc::new(schema),
            validator: Arc::new(validator),
        })
    }

    /// Returns one finding for each place at which a service certainly breaks the policy.
    ///
    /// A violation that depends on an unknown value, such as a minimum for `replicas: ${COUNT}`, is left out. Several
    /// violations at one place become notes of one finding.
    fn check(
        &self,
        service: &Named<Service>,
        view: &PolicyView,
        stack: &Stack,
        budget: &mut PolicyBudget,
    ) -> Result<Vec<Finding<Stated>>, TooMuchWork> {
        // This finds the results that depend on unknown values. It fails if the schema needs more work than `budget`
        // has left.
        let doubts = survey::survey(&self.schema, view, budget)?;

        let mut findings: IndexMap<Span, (Finding<Stated>, usize)> = IndexMap::new();
        for error in self.validator.iter_errors(&view.config).filter(|it| !doubts.cover(it)) {
            let is_missing = matches!(error.kind(), ValidationErrorKind::Required { .. });
            // A file that is not here can have the key.
            if is_missing && stack.unknown.partial.is_some() {
                continue;
            }

            let located = locate::locate(service, &path_of(&error), view, stack);
            // A missing key has no location, so the finding points at the key of the mapping that lacks it.
            let place = if is_missing { located.key } else { located.value };
            let (finding, violation_count) = findings
                .entry(place.span)
                .or_insert_with(|| (self.violation(&service.name.value, place, &error), 0));

            *violation_count += 1;
            if *violation_count <= MAX_NOTES {
                finding.note(describe(&error));
            }
        }
        Ok(findings.into_values().map(|(finding, _)| finding).collect())
    }

    /// Builds the finding for a `place` at which a `service` breaks this policy of the team. The caller adds notes for
    /// the violations there, of which `error` is the first.
    fn violation(
        &self,
        service: &str,
        place: ValueLocation,
        error: &ValidationError,
    ) -> Finding<Stated> {
        let PolicyDeclaration { id, schema, message, level, .. } = &self.declaration;
        let message = message.clone().unwrap_or_else(|| default_message(service, error));

        // A policy with `level = "off"` has no severity, but still runs if `[rules]` or an option turns it on.
        let mut finding = Finding::new(id, level.unwrap_or(Severity::Error), place.span, message);
        finding.service = Some(service.to_owned());
        finding.help(format!("change the service so that it satisfies `{schema}`"));
        if let Some(via) = place.via {
            finding.related(via, "used here");
        }
        finding
    }

    /// The finding for the service at which the policy ran out of steps.
    fn too_much_work(&self, service: &Named<Service>) -> Finding<Stated> {
        let PolicyDeclaration { id, schema, level, .. } = &self.declaration;
        let name = &service.name.value;
        let message = format!("the policy takes too many steps to check `{name}`");

        let mut finding =
            Finding::new(id, level.unwrap_or(Severity::Error), service.name.span(), message);
        finding.service = Some(name.clone());
        finding
            .note("It did not check this service or the later ones.")
            .help(format!("simplify `{schema}`"));
        finding
    }
}

/// Checks every service of the stack against the policies. Skips services that Docker refuses, since their refused
/// values would count as missing. All policies share one budget of work. A policy that exceeds it gets a finding that
/// says so, and skips the remaining services.
pub fn check(
    policies: &[&CompiledPolicy],
    stack: &Stack,
    sources: &Sources,
    environment: &Environment,
) -> Vec<Finding<Stated>> {
    if policies.is_empty() || stack.is_broken() {
        return Vec::new();
    }

    let views = accepted_views(stack, sources, environment);
    let mut budget = PolicyBudget::default();
    let mut found = CollectedFindings::default();
    for policy in policies {
        let first = found.listed.len();
        for (service, view) in &views {
            let Ok(findings) = policy.check(service, view, stack, &mut budget) else {
                found.listed.push(policy.too_much_work(service));
                break;
            };
            found.listed.extend(findings);
        }
        // As for a built-in rule, only a limited number of the findings are listed, and the rest are counted.
        found.settle(first);
    }
    found.into_vec()
}

/// Returns each service that Docker accepts, with its *view*: the JSON that a team's policies validate, without the
/// unknown and confidential values. A service that a file outside the repository defines is left out.
fn accepted_views<'a>(
    stack: &'a Stack,
    sources: &Sources,
    environment: &Environment,
) -> Vec<(&'a Named<Service>, PolicyView)> {
    // Policies see a service in the normalized form that `docker stack config` prints.
    let document = yaml::parse(SourceId::default(), &stack::show(stack));
    let mut configs = document.root.get("services").map_or_default(to_json);

    // A refused value can be absent from that form, and a policy would then report it as missing. A refusal that is
    // blamed on an unset variable does not count, because the view marks that value as unknown.
    let problems = stack.problems.iter().chain(&stack.incomplete);
    let refusals = problems.filter(|it| it.refusal.is_some() && !it.lacks_variable);
    let refused: rustc_hash::FxHashSet<_> =
        refusals.filter_map(|it| it.service.as_deref()).collect();

    let confidential = ConfidentialValues::new(stack, sources, environment);
    let knowledge = PolicyVisibility { stack, sources, confidential };
    let services = stack.services.iter().filter(|it| !refused.contains(it.name.value.as_str()));
    let views = services.filter_map(|service| {
        let config = configs.get_mut(&service.name.value)?.take();
        Some((service, knowledge.view(service, config)?))
    });
    views.collect()
}

/// The keys and list indexes that lead to the value at fault, which can be a key that is not allowed.
fn path_of(error: &ValidationError) -> Vec<String> {
    let mut path: Vec<_> = error.instance_path().segments().map(|it| it.to_string()).collect();
    match error.kind() {
        ValidationErrorKind::AdditionalProperties { unexpected }
        | ValidationErrorKind::UnevaluatedProperties { unexpected } => {
            path.extend(unexpected.first().cloned());
        }
        ValidationErrorKind::PropertyNames { error } => {
            path.extend(error.instance().as_str().map(str::to_owned));
        }
        _ => {}
    }
    path
}

/// Returns the message for a policy that has none. It names the key that fails, but never its value.
fn default_message(service: &str, error: &ValidationError) -> String {
    let mut path: Vec<_> = error.instance_path().segments().map(|it| it.to_string()).collect();
    if let ValidationErrorKind::Required { property } = error.kind() {
        path.extend(property.as_str().map(str::to_owned));
        return format!("`{service}` has no `{}`, which the policy requires", path.join("."));
    }
    if path.is_empty() {
        return format!("`{service}` does not satisfy the policy");
    }
    format!("`{}` of `{service}` does not satisfy the policy", path.join("."))
}

/// Describes a violation without the value, which can be a secret.
fn describe(error: &ValidationError) -> String {
    let path: Vec<_> = error.instance_path().segments().map(|it| it.to_string()).collect();
    let subject =
        if path.is_empty() { "The service".to_owned() } else { format!("`{}`", path.join(".")) };

    match error.kind() {
        ValidationErrorKind::Required { property } => {
            format!("{subject} has no `{}`.", property.as_str().unwrap_or_default())
        }
        ValidationErrorKind::FalseSchema => format!("{subject} is not allowed."),
        ValidationErrorKind::Not { .. } => format!("{subject} matches what the schema forbids."),
        ValidationErrorKind::PropertyNames { .. } => {
            format!("{subject} has a key that is not allowed.")
        }
        _ => format!("{}.", error.masked_with(subject)),
    }
}

/// Converts YAML to the JSON that a JSON Schema can validate. JSON has no timestamps, so they become strings.
fn to_json(node: &Node) -> Json {
    match &node.value {
        Value::Null => Json::Null,
        Value::Bool(value) => (*value).into(),
        Value::Int(value) => (*value).into(),
        Value::Uint(value) => (*value).into(),
        Value::Float(value) => (*value).into(),
        Value::Timestamp(time) => time.rfc3339.as_str().into(),
        Value::Text(text) => text.as_str().into(),
        Value::List(items) => items.iter().map(to_json).collect(),
        Value::Map(map) => {
            map.entries.iter().map(|it| (it.key.text.clone(), to_json(&it.node))).collect()
        }
    }
}
