//! Validates secrets and configs.

use crate::stack::Object;
use crate::swarm::spec::{ConfigSpec, Data, SecretSpec};
use crate::swarm::validate::name;
use crate::swarm::validate::refusal::{Field, Refused, SpecRefusal};

/// A secret's content must be smaller than this: 500 KiB.
pub const SECRET_LIMIT: usize = 500 * 1024;

/// A config's content must be smaller than this: 1,000 KiB (500 KiB up to Docker 20.10.14).
pub const CONFIG_LIMIT: usize = 1000 * 1024;

/// Returns the refusals of a secret that do not depend on the state of the swarm.
pub fn secret(spec: &SecretSpec) -> Vec<SpecRefusal> {
    let mut refusals = name::object(&spec.name, Object::Secret);
    match &spec.driver {
        None => refusals.extend(size(&spec.data, Object::Secret, SECRET_LIMIT)),
        Some(driver) if driver.name.is_empty() => {
            let field = Field::of("Driver.Name");
            refusals.push(SpecRefusal::new(field, Refused::DriverName));
        }
        Some(_) => {}
    }
    refusals
}

/// Returns the refusals of a config that do not depend on the state of the swarm.
pub fn config(spec: &ConfigSpec) -> Vec<SpecRefusal> {
    let mut refusals = name::object(&spec.name, Object::Config);
    refusals.extend(size(&spec.data, Object::Config, CONFIG_LIMIT));
    refusals
}

fn size(data: &Data, object: Object, limit: usize) -> Option<SpecRefusal> {
    let fits = (1..limit).contains(&data.len());
    (!fits).then(|| SpecRefusal::new(Field::of("Data"), Refused::Size { object, limit }))
}
