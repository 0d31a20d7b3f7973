//! Keeps the result of following the scripts of a repository. The search in another revision, or after an
//! edit, usually has the same scripts, and need not follow them again.

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::io;
use std::path::{Path, PathBuf};
use std::rc::Rc;
use std::sync::{Mutex, PoisonError};

use rustc_hash::FxHashSet;
use swarm_plan_core::source::Files;

use crate::repository::project::Tree;
use crate::repository::project::script::Script;
use crate::repository::project::script_facts::ScriptFacts;
use crate::repository::project::stack_file::StackFile;
use crate::repository::project::world::{Lookup, World};

/// A call of a method of [`Files`].
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Question {
    Content,
    Size,
    Names,
    IsTracked,
    IsIgnored,
}

#[derive(PartialEq)]
enum Answer {
    Content(Option<Vec<u8>>),
    Size(Option<u64>),
    Names(Vec<String>),
    Flag(bool),
}

impl Question {
    fn ask(self, files: &dyn Files, path: &Path) -> Answer {
        match self {
            Self::Content => Answer::Content(files.read(path).ok()),
            Self::Size => Answer::Size(files.size(path).ok()),
            Self::Names => Answer::Names(files.file_names(path)),
            Self::IsTracked => Answer::Flag(files.is_tracked(path)),
            Self::IsIgnored => Answer::Flag(files.is_ignored(path)),
        }
    }
}

type Answers = BTreeMap<(Question, PathBuf), Answer>;

/// The files of a tree, with the answers that they have given.
struct RecordingFiles<'a> {
    files: &'a (dyn Files + Sync),
    answers: Mutex<Answers>,
}

impl RecordingFiles<'_> {
    fn note(&self, question: Question, path: &Path) {
        let mut answers = self.answers.lock().unwrap_or_else(PoisonError::into_inner);
        answers
            .entry((question, path.to_owned()))
            .or_insert_with(|| question.ask(self.files, path));
    }
}

impl Files for RecordingFiles<'_> {
    fn read(&self, path: &Path) -> io::Result<Vec<u8>> {
        self.note(Question::Content, path);
        self.files.read(path)
    }

    fn size(&self, path: &Path) -> io::Result<u64> {
        self.note(Question::Size, path);
        self.files.size(path)
    }

    fn file_names(&self, directory: &Path) -> Vec<String> {
        self.note(Question::Names, directory);
        self.files.file_names(directory)
    }

    fn is_tracked(&self, path: &Path) -> bool {
        self.note(Question::IsTracked, path);
        self.files.is_tracked(path)
    }

    fn is_ignored(&self, path: &Path) -> bool {
        self.note(Question::IsIgnored, path);
        self.files.is_ignored(path)
    }
}

/// The facts in some scripts, and all that they depend on.
struct Followed {
    root: PathBuf,
    files: Vec<String>,
    stack_files: BTreeMap<String, StackFile>,
    callable: BTreeMap<String, String>,
    scripts: Vec<Script>,
    answers: Answers,
    lookups: FxHashSet<Lookup>,
    facts: Rc<ScriptFacts>,
}

impl Followed {
    fn holds_for(&self, world: &World, scripts: &[&Script]) -> bool {
        let tree = world.tree;
        (&self.root, &self.callable) == (&tree.root, &world.scripts)
            && self.stack_files == outlines(world)
            && self.scripts.iter().eq(scripts.iter().copied())
            && (self.files == tree.files || self.finds_the_same_files(world))
            && self.answers.iter().all(|((it, path), answer)| it.ask(tree.texts, path) == *answer)
    }

    /// Whether the scripts looked for none of the files that were added or removed since.
    fn finds_the_same_files(&self, world: &World) -> bool {
        let tree = Tree::new(self.root.clone(), self.files.clone(), world.tree.texts);
        let old = World::new(&tree, self.stack_files.clone(), BTreeMap::new());
        old.search_cost() == world.search_cost()
            && self.lookups.iter().all(|it| old.agrees_with(world, it))
    }
}

/// Returns the stack files without the details that scripts do not need, and that most edits change.
fn outlines(world: &World) -> BTreeMap<String, StackFile> {
    let outline = |it: &StackFile| StackFile {
        has_services: it.has_services,
        is_template: it.is_template,
        is_unread: it.is_unread,
        signs: it.signs.min(1),
        files: it.files.clone(),
        ..StackFile::default()
    };
    world.stack_files.iter().map(|(path, it)| (path.clone(), outline(it))).collect()
}

/// Returns the result of `follow` for the scripts, or that of the last call if all of its inputs are the same.
pub(super) fn once(
    world: &World,
    scripts: &[&Script],
    follow: impl FnOnce(&World) -> ScriptFacts,
) -> Rc<ScriptFacts> {
    thread_local!(static LAST: RefCell<Option<Followed>> = const { RefCell::new(None) });
    if scripts.is_empty() {
        return Rc::default();
    }
    let followed = LAST.take().filter(|it| it.holds_for(world, scripts)).unwrap_or_else(|| {
        let recording = RecordingFiles { files: world.tree.texts, answers: Mutex::default() };
        let tree = Tree::new(world.tree.root.clone(), world.tree.files.clone(), &recording);
        let mut own = World::new(&tree, outlines(world), world.scripts.clone());
        own.lookups = Some(Mutex::default());
        let facts = Rc::new(follow(&own));
        let World { stack_files, scripts: callable, lookups, .. } = own;
        let lookups = lookups.and_then(|it| it.into_inner().ok()).unwrap_or_default();
        let Tree { root, files, .. } = tree;
        let scripts = scripts.iter().copied().cloned().collect();
        let answers = recording.answers.into_inner().unwrap_or_else(PoisonError::into_inner);
        Followed { root, files, stack_files, callable, scripts, answers, lookups, facts }
    });
    let facts = Rc::clone(&followed.facts);
    LAST.set(Some(followed));
    facts
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;
    use std::rc::Rc;

    use swarm_plan_core::source::NoFiles;

    use super::once;
    use crate::repository::project::Tree;
    use crate::repository::project::kind::Kind;
    use crate::repository::project::script::{Script, find_deploys};
    use crate::repository::project::script_facts::ScriptFacts;
    use crate::repository::project::world::World;

    fn follow(files: &[&str]) -> Rc<ScriptFacts> {
        let text = "[ -f local.yml ] && docker stack deploy -c local.yml local\n\
                    for it in apps/*.yml; do docker stack deploy -c $it app; done\n";
        let script = Script { path: "deploy.sh".into(), kind: Kind::Shell, text: text.into() };
        let tree = Tree::new("/shop".into(), files.iter().map(|&it| it.into()).collect(), &NoFiles);
        once(&World::new(&tree, BTreeMap::new(), BTreeMap::new()), &[&script], |world| {
            let mut facts = ScriptFacts::default();
            find_deploys(world, &script, &mut facts);
            facts
        })
    }

    #[test]
    fn scripts_are_followed_again_only_for_files_that_they_look_for() {
        let files = ["README", "apps/a.yml", "deploy.sh"];
        let first = follow(&files);
        assert!(Rc::ptr_eq(&first, &follow(&["README", "apps/a.yml", "deploy.sh", "notes"])));
        let more = follow(&["README", "apps/a.yml", "apps/b.yml", "deploy.sh"]);
        assert!(more.deploys.len() > first.deploys.len());
        let first = follow(&files);
        assert!(!Rc::ptr_eq(&first, &follow(&["README", "apps/a.yml", "deploy.sh", "local.yml"])));
    }
}
