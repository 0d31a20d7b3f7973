//! `diff` for several stacks: prints one line for each stack, and the details of those that change.
//! With `--live`, prints a summary of how the swarm differs from the repository.

use termcolor::Buffer;

use crate::cli::args::Global;
use crate::cli::diff::arguments::Arguments;
use crate::cli::diff::compare::compare;
use crate::cli::diff::drift::{drift, running, undeclared};
use crate::cli::diff::sides::{Old, Pair};
use crate::cli::error::Error;
use crate::cli::outcome::Outcome;
use crate::cli::terminal::Terminal;
use crate::cli::troubles::troubles;
use crate::deploy::{Deploy, Texts, Workspace};
use crate::output::{Drift, Drifted, Overview, PlanFormat, Reviewed, StackChange};

pub(super) fn run(
    pairs: Vec<Pair>,
    args: &Arguments,
    global: &Global,
    terminal: &mut Terminal,
) -> Result<Outcome, Error> {
    let format = PlanFormat::from(args.format);
    if format == PlanFormat::Html || args.output.is_some() || args.check.is_some() {
        return Err(Error::usage(
            "`--format html`, `--output` and `--check` need 1 stack; choose it with `-s NAME` or `-c FILE`",
        ));
    }
    let is_short = args.is_for_people() && !global.verbose && args.show.is_empty();
    if args.is_whole()
        && is_short
        && let Some(drift) = drift(&pairs)?
    {
        let troubles = running(&pairs).map(|it| troubles(&it)).unwrap_or_default();
        return show_drift(&drift, &troubles, args, global, terminal);
    }
    let is_swarm = args.is_whole() && format == PlanFormat::Json;
    let undeclared = is_swarm.then(|| undeclared(&pairs));
    let colors = terminal.out().supports_color();
    let view = args.view(global, terminal.columns());
    let (mut stacks, mut clean) = (Vec::new(), true);
    for pair in pairs {
        let about = pair.new.as_ref().or(old_deploy(&pair)).map(Deploy::about).unwrap_or_default();
        let is_new = matches!(pair.old, Old::Revision { deploy: None, .. });
        if let (Old::Revision { deploy: Some(deploy), files, .. }, None) = (&pair.old, &pair.new) {
            let services = services(deploy, files)?;
            stacks.push(StackChange::gone(about, services));
            continue;
        }
        let mut show = |it: &Reviewed| {
            let out = if colors { Buffer::ansi() } else { Buffer::no_color() };
            clean &= it.succeeds() && (!args.exit_code || it.diff.is_empty());
            let about = about.clone();
            Ok(StackChange::reviewed(about, is_new, it, (format, view), out)?)
        };
        let compared = compare(pair, args, global, &mut show)?;
        clean &= compared.is_some();
        stacks.push(compared.unwrap_or_else(|| StackChange::refused(about)));
    }
    clean &= !(args.exit_code && stacks.iter().any(StackChange::is_gone));
    if !(global.quiet && clean && format == PlanFormat::Human) {
        let is_human = format == PlanFormat::Human;
        let out = if is_human { terminal.text() } else { terminal.out() };
        let overview = Overview { stacks: &stacks };
        match undeclared {
            None => overview.write(format, view, out)?,
            Some(it) => overview.json_with_standalone(&it.stacks, &it.services, out)?,
        }
    }
    Ok(if clean { Outcome::Clean } else { Outcome::Findings })
}

/// Prints how the swarm differs from the files. A refused stack fails even without `--exit-code`.
fn show_drift(
    drift: &Drift,
    troubles: &[(String, String)],
    args: &Arguments,
    global: &Global,
    terminal: &mut Terminal,
) -> Result<Outcome, Error> {
    let is_good = |it: &Drifted| match it {
        Drifted::No => true,
        Drifted::Refused => false,
        _ => !args.exit_code,
    };
    let clean = drift.stacks.iter().all(|it| is_good(&it.state))
        && (troubles.is_empty() || !args.exit_code);
    if !(global.quiet && clean) {
        drift.write_with(troubles, terminal.room(), terminal.text())?;
    }
    Ok(if clean { Outcome::Clean } else { Outcome::Findings })
}

fn old_deploy(pair: &Pair) -> Option<&Deploy> {
    match &pair.old {
        Old::Revision { deploy, .. } => deploy.as_deref(),
        _ => None,
    }
}

/// Returns the full names of the services of a stack whose files were removed.
fn services(deploy: &Deploy, files: &Texts) -> Result<Vec<String>, Error> {
    let workspace = Workspace::disk().with_files(files.clone());
    let mut inputs = deploy.without_nodes().with_unknown_variables().read_from(&workspace)?;
    let stack = inputs.load();
    Ok(stack.services.iter().map(|it| format!("{}_{}", inputs.name, it.name.value)).collect())
}
