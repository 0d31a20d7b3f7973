//! The scripts that the image of a database runs only while it creates its data.

use swarm_plan_core::image::{Kind, recognize_image};
use swarm_plan_core::swarm::spec::ServiceSpec;

use crate::behavior::mounts::{file_extension, path_contains};
use crate::rules::shared::data::{DataDirectory, gets_same_data, reaches_next_task};

/// The directory of such scripts in the images of PostgreSQL, MySQL, MariaDB, MongoDB and others.
pub const INIT_DIRECTORY: &str = "/docker-entrypoint-initdb.d";

/// Returns the name of the file at a path of a container, if it is an init script.
pub fn script_name(target: &str) -> Option<&str> {
    let name = target.strip_prefix(INIT_DIRECTORY)?.strip_prefix('/')?;
    let is_script =
        matches!(file_extension(name)?, "bz2" | "gz" | "js" | "sh" | "sql" | "xz" | "zst");
    (is_script && !name.contains('/')).then_some(name)
}

/// Whether the `new` version of a database finds the data of the `old` one, and so runs no init script.
pub fn skips_init_scripts(old: &ServiceSpec, new: &ServiceSpec) -> bool {
    let container = &new.task_template.container_spec;
    // An image that is not known is usually built on one of a database.
    let is_database =
        recognize_image(&container.image).is_none_or(|it| it.product.kind == Kind::Database);
    // ClickHouse has `CLICKHOUSE_ALWAYS_RUN_INITDB_SCRIPTS`, and a command of the service can run them too.
    let may_run_them = container.env.iter().any(|it| it.contains("ALWAYS_RUN"))
        || !container.command.is_empty()
        || container.args.iter().any(|it| it.contains(INIT_DIRECTORY));
    is_database && !may_run_them && gets_same_data(old, new) && !starts_empty(new)
}

/// Whether each task gets an empty data directory in spite of a mount. For example, Docker puts an anonymous volume at
/// the `VOLUME` of an image, even if the service mounts a directory above it.
fn starts_empty(spec: &ServiceSpec) -> bool {
    let Some(DataDirectory { path, mount: Some(mount) }) = DataDirectory::of(spec) else {
        return false;
    };
    let image = recognize_image(&spec.task_template.container_spec.image);
    let image_volume = image.and_then(|image| {
        let usual = image.data()?;
        image.program().data.iter().any(|it| it.path == usual && !it.is_plain).then_some(usual)
    });

    let is_covered =
        image_volume.is_some_and(|it| path_contains(it, path) && !path_contains(it, &mount.target));
    is_covered || !reaches_next_task(mount)
}
