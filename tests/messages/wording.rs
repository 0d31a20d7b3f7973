//! Tests that exactly one rule reports each kind of loading problem, and that messages are short
//! and plain.

use std::collections::BTreeSet;

use swarm_plan::diagnostic::Finding;
use swarm_plan::testing::findings_of_problem;
use swarm_plan_core::source::Unreadable;
use swarm_plan_core::source::{Sources, Span, ValueLocation};
use swarm_plan_core::stack::check::{Segment, Violation, ViolationKind};
use swarm_plan_core::stack::fact::Other;
use swarm_plan_core::stack::fault::{CredentialFault, Misread, MountFault, Undecodable};
use swarm_plan_core::stack::keys::{NEWEST, Names, ROOT, SERVICE, Type};
use swarm_plan_core::stack::refused::{
    Amount, Choice, HealthTime, NameFault, Refused, TemplateFault, Templated,
};
use swarm_plan_core::stack::{Object, RefusingStep, StackProblem, StackProblemDetails};
use swarm_plan_core::swarm::spec::ServiceSpec;
use swarm_plan_core::swarm::validate;
use swarm_plan_core::value::release::Release;
use swarm_plan_core::value::{
    cast, constraint, cpus, duration, env_file, image, mount, restart, shlex, size,
};

use crate::rules::checked_cases;

/// Words for which there is a plainer one.
const FORBIDDEN: &[&str] = &[
    "anew",
    "at once",
    "beside",
    "folder",
    "folders",
    "for ever",
    "in place of",
    "is no",
    "may",
    "misspelt",
    "nobody",
    "perhaps",
    "whoever",
    "without a word",
];

/// Returns one problem of each kind and variant that rules distinguish. Add new kinds to `number`
/// too.
#[expect(clippy::too_many_lines, reason = "a table")]
fn facts() -> Vec<StackProblemDetails> {
    let text = || "x".to_owned();
    let mut facts = vec![
        StackProblemDetails::Syntax {
            message: "x".into(),
            repeats_value: false,
            help: None,
            related: None,
            docker: "x".into(),
            repair: None,
        },
        StackProblemDetails::SecondDocument,
        StackProblemDetails::DuplicateKey { key: text(), first: Span::default(), answer: None },
        StackProblemDetails::DuplicateKey {
            key: "<<".to_owned(),
            first: Span::default(),
            answer: None,
        },
        StackProblemDetails::KeyNotText { is_top: false },
        StackProblemDetails::NotFinite { number: "NaN" },
        StackProblemDetails::NotMapping { found: "a list" },
        StackProblemDetails::UnsupportedVersion { found: text() },
        StackProblemDetails::VersionMismatch { first: text(), found: text() },
        StackProblemDetails::ForbiddenKey { key: "mem_limit".to_owned(), advice: "x" },
        StackProblemDetails::Interpolation { expression: text(), text: "x".into() },
        StackProblemDetails::RequiredVariable { name: text(), message: text() },
        StackProblemDetails::Cast {
            wanted: "integer",
            empty: true,
            variable: text(),
            reason: cast::Reason::Boolean { text: text() },
        },
        StackProblemDetails::Cast {
            wanted: "integer",
            empty: false,
            variable: text(),
            reason: cast::Reason::Boolean { text: text() },
        },
        StackProblemDetails::OutOfRange { number: "-1".to_owned(), bits: 32 },
        StackProblemDetails::OutOfRange { number: "1".to_owned(), bits: 64 },
        StackProblemDetails::Wrapped { number: text(), becomes: text() },
        StackProblemDetails::Undecodable { found: text(), fault: Undecodable::Mapping },
        StackProblemDetails::EnvFileMissing {
            path: text(),
            reason: Unreadable::Missing,
            is_ignored: false,
        },
        StackProblemDetails::EnvFileLine {
            path: text(),
            line: 1,
            reason: env_file::Reason::TooLong,
        },
        StackProblemDetails::DriverAndFile,
        StackProblemDetails::UnsupportedKey { key: text() },
        StackProblemDetails::UnsupportedKey { key: "restart".to_owned() },
        StackProblemDetails::DeprecatedKey { key: text(), advice: "x" },
        StackProblemDetails::IgnoredKey { key: text() },
        StackProblemDetails::HomeUnset,
        StackProblemDetails::PortAddressIgnored { address: text(), warnings: Vec::new() },
        StackProblemDetails::IgnoredOption { option: text() },
        StackProblemDetails::BindWithoutSource,
        StackProblemDetails::ImageMissing,
        StackProblemDetails::ImageInvalid { reason: image::Reason::Format },
        StackProblemDetails::UnknownMode { mode: text() },
        StackProblemDetails::ReplicasWithoutReplicated { mode: text() },
        StackProblemDetails::TestAndDisable,
        StackProblemDetails::MountMismatch { reason: MountFault::Type },
        StackProblemDetails::CredentialSpec {
            reason: CredentialFault::NoConfig { config: text() },
        },
        StackProblemDetails::InvalidStackName { name: text() },
    ];
    for reason in [
        Misread::Duration(duration::Reason::Invalid { text: text() }),
        Misread::Size(size::Reason::Invalid { text: text() }),
        Misread::Cpus(cpus::Reason::TooPrecise),
        Misread::Mount(mount::Reason::Empty),
        Misread::Command(shlex::Reason::UnclosedQuote),
        Misread::Restart(restart::Reason::Count),
    ] {
        facts.push(StackProblemDetails::Value { text: text(), reason });
    }
    for object in [Object::Network, Object::Volume, Object::Secret, Object::Config] {
        let (name, known) = (text(), Vec::new());
        facts.push(StackProblemDetails::ExternalConflict { object, key: "driver" });
        facts.push(StackProblemDetails::ExternalNameDeprecated { object });
        facts.push(StackProblemDetails::Undefined { object, name, known });
    }
    for object in [Object::Secret, Object::Config] {
        facts.push(StackProblemDetails::FileUnreadable {
            object,
            path: text(),
            reason: Unreadable::Missing,
            is_ignored: false,
        });
        facts.push(StackProblemDetails::DuplicateTarget { object, name: text(), of: text() });
        for size in [0, 1_024_000] {
            facts.push(StackProblemDetails::FileSize { object, size });
        }
    }
    for object in [Object::Network, Object::Secret, Object::Config] {
        let (name, known) = (text(), Vec::new());
        facts.push(StackProblemDetails::ExternalMissing { object, name, known, scope: None });
    }
    let (object, scope) = (Object::Network, Some("local".to_owned()));
    facts.push(StackProblemDetails::ExternalMissing {
        object,
        name: text(),
        known: Vec::new(),
        scope,
    });
    facts.extend(violations().map(|it| StackProblemDetails::Shape(Box::new(it))));
    facts.extend(refusals());
    facts
}

fn violations() -> impl Iterator<Item = Violation> {
    let key = |it: &str| Segment::Key(it.to_owned());
    let service = move || vec![key("services"), key("web")];
    let unknown = |name: &str, needs| ViolationKind::UnknownKey {
        key: name.to_owned(),
        record: &SERVICE,
        needs,
    };
    let wrong = |found| ViolationKind::WrongType { expected: vec![Type::Text], found };
    let under = move |name: &str| service().into_iter().chain([key(name)]).collect::<Vec<_>>();
    let name = ViolationKind::InvalidName { key: "x".to_owned(), names: Names::Object };
    let first = Span::default();
    let found = [
        (Vec::new(), ViolationKind::UnknownKey { key: "x".to_owned(), record: &ROOT, needs: None }),
        (service(), unknown("imgae", None)),
        (service(), unknown("profiles", None)),
        (service(), unknown("init", Some(NEWEST))),
        (service(), name),
        (under("hostname"), wrong(Type::Integer)),
        (under("hostname"), wrong(Type::Bool)),
        (under("hostname"), wrong(Type::Null)),
        (under("stop_grace_period"), wrong(Type::Integer)),
        (under("depends_on"), wrong(Type::Mapping)),
        (under("env_file"), wrong(Type::Mapping)),
        (service(), ViolationKind::MissingKey { key: "type" }),
        (under("dns"), ViolationKind::DuplicateItem { first }),
        (under("stop_grace_period"), ViolationKind::InvalidDuration),
        (under("ports"), ViolationKind::InvalidPort),
        (under("order"), ViolationKind::NotInEnum { allowed: &["a", "b"] }),
        (under("size"), ViolationKind::BelowMinimum),
    ];
    found.into_iter().map(|(path, kind)| Violation {
        span: Span::default(),
        place: ValueLocation::default(),
        path,
        kind,
        docker: "x".to_owned(),
        depth: 1,
        is_type: false,
    })
}

/// Returns the problems that the Docker CLI accepts but the manager refuses.
fn refusals() -> impl Iterator<Item = StackProblemDetails> {
    let text = || "x".to_owned();
    let fault = template_fault();
    let mut reasons = vec![
        Refused::NameTaken { object: None, name: text() },
        Refused::Constraint(constraint::Reason::Operator),
        Refused::DuplicatePort,
        Refused::MeshPortWithDnsrr,
        Refused::PortTaken { port: 80, by: text(), is_mesh: true },
        Refused::Word(Choice::MountType, text()),
        Refused::Cpus { nano_cpus: 1 },
        Refused::Memory { bytes: 1 },
        Refused::Negative(Amount::UpdateDelay),
        Refused::JobUpdate,
        Refused::FailureRatio,
        Refused::HealthTime(HealthTime::Timeout),
        Refused::Image { image: text() },
        Refused::MountTaken { target: text() },
        Refused::Template { of: Templated::Hostname, fault },
        Refused::CredentialSources(vec!["a", "b"]),
        Refused::CredentialConfig { config: text() },
        Refused::Subnet { subnet: text(), block: None },
        Refused::Subnet { subnet: text(), block: Some(text()) },
        Refused::Address { subnet: text(), what: "range", address: text(), is_outside: true },
        Refused::IngressExists { name: text() },
        Refused::IngressAttached { name: text() },
    ];
    for fault in [NameFault::Missing, NameFault::Characters, NameFault::TooLong] {
        reasons.push(Refused::ServiceName(fault));
        reasons.push(Refused::ObjectName(Object::Network, fault));
        reasons.push(Refused::ObjectName(Object::Secret, fault));
    }
    for object in [Object::Secret, Object::Config] {
        let names = [text(), text()];
        reasons.push(Refused::TargetTaken { object, names, target: text() });
    }
    let other = || Some(Other { span: Span::default(), service: Some("x".to_owned()) });
    reasons.into_iter().map(move |reason| StackProblemDetails::Refused { reason, other: other() })
}

/// Returns the manager's error for an unknown template placeholder.
fn template_fault() -> TemplateFault {
    let mut spec = ServiceSpec::default();
    "{{.Foo}}".clone_into(&mut spec.task_template.container_spec.hostname);
    let reasons = validate::service(&spec).into_iter().map(|it| it.reason);
    let mut faults = reasons.filter_map(|it| match it {
        Refused::Template { fault, .. } => Some(fault),
        _ => None,
    });
    faults.next().expect("the placeholder is refused")
}

/// Numbers the kinds of problems. The match is exhaustive, so a new kind fails to compile until it
/// is added.
fn number(fact: &StackProblemDetails) -> usize {
    match fact {
        StackProblemDetails::Syntax { .. } => 0,
        StackProblemDetails::SecondDocument => 1,
        StackProblemDetails::DuplicateKey { .. } => 2,
        StackProblemDetails::KeyNotText { .. } => 3,
        StackProblemDetails::NotFinite { .. } => 4,
        StackProblemDetails::NotMapping { .. } => 5,
        StackProblemDetails::UnsupportedVersion { .. } => 6,
        StackProblemDetails::VersionMismatch { .. } => 7,
        StackProblemDetails::ForbiddenKey { .. } => 8,
        StackProblemDetails::Shape(_) => 9,
        StackProblemDetails::Interpolation { .. } => 10,
        StackProblemDetails::RequiredVariable { .. } => 11,
        StackProblemDetails::Cast { .. } => 12,
        StackProblemDetails::Value { .. } => 13,
        StackProblemDetails::OutOfRange { .. } => 14,
        StackProblemDetails::Wrapped { .. } => 15,
        StackProblemDetails::Undecodable { .. } => 16,
        StackProblemDetails::EnvFileMissing { .. } => 17,
        StackProblemDetails::EnvFileLine { .. } => 18,
        StackProblemDetails::ExternalConflict { .. } => 19,
        StackProblemDetails::DriverAndFile => 20,
        StackProblemDetails::ExternalNameDeprecated { .. } => 21,
        StackProblemDetails::UnsupportedKey { .. } => 22,
        StackProblemDetails::DeprecatedKey { .. } => 23,
        StackProblemDetails::IgnoredKey { .. } => 24,
        StackProblemDetails::HomeUnset => 25,
        StackProblemDetails::PortAddressIgnored { .. } => 26,
        StackProblemDetails::IgnoredOption { .. } => 27,
        StackProblemDetails::BindWithoutSource => 28,
        StackProblemDetails::ImageMissing => 29,
        StackProblemDetails::ImageInvalid { .. } => 30,
        StackProblemDetails::Undefined { .. } => 31,
        StackProblemDetails::FileUnreadable { .. } => 32,
        StackProblemDetails::FileSize { .. } => 33,
        StackProblemDetails::UnknownMode { .. } => 34,
        StackProblemDetails::ReplicasWithoutReplicated { .. } => 35,
        StackProblemDetails::TestAndDisable => 36,
        StackProblemDetails::MountMismatch { .. } => 37,
        StackProblemDetails::DuplicateTarget { .. } => 38,
        StackProblemDetails::CredentialSpec { .. } => 39,
        StackProblemDetails::Refused { .. } => 40,
        StackProblemDetails::ExternalMissing { .. } => 41,
        StackProblemDetails::InvalidStackName { .. } => 42,
    }
}

#[test]
fn every_kind_of_problem_is_reported_by_exactly_one_rule() {
    let mut seen = [false; 43];
    for fact in facts() {
        seen[number(&fact)] = true;
        let mut sources = Sources::default();
        sources.add("stack.yml", "a: 1\n");
        let problem = StackProblem::at(fact, Span::default())
            .refused(Release::default(), RefusingStep::Manager);
        let words = findings_of_problem(&problem, &sources);
        // A wrapped number is recorded, but never reported.
        let expected = usize::from(!matches!(problem.fact, StackProblemDetails::Wrapped { .. }));
        assert_eq!(words.len(), expected, "{:?} is worded {:?}", problem.fact, words);
        for finding in words {
            assert!(
                finding.help_text().is_some(),
                "{}: say what to do: {}",
                finding.rule,
                finding.message
            );
        }
    }
    assert!(seen.iter().all(|it| *it), "add to `facts` the missing: {seen:?}");
}

/// The maximum number of characters that a name contributes to the length of a message.
const LONGEST_NAME: usize = 10;

/// Replaces code spans with `x`, because their content cannot be reworded.
fn prose(text: &str) -> String {
    text.replace("``", "").split('`').step_by(2).collect::<Vec<_>>().join("x")
}

/// Returns the forbidden words in `text`.
fn forbidden(text: &str) -> Vec<&'static str> {
    let is_end = |c: char| !c.is_alphanumeric() && c != '-';
    let prose = prose(text).to_lowercase();
    let words: Vec<_> = prose.split(is_end).filter(|it| !it.is_empty()).collect();
    let line = format!(" {} ", words.join(" "))
        .replace(" there is no ", " ")
        .replace(" is no longer ", " ");
    FORBIDDEN.iter().copied().filter(|it| line.contains(&format!(" {it} "))).collect()
}

/// Returns the style violations in a finding's message, help and notes.
fn faults(finding: &Finding) -> Vec<String> {
    let mut faults = Vec::new();
    let message = &finding.message;
    // Long names count only up to `LONGEST_NAME`.
    let parts = message.split('`').enumerate();
    let length = |(at, part): (usize, &str)| {
        let length = part.chars().count();
        if at % 2 == 1 { length.min(LONGEST_NAME) } else { length }
    };
    let length = parts.map(length).sum::<usize>() + message.matches('`').count();
    if length >= 100 {
        faults.push(format!("has {length} characters"));
    }
    if message.ends_with('.') || message.contains('\n') {
        faults.push("is no clause in one line without a period".to_owned());
    }
    let help = &finding.help_text().unwrap_or_default();
    if help.is_empty() {
        faults.push("has no help".to_owned());
    }
    // Docker's errors are quoted verbatim, so the style does not apply.
    let notes = finding.note_texts();
    let notes = notes.iter().filter(|it| !it.contains("'s error: "));
    // A note with a colon ends in a quotation or a list, and needs no period.
    for note in notes.clone().filter(|it| !it.ends_with('.') && !it.contains(": ")) {
        faults.push(format!("{note:?} is no full sentence"));
    }
    let texts = notes.map(String::as_str).chain([message.as_ref(), help.as_str()]);
    faults.extend(texts.flat_map(forbidden).map(|word| format!("says {word:?}")));
    faults
}

#[test]
fn findings_are_worded_plainly() {
    let mut findings = Vec::new();
    for fact in facts() {
        let mut sources = Sources::default();
        sources.add("stack.yml", "a: 1\n");
        let problem = StackProblem::at(fact, Span::default())
            .refused(Release::default(), RefusingStep::Manager);
        findings.extend(findings_of_problem(&problem, &sources));
    }
    findings.extend(checked_cases().flat_map(|(_, found)| found).cloned());
    let mut wrong = BTreeSet::new();
    for finding in findings {
        let help = &finding.help_text().unwrap_or_default();
        let printed = format!("{}: {}\n  help: {help}", finding.rule, finding.message);
        wrong.extend(faults(&finding).into_iter().map(|fault| format!("{printed}\n  {fault}\n")));
    }
    assert!(wrong.is_empty(), "{}", Vec::from_iter(wrong).join("\n"));
}
