//! Traces what is unknown about one deploy back to the statements that decide it.

use std::collections::BTreeSet;
use std::path::Path;
use std::sync::Arc;

use indexmap::IndexSet;
use rustc_hash::FxBuildHasher;

use crate::change::reach::names::{is_telling, paths, references, words};
use crate::change::reach::outline::command::{ParsedCommand, deploy_start};
use crate::change::reach::outline::{Effect, Outline, Statement};
use crate::change::reach::purpose::is_content;
use crate::change::reach::versions::Versions;
use crate::change::reach::way::{Station, Way};
use crate::change::reach::{Reach, Unknowns};
use crate::repository::discovery::kind::{Kind, kind};
use crate::repository::discovery::{EnvironmentSet, path};

/// Something that a deploy depends on, and that statements on its way may decide.
#[derive(Clone, PartialEq, Eq, Hash)]
enum Need {
    Variable(String),
    /// A placeholder, as it is written.
    Mark(String),
    /// The name of a program that may change the stack files.
    Step(String),
    /// The name of a file that any unknown program may create.
    Product(String),
    /// The path of a file, if a command is seen to write it.
    Output(String),
    /// The name of a script or a function whose arguments become values.
    Arguments(String),
    /// The variables that no statement sets by name.
    Environment,
    /// What the deploy command gets in the place of a file.
    Input,
}

/// The search for the changed files that reach one deploy.
struct Trace<'a> {
    reach: &'a Reach,
    unknowns: &'a Unknowns,
    needs: IndexSet<Need, FxBuildHasher>,
    /// The needed variables that may come from outside the way.
    inherited: BTreeSet<String>,
    /// The files of settings that give a value to a needed variable.
    setters: BTreeSet<&'a str>,
    found: BTreeSet<String>,
}

/// Returns the changed files that may alter what is unknown about a deploy.
pub(super) fn reaching_files(reach: &Reach, unknowns: &Unknowns) -> BTreeSet<String> {
    let env_files = unknowns.env_files.iter().map(|it| (it.clone(), String::new())).collect();
    let ways = [reach.way(&reach.starts(unknowns)), reach.way(&env_files)];
    let mut trace = Trace::new(reach, unknowns);
    let mut settings: Vec<_> =
        reach.settings().iter().filter(|it| trace.may_set_variables(it)).collect();
    let in_placeholders = unknowns.placeholders.iter().flat_map(|it| names_in_placeholder(it));
    let variables: BTreeSet<_> = in_placeholders.chain(unknowns.variables.clone()).collect();

    // Most changes come nowhere near most deploys.
    let is_near = ways.iter().any(|way| trace.has_change(way, &settings))
        || settings.iter().any(|it| it.changes_any(&variables));
    if !is_near {
        return BTreeSet::new();
    }

    let stations = ways.iter().flat_map(|it| &it.stations);
    let stations = stations.filter(|(file, it)| !trace.is_foreign(file, it));
    let stations: Vec<_> = stations.map(|(file, it)| (reach.versions(file), it)).collect();
    trace.follow_all(variables, &stations);

    for (file, station) in stations.iter().filter(|(file, _)| file.differ()) {
        if trace.names_other_setters(file, station) || trace.may_be_loaded(file, station) {
            trace.found.insert(file.path.clone());
        }
    }
    if unknowns.lacks_source {
        let [of_commands, _] = &ways;
        trace.add_possible_sources(of_commands);
    }

    // A file that is not on the way can only set the variables that nothing on the way sets.
    let is_on_way = |file: &Versions| stations.iter().any(|(it, _)| it.path == file.path);
    settings.retain(|file| file.changes_any(&trace.inherited) && !is_on_way(file));
    trace.found.extend(settings.iter().map(|it| it.path.clone()));
    trace.found
}

impl<'a> Trace<'a> {
    fn new(reach: &'a Reach, unknowns: &'a Unknowns) -> Self {
        Self {
            reach,
            unknowns,
            needs: IndexSet::default(),
            inherited: BTreeSet::new(),
            setters: BTreeSet::new(),
            found: BTreeSet::new(),
        }
    }

    /// Whether a way has a changed file that concerns this deploy, or might use a variable of the changed `settings`.
    fn has_change(&self, way: &Way, settings: &[&Arc<Versions>]) -> bool {
        !way.changed_below.is_empty()
            || way.changed.iter().any(|it| !self.is_foreign(it, &way.stations[it]))
            || !settings.is_empty() && way.uses_changed_name(self.reach)
    }

    /// Adds the changed files from which an unknown program on a way might generate the stack file.
    fn add_possible_sources(&mut self, way: &Way) {
        let reach = self.reach;
        let below =
            way.changed_below.iter().filter(|it| !reach.is_illustration(it) && !is_content(it));
        self.found.extend(below.filter(|it| reach.versions(it).differ()).cloned());
    }

    /// Whether a file on the way serves other stacks, or none.
    fn is_foreign(&self, file: &str, station: &Station) -> bool {
        if station.is_start {
            return false;
        }

        let reach = self.reach;
        let name = path::name(file);
        // A loop names the file of each stack, of which only its own matters.
        let has_own = || {
            let folder = self.unknowns.stack_files.first().map_or("", |it| path::folder(it));
            reach.overview.files.binary_search(&[folder, "/", name].concat()).is_ok()
        };

        reach.env_files.contains(file)
            || self.is_beside_other_stack(file) && (!station.is_shared || has_own())
            // A script that deploys another stack keeps its variables to itself.
            || reach.deploying.contains(file) && kind(file) == Some(Kind::Shell)
            || ["example", "sample"].iter().any(|it| name.contains(it))
            || (is_content(file) || kind(file) == Some(Kind::Document)) && !reach.changed.contains(file)
    }

    /// Whether the nearest directory of a stack above a file is not one of this deploy.
    fn is_beside_other_stack(&self, file: &str) -> bool {
        let Unknowns { stack_files, place, .. } = self.unknowns;
        let mut own = stack_files.iter().chain(place.iter().map(|(script, _)| script));
        self.reach.stack_folder(file).is_some_and(|folder| !own.any(|it| it.starts_with(folder)))
    }

    /// Whether a file that no command on the way names can still give variables to the deploy.
    fn may_set_variables(&self, file: &Versions) -> bool {
        let Unknowns { place, stack_files, env_files, service_files, .. } = self.unknowns;
        (!file.is_script || place.is_none())
            && !service_files.contains(&file.path)
            && !self.is_beside_other_stack(&file.path)
            && !EnvironmentSet::named_in([&file.path])
                .differs_from(EnvironmentSet::named_in(stack_files.iter().chain(env_files)))
    }

    /// Adds the needs that the deploy has in addition to its variables.
    fn add_own_needs(&mut self) {
        let Unknowns { placeholders, steps, products, lacks_source, .. } = self.unknowns;
        self.needs.extend(placeholders.iter().cloned().map(Need::Mark));
        self.needs.extend(steps.iter().map(|it| Need::Step(path::name(it).to_owned())));
        self.needs.extend(products.iter().flat_map(|it| paths(it)).map(Need::Product));

        // A command can overwrite a committed file.
        let edited = if steps.is_empty() { &[] } else { &self.unknowns.stack_files[..] };
        for file in edited.iter().chain(&self.unknowns.service_files) {
            self.needs.extend([file, path::name(file)].map(|it| Need::Output(it.to_owned())));
        }

        if *lacks_source {
            self.needs.insert(Need::Input);
        }
    }

    /// Looks for each need in all files, and then for what the statements that were found need in turn.
    fn follow_all(
        &mut self,
        variables: BTreeSet<String>,
        stations: &'a [(Arc<Versions>, &Station)],
    ) {
        let initial_count = variables.len();
        self.needs.extend(variables.into_iter().map(Need::Variable));
        self.add_own_needs();

        let readable: Vec<_> = stations
            .iter()
            .filter(|(it, _)| !it.has_own_variables && !is_content(&it.path))
            .collect();

        // The list grows while it is followed.
        let mut next = 0;
        while let Some(need) = self.needs.get_index(next).cloned() {
            let mut is_set = false;
            for (file, station) in &readable {
                is_set |= self.follow(&need, file, station, stations);
            }

            // A variable that no file sets comes from the environment of the deploy.
            let is_initial = next < initial_count;
            if !is_set
                && let Need::Variable(name) = need
                && (is_initial || is_telling(&name))
            {
                if self.unknowns.variables.contains(&name) {
                    self.needs.insert(Need::Environment);
                }
                self.inherited.insert(name);
            }
            next += 1;
        }
    }

    /// Compares the statements for a need in both versions of a file. Returns whether the new one sets that variable.
    fn follow(
        &mut self,
        need: &Need,
        file: &'a Versions,
        station: &Station,
        stations: &[(Arc<Versions>, &Station)],
    ) -> bool {
        if !may_have(file, need) {
            return false;
        }

        let (old, new) = match file.outlines() {
            [old, new] => (Some(old), new),
            _ => (None, file.outline()),
        };
        let before = old.map(|old| self.follow_in_version(need, file, old, station, stations));
        let (after, is_set) = self.follow_in_version(need, file, new, station, stations);

        // A new script is another way to deploy, and alters no value of the old one.
        let is_new_script = file.is_script && file.is_new();
        if !is_new_script && before.is_some_and(|(before, _)| before != after) {
            self.found.insert(file.path.clone());
        }
        is_set
    }

    /// Follows the statements that decide a need in one version of a file. Returns the text and the conditions of
    /// each, and whether one of them sets the needed variable.
    fn follow_in_version(
        &mut self,
        need: &Need,
        file: &'a Versions,
        outline: &'a Outline,
        station: &Station,
        stations: &[(Arc<Versions>, &Station)],
    ) -> (Vec<(String, u64)>, bool) {
        let mut deciding = Vec::new();
        let mut is_set = false;
        for statement in candidates(need, outline).into_iter().filter(|it| station.has(it)) {
            let Some(text) = self.deciding(need, &file.path, statement) else { continue };

            let names = references(&text);
            if let Need::Variable(name) = need {
                // A default, or a value that uses the variable itself, still depends on the environment.
                is_set |= !text.contains("?=") && !names.contains(name);
                if !file.is_script {
                    self.setters.insert(&file.path);
                }
            }

            deciding.push((text, statement.scope.conditions));
            self.add_needs_of(&file.path, statement, names);
            self.add_inputs(need, &file.path, statement, stations);
        }

        deciding.dedup();
        (deciding, is_set)
    }

    /// Adds the needs of a deciding statement of `script`: the `names` that it uses, and its files.
    fn add_needs_of(&mut self, script: &str, statement: &Statement, names: Vec<String>) {
        let callee = statement.scope.function.as_deref().unwrap_or(path::name(script));
        for name in names {
            let is_argument = name == "OPTARG" || name.parse::<u8>().is_ok();
            let need =
                if is_argument { Need::Arguments(callee.to_owned()) } else { Need::Variable(name) };
            self.needs.insert(need);
        }

        let paths = statement.paths.iter().filter(|it| it.contains('.'));
        self.needs.extend(paths.cloned().map(Need::Output));
    }

    /// Whether a statement of `script` can be for this deploy, because it does not name only other stack files.
    fn is_own(&self, script: &str, statement: &Statement) -> bool {
        let named = &self.reach.named(script, statement).stacks;
        let is_named = |own: &String| {
            named
                .iter()
                .any(|it| own.ends_with(it) && Path::new(own).ends_with(it) || it.ends_with(own))
        };
        named.is_empty()
            || self.unknowns.lacks_source
            || self.unknowns.stack_files.iter().any(is_named)
    }

    /// Returns the part of a statement of `script` that decides a need, if it has one.
    fn deciding(&self, need: &Need, script: &str, statement: &Statement) -> Option<String> {
        let commands = &statement.commands;
        let is_own = || self.is_own(script, statement);

        let decides = match need {
            Need::Variable(_) => true,
            // Pipelines write their own expressions in double braces, so these count only next to `sed`.
            Need::Mark(mark) => !mark.starts_with("{{") || statement.runs("sed"),
            Need::Step(_) | Need::Output(_) => is_own(),
            Need::Product(name) => may_write(statement, name) && is_own(),
            Need::Input => {
                let pipes_to_deploy = commands.iter().skip(1).any(ParsedCommand::is_deploy);
                pipes_to_deploy
                    || statement.deploys() && commands.iter().any(ParsedCommand::has_computed_input)
            }
            Need::Environment => return is_own().then(|| before_deploy(statement)),
            Need::Arguments(callee) => {
                return arguments_for(callee, statement).filter(|_| is_own());
            }
        };
        decides.then(|| statement.text.clone())
    }

    /// Adds the changed files that a deciding statement of `script` reads, also through a script that it runs.
    fn add_inputs(
        &mut self,
        need: &Need,
        script: &str,
        statement: &Statement,
        stations: &[(Arc<Versions>, &Station)],
    ) {
        let reach = self.reach;
        let text = &statement.text;
        let runs = may_run_command(text);
        let is_value = match need {
            // A variable that the stack does not use itself can be a path, as `FILE` in `TAG=$(cat $FILE)`.
            Need::Variable(name) if runs || !self.unknowns.variables.contains(name) => true,
            Need::Arguments(_) | Need::Mark(_) if runs => true,
            Need::Variable(_) | Need::Arguments(_) | Need::Mark(_) => return,
            _ => false,
        };

        let is_read = |file: &&Versions| {
            // `STACK_FILE=compose.dev.yml` in a Makefile names a file for Compose, and reads no value from it.
            if file.has_own_variables && is_value && !runs {
                return false;
            }
            let counts_whole = file.is_script || (is_content(&file.path) && !is_value);
            if counts_whole {
                return true;
            }
            if *need == Need::Environment {
                return false;
            }
            !is_value || reads_changed_key(text, file)
        };
        let named = reach.named(script, statement);
        let files = self.inputs_on_way(need, &named.files, stations);
        let files = files.into_iter().filter(|it| it.differ()).filter(is_read);
        let below = named.below.iter().filter(|it| reach.versions(it).differ());

        let is_input = |it: &&String| *it != script && !self.unknowns.env_files.contains(*it);
        self.found.extend(files.map(|it| &it.path).chain(below).filter(is_input).cloned());
    }

    /// Returns the `named` files that are on the way, and the changed ones that the scripts among them name.
    fn inputs_on_way<'s>(
        &self,
        need: &Need,
        named: &[String],
        stations: &'s [(Arc<Versions>, &Station)],
    ) -> Vec<&'s Versions> {
        let reach = self.reach;
        let station = |file: &String| stations.iter().find(|(it, _)| it.path == *file);
        let mut files: Vec<_> = named.iter().filter_map(station).collect();
        if let Need::Arguments(callee) = need {
            files.retain(|(file, _)| !file.path.ends_with(callee));
        }

        for (helper, own) in files.clone().into_iter().filter(|(it, _)| it.is_script) {
            let statements = helper.outline().statements.iter().filter(|it| own.has(it));
            let named = statements.flat_map(|it| &reach.named(&helper.path, it).files);
            files.extend(named.filter(|it| reach.changed.contains(*it)).filter_map(station));
        }
        files.into_iter().map(|(file, _)| &**file).collect()
    }

    /// Whether a script now names other files that set a needed variable.
    fn names_other_setters(&self, file: &Versions, station: &Station) -> bool {
        if self.setters.is_empty() {
            return false;
        }

        let [old, new] = [&file.outlines()[0], file.outline()].map(|outline| {
            let statements = outline.statements.iter().filter(|it| station.has(it));
            statements
                .flat_map(|it| &self.reach.named(&file.path, it).files)
                .collect::<BTreeSet<_>>()
        });
        let is_setter = |it: &&String| {
            self.setters.contains(it.as_str()) && !self.unknowns.env_files.contains(*it)
        };
        !file.is_new() && new.difference(&old).any(is_setter)
    }

    /// Whether an unknown program may turn a file into something whose source is not known.
    fn may_be_loaded(&self, file: &Versions, station: &Station) -> bool {
        let Unknowns { lacks_source, products, env_files, service_files, .. } = self.unknowns;
        let path = file.path.as_str();

        // A template has the name of its result, and one more ending. A file that is used as it stands is not one.
        let is_used = env_files.contains(path) || service_files.contains(path);
        let is_template =
            path::name(path).rsplit_once('.').is_some_and(|(name, _)| products.contains(name));
        if is_template && !is_used {
            return !self.reach.is_illustration(path);
        }

        if file.is_script || is_content(path) {
            // Only the commands of shells and pipelines can be told apart.
            return matches!(kind(path), None | Some(Kind::Code))
                && *lacks_source
                && products.iter().any(|it| file.text().contains(it));
        }

        if !station.is_loaded || is_used || self.reach.is_illustration(path) {
            return false;
        }
        if *lacks_source {
            return true;
        }

        // It may set variables in a way that was not followed.
        self.needs.contains(&Need::Environment)
            && !self.setters.contains(path)
            && !file.only_sets_variables()
    }
}

/// Returns the names that a placeholder is built from. The alias `*small` needs the anchor `small` of another file.
fn names_in_placeholder(placeholder: &str) -> Vec<String> {
    placeholder
        .strip_prefix('*')
        .map_or_else(|| references(placeholder), |anchor| vec![anchor.to_owned()])
}

/// Whether a statement might write a file with this name.
fn may_write(statement: &Statement, name: &str) -> bool {
    let mut written = statement.commands.iter().flat_map(ParsedCommand::written_paths);
    let mut later_words = statement.commands.iter().skip(1).flat_map(ParsedCommand::words);
    statement.effect >= Effect::Unknown
        || written.any(|path| path.contains(name))
        || later_words.any(|word| word.contains(name))
}

/// Returns a statement up to its deploy command. Only that part can give variables to Docker.
fn before_deploy(statement: &Statement) -> String {
    let words: Vec<_> =
        statement.commands.iter().flat_map(ParsedCommand::words).map(String::as_str).collect();
    deploy_start(&words).map_or_else(|| statement.text.clone(), |start| words[..start].join(" "))
}

/// Returns the arguments that a statement passes to a script or a function, if it has any.
fn arguments_for(callee: &str, statement: &Statement) -> Option<String> {
    // A function called `deploy` is not what `docker stack deploy` runs.
    let mut calls = statement.commands.iter().filter(|command| !command.runs_docker());
    calls.find_map(|command| {
        // The call can also be inside a word, as in `TAG=$(version web)`.
        let words = command.words().join(" ");
        let (_, arguments) = words.split_once(callee)?;
        let arguments = arguments.trim_matches([' ', '"', '\'']);
        (!arguments.is_empty()).then(|| arguments.to_owned())
    })
}

/// Whether a value may be computed by a command, as with `$(…)`, the `sh:` of Task or the `!=` of Make.
fn may_run_command(value: &str) -> bool {
    ["(", "`", "sh:", "!="].iter().any(|it| value.contains(it))
        || value.strip_prefix(" = ").is_some_and(|it| it.contains(' '))
}

/// Whether a command might read a changed key of a file. One such as `jq .version` reads only the key that it names.
fn reads_changed_key(command: &str, file: &Versions) -> bool {
    let mut keys = words(command).map(|(_, key)| key).filter(|it| file.sets(it)).peekable();
    keys.peek().is_none() || keys.any(|it| file.changes(it))
}

/// Whether a file can have [`candidates`] for a need. Searching its text is much cheaper than outlining it.
fn may_have(file: &Versions, need: &Need) -> bool {
    match need {
        _ if file.is_script => true,
        Need::Variable(name) | Need::Mark(name) => file.mentions(name),
        // Only a script has commands.
        _ => false,
    }
}

/// Returns the statements that may decide a need.
fn candidates<'o>(need: &Need, outline: &'o Outline) -> Vec<&'o Statement> {
    let all = outline.statements.iter();
    match need {
        Need::Variable(name) => outline.at(outline.values.get(name)).collect(),
        Need::Step(name) | Need::Product(name) | Need::Arguments(name) => {
            outline.at(outline.commands.get(path::name(name))).collect()
        }
        Need::Mark(mark) => outline
            .at(outline.values.get(mark))
            .chain(all.filter(|it| it.text.contains(mark)))
            .collect(),
        Need::Output(path) => outline.at(outline.writers.get(path)).collect(),
        Need::Environment => all.filter(|it| it.effect == Effect::Provides).collect(),
        Need::Input => outline.at(outline.commands.get("stack")).collect(),
    }
}
