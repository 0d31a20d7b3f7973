//! The config files and startup scripts that images read. Checked on 2026-12-23 against their
//! Dockerfiles, entrypoint scripts and manuals.

use crate::image::repository;

/// A config file and the paths at which an image reads it.
struct Reads {
    images: &'static [&'static str],
    /// The file names that identify this config file.
    names: &'static [&'static str],
    /// The default paths. Empty if the image only reads a file that its command names.
    paths: &'static [&'static str],
}

const READS: &[Reads] = &[
    Reads {
        images: &["prom/prometheus"],
        names: &["prometheus.yml", "prometheus.yaml"],
        paths: &["/etc/prometheus/prometheus.yml"],
    },
    Reads {
        images: &["prom/alertmanager"],
        names: &["alertmanager.yml", "alertmanager.yaml"],
        paths: &["/etc/alertmanager/alertmanager.yml"],
    },
    Reads {
        images: &["haproxy"],
        names: &["haproxy.cfg"],
        paths: &["/usr/local/etc/haproxy/haproxy.cfg"],
    },
    Reads {
        images: &["eclipse-mosquitto"],
        names: &["mosquitto.conf"],
        paths: &["/mosquitto/config/mosquitto.conf"],
    },
    Reads { images: &["caddy"], names: &["Caddyfile"], paths: &["/etc/caddy/Caddyfile"] },
    Reads {
        images: &["redis", "valkey/valkey"],
        names: &["redis.conf", "valkey.conf"],
        paths: &[],
    },
];

/// A config directory and the file name suffixes that an image reads from it.
struct Directory {
    images: &'static [&'static str],
    path: &'static str,
    ends: &'static [&'static str],
}

const DIRECTORIES: &[Directory] = &[
    Directory {
        images: &["mariadb", "mysql", "percona"],
        path: "/etc/mysql/conf.d",
        ends: &[".cnf"],
    },
    Directory { images: &["nginx"], path: "/etc/nginx/conf.d", ends: &[".conf"] },
    Directory {
        images: &["postgres", "mariadb", "mysql"],
        path: "/docker-entrypoint-initdb.d",
        ends: &[".sh", ".sql", ".sql.gz", ".sql.xz", ".sql.zst", ".sql.bz2"],
    },
];

/// The change that makes an image read a config file that it currently ignores.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Unread {
    /// The file must be mounted at this path.
    Path(&'static str),
    /// The command has to name the file.
    Command,
    /// The file name must have this suffix.
    End(&'static str),
}

/// Returns why an image ignores the config file at `path`, or `None` if it reads it or this is
/// unknown. The caller must check whether the command names the file.
pub fn unread(image: &str, path: &str) -> Option<Unread> {
    let image = repository(image);
    let (folder, name) = path.rsplit_once('/')?;
    let mut directories = DIRECTORIES.iter().filter(|it| it.images.contains(&image));
    if let Some(it) = directories.find(|it| it.path == folder) {
        let is_read = it.ends.iter().any(|end| name.ends_with(end));
        return (!is_read).then(|| Unread::End(it.ends[0]));
    }
    let file = READS.iter().find(|it| it.images.contains(&image) && it.names.contains(&name))?;
    match file.paths {
        [] => Some(Unread::Command),
        paths if paths.contains(&path) => None,
        [first, ..] => Some(Unread::Path(first)),
    }
}

/// Returns the file or directory from which an image reads its settings, if it is known that the image
/// reads no file in `/`. The result is empty if the command has to name the file.
pub fn config_location(image: &str) -> Option<&'static str> {
    let image = repository(image);
    let file = READS.iter().find(|it| it.images.contains(&image));
    let directory = DIRECTORIES.iter().find(|it| it.images.contains(&image));
    let other = LOCATIONS.iter().find(|it| it.0 == image).map(|it| it.1);
    file.map(|it| it.paths.first().copied().unwrap_or_default())
        .or(directory.map(|it| it.path))
        .or(other)
}

/// More images, with the usual place of their settings.
const LOCATIONS: &[(&str, &str)] = &[
    ("grafana/grafana", "/etc/grafana/grafana.ini"),
    ("httpd", "/usr/local/apache2/conf/httpd.conf"),
    ("mongo", ""),
    ("nginxinc/nginx-unprivileged", "/etc/nginx/conf.d"),
    ("rabbitmq", "/etc/rabbitmq/conf.d"),
    ("telegraf", "/etc/telegraf/telegraf.conf"),
];

/// Images that run only executable startup scripts, with the directory and the suffixes of those
/// scripts.
const EXECUTED: &[(&[&str], &str, &[&str])] =
    &[(&["nginx", "nginxinc/nginx-unprivileged"], "/docker-entrypoint.d/", &[".sh", ".envsh"])];

/// Whether the image skips the startup script at `path` unless it is executable.
pub fn wants_executable(image: &str, path: &str) -> bool {
    let image = repository(image);
    EXECUTED.iter().any(|(images, folder, ends)| {
        let is_script = ends.iter().any(|it| path.ends_with(it));
        images.contains(&image) && path.starts_with(folder) && is_script
    })
}

/// Images, and the arguments that start a program that rewrites its own config file.
const WRITERS: &[(&[&str], &[&str])] =
    &[(&["redis", "valkey/valkey"], &["redis-sentinel", "valkey-sentinel", "--sentinel"])];

/// Whether the command argument `word` starts a program that rewrites its config file.
pub fn writes_settings(image: &str, word: &str) -> bool {
    let image = repository(image);
    WRITERS.iter().any(|(images, words)| images.contains(&image) && words.contains(&word))
}

#[cfg(test)]
mod tests {
    use super::{Unread, unread, wants_executable};

    #[test]
    fn files_are_read_where_the_image_looks() {
        let prometheus = "prom/prometheus:v3.5.0";
        let usual = "/etc/prometheus/prometheus.yml";
        assert_eq!(unread(prometheus, usual), None);
        assert_eq!(unread(prometheus, "/etc/prometheus.yml"), Some(Unread::Path(usual)));
        assert_eq!(unread(prometheus, "/etc/prometheus/rules.yml"), None);
        assert_eq!(unread("redis:8", "/redis.conf"), Some(Unread::Command));
        assert_eq!(unread("mariadb:11", "/etc/mysql/conf.d/a.conf"), Some(Unread::End(".cnf")));
        assert_eq!(unread("mariadb:11", "/etc/mysql/conf.d/a.cnf"), None);
        assert_eq!(unread("example/redis:8", "/redis.conf"), None);
    }

    #[test]
    fn some_images_run_executable_scripts_only() {
        assert!(wants_executable("nginx:1.29-alpine", "/docker-entrypoint.d/30-cache.sh"));
        assert!(!wants_executable("nginx:1.29", "/docker-entrypoint.d/readme.txt"));
        assert!(!wants_executable("postgres:17", "/docker-entrypoint-initdb.d/10-roles.sh"));
    }
}
