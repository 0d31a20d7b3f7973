//! A password with a dollar sign is reported, and no part of it is printed.

use crate::support::Sweep;

use super::{Repository, STACK, both, committed};

const PIECES: [&str; 2] = ["Vq9tLm2Xw4", "Hs7Vm2Bf5J"];

fn deployed() -> Repository {
    let repository = committed();
    repository.write("deploy.sh", "docker stack deploy -c stack.yml shop\n");
    repository.commit();
    repository
}

#[test]
fn no_piece_is_printed_as_a_variable_or_in_a_row() {
    let repository = deployed();
    let passwords =
        ["k7$A-B", "k7$A!B", "k7%A$B", "$A$B", "k7$$A$B", "k7$A?B", "$apr1$A$B", "k7$$A.B"];
    for (round, password) in passwords.iter().enumerate() {
        let password = password.replace('B', PIECES[1]).replace('A', PIECES[0]);
        let lines = [
            "environment: {DB_PASSWORD: '@'}",
            "environment: ['URL=postgres://shop:@%40db/shop']",
            "command: [serve, '--password=@']",
            "labels: ['traefik.http.middlewares.a.basicauth.users=admin:@']",
        ];
        for line in Sweep::one_in(4).in_round(round, lines) {
            let line = line.replace('@', &password).replace("%40", "@");
            repository.write("stack.yml", format!("{STACK}    {line}\n"));
            let said = ["check", "diff --git HEAD"].map(|it| both(&repository.run(it))).concat();
            assert!(!PIECES.iter().any(|it| said.contains(it)), "{line}: {said}");
            assert!(said.contains("secret-in-"), "{line}: {said}");
        }
    }
}

#[test]
fn the_finding_says_what_docker_deploys_and_its_fix_keeps_the_password() {
    let repository = deployed();
    repository
        .write("stack.yml", format!("{STACK}    environment: {{DB_PASSWORD: k7$Vq9tLm2Xw4}}\n"));
    let said = repository.run("check");
    assert!(said.code == 1 && said.out.contains("gets 2 of the 13 characters"), "{said:?}");
    assert!(!said.out.contains("the value of"), "{said:?}");
    repository.run("check --fix --unsafe-fixes --select unescaped-dollar");
    assert!(repository.read("stack.yml").contains("k7$$Vq9tLm2Xw4"));
}

#[test]
fn a_real_variable_in_a_password_is_still_named() {
    let repository = committed();
    for (value, name) in [("$SHOP_PASSWORD", "SHOP_PASSWORD"), ("shop-${STAGE}-a", "STAGE")] {
        repository.write(
            "stack.yml",
            format!("{STACK}    environment: [DB_PASSWORD={value}]\n")
                .replace('[', "['")
                .replace(']', "']"),
        );
        let said = repository.run("check stack.yml --strict");
        assert!(said.code == 0 && said.out.contains(&format!("`{name}` is not set")), "{said:?}");
    }
    repository.write("stack.yml", format!("{STACK}    environment: [DB_PASSWORD=shop1$stage]\n"));
    let said = repository.shell("stage=Kx9vTq27 swarm-plan check stack.yml");
    assert!(said.code == 0 && said.out.contains("\n✓ no errors or warnings"), "{said:?}");
}
