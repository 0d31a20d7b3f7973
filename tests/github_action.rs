//! Tests for the GitHub action and the GitLab job, against a local mock of both APIs.

use std::fs;
use std::io::{BufRead, BufReader, Read, Write};
use std::net::{TcpListener, TcpStream};
use std::path::Path;
use std::process::{Command, Stdio};
use std::sync::{Arc, LazyLock, Mutex};
use std::thread;

use serde_json::{Value, json};
use swarm_plan_core::source::SourceId;
use swarm_plan_core::yaml::{self, Node};
use tempfile::TempDir;

use crate::support::Sweep;
use crate::support::root;

/// `PATH`, with the real interpreter first. The wrapper of a version manager takes longer than the scripts of a job.
static PATH_WITH_PYTHON: LazyLock<String> = LazyLock::new(|| {
    let ask = ["-c", "import os, sys; print(os.path.dirname(sys.executable), end='')"];
    let directory = Command::new("python3").args(ask).output().unwrap().stdout;
    format!("{}:{}", String::from_utf8(directory).unwrap(), std::env::var("PATH").unwrap())
});

/// The state of the mock API: the comments of one pull request, and the method of each request.
#[derive(Default)]
struct Github {
    comments: Vec<String>,
    requests: Vec<String>,
    /// Whether the token lacks write permission, as for a pull request from a fork.
    is_read_only: bool,
}

impl Github {
    fn answer(&mut self, method: &str, path: &str, body: &Value) -> (u16, Value) {
        self.requests.push(method.to_owned());
        let text = body["body"].as_str().unwrap_or_default().to_owned();
        let comments = "/repos/shop/deploy/issues/7/comments";
        match method {
            "GET" if path.starts_with(comments) => {
                let all = self.comments.iter().enumerate();
                (200, all.map(|(id, body)| json!({ "id": id, "body": body })).collect())
            }
            _ if self.is_read_only => (403, json!({ "message": "Resource not accessible" })),
            "POST" if path == comments || path == "/projects/3/merge_requests/7/notes" => {
                self.comments.push(text);
                (201, json!({}))
            }
            "PATCH" => {
                let id = path.strip_prefix("/repos/shop/deploy/issues/comments/").unwrap();
                self.comments[id.parse::<usize>().unwrap()] = text;
                (200, json!({}))
            }
            _ => (404, json!({})),
        }
    }
}

fn serve(stream: &mut TcpStream, github: &Mutex<Github>) {
    let mut reader = BufReader::new(stream.try_clone().unwrap());
    let (mut head, mut length) = (String::new(), 0);
    while reader.read_line(&mut head).unwrap() > 2 {
        let last = head.lines().last().unwrap().to_lowercase();
        if let Some(value) = last.strip_prefix("content-length:") {
            length = value.trim().parse().unwrap();
        }
    }
    let mut body = vec![0; length];
    reader.read_exact(&mut body).unwrap();
    let mut words = head.split(' ');
    let (method, path) = (words.next().unwrap(), words.next().unwrap());
    let form = json!({ "body": String::from_utf8_lossy(&body) });
    let body = serde_json::from_slice(&body).unwrap_or(form);
    let (code, answer) = github.lock().unwrap().answer(method, path, &body);
    let answer = answer.to_string();
    let length = answer.len();
    write!(stream, "HTTP/1.1 {code} -\r\nContent-Length: {length}\r\n\r\n{answer}").unwrap();
}

/// A CI job for a pull request: its checkout and its mock API.
struct Job {
    folder: TempDir,
    github: Arc<Mutex<Github>>,
    address: String,
}

const STACK: &str = "services: {web: {image: \"nginx:1.26\"}, api: {image: \"shop/api:1\"}}\n";

/// The variables of the job, of which the workflow passes only `TAG` to the stack.
const VARIABLES: [(&str, &str); 3] =
    [("SWARM_PLAN_VARIABLES", "TOKEN TAG"), ("TAG", "1.27"), ("DEPLOY_HOST", "internal")];

/// A stack that tries to print the variables of the job.
const STACK_USING_JOB_VARIABLES: &str = "services: {web: {image: \"nginx:$TAG\", \
                      networks: [\"${TOKEN:-no}-${DEPLOY_HOST:-no}-$TAG\"]}}\n";

impl Job {
    fn new() -> Self {
        let folder = tempfile::tempdir().unwrap();
        fs::write(folder.path().join("stack.yml"), STACK).unwrap();
        let git = "git init -q . && git add . && git -c user.name=a -c user.email=a@example.com \
                   commit -q -m first && git rev-parse HEAD";
        let done =
            Command::new("sh").args(["-c", git]).current_dir(folder.path()).output().unwrap();
        let sha = String::from_utf8(done.stdout).unwrap();
        let event = json!({ "pull_request": { "number": 7, "base": { "sha": sha.trim() } } });
        fs::write(folder.path().join(".git/event.json"), event.to_string()).unwrap();
        let listener = TcpListener::bind("127.0.0.1:0").unwrap();
        let address = format!("http://{}", listener.local_addr().unwrap());
        let github = Arc::new(Mutex::new(Github::default()));
        let shared = github.clone();
        thread::spawn(move || {
            for stream in listener.incoming() {
                serve(&mut stream.unwrap(), &shared);
            }
        });
        Self { folder, github, address }
    }

    fn path(&self, name: &str) -> String {
        self.folder.path().join(name).display().to_string()
    }

    fn run(&self) -> (i32, String) {
        self.run_with(&[])
    }

    /// Runs a shell script with Git in the checkout, and returns its output.
    fn git(&self, script: &str) -> String {
        let mut shell = Command::new("sh");
        for role in ["AUTHOR", "COMMITTER"] {
            shell.env(format!("GIT_{role}_NAME"), "a");
            shell.env(format!("GIT_{role}_EMAIL"), "a@example.com");
        }
        let done = shell.args(["-ec", script]).current_dir(self.folder.path()).output().unwrap();
        assert!(done.status.success(), "{}", String::from_utf8_lossy(&done.stderr));
        String::from_utf8(done.stdout).unwrap().trim().to_owned()
    }

    /// Makes the event name these revisions.
    fn set_event(&self, base: &str, head: &str) {
        let [base, head] = [base, head].map(|it| self.git(&format!("git rev-parse {it}")));
        let pull = json!({ "number": 7, "base": { "sha": base }, "head": { "sha": head } });
        let event = json!({ "pull_request": pull });
        fs::write(self.path(".git/event.json"), event.to_string()).unwrap();
    }

    /// Runs a script of a job in a directory, with the variables that GitHub and the action set.
    fn shell(
        &self,
        shell: &str,
        script: &str,
        folder: &str,
        variables: &[(&str, &str)],
    ) -> (i32, String) {
        let program = Path::new(env!("CARGO_BIN_EXE_swarm-plan"));
        let path = format!("{}:{}", program.parent().unwrap().display(), *PATH_WITH_PYTHON);
        let mut command = Command::new(shell);
        command.args(["-ec", &format!("exec 2>&1\n{script}")]).current_dir(self.path(folder));
        command.env_clear().env("PATH", path).envs(VARIABLES).env("TMPDIR", self.path(".git"));
        command.env("SWARM_PLAN_PROGRAM", program).env("SWARM_PLAN_SOURCE", root());
        command.env("SWARM_PLAN_REPORTS", self.path(".git/reports"));
        command.env("GITHUB_API_URL", &self.address).env("GITHUB_REPOSITORY", "shop/deploy");
        command.env("GITHUB_EVENT_PATH", self.path(".git/event.json"));
        command.env("GITHUB_STEP_SUMMARY", self.path(".git/summary.md"));
        let done = command.envs(variables.iter().copied()).stdin(Stdio::null()).output().unwrap();
        (done.status.code().unwrap(), String::from_utf8(done.stdout).unwrap())
    }

    /// Runs the action's gate in a directory, and returns its exit code and its output.
    fn compare(&self, folder: &str, variables: &[(&str, &str)]) -> (i32, String) {
        self.shell("bash", &action_step("Check"), folder, variables)
    }

    /// Like [`Self::compare`], and also posts the comment.
    fn run_with(&self, variables: &[(&str, &str)]) -> (i32, String) {
        let gate = self.compare(".", variables);
        let own = [("TOKEN", "a"), ("SWARM_PLAN_COMMENT", "true"), ("SWARM_PLAN_FOLDER", "infra")];
        let (code, output) =
            self.shell("bash", &action_step("Comment"), ".", &[&own, variables].concat());
        assert_eq!(code, 0, "{output}");
        gate
    }

    fn comments(&self) -> Vec<String> {
        self.github.lock().unwrap().comments.clone()
    }
}

#[test]
fn updates_its_pull_request_comment_instead_of_adding_another() {
    let job = Job::new();
    job.github.lock().unwrap().comments.push("Looks good to me".to_owned());
    fs::write(job.path("stack.yml"), STACK.replace("1.26", "1.27")).unwrap();
    job.run();
    let first = job.comments();
    assert_eq!(first.len(), 2, "{first:?}");
    assert!(first[1].starts_with("<!-- swarm-plan infra -->\n"), "{}", first[1]);
    assert!(first[1].contains("web will restart"), "{}", first[1]);
    job.run();
    assert_eq!(job.comments(), first);
    fs::write(job.path("stack.yml"), STACK.replace("1.26", "1.27").replace("api:1", "api:2"))
        .unwrap();
    job.run();
    let last = job.comments();
    assert_eq!((last.len(), &last[0]), (2, &first[0]));
    assert!(last[1].contains("2 services will restart"), "{}", last[1]);
    let requests = job.github.lock().unwrap().requests.join(" ");
    assert_eq!(requests, "GET POST GET GET PATCH");
}

#[test]
fn the_comment_on_a_small_change_is_short_and_folds_old_warnings() {
    let job = Job::new();
    let stack = "services:\n  web: {image: 'nginx:1.26'}\n  \
                 db: {image: 'redis:7', volumes: ['./data:/data']}\n";
    fs::write(job.path("stack.yml"), stack).unwrap();
    fs::write(job.path("nodes.yml"), "nodes: {m1: {role: manager}, w1: {}, w2: {}}\n").unwrap();
    let git = "git add . && git -c user.name=a -c user.email=a@example.com commit -q -m second \
               && git rev-parse HEAD";
    let done =
        Command::new("sh").args(["-c", git]).current_dir(job.folder.path()).output().unwrap();
    let sha = String::from_utf8(done.stdout).unwrap();
    let event = json!({ "pull_request": { "number": 7, "base": { "sha": sha.trim() } } });
    fs::write(job.path(".git/event.json"), event.to_string()).unwrap();
    fs::write(job.path("stack.yml"), stack.replace("1.26", "1.27")).unwrap();
    job.run();
    let comment = job.comments().remove(0);
    assert!(comment.lines().count() <= 30, "{comment}");
    let (shown, folded) = comment.split_once("<details>").unwrap();
    assert!(shown.contains("### ✅") && shown.contains("nginx:1.26 → 1.27"), "{comment}");
    assert!(!shown.contains("./data") && folded.contains("./data"), "{comment}");
}

#[test]
fn reports_a_read_only_token_in_the_job_summary() {
    let job = Job::new();
    job.github.lock().unwrap().is_read_only = true;
    fs::write(job.path("stack.yml"), format!("{STACK}# Reviewed.\n")).unwrap();
    job.run();
    assert_eq!(job.comments(), [] as [String; 0]);
    let summary = fs::read_to_string(job.path(".git/summary.md")).unwrap();
    assert!(summary.contains("no changes"), "{summary}");
    assert!(summary.contains("could not write its comment: GitHub answered 403"), "{summary}");
}

/// Runs the script from `docs/ci.md` with the variables that GitLab sets.
#[test]
fn a_merge_request_gets_a_note() {
    let job = Job::new();
    fs::write(job.path("stack.yml"), STACK.replace("1.26", "1.27")).unwrap();
    let page = fs::read_to_string(root().join("docs/ci.md")).unwrap();
    let script =
        page.split("lack the base\nscript:\n").nth(1).unwrap().split("```").next().unwrap();
    let script = script.replace("\n    ", " ").replace("  - ", "");
    let program = Path::new(env!("CARGO_BIN_EXE_swarm-plan")).parent().unwrap();
    let mut shell = Command::new("sh");
    shell.args(["-ec", &script]).current_dir(job.folder.path()).env_clear();
    shell.env("PATH", format!("{}:/usr/bin:/bin", program.display())).env("TOKEN", "a");
    shell.env("CI_API_V4_URL", &job.address).env("CI_PROJECT_ID", "3");
    shell.env("CI_MERGE_REQUEST_IID", "7").env("CI_MERGE_REQUEST_DIFF_BASE_SHA", "HEAD");
    let done = shell.output().unwrap();
    assert!(done.status.success(), "{}", String::from_utf8_lossy(&done.stderr));
    let notes = job.comments();
    assert!(notes.len() == 1 && notes[0].contains("web will restart"), "{notes:?}");
}

/// Without `workflow:rules`, GitLab leaves each job that has no `rules` out of the pipeline of a merge request.
#[test]
fn the_pipeline_of_the_note_has_the_check_too() {
    let page = fs::read_to_string(root().join("docs/ci.md")).unwrap();
    let section = page.split("### Commenting on a merge request").nth(1).unwrap();
    let first_rule = "workflow:\n  rules:\n    - if: $CI_MERGE_REQUEST_IID\n";
    assert!(section.split("\n## ").next().unwrap().contains(first_rule), "{section}");
}

#[test]
fn the_comment_sees_only_the_listed_variables() {
    let job = Job::new();
    fs::write(job.path("stack.yml"), STACK_USING_JOB_VARIABLES).unwrap();
    job.run();
    assert!(job.comments()[0].contains("no-no-1.27"), "{:?}", job.comments());
}

/// Returns the lines of a script in a CI file, which is a string or a list of strings.
fn script(node: &Node) -> String {
    let lines = node.as_list().unwrap_or(std::slice::from_ref(node));
    lines.iter().map(|it| format!("{}\n", it.as_text().unwrap())).collect()
}

fn ci_file(name: &str) -> Node {
    yaml::parse(SourceId::default(), &fs::read_to_string(root().join(name)).unwrap()).root
}

/// Returns the script of the step whose name starts with `verb`.
fn action_step(verb: &str) -> String {
    let action = ci_file("action.yml");
    let steps = action.get("runs").and_then(|it| it.get("steps")?.as_list()).unwrap();
    let step = steps.iter().find(|it| it.get("name").unwrap().as_text().unwrap().starts_with(verb));
    script(step.unwrap().get("run").unwrap())
}

/// Runs a CI script with a fake `swarm-plan`, and returns the arguments and variables of its `check`.
fn calls(shell: &str, script: &str, variables: &[(&str, &str)]) -> String {
    let folder = tempfile::tempdir().unwrap();
    let (program, log) = (folder.path().join("swarm-plan"), folder.path().join("calls"));
    let create = r#"echo '#!/bin/sh
[ "$1" != check ] || { echo "$*"; env; } >> calls' > swarm-plan; chmod +x swarm-plan"#;
    let mut command = Command::new(shell);
    command.args(["-ec", &format!("{create}\n{script}")]).current_dir(folder.path()).env_clear();
    command.env("PATH", format!("{}:{}", folder.path().display(), std::env::var("PATH").unwrap()));
    command.env("SWARM_PLAN_PROGRAM", program).env("SWARM_PLAN_SOURCE", root());
    command.env("SWARM_PLAN_REPORTS", "reports").env("TMPDIR", folder.path());
    let done = command.envs(VARIABLES).envs(variables.iter().copied()).output().unwrap();
    assert!(done.status.success(), "{}", String::from_utf8_lossy(&done.stderr));
    fs::read_to_string(log).unwrap()
}

#[test]
fn the_action_passes_only_its_inputs() {
    let inputs = [("SWARM_PLAN_IMAGES", "true"), ("SWARM_PLAN_VARIABLES", "TAG\n NAME=a b=c\n")];
    let calls = calls("bash", &action_step("Check"), &inputs);
    assert!(calls.starts_with("check --images=true --gate="), "{calls}");
    assert!(calls.contains("TAG=1.27\n") && calls.contains("NAME=a b=c\n"), "{calls}");
    assert!(!calls.contains("DEPLOY_HOST"), "{calls}");
}

#[test]
fn the_gitlab_job_passes_only_its_variables_and_starts_no_pipeline() {
    let file = ci_file(".gitlab/swarm-plan.yml");
    let job = file.get("swarm-plan").unwrap();
    assert!(job.get("rules").is_none() && file.get("workflow").is_none());
    let lines = ["before_script", "script"].map(|it| script(job.get(it).unwrap())).concat();
    let calls = calls("sh", &lines, &[("SWARM_PLAN_CHECK_IMAGES", "true"), ("CI_JOB_TOKEN", "a")]);
    assert!(calls.starts_with("check --images=true --gate="), "{calls}");
    assert!(calls.contains("TAG=1.27\n"), "{calls}");
    assert!(!calls.contains("DEPLOY_HOST") && !calls.contains("CI_JOB_TOKEN"), "{calls}");
}

#[test]
fn the_gitlab_job_passes_safe_directory_and_no_other_git_setting() {
    let settings = [
        ("GIT_CONFIG_COUNT", "2"),
        ("GIT_CONFIG_KEY_0", "http.extraHeader"),
        ("GIT_CONFIG_VALUE_0", "X-Job: private"),
        ("GIT_CONFIG_KEY_1", "safe.directory"),
        ("GIT_CONFIG_VALUE_1", "/builds/my shop"),
    ];
    let calls = calls("sh", &gitlab_script(), &settings);
    for variable in ["COUNT=1", "KEY_0=safe.directory", "VALUE_0=/builds/my shop"] {
        assert!(calls.contains(&format!("GIT_CONFIG_{variable}\n")), "{calls}");
    }
    assert!(!calls.contains("X-Job"), "{calls}");
}

#[test]
fn only_the_workflow_lets_registries_be_asked() {
    let of_action = calls("bash", &action_step("Check"), &[]);
    assert!(of_action.starts_with("check --images=false "), "{of_action}");
    let of_job = calls("sh", &gitlab_script(), &[]);
    assert!(of_job.starts_with("check --images=false "), "{of_job}");
}

fn gitlab_script() -> String {
    let file = ci_file(".gitlab/swarm-plan.yml");
    let job = file.get("swarm-plan").unwrap();
    ["before_script", "script"].map(|it| script(job.get(it).unwrap())).concat()
}

/// Returns the exit codes of the action's comparison and of the GitLab job.
fn gates(job: &Job) -> [i32; 2] {
    let variables =
        [("SWARM_PLAN_ARGS", "--fail-on warning ."), ("CI_MERGE_REQUEST_DIFF_BASE_SHA", "HEAD")];
    both_jobs(job, ".", &variables).map(|(code, _)| code)
}

/// Returns the exit code and the output of the action and of the GitLab job.
fn both_jobs(job: &Job, folder: &str, variables: &[(&str, &str)]) -> [(i32, String); 2] {
    [job.compare(folder, variables), job.shell("sh", &gitlab_script(), folder, variables)]
}

#[test]
fn a_change_that_docker_refuses_fails_the_job_and_opens_the_comment() {
    let job = Job::new();
    fs::write(job.path("stack.yml"), STACK.replace("1.26", "1.27")).unwrap();
    assert_eq!(gates(&job), [0, 0]);

    let global = STACK.replace("1.26\"", "1.26\", deploy: {mode: global}");
    fs::write(job.path("stack.yml"), global).unwrap();
    assert_eq!(gates(&job), [1, 1]);
    job.run();
    let comment = job.comments().remove(0);
    assert!(comment.lines().nth(1).unwrap().starts_with("### ❌"), "{comment}");
    assert!(!comment.contains('✅'), "{comment}");
}

#[test]
#[ignore = "slow; the gate runs it"]
fn slow_each_job_and_set_of_arguments_has_its_own_comment() {
    let job = Job::new();
    fs::write(job.path("stack.yml"), STACK.replace("1.26", "1.27")).unwrap();
    let steps = [
        ("GITHUB_JOB", "staging"),
        ("GITHUB_JOB", "production"),
        ("SWARM_PLAN_MATRIX", "{\"site\": \"east\"}"),
        ("SWARM_PLAN_ARGS", "stack.yml"),
        ("SWARM_PLAN_ARGS", "stack.yml --strict"),
    ];
    for step in steps.iter().chain(&steps) {
        job.run_with(&[*step]);
    }
    assert_eq!(job.comments().len(), steps.len());
}

/// Returns a job whose branch `docs` only adds a file, while `base` has made a service global.
fn diverged() -> Job {
    let job = Job::new();
    job.git("git branch -m base; git branch docs");
    let global = STACK.replace("1.26\"", "1.26\", deploy: {mode: global}");
    fs::write(job.path("stack.yml"), global).unwrap();
    job.git("git commit -qam global; git checkout -q docs; echo a > README");
    job.git("git add README; git commit -qm docs");
    job.set_event("base", "docs");
    job
}

#[test]
fn changes_of_the_base_branch_are_not_those_of_the_pull_request() {
    let job = diverged();
    job.git("git clone -q --depth 1 --branch docs \"file://$PWD\" .git/shallow");
    for folder in [".", ".git/shallow"] {
        let (code, output) = job.compare(folder, &[]);
        assert!(code == 0 && output.contains("comparing with"), "{folder}: {output}");
    }
    fs::write(job.path("stack.yml"), STACK.replace("api:1\"", "api:1\", deploy: {mode: global}"))
        .unwrap();
    assert_eq!(job.compare(".", &[]).0, 1);
}

#[test]
fn pull_request_target_is_refused_unless_the_pull_request_is_checked_out() {
    let job = diverged();
    // The base ends with the merge of an earlier pull request.
    job.git("git checkout -q -b earlier base; git commit -q --allow-empty -m earlier");
    job.git("git checkout -q base; git merge -q --no-ff -m merge earlier");
    job.set_event("base", "docs");
    let tip = job.git("git rev-parse base");
    let event = [("GITHUB_EVENT_NAME", "pull_request_target"), ("GITHUB_SHA", &tip)];
    let (code, output) = job.compare(".", &event);
    assert!(code == 2 && output.contains("the pull request was not checked"), "{output}");
    job.run_with(&event);
    assert_eq!(job.comments(), [] as [String; 0]);
    for checkout in
        ["git checkout -q docs", "git checkout -q --detach base; git merge -q -m merge docs"]
    {
        job.git(checkout);
        let (code, output) = job.compare(".", &event);
        assert!(code == 0 && output.contains("comparing with"), "{checkout}: {output}");
    }
}

#[test]
fn arguments_can_have_quotes_and_patterns() {
    let script = format!("touch a.yml ./--fix.yml\n{}", action_step("Check"));
    let calls = calls("bash", &script, &[("SWARM_PLAN_ARGS", "*.yml\n-s 'shop'")]);
    assert!(calls.starts_with("check ./--fix.yml a.yml -s shop --images=false "), "{calls}");

    let job = Job::new();
    fs::write(job.path("my nodes.yml"), "nodes: {m1: {role: manager}}\n").unwrap();
    fs::write(job.path("stack.yml"), STACK.replace("1.26", "1.27")).unwrap();
    job.run_with(&[("SWARM_PLAN_ARGS", "st*.yml --nodes \"my nodes.yml\"")]);
    assert!(job.comments()[0].contains("web will restart"), "{:?}", job.comments());
    let (code, output) = job.compare(".", &[("SWARM_PLAN_ARGS", "'stack.yml")]);
    assert!(code == 2 && output.contains("no closing quotation"), "{output}");
}

#[test]
fn no_comment_is_created_if_no_stack_is_touched() {
    let job = Job::new();
    fs::write(job.path("README"), "a").unwrap();
    job.run();
    assert!(job.comments().is_empty(), "{:?}", job.comments());
}

#[test]
fn a_tick_does_not_outlive_a_run_that_fails_or_cannot_compare() {
    let job = Job::new();
    fs::write(job.path("stack.yml"), STACK.replace("1.26", "1.27")).unwrap();
    job.run();
    assert!(job.comments()[0].contains('✅'), "{:?}", job.comments());
    fs::write(job.path("swarm-plan.toml"), "preset = [").unwrap();
    job.run();
    let comment = job.comments().remove(0);
    assert!(comment.contains("could not check") && !comment.contains('✅'), "{comment}");

    fs::remove_file(job.path("swarm-plan.toml")).unwrap();
    let event = json!({ "pull_request": { "number": 7, "base": { "sha": "1".repeat(40) } } });
    fs::write(job.path(".git/event.json"), event.to_string()).unwrap();
    job.run();
    let comment = job.comments().remove(0);
    assert!(comment.contains("could not compare") && !comment.contains('✅'), "{comment}");
}

/// Returns the exit codes of the action's steps and of the GitLab job in a pipeline of the branch `work`.
fn gates_for_what_is_new(job: &Job, only_new: &str) -> [i32; 2] {
    let variables = [
        ("SWARM_PLAN_ONLY_NEW", only_new),
        ("CI_COMMIT_BRANCH", "work"),
        ("CI_DEFAULT_BRANCH", "base"),
    ];
    both_jobs(job, ".", &variables).map(|(code, _)| code)
}

#[test]
fn the_annotations_start_with_what_the_pull_request_adds() {
    let job = Job::new();
    let old = "services:\n  web: {image: 'nginx:1.26', restrat: always}\n";
    fs::write(job.path("stack.yml"), old).unwrap();
    job.git("git commit -qam old; git branch -m base; git checkout -qb work");
    job.set_event("base", "work");
    fs::write(job.path("stack.yml"), format!("{old}  api: {{image: 'nginx:1.26', prots: []}}\n"))
        .unwrap();
    let (code, log) = job.compare(".", &[]);
    let out = &log[log.find("::error").unwrap()..];
    assert_eq!(code, 1);
    assert!(out.find("`prots`").unwrap() < out.find("`restrat`").unwrap(), "{out}");
}

#[test]
fn the_jobs_can_fail_only_for_what_is_new() {
    let job = Job::new();
    let old = "services:\n  web: {image: 'nginx:1.26', restrat: always}\n";
    fs::write(job.path("stack.yml"), old).unwrap();
    job.git("git commit -qam old; git branch -m base; git checkout -qb work; git remote add origin \"$PWD\"");
    job.set_event("base", "work");
    fs::write(job.path("stack.yml"), old.replace("1.26", "1.27")).unwrap();
    assert_eq!(gates_for_what_is_new(&job, "false"), [1, 1]);
    assert_eq!(gates_for_what_is_new(&job, "true"), [0, 0]);
    fs::write(job.path("stack.yml"), old.replace("restrat", "prots: [], restrat")).unwrap();
    assert_eq!(gates_for_what_is_new(&job, "true"), [1, 1]);
}

/// A database that keeps its data, and a service with a password, which is an error.
const WITH_DATABASE: &str = "\
services:
  db:
    image: postgres:16
    environment: {POSTGRES_PASSWORD_FILE: /run/secrets/password}
    secrets: [password]
    volumes: ['data:/var/lib/postgresql/data']
  web:
    image: nginx:1.26
    environment: {MAIL_PASSWORD: Jd6-made-Up27w}
secrets: {password: {external: true}}
volumes: {data: {}}
";

fn with_database() -> Job {
    let job = Job::new();
    fs::write(job.path("stack.yml"), WITH_DATABASE).unwrap();
    job.git("git commit -qam old; git branch -M main; git tag old");
    job.set_event("old", "old");
    job
}

/// Runs both jobs with `only-new` on shallow clones, after two commits of which the first has an `edit` for `sed`.
fn jobs_for(event: &str, reference: &str, edit: &str) -> [(i32, String); 2] {
    let job = with_database();
    let name = reference.rsplit('/').next().unwrap();
    job.git(&format!(
        "git checkout -q --detach; sed -i.old '{edit}' stack.yml; git commit -qam edit
         git commit -q --allow-empty -m more; git update-ref {reference} HEAD
         [ {name} != production ] || git update-ref refs/heads/main HEAD
         for it in github gitlab; do git clone -q --depth 1 --branch {name} \"file://$PWD\" .git/$it; done"
    ));
    let [old, head] = ["old", "HEAD"].map(|it| job.git(&format!("git rev-parse {it}")));
    let before = if event == "push" { old.clone() } else { "0".repeat(40) };
    let (mut json, source, target) = match event {
        "pull_request" => {
            let pull = json!({ "base": { "sha": old }, "head": { "sha": head } });
            (json!({ "pull_request": pull }), "merge_request_event", Some("DIFF_BASE"))
        }
        "merge_group" => (
            json!({ "merge_group": { "base_sha": old } }),
            "merge_request_event",
            Some("TARGET_BRANCH"),
        ),
        "workflow_dispatch" => (json!({}), "web", None),
        _ => (json!({ "before": before }), "push", None),
    };
    json["repository"] = json!({ "default_branch": "main" });
    fs::write(job.path(".git/event.json"), json.to_string()).unwrap();
    let target = target.map(|it| format!("CI_MERGE_REQUEST_{it}_SHA"));
    let mut variables = vec![
        ("SWARM_PLAN_ONLY_NEW", "true"),
        ("GITHUB_EVENT_NAME", event.trim_start_matches("first ")),
        ("GITHUB_REF", reference),
        ("GITHUB_SHA", &head),
        ("CI_PIPELINE_SOURCE", source),
        ("CI_DEFAULT_BRANCH", "main"),
        ("CI_COMMIT_BEFORE_SHA", &before),
    ];
    match &target {
        Some(name) => variables.push((name, &old)),
        None => variables
            .extend(reference.strip_prefix("refs/heads/").map(|it| ("CI_COMMIT_BRANCH", it))),
    }
    [
        job.compare(".git/github", &variables),
        job.shell("sh", &gitlab_script(), ".git/gitlab", &variables),
    ]
}

#[test]
fn both_jobs_give_one_verdict_for_every_event() {
    for (event, reference, base, has_change) in Sweep::one_in(4).of([
        ("pull_request", "refs/heads/topic", "the base of the merge", true),
        ("merge_group", "refs/heads/queue", "the base of the merge", true),
        ("push", "refs/heads/main", "before the push", true),
        ("push", "refs/heads/production", "before the push", true),
        ("push", "refs/heads/topic", "shared with the default branch", true),
        ("first push", "refs/heads/topic", "shared with the default branch", true),
        ("first push", "refs/tags/v1", "shared with the default branch", true),
        ("workflow_dispatch", "refs/heads/topic", "shared with the default branch", true),
        ("workflow_dispatch", "refs/heads/main", "this commit itself", false),
    ]) {
        for (edit, fails) in [("s/1.26/1.27/", false), ("s/:16/:17/", has_change)] {
            for (code, log) in jobs_for(event, reference, edit) {
                let found = (code, log.contains("image-major-jump"), log.contains(base));
                // Without a change, the job still warns about a commit that failed it.
                assert_eq!(
                    found,
                    (i32::from(fails), edit.contains(":17"), true),
                    "{event} {reference} {edit}\n{log}"
                );
            }
        }
    }
}

/// Runs both jobs on shallow clones, for a push to `main` of what the shell `commands` commit. `in_clone` runs in each.
fn push(job: &Job, commands: &str, in_clone: &str) -> [(i32, String); 2] {
    let before = job.git("git rev-parse HEAD");
    job.git(&format!(
        "{commands}; rm -rf .git/github .git/gitlab
         for it in github gitlab; do git clone -q --depth 1 \"file://$PWD\" .git/$it; (cd .git/$it; {in_clone}); done"
    ));

    let event = json!({ "before": before, "repository": { "default_branch": "main" } });
    fs::write(job.path(".git/event.json"), event.to_string()).unwrap();
    let variables = [
        ("SWARM_PLAN_ONLY_NEW", "true"),
        ("GITHUB_EVENT_NAME", "push"),
        ("GITHUB_REF", "refs/heads/main"),
        ("CI_PIPELINE_SOURCE", "push"),
        ("CI_COMMIT_BRANCH", "main"),
        ("CI_DEFAULT_BRANCH", "main"),
        ("CI_COMMIT_BEFORE_SHA", &before),
    ];
    let action = action_step("Fetch") + &action_step("Check");
    [
        job.shell("bash", &action, ".git/github", &variables),
        job.shell("sh", &gitlab_script(), ".git/gitlab", &variables),
    ]
}

#[test]
fn a_good_push_and_the_revert_of_a_refused_one_pass() {
    let job = with_database();
    for (commands, expected, words) in [
        ("sed -i.old s/1.26/1.27/ stack.yml; git commit -qam good", 0, "web will restart"),
        ("sed -i.old s/:16/:17/ stack.yml; git commit -qam bad", 1, "error: PostgreSQL"),
        ("git revert --no-edit HEAD", 0, "probably never ran"),
    ] {
        for (code, log) in push(&job, commands, ":") {
            assert!(code == expected && log.contains(words), "{commands}: {code}\n{log}");
        }
    }
}

#[test]
fn a_forced_push_is_compared_with_the_commit_that_it_replaces() {
    let job = with_database();
    let upgrade = ":17 # swarm-plan: ignore[image-major-jump: 17] migrated";
    fs::write(job.path("stack.yml"), WITH_DATABASE.replace(":16", upgrade)).unwrap();
    job.git("git commit -qam upgrade");
    for (code, log) in push(&job, "git reset -q --hard old", ":") {
        assert!(code == 1 && log.contains("error: PostgreSQL"), "{log}");
    }
}

#[test]
fn the_summary_has_the_reason_for_a_missing_base() {
    let job = Job::new();
    let jobs =
        push(&job, "git commit -q --allow-empty -m more", "git remote set-url origin absent");
    assert_eq!(jobs.map(|(code, _)| code), [0, 0]);

    let summary = fs::read_to_string(job.path(".git/summary.md")).unwrap();
    assert!(summary.contains("does not appear to be a git repository"), "{summary}");
    assert!(!summary.contains('✅'), "{summary}");
}

#[test]
fn the_action_reads_a_checkout_of_another_user() {
    const OTHER_OWNER: &str = "GIT_TEST_ASSUME_DIFFERENT_OWNER";

    let job = Job::new();
    fs::write(job.path("stack.yml"), STACK.replace("1.26", "1.27")).unwrap();
    let (code, log) =
        job.compare(".", &[(OTHER_OWNER, "1"), ("SWARM_PLAN_VARIABLES", OTHER_OWNER)]);
    assert!(code == 0 && log.contains("web will restart"), "{log}");
}

#[test]
fn the_comment_has_each_finding_once_at_the_level_of_its_annotation() {
    let job = with_database();
    fs::write(job.path("stack.yml"), WITH_DATABASE.replace(":16", ":17")).unwrap();
    for (only_new, old) in [("true", 0), ("false", 1)] {
        let (code, log) = job.run_with(&[("SWARM_PLAN_ONLY_NEW", only_new)]);
        let comment = job.comments().remove(0);
        let counts =
            ["###", "### ❌", "❌ **PostgreSQL 17", "warning", "`MAIL_PASSWORD` contains", "Jd6-"];
        assert_eq!(counts.map(|it| comment.matches(it).count()), [1, 1, 1, 0, old, 0], "{comment}");
        let annotations = ["::error ", "::warning "].map(|it| log.matches(it).count());
        assert_eq!((code, annotations), (1, [1 + old, 0]), "{log}");
    }
}

#[test]
#[ignore = "slow; the gate runs it"]
fn slow_the_heading_has_a_cross_if_and_only_if_the_job_fails() {
    let job = with_database();
    let run = |only_new| {
        let (code, _) = job.run_with(&[("SWARM_PLAN_ONLY_NEW", only_new)]);
        let comment = job.comments().remove(0);
        assert_eq!(comment.contains("### ❌"), code == 1, "{comment}");
        assert!(!comment.contains("--fail-on"), "{comment}");
        code
    };
    fs::write(job.path("stack.yml"), WITH_DATABASE.replace("1.26", "1.27")).unwrap();
    assert_eq!(["true", "false"].map(run), [0, 1]);
    fs::write(job.path("stack.yml"), WITH_DATABASE.replace("Up27w", "Ok35z")).unwrap();
    assert_eq!(run("true"), 1);
    let refused = WITH_DATABASE.replace("    volumes", "    volumez");
    fs::write(job.path("stack.yml"), &refused).unwrap();
    job.git("git commit -qam refused");
    job.set_event("HEAD", "HEAD");
    fs::write(job.path("stack.yml"), refused.replace("1.26", "1.27")).unwrap();
    assert_eq!(["true", "false"].map(run), [0, 1]);
}

#[test]
fn the_gitlab_job_gives_diff_its_own_arguments() {
    let job = Job::new();
    fs::write(job.path("stack.yml"), STACK.replace("1.26", "1.27")).unwrap();
    for (args, expected) in [("", 0), ("--exit-code", 1), ("--wrong", 2)] {
        let variables =
            [("CI_MERGE_REQUEST_DIFF_BASE_SHA", "HEAD"), ("SWARM_PLAN_DIFF_ARGS", args)];
        let (code, log) = job.shell("sh", &gitlab_script(), ".", &variables);
        assert_eq!(code, expected, "{log}");
        fs::remove_file(job.path("swarm-plan.xml")).unwrap();
    }
}

#[test]
fn other_actions_are_pinned_to_commits() {
    let action = fs::read_to_string(root().join("action.yml")).unwrap();
    let used: Vec<_> = action
        .lines()
        .filter_map(|it| it.split_once("uses: ")?.1.split(['@', ' ']).nth(1))
        .collect();
    assert_ne!(used, [] as [&str; 0]);
    for revision in used {
        assert!(
            revision.len() == 40 && revision.bytes().all(|it| it.is_ascii_hexdigit()),
            "{revision}"
        );
    }
}
