//! The rows of one stack: which objects change, what that does, and which edits cause it.

use std::collections::{BTreeMap, BTreeSet};

use indexmap::{IndexMap, IndexSet};
use swarm_plan_core::image::has_role;
use swarm_plan_core::image::program::Role;
use swarm_plan_core::plan::diff::{Change, Object, Outcome};
use swarm_plan_core::stack::keys::{self, Usage};
use swarm_plan_core::stack::placeholder;
use swarm_plan_core::value::namespace::Namespace;
use swarm_plan_lint::behavior::calls::ServiceId;
use swarm_plan_lint::behavior::traefik::route_change::{RouteChange, RouteEvent};
use swarm_plan_lint::masking::mask::Mask;
use swarm_plan_lint::rules::advice::dependents::Dependents;
use swarm_plan_lint::rules::framework::change::WrittenEdit;
use swarm_plan_project::change::config_edit::ConfigEdit;
use swarm_plan_project::change::settings::SECTIONS;
use swarm_plan_project::deploy::outside_values::ReleaseVariable;

use crate::output::diff::document::{DiffJson, JsonChange};
use crate::output::diff::report::edits::{self, EditWriter};
use crate::output::diff::report::effect::{EffectKind, RowEffect, replaces_tasks};
use crate::output::diff::report::line::{EditLine, LineKind, Mark};
use crate::output::diff::report::routine::RoutineRestart;
use crate::output::diff::report::subject::{ExistsIn, ObjectKind};
use crate::output::diff::report::{ReportOptions, config_lines, unedited, written};
use crate::output::diff::words;
use crate::review::comparison::ReviewedComparison;
use crate::review::diff_review::OldSpecs;
use crate::review::objects::ReplacedContent;
use crate::review::text::join_abbreviated;

/// What happens to one or more objects of a kind.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Row {
    pub(super) kind: ObjectKind,
    /// Their keys in the stack file.
    pub(super) names: Vec<String>,
    pub effect: RowEffect,
    /// The routes and the callers that notice the effect.
    pub(super) affected: Vec<String>,
    pub edits: Vec<EditLine>,
    /// Sentences below the edits.
    pub notes: Vec<String>,
    /// Set if every deploy has this effect, and the change adds nothing to it.
    pub(super) routine: Option<RoutineRestart>,
}

impl Row {
    pub(super) fn new(kind: ObjectKind, name: String, effect: RowEffect) -> Self {
        let (affected, edits, notes) = Default::default();
        Self { kind, names: vec![name], effect, affected, edits, notes, routine: None }
    }

    /// Claims the usual effect of the edits for a file that Docker rejects on its own, such as one that a script merges
    /// with others.
    pub(super) fn assume_accepted(&mut self) {
        let keys = keys_with_effect(&self.edits);
        self.effect = match self.effect.kind {
            _ if self.kind != ObjectKind::Service => return,
            EffectKind::New => RowEffect::new(EffectKind::Created, "{will} be created"),
            EffectKind::Changed if keys.is_empty() => return,
            EffectKind::Changed if !keys.iter().any(|it| replaces_tasks(it)) => {
                RowEffect::new(EffectKind::Updated, "{will} be updated")
            }
            EffectKind::Changed => RowEffect::new(EffectKind::Restarts, "{will} restart"),
            _ => return,
        };
    }

    /// Whether it is about the service with this key.
    pub(super) fn is_of_service(&self, key: &str) -> bool {
        self.kind == ObjectKind::Service && self.names.iter().any(|it| it == key)
    }
}

/// Returns the keys of a service's `edits` that Docker sends to the manager. It doesn't send `privileged` or `x-team`.
/// A key that it rejects, such as `mem_limit`, counts like the one that would replace it.
fn keys_with_effect(edits: &[EditLine]) -> Vec<&str> {
    let reaches_swarm = |key: &&str| {
        let top = key.split(['.', ' ']).next().unwrap_or(key);
        let usage = keys::lookup(&["services", "*", top]).map(|it| &it.usage);
        matches!(usage, Some(Usage::Used | Usage::Forbidden(_)))
    };
    edits.iter().map(|it| it.key.as_str()).filter(reaches_swarm).collect()
}

/// Returns the rows of a stack that Docker can load. A row names a changed object, what the deploy does to it, and the
/// edits that cause this. `document` has the masked form of each change, in the same order as the diff.
///
/// Rows normally come from comparing the specs. Where those are missing or unreliable, as when Docker rejects the old
/// version, the files are compared as they are written.
pub(super) fn of_comparison(
    reviewed: &ReviewedComparison,
    document: &DiffJson,
    release_variables: &BTreeSet<ReleaseVariable>,
    mask: &Mask,
    options: ReportOptions,
) -> Vec<Row> {
    let review = reviewed.review;
    let shows_locations = options.view.shows_all();
    let writer = EditWriter {
        versions: review.written(),
        sources: reviewed.sources,
        mask,
        earlier_values: review.earlier_values(),
        shows_locations,
    };
    let can_compare_specs = match review.old_specs() {
        OldSpecs::Exact => true,
        // After a syntax error, even the parts that look valid are unreliable.
        OldSpecs::FromValidParts => writer.is_fully_read(),
        OldSpecs::Unavailable => false,
    };
    if !can_compare_specs {
        let rows = as_written(writer);
        // Such rows claim no effect. If Docker accepts the new files, they can say that services will be deployed.
        return if review.fixes_rejection() { with_effects_of_repair(rows) } else { rows };
    }

    let builder = RowBuilder {
        reviewed,
        writer,
        dependents: review.connections().dependents(),
        replaced_contents: review.replaced_contents(),
        config_edits: review.config_edits(),
        options,
    };
    let changes = reviewed.diff.changes().zip(document.steps.iter().flat_map(|it| &it.changes));
    let mut rows: Vec<_> =
        changes.filter_map(|(change, shown)| builder.row(change, shown)).collect();
    // Each deploy runs its jobs again. If that is all, a commit has "no changes". `-v` still lists the jobs.
    if review.compares_with_revision()
        && !options.view.shows_all()
        && rows.iter().all(|it| it.effect.kind == EffectKind::RunsAgain && it.edits.is_empty())
    {
        rows.clear();
    }

    // With guessed old specs, only the rows of services are kept. Those of networks and other declarations come from
    // the files instead.
    if review.old_specs() == OldSpecs::FromValidParts {
        let declarations =
            as_written(writer).into_iter().filter(|it| it.kind != ObjectKind::Service);
        rows.retain(|it| it.kind == ObjectKind::Service);
        rows.extend(declarations);
    }
    if !reviewed.diff.succeeds() {
        // The specs of a deploy that stops can lack an edit, for example one with an unknown variable.
        let mut edited = as_written(writer);
        let has_lost_declaration =
            reviewed.diff.changes().any(|it| writer.only_lacks_declaration(it));
        edited.retain(|it| {
            let has_row = rows.iter().any(|row| row.kind == it.kind && row.names == it.names);
            // Of the services, add those that were edited. A declaration is added only if a service fails because, say,
            // its network is no longer declared. That service gets no row, so the network's has to show the edit.
            let is_needed = if it.kind == ObjectKind::Service {
                it.effect.kind == EffectKind::Changed
            } else {
                has_lost_declaration
            };
            is_needed && !has_row
        });
        rows.extend(edited);
    }
    // Add what the changes of the specs don't show: services that left the file but keep running, edits that only the
    // deploy can evaluate, new and moved routes, and restarts due to a variable with the commit or the time.
    rows.extend(builder.orphaned_services());
    builder.add_unshown_edits(&mut rows);
    builder.add_routes(&mut rows, &document.route_changes);
    unedited::add_fresh_restarts(&mut rows, release_variables, reviewed, mask);
    rows
}

/// Returns a row for each service, network or other object that is added, removed or edited in the stack files.
///
/// This compares the files as they are written, for when the specs are missing or unreliable. The rows therefore don't
/// say what the deploy does. There are none unless both sides are files without a syntax error.
pub(super) fn as_written(writer: EditWriter) -> Vec<Row> {
    let Some(new) = &writer.versions.new else { return Vec::new() };
    let Some(old) = &writer.versions.old else { return Vec::new() };

    // After a syntax error, we can only guess which key belongs to which service.
    if !writer.is_fully_read() {
        return Vec::new();
    }

    let mut rows = Vec::new();
    let objects: IndexSet<_> = new.keys().chain(old.keys()).collect();
    for (section, key) in objects {
        let [before, after] = [old, new].map(|it| it.get(section, key));
        // In a new stack, only the services get rows. Its networks, volumes and the like go without saying.
        let is_part_of_new_stack = section != "services" && old.keys().next().is_none();
        let effect = RowEffect::without_claim(ExistsIn::of(before, after));
        let mut row = Row::new(ObjectKind::of_section(section), writer.mask.redact(key), effect);
        row.edits = writer.as_written(section, key);

        let has_changed = before.is_none() || after.is_none() || !row.edits.is_empty();
        if has_changed && !is_part_of_new_stack {
            rows.push(row);
        }
    }
    rows
}

/// Says in the `rows` what the deploy does if Docker rejected the old files and accepts the new ones. The old files
/// cannot have been deployed, so it is not known whether an edited service already runs.
fn with_effects_of_repair(mut rows: Vec<Row>) -> Vec<Row> {
    // Beside the rows of services, assume that a new or removed network, volume or the like goes without saying.
    if rows.iter().any(|it| it.kind == ObjectKind::Service) {
        rows.retain(|it| it.kind == ObjectKind::Service || it.effect.kind == EffectKind::Changed);
    }
    for row in rows.iter_mut().filter(|it| it.kind == ObjectKind::Service) {
        match row.effect.kind {
            EffectKind::New => {
                row.effect = RowEffect::new(EffectKind::Created, "{will} be created");
            }
            EffectKind::Changed => {
                let text = "{will} be created, or updated if an older version runs";
                row.effect = RowEffect::new(EffectKind::Deployed, text);
            }
            _ => {}
        }
    }
    rows
}

/// Adds an edit that could only be compared as text, such as a line of a template, to the row of its object.
///
/// `edit.keys` are the YAML keys above the edited lines, such as `services`, `web` and `image`. If the object has no
/// row yet, a service gets one with this `effect`, and anything else one that only says that it has changed.
fn add_text_edit(rows: &mut Vec<Row>, edit: &WrittenEdit, effect: RowEffect, mask: &Mask) {
    let (kind, name, keys) = match &edit.keys[..] {
        [section, service, keys @ ..] if section == "services" => {
            (ObjectKind::Service, mask.redact(service), keys)
        }
        [section, key, keys @ ..] if !keys.is_empty() && SECTIONS.contains(&section.as_str()) => {
            (ObjectKind::of_section(section), mask.redact(key), keys)
        }
        keys => (ObjectKind::Other, "the rest of the file".to_owned(), keys),
    };

    let known = rows.iter().position(|it| it.kind == kind && it.names == [name.clone()]);
    let index = known.unwrap_or_else(|| {
        let effect = if kind == ObjectKind::Service {
            effect
        } else {
            RowEffect::without_claim(ExistsIn::Both)
        };
        rows.push(Row::new(kind, name, effect));
        rows.len() - 1
    });

    let lines = &mut rows[index].edits;
    for line in written::of_text(edit, keys, mask) {
        if !lines.iter().any(|it| it.key == line.key && it.value == line.value) {
            lines.push(line);
        }
    }
}

struct RowBuilder<'a> {
    reviewed: &'a ReviewedComparison<'a>,
    writer: EditWriter<'a>,
    dependents: Dependents<'a>,
    replaced_contents: Vec<ReplacedContent>,
    config_edits: BTreeMap<String, ConfigEdit>,
    options: ReportOptions,
}

impl RowBuilder<'_> {
    /// Returns the row of an object, unless the reader needs none.
    ///
    /// A row has the effect of the deploy, the edits that cause it, and for a service, who is affected. `shown` is
    /// the masked form of `change`.
    fn row(&self, change: &Change, shown: &JsonChange) -> Option<Row> {
        if !self.is_listed(change, shown) {
            return None;
        }

        let mut row =
            Row::new(change.object.into(), self.name_of(change), self.reviewed.effect(change));
        // `told` has those notes on the object that belong in a text report.
        row.notes.clone_from(&shown.told);
        if self.reviewed.diff.succeeds() {
            // These notes describe the effects of fields, which don't apply if the deploy stops.
            row.notes.extend(edits::notes(change, shown));
        }
        row.edits = match (&change.key, change.outcome) {
            (_, Outcome::None | Outcome::Delete) => Vec::new(),
            // Docker rejects the old files, so the old spec is a guess. Compare the files as they are written instead.
            (Some(key), _)
                if self.reviewed.review.old_specs() == OldSpecs::FromValidParts
                    && change.object == Object::Service =>
            {
                self.writer.as_written("services", key)
            }
            _ => self.writer.of_change(change, shown),
        };

        self.add_content_remarks(change, &mut row.edits);
        self.add_edit_in_place(change, &mut row.edits);

        if let Some(spec) = self.reviewed.spec(change) {
            let image = &spec.task_template.container_spec.image;
            // A new service shows at least its image.
            if change.outcome == Outcome::Create && row.edits.is_empty() && !image.is_empty() {
                row.edits.push(EditLine::new(
                    Mark::Added,
                    "image",
                    &self.writer.mask.redact(image),
                ));
            }
            // The old side is a swarm, so the variables are those of one real deploy. Show `web:1.2`, not `web:${TAG}`.
            if change.outcome == Outcome::Create && self.writer.versions.old.is_none() {
                edits::fill_in_variables(&mut row.edits, spec, self.writer.mask);
            }
            // Name the callers and routes only if they notice the deploy. They don't if the new tasks fail while the
            // old ones keep running, or if the service is down already.
            let fails_unnoticed =
                row.effect.kind == EffectKind::Fails && self.reviewed.keeps_old_tasks(change);
            if row.effect.kind.is_noticed()
                && !fails_unnoticed
                && !self.reviewed.is_down_already(change)
            {
                row.affected = self.affected_by(change, image);
            }
            // Give the number of tasks and the duration on request, in HTML, or if the update takes surprisingly long.
            let is_slow = || self.reviewed.forecast(change).is_some_and(|it| it.is_slow());
            if change.outcome == Outcome::Restart && (self.options.shows_pace() || is_slow()) {
                row.notes.push(self.reviewed.pace(change));
            }
        }
        // `-v` quotes Docker's message. It is only a possible error if the outcome is not a certain failure.
        if self.options.view.shows_all() {
            let kind = if change.outcome == Outcome::Fails { "error" } else { "possible error" };
            row.notes.extend(
                shown.message.iter().map(|it| format!("Docker's {kind}: {}", words::docker(it))),
            );
        }
        Some(row)
    }

    /// Adds remarks such as "new content in site.ini" to the `edits` of a service that gets one config or secret in
    /// place of another, and appends the changed lines of a config.
    ///
    /// Docker forces a new name on an object whose content changes, so an edit such as `site_v1 → site_v2` says little.
    fn add_content_remarks(&self, change: &Change, edits: &mut Vec<EditLine>) {
        let mask = self.writer.mask;
        let all = self.replaced_contents.iter();
        for replaced in
            all.filter(|it| change.object == Object::Service && it.service == change.name)
        {
            let names_new_object = |line: &EditLine| {
                let text = line.text();
                let mut words = text.split(|it: char| !it.is_alphanumeric() && !"_-.".contains(it));
                words.any(|word| replaced.names.iter().any(|it| it == word))
            };
            // The line of a name such as `app_${HASH}` has only the target, and already says that the content is new.
            let is_renewal = |line: &EditLine| {
                line.key == replaced.section
                    && matches!(&line.kind, LineKind::Renewal { target } if *target == replaced.target)
            };
            // The remarks belong on the line that brings in the new object.
            let mut added = edits.iter_mut().filter(|it| it.mark != Mark::Removed);
            if let Some(line) = added
                .find(|it| is_renewal(it) || (it.key == replaced.section && names_new_object(it)))
            {
                if !is_renewal(line) {
                    line.remarks.push(mask.redact(&replaced.remark));
                }
                line.remarks.extend(replaced.edit.as_ref().map(config_lines::counts));
            }
            edits.extend(replaced.edit.iter().flat_map(|it| config_lines::lines(it, mask)));
        }
    }

    /// Describes the new content of a config that keeps its name by its lines, instead of its size.
    fn add_edit_in_place(&self, change: &Change, edits: &mut Vec<EditLine>) {
        let edit = self.config_edits.get(&change.name);
        let Some(edit) = edit.filter(|_| change.object == Object::Config) else { return };
        for line in edits.iter_mut().filter(|it| it.key == "content") {
            let remarks = std::mem::take(&mut line.remarks);
            *line = EditLine::new(Mark::Changed, "content", &config_lines::counts(edit));
            line.remarks = remarks;
        }
        edits.extend(config_lines::lines(edit, self.writer.mask));
    }

    /// Whether an object gets a row in the report of `diff`. `shown` is the masked form of `change`.
    ///
    /// A changed object normally gets one. The arms are the exceptions, in which the row would show no real edit, or
    /// would repeat another part of the report. The first that matches decides.
    fn is_listed(&self, change: &Change, shown: &JsonChange) -> bool {
        let review = self.reviewed.review;
        let is_service = change.object == Object::Service;
        match change.outcome {
            // An unchanged object needs a row only to carry its notes, which are in `told`.
            Outcome::None => !shown.told.is_empty(),
            // The content of this secret or config is unavailable, and no other field differs.
            _ if change.is_unread() && change.fields.len() == 1 => false,
            // Docker rejects the old files, so the old spec is a guess, and can differ where nothing was edited. Trust
            // the files instead.
            _ if review.old_specs() == OldSpecs::FromValidParts && is_service => {
                change.key.as_ref().is_none_or(|it| self.writer.is_edited(it))
            }
            // A restart without a changed field, such as the next run of a job, is only news if the deploy succeeds.
            Outcome::Restart if change.fields.is_empty() => self.reviewed.diff.succeeds(),
            // The service is written as before. The row of the removed declaration, such as a network, shows the edit.
            _ if self.writer.only_lacks_declaration(change) => false,
            // A finding explains the rejection, so a row only adds the edits. A service that was already rejected in
            // the old files may have none.
            Outcome::Fails => {
                !change.fields.is_empty()
                    || (is_service
                        && change.key.as_ref().is_some_and(|it| self.writer.is_edited(it)))
            }
            // A new network, secret or config shows in the edits of the services that get it, and goes without saying
            // in a new stack. Without `-v`, it therefore gets a row only if no service is created, restarted, removed
            // or rejected, or has an unknown outcome, which is what `>= Outcome::Unknown` covers.
            Outcome::Create if !is_service => {
                let has_service_row = self
                    .reviewed
                    .diff
                    .changes()
                    .any(|it| it.object == Object::Service && it.outcome >= Outcome::Unknown);
                self.options.view.shows_all() || !has_service_row
            }
            _ => true,
        }
    }

    /// Returns the key of an object, because its full name can have a guessed stack name or a stand-in.
    fn name_of(&self, change: &Change) -> String {
        let name = change.key.as_deref().unwrap_or_else(|| self.namespace().strip(&change.name));
        self.writer.mask.redact(&placeholder::without_renewal(name))
    }

    fn namespace(&self) -> Namespace<'_> {
        Namespace(self.reviewed.diff.name)
    }

    /// Names the Traefik routes and the calling services that notice if the service of this `change` is down. `image`
    /// is its image.
    fn affected_by(&self, change: &Change, image: &str) -> Vec<String> {
        // The service is the proxy itself.
        if has_role(image, Role::Traefik) {
            return vec!["all routes".to_owned()];
        }
        let mut affected = self.dependents.of(&change.name);
        // A route that this deploy adds has no clients yet.
        affected.routes.retain(|route| !self.reviewed.review.adds_route(route));
        // An address such as `${SERVER_NAME}` does not tell the reader which site is meant.
        if !self.options.view.shows_all() {
            affected.routes = affected.routes.iter().filter_map(|it| known_address(it)).collect();
        }
        let callers = affected.callers.iter().map(|it| self.namespace().strip(it).to_owned());
        // A route to a path adds nothing if its whole host is named.
        let is_below_other = |route: &String| {
            let host = route.split_once('/').map(|(host, _)| host);
            host.is_some_and(|host| affected.routes.iter().any(|it| it == host))
        };
        let routes = affected.routes.iter().filter(|it| !is_below_other(it));
        routes.cloned().chain(callers).map(|it| self.writer.mask.redact(&it)).collect()
    }

    /// Returns a row for each service that was removed from the stack file, but that the deploy leaves running. A
    /// service that a finding already reports gets none.
    fn orphaned_services(&self) -> impl Iterator<Item = Row> {
        let reported: Vec<_> = self
            .reviewed
            .review
            .status_findings()
            .iter()
            .filter_map(|it| it.removed_service())
            .collect();
        let left = self.reviewed.diff.left.iter().filter(|it| it.object == Object::Service);
        left.filter(move |it| !reported.contains(&&it.name)).map(|service| {
            let text = "{is} no longer in the stack file, but {will} keep running";
            let name = self.namespace().strip(&service.name).to_owned();
            Row::new(ObjectKind::Service, name, RowEffect::new(EffectKind::Dropped, text))
        })
    }

    /// Adds the edits of the stack files that make no difference to our specs, but might make one to the real deploy.
    ///
    /// Some matter only if a variable is set, as from `web:1` to `web:${TAG:-1}`. The others are in lines that we
    /// cannot interpret, such as `{% if prod %}` in a template.
    fn add_unshown_edits(&self, rows: &mut Vec<Row>) {
        let mask = self.writer.mask;
        // Collect the variables by service, so that one row can say "might restart if `A` or `B` is set".
        let mut variables: IndexMap<&str, IndexSet<String>> = IndexMap::new();
        for unshown in self.reviewed.review.unshown_edits() {
            match &unshown.edit.keys[..] {
                [section, service, ..]
                    if section == "services" && !unshown.variables.is_empty() =>
                {
                    let names = unshown.variables.iter().map(|it| format!("`{}`", mask.redact(it)));
                    variables.entry(service).or_default().extend(names);
                }
                _ => self.add_unevaluated_edit(rows, &unshown.edit),
            }
        }

        for (service, names) in variables {
            // A service that has a row keeps the effect that is already known.
            if !rows.iter().any(|it| it.is_of_service(service)) {
                let edits = self.writer.as_written("services", service);
                let effect = RowEffect::if_variables_are_set(
                    &Vec::from_iter(names),
                    &keys_with_effect(&edits),
                );
                rows.push(Row {
                    edits,
                    ..Row::new(ObjectKind::Service, mask.redact(service), effect)
                });
            }
        }
    }

    /// Adds an edit that we cannot evaluate to the `rows`, such as a line of a template. A service without a row gets
    /// one that says that it might restart.
    fn add_unevaluated_edit(&self, rows: &mut Vec<Row>, edit: &WrittenEdit) {
        let text = "might restart, depending on how the deploy processes the file";
        let effect = RowEffect::new(EffectKind::MightRestart, text);

        // For a key of a service, prefer the parsed values, which are easier to read than the raw lines. If they show
        // no difference, fall back to the lines.
        if let [section, service, key, ..] = &edit.keys[..]
            && section == "services"
        {
            let mut written = self.writer.as_written("services", service);
            written.retain(|it| it.key == *key);
            let name = self.writer.mask.redact(service);
            if !written.is_empty() {
                if !rows.iter().any(|it| it.is_of_service(&name)) {
                    rows.push(Row::new(ObjectKind::Service, name.clone(), effect));
                }
                for row in rows.iter_mut().filter(|it| it.is_of_service(&name)) {
                    // Replace what the row already says about this key, so that the edit appears once.
                    row.edits.retain(|it| it.key != *key);
                    row.edits.extend_from_slice(&written);
                }
                return;
            }
        }
        add_text_edit(rows, edit, effect, self.writer.mask);
    }

    /// Adds lines about changed Traefik routes, such as `+ route: shop.example.org`, to the rows of the services that
    /// cause those changes.
    fn add_routes(&self, rows: &mut [Row], routes: &[RouteChange]) {
        for route in routes {
            // `cause` is the service whose edit changes the route, or else its proxy or its owner.
            let Some(cause) = route.cause.as_ref().map(ServiceId::full_name) else { continue };
            let key = self.namespace().strip(&cause);
            let Some(row) = rows.iter_mut().find(|it| it.is_of_service(key)) else { continue };

            let host = route.address.split(['/', ' ']).next().unwrap_or_default();
            // A line would be redundant if an edit, such as a new `Host` label, already shows the host. The `route`
            // lines that this loop adds don't count, because one host can have several routes.
            let is_in_edit = !host.is_empty()
                && row.edits.iter().any(|it| it.key != "route" && it.text().contains(host));
            match route.change {
                RouteEvent::Appears if !is_in_edit => {
                    row.edits.push(EditLine::new(Mark::Added, "route", &route.address));
                }
                // A lost route is left to the findings, unless the deploy only undoes the one that added it.
                RouteEvent::Goes if self.reviewed.review.reverts_route(route) => {
                    row.edits.push(EditLine::new(Mark::Removed, "route", &route.address));
                }
                RouteEvent::Moves => {
                    let text = describe_move(route);
                    row.edits.push(EditLine::new(Mark::Changed, "route", &text));
                }
                _ => {}
            }
        }
    }
}

/// Returns the address of a route without a path that has a variable. Returns `None` if its host has one.
fn known_address(route: &str) -> Option<String> {
    let host = route.split_once('/').map_or(route, |(host, _)| host);
    [route, host].into_iter().find(|it| !it.contains("${")).map(str::to_owned)
}

/// Says which services get the requests of a route. One that keeps them is not said to lose them.
fn describe_move(route: &RouteChange) -> String {
    let RouteChange { address, old_services, new_services, .. } = route;
    let [gained, lost] = [(new_services, old_services), (old_services, new_services)]
        .map(|(own, other)| own.iter().filter(|it| !other.contains(*it)).collect::<Vec<_>>());
    if lost.is_empty() {
        format!(
            "{address} will go to {} as well as {}",
            join_abbreviated(&gained),
            join_abbreviated(&Vec::from_iter(old_services))
        )
    } else if gained.is_empty() {
        format!("{address} will no longer go to {}", join_abbreviated(&lost))
    } else {
        format!(
            "{address} will move from {} to {}",
            join_abbreviated(&lost),
            join_abbreviated(&gained)
        )
    }
}
