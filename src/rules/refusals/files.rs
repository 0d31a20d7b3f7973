//! Messages for unreadable files, and for objects that are missing from the stack or the swarm.

use crate::edit::Patch;
use crate::rule::Findings;
use crate::rules::amounts::bytes;
use crate::rules::files::is_same_secret;
use crate::rules::fixes::declare;
use crate::rules::refusals::{Words, words};
use crate::rules::words::{
    self as word, change_to, code, correct, did_you_mean_of_swarm, guess, nearest_object,
    unreadable,
};
use crate::source::{Span, Unreadable};
use crate::stack::problem::Object;
use crate::value::shell;

/// Describes an unreadable env file. If Git ignores it, the finding is milder, because the
/// deploying machine can have it.
pub(super) fn env_file(
    span: Span,
    path: &str,
    reason: &Unreadable,
    is_ignored: bool,
    found: &Findings,
) -> Words {
    let message = format!("env file {} {}", word::path(path), unreadable(reason));
    let words = words(message, correct(found.text(span), is_ignored)).mild(is_ignored);
    if path.trim_start_matches(['.', '/']) == "stack.env" {
        return words.note(
            "Portainer writes `stack.env` only for Compose stacks. A Swarm stack needs the file in the \
             repository.",
        );
    }
    words
}

/// Describes a secret or config whose file cannot be read.
pub(super) fn content(
    span: Span,
    (object, path): (Object, &str),
    reason: &Unreadable,
    is_ignored: bool,
    found: &Findings,
) -> Words {
    let object = object.word();
    if path.is_empty() {
        return words(
            format!("the {object} has no `file`"),
            format!("add `file` with a path, or `external: true` if the {object} already exists"),
        );
    }
    words(
        format!("{object} file {} {}", word::path(path), unreadable(reason)),
        correct(found.text(span), is_ignored),
    )
    .mild(is_ignored)
}

/// Describes a reference to an object that the stack does not declare.
pub(super) fn undeclared(
    span: Span,
    object: Object,
    name: &str,
    known: &[String],
    found: &Findings,
) -> Words {
    let (section, meant) = (format!("{}s", object.word()), nearest_object(name, known));
    let meant = meant.filter(|it| object != Object::Secret || is_same_secret(name, it));
    let fix = if found.text(span).contains('$') {
        // The name comes from a variable, which can have another value in the next deploy.
        None
    } else if let Some(meant) = meant {
        Patch::risky(found.corrected(span, name, meant), change_to(Some(meant)))
    } else {
        let patch = declare(found, span.source, &section, name);
        Patch::risky(patch, "declare it at the top level")
    };
    let general = || {
        format!("add {} under the top-level `{section}`, or correct the name", code(name)).into()
    };
    let help = meant.map_or_else(general, guess);
    words(format!("{} {} is not declared in this stack", object.word(), code(name)), help).fix(fix)
}

/// Describes an external object that does not exist in the swarm.
pub(super) fn absent(object: Object, name: &str, known: &[String]) -> Words {
    let object = object.word();
    let argument = shell::argument(name);
    let how = match object {
        "network" => format!("docker network create -d overlay {argument}"),
        _ => format!("docker {object} create {argument} FILE"),
    };
    let help = did_you_mean_of_swarm(name, known).unwrap_or_else(|| format!("run `{how}`").into());
    words(format!("{object} {} does not exist in the swarm", code(name)), help)
}

/// Describes a secret or config file that is too large, or returns `None` if every Docker version
/// accepts its size.
pub(super) fn size(object: Object, size: u64) -> Option<Words> {
    let word = object.word();
    let shown = |size: u64| bytes(i64::try_from(size).unwrap_or(i64::MAX));
    let (limit, help) = match object {
        Object::Config => {
            (CONFIG_LIMIT, "make the file smaller, or put the content into the image or a volume")
        }
        _ => (SECRET_LIMIT, "make the file smaller, or split it"),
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
    (size >= OLD_LIMIT).then(|| {
        words(
            format!("Docker 20.10.14 and older refuse a {word} of {}", shown(size)),
            "make the file smaller, or upgrade the managers",
        )
        .mild(true)
    })
}

/// The smallest sizes that the manager refuses, in bytes.
const CONFIG_LIMIT: u64 = 1_024_000;
const SECRET_LIMIT: u64 = 512_000;
/// The smallest config size that Docker 20.10.14 and older refuse, in bytes.
const OLD_LIMIT: u64 = 512_000;
