//! Decodes the top-level networks, volumes, secrets and configs.

use crate::source::Spanned;
use crate::stack::decode::number::type_name;
use crate::stack::decode::{FieldsToDecode, StackDecoder, extras, key_text};
use crate::stack::fact::StackProblemDetails;
use crate::stack::fault::Undecodable;
use crate::stack::model::{FileObject, Flag, Network, Text, Volume, is_true};
use crate::stack::problem::Object;
use crate::yaml::{Entry, Key, Map, Node, Value};

impl StackDecoder<'_> {
    /// Decodes an entry of the top-level `networks`.
    ///
    /// Where a call has two names, the first is the key in the file, and the second is the field in Docker's
    /// errors. Those errors also name types as Go does, so a list is a `slice`. An entry without settings, such as
    /// `backend:`, is valid.
    pub(super) fn network(&mut self, entry: &Entry) -> Network {
        let node = &entry.node;
        let mut network = Network::default();
        let path = format!("[{}]", entry.key.text);
        let Some(fields) = &FieldsToDecode::of(node, &path) else {
            let found = match &node.value {
                Value::Null => return network,
                Value::List(_) => "slice",
                other => type_name(other),
            };
            // The schema does not validate a network whose name is invalid, so any type can get
            // here.
            let found = found.to_owned();
            let fault = Undecodable::Mapping;
            self.refuse(StackProblemDetails::Undecodable { found, fault }, node.place, path);
            return network;
        };

        network.name = self.text(fields, "name", "Name");
        network.driver = self.text(fields, "driver", "Driver");
        network.driver_opts = self.labels(fields, "driver_opts").unwrap_or_default();
        if let Some(ipam) =
            fields.get("ipam").and_then(|node| FieldsToDecode::of(node, fields.path("Ipam")))
        {
            network.ipam_driver = self.text(&ipam, "driver", "Driver");
            network.subnets = self.subnets(&ipam);
        }
        network.internal = self.flag(fields, "internal", "Internal");
        network.attachable = self.flag(fields, "attachable", "Attachable");
        network.labels = self.labels(fields, "labels").unwrap_or_default();
        (network.external, network.name) =
            self.external(fields, entry, network.name, Object::Network);
        network.extras = extras(node);
        network
    }

    /// Decodes the subnet of each item of `ipam.config`.
    fn subnets(&mut self, ipam: &FieldsToDecode) -> Vec<Option<Text>> {
        let pools = ipam.get("config").and_then(Node::as_list).unwrap_or_default();
        let subnets = pools.iter().enumerate().map(|(at, pool)| {
            let of = FieldsToDecode::of(pool, format!("{}[{at}]", ipam.path("Config")))?;
            self.text(&of, "subnet", "Subnet")
        });
        subnets.collect()
    }

    /// Decodes an entry of the top-level `volumes`, and reports settings that an external volume cannot have.
    ///
    /// Docker doesn't create an external volume, so it refuses one that also has a `driver`, for example. `extras`
    /// has the `x-` keys, except for `x-cluster-spec`, which Docker interprets. Where a call has two names, the
    /// first is the key in the file, and the second is the field in Docker's errors.
    pub(super) fn volume(&mut self, entry: &Entry) -> Volume {
        let node = &entry.node;
        let mut volume = Volume::default();
        let Some(fields) = &FieldsToDecode::of(node, format!("[{}]", entry.key.text)) else {
            return volume;
        };

        volume.name = self.text(fields, "name", "Name");
        volume.driver = self.text(fields, "driver", "Driver");
        volume.driver_opts = self.labels(fields, "driver_opts");
        volume.labels = self.labels(fields, "labels").unwrap_or_default();
        volume.cluster_spec =
            fields.get("x-cluster-spec").map(|spec| self.cluster_spec(spec, &entry.key.text));
        volume.extras = extras(node);
        volume.extras.retain(|it| it.name.value != "x-cluster-spec");

        // With an unknown `external: ${SHARED}`, the flag is only a stand-in, and proves no conflict.
        let is_external =
            external_flag(fields).is_some_and(|flag| flag.value && !flag.place.is_unset());
        if is_external && let Some(key) = key_in_conflict_with_external(&volume) {
            let place = fields.map.entry(key).map_or(node.place, |it| key_text(it).place);
            let fact = StackProblemDetails::ExternalConflict { object: Object::Volume, key };
            self.refuse(fact, place, &entry.key.text);
        }

        (volume.external, volume.name) = self.external(fields, entry, volume.name, Object::Volume);
        volume
    }

    pub(super) fn secret(&mut self, entry: &Entry) -> FileObject {
        self.file_object(entry, Object::Secret)
    }

    pub(super) fn config(&mut self, entry: &Entry) -> FileObject {
        self.file_object(entry, Object::Config)
    }

    /// Decodes a secret or config. Makes its `file` absolute, unless it is external or has a driver.
    ///
    /// Docker refuses `driver` together with `file`, unless the object is external, in which case neither is checked.
    /// `object` says whether this is a secret or a config. Where a call has two names, the first is the key in the
    /// file, and the second is the field in Docker's errors.
    fn file_object(&mut self, entry: &Entry, object: Object) -> FileObject {
        let node = &entry.node;
        let mut decoded = FileObject { place: node.place, ..FileObject::default() };
        let Some(fields) = &FieldsToDecode::of(node, format!("[{}]", entry.key.text)) else {
            return decoded;
        };

        decoded.name = self.text(fields, "name", "Name");
        decoded.file = self.text(fields, "file", "File");
        decoded.labels = self.labels(fields, "labels").unwrap_or_default();
        decoded.driver = self.text(fields, "driver", "Driver");
        decoded.driver_opts = self.labels(fields, "driver_opts").unwrap_or_default();
        decoded.template_driver = self.text(fields, "template_driver", "template_driver");
        decoded.extras = extras(node);
        let name = decoded.name.take();
        (decoded.external, decoded.name) = self.external(fields, entry, name, object);

        let is_set = |text: &Option<Text>| text.as_ref().is_some_and(|it| !it.value.is_empty());
        if is_true(&decoded.external) {
            return decoded;
        }
        if is_set(&decoded.driver) {
            if is_set(&decoded.file) {
                let place = decoded.file.as_ref().map_or(node.place, |it| it.place);
                self.refuse(StackProblemDetails::DriverAndFile, place, &entry.key.text);
            }
        } else {
            // Docker resolves the path even if `file` is missing. The empty path then becomes the working directory,
            // which can't be read as a file when the object is created.
            let file =
                decoded.file.take().unwrap_or_else(|| Spanned::new(String::new(), node.place));
            let path = self.absolute(&file.value);
            decoded.file = Some(Spanned::new(path, file.place));
        }
        decoded
    }

    /// Returns the `external` flag of a top-level object, and the value to use for its `name`.
    ///
    /// An external object is looked up under `external.name`, else under `name`, else under its key. Docker
    /// refuses an object that has both of the first two. For an object that is not external, `name` is
    /// returned unchanged.
    fn external(
        &mut self,
        of: &FieldsToDecode,
        entry: &Entry,
        name: Option<Text>,
        object: Object,
    ) -> (Flag, Option<Text>) {
        let external = external_flag(of);
        if !is_true(&external) {
            return (external, name);
        }

        // The old syntax is `external: {name: …}`.
        let legacy_name = of.get("external").and_then(|it| it.get("name"));
        let legacy_name =
            legacy_name.and_then(|it| self.node_text(it, || "External.Name".to_owned()));
        let legacy_name = legacy_name.filter(|it| !it.value.is_empty());

        // If the name depends on an unset variable, keep it marked as unknown even if it is empty.
        let unknown_place = name.as_ref().map(|it| it.place).filter(|it| it.is_unset());
        let name = name.filter(|it| !it.value.is_empty());

        let name = match (legacy_name, name) {
            (Some(legacy_name), Some(_)) => {
                let fact = StackProblemDetails::ExternalConflict { object, key: "name" };
                self.refuse(fact, legacy_name.place, &entry.key.text);
                legacy_name
            }
            (Some(legacy_name), None) => {
                // It is deprecated since format 3.4 for volumes, and since 3.5 for the others.
                let since = if object == Object::Volume { 4 } else { 5 };
                if self.minor >= since {
                    self.note(
                        StackProblemDetails::ExternalNameDeprecated { object },
                        legacy_name.place,
                    );
                }
                legacy_name
            }
            (None, Some(name)) => name,
            (None, None) => {
                let key = key_text(entry);
                Text { place: unknown_place.unwrap_or(key.place), ..key }
            }
        };
        (external, Some(name))
    }

    /// Normalizes `x-cluster-spec`: sizes become byte counts, and segments become mappings.
    fn cluster_spec(&mut self, spec: &Node, volume: &str) -> Node {
        let mut spec = spec.clone();
        let Value::Map(map) = &mut spec.value else { return spec };
        for entry in &mut map.entries {
            match entry.key.text.as_str() {
                "accessibility_requirements" => normalize_segments(&mut entry.node),
                "capacity_range" => self.capacity_range(&mut entry.node, volume),
                _ => {}
            }
        }
        spec
    }

    /// Replaces each size in the `capacity_range` of a volume with its number of bytes.
    fn capacity_range(&mut self, node: &mut Node, volume: &str) {
        let Value::Map(range) = &mut node.value else { return };
        let path = format!("[{volume}].x-cluster-spec.capacity_range");
        let sizes = range.clone();
        let of = FieldsToDecode { map: &sizes, path, any_case: false };

        for Entry { key, node } in &mut range.entries {
            if let Some(bytes) = self.size(&of, &key.text, &key.text) {
                node.value = Value::Text(bytes.value.to_string());
            }
        }
    }
}

/// Returns the first key of a volume that Docker refuses together with `external`.
fn key_in_conflict_with_external(volume: &Volume) -> Option<&'static str> {
    if volume.driver.as_ref().is_some_and(|it| !it.value.is_empty()) {
        Some("driver")
    } else if volume.driver_opts.as_ref().is_some_and(|it| !it.is_empty()) {
        Some("driver_opts")
    } else if !volume.labels.is_empty() {
        Some("labels")
    } else {
        None
    }
}

fn external_flag(of: &FieldsToDecode) -> Flag {
    let node = of.get("external")?;
    match node.value {
        Value::Bool(it) => Some(Spanned::new(it, node.place)),
        Value::Map(_) => Some(Spanned::new(true, node.place)),
        _ => None,
    }
}

/// Converts each list under `segments` to a mapping, in the `accessibility_requirements` of a cluster volume. For
/// example, `requisite: [{segments: [region=R1]}]` becomes `requisite: [{segments: {region: R1}}]`. The
/// schema allows both forms, but `Volume::cluster_spec` then has only one.
fn normalize_segments(requirements: &mut Node) {
    let Value::Map(map) = &mut requirements.value else { return };
    for topologies in &mut map.entries {
        let Value::List(items) = &mut topologies.node.value else { continue };
        for item in items {
            let Value::Map(topology) = &mut item.value else { continue };
            for entry in topology.entries.iter_mut().filter(|it| it.key.text == "segments") {
                if let Some(list) = entry.node.as_list() {
                    let entries = list.iter().filter_map(segment).collect();
                    entry.node.value = Value::Map(Map { entries });
                }
            }
        }
    }
}

/// Converts `name=value` to an entry of a mapping.
fn segment(item: &Node) -> Option<Entry> {
    let text = item.as_text()?;
    let (name, value) = text.split_once('=').unwrap_or((text, ""));
    let key = Key { text: name.to_owned(), span: item.place.span, is_text: true, via: None };
    Some(Entry { key, node: Node::new(Value::Text(value.to_owned()), item.place) })
}
