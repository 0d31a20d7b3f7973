//! Detects two services that share a DNS name.
//!
//! ## Why
//!
//! Docker's DNS treats service names and network aliases alike. If two services have the same name on one network,
//! clients will sometimes connect to the wrong service.
//!
//! A similar problem occurs when a client is on two networks that both have the name. Docker answers from only one
//! of the networks, so the client might reach a service in another stack.
//!
//! ## Example
//!
//! `replica` has the alias `db`, which is also the name of another service.
//!
//! ```yaml bad
//! services:
//!   db:
//!     image: example/db:4.2
//!     networks: [inner]
//!   replica:
//!     image: example/db:4.2
//!     networks:
//!       inner: {aliases: [db]}
//! networks:
//!   inner: {}
//! ```
//!
//! ## Fix
//!
//! Give each service a unique name or alias. Here, the alias becomes `db-replica`.
//!
//! ```yaml good
//! services:
//!   db:
//!     image: example/db:4.2
//!     networks: [inner]
//!   replica:
//!     image: example/db:4.2
//!     networks:
//!       inner: {aliases: [db-replica]}
//! networks:
//!   inner: {}
//! ```
//!
//! ## Details
//!
//! The finding is a warning if a service connects to the ambiguous name, and info-level otherwise.
//!
//! ## Source
//!
//! `Sandbox.ResolveName` and `Endpoint.Less` in libnetwork. Docker asks internal networks last and
//! the others in the order of their names, and returns all services that have the name on the first.

use std::cell::LazyCell;
use std::collections::BTreeSet;

use indexmap::IndexMap;
use rustc_hash::FxHashMap;
use swarm_plan_core::source::{Named, Span};
use swarm_plan_core::stack::model::Text;
use swarm_plan_core::stack::neighborhood::NeighborKey;
use swarm_plan_core::stack::neighbors::{NeighborService, NeighborStack, names};
use swarm_plan_core::stack::{Service, Stack};
use swarm_plan_core::value::namespace::Namespace;

use crate::behavior::calls::{CallTarget, ServiceCall, ServiceId, TASKS, incoming};
use crate::behavior::message_format::{backticked, backticked_short_list};
use crate::behavior::proxy_networks::known_name;
use crate::behavior::services::attached_network_keys;
use crate::behavior::subject::FindingSubject;
use crate::rules::advice::with_file_edit_caveat;
use crate::rules::framework::diagnostic::{ALSO_HERE, Severity, Spot};
use crate::rules::framework::finding::{Finding, FindingCause, Help, Stated};
use crate::rules::framework::rule::{Check, Group, Grouping, Rule, RuleContext, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "alias-conflict",
    summary: "2 services have the same name on a network",
    group: Group::Network,
    severity: Severity::Info,
    impact: RuleImpact::Breaks,
    check: Check::Several(&[
        Check::Stack(at_calls),
        Check::Stack(check_aliases_in_stack),
        Check::Stack(check_names_across_stacks),
    ]),
    grouping: Grouping::Alike,
    can_rise_to: Some(Severity::Warning),
    ..Rule::DEFAULT
};

/// The maximum number of further calls that a finding points at.
const MAX_OTHER_CALLS: usize = 5;

/// Returns the target of a call if it has several owners, or is in another stack instead of the caller's.
fn conflict(call: &ServiceCall) -> Option<&CallTarget> {
    if !call.is_connection() {
        return None;
    }
    let target = call.target()?;
    (!target.others.is_empty() || target.passed_over.is_some()).then_some(target)
}

/// Returns the name that a call looks up, without `tasks.` and the network.
fn name_of(call: &ServiceCall) -> String {
    let host = call.host.to_ascii_lowercase();
    let host = host.strip_prefix(TASKS).unwrap_or(&host);
    let network = call.target().and_then(|it| it.network.as_deref());
    network.and_then(|it| host.strip_suffix(it)?.strip_suffix('.')).unwrap_or(host).to_owned()
}

/// Returns the subject of a call of `name` that can reach services of several stacks.
fn claim(name: &str, target: &CallTarget) -> FindingSubject {
    FindingSubject::shared(name.to_ascii_lowercase(), target.owners().map(|it| &*it.stack))
}

/// Returns the names for which [`at_calls`] reports one of `calls`.
fn called_names(calls: &[ServiceCall]) -> BTreeSet<String> {
    calls.iter().filter(|it| conflict(it).is_some()).map(name_of).collect()
}

/// Reports the host names in the services' settings that are ambiguous, such as `DB_HOST=db` if two services are called
/// `db`. All such calls of one name that reach the same services share one finding.
fn at_calls(stack: &Stack, context: &mut RuleContext) {
    let has_alias = |service: &Named<Service>| {
        service.hostname.is_some()
            || service.networks.iter().flat_map(|it| &it.value).any(|it| !it.aliases.is_empty())
    };
    // Assume that a name can only clash through another stack, an alias or a `hostname`.
    if stack.neighborhood().is_alone() && !stack.services.iter().any(has_alias) {
        return;
    }

    let mut conflicts: IndexMap<_, (&CallTarget, Vec<&ServiceCall>)> = IndexMap::new();
    for (call, target) in context.calls().iter().filter_map(|it| Some((it, conflict(it)?))) {
        let key = (name_of(call), target.owners().collect::<BTreeSet<_>>());
        let (_, calls) = conflicts.entry(key).or_insert((target, Vec::new()));
        calls.push(call);
    }

    for ((name, owners), (target, calls)) in conflicts {
        report_calls(&name, &owners, target, &calls, stack, context);
    }
}

/// Reports the `calls` of an ambiguous name as one finding. `owners` are the services that Docker's DNS answers
/// with.
///
/// For example, two stacks each have a `db` on a shared network. If only the other stack's `db` answers, the
/// caller's own is in `target.passed_over`.
fn report_calls(
    name: &str,
    owners: &BTreeSet<&ServiceId>,
    target: &CallTarget,
    calls: &[&ServiceCall],
    stack: &Stack,
    context: &mut RuleContext,
) {
    let is_in_one_stack = owners.iter().all(|it| it.stack == stack.context.stack_name);
    let shown = |it: &&ServiceId| if is_in_one_stack { it.service.clone() } else { it.full_name() };
    let shown: Vec<String> = owners.iter().map(shown).collect();
    let host = backticked(&calls[0].host);
    let reached = backticked_short_list(shown.iter().map(String::as_str));
    let message = match &target.passed_over {
        Some(own) => {
            format!("{host} resolves to {reached}, not to {}", backticked(&own.full_name()))
        }
        None => format!("{host} is the name of {reached}, so requests might reach any of them"),
    };

    // The other stack reports this conflict too. The same subject lets the report combine the two.
    let is_shared_by_stacks = !is_in_one_stack && target.passed_over.is_none();
    let subject = is_shared_by_stacks.then(|| claim(name, target));
    let finding = context.draft().with_subject(subject).report_call(calls[0], message);
    if !is_in_one_stack && let Some(network) = &target.network {
        finding.note(format!(
            "Docker answers from {}, the first of the caller's networks that has the name. It \
                 asks them in alphabetical order, and internal ones last.",
            backticked(network)
        ));
    }

    let help = if is_in_one_stack {
        with_file_edit_caveat(calls[0], stack, "use a different name for each service")
    } else {
        let mut candidates = target.passed_over.iter().chain(owners.iter().copied());
        let in_this_stack = candidates.find(|it| it.stack == stack.context.stack_name);
        let service = in_this_stack.map(|it| it.service.as_str());
        with_file_edit_caveat(calls[0], stack, with_example("call the full name", service, stack))
            .or(Help::from("keep the other service off this network")
                .provided("nothing needs it there"))
    };
    finding.help(help);
    point_at_other_calls(finding, calls);

    // The finding stays info if services of one stack merely share an alias, which can be on purpose, to migrate
    // clients from one to the other. It is a warning across stacks, or if the name is one service's own name.
    if !is_in_one_stack || owners.iter().any(|it| it.service.eq_ignore_ascii_case(name)) {
        finding.at_least(Severity::Warning);
    }
}

fn point_at_other_calls(finding: &mut Finding<Stated>, calls: &[&ServiceCall]) {
    let mut spans = BTreeSet::from([finding.span]);
    let others = calls.iter().map(|it| Spot::from(*it).span).filter(|it| spans.insert(*it));
    for span in others.take(MAX_OTHER_CALLS) {
        finding.related(span, ALSO_HERE);
    }
}

/// Reports an alias that another service of the stack also has as its name or alias, on the same network. Docker's DNS
/// server would answer with either.
///
/// A name that some service calls is skipped here, and reported at that call.
fn check_aliases_in_stack(stack: &Stack, context: &mut RuleContext) {
    // The first service that has each name, by network and name.
    let mut names: FxHashMap<(&str, &str), (&Named<Service>, Span)> = FxHashMap::default();
    for service in &stack.services {
        for network in attached_network_keys(service) {
            names.insert((network, service.name.value.as_str()), (service, service.name.span()));
        }
    }

    // Conflicts are rare, so the names that are called are only collected on first use.
    let mut called = None;
    for service in &stack.services {
        for (network, alias) in known_aliases(service) {
            let key = (network, alias.value.as_str());
            let (other, span) = *names.entry(key).or_insert((service, alias.span()));
            if other.name.value == service.name.value
                || called
                    .get_or_insert_with(|| called_names(context.calls()))
                    .contains(&alias.to_ascii_lowercase())
            {
                continue;
            }

            let message = format!(
                "{} and {} are both called {} on this network",
                backticked(&other.name.value),
                backticked(&service.name.value),
                backticked(&alias.value)
            );
            context
                .report(alias, message)
                .related(span, "the other name")
                .help("use a different name for each service");
        }
    }
}

/// Returns each alias whose text is known, after the key of its network.
fn known_aliases(service: &Service) -> impl Iterator<Item = (&str, &Text)> {
    service.networks.iter().flat_map(|network| {
        let aliases = network.value.iter().flat_map(|it| &it.aliases);
        aliases.filter(|it| !it.place.is_unset()).map(|alias| (network.name.value.as_str(), alias))
    })
}

/// A network, and a name that a service has on it.
#[derive(PartialEq, Eq, Hash)]
struct Owned((String, String));

impl NeighborKey for Owned {
    fn of_service(_: &NeighborStack, service: &NeighborService) -> Vec<Self> {
        service.names.iter().cloned().map(Self).collect()
    }
}

/// Reports a service whose name or alias a service of another stack also has on the same network, as when two stacks
/// each attach a `db` to one external network.
///
/// A name that this stack calls is skipped here, and reported at that call.
fn check_names_across_stacks(stack: &Stack, context: &mut RuleContext) {
    if stack.neighborhood().is_alone() {
        return;
    }

    let calls = context.calls();
    let called = LazyCell::new(|| called_names(calls));
    for service in &stack.services {
        // An empty network name means that the name is unknown.
        for (network, name) in
            names(service, stack).into_iter().filter(|(network, _)| !network.is_empty())
        {
            // Look up the services of other stacks that have this name on this network. A stack whose name is unknown
            // is shown by its file.
            let key = Owned((network.clone(), name.to_owned()));
            let others = stack.neighborhood().services(key).map(|it| it.stack);
            let mut stacks: Vec<&str> =
                others.map(|it| if it.name.is_empty() { &*it.file } else { &*it.name }).collect();
            if stacks.is_empty() || called.contains(&name.to_ascii_lowercase()) {
                continue;
            }

            stacks.push(&stack.context.stack_name);
            stacks.sort_unstable();
            stacks.dedup();
            report_shared_name(service, name, &network, stacks, stack, context);
        }
    }
}

/// Reports that `service` shares its `name` on a `network` with services of other stacks, such as two `db`s. `stacks`
/// has the names of all stacks involved, including this one.
///
/// This stack doesn't call the name, so the finding is info, unless a service of another stack does. Each of the
/// `stacks` finds the same conflict. They give it the same subject, so that the report shows it once.
fn report_shared_name(
    service: &Named<Service>,
    name: &str,
    network: &str,
    stacks: Vec<&str>,
    stack: &Stack,
    context: &mut RuleContext,
) {
    // Look for a call from another stack that the shared name makes ambiguous. `target` has what that call reaches.
    let call = incoming::on_network(stack, network, name).find(|it| conflict(it).is_some());
    let target = call.as_ref().and_then(conflict);
    // With `passed_over`, the call misses the caller's own service and reaches another stack's. The caller's stack
    // reports that, so nothing is added here.
    if target.is_some_and(|it| it.passed_over.is_some()) {
        return;
    }

    let is_alias = name != service.name.value;
    let aliases = service.networks.iter().filter_map(|it| it.value.as_ref());
    let alias = aliases.flat_map(|it| &it.aliases).find(|it| it.value == name);
    let written = if is_alias { alias.unwrap_or(&service.name) } else { &service.name };
    let message = format!(
        "services of {} have the name {} on the network {}",
        backticked_short_list(stacks.iter().copied()),
        backticked(name),
        backticked(network)
    );

    // The caller's stack reports this conflict too, at the call, which shows it best. With the same subject (`claim`)
    // and `on_other_side`, this finding gives way to that one if a report has both.
    let finding = if let Some((call, target)) = call.as_ref().zip(target) {
        let caller_name = backticked(&call.caller.full_name());
        let finding = context
            .draft()
            .with_subject(claim(name, target))
            .on_other_side()
            .report(written, message);
        finding.at_least(Severity::Warning);
        finding.note(format!("{caller_name} calls this name, and might reach any of them."))
    } else {
        let subject = FindingSubject::shared(format!("{name} on {network}"), stacks);
        context
            .draft()
            .with_subject(subject)
            .report(written, message)
            .note("No known service calls this name. A call would reach any of them.")
    };
    if call.is_none() {
        finding.set_cause(FindingCause::UncalledName);
    }
    finding.service = Some(service.name.value.clone());

    // An alias that no known service calls can probably be removed.
    let advice = if call.is_none() && is_alias {
        "keep this alias in only one stack; callers of the others then need full names"
    } else {
        "call these services by their full names"
    };
    finding.help(with_example(advice, Some(&service.name.value), stack));
}

/// Returns `advice` about full names, with the name of a `service` as the example.
fn with_example(advice: &str, service: Option<&str>, stack: &Stack) -> Help {
    let write = |service| format!("{advice}, {}", example_name(service, stack));
    Help::from(write(service)).of_kind(write(None))
}

/// Shows what a full name is: by a service of this stack if the stack's name is known, or else in words.
fn example_name(service: Option<&str>, stack: &Stack) -> String {
    // `production_api` in a shared file would send the requests of staging to production.
    if stack.unknown.is_reused {
        return "with each stack's own name and `_` in front; a line that several stacks share needs a variable or an override"
            .to_owned();
    }
    match known_name(stack).zip(service) {
        Some((prefix, key)) => format!("such as {}", backticked(&Namespace(prefix).qualify(key))),
        None => "with the stack name and `_` in front".to_owned(),
    }
}
