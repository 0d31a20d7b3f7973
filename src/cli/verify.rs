//! `swarm-plan verify-stack` and `verify-swarm`, which a release script runs before each step. They fail if the review
//! that wrote the script no longer holds.

use std::collections::BTreeMap;

use clap::Args;
use serde_json::{Value, json};
use swarm_plan_core::swarm::convert::Existing;
use swarm_plan_core::unused::RESTORE_LOCK_SUFFIX;
use swarm_plan_lint::analysis::{
    ContentLoading, DeployContext, PreparationDepth, Request, prepare,
};
use swarm_plan_lint::deploy_tools::DeployMethod;
use swarm_plan_project::deploy::{DeploySource, StackDeploy};
use swarm_plan_project::remote::engine::{List, Session};

use crate::cli::args::StackArgs;
use crate::cli::error::Error;
use crate::cli::outcome::Outcome;
use crate::cli::swarm_args::EngineArgs;
use crate::cli::terminal::complain;
use crate::cli::{choose, slow_hash};
use crate::review::release::ReviewHashes;
use crate::review::text::join_abbreviated_with_or;

/// The lists of a spec whose order matters. `docker service update` sorts several of the others.
const ORDERED_LISTS: [&str; 4] = ["Args", "Command", "Preferences", "Test"];

#[derive(Debug, Args)]
pub(super) struct StackArguments {
    #[command(flatten)]
    stack: StackArgs,
    /// The hash of what was reviewed
    #[arg(long)]
    hash: String,
}

#[derive(Debug, Args)]
pub(super) struct SwarmArguments {
    /// The services that the release still has to change
    services: Vec<String>,
    #[command(flatten)]
    engine: EngineArgs,
    /// A writer that was stopped for a dump. Can be repeated
    #[arg(long, value_name = "SERVICE")]
    stopped: Vec<String>,
    /// The lock of a restore that the review knows. Can be repeated
    #[arg(long = "lock", value_name = "CONFIG")]
    locks: Vec<String>,
    /// The hash of those services in the review
    #[arg(long)]
    hash: String,
}

/// The stack and the swarm at the time of the review, without masks.
pub(super) struct ReviewedState {
    salt: String,
    sent: Value,
    running: RunningSpecs,
}

/// The specs of the running services by name, without the fields that an autoscaler or a forced restart changes.
#[derive(Clone, Debug, Default)]
pub(super) struct RunningSpecs(BTreeMap<String, Value>);

/// Fails if the stack would send something else than was reviewed.
pub(super) fn stack(args: &StackArguments) -> Result<Outcome, Error> {
    let source = DeploySource {
        files: choose::with_quoted_commas(&args.stack.files),
        name: args.stack.name.clone(),
        env_files: args.stack.env_files.clone(),
        ..DeploySource::default()
    };
    let is_same = has_hash(vec![sent_by(&source)?], &args.hash);
    Ok(conclude(is_same, "the stack's files or variables have changed"))
}

/// Runs `verify-swarm`, with which a release script checks that the swarm is still as it was in the *review*, the run
/// of `diff --script` that wrote the script.
///
/// The check fails if there is a database lock that the review does not know, a service that was stopped for a database
/// dump has been started, or the [`RunningSpecs`] of the named services have changed.
pub(super) fn swarm(args: &SwarmArguments) -> Result<Outcome, Error> {
    let target = args.engine.target()?;
    let mut session = Session::open(&target)?;
    let services = session.need(List::Services)?;

    // A lock is a config such as `shop_db.awaits-restore`. If the manager forbids listing configs, assume that it did
    // so in the review too, which then writes no script that needs a lock.
    let configs = session.ask(List::Configs)?.unwrap_or_default();
    let mut names = configs.iter().filter_map(|it| it["Spec"]["Name"].as_str());
    let is_new_lock =
        |name: &&str| name.ends_with(RESTORE_LOCK_SUFFIX) && args.locks.iter().all(|it| it != name);
    if let Some(lock) = names.find(is_new_lock) {
        return Ok(conclude(false, &format!("the lock {lock} has been created")));
    }

    let is_started = |name: &&String| {
        let mut specs = services.iter().map(|it| &it["Spec"]);
        specs.any(|it| it["Name"] == **name && it["Mode"]["Replicated"]["Replicas"] != 0)
    };
    if let Some(writer) = args.stopped.iter().find(is_started) {
        return Ok(conclude(false, &format!("{writer} has been started in the swarm")));
    }

    let is_same = has_hash(RunningSpecs::of(&services).select(&args.services), &args.hash);
    Ok(conclude(
        is_same,
        &format!("{} has changed in the swarm", join_abbreviated_with_or(&args.services)),
    ))
}

fn conclude(is_same: bool, change: &str) -> Outcome {
    if !is_same {
        complain(&format!("{change} since the review; run `diff --script` again"));
    }
    Outcome::clean_if(is_same)
}

/// Whether `values` have a `salted` hash, in the form of [`ReviewedState::salted`].
fn has_hash(values: Vec<Value>, salted: &str) -> bool {
    salted.split_once(':').is_some_and(|(salt, hash)| slow_hash::hash(salt, values) == hash)
}

/// Returns what a deploy of `source` would send, for hashing: its specs with the contents of its configs and secrets,
/// and whether Docker refuses it.
///
/// `diff --script` records the hash, and the script that it writes checks it before deploying. Both must get the same
/// result from the same files and variables, so no swarm is read. Of `source`, only the stack files, the name, the env
/// files and the variables from the settings are used.
fn sent_by(source: &DeploySource) -> Result<Value, Error> {
    let plain = DeploySource {
        files: source.files.clone(),
        name: source.name.clone(),
        env_files: source.env_files.clone(),
        method: DeployMethod {
            variables: source.listed_variables.clone(),
            ..DeployMethod::default()
        },
        ..DeploySource::default()
    };
    let inputs = StackDeploy::of_source(plain).into_strict().read()?;

    let request = Request { existing: &Existing::default(), ..inputs.request() };
    let context = DeployContext {
        request,
        contents: ContentLoading::Read,
        depth: PreparationDepth::Specs,
        ..inputs.context()
    };
    let prepared = prepare(&mut inputs.sources.clone(), context);
    let is_refused = prepared.verdict.is_some();
    Ok(json!([prepared.specs, is_refused]))
}

impl ReviewedState {
    /// Records a `deploy` and the `running` services. Call it before the review: a file that changes in between then
    /// stops the script.
    pub(super) fn record(deploy: &StackDeploy, running: RunningSpecs) -> Result<Self, Error> {
        let source =
            DeploySource { name: Some(deploy.stack_name()), ..DeploySource::clone(&deploy.source) };
        let salt = slow_hash::new_salt().map_err(std::io::Error::from)?;
        Ok(Self { salt, sent: sent_by(&source)?, running })
    }

    /// Returns `SALT:HASH`.
    fn salted(&self, values: Vec<Value>) -> String {
        format!("{}:{}", self.salt, slow_hash::hash(&self.salt, values))
    }
}

impl ReviewHashes for ReviewedState {
    fn of_stack(&self) -> String {
        self.salted(vec![self.sent.clone()])
    }

    fn of_services(&self, names: &[&str]) -> String {
        self.salted(self.running.select(names))
    }
}

impl RunningSpecs {
    /// Reads the items of `GET /services`.
    pub(super) fn of(services: &[Value]) -> Self {
        let specs = services.iter().filter_map(|service| {
            let mut spec = service["Spec"].clone();
            let name = spec["Name"].as_str()?.to_owned();
            // Autoscalers and schedulers change these.
            for path in ["/Mode/Replicated/Replicas", "/TaskTemplate/ForceUpdate"] {
                spec.pointer_mut(path).map(Value::take);
            }
            Some((name, normalized(spec, "")))
        });
        Self(specs.collect())
    }

    /// Returns the specs with these `names`. That of a missing service is null.
    fn select(&self, names: &[impl AsRef<str>]) -> Vec<Value> {
        names.iter().map(|it| self.0.get(it.as_ref()).cloned().unwrap_or_default()).collect()
    }
}

/// Returns the part of a spec below a `key` in a form that `docker service update --force` keeps. That command sorts
/// lists, and adds empty objects.
fn normalized(value: Value, key: &str) -> Value {
    match value {
        Value::Object(fields) => {
            let fields = fields.into_iter().map(|(name, it)| (normalized(it, &name), name));
            let present: BTreeMap<_, _> =
                fields.filter(|(it, _)| !it.is_null()).map(|(it, name)| (name, it)).collect();
            if present.is_empty() { Value::Null } else { present.into_iter().collect() }
        }
        Value::Array(items) if items.is_empty() => Value::Null,
        Value::Array(items) => {
            let mut items: Vec<_> = items.into_iter().map(|it| normalized(it, "")).collect();
            if !ORDERED_LISTS.contains(&key) {
                items.sort_by_cached_key(Value::to_string);
            }
            items.into()
        }
        scalar => scalar,
    }
}
