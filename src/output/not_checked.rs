//! The `Not checked` section, which ends a report and has one line for each topic.

use std::collections::BTreeSet;
use std::fmt::Write as _;
use std::io::{self, Write};

use crate::not_checked::{Kind, NotChecked};
use crate::output::escaped;
use crate::output::markdown::{code, plain};
use crate::output::plan::escaped_html;
use crate::output::text::{few, listed, padded, wrap_to};
use crate::plural::count;

/// A line of the section: the unchecked inputs, and how to check them.
pub(super) struct Line {
    pub subject: String,
    pub remedy: &'static str,
}

/// One line each for the swarm, the images, the inputs of the deploy, the skipped files and the switches of
/// a tool. A line gives the remedy of its first kind; JSON has all of them.
pub(super) fn lines(not_checked: &NotChecked) -> Vec<Line> {
    let all: Vec<_> = not_checked.iter().collect();
    let line = |kinds: &[(Kind, &BTreeSet<String>)]| Line {
        subject: escaped(&subject(kinds)).into_owned(),
        remedy: kinds[0].0.remedy(),
    };
    all.chunk_by(|a, b| topic(a.0) == topic(b.0)).map(line).collect()
}

/// Returns the index of the line on which a kind is listed.
fn topic(kind: Kind) -> u8 {
    match kind {
        Kind::ExternalNetworks
        | Kind::ExternalSecrets
        | Kind::ExternalConfigs
        | Kind::Placement
        | Kind::HiddenObjects
        | Kind::RunningState => 0,
        Kind::ImageLookups | Kind::Images => 1,
        Kind::PartialStack | Kind::Variables | Kind::Files | Kind::StackName => 2,
        Kind::SkippedFiles => 3,
        Kind::PruneSwitch | Kind::PullSwitch => 4,
    }
}

fn subject(kinds: &[(Kind, &BTreeSet<String>)]) -> String {
    let part = |(kind, names): &(Kind, &BTreeSet<String>)| {
        let some = || few(&names.iter().collect::<Vec<_>>());
        match kind {
            Kind::ExternalNetworks => count(names.len(), "external network"),
            Kind::ExternalSecrets => count(names.len(), "external secret"),
            Kind::ExternalConfigs => count(names.len(), "external config"),
            Kind::Placement => "placement on the nodes".to_owned(),
            Kind::RunningState => "what runs now".to_owned(),
            Kind::PruneSwitch => format!("whether Portainer prunes, which removes {}", some()),
            Kind::PullSwitch => {
                format!("whether Portainer pulls again, which can restart {}", some())
            }
            Kind::HiddenObjects => format!("whether Portainer hides {}", some()),
            Kind::ImageLookups if names.len() == 1 => format!("the image {}", some()),
            Kind::ImageLookups => {
                let first = names.first().map_or("", String::as_str);
                format!("{}, such as {first}", count(names.len(), "image"))
            }
            Kind::Images => format!("{}: tag, platform, login", count(names.len(), "image")),
            Kind::PartialStack => format!("what the deploy adds to {}", some()),
            Kind::Files => format!("{} that only the deploy has", count(names.len(), "file")),
            Kind::StackName if names.len() == 1 => "the name of the stack".to_owned(),
            Kind::StackName => format!("the names of {} stacks", names.len()),
            Kind::SkippedFiles => {
                let paths =
                    names.iter().map(|it| it.rsplit_once(" (").map_or(it.as_str(), |it| it.0));
                few(&paths.collect::<Vec<_>>())
            }
            Kind::Variables if names.len() == 1 => format!("the value of {}", some()),
            Kind::Variables => format!("the values of {}", some()),
        }
    };
    listed(&kinds.iter().map(part).collect::<Vec<_>>())
}

/// Writes the lines for a terminal of `width` columns, after an empty line.
pub(super) fn human(not_checked: &NotChecked, width: usize, out: &mut dyn Write) -> io::Result<()> {
    let lines = lines(not_checked);
    let Some(column) = lines.iter().map(|it| it.subject.chars().count()).max() else {
        return Ok(());
    };
    let fits = lines.iter().all(|it| 2 + column + 2 + it.remedy.len() <= width);
    writeln!(out, "\nNot checked:")?;
    for Line { subject, remedy } in &lines {
        if fits {
            writeln!(out, "  {}  {remedy}", padded(subject, column))?;
        } else if 2 + subject.chars().count() + 2 + remedy.len() <= width {
            writeln!(out, "  {subject}  {remedy}")?;
        } else {
            writeln!(
                out,
                "  {}\n    {}",
                wrap_to(subject, 2, 2, width),
                wrap_to(remedy, 4, 4, width)
            )?;
        }
    }
    Ok(())
}

/// The lines as a Markdown list, after an empty line.
pub(super) fn markdown(not_checked: &NotChecked) -> String {
    let mut text = String::new();
    for Line { subject, remedy } in lines(not_checked) {
        let parts = remedy.split('`').enumerate();
        let remedy: String =
            parts.map(|(index, it)| if index % 2 == 1 { code(it) } else { plain(it) }).collect();
        // Writing to a string cannot fail.
        let _ = writeln!(text, "- {}; {remedy}", plain(&subject));
    }
    if text.is_empty() { text } else { format!("\nNot checked:\n\n{text}") }
}

/// The lines as a section of an HTML page.
pub(super) fn html(not_checked: &NotChecked) -> String {
    let mut items = String::new();
    for Line { subject, remedy } in lines(not_checked) {
        let parts = remedy.split('`').map(escaped_html).enumerate();
        let remedy: String = parts
            .map(
                |(index, it)| if index % 2 == 1 { ["<code>", &it, "</code>"].concat() } else { it },
            )
            .collect();
        // Writing to a string cannot fail.
        let _ = writeln!(
            items,
            "<li>{}; <span class=\"soft\">{remedy}</span></li>",
            escaped_html(&subject)
        );
    }
    if items.is_empty() {
        return items;
    }
    format!("<footer class=\"unchecked\"><h2>Not checked</h2>\n<ul>\n{items}</ul></footer>\n")
}
