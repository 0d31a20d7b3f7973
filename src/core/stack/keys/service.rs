//! The keys of a service.

use crate::stack::keys::build::BUILD;
use crate::stack::keys::deploy::DEPLOY;
use crate::stack::keys::healthcheck::HEALTHCHECK;
use crate::stack::keys::mount::MOUNTS;
use crate::stack::keys::port::PORTS;
use crate::stack::keys::reference::{ATTACHMENTS, FILES};
use crate::stack::keys::shape::{
    BOOL, COMMAND, DURATION, ExtraKeys, INTEGER, KeyDoc, MapShape, Names, Others, PAIRS, Record,
    SET, Shape, TEXT, TEXT_OR_SET, Type, Usage, key,
};

pub static SERVICE: Record = Record::closed(&[
    key(
        "image",
        &TEXT,
        "The image, such as `nginx:1.27`. A deploy requires it. Without a tag, Docker uses \
         `latest`.",
    ),
    key(
        "command",
        &COMMAND,
        "The arguments, instead of the `CMD` of the image. Docker splits a string at spaces, \
         without a shell.",
    ),
    key(
        "entrypoint",
        &COMMAND,
        "The program, instead of the `ENTRYPOINT` of the image. Docker splits a string at spaces, \
         without a shell.",
    ),
    key(
        "environment",
        &PAIRS,
        "Environment variables. A variable with no value, or an empty one, gets its value from the \
         shell that runs the deploy, if it is set there.",
    ),
    key(
        "env_file",
        &TEXT_OR_SET,
        "Files with `KEY=value` lines. Values in `environment` override them. Quotes are part of \
         the value.",
    ),
    key("deploy", &Shape::Record(&DEPLOY), "How Swarm runs the service."),
    key(
        "ports",
        &PORTS,
        "The published ports: `[HOST:]CONTAINER[/PROTOCOL]`, or a mapping. Swarm ignores an IP \
         address and publishes the port on all addresses.",
    ),
    key(
        "networks",
        &ATTACHMENTS,
        "The networks of the tasks, by their keys at the top level. The default is `default`.",
    ),
    key(
        "volumes",
        &MOUNTS,
        "The mounts: `SOURCE:TARGET[:ro]`, or a mapping. A path on the node must exist on every \
         node that can run a task.",
    ),
    key(
        "secrets",
        &FILES,
        "The secrets that the tasks can read, as files in `/run/secrets`. They are only in memory.",
    )
    .since(1),
    key("configs", &FILES, "The configs that the tasks get as files, by default in `/`.").since(3),
    key("healthcheck", &Shape::Record(&HEALTHCHECK), "How Docker checks that a task works."),
    key(
        "labels",
        &PAIRS,
        "Labels for the containers. Labels for the service are in `deploy.labels`.",
    ),
    key(
        "logging",
        &Shape::Record(&LOGGING),
        "Where Docker writes the output of the tasks. The default is the setting of each node.",
    ),
    key("user", &TEXT, "The user of the process: `name`, `uid` or `uid:gid`."),
    key("working_dir", &TEXT, "The working directory of the process."),
    key(
        "hostname",
        &TEXT,
        "The host name in the container. It can contain a template placeholder, such as \
         `{{.Node.Hostname}}`.",
    ),
    key(
        "stop_grace_period",
        &DURATION,
        "The time that a task has to stop, before Docker kills it. The default is `10s`.",
    ),
    key("stop_signal", &TEXT, "The signal that stops the task. The default is `SIGTERM`."),
    key(
        "init",
        &BOOL,
        "`true` starts a small init process, which forwards signals and removes zombie processes.",
    )
    .since(7),
    key("read_only", &BOOL, "`true` makes the root file system of the container read-only.").cast(),
    key("tty", &BOOL, "`true` gives the process a terminal.").cast(),
    key("stdin_open", &BOOL, "`true` keeps standard input open.").cast(),
    key("cap_add", &SET, "Linux capabilities to add, such as `NET_ADMIN`. `ALL` adds all of them."),
    key("cap_drop", &SET, "Linux capabilities to remove. `ALL` removes all of them."),
    key("sysctls", &PAIRS, "Kernel parameters (sysctls) for the container."),
    key("ulimits", &ULIMITS, "Limits for the processes, such as `nofile: 65536`.").cast(),
    key(
        "extra_hosts",
        &PAIRS,
        "Lines for `/etc/hosts`: `name=address`. Docker silently ignores an entry without an \
         address.",
    ),
    key("dns", &TEXT_OR_SET, "The addresses of DNS servers, instead of those of the node."),
    key("dns_search", &TEXT_OR_SET, "The search domains for short host names."),
    key(
        "credential_spec",
        &Shape::Record(&CREDENTIAL_SPEC),
        "The credentials of a managed service account, on Windows.",
    )
    .since(3),
    key("isolation", &TEXT, "The isolation of containers on Windows: `process` or `hyperv`.")
        .since(5),
    key(
        "restart",
        &TEXT,
        "Docker uses it only without `deploy.restart_policy`, although it warns that it ignores \
         it. Use `deploy.restart_policy` instead.",
    )
    .usage(Usage::Unsupported),
    key(
        "depends_on",
        &SET,
        "Silently ignored: Swarm starts services in any order. The process must retry until the \
         other service is ready.",
    )
    .usage(Usage::Ignored),
    key("tmpfs", &TEXT_OR_SET, "Silently ignored. Use a mount with `type: tmpfs` under `volumes`.")
        .usage(Usage::Ignored),
    key("oom_score_adj", &INTEGER, "Silently ignored: the deploy does not send the value.")
        .cast()
        .usage(Usage::Ignored)
        .since(13),
    key("container_name", &TEXT, "Ignored: Swarm chooses the name, `STACK_SERVICE.SLOT.ID`.")
        .usage(Usage::Deprecated("Setting the container name is not supported.")),
    key(
        "expose",
        &Shape::List { item: &Shape::Plain(&[Type::Text, Type::Number]), unique: true },
        "Ignored: services on the same network can connect to every port.",
    )
    .usage(Usage::Deprecated(
        "Exposing ports is unnecessary - services on the same network can access each other's \
         containers on any port.",
    )),
    unsupported("build", &BUILD, "Ignored: a deploy does not build images. Use `image`."),
    unsupported("cgroupns_mode", &TEXT, "Ignored: Swarm does not support it.").since(9),
    unsupported("cgroup_parent", &TEXT, "Ignored: Swarm does not support it."),
    unsupported("devices", &SET, "Ignored: Swarm does not support devices."),
    unsupported("domainname", &TEXT, "Ignored. Use `hostname` with the full name."),
    unsupported("external_links", &SET, "Ignored. Use a shared network."),
    unsupported("ipc", &TEXT, "Ignored: Swarm does not support it."),
    unsupported("links", &SET, "Ignored. Services on the same network find each other by name."),
    unsupported("mac_address", &TEXT, "Ignored: Swarm does not support it."),
    unsupported(
        "network_mode",
        &TEXT,
        "Ignored. For the network of the node, use an external network with the name `host`.",
    ),
    unsupported(
        "pid",
        &Shape::Plain(&[Type::Text, Type::Null]),
        "Ignored: Swarm does not support it.",
    ),
    unsupported("privileged", &BOOL, "Ignored: Swarm never runs privileged containers.").cast(),
    unsupported("security_opt", &SET, "Ignored: Swarm does not support it."),
    unsupported(
        "shm_size",
        &Shape::Plain(&[Type::Number, Type::Text]),
        "Ignored. Mount a tmpfs at `/dev/shm` instead.",
    ),
    unsupported("userns_mode", &TEXT, "Ignored: Swarm does not support it."),
    forbidden("extends", "Support for `extends` is not implemented yet."),
    forbidden(
        "volume_driver",
        "Instead of setting the volume driver on the service, define a volume using the top-level \
         `volumes` option and specify the driver there.",
    ),
    forbidden(
        "volumes_from",
        "To share a volume between services, define it using the top-level `volumes` option and \
         reference it from each service that shares it using the service-level `volumes` option.",
    ),
    forbidden("cpu_quota", RESOURCES),
    forbidden("cpu_shares", RESOURCES),
    forbidden("cpuset", RESOURCES),
    forbidden("mem_limit", RESOURCES),
    forbidden("memswap_limit", RESOURCES),
])
.with(ExtraKeys::Extensions(7));

const RESOURCES: &str = "Set resource limits using deploy.resources";

const fn unsupported(name: &'static str, shape: &'static Shape, doc: &'static str) -> KeyDoc {
    key(name, shape, doc).usage(Usage::Unsupported)
}

const fn forbidden(name: &'static str, docker: &'static str) -> KeyDoc {
    key(name, &Shape::Any, "Docker refuses a file with this key.").usage(Usage::Forbidden(docker))
}

static LOGGING: Record = Record::closed(&[
    key("driver", &TEXT, "The logging driver, such as `json-file`, `local` or `journald`."),
    key(
        "options",
        &Shape::Map(MapShape {
            names: Names::OneLine,
            others: Others::Unchecked,
            value: &Shape::Plain(&[Type::Text, Type::Number, Type::Null]),
        }),
        "Options for the driver, such as `max-size: 10m`.",
    ),
]);

static CREDENTIAL_SPEC: Record = Record::closed(&[
    key("config", &TEXT, "The key of the config that contains the specification.").since(8),
    key("file", &TEXT, "A file in Docker's directory for credential specifications."),
    key("registry", &TEXT, "A value in the Windows registry of the node."),
]);

const ULIMITS: Shape = Shape::Map(MapShape {
    names: Names::Lowercase,
    others: Others::Unchecked,
    value: &Shape::OneOf(&[INTEGER, Shape::Record(&ULIMIT)]),
});

static ULIMIT: Record = Record::closed(&[
    key("hard", &INTEGER, "The hard limit. The process cannot increase it.").cast(),
    key("soft", &INTEGER, "The soft limit. The process can increase it up to `hard`.").cast(),
])
.requiring(&["soft", "hard"]);
