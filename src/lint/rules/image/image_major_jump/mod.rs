//! Detects an image change to a version that can't read the service's existing data.
//!
//! ## Why
//!
//! A database's storage format can change between major versions. If the new version can't read the existing data,
//! the new task fails to start. By then, Swarm has already stopped the old task, so the database is down.
//!
//! ## Example
//!
//! This change upgrades PostgreSQL from version 15 to 17, and keeps its volume.
//!
//! ```yaml old.yml
//! services:
//!   db:
//!     image: postgres:15.8
//!     volumes: [data:/var/lib/postgresql/data]
//!     deploy: {placement: {constraints: [node.hostname == db-1]}}
//! volumes: {data: {}}
//! ```
//!
//! ```yaml bad
//! services:
//!   db:
//!     image: postgres:17.2
//!     volumes: [data:/var/lib/postgresql/data]
//!     deploy: {placement: {constraints: [node.hostname == db-1]}}
//! volumes: {data: {}}
//! ```
//!
//! ## Fix
//!
//! Dump the data while the old version is still running. Then deploy the new version with a new volume, and restore
//! the dump. Don't copy the old volume's files, because they are still in the old format.
//!
//! The comment tells swarm-plan that the new volume `data-17` is meant to start empty:
//!
//! ```yaml good
//! services:
//!   db:
//!     image: postgres:17.2
//!     # swarm-plan: ignore[data-left-behind: data] Restored from a dump
//!     volumes: [data-17:/var/lib/postgresql/data]
//!     deploy: {placement: {constraints: [node.hostname == db-1]}}
//! volumes: {data-17: {}}
//! ```
//!
//! Some applications can upgrade their own data, but only one major version at a time. In that case, the finding names
//! the version to deploy first, and you can keep the volume.
//!
//! To upgrade PostgreSQL, run the [deploy job](../deploying.md#a-deploy-job) three times. These steps assume the stack `shop`.
//!
//! 1. Change the image and the volume's name, and add the comment, as shown above. For PostgreSQL 18 and later, mount
//!    the volume at `/var/lib/postgresql`. Remove any scripts from `/docker-entrypoint-initdb.d`, because the dump has
//!    what they create. **Run the job.** It changes nothing, and prints the command that stops the writers. Run that on a
//!    manager. It can return while the tasks are still running, so wait for them:
//!
//! ```sh
//! docker service scale shop_web=0 &&
//!   while docker service ps --format '{{.CurrentState}}' shop_web | grep -q '^Running'; do sleep 1; done
//! ```
//!
//! 2. On the database's node, dump the data. Set `role` and `database` to the values of `POSTGRES_USER` and `POSTGRES_DB`,
//!    whose default is `postgres`. The dump contains password hashes, so `mktemp` creates a file that only you can read.
//!    `sed` removes the creation of the role that the new server will already have. Continue only if you see `Dumped`:
//!
//! ```sh
//! role=shop database=shop
//! old=$(docker ps -q -f label=com.docker.swarm.service.name=shop_db -f volume=shop_data)
//! dump=$(mktemp ~/shop.sql.XXXXXX) &&
//!   docker exec "$old" pg_dumpall -U "$role" -l postgres > "$dump" &&
//!   sed -E -i '1,/^\\connect /{/^CREATE ROLE "?'"$role"'"?;$/d;}' "$dump" &&
//!   mv "$dump" ~/shop.sql && echo Dumped
//! ```
//!
//! 3. **Run the job again.** It creates a lock, which holds back the migration and the writers, and deploys the new
//!    database.
//!
//! 4. In the shell of step 2, restore the dump. On its first start, the image runs a temporary server that doesn't
//!    listen on TCP, so the loop waits for the real one. `dropdb` removes the empty database that the image has
//!    created, so never run it once `web` has started. Leave that line out if the database is `postgres`:
//!
//! ```sh
//! new=$(docker ps -q -f label=com.docker.swarm.service.name=shop_db -f volume=shop_data-17)
//! test -s ~/shop.sql &&
//!   docker exec "$new" timeout 120 sh -c 'until pg_isready -q -h 127.0.0.1; do sleep 1; done' &&
//!   docker exec "$new" dropdb -U "$role" "$database" &&
//!   docker exec -i "$new" psql -X -q -U "$role" -d postgres -v ON_ERROR_STOP=1 < ~/shop.sql > /dev/null &&
//!   docker exec "$new" vacuumdb -U "$role" --all --analyze-only && echo Restored
//! ```
//!
//! Continue only if you see `Restored`. Otherwise, fix the cause. If the restore had begun, repeat from step 3 with
//! another new volume, and update the names in the comment and in the `volume` filter. To give up, revert the commit.
//!
//! 5. The dump doesn't include `postgresql.conf` or `pg_hba.conf`, so repeat any changes that you made to them. If the
//!    old server stored MD5 passwords, which was the default before PostgreSQL 14, set them again with `\password` in
//!    `psql`, or the new server will reject the logins. Then remove the lock, and **run the job a third time**:
//!
//! ```sh
//! docker config rm shop_db.awaits-restore
//! ```
//!
//! When the application works, delete `~/shop.sql*`. Keep the volume `shop_data` until you have a backup of the new
//! database.
//!
//! ## Details
//!
//! The supported upgrades depend on the application:
//!
//! - PostgreSQL only reads data from the same major version.
//! - MongoDB can't skip a major version, or 8.0. The tag `8` means 8.3. Run `setFeatureCompatibilityVersion` after each step.
//!   One step back is a warning, because it works unless that command has run or the newer version has created the data.
//! - Elasticsearch can't skip 7.17 or 8.19, except from 8.18 to 9.0. OpenSearch can't skip a major version. Neither goes
//!   back to an earlier minor version.
//! - Nextcloud can't skip a major version.
//! - MySQL can't skip 5.7, 8.0, 8.4 or 9.7.
//! - Redis and Valkey can't read a dump in a newer format, which came with Redis 7.0, 7.2, 7.4, 8.6, 8.8, 8.10 and
//!   8.12, and with Valkey 9.0 and 9.2. Valkey reads the dumps of Redis up to 7.2, and Redis those of Valkey up to 8.
//!   If a tag such as `7` can also mean a release that works, or if the service has no replicas, this is a warning. A
//!   server isn't reported if its persistence is turned off, or if its dump doesn't reach the next task, as in a
//!   `tmpfs` volume.
//! - MinIO and its fork can't read a single drive in the format from before October 2022.
//!
//! Patch releases are not compared, although Elasticsearch, OpenSearch, MySQL and Nextcloud can refuse an earlier one.
//!
//! A tag without a version, such as `latest` or `alpine`, can mean the newest release that swarm-plan knows, or any later
//! one. It is a warning if only some of those can't read the data, as from `postgres:19` to `postgres:latest`, or from
//! `postgres:latest` to `postgres:18`. Pinning such a tag to the newest known series passes. A step back from a series that
//! is newer than the [known ones](../limits.md#known-releases) is a warning too.
//!
//! This rule needs an earlier version to compare with. It runs in `diff`, the hook and the editor, and in `check`
//! with `--new`, `--live` or a snapshot.
//!
//! swarm-plan follows the volume or directory that holds the data, even if you rename the service or change the
//! mount's target.
//!
//! ## Source
//!
//! [Upgrading a PostgreSQL cluster](https://www.postgresql.org/docs/current/upgrading.html), the
//! release notes of MongoDB, the upgrade guide of Elasticsearch, "Upgrade Paths" in the manual of MySQL, and
//! the page of `nextcloud` on Docker Hub; minio/docs#624. `src/rdb.h` of Redis and Valkey, and tests with Redis 7.2
//! to 8.8 and Valkey 9.

mod dumps;
mod moving_tags;

use swarm_plan_core::image;
use swarm_plan_core::image::upgrade::VersionJump;
use swarm_plan_core::plan::diff::{Change, Diff, Object};
use swarm_plan_core::source::Span;
use swarm_plan_core::stack::field::has_unknown;
use swarm_plan_core::stack::model::text;
use swarm_plan_core::swarm::spec::ServiceSpec;

use crate::behavior::mounts::data_mount;
use crate::behavior::services;
use crate::rules::framework::assumption::Assumption;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::{Finding, Help, Stated};
use crate::rules::framework::rule::{
    ChangeRole, Check, Group, Rule, RuleContext, RuleImpact, StackOnCluster,
};
use crate::rules::image::image_data_path_moved::refuses_target;
use crate::rules::shared::data::{chosen_directory, data_writer, gets_same_data, major_jump};
use crate::rules::shared::minio::{OldDrive, rejects_old_drive};

pub(crate) const RULE: Rule = Rule {
    id: "image-major-jump",
    summary: "database cannot read the data of its old version",
    group: Group::Image,
    severity: Severity::Error,
    impact: RuleImpact::StopsTasks,
    check: Check::Change(check),
    in_change: ChangeRole::Intentional,
    ..Rule::DEFAULT
};

fn check(diff: &Diff, deployment: &StackOnCluster, context: &mut RuleContext) {
    for change in diff.changes().filter(|it| it.object == Object::Service) {
        check_change(change, diff, deployment, context);
        check_minio_drive(change, diff, deployment, context);
        dumps::check(change, diff, deployment, context);
    }
}

/// Reports a new release of MinIO, or of its fork, that gets the data of a release from before October 2022. Newer
/// releases cannot read the old format of a single drive.
///
/// MinIO needs a check of its own, because its tags have dates instead of versions.
fn check_minio_drive(
    change: &Change,
    diff: &Diff,
    deployment: &StackOnCluster,
    context: &mut RuleContext,
) {
    let service = change.key.as_ref().and_then(|it| deployment.stack.service(it));
    let Some(service) = service else { return };
    let Some(image) = services::resolved_image_text(service).filter(|it| rejects_old_drive(it))
    else {
        return;
    };
    let Some(new) = deployment.spec(service) else { return };

    let running = diff.running.service(&change.name);
    // A new service may be a renamed one, and get the data of a service that the stack no longer has.
    let predecessors = running.map_or_else(|| removed_services(diff), |it| vec![&it.spec]);
    let drive = predecessors.into_iter().filter(|old| gets_same_data(old, new)).find_map(|old| {
        let container = &old.task_template.container_spec;
        // Only a server with one drive can have the old format. Its drives are in the command or in this variable.
        let volumes = container.env.iter().filter_map(|it| it.strip_prefix("MINIO_VOLUMES="));
        let words = container.command.iter().chain(&container.args).map(String::as_str);
        OldDrive::of(&container.image, words.chain(volumes))
    });
    let Some(drive) = drive else { return };

    let message = match drive {
        OldDrive::Certain => "this version of MinIO will not start with the drive of the old one",
        OldDrive::Possible => {
            "this version of MinIO will not start if its drive was created before June 2022"
        }
    };
    context
        .draft()
        .with_acceptance_keys(["drive".to_owned()])
        .assuming_if(drive == OldDrive::Possible, Assumption::Likely)
        .report(image.span(), message)
        .help("run the new version as a second service, and migrate the objects to it with `mc mirror`")
        .service
        .clone_from(&change.key);
}

/// Reports a service whose new image cannot read the data that an old image wrote.
///
/// An example is `postgres:17` on the volume of `postgres:16`.
///
/// The service must run a known program with a mount for its data. An old spec counts if it used the same data and was
/// able to start, and `major_jump` then compares the versions of the two images.
fn check_change(
    change: &Change,
    diff: &Diff,
    deployment: &StackOnCluster,
    context: &mut RuleContext,
) {
    let Some(service) = change.key.as_ref().and_then(|it| deployment.stack.service(it)) else {
        return;
    };
    let Some(known) = services::recognized_image(service) else { return };
    let Some(data) = data_mount(service, &known) else { return };
    let Some(image) = services::resolved_image_text(service) else { return };
    let Some(new) = deployment.spec(service) else { return };

    let image_change =
        change.fields.iter().find(|it| it.path == "TaskTemplate.ContainerSpec.Image");
    let running = diff.running.service(&change.name);
    // Find the specs that may have written the data. After a failed upgrade, it still belongs to the version before the
    // current one.
    let writer = running.map(data_writer);
    let predecessors = match writer.as_deref() {
        // This deploy keeps the image, so it causes no jump.
        Some(_) if image_change.is_none() => return,
        Some(writer) => vec![writer],
        // A new service may be a renamed one, and get the data of a service that the stack no longer has.
        None => removed_services(diff),
    };

    // The specs omit a mount whose source has an unknown variable. If the diff has no change of that mount, it still
    // leads to the same data.
    let path = format!("Mounts[{}]", text(data.target.as_ref()));
    let keeps_unknown_mount = image_change.is_some()
        && has_unknown(&data.source)
        && !change.fields.iter().any(|it| it.path.contains(&path));
    // A version that can't start with its mounts has written no data.
    let old_images: Vec<_> = predecessors
        .into_iter()
        .filter(|old| keeps_unknown_mount || gets_same_data(old, new))
        .filter(|old| can_start(old))
        .map(|old| old.task_template.container_spec.image.as_str())
        .collect();

    let day = deployment.stack.today;
    let span = image_change.and_then(|it| it.span).unwrap_or(image.span());
    if let Some(jump) = old_images.iter().find_map(|old| major_jump(old, image, day)) {
        // A downgrade from a version that has never worked may just undo a failed upgrade, whose earlier spec Swarm has
        // forgotten. The data would then fit, so the finding is less certain.
        let may_be_return =
            jump.to < jump.from && running.is_some_and(|it| it.versions().has_never_worked());
        report(span, &known, &jump, may_be_return, context).service.clone_from(&change.key);
    } else if let Some(jump) =
        old_images.iter().find_map(|old| moving_tags::possible_jump(old, image, day))
    {
        moving_tags::report(span, &known, &jump, context).service.clone_from(&change.key);
    }
}

/// Returns the specs of the running services that the stack no longer has.
fn removed_services<'a>(diff: &'a Diff) -> Vec<&'a ServiceSpec> {
    diff.running
        .services_of(diff.name)
        .filter(|(name, _)| diff.specs.services.values().all(|spec| spec.name != *name))
        .map(|(_, service)| &service.spec)
        .collect()
}

/// Reports a `jump` between versions of the program `known` that its data doesn't survive, as from PostgreSQL 15 to 17.
///
/// `may_be_return` says that a downgrade may only undo an upgrade that has failed, so that the data still fits.
fn report<'f>(
    span: Span,
    known: &image::RecognizedImage,
    jump: &VersionJump,
    may_be_return: bool,
    context: &'f mut RuleContext,
) -> &'f mut Finding<Stated> {
    const DUMP: &str = "dump the data with the old version, then restore it into a new volume";

    let VersionJump { from: was, to: is, skipped, finalized_by, may_work } = jump;
    let product = known.title();
    let outcome = if *may_work { "might not" } else { "will not" };
    let message = format!("{product} {is} {outcome} start with data from {product} {was}");
    // `skipped` is a version through which the program can upgrade its own data, and `finalized_by` a command that
    // completes such a step. Without such a version, the help suggests a dump.
    let help = match (skipped, finalized_by) {
        (Some(step), Some(command)) => {
            format!("deploy {product} {step} first, and upgrade the data with `{command}`").into()
        }
        (Some(step), None) => {
            format!("deploy {product} {step} first, and let it upgrade the data").into()
        }
        // This is a step back, which needs no dump as long as the data still has the older format.
        (None, Some(command)) if *may_work => Help::from(DUMP).provided(&format!(
            "{product} {was} has created the data, or has upgraded it with `{command}`"
        )),
        (None, _) => Help::from(DUMP),
    };

    // An ignore comment must name this key to accept the finding. The key of a downgrade has both versions, so that the
    // comment of an earlier upgrade to this version doesn't accept the way back to it.
    let version = if is.precedes(*was) { was.key_of_step(*is) } else { is.key() };
    // A copy in a private registry may migrate the data itself.
    context
        .draft()
        .with_acceptance_keys([version])
        .assuming_if(known.is_copy() || may_be_return || *may_work, Assumption::Likely)
        .report(span, message)
        .help(help)
}

/// Whether a version starts with its mounts. If not, it has written no data.
fn can_start(spec: &ServiceSpec) -> bool {
    let container = &spec.task_template.container_spec;
    let Some(known) = image::recognize_image(&container.image) else { return true };
    chosen_directory(spec).is_some()
        || !container.mounts.iter().any(|it| refuses_target(&known, &it.target))
}
