//! Detects a variable, command or mounted config that refers to a secret file which won't exist in the container.
//!
//! ## Why
//!
//! Docker mounts each secret at `/run/secrets/NAME`, where `NAME` is the secret's name or its
//! `target`. If you point a program to a different file, it can't read the secret, and usually
//! exits.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   db:
//!     image: postgres:17
//!     environment: {POSTGRES_PASSWORD_FILE: /run/secrets/db_pass}
//!     secrets: [db_password]
//! secrets:
//!   db_password: {external: true}
//! ```
//!
//! ## Fix
//!
//! Use the path of a secret that the service mounts. In this example, the secret is named
//! `db_password`, not `db_pass`:
//!
//! ```yaml good
//! services:
//!   db:
//!     image: postgres:17
//!     environment: {POSTGRES_PASSWORD_FILE: /run/secrets/db_password}
//!     secrets: [db_password]
//! secrets:
//!   db_password: {external: true}
//! ```
//!
//! ## Details
//!
//! The rule also checks paths outside `/run/secrets` where nothing is mounted. It warns about a
//! mistyped directory, such as `/run/secret/db_password`, and about a variable that the image is
//! known to read.
//!
//! In a config or a bind-mounted file of the repository, the rule warns about literal paths under
//! `/run/secrets`. It skips scripts, comments, and files that several services share. It also
//! skips a path that the Dockerfile copies into the image, or that its start script names.
//!
//! Some programs start without their secret. If a variable such as `API_KEY_FILE` names a missing
//! file, `diff` and `plan` therefore predict failing tasks only for an image that is known to read it.
//!
//! ## Source
//!
//! Docker manual, "Manage sensitive data with Docker secrets". Reported in docker/docs#18651.

mod affix;
mod configs;

use std::collections::BTreeSet;

use swarm_plan_core::image::recognize_image;
use swarm_plan_core::limit::Limit;
use swarm_plan_core::shell::program_name as file_name;
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::field::{FieldValue, has_unknown, known_items};
use swarm_plan_core::stack::file_support::file_reader;
use swarm_plan_core::stack::model::{Text, Variable, text};
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::files::{is_same_secret, may_exist, secret_path};
use crate::behavior::message_format::backticked;
use crate::behavior::mounts::path_contains;
use crate::behavior::services::{backticked_name, command_line, is_official, resolved_image_text};
use crate::rules::framework::assumption::Assumption;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::edit::Patch;
use crate::rules::framework::rule::{
    Absence, ChangeRole, Check, FailureScope, Group, Rule, RuleContext, RuleImpact, RuleTag,
};
use crate::rules::references::secret_file_path_mismatch::affix::Affix;
use crate::rules::shared::named_files::SECRETS;

pub(crate) const RULE: Rule = Rule {
    id: "secret-file-path-mismatch",
    summary: "secret file does not exist in the container",
    group: Group::References,
    severity: Severity::Error,
    impact: RuleImpact::StopsTasks,
    check: Check::Several(&[
        Check::Service(check),
        Check::Service(check_commands),
        Check::Service(configs::check),
    ]),
    covered_by: &[crate::rules::secrets::secret_path_as_value::RULE.id],
    absence: Absence::Specific,
    in_change: ChangeRole::EachRestart,
    tags: &[RuleTag::CutsServiceOff],
    ..Rule::DEFAULT
};

/// Reports a variable that names a secret file which the container won't have, such as
/// `POSTGRES_PASSWORD_FILE: /run/secrets/db_pass` with the secret `db_password`.
fn check(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    // With `environment: [NAME]`, the value comes from the shell, and no file has a path to correct.
    for variable in service.environment.iter().filter(|it| !it.from_shell) {
        let FieldValue::Known(value) = FieldValue::of(&variable.value) else {
            continue;
        };
        if !is_missing_file(&variable.name, value, service, stack) {
            continue;
        }

        // The value may be the password itself instead of a path, and the message must not show that.
        let is_plain_secret =
            stack.exposures.iter().any(|it| variable.place.span.contains(it.span));
        if is_plain_secret {
            report_without_value(service, variable, value, context);
        } else {
            report(service, variable, value, stack, context);
        }
    }
}

/// Whether a variable names a file that the program reads, but that the container lacks.
fn is_missing_file(variable: &str, path: &str, service: &Service, stack: &Stack) -> bool {
    if may_exist(service, path) {
        return false;
    }
    // Assume that the container lacks a path of the machine that deploys, such as `/Users/me/db_password.txt`.
    if variable.ends_with("_FILE") && is_of_client(path, service, stack) {
        return true;
    }

    // These characters suggest a list, a command, a template or a pattern.
    let is_one_path = !path.contains([' ', ':', ',', ';', '{', '*']);
    if !is_one_path {
        return false;
    }

    is_secret_path(path)
        || has_wrong_directory(path, service)
        || is_unmounted(variable, path, service, stack)
}

/// Whether a path has the name of one of the service's secrets in a similar directory, as `/run/secret/site.crt` does.
fn has_wrong_directory(path: &str, service: &Service) -> bool {
    let Some((directory, name)) = path.rsplit_once('/') else { return false };
    let mut mounted = service.secrets.iter().map(secret_path);
    let Some(real_path) = mounted.find(|it| file_name(it) == name) else { return false };

    // `/var/run` is a link to `/run`.
    let is_linked = path.starts_with("/var/run/") && may_exist(service, &path["/var".len()..]);
    let is_similar = directory == "/run" || is_same_secret(file_name(directory), "secrets");
    // A relative path, or one with `//`, may be another way to write the right one.
    let is_plain = path.starts_with('/') && !path.contains("//");
    if is_linked || !is_similar || !is_plain {
        return false;
    }

    // A start script might copy the secret to that path.
    let real_directory = real_path.trim_end_matches(name).trim_end_matches('/');
    let mut values = service.environment.iter().flat_map(|it| &it.value);
    let may_be_copied = service.entrypoint.is_some()
        || values.any(|it| it.contains(&real_path))
        || command_line(service)
            .any(|it| it.contains(real_directory) || FieldValue::of(it).is_unknown());
    !may_be_copied
}

fn is_secret_path(path: &str) -> bool {
    path.starts_with(SECRETS) && !path.ends_with('/')
}

/// Reports a variable whose value is the password itself, which the message must not repeat.
fn report_without_value(
    service: &Named<Service>,
    variable: &Variable,
    value: &Text,
    context: &mut RuleContext,
) {
    let message = format!(
        "{} finds no file under the name in {}",
        backticked_name(service),
        backticked(&variable.name)
    );
    context
        .draft()
        .assuming(Assumption::Likely)
        .report(value, message)
        .help("use the path of a Docker secret");
}

/// Reports that the file which `variable` names is missing, and suggests the service's secret if one is probably meant.
fn report(
    service: &Named<Service>,
    variable: &Variable,
    value: &Text,
    stack: &Stack,
    context: &mut RuleContext,
) {
    let path = value.value.as_str();
    let is_declared = stack.secrets.iter().any(|it| it.name.value == file_name(path));
    let meant = meant_path(path, &variable.name, is_declared, service, stack);
    let renamed =
        meant.as_ref().and_then(|meant| Patch::part(value.place, &(0..path.len()), meant));

    // Outside `/run/secrets`, the image may have the file. And a variable whose name doesn't end in `FILE` may not name
    // a file that the program reads.
    let is_doubtful =
        !is_secret_path(path) || !variable.name.value.to_lowercase().ends_with("file");
    let is_known_to_be_read = file_reader(service, &variable.name).is_some();
    let draft = match (is_doubtful, is_known_to_be_read) {
        (true, _) => context.draft().assuming(Assumption::Likely),
        (false, true) => context.draft(),
        // The file is certainly missing, but the program might start without it, as it can for an optional API key.
        (false, false) => context.draft().with_failure_scope(FailureScope::Nothing),
    };
    let finding = draft.report(
        value,
        format!("{} does not have the secret file {}", backticked_name(service), backticked(path)),
    );
    finding
        .help(help(meant.as_deref(), is_declared))
        .fix(Patch::risky(renamed, "use the path of the secret that the service has"));
}

/// Returns the path of the service's secret that the missing `path` in a `variable` most likely means.
///
/// `is_declared` says that the stack declares a secret with the file name of `path`. The name is then no typo, so
/// secrets with merely similar names don't count.
fn meant_path(
    path: &str,
    variable: &str,
    is_declared: bool,
    service: &Named<Service>,
    stack: &Stack,
) -> Option<String> {
    // The service may have the named secret under another `target`. A path can also name a secret by its `file` on the
    // machine that deploys, as `./secrets/db.txt` does (`made_from`).
    let meant = made_from(path, stack).unwrap_or(file_name(path));
    if let Some(secret) = service.secrets.iter().find(|it| text(it.source.as_ref()) == meant) {
        return Some(secret_path(secret));
    }

    // If a service with a well-known image has one `_FILE` variable and one secret, they probably belong together. The
    // two file names then only have to end in the same word, as `db_password` and `postgres_password` do.
    let files = service.environment.iter().filter(|it| it.name.ends_with("_FILE"));
    let is_only_pair = service.secrets.len() == 1
        && files.count() == 1
        && resolved_image_text(service).is_some_and(|it| recognize_image(it).is_some());
    let has_same_last_word =
        |it: &str| it.rsplit(['_', '-']).next() == path.rsplit(['_', '-']).next();

    let similar = service.secrets.iter().map(secret_path).find(|own| {
        file_name(own) == file_name(path)
            || (!is_declared && is_only_pair && has_same_last_word(own))
            || (!is_declared && is_same_secret(file_name(own), file_name(path)))
    });
    similar.or_else(|| {
        unread_with_affix(path, Some(variable), service, stack).filter(|_| !is_declared)
    })
}

/// Returns the path of the service's only secret that nothing reads, and whose name differs from that in `path` by a
/// prefix or a suffix, as `shop_mail_user` does from `mail_user`. `variable` is the one that has the path, if any.
fn unread_with_affix(
    path: &str,
    variable: Option<&str>,
    service: &Named<Service>,
    stack: &Stack,
) -> Option<String> {
    let values = service.environment.iter().flat_map(|it| &it.value);
    let test = service.healthcheck.iter().flat_map(|it| &it.test);
    let settings = values.chain(command_line(service)).chain(test).map(|it| it.as_str());
    let texts = settings.chain(stack.context.config_texts.contents.values().map(String::as_str));
    let texts: Vec<_> = texts.collect();
    // Some images take the name of a secret instead of its path.
    let is_read = |own: &str| {
        texts.iter().any(|text| *text == file_name(own) || absolute_paths(text).any(|it| it == own))
    };

    // Two missing files cannot both mean one secret.
    let named = texts.iter().flat_map(|it| absolute_paths(it)).filter(|it| is_secret_path(it));
    let other_missing: Vec<_> = named.filter(|it| *it != path && !may_exist(service, it)).collect();
    let owners = [stack.context.stack_name.as_str(), service.name.as_str()];
    let find_affix =
        |own: &str, wanted: &str| Affix::between(file_name(own), file_name(wanted), owners);
    let is_contested =
        |own: &str| other_missing.iter().any(|other| find_affix(own, other).is_some());
    let is_meant = |own: &str| match find_affix(own, path) {
        // The extra words only name the stack, the service, an environment or a version.
        Some(Affix::Neutral) => true,
        // Another prefix may change the meaning: `mailgun_api_key` isn't meant by `STRIPE_API_KEY_FILE`.
        Some(Affix::OtherPrefix) => {
            variable.is_some_and(|it| affix::has_words_of(file_name(own), it))
        }
        None => false,
    };

    let own_paths = service.secrets.iter().map(secret_path);
    let mut candidates =
        own_paths.filter(|own| is_meant(own) && !is_read(own) && !is_contested(own));
    candidates.next().filter(|_| candidates.next().is_none())
}

/// Reports a path such as `/run/secrets/db_password` in the entrypoint, the command or the health check, if the
/// service has no such file.
///
/// The finding is never certain, because we don't see the files of the image.
fn check_commands(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    let test = service.healthcheck.iter().flat_map(|it| &it.test);
    let words = || command_line(service).chain(test.clone());
    if service.secrets.is_empty() && !words().any(|it| it.contains(SECRETS)) {
        return;
    }

    let script = words().map(|it| it.as_str()).collect::<Vec<_>>().join(" ");
    let mounted: Vec<_> = service.secrets.iter().map(secret_path).collect();
    let mut reported = BTreeSet::new();
    let paths =
        known_items(words()).flat_map(|word| absolute_paths(word).map(move |it| (word, it)));
    let paths =
        paths.filter(|(_, path)| is_secret_path(path) || has_wrong_directory(path, service));
    for (word, path) in stack.context.exceeded_limits.take(Limit::ServicePaths, paths) {
        // The path may exist through a mount, or be a directory that holds one of the secrets.
        let may_be_there =
            may_exist(service, path) || mounted.iter().any(|it| path_contains(path, it));
        // `is_optional` skips a file that the script tests for, creates, or can do without.
        if may_be_there || !reported.insert(path) || is_optional(path, &script) {
            continue;
        }

        // The secret that was meant has this name but another target, or a similar name. If the stack declares the
        // name, it is no typo.
        let name = file_name(path);
        let is_declared = stack.secrets.iter().any(|it| it.name.value == name);
        let meant_secret = service.secrets.iter().zip(&mounted).find(|(secret, target)| {
            let is_misspelled = !is_declared && is_same_secret(file_name(target), name);
            text(secret.source.as_ref()) == name || is_misspelled
        });
        let meant = meant_secret.map(|(_, target)| target.clone());
        let meant = meant
            .or_else(|| unread_with_affix(path, None, service, stack).filter(|_| !is_declared));

        let message = format!(
            "{} does not have the secret file {}",
            backticked_name(service),
            backticked(path)
        );
        context
            .draft()
            .assuming(Assumption::Likely)
            .report(word, message)
            .help(help(meant.as_deref(), is_declared));
    }
}

/// Returns the absolute paths that a word or a script has in full.
fn absolute_paths(text: &str) -> impl Iterator<Item = &str> {
    let words = text.split(|it: char| it.is_whitespace() || "\"'`=<>()|&;,:@".contains(it));
    words.filter(|word| {
        word.starts_with('/')
            && !word.ends_with(['/', '.'])
            && word.chars().all(|it| it.is_alphanumeric() || "/._-".contains(it))
    })
}

/// Whether a script may work without a file at `path`, for example because it tests for the file or creates it.
fn is_optional(path: &str, script: &str) -> bool {
    script.match_indices(path).take(Limit::ServicePaths.most()).any(|(at, _)| {
        // `before` is the start of the command with the path. `after` is its rest, and goes on past `|` and `||`.
        let before = script[..at].rsplit([';', '&', '|', '(', '\n']).next().unwrap_or_default();
        let after = script[at + path.len()..]
            .split([';', '&', '\n'])
            .next()
            .unwrap_or_default()
            .trim_matches(['"', '\'', ' ']);

        let has = |commands: &[&str]| before.split_whitespace().any(|it| commands.contains(&it));
        let is_tested = || has(&["[", "[[", "test"]);
        let is_written = || {
            before.trim_end_matches(['"', '\'', ' ']).ends_with('>')
                || has(&["mkdir", "tee", "touch", "-out", "-keyout", "-o"])
                // These commands write to their last argument.
                || (has(&["cp", "install", "ln", "mv"]) && after.is_empty())
        };
        let is_removed_or_printed = || has(&["rm", "echo"]);
        let ignores_failure =
            after.starts_with("2>") || (after.starts_with("||") && !after.contains("exit"));
        // In `/run/secrets/db_$NAME`, the path is only the start of the real one.
        let continues_with_variable = after.starts_with('$');
        let is_not_read = is_written() || is_tested() || is_removed_or_printed();
        is_not_read || ignores_failure || continues_with_variable
    })
}

fn help(meant: Option<&str>, is_declared: bool) -> String {
    match meant {
        Some(path) => format!("use {}", backticked(path)),
        None if is_declared => "add the secret to `secrets` of the service".to_owned(),
        None => {
            "add the secret to `secrets` of the service, and declare it at the top level".to_owned()
        }
    }
}

/// Returns the secret whose `file` is this relative path.
fn made_from<'a>(path: &str, stack: &'a Stack) -> Option<&'a str> {
    let end = format!("/{}", path.trim_start_matches("./"));
    let secret = stack.secrets.iter().find(|it| text(it.file.as_ref()).ends_with(&end))?;
    Some(secret.name.as_str())
}

/// Whether a path belongs to the machine that deploys.
fn is_of_client(path: &str, service: &Service, stack: &Stack) -> bool {
    let is_drive =
        path.get(1..).is_some_and(|it| it.starts_with(":\\Users\\") || it.starts_with(":/Users/"));
    let is_source =
        path.contains('/') && service.volumes.is_empty() && made_from(path, stack).is_some();
    is_drive || path.starts_with("/Users/") || (is_source && !is_mounted_somewhere(path, service))
}

/// Whether a relative path leads to a mounted file from some working directory.
fn is_mounted_somewhere(path: &str, service: &Service) -> bool {
    let end = format!("/{}", path.trim_start_matches("./").trim_start_matches("../"));
    may_exist(service, &end)
        || (path.contains('/') && service.secrets.iter().any(|it| secret_path(it).ends_with(&end)))
}

/// The directories in which a container has files that nobody mounts.
const BUILT_IN: &[&str] = &["/dev/", "/etc/hostname", "/etc/ssl/", "/proc/"];

/// Whether a well-known image reads the file that a variable such as `POSTGRES_PASSWORD_FILE` names, and nothing
/// supplies it. The caller has checked that nothing is mounted at `path`.
fn is_unmounted(variable: &str, path: &str, service: &Service, stack: &Stack) -> bool {
    let Some(image) =
        resolved_image_text(service).filter(|_| file_reader(service, variable).is_some())
    else {
        return false;
    };
    let name = path.rsplit('/').next().unwrap_or(path);
    // The file may be in an image that the user builds or copies to a private registry, and a custom entrypoint or
    // command may create it.
    let may_be_added = stack.images.is_built(service)
        || recognize_image(image).is_some_and(|it| it.is_copy())
        || service.entrypoint.is_some()
        || command_line(service).any(|it| it.contains(name) || FieldValue::of(it).is_unknown());
    // `is_plain_path` is false if it is unclear where the image looks, as it can be for a relative path.
    if may_be_added || name.is_empty() || !is_plain_path(path, image, service) {
        return false;
    }

    // If `POSTGRES_PASSWORD` is set too, the program may ignore the file, or stop for that reason. A variable with an
    // unknown name might be that one.
    let plain_variable = variable.strip_suffix("_FILE").map(|it| it.trim_end_matches('_'));
    let has_both = service.environment.iter().any(|it| Some(it.name.as_str()) == plain_variable);
    if has_both || has_unknown(service.environment.iter().map(|it| &it.name)) {
        return false;
    }

    // `/var/run` is a link to `/run`.
    let linked = path.strip_prefix("/var").filter(|it| it.starts_with("/run/"));
    let comes_with_container = BUILT_IN.iter().any(|it| path.starts_with(it));
    !comes_with_container && !linked.is_some_and(|it| may_exist(service, it))
}

/// Whether it is clear where the image looks for `path`.
fn is_plain_path(path: &str, image: &Text, service: &Service) -> bool {
    // Programs differ in where they look for a relative path. The official images look in the working directory.
    let is_name_of_secret = service.secrets.iter().any(|it| text(it.source.as_ref()) == path);
    if is_name_of_secret && is_official(image) && service.working_dir.is_none() {
        return true;
    }
    if path.starts_with('/') {
        return !path.contains("..") && !path.contains("//");
    }
    if service.working_dir.is_some() || is_mounted_somewhere(path, service) {
        return false;
    }

    // A database has no files of the user in its working directory.
    path.starts_with("~/") || recognize_image(image).is_some_and(|it| it.is_stateful())
}
