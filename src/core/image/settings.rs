//! The config files and startup scripts that images read, according to the table of programs.

use crate::image::product::program_for_image;
use crate::image::program::Config;

fn places(image: &str) -> &'static [Config] {
    program_for_image(image).map_or(&[], |it| &it.config)
}

/// The change that makes an image read a config file that it currently ignores.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ConfigRemedy {
    /// The file must be mounted at this path.
    Path(&'static str),
    /// The command has to name the file.
    Command,
    /// The file name must have this suffix.
    End(&'static str),
}

/// Returns the change that would make an image read the config file that is mounted at `path`, or `None` if it already
/// reads it or this is unknown. The caller must check whether the command names the file.
pub fn unread(image: &str, path: &str) -> Option<ConfigRemedy> {
    let (folder, name) = path.rsplit_once('/')?;
    // Directories of scripts that must be executable are left to `wants_executable`.
    let places = places(image).iter().filter(|it| !it.executable);
    // In a directory such as `/etc/mysql/conf.d`, only files with certain suffixes are read.
    let directory = places.clone().find(|it| it.path == folder && !it.suffixes.is_empty());
    if let Some(directory) = directory {
        let is_read = directory.suffixes.iter().any(|it| name.ends_with(it));
        return (!is_read).then(|| ConfigRemedy::End(&directory.suffixes[0]));
    }

    // By default, a file with a well-known name, such as `prometheus.yml`, is read only at its usual path.
    let file = places
        .into_iter()
        .find(|config| config.names.iter().any(|known_name| known_name == name))?;
    match file.path.as_str() {
        // A file such as `redis.conf` has no usual path, so the command has to name it.
        "" => Some(ConfigRemedy::Command),
        usual => (usual != path).then_some(ConfigRemedy::Path(usual)),
    }
}

/// Returns the file or directory from which an image reads its settings, if it is known that the image
/// reads no file in `/`. The result is empty if the command has to name the file.
pub fn config_location(image: &str) -> Option<&'static str> {
    places(image).first().map(|it| it.path.as_str())
}

/// Whether the image skips the startup script at `path` unless it is executable.
pub fn wants_executable(image: &str, path: &str) -> bool {
    places(image).iter().any(|place| {
        place.executable
            && path.strip_prefix(&place.path).is_some_and(|it| it.starts_with('/'))
            && place.suffixes.iter().any(|it| path.ends_with(it))
    })
}

/// Whether the command argument `word` starts a program that rewrites its config file.
pub fn writes_settings(image: &str, word: &str) -> bool {
    program_for_image(image)
        .is_some_and(|program| program.rewrites_config.iter().any(|command| command == word))
}

#[cfg(test)]
mod tests {
    use super::{ConfigRemedy, unread, wants_executable};

    #[test]
    fn files_are_read_where_the_image_looks() {
        let prometheus = "prom/prometheus:v3.5.0";
        let usual = "/etc/prometheus/prometheus.yml";
        assert_eq!(unread(prometheus, usual), None);
        assert_eq!(unread(prometheus, "/etc/prometheus.yml"), Some(ConfigRemedy::Path(usual)));
        assert_eq!(unread(prometheus, "/etc/prometheus/rules.yml"), None);
        assert_eq!(unread("redis:8", "/redis.conf"), Some(ConfigRemedy::Command));
        assert_eq!(
            unread("mariadb:11", "/etc/mysql/conf.d/a.conf"),
            Some(ConfigRemedy::End(".cnf"))
        );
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
