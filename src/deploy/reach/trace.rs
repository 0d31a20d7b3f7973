//! Traces what is unknown about one deploy back to the lines that decide it.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use crate::deploy::reach::purpose::{is_content, is_illustration};
use crate::deploy::reach::settings::{is_condition, references, settings, words};
use crate::deploy::reach::{Reach, Unknowns};
use crate::repository::project::kind::{Kind, kind};
use crate::repository::project::way::{Way, is_message, paths};
use crate::repository::project::{EnvironmentSet, calls, mentions_deploy, only_reads, path};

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
                texts[0] = texts[1].clone();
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
                station.steps = of_both(&station.texts, |it| self.steps(it));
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

    fn steps(&self, text: &str) -> Vec<String> {
        let Unknowns { steps, stack_files, lacks_source, .. } = self.unknowns;
        if steps.is_empty() && self.products.is_empty() && !lacks_source {
            return Vec::new();
        }
        let is_step = |command: &String| {
            let has_stack = || {
                command.contains(['$', '*'])
                    || !command.contains(".y")
                    || stack_files.iter().any(|it| command.contains(path::name(it)))
            };
            let writes = |name: &String| {
                calls(command, name)
                    && (is_unknown(command)
                        || command.starts_with(&format!("{name}:"))
                        || command
                            .split_once(['>', '|'])
                            .is_some_and(|(_, after)| after.contains(name)))
            };
            steps.iter().any(|it| it.len() > 1 && calls(command, it)) && has_stack()
                || self.products.iter().any(writes)
                || *lacks_source
                    && command.split_once('|').is_some_and(|(_, after)| mentions_deploy(after))
        };
        commands(text).into_iter().filter(is_step).collect()
    }

    /// Whether the change of a file may alter the deploy.
    pub(super) fn is_reached_by(&self, file: &str) -> bool {
        let is_reached = self.is_input(file)
            || match self.stations.get(file) {
                Some(station) => self.has_other_lines(station) || self.may_be_loaded(file, station),
                None => self.sets_inherited_variable(file),
            };
        is_reached && self.reach.versions(file).differs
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

    /// Whether a step gets the file, or a command reads a value from a part of it that has changed.
    fn is_input(&self, file: &str) -> bool {
        let is_named = self.stations.contains_key(file);
        !self.unknowns.env_files.contains(file)
            && self.stations.iter().any(|(script, station)| {
                let names = |text: &str| is_named && self.names_file(script, text, file);
                let is_above = |word: &String| {
                    ["", path::folder(script)].iter().any(|it| {
                        Path::new(path::folder(file)).starts_with(Path::new(it).join(word))
                    })
                };
                // Only the program before a pipe gets a directory. The words of the deploy are no paths.
                let has_folder = |step: &str| {
                    is_unknown(step)
                        && paths(step.split('|').next().unwrap_or(step))
                            .iter()
                            .skip(1)
                            .any(is_above)
                };
                // A command such as `jq .version` reads only the key that it names.
                let reads_change = |value: &String| {
                    let versions = self.reach.versions(file);
                    let keys = words(value).skip(1).map(|(_, key)| key.to_owned()).collect();
                    let [old, new] = versions.texts(|_| true).map(|it| settings(&it, &keys));
                    old != new || new.is_empty() || versions.is_script
                };
                let is_path = |value: &str| {
                    station.is_script && !value.contains("dirname") && self.is_derived(value)
                };
                let runs = |it: &&String| {
                    it.contains(['(', '`', '<'])
                        || it.contains("sh:")
                        || it.contains("!=")
                        || is_path(it)
                };
                script != file
                    && (station.steps.iter().flatten().any(|it| names(it) || has_folder(it))
                        || station
                            .values
                            .iter()
                            .flatten()
                            .filter(runs)
                            .any(|it| names(it) && reads_change(it)))
            })
    }

    /// Whether a text of `script` names a file, or runs a script that does.
    fn names_file(&self, script: &str, text: &str, file: &str) -> bool {
        let named = |script: &str, text: &str| {
            text.lines().flat_map(|it| self.reach.ways().named(script, it)).collect::<Vec<_>>()
        };
        named(script, text).into_iter().any(|other| {
            let helper = self.stations.get(other).filter(|it| it.is_script && other != script);
            other == file
                || helper.is_some_and(|it| named(other, &it.texts[1]).iter().any(|it| *it == file))
        })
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
        let gets_file = |script: &str, command: &str| {
            let sets_variables =
                ["GITHUB_ENV", "export $(", "eval ", "<("].iter().any(|it| command.contains(it))
                    && !command.contains('=');
            (sets_variables || is_unknown(command))
                && self.reach.ways().named(script, command).iter().any(|it| *it == file)
        };
        (*lacks_source || may_set)
            && !env_files.contains(file)
            && !service_files.contains(file)
            && !is_illustration(file)
            && self.stations.iter().filter(|(_, it)| it.is_script).any(|(script, station)| {
                station.texts.iter().flat_map(|it| commands(it)).any(|it| gets_file(script, &it))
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
        let own = || stack_files.iter().chain(place.iter().map(|(script, _)| script));
        let mut folders = file.rmatch_indices('/').map(|(at, _)| &file[..at]);
        let folder = folders.find(|it| reach.stack_folders.contains(*it));
        if folder.is_some_and(|folder| !own().any(|it| Path::new(it).starts_with(folder)))
            || is_content(file)
        {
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

/// Splits a script into its pipelines of commands, without the YAML keys in front of them. An input of an action
/// counts as its argument, unless the action prepares the runner or builds an image.
fn commands(text: &str) -> Vec<String> {
    let text = text.replace("\\\n", " ");
    let (mut found, mut action) = (Vec::new(), "");
    for line in text.lines().map(str::trim_start) {
        if line.starts_with("- ") {
            action = "";
        }
        let line = line.trim_start_matches([' ', '-', '@']);
        let (key, value) = line
            .split_once(": ")
            .filter(|(key, _)| !key.contains(' ') && !key.contains(".y"))
            .unwrap_or(("", line));
        match key {
            "uses" if !["actions/", "docker/", "setup"].iter().any(|it| value.contains(it)) => {
                action = value
            }
            "uses" | "name" => {}
            _ => found.extend(value.split(" && ").map(|command| {
                let program = if key.is_empty() { "" } else { action };
                program
                    .split_whitespace()
                    .take(1)
                    .chain(command.split_whitespace())
                    .collect::<Vec<_>>()
                    .join(" ")
            })),
        }
    }
    found
}

/// Whether a command gives arguments to a program that is not known only to read.
fn is_unknown(command: &str) -> bool {
    const KEYWORDS: [&str; 6] = ["!", "do", "elif", "if", "sudo", "then"];
    let words: Vec<_> = command.split(' ').skip_while(|it| KEYWORDS.contains(it)).collect();
    let [program, first, ..] = words[..] else { return false };
    !program.contains(['=', '{'])
        && !first.ends_with('=')
        && first != "install"
        && !matches!(program, "." | "export" | "for" | "include" | "local" | "source")
        && !only_reads(path::name(program), &words[1..])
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
