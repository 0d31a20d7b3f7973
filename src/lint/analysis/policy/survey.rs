//! Follows a schema through a service before the validator runs. This limits the work, which the
//! validator cannot do, and finds the keywords whose result depends on an unknown value.
//!
//! The survey takes every branch, so it never does less than the validator.

use jsonschema::ValidationError;
use rustc_hash::FxHashSet;
use serde_json::Value as Json;

use crate::analysis::policy::schema::{
    MAX_DEPTH, PolicySchema, REFERENCES, children, is_test, segment,
};
use crate::analysis::policy::view::{PolicyView, UnknownValuePart};

/// The steps that the policies may take for any stack.
const STEPS: usize = 100_000;

/// The further steps for each value of a service, for each policy.
const STEPS_PER_VALUE: usize = 50;

/// The steps that a pattern counts if it can backtrack.
const STEPS_PER_LOOKAROUND: usize = 20;

/// The keywords that apply the rest of their schema a second time.
const UNEVALUATED: &[&str] = &["unevaluatedItems", "unevaluatedProperties"];

/// The number of steps that are left for one stack. A step applies a keyword to a value.
pub(super) struct PolicyBudget {
    left: usize,
}

/// The budget is used up.
pub(super) struct TooMuchWork;

impl Default for PolicyBudget {
    fn default() -> Self {
        Self { left: STEPS }
    }
}

impl PolicyBudget {
    fn spend(&mut self, steps: usize) -> Result<(), TooMuchWork> {
        let left = self.left.checked_sub(steps);
        self.left = left.unwrap_or(0);
        left.map(drop).ok_or(TooMuchWork)
    }
}

/// The keywords that may pass for another value of the unknown inputs. Each is the JSON pointer of a
/// value and the evaluation path of the keyword.
#[derive(Default)]
pub(super) struct UndecidedKeywords(FxHashSet<(String, String)>);

impl UndecidedKeywords {
    /// Adds `keywords` of the schema at the evaluation `path`, for the value at a JSON `pointer`.
    fn add(&mut self, pointer: &str, path: &str, keywords: &[&str]) {
        self.0.extend(keywords.iter().map(|it| (pointer.to_owned(), format!("{path}/{it}"))));
    }

    /// Whether a violation comes from such a keyword, or from a schema below it.
    pub(super) fn cover(&self, error: &ValidationError) -> bool {
        fn prefixes(pointer: &str) -> impl Iterator<Item = &str> {
            pointer.match_indices('/').map(|(at, _)| &pointer[..at]).chain([pointer])
        }

        !self.0.is_empty()
            && prefixes(error.instance_path().as_str()).any(|value| {
                let mut keywords = prefixes(error.evaluation_path().as_str());
                keywords.any(|it| self.0.contains(&(value.to_owned(), it.to_owned())))
            })
    }
}

/// Surveys one service.
///
/// # Errors
///
/// If the validator could need more steps than `budget` has.
pub(super) fn survey(
    schema: &PolicySchema,
    view: &PolicyView,
    budget: &mut PolicyBudget,
) -> Result<UndecidedKeywords, TooMuchWork> {
    // What a service leaves unused is not saved, so that memory stays bounded.
    let before = budget.left;
    budget.left += STEPS_PER_VALUE * size(&view.config);

    let mut survey =
        Survey { schema, view, budget, doubts: UndecidedKeywords::default(), depth: 0 };
    survey.part(&schema.root, "", &view.config, "")?;
    survey.budget.left = survey.budget.left.min(before);
    Ok(survey.doubts)
}

struct Survey<'a> {
    schema: &'a PolicySchema,
    view: &'a PolicyView,
    budget: &'a mut PolicyBudget,
    doubts: UndecidedKeywords,
    depth: usize,
}

impl Survey<'_> {
    /// Walks one subschema, `part`, of a policy over a `value` of a service. It charges the work to the budget, and
    /// records in `doubts` the keywords whose results depend on a *gap*: an unknown value, such as
    /// `replicas: ${COUNT}`. Returns whether the result of `part` can depend on one.
    ///
    /// `path` has the keywords that have led to `part`, including each `$ref`. `pointer` is the place of `value` in the
    /// service.
    fn part(
        &mut self,
        part: &Json,
        path: &str,
        value: &Json,
        pointer: &str,
    ) -> Result<bool, TooMuchWork> {
        self.enter_part()?;

        // For `unevaluatedProperties` or `unevaluatedItems`, the validator may apply the other keywords a second time,
        // so charge them twice.
        let has_unevaluated = UNEVALUATED.iter().any(|it| part.get(it).is_some());
        let passes = if has_unevaluated { 2 } else { 1 };

        let mut depends_on_gap = false;
        for _ in 0..passes {
            depends_on_gap |= self.apply_keywords(part, path, value, pointer)?;
        }
        // Which members count as evaluated depends on the results of those other keywords.
        if depends_on_gap && has_unevaluated {
            self.doubts.add(pointer, path, UNEVALUATED);
        }

        self.depth -= 1;
        Ok(depends_on_gap)
    }

    /// Takes one step down in the schema. Going too deep uses up the whole budget.
    fn enter_part(&mut self) -> Result<(), TooMuchWork> {
        self.budget.spend(if self.depth > MAX_DEPTH { usize::MAX } else { 1 })?;
        self.depth += 1;
        Ok(())
    }

    /// Applies each keyword of the subschema `part` once, except for annotations such as `title`. Records in `doubts`
    /// those that depend on a *gap*, which is an unknown value of the service, and returns whether any result does. The
    /// arguments are those of [`Self::part`].
    fn apply_keywords(
        &mut self,
        part: &Json,
        path: &str,
        value: &Json,
        pointer: &str,
    ) -> Result<bool, TooMuchWork> {
        let keywords = part.as_object().into_iter().flatten();

        let mut depends_on_gap = false;
        for (keyword, argument) in keywords.filter(|(keyword, _)| is_test(keyword)) {
            self.budget.spend(cost(keyword, argument, value))?;

            if self.tests_gap(keyword, argument, value, pointer) {
                depends_on_gap = true;
                self.doubts.add(pointer, path, &[keyword.as_str()]);
            }
            if self.apply_subschemas(part, keyword, &format!("{path}/{keyword}"), value, pointer)? {
                depends_on_gap = true;
                // An unknown result below `anyOf` or `if`, for example, leaves further keywords undecided.
                self.doubts.add(pointer, path, decided_by_subschemas_of(keyword));
            }
        }
        Ok(depends_on_gap)
    }

    /// Whether a JSON Schema keyword itself, and not a subschema below it, reads something that is unknown. `value` is
    /// the part of the service at the JSON pointer `at`.
    ///
    /// The *gap* of a value says what is unknown: all of it, the tag of an image, or further members of a list or
    /// mapping.
    fn tests_gap(&self, keyword: &str, argument: &Json, value: &Json, at: &str) -> bool {
        // These keywords only pass the value on to their subschemas.
        let only_delegates = REFERENCES.contains(&keyword)
            || matches!(keyword, "allOf" | "anyOf" | "else" | "if" | "not" | "oneOf" | "then");

        match (self.view.gap(at), keyword) {
            _ if only_delegates => false,
            // A pattern such as `^registry.example.com/` matches or fails whatever the tag is.
            (Some(UnknownValuePart::Tag), "pattern") => {
                !argument.as_str().is_some_and(ends_before_tag)
            }
            // A value that is partly known has a known type.
            (Some(UnknownValuePart::Tag | UnknownValuePart::Members), "type") => false,
            // A name that seems to be missing may be among the unknown members.
            (Some(UnknownValuePart::Members), "required") => {
                let mut names = argument.as_array().into_iter().flatten().filter_map(Json::as_str);
                names.any(|it| value.get(it).is_none())
            }
            // Keywords such as `properties` and `items` test each member alone, so the known members can violate them
            // whatever the others are.
            (Some(UnknownValuePart::Members), _) if is_for_members(keyword) => false,
            (Some(_), _) => true,
            // These keywords compare whole values, so a gap deeper inside matters too.
            (None, _) => {
                matches!(keyword, "const" | "enum" | "uniqueItems") && self.view.has_gap_below(at)
            }
        }
    }

    /// One step of a walk that predicts which results of a policy's JSON Schema depend on unknown values, such as
    /// `replicas: ${COUNT}`, so that these are not reported. It applies the subschemas of one `keyword` of the schema
    /// `part`, such as the alternatives of `anyOf`, to `value`.
    ///
    /// Returns whether a result can depend on a *gap*, which is an unknown part of the service. `path` is the place in
    /// the schema, and ends with the keyword. `pointer` is the place of `value` in the service, such as
    /// `/deploy/replicas`.
    fn apply_subschemas(
        &mut self,
        part: &Json,
        keyword: &str,
        path: &str,
        value: &Json,
        pointer: &str,
    ) -> Result<bool, TooMuchWork> {
        let argument = &part[keyword];
        // An unreadable env file, for example, can add any member to `environment`.
        let has_unknown_members = self.view.gap(pointer) == Some(UnknownValuePart::Members);
        let mut depends_on_gap = has_unknown_members && is_for_members(keyword);

        if REFERENCES.contains(&keyword) {
            for target in self.schema.resolve(argument) {
                depends_on_gap |= self.part(target, path, value, pointer)?;
            }
        }

        for (suffix, subschema) in children(keyword, argument) {
            let path = format!("{path}{suffix}");
            // `anyOf` applies its schemas to the value itself, but `properties` and `items` to its members.
            if !is_for_members(keyword) {
                depends_on_gap |= self.part(subschema, &path, value, pointer)?;
                continue;
            }

            for (key, member) in members(part, keyword, &suffix, value) {
                depends_on_gap |= if keyword == "propertyNames" {
                    // A key is always known, so it gets a pointer that no value has.
                    self.part(subschema, &path, &key.into(), "key")?
                } else {
                    self.part(subschema, &path, member, &format!("{pointer}{}", segment(&key)))?
                };
            }
        }
        Ok(depends_on_gap)
    }
}

/// Returns the keywords that are in doubt as a whole if a schema below `keyword` is. For example, an
/// unknown result of `if` leaves open whether `then` or `else` applies.
fn decided_by_subschemas_of(keyword: &str) -> &'static [&'static str] {
    match keyword {
        "anyOf" => &["anyOf"],
        "not" => &["not"],
        "oneOf" => &["oneOf"],
        "contains" => &["contains", "maxContains", "minContains"],
        "if" => &["else", "then"],
        _ => &[],
    }
}

/// Whether a keyword applies its schemas to the entries of a mapping or the items of a list.
fn is_for_members(keyword: &str) -> bool {
    is_for_entries(keyword)
        || matches!(
            keyword,
            "additionalItems" | "contains" | "items" | "prefixItems" | "unevaluatedItems"
        )
}

fn is_for_entries(keyword: &str) -> bool {
    matches!(
        keyword,
        "additionalProperties"
            | "patternProperties"
            | "properties"
            | "propertyNames"
            | "unevaluatedProperties"
    )
}

/// Returns the members of `value`, with their keys or indexes, to which one subschema of a `keyword` such as
/// `properties` or `items` can apply. It may return too many: the patterns of `patternProperties` are not matched.
///
/// `part` is the schema that has the keyword. `rest` is the JSON pointer from the keyword to the subschema, such as
/// `/image` for `properties`.
fn members<'v>(part: &Json, keyword: &str, rest: &str, value: &'v Json) -> Vec<(String, &'v Json)> {
    match value {
        Json::Object(_) if keyword == "properties" => Vec::from_iter(member_at(value, rest)),
        Json::Object(entries) if is_for_entries(keyword) => {
            // `additionalProperties` skips the keys that `properties` names.
            let is_listed = |key: &str| {
                keyword == "additionalProperties" && part["properties"].get(key).is_some()
            };
            entries
                .iter()
                .filter(|(key, _)| !is_listed(key))
                .map(|(key, it)| (key.clone(), it))
                .collect()
        }
        // A keyword for mappings does not apply to a list.
        Json::Array(_) if is_for_entries(keyword) => Vec::new(),
        // The schema is one of a list, as in `prefixItems`, and applies to the item with its index.
        Json::Array(_) if !rest.is_empty() => Vec::from_iter(member_at(value, rest)),
        Json::Array(items) => {
            items.iter().enumerate().map(|(index, item)| (index.to_string(), item)).collect()
        }
        _ => Vec::new(),
    }
}

/// Returns the unescaped key and the member that a JSON pointer of one segment, such as `/image`, names.
fn member_at<'v>(value: &'v Json, pointer: &str) -> Option<(String, &'v Json)> {
    let key = pointer.get(1..).unwrap_or_default().replace("~1", "/").replace("~0", "~");
    Some((key, value.pointer(pointer)?))
}

/// Estimates the work of applying one JSON Schema keyword to `value`, without its subschemas, so that a costly policy
/// can be stopped.
///
/// The unit is a step, which is one simple test. The divisors are rough weights: matching 1024 bytes of text counts as
/// a step, and so does copying or comparing 16 values.
fn cost(keyword: &str, argument: &Json, value: &Json) -> usize {
    let length =
        |it: &Json| it.as_array().map(Vec::len).or(it.as_object().map(serde_json::Map::len));

    match (keyword, argument) {
        ("pattern", Json::String(it)) => {
            pattern_cost(it) * (1 + value.as_str().map_or(0, str::len) / 1024)
        }
        ("patternProperties", Json::Object(all)) => {
            all.keys().map(|it| pattern_cost(it)).sum::<usize>() * length(value).unwrap_or(1)
        }
        // A violation of `anyOf` or `oneOf` copies the value for each alternative, and one of `not` copies its schema.
        // `uniqueItems` compares whole items.
        ("anyOf" | "oneOf" | "uniqueItems", _) => {
            1 + size(value) * length(argument).unwrap_or(1) / 16
        }
        ("not", _) => 1 + size(argument) / 16,
        // Each listed name can be a violation of its own.
        ("dependencies" | "dependentRequired" | "required", _) => size(argument),
        _ => 1 + length(argument).unwrap_or(0) / 16,
    }
}

/// Returns the steps for matching a pattern once.
fn pattern_cost(pattern: &str) -> usize {
    let has_reference =
        pattern.as_bytes().windows(2).any(|it| matches!(it, [b'\\', b'1'..=b'9' | b'k']));
    let backtracks = has_reference || pattern.replace("(?:", "").contains("(?");
    if backtracks { STEPS_PER_LOOKAROUND } else { 1 }
}

/// Counts the values in a document. A long string counts several times.
fn size(value: &Json) -> usize {
    1 + match value {
        Json::Array(items) => items.iter().map(size).sum(),
        Json::Object(entries) => entries.values().map(size).sum(),
        Json::String(text) => text.len() / 1024,
        _ => 0,
    }
}

/// Whether a pattern is decided by the part of an image before its tag, because each of its alternatives
/// ends with a slash.
fn ends_before_tag(pattern: &str) -> bool {
    let mut depth = 0;
    let mut is_escaped = false;
    let mut alternatives = pattern.split(|c| {
        let is_syntax = !std::mem::take(&mut is_escaped);
        is_escaped = is_syntax && c == '\\';
        depth += i32::from(is_syntax && c == '(') - i32::from(is_syntax && c == ')');
        is_syntax && c == '|' && depth == 0
    });

    !pattern.replace("(?:", "").contains("(?")
        && alternatives
            .all(|it| ["/", "/.*", "/.+", "/.*$", "/.+$"].iter().any(|end| it.ends_with(end)))
}
