//! Reports Kafka brokers and Connect workers that have to resolve their own service name, or those of other
//! controllers, to become healthy.
//!
//! Their health checks don't show that name. It comes from a variable, such as the address of the controller.

use swarm_plan_core::image::parse_tag_version;
use swarm_plan_core::image::program::Role;
use swarm_plan_core::shell::program_name;
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::field::{FieldValue, known_items};
use swarm_plan_core::stack::model::Text;
use swarm_plan_core::stack::{Service, Stack};
use swarm_plan_core::value::namespace::Namespace;

use crate::behavior::calls::TASKS;
use crate::behavior::listening::has_number;
use crate::behavior::message_format::{backticked, backticked_short_list};
use crate::behavior::services::{backticked_name, known_env_value};
use crate::rules::framework::assumption::Assumption;
use crate::rules::framework::rule::RuleContext;
use crate::rules::rollout::healthcheck_misread::names::NAMES_NOTE;
use crate::rules::shared::built::known_or_base;
use crate::rules::shared::health::HealthCommand;
use crate::rules::shared::listening::kafka_setting;

const WORKER_HOST: &str = "CONNECT_REST_ADVERTISED_HOST_NAME";

/// A host name without which the health check fails.
struct NeededHost<'a> {
    /// The value of the variable that has the name.
    setting: &'a Text,
    host: &'a str,
    reason: &'static str,
}

pub(super) fn check(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    if !check_quorum(service, stack, context) {
        check_own_name(service, stack, context);
    }
}

/// Reports Kafka controllers whose health checks need the quorum that they can only form once they are healthy, because
/// Swarm's DNS only lists healthy tasks. Returns whether the service is one of them.
fn check_quorum(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) -> bool {
    // `voters` lists the controllers, as in `1@kafka1:9093,2@kafka2:9093`. A single one has no others to wait for.
    let Some(voters) = voters(service).filter(|it| it.contains(',')) else { return false };
    let addresses = voters.split(',').filter_map(host_and_port);
    let waiting: Vec<_> = addresses
        // A name in `extra_hosts` resolves without Swarm's DNS.
        .filter(|(host, _)| !is_extra_host(host, service))
        .filter_map(|(host, port)| {
            let member = stack.services.iter().find(|it| has_name(host, it, stack))?;
            needs_quorum(member, port, stack).then_some((member.name.value.as_str(), port))
        })
        .collect();

    // The other controllers elect a leader if they are a majority.
    if 2 * waiting.len() < voters.split(',').count() {
        return false;
    }

    // Every member finds the same problem, so only the first one reports it.
    if let Some((_, port)) = waiting.first().filter(|(name, _)| *name == service.name.value) {
        let names = backticked_short_list(waiting.iter().map(|(name, _)| *name));
        let host = listening_host(service, *port);
        context
            .draft()
            .assuming(Assumption::Likely)
            .report(voters, format!("{names} cannot pass a health check that needs a Kafka quorum"))
            .note(format!("{NAMES_NOTE} The controllers therefore wait for each other."))
            // The help uses Bash, because a Kafka image may lack `nc`.
            .help(format!(
                "check only each service's own controller port, as with `bash -c '</dev/tcp/{host}/{port}'`"
            ));
    }
    waiting.iter().any(|(name, _)| *name == service.name.value)
}

/// Returns a host at which a broker reaches its own `port`. A listener such as `CONTROLLER://k1:9093` is not on localhost.
fn listening_host(service: &Service, port: u32) -> &str {
    let listeners = known_setting(service, "LISTENERS").into_iter().flat_map(|it| it.split(','));
    match listeners.filter_map(host_and_port).find(|(_, number)| *number == port) {
        None | Some(("" | "0.0.0.0" | "[::]", _)) => "localhost",
        Some((host, _)) => host,
    }
}

/// Reports a Kafka service that has to resolve its own name to become healthy, as with
/// `KAFKA_CONTROLLER_QUORUM_VOTERS: 1@broker:9093` in the service `broker`. Swarm's DNS only lists healthy tasks.
fn check_own_name(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    let hosts = [
        controller(service, stack),
        advertised_listener(service, stack),
        connect_worker(service, stack),
    ];
    let own = hosts.into_iter().flatten().find(|it| is_own_name_in_dns(it.host, service, stack));
    let Some(NeededHost { setting, host, reason }) = own else { return };

    let message = format!(
        "{} cannot pass its health check, because it needs its own name {}",
        backticked_name(service),
        backticked(host)
    );
    context
        .draft()
        .assuming(Assumption::Likely)
        .report(setting, message)
        .note(format!("{reason} {NAMES_NOTE}"))
        .help(format!(
            "set `hostname` to {}, so that the container can resolve the name itself",
            backticked(host)
        ));
}

/// Returns the host of the only controller, as in `1@broker:9093`, if the health check needs a working broker.
fn controller<'a>(service: &'a Named<Service>, stack: &Stack) -> Option<NeededHost<'a>> {
    let voters = voters(service).filter(|it| !it.contains(','))?;
    let (host, port) = host_and_port(voters)?;

    let reason = "The broker does not start until it reaches the controller at this address.";
    needs_quorum(service, port, stack).then_some(NeededHost { setting: voters, host, reason })
}

/// Returns the addresses of the controllers, separated by commas.
fn voters(service: &Service) -> Option<&Text> {
    known_setting(service, "CONTROLLER_QUORUM_VOTERS")
        .or_else(|| known_setting(service, "CONTROLLER_QUORUM_BOOTSTRAP_SERVERS"))
}

/// Whether the health check asks the broker, which starts only once the controllers have a quorum, or the quorum itself.
fn needs_quorum(service: &Named<Service>, controller_port: u32, stack: &Stack) -> bool {
    let command = HealthCommand::for_service(service, stack).filter(|it| !it.has_alternative());
    let Some(command) = command else { return false };

    // The controller's own port opens without a quorum, so `nc -z localhost 9093` passes.
    let listeners = known_setting(service, "LISTENERS").into_iter().flat_map(|it| it.split(','));
    let mut ports = listeners.filter_map(host_and_port).map(|(_, port)| port).chain([9092]);
    ports.any(|it| it != controller_port && has_number(&command.line, it))
        || command.line.contains("kafka-metadata-quorum")
}

/// Returns the host to which the broker sends the Kafka client that the health check runs.
fn advertised_listener<'a>(service: &'a Named<Service>, stack: &Stack) -> Option<NeededHost<'a>> {
    let listeners = known_setting(service, "ADVERTISED_LISTENERS")?;
    let command = HealthCommand::for_service(service, stack).filter(|it| !it.has_alternative())?;
    // `kafka-broker-api-versions` only prints an error for a broker that it can't reach, and still succeeds.
    let is_client =
        |program: &str| program.starts_with("kafka-") && !program.contains("api-versions");
    if !command.words().map(program_name).any(is_client) {
        return None;
    }

    let mut addresses = listeners.split(',').filter_map(host_and_port);
    let (host, _) = addresses.find(|(_, port)| has_number(&command.line, *port))?;
    let reason = "Kafka's tools reconnect to the address that the broker advertises.";
    Some(NeededHost { setting: listeners, host, reason })
}

/// Returns the advertised host of a Connect worker, if its health check calls that.
fn connect_worker<'a>(service: &'a Named<Service>, stack: &Stack) -> Option<NeededHost<'a>> {
    let setting = known_env_value(service, WORKER_HOST)?;
    let is_called = match HealthCommand::for_service(service, stack) {
        Some(command) => {
            let signs = [WORKER_HOST, "/etc/confluent/docker/healthcheck.sh"];
            signs.iter().any(|it| command.line.contains(it)) && !command.has_alternative()
        }
        None => inherits_check_of_confluent(service, stack),
    };

    let reason = "The health check of Kafka Connect calls this host.";
    is_called.then_some(NeededHost { setting, host: &setting.value, reason })
}

/// Whether a service has the health check that Confluent's images of Kafka Connect have had since version 5.3.
fn inherits_check_of_confluent(service: &Named<Service>, stack: &Stack) -> bool {
    let is_off = service.disables_healthcheck().may_be(|it| *it)
        || service.healthcheck.as_ref().is_some_and(|it| !it.test.is_empty())
        || stack
            .images
            .config(service)
            .is_some_and(|it| it.is_complete() || it.healthcheck.is_some());
    let Some(image) = known_or_base(service, stack) else { return false };

    let release = image.tag.map_or_default(parse_tag_version);
    !is_off
        && image.program().is(Role::KafkaConnect)
        && (release.is_empty() || release[..] >= [5, 3][..])
}

/// Whether `host` is a name of the service in Swarm's DNS server.
fn has_name(host: &str, service: &Named<Service>, stack: &Stack) -> bool {
    let name = host.strip_prefix(TASKS).unwrap_or(host);
    let mut aliases = service.networks.iter().flat_map(|it| &it.value).flat_map(|it| &it.aliases);
    name == service.name.value
        || name == Namespace(&stack.context.stack_name).qualify(&service.name.value)
        || aliases.any(|it| it.value == name)
}

fn is_extra_host(host: &str, service: &Service) -> bool {
    service.extra_hosts.iter().any(|it| it.split([':', '=']).next() == Some(host))
}

/// Whether `host` is a name of the service itself, and the container has to ask Swarm's DNS server for it.
fn is_own_name_in_dns(host: &str, service: &Named<Service>, stack: &Stack) -> bool {
    // Docker writes `hostname` and `extra_hosts` to `/etc/hosts`. A template can expand to the name.
    let may_be_hostname = FieldValue::of(&service.hostname)
        .may_be(|it| it == host || it.split('.').next() == Some(host) || it.contains("{{"));
    has_name(host, service, stack) && !may_be_hostname && !is_extra_host(host, service)
}

fn known_setting<'a>(service: &'a Service, name: &str) -> Option<&'a Text> {
    known_items(&kafka_setting(service, name)?.value).next()
}

/// Splits `1@broker:9093` or `INSIDE://broker:9092`.
fn host_and_port(address: &str) -> Option<(&str, u32)> {
    let (host, port) = address.trim().rsplit(['@', '/']).next()?.rsplit_once(':')?;
    Some((host, port.parse().ok()?))
}
