//! Follows the scripts of a repository, and keeps the result for each. The search in another revision, or after an
//! edit, follows only those whose inputs differ.

use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::rc::Rc;
use std::sync::Arc;

use rustc_hash::FxHashMap;

use crate::repository::discovery::base::path::relative_to;
use crate::repository::discovery::base::script_format::ScriptFile;
use crate::repository::discovery::base::tree::Tree;
use crate::repository::discovery::interpreting::script_facts::ScriptFacts;
use crate::repository::discovery::interpreting::script_reads::ScriptReads;
use crate::repository::discovery::reading::file_matching::{DiscoveryFiles, FileLookup};
use crate::repository::discovery::reading::stack_file::StackFile;
use crate::repository::discovery::script;
use crate::repository::discovery::script::budget::ScriptBudget;
use crate::repository::discovery::script::make::ParsedMakefiles;
use crate::repository::discovery::shell::ParsedScripts;
use crate::repository::disk::{AccessRecord, FileAccess, RecordingFiles};

/// The most results that are kept for one script. A search of the history goes back and forth between its versions.
const MAX_RESULTS_PER_SCRIPT: usize = 12;

/// The results of earlier searches of one directory, which the next search can reuse.
#[derive(Default)]
struct EarlierSearches {
    root: PathBuf,
    /// The results for each script by its path, the most recently used last.
    results: FxHashMap<String, Vec<Rc<Followed>>>,
    /// The results that the last search has used, and the facts of all of them together.
    last_results: Vec<Rc<Followed>>,
    last_facts: Rc<ScriptFacts>,
    parsed: ParsedScripts,
}

impl EarlierSearches {
    /// Returns the facts of all `results` of a search together.
    fn combine(&mut self, results: Vec<Rc<Followed>>) -> Rc<ScriptFacts> {
        let are_same_as_last =
            results.iter().map(Rc::as_ptr).eq(self.last_results.iter().map(Rc::as_ptr));
        if !are_same_as_last {
            let mut facts = ScriptFacts::of_all(results.iter().map(|it| &it.facts));
            let reads =
                results.iter().map(|it| (it.script.path.clone(), it.files_read(&self.root)));
            facts.reads = Arc::new(ScriptReads(reads.collect()));
            self.last_facts = Rc::new(facts);
            self.last_results = results;
        }
        Rc::clone(&self.last_facts)
    }
}

/// The hashes of the answers that the files of one revision give, as far as they have been asked for.
#[derive(Default)]
struct LookupAnswers(FxHashMap<FileLookup, u64>);

impl LookupAnswers {
    fn get(&mut self, world: &DiscoveryFiles, lookup: &FileLookup) -> u64 {
        if let Some(known) = self.0.get(lookup) {
            return *known;
        }
        *self.0.entry(lookup.clone()).or_insert(world.answer_hash(lookup))
    }
}

/// The facts in one script, and all that they depend on.
struct Followed {
    script: ScriptFile,
    is_auxiliary: bool,
    /// The units of the budget that the scripts before it have spent.
    spent_before: usize,
    /// The units that it has spent.
    spent: usize,
    /// The files that it reads.
    questions: AccessRecord,
    /// Its searches for paths, each with the hash of the answer.
    lookups: Vec<(FileLookup, u64)>,
    facts: ScriptFacts,
}

impl Followed {
    /// Returns the paths of the script and of the files whose content it uses, relative to `root`.
    fn files_read(&self, root: &Path) -> BTreeSet<String> {
        let contents = self.questions.questions().filter(|(it, _)| *it == FileAccess::Content);
        let called = self.lookups.iter().filter_map(|(lookup, _)| match lookup {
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

    /// Whether each file that the script has read, and each search that it has made, gives the same answer in `world`.
    fn holds_in(&self, world: &DiscoveryFiles, answers: &mut LookupAnswers) -> bool {
        self.questions.holds_in(world.tree.texts)
            && self.lookups.iter().all(|(lookup, hash)| answers.get(world, lookup) == *hash)
    }
}

/// Interprets one script, and returns its deploy commands and related facts.
///
/// `spent` is the part of the shared work limit that earlier scripts have used. A script `is_auxiliary` if it does not
/// seem to lead to a deploy, and is then followed less thoroughly.
fn interpret(
    world: &DiscoveryFiles,
    script: &ScriptFile,
    is_auxiliary: bool,
    spent: usize,
    parsed: &mut ParsedScripts,
) -> ScriptFacts {
    let mut facts = ScriptFacts::with_budget(Rc::new(ScriptBudget::after(spent)));
    facts.is_auxiliary = is_auxiliary;

    // All scripts share the cache of parsed scripts, so it is only lent to this one.
    std::mem::swap(&mut facts.parsed, parsed);
    script::find_deploys(world, script, &mut facts);
    std::mem::swap(&mut facts.parsed, parsed);
    // The result is kept for later searches, which do not need its parsed Makefiles.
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

thread_local!(static EARLIER: RefCell<EarlierSearches> = RefCell::default());

/// Interprets `scripts`, and returns their deploy commands and related facts. A script for which `may_deploy` is false
/// is *auxiliary*, and is not followed with every combination of values.
///
/// `diff` searches two revisions, and the editor searches again after edits. Most scripts find the same each time, so a
/// result is reused if nothing that it depends on has changed.
pub(crate) fn follow(
    world: &DiscoveryFiles,
    scripts: &[&ScriptFile],
    may_deploy: impl Fn(&ScriptFile) -> bool,
) -> Rc<ScriptFacts> {
    if scripts.is_empty() {
        return Rc::default();
    }

    // Nothing can be reused from the search of another directory.
    let root = &world.tree.root;
    let mut earlier = EARLIER.take();
    if earlier.root != *root {
        earlier = EarlierSearches { root: root.clone(), ..EarlierSearches::default() };
    }

    // This copy of the world records what each script depends on. `outlines` reduces the summaries of the stack files
    // to what scripts need, so that most edits of a stack file invalidate no result.
    let recording = RecordingFiles::new(world.tree.texts);
    let tree = Tree::new(root.clone(), world.tree.files.clone(), &recording);
    let workflows = Arc::clone(&world.workflows);
    let mut world = DiscoveryFiles::new(&tree, outlines(world), world.scripts.clone());
    world.workflows = workflows;
    let answers = &mut LookupAnswers::default();

    let mut spent = 0;
    let mut results = Vec::with_capacity(scripts.len());
    for &script in scripts {
        let is_auxiliary = !may_deploy(script);
        let kept = earlier.results.entry(script.path.clone()).or_default();
        // The scripts share one budget, so a result also depends on what the earlier scripts have spent.
        let reusable = kept
            .iter()
            .rposition(|it| it.is_for(script, spent, is_auxiliary) && it.holds_in(&world, answers));

        let followed = if let Some(index) = reusable {
            kept.remove(index)
        } else {
            // The questions so far were about other results.
            recording.take_record();
            let (facts, lookups) = world
                .recording(|it| interpret(it, script, is_auxiliary, spent, &mut earlier.parsed));
            let with_answer = |lookup| {
                let hash = answers.get(&world, &lookup);
                (lookup, hash)
            };
            Rc::new(Followed {
                script: script.clone(),
                is_auxiliary,
                spent_before: spent,
                spent: facts.budget.spent(),
                questions: recording.take_record(),
                lookups: lookups.into_iter().map(with_answer).collect(),
                facts: facts.without_repetitions(),
            })
        };

        if kept.len() == MAX_RESULTS_PER_SCRIPT {
            kept.remove(0);
        }
        kept.push(Rc::clone(&followed));
        spent += followed.spent;
        results.push(followed);
    }

    let facts = earlier.combine(results);
    EARLIER.set(earlier);
    facts
}

#[cfg(test)]
mod tests {
    use std::rc::Rc;

    use super::{EARLIER, Followed, MAX_RESULTS_PER_SCRIPT};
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
        let scripts = || EARLIER.with_borrow(|it| it.last_results.clone());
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
    fn each_version_of_a_script_is_followed_once() {
        let search = |tag: &str| {
            let stacks = deployed(&[("size.env", &format!("TAG={tag}\n")), FILES[6]]);
            assert_eq!(stacks[0].stack.name, Some(format!("v{tag}")));
            EARLIER.with_borrow(|it| Rc::clone(&it.last_results[0]))
        };

        let first = search("1");
        let second = search("2");
        assert!(Rc::ptr_eq(&first, &search("1")));
        assert!(Rc::ptr_eq(&second, &search("2")));

        for tag in 0..MAX_RESULTS_PER_SCRIPT {
            search(&format!("new{tag}"));
        }
        assert!(!Rc::ptr_eq(&first, &search("1")), "old results are dropped");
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
        let scripts = EARLIER.with_borrow(|it| it.last_results.clone());
        let mut followed: Vec<_> = scripts.iter().map(|it| it.script.path.as_str()).collect();
        followed.sort_unstable();
        assert_eq!(followed, ["caller.sh", "up.sh", "writer.sh"]);
    }

    #[test]
    fn a_script_is_followed_again_only_if_its_inputs_change() {
        assert_eq!(after_writing("notes.txt", "").0, [] as [String; 0]);
        assert_eq!(
            after_writing("c.yml", "services:\n  web:\n    image: nginx\n").0,
            [] as [String; 0]
        );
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
