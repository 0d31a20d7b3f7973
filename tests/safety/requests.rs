//! No request contains a secret variable or text from outside the repository.

use super::{Servers, both, committed};

#[test]
fn an_image_with_a_hidden_value_is_listed_and_not_looked_up() {
    let (repository, servers) = (committed(), Servers::start());
    let registry = &servers.registry.address;
    let stacks =
        "[[stacks]]\nname = \"shop\"\nfiles = [\"stack.yml\"]\nenv-files = [\"../other.env\"]\n";
    repository.write("swarm-plan.toml", format!("images = true\n{stacks}"));
    repository.write("../other.env", "CUSTOMER=zq\nREGION=birchwood7\n");
    repository.commit();
    let live = format!("diff --live -H {} -s shop", servers.manager.socket());
    for (variable, value) in
        [("API_TOKEN", "latest"), ("CUSTOMER", "zq"), ("COPY", "birchwood7"), ("TAG", "1.4")]
    {
        let stack = format!("services:\n  web:\n    image: {registry}/web:x${{{variable}}}\n");
        repository.write("stack.yml", stack);
        let is_hidden = variable != "TAG";
        for arguments in ["check", "check --show-secrets", &live] {
            let script = format!("API_TOKEN=latest COPY=birchwood7 TAG=1.4 swarm-plan {arguments}");
            let said = both(&repository.shell(&script));
            if arguments == "check" {
                assert_eq!(said.contains("hidden value"), is_hidden, "{variable}: {said}");
            }
        }
        for received in servers.received() {
            assert_eq!(
                received.contains(&format!("x{value}")),
                !is_hidden,
                "{variable}: {received}"
            );
        }
    }
}
