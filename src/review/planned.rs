//! The chosen stacks of one swarm, for `plan` and `ports`.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use swarm_plan_core::cluster::Cluster;
use swarm_plan_core::hidden::Redactions;
use swarm_plan_core::plan::Plan;
use swarm_plan_core::private::PrivateText;
use swarm_plan_core::source::Sources;
use swarm_plan_core::stack::Object;
use swarm_plan_core::swarm::spec::Specs;
use swarm_plan_core::swarm::unknown::ServiceUnknowns;
use swarm_plan_core::value::namespace::Namespace;
use swarm_plan_lint::analysis::gaps::{GapKind, Gaps};
use swarm_plan_lint::analysis::outcome::{DeployStatus, StatusFinding};
use swarm_plan_lint::analysis::private_text::hide_in_plan;
use swarm_plan_lint::analysis::swarm::{SwarmMember, SwarmModel};
use swarm_plan_lint::analysis::vocabulary::VOCABULARY;
use swarm_plan_lint::behavior::stand_ins::StandIns;
use swarm_plan_lint::rules;
use swarm_plan_lint::rules::framework::duplicates::first_holders;
use swarm_plan_lint::rules::framework::finding::FindingOrigin;
use swarm_plan_project::deploy::gaps::nodes_without_size;
use swarm_plan_project::deploy::judged_swarm::{
    JudgedStack, RejectedStack, SwarmDeploys, missing_object,
};
use swarm_plan_project::deploy::report::requirements::UnmatchedRequirement;
use swarm_plan_project::deploy::{InputError, StackDeploy};

use crate::review::connections::Connections;
use crate::review::reported_finding::{DisprovedPart, ReportedFinding};
use crate::review::{connections, status_findings};

/// Returns the labels of the chosen stacks of a swarm, after which a report names it.
pub(crate) fn chosen_labels(deploys: &SwarmDeploys) -> Vec<String> {
    deploys.chosen().map(StackDeploy::label).collect()
}

/// Returns the last file of the only chosen stack, if other stacks share its name and its label lacks that file.
pub(crate) fn telling_file(deploys: &SwarmDeploys) -> Option<String> {
    let [deploy] = deploys.chosen().collect::<Vec<_>>()[..] else { return None };
    let file = deploy.source.files.last()?;
    let is_in_label = deploy.source.qualifier.as_ref()?.text.contains(file.file_name()?.to_str()?);
    (!is_in_label).then(|| file.display().to_string())
}

/// A chosen stack that Docker accepts.
#[derive(Debug)]
pub(crate) struct Accepted {
    member: Arc<SwarmMember>,
    label: String,
    /// Its index in the swarm.
    pub index: usize,
    /// The verdict from its findings and changes, before its tasks are placed.
    pub status: DeployStatus,
    status_findings: Vec<ReportedFinding>,
    gaps: Gaps,
    /// What may be shown of its text in a real swarm.
    private_text: Option<Arc<PrivateText>>,
}

/// A swarm, and the judgments of its chosen stacks.
#[derive(Debug)]
pub(crate) struct PlannedSwarm {
    pub swarm: Arc<SwarmModel>,
    pub accepted: Vec<Accepted>,
    pub rejected: Vec<RejectedStack>,
    pub connections: Connections,
    /// The kind of each external object that the accepted stacks need, and that does not exist yet.
    pub missing_objects: Vec<Object>,
    /// The placeholders of the accepted stacks.
    pub stand_ins: StandIns,
}

/// How the stacks of a swarm are judged and shown.
#[derive(Clone, Copy, Debug)]
pub(crate) struct PlanningOptions {
    /// Whether the nodes are a guess, and not the user's real ones.
    pub nodes_are_assumed: bool,
    /// Whether findings and calls are left unredacted.
    pub show_secrets: bool,
}

impl PlannedSwarm {
    /// Judges the deploys on the nodes of `cluster`, and keeps what `plan` and `ports` show of each: its findings,
    /// calls and unchecked inputs.
    ///
    /// A judgment only lives during its callback, so a caller that needs more of it uses `inspect`.
    pub(crate) fn new(
        deploys: SwarmDeploys,
        cluster: Cluster,
        options: PlanningOptions,
        mut inspect: impl FnMut(&JudgedStack),
    ) -> Result<Self, InputError> {
        let names: Vec<String> = deploys.chosen().map(StackDeploy::stack_name).collect();
        let mut accepted = Vec::new();
        let mut connections = Connections::default();
        let mut missing = BTreeSet::new();
        let mut all_stand_ins = StandIns::default();

        let (swarm, rejected) = deploys.judge(cluster, options.nodes_are_assumed, |judged| {
            inspect(&judged);
            let JudgedStack { inputs, sources, prepared, status_findings, member, index, status } =
                judged;
            let hidden = (!options.show_secrets).then(|| Redactions {
                private: prepared.private_text(sources, None),
                ..inputs.secrets(sources, &prepared.stack)
            });
            let hidden = hidden.as_ref();

            let is_relative = !inputs.in_editor;
            let mut status_findings =
                status_findings::shown(status_findings, sources, hidden, is_relative);
            let stand_ins = StandIns::of(&prepared.stack, &inputs.name, sources, &VOCABULARY);
            status_findings::restore_placeholders(
                &mut status_findings,
                &stand_ins,
                sources,
                hidden,
            );
            all_stand_ins.extend(stand_ins);
            connections.extend(connections::describe(prepared, sources, hidden, inputs, &names));
            // `true` says that there are nodes to place the tasks on, so the placement is not listed as unchecked.
            let mut gaps = inputs.gaps(&prepared.stack, sources, true);
            if let Some(cluster) = prepared.context.request.cluster {
                gaps.add(GapKind::NodeSizes, nodes_without_size(&prepared.stack, cluster));
            }
            // Docker would refuse this deploy. Record the external objects that it lacks, so that the plan can say what
            // runs once they exist.
            if prepared.verdict.is_some() {
                let objects = prepared.stack.problems.iter().filter_map(missing_object);
                missing.extend(objects.map(|(kind, name)| (kind, name.to_owned())));
            }
            let label = inputs.deploy.label();
            let private_text = prepared.stack.context.private_text().cloned();
            accepted.push(Accepted {
                member,
                label,
                index,
                status,
                status_findings,
                gaps,
                private_text,
            });
        })?;

        connections.add_written_routes(&all_stand_ins);

        // The names only served to count an object once if several stacks lack it.
        let missing_objects = missing.into_iter().map(|(kind, _)| kind).collect();
        Ok(Self {
            swarm,
            accepted,
            rejected,
            connections,
            missing_objects,
            stand_ins: all_stand_ins,
        })
    }

    /// Adds the warning about an entry of `min-available` that matches no service.
    pub(crate) fn add_unmatched(&mut self, entry: &UnmatchedRequirement) {
        let mut sources = Sources::default();
        let (Some(finding), Some(stack)) =
            (&entry.finding(&mut sources), self.accepted.first_mut())
        else {
            return;
        };
        let warning = StatusFinding::of_risk(finding);
        stack.status = stack.status.max(warning.status);
        stack.status_findings.extend(status_findings::shown(&[warning], &sources, None, false));
    }

    /// Masks the private text of the accepted stacks in their `plan`.
    pub(crate) fn hide_private_text(&self, plan: &mut Plan) {
        for Accepted { member, private_text, .. } in &self.accepted {
            hide_in_plan(plan, &member.name, private_text.as_ref());
        }
    }

    /// The names of the accepted stacks, each once.
    pub(crate) fn names(&self) -> Vec<&str> {
        let names: indexmap::IndexSet<&str> =
            self.accepted.iter().map(|it| it.member.name.as_str()).collect();
        names.into_iter().collect()
    }

    /// The labels of the accepted stacks.
    pub(crate) fn labels(&self) -> Vec<&str> {
        self.accepted.iter().map(|it| it.label.as_str()).collect()
    }

    /// Returns the findings that affect the verdict. A conflict between stacks, or a finding in a file that they
    /// share, is left to the first stack that has it.
    pub(crate) fn status_findings(&self) -> Vec<ReportedFinding> {
        let all = self.accepted.iter().enumerate();
        let all: Vec<_> = all
            .flat_map(|(at, stack)| stack.status_findings.iter().map(move |finding| (at, finding)))
            .collect();
        let holders = first_holders(
            all.iter().map(|(at, it)| (*at, &it.copies, it.origin == FindingOrigin::OtherSide)),
        );
        let first = all.iter().zip(holders).enumerate().filter(|(at, (_, holder))| at == holder);
        first.map(|(_, (&(_, reported), _))| reported.clone()).collect()
    }

    /// Returns the name of each accepted stack with all of its findings that affect the verdict.
    pub(crate) fn findings_by_stack(&self) -> Vec<(&str, &[ReportedFinding])> {
        self.accepted.iter().map(|it| (it.member.name.as_str(), &it.status_findings[..])).collect()
    }

    /// Returns what the errors break, by the name of the service in the swarm.
    pub(crate) fn broken(&self) -> BTreeMap<String, DisprovedPart> {
        let mut found = BTreeMap::new();
        for Accepted { member, status_findings, .. } in &self.accepted {
            // The plan shows what will run once the missing objects exist.
            let lasting = status_findings
                .iter()
                .filter(|it| !rules::id::MISSING_EXTERNAL_OBJECTS.contains(&it.rule));
            for (key, broken) in lasting.filter_map(|it| it.service.as_ref().zip(it.broken())) {
                let worst = found.entry(Namespace(&member.name).qualify(key)).or_insert(broken);
                *worst = broken.max(*worst);
            }
        }
        found
    }

    /// Returns the checks that could not be made for any of the stacks.
    pub(crate) fn gaps(&self) -> Gaps {
        self.accepted.iter().map(|it| &it.gaps).collect()
    }

    /// Finds the services whose number of tasks or whose nodes depend on an unknown value, as with
    /// `replicas: ${COUNT}`. Returns all that is unknown about each, by its name in the swarm.
    pub(crate) fn unknown_placement(&self) -> BTreeMap<String, ServiceUnknowns> {
        let mut unknown = BTreeMap::new();
        for member in self.accepted.iter().map(|it| &it.member) {
            for spec in member.specs.services.values() {
                // A value counts as unknown here even if the spec assumes that it equals the running one.
                let written = member.specs.facts.of(spec).as_written();
                let of_placement = written.filter(|it| !it.names_of_placement().is_empty());
                unknown.extend(of_placement.map(|it| (spec.name.clone(), it.clone())));
            }
        }
        unknown
    }

    /// Returns each stack that creates a network, with each stack that declares it as external. Docker rejects the
    /// first deploy of such a stack until the other one has been deployed.
    pub(crate) fn network_users(&self) -> Vec<(&str, &str)> {
        let members = || self.accepted.iter().map(|it| &it.member);
        let creators: BTreeMap<_, _> = members()
            .flat_map(|it| it.specs.networks.keys().map(|network| (network, it.name.as_str())))
            .collect();
        let uses = members().flat_map(|it| {
            it.specs.external_networks.iter().map(|network| (network, it.name.as_str()))
        });
        uses.filter_map(|(network, user)| Some((*creators.get(network)?, user))).collect()
    }

    /// Adds the networks and services of the accepted stacks to `specs`, from which `ports` works out what must be
    /// open. Returns the names of the unknown values that leave this incomplete, such as `PORT` for `"${PORT}:80"`.
    pub(crate) fn add_published(&self, specs: &mut Specs) -> BTreeSet<String> {
        let mut names = BTreeSet::new();
        for member in self.accepted.iter().map(|it| &it.member) {
            specs.networks.extend(member.specs.networks.clone());
            specs.external_networks.extend(member.specs.external_networks.iter().cloned());
            for mut spec in member.specs.services.values().cloned() {
                if let Some(unknown) = member.specs.facts.of(&spec).unknown.as_ref() {
                    // In `"80:${TARGET}"`, the published port is known, which is all that a firewall needs.
                    let (known, unknown_names) = unknown.ports();
                    let ports = &mut spec.endpoint_spec.get_or_insert_default().ports;
                    ports.extend(known);
                    names.extend(unknown_names);
                    // A port in host mode is open only on the nodes of its tasks, so their placement matters too.
                    if ports.iter().any(|it| !it.is_ingress()) {
                        names.extend(unknown.names_of_placement());
                    }
                }

                // Alternative deploys of a stack can have services of the same name, so a running number is the key.
                specs.services.insert(format!("{:06}", specs.services.len()), spec);
            }
        }
        // Name a template's placeholders as the stack file has them.
        names.iter().map(|it| self.stand_ins.in_value(it)).collect()
    }
}
