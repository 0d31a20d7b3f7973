//! Tests that programs written against the first release still compile. Deprecated items must keep
//! their names and types.

use crate::support::Case;
use std::collections::BTreeSet;
use std::path::Path;
use std::rc::Rc;
use swarm_plan::analysis::Analysis;
use swarm_plan::cluster;
use swarm_plan::diagnostic::{Diagnostic, Effect, Fix, Label, Safety};
use swarm_plan::edit::Patch;
use swarm_plan::fix::Applied;
use swarm_plan::found::{Found, Untold};
use swarm_plan::hidden::Hidden;
use swarm_plan::output::{Checked, Format, Report, fingerprints};
use swarm_plan::plan::{self, diff};
use swarm_plan::rollout::{DeadEnd, Left, Status, Stuck, What};
use swarm_plan::rule::{Check, Options, Rule};
use swarm_plan::scheduler::{Fate, Pass, Scheduled};
use swarm_plan::source::{Place, Span};
use swarm_plan::stack::check::json_problems;
use swarm_plan::stack::problem::{Grammar, Refused};
use swarm_plan::stack::{Fact, Kind, Problem, Verdict};
use swarm_plan::swarm::newer::Newer;
use swarm_plan::swarm::validate;
use swarm_plan::value::cast::Cast;
use swarm_plan::value::restart::{self, Restart};
use swarm_plan::value::{
    Refusal, constraint, cpus, digest, duration, env_file, image, mount, number, port, shlex, size,
};
use swarm_plan::yaml;
use termcolor::NoColor;

/// Each closure accesses fields as a user of the library might. The test is that it compiles.
#[test]
fn message_fields_are_strings() {
    let _ = |finding: Diagnostic| -> (String, Option<String>, Vec<String>) {
        (finding.message, finding.help, finding.notes)
    };
    let _ = |it: Label| -> (Span, String) { (it.span, it.text) };
    let _ = |it: Fix| -> String { it.title };
    let _ = |it: Applied| -> String { it.title };
    let _ = |it: cluster::Problem| -> String { it.message };
    let _ = |it: Verdict| -> String { it.text };
    let _ = |it: yaml::Document| -> Option<String> { it.duplicates_answer };
    let _ = |error: yaml::Error| -> (String, String, Option<String>, Option<(Span, String)>) {
        (error.message, error.docker, error.help, error.related)
    };
}

#[test]
fn swarm_status_messages_are_strings() {
    let _ = |it: plan::Crash| -> String { it.message };
    let _ = |it: plan::Waits| -> String { it.message };
    let _ = |it: plan::Pending| -> Vec<(String, usize)> { it.messages };
    let _ = |it: plan::Service| -> Option<String> { it.message };
    let _ = |it: diff::Change| -> Option<String> { it.message };
    let _ = |outcome: plan::Outcome| -> Option<String> {
        if let plan::Outcome::Pending(message, _) = outcome { Some(message) } else { None }
    };
    let _ = |it: Scheduled| -> Option<String> { it.message };
    let _ = |it: Pass| -> String { it.message };
    let _ =
        |it: Fate| -> Option<Box<str>> { if let Fate::Pending(text) = it { text } else { None } };
    let _ = |it: Status| -> String { it.message };
    let _ =
        |it: (DeadEnd, Left, Stuck)| -> [Rc<str>; 3] { [it.0.message, it.1.message, it.2.message] };
    let _ = |it: What| -> Option<Rc<str>> {
        if let What::Waits(text) = it { Some(text) } else { None }
    };
}

#[test]
fn problem_new_accepts_the_arguments_of_both_releases() {
    let place = Place::at(Span::default());
    for problem in
        [Problem::new(Kind::ImageMissing, place), Problem::new(Fact::ImageMissing, place)]
    {
        assert!(matches!((problem.kind, problem.fact), (Kind::ImageMissing, Fact::ImageMissing)));
    }
    let problem = Problem::at(Kind::ImageInvalid { reason: "too long".to_owned() }, place.span);
    assert!(matches!(problem.kind, Kind::ImageInvalid { reason } if reason == "too long"));
    assert!(matches!(problem.fact, Fact::Syntax { message, .. } if message == "too long"));
}

/// The methods accept any `impl Into<String>`.
#[test]
fn diagnostic_methods_accept_any_into_string() {
    fn annotate(finding: &mut Diagnostic, text: impl Into<String> + Clone) -> Option<Fix> {
        let span = finding.span;
        finding.help(text.clone()).note(text.clone()).related(span, text.clone());
        Patch::safe(Some(Patch::default()), text)
    }
    let findings = Case::of("services: { web: { image: nginx } }").check();
    let mut finding = findings.analysis.diagnostics[0].clone();
    let fix = annotate(&mut finding, 'x').unwrap();
    assert_eq!((finding.help.as_deref(), fix.title.as_str()), (Some("x"), "x"));
}

/// Users of the library can match on a problem's kind and read Docker's error message.
#[test]
fn problems_expose_their_kind_and_dockers_message() {
    let describe = |problem: Problem| -> [String; 2] {
        let kind = match problem.kind {
            Kind::Value { grammar: Grammar::Command, text, reason } => format!("{text}: {reason}"),
            Kind::Refused { subject: Refused::PortConflict, reason: _, other } => other.unwrap().1,
            Kind::UnsupportedKey { key } => key,
            kind => format!("{kind:?}"),
        };
        [kind, problem.refusal.map(|it| it.group + ": " + &it.text).unwrap_or_default()]
    };
    let stack = "services:
  a: { image: nginx, ports: [\"80:80\"], restart: always }
  b: { image: nginx, ports: [\"80:80\"], command: \"echo 'a\" }";
    let found = Case::of(stack).check().analysis.stack.problems;
    let found: Vec<_> = found.into_iter().map(describe).collect();
    let port_taken = ": Error response from daemon: rpc error: code = InvalidArgument desc = port '80' is \
                      already in use by service 'shop_a' (<service-id>) as an ingress port";
    let unclosed = "EOF found when expecting closing quote";
    assert_eq!(
        found,
        [
            [format!("echo 'a: {unclosed}"), format!("decode b: 'Command' {unclosed}")],
            ["restart".to_owned(), String::new()],
            ["`a` has it already".to_owned(), port_taken.to_owned()],
        ]
    );
}

/// Users of the library can match on `Note` exhaustively.
#[test]
fn diff_notes_can_be_matched_exhaustively() {
    let _ = |it: diff::Change| -> Vec<diff::Note> { it.notes };
    let _ = |note: diff::Note| -> String {
        match note {
            diff::Note::RunsAgain | diff::Note::TakenOver => "taken over".to_owned(),
            diff::Note::WasPaused | diff::Note::Unseen => "not known".to_owned(),
            diff::Note::RollbackLost { image } => image,
            diff::Note::RenamedFrom { old, runs_on: _ } => old,
            diff::Note::PortFreed { port, by } => port + &by,
            diff::Note::PassedOver { field, docker } => format!("{field} {docker}"),
            diff::Note::UsedBy { services } => services.join(" "),
        }
    };
}

#[test]
fn a_report_can_be_built_from_struct_literals() {
    let mut findings = Case::of("services: { web: { image: nginx } }").check();
    findings.analysis.diagnostics[0].fix = Some(Fix {
        title: "name a version".to_owned(),
        safety: Safety::Unsafe,
        edits: Vec::new(),
        changes: Vec::new(),
        effect: Effect::Changed,
        services: BTreeSet::default(),
    });
    let (sources, analysis, hidden) = (&findings.sources, findings.analysis, Hidden::default());
    let stacks = [Checked {
        sources,
        diagnostics: &analysis.diagnostics,
        silenced: &analysis.silenced,
        unshown: &[],
        accepted: 0,
        hidden: &hidden,
    }];
    let report = Report { stacks: &stacks, folder: Path::new(""), width: 100, whole: true };
    let mut out = NoColor::new(Vec::new());
    Format::Short.write(report, &mut out).unwrap();
    let lines = String::from_utf8(out.into_inner()).unwrap().lines().count();
    assert_eq!((lines, fingerprints(report)[0].diagnostics.len()), (1, 1));
}

#[test]
fn unlisted_findings_keep_their_deprecated_names() {
    let mut found = Found::default();
    found.told.clear();
    let _ = |it: Found| -> (Vec<Diagnostic>, Vec<Untold>) { (it.told, it.untold) };
    let _ = |it: Analysis| -> Vec<Untold> { it.untold };
}

/// Every value parser returns Docker's error message as a string.
#[test]
fn parse_errors_are_strings() {
    fn error_message<T>(read: fn(&str) -> Result<T, Refusal>, text: &str) -> String {
        read(text).err().map(|it| it.message).unwrap_or_default()
    }
    let messages = [
        error_message(constraint::parse, "a"),
        error_message(cpus::parse, "a"),
        error_message(digest::check, "a"),
        error_message(duration::parse, "a"),
        error_message(image::parse, "A"),
        error_message(mount::parse, ""),
        error_message(port::parse, "a"),
        error_message(restart::parse, "a"),
        error_message(shlex::split, "'"),
        error_message(size::parse, "a"),
        number::atoi("a").unwrap_err(),
        number::parse_float("a").unwrap_err(),
        Cast::Integer.apply("a").unwrap_err(),
    ];
    assert!(messages.iter().all(|it| !it.is_empty()), "{messages:?}");
    assert_eq!(restart::parse("always:3"), Ok(Restart::Any));
    assert_eq!(restart::parse("on-failure:3"), Ok(Restart::OnFailure { max_attempts: 3 }));
    assert!(Cast::message("a", &messages[12]).ends_with(&messages[12]));
    let _ = |it: env_file::BadLine| -> Refusal { it.refusal };
    let _ = |it: validate::Refusal| -> (validate::By, String) { (it.by, it.message) };
    let _ = |it: &Newer| -> &'static str { it.docker };
    let _: fn(&yaml::Node) -> Vec<(Span, String)> = json_problems;
}

#[test]
fn a_program_can_run_its_own_rule() {
    static RULE: Rule = Rule {
        id: "own-rule",
        check: Check::Service(|service, _, found| {
            found.report(service.name.span(), "own message").help = Some("own help".into());
        }),
        ..Rule::USUAL
    };
    let checked = Case::of("services: { web: { image: nginx } }").check();

    let mut found = Found::default();
    RULE.run(&checked.analysis.stack, &checked.sources, &Options::default(), &mut found);

    let [finding] = found.listed() else { panic!("{found:?}") };
    assert_eq!((finding.rule, finding.message.as_str()), ("own-rule", "own message"));
    assert_eq!(finding.help.as_deref(), Some("own help"));
}

#[test]
fn a_built_in_rule_finds_the_same_when_a_program_runs_it() {
    let checked = Case::of("services: { web: { image: 'nginx:latest' } }").all_rules().check();
    let rule = swarm_plan::rules::find("image-latest-tag").unwrap().rule;

    let mut found = Found::default();
    rule.run(&checked.analysis.stack, &checked.sources, &Options::default(), &mut found);

    let [finding] = found.listed() else { panic!("{found:?}") };
    let expected = checked.analysis.diagnostics.iter().find(|it| it.rule == rule.id).unwrap();
    assert_eq!((&finding.message, &finding.help), (&expected.message, &expected.help));
    assert_eq!((finding.span, finding.severity), (expected.span, expected.severity));
}
