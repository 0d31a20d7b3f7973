//! Looks up the results for one service. All lists are sorted by service index, so lookups use
//! binary search.

use crate::plan::{DisplacedTask, Failure, Hit, Job, Pending, Plan, PlannedService, Update};

impl<'a> Plan<'a> {
    /// Returns the full name of the service with this index as a report prints it, such as `shop_web-{{ zone }}`.
    pub fn shown_name(&self, service: usize) -> &'a str {
        self.facts.shown_name(self.services[service].name)
    }

    /// Returns [`PlannedService::short_name`] as a report prints it.
    pub fn shown_short_name(&self, service: &PlannedService<'a>) -> &'a str {
        self.facts.shown_key(service.name, service.short_name())
    }

    /// Returns the index of the service with this full name.
    pub fn place_of(&self, name: &str) -> Option<usize> {
        let own = &self.services[..self.services.partition_point(|it| it.key.is_some())];
        let found = own.binary_search_by(|it| it.name.cmp(name)).ok();
        found.or_else(|| self.services.iter().position(|it| it.name == name))
    }

    /// Returns why tasks of a service stay pending, or `None` if none does.
    pub fn pending_of(&self, service: usize) -> Option<&Pending> {
        entries_of(&self.pending, service, |it| it.service).first()
    }

    /// Returns the update of a service, if one was simulated.
    pub fn update_of(&self, service: usize) -> Option<&Update> {
        entries_of(&self.updates, service, |it| it.service).first()
    }

    /// Returns the run of a job, if one was simulated.
    pub fn job_of(&self, service: usize) -> Option<&Job> {
        entries_of(&self.jobs, service, |it| it.service).first()
    }
}

impl Failure {
    /// Returns the task counts of a service, or `None` if it loses no task.
    pub fn hit_of(&self, service: usize) -> Option<&Hit> {
        entries_of(&self.hits, service, |it| it.service).first()
    }

    /// Returns the tasks of a service that ran on the lost nodes.
    pub fn moves_of(&self, service: usize) -> &[DisplacedTask] {
        entries_of(&self.moves, service, |it| it.service)
    }
}

fn entries_of<T>(all: &[T], service: usize, place: fn(&T) -> usize) -> &[T] {
    let rest = &all[all.partition_point(|it| place(it) < service)..];
    &rest[..rest.partition_point(|it| place(it) == service)]
}
