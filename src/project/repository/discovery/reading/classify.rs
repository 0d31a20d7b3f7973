//! Reads and classifies the files that are relevant to discovery, on several threads.

use std::collections::BTreeMap;
use std::sync::Arc;

use memchr::memmem;
use rustc_hash::FxHashMap;
use swarm_plan_core::memo::Memo;
use swarm_plan_core::parallel::in_parallel;
use swarm_plan_core::source::decode_lossy;
use swarm_plan_lint::deploy_tools::{DOKPLOY_NETWORK, Tool};

use crate::repository::discovery::base::script_format::{
    ScriptFile, ScriptFormat, detect_script_format,
};
use crate::repository::discovery::base::stack_definition::{ExcludedStackFile, Reason};
use crate::repository::discovery::base::tree::Tree;
use crate::repository::discovery::base::{file_log, path};
use crate::repository::discovery::reading::name_kinds::{NameKind, NameKinds};
use crate::repository::discovery::reading::script_text::{
    MAX_SCRIPT, decode_script, may_call_workflow, mentions_build, mentions_deploy,
};
use crate::repository::discovery::reading::stack_file::{
    StackFile, is_stack_template, resembles_stack,
};
use crate::repository::disk::discover;

/// The number of files that make a thread worth starting.
const MIN_FILES_PER_THREAD: usize = 200;

/// The total size in bytes of the classified files above which their classes are forgotten.
const MAX_REMEMBERED: usize = 32 << 20;

#[derive(Debug, Default)]
pub(crate) struct ClassifiedFiles {
    pub stack_files: BTreeMap<String, StackFile>,
    /// The texts of the stack files of ordinary size.
    pub(crate) stack_texts: FxHashMap<String, Arc<str>>,
    /// The files that mention a deploy, sorted by path.
    pub scripts: Vec<ScriptFile>,
    /// The files that do not mention a deploy but may call a script that does, or write one of its files.
    pub(crate) possible_callers: Vec<ScriptFile>,
    /// The files that are named like stack files but have no services, and the templates that are not named like YAML.
    pub set_aside: Vec<ExcludedStackFile>,
    /// The stack files whose content shows which tool deploys them.
    pub tools: BTreeMap<String, Tool>,
}

/// Tells from a file's path, format and text whether a deploy tool or an action takes deploys from it. Only the readers
/// of the next step know that.
pub(crate) type ListsDeploys = fn(&str, ScriptFormat, &str) -> bool;

/// Reads the relevant files of `tree`, and sorts them into stack files, scripts, and files that are skipped.
///
/// `needs_scripts` is false if the settings list all stacks. Files in other formats than YAML are then not read as
/// scripts, and no script is kept. A *possible caller* is a script that has no relevant command itself, but may run one
/// that has. `lists_deploys` recognizes the configuration of a deploy tool, which counts as a script.
pub(crate) fn read(
    tree: &Tree,
    needs_scripts: bool,
    lists_deploys: ListsDeploys,
) -> ClassifiedFiles {
    let mut files = ClassifiedFiles::default();
    let mut wanted: Vec<(&String, ScriptFormat)> = Vec::new();
    let names = NameKinds::of(&tree.files);
    for (path, name_kind) in names.iter() {
        match name_kind {
            NameKind::Script(kind) if needs_scripts || kind == ScriptFormat::Yaml => {
                file_log::reads(path);
                wanted.push((path, kind));
            }
            NameKind::PossibleTemplate => files.set_aside.extend(template(tree, path)),
            NameKind::Script(_) | NameKind::Irrelevant => {}
        }
    }

    for (path, class) in classify_all(tree, &wanted, lists_deploys) {
        match class {
            FileClass::StackFile(summary, text) => {
                if let Some(text) = text {
                    files.tools.extend(deploy_tool(&text).map(|tool| (path.clone(), tool)));
                    files.stack_texts.insert(path.clone(), text);
                }
                files.stack_files.insert(path, summary);
            }
            FileClass::Script(_) | FileClass::PossibleCaller(_) if !needs_scripts => {}
            FileClass::Script(it) => files.scripts.push(it),
            FileClass::PossibleCaller(it) => files.possible_callers.push(it),
            FileClass::NoServices => {
                files.set_aside.push(ExcludedStackFile { path, reason: Reason::NoServices });
            }
        }
    }
    files
}

/// Whether a file is YAML that has no services, and neither mentions a deploy nor calls a workflow.
pub(crate) fn is_unrelated_yaml(tree: &Tree, path: &str, lists_deploys: ListsDeploys) -> bool {
    detect_script_format(path) == Some(ScriptFormat::Yaml)
        && match classify(tree, path, ScriptFormat::Yaml, lists_deploys) {
            Some(FileClass::PossibleCaller(script)) => !may_call_workflow(&script),
            class => class.is_none(),
        }
}

/// Returns the path and the class of each relevant file, in the given order.
fn classify_all(
    tree: &Tree,
    files: &[(&String, ScriptFormat)],
    lists_deploys: ListsDeploys,
) -> Vec<(String, FileClass)> {
    let classify_part = |part: &[(&String, ScriptFormat)]| -> Vec<_> {
        part.iter()
            .filter_map(|&(path, kind)| {
                classify(tree, path, kind, lists_deploys).map(|it| (path.clone(), it))
            })
            .collect()
    };

    let parts = files.chunks(MIN_FILES_PER_THREAD).collect();
    in_parallel(parts, classify_part).into_iter().flatten().collect()
}

/// Returns a file of no known kind as skipped, if it is the template of a stack.
fn template(tree: &Tree, path: &str) -> Option<ExcludedStackFile> {
    let is_template = is_stack_template(path, &tree.text_to_guess(path)?);
    is_template.then(|| ExcludedStackFile { path: path.to_owned(), reason: Reason::Template })
}

#[derive(Clone)]
enum FileClass {
    StackFile(StackFile, Option<Arc<str>>),
    Script(ScriptFile),
    PossibleCaller(ScriptFile),
    NoServices,
}

/// Reads a file, and decides whether it is a stack file, a script, or a possible caller of another script. `kind` is
/// the format that its name suggests. Returns `None` if it is unreadable, or has nothing to do with a deploy.
fn classify(
    tree: &Tree,
    path: &str,
    kind: ScriptFormat,
    lists_deploys: ListsDeploys,
) -> Option<FileClass> {
    /// The search in another revision, or after an edit, reads each file again, but classifies only those that differ.
    static CLASSES: Memo<Option<FileClass>> = Memo::with_limit(MAX_REMEMBERED);

    // A large file is read only if its name shows that it is a script, such as `deploy.sh` or `Makefile`, or a stack
    // file, such as `compose.yml`. Any file without an extension has the kind `Shell`, even a binary, so that kind
    // alone is not enough.
    let has_shell_ending = kind == ScriptFormat::Shell && path::name(path).contains('.');
    let is_script = has_shell_ending || matches!(kind, ScriptFormat::Make | ScriptFormat::Just);
    if !is_script && tree.texts.size(&tree.path(path)).is_ok_and(|it| it > MAX_SCRIPT as u64) {
        return large_stack_file(tree, path).map(|it| FileClass::StackFile(it, None));
    }

    let content = tree.bytes(path)?;
    let is_asked = tree.is_asked(path);
    let find_class = || classify_content(path, &content, kind, is_asked, lists_deploys);
    // Documents can fill the memory, and searching one takes no longer than recognizing it.
    if kind == ScriptFormat::Document || content.len() > MAX_SCRIPT {
        return find_class();
    }

    // In the cache's key, a NUL ends the path, which can't contain one. `kind` is left out because the path decides it,
    // and `lists_deploys` because all callers pass the same function.
    CLASSES.of(&[path.as_bytes(), &[0, is_asked.into()], &content].concat(), find_class)
}

/// Like [`classify`], for a file with this `content`. `is_asked` says whether it is in one of the directories to search.
fn classify_content(
    path: &str,
    content: &[u8],
    kind: ScriptFormat,
    is_asked: bool,
    lists_deploys: ListsDeploys,
) -> Option<FileClass> {
    let kind_by_name = discover::kind_of(path::name(path).as_ref());
    let is_called_stack = kind_by_name == Some(discover::Kind::Stack);

    // YAML can be a stack file, or else a script such as a workflow or a playbook.
    let text = if kind == ScriptFormat::Yaml {
        decode_lossy(content)
    } else {
        decode_script(path, content)?
    };
    // A stack file in UTF-16 without a byte order mark is still a stack file. Checking it reports the encoding.
    if kind == ScriptFormat::Yaml
        && let Some(class) = as_stack_file(
            path,
            &text.replace('\0', ""),
            is_asked,
            kind_by_name.is_some(),
            lists_deploys,
        )
    {
        return Some(class);
    }

    let script = ScriptFile { path: path.to_owned(), kind, text };
    // A script is relevant if it mentions a deploy, a build, Compose or `swarm join`. Without that, a file such as a
    // workflow or a Makefile can still call one that does.
    let is_relevant = has_relevant_command(&script, lists_deploys);
    if !is_relevant && may_be_caller(&script, is_called_stack) {
        Some(FileClass::PossibleCaller(script))
    } else if is_called_stack && StackFile::is_meant(&script.text) {
        // A file such as `stack.yml` that seems to have services could not be summarized above. Keep it as a stack
        // file, even if it mentions a deploy, so that its mistakes are reported.
        Some(FileClass::StackFile(StackFile::broken(), None))
    } else if is_relevant {
        Some(FileClass::Script(script))
    } else {
        // A file with a name such as `stack.yml` is reported as skipped, while any other is ignored.
        is_called_stack.then_some(FileClass::NoServices)
    }
}

/// Summarizes a large file that is named like a stack file or a Compose file. The former counts even if it cannot be
/// read.
fn large_stack_file(tree: &Tree, path: &str) -> Option<StackFile> {
    let named = discover::kind_of(path::name(path).as_ref())?;
    let summary = tree.text_to_guess(path).and_then(|text| StackFile::read(&text));
    summary.or_else(|| (named == discover::Kind::Stack).then(StackFile::broken))
}

/// Classifies a YAML file as a stack file, if it is recognized as one. One that looks like a stack, but whose services
/// are hidden by a mistake such as a misspelled `services`, counts as broken, so that the mistake is reported.
///
/// `has_usual_name` says that it is named like `stack.yml` or `compose.yml`.
fn as_stack_file(
    path: &str,
    text: &str,
    is_asked: bool,
    has_usual_name: bool,
    lists_deploys: ListsDeploys,
) -> Option<FileClass> {
    // Outside the directories that the user has asked about, an obvious stack file is only skimmed.
    let skimmed = if is_asked { None } else { StackFile::glance(text) };
    if let Some(summary) = skimmed.or_else(|| StackFile::read(text)) {
        return Some(FileClass::StackFile(summary, Some(text.into())));
    }

    let looks_like_stack =
        resembles_stack(path, text) || (has_usual_name && text.contains("deploy:"));
    let is_broken = looks_like_stack
        // A file from which a deploy tool or an action may take its deploys can name images without being a stack.
        && !lists_deploys(path, ScriptFormat::Yaml, text)
        && StackFile::hides_services(text);
    is_broken.then(|| FileClass::StackFile(StackFile::broken(), None))
}

/// Whether a script mentions a deploy, a build, a node that joins, or Compose.
///
/// A file that Compose starts is not a stack, but one that it renders might be.
fn has_relevant_command(
    ScriptFile { path, kind, text }: &ScriptFile,
    lists_deploys: ListsDeploys,
) -> bool {
    let has = |word: &str| memmem::find(text.as_bytes(), word.as_bytes()).is_some();
    let can_build = matches!(kind, ScriptFormat::Shell | ScriptFormat::Make | ScriptFormat::Yaml);

    let deploys = || mentions_deploy(text) || lists_deploys(path, *kind, text);
    let builds = || can_build && mentions_build(text);
    let joins_node = || *kind != ScriptFormat::Document && has("swarm join");
    let runs_compose =
        || !matches!(kind, ScriptFormat::Document | ScriptFormat::Data) && has("compose");

    deploys() || builds() || joins_node() || runs_compose()
}

/// Whether a file might call a script that deploys, or write one of its files.
fn may_be_caller(script: &ScriptFile, is_called_stack: bool) -> bool {
    let ScriptFile { path, kind, text } = script;
    match kind {
        ScriptFormat::Yaml => {
            let writes_file = text.contains(" dest:") || text.contains(" dest=");
            path.starts_with('.')
                || ((writes_file || may_call_workflow(script)) && !is_called_stack)
        }
        ScriptFormat::Document => path::name(path).to_lowercase().starts_with("readme"),
        ScriptFormat::Shell | ScriptFormat::Make | ScriptFormat::Just => true,
        ScriptFormat::Terraform | ScriptFormat::Code | ScriptFormat::Data => false,
    }
}

/// Returns the deploy tool that the contents of a stack file suggest.
fn deploy_tool(text: &str) -> Option<Tool> {
    let is_comment = |at: usize| text[..at].rsplit('\n').next().is_some_and(|it| it.contains('#'));
    let mut mentions = memmem::find_iter(text.as_bytes(), DOKPLOY_NETWORK).take(100);
    mentions.any(|at| !is_comment(at)).then_some(Tool::Dokploy)
}
