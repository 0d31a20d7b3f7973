//! Follows the scripts of a repository, and keeps the result for each. The search in another revision, or after an
//! edit, follows only those whose inputs differ.

use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::rc::Rc;
use std::sync::{Arc, Mutex};

use rustc_hash::{FxHashMap, FxHashSet};

use crate::repository::discovery::Tree;
use crate::repository::discovery::file_matching::{DiscoveryFiles, FileLookup};
use crate::repository::discovery::overview::ScriptReads;
use crate::repository::discovery::project::relative_to;
use crate::repository::discovery::script::budget::ScriptBudget;
use crate::repository::discovery::script::make::ParsedMakefiles;
use crate::repository::discovery::script::{self, ScriptFile};
use crate::repository::discovery::script_facts::ScriptFacts;
use crate::repository::discovery::shell::ParsedScripts;
use crate::repository::discovery::stack_file::StackFile;
use crate::repository::disk::{AccessRecord, FileAccess, RecordingFiles};

/// The scripts of the last search, and the world that they were followed in.
#[derive(Default)]
struct Search {
    root: PathBuf,
    files: Vec<String>,
    stack_files: BTreeMap<String, StackFile>,
    callable: BTreeMap<String, String>,
    answers: AccessRecord,
    scripts: Vec<Rc<Followed>>,
    /// The facts of all `scripts` together.
    facts: Rc<ScriptFacts>,
    parsed: ParsedScripts,
}

/// The facts in one script, and all that they depend on.
struct Followed {
    script: ScriptFile,
    is_auxiliary: bool,
    /// The units of the budget that the scripts before it have spent.
    spent_before: usize,
    /// The units that it has spent.
    spent: usize,
    questions: AccessRecord,
    lookups: FxHashSet<FileLookup>,
    facts: ScriptFacts,
}

impl Search {
    /// Returns the results of the previous search, `self`, that can be reused for the files in `world`, by the path of
    /// their script. `diff` and the editor thus need not interpret unchanged scripts again.
    ///
    /// A result holds if every file that the script read (its `questions`), and every search that it made (its
    /// `lookups`), gives the same answer. This takes the file lists out of `self`, and drops its outdated `answers`.
    fn unaffected(&mut self, world: &DiscoveryFiles) -> FxHashMap<String, Rc<Followed>> {
        // Rebuild the previous search's view of the repository, so that each lookup can be repeated in both views.
        let tree = Tree::new(self.root.clone(), std::mem::take(&mut self.files), world.tree.texts);
        let old_world = DiscoveryFiles::new(
            &tree,
            std::mem::take(&mut self.stack_files),
            std::mem::take(&mut self.callable),
        );
        // Nothing can be reused from the search of another directory.
        if self.root != world.tree.root {
            self.answers = AccessRecord::default();
            return FxHashMap::default();
        }
        // `answers` has what the file system returned last time. Keep those that still hold, so that `covers` below
        // fails for a script that has read a changed file.
        self.answers.keep_those_of(world.tree.texts);

        // This is a shortcut. If the lists of files and the summaries of the stack files are unchanged, only a lookup
        // of a script's text can differ, and the others need not be repeated.
        let has_same_files = tree.files == world.tree.files
            && old_world.stack_files == world.stack_files
            && old_world.scripts.keys().eq(world.scripts.keys());
        let agrees = |lookup: &FileLookup| {
            let may_differ = !has_same_files || matches!(lookup, FileLookup::Script(_));
            !may_differ || old_world.agrees_with(world, lookup)
        };

        self.scripts
            .iter()
            .filter(|it| self.answers.covers(&it.questions) && it.lookups.iter().all(agrees))
            .map(|it| (it.script.path.clone(), Rc::clone(it)))
            .collect()
    }
}

impl Followed {
    /// Returns the paths of the script and of the files whose content it uses, relative to `root`.
    fn files_read(&self, root: &Path) -> BTreeSet<String> {
        let contents = self.questions.questions().filter(|(it, _)| *it == FileAccess::Content);
        let called = self.lookups.iter().filter_map(|lookup| match lookup {
            FileLookup::Script(path) => Some(path.clone()),
            _ => None,
        });

        let read = contents.map(|(_, path)| relative_to(root, path));
        read.chain(called).chain([self.script.path.clone()]).collect()
    }

    /// Whether following `script` would give this result, after the scripts before it have spent that many units.
    fn is_for(&self, script: &ScriptFile, spent_before: usize, is_auxiliary: bool) -> bool {
        let starts = [self.spent_before, spent_before];
        let [old_share, new_share] = starts.map(ScriptBudget::share_after);
        let gets_as_far = old_share == new_share
            || starts.iter().all(|it| ScriptBudget::suffices_after(*it, self.spent));
        self.script == *script && gets_as_far && self.is_auxiliary == is_auxiliary
    }
}

/// Interprets a script after others have `spent` some of the budget. All scripts share the cache `parsed`.
fn interpret(
    world: &DiscoveryFiles,
    script: &ScriptFile,
    is_auxiliary: bool,
    spent: usize,
    parsed: &mut ParsedScripts,
) -> ScriptFacts {
    let mut facts = ScriptFacts::with_budget(Rc::new(ScriptBudget::after(spent)));
    facts.is_auxiliary = is_auxiliary;

    std::mem::swap(&mut facts.parsed, parsed);
    script::find_deploys(world, script, &mut facts);
    std::mem::swap(&mut facts.parsed, parsed);
    facts.makefiles = ParsedMakefiles::default();
    facts
}

/// Returns the stack files without the details that scripts do not need, and that most edits change.
fn outlines(world: &DiscoveryFiles) -> BTreeMap<String, StackFile> {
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

thread_local!(static LAST: RefCell<Search> = RefCell::default());

/// Interprets `scripts`, and returns their deploy commands and related facts. A script for which `may_deploy` is false
/// is *auxiliary*, and is not followed with every combination of values.
///
/// `diff` searches two revisions, and the editor searches again after edits. Most scripts find the same each time, so a
/// result is reused if nothing that it depends on has changed.
pub(super) fn follow(
    world: &DiscoveryFiles,
    scripts: &[&ScriptFile],
    may_deploy: impl Fn(&ScriptFile) -> bool,
) -> Rc<ScriptFacts> {
    if scripts.is_empty() {
        return Rc::default();
    }

    // The previous search on this thread has results that can be reused. `outlines` reduces the summaries of the stack
    // files to what scripts need, so that most edits of a stack file invalidate no result.
    let mut last_search = LAST.take();
    let unaffected = last_search.unaffected(&DiscoveryFiles::new(
        world.tree,
        outlines(world),
        world.scripts.clone(),
    ));

    // This copy of the world records what each script depends on, for the next search: the files that it reads
    // (`questions`), and its searches for paths (`lookups`).
    let recording = RecordingFiles::new(world.tree.texts, last_search.answers);
    let tree = Tree::new(world.tree.root.clone(), world.tree.files.clone(), &recording);
    let mut recorded_world = DiscoveryFiles::new(&tree, outlines(world), world.scripts.clone());

    // The parsed forms of scripts are reused too.
    let mut parsed = last_search.parsed;
    let mut spent = 0;
    let mut results = Vec::with_capacity(scripts.len());
    for &script in scripts {
        let is_auxiliary = !may_deploy(script);
        // The scripts share one budget, so a result also depends on what the earlier scripts have spent.
        let reusable =
            unaffected.get(&script.path).filter(|it| it.is_for(script, spent, is_auxiliary));

        let followed = reusable.cloned().unwrap_or_else(|| {
            recorded_world.lookups = Some(Mutex::default());
            let facts = interpret(&recorded_world, script, is_auxiliary, spent, &mut parsed);
            let lookups = recorded_world.lookups.take().and_then(|it| it.into_inner().ok());
            Rc::new(Followed {
                script: script.clone(),
                is_auxiliary,
                spent_before: spent,
                spent: facts.budget.spent(),
                questions: recording.take_record(),
                lookups: lookups.unwrap_or_default(),
                facts: facts.without_repetitions(),
            })
        });
        spent += followed.spent;
        results.push(followed);
    }

    // If no result has changed, neither has their combination.
    let is_all_reused =
        results.iter().map(Rc::as_ptr).eq(last_search.scripts.iter().map(Rc::as_ptr));
    let facts = if is_all_reused {
        last_search.facts
    } else {
        let mut facts = ScriptFacts::of_all(results.iter().map(|it| &it.facts));
        let reads = results.iter().map(|it| (it.script.path.clone(), it.files_read(&tree.root)));
        facts.reads = Arc::new(ScriptReads(reads.collect()));
        Rc::new(facts)
    };

    // Keep this search for the next one.
    let DiscoveryFiles { stack_files, scripts: callable, .. } = recorded_world;
    let Tree { root, files, .. } = tree;
    let answers = recording.into_known();
    LAST.set(Search {
        root,
        files,
        stack_files,
        callable,
        answers,
        scripts: results,
        facts: Rc::clone(&facts),
        parsed,
    });
    facts
}

#[cfg(test)]
mod tests {
    use std::rc::Rc;

    use super::{Followed, LAST};
    use crate::repository::discovery::tests::deployed;

    const FILES: [(&str, &str); 7] = [
        ("LICENSE", ""),
        ("all.sh", "for it in apps/*.txt; do docker stack deploy -c a.yml $(cat $it); done\n"),
        ("apps/shop.txt", "shop\n"),
        ("caller.sh", "./named.sh blog\n"),
        ("named.sh", "docker stack deploy -c b.yml $1\n"),
        ("size.env", "TAG=1\n"),
        ("sized.sh", ". ./size.env\ndocker stack deploy -c b.yml v$TAG\n"),
    ];

    /// Returns the scripts that are followed again after a file is written, and the names of the stacks.
    fn after_writing(path: &str, text: &str) -> (Vec<String>, Vec<String>) {
        let scripts = || LAST.with_borrow(|it| it.scripts.clone());
        deployed(&FILES);
        let before = scripts();
        let mut files: Vec<_> = FILES.into_iter().filter(|it| it.0 != path).collect();
        files.push((path, text));
        let mut names: Vec<_> =
            deployed(&files).into_iter().filter_map(|it| it.stack.name).collect();
        names.sort();
        let is_new = |it: &Rc<Followed>| !before.iter().any(|old| Rc::ptr_eq(old, it));
        let mut again: Vec<_> =
            scripts().into_iter().filter(is_new).map(|it| it.script.path.clone()).collect();
        again.sort();
        (again, names)
    }

    #[test]
    fn a_script_that_only_resembles_a_caller_or_a_writer_is_not_followed() {
        deployed(&[
            ("c.yml", "services:\n  web:\n    image: nginx\n    env_file: conf/web\n"),
            ("caller.sh", "./up.sh\n"),
            ("comment.sh", "# Run up.sh first.\ndate\n"),
            ("longer.sh", "./configure\n"),
            ("up.sh", "docker stack deploy -c c.yml shop\n"),
            ("writer.sh", "cp -r sample conf\n"),
        ]);
        let scripts = LAST.with_borrow(|it| it.scripts.clone());
        let mut followed: Vec<_> = scripts.iter().map(|it| it.script.path.as_str()).collect();
        followed.sort_unstable();
        assert_eq!(followed, ["caller.sh", "up.sh", "writer.sh"]);
    }

    #[test]
    fn a_script_is_followed_again_only_if_its_inputs_change() {
        assert!(after_writing("notes.txt", "").0.is_empty());
        assert!(after_writing("c.yml", "services:\n  web:\n    image: nginx\n").0.is_empty());
        assert_eq!(after_writing("apps/wiki.txt", "wiki\n").0, ["all.sh"]);
        assert_eq!(after_writing("new.sh", "docker stack deploy -c a.yml new\n").0, ["new.sh"]);

        let (again, names) = after_writing("size.env", "TAG=2\n");
        assert_eq!(again, ["sized.sh"]);
        assert!(names.contains(&"v2".to_owned()) && !names.contains(&"v1".to_owned()), "{names:?}");

        let (again, names) = after_writing("named.sh", "docker stack deploy -c b.yml my-$1\n");
        assert_eq!(again, ["caller.sh", "named.sh"]);
        assert!(names.contains(&"my-blog".to_owned()), "{names:?}");
    }
}
