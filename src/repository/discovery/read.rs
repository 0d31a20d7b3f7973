//! Reads and classifies the files that are relevant to discovery, on several threads.

use std::collections::BTreeMap;
use std::ffi::OsString;
use std::path::PathBuf;
use std::sync::{Arc, LazyLock, Mutex, PoisonError};
use std::thread;

use memchr::memmem;
use rustc_hash::FxHashMap;

use crate::deployers::{DOKPLOY_NETWORK, Tool};
use crate::repository::discovery::builds::mentions_build;
use crate::repository::discovery::deployment::{LeftOut, Reason};
use crate::repository::discovery::kind::{Kind, kind};
use crate::repository::discovery::path;
use crate::repository::discovery::purpose::Purposes;
use crate::repository::discovery::script::budget::MAX_SCRIPT;
use crate::repository::discovery::script::{self, Script, read_script};
use crate::repository::discovery::skipped::{is_stack_template, may_be_template};
use crate::repository::discovery::stack_file::{StackFile, resembles_stack};
use crate::repository::discovery::tree::Tree;
use crate::repository::disk::discover;

const THREADS: usize = 4;

#[derive(Debug, Default)]
pub(super) struct ClassifiedFiles {
    pub(super) stack_files: BTreeMap<String, StackFile>,
    /// The texts of the stack files of ordinary size.
    pub(super) stack_texts: FxHashMap<String, Arc<str>>,
    /// The files that mention a deploy, sorted by path.
    pub(super) scripts: Vec<Script>,
    /// The files that do not mention a deploy but may call a script that does, or write one of its files.
    pub(super) possible_callers: Vec<Script>,
    /// The files that are named like stack files but have no services, and the templates that are not named like YAML.
    pub(super) set_aside: Vec<LeftOut>,
    /// The stack files whose content shows which tool deploys them.
    pub(super) tools: BTreeMap<String, Tool>,
}

/// Reads the stack files of a tree, and its scripts and documents if the caller `needs_scripts`.
pub(super) fn read(tree: &Tree, needs_scripts: bool) -> ClassifiedFiles {
    let mut files = ClassifiedFiles::default();
    let mut wanted: Vec<(&String, Kind)> = Vec::new();
    for path in &tree.files {
        match kind(path) {
            Some(kind) if needs_scripts || kind == Kind::Yaml => wanted.push((path, kind)),
            Some(_) => {}
            None => files.set_aside.extend(template(tree, path)),
        }
    }

    let size = wanted.len().div_ceil(THREADS).max(200);
    let all = |part: &[(&String, Kind)]| -> Vec<_> {
        part.iter().map(|it| classify(tree, it.0, it.1)).collect()
    };
    let parts: Vec<_> = if wanted.len() <= size {
        vec![all(&wanted)]
    } else {
        thread::scope(|scope| {
            let parts: Vec<_> =
                wanted.chunks(size).map(|part| scope.spawn(move || all(part))).collect();
            parts.into_iter().filter_map(|it| it.join().ok()).collect()
        })
    };

    for (path, class) in parts.into_iter().flatten().flatten() {
        match class {
            FileClass::StackFile(it, text) => {
                files
                    .tools
                    .extend(text.as_deref().and_then(deploy_tool).map(|it| (path.clone(), it)));
                files.stack_texts.extend(text.map(|it| (path.clone(), it)));
                files.stack_files.insert(path, it);
            }
            FileClass::Script(_) | FileClass::PossibleCaller(_) if !needs_scripts => {}
            FileClass::Script(it) => files.scripts.push(it),
            FileClass::PossibleCaller(it) => files.possible_callers.push(it),
            FileClass::NoServices => {
                files.set_aside.push(LeftOut { path, reason: Reason::NoServices });
            }
        }
    }
    files
}

/// Returns a file of no known kind as skipped, if it is the template of a stack.
fn template(tree: &Tree, path: &str) -> Option<LeftOut> {
    let is_template = may_be_template(path)
        && !Purposes::default().is_illustration(path)
        && is_stack_template(path, &tree.text_to_guess(path)?);
    is_template.then(|| LeftOut { path: path.to_owned(), reason: Reason::Template })
}

enum FileClass {
    StackFile(StackFile, Option<Arc<str>>),
    Script(Script),
    PossibleCaller(Script),
    NoServices,
}

fn classify(tree: &Tree, path: &str, kind: Kind) -> Option<(String, FileClass)> {
    // A large file is read only if its name shows that it is a script or a stack file.
    let is_script = matches!(kind, Kind::Make | Kind::Just)
        || kind == Kind::Shell && path::name(path).contains('.');
    let named = discover::kind_of(path::name(path).as_ref());
    let size = if is_script { 0 } else { tree.texts.size(&tree.path(path)).unwrap_or(0) };
    if size > MAX_SCRIPT as u64 {
        let stack_file = named.and_then(|_| StackFile::read(&tree.text_to_guess(path)?));
        let is_stack = named == Some(discover::Kind::Stack);
        let stack_file = stack_file.or_else(|| is_stack.then(StackFile::broken))?;
        return Some((path.to_owned(), FileClass::StackFile(stack_file, None)));
    }
    let exact = (kind == Kind::Yaml).then(|| tree.text(path)).flatten();
    let text = exact.or_else(|| read_script(tree, path))?;
    if kind == Kind::Yaml {
        let glanced = (!tree.is_asked(path)).then(|| StackFile::glance(&text)).flatten();
        let read = glanced
            .map(|it| (it, text.as_str().into()))
            .or_else(|| summary(tree.path(path), &text));
        if let Some((stack_file, text)) = read {
            return Some((path.to_owned(), FileClass::StackFile(stack_file, Some(text))));
        }
        if (resembles_stack(path, &text) || named.is_some() && text.contains("deploy:"))
            && !script::lists(path, kind, &text)
            && StackFile::hides_services(&text)
        {
            return Some((path.to_owned(), FileClass::StackFile(StackFile::broken(), None)));
        }
    }
    let mentions_deploy = script::mentions_deploy(&text)
        || script::lists(path, kind, &text)
        || matches!(kind, Kind::Shell | Kind::Make | Kind::Yaml) && mentions_build(&text)
        || kind != Kind::Document && memmem::find(text.as_bytes(), b"swarm join").is_some()
        // Compose commands matter too: a file that Compose starts is not a stack, but one that it
        // renders may be.
        || !matches!(kind, Kind::Document | Kind::Data) && memmem::find(text.as_bytes(), b"compose").is_some();
    let is_called_stack = named == Some(discover::Kind::Stack);
    let may_start = match kind {
        Kind::Yaml => path.starts_with('.') || text.contains(" dest:") && !is_called_stack,
        Kind::Document => path::name(path).to_lowercase().starts_with("readme"),
        Kind::Shell | Kind::Make | Kind::Just => true,
        Kind::Terraform | Kind::Code | Kind::Data => false,
    };
    if !mentions_deploy && may_start {
        let script = Script { path: path.to_owned(), kind, text };
        return Some((path.to_owned(), FileClass::PossibleCaller(script)));
    }
    if is_called_stack && StackFile::is_meant(&text) {
        return Some((path.to_owned(), FileClass::StackFile(StackFile::broken(), None)));
    }
    if !mentions_deploy {
        return is_called_stack.then(|| (path.to_owned(), FileClass::NoServices));
    }
    let script = Script { path: path.to_owned(), kind, text };
    Some((path.to_owned(), FileClass::Script(script)))
}

/// The most stack files whose summaries are kept.
const MAX_KEPT: usize = 10_000;

/// Returns the summary and the text of the stack file at an absolute path. The next search, in another
/// revision or after an edit, parses only the files that differ.
fn summary(path: PathBuf, text: &str) -> Option<(StackFile, Arc<str>)> {
    type Kept = FxHashMap<OsString, (StackFile, Arc<str>)>;
    static KEPT: LazyLock<Mutex<Kept>> = LazyLock::new(Mutex::default);
    let kept = || KEPT.lock().unwrap_or_else(PoisonError::into_inner);
    if let Some(known) = kept().get(path.as_os_str()).filter(|it| *it.1 == *text) {
        return Some(known.clone());
    }
    let read = (StackFile::read(text)?, text.into());
    let mut kept = kept();
    if kept.len() >= MAX_KEPT {
        kept.clear();
    }
    kept.insert(path.into(), read.clone());
    Some(read)
}

/// Returns the deploy tool that the contents of a stack file suggest.
fn deploy_tool(text: &str) -> Option<Tool> {
    let is_comment = |at: usize| text[..at].rsplit('\n').next().is_some_and(|it| it.contains('#'));
    let mut mentions = memmem::find_iter(text.as_bytes(), DOKPLOY_NETWORK).take(100);
    mentions.any(|at| !is_comment(at)).then_some(Tool::Dokploy)
}
