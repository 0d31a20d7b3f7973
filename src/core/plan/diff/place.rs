//! Maps a field of a service spec to its location in the stack file.

use crate::plan::diff::Difference;
use crate::source::{Named, Span, ValueLocation};
use crate::stack::model::{FileReference, Service, text};

/// Returns the span of a changed field, or of its closest parent if the field is not in the file.
pub(super) fn of(service: &Named<Service>, it: &Difference, name: &str) -> Option<Span> {
    locate_field(service, it, name).map(|it| it.span)
}

/// Returns where a changed field is written, or else its section. `name` is the field's name in a
/// stack file, such as `environment LOG_LEVEL`.
///
/// The specs have no source locations, so this looks the field up in the stack's model. `key` identifies the item
/// within a list, such as the name of a variable or the target of a mount. A removed item is no longer written
/// anywhere, so it gets the location of its section, or `None` if that is gone too.
fn locate_field(
    service: &Named<Service>,
    difference: &Difference,
    name: &str,
) -> Option<ValueLocation> {
    let key = difference.keys.first().map(String::as_str);
    let section = name.split([' ', '.']).next().unwrap_or_default();
    let exact = match (section, key) {
        ("image", _) => service.image.as_ref().map(|it| it.place),
        ("hostname", _) => service.hostname.as_ref().map(|it| it.place),
        ("environment", Some(key)) => {
            service.environment.iter().find(|it| it.name.value == key).map(|it| it.place)
        }
        ("labels", Some(key)) => {
            service.labels.iter().find(|it| it.name.value == key).map(|it| it.value.place)
        }
        ("volumes", Some(key)) => {
            let mount = service.volumes.iter().find(|it| text(it.target.as_ref()) == key);
            mount.map(|it| it.place)
        }
        ("secrets", Some(key)) => reference(&service.secrets, key),
        ("configs", Some(key)) => reference(&service.configs, key),
        ("ports", Some(key)) => port(service, key),
        ("deploy", _) => locate_in_deploy(service, name, key),
        _ => None,
    };

    // A restart policy can also come from the short `restart` key.
    let short_key = name.starts_with("deploy.restart_policy").then_some("restart");
    exact.or_else(|| service.key(section)).or_else(|| service.key(short_key?))
}

fn reference(all: &[FileReference], target: &str) -> Option<ValueLocation> {
    let named = |it: &&FileReference| text(it.target.as_ref().or(it.source.as_ref())) == target;
    all.iter().find(named).map(|it| it.place)
}

fn port(service: &Service, key: &str) -> Option<ValueLocation> {
    let number = |field: &Option<crate::source::Spanned<u32>>| {
        field.as_ref().map_or(0, |number| number.value)
    };
    let published: u32 = key.split([':', '/']).next()?.parse().ok()?;
    let own = |it: &&crate::stack::model::Port| {
        (number(&it.published) == published || number(&it.target) == published)
            && key.ends_with("/udp") == (it.transport() == "udp")
    };
    service.ports.iter().find(own).map(|it| it.place)
}

/// Returns where a field such as `deploy.replicas` is written, or else the `deploy` section.
///
/// `name` is the field's name in a stack file, with its levels separated by dots or spaces. `key` is the name of
/// the changed label, or the text of the changed constraint. Returns `None` if the service has no `deploy`.
fn locate_in_deploy(service: &Service, name: &str, key: Option<&str>) -> Option<ValueLocation> {
    let deploy = service.deploy.as_ref()?;
    // Skip the leading `deploy`.
    let mut words = name.split([' ', '.']).skip(1);
    match words.next()? {
        "labels" => {
            let label = deploy.labels.iter().find(|it| Some(it.name.value.as_str()) == key);
            label.map(|it| it.value.place)
        }
        "mode" => deploy.mode.as_ref().map(|it| it.place),
        "replicas" => deploy.replicas.as_ref().map(|it| it.place),
        "endpoint_mode" => deploy.endpoint_mode.as_ref().map(|it| it.place),
        "update_config" => deploy.update_config.as_ref().map(|it| it.place),
        "rollback_config" => deploy.rollback_config.as_ref().map(|it| it.place),
        "restart_policy" => deploy.restart_policy.as_ref().map(|it| it.place),
        "placement" => {
            let mut constraints = deploy.placement.constraints.iter();
            constraints.find(|it| Some(it.value.as_str()) == key).map(|it| it.place)
        }
        "resources" => match words.next()? {
            "limits" => deploy.resources.limits.as_ref().map(|it| it.place),
            _ => deploy.resources.reservations.as_ref().map(|it| it.place),
        },
        _ => None,
    }
    .or(Some(deploy.place))
}
