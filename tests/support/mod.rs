//! Helpers shared by all tests.

mod change;
mod dice;
mod examples;
mod git;
mod repository;
mod sweep;

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::Arc;
use std::{env, fs, io};

use serde_json::Value;
use swarm_plan::analysis::{Analysis, Request};
use swarm_plan::diagnostic::Finding;
use swarm_plan::output::{CheckFormat, CheckView, StackDiagnostics};
use swarm_plan::settings::Levels;
use swarm_plan::testing::Fixed;
use swarm_plan::testing::Preset;
use swarm_plan::testing::Safety;
use swarm_plan::testing::parse_settings;
use swarm_plan::testing::{Project, Tree};
use swarm_plan_core::cluster;
use swarm_plan_core::cluster::running::DeployedState;
use swarm_plan_core::private::{Salt, StoredHash, pieces};
use swarm_plan_core::source::{Files, SourceId, Sources};
use swarm_plan_core::stack;
use swarm_plan_core::stack::environment::Environment;
use swarm_plan_core::stack::neighbors::{Neighbor, Neighbors, SameSwarmEvidence, of_stack};
use swarm_plan_core::swarm::convert::{self, Existing};

pub use dice::Dice;
pub use examples::{Example, examples};
pub use git::{commit, git, repository};
pub use repository::{CommandOutput, Repository};
pub use sweep::Sweep;

/// Returns the verdict of a report in a terminal, which is its first line or its last paragraph, as one line.
pub fn verdict(report: &str) -> String {
    let has_sign = |text: &&str| text.starts_with(['✓', '?', '!', '✗']);
    let first = report.lines().next().filter(has_sign);
    let report = report.trim_end();
    // A long verdict continues in indented lines.
    let starts = report.rmatch_indices('\n').map(|(at, _)| &report[at + 1..]);
    let last_statement = starts.chain([report]).find(|it| !it.starts_with(' '));
    let last = report.rsplit("\n\n").next().filter(has_sign).or(last_statement.filter(has_sign));
    last.or(first).unwrap_or_default().split_whitespace().collect::<Vec<_>>().join(" ")
}

pub fn root() -> PathBuf {
    env!("CARGO_MANIFEST_DIR").into()
}

/// Returns the value of an environment variable, or `None` if it is unset or not a number.
pub fn number(name: &str) -> Option<usize> {
    env::var(name).ok().and_then(|it| it.parse().ok())
}

pub fn read(path: &Path) -> String {
    fs::read_to_string(path).unwrap_or_else(|error| panic!("{}: {error}", path.display()))
}

/// Returns all files under a directory of the repository, recursively and sorted.
pub fn files(folder: &str) -> Vec<PathBuf> {
    let mut found = Vec::new();
    let mut open = vec![root().join(folder)];
    while let Some(folder) = open.pop() {
        for entry in fs::read_dir(&folder).unwrap() {
            let path = entry.unwrap().path();
            if path.is_dir() { open.push(path) } else { found.push(path) }
        }
    }
    found.sort();
    found
}

/// Returns the sorted names of the subdirectories of `folder`. Panics if there are fewer than four.
pub fn folders(folder: &str) -> Vec<String> {
    let entries = fs::read_dir(root().join(folder)).unwrap().map(Result::unwrap);
    let folders = entries.filter(|it| it.path().is_dir());
    let mut names: Vec<_> = folders.map(|it| it.file_name().into_string().unwrap()).collect();
    names.sort();
    assert!(names.len() > 3, "{names:?}");
    names
}

/// Returns a validator for a published schema that also rejects fields the schema does not
/// describe.
pub fn validator(schema: &str) -> jsonschema::Validator {
    let text = read(&root().join(format!("schemas/{schema}.schema.json")));
    let mut schema = serde_json::from_str(&text).unwrap();
    forbid_additional_properties(&mut schema);
    jsonschema::validator_for(&schema).unwrap()
}

fn forbid_additional_properties(schema: &mut Value) {
    match schema {
        Value::Object(map) => {
            map.values_mut().for_each(forbid_additional_properties);
            if map.contains_key("properties") && !map.contains_key("additionalProperties") {
                map.insert("additionalProperties".to_owned(), Value::Bool(false));
            }
        }
        Value::Array(items) => items.iter_mut().for_each(forbid_additional_properties),
        _ => {}
    }
}

/// Returns the rule fixtures. Each is a stack file, or a directory with a stack and related files.
pub fn rule_fixtures() -> Vec<PathBuf> {
    let entries = fs::read_dir(root().join("fixtures/rules")).unwrap();
    let mut found: Vec<_> = entries.map(|it| it.unwrap().path()).collect();
    found.sort();
    found
}

/// An in-memory stack with its related files, settings and swarm.
#[derive(Clone, Debug, Default)]
pub struct Case {
    /// The stack's files, in the order in which they are merged.
    pub files: Vec<(String, String)>,
    pub environment: Environment,
    /// The other files that the stack can read, by absolute path.
    pub beside: BTreeMap<PathBuf, Vec<u8>>,
    /// The files that are tracked by Git.
    pub tracked: Vec<PathBuf>,
    /// The sizes in bytes of files that have no content here.
    pub sizes: BTreeMap<PathBuf, u64>,
    /// The stack's name. The default is `shop`.
    pub name: Option<String>,
    /// The content of the settings file.
    pub settings: String,
    pub preset: Preset,
    /// The secrets, configs and networks that exist in the swarm.
    pub existing: Existing,
    /// The inventory. If set, it replaces `existing`.
    pub nodes: Option<String>,
    /// The stack file of the previous deploy.
    pub old: Option<String>,
    /// An inventory of the running swarm, which is compared with `nodes` to find drift.
    pub live: Option<String>,
    /// Another stack, `blog`, that the same script deploys.
    pub blog: Option<String>,
}

/// The virtual directory that contains the files of every case.
pub const FOLDER: &str = "/stack";

impl Case {
    /// Creates a case with a single stack file.
    pub fn of(text: &str) -> Self {
        Self { files: vec![("stack.yml".to_owned(), text.to_owned())], ..Self::default() }
    }

    /// Loads a fixture: a stack file, or a directory whose files are passed to [`Case::put`].
    pub fn fixture(path: &Path) -> Self {
        if path.is_file() {
            return Self::of(&read(path));
        }
        let mut case = Self::default();
        let folder = path.strip_prefix(root()).unwrap().display().to_string();
        for file in files(&folder) {
            let name = file.strip_prefix(path).unwrap().to_str().unwrap();
            case.put(name, fs::read(&file).unwrap());
        }
        case
    }

    /// Adds or replaces a file. These names have a special meaning:
    ///
    /// - `stack.yml`, `override.yml`: the stack files
    /// - `old.yml`: the stack file of the previous deploy
    /// - `HEAD/NAME`: the version of a file in the last commit
    /// - `.gitlab-ci.yml`: the pipeline that deploys the stack
    /// - `blog.yml`: another stack that the same script deploys
    /// - `nodes.yml`: the inventory
    /// - `live.yml`: the running swarm that the inventory is compared with
    /// - `settings.toml`: the settings
    /// - `name.txt`: the stack's name
    /// - `env.json`: the environment variables
    /// - `registry.json`: the images in the registry
    /// - `tracked.txt`: the files that Git tracks
    /// - `sizes.json`: the sizes of files without content
    /// - `swarm.json`: the existing `secrets` and `configs`, and the `networks` with their scopes
    ///
    /// Any other file is placed in the stack's directory.
    pub fn put(&mut self, name: &str, bytes: Vec<u8>) {
        let text = || String::from_utf8(bytes.clone()).unwrap();
        match name {
            "stack.yml" | "override.yml" => {
                self.files.retain(|it| it.0 != name);
                self.files.push((name.to_owned(), text()));
                self.files.sort_by_key(|it| it.0 != "stack.yml");
            }
            "old.yml" => self.old = Some(text()),
            "nodes.yml" => self.nodes = Some(text()),
            "live.yml" => self.live = Some(text()),
            "blog.yml" => self.blog = Some(text()),
            "settings.toml" => self.settings = text(),
            "name.txt" => self.name = Some(text().trim_end_matches('\n').to_owned()),
            "env.json" => {
                let variables: BTreeMap<_, _> = serde_json::from_str(&text()).unwrap();
                self.environment = variables.into();
            }
            "registry.json" => {
                let images = serde_json::from_str(&text()).unwrap();
                self.environment = self.environment.clone().with_images(images);
            }
            "tracked.txt" => {
                self.tracked = text().lines().map(|it| Path::new(FOLDER).join(it)).collect();
            }
            "swarm.json" => self.existing = existing(&text()),
            "sizes.json" => {
                let sizes: BTreeMap<PathBuf, u64> = serde_json::from_str(&text()).unwrap();
                let there = |(name, size)| (Path::new(FOLDER).join::<PathBuf>(name), size);
                self.sizes = sizes.into_iter().map(there).collect();
            }
            _ => {
                self.beside.insert(Path::new(FOLDER).join(name), bytes);
            }
        }
    }

    /// Returns the content of a file in `beside`.
    pub fn text(&self, name: &str) -> String {
        String::from_utf8(self.beside[&Path::new(FOLDER).join(name)].clone()).unwrap()
    }

    pub fn check(&self) -> Findings {
        self.command().map_or_else(|| self.check_files(), |it| self.check_with(it))
    }

    /// Like `check`, without regard to committed versions.
    pub fn check_files(&self) -> Findings {
        self.with(|mut sources, _, analyze| {
            let analysis = analyze(&mut sources);
            Findings { sources, analysis }
        })
    }

    /// Applies the fixes up to the given level. [`Safety::Unsafe`] applies all of them.
    pub fn fix(&self, max_safety: Safety) -> Fixed {
        self.with(|mut sources, files, analyze| {
            let mut files = files.to_vec();
            // The fixes of an env file that the script loads are in that file.
            if self.beside.contains_key(&Path::new(FOLDER).join("deploy.sh")) {
                let mut read = sources.clone();
                analyze(&mut read);
                let loaded = read.all().filter(|it| it.1.name.ends_with("production.env"));
                files.extend(loaded.take(1).map(|it| sources.add(&it.1.name, it.1.text.as_str())));
            }
            swarm_plan::testing::fix(&sources, &files, max_safety, analyze)
        })
    }

    /// Returns a copy of this case with the fixed stack files.
    pub fn fixed(&self, fixed: &Fixed) -> Self {
        let mut case = self.clone();
        for (file, (_, source)) in case.files.iter_mut().zip(fixed.sources.all()) {
            file.1.clone_from(&source.text);
        }
        if let Some((_, source)) =
            fixed.sources.all().find(|it| it.1.name.ends_with("production.env"))
        {
            case.beside
                .insert(Path::new(FOLDER).join("production.env"), source.text.clone().into());
        }
        case
    }

    /// Calls `work` with the sources, the ids of the stack files, and a function that analyzes the
    /// stack.
    fn with<T>(
        &self,
        work: impl FnOnce(Sources, &[SourceId], &mut dyn FnMut(&mut Sources) -> Analysis) -> T,
    ) -> T {
        let mut sources = Sources::default();
        let files: Vec<SourceId> =
            self.files.iter().map(|(name, text)| sources.add(name, text.as_str())).collect();
        let names: Vec<_> = self.files.iter().map(|it| &it.0).collect();
        let levels = self.levels(&names);
        let (mut existing, mut inventory) = (self.existing.clone(), Vec::new());
        let mut nodes = None;
        if let Some(text) = &self.nodes {
            let source = sources.add("nodes.yml", text.as_str());
            let (cluster, problems) = cluster::inventory::read(source, text);
            (existing, inventory) = (cluster.existing(), problems);
            if let Some(live) = &self.live {
                let live = cluster::inventory::read(SourceId::default(), live).0;
                inventory.extend(cluster::drift::drift(&cluster, source, &live));
            }
            nodes = Some(cluster);
        }
        if let Some(text) = &self.old {
            nodes.get_or_insert_default().running = Some(Box::new(self.running(text)));
        }
        let request = Request {
            files: &files,
            working_dir: Path::new(FOLDER),
            environment: &self.deployed_environment(),
            disk: self,
            levels: &levels,
            stack_name: self.name.as_deref().unwrap_or("shop"),
            existing: &existing,
            cluster: nodes.as_ref(),
            inventory: &inventory,
        };
        let neighbors = Arc::new(Neighbors(self.blog.iter().map(|it| self.neighbor(it)).collect()));
        work(sources, &files, &mut |sources| {
            swarm_plan::testing::analyze_among(sources, &request, &neighbors)
        })
    }

    /// Returns the environment as the script `deploy.sh` changes it, if there is one.
    fn deployed_environment(&self) -> Environment {
        if !self.beside.contains_key(&Path::new(FOLDER).join("deploy.sh")) {
            return self.environment.clone();
        }
        let mut disk = self.clone();
        disk.beside.insert(Path::new(FOLDER).join("stack.yml"), self.files[0].1.clone().into());
        let files = ["deploy.sh", "production.env", "stack.yml"].into_iter();
        let files = files.filter(|it| disk.beside.contains_key(&Path::new(FOLDER).join(it)));
        let tree = Tree::new(FOLDER.into(), files.map(String::from).collect::<Vec<_>>(), &disk);
        let project = Project::open(&tree, None).unwrap();
        project.tool_environment(&project.stacks[0], &tree, self.environment.clone())
    }

    fn neighbor(&self, text: &str) -> Neighbor {
        let mut sources = Sources::default();
        let files = [sources.add("blog.yml", text)];
        let input = stack::Input {
            files: &files,
            working_dir: Path::new(FOLDER),
            environment: &self.environment,
            interpolate: true,
            disk: self,
        };
        let stack = stack::load(&mut sources, &input);
        Neighbor {
            stack: Arc::new(of_stack(&stack, "blog", "blog.yml")),
            tie: SameSwarmEvidence::Deployed,
        }
    }

    /// Returns the state of the swarm after deploying the stack file `text`.
    fn running(&self, text: &str) -> DeployedState {
        let mut sources = Sources::default();
        let files = [sources.add("old.yml", text)];
        let old = PreviousFiles(self);
        let input = stack::Input {
            files: &files,
            working_dir: Path::new(FOLDER),
            environment: &self.environment,
            interpolate: true,
            disk: &old,
        };
        let stack = stack::load(&mut sources, &input);
        let (specs, _) = convert::convert(&convert::Input {
            stack: &stack,
            namespace: self.name.as_deref().unwrap_or("shop"),
            existing: &Existing::default(),
            disk: &old,
            read_data: true,
        });
        DeployedState::of_specs("old.yml", &specs, &|_| true)
    }

    fn levels(&self, names: &[&String]) -> Levels {
        let mut sources = Sources::default();
        let id = sources.add("swarm-plan.toml", self.settings.as_str());
        let (settings, mistakes) = parse_settings(id, &self.settings);
        assert!(mistakes.is_empty(), "{mistakes:?}");
        let mut levels = settings.levels(names);
        levels.preset = levels.preset.max(self.preset);
        levels
    }

    /// Enables every rule.
    pub fn all_rules(self) -> Self {
        Self { preset: Preset::All, ..self }
    }
}

/// The files at the time of the previous deploy. A file under `old/` replaces the current one.
struct PreviousFiles<'a>(&'a Case);

impl Files for PreviousFiles<'_> {
    fn read(&self, path: &Path) -> io::Result<Vec<u8>> {
        let below = path.strip_prefix(FOLDER).unwrap_or(path);
        self.0.read(&Path::new(FOLDER).join("old").join(below)).or_else(|_| self.0.read(path))
    }

    fn size(&self, path: &Path) -> io::Result<u64> {
        self.read(path).map(|it| it.len() as u64)
    }
}

impl Files for Case {
    fn read(&self, path: &Path) -> io::Result<Vec<u8>> {
        self.beside.get(path).cloned().ok_or_else(|| io::ErrorKind::NotFound.into())
    }

    fn size(&self, path: &Path) -> io::Result<u64> {
        match self.sizes.get(path) {
            Some(size) => Ok(*size),
            None => self.read(path).map(|it| it.len() as u64),
        }
    }

    fn is_tracked(&self, path: &Path) -> bool {
        self.tracked.iter().any(|it| it == path)
    }
}

/// The result of checking a case, and the sources that it refers to.
pub struct Findings {
    pub sources: Sources,
    pub analysis: Analysis,
}

impl Findings {
    /// Returns the file name, 1-based line and rule id of each finding, sorted.
    pub fn places(&self) -> Vec<(String, usize, String)> {
        let place = |finding: &Finding| {
            let source = self.sources.get(finding.span.source);
            let line = source.line_of(finding.span.start()) + 1;
            (file_name(&source.name), line, finding.rule.to_owned())
        };
        let mut places: Vec<_> = self.analysis.diagnostics.iter().map(place).collect();
        places.sort();
        places
    }

    /// Returns the findings that the files expect, in the form of `places`. `#~ rule other` marks
    /// its own line, and `#~^ rule` the line above. `#~ rule@deploy.sh:1` marks a line of a file of
    /// which the sources have only an excerpt.
    pub fn marked(&self) -> Vec<(String, usize, String)> {
        let mut marked = Vec::new();
        for (_, source) in self.sources.all() {
            for (at, line) in source.text.lines().enumerate() {
                let Some((_, mark)) = line.split_once("#~") else { continue };
                let (line, ids) = match mark.strip_prefix('^') {
                    Some(ids) => (at, ids),
                    None => (at + 1, mark),
                };
                for id in ids.split_whitespace() {
                    let (id, place) = id.split_once('@').unwrap_or((id, ""));
                    marked.push(match place.split_once(':') {
                        Some((file, line)) => {
                            (file.to_owned(), line.parse().unwrap(), id.to_owned())
                        }
                        None => (file_name(&source.name), line, id.to_owned()),
                    });
                }
            }
        }
        marked.sort();
        marked
    }

    /// Returns the rule id of each finding.
    pub fn rules(&self) -> Vec<&'static str> {
        self.analysis.diagnostics.iter().map(|it| it.rule).collect()
    }

    pub fn report(&self, format: CheckFormat) -> String {
        let silenced = &self.analysis.silenced;
        let mut stack = StackDiagnostics::new(&self.sources, &self.analysis.diagnostics);
        stack.silenced = silenced;
        write(stack, format)
    }
}

/// Renders a report without colors.
pub fn report(sources: &Sources, diagnostics: &[Finding], format: CheckFormat) -> String {
    write(StackDiagnostics::new(sources, diagnostics), format)
}

fn write(stack: StackDiagnostics, format: CheckFormat) -> String {
    let mut out = termcolor::NoColor::new(Vec::new());
    let stacks = &[stack];
    format.write(CheckView::of(stacks), &mut out).unwrap();
    String::from_utf8(out.into_inner()).unwrap()
}

/// Returns the values that a command accepts for `--format`, parsed from its usage error.
pub fn formats_of(command: &str) -> Vec<String> {
    let mut program = Command::new(env!("CARGO_BIN_EXE_swarm-plan"));
    let message = program.args([command, "--format", "nonsense"]).output().unwrap().stderr;
    let message = String::from_utf8(message).unwrap();
    let (_, rest) = message.split_once("[possible values: ").unwrap();
    let (names, _) = rest.split_once(']').unwrap();
    let names: Vec<_> = names.split(',').map(|it| it.trim().to_owned()).collect();
    assert!(names.len() > 2, "{message}");
    names
}

fn existing(text: &str) -> Existing {
    let json: Value = serde_json::from_str(text).unwrap();
    Existing {
        secrets: serde_json::from_value(json["secrets"].clone()).unwrap(),
        configs: serde_json::from_value(json["configs"].clone()).unwrap(),
        networks: serde_json::from_value(json["networks"].clone()).unwrap(),
        ..Existing::default()
    }
}

fn file_name(path: &str) -> String {
    path.rsplit('/').next().unwrap_or(path).to_owned()
}

/// Replaces each hash of a snapshot with the same one, because their salt is random.
pub fn with_fixed_hashes(snapshot: &str) -> String {
    let hashes: Vec<_> = StoredHash::all_in(snapshot)
        .filter(|(_, it)| it.is_salted())
        .map(|(range, _)| range)
        .collect();
    pieces::replaced(snapshot, &hashes, |_| Salt::new(0).hash(""))
}

/// Asserts that a file of the repository has this content. `UPDATE=1` rewrites the file instead.
#[track_caller]
pub fn expect_file(path: &str, actual: &str) {
    let file = root().join(path);
    if env::var_os("UPDATE").is_some() {
        fs::create_dir_all(file.parent().unwrap()).unwrap();
        fs::write(&file, actual).unwrap();
    }
    let expected = fs::read_to_string(&file).unwrap_or_default();
    assert!(actual == expected, "{path} differs; run `UPDATE=1 cargo test` and review\n{actual}");
}
