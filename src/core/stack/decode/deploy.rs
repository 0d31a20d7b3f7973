//! Decodes the `deploy` section of a service.

use crate::source::Spanned;
use crate::stack::decode::number::{float, signed};
use crate::stack::decode::{FieldsToDecode, StackDecoder};
use crate::stack::fault::Misread;
use crate::stack::model::{
    Deploy, GenericResource, Placement, Resource, Resources, RestartPolicy, UpdateConfig,
};
use crate::value::{constraint, size};
use crate::yaml::{Node, Value};

impl StackDecoder<'_> {
    /// Decodes the `deploy` section of a service. Returns `None` if it is no mapping. Docker treats null as absent.
    ///
    /// Where a call has two names, the first is the key in the file, and the second is the field in Docker's errors.
    pub(super) fn deploy(&mut self, node: &Node) -> Option<Deploy> {
        let of = &FieldsToDecode::of(node, "Deploy")?;
        Some(Deploy {
            place: node.place,
            mode: self.text(of, "mode", "Mode"),
            replicas: self.unsigned(of, "replicas", "Replicas"),
            labels: self.labels(of, "labels").unwrap_or_default(),
            update_config: self.update_config(of, "update_config"),
            rollback_config: self.update_config(of, "rollback_config"),
            resources: self.resources(of),
            restart_policy: self.restart_policy(of),
            placement: self.placement(of),
            endpoint_mode: self.text(of, "endpoint_mode", "endpoint_mode"),
        })
    }

    /// Decodes `update_config` or `rollback_config`, as `key` says, from the fields of `deploy`.
    ///
    /// Where a call has two names, the first is the key in the file, and the second is the field in Docker's errors.
    fn update_config(&mut self, of: &FieldsToDecode, key: &str) -> Option<UpdateConfig> {
        let node = of.get(key)?;
        let of = &FieldsToDecode::of(node, of.path(key))?;
        let ratio = of.get("max_failure_ratio");
        Some(UpdateConfig {
            place: node.place,
            parallelism: self.unsigned(of, "parallelism", "Parallelism"),
            delay: self.duration(of, "delay", "Delay"),
            failure_action: self.text(of, "failure_action", "failure_action"),
            monitor: self.duration(of, "monitor", "Monitor"),
            max_failure_ratio: ratio
                .and_then(|node| Some(Spanned::new(float(node)? as f32, node.place))),
            order: self.text(of, "order", "Order"),
        })
    }

    fn resources(&mut self, of: &FieldsToDecode) -> Resources {
        let Some(node) = of.get("resources") else { return Resources::default() };
        let Some(of) = &FieldsToDecode::of(node, of.path("Resources")) else {
            return Resources::default();
        };
        Resources {
            limits: self.resource(of, "limits", "Limits"),
            reservations: self.resource(of, "reservations", "Reservations"),
        }
    }

    fn resource(&mut self, of: &FieldsToDecode, key: &str, field: &str) -> Option<Resource> {
        let node = of.get(key)?;
        let of = &FieldsToDecode::of(node, of.path(field))?;
        Some(Resource {
            place: node.place,
            cpus: self.text(of, "cpus", "cpus"),
            memory: self.size(of, "memory", "memory"),
            pids: Self::signed(of, "pids"),
            generic: self.generic_resources(of),
        })
    }

    /// Decodes a size such as `512M` into bytes, and reports an invalid one. `key` is the key in the file, and `field`
    /// is its name in Docker's errors.
    pub(super) fn size(
        &mut self,
        of: &FieldsToDecode,
        key: &str,
        field: &str,
    ) -> Option<Spanned<i64>> {
        let text = self.text(of, key, field)?;
        // Only the deploy knows a size such as `${MEMORY}`. 1 GiB stands in for it, and its place marks it as unknown.
        if self.is_unknown(text.place) {
            return Some(Spanned::new(1 << 30, text.place));
        }
        match size::read(&text) {
            Ok(bytes) => Some(Spanned::new(bytes, text.place)),
            Err(refusal) => {
                let refusal = refusal.map(Misread::Size);
                self.refuse_value(&text, refusal, text.place, of.path(field));
                None
            }
        }
    }

    /// Decodes the `generic_resources` of a reservation, such as `[{discrete_resource_spec: {kind: gpu, value: 2}}]`.
    /// An item without that spec is kept as an empty resource.
    ///
    /// `path` and `Kind` are the names of the fields in Docker's errors.
    fn generic_resources(&mut self, of: &FieldsToDecode) -> Vec<GenericResource> {
        let Some(items) = of.get("generic_resources").and_then(Node::as_list) else {
            return Vec::new();
        };

        let path = of.path("generic_resources");
        let mut found = Vec::new();
        for (at, item) in items.iter().enumerate() {
            let mut resource = GenericResource::default();
            let spec = item.get("discrete_resource_spec");
            let path = format!("{path}[{at}].discrete_resource_spec");
            if let Some(of) = spec.and_then(|spec| FieldsToDecode::of(spec, path)) {
                resource.discrete = true;
                resource.kind = self.text(&of, "kind", "Kind");
                resource.value =
                    of.get("value").and_then(|node| Some(Spanned::new(signed(node)?, node.place)));
            }
            found.push(resource);
        }
        found
    }

    fn restart_policy(&mut self, of: &FieldsToDecode) -> Option<RestartPolicy> {
        let node = of.get("restart_policy")?;
        let of = &FieldsToDecode::of(node, of.path("restart_policy"))?;
        Some(RestartPolicy {
            place: node.place,
            condition: self.text(of, "condition", "Condition"),
            delay: self.duration(of, "delay", "Delay"),
            max_attempts: self.unsigned(of, "max_attempts", "max_attempts"),
            window: self.duration(of, "window", "Window"),
        })
    }

    /// Decodes `placement` from the fields of `deploy`.
    ///
    /// A value of the wrong type is skipped, because the schema check has reported it. Where a call has two names,
    /// the first is the key in the file, and the second is the field in Docker's errors.
    fn placement(&mut self, fields: &FieldsToDecode) -> Placement {
        let Some(node) = fields.get("placement") else { return Placement::default() };
        let Some(fields) = &FieldsToDecode::of(node, fields.path("Placement")) else {
            return Placement::default();
        };

        let preferences = fields.get("preferences").and_then(Node::as_list).unwrap_or_default();
        let spread = |it: &Node| match it.get("spread") {
            Some(Node { value: Value::Text(text), place }) => {
                Some(Spanned::new(text.clone(), *place))
            }
            _ => None,
        };
        let mut constraints = self.texts(fields, "constraints", "Constraints");
        // `- node.labels.db: true` is a mapping, which Docker rejects. It still shows that a constraint is meant.
        let items = fields.get("constraints").and_then(Node::as_list).unwrap_or_default();
        let mappings = items.iter().filter(|it| it.as_map().is_some());
        constraints.extend(mappings.map(|it| Spanned::new(String::new(), it.place)));

        Placement {
            place: node.place,
            // The parsed form of each constraint. An invalid one is `None`, so that the two lists stay
            // aligned.
            conditions: constraints.iter().map(|it| constraint::read(it).ok()).collect(),
            constraints,
            preferences: preferences.iter().map(spread).collect(),
            max_replicas_per_node: self.unsigned(
                fields,
                "max_replicas_per_node",
                "max_replicas_per_node",
            ),
        }
    }
}
