//! Converts secrets and configs.

use crate::source::{Named, Unreadable};
use crate::stack::model::{FileObject, is_true, text};
use crate::stack::{Object, RefusingStep, StackProblem, StackProblemDetails};
use crate::swarm::convert::{SpecConverter, map, owned, path};
use crate::swarm::spec::{ConfigSpec, Data, Driver, SecretSpec};

impl SpecConverter<'_> {
    /// Returns the secrets that the stack creates, sorted by name. Leaves out those whose file is reported as
    /// unreadable.
    ///
    /// External secrets are not created. The value of the others comes from their `file`, or from a `driver`, in
    /// which case the spec has no data.
    pub(super) fn secrets(&mut self) -> Vec<SecretSpec> {
        let stack = self.stack;
        let mut specs = Vec::new();
        for secret in own(&stack.secrets) {
            let driver = text(secret.driver.as_ref());
            let labels = self.namespace_label(map(&secret.labels));
            let mut spec = SecretSpec {
                name: self.object_name(secret),
                labels,
                templating: templating(secret),
                ..SecretSpec::default()
            };

            if driver.is_empty() {
                let Some(data) = self.data(secret, Object::Secret, RefusingStep::Secrets) else {
                    continue;
                };
                spec.data = data;
            } else {
                spec.driver =
                    Some(Driver { name: driver.to_owned(), options: map(&secret.driver_opts) });
            }
            specs.push(spec);
        }

        specs.sort_by(|a, b| a.name.cmp(&b.name));
        specs
    }

    /// Returns the configs that the stack creates, sorted by name. External ones, and those whose file is reported as
    /// unreadable, are left out.
    pub(super) fn configs(&mut self) -> Vec<ConfigSpec> {
        let stack = self.stack;
        let mut specs = Vec::new();
        for config in own(&stack.configs) {
            let Some(data) = self.data(config, Object::Config, RefusingStep::Configs) else {
                continue;
            };
            specs.push(ConfigSpec {
                name: self.object_name(config),
                labels: self.namespace_label(map(&config.labels)),
                data,
                templating: templating(config),
            });
        }
        specs.sort_by(|a, b| a.name.cmp(&b.name));
        specs
    }

    /// Returns the full name of a secret or config in the swarm.
    pub(super) fn object_name(&self, it: &Named<FileObject>) -> String {
        self.full_name(&it.name.value, it.value.name.as_ref())
    }

    /// Returns the content of a secret or config from its `file`. Returns `None`, and records a problem, if that is
    /// unreadable.
    ///
    /// Without `self.read_data`, the content is empty, and only the file's size is recorded, for checking it
    /// against Swarm's limits. `step` is the stage of the deploy at which Docker fails if it can't read the file.
    ///
    /// `is_strict` means that this is the machine that deploys, so a file that is encrypted, or that Git ignores, is
    /// not assumed to be readable elsewhere.
    fn data(
        &mut self,
        declared: &Named<FileObject>,
        object: Object,
        step: RefusingStep,
    ) -> Option<Data> {
        let file = owned(declared.file.as_ref());
        let place = match &declared.file {
            // Without the key `file`, the path has the place of the whole object.
            Some(file) if file.place != declared.value.place => file.place,
            _ => declared.name.place,
        };
        // The file can't be looked up here, as for `file: ${CERT}`, but the deploy may well find it.
        let is_elsewhere =
            self.stack.files_elsewhere.contains(&file) || self.stack.is_unknown(place.span);
        // A tool such as doco-cd takes an inline `content` instead of a file. That can have passwords from variables,
        // so it is not kept. The tool puts its hash in the name, which already shows a change.
        if is_elsewhere || declared.is_inline {
            return Some(if self.read_data { Data::unknown() } else { Data::default() });
        }

        let read = if self.read_data {
            self.disk.read(path(&file)).map(|bytes| Data::new(&bytes))
        } else {
            self.disk.size(path(&file)).map(|size| {
                let fact = StackProblemDetails::FileSize { object, size };
                self.problems.push(StackProblem::new(fact, place));
                Data::default()
            })
        };

        match read {
            Ok(data) => Some(data),
            // The file is encrypted here, but the machine that deploys has the key.
            Err(error) if !self.stack.unknown.is_strict && Unreadable::from(&error).is_locked() => {
                Some(if self.read_data { Data::unknown() } else { Data::default() })
            }
            Err(error) => {
                let reason = Unreadable::from(&error);
                // If the obstacle is one of our own limits, Docker may still read the file.
                let is_refused = !reason.is_ours();
                // A file that Git ignores may exist only on the machine that deploys.
                let is_ignored = !self.stack.unknown.is_strict && self.disk.is_ignored(path(&file));
                let fact =
                    StackProblemDetails::FileUnreadable { object, path: file, reason, is_ignored };

                let mut problem = StackProblem::new(fact, place);
                if is_refused {
                    problem = problem.refused(self.stack.release, step);
                }
                self.problems.push(problem);
                None
            }
        }
    }
}

fn own(objects: &[Named<FileObject>]) -> impl Iterator<Item = &Named<FileObject>> {
    objects.iter().filter(|it| !is_true(&it.external))
}

fn templating(it: &FileObject) -> Option<Driver> {
    let driver = text(it.template_driver.as_ref());
    let name = driver.to_owned();
    (!driver.is_empty()).then(|| Driver { name, ..Driver::default() })
}
