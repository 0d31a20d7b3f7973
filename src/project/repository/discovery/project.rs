//! Combines discovered stacks with the settings into the view of a repository that all commands and
//! the editor share.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::sync::Arc;

use rustc_hash::{FxHashMap, FxHashSet};
use swarm_plan_core::source::Files;
use swarm_plan_core::stack::environment::Environment;
use swarm_plan_core::stack::nodes::NodeSigns;
use swarm_plan_core::stack::unknown::Elsewhere;
use swarm_plan_lint::analysis::gaps::{FileGap, GapWeight};
use swarm_plan_lint::deploy_tools::shell_file::misread::MisreadFile;

use crate::repository::discovery::assembling::default_name::name_siblings;
use crate::repository::discovery::assembling::deployed_names::DeployedNames;
use crate::repository::discovery::assembling::earlier_revision::name_of;
use crate::repository::discovery::assembling::{debug_log, reused_files};
use crate::repository::discovery::base::deploy_facts::{DeployEvidence, DeployFacts, DeployId};
use crate::repository::discovery::base::path::relative_to;
use crate::repository::discovery::base::route::DeployRoute;
use crate::repository::discovery::base::stack_definition::{
    ExcludedStackFile, Origin, Reason, StackDefinition,
};
use crate::repository::discovery::base::tree::Tree;
use crate::repository::discovery::choosing::entry_matching;
use crate::repository::discovery::choosing::role::NodesByEnvironment;
use crate::repository::discovery::choosing::stack_declarations::StackDeclarations;
use crate::repository::discovery::completing::forgotten_variables;
use crate::repository::discovery::completing::overview::RepositoryOverview;
use crate::repository::discovery::completing::stack_inputs::has_sample;
use crate::repository::discovery::completing::unknown_inputs::submodules;
use crate::repository::discovery::discover;
use crate::repository::discovery::label;
use crate::repository::discovery::reading::file_matching::DiscoveryFiles;
use crate::repository::discovery::reading::settings::{
    Failure, ProjectSettings, SettingsCache, SettingsFile, is_repository,
};
use crate::repository::discovery::resolving::discovered_stack::DiscoveredStack;
use crate::repository::discovery::resolving::missing_files::AbsentFile;
use crate::repository::disk::{base, normalize_path};
use crate::repository::phase::Phase;

/// The stacks of a repository, both discovered and listed in the settings.
#[derive(Debug, Default)]
pub struct Project {
    /// The absolute directory that the paths of the stacks are relative to.
    pub root: PathBuf,
    /// The stacks, starting with those that the settings list.
    pub stacks: Vec<StackDefinition>,
    /// The files that resemble stack files but belong to no stack.
    pub left_out: Vec<ExcludedStackFile>,
    /// The paths of those that a deploy might use.
    pub(super) possibly_deployed: BTreeMap<String, GapWeight>,
    /// The paths of those that have Swarm's keys.
    pub(super) with_swarm_keys: BTreeSet<String>,
    /// The paths of those that run the services of a stack locally.
    pub(super) local_twins: BTreeSet<String>,
    pub declarations: StackDeclarations,
    /// The facts about each of `stacks`, in the same order.
    facts: Vec<DeployFacts>,
    nodes: NodesByEnvironment,
    /// The scripts and deploy commands that are not followed.
    pub given_up: Vec<FileGap>,
    /// The other deploy commands that give no stack. Reports list them, but draw no conclusion from them.
    pub unread_deploys: Vec<FileGap>,
    /// The files that deploy commands name in vain.
    pub absent: Vec<AbsentFile>,
    pub overview: Arc<RepositoryOverview>,
    pub names: Arc<DeployedNames>,
    settings: SettingsCache,
    /// The directories that were searched, relative to the root. Empty if all were searched.
    asked: BTreeSet<String>,
    /// The indexes of the stacks that include each file.
    by_file: FxHashMap<String, Vec<usize>>,
}

/// Returns the root of the repository that contains `folder`, or `folder` itself if there is none.
/// Both paths are absolute.
pub fn root_of(folder: &Path, files: &dyn Files) -> PathBuf {
    let top = folder.ancestors().find(|it| is_repository(it, files));
    top.unwrap_or(folder).to_owned()
}

impl Project {
    /// Creates a project without stacks, for commands that need only the settings.
    pub fn of_settings(settings: Option<PathBuf>) -> Self {
        Self { settings: SettingsCache::new(settings), ..Self::default() }
    }

    /// Discovers the stacks of a tree. `settings` is the absolute path of a settings file to use
    /// instead of the nearest one.
    pub fn open(tree: &Tree, settings: Option<PathBuf>) -> Result<Self, Failure> {
        Self::open_with(tree, SettingsCache::new(settings))
    }

    /// Like [`Self::open`], but reuses settings that have already been read.
    pub fn open_with(tree: &Tree, settings: SettingsCache) -> Result<Self, Failure> {
        Self::open_before(tree, settings, None)
    }

    /// Reads the settings of `tree`, discovers its stacks, and combines the two into a project.
    ///
    /// If `tree` is the base of a comparison, `later` is the project of the new side. Its settings also correct the
    /// base, so that adding a `[[stacks]]` entry for an existing stack does not look like a change of the deploy.
    pub(crate) fn open_before(
        tree: &Tree,
        mut settings: SettingsCache,
        later: Option<&Self>,
    ) -> Result<Self, Failure> {
        let declarations =
            StackDeclarations::read(tree, &mut settings, later.map(|it| &it.declarations))?;
        Ok(Self::discover(tree, settings, declarations))
    }

    /// Like [`Self::open_with`], for a commit. What the settings of the `work_tree` say about the deploys applies to it
    /// too, and to the commits that it is compared with.
    pub fn open_commit(
        tree: &Tree,
        mut settings: SettingsCache,
        work_tree: &StackDeclarations,
    ) -> Result<Self, Failure> {
        let declarations = StackDeclarations::read(tree, &mut settings, None)?;
        Ok(Self::discover(tree, settings, declarations.completed_by(work_tree)))
    }

    /// Discovers the stacks of `tree`, and combines them with the `[[stacks]]` entries of the settings, which are in
    /// `declarations`.
    fn discover(tree: &Tree, settings: SettingsCache, declarations: StackDeclarations) -> Self {
        let _phase = Phase::start("discovery");

        // With `discover = false`, the entries are a complete list and replace discovery. Other entries only describe
        // stacks that it finds.
        let (declared, entries): (Vec<_>, Vec<_>) = declarations
            .entries(tree)
            .into_iter()
            .partition(|it| entry_matching::is_in_complete_list(&declarations, it));

        let discovery = discover(tree, &declarations, declared, &entries);
        let (declared, found): (Vec<_>, Vec<_>) =
            discovery.stacks.into_iter().partition(|it| it.facts.entry.is_some());
        let mut project = Self {
            root: tree.root.clone(),
            left_out: discovery.left_out,
            possibly_deployed: discovery.possibly_deployed,
            with_swarm_keys: discovery.with_swarm_keys,
            local_twins: discovery.local_twins,
            declarations,
            nodes: discovery.nodes,
            given_up: discovery.given_up,
            unread_deploys: discovery.unread_deploys,
            absent: discovery.absent,
            overview: Arc::new(discovery.overview),
            settings,
            asked: tree.asked.clone(),
            ..Self::default()
        };

        // Merge each entry with the deploy that it describes, and then add the deploys that no entry covers.
        let (mut listed_stacks, unmatched_indexes) =
            entry_matching::describe(tree, &entries, &found);
        listed_stacks.extend(declared);
        project.add_discovered(found, &listed_stacks, &unmatched_indexes);
        project.prepend_listed(listed_stacks);
        project.add_included(tree);

        name_siblings(&mut project.stacks);
        reused_files::record(&discovery.named_files, &project.stacks, &mut project.facts);
        forgotten_variables::record_environments(tree, &project.stacks, &mut project.facts);
        label::identify(&project.root, &project.stacks, &mut project.facts);
        project.index_by_file();
        // `add_discovered` skips the base of an overlay that the settings list, but another stack may use that file.
        project
            .left_out
            .retain(|it| it.reason != Reason::NoSign || !project.by_file.contains_key(&it.path));
        // The list of all stack names shows whether a running stack was renamed, so it must cover every directory.
        if project.is_whole() {
            project.names = Arc::new(DeployedNames::of(&project.stacks, &project.facts));
        }

        debug_log::decisions(tree, &project, &project.facts);
        project
    }

    /// Adds the `found` stacks to the project, except those that the settings already list or exclude. The files of an
    /// excluded stack are recorded as skipped.
    ///
    /// `listed_stacks` are the stacks of the `[[stacks]]` entries. `unlisted` has the indexes of the `found` stacks
    /// that have the files of an entry but are another deploy, as for another environment.
    fn add_discovered(
        &mut self,
        found: Vec<DiscoveredStack>,
        listed_stacks: &[DiscoveredStack],
        unlisted: &BTreeSet<usize>,
    ) {
        let listed_files: BTreeSet<&String> =
            listed_stacks.iter().flat_map(|it| &it.stack.files).collect();
        self.left_out.retain(|it| !listed_files.contains(&it.path));
        for file in &mut self.left_out {
            if self.declarations.exclude(&file.path) {
                file.reason = Reason::Excluded;
            }
        }

        for (index, DiscoveredStack { stack, facts, .. }) in found.into_iter().enumerate() {
            // If a script deploys the files of an entry under a name that no entry has, that is another stack, and is
            // kept.
            let has_unlisted_name = facts.evidence == DeployEvidence::Deployed
                && stack.name.is_some()
                && listed_stacks.iter().all(|it| it.stack.name != stack.name);
            let is_listed = !has_unlisted_name
                && !unlisted.contains(&index)
                && stack.files.iter().all(|file| listed_files.contains(file));
            if is_listed {
                continue;
            }

            // An entry for `stack.prod.yml` overrules the guess that it is merged with `stack.yml`.
            if facts.evidence == DeployEvidence::Resembles
                && let [base, overlay] = &stack.files[..]
                && listed_files.contains(overlay)
            {
                let reason =
                    if self.declarations.exclude(base) { Reason::Excluded } else { Reason::NoSign };
                self.left_out.push(ExcludedStackFile { path: base.clone(), reason });
                continue;
            }

            if stack.files.iter().any(|file| self.declarations.exclude(file)) {
                let as_excluded = |path: &String| ExcludedStackFile {
                    path: path.clone(),
                    reason: Reason::Excluded,
                };
                self.left_out.extend(stack.files.iter().map(as_excluded));
            } else {
                self.stacks.push(stack);
                self.facts.push(facts);
            }
        }
    }

    /// Puts the stacks that the settings list before all others.
    fn prepend_listed(&mut self, named: Vec<DiscoveredStack>) {
        self.facts.splice(0..0, named.iter().map(|it| it.facts.clone()));
        self.stacks.splice(0..0, named.into_iter().map(|it| it.stack));
    }

    /// Adds a stack for each file that the settings include, and that no stack has yet.
    fn add_included(&mut self, tree: &Tree) {
        let known: FxHashSet<&String> = self.stacks.iter().flat_map(|it| &it.files).collect();
        let wanted =
            tree.files.iter().filter(|it| self.declarations.include(it) && !known.contains(it));
        let wanted: Vec<String> = wanted.cloned().collect();

        self.left_out.retain(|it| !wanted.contains(&it.path));
        let alone = |it: String| StackDefinition { files: vec![it], ..StackDefinition::default() };
        self.stacks.extend(wanted.into_iter().map(alone));
        self.facts.resize_with(self.stacks.len(), DeployFacts::default);
    }

    fn index_by_file(&mut self) {
        let own_files: FxHashSet<_> = self.stacks.iter().flat_map(|it| &it.files).collect();
        for (at, (stack, facts)) in self.stacks.iter().zip(&self.facts).enumerate() {
            // The name of a part that is also deployed by itself selects only that stack.
            let parts = facts.parts.iter().filter(|it| !own_files.contains(it));
            for file in stack.files.iter().chain(parts).collect::<BTreeSet<_>>() {
                self.by_file.entry(file.clone()).or_default().push(at);
            }
        }
    }

    /// Returns the index of one of [`Self::stacks`]. For a copy, it is that of the first equal stack.
    pub fn index_of(&self, stack: &StackDefinition) -> Option<usize> {
        let indexes = stack.files.first().and_then(|it| self.by_file.get(it));
        let mut indexes = indexes.into_iter().flatten().copied();
        // Stacks that differ only in their targets or variables are equal, so the address comes first.
        let is_same =
            |index: &usize| self.stacks.get(*index).is_some_and(|known| std::ptr::eq(known, stack));
        let index = indexes.clone().find(is_same);
        index.or_else(|| indexes.find(|it| self.stacks.get(*it) == Some(stack)))
    }

    /// Returns the facts about one of [`Self::stacks`]. Any other stack has only an identity.
    pub fn facts(&self, stack: &StackDefinition) -> DeployFacts {
        let known = self.index_of(stack).and_then(|it| self.facts.get(it));
        known.cloned().unwrap_or_else(|| DeployFacts {
            id: DeployId { files: stack.files.clone(), number: 0 },
            ..DeployFacts::default()
        })
    }

    /// Returns the absolute paths in the `given-files` of all entries.
    pub(super) fn given_files(&self) -> Vec<PathBuf> {
        let entries = self.facts.iter().filter_map(|it| it.entry.as_ref());
        let paths = entries.flat_map(|entry| {
            entry.deploy.given_files.iter().map(|it| normalize_path(&entry.folder.join(it)))
        });
        paths.collect()
    }

    /// Whether only its merge tags suggest that Compose renders a stack.
    pub fn is_compose_guessed(&self, stack: &StackDefinition) -> bool {
        stack.from == Origin::Look && self.facts(stack).method.is_rendered_by_compose()
    }

    /// Returns what the repository shows about the nodes of a stack with these facts.
    pub fn node_signs(&self, stack: &StackDefinition, facts: &DeployFacts) -> NodeSigns {
        self.nodes.signs(stack, facts)
    }

    /// Whether `other` has the same stacks, deployed in the same way.
    pub(crate) fn has_deploys_of(&self, other: &Self) -> bool {
        (&self.stacks, &self.facts, &self.nodes) == (&other.stacks, &other.facts, &other.nodes)
    }

    /// Whether the name of the stack at this index only comes from a path.
    pub fn has_guessed_name(&self, index: usize) -> bool {
        self.stacks[index].name.is_none() || self.facts[index].unknown.name
    }

    /// Returns the identity of the stack at this index.
    pub fn id(&self, index: usize) -> &DeployId {
        &self.facts[index].id
    }

    /// Returns the ways in which the stack at this index is deployed.
    pub fn routes(&self, index: usize) -> &[DeployRoute] {
        &self.facts[index].routes
    }

    /// Returns the label of the stack at this index.
    pub fn label(&self, index: usize) -> String {
        let name = name_of(&self.root, &self.stacks[index]).unwrap_or_default();
        label::label(&name, self.facts[index].qualifier.as_ref().map(|it| &*it.text))
    }

    /// Returns the name of the stack at this index with its keywords, in the form of a label.
    pub fn name_with_keywords(&self, index: usize) -> String {
        let name = name_of(&self.root, &self.stacks[index]).unwrap_or_default();
        label::label(&name, self.facts[index].keywords.as_deref())
    }

    /// Returns the `environment` in which `stack` is loaded, adjusted for the way in which its script or tool deploys
    /// it.
    pub fn tool_environment(
        &self,
        stack: &StackDefinition,
        tree: &Tree,
        environment: Environment,
    ) -> Environment {
        let name = stack.name.as_deref().unwrap_or_default();
        let method = self.facts(stack).method;
        let read = |it: &str| Some((tree.path(it).display().to_string(), tree.bytes(it)?));
        // Files that the deploy concatenates, as with `cat a.yml b.yml`, must be parsed as one text.
        let joined_texts =
            method.joined_files.among(|part| stack.files.iter().position(|it| it == part));
        let environment = environment.with_joined_texts(joined_texts);
        method.environment(
            // These are the env files with a line that their reader gets wrong, as a shell does with `TITLE=My shop`.
            MisreadFile::among(&method.loaded_env_files, &environment, read),
            environment,
            &self.root,
            name,
        )
    }

    /// Returns whether all directories were searched for stacks.
    pub fn is_whole(&self) -> bool {
        self.asked.is_empty()
    }

    /// Returns whether the directory at the absolute path `folder` was searched for stacks.
    pub fn covers(&self, folder: &Path) -> bool {
        self.is_whole() || self.asked.contains(&self.relative(folder))
    }

    /// Returns the settings that apply to the directory at the absolute path `folder`.
    pub fn settings(
        &mut self,
        folder: &Path,
        files: &dyn Files,
    ) -> Result<Option<Arc<SettingsFile>>, Failure> {
        self.settings.of(folder, files)
    }

    /// Like [`Self::settings`], with all keys.
    pub fn configuration(
        &mut self,
        folder: &Path,
        files: &dyn Files,
    ) -> Result<Option<Arc<ProjectSettings>>, Failure> {
        self.settings.configuration(folder, files)
    }

    /// Converts a path relative to the root to an absolute path.
    pub fn path(&self, path: &str) -> PathBuf {
        self.root.join(path)
    }

    /// Returns `path` relative to the root. A path outside the root stays absolute.
    pub fn relative(&self, path: &Path) -> String {
        relative_to(&self.root, path)
    }

    /// Returns the absolute directory of a stack's first file.
    pub fn folder(&self, stack: &StackDefinition) -> PathBuf {
        let first = stack.files.first().map(|it| self.path(it));
        first.and_then(|it| it.parent().map(Path::to_owned)).unwrap_or_else(|| self.root.clone())
    }

    /// Returns the stacks that include the file at the absolute `path`.
    pub fn stacks_with(&self, path: &Path) -> impl Iterator<Item = &StackDefinition> {
        let places = self.by_file.get(&self.relative(path));
        places.into_iter().flatten().filter_map(|at| self.stacks.get(*at))
    }

    /// Treats a file as its own stack. An override file is combined with its base.
    pub fn alone(&self, path: &Path) -> StackDefinition {
        let base = base::base_of(path).into_iter();
        let names = base.chain([path.to_owned()]).map(|it| self.relative(&it)).collect();
        StackDefinition { files: names, ..StackDefinition::default() }
    }
}

impl Project {
    /// Whether a file that is absent from this clone may exist where the stack is deployed. `path` is absolute.
    pub fn may_get_at_deploy(&self, path: &Path, files: &(dyn Files + Sync)) -> bool {
        let tree = Tree::new(self.root.clone(), self.overview.files.clone(), files);
        let world = DiscoveryFiles::new(&tree, BTreeMap::new(), BTreeMap::new());
        let elsewhere = Elsewhere {
            repository: Some(self.root.clone()),
            created: submodules(&world),
            given: self.given_files(),
            ..Elsewhere::default()
        };

        let file = self.relative(path);
        // Git ignores the file, or it is outside the repository, in an unfetched submodule, or in `given-files`.
        elsewhere.may_have(path, files)
            // The user is meant to create it from a sample, such as `app.env.example`.
            || has_sample(&world, &file)
            // A script or a tool that names the file may supply it.
            || tree.is_named_by_deploy_code(&file)
    }
}
