//! The names that stack files give to objects of the swarm.

use std::collections::{BTreeMap, BTreeSet};

use crate::source::{Named, Sources, Spanned};
use crate::stack::environment::Environment;
use crate::stack::model::{Flag, Text, is_true};
use crate::stack::{Object, Service, Stack};
use crate::value::interpolation::substitute;
use crate::value::namespace::Namespace;

/// The configs, secrets and networks that stack files declare.
#[derive(Clone, Debug, Default)]
pub struct Declared {
    names: BTreeSet<(&'static str, String)>,
    /// Names that contain unknown variables, each as the literal parts around the variables.
    patterns: BTreeMap<&'static str, Vec<Vec<String>>>,
    /// The content of files that cannot be parsed as stacks, such as templates.
    texts: Vec<String>,
}

/// The placeholder for the value of an unknown variable.
pub(super) const GAP: char = '\0';

impl Declared {
    /// Adds the objects that the stack `name` declares.
    ///
    /// They are recorded under their names in the swarm, so that nothing the next deploy needs is reported as
    /// unused. The key `site` in the stack `shop` is `shop_site`, unless it is external or has a `name`.
    pub fn add(&mut self, name: &str, stack: &Stack, sources: &Sources, environment: &Environment) {
        let mut add = |object: Object, key: &str, external: &Flag, given_name: Option<&Text>| {
            let is_external = is_true(external);
            // `name: ""` counts as no name, but a name that is empty because its variable is unset does count.
            match given_name.filter(|it| !it.value.is_empty() || it.place.is_unset()) {
                None if is_external => _ = self.names.insert((object.word(), key.to_owned())),
                None => _ = self.names.insert((object.word(), Namespace(name).qualify(key))),
                Some(given) if !given.place.is_unset() => {
                    self.names.insert((object.word(), given.value.clone()));
                }
                // The name of an external object has an unset variable, as in `site_${VERSION}`. Record its known parts
                // as a pattern, because any object that matches may be the one.
                Some(given) if is_external => {
                    let parts = parts(given, sources, environment);
                    self.patterns.entry(object.word()).or_default().push(parts);
                }
                // The deploy creates this object under whichever name it gets, so no existing one
                // is needed.
                Some(_) => {}
            }
        };

        for it in &stack.configs {
            add(Object::Config, &it.name.value, &it.value.external, it.value.name.as_ref());
        }
        for it in &stack.secrets {
            add(Object::Secret, &it.name.value, &it.value.external, it.value.name.as_ref());
        }
        for it in &stack.networks {
            add(Object::Network, &it.name.value, &it.value.external, it.value.name.as_ref());
        }

        if has_implicit_default_network(stack) {
            add(Object::Network, "default", &None, None);
        }
    }

    /// Adds a file that cannot be parsed. Any name that occurs in it counts as declared.
    pub fn add_text(&mut self, text: String) {
        self.texts.push(text);
    }

    /// Returns whether a file declares the object, or might.
    pub fn has(&self, object: Object, name: &str) -> bool {
        self.names.contains(&(object.word(), name.to_owned()))
            || self.patterns.get(object.word()).into_iter().flatten().any(|it| fits(it, name))
            || self.texts.iter().any(|it| it.contains(name))
    }
}

/// Whether a service uses the `default` network although the file does not declare it.
fn has_implicit_default_network(stack: &Stack) -> bool {
    let is_default = |name: &Spanned<String>| name.value == "default";
    let uses_default = |service: &Named<Service>| service.is_on_network("default");
    !stack.networks.iter().any(|it| is_default(&it.name)) && stack.services.iter().any(uses_default)
}

/// Interpolates a name, and splits it at the unknown variables.
fn parts(name: &Text, sources: &Sources, environment: &Environment) -> Vec<String> {
    let span = name.place.span;
    let written = sources.get(span.source).text.get(span.range()).unwrap_or_default();
    let written = written.trim_matches(['"', '\'']);
    let lookup = |it: &str| environment.get(it).cloned().or_else(|| Some(GAP.to_string()));
    known_parts(written, &lookup)
}

/// Interpolates a `written` name, and splits it at the variables for which `lookup` returns [`GAP`].
pub(super) fn known_parts(written: &str, lookup: &dyn Fn(&str) -> Option<String>) -> Vec<String> {
    // If interpolation fails, the pattern matches every name.
    let known = substitute(written, lookup).result.unwrap_or_else(|_| GAP.to_string());
    known.split(GAP).map(str::to_owned).collect()
}

/// Returns whether a name starts with the first part, ends with the last, and contains the others
/// in order.
pub(super) fn fits(parts: &[String], name: &str) -> bool {
    let [first, between @ .., last] = parts else { return parts.iter().any(|it| it == name) };
    let Some(mut rest) = name.strip_prefix(first.as_str()) else { return false };
    for it in between {
        let Some(at) = rest.find(it.as_str()) else { return false };
        rest = &rest[at + it.len()..];
    }
    rest.ends_with(last.as_str())
}

#[cfg(test)]
mod tests {
    use super::fits;

    #[test]
    fn unknown_variables_in_a_name_match_any_value() {
        let parts = |it: &str| it.split('*').map(str::to_owned).collect::<Vec<_>>();
        for (pattern, name, expected) in [
            ("cert_*", "cert_2025", true),
            ("cert_*", "key_2025", false),
            ("*_cert", "a_cert", true),
            ("a*b*c", "a-b-c", true),
            ("a*b*c", "a-c", false),
            ("a*a", "a", false),
            ("cert", "cert", true),
            ("cert", "cert2", false),
        ] {
            assert_eq!(fits(&parts(pattern), name), expected, "{pattern} {name}");
        }
    }
}
