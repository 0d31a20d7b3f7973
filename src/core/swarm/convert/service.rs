//! Converts a service, running the checks in the same order as Docker.

use crate::source::Named;
use crate::stack::StackProblemDetails;
use crate::stack::fault::{Crash, Undecodable};
use crate::stack::field::known_items;
use crate::stack::model::{Service, UpdateConfig, text};
use crate::swarm::convert::task::{log_driver, placement};
use crate::swarm::convert::{IMAGE_LABEL, SpecConverter, map, owned};
use crate::swarm::spec::{
    EndpointSpec, GlobalMode, Mode, PortConfig, ServiceSpec, TaskSpec, UpdateConfig as UpdateSpec,
};
use crate::value::keyword::ServiceMode;
use crate::value::release::Release;

impl SpecConverter<'_> {
    /// Converts a service. The parts that can fail come first, in the order of Docker's errors.
    pub(super) fn service(&mut self, service: &Named<Service>) -> ServiceSpec {
        let secrets = self.secret_references(service);
        let configs = self.config_references(service);
        let mode = self.mode(service);
        let mounts = self.mounts(service);
        let resources = self.resources(service);
        let restart_policy = self.restart_policy(service);
        let healthcheck = self.healthcheck(service);
        let networks = self.attachments(service);
        let mut privileges = self.privileges(service, &configs);
        // Docker ignores `security_opt`, but a deploy tool such as doco-cd sends it.
        if self.stack.tool.applies_security_options {
            for option in known_items(&service.security_opt) {
                privileges.apply_security_option(option);
            }
        }
        // Docker accepts a null ulimit until this point, and then crashes on it.
        for limit in service.ulimits.iter().filter(|it| it.is_null) {
            let found = "null".to_owned();
            let fault = Undecodable::Crash(Crash::NoLimit);
            self.refuse(StackProblemDetails::Undecodable { found, fault }, limit.place);
        }

        let mut container_spec = self.container(service);
        container_spec.secrets = secrets;
        container_spec.configs = configs;
        container_spec.mounts = mounts;
        container_spec.healthcheck = healthcheck;
        container_spec.privileges = Some(privileges);

        let deploy = service.deploy.as_ref();
        let labels = deploy.map_or_default(|it| map(&it.labels));
        let mut labels = self.namespace_label(labels);
        labels.insert(IMAGE_LABEL.to_owned(), owned(service.image.as_ref()));

        ServiceSpec {
            name: self.namespace.qualify(&service.name.value),
            labels,
            task_template: TaskSpec {
                container_spec,
                resources: Some(resources),
                restart_policy,
                placement: Some(placement(service)),
                networks,
                log_driver: log_driver(service),
                ..TaskSpec::default()
            },
            mode,
            update_config: deploy.and_then(|it| it.update_config.as_ref()).map(update),
            rollback_config: deploy.and_then(|it| it.rollback_config.as_ref()).map(update),
            endpoint_spec: Some(endpoint(service, self.stack.release)),
        }
    }

    /// Converts `mode` and `replicas`. Reports an unknown mode, and replicas of a global service.
    fn mode(&mut self, service: &Named<Service>) -> Mode {
        let Some(deploy) = &service.deploy else { return Mode::default() };
        let replicas = deploy.replicas.as_ref().map(|it| it.value);
        let mode = text(deploy.mode.as_ref());
        let place = deploy.mode.as_ref().map_or(deploy.place, |it| it.place);

        match (ServiceMode::in_stack_file(mode), &deploy.replicas) {
            (Some(ServiceMode::Global | ServiceMode::GlobalJob), Some(replicas)) => {
                let fact = StackProblemDetails::ReplicasWithoutReplicated { mode: mode.to_owned() };
                self.refuse(fact, replicas.place);
                Mode::Global(GlobalMode {})
            }
            (Some(kind), _) => Mode::new(kind, replicas),
            (None, _) => {
                let fact = StackProblemDetails::UnknownMode { mode: mode.to_owned() };
                self.refuse(fact, place);
                Mode::default()
            }
        }
    }
}

fn update(it: &UpdateConfig) -> UpdateSpec {
    UpdateSpec {
        parallelism: it.parallelism.as_ref().map_or(1, |it| it.value),
        delay: it.delay.as_ref().map_or(0, |it| it.value),
        failure_action: owned(it.failure_action.as_ref()),
        monitor: it.monitor.as_ref().map_or(0, |it| it.value),
        max_failure_ratio: it.max_failure_ratio.as_ref().map_or(0.0, |it| it.value),
        order: owned(it.order.as_ref()),
    }
}

/// Returns the key by which Docker 29 sorts ports.
fn order(port: &PortConfig) -> (u32, u32, &str, &str) {
    (port.published_port, port.target_port, &port.protocol, &port.publish_mode)
}

/// Converts `ports` and `endpoint_mode`, with the ports in the order in which the client of this `release` sends them.
/// A port number that is not set becomes 0.
fn endpoint(service: &Service, release: Release) -> EndpointSpec {
    let port = |port: &crate::stack::model::Port| PortConfig {
        name: String::new(),
        protocol: owned(port.protocol.as_ref()),
        target_port: port.target.as_ref().map_or(0, |target| target.value),
        published_port: port.published.as_ref().map_or(0, |published| published.value),
        publish_mode: owned(port.mode.as_ref()),
    };
    let mut ports: Vec<_> = service.ports.iter().map(port).collect();
    match release {
        // Docker 28 compares only the published port. Its sort keeps ties in file order for up to 12 ports. With more,
        // their real order is not known.
        Release::V28 => ports.sort_by_key(|it| it.published_port),
        Release::V29 => ports.sort_by(|a, b| order(a).cmp(&order(b))),
    }

    let mode = service.deploy.as_ref().and_then(|it| it.endpoint_mode.as_ref());
    EndpointSpec { mode: owned(mode).to_lowercase(), ports }
}
