//! Completes fixed values, common durations and sizes, and file paths.

use std::path::Path;

use gen_lsp_types::CompletionItemKind;
use swarm_plan_core::stack::keys::{Shape, Type};
use swarm_plan_core::value::keyword::ServiceMode;

use crate::lsp::complete::item::CompletionCandidate;
use crate::lsp::complete::{CompletionInputs, matches};

/// The values for each path, most common first.
const WORDS: &[(&str, &[&str])] = &[
    ("version", &["\"3.8\""]),
    ("services.*.deploy.mode", ServiceMode::KEYWORDS),
    ("services.*.deploy.endpoint_mode", &["vip", "dnsrr"]),
    ("services.*.deploy.update_config.failure_action", &["pause", "rollback", "continue"]),
    ("services.*.deploy.rollback_config.failure_action", &["pause", "continue"]),
    ("services.*.deploy.restart_policy.condition", &["any", "on-failure", "none"]),
    ("services.*.ports.*.protocol", &["tcp", "udp", "sctp"]),
    ("services.*.ports.*.mode", &["ingress", "host"]),
    ("services.*.volumes.*.type", &["volume", "bind", "tmpfs", "cluster", "npipe", "image"]),
    (
        "services.*.volumes.*.bind.propagation",
        &["rprivate", "private", "rshared", "shared", "rslave", "slave"],
    ),
    (
        "services.*.logging.driver",
        &["json-file", "local", "journald", "syslog", "gelf", "fluentd", "awslogs", "loki", "none"],
    ),
    ("services.*.isolation", &["default", "process", "hyperv"]),
    ("services.*.stop_signal", &["SIGTERM", "SIGINT", "SIGQUIT", "SIGHUP", "SIGUSR1", "SIGKILL"]),
    ("services.*.healthcheck.test", &["[\"CMD\", \"\"]", "[\"CMD-SHELL\", \"\"]", "[\"NONE\"]"]),
    ("services.*.healthcheck.test.0", &["CMD", "CMD-SHELL", "NONE"]),
    ("networks.*.external", &["true"]),
    ("volumes.*.external", &["true"]),
    ("secrets.*.external", &["true"]),
    ("configs.*.external", &["true"]),
    ("networks.*.driver", &["overlay"]),
    ("volumes.*.driver", &["local"]),
    ("configs.*.template_driver", &["golang"]),
    ("secrets.*.template_driver", &["golang"]),
    ("services.*.cap_add.*", CAPABILITIES),
    ("services.*.cap_drop.*", CAPABILITIES),
    ("services.*.deploy.resources.limits.memory", SIZES),
    ("services.*.deploy.resources.reservations.memory", SIZES),
    ("services.*.deploy.resources.limits.cpus", CPUS),
    ("services.*.deploy.resources.reservations.cpus", CPUS),
];

const CAPABILITIES: &[&str] = &[
    "ALL",
    "NET_ADMIN",
    "NET_BIND_SERVICE",
    "NET_RAW",
    "SYS_ADMIN",
    "SYS_NICE",
    "SYS_PTRACE",
    "SYS_TIME",
    "CHOWN",
    "DAC_OVERRIDE",
    "FOWNER",
    "IPC_LOCK",
    "SETGID",
    "SETUID",
];
const SIZES: &[&str] = &["128M", "256M", "512M", "1G", "2G", "4G"];
const CPUS: &[&str] = &["\"0.25\"", "\"0.5\"", "\"1\"", "\"2\""];
const DURATIONS: &[&str] = &["5s", "10s", "30s", "1m", "1m30s", "5m"];

/// Keys whose value is a file on this machine.
const FILES: &[&str] =
    &["services.*.env_file", "services.*.env_file.*", "secrets.*.file", "configs.*.file"];

/// Keys whose value is completed as a path if it starts with `./` or `../`.
const MOUNTED: &[&str] = &["services.*.volumes.*", "services.*.volumes.*.source"];

/// The maximum number of files to offer.
const MAX_FILES: usize = 200;

/// Offers plain values for the key at the cursor in a stack file. The first source that applies wins: paths for a key
/// that names a file, the common values in `WORDS`, or what the schema allows.
pub(super) fn of(context: &CompletionInputs) -> Vec<CompletionCandidate> {
    if FILES.iter().any(|it| context.is_at(it)) {
        return files(&context.folder, context.typed(), "./");
    }

    // A mount can start with the name of a volume, so it only gets paths once `./` or `../` is typed, and only before
    // the colon that ends its source.
    let typed_text = context.typed();
    let is_path =
        ["./", "../"].iter().any(|it| typed_text.starts_with(it)) && !typed_text.contains(':');
    if is_path && MOUNTED.iter().any(|it| context.is_at(it)) {
        return files(&context.folder, typed_text, "./");
    }

    if let Some(words) = common_at(&context.place.path) {
        let unquoted =
            |it: &&str| if context.place.quoted { it.trim_matches('"') } else { it }.to_owned();
        return words.iter().map(|it| word(&unquoted(it))).collect();
    }

    let mut found = Vec::new();
    // The snippet brings its own quotes, so it doesn't fit after one that the user has typed.
    if context.is_at("services.*.ports.*") && !context.place.quoted {
        let port = CompletionCandidate::word("\"8080:80\"").snippet("\"${1:8080}:${2:80}\"");
        found.push(port.detail("published port, target port"));
    }

    for shape in context.shapes() {
        match shape {
            Shape::Enum(words) => found.extend(words.iter().map(|it| word(it))),
            Shape::Plain(types) if types.contains(&Type::Bool) => {
                found.extend(["true", "false"].map(word));
            }
            Shape::Duration { .. } => {
                let words = DURATIONS.iter().map(|it| word(it).of_kind(CompletionItemKind::Unit));
                found.extend(words);
            }
            _ => {}
        }
    }
    found
}

/// Returns the common values of the key at `path`, if they are listed here and not in the schema.
pub(in crate::lsp) fn common_at(path: &[String]) -> Option<&'static [&'static str]> {
    WORDS.iter().find(|(pattern, _)| matches(path, pattern)).map(|(_, words)| *words)
}

fn word(text: &str) -> CompletionCandidate {
    CompletionCandidate::word(text).of_kind(CompletionItemKind::EnumMember)
}

/// Completes a path: offers the entries of the directory that is `typed` so far, relative to `folder`, with directories
/// first. Each candidate is the whole path. `start`, such as `./`, is prepended if `typed` has no directory.
pub(super) fn files(folder: &Path, typed: &str, start: &str) -> Vec<CompletionCandidate> {
    let (directory, start) = match typed.rfind('/') {
        Some(0) => ("/", "/"),
        Some(slash) => (&typed[..slash], &typed[..=slash]),
        None => ("", start),
    };
    let Ok(entries) = std::fs::read_dir(folder.join(directory)) else { return Vec::new() };

    let mut found = Vec::new();
    for entry in entries.flatten().take(MAX_FILES) {
        let Ok(name) = entry.file_name().into_string() else { continue };
        let is_folder = entry.file_type().is_ok_and(|it| it.is_dir());
        // A stack has no use for Git's own files, and a name with a line break could not be inserted as it is.
        if name == ".git" || name.chars().any(char::is_control) {
            continue;
        }

        let end = if is_folder { "/" } else { "" };
        let kind = if is_folder { CompletionItemKind::Folder } else { CompletionItemKind::File };
        found.push(CompletionCandidate::word(&format!("{start}{name}{end}")).of_kind(kind));
    }

    let is_file = |item: &CompletionCandidate| item.kind == CompletionItemKind::File;
    found.sort_by(|a, b| (is_file(a), &a.label).cmp(&(is_file(b), &b.label)));
    found
}
