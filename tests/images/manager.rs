//! `diff --live` and `plan --live` ask the manager for the images that the deploy asks for.

use serde_json::{Value, json};
use swarm_plan_core::value::sha256::hashed;

use crate::engine::swarm;
use crate::images::project_with;
use crate::images::server::{Request, Response, Server};

const IMAGE: &str = "127.0.0.1:1/web:1";
const DIFF: &str = "diff --live -c stack.yml shop --exit-code";
const PLAN: &str = "plan --live -c stack.yml shop";

/// Starts a manager whose service `shop_web` runs the image with the digest of `content`.
fn deployed(
    content: Option<&str>,
    distribution: fn(&Request) -> Response,
) -> (Server, crate::images::Repository) {
    let mut project = project_with(&format!("services: {{web: {{image: '{IMAGE}'}}}}"));
    let specs: Value =
        serde_json::from_str(&project.run("specs -c stack.yml -s shop").out).unwrap();
    let mut spec = specs["services"]["web"].clone();
    if let Some(content) = content {
        let pinned = format!("{IMAGE}@{}", hashed(content.as_bytes()));
        spec["TaskTemplate"]["ContainerSpec"]["Image"] = pinned.into();
    }
    let mut network = specs["networks"]["shop_default"].clone();
    (network["Id"], network["Scope"]) = ("n1".into(), "swarm".into());
    let mut swarm = swarm();
    swarm["/services"] = json!([{ "ID": "s1", "Version": { "Index": 1 }, "Spec": spec }]);
    swarm["/networks"] = json!([network]);
    let status = json!({ "State": "running" });
    let node = swarm["/nodes"][0]["ID"].clone();
    swarm["/tasks"] = json!([
        { "ID": "t1", "ServiceID": "s1", "Slot": 1, "NodeID": node, "Status": status, "DesiredState": "running" },
    ]);
    (swarm["/configs"], swarm["/secrets"]) = (json!([]), json!([]));
    let server = Server::start(None, move |request| {
        let path = request.path.trim_start_matches("/v1.43");
        match &swarm[path] {
            _ if path == "/_ping" => Response::new(200, "OK").with("Api-Version", "1.43"),
            _ if path == format!("/distribution/{IMAGE}/json") => distribution(request),
            Value::Null => error(404, "page not found"),
            answer => Response::json(200, answer),
        }
    });
    project.set("DOCKER_HOST", &format!("tcp://{}", server.address));
    (server, project)
}

fn current(_: &Request) -> Response {
    Response::json(
        200,
        &json!({ "Descriptor": { "digest": hashed(b"current") }, "Platforms": null }),
    )
}

fn error(status: u16, message: &str) -> Response {
    Response::json(status, &json!({ "message": message }))
}

#[test]
fn a_service_restarts_if_its_digest_is_moved_or_added() {
    deployed(Some("current"), current).1.run(DIFF).exits(0).lacks("restart");
    deployed(Some("old"), current).1.run(DIFF).exits(1).says("now points to another image");
    deployed(None, current).1.run(DIFF).exits(1).says("the deploy will add one");
}

#[test]
fn unselected_images_are_not_looked_up() {
    let (server, project) = deployed(Some("old"), current);
    for option in ["--resolve-image changed", "--resolve-image never", "--images=false"] {
        project.run(&format!("{DIFF} {option}")).exits(0);
        project.run(&format!("{PLAN} {option}")).exits(0).says("unchanged");
    }
    assert!(server.requests().iter().all(|it| !it.path.contains("distribution")));
}

#[test]
fn a_private_image_keeps_its_digest_only_with_the_login() {
    let (_, project) =
        deployed(Some("current"), |request| match request.header("x-registry-auth") {
            "" => error(
                500,
                "Head \"http://127.0.0.1:1/v2/web/manifests/1\": no basic auth credentials",
            ),
            _ => current(request),
        });
    let with_flag = format!("{DIFF} --with-registry-auth");
    project.run(&with_flag).exits(0).says("Not checked").says("docker login");
    project.write(
        ".docker/config.json",
        r#"{"auths": {"127.0.0.1:1": {"auth": "Y2k6SG4za1E5dno="}}}"#,
    );
    project.run(&with_flag).exits(0).lacks("Not checked");
    project.run(DIFF).exits(1).says("will remove its digest");
}

#[test]
fn a_deleted_tag_fails_the_deploy() {
    let (_, project) = deployed(Some("old"), |_| error(404, "manifest unknown: manifest unknown"));
    project.run("diff --live -c stack.yml shop").exits(1).says("no longer has the tag");
}

#[test]
fn a_failed_lookup_makes_no_claim() {
    let answers: [fn(&Request) -> Response; 2] =
        [|_| Response::new(403, "<h1>Forbidden</h1>"), |_| error(404, "page not found")];
    for answer in answers {
        let (_, project) = deployed(Some("old"), answer);
        for command in [DIFF, PLAN] {
            project.run(command).exits(0).says("Not checked").says("/distribution");
        }
    }
}

#[test]
fn an_outage_of_the_registry_gets_no_tick() {
    let (_, project) =
        deployed(Some("old"), |_| error(500, "dial tcp: connect: connection refused"));
    project.run(DIFF).says("! 1 warning").says("digest");
}

#[test]
fn plan_updates_a_service_whose_tag_was_moved() {
    deployed(Some("current"), current).1.run(PLAN).exits(0).lacks("THIS UPDATE");
    deployed(Some("old"), current)
        .1
        .run(PLAN)
        .exits(0)
        .says("updates interrupt web")
        .lacks("unchanged");
}

#[test]
fn plan_finds_no_node_for_a_foreign_platform() {
    let (_, project) = deployed(Some("old"), |_| {
        let platforms = json!([{ "os": "linux", "architecture": "s390x" }]);
        let descriptor = json!({ "digest": hashed(b"current") });
        Response::json(200, &json!({ "Descriptor": descriptor, "Platforms": platforms }))
    });
    project.run(PLAN).exits(1).says("no node has the platform of the image");
}

#[test]
fn plan_names_an_image_that_needs_a_login() {
    let (_, project) = deployed(Some("old"), |_| error(500, "no basic auth credentials"));
    project.run(PLAN).exits(0).says("Not checked").says("add `--with-registry-auth`");
}

#[test]
fn no_task_starts_with_a_missing_tag() {
    let (_, project) = deployed(Some("old"), |_| error(404, "manifest unknown: manifest unknown"));
    project
        .run(PLAN)
        .exits(1)
        .says("no task of shop_web can start")
        .says("its image does not exist");
    project.run(DIFF).exits(1).says("error: the registry has no image").lacks("down for");
}

#[test]
fn harbor_reports_a_missing_image_with_status_500() {
    let tag = |_: &Request| error(500, "unknown: artifact shop/web:1 not found");
    deployed(Some("old"), tag).1.run(PLAN).exits(1).lacks("status 500");
    let repository = |_: &Request| error(500, "unknown: repository shop/web not found");
    deployed(Some("old"), repository).1.run(PLAN).exits(1).lacks("status 500");
    let proxy = |_: &Request| error(500, "error parsing HTTP 404 response body: page not found");
    deployed(Some("old"), proxy).1.run(PLAN).exits(0).says("status 500");
}
