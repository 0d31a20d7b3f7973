//! A changed variable decides which data a service has, and a snapshot has only the hash of its old value.

use swarm_plan_core::plan::diff::Diff;
use swarm_plan_core::stack::model::text;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::message_format::backticked;
use crate::behavior::mounts::{file_extension, innermost_mount, is_read_only};
use crate::behavior::program_settings::{ProgramSetting, may_name_path};
use crate::behavior::service_update::ServiceUpdate;
use crate::behavior::services::backticked_name;
use crate::behavior::subject::FindingSubject;
use crate::rules::framework::rule::RuleContext;
use crate::rules::shared::first_start::first_value_of;

/// Reports a changed variable that can decide which data a service has, if we compare with a snapshot. That stores only
/// a hash of the old value, so the change can't be judged.
pub(super) fn check(diff: &Diff, stack: &Stack, context: &mut RuleContext) {
    for update in ServiceUpdate::all(diff, stack).into_iter().filter(|it| it.is_edited()) {
        let service = update.service;
        for name in update.hashed_variables() {
            let (shown_service, variable) = (backticked_name(service), backticked(&name));
            // `POSTGRES_USER_FILE` sets the same thing as `POSTGRES_USER`.
            let setting = name.trim_end_matches("_FILE").trim_end_matches('_');
            // Some images read a variable only at their first start, and keep its value in their data.
            let message = if first_value_of(service, stack, setting).is_some() {
                format!(
                    "{shown_service} might keep the old value of {variable}, which the snapshot has only as a hash"
                )
            } else if may_locate_data(&name, service, stack) {
                format!(
                    "{shown_service} might start without its data, because {variable} has changed"
                )
            } else {
                continue;
            };

            let written = service.environment.iter().find(|it| it.name.value == name);
            let finding =
                context.draft().with_subject(FindingSubject::named(&name)).report_known_part(
                    written.map_or(service.name.span(), |it| it.name.span()),
                    message,
                );
            finding.service = Some(service.name.value.clone());
            finding.help("compare with the swarm, by using `--live`");
        }
    }
}

/// Whether the variable with this `name` can have said where on its mounts a service keeps its data.
fn may_locate_data(name: &str, service: &Service, stack: &Stack) -> bool {
    let mut data_mounts = service.volumes.iter().filter(|it| !is_read_only(it, stack));
    if !data_mounts.any(|it| file_extension(text(it.target.as_ref())).is_none()) {
        return false;
    }

    let settings = ProgramSetting::all(service);
    let Some(new) = settings.iter().find(|it| it.name == name) else { return may_name_data(name) };
    let is_on_data_mount = innermost_mount(service, &new.value).is_some_and(|it| {
        !is_read_only(it, stack) && file_extension(text(it.target.as_ref())).is_none()
    });
    // The new directory can also be outside the volume that has the old one.
    let names_directory = may_name_data(name) && file_extension(&new.value).is_none();
    new.is_path() && (is_on_data_mount || names_directory)
}

/// Whether the name of a variable suggests a directory with data, unlike `BASE_PATH` and `ENABLE_METADATA`.
fn may_name_data(name: &str) -> bool {
    let name = name.replace("METADATA", "");
    let words = ["DATA", "DB", "DIR", "FILES", "FOLDER", "HOME", "MEDIA", "STOR", "UPLOAD"];
    may_name_path(&name) && words.iter().any(|it| name.contains(it))
}
