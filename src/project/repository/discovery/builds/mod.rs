//! Collects the builds and pushes of images in scripts and workflows, and the secrets and configs that they create.

pub(super) mod recreated_objects;
mod scripted_networks;
mod scripted_volumes;
mod undistributed;

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::sync::Arc;

use swarm_plan_core::image::build::{Builds, ImageBuild, Recipe, ScriptedMtu, may_equal};
use swarm_plan_core::image::image_repository_name;
use swarm_plan_core::plan::subnet_size;
use swarm_plan_core::source::normalize_path;
use swarm_plan_lint::deploy_tools::Tool;

use crate::repository::discovery::base::deploy_facts::DeployFacts;
use crate::repository::discovery::base::route::DeployRoute;
use crate::repository::discovery::base::{path, placeholder};
use crate::repository::discovery::builds::recreated_objects::{ObjectAction, ObjectCommand};
use crate::repository::discovery::builds::undistributed::UndistributedImages;
use crate::repository::discovery::reading::file_matching::DiscoveryFiles;

/// The most builds, pushes and updates that are kept of each.
const MOST: usize = 2_000;

/// What all scripts do with images. Names have `*` for each unknown part.
#[derive(Debug, Default)]
pub(crate) struct BuildFacts {
    all: Arc<Vec<ImageBuild>>,
    /// The runs that build an image under a fixed tag without pushing it, each with that image.
    local: Vec<(String, String)>,
    pub(super) undistributed: UndistributedImages,
    pushed: Arc<Vec<String>>,
    created: Arc<Vec<(&'static str, String)>>,
    network_sizes: Arc<Vec<(String, Option<u64>)>>,
    network_mtus: Arc<Vec<ScriptedMtu>>,
    rewritten: Arc<Vec<String>>,
    /// The runs that update or remove a service by command, each with that service.
    updated: Vec<(String, String)>,
    /// The runs that remove a volume or let a container write to it, each with that volume.
    changed_volumes: Vec<(String, String)>,
    /// The commands that take part in replacing a secret or a config, or in preparing a network, in order.
    object_commands: Vec<ObjectCommand>,
    /// The unknown programs that take the place of `docker`, by the run and the position of their deploy.
    wrappers: BTreeMap<(String, usize), String>,
    /// The images of the last steps that computed tags, for each turn of the matrix.
    tagged: Vec<Vec<Vec<String>>>,
    /// Whether a build has followed those steps.
    has_used_tags: bool,
}

/// The arguments of a build, with placeholders for what is unknown.
#[derive(Debug)]
pub(super) struct BuildCommand {
    pub(super) images: Vec<String>,
    pub(super) context: String,
    /// The path of the Dockerfile from the working directory.
    pub(super) file: Option<String>,
    pub(super) target: Option<String>,
    /// Each is `NAME=value` or `NAME`.
    pub(super) arguments: Vec<String>,
    pub(super) pushes: bool,
}

impl BuildCommand {
    /// Returns the absolute path of the context, from the first of `folders` in which the Dockerfile is found.
    fn context_path(&self, world: &DiscoveryFiles, folders: &[String]) -> Option<PathBuf> {
        let context = placeholder::settled(&self.context)?;
        let file = self.file.clone().unwrap_or_else(|| format!("{context}/Dockerfile"));
        let file = placeholder::settled(&file)?;
        let folder = folders.iter().find(|it| world.has_file(&path::join(it, &file)))?;
        Some(normalize_path(&world.tree.path(&path::join(folder, &context))))
    }

    /// Returns the Dockerfile, the stage and the build arguments of this build command.
    ///
    /// `folders` are the directories in which the command might run. Returns `None` unless they lead to exactly one
    /// Dockerfile of the repository, or if the stage is unknown.
    fn recipe(&self, world: &DiscoveryFiles, folders: &[String]) -> Option<Recipe> {
        let written = self.file.clone().unwrap_or_else(|| format!("{}/Dockerfile", self.context));
        // `settled` replaces each variable with its default, and gives `None` if a part remains unknown.
        let written = placeholder::settled(&written)?;
        let mut paths =
            folders.iter().map(|it| path::join(it, &written)).filter(|it| world.has_file(it));
        let first = paths.next()?;
        if paths.any(|it| it != first) {
            return None;
        }

        let target = match &self.target {
            Some(target) => Some(placeholder::settled(target)?.into_owned()),
            None => None,
        };
        // `--build-arg NAME` without a value takes it from the shell, so it is unknown.
        let arguments = self.arguments.iter().map(|it| match it.split_once('=') {
            Some((name, value)) => (name.to_owned(), placeholder::settled(value).map(Into::into)),
            None => (it.clone(), None),
        });

        Some(Recipe { dockerfile: world.tree.path(&first), target, arguments: arguments.collect() })
    }
}

impl BuildFacts {
    pub(super) fn is_empty(&self) -> bool {
        self.all.is_empty()
    }

    /// Adds the facts of another script.
    pub(super) fn extend(&mut self, other: &Self) {
        other.all.iter().for_each(|it| add(Arc::make_mut(&mut self.all), it.clone()));
        other.local.iter().for_each(|it| add(&mut self.local, it.clone()));
        other.created.iter().for_each(|it| add(Arc::make_mut(&mut self.created), it.clone()));
        for size in other.network_sizes.iter() {
            add(Arc::make_mut(&mut self.network_sizes), size.clone());
        }
        other.network_mtus.iter().for_each(|it| self.set_network_mtu(it.clone()));
        other.rewritten.iter().for_each(|it| add(Arc::make_mut(&mut self.rewritten), it.clone()));
        self.object_commands.extend_from_slice(&other.object_commands);
        self.undistributed.extend(&other.undistributed);
        self.wrappers.extend(other.wrappers.clone());
        other.pushed.iter().for_each(|it| add(Arc::make_mut(&mut self.pushed), it.clone()));
        other.updated.iter().for_each(|it| add(&mut self.updated, it.clone()));
        other.changed_volumes.iter().for_each(|it| add(&mut self.changed_volumes, it.clone()));
    }

    /// Records the images of a build `command` that runs in one of `folders`. `run` identifies the script, CI job or
    /// Make target that has the command, and is `None` for an example in a document.
    pub(super) fn build(
        &mut self,
        command: &BuildCommand,
        world: &DiscoveryFiles,
        folders: &[String],
        run: Option<&str>,
    ) {
        let recipe = command.recipe(world, folders);
        let context = command.context_path(world, folders);
        for image in command.images.iter().map(|it| placeholder::display_with_wildcards(it)) {
            if command.pushes {
                self.push(&image);
            } else if let Some(run) = run
                && !image.contains('*')
            {
                // Unless another command pushes it, this image does not reach a registry. A name with a `*`, which is
                // an unknown part, is left out, because `local` is only for fixed tags.
                add(&mut self.local, (run.to_owned(), image.clone()));
            }
            add(
                Arc::make_mut(&mut self.all),
                ImageBuild { image, recipe: recipe.clone(), context: context.clone() },
            );
        }
    }

    /// Records that a run builds an image whose recipe is in a stack file, and does not push it.
    pub(super) fn build_locally(&mut self, run: &str, image: &str) {
        add(&mut self.local, (run.to_owned(), image.to_owned()));
    }

    pub(super) fn push(&mut self, image: &str) {
        add(
            Arc::make_mut(&mut self.pushed),
            image_repository_name(&placeholder::display_with_wildcards(image)).to_owned(),
        );
    }

    pub(super) fn update(&mut self, run: &str, service: &str) {
        add(&mut self.updated, (run.to_owned(), placeholder::display_with_wildcards(service)));
    }

    /// Records the volumes whose files the Docker command `words` might replace.
    pub(super) fn change_volumes(&mut self, run: &str, words: &[String]) {
        for volume in scripted_volumes::changed_by(words) {
            add(&mut self.changed_volumes, (run.to_owned(), volume));
        }
    }

    pub(super) fn create(&mut self, object: &'static str, name: &str) {
        add(Arc::make_mut(&mut self.created), (object, placeholder::display_with_wildcards(name)));
    }

    /// Records a step of replacing a secret or a config.
    pub(super) fn add_object_command(&mut self, command: ObjectCommand) {
        add(&mut self.object_commands, command);
    }

    /// Whether a command has removed a secret or a config of this name.
    pub(super) fn has_removed(&self, wanted: &str) -> bool {
        let mut actions = self.object_commands.iter().map(|it| &it.action);
        actions.any(|it| matches!(it, ObjectAction::Remove { name, .. } if name == wanted))
    }

    /// Records that an unknown `program` runs the deploy at this `position` of a `run`.
    pub(super) fn wrap_deploy(&mut self, run: String, position: usize, program: String) {
        self.wrappers.insert((run, position), program);
    }

    /// Returns the wrapper that deploys a stack, unless one of its `routes` runs Docker directly.
    fn wrapper(&self, routes: &[DeployRoute]) -> Option<String> {
        let wrappers = routes.iter().map(|it| self.wrappers.get(&(it.run.clone(), it.position)));
        wrappers.reduce(Option::and)?.cloned()
    }

    /// Records the size of a network that is created with these values of `--subnet`.
    pub(super) fn size_network(&mut self, name: &str, subnets: &[String]) {
        let ipv4 = subnets.iter().flat_map(|it| it.split(',')).filter(|it| !it.contains(':'));
        let size = ipv4.map(subnet_size).sum::<Option<u64>>().filter(|it| *it > 0);
        add(Arc::make_mut(&mut self.network_sizes), (name.to_owned(), size));
    }

    pub(super) fn set_network_mtu(&mut self, mtu: ScriptedMtu) {
        add(Arc::make_mut(&mut self.network_mtus), mtu);
    }

    /// Records that a command may write the file at a path, if that is in YAML or TOML.
    pub(super) fn rewrite(&mut self, file: &str) {
        if [".toml", ".yaml", ".yml"].iter().any(|it| file.ends_with(it)) {
            add(
                Arc::make_mut(&mut self.rewritten),
                placeholder::display_with_wildcards(path::name(file)),
            );
        }
    }

    /// Records a step that computes tags. It has a list of images for each turn of its matrix.
    pub(super) fn tag(&mut self, turns: Vec<Vec<String>>) {
        if std::mem::take(&mut self.has_used_tags) {
            self.tagged.clear();
        }
        for image in turns.iter().flatten() {
            add(
                Arc::make_mut(&mut self.all),
                ImageBuild { image: image.clone(), recipe: None, context: None },
            );
        }
        self.tagged.push(turns);
    }

    /// Returns the images whose tags an earlier step has computed, or none if several steps can be meant.
    pub(super) fn tagged(&mut self, turn: usize) -> Vec<String> {
        self.has_used_tags = true;
        match self.tagged.as_slice() {
            [turns] => turns.get(turn).cloned().unwrap_or_default(),
            _ => Vec::new(),
        }
    }

    /// Returns the images that the wanted runs build under a fixed tag, and that no script pushes.
    fn unpushed(&self, is_wanted: impl Fn(&String) -> bool) -> Vec<String> {
        let is_pushed = |image: &String| {
            self.pushed.iter().any(|it| may_equal(it, image_repository_name(image)))
        };
        let builds = self.local.iter().filter(|(run, image)| is_wanted(run) && !is_pushed(image));
        builds.map(|(_, image)| image.clone()).collect()
    }

    /// Returns what the repository's scripts do that matters to one stack, such as the images that they build and the
    /// networks that they create.
    pub(super) fn of_stack(&self, stack: &DeployFacts) -> Builds {
        // A *run* is one execution of a script, CI job or Make target. `routes` has those that deploy this stack.
        let is_of_deploy = |run: &String| stack.routes.iter().any(|it| it.run == *run);
        let of_deploy = |all: &[(String, String)]| -> Vec<String> {
            all.iter().filter(|(run, _)| is_of_deploy(run)).map(|(_, name)| name.clone()).collect()
        };

        let recreated =
            stack.routes.iter().flat_map(|it| recreated_objects::before(it, &self.object_commands));

        Builds {
            all: Arc::clone(&self.all),
            pushed: Arc::clone(&self.pushed),
            unpushed: self.unpushed(is_of_deploy),
            unpushed_elsewhere: self.unpushed(|run| !is_of_deploy(run)),
            undistributed: self.undistributed.of(&stack.routes),
            updated_services: of_deploy(&self.updated),
            created: Arc::clone(&self.created),
            recreated: recreated.collect(),
            networks: scripted_networks::before(&stack.routes, &self.object_commands),
            network_volumes: scripted_volumes::on_one_node(&stack.routes, &self.object_commands),
            changed_volumes: of_deploy(&self.changed_volumes),
            has_remote_client: !stack.routes.is_empty()
                && stack.routes.iter().all(|it| it.has_remote_client),
            wrapper: self.wrapper(&stack.routes),
            network_sizes: Arc::clone(&self.network_sizes),
            network_mtus: Arc::clone(&self.network_mtus),
            // A playbook can treat any file as a template.
            rewritten: match stack.method.tool {
                Some(Tool::Ansible) => Arc::new(vec!["*".to_owned()]),
                _ => Arc::clone(&self.rewritten),
            },
        }
    }
}

fn add<T: PartialEq>(list: &mut Vec<T>, item: T) {
    if list.len() < MOST && !list.contains(&item) {
        list.push(item);
    }
}
