//! A row of the table of programs, `programs.toml`.

use std::collections::BTreeMap;

use serde::Deserialize;

use crate::image::dump::DumpFormats;
use crate::image::parse_tag_version;
use crate::image::product::{Kind, Tool};
use crate::image::releases::LastRead;
use crate::image::upgrade::Upgrade;
use crate::value::day::Day;

/// What is known about a program and its images. Only `names` and `source` are required.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub struct Program {
    /// The names of its images in all registries, without tags, and without the host of Docker Hub. A final `*`
    /// stands for any text.
    pub names: Vec<String>,
    /// Where the facts can be checked.
    pub source: String,
    /// The image that it is built on, or whose start script it has.
    pub like: Option<String>,
    /// The image whose program it packages in another way.
    pub runs: Option<String>,
    /// Its name in messages. The default is the name of the image.
    pub title: Option<String>,
    /// Its purpose.
    #[serde(default = "other_kind", with = "KindName")]
    pub kind: Kind,
    /// What rules treat it as, besides its kind.
    #[serde(default)]
    pub roles: Vec<Role>,
    /// The protocol of a data store, such as `PostgreSQL`.
    #[serde(default)]
    pub speaks: String,
    /// The TCP ports that it listens on by default.
    #[serde(default)]
    pub ports: Vec<Port>,
    /// The port of each image's stock configuration, if that is replaced too often to be in `ports`. Only comparisons
    /// use it.
    #[serde(default)]
    pub usual_port: BTreeMap<String, u32>,
    /// Further TCP ports that it can open without a setting that names them, such as those for its cluster.
    #[serde(default)]
    pub more_ports: Vec<u32>,
    /// Like `more_ports`, for ports that need a variable with this prefix, such as one that turns on plugins.
    #[serde(default)]
    pub optional_ports: BTreeMap<String, Vec<u32>>,
    /// All variables that replace the first of its `ports`. `None` if they are not known.
    pub port_variables: Option<Vec<String>>,
    /// The option of its server that replaces the first of its `ports`.
    pub port_option: Option<String>,
    /// Prefixes of the other variables that can open a port.
    #[serde(default)]
    pub more_port_variables: Vec<String>,
    /// What can make it serve another port. `None` if `ports` and `more_ports` may be incomplete.
    pub other_ports: Option<Settings>,
    /// The files and directories that it reads unasked, and that can open a port.
    #[serde(default)]
    pub port_files: Vec<String>,
    /// Parts of the arguments that start it in a mode with other ports, such as `sentinel`.
    #[serde(default)]
    pub port_modes: Vec<String>,
    /// The directories of persistent data, the oldest first. Of those with the same `since`, any will do.
    #[serde(default)]
    pub data: Vec<Data>,
    /// The data directory of other variants. This one does not start if it finds data there.
    pub former_data: Option<String>,
    /// Further directories without which the data is incomplete.
    #[serde(default)]
    pub more_data: Vec<String>,
    /// The directory of the files from which it can create its data at each start.
    pub provisioning: Option<String>,
    /// The variables that name another directory for the data.
    #[serde(default)]
    pub moved_by: Vec<String>,
    /// Set if its command names the directories for the data.
    pub data_arguments: Option<DataArguments>,
    /// The settings with which it can do without its data directory.
    #[serde(default)]
    pub other_storage: OtherStorage,
    /// Whether a second process on the same data corrupts it or fails to start.
    #[serde(default)]
    pub one_writer: bool,
    /// Whether such a second process starts all the same, because the first does not lock the data.
    #[serde(default)]
    pub takes_no_lock: bool,
    /// The variables that it reads only while it has no data. Each stands for its `_FILE` form too.
    #[serde(default)]
    pub first_start: Vec<String>,
    /// Where it keeps the values of `first_start`, if it has no `data`.
    pub first_start_store: Option<Store>,
    /// The passwords that it applies at each start, although it is a database.
    #[serde(default)]
    pub each_start: Vec<String>,
    /// Set if it does not create its data without a password.
    pub needs_password: Option<NeededPassword>,
    /// Set if it has no login by default. Holds the settings that may add one.
    pub open: Option<Login>,
    /// The last release that was read for `upgrade`, `dump-formats` and `newest`. A row with one of them needs it.
    pub last_read: Option<LastRead>,
    /// How its data gets from one version to another.
    pub upgrade: Option<Upgrade>,
    /// The formats of its dumps, if it is Redis or a fork.
    #[serde(default)]
    pub dump_formats: DumpFormats,
    /// Whether its server exits with 0 when Docker stops it.
    #[serde(default)]
    pub stops_cleanly: bool,
    /// The variables that its manual describes, for completion.
    #[serde(default)]
    pub variables: Vec<String>,
    /// The variables that take the name of a file in `/run/secrets`, and not its path.
    #[serde(default)]
    pub secret_names: Vec<String>,
    /// The text before the path in a value that names a file, such as `file://`.
    #[serde(default)]
    pub secret_prefix: String,
    /// Whether this variant reads none of the `_FILE` variables of the image.
    #[serde(default)]
    pub lacks_file_variables: bool,
    /// The variables whose file must not have the plain value, each with a description of its content.
    #[serde(default)]
    pub secret_formats: std::collections::BTreeMap<String, String>,
    /// The variables that a mounted secret can replace, each with the keys that the secret needs.
    #[serde(default)]
    pub secret_mounts: BTreeMap<String, String>,
    /// The variables that it takes either all from files, or all as plain values.
    #[serde(default)]
    pub file_groups: Vec<FileGroup>,
    /// The programs of the original image that this one lacks, each with its new name.
    #[serde(default)]
    pub renamed_programs: BTreeMap<String, String>,
    /// The versions of Docker's API that its releases request without negotiating.
    #[serde(default)]
    pub api: Vec<Api>,
    /// Whether its images have `curl`.
    #[serde(default = "unknown_tool", with = "ToolName")]
    pub curl: Tool,
    /// The first release that has `curl` after all.
    pub curl_since: Option<String>,
    /// Whether its images have `wget`.
    #[serde(default = "unknown_tool", with = "ToolName")]
    pub wget: Tool,
    /// How its images start.
    pub start: Option<Start>,
    /// The files and directories from which it reads settings. The first is the usual place.
    #[serde(default)]
    pub config: Vec<Config>,
    /// The files that it reads again when they change.
    #[serde(default)]
    pub reloads: Vec<Reload>,
    /// The arguments that start a variant of it that rewrites its config file.
    #[serde(default)]
    pub rewrites_config: Vec<String>,
    /// The options that open a port without a login.
    #[serde(default)]
    pub admin_options: Vec<AdminOption>,
    /// Its SQLite database.
    pub sqlite: Option<Sqlite>,
    /// The variables that name a file which it reads with its final newline. `*` stands for any text.
    #[serde(default)]
    pub keeps_newline: Vec<String>,
    /// Set if `latest` follows its releases, and so is `last-read` or a later one.
    pub newest: Option<Newest>,
    /// The names that get no more updates, each with its successor.
    #[serde(default)]
    pub moved: BTreeMap<String, String>,
    /// The last release under each of those names, if later releases differ in a fact.
    #[serde(default)]
    pub last_release: BTreeMap<String, String>,
    /// The names without the tag `latest`, each with the name that has the current versions.
    #[serde(default)]
    pub without_latest: BTreeMap<String, String>,
}

fn other_kind() -> Kind {
    Kind::Other
}

fn unknown_tool() -> Tool {
    Tool::Unknown
}

/// The spelling of [`Kind`] in the table.
#[derive(Deserialize)]
#[serde(remote = "Kind", rename_all = "kebab-case")]
enum KindName {
    Database,
    Quorum,
    Queue,
    Cache,
    Keeper,
    Proxy,
    Other,
}

/// The spelling of [`Tool`] in the table.
#[derive(Deserialize)]
#[serde(remote = "Tool", rename_all = "kebab-case")]
enum ToolName {
    Unknown,
    Absent,
    OnAlpine,
    Present,
}

/// How an image starts. A service's `command` replaces the `arguments`, and its `entrypoint` replaces both fields.
#[derive(Debug, PartialEq, Eq, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub struct Start {
    /// The words of `ENTRYPOINT`.
    pub entrypoint: Vec<String>,
    /// The words of `CMD`.
    pub arguments: Vec<String>,
    /// Whether the image has `sh`.
    pub has_shell: bool,
    /// The commands for which its entrypoint sets up a server. It runs any other command as it is. Empty if the
    /// entrypoint treats all commands alike.
    #[serde(default)]
    pub servers: Vec<String>,
}

/// A job or a trait that several programs share.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Role {
    /// Collects measurements or logs of one node.
    NodeAgent,
    /// Is an agent if it reads the files of its node.
    Collector,
    /// Is an agent if it reads the logs of its node, from files or through the Docker socket.
    LogShipper,
    /// Receives telemetry from other services, on ports that nothing else uses.
    Telemetry,
    /// Stores metrics that programs outside the swarm read.
    Metrics,
    /// Filters the requests to the Docker socket.
    SocketProxy,
    /// Needs the API of a manager, whatever its settings are.
    ManagerClient,
    /// Runs Traefik.
    Traefik,
    /// Stores its data under its host name.
    DataByHostname,
    /// Runs nginx with its usual configuration files.
    Nginx,
    /// Routes by the variable `VIRTUAL_HOST` of other containers.
    NginxProxy,
    /// Runs `haproxy` with its usual configuration file.
    Haproxy,
    /// A runtime whose servers accept only IPv4 when they listen on `0.0.0.0`.
    Ipv4Runtime,
    /// Runs Kafka Connect, with a health check in the image that calls the worker's advertised host name.
    KafkaConnect,
    /// An agent whose tasks pass requests on to each other, so that each answers for all nodes.
    Relay,
    /// Refuses an address whose host contains `_`.
    StrictClient,
    /// Refuses an HTTP request whose `Host` contains `_`.
    StrictServer,
}

/// Files that a running program reads again. An empty field fits all.
#[derive(Debug, Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Reload {
    /// The end of their names.
    pub suffix: String,
    /// A file is skipped if its path contains any of these strings.
    pub except: Vec<String>,
    /// Whether they must hold a YAML list, as the targets of Prometheus do, unlike its rules.
    pub is_list: bool,
    /// Options of which the command must have one, if any are listed.
    pub options: Vec<String>,
    /// Whether only some versions of the program read them again.
    pub is_uncertain: bool,
}

/// A place from which a program reads settings.
#[derive(Debug, Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Config {
    /// The file or the directory. Empty if the command has to name the file.
    pub path: String,
    /// For a file, the names by which people know it. Empty if it can have any.
    pub names: Vec<String>,
    /// For a directory, the suffixes of the files that are read.
    pub suffixes: Vec<String>,
    /// Whether these files are scripts that run only if they are executable.
    pub executable: bool,
}

/// An option that opens a port without a login.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct AdminOption {
    /// Its spellings, without dashes.
    pub names: Vec<String>,
    /// The only major version that has it.
    pub major: Option<u32>,
    pub port: u32,
    /// The text that follows the option in the message, such as `opens the dashboard without a password`.
    pub effect: String,
    /// Prefixes of options that protect the port or change its number.
    pub unless: Vec<String>,
}

/// An SQLite database.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Sqlite {
    /// Its file, or the directory that has nothing else. A mount at any other path inside the data doesn't hold it.
    pub path: String,
    /// The prefix of the variables that select another database.
    pub unless: Option<String>,
}

/// The tags that follow the newest release of the first image of a row.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Newest {
    /// The tags other than `latest` that follow it.
    #[serde(default)]
    pub tags: Vec<String>,
    /// The major versions up to that of `last-read`, oldest first, each with the day on which it became the newest.
    #[serde(default)]
    history: Vec<(u32, Day)>,
}

/// A port inside the container.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Port {
    pub number: u32,
    pub speaks: Protocol,
}

/// What a port speaks by default.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Protocol {
    /// Plain HTTP.
    Http,
    /// HTTP, but only over TLS.
    Https,
    Grpc,
    /// The protocol of the data store, which is not HTTP.
    Native,
    /// The protocol of the data store, which may be HTTP, with or without TLS.
    Api,
    /// Anything else that is not HTTP.
    Other,
}

/// The places in which a program can be configured.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Settings {
    /// Its command and its variables.
    Options,
    /// Those, and files outside its data directory.
    Config,
    /// Those, and files that turn on plugins without naming their ports.
    Plugins,
}

/// A directory of persistent data.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub struct Data {
    pub path: String,
    /// The first major version that uses it.
    #[serde(default)]
    pub since: u32,
    /// Whether the image declares no `VOLUME` there, so that a mount at a parent directory holds the data.
    #[serde(default)]
    pub is_plain: bool,
    /// The path in it that has the data, if a mount elsewhere in it keeps none. `{major}` is the major version.
    pub holder: Option<String>,
    /// Whether it is used only if the settings ask for that.
    #[serde(default)]
    pub is_optional: bool,
}

/// How a command names the directories for the data, as in `server --address :9000 /export`.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct DataArguments {
    /// The subcommand that takes them.
    pub after: String,
    /// Its options without a value. All others have one.
    pub switches: Vec<String>,
}

/// The place in which a program keeps its accounts.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Store {
    /// The directory of its built-in database.
    pub path: String,
    /// The prefix of the variables with the address of another database.
    pub address: String,
}

/// Variables of which a program ignores all at its installation, if only some come from files.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct FileGroup {
    pub variables: Vec<String>,
    /// With all of these variables, any mix works.
    pub unless: Vec<String>,
}

/// The settings that select another storage than the data directory, such as a bucket.
#[derive(Debug, Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct OtherStorage {
    /// The variable that selects the storage.
    pub variable: String,
    /// Its values for another storage. The settings of `s3` start with the variable and `_S3_`.
    pub values: Vec<String>,
    /// The config files that might do so.
    pub files: Vec<String>,
}

impl OtherStorage {
    /// Returns the storage that a variable is a setting of, such as `s3` for `REGISTRY_STORAGE_S3_BUCKET`.
    pub fn configured_by(&self, variable: &str) -> Option<&str> {
        let word = variable.strip_prefix(&self.variable)?.strip_prefix('_')?.split('_').next()?;
        self.values.iter().map(String::as_str).find(|it| it.eq_ignore_ascii_case(word))
    }
}

/// How a database gets its first password.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct NeededPassword {
    /// The command that starts the server.
    pub server: String,
    /// The variable to suggest.
    pub variable: String,
    /// Parts of the names of the variables that suffice. After `=` follows the only value that does.
    pub enough: Vec<String>,
}

/// The settings that may enable authentication.
#[derive(Debug, Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Login {
    /// Lowercase substrings of arguments that enable it, or name a config file that might.
    pub options: Vec<String>,
    /// Prefixes of variables that enable it.
    pub variables: Vec<String>,
    /// The config files that it reads unasked, and that might enable it.
    pub files: Vec<String>,
}

/// The version of Docker's API that some releases request.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub struct Api {
    pub version: String,
    /// The first release that requests it.
    pub since: Option<String>,
    /// The first release that no longer does.
    pub before: Option<String>,
    /// Whether `DOCKER_API_VERSION` replaces it.
    #[serde(default)]
    pub is_default: bool,
}

impl Program {
    /// Returns the image of the program that it runs, such as `postgres` for all images of PostgreSQL.
    pub fn origin(&self) -> &str {
        self.like.as_ref().or(self.runs.as_ref()).or(self.names.first()).map_or("", String::as_str)
    }

    /// Returns the tag that decides which version the image `name` is. If that name has ended, `latest` and other tags
    /// without a version stay at its last release.
    pub(super) fn release<'a>(&'a self, name: &str, tag: Option<&'a str>) -> Option<&'a str> {
        let last = self.last_release.get(name).filter(|last| !is_before(tag, last));
        last.map(String::as_str).or(tag)
    }

    /// Returns the major version that was the newest on a `day`, or `None` if its history starts later. Without a day,
    /// it is the newest that we know.
    pub(super) fn newest_major_on(&self, day: Option<Day>) -> Option<u32> {
        let history = self.newest.as_ref().map_or_default(|it| it.history.as_slice());
        match day.filter(|_| !history.is_empty()) {
            Some(day) => history.iter().rfind(|(_, since)| *since <= day).map(|(major, _)| *major),
            None => self.last_read.map(|LastRead([major, ..])| major),
        }
    }

    /// Whether it has a role.
    pub fn is(&self, role: Role) -> bool {
        self.roles.contains(&role)
    }

    /// Returns what it speaks on one of its default ports.
    pub fn protocol(&self, port: u32) -> Option<Protocol> {
        self.ports.iter().find(|it| it.number == port).map(|it| it.speaks)
    }

    /// Whether a variable is known to open no port, as `POSTGRES_PORT` is for PostgreSQL.
    pub fn ignores_port_in(&self, variable: &str) -> bool {
        self.port_variables.as_ref().is_some_and(|own| !own.iter().any(|it| it == variable))
            && !self.more_port_variables.iter().any(|it| variable.starts_with(it))
    }

    /// Whether it is a data store that serves its data on a port, in any protocol. A web interface doesn't count.
    pub fn serves_data_on(&self, port: u32) -> bool {
        !self.speaks.is_empty() && self.protocol(port).is_some_and(|it| it != Protocol::Http)
    }

    /// Returns the fixed version of Docker's API that the release with this tag requests.
    pub fn api(&self, tag: Option<&str>) -> Option<&Api> {
        self.api.iter().find(|api| {
            api.since.as_deref().is_none_or(|it| !is_before(tag, it))
                && api.before.as_deref().is_none_or(|it| is_before(tag, it))
        })
    }
}

/// Whether a tag certainly names a version before `release`. The tag `2` follows 2.11, so it is not before it.
pub(super) fn is_before(tag: Option<&str>, release: &str) -> bool {
    let mut pairs =
        tag.map_or_default(parse_tag_version).into_iter().zip(parse_tag_version(release));
    pairs.find(|(own, first)| own != first).is_some_and(|(own, first)| own < first)
}
