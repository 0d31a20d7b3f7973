//! The logins to registries that precede a deploy, and which of them expire.

use swarm_plan_core::image::facts::Expiry;

/// The variables of GitLab and the expressions of GitHub whose token ends with the job. The variable `GITHUB_TOKEN` alone
/// can hold a personal token.
const JOB_TOKENS: [&str; 5] = [
    "CI_JOB_TOKEN",
    "CI_REGISTRY_PASSWORD",
    "CI_BUILD_TOKEN",
    "secrets.GITHUB_TOKEN",
    "github.token",
];

/// The user names with which cloud registries take only temporary passwords.
const ECR_USER: &str = "AWS";
const GOOGLE_USER: &str = "oauth2accesstoken";
const AZURE_USER: &str = "00000000-0000-0000-0000-000000000000";

/// A `docker login` that precedes a deploy.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DockerLogin {
    /// The registry as written, `docker.io` if the command names none, or `None` if it is not known.
    pub registry: Option<String>,
    /// The user name, if it is known.
    pub user: Option<String>,
    /// Why the password expires. `None` if nothing shows that, or if the login belongs to another job.
    pub expiry: Option<Expiry>,
    /// The machine whose Docker client stores the credentials. `None` is the one that runs the script.
    pub machine: Option<String>,
}

impl DockerLogin {
    /// Creates a login. Only the names of the variables in `password` matter, and it is not kept.
    pub fn new(registry: Option<String>, user: Option<String>, password: &str) -> Self {
        let expiry = match user.as_deref() {
            Some(ECR_USER) => Some(Expiry::Ecr),
            Some(GOOGLE_USER) => Some(Expiry::Google),
            Some(AZURE_USER) => Some(Expiry::Azure),
            _ => job_token(password),
        };
        Self { registry, user, expiry, machine: None }
    }

    /// Creates the login that the tool of a cloud makes to one of its registries.
    pub fn of_cloud(expiry: Expiry) -> Self {
        Self { registry: None, user: None, expiry: Some(expiry), machine: None }
    }
}

fn job_token(password: &str) -> Option<Expiry> {
    let mut names = password.split(|it: char| !it.is_ascii_alphanumeric() && !"_.".contains(it));
    let token = names.find(|name| JOB_TOKENS.iter().any(|it| it.eq_ignore_ascii_case(name)))?;
    Some(Expiry::JobToken(token.to_owned()))
}
