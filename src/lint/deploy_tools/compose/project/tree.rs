//! Merges the files of a project into one tree, whose relative paths all start at one directory.

use std::path::Path;

use swarm_plan_core::source::{Sources, normalize_path};
use swarm_plan_core::value::keyword::MountType;
use swarm_plan_core::value::path::is_absolute;
use swarm_plan_core::yaml::{Entry, Key, Map, Node, Value};

use crate::deploy_tools::compose::merge::ComposeMerger;
use crate::deploy_tools::compose::project::{ComposeProject, ExtendedService, ProjectFile};
use crate::deploy_tools::compose::template::{self, ComposeVariables};
use crate::deploy_tools::compose::variables::fields;
use crate::deploy_tools::tree;

/// How the paths of the merged tree are written.
pub(in crate::deploy_tools::compose) struct PathStyle<'a> {
    /// The absolute path at which the relative ones start.
    pub(in crate::deploy_tools::compose) base: &'a Path,
    /// The values of the variables in the trees, or `None` if the trees are interpolated.
    pub(in crate::deploy_tools::compose) variables: Option<&'a ComposeVariables>,
}

impl ComposeProject {
    /// Merges `roots`, which has one tree for each document.
    pub(in crate::deploy_tools::compose) fn merge(
        &self,
        roots: &[&Node],
        paths: &PathStyle,
        sources: &Sources,
    ) -> Node {
        Trees { roots, paths, rules: ComposeMerger { sources } }.merge(&self.parts)
    }
}

struct Trees<'a> {
    roots: &'a [&'a Node],
    paths: &'a PathStyle<'a>,
    rules: ComposeMerger<'a>,
}

impl Trees<'_> {
    /// Merges the files of a Compose project into one tree. They apply in their order, each after the projects in its
    /// `include`.
    fn merge(&self, parts: &[ProjectFile]) -> Node {
        let place = parts.first().map(|it| self.roots[it.file.document].place);
        let mut merged = Node::new(Value::Map(Map::default()), place.unwrap_or_default());
        for part in parts {
            for project in &part.includes {
                let mut included = self.merge(project);
                // An included project adds its services and objects, but not the keys about its own file.
                tree::retain(&mut included, |Entry { key, .. }| {
                    !matches!(&*key.text, "name" | "version") && !key.text.starts_with("x-")
                });
                self.rules.merge("", &mut merged, included);
            }

            let root = self.resolved_root(part, &merged);
            // A file that is not a mapping has no keys to contribute.
            if root.as_map().is_some() {
                self.rules.merge("", &mut merged, root);
            }
        }
        merged
    }

    /// Returns the tree of one file with its paths rebased and its `extends` followed. `merged` is all before it.
    fn resolved_root(&self, part: &ProjectFile, merged: &Node) -> Node {
        let mut root = self.roots[part.file.document].clone();
        tree::remove(&mut root, "include");
        self.paths.rebase_objects(&mut root, &part.file.directory);

        if let Some(Value::Map(services)) =
            tree::get_mut(&mut root, &["services"]).map(|it| &mut it.value)
        {
            let written = std::mem::take(&mut services.entries).into_iter();
            services.entries = written.flat_map(|it| self.with_bases(it, part, merged)).collect();
        }
        root
    }

    /// Returns a service after those that it extends. They get its key, so they are merged in this order.
    fn with_bases(
        &self,
        Entry { key, node }: Entry,
        part: &ProjectFile,
        included: &Node,
    ) -> Vec<Entry> {
        let alone = |mut service: Node, directory: &Path| {
            tree::remove(&mut service, "extends");
            self.paths.rebase_service(&mut service, directory);
            service
        };
        let declared = |ExtendedService { name, file }: &ExtendedService| {
            let root = file.as_ref().map_or(included, |it| self.roots[it.document]);
            let directory = file.as_ref().map_or(self.paths.base, |it| &it.directory);
            Some(alone(root.get("services")?.get(name)?.clone(), directory))
        };

        let bases = part.bases.get(&key.text).into_iter().flatten().rev().filter_map(declared);
        let entry = |(index, node)| {
            // The span leads to the tag of the service, which must apply only once.
            let span = if index == 0 { key.span } else { key.span.part(0, 0) };
            Entry { key: Key { span, ..key.clone() }, node }
        };
        bases.chain([alone(node, &part.file.directory)]).enumerate().map(entry).collect()
    }
}

impl PathStyle<'_> {
    fn value(&self, node: Option<&Node>) -> String {
        let text = node.and_then(Node::as_text).unwrap_or_default();
        self.variables.map_or_else(|| text.to_owned(), |it| template::value(text, it))
    }

    /// Rewrites the relative paths of the configs, secrets and volumes of a file in `directory`, so that they still
    /// lead to the same place in the merged tree. In a file that is included from `db/`, `file: ./my.cnf` becomes
    /// `file: ./db/my.cnf`.
    fn rebase_objects(&self, root: &mut Node, directory: &Path) {
        for section in ["configs", "secrets"] {
            for object in tree::get_mut(root, &[section]).into_iter().flat_map(tree::entries_mut) {
                if let Some(path) = tree::get_mut(&mut object.node, &["file"]) {
                    self.rebase(path, directory);
                }
            }
        }

        // The Engine needs an absolute path for a local volume that binds a directory.
        for volume in tree::get_mut(root, &["volumes"]).into_iter().flat_map(tree::entries_mut) {
            let option = self.value(volume.node.get("driver_opts").and_then(|it| it.get("o")));
            let is_local_bind =
                self.value(volume.node.get("driver")) == "local" && option == "bind";
            if is_local_bind
                && let Some(device) = tree::get_mut(&mut volume.node, &["driver_opts", "device"])
                && let Some(path) = self.relative_path(device)
            {
                // A `$` in the name of the directory must not be taken for a variable.
                let directory = self.escape(&directory.to_string_lossy());
                let joined = Path::new(&directory).join(path);
                // A variable can stand for several components, so `${DIR}/..` must not be simplified.
                let joined = if path.contains('$') { joined } else { normalize_path(&joined) };
                tree::set_text(device, joined.to_string_lossy().into_owned());
            }
        }
    }

    /// Makes the env files, label files and bind mounts of a service in `directory` relative to the base.
    ///
    /// In a file that is included from `db/`, `./data:/data` means `db/data`. The merged tree no longer shows which
    /// file a path came from.
    fn rebase_service(&self, service: &mut Node, directory: &Path) {
        if directory == self.base {
            return;
        }

        // The value is one path, or a list whose items are paths or mappings with `path`.
        for key in ["env_file", "label_file"] {
            if let Some(single) = tree::get_mut(service, &[key]) {
                self.rebase(single, directory);
            }
            for item in tree::items_mut(service, key) {
                match tree::get_mut(item, &["path"]) {
                    Some(path) => self.rebase(path, directory),
                    None => self.rebase(item, directory),
                }
            }
        }

        for mount in tree::items_mut(service, "volumes") {
            // The long syntax names its type. In the short one, a relative bind mount has a source that starts with a
            // dot. That source is the start of the text, so the whole text can be rebased.
            let is_bind = MountType::parse(&self.value(mount.get("type"))) == Some(MountType::Bind);
            if is_bind && let Some(source) = tree::get_mut(mount, &["source"]) {
                self.rebase(source, directory);
            } else if mount.as_text().is_some_and(|it| fields(it).len() > 1)
                && self.value(Some(mount)).starts_with('.')
            {
                self.rebase(mount, directory);
            }
        }
    }

    /// Makes a path that starts at `directory` start at the base.
    fn rebase(&self, node: &mut Node, directory: &Path) {
        let way = relative(directory, self.base);
        if !way.is_empty()
            && let Some(path) = self.relative_path(node)
        {
            let start = if way.starts_with("..") { "" } else { "./" };
            let path = format!("{start}{}/{}", self.escape(&way), path.trim_start_matches("./"));
            tree::set_text(node, path);
        }
    }

    /// Returns the text of a node if its value is known to be a relative path.
    fn relative_path<'n>(&self, node: &'n Node) -> Option<&'n str> {
        let value = self.value(Some(node));
        let is_relative = !value.is_empty() && !is_absolute(&value);
        if is_relative && !value.starts_with(['~', '$']) { node.as_text() } else { None }
    }

    fn escape(&self, text: &str) -> String {
        if self.variables.is_some() { template::escape(text) } else { text.to_owned() }
    }
}

/// Returns the way from the directory `from` to `path`, with `/` between its parts. Both are absolute.
pub(in crate::deploy_tools::compose) fn relative(path: &Path, from: &Path) -> String {
    let shared = path.components().zip(from.components()).take_while(|(a, b)| a == b).count();
    let up = from.components().skip(shared).map(|_| "..".into());
    let down = path.components().skip(shared).map(|it| it.as_os_str().to_string_lossy());
    up.chain(down).collect::<Vec<_>>().join("/")
}
