//! Finds the stacks that share a swarm, and the order of their deploys.

use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;
use std::sync::Arc;

use crate::analysis::prepare;
use crate::deploy::{Deploy, Workspace, is_stdin};
use crate::disk::{absolute, is_handed_over};
use crate::parallel::in_parallel;
use crate::project::{Home, Origin, related_stacks};
use crate::stack::neighbors::{NeighborStack, Neighbors, of_stack};
use crate::swarm::convert::Existing;
use crate::swarm::spec::Specs;

/// Above this number of stacks, a shared deploy script does not make stacks neighbors, because
/// each neighbor is read twice.
const MAX_BY_SCRIPT: usize = 200;

/// The names of the objects that deploys create.
#[derive(Clone, Debug, Default)]
pub(crate) struct Created {
    networks: BTreeSet<String>,
    secrets: BTreeSet<String>,
    configs: BTreeSet<String>,
}

impl Created {
    fn of(specs: &Specs) -> Self {
        Self {
            networks: specs.networks.keys().cloned().collect(),
            secrets: specs.secrets.iter().map(|it| it.name.clone()).collect(),
            configs: specs.configs.iter().map(|it| it.name.clone()).collect(),
        }
    }

    fn extend(&mut self, other: &Self) {
        self.networks.extend(other.networks.iter().cloned());
        self.secrets.extend(other.secrets.iter().cloned());
        self.configs.extend(other.configs.iter().cloned());
    }

    /// Adds the objects to the lists of a swarm. An unknown list stays unknown.
    pub(crate) fn add_to(&self, existing: &mut Existing) {
        if let Some(networks) = &mut existing.networks {
            for name in &self.networks {
                networks.entry(name.clone()).or_insert_with(|| "swarm".to_owned());
            }
        }
        let lists =
            [(&mut existing.secrets, &self.secrets), (&mut existing.configs, &self.configs)];
        for (list, created) in lists {
            if let Some(list) = list {
                let missing: Vec<_> = created.iter().filter(|it| !list.contains(it)).collect();
                list.extend(missing.into_iter().cloned());
            }
        }
    }

    /// Whether a deploy creates a network, secret or config of this name.
    pub(crate) fn contains(&self, name: &str) -> bool {
        [&self.networks, &self.secrets, &self.configs].iter().any(|it| it.contains(name))
    }
}

/// Gives each deploy its neighbors: the stacks with the same nodes, those that the same script
/// deploys, and, if `are_named`, all that the user names in one command.
///
/// Unreadable stacks are skipped here, and reported when they are checked.
pub(crate) fn introduce(deploys: &mut [Deploy], are_named: bool, workspace: &Workspace) {
    if deploys.len() < 2 {
        return;
    }
    let uses_scripts = deploys.len() <= MAX_BY_SCRIPT;
    let homes: Vec<Home> = deploys.iter().map(|it| home(it, are_named, uses_scripts)).collect();
    let mut created = BTreeMap::new();
    let related = related_stacks(&homes, |indices| {
        let loaded = in_parallel(indices.to_vec(), |index| load(&deploys[index], workspace));
        let (stacks, objects): (Vec<_>, Vec<_>) = loaded.into_iter().unzip();
        created.extend(indices.iter().copied().zip(objects));
        stacks
    });
    let mut order = Order::new(workspace);
    for (index, others) in related.into_iter().enumerate().filter(|it| !it.1.is_empty()) {
        let mut earlier = Created::default();
        for (other, _) in &others {
            let is_later = homes[index].by == homes[*other].by
                && order.is_before(&homes[index], &deploys[index], &deploys[*other]);
            if let Some(objects) = created.get(other).filter(|_| !is_later) {
                earlier.extend(objects);
            }
        }
        deploys[index].created_earlier = Arc::new(earlier);
        deploys[index].neighbors = Arc::new(Neighbors(others.into_iter().map(|it| it.1).collect()));
    }
}

/// Sorts deploys by the script that deploys them and their line in it. The others keep their order.
pub(crate) fn sort_by_deploy_order(deploys: &mut [Deploy]) {
    deploys.sort_by_cached_key(|deploy| match &deploy.from {
        Some(Origin::Deployed { path, line } | Origin::Settings { path, line }) => {
            (false, path.clone(), *line)
        }
        _ => (true, String::new(), 0),
    });
}

/// Reads the order of deploy commands from their scripts.
struct Order<'a> {
    workspace: &'a Workspace,
    /// The indentation of each line of a script; `None` for an empty line.
    indents: BTreeMap<PathBuf, Vec<Option<usize>>>,
}

impl<'a> Order<'a> {
    fn new(workspace: &'a Workspace) -> Self {
        Self { workspace, indents: BTreeMap::new() }
    }

    /// Whether the script of `home` certainly deploys `first` before `second`. That needs both
    /// commands in one block: two Make targets or two functions can run in any order.
    fn is_before(&mut self, home: &Home, first: &Deploy, second: &Deploy) -> bool {
        let line = |deploy: &Deploy| match deploy.from {
            Some(Origin::Deployed { line, .. }) => line.checked_sub(1),
            _ => None,
        };
        let (Some(script), Some(first), Some(second)) = (&home.by, line(first), line(second))
        else {
            return false;
        };
        let indents = self.indents.entry(script.clone()).or_insert_with(|| {
            let bytes = self.workspace.files.read(script).unwrap_or_default();
            let indent = |line: &str| line.find(|it: char| !it.is_whitespace());
            String::from_utf8_lossy(&bytes).lines().map(indent).collect()
        });
        let Some([start, rest @ ..]) = indents.get(first..=second) else { return false };
        rest.last() == Some(start) && rest.iter().flatten().all(|it| Some(*it) >= *start)
    }
}

fn home(deploy: &Deploy, is_named: bool, uses_script: bool) -> Home {
    let files = deploy.files.iter().map(|it| absolute(it).unwrap_or_else(|_| it.clone()));
    let files: Vec<PathBuf> = files.collect();
    // The path of the script starts at the repository's root, or at the searched directory.
    let script = deploy.script().filter(|_| uses_script);
    let parents = files.first().into_iter().flat_map(|it| it.ancestors().skip(1));
    let by = script.and_then(|script| parents.map(|it| it.join(script)).find(|it| it.is_file()));
    let nodes = if deploy.live.is_some() { Some(PathBuf::new()) } else { deploy.nodes.clone() };
    Home { name: deploy.name.clone().unwrap_or_default(), by, files, nodes, is_named }
}

/// Loads the facts that other stacks need about a stack. Skips pipes, which can be read only once.
fn load(deploy: &Deploy, workspace: &Workspace) -> (NeighborStack, Created) {
    let Some(first) = deploy.files.first() else { return Default::default() };
    if deploy.files.iter().any(|it| is_stdin(it) || is_handed_over(it)) {
        return Default::default();
    }
    let Ok(inputs) = deploy.without_nodes().read_from(workspace) else {
        return Default::default();
    };
    let side = prepare(&mut inputs.sources.clone(), inputs.context());
    // An editor has absolute paths, which are too long for a message.
    let file = first.file_name().filter(|_| inputs.in_editor).unwrap_or(first.as_os_str());
    (of_stack(&side.stack, &inputs.name, &file.to_string_lossy()), Created::of(&side.specs))
}
