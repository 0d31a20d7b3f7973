//! Applies the fixes of findings that need the base of a change, such as renaming an edited config.
//!
//! Analyzing the files alone does not produce these findings. Their fixes are therefore applied once,
//! before other fixes move the text.

use swarm_plan_core::source::{SourceId, Sources};

use crate::analysis::fix::{self, Applied};
use crate::deploy::DeployInputs;
use crate::deploy::report::StackReport;
use crate::rules::framework::diagnostic::{Diagnostic, Safety, Severity};
use crate::rules::framework::finding::FindingOrigin;

/// Fixes the findings about the change in `report`, from the severity `least` on. Returns the fixes that
/// were made in `sources`.
///
/// An example is renaming a config whose file was edited. Such a finding needs the base of the change, so analyzing
/// the files again, as the ordinary fixes do, would not find it.
pub(super) fn apply(
    report: &StackReport,
    least: Severity,
    inputs: &DeployInputs,
    sources: &mut Sources,
) -> Vec<Applied> {
    let of_change =
        report.findings.iter().filter(|it| it.origin == FindingOrigin::Change && it.is_listed());
    let fixable = of_change.filter(|it| it.fix.is_some() && it.severity >= least);
    let mut findings: Vec<Diagnostic> = fixable.map(|it| it.diagnostic.clone()).collect();

    // The fixes for another stack can have edited a shared file since the report was made.
    let is_edited = |file: &SourceId| sources.get(*file).text != report.sources.get(*file).text;
    if findings.is_empty() || inputs.files.iter().any(is_edited) {
        return Vec::new();
    }

    // This only runs with `--unsafe-fixes`, so any fix is allowed.
    let fixed = fix::fix(sources, &inputs.files, Safety::Unsafe, &mut |sources| {
        let mut analysis = inputs.analyze(sources);
        // The first call analyzes the original text, and gets the findings to fix. Later calls get an empty list, so
        // `fix` applies them once, and verifies the result as usual.
        analysis.diagnostics = std::mem::take(&mut findings);
        analysis
    });
    for &file in &inputs.files {
        sources.replace(file, fixed.sources.get(file).text.as_str());
    }
    fixed.applied
}
