//! One Traefik: its version, the one source of its options, and its files of routes.

use swarm_plan_core::image::build::Builds;
use swarm_plan_core::image::program::Role;
use swarm_plan_core::image::traefik::Key;
use swarm_plan_core::source::{Files, Named};
use swarm_plan_core::stack::model::text;
use swarm_plan_core::stack::neighbors::is_certain;
use swarm_plan_core::stack::{Service, Stack};

use crate::models::calls::config::traefik::tree::{Node, has_unknown_part};
use crate::models::mounts::holds;
use crate::models::services::{has_unknown_option, known, network};
use crate::models::traefik::content::{Container, Content, ENDINGS};
use crate::models::traefik::decode::{Input, decode};
use crate::models::traefik::fault::{Certainty, Effect, Fault, Topic};
use crate::models::traefik::flags::Written;
use crate::models::traefik::form::Form;
use crate::models::traefik::startup;
use crate::models::traefik::version::Version;
use crate::models::words::{code, nearest};

/// The name of the image, and of the entry point that Traefik creates for its own pages.
pub(super) const TRAEFIK: &str = "traefik";

/// The sections of a file of routes.
const ROUTES: [&str; 4] = ["http", "tcp", "tls", "udp"];

/// The options that only version 1 has.
const OF_VERSION_1: [&str; 5] = ["acme", "defaultentrypoints", "docker", "loglevel", "web"];

/// Whether a service runs Traefik, or a copy of its image.
pub(crate) fn is_traefik(service: &Service) -> bool {
    text(service.image.as_ref()).contains(TRAEFIK)
        && known(service).is_some_and(|it| it.program().is(Role::Traefik))
}

/// A service that runs Traefik.
#[derive(Debug, Default)]
pub(crate) struct Proxy {
    pub service: Named<Service>,
    pub version: Version,
    /// The options that count, decoded.
    pub options: Node,
    /// The path in the container of the file that has them.
    pub options_file: Option<String>,
    /// How they are written.
    pub form: Form,
    /// Whether it may have options that `options` lacks.
    pub is_open: bool,
    /// Whether a word of its command is so unknown that it may be any option.
    pub has_unknown_flag: bool,
    /// Whether the image or the deploy may give it another version or other files than we see.
    pub is_doubtful: bool,
    /// Whether it names no network, and the `default` network of its stack has a name of its own.
    pub is_on_named_default: bool,
    /// The decoded files of routes.
    pub(super) routes: Vec<Node>,
    /// Whether its options and all its files of routes were read.
    has_all_routes: bool,
    /// The paths in the container of the files that it loads.
    pub files: Vec<String>,
    /// The paths in the container of the files and directories that it may load, and that were not read.
    pub unread: Vec<String>,
    pub(super) faults: Vec<Fault>,
    /// Whether its image is the public one, which has no files for it.
    pub(super) is_stock: bool,
}

impl Proxy {
    pub(super) fn read(
        service: &Named<Service>,
        stack: &Stack,
        builds: &Builds,
        disk: &dyn Files,
    ) -> Self {
        let is_built = stack.images.is_built(service)
            || builds.of(text(service.image.as_ref())).next().is_some();
        let is_stock = known(service).is_some_and(|it| !it.is_copy()) && !is_built;
        let version = Version::of(text(service.image.as_ref()));
        let is_default_tag = version.major().is_some()
            && service.image.iter().any(|it| !is_certain(it.place, stack));
        let is_doubtful = !is_stock || is_default_tag;
        let mut own =
            Self { service: service.clone(), version, is_stock, is_doubtful, ..Self::default() };
        own.is_on_named_default = service.networks.is_empty()
            && network(stack, "default")
                .is_some_and(|it| it.external.is_some() || it.value.name.is_some());
        own.has_unknown_flag = has_unknown_option(service);
        if version.major() == Some(1) {
            own.is_open = true;
            return own;
        }
        let flags = Written::of_command(service);
        own.is_stock &= !flags.is_wrapped;
        own.is_doubtful |= flags.is_wrapped;
        let container = Container::of(service, own.is_stock, stack, builds, disk);
        let written = own.choose_source(flags, &container);
        own.decode(written);
        own.read_routes(&container);
        own.faults.extend(startup::check(&own));
        // A variable with a default can select a provider, or name an entry point.
        let mut selectors =
            ["entrypoints", "providers"].into_iter().flat_map(|it| own.options.below(it));
        let is_assumed = selectors
            .any(|it| !it.name_at.place.is_unset() && !is_certain(it.name_at.place, stack));
        for fault in &mut own.faults {
            // Older releases parse their files more leniently.
            let is_lenient = version.is_before([2, 3, 0])
                && (fault.topic == Topic::File || fault.effect == Effect::DropsFile);
            let may_be_edited =
                fault.topic == Topic::Value && fault.at.file().is_some_and(|it| !it.is_final);
            if own.is_doubtful || is_lenient || may_be_edited {
                fault.certainty = fault.certainty.min(Certainty::Likely);
            }
            fault.service.clone_from(&service.name.value);
        }
        own.is_doubtful |= is_assumed;
        own
    }

    /// Returns the options of the file, else of the command, else of the variables.
    fn choose_source(&mut self, mut flags: Written, container: &Container) -> Written {
        let mut variables = Written::of_variables(&self.service);
        let has_flags = !flags.tree.children.is_empty() || !flags.faults.is_empty();
        let named = flags.tree.children.extract_if(.., |it| it.is("configfile")).last();
        let file = self.find_file(named.as_ref(), container);
        self.options_file = file.as_ref().map(|(path, _)| path.clone());
        self.form = match &file {
            Some((path, _)) => Form::of_file(path),
            None if has_flags || variables.tree.children.is_empty() => Form::Flag,
            None => Form::Variable,
        };
        let reason = match &file {
            Some((path, _)) => format!("because it reads {}", code(path)),
            None => "because its command has options".to_owned(),
        };
        let mut ignore = |node: Option<&Node>, what: &str, help: &str| {
            let message = format!("Traefik ignores {what} {reason}");
            let fault = |it: &Node| {
                Fault::new(Topic::IgnoredOptions, Effect::Other(""), &it.name_at, message)
            };
            self.faults.extend(node.map(|it| fault(it).help(help)));
        };
        if file.is_some() || has_flags {
            let first =
                variables.tree.children.iter().find(|it| Key::options().child(&it.name).is_some());
            ignore(
                first,
                "its `TRAEFIK_` variables",
                "move the options that you need to the others, and remove the variables",
            );
        }
        let Some((_, tree)) = file else {
            // Without any option, they must come from the image.
            let is_empty = flags.tree.children.is_empty() && variables.tree.children.is_empty();
            self.is_open |= flags.is_open || is_empty && !self.is_stock;
            self.drop_other_releases(&mut variables.tree);
            return if has_flags { flags } else { variables };
        };
        ignore(
            flags.tree.children.first(),
            "the options in its command",
            "move the options that you need into the file; if that is a config, it needs a new name",
        );
        self.faults.extend(startup::removed_flags(&flags.tree, self.version));
        self.faults.extend(flags.faults.into_iter().filter(|it| it.topic == Topic::Option));
        let Some(mut tree) = tree else { return Written { is_open: true, ..Written::default() } };
        self.drop_other_releases(&mut tree);
        self.drop_other_sections(&mut tree, &Key::options().names);
        Written { tree, ..Written::default() }
    }

    /// Returns the path of the file of options, and its tree if it was read.
    fn find_file(
        &mut self,
        named: Option<&Node>,
        container: &Container,
    ) -> Option<(String, Option<Node>)> {
        let usual = ["/etc/traefik/traefik", "/root/.config/traefik", TRAEFIK];
        let usual =
            usual.iter().flat_map(|it| ENDINGS.map(|ending| (format!("{it}{ending}"), false)));
        let mut possible = None;
        for (path, is_named) in
            named.map(|it| (it.written().to_owned(), true)).into_iter().chain(usual)
        {
            let path = self.absolute(&path);
            match container.read(&path, Input::Options) {
                Content::Refused(fault) => {
                    self.faults.push(*fault);
                    self.files.push(path.clone());
                    return Some((path, None));
                }
                Content::Read(tree) => {
                    self.files.push(path.clone());
                    return Some((path, Some(*tree)));
                }
                Content::Absent if !is_named || self.is_stock && !has_unknown_part(&path) => {}
                Content::Possible if !is_named => {
                    _ = possible.get_or_insert(path.replace(ENDINGS[0], ENDINGS[2]));
                }
                _ => {
                    self.files.push(path.clone());
                    self.unread.push(path.clone());
                    return Some((path, None));
                }
            }
        }
        self.is_open |= possible.is_some();
        self.is_doubtful |= possible.is_some();
        self.unread.extend(possible);
        None
    }

    /// Returns the absolute form of a path in the container.
    pub(crate) fn absolute(&self, path: &str) -> String {
        let start =
            if path.starts_with('/') { "" } else { text(self.service.working_dir.as_ref()) };
        let steps = start.split('/').chain(path.split('/')).filter(|it| !matches!(*it, "" | "."));
        steps.flat_map(|it| ["/", it]).collect()
    }

    /// Removes the sections of a file or of the variables that this release does not look for.
    fn drop_other_releases(&self, tree: &mut Node) {
        let is_refused = |it: &Node| it.is("pilot") && self.version.is_since([3, 0, 0]);
        let is_lacking = |node: &Node| {
            let name = node.name.to_ascii_lowercase();
            Key::options()
                .children
                .iter()
                .any(|it| name.starts_with(it.name) && self.version.lacks(it))
        };
        tree.children.retain(|it| is_refused(it) || !is_lacking(it));
    }

    /// Removes the sections of a file that are not among `known`. Traefik ignores them without a message.
    fn drop_other_sections(&mut self, tree: &mut Node, known: &[&str]) {
        let is_other =
            |node: &mut Node| !known.iter().any(|it| node.is(it)) && !has_unknown_part(&node.name);
        let others: Vec<_> = tree.children.extract_if(.., is_other).collect();
        for node in others.iter().filter(|it| !it.children.is_empty()) {
            let message = format!("Traefik ignores the section {} of its file", code(&node.name));
            let fault =
                Fault::new(Topic::IgnoredOptions, Effect::Other(""), &node.name_at, message);
            if ROUTES.iter().any(|it| node.is(it)) {
                // One file can have both the options and the routes.
                let source = tree.below("providers.file").iter().map(Node::written);
                let mut source = source.map(|it| self.absolute(it));
                if !source.any(|start| {
                    has_unknown_part(&start) || self.files.iter().any(|it| it.starts_with(&start))
                }) {
                    self.faults.push(fault.help(if tree.has("providers.file") {
                        "move it to the routes that `providers.file` names"
                    } else {
                        "move it to a file of routes, mount that, and name it in `providers.file`"
                    }));
                }
            } else if let Some(meant) = nearest(&node.name, known.iter().copied()) {
                self.faults.push(fault.meant(&node.name, Some(meant)));
            }
        }
    }

    fn decode(&mut self, Written { mut tree, mut faults, is_open, is_wrapped }: Written) {
        let is_old = |node: &&Node| OF_VERSION_1.iter().any(|it| node.is(it));
        if let Some(old) = tree.children.iter().find(is_old) {
            if let Some(major) = self.version.major().filter(|_| !is_wrapped) {
                let message = format!("Traefik {major} does not start with options of version 1");
                let fault = Fault::new(Topic::Option, Effect::DoesNotStart, &old.name_at, message);
                self.faults.push(
                    fault.help(format!("use the options of Traefik {major}, or run `traefik:1.7`")),
                );
            }
            self.is_open = true;
            return;
        }
        let decoded = decode(&mut tree, Input::Options, self.version);
        faults.extend(decoded.faults);
        // What is missing because of a wrong key is no second fault.
        self.is_open |=
            is_open || decoded.is_open || faults.iter().any(|it| it.topic == Topic::Option);
        self.faults.extend(faults.into_iter().filter(|_| !is_wrapped));
        self.options = tree;
    }

    fn read_routes(&mut self, container: &Container) {
        self.has_all_routes = !self.is_open;
        let directory = self.options.filled("providers.file.directory");
        let Some(option) =
            directory.or_else(|| self.options.filled("providers.file.filename")).cloned()
        else {
            return;
        };
        let path = self.absolute(option.written());
        let before = self.unread.len();
        let is_visible = self.is_stock && !option.is_unknown();
        let mut paths = vec![path.clone()];
        let mut faults = Vec::new();
        let mut note = None;
        if directory.is_some() {
            let listing = container.list(&path);
            paths = Vec::from_iter(listing.paths);
            note = Some(format!("Traefik loads no file of the directory {}.", code(&path)));
            if listing.is_open || !is_visible {
                self.unread.push(path);
            }
        }
        for path in paths {
            match container.read(&path, Input::Routes) {
                Content::Refused(fault) => {
                    // What is missing because of it is no second fault.
                    self.has_all_routes = false;
                    faults.push(*fault);
                }
                Content::Read(mut tree) => {
                    self.drop_other_sections(&mut tree, &ROUTES);
                    let decoded = decode(&mut tree, Input::Routes, self.version);
                    self.has_all_routes &= !decoded.is_open;
                    faults.extend(decoded.faults);
                    self.routes.push(*tree);
                }
                Content::Absent if is_visible => {
                    let message = format!("Traefik's container has no file {}", code(&path));
                    let fault = Fault::new(
                        Topic::Reference,
                        Effect::Other("Traefik starts without its routes."),
                        &option.value_at,
                        message,
                    );
                    self.faults.push(fault.help("mount the file there, or correct the path"));
                }
                _ => self.unread.push(path.clone()),
            }
            self.files.push(path);
        }
        for fault in faults.iter_mut().filter(|it| it.effect == Effect::DropsFile) {
            fault.note.clone_from(&note);
        }
        self.faults.extend(faults);
        self.has_all_routes &= self.unread.len() == before;
    }

    /// Whether its options and all its files of routes were read. If not, what its table lacks may still exist.
    pub(crate) fn is_complete(&self) -> bool {
        self.has_all_routes
    }

    /// Whether it reloads the file with this absolute path by itself. The mount of a single file misses a replacement.
    pub(crate) fn watches(&self, path: &str) -> bool {
        let is_from_file = |tree: &Node| {
            tree.children.iter().filter_map(|it| it.name_at.file()).any(|it| *it.path == *path)
        };
        self.routes.iter().any(is_from_file)
            && !is_from_file(&self.options)
            && self.options.boolean_at("providers.file.watch", true) == Some(true)
            && self.service.volumes.iter().all(|it| text(it.source.as_ref()) != path)
    }

    /// Whether it watches a path of its container for new routes.
    pub(crate) fn watches_target(&self, path: &str) -> bool {
        let source = self
            .options
            .filled("providers.file.directory")
            .or_else(|| self.options.filled("providers.file.filename"));
        source.is_some_and(|it| holds(&self.absolute(it.written()), path))
            && self.options.boolean_at("providers.file.watch", true) != Some(false)
            && self.options_file.as_deref() != Some(path)
    }

    /// Whether no fault certainly keeps it from starting.
    pub(crate) fn starts(&self) -> bool {
        !self.faults.iter().any(|it| it.effect == Effect::DoesNotStart && it.is_outage())
    }

    /// Whether it certainly has the version and the options that we see.
    pub(crate) fn is_known(&self) -> bool {
        !self.is_open && !self.is_doubtful
    }

    /// Returns a noun phrase for an option, as this proxy needs it. An empty value turns a section on.
    pub(crate) fn option(&self, path: &str, value: &str) -> String {
        self.form.option(path, value)
    }

    /// Returns the options of the provider that reads the labels of services.
    pub(crate) fn provider(&self) -> Option<&Node> {
        let docker = self.options.get("providers.docker");
        let in_swarm_mode = || docker.filter(|it| it.boolean_at("swarmmode", false) != Some(false));
        self.options.get("providers.swarm").or_else(in_swarm_mode)
    }

    /// Returns the options of the provider that reads the labels of the containers on its own node.
    pub(crate) fn container_provider(&self) -> Option<&Node> {
        self.options
            .get("providers.docker")
            .filter(|it| it.boolean_at("swarmmode", false) != Some(true))
    }

    /// Whether it reads the labels of services, or its options are not known well enough to tell.
    pub(crate) fn may_read_services(&self) -> bool {
        self.provider().is_some() || self.is_open && self.version.major() != Some(1)
    }

    /// Returns the name after `@` of what the labels of services define.
    pub(super) fn provider_name(&self) -> Option<&'static str> {
        match self.version.major() {
            Some(2) => Some("docker"),
            Some(_) => Some("swarm"),
            None => Some(self.provider()?.key?.name),
        }
    }

    /// Returns the time between two readings of the swarm, in milliseconds. `None` if it is not known.
    pub(crate) fn refresh(&self) -> Option<u64> {
        let provider = self.provider()?;
        let name = if provider.is("swarm") { "refreshseconds" } else { "swarmmoderefreshseconds" };
        provider.millis_at(name, 15_000)
    }
}
