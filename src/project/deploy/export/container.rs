//! Converts the container spec of a running service back to the keys of a stack file.
//!
//! Defaults are left out: `add` skips empty values, `optional` skips `None`, and `text` skips the default that is its
//! last argument. Values that go through `variables` have their passwords replaced by `${NAME}` references.

use std::collections::BTreeMap;

use indexmap::IndexSet;
use swarm_plan_core::secret::Context;
use swarm_plan_core::swarm::spec::{ContainerSpec, FileTarget, HealthConfig, Mount, Ulimit};
use swarm_plan_core::value::keyword::MountType;
use swarm_plan_core::value::mount;
use swarm_plan_core::yaml::emit::Item;

use crate::deploy::export::objects::{self, FileKind};
use crate::deploy::export::service::ServiceWriter;
use crate::deploy::export::value::{self, SparseMapping, literal, number};

/// The permissions of a secret or config by default.
const DEFAULT_MODE: u32 = 0o444;

impl<'w> ServiceWriter<'w, '_> {
    fn container(&self) -> &'w ContainerSpec {
        &self.spec.task_template.container_spec
    }

    /// Adds the entrypoint, command, user, working directory, host name and environment of a running container to its
    /// `service` in the exported file. Unset keys are left out, and passwords become `${NAME}` references.
    pub(super) fn add_process(&mut self, service: &mut SparseMapping) {
        let container = self.container();
        service.add("entrypoint", self.variables.command(&[], &container.command));
        service.add("command", self.variables.command(&container.command, &container.args));
        service.text("user", &container.user, "");
        service.text("working_dir", &container.dir, "");
        service.text("hostname", &container.hostname, "");

        // An entry without a name cannot be a key of the mapping. Of several with the same name, the last one applies.
        let mut environment = BTreeMap::new();
        for entry in container.env.iter().filter(|it| !it.is_empty() && !it.starts_with('=')) {
            let (name, value) =
                entry.split_once('=').map_or((&**entry, None), |(name, it)| (name, Some(it)));
            environment.insert(name, value);
        }
        let entries = environment.into_iter().map(|(name, value)| {
            let value = value.map(|it| self.variables.value(name, it, Context::Environment));
            (name.to_owned(), value.unwrap_or(Item::Null))
        });
        service.add("environment", Item::Map(entries.collect()));
    }

    /// Adds the mounts, secrets, configs and credential spec of a running container to its `service` in the exported
    /// file.
    pub(super) fn add_files(&mut self, service: &mut SparseMapping) {
        let container = self.container();
        service
            .add("volumes", Item::List(container.mounts.iter().map(|it| self.mount(it)).collect()));

        let secrets = container.secrets.iter().filter_map(|it| Some((&it.name, it.file.as_ref()?)));
        let secrets = secrets.map(|(name, file)| self.file(FileKind::Secret, name, file));
        service.add("secrets", Item::List(secrets.collect()));

        // The config of a Windows credential spec is not mounted, so it has `runtime` instead of `file`. It goes under
        // `credential_spec`.
        let configs = container.configs.iter().filter_map(|it| Some((&it.name, it.file.as_ref()?)));
        let configs = configs.map(|(name, file)| self.file(FileKind::Config, name, file));
        service.add("configs", Item::List(configs.collect()));

        if let Some(spec) = container.privileges.as_ref().and_then(|it| it.credential_spec.as_ref())
        {
            let config = container.configs.iter().find(|it| it.runtime.is_some());
            let key = config.map(|it| self.objects.file(FileKind::Config, &it.name));
            let mut credentials = SparseMapping::default();
            credentials.optional("config", key.as_deref().map(literal));
            credentials.text("file", &spec.file, "");
            credentials.text("registry", &spec.registry, "");
            service.add("credential_spec", credentials.into_item());
        }
    }

    /// Adds the health check, the labels and the settings of the container runtime to `service`, which is the running
    /// service's entry in the exported stack file.
    pub(super) fn add_runtime(&mut self, service: &mut SparseMapping) {
        // Defaults are left out: `add` skips an empty or `false` value, and `text` a string that is empty or equals its
        // last argument. `optional` keeps any value that is set, such as `init: false`. `variables.map` replaces
        // passwords by variables.
        let container = self.container();
        service.optional(
            "healthcheck",
            container.healthcheck.as_ref().map(|check| self.healthcheck(check)),
        );
        service.add(
            "labels",
            self.variables.map(&objects::own_labels(&container.labels), Context::Label),
        );

        service.optional("init", container.init.map(Item::Bool));
        service.add("read_only", Item::Bool(container.read_only));
        service.add("tty", Item::Bool(container.tty));
        service.add("stdin_open", Item::Bool(container.open_stdin));
        service.text("stop_signal", &container.stop_signal, "");
        service.optional("stop_grace_period", container.stop_grace_period.map(value::duration));
        service.text("isolation", &container.isolation, "default");

        service.add("cap_add", capabilities(&container.capability_add));
        service.add("cap_drop", capabilities(&container.capability_drop));
        service.add("sysctls", self.variables.map(&container.sysctls, Context::Other));
        service.add("ulimits", Item::Map(container.ulimits.iter().map(ulimit).collect()));

        // A running service can have the same host twice, but Docker rejects duplicates in a stack file.
        let hosts: IndexSet<&String> = container.hosts.iter().collect();
        service.add("extra_hosts", Item::List(hosts.iter().map(|line| extra_host(line)).collect()));
        if let Some(dns) = &container.dns_config {
            service.add("dns", value::list(&dns.nameservers));
            service.add("dns_search", value::list(&dns.search));
        }
    }

    /// Converts the health check of a running container to the `healthcheck` of a stack file, without unset values.
    fn healthcheck(&mut self, check: &HealthConfig) -> Item {
        let has_only_test =
            || *check == HealthConfig { test: check.test.clone(), ..HealthConfig::default() };

        let mut mapping = SparseMapping::default();
        match check.test.as_slice() {
            // `disable: true` gives the test `NONE` and drops all other settings, so it only fits if there are none.
            [kind] if kind == "NONE" && has_only_test() => {
                mapping.insert("disable", Item::Bool(true));
            }
            // Docker turns a plain string, as in `test: curl -f localhost`, into `CMD-SHELL`.
            [kind, script] if kind == "CMD-SHELL" => {
                mapping.insert("test", self.variables.value("test", script, Context::Healthcheck));
            }
            test => mapping.add("test", self.variables.command(&[], test)),
        }

        mapping.duration("interval", check.interval);
        mapping.duration("timeout", check.timeout);
        mapping.add("retries", number(check.retries));
        mapping.duration("start_period", check.start_period);
        mapping.duration("start_interval", check.start_interval);
        mapping.into_item()
    }

    /// Returns an item of a service's `secrets` or `configs`, and declares the object `name` in the top-level section.
    fn file(&mut self, kind: FileKind, name: &str, file: &FileTarget) -> Item {
        let key = self.objects.file(kind, name);
        // The short syntax mounts the file under its key, with root as its owner and the default mode.
        if file.name == key && file.uid == "0" && file.gid == "0" && file.mode == DEFAULT_MODE {
            return literal(&key);
        }

        let mut long = SparseMapping::default();
        long.insert("source", literal(&key));
        long.text("target", &file.name, &key);
        long.text("uid", &file.uid, "0");
        long.text("gid", &file.gid, "0");
        long.optional(
            "mode",
            (file.mode != DEFAULT_MODE).then(|| Item::Raw(format!("0{:03o}", file.mode))),
        );
        long.into_item()
    }

    /// Returns an item of `volumes`, in the short syntax if possible. Also declares the named volume that it uses.
    fn mount(&mut self, mount: &Mount) -> Item {
        // The Engine treats a mount without a type as a bind mount.
        let kind = if mount.kind.is_empty() { MountType::Bind.as_str() } else { &mount.kind };
        let is_named_volume = match mount.mount_type() {
            // A volume without a source is anonymous.
            Some(MountType::Volume) => !mount.source.is_empty(),
            // `group:NAME` selects any CSI volume of a group.
            Some(MountType::Cluster) => !mount.source.starts_with("group:"),
            _ => false,
        };
        // A service refers to a named volume by its key in the top-level `volumes` section.
        let source = if is_named_volume {
            self.objects.volume(&mount.source, mount.volume_options.as_ref(), self.variables)
        } else {
            mount.source.clone()
        };

        let options = mount_options(mount);
        if options.is_empty()
            && let Some(short) = short_mount(kind, &source, mount)
        {
            return literal(&short);
        }

        let mut long = SparseMapping::default();
        long.insert("type", literal(kind));
        long.text("source", &source, "");
        long.insert("target", literal(&mount.target));
        long.add("read_only", Item::Bool(mount.read_only));
        // Options go under the name of the type, as in `tmpfs: {size: …}`. A named pipe uses those of `bind`.
        long.add(
            if mount.has_type(MountType::NamedPipe) { "bind" } else { kind },
            options.into_item(),
        );
        long.into_item()
    }
}

/// Returns the options that the long syntax of a mount has under its type, as in `volume: {nocopy: true}`.
fn mount_options(mount: &Mount) -> SparseMapping {
    let mut options = SparseMapping::default();
    if let Some(bind) = &mount.bind_options {
        options.text("propagation", &bind.propagation, "");
    }
    if let Some(volume) = &mount.volume_options {
        options.add("nocopy", Item::Bool(volume.no_copy));
        options.text("subpath", &volume.subpath, "");
    }
    if let Some(image) = &mount.image_options {
        options.text("subpath", &image.subpath, "");
    }
    options.optional("size", mount.tmpfs_options.as_ref().map(|it| number(it.size_bytes)));
    options
}

/// Returns the short syntax of a mount without options, if Docker reads it as the same mount.
fn short_mount(kind: &str, source: &str, mount: &Mount) -> Option<String> {
    let separator = if source.is_empty() { "" } else { ":" };
    let access = if mount.read_only { ":ro" } else { "" };
    let text = format!("{source}{separator}{}{access}", mount.target);
    let parsed = mount::read(&text).ok()?;
    let is_same = parsed.kind.as_str() == kind
        && parsed.source.as_ref().map_or("", |it| &it.text) == source
        && parsed.target.text == mount.target
        && parsed.read_only == mount.read_only;
    is_same.then_some(text)
}

fn capabilities(names: &[String]) -> Item {
    Item::List(names.iter().map(|it| literal(it.trim_prefix("CAP_"))).collect())
}

fn ulimit(limit: &Ulimit) -> (String, Item) {
    if limit.soft == limit.hard && limit.soft != 0 {
        return (limit.name.clone(), number(limit.soft));
    }
    let mut both = SparseMapping::default();
    both.insert("soft", number(limit.soft));
    both.insert("hard", number(limit.hard));
    (limit.name.clone(), both.into_item())
}

/// Converts a line of a hosts file, `ADDRESS NAME`, to `NAME:ADDRESS`.
fn extra_host(line: &str) -> Item {
    let (address, name) = line.split_once(' ').unwrap_or((line, ""));
    literal(&format!("{name}:{address}"))
}
