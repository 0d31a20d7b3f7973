//! Hands out names for new Docker secrets.

use rustc_hash::FxHashSet;
use swarm_plan_core::cluster::running::DeployedState;
use swarm_plan_core::stack::Stack;
use swarm_plan_core::stack::model::text;
use swarm_plan_core::stack::neighborhood::NeighborKey;
use swarm_plan_core::stack::neighbors::NeighborStack;

use crate::rules::framework::rule::RuleContext;

/// The longest name of a secret that Swarm accepts.
const LONGEST: usize = 64;

const SEPARATORS: [char; 3] = ['_', '-', '.'];

/// The names that the secrets of a stack have, or have been offered.
pub(super) struct SecretNames<'a> {
    stack: &'a Stack,
    /// What runs, if a real swarm was read.
    swarm: Option<&'a DeployedState>,
    /// In lower case, because Swarm ignores the case of a name.
    taken: FxHashSet<String>,
}

impl<'a> SecretNames<'a> {
    /// Collects the names in this stack that a new secret must avoid: the keys of the declared secrets, their names in
    /// the swarm, and the names of their files in containers.
    pub(super) fn of(stack: &'a Stack, context: &RuleContext<'a>) -> Self {
        let stack_name = stack.context.stack_name.as_str();
        let declared = stack.secrets.iter().flat_map(|secret| {
            let key = &secret.name.value;
            [
                key.clone(),
                format!("{stack_name}_{key}"),
                text(secret.value.name.as_ref()).to_owned(),
            ]
        });
        let targets = stack.services.iter().flat_map(|it| &it.secrets).flat_map(|it| &it.target);
        let files = targets.map(|it| it.trim_start_matches("/run/secrets/").to_owned());
        // The secrets that a real swarm uses are taken too. A state that was derived from earlier stack files doesn't
        // count.
        let swarm = context
            .surroundings
            .cluster
            .and_then(|it| it.running.as_deref())
            .filter(|it| it.is_real_swarm());
        Self {
            stack,
            swarm,
            taken: declared.chain(files).map(|it| it.to_ascii_lowercase()).collect(),
        }
    }

    /// Reserves and returns a name for the secret that replaces a `variable`. The name of an external secret is global
    /// in the swarm, so it includes the stack, and the `service` if there is one.
    ///
    /// For `POSTGRES_PASSWORD` of the service `postgres` in the stack `shop`, it tries `shop_postgres_password`, then
    /// `shop_postgres_postgres_password`, and then the first with a number.
    pub(super) fn take(&mut self, service: Option<&str>, variable: &str) -> String {
        let stack = accepted(&self.stack.context.stack_name);
        let rest = accepted(
            &[service, Some(variable)].into_iter().flatten().collect::<Vec<_>>().join("_"),
        );
        // The short name also drops the words of the stack's name, unless that has a `_`. Otherwise, the service `db`
        // would get `shop_db_password` in both of the stacks `shop_db` and `shop`.
        let prefix = if stack.contains('_') { "" } else { &stack };
        let short = format!("{stack}_{}", without_repeated_words(&rest, prefix));
        let full = format!("{stack}_{rest}");

        let mut name = shortened(&short, LONGEST).to_owned();
        if self.is_taken(&name) {
            shortened(&full, LONGEST).clone_into(&mut name);
        }
        let mut number = 1;
        while self.is_taken(&name) {
            number += 1;
            let suffix = format!("_{number}");
            name = format!("{}{suffix}", shortened(&short, LONGEST - suffix.len()));
        }
        self.taken.insert(name.clone());
        name
    }

    fn is_taken(&self, name: &str) -> bool {
        self.taken.contains(name)
            || self.stack.neighborhood().stacks(DeclaredSecret(name.to_owned())).next().is_some()
            || self.is_used_in_swarm(name)
    }

    /// A secret that no service uses does not count, because the user may just have created it as a help says.
    fn is_used_in_swarm(&self, name: &str) -> bool {
        self.swarm.is_some_and(|it| it.used_secrets.contains(name))
    }
}

/// The name in the swarm of a secret that another stack declares, in lower case.
#[derive(PartialEq, Eq, Hash)]
struct DeclaredSecret(String);

impl NeighborKey for DeclaredSecret {
    fn of_stack(stack: &NeighborStack) -> Vec<Self> {
        stack.secrets.iter().map(|it| Self(it.to_ascii_lowercase())).collect()
    }
}

/// Returns a name in lower case, with only the characters that Swarm accepts.
fn accepted(name: &str) -> String {
    let is_refused = |it: char| !it.is_ascii_alphanumeric() && !SEPARATORS.contains(&it);
    name.to_ascii_lowercase().replace(is_refused, "_")
}

/// Returns `name` without the words that it or its `prefix` has already had. Numbers stay, as in `node_1_key_1`.
fn without_repeated_words(name: &str, prefix: &str) -> String {
    let mut seen: FxHashSet<_> = prefix.split(SEPARATORS).collect();
    let pieces = name.split_inclusive(SEPARATORS).filter(|piece| {
        let word = piece.trim_end_matches(SEPARATORS);
        !word.is_empty() && (seen.insert(word) || word.bytes().all(|it| it.is_ascii_digit()))
    });
    pieces.collect()
}

/// Cuts an ASCII `name` to the `most` characters, so that it starts and ends with a letter or a digit.
fn shortened(name: &str, most: usize) -> &str {
    let name = name.trim_start_matches(SEPARATORS);
    name[..name.len().min(most)].trim_end_matches(SEPARATORS)
}
