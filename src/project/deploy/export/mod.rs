//! Writes a stack file for the services of a running stack.
//!
//! The file is loaded again and compared with the services. Each difference becomes a comment, so there
//! is no list of unsupported fields to maintain.
//!
//! Start at the method `export`. `service` writes one service, with the help of `container` and `deploy`. Along the
//! way, `objects` collects the declarations that it needs, and `variables` replaces its passwords. `verify` and
//! `notes` supply the comments.

mod container;
mod deploy;
mod notes;
mod objects;
mod service;
mod value;
mod variables;
mod verify;

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write;
use std::path::PathBuf;
use std::sync::Arc;

use serde_json::Value;
use swarm_plan_core::cluster::running::DeployedState;
use swarm_plan_core::cluster::snapshot::Snapshot;
use swarm_plan_core::swarm::convert::NAMESPACE_LABEL;
use swarm_plan_core::swarm::spec::ServiceSpec;
use swarm_plan_core::value::namespace::Namespace;
use swarm_plan_core::value::release::Release;

use swarm_plan_core::yaml::emit::{self, Item};
use swarm_plan_lint::deploy_tools::command::SuggestedCommand;
use swarm_plan_lint::masking::escape::escape_control_chars;
use swarm_plan_lint::masking::mask::stream;

use crate::deploy::IgnoredText;
use crate::deploy::export::objects::{DefaultAddressPool, ExportedObjects, KeyAllocator};
use crate::deploy::export::service::ServiceWriter;
use crate::deploy::export::variables::ExtractedVariables;

/// The start of every exported file.
pub const HEADER: &str = "# Exported by swarm-plan";

/// The maximum width of a comment, in characters.
const COMMENT_WIDTH: usize = 100;

/// The indentation of the comments at the top of the file.
const NO_INDENT: usize = 0;

/// Exports the stacks of one swarm.
pub struct Exporter {
    running: DeployedState,
    pool: DefaultAddressPool,
    /// The release of the Docker CLI that presumably deploys the file.
    release: Release,
    /// The comments that do not follow from the file itself, by the name of the service in the swarm.
    notes: BTreeMap<String, Vec<String>>,
    /// The files that have the contents of configs, by the names of those. Other configs are external.
    config_files: BTreeMap<String, PathBuf>,
    /// The values that become variables although they read as plain words.
    ignored: Arc<IgnoredText>,
}

/// The sections of a stack file before they are printed.
struct Draft {
    /// The key and the definition of each service, by its name in the swarm.
    services: BTreeMap<String, (String, Item)>,
    objects: Vec<(String, Item)>,
}

impl Exporter {
    /// Prepares to export the stacks in a `snapshot` of a swarm.
    pub fn new(snapshot: &Snapshot) -> Self {
        let version = snapshot.info.get("ServerVersion").and_then(Value::as_str);
        let mut running = DeployedState::of_snapshot(snapshot);
        // With an API version, a comparison drops the fields that are too new for the Engine. That is needless here,
        // because running services have no such fields.
        running.api = None;
        // Some comments need the Engine's raw JSON: those about fields that parsing drops, and about nodes that a
        // platform filter excludes.
        let notes = snapshot.services.iter().flatten().filter_map(|raw| {
            let spec = &running.services.get(raw["Spec"]["Name"].as_str()?)?.spec;
            let notes = notes::unknown_fields(&raw["Spec"], spec).into_iter();
            let notes = notes.chain(notes::platform_filter(spec, snapshot.nodes.as_deref()));
            Some((spec.name.clone(), notes.collect()))
        });

        Self {
            notes: notes.collect(),
            config_files: BTreeMap::new(),
            ignored: Arc::default(),
            running,
            pool: DefaultAddressPool::from_info(&snapshot.info),
            release: version.and_then(Release::of_version).unwrap_or_default(),
        }
    }

    /// Like [`Exporter::new`], for a swarm with Docker's default settings, and files for some of its configs.
    pub(crate) fn with_defaults(
        mut running: DeployedState,
        config_files: BTreeMap<String, PathBuf>,
    ) -> Self {
        running.api = None;
        Self {
            running,
            pool: DefaultAddressPool::from_info(&Snapshot::default().info),
            release: Release::default(),
            notes: BTreeMap::new(),
            config_files,
            ignored: Arc::default(),
        }
    }

    /// Keeps the values of `ignored` env files out of the exports, which are meant to be committed.
    pub fn withhold(&mut self, ignored: IgnoredText) {
        self.ignored = Arc::new(ignored);
    }

    /// Makes the exports describe the version that most tasks run, where an update is unfinished. Returns
    /// the names of these services in `stacks`.
    pub fn use_running_versions(&mut self, stacks: &[&str]) -> Vec<String> {
        let mut unfinished = Vec::new();
        for (name, service) in self.running.services.iter_mut() {
            if stack_of(&service.spec).is_some_and(|it| stacks.contains(&it))
                && let Some(note) = notes::use_running_version(service)
            {
                self.notes.entry(name.clone()).or_default().insert(0, note);
                unfinished.push(name.clone());
            }
        }
        unfinished
    }

    /// Returns the names of the running stacks.
    pub fn stacks(&self) -> BTreeSet<&str> {
        self.specs().filter_map(stack_of).collect()
    }

    /// Returns the services of a stack, or with `None`, those that belong to no stack.
    pub fn services(&self, stack: Option<&str>) -> Vec<&ServiceSpec> {
        self.specs().filter(|it| stack_of(it) == stack).collect()
    }

    /// Returns the stack file of a running stack. Unless `show_secrets` is set, passwords and generated text become
    /// variables.
    pub fn export(&self, stack: &str, show_secrets: bool) -> String {
        let services = self.services(Some(stack));
        let mut variables = if show_secrets {
            ExtractedVariables::disabled()
        } else {
            ExtractedVariables::new(
                &services,
                Arc::clone(&self.running.pieces),
                Arc::clone(&self.ignored),
            )
        };
        let mut draft = self.draft(stack, &services, &mut variables);
        // The first draft finds passwords by their context, as in `DB_PASSWORD=…`. The same text can also appear
        // where nothing marks it as a password, so a second draft replaces it everywhere.
        let has_passwords_to_search = variables.start_replacing_everywhere();
        if has_passwords_to_search {
            draft = self.draft(stack, &services, &mut variables);
        }

        // Loading the draft again shows where it differs from what runs.
        let without_comments = draft.print(&BTreeMap::new());
        let environment = variables.environment().with_release(self.release);
        let differences =
            verify::differences(&without_comments, stack, &environment, &self.running);

        let mut text = self.header(stack, &variables);
        let is_rejected_by_docker = differences.is_none();
        if is_rejected_by_docker {
            append_comment(
                "Docker rejects a value of this file. `swarm-plan check` shows which.",
                NO_INDENT,
                &mut text,
            );
        }

        // The comments above a service start with general notes, such as an unfinished update. Its differences follow.
        let mut comments = differences.unwrap_or_default();
        for name in draft.services.keys() {
            let notes = self.notes.get(name).into_iter().flatten().cloned();
            comments.entry(name.clone()).or_default().splice(..0, notes);
        }
        text + &draft.print(&comments)
    }

    fn specs(&self) -> impl Iterator<Item = &ServiceSpec> {
        self.running.services.values().map(|it| &it.spec)
    }

    /// Converts the running `services` of a `stack` to the sections of a stack file, together with the networks,
    /// volumes, secrets and configs that they use. Their passwords are moved to `variables`.
    fn draft(
        &self,
        stack: &str,
        services: &[&ServiceSpec],
        variables: &mut ExtractedVariables,
    ) -> Draft {
        let mut objects =
            ExportedObjects::new(stack, &self.running, &self.pool, &self.config_files);
        let mut keys = KeyAllocator::default();
        let mut written = BTreeMap::new();
        let namespace = Namespace(stack);

        // Services with the stack's prefix choose their keys first, because only the key `web` deploys as `shop_web`.
        let (prefixed, others): (Vec<&ServiceSpec>, Vec<&ServiceSpec>) =
            services.iter().partition(|it| namespace.is_prefix_of(&it.name));
        for spec in prefixed.into_iter().chain(others) {
            let key = keys.allocate(namespace.strip(&spec.name));
            variables.set_service(&key);
            let mut item =
                ServiceWriter { key: &key, spec, objects: &mut objects, variables }.write();
            variables.replace_in_typed_fields(&mut item);
            written.insert(spec.name.clone(), (key, item));
        }
        Draft { services: written, objects: objects.into_sections() }
    }

    /// Returns the comments at the top of the file: how to deploy it, and what it lacks.
    fn header(&self, stack: &str, variables: &ExtractedVariables) -> String {
        let deploy = SuggestedCommand::local("docker stack deploy --resolve-image changed -c FILE")
            .argument(stack)
            .to_string();
        // A line break in the name of the stack would end the comment.
        let deploy = escape_control_chars(&deploy).replace(['\n', '\u{2028}', '\u{2029}'], " ");
        // The file may be printed in CI, so secrets are masked, and text that a runner would obey is escaped.
        let deploy = stream::for_log(&deploy);
        let mut text = format!(
            "{HEADER}. To deploy it and keep the images that run now:\n\
             #   {deploy}\n"
        );

        // These variables replace the passwords of the services.
        let names = variables.names();
        if !names.is_empty() {
            let list = names.join(", ");
            append_comment(
                &format!(
                    "Set these variables first (`--show-secrets` exports their values): {list}"
                ),
                NO_INDENT,
                &mut text,
            );
        }

        // A proxy in front of the Docker socket can deny access to the list of networks.
        if self.running.unreadable_lists.networks {
            append_comment(
                "The manager does not show its networks, so they are external and named by id.",
                NO_INDENT,
                &mut text,
            );
        }
        text + "\n"
    }
}

impl Draft {
    /// Returns the text of the stack file, with the `comments` of each service above it. These are indexed by the
    /// service's name in the swarm.
    fn print(&self, comments: &BTreeMap<String, Vec<String>>) -> String {
        // The file may be printed in CI, so `defused` escapes the strings that a runner would obey as commands.
        let section = |name: &str, item: Item| {
            emit::document(&Item::Map(vec![(name.to_owned(), value::defused(item))]))
        };

        let mut text = String::from("services:");
        for (name, entry) in &self.services {
            text.push('\n');
            for line in comments.get(name).into_iter().flatten() {
                append_comment(line, 2, &mut text);
            }
            // Each service is printed alone, so that comments fit between them. The heading only serves to indent it.
            let printed = section("services", Item::Map(vec![entry.clone()]));
            text.push_str(printed.trim_prefix("services:\n"));
        }

        for (name, item) in &self.objects {
            text.push('\n');
            text.push_str(&section(name, item.clone()));
        }
        text
    }
}

fn stack_of(spec: &ServiceSpec) -> Option<&str> {
    spec.labels.get(NAMESPACE_LABEL).map(String::as_str)
}

/// Appends `text` to `out` as a YAML comment that is wrapped, and indented by `indent` spaces.
fn append_comment(text: &str, indent: usize, out: &mut String) {
    let mut lines: Vec<String> = Vec::new();
    // The file may be printed in CI, so secrets are masked, and text that a runner would obey is escaped.
    let text = stream::for_log(text);
    for word in text.split_whitespace().map(escape_control_chars) {
        match lines.last_mut() {
            // The three extra characters are the `# ` and the space before the word.
            Some(line) if indent + line.len() + word.len() + 3 <= COMMENT_WIDTH => {
                line.push(' ');
                line.push_str(&word);
            }
            _ => lines.push(word.into_owned()),
        }
    }

    for line in lines {
        // Writing to a string cannot fail.
        let _ = writeln!(out, "{:indent$}# {line}", "");
    }
}
