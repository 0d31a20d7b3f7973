//! Finds the stacks that share a swarm, which are each other's *neighbors*, and the order of their deploys.
//!
//! A stack's *footprint* is what its neighbors need to know about it: its services and routes, and the networks,
//! secrets and configs that it creates or needs. The *chosen* stacks are those that the command is about.

use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;
use std::sync::Arc;

use swarm_plan_core::parallel::in_parallel;
use swarm_plan_core::stack::neighbors::SameSwarmEvidence;
use swarm_plan_lint::analysis::swarm::StackInSwarm;

use crate::deploy::footprint::{CreatedObjects, Footprint, LoadPurpose, LoadedStack};
use crate::deploy::{StackDeploy, Workspace, environments, shared_simulation};
use crate::repository::discovery::Origin;
use crate::repository::discovery::{DeploySite, Home, NeighborCandidate, related_stacks};
use crate::repository::disk::{absolute, is_handed_over, path_for_display};

/// Gives each `chosen` deploy its *neighbors*, which are the other stacks on its swarm, and its place in the simulation
/// that it shares with them. `others` are the remaining stacks of the repository.
///
/// Returns the chosen stacks that were parsed on the way, by index, so that their check need not parse them again.
/// Unreadable stacks are skipped here, and reported when they are checked.
pub fn link(
    chosen: &mut [StackDeploy],
    others: &[StackDeploy],
    workspace: &Workspace,
) -> BTreeMap<usize, LoadedStack> {
    environments::mark_shared_inventories(chosen, others);
    // A single stack has no neighbors.
    if chosen.len() + others.len() < 2 {
        return BTreeMap::new();
    }

    let mut related = assign_neighbors(chosen, others, NeighborGoal::CheckChosen, workspace);
    // A loaded stack has its own copy of its deploy. It needs the neighbors now, because it is simulated next.
    for (index, stack) in &mut related.loaded {
        stack.update_neighbors(&chosen[*index]);
    }

    for (index, place) in build_simulations(chosen, others, &related, workspace) {
        chosen[index].swarm.in_swarm = place;
    }
    for (index, stack) in &mut related.loaded {
        stack.inputs.deploy.swarm.in_swarm.clone_from(&chosen[*index].swarm.in_swarm);
    }
    related.loaded
}

/// Builds one simulation for each of the `related` swarms. Returns the indexes of the `chosen` deploys in those
/// swarms, each with its place in the simulation, or with `None` if it takes no part in it.
fn build_simulations(
    chosen: &[StackDeploy],
    others: &[StackDeploy],
    related: &Related,
    workspace: &Workspace,
) -> Vec<(usize, Option<StackInSwarm>)> {
    let Related { footprints, loaded, swarms } = related;
    // A swarm is a list of indexes into `candidates`, where the chosen deploys come first.
    let candidates: Vec<&StackDeploy> = chosen.iter().chain(others).collect();
    let is_chosen = |index: usize| index < chosen.len();
    // A member holds the service specs to simulate. It comes from the footprint or the parsed stack, if we have one.
    let loaded_member = |index: usize| {
        let from_footprint = footprints.get(&index).and_then(|footprint| footprint.member.clone());
        from_footprint.or_else(|| loaded.get(&index).map(|stack| Arc::new(stack.member())))
    };
    // If scripts deploy some stacks, a file that only looks like a stack might not run at all. The simulation
    // therefore treats stacks with less than the strongest evidence as guesses.
    let strongest_evidence =
        candidates.iter().map(|deploy| deploy.source.evidence).max().unwrap_or_default();

    let mut places = Vec::new();
    for swarm in swarms {
        let deploys: Vec<_> =
            swarm.iter().map(|&index| (candidates[index], is_chosen(index))).collect();
        let member_at = |position: usize| loaded_member(swarm[position]);
        let places_in_swarm =
            shared_simulation::join_swarm(&deploys, &member_at, strongest_evidence, workspace);
        places.extend(swarm.iter().copied().zip(places_in_swarm));
    }
    places.retain(|(index, _)| is_chosen(*index));
    places
}

/// Like [`link`], but adds no deploy to a swarm. Returns the swarms instead, each in the order of its deploys, as
/// indexes into `deploys` followed by `others`.
pub fn swarms(
    deploys: &mut [StackDeploy],
    others: &[StackDeploy],
    workspace: &Workspace,
) -> Vec<Vec<usize>> {
    environments::mark_shared_inventories(deploys, others);
    match deploys.len() + others.len() {
        count @ ..2 => vec![(0..count).collect()],
        _ => assign_neighbors(deploys, others, NeighborGoal::ListSwarms, workspace).swarms,
    }
}

/// Returns a number for each of some deploys without an inventory. Those that runs of scripts connect, directly or
/// not, have the same.
pub fn number_runs(deploys: &[StackDeploy], workspace: &Workspace) -> Vec<usize> {
    let is_live = false;
    let candidates = describe_candidates(&Vec::from_iter(deploys), is_live, workspace);
    let mut runs: Vec<usize> = (0..deploys.len()).collect();
    for (at, candidate) in candidates.iter().enumerate() {
        for (earlier, other) in candidates[..at].iter().enumerate() {
            let (own, joined) = (runs[at], runs[earlier]);
            if own != joined && candidate.tie(other) == Some(SameSwarmEvidence::Deployed) {
                runs.iter_mut().filter(|it| **it == own).for_each(|it| *it = joined);
            }
        }
    }
    runs
}

/// The result of loading the stacks that may share a swarm. Indexes are those of the chosen deploys,
/// followed by the others.
struct Related {
    footprints: BTreeMap<usize, Arc<Footprint>>,
    loaded: BTreeMap<usize, LoadedStack>,
    swarms: Vec<Vec<usize>>,
}

/// What the search for neighbors is for.
#[derive(Clone, Copy, PartialEq, Eq)]
enum NeighborGoal {
    /// The chosen stacks are checked next, so only their possible neighbors are loaded.
    CheckChosen,
    /// The caller only wants all stacks grouped into swarms, even if they have no inventory.
    ListSwarms,
}

/// Gives each `chosen` deploy its neighbors, and the external objects that those create before it is deployed.
///
/// Returns the swarms and everything that was loaded to find them. Indexes count through `chosen`, then `others`.
fn assign_neighbors(
    chosen: &mut [StackDeploy],
    others: &[StackDeploy],
    goal: NeighborGoal,
    workspace: &Workspace,
) -> Related {
    let candidates: Vec<&StackDeploy> = chosen.iter().chain(others).collect();
    let is_live = chosen.iter().any(|deploy| deploy.swarm.live.is_some());
    let descriptions = describe_candidates(&candidates, is_live, workspace);

    // A *footprint* is what other stacks need to know about a stack, such as its ports and networks. Making it means
    // parsing the stack, so `purpose_of` says what else to keep, to avoid parsing it again later: a chosen stack is
    // kept whole for its check, and one that shares the nodes of a chosen stack keeps its specs for the simulation.
    let only_lists_swarms = goal == NeighborGoal::ListSwarms;
    let chosen_inventories: BTreeSet<_> =
        chosen.iter().filter_map(|deploy| deploy.swarm.nodes.as_ref()).collect();
    let is_chosen = |index: usize| index < chosen.len();
    let purpose_of = |index: usize| {
        if only_lists_swarms {
            return LoadPurpose::FootprintOnly;
        }
        // An editor caches only footprints between edits, so it keeps no stack for the check.
        if is_chosen(index) && workspace.editor.is_none() {
            return LoadPurpose::Check;
        }

        let inventory = candidates[index].swarm.nodes.as_ref();
        let shares_chosen_nodes = inventory.is_some_and(|path| chosen_inventories.contains(path));
        // With `--live`, the specs are not needed, because the swarm shows the room that the stack takes up.
        if shares_chosen_nodes && !is_live {
            LoadPurpose::Simulation
        } else {
            LoadPurpose::FootprintOnly
        }
    };
    let load = |index: usize| load_footprint(candidates[index], purpose_of(index), workspace);

    let mut footprints: BTreeMap<usize, Arc<Footprint>> = BTreeMap::new();
    let mut loaded = BTreeMap::new();
    // `related_stacks` calls this once, with the indexes of the stacks that may share a swarm.
    let load_possible_neighbors = |needed: &[usize]| -> Vec<_> {
        let results = in_parallel(needed.to_vec(), load);
        for (&index, (footprint, stack)) in needed.iter().zip(results) {
            footprints.insert(index, footprint);
            loaded.extend(stack.map(|stack| (index, stack)));
        }
        footprints.values().map(|footprint| Arc::clone(&footprint.stack)).collect()
    };
    let relations = related_stacks(
        Arc::clone(&descriptions),
        chosen.len(),
        only_lists_swarms,
        load_possible_neighbors,
    );

    // Loaded alone, `shop` is rejected for an external secret that `infra` creates earlier. Load such a stack again,
    // with the objects of the earlier stacks present.
    let objects = Objects::new(&descriptions, &footprints);
    let reloaded = in_parallel(objects.stacks_to_reload(), |(index, created)| {
        let mut deploy = candidates[index].clone();
        deploy.swarm.created_earlier = Arc::new(created);
        let (footprint, _) = load_footprint(&deploy, purpose_of(index), workspace);
        (index, footprint)
    });

    for (index, (deploy, neighbors)) in chosen.iter_mut().zip(relations.neighbors).enumerate() {
        deploy.swarm.created_earlier = Arc::new(objects.created_before(index));
        deploy.swarm.neighbors = neighbors;
    }
    // These replace the footprints that were loaded without the objects of earlier stacks.
    footprints.extend(reloaded);
    Related { footprints, loaded, swarms: relations.swarms }
}

/// Like [`Footprint::load`], but an editor reuses the footprints that it has kept.
fn load_footprint(
    deploy: &StackDeploy,
    purpose: LoadPurpose,
    workspace: &Workspace,
) -> (Arc<Footprint>, Option<LoadedStack>) {
    if workspace.editor.is_some() {
        return (workspace.kept_footprint(deploy, purpose), None);
    }
    let (footprint, loaded) = Footprint::load(deploy, purpose, workspace);
    (Arc::new(footprint), loaded)
}

/// Collects the hints from which the search decides which deploys may share a swarm. No stack is parsed.
/// With `is_live`, all deploys go to the same running swarm.
fn describe_candidates(
    deploys: &[&StackDeploy],
    is_live: bool,
    workspace: &Workspace,
) -> Arc<[NeighborCandidate]> {
    // A home is a stack's name, files, deploy script and inventory.
    let homes: Vec<Home> = deploys.iter().map(|deploy| home(deploy, is_live)).collect();
    // To share a network, a stack needs `networks:`, and some stack must refer to a network as `external`.
    // A text search finds both words without parsing.
    let mentions: Vec<_> = homes.iter().map(|home| search_keywords(home, workspace)).collect();
    let any_mentions_external = mentions.iter().any(|mentions| mentions.external);

    let mut candidates = Vec::new();
    for ((home, deploy), mentions) in homes.into_iter().zip(deploys).zip(mentions) {
        let deployed_at = match &deploy.source.origin {
            Some(Origin::Deployed { path, line } | Origin::Settings { path, line }) => {
                Some((path.clone(), *line))
            }
            // No command or setting names the stack.
            _ => None,
        };
        let relative = |path: &PathBuf| {
            let path = super::full_path(path);
            path.strip_prefix(&deploy.source.root).unwrap_or(&path).to_string_lossy().into_owned()
        };
        candidates.push(NeighborCandidate {
            relative_files: home.files.iter().map(relative).collect(),
            env_files: deploy.all_env_files().map(relative).collect(),
            is_named_with_others: deploy.options.is_named_with_others,
            home,
            // The ways in which scripts deploy the stack.
            routes: deploy.site().routes.to_vec(),
            may_share_network: mentions.networks && any_mentions_external,
            evidence: deploy.source.evidence,
            // `is_listed` holds for any `[[stacks]]` entry in the settings. `is_declared` also needs
            // `discover = false`, which makes that list complete.
            is_listed: matches!(
                deploy.source.origin,
                Some(crate::repository::discovery::Origin::Settings { .. })
            ),
            is_declared: deploy.source.is_in_complete_list,
            is_for_development: deploy.source.node_signs.is_for_development,
            place: deployed_at,
            later_images: deploy.swarm.later_images.clone(),
        });
    }
    candidates.into()
}

/// The networks, secrets and configs that deploys create and need.
struct Objects<'a> {
    members: &'a [NeighborCandidate],
    footprints: &'a BTreeMap<usize, Arc<Footprint>>,
    /// The deploys that create each network, secret and config.
    creators: [BTreeMap<&'a str, Vec<usize>>; 3],
}

impl<'a> Objects<'a> {
    fn new(
        members: &'a [NeighborCandidate],
        footprints: &'a BTreeMap<usize, Arc<Footprint>>,
    ) -> Self {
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
    fn stacks_to_reload(&self) -> Vec<(usize, CreatedObjects)> {
        self.footprints
            .iter()
            .filter(|(_, footprint)| {
                footprint.member.as_ref().is_some_and(|it| it.has_refused_services)
            })
            .map(|(at, _)| (*at, self.created_before(*at)))
            .filter(|(_, created)| *created != CreatedObjects::default())
            .collect()
    }

    /// Returns the networks, secrets and configs that the deploy at index `own` needs, and that another deploy may
    /// create before it.
    fn created_before(&self, own: usize) -> CreatedObjects {
        let Some(footprint) = self.footprints.get(&own) else { return CreatedObjects::default() };
        let member = &self.members[own];
        let is_earlier = |at: &usize| {
            let other = &self.members[*at];
            let may_share_swarm = || member.tie(other).is_some();
            // If the order of two deploys is unknown, the other one may come first.
            *at != own && may_share_swarm() && !member.is_before(other)
        };

        // Both `lists` and `creators` have an item for each kind: networks, secrets and configs.
        let lists = footprint.needed.lists();
        let [networks, secrets, configs] = [0, 1, 2].map(|kind| {
            let is_created = |name: &&String| {
                self.creators[kind]
                    .get(name.as_str())
                    .is_some_and(|creators| creators.iter().any(is_earlier))
            };
            lists[kind].iter().filter(is_created).cloned().collect()
        });
        CreatedObjects { networks, secrets, configs }
    }
}

impl StackDeploy {
    /// Returns what shows where the stack runs. The commands of a document are only examples.
    pub fn site(&self) -> DeploySite<'_> {
        DeploySite {
            nodes: self.swarm.nodes.as_deref(),
            routes: if self.script().is_some() { &self.source.routes } else { &[] },
            is_for_development: self.source.node_signs.is_for_development,
        }
    }
}

/// Returns the home of a deploy. With `is_live`, all deploys are compared with the same running swarm.
fn home(deploy: &StackDeploy, is_live: bool) -> Home {
    let files = deploy.source.files.iter().map(|it| absolute(it).unwrap_or_else(|_| it.clone()));
    let nodes = if is_live { Some(PathBuf::new()) } else { deploy.swarm.nodes.clone() };
    Home {
        name: deploy.source.name.clone().unwrap_or_default(),
        by: deploy.script().map(|it| deploy.source.root.join(it)),
        files: files.collect(),
        nodes,
        is_named: deploy.options.is_named || deploy.swarm.has_disputed_port,
    }
}

/// Which of these words the files of a stack have. A stack without them need not be loaded to find its networks.
struct Mentions {
    networks: bool,
    external: bool,
}

/// Searches the text of a stack's files for `networks` and `external`. That shows, without parsing them, whether the
/// stack can share a network with another.
fn search_keywords(home: &Home, workspace: &Workspace) -> Mentions {
    // Standard input (`-`) and a shell's `<(…)` can be read only once, so they are not searched.
    let files = home.files.iter().filter(|it| !it.ends_with("-") && !is_handed_over(it));
    let read = |path: &PathBuf| {
        let bytes = workspace.files.read(path).inspect_err(|error| {
            log::debug!(
                "cannot search {} for shared networks: {}",
                path_for_display(path),
                error.kind()
            );
        });
        bytes.ok()
    };
    let texts: Vec<_> = files.filter_map(read).collect();
    let has =
        |word: &str| texts.iter().any(|it| memchr::memmem::find(it, word.as_bytes()).is_some());
    Mentions { networks: has("networks"), external: has("external") }
}
