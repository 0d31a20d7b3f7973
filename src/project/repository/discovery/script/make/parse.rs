//! Reads the rules and variables of a Makefile, without expanding them.

use std::collections::{BTreeMap, BTreeSet};

use crate::repository::discovery::base::path;
use crate::repository::discovery::reading::file_matching::DiscoveryFiles;
use crate::repository::discovery::reading::script_text::read_script;
use crate::repository::discovery::script::budget::{COMMAND, SEARCH, ScriptBudget};

/// The maximum depth of Makefiles that include each other.
const MAX_INCLUDE_DEPTH: usize = 4;

#[derive(Default)]
pub(super) struct Makefile {
    pub(super) global: MakeVariables,
    /// The target-specific variables, by target.
    pub(super) specific: BTreeMap<String, MakeVariables>,
    pub(super) rules: Vec<MakeRule>,
    pub(super) exports_all: bool,
    /// The included files that are not Makefiles, each with whether a conditional encloses it.
    pub(super) env_files: Vec<(String, bool)>,
    /// The files of `-include` and `sinclude`, which Make skips if they are missing.
    pub(super) optional_includes: Vec<String>,
    /// The global values before the last of these files. Later assignments replace those of the files.
    pub(super) before_include: BTreeMap<String, String>,
    /// The variables that are marked `unexport`.
    pub(super) unexported: BTreeSet<String>,
}

#[derive(Default)]
pub(super) struct MakeVariables {
    /// The unexpanded values.
    pub(super) values: BTreeMap<String, String>,
    /// The variables that are marked `export`.
    pub(super) exported: BTreeSet<String>,
    /// The variables that are set with `?=`, which expects them from the environment.
    pub(super) defaulted: BTreeSet<String>,
    /// The variables that are set within a conditional, which is not evaluated.
    pub(super) conditional: BTreeSet<String>,
}

/// A rule as it is written.
pub struct MakeRule {
    pub targets: String,
    pub needs: String,
    /// The commands of the recipe, each with its 1-based line number.
    pub commands: Vec<(usize, String)>,
}

/// Returns the rules of a Makefile, without those that it includes.
pub(in crate::repository::discovery::script) fn rules(text: &str) -> Vec<MakeRule> {
    let mut make = Makefile::default();
    read_into(&mut make, text, 0, &|_| None, &ScriptBudget::default());
    make.rules
}

/// Parses the Makefile at `path`, which has this `text`, together with the variables of the Makefiles that it includes
/// outside of conditions.
pub(super) fn read(
    world: &DiscoveryFiles,
    path: &str,
    text: &str,
    budget: &ScriptBudget,
) -> Makefile {
    let mut make = Makefile::default();
    // Returns the text of an included Makefile, if it can be found and read within the work limit.
    let included = |file: &str| {
        let file = path::join(path::folder(path), file);
        // A file such as `prod.env` is taken for an env file, which is read later so that its values are traced to it.
        if !world.has_file(&file) || path::name(&file).contains("env") {
            return None;
        }
        read_script(world.tree, &file).filter(|it| budget.spend(SEARCH + 8 * it.len()))
    };

    read_into(&mut make, text, 0, &included, budget);
    make
}

/// Adds the rules and variables of a Makefile to `make`. `depth` is the nesting of `include`, and `included`
/// returns the text of an included file.
///
/// Conditions such as `ifeq` are not evaluated: all branches are read, and their assignments are marked as
/// conditional. The bodies of `define` are skipped.
fn read_into(
    make: &mut Makefile,
    text: &str,
    depth: usize,
    included: &dyn Fn(&str) -> Option<String>,
    budget: &ScriptBudget,
) {
    let mut is_in_define = false;
    let mut open_conditionals = 0_usize;

    for (line, text) in joined(text) {
        let is_conditional = open_conditionals > 0;
        if let Some(command) = text.strip_prefix('\t') {
            if !is_in_define {
                make.add_indented(line, command, is_conditional, budget);
            }
            continue;
        }

        let text = text.trim();
        let word = text.split([' ', '\t', '(']).next().unwrap_or_default();
        if is_in_define || word == "define" {
            is_in_define = word != "endef";
            continue;
        }

        match word {
            "include" | "-include" | "sinclude" => {
                for file in text.split_whitespace().skip(1) {
                    if word != "include" {
                        make.optional_includes.push(file.to_owned());
                    }
                    read_include(make, file, is_conditional, depth, included, budget);
                }
            }
            "ifeq" | "ifneq" | "ifdef" | "ifndef" => open_conditionals += 1,
            "endif" => open_conditionals = open_conditionals.saturating_sub(1),
            "unexport" => {
                make.unexported.extend(text.split_whitespace().skip(1).map(str::to_owned));
            }
            "" | "else" => {}
            _ if word.starts_with('#') => {}
            _ if exports_all(word, text) => make.exports_all = true,
            _ => {
                let is_variable = make.global.define(text, is_conditional, None, budget);
                if !is_variable {
                    rule(line, text, is_conditional, make, budget);
                }
            }
        }
    }
}

/// Adds to `make` the variables of a `file` that a Makefile includes. `included` returns its text if it is a Makefile.
/// `is_conditional` means that the `include` is inside a condition such as `ifeq`.
///
/// A file that is not read here is noted for later if it has the name of an env file, and is otherwise ignored.
fn read_include(
    make: &mut Makefile,
    file: &str,
    is_conditional: bool,
    depth: usize,
    included: &dyn Fn(&str) -> Option<String>,
    budget: &ScriptBudget,
) {
    match included(file) {
        // Conditions are not evaluated, so a conditional file may not apply. The depth limit ends cycles.
        Some(text) if depth < MAX_INCLUDE_DEPTH && !is_conditional => {
            // Drop its rules. They are followed only if that file is also interpreted by itself, as `deploy.mk` can be.
            let rules = std::mem::take(&mut make.rules);
            read_into(make, &text, depth + 1, included, budget);
            make.rules = rules;
        }
        _ => make.note_env_file(file, is_conditional, budget),
    }
}

/// Whether a line, which starts with `word`, exports all variables.
fn exports_all(word: &str, line: &str) -> bool {
    // This is the idiom that exports a whole env file: `export $(shell sed 's/=.*//' .env)`.
    let has_computed_names =
        word == "export" && line["export".len()..].trim_start().starts_with('$');
    line == "export" || line.starts_with(".EXPORT_ALL_VARIABLES") || has_computed_names
}

impl Makefile {
    /// Adds a line that starts with a tab. Before the first rule, it can be an assignment.
    fn add_indented(
        &mut self,
        line: usize,
        text: &str,
        is_conditional: bool,
        budget: &ScriptBudget,
    ) {
        if let Some(rule) = self.rules.last_mut() {
            rule.commands.push((line, text.to_owned()));
        } else {
            self.global.define(text, is_conditional, None, budget);
        }
    }

    /// Notes an included file, if it has the name of an env file.
    fn note_env_file(&mut self, file: &str, is_conditional: bool, budget: &ScriptBudget) {
        if file.to_ascii_lowercase().contains("env") && budget.spend(64 * self.global.values.len())
        {
            self.env_files.push((file.to_owned(), is_conditional));
            self.before_include.clone_from(&self.global.values);
        }
    }
}

impl MakeVariables {
    /// Records a line of a Makefile such as `TAG ?= latest` or `export TAG`. Returns `false` if it is neither an
    /// assignment nor an `export`, as for the rule `deploy: build`.
    ///
    /// `is_conditional` means that the line is inside a condition such as `ifeq`. For target-specific variables,
    /// `outer` has the global ones, to which `+=` can append. Values are stored unexpanded.
    pub(super) fn define(
        &mut self,
        text: &str,
        is_conditional: bool,
        outer: Option<&Self>,
        budget: &ScriptBudget,
    ) -> bool {
        let text =
            text.split(" #").next().unwrap_or_default().trim().trim_start_matches("override ");
        let exported = text.strip_prefix("export").filter(|it| it.starts_with([' ', '\t']));
        let Some((left, value)) = exported.unwrap_or(text).split_once('=') else {
            self.exported
                .extend(exported.into_iter().flat_map(str::split_whitespace).map(str::to_owned));
            return exported.is_some();
        };

        let name = left.trim_end_matches([':', '?', '+', '!']).trim();
        // This is a rule with a `=` in it, such as `deploy: TAG = 1`, or a computed name, which is not followed.
        if name.is_empty() || name.contains([' ', ':', '\t', '$']) {
            return false;
        }

        let old = self.values.get(name).or_else(|| outer?.values.get(name));
        // The character before `=` tells the operators `?=`, `+=`, `!=` and `:=` apart.
        let value = match (left.chars().last(), old) {
            // `?=` keeps an earlier value. Inside a condition, it is treated like `=`, and marked as conditional below.
            (Some('?'), Some(old)) if !is_conditional => old.clone(),
            (Some('+'), Some(old)) => format!("{old} {}", value.trim()),
            (Some('!'), _) => format!("$(shell {})", value.trim()),
            // `:=` is expanded immediately, so it can refer to the previous value.
            (Some(':'), Some(old)) => {
                let value = budget.replace(value.trim(), &format!("$({name})"), old);
                budget.replace(&value, &format!("${{{name}}}"), old)
            }
            _ => value.trim().to_owned(),
        };
        // This fails for an overlong value, or if the work limit is reached.
        if budget.allocate(value.len()) {
            self.values.insert(name.to_owned(), value);
        }

        if exported.is_some() {
            self.exported.insert(name.to_owned());
        }
        // Such a variable can get its value from the environment instead.
        if left.ends_with('?') {
            self.defaulted.insert(name.to_owned());
        }
        if is_conditional {
            self.conditional.insert(name.to_owned());
        }
        true
    }
}

/// Adds one line of a Makefile to `make`: a rule such as `deploy: build`, or a target-specific variable such as
/// `deploy: TAG = 1`. `is_conditional` means that the line is inside a condition such as `ifeq`.
fn rule(line: usize, text: &str, is_conditional: bool, make: &mut Makefile, budget: &ScriptBudget) {
    let Some((targets, rest)) = text.split_once(':') else { return };
    // A first command can follow a `;`.
    let (needs, command) =
        rest.split_once(';').map_or((rest, None), |(needs, command)| (needs, Some(command)));
    // Drop the second colon of `deploy:: build`, and a comment.
    let needs = needs.trim_start_matches(':').split('#').next().unwrap_or_default();

    // A `=` inside a reference, as in `$(FILES:.in=.yml)`, assigns nothing.
    let is_variable = needs.split('$').next().is_some_and(|it| it.contains('='));
    if is_variable {
        // Each target gets a copy of the variable, which counts towards the work limit.
        for target in targets.split_whitespace().take_while(|_| budget.spend(COMMAND + rest.len()))
        {
            let variables = make.specific.entry(target.to_owned()).or_default();
            variables.define(rest, is_conditional, Some(&make.global), budget);
        }
        return;
    }

    let commands = command.map(|it| (line, it.to_owned())).into_iter().collect();
    make.rules.push(MakeRule { targets: targets.to_owned(), needs: needs.to_owned(), commands });
}

/// Returns the logical lines with their 1-based numbers, joining those that end in a backslash.
fn joined(text: &str) -> Vec<(usize, String)> {
    let mut found: Vec<(usize, String)> = Vec::new();
    let mut is_open = false;
    for (at, line) in text.lines().enumerate() {
        match found.last_mut() {
            Some((_, last)) if is_open => {
                // In a recipe, Make keeps the backslash and line break, and the shell removes them.
                let is_recipe = last.starts_with('\t');
                if is_recipe {
                    last.push('\n');
                    last.push_str(line.trim_start_matches('\t'));
                } else {
                    last.truncate(last.len() - 1);
                    last.push_str(line.trim_start());
                }
            }
            _ => found.push((at + 1, line.to_owned())),
        }
        is_open = line.ends_with('\\');
    }
    found
}
