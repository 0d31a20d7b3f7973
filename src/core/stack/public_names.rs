//! The names that the objects of a stack have in the swarm. Docker lists them to everyone, so no report masks them.

use std::collections::BTreeSet;

use crate::secret;
use crate::secret::unmistakable::is_unmistakable;
use crate::source::Span;
use crate::stack::environment::Environment;
use crate::stack::model::Text;
use crate::stack::{Service, Stack, VariableUse};
use crate::value::namespace::Namespace;

/// The variables that sound like secrets but only name an object, as `DB_SECRET` in `name: ${DB_SECRET}`.
#[derive(Clone, Debug, Default)]
pub struct NamingVariables {
    names: BTreeSet<String>,
    /// The values of those that are set.
    pub values: BTreeSet<String>,
    /// The expressions that use them, which can have a default.
    expressions: Vec<Span>,
}

impl NamingVariables {
    /// Finds these variables in a stack that was loaded with `environment`.
    pub fn of(stack: &Stack, environment: &Environment) -> Self {
        let mut names: BTreeSet<String> = (stack.variables.iter())
            .filter(|it| is_in_name(it) && secret::is_secret_name(&it.name))
            .map(|it| it.name.clone())
            .collect();
        names.retain(|name| only_names_objects(name, stack, environment));

        let values = names.iter().filter_map(|it| environment.get(it)).cloned().collect();
        let uses = stack.variables.iter().filter(|it| names.contains(&it.name));
        let expressions = uses.map(|it| it.span).collect();
        Self { names, values, expressions }
    }

    /// Whether a span of the file with this `text` is the value or the default of such a variable.
    pub(crate) fn has_span(&self, span: Span, text: &str) -> bool {
        if self.names.is_empty() {
            return false;
        }
        let Some(value) = text.get(span.range()) else { return false };

        let before = text[..span.start()].trim_end_matches(['"', '\'', '=']);
        let is_assigned = self.values.contains(value.trim_matches(['"', '\'']))
            && self.names.iter().any(|it| before.ends_with(it.as_str()));
        is_assigned || (is_like_name(value) && self.expressions.iter().any(|it| it.contains(span)))
    }
}

/// Returns the names of the stack, of its objects and of the variables that its commands read, except for names into
/// which a secret has slipped.
///
/// Reports don't mask these names, because Docker lists them to everyone. An explicit `name`, unlike a key,
/// can contain variables, and so the value of a credential.
pub fn public_names(
    stack: &Stack,
    stack_name: &str,
    environment: &Environment,
    naming: &NamingVariables,
) -> Vec<String> {
    let services = stack.services.iter().map(|it| (&it.name, None));
    let networks = stack.networks.iter().map(|it| (&it.name, it.value.name.as_ref()));
    let volumes = stack.volumes.iter().map(|it| (&it.name, it.value.name.as_ref()));
    let files = stack.secrets.iter().chain(&stack.configs);
    let files = files.map(|it| (&it.name, it.value.name.as_ref()));

    // `naming` has the variables that sound like secrets but only name an object, as in `name: ${DB_SECRET}`. Their
    // values are no credentials.
    let has_secret = |name: &Text| {
        let mut secrets = environment.credentials().iter();
        secrets.any(|it| name.value.contains(it.as_str()) && !naming.values.contains(it))
    };

    let mut names = vec![stack_name.to_owned(), Namespace(stack_name).qualify("default")];
    for (key, own_name) in services.chain(networks).chain(volumes).chain(files) {
        match own_name {
            Some(name) if has_secret(name) => {}
            Some(name) => names.push(name.value.clone()),
            None => names.push(Namespace(stack_name).qualify(&key.value)),
        }
    }
    names.extend(stack.services.iter().flat_map(|it| variables_read_by_commands(it)));
    names
}

/// Returns the variables that a service both sets and reads in a command, as in `--requirepass $$REDIS_PASSWORD`.
///
/// A password can start with `$` too, so the word counts as a name only if the service defines that variable. If a
/// change removes the definition, the report must still be able to name it.
fn variables_read_by_commands(service: &Service) -> Vec<String> {
    let command = service.entrypoint.iter().chain(&service.command).flat_map(|it| it.iter());
    let test = service.healthcheck.iter().flat_map(|it| &it.test);
    let after_dollars = command.chain(test).flat_map(|it| it.value.split('$').skip(1));
    let ends_name = |it: char| !it.is_ascii_alphanumeric() && it != '_';
    let read: BTreeSet<_> =
        after_dollars.filter_map(|it| it.trim_prefix('{').split(ends_name).next()).collect();

    let defined =
        service.environment.iter().filter(|it| it.value.is_some()).map(|it| &it.name.value);
    defined.filter(|it| read.contains(it.as_str())).cloned().collect()
}

/// Whether a text is written like the name of an object, and not like a generated password or a token.
pub fn is_like_name(text: &str) -> bool {
    // A name can end with the hash of its content.
    let is_hash = |part: &str| part.bytes().all(|it| it.is_ascii_hexdigit());

    text.bytes().all(|it| it.is_ascii_alphanumeric() || b"_-.".contains(&it))
        && !is_unmistakable(text)
        && text.split(['_', '-', '.']).all(|it| !is_unmistakable(it) || is_hash(it))
        && secret::shapes(text).is_empty()
}

/// Whether a variable is used where an object gets its name, or where a service asks for a secret or a config.
fn is_in_name(variable: &VariableUse) -> bool {
    match variable.path.as_slice() {
        [section, _, key, ..] if section == "services" => key == "secrets" || key == "configs",
        [_, _, key, ..] => key == "name" || key == "external",
        _ => false,
    }
}

/// Whether nothing suggests that a variable in a name is also a password.
fn only_names_objects(name: &str, stack: &Stack, environment: &Environment) -> bool {
    let sounds_like_object = name.to_ascii_lowercase().contains("secret");
    let mut uses = stack.variables.iter().filter(|it| it.name == name);
    let Some(value) = environment.get(name) else {
        return sounds_like_object && uses.all(is_in_name);
    };

    let is_also_password = environment.credentials().iter().filter(|it| *it == value).count() > 1;
    let is_object_name =
        is_like_name(value) && (sounds_like_object || secret::looks_like_name(value));
    is_object_name
        && !is_also_password
        && uses.all(|it| is_in_name(it) || is_in_path_of_secret(it, value, stack))
}

/// Whether a variable with this `value` completes a path such as `/run/secrets/${DB_SECRET}`.
fn is_in_path_of_secret(variable: &VariableUse, value: &str, stack: &Stack) -> bool {
    let path = format!("/run/secrets/{value}");
    stack.services.iter().any(|service| {
        let values = service.environment.iter().filter_map(|it| it.value.as_ref());
        let words = service.entrypoint.iter().chain(&service.command).flat_map(|it| it.iter());
        values
            .chain(words)
            .any(|it| variable.place.span.contains(it.span()) && it.value.contains(&path))
    })
}
