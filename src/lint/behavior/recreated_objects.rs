//! The secrets and configs that a deploy script cannot replace, because services use them.

use swarm_plan_core::image::build::{Builds, RecreatedObject, may_equal};
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::model::{is_true, text};
use swarm_plan_core::stack::{FileObject, Object, Service, Stack};
use swarm_plan_core::value::namespace::Namespace;

use crate::behavior::message_format::backticked;
use crate::behavior::proxy_networks::known_name;

/// An external secret or config that the script removes while it is in use.
pub struct RefusedRemoval<'a> {
    pub recreated: &'a RecreatedObject,
    pub declaration: &'a Named<FileObject>,
    /// The keys of the services that still use it.
    pub users: Vec<&'a str>,
}

impl RefusedRemoval<'_> {
    /// Returns the sentence that says how a change to one of the object's files reaches the deploy.
    pub fn use_of_file(&self) -> String {
        let RecreatedObject { kind, name, .. } = self.recreated;
        format!("It affects {kind} {}, which the script creates", backticked(name))
    }
}

/// Returns the removals that Swarm refuses once the stack is running, with one for each object.
pub fn refused_removals<'a>(scripts: &'a Builds, stack: &'a Stack) -> Vec<RefusedRemoval<'a>> {
    let recreated = scripts.recreated.iter();
    let mut removals: Vec<_> = recreated.filter_map(|it| refused_removal(it, stack)).collect();
    removals.sort_by_key(|it| it.declaration.name.span());
    removals.dedup_by_key(|it| it.declaration.name.span());
    removals
}

/// Checks a secret or config that a deploy script removes and creates again, as with `docker secret rm db_password`.
///
/// Swarm refuses to remove it while services use it. Returns those services, or `None` if the stack has none.
fn refused_removal<'a>(
    recreated: &'a RecreatedObject,
    stack: &'a Stack,
) -> Option<RefusedRemoval<'a>> {
    let is_secret = recreated.kind == Object::Secret.word();
    let declarations = if is_secret { &stack.secrets } else { &stack.configs };
    // The stack refers to what the script creates as `external`, by its `name` or else by its key.
    let declaration = declarations.iter().find(|it| {
        is_true(&it.external) && it.value.name.as_ref().unwrap_or(&it.name).value == recreated.name
    })?;

    let is_user = |service: &&Named<Service>| {
        let references = if is_secret { &service.secrets } else { &service.configs };
        // `*` stands for an unknown stack name. `released_services` are those that the script removes or detaches
        // first.
        let full_name = Namespace(known_name(stack).unwrap_or("*")).qualify(&service.name.value);
        references.iter().any(|it| text(it.source.as_ref()) == declaration.name.value)
            && !recreated.released_services.iter().any(|it| may_equal(it, &full_name))
    };
    let users: Vec<_> =
        stack.services.iter().filter(is_user).map(|it| it.name.value.as_str()).collect();
    (!users.is_empty()).then_some(RefusedRemoval { recreated, declaration, users })
}
