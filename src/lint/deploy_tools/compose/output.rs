//! Turns the merged files into the tree that Docker reads.
//!
//! A form that Docker refuses is recorded and then replaced with one that Docker accepts, so that the rest
//! of the stack is still checked.

use std::cell::RefCell;
use std::collections::BTreeSet;
use std::path::PathBuf;

use swarm_plan_core::source::{Span, ValueLocation, normalize_path};
use swarm_plan_core::stack::check::{Violation, ViolationKind};
use swarm_plan_core::stack::keys::{SERVICE, Type};
use swarm_plan_core::stack::loader::{ComposeForm, ComposeOutput, Likelihood};
use swarm_plan_core::stack::problem::FileStep;
use swarm_plan_core::stack::{Input, RefusingStep, Stack, StackProblem, StackProblemDetails};
use swarm_plan_core::value::cast::{Cast, Scalar};
use swarm_plan_core::yaml::{Entry, Node, Value};

use crate::deploy_tools::compose::ComposePipeline;
use crate::deploy_tools::compose::command::as_compose_splits;
use crate::deploy_tools::compose::scalars::{self, to_string};
use crate::deploy_tools::tree;

pub(super) struct ComposeConfigPrinter<'a> {
    pipeline: &'a ComposePipeline,
    input: &'a Input<'a>,
    /// Receives the absolute paths of the env files with `format: raw`.
    raw_env_files: &'a RefCell<BTreeSet<PathBuf>>,
    /// The forms that Docker refuses, each with its path as Docker prints it.
    refused: Vec<(ComposeForm, Span, String)>,
}

impl<'a> ComposeConfigPrinter<'a> {
    pub(super) fn new(
        pipeline: &'a ComposePipeline,
        input: &'a Input<'a>,
        raw_env_files: &'a RefCell<BTreeSet<PathBuf>>,
    ) -> Self {
        Self { pipeline, input, raw_env_files, refused: Vec::new() }
    }

    /// Rewrites the merged files into the tree that Docker reads from `docker compose config`.
    ///
    /// Compose prints some forms that Docker rejects, such as a top-level `name`, or `depends_on` as a mapping.
    /// Those are recorded for `report` instead of being put in the tree, so that the rest of the stack can still be
    /// checked.
    pub(super) fn print(&mut self, root: &mut Node) {
        // Compose doesn't print `version`. It refuses one that is no string, as Docker does, so that one stays for
        // Docker's loader to report.
        if root.get("version").is_some_and(|it| it.as_text().is_some()) {
            tree::remove(root, "version");
        }

        // Compose prints `name` even if no file has it.
        let name = tree::remove(root, "name").map(|it| it.key.span);
        let services = root.as_map().and_then(|it| it.entry("services")).map(|it| it.key.span);
        let span = name.or(services).unwrap_or(root.span());
        self.refused.push((ComposeForm::Name, span, "(root)".to_owned()));

        let Some(services) = tree::get_mut(root, &["services"]) else { return };
        // Compose leaves out the services of inactive profiles.
        tree::retain(services, |service| self.is_active(&service.node));

        let mut used = BTreeSet::new();
        for service in tree::entries_mut(services) {
            let path = format!("services.{}", service.key.text);
            self.service(&mut service.node, &path);
            self.ports(&mut service.node, &path);
            self.mounts(&mut service.node, &path);
            self.env_files(&mut service.node);
            self.object_references(&mut service.node, &path, &mut used);
        }

        scalars::convert(root);

        // Compose leaves out unused objects, which Docker would create.
        for section in ["secrets", "configs"] {
            if let Some(objects) = tree::get_mut(root, &[section]) {
                tree::retain(objects, |it| used.contains(&(section, it.key.text.clone())));
            }
        }
    }

    /// Handles the `secrets` and `configs` of a service as `docker compose config` does. `path` is the service's path
    /// for messages, such as `services.web`.
    ///
    /// Compose prints only the objects that a service uses, so each is added to `used`, as in `("secrets", "token")`.
    /// It prints a `mode` as a string, which Docker refuses, so that is recorded and turned into a number.
    fn object_references(
        &mut self,
        service: &mut Node,
        path: &str,
        used: &mut BTreeSet<(&'static str, String)>,
    ) {
        for section in ["secrets", "configs"] {
            for (index, item) in tree::items_mut(service, section).iter_mut().enumerate() {
                let source = item.get("source").unwrap_or(item).as_text().unwrap_or_default();
                used.insert((section, source.to_owned()));
                if let Some(mode) = tree::get_mut(item, &["mode"]) {
                    self.file_mode(mode, format!("{path}.{section}.{index}.mode"));
                }
            }
        }
    }

    fn refuse(&mut self, form: ComposeForm, span: Span, path: String) {
        self.refused.push((form, span, path));
    }

    /// Records the mode of a secret or config, which Compose prints as a string of octal digits.
    fn file_mode(&mut self, mode: &mut Node, path: String) {
        self.refuse(ComposeForm::Mode, mode.span(), path);
        if let Some(Ok(bits)) = mode.as_text().map(|it| i64::from_str_radix(it, 8)) {
            mode.value = Value::Int(bits);
        }
    }

    /// Whether Compose prints a service, which it does if that has no `profiles`, or an enabled one.
    ///
    /// `--profile` in the user's command takes precedence over `COMPOSE_PROFILES`, and `*` enables all profiles.
    fn is_active(&self, service: &Node) -> bool {
        let profiles = service.get("profiles").and_then(Node::as_list).unwrap_or_default();
        let enables =
            |name: &str| name == "*" || profiles.iter().any(|it| it.as_text() == Some(name.trim()));

        if profiles.is_empty() {
            true
        } else if self.pipeline.profiles.is_empty() {
            self.input
                .environment
                .get("COMPOSE_PROFILES")
                .is_some_and(|it| it.split(',').any(enables))
        } else {
            self.pipeline.profiles.iter().any(|it| enables(it))
        }
    }

    /// Records the keys of a service that Compose prints in a form that Docker refuses, and splits its commands as
    /// Compose does.
    ///
    /// This models `docker compose config | docker stack deploy -c -`. For example, Compose prints `depends_on` as a
    /// mapping, while Docker wants a list. Such keys are removed or repaired in the tree, so that the rest of the
    /// service can still be checked. `path` is the service's path for messages, such as `services.web`.
    fn service(&mut self, service: &mut Node, path: &str) {
        let is_empty = |node: &Node| node.as_list().is_some_and(<[Node]>::is_empty);
        if let Some(profiles) = tree::remove(service, "profiles").filter(|it| !is_empty(&it.node)) {
            self.refuse(ComposeForm::Profiles, profiles.key.span, path.to_owned());
        }
        if let Some(devices) = tree::remove(service, "devices").filter(|it| !is_empty(&it.node)) {
            self.refuse(ComposeForm::Devices, devices.key.span, format!("{path}.devices.0"));
        }

        // When it normalizes, Compose derives `depends_on` from `links`.
        let depends_on = tree::remove(service, "depends_on").filter(|it| !is_empty(&it.node));
        let links = service.as_map().and_then(|it| it.entry("links"));
        let links = links.filter(|it| self.pipeline.normalizes && !is_empty(&it.node));
        if let Some(span) = depends_on.as_ref().or(links).map(|it| it.key.span) {
            self.refuse(ComposeForm::DependsOn, span, format!("{path}.depends_on"));
        }

        for key in ["entrypoint", "command"] {
            if let Some(line) = tree::get_mut(service, &[key])
                && let Some((words, _)) = line.as_text().map(as_compose_splits)
                && line.as_text() != Some(words.as_str())
            {
                tree::set_text(line, words);
            }
        }

        // Compose prints `cpus` as a number even if the file has a string, and Docker wants a string.
        for kind in ["limits", "reservations"] {
            if let Some(cpus) = tree::get_mut(service, &["deploy", "resources", kind, "cpus"]) {
                let path = format!("{path}.deploy.resources.{kind}.cpus");
                self.refuse(ComposeForm::Cpus, cpus.span(), path);
                to_string(cpus);
            }
        }
    }

    /// Records the parts of a service's ports that Docker refuses in the output of `docker compose config`. `path` is
    /// the service's path for messages, such as `services.web`.
    ///
    /// Compose prints `127.0.0.1:8080:80` with `published: "8080"` and `host_ip`. Docker wants a number for the first,
    /// and doesn't know the second.
    fn ports(&mut self, service: &mut Node, path: &str) {
        for (index, port) in tree::items_mut(service, "ports").iter_mut().enumerate() {
            let path = format!("{path}.ports.{index}");
            let parts = if port.as_text().is_some() { short_port(port) } else { long_port(port) };

            if let Some(span) = parts.published {
                // If the port has an unknown variable, we can't be sure that it is a range.
                let form = if parts.is_range && !port.place.is_unset() {
                    ComposeForm::PublishedRange
                } else {
                    ComposeForm::Published
                };
                self.refuse(form, span, format!("{path}.published"));
            }
            if let Some(span) = parts.address {
                self.refuse(ComposeForm::HostIp, span, path);
            }
        }
    }

    fn mounts(&mut self, service: &mut Node, path: &str) {
        for (index, mount) in tree::items_mut(service, "volumes").iter_mut().enumerate() {
            let path = format!("{path}.volumes.{index}");
            if let Some(size) = tree::get_mut(mount, &["tmpfs", "size"]) {
                self.refuse(ComposeForm::TmpfsSize, size.span(), format!("{path}.tmpfs.size"));
                if let Some(bytes) =
                    size.as_text().and_then(|it| swarm_plan_core::value::size::read(it).ok())
                {
                    size.value = Value::Int(bytes);
                }
            }
        }
    }

    /// Reduces each item of `env_file` such as `{path: web.env, required: false}` to its path, since Docker's loader
    /// takes only paths. Optional files that do not exist are dropped, as Compose skips them.
    fn env_files(&self, service: &mut Node) {
        let Some(Value::List(items)) =
            tree::get_mut(service, &["env_file"]).map(|it| &mut it.value)
        else {
            return;
        };

        items.retain_mut(|item| {
            let Some(path) = item.get("path").cloned() else { return true };
            let required = item.get("required").and_then(tree::scalar_text);
            let is_raw = item.get("format").and_then(Node::as_text) == Some("raw");
            *item = path;

            let absolute = self.input.working_dir.join(item.as_text().unwrap_or_default());
            // Other env files are translated from the syntax of Compose when they are read. A raw one must not be.
            if is_raw {
                self.raw_env_files.borrow_mut().insert(normalize_path(&absolute));
            }
            let required = required.and_then(|it| Cast::Boolean.read(&it).ok());
            let is_required = required != Some(Scalar::Boolean(false));
            is_required || self.input.disk.size(&absolute).is_ok()
        });
    }

    /// Records in the `stack` each setting that `docker compose config` prints in a form that Docker refuses, such as
    /// `published: "8080"`, unless the pipeline repairs it. If one certainly reaches Docker, the stack also gets
    /// Docker's schema error.
    pub(super) fn report(self, stack: &mut Stack) {
        for (form, span, path) in self.refused {
            // This is `None` if a filter in the user's command, such as `sed`, repairs the form.
            let Some(likelihood) = self.pipeline.likelihood(form) else { continue };
            stack.tool.compose_output.push(ComposeOutput { form, span, likelihood });
            if likelihood == Likelihood::Certain {
                let violation = violation(form, span, &path);
                // Docker prints only the schema error with the deepest path.
                let weight = violation.depth;
                let problem =
                    StackProblem::at(StackProblemDetails::Shape(Box::new(violation)), span);
                // The output of Compose is the only file that Docker reads, so its index is 0.
                let problem =
                    problem.refused(stack.release, RefusingStep::File(0, FileStep::Schema));
                stack.problems.push(problem.weighing(weight));
            }
        }
    }
}

/// The parts of a port that Compose prints in a form that Docker refuses.
#[derive(Default)]
struct PortParts {
    address: Option<Span>,
    published: Option<Span>,
    /// Whether a range is published for a single target.
    is_range: bool,
}

/// Finds the parts of a port such as `127.0.0.1:8080:80` that Docker refuses in the output of Compose. The caller
/// reports them, so the address is removed from `port`.
fn short_port(port: &mut Node) -> PortParts {
    let fields: Vec<&str> = port.as_text().unwrap_or_default().rsplitn(3, ':').collect();
    // A port without a colon, such as `80`, has neither an address nor a published number.
    let [target, published, ..] = fields[..] else { return PortParts::default() };
    let parts = PortParts {
        address: (fields.len() == 3).then(|| port.span()),
        // `127.0.0.1::80` has no published number. `${PORT}:80` has one, even if its value is unknown.
        published: (!published.is_empty() || port.place.is_unset()).then(|| port.span()),
        // Compose expands `8080-8081:80-81` to single ports, but keeps the range of `8080-8081:80`.
        is_range: published.contains('-') && !target.contains('-'),
    };

    if parts.address.is_some() {
        let text =
            if published.is_empty() { target.to_owned() } else { format!("{published}:{target}") };
        tree::set_text(port, text);
    }
    parts
}

/// Finds the parts of a port such as `{target: 80, published: 8080-8081, host_ip: 127.0.0.1}` that Docker refuses in
/// the output of Compose. The caller reports them, so `host_ip` is removed and a range is cut to its first number,
/// which lets the rest of the stack be checked.
fn long_port(port: &mut Node) -> PortParts {
    let place = port.place;
    // Compose prints these keys even if the file leaves them out.
    for (key, default) in [("mode", "ingress"), ("protocol", "tcp")] {
        if port.get(key).is_none()
            && let Value::Map(map) = &mut port.value
        {
            let mut node = Node::new(Value::Null, place);
            tree::set_text(&mut node, default.to_owned());
            map.entries.push(Entry { key: tree::key(key, place), node });
        }
    }

    let address = tree::remove(port, "host_ip").map(|it| it.key.span);
    let mut parts = PortParts { address, ..PortParts::default() };
    if let Some(number) = tree::get_mut(port, &["published"]) {
        parts.published = Some(number.span());
        if let Some((first, _)) = number.as_text().and_then(|it| it.split_once('-')) {
            parts.is_range = true;
            tree::set_text(number, first.to_owned());
        }
    }
    parts
}

/// Returns the schema error that `docker stack deploy` reports for a `form` in which `docker compose config` prints a
/// setting. For example, Compose prints `published` as a string, and Docker answers that it "must be a integer".
///
/// `path` is the dotted path in Docker's message, and `span` is the setting's location in the user's file. The texts
/// copy Docker's wording.
fn violation(form: ComposeForm, span: Span, path: &str) -> Violation {
    let unknown = |key: &str| {
        let kind = ViolationKind::UnknownKey { key: key.to_owned(), record: &SERVICE, needs: None };
        (kind, format!("Additional property {key} is not allowed"))
    };
    let mistyped = |expected, found, word: &str| {
        (ViolationKind::WrongType { expected: vec![expected], found }, format!("must be a {word}"))
    };

    let (kind, reason) = match form {
        ComposeForm::Name => unknown("name"),
        ComposeForm::HostIp => unknown("host_ip"),
        ComposeForm::Profiles => unknown("profiles"),
        ComposeForm::Published | ComposeForm::PublishedRange | ComposeForm::TmpfsSize => {
            mistyped(Type::Integer, Type::Text, "integer")
        }
        ComposeForm::Mode => mistyped(Type::Number, Type::Text, "number"),
        ComposeForm::Cpus => mistyped(Type::Text, Type::Number, "string"),
        ComposeForm::DependsOn => mistyped(Type::List, Type::Mapping, "list"),
        ComposeForm::Devices => mistyped(Type::Text, Type::Mapping, "string"),
    };

    Violation {
        span,
        place: ValueLocation::at(span),
        path: Vec::new(),
        is_type: matches!(kind, ViolationKind::WrongType { .. }),
        kind,
        docker: format!("{path} {reason}"),
        depth: path.split('.').count(),
    }
}
