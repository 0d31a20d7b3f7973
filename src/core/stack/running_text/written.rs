//! The texts that one version of a stack gives its services and networks.

use std::collections::{BTreeMap, BTreeSet};

use crate::cluster::hide::secrets_in_spec;
use crate::secret::is_secret_name;
use crate::stack::placeholder::Placeholders;
use crate::stack::running_text::fields::{self, TextField};
use crate::stack::running_text::pattern::{Capture, Pattern};
use crate::swarm::spec::{ServiceSpec, Specs};

/// A service or network, with its name in the swarm.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum ObjectName {
    Service(String),
    Network(String),
}

/// The texts of one version of a stack, with `${NAME}` for each variable that is unknown in it.
#[doc(hidden)]
#[derive(Clone, Default)]
pub struct WrittenTexts {
    pub(super) objects: BTreeMap<ObjectName, Vec<TextField>>,
    pub(super) unknown: Placeholders,
    /// The variables among the `unknown` ones that hold secrets.
    pub(super) secret_variables: BTreeSet<String>,
}

impl WrittenTexts {
    /// Takes the texts of some `specs`, in which these variables are `unknown`.
    pub fn new(specs: &Specs, unknown: &Placeholders) -> Self {
        let mut texts = Self { unknown: unknown.clone(), ..Self::default() };
        for spec in specs.services.values() {
            let fields = fields::of_service(spec);
            texts.add_secret_variables(&fields, Some(spec));
            texts.objects.insert(ObjectName::Service(spec.name.clone()), fields);
        }
        for (name, spec) in &specs.networks {
            let fields = fields::of_network(spec);
            texts.add_secret_variables(&fields, None);
            texts.objects.insert(ObjectName::Network(name.clone()), fields);
        }
        texts
    }

    /// Adds the variables of some `fields` that hold secrets, going by their names, or by their use in a `service`.
    fn add_secret_variables(&mut self, fields: &[TextField], service: Option<&ServiceSpec>) {
        let names = fields.iter().flat_map(|it| self.unknown.names_in(&it.text));
        let (mut secret, others): (BTreeSet<&str>, BTreeSet<&str>) =
            names.partition(|it| is_secret_name(it));
        if let Some(spec) = service.filter(|_| !others.is_empty()) {
            secret.extend(used_as_secrets(&(&secret | &others), spec));
        }
        self.secret_variables.extend(secret.into_iter().map(str::to_owned));
    }

    /// Returns the texts that an object has in the place of a `running` field.
    pub(super) fn patterns<'a>(
        &'a self,
        object: &ObjectName,
        running: &'a TextField,
    ) -> impl Iterator<Item = Pattern<'a>> + use<'a> {
        let fields = self.objects.get(object).into_iter().flatten();
        let in_place = fields.filter(|it| is_same_place(it, running, &self.unknown));
        in_place.map(|it| Pattern { text: &it.text, unknown: &self.unknown })
    }

    /// Returns the running text of the secret variables among some `captures`.
    pub(super) fn secrets_among<'a>(
        &self,
        captures: Vec<Capture<'a>>,
    ) -> impl Iterator<Item = &'a str> {
        captures
            .into_iter()
            .filter(|it| self.secret_variables.contains(it.variable))
            .map(|it| it.text)
    }

    /// Whether other values of single variables are enough to explain the texts that an update has changed.
    ///
    /// Any rule matches ``Host(`${DOMAIN}`)`` if it starts and ends alike. But if it has gained a second host name, it
    /// hardly comes from this version.
    pub fn explains_update(&self, previous: &ServiceSpec, running: &ServiceSpec) -> bool {
        let object = ObjectName::Service(running.name.clone());
        let before = fields::of_service(previous);
        let is_plain_value = |capture: &Capture| !capture.text.contains('`');

        let mut changed = fields::of_service(running);
        changed.retain(|it| !before.contains(it) && !it.text.contains(super::HASH));
        changed.iter().all(|field| {
            let mut with_variables = self
                .patterns(&object, field)
                .filter(|it| it.variables().next().is_some())
                .peekable();
            with_variables.peek().is_none()
                || self.patterns(&object, field).any(|it| it.text == field.text)
                || with_variables
                    .filter_map(|it| it.match_words(&field.text))
                    .any(|captures| captures.iter().all(is_plain_value))
        })
    }
}

/// Whether a `written` field is another version of a `running` one. Its key can have a variable, as the name of a router.
pub(super) fn is_same_place(
    written: &TextField,
    running: &TextField,
    unknown: &Placeholders,
) -> bool {
    written.place == running.place
        || (written.place.contains("${") && unknown.may_equal(&written.place, &running.place))
}

/// Returns those of the variables with these `names` that a service uses as secrets. A use such as `--password ${WORD}` is
/// found by putting a password in that place.
fn used_as_secrets<'a>(names: &BTreeSet<&'a str>, spec: &ServiceSpec) -> Vec<&'a str> {
    let password = |index: usize| format!("Kx9v{index}Tq");

    let mut filled = serde_json::to_string(spec).unwrap_or_default();
    for (index, name) in names.iter().enumerate() {
        filled = filled.replace(&format!("${{{name}}}"), &password(index));
    }
    let found = serde_json::from_str(&filled).map(|it| secrets_in_spec(&it)).unwrap_or_default();

    let is_found = |index: usize| found.iter().any(|it| it.contains(&password(index)));
    names.iter().enumerate().filter(|(index, _)| is_found(*index)).map(|(_, name)| *name).collect()
}
