//! The service fields that older Engines silently ignore.

use crate::swarm::spec::{ServiceSpec, Specs};
use crate::value::release::Version;

/// A version of the Engine API, such as 1.41.
pub type Api = (u32, u32);

/// A field of services that older Engines do not know.
#[derive(Debug)]
pub struct Newer {
    /// The name of the field in a stack file.
    pub name: &'static str,
    /// The first Docker version that supports the field.
    pub docker: &'static str,
    api: Api,
    /// Removes the field from a spec, and returns whether it was set.
    take: fn(&mut ServiceSpec) -> bool,
}

impl Newer {
    /// Returns [`Self::docker`] as a comparable version.
    pub fn since(&self) -> Version {
        Version::read(self.docker).unwrap_or(Version(0, 0, 0))
    }
}

static FIELDS: &[Newer] = &[
    Newer {
        name: "ulimits",
        docker: "20.10",
        api: (1, 41),
        take: |it| !std::mem::take(&mut it.task_template.container_spec.ulimits).is_empty(),
    },
    Newer {
        name: "cap_add",
        docker: "20.10",
        api: (1, 41),
        take: |it| !std::mem::take(&mut it.task_template.container_spec.capability_add).is_empty(),
    },
    Newer {
        name: "cap_drop",
        docker: "20.10",
        api: (1, 41),
        take: |it| !std::mem::take(&mut it.task_template.container_spec.capability_drop).is_empty(),
    },
    Newer {
        name: "deploy.resources.limits.pids",
        docker: "20.10",
        api: (1, 41),
        take: |spec| {
            let limits = spec.task_template.resources.as_mut().and_then(|it| it.limits.as_mut());
            limits.is_some_and(|it| std::mem::take(&mut it.pids) != 0)
        },
    },
    Newer {
        name: "healthcheck.start_interval",
        docker: "25",
        api: (1, 44),
        take: |spec| {
            let health = spec.task_template.container_spec.healthcheck.as_mut();
            health.is_some_and(|it| std::mem::take(&mut it.start_interval) != 0)
        },
    },
    Newer {
        name: "volumes volume.subpath",
        docker: "26",
        api: (1, 45),
        take: |spec| {
            let mounts = spec.task_template.container_spec.mounts.iter_mut();
            let options = mounts.filter_map(|it| it.volume_options.as_mut());
            let taken = options.map(|it| !std::mem::take(&mut it.subpath).is_empty());
            taken.fold(false, |any, it| any | it)
        },
    },
];

/// Returns the fields of `spec` that some Engines do not support.
pub fn used(spec: &ServiceSpec) -> Vec<&'static Newer> {
    let mut spec = spec.clone();
    FIELDS.iter().filter(|it| (it.take)(&mut spec)).collect()
}

/// Removes the fields that API version `api` does not support, and returns those that were set.
/// Removes nothing if the version is unknown.
pub(crate) fn pass_over(spec: &mut ServiceSpec, api: Option<Api>) -> Vec<&'static Newer> {
    let Some(api) = api else { return Vec::new() };
    FIELDS.iter().filter(|it| api < it.api && (it.take)(spec)).collect()
}

/// Returns `specs` without the service fields that API version `api` does not support.
pub fn read(specs: &Specs, api: Option<Api>) -> Specs {
    let mut specs = specs.clone();
    for service in specs.services.values_mut() {
        pass_over(service, api);
    }
    specs
}

#[cfg(test)]
mod tests {
    use super::pass_over;
    use crate::swarm::spec::ServiceSpec;
    use serde_json::json;

    #[test]
    fn older_engines_drop_newer_fields() {
        let spec = json!({ "TaskTemplate": { "ContainerSpec": {
            "Healthcheck": { "Retries": 3, "StartInterval": 5 },
            "Mounts": [{ "Target": "/a", "VolumeOptions": { "Subpath": "b" } }] } } });
        let names = |api| {
            let mut spec: ServiceSpec = serde_json::from_value(spec.clone()).expect("a spec");
            let taken: Vec<_> = pass_over(&mut spec, api).iter().map(|it| it.name).collect();
            assert_eq!(spec.task_template.container_spec.healthcheck.expect("one").retries, 3);
            taken
        };
        assert_eq!(names(Some((1, 41))), ["healthcheck.start_interval", "volumes volume.subpath"]);
        assert_eq!(names(Some((1, 44))), ["volumes volume.subpath"]);
        assert_eq!(names(Some((1, 45))), [""; 0]);
        assert_eq!(names(None), [""; 0]);
    }
}
