//! Collects the faults of all steps for one stack, and decides how sure each is.

use std::cell::LazyCell;

use rustc_hash::{FxHashMap, FxHashSet};
use swarm_plan_core::stack::Stack;

use crate::behavior::message_format::backticked;
use crate::behavior::subject::FindingSubject;
use crate::behavior::traefik::fault::{FaultCertainty, FaultEffect, FaultTopic, TraefikFault};
use crate::behavior::traefik::labels::{TraefikProtocol, TraefikSection};
use crate::behavior::traefik::select::ProviderSelection;
use crate::behavior::traefik::unresolved::ReferenceChecker;
use crate::behavior::traefik::view::{LabelLevel, ProxyView, TraefikDefinition};
use crate::behavior::traefik::{implicit_defaults, matchers, merge, select, shadow, values};

/// Returns the faults of one router, middleware or Traefik service, such as an undefined name, an invalid rule or a
/// value that Traefik can't use. `view` has the other definitions that the same Traefik sees.
///
/// It doesn't descend into the definitions that this one uses: for a router with `middlewares=auth`, it checks that
/// `auth` exists, but not whether `auth` is valid.
pub(super) fn check(
    definition: TraefikDefinition,
    view: &ProxyView,
    stack: &Stack,
) -> Vec<TraefikFault> {
    let object = definition.object;
    let mut faults = ReferenceChecker { view, stack, user: Some(definition) }.check(object.node);

    match object.section {
        TraefikSection::Routers => {
            faults.extend(implicit_defaults::check_service(definition, view));
            faults.extend(implicit_defaults::check_rule(definition, view));
            faults.extend(matchers::check(object, view.proxy()));
        }
        TraefikSection::Middlewares => {
            faults.extend(values::check(object.node, FaultEffect::DisablesRouter));
            faults.extend(values::check_middleware(object, view.proxy()));
            // A `chain` middleware lists other middlewares, which can lead back to it.
            if let Some(list) = object.node.get("chain.middlewares")
                && view.parts(definition).is_cycle
            {
                let message =
                    format!("Traefik's chain {} contains itself", backticked(object.name()));
                let fault = TraefikFault::new(
                    FaultTopic::Reference,
                    FaultEffect::DisablesRouter,
                    &list.value_at,
                    message,
                );
                faults.push(fault.help("remove the middleware that leads back to the chain"));
            }
        }
        // This leaves services, TLS options and transports, which only have values to check.
        _ if object.protocol == TraefikProtocol::Http => {
            faults.extend(values::check(object.node, FaultEffect::DisablesRouter));
        }
        _ => faults.extend(values::check(object.node, FaultEffect::Other("Connections fail."))),
    }
    faults
}

/// Returns the faults that one Traefik finds in this stack, as two lists: those in the labels of its services, and
/// those in the proxy's own options and files.
///
/// They are separate because several proxies can read the same labels, and `faults` compares their results. The second
/// list is empty if another stack runs the proxy, since that stack reports them.
fn faults_of_view(view: &ProxyView, stack: &Stack) -> (Vec<TraefikFault>, Vec<TraefikFault>) {
    let mut label_faults = faults_of_entries(view);
    let mut proxy_faults = Vec::new();
    // Only report on the options and files of a proxy that runs in this stack. It can have a second view, for the
    // labels of containers, which would repeat those faults.
    let own_proxy =
        if view.has_own_proxy() && view.level == LabelLevel::Service { view.proxy() } else { None };

    let definition_key = |it: TraefikDefinition| {
        (it.object.section, it.entry.is_some(), it.object.name().to_owned())
    };
    // A broken middleware or service disables only the routers that use it, so an unused one has a milder fault.
    let used_by_routers = LazyCell::new(|| {
        view.routers()
            .flat_map(|it| view.parts(it).known)
            .map(definition_key)
            .collect::<FxHashSet<_>>()
    });
    for definition in view.definitions() {
        // A definition has an `entry` if it comes from labels, and none if it comes from a file of the proxy. What
        // other stacks define is reported there.
        let (faults, service) = match (definition.entry, own_proxy) {
            (Some(entry), _) if entry.stack.is_none() => (&mut label_faults, &entry.service),
            (None, Some(proxy)) => (&mut proxy_faults, &proxy.service.name.value),
            _ => continue,
        };

        // Report a conflict between two services of this stack once, at the later one.
        let is_report = true;
        let conflict = merge::check(definition, view, stack, is_report);
        for mut fault in check(definition, view, stack).into_iter().chain(conflict) {
            if fault.effect == FaultEffect::DisablesRouter
                && !used_by_routers.contains(&definition_key(definition))
            {
                fault = of_unused(fault, definition);
            }
            faults.push(fault.of(service));
        }
    }

    // Add the routers whose requests all go to another router.
    label_faults.extend(shadow::check(view, stack));
    if let Some(proxy) = own_proxy {
        let faults = ReferenceChecker { view, stack, user: None }.check(&proxy.options);
        proxy_faults.extend(faults.into_iter().map(|it| it.of(&proxy.service.name)));
    }

    // Faults are less certain if the proxy may run in another swarm, or with other options than those that we see.
    let is_proxy_certain = view
        .visible_proxy
        .as_ref()
        .is_some_and(|it| it.is_certainly_in_swarm && !it.proxy.is_doubtful);
    let label_faults =
        label_faults.into_iter().map(|it| limit_certainty(it, view, is_proxy_certain));
    let proxy_faults =
        proxy_faults.into_iter().map(|it| it.only_if(!is_proxy_certain, FaultCertainty::Likely));
    (label_faults.collect(), proxy_faults.collect())
}

/// Returns the faults from decoding the labels of the stack, and the reasons why the proxy skips some of them.
fn faults_of_entries(view: &ProxyView) -> Vec<TraefikFault> {
    let mut all = Vec::new();
    for entry in view.own_entries().filter(|it| it.selection != ProviderSelection::Off) {
        let is_read = entry.selection.may_be_read();
        let faults = entry.labels.faults.iter();
        let faults = faults.filter(|it| is_read || it.certainty != FaultCertainty::ForThisProxy);
        let skipped = if is_read { None } else { select::check(entry, view) };
        all.extend(faults.cloned().chain(skipped).map(|it| it.of(&entry.service)));
    }
    all
}

/// Makes a fault in labels less certain if the proxy may not read them, or may differ from the one that we see.
fn limit_certainty(fault: TraefikFault, view: &ProxyView, is_proxy_sure: bool) -> TraefikFault {
    let entry = view.entry(&fault.service);
    let is_read = entry.is_some_and(|it| it.selection == ProviderSelection::Read && it.has_tasks);
    let may_be_off = entry.is_some_and(|it| it.labels.may_be_off());
    let holds = is_proxy_sure
        || (view.visible_proxy.is_some() && fault.certainty == FaultCertainty::Always);

    fault
        .only_if(!is_read || !holds, FaultCertainty::Likely)
        .only_if(may_be_off, FaultCertainty::Possible)
}

/// Softens the fault of a definition that no router uses. Traefik does not build such a definition.
fn of_unused(mut fault: TraefikFault, definition: TraefikDefinition) -> TraefikFault {
    let is_service = definition.object.section == TraefikSection::Services;
    fault.effect = FaultEffect::Other("Traefik disables each router that uses it.");
    fault.only_if(is_service, FaultCertainty::Possible)
}

/// Combines the faults that several Traefik proxies find in a stack. Each of the `views` is what one proxy sees.
///
/// A fault in labels counts only if each proxy that reads those labels has it. For example, `entrypoints=internal` is
/// fine if one of two proxies has that entry point. Faults in a proxy's own options and files always count.
pub(super) fn faults(views: &[ProxyView], stack: &Stack) -> Vec<TraefikFault> {
    let (label_faults_by_view, of_proxies): (Vec<_>, Vec<_>) =
        views.iter().map(|it| faults_of_view(it, stack)).unzip();

    // For each view, map each of its faults in labels to whether it is an outage: a certain loss of routers.
    let fault_key = |it: &TraefikFault| (it.topic, it.at.place.span, it.service.clone());
    let by_id = |faults: &Vec<TraefikFault>| {
        faults.iter().map(|it| (fault_key(it), it.is_outage())).collect()
    };
    let is_outage_in: Vec<FxHashMap<_, _>> = label_faults_by_view.iter().map(by_id).collect();

    let mut reported: Vec<TraefikFault> = of_proxies.into_iter().flatten().collect();
    for (view, faults) in label_faults_by_view.into_iter().enumerate() {
        for fault in faults {
            let mut readers = (0..views.len()).filter(|it| may_read(&views[*it], &fault.service));
            // The first proxy that reads the labels reports for all.
            let first_reader = readers.next().unwrap_or(0);
            if first_reader != view {
                continue;
            }

            let in_others =
                readers.map(|other| is_outage_in[other].get(&fault_key(&fault)).copied());
            // Drop the fault if any other proxy that reads the labels doesn't have it.
            let Some(outages) = in_others.collect::<Option<Vec<_>>>() else { continue };
            // If another proxy has the fault without certainly losing routers, it is reported as at most likely.
            let is_milder_elsewhere = outages.contains(&false);
            reported.push(fault.only_if(is_milder_elsewhere, FaultCertainty::Likely));
        }
    }
    with_repeats_marked(reported)
}

/// Whether the proxy of a view may read the labels of a service.
fn may_read(view: &ProxyView, service: &str) -> bool {
    view.entry(service).is_some_and(|entry| entry.selection.may_be_read())
}

/// Sets `is_repeat` on each fault that has the same cause as an earlier one, so that the cause is reported once.
///
/// Two causes are recognized: a missing entry point that many routers name, and the conflicts of one service with
/// another stack, as when its labels were copied from there.
fn with_repeats_marked(mut faults: Vec<TraefikFault>) -> Vec<TraefikFault> {
    // Put the faults that certainly disable routers first, so that one of those is reported.
    faults.sort_by_key(|it| !it.is_outage());

    let mut entry_points = FxHashSet::default();
    let mut copies = FxHashSet::default();
    for fault in &mut faults {
        fault.is_repeat = match (fault.topic, &fault.subject) {
            (FaultTopic::EntryPoint, Some(subject)) => !entry_points.insert(subject.clone()),
            (FaultTopic::Conflict, Some(FindingSubject::Shared { stacks, .. })) => {
                !copies.insert((fault.service.clone(), stacks.clone()))
            }
            _ => false,
        };
    }
    faults
}
