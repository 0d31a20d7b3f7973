//! The lab's public and private registry, for tests that pull, move and delete tags.

use std::fs;
use std::io::{Read, Write};
use std::net::TcpStream;

use base64::prelude::{BASE64_STANDARD, Engine};
use serde_json::json;
use tempfile::TempDir;

use crate::support::read;
use crate::swarm::docker::Swarm;

/// The `user:password` of the private registry, as `lab.sh` sets it.
pub const LOGIN: &str = "lab:lab-password";

/// A registry on the lab's bridge. It uses plain HTTP, and the nodes accept it as insecure.
pub struct Registry<'a> {
    swarm: &'a Swarm,
    /// `host:port`, the first part of an image name.
    pub address: String,
    /// A directory for `DOCKER_CONFIG` whose `config.json` has the login.
    pub docker_config: TempDir,
}

impl<'a> Registry<'a> {
    /// Returns the registry that needs no login.
    pub fn public(swarm: &'a Swarm) -> Self {
        Self::new(swarm, "registry")
    }

    /// Returns the registry that needs [`LOGIN`].
    pub fn private(swarm: &'a Swarm) -> Self {
        Self::new(swarm, "private-registry")
    }

    fn new(swarm: &'a Swarm, name: &str) -> Self {
        let address = read(&swarm.directory().join(name).join("address")).trim().to_owned();
        let docker_config = tempfile::tempdir().unwrap();
        let config = json!({"auths": {&address: {"auth": BASE64_STANDARD.encode(LOGIN)}}});
        fs::write(docker_config.path().join("config.json"), config.to_string()).unwrap();
        Self { swarm, address, docker_config }
    }

    /// Pushes one of the manager's local images, such as `lab/busybox:1`, under `name`
    /// (`repository:tag`), and returns its digest. The manager does not keep the new tag, so every
    /// node has to pull it.
    pub fn push(&self, image: &str, name: &str) -> String {
        let target = format!("{}/{name}", self.address);
        let config = self.docker_config.path().to_str().unwrap();
        self.swarm.docker(&["tag", image, &target]).unwrap();
        let output = self.swarm.docker(&["--config", config, "push", &target]).unwrap();
        self.swarm.docker(&["rmi", &target]).unwrap();
        output.split_whitespace().rfind(|it| it.starts_with("sha256:")).unwrap().to_owned()
    }

    /// Deletes a manifest, and with it all tags that point to it.
    pub fn delete(&self, repository: &str, digest: &str) {
        let login = BASE64_STANDARD.encode(LOGIN);
        let request = format!("DELETE /v2/{repository}/manifests/{digest} HTTP/1.0");
        let mut stream = TcpStream::connect(&self.address).unwrap();
        write!(stream, "{request}\r\nAuthorization: Basic {login}\r\n\r\n").unwrap();
        let mut response = String::new();
        stream.read_to_string(&mut response).unwrap();
        assert!(response.starts_with("HTTP/1.0 202"), "{response}");
    }
}

#[test]
#[ignore = "needs a real swarm: bash tests/swarm/lab.sh test"]
fn nodes_pull_from_the_registries() {
    let swarm = Swarm::of_the_lab();
    for (registry, needs_login) in
        [(Registry::public(&swarm), false), (Registry::private(&swarm), true)]
    {
        let first = registry.push("lab/busybox:1", "probe:1");
        let second = registry.push("lab/crash:1", "probe:1");
        assert_ne!(first, second);

        let image = format!("{}/probe:1", registry.address);
        assert_eq!(swarm.on("n2", &["pull", &image]).is_err(), needs_login);
        let config = registry.docker_config.path().to_str().unwrap();
        let pull = || swarm.on("n2", &["--config", config, "pull", &image]);
        assert!(pull().unwrap().contains(&second));
        registry.delete("probe", &second);
        assert!(pull().unwrap_err().contains("manifest unknown"));
    }
}
