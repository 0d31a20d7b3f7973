//! Messages for errors from the swarm manager and from the Engine's API in front of it.

use swarm_plan_core::source::Span;
use swarm_plan_core::stack::fact::{Other, StackProblemDetails};
use swarm_plan_core::stack::problem::StackProblem;
use swarm_plan_core::stack::refused::{
    NameFault, Refused, TemplateFault, TemplateFaultKind, TemplateMisuse, Templated,
};
use swarm_plan_core::stack::{Object, Stack};
use swarm_plan_core::swarm::unknown::UNKNOWN_PORT_NUMBER;
use swarm_plan_core::value::constraint::{self, Reason};
use swarm_plan_core::value::image;

use crate::behavior::constraints::{RESERVE, is_resource};
use crate::behavior::message_format::backticked;
use crate::deploy_tools::shell_file::unquoted;
use crate::rules::framework::edit::Patch;
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::RuleContext;
use crate::rules::refusals::client::credentials;
use crate::rules::refusals::schema::choice;
use crate::rules::refusals::table;
use crate::rules::refusals::{FindingWording, ProblemReporter, images, words};

/// Words the finding for a spec that Docker's client sends, but that the swarm's manager refuses, such as a port that
/// two services publish. `other` is the second location of such a conflict.
///
/// This runs once for each rule in `table`. `emit` and `emit_with` only report if the given rule is the running one.
#[expect(clippy::too_many_lines, reason = "a table")]
pub(super) fn word(reporter: &mut ProblemReporter, reason: &Refused, other: Option<&Other>) {
    let problem = reporter.problem;
    // Each full name starts with the stack's name, so blame that if it is the invalid part.
    if let Some(stack) = reporter.context.stack().filter(|it| is_from_stack_name(problem, it)) {
        return invalid_stack_name(reporter, stack);
    }

    match reason {
        Refused::ServiceName(NameFault::TooLong) => {
            reporter.emit_with(&table::SERVICE_NAME_TOO_LONG, |_| {
                let name = backticked(problem.service.as_deref().unwrap_or_default());
                words(
                    format!("the service name {name} is too long with the stack name as a prefix"),
                    "use at most 63 characters for both names together",
                )
            });
        }
        Refused::ServiceName(NameFault::Missing | NameFault::Characters) => {
            reporter.emit_with(&table::SERVICE_NAME_INVALID, |_| service_name(problem));
        }
        Refused::ObjectName(object, fault) => {
            reporter.emit_with(&table::OBJECT_NAME_INVALID, |context| {
                // An undeclared network has no key to point at, and its own error covers the name.
                let name = context.text(problem.span);
                let is_undeclared = name.is_empty() && lacks_network(context);
                (!is_undeclared).then(|| object_name(name, *object, *fault))
            });
        }
        Refused::NameTaken { .. } => reporter.emit_with(&table::NAME_CONFLICT, |_| name_taken()),

        Refused::Constraint(reason) => reporter.emit_with(&table::INVALID_CONSTRAINT, |context| {
            invalid_constraint(problem.span, reason, context)
        }),

        Refused::DuplicatePort => reporter
            .emit_with(&table::PORT_DUPLICATE_IN_SERVICE, |context| {
                duplicate_port(problem.span, other, context)
            }),
        Refused::MeshPortWithDnsrr => reporter.emit(
            &table::DNSRR_WITH_INGRESS_PORT,
            "`endpoint_mode: dnsrr` does not work with a port in the routing mesh",
            Help::from("publish the port with `mode: host`").or("remove `endpoint_mode`"),
        ),
        Refused::PortTaken { port, .. } => reporter.emit_with(&table::PORT_CONFLICT, |context| {
            let port = match *port {
                UNKNOWN_PORT_NUMBER => {
                    format!("the port of {}", backticked(unquoted(context.text(problem.span))))
                }
                number => format!("port {number}"),
            };
            words(
                format!("{port} is already published by another service"),
                "publish a different port",
            )
        }),

        Refused::Word(key, word) => {
            reporter.emit_with(&table::INVALID_ENUM, |context| {
                choice(problem.span, word, key.words(), context)
            });
        }
        Refused::Cpus { .. } => reporter.emit(
            &table::RESOURCE_BELOW_MINIMUM,
            "the number of CPUs is smaller than 0.001, the minimum of Swarm",
            "write at least `\"0.001\"`",
        ),
        Refused::Memory { .. } => reporter.emit_with(&table::RESOURCE_BELOW_MINIMUM, |context| {
            // The problem is at the whole mapping, which can start with `cpus`.
            let memory = context.readonly_entry_at(problem.span).and_then(|it| it.child("memory"));
            let words = words(
                "the amount of memory is smaller than 4 MiB, the minimum of Swarm",
                "write a larger amount with its unit, such as `512M`",
            );
            FindingWording { at: memory.map(|it| it.written()), ..words }
        }),
        Refused::Negative(_) => {
            reporter.emit(
                &table::NUMBER_OUT_OF_RANGE,
                "Swarm rejects a negative value",
                "write 0 or a larger number",
            );
        }
        Refused::JobUpdate => reporter.emit_with(&table::JOB_UPDATE_CONFIG, |context| {
            let patch = context.editable_entry_at(problem.span).and_then(|it| it.remove());
            words("a job cannot have `update_config`", "remove `update_config`")
                .fix(Patch::safe(patch, "remove `update_config`"))
        }),
        Refused::FailureRatio => reporter.emit(
            &table::FAILURE_RATIO_RANGE,
            "`max_failure_ratio` must be between 0 and 1",
            "write a fraction, such as `0.2` for 20%",
        ),

        Refused::Image { .. } => reporter.emit_with(&table::IMAGE_REFERENCE_INVALID, |context| {
            images::reference(problem, &image::Reason::Format, context)
        }),
        Refused::MountTaken { target } => {
            reporter.emit_with(&table::DUPLICATE_MOUNT_TARGET, |_| {
                words(
                    format!("2 mounts have the target {}", backticked(target)),
                    "use a different target for each mount",
                )
            });
        }
        Refused::TargetTaken { object, .. } => {
            reporter.emit_with(&table::DUPLICATE_FILE_TARGET, |_| {
                words(
                    format!("2 {}s of the service have the same target", object.word()),
                    "use a different `target` for each of them",
                )
            });
        }
        Refused::Template { fault, of } => {
            reporter.emit_with(&table::INVALID_TEMPLATE, |_| template(fault, of));
        }
        Refused::CredentialSources(_) | Refused::CredentialConfig { .. } => {
            reporter.emit_with(&table::INVALID_CREDENTIAL_SPEC, |_| credentials());
        }

        Refused::Subnet { .. } | Refused::Address { .. } => {
            reporter.emit_with(&table::INVALID_SUBNET, |_| subnet(reason));
        }
        Refused::IngressExists { .. } => reporter.emit(
            &table::INGRESS_NETWORK_ATTACHED,
            "the network `ingress` already exists for the routing mesh",
            "remove `name: ingress`, or choose a different name",
        ),
        Refused::IngressAttached { .. } => reporter.emit(
            &table::INGRESS_NETWORK_ATTACHED,
            "services cannot use `ingress`, the network of the routing mesh",
            "remove the network from the service; published ports use it automatically",
        ),

        // `healthcheck-misread` reports the first. A stack file cannot cause the others.
        Refused::HealthTime(_)
        | Refused::IngressAttachable
        | Refused::Reference(..)
        | Refused::DriverName
        | Refused::Size { .. } => {}
    }
}

/// Reports the name of the stack once, although Swarm refuses each of its services and networks for it.
fn invalid_stack_name(reporter: &mut ProblemReporter, stack: &Stack) {
    let first = stack.problems.iter().find(|it| is_from_stack_name(it, stack));
    if !first.is_some_and(|it| std::ptr::eq(it, reporter.problem)) {
        return;
    }

    reporter.emit_with(&table::SERVICE_NAME_INVALID, |_| {
        let name = backticked(&stack.context.stack_name);
        words(
            format!("Swarm rejects the services and networks of a stack called {name}"),
            "use only letters, digits, `-` and `_` in the name of the stack",
        )
    });
}

/// Whether a name is refused for a character in the name of its stack.
fn is_from_stack_name(problem: &StackProblem, stack: &Stack) -> bool {
    let StackProblemDetails::Refused { reason, .. } = &problem.fact else { return false };
    let is_refused_for_character = matches!(
        reason,
        Refused::ServiceName(NameFault::Characters) | Refused::ObjectName(_, NameFault::Characters)
    );
    let is_invalid = |it: char| !it.is_ascii_alphanumeric() && !"-_".contains(it);
    is_refused_for_character && stack.context.stack_name.contains(is_invalid)
}

fn service_name(problem: &StackProblem) -> FindingWording {
    let service = problem.service.as_deref().unwrap_or_default();
    let fits = |c: char| c.is_ascii_alphanumeric() || c == '-' || c == '_';
    let message = if service.chars().all(fits) && !service.ends_with(['-', '_']) {
        format!(
            "{} is not a valid service name with the stack name as a prefix",
            backticked(service)
        )
    } else {
        format!("{} is not a valid service name", backticked(service))
    };
    words(message, "use letters, digits, `-` and `_`, and end with a letter or digit")
}

/// Whether a service uses a network that the stack does not declare.
fn lacks_network(context: &RuleContext) -> bool {
    let mut problems = context.stack().into_iter().flat_map(|it| &it.problems);
    problems
        .any(|it| matches!(it.fact, StackProblemDetails::Undefined { object: Object::Network, .. }))
}

/// Describes the name of a network, secret or config that the manager refuses.
fn object_name(written: &str, object: Object, fault: NameFault) -> FindingWording {
    let name = backticked(written.trim_matches(['"', '\'']));
    let what = match fault {
        NameFault::TooLong => "is too long with the stack name as a prefix",
        NameFault::Missing | NameFault::Characters => "is not valid",
    };
    let allowed = match object {
        Object::Network => "`-` and `_`, at most 63",
        _ => "`.`, `-` and `_`, at most 64",
    };

    words(
        format!("the {} name {name} {what}", object.word()),
        format!("use letters, digits, {allowed} together with the name of the stack"),
    )
}

fn name_taken() -> FindingWording {
    words(
        "2 names differ only in upper and lower case",
        "choose a different name for one of them; if that one is deployed, it stays in the swarm",
    )
}

fn duplicate_port(span: Span, first: Option<&Other>, context: &RuleContext) -> FindingWording {
    // If the two entries differ, only a person knows which one is meant.
    let is_repeated = first.is_some_and(|it| context.text(it.span) == context.text(span));
    let patch =
        if is_repeated { context.editable_entry_at(span).and_then(|it| it.remove()) } else { None };

    words(
        "the service publishes the same port twice",
        Help::from("remove one of the ports").or("publish a different one"),
    )
    .fix(Patch::safe(patch, "remove the second port"))
}

/// Describes a constraint that Swarm cannot parse, with a fix if its meaning is clear.
fn invalid_constraint(span: Span, reason: &Reason, context: &RuleContext) -> FindingWording {
    let text = unquoted(context.text(span));
    let patch = context
        .editable_entry_at(span)
        .and_then(|site| site.replace(&meant(site.node().as_text()?)?));

    describe_constraint(text, reason).fix(Patch::safe(patch, "correct the constraint"))
}

/// Returns what is wrong with a constraint, and the usual help for that.
fn fault_of_constraint(text: &str, reason: &Reason) -> (&'static str, &'static str) {
    match reason {
        Reason::Operator => ("has no `==` or `!=`", "write `KEY == VALUE` or `KEY != VALUE`"),
        Reason::Value { .. } if has_quoted_value(text) => {
            ("has a value that Swarm does not accept", "remove the quotes around the value")
        }
        Reason::Value { .. } => (
            "has a value that Swarm does not accept",
            "use letters, digits, `-`, `_`, `.`, `:` and `/`",
        ),
        Reason::Key { .. } => {
            ("has a key that Swarm does not accept", "use a key such as `node.labels.zone`")
        }
    }
}

/// Describes a placement constraint that Swarm can't parse. The help depends on what its author seems to want.
fn describe_constraint(text: &str, reason: &Reason) -> FindingWording {
    let has = |words: [&str; 3]| words.iter().any(|it| text.to_lowercase().contains(it));
    if has(["|", " or ", " in "]) {
        return words(
            "a constraint cannot offer a choice with \"or\"",
            "give these nodes the same label, and write a constraint such as `node.labels.NAME == true`",
        );
    }

    let (what, usual_help) = fault_of_constraint(text, reason);
    // A constraint such as `memory > 4G` asks for a resource, which needs a reservation instead.
    let help = if is_resource(text) {
        RESERVE.to_owned()
    } else if has(["&&", " and ", ", node."]) {
        "write each condition as a separate item".to_owned()
    } else if matches!(reason, Reason::Operator)
        && let Some(meant) = meant(text)
    {
        // For example, `node.role = manager` only lacks a second `=`.
        format!("write {}", backticked(&meant))
    } else {
        usual_help.to_owned()
    };

    words(format!("constraint {} {what}", backticked(text)), help)
}

/// Returns whether the value of a constraint is in quotes, which may be escaped for YAML.
fn has_quoted_value(constraint: &str) -> bool {
    let value = constraint.split_once('=').map_or("", |(_, rest)| rest);
    let value = value.trim_start_matches(['=', ' ', '\\']).trim_end();
    unquoted(value) != value
}

/// Returns the constraint with `=` corrected to `==` and without quotes around its value, if that
/// makes it valid.
fn meant(text: &str) -> Option<String> {
    let at = text.find('=')?;
    let key = text.get(..at)?;
    let rest = text.get(at + 1..)?;
    let (key, operator) = match key.strip_suffix('!') {
        Some(key) => (key, "!="),
        None => (key, "=="),
    };

    let value = rest.trim_prefix('=').trim();
    let value = unquoted(value);
    let meant = format!("{} {operator} {}", key.trim(), value.trim());
    (!text.contains('$') && constraint::read(&meant).is_ok()).then_some(meant)
}

/// Describes an invalid template without quoting the manager's error, which repeats the value and
/// may reveal a secret.
///
/// Swarm reads `{{ }}` in values such as `hostname` and `environment` as a Go template, as in `{{.Task.Slot}}`. `of`
/// says which setting has it.
fn template(fault: &TemplateFault, of: &Templated) -> FindingWording {
    if let Some(misuse) = fault.misuse() {
        let (what, help) = match misuse {
            TemplateMisuse::Comparison => (
                "compares values of different types",
                "all fields are strings, so add quotes, as in `eq .Task.Slot \"1\"`",
            ),
            TemplateMisuse::Index => (
                "cuts a text that is too short in its sample task",
                "shorten the text with `printf`, as in `printf \"%.8s\" .Task.ID`",
            ),
            TemplateMisuse::Range => {
                ("iterates over a single value", "use `range` only with `.Service.Labels`")
            }
            TemplateMisuse::UndefinedTemplate => ("calls an undefined template", PLACEHOLDERS),
        };
        return words(format!("Swarm rejects a template placeholder that {what}"), help);
    }

    let (message, help) = match &fault.kind {
        TemplateFaultKind::NoValue { expression } => (
            format!("Swarm does not know the template placeholder {}", backticked(expression)),
            PLACEHOLDERS,
        ),
        TemplateFaultKind::Syntax => (UNREADABLE.to_owned(), PLACEHOLDERS),
        // Placeholders without a dot, such as `{{ password }}`, belong to other template tools.
        TemplateFaultKind::UnknownFunction => (UNREADABLE.to_owned(), RENDER),
    };

    // In an environment variable, the braces may be meant for the application. Unless they name a field of Swarm,
    // advise escaping them.
    let Templated::Env(entry) = of else { return words(message, help) };
    let names_swarm_field = [".Node.", ".Service.", ".Task."].iter().any(|it| entry.contains(it));
    match fault.kind {
        TemplateFaultKind::UnknownFunction => words(message, Help::from(ESCAPE).or(RENDER)),
        _ if names_swarm_field => words(message, help),
        _ => words(message, ESCAPE),
    }
}

const ESCAPE: &str = r#"if the application has to get this text, write each `{{` as `{{"{{"}}`, in a value with single quotes"#;
const RENDER: &str =
    "if Ansible or another tool has to replace it, run that tool before the deploy";
const UNREADABLE: &str = "Swarm cannot read a template placeholder";
const PLACEHOLDERS: &str =
    "use a placeholder such as `{{.Service.Name}}`, `{{.Node.Hostname}}` or `{{.Task.Slot}}`";

/// Describes an invalid subnet in a network's `ipam`, or an IP range or a gateway that is invalid or outside it.
fn subnet(reason: &Refused) -> FindingWording {
    let message = match reason {
        // The address has host bits, as in `10.1.0.5/24`, and `block` is the subnet without them.
        Refused::Subnet { subnet, block: Some(block) } => {
            format!("the subnet {} must start with {}", backticked(subnet), backticked(block))
        }
        Refused::Subnet { subnet, .. } if !subnet.is_empty() => {
            format!("{} is not a valid subnet", backticked(subnet))
        }
        Refused::Address { subnet, what, address, is_outside: true } => {
            format!(
                "the {what} {} is not in the subnet {}",
                backticked(address),
                backticked(subnet)
            )
        }
        Refused::Address { what, address, .. } => {
            format!("{} is not a valid {what}", backticked(address))
        }
        _ => "the subnet is not valid".to_owned(),
    };

    words(message, "write the first address and the prefix length, such as `10.1.0.0/24`")
}
