//! The Compose command of a deploy, and the filters between it and Docker.
//!
//! The effect of a filter is found by applying it to a sample of what Compose prints.

use swarm_plan_core::stack::loader::{ComposeForm, Likelihood};

/// An excerpt of the output of Compose with each form that Docker refuses.
const SAMPLE: &str = r#"name: sample
services:
  web:
    profiles:
      - debug
    depends_on:
      db:
        condition: service_started
        required: true
    deploy:
      resources:
        limits:
          cpus: 0.5
    devices:
      - source: /dev/fuse
        target: /dev/fuse
        permissions: rwm
    image: web
    ports:
      - mode: ingress
        host_ip: 127.0.0.1
        target: 80
        published: "8080"
        protocol: tcp
    secrets:
      - source: key
        target: /run/secrets/key
        mode: "0400"
    volumes:
      - type: tmpfs
        target: /cache
        tmpfs:
          size: "1000"
volumes:
  data:
    name: sample_data
"#;

/// The line of [`SAMPLE`] that names an object after the project.
const OBJECT_NAME: &str = "    name: sample_data";

/// Returns the key of a form, and the line of [`SAMPLE`] that a filter has to change to repair it.
/// `None` if no edit of a line can repair it.
fn key_and_line(form: ComposeForm) -> Option<(&'static str, &'static str)> {
    Some(match form {
        ComposeForm::PublishedRange => return None,
        ComposeForm::Name => ("name", "name: sample"),
        ComposeForm::Published => ("published", r#"        published: "8080""#),
        ComposeForm::HostIp => ("host_ip", "        host_ip: 127.0.0.1"),
        ComposeForm::DependsOn => ("depends_on", "        condition: service_started"),
        ComposeForm::Cpus => ("cpus", "          cpus: 0.5"),
        ComposeForm::Mode => ("mode", r#"        mode: "0400""#),
        ComposeForm::TmpfsSize => ("size", r#"          size: "1000""#),
        ComposeForm::Profiles => ("profiles", "    profiles:"),
        ComposeForm::Devices => ("devices", "        permissions: rwm"),
    })
}

/// A run of `docker compose config` whose output is deployed.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct ComposePipeline {
    /// The value of `--project-name`, which is empty if only the deploy knows it.
    pub project_name: Option<String>,
    /// The value of `--project-directory`, relative to the root of the repository.
    pub project_directory: Option<String>,
    /// The values of `--profile`.
    pub profiles: Vec<String>,
    /// The env files that Compose would read, but that the repository lacks, relative to its root.
    pub absent_env_files: Vec<String>,
    /// Whether `--env-file` names the env files. Otherwise, Compose reads `.env` only if that exists.
    pub names_env_files: bool,
    /// False with `--no-normalize`, which leaves objects without names.
    pub normalizes: bool,
    /// Whether the output can have other forms than those of Compose 2 and later, as with `docker-compose`,
    /// which can be Compose 1.
    pub has_unknown_format: bool,
    /// Whether the output is saved in a file before it is deployed.
    pub is_saved: bool,
    /// The sample after the filters that are understood.
    sample: String,
    /// The arguments of the filters that are not understood.
    unknown_filters: Vec<String>,
}

impl Default for ComposePipeline {
    fn default() -> Self {
        Self {
            project_name: None,
            project_directory: None,
            profiles: Vec::new(),
            absent_env_files: Vec::new(),
            names_env_files: false,
            normalizes: true,
            has_unknown_format: false,
            is_saved: false,
            sample: SAMPLE.to_owned(),
            unknown_filters: Vec::new(),
        }
    }
}

impl ComposePipeline {
    /// Returns a pipeline whose command was not found.
    pub(super) fn unknown() -> Self {
        Self { unknown_filters: vec![String::new()], ..Self::default() }
    }

    /// Returns the pipeline of a tool that has Compose built in, and adapts all of its output to Docker.
    pub(in crate::deploy_tools) fn within_tool(project_name: &str) -> Self {
        let project_name = Some(project_name.to_owned());
        Self { project_name, sample: OBJECT_NAME.to_owned(), ..Self::default() }
    }

    /// Adds a filter. `apply` returns what it prints for an input, or `None` if that is not known.
    pub fn add_filter(&mut self, words: &[String], apply: impl Fn(&str) -> Option<String>) {
        match apply(&self.sample) {
            Some(filtered) => self.sample = filtered,
            None => self.unknown_filters.push(words.join(" ")),
        }
    }

    fn is_repaired(&self, form: ComposeForm) -> bool {
        let Some((key, line)) = key_and_line(form) else { return false };
        // A filter that mentions a key is there to repair it.
        self.sample.lines().all(|it| it != line)
            || self.unknown_filters.iter().any(|it| it.contains(key))
    }

    /// Returns whether Compose is known to be recent. Only those versions print a name to filter out.
    fn is_modeled(&self) -> bool {
        !self.has_unknown_format || self.is_repaired(ComposeForm::Name)
    }

    /// Returns how likely a form reaches Docker, or `None` if a filter repairs it.
    pub(super) fn likelihood(&self, form: ComposeForm) -> Option<Likelihood> {
        if self.is_repaired(form) {
            None
        } else if !self.is_modeled() || !self.unknown_filters.is_empty() {
            Some(Likelihood::Unknown)
        } else if self.is_saved || self.has_unknown_format {
            Some(Likelihood::Likely)
        } else {
            Some(Likelihood::Certain)
        }
    }

    /// Returns whether networks, volumes, configs and secrets are named after the Compose project.
    pub(super) fn names_objects(&self) -> bool {
        self.normalizes && self.is_modeled() && self.sample.lines().any(|it| it == OBJECT_NAME)
    }
}
