//! Converts the container settings of a service.

use std::net::IpAddr;

use crate::image::build::may_equal;
use crate::source::Named;
use crate::stack::fault::CredentialFault;
use crate::stack::field::FieldValue;
use crate::stack::model::{FileObject, FileReference, Healthcheck, Service, is_true, text};
use crate::stack::{Object, StackProblemDetails};
use crate::swarm::convert::{SpecConverter, id_of, map, owned, plain};
use crate::swarm::spec::{
    ConfigReference, ContainerSpec, CredentialSpec, DnsConfig, FileTarget, HealthConfig,
    Privileges, RuntimeTarget, SecretReference, Ulimit,
};
use crate::value::capability;
use crate::value::release::Release;

impl SpecConverter<'_> {
    /// Converts the fields of a service that describe its container to the Engine API's spec, as
    /// `docker stack deploy` does. The caller adds those whose conversion can fail, such as mounts and secrets.
    ///
    /// The API names some fields differently: `entrypoint` is its `command`, and `command` is its `args`.
    pub(super) fn container<'a>(&self, service: &'a Named<Service>) -> ContainerSpec {
        let labels = self.namespace_label(map(&service.labels));
        let words = |texts: &'a [crate::stack::model::Text]| -> Vec<&'a str> {
            texts.iter().map(|it| it.value.as_str()).collect()
        };
        // Docker normalizes the two lists together, because a capability can be in both.
        let (add, drop) =
            capability::effective(&words(&service.cap_add), &words(&service.cap_drop));

        ContainerSpec {
            image: owned(service.image.as_ref()),
            labels,
            command: service.entrypoint.as_deref().map_or_default(plain),
            args: service.command.as_deref().map_or_default(plain),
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
                self.refuse(StackProblemDetails::TestAndDisable, it.place);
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

        found.extend(self.credential_config(service));
        found.sort_by(|a, b| a.name.cmp(&b.name));
        found
    }

    /// Returns the reference to the config of a credential spec. Reports one that is undefined or missing.
    fn credential_config(&mut self, service: &Service) -> Option<ConfigReference> {
        let stack = self.stack;
        let key =
            service.credential_spec.as_ref()?.config.as_ref().filter(|it| !it.value.is_empty())?;
        let Some(object) = self.names.configs.get(key.value.as_str()).copied() else {
            self.undefined(Object::Config, &key.value, &stack.configs, key.place);
            return None;
        };

        let name = self.object_name(object);
        if !self.exists(Object::Config, &name, key.place) {
            return None;
        }
        Some(ConfigReference {
            file: None,
            runtime: Some(RuntimeTarget {}),
            id: id_of(&name),
            name,
        })
    }

    fn undefined(
        &mut self,
        object: Object,
        name: &str,
        all: &[Named<FileObject>],
        place: crate::source::ValueLocation,
    ) {
        let known = self.suggestions(all);
        self.refuse(StackProblemDetails::Undefined { object, name: name.to_owned(), known }, place);
    }

    /// Returns the full name and the target of each secret or config, sorted by name.
    ///
    /// `references` is a service's list, and `declarations` the stack's top-level section. A reference that is
    /// not declared there, or that repeats a target, is reported and left out.
    fn references(
        &mut self,
        references: &[FileReference],
        declarations: &[Named<FileObject>],
        object: Object,
    ) -> Vec<(String, FileTarget)> {
        let mut found: Vec<(String, FileTarget)> = Vec::new();
        let mut targets = rustc_hash::FxHashSet::default();

        for reference in references {
            let source = text(reference.source.as_ref());
            let names = match object {
                Object::Secret => &self.names.secrets,
                _ => &self.names.configs,
            };
            let Some(&defined) = names.get(source) else {
                // If the name has an unset variable, report it at its own location, which blames that variable.
                let unset = reference.source.as_ref().map(|it| it.place).filter(|it| it.is_unset());
                self.undefined(object, source, declarations, unset.unwrap_or(reference.place));
                continue;
            };

            let name = self.object_name(defined);
            let file = file_target(reference);
            if !targets.insert(file.name.clone()) {
                let fact = StackProblemDetails::DuplicateTarget {
                    object,
                    name: file.name.clone(),
                    of: name,
                };
                self.refuse(fact, reference.place);
                continue;
            }

            // A missing object stays in the spec, so that a diff shows what the file asks for.
            self.exists(object, &name, reference.place);
            found.push((name, file));
        }

        found.sort_by(|(a, _), (b, _)| a.cmp(b));
        found
    }

    /// Whether a secret or config exists after the stack's own are created. In case of doubt, it counts as existing.
    fn may_exist(&self, object: Object, name: &str) -> bool {
        // A name such as `site_${VERSION}` can't be looked up if only the deploy knows the variable.
        if self.stack.unknown_values.names.occur_in(name) {
            return true;
        }

        let existing = self.existing;
        let (in_swarm, missing, in_stack) = match object {
            Object::Secret => {
                (existing.secrets.as_ref(), &existing.missing_secrets, &self.stack.secrets)
            }
            _ => (existing.configs.as_ref(), &existing.missing_configs, &self.stack.configs),
        };
        let has_name = |declared: &Named<FileObject>| self.object_name(declared) == name;
        let is_created =
            |declared: &Named<FileObject>| !is_true(&declared.external) && has_name(declared);

        // Without a list of what the swarm has, every name counts as listed. The list has a pattern such as `site_*` if
        // the deploy script creates `site_$VERSION`.
        let is_in = |names: &Vec<String>| names.iter().any(|it| may_equal(it, name));
        if in_swarm.is_none_or(is_in) || in_stack.iter().any(is_created) {
            // A caller of the library can still declare that the name is not found.
            return !missing.iter().any(|it| it == name);
        }

        // The swarm lacks it, but with `external: ${SHARED}` the stack may create it.
        in_stack.iter().any(|it| FieldValue::of(it.external.as_ref()).is_unknown() && has_name(it))
    }

    /// Checks that the secret or config `name`, which a service refers to at `place`, may exist. If it doesn't, reports
    /// Docker's error and returns `false`.
    fn exists(&mut self, object: Object, name: &str, place: crate::source::ValueLocation) -> bool {
        if self.may_exist(object, name) {
            return true;
        }

        let (in_swarm, in_stack) = match object {
            Object::Secret => (self.existing.secrets.as_ref(), &self.stack.secrets),
            _ => (self.existing.configs.as_ref(), &self.stack.configs),
        };
        // These names are suggested in the report, for which a pattern such as `site_*` is of no use.
        let known =
            in_swarm.into_iter().flatten().filter(|it| !it.contains('*')).cloned().collect();
        // Point at the top-level declaration if there is one, and else at the service's reference.
        let declared = in_stack.iter().find(|it| self.object_name(it) == name);
        let place = declared.map_or(place, |it| it.name.place);
        let fact = StackProblemDetails::ExternalMissing {
            object,
            name: name.to_owned(),
            known,
            scope: None,
        };
        self.refuse(fact, place);
        false
    }

    /// Converts `credential_spec`, which may have only one of `config`, `file` and `registry`.
    ///
    /// It selects the credentials of a Windows service account. For `config`, the spec needs the ID of that config,
    /// which is looked up in the service's `configs`. An error is reported as Docker's, and gives empty privileges.
    pub(super) fn privileges(
        &mut self,
        service: &Named<Service>,
        configs: &[ConfigReference],
    ) -> Privileges {
        let Some(written) = &service.credential_spec else { return Privileges::default() };
        let [config, file, registry] =
            [&written.config, &written.file, &written.registry].map(|it| text(it.as_ref()));
        let sources = [("Config", config), ("File", file), ("Registry", registry)];
        let given: Vec<_> =
            sources.iter().filter(|(_, value)| !value.is_empty()).map(|(key, _)| *key).collect();

        let config_id = match given[..] {
            [] => return Privileges::default(),
            // The source is a file or the registry.
            [_] if config.is_empty() => Ok(String::new()),
            // The config's name has a variable that only the deploy knows, so it can't be looked up.
            [_] if self.stack.unknown_values.names.occur_in(config) => {
                return Privileges::default();
            }
            [_] => self.runtime_config(config, configs),
            _ => Err(CredentialFault::Sources(given)),
        };

        match config_id {
            Ok(config) => {
                let spec = CredentialSpec { config, file: file.into(), registry: registry.into() };
                Privileges { credential_spec: Some(spec), ..Privileges::default() }
            }
            Err(reason) => {
                self.refuse(StackProblemDetails::CredentialSpec { reason }, written.place);
                Privileges::default()
            }
        }
    }

    /// Returns the ID of the config that a credential spec names. Docker looks up the `key` instead
    /// of the name, so it misses a config with a custom `name`.
    fn runtime_config(
        &self,
        key: &str,
        configs: &[ConfigReference],
    ) -> Result<String, CredentialFault> {
        let names = [key, &self.namespace.qualify(key)];
        let found =
            configs.iter().find(|it| it.runtime.is_some() && names.contains(&it.name.as_str()));
        found
            .map(|it| it.id.clone())
            .ok_or_else(|| CredentialFault::NoConfig { config: key.to_owned() })
    }
}

/// Returns the file that a task gets for a secret or config, with Docker's defaults.
fn file_target(reference: &FileReference) -> FileTarget {
    let or = |text: &str, default: &str| {
        if text.is_empty() { default.to_owned() } else { text.to_owned() }
    };
    FileTarget {
        name: or(text(reference.target.as_ref()), text(reference.source.as_ref())),
        uid: or(text(reference.uid.as_ref()), "0"),
        gid: or(text(reference.gid.as_ref()), "0"),
        mode: reference.mode.as_ref().map_or(0o444, |it| it.value),
    }
}

fn health(it: &Healthcheck) -> HealthConfig {
    let nanoseconds = |field: &Option<crate::source::Spanned<i64>>| {
        field.as_ref().map_or(0, |duration| duration.value)
    };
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

/// Converts `dns` and `dns_search` as the client of this `release` does. Returns `None` if it sends no DNS settings.
fn dns(service: &Service, release: Release) -> Option<DnsConfig> {
    let servers = service.dns.as_deref();
    let search = service.dns_search.as_deref();
    // Docker 28 sends the settings even for `dns: []`, and Docker 29 only if a list has an item.
    let is_sent = match release {
        Release::V28 => servers.is_some() || search.is_some(),
        Release::V29 => [servers, search].into_iter().flatten().any(|it| !it.is_empty()),
    };

    let servers = plain(servers.unwrap_or_default());
    let nameservers = match release {
        Release::V28 => servers,
        Release::V29 => {
            // Docker 29 normalizes the addresses, and drops invalid ones. One with a variable that only the deploy
            // knows can't be parsed, and stays as it is.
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
    let (address, zone) =
        text.split_once('%').map_or((text, None), |(address, zone)| (address, Some(zone)));
    match (address.parse().ok()?, zone) {
        (it, None) => Some(IpAddr::to_string(&it)),
        (IpAddr::V6(it), Some(zone)) if !zone.is_empty() => Some(format!("{it}%{zone}")),
        _ => None,
    }
}

fn ulimits(service: &Service) -> Vec<Ulimit> {
    let limit = |limit: &Named<crate::stack::model::Ulimit>| {
        let (soft, hard) =
            if limit.single == 0 { (limit.soft, limit.hard) } else { (limit.single, limit.single) };
        Ulimit { name: limit.name.value.clone(), hard, soft }
    };
    let mut found: Vec<_> = service.ulimits.iter().map(limit).collect();
    found.sort_by(|a, b| a.name.cmp(&b.name));
    found
}
