//! One recorded case: its files, its environment, and Docker's answer.

use std::fs;
use std::path::{Path, PathBuf};

use serde_json::Value;
use swarm_plan::disk::Disk;
use swarm_plan_core::source::{self, Sources};
use swarm_plan_core::stack::environment::Environment;
use swarm_plan_core::stack::{self, Stack};
use swarm_plan_core::swarm::convert::{self, Existing};
use swarm_plan_core::swarm::spec::Specs;
use swarm_plan_core::value::release::Release;

pub struct Case {
    pub name: String,
    pub folder: PathBuf,
    pub expected: Value,
    pub options: Value,
    pub environment: Environment,
}

/// The result of swarm-plan for a case.
pub struct Answer {
    pub stack: Stack,
    pub specs: Specs,
    /// The stage and message of the error, if the deploy is refused.
    pub deploy: Option<(&'static str, String)>,
    pub config: Result<String, String>,
}

/// A message that explains why a case cannot be run.
type CaseError = String;

/// Parses a JSON file after applying `expand` to its content. Returns `Null` if it cannot be read.
fn json(path: &Path, expand: impl Fn(&str) -> String) -> Result<Value, CaseError> {
    let Ok(text) = fs::read_to_string(path) else { return Ok(Value::Null) };
    let value = serde_json::from_str(&expand(&text));
    value.map_err(|error| format!("{}: {error}", path.display()))
}

/// Returns a function that replaces `@CASE@` and `@PARENT@` with the case's directory and its
/// parent.
fn path_expander(folder: &Path) -> impl Fn(&str) -> String {
    let here = folder.display().to_string();
    let above = folder.parent().unwrap_or(Path::new("/")).display().to_string();
    move |text| text.replace("@CASE@", &here).replace("@PARENT@", &above)
}

impl Case {
    /// Reads a case with the recorded result for `release`. That is `expected-RELEASE.json` if the
    /// release differs from the oldest one, and otherwise `expected.json`.
    pub fn read(folder: PathBuf, release: Release) -> Result<Self, CaseError> {
        let expand = path_expander(&folder);
        let of_release = folder.join(format!("expected-{release}.json"));
        let expected = Some(of_release).filter(|it| it.exists());
        let expected = json(&expected.unwrap_or(folder.join("expected.json")), expand)?;
        if expected["ok"].as_bool().is_none() {
            return Err("no answer was recorded".to_owned());
        }
        Ok(Self { expected, ..Self::without_recording(folder, release)? })
    }

    /// Reads the options and variables of a case, without its recorded result.
    pub fn without_recording(folder: PathBuf, release: Release) -> Result<Self, CaseError> {
        let name = folder.file_name().unwrap_or_default().to_string_lossy().into_owned();
        let variables = json(&folder.join("env.json"), path_expander(&folder))?;
        let variables = variables.as_object().into_iter().flatten();
        let text = |it: &Value| it.as_str().unwrap_or_default().to_owned();
        let environment: Environment =
            variables.map(|(name, it)| (name.clone(), text(it))).collect();
        let options = json(&folder.join("case.json"), str::to_owned)?;
        Ok(Self {
            name: format!("{name} (client {release})"),
            folder,
            expected: Value::Null,
            options,
            environment: environment.with_release(release),
        })
    }

    /// The stack's name.
    pub fn namespace(&self) -> &str {
        self.options["namespace"].as_str().unwrap_or("stk")
    }

    pub fn files(&self) -> Vec<String> {
        if let Some(files) = self.options["files"].as_array() {
            return files.iter().map(|it| it.as_str().unwrap().to_owned()).collect();
        }
        let files = ["stack.yml", "override.yml", "override2.yml"];
        files.iter().filter(|it| self.folder.join(it).exists()).map(|&it| it.to_owned()).collect()
    }

    fn existing(&self) -> Existing {
        let cluster = &self.options["cluster"];
        let names = |list: &Value| {
            let all = list.as_array().into_iter().flatten();
            all.map(|it| it.as_str().unwrap().to_owned()).collect()
        };
        let scopes = cluster["networks"].as_object().into_iter().flatten();
        Existing {
            missing_secrets: names(&cluster["missing_secrets"]),
            missing_configs: names(&cluster["missing_configs"]),
            scopes: scopes
                .map(|(name, it)| (name.clone(), it.as_str().unwrap().to_owned()))
                .collect(),
            ..Existing::default()
        }
    }

    /// Loads and converts the case as the command line does.
    pub fn answer(&self) -> Result<Answer, CaseError> {
        let namespace = self.namespace();
        let names = self.files();
        let mut sources = Sources::default();
        let mut ids = Vec::new();
        let mut unread = None;
        if names.is_empty() {
            let first = if self.environment.release() == Release::V28 { 'S' } else { 's' };
            unread = Some(format!("{first}pecify a Compose file (with --compose-file)"));
        }
        let mut stdin = self.options["stdin"].as_str().map(|it| self.folder.join(it));
        let mut working_dir = None;
        for name in &names {
            let bytes = if name == "-" {
                stdin.take().map_or(Ok(Vec::new()), fs::read)
            } else {
                fs::read(self.folder.join(name))
            };
            let path = if name == "-" { self.folder.join("-") } else { self.folder.join(name) };
            working_dir.get_or_insert_with(|| path.parent().unwrap().to_path_buf());
            match bytes {
                Ok(bytes) => {
                    let text = source::FileKind::Stack
                        .decode(&bytes)
                        .map_err(|it| format!("{name}: {it}"))?;
                    ids.push(sources.add(name.clone(), text));
                }
                Err(error) => {
                    let shown = self.folder.join(name).display().to_string();
                    unread = Some(format!("open {shown}: {}", source::go_error(&error)));
                    break;
                }
            }
        }
        let working_dir = working_dir.unwrap_or_else(|| self.folder.clone());
        let stack = stack::load(
            &mut sources,
            &stack::Input {
                files: &ids,
                working_dir: &working_dir,
                environment: &self.environment,
                interpolate: true,
                disk: &Disk,
            },
        );
        let existing = self.existing();
        let (specs, problems) = convert::convert(&convert::Input {
            stack: &stack,
            namespace,
            existing: &existing,
            disk: &Disk,
            read_data: true,
        });
        let name = convert::check_name(namespace);
        let all = || name.iter().chain(&stack.problems).chain(&problems);
        let is_read = |it: &stack::DockerVerdict| it.step <= stack::RefusingStep::Read;
        let mut deploy = stack::verdict(all());
        let mut config = stack::config_verdict(&stack.problems);
        if let Some(text) = unread {
            if !deploy.as_ref().is_some_and(is_read) {
                deploy = Some(stack::DockerVerdict {
                    step: stack::RefusingStep::Read,
                    text: text.as_str().into(),
                    at: None,
                });
            }
            if !config.as_ref().is_some_and(is_read) {
                config =
                    Some(stack::DockerVerdict { step: stack::RefusingStep::Read, text, at: None });
            }
        }
        Ok(Answer {
            specs,
            deploy: deploy.map(|it| (stage(it.step), it.text)),
            config: config.map_or_else(|| Ok(stack::show(&stack)), |it| Err(it.text)),
            stack,
        })
    }
}

/// Returns the name that the recordings have for a step of a deploy.
fn stage(step: stack::RefusingStep) -> &'static str {
    use stack::RefusingStep;
    match step {
        RefusingStep::Name => "name",
        RefusingStep::Read | RefusingStep::File(..) | RefusingStep::Image => "load",
        RefusingStep::Networks => "networks",
        RefusingStep::Secrets => "secrets",
        RefusingStep::Configs => "configs",
        RefusingStep::Services => "services",
        RefusingStep::Manager => "manager",
    }
}
