//! Traces what is unknown about one deploy back to the lines that decide it.

use std::collections::{BTreeMap, BTreeSet};

use crate::deploy::reach::commands::is_unknown;
use crate::deploy::reach::purpose::{is_content, is_illustration};
use crate::deploy::reach::settings::{is_condition, references, settings, words};
use crate::deploy::reach::way::{Way, is_message, paths};
use crate::deploy::reach::{Reach, Unknowns};
use crate::repository::project::kind::{Kind, kind};
use crate::repository::project::{EnvironmentSet, calls, mentions_deploy, path};

/// The most variables and generated files that are built from each other in a chain.
const MAX_CHAIN: usize = 8;

/// A file on the way. Each array has the version before the change, and the one after it.
struct Station {
    texts: [String; 2],
    is_script: bool,
    /// The places that set an unknown variable or placeholder.
    values: [Vec<String>; 2],
    /// The commands that change a stack file, or create a file that the deploy needs.
    steps: [Vec<String>; 2],
}

/// All that decides the unknown parts of a deploy.
pub(super) struct Trace<'a> {
    reach: &'a Reach,
    unknowns: &'a Unknowns,
    stations: BTreeMap<String, Station>,
    has_changed_station: bool,
    /// The unknown variables, and those from which they are built.
    names: BTreeSet<String>,
    /// Those of them that may come from outside the way.
    inherited: BTreeSet<String>,
    /// The names of the files that commands on the way may create.
    products: BTreeSet<String>,
    /// The scripts and functions whose arguments become values.
    callees: BTreeSet<String>,
}

impl<'a> Trace<'a> {
    pub(super) fn new(reach: &'a Reach, unknowns: &'a Unknowns, way: &Way) -> Self {
        let readable = way.iter().filter(|(file, _)| kind(file) != Some(Kind::Document));
        let stations = readable.map(|(file, parts)| {
            let versions = reach.versions(file);
            let mut texts = versions.texts(|it| parts.contains(it));
            if is_content(file)
                || !unknowns.env_files.contains(file) && has_own_variables(&texts[1])
            {
                texts = Default::default();
            } else if versions.is_script && versions.parts[0].is_empty() {
                // A new script is another way to deploy, and alters no value of the old one.
                let [old, new] = &mut texts;
                old.clone_from(new);
            }
            let (values, steps) = Default::default();
            (file.clone(), Station { texts, is_script: versions.is_script, values, steps })
        });
        let mut names = unknowns.variables.clone();
        names.extend(unknowns.placeholders.iter().flat_map(|it| references(it)).map(str::to_owned));
        let (own, products) = (names.clone(), unknowns.products.clone());
        let (inherited, callees) = Default::default();
        let mut trace = Self {
            reach,
            unknowns,
            stations: stations.collect(),
            has_changed_station: way.keys().any(|it| reach.changed.contains(it)),
            names,
            inherited,
            products,
            callees,
        };
        for _ in 0..MAX_CHAIN {
            if !trace.extend() {
                break;
            }
        }
        let values = || trace.stations.values().flat_map(|it| &it.values[1]);
        let is_set = |name: &str| {
            values().any(|it| {
                it.starts_with(name)
                    && words(it).next() == Some((0, name))
                    && !it.contains("?=")
                    && !references(it).contains(&name)
            })
        };
        // A plain word such as `version` is a key of many files.
        let is_telling = |name: &String| {
            own.contains(name) || name.contains('_') || !name.contains(char::is_lowercase)
        };
        trace.inherited =
            trace.names.iter().filter(|it| is_telling(it) && !is_set(it)).cloned().collect();
        trace
    }

    /// Finds the lines for the names so far, and adds what those refer to. Returns whether that is anything new.
    fn extend(&mut self) -> bool {
        let size = |it: &Self| it.names.len() + it.products.len() + it.callees.len();
        let (before, mut stations) = (size(self), std::mem::take(&mut self.stations));
        for (file, station) in &mut stations {
            station.values = of_both(&station.texts, |it| self.values(it));
            if station.is_script {
                station.steps = of_both(&station.texts, |it| self.steps(file, it));
            }
            // Following the variables of conditions would soon reach all of a script.
            let lines =
                station.values.iter().chain(&station.steps).flatten().flat_map(|it| it.lines());
            for line in lines.filter(|it| !is_condition(it)).collect::<BTreeSet<_>>() {
                for name in references(line) {
                    if name == "OPTARG" || name.parse::<u8>().is_ok() {
                        self.callees.insert(
                            function_with(&station.texts[1], line)
                                .unwrap_or(path::name(file))
                                .to_owned(),
                        );
                    } else if !name.starts_with("GITHUB_") {
                        self.names.insert(name.to_owned());
                    }
                }
                let is_written =
                    |it: &String| it.contains('.') && station.texts[1].contains(&format!("> {it}"));
                self.products.extend(paths(line).into_iter().filter(is_written));
            }
        }
        self.stations = stations;
        size(self) > before
    }

    fn values(&self, text: &str) -> Vec<String> {
        let mut found = settings(text, &self.names);
        for mark in self.unknowns.placeholders.iter().filter(|it| text.contains(*it)) {
            let replaces = |line: &&str| {
                line.contains(mark) && (!mark.starts_with("{{") || line.contains("sed "))
            };
            found.extend(text.lines().filter(replaces).map(|it| it.trim().to_owned()));
        }
        for callee in self.callees.iter().filter(|it| text.contains(*it)) {
            let lines = text.lines().filter(|it| {
                calls(it, callee)
                    && !is_message(it)
                    && !it.contains("docker ")
                    && !it.contains("name:")
            });
            let arguments = lines
                .filter_map(|it| Some(it.split_once(callee)?.1.trim_matches([' ', '"', '\''])));
            found.extend(arguments.filter(|it| !it.is_empty()).map(str::to_owned));
        }
        found.dedup();
        found
    }

    fn steps(&self, script: &str, text: &str) -> Vec<String> {
        let Unknowns { steps, stack_files, lacks_source, .. } = self.unknowns;
        if steps.is_empty() && self.products.is_empty() && !lacks_source {
            return Vec::new();
        }
        // Many stack files have the same name, so a directory in front of it must be theirs.
        let ends: Vec<_> =
            stack_files.iter().map(|it| (path::name(path::folder(it)), path::name(it))).collect();
        let has_file = |command: &str, (folder, name): (&str, &str)| {
            command.split_once(name).is_some_and(|(before, _)| {
                before.strip_suffix('/').is_none_or(|it| it.ends_with(folder) || it.ends_with('.'))
            })
        };
        let is_step = |command: &&String| {
            let has_stack = || {
                command.contains(['$', '*'])
                    || !command.contains(".y")
                    || ends.iter().any(|it| has_file(command, *it))
            };
            let writes = |name: &String| {
                calls(command, name)
                    && (is_unknown(command)
                        || command.starts_with(&format!("{name}:"))
                        || command
                            .split_once(['>', '|'])
                            .is_some_and(|(_, after)| after.contains(name)))
            };
            !steps.is_empty()
                && has_stack()
                && steps.iter().any(|it| !it.starts_with(['>', '*']) && calls(command, it))
                || self.products.iter().any(writes)
                || *lacks_source
                    && command.split_once('|').is_some_and(|(_, after)| mentions_deploy(after))
        };
        self.reach.commands(script, text).all.iter().filter(is_step).cloned().collect()
    }

    /// Returns the changed files that may alter the deploy.
    pub(super) fn reaching_files(&self) -> Vec<&'a String> {
        let mut inputs = BTreeSet::new();
        for (script, station) in &self.stations {
            inputs.extend(
                self.inputs(script, station)
                    .into_iter()
                    .filter(|it| *it != script && !self.unknowns.env_files.contains(*it)),
            );
        }
        let reaches = |file: &&String| {
            inputs.contains(file)
                || match self.stations.get(*file) {
                    Some(station) => {
                        self.has_other_lines(station) || self.may_be_loaded(file, station)
                    }
                    None => self.sets_inherited_variable(file),
                }
        };
        self.reach
            .changed
            .iter()
            .filter(reaches)
            .filter(|it| self.reach.versions(it).differs)
            .collect()
    }

    /// Whether the deciding lines of a file have changed, or it names other files that set a variable.
    fn has_other_lines(&self, Station { texts, values, steps, is_script }: &Station) -> bool {
        let loaded = self.stations.iter().filter(|(file, it)| {
            !it.is_script && !it.values[1].is_empty() && !self.unknowns.env_files.contains(*file)
        });
        let mut loaded = loaded.map(|(file, _)| path::name(file));
        values[0] != values[1]
            || steps[0] != steps[1]
            || *is_script && loaded.any(|it| texts[0].contains(it) != texts[1].contains(it))
    }

    /// Returns the changed files that the steps of a script get, or from whose changed part it reads a value.
    fn inputs(&self, script: &str, station: &Station) -> Vec<&'a String> {
        let mut found = Vec::new();
        for step in station.steps.iter().flatten().collect::<BTreeSet<_>>() {
            found.extend(self.changed_files_in(script, step));
            // Only the program before a pipe gets a directory. The words of the deploy are no paths.
            let program = step.split(['|', ';']).next().filter(|it| is_unknown(it));
            for word in paths(program.unwrap_or_default()).iter().skip(1) {
                for folder in ["", path::folder(script)].map(|it| path::join(it, word) + "/") {
                    found.extend(
                        self.reach
                            .changed
                            .range(folder.clone()..)
                            .take_while(|it| it.starts_with(&folder)),
                    );
                }
            }
        }
        let is_path =
            |value: &str| station.is_script && !value.contains("dirname") && self.is_derived(value);
        let runs = |it: &&String| {
            it.contains(['(', '`', '<']) || it.contains("sh:") || it.contains("!=") || is_path(it)
        };
        for value in station.values.iter().flatten().filter(runs).collect::<BTreeSet<_>>() {
            // A command such as `jq .version` reads only the key that it names.
            found.extend(self.changed_files_in(script, value).into_iter().filter(|file| {
                let versions = self.reach.versions(file);
                let keys = words(value).skip(1).map(|(_, key)| key.to_owned()).collect();
                let [old, new] = versions.texts(|_| true).map(|it| settings(&it, &keys));
                old != new || new.is_empty() || versions.is_script
            }));
        }
        found
    }

    /// Returns the changed files on the way that a text of `script` names, also through a script that it runs.
    fn changed_files_in(&self, script: &str, text: &str) -> Vec<&'a String> {
        let reach = self.reach;
        let is_wanted =
            |file: &String| reach.changed.contains(file) && self.stations.contains_key(file);
        if !self.has_changed_station {
            return Vec::new();
        }
        let mut found: Vec<_> =
            text.lines().flat_map(|it| reach.ways().named(script, it)).collect();
        for file in found.clone().into_iter().filter(|it| *it != script) {
            let helper = self.stations.get(file).filter(|it| it.is_script);
            found.extend(
                helper
                    .iter()
                    .flat_map(|it| it.texts[1].lines())
                    .flat_map(|it| reach.ways().named(file, it)),
            );
        }
        found.retain(|it| is_wanted(it));
        found
    }

    /// Whether a setting is one of a variable that the stack does not use itself, as `FILE` in `TAG=$(cat $FILE)`.
    fn is_derived(&self, setting: &str) -> bool {
        words(setting).next().is_some_and(|(_, name)| {
            self.names.contains(name) && !self.unknowns.variables.contains(name)
        })
    }

    /// Whether an unknown program gets a file, and may turn it into something whose source is not known.
    fn may_be_loaded(&self, file: &str, station: &Station) -> bool {
        let Unknowns { variables, lacks_source, products, env_files, service_files, .. } =
            self.unknowns;
        // A template has the name of its result, and one more ending.
        if path::name(file).rsplit_once('.').is_some_and(|(name, _)| products.contains(name))
            && !is_illustration(file)
        {
            return true;
        }
        if station.is_script || is_content(file) {
            // Only the commands of shells and pipelines can be told apart.
            let [_, text] = self.reach.versions(file).texts(|_| true);
            return matches!(kind(file), None | Some(Kind::Code))
                && *lacks_source
                && products.iter().any(|it| text.contains(it));
        }
        let [old, new] = station.texts.each_ref().map(|it| it.lines().collect::<BTreeSet<_>>());
        let sets_others = !station.values[1].is_empty()
            || old != new && old.symmetric_difference(&new).all(|it| is_assignment(it));
        let may_set = !sets_others && !self.inherited.is_disjoint(variables);

        (*lacks_source || may_set)
            && !env_files.contains(file)
            && !service_files.contains(file)
            && !is_illustration(file)
            && self.stations.iter().filter(|(_, it)| it.is_script).any(|(script, station)| {
                station.texts.iter().any(|it| self.reach.commands(script, it).loaded.contains(file))
            })
    }

    /// Whether a changed line of a file that no command on the way names sets a variable that comes from outside.
    fn sets_inherited_variable(&self, file: &str) -> bool {
        let (reach, Unknowns { place, stack_files, env_files, service_files, .. }) =
            (self.reach, self.unknowns);
        if self.inherited.is_empty()
            || reach.env_files.contains(file)
            || service_files.contains(file)
        {
            return false;
        }
        if reach.is_beside_other_stack(file, self.unknowns) || is_content(file) {
            return false;
        }
        let versions = reach.versions(file);
        // A script keeps its variables to itself. Without a recognized command, any that uses Swarm may be the deploy.
        let texts = versions.texts(|_| true);
        let may_deploy = || {
            place.is_none()
                && !reach.deploying.contains(file)
                && ["deploy", "stack"].iter().any(|it| texts[1].contains(it))
        };
        (!versions.is_script || may_deploy())
            && settings(&texts[0], &self.inherited) != settings(&texts[1], &self.inherited)
            && !texts.iter().any(|it| has_own_variables(it))
            && !is_illustration(file)
            && !EnvironmentSet::named_in([file])
                .differs_from(EnvironmentSet::named_in(stack_files.iter().chain(env_files)))
    }
}

/// Maps the versions before and after a change, and calls `map` only once if they are equal.
fn of_both([old, new]: &[String; 2], map: impl Fn(&str) -> Vec<String>) -> [Vec<String>; 2] {
    let first = map(old);
    let second = if old == new { first.clone() } else { map(new) };
    [first, second]
}

/// Whether a text is a file of Compose or Kubernetes, whose variables are those of containers.
fn has_own_variables(text: &str) -> bool {
    ["services:", "apiVersion:"]
        .iter()
        .any(|key| text.starts_with(key) || text.contains(&format!("\n{key}")))
        && !text.contains("script:")
}

/// Whether a line sets a variable whose name is in upper case.
fn is_assignment(line: &str) -> bool {
    line.trim_start_matches("export ")
        .split_once(['=', ':'])
        .is_some_and(|(name, _)| !name.contains(char::is_lowercase))
}

/// Returns the name of the shell function that has a line.
fn function_with<'t>(text: &'t str, line: &str) -> Option<&'t str> {
    let (before, body) = text[..text.find(line)?].rsplit_once("()")?;
    if body.contains("\n}") { None } else { before.split_whitespace().last() }
}
