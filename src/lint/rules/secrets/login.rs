//! Finds the account that a password logs in to. The two have to stay equal, so they get one Docker secret.
//!
//! Equal values alone show nothing: someone who uses `admin123` everywhere should end up with separate secrets.

use std::borrow::Cow;

use rustc_hash::FxHashMap;
use swarm_plan_core::image::Kind;
use swarm_plan_core::source::{Named, Span};
use swarm_plan_core::stack::file_support::file_support;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::calls::ServiceCall;
use crate::behavior::services::{known_env_value, recognized_image};
use crate::rules::framework::rule::RuleContext;

/// The ends of the names of passwords, with the longest first.
const PASSWORD_ENDINGS: [&str; 4] = ["PASSWORD", "PASSWD", "PASS", "PWD"];

/// The ends of the names of addresses, with the longest first.
const ADDRESS_ENDINGS: [&str; 9] =
    ["HOSTNAME", "ADDRESS", "SERVER", "HOSTS", "ADDR", "HOST", "DSN", "URI", "URL"];

/// A password as one service has it.
pub(super) struct Credential<'a> {
    pub service: &'a Named<Service>,
    /// Its variable or option. Empty if it has none.
    pub name: &'a str,
    /// The password, or the expression that supplies it, such as `${DB_PASSWORD}`.
    pub value: Cow<'a, str>,
    pub span: Span,
    pub form: CredentialForm,
}

/// How a service has a password.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum CredentialForm {
    /// It is the whole value of a variable.
    Variable,
    /// It is inside the value of a variable, as in a URL.
    InValue,
    Command,
    HealthCheck,
}

/// Matches the passwords of clients with the accounts that they log in to, so that both can get one Docker secret. For
/// example, `DB_PASSWORD` next to `DB_HOST: db` logs in to the `POSTGRES_PASSWORD` of `db`, if their values are equal.
///
/// Returns, for each of the `credentials`, the index of its account. That is `None` unless exactly one account fits.
pub(super) fn accounts(
    credentials: &[Option<Credential>],
    stack: &Stack,
    context: &RuleContext,
) -> Vec<Option<usize>> {
    // The accounts, by the name of their service and their password.
    let mut by_server: FxHashMap<(&str, &str), Vec<(usize, &Credential)>> = FxHashMap::default();
    for (index, credential) in credentials.iter().enumerate() {
        if let Some(account) = credential.as_ref().filter(|it| it.is_account(context)) {
            by_server
                .entry((&account.service.name.value, &account.value))
                .or_default()
                .push((index, account));
        }
    }

    let account_of = |client: &Credential| {
        // A client whose secret needs more than the password, such as a whole URL, can't share that of the account.
        if by_server.is_empty() || !client.fits_plain_secret() || client.is_account(context) {
            return None;
        }
        let user = client.user(context);
        let mut candidates = Vec::new();
        for (server, is_for_address) in client.servers(stack, context) {
            let accounts = by_server.get(&(server, &*client.value)).into_iter().flatten();
            let fitting = accounts.filter(|(_, account)| {
                let is_other_user =
                    user.zip(account.user(context)).is_some_and(|(one, other)| one != other);
                // The password must belong to the server's address, or have the same name as on the server, as
                // phpMyAdmin's does next to `PMA_HOST`.
                (is_for_address || account.name == client.name) && !is_other_user
            });
            candidates.extend(fitting.map(|(index, _)| *index));
        }
        candidates.sort_unstable();
        candidates.dedup();
        if let [only] = candidates[..] { Some(only) } else { None }
    };
    credentials.iter().map(|it| account_of(it.as_ref()?)).collect()
}

impl Credential<'_> {
    /// Whether it sets the password of an account on a well-known server, as `POSTGRES_PASSWORD` and `--requirepass` do.
    fn is_account(&self, context: &RuleContext) -> bool {
        let is_setting = matches!(self.form, CredentialForm::Variable | CredentialForm::Command);
        is_setting
            && self.name_without_ending().is_some()
            && recognized_image(self.service)
                .is_some_and(|it| it.is_stateful() || it.product.kind == Kind::Cache)
            && self.fits_plain_secret()
            && !context
                .calls_of(self.service)
                .iter()
                .any(|it| it.own_service().is_none() && self.is_for(it))
    }

    /// Whether its secret has nothing but the password. The file of `DATABASE_URL_FILE` needs the whole URL.
    fn fits_plain_secret(&self) -> bool {
        let reader = file_support(self.service, self.name).reader();
        reader.is_none_or(|it| self.form != CredentialForm::InValue && it.format.is_none())
    }

    /// Returns the services of the stack that it might log in to, each with whether the address belongs to this password.
    fn servers<'s>(&'s self, stack: &Stack, context: &RuleContext<'s>) -> Vec<(&'s str, bool)> {
        let calls = context.calls_of(self.service).iter();
        let called = calls.filter_map(|call| {
            let server = &call.target()?.service;
            (server.stack == stack.context.stack_name)
                .then(|| (server.service.as_str(), self.is_for(call)))
        });
        let itself = (self.form == CredentialForm::HealthCheck)
            .then_some((self.service.name.as_str(), true));
        called.chain(itself).collect()
    }

    /// Whether this password belongs to the address in a `call`. It does if both are in one value, such as a URL, or if
    /// their names match, as `DB_PASSWORD` and `DB_HOST` do.
    fn is_for(&self, call: &ServiceCall) -> bool {
        if call.place.span.contains(self.span) {
            return true;
        }

        // Reduce a name such as `DB_HOST` or `DB_SERVER_URL` to `DB`.
        let setting = call.setting.to_ascii_uppercase();
        let mut address_prefix = setting.as_str();
        while let Some(shorter) =
            ADDRESS_ENDINGS.iter().find_map(|it| address_prefix.strip_suffix(it))
        {
            address_prefix = shorter.trim_end_matches(['_', '.', '-']);
        }
        // An address in a plain argument has no name to compare.
        let Some(password_prefix) = self.name_without_ending().filter(|_| !setting.is_empty())
        else {
            return false;
        };
        let rest = password_prefix
            .to_ascii_uppercase()
            .strip_prefix(address_prefix)
            .map(|it| it.replace(['_', '.', '-'], ""));
        match rest.as_deref() {
            // That includes a bare `PASSWORD` beside `HOST`, as Odoo has them.
            Some("") => true,
            // As in `REDIS_HOST_PASSWORD`. Beside a bare `HOST`, `ADMIN_PASSWORD` is that of the application itself.
            Some("ADMIN" | "HOST" | "ROOT" | "USER") => !address_prefix.is_empty(),
            _ => false,
        }
    }

    /// Returns `DB_` for `DB_PASSWORD`, and `None` for a name such as `DB_ENCRYPTION_KEY`.
    fn name_without_ending(&self) -> Option<&str> {
        let name = self.name.to_ascii_uppercase();
        let start = PASSWORD_ENDINGS.iter().find_map(|it| name.strip_suffix(it))?;
        self.name.get(..start.len())
    }

    /// Returns the user whose password it is, if the service says so.
    fn user<'s>(&'s self, context: &RuleContext<'s>) -> Option<&'s str> {
        if self.form == CredentialForm::InValue {
            let before =
                context.whole_text(self.span).get(..self.span.start())?.strip_suffix(':')?;
            return before.rsplit(['/', '"', '\'', ' ', '=']).next().filter(|it| !it.contains('$'));
        }

        let start = self.name_without_ending()?;
        let names = ["USER", "USERNAME", "user", "username"].map(|it| format!("{start}{it}"));
        if let Some(user) = names.iter().find_map(|it| known_env_value(self.service, it)) {
            return Some(user.as_str());
        }
        start.ends_with("ROOT_").then_some("root")
    }
}
