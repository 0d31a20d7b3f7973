//! Chooses the variable and the Docker secret that a help offers in place of a password. Different passwords never get
//! the same one.

use std::collections::BTreeMap;

use rustc_hash::FxHashMap;
use swarm_plan_core::secret::LeakKind;
use swarm_plan_core::source::Span;
use swarm_plan_core::stack::Stack;
use swarm_plan_core::stack::exposure::Exposure;

use crate::rules::framework::rule::RuleContext;
use crate::rules::secrets::holder::{Holder, Holders, enclosing};

/// The longest name of a secret that Swarm accepts.
const LONGEST_SECRET_NAME: usize = 64;

/// The names in the finding about a password.
#[derive(Clone, Debug)]
pub(super) struct PasswordNames {
    pub holder: Option<Holder>,
    /// The service that has it, or the only one that gets it from an env file or an anchor.
    pub service: Option<String>,
    /// The variable of the deploy that can replace it.
    pub variable: String,
    /// The Docker secret that can replace it.
    pub secret: String,
}

impl PasswordNames {
    /// Returns the names for one of the stack's exposed secrets.
    pub(super) fn of(exposure: &Exposure, stack: &Stack, context: &RuleContext) -> Self {
        let all = stack.context.secret_variables.get_or_init(|| name_all(stack, context));
        let alone = || Self::preferred(exposure, None, exposure.service.as_deref(), stack);
        all.get(&exposure.span).cloned().unwrap_or_else(alone)
    }

    /// Returns the variable that a secret can replace as a whole. That includes a login such as
    /// `NEO4J_AUTH: neo4j/hunter2`, whose name gives the password away.
    pub(super) fn replaceable(&self, exposure: &Exposure) -> Option<&str> {
        let holder = self.holder.as_ref()?;
        let is_named_so = exposure.leak.name.as_ref() == Some(&holder.name);
        (holder.is_only_password || is_named_so).then_some(&holder.name)
    }

    /// Returns the names that a password gets unless another one has them.
    fn preferred(
        exposure: &Exposure,
        holder: Option<Holder>,
        service: Option<&str>,
        stack: &Stack,
    ) -> Self {
        let name = natural_name(exposure, holder.as_ref());
        Self {
            holder,
            service: service.map(str::to_owned),
            variable: as_variable(&name),
            secret: secret_name(stack, service, name.strip_suffix("_FILE").unwrap_or(&name)),
        }
    }
}

/// Returns a name that Swarm accepts for the secret that replaces a `variable`. The name of an external secret is global
/// in the swarm, so it includes the stack and the service.
pub(super) fn secret_name(stack: &Stack, service: Option<&str>, variable: &str) -> String {
    let parts = [Some(stack.context.stack_name.as_str()), service, Some(variable)];
    let name = parts.into_iter().flatten().collect::<Vec<_>>().join("_").to_ascii_lowercase();
    let name = name.replace(|it: char| !it.is_ascii_alphanumeric() && !"_-.".contains(it), "_");
    shortened(&name, LONGEST_SECRET_NAME).to_owned()
}

/// Cuts an ASCII `name` to the `most` characters, so that it starts and ends with a letter or a digit.
fn shortened(name: &str, most: usize) -> &str {
    let name = name.trim_start_matches(['_', '-', '.']);
    name[..name.len().min(most)].trim_end_matches(['_', '-', '.'])
}

fn name_all(stack: &Stack, context: &RuleContext) -> FxHashMap<Span, PasswordNames> {
    let holders = Holders::of(stack, context);
    let receivers = receivers(stack);
    // The variables that the stack already uses can have any value.
    let mut variables: FxHashMap<String, Option<&str>> =
        stack.variables.iter().map(|it| (it.name.clone(), None)).collect();
    let mut secrets = FxHashMap::default();

    // A password that the deploy uses gets its preferred names before one that another file overrides.
    let mut exposures: Vec<_> = (1..).zip(&stack.exposures).collect();
    exposures.sort_by_key(|(_, it)| enclosing(&receivers, it.span).is_none());

    let mut all = FxHashMap::default();
    for (number, exposure) in exposures {
        let only_receiver = enclosing(&receivers, exposure.span).filter(|it| it.len() == 1);
        let service = exposure.service.as_deref().or(only_receiver.map(|it| it[0]));
        let holder = holders.find(exposure, context);
        let mut names = PasswordNames::preferred(exposure, holder, service, stack);

        let value = Some(context.text(exposure.span));
        let variable = &names.variable;
        let of_service = service.map(|it| as_variable(&format!("{it}_{variable}")));
        let mut candidates = [Some(variable.clone()), of_service].into_iter().flatten();
        let free = candidates.find(|it| *variables.entry(it.clone()).or_insert(value) == value);
        names.variable = free.unwrap_or_else(|| format!("{variable}_{number}"));

        if *secrets.entry(names.secret.clone()).or_insert(value) != value {
            let suffix = format!("_{number}");
            let start = shortened(&names.secret, LONGEST_SECRET_NAME - suffix.len());
            names.secret = format!("{start}{suffix}");
        }
        all.entry(exposure.span).or_insert(names);
    }
    all
}

/// Returns the services that get each variable, by the place at which it is written.
fn receivers(stack: &Stack) -> BTreeMap<Span, Vec<&str>> {
    let mut receivers: BTreeMap<Span, Vec<&str>> = BTreeMap::new();
    for service in &stack.services {
        for variable in &service.environment {
            receivers.entry(variable.place.span).or_default().push(&service.name.value);
        }
    }
    receivers
}

/// Returns `S3_KEY` for the value of `S3_KEY`, and `DB_URL_PASSWORD` for the password in `DB_URL`.
fn natural_name(exposure: &Exposure, holder: Option<&Holder>) -> String {
    let leak = &exposure.leak;
    let suffix = match (leak.kind, &leak.name) {
        (LeakKind::Named | LeakKind::Token { .. }, Some(name)) => {
            return name.trim_start_matches('-').to_owned();
        }
        (LeakKind::UrlPassword | LeakKind::ConnectionString, _) => "PASSWORD",
        _ => "SECRET",
    };

    // An option such as `--requirepass` makes a name, but `-p` does not.
    let long_option = || leak.name.as_ref()?.strip_prefix("--");
    match holder {
        Some(Holder { name, is_only_password: true }) => name.clone(),
        Some(Holder { name, .. }) => format!("{}_{suffix}", name.trim_start_matches('-')),
        None => long_option().unwrap_or(suffix).to_owned(),
    }
}

fn as_variable(name: &str) -> String {
    let name = name.trim_start_matches(|it: char| !it.is_ascii_alphabetic());
    name.to_ascii_uppercase().replace(|it: char| !it.is_ascii_alphanumeric(), "_")
}
