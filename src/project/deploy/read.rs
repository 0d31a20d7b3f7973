//! Reads the files of a deploy: from the disk, from a revision, or from an editor.

use std::borrow::Cow;
use std::collections::BTreeMap;
use std::io;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, PoisonError};

use swarm_plan_core::cluster::Cluster;
use swarm_plan_core::cluster::pairing::ManualSettings;
use swarm_plan_core::source::{FileKind, Files, SourceId, Sources, utf8_mark};
use swarm_plan_core::stack::Object;
use swarm_plan_core::stack::environment::Environment;
use swarm_plan_core::swarm::convert::Existing;
use swarm_plan_core::value::client::DockerClient;
use swarm_plan_core::value::inventory_facts::{InventoryFacts, ReportedFacts};
use swarm_plan_core::value::shared_paths::SharedPaths;
use swarm_plan_lint::masking::mask::stream;

use crate::deploy::footprint::CreatedObjects;
use crate::deploy::parse_cache::ParseCache;
use crate::deploy::swarm::{ParsedNodes, ReplacedInventory};
use crate::deploy::swarm_context::{InventoryChoice, NodeSource};
use crate::deploy::working_directory::WorkingDirectory;
use crate::deploy::{DeployInputs, InputError, StackDeploy, parser_limits, variables};
use crate::remote::engine::may_hide_objects;
use crate::repository::disk::{self, Disk};

/// A source of files that threads can share.
pub type SharedFileSource = Arc<dyn Files + Send + Sync>;

/// The files and variables that a deploy is read from.
#[derive(Clone)]
pub struct Workspace {
    /// The stack files and all files that they name.
    pub files: SharedFileSource,
    /// The inventory. A deploy that follows a revision runs on today's nodes.
    pub inventories: SharedFileSource,
    /// The variables of the shell.
    pub variables: Environment,
    /// In an editor, the directory of documents that have never been saved. An editor also skips
    /// unreadable files instead of failing, and does not see the variables of the deploy.
    pub editor: Option<PathBuf>,
    pub parse_cache: Arc<ParseCache>,
}

impl Workspace {
    /// Parses the inventory with this `name`, or returns the cached result.
    fn parse_nodes(&self, name: &str, source: SourceId, text: &str) -> Arc<ParsedNodes> {
        self.parse_cache.nodes(name, source, text, || ParsedNodes::read(source, text))
    }

    /// The disk and the variables of this process.
    pub fn disk() -> Self {
        Self::of(Arc::new(Disk))
    }

    /// Like [`Workspace::disk`], but reads all files from a cache of the disk.
    pub fn of(files: SharedFileSource) -> Self {
        let inventories = Arc::clone(&files);
        Self {
            files,
            inventories,
            variables: variables::of_process(),
            editor: None,
            parse_cache: Arc::default(),
        }
    }

    /// Returns a workspace that reads the stack's files from another source, such as a revision.
    pub fn with_files(&self, files: SharedFileSource) -> Self {
        Self { files, ..self.clone() }
    }

    /// Returns a workspace whose shell has these `values`.
    fn with_shell_values(&self, values: &BTreeMap<String, String>) -> Cow<'_, Self> {
        if values.is_empty() {
            return Cow::Borrowed(self);
        }
        let all = self.variables.iter().chain(values);
        let variables = all.map(|(name, value)| (name.clone(), value.clone())).collect();
        Cow::Owned(Self { variables, ..self.clone() })
    }

    /// Reads a text file. In an editor, an unreadable file gives `None` instead of an error.
    pub(super) fn text(
        &self,
        path: &Path,
        files: &dyn Files,
    ) -> Result<Option<String>, InputError> {
        if self.editor.is_none() {
            return read_from(path, files).map(Some);
        }
        // A buffer can start with a byte order mark, which the editor's positions count.
        let with_mark = |bytes: Vec<u8>| {
            Some(utf8_mark(&bytes).to_owned() + &FileKind::Stack.decode(&bytes).ok()?)
        };
        let text = files.read(path).ok().and_then(with_mark);
        if text.is_none() {
            log::debug!(
                "the editor skips {}, which cannot be read as text",
                disk::path_for_display(path)
            );
        }
        Ok(text)
    }

    fn directory(&self, deploy: &StackDeploy) -> Result<PathBuf, InputError> {
        let Some(unsaved) = &self.editor else { return deploy.directory() };
        let first = deploy.source.files.first().or(deploy.swarm.nodes.as_ref());
        let parent = first.and_then(|it| it.parent()).filter(|it| it.is_absolute());
        Ok(parent.unwrap_or(unsaved).to_owned())
    }
}

impl StackDeploy {
    /// Reads the inputs from the disk.
    ///
    /// # Errors
    ///
    /// If a stack file, an env file or the inventory cannot be read.
    pub fn read(self) -> Result<DeployInputs, InputError> {
        self.read_from(&Workspace::disk())
    }

    /// Reads the inputs for a swarm that several deploys share. They get no copy of it.
    ///
    /// # Errors
    ///
    /// As [`StackDeploy::read`].
    pub(crate) fn read_for(
        mut self,
        cluster: &Cluster,
        workspace: &Workspace,
    ) -> Result<DeployInputs, InputError> {
        self.options.levels.client = Some(self.client(Some(cluster), workspace));
        self.swarm.nodes = None;
        self.options.is_for_running_swarm |= self.swarm.live.take().is_some();
        let inputs = self.read_from(workspace)?;
        Ok(DeployInputs { existing: inputs.deploy.existing_in(Some(cluster)), ..inputs })
    }

    /// Whether the name of the stack comes from a path, because no command, setting or option gives one.
    pub(crate) fn is_name_inferred(&self) -> bool {
        self.source.name.is_none()
            || self.source.unknown.name
            || self.source.unknown.is_name_inferred
    }

    /// The objects that exist in a swarm when this deploy starts.
    pub(super) fn existing_in(&self, cluster: Option<&Cluster>) -> Existing {
        let mut existing = cluster.map_or_default(Cluster::existing);
        self.swarm.created_earlier.add_to(&mut existing);
        self.add_scripted_objects(&mut existing);
        if cluster.and_then(|it| it.running.as_ref()).is_some_and(|it| may_hide_objects(&it.name)) {
            existing.networks = None;
            existing.secrets = None;
            existing.configs = None;
        }
        existing
    }

    /// Adds to the `existing` objects the networks, secrets and configs that the script creates before it deploys.
    fn add_scripted_objects(&self, existing: &mut Existing) {
        let mut created = CreatedObjects::default();
        for (object, name) in &self.source.method.created_objects {
            // `*` stands for an unknown part of a name. `docker secret create "$name"` might create any secret, so the
            // list becomes `None`, which means that every secret is assumed to exist.
            let is_unknown = name.chars().all(|it| it == '*');
            match object {
                Object::Secret if is_unknown => existing.secrets = None,
                Object::Config if is_unknown => existing.configs = None,
                Object::Secret => _ = created.secrets.insert(name.clone()),
                Object::Config => _ = created.configs.insert(name.clone()),
                Object::Network => _ = created.networks.insert(name.clone()),
                Object::Volume => {}
            }
        }
        created.add_to(existing);
    }

    /// Reads everything that the analysis of this deploy needs: its variables, its stack files and its nodes.
    /// Also looks up its images, if that is turned on.
    ///
    /// # Errors
    ///
    /// If a stack file, an env file or the inventory cannot be read. An editor skips such files instead.
    pub fn read_from(mut self, workspace: &Workspace) -> Result<DeployInputs, InputError> {
        let workspace = &*workspace.with_shell_values(&self.source.shell_values);
        let working_dir = workspace.directory(&self)?;
        let name = self.source.name.clone().unwrap_or_else(|| self.default_name(&working_dir));
        let local_deploy = self.with_local_env_files(&*workspace.files);
        let (environment, unread_env_lines) =
            variables::of_deploy(local_deploy.as_ref().unwrap_or(&self), &name, workspace)?;

        let mut sources = Sources::default();
        let files = self.read_stack_files(workspace, &mut sources)?;
        if workspace.editor.is_none() {
            parser_limits::check(&files, &sources)?;
        }

        let uses_directory =
            sources.all().any(|(_, file)| WorkingDirectory::is_mentioned_in(&file.text));
        let environment = if uses_directory {
            WorkingDirectory::of(&self).apply_to(environment)
        } else {
            environment
        };

        // Text such as `{{ tag }}` or `__TAG__` is replaced before Docker sees it, so it is recorded as unknown.
        // A file's name, the settings or Jinja statements can show that the file has such placeholders.
        let environment = variables::with_templates(environment, &self, &sources);
        let environment = variables::with_rendering(environment, &self.source.rendering, &sources);
        let environment = variables::with_jinja(environment, &self, &sources);
        let environment = self.with_unknown_env_file(environment, &sources);

        let nodes = self.read_nodes(workspace, &mut sources)?;
        let (cluster, inventory_problems) =
            nodes.map(|nodes| (Arc::clone(&nodes.cluster), nodes.problems.clone())).unzip();
        // The networks, secrets and configs that exist when the deploy starts.
        let existing = self.existing_in(cluster.as_deref());
        let client = self.client(cluster.as_deref(), workspace);
        // The date decides which versions have reached their end of life, and what `latest` means.
        let day = self.options.day.unwrap_or_else(disk::clock::today);
        // From here on, all output masks the secret variables of this stack.
        stream::add_stack(&name, &environment, &sources);
        let ignored_values =
            super::ignored_values::of_deploy(&self, local_deploy.as_ref(), workspace, &sources)
                .into();

        let inputs = DeployInputs {
            needs_node_details: files
                .iter()
                .any(|it| mentions_node_details(&sources.get(*it).text)),
            sources,
            files,
            name,
            environment: environment.with_client(client).with_today(day),
            ignored_values,
            working_dir,
            disk: super::inputs::SharedFiles(Arc::clone(&workspace.files)),
            cluster,
            inventory: inventory_problems.unwrap_or_default(),
            existing,
            given_up: unread_env_lines,
            in_editor: workspace.editor.is_some(),
            deploy: self,
            local_deploy,
        };
        Ok(inputs.with_images())
    }

    /// Adds the stack files to the sources, and returns them in their order.
    fn read_stack_files(
        &self,
        workspace: &Workspace,
        sources: &mut Sources,
    ) -> Result<Vec<SourceId>, InputError> {
        let mut files = Vec::new();
        for path in &self.source.files {
            // A stack that was exported from a running swarm has its text in memory, and no file on disk.
            let text = match &self.source.exported {
                Some(text) => Some(text.to_string()),
                None => workspace.text(path, &*workspace.files)?,
            };
            // An editor skips a file that it cannot read.
            let Some(text) = text else { continue };
            let name =
                if is_stdin(path) { "<stdin>".to_owned() } else { path.display().to_string() };
            files.push(sources.add(name, text));
        }
        Ok(files)
    }

    /// Reads the nodes of this deploy, from the running swarm or else from a file, and adds the texts that describe
    /// them to the sources. Returns `None` if there is neither, or if an editor cannot read the file.
    pub(super) fn read_nodes(
        &mut self,
        workspace: &Workspace,
        sources: &mut Sources,
    ) -> Result<Option<Arc<ParsedNodes>>, InputError> {
        let nodes = match self.swarm.live.clone() {
            Some(swarm) => {
                // The running swarm replaces the inventory file, but only that file has keys such as zones. They are
                // saved in `replaced_inventory`, and added below.
                self.keep_inventory(workspace);
                Some(swarm.nodes(sources))
            }
            None => self.read_node_file(workspace, sources)?,
        };
        let Some(mut nodes) = nodes else { return Ok(None) };
        if let Some(file) = &self.swarm.replaced_inventory {
            nodes = nodes.completed_by(file, sources);
        }
        self.swarm.inventory.clone_from(&nodes.cluster.facts);
        Ok(Some(nodes))
    }

    /// Reads the file that describes the nodes, an inventory or a saved snapshot, and adds its text to the sources.
    /// Returns `None` if the deploy has no such file, or if an editor cannot read it.
    fn read_node_file(
        &self,
        workspace: &Workspace,
        sources: &mut Sources,
    ) -> Result<Option<Arc<ParsedNodes>>, InputError> {
        let Some(path) = &self.swarm.nodes else { return Ok(None) };
        let Some(text) = workspace.text(path, &*workspace.inventories)? else { return Ok(None) };
        let source = sources.add(path.display().to_string(), text);
        let nodes =
            workspace.parse_nodes(&path.to_string_lossy(), source, &sources.get(source).text);
        // A report quotes the lines that have problems, so any passwords in this file must be masked in the output.
        if !nodes.problems.is_empty() {
            stream::add_located(sources, &swarm_plan_core::hidden::in_quoted_file(source, sources));
        }
        Ok(Some(nodes))
    }

    /// Returns the Docker client that deploys: the configured one, or else one that fits the day of a past deploy, or
    /// else that of the managers. `cluster` has the nodes, if they have been read.
    pub fn client(&self, cluster: Option<&Cluster>, workspace: &Workspace) -> DockerClient {
        let of_managers = || match cluster {
            Some(cluster) => cluster.client(),
            None => self.read_client_of_managers(workspace),
        };
        let of_day = || DockerClient::of_past_deploy(self.options.day?);
        let inferred =
            || of_day().or_else(of_managers).unwrap_or_default().on_day(self.options.day);
        self.options.levels.client.unwrap_or_else(inferred)
    }

    /// Reads the nodes only to learn the version of the managers.
    fn read_client_of_managers(&self, workspace: &Workspace) -> Option<DockerClient> {
        let path = match self.swarm.node_source()? {
            NodeSource::Live(swarm) => return swarm.cluster(&mut Sources::default()).client(),
            // A stream can be read only once.
            NodeSource::File(path) if is_stdin(&path) || disk::is_handed_over(&path) => {
                return None;
            }
            NodeSource::File(path) => path,
        };
        let text = read_from(&path, &*workspace.inventories)
            .inspect_err(|error| error.log("the version of the managers is unknown"))
            .ok()?;
        workspace.parse_nodes(&path.to_string_lossy(), SourceId::default(), &text).cluster.client()
    }

    /// Returns the `shared-paths` in the inventories of `deploys`, for advice about a whole running swarm.
    pub fn read_shared_paths<'a>(deploys: impl IntoIterator<Item = &'a Self>) -> SharedPaths {
        let workspace = Workspace::disk();
        let mut shared_paths = SharedPaths::default();
        for mut deploy in deploys.into_iter().cloned() {
            deploy.keep_inventory(&workspace);
            shared_paths.extend(&deploy.swarm.inventory.shared_paths);
        }
        shared_paths
    }

    /// Saves the inventory file in `replaced_inventory` if it is still needed after a running swarm or a snapshot takes
    /// its place. Docker does not report keys such as `zone` and `shared-paths`, so they have to come from the file.
    pub fn keep_inventory(&mut self, workspace: &Workspace) {
        // The user has chosen the nodes, so the report need not warn that they may be those of another swarm.
        self.swarm.inventory_choice = InventoryChoice::Deliberate;
        // A stream can be read only once.
        let file =
            self.swarm.nodes.as_ref().filter(|it| !is_stdin(it) && !disk::is_handed_over(it));
        let Some(file) = file else { return };
        let name = file.display().to_string();
        match read_from(file, &*workspace.inventories) {
            Ok(text) => {
                let listed = workspace.parse_nodes(&name, SourceId::default(), &text);
                // The swarm supplies the `reported` facts itself, such as its leader.
                let facts = InventoryFacts {
                    reported: ReportedFacts::default(),
                    ..listed.cluster.facts.clone()
                };
                let mut settings = listed.cluster.nodes.iter().map(|it| ManualSettings::of(it));
                // The file is needed only if it has such a key, at the top level or for a node, or has something that
                // was not understood and may be a misspelled one.
                if facts != InventoryFacts::NONE
                    || settings.any(|it| it != ManualSettings::default())
                    || listed.problems.iter().any(|it| it.kind.loses_value())
                {
                    self.swarm.inventory = facts;
                    self.swarm.replaced_inventory =
                        Some(Arc::new(ReplacedInventory { name, text }));
                }
            }
            Err(error) => error.log("the inventory cannot complete the swarm"),
        }
    }
}

/// Whether a stack file might select nodes by a property that `docker node ls` does not print.
fn mentions_node_details(text: &str) -> bool {
    ["node.labels.", "engine.labels.", "node.platform.", "generic_resources"]
        .iter()
        .any(|it| text.contains(it))
}

/// Whether a path stands for standard input.
pub fn is_stdin(path: &Path) -> bool {
    path.as_os_str() == "-"
}

/// The absolute directory of a file; the current directory for standard input or no file.
///
/// # Errors
///
/// If the current directory is needed and does not exist.
pub fn directory_of(file: Option<&Path>) -> Result<PathBuf, InputError> {
    let parent = file.filter(|it| !is_stdin(it)).and_then(Path::parent);
    let parent = parent.filter(|it| !it.as_os_str().is_empty()).unwrap_or(Path::new("."));
    disk::absolute(parent).map_err(|source| InputError::Read { path: PathBuf::from("."), source })
}

/// Reads a file that the user names, which may be standard input or a shell's `<(…)`.
///
/// # Errors
///
/// If the file cannot be read or is not text.
pub fn read_text(path: &Path) -> Result<String, InputError> {
    read_from(path, &Disk)
}

/// Returns the UTF-8 byte order mark of a file or of standard input, if it has one. [`read_text`] drops it.
pub fn read_mark(path: &Path) -> &'static str {
    read_bytes(path, &Disk).map_or("", |bytes| utf8_mark(&bytes))
}

fn read_from(path: &Path, files: &dyn Files) -> Result<String, InputError> {
    FileKind::Stack
        .decode(&read_bytes(path, files)?)
        .map_err(|source| InputError::Decode { path: path.to_owned(), source })
}

/// Reads the file at `path` from `files`. The path can also be `-` for standard input, or a shell's `<(…)`.
fn read_bytes(path: &Path, files: &dyn Files) -> Result<Vec<u8>, InputError> {
    let bytes = if is_stdin(path) || disk::is_handed_over(path) {
        read_stream(path)
    } else {
        // `files` can be a Git revision, which only knows absolute paths.
        disk::absolute(path).and_then(|it| files.read(&it))
    };

    bytes.map_err(|source| match source.kind() {
        // The path is not a regular file, but something such as a named pipe.
        io::ErrorKind::Unsupported => {
            let text = format!("{source} (use `-` to read standard input)");
            InputError::Read { path: path.to_owned(), source: io::Error::new(source.kind(), text) }
        }
        _ => InputError::Read { path: path.to_owned(), source },
    })
}

/// Reads standard input or a pipe. Its content is kept, because both sides of a comparison can need it.
#[expect(clippy::disallowed_methods, reason = "`-` names the standard input")]
fn read_stream(path: &Path) -> io::Result<Vec<u8>> {
    static READ: Mutex<BTreeMap<PathBuf, Vec<u8>>> = Mutex::new(BTreeMap::new());
    let mut read = READ.lock().unwrap_or_else(PoisonError::into_inner);
    if let Some(content) = read.get(path) {
        return Ok(content.clone());
    }
    let content =
        if is_stdin(path) { disk::read_all(io::stdin().lock(), 0) } else { disk::read_pipe(path) }?;
    Ok(read.entry(path.to_owned()).or_insert(content).clone())
}
