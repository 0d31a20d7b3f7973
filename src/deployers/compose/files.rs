//! The files of a Compose project: those of the command, and those that `include` and `extends` add.

use std::path::{Path, PathBuf};
use std::sync::Arc;

use swarm_plan_core::source::{self, SourceId, Sources, clean};
use swarm_plan_core::stack::unknown::Partial;
use swarm_plan_core::stack::{File, Input, Stack};
use swarm_plan_core::value::interpolation::substitute;
use swarm_plan_core::yaml::{self, Document, Entry, Map, Node, Value};

use crate::deployers::compose::merge::Merger;
use crate::deployers::{parse_files, tree};

/// The maximum number of files in a project, and the maximum length of a chain of `extends`.
pub(super) const MAX_FILES: usize = 200;
pub(super) const MAX_EXTENDS: usize = 16;

/// The files of a project, in the same order as its documents.
pub(super) struct Project {
    files: Vec<ProjectFile>,
    /// The first file that is named but could not be read.
    unread: Option<String>,
}

struct ProjectFile {
    /// The path from the project directory. It is empty for the files of the command.
    path: PathBuf,
    /// Whether all of the file is merged, and not only the services that others extend.
    is_merged: bool,
    /// The directory at which the relative paths of the file start.
    directory: PathBuf,
    /// The number of files that lead to it.
    depth: usize,
}

impl Project {
    /// Parses the files of the command and all files that they name. Files outside `root` are not read.
    pub(super) fn read(
        sources: &mut Sources,
        input: &Input,
        root: &Path,
    ) -> (Self, Vec<(SourceId, Document)>) {
        let mut documents = parse_files(sources, input.files, input);
        // Compose accepts an empty override.
        for (_, document) in documents.iter_mut().skip(1).filter(|it| it.1.root.is_null()) {
            document.root.value = Value::Map(Map::default());
        }
        let own = |_| ProjectFile {
            path: PathBuf::new(),
            is_merged: true,
            directory: PathBuf::new(),
            depth: 0,
        };
        let mut project = Self { files: documents.iter().map(own).collect(), unread: None };
        let first = input.files.first().map(|it| PathBuf::from(&sources.get(*it).name));
        let shown_directory = first.as_deref().and_then(Path::parent).unwrap_or(Path::new(""));
        let mut next = 0;
        while let Some((_, document)) = documents.get(next) {
            for (written, start) in named_files(&document.root) {
                let lookup = |name: &str| input.environment.get(name).cloned();
                let resolve = |text: &str| {
                    let path = substitute(text, &lookup).result.unwrap_or_default();
                    clean(&project.files[next].directory.join(path))
                };
                let (path, is_merged) = (resolve(&written), start.is_some());
                let directory = resolve(&start.unwrap_or_else(|| format!("{written}/..")));
                let depth = project.files[next].depth + 1;
                if let Some(known) = project.files.iter_mut().find(|it| it.path == path) {
                    known.is_merged |= is_merged;
                    continue;
                }
                let absolute = clean(&input.working_dir.join(&path));
                let is_allowed = absolute.starts_with(root) && documents.len() < MAX_FILES;
                let bytes = is_allowed.then(|| input.disk.read(&absolute).ok()).flatten();
                let Some(text) = bytes.and_then(|it| source::decode(it).ok()) else {
                    project.unread.get_or_insert(written);
                    continue;
                };
                let name = clean(&shown_directory.join(&path)).to_string_lossy().into_owned();
                let known = sources.all().find(|(_, source)| source.name == name).map(|it| it.0);
                let id = known.unwrap_or_else(|| sources.add(name, text));
                documents.push((id, yaml::parse(id, &sources.get(id).text)));
                project.files.push(ProjectFile { path, is_merged, directory, depth });
            }
            next += 1;
        }
        (project, documents)
    }

    /// Makes the stack partial if a file of the project could not be read.
    pub(super) fn report_unread(&self, stack: &mut Stack) {
        if let Some(path) = &self.unread {
            let partial = &mut Arc::make_mut(&mut stack.unknown).partial;
            partial.get_or_insert_with(|| Partial::MissingFile(path.clone()));
        }
    }

    /// Merges the interpolated files as Compose does.
    pub(super) fn merge(&self, files: &[File], sources: &Sources, working_dir: &Path) -> Node {
        let rules = Merger { sources };
        let place = files.first().map(|it| it.tree().place).unwrap_or_default();
        let mut merged = Node::new(Value::Map(Map::default()), place);
        // The files of the command can override included ones.
        let (own, mut included): (Vec<_>, Vec<_>) = (0..files.len())
            .filter(|it| self.files[*it].is_merged)
            .partition(|it| self.files[*it].path.as_os_str().is_empty());
        included.sort_by_key(|it| std::cmp::Reverse(self.files[*it].depth));
        for index in included.into_iter().chain(own) {
            let mut root = files[index].tree().clone();
            let directory = &self.files[index].directory;
            resolve_devices(&mut root, &working_dir.join(directory));
            if root.as_map().is_none() {
                continue;
            }
            tree::remove(&mut root, "include");
            if !self.files[index].path.as_os_str().is_empty() {
                tree::remove(&mut root, "name");
            }
            for section in ["secrets", "configs"] {
                for object in
                    tree::get_mut(&mut root, &[section]).into_iter().flat_map(tree::entries_mut)
                {
                    if let Some(file) = tree::get_mut(&mut object.node, &["file"]) {
                        rebase(file, directory);
                    }
                }
            }
            if let Some(services) = tree::get_mut(&mut root, &["services"]) {
                let mut inherited = Vec::new();
                for service in tree::entries_mut(services) {
                    let bases = self.bases(files, index, &service.node).into_iter();
                    inherited.extend(bases.map(|node| Entry { key: service.key.clone(), node }));
                    tree::remove(&mut service.node, "extends");
                    rebase_service(&mut service.node, directory);
                }
                // Entries with the same key are merged in order, so each service overrides its bases.
                if let Value::Map(map) = &mut services.value {
                    map.entries.splice(0..0, inherited);
                }
            }
            rules.merge("", &mut merged, root);
        }
        merged
    }

    /// Returns the services that a service of the file at `index` extends, the most distant first.
    fn bases<'f>(&self, files: &'f [File], mut index: usize, mut service: &'f Node) -> Vec<Node> {
        let mut bases = Vec::new();
        while let Some(extends) = service.get("extends").filter(|_| bases.len() < MAX_EXTENDS) {
            if let Some(file) = extends.get("file").and_then(Node::as_text) {
                let path = clean(&self.files[index].directory.join(file));
                let Some(found) = self.files.iter().position(|it| it.path == path) else { break };
                index = found;
            }
            let name = extends.get("service").unwrap_or(extends).as_text().unwrap_or_default();
            let included = (0..files.len()).filter(|it| {
                self.files[*it].is_merged && self.files[*it].depth > self.files[index].depth
            });
            let mut candidates = [index].into_iter().chain(included);
            let declared = |it: usize| Some((it, files[it].tree().get("services")?.get(name)?));
            let Some((found, base)) = candidates.find_map(declared) else { break };
            index = found;
            service = base;
            let mut base = base.clone();
            tree::remove(&mut base, "extends");
            rebase_service(&mut base, &self.files[index].directory);
            bases.push(base);
        }
        bases.reverse();
        bases
    }
}

/// Returns the paths under `include`, each with the directory of its project, and those under `extends`.
fn named_files(root: &Node) -> Vec<(String, Option<String>)> {
    let mut named = Vec::new();
    for item in root.get("include").and_then(Node::as_list).unwrap_or_default() {
        let paths = item.get("path").unwrap_or(item);
        let paths = paths.as_list().unwrap_or(std::slice::from_ref(paths));
        let own = item.get("project_directory").and_then(tree::scalar_text);
        let start = own.or_else(|| Some(format!("{}/..", paths.first()?.as_text()?)));
        named.extend(paths.iter().filter_map(tree::scalar_text).map(|it| (it, start.clone())));
    }
    let services = root.get("services").into_iter().flat_map(tree::entries);
    let extended = services.filter_map(|it| it.node.get("extends")?.get("file")?.as_text());
    named.extend(extended.map(|it| (it.to_owned(), None)));
    named
}

/// Makes the `device` of each local volume that binds a directory start at the absolute path `directory`.
pub(super) fn resolve_devices(root: &mut Node, directory: &Path) {
    for volume in tree::get_mut(root, &["volumes"]).into_iter().flat_map(tree::entries_mut) {
        let option = volume.node.get("driver_opts").and_then(|it| it.get("o")?.as_text());
        if volume.node.get("driver").and_then(Node::as_text) == Some("local")
            && option == Some("bind")
            && let Some(device) = tree::get_mut(&mut volume.node, &["driver_opts", "device"])
            && let Some(path) = device.as_text().filter(|it| !it.starts_with(['/', '~', '$']))
        {
            let path = clean(&directory.join(path)).to_string_lossy().into_owned();
            tree::set_text(device, path);
        }
    }
}

/// Makes the relative paths of a service start at the project directory instead of `directory`.
fn rebase_service(service: &mut Node, directory: &Path) {
    if let Some(single) = tree::get_mut(service, &["env_file"]) {
        rebase(single, directory);
    }
    for (key, long_form) in [("env_file", "path"), ("volumes", "source")] {
        for item in tree::items_mut(service, key) {
            let path = if item.as_map().is_some() {
                tree::get_mut(item, &[long_form])
            } else {
                Some(item)
            };
            let is_path = |text: &str| key == "env_file" || text.starts_with('.');
            if let Some(path) = path.filter(|it| it.as_text().is_some_and(is_path)) {
                rebase(path, directory);
            }
        }
    }
}

fn rebase(node: &mut Node, directory: &Path) {
    let Some(path) = node.as_text().filter(|it| !it.starts_with(['/', '~'])) else { return };
    if !directory.as_os_str().is_empty() {
        let directory = directory.to_string_lossy().replace('\\', "/");
        let path = format!("./{directory}/{}", path.trim_start_matches("./"));
        tree::set_text(node, path);
    }
}
