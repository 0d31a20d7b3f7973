//! A release of Redis or Valkey gets a dump in a format that it cannot read.

use swarm_plan_core::image::dump::{self, DumpFailure};
use swarm_plan_core::image::layout::absolute;
use swarm_plan_core::image::{self, RecognizedImage};
use swarm_plan_core::plan::diff::{Change, Diff};
use swarm_plan_core::shell::CommandLine;
use swarm_plan_core::stack::field::has_unknown;
use swarm_plan_core::swarm::spec::{Mode, ServiceSpec};

use crate::behavior::mounted_texts::{self, MountedText};
use crate::behavior::mounts::{file_extension, path_contains};
use crate::behavior::services::{command_line, resolved_image_text};
use crate::rules::framework::assumption::Assumption;
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::{RuleContext, StackOnCluster};
use crate::rules::image::image_major_jump::removed_services;
use crate::rules::shared::data::{before_failed_release, reaches_next_task, storage};

/// The directory in which the images keep their dumps.
const DATA: &str = "/data";

/// The setting that loads a config file.
const INCLUDE: &str = "include";

/// The longest chain of config files that is read.
const MAX_INCLUDE_DEPTH: usize = 2;

/// Reports a `change` that gives Redis or Valkey a dump in a format that it cannot read, such as a move from
/// `redis:7.4` to `valkey/valkey:8` on the same volume.
///
/// The `reader` is the server after the deploy, and the `writer` is the one whose dump it finds.
pub(super) fn check(
    change: &Change,
    diff: &Diff,
    deployment: &StackOnCluster,
    context: &mut RuleContext,
) {
    let Some(service) = change.key.as_ref().and_then(|it| deployment.stack.service(it)) else {
        return;
    };
    let Some((image, new)) = resolved_image_text(service).zip(deployment.spec(service)) else {
        return;
    };
    if image::recognize_image(image).is_none_or(|it| it.product.speaks != "Redis") {
        return;
    }
    let files = mounted_texts::of_service(service, deployment.stack);
    let Some(reader) = Server::of(new, &files) else { return };

    let running = diff.running.service(&change.name);
    // If the running release has never worked, assume that the dump is from an earlier one.
    let last_working = running.and_then(before_failed_release);
    let changes_image =
        change.fields.iter().any(|it| it.path == "TaskTemplate.ContainerSpec.Image");
    let predecessors = match running {
        Some(_) if !changes_image => return,
        Some(running) => vec![last_working.as_ref().unwrap_or(&running.spec)],
        // A new service may be a renamed one, and get the volume of a service that the stack no longer has.
        None => removed_services(diff),
    };
    let mut writers = predecessors.into_iter().filter_map(|it| Server::of(it, &files));
    let Some((failure, writer)) = writers.find_map(|it| Some((reader.failure(&it)?, it))) else {
        return;
    };

    // Even if the formats certainly clash, the failure is not certain if the running version has never worked, which
    // makes the writer a guess, if settings that we cannot see may turn dumps off, or if either server has no replicas.
    let has_never_worked = running.is_some_and(|it| it.versions().has_never_worked());
    let is_certain = failure == DumpFailure::Certain
        && !has_never_worked
        && !has_unknown(command_line(service))
        && [&reader, &writer].iter().all(|it| it.is_fully_known && it.has_tasks);
    let verb = if is_certain { "will" } else { "might" };
    // The format of a release that is newer than all known ones may still be readable.
    let reason = if dump::is_beyond_table(&writer.image) && !is_certain {
        " if it cannot"
    } else {
        ", because it cannot"
    };
    let message =
        format!("{} {verb} not start{reason} read the dump of {}", reader.name(), writer.name());
    context
        .draft()
        .with_acceptance_keys([format!("{}-to-{}", writer.release(), reader.release())])
        .assuming_if(!is_certain, Assumption::Likely)
        .report(image.span(), message)
        .help(
            Help::from("run the new version as a second service with a new volume, and copy the keys to it")
                .or(Help::from("give it a new, empty volume").provided("the keys can be lost")),
        )
        .service
        .clone_from(&change.key);
}

/// One version of a service that runs Redis or Valkey with a lasting data directory.
struct Server<'a> {
    image: RecognizedImage<'a>,
    /// The volume or the directory of the node that has its files.
    storage: &'a str,
    /// The lines of its config file, followed by its options without their dashes. The last of a name counts.
    settings: Vec<Vec<String>>,
    /// False if a config file, a variable or a private image might change its persistence.
    is_fully_known: bool,
    /// False if it has no replicas, so that it reads or writes a dump only after someone scales it up.
    has_tasks: bool,
}

impl<'a> Server<'a> {
    /// Reads the settings that decide how the Redis or Valkey in `spec` stores its data. Returns `None` if a bare
    /// digest or a variable may hide its version, or if it isn't known to run a server that keeps its dumps in a
    /// lasting mount at `/data`.
    ///
    /// `files` are the config files that the service mounts after the deploy. They are used for an old spec too,
    /// because a spec doesn't have their contents.
    fn of(spec: &'a ServiceSpec, files: &[MountedText]) -> Option<Self> {
        let container = &spec.task_template.container_spec;
        let image = image::recognize_image(&container.image)?;
        let is_only_digest = image.tag.is_none() && container.image.contains('@');
        // Of nested mounts, the deepest one has the data directory.
        let mounts = container.mounts.iter().filter(|it| path_contains(&it.target, DATA));
        let mount = mounts.max_by_key(|it| it.target.len()).filter(|it| reaches_next_task(it))?;
        // A bare digest or a variable hides the version, and a read-only mount gets no dumps.
        if is_only_digest || container.image.contains('$') || mount.read_only {
            return None;
        }

        let items: Vec<_> =
            container.command.iter().chain(&container.args).map(String::as_str).collect();
        let options = arguments_as_settings(&server_arguments(&items)?);
        let has_config = options.iter().any(|it| included_path(it).is_some());
        let has_unknown_word = items.iter().any(|it| it.contains(['$', '`']));
        let settings = with_included_files(options, files, MAX_INCLUDE_DEPTH);

        let has_extra_flags = container.env.iter().any(|it| it.starts_with("VALKEY_EXTRA_FLAGS="));
        // A config file, a variable or a private copy of the image may have settings that are not seen here.
        let is_fully_known =
            !has_config && !has_unknown_word && !has_extra_flags && !image.is_copy();
        let has_tasks = !matches!(&spec.mode, Mode::Replicated(it) if it.replicas == Some(0));
        let server = Self { image, storage: storage(mount), settings, is_fully_known, has_tasks };

        // The setting `dir` can move the dumps. It is relative to the working directory, which the images set to
        // `/data`.
        let working_dir = if container.dir.is_empty() { DATA } else { container.dir.as_str() };
        let directory = absolute(server.value("dir").unwrap_or("."), Some(working_dir))?;
        (directory == DATA).then_some(server)
    }

    /// Says how sure it is that this Redis or Valkey fails to load the dump of the earlier server `writer`. Returns
    /// `None` if no failure is expected, as when it doesn't load that dump, or can read it.
    fn failure(&self, writer: &Self) -> Option<DumpFailure> {
        let has_same_place = self.storage == writer.storage
            && self.value("dbfilename") == writer.value("dbfilename");
        // With `appendonly`, it loads only that log, which starts with a dump unless the writer turns that off.
        let finds_dump = if self.has_value("appendonly", "yes") {
            writer.has_value("appendonly", "yes") && !writer.has_value("aof-use-rdb-preamble", "no")
        } else {
            // `save ""` turns dumps off, and a variable might do so.
            writer
                .value("save")
                .is_none_or(|it| !it.trim_matches(['"', '\'']).is_empty() && !it.contains('$'))
        };
        // With this setting, the server tries to load a dump whatever its version is.
        let checks_format = !self.has_value("rdb-version-check", "relaxed");
        if !(has_same_place && finds_dump && checks_format) {
            return None;
        }

        dump::failure(&self.image, &writer.image)
    }

    /// Returns the first argument of a setting, which is empty if it has none. The server ignores the case of names.
    fn value(&self, name: &str) -> Option<&str> {
        let setting = self
            .settings
            .iter()
            .rfind(|words| words.first().is_some_and(|it| it.eq_ignore_ascii_case(name)))?;
        Some(setting.get(1).map_or("", String::as_str))
    }

    /// Whether a setting has this `keyword`, in any case.
    fn has_value(&self, name: &str, keyword: &str) -> bool {
        self.value(name).is_some_and(|it| it.eq_ignore_ascii_case(keyword))
    }

    /// Returns the version in its tag, such as `7.4`, or else `latest`.
    fn release(&self) -> String {
        let numbers = image::parse_tag_version(self.image.tag.unwrap_or_default());
        let numbers: Vec<_> = numbers.iter().take(2).map(u32::to_string).collect();
        if numbers.is_empty() { "latest".to_owned() } else { numbers.join(".") }
    }

    fn name(&self) -> String {
        match self.release().as_str() {
            "latest" => format!("the latest {}", self.image.title()),
            release => format!("{} {release}", self.image.title()),
        }
    }
}

/// Turns the arguments of the server into lines of a config file: `--save 60 1` becomes `save 60 1`.
fn arguments_as_settings(words: &[String]) -> Vec<Vec<String>> {
    let mut options: Vec<Vec<String>> = Vec::new();
    for word in words {
        match (word.strip_prefix("--"), options.last_mut()) {
            (Some(option), _) => {
                options.push(option.split_whitespace().map(str::to_owned).collect());
            }
            (None, Some(option)) => option.push(word.clone()),
            // An argument before the options is the config file, whatever its name.
            (None, None) => options.push(vec![INCLUDE.to_owned(), word.clone()]),
        }
    }
    options
}

/// Returns the path that a `setting` includes, if it is an `include`.
fn included_path(setting: &[String]) -> Option<&String> {
    setting.get(1).filter(|_| setting[0].eq_ignore_ascii_case(INCLUDE))
}

/// Replaces each `include` of one of the `files` with the settings in that file, through `depth` levels.
fn with_included_files(
    settings: Vec<Vec<String>>,
    files: &[MountedText],
    depth: usize,
) -> Vec<Vec<String>> {
    let words_of = |line: &str| -> Vec<String> {
        line.split_whitespace().map(|it| it.trim_matches(['"', '\'']).to_owned()).collect()
    };

    let mut all = Vec::new();
    for setting in settings {
        let path = included_path(&setting).filter(|_| depth > 0);
        match files.iter().find(|it| Some(&it.mount_target) == path) {
            Some(file) => {
                let included = file.text.lines().map(words_of).collect();
                all.extend(with_included_files(included, files, depth - 1));
            }
            None => all.push(setting),
        }
    }
    all
}

/// Returns the arguments of the server, or `None` if the command line runs something else, such as a Sentinel.
fn server_arguments(items: &[&str]) -> Option<Vec<String>> {
    // The entrypoint of the image puts the server before an option or a config file.
    let has_only_arguments =
        items.first().is_none_or(|it| it.starts_with("--") || file_extension(it) == Some("conf"));
    let words: Vec<String> = if has_only_arguments {
        items.iter().map(|&it| it.to_owned()).collect()
    } else {
        let line = CommandLine::of(items);
        // An earlier command might remove the dump.
        let [command] =
            &line.commands.iter().filter(|it| !it.is_substitution).collect::<Vec<_>>()[..]
        else {
            return None;
        };
        let server = command.words.iter().position(|it| it.text.ends_with("-server"))?;
        command.words[server + 1..].iter().map(|it| it.text.clone()).collect()
    };
    (!words.iter().any(|it| it == "--sentinel")).then_some(words)
}
