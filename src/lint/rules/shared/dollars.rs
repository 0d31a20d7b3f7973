//! Detects dollar signs that are meant for the container and must not be interpolated by
//! `docker stack deploy`.

use swarm_plan_core::secret::HASH_PREFIXES;
use swarm_plan_core::source::Span;
use swarm_plan_core::stack::model::{Text, Variable};
use swarm_plan_core::stack::{Stack, VariableUse};
use swarm_plan_core::value::shell::is_shell;

use crate::behavior::execution::shell_script;
use crate::behavior::message_format::backticked;
use crate::rules::framework::edit::Patch;
use crate::rules::framework::rule::RuleContext;

/// The minimum length in bytes of a hash whose prefix starts with a digit.
const SHORTEST: usize = 20;

/// A hashed password whose dollar signs are not doubled.
pub(crate) struct PasswordHash {
    pub span: Span,
    /// The prefix of the hash, with its dollar signs doubled.
    scheme: String,
    /// Whether it is in a label with the users of Traefik.
    is_of_traefik: bool,
}

impl PasswordHash {
    /// Returns the password hash around a text that Docker takes for a variable. For example, `at` is the `$salt` in
    /// `$apr1$salt$hash`.
    ///
    /// The result extends to the end of the word, so it covers the rest of a comma-separated list of users.
    pub(crate) fn around(at: Span, context: &RuleContext) -> Option<Self> {
        let text = context.whole_text(at);
        let is_end = |c: char| c.is_whitespace() || matches!(c, '"' | '\'' | '`' | '{' | '}');
        let start = text[..at.start()].rfind(is_end).map_or(0, |it| it + 1);
        let end = text[at.start()..].find(is_end).map_or(text.len(), |it| at.start() + it);
        let word = text.get(start..end)?;
        let (from, scheme) =
            HASH_PREFIXES.iter().filter_map(|it| Some((word.find(it)?, *it))).min()?;
        let span = Span::new(at.source, start + from, end);

        // Some prefixes have a digit after the `$`. A short word such as `$1$2` is more likely a script's arguments.
        let is_short = scheme.as_bytes()[1].is_ascii_digit() && end - span.start() < SHORTEST;
        // A variable before the prefix, as in `$USER:$apr1$…`, is a real one.
        let is_in_hash = !is_short && span.start() <= at.start();

        // The name of a Traefik label is in the same word (`name=value`), or in the one before it (`name: value`).
        let mut words = text[..span.start()].split_whitespace().rev().take(2);
        let is_of_traefik = words.any(|it| it.to_ascii_lowercase().contains(".basicauth.users"));
        is_in_hash.then(|| Self { span, is_of_traefik, scheme: scheme.replace('$', "$$") })
    }

    /// Returns advice that shows only the prefix, because the rest of the hash is secret.
    pub(crate) fn help(&self) -> String {
        let file = if self.is_of_traefik {
            "use `basicauth.usersfile`, and give Traefik that file as a Docker secret; until then, "
        } else {
            ""
        };
        format!(
            "{file}double each dollar sign of the hash: {}",
            backticked(&format!("{}…", self.scheme))
        )
    }
}

/// Returns a patch that doubles each dollar sign in `span` that is not escaped.
pub(crate) fn doubled(span: Span, context: &RuleContext) -> Option<Patch> {
    let bytes = context.whole_text(span).as_bytes();
    let is_odd =
        |at: usize| bytes[..=at].iter().rev().take_while(|it| **it == b'$').count() % 2 == 1;
    let alone = span.range().filter(|&at| bytes.get(at + 1) != Some(&b'$') && is_odd(at));
    let insert = |at: usize| Patch::raw(Span::new(span.source, at, at), "$");
    alone.map(insert).map(Some).reduce(|all, it| all?.and(it?)).flatten()
}

/// Returns whether an unset variable is really part of a password hash, or a variable of the
/// container.
pub(crate) fn is_meant_for_container(
    it: &VariableUse,
    stack: &Stack,
    context: &RuleContext,
) -> bool {
    if it.is_set || it.has_default || it.is_required {
        return false;
    }
    PasswordHash::around(it.span, context).is_some() || is_of_container(it, stack, context)
}

/// Returns whether a command uses a variable that the container's environment or the command itself
/// sets.
fn is_of_container(it: &VariableUse, stack: &Stack, context: &RuleContext) -> bool {
    let [section, name, rest @ ..] = it.path.as_slice() else { return false };
    let key = rest.first().map(String::as_str);
    let is_command = matches!(key, Some("command" | "entrypoint"))
        || (key == Some("healthcheck") && rest.get(1).is_some_and(|it| it == "test"));
    if section != "services" || !is_command {
        return false;
    }
    let Some(service) = stack.service(name) else { return false };

    // If the container's value is interpolated too, the variable is expected at deploy time.
    let given = |own: &Text| !own.place.is_interpolated();
    let has = |own: &Variable| own.name.value == it.name && own.value.as_ref().is_some_and(given);
    service.environment.iter().any(has) || sets_variable(context.text(it.place.span), &it.name)
}

/// Whether the stack file shows that a shell in the container reads the command or health check that has this
/// `variable`. It takes a shell to expand `$$NAME` there.
pub(crate) fn is_read_by_shell(
    variable: &VariableUse,
    stack: &Stack,
    context: &RuleContext,
) -> bool {
    // The path is like `services.web.command`.
    let [_, name, key, ..] = variable.path.as_slice() else { return false };
    let Some(service) = stack.service(name) else { return false };
    // Assume that a text which assigns the variable, as in `for NAME in …`, is a shell script.
    if sets_variable(context.text(variable.place.span), &variable.name) {
        return true;
    }

    if key == "healthcheck" {
        let words: Vec<_> =
            service.healthcheck.iter().flat_map(|it| &it.test).map(|it| it.as_str()).collect();
        // The check is in shell form, or starts a shell itself, as `[CMD, sh, -c, …]` does.
        return words.first() == Some(&"CMD-SHELL")
            || words.windows(2).any(|pair| is_shell(pair[0]) && pair[1].starts_with('-'));
    }
    // The script can be one item of a list, or a part of a `command` that is written as one string.
    let is_script = |word: &Text| {
        word.span().contains(variable.span) || variable.place.span.contains(word.span())
    };
    shell_script(service).is_some_and(|script| is_script(script.text))
}

/// Whether a script assigns a variable, or fills it with `for` or `read`.
fn sets_variable(script: &str, name: &str) -> bool {
    let words: Vec<&str> =
        script.split_whitespace().map(|it| it.trim_start_matches(['(', '"', '\'', ';'])).collect();
    let is_assignment = |word: &&str| word.strip_prefix(name).is_some_and(|it| it.starts_with('='));

    words.iter().any(is_assignment)
        || words.windows(2).any(|pair| matches!(pair, ["for" | "read", own] if *own == name))
}
