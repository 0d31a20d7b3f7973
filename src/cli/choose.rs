//! Finds the stacks that a command line names. Every command accepts a directory, a file, the name
//! of a stack, a word of its label, `-s NAME` and `-c FILE`.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use swarm_plan_core::value::shell;
use swarm_plan_lint::rules::near;
use swarm_plan_project::deploy::{self, InventoryChoice, StackDeploy};
use swarm_plan_project::repository::discovery::{
    Inventories, Origin, StackDefinition, is_in_label, name_of,
};
use swarm_plan_project::repository::disk::{self, history};

use crate::cli::args::StackArgs;
use crate::cli::environments;
use crate::cli::error::{Error, path_for_display};
use crate::cli::project::{OpenProjects, SearchDepth, indexes_below};
use crate::cli::terminal::complain;
use crate::review::text::join_at_most;

/// The most stacks that a message names.
const MAX_NAMED: usize = 8;

/// Returns the stack that the arguments select, for a command that works on a single one. Fails if they select none or
/// several.
pub(super) fn one(
    words: &[PathBuf],
    args: &StackArgs,
    projects: &mut OpenProjects,
) -> Result<StackDeploy, Error> {
    let mut deploys = distinct(all(words, args, projects)?)?;
    if deploys.len() > 1 {
        let names: Vec<_> = deploys.iter().map(|it| shell::word(&it.label())).collect();
        // `-s` takes only a name, not a label with a qualifier, such as `shop (prod)`.
        let how = if deploys.iter().all(|it| it.source.qualifier.is_none()) {
            "with `-s`"
        } else {
            "by its label"
        };
        return Err(Error::usage(format!(
            "found {} stacks; choose one {how} ({}), or pass its files with `-c`",
            deploys.len(),
            join_at_most(&names, MAX_NAMED, "and")
        )));
    }

    deploys.pop().ok_or_else(|| none(args))
}

/// Returns the stacks, unless two have the same name.
fn distinct(deploys: Vec<StackDeploy>) -> Result<Vec<StackDeploy>, Error> {
    let mut by_name: BTreeMap<String, Vec<&StackDeploy>> = BTreeMap::new();
    for deploy in &deploys {
        by_name.entry(deploy.stack_name()).or_default().push(deploy);
    }
    match by_name.iter().find(|(_, alternatives)| alternatives.len() > 1) {
        Some((name, alternatives)) => Err(ambiguous(name, alternatives)),
        None => Ok(deploys),
    }
}

/// Returns all stacks that the arguments select; without arguments, those below the current
/// directory. If a directory has several stacks of one name, a file argument selects one of them.
pub(super) fn all(
    words: &[PathBuf],
    args: &StackArgs,
    projects: &mut OpenProjects,
) -> Result<Vec<StackDeploy>, Error> {
    let (words, args) = &with_inventory(words, args, projects);
    let args = &with_stack_name(words, args)?;

    let mut deploys = if !args.files.is_empty() {
        vec![of_files(args, projects)?]
    } else if words.is_empty() {
        below_directory(&projects.current_dir.clone(), args.name.as_deref(), projects)?
    } else {
        of_words(words, args, projects)?
    };

    for deploy in &mut deploys {
        with_options(deploy, args);
    }
    Ok(environments::on_connected_swarm(deploys, projects))
}

/// Returns the stacks that the positional arguments select. Each of the `words` is a file, a stack name or a directory.
fn of_words(
    words: &[PathBuf],
    args: &StackArgs,
    projects: &mut OpenProjects,
) -> Result<Vec<StackDeploy>, Error> {
    let (files, others): (Vec<_>, Vec<_>) = words.iter().partition(|it| is_file(it));

    let mut deploys = Vec::new();
    for file in files {
        for deploy in of_file(file, args, projects)? {
            push_new(&mut deploys, deploy);
        }
    }

    // A directory can have several stacks of one name. A file argument chooses among them, as in `plan . prod.yml`.
    let taken_names: Vec<String> = deploys.iter().map(StackDeploy::stack_name).collect();
    for word in others {
        let found = of_name_or_directory(word, args, projects)?;
        for deploy in found.into_iter().filter(|it| !taken_names.contains(&it.stack_name())) {
            push_new(&mut deploys, deploy);
        }
    }

    // Stacks that the user selects together and that share an external network probably run on one swarm.
    if words.len() > 1 {
        for deploy in &mut deploys {
            deploy.options.is_named_with_others = true;
        }
    }
    Ok(deploys)
}

/// Moves an inventory from the words to the option `-n`, unless that is given. Of several, each stack keeps its own.
pub(super) fn with_inventory(
    words: &[PathBuf],
    args: &StackArgs,
    projects: &OpenProjects,
) -> (Vec<PathBuf>, StackArgs) {
    let (words, mut inventories) = Inventories::split(words, &*projects.texts);
    let only = if inventories.len() == 1 { inventories.pop() } else { None };
    (words, StackArgs { nodes: args.nodes.clone().or(only), ..args.clone() })
}

fn push_new(deploys: &mut Vec<StackDeploy>, new: StackDeploy) {
    if !deploys
        .iter()
        .any(|it| (&it.source.id, &it.source.root) == (&new.source.id, &new.source.root))
    {
        deploys.push(new);
    }
}

/// The options, with the word after `-c FILE` as the name of the stack, as in `docker stack deploy`.
pub(super) fn with_stack_name(words: &[PathBuf], args: &StackArgs) -> Result<StackArgs, Error> {
    match words {
        _ if args.files.is_empty() => Ok(args.clone()),
        [] => Ok(args.clone()),
        [word] if is_file(word) => Err(Error::usage(format!(
            "with `-c`, the last argument is the name of the stack; if {0} is a stack file, write \
             `-c {0}`",
            path_for_display(word)
        ))),
        [word] => {
            let name = args.name.clone().unwrap_or_else(|| word.to_string_lossy().into_owned());
            Ok(StackArgs { name: Some(name), ..args.clone() })
        }
        [_, more, ..] => Err(Error::usage(format!(
            "after `-c FILE`, pass only the name of the stack, not {}",
            path_for_display(more)
        ))),
    }
}

/// Whether a word names a stack file, which need not exist.
pub(super) fn is_file(word: &Path) -> bool {
    deploy::is_stdin(word) || (!word.is_dir() && (disk::is_yaml(word) || word.exists()))
}

/// The meaning of an argument that is not a stack file.
pub(super) enum WordMeaning {
    /// The stacks with this name or label. It is empty if the argument names nothing.
    Stacks(Vec<StackDeploy>),
    /// The stacks below this absolute directory, which may have none.
    Directory(PathBuf),
}

/// Decides, for all commands, whether an argument names stacks or a directory.
///
/// A stack often keeps its configs in a directory of the same name, so `proxy` means the stack `proxy` if there is one,
/// and `proxy/` always means the directory. `prod` also selects a stack with the label `shop (prod)`, unless a
/// directory `prod` has stacks.
pub(super) fn meaning_of(word: &Path, projects: &mut OpenProjects) -> Result<WordMeaning, Error> {
    if !projects.texts.is_folder(word) {
        return named(word, projects).map(WordMeaning::Stacks);
    }

    let directory = disk::normalize_path(&disk::absolute(word)?);
    // `check shop` in a home directory means that clone, and must not search all of its neighbors for a name.
    // `is_in_repository` expects a file, so `-` stands for any file in the directory.
    let leads_into_repository = projects.is_in_repository(&directory.join("-"))
        && !projects.is_in_repository(Path::new("-"));
    if leads_into_repository {
        return Ok(WordMeaning::Directory(directory));
    }

    let project = projects.project_containing(&directory, SearchDepth::Whole)?;
    let has_stacks = !indexes_below(project, &directory).is_empty();
    let precision = if has_stacks { NameMatch::Exact } else { NameMatch::Loose };
    let stacks = matching(word, precision, projects)?;
    Ok(if stacks.is_empty() {
        WordMeaning::Directory(directory)
    } else {
        WordMeaning::Stacks(stacks)
    })
}

/// How much of a stack's name or label an argument must have.
#[derive(Clone, Copy, PartialEq, Eq)]
enum NameMatch {
    Exact,
    /// Some words of the label are enough.
    Loose,
}

/// Returns the stacks below the current directory that the argument `name` selects, which may be none.
pub(super) fn named(name: &Path, projects: &mut OpenProjects) -> Result<Vec<StackDeploy>, Error> {
    matching(name, if name.exists() { NameMatch::Exact } else { NameMatch::Loose }, projects)
}

/// Like [`named`], with a given `precision`.
///
/// A stack has a name, such as `shop`, and a label that reports show, such as `shop (prod)`. Its keywords tell it from
/// other stacks of that name, and are written like a label, as in `shop (prod, scripts)`. Four tests go from exact to
/// loose, and the first that matches any stack decides: the name, the whole label or keyword form, some words of the
/// keyword form, and some words of the label. So `prod` selects `shop (prod)` only if no stack is called `prod`.
fn matching(
    name: &Path,
    precision: NameMatch,
    projects: &mut OpenProjects,
) -> Result<Vec<StackDeploy>, Error> {
    // An argument with a slash is a path, unless it ends with a parenthesis, as a label such as `shop (eu/prod)` does.
    let Some(word) = name.to_str().filter(|it| !it.contains(['/', '\\']) || it.ends_with(')'))
    else {
        return Ok(Vec::new());
    };

    let here = projects.current_dir.clone();
    let project = &*projects.project_containing(&here, SearchDepth::Whole)?;
    let root = project.root.clone();
    let below = indexes_below(project, &here);

    let stacks_where = |test: &dyn Fn(usize) -> bool| -> Vec<usize> {
        below.iter().copied().filter(|index| test(*index)).collect()
    };

    let mut found =
        stacks_where(&|index| name_of(&root, &project.stacks[index]).as_deref() == Some(word));
    if found.is_empty() {
        found = stacks_where(&|index| {
            project.label(index) == word || project.name_with_keywords(index) == word
        });
    }
    if found.is_empty() && precision == NameMatch::Loose {
        // The keywords come before the label, because scripts select stacks by them.
        found = stacks_where(&|index| is_in_label(word, &project.name_with_keywords(index)));
    }
    if found.is_empty() && precision == NameMatch::Loose {
        found = stacks_where(&|index| is_in_label(word, &project.label(index)));
    }

    found.into_iter().map(|it| projects.deploy_at(&root, it)).collect()
}

fn of_name_or_directory(
    word: &Path,
    args: &StackArgs,
    projects: &mut OpenProjects,
) -> Result<Vec<StackDeploy>, Error> {
    let found = match meaning_of(word, projects)? {
        WordMeaning::Stacks(stacks) => stacks,
        WordMeaning::Directory(it) => below_directory(&it, args.name.as_deref(), projects)?,
    };
    if found.is_empty() {
        return Err(unknown(&word.to_string_lossy(), projects));
    }
    Ok(found)
}

/// Returns the stacks below an absolute directory. If `-s` gives a `name`, returns only the first of these groups that
/// is not empty:
///
/// - the stacks of that name
/// - the stacks whose names are only guessed, and that are in a folder of that name
/// - the stacks without a name, which `-s` can then give them
///
/// Fails if all three are empty, although the directory has stacks.
pub(super) fn below_directory(
    directory: &Path,
    name: Option<&str>,
    projects: &mut OpenProjects,
) -> Result<Vec<StackDeploy>, Error> {
    let project = projects.project_containing(directory, SearchDepth::Whole)?;
    let root = project.root.clone();
    let mut indexes = indexes_below(project, directory);

    if !indexes.is_empty()
        && let Some(name) = name
    {
        let project = &*project;
        let has_name = |at: usize| name_of(&root, &project.stacks[at]).as_deref() == Some(name);
        // A stack loses the name of its folder as soon as a second one is found there, but scripts still pass it.
        let is_in_folder_of_name = |at: usize| {
            let first_file = project.stacks[at].files.first().map(|it| project.path(it));
            let folder = first_file.as_deref().and_then(Path::parent);
            project.has_guessed_name(at) && folder.is_some_and(|it| disk::stack_name(it) == name)
        };
        let is_unnamed = |at: usize| project.stacks[at].name.is_none();

        let tests: [&dyn Fn(usize) -> bool; 3] = [&has_name, &is_in_folder_of_name, &is_unnamed];
        let Some(test) = tests.into_iter().find(|test| indexes.iter().any(|it| test(*it))) else {
            return Err(unknown(name, projects));
        };
        indexes.retain(|it| test(*it));
    }

    indexes.into_iter().map(|it| projects.deploy_at(&root, it)).collect()
}

/// Returns the stacks that use a file, or only those with the name that the user gave.
fn of_file(
    path: &Path,
    args: &StackArgs,
    projects: &mut OpenProjects,
) -> Result<Vec<StackDeploy>, Error> {
    if deploy::is_stdin(path) {
        let args = StackArgs { files: vec![path.to_owned()], ..args.clone() };
        return Ok(vec![of_files(&args, projects)?]);
    }

    let mut deploys = using_file(path, SearchDepth::Near, projects)?;
    if args.name.is_some() && deploys.iter().any(|it| it.source.name == args.name) {
        deploys.retain(|it| it.source.name == args.name);
    }

    // If a stack is deployed both with and without further files, choose the deploy without them.
    let alone: Vec<_> = deploys
        .iter()
        .filter(|it| it.source.files.len() == 1)
        .map(StackDeploy::stack_name)
        .collect();
    deploys.retain(|it| it.source.files.len() == 1 || !alone.contains(&it.stack_name()));
    Ok(deploys)
}

/// Returns the stacks that use a file. If there are none, returns a stack of only that file.
///
/// For example, if a script deploys `-c base.yml -c prod.yml`, naming `prod.yml` selects the stack with both files.
pub(super) fn using_file(
    path: &Path,
    search_depth: SearchDepth,
    projects: &mut OpenProjects,
) -> Result<Vec<StackDeploy>, Error> {
    let absolute = disk::absolute(path)?;
    let project =
        projects.project_containing(absolute.parent().unwrap_or(&absolute), search_depth)?;
    let root = project.root.clone();

    let indexes: Vec<_> =
        project.stacks_with(&absolute).filter_map(|it| project.index_of(it)).collect();
    let found = if indexes.is_empty() {
        let alone = project.alone(&absolute);
        vec![projects.deploy(&root, &alone)]
    } else {
        indexes.into_iter().map(|it| projects.deploy_at(&root, it)).collect()
    };

    let mut deploys = Vec::new();
    for deploy in found {
        let mut deploy = deploy?;
        // `Look` means that no command or setting deploys the file. The user has named it, so check it as Docker would
        // read it here: a variable that this process lacks is unset, and an absent file is missing.
        if deploy.source.origin == Some(Origin::Look) {
            deploy = deploy.with_known_inputs();
            deploy.options.is_named = true;
        }

        // Show the path as the user typed it.
        let mut files = deploy.source.files.clone();
        for file in &mut files {
            if file.as_os_str() != path && disk::absolute(file)? == absolute {
                path.clone_into(file);
            }
        }
        deploys.push(deploy.with_files(files));
    }
    Ok(deploys)
}

/// Returns the deploy of the `-c` files. If the repository deploys exactly these files, its name,
/// env files and flags apply.
///
/// For example, if a script runs `docker stack deploy --prune -c stack.yml shop`, then `-c stack.yml` gets the name
/// `shop` and `--prune`. If several stacks have these files, `-s` and the running swarm choose among them, or else
/// the first is used.
pub(super) fn of_files(
    args: &StackArgs,
    projects: &mut OpenProjects,
) -> Result<StackDeploy, Error> {
    let given = with_quoted_commas(&args.files);
    let directory = deploy::directory_of(given.first().map(PathBuf::as_path))?;
    let connection = projects.connection.clone();
    let project = &*projects.project_containing(&directory, SearchDepth::Near)?;
    let root = project.root.clone();

    let mut files = Vec::new();
    for file in &given {
        files.push(project.relative(&std::path::absolute(file)?));
    }

    let with_same_files: Vec<_> = project.stacks.iter().filter(|it| it.files == files).collect();
    let is_connected = |stack: &StackDefinition| {
        connection
            .as_ref()
            .is_some_and(|it| it.is_destination_of(&StackDeploy::found(project, stack, None)))
    };
    let has_given_env_file = |stack: &StackDefinition| {
        let mut given = args.env_files.iter().map(|it| project.relative(&deploy::full_path(it)));
        connection.is_some() && given.any(|it| stack.env_files.contains(&it))
    };
    // Prefer the stack that `-s` names. If there is a running swarm, next prefer one that loads a file of `--env-file`,
    // and then one that is deployed to that swarm. `false` sorts first.
    let best = with_same_files.iter().copied().min_by_key(|it| {
        (args.name.is_none() || it.name != args.name, !has_given_env_file(it), !is_connected(it))
    });

    // If neither the running swarm nor `--env-file` shows which environment is meant, `best` is only a guess. Collect
    // the other environments of that stack, because the swarm may have their values instead.
    let undecided =
        best.filter(|it| connection.is_some() && !is_connected(it) && args.env_files.is_empty());
    let namesakes = with_same_files.iter().filter(|it| {
        undecided.is_some_and(|best| best.name == it.name && !std::ptr::eq(best, **it))
    });
    let namesakes = namesakes.map(|it| StackDeploy::found(project, it, None));
    let other_environments =
        namesakes.filter(|it| it.environment_name().is_some()).map(|it| it.source).collect();

    // `-c` gives the files straight to Docker, so ignore a stack that is only guessed to pass through Compose.
    let known = best.filter(|it| !project.is_compose_guessed(it));
    let known_index = known.and_then(|it| project.index_of(it));
    let mut deploy = match known_index {
        Some(index) => projects.deploy_at(&root, index)?,
        None => projects.deploy(&root, &StackDefinition { files, ..StackDefinition::default() })?,
    };

    deploy.swarm.other_environments = other_environments;
    if !projects.is_quiet()
        && projects.can_select_environment
        && !deploy.swarm.other_environments.is_empty()
    {
        complain(&format!(
            "using the values of {}; for another environment, pass its name instead of `-c`",
            deploy.label()
        ));
    }
    // `plan` and `ports` then do not assume that the stacks of the repository share its nodes.
    deploy.options.is_unrelated_to_repository = known_index.is_none();
    Ok(deploy.with_given_files(given))
}

/// Joins the values of `-c` that were split at a comma between quotes. Docker reads the option as a line of CSV.
pub(super) fn with_quoted_commas(pieces: &[PathBuf]) -> Vec<PathBuf> {
    let mut files = Vec::new();
    let mut pieces = pieces.iter();
    while let Some(first) = pieces.next() {
        let Some(start) = first.to_str().and_then(|it| it.strip_prefix('"')) else {
            files.push(first.clone());
            continue;
        };

        // Quotes in the path are doubled, so only the closing one makes their number odd.
        let mut field = start.to_owned();
        while field.matches('"').count() % 2 == 0
            && let Some(next) = pieces.next()
        {
            field.push(',');
            field.push_str(&next.to_string_lossy());
        }
        files.push(field.trim_suffix('"').replace("\"\"", "\"").into());
    }
    files
}

/// Applies the options other than `-c`. They override the repository and the settings.
pub(super) fn with_options(deploy: &mut StackDeploy, args: &StackArgs) {
    if let Some(name) = &args.name {
        *deploy = std::mem::take(deploy).with_stated_name(name.clone());
    }
    *deploy = std::mem::take(deploy).with_env_files(&args.env_files);
    if args.nodes.is_some() {
        deploy.swarm.nodes.clone_from(&args.nodes);
        deploy.swarm.skipped_nodes = None;
        deploy.swarm.inventory_choice = InventoryChoice::Deliberate;
    }
}

/// The error for options that name no stack.
pub(super) fn none(args: &StackArgs) -> Error {
    Error::usage(match &args.name {
        Some(name) => format!("no stack `{name}` found; pass its files with `-c FILE`"),
        None => "no stack found; pass a stack file with `-c FILE`".to_owned(),
    })
}

/// Returns the error for a name that selects no stack.
pub(super) fn unknown(name: &str, projects: &mut OpenProjects) -> Error {
    match advice_for_unknown_name(name, projects) {
        Ok(help) => Error::usage(format!("no stack `{name}` found; {help}")),
        Err(error) => error,
    }
}

/// Returns the advice for an argument `name` that selects no stack, to follow the error message. It can be a stack
/// outside the current directory, a Git revision, or a typo. Otherwise, the advice lists the stacks that exist. Fails
/// if the repository cannot be searched.
pub(super) fn advice_for_unknown_name(
    name: &str,
    projects: &mut OpenProjects,
) -> Result<String, Error> {
    let here = projects.current_dir.clone();
    let project = &*projects.project_containing(&here, SearchDepth::Whole)?;
    let root = &project.root;
    let labels: Vec<_> = (0..project.stacks.len()).map(|at| project.label(at)).collect();
    let names: Vec<_> = project.stacks.iter().filter_map(|it| name_of(root, it)).collect();

    let depth = here.strip_prefix(root).map_or(0, |it| it.components().count());
    if depth > 0 && names.iter().chain(&labels).any(|it| it == name) {
        let top = vec![".."; depth].join("/");
        return Ok(format!("its files are outside this directory, so run `cd {top}` first"));
    }

    let stacks = if labels.is_empty() {
        "pass the files of a stack with `-c FILE`".to_owned()
    } else {
        let quoted: Vec<_> = labels.iter().map(|it| format!("`{it}`")).collect();
        format!("the repository has {}", join_at_most(&quoted, MAX_NAMED, "and"))
    };
    if history::commit_of(root, name).is_some() {
        let revision = shell::word(name);
        return Ok(format!(
            "{stacks}\nto compare with the Git revision, run `swarm-plan diff {revision}` or `swarm-plan check --new={revision}`"
        ));
    }

    let meant = near(name, names.iter().map(String::as_str).filter(|it| *it != name));
    Ok(meant.map_or(stacks, |it| format!("did you mean `{it}`?")))
}

/// The error for stacks of one name, such as staging and production, of which only one runs.
fn ambiguous(name: &str, alternatives: &[&StackDeploy]) -> Error {
    let choice = |deploy: &&StackDeploy| {
        // Stacks that got their name from `-s` have no label of their own.
        let file = deploy.source.files.last().filter(|_| deploy.source.qualifier.is_none());
        let word = file.map_or_else(|| deploy.label(), |it| it.display().to_string());
        format!("`{}`", shell::word(&word))
    };
    let choices: Vec<_> = alternatives.iter().map(choice).collect();
    Error::usage(format!(
        "found {} stacks called `{name}`; choose one with {}",
        alternatives.len(),
        join_at_most(&choices, MAX_NAMED, "or"),
    ))
}
