//! Finds the addresses in the variables, the command and the health check of a service.

use rustc_hash::{FxHashMap, FxHashSet};
use swarm_plan_core::secret;
use swarm_plan_core::source::{SourceId, Sources};
use swarm_plan_core::stack::field::{known_items, known_start};
use swarm_plan_core::stack::model::Text;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::calls::address::{AddressRanges, ExpectedValue, addresses};
use crate::behavior::calls::call::{AddressRole, CallSource, ServiceCall};
use crate::behavior::calls::dns::DnsMember;
use crate::behavior::calls::locate;
use crate::behavior::calls::script::CommandScanner;
use crate::behavior::calls::servers::listens_on;

/// Suffixes of the names of settings whose value can be a host without a port.
const HOST_ENDINGS: &[&str] = &["ADDR", "ADDRESS", "BIND", "HOST", "HOSTNAME", "HOSTS", "SERVER"];

/// Suffixes of the names of other settings for addresses.
const ADDRESS_ENDINGS: &[&str] = &[
    "ADDRESSES",
    "BROKER",
    "BROKERS",
    "CONNECT",
    "ENDPOINT",
    "ENDPOINTS",
    "JOIN",
    "LISTEN",
    "NODES",
    "PEERS",
    "SEEDS",
    "SERVERS",
    "UPSTREAM",
    "URI",
    "URL",
    "URLS",
];

/// Parts of the names of settings whose host the service does not look up.
const PUBLIC: &[&str] = &[
    "ALLOWED",
    "BROWSER",
    "CORS",
    "EXTERNAL",
    "NO_PROXY",
    "ORIGIN",
    "PUBLIC",
    "REACT_APP_",
    "REDIRECT",
    "TRUSTED",
    "VHOST",
    "VIRTUAL",
    "VITE_",
];

/// Adds the unresolved calls of a service. Without `sources`, they have no spans.
pub(super) fn read(caller: DnsMember, sources: Option<&Sources>, calls: &mut Vec<ServiceCall>) {
    let mut reader = Reader { caller, sources, calls };
    reader.variables();
    reader.command();
    if let Some(check) = &caller.service.healthcheck
        && !caller.service.disables_healthcheck().may_be(|it| *it)
    {
        reader.script(check.test.iter().skip(1), CallSource::HealthCheck);
    }
}

/// Adds the calls of a health check that the service inherits from its image.
pub(super) fn read_image(caller: DnsMember, stack: &Stack, calls: &mut Vec<ServiceCall>) {
    let service = caller.service;
    let inherits = service.healthcheck.as_ref().is_none_or(|it| it.test.is_empty());
    if !inherits {
        return;
    }
    let Some(check) = stack.images.health_check(service) else { return };

    let place = known_items(&service.image).next().unwrap_or(&service.name).place;
    let words: Vec<_> = check.test.into_iter().skip(1).map(|it| Text::new(it, place)).collect();
    Reader { caller, sources: None, calls }.script(&words, CallSource::ImageHealthCheck);
}

/// The items of the entrypoint and of the command, as they are written. To find an option, use
/// `execution::command_words`.
pub fn command_line(service: &Service) -> impl Iterator<Item = &Text> + Clone {
    service.entrypoint.iter().chain(&service.command).flatten()
}

/// Returns the paths of the env files that several services read.
pub(super) fn shared_env_files(stack: &Stack) -> FxHashSet<&str> {
    let mut seen = FxHashSet::default();
    let all =
        stack.services.iter().flat_map(|it| &it.env_file).map(|it| it.trim_start_matches("./"));
    all.filter(|it| !seen.insert(*it)).collect()
}

/// Turns the calls of a service that come from `shared` env files into guesses. Such a file does not say which
/// of its readers uses an address.
pub(super) fn doubt_shared(service: &Service, shared: &FxHashSet<&str>, calls: &mut [ServiceCall]) {
    let is_shared = |at: usize| {
        service.env_file.get(at).is_some_and(|it| shared.contains(it.trim_start_matches("./")))
    };
    let variables = service.environment.iter().filter(|it| it.env_file.is_some_and(is_shared));
    let names: FxHashSet<&str> = variables.map(|it| it.name.as_str()).collect();
    for call in calls.iter_mut().filter(|it| it.source == CallSource::EnvFile) {
        call.is_guess |= names.contains(call.setting.as_str());
    }
}

struct Reader<'a> {
    caller: DnsMember<'a>,
    sources: Option<&'a Sources>,
    calls: &'a mut Vec<ServiceCall>,
}

/// Returns the ports in variables such as `DB_PORT`, by the start of their names, such as `DB_`, and by their file.
///
/// A report shows the port of a call. One from a variable of the deploy, or from another file than the host, may be private.
fn ports_by_prefix(service: &Service) -> FxHashMap<(&str, SourceId), u16> {
    let ports = service.environment.iter().filter_map(|variable| {
        let prefix = variable.name.strip_suffix("PORT")?;
        let port = variable.value.as_ref().filter(|it| !it.place.is_interpolated())?;
        Some(((prefix, port.span().source), port.parse().ok()?))
    });
    ports.collect()
}

impl Reader<'_> {
    /// Adds the addresses in the service's variables, such as `db` in `DATABASE_URL=postgres://db/shop`. With
    /// `DB_HOST=db` and `DB_PORT=5432`, the call gets that port.
    fn variables(&mut self) {
        let service = self.caller.service;
        let ports = ports_by_prefix(service);

        // Skip a variable without a value of its own. The shell's value can differ between the machines that deploy.
        for variable in service.environment.iter().filter(|it| !it.from_shell) {
            let Some(text) = &variable.value else { continue };
            let source = variable.env_file.map_or(CallSource::Variable, |_| CallSource::EnvFile);
            let name = variable.name.as_str();
            let earlier_calls = self.calls.len();
            // Unlike `--host=db` in a command, the text has only the value.
            let value_start = 0;
            self.setting(name, text, value_start, source);

            // Give the one address in `DB_HOST` the port in `DB_PORT`, if both are in the same file. Reports show the
            // port, and another file may be private.
            if let ([call], Some(prefix)) =
                (&mut self.calls[earlier_calls..], name.strip_suffix("HOST"))
            {
                call.port = call.port.or(ports.get(&(prefix, text.span().source)).copied());
            }
        }
    }

    /// Adds the addresses in the service's entrypoint and command, such as `db` in `--host=db` or `--host db`.
    fn command(&mut self) {
        // The previous word, if it is an option that may take this one as its value.
        let mut option = "";
        for word in command_line(self.caller.service) {
            let is_option = word.starts_with('-');
            let (setting, value_start) = match word.split_once('=') {
                Some((name, _)) if is_option => (name, name.len() + 1),
                _ => (option, 0),
            };
            if word.contains(char::is_whitespace) {
                // A word with spaces is read as a shell script, such as the argument of `sh -c`.
                self.script([word], CallSource::Script);
            } else {
                self.setting(setting, word, value_start, CallSource::Command);
            }
            let awaits_value = is_option && value_start == 0 && !word.contains(' ');
            option = if awaits_value { word } else { "" };
        }
    }

    fn script<'t>(&mut self, words: impl IntoIterator<Item = &'t Text>, source: CallSource) {
        let mut script = CommandScanner::default();
        for word in words {
            for (option, address) in script.read(word) {
                self.add(option, word, &address, source);
            }
        }
    }

    /// Adds the addresses in the value of a setting, which starts at the byte `start` of `text`.
    fn setting(&mut self, name: &str, text: &Text, start: usize, source: CallSource) {
        let expect = if has_ending(name, HOST_ENDINGS) {
            ExpectedValue::Host
        } else if has_ending(name, ADDRESS_ENDINGS) || name == "-h" {
            ExpectedValue::Address
        } else {
            ExpectedValue::Anything
        };

        for mut address in addresses(&text[start..], expect) {
            address.host = address.host.start + start..address.host.end + start;
            address.scheme = address.scheme.start + start..address.scheme.end + start;
            self.add(name, text, &address, source);
        }
    }

    /// Records an `address` in `text` as a call of the service. `setting` is the variable or option that has it.
    fn add(&mut self, setting: &str, text: &Text, address: &AddressRanges, source: CallSource) {
        let name = setting.to_ascii_uppercase();
        // `IMAGE=redis:7` only looks like `host:port`.
        let is_image = name.contains("IMAGE") && address.scheme.is_empty();
        // Reports show calls, and must not show any part of a secret.
        if is_image || secret::is_secret_name(setting) {
            return;
        }

        let span = self.sources.and_then(|it| locate::span(text, &address.host, text.place, it));
        // An unset variable can vanish from the value, so that `db${SUFFIX}` looks like `db`. The host is then only
        // trusted if the file has it as a whole word, which gives it a span.
        let has_vanished_variable = text.place.is_unset() && known_start(text).is_none();
        if has_vanished_variable && span.is_none() {
            return;
        }

        let role = match source {
            // Assume that a health check only connects, whatever its option is called.
            CallSource::HealthCheck | CallSource::ImageHealthCheck => AddressRole::Connect,
            // `uvicorn --host web` listens there, although `--host` usually names a server to call.
            CallSource::Command | CallSource::Script
                if listens_on(&text[address.host.clone()], setting, self.caller.service) =>
            {
                AddressRole::Listen
            }
            _ => role(&name, self.caller.service),
        };
        let call = ServiceCall::new(self.caller.id(), source, text.place, text, address);
        self.calls.push(ServiceCall { setting: setting.to_owned(), role, span, ..call });
    }
}

fn has_ending(name: &str, endings: &[&str]) -> bool {
    endings.iter().any(|ending| {
        let end = name.len().checked_sub(ending.len()).and_then(|it| name.get(it..));
        end.is_some_and(|it| it.eq_ignore_ascii_case(ending))
    })
}

/// Guesses from the name of a variable or option whether a service connects to its address, listens on it, or only
/// tells it to others. `name` is in upper case. `Public` means that the service never looks the host up.
fn role(name: &str, service: &Service) -> AddressRole {
    let has = |words: &[&str]| words.iter().any(|it| name.contains(it));
    // `network.host` is where Elasticsearch listens. Kafka's `LISTENER_NAME` holds a label, and an LDAP "bind" is a
    // login.
    let listens = has(&["BIND", "LISTEN", "NETWORK.HOST"]) && !has(&["LISTENER_NAME", "LDAP"]);

    match name {
        _ if has(&["ADVERTISE"]) => AddressRole::Advertise,
        _ if listens => AddressRole::Listen,
        // `-b` is short for `--bind`, as in Gunicorn.
        "-B" => AddressRole::Listen,
        "HOSTNAME" | "--HOSTNAME" => AddressRole::Public,
        // `traefik storeconfig` of Traefik 1 only saves its options for other instances, and doesn't connect to Docker.
        "--DOCKER.ENDPOINT" if command_line(service).any(|it| it.value == "storeconfig") => {
            AddressRole::Public
        }
        _ if has(PUBLIC) => AddressRole::Public,
        _ => AddressRole::Connect,
    }
}
