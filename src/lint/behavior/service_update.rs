//! Pairs a service with its earlier version, in one form, so that a model can read both in the same way.

use swarm_plan_core::image::image_repository_name;
use swarm_plan_core::plan::diff::{Change, Diff, Object, Outcome, revealed};
use swarm_plan_core::private::StoredHash;
use swarm_plan_core::source::{Named, Spanned, ValueLocation};
use swarm_plan_core::stack::field::FieldValue;
use swarm_plan_core::stack::model::{Deploy, Healthcheck, Port, Text, Variable};
use swarm_plan_core::stack::{Service, Stack};
use swarm_plan_core::swarm::spec::{PortConfig, ServiceSpec};

/// A service that exists before and after a deploy.
#[derive(Clone, Copy)]
pub struct ServiceUpdate<'a> {
    pub change: &'a Change,
    pub service: &'a Named<Service>,
    pub old: &'a ServiceSpec,
    pub new: &'a ServiceSpec,
}

impl<'a> ServiceUpdate<'a> {
    /// Returns all such services of a stack, including those that stay the same.
    pub fn all(diff: &'a Diff, stack: &'a Stack) -> Vec<Self> {
        let services = diff.changes().filter(|it| it.object == Object::Service);
        let updates = services.filter_map(|change| {
            let key = change.key.as_ref()?;
            let old = &diff.running.service(&change.name)?.spec;
            Some(Self {
                change,
                old,
                new: diff.specs.services.get(key)?,
                service: stack.service(key)?,
            })
        });
        updates.collect()
    }

    pub fn is_edited(self) -> bool {
        !self.change.fields.is_empty()
    }

    /// Whether the image gets another name, and not just another tag. It can then have other files and ports.
    pub(crate) fn replaces_image(self) -> bool {
        let [old, new] = [self.old, self.new].map(|it| &it.task_template.container_spec.image);
        image_repository_name(old) != image_repository_name(new)
    }

    /// Returns the names of the changed or removed variables of which a snapshot has only the hash.
    pub fn hashed_variables(self) -> Vec<String> {
        let old = revealed(self.old, self.new).task_template.container_spec.env;
        let hashed = old.iter().filter_map(|it| it.split_once('='));
        let hashed = hashed.filter(|(_, value)| StoredHash::read(value).is_some());
        // A value that only the deploy knows might be the old one.
        let is_changed = |name: &str| {
            let end = format!(".Env[{name}]");
            self.change
                .fields
                .iter()
                .any(|it| it.path.ends_with(&end) && it.outcome != Outcome::Unknown)
        };
        hashed.filter(|(name, _)| is_changed(name)).map(|(name, _)| name.to_owned()).collect()
    }

    /// Rebuilds the version of the service before the deploy from its old spec, so that it can be read like a service
    /// of a stack file. It has only the settings that [`service_of`] returns.
    ///
    /// A snapshot of a swarm stores possible secrets as hashes. Those that match a value of the new spec get that value
    /// back.
    pub(crate) fn earlier_service(self) -> Named<Service> {
        let mut earlier = service_of(&revealed(self.old, self.new));
        let mut fields = self.change.fields.iter();
        let ports_change =
            fields.any(|it| it.path.contains("Ports") && it.outcome != Outcome::Unknown);
        // A port with an unknown published number may have no counterpart in the old spec. Unless the ports are known
        // to change, assume that the earlier version had it too.
        if !ports_change {
            let is_omitted = |port: &&Port| {
                let target = |port: &Port| port.target.as_ref().map(|target| target.value);
                FieldValue::of(&port.published).is_unknown()
                    && earlier.ports.iter().all(|it| target(it) != target(port))
            };
            let omitted: Vec<_> = self.service.ports.iter().filter(is_omitted).cloned().collect();
            earlier.ports.extend(omitted);
        }
        Named { name: self.service.name.clone(), value: earlier }
    }
}

/// Returns the image, command, variables, health check, ports and labels of a spec, without locations.
pub fn service_of(spec: &ServiceSpec) -> Service {
    let container = &spec.task_template.container_spec;
    let texts = |words: &[String]| words.iter().map(|it| text(it)).collect::<Vec<_>>();
    let variables = container.env.iter().filter_map(|it| it.split_once('='));
    let labels = spec.labels.iter().map(|(name, it)| Named { name: text(name), value: text(it) });

    Service {
        image: Some(text(&container.image)),
        entrypoint: Some(texts(&container.command)).filter(|it| !it.is_empty()),
        command: Some(texts(&container.args)).filter(|it| !it.is_empty()),
        environment: variables.map(variable).collect(),
        healthcheck: container
            .healthcheck
            .as_ref()
            .map(|it| Healthcheck { test: texts(&it.test), ..Healthcheck::default() }),
        ports: spec.endpoint_spec.iter().flat_map(|it| &it.ports).map(port).collect(),
        deploy: Some(Box::new(Deploy { labels: labels.collect(), ..Deploy::default() })),
        ..Service::default()
    }
}

fn variable((name, value): (&str, &str)) -> Variable {
    Variable { name: text(name), value: Some(text(value)), ..Variable::default() }
}

fn port(config: &PortConfig) -> Port {
    let number = |it| Some(Spanned::new(it, ValueLocation::default()));
    Port {
        target: number(config.target_port),
        published: number(config.published_port),
        protocol: Some(text(&config.protocol)),
        ..Port::default()
    }
}

fn text(value: &str) -> Text {
    Text::new(value.to_owned(), ValueLocation::default())
}
