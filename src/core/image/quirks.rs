//! Known limits of single programs. Checked on 2026-12-25 against the reports that the rules cite.

use crate::image::{repository, upstream};

const MINIO: &[&str] =
    &["minio/minio", "quay.io/minio/minio", "bitnami/minio", "bitnamilegacy/minio"];

/// Whether the program refuses an address whose host contains `_`.
pub fn refuses_underscore_in_address(image: &str) -> bool {
    let name = repository(image);
    MINIO.contains(&name)
        || matches!(name, "dgraph/dgraph" | "minio/sidekick" | "quay.io/minio/sidekick")
}

/// Whether the server refuses an HTTP request whose `Host` contains `_`.
pub fn refuses_underscore_in_request(image: &str) -> bool {
    let name = repository(image);
    MINIO.contains(&name) || matches!(name, "tomcat" | "bitnami/tomcat" | "bitnamilegacy/tomcat")
}

/// Whether the variable names a file from which the program reads a secret with its final newline.
pub fn keeps_newline(image: &str, variable: &str) -> bool {
    let name = repository(image);
    let name =
        name.strip_prefix("ghcr.io/").or_else(|| name.strip_prefix("lscr.io/")).unwrap_or(name);
    match name {
        "crazymax/diun" | "crazy-max/diun" => {
            variable.starts_with("DIUN_")
                && (variable.ends_with("TOKENFILE") || variable.ends_with("PASSWORDFILE"))
        }
        "getwud/wud" | "fmartinou/whats-up-docker" => variable.ends_with("__FILE"),
        _ => name.starts_with("linuxserver/") && variable.starts_with("FILE__"),
    }
}

/// Programs with an SQLite database: the last part of the repository, the directory of the database,
/// and the start of the variables that select another database.
const SQLITE: &[(&str, &str, &str)] = &[
    ("bazarr", "/config", "POSTGRES_"),
    ("grafana", "/var/lib/grafana", "GF_DATABASE_"),
    ("grafana-enterprise", "/var/lib/grafana", "GF_DATABASE_"),
    ("grafana-oss", "/var/lib/grafana", "GF_DATABASE_"),
    ("jellyfin", "/config", ""),
    ("lidarr", "/config", "LIDARR__POSTGRES"),
    ("n8n", "/home/node/.n8n", "DB_TYPE"),
    ("plex", "/config", ""),
    ("pms-docker", "/config", ""),
    ("prowlarr", "/config", "PROWLARR__POSTGRES"),
    ("radarr", "/config", "RADARR__POSTGRES"),
    ("readarr", "/config", "READARR__POSTGRES"),
    ("sonarr", "/config", "SONARR__POSTGRES"),
    ("uptime-kuma", "/app/data", "UPTIME_KUMA_DB_"),
    ("vaultwarden", "/data", "DATABASE_URL"),
];

/// The directory of the image's SQLite database. `None` if it has none, or if one of the variables
/// selects another database.
pub fn sqlite_directory<'a>(
    image: &str,
    mut variables: impl Iterator<Item = &'a str>,
) -> Option<&'static str> {
    let name = repository(image);
    let program = name.strip_suffix("/server").unwrap_or(name).rsplit('/').next()?;
    let (_, directory, other) = SQLITE.iter().find(|(known, ..)| *known == program)?;
    (other.is_empty() || !variables.any(|it| it.starts_with(other))).then_some(directory)
}

/// Whether the tasks of an agent pass requests on to each other, so that each answers for all nodes.
pub fn relays_to_other_nodes(image: &str) -> bool {
    matches!(upstream(image), "amir20/dozzle" | "ghcr.io/amir20/dozzle" | "portainer/agent")
}
