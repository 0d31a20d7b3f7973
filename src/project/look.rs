//! Files that nothing deploys: which of them are stacks all the same, and why the others are none.

use rustc_hash::FxHashSet;
use std::collections::BTreeSet;

use crate::disk::discover::{Kind, kind_of};
use crate::project::deployment::{Deployment, LeftOut, Reason};
use crate::project::kind::is_vendored;
use crate::project::path;
use crate::project::stack_file::StackFile;
use crate::project::world::World;

/// What is known of a repository when a file is looked at.
pub(super) struct Around {
    /// The folders of stacks that something deploys.
    pub(super) folders: BTreeSet<String>,
    /// Files that Compose starts.
    pub(super) started: BTreeSet<String>,
}

/// Names of folders, and parts of names, that say that nobody deploys what lies there.
const SAMPLES: [&str; 22] = [
    "template",
    "templates",
    "example",
    "examples",
    "sample",
    "samples",
    "attic",
    "archive",
    "archives",
    "archived",
    "old",
    "deprecated",
    "test",
    "tests",
    "fixtures",
    "testdata",
    "demo",
    "demos",
    "docs",
    "backup",
    "unused",
    "disabled",
];

/// Words in a file's name that say that it is for one machine.
const LOCAL: [&str; 12] = [
    "dev",
    "devel",
    "development",
    "local",
    "test",
    "tests",
    "testing",
    "ci",
    "debug",
    "build",
    "e2e",
    "localhost",
];

/// Why a file is no stack; none where it looks like one.
pub(super) fn reason(file: &str, stack_file: &StackFile, around: &Around) -> Option<Reason> {
    let folder = path::folder(file);
    let is_near = around.folders.contains(folder);
    if stack_file.is_template {
        return Some(Reason::Template);
    }
    let name = path::name(file).to_ascii_lowercase();
    let words: Vec<&str> = name.split(|it: char| !it.is_alphanumeric()).collect();
    let is_among_stacks = folder.split('/').any(|it| it == "stacks");
    // Under `stacks`, these are names of stacks.
    let is_stack_name = |it: &str| is_among_stacks && matches!(it, "docs" | "backup");
    let is_sample =
        |it: &str| SAMPLES.contains(&it) && !is_stack_name(it) || it.starts_with("legacy");
    if is_vendored(file)
        || file.split('/').any(|it| it.starts_with('.'))
        || !is_near && folder.split('/').any(|it| is_sample(&it.to_ascii_lowercase()))
        || words.iter().any(|it| matches!(*it, "example" | "sample" | "template"))
    {
        return Some(Reason::Sample);
    }
    if around.started.contains(file)
        || stack_file.builds
        || words.iter().any(|it| LOCAL.contains(it))
    {
        return Some(Reason::Development);
    }
    if stack_file.is_partial || words.contains(&"override") {
        return Some(Reason::Override);
    }
    // Beside what is deployed one sign is enough, and where nothing is.
    let enough = if is_near || around.folders.is_empty() { 1 } else { 2 };
    if stack_file.signs >= enough || is_called_stack(file) || is_among_stacks {
        return None;
    }
    Some(if stack_file.is_unreadable { Reason::Unreadable } else { Reason::NoSign })
}

/// Returns whether a file cannot be deployed and its name says that it is for one machine.
pub(super) fn is_only_local(world: &World, file: &str) -> bool {
    let mut words = file.split(|it: char| !it.is_alphanumeric());
    world.stack_files.get(file).is_some_and(|it| it.builds) && words.any(|it| LOCAL.contains(&it))
}

/// Whether a file's name says that it is for a swarm.
pub(super) fn is_called_stack(file: &str) -> bool {
    kind_of(path::name(file).as_ref()) == Some(Kind::Stack)
}

/// The files that look like stacks, each on top of the file that its name says it adds to, and those that
/// are none. Where a repository would be left without any stack, less is enough.
pub(super) fn stacks(
    world: &World,
    files: Vec<(&String, Option<Reason>)>,
    is_only: bool,
) -> (Vec<Deployment>, Vec<LeftOut>) {
    let mut found = Vec::new();
    let mut left_out = Vec::new();
    let is_only = is_only && files.iter().all(|it| it.1.is_some());
    for (file, reason) in files {
        let stack_file = world.stack_files.get(file);
        let beside = base(world, file);
        // What is called a stack and stands alone has forgotten its image.
        let is_alone = beside.is_none() && is_called_stack(file);
        let base = beside.filter(|_| stack_file.is_some_and(|it| it.lacks_images));
        let is_override = path::name(file).contains(".override.");
        let is_stack = match &reason {
            None => true,
            Some(Reason::Override) => {
                let adds = stack_file.is_some_and(|it| it.signs > 0) && (base.is_some() || is_only);
                !is_override && (adds || is_alone)
            }
            Some(Reason::NoSign) => is_only && stack_file.is_some_and(|it| it.has_deploy),
            _ => false,
        };
        if is_stack {
            found.push(base.into_iter().chain([file.clone()]).collect::<Vec<_>>());
        } else if let Some(reason) = reason {
            left_out.push(LeftOut { path: file.clone(), reason });
        }
    }
    let bases: FxHashSet<String> =
        found.iter().filter(|it| it.len() > 1).map(|it| it[0].clone()).collect();
    found.retain(|it| it.len() > 1 || !bases.contains(&it[0]));
    left_out.retain(|it| !bases.contains(&it.path));
    let all = found.into_iter().map(|files| Deployment { files, ..Deployment::default() });
    (all.collect(), left_out)
}

/// The file that another adds to by its name: `docker-compose.yml` for `docker-compose.prod.yml`.
fn base(world: &World, file: &str) -> Option<String> {
    let name = path::name(file);
    let (base, rest) = name.split_once('.')?;
    if !rest.contains('.')
        || !["compose", "docker-compose", "docker-stack", "stack"].contains(&base)
    {
        return None;
    }
    let beside = ["yml", "yaml"].map(|it| path::join(path::folder(file), &format!("{base}.{it}")));
    beside.into_iter().find(|it| world.stack_files.get(it).is_some_and(|it| it.has_services))
}
