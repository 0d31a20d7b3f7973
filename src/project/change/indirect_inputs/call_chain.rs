//! Builds the call chain of a deploy: the scripts that run it, and all files that they refer to, directly or through
//! other scripts. "Job" means a CI job or a target of Make, just or Task.
//!
//! Paths in commands are matched against the files of the repository, without knowing the working directory. Each
//! variable in a path has been replaced by `*`, so `sites/$1.env` arrives here as `sites/*.env`.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;
use std::sync::{Arc, Mutex, OnceLock};

use rustc_hash::FxHashMap;

use crate::change::indirect_inputs::names::{is_distinctive_name, referenced_variables};
use crate::change::indirect_inputs::outline::{FileUse, ScriptOutline, Statement};
use crate::change::indirect_inputs::purpose::is_application_file;
use crate::change::indirect_inputs::versions::FileVersions;
use crate::change::indirect_inputs::{ChangeReach, DeployUnknowns, cached};
use crate::repository::discovery::base::path;
use crate::repository::discovery::base::script_format::{ScriptFormat, detect_script_format};
use crate::repository::discovery::interpreting::programs::ProgramAction;
use crate::repository::discovery::{is_specific, path_matcher};

/// The maximum number of files that one path can match. Changed files are kept beyond this limit.
const MAX_MATCHES: usize = 256;

/// The path of a file, and a text that names the jobs to run in it, such as `("Makefile", "make deploy")`.
pub(super) type FileCall = (String, String);

/// Returns a call of those jobs of `file` whose names occur in `text_with_job_names`. With an empty text, only the lines
/// outside all jobs run.
fn call_jobs_named_in(text_with_job_names: &str, file: &str) -> FileCall {
    (file.to_owned(), text_with_job_names.to_owned())
}

/// The files in a call chain, by path. Deploys with the same entry points share one chain.
#[derive(Debug, Default)]
pub(super) struct CallChain {
    pub files: BTreeMap<String, ChainFile>,
    /// The paths of the changed files in the chain.
    pub changed: Vec<String>,
    /// The changed files in directories that are passed to unknown programs, as in `render parts/`.
    pub changed_in_directories: BTreeSet<String>,
    /// The distinctive names of the variables that the files use.
    variables: OnceLock<BTreeSet<String>>,
    /// The answers of [`Self::uses_variable_changed_in`], by the path of the file.
    has_changed_variable: Mutex<FxHashMap<String, bool>>,
}

impl CallChain {
    /// Whether a file in the chain uses a variable whose value has changed in `settings`.
    pub(super) fn uses_variable_changed_in(
        &self,
        settings: &FileVersions,
        reach: &ChangeReach,
    ) -> bool {
        cached(&self.has_changed_variable, &settings.path, || {
            settings.changes_any(self.variables(reach))
        })
    }

    fn variables(&self, reach: &ChangeReach) -> &BTreeSet<String> {
        self.variables.get_or_init(|| {
            let files = self.files.keys().filter(|it| !is_application_file(it));
            let names = files.flat_map(|it| referenced_variables(reach.versions(it).text()));
            names.filter(|it| is_distinctive_name(it)).collect()
        })
    }
}

/// The files of the repository that a statement names.
#[derive(Debug, Default)]
pub(super) struct ReferencedPaths {
    /// The files of the repository, other than those of stacks.
    pub files: Vec<String>,
    /// The paths, as they are written, that end in the name of a stack file.
    pub stacks: Vec<String>,
    /// The changed files in directories that are passed to an unknown program.
    pub changed_in_directories: Vec<String>,
}

/// How a call chain uses one file.
#[derive(Debug, Default)]
pub(super) struct ChainFile {
    /// The names of the file's jobs that the chain runs.
    jobs: BTreeSet<Arc<str>>,
    pub is_entry_point: bool,
    /// Whether the file is passed to an unknown program or loaded as variables.
    pub is_loaded: bool,
    /// Whether a script outside the file's stack directory refers to it.
    pub is_shared: bool,
    /// Whether a statement might do more with it than start it as a child process.
    pub may_be_sourced: bool,
    is_visited: bool,
    /// The result of [`Self::new_references`], which each stack of a shared script asks for.
    new_references: OnceLock<Vec<String>>,
}

impl ChainFile {
    /// Whether a statement of the file is in a job that the chain runs, or outside all jobs.
    pub(super) fn includes(&self, statement: &Statement) -> bool {
        statement.scope.job.as_ref().is_none_or(|it| self.jobs.contains(it))
    }

    /// Returns the files that the included statements of this `file` refer to, and did not before the change.
    pub(super) fn new_references(&self, file: &FileVersions, reach: &ChangeReach) -> &[String] {
        self.new_references.get_or_init(|| {
            let [old, new] = [file.old_outline(), file.outline()].map(|outline| {
                let statements = outline.statements.iter().filter(|it| self.includes(it));
                statements
                    .flat_map(|it| reach.referenced_paths(&file.path, it).files.clone())
                    .collect::<BTreeSet<_>>()
            });
            new.difference(&old).cloned().collect()
        })
    }

    /// Adds the jobs that `call` names in either version of the file, and the jobs that they depend on. Returns those
    /// that were not yet in the chain.
    ///
    /// For the call `make deploy` and the rule `deploy: build`, these are `deploy` and `build`.
    fn add_called_jobs(&mut self, versions: &FileVersions, call: &str) -> BTreeSet<Arc<str>> {
        let old = versions.old_outline();
        let new = versions.outline();
        let has_job = |outline: &ScriptOutline, name: &str| {
            outline.jobs_named_in(name).any(|job| *job.name == *name)
        };

        let mut added = BTreeSet::new();
        let mut pending_calls = vec![call];
        let mut removed_jobs = old.jobs.iter().filter(|job| !has_job(new, &job.name));
        while let Some(call) = pending_calls.pop() {
            let called = versions.outlines().iter().flat_map(|it| it.jobs_named_in(call));
            let unvisited: Vec<_> = called.filter(|job| !self.jobs.contains(&job.name)).collect();
            for job in unvisited {
                self.jobs.insert(Arc::clone(&job.name));
                added.insert(Arc::clone(&job.name));
                pending_calls.push(&job.prerequisites);

                // A new job may be a removed one under another name. The first new job uses up `removed_jobs`, so they
                // are queued only once.
                let is_new_job = !has_job(old, &job.name);
                if is_new_job {
                    pending_calls.extend(removed_jobs.by_ref().map(|removed| &*removed.name));
                }
            }
        }
        added
    }
}

impl ChangeReach {
    /// Returns the places from which to search for the scripts and files that a deploy depends on. Each is a file with
    /// a text that selects its jobs, such as `Makefile` and `release`.
    ///
    /// The search starts at every place that may lead to the deploy. The *runs*, which are the ways to start it that
    /// discovery found, always count. If the deploy command is known, so do its own job and the jobs of changed scripts
    /// that call its script. If it is not, the jobs that name the stack file are the best guess.
    pub(super) fn entry_points(&self, unknowns: &DeployUnknowns) -> BTreeSet<FileCall> {
        let mut entry_points = BTreeSet::new();
        // A run is a file with an optional job, such as `deploy.sh` or `Makefile release`.
        for run in &unknowns.runs {
            let (file, job) = run.split_once(' ').unwrap_or((run, ""));
            entry_points.insert(call_jobs_named_in(job, file));
        }

        if let Some((script, line)) = &unknowns.deploy_command {
            entry_points.insert(self.call_of_job_at(script, *line));

            // With `include:`, the job of the run `.gitlab-ci.yml release` can be defined in `script`. Any text that
            // contains the name of the job selects it.
            let gitlab_runs = unknowns.runs.iter().filter(|run| run.contains("gitlab"));
            entry_points.extend(gitlab_runs.map(|run| call_jobs_named_in(run, script)));

            // A changed script might call the deploy script with other arguments or variables.
            for caller in &self.changed_scripts {
                entry_points.extend(self.calls_of(caller, script));
            }
        } else if let Some(stack_file) = unknowns.stack_files.last() {
            // An unknown tool might deploy the stack, as in `ship base.yml live.yml`. The last file overrides the
            // others, and stands for the stack here.
            let name = path::name(stack_file);
            let mentions = self.overview.scripts.iter().filter(|(_, text)| text.contains(name));
            for caller in self.changed_scripts.iter().chain(mentions.map(|(script, _)| script)) {
                entry_points.extend(self.calls_of(caller, stack_file));
            }
        }
        entry_points
    }

    /// Returns a call of the job that contains a `line` of `script`: the last job that starts at or above the line.
    fn call_of_job_at(&self, script: &str, line: usize) -> FileCall {
        let versions = self.versions(script);
        let job = versions.outline().jobs.iter().rfind(|it| it.line <= line);
        call_jobs_named_in(job.map_or("", |it| &*it.name), script)
    }

    /// Returns the CI jobs or targets of `script` that refer to the file `callee`, which is a deploy script or a stack
    /// file. They might start its deploy in a way that the search for deploy commands has missed.
    ///
    /// Skips samples, Compose commands, and the *runs*: the ways to start a deploy that are already known, such as
    /// `deploy.sh` or `Makefile release`.
    fn calls_of(&self, script: &str, callee: &str) -> Vec<FileCall> {
        let versions = self.versions(script);
        let is_known_run = |run: &str| self.runs.contains(run);
        if is_known_run(script) {
            return Vec::new();
        }
        let callee_name = path::name(callee);
        // Searching the text first saves parsing most scripts.
        let may_call = versions.is_script && versions.text().contains(callee_name);
        if !may_call || self.is_sample_or_unused(script) {
            return Vec::new();
        }

        let outline = versions.outline();
        let is_callee = |word: &String| is_path_to(callee, word, script);
        outline
            .statements_at(outline.commands_by_word.get(callee_name))
            // `docker compose -f stack.yml up` uses the file without deploying it to a swarm.
            .filter(|command| !runs_compose(command) && command.paths.iter().any(is_callee))
            .map(|command| command.scope.job.as_deref().unwrap_or_default())
            .filter(|job| !is_known_run(&format!("{script} {job}")))
            .map(|job| call_jobs_named_in(job, script))
            .collect()
    }

    /// Returns the call chain that starts at `entry_points`. It covers both the old and the new version of each script.
    pub(super) fn call_chain(&self, entry_points: &BTreeSet<FileCall>) -> Arc<CallChain> {
        cached(&self.call_chains, entry_points, || {
            let mut chain = CallChain::default();
            for (file, _) in entry_points {
                chain.files.entry(file.clone()).or_default().is_entry_point = true;
            }

            let mut pending = Vec::from_iter(entry_points.clone());
            while let Some((file, call)) = pending.pop() {
                self.visit(&file, &call, &mut chain, &mut pending);
            }

            chain.changed =
                chain.files.keys().filter(|it| self.changed.contains(*it)).cloned().collect();
            Arc::new(chain)
        })
    }

    /// Adds a file to a chain, and follows the statements that `call` runs in it. For the call `make deploy`, those are
    /// the target `deploy`, its prerequisites, and the lines outside any target.
    fn visit(&self, file: &str, call: &str, chain: &mut CallChain, pending: &mut Vec<FileCall>) {
        let usage = chain.files.entry(file.to_owned()).or_default();
        let versions = self.versions(file);
        if !may_run_commands(&versions) {
            return;
        }

        let is_first_visit = !usage.is_visited;
        usage.is_visited = true;
        let new_jobs = usage.add_called_jobs(&versions, call);
        if !is_first_visit && new_jobs.is_empty() {
            return;
        }

        // Several calls can reach a file, but each statement is followed only once.
        let is_new = |statement: &&Statement| match &statement.scope.job {
            Some(job) => new_jobs.contains(job),
            None => is_first_visit,
        };
        for statement in versions.outlines().iter().flat_map(|it| &it.statements).filter(is_new) {
            self.add_named_files(file, statement, chain, pending);
        }
    }

    /// Adds to `chain` the files that a statement of `script` refers to, with how each is used, and the changed files in
    /// the directories that the statement names. Files that might be run are also queued in `pending`.
    ///
    /// The *call chain* of a deploy has its scripts and every file that they refer to. A change to any other file
    /// cannot reach the deploy through them. Each item of `pending` is a file to search next, with the text that calls
    /// it.
    fn add_named_files(
        &self,
        script: &str,
        statement: &Statement,
        chain: &mut CallChain,
        pending: &mut Vec<FileCall>,
    ) {
        /// The number of characters of a statement that are searched for the names of jobs and targets.
        const MAX_CALL_CHARS: usize = 512;

        let ReferencedPaths { files, changed_in_directories, .. } =
            &*self.referenced_paths(script, statement);
        chain.changed_in_directories.extend(changed_in_directories.iter().cloned());

        for file in files {
            let usage = chain.files.entry(file.clone()).or_default();
            usage.is_loaded |= statement.may_load_files();
            usage.may_be_sourced |= !statement.only_executes(path::name(file));
            // If `shop/deploy.sh` reads `blog/common.env`, that file matters to more than the stack in `blog/`.
            let crosses_stack_folders = self.stack_folder(file) != self.stack_folder(script);
            usage.is_shared |= crosses_stack_folders;

            // Application code and documents join the chain, but are not searched for further calls.
            let may_be_run = !is_application_file(file)
                && detect_script_format(file) != Some(ScriptFormat::Document);
            if may_be_run {
                // The text of the call selects the jobs that run, as in `make release`.
                let truncated_call = format!("{:.MAX_CALL_CHARS$}", statement.text);
                pending.push((file.clone(), truncated_call));
            }
        }
    }

    /// Returns what a statement of `script` refers to: stack files, other files, and the changed files in directories.
    ///
    /// For `render site.conf parts/ > stack.yml`, these are `stack.yml`, `site.conf`, and whatever has changed below
    /// `parts/`. Stack files are kept apart, because they show which stack the statement is about, and are compared
    /// directly.
    pub(super) fn referenced_paths(
        &self,
        script: &str,
        statement: &Statement,
    ) -> Arc<ReferencedPaths> {
        // Its address identifies a statement, because `self.versions` keeps every outline alive.
        cached(&self.paths_by_statement, &std::ptr::from_ref(statement).addr(), || {
            let mut referenced_paths = ReferencedPaths::default();
            for word in &statement.paths {
                let names_one_stack_file =
                    self.stack_file_names.contains(path::name(word)) && !word.contains('*');
                if names_one_stack_file {
                    referenced_paths.stacks.push(word.clone());
                }
                let files = self.resolve_path(script, word).into_iter();
                let others = files.filter(|it| *it != script && !self.stack_files.contains(*it));
                referenced_paths.files.extend(others.cloned());
            }

            // `statement.paths` is split at spaces, so it misses a file such as `'my sizes.txt'`.
            let is_named = |it: &&String| statement.text.contains(path::name(it));
            referenced_paths
                .files
                .extend(self.changed_with_spaces.iter().filter(is_named).cloned());

            referenced_paths.changed_in_directories =
                self.changed_in_directories(script, statement);
            Arc::new(referenced_paths)
        })
    }

    /// Returns the changed files in the directories that are passed to an unknown program, as in `render parts`, or
    /// used in a command substitution, as in `SIZE=$(count sizes/)`.
    fn changed_in_directories(&self, script: &str, statement: &Statement) -> Vec<String> {
        let is_substitution =
            statement.file_use == FileUse::Assignment && !statement.commands.is_empty();
        let runs_unknown_program = statement.file_use >= FileUse::UnknownProgram;
        if !runs_unknown_program && !is_substitution {
            return Vec::new();
        }

        // Skip the program, and a wrapped `docker stack deploy`, whose words could match a directory such as `deploy/`.
        let words = statement.paths.iter().skip(1).take_while(|it| *it != "docker");
        // In a substitution, a directory needs a slash. `$(cd scripts/ && pwd)` reads no files.
        let may_be_read_as_directory =
            |word: &&String| !is_substitution || (word.contains('/') && !statement.runs("cd"));

        let mut found = Vec::new();
        for directory in words.filter(may_be_read_as_directory) {
            // The command can run at the root, or in the directory of the script.
            for working_directory in ["", path::folder(script)] {
                let prefix = path::join(working_directory, directory) + "/";
                // `self.changed` is sorted, so the paths with this prefix are adjacent.
                let from_prefix = self.changed.range(prefix.clone()..);
                found.extend(from_prefix.take_while(|it| it.starts_with(&prefix)).cloned());
            }
        }
        found
    }

    /// Returns the files of the repository that `word`, a word of a command in `script`, might refer to.
    ///
    /// The directory in which the command runs is unknown, so this starts with all files of that name, and narrows them
    /// down. An exact path from the script's folder or one above it wins. Failing that, an ambiguous bare name needs a
    /// sign that the script enters the file's folder. For any other word, it is enough that the paths end alike.
    fn resolve_path(&self, script: &str, word: &str) -> Vec<&String> {
        // A task runner refers to its default file: the word `make` means `Makefile`.
        let mut runner_files = ProgramAction::of(word).command_files().iter().copied();
        let runner_file = runner_files.find(|name| self.files_named(name).next().is_some());
        let wanted = runner_file.unwrap_or(word);

        let mut candidates = self.candidates_by_name(wanted);
        if candidates.is_empty() {
            return candidates;
        }

        // An exact path wins. For `live.env` in `ci/deploy.sh`, try `ci/live.env` and then `live.env`.
        for directory in path::ancestors(path::folder(script)) {
            let exact_path = path::join(&directory, wanted);
            if let Some(file) = candidates.iter().copied().find(|file| **file == exact_path) {
                return vec![file];
            }
        }

        let is_bare_name = !wanted.contains(['/', '*']);
        // `build` and `make` might not be file names at all, unlike `web.conf` and `VERSION`.
        let is_ordinary_word = !word.contains('.') && word.contains(char::is_lowercase);
        // A name without a folder is ambiguous if it may be no file name at all, or if several files have it.
        let is_ambiguous = is_bare_name && (is_ordinary_word || candidates.len() > 1);
        if is_ambiguous {
            // Keep `sizes/web.conf` for `cd sizes; cat web.conf`. Requiring a dot rules out `tools/build` for
            // `cd tools; npm run build`.
            let versions = self.versions(script);
            candidates.retain(|file| {
                file.contains('.') && may_enter_directory(versions.outline(), path::folder(file))
            });
            return candidates;
        }

        self.with_matching_end(candidates, wanted)
    }

    /// Returns the `candidates` whose paths end like `wanted`. The file `ops/sites/live.env` matches
    /// `/srv/shop/ops/sites/live.env` (a checkout on a server), `sites/live.env` and `sites/*.env`.
    fn with_matching_end<'f>(&self, candidates: Vec<&'f String>, wanted: &str) -> Vec<&'f String> {
        let glob = format!("**/{}", wanted.trim_start_matches('/'));
        let matches_glob = path_matcher(&glob);
        let has_matching_end = |file: &&String| {
            (wanted.contains('*') && matches_glob(file))
                || Path::new(wanted).ends_with(file)
                || Path::new(file).ends_with(wanted)
        };
        let matches = candidates.into_iter().filter(has_matching_end).enumerate();

        // Limit the work for a broad glob, but never drop a changed file.
        let kept =
            matches.filter(|(index, file)| *index < MAX_MATCHES || self.changed.contains(*file));
        kept.map(|(_, file)| file).collect()
    }

    /// Returns the files that have the same name as the path `written`, in any directory. If that name has a `*`,
    /// returns those whose path contains the longest literal part, such as `sites/` for `sites/*.env`.
    fn candidates_by_name(&self, written: &str) -> Vec<&String> {
        let name = path::name(written);
        if !name.contains('*') {
            return self.files_named(name).collect();
        }

        // `shop_*` does not look like a path. `*.json` would match unrelated files, so a pattern needs a letter besides
        // a final `.json` or `.sh`, or the `.yml` or `.yaml` that `is_specific` strips.
        let stem = written.trim_end_matches(".json").trim_end_matches(".sh");
        if !written.contains(['.', '/']) || !is_specific(stem) {
            return Vec::new();
        }

        let literal_parts = written.trim_start_matches('/').split('*');
        let longest_part = literal_parts.max_by_key(|it| it.len()).unwrap_or_default();
        let finder = memchr::memmem::Finder::new(longest_part);
        self.files().filter(|file| finder.find(file.as_bytes()).is_some()).collect()
    }
}

/// Whether `word`, a word of a command in `script`, is a path to `file` from the root or from the script's directory.
fn is_path_to(file: &str, word: &str, script: &str) -> bool {
    let matches_from_script = || Path::new(path::folder(script)).join(word) == Path::new(file);
    // `./deploy.sh` in `k8s/deploy.sh` means the script itself, and not the `deploy.sh` at the root.
    if path::name(file) == path::name(script) {
        return matches_from_script();
    }
    Path::new(word).ends_with(file) || matches_from_script()
}

/// Whether a file is a script, or has settings with a command substitution.
fn may_run_commands(file: &FileVersions) -> bool {
    let has_substitution = || file.text().contains("$(") || file.text().contains('`');
    file.is_script
        || (detect_script_format(&file.path) != Some(ScriptFormat::Yaml) && has_substitution())
}

/// Whether a script might work in `folder`: it has `cd sizes`, or the name on its own, as in
/// `working-directory: sizes`.
fn may_enter_directory(script: &ScriptOutline, folder: &str) -> bool {
    let mut commands = script.statements_at(script.commands_by_word.get(path::name(folder)));
    commands.any(|it| it.runs("cd") || it.runs("pushd") || it.paths.len() == 1)
}

fn runs_compose(statement: &Statement) -> bool {
    statement
        .commands
        .iter()
        .any(|it| it.program().ends_with("-compose") || it.has_argument(&["compose"]))
}
