//! Messages for violations of the stack file schema.

use swarm_plan_core::source::Span;
use swarm_plan_core::stack::check::{Segment, Violation, ViolationKind, slip_behind};
use swarm_plan_core::stack::keys::{Names, Type};
use swarm_plan_core::value::keyword::ServiceMode;
use swarm_plan_core::yaml::Node;

use crate::behavior::message_format::{
    backticked, backticked_sorted_list, did_you_mean, spelling_fix_title,
};
use crate::rules::framework::edit::{Patch, YamlCursor};
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::RuleContext;
use crate::rules::near;
use crate::rules::refusals::table;
use crate::rules::refusals::{
    FindingWording, ProblemReporter, durations, keys, ports, specification, type_fixes, types,
    unknown_key, words,
};
use crate::rules::shared::fixes::{correction_fix, drop_version};

/// Words the finding for a stack file that violates Docker's schema, such as one with an unknown key or a value of the
/// wrong type.
///
/// This runs once for each rule in `table`. `emit` and `emit_with` only report if the given rule is the running one,
/// and a closure returns `None` to report nothing.
pub(super) fn word(reporter: &mut ProblemReporter, violation: &Violation) {
    let span = reporter.problem.span;
    match &violation.kind {
        // The key exists, but only in a later file format than the `version` of the file.
        ViolationKind::UnknownKey { key, needs: Some(minor), .. } => {
            reporter.emit_with(&table::KEY_NEEDS_NEWER_VERSION, |context| {
                words(
                    format!("{} needs version 3.{minor} or newer", backticked(key)),
                    "remove `version`; Docker then uses the latest format",
                )
                .fix(Patch::safe(drop_version(context), "remove `version`"))
            });
        }
        ViolationKind::UnknownKey { key, record, needs: None } => {
            // There is advice only for the keys that Compose knows, so exactly one of these two rules reports the key.
            let advice = || specification::advice(&violation.path, key);
            reporter.emit_with(&table::COMPOSE_ONLY_KEY, |context| {
                Some(keys::of_compose(span, key, advice()?, context))
            });
            reporter.emit_with(&table::UNKNOWN_KEY, |context| {
                let is_unknown = advice().is_none();
                is_unknown.then(|| unknown_key::describe(span, key, record, violation, context))
            });
        }
        ViolationKind::InvalidName { key, names } => {
            reporter.emit_with(&table::INVALID_NAME, |_| invalid_name(key, *names));
        }
        ViolationKind::WrongType { expected, found } => {
            wrong_type(reporter, violation, expected, *found);
        }
        ViolationKind::MissingKey { key } => reporter.emit_with(&table::MISSING_KEY, |_| {
            words(
                format!("the required key {} is missing", backticked(key)),
                format!("add {}", backticked(key)),
            )
        }),
        ViolationKind::DuplicateItem { first } => {
            reporter.emit_with(&table::DUPLICATE_LIST_ITEM, |context| {
                duplicate_item(*first, span, violation, context)
            });
        }
        ViolationKind::InvalidDuration => {
            reporter
                .emit_with(&table::INVALID_DURATION, |context| durations::duration(span, context));
        }
        ViolationKind::InvalidPort => {
            reporter.emit_with(&table::PORT_SYNTAX, |context| ports::port(written(span, context)));
        }
        ViolationKind::NotInEnum { allowed } => {
            reporter.emit_with(&table::INVALID_ENUM, |context| {
                choice(span, written(span, context), allowed, context)
            });
        }
        ViolationKind::BelowMinimum => {
            reporter.emit(
                &table::NUMBER_OUT_OF_RANGE,
                "the number is negative",
                "write 0 or a larger number",
            );
        }
        ViolationKind::UnquotedDate => {
            reporter.emit_with(&table::WRONG_TYPE, |context| unquoted_date(span, context));
        }
    }
}

/// Describes a date that the client rejects. The fix is unsafe, because it changes the value that an older client sends.
fn unquoted_date(span: Span, context: &RuleContext) -> FindingWording {
    let quoted = format!("\"{}\"", context.text(span));
    let patch = context.editable_entry_at(span).and_then(|it| it.write(&quoted));
    words(
        "since version 29.8, the Docker client rejects a date without quotes",
        "put the value in quotes",
    )
    .fix(Patch::risky(patch, "put the value in quotes"))
}

/// The lists in which a later item overrides an earlier one.
const LAST_ITEM_WINS: [&str; 5] = ["args", "env_file", "environment", "labels", "sysctls"];

/// Describes a repeated item. Its fix keeps the copy that decides the result: `[A=1, A=2, A=1]` sets `A` to 1 because
/// of the last item, whereas DNS servers are tried from the first.
fn duplicate_item(
    first: Span,
    again: Span,
    violation: &Violation,
    context: &RuleContext,
) -> FindingWording {
    let last_wins =
        specification::last_key(&violation.path).is_some_and(|it| LAST_ITEM_WINS.contains(&it));
    let (redundant, action) = if last_wins {
        (first, "remove the earlier item")
    } else {
        (again, "remove the second item")
    };

    let patch = context.editable_entry_at(redundant).and_then(|it| it.remove());
    words("the list contains the same item twice", action)
        .related(first, "first written here")
        .fix(Patch::safe(patch, action))
}

/// A value as it is written, without quotes.
fn written<'a>(span: Span, context: &RuleContext<'a>) -> &'a str {
    context.text(span).trim_matches(['"', '\''])
}

/// Describes a key that the user chooses, such as the name of a service, if it breaks the schema's rule for such
/// `names`.
fn invalid_name(key: &str, names: Names) -> FindingWording {
    let help = match names {
        Names::Object if key.contains('$') => {
            "use a fixed key, because Docker does not replace variables in keys; \
            move the variable to the `name` of the network, volume, config or secret"
        }
        // YAML reads `web::` as the key `web:`.
        Names::Object if key.ends_with(':') => "remove the second colon",
        Names::Object => "use letters, digits, `.`, `_` and `-`",
        Names::Lowercase => "use lower-case letters",
        Names::NotEmpty | Names::OneLine => "use a name in one line, with at least 1 character",
    };

    let message = if key.is_empty() {
        "a name is empty".to_owned()
    } else {
        format!("{} is not a valid name", backticked(key))
    };
    words(message, help)
}

/// Describes a value that is not one of the allowed choices.
pub(super) fn choice(
    span: Span,
    text: &str,
    allowed: &[&str],
    context: &RuleContext,
) -> FindingWording {
    let site = context.editable_entry_at(span);
    let meant = near(text, allowed.iter().copied());
    let patch = meant.and_then(|meant| site?.replace(meant));

    let help = did_you_mean(text, allowed.iter().copied());
    let help = help.unwrap_or_else(|| {
        format!("use one of {}", backticked_sorted_list(allowed.iter().copied())).into()
    });
    words(format!("{} is not a valid value", backticked(text)), help)
        .spelling_fix(Patch::risky(patch, spelling_fix_title(meant)))
}

/// Reports a value of the wrong type in a stack file. Common mistakes have rules of their own, such as Compose's long
/// form of `depends_on`, or an unquoted `true` where Docker needs a string.
///
/// This runs once for each rule in `table`, and `emit_with` only reports if the given rule is the running one.
fn wrong_type(
    reporter: &mut ProblemReporter,
    violation: &Violation,
    expected: &[Type],
    actual_type: Type,
) {
    let span = reporter.problem.span;
    if types::is_bare_duration(violation) {
        reporter.emit_with(&table::INVALID_DURATION, |context| durations::duration(span, context));
    } else if types::is_long_depends_on(violation) {
        reporter.emit_with(&table::DEPENDS_ON_LONG_FORM, |context| {
            // A list can only give the order, so there is no fix if the mapping says more, such as `required: false`.
            let patch = context
                .editable_entry_at(span)
                .filter(is_only_order)
                .and_then(|it| it.keys_to_list());
            words(
                "`depends_on` must be a list in a stack file, not a mapping",
                "remove `depends_on`; Swarm ignores it",
            )
            .fix(Patch::safe(patch, "write `depends_on` as a list"))
        });
    } else if types::is_long_env_file(violation) {
        reporter.emit_with(&table::ENV_FILE_LONG_FORM, |context| {
            let patch = context.editable_entry_at(span).and_then(|it| alone(&it));
            words(
                "`env_file` must be a path in a stack file, not a mapping",
                "write only the path; the file must exist",
            )
            .fix(Patch::risky(patch, "write only the path"))
        });
    } else if actual_type == Type::Bool && expected.contains(&Type::Text) {
        reporter.emit_with(&table::YAML_BOOL_VALUE, |context| {
            let message = match specification::last_key(&violation.path) {
                Some(key) => format!("{} must be a string, not a boolean", backticked(key)),
                None => "the value must be a string, not a boolean".to_owned(),
            };
            let fix = types::quoting(span, context.text(span), expected, actual_type);
            words(message, "put the value in quotes").fix(fix)
        });
    } else {
        reporter.emit_with(&table::WRONG_TYPE, |context| {
            describe_wrong_type(span, violation, expected, actual_type, context)
        });
    }
}

/// Returns whether a long `depends_on` says nothing but the start order. A list cannot say that a service is
/// optional, or that it ends.
fn is_only_order(dependencies: &YamlCursor) -> bool {
    let services = dependencies.up().and_then(|it| it.up());
    let ends = |name: &str| {
        services.as_ref().and_then(|it| it.node().get(name)).is_some_and(is_meant_to_end)
    };

    dependencies.node().as_map().into_iter().flat_map(|it| &it.entries).all(|entry| {
        let condition = entry.node.get("condition").and_then(|it| it.as_text());
        entry.node.get("required").is_none_or(|it| it.as_bool() == Some(true))
            && (condition != Some("service_completed_successfully") || ends(&entry.key.text))
    })
}

/// Whether the restart policy or the mode of a service says that it ends.
fn is_meant_to_end(service: &Node) -> bool {
    let text = |path: &[&str]| path.iter().try_fold(service, |it, key| it.get(key))?.as_text();
    let condition = text(&["deploy", "restart_policy", "condition"]).or_else(|| text(&["restart"]));

    condition.is_some_and(|it| it == "none" || it.starts_with("on-failure"))
        || text(&["deploy", "mode"]).is_some_and(ServiceMode::looks_like_job)
}

/// Returns a patch that replaces a long-form `env_file` item with its path.
fn alone(item: &YamlCursor) -> Option<Patch> {
    let path = item.child("path")?;
    let comments = item.as_written().contains('#');
    // Docker needs each file, and reads it in one format.
    let is_required = item.node().get("required").is_none_or(|it| it.as_bool() == Some(true));
    let is_usual = is_required && item.node().get("format").is_none();

    let fits = is_usual && path.is_single() && !comments && item.key().is_none();
    fits.then(|| Patch::raw(item.node().span(), path.as_written()))
}

/// Describes a value of the type `actual_type` where Docker needs one of the `expected` types.
fn describe_wrong_type(
    span: Span,
    violation: &Violation,
    expected: &[Type],
    actual_type: Type,
    context: &RuleContext,
) -> FindingWording {
    let text = context.text(span);
    // If a typing slip explains the type, such as the missing colon in `replicas 2`, describe that instead.
    if let Some(slip) = slip_behind(violation, context.whole_text(span)) {
        let fix = slip.repair.and_then(|it| correction_fix(&it, Some(span)));
        return words(slip.message, slip.help).at(slip.span).fix(fix);
    }

    let key = match specification::last_key(&violation.path) {
        Some(key) if matches!(violation.path.last(), Some(Segment::Index(_))) => {
            format!("an item of {}", backticked(key))
        }
        Some(key) => backticked(key),
        None => "the stack file".to_owned(),
    };

    let wants_number = expected.iter().copied().all(types::is_number);
    let help = if actual_type == Type::Text && text.contains("${") && wants_number {
        "write the number itself; Docker does not convert a variable here".into()
    } else if actual_type == Type::Text && text.contains('$') && expected == [Type::Bool] {
        "write `true` or `false` itself; Docker does not convert a variable here".into()
    } else if matches!(specification::last_key(&violation.path), Some("target" | "published"))
        && ports::is_range(written(span, context))
    {
        ports::range_help(span, context).into()
    } else {
        help(violation, expected, actual_type, written(span, context))
    };

    let fix = match actual_type {
        Type::Null => context
            .editable_entry_at(span)
            .and_then(|it| type_fixes::empty_key(&it, violation, expected)),
        Type::Mapping => context
            .editable_entry_at(span)
            .and_then(|it| type_fixes::mapping_as_item(&it, violation)),
        _ => types::quoting(span, text, expected, actual_type),
    };
    words(
        format!("{key} must be {}, not {}", types::listed(expected), types::article(actual_type)),
        help,
    )
    .fix(fix)
}

/// Says how to rewrite `text`, which has the type `found`, as one of the `expected` types.
fn help(violation: &Violation, expected: &[Type], found: Type, text: &str) -> Help {
    let wants_text = expected.contains(&Type::Text);
    let wants_number = expected.iter().copied().all(types::is_number);
    let key = specification::last_key(&violation.path);

    match found {
        Type::Mapping if wants_text && key == Some("constraints") => {
            "write the constraint with `==` or `!=`, such as `node.role == manager`".into()
        }
        Type::Mapping if wants_text && matches!(key, Some("labels" | "environment")) => {
            "write an item of this list as `NAME=VALUE`, in quotes if it has a colon and a space"
                .into()
        }
        Type::Number | Type::Integer if wants_text => "put the value in quotes".into(),
        Type::Text if wants_number && text.parse::<f64>().is_ok() => {
            "write the number without quotes".into()
        }
        Type::Text if expected == [Type::Bool] => {
            "write `true` or `false` without quotes; `yes` and `on` are strings".into()
        }
        Type::Null => match key {
            Some(key) => {
                Help::from(format!("write a value after {}", backticked(&format!("{key}:"))))
                    .or("remove the key")
            }
            None => "write a value".into(),
        },
        _ => format!("write {}", types::listed(expected)).into(),
    }
}
