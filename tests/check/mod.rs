//! The findings of `check`, and its reports in all formats.

mod baselines_and_ci;
mod formats;
mod independent_findings;
mod not_checked;
mod reports;
mod useful_warnings;
