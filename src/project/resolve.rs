//! From the paths that scripts write to the files that they mean.

use rustc_hash::FxHashSet;
use std::collections::BTreeSet;

use crate::project::deployment::{Deployment, Origin};
use crate::project::facts::{DeployFacts, Discovered};
use crate::project::path;
use crate::project::placeholder;
use crate::project::script_facts::{Deploy, ScriptFacts, Wanted};
use crate::project::shell::{Output, Processing, Source};
use crate::project::stack_file::StackFile;
use crate::project::world::{Among, World};
use crate::stack::environment::Given;

/// How many combinations one command may mean, and how often a file may be made of another.
const COMBINATIONS: usize = 600;
const DEPTH: usize = 6;

/// The stacks of one command, or files that are deployed with others which only the deploy makes.
#[derive(Debug, Default)]
pub(super) struct Resolved {
    pub(super) deployments: Vec<Discovered>,
    /// The files, and the one that is made.
    pub(super) unmade: Vec<(Vec<String>, String)>,
}

/// A way to read the files of a command so far.
#[derive(Clone, Debug, Default)]
struct Reading {
    files: Vec<String>,
    values: Vec<(String, String)>,
    env_files: Vec<String>,
    others: bool,
    processing: Processing,
    /// The first file that is not there.
    missing: Option<String>,
}

pub(super) fn resolve(world: &World, facts: &ScriptFacts, deploy: &Deploy) -> Resolved {
    let reader = Resolver { world, facts, deploy };
    let mut readings = vec![Reading { others: deploy.others, ..Reading::default() }];
    for wanted in &deploy.files {
        readings = reader.wanted(readings, wanted, 0);
        readings.truncate(COMBINATIONS);
    }
    let mut resolved = Resolved::default();
    for it in readings {
        if let Some(missing) = it.missing {
            resolved.unmade.push((it.files, missing));
        } else if !it.files.is_empty() {
            resolved.deployments.push(reader.deployment(it));
        }
    }
    resolved
}

struct Resolver<'r, 't> {
    world: &'r World<'t>,
    facts: &'r ScriptFacts,
    deploy: &'r Deploy,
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

    fn file(&self, reading: Reading, source: &Source, depth: usize) -> Vec<Reading> {
        let wanted = placeholder::bind(&source.path, &reading.values);
        if let Some(output) = self.made(source, &wanted, true).filter(|_| depth < DEPTH) {
            return self.printed(reading, output, depth + 1);
        }
        let found = self.world.find(&source.folders, &wanted, Among::StackFiles);
        let found = if found.is_empty() { self.other(source, &wanted) } else { found };
        if !found.is_empty() {
            let all = found.into_iter().map(|file| {
                let mut reading = reading.clone();
                if self.world.stack_files.get(&file.path).is_some_and(|it| it.is_template) {
                    reading.missing.get_or_insert_with(|| file.path.clone());
                }
                reading.files.push(file.path);
                reading.values.extend(file.values);
                reading
            });
            return all.collect();
        }
        if let Some(output) = self.made(source, &wanted, false).filter(|_| depth < DEPTH) {
            return self.printed(reading, output, depth + 1);
        }
        vec![Reading { missing: reading.missing.clone().or(Some(wanted)), ..reading }]
    }

    /// A file that has another ending than stacks have.
    fn other(&self, source: &Source, wanted: &str) -> Vec<crate::project::world::Match> {
        let mut found = self.world.find(&source.folders, wanted, Among::Files);
        found.truncate(20);
        let is_off = |it: &str| {
            [".skip", ".disabled", ".bak", ".old", ".off"].iter().any(|end| it.ends_with(end))
        };
        found.retain(|it| !is_off(&it.path));
        found.retain(|file| {
            let text = self.world.tree.text(&file.path);
            text.and_then(|it| StackFile::read(&it))
                .is_some_and(|it| it.has_services && !it.is_template && !it.is_unreadable)
        });
        found
    }

    /// What a file is made of, said by the same script or by any.
    fn made(&self, source: &Source, wanted: &str, is_same: bool) -> Option<&Output> {
        let from =
            |it: &Source, path: &str| path::join(it.folders.first().map_or("", |it| it), path);
        let target = from(source, wanted);
        let found = self.facts.made.iter().rev().find(|made| {
            if is_same {
                return made.by == self.deploy.path && from(&made.file, &made.file.path) == target;
            }
            let name = path::name(wanted);
            name.contains('.') && path::name(&made.file.path) == name
        })?;
        // What has no source is written by hand, or comes from elsewhere.
        let is_itself = found.from.sources.iter().any(|it| from(it, &it.path) == target);
        (!is_itself && !found.from.sources.is_empty()).then_some(&found.from)
    }

    /// The files that a program's output is made of.
    fn printed(&self, reading: Reading, output: &Output, depth: usize) -> Vec<Reading> {
        let mut readings = vec![reading];
        for source in &output.sources {
            let next = readings.into_iter().flat_map(|reading| {
                let wanted = placeholder::bind(&source.path, &reading.values);
                let is_stack =
                    !self.world.find(&source.folders, &wanted, Among::StackFiles).is_empty();
                let is_made = self.made(source, &wanted, true).is_some();
                if is_stack || is_made || is_yaml(&wanted) && self.is_absent(source, &wanted) {
                    return self.file(reading, source, depth + 1);
                }
                let mut reading = reading;
                if is_template(&wanted) {
                    reading.missing.get_or_insert(wanted);
                }
                vec![reading]
            });
            readings = next.collect();
        }
        for it in &mut readings {
            it.env_files.extend(output.env_files.iter().cloned());
            it.others |= output.others;
            it.processing.then(&output.processing);
        }
        readings
    }

    fn is_absent(&self, source: &Source, wanted: &str) -> bool {
        self.world.find(&source.folders, wanted, Among::Files).is_empty()
    }

    fn deployment(&self, reading: Reading) -> Discovered {
        let deploy = self.deploy;
        let name = deploy.name.as_ref().map(|it| placeholder::bind(it, &reading.values));
        let name = name.as_deref().and_then(placeholder::settled).filter(|it| is_stack_name(it));
        let mut env_files = deploy.env_files.clone();
        env_files.extend(reading.env_files);
        let mut seen = BTreeSet::new();
        env_files.retain(|it| seen.insert(it.clone()));
        let mut files = reading.files;
        let mut seen = FxHashSet::default();
        files.retain(|it| seen.insert(it.clone()));
        let stack = Deployment {
            name: name.map(std::borrow::Cow::into_owned),
            files,
            env_files,
            given: Given { names: deploy.given.clone(), others: reading.others },
            made: Vec::new(),
            from: Origin::Deployed { path: deploy.path.clone(), line: deploy.line },
        };
        let method = reading.processing.apply(&deploy.method, &self.facts.edits);
        Discovered { stack, facts: DeployFacts { method, ..DeployFacts::default() } }
    }
}

/// Whether a name is one that Docker takes.
fn is_stack_name(name: &str) -> bool {
    name.starts_with(|it: char| it.is_ascii_alphanumeric())
        && name.bytes().all(|it| it.is_ascii_alphanumeric() || matches!(it, b'_' | b'-' | b'.'))
}

fn is_yaml(path: &str) -> bool {
    matches!(path.rsplit_once('.'), Some((_, "yml" | "yaml")))
}

fn is_template(path: &str) -> bool {
    let endings = [
        ".j2",
        ".jinja",
        ".jinja2",
        ".tmpl",
        ".tpl",
        ".template",
        ".erb",
        ".gotmpl",
        ".mustache",
        ".hbs",
    ];
    endings.iter().any(|it| path.ends_with(it)) || path.contains(".tmpl.") || path.contains(".tpl.")
}
