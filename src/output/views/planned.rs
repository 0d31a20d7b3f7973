//! The chosen stacks of one swarm, for `plan` and `ports`.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use swarm_plan_core::cluster::Cluster;
use swarm_plan_core::ports::{self, Purpose};
use swarm_plan_core::stack::Object;
use swarm_plan_core::swarm::spec::Specs;
use swarm_plan_core::swarm::unknown::ServiceUnknowns;
use swarm_plan_core::value::namespace::Namespace;

use crate::analysis::not_checked::NotChecked;
use crate::analysis::outcome::DeployStatus;
use crate::analysis::swarm::{SwarmMember, SwarmModel};
use crate::deploy::judged_swarm::{JudgedStack, RejectedStack, SwarmDeploys, missing_object};
use crate::deploy::{InputError, StackDeploy};
use crate::output::few;
use crate::output::ports::ClosedPorts;
use crate::output::reported_finding::DisprovedPart;
use crate::output::views::{connections, status_findings};
use crate::output::{Connections, ReportedFinding};
use crate::rules;
use crate::rules::framework::duplicates::first_holders;
use crate::rules::framework::finding::FindingOrigin;

impl SwarmDeploys {
    /// Names the swarm after the labels of its chosen stacks.
    pub(crate) fn name(&self) -> String {
        few(&self.chosen().map(StackDeploy::label).collect::<Vec<_>>())
    }

    /// Returns the last file of the only chosen stack, if other stacks share its name and its label lacks that file.
    pub(crate) fn telling_file(&self) -> Option<String> {
        let [deploy] = self.chosen().collect::<Vec<_>>()[..] else { return None };
        let file = deploy.source.files.last()?;
        let is_in_label =
            deploy.source.qualifier.as_ref()?.text.contains(file.file_name()?.to_str()?);
        (!is_in_label).then(|| file.display().to_string())
    }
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
    not_checked: NotChecked,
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
}

impl PlannedSwarm {
    /// Has the deploys judged on the nodes of `cluster`, and describes each judgment. `inspect` gets each too.
    ///
    /// # Errors
    ///
    /// As [`SwarmDeploys::judge`].
    pub(crate) fn new(
        deploys: SwarmDeploys,
        cluster: Cluster,
        are_assumed: bool,
        show_secrets: bool,
        mut inspect: impl FnMut(&JudgedStack),
    ) -> Result<Self, InputError> {
        let names: Vec<String> = deploys.chosen().map(StackDeploy::stack_name).collect();
        let mut accepted = Vec::new();
        let mut connections = Connections::default();
        let mut missing = BTreeSet::new();

        let (swarm, rejected) = deploys.judge(cluster, are_assumed, |judged| {
            inspect(&judged);
            let JudgedStack { inputs, sources, prepared, status_findings, member, index, status } =
                judged;
            let hidden = (!show_secrets).then(|| inputs.secrets(sources, &prepared.stack));
            let hidden = hidden.as_ref();

            let status_findings =
                status_findings::shown(status_findings, sources, hidden, !inputs.in_editor);
            connections.extend(connections::describe(prepared, sources, hidden, inputs, &names));
            let not_checked = inputs.not_checked(&prepared.stack, sources, true);
            if prepared.verdict.is_some() {
                let objects = prepared.stack.problems.iter().filter_map(missing_object);
                missing.extend(objects.map(|(kind, name)| (kind, name.to_owned())));
            }
            let label = inputs.deploy.label();
            accepted.push(Accepted { member, label, index, status, status_findings, not_checked });
        })?;

        let missing_objects = missing.into_iter().map(|(kind, _)| kind).collect();
        Ok(Self { swarm, accepted, rejected, connections, missing_objects })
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
        let all: Vec<_> =
            all.flat_map(|(at, it)| it.status_findings.iter().map(move |it| (at, it))).collect();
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
                let worst = found.entry(Namespace(&member.name).name_of(key)).or_insert(broken);
                *worst = broken.max(*worst);
            }
        }
        found
    }

    /// Returns the checks that could not be made for any of the stacks.
    pub(crate) fn not_checked(&self) -> NotChecked {
        self.accepted.iter().map(|it| &it.not_checked).collect()
    }

    /// Returns the names of the unknown values that decide how many tasks of a service run, or where, by its name.
    pub(crate) fn unknown_placement(&self) -> BTreeMap<String, Vec<String>> {
        let mut unknown = BTreeMap::new();
        for member in self.accepted.iter().map(|it| &it.member) {
            for spec in member.specs.services.values() {
                let names =
                    member.facts.of(spec).as_written().map(ServiceUnknowns::names_of_placement);
                unknown.extend(names.filter(|it| !it.is_empty()).map(|it| (spec.name.clone(), it)));
            }
        }
        unknown
    }

    /// Returns the ports that the stacks or the nodes need, and that the firewalls of the inventory block.
    pub(crate) fn closed_ports(&self) -> Option<ClosedPorts> {
        let simulation = self.swarm.whole();
        let cluster = simulation.cluster();
        if cluster.nodes.iter().all(|it| it.firewall.is_none()) {
            return None;
        }

        let mut specs = Specs::default();
        self.add_published(&mut specs);
        let services: Vec<_> = specs.services.values().collect();
        let mut matrix =
            ports::matrix_of(None, &specs, cluster, &services, &[simulation.schedule()]);

        // The schedule also has the services of stacks that are not chosen.
        let chosen: BTreeSet<&str> = services.iter().map(|it| it.name.as_str()).collect();
        matrix.rows.retain(|row| match &row.purpose {
            Purpose::Ingress(names) | Purpose::Host(names) => !names.is_disjoint(&chosen),
            _ => true,
        });
        matrix.join_ranges(|_| ());
        ClosedPorts::of(&matrix)
    }

    /// Adds the networks and services to `specs`, with all ports whose published number is known. Returns
    /// the names of the unknown values that decide which other ports are open, or on which nodes.
    pub(crate) fn add_published(&self, specs: &mut Specs) -> BTreeSet<String> {
        let mut names = BTreeSet::new();
        for member in self.accepted.iter().map(|it| &it.member) {
            specs.networks.extend(member.specs.networks.clone());
            specs.external_networks.extend(member.specs.external_networks.iter().cloned());
            for mut spec in member.specs.services.values().cloned() {
                if let Some(unknown) = member.facts.of(&spec).unknown.as_ref() {
                    let (known, open) = unknown.ports();
                    let ports = &mut spec.endpoint_spec.get_or_insert_default().ports;
                    ports.extend(known);
                    names.extend(open);
                    if ports.iter().any(|it| !it.is_ingress()) {
                        names.extend(unknown.names_of_placement());
                    }
                }

                // Alternatives can have services of one name.
                specs.services.insert(format!("{:06}", specs.services.len()), spec);
            }
        }
        names
    }
}
