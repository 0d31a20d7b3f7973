//! `swarm-plan unused`: lists the objects of a swarm that nothing uses, and the commands that
//! remove them.

use std::collections::BTreeSet;
use std::path::PathBuf;
use std::time::Duration;

use clap::Args;
use serde_json::Value;
use swarm_plan_core::source::Files;
use swarm_plan_core::stack::{Object, RefusingStep, verdict};
use swarm_plan_core::unused::{
    BranchAdditions, Declared, MAX_BRANCH_AGE, ObjectUsers, RESTORE_LOCK_SUFFIX, SpareReason,
    Swarm, Unused, removable,
};
use swarm_plan_project::remote::engine::{List, Session};
use swarm_plan_project::repository::disk::{Disk, branches, clock, is_yaml};

use crate::cli::args::{GlobalArgs, ListFormat};
use crate::cli::error::Error;
use crate::cli::outcome::Outcome;
use crate::cli::project::{OpenProjects, SearchDepth};
use crate::cli::swarm_args::EngineArgs;
use crate::cli::terminal::{self, Terminal};
use crate::output::UnusedReport;

#[derive(Debug, Args)]
pub(super) struct Arguments {
    #[command(flatten)]
    pub engine: EngineArgs,
    /// Output format
    #[arg(long, value_name = "FORMAT", default_value = "human")]
    pub format: ListFormat,
}

/// What the repository says about the objects of the swarm.
struct RepositoryObjects {
    root: PathBuf,
    declared: Declared,
    /// The number of stacks.
    stacks: usize,
    /// Those of their files that are not named like YAML, relative to the root.
    stack_files: BTreeSet<String>,
}

/// Runs `unused`: prints the configs, secrets and networks of a swarm that neither its services nor the repository's
/// stack files use, with the commands that remove them. Fails if the manager cannot be read.
pub(super) fn run(
    args: &Arguments,
    global: &GlobalArgs,
    terminal: &mut Terminal,
) -> Result<Outcome, Error> {
    let repository = declared_objects(global)?;

    let target = args.engine.target()?;
    let mut session = Session::open(&target)?;
    let place = target.to_string();
    if swarm_plan_project::remote::engine::may_hide_objects(&place) {
        terminal::complain(
            "Portainer can hide services from you, and they might use the listed objects; check \
             with an administrator's API key before you remove anything",
        );
    }

    let swarm = read_swarm(&mut session)?;
    let nodes = session.ask(List::Nodes)?.unwrap_or_default();
    // These are the kinds of objects that could not be checked.
    let mut unknown = forbidden_lists(&swarm);
    for list in &unknown {
        terminal::complain(&format!("cannot read the {list}: {place} forbids GET /{list}"));
    }

    let mut users = ObjectUsers::new(&swarm, &nodes, &repository.declared, session.now());
    let mut unused = removable(&swarm);
    // A failing service may be reverted to a version that needs an object. `kept` is a note about such objects.
    let kept = UnusedReport::kept_for_reverts(&unused, &users);
    // Drop every object whose removal could cost something.
    UnusedReport::keep_harmless(&mut unused, &users);

    // Cluster volumes can use secrets, so they are read only if a secret would be listed.
    if unused.iter().any(|it| it.object == Object::Secret) {
        users.volumes = session.cluster_volumes()?;
        UnusedReport::keep_harmless(&mut unused, &users);
        if users.volumes.is_none() {
            terminal::complain(&format!(
                "secrets are not checked, because cluster volumes can use them: {place} forbids GET /volumes"
            ));
            unknown.push("secrets");
        }
    }

    // The manager's clock has stamped the objects. A fixed time counts only if it is later, because builds set it to
    // that of their last commit.
    let now = Duration::from_millis(session.now()).max(clock::fixed_time().unwrap_or_default());
    spare_objects_of_coming_deploys(&mut unused, &repository, now);

    let nodes = host_names(&nodes);
    let report = UnusedReport {
        source: &place,
        unused: &unused,
        unknown: &unknown,
        nodes: &nodes,
        stacks: repository.stacks,
    };
    let swarm = args.engine.selection();
    match args.format {
        ListFormat::Json => {
            if let Some(kept) = &kept {
                terminal::tell(kept);
            }
            report.json_for(&swarm, terminal.out())?;
        }
        ListFormat::Human if global.quiet => {}
        ListFormat::Human => {
            report.human_for(&swarm, kept.as_deref(), terminal.room(), terminal.text())?;
        }
    }
    Ok(Outcome::Clean)
}

/// Marks the `unused` objects that no suggested command should remove, because a coming deploy may need them: they were
/// just created, a recent Git branch adds them to a stack file, or they are the lock of a database that awaits its
/// restore. `now` is the time since 1970.
fn spare_objects_of_coming_deploys(
    unused: &mut [Unused],
    repository: &RepositoryObjects,
    now: Duration,
) {
    let mut additions = BranchAdditions::default();
    // New objects are spared anyway, so only search the branches if there is an older one.
    if unused.iter().any(|it| !it.is_new(now)) {
        let files: Vec<&str> = repository.stack_files.iter().map(String::as_str).collect();
        let since = now.saturating_sub(MAX_BRANCH_AGE).as_secs();
        for edit in branches::recent_edits(&repository.root, &files, since) {
            additions.add(edit.branch, edit.old, edit.new);
        }
    }

    for object in unused {
        object.spared = if object.name.ends_with(RESTORE_LOCK_SUFFIX) {
            Some(SpareReason::RestoreLock)
        } else if object.is_new(now) {
            Some(SpareReason::New)
        } else {
            additions.branch_with(object).map(|it| SpareReason::Branch(it.to_owned()))
        };
    }
}

/// Reads the objects, and the services and tasks that can use them.
fn read_swarm(session: &mut Session) -> Result<Swarm, Error> {
    // Read the objects before their users, so that one that is created in between is never listed
    // as unused.
    let configs = session.ask(List::DatedConfigs)?;
    let secrets = session.ask(List::DatedSecrets)?;
    let networks = session.ask(List::DatedNetworks)?;

    // Without the services or the tasks, any object could be in use.
    let services = session.need(List::Services)?;
    let tasks = session.need(List::Tasks)?;
    Ok(Swarm { services, tasks, configs, secrets, networks })
}

fn forbidden_lists(swarm: &Swarm) -> Vec<&'static str> {
    let lists =
        [("configs", &swarm.configs), ("secrets", &swarm.secrets), ("networks", &swarm.networks)];
    lists.into_iter().filter(|(_, list)| list.is_none()).map(|(name, _)| name).collect()
}

/// Returns the sorted host names of the items of `GET /nodes`.
fn host_names(nodes: &[Value]) -> Vec<String> {
    let name = |it: &Value| Some(it.pointer("/Description/Hostname")?.as_str()?.to_owned());
    let mut names: Vec<String> = nodes.iter().filter_map(name).collect();
    names.sort();
    names
}

/// Returns the objects that the stack files of the repository declare.
///
/// The next deploy may need an object that no running service uses, such as a secret that was created in advance.
fn declared_objects(global: &GlobalArgs) -> Result<RepositoryObjects, Error> {
    let mut projects = OpenProjects::new(global)?;
    let here = projects.current_dir.clone();
    let project = projects.project_containing(&here, SearchDepth::Whole)?;
    let root = project.root.clone();
    let stacks = project.stacks.clone();
    let left_out: Vec<_> = project.left_out.iter().map(|it| root.join(&it.path)).collect();

    // A file that is skipped or cannot be loaded can still name an object, so its text counts.
    let mut declared = Declared::default();
    for bytes in left_out.iter().filter_map(|it| Disk.read(it).ok()) {
        declared.add_text(String::from_utf8_lossy(&bytes).into_owned());
    }

    for deployment in &stacks {
        let deploy = projects.deploy(&root, deployment)?;
        // The real deploy may set variables that are unset here, as in `name: site-${VERSION}`.
        let mut inputs = deploy.without_nodes().with_unknown_variables().read()?;
        let stack = inputs.load();
        declared.add(&inputs.name, &stack, &inputs.sources, &inputs.environment);

        let fails_to_load =
            verdict(&stack.problems).is_some_and(|it| it.step <= RefusingStep::Read);
        if fails_to_load {
            for (_, source) in inputs.sources.all() {
                declared.add_text(source.text.clone());
            }
        }
    }

    // The search of the Git branches covers all YAML files through a pattern, so only the other stack files need to be
    // named. That keeps Git's command line short.
    let files = stacks.iter().flat_map(|it| &it.files);
    let stack_files = files.filter(|it| !is_yaml(it.as_ref())).cloned().collect();
    Ok(RepositoryObjects { root, declared, stacks: stacks.len(), stack_files })
}
