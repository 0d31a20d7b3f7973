//! The variables of a job, by GitLab's order of precedence.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::LazyLock;

use regex::{Captures, Regex};
use swarm_plan_core::limit::Limit;
use swarm_plan_core::yaml::{Entry, Map, Node};

use crate::repository::discovery::base::yaml_nodes::entries;
use crate::repository::discovery::base::{path, placeholder};
use crate::repository::discovery::script::budget::ScriptBudget;
use crate::repository::discovery::script::gitlab::files::PipelineFiles;
use crate::repository::discovery::script::gitlab::{flattened, inherits, lines, one_or_more};
use crate::repository::discovery::script::scalar;
use crate::repository::discovery::script::written::OverwrittenVariables;
use crate::repository::discovery::shell::ShellState;

/// GitLab's limit for the jobs of one `parallel:matrix`.
const MAX_MATRIX_JOBS: usize = 200;

/// The most variables that refer to each other in a chain.
const MAX_CHAIN: usize = 4;

/// The variables of one run of a job.
#[derive(Clone, Debug, Default, PartialEq)]
pub(in crate::repository::discovery::script) struct JobVariables {
    /// The values as they are written, or `None` for those that are unknown.
    values: BTreeMap<String, Option<String>>,
    /// The variables that a part which is not followed may replace. Their values still help to find files.
    doubtful: BTreeSet<String>,
}

/// The variables that a pipeline also sets in places that are not followed.
#[derive(Default)]
pub(super) struct VariableOverrides {
    /// Those that replace a global value.
    global: BTreeSet<String>,
    /// Those that replace the value of a job too.
    all: OverwrittenVariables,
}

impl VariableOverrides {
    /// Collects the variables whose values a GitLab pipeline can replace at run time.
    ///
    /// `workflow:rules` and includes with `rules` replace only global values. The `dotenv` report of one of the `jobs`
    /// also replaces the values that a later job sets itself.
    pub(super) fn of<'a>(files: &PipelineFiles, jobs: impl Iterator<Item = &'a Map>) -> Self {
        let rules = flattened(files.root.get("workflow").and_then(|it| it.get("rules")));
        let mut global = files.conditional.clone();
        global.extend(rules.iter().flat_map(|it| names(it.get("variables"))));

        let mut all = OverwrittenVariables::default();
        for job in jobs {
            let reports = job.get("artifacts").and_then(|it| it.get("reports")?.get("dotenv"));
            for file in one_or_more(reports).iter().filter_map(Node::as_text) {
                let lines = lines(job, &["before_script", "script", "after_script"]);
                let text = lines.iter().filter_map(Node::as_text).collect::<Vec<_>>().join("\n");
                // Find the names in lines such as `echo TAG=1 >> build.env`.
                all.add_lines(&text, file);
                // If no line names the report, assume that some program writes it, so it can have any variable.
                all.is_open |= !text.contains(file);
            }
        }
        Self { global, all }
    }

    /// Adds the variables of a pipeline that may trigger this one.
    pub(super) fn add_parent(&mut self, root: &Map) {
        let jobs = root.entries.iter().map(|it| it.node.get("variables"));
        self.all.names.extend(jobs.chain([root.get("variables")]).flat_map(names));
    }
}

fn names(node: Option<&Node>) -> impl Iterator<Item = String> {
    entries(node).iter().map(|it| it.key.text.clone())
}

/// Returns the variables of a GitLab job, once for each way in which it can run: for each pair of a `rules` entry's
/// variables and a combination of `parallel:matrix`. Each way can deploy another stack.
///
/// `globals` is the pipeline's `variables`. `overrides` names the variables that can get unknown values from elsewhere.
/// `is_incomplete` means that the job inherits from a part that we lack, which might override any global variable.
pub(super) fn of_job(
    job: &Map,
    globals: &Node,
    overrides: &VariableOverrides,
    is_incomplete: bool,
    budget: &ScriptBudget,
) -> Vec<JobVariables> {
    // Later sources override earlier ones: the pipeline, the job, its matrix, its rules. `None` is an unknown value.
    let mut base = JobVariables::default();
    base.set_all(Some(globals));
    base.values.retain(|name, _| inherits(job, "variables", name));
    base.values.extend(overrides.global.iter().map(|it| (it.clone(), None)));
    // A `doubtful` value still helps to find files, but does not count as certain.
    if is_incomplete {
        base.doubtful.extend(base.values.keys().cloned());
    }
    base.set_all(job.get("variables"));

    // The size of one copy of the variables, at roughly 64 bytes each, is charged to the work limit.
    let cost = 64 * (base.values.len() + overrides.all.names.len() + 1);
    let rules = variables_of_rules(job);
    let combinations = combinations(job.get("parallel").and_then(|it| it.get("matrix")));
    let pairs = rules.iter().flat_map(|rule| combinations.iter().map(move |it| (rule, it)));

    let mut variants = Vec::new();
    for (rule, combination) in
        budget.exceeded_limits.take(Limit::Repetitions, pairs).take_while(|_| budget.spend(cost))
    {
        let mut variant = base.clone();
        for (name, value) in combination {
            variant.set(name, value.clone());
        }
        variant.set_all(*rule);

        // Secrets, and variables such as those of a `dotenv` report, override the job's values with unknown ones.
        let hidden = names(job.get("secrets")).chain(overrides.all.names.iter().cloned());
        variant.values.extend(hidden.map(|name| (name, None)));
        // A report whose variable names are unknown could replace any value.
        if overrides.all.is_open {
            variant.doubtful.extend(variant.values.keys().cloned());
        }

        if !variants.contains(&variant) {
            variants.push(variant);
        }
    }
    variants
}

/// Returns the `variables` of each rule that can start a job, or one `None` if there is no such rule.
fn variables_of_rules(job: &Map) -> Vec<Option<&Node>> {
    let mut rules = flattened(job.get("rules"));
    rules.retain(|it| it.get("when").and_then(Node::as_text) != Some("never"));
    if rules.is_empty() {
        return vec![None];
    }
    rules.into_iter().map(|it| it.get("variables")).collect()
}

/// Returns the variables of a job in a GitLab child pipeline. Those of the job that triggers it take precedence.
///
/// `own` and `trigger` have a set of variables for each way in which these jobs run, such as each row of a matrix. The
/// result has one for each pair.
pub(super) fn below(
    own: &[JobVariables],
    trigger: &[JobVariables],
    budget: &ScriptBudget,
) -> Vec<JobVariables> {
    let pairs = trigger.iter().flat_map(|outer| own.iter().map(move |it| (it.clone(), outer)));
    // The pairs can be many, so they are limited, and each copied variable counts as 64 bytes of work.
    let pairs = budget
        .exceeded_limits
        .take(Limit::Repetitions, pairs)
        .take_while(|(inner, outer)| budget.spend(64 * (inner.values.len() + outer.values.len())));

    let all = pairs.map(|(mut inner, outer)| {
        for (name, value) in &outer.values {
            inner.set(name, value.clone());
        }
        // A value that is uncertain in the triggering job stays so in the child.
        inner.doubtful.extend(outer.doubtful.iter().cloned());
        inner
    });
    all.collect()
}

/// Returns the variables of each job that GitLab's `parallel:matrix` creates. For example, `- STACK: [web, db]` creates
/// two. `None` is an unknown value.
fn combinations(matrix: Option<&Node>) -> Vec<Vec<(&str, Option<String>)>> {
    let rows = flattened(matrix);
    let mut found = Vec::new();
    for row in &rows {
        found.extend(combinations_of_row(row));
        if found.len() > MAX_MATRIX_JOBS {
            found.clear();
            break;
        }
    }

    // Without a matrix, the job runs once, with no such variables. A matrix above GitLab's limit also counts as one
    // job, in which all its variables are unknown.
    if found.is_empty() {
        let keys = rows.into_iter().flat_map(|it| entries(Some(it)));
        found.push(keys.map(|it| (it.key.text.as_str(), None)).collect());
    }
    found
}

/// Returns each way to choose one value for every key of a row, up to one more than [`MAX_MATRIX_JOBS`].
fn combinations_of_row(row: &Node) -> Vec<Vec<(&str, Option<String>)>> {
    let mut partial = vec![Vec::new()];
    for Entry { key, node } in entries(Some(row)) {
        let values = one_or_more(Some(node));
        let pairs = partial.iter().flat_map(|start| values.iter().map(move |value| (start, value)));
        let longer = pairs.take(MAX_MATRIX_JOBS + 1).map(|(start, value): (&Vec<_>, _)| {
            start.iter().cloned().chain([(key.text.as_str(), scalar(value))]).collect()
        });
        partial = longer.collect();
    }
    partial
}

impl JobVariables {
    fn set(&mut self, name: &str, value: Option<String>) {
        self.values.insert(name.to_owned(), value);
        self.doubtful.remove(name);
    }

    /// Applies a mapping of `variables`. One with a description is a field that the user fills in.
    fn set_all(&mut self, variables: Option<&Node>) {
        for Entry { key, node } in entries(variables) {
            let is_raw = node.get("expand").and_then(Node::as_bool) == Some(false);
            let value = scalar(node.get("value").unwrap_or(node));
            self.set(&key.text, value.map(|it| if is_raw { it.replace('$', "$$") } else { it }));
            if node.get("description").is_some() {
                self.doubtful.insert(key.text.clone());
            }
        }
    }

    /// Expands `$NAME` and `${NAME}` in the value of a GitLab variable. Unknown variables become placeholders. If the
    /// result `must_be_certain`, so do the `doubtful` ones.
    fn expand(
        &self,
        text: &str,
        must_be_certain: bool,
        depth: usize,
        budget: &ScriptBudget,
    ) -> String {
        static VARIABLE: LazyLock<Option<Regex>> =
            LazyLock::new(|| Regex::new(r"\$(?:\$|(?-u:(\w+)|\{(\w+)\}))").ok());

        if !text.contains('$') {
            return text.to_owned();
        }
        let Some(pattern) = VARIABLE.as_ref() else { return text.to_owned() };

        // The groups have the names of `$NAME` and `${NAME}`. `$$` has neither.
        let value = |found: &Captures| match found.get(1).or_else(|| found.get(2)) {
            Some(name) => self.expand_variable(name.as_str(), must_be_certain, depth, budget),
            None => "$".to_owned(),
        };
        pattern.replace_all(text, value).into_owned()
    }

    /// Returns what [`Self::expand`] puts in place of one variable: its expanded value, or a placeholder if that is
    /// unknown or too doubtful. `depth` counts the variables that led here, which ends cycles such as `A: $A`.
    fn expand_variable(
        &self,
        name: &str,
        must_be_certain: bool,
        depth: usize,
        budget: &ScriptBudget,
    ) -> String {
        // A doubtful value may be replaced by something that we don't follow, such as a remote include.
        let is_too_doubtful = must_be_certain && self.doubtful.contains(name);
        let is_usable = depth < MAX_CHAIN && !is_too_doubtful;
        match self.values.get(name) {
            // The cost is a rough estimate for matching a regex against the value.
            Some(Some(value)) if is_usable && budget.spend(256 + 16 * value.len()) => {
                self.expand(value, must_be_certain, depth + 1, budget)
            }
            // This is the root of the repository. That suffices to find files, but its absolute path is not known.
            _ if name == "CI_PROJECT_DIR" && !must_be_certain => path::rooted(""),
            _ => placeholder::variable(name, None),
        }
    }

    /// Exports the variables of a GitLab job in the shell `state`, and records the name of the job's `environment`.
    ///
    /// A variable can get two values: a likely one, which helps to find files, and a *literal*, which is used to
    /// interpolate the stack files and so must be certain.
    pub(in crate::repository::discovery::script) fn apply(
        &self,
        environment: Option<&str>,
        state: &mut ShellState,
        budget: &ScriptBudget,
    ) {
        for (name, value) in &self.values {
            // Start by exporting the variable with an unknown value.
            state.forget(name);
            let Some(value) = value else { continue };
            state.variables.insert(name, &self.expand(value, false, 0, budget));
            // A doubtful value may be replaced, so neither it nor a value that uses it is a literal.
            let exact = self.expand(value, true, 0, budget);
            if placeholder::is_known(&exact) && !self.doubtful.contains(name) {
                state.set_literal(name, Some(&exact));
            }
        }

        if let Some(name) = environment.map(|it| self.expand(it, false, 0, budget)) {
            state.export("CI_ENVIRONMENT_NAME", &name);
            state.run_state.environment = Some(name);
        }
    }
}
