//! Finds the stacks that share a swarm, and the order of their deploys.

use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;
use std::sync::Arc;

use crate::deploy::{StackDeploy, Workspace, together};
use crate::disk::{absolute, is_handed_over};
use crate::parallel::in_parallel;
use crate::project::Origin;
use crate::project::{Home, Member, Route, related_stacks};
use crate::source::{Named, Sources};
use crate::stack::model::{Text, is_true, text};
use crate::stack::neighbors::{NeighborStack, Neighbors, of_stack};
use crate::stack::{FileObject, Stack};
use crate::swarm::convert::Existing;

/// The names of the objects that deploys create.
#[derive(Clone, Debug, Default)]
pub(crate) struct Created {
    networks: BTreeSet<String>,
    secrets: BTreeSet<String>,
    configs: BTreeSet<String>,
}

impl Created {
    /// Returns the objects of a stack called `name` that are external, or else those that it creates.
    fn of(stack: &Stack, name: &str, external: bool) -> Self {
        let real = |key: &str, own: Option<&Text>| match text(own) {
            "" => format!("{name}_{key}"),
            own => own.to_owned(),
        };
        let objects = |all: &[Named<FileObject>]| {
            let all = all.iter().filter(|it| is_true(&it.external) == external);
            all.map(|it| real(&it.name, it.value.name.as_ref())).collect()
        };
        // Docker creates only the networks that services use.
        let attached = stack.services.iter().flat_map(|it| &it.networks);
        let mut used: BTreeSet<&str> = attached.map(|it| it.name.as_str()).collect();
        used.extend(stack.services.iter().any(|it| it.networks.is_empty()).then_some("default"));
        let networks = used.into_iter().filter_map(|key| {
            let declared =
                stack.networks.iter().find(|it| it.name.value == key).map(|it| &it.value);
            let is_wanted = declared.is_some_and(|it| is_true(&it.external)) == external;
            is_wanted.then(|| real(key, declared.and_then(|it| it.name.as_ref())))
        });
        Self {
            networks: networks.collect(),
            secrets: objects(&stack.secrets),
            configs: objects(&stack.configs),
        }
    }

    fn lists(&self) -> [&BTreeSet<String>; 3] {
        [&self.networks, &self.secrets, &self.configs]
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
        self.lists().iter().any(|it| it.contains(name))
    }
}

/// What other deploys need to know about one, besides its [`NeighborStack`].
#[derive(Default)]
struct Footprint {
    created: Created,
    needed: Created,
    loaded: Option<Loaded>,
}

/// A stack as its deploy loads it, and the sources that it refers to.
pub(crate) type Loaded = (Sources, Stack);

/// The size of the largest stack that is kept in memory after it was loaded for its neighbors.
const MAX_KEPT_BYTES: usize = 32 << 10;

/// Gives each deploy its neighbors among `deploys` and `others`, which are the stacks of the repository
/// that the user has not chosen.
///
/// Unreadable stacks are skipped here, and reported when they are checked. Returns the stacks that
/// need not be loaded again, by their indexes in `deploys`.
pub(crate) fn introduce(
    deploys: &mut [StackDeploy],
    others: &[StackDeploy],
    workspace: &Workspace,
) -> BTreeMap<usize, Loaded> {
    if deploys.len() + others.len() < 2 {
        return BTreeMap::new();
    }
    let (loaded, swarms) = relate(deploys, others, false, workspace);
    let all: Vec<&StackDeploy> = deploys.iter().chain(others).collect();
    let strongest = all.iter().map(|it| it.evidence).max().unwrap_or_default();
    let mut seats = Vec::new();
    for swarm in swarms {
        let members: Vec<_> = swarm.iter().map(|at| (all[*at], *at < deploys.len())).collect();
        seats.extend(swarm.into_iter().zip(together::seats(&members, strongest, workspace)));
    }
    for (at, seat) in seats {
        if let Some(deploy) = deploys.get_mut(at) {
            deploy.seat = seat;
        }
    }
    loaded
}

/// Like [`introduce`], but seats no deploy. Returns the swarms instead, each in the order of its deploys, as
/// indexes into `deploys` followed by `others`.
pub(crate) fn swarms(
    deploys: &mut [StackDeploy],
    others: &[StackDeploy],
    workspace: &Workspace,
) -> Vec<Vec<usize>> {
    match deploys.len() + others.len() {
        count @ ..2 => vec![(0..count).collect()],
        _ => relate(deploys, others, true, workspace).1,
    }
}

fn relate(
    deploys: &mut [StackDeploy],
    others: &[StackDeploy],
    needs_swarms: bool,
    workspace: &Workspace,
) -> (BTreeMap<usize, Loaded>, Vec<Vec<usize>>) {
    let all: Vec<&StackDeploy> = deploys.iter().chain(others).collect();
    let is_live = deploys.iter().any(|it| it.live.is_some());
    let homes: Vec<Home> = all.iter().map(|it| home(it, is_live)).collect();
    let mentions: Vec<_> = homes.iter().map(|it| mentions_networks(it, workspace)).collect();
    let has_external = mentions.iter().any(|it| it.1);
    let members = homes.iter().zip(&all).zip(mentions).map(|((home, deploy), (networks, _))| {
        // The commands of a document are only examples.
        let routes = if home.by.is_some() { &deploy.routes[..] } else { &[] };
        Member {
            home,
            routes,
            may_share_network: networks && has_external,
            evidence: deploy.evidence,
            place: match &deploy.from {
                Some(Origin::Deployed { path, line } | Origin::Settings { path, line }) => {
                    Some((path.as_str(), *line))
                }
                _ => None,
            },
        }
    });
    let members: Vec<Member> = members.collect();
    let mut footprints: BTreeMap<usize, Footprint> = BTreeMap::new();
    let related = related_stacks(&members, deploys.len(), needs_swarms, |indices| {
        let loaded = in_parallel(indices.to_vec(), |index| {
            load(all[index], index < deploys.len(), workspace)
        });
        let (stacks, more): (Vec<_>, Vec<_>) = loaded.into_iter().unzip();
        footprints.extend(indices.iter().copied().zip(more));
        stacks
    });
    let loaded =
        footprints.iter_mut().filter_map(|(at, it)| Some((*at, it.loaded.take()?))).collect();
    let objects = Objects::new(&members, footprints);
    let created: Vec<_> = (0..deploys.len()).map(|it| objects.created(it)).collect();
    for ((deploy, neighbors), created) in deploys.iter_mut().zip(related.neighbors).zip(created) {
        deploy.created_earlier = Arc::new(created);
        deploy.neighbors = Arc::new(Neighbors(neighbors));
    }
    (loaded, related.swarms)
}

/// The networks, secrets and configs that deploys create and need.
struct Objects<'a> {
    members: &'a [Member<'a>],
    footprints: BTreeMap<usize, Footprint>,
    /// The deploys that create each network, secret and config.
    creators: [BTreeMap<String, Vec<usize>>; 3],
}

impl<'a> Objects<'a> {
    fn new(members: &'a [Member], footprints: BTreeMap<usize, Footprint>) -> Self {
        let mut creators: [BTreeMap<String, Vec<usize>>; 3] = Default::default();
        for (at, footprint) in &footprints {
            for (index, names) in creators.iter_mut().zip(footprint.created.lists()) {
                for name in names {
                    index.entry(name.clone()).or_default().push(*at);
                }
            }
        }
        Self { members, footprints, creators }
    }

    /// Returns the objects that a deploy needs and that another may create before it.
    fn created(&self, own: usize) -> Created {
        let Some(footprint) = self.footprints.get(&own) else { return Created::default() };
        let member = &self.members[own];
        let is_earlier = |at: &usize| {
            let other = &self.members[*at];
            *at != own && member.tie(other).is_some() && !member.is_before(other)
        };
        let lists = footprint.needed.lists();
        let [networks, secrets, configs] = [0, 1, 2].map(|kind| {
            let is_created = |it: &&String| {
                self.creators[kind].get(*it).is_some_and(|it| it.iter().any(is_earlier))
            };
            lists[kind].iter().filter(is_created).cloned().collect()
        });
        Created { networks, secrets, configs }
    }
}

impl StackDeploy {
    /// Whether two deploys have different inventories or targets, or exclude each other.
    pub(crate) fn is_apart_from(&self, other: &Self) -> bool {
        let meets = |own: &Route| other.routes.iter().any(|it| own.meets(it));
        let has_routes = !self.routes.is_empty() && !other.routes.is_empty();
        self.nodes.as_ref().zip(other.nodes.as_ref()).is_some_and(|it| it.0 != it.1)
            || has_routes && !self.routes.iter().any(meets)
    }
}

/// Returns the home of a deploy. With `is_live`, all deploys are compared with the same running swarm.
fn home(deploy: &StackDeploy, is_live: bool) -> Home {
    let files = deploy.files.iter().map(|it| absolute(it).unwrap_or_else(|_| it.clone()));
    let nodes = if is_live { Some(PathBuf::new()) } else { deploy.nodes.clone() };
    Home {
        name: deploy.name.clone().unwrap_or_default(),
        by: deploy.script().map(|it| deploy.root.join(it)),
        files: files.collect(),
        nodes,
        is_named: deploy.is_named,
    }
}

/// Returns whether the files of a stack have the words `networks` and `external`. A stack without them
/// need not be loaded to find its networks.
fn mentions_networks(home: &Home, workspace: &Workspace) -> (bool, bool) {
    let files = home.files.iter().filter(|it| !it.ends_with("-") && !is_handed_over(it));
    let texts: Vec<_> = files.filter_map(|it| workspace.files.read(it).ok()).collect();
    let has =
        |word: &str| texts.iter().any(|it| memchr::memmem::find(it, word.as_bytes()).is_some());
    (has("networks"), has("external"))
}

/// Loads the facts that other stacks need about a stack. Skips pipes, which can be read only once.
fn load(
    deploy: &StackDeploy,
    is_chosen: bool,
    workspace: &Workspace,
) -> (NeighborStack, Footprint) {
    // Stacks can share their first file.
    let Some(last) = deploy.files.last() else { return Default::default() };
    if !deploy.is_repeatable() {
        return Default::default();
    }
    let Ok(mut inputs) = deploy.without_nodes().read_from(workspace) else {
        return Default::default();
    };
    let stack = inputs.load();
    // An editor has absolute paths, which are too long for a message.
    let file = last.file_name().filter(|_| inputs.in_editor).unwrap_or(last.as_os_str());
    let neighbor = of_stack(&stack, &inputs.name, &file.to_string_lossy());
    let [created, needed] = [false, true].map(|it| Created::of(&stack, &inputs.name, it));
    let bytes: usize = inputs.sources.all().map(|it| it.1.text.len()).sum();
    let is_same = deploy.nodes.is_none() && deploy.live.is_none() && deploy.lookups.are_off();
    let loaded =
        (is_chosen && is_same && bytes < MAX_KEPT_BYTES).then_some((inputs.sources, stack));
    (neighbor, Footprint { created, needed, loaded })
}
