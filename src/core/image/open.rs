//! Servers that require no authentication by default.

use crate::image::repository;

/// A server without authentication by default, and the settings that may enable it.
struct Open {
    image: &'static str,
    /// Lowercase substrings of arguments that enable authentication or name a config file that
    /// might.
    options: &'static [&'static str],
    /// Prefixes of variables that enable authentication.
    variables: &'static [&'static str],
}

/// Checked on 2026-12-18 against the images' own pages on Docker Hub.
const OPEN: &[Open] = &[
    Open { image: "memcached", options: &["-s", "--enable-sasl"], variables: &[] },
    Open {
        image: "mongo",
        options: &["--auth", "--keyfile", "--config", "-f", ".conf", ".yml", ".yaml"],
        variables: &["MONGO_INITDB_ROOT_"],
    },
    Open { image: "redis", options: &["requirepass", "aclfile", ".conf"], variables: &[] },
    Open {
        image: "valkey/valkey",
        options: &["requirepass", "aclfile", ".conf"],
        variables: &["VALKEY_EXTRA_FLAGS"],
    },
];

/// Web interfaces and APIs without authentication by default. Checked on 2026-12-23 against the
/// manuals of the programs.
const PAGES: &[Open] = &[
    Open { image: "amir20/dozzle", options: &["--auth-provider"], variables: &["DOZZLE_AUTH_"] },
    Open { image: "axllent/mailpit", options: &["--ui-auth"], variables: &["MP_UI_AUTH"] },
    CADVISOR,
    Open { image: "ghcr.io/google/cadvisor", ..CADVISOR },
    Open { image: "google/cadvisor", ..CADVISOR },
    Open { image: "dockersamples/visualizer", options: &[], variables: &[] },
    Open { image: "grafana/loki", options: &[], variables: &[] },
    Open { image: "jaegertracing/all-in-one", options: &[], variables: &[] },
    Open { image: "jaegertracing/jaeger", options: &[], variables: &[] },
    Open { image: "mailhog/mailhog", options: &["-auth-file"], variables: &["MH_AUTH_FILE"] },
    Open { image: "obsidiandynamics/kafdrop", options: &[], variables: &[] },
    PROMETHEUS,
    Open { image: "prom/alertmanager", ..PROMETHEUS },
    Open { image: "prom/blackbox-exporter", ..PROMETHEUS },
    Open { image: "prom/node-exporter", ..PROMETHEUS },
    Open { image: "prom/snmp-exporter", ..PROMETHEUS },
    Open { image: "prom/pushgateway", ..PROMETHEUS },
    Open { image: "registry", options: &[".yml", ".yaml"], variables: &["REGISTRY_AUTH"] },
    Open {
        image: "rediscommander/redis-commander",
        options: &["http-auth"],
        variables: &["HTTP_USER"],
    },
    Open {
        image: "mher/flower",
        options: &["auth", "--conf"],
        variables: &["FLOWER_AUTH", "FLOWER_BASIC_AUTH"],
    },
    Open { image: "openzipkin/zipkin", options: &[], variables: &[] },
    Open {
        image: "provectuslabs/kafka-ui",
        options: &[".yml", ".yaml"],
        variables: &["AUTH_TYPE"],
    },
    Open {
        image: "victoriametrics/victoria-metrics",
        options: &["httpauth"],
        variables: &["httpAuth"],
    },
    Open { image: "sosedoff/pgweb", options: &["--auth-user"], variables: &["PGWEB_AUTH_USER"] },
];

/// The default port of each page, by the last part of the image's repository.
const PAGE_PORTS: &[(&str, u32)] = &[
    ("alertmanager", 9093),
    ("all-in-one", 16686),
    ("blackbox-exporter", 9115),
    ("cadvisor", 8080),
    ("dozzle", 8080),
    ("flower", 5555),
    ("jaeger", 16686),
    ("kafdrop", 9000),
    ("kafka-ui", 8080),
    ("loki", 3100),
    ("mailhog", 8025),
    ("mailpit", 8025),
    ("node-exporter", 9100),
    ("pgweb", 8081),
    ("prometheus", 9090),
    ("pushgateway", 9091),
    ("redis-commander", 8081),
    ("registry", 5000),
    ("snmp-exporter", 9116),
    ("victoria-metrics", 8428),
    ("visualizer", 8080),
    ("zipkin", 9411),
];

/// Returns the default port of the web interface that [`is_open_page`] checks.
pub fn page_port(image: &str) -> Option<u32> {
    let program = repository(image).rsplit('/').next()?;
    PAGE_PORTS.iter().find(|(name, _)| *name == program).map(|(_, port)| *port)
}

const CADVISOR: Open = Open {
    image: "gcr.io/cadvisor/cadvisor",
    options: &["http_auth_file", "http_digest_file"],
    variables: &[],
};

const PROMETHEUS: Open =
    Open { image: "prom/prometheus", options: &["web.config.file"], variables: &[] };

/// Whether this image's server runs without authentication, given its command and the names of its
/// variables.
pub fn is_open<'a>(
    image: &str,
    command: impl Iterator<Item = &'a str>,
    variables: impl Iterator<Item = &'a str>,
) -> bool {
    is_one_of(OPEN, image, command, variables)
}

/// Whether the web page or the API of this image works without a password.
pub fn is_open_page<'a>(
    image: &str,
    command: impl Iterator<Item = &'a str>,
    variables: impl Iterator<Item = &'a str>,
) -> bool {
    is_one_of(PAGES, image, command, variables)
}

fn is_one_of<'a>(
    table: &[Open],
    image: &str,
    mut command: impl Iterator<Item = &'a str>,
    mut variables: impl Iterator<Item = &'a str>,
) -> bool {
    let name = repository(image);
    // Prometheus publishes the same images under two names.
    let on_quay = name.strip_prefix("quay.io/prometheus/");
    let is_it = |it: &&Open| {
        it.image == name || on_quay.is_some() && it.image.strip_prefix("prom/") == on_quay
    };
    let Some(open) = table.iter().find(is_it) else { return false };
    let is_auth_option =
        |word: &str| open.options.iter().any(|it| word.to_ascii_lowercase().contains(it));
    let is_auth_variable = |name: &str| open.variables.iter().any(|it| name.starts_with(it));
    !command.any(is_auth_option) && !variables.any(is_auth_variable)
}
