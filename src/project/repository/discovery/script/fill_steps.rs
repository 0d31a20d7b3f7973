//! Finds the steps that replace placeholders in a file: Ansible's `template`, `sed`, `perl` and `envsubst`.
//!
//! Such a step often prepares a server long before the deploy, in a function or a task list that no followed run
//! reaches. The scripts are therefore searched from top to bottom, and not interpreted.

use rustc_hash::FxHashMap;
use swarm_plan_core::memo::Memo;
use swarm_plan_core::shell::command::{Redirect, ShellCommand, SimpleCommand};
use swarm_plan_core::shell::{
    self, PieceKind, ShellPiece, ShellPieces, program_name, without_wrappers,
};
use swarm_plan_core::source::SourceId;
use swarm_plan_core::stack::env_placeholders::UnknownFillStep;
use swarm_plan_core::yaml::{self, Node, Value};

use crate::repository::discovery::base::script_format::{ScriptFile, ScriptFormat};
use crate::repository::discovery::base::yaml_nodes::entries;
use crate::repository::discovery::base::{path, placeholder};
use crate::repository::discovery::reading::script_text::mentions_deploy;
use crate::repository::discovery::script::calls;
use crate::repository::discovery::script::scope::replace_template_expressions;
use crate::repository::discovery::shell::EditorArguments;

/// The most values that are followed for a variable or a loop.
const MAX_VALUES: usize = 32;

/// The most steps of one script.
const MAX_STEPS: usize = 256;

/// The length in bytes above which a word is not taken for a path.
const MAX_PATH: usize = 512;

/// One step with one of the files that it reads. Its paths can have unknown parts.
#[derive(Clone, Debug)]
pub(in crate::repository::discovery) struct FillStep {
    pub script: String,
    pub filler: Filler,
    pub input: String,
    /// Where the result goes, unless it replaces the input.
    pub output: Option<String>,
    /// Whether it only runs after the last deploy command of its script.
    pub follows_deploy: bool,
}

/// A program that replaces placeholders, with its arguments other than files.
#[derive(Clone, Debug)]
pub(in crate::repository::discovery) enum Filler {
    Template,
    /// The name of `sed` or `perl`, and the arguments with which `sed` does the same.
    Editor(&'static str, Vec<String>),
    Envsubst(Vec<String>),
}

impl FillStep {
    /// Returns the steps of a script.
    pub(in crate::repository::discovery) fn all_in(script: &ScriptFile) -> Vec<Self> {
        /// Most scripts are the same in each revision. The path decides the format.
        static STEPS: Memo<Vec<FillStep>> = Memo::with_limit(4 << 20);

        // Documents have no steps, and would only fill the memo.
        if script.kind == ScriptFormat::Document {
            return Vec::new();
        }
        STEPS.of_list([&script.path, &script.text], || Self::search(script))
    }

    /// Finds the steps of a script that fill in placeholders in a file: `sed`, `perl`, `envsubst` and Ansible's
    /// `template`.
    fn search(script: &ScriptFile) -> Vec<Self> {
        let text = &script.text;
        let mut search =
            Search { script: &script.path, variables: FxHashMap::default(), steps: Vec::new() };
        match script.kind {
            ScriptFormat::Shell => search.shell(text),
            ScriptFormat::Make | ScriptFormat::Just => {
                // Read the whole file as a shell script, without a silencing `@` after a tab, and with `$` for `$$`.
                search.shell(&text.replace("\t@", "\t").replace("$$", "$"));
            }
            // Only a file that names one of these is worth parsing.
            ScriptFormat::Yaml if text.contains("template:") || has_filter(text) => {
                search.yaml(&yaml::parse(SourceId::default(), text).root);
            }
            _ => {}
        }
        search.steps
    }

    /// Names the step for a report.
    pub(in crate::repository::discovery) fn as_unresolved(&self) -> UnknownFillStep {
        let program = match self.filler {
            Filler::Template => "template",
            Filler::Editor(program, _) => program,
            Filler::Envsubst(_) => "envsubst",
        };
        UnknownFillStep { program, script: self.script.clone() }
    }
}

fn has_filter(text: &str) -> bool {
    ["sed", "perl", "envsubst"].iter().any(|it| calls(text, it))
}

/// The search of one script.
struct Search<'s> {
    script: &'s str,
    /// The values from the latest assignment or loop of each variable.
    variables: FxHashMap<String, Vec<String>>,
    steps: Vec<FillStep>,
}

impl Search<'_> {
    fn add(&mut self, filler: Filler, input: String, output: Option<String>) {
        if self.steps.len() < MAX_STEPS {
            let script = self.script.to_owned();
            self.steps.push(FillStep { script, filler, input, output, follows_deploy: false });
        }
    }

    /// Searches a playbook or a pipeline, in which any string can be a shell script.
    fn yaml(&mut self, node: &Node) {
        match &node.value {
            Value::Text(text) => self.shell(text),
            Value::List(items) => items.iter().for_each(|it| self.yaml(it)),
            Value::Map(map) => {
                for entry in &map.entries {
                    // This may be Ansible's module `template`, or `ansible.builtin.template`.
                    if entry.key.text.rsplit('.').next() == Some("template") {
                        self.template(node, &entry.node);
                    }
                    self.yaml(&entry.node);
                }
            }
            _ => {}
        }
    }

    /// Adds a step for each file that a `template` task renders.
    fn template(&mut self, task: &Node, arguments: &Node) {
        let [Some(source), Some(target)] = ["src", "dest"].map(|it| module_argument(arguments, it))
        else {
            return;
        };

        for values in loop_values(task) {
            let [input, output] = [&source, &target].map(|it| placeholder::bind(it, &values));
            // A filter such as `basename` or `splitext` can give the result any name.
            let has_fixed_name = placeholder::is_known(path::name(&target));
            self.add(Filler::Template, input, has_fixed_name.then_some(output));
        }
    }

    /// Adds the steps of a shell script that fill in a file with `sed`, `perl` or `envsubst`, if it calls any of them.
    fn shell(&mut self, text: &str) {
        if !has_filter(text) {
            return;
        }

        let mut has_deployed = false;
        for command in &shell::parse(text).commands {
            let earlier = self.steps.len();
            self.command(command);
            if let ShellCommand::Simple(simple) = command {
                let new_steps = &mut self.steps[earlier..];
                if !new_steps.is_empty() {
                    // A step after the script's last deploy comes too late for the deploys of this script.
                    let is_too_late =
                        has_deployed && !text.get(simple.at..).is_some_and(mentions_deploy);
                    for step in new_steps {
                        step.follows_deploy = is_too_late;
                    }
                }
                has_deployed |= mentions_deploy(&simple.words.join(" "));
            }
        }
    }

    fn block(&mut self, commands: &[ShellCommand]) {
        for command in commands {
            self.command(command);
        }
    }

    /// Adds the steps that fill in a file, such as `sed -i`, from a shell command and the blocks in its body.
    /// Conditions are not evaluated, and the body of a function counts whether or not it is called.
    fn command(&mut self, command: &ShellCommand) {
        match command {
            ShellCommand::Simple(simple) => self.pipeline(&[simple]),
            ShellCommand::Pipe(stages) => {
                let mut simple = Vec::new();
                for stage in stages {
                    match stage {
                        ShellCommand::Simple(it) => simple.push(it),
                        compound => self.command(compound),
                    }
                }
                self.pipeline(&simple);
            }
            ShellCommand::If { arms, otherwise } => {
                for (head, body) in arms {
                    self.block(head);
                    self.block(body);
                }
                self.block(otherwise);
            }
            ShellCommand::For { name, words, body } => {
                // The loop's variable stands for all its values at once, so the body is searched only once.
                let values = words.iter().flat_map(|it| self.paths(it)).take(MAX_VALUES).collect();
                self.variables.insert(name.clone(), values);
                self.block(body);
            }
            ShellCommand::Case { arms, .. } => arms.iter().for_each(|(_, body)| self.block(body)),
            ShellCommand::While { body, .. } | ShellCommand::Group { body, .. } => self.block(body),
            ShellCommand::Function { body, .. } => self.block(body),
            ShellCommand::Redirected(inner, _) => self.command(inner),
        }
    }

    /// Adds the steps of a pipeline that fills in placeholders in a file, such as
    /// `cat app.env | envsubst > out/app.env`. It can have a single stage. The *fillers* are the programs that replace
    /// text.
    fn pipeline(&mut self, stages: &[&SimpleCommand]) {
        let mut inputs: Vec<&String> = Vec::new();
        let mut fillers = Vec::new();
        let mut output = None;
        let mut is_in_place = false;

        for stage in stages {
            self.assign(&stage.words);
            // Skip wrappers such as `sudo`.
            let command = &stage.words[without_wrappers(&stage.words).start..];
            let Some((program, arguments)) = command.split_first() else { continue };
            match program_name(program) {
                "cat" => inputs.extend(arguments),
                "sponge" | "tee" => output = arguments.last(),
                // These can put the result of an earlier step in its final place.
                "cp" | "mv" => self.rename_output(arguments),
                "envsubst" => {
                    fillers
                        .push(Filler::Envsubst(arguments.iter().map(|it| unquoted(it)).collect()));
                }
                name @ ("sed" | "perl") => {
                    // The step keeps the name, so it must be `'static`.
                    let name = if name == "sed" { "sed" } else { "perl" };
                    let words: Vec<_> = arguments.iter().map(|it| unquoted(it)).collect();
                    let editor = EditorArguments::read(name, &words).unwrap_or_default();
                    is_in_place |= editor.is_in_place;
                    fillers.push(Filler::Editor(name, editor.in_pipeline()));
                    inputs.extend(editor.files.iter().map(|it| &arguments[*it]));
                }
                _ => {}
            }

            for redirect in &stage.redirects {
                match redirect {
                    Redirect::From(file) => inputs.push(file),
                    Redirect::To(file) => output = output.or(Some(file)),
                    _ => {}
                }
            }
        }

        // A pipeline that only prints its result changes no file.
        if is_in_place {
            self.add_all(&fillers, &inputs, None);
        } else if output.is_some() {
            self.add_all(&fillers, &inputs, output);
        }
    }

    /// Adds a step for each filler and each file that the unexpanded `inputs` can name.
    fn add_all(&mut self, fillers: &[Filler], inputs: &[&String], output: Option<&String>) {
        for filler in fillers.iter().take(MAX_VALUES) {
            let outputs = output.map_or_default(|it| self.paths(it));
            for word in inputs.iter().take(MAX_VALUES) {
                // In a loop, both paths have a value for each turn.
                let mut outputs = outputs.iter().cycle().cloned();
                for input in self.paths(word) {
                    self.add(filler.clone(), input, outputs.next());
                }
            }
        }
    }

    /// Follows the result of an earlier step through `mv app.tmp app.env`.
    fn rename_output(&mut self, arguments: &[String]) {
        let [.., from, to] = arguments else { return };
        for (from, to) in self.paths(from).into_iter().zip(self.paths(to)) {
            for step in self.steps.iter_mut().filter(|it| it.output.as_ref() == Some(&from)) {
                step.output = Some(to.clone());
            }
        }
    }

    fn assign(&mut self, words: &[String]) {
        let is_declaration =
            |word: &&String| matches!(word.as_str(), "local" | "export" | "readonly" | "declare");
        let assignments =
            words.iter().skip_while(is_declaration).take_while(|it| shell::is_assignment(it));
        for (name, value) in assignments.filter_map(|it| it.split_once('=')) {
            self.variables.insert(name.to_owned(), self.paths(value));
        }
    }

    /// Returns the paths that an unexpanded shell word can stand for. Inside `for app in web db`, `"$app.env"` gives
    /// `web.env` and `db.env`. An unknown variable becomes a placeholder.
    fn paths(&self, word: &str) -> Vec<String> {
        let mut paths = vec![String::new()];
        for piece in pieces_of(&replace_template_expressions(word)) {
            let values = if matches!(piece.kind, PieceKind::Expansion { .. }) {
                let known = self.variables.get(piece.text.trim_matches(['$', '{', '}']));
                known.cloned().unwrap_or_else(|| vec![placeholder::unknown()])
            } else {
                vec![piece.text.to_owned()]
            };
            // Each variable multiplies the paths, so their number and their length are limited.
            let longer =
                paths.iter().flat_map(|start| values.iter().map(move |it| format!("{start}{it}")));
            paths = longer.take(MAX_VALUES).filter(|it| it.len() <= MAX_PATH).collect();
        }
        paths
    }
}

/// Splits a word into its pieces. Unlike in [`ShellPieces`], an argument such as `$1` or `$@` is a single one.
fn pieces_of(word: &str) -> Vec<ShellPiece<'_>> {
    let mut pieces = Vec::new();
    let mut rest = ShellPieces::of(word);
    while let Some(mut piece) = rest.next() {
        let is_sign = piece.text == "$" && matches!(piece.kind, PieceKind::Expansion { .. });
        if is_sign && word[piece.at + 1..].starts_with(|it: char| it.is_ascii_digit() || it == '@')
        {
            piece.text = &word[piece.at..piece.at + 2];
            rest.next();
        }
        pieces.push(piece);
    }
    pieces
}

/// Removes the quotes of a word, and makes its variables unknown.
fn unquoted(word: &str) -> String {
    let pieces = pieces_of(word).into_iter().map(|piece| match piece.kind {
        PieceKind::Expansion { .. } if piece.text != "$" => placeholder::unknown(),
        _ => piece.text.to_owned(),
    });
    pieces.collect()
}

/// Returns an argument of an Ansible module, from a mapping or from `src=a dest=b`.
fn module_argument(arguments: &Node, key: &str) -> Option<String> {
    let Some(line) = arguments.as_text().map(replace_template_expressions) else {
        return arguments.get(key)?.as_text().map(replace_template_expressions);
    };
    let value = line.split_whitespace().find_map(|it| it.strip_prefix(key)?.strip_prefix('='))?;
    Some(value.trim_matches(['"', '\'']).to_owned())
}

/// Returns the values of `item` and its fields, such as `item.src`, for each iteration of an Ansible task with `loop`
/// or `with_…`. A task without a loop has one iteration, without values.
fn loop_values(task: &Node) -> Vec<Vec<(String, String)>> {
    let mut keys = entries(Some(task)).iter();
    let Some(list) = keys.find(|it| it.key.text == "loop" || it.key.text.starts_with("with_"))
    else {
        return vec![Vec::new()];
    };

    let text = |node: &Node| node.as_text().map(replace_template_expressions);
    let values = |item: &Node| match text(item) {
        // `with_filetree` visits every file below a directory.
        Some(directory) if list.key.text.ends_with("filetree") => {
            vec![("item.src".to_owned(), format!("{}/**", directory.trim_end_matches('/')))]
        }
        Some(value) => vec![("item".to_owned(), value)],
        None => entries(Some(item))
            .iter()
            .filter_map(|it| Some((format!("item.{}", it.key.text), text(&it.node)?)))
            .collect(),
    };
    let items = list.node.as_list().unwrap_or(std::slice::from_ref(&list.node));
    items.iter().take(MAX_VALUES).map(values).collect()
}
