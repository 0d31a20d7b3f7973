//! The steps of a deploy that get a stack file before Docker does, and that are not understood.
//!
//! Only the harmless programs are listed. Any other may change each file that it gets.

use crate::repository::project::facts::Discovered;
use crate::repository::project::script_facts::{DeployCommand, Moment, ScriptFacts};
use crate::repository::project::shell::{Processing, Source, substitutions};
use crate::repository::project::words::words;
use crate::repository::project::world::{World, is_specific};
use crate::repository::project::{path, placeholder, writes};

/// Programs and modules of Ansible that leave the content of their files as it is.
const READERS: &str = ": [ [[ base64 cat cd chgrp chmod chown cmp cp curl cut diff dos2unix du echo \
    egrep file find git grep gzip head jq less ln ls md5sum mkdir mv printf read rg rm sha1sum \
    sha256sum shasum slurp sort stat tail tar tee touch tr trap trivy type wc wget zip";

/// Words in the name of a program, subcommand or action that say the same.
const READING: &str = "artifact cache check checkout checkov conftest copy error host info log path \
    paths rsync scan scp sftp ssh sshpass test upload validate verify warn";

/// The most deploys without a stack whose steps are searched.
const MAX_GAPS: usize = 16;

/// A command that gets a file or a directory, and may change it.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct UnreadStep {
    pub(super) program: String,
    pub(super) file: Source,
    pub(super) moment: Moment,
}

/// Whether a program is known only to read, copy or check the files among its arguments.
pub(crate) fn only_reads(program: &str, arguments: &[impl AsRef<str>]) -> bool {
    let first = arguments.first().map_or("", AsRef::as_ref);
    let says_so = |name: &str| {
        let is_reading =
            |word: &String| word.ends_with("lint") || READING.split(' ').any(|it| it == word);
        name.contains("swarm-plan") || words(name).iter().any(is_reading)
    };
    READERS.split(' ').any(|it| it == program)
        || matches!(program, "docker" | "docker-compose") && first != "run"
        || says_so(program)
        || !first.contains(".y") && says_so(path::name(first))
}

/// Whether the effect of a filter on a stack file is known: it has none, or replaces marks or variables.
pub(super) fn is_understood(words: &[String]) -> bool {
    let Some((program, arguments)) = words.split_first() else { return true };
    let mut scripts =
        arguments.iter().filter(|it| !it.starts_with('-') && it.contains(['/', ' ', '|']));
    match program.as_str() {
        "envsubst" | "template" | "tr" | "dos2unix" | "base64" | "ssh" => true,
        "sed"
            if scripts.clone().next().is_some() && scripts.clone().all(|it| replaces_marks(it)) =>
        {
            true
        }
        _ => {
            substitutions(program, arguments).is_some()
                && scripts.all(|it| {
                    it.starts_with(['s', '.'])
                        || substitutions(program, std::slice::from_ref(it)).is_some()
                })
        }
    }
}

/// Whether a script of `sed` has only `s` commands whose pattern is a word or a mark. In a pipeline, a mark such as
/// `{{DOMAIN}}` looks like a variable.
fn replaces_marks(script: &str) -> bool {
    script.split([';', '\n']).map(str::trim).filter(|it| !it.is_empty()).all(|command| {
        let mut rest = command.chars();
        let (Some('s'), Some(delimiter)) = (rest.next(), rest.next()) else { return false };
        let pattern = rest.as_str().split(delimiter).next().unwrap_or_default();
        let is_mark = matches!(placeholder::parts(pattern)[..], [placeholder::Part::Variable(..)]);
        delimiter.is_ascii_punctuation()
            && (is_mark || pattern.chars().all(|it| it.is_alphanumeric() || it == '_'))
    })
}

/// Returns the programs that may change the `files` of a deploy, or their copies, earlier in its run.
pub(super) fn before(
    world: &World,
    facts: &ScriptFacts,
    deploy: &DeployCommand,
    files: &[String],
    processing: &Processing,
) -> Vec<String> {
    let gets_file = |source: &Source| {
        // One run can have a step for each of a thousand stacks.
        if world.stack_files.contains_key(&source.path)
            && source.folders == [""]
            && processing.saved_as.is_empty()
        {
            return files.contains(&source.path);
        }
        let is_above = |file: &str| {
            path::folder(file).ends_with(path::name(&source.path))
                && source
                    .folders
                    .iter()
                    .any(|it| path::join(it, &source.path) == path::folder(file))
        };
        files.iter().any(|it| writes::refers_to(world, source, it) || is_above(it))
            || processing.saved_as.iter().any(|it| it == path::name(&source.path))
            || !is_specific(&source.path) && deploy.paths().any(|it| *it == source.path)
    };
    let steps =
        facts.steps.iter().filter(|it| it.moment.before(deploy).is_some() && gets_file(&it.file));
    let filters = processing.filters.iter().filter(|it| !is_understood(it));
    let programs = filters.filter_map(|it| it.first()).chain(steps.map(|it| &it.program));
    let mut programs: Vec<_> = programs.map(|it| placeholder::shown(it)).collect();
    programs.dedup();
    programs
}

/// Gives the stacks without a command the steps of the deploys that have no stack, which may be made from them.
pub(super) fn add_to_guesses(
    world: &World,
    facts: &ScriptFacts,
    gaps: &[&DeployCommand],
    stacks: &mut [Discovered],
) {
    for found in stacks.iter_mut().filter(|it| it.facts.routes.is_empty()) {
        let mut all = gaps
            .iter()
            .take(MAX_GAPS)
            .map(|it| before(world, facts, it, &found.stack.files, &found.processing));
        found.facts.unknown.steps = all.find(|it| !it.is_empty()).unwrap_or_default();
    }
}
