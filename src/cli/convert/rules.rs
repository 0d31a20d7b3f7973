//! Runs the rules of `check` on the result of a conversion.

use swarm_plan_core::source::{Sources, Span};
use swarm_plan_core::stack::Stack;
use swarm_plan_core::swarm::convert::Existing;
use swarm_plan_lint::analysis::settings::Levels;
use swarm_plan_lint::analysis::{self, Request};
use swarm_plan_lint::behavior::traefik::{TraefikLabels, is_traefik, traefik_routing_table};
use swarm_plan_lint::deploy_tools::convert::{DraftFinding, DraftFindingKind, DraftStackFile};
use swarm_plan_lint::rules;
use swarm_plan_lint::rules::framework::diagnostic::Severity;
use swarm_plan_lint::rules::framework::finding::Finding;
use swarm_plan_lint::rules::framework::rule::Group;

/// The rule about a command that Compose runs once.
const REPEATED_JOB: &str = "one-shot-repeated";

/// The rule about a Traefik that reads the labels of containers.
const CONTAINER_ROUTES: &str = "traefik-without-swarm-mode";

/// The rules whose warnings, too, are assumed to be about something that works only under Compose.
const DIFFERENCES: [&str; 2] = ["healthcheck-misread", "service-labels-wrong-level"];

/// The error for what Compose, too, replaces with an empty text.
const UNSET_VARIABLE: &str = "unset-variable";

/// Runs the default rules of `check` on a stack file that `convert` has drafted, and returns the errors and warnings.
///
/// The converter uses them to tell the user what still needs attention. Each gets a `kind`, which says whether the move
/// from Compose to Swarm causes it. `range` is `None` for a finding in another file, such as an env file.
pub(super) fn check(draft: &DraftStackFile) -> Vec<DraftFinding> {
    let mut sources = Sources::default();
    let file = sources.add("stack.yml", draft.text);
    let request = Request {
        files: &[file],
        working_dir: draft.directory,
        environment: draft.environment,
        disk: draft.disk,
        levels: &Levels::default(),
        stack_name: draft.name,
        existing: &Existing::default(),
        cluster: None,
        inventory: &[],
    };
    let analysis = analysis::analyze(&mut sources, &request);

    // These are the places at which Docker would refuse the draft.
    let refused_spans = analysis.stack.problems.iter().filter(|it| it.refusal.is_some());
    let refused_spans: Vec<_> = refused_spans.map(|it| it.span).collect();

    let mut findings = container_routes(&analysis.stack);
    for finding in analysis.diagnostics.into_iter().filter(|it| it.severity >= Severity::Warning) {
        let Some(rule) = rules::lookup(finding.rule) else { continue };
        findings.push(DraftFinding {
            kind: kind_of(&finding, rule.group, &refused_spans),
            is_error: finding.severity == Severity::Error,
            rule: finding.rule,
            summary: rule.summary,
            help: finding.help_text(),
            range: (finding.span.source == file).then(|| finding.span.range()),
            service: finding.service,
        });
    }
    findings
}

/// Returns a finding for each service whose Traefik routes are only in the labels of its containers. In a swarm, those
/// routes fail on a node without Traefik. The rule itself reports that only if it knows the nodes, which a conversion
/// does not.
fn container_routes(stack: &Stack) -> Vec<DraftFinding> {
    let Some(rule) = rules::lookup(CONTAINER_ROUTES) else { return Vec::new() };
    let table = traefik_routing_table(stack);
    let routed = stack.services.iter().filter(|service| {
        let has_router_in_deploy_labels = || TraefikLabels::of(service).router().is_some();
        // Traefik's own container is always on a node with Traefik.
        !is_traefik(service)
            && table.routes_containers_of(&service.name)
            && !has_router_in_deploy_labels()
    });
    routed
        .map(|service| DraftFinding {
            kind: DraftFindingKind::ContainerRoutes,
            is_error: false,
            rule: rule.id,
            summary: rule.summary,
            help: None,
            range: service.labels.first().map(|it| it.name.place.span.range()),
            service: Some(service.name.value.clone()),
        })
        .collect()
}

/// Tells whether the move from Compose to Swarm causes a finding in the converted file. `group` is that of its rule,
/// and `refused` has the places for which Docker refuses the file.
fn kind_of(finding: &Finding, group: Group, refused: &[Span]) -> DraftFindingKind {
    if finding.rule == REPEATED_JOB {
        return DraftFindingKind::RepeatedJob;
    }
    if DIFFERENCES.contains(&finding.rule) {
        return DraftFindingKind::Difference;
    }

    // Any other error is put down to the move, unless its rule suggests that the project has it under Compose too, as
    // with an exposed password. If Docker refuses the file at that place, the error blocks the move all the same.
    let is_under_compose_too =
        matches!(group, Group::Secrets | Group::Security) || finding.rule == UNSET_VARIABLE;
    let is_refused = || refused.iter().any(|span| span.contains(finding.span));
    if finding.severity == Severity::Error && (!is_under_compose_too || is_refused()) {
        DraftFindingKind::Difference
    } else {
        DraftFindingKind::Unrelated
    }
}

#[test]
fn the_named_rules_exist() {
    for id in DIFFERENCES.into_iter().chain([REPEATED_JOB, CONTAINER_ROUTES, UNSET_VARIABLE]) {
        assert_eq!(rules::lookup(id).map(|it| it.id), Some(id));
    }
}
