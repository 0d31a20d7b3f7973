//! How findings describe a secret in plain text: by name, kind and length, never by its value.

use swarm_plan_core::image::secret_reference;
use swarm_plan_core::secret::{Confidence, LeakKind, LeakSeverity};
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::exposure::{Exposure, Section};
use swarm_plan_core::stack::file_support::{FileReader, FileSupport, file_reader, file_support};
use swarm_plan_core::stack::model::{Text, text};
use swarm_plan_core::stack::{Service, Stack, VariableUse};

use crate::models::message_format::{backticked, backticked_snippet};
use crate::models::services::command_line;
use crate::rules::framework::assumption::Assumption;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::{Finding, Help};
use crate::rules::framework::rule::RuleContext;
use crate::rules::secrets::rotation::with_rotation;
use crate::rules::secrets::variable_names::variable_for;
use crate::rules::shared::start::lacks_shell;

/// The help message for images whose support for secrets is unknown.
pub(super) const GENERAL: &str =
    "use a Docker secret (see `swarm-plan rules secret-in-environment`)";

/// The first step of moving a value into a secret.
pub(super) const CREATE_SECRET: &str = "create a Docker secret, and list it under `secrets`";

/// How SOPS starts an encrypted value.
const SOPS_VALUE: &str = "ENC[AES256_GCM,";

/// Reports a secret in plain text, such as `DB_PASSWORD: hunter2`, with a `help` that says where it belongs. Returns
/// the finding, or `None` if the rule's `allow` option has the secret's name.
///
/// The severity is lower if the value might not be a real secret, or is a default that the deploy can replace.
pub(super) fn report<'f>(
    exposure: &Exposure,
    stack: &Stack,
    help: impl Into<Help>,
    context: &'f mut RuleContext,
) -> Option<&'f mut Finding> {
    let leak = &exposure.leak;
    if leak.name.as_ref().is_some_and(|it| context.allows(it)) {
        return None;
    }

    // A file in which SOPS has encrypted other values belongs in Git, so the advice is to encrypt this one too.
    let is_encrypted = context.whole_text(exposure.span).contains(SOPS_VALUE);
    let help = if is_encrypted {
        "encrypt this value with SOPS, like the others".into()
    } else {
        help.into()
    };
    let help = with_rotation(help, exposure, stack);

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
    let finding = draft.mild_unless_added_if(is_usual).report(exposure.span, message(exposure));
    finding.note(readers(exposure)).help(help);
    Some(finding)
}

/// Whether the deploy may set the variable whose default is exposed.
fn may_replace_default(exposure: &Exposure, stack: &Stack) -> bool {
    let Exposure { span, .. } = exposure;
    let is_around = |variable: &&VariableUse| {
        variable.span.source == span.source
            && variable.span.start() < span.end()
            && span.start() < variable.span.end()
    };
    stack.unknown.variables || stack.variables.iter().filter(is_around).any(|it| it.is_set)
}

/// Whether an uncertain leak most likely gives nothing away: a placeholder in a config, which is usually
/// filled in later, or a short word such as the name of an account.
fn is_harmless(exposure: &Exposure) -> bool {
    let leak = &exposure.leak;
    match leak.gravity {
        LeakSeverity::Placeholder => exposure.section == Section::Config,
        LeakSeverity::Minor => leak.confidence < Confidence::High && leak.length < SHORTEST_SECRET,
        LeakSeverity::Major => false,
    }
}

/// Values with fewer characters are often settings, unless the name says that they are passwords.
const SHORTEST_SECRET: usize = 6;

/// Whether the value is certainly a credential that the deploy uses, however easy it is to guess.
fn is_certain(exposure: &Exposure) -> bool {
    let leak = &exposure.leak;
    match (leak.gravity, leak.confidence) {
        (LeakSeverity::Placeholder, _) | (_, Confidence::Low) => false,
        (LeakSeverity::Major, _) => true,
        // A hash, the public half of a key pair, or a sample that the deploy can replace.
        _ if matches!(leak.kind, LeakKind::Hash { .. } | LeakKind::Token { .. }) => false,
        _ if leak.in_default => false,
        (_, Confidence::High) => true,
        (_, Confidence::Medium) => {
            leak.length >= SHORTEST_SECRET && exposure.section != Section::Config
        }
    }
}

/// Says where a secret is, what kind it is and how long, but never its value.
fn message(exposure: &Exposure) -> String {
    let leak = &exposure.leak;
    let default = if leak.in_default { "the default of " } else { "" };
    let place = place(exposure);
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
    let which = match leak.kind {
        LeakKind::Token { provider, kind } if kind.contains(provider) => format!("{kind}, "),
        LeakKind::Token { provider, kind } => format!("{provider} {kind}, "),
        _ => String::new(),
    };

    let characters = if leak.length == 1 { "character" } else { "characters" };
    let is_token = matches!(leak.kind, LeakKind::Token { .. });
    let weak =
        if leak.gravity == LeakSeverity::Minor && !is_token { ", easy to guess" } else { "" };
    let length = leak.length;
    format!("{default}{place} contains a {what} in plain text ({which}{length} {characters}{weak})")
}

/// Describes the secret's location: its variable, label or option, or else its part of the stack.
fn place(exposure: &Exposure) -> String {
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

    // In a connection string, the name is only a field such as `Password`, so it is not shown.
    match &exposure.leak.name {
        Some(name) if exposure.leak.kind != LeakKind::ConnectionString => {
            format!("{kind}{}", backticked(name))
        }
        _ => whole.to_owned(),
    }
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
        Section::Comment | Section::Other => "Anyone who can read the file can read it.",
    }
}

/// Returns the help for a secret in a variable, naming the image's `_FILE` variable if it has one.
pub(super) fn variable_help(exposure: &Exposure, stack: &Stack, context: &RuleContext) -> String {
    let source = context.whole_text(exposure.span);
    let service = exposure.service.as_ref().and_then(|it| stack.service(it));
    let image = service.map_or("", |it| text(it.image.as_ref()));
    let general = || format!("{GENERAL}\n{}", out_of_git(exposure, stack, context));
    let Some(name) = exposure.leak.name.as_ref() else { return general() };

    // The variable already takes a path, but was given the secret itself.
    if name.ends_with("_FILE") {
        let value = backticked_snippet(&secret_reference(image, name, "NAME"));
        let reader = service.and_then(|it| file_reader(it, name));
        let steps = reader.as_ref().map(secret_steps).unwrap_or_default();
        return format!(
            "{CREATE_SECRET}{steps}\nset {} to {value}; it takes a file",
            backticked(name)
        );
    }

    // Lists and env files have `NAME=value`, and mappings have `NAME: value`.
    let line = source.get(..exposure.span.start()).and_then(|it| it.lines().next_back());
    let separator =
        if line.is_some_and(|it| it.contains(&format!("{name}="))) { "=" } else { ": " };
    let secret = name.to_lowercase();
    let help = match service.map_or(FileSupport::Unknown, |it| file_support(it, name)) {
        FileSupport::Reads(reader) => format!(
            "{CREATE_SECRET}{}\nreplace {} with {}",
            secret_steps(&reader),
            backticked(name),
            backticked_snippet(&format!(
                "{}{separator}{}",
                reader.variable,
                reader.reference(&secret)
            )),
        ),
        FileSupport::Bypassed(file) => format!(
            "{CREATE_SECRET}\nmake its command set {} from {}; with a command or an entrypoint of its own, the \
             service might not read {}\n{}",
            backticked(name),
            backticked(&format!("/run/secrets/{secret}")),
            backticked(&file),
            out_of_git(exposure, stack, context),
        ),
        FileSupport::Lacks { since, .. } => {
            let upgrade = since.map(|it| {
                format!("\nor upgrade to version {it}, which can read this value from a file")
            });
            format!(
                "{}{}\n{}",
                without_file_variable(service, name),
                upgrade.unwrap_or_default(),
                out_of_git(exposure, stack, context)
            )
        }
        FileSupport::Unknown => general(),
    };

    // Two more things can need changing: other services that get this line, as through an anchor, and a health check or
    // a command that reads the variable (`reader`).
    let shared = if is_shared(exposure, stack) {
        "\nif you use a Docker secret, give it to each service that shares this line"
    } else {
        ""
    };
    let reader = service.and_then(|it| other_reader(it, name)).unwrap_or_default();
    format!("{help}{reader}{shared}")
}

/// Says how to give a secret to an image that has no `_FILE` variable for `name`.
fn without_file_variable(service: Option<&Named<Service>>, name: &str) -> String {
    let image = backticked(service.map_or("", |it| text(it.image.as_ref())));
    let name = backticked(name);
    if service.is_some_and(|it| lacks_shell(it)) {
        return format!(
            "move the value to the application's config file, and store that as a Docker secret; \
             {image} has no shell, and no `_FILE` variable for {name}"
        );
    }
    format!(
        "create a Docker secret, and set {name} from it (see `swarm-plan rules \
         secret-in-environment`); {image} cannot read a file"
    )
}

/// Returns further lines for a help, if a secret with the plain value and the default mode is not enough.
pub(super) fn secret_steps(reader: &FileReader) -> String {
    let format = reader.format.map(|it| format!("\nwrite the secret as {it}"));
    let access = access_keys(reader).map(|it| {
        format!("\ngive the secret {it} in the service's `secrets`, or the container will exit")
    });
    format.into_iter().chain(access).collect()
}

/// Returns the keys that the secret of a service needs, such as `mode: 0400`, if the default ones won't do.
pub(super) fn access_keys(reader: &FileReader) -> Option<String> {
    let mode = reader.modes.first()?;
    let owner = reader.owner.map(|it| format!(" and `uid: \"{it}\"`"));
    Some(format!("`mode: {mode}`{}", owner.unwrap_or_default()))
}

/// Returns the choice that works with every image. It protects the secret only from the readers of the repository.
pub(super) fn out_of_git(exposure: &Exposure, stack: &Stack, context: &RuleContext) -> String {
    if exposure.section == Section::EnvFile {
        "or at least keep this env file out of Git".to_owned()
    } else if exposure.leak.in_default {
        "or replace the default with `:?`, and set the variable for the deploy".to_owned()
    } else if precedes_variable(exposure, stack) {
        // Docker enforces `:?` only for the last variable of a value.
        let name = variable_for(exposure, stack, context);
        format!(
            "or write `${{{name}}}`, and set it for the deploy; a top-level `x-required: [\"${{{name}:?}}\"]` \
             makes Docker check that"
        )
    } else {
        format!(
            "or write `${{{}:?}}`, and set it for the deploy",
            variable_for(exposure, stack, context)
        )
    }
}

/// Whether a variable follows the secret in the same value of an environment.
fn precedes_variable(exposure: &Exposure, stack: &Stack) -> bool {
    let service = exposure.service.as_ref().and_then(|it| stack.service(it));
    let mut values = service.into_iter().flat_map(|it| &it.environment).map(|it| it.place.span);
    values.find(|it| it.contains(exposure.span)).is_some_and(|value| {
        stack
            .variables
            .iter()
            .any(|it| value.contains(it.span) && it.span.start() >= exposure.span.end())
    })
}

/// Whether several services get a variable from the line that exposes the secret.
fn is_shared(exposure: &Exposure, stack: &Stack) -> bool {
    let has_line = |service: &&Named<Service>| {
        service.environment.iter().any(|variable| variable.place.span.contains(exposure.span))
    };
    stack.services.iter().filter(has_line).nth(1).is_some()
}

/// Returns the end of a help, if the health check or the command of a service needs a variable that is to go.
pub(super) fn other_reader(service: &Service, name: &str) -> Option<&'static str> {
    let reads = |word: &Text| {
        word.split('$')
            .skip(1)
            .filter_map(|it| it.trim_start_matches('{').strip_prefix(name))
            .any(|rest| !rest.starts_with(|it: char| it.is_alphanumeric() || it == '_'))
    };
    if service.healthcheck.iter().flat_map(|it| &it.test).any(reads) {
        return Some("\nits health check then has to read the file too");
    }
    command_line(service).any(reads).then_some("\nits command then has to read the file too")
}
