//! A service as policies see it: without the values that are unknown or confidential.
//!
//! What is left out depends only on how the files are written, never on such a value. So no result of a
//! policy can reveal one.

use std::collections::BTreeMap;

use serde_json::{Map, Value as Json};
use swarm_plan_core::secret;
use swarm_plan_core::source::{Named, Sources, ValueLocation};
use swarm_plan_core::stack::model::Variable;
use swarm_plan_core::stack::{Service, Stack};
use swarm_plan_core::yaml::{Node, Value};

use crate::analysis::policy::schema::segment;
use crate::masking::confidential::ConfidentialValues;

/// The part of a value that is unknown.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum UnknownValuePart {
    /// All of it. The view has `null` in its place.
    Value,
    /// The tag of an image.
    Tag,
    /// Further entries of a mapping, or further items of a list.
    Members,
}

/// The known part of a service.
pub(super) struct PolicyView {
    /// The service as `swarm-plan config` prints it, without what is unknown.
    pub config: Json,
    /// What is unknown, by JSON pointer.
    gaps: BTreeMap<String, UnknownValuePart>,
    /// The places of the items that remain in `ports`, `volumes`, `secrets` and `configs`.
    pub items: BTreeMap<&'static str, Vec<ValueLocation>>,
}

/// Decides which values of a stack are unknown to policies.
pub(super) struct PolicyVisibility<'a> {
    pub stack: &'a Stack,
    pub sources: &'a Sources,
    pub confidential: ConfidentialValues<'a>,
}

impl PolicyVisibility<'_> {
    /// Returns the part of the `value` written at `place` that a policy cannot know.
    fn gap(&self, place: ValueLocation, value: &str) -> Option<UnknownValuePart> {
        if place.is_unset() || self.confidential.has_value(place.span, value) {
            Some(UnknownValuePart::Value)
        } else {
            self.stack.is_unknown(place.span).then_some(UnknownValuePart::Tag)
        }
    }

    fn has_gap(&self, node: &Node) -> bool {
        match &node.value {
            Value::List(items) => items.iter().any(|it| self.has_gap(it)),
            Value::Map(map) => map.entries.iter().any(|it| self.has_gap(&it.node)),
            _ => self.gap(node.place, node.as_text().unwrap_or_default()).is_some(),
        }
    }

    /// Whether the name in a `NAME=value` at `place` is written out in the repository.
    fn knows_name(&self, place: ValueLocation, name: &str) -> bool {
        let written = self.sources.get(place.span.source).text.get(place.span.range());
        let written = written.unwrap_or_default().trim_start_matches(['"', '\'']);
        let before = written.split('=').next().unwrap_or_default().trim_end_matches(['"', '\'']);
        !self.confidential.has_file(place.span.source) && before == name
    }

    /// Returns the view of a service, given its `config`. Returns `None` if a file outside the repository
    /// defines it.
    ///
    /// `config` is the merged service as JSON. The view marks its unknown and confidential values as *gaps*, so that
    /// a policy neither fails on the stand-in for `${COUNT}` nor reveals a secret.
    pub(super) fn view(&self, service: &Named<Service>, config: Json) -> Option<PolicyView> {
        let trees = self.stack.files.iter().map(|it| it.tree().get("services"));
        let definitions: Vec<&Node> = trees.filter_map(|it| it?.get(&service.name.value)).collect();
        if definitions.iter().any(|it| self.confidential.has_file(it.span().source)) {
            return None;
        }

        let mut view = PolicyView { config, gaps: BTreeMap::new(), items: BTreeMap::new() };
        for (path, gap) in self.find_gaps(&definitions) {
            view.record_gap(&path, gap);
        }

        self.hide_variables(service, &mut view);

        // Docker expands the short syntax of these lists, as in `"${PORT}:80"`, so an unknown item has no reliable
        // path. It is removed, and the list counts as incomplete.
        let lists: [(_, Vec<_>); 4] = [
            ("configs", service.configs.iter().map(|it| it.place).collect()),
            ("ports", service.ports.iter().map(|it| it.place).collect()),
            ("secrets", service.secrets.iter().map(|it| it.place).collect()),
            ("volumes", service.volumes.iter().map(|it| it.place).collect()),
        ];
        for (key, places) in lists {
            self.hide_items(key, places, &definitions, &mut view);
        }
        Some(view)
    }

    /// Returns the *gaps* of a service by path: its unknown and confidential values, such as `replicas: ${COUNT}`,
    /// which a policy must not judge. `written` has its definition in each stack file.
    ///
    /// Skips the keys that [`Self::hide_variables`] and [`Self::hide_items`] handle.
    fn find_gaps(&self, written: &[&Node]) -> BTreeMap<Vec<String>, UnknownValuePart> {
        let mut finder = GapFinder {
            knowledge: self,
            is_merged: written.len() > 1,
            path: Vec::new(),
            gaps: BTreeMap::new(),
        };

        for entry in written.iter().filter_map(|it| it.as_map()).flat_map(|it| &it.entries) {
            let key = entry.key.text.as_str();
            if !matches!(key, "configs" | "environment" | "ports" | "secrets" | "volumes") {
                finder.visit(key, &entry.node);
            }
        }
        finder.gaps
    }

    /// Hides the unknown and confidential values in `environment`. If a name is unknown too, the variable is
    /// removed, and the mapping counts as incomplete.
    ///
    /// A policy validates the `view` as JSON, and must neither fail on a value that we only guess nor print a secret.
    /// Each hidden value is recorded as a *gap*, and results that depend on a gap are not reported.
    fn hide_variables(&self, service: &Service, view: &mut PolicyView) {
        // An `env_file` that we cannot see or show can set any variable.
        let has_unseen_file = !self.stack.files_elsewhere.is_empty()
            || self.stack.env_files.iter().any(|it| self.confidential.has_file(*it));
        let mut has_unknown_names =
            service.env_file.iter().any(|it| has_unseen_file || self.gap(it.place, it).is_some());

        for variable in service.environment.iter().filter(|it| self.hides(it)) {
            let name = &variable.name;
            let is_name_known =
                self.gap(name.place, name).is_none() || self.knows_name(variable.place, name);
            if is_name_known {
                view.record_gap(
                    &["environment", name.value.as_str()].map(str::to_owned),
                    UnknownValuePart::Value,
                );
            } else if let Some(Json::Object(variables)) = view.config.get_mut("environment") {
                variables.retain(|key, _| *key != name.value);
                has_unknown_names = true;
            }
        }

        if has_unknown_names {
            view.record_gap(&["environment".to_owned()], UnknownValuePart::Members);
        }
    }

    fn hides(&self, variable: &Variable) -> bool {
        let name = &variable.name;
        let value = variable.value.as_ref().map_or("", |it| &it.value);
        let has_gap =
            self.gap(variable.place, value).is_some() || self.gap(name.place, name).is_some();
        let is_secret_from_shell = || variable.from_shell && self.confidential.has_variable(name);
        let is_secret_from_env_file =
            || variable.env_file.is_some() && !secret::in_variable(name, value).is_empty();
        has_gap || is_secret_from_shell() || is_secret_from_env_file()
    }

    /// Removes the unknown and confidential items from the list `key`, such as `ports`, in the JSON `view` that a
    /// policy validates, and marks that list as incomplete.
    ///
    /// Such an item cannot be blanked in place: Docker can expand `"${PORTS}:80"` to several items, and its value
    /// decides their order. `places` has the location of each item of the view's list, and `written` the service's
    /// definition in each stack file.
    fn hide_items(
        &self,
        key: &'static str,
        mut places: Vec<ValueLocation>,
        written: &[&Node],
        view: &mut PolicyView,
    ) {
        let items = written.iter().filter_map(|it| it.get(key)?.as_list()).flatten();
        let hidden: Vec<_> = items.filter(|it| self.has_gap(it)).map(Node::span).collect();
        // An expanded item is located within the text that it comes from.
        let is_known = |place: &ValueLocation| {
            let at = place.span;
            !hidden.iter().any(|it| it.source == at.source && it.range().contains(&at.start()))
        };

        if !hidden.is_empty() {
            let all = view.config.get(key).and_then(Json::as_array).into_iter().flatten();
            let known = all.zip(&places).filter(|(_, it)| is_known(it)).map(|(it, _)| it.clone());
            view.config[key] = known.collect();
            view.gaps.insert(segment(key), UnknownValuePart::Members);
            places.retain(is_known);
        }
        view.items.insert(key, places);
    }
}

/// Walks the definitions of one service in the order of its files, and collects what is unknown.
struct GapFinder<'a, 'k> {
    knowledge: &'a PolicyVisibility<'k>,
    /// Whether several files define the service, which reorders its lists.
    is_merged: bool,
    /// The keys from the service to the current node.
    path: Vec<String>,
    gaps: BTreeMap<Vec<String>, UnknownValuePart>,
}

impl GapFinder<'_, '_> {
    /// Finds the *gaps* in the `node` that the current node has under `key`. A gap is an unknown or confidential value,
    /// such as `replicas: ${COUNT}`, which a policy must not judge.
    ///
    /// It walks the YAML as written, but each recorded path must fit the merged service that a policy sees.
    fn visit(&mut self, key: &str, node: &Node) {
        self.path.push(key.to_owned());
        match &node.value {
            // Docker turns a mapping of `extra_hosts` into a list, so its keys are lost.
            Value::Map(map) if key != "extra_hosts" => {
                for entry in &map.entries {
                    self.visit(&entry.key.text, &entry.node);
                }
            }
            // `labels: [tier=web]` becomes the mapping `tier: web`.
            Value::List(items) if matches!(key, "args" | "labels" | "sysctls") => {
                self.visit_assignments(items);
            }
            // An index is reliable only in a list that keeps its order. Merging several files can change it, and a list
            // of `networks` becomes a mapping.
            Value::List(items) if !self.is_merged && key != "networks" => {
                for (index, item) in items.iter().enumerate() {
                    self.visit(&index.to_string(), item);
                }
            }
            // These members have no reliable path, so one gap hides them all.
            Value::List(_) | Value::Map(_) => {
                if self.knowledge.has_gap(node) {
                    self.gaps.insert(self.path.clone(), UnknownValuePart::Value);
                }
            }
            _ => self.visit_scalar(node),
        }
        self.path.pop();
    }

    /// Finds the *gaps*, which are the unknown or confidential values, in a list such as `labels: [tier=${TIER}]`.
    /// Docker turns the list into a mapping, so each gap is recorded under its name.
    fn visit_assignments(&mut self, items: &[Node]) {
        let mut has_unknown_name = false;
        for item in items {
            let name = item.as_text().and_then(|it| it.split('=').next()).unwrap_or_default();
            if !self.knowledge.has_gap(item) || self.knowledge.knows_name(item.place, name) {
                self.visit(name, item);
            } else {
                has_unknown_name = true;
            }
        }

        // An item such as `${NAME}=web` could set any key, so the whole mapping is unknown.
        if has_unknown_name {
            self.gaps.insert(self.path.clone(), UnknownValuePart::Value);
        }
    }

    /// Records the gap of a scalar. A known value overrides the gap of an earlier file.
    fn visit_scalar(&mut self, node: &Node) {
        match self.knowledge.gap(node.place, node.as_text().unwrap_or_default()) {
            Some(gap) => self.gaps.insert(self.path.clone(), gap),
            None => self.gaps.remove(&self.path),
        };
    }
}

impl PolicyView {
    /// Returns what is unknown about the value at a JSON pointer.
    pub(super) fn gap(&self, pointer: &str) -> Option<UnknownValuePart> {
        self.gaps.get(pointer).copied()
    }

    /// Whether anything inside the value at a JSON pointer is unknown.
    pub(super) fn has_gap_below(&self, pointer: &str) -> bool {
        let start = format!("{pointer}/");
        self.gaps.range(start.clone()..).next().is_some_and(|(it, _)| it.starts_with(&start))
    }

    /// Marks the part of the service at `path` as a *gap*: unknown, so that a policy's results about it do not count.
    /// `gap` says whether that is the whole value, further members of it, or the tag of an image.
    ///
    /// For `replicas: ${COUNT}`, the value becomes `null`, and `gaps` gets the JSON pointer `/deploy/replicas`. Missing
    /// keys are added, since an empty value is not printed. Nothing is recorded below a value that is already unknown
    /// as a whole.
    fn record_gap(&mut self, path: &[String], mut gap: UnknownValuePart) {
        let mut value = &mut self.config;
        let mut pointer = String::new();
        for key in path {
            let is_parent_unknown = self.gaps.get(&pointer) == Some(&UnknownValuePart::Value);
            if is_parent_unknown {
                return;
            }
            if value.is_null() {
                *value = Map::new().into();
            }

            let index = key.parse::<usize>().ok().filter(|it| value.get(*it).is_some());
            value = match index {
                Some(index) => &mut value[index],
                None if value.is_object() => &mut value[key],
                // The path cannot be followed further, so all of this value counts as unknown.
                None => {
                    gap = UnknownValuePart::Value;
                    break;
                }
            };
            pointer += &segment(key);
        }

        match gap {
            UnknownValuePart::Value => *value = Json::Null,
            UnknownValuePart::Members if value.is_null() => *value = Map::new().into(),
            UnknownValuePart::Members | UnknownValuePart::Tag => {}
        }
        self.gaps.insert(pointer, gap);
    }
}
