//! Reads the settings from TOML, and reports each error with its location.

use std::ops::Range;

use globset::{Glob, GlobSet, GlobSetBuilder};
use swarm_plan_core::source::{SourceId, Span, Spanned, ValueLocation};
use swarm_plan_core::value::client::DockerClient;
use toml::Spanned as Toml;
use toml::de::{DeTable, DeValue};

use crate::analysis::policy;
use crate::analysis::settings::deploys::StackDeploySettings;
use crate::analysis::settings::{
    DeploySettings, Level, Mistake, Override, PlaceholderPattern, PlanSettings, RuleSetting,
    Settings, StackSetting, WILDCARD,
};
use crate::deploy_tools::{DeployFlags, ResolveImage, Tool};
use crate::rules;
use crate::rules::framework::diagnostic::{Edit, Severity};
use crate::rules::framework::rule::Preset;

type Value<'a> = Toml<DeValue<'a>>;

const TOP_LEVEL_KEYS: &[&str] = &[
    "fail-on",
    "preset",
    "nodes",
    "docker",
    "deployed-with",
    "object-names",
    "strict",
    "images",
    "baseline",
    "discover",
    "placeholders",
    "include",
    "exclude",
    "given",
    "rules",
    "stacks",
    "plan",
    "overrides",
    "policies",
];

/// Reads a settings file. Never fails: invalid entries are skipped and returned as mistakes.
pub fn parse(source: SourceId, text: &str) -> (Settings, Vec<Mistake>) {
    let (settings, _, mistakes) = parse_all(source, text);
    (settings, mistakes)
}

/// Reads all keys of a settings file. [`parse`] returns those that the analysis of one stack needs.
pub fn parse_all(source: SourceId, text: &str) -> (Settings, DeploySettings, Vec<Mistake>) {
    let (settings, reader) = parse_settings(source, text);
    (settings, reader.deploys, reader.mistakes)
}

/// Returns the edits that correct misspelled keys, values and rule IDs. The span of each edit is that
/// of its mistake, and includes any quotes.
pub fn spelling_fixes(source: SourceId, text: &str) -> Vec<Edit> {
    let (_, mut reader) = parse_settings(source, text);
    for fix in &mut reader.spelling_fixes {
        if text.get(fix.span.range()).is_some_and(|it| it.starts_with(['"', '\''])) {
            fix.replacement = format!("\"{}\"", fix.replacement);
        }
    }
    reader.spelling_fixes
}

/// Parses the `text` of a `swarm-plan.toml`. It never fails: the returned reader has the mistakes, their spelling
/// fixes, and the keys about deploys for which [`Settings`] has no field. After a syntax error, the settings are the
/// defaults.
fn parse_settings(source: SourceId, text: &str) -> (Settings, Reader) {
    let mut reader = Reader {
        source,
        deploys: DeploySettings::default(),
        mistakes: Vec::new(),
        spelling_fixes: Vec::new(),
        policy_ids: Vec::new(),
    };

    let (table, errors) = DeTable::parse_recoverable(text);
    // Only the first syntax error is reported, because later ones are often caused by it.
    if let Some(error) = errors.first() {
        let error_range = error.span().unwrap_or(0..0);
        let message = error.message().lines().next().unwrap_or_default().to_owned();
        // For a duplicate key, the error points at the key, which the help then names.
        let repeated_key =
            text.get(error_range.clone()).filter(|_| message.starts_with("duplicate key"));
        reader.mistake(error_range, message, repeated_key.map(help_for_duplicate));
        return (Settings::default(), reader);
    }

    // `[rules]` can name policies, so these are read first.
    if table.get_ref().contains_key("policies") {
        match policy::declarations(text) {
            Ok(policies) => reader.policy_ids = policies.iter().map(|it| it.id).collect(),
            Err(error) => reader.mistakes.push(Mistake::of_policy(source, error)),
        }
    }

    let settings = reader.settings(table.get_ref());
    (settings, reader)
}

/// Returns the advice for a key that is defined twice, which TOML also says if two ways to write a table are mixed.
fn help_for_duplicate(key: &str) -> String {
    match key {
        "stacks" | "overrides" | "policies" => {
            format!("write each entry as a `[[{key}]]` table, and remove `{key} = [...]`")
        }
        "rules" | "plan" => format!("move all of its settings into one `[{key}]` table"),
        _ => "keep only one of the two definitions".to_owned(),
    }
}

struct Reader {
    source: SourceId,
    deploys: DeploySettings,
    mistakes: Vec<Mistake>,
    spelling_fixes: Vec<Edit>,
    policy_ids: Vec<&'static str>,
}

impl Reader {
    /// Reads the top-level keys. Those that [`Settings`] has no field for go into `self.deploys`.
    fn settings(&mut self, table: &DeTable) -> Settings {
        self.known_keys(table, TOP_LEVEL_KEYS);

        self.deploys.tool = table.get("deployed-with").and_then(|it| self.tool(it));
        self.deploys.client = table.get("docker").and_then(|it| self.docker(it));
        self.deploys.strict = table.get("strict").and_then(|it| self.boolean(it)) == Some(true);
        self.deploys.lists_all_stacks =
            table.get("discover").and_then(|it| self.boolean(it)) == Some(false);
        self.deploys.placeholders =
            table.get("placeholders").map_or_default(|it| self.placeholders(it));
        self.deploys.images = table.get("images").and_then(|it| self.boolean(it));
        self.deploys.baseline =
            table.get("baseline").and_then(|it| self.text(it)).map(|it| it.value);

        Settings {
            fail_on: table.get("fail-on").and_then(|it| self.severity(it)),
            preset: table.get("preset").and_then(|it| self.preset(it)),
            nodes: table.get("nodes").and_then(|it| self.text(it)),
            docker: self.deploys.client.map(DockerClient::release),
            object_names: table.get("object-names").and_then(|it| self.object_names(it)),
            include: table.get("include").map_or_default(|it| self.globs(it)),
            exclude: table.get("exclude").map_or_default(|it| self.globs(it)),
            given: table.get("given").map_or_default(|it| self.texts(it)),
            rules: table.get("rules").map_or_default(|it| self.rules(it)),
            stacks: self.tables(table, "stacks", Self::stack),
            plan: table.get("plan").map_or_default(|it| self.policy(it)),
            overrides: self.tables(table, "overrides", Self::override_),
        }
    }

    fn placeholders(&mut self, value: &Value) -> Vec<PlaceholderPattern> {
        let mut placeholders = Vec::new();
        for text in self.texts(value) {
            match PlaceholderPattern::parse(&text) {
                Ok(placeholder) => placeholders.push(placeholder),
                Err(message) => {
                    let help = "write the text that is replaced, such as `__TAG__` or `{{ ... }}`";
                    self.mistake(text.span().range(), message, Some(help.to_owned()));
                }
            }
        }
        placeholders
    }

    fn docker(&mut self, value: &Value) -> Option<DockerClient> {
        let written = value.get_ref();
        let integer = written.as_integer().map(toml::de::DeInteger::as_str);
        let float = written.as_float().map(toml::de::DeFloat::as_str);
        let client = written.as_str().or(integer).or(float).and_then(|it| it.parse().ok());
        if client.is_none() {
            self.wrong_type(value, "a version from `20` to `29`");
        }
        client
    }

    fn tool(&mut self, value: &Value) -> Option<Tool> {
        let text = self.text(value)?;
        let tool = Tool::from_name(&normalized(&text));
        if tool.is_none() {
            self.invalid_choice(
                value,
                &text,
                &Tool::ALL.iter().map(|it| it.name()).collect::<Vec<_>>(),
            );
        }
        tool
    }

    fn boolean(&mut self, value: &Value) -> Option<bool> {
        let boolean = value.get_ref().as_bool();
        if boolean.is_none() {
            self.wrong_type(value, "`true` or `false`");
        }
        boolean
    }

    fn object_names(&mut self, value: &Value) -> Option<String> {
        let text = self.text(value)?;
        // Without `{name}`, two objects with the same content would get the same name.
        let is_pattern =
            text.contains("{name}") && ["{sha256}", "{md5}"].iter().any(|it| text.contains(it));
        if !is_pattern {
            let message = format!("`{}` is not a pattern for names", text.value);
            let help = "use `{name}` and `{sha256}` or `{md5}`, as in `{stack}_{name}_{sha256}`";
            self.mistake(value.span(), message, Some(help.to_owned()));
        }
        is_pattern.then_some(text.value)
    }

    /// Reads `[rules]`, whose keys are ids of rules or policies. Rules of earlier releases are skipped.
    fn rules(&mut self, value: &Value) -> Vec<RuleSetting> {
        let Some(table) = self.table(value) else { return Vec::new() };
        let mut rule_settings = Vec::new();
        for (key, value) in table {
            let name = key.get_ref().as_ref();
            if rules::is_gone(name) {
                continue;
            }
            if let Some(&id) = self.policy_ids.iter().find(|it| **it == name) {
                rule_settings.push(self.rule(id, value));
                continue;
            }

            // In TOML, a `fail-on = …` that is appended below `[rules]` belongs to that table.
            if TOP_LEVEL_KEYS.contains(&name) {
                self.misplaced_setting(key.span(), name);
                continue;
            }

            let Some(rule) = rules::lookup(name) else {
                let help = rules::nearest(name).map(|it| self.suggest(key.span(), it));
                let help =
                    help.or_else(|| Some("run `swarm-plan rules` to list all rules".to_owned()));
                self.mistake(key.span(), format!("unknown rule `{name}`"), help);
                continue;
            };
            rule_settings.push(self.rule(rule.id, value));
        }
        rule_settings
    }

    fn rule(&mut self, id: &'static str, value: &Value) -> RuleSetting {
        let Some(table) = value.get_ref().as_table() else {
            return RuleSetting { id, level: self.level(value), allow: None, require: None };
        };

        self.known_keys(table, &["level", "allow", "require"]);
        let names = |list: Vec<Spanned<String>>| list.into_iter().map(|name| name.value).collect();
        RuleSetting {
            id,
            level: table.get("level").and_then(|it| self.level(it)),
            allow: table.get("allow").map(|it| self.globs(it)),
            require: table.get("require").map(|it| names(self.texts(it))),
        }
    }

    /// Reads one `[[stacks]]` table of the settings. A missing key is reported at `span`.
    ///
    /// The name and the files are returned. The keys about how the stack is deployed, such as `prune`, go into
    /// `self.deploys.stacks`, at the same index.
    fn stack(&mut self, table: &DeTable, span: Range<usize>) -> StackSetting {
        self.known_keys(
            table,
            &[
                "name",
                "files",
                "env-files",
                "deployed-with",
                "rewritten-by",
                "strict",
                "given-files",
                "nodes",
                "variables",
                "prune",
                "resolve-image",
                "with-registry-auth",
            ],
        );

        let name = table.get("name").and_then(|it| self.text(it));
        let files = table.get("files").map_or_default(|it| self.texts(it));
        // A `name` of the wrong type has already been reported.
        if name.is_none() && table.get("name").is_none() {
            self.mistake(span.clone(), "the stack has no `name`", None);
        }
        if files.is_empty() {
            self.mistake(span, "the stack has no `files`", None);
        }

        let env_files = table.get("env-files").map_or_default(|it| self.texts(it));
        let name = name.unwrap_or_default();
        let deploy = self.stack_deploy(table);
        self.deploys.stacks.push(deploy);

        // A name with a wildcard stands for several stacks, so the patterns of its files must fit it.
        if name.contains(WILDCARD) {
            self.check_patterns(&name, &files);
        }
        StackSetting { name, files, env_files }
    }

    /// Checks that the `files` of an entry say what the `*` in its name stands for.
    fn check_patterns(&mut self, name: &Spanned<String>, files: &[Spanned<String>]) {
        let help = Some("write one `*`, as in `stacks/*.yml` or `*/stack.yml`".to_owned());
        match files.iter().find(|it| it.contains(WILDCARD)) {
            None => {
                self.mistake(name.span().range(), "the name has a `*`, but `files` has none", help);
            }
            Some(pattern) if pattern.matches(WILDCARD).count() > 1 => {
                let message = format!("`{}` has more than one `*`", pattern.value);
                self.mistake(pattern.span().range(), message, help);
            }
            Some(_) => {}
        }
    }

    fn program(&mut self, value: &Value) -> Option<String> {
        let text = self.text(value)?;
        if text.trim().is_empty() {
            let help = "name the program that changes the files, or remove the key";
            self.mistake(value.span(), "`rewritten-by` is empty", Some(help.to_owned()));
            return None;
        }
        Some(text.value)
    }

    fn resolve_image(&mut self, value: &Value) -> Option<ResolveImage> {
        let text = self.text(value)?;
        let choice = ResolveImage::from_name(&text);
        if choice.is_none() {
            self.invalid_choice(value, &text, &["always", "changed", "never"]);
        }
        choice
    }

    /// Reads the keys of a table that say how a stack is deployed, such as `variables` and `prune`. A value of the
    /// wrong type is recorded as a mistake, and left out.
    fn stack_deploy(&mut self, table: &DeTable) -> StackDeploySettings {
        let mut variables = std::collections::BTreeMap::new();
        let written = table.get("variables").and_then(|it| self.table(it));
        for (name, value) in written.into_iter().flatten() {
            variables.extend(self.text(value).map(|it| (name.get_ref().to_string(), it.value)));
        }
        let resolve_image = table.get("resolve-image").and_then(|it| self.resolve_image(it));
        let given_files = table.get("given-files").map_or_default(|it| self.texts(it));

        StackDeploySettings {
            tool: table.get("deployed-with").and_then(|it| self.tool(it)),
            nodes: table.get("nodes").and_then(|it| self.text(it)).map(|it| it.value),
            variables,
            rewritten_by: table.get("rewritten-by").and_then(|it| self.program(it)),
            strict: table.get("strict").and_then(|it| self.boolean(it)),
            given_files: given_files.into_iter().map(|it| it.value).collect(),
            flags: DeployFlags {
                prune: table.get("prune").and_then(|it| self.boolean(it)),
                resolve_image,
                with_registry_auth: table.get("with-registry-auth").and_then(|it| self.boolean(it)),
            },
        }
    }

    /// Reads the `[plan]` table: the failures that the stacks must `survive`, and the `min-available` tasks of each
    /// service.
    fn policy(&mut self, value: &Value) -> PlanSettings {
        let Some(table) = self.table(value) else { return PlanSettings::default() };
        self.known_keys(table, &["survive", "min-available"]);

        let survive = table.get("survive").map_or_default(|it| self.texts(it));
        let mut policy = PlanSettings { survive, ..PlanSettings::default() };

        let counts = table.get("min-available").and_then(|it| self.table(it));
        for (key, value) in counts.into_iter().flatten() {
            let number = value.get_ref().as_integer();
            let number = number.and_then(|it| u64::from_str_radix(it.as_str(), it.radix()).ok());
            if let Some(number) = number {
                let service = key.get_ref().to_string();
                policy.min_available.insert(service.clone(), number);
                // Keep the location, for a warning if no stack has this service.
                let place = ValueLocation::at(self.span(key.span()));
                policy.required_services.push(Spanned::new(service, place));
            } else {
                self.wrong_type(value, "a number of tasks");
            }
        }
        policy
    }

    fn override_(&mut self, table: &DeTable, span: Range<usize>) -> Override {
        self.known_keys(table, &["files", "rules"]);
        if table.get("files").is_none() {
            self.mistake(span, "the override has no `files`", None);
        }
        Override {
            files: table.get("files").map_or_default(|it| self.globs(it)),
            rules: table.get("rules").map_or_default(|it| self.rules(it)),
        }
    }

    /// Reads each table of the array `[[key]]` with `read`.
    fn tables<T>(
        &mut self,
        table: &DeTable,
        key: &str,
        read: fn(&mut Self, &DeTable, Range<usize>) -> T,
    ) -> Vec<T> {
        let Some(value) = table.get(key) else { return Vec::new() };
        let Some(items) = value.get_ref().as_array() else {
            self.wrong_type(value, &format!("a list of tables, each under `[[{key}]]`"));
            return Vec::new();
        };

        let mut found = Vec::new();
        for item in items {
            if let Some(table) = self.table(item) {
                found.push(read(self, table, item.span()));
            }
        }
        found
    }

    fn level(&mut self, value: &Value) -> Option<Level> {
        let text = self.text(value)?;
        let word = normalized(&text);
        if word == "off" {
            return Some(Level::Off);
        }
        let severity = Severity::parse(&word);
        if severity.is_none() {
            self.invalid_choice(value, &text, &["off", "hint", "info", "warning", "error"]);
        }
        severity.map(Level::At)
    }

    fn severity(&mut self, value: &Value) -> Option<Severity> {
        let text = self.text(value)?;
        let severity = Severity::parse(&normalized(&text));
        if severity.is_none() {
            self.invalid_choice(value, &text, &["hint", "info", "warning", "error"]);
        }
        severity
    }

    fn preset(&mut self, value: &Value) -> Option<Preset> {
        let text = self.text(value)?;
        let preset = Preset::parse(&normalized(&text));
        if preset.is_none() {
            self.invalid_choice(value, &text, &Preset::ALL.map(Preset::word));
        }
        preset
    }

    fn invalid_choice(&mut self, value: &Value, text: &str, words: &[&str]) {
        let help =
            rules::near(text, words.iter().copied()).map(|it| self.suggest(value.span(), it));
        let help = help.or_else(|| Some(format!("use one of {}", words.join(", "))));
        self.mistake(value.span(), format!("`{text}` is not a valid value"), help);
    }

    /// Reads a list of glob patterns. An invalid pattern is recorded as a mistake, and left out.
    fn globs(&mut self, value: &Value) -> GlobSet {
        let mut builder = GlobSetBuilder::new();
        for text in self.texts(value) {
            match Glob::new(&text) {
                Ok(glob) => drop(builder.add(glob)),
                Err(error) => {
                    let span = text.span();
                    let message =
                        format!("`{}` is not a valid pattern: {}", text.value, error.kind());
                    self.mistake(span.range(), message, None);
                }
            }
        }
        builder.build().unwrap_or_default()
    }

    fn texts(&mut self, value: &Value) -> Vec<Spanned<String>> {
        let Some(items) = value.get_ref().as_array() else {
            self.wrong_type(value, "a list of strings");
            return Vec::new();
        };
        items.iter().filter_map(|it| self.text(it)).collect()
    }

    fn text(&mut self, value: &Value) -> Option<Spanned<String>> {
        let Some(text) = value.get_ref().as_str() else {
            self.wrong_type(value, "a string in quotes");
            return None;
        };
        Some(Spanned::new(text.to_owned(), ValueLocation::at(self.span(value.span()))))
    }

    fn table<'a, 'b>(&mut self, value: &'b Value<'a>) -> Option<&'b DeTable<'a>> {
        let table = value.get_ref().as_table();
        if table.is_none() {
            self.wrong_type(value, "a table");
        }
        table
    }

    /// Records a mistake for each key of `table` that is not among the `known` ones, and suggests a similar key if
    /// there is one.
    fn known_keys(&mut self, table: &DeTable, known: &[&str]) {
        for key in table.keys() {
            let name = key.get_ref().as_ref();
            if known.contains(&name) {
                continue;
            }
            // In TOML, a top-level setting that is appended to the file ends up in its last table.
            if TOP_LEVEL_KEYS.contains(&name) {
                self.misplaced_setting(key.span(), name);
                continue;
            }

            let help =
                rules::near(name, known.iter().copied()).map(|it| self.suggest(key.span(), it));
            let help = help.or_else(|| Some(format!("use one of {}", known.join(", "))));
            self.mistake(key.span(), format!("unknown key `{name}`"), help);
        }
    }

    /// Reports a top-level key inside a table. In TOML, a line that is appended to a file belongs to its last table.
    fn misplaced_setting(&mut self, at: Range<usize>, name: &str) {
        let help = "move it to the top of the file, above the first line that starts with `[`";
        self.mistake(
            at,
            format!("`{name}` is a top-level setting, but is inside a table"),
            Some(help.to_owned()),
        );
    }

    /// Records that the text at a range is probably a misspelling of `word`, and returns the help.
    fn suggest(&mut self, at: Range<usize>, word: &str) -> String {
        self.spelling_fixes.push(Edit { span: self.span(at), replacement: word.to_owned() });
        format!("did you mean `{word}`?")
    }

    fn wrong_type(&mut self, value: &Value, wanted: &str) {
        let found = value.get_ref().type_str();
        let article = if found.starts_with(['a', 'i']) { "an" } else { "a" };
        let message = format!("this must be {wanted}, not {article} {found}");
        self.mistake(value.span(), message, None);
    }

    fn mistake(&mut self, at: Range<usize>, message: impl Into<String>, help: Option<String>) {
        self.mistakes.push(Mistake { span: self.span(at), message: message.into(), help });
    }

    fn span(&self, at: Range<usize>) -> Span {
        Span::new(self.source, at.start, at.end)
    }
}

/// Trims and lowercases a keyword.
fn normalized(word: &str) -> String {
    word.trim().to_lowercase()
}
