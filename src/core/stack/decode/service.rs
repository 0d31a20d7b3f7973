//! Decodes a service, in the order in which Docker's decoder reports errors.

use crate::source::{Named, Spanned};
use crate::stack::decode::environment::VariableUsage;
use crate::stack::decode::fields::scalar_text;
use crate::stack::decode::number::type_name;
use crate::stack::decode::{FieldsToDecode, StackDecoder, extras, key_text};
use crate::stack::fact::StackProblemDetails;
use crate::stack::fault::{Crash, Misread, Undecodable};
use crate::stack::model::{Build, CredentialSpec, Healthcheck, Logging, Service, Texts, Ulimit};
use crate::value::shlex;
use crate::yaml::{Node, Value};

impl StackDecoder<'_> {
    /// Decodes one entry of `services`, in the order in which Docker's decoder reports errors.
    ///
    /// Where a call has two names, the first is the key in the file, and the second is the field in Docker's
    /// errors.
    pub(super) fn service(&mut self, node: &Node) -> Service {
        let Some(of) = &FieldsToDecode::of(node, "") else {
            return Service { place: node.place, ..Service::default() };
        };

        let mut service = Service { place: node.place, ..Service::default() };
        service.keys = of.map.entries.iter().map(key_text).collect();
        service.build = of.get("build").and_then(|node| self.build(node)).map(Box::new);
        service.cap_add = self.texts(of, "cap_add", "CapAdd");
        service.cap_drop = self.texts(of, "cap_drop", "CapDrop");
        service.cgroupns_mode = self.text(of, "cgroupns_mode", "CgroupNSMode");
        service.cgroup_parent = self.text(of, "cgroup_parent", "CgroupParent");
        service.command = self.command(of, "command", "Command");
        service.configs = self.file_references(of, "configs", "Configs");
        service.container_name = self.text(of, "container_name", "ContainerName");
        service.credential_spec = of.get("credential_spec").and_then(|it| self.credential_spec(it));
        service.depends_on = self.texts(of, "depends_on", "DependsOn");
        service.deploy = of.get("deploy").and_then(|node| self.deploy(node)).map(Box::new);
        service.devices = self.texts(of, "devices", "Devices");
        service.dns = self.text_or_texts(of, "dns", "DNS");
        service.dns_search = self.text_or_texts(of, "dns_search", "DNSSearch");
        service.domainname = self.text(of, "domainname", "DomainName");
        service.entrypoint = self.command(of, "entrypoint", "Entrypoint");
        service.env_file = self.text_or_texts(of, "env_file", "EnvFile").unwrap_or_default();
        service.expose = expose(of);
        service.external_links = self.texts(of, "external_links", "ExternalLinks");
        service.extra_hosts = self.extra_hosts(of);
        service.hostname = self.text(of, "hostname", "Hostname");
        service.healthcheck = of.get("healthcheck").and_then(|node| self.healthcheck(node));
        service.image = self.text(of, "image", "Image");
        service.init = self.flag(of, "init", "Init");
        service.ipc = self.text(of, "ipc", "Ipc");
        service.isolation = self.text(of, "isolation", "Isolation");
        service.labels = self.labels(of, "labels").unwrap_or_default();
        service.links = self.texts(of, "links", "Links");
        service.logging = of.get("logging").and_then(|node| self.logging(node));
        service.mac_address = self.text(of, "mac_address", "MacAddress");
        service.network_mode = self.text(of, "network_mode", "NetworkMode");
        service.networks = self.attachments(of);
        service.pid = self.text(of, "pid", "Pid");
        service.ports = self.ports(of);
        service.privileged = self.flag(of, "privileged", "Privileged");
        service.read_only = self.flag(of, "read_only", "ReadOnly");
        service.restart = self.text(of, "restart", "Restart");
        service.secrets = self.file_references(of, "secrets", "Secrets");
        service.security_opt = self.texts(of, "security_opt", "SecurityOpt");
        service.shm_size = self.text(of, "shm_size", "shm_size");
        service.stdin_open = self.flag(of, "stdin_open", "stdin_open");
        service.stop_grace_period = self.duration(of, "stop_grace_period", "stop_grace_period");
        service.stop_signal = self.text(of, "stop_signal", "stop_signal");
        service.sysctls = self.labels(of, "sysctls").unwrap_or_default();
        service.tmpfs = self.text_or_texts(of, "tmpfs", "Tmpfs").unwrap_or_default();
        service.tty = self.flag(of, "tty", "tty");
        service.ulimits = self.ulimits(of);
        service.user = self.text(of, "user", "User");
        service.userns_mode = self.text(of, "userns_mode", "userns_mode");
        service.volumes = self.mounts(of);
        service.working_dir = self.text(of, "working_dir", "working_dir");
        service.extras = extras(node);

        // Docker reads env files only after the whole service is decoded.
        let written = self.variables(of, "environment", VariableUsage::Service);
        service.environment = self.environment(&service.env_file, written);
        self.resolve_bind_sources(&mut service.volumes);
        service
    }

    /// Decodes `build`, which is a mapping or just the context, as in `build: ./web`.
    ///
    /// Where a call has two names, the first is the key in the file, and the second is the field in Docker's errors.
    fn build(&mut self, node: &Node) -> Option<Build> {
        if let Value::Text(text) = &node.value {
            let context = Some(Spanned::new(text.clone(), node.place));
            return Some(Build { context, ..Build::default() });
        }

        let of = &FieldsToDecode::open(node, "Build")?;
        Some(Build {
            context: self.text(of, "context", "Context"),
            dockerfile: self.text(of, "dockerfile", "Dockerfile"),
            args: self.variables(of, "args", VariableUsage::Arguments),
            labels: self.labels(of, "labels").unwrap_or_default(),
            cache_from: self.texts(of, "cache_from", "cache_from"),
            extra_hosts: self.extra_hosts(of),
            network: self.text(of, "network", "Network"),
            target: self.text(of, "target", "Target"),
        })
    }

    /// Decodes a `command` or `entrypoint` into its words. A string is split as Docker does, and reported if that
    /// fails, as with an unclosed quote. `field` is the name of the `key` in Docker's errors.
    fn command(&mut self, of: &FieldsToDecode, key: &str, field: &str) -> Option<Texts> {
        let node = of.get(key)?;
        let Value::Text(text) = &node.value else {
            // An empty list is a value, whereas null leaves the key unset.
            return node.as_list().map(|_| self.texts(of, key, field));
        };

        match shlex::words(text) {
            Ok(words) => {
                Some(words.into_iter().map(|word| Spanned::new(word, node.place)).collect())
            }
            Err(refusal) => {
                let refusal = refusal.map(Misread::Command);
                self.refuse_value(text, refusal, node.place, of.path(field));
                None
            }
        }
    }

    fn credential_spec(&mut self, node: &Node) -> Option<CredentialSpec> {
        let of = &FieldsToDecode::of(node, "credential_spec")?;
        Some(CredentialSpec {
            place: node.place,
            config: self.text(of, "config", "Config"),
            file: self.text(of, "file", "File"),
            registry: self.text(of, "registry", "Registry"),
        })
    }

    /// Decodes `healthcheck`. Where a call has two names, the first is the key in the file, and the second is the field
    /// in Docker's errors.
    fn healthcheck(&mut self, node: &Node) -> Option<Healthcheck> {
        let of = &FieldsToDecode::of(node, "HealthCheck")?;
        // A string, as in `test: curl localhost`, is short for `[CMD-SHELL, curl localhost]`.
        let shell = of.get("test").filter(|it| it.as_text().is_some());
        let test = match shell {
            Some(test) => {
                let word = Spanned::new("CMD-SHELL".to_owned(), test.place);
                vec![word, Spanned::new(test.as_text()?.to_owned(), test.place)]
            }
            None => self.texts(of, "test", "Test"),
        };

        Some(Healthcheck {
            place: node.place,
            test,
            test_is_shell: shell.is_some(),
            timeout: self.duration(of, "timeout", "Timeout"),
            interval: self.duration(of, "interval", "Interval"),
            retries: self.unsigned(of, "retries", "Retries"),
            start_period: self.duration(of, "start_period", "start_period"),
            start_interval: self.duration(of, "start_interval", "start_interval"),
            disable: self.flag(of, "disable", "Disable"),
        })
    }

    fn logging(&mut self, node: &Node) -> Option<Logging> {
        let of = &FieldsToDecode::of(node, "Logging")?;
        let driver = self.text(of, "driver", "Driver");
        Some(Logging { place: node.place, driver, options: self.labels(of, "options") })
    }

    fn ulimits(&mut self, of: &FieldsToDecode) -> Vec<Named<Ulimit>> {
        let Some(map) = of.get("ulimits").and_then(Node::as_map) else { return Vec::new() };
        let mut found = Vec::new();
        for entry in &map.entries {
            if let Some(value) = self.ulimit(&entry.key.text, &entry.node) {
                found.push(Named { name: key_text(entry), value });
            }
        }
        found
    }

    /// Decodes one number, or a mapping with `soft` and `hard`. Reports anything else but null.
    fn ulimit(&mut self, name: &str, node: &Node) -> Option<Ulimit> {
        let mut limit = Ulimit { place: node.place, ..Ulimit::default() };
        match &node.value {
            Value::Int(single) => limit.single = *single,
            Value::Map(map) => {
                limit.soft = self.ulimit_bound(node, "soft")?;
                limit.hard = self.ulimit_bound(node, "hard")?;

                // One unknown bound makes the whole limit unknown.
                let mut bounds = [map.get("hard"), map.get("soft")].into_iter().flatten();
                if let Some(unknown) = bounds.find(|it| self.is_unknown(it.place)) {
                    limit.place = unknown.place;
                }
            }
            Value::Null => limit.is_null = true,
            other => {
                let found = type_name(other).to_owned();
                let fault = Undecodable::Ulimit;
                let fact = StackProblemDetails::Undecodable { found, fault };
                self.refuse(fact, node.place, format!("Ulimits[{name}]"));
                return None;
            }
        }
        Some(limit)
    }

    /// Returns the integer under `key` in `limit`. Docker crashes on anything else, which is reported.
    fn ulimit_bound(&mut self, limit: &Node, key: &str) -> Option<i64> {
        let value = limit.as_map()?.get(key).map(|it| &it.value);
        if let Some(Value::Int(bound)) = value {
            return Some(*bound);
        }

        let found = value.map_or("nil", type_name).to_owned();
        let fault = Undecodable::Crash(Crash::Limit);
        self.refuse(StackProblemDetails::Undecodable { found, fault }, limit.place, "");
        None
    }
}

fn expose(of: &FieldsToDecode) -> Texts {
    let items = of.get("expose").and_then(Node::as_list).unwrap_or_default();
    let text = |it: &Node| scalar_text(it).map(|text| Spanned::new(text, it.place));
    items.iter().filter_map(text).collect()
}
