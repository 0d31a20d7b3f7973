//! The texts that one version of a stack gives its services and networks.

use std::collections::BTreeMap;

use crate::stack::placeholder::Placeholders;
use crate::stack::running_text::fields::{FieldKind, TextField};
use crate::stack::running_text::pattern::{Capture, Pattern};

/// A service or network, with its name in the swarm.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum ObjectName {
    Service(String),
    Network(String),
}

/// The texts of one version of a stack, with `${NAME}` for each variable that is unknown in it.
#[derive(Clone, Default)]
pub struct WrittenTexts {
    pub(super) objects: BTreeMap<ObjectName, Vec<TextField>>,
    pub(super) unknown: Placeholders,
}

impl WrittenTexts {
    /// Starts a version in which these variables are `unknown`.
    pub(crate) fn empty(unknown: &Placeholders) -> Self {
        Self { unknown: unknown.clone(), ..Self::default() }
    }

    /// Adds the `fields` of an object.
    pub(crate) fn add(&mut self, object: ObjectName, fields: Vec<TextField>) {
        self.objects.entry(object).or_default().extend(fields);
    }

    /// Returns the commands, labels and options. The entries of `environment` can come from files that Git doesn't store.
    pub fn outside_environment(&self) -> impl Iterator<Item = &str> {
        let fields = self.objects.values().flatten();
        fields.filter(|it| it.kind != FieldKind::Variable).map(|it| it.text.as_str())
    }

    /// Returns the fields that an object has in the place of a `running` one.
    pub(super) fn fields_in_place<'a>(
        &'a self,
        object: &ObjectName,
        running: &'a TextField,
    ) -> impl Iterator<Item = &'a TextField> + use<'a> {
        let fields = self.objects.get(object).into_iter().flatten();
        fields.filter(|it| is_same_place(it, running, &self.unknown))
    }

    /// Returns the texts that an object has in the place of a `running` field.
    pub(super) fn patterns<'a>(
        &'a self,
        object: &ObjectName,
        running: &'a TextField,
    ) -> impl Iterator<Item = Pattern<'a>> + use<'a> {
        self.fields_in_place(object, running).map(|it| self.pattern(&it.text))
    }

    /// Returns a text of this version as a pattern.
    pub(super) fn pattern<'a>(&'a self, text: &'a str) -> Pattern<'a> {
        Pattern { text, unknown: &self.unknown }
    }

    /// Whether the key of a field has any text besides its variables.
    pub(super) fn has_known_key(&self, field: &TextField) -> bool {
        field.place.rsplit(' ').next().is_some_and(|key| self.pattern(key).has_known_text())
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
