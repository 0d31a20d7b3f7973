//! Converts the container settings of a service.

use std::net::IpAddr;

use crate::source::Named;
use crate::stack::fault::CredentialFault;
use crate::stack::field::Field;
use crate::stack::model::{FileObject, FileReference, Healthcheck, Service, is_true, text};
use crate::stack::{Fact, Object};
use crate::swarm::convert::{Converter, id_of, map, owned, plain};
use crate::swarm::spec::{
    ConfigReference, ContainerSpec, CredentialSpec, DnsConfig, FileTarget, HealthConfig,
    Privileges, RuntimeTarget, SecretReference, Ulimit,
};
use crate::value::capability;
use crate::value::release::Release;

impl Converter<'_> {
    /// Converts the container fields for which conversion cannot fail.
    pub(super) fn container<'a>(&self, service: &'a Named<Service>) -> ContainerSpec {
        let labels = self.namespace_label(map(&service.labels));
        let words = |it: &'a [crate::stack::model::Text]| -> Vec<&'a str> {
            it.iter().map(|it| it.value.as_str()).collect()
        };
        let (add, drop) =
            capability::effective(&words(&service.cap_add), &words(&service.cap_drop));
        ContainerSpec {
            image: owned(service.image.as_ref()),
            labels,
            command: service.entrypoint.as_deref().map(plain).unwrap_or_default(),
            args: service.command.as_deref().map(plain).unwrap_or_default(),
            hostname: owned(service.hostname.as_ref()),
            env: environment(service),
            dir: owned(service.working_dir.as_ref()),
            user: owned(service.user.as_ref()),
            init: service.init.as_ref().map(|it| it.value),
            stop_signal: owned(service.stop_signal.as_ref()),
            tty: is_true(&service.tty),
            open_stdin: is_true(&service.stdin_open),
            read_only: is_true(&service.read_only),
            stop_grace_period: service.stop_grace_period.as_ref().map(|it| it.value),
            hosts: service.extra_hosts.iter().map(|it| host(&it.value)).collect(),
            dns_config: dns(service, self.stack.release),
            isolation: owned(service.isolation.as_ref()),
            sysctls: map(&service.sysctls),
            capability_add: add,
            capability_drop: drop,
            ulimits: ulimits(service),
            ..ContainerSpec::default()
        }
    }

    pub(super) fn healthcheck(&mut self, service: &Named<Service>) -> Option<HealthConfig> {
        let it = service.healthcheck.as_ref()?;
        if is_true(&it.disable) {
            if !it.test.is_empty() {
                self.refuse(Fact::TestAndDisable, it.place);
                return None;
            }
            let test = vec!["NONE".to_owned()];
            return Some(HealthConfig { test, ..HealthConfig::default() });
        }
        Some(health(it))
    }

    /// Returns the service's secret references, sorted by the full name of the secret.
    pub(super) fn secret_references(&mut self, service: &Named<Service>) -> Vec<SecretReference> {
        let stack = self.stack;
        let found = self.references(&service.secrets, &stack.secrets, Object::Secret);
        let reference = |(name, file): (String, FileTarget)| SecretReference {
            file: Some(file),
            id: id_of(&name),
            name,
        };
        found.into_iter().map(reference).collect()
    }

    /// Returns the service's config references, including the one that its credential spec uses.
    pub(super) fn config_references(&mut self, service: &Named<Service>) -> Vec<ConfigReference> {
        let stack = self.stack;
        let found = self.references(&service.configs, &stack.configs, Object::Config);
        let reference = |(name, file): (String, FileTarget)| ConfigReference {
            file: Some(file),
            runtime: None,
            id: id_of(&name),
            name,
        };
        let mut found: Vec<_> = found.into_iter().map(reference).collect();
        if let Some(config) = service
            .credential_spec
            .as_ref()
            .and_then(|it| it.config.as_ref())
            .filter(|it| !it.value.is_empty())
        {
            let key = &config.value;
            match self.names.configs.get(key.as_str()).copied() {
                Some(object) => {
                    let name = self.object_name(object);
                    if self.exists(Object::Config, &name, config.place) {
                        found.push(ConfigReference {
                            file: None,
                            runtime: Some(RuntimeTarget {}),
                            id: id_of(&name),
                            name,
                        });
                    }
                }
                None => self.undefined(Object::Config, key, &stack.configs, config.place),
            }
        }
        found.sort_by(|a, b| a.name.cmp(&b.name));
        found
    }

    fn undefined(
        &mut self,
        object: Object,
        name: &str,
        all: &[Named<FileObject>],
        place: crate::source::Place,
    ) {
        let known = self.suggestions(all);
        self.refuse(Fact::Undefined { object, name: name.to_owned(), known }, place);
    }

    fn references(
        &mut self,
        references: &[FileReference],
        all: &[Named<FileObject>],
        object: Object,
    ) -> Vec<(String, FileTarget)> {
        let mut found: Vec<(String, FileTarget)> = Vec::new();
        let mut targets = rustc_hash::FxHashSet::default();
        for it in references {
            let source = text(it.source.as_ref());
            let names = match object {
                Object::Secret => &self.names.secrets,
                _ => &self.names.configs,
            };
            let Some(&defined) = names.get(source) else {
                let unset = it.source.as_ref().map(|it| it.place).filter(|it| it.is_unset());
                self.undefined(object, source, all, unset.unwrap_or(it.place));
                continue;
            };
            let name = self.object_name(defined);
            let or = |text: &str, default: &str| {
                if text.is_empty() { default.to_owned() } else { text.to_owned() }
            };
            let file = FileTarget {
                name: or(text(it.target.as_ref()), source),
                uid: or(text(it.uid.as_ref()), "0"),
                gid: or(text(it.gid.as_ref()), "0"),
                mode: it.mode.as_ref().map_or(0o444, |it| it.value),
            };
            if !targets.insert(file.name.clone()) {
                let fact = Fact::DuplicateTarget { object, name: file.name.clone(), of: name };
                self.refuse(fact, it.place);
                continue;
            }
            // A missing object stays in the spec, so that a diff shows what the file asks for.
            self.exists(object, &name, it.place);
            found.push((name, file));
        }
        found.sort_by(|a, b| a.0.cmp(&b.0));
        found
    }

    /// Checks that a secret or config exists after the stack's own are created, and reports it if
    /// not.
    fn exists(&mut self, object: Object, name: &str, place: crate::source::Place) -> bool {
        let (all, missing, own) = match object {
            Object::Secret => {
                let it = self.existing;
                (it.secrets.as_ref(), &it.missing_secrets, &self.stack.secrets)
            }
            _ => (
                self.existing.configs.as_ref(),
                &self.existing.missing_configs,
                &self.stack.configs,
            ),
        };
        let created =
            |it: &Named<FileObject>| !is_true(&it.external) && self.object_name(it) == name;
        let listed =
            all.is_none_or(|all| all.iter().any(|it| it == name) || own.iter().any(created));
        let is_unknown = |it: &Named<FileObject>| {
            Field::of(it.external.as_ref()).is_unknown() && self.object_name(it) == name
        };
        if self.stack.unknown_values.names.are_in(name) || !listed && own.iter().any(is_unknown) {
            return true;
        }
        if listed && !missing.iter().any(|it| it == name) {
            return true;
        }
        let known = all.cloned().unwrap_or_default();
        let declared = own.iter().find(|it| self.object_name(it) == name);
        let place = declared.map_or(place, |it| it.name.place);
        let fact = Fact::ExternalMissing { object, name: name.to_owned(), known, scope: None };
        self.refuse(fact, place);
        false
    }

    pub(super) fn privileges(
        &mut self,
        service: &Named<Service>,
        configs: &[ConfigReference],
    ) -> Privileges {
        let Some(it) = &service.credential_spec else { return Privileges::default() };
        let [config, file, registry] =
            [&it.config, &it.file, &it.registry].map(|it| text(it.as_ref()));
        let sources = [("Config", config), ("File", file), ("Registry", registry)];
        let given: Vec<_> = sources.iter().filter(|it| !it.1.is_empty()).map(|it| it.0).collect();
        let config_id = match given[..] {
            [] => return Privileges::default(),
            [_] if config.is_empty() => Ok(String::new()),
            [_] if self.stack.unknown_values.names.are_in(config) => return Privileges::default(),
            [_] => self.runtime_config(config, configs),
            _ => Err(CredentialFault::Sources(given)),
        };
        let spec = |config| CredentialSpec { config, file: file.into(), registry: registry.into() };
        let config_id =
            config_id.map_err(|reason| self.refuse(Fact::CredentialSpec { reason }, it.place));
        Privileges { credential_spec: config_id.ok().map(spec), ..Privileges::default() }
    }

    /// Returns the ID of the config that a credential spec names. Docker looks up the `key` instead
    /// of the name, so it misses a config with a custom `name`.
    fn runtime_config(
        &self,
        key: &str,
        configs: &[ConfigReference],
    ) -> Result<String, CredentialFault> {
        let names = [key, &self.scoped(key)];
        let found =
            configs.iter().find(|it| it.runtime.is_some() && names.contains(&it.name.as_str()));
        found
            .map(|it| it.id.clone())
            .ok_or_else(|| CredentialFault::NoConfig { config: key.to_owned() })
    }
}

fn health(it: &Healthcheck) -> HealthConfig {
    let nanoseconds =
        |it: &Option<crate::source::Spanned<i64>>| it.as_ref().map_or(0, |it| it.value);
    HealthConfig {
        test: plain(&it.test),
        interval: nanoseconds(&it.interval),
        timeout: nanoseconds(&it.timeout),
        start_period: nanoseconds(&it.start_period),
        start_interval: nanoseconds(&it.start_interval),
        retries: it.retries.as_ref().map_or(0, |it| it.value as i64),
    }
}

/// Converts `NAME:ADDRESS` to the `ADDRESS NAME` format of a hosts file.
fn host(line: &str) -> String {
    let (name, address) = line.split_once(':').unwrap_or((line, ""));
    format!("{address} {name}")
}

fn environment(service: &Service) -> Vec<String> {
    let line = |it: &crate::stack::model::Variable| match &it.value {
        Some(value) => format!("{}={}", it.name.value, value.value),
        None => it.name.value.clone(),
    };
    let mut lines: Vec<_> = service.environment.iter().map(line).collect();
    lines.sort();
    lines
}

fn dns(service: &Service, release: Release) -> Option<DnsConfig> {
    let servers = service.dns.as_deref();
    let search = service.dns_search.as_deref();
    let is_sent = match release {
        Release::V28 => servers.is_some() || search.is_some(),
        Release::V29 => [servers, search].into_iter().flatten().any(|it| !it.is_empty()),
    };
    let servers = plain(servers.unwrap_or_default());
    let nameservers = match release {
        Release::V28 => servers,
        Release::V29 => {
            let sent = |it: &String| if it.contains("${") { Some(it.clone()) } else { address(it) };
            servers.iter().filter_map(sent).collect()
        }
    };
    let search = plain(search.unwrap_or_default());
    is_sent.then(|| DnsConfig { nameservers, search, options: Vec::new() })
}

/// Formats an address as Go's `netip` does. Returns `None` for an invalid one, which Docker 29
/// drops.
fn address(text: &str) -> Option<String> {
    let (address, zone) = text.split_once('%').map_or((text, None), |it| (it.0, Some(it.1)));
    match (address.parse().ok()?, zone) {
        (it, None) => Some(IpAddr::to_string(&it)),
        (IpAddr::V6(it), Some(zone)) if !zone.is_empty() => Some(format!("{it}%{zone}")),
        _ => None,
    }
}

fn ulimits(service: &Service) -> Vec<Ulimit> {
    let limit = |it: &Named<crate::stack::model::Ulimit>| {
        let (soft, hard) = if it.single == 0 { (it.soft, it.hard) } else { (it.single, it.single) };
        Ulimit { name: it.name.value.clone(), hard, soft }
    };
    let mut found: Vec<_> = service.ulimits.iter().map(limit).collect();
    found.sort_by(|a, b| a.name.cmp(&b.name));
    found
}
