//! A registry on loopback, in which the name of a repository selects the kind of image.

use std::collections::BTreeMap;
use std::sync::Mutex;

use serde_json::{Value, json};
use swarm_plan_core::value::sha256::hashed;

use super::server::{Request, Response};

/// The images of a registry. Every repository has the tag `1`, and no other.
#[derive(Default)]
pub struct Images(Mutex<BTreeMap<String, String>>);

impl Images {
    /// Answers a request below `/v2/`. A repository whose name contains `arm` is only for arm64,
    /// and one whose name contains `health` has a health check.
    pub fn answer(&self, request: &Request) -> Response {
        let parts: Vec<&str> = request.path.split('/').collect();
        let content = match parts[..] {
            [_, "v2", name, "manifests", "1"] => Some(self.index(name)),
            [.., digest] => self.0.lock().unwrap().get(digest).cloned(),
            [] => None,
        };
        match content {
            Some(content) => Response::new(200, &content)
                .with("Docker-Content-Digest", &hashed(content.as_bytes())),
            None => Response::json(404, &json!({ "errors": [{ "code": "MANIFEST_UNKNOWN" }] })),
        }
    }

    fn index(&self, name: &str) -> String {
        let mut config = json!({ "Volumes": { "/srv/data": {} }, "Labels": { "name": name } });
        if name.contains("health") {
            config["Healthcheck"] = json!({ "Test": ["CMD", "/bin/true"] });
        }
        let config = self.store(&json!({ "config": config }));
        let layers = [json!({ "digest": hashed(b"layer") })];
        let manifest = self.store(&json!({ "config": { "digest": config }, "layers": layers }));
        let architecture = if name.contains("arm") { "arm64" } else { "amd64" };
        let index = json!({ "manifests": [
            { "digest": hashed(b"attestation"), "platform": { "os": "unknown", "architecture": "unknown" } },
            { "digest": manifest, "platform": { "os": "linux", "architecture": architecture } },
        ] });
        self.store(&index);
        index.to_string()
    }

    fn store(&self, content: &Value) -> String {
        let digest = hashed(content.to_string().as_bytes());
        self.0.lock().unwrap().insert(digest.clone(), content.to_string());
        digest
    }
}
