//! Guesses which services need a data store although no address names it. These guesses only order updates, where a
//! wrong one costs an extra step. They cause no finding.

use swarm_plan_core::image::{Kind, image_repository_name};
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::field::FieldValue;
use swarm_plan_core::stack::model::text;
use swarm_plan_core::stack::{Service, Stack};
use swarm_plan_core::swarm::lifetime::is_migration;

use crate::behavior::services::has_unknown_variable;
use crate::rules::shared::clusters::store;

/// The parts of a name such as `DATABASE_URL` that show that its value is an address.
const ADDRESS_WORDS: [&str; 8] =
    ["addr", "conn", "dsn", "endpoint", "host", "server", "uri", "url"];

/// The words in the name of a service that copies the data of another.
const REPLICA_WORDS: [&str; 5] = ["follower", "replica", "secondary", "slave", "standby"];

/// Guesses which services use a data store of their stack, although no visible address shows that. Returns pairs of
/// keys, with the user first and the store second.
pub(super) fn probable_users(stack: &Stack) -> Vec<(&str, &str)> {
    let stores: Vec<_> =
        stack.services.iter().filter_map(|it| Some((it, store(it)?.kind))).collect();
    if stores.is_empty() {
        return Vec::new();
    }

    let mut pairs = Vec::new();
    for user in stack.services.iter().filter(|it| store(it).is_none()) {
        // The names of the addresses whose values are unknown or secret, such as `DATABASE_URL: ${URL}`.
        let addresses = hidden_addresses(user);
        // An env file that we cannot read might have any address.
        let might_have_any_address = has_unknown_variable(user);
        let migrates = is_migration(user);
        for (store, kind) in &stores {
            let is_probable = might_have_any_address
                || (migrates && *kind == Kind::Database)
                || addresses.iter().any(|it| names_store(it, store, *kind));
            if is_probable && share_network(user, store) {
                pairs.push((user.name.value.as_str(), store.name.value.as_str()));
            }
        }
    }
    pairs
}

/// Returns the names of the addresses whose values we cannot see, in lower case. They are in unknown variables or in secrets.
fn hidden_addresses(service: &Service) -> Vec<String> {
    let variables = service.environment.iter().filter(|variable| {
        variable.value.is_none()
            || FieldValue::of(&variable.value).is_unknown()
            || variable.name.ends_with("_FILE")
    });
    let secrets = service.secrets.iter().filter_map(|it| it.source.as_ref());
    let names = variables.map(|it| &it.name).chain(secrets).map(|it| it.to_ascii_lowercase());
    names.filter(|name| ADDRESS_WORDS.iter().any(|it| name.contains(it))).collect()
}

/// Whether the name of a variable or secret with an `address`, in lower case, suggests that it leads to this `store`.
/// It can mention the service, the program or the kind of store, as `postgres_host` and `database_url` do.
fn names_store(address: &str, store: &Named<Service>, kind: Kind) -> bool {
    let general: &[&str] = match kind {
        Kind::Database => {
            &["connectionstring", "database", "datasource", "db", "jdbc", "pg", "sql"]
        }
        Kind::Cache => &["broker", "cache", "redis"],
        _ => &["amqp", "broker", "queue"],
    };
    let program = program(store).rsplit('/').next().unwrap_or_default();
    address.split(['_', '-', '.']).any(|word| {
        word == store.name.value
            || word.starts_with(program)
            || general.iter().any(|it| word.starts_with(it))
    })
}

fn share_network(one: &Service, other: &Service) -> bool {
    one.network_keys().any(|it| other.is_on_network(it))
}

/// Returns the key of each replica with that of a primary. If both restarted together, no copy of the data would be up.
pub(super) fn replicas_with_primaries(stack: &Stack) -> Vec<(&str, &str)> {
    let (replicas, others): (Vec<_>, Vec<_>) = stack.services.iter().partition(|it| is_replica(it));
    let pairs = replicas.into_iter().flat_map(|replica| {
        let primaries = others
            .iter()
            .filter(move |it| program(it) == program(replica) && !it.name.contains("sentinel"));
        primaries.map(move |it| (replica.name.value.as_str(), it.name.value.as_str()))
    });
    pairs.collect()
}

fn is_replica(service: &Named<Service>) -> bool {
    let mut command = service.entrypoint.iter().chain(&service.command).flatten();
    REPLICA_WORDS.iter().any(|it| service.name.contains(it))
        || command.any(|word| ["--replicaof", "--slaveof"].iter().any(|it| word.contains(it)))
        || service.environment.iter().any(|it| {
            it.name.ends_with("_MODE") && REPLICA_WORDS.contains(&text(it.value.as_ref()))
        })
}

fn program(service: &Service) -> &str {
    image_repository_name(text(service.image.as_ref()))
}
