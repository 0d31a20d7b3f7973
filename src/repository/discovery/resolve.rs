//! Resolves the paths in a deploy command to files in the repository.

use rustc_hash::FxHashSet;
use std::collections::BTreeSet;
use std::rc::Rc;
use std::sync::Arc;
use swarm_plan_core::stack::environment::Given;
use swarm_plan_core::stack::loader::{Loss, LostVariable};
use swarm_plan_core::stack::unknown::Partial;

use crate::deployers::Tool;
use crate::deployers::loaded::{LoadedFile, Syntax};
use crate::deployers::{env_file, shell_file};
use crate::repository::discovery::deployment::{Deployment, Origin};
use crate::repository::discovery::evidence::Evidence;
use crate::repository::discovery::facts::{DeployFacts, Discovered};
use crate::repository::discovery::forgotten::CommandVariables;
use crate::repository::discovery::heuristics;
use crate::repository::discovery::kind::{Kind, kind};
use crate::repository::discovery::locate::{self, TEMPLATES};
use crate::repository::discovery::path::{self, is_yaml};
use crate::repository::discovery::placeholder::{self, Part};
use crate::repository::discovery::purpose::is_retired;
use crate::repository::discovery::route::Route;
use crate::repository::discovery::script_facts::{DeployCommand, Made, ScriptFacts, Wanted};
use crate::repository::discovery::shell::{
    Exported, Output, Processing, Rendering, Source, bind_selection, is_name,
};
use crate::repository::discovery::stack_file::StackFile;
use crate::repository::discovery::steps::UnreadSteps;
use crate::repository::discovery::world::{Among, Match, World, has_glob, is_specific};
use crate::repository::disk::discover::kind_of;

/// The maximum number of file combinations for one command.
const MAX_COMBINATIONS: usize = 600;

/// The maximum length of a chain of files that are generated from each other.
const MAX_DEPTH: usize = 6;

/// The stacks that one command deploys.
#[derive(Debug, Default)]
pub(super) struct Resolved {
    pub(super) deployments: Vec<Discovered>,
    /// The combinations that cannot be checked, each with the missing or generated file that it
    /// needs.
    pub(super) incomplete: Vec<(Vec<String>, String)>,
}

/// One possible interpretation of the command's file arguments so far.
#[derive(Clone, Debug, Default)]
struct Reading {
    files: Vec<String>,
    values: Vec<(String, String)>,
    env_files: Vec<String>,
    others: bool,
    processing: Processing,
    /// The commands that replace variables, in order, each with the index of its file.
    renderings: Vec<(usize, Rc<Rendering>)>,
    /// The generated files that were followed to their sources.
    followed: Vec<String>,
    /// The first file that does not exist.
    missing: Option<String>,
    /// Whether the first file is missing, or one of the files is a template.
    is_unusable: bool,
    /// Whether a program generates the deployed file from `files`.
    is_printed: bool,
    /// Whether a file is in a temporary directory, which may hold the checkout of another repository.
    is_elsewhere: bool,
}

pub(super) fn resolve(
    world: &World,
    facts: &ScriptFacts,
    steps: &UnreadSteps,
    deploy: &DeployCommand,
) -> Resolved {
    let reader = Resolver { world, facts, deploy };
    let mut readings = vec![Reading { others: deploy.others, ..Reading::default() }];
    for wanted in &deploy.files {
        readings = reader.wanted(readings, wanted, 0);
        readings.truncate(MAX_COMBINATIONS);
    }
    let mut resolved = Resolved::default();
    for it in readings {
        let lacks_base = it.is_unusable || reader.lacks_images(&it.files);
        if let Some(missing) = it.missing.clone().filter(|_| lacks_base) {
            resolved.incomplete.push((it.files, missing));
        } else if let Some(evidence) = reader.evidence(&it) {
            resolved.deployments.push(reader.deployment(it, evidence, steps));
        }
    }
    resolved
}

struct Resolver<'r, 't> {
    world: &'r World<'t>,
    facts: &'r ScriptFacts,
    deploy: &'r DeployCommand,
}

impl Resolver<'_, '_> {
    fn wanted(&self, readings: Vec<Reading>, wanted: &Wanted, depth: usize) -> Vec<Reading> {
        let all = readings.into_iter().flat_map(|it| match wanted {
            Wanted::File(source) => self.file(it, source, depth),
            Wanted::Printed(output) => self.printed(it, output, depth),
            Wanted::Exact(path) => {
                let files = it.files.iter().chain([path]).cloned().collect();
                vec![Reading { files, ..it }]
            }
        });
        all.collect()
    }

    fn file(&self, mut reading: Reading, source: &Source, depth: usize) -> Vec<Reading> {
        let wanted = placeholder::bind(&source.path, &reading.values);
        // A script can replace a file with one that it made from it.
        let is_new = depth < MAX_DEPTH && !reading.followed.contains(&wanted);
        if let Some(made) = self.made(source, &wanted, true).filter(|_| is_new) {
            reading.followed.push(wanted);
            return self.generated(&reading, made, depth + 1);
        }
        let found = self.stack_files(source, &wanted);
        reading.is_elsewhere |= !found.is_empty()
            && source
                .folders
                .first()
                .is_some_and(|it| path::is_temporary(&path::join(it, &wanted)));
        if !found.is_empty() {
            let all = found.into_iter().map(|file| {
                let mut reading = reading.clone();
                if self.world.stack_files.get(&file.path).is_some_and(|it| it.is_template) {
                    reading.missing.get_or_insert_with(|| file.path.clone());
                    reading.is_unusable = true;
                }
                reading.files.push(file.path);
                reading.values.extend(file.values);
                reading
            });
            return all.collect();
        }
        if let Some(made) = self.made(source, &wanted, false).filter(|_| depth < MAX_DEPTH) {
            let readings = self.generated(&reading, made, depth + 1);
            // Treat the file as missing if none of its sources is known.
            if readings.iter().any(|it| it.files != reading.files || it.missing != reading.missing)
            {
                return readings;
            }
        }
        let is_unusable = reading.is_unusable || reading.files.is_empty();
        vec![Reading { missing: reading.missing.clone().or(Some(wanted)), is_unusable, ..reading }]
    }

    /// Returns the stack files that a path can refer to. A file at exactly this path counts even if
    /// it is broken.
    fn stack_files(&self, source: &Source, wanted: &str) -> Vec<Match> {
        if let Some(path) = locate::exact(self.world, source, wanted)
            && (self.world.stack_files.contains_key(&path) || self.is_read_as_it_is(&path))
        {
            return vec![Match { path, values: Vec::new() }];
        }
        if is_arbitrary(wanted) {
            return Vec::new();
        }
        let mut found = self.find(source, wanted, Among::StackFiles);
        if let [only] = &found[..]
            && self.is_of_other_stack(source, wanted, &only.path)
        {
            return Vec::new();
        }
        // A path that is all unknown matches any file, so it is no evidence for one that Swarm
        // could not run.
        if placeholder::settled(wanted).is_none() && !is_specific(wanted) {
            found.retain(|it| !self.world.stack_files.get(&it.path).is_some_and(|it| it.builds));
        }
        // A variable in the path is unlikely to select a file that is retired, or only for development.
        let is_deployable = |it: &Match| {
            !heuristics::is_only_local(self.world, &it.path)
                && (it.values.is_empty() || !is_retired(&it.path))
        };
        if found.iter().any(is_deployable) {
            found.retain(is_deployable);
        }
        if found.is_empty() { self.other(source, wanted) } else { found }
    }

    /// Returns whether a file only has the name of the one that a command deploys: it is retired, or is in a
    /// sibling of the directory that the command names, and the script does not copy it there.
    fn is_of_other_stack(&self, source: &Source, wanted: &str, file: &str) -> bool {
        let full = path::join(source.folders.first().map_or("", |it| it), wanted);
        let named = path::folder(&full);
        let own = path::folder(file);
        let is_literal = source.folders.iter().any(|it| path::join(it, wanted) == file);
        if is_literal
            || !placeholder::is_known(&full)
            || has_glob(&full)
            || self.world.has_folder(named)
        {
            return false;
        }
        let parent = path::name(path::folder(own));
        let is_sibling = !parent.is_empty()
            && path::name(named) != path::name(own)
            && path::folder(named).split('/').any(|it| it == parent);
        let is_copied = || {
            let script = self.world.tree.text(&self.deploy.path).unwrap_or_default();
            script.lines().flat_map(locate::copied_paths).any(|it| it.contains(path::name(own)))
        };
        (is_sibling || is_retired(file) && !is_retired(&full))
            && !self.deploy.path.starts_with(own)
            && !is_copied()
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

    fn find(&self, source: &Source, wanted: &str, among: Among) -> Vec<Match> {
        locate::find(self.world, self.deploy, source, wanted, among)
    }

    /// Returns whether no service in the files has an image or a build, so that they can only be
    /// overlays.
    fn lacks_images(&self, files: &[String]) -> bool {
        files.iter().all(|it| self.world.stack_files.get(it).is_some_and(|it| it.lacks_images))
    }

    /// Finds stack files that discovery did not read, such as those with an unusual extension.
    fn other(&self, source: &Source, wanted: &str) -> Vec<Match> {
        let mut found = self.find(source, wanted, Among::Files);
        found.truncate(20);
        found.retain(|it| !is_disabled(&it.path));
        found.retain(|file| {
            let text = self.world.tree.text(&file.path);
            text.and_then(|it| StackFile::read(&it))
                .is_some_and(|it| it.has_services && !it.is_template && !it.is_unreadable)
        });
        found
    }

    /// Returns the command that writes a generated file. Searches the deploying
    /// script if `is_same` is set, and otherwise all scripts by file name.
    fn made(&self, source: &Source, wanted: &str, is_same: bool) -> Option<&Made> {
        let from =
            |it: &Source, path: &str| path::join(it.folders.first().map_or("", |it| it), path);
        let target = from(source, wanted);
        let name = path::name(wanted);
        let mut all = self.facts.made.iter().rev();
        let found = if is_same {
            // Joining paths is slow, and changes the last component only if that is empty, `.` or `..`.
            let own = path::name(&target);
            let may_be_target =
                |it: &str| it.ends_with(own) || it.is_empty() || it.ends_with(['/', '.']);
            all.find(|Made { by, file, .. }| {
                *by == self.deploy.path
                    && may_be_target(&file.path)
                    && from(file, &file.path) == target
            })
        } else {
            // Ignore a file of the same name that another script generates in its own directory.
            let is_foreign = |made: &Made| {
                let own = path::folder(&made.by);
                own != path::folder(&self.deploy.path)
                    && self.world.has_folder(path::folder(&target))
                    && ![own, ""].contains(&path::folder(&target))
                    && !own.is_empty()
                    && path::folder(&from(&made.file, &made.file.path)) == own
            };
            // Several files have this name, so a copy counts only if it goes to the directory of the deploy.
            let is_other_copy = |made: &Made| {
                let folder = path::name(path::folder(&target));
                made.by != self.deploy.path
                    && placeholder::is_known(folder)
                    && !self.world.has_folder(path::folder(&target))
                    && made.from.sources.iter().any(|it| path::name(&it.path) == name)
                    && !self.world.tree.text(&made.by).unwrap_or_default().contains(folder)
            };
            all.find(|it| {
                it.file.path.ends_with(name)
                    && name.contains('.')
                    && path::name(&it.file.path) == name
                    && !is_foreign(it)
                    && !is_other_copy(it)
            })
        }?;
        // A file without sources is written inline or fetched, so there is nothing to follow.
        let is_itself = found.from.sources.iter().any(|it| from(it, &it.path) == target);
        (!is_itself && !found.from.sources.is_empty()).then_some(found)
    }

    /// Extends `reading` with each version of a generated file.
    fn generated(&self, reading: &Reading, made: &Made, depth: usize) -> Vec<Reading> {
        let versions = self.facts.versions(made, self.deploy).into_iter().take(if depth > 2 {
            1
        } else {
            usize::MAX
        });
        versions.flat_map(|it| self.printed(reading.clone(), it, depth)).collect()
    }

    /// Returns the variables that the files of a reading get, from the deploy and from the commands that render them.
    fn exported(&self, reading: &Reading) -> Exported {
        let mut exported = self.deploy.exported();
        if !reading.renderings.is_empty() {
            let of_file = |index| {
                reading.renderings.iter().filter(|it| it.0 == index).map(|it| &*it.1).collect()
            };
            let files = reading
                .files
                .iter()
                .enumerate()
                .map(|(index, it)| (self.world.stack_text(it), of_file(index)));
            exported = exported.after(&files.collect::<Vec<_>>());
        }
        for file in &reading.env_files {
            Arc::make_mut(&mut exported.loaded)
                .add_files(&[LoadedFile::new(file, Syntax::Compose)]);
            exported.env_files.push(file.clone());
        }
        exported
    }

    /// Extends `reading` with the stack files that a program's output is generated from.
    fn printed(&self, reading: Reading, output: &Output, depth: usize) -> Vec<Reading> {
        let first = reading.files.len();
        let mut readings = vec![reading];
        for source in &output.sources {
            let next = readings.into_iter().flat_map(|reading| {
                let wanted = placeholder::bind(&source.path, &reading.values);
                let is_stack = !self.find(source, &wanted, Among::StackFiles).is_empty()
                    || self.is_unlisted_stack(output, source, &wanted);
                let is_made = self.made(source, &wanted, true).is_some();
                if is_stack || is_made || is_yaml(&wanted) && self.is_absent(source, &wanted) {
                    return self.file(reading, source, depth + 1);
                }
                let mut reading = reading;
                if is_template(&wanted) {
                    reading.missing.get_or_insert(wanted);
                    reading.is_unusable = true;
                }
                vec![reading]
            });
            readings = next.take(MAX_COMBINATIONS).collect();
        }
        for it in &mut readings {
            it.env_files.extend(output.env_files.iter().cloned());
            it.others |= output.others;
            it.processing.then(&output.processing);
            it.is_printed = true;
            for rendering in &output.renderings {
                it.renderings
                    .extend((first..it.files.len()).map(|index| (index, Rc::clone(rendering))));
            }
        }
        readings
    }

    fn is_absent(&self, source: &Source, wanted: &str) -> bool {
        self.find(source, wanted, Among::Files).is_empty()
            && locate::exact(self.world, source, wanted).is_none()
    }

    /// Returns whether an input of a program is a stack file that the search skipped or could not read.
    fn is_unlisted_stack(&self, output: &Output, source: &Source, wanted: &str) -> bool {
        let file = locate::exact(self.world, source, wanted).filter(|it| is_yaml(it));
        file.is_some_and(|file| {
            !output.is_changed && output.sources.len() == 1
                || kind_of(path::name(&file).as_ref()).is_some()
                || self.world.tree.text(&file).and_then(|it| StackFile::read(&it)).is_some()
        })
    }

    /// Returns the evidence that the deploy reads more than the files of `reading`.
    fn partial(&self, reading: &Reading) -> Option<Partial> {
        if let Some(reason) = &self.deploy.partial {
            return Some(Partial::Unread(reason.clone()));
        }
        if let Some(missing) = &reading.missing {
            return Some(Partial::MissingFile(placeholder::shown(missing)));
        }
        if !reading.values.is_empty() && self.lacks_images(&reading.files) {
            let reason = format!("a variable in `{}` selects the file", self.deploy.path);
            return Some(Partial::Unread(reason));
        }
        (reading.is_printed && self.lacks_images(&reading.files)).then(|| {
            Partial::Unread(format!("`{}` generates the file that it deploys", self.deploy.path))
        })
    }

    /// Returns whether a file looks like an env file. This is needed because a pattern such as
    /// `config/$STAGE` also matches other files.
    fn is_env_file(&self, file: &str) -> bool {
        let Some(text) = self.world.tree.text(file) else { return true };
        let file = env_file::parse(&text);
        let assigns = |it: &env_file::Assignment| {
            is_name(&it.name)
                && text[it.range.end..].trim_start_matches([' ', '\t']).starts_with('=')
        };
        file.assignments.is_empty() && file.given_up.is_empty()
            || file.assignments.iter().any(assigns)
            || shell_file::as_meant(&text).assignments.iter().any(assigns)
    }

    /// Returns what the command shows about the files of a reading, or `None` if it shows nothing.
    fn evidence(&self, reading: &Reading) -> Option<Evidence> {
        let deploy = self.deploy;
        let has_signs = |it: &String| self.world.stack_files.get(it).is_some_and(|it| it.signs > 0);
        let is_literal =
            |text: &String| placeholder::settled(text).is_some_and(|it| !has_glob(&it));
        match deploy.evidence {
            _ if reading.files.is_empty() => None,
            Evidence::Deployed if deploy.has_unread_list && !deploy.paths().all(is_literal) => {
                Some(Evidence::Resembles)
            }
            Evidence::Deployed if !reading.is_elsewhere => Some(Evidence::Deployed),
            _ if !deploy.paths().all(|it| {
                is_literal(it) || placeholder::is_known(path::name(it)) && !deploy.is_document
            }) =>
            {
                None
            }
            Evidence::Described if !reading.is_elsewhere && deploy.name.iter().all(is_literal) => {
                Some(Evidence::Described)
            }
            // The command still shows how files are combined that resemble a stack anyway.
            _ => reading.files.iter().any(has_signs).then_some(Evidence::Resembles),
        }
    }

    fn deployment(&self, reading: Reading, evidence: Evidence, steps: &UnreadSteps) -> Discovered {
        let deploy = self.deploy;
        let mut facts = DeployFacts { evidence, ..DeployFacts::default() };
        facts.unknown.partial = self.partial(&reading);
        // The filters after Compose have a model of their own.
        let none = Processing::default();
        let processing =
            if reading.processing.compose.is_some() { &none } else { &reading.processing };
        facts.unknown.steps = steps.before(deploy, &reading.files, processing);
        facts.saved_as.clone_from(&reading.processing.saved_as);
        let mut trail = deploy.trail.clone();
        for (name, value) in &reading.values {
            trail.take(format_args!("${name}"), value);
        }
        for it in [&mut trail.host, &mut trail.environment].into_iter().flatten() {
            *it = placeholder::bind(it, &reading.values);
        }
        let target = trail.target();
        let run = deploy.run.clone();
        let position = deploy.position;
        facts.routes.push(Route {
            target,
            environment: trail.environment.clone().filter(|it| placeholder::is_known(it)),
            run,
            position,
            branches: trail.branches.iter().map(|it| (**it).clone()).collect(),
        });
        let is_filtered = !reading.processing.filters.is_empty();
        let name = deploy.name.as_ref().map(|it| placeholder::bind(it, &reading.values));
        let name = name.as_deref().and_then(placeholder::settled).filter(|it| {
            is_stack_name(it) && (evidence > Evidence::Resembles || deploy.has_unread_list)
        });
        let Exported { values, loaded, given, others, mut env_files, absent_env_files } =
            self.exported(&reading);
        let mut seen = BTreeSet::new();
        env_files.retain(|it| seen.insert(it.clone()) && self.is_env_file(it));
        let mut files = reading.files;
        let mut seen = FxHashSet::default();
        files.retain(|it| seen.insert(it.clone()));
        let stack = Deployment {
            name: name.map(std::borrow::Cow::into_owned),
            files,
            env_files,
            given: Given { names: given, others: others || reading.others },
            made: Vec::new(),
            from: Origin::Deployed { path: deploy.path.clone(), line: deploy.line },
        };
        facts.method = reading.processing.apply(&deploy.method, &self.facts.edits);
        (facts.method.variables, facts.method.loaded) = (values, loaded);
        facts.method.absent_env_files = absent_env_files;
        let swarm = deploy.method.swarm.as_ref();
        facts.method.swarm = swarm.map(|it| bind_selection(it, &reading.values).into());
        // A program in front of Docker may have its own source for the variables.
        let is_passed = |it: &LostVariable| {
            is_filtered
                || facts.method.pipeline.is_some()
                || it.cause == Loss::Sudo && !reading.renderings.is_empty()
                || it.cause == Loss::NotExported && stack.given.holds(&it.name)
        };
        let lost = deploy.method.lost_variables.iter();
        let lost = lost.filter(|it| !is_passed(it)).cloned().collect();
        facts.method.lost_variables = lost;
        let is_direct = facts.method.tool == Some(Tool::Docker) && !is_filtered;
        let commands = (is_direct && evidence == Evidence::Deployed && shows_variables(deploy))
            .then(|| CommandVariables {
                path: deploy.path.clone(),
                line: deploy.line,
                env_files: stack.env_files.clone(),
                given: stack.given.clone(),
                is_opaque: deploy.is_opaque,
            });
        let commands = commands.into_iter().collect();
        Discovered { stack, facts, processing: reading.processing, commands }
    }
}

/// Returns whether the run of a command has no variables that its files do not name. Unlike GitHub, most CI
/// systems give each job the variables from their own settings.
fn shows_variables(deploy: &DeployCommand) -> bool {
    let start = deploy.run.split(' ').next().unwrap_or_default();
    start.starts_with(".github/")
        || matches!(kind(start), Some(Kind::Shell | Kind::Make | Kind::Just))
}

/// Returns whether Docker accepts `name` as a stack name.
pub(super) fn is_stack_name(name: &str) -> bool {
    name.starts_with(|it: char| it.is_ascii_alphanumeric())
        && name.bytes().all(|it| it.is_ascii_alphanumeric() || matches!(it, b'_' | b'-' | b'.'))
}

/// Returns whether a path can name any file, as `$1` does.
pub(super) fn is_arbitrary(wanted: &str) -> bool {
    let is_unknown = |it: &Part| !matches!(it, Part::Known(_));
    placeholder::settled(wanted).is_none()
        && !is_specific(wanted)
        && placeholder::parts(path::name(wanted)).iter().all(is_unknown)
}

/// Returns whether the name of a file says that it is a template.
pub(crate) fn is_template(path: &str) -> bool {
    path.rsplit_once('.').is_some_and(|(_, ending)| TEMPLATES.contains(&ending))
        || [".tmpl.", ".tpl.", ".j2.", ".jinja.", ".jinja2."].iter().any(|it| path.contains(it))
}

fn is_disabled(path: &str) -> bool {
    [".skip", ".disabled", ".bak", ".old", ".off"].iter().any(|it| path.ends_with(it))
}
