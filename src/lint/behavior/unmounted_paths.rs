//! Finds the variables and options that named a path on a mount before a change, and name a path on none after it.

use swarm_plan_core::limit::Limit;
use swarm_plan_core::plan::is_scratch;
use swarm_plan_core::stack::{Service, Stack};
use swarm_plan_core::swarm::spec::{Mount, ServiceSpec};

use crate::behavior::calls::config::mounts::ContainerMounts;
use crate::behavior::files::may_exist;
use crate::behavior::mounts::{file_extension, path_contains};
use crate::behavior::program_settings::{ProgramSetting, name_words};
use crate::behavior::service_update::ServiceUpdate;
use crate::behavior::services::recognized_image;

/// The directories that work without a mount, and that of secrets, which have rules of their own.
const EXEMPT_DIRECTORIES: [&str; 5] = ["/dev", "/proc", "/run/secrets", "/sys", "/var/log"];

/// The words in the names of settings for files that a program can do without.
const DISPOSABLE: [&str; 3] = ["CACHE", "TEMP", "TMP"];

/// The words in the names of settings for logs.
const LOGS: [&str; 3] = ["LOG", "LOGGING", "LOGS"];

/// The words that show a log to be data, whatever the image is, as in `KAFKA_LOG_DIRS` or `--wal-log-dir`.
const LOG_OF_DATA: [&str; 15] = [
    "BIN",
    "BROKER",
    "COMMIT",
    "DATA",
    "DB",
    "INNODB",
    "KAFKA",
    "MSSQL",
    "RAFT",
    "REDO",
    "RELAY",
    "TRANSACTION",
    "TX",
    "TXN",
    "WAL",
];

/// The endings that are joined to such a word, as in `TMPDIR`.
const PLACE_ENDINGS: [&str; 5] = ["DIR", "DIRECTORY", "DIRS", "FOLDER", "PATH"];

/// A setting whose path is no longer on a mount.
pub(crate) struct UnmountedPath<'a> {
    pub setting: ProgramSetting,
    pub old_path: String,
    /// The volume or the bind mount that had the old path. `None` for a config or a secret.
    pub old_mount: Option<&'a Mount>,
}

impl<'a> UnmountedPath<'a> {
    /// Returns the variables and options of a service whose path needs a mount, was on one before an `update`, and is
    /// on none after it. For example, `DATA_DIR=/data` stays while its volume moves to `/srv/data`.
    pub(crate) fn all(update: ServiceUpdate<'a>, stack: &Stack) -> Vec<Self> {
        // An unchanged service loses no mount, and another image may contain the files itself.
        if !update.is_edited() || update.replaces_image() {
            return Vec::new();
        }

        let service = update.service;
        let after = path_settings(ProgramSetting::all(service));
        let mounts = ContainerMounts::of(service, stack).all;
        let is_unmounted = |setting: &&ProgramSetting| {
            // A mount below the path counts too, such as `/data/db` for `DATA_DIR=/data`.
            let may_be_mounted = may_exist(service, &setting.value)
                || mounts.iter().any(|it| path_contains(&setting.value, &it.target));
            // A variable from an env file that several services share may be meant for another of them.
            !may_be_mounted && needs_mount(setting, service) && !is_shared(setting, stack)
        };
        let unmounted: Vec<_> = after.iter().filter(is_unmounted).collect();
        if unmounted.is_empty() {
            return Vec::new();
        }

        let before = path_settings(ProgramSetting::all(&update.earlier_service()));
        let paths = unmounted.into_iter().filter_map(|setting| {
            // Only a setting that existed before, with a path on a volume, bind mount, config or secret, loses files.
            let old_path = predecessor(setting, &before, &after)?.value.clone();
            let old_mount = lasting_mount(update.old, &old_path);
            let was_mounted = old_mount.is_some() || has_file_object(update.old, &old_path);
            was_mounted.then(|| Self { setting: setting.clone(), old_path, old_mount })
        });
        paths.collect()
    }

    /// Whether the program could write to the directory, and so may have data in it.
    pub(crate) fn is_writable_directory(&self) -> bool {
        self.old_mount.is_some_and(|it| !it.read_only) && file_extension(&self.old_path).is_none()
    }
}

/// Keeps the variables and options whose value is one absolute path.
fn path_settings(mut settings: Vec<ProgramSetting>) -> Vec<ProgramSetting> {
    settings.retain(|it| it.is_path() && it.is_known() && !it.name.is_empty());
    settings.truncate(Limit::ServicePaths.most());
    settings
}

/// Whether the path in a `setting` needs a mount to work. Plain logs, caches and temporary files don't, and neither do
/// system directories such as `/proc`. Secrets have rules of their own.
fn needs_mount(setting: &ProgramSetting, service: &Service) -> bool {
    let words = name_words(&setting.name);
    // Whether the setting's name has one of these words. An ending such as that of `TMPDIR` is ignored.
    let has_word = |among: &[&str]| {
        let stem = |word: &String| {
            PLACE_ENDINGS.iter().find_map(|it| word.strip_suffix(it)).unwrap_or(word).to_owned()
        };
        words.iter().any(|it| among.contains(&stem(it).as_str()))
    };
    // A database or a broker rebuilds its state from its log.
    let is_log_data =
        || has_word(&LOG_OF_DATA) || recognized_image(service).is_some_and(|it| it.is_stateful());
    let is_plain_log = || has_word(&LOGS) && !is_log_data();
    let is_log_file = || file_extension(&setting.value) == Some("log");
    let is_exempt = EXEMPT_DIRECTORIES.iter().any(|it| path_contains(it, &setting.value));

    !is_exempt && !is_log_file() && !has_word(&DISPOSABLE) && !is_plain_log()
}

/// Whether several services get a variable from env files, which does not say which of them uses it.
fn is_shared(setting: &ProgramSetting, stack: &Stack) -> bool {
    let variables = stack.services.iter().flat_map(|it| &it.environment);
    let mut copies = variables.filter(|it| it.env_file.is_some() && it.name.value == setting.name);
    setting.is_from_env_file && copies.nth(1).is_some()
}

/// Returns the earlier version of a setting. An option can occur several times.
fn predecessor<'s>(
    setting: &ProgramSetting,
    before: &'s [ProgramSetting],
    after: &[ProgramSetting],
) -> Option<&'s ProgramSetting> {
    let namesakes = || before.iter().filter(|it| it.name == setting.name);
    let is_kept =
        |old: &ProgramSetting| after.iter().any(|it| it.name == old.name && it.value == old.value);
    namesakes().find(|it| it.value == setting.value).or_else(|| namesakes().find(|it| !is_kept(it)))
}

/// Returns the innermost mount that has a path, if its files outlast the task.
fn lasting_mount<'a>(spec: &'a ServiceSpec, path: &str) -> Option<&'a Mount> {
    let mounts = spec.task_template.container_spec.mounts.iter();
    let mount =
        mounts.filter(|it| path_contains(&it.target, path)).max_by_key(|it| it.target.len());
    mount.filter(|it| !it.source.is_empty() && !is_scratch(&it.target))
}

/// Whether a config or a secret is at a path.
fn has_file_object(spec: &ServiceSpec, path: &str) -> bool {
    let container = &spec.task_template.container_spec;
    let configs = container.configs.iter().flat_map(|it| &it.file).map(|it| ("/", it));
    let secrets = container.secrets.iter().flat_map(|it| &it.file).map(|it| ("/run/secrets/", it));
    configs.chain(secrets).any(|(directory, file)| {
        file.name == path || path.strip_prefix(directory) == Some(file.name.as_str())
    })
}
