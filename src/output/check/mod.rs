//! The formats of `swarm-plan check`. Each takes one [`CheckReport`].
//!
//! Start with `report`. For people, `listing` selects and groups the findings, `block` converts each to the shared
//! layout, and `terminal` or `markdown` prints the result. `passwords` and `suggestion` build two special blocks.
//! Formats for programs, such as `sarif`, are in the parent folder.

mod block;
mod listing;
pub(super) mod markdown;
mod passwords;
mod report;
mod suggestion;
mod terminal;
pub(super) mod view;

pub(super) use report::ListedFinding;
pub(crate) use report::RerunArgs;
pub(crate) use report::{
    CheckOptions, CheckReport, CheckScope, ReportedDeploy, ReportedStack, Secrets,
};

use std::io;

use termcolor::WriteColor;

use crate::output::{CheckFormat, checkstyle, github, gitlab, json, junit, sarif, short};

impl CheckFormat {
    /// Returns whether the format writes a document even if there are no findings.
    pub fn is_document(self) -> bool {
        !matches!(self, Self::Human | Self::Short | Self::Github)
    }

    /// Writes a report in this format.
    pub(crate) fn print(self, report: &CheckReport, out: &mut dyn WriteColor) -> io::Result<()> {
        match self {
            Self::Human => terminal::write(report, out),
            Self::Short => short::write(report, out),
            Self::Json => json::write(report, out),
            Self::Sarif => sarif::write(report, out),
            Self::Github => github::write(report, out),
            Self::Gitlab => gitlab::write(report, out),
            Self::Junit => junit::write(report, out),
            Self::Checkstyle => checkstyle::write(report, out),
            Self::Markdown => markdown::write(report, out),
        }
    }
}
