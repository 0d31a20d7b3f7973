//! Resolves the paths in a deploy command to files in the repository.

use std::rc::Rc;
use std::sync::Arc;

use rustc_hash::{FxHashMap, FxHashSet};
use swarm_plan_core::limit::{ExceededLimits, Limit};
use swarm_plan_core::source::{SourceId, utf8_mark};
use swarm_plan_core::stack::environment::DeployTimeVariables;
use swarm_plan_core::stack::loader::{LostVariable, VariableLoss};
use swarm_plan_core::stack::unknown::{PartialStack, UnknownDeployment};
use swarm_plan_core::yaml;
use swarm_plan_lint::deploy_tools::joined_files::JoinedFiles;
use swarm_plan_lint::deploy_tools::loaded_env_files::{EnvFileSyntax, LoadedFile};
use swarm_plan_lint::deploy_tools::{DeployMethod, ReleaseMode, Tool, env_file, shell_file};

use crate::repository::discovery::base::deploy_facts::{
    CommandExports, DeployEvidence, DeployFacts,
};
use crate::repository::discovery::base::path::{self, is_template, is_yaml};
use crate::repository::discovery::base::placeholder::{self, StringPart};
use crate::repository::discovery::base::purpose::is_retired;
use crate::repository::discovery::base::route::DeployRoute;
use crate::repository::discovery::base::script_format::{ScriptFormat, detect_script_format};
use crate::repository::discovery::base::stack_definition::{
    Origin, StackDefinition, is_stack_name,
};
use crate::repository::discovery::interpreting::script_facts::{
    DeployCommand, GeneratedFile, ScriptFacts, StackFileArgument,
};
use crate::repository::discovery::reading::file_matching::{
    DiscoveryFiles, PathMatch, SearchAmong, has_glob, is_specific,
};
use crate::repository::discovery::reading::service_comparison::is_override;
use crate::repository::discovery::reading::stack_file::StackFile;
use crate::repository::discovery::resolving::discovered_stack::{
    CommandVariables, DiscoveredStack,
};
use crate::repository::discovery::resolving::locate::{self, is_only_local};
use crate::repository::discovery::resolving::optional_files;
use crate::repository::discovery::resolving::unknown_steps::UnknownSteps;
use crate::repository::discovery::shell::{
    AddedText, ExportedEnvironment, OutputProcessing, ProgramOutput, RenderCommand, ScriptPath,
    bind_selection, is_shell_identifier, keeps_lines,
};
use crate::repository::disk::discover::kind_of;

/// The maximum length of a chain of files that are generated from each other.
const MAX_DEPTH: usize = 6;

/// The stacks that one command deploys.
#[derive(Debug, Default)]
pub(crate) struct Resolved {
    pub(crate) deployments: Vec<DiscoveredStack>,
    /// The combinations that cannot be checked, each with the missing or generated file that it
    /// needs.
    pub incomplete: Vec<(Vec<String>, String)>,
    /// The limits beyond which the command can deploy further stacks.
    pub exceeded_limits: ExceededLimits,
}

/// One possible interpretation of the command's file arguments so far.
#[derive(Clone, Debug, Default)]
struct Reading {
    files: Vec<String>,
    values: Vec<(String, String)>,
    env_files: Vec<String>,
    others: bool,
    processing: OutputProcessing,
    /// The commands that replace variables, in order, each with the index of its file.
    renderings: Vec<(usize, Rc<RenderCommand>)>,
    /// The generated files that were followed to their sources.
    followed: Vec<String>,
    /// Set if one of the files is a template, and the step that renders it was not found.
    deployment: Option<UnknownDeployment>,
    /// The first file that does not exist.
    missing: Option<String>,
    /// The paths of all files that do not exist, other than templates.
    absent: Vec<String>,
    /// Whether the first file is missing, or one of the files is a template.
    is_unusable: bool,
    /// Whether a program generates the deployed file from `files`.
    is_printed: bool,
    /// Whether a file is in a temporary directory, which may hold the checkout of another repository.
    is_elsewhere: bool,
    /// The indexes of the `files` that continue the text of the one before.
    continuations: Vec<usize>,
    /// Whether line breaks are printed between those files.
    adds_line_breaks: bool,
    /// Whether a part of such a text was not found.
    lacks_joined_part: bool,
    /// Whether the script makes small changes to such a text while it joins the parts.
    has_edited_part: bool,
    /// Whether a file might follow other text, without being known to be joined to it.
    may_hide_join: bool,
}

impl Reading {
    /// Groups the files that reach Docker as one text.
    fn joined_texts(&self) -> Vec<Vec<String>> {
        let mut texts: Vec<Vec<String>> = Vec::new();
        for (index, file) in self.files.iter().enumerate() {
            match texts.last_mut().filter(|_| self.continuations.contains(&index)) {
                Some(text) => text.push(file.clone()),
                None => texts.push(vec![file.clone()]),
            }
        }
        texts.iter_mut().for_each(remove_repeated);
        texts.retain(|it| it.len() > 1);
        texts
    }
}

/// Matches the paths in one deploy command with the files of the repository, and returns the stacks that it can deploy.
/// `-c "stacks/$1.yml"`, for example, can give one for each stack file in `stacks`.
///
/// Each combination of files that the arguments can mean is a *reading*. `steps` are the commands of unknown effect
/// that may edit the files first.
pub(crate) fn resolve(
    world: &DiscoveryFiles,
    facts: &ScriptFacts,
    steps: &UnknownSteps,
    deploy: &DeployCommand,
) -> Resolved {
    let mut resolved = Resolved::default();
    let reader =
        Resolver { world, facts, deploy, exceeded_limits: resolved.exceeded_limits.clone() };
    for reading in reader.readings() {
        // The files cannot be checked if the first is missing, one must be rendered first, or one is missing and the
        // rest seem to be overrides. The result then names the first missing file or template.
        let lacks_base = reading.is_unusable || reader.lacks_images(&reading.files);
        if lacks_base && let Some(missing) = reading.missing.clone() {
            resolved.incomplete.push((reading.files, missing));
        } else if let Some(evidence) = reader.evidence(&reading) {
            resolved.deployments.push(reader.deployment(reading, evidence, steps));
        }
    }
    resolved
}

/// Returns the stack that a command deploys if its arguments stand for these `files`.
pub(crate) fn with_files(
    world: &DiscoveryFiles,
    facts: &ScriptFacts,
    steps: &UnknownSteps,
    deploy: &DeployCommand,
    files: &[String],
) -> DiscoveredStack {
    let reader = Resolver { world, facts, deploy, exceeded_limits: ExceededLimits::default() };
    // Even a reading without files has the programs through which they pass.
    let reading = reader.readings().into_iter().next().unwrap_or_default();
    reader.deployment(Reading { files: files.to_vec(), ..reading }, DeployEvidence::Deployed, steps)
}

struct Resolver<'r, 't> {
    world: &'r DiscoveryFiles<'t>,
    facts: &'r ScriptFacts,
    deploy: &'r DeployCommand,
    exceeded_limits: ExceededLimits,
}

impl Resolver<'_, '_> {
    /// Returns each interpretation of all file arguments of the command.
    fn readings(&self) -> Vec<Reading> {
        let mut readings = vec![Reading { others: self.deploy.others, ..Reading::default() }];
        for wanted in &self.deploy.files {
            readings = self.extend_with_argument(readings, wanted, 0);
        }
        readings
    }

    /// Extends the `readings`, which are the combinations of files that the deploy command's earlier `-c` arguments can
    /// mean, with the next argument. One that matches several files multiplies them, up to a limit.
    ///
    /// `depth` limits how far generated files are followed to their sources.
    fn extend_with_argument(
        &self,
        readings: Vec<Reading>,
        wanted: &StackFileArgument,
        depth: usize,
    ) -> Vec<Reading> {
        let all = readings.into_iter().flat_map(|reading| match wanted {
            StackFileArgument::File(source) => self.extend_with_path(reading, source, depth),
            StackFileArgument::Printed(output) => self.extend_with_output(reading, output, depth),
            StackFileArgument::Exact(path) => {
                let files = reading.files.iter().chain([path]).cloned().collect();
                vec![Reading { files, ..reading }]
            }
        });
        self.exceeded_limits.take(Limit::FileCombinations, all).collect()
    }

    /// Resolves one file argument of the deploy command, `source`, to files of the repository.
    ///
    /// A `Reading` is one possible interpretation of the arguments so far. The result has a copy of `reading` for each
    /// file that the path can mean, such as each match of `stacks/$1.yml`, or one that records the file as missing. A
    /// generated file is replaced by its sources, and `depth` counts those steps.
    fn extend_with_path(
        &self,
        mut reading: Reading,
        source: &ScriptPath,
        depth: usize,
    ) -> Vec<Reading> {
        // In `-c $APP/base.yml -c $APP/prod.yml`, the match for the first file has already decided `APP`.
        let wanted = placeholder::bind(&source.path, &reading.values);

        // A script can replace a file with one that it made from it, so this comes before the search for the file.
        // `followed` keeps such a path from being replaced again when it comes up as its own source.
        let can_follow = depth < MAX_DEPTH && !reading.followed.contains(&wanted);
        if can_follow && let Some(made) = self.made_by_own_script(source, &wanted) {
            reading.followed.push(wanted);
            return self.generated(&reading, made, depth + 1);
        }

        // Another script writes this very path, which is better evidence than a file of the same name.
        if depth < MAX_DEPTH
            && let Some(made) = self.made_at_same_path(source, &wanted)
            && let Some(readings) = self.explained_by(&reading, made, depth + 1)
        {
            return readings;
        }

        let found = self.stack_files(source, &wanted);
        if !found.is_empty() {
            // A temporary directory may hold the checkout of another repository, which makes this match weak evidence.
            if let Some(folder) = source.folders.first() {
                reading.is_elsewhere |= path::is_temporary(&path::join(folder, &wanted));
            }
            return found.into_iter().map(|file| self.with_file(reading.clone(), file)).collect();
        }

        // The repository lacks the file, but a script may generate it from others.
        if depth < MAX_DEPTH
            && let Some(made) = self.made_by_any_script(source, &wanted)
            && let Some(readings) = self.explained_by(&reading, made, depth + 1)
        {
            return readings;
        }

        // The step that generates the file was not followed, but a template such as `stack.yml.in` shows its content.
        if let Some(template) = locate::template_for_absent(self.world, source, &wanted)
            && self.has_services(&template)
        {
            reading.files.push(template);
            reading.deployment =
                Some(UnknownDeployment::UnfollowedDeploy(self.deploy.path.clone()));
            return vec![reading];
        }

        // Without an overlay, the rest can still be checked as a part of the stack. Without the first file, it
        // can't.
        reading.is_unusable |= reading.files.is_empty();
        reading.missing.get_or_insert_with(|| wanted.clone());
        reading.absent.push(wanted);
        vec![reading]
    }

    /// Whether a file has services that can be read without rendering it.
    fn has_services(&self, file: &str) -> bool {
        let summary = self.world.tree.text(file).and_then(|it| StackFile::read(&it));
        summary.is_some_and(|it| it.has_services && !it.is_template)
    }

    /// Adds a file to a reading. A template counts as missing, because Docker gets another text.
    fn with_file(&self, mut reading: Reading, file: PathMatch) -> Reading {
        if self.world.stack_files.get(&file.path).is_some_and(|it| it.is_template) {
            reading.missing.get_or_insert_with(|| file.path.clone());
            reading.is_unusable = true;
        }
        reading.files.push(file.path);
        reading.values.extend(file.values);
        reading
    }

    /// Returns the stack files that the path `wanted` in a deploy command can refer to, from the working directories of
    /// `source`. Each match has the values that the path's variables then have.
    ///
    /// The most certain explanations are tried first. A file at exactly this path counts even if it is broken, unless
    /// it seems to be disabled or only a stand-in for a generated one.
    fn stack_files(&self, source: &ScriptPath, wanted: &str) -> Vec<PathMatch> {
        // After `scp server/stack.yml server/up.sh host:/shop/`, the `stack.yml` in `up.sh` is the one sent with it.
        if let Some(path) = self.copied_with_script(source, wanted) {
            return vec![PathMatch { path, values: Vec::new() }];
        }
        if let Some(path) = locate::exact(self.world, source, wanted)
            && (self.world.stack_files.contains_key(&path) || self.is_read_as_it_is(&path))
        {
            return vec![PathMatch { path, values: Vec::new() }];
        }
        // With `-c "$1"`, the caller can pass any file, so the command is evidence for none.
        if is_arbitrary(wanted) {
            return Vec::new();
        }

        // The script probably sends a file to this path, and mentions only one stack file of that name.
        if let Some(path) = self.sent_file(source, wanted) {
            return vec![PathMatch { path, values: Vec::new() }];
        }

        let mut found = self.find(source, wanted, SearchAmong::StackFiles);
        // A single match may just have the same name, as a retired copy does.
        if let [only] = &found[..]
            && self.is_of_other_stack(source, wanted, &only.path)
        {
            return Vec::new();
        }

        // A path without a specific part, such as `$NAME.yml`, matches nearly any file. So it is no evidence for one
        // that Swarm could not run, because a service has `build` but no `image`.
        if placeholder::settled(wanted).is_none() && !is_specific(wanted) {
            found.retain(|file| {
                !self.world.stack_files.get(&file.path).is_some_and(|summary| summary.builds)
            });
        }

        // Prefer the matches that are likely to be deployed, if there are any. That excludes a file that is only for
        // development, and a retired one that a variable in the path has selected.
        let is_deployable = |file: &PathMatch| {
            !is_only_local(self.world, &file.path)
                && (file.values.is_empty() || !is_retired(&file.path))
        };
        if found.iter().any(is_deployable) {
            found.retain(is_deployable);
        }

        // As a last resort, look at the files that discovery did not read, such as those with an unusual extension.
        if found.is_empty() { self.unread_stack_files(source, wanted) } else { found }
    }

    /// Returns the stack file that another script sends to a server together with the deploying script.
    ///
    /// After `scp server/stack.yml server/up.sh host:/shop/`, the `stack.yml` in `up.sh` is not the one at the root.
    ///
    /// Returns `None` unless several stack files match the path `wanted`, and exactly one of them is sent.
    fn copied_with_script(&self, source: &ScriptPath, wanted: &str) -> Option<String> {
        // Only a path into a directory that the repository lacks is taken to be on a server.
        if self.world.has_folder(path::folder(&likely_path(source, wanted))) {
            return None;
        }

        // The candidates have the wanted file name. For a relative path such as `app/stack.yml`, they must end with all
        // of it. An absolute path on a server says nothing about the directory in the repository.
        let ending = format!("/{}", wanted.trim_start_matches("./"));
        let is_meant = |file: &&String| {
            path::name(file) == path::name(wanted)
                && (wanted.starts_with(['/', '~']) || format!("/{file}").ends_with(&ending))
        };
        let namesakes: Vec<_> = self.world.stack_files.keys().filter(is_meant).collect();
        // With one candidate, there is no choice to make, and the caller's ordinary search applies.
        if namesakes.len() < 2 {
            return None;
        }

        let script = &self.deploy.path;
        // Map each script to the sources of the files that it copies or writes. Workflows are listed even without any,
        // because they can copy with an action, which leaves no record. `sends` then searches their text.
        let workflows =
            self.world.tree.files.iter().filter(|it| it.starts_with(".github/workflows/"));
        let mut senders: FxHashMap<_, Vec<_>> = workflows.map(|it| (it, Vec::new())).collect();
        for made in &self.facts.made {
            let sources = made.from.sources.iter().map(|it| likely_path(it, &it.path));
            senders.entry(&made.by).or_default().extend(sources);
        }
        // Keep the other scripts and workflows that copy the deploying script.
        let senders: Vec<_> = senders
            .into_iter()
            .filter(|(sender, copied)| *sender != script && self.sends(sender, copied, script))
            .collect();

        // The result is the one candidate that those senders copy too.
        let mut sent = namesakes
            .into_iter()
            .filter(|file| senders.iter().any(|(sender, copied)| self.sends(sender, copied, file)));
        sent.next().filter(|_| sent.next().is_none()).cloned()
    }

    /// Whether the script at the path `sender` copies `file` or its directory.
    ///
    /// `copied` has the sources of its commands, with their directories and variables resolved. They come before
    /// its text, because after `cd server` the word `stack.yml` does not mean the file at the root.
    fn sends(&self, sender: &str, copied: &[String], file: &str) -> bool {
        let is_namesake =
            |it: &String| path::name(it) == path::name(file) && self.world.tree.has(it);
        copied.iter().any(|it| locate::is_or_contains(it, file))
            || (!copied.iter().any(is_namesake)
                && self.world.tree.text(sender).is_some_and(|it| locate::sends(&it, file)))
    }

    /// Guesses which stack file the deploying script sends to the path `wanted`, if it writes that path in a way that
    /// was not followed, such as through a variable. The script must mention exactly one stack file of that name.
    fn sent_file(&self, source: &ScriptPath, wanted: &str) -> Option<String> {
        let name = path::name(wanted);
        let target = likely_path(source, wanted);
        let writes_target = |made: &GeneratedFile| {
            made.by == self.deploy.path
                // This cheap test saves joining most paths.
                && made.file.path.ends_with(name)
                && likely_path(&made.file, &made.file.path) == target
        };
        if !self.facts.made.iter().any(writes_target) {
            return None;
        }

        let script = self.world.tree.text(&self.deploy.path)?;
        let words = script.split(|it: char| it.is_whitespace() || "\"'`()<>=,;".contains(it));
        let mut mentioned = words
            .map(|it| it.trim_start_matches("./"))
            .filter(|it| path::name(it) == name && self.world.stack_files.contains_key(*it));
        let first = mentioned.next()?;
        mentioned.all(|it| it == first).then(|| first.to_owned())
    }

    /// Whether a `file` that matches the end of the deployed path `wanted` seems to be another stack's. For example,
    /// `-c /srv/stacks/wiki/stack.yml` means neither `stacks/blog/stack.yml` nor the retired `old/stack.yml`.
    fn is_of_other_stack(&self, source: &ScriptPath, wanted: &str, file: &str) -> bool {
        let full = likely_path(source, wanted);
        let named = path::folder(&full);
        let actual = path::folder(file);
        // Only a fixed path into a directory that the repository lacks, as on a server, leaves room for this doubt.
        let is_literal = source.folders.iter().any(|it| path::join(it, wanted) == file);
        let is_pattern = !placeholder::is_known(&full) || has_glob(&full);
        if is_literal || is_pattern || self.world.has_folder(named) {
            return false;
        }

        // In the example, `parent` is `stacks`, and `blog` is a sibling of `wiki`.
        let parent = path::name(path::folder(actual));
        let is_sibling = !parent.is_empty()
            && path::name(named) != path::name(actual)
            && path::folder(named).split('/').any(|it| it == parent);
        let is_retired_copy = is_retired(file) && !is_retired(&full);

        // The file may be meant after all if the script's path starts with its directory, or the script copies that.
        let contains_script = self.deploy.path.starts_with(actual);
        let is_copied = || {
            let script = self.world.tree.text(&self.deploy.path).unwrap_or_default();
            let name = path::name(actual);
            locate::copied_in_lines_with(&script, name).any(|it| it.contains(name))
        };
        (is_sibling || is_retired_copy) && !contains_script && !is_copied()
    }

    /// Returns whether Docker receives the committed contents of a file rather than a version that
    /// a script generates.
    fn is_read_as_it_is(&self, file: &str) -> bool {
        let name = path::name(file);
        let text = self.world.tree.text(file).unwrap_or_default();
        let is_placeholder = || self.facts.made.iter().any(|it| path::name(&it.file.path) == name);
        !is_disabled(file)
            && StackFile::read(&text).map_or_else(|| !is_placeholder(), |it| !it.is_template)
    }

    fn find(&self, source: &ScriptPath, wanted: &str, among: SearchAmong) -> Vec<PathMatch> {
        locate::find(self.world, self.deploy, source, wanted, among)
    }

    /// Returns whether no service in the files has an image or a build, and they seem to be overrides.
    fn lacks_images(&self, files: &[String]) -> bool {
        files.iter().all(|file| {
            self.world.stack_files.get(file).is_some_and(|summary| summary.lacks_images)
        }) && files.iter().any(|it| is_override(self.world, it))
    }

    /// Finds stack files that discovery did not read, such as those with an unusual extension.
    fn unread_stack_files(&self, source: &ScriptPath, wanted: &str) -> Vec<PathMatch> {
        // A path without an extension, such as `"$1"`, can match any file, and only a few are worth reading.
        const MAX_GUESSES: usize = 20;

        let mut found = self.find(source, wanted, SearchAmong::Files);
        let extension = path::name(wanted).rsplit_once('.').map(|(_, it)| it);
        // A pattern such as `*.json` can match real stacks that nothing else finds, so a cut in its matches is
        // reported. YAML files have been searched already.
        if extension.is_some_and(|it| placeholder::is_known(it) && !is_yaml(wanted)) {
            found = self.exceeded_limits.take(Limit::FileCombinations, found).collect();
        } else {
            found.truncate(MAX_GUESSES);
        }
        // An ending such as `.bak` or `.disabled` takes a file out of use.
        found.retain(|it| !is_disabled(&it.path));
        found.retain(|file| {
            let text = self.world.tree.text(&file.path);
            text.and_then(|it| StackFile::read(&it))
                .is_some_and(|it| it.has_services && !it.is_template && !it.is_unreadable)
        });
        found
    }

    /// Returns the last command of the deploying script that generates a file from others.
    fn made_by_own_script(&self, source: &ScriptPath, wanted: &str) -> Option<&GeneratedFile> {
        let target = likely_path(source, wanted);

        // Joining paths is slow, and changes the last component only if that is empty, `.` or `..`.
        let name = path::name(&target);
        let may_be_target =
            |it: &str| it.ends_with(name) || it.is_empty() || it.ends_with(['/', '.']);

        let last = self.facts.made.iter().rfind(|GeneratedFile { by, file, .. }| {
            *by == self.deploy.path
                && may_be_target(&file.path)
                && likely_path(file, &file.path) == target
        });
        last.filter(|made| has_other_sources(made, &target))
    }

    /// Returns the command of any script that generates the deployed file `wanted` from other files, if that is in a
    /// directory that the repository lacks, such as `/srv/wiki/stack.yml`.
    ///
    /// Of several, the one in the script nearest to the deploying one wins, such as a task of the same Ansible role.
    fn made_at_same_path(&self, source: &ScriptPath, wanted: &str) -> Option<&GeneratedFile> {
        let target = likely_path(source, wanted);
        let folder = path::folder(&target);
        let is_in_checkout = folder.is_empty()
            || self.world.has_folder(folder)
            || locate::exact(self.world, source, wanted).is_some();
        // A variable in the name can select one of many files.
        if is_in_checkout || !placeholder::is_known(path::name(&target)) {
            return None;
        }

        let writes = self.facts.made.iter().filter(|GeneratedFile { file, .. }| {
            file.path.ends_with(path::name(&target)) && likely_path(file, &file.path) == target
        });
        let nearest = writes.max_by_key(|it| path::shared_start(&it.by, &self.deploy.path));
        nearest.filter(|made| has_other_sources(made, &target))
    }

    /// Returns the command of any script that generates a file with the name of the deployed file `wanted` from other
    /// files. Of several, the one whose path ends most like `wanted` wins.
    fn made_by_any_script(&self, source: &ScriptPath, wanted: &str) -> Option<&GeneratedFile> {
        let target = likely_path(source, wanted);
        let folder = path::folder(&target);
        let name = path::name(wanted);
        if !name.contains('.') {
            return None;
        }

        let is_namesake = |path: &str| path.ends_with(name) && path::name(path) == name;
        let mut namesakes: Vec<_> =
            self.facts.made.iter().filter(|it| is_namesake(&it.file.path)).collect();
        namesakes.sort_by_cached_key(|GeneratedFile { file, .. }| {
            path::shared_ending(&likely_path(file, &file.path), &target)
        });
        // Many stacks have a `stack.yml`, so skip the commands that seem to write one for another directory. If the
        // best of the rest is for another stack, there is no result.
        let best = namesakes.into_iter().rfind(|made| {
            !self.is_made_elsewhere(made, folder) && !self.is_copied_elsewhere(made, folder, name)
        });
        best.filter(|made| {
            has_other_sources(made, &target) && !self.is_for_other_stack(made, &target)
        })
    }

    /// Whether a command deploys a generated file by its whole path, under another name than this command has for its
    /// `target`. If only `/srv/wiki/stack.yml` is rendered, that says nothing about `/srv/mail/stack.yml`.
    fn is_for_other_stack(&self, made: &GeneratedFile, target: &str) -> bool {
        let written = likely_path(&made.file, &made.file.path);
        let deploys_it = |other: &DeployCommand| {
            other.files.iter().any(|file| {
                matches!(file, StackFileArgument::File(it) if likely_path(it, &it.path) == written)
            })
        };
        let mut others = self.facts.deploys.iter().filter(|it| it.name != self.deploy.name);
        written != target
            && [written.as_str(), target]
                .iter()
                .all(|it| it.starts_with('/') && placeholder::is_known(it))
            && others.any(deploys_it)
    }

    /// Whether another script generates its file in its own directory, and not in `folder`.
    fn is_made_elsewhere(&self, made: &GeneratedFile, folder: &str) -> bool {
        let own = path::folder(&made.by);
        own != path::folder(&self.deploy.path)
            && self.world.has_folder(folder)
            && ![own, ""].contains(&folder)
            && !own.is_empty()
            && path::folder(&likely_path(&made.file, &made.file.path)) == own
    }

    /// Whether another script copies a file of this `name`, but never mentions the `folder` of the deploy.
    fn is_copied_elsewhere(&self, made: &GeneratedFile, folder: &str, name: &str) -> bool {
        let folder_name = path::name(folder);
        made.by != self.deploy.path
            && placeholder::is_known(folder_name)
            && !self.world.has_folder(folder)
            && made.from.sources.iter().any(|it| path::name(&it.path) == name)
            && !self.world.tree.text(&made.by).unwrap_or_default().contains(folder_name)
    }

    /// Extends `reading` with each version of a generated file.
    fn generated(&self, reading: &Reading, made: &GeneratedFile, depth: usize) -> Vec<Reading> {
        let mut versions = self.facts.versions(made, self.deploy, &self.exceeded_limits);
        // The versions of each step in a chain multiply.
        if depth > 2 && versions.len() > 1 {
            versions.truncate(1);
            self.exceeded_limits.record(Limit::FileVersions);
        }
        versions
            .into_iter()
            .flat_map(|it| self.extend_with_output(reading.clone(), it, depth))
            .collect()
    }

    /// Like [`Self::generated`], but `None` unless the sources add a file or name a missing one. Otherwise they explain
    /// nothing.
    fn explained_by(
        &self,
        reading: &Reading,
        made: &GeneratedFile,
        depth: usize,
    ) -> Option<Vec<Reading>> {
        let readings = self.generated(reading, made, depth);
        let has_known_source =
            readings.iter().any(|it| it.files != reading.files || it.missing != reading.missing);
        has_known_source.then_some(readings)
    }

    /// Returns the variables that the stack files of `reading` get, from the deploy command and from the programs that
    /// replace variables before it, such as `envsubst`. A reading is one combination of files that the command can
    /// mean.
    fn exported(&self, reading: &Reading) -> ExportedEnvironment {
        let mut exported = self.deploy.exported();
        // Each such *rendering* has its own environment, and applies to the file with its index.
        if !reading.renderings.is_empty() {
            let of_file = |index| {
                let own = reading.renderings.iter().filter(|(file, _)| *file == index);
                own.map(|(_, rendering)| &**rendering).collect()
            };
            let files = reading
                .files
                .iter()
                .enumerate()
                .map(|(index, it)| (self.world.stack_text(it), of_file(index)));
            exported = exported.after(&files.collect::<Vec<_>>());
        }

        // Compose has loaded these files to print the stack, as in `docker compose --env-file prod.env config`.
        for file in &reading.env_files {
            Arc::make_mut(&mut exported.loaded)
                .add_files(&[LoadedFile::new(file, EnvFileSyntax::Compose)]);
            exported.env_files.push(file.clone());
        }
        exported
    }

    /// Extends `reading`, a combination of files that the deploy command can mean, with the stack files from which a
    /// program makes its `output`, as in `envsubst < stack.yml | docker stack deploy -c - shop`.
    ///
    /// A source that matches several files gives several readings. `depth` limits how far generated files are followed
    /// to their sources.
    fn extend_with_output(
        &self,
        reading: Reading,
        output: &ProgramOutput,
        depth: usize,
    ) -> Vec<Reading> {
        let first_added = reading.files.len();
        let mut readings = vec![reading];
        for (index, source) in output.sources.iter().enumerate() {
            let next = readings.into_iter().flat_map(|it| {
                // The source is one part of a concatenated text, as with `cat anchors.yml stack.yml`.
                if output.joins(index) {
                    // It can continue an earlier part only if one was found.
                    let continues =
                        output.continuations.contains(&index) && it.files.len() > first_added;
                    self.joined_part(it, output, source, continues, depth)
                } else {
                    self.program_input(it, output, source, depth)
                }
            });
            readings = self.exceeded_limits.take(Limit::FileCombinations, next).collect();
        }

        // Each reading remembers what the programs do to its files on their way to Docker.
        for reading in &mut readings {
            reading.env_files.extend(output.env_files.iter().cloned());
            reading.others |= output.others;
            reading.processing.then(&output.processing);
            reading.is_printed = true;
            reading.adds_line_breaks |= output.added_text == AddedText::LineBreaks;
            reading.has_edited_part |= output.added_text == AddedText::Edits;
            reading.may_hide_join |= output.may_hide_join();
            // A program such as `envsubst` replaces variables only in the files of this output.
            for rendering in &output.renderings {
                let added = first_added..reading.files.len();
                reading.renderings.extend(added.map(|index| (index, Rc::clone(rendering))));
            }
        }
        readings
    }

    /// Extends `reading`, a combination of files that the deploy command can mean, with one part of a concatenated
    /// text, such as `anchors.yml` in `cat anchors.yml stack.yml | docker stack deploy -c - shop`. `continues` says
    /// that the part directly follows the previous file.
    ///
    /// Docker gets its text whatever that is, so it need not look like a stack file. Often it has only anchors.
    fn joined_part(
        &self,
        reading: Reading,
        output: &ProgramOutput,
        source: &ScriptPath,
        continues: bool,
        depth: usize,
    ) -> Vec<Reading> {
        let index = reading.files.len();
        let wanted = placeholder::bind(&source.path, &reading.values);
        let mut readings = match self.fragment(source, &wanted) {
            Some(file) => vec![self.with_file(reading, file)],
            None => self.program_input(reading, output, source, depth),
        };

        for reading in &mut readings {
            // No file was added, so the part counts as not found.
            if reading.files.len() == index {
                reading.lacks_joined_part = true;
            } else if continues {
                reading.continuations.push(index);
            }
        }
        readings
    }

    /// Returns the one file that the path `wanted` means, if discovery does not list it as a stack file. An example is
    /// a list of anchors that `cat` puts in front of the services.
    fn fragment(&self, source: &ScriptPath, wanted: &str) -> Option<PathMatch> {
        // `"$1"` can be any file. For a template or a generated file, Docker does not get the committed text.
        if is_arbitrary(wanted)
            || is_template(wanted)
            || self.made_by_own_script(source, wanted).is_some()
        {
            return None;
        }

        let file = if let Some(path) = locate::exact(self.world, source, wanted) {
            PathMatch { path, values: Vec::new() }
        } else {
            let [only] = self.find(source, wanted, SearchAmong::Files).try_into().ok()?;
            only
        };
        (!self.world.stack_files.contains_key(&file.path)).then_some(file)
    }

    /// Extends `reading`, a combination of files that the deploy command can mean, with one input of the program that
    /// prints the stack, such as the `stack.yml` of `envsubst < stack.yml | docker stack deploy -c - shop`.
    ///
    /// A program can also read files that are no part of the stack, such as its values, so not every input is added.
    fn program_input(
        &self,
        mut reading: Reading,
        output: &ProgramOutput,
        source: &ScriptPath,
        depth: usize,
    ) -> Vec<Reading> {
        let wanted = placeholder::bind(&source.path, &reading.values);
        let is_stack = !self.find(source, &wanted, SearchAmong::StackFiles).is_empty()
            || self.is_unlisted_stack(output, source, &wanted);
        let is_made = self.made_by_own_script(source, &wanted).is_some();
        // A file that the deploying script generates is followed to its sources. A YAML file that the repository lacks
        // may be a missing stack file.
        if is_stack || is_made || (is_yaml(&wanted) && self.is_absent(source, &wanted)) {
            return self.extend_with_path(reading, source, depth + 1);
        }

        // Any other template must be rendered first, so the stack cannot be checked.
        if is_template(&wanted) {
            reading.missing.get_or_insert(wanted);
            reading.is_unusable = true;
        }
        vec![reading]
    }

    fn is_absent(&self, source: &ScriptPath, wanted: &str) -> bool {
        self.find(source, wanted, SearchAmong::Files).is_empty()
            && locate::exact(self.world, source, wanted).is_none()
    }

    /// Whether the path `wanted`, which a program reads to print the deployed `output`, is a stack file although
    /// discovery did not list it as one, because of its name or because it is broken.
    fn is_unlisted_stack(&self, output: &ProgramOutput, source: &ScriptPath, wanted: &str) -> bool {
        // `stack.yml.in` counts only if `stack.yml` is not committed, because that file should have the values that the
        // template lacks.
        if let Some(generated) = wanted.strip_suffix(".in") {
            let template = locate::template_for_absent(self.world, source, generated);
            return template.is_some_and(|it| self.has_services(&it));
        }

        let Some(file) = locate::exact(self.world, source, wanted) else { return false };
        if !is_yaml(&file) {
            // The `src` of Ansible's `template` can have any name, such as `shop.j2`.
            return output.processing.filters == [["template"]] && self.has_services(&file);
        }

        // With `cat shop.yml | docker stack deploy -c - shop`, Docker gets the file whatever it contains.
        let is_passed_unchanged = !output.is_changed && output.sources.len() == 1;
        // Otherwise, it must have a name such as `stack.yml` or `compose.yml`, or the content of a stack file.
        is_passed_unchanged
            || kind_of(path::name(&file).as_ref()).is_some()
            || self.world.tree.text(&file).and_then(|it| StackFile::read(&it)).is_some()
    }

    /// Returns the reason to believe that Docker gets more than the files of `reading`, which is one combination of
    /// files that the deploy command can mean. Returns `None` if they seem to be the whole stack.
    fn partial(&self, reading: &Reading) -> Option<PartialStack> {
        if let Some(reason) = &self.deploy.partial {
            return Some(PartialStack::Unread(reason.clone()));
        }
        if let Some(missing) = &reading.missing {
            return Some(PartialStack::MissingFile(placeholder::display_with_wildcards(missing)));
        }

        // The files can seem to be overrides without any image. If a variable has selected them, as in
        // `-c "stacks/$1.yml"`, or a program prints them, their base may be added in a way that was not followed.
        if !reading.values.is_empty() && self.lacks_images(&reading.files) {
            let reason = format!("a variable in `{}` selects the file", self.deploy.path);
            return Some(PartialStack::WithoutImages(reason));
        }
        (reading.is_printed && self.lacks_images(&reading.files)).then(|| {
            PartialStack::WithoutImages(format!(
                "`{}` generates the file that it deploys",
                self.deploy.path
            ))
        })
    }

    /// Returns whether a file looks like an env file. This is needed because a pattern such as
    /// `config/$STAGE` also matches other files.
    fn is_env_file(&self, file: &str) -> bool {
        let Some(text) = self.world.tree.text(file) else { return true };
        let file = env_file::parse(&text);
        let assigns = |assignment: &env_file::EnvAssignment| {
            is_shell_identifier(&assignment.name)
                && text[assignment.range.end..].trim_start_matches([' ', '\t']).starts_with('=')
        };
        (file.assignments.is_empty() && file.given_up.is_empty())
            || file.assignments.iter().any(assigns)
            || shell_file::as_meant(&text).assignments.iter().any(assigns)
    }

    /// Returns how sure it is that the command deploys the files of `reading`, which is one possible interpretation of
    /// its paths. From strong to weak, that is `Deployed`, `Described` (documented), `Resembles`, or `None` for no
    /// evidence.
    ///
    /// The result is never stronger than the command's own evidence. For example, `-c stacks/$NAME.yml` in a script
    /// counts for each match, but in a README it counts for none. A path in a temporary directory (`is_elsewhere`) is
    /// weak evidence, because it may belong to the checkout of another repository.
    fn evidence(&self, reading: &Reading) -> Option<DeployEvidence> {
        if reading.files.is_empty() {
            return None;
        }

        let deploy = self.deploy;
        let is_literal =
            |text: &String| placeholder::settled(text).is_some_and(|it| !has_glob(&it));
        // A script's command keeps its full weight, with two exceptions: the loop below, and a temporary directory.
        if deploy.evidence == DeployEvidence::Deployed {
            // `for s in $STACKS; do … -c "$s.yml"` with an unknown list may not deploy every file that its path
            // matches.
            if deploy.has_unread_list && !deploy.paths().all(is_literal) {
                return Some(DeployEvidence::Resembles);
            }
            if !reading.is_elsewhere {
                return Some(DeployEvidence::Deployed);
            }
        }

        // What remains is a documented command, or a script's command for a temporary directory. Both are too weak to
        // count for whatever a variable might match, so they must name their files.
        let names_a_file = |file: &String| {
            // A script may leave the directory open, but a document must spell out the whole path.
            is_literal(file) || (!deploy.is_document && placeholder::is_known(path::name(file)))
        };
        if !deploy.paths().all(names_a_file) {
            return None;
        }
        // A documented command counts as `Described` if it can be run as it is. One with a blank for the stack name,
        // such as `<name>`, or with a temporary directory, goes on to the last test.
        if deploy.evidence == DeployEvidence::Described
            && !reading.is_elsewhere
            && deploy.name.iter().all(is_literal)
        {
            return Some(DeployEvidence::Described);
        }

        // Such a command proves no deploy. It still shows which files belong together, so it supports a guess if one of
        // them has `signs` of Swarm, such as `deploy.placement`.
        let has_signs =
            |file: &String| self.world.stack_files.get(file).is_some_and(|it| it.signs > 0);
        reading.files.iter().any(has_signs).then_some(DeployEvidence::Resembles)
    }

    /// Builds a candidate for a stack from `reading`, which is one possible interpretation of the command's file
    /// arguments. It has the name, the files, the variables and the flags of that deploy.
    ///
    /// `steps` are the commands of unknown effect that may edit the files first.
    fn deployment(
        &self,
        reading: Reading,
        evidence: DeployEvidence,
        steps: &UnknownSteps,
    ) -> DiscoveredStack {
        let deploy = self.deploy;
        let mut facts = self.deploy_facts(&reading, evidence, steps);

        let ExportedEnvironment { values, loaded, given, others, mut env_files } =
            self.exported(&reading);
        // `given` has the names of the variables that the deploy sets, and `others` says that there may be more.
        let given = DeployTimeVariables { names: given, others: others || reading.others };
        facts.exports.push(Arc::new(CommandExports {
            path: deploy.path.clone(),
            line: deploy.line,
            writes_script: deploy.method.release != ReleaseMode::AtOnce,
            // A script that tests `$DEBUG` does not export it.
            exported: DeployTimeVariables {
                names: &given.names - &deploy.method.read_variables,
                others: given.others,
            },
            literals: values.clone(),
            loaded: Arc::clone(&loaded),
        }));
        facts.method.variables = values;
        facts.method.loaded_env_files = loaded;
        facts.method.lost_variables = self.lost_variables(&reading, &facts, &given);

        remove_repeated(&mut env_files);
        // A pattern such as `config/$STAGE` can also match files that are not env files.
        env_files.retain(|it| self.is_env_file(it));
        let mut stack = StackDefinition {
            name: self.stack_name(&reading, evidence),
            files: reading.files,
            env_files,
            given,
            made: Vec::new(),
            from: Origin::Deployed { path: deploy.path.clone(), line: deploy.line },
        };
        remove_repeated(&mut stack.files);

        // `forgotten_variables` compares the environments of a stack's commands. That works only if Docker gets the
        // files directly, since a filter such as `envsubst` may already have replaced the variables. The repository
        // must also show the command's variables, which most CI systems other than GitHub add from their settings.
        let mut commands = Vec::new();
        let is_direct =
            facts.method.tool == Some(Tool::Docker) && reading.processing.filters.is_empty();
        if is_direct && evidence == DeployEvidence::Deployed && shows_variables(deploy) {
            if let Some(file) = stack.files.first() {
                let in_dotenv = self.facts.dotenvs.lost_variables(deploy, file, self.world.tree);
                facts.method.lost_variables.extend(in_dotenv);
            }
            commands.push(CommandVariables {
                path: deploy.path.clone(),
                line: deploy.line,
                env_files: stack.env_files.clone(),
                given: stack.given.clone(),
                is_opaque: deploy.may_have_unknown_variables,
            });
        }

        DiscoveredStack { stack, facts, processing: reading.processing, commands }
    }

    /// Returns how the files of `reading`, which is one combination that the deploy command can mean, reach Docker, and
    /// what is unknown about that. The caller adds the variables.
    fn deploy_facts(
        &self,
        reading: &Reading,
        evidence: DeployEvidence,
        steps: &UnknownSteps,
    ) -> DeployFacts {
        let mut facts = DeployFacts { evidence, ..DeployFacts::default() };
        facts.unknown.partial = self.partial(reading);
        // A script may test whether an override such as `local.yml` exists, and go on without it.
        let is_optional =
            |it: &String| optional_files::is_optional(self.world, self.facts, self.deploy, it);
        facts.lacks_only_optional_files =
            !reading.absent.is_empty() && reading.absent.iter().all(is_optional);
        // `envsubst` replaces the variables before Docker does. So may the unseen step that renders a template, for
        // which `reading.deployment` is set.
        facts.unknown.is_substituted =
            !reading.renderings.is_empty() || reading.deployment.is_some();
        facts.unknown.deployment.clone_from(&reading.deployment);

        facts.unknown.steps = self.unknown_programs(reading, steps);
        facts.saved_as.clone_from(&reading.processing.saved_as);
        facts.routes.push(self.route(reading));
        facts.method = self.deploy_method(reading, &facts.unknown.steps);
        facts
    }

    /// Returns the names of the programs that may change the files of `reading` in an unknown way before Docker gets
    /// them. Errors in such files are uncertain.
    fn unknown_programs(&self, reading: &Reading, steps: &UnknownSteps) -> Vec<String> {
        // With `docker compose config`, the filters and the saved copies are left to `OutputProcessing::apply`.
        let none = OutputProcessing::default();
        let processing =
            if reading.processing.compose.is_some() { &none } else { &reading.processing };
        let mut programs = steps.before(self.deploy, &reading.files, processing);

        // A part of a concatenated text that was not found can have anchors, or any other lines that the rest needs.
        // An alias without its anchor suggests such a part.
        let may_lack_part =
            reading.lacks_joined_part || (reading.may_hide_join && self.lacks_anchor(reading));
        if may_lack_part && programs.is_empty() {
            programs.push("cat".to_owned());
        }
        programs
    }

    /// Returns how the command deploys, such as its tool and flags, adjusted for the programs through which the files
    /// of `reading` pass. `steps` are the programs of unknown effect that may change those files.
    fn deploy_method(&self, reading: &Reading, steps: &[String]) -> DeployMethod {
        let mut method = reading.processing.apply(&self.deploy.method, &self.facts.edits);
        method.joined_files = self.joined_files(reading, steps);

        // With `-c <(…)`, relative paths start in `/dev/fd`. That does no harm if `docker compose config` or the like
        // has made them absolute, or an edit may have.
        let has_absolute_paths = reading.processing.resolves_paths();
        method.reads_descriptor &= !has_absolute_paths && !self.may_be_edited(reading);

        // Without a known working directory, the paths in `cat shared/anchors.yml web/stack.yml` are taken to start at
        // the first file with services.
        if method.working_dir.is_none() && !reading.continuations.is_empty() {
            let has_services = |file: &&String| {
                self.world.stack_files.get(*file).is_some_and(|it| it.has_services)
            };
            let main_file = reading.files.iter().find(has_services);
            method.working_dir = main_file.map(|it| path::folder(it).to_owned());
        }
        // The directory of the first file is the default, and absolute paths need none.
        let default_directory = reading.files.first().map_or("", |it| path::folder(it));
        method.working_dir.take_if(|it| it == default_directory || has_absolute_paths);

        // In `--context $STAGE … -c $STAGE.yml`, the matching file also decides the context.
        let swarm = self.deploy.method.swarm.as_ref();
        method.swarm = swarm.map(|it| bind_selection(it, &reading.values).into());
        method
    }

    /// Returns the groups of files in `reading` that reach Docker as one text, as with
    /// `cat anchors.yml stack.yml | docker stack deploy -c - shop`. `steps` are the programs of unknown effect that may
    /// change them.
    fn joined_files(&self, reading: &Reading, steps: &[String]) -> JoinedFiles {
        let mut texts = reading.joined_texts();
        if texts.is_empty() {
            return JoinedFiles::default();
        }

        let is_edited = reading.has_edited_part || !steps.is_empty() || self.may_be_edited(reading);
        // If the text is edited and each part is a whole stack file, a program such as `yq` may merge them. That is
        // closer to several `-c` than to one text, so such a group is dropped.
        let is_whole = |file: &String| {
            self.world.stack_files.get(file).is_some_and(|it| it.has_services)
                && !has_unknown_alias(&self.world.stack_text(file))
        };
        texts.retain(|parts| !is_edited || !parts.iter().all(is_whole));

        // After concatenation, a byte order mark can end up in the middle of the text.
        let has_mark = |file: &&String| {
            self.world.tree.bytes(file).is_some_and(|it| !utf8_mark(&it).is_empty())
        };
        let with_byte_order_mark = texts.iter().flatten().filter(has_mark).cloned().collect();
        JoinedFiles {
            texts,
            adds_line_breaks: reading.adds_line_breaks,
            is_edited,
            with_byte_order_mark,
        }
    }

    /// Whether a filter, or an edit of a saved copy, can change more than the variables in the files of a reading.
    fn may_be_edited(&self, reading: &Reading) -> bool {
        let OutputProcessing { filters, saved_as, .. } = &reading.processing;
        let is_saved = |file: &ScriptPath| saved_as.iter().any(|it| it == path::name(&file.path));
        !filters.iter().all(|it| keeps_lines(it))
            || self.facts.edits.iter().any(|it| is_saved(&it.file))
    }

    /// Whether the files of a reading use an anchor that none of them defines before, or that is in a separate file.
    fn lacks_anchor(&self, reading: &Reading) -> bool {
        let texts = reading.joined_texts();
        let is_alone = |file: &&String| !texts.iter().flatten().any(|it| it == *file);
        let single_files = reading.files.iter().filter(is_alone).map(std::slice::from_ref);
        texts.iter().map(Vec::as_slice).chain(single_files).any(|parts| {
            let contents: Vec<_> = parts.iter().map(|it| self.world.stack_text(it)).collect();
            has_unknown_alias(&contents.join("\n"))
        })
    }

    /// Returns where the command deploys the files of `reading`, in which script or job, and under which conditions.
    /// Comparing the routes of two stacks shows whether they can share a swarm, and which is deployed first.
    fn route(&self, reading: &Reading) -> DeployRoute {
        let mut trail = self.deploy.run_state.clone();
        // If `-c $STAGE.yml` has matched `prod.yml`, then `STAGE=prod` counts as a branch that the script has taken. It
        // also applies to a host or a CI environment such as `$STAGE.example.org`.
        for (name, value) in &reading.values {
            trail.take(format_args!("${name}"), value);
        }
        for text in [&mut trail.host, &mut trail.environment].into_iter().flatten() {
            *text = placeholder::bind(text, &reading.values);
        }

        // `hosted_step` is the step of a GitHub job whose variables Docker puts into the files. There is none if the
        // client runs behind `ssh`, with the server's variables, or if a program in front of it can have its own.
        let has_own_client = self.deploy.has_remote_client || self.deploy.method.swarm.is_some();
        let is_direct = reading.renderings.is_empty()
            && reading.processing.filters.is_empty()
            && reading.processing.compose.is_none();

        DeployRoute {
            hosted_step: trail.hosted_step.filter(|_| has_own_client && is_direct),
            target: trail.target(),
            environment: trail.environment.clone().filter(|it| placeholder::is_known(it)),
            run: self.deploy.run.clone(),
            position: self.deploy.position,
            has_variable_name: self.deploy.has_variable_name,
            has_remote_client: self.deploy.has_remote_client,
            ssh_address: trail.docker_host(&reading.values),
            branches: trail.branches.iter().map(|it| (**it).clone()).collect(),
            host_condition: trail.host_condition.clone(),
            directory: self.directory(reading),
        }
    }

    /// Returns the directory of the repository in which the command runs, if that is certain.
    ///
    /// `web/deploy.sh` can be started in `web` or at the root. Only in `web` does its `-c stack.yml` find the file.
    fn directory(&self, reading: &Reading) -> Option<String> {
        let source = match self.deploy.files.first()? {
            StackFileArgument::File(source) => source,
            StackFileArgument::Printed(output) => output.sources.first()?,
            StackFileArgument::Exact(_) => return None,
        };
        // Behind `ssh`, the command runs in a copy of the repository.
        if self.deploy.run_state.host.is_some() {
            return None;
        }

        let written = placeholder::bind(&source.path, &reading.values);
        let written = placeholder::settled(&written)?;
        let finds_file = |folder: &&String| reading.files.contains(&path::join(folder, &written));
        let mut possible = source.folders.iter().filter(finds_file);
        // The directory must exist in the repository, and be the only one from which the path leads to the file.
        let folder = possible.next().filter(|it| it.is_empty() || self.world.has_folder(it))?;
        possible.all(|it| it == folder).then(|| folder.clone())
    }

    /// Returns the name in the command, if it is known and valid, and the evidence is strong enough.
    fn stack_name(&self, reading: &Reading, evidence: DeployEvidence) -> Option<String> {
        let written = placeholder::bind(self.deploy.name.as_ref()?, &reading.values);
        let name = placeholder::settled(&written)?;
        let is_reliable = evidence > DeployEvidence::Resembles || self.deploy.has_unread_list;
        (is_reliable && is_stack_name(&name) && !self.is_general_example(reading, &name))
            .then(|| name.into_owned())
    }

    /// Whether a document's command only shows how to deploy any stack, so that its stack `name` does not belong to the
    /// files in `reading`. For example, `-c docker-compose.yml my-app` in the README at the root does not name the
    /// stack in `wiki/docker-compose.yml`.
    fn is_general_example(&self, reading: &Reading, name: &str) -> bool {
        let (Some(StackFileArgument::File(source)), Some(file)) =
            (self.deploy.files.first(), reading.files.first())
        else {
            return false;
        };
        // The path can start with the directory of a clone.
        let ending = format!("/{file}");
        let has_path =
            |folder: &String| format!("/{}", path::join(folder, &source.path)).ends_with(&ending);
        let matches_only_by_name = !reading.is_printed
            && path::name(&source.path) == path::name(file)
            && !source.folders.iter().any(has_path);
        // `-c docker-compose.yml wiki` does mean `wiki/docker-compose.yml`, because the path has the stack's name.
        self.deploy.is_document && matches_only_by_name && !file.contains(name)
    }

    /// Returns the variables that the script sets, but that do not reach the stack files of `reading`, as when `export`
    /// is missing or `sudo` drops them. `given` has the variables that do reach the files.
    fn lost_variables(
        &self,
        reading: &Reading,
        facts: &DeployFacts,
        given: &DeployTimeVariables,
    ) -> Vec<LostVariable> {
        // A program in front of Docker may have its own source for the variables.
        if !reading.processing.filters.is_empty() || facts.method.pipeline.is_some() {
            return Vec::new();
        }

        let is_passed = |variable: &LostVariable| match variable.cause {
            // A command such as `docker stack config` may have replaced the variables before `sudo` drops them.
            VariableLoss::Sudo | VariableLoss::SudoRs => !reading.renderings.is_empty(),
            // The files may get the variable in another way, such as from an env file.
            VariableLoss::NotExported => given.holds(&variable.name),
            _ => false,
        };
        self.deploy.method.lost_variables.iter().filter(|it| !is_passed(it)).cloned().collect()
    }
}

/// Joins a path to the most likely working directory of a `source`.
fn likely_path(source: &ScriptPath, written: &str) -> String {
    path::join(source.folders.first().map_or("", |it| it), written)
}

/// Whether `target` is generated from other files. One without sources is written inline or fetched.
fn has_other_sources(made: &GeneratedFile, target: &str) -> bool {
    let sources = &made.from.sources;
    !sources.is_empty() && sources.iter().all(|it| likely_path(it, &it.path) != target)
}

/// Whether a YAML text has an alias without an anchor.
fn has_unknown_alias(text: &str) -> bool {
    let errors = || yaml::parse(SourceId::default(), text).errors;
    text.contains('*') && errors().iter().any(|it| it.docker().contains("unknown anchor"))
}

/// Keeps only the first occurrence of each path.
fn remove_repeated(paths: &mut Vec<String>) {
    let mut seen = FxHashSet::default();
    paths.retain(|it| seen.insert(it.clone()));
}

/// Returns whether the run of a command has no variables that its files do not name. Unlike GitHub, most CI
/// systems give each job the variables from their own settings.
fn shows_variables(deploy: &DeployCommand) -> bool {
    let start = deploy.run.split(' ').next().unwrap_or_default();
    start.starts_with(".github/")
        || matches!(
            detect_script_format(start),
            Some(ScriptFormat::Shell | ScriptFormat::Make | ScriptFormat::Just)
        )
}

/// Returns whether a path can name any file, as `$1` does.
pub(crate) fn is_arbitrary(wanted: &str) -> bool {
    let is_unknown = |it: &StringPart| !matches!(it, StringPart::Known(_));
    placeholder::settled(wanted).is_none()
        && !is_specific(wanted)
        && placeholder::parts(path::name(wanted)).iter().all(is_unknown)
}

fn is_disabled(path: &str) -> bool {
    [".skip", ".disabled", ".bak", ".old", ".off"].iter().any(|it| path.ends_with(it))
}
