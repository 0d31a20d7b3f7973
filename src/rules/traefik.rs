//! Queries about Traefik's labels and options that several rules share.

pub(super) use crate::rules::calls::routes::{is_true, labels, of_service, router};

use swarm_plan_core::image;
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::field::{Field, could_be_anything, could_start_with};
use swarm_plan_core::stack::model::{Labels, Text};
use swarm_plan_core::stack::{Service, Stack};

use crate::rules::calls::routes::PREFIX;
use crate::rules::reach::{Peer, Proxy};
use crate::rules::services::{command_line, image, program};

/// Whether a label in `deploy.labels` has an unknown name that could start with `prefix`.
pub(super) fn could_have_label(service: &Service, prefix: &str) -> bool {
    service.deploy.iter().flat_map(|it| &it.labels).any(|it| could_start_with(&it.name, prefix))
}

/// Whether the end of a label's name is unknown, so that it may set any option of Traefik.
pub(super) fn has_open_label(service: &Service) -> bool {
    let mut names = service.deploy.iter().flat_map(|it| &it.labels).map(|it| &it.name);
    names.any(|it| could_start_with(it, PREFIX) && it.ends_with('}'))
}

/// Whether Traefik only reads services with the label `traefik.enable=true`.
pub(super) fn wants_label(stack: &Stack) -> bool {
    only_reader_around(stack, |it| it.services)
        .is_some_and(|proxy| options(proxy).any(|it| it.0.ends_with(".exposedbydefault=false")))
}

/// Returns whether Traefik ignores a service, because `traefik.enable` is false, or is required and
/// missing.
pub(super) fn hides(service: &Service, wants_label: bool) -> bool {
    let Some(deploy) = &service.deploy else { return true };
    let mut all = labels(&deploy.labels);
    match all.find(|it| it.name.value.eq_ignore_ascii_case("traefik.enable")) {
        Some(it) => Field::of(&it.value).is(|it| !is_true(it)),
        None => wants_label && !could_have_label(service, "traefik.enable"),
    }
}

/// Returns the major version of Traefik that a service runs, or `None` if it is not Traefik or the
/// version is unknown. An image without a tag is the newest version.
pub(super) fn version(service: &Service) -> Option<u32> {
    let image = image(service).filter(|_| is_traefik(service))?;
    let named = image::tag(&image.value).and_then(|it| image::version(it).first().copied());
    named.or_else(|| image::newest(&image.value))
}

/// Whether a service runs Traefik.
pub(super) fn is_traefik(service: &Service) -> bool {
    image(service)
        .is_some_and(|it| it.contains("traefik") && image::upstream(&it.value) == "traefik")
}

/// The kinds of labels that a Traefik instance reads, according to its options.
#[derive(Default)]
pub(super) struct Reads<'a> {
    /// The option that makes it read the labels of containers on its own node.
    pub containers: Option<&'a Text>,
    pub services: bool,
}

/// Returns each Traefik service of the stack, with the kinds of labels that it reads.
pub(super) fn readers(stack: &Stack) -> impl Iterator<Item = (&Service, Reads<'_>)> {
    stack.services.iter().filter(|it| is_traefik(it)).map(|it| (&it.value, reads(it)))
}

/// Like [`readers`], but includes the other stacks in the swarm.
pub(super) fn readers_around(stack: &Stack) -> impl Iterator<Item = (&Service, Reads<'_>)> {
    Proxy::Traefik.around(stack).into_iter().map(|it| (&it.value, reads(it)))
}

/// Returns the Traefik service in the swarm that `is_meant` selects, or `None` unless there is
/// exactly one.
pub(super) fn only_reader_around(
    stack: &Stack,
    is_meant: impl Fn(&Reads) -> bool,
) -> Option<&Service> {
    let mut all = readers_around(stack).filter(|it| is_meant(&it.1)).map(|it| it.0);
    all.next().filter(|_| all.next().is_none())
}

fn reads(service: &Service) -> Reads<'_> {
    let mut found = Reads::default();
    // Traefik ignores its command-line options if it has a configuration file.
    if has_settings_elsewhere(service) {
        return found;
    }
    let mut in_swarm_mode = false;
    for (option, written) in options(service) {
        let (name, value) = option.split_once('=').unwrap_or((&option, "true"));
        match name {
            "providers.docker" | "providers.swarm" if value == "false" => {}
            "providers.docker.swarmmode" if value != "false" => in_swarm_mode = true,
            _ if is_of(name, "providers.swarm") => found.services = true,
            _ if is_of(name, "providers.docker") => {
                found.containers.get_or_insert(written);
            }
            _ => {}
        }
    }
    if in_swarm_mode { Reads { containers: None, services: true } } else { found }
}

/// Returns whether an option is `section` itself or is nested in it.
fn is_of(option: &str, section: &str) -> bool {
    option.strip_prefix(section).is_some_and(|it| it.is_empty() || it.starts_with('.'))
}

/// Returns whether Traefik reads its settings from a configuration file.
pub(super) fn has_settings_elsewhere(service: &Service) -> bool {
    let mounts = service.volumes.iter().filter_map(|it| it.target.as_ref());
    let configs = service.configs.iter().filter_map(|it| it.target.as_ref().or(it.source.as_ref()));
    let is_settings = |it: &Text| {
        let path = it.value.trim_end_matches('/');
        let name = path.rsplit('/').next().unwrap_or(path);
        path == "/etc/traefik" || matches!(name, "traefik.toml" | "traefik.yaml" | "traefik.yml")
    };
    options(service).any(|it| it.0.starts_with("configfile"))
        || mounts.chain(configs).any(is_settings)
}

/// Returns the options of a service in lowercase and without dashes, each with its source text.
/// Traefik falls back to environment variables if its command has no options.
pub(super) fn options(service: &Service) -> impl Iterator<Item = (String, &Text)> {
    let mut options: Vec<_> = arguments(service).collect();
    if options.is_empty() && is_traefik(service) {
        options.extend(
            variables(service).map(|(name, value)| {
                (format!("{name}={}", value.value.to_ascii_lowercase()), value)
            }),
        );
    }
    options.into_iter()
}

/// Whether an unknown word or variable could be an option whose name starts with `prefix`, which has no
/// dashes.
pub(super) fn could_have_option(service: &Service, prefix: &str) -> bool {
    let option = format!("--{prefix}");
    let variable = format!("traefik_{}", prefix.replace('.', "_"));
    command_line(service).any(|it| could_start_with(it, &option))
        || service.environment.iter().any(|it| could_start_with(&it.name, &variable))
}

/// Whether a service may be a Traefik that reads the labels of containers, although its image or some of
/// its options are unknown.
pub(super) fn could_read_containers(service: &Service) -> bool {
    let is_unknown = Field::of(&service.image).is_unknown();
    let reads = reads(service);
    let could_choose = ["providers.docker=", "providers.docker.swarmmode="]
        .iter()
        .any(|it| could_have_option(service, it));
    is_unknown && reads.containers.is_some()
        || is_traefik(service)
            && (could_choose || !reads.services && could_have_option(service, "providers.docker"))
}

/// Whether the options of a service enable Traefik's provider for containers, whatever its image is called.
pub(super) fn reads_containers(service: &Service) -> bool {
    reads(service).containers.is_some()
}

/// Whether a service may be a Traefik, and nothing shows that it reads only the labels of services.
pub(super) fn may_read_containers(service: &Service) -> bool {
    let reads = reads(service);
    let may_be_traefik = program(service) == Some("traefik")
        || has_settings_elsewhere(service)
        || variables(service).any(|it| is_of(&it.0, "providers"));
    reads.containers.is_some() || may_be_traefik && !reads.services
}

/// The options in the command of a service, without dashes, in lower case.
pub(super) fn arguments(service: &Service) -> impl Iterator<Item = (String, &Text)> {
    let words = service.command.iter().chain(&service.entrypoint).flatten();
    words.filter(|it| it.value.starts_with("--")).map(|it| {
        let text = it.value.trim_start_matches('-').to_ascii_lowercase();
        (text, it)
    })
}

/// The first words of the options that Traefik reads from variables.
const SECTIONS: &[&str] = &[
    "accesslog",
    "api",
    "certificatesresolvers",
    "core",
    "entrypoints",
    "experimental",
    "global",
    "log",
    "metrics",
    "ping",
    "providers",
    "serverstransport",
    "tcpserverstransport",
    "tracing",
];

/// The variables with options of Traefik: `TRAEFIK_API_INSECURE` is `api.insecure`.
pub(super) fn variables(service: &Service) -> impl Iterator<Item = (String, &Text)> {
    service.environment.iter().filter_map(|it| {
        let name = it.name.value.to_ascii_lowercase();
        let option = name.strip_prefix("traefik_")?.replace('_', ".");
        let section = option.split('.').next().unwrap_or_default();
        let value = it.value.as_ref().filter(|_| SECTIONS.contains(&section))?;
        Some((option, value))
    })
}

/// The numbers of the version in the tag of a service's image. Empty if the tag has none.
pub(super) fn tag_version(service: &Service) -> Vec<u32> {
    image(service).and_then(|it| image::tag(&it.value)).map(image::version).unwrap_or_default()
}

/// Returns the release that a service runs, if its tag shows it. `v2` follows 2.11.
pub(super) fn release(service: &Service) -> Option<[u32; 2]> {
    match tag_version(service)[..] {
        [major, minor, ..] => Some([major, minor]),
        [2] => Some([2, 11]),
        _ => None,
    }
}

/// Returns the value of an option of the provider that reads services, in its original case, and the
/// text that contains it.
pub(super) fn provider_option<'a>(proxy: &'a Service, name: &str) -> Option<(&'a str, &'a Text)> {
    let provider = if version(proxy) == Some(2) { "docker" } else { "swarm" };
    let start = format!("providers.{provider}.{name}=");
    let (_, text) = options(proxy).filter(|(option, _)| option.starts_with(&start)).last()?;
    let is_argument = text.value.starts_with("--");
    let value = if is_argument { text.value.split_once('=')?.1 } else { &text.value };
    Some((value, text))
}

/// Returns the Traefik services that read the labels of services: those of this stack or, if it has
/// none, those of the other stacks.
pub(super) fn swarm_proxies(stack: &Stack) -> Vec<Peer<'_>> {
    let mut proxies = Peer::find(stack, Proxy::Traefik);
    // The settings of a Traefik with a configuration file are not known.
    if proxies.iter().any(|it| has_settings_elsewhere(it.service())) {
        proxies.clear();
    }
    proxies.retain(|it| reads(it.service()).services);
    proxies
}

/// The first label of a service that defines a router.
pub(super) fn first_router(service: &Service) -> Option<&Named<Text>> {
    of_service(service).into_iter().find(|it| router(&it.name.value).is_some())
}

/// Why a Traefik does not read the labels of a service.
pub(super) enum Skipped<'a> {
    /// Traefik has `exposedByDefault=false`, and the service lacks `traefik.enable`.
    NotEnabled,
    /// The labels of the service do not satisfy this expression.
    Constraints(&'a str),
}

/// Returns why `proxy` does not read a service. `None` if it does, or if that is not known.
pub(super) fn skipped<'a>(proxy: &'a Service, service: &Service) -> Option<Skipped<'a>> {
    let all = &service.deploy.as_ref()?.labels;
    if all.iter().any(|it| could_be_anything(&it.name)) {
        return None;
    }
    let option =
        |name| provider_option(proxy, name).filter(|(_, text)| !Field::of(*text).is_unknown());
    let has_switch = all.iter().any(|it| it.name.value.eq_ignore_ascii_case("traefik.enable"));
    if !has_switch
        && option("exposedbydefault").is_some_and(|(it, _)| it.eq_ignore_ascii_case("false"))
    {
        return Some(Skipped::NotEnabled);
    }
    let (expression, _) = option("constraints")?;
    (!satisfies(all, expression)?).then_some(Skipped::Constraints(expression))
}

/// Evaluates constraints that consist of `Label`, `!`, `&&` and `||`. `None` for other expressions,
/// and if a label depends on an unset variable.
fn satisfies(labels: &Labels, expression: &str) -> Option<bool> {
    let holds = |term: &str| {
        let term = term.trim();
        let (is_negated, term) = term.strip_prefix('!').map_or((false, term), |it| (true, it));
        let (name, value) = term.strip_prefix("Label(")?.strip_suffix(')')?.split_once(',')?;
        let [name, value] = [name, value].map(|it| it.trim().trim_matches(['`', '"']));
        let label = labels.iter().find(|it| it.name.value == name);
        let is_known = !value.contains(')') && !Field::of(label.map(|it| &it.value)).is_unknown();
        is_known.then(|| label.is_some_and(|it| it.value.value == value) != is_negated)
    };
    let all_hold =
        |terms: &str| terms.split("&&").try_fold(true, |all, term| Some(holds(term)? && all));
    expression.split("||").try_fold(false, |any, terms| Some(all_hold(terms)? || any))
}
