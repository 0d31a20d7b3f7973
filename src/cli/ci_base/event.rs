//! Reads the event that has started a job of GitHub Actions or GitLab CI.

use std::{env, fs};

use serde_json::Value;

/// What both systems say about an event. Commits are hashes, which the clone may lack.
#[derive(Debug, Default)]
pub(super) struct CiEvent {
    /// The commit into which a pull request or a merge queue is to be merged.
    pub target: Option<String>,
    /// The last commit of a pull request.
    pub head: Option<String>,
    /// The commit that the system checks out by default.
    pub commit: Option<String>,
    /// Whether that is the base branch, and not the pull request.
    pub checks_out_target: bool,
    pub is_push: bool,
    /// The commit of the branch before a push; `None` for a new branch.
    pub before: Option<String>,
    pub branch: Option<String>,
    pub default_branch: Option<String>,
    pub is_protected: bool,
    /// The URL that shows a file if a commit and a path follow it.
    pub blob_url: Option<String>,
}

/// Returns a variable of the process, unless it is empty.
pub(in crate::cli) fn variable(name: &str) -> Option<String> {
    env::var(name).ok().filter(|it| !it.is_empty())
}

/// Both systems write zeros for no commit.
fn commit(text: Option<String>) -> Option<String> {
    text.filter(|hash| !hash.starts_with('-') && hash.bytes().any(|digit| digit != b'0'))
}

impl CiEvent {
    /// Reads the variables of the job, and the JSON file in which GitHub describes the event.
    pub(super) fn of_github() -> Self {
        let bytes = variable("GITHUB_EVENT_PATH").and_then(|it| fs::read(it).ok());
        let json: Value = serde_json::from_slice(&bytes.unwrap_or_default()).unwrap_or_default();
        let field = |pointer| json.pointer(pointer).and_then(Value::as_str).map(str::to_owned);
        let name = variable("GITHUB_EVENT_NAME").unwrap_or_default();
        let reference = variable("GITHUB_REF").or_else(|| field("/ref")).unwrap_or_default();

        Self {
            target: commit(
                field("/pull_request/base/sha").or_else(|| field("/merge_group/base_sha")),
            ),
            head: field("/pull_request/head/sha"),
            commit: variable("GITHUB_SHA"),
            checks_out_target: name == "pull_request_target",
            is_push: name == "push",
            before: commit(field("/before")),
            branch: reference.strip_prefix("refs/heads/").map(str::to_owned),
            default_branch: field("/repository/default_branch"),
            blob_url: variable("GITHUB_SERVER_URL")
                .zip(variable("GITHUB_REPOSITORY"))
                .map(|(server, repository)| format!("{server}/{repository}/blob")),
            is_protected: variable("GITHUB_REF_PROTECTED").is_some_and(|it| it == "true"),
        }
    }

    /// Describes the event that has started a GitLab CI job, from the predefined variables of the job.
    pub(super) fn of_gitlab() -> Self {
        // Only pipelines for merged results and merge trains have the first two.
        let head = variable("CI_MERGE_REQUEST_SOURCE_BRANCH_SHA");
        let target = variable("CI_MERGE_REQUEST_TARGET_BRANCH_SHA");

        Self {
            target: commit(target.or_else(|| variable("CI_MERGE_REQUEST_DIFF_BASE_SHA"))),
            head,
            is_push: variable("CI_PIPELINE_SOURCE").is_some_and(|it| it == "push"),
            before: commit(variable("CI_COMMIT_BEFORE_SHA")),
            branch: variable("CI_COMMIT_BRANCH"),
            default_branch: variable("CI_DEFAULT_BRANCH"),
            blob_url: variable("CI_PROJECT_URL").map(|it| it + "/-/blob"),
            is_protected: variable("CI_COMMIT_REF_PROTECTED").is_some_and(|it| it == "true"),
            ..Self::default()
        }
    }
}
