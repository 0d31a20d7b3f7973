//! The command in "Updating without downtime" passes on a crash, and stops its server only after a pause.

use crate::support::{Repository, read, root};

/// Returns a directory with the page's script as `recipe.sh`, and with stand-ins for the programs that it runs.
fn with_server(server: &str) -> Repository {
    let page = read(&root().join("docs/plan.md"));
    let section = page.split_once("## Updating without downtime").unwrap().1;
    let command = section.lines().find(|it| it.starts_with("command: [sh, -c, ")).unwrap();
    let script = command.split('"').nth(1).unwrap().replace("$$", "$");
    Repository::with(&[
        ("recipe.sh", &script),
        ("bin/httpd", &format!("#!/bin/sh\n{server}\n")),
        ("bin/sleep", "#!/bin/sh\necho \"pause of $1\" >> events\n"),
    ])
}

const RUN: &str = "chmod +x bin/* && PATH=$PWD/bin:$PATH sh recipe.sh";

#[test]
fn a_crash_ends_the_task_with_the_exit_code_of_the_server() {
    with_server("exit 7").shell(RUN).exits(7);
}

#[test]
fn a_stop_reaches_the_server_after_the_pause_and_waits_for_it() {
    let directory = with_server(
        "trap '/bin/sleep 0.2; echo server stops >> events; exit' TERM\n\
         kill $PPID\n\
         for _ in $(seq 600); do /bin/sleep 0.1; done",
    );
    directory.shell(&format!("{RUN}; echo task ends >> events")).exits(0);
    assert_eq!(directory.read("events"), "pause of 5\nserver stops\ntask ends\n");
}
