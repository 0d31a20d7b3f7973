//! Validates the placeholders, image, mount points and health check of a container.

use crate::stack::refused::{Amount, HealthTime, TemplateFault, Templated};
use crate::swarm::spec::{ContainerSpec, HealthConfig, Map, Mount};
use crate::swarm::validate::refusal::{Field, Refused, SpecRefusal};
use crate::swarm::validate::template::expand;
use crate::value::image;
use rustc_hash::FxHashMap;

/// The shortest non-zero duration in a health check: one millisecond.
const MIN_HEALTH_DURATION: i64 = 1_000_000;

pub(crate) fn all(container: &ContainerSpec) -> Vec<SpecRefusal> {
    let mut refusals = env(&container.env);
    let mut targets = Vec::new();
    for (index, mount) in container.mounts.iter().enumerate() {
        refusals.extend(check_mount_placeholders(index, mount));
        targets.push(expand(&mount.target).unwrap_or_default());
    }

    refusals.extend(hostname(&container.hostname));
    refusals.extend(image(&container.image));
    refusals.extend(mount_points(&targets));
    refusals.extend(container.healthcheck.iter().flat_map(check_health_config));
    refusals
}

fn env(entries: &[String]) -> Vec<SpecRefusal> {
    let one = |(index, entry): (usize, &String)| {
        let (_, value) = entry.split_once('=')?;
        let fault = expand(value).err()?;
        let field = Field::item("TaskTemplate.ContainerSpec.Env[]", index);
        let of = Templated::Env(entry.clone());
        Some(SpecRefusal::new(field, Refused::Template { of, fault }))
    };
    entries.iter().enumerate().filter_map(one).collect()
}

/// Returns the refusals for invalid placeholders in a mount's source, target, labels and driver options.
///
/// Swarm expands Go templates such as `{{.Task.Slot}}` in these fields. The manager tries them on a sample task
/// first, and refuses the service if one fails. `index` is the mount's position in the spec.
fn check_mount_placeholders(index: usize, mount: &Mount) -> Vec<SpecRefusal> {
    const LABELS: &str = "TaskTemplate.ContainerSpec.Mounts[].VolumeOptions.Labels";
    const OPTIONS: &str = "TaskTemplate.ContainerSpec.Mounts[].VolumeOptions.DriverConfig.Options";

    let mut refusals = Vec::new();
    let mut refuse = |path, templated, fault| {
        refusals.push(SpecRefusal::new(
            Field::item(path, index),
            Refused::Template { of: templated, fault },
        ));
    };

    if let Err(fault) = expand(&mount.source) {
        let templated = Templated::MountSource(mount.source.clone());
        refuse("TaskTemplate.ContainerSpec.Mounts[].Source", templated, fault);
    }
    if let Err(fault) = expand(&mount.target) {
        let templated = Templated::MountTarget(mount.target.clone());
        refuse("TaskTemplate.ContainerSpec.Mounts[].Target", templated, fault);
    }

    let Some(options) = &mount.volume_options else { return refusals };
    if let Some((key, value, fault)) = first_invalid_entry(&options.labels) {
        refuse(LABELS, Templated::VolumeLabel(key, value), fault);
    }
    if let Some(driver) = &options.driver_config
        && let Some((key, value, fault)) = first_invalid_entry(&driver.options)
    {
        refuse(OPTIONS, Templated::DriverOption(key, value), fault);
    }
    refusals
}

/// Returns the key, the value and the fault of the first entry that cannot be expanded.
fn first_invalid_entry(map: &Map) -> Option<(String, String, TemplateFault)> {
    map.iter().find_map(|(key, value)| {
        let fault = expand(value).err()?;
        Some((key.clone(), value.clone(), fault))
    })
}

fn hostname(hostname: &str) -> Option<SpecRefusal> {
    let fault = expand(hostname).err()?;
    let field = Field::of("TaskTemplate.ContainerSpec.Hostname");
    Some(SpecRefusal::new(field, Refused::Template { of: Templated::Hostname, fault }))
}

fn image(image: &str) -> Option<SpecRefusal> {
    let field = Field::of("TaskTemplate.ContainerSpec.Image");
    let is_wrong = image.is_empty() || image::read(image).is_err() || is_identifier(image);
    is_wrong.then(|| SpecRefusal::new(field, Refused::Image { image: image.to_owned() }))
}

/// Whether `image` is a bare image ID, which the client accepts but the manager refuses.
fn is_identifier(image: &str) -> bool {
    image.len() == 64 && image.bytes().all(|it| matches!(it, b'0'..=b'9' | b'a'..=b'f'))
}

/// Finds duplicate mount targets. A target is `None` if its placeholders could not be expanded.
fn mount_points(targets: &[Option<String>]) -> Vec<SpecRefusal> {
    const TARGET: &str = "TaskTemplate.ContainerSpec.Mounts[].Target";

    let mut taken = FxHashMap::default();
    let mut refusals = Vec::new();
    for (index, target) in targets.iter().enumerate() {
        let Some(target) = target else { continue };
        let first = *taken.entry(target).or_insert(index);
        if first != index {
            let reason = Refused::MountTaken { target: target.clone() };
            let refusal = SpecRefusal::new(Field::item(TARGET, index), reason);
            refusals.push(refusal.because_of(Field::item(TARGET, first)));
        }
    }
    refusals
}

/// Returns the manager's reasons to refuse a health check: a time below one millisecond, or negative retries. A
/// time of 0 means that it is not set.
fn check_health_config(check: &HealthConfig) -> Vec<SpecRefusal> {
    let times = [
        ("TaskTemplate.ContainerSpec.Healthcheck.Interval", HealthTime::Interval, check.interval),
        ("TaskTemplate.ContainerSpec.Healthcheck.Timeout", HealthTime::Timeout, check.timeout),
        (
            "TaskTemplate.ContainerSpec.Healthcheck.StartPeriod",
            HealthTime::StartPeriod,
            check.start_period,
        ),
        (
            "TaskTemplate.ContainerSpec.Healthcheck.StartInterval",
            HealthTime::StartInterval,
            check.start_interval,
        ),
    ];

    let too_short =
        times.into_iter().filter(|&(_, _, time)| time != 0 && time < MIN_HEALTH_DURATION);
    let mut refusals: Vec<_> = too_short
        .map(|(path, time, _)| SpecRefusal::new(Field::of(path), Refused::HealthTime(time)))
        .collect();

    // The Engine truncates the number to 32 bits.
    if (check.retries as i32) < 0 {
        let field = Field::of("TaskTemplate.ContainerSpec.Healthcheck.Retries");
        refusals.push(SpecRefusal::new(field, Refused::Negative(Amount::HealthRetries)));
    }
    refusals
}
