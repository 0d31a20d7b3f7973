//! The type of a token in words, such as "GitHub personal access token".

use swarm_plan_core::secret::{Leak, LeakKind};

/// The issuers whose name is not their ID with a capital letter. An empty name is left out.
const ISSUERS: &[(&str, &str)] = &[
    ("1password", "1Password"),
    ("age", "age"),
    ("aws", "AWS"),
    ("circleci", "CircleCI"),
    ("crates-io", "crates.io"),
    ("deepseek", "DeepSeek"),
    ("defined-networking", "Defined Networking"),
    ("digitalocean", "DigitalOcean"),
    ("dingtalk", "DingTalk"),
    ("docker-hub", "Docker Hub"),
    ("docker-swarm", "Docker Swarm"),
    ("easypost", "EasyPost"),
    ("elevenlabs", "ElevenLabs"),
    ("flyio", "Fly.io"),
    ("generic", ""),
    ("github", "GitHub"),
    ("gitlab", "GitLab"),
    ("hubspot", "HubSpot"),
    ("huggingface", "Hugging Face"),
    ("jfrog", "JFrog"),
    ("langsmith", "LangSmith"),
    ("launchdarkly", "LaunchDarkly"),
    ("maxmind", "MaxMind"),
    ("newrelic", "New Relic"),
    ("ngrok", "ngrok"),
    ("npm", "npm"),
    ("nuget", "NuGet"),
    ("nvidia", "NVIDIA"),
    ("openai", "OpenAI"),
    ("openrouter", "OpenRouter"),
    ("openshift", "OpenShift"),
    ("planetscale", "PlanetScale"),
    ("posthog", "PostHog"),
    ("pypi", "PyPI"),
    ("rabbitmq", "RabbitMQ"),
    ("readme", "ReadMe"),
    ("rubygems", "RubyGems"),
    ("sendgrid", "SendGrid"),
    ("sonarqube", "SonarQube"),
    ("uptimerobot", "UptimeRobot"),
    ("webhook", ""),
    ("wecom", "WeCom"),
    ("wireguard", "WireGuard"),
    ("xai", "xAI"),
    ("zerotier", "ZeroTier"),
];

/// The words in the IDs of types that are written in another way. An empty one only tells two formats of a type apart.
const WORDS: &[(&str, &str)] = &[
    ("acl", "ACL"),
    ("ad", "AD"),
    ("aio", "AIO"),
    ("api", "API"),
    ("artifactory", "Artifactory"),
    ("authtoken", "auth token"),
    ("bedrock", "Bedrock"),
    ("ca", "CA"),
    ("ci", "CI"),
    ("devops", "DevOps"),
    ("erlang", "Erlang"),
    ("fernet", "Fernet"),
    ("hec", "HEC"),
    ("id", "ID"),
    ("json", ""),
    ("jwt", "JSON Web Token"),
    ("line", ""),
    ("mws", "MWS"),
    ("oauth", "OAuth"),
    ("pat", "personal access token"),
    ("routable", ""),
    ("sas", "SAS"),
    ("scim", "SCIM"),
    ("sid", "SID"),
    ("spaces", "Spaces"),
    ("teams", "Teams"),
    ("url", "URL"),
    ("v2", ""),
];

/// Names the type of a token. Returns `None` for another secret, or if the format says too little.
pub(super) fn token_type(leak: &Leak) -> Option<String> {
    let LeakKind::Token { provider, kind } = leak.kind else { return None };
    // Any 40 characters have this format, such as the `SECRET_KEY` of Django or of MinIO.
    if (provider, kind) == ("aws", "secret-access-key") && !names_aws(leak) {
        return None;
    }

    let issuer = spelling(ISSUERS, provider).map_or_else(|| capitalized(provider), str::to_owned);
    let words = kind.split('-').map(|it| spelling(WORDS, it).unwrap_or(it));
    let words = [issuer.as_str()].into_iter().chain(words).filter(|it| !it.is_empty());
    Some(words.collect::<Vec<_>>().join(" "))
}

fn names_aws(leak: &Leak) -> bool {
    let name = leak.name.as_deref().unwrap_or_default().to_ascii_lowercase();
    name.split(['_', '.', '-']).any(|it| it.starts_with("aws") || it.starts_with("amazon"))
}

fn capitalized(id: &str) -> String {
    let (initial, rest) = id.split_at_checked(1).unwrap_or_default();
    initial.to_ascii_uppercase() + rest
}

fn spelling(table: &[(&str, &'static str)], id: &str) -> Option<&'static str> {
    table.iter().find(|(known, _)| *known == id).map(|(_, words)| *words)
}
