//! Translates `env_file`, `label_file` and `labels`.

use std::path::Path;

use swarm_plan_core::secret;
use swarm_plan_core::source::{SourceId, Span};
use swarm_plan_core::value::env_file;
use swarm_plan_core::yaml::Node;

use crate::deploy_tools::compose::convert::converter::{ComposeConverter, ConversionTopic};
use crate::deploy_tools::compose::convert::variables::without_templates;
use crate::deploy_tools::compose::convert::{InvalidProject, nodes};
use crate::deploy_tools::compose::project::assignments;
use crate::deploy_tools::compose::template::{self, ComposeVariables};
use crate::deploy_tools::env_file::MAX_VALUE;
use crate::deploy_tools::tree;

const ABSENT: ConversionTopic = (
    "Docker has no optional env files, so one that is absent is left out",
    "do without, or create the file and add it to `env_file`",
);

const FILLED_IN: ConversionTopic = (
    "Git ignores this env file, so its variables are filled into a copy that Git ignores too",
    "keep it, and convert again when such a variable changes",
);

const NOT_MOVED: ConversionTopic = (
    "only the stack file could hold this, but Git ignores the file that has it, so it is left out",
    "pass it as a secret, or set it from a variable of `.env`",
);

/// One variable of an env file.
struct Line {
    name: String,
    /// The span of the name.
    span: Span,
    /// The value in the syntax of a Compose file, or `None` if the line has only a name.
    text: Option<String>,
}

impl ComposeConverter<'_, '_> {
    /// Returns the variables of an env file. Fails at the first line that Compose refuses.
    fn lines(&self, source: SourceId) -> Result<Vec<Line>, InvalidProject> {
        let lines = assignments(self.sources, source)?.into_iter().map(|it| Line {
            name: it.name,
            span: Span::new(source, it.range.start, it.range.end),
            text: it.text,
        });
        Ok(lines.collect())
    }

    /// Translates `env_file`. A file that Docker would read differently is replaced by a copy in Docker's syntax.
    ///
    /// Compose removes quotes and expands variables in env files, and `docker stack deploy` does not. A line that
    /// needs a variable or a line break can move to the service's `environment`.
    pub(super) fn env_files(&mut self, service: &mut Node) -> Result<(), InvalidProject> {
        let mut kept_paths = Vec::new();
        // A line can refer to the variables of earlier lines and files.
        let mut earlier_values = ComposeVariables::new();
        // These lines must go to `environment`, which overrides every env file. So if a later file sets the same name,
        // the line is dropped from here, or it would win.
        let mut moved = Vec::<Line>::new();

        for item in tree::items(service.get("env_file")) {
            let mut path_node = item.get("path").unwrap_or(item).clone();
            let path = self.resolve(&self.value(Some(&path_node)));
            let is_optional =
                item.get("required").is_some_and(|it| self.value(Some(it)) == "false");
            // Docker has no `required: false`, and would fail on the missing file, so it is left out.
            if is_optional && !self.exists(&path) {
                self.note_decision_needed(
                    "env_file",
                    item.span(),
                    path_node.as_text().unwrap_or_default(),
                    ABSENT,
                );
                continue;
            }

            let source = self.read(&path, Some(path_node.span()))?;
            if item.as_map().is_some() {
                self.note_translation(
                    "env_file",
                    item.span(),
                    "an env file is named by its path alone",
                );
            }

            // A file with `format: raw` needs no copy, because Compose reads it as Docker does.
            if self.value(item.get("format")) == "raw" {
                let lines = env_file::parse(self.sources.get(source).text.as_bytes());
                let lines = lines.unwrap_or_default();
                moved.retain(|it| lines.iter().all(|line| line.name != it.name));
            } else {
                let lines = self.read_and_inline_env_file(source, &mut earlier_values)?;
                moved.retain(|it| lines.iter().all(|line| line.name != it.name));
                if self.reads_the_same(source, &lines) {
                    // Docker gets the same values, so the file stays. A bare `NAME` takes its value from the
                    // environment, so the deploy needs that variable.
                    let without_value = lines.into_iter().filter(|it| it.text.is_none());
                    self.used.extend(without_value.map(|it| it.name));
                } else {
                    let copy = self.copy_in_docker_syntax(&path, item, lines, &mut moved);
                    tree::set_text(&mut path_node, copy);
                }
            }
            kept_paths.push(path_node);
        }

        nodes::set_items(service, "env_file", kept_paths);
        self.move_to_environment(service, moved, &earlier_values);
        Ok(())
    }

    /// Adds the `lines` that Docker's env files can't express to a service's `environment`, unless it has their names.
    ///
    /// If that puts a password into the stack file, `has_password` is set, so that the file is written as private.
    /// `known` has the variables of the service's env files, whose values may have been inlined into the lines.
    fn move_to_environment(
        &mut self,
        service: &mut Node,
        lines: Vec<Line>,
        known: &ComposeVariables,
    ) {
        for Line { name, text, span } in lines {
            let text = text.unwrap_or_default();
            let has_password = |(name, value): (&String, &String)| {
                secret::in_variable(name, value).into_iter().any(|it| text.contains(&value[it]))
            };
            // A value of several lines, such as a private key, is treated as a password too.
            self.has_password |= text.contains('\n') || known.iter().any(has_password);

            nodes::add_pair(service, "environment", &name, &text, span);
            self.note_translation("env_file", span, &format!("`{name}` moves to `environment`"));
        }
    }

    /// Reads an env file, and inlines references to variables from earlier lines and earlier files. Compose expands
    /// those, but `docker stack deploy` does not.
    ///
    /// After `HOST=db`, `URL=${HOST}:5432` becomes `URL=db:5432`. References to the project's own variables stay
    /// references. `earlier_values` is updated for the next file.
    fn read_and_inline_env_file(
        &self,
        source: SourceId,
        earlier_values: &mut ComposeVariables,
    ) -> Result<Vec<Line>, InvalidProject> {
        let mut lines = self.lines(source)?;
        for line in &mut lines {
            let Some(parts) = line.text.as_deref().and_then(template::parse) else { continue };
            // Check the size first: repeated lines such as `A=$A$A` grow exponentially.
            let sizes = template::names(&parts).into_iter().filter_map(|it| earlier_values.get(it));
            if sizes.map(String::len).sum::<usize>() > MAX_VALUE {
                return Err(InvalidProject::at(
                    line.span,
                    "the variables make this value too long",
                ));
            }

            let text = template::inline(&parts, earlier_values, &self.request.variables);
            // Fail where Compose would, as for `${TOKEN:?}` without a value.
            self.checked_value(&text, line.span)?;
            // In later references, the project's variable wins over this line.
            if !self.request.variables.contains_key(&line.name) {
                earlier_values.insert(line.name.clone(), text.clone());
            }
            line.text = Some(text);
        }
        Ok(lines)
    }

    /// Returns whether Docker gets the same variables from the file as Compose.
    fn reads_the_same(&self, source: SourceId, lines: &[Line]) -> bool {
        let literal = env_file::parse(self.sources.get(source).text.as_bytes());
        let is_same = |(docker, compose): (&env_file::Variable, &Line)| {
            let value = compose.text.as_deref().map(|it| without_templates(&self.expand(it)));
            docker.name == compose.name && docker.value == value
        };
        literal.is_ok_and(|it| it.len() == lines.len() && it.iter().zip(lines).all(is_same))
    }

    /// Adds to the conversion a copy of the env file at `path` that Docker reads as Compose reads the original. For
    /// example, `A="x y"` becomes `A=x y`, because Docker would keep the quotes. Returns the path of the copy.
    ///
    /// `item` is the file's entry in `env_file`. Those of its `lines` that Docker's syntax cannot express are added to
    /// `moved`, for the service's `environment`.
    fn copy_in_docker_syntax(
        &mut self,
        path: &Path,
        item: &Node,
        lines: Vec<Line>,
        moved: &mut Vec<Line>,
    ) -> String {
        // The deploy exports the variables of the project's own `.env`, so a copy of that needs only the names.
        let is_exported = self.dotenv.iter().any(|it| it == path);
        let is_ignored = self.request.disk.is_ignored(path);

        let mut docker_lines =
            vec![format!("# Written by `swarm-plan convert` from {}.", self.shown(path))];
        if is_exported {
            docker_lines.push("# Docker takes the values from the exported variables.".to_owned());
        }

        for line in lines {
            // A later line overrides an earlier one of the same name.
            moved.retain(|it| it.name != line.name);
            let text = match &line.text {
                Some(text) if !is_exported => text,
                _ => {
                    // Docker takes the value of a bare `NAME` from the environment, so the deploy needs that variable.
                    self.used.insert(line.name.clone());
                    docker_lines.push(line.name);
                    continue;
                }
            };

            // Docker's env files can hold neither variables nor line breaks, but the stack file can.
            let has_variables = !template::names_in(text).is_empty();
            if is_ignored {
                // What Git ignores must stay out of the stack file, which may be committed. So a value with a line
                // break is left out, and variables are replaced by their present values.
                if self.expand(text).contains(['\n', '\r']) {
                    self.note_decision_needed("env_file", line.span, &line.name, NOT_MOVED);
                    continue;
                }
                if has_variables {
                    self.note_decision_needed("env_file", line.span, &line.name, FILLED_IN);
                }
            } else if has_variables || text.contains(['\n', '\r']) {
                moved.push(line);
                continue;
            }

            // Swarm would read `{{` in a variable as a template, so it is escaped.
            docker_lines.push(format!("{}={}", line.name, without_templates(&self.expand(text))));
        }

        self.note_translation(
            "env_file",
            item.span(),
            "an env file is copied in the syntax of Docker",
        );
        let name = path.file_name().unwrap_or_default().to_string_lossy();
        // `true` marks the copy as private, because an env file can hold credentials.
        let copy = self.add_file(&name, docker_lines.join("\n") + "\n", true);
        // The copy has values that the user keeps out of Git, so Git must ignore it too.
        if is_ignored && !is_exported {
            self.ignored.extend(copy.rsplit('/').next().map(str::to_owned));
        }
        copy
    }

    /// Copies the lines of a service's `label_file`, which Docker does not support, into its `labels`.
    ///
    /// It also keeps variables working in the names of labels and of `environment`, as in
    /// `- traefik.http.routers.${NAME}.rule=…`. Merging files can turn such a list into a mapping, whose keys are not
    /// interpolated.
    pub(super) fn labels(&mut self, service: &mut Node) -> Result<(), InvalidProject> {
        let files = tree::remove(service, "label_file").map(|it| it.node);
        let mut earlier_values = ComposeVariables::new();
        let mut lines = Vec::new();
        for item in tree::items(files.as_ref()) {
            let path = self.resolve(&self.value(Some(item)));
            // Text that the user keeps out of Git must not end up in the stack file.
            if self.request.disk.is_ignored(&path) {
                self.note_decision_needed("label_file", item.span(), "", NOT_MOVED);
                continue;
            }
            let source = self.read(&path, Some(item.span()))?;
            lines.extend(self.read_and_inline_env_file(source, &mut earlier_values)?);
            self.note_translation(
                "label_file",
                item.span(),
                "`label_file` is copied into `labels`",
            );
        }

        for (index, line) in lines.iter().enumerate() {
            // The last line with a name wins, also across files.
            let is_overridden = lines[index + 1..].iter().any(|it| it.name == line.name);
            if !is_overridden {
                let text = line.text.as_deref().unwrap_or_default();
                nodes::add_pair(service, "labels", &line.name, text, line.span);
            }
        }

        for key in ["labels", "environment"] {
            if let Some(pairs) = tree::get_mut(service, &[key]) {
                self.keep_variables_in_names(pairs);
            }
        }
        Ok(())
    }

    /// Turns `labels` or `environment` back into a list if one of its names has a variable.
    ///
    /// Merging files can turn the item `- app.${NAME}.port=80` into an entry of a mapping. Variables are not replaced
    /// in keys, so it only works as an item.
    fn keep_variables_in_names(&self, pairs: &mut Node) {
        // A key that was made from an item still points at the whole `NAME=value` in the source.
        let was_item = |key: &swarm_plan_core::yaml::Key| {
            let written = self.sources.get(key.span.source).text.get(key.span.range());
            key.text.contains('$') && written.is_some_and(|it| it.contains('='))
        };
        if !tree::entries(pairs).iter().any(|it| was_item(&it.key)) {
            return;
        }

        let items = tree::entries(pairs).iter().map(|entry| {
            let key = &entry.key;
            // In any other key, a `$` is literal, and must stay so in the list.
            let name = if was_item(key) { key.text.clone() } else { template::escape(&key.text) };
            let value = tree::scalar_text(&entry.node).map(|it| format!("={it}"));
            nodes::text(name + &value.unwrap_or_default(), key.span)
        });
        pairs.value = swarm_plan_core::yaml::Value::List(items.collect());
    }
}
