//! Finds the stacks that share a swarm, and the order of their deploys.

use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;
use std::sync::Arc;

use swarm_plan_core::parallel::in_parallel;

use crate::deploy::footprint::{Created, Footprint, Loaded, Purpose};
use crate::deploy::{StackDeploy, Workspace, together};
use crate::repository::discovery::Origin;
use crate::repository::discovery::{Home, Member, Site, related_stacks};
use crate::repository::disk::{absolute, is_handed_over};

/// Gives each deploy its neighbors among `deploys` and `others`, which are the stacks of the repository
/// that the user has not chosen.
///
/// Unreadable stacks are skipped here, and reported when they are checked. Returns the stacks that
/// need not be loaded again, by their indexes in `deploys`.
pub(crate) fn link(
    deploys: &mut [StackDeploy],
    others: &[StackDeploy],
    workspace: &Workspace,
) -> BTreeMap<usize, Loaded> {
    if deploys.len() + others.len() < 2 {
        return BTreeMap::new();
    }

    let needs_swarms = false;
    let Related { footprints, mut loaded, swarms } =
        relate(deploys, others, needs_swarms, workspace);
    for (index, stack) in &mut loaded {
        stack.update_neighbors(&deploys[*index]);
    }

    // A swarm is a list of indexes into `candidates`, where the chosen deploys come first.
    let candidates: Vec<&StackDeploy> = deploys.iter().chain(others).collect();
    let is_chosen = |index: usize| index < deploys.len();
    let known_member = |index: usize| {
        let of_other = footprints.get(&index).and_then(|it| it.member.clone());
        of_other.or_else(|| loaded.get(&index).map(|it| Arc::new(it.member())))
    };
    let strongest = candidates.iter().map(|it| it.evidence).max().unwrap_or_default();

    let mut places = Vec::new();
    for swarm in swarms {
        let members: Vec<_> =
            swarm.iter().map(|&index| (candidates[index], is_chosen(index))).collect();
        let known = |position: usize| known_member(swarm[position]);
        let joined = together::join_swarm(&members, &known, strongest, workspace);
        places.extend(swarm.iter().copied().zip(joined));
    }

    for (index, in_swarm) in places {
        if let Some(deploy) = deploys.get_mut(index) {
            deploy.in_swarm = in_swarm;
        }
    }
    // A loaded stack has its own copy of its deploy.
    for (index, stack) in &mut loaded {
        stack.inputs.deploy.in_swarm.clone_from(&deploys[*index].in_swarm);
    }
    loaded
}

/// Like [`link`], but adds no deploy to a swarm. Returns the swarms instead, each in the order of its deploys, as
/// indexes into `deploys` followed by `others`.
pub(crate) fn swarms(
    deploys: &mut [StackDeploy],
    others: &[StackDeploy],
    workspace: &Workspace,
) -> Vec<Vec<usize>> {
    match deploys.len() + others.len() {
        count @ ..2 => vec![(0..count).collect()],
        _ => relate(deploys, others, true, workspace).swarms,
    }
}

/// The result of loading the stacks that may share a swarm. Indexes are those of the chosen deploys,
/// followed by the others.
struct Related {
    footprints: BTreeMap<usize, Arc<Footprint>>,
    loaded: BTreeMap<usize, Loaded>,
    swarms: Vec<Vec<usize>>,
}

/// Loads the stacks that may share a swarm, and tells the `deploys` their neighbors and the objects that these create.
fn relate(
    deploys: &mut [StackDeploy],
    others: &[StackDeploy],
    needs_swarms: bool,
    workspace: &Workspace,
) -> Related {
    let candidates: Vec<&StackDeploy> = deploys.iter().chain(others).collect();
    let is_live = deploys.iter().any(|it| it.live.is_some());
    let members = members(&candidates, is_live, workspace);

    // A chosen stack is loaded for its own check, and another on the same nodes for the simulation.
    let inventories: BTreeSet<_> = deploys.iter().filter_map(|it| it.nodes.as_ref()).collect();
    let is_chosen = |index: usize| index < deploys.len();
    let purpose_of = |index: usize| match &candidates[index].nodes {
        _ if needs_swarms => Purpose::None,
        _ if is_chosen(index) && workspace.editor.is_none() => Purpose::Check,
        Some(nodes) if !is_live && inventories.contains(nodes) => Purpose::Simulation,
        _ => Purpose::None,
    };
    let load = |index: usize| load_footprint(candidates[index], purpose_of(index), workspace);

    // The search asks for the stacks that it needs, and only those are loaded.
    let mut footprints = BTreeMap::new();
    let mut loaded = BTreeMap::new();
    let related = related_stacks(Arc::clone(&members), deploys.len(), needs_swarms, |needed| {
        let results = in_parallel(needed.to_vec(), load);
        for (&index, (footprint, stack)) in needed.iter().zip(results) {
            footprints.insert(index, footprint);
            loaded.extend(stack.map(|stack| (index, stack)));
        }
        footprints.values().map(|it: &Arc<Footprint>| Arc::clone(&it.stack)).collect()
    });

    let objects = Objects::new(&members, &footprints);
    // Docker may refuse a service only for lack of an object that an earlier deploy creates.
    let refused = objects.created_for_refused();
    let reloaded = in_parallel(refused, |(index, created)| {
        let deploy =
            StackDeploy { created_earlier: Arc::new(created), ..candidates[index].clone() };
        let (footprint, _) = load_footprint(&deploy, purpose_of(index), workspace);
        (index, footprint)
    });

    for (index, (deploy, neighbors)) in deploys.iter_mut().zip(related.neighbors).enumerate() {
        deploy.created_earlier = Arc::new(objects.created(index));
        neighbors.set_routing(footprints.iter().map(|(other, it)| (*other, it.routing.clone())));
        deploy.neighbors = neighbors;
    }
    footprints.extend(reloaded);
    Related { footprints, loaded, swarms: related.swarms }
}

/// Like [`Footprint::load`], but an editor reuses the footprints that it has kept.
fn load_footprint(
    deploy: &StackDeploy,
    purpose: Purpose,
    workspace: &Workspace,
) -> (Arc<Footprint>, Option<Loaded>) {
    if workspace.editor.is_some() {
        return (workspace.kept_footprint(deploy, purpose), None);
    }
    let (footprint, loaded) = Footprint::load(deploy, purpose, workspace);
    (Arc::new(footprint), loaded)
}

/// Describes the deploys for the search for their swarms, without loading them.
fn members(deploys: &[&StackDeploy], is_live: bool, workspace: &Workspace) -> Arc<[Member]> {
    let homes: Vec<Home> = deploys.iter().map(|it| home(it, is_live)).collect();
    let mentions: Vec<_> = homes.iter().map(|it| mentions(it, workspace)).collect();
    let has_external = mentions.iter().any(|it| it.external);

    let mut members = Vec::new();
    for ((home, deploy), mentions) in homes.into_iter().zip(deploys).zip(mentions) {
        let place = match &deploy.from {
            Some(Origin::Deployed { path, line } | Origin::Settings { path, line }) => {
                Some((path.clone(), *line))
            }
            _ => None,
        };
        members.push(Member {
            home,
            routes: deploy.site().routes.to_vec(),
            may_share_network: mentions.networks && has_external,
            evidence: deploy.evidence,
            is_declared: deploy.is_declared,
            is_for_development: deploy.node_signs.is_for_development,
            place,
        });
    }
    members.into()
}

/// The networks, secrets and configs that deploys create and need.
struct Objects<'a> {
    members: &'a [Member],
    footprints: &'a BTreeMap<usize, Arc<Footprint>>,
    /// The deploys that create each network, secret and config.
    creators: [BTreeMap<&'a str, Vec<usize>>; 3],
}

impl<'a> Objects<'a> {
    fn new(members: &'a [Member], footprints: &'a BTreeMap<usize, Arc<Footprint>>) -> Self {
        let mut creators: [BTreeMap<&'a str, Vec<usize>>; 3] = Default::default();
        for (at, footprint) in footprints {
            for (index, names) in creators.iter_mut().zip(footprint.created.lists()) {
                for name in names {
                    index.entry(name).or_default().push(*at);
                }
            }
        }
        Self { members, footprints, creators }
    }

    /// Returns each deploy with a refused service for which another may create objects, with these objects.
    fn created_for_refused(&self) -> Vec<(usize, Created)> {
        self.footprints
            .iter()
            .filter(|(_, footprint)| {
                footprint.member.as_ref().is_some_and(|it| it.has_refused_services)
            })
            .map(|(at, _)| (*at, self.created(*at)))
            .filter(|(_, created)| *created != Created::default())
            .collect()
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
                self.creators[kind].get(it.as_str()).is_some_and(|it| it.iter().any(is_earlier))
            };
            lists[kind].iter().filter(is_created).cloned().collect()
        });
        Created { networks, secrets, configs }
    }
}

impl StackDeploy {
    /// Returns what shows where the stack runs. The commands of a document are only examples.
    pub(crate) fn site(&self) -> Site<'_> {
        Site {
            nodes: self.nodes.as_deref(),
            routes: if self.script().is_some() { &self.routes } else { &[] },
            is_for_development: self.node_signs.is_for_development,
        }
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
        is_named: deploy.is_named || deploy.has_disputed_port,
    }
}

/// Which of these words the files of a stack have. A stack without them need not be loaded to find its networks.
struct Mentions {
    networks: bool,
    external: bool,
}

fn mentions(home: &Home, workspace: &Workspace) -> Mentions {
    let files = home.files.iter().filter(|it| !it.ends_with("-") && !is_handed_over(it));
    let texts: Vec<_> = files.filter_map(|it| workspace.files.read(it).ok()).collect();
    let has =
        |word: &str| texts.iter().any(|it| memchr::memmem::find(it, word.as_bytes()).is_some());
    Mentions { networks: has("networks"), external: has("external") }
}
