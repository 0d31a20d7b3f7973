//! What a path is for, as far as its words tell: an environment, a sample, a test, a retired copy or foreign code.

use std::collections::BTreeSet;

use crate::repository::discovery::base::deploy_facts::{DeployEvidence, DeployFacts};
use crate::repository::discovery::base::name_words::{GENERIC, split_lowercase_words, stem_words};
use crate::repository::discovery::base::path;
use crate::repository::discovery::base::route::DeployRoute;
use crate::repository::discovery::base::script_format::{
    ScriptFile, ScriptFormat, detect_script_format,
};
use crate::repository::discovery::base::stack_definition::{StackDefinition, deployed_by};

/// The kinds of environments.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EnvironmentKind {
    Production,
    Staging,
    Development,
    Test,
    Demo,
}

/// What a word of a path can mean. Where it stands decides which meaning applies.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PathWordMeaning {
    Environment(EnvironmentKind),
    /// The file is for a developer's machine.
    Workstation,
    /// A file with services of this name is for builds, tests or development.
    Local,
    /// The files with services in such a directory are not deployed.
    SampleDirectory,
    /// A file of this name is there to be copied.
    SampleFile,
    /// The values in such a file give nothing to a deploy.
    Illustration,
    /// The scripts in such a directory are tests.
    TestSuite,
    Retired,
    /// Like `Retired`, but next to another word it is a part of a name, as in `mail-archive`.
    RetiredIfAlone,
    /// Such a directory has the code of others.
    Vendored,
}

/// Returns what a lowercase word of a path can say about the purpose of a file. For example, `examples/stack.yml` is a
/// sample, and `stack.prod.yml` is for production.
///
/// A word can have several meanings, and each caller asks for the one that fits its position: `test` can name an
/// environment, or a directory of samples.
fn meanings(word: &str) -> &'static [PathWordMeaning] {
    use PathWordMeaning::{
        Environment, Illustration, Local, Retired, RetiredIfAlone, SampleDirectory, SampleFile,
        TestSuite, Vendored, Workstation,
    };

    match word {
        "prod" | "production" | "prd" | "live" => &[Environment(EnvironmentKind::Production)],
        "staging" | "stage" | "stg" | "preprod" | "preview" => {
            &[Environment(EnvironmentKind::Staging)]
        }

        "dev" | "development" | "local" => {
            &[Environment(EnvironmentKind::Development), Workstation, Local]
        }
        "develop" => &[Environment(EnvironmentKind::Development)],
        "devel" | "localhost" => &[Workstation, Local],
        "debug" | "build" => &[Local],

        "qa" | "uat" => &[Environment(EnvironmentKind::Test)],
        "testing" | "ci" => &[Environment(EnvironmentKind::Test), Local],
        "test" => &[Environment(EnvironmentKind::Test), Local, SampleDirectory, Illustration],
        "tests" => {
            &[Environment(EnvironmentKind::Test), Local, SampleDirectory, Illustration, TestSuite]
        }
        "e2e" => &[Local, Illustration, TestSuite],
        "spec" => &[Illustration, TestSuite],
        "testdata" => &[SampleDirectory, Illustration, TestSuite],
        "__tests__" => &[TestSuite],

        "demo" => &[Environment(EnvironmentKind::Demo), SampleDirectory],
        "example" | "sample" => {
            &[Environment(EnvironmentKind::Demo), SampleDirectory, SampleFile, Illustration]
        }
        "examples" | "samples" | "fixtures" | "docs" => &[SampleDirectory, Illustration],
        "template" => &[SampleDirectory, SampleFile],
        "templates" | "demos" | "drafts" | "backup" => &[SampleDirectory],
        "changelog" | "cookiecutter" | "doc" | "readme" => &[Illustration],

        "bak" => &[Retired, Illustration],
        "archived" | "decommissioned" | "deprecated" | "disabled" | "inactive" | "obsolete"
        | "retired" | "unused" => &[Retired],
        "archive" | "archives" | "attic" | "graveyard" | "legacy" | "old" => &[RetiredIfAlone],

        "dist" => &[Vendored, Illustration],
        "node_modules" | "vendor" | "third_party" | "third-party" | "thirdparty" | "external"
        | "bower_components" | "site-packages" | ".venv" | "venv" | ".terraform" => &[Vendored],
        _ => &[],
    }
}

/// Whether a lowercase word can have a meaning.
pub(crate) fn means(word: &str, meaning: PathWordMeaning) -> bool {
    meanings(word).contains(&meaning)
}

/// Returns the kind of environment that a lowercase word names.
pub(crate) fn stage(word: &str) -> Option<EnvironmentKind> {
    meanings(word).iter().find_map(|it| match it {
        PathWordMeaning::Environment(stage) => Some(*stage),
        _ => None,
    })
}

/// Judges the paths of one repository. An environment that a deploy names is no sample, even if it is called `test`.
#[derive(Clone, Debug, Default)]
pub struct PathPurposes {
    /// The words for environments that the deploys have.
    deployed: BTreeSet<String>,
}

impl PathPurposes {
    /// Collects the names of the environments that the repository really deploys to, from its stacks and their scripts.
    ///
    /// A file in `test/` or `demo/` normally counts as a sample. If a script deploys `shop-test`, however, `test` is an
    /// environment here, and such files must not be skipped.
    pub fn of<'s>(
        stacks: impl Iterator<Item = (&'s StackDefinition, &'s DeployFacts)>,
        scripts: &[&ScriptFile],
    ) -> Self {
        let mut purposes = Self::default();
        let mut deploying = BTreeSet::new();

        for (stack, facts) in stacks {
            // The deploy in a fixture, such as `examples/deploy.sh`, says nothing about the rest of the repository.
            // `test` is exempt because it can also name an environment.
            let directories = path::folder(deployed_by(&stack.from).unwrap_or_default());
            let is_fixture = directories
                .split('/')
                .any(|it| it != "test" && means(it, PathWordMeaning::SampleDirectory));
            if facts.evidence != DeployEvidence::Deployed || is_fixture {
                continue;
            }

            let destinations: Vec<_> =
                facts.routes.iter().filter_map(DeployRoute::destination).collect();
            for name in
                stack.name.iter().chain(&destinations).chain(&stack.files).chain(&stack.env_files)
            {
                purposes.add_name(name);
            }
            deploying.extend(deployed_by(&stack.from));
        }

        for script in scripts.iter().filter(|it| deploying.contains(it.path.as_str())) {
            purposes.add_script(&script.text);
        }
        purposes
    }

    /// Notes the environments in the name of a deployed stack, or of one of its files or destinations.
    fn add_name(&mut self, name: &str) {
        // `example` is in too many addresses, and `tests` is always a suite.
        let is_environment = |word: &String| {
            (stage(word).is_some() || means(word, PathWordMeaning::Local))
                && !means(word, PathWordMeaning::SampleFile)
                && word != "tests"
        };
        self.deployed.extend(split_lowercase_words(name).into_iter().filter(is_environment));
    }

    /// Notes the environments that a deploy script selects, as with `hosts: test` or `--env test`.
    fn add_script(&mut self, text: &str) {
        const SELECTORS: [&str; 6] =
            ["env", "environment", "hosts", "inventory", "limit", "target"];

        let lines = text.lines().filter(|it| !it.trim_start().starts_with('#'));
        let words = lines
            .flat_map(|line| line.split(|it: char| it.is_whitespace() || ":=\"'[".contains(it)));

        let mut is_selected = false;
        // GitHub and GitLab can have the key `name` below `environment`.
        for word in words.filter(|it| !matches!(*it, "" | "name")) {
            if is_selected {
                self.add_name(word);
            }
            is_selected =
                SELECTORS.iter().any(|it| word.trim_start_matches('-').eq_ignore_ascii_case(it));
        }
    }

    /// Like [`means`], but an environment that a deploy names means nothing else.
    pub fn shows(&self, word: &str, meaning: PathWordMeaning) -> bool {
        means(word, meaning) && !self.deployed.contains(word)
    }

    /// Whether a file is a manual, a sample, a test or a retired copy, and so gives no value to a deploy.
    pub(crate) fn is_illustration(&self, file: &str) -> bool {
        let is_manual = detect_script_format(file) == Some(ScriptFormat::Document);
        let is_sample_or_test = || {
            let is_sign = |word: &String| self.shows(word, PathWordMeaning::Illustration);
            file.contains("env.template") || split_lowercase_words(file).iter().any(is_sign)
        };
        is_manual || is_vendored(file) || is_retired(file) || is_sample_or_test()
    }
}

/// Whether a file is in a directory of third-party code.
pub(crate) fn is_vendored(file: &str) -> bool {
    path::folder(file).split('/').any(|it| means(it, PathWordMeaning::Vendored))
}

/// Whether the path of a file shows that it is out of use, as `wiki-deprecated.yml` and `archive/wiki.yml` do.
pub fn is_retired(file: &str) -> bool {
    // A word such as `unused` only counts at the start or the end of a name. Between other words, it says what the
    // stack does, as in `prune-unused-images`.
    let says_so = |own: &[String]| {
        own.first().into_iter().chain(own.last()).any(|it| means(it, PathWordMeaning::Retired))
    };

    let name = without_fillers(stem_words(file));
    if says_so(&name) || name == ["old"] || path::name(file).contains(".old.") {
        return true;
    }

    // A word such as `archive` or `legacy` only counts by itself, because `mail-archive` can be a running stack.
    path::folder(file).split('/').any(|directory| {
        let own = without_fillers(split_lowercase_words(directory));
        says_so(&own)
            || (!own.is_empty() && own.iter().all(|it| means(it, PathWordMeaning::RetiredIfAlone)))
    })
}

/// Whether the path of a file says that it is for development, a test, an example or a copy.
///
/// A word must be the whole name of a directory, or end the name of the file, as in `shop.dev.yml`. Elsewhere it is
/// often a part of a product's name, as in `local-ai.yml` or `speed-test/stack.yml`. A word for a test or an example
/// can also start the file's name, as in `test-shop.yml`. Whatever [`is_retired`] accepts counts too.
pub fn is_spare(file: &str) -> bool {
    let is_test_or_example = |word: &String| {
        matches!(word.as_str(), "test" | "tests" | "testing" | "examples" | "samples" | "fixtures")
            || stage(word) == Some(EnvironmentKind::Demo)
            || means(word, PathWordMeaning::TestSuite)
    };
    let is_spare_word = |word: &String| {
        is_test_or_example(word)
            || stage(word) == Some(EnvironmentKind::Development)
            || means(word, PathWordMeaning::Workstation)
            || matches!(word.as_str(), "copy" | "debug" | "draft" | "old" | "orig" | "tmp")
    };
    let is_spare_directory = |directory: &str| {
        let own = without_fillers(split_lowercase_words(directory));
        !own.is_empty() && own.iter().all(is_spare_word)
    };

    let name = without_fillers(stem_words(file));
    is_retired(file)
        || name.last().is_some_and(is_spare_word)
        || name.first().is_some_and(is_test_or_example)
        // `db-backup.yml` makes backups, but `db.backup.yml` is one.
        || path::name(file).contains(".backup.")
        || path::folder(file).split('/').any(is_spare_directory)
}

/// Whether the name of a file, or of one of its directories, has "stack" or "swarm".
pub fn mentions_swarm(file: &str) -> bool {
    let words = split_lowercase_words(file);
    words.iter().any(|it| matches!(it.as_str(), "stack" | "stacks") || it.contains("swarm"))
}

/// Removes the words that say nothing about a file, such as `stacks`, a year, or `zz` for sorting.
fn without_fillers(mut words: Vec<String>) -> Vec<String> {
    words.retain(|word| {
        !GENERIC.contains(&word.as_str())
            && !matches!(word.as_str(), "stacks" | "apps" | "configs" | "files")
            && !word.chars().all(|it| it.is_ascii_digit() || it == 'z')
    });
    words
}

/// Whether the path of a script shows that it is a test, whose commands are assumed to deploy nothing for real.
pub(crate) fn is_test(file: &str) -> bool {
    let name = path::name(file).to_ascii_lowercase();
    let is_named = split_lowercase_words(&name)
        .iter()
        .any(|it| matches!(it.as_str(), "test" | "tests" | "spec"));
    // A directory or a script called `test` may be for an environment of that name.
    let is_suite = |it: &str| means(it, PathWordMeaning::TestSuite) || (it == "test" && is_named);

    match detect_script_format(file) {
        // For a program such as `test_deploy.py`, the name is enough. `deploy-test.sh` needs a further sign.
        Some(ScriptFormat::Code) if is_named => true,
        Some(
            ScriptFormat::Code | ScriptFormat::Shell | ScriptFormat::Make | ScriptFormat::Just,
        ) => path::folder(file).split('/').any(is_suite) || name.contains(".test."),
        _ => false,
    }
}

/// Whether the name of a file says that it is for a swarm.
pub(crate) fn is_named_for_swarm(file: &str) -> bool {
    stem_words(file).iter().any(|it| it == "stack" || it == "swarm")
}
