//! Compares the rollback of a service with its updates.

use serde_json::Value;

/// The label in which `docker stack deploy` keeps the image as the file has it.
const IMAGE_LABEL: &str = "/Labels/com.docker.stack.image";

/// What `docker service rollback` would do to a service.
#[doc(hidden)]
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Rollback {
    /// Whether it stops tasks before it replaces them, although updates are `start-first`.
    pub changes_order: bool,
    /// Whether it replaces all tasks at the same time.
    pub stops_all_tasks: bool,
    /// The previous image as the stack file had it, if the order changes and nothing but the image differs.
    pub only_image: Option<String>,
}

impl Rollback {
    /// Reads an item of `GET /services`. A rollback follows the settings of the spec to which it returns.
    pub(super) fn read(service: &Value) -> Self {
        let spec = &service["Spec"];
        let previous = &service["PreviousSpec"];
        let config = &previous["RollbackConfig"];
        if previous.is_null()
            || spec["UpdateConfig"]["Order"] != "start-first"
            || config["Order"] == "start-first"
            || spec["TaskTemplate"] == previous["TaskTemplate"]
        {
            return Self::default();
        }

        let at_once = config["Parallelism"].as_u64().unwrap_or(1);
        let replicas = spec["Mode"]["Replicated"]["Replicas"].as_u64();
        let image = previous.pointer(IMAGE_LABEL).and_then(Value::as_str).map(str::to_owned);
        Self {
            changes_order: true,
            stops_all_tasks: at_once == 0 || replicas.is_none_or(|it| it <= at_once),
            only_image: if without_image(spec) == without_image(previous) { image } else { None },
        }
    }
}

/// Returns a spec without the fields that follow from its image.
fn without_image(spec: &Value) -> Value {
    let mut spec = spec.clone();
    for path in
        [IMAGE_LABEL, "/TaskTemplate/ContainerSpec/Image", "/TaskTemplate/Placement/Platforms"]
    {
        if let Some(value) = spec.pointer_mut(path) {
            *value = Value::Null;
        }
    }
    spec
}
