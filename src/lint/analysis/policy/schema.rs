//! The structure of a JSON Schema: its keywords, its parts, and the targets of its references.

use jsonschema::Draft;
use rustc_hash::{FxHashMap, FxHashSet};
use serde_json::Value as Json;

use crate::rules;

/// The maximum number of parts of a schema, with each reference replaced by its target.
const MAX_PARTS: usize = 10_000;

/// The maximum depth of a schema, with each reference replaced by its target.
pub(super) const MAX_DEPTH: usize = 200;

/// The maximum number of regular expressions in a schema.
const MAX_PATTERNS: usize = 500;

/// The keywords that refer to another schema.
pub(super) const REFERENCES: &[&str] = &["$dynamicRef", "$recursiveRef", "$ref"];

/// The keywords whose value is a schema or a list of schemas.
const APPLICATORS: &[&str] = &[
    "additionalItems",
    "additionalProperties",
    "allOf",
    "anyOf",
    "contains",
    "else",
    "if",
    "items",
    "not",
    "oneOf",
    "prefixItems",
    "propertyNames",
    "then",
    "unevaluatedItems",
    "unevaluatedProperties",
];

/// The keywords whose value maps names to schemas.
const MAPPINGS: &[&str] = &["dependencies", "dependentSchemas", "patternProperties", "properties"];

/// The keywords that hold schemas for references.
const DEFINITIONS: &[&str] = &["$defs", "definitions"];

/// The keywords that test a value directly.
pub(super) const ASSERTIONS: &[&str] = &[
    "const",
    "contentEncoding",
    "contentMediaType",
    "dependentRequired",
    "enum",
    "exclusiveMaximum",
    "exclusiveMinimum",
    "format",
    "maxContains",
    "maxItems",
    "maxLength",
    "maxProperties",
    "maximum",
    "minContains",
    "minItems",
    "minLength",
    "minProperties",
    "minimum",
    "multipleOf",
    "pattern",
    "required",
    "type",
    "uniqueItems",
];

/// The keywords that are not meant to test anything.
const ANNOTATIONS: &[&str] = &[
    "$anchor",
    "$comment",
    "$defs",
    "$dynamicAnchor",
    "$id",
    "$recursiveAnchor",
    "$schema",
    "$vocabulary",
    "contentSchema",
    "default",
    "definitions",
    "deprecated",
    "description",
    "examples",
    "id",
    "markdownDescription",
    "readOnly",
    "title",
    "writeOnly",
];

/// The reason why a schema cannot be used. `reason` completes "the schema `PATH` …".
pub(super) struct UnusableSchema {
    pub reason: String,
    pub help: String,
}

impl UnusableSchema {
    fn too_large(reason: String) -> Self {
        Self { reason, help: "simplify it, or split it into several policies".to_owned() }
    }
}

/// Whether a keyword can make a value invalid.
pub(super) fn is_test(keyword: &str) -> bool {
    !ANNOTATIONS.contains(&keyword) && !keyword.starts_with("x-")
}

/// A schema whose keywords are all known, and whose size is within the limits.
#[derive(Debug)]
pub(super) struct PolicySchema {
    pub root: Json,
    /// The JSON pointers of the parts that each reference can stand for.
    targets: FxHashMap<String, Vec<String>>,
}

impl PolicySchema {
    /// Checks that a policy's JSON Schema has only known keywords, has no dangling references, and is small enough to
    /// evaluate. The validator checks the values of the keywords later.
    pub(super) fn new(root: Json) -> Result<Self, UnusableSchema> {
        // The *parts* are the schema and all its subschemas, each with its JSON pointer.
        let mut parts = Vec::new();
        collect(&root, String::new(), &mut parts)?;

        let count_patterns = |(_, part): &(String, &Json)| {
            usize::from(part.get("pattern").is_some())
                + part["patternProperties"].as_object().map_or(0, serde_json::Map::len)
        };
        if parts.iter().map(count_patterns).sum::<usize>() > MAX_PATTERNS {
            return Err(UnusableSchema::too_large(format!(
                "has more than {MAX_PATTERNS} patterns"
            )));
        }

        let draft = Draft::default().detect(&root);
        parts.iter().try_for_each(|(pointer, part)| check_keywords(part, pointer, draft))?;

        let targets = targets(&parts);
        let schema = Self { root, targets };
        schema.check_expansion(&schema.root, &mut Vec::new(), &mut 0)?;
        Ok(schema)
    }

    /// Returns the parts that a reference can stand for. There are none if it leaves the file.
    pub(super) fn resolve(&self, reference: &Json) -> impl Iterator<Item = &Json> {
        let pointers = reference.as_str().and_then(|it| self.targets.get(it));
        pointers.into_iter().flatten().filter_map(|it| self.root.pointer(it))
    }

    /// Rejects a schema that has a dangling `$ref`, or is too large once its references are replaced by their
    /// targets. A short schema grows exponentially if each definition refers to the next one twice.
    ///
    /// Adds `part` and all subschemas below it to `count`. `ancestors` are the enclosing parts.
    fn check_expansion<'s>(
        &'s self,
        part: &'s Json,
        ancestors: &mut Vec<&'s Json>,
        count: &mut usize,
    ) -> Result<(), UnusableSchema> {
        *count += 1;
        if *count > MAX_PARTS || ancestors.len() > MAX_DEPTH {
            let reason = "is too large once its references are replaced by their targets";
            return Err(UnusableSchema::too_large(reason.to_owned()));
        }

        // A recursive schema is valid, so a cycle only ends the descent.
        let is_cycle = ancestors.iter().any(|it| std::ptr::eq(*it, part));
        if is_cycle {
            return Ok(());
        }

        ancestors.push(part);
        for (keyword, value) in part.as_object().into_iter().flatten() {
            if REFERENCES.contains(&keyword.as_str()) {
                if self.is_dangling(value) {
                    return Err(UnusableSchema::unresolved());
                }
                self.resolve(value)
                    .try_for_each(|it| self.check_expansion(it, ancestors, count))?;
            } else if !DEFINITIONS.contains(&keyword.as_str()) {
                // The schemas under `$defs` are skipped here, because they count wherever a reference uses them.
                for (_, child) in children(keyword, value) {
                    self.check_expansion(child, ancestors, count)?;
                }
            }
        }
        ancestors.pop();
        Ok(())
    }

    /// Whether a reference names no part of the schema.
    fn is_dangling(&self, reference: &Json) -> bool {
        reference.is_string() && self.resolve(reference).next().is_none()
    }
}

impl UnusableSchema {
    /// The reason for a reference to something that is not a part of the schema.
    pub(super) fn unresolved() -> Self {
        Self {
            reason: "has a reference that cannot be resolved".to_owned(),
            help: "refer only to parts of the same file, as in `#/$defs/NAME`".to_owned(),
        }
    }
}

/// Returns the schemas in the value of a keyword, each with its JSON pointer from that value.
pub(super) fn children<'s>(keyword: &str, value: &'s Json) -> Vec<(String, &'s Json)> {
    match value {
        Json::Object(map) if MAPPINGS.contains(&keyword) || DEFINITIONS.contains(&keyword) => {
            map.iter().map(|(name, it)| (segment(name), it)).collect()
        }
        _ if !APPLICATORS.contains(&keyword) => Vec::new(),
        Json::Array(items) => {
            items.iter().enumerate().map(|(at, it)| (format!("/{at}"), it)).collect()
        }
        _ => vec![(String::new(), value)],
    }
}

/// Returns a key as the segment of a JSON pointer, with its leading slash.
pub(super) fn segment(key: &str) -> String {
    format!("/{}", key.replace('~', "~0").replace('/', "~1"))
}

/// Adds the schema `part` and all its subschemas to `parts`, each with its JSON pointer, such as `/properties/image`.
/// Fails if there are too many.
fn collect<'s>(
    part: &'s Json,
    pointer: String,
    parts: &mut Vec<(String, &'s Json)>,
) -> Result<(), UnusableSchema> {
    if parts.len() >= MAX_PARTS {
        return Err(UnusableSchema::too_large(format!("has more than {MAX_PARTS} parts")));
    }

    for (keyword, value) in part.as_object().into_iter().flatten() {
        for (rest, child) in children(keyword, value) {
            collect(child, format!("{pointer}/{keyword}{rest}"), parts)?;
        }
    }
    parts.push((pointer, part));
    Ok(())
}

/// Rejects a subschema that has a keyword which its `draft` of JSON Schema does not know. A validator ignores such a
/// keyword, so a typo like `requird` would silently turn off a check. `pointer` is the location of `part`.
fn check_keywords(part: &Json, pointer: &str, draft: Draft) -> Result<(), UnusableSchema> {
    let mut keywords = part.as_object().into_iter().flatten().map(|(it, _)| it.as_str());
    // `is_test` exempts annotations such as `title` and `x-owner`, which are not meant to check anything.
    let Some(keyword) = keywords.find(|it| is_test(it) && !draft.is_known_keyword(it)) else {
        return Ok(());
    };

    let known = [REFERENCES, APPLICATORS, MAPPINGS, ASSERTIONS, ANNOTATIONS].concat();
    let help = if known.contains(&keyword) {
        "the version in `$schema` does not have this keyword; remove `$schema`".to_owned()
    } else if let Some(meant) = rules::near(keyword, known) {
        format!("did you mean `{meant}`?")
    } else {
        "write the keys of a service under `properties`, and notes under `$comment`".to_owned()
    };

    let at = if pointer.is_empty() { String::new() } else { format!(" at `{pointer}`") };
    let reason = format!("has the unknown keyword `{keyword}`{at}, which would check nothing");
    Err(UnusableSchema { reason, help })
}

/// Resolves the references in `parts`. If several parts have an `$id`, the result can have too many
/// targets, which only makes the estimates of [`super::survey`] more careful.
fn targets(parts: &[(String, &Json)]) -> FxHashMap<String, Vec<String>> {
    let index = PartIndex::new(parts);
    let references = parts.iter().flat_map(|(_, part)| REFERENCES.iter().map(|it| &part[*it]));
    let references: FxHashSet<&str> = references.filter_map(Json::as_str).collect();
    references.into_iter().map(|it| (it.to_owned(), index.resolve(it))).collect()
}

/// The names by which a reference can find the parts of a schema.
#[derive(Default)]
struct PartIndex<'a> {
    /// The JSON pointers of all parts.
    pointers: FxHashSet<&'a str>,
    /// The pointers of the parts from which the pointer in a reference can start, each with its `$id`.
    resources: Vec<(&'a str, &'a str)>,
    /// The pointers of the parts that have each anchor.
    anchors: FxHashMap<&'a str, Vec<String>>,
}

impl<'a> PartIndex<'a> {
    /// Indexes the subschemas in `parts`, each given with its JSON pointer, by the names that a `$ref` can use for
    /// them: pointers, IDs and anchors.
    fn new(parts: &'a [(String, &Json)]) -> Self {
        let mut index = Self::default();
        for (pointer, part) in parts {
            index.pointers.insert(pointer.as_str());

            // Older drafts write `id` for `$id`, and declare an anchor as its fragment, as in `#name`.
            let id = part["$id"].as_str().or(part["id"].as_str()).unwrap_or_default();
            let (id, anchor) = id.split_once('#').map_or((id, None), |(id, it)| (id, Some(it)));
            // The pointer in a reference starts at the root, or at a subschema that has an ID.
            let is_root = pointer.is_empty();
            if is_root || !id.is_empty() {
                index.resources.push((pointer.as_str(), id));
            }

            let names = [anchor, part["$anchor"].as_str(), part["$dynamicAnchor"].as_str()];
            for name in names.into_iter().flatten() {
                index.anchors.entry(name).or_default().push(pointer.clone());
            }
        }
        index
    }

    /// Returns the JSON pointers of the subschemas that a reference such as `#name` or `#/$defs/name` can mean. The
    /// result can have too many, because base URIs are not resolved.
    fn resolve(&self, reference: &str) -> Vec<String> {
        let (uri, fragment) = reference.split_once('#').unwrap_or((reference, ""));
        let is_anchor = !fragment.is_empty() && !fragment.starts_with('/');
        if is_anchor {
            return self.anchors.get(fragment).cloned().unwrap_or_default();
        }

        let fragment = percent_encoding::percent_decode_str(fragment).decode_utf8_lossy();
        // Try the fragment from each subschema at which a pointer can start. A URI may be relative, so only its last
        // segment is compared with the ID.
        self.resources
            .iter()
            .filter(|(_, id)| uri.is_empty() || file_name(id) == file_name(uri))
            .map(|(start, _)| format!("{start}{fragment}"))
            .filter(|pointer| self.pointers.contains(pointer.as_str()))
            .collect()
    }
}

fn file_name(uri: &str) -> &str {
    uri.rsplit('/').next().unwrap_or_default()
}
