//! Messages for unreadable files, and for objects that are missing from the stack or the swarm.

use swarm_plan_core::sentence::Sentence;
use swarm_plan_core::source::{Span, Unreadable};
use swarm_plan_core::stack::problem::Object;
use swarm_plan_core::yaml::{Node, Value};

use crate::behavior::files::is_same_secret;
use crate::behavior::message_format::{
    self as word, backticked, backticked_short_list, did_you_mean_help, did_you_mean_of_swarm,
    nearest_object, spelling_fix_title, unreadable,
};
use crate::behavior::misspelled_file::meant_name;
use crate::deploy_tools::command::SuggestedCommand;
use crate::rules::advice::SuggestedAction;
use crate::rules::framework::diagnostic::Fix;
use crate::rules::framework::edit::Patch;
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::RuleContext;
use crate::rules::refusals::intended_network::IntendedNetwork;
use crate::rules::refusals::missing_file::{path_in_parent, similar_names};
use crate::rules::refusals::{FindingWording, words};
use crate::rules::shared::fixes::{declare, is_shared_network};
use crate::rules::swarm::network_of_another_stack;

/// Describes an unreadable env file. If Git ignores it, the finding is milder, because the
/// deploying machine can have it.
pub(super) fn env_file(
    span: Span,
    path: &str,
    reason: &Unreadable,
    is_ignored: bool,
    context: &RuleContext,
) -> FindingWording {
    if path.is_empty() {
        return words("the path of the env file is empty", "write a path, or remove the entry");
    }

    // The limit is ours, and Docker might accept the file.
    if matches!(reason, Unreadable::TooLarge) {
        let name = word::backticked_path(path);
        let message = format!(
            "env file {name} is too large for swarm-plan, so its variables were not checked"
        );
        let help = "check the path, or remove the lines that the service does not need";
        return FindingWording { is_own_limit: true, ..words(message, help) };
    }

    let message = format!("env file {} {}", word::backticked_path(path), unreadable(reason));
    if let Some((help, fix)) = spelling_correction(span, path, context) {
        return words(message, help).spelling_fix(fix);
    }
    let words = words(message, help_for_missing_file(span, reason, is_ignored, false, context))
        .mild(is_ignored);
    if path.trim_start_matches(['.', '/']) == "stack.env" {
        return words.note(
            "Portainer writes `stack.env` only for Compose stacks. A Swarm stack needs the file in the \
             repository.",
        );
    }
    words
}

/// Returns the help and the fix for a missing file at `span`, if a tracked file beside it has nearly its name.
fn spelling_correction(
    span: Span,
    path: &str,
    context: &RuleContext,
) -> Option<(Sentence, Option<Fix>)> {
    // If the same path exists in a parent directory, assume that the mistake is the directory and not the spelling.
    let stack = context.stack().filter(|_| path_in_parent(context).is_none())?;
    let neighbors = similar_names(span, context)?;
    let meant = meant_name(path, &neighbors, stack)?;

    // A variable in the name can have another value in the next deploy, so that name gets no fix.
    let written = context.text(span).trim_matches(['"', '\'']);
    let name = path.rsplit('/').next().unwrap_or(path);
    let corrected = written.strip_suffix(name).map(|folder| format!("{folder}{meant}"));
    let correction = corrected.as_ref().and_then(|it| context.corrected(span, written, it));

    let shown = corrected.as_deref().unwrap_or(meant);
    Some((did_you_mean_help(shown), Patch::risky(correction, spelling_fix_title(Some(shown)))))
}

/// Returns the advice for the missing file whose path is at `span`. `is_ignored` is true if Git ignores the path.
fn help_for_missing_file(
    span: Span,
    reason: &Unreadable,
    is_ignored: bool,
    is_secret: bool,
    context: &RuleContext,
) -> Help {
    let create = |place: &str| {
        let caution =
            if is_secret { ", and keep it out of Git unless it is encrypted" } else { "" };
        Help::from(format!("create the file{place}{caution}"))
    };
    if reason.is_locked() {
        return "run `git-crypt unlock` before the deploy".into();
    }
    if matches!(reason, Unreadable::IsDirectory) {
        return Help::from("name a file in that directory").or("replace the directory with a file");
    }

    let written = context.text(span).trim_start_matches(['"', '\'']);
    let in_parent = path_in_parent(context);
    // The path that was found has the values of variables, which the file should keep using.
    if let Some(path) = in_parent.filter(|_| !written.starts_with('/') && !written.contains('$')) {
        return format!(
            "write {}, because the path is relative to {}",
            word::backticked_path(&path),
            path_origin(context)
        )
        .into();
    }

    if written.starts_with('~') {
        "write `${HOME}` or an absolute path, because Docker does not expand `~` here".into()
    } else if is_ignored {
        "create the file on the machine that runs the deploy; Git ignores it".into()
    } else if written.starts_with('/') {
        create(" on the machine that runs the deploy").or("correct the path")
    } else {
        create("").or(format!("correct the path, which is relative to {}", path_origin(context)))
    }
}

/// Names the directory in which relative paths start. For a stack on standard input, that is the one of the command.
fn path_origin(context: &RuleContext) -> String {
    match context.surroundings.method.working_dir.as_deref() {
        None => "the directory of the first stack file".to_owned(),
        Some("") => "the root of the repository, where the deploy runs".to_owned(),
        Some(directory) => format!("{}, where the deploy runs", word::backticked_path(directory)),
    }
}

/// The keys that a secret or config without a `file` can have.
const OTHER_KEYS: &[&str] = &["driver", "driver_opts", "labels", "name", "template_driver"];

/// Whether the definition of a secret or config lacks `file`, and has no mistake that explains this, such as
/// `content` or a value of the wrong type.
fn only_lacks_file(definition: &Node) -> bool {
    definition.as_map().is_some_and(|map| {
        map.entries.iter().all(|it| match it.key.text.as_str() {
            "external" => matches!(it.node.value, Value::Bool(_)),
            key => OTHER_KEYS.contains(&key) || key.starts_with("x-"),
        })
    })
}

/// Describes a secret or config whose file cannot be read. Returns `None` if that follows from another mistake in its
/// definition.
///
/// `span` is the value of `file`, or the object's name if it has no such key. `path` is the path that the loader has
/// tried to read, and `reason` says why that failed. `is_ignored` says that Git ignores the file. It may then exist on
/// the machine that deploys, so the finding is only a warning.
pub(super) fn content(
    span: Span,
    object: Object,
    path: &str,
    reason: &Unreadable,
    is_ignored: bool,
    context: &RuleContext,
) -> Option<FindingWording> {
    let object = object.word();

    // `definition` is `Some` if `span` is a key, that is, for an object without `file`, such as `token: {}`.
    let site = context.readonly_entry_at(span);
    let definition = site.as_ref().filter(|site| site.key().is_some_and(|key| key.span == span));
    // If the object has a mistake that explains the missing `file`, such as Compose's key `content`, that has its own
    // finding.
    if definition.is_some_and(|it| !only_lacks_file(it.node())) {
        return None;
    }

    // There is no path to report if the loader got none, if the key is missing (`definition`), or for `file: ""`
    // (`is_empty`). Testing `path` isn't enough: the loader makes even an empty path absolute, as Docker does, which
    // gives the stack's directory.
    let is_empty = site.as_ref().is_some_and(|it| it.node().as_text() == Some(""));
    let lacks_file = path.is_empty() || definition.is_some() || is_empty;
    if lacks_file {
        return Some(words(
            format!("the {object} has no `file`"),
            format!("add `file` with a path, or `external: true` if the {object} already exists"),
        ));
    }

    // Show the path as it is written, since the absolute one is only valid on the machine that runs this check. If it
    // has a variable, the resolved path says more.
    let written = site.as_ref().and_then(|it| it.node().as_text());
    let path = written.filter(|it| !it.contains('$')).unwrap_or(path);
    let message = format!("{object} file {} {}", word::backticked_path(path), unreadable(reason));
    if let Some((help, fix)) = spelling_correction(span, path, context) {
        return Some(words(message, help).spelling_fix(fix));
    }
    let is_secret = object == Object::Secret.word();
    let help = help_for_missing_file(span, reason, is_ignored, is_secret, context);
    Some(words(message, help).mild(is_ignored))
}

/// Describes a reference to a network, volume, secret or config that the stack does not declare.
///
/// If `name` looks like a typo of one of the `declared_names`, the fix corrects it. Otherwise, it adds a declaration.
/// Some cases get no fix, such as a name with a variable, or a network in whose place another may be meant.
pub(super) fn undeclared(
    span: Span,
    object: Object,
    name: &str,
    declared_names: &[String],
    context: &RuleContext,
) -> FindingWording {
    if name.is_empty() {
        let object = object.word();
        let help =
            format!("write the name of a declared {object}; in a mapping, its key is `source`");
        return words(format!("this entry names no {object}"), help);
    }

    let section = format!("{}s", object.word());
    let is_network = object == Object::Network;
    // Assume that the name of a network that exists in the swarm, or that another stack uses, is no typo.
    let is_shared = is_network && is_shared_network(name, context);
    let meant = nearest_object(name, declared_names).filter(|_| !is_shared);
    // `db_password` and `mq_password` are spelled alike, but suggesting one for the other would hand the service the
    // wrong secret.
    let meant = meant.filter(|it| object != Object::Secret || is_same_secret(name, it));

    // Declaring a new network may be wrong: the service may belong on one that the stack declares but doesn't use, or
    // on that of the services which it calls (`intended`).
    let unused = if is_network { unused_networks(context) } else { Vec::new() };
    let would_be_new = is_network && !is_shared && meant.is_none();
    let intended = would_be_new.then(|| IntendedNetwork::instead_of(name, context)).flatten();

    // A name from a variable can have another value in the next deploy.
    let has_variable = context.text(span).contains('$');
    // A file that was copied from another environment can declare its own network, but still name that of the original.
    let may_be_leftover = is_shared && !unused.is_empty();
    let fix = if has_variable || may_be_leftover || intended.is_some() {
        None
    } else if let Some(meant) = meant {
        Patch::risky(context.corrected(span, name, meant), spelling_fix_title(Some(meant)))
    } else {
        let patch = declare(context, span.source, &section, name);
        let title = if is_shared {
            "declare it as an external network"
        } else {
            "declare it at the top level"
        };
        Patch::risky(patch, title)
    };

    let help = meant.map_or_else(
        || {
            let other = intended.map(|it| it.advice()).or_else(|| unused_advice(&unused));
            declaring_help(object, name, is_shared, other)
        },
        |it| did_you_mean_help(it).into(),
    );
    let words = words(
        format!("{} {} is not declared in this stack", object.word(), backticked(name)),
        help,
    );
    if meant.is_some() { words.spelling_fix(fix) } else { words.fix(fix) }
}

/// Returns the keys of the networks that a stack declares, and that no service is on.
fn unused_networks<'a>(context: &RuleContext<'a>) -> Vec<&'a str> {
    let Some(stack) = context.stack() else { return Vec::new() };
    let keys = stack.networks.iter().map(|it| it.name.as_str()).filter(|it| *it != "default");
    keys.filter(|key| !stack.services.iter().any(|it| it.is_on_network(key))).collect()
}

/// Returns the advice to use one of the `unused` networks, if there are any.
fn unused_advice(unused: &[&str]) -> Option<String> {
    let declared = backticked_short_list(unused.iter().copied());
    let which = if unused.len() == 1 { "" } else { "one of " };
    (!unused.is_empty())
        .then(|| format!("use {which}{declared}, which the stack declares but does not use"))
}

/// Returns the help for an undeclared object that is no typo. `is_shared` says that it is a network which exists in the
/// swarm, or which another stack uses. `other` is the advice to use a network that might be meant.
fn declaring_help(object: Object, name: &str, is_shared: bool, other: Option<String>) -> Help {
    let name = backticked(name);
    let declare = Help::naming(&name, |name| {
        if is_shared {
            format!(
                "add {name} with `external: true` under the top-level `networks`, to join the shared network"
            )
        } else if object == Object::Network {
            format!(
                "add {name} under the top-level `networks`; \
                if another stack creates it, declare it with `external: true`"
            )
        } else {
            format!("add {name} under the top-level `{}s`", object.word())
        }
    });
    let Some(other) = other else { return declare };
    Help::from(other).or(declare.provided(&format!("you do mean {name}")))
}

/// Describes an external object that does not exist in the swarm.
pub(super) fn absent(
    object: Object,
    name: &str,
    known: &[String],
    context: &RuleContext,
) -> FindingWording {
    let file = if matches!(object, Object::Config | Object::Secret) { "FILE" } else { "" };
    let how =
        SuggestedCommand::create(&context.swarm_selection(), object).argument(name).text(file);

    // If the network were created by hand, Docker would refuse the stack that defines it.
    let stack = context.stack().filter(|_| object == Object::Network);
    let help = match stack.and_then(|it| network_of_another_stack::creator(name, it)) {
        Some(other) => {
            format!("deploy {} first, which creates this network", backticked(&other.file)).into()
        }
        None => did_you_mean_of_swarm(name, known).unwrap_or_else(|| format!("run `{how}`").into()),
    };
    let object = object.word();
    words(format!("{object} {} does not exist in the swarm", backticked(name)), help)
}

/// Describes a secret or config file that is too large for Swarm, or a config that only exceeds the lower limit in
/// Docker's manual. Returns `None` for a smaller file.
pub(super) fn size(object: Object, size: u64) -> Option<FindingWording> {
    let word = object.word();
    let shown = |size: u64| format!("{} KB", size / 1000);
    let shrink = Help::from("make the file smaller");
    let edit = SuggestedAction::EditContent(object);
    let (limit, help) = match object {
        Object::Config => (
            CONFIG_LIMIT,
            edit.help_with_caveats(shrink).or("put the content into the image or a volume"),
        ),
        _ => (SECRET_LIMIT, edit.help_with_caveats(shrink.or("split it"))),
    };

    if size >= limit {
        // Rounded sizes would look equal just above the limit.
        let message = if shown(size) == shown(limit) {
            format!("the {word} file has {size} bytes, but Swarm accepts at most {}", limit - 1)
        } else {
            format!("the {word} file is {}, but must be smaller than {}", shown(size), shown(limit))
        };
        return Some(words(message, help));
    }

    // Swarm accepts larger configs than its manual says.
    if object != Object::Config || size <= DOCUMENTED_LIMIT {
        return None;
    }
    let message = format!(
        "the config file is {} KB, more than the 500 KB that Docker documents",
        size.div_ceil(1000)
    );
    let note =
        "Swarm rejects a config of 1024 KB or more, and up to Docker 20.10.14 one of 512 KB.";
    Some(FindingWording { is_accepted: true, ..words(message, help).note(note) })
}

/// The smallest sizes that the manager refuses, in bytes.
const CONFIG_LIMIT: u64 = 1_024_000;
const SECRET_LIMIT: u64 = 512_000;
/// The largest config that Docker's manual allows, in bytes.
const DOCUMENTED_LIMIT: u64 = 500_000;
