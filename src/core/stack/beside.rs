//! Facts from files next to the stack file, such as `.env` and the contents of configs.

use std::collections::{BTreeMap, BTreeSet};
use std::io::ErrorKind;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::sync::OnceLock;

use indexmap::IndexSet;

use crate::image::build::Builds;
use crate::image::quirks::keeps_newline;
use crate::limit::Cuts;
use crate::memo::Memo;
use crate::private::PrivateText;
use crate::shell::deploy::CommandRefusal;
use crate::source::{Files, Named, Span, Unreadable, normalize_path};
use crate::stack::derived::DerivedCache;
use crate::stack::exposure::secret_file;
use crate::stack::field::{has_unknown, known_items};
use crate::stack::model::{FileObject, Mount, is_true, text};
use crate::stack::neighborhood::Neighborhood;
use crate::stack::nodes::SwarmNodes;
use crate::stack::running_text::RunningTexts;
use crate::stack::{Service, Stack, StackProblemDetails};
use crate::value::env_file;
use crate::value::inventory_facts::InventoryFacts;
use crate::value::keyword::MountType;
use crate::value::release::Version;
use crate::value::sha256::sha256;

/// What the rules need to know about a stack's deploy, swarm and repository.
///
/// For example, `stack.yml` doesn't say that it is deployed as `shop`, that the swarm has three nodes, or
/// what the mounted `nginx.conf` contains. [`Self::read`] fills in only the name and a few facts about files.
/// The analysis in the main crate sets the rest.
#[derive(Clone, Debug, Default)]
pub struct StackContext {
    /// The name under which the stack is deployed.
    pub stack_name: String,
    /// The names that `.env` sets.
    pub dotenv: Vec<String>,
    /// The kind of Swarm's template placeholders in each config that has some, by path.
    pub templates: BTreeMap<String, Placeholders>,
    /// The first [`DIGITS`] hex digits of each config's SHA-256, by path. Secrets are not hashed,
    /// because a hash would allow guessing a weak one.
    pub hashes: BTreeMap<String, String>,
    /// The paths of configs whose lines end in CR LF.
    pub with_windows_lines: IndexSet<String>,
    /// The UDP port of overlay networks, if the inventory overrides Docker's default.
    pub data_path_port: Option<u16>,
    /// The paths of secret files that are tracked in Git, and that give a secret away.
    pub tracked: IndexSet<String>,
    /// The paths of the files with exposed secrets, and of empty secret files, that no commit can get: Git ignores them,
    /// or they are outside the repository.
    pub outside_git: IndexSet<String>,
    /// The contents of the configuration files that can name hosts, by their absolute paths. The caller of
    /// [`Self::read`] sets them.
    pub config_contents: BTreeMap<String, String>,
    /// The absolute paths of such files that exist, but cannot be read.
    pub unread_configs: Vec<String>,
    /// The contents of the other single text files that services mount, by their absolute paths.
    pub mounted_texts: BTreeMap<String, String>,
    /// The variables that the deploy sets, if the stack uses one that it does not set.
    pub set_variables: Vec<String>,
    /// The keys of the secrets whose file is one line with a final newline. Only the secrets of
    /// programs that keep the newline are read.
    pub secrets_with_newline: IndexSet<String>,
    /// Whether the repository deploys the stack, and no change to it is being judged. Its author then has
    /// seen it run.
    pub is_established: bool,
    /// The name of a running stack with the same services, if the name of this one is a guess.
    pub running_twin: Option<String>,
    /// The names of the secrets that running services use, if a real swarm was read.
    pub used_secrets: Arc<BTreeSet<String>>,
    /// The strings in which a real swarm differs from the files.
    pub running_texts: RunningTexts,
    /// What a report may show of a real swarm, and of the values that Git doesn't have. `None` if the stack has neither.
    pub private_text: Option<Arc<PrivateText>>,
    pub nodes: SwarmNodes,
    /// The facts that come with the nodes, such as the directories that all of them mount.
    pub inventory: InventoryFacts,
    /// The images that scripts of the repository build.
    pub builds: Builds,
    /// The version of Docker that the user asks about, or else the newest one on the nodes.
    pub engine: Option<Version>,
    /// The absolute paths of the configuration files that start with a byte order mark.
    pub marked_configs: Vec<String>,
    /// The absolute paths that a mount needs inside a read-only directory of the repository, which lacks them.
    pub missing_mount_points: Vec<PathBuf>,
    /// The absolute paths of the mounted files that a config can replace, each with the `mode` that it then needs.
    pub possible_configs: BTreeMap<String, Option<u32>>,
    /// Whether their source code reads the paths of secrets, if it was searched.
    pub reads_secret_paths: Option<bool>,
    /// The other stacks of the swarm. If it is not set, it follows from [`Stack::neighbors`].
    pub neighborhood: OnceLock<Neighborhood>,
    /// The paths in containers of the configuration files that options name.
    pub config_targets: Vec<String>,
    /// The limits that the analysis of the stack has exceeded so far.
    pub cuts: Cuts,
    /// The proxies of the stack with their files, and its routing table.
    pub routing: DerivedCache,
    /// The variables that helps offer in place of the exposed secrets.
    pub secret_variables: DerivedCache,
    /// The mounted files that configs can replace, indexed for the fix that does so.
    pub mounted_files: DerivedCache,
    /// The first marker of an unfinished merge in each input that has one.
    pub conflicts: Vec<Span>,
    /// The commands that are meant to deploy the stack, but that Docker refuses.
    pub refused_commands: Vec<(Span, CommandRefusal)>,
    /// Whether another command or a deploy tool deploys the stack in spite of those.
    pub has_working_command: bool,
    /// The directory of the repository in which relative paths start, if it is not that of the first stack file.
    pub path_origin: Option<String>,
    /// Whether the deploy command is in a PowerShell script.
    pub is_deployed_by_powershell: bool,
    /// The variables to which the deploy gives a value that the repository does not have. Empty unless it builds an image.
    pub given_variables: Vec<String>,
    /// The networks that services use without declaring them, and that the swarm has or a script creates.
    pub existing_undeclared_networks: Vec<String>,
    /// A relative path that works, for the location of each missing file that exists further up in the repository.
    pub files_in_parents: BTreeMap<Span, String>,
    /// The names of the tracked files that might be meant, for the location of each missing file that Git does not ignore.
    pub files_beside_missing: BTreeMap<Span, Vec<String>>,
}

impl StackContext {
    /// Reads `.env` and the files of the stack's configs and secrets. Skips those that cannot be read.
    pub fn read(stack: &Stack, stack_name: &str, disk: &dyn Files) -> Self {
        Self {
            stack_name: stack_name.to_owned(),
            config_contents: BTreeMap::new(),
            secrets_with_newline: secrets_with_newline(stack, disk),
            missing_mount_points: missing_mount_points(stack, disk),
            files_in_parents: files_in_parents(stack, disk),
            files_beside_missing: files_beside_missing(stack, disk),
            ..of_files(stack, disk)
        }
    }
}

/// Returns the keys of the secrets whose final newline a program takes as part of the value.
fn secrets_with_newline(stack: &Stack, disk: &dyn Files) -> IndexSet<String> {
    let readers = stack.services.iter().filter(|service| {
        let image = text(service.image.as_ref());
        !service.secrets.is_empty()
            && service.environment.iter().any(|it| keeps_newline(image, &it.name.value))
    });
    let references =
        readers.flat_map(|service| &service.secrets).filter_map(|it| it.source.as_ref());
    let used: IndexSet<_> = references.map(|source| &source.value).collect();

    let has_newline =
        |token: String| token.ends_with('\n') && token.trim_end().lines().count() == 1;
    stack
        .secrets
        .iter()
        .filter(|secret| used.contains(&secret.name.value))
        .filter(|secret| read_token(secret, disk).is_some_and(has_newline))
        .map(|secret| secret.name.value.clone())
        .collect()
}

/// Reads the file of a secret, if it is text and short enough for a password or a token.
fn read_token(secret: &Named<FileObject>, disk: &dyn Files) -> Option<String> {
    if is_true(&secret.external) {
        return None;
    }
    let path = Path::new(&secret.file.as_ref()?.value);
    String::from_utf8(read_within(LONGEST_TOKEN, path, disk)?).ok()
}

/// Reads a file unless it has more than `limit` bytes.
fn read_within(limit: u64, path: &Path, disk: &dyn Files) -> Option<Vec<u8>> {
    if disk.size(path).ok()? > limit {
        return None;
    }
    disk.read(path).ok()
}

/// Returns each mount whose target is inside a read-only bind mount, with that mount and the path of the target
/// on the node.
pub fn mounts_in_read_only(service: &Service) -> impl Iterator<Item = (&Mount, &Mount, PathBuf)> {
    let is_read_only = |it: &Mount| it.has_type(MountType::Bind) && is_true(&it.read_only);
    let is_relevant = service.volumes.len() <= MAX_MOUNTS
        && service.volumes.iter().any(is_read_only)
        && !has_unknown(service.volumes.iter().flat_map(|it| &it.target));
    let candidates = if is_relevant { service.volumes.as_slice() } else { &[] };

    candidates.iter().filter_map(move |inner| {
        let outer = enclosing_mount(inner, &service.volumes)?;
        if !is_read_only(outer) {
            return None;
        }

        let source = known_items(&outer.source).next()?;
        let rest = mount_target(inner).strip_prefix(mount_target(outer)).ok()?;
        Some((inner, outer, Path::new(&source.value).join(rest)))
    })
}

/// Returns the deepest of `mounts` whose target is a directory above that of `inner`.
fn enclosing_mount<'a>(inner: &Mount, mounts: &'a [Mount]) -> Option<&'a Mount> {
    let target = mount_target(inner);
    let is_above = |path: &Path| path != target && target.starts_with(path);
    let enclosing = mounts.iter().filter(|it| is_above(mount_target(it)));
    enclosing.max_by_key(|it| mount_target(it).as_os_str().len())
}

fn mount_target(mount: &Mount) -> &Path {
    Path::new(text(mount.target.as_ref()))
}

fn missing_mount_points(stack: &Stack, disk: &dyn Files) -> Vec<PathBuf> {
    let exists = |path: &Path| {
        !disk.size(path).is_err_and(|it| it.kind() == ErrorKind::NotFound)
            || !disk.committed(path).is_empty()
    };

    let all = stack.services.iter().flat_map(|it| mounts_in_read_only(it));
    let missing = all.filter(|(_, outer, point)| {
        let directory = Path::new(text(outer.source.as_ref()));
        directory.starts_with(&stack.working_dir)
            && exists(directory)
            && !exists(point)
            && !disk.is_ignored(point)
    });
    missing.map(|(_, _, point)| point).collect()
}

/// Returns the location and the path of each env file, config and secret that does not exist.
fn missing_files(stack: &Stack) -> impl Iterator<Item = (Span, &str)> {
    stack.problems.iter().filter_map(|problem| match &problem.fact {
        StackProblemDetails::EnvFileMissing { path, reason: Unreadable::Missing, .. }
        | StackProblemDetails::FileUnreadable { path, reason: Unreadable::Missing, .. } => {
            Some((problem.span, path.as_str()))
        }
        _ => None,
    })
}

fn files_in_parents(stack: &Stack, disk: &dyn Files) -> BTreeMap<Span, String> {
    let found = |(span, path)| Some((span, find_in_parents(path, stack, disk)?));
    missing_files(stack).filter_map(found).collect()
}

fn files_beside_missing(stack: &Stack, disk: &dyn Files) -> BTreeMap<Span, Vec<String>> {
    /// Each file needs a listing of its directory.
    const MAX_FILES: usize = 100;

    let found = |(span, path): (Span, &str)| {
        let path = normalize_path(&Path::new(&stack.working_dir).join(path));
        let names = disk.names_of_similar_length(&path);
        (!names.is_empty() && !disk.is_ignored(&path)).then_some((span, names))
    };
    missing_files(stack).take(MAX_FILES).filter_map(found).collect()
}

/// Returns `../conf/site.conf` for a missing `./conf/site.conf`, if that file exists. People often write a path from
/// the directory in which they run Docker, but Docker starts from that of the first stack file.
fn find_in_parents(missing: &str, stack: &Stack, disk: &dyn Files) -> Option<String> {
    let directory = normalize_path(Path::new(&stack.working_dir));
    let missing = normalize_path(&directory.join(missing));
    let relative = directory.ancestors().find_map(|it| missing.strip_prefix(it).ok())?;

    let repository = stack.unknown.files.repository.as_ref();
    let parents = directory.ancestors().skip(1).take(MAX_PARENTS);
    let path = parents
        .take_while(|parent| repository.is_none_or(|root| parent.starts_with(root)))
        .map(|parent| parent.join(relative))
        .find(|path| disk.size(path).is_ok())?;

    // `./stacks/site.conf` in `stacks/shop.yml` becomes `./site.conf`, and not `../stacks/site.conf`.
    let mut ancestors = directory.ancestors().enumerate();
    let (steps, rest) =
        ancestors.find_map(|(steps, it)| Some((steps, path.strip_prefix(it).ok()?)))?;
    let start = if steps == 0 { "./".to_owned() } else { "../".repeat(steps) };
    Some(start + &rest.to_string_lossy().replace(std::path::MAIN_SEPARATOR, "/"))
}

/// The most parent directories in which a missing file is looked for.
const MAX_PARENTS: usize = 4;

/// The most mounts of one service that are compared with each other.
const MAX_MOUNTS: usize = 200;

/// The size in bytes above which a secret is not a password or a token.
const LONGEST_TOKEN: u64 = 4096;

/// The number of hex digits of a hash that distinguish versions of a file.
pub const DIGITS: usize = 12;

/// The maximum size of a `.env` or config file that is read, in bytes.
const LARGEST: u64 = 1_024_000;

/// What the placeholders of a config stand for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Placeholders {
    /// Only environment variables, which the templates of some programs can fill in too.
    Variables,
    /// Something that only Swarm knows, such as the node.
    OfSwarm,
}

/// The starts of template expressions for an environment variable.
const VARIABLES: &[&str] = &["{{ env \"", "{{env \""];

/// The starts of template expressions that are specific to Swarm.
const OF_SWARM: &[&str] = &[
    "{{ secret \"",
    "{{secret \"",
    "{{ config \"",
    "{{.Service.",
    "{{.Node.",
    "{{.Task.",
    "{{ .Service.",
    "{{ .Node.",
    "{{ .Task.",
];

/// The facts that depend only on the content of a config's file, and can therefore be cached by it.
#[derive(Clone)]
struct ConfigFacts {
    /// The first [`DIGITS`] hex digits of its hash, which are enough to tell its versions apart.
    hash: String,
    has_windows_lines: bool,
    placeholders: Option<Placeholders>,
}

impl ConfigFacts {
    fn of(content: &[u8]) -> Self {
        Self {
            hash: sha256(content).chars().take(DIGITS).collect(),
            has_windows_lines: memchr::memmem::find(content, b"\r\n").is_some(),
            placeholders: placeholders(&String::from_utf8_lossy(content)),
        }
    }
}

/// Returns the kind of Swarm's placeholders that a config has outside its comments.
fn placeholders(content: &str) -> Option<Placeholders> {
    let has = |starts: &[&str]| {
        let mut settings = content
            .lines()
            .filter(|line| line.contains("{{") && !line.trim_start().starts_with('#'));
        content.contains("{{") && settings.any(|line| starts.iter().any(|it| line.contains(it)))
    };
    if has(OF_SWARM) {
        Some(Placeholders::OfSwarm)
    } else {
        has(VARIABLES).then_some(Placeholders::Variables)
    }
}

/// Returns the `.env` that [`read`] searches for the variables that are not set, if there are any.
pub fn dotenv_path(stack: &Stack) -> Option<PathBuf> {
    stack.variables.iter().any(|it| !it.is_set).then(|| Path::new(&stack.working_dir).join(".env"))
}

/// Collects facts about the files around a stack, because rules can't read files themselves.
///
/// From `.env`, it takes the names, which show that an unset variable is in a file that `docker stack deploy` ignores.
/// For a config's file, it records a hash, and whether the file has CR LF or a Swarm placeholder such as
/// `{{.Node.ID}}`. For a secret's file, it records whether Git tracks it. External objects are skipped, as are a `.env`
/// and configs that are missing or too large.
fn of_files(stack: &Stack, disk: &dyn Files) -> StackContext {
    // A check of a change prepares each stack several times, so each config is only searched once.
    static CONFIGS: Memo<ConfigFacts> = Memo::of_files();

    let mut found = StackContext::default();
    let content = |path: &Path| read_within(LARGEST, path, disk);

    if let Some(bytes) = dotenv_path(stack).and_then(|path| content(&path)) {
        let lines = env_file::parse(&bytes).unwrap_or_default();
        found.dotenv = lines.into_iter().map(|it| it.name).collect();
    }

    let configs = stack.configs.iter().filter(|it| !is_true(&it.external));
    for file in configs.filter_map(|config| config.file.as_ref()) {
        let Some(bytes) = content(Path::new(&file.value)) else { continue };
        let facts = CONFIGS.of(&bytes, || ConfigFacts::of(&bytes));
        found.hashes.insert(file.value.clone(), facts.hash);
        if facts.has_windows_lines {
            found.with_windows_lines.insert(file.value.clone());
        }
        found.templates.extend(facts.placeholders.map(|it| (file.value.clone(), it)));
    }

    let secrets = stack.secrets.iter().filter(|it| !is_true(&it.external));
    for secret in secrets {
        let Some(file) = secret.file.as_ref().filter(|it| !it.value.is_empty()) else { continue };
        let path = Path::new(&file.value);
        // A committed file gives nothing away if it is encrypted, empty, or only a setting such as a user name. One
        // that can't be read gets no such exemption.
        let is_harmless = |bytes: Vec<u8>| secret_file::is_harmless(&secret.name, &bytes, stack);
        if disk.is_tracked(path) && !content(path).is_some_and(is_harmless) {
            found.tracked.insert(file.value.clone());
        }
    }

    found
}
