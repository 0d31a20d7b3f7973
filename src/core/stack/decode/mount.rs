//! Decodes a service's `volumes`, in short and long syntax.

use crate::source::{SourceMapping, Spanned, ValueLocation};
use crate::stack::decode::number::signed;
use crate::stack::decode::{FieldsToDecode, StackDecoder};
use crate::stack::fact::StackProblemDetails;
use crate::stack::fault::Misread;
use crate::stack::model::{Mount, Text, VolumeOptions, is_true, text};
use crate::value::keyword::MountType;
use crate::value::{Part, mount, path};
use crate::yaml::{Node, Value};

impl StackDecoder<'_> {
    /// Decodes a service's `volumes`, in long syntax or in short syntax such as `data:/data:ro`.
    pub(super) fn mounts(&mut self, of: &FieldsToDecode) -> Vec<Mount> {
        let items = of.get("volumes").and_then(Node::as_list).unwrap_or_default();
        let mut found = Vec::with_capacity(items.len());
        for (at, item) in items.iter().enumerate() {
            match &item.value {
                Value::Map(_) => found.extend(self.long_mount(item, at)),
                Value::Text(text) => found.extend(self.short_mount(item, text, at)),
                // A timestamp can pass the schema as a string, so `node_text` has to report it.
                Value::Timestamp(_) => {
                    self.node_text(item, || format!("Volumes[{at}]"));
                }
                // Any other type is left to the schema check.
                _ => {}
            }
        }
        found
    }

    /// Decodes `spec`, such as `data:/data:ro`, which is the item with the index `index` in `volumes`.
    ///
    /// Returns `None`, and reports Docker's error, if it is invalid. A *place* is a value's source location, and
    /// also says whether the value depends on a variable that only the deploy knows.
    fn short_mount(&mut self, item: &Node, spec: &str, index: usize) -> Option<Mount> {
        let short = match mount::read(spec) {
            Ok(short) => short,
            Err(refusal) => {
                let refusal = refusal.map(Misread::Mount);
                self.refuse_value(spec, refusal, item.place, format!("Volumes[{index}]"));
                return None;
            }
        };
        for option in &short.ignored_options {
            let place = item.place.inner(&option.range);
            self.note(StackProblemDetails::IgnoredOption { option: option.text.clone() }, place);
        }

        // Each part gets its own place, so that the target in `${DIR}:/data` is known even if `DIR` is not.
        let locate_part =
            |it: &Part| Spanned::new(it.text.clone(), self.piece(item.place, &it.text, &it.range));
        let source = short.source.as_ref().map(locate_part);
        let kind = self.short_kind(short.kind.as_str(), source.as_ref(), item.place);

        // In `data:/data:${MODE}`, `MODE` may be `ro`. The parser lists such an option as ignored.
        let may_be_read_only =
            short.ignored_options.iter().any(|it| self.unknown.names.occur_in(&it.text));
        // The flag shares the item's place. In `${DIR}:/data:ro`, though, it is known although the item is not.
        let mut flag_place = item.place;
        if self.is_unknown(item.place) && !may_be_read_only {
            flag_place.written = SourceMapping::Interpolated { unset: false };
        }

        Some(Mount {
            place: item.place,
            kind: Some(kind),
            source,
            target: Some(locate_part(&short.target)),
            // `None` means writable. If only a variable might add `ro`, the flag is `false`, at an unknown place.
            read_only: (short.read_only || may_be_read_only)
                .then(|| Spanned::new(short.read_only, flag_place)),
            bind: short.propagation.as_ref().map(|it| Some(locate_part(it))),
            volume: short.nocopy.then_some(VolumeOptions { nocopy: true, subpath: None }),
            short: true,
            ..Mount::default()
        })
    }

    /// Returns the type of the short mount at `place`. It is as certain as the source, which decides it.
    fn short_kind(&self, parsed: &str, source: Option<&Text>, place: ValueLocation) -> Text {
        // The name of a volume has no slash, so `${DATA}/shop` is a path.
        let source_text = text(source);
        let is_path = place.is_unset() && source_text.starts_with('$') && source_text.contains('/');
        let kind = if is_path { MountType::Bind.as_str() } else { parsed };

        let place = match source {
            Some(source) if self.is_unknown(place) => source.place,
            _ => place,
        };
        Spanned::new(kind.to_owned(), place)
    }

    /// Decodes a mount in long syntax, such as `{type: bind, source: ./data, target: /data}`. It is the item with
    /// this `index` in `volumes`. Returns `None` if it is no mapping.
    ///
    /// Where a call has two names, the first is the key in the file, and the second is the field in Docker's
    /// errors. A section such as `bind` is recorded even if it is empty, because Docker refuses one that doesn't
    /// fit the mount's type.
    fn long_mount(&mut self, item: &Node, index: usize) -> Option<Mount> {
        let fields = &FieldsToDecode::of(item, format!("Volumes[{index}]"))?;
        let mut mount = Mount {
            place: item.place,
            kind: self.text(fields, "type", "Type"),
            source: self.text(fields, "source", "Source"),
            target: self.text(fields, "target", "Target"),
            read_only: self.flag(fields, "read_only", "read_only"),
            consistency: self.text(fields, "consistency", "Consistency"),
            ..Mount::default()
        };

        let options = |key: &str, field: &str| {
            fields.get(key).and_then(|node| FieldsToDecode::open(node, fields.path(field)))
        };
        if let Some(fields) = options("bind", "Bind") {
            mount.bind = Some(self.text(&fields, "propagation", "Propagation"));
        }
        if let Some(fields) = options("volume", "Volume") {
            mount.volume = Some(self.volume_options(&fields));
        }
        if let Some(fields) = options("tmpfs", "Tmpfs") {
            mount.tmpfs = Some(fields.get("size").and_then(signed).unwrap_or(0));
        }
        if let Some(fields) = options("image", "Image") {
            mount.image = Some(self.volume_options(&fields));
        }
        mount.cluster = options("cluster", "Cluster").is_some();

        Some(mount)
    }

    fn volume_options(&mut self, of: &FieldsToDecode) -> VolumeOptions {
        let nocopy = self.flag(of, "nocopy", "nocopy");
        let subpath = self.text(of, "subpath", "subpath");
        VolumeOptions { nocopy: is_true(&nocopy), subpath }
    }

    /// Makes the sources of bind mounts absolute. Docker does this after decoding the rest of the
    /// service.
    pub(super) fn resolve_bind_sources(&mut self, mounts: &mut [Mount]) {
        for mount in mounts {
            if !mount.has_type(MountType::Bind) {
                continue;
            }
            match &mut mount.source {
                Some(source) if !source.value.is_empty() => self.make_absolute(source),
                _ => {
                    let place = mount.source.as_ref().map_or(mount.place, |it| it.place);
                    self.refuse(StackProblemDetails::BindWithoutSource, place, "");
                }
            }
        }
    }

    /// Makes the source of a bind mount absolute, as Docker does with `./data` and `~/data`. Reports a `~` that can't
    /// be expanded because `HOME` is not set.
    fn make_absolute(&mut self, source: &mut Text) {
        // With an unset variable, as in `${DIR}/data`, the path may be absolute already. `./${DIR}` certainly is not.
        if source.place.is_unset() && !source.value.starts_with(['.', '~']) {
            return;
        }

        let home = self.environment.get("HOME").map(String::as_str).filter(|it| !it.is_empty());
        let resolved = path::resolve_bind(&source.value, home, &self.folder());
        if resolved.home_missing {
            self.note(StackProblemDetails::HomeUnset, source.place);
        }

        if resolved.path != source.value {
            // Record that the value differs from its source text, unless that would erase the mark of an unknown value.
            if !source.place.is_unset() {
                source.place.written = SourceMapping::Encoded;
            }
            source.value = resolved.path;
        }
    }
}
