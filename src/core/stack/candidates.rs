//! Decides whether another file of the repository completes a stack that lacks a declaration or an image.
//!
//! That another file has the name is no evidence, because most stacks of a swarm declare the same proxy network. The
//! thresholds were fitted to public repositories.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::sync::{Arc, OnceLock};

use crate::source::{self, Files, Named, SourceId};
use crate::stack::Stack;
use crate::stack::model::{Service, Text};
use crate::value::keyword::MountType;
use crate::yaml::{self, Entry, Node};

/// The top-level sections with the objects that services use.
const OBJECT_SECTIONS: [&str; 4] = ["networks", "volumes", "secrets", "configs"];

/// With this many services without an image, the images were not just forgotten.
const MIN_WITHOUT_IMAGE: usize = 2;

/// If this many files rely on the declarations of another one, they are fragments that a tool merges.
const MIN_FRAGMENTS: usize = 3;

/// A top-level section and a key in it. Under `services`, it stands for the image of that service.
type Piece = (&'static str, String);

/// The stack files of a repository. They are parsed only when a stack lacks something.
#[derive(Debug)]
pub struct RepositoryStackFiles {
    root: PathBuf,
    paths: Vec<String>,
    /// The files that commands deploy only by themselves.
    deployed_alone: BTreeSet<String>,
    outlines: OnceLock<Vec<FileOutline>>,
}

impl PartialEq for RepositoryStackFiles {
    fn eq(&self, other: &Self) -> bool {
        self.root == other.root
            && self.paths == other.paths
            && self.deployed_alone == other.deployed_alone
    }
}

impl Eq for RepositoryStackFiles {}

impl RepositoryStackFiles {
    /// Takes the absolute root of a repository, and paths relative to it.
    pub fn new(root: PathBuf, paths: Vec<String>, deployed_alone: BTreeSet<String>) -> Self {
        Self { root, paths, deployed_alone, outlines: OnceLock::new() }
    }

    fn outlines(&self, disk: &dyn Files) -> &[FileOutline] {
        self.outlines.get_or_init(|| {
            self.paths.iter().map(|it| FileOutline::read(&self.root, it, disk)).collect()
        })
    }
}

/// The files that might be merged with those of one stack.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Candidates {
    pub all: Arc<RepositoryStackFiles>,
    /// The files of the stack that no comment deploys alone, so that their names can suggest a base or an override.
    pub mergeable: Vec<String>,
}

impl Candidates {
    /// Returns another file of the repository that probably supplies a declaration or an image that the stack lacks.
    ///
    /// That the file has the missing piece proves nothing, because most stacks of a swarm declare the same proxy
    /// network. Something else must suggest that a deploy merges the two.
    pub(super) fn supplier(&self, stack: &Stack, disk: &dyn Files) -> Option<&str> {
        let lacking = missing_pieces(stack);
        if lacking.is_empty() {
            return None;
        }

        let outlines = self.all.outlines(disk);
        let own_files: Vec<_> =
            outlines.iter().filter(|it| self.mergeable.contains(&it.path)).collect();
        let incomplete: Vec<_> = outlines.iter().filter(|it| !it.undeclared.is_empty()).collect();
        let without_image = lacking.iter().filter(|(section, _)| *section == "services").count();
        let is_merged = |other: &&FileOutline| {
            // A file without services can't be a stack of its own.
            if other.services.is_empty() {
                return true;
            }
            // One image may just be forgotten, but hardly several.
            if without_image >= MIN_WITHOUT_IMAGE {
                return true;
            }
            // The file names suggest it, as with `stack.yml` and `stack.prod.yml`.
            let is_deployed_alone = self.all.deployed_alone.contains(&other.path);
            if own_files.iter().any(|it| it.is_named_as_partner_of(other, is_deployed_alone)) {
                return true;
            }
            // If many files rely on its declarations, assume that a tool merges them. Its own overrides don't count,
            // because they say nothing about the stacks beside it.
            let fragments = incomplete
                .iter()
                .filter(|it| !it.undeclared.is_disjoint(&other.declared) && !it.overrides(other));
            fragments.count() >= MIN_FRAGMENTS
        };
        let mut suppliers = outlines.iter().filter(|it| !it.declared.is_disjoint(&lacking));
        suppliers.find(is_merged).map(|it| it.path.as_str())
    }

    /// Whether the stack lacks declarations or images, and other stack files have gained all of them since the
    /// `earlier` state of the `disk`. The change has then probably moved them, for example a network from `stack.yml`
    /// to `networks.yml`.
    pub fn have_gained_missing_pieces(
        &self,
        stack: &Stack,
        earlier: &dyn Files,
        disk: &dyn Files,
    ) -> bool {
        let has_moved = |piece: &Piece| {
            let mut suppliers =
                self.all.outlines(disk).iter().filter(|it| it.declared.contains(piece));
            // A file that had it all along is no sign of a move.
            suppliers.any(|it| {
                !FileOutline::read(&self.all.root, &it.path, earlier).declared.contains(piece)
            })
        };
        let lacking = missing_pieces(stack);
        !lacking.is_empty() && lacking.iter().all(has_moved)
    }

    /// Whether a whole stack in `directory` uses an object that it doesn't declare in the top-level `section`.
    pub fn have_undeclared(&self, section: &str, directory: &Path, disk: &dyn Files) -> bool {
        self.all.outlines(disk).iter().any(|file| {
            file.undeclared.iter().any(|(lacking, _)| *lacking == section)
                && file.has_all_images()
                && self.all.root.join(&file.path).parent() == Some(directory)
        })
    }

    /// Returns whether one of the files declares `name` in a top-level section.
    pub(super) fn declares(&self, section: &'static str, name: &str, disk: &dyn Files) -> bool {
        let piece = (section, name.to_owned());
        self.all.outlines(disk).iter().any(|it| it.declared.contains(&piece))
    }
}

/// What one file declares, and what it leaves to others.
#[derive(Debug, Default)]
struct FileOutline {
    path: String,
    services: BTreeSet<String>,
    declared: BTreeSet<Piece>,
    /// The objects that its services use, and that it does not declare.
    undeclared: BTreeSet<Piece>,
}

impl FileOutline {
    /// Lists what the stack file at `path` declares, and which networks, volumes, secrets and configs it uses without
    /// declaring them. A file that can't be read as text has an empty outline.
    fn read(root: &Path, path: &str, disk: &dyn Files) -> Self {
        let text = source::FileKind::Other
            .decode(&disk.read_hint(&root.join(path)).unwrap_or_default())
            .unwrap_or_default();
        let document = yaml::parse(SourceId::default(), &text);

        let mut outline = Self { path: path.to_owned(), ..Self::default() };
        for section in OBJECT_SECTIONS {
            outline.declared.extend(
                entries(&document.root, section).iter().map(|it| (section, it.key.text.clone())),
            );
        }
        for Entry { key, node } in entries(&document.root, "services") {
            outline.services.insert(key.text.clone());
            // A service counts as declared only with an image. Without one, it may rely on a service of another file.
            outline.declared.extend(node.get("image").map(|_| ("services", key.text.clone())));
            let used = OBJECT_SECTIONS.into_iter().flat_map(|section| {
                used_keys(node, section).map(move |it| (section, it.to_owned()))
            });
            outline.undeclared.extend(used.filter(|it| !outline.declared.contains(it)));
        }
        outline
    }

    fn has_all_images(&self) -> bool {
        self.services.iter().all(|it| self.declared.contains(&("services", it.clone())))
    }

    /// Whether one of its services has no image, and gets one from `base`.
    fn overrides(&self, base: &Self) -> bool {
        let mut images = self.services.iter().map(|it| ("services", it.clone()));
        images.any(|it| !self.declared.contains(&it) && base.declared.contains(&it))
    }

    /// Whether the paths of two stack files suggest that a deploy merges them: as a base and its override, such as
    /// `stack.yml` and `stack.prod.yml`, or as two fragments of one stack.
    ///
    /// `is_other_alone` says that commands deploy `other` only by itself.
    fn is_named_as_partner_of(&self, other: &Self, is_other_alone: bool) -> bool {
        const OF_FRAGMENTS: [&str; 4] = ["fragments", "includes", "partials", "parts"];

        let [own_folder, other_folder] =
            [self, other].map(|it| Path::new(&it.path).parent().unwrap_or(Path::new("")));
        // Both are under a folder such as `fragments/`.
        let mut shared_folders =
            own_folder.iter().zip(other_folder).take_while(|(own, other)| own == other);
        if shared_folders.any(|(folder, _)| OF_FRAGMENTS.iter().any(|it| folder == *it)) {
            return true;
        }
        // Otherwise, names only count if `other` is in the same folder, or in one above it.
        if !own_folder.starts_with(other_folder) {
            return false;
        }

        // These are the words of each file name, without generic ones such as `stack` and `yml`.
        let [own_words, other_words] = [self, other].map(Self::distinctive_words);
        // Assume that a file such as `docker-compose.override.yml` is meant to be merged.
        if own_words.union(&other_words).any(|it| *it == "override") {
            return true;
        }
        // A file such as `networks.yml` probably holds declarations for other files.
        if OBJECT_SECTIONS.iter().any(|it| other_words.contains(it)) {
            return true;
        }
        // A name such as `core.yml` suggests a base, unless `other` is deployed by itself.
        if !is_other_alone && self.has_base_name_with(other) {
            return true;
        }
        // This file is `stack.yml`, for example, and supplies an image that `stack.prod.yml` leaves out.
        if own_words.is_subset(&other_words) && other.overrides(self) {
            return true;
        }

        if own_words == other_words {
            // If `docker-stack.yml` has its own images, it is an alternative to `docker-compose.yml`, not an override.
            self.overrides(other)
        } else {
            // `stack.wiki.yml` extends `stack.yml` only if the two files have a service in common.
            other_words.is_subset(&own_words) && !self.services.is_disjoint(&other.services)
        }
    }

    /// Whether a name such as `base.yml` or `common.yml` suggests that one of two stack files is the base of the other.
    /// `self` is a file of a stack that lacks something, so it may need a base in any case.
    fn has_base_name_with(&self, other: &Self) -> bool {
        const OF_BASE: [&str; 4] = ["base", "common", "core", "shared"];

        let [own_words, other_words] = [self, other].map(Self::distinctive_words);
        let is_base = |words: &BTreeSet<&str>| OF_BASE.iter().any(|it| words.contains(it));
        // A neighbor that is complete needs no base, unless it changes the services of that base.
        let other_may_need_base = !other.undeclared.is_empty()
            || !other.has_all_images()
            || !self.services.is_disjoint(&other.services);
        is_base(&other_words) || (is_base(&own_words) && other_may_need_base)
    }

    /// Returns the words of its name that not every stack file could have.
    fn distinctive_words(&self) -> BTreeSet<&str> {
        const GENERIC: [&str; 5] = ["compose", "docker", "stack", "yaml", "yml"];

        let name = self.path.rsplit('/').next().unwrap_or_default();
        name.split(['.', '-', '_']).filter(|it| !GENERIC.contains(it)).collect()
    }
}

fn entries<'n>(node: &'n Node, key: &str) -> &'n [Entry] {
    node.get(key).and_then(Node::as_map).map_or(&[], |it| &it.entries)
}

/// Returns the keys in a top-level `section` that a service refers to, in the short or the long syntax.
fn used_keys<'n>(service: &'n Node, section: &'static str) -> impl Iterator<Item = &'n str> {
    let items = service.get(section).and_then(Node::as_list).unwrap_or_default();
    let listed =
        items.iter().filter_map(|it| it.get("source").unwrap_or(it).as_text()?.split(':').next());
    let keys = listed.chain(entries(service, section).iter().map(|it| it.key.text.as_str()));
    keys.filter(|it| it.starts_with(char::is_alphanumeric) && *it != "default")
}

fn missing_pieces(stack: &Stack) -> BTreeSet<Piece> {
    undeclared(stack).into_iter().map(|(section, name)| (section, name.to_owned())).collect()
}

impl Stack {
    /// Whether a service uses a network, volume, secret or config that the files do not declare.
    #[doc(hidden)]
    pub fn has_undeclared_object(&self) -> bool {
        undeclared(self).iter().any(|(section, _)| *section != "services")
    }
}

/// Returns what a stack lacks, as pairs of a top-level section and a name: the networks, volumes, secrets and configs
/// that are known to be used but not declared, and under `services`, the services without an image.
fn undeclared(stack: &Stack) -> Vec<(&'static str, &str)> {
    fn names<'s, T>(
        section: &'static str,
        all: &'s [Named<T>],
    ) -> impl Iterator<Item = (&'static str, &'s str)> {
        all.iter().map(move |it| (section, it.name.value.as_str()))
    }

    let declared: rustc_hash::FxHashSet<_> = names("networks", &stack.networks)
        // Docker creates this network without a declaration.
        .chain([("networks", "default")])
        .chain(names("volumes", &stack.volumes))
        .chain(names("secrets", &stack.secrets))
        .chain(names("configs", &stack.configs))
        .collect();

    let mut lacking = Vec::new();
    for service in &stack.services {
        // `needs` lists the objects that the service uses, and the service itself if it has no image. A name with an
        // unset variable is skipped, because it might be that of any declared object.
        let known = needs(service).filter(|(_, name)| !name.place.is_unset());
        let needed = known.map(|(section, name)| (section, name.value.as_str()));
        lacking.extend(needed.filter(|it| !declared.contains(it)));
    }
    lacking
}

/// Returns the section and name of each object that a service uses, and of itself if it has no image.
fn needs(service: &Named<Service>) -> impl Iterator<Item = (&'static str, &Text)> {
    service.used_objects().chain(service.image.is_none().then_some(("services", &service.name)))
}

impl Service {
    /// Returns the top-level section and the key of each network, volume, secret and config that it uses.
    pub fn used_objects(&self) -> impl Iterator<Item = (&'static str, &Text)> {
        let networks = self.networks.iter().map(|it| ("networks", &it.name));
        let mounts = self.volumes.iter().filter(|it| it.has_type(MountType::Volume));
        let volumes = mounts.filter_map(|it| Some(("volumes", it.source.as_ref()?)));
        let secrets = self.secrets.iter().filter_map(|it| Some(("secrets", it.source.as_ref()?)));
        let configs = self.configs.iter().filter_map(|it| Some(("configs", it.source.as_ref()?)));
        networks.chain(volumes).chain(secrets).chain(configs)
    }
}
