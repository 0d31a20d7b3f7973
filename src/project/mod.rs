//! Which stacks a repository deploys, and in which combinations of files.
//!
//! The answer comes from the texts that deploy them, which are read and never run, from lists that tools
//! read, and from the look of a file where nothing names it.
//!
//! ```text
//! Tree ─ read ─▶ stack files, scripts ─ script, shell ─▶ ScriptFacts ─ resolve ─▶ deployments ─ gather, look ─▶ Found
//! ```

mod deployment;
mod earlier;
mod facts;
mod gather;
mod inventory;
mod kind;
mod locate;
mod look;
mod made;
mod marks;
mod neighbors;
mod open;
mod path;
mod placeholder;
mod read;
mod resolve;
mod scan;
mod script;
mod script_facts;
mod settings;
mod shell;
mod stack_file;
mod tree;
mod unknown;
mod world;

pub use deployment::{Deployment, Found, LeftOut, Origin, Reason};
pub use earlier::name_of;
pub(crate) use facts::DeployFacts;
pub use inventory::{Inventories, is_named_inventory};
pub use made::WithMade;
pub(crate) use neighbors::related_stacks;
pub use neighbors::{Home, deployed_by, neighbors};
pub use open::{Failure, Project, root_of};
pub use settings::{NAME, SettingsCache, SettingsFile, Unreadable, is_repository};
pub use tree::Tree;

use rustc_hash::FxHashSet;
use std::collections::BTreeMap;

use crate::project::facts::Discovered;
use crate::project::kind::Kind;
use crate::project::look::Around;
use crate::project::script::Script;
use crate::project::script_facts::ScriptFacts;
use crate::project::world::{Among, World};

/// The stacks that the files of a tree deploy, and the files with services that are none.
pub fn find(tree: &Tree) -> Found {
    let (stacks, left_out) = discover(tree);
    Found { deployments: stacks.into_iter().map(|it| it.stack).collect(), left_out }
}

/// Like [`find`], with the facts about each stack.
fn discover(tree: &Tree) -> (Vec<Discovered>, Vec<LeftOut>) {
    let texts = read::read(tree);
    let shells = texts
        .scripts
        .iter()
        .filter(|it| it.kind == Kind::Shell && script::mentions_deploy(&it.text));
    let shells: BTreeMap<_, _> = shells.map(|it| (it.path.clone(), it.text.clone())).collect();
    let names: Vec<&str> = shells.keys().map(|it| path::name(it)).collect();
    let starts = |it: &&Script| names.iter().any(|name| it.text.contains(name));
    let callers: Vec<&Script> = texts.silent.iter().filter(starts).collect();
    let mut world = World::new(tree, texts.stack_files, shells);
    let mut facts = ScriptFacts::default();
    for it in texts.scripts.iter().chain(callers) {
        script::find_deploys(&world, it, &mut facts);
    }
    let (mut found, mut unmade) = (Vec::new(), BTreeMap::new());
    for it in &facts.deploys {
        let resolved = resolve::resolve(&world, &facts, it);
        found.extend(resolved.deployments.into_iter().map(|done| (done, it.is_document)));
        for (files, missing) in resolved.unmade {
            unmade.extend(files.into_iter().map(|it| (it, missing.clone())));
        }
    }
    let mut deployments = gather::distinct(found);
    let around = around(&world, &facts, &deployments);
    let is_only = deployments.is_empty();
    if !tree.asked.is_empty() {
        deployments.retain(|it| it.stack.files.iter().any(|it| tree.is_asked(it)));
        world.read_all(deployments.iter().flat_map(|it| &it.stack.files));
    }
    let deployed: FxHashSet<String> =
        deployments.iter().flat_map(|it| it.stack.files.clone()).collect();
    let others = world.stack_files.iter().filter(|it| it.1.has_services && tree.is_asked(it.0));
    let others = others.filter(|it| !deployed.contains(it.0));
    let others = others.map(|(path, stack_file)| {
        let made = unmade.get(path).map(|it| Reason::MadeBase(placeholder::shown(it)));
        (path, made.or_else(|| look::reason(path, stack_file, &around)))
    });
    let (stacks, mut left_out) = look::stacks(&world, others.collect(), is_only);
    deployments.extend(stacks.into_iter().map(Discovered::from));
    left_out.extend(texts.nameless.into_iter().filter(|it| !deployed.contains(&it.path)));
    let bare =
        world.stack_files.iter().filter(|it| !it.1.has_services && look::is_called_stack(it.0));
    let bare = bare.filter(|it| !deployed.contains(it.0));
    left_out.extend(bare.map(|it| LeftOut { path: it.0.clone(), reason: Reason::NoServices }));
    left_out.sort_by(|a, b| a.path.cmp(&b.path));
    let made_names = gather::made_names(&world, &facts);
    let with_examples = gather::with_examples(tree);
    for it in &mut deployments {
        gather::complete(&world, &made_names, &with_examples, &mut it.stack);
        let from_signs = || it.stack.files.iter().find_map(|file| texts.signs.get(file).copied());
        it.facts.method.tool = it.facts.method.tool.or_else(from_signs);
    }
    let scripts: Vec<&Script> = texts.scripts.iter().chain(&texts.silent).collect();
    unknown::record(&world, &scripts, &facts.over_budget, &left_out, &mut deployments);
    deployments.sort_by(|a, b| a.stack.files.cmp(&b.stack.files));
    (deployments, left_out)
}

fn around(world: &World, facts: &ScriptFacts, deployments: &[Discovered]) -> Around {
    let folders =
        deployments.iter().flat_map(|it| &it.stack.files).map(|it| path::folder(it).to_owned());
    let started = facts.started.iter().flat_map(|(_, it)| {
        let found = world.find(&it.folders, &it.path, Among::StackFiles);
        found.into_iter().take(1).map(|it| it.path)
    });
    Around { folders: folders.collect(), started: started.collect() }
}
