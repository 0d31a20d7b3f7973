//! Translates `volumes`, `tmpfs` and `shm_size`.

use swarm_plan_core::source::Span;
use swarm_plan_core::value::keyword::MountType;
use swarm_plan_core::value::{path, size};
use swarm_plan_core::yaml::{Node, Value};

use crate::deploy_tools::compose::convert::converter::{ComposeConverter, ConversionTopic};
use crate::deploy_tools::compose::convert::steps::SetupStep;
use crate::deploy_tools::compose::convert::{ConversionNoteKind, InvalidProject, nodes};
use crate::deploy_tools::compose::mounted_file::{DistributableFile, object_name};
use crate::deploy_tools::compose::variables::fields;
use crate::deploy_tools::tree;

/// The paths that every node has, with all that is below them.
const ON_EVERY_NODE: [&str; 9] = [
    "/dev",
    "/etc/localtime",
    "/etc/timezone",
    "/lib/modules",
    "/proc",
    "/run",
    "/sys",
    "/var/lib/docker",
    "/var/run",
];

const STORAGE: ConversionTopic = (
    "if you add a second node, a task that moves will leave its volumes and paths behind",
    "pin each service to a node with a constraint, or use shared storage; a path must exist on \
     that node, and a read-only file can be a config",
);

const KEPT: ConversionTopic = (
    "a file stays a bind mount, because `check` reports an error for it as a config or secret",
    "run `swarm-plan rules ID` for that rule, remove the cause, and convert again",
);

const ANONYMOUS: ConversionTopic = (
    "Compose keeps an anonymous volume for the next container, but each task gets an empty one",
    "if its data matters, copy it to a named volume before you stop the project",
);

const SELINUX: ConversionTopic = (
    "Swarm sets no labels for SELinux, so `z` and `Z` are left out",
    "on a node that enforces SELinux, label the paths with `chcon`",
);

const MOUNT_OPTION: ConversionTopic = (
    "a stack file cannot set this option of a mount, so it is left out",
    "do without, or prepare the path on the node",
);

const IMAGE_MOUNT: ConversionTopic = (
    "only recent versions of Docker can mount an image in a service",
    "test it, or copy the files into the image of the service",
);

/// A mount as it is written, with its variables.
struct Mount {
    kind: Option<MountType>,
    source: String,
    target: String,
    is_read_only: bool,
}

impl ComposeConverter<'_, '_> {
    /// Translates the `volumes` of a Compose service for Swarm. A read-only bind mount of a small file can become a
    /// config or secret, which is declared in `root`.
    ///
    /// Other mounts stay, with a note if they behave differently in a swarm. For example, the data of a local volume
    /// does not follow a task to another node.
    pub(super) fn mounts(
        &mut self,
        service: &mut Node,
        root: &mut Node,
    ) -> Result<(), InvalidProject> {
        let mut kept = Vec::new();
        let list = service.get("volumes").and_then(Node::as_list).map(<[_]>::to_vec);
        let mut targets = Vec::new();

        for mut item in list.clone().unwrap_or_default() {
            let mount = self.read_mount(&item);
            let span = item.span();
            targets.push(self.expand(&mount.target));
            if mount.kind == Some(MountType::Bind)
                && self.replace_with_config_or_secret(&mount, span, service, root)
            {
                continue;
            }

            self.mount_options(&mut item)?;
            if mount.kind == Some(MountType::Image) {
                self.note_decision_needed("volumes", span, &mount.source, IMAGE_MOUNT);
            } else if mount.kind == Some(MountType::Volume) && self.expand(&mount.source).is_empty()
            {
                self.note_decision_needed("volumes", span, &mount.target, ANONYMOUS);
            } else if self.is_local(&mount, span, root)? {
                let shown = format!("{}:{}", mount.source, mount.target);
                self.note(ConversionNoteKind::Remark, "volumes", span, &shown, STORAGE);
                self.create_directory(&mount);
            }
            kept.push(item);
        }

        if list.is_some() {
            nodes::set_items(service, "volumes", kept);
        }
        // `tmpfs` and `shm_size` become mounts too, unless their path is already among the `targets`.
        self.memory_mounts(service, targets)
    }

    /// Whether the data of a mount is on one node only, so that a task which moves leaves it behind. Fails if `root`
    /// doesn't declare its volume.
    fn is_local(&self, mount: &Mount, span: Span, root: &Node) -> Result<bool, InvalidProject> {
        let source = self.expand(&mount.source);
        match mount.kind {
            Some(MountType::Bind) => {
                let path = std::path::Path::new(&source);
                // A mount of `/` or of a path such as `/var/run/docker.sock` is meant to show whichever node runs the
                // task.
                Ok(source != "/" && !ON_EVERY_NODE.iter().any(|it| path.starts_with(it)))
            }
            Some(MountType::Volume) => {
                let volume = nodes::get(root, &["volumes", &source]).ok_or_else(|| {
                    InvalidProject::at(
                        span,
                        format!("the volume `{}` is not declared", mount.source),
                    )
                })?;
                let driver = self.value(volume.get("driver"));
                let kind = self.value(nodes::get(volume, &["driver_opts", "type"]));
                // Another driver, or a type such as `nfs`, can be shared storage. `none` and `bind` mount a local path.
                Ok(matches!(&*driver, "" | "local") && matches!(&*kind, "" | "none" | "bind"))
            }
            _ => Ok(false),
        }
    }

    /// Adds `mkdir -p` to the steps before the deploy if the source of a bind mount is a missing directory. Compose
    /// would create it, but Swarm doesn't.
    fn create_directory(&mut self, mount: &Mount) {
        let path = self.resolve(&mount.source);
        let size = self.request.disk.size(&path);
        let is_missing = size.is_err_and(|it| it.kind() == std::io::ErrorKind::NotFound);
        let name = path.file_name().unwrap_or_default().to_string_lossy();
        // A dot suggests a file, except in `conf.d` or with a `/` at the end.
        let is_file = name.contains('.')
            && !mount.source.ends_with('/')
            && path.extension().is_none_or(|it| it != "d");

        // The command is printed, so it must not reveal the value of a variable. A colon indicates a Windows path.
        let is_plain_path = !mount.source.contains(['$', ':']);

        if mount.kind == Some(MountType::Bind) && is_missing && !is_file && is_plain_path {
            let is_absolute = mount.source.starts_with(['/', '~']);
            let shown = if is_absolute { path.display().to_string() } else { self.shown(&path) };
            self.steps.insert(SetupStep::Directory(shown));
        }
    }

    /// Returns the present path in the container of an item of `volumes`.
    pub(super) fn mount_target(&self, item: &Node) -> String {
        let target = self.expand(&self.read_mount(item).target);
        // A variable can hold several fields.
        target.rsplit(':').find(|it| it.starts_with('/')).unwrap_or(&target).to_owned()
    }

    /// Reads an item of a service's `volumes`: a mapping, or a string such as `./data:/data:ro`.
    ///
    /// `source` and `target` keep their `${…}`, but the present values of the variables decide the type. `kind` is
    /// `None` if the type cannot be told.
    fn read_mount(&self, item: &Node) -> Mount {
        let Some(text) = item.as_text() else {
            let written = |key| item.get(key).and_then(tree::scalar_text).unwrap_or_default();
            let kind = MountType::parse(&self.value(item.get("type")));
            let is_read_only = self.value(item.get("read_only")) == "true";
            return Mount {
                kind,
                source: written("source"),
                target: written("target"),
                is_read_only,
            };
        };

        let (source, target, options) = match fields(text)[..] {
            [source, target] => (source, target, ""),
            [source, target, options] => (source, target, options),
            // A Windows path, or a variable that holds several fields.
            _ if self.expand(text).contains(':') => {
                return Mount {
                    kind: None,
                    source: String::new(),
                    target: text.to_owned(),
                    is_read_only: false,
                };
            }
            // A lone path is an anonymous volume.
            _ => ("", text, ""),
        };

        let value = self.expand(source);
        // In `C:\data:/data`, splitting at colons leaves only the drive letter as the source.
        let is_windows_path = value.contains(':') || value.len() == 1;
        let is_path = value.starts_with(['.', '/', '~', '\\']) || is_windows_path;
        Mount {
            kind: Some(if is_path { MountType::Bind } else { MountType::Volume }),
            source: source.to_owned(),
            target: target.to_owned(),
            is_read_only: self.expand(options).split(',').any(|it| it == "ro"),
        }
    }

    /// Replaces the bind mount of a small file of the project that is only read. Returns whether it did.
    ///
    /// A bind mount such as `./nginx.conf:/etc/nginx/nginx.conf:ro` needs the file on each node that runs the
    /// service, while Swarm distributes a config itself. A file that contains credentials becomes a secret.
    fn replace_with_config_or_secret(
        &mut self,
        mount: &Mount,
        span: Span,
        service: &mut Node,
        root: &mut Node,
    ) -> bool {
        let source = self.expand(&mount.source);
        let file = self.resolve(&source);
        let is_relative = !path::is_absolute(&source) && !source.starts_with('~');
        let is_of_project = is_relative || file.starts_with(&self.project_directory);
        // A config can't be written to. A file outside the project, such as `/etc/localtime`, belongs to the node.
        if !(mount.is_read_only && is_of_project) {
            return false;
        }
        // The first attempt replaced this mount, and `rule` objected to the result.
        if let Some(rule) = self.kept_mounts.get(&span).copied() {
            self.note(ConversionNoteKind::Remark, "volumes", span, rule, KEPT);
            return false;
        }

        let Some(DistributableFile { has_secret, mode }) =
            DistributableFile::read(&file, self.request.disk)
        else {
            return false;
        };
        let (section, word) =
            if has_secret { ("secrets", "secret") } else { ("configs", "config") };

        // Declare the object. Mounts of the same file can share it.
        let wanted = object_name(&mount.target).unwrap_or_else(|| word.to_owned());
        let object = nodes::mapping([("file", nodes::text(&mount.source, span))], span);
        let name = nodes::free_name(&wanted, |name| {
            nodes::get(root, &[section, name]).is_some_and(|it| *it != object)
        });
        nodes::set(root, &[section, &name], object);

        // Give it to the service at the path of the mount.
        let names =
            [("source", nodes::text(name, span)), ("target", nodes::text(&mount.target, span))];
        let mut reference = nodes::mapping(names, span);
        if let Some(mode) = mode {
            nodes::set(&mut reference, &["mode"], nodes::new(Value::Int(mode.into()), span));
        }
        nodes::push(service, &[section], reference);

        self.replaced_mounts.insert(span);
        self.note_translation("volumes", span, &format!("a read-only file becomes a {word}"));
        true
    }

    /// Removes the options that Docker ignores, and writes the size of a tmpfs in bytes.
    fn mount_options(&mut self, item: &mut Node) -> Result<(), InvalidProject> {
        let span = item.span();
        self.remove_selinux_label(item);
        self.remove_long_options(item, span);

        if let Some(size) =
            tree::get_mut(item, &["tmpfs", "size"]).filter(|it| it.as_text().is_some())
        {
            *size = self.bytes("volumes", size)?;
            self.note_translation("volumes", span, "the size of a tmpfs is written in bytes");
        }
        Ok(())
    }

    /// Removes `z` and `Z` from a mount in the short syntax, such as `./data:/data:ro,z`.
    fn remove_selinux_label(&mut self, item: &mut Node) {
        let span = item.span();
        let Some(text) = item.as_text() else { return };
        let [source, target, options] = fields(text)[..] else { return };

        let is_label = |option: &str| option.eq_ignore_ascii_case("z");
        if options.split(',').any(is_label) {
            let kept: Vec<_> = options.split(',').filter(|it| !is_label(it)).collect();
            let text = format!("{source}:{target}:{}", kept.join(","));
            tree::set_text(item, text.trim_end_matches(':').to_owned());
            self.remark("volumes", span, SELINUX);
        }
    }

    /// Removes the options that `docker stack deploy` does not support from a mount in the long syntax, such as
    /// `tmpfs.mode`, and tells the user about them. `span` is the location of the mount.
    ///
    /// Only `bind.propagation`, `volume.nocopy`, `volume.subpath` and `tmpfs.size` stay. A group that becomes empty is
    /// removed too.
    fn remove_long_options(&mut self, item: &mut Node, span: Span) {
        // Each group is paired with its supported option. `image` has none.
        for (group, supported) in
            [("bind", "propagation"), ("volume", "nocopy"), ("tmpfs", "size"), ("image", "")]
        {
            let Some(options) = tree::get_mut(item, &[group]) else { continue };
            tree::retain(options, |option| {
                let name = option.key.text.as_str();
                let is_subpath = group == "volume" && name == "subpath";
                let is_kept = name == supported || is_subpath;
                // This only gets a remark. Any other lost option needs a decision, unless it is empty or switched off.
                if name == "selinux" {
                    self.remark("volumes", span, SELINUX);
                } else if !is_kept && !nodes::is_blank(&option.node) {
                    self.note_decision_needed(
                        "volumes",
                        nodes::extent(option),
                        &format!("{group}.{name}"),
                        MOUNT_OPTION,
                    );
                }
                is_kept
            });

            if nodes::is_blank(options) {
                tree::remove(item, group);
            }
        }
    }

    /// Turns `tmpfs` and `shm_size` into mounts, unless `targets` has their path.
    ///
    /// `docker stack deploy` ignores both keys, but supports `type: tmpfs` under `volumes`. `targets` are the paths
    /// that the service already mounts.
    fn memory_mounts(
        &mut self,
        service: &mut Node,
        mut targets: Vec<String>,
    ) -> Result<(), InvalidProject> {
        let mut wanted = Vec::new();
        let tmpfs = tree::remove(service, "tmpfs").map(|it| it.node);
        for item in tree::items(tmpfs.as_ref()) {
            let text = item
                .as_text()
                .ok_or_else(|| InvalidProject::at(item.span(), "this must be a path"))?;
            let target = fields(text)[0];
            let options = text[target.len()..].trim_start_matches(':');
            let size = self.tmpfs_size(options, item.span())?;
            self.note_translation("tmpfs", item.span(), "`tmpfs` becomes a mount");
            wanted.push((nodes::text(target, item.span()), size));
        }

        if let Some(entry) =
            tree::remove(service, "shm_size").filter(|it| !self.value(Some(&it.node)).is_empty())
        {
            self.note_translation(
                "shm_size",
                entry.key.span,
                "`shm_size` becomes a tmpfs on `/dev/shm`",
            );
            wanted.push((
                nodes::text("/dev/shm", entry.key.span),
                Some(self.bytes("shm_size", &entry.node)?),
            ));
        }

        for (target, size) in wanted {
            let path = self.value(Some(&target));
            if targets.contains(&path) {
                continue;
            }

            let span = target.span();
            let keys = [("type", nodes::text(MountType::Tmpfs.as_str(), span)), ("target", target)];
            let mut mount = nodes::mapping(keys, span);
            if let Some(size) = size {
                nodes::set(&mut mount, &["tmpfs", "size"], size);
            }
            nodes::push(service, &["volumes"], mount);
            targets.push(path);
        }
        Ok(())
    }

    /// Returns the size in the options of a tmpfs, and reports those that are lost.
    fn tmpfs_size(&mut self, options: &str, span: Span) -> Result<Option<Node>, InvalidProject> {
        let mut size = None;
        for option in options.split(',') {
            match option.strip_prefix("size=") {
                Some(value) if !value.ends_with('%') => {
                    size = Some(self.bytes("tmpfs", &nodes::text(value, span))?);
                }
                _ if matches!(option, "" | "rw" | "noexec" | "nosuid" | "nodev") => {}
                _ => self.note_decision_needed("tmpfs", span, option, MOUNT_OPTION),
            }
        }
        Ok(size)
    }

    /// Returns a size such as `64m` as a number of bytes.
    fn bytes(&mut self, key: &str, node: &Node) -> Result<Node, InvalidProject> {
        let bytes = size::read(&self.fixed(key, node));
        let bytes = bytes
            .map_err(|_| InvalidProject::at(node.span(), "this is not a size, such as `64m`"))?;
        Ok(nodes::new(Value::Int(bytes), node.span()))
    }
}
