//! Adds to a finding that its help changes a value which a database only reads at its first start.
//!
//! PostgreSQL creates the user `"shop"`, with the quotes, from `- POSTGRES_USER="shop"`. Removing them is right for a
//! new database, but locks the clients out of an existing one.

use swarm_plan_core::image::RecognizedImage;
use swarm_plan_core::image::program::Role;
use swarm_plan_core::source::{Named, Span, Spanned};
use swarm_plan_core::stack::model::{Mount, Variable};
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::message_format::backticked;
use crate::behavior::mounts::{data_mount, innermost_mount};
use crate::rules::framework::finding::{Finding, FindingFact, FirstStartVariable, Stated};
use crate::rules::shared::built::known_or_base;
use crate::rules::{compose, secrets, variables, yaml};

/// The rules whose helps change the value of the variable at which they point.
const ABOUT_VALUE: [&str; 11] = [
    compose::quotes_in_value::RULE.id,
    secrets::file_variable_unsupported::RULE.id,
    secrets::password_as_name::RULE.id,
    secrets::secret_path_as_value::RULE.id,
    variables::env_file_literal::RULE.id,
    variables::expression_garbled::RULE.id,
    variables::interpolated_twice::RULE.id,
    variables::unescaped_dollar::RULE.id,
    variables::variable_in_default::RULE.id,
    variables::variable_without_braces::RULE.id,
    yaml::yaml_value_changed::RULE.id,
];

const VOLUME_KEEPS_VALUE: &str = "an existing volume keeps the old value";

/// A variable that a service with a volume reads only at its first start.
struct KeptVariable<'a> {
    service: &'a Named<Service>,
    variable: &'a Variable,
    /// Its name without a suffix such as `_FILE`.
    name: &'a str,
    /// Whether the program cannot have started while the variable had no value.
    is_needed: bool,
}

/// Adds a warning to the help and the fix of the findings that are known to change a variable which a program reads
/// only at its first start, such as `POSTGRES_USER`, if a mount keeps the old value.
pub(crate) fn warn_about_kept_values(findings: &mut [Finding<Stated>], stack: &Stack) {
    // The variables are collected only once a finding needs them.
    let mut kept = None;
    for finding in findings.iter_mut().filter(|it| it.has_help() && may_change_value(it)) {
        let kept = kept.get_or_insert_with(|| kept_variables(stack));
        let Some(changed) = kept.iter().find(|it| it.is_changed_by(finding, stack)) else {
            continue;
        };

        finding.add_step_if_deployed(&warning(VOLUME_KEEPS_VALUE));
        finding.add_facts([FindingFact::FirstStartVariable(FirstStartVariable {
            service: changed.service.name.value.clone(),
            name: changed.name.to_owned(),
        })]);
        if let Some(fix) = &mut finding.fix {
            fix.title = format!("{} ({VOLUME_KEEPS_VALUE})", fix.title);
        }
    }
}

/// Returns the warning that remains after a fix. It is printed without its finding, so it names the `variable`.
pub fn warning_after_fix(variable: &FirstStartVariable) -> String {
    let service = backticked(&variable.service);
    let name = backticked(&variable.name);
    warning(&format!("if {service} is already deployed, it keeps the old value of {name}"))
}

/// Completes a clause that says what `keeps_value`.
fn warning(keeps_value: &str) -> String {
    format!("{keeps_value} from the first start, so change it in the application too")
}

fn may_change_value(finding: &Finding<Stated>) -> bool {
    ABOUT_VALUE.contains(&finding.rule)
        || finding.rule == variables::env_line_misread::RULE.id
        || supplies_value(finding)
}

/// Whether a help gives a value to a variable of the deploy that certainly had none. An unset variable without a
/// misspelling is usually set wherever the stack is really deployed.
fn supplies_value(finding: &Finding<Stated>) -> bool {
    [variables::dotenv_not_loaded::RULE.id, variables::variable_not_passed::RULE.id]
        .contains(&finding.rule)
        || (finding.rule == variables::unset_variable::RULE.id && finding.fix.is_some())
}

/// Where a service keeps the values that its variables had at its first start.
pub enum FirstValues<'a> {
    OnMount(&'a Mount),
    /// In the database whose address is in the variables with this prefix.
    InDatabase(&'static str),
}

impl<'a> FirstValues<'a> {
    /// Returns where a `known` program stores the values of its first start, such as its admin password. Returns `None`
    /// if they are not known to outlast a task.
    pub fn of(service: &'a Service, known: &RecognizedImage) -> Option<Self> {
        let has_variable =
            |prefix: &str| service.environment.iter().any(|it| it.name.starts_with(prefix));
        let program = known.program();
        // RabbitMQ stores its data by host name. Without a fixed one, each task creates new data on the volume.
        let has_name =
            service.hostname.as_ref().is_some_and(|it| {
                !it.value.contains(".Task.ID") && !it.value.contains(".Task.Name")
            }) || has_variable("RABBITMQ_NODENAME");
        if program.is(Role::DataByHostname) && !has_name {
            return None;
        }

        match &program.first_start_store {
            // A program such as Keycloak uses an external database if it has an address, and otherwise its own files.
            Some(store) if has_variable(&store.address) => Some(Self::InDatabase(&store.address)),
            Some(store) => {
                // An anonymous volume has no source, and the next task doesn't get it.
                let mount = innermost_mount(service, &store.path).filter(|it| it.source.is_some());
                mount.map(Self::OnMount)
            }
            None => data_mount(service, known).map(Self::OnMount),
        }
    }
}

/// Returns where a service keeps the value that a variable had at its first start, if it does.
pub(crate) fn first_value_of<'a>(
    service: &'a Named<Service>,
    stack: &'a Stack,
    variable: &str,
) -> Option<FirstValues<'a>> {
    let known = known_or_base(service, stack)?;
    let is_kept = known.program().first_start.iter().any(|it| it == variable);
    FirstValues::of(service, &known).filter(|_| is_kept)
}

/// Returns the program of a service, if a mount keeps its first values.
fn program_with_data<'a>(
    service: &'a Named<Service>,
    stack: &'a Stack,
) -> Option<RecognizedImage<'a>> {
    known_or_base(service, stack)
        .filter(|it| matches!(FirstValues::of(service, it), Some(FirstValues::OnMount(_))))
}

fn kept_variables(stack: &Stack) -> Vec<KeptVariable<'_>> {
    let mut kept = Vec::new();
    for service in stack.services.iter().filter(|it| !it.volumes.is_empty()) {
        let Some(known) = program_with_data(service, stack) else { continue };
        for variable in &service.environment {
            let name = variable.name.trim_end_matches("_FILE").trim_end_matches('_');
            if known.program().first_start.iter().any(|it| it == name) {
                let is_needed = is_needed_password(&known, name);
                kept.push(KeptVariable { service, variable, name, is_needed });
            }
        }
    }
    kept
}

/// Whether a variable is a password without which a program doesn't create its data.
fn is_needed_password(known: &RecognizedImage, name: &str) -> bool {
    let mut enough = known.program().needs_password.iter().flat_map(|it| &it.enough);
    enough.any(|it| name.ends_with(it))
}

impl KeptVariable<'_> {
    /// Whether following the help of a `finding` changes the value that this variable had at the program's first start.
    ///
    /// If the variable is a password that the program needs (`is_needed`) and never got, there was no first start.
    fn is_changed_by(&self, finding: &Finding<Stated>, stack: &Stack) -> bool {
        // These rules point at the variable whose value they change.
        if ABOUT_VALUE.contains(&finding.rule) {
            // A needed password under a name that the image ignores, such as `POSTGRES_PASSWORD__FILE`, never arrived.
            let never_started =
                finding.rule == secrets::file_variable_unsupported::RULE.id && self.is_needed;
            return self.is_at(finding.span) && !never_started;
        }
        // The help supplies a needed password that was unset, so the program never started either.
        if supplies_value(finding) && self.is_needed && self.variable.place.is_unset() {
            return false;
        }

        // The other findings are about a variable of the deploy, at its line in an env file or at a use in any service.
        let lines = stack.tool.misread_lines.iter().map(|it| (it.span, &it.name));
        let uses = stack.variables.iter().map(|it| (it.span, &it.name));
        let Some((_, name)) = lines.chain(uses.clone()).find(|(it, _)| *it == finding.span) else {
            return self.is_at(finding.span);
        };
        // This variable gets that value as a bare `NAME` under `environment`, or through `${NAME}`.
        let is_passed = self.variable.from_shell || self.variable.value.is_none();
        (is_passed && self.variable.name.value == *name)
            || uses.into_iter().any(|(span, used)| used == name && self.is_at(span))
    }

    /// Whether a span is in the name or the value of the variable.
    fn is_at(&self, span: Span) -> bool {
        let Variable { name, value, place, .. } = self.variable;
        let mut parts =
            [name.span(), place.span].into_iter().chain(value.iter().map(Spanned::span));
        parts.any(|it| {
            it.source == span.source && it.start() < span.end() && span.start() < it.end()
        })
    }
}
