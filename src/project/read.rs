//! Reads the files that may say something, each once, on several threads.

use std::collections::BTreeMap;
use std::thread;

use memchr::memmem;

use crate::disk::discover;
use crate::project::deployment::{LeftOut, Reason};
use crate::project::kind::{Kind, kind};
use crate::project::path;
use crate::project::script::budget::MAX_SCRIPT;
use crate::project::script::{self, Script, read_script};
use crate::project::stack_file::StackFile;
use crate::project::tree::Tree;
use crate::tools::{DOKPLOY_NETWORK, Tool};

const THREADS: usize = 4;

#[derive(Debug, Default)]
pub(super) struct Texts {
    pub(super) stack_files: BTreeMap<String, StackFile>,
    /// What mentions a deploy, in the order of the paths.
    pub(super) scripts: Vec<Script>,
    /// What says nothing itself, and may start a script that does.
    pub(super) silent: Vec<Script>,
    /// What is called like a stack and has no services.
    pub(super) nameless: Vec<LeftOut>,
    /// The stack files whose content shows which tool deploys them.
    pub(super) signs: BTreeMap<String, Tool>,
}

pub(super) fn read(tree: &Tree) -> Texts {
    let wanted: Vec<(&String, Kind)> =
        tree.files.iter().filter_map(|it| Some((it, kind(it)?))).collect();
    let size = wanted.len().div_ceil(THREADS).max(200);
    let all = |part: &[(&String, Kind)]| -> Vec<_> {
        part.iter().map(|it| one(tree, it.0, it.1)).collect()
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
    let mut texts = Texts::default();
    for (path, found) in parts.into_iter().flatten().flatten() {
        match found {
            Found::StackFile(it, sign) => {
                texts.signs.extend(sign.map(|tool| (path.clone(), tool)));
                texts.stack_files.insert(path, it);
            }
            Found::Script(it) => texts.scripts.push(it),
            Found::Silent(it) => texts.silent.push(it),
            Found::Nothing => texts.nameless.push(LeftOut { path, reason: Reason::NoServices }),
        }
    }
    texts
}

enum Found {
    StackFile(StackFile, Option<Tool>),
    Script(Script),
    Silent(Script),
    Nothing,
}

fn one(tree: &Tree, path: &str, kind: Kind) -> Option<(String, Found)> {
    // A large file is read only if its name shows that it is a script, so that it can be reported.
    let is_script = matches!(kind, Kind::Make | Kind::Just)
        || kind == Kind::Shell && path::name(path).contains('.');
    if !is_script && tree.texts.size(&tree.path(path)).is_ok_and(|it| it > MAX_SCRIPT as u64) {
        return None;
    }
    let exact = (kind == Kind::Yaml).then(|| tree.text(path)).flatten();
    let text = exact.or_else(|| read_script(tree, path))?;
    if kind == Kind::Yaml
        && let Some(stack_file) = (!tree.is_asked(path))
            .then(|| StackFile::glance(&text))
            .flatten()
            .or_else(|| StackFile::read(&text))
    {
        return Some((path.to_owned(), Found::StackFile(stack_file, sign(&text))));
    }
    let mentions_deploy = script::mentions_deploy(&text)
        || script::lists(path, kind, &text)
        // What Compose starts is no stack, and what it renders may be one.
        || !matches!(kind, Kind::Document | Kind::Data) && memmem::find(text.as_bytes(), b"compose").is_some();
    let may_start = match kind {
        Kind::Yaml => path.starts_with('.'),
        Kind::Document => path::name(path).to_lowercase().starts_with("readme"),
        Kind::Shell | Kind::Make | Kind::Just => true,
        Kind::Terraform | Kind::Code | Kind::Data => false,
    };
    if !mentions_deploy && may_start {
        let script = Script { path: path.to_owned(), kind, text };
        return Some((path.to_owned(), Found::Silent(script)));
    }
    let is_called_stack =
        discover::kind_of(path::name(path).as_ref()) == Some(discover::Kind::Stack);
    if is_called_stack && StackFile::is_meant(&text) {
        return Some((path.to_owned(), Found::StackFile(StackFile::broken(), None)));
    }
    if !mentions_deploy {
        return is_called_stack.then(|| (path.to_owned(), Found::Nothing));
    }
    let script = Script { path: path.to_owned(), kind, text };
    Some((path.to_owned(), Found::Script(script)))
}

/// Returns the tool that the content of a stack file points to.
fn sign(text: &str) -> Option<Tool> {
    let is_comment = |at: usize| text[..at].rsplit('\n').next().is_some_and(|it| it.contains('#'));
    let mut mentions = memmem::find_iter(text.as_bytes(), DOKPLOY_NETWORK).take(100);
    mentions.any(|at| !is_comment(at)).then_some(Tool::Dokploy)
}
