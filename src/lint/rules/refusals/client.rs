//! Messages for errors from the Docker client, from reading the file to converting its services.

use std::fmt::Display;

use swarm_plan_core::source::Span;
use swarm_plan_core::stack::fact::StackProblemDetails;
use swarm_plan_core::stack::fault::{Misread, MountFault};
use swarm_plan_core::stack::problem::Object;
use swarm_plan_core::value::keyword::ServiceMode;
use swarm_plan_core::value::{cpus, env_file, mount, shlex};

use crate::behavior::message_format::{
    backticked, backticked_snippet, closest_spelling, did_you_mean, spelling_fix_title,
};
use crate::behavior::subject::FindingSubject;
use crate::deploy_tools::command::SuggestedCommand;
use crate::rules::advice::SuggestedAction;
use crate::rules::framework::edit::Patch;
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::RuleContext;
use crate::rules::refusals::schema::choice;
use crate::rules::refusals::{
    FindingWording, ProblemReporter, amounts, durations, files, images, interpolation, keys,
    manager, repeated_keys, schema, table, types, words,
};
use crate::rules::shared::fixes::{correction_fix, drop_version};

/// Reports a problem under the rule for its kind. Problems that Docker tolerates have their own
/// rules.
///
/// This runs once for each refusal rule. `emit_with` only calls its closure if the given rule is the running one,
/// and a closure returns `None` if another finding covers the problem.
#[expect(clippy::too_many_lines, reason = "a table")]
pub(super) fn word(reporter: &mut ProblemReporter) {
    let problem = reporter.problem;
    let span = problem.span;

    match &problem.fact {
        StackProblemDetails::Syntax { message, help, related, repair, .. } => {
            reporter.emit_with(&table::YAML_SYNTAX, |_| {
                let help = help.as_deref().unwrap_or("correct this line, or the line above");
                let words = words(message, help)
                    .fix(repair.as_ref().and_then(|it| correction_fix(it, None)));
                match related {
                    Some((span, label)) => words.related(*span, label),
                    None => words,
                }
            });
        }
        StackProblemDetails::DuplicateKey { key, first, .. } if key == "<<" => {
            reporter.emit_with(&table::DUPLICATE_MERGE_KEY, |context| {
                repeated_keys::second_merge_key(*first, span, context)
            });
        }
        StackProblemDetails::DuplicateKey { key, first, .. } => {
            reporter.emit_with(&table::DUPLICATE_KEY, |context| {
                repeated_keys::duplicate_key(key, *first, span, context)
            });
        }
        StackProblemDetails::KeyNotText { .. } => {
            reporter.emit_with(&table::NON_TEXT_KEY, |context| {
                words(
                    format!("key {} is not a string", backticked(context.text(span))),
                    "put the key in quotes",
                )
                .fix(Patch::safe(in_quotes(span, context), "put the key in quotes"))
            });
        }
        StackProblemDetails::NotFinite { .. } => reporter.emit(
            &table::NON_FINITE_NUMBER,
            "Docker cannot use infinity or NaN as a value",
            "write a number, or put the value in quotes",
        ),
        StackProblemDetails::NotMapping { found: what } => {
            reporter.emit_with(&table::NOT_A_MAPPING, |_| {
                words(
                    format!("a stack file must be a mapping with `services`, not {what}"),
                    "start the file with `services:`",
                )
            });
        }

        StackProblemDetails::UnsupportedVersion { found: version } => {
            reporter.emit_with(&table::VERSION_UNSUPPORTED, |context| {
                words(
                    format!(
                        "`docker stack deploy` does not support version {}",
                        backticked(version)
                    ),
                    "remove `version`; Docker then uses the latest format",
                )
                .fix(Patch::safe(drop_version(context), "remove `version`"))
            });
        }
        StackProblemDetails::VersionMismatch { first, found: version } => {
            reporter.emit_with(&table::VERSION_MISMATCH, |context| {
                words(
                    format!(
                        "the files of the stack have different versions: {} and {}",
                        backticked(first),
                        backticked(version)
                    ),
                    "remove `version` from all files",
                )
                .fix(Patch::safe(drop_version(context), "remove `version` from all files"))
            });
        }
        StackProblemDetails::ForbiddenKey { key, advice } => {
            reporter.emit_with(&table::FORBIDDEN_KEY, |context| {
                keys::forbidden(span, key, advice, context)
            });
        }
        StackProblemDetails::Shape(violation) => schema::word(reporter, violation),

        StackProblemDetails::Interpolation { expression, .. } => reporter
            .emit_with(&table::INVALID_INTERPOLATION, |context| {
                interpolation::expression(span, expression, context)
            }),
        StackProblemDetails::RequiredVariable { name, .. } => {
            reporter.emit_with(&table::REQUIRED_VARIABLE_MISSING, |context| FindingWording {
                subject: Some(FindingSubject::named(name)),
                ..required(name, context)
            });
        }
        StackProblemDetails::Cast { wanted, empty, variable, .. } => {
            reporter.emit_with(&table::VARIABLE_TYPE, |context| {
                wrong_variable(variable, wanted, *empty, context)
            });
        }
        StackProblemDetails::Value { text, reason } => report_invalid_value(reporter, text, reason),
        StackProblemDetails::OutOfRange { number, .. } => {
            reporter.emit_with(&table::NUMBER_OUT_OF_RANGE, |_| out_of_range(number));
        }
        StackProblemDetails::Undecodable { found: what, .. } => {
            reporter.emit_with(&table::WRONG_TYPE, |_| {
                words(
                    format!("Docker cannot use {} as the value of this key", types::named(what)),
                    "put the value in quotes, or write an integer",
                )
            });
        }

        StackProblemDetails::EnvFileMissing { path, reason, is_ignored } => {
            reporter.emit_with(&table::ENV_FILE_MISSING, |context| {
                files::env_file(span, path, reason, *is_ignored, context)
            });
        }
        StackProblemDetails::EnvFileLine { path, line, reason } => {
            reporter.emit_with(&table::ENV_FILE_FORMAT, |_| {
                let help = match reason {
                    env_file::Reason::NotUtf8 { .. } => "save the file as UTF-8",
                    _ => "write `NAME=VALUE`, without `export`, spaces and quotes",
                };
                words(format!("line {line} of {}: {}", backticked(path), plain(reason)), help)
            });
        }
        StackProblemDetails::ExternalConflict { object, key } => {
            reporter.emit_with(&table::EXTERNAL_WITH_OPTIONS, |context| {
                external_with_option(*object, key, span, context)
            });
        }
        StackProblemDetails::DriverAndFile => reporter.emit(
            &table::SECRET_DRIVER_AND_FILE,
            "the secret has both `driver` and `file`",
            "remove `driver` or `file`",
        ),

        StackProblemDetails::BindWithoutSource => {
            reporter.emit_with(&table::MOUNT_OPTION_MISMATCH, |context| {
                let help = "add `source` with a path on the node";
                let is_missing = !keys::has_misspelled_source(span, context);
                is_missing.then(|| words("a mount of type `bind` needs a `source`", help))
            });
        }
        StackProblemDetails::MountMismatch { reason } => {
            reporter.emit_with(&table::MOUNT_OPTION_MISMATCH, |context| {
                let is_reported_as_typo = matches!(reason, MountFault::NoSource { .. })
                    && keys::has_misspelled_source(span, context);
                (!is_reported_as_typo).then(|| mount_fault(reason))
            });
        }
        StackProblemDetails::ImageMissing => {
            reporter.emit_with(&table::IMAGE_MISSING, |context| keys::no_image(problem, context));
        }
        StackProblemDetails::ImageInvalid { reason } => {
            reporter.emit_with(&table::IMAGE_REFERENCE_INVALID, |context| {
                images::reference(problem, reason, context)
            });
        }

        StackProblemDetails::Undefined { object, name, known } => {
            let id = match object {
                Object::Config => &table::UNDEFINED_CONFIG,
                Object::Network => &table::UNDEFINED_NETWORK,
                Object::Secret => &table::UNDEFINED_SECRET,
                Object::Volume => &table::UNDEFINED_VOLUME,
            };
            reporter
                .emit_with(id, |context| files::undeclared(span, *object, name, known, context));
        }
        StackProblemDetails::FileUnreadable { object, path, reason, is_ignored } => {
            reporter.emit_with(&table::MISSING_FILE, |context| {
                files::content(span, *object, path, reason, *is_ignored, context)
            });
        }
        StackProblemDetails::FileSize { object, size } => file_size(reporter, *object, *size),

        StackProblemDetails::UnknownMode { mode } => {
            reporter.emit_with(&table::INVALID_ENUM, |context| {
                choice(span, mode, ServiceMode::KEYWORDS, context)
            });
        }
        StackProblemDetails::ReplicasWithoutReplicated { mode } => {
            reporter.emit_with(&table::GLOBAL_WITH_REPLICAS, |context| {
                let patch = context.editable_entry_at(span).and_then(|it| it.remove());
                words(
                    format!(
                        "Docker rejects `replicas` together with {}",
                        backticked(&format!("mode: {mode}"))
                    ),
                    "remove `replicas`, or use `mode: replicated`",
                )
                .fix(Patch::safe(patch, "remove `replicas`"))
            });
        }
        StackProblemDetails::DuplicateTarget { object, name, .. } => {
            reporter.emit_with(&table::DUPLICATE_FILE_TARGET, |_| same_target(*object, name));
        }
        StackProblemDetails::CredentialSpec { .. } => {
            reporter.emit_with(&table::INVALID_CREDENTIAL_SPEC, |_| credentials());
        }

        StackProblemDetails::Refused { reason, other } => {
            manager::word(reporter, reason, other.as_ref());
        }
        StackProblemDetails::ExternalMissing { name, scope: Some(scope), .. } => {
            reporter.emit_with(&table::EXTERNAL_NETWORK_SCOPE, |context| {
                local_network(name, scope, context)
            });
        }
        StackProblemDetails::ExternalMissing { object, name, known, scope: None } => {
            missing_external(reporter, *object, name, known);
        }
        StackProblemDetails::InvalidStackName { name } => {
            reporter.emit_with(&table::STACK_NAME_INVALID, |_| {
                words(
                    format!("{} is not a valid stack name", backticked(name)),
                    "choose another name with `-s NAME`; use letters, digits, `-` and `_`",
                )
            });
        }

        // `healthcheck-misread` reports the first. Docker accepts the others, at most with a warning.
        StackProblemDetails::TestAndDisable
        | StackProblemDetails::SecondDocument
        | StackProblemDetails::Wrapped { .. }
        | StackProblemDetails::ExternalNameDeprecated { .. }
        | StackProblemDetails::UnsupportedKey { .. }
        | StackProblemDetails::DeprecatedKey { .. }
        | StackProblemDetails::IgnoredKey { .. }
        | StackProblemDetails::HomeUnset
        | StackProblemDetails::PortAddressIgnored { .. }
        | StackProblemDetails::IgnoredOption { .. } => {}
    }
}

/// Reports a config or a secret whose file, of `size` bytes, is empty or too large.
fn file_size(reporter: &mut ProblemReporter, object: Object, size: u64) {
    let (empty, large) = match object {
        Object::Config => (&table::CONFIG_EMPTY, &table::CONFIG_TOO_LARGE),
        _ => (&table::SECRET_EMPTY, &table::SECRET_TOO_LARGE),
    };

    if size == 0 {
        let span = reporter.problem.span;
        reporter.emit_with(empty, |context| empty_file(object, is_outside_git(span, context)));
    }
    reporter.emit_with(large, |_| files::size(object, size));
}

/// Whether no commit can get the file of the secret that is declared at `span`.
fn is_outside_git(span: Span, context: &RuleContext) -> bool {
    let Some(stack) = context.stack() else { return false };
    let secret = stack
        .secrets
        .iter()
        .find(|it| it.name.span() == span || it.value.place.span.contains(span));
    secret.and_then(|it| it.file.as_ref()).is_some_and(|it| stack.context.is_outside_git(&it.value))
}

fn empty_file(object: Object, is_outside_git: bool) -> FindingWording {
    let word = object.word();
    let message = format!("the {word} file is empty, and Swarm rejects an empty {word}");
    let help = match object {
        Object::Config => "add content, at least a line break".into(),
        _ if is_outside_git => Help::from("write the secret into the file").or("remove the secret"),
        _ => Help::from("write the secret into the file and keep that out of Git")
            .or("remove the secret"),
    };

    words(message, SuggestedAction::EditContent(object).help_with_caveats(help))
}

/// Reports an external object that is not among those `known` in the swarm.
fn missing_external(reporter: &mut ProblemReporter, object: Object, name: &str, known: &[String]) {
    let rule = match object {
        Object::Config => &table::MISSING_EXTERNAL_CONFIG,
        Object::Network => &table::MISSING_EXTERNAL_NETWORK,
        Object::Secret => &table::MISSING_EXTERNAL_SECRET,
        // Docker does not check that external volumes exist.
        Object::Volume => return,
    };

    reporter.emit_with(rule, |context| files::absent(object, name, known, context));
}

/// Describes a variable whose value is not of the `wanted` type.
fn wrong_variable(
    variable: &str,
    wanted: impl Display,
    is_empty: bool,
    context: &RuleContext,
) -> FindingWording {
    let name = backticked(variable);
    let message = if is_empty {
        format!("{name} is empty or not set, but Docker needs {wanted}")
    } else {
        format!("the value of {name} is not {wanted}")
    };
    let help = if is_set(variable, context) {
        format!("change the value of {name} to {wanted}")
    } else if is_empty {
        set_or_default(variable)
    } else {
        format!("change the expression or its default so that the result is {wanted}")
    };
    words(message, help)
}

/// Whether the deploy sets a variable. If so, exporting it would not help, because the deploy overwrites the value.
fn is_set(variable: &str, context: &RuleContext) -> bool {
    let mut uses = context.stack().into_iter().flat_map(|it| &it.variables);
    uses.any(|it| it.name == variable && it.is_set)
}

fn out_of_range(number: &str) -> FindingWording {
    if number.starts_with('-') {
        words(format!("{} is negative", backticked(number)), "write 0 or a larger number")
    } else {
        words(format!("{} is too large for this key", backticked(number)), "write a smaller number")
    }
}

/// Describes an external object that also has a `key` which Docker doesn't allow there, such as a volume's `driver`.
fn external_with_option(
    object: Object,
    key: &str,
    span: Span,
    context: &RuleContext,
) -> FindingWording {
    let object = object.word();
    let help = Help::naming(key, |it| format!("remove `{it}`, or remove `external`"));
    // `name` only conflicts with `external: {name: …}`, and the user has to choose between the two.
    if key == "name" {
        return words(format!("the {object} has both `name` and the old `external.name`"), help);
    }

    let patch = context.editable_entry_at(span).and_then(|it| it.remove());
    words(format!("an external {object} cannot have `{key}`"), help)
        .fix(Patch::risky(patch, format!("remove `{key}`")))
}

fn same_target(object: Object, name: &str) -> FindingWording {
    words(
        format!("a second {} has the same target as {}", object.word(), backticked(name)),
        Help::from("keep one of them").or("use different targets").or(
            SuggestedAction::EditContent(object)
                .help_with_caveats("override its top-level `file`")
                .provided("it is to replace one from an earlier stack file"),
        ),
    )
}

fn local_network(name: &str, scope: &str, context: &RuleContext) -> FindingWording {
    let create = SuggestedCommand::create(&context.swarm_selection(), Object::Network);
    words(
        format!(
            "network {} has the scope {}, but services need `swarm`",
            backticked(name),
            backticked(scope)
        ),
        format!("run `{create} NAME`, and use this network"),
    )
}

/// Reports a value that Docker can't parse, such as a duration without a unit. `text` is the value, and `reason`
/// selects the rule.
///
/// This runs once for each rule in `table`, and `emit_with` only reports if the given rule is the running one.
fn report_invalid_value(reporter: &mut ProblemReporter, text: &str, reason: &Misread) {
    let span = reporter.problem.span;
    match reason {
        Misread::Duration(_) => {
            reporter
                .emit_with(&table::INVALID_DURATION, |context| durations::duration(span, context));
        }
        Misread::Size(_) => reporter.emit_with(&table::INVALID_BYTE_SIZE, |context| {
            words(
                format!("{} is not a valid amount of memory", backticked(text)),
                "write a number and a unit, such as `512M` or `2G`",
            )
            .spelling_fix(amounts::fix(span, text, amounts::size(text), context))
        }),
        Misread::Cpus(reason) => {
            reporter.emit_with(&table::INVALID_CPU_VALUE, |context| {
                invalid_cpus(text, reason, span, context)
            });
        }
        Misread::Mount(reason) => {
            reporter.emit_with(&table::MOUNT_SYNTAX, |_| invalid_mount(text, reason));
        }
        Misread::Command(reason) => {
            reporter.emit_with(&table::COMMAND_SYNTAX, |context| {
                invalid_command(context.text(span), *reason)
            });
        }
        Misread::Restart(_) => {
            reporter.emit_with(&table::INVALID_RESTART_POLICY, |context| {
                invalid_restart(text, span, context)
            });
        }
    }
}

/// Describes a `cpus` value that Docker can't parse. The fix converts another notation, such as `500m` or `0,5`.
fn invalid_cpus(
    text: &str,
    reason: &cpus::Reason,
    span: Span,
    context: &RuleContext,
) -> FindingWording {
    let what = match reason {
        cpus::Reason::TooPrecise => "has more than 9 decimal places",
        cpus::Reason::Number { .. } => "is not a valid number of CPUs",
    };

    words(
        format!("{} {what}", backticked(text)),
        "write a decimal number in quotes, such as `\"0.5\"`",
    )
    .spelling_fix(amounts::fix(
        span,
        text,
        amounts::cpus(text).filter(|it| it != text),
        context,
    ))
}

fn invalid_mount(text: &str, reason: &mount::Reason) -> FindingWording {
    let message = match reason {
        mount::Reason::Empty => "the mount is empty".to_owned(),
        mount::Reason::TooManyColons { .. } => {
            format!("mount {} has more than 3 parts", backticked(text))
        }
        mount::Reason::EmptySection { .. } => {
            format!("mount {} has an empty part between two colons", backticked(text))
        }
    };
    words(message, "write `SOURCE:TARGET[:OPTIONS]`, or use the long form")
}

/// Describes a command string that Docker can't split into words. `written` is its text in the stack file.
fn invalid_command(written: &str, reason: shlex::Reason) -> FindingWording {
    // After `command: >`, lines that start with `- ` look like a list, but YAML reads them as one string.
    let is_list = written.trim_start_matches(['>', '|']).trim_start().starts_with("- ");
    let (message, help) = match reason {
        shlex::Reason::UnclosedQuote if is_list => (
            "a quote in the command is not closed",
            "close the quote, and remove the `>` or `|` that makes this list one string",
        ),
        shlex::Reason::UnfinishedEscape => (
            "the command ends with a single backslash",
            "remove the backslash, or write the command as a list",
        ),
        shlex::Reason::UnclosedQuote => (
            "a quote in the command is not closed",
            "close the quote, or write the command as a list",
        ),
    };
    words(message, help)
}

fn invalid_restart(text: &str, span: Span, context: &RuleContext) -> FindingWording {
    let name = text.split(':').next().unwrap_or_default();
    let policies = ["no", "always", "unless-stopped", "on-failure"];
    let help = did_you_mean(name, policies);
    let near = closest_spelling(name, policies);
    let patch = near
        .and_then(|near| context.literal_entry_at(span)?.replace(&text.replacen(name, near, 1)));

    words(
        format!("{} is not a valid restart policy", backticked(text)),
        help.unwrap_or_else(|| "use `deploy.restart_policy` instead".into()),
    )
    .spelling_fix(Patch::risky(patch, spelling_fix_title(near)))
}

/// Returns a patch that quotes a single-word key.
fn in_quotes(span: Span, context: &RuleContext) -> Option<Patch> {
    let text = context.text(span);
    let is_word = text.chars().all(|it| it.is_ascii_alphanumeric() || ".-+_:".contains(it));
    (is_word && !text.is_empty()).then(|| Patch::raw(span, format!("\"{text}\"")))
}

/// Describes a required variable, as in `${TOKEN:?ask an admin}`, that is empty or not set. The text after the `?` is
/// left out, because Docker's own error already has it.
fn required(name: &str, context: &RuleContext) -> FindingWording {
    if is_set(name, context) {
        let name = backticked(name);
        return words(format!("required variable {name} is empty"), format!("give {name} a value"));
    }

    words(
        format!("required variable {} is not set", backticked(name)),
        format!("run {} before the deploy", backticked_snippet(&format!("export {name}=VALUE"))),
    )
    .note(
        "`docker stack deploy` does not read `.env`. If the deploy sets the variable, add it to `given` in \
         swarm-plan.toml.",
    )
}

/// Returns advice to set a variable or give it a default.
fn set_or_default(name: &str) -> String {
    format!(
        "run {} before the deploy, or write {}",
        backticked_snippet(&format!("export {name}=VALUE")),
        backticked_snippet(&format!("${{{name}:-VALUE}}"))
    )
}

/// Describes options that do not fit the type of a mount.
fn mount_fault(fault: &MountFault) -> FindingWording {
    match fault {
        MountFault::SourceOfTmpfs => {
            words("a mount of type `tmpfs` cannot have a `source`", "remove `source`")
        }
        MountFault::NoSource { kind } => {
            words(format!("a mount of type {} needs a `source`", backticked(kind)), "add `source`")
        }
        MountFault::Options { options, kind } => words(
            format!("a mount of type {} cannot have {options} options", backticked(kind)),
            format!("remove `{options}`, or change `type`"),
        ),
        MountFault::Type => words(
            "the type of a mount is not valid",
            "use `volume`, `bind`, `tmpfs`, `npipe` or `cluster`",
        ),
    }
}

/// Describes an invalid line of an env file. Docker's own error repeats the line, which may hold a
/// secret.
fn plain(reason: &env_file::Reason) -> &'static str {
    match reason {
        env_file::Reason::BlankInName { .. } => "the name contains a space",
        env_file::Reason::NoName { .. } => "the name before `=` is missing",
        env_file::Reason::NotUtf8 { .. } => "the line is not UTF-8",
        env_file::Reason::TooLong => "the line is longer than 64 KiB",
    }
}

/// Describes an invalid credential spec.
pub(super) fn credentials() -> FindingWording {
    words("the credential spec is not valid", "set exactly one of `config`, `file` and `registry`")
}
