//! Tells the free text in the Engine's objects from their names and typed fields, for the rule in [`crate::private`].

use std::sync::LazyLock;

use regex::Regex;
use rustc_hash::FxHashSet;
use serde::Serialize;
use serde_json::Value;

use crate::cluster::hide;
use crate::cluster::running::DeployedState;
use crate::cluster::snapshot::Snapshot;
use crate::private::{PrivateText, SwarmPieces, looks_generated, pieces};
use crate::swarm::spec::Specs;
use crate::swarm::unknown::COMMANDS;

/// The fields with Docker's messages, which can quote free text.
pub(super) const MESSAGES: [&str; 3] = ["Err", "Error", "Message"];

/// The strings of some objects.
#[derive(Default)]
struct Strings<'a> {
    /// The names, the typed fields, and the hosts that a proxy serves.
    public: Vec<&'a str>,
    /// The paths and the hostnames of containers. They are public too, but a variable can have put a key into them.
    places: Vec<&'a str>,
    free: Vec<&'a str>,
}

impl<'a> Strings<'a> {
    fn of(objects: impl IntoIterator<Item = &'a Value>) -> Self {
        let mut strings = Self::default();
        objects.into_iter().for_each(|it| strings.add(it, "", ""));
        strings
    }

    /// Sorts the strings in a part of an Engine API object by how confidential they can be. `value` is under `key` in
    /// the object `parent`.
    ///
    /// *Free text* can be anything, even a password: it is the value of a variable, a label or an option, or a word of
    /// a command. `places` are the fields of mounts, and a container's hostname and directory. Most other strings are
    /// `public`.
    fn add(&mut self, value: &'a Value, key: &str, parent: &str) {
        match value {
            Value::String(entry) if key == "Env" => {
                if let Some((name, value)) = entry.split_once('=') {
                    self.add_free(name, value);
                }
            }
            Value::String(text) if is_free_text(key, parent) => self.add_free(key, text),
            Value::String(text) if is_place(key, parent) => self.places.push(text),
            // The content of a config or a secret is not public, and Docker's messages can quote free text.
            Value::String(text) if key != "Data" && !MESSAGES.contains(&key) => {
                self.public.push(text);
            }
            Value::Array(items) => items.iter().for_each(|it| self.add(it, key, parent)),
            Value::Object(fields) => fields.iter().for_each(|(name, it)| self.add(it, name, key)),
            _ => {}
        }
    }

    fn add_free(&mut self, name: &str, text: &'a str) {
        self.free.push(text);
        self.public.extend(served_hosts(name, text));
    }
}

/// Whether the strings under `key` in the object `parent` are free text. The entries of `Env` are too, after their names.
pub(super) fn is_free_text(key: &str, parent: &str) -> bool {
    if has_own_keys(parent) {
        !key.starts_with("com.docker.stack.")
    } else {
        COMMANDS.contains(&key)
    }
}

fn is_place(key: &str, parent: &str) -> bool {
    parent == "Mounts" || (parent == "ContainerSpec" && matches!(key, "Hostname" | "Dir"))
}

/// Whether the user chooses the keys of this `object`.
pub(super) fn has_own_keys(object: &str) -> bool {
    matches!(object, "Labels" | "Options" | "DriverOpts" | "Sysctls")
}

/// Returns the hosts that the label or variable with this `name` asks Traefik, Caddy or nginx-proxy to serve.
///
/// For a Traefik rule, each item is the argument text of one matcher, which can have quotes and several hosts.
pub fn served_hosts<'a>(name: &str, value: &'a str) -> Vec<&'a str> {
    // Captures the hosts in `Host(…)`, `HostSNI(…)` or `HostHeader(…)`, or after the `Host:` of Traefik 1.
    static MATCHER: LazyLock<Regex> = LazyLock::new(|| {
        Regex::new(r"(?-u:\b)Host(?:SNI|Header)?(?:\(([^)]*)\)|:([^;]*))").expect("a pattern")
    });

    // The label of a site is `caddy`, or has a number, as in `caddy_1`.
    let is_caddy_site = name
        .strip_prefix("caddy")
        .is_some_and(|number| number.trim_start_matches('_').bytes().all(|it| it.is_ascii_digit()));
    if name.starts_with("traefik.") && name.rsplit('.').next() == Some("rule") {
        let arguments = MATCHER.captures_iter(value).filter_map(|it| it.get(1).or(it.get(2)));
        arguments.map(|it| it.as_str()).collect()
    } else if is_caddy_site || name == "VIRTUAL_HOST" {
        // The value is a list such as `https://a.example/api, b.example`. Drop the schemes and the paths.
        let addresses =
            value.split([',', ' ']).map(|url| url.split_once("://").map_or(url, |(_, rest)| rest));
        addresses.filter_map(|it| it.split('/').next()).collect()
    } else {
        Vec::new()
    }
}

/// Returns the free text of a service, or of the spec of a task.
pub(super) fn of_object(object: &Value) -> Vec<&str> {
    Strings::of([object]).free
}

impl SwarmPieces {
    /// Collects the pieces of all objects of a swarm.
    pub fn of_snapshot(snapshot: &Snapshot) -> Self {
        let with_specs =
            [&snapshot.services, &snapshot.tasks, &snapshot.secrets, &snapshot.configs];
        let objects = with_specs.into_iter().flatten().flatten();
        let specs = objects.flat_map(|it| [&it["Spec"], &it["PreviousSpec"]]);
        let mut strings = Strings::of(specs.chain(snapshot.networks.iter().flatten()));

        // The labels of nodes are public, because constraints need them.
        let nodes = snapshot.nodes.iter().flatten();
        let nodes = Strings::of(nodes.flat_map(|it| [&it["Spec"], &it["Description"]["Hostname"]]));
        strings.public.extend(nodes.public.into_iter().chain(nodes.free));
        Self::of_strings(strings)
    }

    /// Collects the pieces of some items of `GET /services`.
    pub fn of_services(services: &[Value]) -> Self {
        Self::of_strings(Strings::of(services))
    }

    fn of_strings(Strings { public, places, free }: Strings) -> Self {
        let generated = free.into_iter().flat_map(pieces::of).filter(|it| looks_generated(it));
        let generated: FxHashSet<String> = generated.map(str::to_owned).collect();
        let of_places =
            places.into_iter().flat_map(pieces::of).filter(|it| !generated.contains(*it));
        let names = public.into_iter().flat_map(pieces::of).chain(of_places);
        Self { names: names.map(str::to_owned).collect(), generated }
    }
}

impl PrivateText {
    /// Records the `specs` that a deploy sends. Its outside variables must be known by now.
    pub fn add_specs(&mut self, specs: &Specs) {
        let mut objects: Vec<Value> = specs.services.values().map(to_json).collect();
        objects.extend(specs.networks.values().map(to_json));
        let secrets =
            specs.secrets.iter().map(|it| to_json(&(&it.name, labelled(&it.labels), &it.driver)));
        objects.extend(secrets);
        objects.extend(specs.configs.iter().map(|it| to_json(&(&it.name, labelled(&it.labels)))));

        let Strings { public, places, free } = Strings::of(&objects);
        public.into_iter().chain(places).for_each(|it| self.add_public(it));
        for text in free {
            self.add_sent(text);
        }
    }

    /// Records the private values in the variables, labels, options and commands of a running `stack`, so that reports
    /// can mask them where a message quotes them. Returns the passwords that the secret detectors find in the stack.
    pub fn add_running_stack(&mut self, running: &DeployedState, stack: &str) -> Vec<String> {
        let mut objects = Vec::new();
        for (_, service) in running.services_of(stack) {
            // The previous spec and the specs of old tasks can have values that the current spec lacks.
            objects.extend(service.previous.iter().chain([&service.spec]).map(to_json));
            let tasks = service.tasks.iter().flat_map(|it| &it.all);
            objects.extend(tasks.filter_map(|it| it.template.as_ref()).map(to_json));
        }
        objects.extend(running.networks.of_stack(stack).map(|(_, it)| to_json(&it.spec)));
        let files = running.secrets.of_stack(stack).chain(running.configs.of_stack(stack));
        objects.extend(files.map(|(_, it)| labelled(&it.labels)));

        Strings::of(&objects).free.into_iter().for_each(|it| self.add_running(it));
        let passwords: Vec<String> = objects.iter().flat_map(hide::secrets_of).collect();
        for password in &passwords {
            self.add_running_password(password);
        }
        passwords
    }
}

/// Returns an object that has only these `labels`.
fn labelled(labels: &impl Serialize) -> Value {
    serde_json::json!({ "Labels": labels })
}

fn to_json(spec: &impl Serialize) -> Value {
    serde_json::to_value(spec).unwrap_or_default()
}
