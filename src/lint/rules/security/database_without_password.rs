//! Detects a database that has a published port but no password.
//!
//! ## Why
//!
//! Redis, Valkey, MongoDB and memcached don't require a password by default. If you publish the port, anyone who
//! can reach one of your nodes can read, change or delete all the data. Attackers constantly scan for such
//! databases.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   cache:
//!     image: redis:7.4
//!     ports: ["6379:6379"]
//! ```
//!
//! ## Fix
//!
//! Remove `ports`, and put the database on the same network as its clients, such as `web` here. Services that share a
//! network don't need published ports to reach each other. If clients outside the swarm need the port, set a password
//! instead.
//!
//! ```yaml good
//! services:
//!   cache:
//!     image: redis:7.4
//!     networks: [inner]
//!   web:
//!     image: example/shop:4.2
//!     networks: [inner]
//! networks:
//!   inner: {}
//! ```
//!
//! The Redis image has no variable for a password. Add a secret to the service, and pass it to `--requirepass` in
//! `command`. The start script in front of `redis-server` keeps the server from running as root:
//!
//! ```sh
//! sh -c 'exec docker-entrypoint.sh redis-server \
//!   --requirepass "$$(cat /run/secrets/redis_password)"'
//! ```
//!
//! ## Source
//!
//! The images' pages on Docker Hub. Redis: "if you expose the port outside of your host, it will be
//! open without a password to anyone".

use swarm_plan_core::image::{RecognizedImage, is_open, parse_tag_version};
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::model::Text;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::execution::{commands, serves_data_on};
use crate::behavior::files::may_exist;
use crate::behavior::services::{
    command_line, has_unknown_option, has_unknown_variable, published_port_location,
    recognized_image, resolved_image_text,
};
use crate::rules::advice::{SuggestedAction, keep_port_for_daemon};
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact, RuleTag};
use crate::rules::shared::built::unmodified_image_assumption;

pub(crate) const RULE: Rule = Rule {
    id: "database-without-password",
    summary: "published database has no password",
    group: Group::Security,
    severity: Severity::Error,
    impact: RuleImpact::Exposes,
    check: Check::Service(check),
    can_be_info: true,
    tags: &[RuleTag::NeedsVisitors],
    ..Rule::DEFAULT
};

/// Reports each published data port of a database that asks for no password, judging by its command and its
/// variables.
fn check(service: &Named<Service>, _: &Stack, context: &mut RuleContext) {
    let Some((image, known)) = resolved_image_text(service).zip(recognized_image(service)) else {
        return;
    };
    let command = service.command.iter().flatten().map(|it| it.value.as_str());
    let variables = service.environment.iter().map(|it| it.name.value.as_str());
    let line = commands(service);
    // A command can set a variable too, as in `sh -c 'PASSWORD=… server'`.
    let variables = variables.chain(line.assignments.iter().map(|it| it.text.as_str()));

    // An entrypoint, a mounted configuration file or an unknown value could set a password that we can't see.
    let may_have_password = service.entrypoint.is_some()
        || known.program().open.iter().flat_map(|it| &it.files).any(|it| may_exist(service, it))
        || has_unknown_option(service)
        || has_unknown_variable(service);
    // Redis in protected mode refuses outside clients even without a password. `is_open` asks our table whether this
    // image runs without a login, given these options and variable names.
    if may_have_password
        || is_in_protected_mode(service, &known)
        || restricts_default_user(service, &known)
        || !is_open(&image.value, command, variables)
    {
        return;
    }

    let advice = password_advice(service, &known, context);
    let serves = |it: u32| serves_data_on(service, known.program(), it);
    for port in
        service.ports.iter().filter(|port| port.target.as_ref().is_some_and(|it| serves(it.value)))
    {
        let help = keep_port_for_daemon(port, context)
            .unwrap_or_else(|| {
                SuggestedAction::ClosePort(port, context).help_with_caveats("remove the port")
            })
            .or(SuggestedAction::RequireLogin.help_with_caveats(advice.clone()));
        let message = format!(
            "anyone who can reach a node can read and delete the data of {}",
            known.product.speaks
        );
        context
            .draft()
            .assuming(unmodified_image_assumption(service))
            .report(published_port_location(port), message)
            .note(format!(
                "The port is published, and {} does not ask for a password.",
                known.product.speaks
            ))
            .help(help);
    }
}

/// Whether Redis has `--protected-mode yes`, with which it accepts only local clients until it has a password.
fn is_in_protected_mode(service: &Service, known: &RecognizedImage) -> bool {
    let line = commands(service);
    let words: Vec<_> = line.words().flat_map(|it| it.text.split_whitespace()).collect();
    let setting = words.windows(2).rfind(|it| it[0] == "--protected-mode");

    // Before Redis 7, any `bind` turns the protection off.
    let is_before_7 =
        known.tag.is_some_and(|tag| parse_tag_version(tag).first().is_some_and(|it| *it < 7));
    setting.is_some_and(|it| it[1].eq_ignore_ascii_case("yes"))
        && !(is_before_7 && words.contains(&"--bind"))
}

/// Whether `--user default …` makes Redis ask for a password. That option starts from a user who is off and has no
/// valid password, so only `on` with `nopass` opens the server again. Other users leave the default one open.
fn restricts_default_user(service: &Service, known: &RecognizedImage) -> bool {
    let line = commands(service);
    let words: Vec<_> = line.words().flat_map(|it| it.text.split_whitespace()).collect();
    let start = words.windows(2).position(|it| it == ["--user", "default"]);
    let Some(start) = start.filter(|_| known.product.speaks == "Redis") else { return false };

    // A later rule replaces an earlier one. `>` adds a password, and `#` the hash of one.
    let rules: Vec<_> =
        words[start + 2..].iter().copied().take_while(|it| !it.starts_with("--")).collect();
    let switch = rules.iter().rfind(|it| matches!(**it, "on" | "off"));
    let login = rules.iter().rfind(|it| **it == "nopass" || it.starts_with(['>', '#']));
    (switch, login) != (Some(&"on"), Some(&"nopass"))
}

/// Says how to give a database a password. Redis ignores variables such as `REDIS_PASSWORD`, which people try first.
fn password_advice(service: &Service, known: &RecognizedImage, context: &RuleContext) -> Help {
    let with_option = |server: &str| {
        // Without an option such as `--appendonly yes`, Redis would start without its data.
        let (options, reminder) = match plain_options(service, context) {
            Some(options) => (options, ""),
            None => (vec!["OPTIONS"], ", with your current options in place of `OPTIONS`"),
        };
        let start = [&[server], options.as_slice()].concat().join(" ");
        let read = format!(
            "read that secret with `command: sh -c 'exec docker-entrypoint.sh {start} \
             --requirepass \"$$(cat /run/secrets/NAME)\"'`{reminder}"
        );
        vec!["create a Docker secret for it, and list it under `secrets`".to_owned(), read]
    };
    let steps = match (known.name(), known.program().origin()) {
        ("redis", _) => with_option("redis-server"),
        ("valkey/valkey", _) => with_option("valkey-server"),
        // Other images that are based on Redis, whose start command isn't known here.
        (_, "redis") => {
            vec![
                "set `requirepass` in a configuration file that you mount as a Docker secret"
                    .to_owned(),
            ]
        }
        _ => vec!["set a password from a Docker secret".to_owned()],
    };
    Help::in_steps("require a password", steps)
}

/// Returns the options that a service gives to Redis, or `None` if they can't be copied into a shell command, because
/// they need quotes, come from a variable or can hold a password.
fn plain_options<'a>(service: &'a Service, context: &RuleContext) -> Option<Vec<&'a str>> {
    let is_plain = |word: &Text| {
        !word.is_empty()
            && word.chars().all(|it| it.is_ascii_alphanumeric() || "-_./".contains(it))
            && !["auth", "pass"].iter().any(|it| word.contains(it))
            && !context.text(word.span()).contains('$')
    };
    let words = command_line(service).map(|it| it.value.as_str());
    let options: Vec<_> = words.skip_while(|it| it.ends_with("-server")).collect();

    let has_only_options = options.first().is_none_or(|it| it.starts_with("--"));
    (has_only_options && command_line(service).all(is_plain)).then_some(options)
}
