//! Detects an admin interface or database that accepts connections without authentication.
//!
//! ## Why
//!
//! Anyone who can connect to the service can use it without a password. That includes every service on the same
//! network and, if the port is published, anyone who can reach one of your nodes.
//!
//! ## Example
//!
//! With the `trust` method, PostgreSQL never asks for a password.
//!
//! ```yaml bad
//! services:
//!   db:
//!     image: postgres:17
//!     environment: {POSTGRES_HOST_AUTH_METHOD: trust}
//! ```
//!
//! ## Fix
//!
//! Remove `POSTGRES_HOST_AUTH_METHOD`, and give PostgreSQL a password from a Docker secret.
//!
//! ```yaml good
//! services:
//!   db:
//!     image: postgres:17
//!     environment: {POSTGRES_PASSWORD_FILE: /run/secrets/db}
//!     secrets: [db]
//! secrets:
//!   db:
//!     external: true
//! ```
//!
//! ## Details
//!
//! Some applications have no authentication by default, including Prometheus, its exporters, the Docker registry
//! and Traefik 1. They are only reported if you publish the port of their interface.
//!
//! The severity depends on what is exposed:
//!
//! - Traefik's `--api.insecure` and Kong's admin API are errors if their port is published.
//! - `--api.insecure` is info-level if the dashboard has no published port, and no route without authentication.
//! - Metrics exporters, and services that can't be reached from outside the swarm, are info-level.
//!
//! ## Source
//!
//! The manuals of the programs.

use swarm_plan_core::image::program::{AdminOption, Role};
use swarm_plan_core::image::{
    has_role, is_node_agent, page_port, parse_tag_version, program_for_image, tag,
};
use swarm_plan_core::source::{Named, ValueLocation};
use swarm_plan_core::stack::field::FieldValue;
use swarm_plan_core::stack::file_support::{FileSupport, file_support};
use swarm_plan_core::stack::model::{Port, is_true};
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::message_format::backticked;
use crate::behavior::services::{
    backticked_name, has_unknown_option, published_port_location, resolved_image_text,
};
use crate::behavior::traefik::{
    TraefikLabels, TraefikNode, TraefikSection, arguments, effective_startup_options, labels_of,
    proxy_of, traefik_routing_table,
};
use crate::rules::advice::{SuggestedAction, keep_port_for_daemon};
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::{CostRole, Finding, Help, Stated};
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact, RuleTag};
use crate::rules::secrets::access_keys;
use crate::rules::security::routed_without_login::{has_no_login, may_be_protected};
use crate::rules::shared::start::default_arguments_step;
use crate::rules::shared::texts;

const ON: &[&str] = &["1", "on", "true", "yes"];

/// Variables that disable authentication, as `(name, insecure values, effect)`.
const VARIABLES: &[(&str, &[&str], &str)] = &[
    ("ALLOW_ANONYMOUS_LOGIN", ON, "lets anyone log in without a password"),
    ("ALLOW_EMPTY_PASSWORD", ON, "allows an empty password"),
    ("DISABLE_SECURITY_PLUGIN", ON, "disables authentication"),
    ("GF_AUTH_ANONYMOUS_ORG_ROLE", &["admin"], "makes anonymous visitors administrators"),
    ("MARIADB_ALLOW_EMPTY_ROOT_PASSWORD", ON, "lets `root` log in without a password"),
    ("MYSQL_ALLOW_EMPTY_PASSWORD", ON, "lets `root` log in without a password"),
    ("NEO4J_AUTH", &["none"], "disables authentication"),
    ("POSTGRES_HOST_AUTH_METHOD", &["trust"], "lets anyone connect without a password"),
    ("plugins.security.disabled", ON, "disables authentication"),
    ("xpack.security.enabled", &["false"], "disables authentication"),
];

/// Variables that set the address of an unauthenticated API, each with the API's ports.
const APIS: &[(&str, &[u32])] = &[("KONG_ADMIN_LISTEN", &[8001, 8444])];

/// How to turn on a login, by one of the options or variables that the table of programs lists under `open`.
const LOGINS: &[(&str, &[&str])] = &[
    (
        "DOZZLE_AUTH_",
        &[
            "set `DOZZLE_AUTH_PROVIDER=simple`",
            "mount the output of Dozzle's `generate` command as a secret at `/data/users.yml`",
        ],
    ),
    (
        "REGISTRY_AUTH",
        &[
            "set `REGISTRY_AUTH=htpasswd` and `REGISTRY_AUTH_HTPASSWD_REALM=registry`",
            "point `REGISTRY_AUTH_HTPASSWD_PATH` to a secret from `htpasswd -B`",
        ],
    ),
    ("web.config.file", &["pass a file with `basic_auth_users` to `--web.config.file`"]),
];

/// The port on which Traefik serves its dashboard without authentication.
const TRAEFIK: u32 = 8080;

pub(crate) const RULE: Rule = Rule {
    id: "insecure-admin-interface",
    summary: "admin interface does not ask for a password",
    group: Group::Security,
    severity: Severity::Warning,
    impact: RuleImpact::Exposes,
    check: Check::Several(&[Check::Service(check), Check::Service(check_published_page)]),
    can_be_info: true,
    can_rise_to: Some(Severity::Error),
    tags: &[RuleTag::NeedsVisitors],
    ..Rule::DEFAULT
};

fn check(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    check_variables(service, stack, context);
    check_apis(service, context);
    check_options(service, stack, context);
}

/// Reports the variables under `environment` that turn off a login, such as `POSTGRES_HOST_AUTH_METHOD: trust`. Those
/// from an `env_file` are not checked.
fn check_variables(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    for variable in service.environment.iter().filter(|it| it.env_file.is_none()) {
        let FieldValue::Known(value) = FieldValue::of(&variable.value) else { continue };
        let given = value.value.to_ascii_lowercase();
        let row = VARIABLES.iter().find(|(name, insecure, _)| {
            *name == variable.name.value && insecure.contains(&given.as_str())
        });
        let Some((name, _, what)) = row else { continue };

        let setting = backticked(&format!("{name}={given}"));
        let help =
            SuggestedAction::RequireLogin.help_with_caveats(password_help(service, name, &setting));
        report(
            value.place,
            &format!("{setting} {what}"),
            help,
            is_internal(service, stack),
            context,
        );
    }
}

/// Returns the help that turns on the login of Elasticsearch.
fn elasticsearch_help(service: &Service) -> Help {
    let in_file = "give it a password as a Docker secret in `ELASTIC_PASSWORD_FILE`";
    let password = match file_support(service, "ELASTIC_PASSWORD") {
        // Elasticsearch exits unless the secret has a certain `mode` and `uid`, which depend on its version.
        FileSupport::Reads(reader) => access_keys(&reader)
            .into_iter()
            .fold(in_file.to_owned(), |step, it| format!("{step}, with {it}")),
        // Without facts about the image, suggest what version 8 needs.
        FileSupport::Unknown => format!("{in_file}, with `mode: 0400` and `uid: \"1000\"`"),
        FileSupport::Lacks { .. } | FileSupport::Bypassed(_) => {
            "give it a password in `ELASTIC_PASSWORD`, from a variable of the deploy".to_owned()
        }
    };
    let health_check = has_anonymous_request(service).then_some(
        "make its health check log in as `elastic` with that password, or Swarm will stop every task",
    );

    // Before version 8, security is off by default.
    let steps = ["set `xpack.security.enabled=true`", &password].into_iter().chain(health_check).chain([
        "if it is a cluster, set up TLS between its nodes",
        "if Kibana uses it, set a password for `kibana_system` after the deploy, and give Kibana that user; \
         since version 8, it refuses `elastic`, and will be down until then",
    ]);
    Help::in_steps("turn on its login", steps)
}

/// Whether the health check of a service sends an HTTP request without credentials, which a new login can refuse.
fn has_anonymous_request(service: &Service) -> bool {
    let checks = service.healthcheck.iter().filter(|it| !is_true(&it.disable));
    let words: Vec<_> =
        checks.flat_map(|it| &it.test).flat_map(|it| it.split_whitespace()).collect();
    let is_login = |word: &&str| *word == "-u" || word.starts_with("--user") || word.contains('@');
    words.iter().any(|it| it.ends_with("curl") || it.ends_with("wget"))
        && !words.iter().any(is_login)
}

/// Returns the further step of a help that turns on a login, if that can break the health check.
fn health_check_step(service: &Service) -> Option<&'static str> {
    has_anonymous_request(service).then_some("its health check might then need credentials too")
}

/// Returns the help that replaces a `setting` of the variable `name` with a password.
fn password_help(service: &Service, name: &str, setting: &str) -> Help {
    if name.starts_with("xpack") {
        return elasticsearch_help(service);
    }

    let action = format!("remove {setting}, and require a password from a Docker secret");
    // These images apply their variables only to an empty data directory.
    let is_stored = ["MARIADB", "MYSQL", "POSTGRES"].iter().any(|it| name.starts_with(it));
    let action = if is_stored { format!("{action}, also in the running database") } else { action };
    // These settings protect the whole HTTP server of OpenSearch.
    let protects_http = name.to_ascii_lowercase().contains("security");
    Help::from(action).and_maybe(health_check_step(service).filter(|_| protects_http))
}

/// Reports an admin API without a login that a variable such as `KONG_ADMIN_LISTEN` opens on a published port.
fn check_apis(service: &Named<Service>, context: &mut RuleContext) {
    for (name, ports) in APIS {
        let variable = service.environment.iter().find(|it| it.name.value == *name);
        let Some(address) = variable.and_then(|it| it.value.as_ref()) else { continue };
        // Nobody else can reach listeners that are `off` or on a loopback address, and an unknown one may be either.
        if FieldValue::of(address).is_unknown() || address.value.split(',').all(is_inner) {
            continue;
        }

        if let Some(port) = ports.iter().find(|it| is_published(service, **it))
            && let Some(help) = closing_help(service, *port, context)
        {
            context
                .report(address, format!("anyone can use the admin API on port {port}"))
                .help(help)
                .at_least(Severity::Error);
        }
    }
}

/// Whether a listener is off, or only the container itself can reach it.
fn is_inner(address: &str) -> bool {
    ["127.", "localhost", "[::1]", "off"]
        .iter()
        .any(|start| address.trim_start().starts_with(start))
}

/// Reports the options that open a page or an API without a login, such as `--api.insecure` of Traefik.
///
/// The finding is info if the service has no published port and no Traefik labels, or if the Traefik dashboard's port
/// is neither published nor routed to. It is an error if the dashboard's port is published.
fn check_options(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    for (option, written) in &effective_startup_options(service, stack) {
        // An option without a value is switched on.
        let (name, value) = option.split_once('=').unwrap_or((option, "true"));
        if value != "true" {
            continue;
        }

        let setting = backticked(&format!("--{name}"));
        // Three kinds of option count: Traefik's `api.insecure`, `no-auth` for any image, and those that our table
        // lists for this image. `opening` returns one of the last only if the port that it opens is published.
        let is_dashboard = name == "api.insecure";
        let (what, help) = if is_dashboard {
            (
                "opens the Traefik dashboard without a password",
                dashboard_help(service, stack, context),
            )
        } else if name == "no-auth" {
            (
                "disables authentication",
                SuggestedAction::RequireLogin
                    .help_with_caveats(format!("remove {setting}, and set a password")),
            )
        } else if let Some(opened) = opening(service, name) {
            (
                opened.effect.as_str(),
                Help::from(format!("remove {setting}")).or_maybe(closing_help(
                    service,
                    opened.port,
                    context,
                )),
            )
        } else {
            continue;
        };

        let place = texts::word(written, context);
        // `TRAEFIK` is the port of the dashboard. A proxy usually publishes other ports, so this one is tested by
        // itself. `is_routed_to` doesn't count routers with middlewares, which may ask for a login.
        let is_closed = is_dashboard
            && !is_published(service, TRAEFIK)
            && !is_routed_to(service, TRAEFIK, stack);
        let is_internal = is_closed || is_internal(service, stack);
        let finding = report(place, &format!("{setting} {what}"), help, is_internal, context);
        if is_dashboard && is_published(service, TRAEFIK) {
            finding.at_least(Severity::Error);
        }
    }
}

/// Returns the steps that put the dashboard of Traefik behind a login.
fn dashboard_help(service: &Named<Service>, stack: &Stack, context: &RuleContext) -> Help {
    let proxy = proxy_of(service, stack);
    let form = proxy.as_ref().map_or_default(|it| it.form);
    let switch = format!(
        "replace {} with {}",
        form.name("api.insecure"),
        form.option("api.dashboard", "true")
    );

    let router = dashboard_router(service, stack);
    let help = match router {
        Some((router, is_protected)) => {
            // Without the option, the dashboard is no longer on its port.
            let closing = published_entry(service, TRAEFIK).map(|it| {
                SuggestedAction::ClosePort(it, context).sentence_with_caveats(remove_port(TRAEFIK))
            });
            use_router(switch, &router.name, is_protected).and_maybe(closing)
        }
        None => add_router(&switch, service, stack),
    };

    // These steps edit the option, and the router if it has no login. If either is in a config, that needs a new name.
    let option = proxy.as_ref().and_then(|it| it.options.get("api.insecure"));
    let open_router = router.filter(|(_, is_protected)| !is_protected);
    let edited_places = [option.map(|it| &it.value_at), open_router.map(|(it, _)| &it.name_at)];
    let place_in_config = edited_places.into_iter().flatten().find(|it| it.file().is_some());
    match place_in_config {
        Some(place) => place.advise(help, stack),
        None => help,
    }
}

/// Returns the help that leaves the dashboard to an existing `router`, after the step that `switch`es the option.
fn use_router(switch: String, router: &str, is_protected: bool) -> Help {
    let router = backticked(router);
    let step = if is_protected {
        format!(
            "open the dashboard through the existing router {router}, which should require authentication"
        )
    } else {
        format!(
            "add a middleware with `basicauth.usersfile`, whose file is a Docker secret, to the existing router \
             {router}, which has no login"
        )
    };
    Help::in_steps("serve the dashboard only through its router", [switch, step])
}

/// Like [`use_router`], for a dashboard that has no router yet.
fn add_router(switch: &str, service: &Named<Service>, stack: &Stack) -> Help {
    let steps = [
        switch,
        "replace its port with a router to `api@internal`",
        "protect that router with `basicauth.usersfile`, whose file is a Docker secret",
    ];
    // Traefik drops the labels of a service without a port, even if no router uses it.
    let lacks_port = labels_of(service, stack).is_none_or(|it| it.balancers().next().is_none());
    Help::in_steps("serve the dashboard behind a login", steps).and_maybe(lacks_port.then_some(
        "if the router is in labels, also add `traefik.enable=true` and \
         `traefik.http.services.dashboard.loadbalancer.server.port=8080`",
    ))
}

/// Returns the option to stop publishing a `port` of the container, with its costs.
fn closing_help(service: &Service, port: u32, context: &RuleContext) -> Option<Help> {
    let published = published_entry(service, port)?;
    let action = SuggestedAction::ClosePort(published, context);
    Some(action.help_with_caveats(remove_port(port)))
}

fn remove_port(port: u32) -> String {
    format!("remove port {port} from `ports`")
}

/// Returns a router that already serves the dashboard, and whether it may be protected. An open one comes first.
fn dashboard_router<'a>(
    service: &Named<Service>,
    stack: &'a Stack,
) -> Option<(&'a TraefikNode, bool)> {
    let view = traefik_routing_table(stack).view_of(&service.name)?;
    view.routers()
        .filter(|it| it.object.node.text_at("service") == Some("api@internal"))
        .map(|it| (it.object.node, may_be_protected(it, view)))
        .min_by_key(|(_, is_protected)| *is_protected)
}

/// Returns the ports of the container that the settings of a service may open without a login, such as 8080 for
/// Traefik's `--api.insecure`. If no setting is tied to a port, returns all that the service publishes. The caller uses
/// them to find the published ports that a finding of this rule is about.
pub fn admin_ports(service: &Named<Service>, stack: &Stack) -> Vec<u32> {
    let has_variable = |name: &str| service.environment.iter().any(|it| it.name.value == name);
    let apis =
        APIS.iter().filter(|(name, _)| has_variable(name)).flat_map(|(_, ports)| *ports).copied();
    let of_options = effective_startup_options(service, stack).into_iter().filter_map(
        |(option, _)| match option.trim_suffix("=true") {
            "api.insecure" => Some(TRAEFIK),
            name => Some(opening(service, name)?.port),
        },
    );

    let ports: Vec<u32> = apis.chain(of_options).collect();
    if !ports.is_empty() {
        return ports;
    }
    // The other settings turn off the login of the whole program.
    service.ports.iter().filter_map(|it| Some(it.target.as_ref()?.value)).collect()
}

/// Whether a router of Traefik without middlewares leads to a port of the service.
fn is_routed_to(service: &Named<Service>, port: u32, stack: &Stack) -> bool {
    labels_of(service, stack).is_some_and(|labels| {
        let mut ports =
            labels.balancers().filter_map(|it| it.node.text_at("loadbalancer.server.port"));
        labels.leads_to_tasks()
            && ports.any(|it| it.parse() == Ok(port))
            && !labels.objects(TraefikSection::Routers).any(|it| it.may_have("middlewares"))
    })
}

/// Reports a published port that leads to a web page or an API for which the image asks for no login, such as that of
/// Prometheus. `page_port` has the page's port in the container for the images that we know.
fn check_published_page(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    if service.ports.is_empty() {
        return;
    }
    let Some(image) = resolved_image_text(service) else { return };
    let Some(page) = page_port(&image.value) else { return };
    let Some(port) = published_entry(service, page) else { return };

    // `check_options` already reports a service with an option that opens an admin API.
    let has_own_finding =
        || arguments(service).any(|(option, _)| opening(service, &option).is_some());
    if !has_no_login(service) || has_own_finding() {
        return;
    }

    // Metrics are published so that a program outside the swarm can read them, which is only info. With `reads_node`
    // off, `is_node_agent` goes by the image alone, and leaves out collectors that merely mount files of the node.
    let reads_node = false;
    let is_metrics = is_node_agent(&image.value, reads_node) || has_role(image, Role::Metrics);
    // Without the port, a route would still lead to the page.
    let is_routed = labels_of(service, stack).is_some_and(TraefikLabels::leads_to_tasks);
    let route = if is_routed {
        ", and make sure that its Traefik route requires authentication"
    } else {
        ""
    };
    let closing = keep_port_for_daemon(port, context).unwrap_or_else(|| {
        SuggestedAction::ClosePort(port, context)
            .help_with_caveats(format!("remove the port{route}"))
    });
    let help = match login_help(service, image) {
        Some(login) => login.or(closing),
        None => closing.or(Help::from("use a proxy that requires authentication")
            .provided("you need access from outside")),
    };
    let message = format!(
        "anyone who can reach a node can use {} without authentication",
        backticked_name(service)
    );
    context
        .draft()
        .downgrade_if(is_metrics, Severity::Info)
        .report(published_port_location(port), message)
        .note("Published ports bypass `ufw` and `firewalld` rules.")
        .help(help);
}

/// Says how to turn on the login of an `image` that has none by default. Returns `None` if no setting for it is known.
fn login_help(service: &Service, image: &str) -> Option<Help> {
    // `open` lists the variables and options that can add a login.
    let login = program_for_image(image)?.open.as_ref()?;
    let setting = login.variables.first().or(login.options.first())?;
    let help = match LOGINS.iter().find(|(known, _)| known == setting) {
        Some((_, steps)) => Help::in_steps("turn on its login", steps.iter().copied()),
        None => format!("require authentication with its {} settings", backticked(setting)).into(),
    };

    let help = help
        .and_maybe(health_check_step(service))
        .with_cost(CostRole::Consequence, "all its clients then need credentials");
    // Without a variable, the login needs an option, and a new `command` replaces the image's default arguments.
    Some(match default_arguments_step(service).filter(|_| login.variables.is_empty()) {
        Some(step) => help.with_cost(CostRole::Step, &step),
        None => help,
    })
}

/// Whether a port of the container is published.
fn is_published(service: &Service, port: u32) -> bool {
    published_entry(service, port).is_some()
}

fn published_entry(service: &Service, port: u32) -> Option<&Port> {
    service.ports.iter().find(|entry| entry.target.as_ref().is_some_and(|it| it.value == port))
}

/// Returns the entry for an option if the port that it opens is published and unprotected.
fn opening(service: &Service, option: &str) -> Option<&'static AdminOption> {
    let image = &resolved_image_text(service)?.value;
    let entry = program_for_image(image)?
        .admin_options
        .iter()
        .find(|entry| entry.names.iter().any(|it| it == option))?;
    let version = parse_tag_version(tag(image).unwrap_or_default());
    let is_version = entry.major.is_none() || entry.major == version.first().copied();

    let closes = |option: &str| entry.unless.iter().any(|start| option.starts_with(start));
    let is_open = is_published(service, entry.port)
        && !arguments(service).any(|(argument, _)| closes(&argument));
    (is_version && is_open && !has_unknown_option(service)).then_some(entry)
}

fn report<'a>(
    place: ValueLocation,
    message: &str,
    help: impl Into<Help>,
    is_internal: bool,
    context: &'a mut RuleContext,
) -> &'a mut Finding<Stated> {
    context.draft().downgrade_if(is_internal, Severity::Info).report(place, message).help(help)
}

/// Returns whether a service is reachable only from its own networks: it has no published port and
/// no Traefik labels.
fn is_internal(service: &Named<Service>, stack: &Stack) -> bool {
    service.ports.is_empty() && labels_of(service, stack).is_none()
}
