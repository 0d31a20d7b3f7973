//! Finds the ports that a program opens: in its variables, its options, its configuration files and its defaults.

use swarm_plan_core::image::RecognizedImage;
use swarm_plan_core::source::{Named, ValueLocation};
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::calls::ConfiguredProgram;
use crate::behavior::calls::config::ProxyConfigFile;
use crate::behavior::listening::StockServer;
use crate::behavior::listening::uses::{PortUse, UseKind, parse_port};
use crate::behavior::program_settings::{ProgramSetting, name_words};
use crate::behavior::services::{
    image_basename, known_env_value, recognized_image, service_report_location,
};

/// The words in the name of a setting that leave no doubt that it is about the program's main port.
const MAIN_WORDS: &[&str] = &[
    "ADDR",
    "ADDRESS",
    "APP",
    "ASPNETCORE",
    "B",
    "BIND",
    "DSERVER",
    "HTTP",
    "LISTEN",
    "NUMBER",
    "P",
    "PORT",
    "PORTS",
    "SERVER",
    "TCP",
    "URLS",
    "WEB",
];

/// The words that give a setting another subject than the container: a service that it calls, or the outside.
const FOREIGN_WORDS: &[&str] = &[
    "ADVERTISE",
    "ADVERTISED",
    "BACKEND",
    "DATABASE",
    "DB",
    "EXPOSED",
    "EXTERNAL",
    "HOST",
    "MAIL",
    "MASTER",
    "MONGO",
    "MYSQL",
    "POSTGRES",
    "PROXY",
    "PUBLIC",
    "PUBLISHED",
    "REDIRECT",
    "REDIS",
    "REMOTE",
    "SMTP",
    "TARGET",
    "UPSTREAM",
    "VIRTUAL",
];

/// The hosts that stand for all addresses of a container.
const ANY_HOST: [&str; 5] = ["", "0.0.0.0", "[::]", "*", "+"];

/// The most settings of a service that are compared with each other.
const MAX_SETTINGS: usize = 1000;

/// A port that a program opens.
#[derive(Clone, Debug)]
pub struct Listener {
    pub port: u32,
    pub source: ListenerSource,
    pub place: ValueLocation,
    /// False for a port with a purpose of its own, such as `METRICS_PORT`.
    pub is_main: bool,
}

/// What shows that a program opens a port.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ListenerSource {
    /// The variable or the option with this name, which is empty for a positional argument.
    Setting(String),
    /// A directive in a mounted file. The line starts at 1.
    Config {
        file: String,
        line: usize,
    },
    Default,
    /// No setting names the port, but this kind of use connects to it.
    StandIn(UseKind),
}

/// The listeners of one version of a service.
#[derive(Default)]
pub(super) struct Listeners {
    pub known: Vec<Listener>,
    /// Whether a setting or a file may open another port, whose number is not known.
    pub is_incomplete: bool,
}

impl Listeners {
    /// Finds the ports that a service listens on: those in its proxy's configuration `files`, those in its variables
    /// and options, and the default ports of its image.
    pub(super) fn of(service: &Named<Service>, files: &[ProxyConfigFile], stack: &Stack) -> Self {
        let mut listeners = Self::default();
        // A copy of a known image in a private registry may have been changed, so its default ports aren't known.
        let image = recognized_image(service).filter(|it| !it.is_copy());
        for file in files {
            listeners.read_file(file, service);
        }

        let replaces_default =
            listeners.read_settings(service, stack) || files.iter().any(replaces_default_site);
        // A setting or a file replaces only the first of several default ports, which is the main one.
        let defaults = image.as_ref().map_or_default(default_ports);
        for (index, port) in defaults.into_iter().enumerate().skip(replaces_default.into()) {
            let place = service_report_location(service);
            let source = ListenerSource::Default;
            listeners.known.push(Listener { port, source, place, is_main: index == 0 });
        }
        listeners
    }

    pub(super) fn on(&self, port: u32) -> Option<&Listener> {
        self.known.iter().find(|it| it.port == port)
    }

    /// Lets the health check, or else the published ports, stand in for a main listener that is not known.
    pub(super) fn add_stand_ins(&mut self, uses: &[PortUse]) {
        for kind in [UseKind::HealthCheck, UseKind::Published] {
            if self.known.iter().any(|it| it.is_main) {
                return;
            }
            for &PortUse { port, place, .. } in uses.iter().filter(|it| it.kind == kind) {
                if self.on(port).is_none() {
                    let source = ListenerSource::StandIn(kind);
                    self.known.push(Listener { port, source, place, is_main: true });
                }
            }
        }
    }

    /// Adds the ports that variables and options make the program listen on, such as `PORT=3000` or `--bind :80`.
    /// Returns whether one of them replaces the default port of the image.
    fn read_settings(&mut self, service: &Named<Service>, stack: &Stack) -> bool {
        // Settings are compared with each other, so their number is limited. The rest may open any port.
        let mut settings = ProgramSetting::all(service);
        self.is_incomplete |= settings.len() > MAX_SETTINGS;
        settings.truncate(MAX_SETTINGS);
        // The name of the service or its image says nothing about a port: in `shop`, `SHOP_PORT` is just `PORT`.
        let mut own_words = name_words(&service.name);
        own_words.extend(name_words(image_basename(service).unwrap_or_default()));

        // PostgreSQL takes any of its settings as `-c NAME=VALUE`.
        for setting in settings.iter_mut().filter(|it| it.name == "-c") {
            if let Some(port) = setting.value.strip_prefix("port=") {
                (setting.name, setting.value) = ("--port".to_owned(), port.to_owned());
            }
        }

        let server = StockServer::of(service, stack);
        let image_variables = server.as_ref().and_then(|it| it.program.port_variables.as_deref());
        let mut replaces_default = false;
        for setting in &settings {
            // A well-known image may not read the variable at all, as PostgreSQL doesn't read `POSTGRES_PORT`.
            if !setting.is_argument() && server.as_ref().is_some_and(|it| it.ignores(&setting.name))
            {
                continue;
            }

            // Skip a setting that has no port. `PORT=${PORT}` has one, although its number is unknown.
            let mut words = name_words(&setting.name);
            let takes_number = takes_port_number(&words);
            let ports = ports_in(&setting.value, takes_number);
            let has_unknown_port = takes_number && !setting.is_known();
            if ports.is_empty() && !has_unknown_port {
                continue;
            }

            words.retain(|it| !own_words.contains(it));
            // The image is known to listen on this variable, as PostgreSQL does on `PGPORT`.
            let is_read_by_image = image_variables.is_some_and(|it| it.contains(&setting.name));
            // The main port is the one that clients use, unlike `METRICS_PORT`.
            let is_main = is_read_by_image || is_main_name(&words);
            // `DB_PORT` is a port that the service calls.
            if !is_read_by_image && describes_other_service(setting, &words, &settings, stack) {
                continue;
            }
            // An env file often has the ports of all services, and those that the stack file publishes.
            if setting.is_from_env_file && !is_main {
                continue;
            }

            // If the main port comes from an unknown value, the program may listen on any.
            self.is_incomplete |= is_main && (!setting.is_known() || ports.contains(&None));
            // An option such as `--port` replaces the default. A variable only does if the image is known to read it.
            replaces_default |= is_read_by_image || (is_main && setting.is_argument());
            self.known.extend(ports.into_iter().flatten().map(|port| Listener {
                port,
                source: ListenerSource::Setting(setting.name.clone()),
                place: setting.place,
                is_main,
            }));
        }
        replaces_default
    }

    /// Adds the ports that a configuration `file` opens, with nginx's `listen` or the `bind` of `haproxy.cfg`.
    fn read_file(&mut self, file: &ProxyConfigFile, service: &Service) {
        let is_nginx = file.program == ConfiguredProgram::Nginx;
        for (index, directive) in file.directives.iter().enumerate() {
            // `None` means that a port may be opened whose number we don't know.
            let port = match (file.program, &directive.words[..]) {
                (ConfiguredProgram::Nginx, ["listen", address, ..])
                | (ConfiguredProgram::HaProxy, ["bind", address, ..]) => {
                    listen_port(address).or_else(|| port_of_variable(address, service))
                }
                (_, ["include", path]) if is_nginx && may_hide_server(path) => None,
                (_, ["server"]) if is_nginx => {
                    // A `server` block without `listen` uses port 80. The directives are a flat list, so the block is
                    // taken to end at the next `server`.
                    let rest = file.directives[index + 1..].iter();
                    let mut block = rest.take_while(|it| it.words != ["server"]);
                    if block.any(|it| it.words[0] == "listen") {
                        continue;
                    }
                    Some(80)
                }
                _ => continue,
            };

            self.is_incomplete |= port.is_none();
            let source =
                ListenerSource::Config { file: file.name.to_owned(), line: directive.line };
            self.known.extend(port.map(|port| Listener {
                port,
                source,
                place: file.place,
                is_main: true,
            }));
        }
    }
}

/// Returns the port in the argument of nginx's `listen`. Both `80` and `[::]:80` end with it.
pub(crate) fn listen_port(address: &str) -> Option<u32> {
    parse_port(address.rsplit(':').next()?)
}

/// Returns the port for `listen ${PORT}` in a template, which gets the variables of the container.
fn port_of_variable(address: &str, service: &Service) -> Option<u32> {
    let name = address.rsplit(':').next()?.strip_prefix('$')?.trim_matches(['{', '}']);
    parse_port(known_env_value(service, name)?)
}

/// Whether an `include` of nginx can load a `listen` from a file that we do not read.
fn may_hide_server(path: &str) -> bool {
    !["mime.types", "_params", "fastcgi", "modules", "conf.d/*.conf"]
        .iter()
        .any(|it| path.contains(it))
}

/// Whether a file keeps nginx from loading the `default.conf` of its image.
fn replaces_default_site(file: &ProxyConfigFile) -> bool {
    let includes_default = || {
        let mut words = file.directives.iter().flat_map(|it| &it.words);
        words.any(|it| it.contains("conf.d/*"))
    };
    match file.mount_target.as_str() {
        "/etc/nginx" | "/etc/nginx/conf.d" | "/etc/nginx/conf.d/default.conf" => true,
        "/etc/nginx/nginx.conf" => !includes_default(),
        target => [target, file.name].iter().any(|it| it.ends_with("default.conf.template")),
    }
}

fn default_ports(image: &RecognizedImage) -> Vec<u32> {
    let program = image.program();
    let usual = program.usual_port.get(image.name()).copied();
    program.ports.iter().map(|it| it.number).chain(usual).collect()
}

/// Whether a variable can choose the port of a listener, going by its `name` or its `value`.
pub fn may_set_port(name: &str, value: &str) -> bool {
    takes_port_number(&name_words(name)) || !ports_in(value, false).is_empty()
}

/// Whether a plain number is a port in a setting whose name has these words.
fn takes_port_number(words: &[String]) -> bool {
    let last = words.iter().rfind(|it| *it != "NUMBER");
    last.is_some_and(|it| matches!(it.as_str(), "PORT" | "PORTS" | "PGPORT" | "LISTEN" | "P"))
}

/// Whether the words of a name, without those of the service itself, mean the main port.
fn is_main_name(words: &[String]) -> bool {
    words.iter().all(|it| MAIN_WORDS.contains(&it.as_str()))
        || matches!(words, [_, kind, last] if last == "PORT" && (kind == "HTTP" || kind == "LISTEN"))
}

/// Returns the ports in a value such as `3000`, `:80` or `http://+:80;https://+:443`, with `None` for an unknown one.
fn ports_in(value: &str, takes_number: bool) -> Vec<Option<u32>> {
    let ports = value.split([',', ';']).filter_map(|item| {
        let address = item.split_once("://").map_or(item, |(_, address)| address);
        let port = match address.trim_end_matches("/tcp").trim_end_matches('/').rsplit_once(':') {
            Some((host, port)) => ANY_HOST.contains(&host).then_some(port)?,
            None => takes_number.then_some(item)?,
        };
        // Pi-hole marks a port as optional, redirecting or secure with letters, as in `443os`.
        let number = if takes_number { port.trim_end_matches(['o', 'r', 's']) } else { port };
        if port.contains('$') { Some(None) } else { parse_port(number).map(Some) }
    });
    ports.collect()
}

/// Whether a setting has the port of something else, as `DB_PORT` does, or `QUEUE_PORT` next to `QUEUE_HOST`. `words`
/// are those of its name that do not name its own service.
fn describes_other_service(
    setting: &ProgramSetting,
    words: &[String],
    all: &[ProgramSetting],
    stack: &Stack,
) -> bool {
    // An address such as `:80` or `0.0.0.0:80` can only be listened on, not called.
    if setting.value.contains(':') {
        return false;
    }
    // A name with only general words, such as `HTTP_PORT`, is about the service itself.
    let mut subjects = words.iter().filter(|it| !MAIN_WORDS.contains(&it.as_str())).peekable();
    if subjects.peek().is_none() {
        return false;
    }

    let is_service =
        |word: &str| stack.services.iter().any(|it| it.name.eq_ignore_ascii_case(word));
    let host_setting = setting.name.replace("PORT", "HOST").replace("port", "host");
    // `QUEUE_HOST` names another host, unless it is one such as `0.0.0.0`. A name without `PORT` must not match itself.
    let is_remote_host = |it: &ProgramSetting| {
        it.name == host_setting && it.name != setting.name && !ANY_HOST.contains(&it.value.as_str())
    };
    subjects.any(|it| FOREIGN_WORDS.contains(&it.as_str()) || is_service(it))
        || all.iter().any(is_remote_host)
}
