//! Finds the old and the new side of each stack that the command line names.

use std::cmp::Reverse;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use swarm_plan_core::cluster::snapshot::Snapshot;
use swarm_plan_core::source::normalize_path;
use swarm_plan_lint::behavior::traefik::polling::RunningProxies;
use swarm_plan_project::change::swarm_values::RealSwarm;
use swarm_plan_project::deploy::lookups;
use swarm_plan_project::deploy::report::{Baseline, StacksToCheck};
use swarm_plan_project::deploy::{self, LiveSwarm, StackDeploy, Workspace, neighbors};
use swarm_plan_project::repository::discovery::root_of;
use swarm_plan_project::repository::disk::Disk;
use swarm_plan_project::repository::disk::path_for_display;
use swarm_plan_project::repository::disk::revision::TreeSource;
use swarm_plan_project::repository::phase::Phase;

use crate::cli::args::GlobalArgs;
use crate::cli::diff::arguments::{Arguments, PathSide};
use crate::cli::diff::pair::{OldSideSource, StackPair, UnattributedChange};
use crate::cli::diff::revision;
use crate::cli::diff::{earlier_values, operands};
use crate::cli::error::Error;
use crate::cli::project::OpenProjects;
use crate::cli::verify::RunningSpecs;
use crate::cli::{check, choose, live};
use crate::output::{PlanFormat, in_saved_form};

/// The stacks to compare.
pub(super) struct Sides {
    pub pairs: Vec<StackPair>,
    /// Whether the report is about one stack, and not an overview.
    pub one: bool,
    pub rest: UnattributedChange,
    /// The files that any stack of the repository has as secrets, if the report shows the lines of configs.
    pub secret_files: Vec<PathBuf>,
    /// With `--script`, the services of the running swarm.
    pub running: RunningSpecs,
}

/// Finds the old and the new version of each stack that `diff` compares. Without a stack on the command line, these are
/// all stacks below the current directory.
///
/// The old side is one of three things, tried in this order: a single file, a tree (a revision or a directory), or a
/// swarm (a snapshot or the running one). In the result, `one` asks for the report of a single stack instead of an
/// overview, and `rest` has the parts of the change that belong to no stack.
pub(super) fn sides(
    args: &Arguments,
    projects: &mut OpenProjects,
    global: &GlobalArgs,
) -> Result<Sides, Error> {
    let (old_file, words) = split_words(args)?;
    let is_live =
        old_file.is_none() && !args.has_old_tree() && args.snapshot.is_none() && args.git.is_none();
    if is_live && !args.was.is_empty() {
        return Err(Error::usage(
            "`--was` needs a revision or a file to compare with, as in `diff main`; a swarm has its own old values",
        ));
    }
    if is_live {
        projects.connection = args.live.engine.connection();
    }
    let workspace = Workspace::of(projects.texts.clone());
    let (old, mut deploys) = choose_stacks(old_file, words, args, projects, global)?;
    earlier_values::apply(&args.was, &mut deploys, &workspace)?;
    // A report that shows the lines of configs must not print a file that any stack has as a secret.
    let secret_files = if args.shows_lines(global) {
        let others = projects.others(&deploys, args.stack.nodes.as_ref());
        files_of_secrets(deploys.iter().cloned().chain(others), &workspace)
    } else {
        Vec::new()
    };
    lookups::enable(&mut deploys, &workspace.files, args.deploy.images, None, global.quiet);

    // A single file is compared, so there is exactly one deploy.
    if let Some(mut old) = old {
        // The values of `--was` belong to the old side.
        if let (OldSideSource::Revision { deploy: Some(earlier), .. }, [new]) =
            (&mut old, &deploys[..])
        {
            earlier.adopt_earlier_values(new);
        }
        let pair = StackPair { workspace, ..StackPair::new(old, deploys.pop()) };
        return Ok(Sides {
            pairs: vec![pair],
            one: true,
            rest: UnattributedChange::default(),
            secret_files,
            running: RunningSpecs::default(),
        });
    }

    // The stacks that are not compared can still conflict with those that are.
    let others = projects.others(&deploys, args.stack.nodes.as_ref());
    let is_named = !words.is_empty() || !args.stack.files.is_empty() || args.stack.name.is_some();
    if args.has_old_tree() {
        // `check` reports a baseline that cannot be read.
        let baselines = Baseline::all(
            args.baseline.as_deref(),
            &deploys,
            &projects.texts.checkout,
            in_saved_form,
        )
        .unwrap_or_default();
        let today = StacksToCheck { chosen: deploys, others, baselines, workspace };
        let (pairs, rest) = revision::pairs(today, is_named, args, global, projects)?;
        // An edit to a skipped file is worth a report even without a stack. JSON and `--exit-code` only describe
        // stacks, so they would say that nothing has changed.
        let needs_stack = args.format == PlanFormat::Json || args.is_saved() || args.exit_code;
        if pairs.is_empty() && (needs_stack || rest.findings.is_empty()) {
            return Err(check::no_stacks(&args.stack, projects));
        }
        let one = is_named && pairs.len() == 1;
        return Ok(Sides { pairs, one, rest, secret_files, running: RunningSpecs::default() });
    }

    if deploys.is_empty() {
        return Err(check::no_stacks(&args.stack, projects));
    }
    let mut sides = against_swarm(deploys, &others, &workspace, args, global)?;
    sides.secret_files = secret_files;
    if args.compares_whole_swarm() {
        // If discovery stopped at a limit, a running stack may have a file that was not found.
        sides.rest.gaps = projects.given_up(&projects.current_dir.clone())?.exceeded_limits();
    }
    Ok(sides)
}

/// Finds the stacks of the new side of `diff`, and applies the options of the command line to them. `words` are the
/// arguments that choose stacks.
///
/// If a single file is compared, there is exactly one stack, and its old side is returned too. That is `old_file` for
/// `diff old.yml new.yml`, or the revision for `diff main /tmp/new.yml`. Otherwise, the first result is `None`.
fn choose_stacks(
    old_file: Option<&Path>,
    words: &[PathBuf],
    args: &Arguments,
    projects: &mut OpenProjects,
    global: &GlobalArgs,
) -> Result<(Option<OldSideSource>, Vec<StackDeploy>), Error> {
    let _phase = Phase::start("choosing the stacks");

    let (old, mut deploys) = if let Some(name) = &args.git
        && let Some(PathSide::NewFile(path)) = &args.path_side
    {
        let (old, new) = revision_and_file(name, path, args, projects, global)?;
        (Some(old), vec![new])
    } else if let Some(path) = old_file {
        (
            Some(OldSideSource::File(path.to_owned())),
            vec![choose::one(words, &args.stack, projects)?],
        )
    } else {
        (None, choose::all(words, &args.stack, projects)?)
    };

    for deploy in &mut deploys {
        // `-c` names files that no stack has. If they replace those of a known stack, keep its script and variables.
        if deploy.options.is_unrelated_to_repository && args.has_old_tree() {
            adopt_known_deploy(deploy, args, projects)?;
        }
        deploy.options.requested_flags = args.deploy.flags(args.prune);
        deploy.options.levels.engine = args.engine;
        if args.script.is_some() {
            *deploy = std::mem::take(deploy).with_release_script();
        }
    }
    args.rules.apply(&mut deploys)?;
    Ok((old, deploys))
}

/// If the repository deploys a stack with the name of the `-c` files, uses that deploy with only its files replaced.
/// The stack then keeps its script, its variables and its neighbors.
fn adopt_known_deploy(
    given: &mut StackDeploy,
    args: &Arguments,
    projects: &mut OpenProjects,
) -> Result<(), Error> {
    let name = given.stack_name();
    let files: Vec<_> = given.source.files.iter().map(|it| deploy::full_path(it)).collect();
    let shared_files = |known: &StackDeploy| {
        known.source.files.iter().filter(|it| files.contains(&deploy::full_path(it))).count()
    };

    let namesakes =
        choose::named(Path::new(&name), projects)?.into_iter().filter(|it| it.stack_name() == name);
    let Some(known) = namesakes.min_by_key(|it| Reverse(shared_files(it))) else { return Ok(()) };
    // Without `-s`, the name is only that of the directory, and can match by chance.
    if given.source.name.is_none() && shared_files(&known) == 0 {
        return Ok(());
    }

    *given = known.with_given_files(given.source.files.clone()).with_name(name);
    choose::with_options(given, &args.stack);
    Ok(())
}

/// Returns the stack of the revision `name`, and the same deploy with the file at `path` instead of its own.
fn revision_and_file(
    name: &str,
    path: &Path,
    args: &Arguments,
    projects: &OpenProjects,
    global: &GlobalArgs,
) -> Result<(OldSideSource, StackDeploy), Error> {
    let root = root_of(&projects.current_dir, &Disk);
    let mut earlier = operands::open(&root, &TreeSource::Commit(name.to_owned()), args, global)?;
    let deploy = choose::one(&[], &args.stack, &mut earlier)?;

    let new = deploy.clone().with_files(vec![path.to_owned()]).with_name(deploy.stack_name());
    let old = OldSideSource::Revision {
        deploy: Some(Box::new(deploy)),
        files: earlier.texts,
        name: name.to_owned(),
    };
    Ok((old, new))
}

/// Returns the absolute paths of the files from which some `deploys` create secrets. One that cannot be read has none.
fn files_of_secrets(
    deploys: impl Iterator<Item = StackDeploy>,
    workspace: &Workspace,
) -> Vec<PathBuf> {
    let mut paths = Vec::new();
    for mut inputs in deploys.flat_map(|it| it.read_from(workspace)) {
        let stack = inputs.load();
        let directory = inputs.working_dir.join(&stack.working_dir);
        let files = stack.secrets.iter().filter_map(|it| it.value.file.as_ref());
        paths.extend(files.map(|it| normalize_path(&directory.join(&it.value))));
    }
    paths
}

/// Returns the sides for `diff --live` and `--snapshot`, in which the swarm is the old side of every deploy. `others`
/// are the stacks of the repository that are not compared, but can conflict with those that are.
fn against_swarm(
    mut deploys: Vec<StackDeploy>,
    others: &[StackDeploy],
    workspace: &Workspace,
    args: &Arguments,
    global: &GlobalArgs,
) -> Result<Sides, Error> {
    let (old, running) = read_swarm_as_old_side(&mut deploys, args, global)?;
    // A running manager can also look up images, which shows whether a tag has moved.
    if let OldSideSource::Live(_, swarm) = &old {
        let manager = (args.live.engine.target()?, swarm.shown.clone());
        lookups::enable(
            &mut deploys,
            &workspace.files,
            args.deploy.images,
            Some(manager),
            global.quiet,
        );
    }
    neighbors::link(&mut deploys, others, workspace);

    // `diff --live` without a stack describes the whole swarm, even if the repository has only one stack.
    let is_overview = args.compares_whole_swarm() && args.is_for_people();
    let one = deploys.len() == 1 && !is_overview;
    // The stacks share the parsed inventory.
    let workspace = Workspace::disk();
    let pair =
        |new| StackPair { workspace: workspace.clone(), ..StackPair::new(old.clone(), Some(new)) };
    Ok(Sides {
        pairs: deploys.into_iter().map(pair).collect(),
        one,
        rest: UnattributedChange::default(),
        secret_files: Vec::new(),
        running,
    })
}

/// Splits the positional arguments of `diff` into the old stack file, if there is one, and the words that choose the
/// stacks of the new side.
fn split_words(args: &Arguments) -> Result<(Option<&Path>, &[PathBuf]), Error> {
    if let Some(PathSide::OldFile(path)) = &args.path_side {
        return Ok((Some(path), &[]));
    }

    let has_old = args.has_old_tree() || args.snapshot.is_some();
    if has_old && args.live.live {
        return Err(Error::usage("`--live` cannot be used together with `--git` or `--snapshot`"));
    }

    let has_old = has_old || args.live.live;
    let has_c_option = !args.stack.files.is_empty();
    match args.sides.as_slice() {
        // `diff old.yml -c new.yml`
        [old] if has_c_option && !has_old && old.is_file() => Ok((Some(old), &[])),
        // `diff --live` or `diff --live shop`
        words @ ([] | [_]) => Ok((None, words)),
        // `diff --git main --changed shop blog`
        words if !has_c_option && args.git.is_some() && args.changed => Ok((None, words)),
        // `diff old.yml new.yml`
        [old, new @ ..] if !has_c_option && !has_old => Ok((Some(old), new)),
        _ => Err(Error::usage(
            "pass 2 stack files, or 1 with `--git REVISION`, `--snapshot FILE` or `--live`",
        )),
    }
}

/// Reads the swarm that `diff` compares with: the file of `--snapshot`, or else the running one. Its nodes replace the
/// inventory of each deploy, except that `--nodes` wins over a snapshot. Also returns [`Sides::running`].
fn read_swarm_as_old_side(
    deploys: &mut [StackDeploy],
    args: &Arguments,
    global: &GlobalArgs,
) -> Result<(OldSideSource, RunningSpecs), Error> {
    let _phase = Phase::start("reading the swarm");

    if let Some(path) = &args.snapshot {
        let snapshot = Snapshot::read(&deploy::read_text(path)?).map_err(|reason| {
            Error::usage(format!("{} is not a snapshot: {reason}", path_for_display(path)))
        })?;
        let workspace = Workspace::disk();
        for deploy in deploys {
            // Keep what a snapshot cannot know about the nodes, such as their zones and shared paths.
            if args.stack.nodes.is_none() {
                deploy.keep_inventory(&workspace);
            }
            deploy.swarm.nodes = Some(args.stack.nodes.as_ref().unwrap_or(path).clone());
            // As for a running swarm, read the env files that Git ignores from this machine.
            deploy.options.absent_env_files = deploy::AbsentEnvFiles::ReadIfIgnored;
        }
        return Ok((
            OldSideSource::Snapshot(Arc::new(snapshot), path.clone()),
            RunningSpecs::default(),
        ));
    }

    let mut snapshot = match live::snapshot(&args.live.engine, global) {
        // Without `--live`, the user has named no old side, and the swarm is only the default. They may have meant a
        // comparison with Git, so suggest that if the manager cannot be read.
        Err(Error::Engine(error)) if !args.live.live => {
            let alternative = if operands::is_outside_git(Path::new(".")) {
                "To compare two files instead, run `swarm-plan diff OLD.yml NEW.yml`."
            } else {
                "To compare with the last commit instead, add `--git HEAD`."
            };
            return Err(Error::usage(format!("{error}\n{alternative}")));
        }
        snapshot => snapshot?,
    };

    // Sort the lists, so that the report does not depend on the order in which the Engine has sent them.
    snapshot.sort();
    // `--script` records the services as they run, so take them before their secrets are hidden.
    let running = match &snapshot.services {
        Some(services) if args.script.is_some() => RunningSpecs::of(services),
        _ => RunningSpecs::default(),
    };
    let proxies = RunningProxies::of_snapshot(&snapshot);
    let state = if args.stack.show_secrets {
        RealSwarm::as_it_is(&snapshot, snapshot.source.clone())
    } else {
        RealSwarm::hiding(&mut snapshot)
    };

    let swarm = LiveSwarm::as_snapshot(&snapshot, args.live.engine.selection());
    let swarm = Arc::new(swarm.with_proxies(proxies));
    for deploy in deploys {
        deploy.swarm.live = Some(Arc::clone(&swarm));
    }
    Ok((OldSideSource::Live(Arc::new(snapshot), Arc::new(state)), running))
}
