//! The plan as a self-contained HTML page, with a map, interactive node failures and update
//! timelines.

mod map;

use std::io;

use serde_json::{Value, json};
use termcolor::{NoColor, WriteColor};

use crate::output::not_checked;
use crate::output::plan::html::map::Map;
use crate::output::plan::words::{self, Advice, ProblemText};
use crate::output::plan::{Cell, PlanExtras, PlanView, human, json};
use crate::output::signs::Sign;
use crate::plan::Plan;

const PAGE: &str = include_str!("page.html");
pub(in crate::output) const STYLE: &str = include_str!("page.css");
const MAP_STYLE: &str = include_str!("map.css");
const SCRIPT: &str = concat!(
    "\"use strict\";\n",
    include_str!("layout.js"),
    include_str!("map.js"),
    include_str!("page.js")
);

pub(super) fn write(
    plan: &Plan,
    extras: Option<PlanExtras>,
    out: &mut dyn WriteColor,
) -> io::Result<()> {
    let gaps = extras.map(|it| not_checked::html(it.not_checked)).unwrap_or_default();
    let (mut data, mut text) = (NoColor::new(Vec::new()), NoColor::new(Vec::new()));
    json::write(plan, extras, &mut data)?;
    human::write(plan, extras, &PlanView::whole(), &mut text)?;
    let data = String::from_utf8_lossy(data.get_ref());
    let text = String::from_utf8_lossy(text.get_ref());
    // Escape `<`, so that a name cannot close the enclosing script element.
    let data = data.replace('<', "\\u003c");
    let answer = answer(plan, extras).to_string().replace('<', "\\u003c");
    let mut rest = PAGE;
    while let Some((before, after)) = rest.split_once("{{") {
        let (name, after) = after.split_once("}}").unwrap_or((after, ""));
        write!(out, "{before}")?;
        match name {
            "title" => write!(out, "{}", escaped(plan.stack))?,
            "style" => write!(out, "{STYLE}{MAP_STYLE}")?,
            "script" => write!(out, "{SCRIPT}")?,
            "data" => write!(out, "{data}")?,
            "answer" => write!(out, "{answer}")?,
            "not-checked" => write!(out, "{gaps}")?,
            "text" => write!(out, "{}", escaped(&text))?,
            _ => {}
        }
        rest = after;
    }
    write!(out, "{rest}")
}

/// Returns the problems, the service table and the map for the page's script, worded as in the terminal.
fn answer(plan: &Plan, extras: Option<PlanExtras>) -> Value {
    let fix = |it: &Advice| json!({ "text": it.text, "commands": it.commands });
    let problem = |it: ProblemText| {
        let fixes: Vec<Value> = it.fixes.iter().map(fix).collect();
        json!({ "lead": it.lead, "rows": it.rows, "end": it.end, "fixes": fixes })
    };
    let described = words::problems(plan).into_iter();
    let services = human::services(plan);
    let cell = |it: &Cell| json!({ "text": it.text, "bad": it.sign == Some(Sign::Fails) });
    let row = |it: &Vec<Cell>| it.iter().map(cell).collect::<Value>();
    json!({
        "problems": described.map(problem).collect::<Value>(),
        "map": extras.and_then(|it| Map::of(plan, it.connections)),
        "heads": services.heads,
        "rows": services.rows.iter().map(row).collect::<Value>(),
        "risks": if plan.succeeds() { words::unrecovered(plan) } else { Vec::new() },
    })
}

pub(in crate::output) fn escaped(text: &str) -> String {
    text.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;").replace('"', "&quot;")
}
