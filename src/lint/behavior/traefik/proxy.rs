//! One Traefik: its version, the one source of its options, and its files of routes.

use swarm_plan_core::image::build::Builds;
use swarm_plan_core::image::program::Role;
use swarm_plan_core::image::releases::ReleaseRange;
use swarm_plan_core::image::traefik::TraefikKey;
use swarm_plan_core::source::{Files, Named};
use swarm_plan_core::stack::model::text;
use swarm_plan_core::stack::neighbors::is_certain;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::calls::config::traefik::tree::{TraefikNode, has_unknown_part};
use crate::behavior::message_format::{backticked, closest_spelling};
use crate::behavior::mounts::path_contains;
use crate::behavior::services::{has_unknown_option, network, recognized_image};
use crate::behavior::traefik::content::{ContainerFiles, ENDINGS, PathContent};
use crate::behavior::traefik::decode::{TraefikTreeKind, decode};
use crate::behavior::traefik::fault::{FaultCertainty, FaultEffect, FaultTopic, TraefikFault};
use crate::behavior::traefik::flags::RawOptions;
use crate::behavior::traefik::form::OptionsSyntax;
use crate::behavior::traefik::startup;
use crate::behavior::traefik::version::releases_of;

/// The name of the image, and of the entry point that Traefik creates for its own pages.
pub(super) const TRAEFIK: &str = "traefik";

/// The sections of a file of routes.
const ROUTES: [&str; 4] = ["http", "tcp", "tls", "udp"];

/// The options that only version 1 has.
const OF_VERSION_1: [&str; 5] = ["acme", "defaultentrypoints", "docker", "loglevel", "web"];

/// Whether a service runs Traefik, or a copy of its image.
pub fn is_traefik(service: &Service) -> bool {
    text(service.image.as_ref()).contains(TRAEFIK)
        && recognized_image(service).is_some_and(|it| it.program().is(Role::Traefik))
}

/// A service that runs Traefik.
#[derive(Debug, Default)]
pub struct TraefikProxy {
    pub service: Named<Service>,
    pub version: ReleaseRange,
    /// The options that count, decoded.
    pub options: TraefikNode,
    /// The path in the container of the file that has them.
    pub options_file: Option<String>,
    /// How they are written.
    pub form: OptionsSyntax,
    /// Whether it may have options that `options` lacks.
    pub is_open: bool,
    /// Whether a word of its command is so unknown that it may be any option.
    pub has_unknown_flag: bool,
    /// Whether the image or the deploy may give it another version or other files than we see.
    pub is_doubtful: bool,
    /// Whether it names no network, and the `default` network of its stack has a name of its own.
    pub is_on_named_default: bool,
    /// The decoded files of routes.
    pub(super) routes: Vec<TraefikNode>,
    /// Whether its options and all its files of routes were read.
    has_all_routes: bool,
    /// The paths in the container of the files that it loads.
    pub files: Vec<String>,
    /// The paths in the container of the files and directories that it may load, and that were not read.
    pub unread: Vec<String>,
    pub(super) faults: Vec<TraefikFault>,
    /// Whether its image is the public one, which has no files for it.
    pub(super) is_stock: bool,
}

impl TraefikProxy {
    /// Reads the configuration of a service that runs Traefik: its options, and then the files of routes that they
    /// name.
    ///
    /// This never fails. Mistakes are collected in `faults`, and `is_open` records that there may be options that
    /// were not read.
    pub(super) fn read(
        service: &Named<Service>,
        stack: &Stack,
        builds: &Builds,
        disk: &dyn Files,
    ) -> Self {
        let mut proxy = Self::of_service(service, stack, builds);
        // Traefik 1 has other options, which are not modeled.
        if proxy.version.major() == Some(1) {
            proxy.is_open = true;
            return proxy;
        }

        let flags = RawOptions::of_command(service);
        // A wrapper around Traefik can create files or change the options before it starts.
        proxy.is_stock &= !flags.is_wrapped;
        proxy.is_doubtful |= flags.is_wrapped;

        let container = ContainerFiles::of(service, proxy.is_stock, stack, builds, disk);
        let raw_options = proxy.choose_source(flags, &container);
        proxy.decode(raw_options);
        proxy.read_routes(&container);
        proxy.faults.extend(startup::check(&proxy));

        proxy.finish_faults();
        // If a variable's default selects a provider or names an entry point, the running proxy may have others.
        proxy.is_doubtful |= proxy.has_assumed_names(stack);
        proxy
    }

    /// Returns what a service's image and networks say about the Traefik that it runs, before its options are read.
    fn of_service(service: &Named<Service>, stack: &Stack, builds: &Builds) -> Self {
        let image = text(service.image.as_ref());
        let is_built = stack.images.is_built(service) || builds.of(image).next().is_some();
        // Only the unchanged public image is known to contain no configuration files.
        let is_stock = recognized_image(service).is_some_and(|it| !it.is_copy()) && !is_built;

        let version = releases_of(image, stack.today);
        // With `traefik:${TAG:-v3.1}`, the deploy may choose another version than the default.
        let is_default_tag = version.major().is_some()
            && service.image.iter().any(|it| !is_certain(it.place, stack));
        // A proxy without `networks` is on `default`. Other stacks can share that if it is external or has a `name`.
        let is_on_named_default = service.networks.is_empty()
            && network(stack, "default")
                .is_some_and(|it| it.external.is_some() || it.value.name.is_some());

        Self {
            service: service.clone(),
            version,
            is_stock,
            is_doubtful: !is_stock || is_default_tag,
            is_on_named_default,
            has_unknown_flag: has_unknown_option(service),
            ..Self::default()
        }
    }

    /// Whether a variable with a default selects a provider, or names an entry point.
    fn has_assumed_names(&self, stack: &Stack) -> bool {
        let mut names =
            ["entrypoints", "providers"].into_iter().flat_map(|it| self.options.below(it));
        names.any(|it| !it.name_at.place.is_unset() && !is_certain(it.name_at.place, stack))
    }

    /// Gives the faults their service, and makes those less certain that the running proxy may not have.
    fn finish_faults(&mut self) {
        for fault in &mut self.faults {
            // Older releases parse their files more leniently.
            let is_lenient = self.version.is_before([2, 3, 0])
                && (fault.topic == FaultTopic::File || fault.effect == FaultEffect::DropsFile);
            let may_be_edited =
                fault.topic == FaultTopic::Value && fault.at.file().is_some_and(|it| !it.is_final);
            if self.is_doubtful || is_lenient || may_be_edited {
                fault.certainty = fault.certainty.min(FaultCertainty::Likely);
            }
            fault.service.clone_from(&self.service.name.value);
        }
    }

    /// Returns the options that Traefik uses: those of its file, or else the `flags` of its command, or else its
    /// `TRAEFIK_` variables.
    ///
    /// Traefik uses only one of these sources. With a mounted `/etc/traefik/traefik.yml`, a flag such as `--api` has
    /// no effect, so the ignored sources are reported. This also sets `form`, so that advice uses the syntax of the
    /// source that counts.
    fn choose_source(&mut self, mut flags: RawOptions, container: &ContainerFiles) -> RawOptions {
        let mut variables = RawOptions::of_variables(&self.service);
        let has_flags = !flags.tree.children.is_empty() || !flags.faults.is_empty();
        // Take `--configFile` out, so that it is not reported as an ignored flag. `has_flags` was set before this, so
        // if the file isn't found, that flag alone still makes the command win over the variables.
        let config_file_flag = flags.tree.children.extract_if(.., |it| it.is("configfile")).last();

        if let Some((path, tree)) = self.find_file(config_file_flag.as_ref(), container) {
            let reason = format!("because it reads {}", backticked(&path));
            self.report_ignored_variables(&variables.tree, &reason);
            self.report_ignored_flags(flags, &reason);
            self.form = OptionsSyntax::of_file(&path);
            self.options_file = Some(path);
            return self.options_of_file(tree);
        }

        // There is no file in sight. `is_open` records that there may be options that we don't see: in an unknown part
        // of the command, or in a custom image if neither flags nor variables give any option.
        let has_variables = !variables.tree.children.is_empty();
        let is_empty = flags.tree.children.is_empty() && !has_variables;
        let may_be_in_image = is_empty && !self.is_stock;
        self.is_open |= flags.is_open || may_be_in_image;
        self.form =
            if has_flags || !has_variables { OptionsSyntax::Flag } else { OptionsSyntax::Variable };

        if has_flags {
            self.report_ignored_variables(&variables.tree, "because its command has options");
            return flags;
        }
        // Traefik doesn't look for the variables of a section that its release lacks, so they are no mistake.
        self.drop_other_releases(&mut variables.tree);
        variables
    }

    /// Reports the first of the `variables` that is an option. `reason` says which source replaces them.
    fn report_ignored_variables(&mut self, variables: &TraefikNode, reason: &str) {
        let is_option = |it: &&TraefikNode| TraefikKey::options().child(&it.name).is_some();
        let Some(first) = variables.children.iter().find(is_option) else { return };

        let message = format!("Traefik ignores its `TRAEFIK_` variables {reason}");
        let help = "move these options to where Traefik reads its other options";
        let fault = TraefikFault::new(
            FaultTopic::IgnoredOptions,
            FaultEffect::Other(""),
            &first.name_at,
            message,
        );
        self.faults.push(fault.help(help));
    }

    /// Reports that Traefik ignores the `flags` of its command because it reads a file of options, and reports those
    /// that stop it even so. `reason` ends the first message, and names that file.
    fn report_ignored_flags(&mut self, flags: RawOptions, reason: &str) {
        if let Some(first) = flags.tree.children.first() {
            let message = format!("Traefik ignores the options in its command {reason}");
            let help = "move the options that you need into the file; if that is a config, it needs a new name";
            let fault = TraefikFault::new(
                FaultTopic::IgnoredOptions,
                FaultEffect::Other(""),
                &first.name_at,
                message,
            );
            self.faults.push(fault.help(help));
        }

        // Some flags stop Traefik even so: a few that version 3 has removed, and a first one without dashes.
        self.faults.extend(startup::removed_flags(&flags.tree, self.version));
        self.faults.extend(flags.faults.into_iter().filter(|it| it.topic == FaultTopic::Option));
    }

    /// Returns the options that Traefik takes from the tree of its file, which is `None` if that was not read.
    fn options_of_file(&mut self, tree: Option<TraefikNode>) -> RawOptions {
        let Some(mut tree) = tree else {
            return RawOptions { is_open: true, ..RawOptions::default() };
        };
        self.drop_other_releases(&mut tree);
        self.drop_other_sections(&mut tree, &TraefikKey::options().names);
        RawOptions { tree, ..RawOptions::default() }
    }

    /// Looks for Traefik's file of options as Traefik does: at the path in the flag `--configFile`, which is `named`,
    /// and then at the usual paths, such as `/etc/traefik/traefik.yml`.
    ///
    /// Returns the path in the container, with the parsed tree unless the file is unreadable or invalid. Returns `None`
    /// if there is no sign of a file, so that the flags or the variables apply.
    fn find_file(
        &mut self,
        named: Option<&TraefikNode>,
        container: &ContainerFiles,
    ) -> Option<(String, Option<TraefikNode>)> {
        let usual = ["/etc/traefik/traefik", "/root/.config/traefik", TRAEFIK];
        let usual =
            usual.iter().flat_map(|it| ENDINGS.map(|ending| (format!("{it}{ending}"), false)));
        let named = named.map(|it| (it.written().to_owned(), true));

        let mut possible_path = None;
        for (path, is_named) in named.into_iter().chain(usual) {
            let path = self.absolute(&path);
            // The search ends at the first file that exists. If we can't tell whether it does, as below a mounted
            // volume (`Possible`), a file that the user names is trusted to exist, but a usual path is not.
            let tree = match container.read(&path, TraefikTreeKind::Options) {
                PathContent::Read(tree) => Some(*tree),
                PathContent::Refused(fault) => {
                    self.faults.push(*fault);
                    None
                }
                PathContent::Absent if !is_named => continue,
                // Only the public image certainly lacks a named file that is not mounted.
                PathContent::Absent if self.is_stock && !has_unknown_part(&path) => continue,
                PathContent::Possible if !is_named => {
                    // Remember the first such path, and search on. Its ending is just the first that is tried, `.toml`,
                    // so name it with `.yml` for the user.
                    let [toml, _, yml] = ENDINGS;
                    possible_path.get_or_insert(path.replace(toml, yml));
                    continue;
                }
                // The file exists but its text is unknown, or it is named and may be in a volume or in a custom image.
                // Traefik is taken to use it.
                _ => {
                    self.unread.push(path.clone());
                    None
                }
            };
            self.files.push(path.clone());
            return Some((path, tree));
        }

        // A mounted directory that we cannot see may have the file. Then there may be other options (`is_open`), and
        // faults in those that we see are less certain (`is_doubtful`).
        self.is_open |= possible_path.is_some();
        self.is_doubtful |= possible_path.is_some();
        self.unread.extend(possible_path);
        None
    }

    /// Returns the absolute form of a path in the container.
    pub fn absolute(&self, path: &str) -> String {
        let start =
            if path.starts_with('/') { "" } else { text(self.service.working_dir.as_ref()) };
        let steps = start.split('/').chain(path.split('/')).filter(|it| !matches!(*it, "" | "."));
        steps.flat_map(|it| ["/", it]).collect()
    }

    /// Removes the sections of a file or of the variables that this release does not look for.
    fn drop_other_releases(&self, tree: &mut TraefikNode) {
        let is_refused = |it: &TraefikNode| it.is("pilot") && self.version.is_since([3, 0, 0]);
        let is_lacking = |node: &TraefikNode| {
            let name = node.name.to_ascii_lowercase();
            TraefikKey::options()
                .children
                .iter()
                .any(|it| name.starts_with(it.name) && it.is_missing_in(self.version))
        };
        tree.children.retain(|it| is_refused(it) || !is_lacking(it));
    }

    /// Removes the sections of a file that are not among `known`. Traefik ignores them without a message.
    ///
    /// Only two kinds are reported: routes such as `http:` in the file of options, and misspellings of a known
    /// section. Any other may be intended, for example to hold YAML anchors.
    fn drop_other_sections(&mut self, tree: &mut TraefikNode, known: &[&str]) {
        let is_other = |node: &mut TraefikNode| {
            !known.iter().any(|it| node.is(it)) && !has_unknown_part(&node.name)
        };
        let others: Vec<_> = tree.children.extract_if(.., is_other).collect();

        // A key with nothing below it is dropped without a fault.
        for node in others.iter().filter(|it| !it.children.is_empty()) {
            let message =
                format!("Traefik ignores the section {} of its file", backticked(&node.name));
            let fault = TraefikFault::new(
                FaultTopic::IgnoredOptions,
                FaultEffect::Other(""),
                &node.name_at,
                message,
            );
            if ROUTES.iter().any(|it| node.is(it)) {
                // The routes work if `providers.file` points back at this file.
                if !self.may_load_itself_as_routes(tree) {
                    self.faults.push(fault.help(if tree.has("providers.file") {
                        "move it to the dynamic configuration that `providers.file` names"
                    } else {
                        "move it to a dynamic configuration file, mount that, and set it in \
                         `providers.file`"
                    }));
                }
            } else if let Some(meant) = closest_spelling(&node.name, known.iter().copied()) {
                self.faults.push(fault.with_spelling_suggestion(&node.name, Some(meant)));
            }
        }
    }

    /// Whether the file provider in these `options` may name their own file. One file can have both options and routes.
    fn may_load_itself_as_routes(&self, options: &TraefikNode) -> bool {
        let mut sources =
            options.below("providers.file").iter().map(|it| self.absolute(it.written()));
        sources.any(|source| {
            has_unknown_part(&source) || self.files.iter().any(|it| it.starts_with(&source))
        })
    }

    fn decode(&mut self, RawOptions { mut tree, mut faults, is_open, is_wrapped }: RawOptions) {
        let is_old = |node: &&TraefikNode| OF_VERSION_1.iter().any(|it| node.is(it));
        if let Some(old) = tree.children.iter().find(is_old) {
            if !is_wrapped && let Some(major) = self.version.major() {
                let message = format!("Traefik {major} does not start with options of version 1");
                let fault = TraefikFault::new(
                    FaultTopic::Option,
                    FaultEffect::DoesNotStart,
                    &old.name_at,
                    message,
                );
                self.faults.push(
                    fault.help(format!("use the options of Traefik {major}, or run `traefik:1.7`")),
                );
            }
            self.is_open = true;
            return;
        }

        let decoded = decode(&mut tree, TraefikTreeKind::Options, self.version);
        faults.extend(decoded.faults);
        // What is missing because of a wrong key is no second fault.
        self.is_open |=
            is_open || decoded.is_open || faults.iter().any(|it| it.topic == FaultTopic::Option);
        if !is_wrapped {
            self.faults.extend(faults);
        }
        self.options = tree;
    }

    /// Reads the file or the directory that the file provider names.
    ///
    /// Afterwards, `has_all_routes` says whether everything was read. Otherwise, a name such as `auth@file` may be
    /// defined where we cannot see it.
    fn read_routes(&mut self, container: &ContainerFiles) {
        self.has_all_routes = !self.is_open;
        let Some(option) = self.source_of_routes().cloned() else { return };
        let path = self.absolute(option.written());
        let unread_before = self.unread.len();

        let mut faults = Vec::new();
        let mut directory_note = None;
        if option.is("directory") {
            let listing = container.list(&path);
            directory_note =
                Some(format!("Traefik loads no file of the directory {}.", backticked(&path)));
            // The directory may have more files: a part of it isn't in the repository, the image is a custom one, or
            // the path is unknown.
            if listing.is_open || !self.shows_all_files_of(&option) {
                self.unread.push(path);
            }
            for path in listing.paths {
                faults.extend(self.read_file_of_routes(path, &option, container));
            }
        } else {
            faults.extend(self.read_file_of_routes(path, &option, container));
        }

        // One broken file takes the other files of its directory with it.
        for fault in faults.iter_mut().filter(|it| it.effect == FaultEffect::DropsFile) {
            fault.note.clone_from(&directory_note);
        }
        self.faults.extend(faults);
        self.has_all_routes &= self.unread.len() == unread_before;
    }

    /// Whether the path in an option is known, and the image has no files of its own there.
    fn shows_all_files_of(&self, option: &TraefikNode) -> bool {
        self.is_stock && !option.is_unknown()
    }

    /// Reads one file of Traefik's dynamic configuration, at `path` in the container, and adds it to `self.routes`.
    /// `option` is the `providers.file.filename` or `providers.file.directory` that leads to it.
    ///
    /// The faults from parsing and decoding it are returned instead of stored, because the caller adds a note if the
    /// broken file takes its whole directory with it.
    fn read_file_of_routes(
        &mut self,
        path: String,
        option: &TraefikNode,
        container: &ContainerFiles,
    ) -> Vec<TraefikFault> {
        let mut faults = Vec::new();
        match container.read(&path, TraefikTreeKind::Routes) {
            PathContent::Refused(fault) => {
                // Don't also report the names that this file would have defined as undefined.
                self.has_all_routes = false;
                faults.push(*fault);
            }
            PathContent::Read(mut tree) => {
                self.drop_other_sections(&mut tree, &ROUTES);
                let decoded = decode(&mut tree, TraefikTreeKind::Routes, self.version);
                self.has_all_routes &= !decoded.is_open;
                faults = decoded.faults;
                self.routes.push(*tree);
            }
            // A file that isn't mounted is only missing if nothing else, such as a custom image, can supply it.
            PathContent::Absent if self.shows_all_files_of(option) => {
                let message = format!("Traefik's container has no file {}", backticked(&path));
                let effect = FaultEffect::Other("Traefik will start without its routes.");
                let fault =
                    TraefikFault::new(FaultTopic::Reference, effect, &option.value_at, message);
                self.faults.push(fault.help("mount the file there, or correct the path"));
            }
            _ => self.unread.push(path.clone()),
        }

        self.files.push(path);
        faults
    }

    /// Whether its options and all its files of routes were read. If not, what its table lacks may still exist.
    pub fn is_complete(&self) -> bool {
        self.has_all_routes
    }

    /// Whether it reloads the file with this absolute path by itself. The mount of a single file misses a replacement.
    pub fn watches(&self, path: &str) -> bool {
        let is_from_file = |tree: &TraefikNode| {
            tree.children.iter().filter_map(|it| it.name_at.file()).any(|it| *it.path == *path)
        };
        self.routes.iter().any(is_from_file)
            && !is_from_file(&self.options)
            && self.options.boolean_at("providers.file.watch", true) == Some(true)
            && self.service.volumes.iter().all(|it| text(it.source.as_ref()) != path)
    }

    /// Whether it watches a path of its container for new routes.
    pub(crate) fn watches_target(&self, path: &str) -> bool {
        self.source_of_routes().is_some_and(|it| path_contains(&self.absolute(it.written()), path))
            && self.options.boolean_at("providers.file.watch", true) != Some(false)
            && self.options_file.as_deref() != Some(path)
    }

    /// Whether its file provider may load a path of its container, which is not that of its options.
    pub(crate) fn may_load_as_routes(&self, path: &str) -> bool {
        let may_be_provided = match self.source_of_routes() {
            Some(source) => {
                source.is_unknown() || path_contains(&self.absolute(source.written()), path)
            }
            None => self.is_open,
        };
        may_be_provided && self.options_file.as_deref() != Some(path)
    }

    /// Returns the option that names the file or the directory of routes. If both are set, only the directory is read.
    fn source_of_routes(&self) -> Option<&TraefikNode> {
        let directory = self.options.get_non_empty("providers.file.directory");
        directory.or_else(|| self.options.get_non_empty("providers.file.filename"))
    }

    /// Whether no fault certainly keeps it from starting.
    pub fn starts(&self) -> bool {
        !self.faults.iter().any(|it| it.effect == FaultEffect::DoesNotStart && it.is_outage())
    }

    /// Whether it certainly has the version and the options that we see.
    pub fn is_known(&self) -> bool {
        !self.is_open && !self.is_doubtful
    }

    /// Returns a noun phrase for an option, as this proxy needs it. An empty value turns a section on.
    pub fn option(&self, path: &str, value: &str) -> String {
        self.form.option(path, value)
    }

    /// Returns the options of the provider that reads the labels of services.
    pub fn provider(&self) -> Option<&TraefikNode> {
        let docker = self.options.get("providers.docker");
        let in_swarm_mode = || docker.filter(|it| it.boolean_at("swarmmode", false) != Some(false));
        self.options.get("providers.swarm").or_else(in_swarm_mode)
    }

    /// Returns the options of the provider that reads the labels of the containers on its own node.
    pub(crate) fn container_provider(&self) -> Option<&TraefikNode> {
        self.options
            .get("providers.docker")
            .filter(|it| it.boolean_at("swarmmode", false) != Some(true))
    }

    /// Whether it reads the labels of services, or its options are not known well enough to tell.
    pub(crate) fn may_read_services(&self) -> bool {
        self.provider().is_some() || (self.is_open && self.version.major() != Some(1))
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
    pub fn refresh(&self) -> Option<u64> {
        let provider = self.provider()?;
        let name = if provider.is("swarm") { "refreshseconds" } else { "swarmmoderefreshseconds" };
        provider.millis_at(name, 15_000)
    }
}
