//! Values that look like credentials, but that the rest of the stack shows to be references.

use std::collections::BTreeSet;

use rustc_hash::FxHashSet;

use super::{Exposure, Section, has_shape, in_document_among};
use crate::image::{file_variable, takes_secret_name};
use crate::secret::{self, LeakKind, SecretCertainty};
use crate::source::{Files, SourceId, Sources};
use crate::stack::Stack;
use crate::stack::environment::Environment;
use crate::stack::file_support::file_reader;
use crate::stack::model::text;
use crate::stack::neighborhood::NeighborKey;
use crate::stack::neighbors::{NeighborService, NeighborStack};
use crate::yaml::Document;

/// Returns the names that Docker takes for variables, although they seem to be parts of passwords: `Tq27` for
/// `DB_PASSWORD: Kx9$Tq27`. A name that the deploy sets is a real variable, and is left out.
///
/// `files` are the sources in which the values of the `document` are written.
pub(in crate::stack) fn stray_names(
    document: &Document,
    files: &[SourceId],
    sources: &Sources,
    environment: &Environment,
) -> BTreeSet<String> {
    let text_of = |file: SourceId| sources.get(file).text.as_str();
    // Skip the search for secrets if no file has such a `$name` at all.
    let has_candidate = |text: &str| secret::stray_variables(text, 0..text.len()).next().is_some();
    if !files.iter().any(|it| has_candidate(text_of(*it))) {
        return BTreeSet::new();
    }

    let exposures = in_document_among(document, &text_of);
    let spans = exposures.iter().flat_map(|it| it.stray_variables(text_of(it.span.source)));
    let names = spans.map(|it| &text_of(it.source)[it.start() + "$".len()..it.end()]);
    let is_set =
        |it: &&str| environment.contains_key(*it) || environment.given().names.contains(*it);
    names.filter(|it| !is_set(it)).map(str::to_owned).collect()
}

/// Removes the suspected credentials that only refer to something: a variable of the deploy, a service, a file or a
/// Docker secret. One that names a secret, but may also be the password, only gets a lower certainty.
pub(super) fn remove(
    found: &mut Vec<Exposure>,
    stack: &Stack,
    sources: &Sources,
    disk: &dyn Files,
) {
    if found.is_empty() {
        return;
    }

    let references = References {
        stack,
        disk,
        variables: stack.variables.iter().map(|it| it.name.as_str()).collect(),
        secrets: secret_names(stack),
    };
    found.retain_mut(|exposure| {
        let source = &sources.get(exposure.span.source).text;
        !references.is_only_reference(exposure, source)
    });
}

/// What a value in a stack can refer to.
struct References<'a> {
    stack: &'a Stack,
    disk: &'a dyn Files,
    variables: FxHashSet<&'a str>,
    secrets: FxHashSet<&'a str>,
}

impl References<'_> {
    /// Whether a suspected credential only refers to something else, so that the caller can drop it. `source` is the
    /// text of its file.
    ///
    /// It can refer to a variable, a service, a file or a Docker secret. For example, `DB_PASSWORD: db_password` may
    /// only name a secret that the stack declares. If such a value may also be the password itself, the exposure stays,
    /// but this lowers its certainty.
    fn is_only_reference(&self, exposure: &mut Exposure, source: &str) -> bool {
        // The `$word` in `pa$word` was taken for a part of a password, but the stack has such a variable. A value with
        // the format of a token, hash or private key stays a secret regardless.
        let has_secret_format = has_shape(&exposure.leak);
        if !has_secret_format && self.has_variable(exposure, source) {
            return true;
        }

        let value = source.get(exposure.span.range()).unwrap_or_default();
        // The value names a service of the stack, as in `PROXY_PASS=web`.
        if is_address(exposure, value, self.stack) {
            return true;
        }

        // `DB_PASSWORD_FILE=abc` was suspected because its value doesn't look like a path. It is harmless if a secret
        // is called `abc`, or if the image may have such a file.
        let name = exposure.leak.name.as_ref();
        if !has_secret_format && name.is_some_and(|name| secret::may_replace_path(name, value)) {
            return self.is_secret_name(value) || may_be_file(exposure, value, self.stack);
        }

        // An anchor such as `x-key: &key shop_key_2026-03-14` can hold the versioned name of a secret.
        let is_in_anchor =
            exposure.section == Section::Extension && exposure.leak.kind == LeakKind::Named;
        if is_in_anchor && self.secrets.contains(value) && !is_given_as_secret(exposure, self.stack)
        {
            return true;
        }

        self.only_names_secret(exposure, value)
    }

    /// Whether the `value` of a suspected credential is only the name of a Docker secret, as in
    /// `DB_PASSWORD: db_password`. If it is such a name, this also lowers the certainty of the `exposure`.
    fn only_names_secret(&self, exposure: &mut Exposure, value: &str) -> bool {
        // If only another possible stack file declares the secret, the evidence is weaker, so the value must also be
        // written like a name, such as `wiki_db_password`.
        let is_like_name = secret::looks_like_name(value);
        let names_secret =
            self.is_secret_name(value) || (is_like_name && self.is_declared_elsewhere(value));
        if !names_secret {
            return false;
        }

        // The exposure stays, with low confidence, in two cases. A value that is not written like a name, such as
        // `postgres`, may be the password as well. And even a name becomes the password itself in a URL, or in a
        // variable that the image is known to take literally.
        exposure.leak.certainty = SecretCertainty::Low;
        is_like_name && !is_used_as_password(exposure, self.stack)
    }

    /// Whether a `$name` in the value is a variable of the deploy.
    fn has_variable(&self, exposure: &Exposure, source: &str) -> bool {
        let spans = exposure.stray_variables(source);
        spans.iter().any(|it| self.variables.contains(&source[it.start() + "$".len()..it.end()]))
    }

    /// Whether this stack or a neighboring service has a secret called `name`.
    fn is_secret_name(&self, name: &str) -> bool {
        self.secrets.contains(name)
            || self.stack.neighborhood().services(UsedSecret(name.to_owned())).next().is_some()
    }

    fn is_declared_elsewhere(&self, name: &str) -> bool {
        let candidates = self.stack.unknown.candidates.as_ref();
        candidates.is_some_and(|it| it.declares("secrets", name, self.disk))
    }
}

/// Whether the value is a service with a port, or a service that a setting such as `PROXY_PASS` names.
fn is_address(exposure: &Exposure, value: &str, stack: &Stack) -> bool {
    let name = exposure.leak.name.as_deref().unwrap_or_default();
    let host = match value.split_once(':') {
        Some((host, port)) if port.parse::<u16>().is_ok() => host,
        None if name.to_ascii_lowercase().ends_with("proxy_pass") => value,
        _ => return false,
    };
    stack.service(host.trim_prefix("tasks.")).is_some()
}

/// Whether an alias gives the value to a service as an argument, or in a variable such as `DB_PASSWORD`.
fn is_given_as_secret(exposure: &Exposure, stack: &Stack) -> bool {
    stack.services.iter().any(|service| {
        let variables = service.environment.iter().filter(|it| secret::is_secret_name(&it.name));
        let test = service.healthcheck.iter().flat_map(|it| &it.test);
        let arguments = service.entrypoint.iter().chain(&service.command).flatten().chain(test);
        let mut values = variables.filter_map(|it| it.value.as_ref()).chain(arguments);
        values.any(|it| it.span().contains(exposure.span))
    })
}

/// Whether the word in a `_FILE` variable can be a file that an image brings along.
fn may_be_file(exposure: &Exposure, value: &str, stack: &Stack) -> bool {
    let name = exposure.leak.name.as_deref().unwrap_or_default();
    let service = exposure.service.as_ref().and_then(|it| stack.service(it));
    let image = service.map_or("", |it| text(it.image.as_ref()));
    let needs_path = service.is_some_and(|it| file_reader(it, name).is_some())
        && !takes_secret_name(image, name);
    !needs_path && value.bytes().all(|it| it.is_ascii_alphabetic() || b"_-".contains(&it))
}

/// Returns the names of the secrets of a stack.
fn secret_names(stack: &Stack) -> FxHashSet<&str> {
    stack.secrets.iter().flat_map(|it| [&it.name.value, text(it.value.name.as_ref())]).collect()
}

/// The name of a secret that a service of another stack uses.
#[derive(PartialEq, Eq, Hash)]
struct UsedSecret(String);

impl NeighborKey for UsedSecret {
    fn of_service(_: &NeighborStack, it: &NeighborService) -> Vec<Self> {
        it.service.secrets.iter().map(|it| Self(text(it.source.as_ref()).to_owned())).collect()
    }
}

/// Whether the value itself is known to become the password, even if it names a secret.
fn is_used_as_password(exposure: &Exposure, stack: &Stack) -> bool {
    let service = exposure.service.as_ref().and_then(|it| stack.service(it));
    let image = service.map_or("", |it| text(it.image.as_ref()));
    let is_read = |name: &String| file_variable(image, name).is_some_and(|it| it.verified);
    exposure.leak.kind == LeakKind::UrlPassword
        || (exposure.section == Section::Environment
            && exposure.leak.name.as_ref().is_some_and(is_read))
}
