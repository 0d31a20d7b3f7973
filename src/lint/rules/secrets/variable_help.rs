//! The helps that move the value of a variable into a Docker secret, or at least out of Git.

use swarm_plan_core::image::secret_reference;
use swarm_plan_core::source::{Named, Span};
use swarm_plan_core::stack::exposure::{Exposure, Section};
use swarm_plan_core::stack::file_support::{FileReader, FileSupport, file_reader, file_support};
use swarm_plan_core::stack::model::{Text, text};
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::message_format::{backticked, backticked_short_list, backticked_snippet};
use crate::behavior::services::{command_line, recognized_image};
use crate::rules::advice::{STILL_INSPECTABLE, untrack_env_files};
use crate::rules::framework::finding::{CostRole, Help};
use crate::rules::framework::rule::RuleContext;
use crate::rules::secrets::leak::{READ_BY_APPLICATION, is_outside_git, use_secret};
use crate::rules::secrets::names::PasswordNames;
use crate::rules::secrets::receivers::{Receiver, is_in_file_of_deploy};
use crate::rules::shared::start::{lacks_shell, start_in_script};

/// Returns the help that moves a password in a variable into a Docker secret, with the image's `_FILE` variable if it
/// has one. Most helps also offer just to keep the value out of Git.
///
/// The *holder* is the setting in which the password is written. A *receiver* is a variable of a service that gets it.
/// They differ for `DB_PASS=hunter2` in an env file of the deploy, and `POSTGRES_PASSWORD: ${DB_PASS}` in the stack.
pub(super) fn variable_help(exposure: &Exposure, stack: &Stack, context: &RuleContext) -> Help {
    let names = PasswordNames::of(exposure, stack, context);
    let secret = names.secret.as_str();
    let keep_out_of_git = || out_of_git(exposure, stack, context);
    let Some(holder) = &names.holder else {
        let removal = "remove the password from this line".to_owned();
        return read_by_application(secret, &[], removal).or_maybe(keep_out_of_git());
    };

    let receiver = names.only_receiver();
    let name = receiver.map_or(&holder.name, |it| &it.variable).as_str();
    let service = names.service.as_ref().and_then(|it| stack.service(it));
    // A secret can replace the whole variable for a plain password or a login such as `NEO4J_AUTH`, but not for a URL.
    let is_replaceable =
        names.replaceable(exposure).is_some() && receiver.is_none_or(|it| !it.has_more);
    // The variable takes a path, but was given the password itself.
    if is_replaceable && name.ends_with("_FILE") {
        return name_the_file(service, name, secret);
    }

    // These steps change whatever else reads the password, such as a health check.
    let further = further_steps(exposure, &names, stack);
    let further: Vec<_> = further.iter().map(String::as_str).collect();
    let removal = removal_step(&holder.name, holder.is_only_password);
    // If the service gets the password from another line, editing the service leaves it there. A last step removes it.
    let is_passed_on = is_in_file_of_deploy(exposure, stack) || name != holder.name;
    let place = if holder.is_only_password { "from" } else { "in" };
    let leftover = is_passed_on.then(|| format!("{removal} {place} this file"));
    let with_steps = |help: Help| {
        let help = further.iter().fold(help, |help, step| help.and_maybe(Some(*step)));
        help.and_maybe(leftover.clone())
    };
    // If the image can read the secret by itself, the other option is offered only for an env file.
    let untrack_env_file = || keep_out_of_git().filter(|_| exposure.section == Section::EnvFile);

    // Some programs read the value from a fixed path, and need no variable for it.
    if let Some(help) = service.and_then(|it| mount_in_place(it, name, secret)) {
        return with_steps(help).or_maybe(untrack_env_file());
    }

    match service.map(|it| (it, file_support(it, name))) {
        Some((_, FileSupport::Reads(mut reader))) => {
            // The password in `DATABASE_URL` cannot move alone.
            if !is_replaceable {
                reader
                    .format
                    .get_or_insert("the variable's whole value, and not only its password");
            }
            // Suggest `NAME=value` or `NAME: value`, to match the line that has to be edited.
            let place = receiver.filter(|_| is_passed_on).map_or(exposure.span, |it| it.span);
            let separator = separator(place, name, context);
            with_steps(use_file_variable(&reader, name, secret, separator))
                .or_maybe(untrack_env_file())
        }
        // The image has a `_FILE` variable, but the service may skip the start script that reads it.
        Some((_, FileSupport::Bypassed(file))) if is_replaceable => {
            let step = format!(
                "make its command set {} from {}; with a command or an entrypoint of its own, the \
                 service might not read {}",
                backticked(name),
                secret_path(secret),
                backticked(&file),
            );
            let is_in_env_file = exposure.section == Section::EnvFile && !is_passed_on;
            let removal = if is_in_env_file {
                removal
            } else {
                format!("remove {} from `environment`", backticked(name))
            };
            read_then_remove(secret, "read by the command", step, &further, vec![removal])
                .and_maybe(leftover)
                .or_maybe(keep_out_of_git())
        }
        Some((service, FileSupport::Lacks { since, .. })) if is_replaceable => {
            let upgrade = since.map(|it| {
                Help::from(format!("upgrade to version {it}"))
                    .with_cost(CostRole::Consequence, "it can read this value from a file")
            });
            let help = with_steps(without_file_variable(service, name, secret));
            help.or_maybe(upgrade).or_maybe(keep_out_of_git())
        }
        // Several services can use a variable of the deploy, and each needs its own edit.
        _ if is_in_file_of_deploy(exposure, stack) && holder.is_only_password => {
            edit_receivers(&names, &further, leftover, stack, context).or_maybe(keep_out_of_git())
        }
        // The service is unknown, or no way to make its image read the file is known. Leave that to the application.
        _ => read_by_application(secret, &further, removal).or_maybe(keep_out_of_git()),
    }
}

/// The number of variables that get a step of their own in one help.
const MOST_EDITS: usize = 5;

/// Returns the help for a password in an env file of the deploy, with steps for up to [`MOST_EDITS`] *receivers*: the
/// variables of services that use it, such as `POSTGRES_PASSWORD: ${DB_PASS}`.
///
/// Those steps come before the `last` one, which removes the password. After that, Docker rejects `${DB_PASS:?}`, and
/// passes an empty value for `${DB_PASS}`. `further` has the [`further_steps`].
fn edit_receivers(
    names: &PasswordNames,
    further: &[&str],
    last: Option<String>,
    stack: &Stack,
    context: &RuleContext,
) -> Help {
    let secret = names.secret.as_str();
    let mut steps = Vec::new();
    // Unless each receiver is known to have a `_FILE` variable, the help has to ask for a change of the application.
    let mut all_read_files = !names.receivers.is_empty();
    for receiver in names.receivers.iter().take(MOST_EDITS) {
        if let Some(edit) = exact_edit(receiver, secret, stack, context) {
            steps.extend(edit);
        } else {
            all_read_files = false;
            let removal = removal_step(&receiver.variable, !receiver.has_more);
            let place = if receiver.has_more { "in" } else { "from" };
            steps.push(format!(
                "{removal} {place} the `environment` of {}",
                backticked(&receiver.service)
            ));
        }
    }
    steps.dedup();
    if names.receivers.len() > MOST_EDITS {
        all_read_files = false;
        steps.push("do the same wherever else the stack uses this variable".to_owned());
    }
    steps.extend(last);

    if all_read_files {
        let further = further.iter().map(|it| (*it).to_owned());
        return use_secret(secret, further.chain(steps)).of_kind("read by each image");
    }
    read_then_remove(secret, READ_BY_APPLICATION, application_step(secret), further, steps)
}

/// Returns the steps that replace a `receiver`, a service's variable that gets a password, with the `_FILE` variable of
/// its image. Returns `None` unless the service reads such a variable, and the `secret` can hold just the password.
fn exact_edit(
    receiver: &Receiver,
    secret: &str,
    stack: &Stack,
    context: &RuleContext,
) -> Option<Vec<String>> {
    let name = receiver.variable.as_str();
    let reader = file_support(stack.service(&receiver.service)?, name).reader()?;
    // The file would need more than the password: the URL around it, or a format that the image demands.
    if receiver.has_more || reader.format.is_some() {
        return None;
    }

    let replace = replacement_step(&reader, name, secret, separator(receiver.span, name, context));
    let mut steps = vec![format!("in {}, {replace}", backticked(&receiver.service))];
    steps.extend(secret_steps(&reader));
    Some(steps)
}

/// Returns the steps for the other known readers of a password that moves into a secret: health checks, commands, the
/// other services that get it, and the scripts of the deploy.
fn further_steps(exposure: &Exposure, names: &PasswordNames, stack: &Stack) -> Vec<String> {
    let mut steps = Vec::new();
    // A health check or a command can read the container's variable, as in `$$DB_PASSWORD`.
    for receiver in names.receivers.iter().take(MOST_READERS) {
        let Some(service) = stack.service(&receiver.service) else { continue };
        // The step names the service only if it isn't that of the finding.
        let is_own = exposure.service.as_ref() == Some(&receiver.service);
        steps.extend(
            reading_parts(service, &receiver.variable)
                .into_iter()
                .map(|part| reading_step(part, (!is_own).then_some(&receiver.service))),
        );
    }

    let is_deploy_variable = is_in_file_of_deploy(exposure, stack);
    // With a single `$`, Docker writes a variable of the deploy into the health check or the command itself.
    let variable = names.holder.as_ref().filter(|_| is_deploy_variable).map(|it| &it.name);
    for used in stack.variables.iter().filter(|it| Some(&it.name) == variable) {
        let [section, service, key, ..] = &used.path[..] else { continue };
        let part = match (section.as_str(), key.as_str()) {
            ("services", "healthcheck") => "health check",
            ("services", "command" | "entrypoint") => "command",
            _ => continue,
        };
        steps.push(reading_step(part, Some(service)));
    }
    steps.sort();
    steps.dedup();

    if names.receivers.iter().any(|it| it.service != names.receivers[0].service) {
        let sharing = if is_deploy_variable { "uses this variable" } else { "shares this line" };
        steps.push(format!("give the secret to each service that {sharing}"));
    }
    steps.extend(script_step(exposure, stack));
    steps
}

/// Returns the step for the scripts that read a password from its env file, and would fail without it.
pub(super) fn script_step(exposure: &Exposure, stack: &Stack) -> Option<String> {
    let readers = stack.context.secret_search.as_ref()?.script_readers.get(&exposure.span)?;
    let variable = backticked(&readers.first()?.variable);
    let places: Vec<_> = readers.iter().map(|it| format!("{}:{}", it.path, it.line)).collect();
    let verb = if places.len() == 1 { "reads" } else { "read" };
    let places = backticked_short_list(places.iter().map(String::as_str));
    Some(format!("change {places}, which still {verb} {variable}"))
}

/// The number of services that are searched for readers of a password. An anchor can give it to thousands.
const MOST_READERS: usize = 100;

/// Returns the step for a `part` of a `service` that reads a password. `None` stands for the service of the finding.
fn reading_step(part: &str, service: Option<&String>) -> String {
    match service {
        Some(service) => {
            format!("the {part} of {} then has to read the file too", backticked(service))
        }
        None => format!("its {part} then has to read the file too"),
    }
}

/// Returns the help for a variable whose value the program also reads from a fixed path.
fn mount_in_place(service: &Service, name: &str, secret: &str) -> Option<Help> {
    let keys = recognized_image(service)?.program().secret_mounts.get(name)?;
    let steps = [format!("give it {keys} there"), removal_step(name, true)];
    Some(use_secret(secret, steps).of_kind(keys))
}

/// Returns the step that takes a password out of the variable `name`, and so ends its finding.
pub(super) fn removal_step(name: &str, is_only_password: bool) -> String {
    let part = if is_only_password { "" } else { "the password from " };
    // A top-level key such as `x-password` is there for its anchor, and YAML rejects an alias without one.
    let aliases = if is_only_password && name.starts_with("x-") { " and its aliases" } else { "" };
    format!("remove {part}{}{aliases}", backticked(name))
}

/// Returns the help for an image whose support for secrets is unknown. The `further` steps precede the `removal`.
pub(super) fn read_by_application(secret: &str, further: &[&str], removal: String) -> Help {
    read_then_remove(secret, READ_BY_APPLICATION, application_step(secret), further, vec![removal])
}

fn application_step(secret: &str) -> String {
    format!(
        "make the application read {} (see `swarm-plan rules secret-in-environment`)",
        secret_path(secret)
    )
}

/// Returns a help of this `kind`. The old value goes last, because the service needs it until it reads the secret.
fn read_then_remove(
    secret: &str,
    kind: &str,
    reading: String,
    further: &[&str],
    removals: Vec<String>,
) -> Help {
    let further: Vec<_> = further.iter().map(|it| (*it).to_owned()).collect();
    use_secret(secret, [reading].into_iter().chain(further.clone()).chain(removals))
        .of_kind_with_steps(kind, further)
}

fn secret_path(secret: &str) -> String {
    backticked_snippet(&format!("/run/secrets/{secret}"))
}

/// Returns the help for a variable that takes a path, but was given the secret itself.
fn name_the_file(service: Option<&Named<Service>>, name: &str, secret: &str) -> Help {
    let image = service.map_or("", |it| text(it.image.as_ref()));
    let value = backticked_snippet(&secret_reference(image, name, secret));
    let reader = service.and_then(|it| file_reader(it, name));
    let steps = reader.as_ref().map_or_default(secret_steps);
    let set = format!("set {} to {value}; it takes a file", backticked(name));
    let kind = secret_reference(image, name, "");
    use_secret(secret, steps.iter().cloned().chain([set])).of_kind_with_steps(kind, steps)
}

/// Returns what stands between the name and the value: `=` in lists and env files, and `: ` in mappings.
fn separator(value: Span, name: &str, context: &RuleContext) -> &'static str {
    let source = context.whole_text(value);
    let before =
        source.get(..value.start()).and_then(|it| it.lines().next_back()).unwrap_or_default();
    // The place of an item of a list includes the name, which can also stand alone.
    let item = context.text(value).trim_matches(['"', '\'']);
    let assignment = format!("{name}=");
    let is_item = item.starts_with(&assignment)
        || (item == name && before.trim_end().ends_with(['-', '[', ',']));
    if is_item || before.contains(&assignment) { "=" } else { ": " }
}

fn use_file_variable(reader: &FileReader, name: &str, secret: &str, separator: &str) -> Help {
    replace_with_file_variable(
        reader,
        name,
        secret,
        replacement_step(reader, name, secret, separator),
    )
}

/// Returns the step that puts the variable of a `reader` in the place of the variable `name`.
fn replacement_step(reader: &FileReader, name: &str, secret: &str, separator: &str) -> String {
    let value = reader.reference(secret);
    let setting = backticked_snippet(&format!("{}{separator}{value}", reader.variable));
    format!("replace {} with {setting}", backticked(name))
}

/// Returns the help that creates a `secret` for the variable `name`, and ends with the step that `replaces` it.
pub(super) fn replace_with_file_variable(
    reader: &FileReader,
    name: &str,
    secret: &str,
    replaces: String,
) -> Help {
    let steps = secret_steps(reader);
    // Such as `_FILE`, or a whole name that cannot be derived from the other.
    let addition = reader.variable.replacen(name, "", 1);
    let kind = format!("{addition} {}", reader.reference(""));
    use_secret(secret, steps.iter().cloned().chain([replaces])).of_kind_with_steps(kind, steps)
}

/// Says how to give a secret to an image that has no `_FILE` variable for `name`.
fn without_file_variable(service: &Service, name: &str, secret: &str) -> Help {
    let image = backticked(text(service.image.as_ref()));
    let variable = backticked(name);
    if lacks_shell(service) {
        let action = format!(
            "move the value to the application's config file, and store that as a Docker secret; \
             {image} has no shell, and no `_FILE` variable for {variable}"
        );
        return Help::from(action).of_kind("move to a config file");
    }

    let export = format!("export {name}=\"$$(cat /run/secrets/{secret})\"");
    // A new entrypoint would drop whatever the service's own does, such as reading another secret.
    if service.entrypoint.is_some() {
        let step = format!(
            "remove {variable}, and make the service's `entrypoint` run `{export}` in a shell before \
             it starts the program; {image} cannot read a file"
        );
        return use_secret(secret, [step]).of_kind("read by its own entrypoint");
    }

    // The new script has to end with the image's entrypoint and its arguments: the service's `command`, or else the
    // image's default. If those aren't known, the help has placeholders, and says where to look them up.
    let (start, hint) = match start_in_script(service) {
        Some(start) => (start, ""),
        None if service.command.is_some() => {
            ("ENTRYPOINT \"$$@\"".to_owned(), ", and `docker image inspect` shows its entrypoint")
        }
        None => (
            "ENTRYPOINT COMMAND".to_owned(),
            ", and `docker image inspect` shows its entrypoint and its default command",
        ),
    };
    // The final `sh` becomes the script's `$0`, so that all words of `command` are in `$@`.
    let step = format!(
        "replace {variable} with `entrypoint: [sh, -c, '{export}; exec {start}', sh]`; \
         {image} cannot read a file{hint}"
    );
    use_secret(secret, [step]).of_kind(format!("read by a new entrypoint{hint}"))
}

/// Returns further steps for a help, if a secret with the plain value and the default mode is not enough.
pub(super) fn secret_steps(reader: &FileReader) -> Vec<String> {
    let format = reader.format.map(|it| format!("write the secret as {it}"));
    let access = access_keys(reader).map(|it| {
        format!("give the secret {it} in the service's `secrets`, or the container will exit")
    });
    let newline = reader
        .keeps_newline
        .then(|| "write the secret without a final newline, as with `printf`".to_owned());
    [format, newline, access, siblings_step(reader)].into_iter().flatten().collect()
}

/// Returns the step that moves the variables which have to come from files together with that of a `reader`.
pub(super) fn siblings_step(reader: &FileReader) -> Option<String> {
    if reader.plain_siblings.is_empty() {
        return None;
    }
    let files: Vec<_> = reader.plain_siblings.iter().map(|it| format!("{it}_FILE")).collect();
    Some(format!(
        "replace {} with {}, or a new installation will ignore the database",
        backticked_short_list(reader.plain_siblings.iter().copied()),
        backticked_short_list(files.iter().map(String::as_str)),
    ))
}

/// Returns a help that renames a variable to the one that a `reader` takes.
pub(super) fn rename_to_file_variable(reader: &FileReader) -> Help {
    with_secret_steps(
        format!("rename the variable to {}", backticked(&reader.variable)),
        Some(reader),
    )
}

/// Returns a help with an `action`, and then the [`secret_steps`] of a `reader`.
pub(super) fn with_secret_steps(action: String, reader: Option<&FileReader>) -> Help {
    let steps = reader.into_iter().flat_map(secret_steps);
    steps.fold(action.into(), |help: Help, step| help.and_maybe(Some(step)))
}

/// Returns the keys that the secret of a service needs, such as `mode: 0400`, if the default ones won't do.
pub(in crate::rules) fn access_keys(reader: &FileReader) -> Option<String> {
    let mode = reader.modes.first()?;
    let owner = reader.owner.map(|it| format!(" and `uid: \"{it}\"`"));
    Some(format!("`mode: {mode}`{}", owner.unwrap_or_default()))
}

/// Returns the choice that works with every image. It protects the secret only from the readers of the repository.
fn out_of_git(exposure: &Exposure, stack: &Stack, context: &RuleContext) -> Option<Help> {
    if exposure.section != Section::EnvFile {
        return Some(move_to_deploy(exposure, stack, context));
    }
    (!is_outside_git(exposure, stack, context)).then(|| untrack_env_files("this env file", 1))
}

/// Returns the help that takes a secret in a stack file from a variable of the deploy.
pub(super) fn move_to_deploy(exposure: &Exposure, stack: &Stack, context: &RuleContext) -> Help {
    use_deploy_variable(exposure, stack, context)
        .with_cost(CostRole::Consequence, STILL_INSPECTABLE)
}

/// Returns the help that replaces a password in a stack file with a required variable, such as `${DB_PASSWORD:?}`.
fn use_deploy_variable(exposure: &Exposure, stack: &Stack, context: &RuleContext) -> Help {
    if exposure.leak.in_default {
        return "replace the default with `:?`, and set the variable for the deploy".into();
    }

    let name = PasswordNames::of(exposure, stack, context).variable;
    // Docker enforces `:?` only for the last variable of a value, so it has no effect if another one follows.
    if precedes_variable(exposure, stack) {
        return Help::naming(&name, |name| {
            format!(
                "write `${{{name}}}`, and set it for the deploy; a top-level \
                 `x-required: [\"${{{name}:?}}\"]` makes Docker check that"
            )
        });
    }
    Help::naming(&name, |name| format!("write `${{{name}:?}}`, and set it for the deploy"))
}

/// Whether a variable follows the secret in the same value of an environment.
fn precedes_variable(exposure: &Exposure, stack: &Stack) -> bool {
    let service = exposure.service.as_ref().and_then(|it| stack.service(it));
    let mut values = service.into_iter().flat_map(|it| &it.environment).map(|it| it.place.span);
    values.find(|it| it.contains(exposure.span)).is_some_and(|value| {
        stack
            .variables
            .iter()
            .any(|it| value.contains(it.span) && it.span.start() >= exposure.span.end())
    })
}

/// Returns the further steps for the health check and the command of a service, if they need a variable that is to go.
pub(super) fn other_readers(service: &Service, name: &str) -> Vec<String> {
    reading_parts(service, name).into_iter().map(|part| reading_step(part, None)).collect()
}

/// Names the parts of a service that read the variable `name` in the container.
fn reading_parts(service: &Service, name: &str) -> Vec<&'static str> {
    let reads = |word: &Text| {
        word.split('$')
            .skip(1)
            .filter_map(|it| it.trim_start_matches('{').strip_prefix(name))
            .any(|rest| !rest.starts_with(|it: char| it.is_alphanumeric() || it == '_'))
    };
    let is_in_test = service.healthcheck.iter().flat_map(|it| &it.test).any(reads);
    let parts = [
        is_in_test.then_some("health check"),
        command_line(service).any(reads).then_some("command"),
    ];
    parts.into_iter().flatten().collect()
}
