//! `--baseline FILE`: accepts the findings of a saved JSON report, so that only new ones count.
//!
//! Findings are matched by rule, file, service and location. Messages are not compared, because
//! their wording changes between releases.

use std::collections::BTreeMap;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use serde::Deserialize;
use swarm_plan_core::source::{Files, read_json};

use crate::cli::error::Error;
use crate::cli::error::shown;
use crate::deploy::{self, StackDeploy};
use crate::output::{self, CheckView, Mark, from_folder, place};
use crate::repository::disk::decode::decode;
use crate::repository::disk::{self, Disk};
use crate::rules;

/// The fields of a saved report that a baseline needs.
#[derive(Deserialize)]
struct SavedReport {
    schema: String,
    findings: Vec<Finding>,
}

#[derive(Deserialize)]
struct Finding {
    rule: String,
    path: String,
    service: Option<String>,
    range: Range,
    fingerprint: String,
    /// The YAML path of the finding; `None` in reports of the first release.
    key: Option<String>,
    /// The fingerprint of its conflict between stacks, if it is about one.
    conflict: Option<String>,
}

#[derive(Deserialize)]
struct Range {
    start: Position,
}

/// A line and a column, both starting at 1.
#[derive(Clone, Copy, Deserialize)]
struct Position {
    line: usize,
    column: usize,
}

/// The findings of a saved report.
pub(super) struct Baseline(Vec<Finding>);

/// The fields that must be equal for a saved finding to match a current one.
#[derive(Default, PartialEq, Eq, PartialOrd, Ord)]
struct MatchKey<'a> {
    rule: &'a str,
    path: &'a str,
    service: &'a str,
    key: &'a str,
    line: usize,
    column: usize,
    fingerprint: &'a str,
}

/// A way to match findings, by the fields that it compares.
type Matcher = fn(&Finding) -> MatchKey;

/// The matchers to match findings that have a key, strictest first. Findings that did not move are
/// matched before others with the same key. The fingerprint matches a finding with several
/// locations whose first location changed, and that of a conflict matches it from its other side.
const BY_KEY: &[Matcher] = &[
    |it| MatchKey {
        key: it.key(),
        line: it.range.start.line,
        column: it.range.start.column,
        ..it.match_key()
    },
    |it| MatchKey { key: it.key(), ..it.match_key() },
    |it| MatchKey { fingerprint: &it.fingerprint, ..MatchKey::default() },
    |it| MatchKey {
        fingerprint: it.conflict.as_ref().unwrap_or(&it.fingerprint),
        ..MatchKey::default()
    },
];

/// The matchers to match findings without a key: by line and column, by column only, and by line only.
const BY_LOCATION: &[Matcher] = &[
    |it| MatchKey { line: it.range.start.line, column: it.range.start.column, ..it.match_key() },
    |it| MatchKey { column: it.range.start.column, ..it.match_key() },
    |it| MatchKey { line: it.range.start.line, ..it.match_key() },
];

/// Reads the baselines that the settings of these deploys name. The paths in each are relative to its
/// settings file, and are made relative to `here`, the current directory.
///
/// An empty file accepts nothing, so that `check --format json > FILE` writes all findings into it.
pub(super) fn of_settings(deploys: &[StackDeploy], here: &Path) -> Result<Vec<Baseline>, Error> {
    let named = deploys
        .iter()
        .filter_map(|it| Some((it.baseline.as_ref()?, &it.settings.as_ref()?.folder)));
    let mut named: BTreeSet<_> = named.collect();
    named.retain(|(path, _)| !Disk.size(path).is_ok_and(|it| it == 0));
    let read_one = |(path, folder): (&PathBuf, &PathBuf)| {
        let mut baseline = read(&deploy::relative(path.clone()), folder)?;
        for finding in &mut baseline.0 {
            let path = deploy::relative(disk::clean(&folder.join(&finding.path)));
            finding.path = from_folder(here, &path.to_string_lossy()).into_owned();
        }
        Ok(baseline)
    };
    named.into_iter().map(read_one).collect()
}

/// Reads a saved report. Its paths are resolved against `folder`.
pub(super) fn read(path: &Path, folder: &Path) -> Result<Baseline, Error> {
    let bytes = Disk.read(path).map_err(|source| Error::Read { path: path.to_owned(), source })?;
    let text = decode(bytes).map_err(|source| Error::Decode { path: path.to_owned(), source })?;
    let no_report = |why: String| {
        let advice = "save one with `swarm-plan check --format json > FILE`";
        Error::usage(format!("the baseline {} is not a report: {why}; {advice}", shown(path)))
    };
    let saved: SavedReport = read_json(&text).map_err(|it| no_report(it.to_string()))?;
    if saved.schema != "swarm-plan/check/1" {
        return Err(no_report(format!("its schema is `{}`", saved.schema)));
    }
    let findings = saved.findings.into_iter().map(|finding| {
        let path = from_folder(folder, &finding.path).into_owned();
        Finding { path, ..finding }
    });
    Ok(Baseline(findings.collect()))
}

impl Baseline {
    /// Returns whether each finding of each stack is accepted. A saved finding accepts at most one.
    pub(super) fn accepted(&self, report: CheckView, marks: &[&[Mark]]) -> Vec<Vec<bool>> {
        let mut found = findings(report);
        for (it, mark) in found.iter_mut().flatten().zip(marks.iter().copied().flatten()) {
            it.conflict.clone_from(&mark.conflict);
        }
        let mut accepted: Vec<Vec<bool>> = found.iter().map(|it| vec![false; it.len()]).collect();
        let (with_key, without): (Vec<_>, Vec<_>) = self.0.iter().partition(|it| it.key.is_some());
        for (mut saved, matchers) in [(with_key, BY_KEY), (without, BY_LOCATION)] {
            for matcher in matchers {
                let mut left: BTreeMap<MatchKey, Vec<&Finding>> = BTreeMap::new();
                for it in saved.drain(..) {
                    left.entry(matcher(it)).or_default().push(it);
                }
                let open = found.iter().flatten().zip(accepted.iter_mut().flatten());
                for (it, accepted) in open.filter(|(_, accepted)| !**accepted) {
                    let same = left.get_mut(&matcher(it));
                    *accepted = same.and_then(Vec::pop).is_some();
                }
                saved.extend(left.into_values().flatten());
            }
        }
        accepted
    }
}

/// Converts the findings of a report to their saved form.
fn findings(report: CheckView) -> Vec<Vec<Finding>> {
    let prints = output::fingerprints(report);
    let stacks = report.stacks.iter().zip(prints);
    let stacks = stacks.map(|(stack, prints)| {
        let all = stack.diagnostics.iter().zip(prints.diagnostics.into_iter().zip(prints.keys));
        let all = all.map(|(finding, (print, key))| {
            let (line, column) = place(stack.sources, finding.span, finding.span.start());
            Finding {
                rule: finding.rule.to_owned(),
                fingerprint: print,
                path: from_folder(report.folder, &stack.sources.get(finding.span.source).name)
                    .into(),
                service: finding.service.clone(),
                range: Range { start: Position { line, column } },
                key: Some(key),
                conflict: None,
            }
        });
        all.collect()
    });
    stacks.collect()
}

impl Finding {
    /// Returns the fields that every match compares. Old rule ids are replaced with the current
    /// ones.
    fn match_key(&self) -> MatchKey<'_> {
        let service = self.service.as_deref().unwrap_or_default();
        MatchKey {
            rule: rules::current(&self.rule),
            path: &self.path,
            service,
            ..MatchKey::default()
        }
    }

    fn key(&self) -> &str {
        self.key.as_deref().unwrap_or_default()
    }
}
