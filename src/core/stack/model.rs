//! The typed model of a stack, with a location for every value. Values that Go cannot distinguish
//! from absent ones are treated as absent.

use crate::source::{Named, Spanned, ValueLocation};
use crate::value::constraint::Constraint;
use crate::value::image::Image;
use crate::value::keyword::MountType;
use crate::value::namespace::Namespace;
use crate::yaml::Node;

pub type Text = Spanned<String>;
pub type Texts = Vec<Spanned<String>>;
pub type Flag = Option<Spanned<bool>>;
/// Named strings, used for labels, options and sysctls.
pub type Labels = Vec<Named<Text>>;

/// One service.
#[derive(Clone, Debug, Default)]
pub struct Service {
    /// The location of the service's mapping.
    pub place: ValueLocation,
    /// All keys that appear in the mapping, regardless of their value.
    pub keys: Vec<Text>,
    pub build: Option<Box<Build>>,
    pub cap_add: Texts,
    pub cap_drop: Texts,
    pub cgroupns_mode: Option<Text>,
    pub cgroup_parent: Option<Text>,
    /// The command, split into words.
    pub command: Option<Texts>,
    pub configs: Vec<FileReference>,
    pub container_name: Option<Text>,
    pub credential_spec: Option<CredentialSpec>,
    pub depends_on: Texts,
    pub deploy: Option<Box<Deploy>>,
    pub devices: Texts,
    pub dns: Option<Texts>,
    pub dns_search: Option<Texts>,
    pub domainname: Option<Text>,
    pub entrypoint: Option<Texts>,
    pub environment: Vec<Variable>,
    pub env_file: Texts,
    pub expose: Texts,
    pub external_links: Texts,
    /// Entries of the form `host:address`.
    pub extra_hosts: Texts,
    pub hostname: Option<Text>,
    pub healthcheck: Option<Healthcheck>,
    pub image: Option<Text>,
    /// The parsed `image`, if it is valid.
    pub reference: Option<Box<Image>>,
    pub init: Flag,
    pub ipc: Option<Text>,
    pub isolation: Option<Text>,
    pub labels: Labels,
    pub links: Texts,
    pub logging: Option<Logging>,
    pub mac_address: Option<Text>,
    pub network_mode: Option<Text>,
    pub networks: Vec<Named<Option<Attachment>>>,
    pub pid: Option<Text>,
    pub ports: Vec<Port>,
    pub privileged: Flag,
    pub read_only: Flag,
    pub restart: Option<Text>,
    pub secrets: Vec<FileReference>,
    pub security_opt: Texts,
    pub shm_size: Option<Text>,
    pub stdin_open: Flag,
    /// In nanoseconds.
    pub stop_grace_period: Option<Spanned<i64>>,
    pub stop_signal: Option<Text>,
    pub sysctls: Labels,
    pub tmpfs: Texts,
    pub tty: Flag,
    pub ulimits: Vec<Named<Ulimit>>,
    pub user: Option<Text>,
    pub userns_mode: Option<Text>,
    pub volumes: Vec<Mount>,
    pub working_dir: Option<Text>,
    pub extras: Vec<Named<Node>>,
}

impl Service {
    /// Returns the location of `key`, if the service has it.
    pub fn key(&self, key: &str) -> Option<ValueLocation> {
        self.keys.iter().find(|it| it.value == key).map(|it| it.place)
    }
}

/// `build`, which Swarm ignores.
#[derive(Clone, Debug, Default)]
pub struct Build {
    pub context: Option<Text>,
    pub dockerfile: Option<Text>,
    pub args: Vec<Variable>,
    pub labels: Labels,
    pub cache_from: Texts,
    pub extra_hosts: Texts,
    pub network: Option<Text>,
    pub target: Option<Text>,
}

/// An environment variable or build argument. Without a value, it is taken from the shell.
#[derive(Clone, Debug, Default)]
pub struct Variable {
    pub name: Text,
    pub value: Option<Text>,
    /// The location of `NAME=value` in list form, and of the value in mapping form.
    pub place: ValueLocation,
    /// Whether the value was taken from the process environment.
    pub from_shell: bool,
    /// The index in `env_file` of the file that defined the variable.
    pub env_file: Option<usize>,
}

#[derive(Clone, Debug, Default)]
pub struct CredentialSpec {
    pub place: ValueLocation,
    pub config: Option<Text>,
    pub file: Option<Text>,
    pub registry: Option<Text>,
}

/// A secret or a config as a service uses it.
#[derive(Clone, Debug, Default)]
pub struct FileReference {
    pub place: ValueLocation,
    /// The key under `secrets` or `configs`.
    pub source: Option<Text>,
    pub target: Option<Text>,
    pub uid: Option<Text>,
    pub gid: Option<Text>,
    pub mode: Option<Spanned<u32>>,
}

#[derive(Clone, Debug, Default)]
pub struct Healthcheck {
    pub place: ValueLocation,
    pub test: Texts,
    /// Whether `test` was written as one string.
    pub test_is_shell: bool,
    /// In nanoseconds, like the other durations.
    pub timeout: Option<Spanned<i64>>,
    pub interval: Option<Spanned<i64>>,
    pub retries: Option<Spanned<u64>>,
    pub start_period: Option<Spanned<i64>>,
    pub start_interval: Option<Spanned<i64>>,
    pub disable: Flag,
}

#[derive(Clone, Debug, Default)]
pub struct Logging {
    pub place: ValueLocation,
    pub driver: Option<Text>,
    pub options: Option<Labels>,
}

/// How a service is attached to a network.
#[derive(Clone, Debug, Default)]
pub struct Attachment {
    pub aliases: Texts,
    pub ipv4_address: Option<Text>,
    pub ipv6_address: Option<Text>,
    pub driver_opts: Labels,
}

/// One published or exposed port; a range in short form makes several.
#[derive(Clone, Debug, Default)]
pub struct Port {
    pub place: ValueLocation,
    pub mode: Option<Text>,
    pub target: Option<Spanned<u32>>,
    pub published: Option<Spanned<u32>>,
    pub protocol: Option<Text>,
    /// Whether it was written as one string or number.
    pub short: bool,
}

impl Port {
    /// Returns `tcp`, `udp` or `sctp`. The Engine treats an unknown or missing protocol as TCP.
    pub fn transport(&self) -> &'static str {
        match text(self.protocol.as_ref()).to_ascii_lowercase().as_str() {
            "udp" => "udp",
            "sctp" => "sctp",
            _ => "tcp",
        }
    }
}

#[derive(Clone, Debug, Default)]
pub struct Ulimit {
    pub place: ValueLocation,
    /// Whether the value is null, which crashes Docker during a deploy.
    pub is_null: bool,
    pub single: i64,
    pub soft: i64,
    pub hard: i64,
}

/// A mount of a service.
#[derive(Clone, Debug, Default)]
pub struct Mount {
    pub place: ValueLocation,
    pub kind: Option<Text>,
    pub source: Option<Text>,
    pub target: Option<Text>,
    pub read_only: Flag,
    pub consistency: Option<Text>,
    pub bind: Option<Option<Text>>,
    pub volume: Option<VolumeOptions>,
    /// The size limit of a tmpfs mount, in bytes.
    pub tmpfs: Option<i64>,
    pub image: Option<VolumeOptions>,
    pub cluster: bool,
    /// Whether it was written as one string.
    pub short: bool,
}

impl Mount {
    /// Returns the type, or `None` if it is empty or invalid.
    pub fn mount_type(&self) -> Option<MountType> {
        MountType::parse(text(self.kind.as_ref()))
    }

    /// Whether the mount has this type. An empty type matches none.
    pub fn has_type(&self, kind: MountType) -> bool {
        self.mount_type() == Some(kind)
    }
}

#[derive(Clone, Debug, Default)]
pub struct VolumeOptions {
    pub nocopy: bool,
    pub subpath: Option<Text>,
}

#[derive(Clone, Debug, Default)]
pub struct Deploy {
    pub place: ValueLocation,
    pub mode: Option<Text>,
    pub replicas: Option<Spanned<u64>>,
    pub labels: Labels,
    pub update_config: Option<UpdateConfig>,
    pub rollback_config: Option<UpdateConfig>,
    pub resources: Resources,
    pub restart_policy: Option<RestartPolicy>,
    pub placement: Placement,
    pub endpoint_mode: Option<Text>,
}

#[derive(Clone, Debug, Default)]
pub struct UpdateConfig {
    pub place: ValueLocation,
    pub parallelism: Option<Spanned<u64>>,
    /// In nanoseconds, like `monitor`.
    pub delay: Option<Spanned<i64>>,
    pub failure_action: Option<Text>,
    pub monitor: Option<Spanned<i64>>,
    pub max_failure_ratio: Option<Spanned<f32>>,
    pub order: Option<Text>,
}

#[derive(Clone, Debug, Default)]
pub struct Resources {
    pub limits: Option<Resource>,
    pub reservations: Option<Resource>,
}

#[derive(Clone, Debug, Default)]
pub struct Resource {
    pub place: ValueLocation,
    /// The value as written. Docker parses it only during a deploy.
    pub cpus: Option<Text>,
    /// In bytes.
    pub memory: Option<Spanned<i64>>,
    pub pids: Option<Spanned<i64>>,
    pub generic: Vec<GenericResource>,
}

#[derive(Clone, Debug, Default)]
pub struct GenericResource {
    /// Whether `discrete_resource_spec` is there at all.
    pub discrete: bool,
    pub kind: Option<Text>,
    pub value: Option<Spanned<i64>>,
}

#[derive(Clone, Debug, Default)]
pub struct RestartPolicy {
    pub place: ValueLocation,
    pub condition: Option<Text>,
    /// In nanoseconds, like `window`.
    pub delay: Option<Spanned<i64>>,
    pub max_attempts: Option<Spanned<u64>>,
    pub window: Option<Spanned<i64>>,
}

#[derive(Clone, Debug, Default)]
pub struct Placement {
    pub place: ValueLocation,
    pub constraints: Texts,
    /// The parsed form of each constraint, or `None` if it is invalid.
    pub conditions: Vec<Option<Constraint>>,
    /// The `spread` value of each preference.
    pub preferences: Vec<Option<Text>>,
    pub max_replicas_per_node: Option<Spanned<u64>>,
}

/// A network of the stack.
#[derive(Clone, Debug, Default)]
pub struct Network {
    pub name: Option<Text>,
    pub driver: Option<Text>,
    pub driver_opts: Labels,
    pub ipam_driver: Option<Text>,
    pub subnets: Vec<Option<Text>>,
    pub external: Flag,
    pub internal: Flag,
    pub attachable: Flag,
    pub labels: Labels,
    pub extras: Vec<Named<Node>>,
}

impl Named<Network> {
    /// The name that the network has in the swarm if a stack of this name creates it.
    pub fn real_name(&self, stack: &str) -> String {
        match text(self.value.name.as_ref()) {
            "" => Namespace(stack).qualify(&self.name.value),
            own => own.to_owned(),
        }
    }
}

/// A volume of the stack.
#[derive(Clone, Debug, Default)]
pub struct Volume {
    pub name: Option<Text>,
    pub driver: Option<Text>,
    pub driver_opts: Option<Labels>,
    pub external: Flag,
    pub labels: Labels,
    pub extras: Vec<Named<Node>>,
    pub cluster_spec: Option<Node>,
}

/// A secret or a config of the stack.
#[derive(Clone, Debug, Default)]
pub struct FileObject {
    pub place: ValueLocation,
    pub name: Option<Text>,
    pub file: Option<Text>,
    pub external: Flag,
    pub labels: Labels,
    pub driver: Option<Text>,
    pub driver_opts: Labels,
    pub template_driver: Option<Text>,
    /// Whether a deploy tool takes the value from `content` or `environment`, so that there is no `file`.
    #[doc(hidden)]
    pub is_inline: bool,
    pub extras: Vec<Named<Node>>,
}

/// Whether an optional flag is set.
pub fn is_true(flag: &Flag) -> bool {
    flag.as_ref().is_some_and(|it| it.value)
}

/// Returns an optional string, treating an absent one as empty, as Go does.
pub fn text(value: Option<&Text>) -> &str {
    value.map_or("", |it| it.value.as_str())
}
