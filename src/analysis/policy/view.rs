//! A service as policies see it: without the values that are unknown or confidential.
//!
//! What is left out depends only on how the files are written, never on such a value. So no result of a
//! policy can reveal one.

use std::collections::BTreeMap;

use serde_json::{Map, Value as Json};
use swarm_plan_core::secret;
use swarm_plan_core::source::{Named, Place, Sources};
use swarm_plan_core::stack::model::Variable;
use swarm_plan_core::stack::{Service, Stack};
use swarm_plan_core::yaml::{Node, Value};

use crate::analysis::policy::schema::segment;
use crate::secrecy::confidential::Confidential;

/// The part of a value that is unknown.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Gap {
    /// All of it. The view has `null` in its place.
    Value,
    /// The tag of an image.
    Tag,
    /// Further entries of a mapping, or further items of a list.
    Members,
}

/// The known part of a service.
pub(super) struct View {
    /// The service as `swarm-plan config` prints it, without what is unknown.
    pub config: Json,
    /// What is unknown, by JSON pointer.
    gaps: BTreeMap<String, Gap>,
    /// The places of the items that remain in `ports`, `volumes`, `secrets` and `configs`.
    pub items: BTreeMap<&'static str, Vec<Place>>,
}

/// Decides which values of a stack are unknown to policies.
pub(super) struct Knowledge<'a> {
    pub stack: &'a Stack,
    pub sources: &'a Sources,
    pub confidential: Confidential<'a>,
}

impl Knowledge<'_> {
    /// Returns the part of the `value` written at `place` that a policy cannot know.
    fn gap(&self, place: Place, value: &str) -> Option<Gap> {
        if place.is_unset() || self.confidential.has_value(place.span, value) {
            Some(Gap::Value)
        } else {
            self.stack.is_unknown(place.span).then_some(Gap::Tag)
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
    fn knows_name(&self, place: Place, name: &str) -> bool {
        let written = self.sources.get(place.span.source).text.get(place.span.range());
        let written = written.unwrap_or_default().trim_start_matches(['"', '\'']);
        let before = written.split('=').next().unwrap_or_default().trim_end_matches(['"', '\'']);
        !self.confidential.has_file(place.span.source) && before == name
    }

    /// Returns the view of a service, given its `config`. Returns `None` if a file outside the repository
    /// defines it.
    pub(super) fn view(&self, service: &Named<Service>, config: Json) -> Option<View> {
        let trees = self.stack.files.iter().map(|it| it.tree().get("services"));
        let written: Vec<&Node> = trees.filter_map(|it| it?.get(&service.name.value)).collect();
        if written.iter().any(|it| self.confidential.has_file(it.span().source)) {
            return None;
        }

        let mut view = View { config, gaps: BTreeMap::new(), items: BTreeMap::new() };
        let mut paths = BTreeMap::new();
        for entry in written.iter().filter_map(|it| it.as_map()).flat_map(|it| &it.entries) {
            let key = entry.key.text.as_str();
            if !matches!(key, "configs" | "environment" | "ports" | "secrets" | "volumes") {
                self.find(&entry.node, &mut vec![key.to_owned()], written.len() > 1, &mut paths);
            }
        }
        for (path, gap) in paths {
            view.open(&path, gap);
        }

        self.hide_variables(service, &mut view);

        let lists: [(_, Vec<_>); 4] = [
            ("configs", service.configs.iter().map(|it| it.place).collect()),
            ("ports", service.ports.iter().map(|it| it.place).collect()),
            ("secrets", service.secrets.iter().map(|it| it.place).collect()),
            ("volumes", service.volumes.iter().map(|it| it.place).collect()),
        ];
        for (key, places) in lists {
            self.hide_items(key, places, &written, &mut view);
        }
        Some(view)
    }

    /// Records the gaps in the `node` at `path`, and removes those of earlier files that it overrides.
    /// `is_merged` is whether several files define the service, which reorders its lists.
    fn find(
        &self,
        node: &Node,
        path: &mut Vec<String>,
        is_merged: bool,
        gaps: &mut BTreeMap<Vec<String>, Gap>,
    ) {
        let key = path.last().cloned().unwrap_or_default();
        let mut visit = |key: &str, child: &Node, gaps: &mut BTreeMap<_, _>| {
            path.push(key.to_owned());
            self.find(child, path, is_merged, gaps);
            path.pop();
        };

        let is_all_unknown = match &node.value {
            Value::Map(map) if key != "extra_hosts" => {
                map.entries.iter().for_each(|it| visit(&it.key.text, &it.node, gaps));
                false
            }

            // Docker turns these lists of `NAME=value` into mappings.
            Value::List(items) if matches!(key.as_str(), "args" | "labels" | "sysctls") => {
                let mut has_unknown_name = false;
                for item in items {
                    let name =
                        item.as_text().and_then(|it| it.split('=').next()).unwrap_or_default();
                    if !self.has_gap(item) || self.knows_name(item.place, name) {
                        visit(name, item, gaps);
                    } else {
                        has_unknown_name = true;
                    }
                }
                has_unknown_name
            }

            // An index is reliable only in a list that keeps its order.
            Value::List(items) if !is_merged && key != "networks" => {
                items.iter().enumerate().for_each(|(at, it)| visit(&at.to_string(), it, gaps));
                false
            }
            Value::List(_) | Value::Map(_) => self.has_gap(node),
            _ => {
                match self.gap(node.place, node.as_text().unwrap_or_default()) {
                    Some(gap) => gaps.insert(path.clone(), gap),
                    None => gaps.remove(path),
                };
                false
            }
        };

        if is_all_unknown {
            gaps.insert(path.clone(), Gap::Value);
        }
    }

    fn hide_variables(&self, service: &Service, view: &mut View) {
        let stack = self.stack;
        let path = |names: &[&str]| -> Vec<String> {
            ["environment"].iter().chain(names).map(|it| (*it).to_owned()).collect()
        };

        let has_unseen_file = !stack.files_elsewhere.is_empty()
            || stack.env_files.iter().any(|it| self.confidential.has_file(*it));
        let mut is_open =
            service.env_file.iter().any(|it| has_unseen_file || self.gap(it.place, it).is_some());

        for variable in service.environment.iter().filter(|it| self.hides(it)) {
            let name = &variable.name;
            if self.gap(name.place, name).is_none() || self.knows_name(variable.place, name) {
                view.open(&path(&[name.value.as_str()]), Gap::Value);
            } else if let Some(Json::Object(variables)) = view.config.get_mut("environment") {
                variables.retain(|key, _| *key != name.value);
                is_open = true;
            }
        }

        if is_open {
            view.open(&path(&[]), Gap::Members);
        }
    }

    fn hides(&self, variable: &Variable) -> bool {
        let name = &variable.name;
        let value = variable.value.as_ref().map_or("", |it| &it.value);
        self.gap(variable.place, value).is_some()
            || self.gap(name.place, name).is_some()
            || variable.from_shell && self.confidential.has_variable(name)
            || variable.env_file.is_some() && !secret::in_variable(name, value).is_empty()
    }

    /// Removes the items with a gap from a list whose short syntax Docker expands. One string can become
    /// several items, and its value decides their order.
    fn hide_items(
        &self,
        key: &'static str,
        mut places: Vec<Place>,
        written: &[&Node],
        view: &mut View,
    ) {
        let items = written.iter().filter_map(|it| it.get(key)?.as_list()).flatten();
        let hidden: Vec<_> = items.filter(|it| self.has_gap(it)).map(Node::span).collect();
        let is_known = |place: &Place| {
            let at = place.span;
            !hidden.iter().any(|it| it.source == at.source && it.range().contains(&at.start()))
        };

        if !hidden.is_empty() {
            let all = view.config.get(key).and_then(Json::as_array).into_iter().flatten();
            let known = all.zip(&places).filter(|(_, it)| is_known(it)).map(|(it, _)| it.clone());
            view.config[key] = known.collect();
            view.gaps.insert(segment(key), Gap::Members);
            places.retain(is_known);
        }
        view.items.insert(key, places);
    }
}

impl View {
    /// Returns what is unknown about the value at a JSON pointer.
    pub(super) fn gap(&self, pointer: &str) -> Option<Gap> {
        self.gaps.get(pointer).copied()
    }

    /// Whether anything inside the value at a JSON pointer is unknown.
    pub(super) fn has_gap_below(&self, pointer: &str) -> bool {
        let start = format!("{pointer}/");
        self.gaps.range(start.clone()..).next().is_some_and(|(it, _)| it.starts_with(&start))
    }

    /// Records a gap at `path`. The keys are added if they are missing, since an empty value is not printed.
    fn open(&mut self, path: &[String], mut gap: Gap) {
        let mut value = &mut self.config;
        let mut pointer = String::new();
        for key in path {
            if self.gaps.get(&pointer) == Some(&Gap::Value) {
                return;
            }
            if value.is_null() {
                *value = Map::new().into();
            }

            let index = key.parse::<usize>().ok().filter(|it| value.get(*it).is_some());
            value = match index {
                Some(index) => &mut value[index],
                None if value.is_object() => &mut value[key],
                None => {
                    gap = Gap::Value;
                    break;
                }
            };
            pointer += &segment(key);
        }

        match gap {
            Gap::Value => *value = Json::Null,
            Gap::Members if value.is_null() => *value = Map::new().into(),
            Gap::Members | Gap::Tag => {}
        }
        self.gaps.insert(pointer, gap);
    }
}
