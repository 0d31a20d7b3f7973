//! Finds the files of Traefik's container in the repository.

use std::path::Path;

use swarm_plan_core::source::{Files, Place};
use swarm_plan_core::stack::field::known_items;
use swarm_plan_core::stack::model::{is_true, text};
use swarm_plan_core::stack::{Service, Stack};

use crate::rules::calls::config::read_text;
use crate::rules::calls::config::traefik::file::{self, is_action};
use crate::rules::calls::config::traefik::tree::Node;
use crate::rules::files::{config_path, secret_path};
use crate::rules::mounts::{has_unknown_target, holds};
use crate::secrecy::confidential::is_outside;

/// The endings of the files that Traefik reads, in the order in which it looks for them.
pub(super) const ENDINGS: [&str; 3] = [".toml", ".yaml", ".yml"];

/// What is at a path of the container.
pub(super) enum Content {
    /// Nothing is mounted there.
    Absent,
    /// A directory above it is mounted, which may have such a file.
    Possible,
    /// A file is there, but it cannot be read or parsed.
    Unread,
    Read(Box<Node>),
}

struct Mount<'a> {
    target: String,
    /// The absolute path in the repository, if the content is there.
    source: Option<&'a str>,
    /// Whether it is a config or a secret.
    is_file: bool,
    place: Place,
}

/// The configs, secrets and volumes of a service.
pub(super) struct Mounts<'a> {
    all: Vec<Mount<'a>>,
    has_unknown: bool,
    disk: &'a dyn Files,
}

impl<'a> Mounts<'a> {
    pub(super) fn of(service: &'a Service, stack: &'a Stack, disk: &'a dyn Files) -> Self {
        let configs = service.configs.iter().map(|it| {
            let key = text(it.source.as_ref());
            let config =
                stack.configs.iter().find(|it| it.name.value == key && !is_true(&it.external));
            let source = config.and_then(|it| known_items(&it.file).next()).map(|it| it.as_str());
            Mount { target: config_path(it), source, is_file: true, place: it.place }
        });
        let secrets = service.secrets.iter().map(|it| Mount {
            target: secret_path(it),
            source: None,
            is_file: true,
            place: it.place,
        });
        let volumes = service.volumes.iter().map(|it| {
            let sources = known_items(&it.source).filter(|_| text(it.kind.as_ref()) == "bind");
            let source = sources
                .map(|it| it.as_str())
                .find(|it| Path::new(it).starts_with(&stack.working_dir));
            let target = text(it.target.as_ref()).trim_end_matches('/').to_owned();
            Mount { target, source, is_file: false, place: it.place }
        });
        let all: Vec<_> = configs.chain(secrets).chain(volumes).collect();
        let has_unknown =
            has_unknown_target(service) || all.iter().any(|it| it.target.contains("${"));
        Self { all, has_unknown, disk }
    }

    /// Returns the innermost mount that has a path, and that path in the repository.
    fn holder(&self, path: &str) -> Option<(&Mount<'a>, Option<String>)> {
        let mount = self
            .all
            .iter()
            .filter(|it| holds(&it.target, path))
            .max_by_key(|it| it.target.len())?;
        let rest = path.get(mount.target.len()..).unwrap_or_default();
        Some((mount, mount.source.map(|it| format!("{it}{rest}"))))
    }

    /// Reads the file at an absolute path of the container.
    pub(super) fn read(&self, path: &str) -> Content {
        let Some((mount, source)) = self.holder(path) else {
            return if self.has_unknown { Content::Possible } else { Content::Absent };
        };
        let Some(source) = source.filter(|it| self.disk.size(Path::new(it)).is_ok()) else {
            return if mount.target == path { Content::Unread } else { Content::Possible };
        };
        // Findings quote pieces of a file, which the masks for a file outside the repository would miss.
        let content = read_text(&source, self.disk).map(|it| it.0);
        let content = content.filter(|it| !is_outside(it) && !it.lines().any(is_action));
        let parsed =
            content.map(|it| file::parse(&it, path.ends_with(ENDINGS[0]), &source, mount.place));
        match parsed {
            Some(it) if it.error.is_none() && it.tree.written().is_empty() => {
                Content::Read(Box::new(it.tree))
            }
            _ => Content::Unread,
        }
    }

    /// Lists the files of routes in a directory of the container.
    pub(super) fn list(&self, directory: &str) -> Listing {
        let mut listing =
            Listing { paths: Vec::new(), is_open: self.has_unknown, is_shallow: false };
        let is_wanted = |path: &str| ENDINGS.iter().any(|it| path.ends_with(it));
        let mut directories = vec![directory];
        for mount in self.all.iter().filter(|it| holds(directory, &it.target)) {
            if is_wanted(&mount.target) {
                listing.paths.push(mount.target.clone());
            } else if !mount.is_file {
                directories.push(&mount.target);
            }
        }
        for directory in directories {
            let Some((_, source)) = self.holder(directory) else { continue };
            let mut names =
                source.map(|it| self.disk.file_names(Path::new(&it))).unwrap_or_default();
            names.retain(|it| is_wanted(it));
            listing.is_open |= names.is_empty();
            listing.is_shallow = true;
            listing.paths.extend(names.iter().map(|it| format!("{directory}/{it}")));
        }
        listing.paths.sort();
        listing.paths.dedup();
        listing
    }
}

/// The files in a directory of the container.
pub(super) struct Listing {
    pub paths: Vec<String>,
    /// Whether a part of it is not in the repository.
    pub is_open: bool,
    /// Whether a part of it is a directory of the repository, whose subdirectories are not listed.
    pub is_shallow: bool,
}
