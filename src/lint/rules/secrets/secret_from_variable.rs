//! Detects a password or token that reaches a service's environment through a variable such as `${PASSWORD}`.
//!
//! ## Why
//!
//! Using a variable keeps the secret out of your stack file, but Docker still stores the value in the service
//! definition. Anyone who can run `docker service inspect`, or `docker inspect` on the node, can read it.
//!
//! ## Example
//!
//! ```yaml bad also required-variable-missing
//! services:
//!   db:
//!     image: postgres:17
//!     environment:
//!       POSTGRES_PASSWORD: ${POSTGRES_PASSWORD:?}
//! ```
//!
//! ## Fix
//!
//! Store the value in a Docker secret with `docker secret create shop_db_postgres_password FILE`. Many images can
//! read the secret from a path that you pass in a `_FILE` variable:
//!
//! ```yaml good
//! services:
//!   db:
//!     image: postgres:17
//!     environment:
//!       POSTGRES_PASSWORD_FILE: /run/secrets/shop_db_postgres_password
//!     secrets: [shop_db_postgres_password]
//! secrets:
//!   shop_db_postgres_password:
//!     external: true
//! ```
//!
//! If your image has no such variable, see `secret-in-environment` for a workaround.
//!
//! ## Source
//!
//! Docker manual, "Manage sensitive data with Docker secrets".

use swarm_plan_core::secret::{self, Context, LeakKind, is_secret_name};
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::exposure::Section;
use swarm_plan_core::stack::file_support::file_support;
use swarm_plan_core::stack::model::{Variable, text};
use swarm_plan_core::stack::{Service, Stack};
use swarm_plan_core::value::interpolation::{VariableUse, substitute};

use crate::behavior::message_format::{backticked, backticked_snippet};
use crate::deploy_tools::command::SuggestedCommand;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::{FindingCause, Help, PassedSecret};
use crate::rules::framework::rule::{Check, Group, Grouping, Rule, RuleContext, RuleImpact};
use crate::rules::secrets::names::passed_secret;
use crate::rules::secrets::receivers::written_value;
use crate::rules::secrets::variable_help::{
    other_readers, read_by_application, removal_step, replace_with_file_variable,
};

pub(crate) const RULE: Rule = Rule {
    id: "secret-from-variable",
    summary: "secret comes from a variable",
    group: Group::Secrets,
    severity: Severity::Info,
    impact: RuleImpact::Exposes,
    check: Check::Service(check),
    grouping: Grouping::Alike,
    ..Rule::DEFAULT
};

/// A value that is a credential wherever one can be.
const SAMPLE: &str = "Kx9-vTq27LmW";

fn check(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    for variable in service.environment.iter().filter(|it| it.env_file.is_none()) {
        if is_secret(variable, context) && !is_reported(variable, stack, context) {
            report(service, variable, stack, context);
        }
    }
}

/// Reports a `variable` into which the deploy puts a secret, such as `DB_PASSWORD: ${PASS}`.
fn report(service: &Named<Service>, variable: &Variable, stack: &Stack, context: &mut RuleContext) {
    let name = variable.name.as_str();
    let message = format!(
        "`docker service inspect` will show the value of {} in plain text",
        backticked(name)
    );
    let create = SuggestedCommand::docker(&context.swarm_selection(), "secret create NAME -");

    let written = written_value(context.text(variable.place.span), name);
    let uses = substitute(written, &|_| None).uses;
    // The password is the whole value for a bare `DB_PASSWORD` and for `${PASS}`, but not for a URL around it.
    // Replacing each variable with `SAMPLE` shows whether anything else is left.
    let is_only_password = uses.is_empty() || with_samples(written, &uses) == SAMPLE;
    let help = help(service, name, is_only_password, &passed_secret(service, name, stack, context));
    let sources = uses.iter().map(|it| it.written.clone()).collect();

    // The finding holds for any value, so it is at the name.
    let finding = context.report_known_part(variable.name.span(), message);
    finding.set_cause(FindingCause::PassedSecret(Box::new(PassedSecret {
        name: name.to_owned(),
        sources,
    })));
    finding
        .note(format!("`{create}` reads a secret from standard input. List it under `secrets`."))
        .help(other_readers(service, name).into_iter().fold(help, Help::then));
}

/// Says how to replace the variable `name`, with the image's `_FILE` variable if it has one.
fn help(service: &Named<Service>, name: &str, is_only_password: bool, secret: &str) -> Help {
    let Some(reader) = file_support(service, name).reader() else {
        return read_by_application(secret, &[], removal_step(name, is_only_password));
    };

    let value = reader.reference(secret);
    let setting = backticked_snippet(&format!("{}: {value}", reader.variable));
    let replace = format!("replace the variable with {setting}");
    replace_with_file_variable(&reader, name, secret, replace)
}

/// Whether the deploy puts a credential into a variable, as all of its value or as the password of a URL.
fn is_secret(variable: &Variable, context: &RuleContext) -> bool {
    let name = variable.name.as_str();
    let written = context.text(variable.place.span);
    // A bare `DB_PASSWORD` under `environment` gets the deploy's variable of the same name. Any other value needs a
    // `$` to come from the deploy.
    let is_passed = variable.from_shell || variable.value.is_none();
    if !is_passed && !written.contains('$') {
        return false;
    }

    // The access key of S3 is the name of an account.
    let is_account = name.ends_with("ACCESS_KEY") && !name.contains("SECRET");
    // The path of a secret is no secret itself.
    let names_file = name.to_uppercase().ends_with("_FILE")
        || text(variable.value.as_ref()).starts_with("/run/secrets/");
    if is_account || names_file {
        return false;
    }

    if is_passed { is_secret_name(name) } else { interpolates_secret(name, written) }
}

/// Whether a variable in `written`, the source text of the variable `name`, is in the position of a credential.
fn interpolates_secret(name: &str, written: &str) -> bool {
    let written = written_value(written, name);
    let uses = substitute(written, &|_| None).uses;
    let sample = with_samples(written, &uses);

    // `password-as-name` reports a password in the name of a user.
    let is_alias = sample == SAMPLE
        && !name.contains("USER")
        && uses.iter().any(|it| it.written.ends_with("PASSWORD"));
    is_alias || leaks_sample(name, &sample)
}

/// Replaces each variable in `written` with a sample value.
fn with_samples(written: &str, uses: &[VariableUse]) -> String {
    let mut sample = String::new();
    let mut end = 0;
    for variable in uses {
        let before = written.get(end..variable.range.start).unwrap_or_default();
        // Only a number can follow the host of a URL.
        let is_port = variable.written.ends_with("PORT");
        sample.extend([before, if is_port { "1" } else { SAMPLE }]);
        end = end.max(variable.range.end);
    }

    sample.push_str(written.get(end..).unwrap_or_default());
    sample
}

/// Whether the search for secrets finds [`SAMPLE`] in a variable with this name and value.
fn leaks_sample(name: &str, value: &str) -> bool {
    let leaks =
        secret::find(&secret::Text { name: Some(name), value, context: Context::Environment });
    leaks.iter().any(|leak| {
        let is_credential = leak.kind != LeakKind::Named || is_secret_name(name);
        is_credential && value.get(leak.range.clone()).is_some_and(|part| part.contains(SAMPLE))
    })
}

/// Whether another rule reports the secret itself, in a default or in an env file of the deploy.
fn is_reported(variable: &Variable, stack: &Stack, context: &RuleContext) -> bool {
    let span = variable.place.span;
    let is_used = |name: &str| context.text(span).contains(name);

    stack.exposures.iter().any(|exposure| {
        span.contains(exposure.span)
            || (exposure.section == Section::EnvFile
                && exposure.leak.name.as_deref().is_some_and(is_used))
    })
}
