//! Chooses the variable and the Docker secret that a help offers in place of a password. Different passwords never get
//! the same one, and equal ones share a secret only if one logs in to the account of the other.

use std::borrow::Cow;
use std::sync::Arc;

use rustc_hash::FxHashMap;
use swarm_plan_core::secret::LeakKind;
use swarm_plan_core::source::{Named, Span};
use swarm_plan_core::stack::exposure::{Exposure, Section};
use swarm_plan_core::stack::model::Variable;
use swarm_plan_core::stack::{Service, Stack};

use crate::rules::framework::rule::RuleContext;
use crate::rules::secrets::holder::{Holder, Holders};
use crate::rules::secrets::login::{Credential, CredentialForm, accounts};
use crate::rules::secrets::receivers::{Receiver, Receivers, written_value};
use crate::rules::secrets::secret_names::SecretNames;

/// The names in the finding about a password.
#[derive(Clone, Debug)]
pub(super) struct PasswordNames {
    pub holder: Option<Holder>,
    /// The service that has it, or the only one that gets it from an env file or an anchor.
    pub service: Option<String>,
    /// The variables of services that get it.
    pub receivers: Arc<[Receiver]>,
    /// The variable of the deploy that can replace it.
    pub variable: String,
    /// The Docker secret that can replace it.
    pub secret: String,
    /// Whether that secret also replaces another password, because one logs in to the account of the other.
    pub shares_secret: bool,
}

/// The names for all passwords of a stack.
struct StackNames {
    exposed: FxHashMap<Span, PasswordNames>,
    /// The secrets for the values that the deploy supplies, by service and variable.
    passed: FxHashMap<(String, String), String>,
}

impl PasswordNames {
    /// Returns the names for one of the stack's exposed secrets.
    pub(super) fn of(exposure: &Exposure, stack: &Stack, context: &RuleContext) -> Self {
        let known = StackNames::of(stack, context).exposed.get(&exposure.span);
        known.cloned().unwrap_or_else(|| {
            let mut names = Self::without_secret(exposure, None, &[]);
            names.secret = SecretNames::of(stack, context)
                .take(names.service.as_deref(), &names.subject(exposure));
            names
        })
    }

    /// Returns the variable that a secret can replace as a whole. That includes a login such as
    /// `NEO4J_AUTH: neo4j/hunter2`, whose name gives the password away.
    pub(super) fn replaceable(&self, exposure: &Exposure) -> Option<&str> {
        let holder = self.holder.as_ref()?;
        let is_named_so = exposure.leak.name.as_ref() == Some(&holder.name);
        (holder.is_only_password || is_named_so).then_some(&holder.name)
    }

    /// Returns the variable of [`Self::service`] that has the password. If the deploy passes it on, as in
    /// `POSTGRES_PASSWORD: ${DB_PASS}`, its name differs from that in the env file.
    pub(super) fn only_receiver(&self) -> Option<&Receiver> {
        if let [only] = &*self.receivers { Some(only) } else { None }
    }

    /// Returns the names that don't depend on the other passwords.
    fn without_secret(exposure: &Exposure, holder: Option<Holder>, receivers: &[Receiver]) -> Self {
        let only_service = if let [only] = receivers { Some(only.service.clone()) } else { None };
        Self {
            variable: as_variable(&natural_name(exposure, holder.as_ref())),
            holder,
            service: exposure.service.clone().or(only_service),
            receivers: receivers.into(),
            secret: String::new(),
            shares_secret: false,
        }
    }

    /// Returns what the secret is named after.
    fn subject(&self, exposure: &Exposure) -> String {
        let name = natural_name(exposure, self.holder.as_ref());
        name.trim_suffix("_FILE").to_owned()
    }

    /// Describes an exposed password as its service gets it, so that it can be matched with the account that it logs in
    /// to. Returns `None` without a [`Self::service`], or if no command, health check or receiver has it.
    ///
    /// A *receiver* is a variable of a service that gets the password, perhaps from an anchor or an env file.
    fn credential<'a>(
        &'a self,
        exposure: &'a Exposure,
        stack: &'a Stack,
        context: &RuleContext<'a>,
    ) -> Option<Credential<'a>> {
        let receiver = self.only_receiver();
        // A receiver can add to the password, as `postgres://shop:${PASS}@db` does.
        let is_whole = self.holder.as_ref().is_some_and(|it| it.is_only_password)
            && receiver.is_none_or(|it| !it.has_more);
        let form = match exposure.section {
            Section::Command => CredentialForm::Command,
            Section::Healthcheck => CredentialForm::HealthCheck,
            // No variable gets it, as when another file overrides it.
            _ if self.receivers.is_empty() => return None,
            _ if is_whole => CredentialForm::Variable,
            _ => CredentialForm::InValue,
        };
        let name = receiver.map(|it| &it.variable).or(exposure.leak.name.as_ref());
        let written = context.text(exposure.span);
        let is_escaped = has_escaped_dollar(exposure, stack, context);
        Some(Credential {
            service: stack.service(self.service.as_ref()?)?,
            name: name.map_or("", String::as_str),
            value: if is_escaped { written.replace("$$", "$").into() } else { written.into() },
            span: exposure.span,
            form,
        })
    }
}

/// Returns the name of the secret that can replace a `variable` whose value comes from the deploy.
pub(super) fn passed_secret(
    service: &Named<Service>,
    variable: &str,
    stack: &Stack,
    context: &RuleContext,
) -> String {
    let key = (service.name.value.clone(), variable.to_owned());
    let known = StackNames::of(stack, context).passed.get(&key).cloned();
    known.unwrap_or_else(|| {
        SecretNames::of(stack, context).take(Some(&service.name.value), variable)
    })
}

/// Whether a password is written with `$$` for `$`, so that its real value differs from its text.
///
/// That needs a place that Docker interpolates. It takes an env file, the file of a config and the default in
/// `${NAME:-default}` as they are, and doesn't read comments.
pub(super) fn has_escaped_dollar(
    exposure: &Exposure,
    stack: &Stack,
    context: &RuleContext,
) -> bool {
    let is_interpolated =
        stack.files.iter().any(|it| it.source == exposure.span.source && it.interpolated.is_some());
    let written = context.text(exposure.span);
    // In `$$abc`, the span of the password starts at the second `$`.
    let before = context.whole_text(exposure.span).get(..exposure.span.start()).unwrap_or_default();
    let starts_escaped = written.starts_with('$') && before.ends_with('$');
    is_interpolated
        && !exposure.leak.in_default
        && exposure.section != Section::Comment
        && (starts_escaped || written.contains("$$"))
}

impl StackNames {
    fn of<'a>(stack: &'a Stack, context: &RuleContext) -> &'a Self {
        stack.context.secret_variables.get_or_init(|| {
            let mut secrets = SecretNames::of(stack, context);
            let exposed = name_exposed(&mut secrets, stack, context);
            Self { exposed, passed: name_passed(&mut secrets, stack, context) }
        })
    }
}

/// Chooses a variable and a Docker secret to suggest for each password that is written in plain text. The result is
/// indexed by the span of the password.
fn name_exposed(
    secrets: &mut SecretNames,
    stack: &Stack,
    context: &RuleContext,
) -> FxHashMap<Span, PasswordNames> {
    if stack.exposures.is_empty() {
        return FxHashMap::default();
    }

    let holders = Holders::of(stack, context);
    let receivers = Receivers::of(stack, context);
    let describe = |exposure| {
        let holder = holders.find(exposure, context);
        let receivers = receivers.find(exposure, holder.as_ref(), stack);
        (exposure, PasswordNames::without_secret(exposure, holder, receivers))
    };
    let mut passwords: Vec<_> = stack.exposures.iter().map(describe).collect();
    // Names are handed out in order. Passwords that no service's variable receives, such as overridden ones, go last.
    passwords.sort_by_key(|(_, names)| names.receivers.is_empty());

    choose_variables(&mut passwords, stack, context);
    choose_secrets(&mut passwords, secrets, stack, context);
    // The map keeps the last entry for a span, so reversing makes the first one win.
    passwords.into_iter().rev().map(|(exposure, names)| (exposure.span, names)).collect()
}

/// Renames the variable suggested for a password if it already stands for another value. If `PASSWORD` is taken, the
/// service `db` gets `DB_PASSWORD`, or else `PASSWORD` with a number.
fn choose_variables(
    passwords: &mut [(&Exposure, PasswordNames)],
    stack: &Stack,
    context: &RuleContext,
) {
    // The password for which each name stands. `None` reserves the variables that the stack interpolates.
    let mut values: FxHashMap<String, Option<&str>> =
        stack.variables.iter().map(|it| (it.name.clone(), None)).collect();
    for (number, (exposure, names)) in (1..).zip(passwords) {
        let value = Some(context.text(exposure.span));
        let variable = &names.variable;
        let of_service = names.service.as_ref().map(|it| as_variable(&format!("{it}_{variable}")));
        let mut candidates = [Some(variable.clone()), of_service].into_iter().flatten();
        // Claim the first name that is unused, or already stands for the same password.
        let free = candidates.find(|it| *values.entry(it.clone()).or_insert(value) == value);
        names.variable = free.unwrap_or_else(|| format!("{variable}_{number}"));
    }
}

/// Chooses the name of the Docker secret to suggest for each password. A client shares the secret of the account that
/// it logs in to, and any other password gets its own.
fn choose_secrets(
    passwords: &mut [(&Exposure, PasswordNames)],
    secrets: &mut SecretNames,
    stack: &Stack,
    context: &RuleContext,
) {
    let credentials: Vec<_> = passwords
        .iter()
        .map(|(exposure, names)| names.credential(exposure, stack, context))
        .collect();
    // For each password of a client, the index of the password of its account.
    let accounts = accounts(&credentials, stack, context);

    // First name all that aren't clients. If files repeat a service's setting with the same password, it gets one
    // secret.
    let mut by_setting = FxHashMap::default();
    for ((exposure, names), _) in
        passwords.iter_mut().zip(&accounts).filter(|(_, account)| account.is_none())
    {
        let subject = names.subject(exposure);
        let mut take = || secrets.take(names.service.as_deref(), &subject);
        let secret = match names.service.clone().zip(names.holder.as_ref()) {
            Some((service, holder)) => {
                let setting =
                    (service, holder.name.clone(), subject.clone(), context.text(exposure.span));
                by_setting.entry(setting).or_insert_with(take).clone()
            }
            None => take(),
        };
        names.secret = secret;
    }

    // Then give each client the secret of its account.
    for (client, account) in accounts.into_iter().enumerate() {
        let Some(account) = account else { continue };
        let secret = passwords[account].1.secret.clone();
        passwords[client].1.secret = secret;
        passwords[client].1.shares_secret = true;
        passwords[account].1.shares_secret = true;
    }
}

/// Chooses the Docker secret to suggest for each variable whose value comes from the deploy, such as
/// `DB_PASSWORD: ${PASS}`. The result is indexed by the service and the variable.
fn name_passed(
    secrets: &mut SecretNames,
    stack: &Stack,
    context: &RuleContext,
) -> FxHashMap<(String, String), String> {
    let credentials: Vec<_> = stack
        .services
        .iter()
        .flat_map(|service| {
            service.environment.iter().filter_map(move |it| as_passed(service, it, context))
        })
        .map(Some)
        .collect();
    // For each password of a client, the index of the password of the account that it logs in to.
    let accounts = accounts(&credentials, stack, context);

    // A client gets no secret of its own, and shares that of its account.
    let own_secrets = credentials.iter().flatten().zip(&accounts).map(|(credential, account)| {
        account
            .is_none()
            .then(|| secrets.take(Some(&credential.service.name.value), credential.name))
    });
    let own_secrets: Vec<_> = own_secrets.collect();
    let named = credentials.iter().flatten().enumerate().filter_map(|(index, credential)| {
        let secret = own_secrets[accounts[index].unwrap_or(index)].clone()?;
        Some(((credential.service.name.value.clone(), credential.name.to_owned()), secret))
    });
    named.collect()
}

/// Returns a `variable` of a stack file, if its value comes from the deploy.
fn as_passed<'a>(
    service: &'a Named<Service>,
    variable: &'a Variable,
    context: &RuleContext<'a>,
) -> Option<Credential<'a>> {
    let (name, span) = (variable.name.as_str(), variable.place.span);
    let value: Cow<str> = if variable.from_shell || variable.value.is_none() {
        format!("${{{name}}}").into()
    } else {
        written_value(context.text(span), name).into()
    };
    let is_passed = variable.env_file.is_none() && value.contains('$');
    is_passed.then_some(Credential { service, name, value, span, form: CredentialForm::Variable })
}

/// Returns the name after which the variable and the Docker secret that replace a password are named. That is `S3_KEY`
/// for the value of `S3_KEY`, and `DB_URL_PASSWORD` for the password in `DB_URL`.
///
/// The `holder` is the variable, label or option in whose value the password is written.
fn natural_name(exposure: &Exposure, holder: Option<&Holder>) -> String {
    let leak = &exposure.leak;
    let suffix = match (leak.kind, &leak.name) {
        // The secret has a name of its own.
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
