//! How findings describe a secret in plain text: by name, kind and length, never by its value.

use swarm_plan_core::secret::{LeakKind, LeakSeverity, SecretCertainty, was_stand_in};
use swarm_plan_core::stack::exposure::{Exposure, Section};
use swarm_plan_core::stack::file_support::file_support;
use swarm_plan_core::stack::{Stack, VariableUse};

use crate::behavior::message_format::{backticked, backticked_snippet};
use crate::rules::framework::assumption::Assumption;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::{
    ExposedPassword, Finding, FindingCause, Help, PasswordKind, PasswordStrength, Stated,
};
use crate::rules::framework::rule::RuleContext;
use crate::rules::secrets::holder::Holder;
use crate::rules::secrets::names::{PasswordNames, has_escaped_dollar};
use crate::rules::secrets::receivers::is_in_file_of_deploy;
use crate::rules::secrets::rotation::with_rotation;
use crate::rules::secrets::token_words::token_type;
use crate::rules::secrets::variable_help::script_step;

/// Returns a help that moves a value into the Docker secret with this `name`. The `steps` follow its creation.
pub(super) fn use_secret(name: &str, steps: impl IntoIterator<Item = String>) -> Help {
    let create =
        format!("create the secret {}, and list it under `secrets`", backticked_snippet(name));
    Help::in_steps("use a Docker secret", [create].into_iter().chain(steps))
}

/// The kind of the help that suits any image. See [`Help::of_kind`].
pub(super) const READ_BY_APPLICATION: &str = "read by the application";

/// The note for a secret that only its file shows.
const READERS_OF_FILE: &str = "Anyone who can read the file can read it.";

/// How SOPS starts an encrypted value.
const SOPS_VALUE: &str = "ENC[AES256_GCM,";

/// Reports a secret in plain text, such as `DB_PASSWORD: hunter2`, with a `help` that says where it belongs. Returns
/// the finding, or `None` if it is only shell code, or the rule's `allow` option has the secret's name.
///
/// The severity is lower if the value might not be a real secret, or is a default that the deploy can replace.
pub(super) fn report<'f>(
    exposure: &Exposure,
    stack: &Stack,
    help: impl Into<Help>,
    context: &'f mut RuleContext,
) -> Option<&'f mut Finding<Stated>> {
    let leak = &exposure.leak;
    if leak.is_lookalike || leak.name.as_ref().is_some_and(|it| context.allows(it)) {
        return None;
    }

    // A file in which SOPS has encrypted other values belongs in Git, so the advice is to encrypt this one too.
    let is_encrypted = context.whole_text(exposure.span).contains(SOPS_VALUE);
    let help = if is_encrypted {
        "encrypt this value with SOPS, like the others".into()
    } else {
        help.into()
    };
    let names = PasswordNames::of(exposure, stack, context);
    let help = with_rotation(
        with_notes_on_secret(help, exposure, &names, stack, context),
        exposure,
        &names,
        stack,
    );

    let message = message(exposure, names.holder.as_ref());
    // If the stack doesn't use a password in an env file of the deploy, assume that only the file shows it.
    let readers = if is_only_for_script(exposure, stack, context) {
        READERS_OF_FILE
    } else {
        readers(exposure)
    };
    let password = ExposedPassword {
        kind: kind(exposure, &names, context.rule()),
        name: names.holder.as_ref().map(|it| it.name.clone()).or_else(|| leak.name.clone()),
        default_of: variables_around(exposure, stack).next().map(|it| it.name.clone()),
        file_variable: file_variable(exposure, &names, stack),
        has_general_help: help.starts_with_kind(READ_BY_APPLICATION),
        strength: strength(exposure),
        // An earlier release may have taken the value for a placeholder, so its baseline has a lower severity.
        was_placeholder: was_stand_in(leak.name.as_deref(), context.text(exposure.span)),
        // Scripts that read the password need a change only if it moves into a Docker secret.
        script_step: script_step(exposure, stack)
            .filter(|_| !is_encrypted && !is_only_for_script(exposure, stack, context)),
    };

    // A certain credential keeps the rule's level. A likely harmless value, such as a placeholder in a config, is info,
    // and so is a default that the deploy may replace. Anything else is at most a warning.
    let draft = if is_certain(exposure) {
        context.draft()
    } else if is_harmless(exposure) {
        context.draft().downgrade_to(Severity::Info)
    } else if leak.in_default && may_replace_default(exposure, stack) {
        context.draft().assuming(Assumption::Possible)
    } else {
        context.draft().assuming(Assumption::Likely)
    };

    // Proxies document a password hash in a label as the way to set up a login. It is only info, except in the change
    // that adds it.
    let is_usual = exposure.section == Section::Label && matches!(leak.kind, LeakKind::Hash { .. });
    let finding = draft.mild_unless_added_if(is_usual).report(exposure.span, message);
    finding.set_cause(FindingCause::Password(Box::new(password)));
    finding.note(readers).help(help);
    Some(finding)
}

/// Adds what the user must know to create the secret of a `help`.
fn with_notes_on_secret(
    help: Help,
    exposure: &Exposure,
    names: &PasswordNames,
    stack: &Stack,
    context: &RuleContext,
) -> Help {
    let dollar = has_escaped_dollar(exposure, stack, context).then_some(
        "the stack file has `$$` for each `$` of the value, so write a single `$` in the secret",
    );
    let sharing = names
        .shares_secret
        .then_some("the account and its client need the same secret, so create it only once");
    dollar.into_iter().chain(sharing).fold(help, Help::then)
}

/// Whether no commit can get the file that has a secret.
pub(super) fn is_outside_git(exposure: &Exposure, stack: &Stack, context: &RuleContext) -> bool {
    stack.context.is_outside_git(&context.sources().get(exposure.span.source).name)
}

fn strength(exposure: &Exposure) -> PasswordStrength {
    let leak = &exposure.leak;
    let name = leak.name.as_deref().unwrap_or_default().to_ascii_uppercase();
    let is_called_password = name.is_empty() || name.contains("PASS") || name.contains("PWD");
    match (leak.gravity, leak.kind) {
        (LeakSeverity::Placeholder, _) | (_, LeakKind::Hash { .. }) => PasswordStrength::Substitute,
        (LeakSeverity::Minor, _) => PasswordStrength::Weak,
        (_, LeakKind::Token { .. } | LeakKind::PrivateKey) => PasswordStrength::Token,
        _ if is_called_password || leak.length < SHORTEST_KEY => PasswordStrength::Strong,
        _ => PasswordStrength::Key,
    }
}

/// Providers issue no keys with fewer characters.
const SHORTEST_KEY: usize = 16;

/// Whether a secret is in an env file of the deploy, and no service gets it.
pub(super) fn is_only_for_script(
    exposure: &Exposure,
    stack: &Stack,
    context: &RuleContext,
) -> bool {
    if !is_in_file_of_deploy(exposure, stack) {
        return false;
    }

    let Some(holder) = PasswordNames::of(exposure, stack, context).holder else { return false };
    let of_services = stack.services.iter().flat_map(|it| &it.environment).map(|it| &it.name.value);
    !stack.variables.iter().map(|it| &it.name).chain(of_services).any(|it| *it == holder.name)
}

/// Whether a password is in an environment variable, and not in a label or a command.
fn is_in_variable(exposure: &Exposure) -> bool {
    matches!(exposure.section, Section::Environment | Section::Extension | Section::EnvFile)
}

/// Returns how a password is written. `rule` is the one that reports it.
fn kind(exposure: &Exposure, names: &PasswordNames, rule: &'static str) -> PasswordKind {
    if !is_in_variable(exposure) {
        PasswordKind::Elsewhere(rule)
    } else if exposure.leak.in_default {
        PasswordKind::Default
    } else if names.holder.as_ref().is_some_and(|it| it.is_only_password) {
        PasswordKind::WholeValue
    } else {
        PasswordKind::InValue
    }
}

/// Returns the variable with which the service can read the password from a file.
fn file_variable(exposure: &Exposure, names: &PasswordNames, stack: &Stack) -> Option<String> {
    let service = stack.service(names.service.as_ref()?)?;
    if !is_in_variable(exposure) {
        return None;
    }
    let own_name = names.replaceable(exposure)?;
    let name = match names.only_receiver() {
        Some(receiver) if receiver.has_more => return None,
        Some(receiver) => &receiver.variable,
        None => own_name,
    };
    let reader = file_support(service, name).reader()?;
    // Some images take a path in the variable that also takes the value.
    Some(reader.variable).filter(|it| it != name)
}

/// Returns the variables whose default is exposed.
fn variables_around<'a>(
    exposure: &Exposure,
    stack: &'a Stack,
) -> impl Iterator<Item = &'a VariableUse> {
    let span = exposure.span;
    let candidates = if exposure.leak.in_default { &stack.variables[..] } else { &[] };
    candidates.iter().filter(move |variable| {
        variable.span.source == span.source
            && variable.span.start() < span.end()
            && span.start() < variable.span.end()
    })
}

/// Whether the deploy may set the variable whose default is exposed.
fn may_replace_default(exposure: &Exposure, stack: &Stack) -> bool {
    stack.unknown.variables || variables_around(exposure, stack).any(|it| it.is_set)
}

/// Whether an uncertain leak most likely gives nothing away: a placeholder in a config, which is usually
/// filled in later, or a short word such as the name of an account.
fn is_harmless(exposure: &Exposure) -> bool {
    let leak = &exposure.leak;
    match leak.gravity {
        LeakSeverity::Placeholder => exposure.section == Section::Config,
        LeakSeverity::Minor => {
            leak.certainty < SecretCertainty::High && leak.length < SHORTEST_SECRET
        }
        LeakSeverity::Major => false,
    }
}

/// Values with fewer characters are often settings, unless the name says that they are passwords.
const SHORTEST_SECRET: usize = 6;

/// Whether the value is certainly a credential that the deploy uses, however easy it is to guess.
fn is_certain(exposure: &Exposure) -> bool {
    let leak = &exposure.leak;
    match (leak.gravity, leak.certainty) {
        (LeakSeverity::Placeholder, _) | (_, SecretCertainty::Low) => false,
        (LeakSeverity::Major, _) => true,
        // A hash, the public half of a key pair, or a sample that the deploy can replace.
        _ if matches!(leak.kind, LeakKind::Hash { .. } | LeakKind::Token { .. }) => false,
        _ if leak.in_default => false,
        (_, SecretCertainty::High) => true,
        (_, SecretCertainty::Medium) => {
            leak.length >= SHORTEST_SECRET && exposure.section != Section::Config
        }
    }
}

/// Says where a secret is, what kind it is and how long, but never its value.
fn message(exposure: &Exposure, holder: Option<&Holder>) -> String {
    let leak = &exposure.leak;
    // `DB_PASSWORD: ${PASS:-hunter2}` has "the default of" that setting, but a URL only has "a default in" it.
    let is_value_of_setting =
        own_name(exposure).is_some() || holder.is_some_and(|it| it.is_only_password);
    let default = match (leak.in_default, is_value_of_setting) {
        (false, _) => "",
        (true, true) => "the default of ",
        (true, false) => "a default in ",
    };
    let place = place(exposure, holder);
    if let LeakKind::Hash { .. } = leak.kind {
        return format!("{default}{place} contains a password hash");
    }
    if leak.gravity == LeakSeverity::Placeholder {
        return format!("{default}{place} contains a placeholder for a secret");
    }

    let what = match leak.kind {
        LeakKind::PrivateKey => "private key",
        LeakKind::UrlPassword | LeakKind::ConnectionString => "password",
        _ => "secret",
    };
    let which = token_type(leak).map_or_default(|it| format!("{it}, "));

    let characters = if leak.length == 1 { "character" } else { "characters" };
    // A minor password is a weak one. A minor token isn't easy to guess, but gives less away, as an AWS key ID does.
    let is_token = matches!(leak.kind, LeakKind::Token { .. });
    let weak =
        if leak.gravity == LeakSeverity::Minor && !is_token { ", easy to guess" } else { "" };
    let length = leak.length;
    format!("{default}{place} contains a {what} in plain text ({which}{length} {characters}{weak})")
}

/// Describes the secret's location: its variable, label or option, or else its part of the stack.
fn place(exposure: &Exposure, holder: Option<&Holder>) -> String {
    let (kind, whole) = match exposure.section {
        Section::Environment | Section::Extension => ("", "the environment"),
        Section::Command => ("", "the command"),
        Section::Healthcheck => ("", "the health check"),
        Section::Label => ("label ", "a label"),
        Section::BuildArg => ("build argument ", "a build argument"),
        Section::DriverOption => ("driver option ", "a driver option"),
        Section::Config => ("", "the config"),
        Section::EnvFile => ("", "the env file"),
        Section::Comment => ("", "a comment"),
        Section::Other => ("", "the stack file"),
    };

    match (own_name(exposure), holder) {
        // A long value can have settings of its own, as `JAVA_OPTS: -Dmail.password=hunter2` does.
        (Some(own), Some(holder)) if own != holder.name && !holder.is_only_password => {
            format!("{} in {kind}{}", backticked(own), backticked(&holder.name))
        }
        (_, Some(holder)) => format!("{kind}{}", backticked(&holder.name)),
        (Some(own), None) => format!("{kind}{}", backticked(own)),
        (None, None) => whole.to_owned(),
    }
}

/// Returns the name by which the secret was recognized. In a connection string, that is only a field such as `Password`.
fn own_name(exposure: &Exposure) -> Option<&str> {
    exposure.leak.name.as_deref().filter(|_| exposure.leak.kind != LeakKind::ConnectionString)
}

/// Returns the note that explains who can read the secret.
fn readers(exposure: &Exposure) -> &'static str {
    let is_hash = matches!(exposure.leak.kind, LeakKind::Hash { .. });
    match exposure.section {
        Section::Label if is_hash => {
            "Anyone who can list services can read the hash and try to guess the password offline."
        }
        Section::Label => "Anyone who can list services can read it.",
        Section::Environment | Section::Extension | Section::EnvFile => {
            "Anyone who can run `docker service inspect` can read it."
        }
        Section::Command | Section::Healthcheck => {
            "`docker service inspect` shows it, and so does the process list of the node."
        }
        Section::BuildArg => "The history of the image shows it.",
        Section::DriverOption => "Anyone who can run `docker inspect` can read it.",
        Section::Config => "Anyone who can run `docker config inspect` can read it.",
        Section::Comment | Section::Other => READERS_OF_FILE,
    }
}
