//! Parses the routers, middlewares and services that labels define for Traefik.

use swarm_plan_core::source::{Named, Place};
use swarm_plan_core::stack::field::{Field, known_items};
use swarm_plan_core::stack::model::Text;
use swarm_plan_core::stack::{Service, Stack};

use crate::rules::traefik::{could_have_label, hides, labels, wants_label};

/// A router, a middleware or a service of Traefik, as the labels of one service define it.
pub(super) struct Definition<'a> {
    /// The service with the labels.
    pub owner: &'a Named<Service>,
    /// `http`, `tcp` or `udp`.
    pub protocol: &'static str,
    /// `routers`, `middlewares` or `services`.
    pub section: &'static str,
    /// The name, in lowercase.
    pub name: String,
    /// Its options, in lower case, and the labels that set them.
    pub options: Vec<(String, &'a Named<Text>)>,
}

impl<'a> Definition<'a> {
    /// Returns the value of an option, or `None` if it is missing or uses an unset variable.
    pub(super) fn value(&self, option: &str) -> Option<&'a Text> {
        let label = self.options.iter().find(|it| it.0 == option)?.1;
        known_items([&label.value]).next()
    }

    /// Whether an option or a section is set.
    pub(super) fn has(&self, wanted: &str) -> bool {
        self.options.iter().any(|(option, _)| {
            option.strip_prefix(wanted).is_some_and(|it| it.is_empty() || it.starts_with('.'))
        })
    }

    /// Returns the location of the first label of the definition.
    pub(super) fn place(&self) -> Place {
        self.options.first().map(|it| it.1.name.place).unwrap_or_default()
    }

    /// Like [`Self::has`], but also true if a label with an unknown name could set the option.
    pub(super) fn may_have(&self, wanted: &str) -> bool {
        let Self { protocol, section, name, .. } = self;
        self.has(wanted)
            || could_have_label(
                self.owner,
                &format!("traefik.{protocol}.{section}.{name}.{wanted}"),
            )
    }

    pub(super) fn is(&self, protocol: &str, section: &str) -> bool {
        self.protocol == protocol && self.section == section
    }
}

const PROTOCOLS: &[&str] = &["http", "tcp", "udp"];
const SECTIONS: &[&str] = &["routers", "middlewares", "services"];

/// Returns the definitions in a service's labels, whether or not Traefik reads them.
pub(super) fn definitions(owner: &Named<Service>) -> Vec<Definition<'_>> {
    let mut all: Vec<Definition> = Vec::new();
    for label in owner.deploy.iter().flat_map(|it| labels(&it.labels)) {
        let mut parts = label.name.value.splitn(5, '.').skip(1);
        let mut known = |words: &[&'static str]| {
            let part = parts.next()?;
            words.iter().copied().find(|it| it.eq_ignore_ascii_case(part))
        };
        let (Some(protocol), Some(section)) = (known(PROTOCOLS), known(SECTIONS)) else { continue };
        let Some(name) = parts.next().filter(|_| !Field::of(&label.name).is_unknown()) else {
            continue;
        };
        let name = name.to_ascii_lowercase();
        let option = (parts.next().unwrap_or_default().to_ascii_lowercase(), label);
        match all.iter_mut().find(|it| it.is(protocol, section) && it.name == name) {
            Some(it) => it.options.push(option),
            None => all.push(Definition { owner, protocol, section, name, options: vec![option] }),
        }
    }
    all
}

/// All definitions of a stack: those that Traefik reads, and those on services that it ignores.
pub(super) fn of_stack(stack: &Stack) -> (Vec<Definition<'_>>, Vec<Definition<'_>>) {
    let wants_label = wants_label(stack);
    let all = stack.services.iter().flat_map(definitions);
    all.partition(|it| !hides(it.owner, wants_label))
}

/// The names of a list, as written, without the spaces around them.
pub(super) fn names(list: &Text) -> impl Iterator<Item = &str> {
    list.value.split(',').map(str::trim).filter(|it| !it.is_empty())
}
