//! Extracts the facts from a YAML file that determine whether it is a stack.

use std::collections::{BTreeMap, BTreeSet};

use memchr::memmem;
use swarm_plan_core::memo::Memo;
use swarm_plan_core::shell::deploy::DeployArguments;
use swarm_plan_core::source::SourceId;
use swarm_plan_core::stack::assumed_nodes::text_shows_second_node as shows_second_node;
use swarm_plan_core::stack::keys::SERVICE;
use swarm_plan_core::value::keyword::ServiceMode;
use swarm_plan_core::yaml::{self, Entry, Map, Node, Value};
use swarm_plan_lint::behavior::message_format::closest_spelling;
use swarm_plan_lint::deploy_tools::jinja;

use crate::repository::discovery::base::path;
use crate::repository::discovery::base::purpose::is_named_for_swarm;
use crate::repository::discovery::base::stack_definition::is_stack_name;
use crate::repository::discovery::base::yaml_nodes::{self, is_true};
use crate::repository::discovery::reading::line_scanner::scan;
use crate::repository::discovery::reading::marks::{marks, template_marks, used};
use crate::repository::discovery::reading::script_text::mentions_deploy;

/// The total size in bytes of the summarized files above which their summaries are forgotten.
const MAX_REMEMBERED: usize = 4 << 20;

/// A summary of a file with services, or of one that only adds networks, volumes, secrets or
/// configs.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct StackFile {
    pub has_services: bool,
    /// The number of signs that the file is meant for Swarm, such as Swarm-only keys.
    pub(crate) signs: usize,
    /// Whether the file has a key that Compose ignores and only Swarm reads.
    pub(crate) is_for_swarm: bool,
    /// Whether it declares an overlay network, or an external secret or config. These exist only in a swarm.
    pub(crate) has_swarm_object: bool,
    /// Whether a service has `build` but no `image`, so that other nodes could not pull it.
    pub builds: bool,
    /// Whether a service has neither `image` nor `build`, so that another file must add one.
    pub is_partial: bool,
    /// Whether no service has `image` or `build`.
    pub(crate) lacks_images: bool,
    /// Whether any service has a `deploy` key.
    pub has_deploy: bool,
    /// Whether it is a template that cannot be read.
    pub(crate) is_template: bool,
    /// Whether it is a template that is valid YAML only if its placeholders are taken for words.
    pub(crate) needs_marks: bool,
    pub(crate) is_unreadable: bool,
    /// Whether the summary comes from [`StackFile::glance`], which sets only `has_services`.
    pub is_unread: bool,
    /// The variables that the file uses.
    pub variables: BTreeSet<String>,
    /// The paths that the file refers to: the files of configs and secrets, and the env files of
    /// services.
    pub files: Vec<String>,
    /// Whether it shows that the swarm has a second node. [`StackFile::glance`] sets this too.
    pub(crate) shows_second_node: bool,
    /// The literal deploy commands in its comments.
    pub comments: Vec<CommentedDeploy>,
}

/// A `docker stack deploy` in a comment.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct CommentedDeploy {
    /// Starts at 1.
    pub line: usize,
    pub files: Vec<String>,
    pub name: String,
}

impl CommentedDeploy {
    fn read(text: &str, line: usize) -> Option<Self> {
        let (_, arguments) = text.trim_start().strip_prefix('#')?.split_once("stack deploy ")?;
        let arguments = arguments.split(['`', '#']).next()?.split_whitespace();
        let arguments = DeployArguments::read(arguments);
        let [name] = *arguments.names() else { return None };
        let files = arguments.files().into_iter().map(str::to_owned).collect();
        is_stack_name(name).then(|| Self { line, files, name: name.to_owned() })
    }
}

/// Keys of `deploy` that are signs of Swarm.
pub(crate) const SWARM: [&str; 6] =
    ["placement", "mode", "update_config", "rollback_config", "endpoint_mode", "labels"];

/// Whether a key of `deploy` is `mode: replicated`. Compose reads it too, but few write it there, so it counts
/// as two signs of Swarm instead of as proof.
pub(crate) fn is_default_mode(key: &str, value: &str) -> bool {
    key == "mode" && value.trim_matches(['"', '\'']) == ServiceMode::Replicated.as_str()
}

/// Keys that distinguish a Compose service from the `services` of other file formats.
pub(crate) const KEYS: [&str; 18] = [
    "image",
    "build",
    "deploy",
    "ports",
    "environment",
    "env_file",
    "volumes",
    "networks",
    "command",
    "configs",
    "secrets",
    "extends",
    "container_name",
    "restart",
    "depends_on",
    "healthcheck",
    "entrypoint",
    "expose",
];

impl StackFile {
    /// Summarizes the YAML `text` of a file for discovery, which decides from the summary whether it is a stack.
    /// Returns `None` if it cannot be part of one, as for a CI workflow or an inventory of nodes.
    ///
    /// A template that must be rendered first, such as one with a Jinja loop, is only marked as such.
    pub(crate) fn read(text: &str) -> Option<Self> {
        /// Each deploy command that names a file asks for its summary, and does so again in each revision.
        static SUMMARIES: Memo<Option<StackFile>> = Memo::with_limit(MAX_REMEMBERED);

        SUMMARIES.of(text.as_bytes(), || Self::summarize(text))
    }

    /// Summarizes a YAML `text` for discovery, or returns `None` if it cannot be part of a stack. This is
    /// [`Self::read`] without its cache.
    fn summarize(text: &str) -> Option<Self> {
        let has_services = has_key(text, "services");
        let has_stack_key = has_services
            || ["networks", "volumes", "secrets", "configs"].iter().any(|it| has_key(text, it));
        // An inventory of a swarm's nodes can list services and networks too.
        if !has_stack_key || is_inventory(text) {
            return None;
        }
        // A template with a Jinja loop or the like is not parsed. Without `services`, it is taken for some other file.
        if is_template(text) {
            let stack_file = Self { has_services, is_template: true, ..Self::default() };
            return has_services.then_some(stack_file);
        }

        // The line scanner is faster than the YAML parser, but would take `{{ tag }}` for a flow mapping.
        let has_placeholder = text.contains("{{") && !template_marks(text).is_empty();
        let scanned = if has_placeholder { None } else { scan(text) };
        let mut stack_file = scanned.or_else(|| Self::parsed(text))?;

        // `signs` counts the hints of Swarm. A mention of a deploy command, usually in a comment, is strong evidence,
        // and counts as two.
        if mentions_deploy(text) {
            let lines = text.lines().zip(1..);
            stack_file.comments =
                lines.filter_map(|(text, line)| CommentedDeploy::read(text, line)).collect();
            stack_file.signs += 2;
        }

        stack_file.shows_second_node = shows_second_node(text);
        stack_file.variables = used(text).collect();
        Some(stack_file)
    }

    /// Summarizes a file for discovery with the full YAML parser. Returns `None` if it cannot be part of a stack.
    /// Unlike [`Self::read`], it ignores comments and variables.
    ///
    /// A file with `services` and invalid YAML can still get a summary, marked `is_unreadable`, so that its mistake is
    /// not overlooked.
    pub(crate) fn parsed(text: &str) -> Option<Self> {
        let has_services = has_key(text, "services");

        // Invalid YAML may be a template. If it has placeholders (*marks*) such as `{{ tag }}`, parse it again with
        // those taken for plain words, which `needs_marks` records. The parser also gets the other Jinja that is not
        // YAML, such as statements and comments.
        let mut document = yaml::parse(SourceId::default(), text);
        let mut placeholders =
            if document.errors.is_empty() { Vec::new() } else { template_marks(text) };
        let mut needs_marks = !placeholders.is_empty();
        if needs_marks {
            placeholders.extend(jinja::unread_parts(text).into_iter().map(str::to_owned));
            document = swarm_plan_core::stack::substitution_markers::parse(
                SourceId::default(),
                text,
                &placeholders,
            );
        }

        let is_unreadable = !document.errors.is_empty();
        // A label such as Caddy's `"{{upstreams 80}}"` is valid YAML, so it cannot be the cause of the error.
        needs_marks &= !is_unreadable || has_placeholder_outside_strings(text);
        // If the second parse failed too, assume that the template must be rendered first. It counts only with
        // `services`.
        if is_unreadable && needs_marks {
            let stack_file = Self { has_services, is_template: true, ..Self::default() };
            return has_services.then_some(stack_file);
        }
        // A stack file is a mapping. Anything else counts only if the text has `services`, and a mistake may have
        // hidden it.
        let Some(root) = document.root.as_map() else {
            let stack_file = Self { has_services, is_unreadable, ..Self::default() };
            return (has_services && is_unreadable).then_some(stack_file);
        };
        if !has_services {
            // A part of a stack, such as its networks, has only the top-level keys of a stack file.
            return root.entries.iter().all(|it| is_top_level(&it.key.text)).then(Self::default);
        }

        let services = root.get("services")?.as_map()?;
        // The files of other programs have a `services` key too.
        let has_service_keys = services.entries.iter().any(|entry| {
            entry.node.as_map().is_some_and(|it| KEYS.iter().any(|key| it.get(key).is_some()))
        });
        if !has_service_keys {
            return None;
        }

        let mut stack_file = Self { needs_marks, is_unreadable, ..Self::of(root, services) };
        if is_unreadable {
            // Both flags say that a service lacks an `image`, which may just be in the part that could not be parsed.
            stack_file.is_partial = false;
            stack_file.builds = false;
        }
        Some(stack_file)
    }

    /// Recognizes an obvious stack file without parsing it. Returns `None` if the file needs a
    /// closer look.
    pub(crate) fn glance(text: &str) -> Option<Self> {
        let is_stack = has_key(text, "services")
            && Self::names_images(text)
            && !is_template(text)
            && !is_inventory(text);
        is_stack.then(|| Self {
            has_services: true,
            is_unread: true,
            shows_second_node: shows_second_node(text),
            ..Self::default()
        })
    }

    /// Returns the summary of a stack whose `services` key is misspelled or whose YAML is invalid.
    pub(crate) fn broken() -> Self {
        Self { has_services: true, is_unreadable: true, ..Self::default() }
    }

    /// Returns whether `text` appears to be intended as a stack, even if it is broken.
    pub(crate) fn is_meant(text: &str) -> bool {
        has_key(text, "services") || Self::hides_services(text)
    }

    /// Returns whether `text` has services that a slip hides, and is not the file of another program.
    pub(crate) fn hides_services(text: &str) -> bool {
        const FOREIGN_KEYS: [&str; 5] = ["apiVersion", "jobs", "stages", "- name", "- hosts"];

        if !Self::names_images(text) || FOREIGN_KEYS.iter().any(|it| has_key(text, it)) {
            return false;
        }

        let document = yaml::parse(SourceId::default(), text);
        let fits = |it: &Entry| is_top_level(&it.key.text) || is_meant_as_services(it);
        !document.errors.is_empty()
            || document.root.as_map().is_some_and(|it| it.entries.iter().all(fits))
    }

    /// Returns whether `text` has an indented `image:` key.
    fn names_images(text: &str) -> bool {
        memmem::find_iter(text.as_bytes(), "image:").any(|at| {
            let before = text[..at].trim_end_matches([' ', '\t']);
            before.len() < at && (before.is_empty() || before.ends_with('\n'))
        })
    }

    /// Summarizes a parsed stack file from its top-level mapping and its `services`.
    ///
    /// `signs` counts the hints that the file is meant for Swarm and not for Compose. External secrets and configs, and
    /// overlay networks, exist only in a swarm. `attachable` is an option of overlay networks.
    fn of(root: &Map, services: &Map) -> Self {
        // `lacks_images` holds until a service has an image or a build.
        let mut stack_file = Self { has_services: true, lacks_images: true, ..Self::default() };
        for service in services.entries.iter().filter_map(|it| it.node.as_map()) {
            stack_file.add_service(service);
        }

        for object in entries(root, "secrets").chain(entries(root, "configs")) {
            let is_external = is_true(object.get("external"));
            stack_file.signs += usize::from(is_external);
            stack_file.has_swarm_object |= is_external;
            stack_file.files.extend(object.get("file").and_then(Node::as_text).map(str::to_owned));
        }

        for network in entries(root, "networks") {
            let is_overlay = network.get("driver").and_then(Node::as_text) == Some("overlay");
            stack_file.has_swarm_object |= is_overlay;
            stack_file.signs += usize::from(is_overlay || network.get("attachable").is_some());
        }
        stack_file
    }

    /// Adds one service to the summary of a stack file: where its image comes from, which hints it gives that the file
    /// is meant for Swarm (`signs`), and which env files it needs.
    fn add_service(&mut self, service: &Map) {
        let has_image = service.get("image").is_some();
        let has_build = service.get("build").is_some();
        self.builds |= has_build && !has_image;
        // Without any of these keys, another file must supply the image.
        self.is_partial |= !has_image && !has_build && service.get("extends").is_none();
        self.lacks_images &= !has_image && !has_build;

        let deploy = service.get("deploy");
        self.has_deploy |= deploy.is_some();
        self.signs += signs(service);
        // A key such as `deploy.placement` proves that the file is for Swarm. The exception is `mode: replicated`,
        // which Compose reads too, and which only counts as one more hint.
        for (key, value) in SWARM.iter().filter_map(|key| Some((key, deploy?.get(key)?))) {
            let is_read_by_compose = is_default_mode(key, value.as_text().unwrap_or_default());
            self.is_for_swarm |= !is_read_by_compose;
            self.signs += usize::from(is_read_by_compose);
        }

        if let Some(files) = service.get("env_file") {
            texts(files, &mut self.files);
        }
    }
}

/// Whether a top-level entry is `services`, possibly misspelled, or has services that belong there.
fn is_meant_as_services(Entry { key, node }: &Entry) -> bool {
    key.text == "services"
        || closest_spelling(&key.text, ["services"]).is_some()
        || is_service(node)
        || node.as_map().is_some_and(|map| map.entries.iter().all(|it| is_service(&it.node)))
}

/// Whether a node has an image, and only keys of a service.
fn is_service(node: &Node) -> bool {
    node.get("image").and_then(Node::as_text).is_some()
        && yaml_nodes::entries(Some(node)).iter().all(|it| SERVICE.key(&it.key.text).is_some())
}

/// Whether a stack file can have this key next to `services`.
fn is_top_level(key: &str) -> bool {
    matches!(key, "version" | "name" | "networks" | "volumes" | "secrets" | "configs")
        || key.starts_with("x-")
}

/// Whether a file names an image, and is named like a stack or has a sign of Swarm. It need not be valid YAML.
pub fn resembles_stack(path: &str, text: &str) -> bool {
    const SIGNS: [&str; 5] =
        ["placement:", "_config:", "mode: global", "mode: replicated", "endpoint_mode:"];
    let has_sign = || {
        text.contains("driver: overlay")
            || (text.contains(" deploy:") && SIGNS.iter().any(|it| text.contains(it)))
    };
    text.contains("image:")
        && !has_key(text, "apiVersion")
        && (is_named_for_swarm(path) || has_sign())
}

/// Returns whether `text` has `key` at the start of a line or directly after a `{`, or is a JSON object with that key.
fn has_key(text: &str, key: &str) -> bool {
    let body = text.trim_start();
    if body.starts_with('{')
        && let Ok(object) = serde_json::from_str::<BTreeMap<String, serde_json::Value>>(body)
    {
        return object.contains_key(key);
    }
    memmem::find_iter(text.as_bytes(), key).any(|at| {
        let before = text[..at].trim_end_matches(['"', '\'']);
        let after = text[at + key.len()..].trim_start_matches(['"', '\'']).trim_start_matches(' ');
        (before.is_empty() || before.ends_with(['\n', '{'])) && after.starts_with(':')
    })
}

/// Whether a file has `!reset` or `!override`, which mean something only if Compose merges it into another.
pub fn has_merge_tags(text: &str) -> bool {
    [": !reset", ": !override"].iter().any(|tag| {
        memmem::find_iter(text.as_bytes(), tag).any(|at| {
            let line = text[..at].rsplit('\n').next().unwrap_or_default();
            !line.contains(['#', '"', '\''])
        })
    })
}

/// Returns whether a file is an inventory, which also lists the services and networks of a swarm.
fn is_inventory(text: &str) -> bool {
    has_key(text, "nodes")
}

/// Returns whether `text` is a template that must be rendered before it is valid YAML.
fn is_template(text: &str) -> bool {
    let has = |sign: &str| memmem::find(text.as_bytes(), sign.as_bytes()).is_some();
    let is_directive =
        |line: &str| line.starts_with("{{") && line.ends_with("}}") && marks(line).next().is_some();

    let has_jinja_block = || has("{%") && !has_only_statements_in_values(text);
    let has_jinja_comment = || has("{# ") && has(" #}");
    let has_erb_tag = || has("<%");
    let has_directive = || has("{{") && text.lines().map(str::trim).any(is_directive);

    has_jinja_block() || has_jinja_comment() || has_erb_tag() || has_directive()
}

/// Whether a placeholder stands where it is not valid YAML, or might stand for whole keys.
fn has_placeholder_outside_strings(text: &str) -> bool {
    let breaks_line = |line: &str| {
        line.starts_with("{{") || !yaml::parse(SourceId::default(), line).errors.is_empty()
    };
    text.contains("{%")
        || text.lines().map(str::trim).filter(|it| it.contains("{{")).any(breaks_line)
}

/// Whether the Jinja statements of a template leave its keys and lists as they are, so that the rest can be checked.
fn has_only_statements_in_values(text: &str) -> bool {
    // Without a placeholder, nothing later shows that the file is rendered.
    jinja::is_structure_fixed(text) && !template_marks(text).is_empty()
}

fn signs(service: &Map) -> usize {
    let deploy = service.get("deploy").and_then(Node::as_map);
    let keys = deploy.map_or(0, |it| SWARM.iter().filter(|key| it.get(key).is_some()).count());
    let replicas = deploy.and_then(|it| it.get("replicas"));
    // An empty `deploy` is a sign of Swarm. One with only `resources` or `restart_policy` is not,
    // since Compose reads those too.
    let is_bare = service
        .get("deploy")
        .is_some_and(|it| it.is_null() || it.as_map().is_some_and(Map::is_empty));
    let scales = replicas.is_some_and(|it| !matches!(it.value, Value::Null | Value::Int(1)));
    let list = |key: &str| service.get(key).and_then(Node::as_list).unwrap_or_default();
    keys + usize::from(scales || is_bare) + list("configs").len()
}

fn entries<'n>(root: &'n Map, kind: &str) -> impl Iterator<Item = &'n Map> {
    let all = root.get(kind).and_then(Node::as_map).map_or(&[][..], |it| &it.entries);
    all.iter().filter_map(|it| it.node.as_map())
}

/// Collects the paths of an `env_file` value, in short or long syntax.
fn texts(node: &Node, found: &mut Vec<String>) {
    match &node.value {
        Value::Text(it) => found.push(it.clone()),
        Value::List(items) => items.iter().for_each(|it| texts(it, found)),
        Value::Map(map) => {
            if let Some(it) = map.get("path") {
                texts(it, found);
            }
        }
        _ => {}
    }
}

/// Whether a file that is not valid YAML describes containers. Other programs have `services` too.
pub(crate) fn has_containers(file: &str, text: &str) -> bool {
    let is_image = |line: &str| line.starts_with("   ") && line.trim_start().starts_with("image:");
    let has_services = text.lines().any(|it| it.starts_with("services:"));

    resembles_stack(file, text) || (has_services && text.lines().any(is_image))
}

/// Whether the name of a file that is neither YAML nor a script suggests the template of a stack, as `stack.yml.in` does.
pub(crate) fn may_be_template(file: &str) -> bool {
    const WORDS: [&str; 3] = ["compose", "stack", "swarm"];

    let name = path::name(file);
    let Some((stem, ending)) = name.rsplit_once('.') else { return false };
    let is_template = ending == "in" || path::is_template(name);
    path::is_yaml(stem) || (is_template && WORDS.iter().any(|it| file.contains(it)))
}

/// Whether a file that is neither YAML nor a script is the template of a stack.
pub(crate) fn is_stack_template(file: &str, text: &str) -> bool {
    text.lines().any(|it| it.starts_with("services:")) && has_containers(file, text)
}
