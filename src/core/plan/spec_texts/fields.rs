//! Lists the fields of a spec that have free text, and so can have a secret.

use crate::stack::running_text::{FieldKind, TextField};
use crate::swarm::spec::{Map, NetworkSpec, ServiceSpec};

/// The start of the labels and options that Docker adds itself.
const ADDED_BY_DOCKER: [&str; 2] = ["com.docker.stack.", "com.docker.network."];

#[derive(Default)]
struct Fields(Vec<TextField>);

impl Fields {
    fn add(&mut self, kind: FieldKind, place: String, text: &str) {
        if !text.is_empty() {
            self.0.push(TextField { kind, place, text: text.to_owned() });
        }
    }

    fn add_map(&mut self, name: &str, map: &Map) {
        for (key, value) in map {
            if !ADDED_BY_DOCKER.iter().any(|it| key.starts_with(it)) {
                // An entry without a value counts too, because its key can have a secret.
                let place = format!("{name} {key}");
                self.0.push(TextField { kind: FieldKind::Other, place, text: value.clone() });
            }
        }
    }
}

/// Returns the strings of a service's spec that can have a secret. Images and the names of objects are left out,
/// because reports always show them.
///
/// Each has a *place*, such as `variable DB_URL`, by which the same string is found in another version of the spec.
pub(super) fn of_service(spec: &ServiceSpec) -> Vec<TextField> {
    let task = &spec.task_template;
    let container = &task.container_spec;
    let mut fields = Fields::default();

    // The first word of a health check is `CMD`, `CMD-SHELL` or `NONE`.
    let test = container.healthcheck.as_ref().and_then(|it| it.test.get(1..)).unwrap_or_default();
    let commands =
        [("entrypoint", &*container.command), ("command", &*container.args), ("test", test)];
    for (place, words) in commands {
        fields.add(FieldKind::Command, place.to_owned(), &words.join(" "));
    }
    for (name, value) in container.env.iter().filter_map(|it| it.split_once('=')) {
        fields.add(FieldKind::Variable, format!("variable {name}"), value);
    }

    let single =
        [("user", &container.user), ("dir", &container.dir), ("name", &container.hostname)];
    let hosts = container.hosts.iter().map(|it| ("host", it));
    for (place, text) in single.into_iter().chain(hosts) {
        fields.add(FieldKind::Other, place.to_owned(), text);
    }
    let constraints = task.placement.iter().flat_map(|it| &it.constraints);
    fields.0.extend(of_constraints(constraints.map(String::as_str)));

    let dns = container.dns_config.iter();
    let dns = dns.flat_map(|it| it.nameservers.iter().chain(&it.search).chain(&it.options));
    let aliases = task.networks.iter().flat_map(|it| &it.aliases).map(|it| ("alias", it));
    let targets = container.mounts.iter().map(|it| ("target", &it.target));
    for (place, text) in dns.map(|it| ("dns", it)).chain(aliases).chain(targets) {
        fields.add(FieldKind::Other, place.to_owned(), text);
    }

    fields.add_map("label", &spec.labels);
    fields.add_map("container label", &container.labels);
    fields.add_map("sysctl", &container.sysctls);
    if let Some(driver) = &task.log_driver {
        fields.add_map("log option", &driver.options);
    }
    for network in &task.networks {
        fields.add_map("network option", &network.driver_opts);
    }
    for mount in &container.mounts {
        let place = format!("mount {}", mount.target);
        if let Some(volume) = &mount.volume_options {
            fields.add_map(&format!("{place} label"), &volume.labels);
            if let Some(driver) = &volume.driver_config {
                fields.add_map(&format!("{place} option"), &driver.options);
            }
        }
        fields.add(FieldKind::Other, place, &mount.source);
    }
    fields.0
}

/// Returns the fields for some placement `constraints`.
pub(super) fn of_constraints<'a>(constraints: impl Iterator<Item = &'a str>) -> Vec<TextField> {
    let mut fields = Fields::default();
    constraints.for_each(|it| fields.add(FieldKind::Other, "node".to_owned(), it));
    fields.0
}

/// Returns the values of a network's labels and options.
pub(super) fn of_network(spec: &NetworkSpec) -> Vec<TextField> {
    let mut fields = Fields::default();
    fields.add_map("label", &spec.labels);
    if let Some(options) = &spec.options {
        fields.add_map("option", options);
    }
    fields.0
}
