//! Keeps a release readable in a comparison with a swarm: its images and hosts are shown, even if an ignored env file has them.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use swarm_plan_core::cluster::name_variables::{self, NameKind, NameVariable, names_in};
use swarm_plan_core::cluster::running::DeployedState;
use swarm_plan_core::cluster::served_hosts;
use swarm_plan_core::private::{WithheldText, looks_generated, pieces, telling_pieces};
use swarm_plan_core::secret::{is_secret_name, may_name_password};
use swarm_plan_core::source::Sources;
use swarm_plan_core::stack::Stack;
use swarm_plan_core::swarm::spec::Specs;
use swarm_plan_core::value::namespace::Namespace;

use crate::analysis::DeployContext;
use crate::analysis::private_text::variables::PrivateInputs;
use crate::masking::mask::stream;

/// The fewest bytes of a piece that is recognized inside a longer one.
const SHORTEST_CONTAINED: usize = 4;

/// Lets reports show the images and the served hosts of a deploy and of its `running` services, even if they come from
/// an env file that Git ignores. A reviewer has to see that `app:${TAG}` goes from `1.4` to `1.5`.
///
/// Names are split into *pieces*, and each piece is only made public in `withheld` if that is safe.
pub(super) fn show_names(
    withheld: &mut WithheldText,
    inputs: &PrivateInputs,
    (stack, specs): (&Stack, &Specs),
    running: &DeployedState,
    sources: &Sources,
    context: &DeployContext,
) {
    let Some(origins) = context.variable_origins.filter(|_| context.shows_release) else { return };
    // Without ignored env files, there is nothing to exempt.
    if origins.ignored_values().is_empty() && inputs.files.is_empty() {
        return;
    }

    // `suppliers` knows the pieces of all ignored values, and which of them an image or a host may show.
    let mut suppliers = NameSuppliers::of(inputs, stack, running, sources, context);
    suppliers.all.extend(origins.ignored_values().values().flat_map(|it| telling_pieces(it)));
    // An entry such as `VIRTUAL_HOST=shop.example.com` in an ignored `env_file` is known to be a host by its name.
    for entry in stack.services.iter().flat_map(|it| &it.environment) {
        let Some(value) =
            entry.value.as_ref().filter(|it| inputs.files.contains(&it.span().source))
        else {
            continue;
        };
        let hosts = served_hosts(&entry.name.value, &value.value);
        // A host that looks generated can work like a key, so it stays hidden.
        if !hosts.is_empty() && !hosts.iter().any(|it| looks_generated(it)) {
            withheld.remove_ignored_entry(&entry.name.value);
            suppliers
                .allowed
                .extend(hosts.into_iter().flat_map(pieces::of).map(|it| (NameKind::Host, it)));
        }
    }

    // Check the names in the new specs, in the running ones, and in those that a rollback would restore.
    let own = running.services_of(context.request.stack_name).map(|(_, it)| it);
    let versions = own.flat_map(|it| it.previous.iter().chain([&it.spec]));
    let names = specs.services.values().chain(versions).flat_map(names_in);
    let name_pieces: BTreeSet<_> =
        names.flat_map(|(kind, name)| pieces::of(name).map(move |it| (kind, it))).collect();
    for (_, piece) in name_pieces.into_iter().filter(|(kind, piece)| suppliers.allows(*kind, piece))
    {
        withheld.add_public(piece);
        stream::show_name(piece);
    }
}

/// Makes the names, images and served hosts of all `running` services public. A generated host can work like a key.
pub(super) fn show_running_names(withheld: &mut WithheldText, running: &DeployedState) {
    for service in running.services.values() {
        withheld.add_public(&service.spec.name);
        for (kind, name) in names_in(&service.spec) {
            let shown =
                pieces::of(name).filter(|it| kind != NameKind::Host || !looks_generated(it));
            shown.for_each(|it| withheld.add_public(it));
        }
    }
}

/// The pieces of ignored values, by whether an image or a host may show them.
#[derive(Default)]
struct NameSuppliers<'a> {
    all: BTreeSet<&'a str>,
    allowed: BTreeSet<(NameKind, &'a str)>,
    /// Those of the variables that sound secret, or that the change puts into such a name.
    refused: BTreeSet<(NameKind, &'a str)>,
}

impl<'a> NameSuppliers<'a> {
    /// Decides for each variable in an image or a host, such as `TAG` in `app:${TAG}`, whether reports may show its
    /// value although it comes from an env file that Git ignores.
    ///
    /// They may only if the value is the variable's own, its name does not sound secret, and the running services
    /// already have the variable or its value there. The pieces of such a value go to `allowed`, and the others to
    /// `refused`.
    fn of(
        inputs: &'a PrivateInputs,
        stack: &Stack,
        running: &DeployedState,
        sources: &Sources,
        context: &DeployContext,
    ) -> Self {
        let mut suppliers = Self::default();
        for (variable, services) in running_users(stack, running, sources, context) {
            // Variables from other sources need no exemption.
            let Some(ignored) = inputs.ignored.iter().find(|it| it.name == variable.name) else {
                continue;
            };
            // A committed `TAG=${STRIPE_KEY}` only copies the value of another variable.
            let own_value =
                context.variable_origins.and_then(|it| it.ignored_values().get(&variable.name));
            let is_own = own_value.is_some_and(|it| it.trim() == ignored.value.trim());
            // A pull request must not get any private value printed by making it a tag. So the value must already run
            // in such a name, or the last deploy must have had the variable there.
            let is_established = || {
                // A value that looks generated may be a key, so for it, running already is not enough.
                let is_readable = !pieces::of(&ignored.value).any(looks_generated);
                (is_readable && runs_already(&ignored.value, variable.kind, &services, running))
                    || context.history.is_some_and(|it| it.has_deployed(&variable, &services))
            };
            let is_allowed = is_own && !sounds_secret(&variable.name) && is_established();

            let side = if is_allowed { &mut suppliers.allowed } else { &mut suppliers.refused };
            side.extend(pieces::of(&ignored.value).map(|it| (variable.kind, it)));
        }
        suppliers
    }

    /// Whether a report may show this `piece` of an image or a host. In `${TAG}-${OTHER}`, the tag vouches only for itself.
    fn allows(&self, kind: NameKind, piece: &str) -> bool {
        let allowed = self.allowed.iter().filter(|(own, _)| *own == kind);
        let allowed: Vec<_> = allowed.flat_map(|(_, part)| places_in(piece, part)).collect();
        let is_covered = |place: Range<usize>| {
            allowed.iter().any(|it| it.start <= place.start && place.end <= it.end)
        };

        let has_other_value = !self.all.iter().flat_map(|it| places_in(piece, it)).all(is_covered);
        let is_refused = self.refused.iter().any(|(own, part)| {
            *own == kind && piece.contains(part) && !self.allowed.contains(&(kind, part))
        });
        let may_be_key = kind == NameKind::Host && looks_generated(piece);
        !has_other_value && !is_refused && !may_be_key
    }
}

/// Returns the byte ranges at which a `piece` has a `part`. A short part is in many pieces by chance, so it only counts
/// as a whole word there.
fn places_in(piece: &str, part: &str) -> impl Iterator<Item = Range<usize>> {
    let places = piece.match_indices(part).map(|(at, it)| at..at + it.len());
    places.filter(|it| {
        let is_word = !piece[..it.start].ends_with(char::is_alphanumeric)
            && !piece[it.end..].starts_with(char::is_alphanumeric);
        it.len() >= SHORTEST_CONTAINED || is_word
    })
}

/// Returns each variable that the stack files use in an image or a host, with the full names of the services that use
/// it there and are already `running`. The list is empty if only new services use it.
fn running_users(
    stack: &Stack,
    running: &DeployedState,
    sources: &Sources,
    context: &DeployContext,
) -> BTreeMap<NameVariable, Vec<String>> {
    let mut users: BTreeMap<_, Vec<String>> = BTreeMap::new();
    for service in &stack.services {
        let name = Namespace(context.request.stack_name).qualify(&service.name.value);
        for variable in name_variables::of_service(service, sources) {
            users.entry(variable).or_default().extend(running.service(&name).map(|_| name.clone()));
        }
    }
    users
}

/// Whether one of these `services` already has a `value` in a name of this `kind`, as it has an unchanged host.
fn runs_already(value: &str, kind: NameKind, services: &[String], running: &DeployedState) -> bool {
    let specs = services.iter().filter_map(|it| running.service(it)).map(|it| &it.spec);
    specs.flat_map(names_in).any(|(own, name)| own == kind && name.contains(value))
}

fn sounds_secret(variable: &str) -> bool {
    is_secret_name(variable)
        || may_name_password(variable)
        || variable.to_ascii_lowercase().ends_with("key")
}
