//! Takes the stand-ins for unknown values out of the specs.

use std::sync::Arc;

use serde_json::{Value, json};

use crate::source::{Named, Spanned, ValueLocation};
use crate::stack::model::{FileObject, FileReference, Mount, Port, Service, UpdateConfig, text};
use crate::stack::placeholder::{self, Placeholders};
use crate::stack::{Stack, Volume};
use crate::swarm::spec::{ContainerSpec, ServiceSpec, Specs};
use crate::swarm::unknown::{CONSTRAINTS, MODE, PORTS, ServiceUnknowns, UnknownSpecPart};
use crate::value::constraint;
use crate::value::keyword::MountType;
use crate::value::namespace::Namespace;

/// Takes values that only the deploy knows, such as numbers and keywords, out of the `specs`, and records them in
/// `specs.facts`. Free text, such as an image or a label, keeps its `${NAME}`.
///
/// For `replicas: ${COUNT}`, a converted spec has a stand-in number, which must not be planned or compared like a real
/// one.
pub fn withdraw(stack: &Stack, namespace: &str, specs: &mut Specs) {
    if stack.unknown_values.names.is_empty() {
        return;
    }

    let names = Arc::new(stack.unknown_values.names.clone());
    // A network with `driver: ${DRIVER}` is assumed to get the default driver.
    for network in specs.networks.values_mut().filter(|it| names.occur_in(&it.driver)) {
        "overlay".clone_into(&mut network.driver);
    }

    // A volume's driver is a part of each mount that uses it, so an unknown one makes those mounts unknown.
    let has_unknown_driver = |it: &&Named<Volume>| names.occur_in(text(it.driver.as_ref()));
    let volumes = stack.volumes.iter().filter(has_unknown_driver);
    let drivers = volumes.map(|it| (it.name.value.as_str(), text(it.driver.as_ref()))).collect();
    let mut work = Withdrawal { stack, namespace, names: &names, drivers, parts: Vec::new() };

    for service in &stack.services {
        let Some(spec) = specs.services.get_mut(&service.name.value) else { continue };
        work.lists(service, spec);
        work.fields(service, spec);
        let parts = std::mem::take(&mut work.parts);
        specs.facts.entry(spec).unknown =
            Some(ServiceUnknowns { names: Arc::clone(&names), parts });
    }
}

struct Withdrawal<'a> {
    stack: &'a Stack,
    namespace: &'a str,
    names: &'a Placeholders,
    /// The unknown drivers, by the key of their volume.
    drivers: rustc_hash::FxHashMap<&'a str, &'a str>,
    parts: Vec<UnknownSpecPart>,
}

/// Returns the place of an optional value.
fn at<T>(value: Option<&Spanned<T>>) -> Option<ValueLocation> {
    value.map(|it| it.place)
}

impl<'a> Withdrawal<'a> {
    /// Returns the text at a place if its value is unknown.
    fn unknown(&self, place: Option<ValueLocation>) -> Option<&'a str> {
        self.stack.unknown_values.text(place?)
    }

    /// Returns a known value as JSON, and an unknown one as its text.
    fn value<T: Clone + Into<Value>>(&self, value: Option<&Spanned<T>>) -> Value {
        let known = || value.map_or_default(|it| it.value.clone().into());
        self.unknown(at(value)).map_or_else(known, Value::from)
    }

    fn add_item(&mut self, pointer: &'static str, mut value: Value) {
        if let Value::Object(fields) = &mut value {
            fields.retain(|_, it| !it.is_null() && *it != false && *it != "" && *it != 0);
        }
        self.parts.push(UnknownSpecPart { pointer, value, is_item: true });
    }

    /// Removes the numbers, flags and keywords whose values only the deploy knows from `spec`, and records each in
    /// `self.parts` with its JSON pointer and its text.
    ///
    /// For a value such as `memory: ${MEMORY}`, the loader has put in a stand-in. If that stayed in the spec, a
    /// plan could fail because of a number that the user never wrote.
    fn fields(&mut self, service: &Service, spec: &mut ServiceSpec) {
        let places = places(service).into_iter();
        let unknown = places.filter_map(|(pointer, place)| Some((pointer, self.unknown(place)?)));
        let mut unknown: Vec<_> = unknown.collect();
        if unknown.is_empty() {
            return;
        }

        let mut json = serde_json::to_value(&*spec).unwrap_or_default();
        // `places` lists `replicas` twice: for a replicated service and for a job. Keep the one that this spec has.
        unknown.retain(|(pointer, _)| {
            !pointer.starts_with("/Mode/") || json.pointer(pointer).is_some()
        });
        // With `mode: ${MODE}`, all of `Mode` is removed, so the `replicas` inside it need no part of their own.
        if unknown.iter().any(|(pointer, _)| *pointer == MODE) {
            unknown.retain(|(pointer, _)| !pointer.starts_with("/Mode/"));
        }

        for (pointer, text) in unknown {
            let (parent, key) = pointer.rsplit_once('/').unwrap_or_default();
            // `Parallelism` is recorded as unknown, but stays in the spec. Removing it would make it 0, which updates
            // all tasks at once, while its stand-in is the default.
            if let Some(Value::Object(fields)) = json.pointer_mut(parent)
                && key != "Parallelism"
            {
                fields.remove(key);
            }
            self.parts.push(UnknownSpecPart { pointer, value: text.into(), is_item: false });
        }

        if let Ok(rest) = serde_json::from_value(json) {
            *spec = rest;
        }
    }

    /// Removes list items such as constraints, ports and mounts from a `spec` if they have a value that only the deploy
    /// knows, as `${PORT}:80` does, and records them in `self.parts`.
    fn lists(&mut self, service: &Service, spec: &mut ServiceSpec) {
        let task = &mut spec.task_template;
        if let Some(placement) = &mut task.placement {
            let names = self.names;
            // A constraint that no value makes valid stays in the spec, so that the manager's refusal is reported.
            let is_unknown = |it: &mut String| names.occur_in(it) && may_be_valid(it);
            for constraint in placement.constraints.extract_if(.., is_unknown) {
                self.add_item(CONSTRAINTS, constraint.into());
            }
        }

        // A network with an unknown name only needs to be recorded, because the converter has already left it out.
        for network in service.networks.iter().filter(|it| self.names.occur_in(&it.name.value)) {
            self.add_item("/TaskTemplate/Networks", network.name.value.as_str().into());
        }

        if let Some(endpoint) = &mut spec.endpoint_spec {
            for port in &service.ports {
                self.port(port, &mut endpoint.ports);
            }
        }

        self.container_lists(service, &mut task.container_spec);
    }

    /// Removes the mounts, secrets, configs and ulimits that have an unknown field from `container`, and records
    /// them in `self.parts`.
    ///
    /// For `nofile: ${LIMIT}`, the spec has only a stand-in, which must not be validated or compared like a real
    /// value. Each item is removed as a whole. Mounts, secrets and configs are identified by target, and ulimits by
    /// name. `mount` and `reference` record the item, and say whether it must go.
    ///
    /// Capabilities are text and stay in the spec, but one that is just a variable gets its written form back.
    fn container_lists(&mut self, service: &Service, container: &mut ContainerSpec) {
        for name in container.capability_add.iter_mut().chain(&mut container.capability_drop) {
            // The converter has turned `${CAP}` into `CAP_${CAP}`. Undo that, because the value may be `ALL`, to which
            // Docker gives no prefix.
            if let Some(rest) =
                name.strip_prefix("CAP_").filter(|it| self.names.is_single_placeholder(it))
            {
                *name = rest.to_owned();
            }
        }

        for mount in &service.volumes {
            if self.mount(mount) {
                container.mounts.retain(|it| it.target != text(mount.target.as_ref()));
            }
        }

        for secret in &service.secrets {
            if let Some(target) = self.reference("/TaskTemplate/ContainerSpec/Secrets", secret) {
                container
                    .secrets
                    .retain(|sent| sent.file.as_ref().is_none_or(|file| file.name != target));
            }
        }
        for config in &service.configs {
            if let Some(target) = self.reference("/TaskTemplate/ContainerSpec/Configs", config) {
                container
                    .configs
                    .retain(|sent| sent.file.as_ref().is_none_or(|file| file.name != target));
            }
        }

        for limit in &service.ulimits {
            let Some(written) = self.unknown(Some(limit.value.place)) else { continue };
            container.ulimits.retain(|it| it.name != limit.name.value);
            let item = json!({ "Name": limit.name.value, "Soft": written });
            self.add_item("/TaskTemplate/ContainerSpec/Ulimits", item);
        }
    }

    /// If `port` has a field whose value only the deploy knows, removes it from `sent`, the ports of the spec, and
    /// records it in `self.parts` as it is written.
    ///
    /// For `${PORT}:80`, the spec has a stand-in number, which could seem to conflict with another port.
    fn port(&mut self, port: &Port, sent: &mut Vec<crate::swarm::spec::PortConfig>) {
        let target = port.target.as_ref();
        let published = port.published.as_ref();
        let protocol = port.protocol.as_ref();
        let mode = port.mode.as_ref();
        let places = [at(target), at(published), at(protocol), at(mode)];
        if places.iter().all(|it| self.unknown(*it).is_none()) {
            return;
        }

        let number = |value: Option<&Spanned<u32>>| value.map_or(0, |it| it.value);
        let stand_in = sent.iter().position(|config| {
            config.target_port == number(target)
                && config.published_port == number(published)
                && config.protocol == text(protocol)
                && config.publish_mode == text(mode)
        });
        if let Some(position) = stand_in {
            sent.remove(position);
        }

        // In the short syntax, as in `${PORT}:80`, all fields come from one text. An unknown field is therefore
        // recorded as just the variables of that text, here `${PORT}`.
        let only_variables = |value: Value| match value.as_str() {
            Some(text) if port.short && self.names.occur_in(text) => {
                let variables = self.names.names_in(text).map(|name| ["${", name, "}"].concat());
                variables.collect::<String>().into()
            }
            _ => value,
        };
        let item = json!({
            "Protocol": only_variables(self.value(protocol)),
            "TargetPort": only_variables(self.value(target)),
            "PublishedPort": only_variables(self.value(published)),
            "PublishMode": self.value(mode),
        });
        self.add_item(PORTS, item);
    }

    /// Records a mount in `self.parts` if its type, volume or flags have a value that only the deploy knows.
    /// Returns whether it did, in which case the caller removes the mount from the spec.
    ///
    /// For example, `${DATA}:/data` could be a volume or a directory. The record has only the fields that are
    /// needed to recognize the mount in a running service.
    fn mount(&mut self, mount: &Mount) -> bool {
        let source = text(mount.source.as_ref());
        let is_volume =
            MountType::in_stack_file(text(mount.kind.as_ref())) == Some(MountType::Volume);
        // The type of `./${DIR}:/data` is certain, although it is derived from a source with a variable.
        let is_short_bind = mount.short && !is_volume;
        let target = text(mount.target.as_ref());
        // This is the `driver` of the top-level volume, if only the deploy knows it.
        let unknown_driver = self.drivers.get(source).copied();

        let has_unknown_flag = self.unknown(at(mount.read_only.as_ref())).is_some();
        let has_unknown_type = self.unknown(at(mount.kind.as_ref())).is_some() && !is_short_bind;
        let has_unknown_volume =
            is_volume && (self.names.occur_in(source) || unknown_driver.is_some());
        if !(has_unknown_flag || has_unknown_type || has_unknown_volume) {
            return false;
        }

        // The part names the source only if it is unknown. A volume such as `data_${STAGE}` gets the stack's prefix. A
        // source that starts with a variable stays as it is, because it may turn out to be a path.
        let source = if !self.names.occur_in(source) {
            String::new()
        } else if is_volume && !source.starts_with('$') {
            Namespace(self.namespace).qualify(source)
        } else {
            source.to_owned()
        };
        let kind = mount.kind.as_ref().filter(|it| self.names.occur_in(it));
        let item = json!({
            "Type": self.value(kind),
            "Source": source,
            "Target": target,
            "ReadOnly": self.value(mount.read_only.as_ref()),
            "VolumeOptions": unknown_driver.map(|it| json!({ "DriverConfig": { "Name": it } })),
        });
        self.add_item("/TaskTemplate/ContainerSpec/Mounts", item);
        true
    }

    /// Returns the name in the swarm of the object that an unknown `source` selects among the `declared` ones.
    ///
    /// If the deploy fills in the key of the declaration too, as in `site.{{version}}`, the name follows from the source.
    /// Otherwise, all of it is unknown.
    fn object_name(&self, source: &str, declared: &[Named<FileObject>]) -> String {
        let is_named_by_key = |it: &Named<FileObject>| {
            self.stack.unknown.has_mark(&it.name.value)
                && it.value.name.is_none()
                && it.external.is_none()
        };
        let mut candidates =
            declared.iter().filter(|it| self.names.may_equal(source, &it.name.value)).peekable();
        if candidates.peek().is_some() && candidates.all(is_named_by_key) {
            Namespace(self.namespace).qualify(source)
        } else {
            format!("${{{}}}", self.names.names_in(source).next().unwrap_or_default())
        }
    }

    /// Records a service's secret or config in `self.parts` if only the deploy knows its `source` or `mode`. Returns
    /// its target in that case, by which the caller removes it from the spec.
    ///
    /// `pointer` is the JSON pointer of the spec's list. The record has only what is needed to recognize the item in a
    /// running service.
    fn reference<'r>(
        &mut self,
        pointer: &'static str,
        written: &'r FileReference,
    ) -> Option<&'r str> {
        let target = text(written.target.as_ref().or(written.source.as_ref()));
        let item = match (
            self.unknown(at(written.source.as_ref())),
            self.unknown(at(written.mode.as_ref())),
        ) {
            // In `secrets: ["${KEY}"]`, the target is unknown too, so only the text is recorded.
            (Some(source), _) if written.target.is_none() => source.into(),
            (Some(source), _) => {
                let (key, declared) = if pointer.ends_with("Secrets") {
                    ("SecretName", &self.stack.secrets)
                } else {
                    ("ConfigName", &self.stack.configs)
                };
                json!({ "File": { "Name": target }, key: self.object_name(source, declared) })
            }
            (None, Some(mode)) => json!({ "File": { "Name": target, "Mode": mode } }),
            (None, None) => return None,
        };

        self.add_item(pointer, item);
        Some(target)
    }
}

/// Whether some values make a constraint valid. An unknown part is one word, or all that follows it.
fn may_be_valid(constraint: &str) -> bool {
    !constraint.contains('=') || constraint::read(&placeholder::replace(constraint, "xx")).is_ok()
}

/// Lists the fields that can't keep a `${NAME}` in the spec, because they are numbers, flags or keywords, not free
/// text.
///
/// Each has its JSON pointer in the spec, and the location of its value in the stack file, or `None` if it is not
/// set. For example, `deploy.replicas` has `/Mode/Replicated/Replicas`. The caller removes the fields whose values
/// are unknown.
fn places(service: &Service) -> Vec<(&'static str, Option<ValueLocation>)> {
    // Pairs each field of a section of the model with its JSON pointer, `PREFIX/NAME`.
    macro_rules! places {
        ($section:expr, $prefix:literal: $($field:ident $name:literal),*) => {
            [$((concat!($prefix, "/", $name), $section.and_then(|it| at(it.$field.as_ref())))),*]
        };
    }
    macro_rules! update {
        ($section:expr, $prefix:literal) => {{
            let section: Option<&UpdateConfig> = $section;
            places!(section, $prefix: parallelism "Parallelism", delay "Delay", monitor "Monitor",
                failure_action "FailureAction", max_failure_ratio "MaxFailureRatio", order "Order")
        }};
    }

    let deploy = service.deploy.as_deref();
    let limits = deploy.and_then(|it| it.resources.limits.as_ref());
    let reservations = deploy.and_then(|it| it.resources.reservations.as_ref());
    let restart = deploy.and_then(|it| it.restart_policy.as_ref());
    // The short `restart` only counts if there is no `restart_policy`.
    let without_policy = restart.is_none().then_some(service);
    let health = service.healthcheck.as_ref();

    [
        &places!(deploy, "": mode "Mode", replicas "Mode/Replicated/Replicas",
            replicas "Mode/ReplicatedJob/TotalCompletions", endpoint_mode "EndpointSpec/Mode")[..],
        &update!(deploy.and_then(|it| it.update_config.as_ref()), "/UpdateConfig"),
        &update!(deploy.and_then(|it| it.rollback_config.as_ref()), "/RollbackConfig"),
        &places!(limits, "/TaskTemplate/Resources/Limits": cpus "NanoCPUs", memory "MemoryBytes"),
        &places!(reservations, "/TaskTemplate/Resources/Reservations": cpus "NanoCPUs",
            memory "MemoryBytes"),
        &places!(restart, "/TaskTemplate/RestartPolicy": condition "Condition", delay "Delay",
            max_attempts "MaxAttempts", window "Window"),
        &places!(without_policy, "/TaskTemplate": restart "RestartPolicy"),
        &places!(deploy.map(|it| &it.placement), "/TaskTemplate/Placement":
            max_replicas_per_node "MaxReplicas"),
        &places!(service.logging.as_ref(), "/TaskTemplate/LogDriver": driver "Name"),
        &places!(health, "/TaskTemplate/ContainerSpec/Healthcheck": interval "Interval",
            timeout "Timeout", retries "Retries", start_period "StartPeriod",
            start_interval "StartInterval", disable "Test"),
        &places!(Some(service), "/TaskTemplate/ContainerSpec": read_only "ReadOnly", tty "TTY",
            stdin_open "OpenStdin", stop_grace_period "StopGracePeriod", isolation "Isolation"),
    ]
    .concat()
}
