//! Reads strings such as commands, labels and variables from the specs of services and networks, for [`RunningTexts`]
//! and [`WrittenTexts`] to compare.

mod fields;
#[cfg(test)]
mod tests;

use std::collections::BTreeMap;

use crate::cluster::TaskError;
use crate::cluster::running::{DeployedState, RunningService};
use crate::plan::diff::revealed;
use crate::private::StoredHash;
use crate::stack::placeholder::Placeholders;
use crate::stack::running_text::{
    DifferingObject, ObjectName, RunningTexts, TextField, WrittenTexts,
};
use crate::swarm::convert::IMAGE_LABEL;
use crate::swarm::spec::{ServiceSpec, Specs};
use crate::swarm::unknown::ServiceUnknowns;

impl RunningTexts {
    /// Collects the strings, such as commands and labels, in which the `running` swarm differs from the `specs` of a
    /// `stack`. A report can quote them, so they must be searched for the values of secret variables.
    ///
    /// `unknown` has the variables whose values only the deploy knows. Unless the result is empty, the caller must
    /// add the strings of the stack files with [`Self::set_files`].
    pub fn new(
        stack: &str,
        specs: &Specs,
        unknown: &Placeholders,
        running: &DeployedState,
    ) -> Self {
        let sent: BTreeMap<&str, _> = specs.services.values().map(|it| (&*it.name, it)).collect();
        let mut objects = Vec::new();
        for (name, spec) in &sent {
            let service = running.services.get(*name);
            objects.extend(service.map(|it| compare_service(it, spec, unknown)));
        }
        // Reports also mention the services that still run, but that the stack files have dropped.
        for (_, service) in running.services_of(stack).filter(|(name, _)| !sent.contains_key(name))
        {
            let name = ObjectName::Service(service.spec.name.clone());
            objects.push(DifferingObject::of_orphan(name, fields::of_service(&service.spec)));
        }
        for (name, spec) in &specs.networks {
            // A network that the deploy creates has no running strings.
            let Some(network) = running.networks.get(name) else { continue };
            let [sent, running] = [spec, &network.spec].map(fields::of_network);
            objects.push(DifferingObject::new(
                ObjectName::Network(name.clone()),
                sent,
                running,
                unknown,
            ));
        }

        Self::of(objects)
    }
}

/// Collects the strings in which a running `service` differs from the `spec` that a deploy sends. That includes its
/// previous spec, which Swarm keeps for a rollback.
fn compare_service(
    service: &RunningService,
    spec: &ServiceSpec,
    unknown: &Placeholders,
) -> DifferingObject {
    // A snapshot has hashes in the place of private values. A hash of what `spec` sends is no difference, so it is
    // turned back into that value.
    let current = revealed_fields(&service.spec, spec);
    let previous = service.previous.iter().flat_map(|it| revealed_fields(it, spec));
    let previous = previous.filter(|it| !current.contains(it)).collect();

    // Even if no string changes, a report can quote the previous spec if a task has an error or the image is new.
    let has_errors =
        service.tasks.iter().flat_map(|it| &it.all).any(|it| it.error != TaskError::None);
    let has_new_image = service.spec.labels.get(IMAGE_LABEL).is_some_and(|running| {
        spec.labels.get(IMAGE_LABEL).is_some_and(|it| !unknown.may_equal(it, running))
    });

    let name = ObjectName::Service(spec.name.clone());
    let mut object = DifferingObject::new(name, fields::of_service(spec), current, unknown);
    object.add_previous(previous, has_errors || has_new_image, unknown);
    object
}

/// Returns the strings of a `running` spec. If it has the hash of a value of the `sent` one, the result has that value.
fn revealed_fields(running: &ServiceSpec, sent: &ServiceSpec) -> Vec<TextField> {
    let fields = fields::of_service(running);
    if fields.iter().any(|it| StoredHash::occurs_in(&it.text)) {
        return fields::of_service(&revealed(running, sent));
    }
    fields
}

impl WrittenTexts {
    /// Collects the strings of the `specs`, in which these variables are `unknown`.
    pub fn new(specs: &Specs, unknown: &Placeholders) -> Self {
        let mut texts = Self::empty(unknown);
        for spec in specs.services.values() {
            let name = ObjectName::Service(spec.name.clone());
            texts.add(name, fields::of_service(spec));
        }
        for (name, spec) in &specs.networks {
            texts.add(ObjectName::Network(name.clone()), fields::of_network(spec));
        }
        texts
    }

    /// Adds the constraints with unknown values, which only the `facts` about the `specs` have.
    #[must_use]
    pub fn with_unknown_constraints(mut self, specs: &Specs) -> Self {
        for spec in specs.services.values() {
            let constraints =
                specs.facts.of(spec).unknown.iter().flat_map(ServiceUnknowns::constraints);
            self.add(ObjectName::Service(spec.name.clone()), fields::of_constraints(constraints));
        }
        self
    }

    /// Whether other values of single variables are enough to explain the strings that an update changed in a spec.
    pub fn explains_update(&self, previous: &ServiceSpec, running: &ServiceSpec) -> bool {
        let before = fields::of_service(previous);
        let mut changed = fields::of_service(running);
        changed.retain(|it| !before.contains(it) && !StoredHash::occurs_in(&it.text));
        self.explains(&ObjectName::Service(running.name.clone()), &changed)
    }
}
