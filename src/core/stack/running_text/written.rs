//! The texts that one version of a stack gives its services and networks.

use std::collections::{BTreeMap, BTreeSet};

use crate::secret::is_secret_name;
use crate::stack::placeholder::Placeholders;
use crate::stack::running_text::fields::TextField;
use crate::stack::running_text::pattern::{Capture, Pattern};

/// A service or network, with its name in the swarm.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum ObjectName {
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
    /// Starts a version in which these variables are `unknown`.
    pub(crate) fn empty(unknown: &Placeholders) -> Self {
        Self { unknown: unknown.clone(), ..Self::default() }
    }

    /// Adds the `fields` of an object. Their variables hold secrets if their names say so, or if `used_as_secrets`
    /// returns them.
    pub(crate) fn add(
        &mut self,
        object: ObjectName,
        fields: Vec<TextField>,
        used_as_secrets: impl FnOnce(&BTreeSet<&str>) -> Vec<String>,
    ) {
        let names: BTreeSet<&str> = fields
            .iter()
            .flat_map(|it| [&it.place, &it.text])
            .flat_map(|it| self.unknown.names_in(it))
            .collect();
        if !names.iter().all(|it| is_secret_name(it)) {
            self.secret_variables.extend(used_as_secrets(&names));
        }
        self.secret_variables
            .extend(names.into_iter().filter(|it| is_secret_name(it)).map(str::to_owned));
        self.objects.insert(object, fields);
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

    /// Whether this version can have produced the `changed` fields of an `object`, given other values for its variables.
    ///
    /// Any rule matches ``Host(`${DOMAIN}`)`` if it starts and ends alike. But if it has gained a second host name, it
    /// hardly comes from this version.
    pub(crate) fn explains(&self, object: &ObjectName, changed: &[TextField]) -> bool {
        let is_plain_value = |capture: &Capture| !capture.text.contains('`');
        changed.iter().all(|field| {
            let mut with_variables = self
                .patterns(object, field)
                .filter(|it| it.variables().next().is_some())
                .peekable();
            with_variables.peek().is_none()
                || self.patterns(object, field).any(|it| it.text == field.text)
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
