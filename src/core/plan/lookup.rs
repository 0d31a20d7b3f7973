//! What a plan says of one service, by its place in the plan's list. All lists are in the order of the
//! services, so none is read from its start.

use crate::plan::{Failure, Hit, Job, Move, Pending, Plan, Update};

impl Plan<'_> {
    /// The place of the service that has this name in the swarm.
    pub fn place_of(&self, name: &str) -> Option<usize> {
        let own = &self.services[..self.services.partition_point(|it| it.key.is_some())];
        let found = own.binary_search_by(|it| it.name.cmp(name)).ok();
        found.or_else(|| self.services.iter().position(|it| it.name == name))
    }

    /// Why tasks of a service stay pending; none where none does.
    pub fn pending_of(&self, service: usize) -> Option<&Pending> {
        of(&self.pending, service, |it| it.service).first()
    }

    /// The update of a service, where one was played.
    pub fn update_of(&self, service: usize) -> Option<&Update> {
        of(&self.updates, service, |it| it.service).first()
    }

    /// The run of a job, where one was played.
    pub fn job_of(&self, service: usize) -> Option<&Job> {
        of(&self.jobs, service, |it| it.service).first()
    }
}

impl Failure {
    /// How many tasks of a service run; none where it loses none.
    pub fn hit_of(&self, service: usize) -> Option<&Hit> {
        of(&self.hits, service, |it| it.service).first()
    }

    /// The tasks of a service that ran on the lost nodes.
    pub fn moves_of(&self, service: usize) -> &[Move] {
        of(&self.moves, service, |it| it.service)
    }
}

fn of<T>(all: &[T], service: usize, place: fn(&T) -> usize) -> &[T] {
    let rest = &all[all.partition_point(|it| place(it) < service)..];
    &rest[..rest.partition_point(|it| place(it) == service)]
}
