//! The tools that deploy stacks, and the flags of a deploy.

/// The program that deploys a stack.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum Tool {
    /// `docker stack deploy`.
    #[default]
    Docker,
    /// `docker compose config | docker stack deploy -c -`.
    ComposeConfig,
    Portainer,
    Dokploy,
    Komodo,
    SwarmCd,
    DocoCd,
    Ansible,
}

impl Tool {
    /// Every tool.
    pub(crate) const ALL: [Self; 8] = [
        Self::Docker,
        Self::ComposeConfig,
        Self::Portainer,
        Self::Dokploy,
        Self::Komodo,
        Self::SwarmCd,
        Self::DocoCd,
        Self::Ansible,
    ];

    /// The name of the tool in the settings and in JSON.
    pub(crate) fn word(self) -> &'static str {
        match self {
            Self::Docker => "docker",
            Self::ComposeConfig => "compose-config",
            Self::Portainer => "portainer",
            Self::Dokploy => "dokploy",
            Self::Komodo => "komodo",
            Self::SwarmCd => "swarm-cd",
            Self::DocoCd => "doco-cd",
            Self::Ansible => "ansible",
        }
    }
}

/// The flags of `docker stack deploy` that change its result. `None` means that a flag is not given.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Flags {
    pub prune: Option<bool>,
    pub resolve_image: Option<ResolveImage>,
    pub with_registry_auth: Option<bool>,
}

impl Flags {
    /// Takes the flags that are not given from a weaker source.
    pub(crate) fn or(self, weaker: Self) -> Self {
        Self {
            prune: self.prune.or(weaker.prune),
            resolve_image: self.resolve_image.or(weaker.resolve_image),
            with_registry_auth: self.with_registry_auth.or(weaker.with_registry_auth),
        }
    }

    /// Whether the deploy removes the services that are no longer in the stack file.
    pub(crate) fn prunes(self) -> bool {
        self.prune.unwrap_or_default()
    }

    /// Whether the client looks up the digest of every image, which is its default.
    pub(crate) fn resolves_all_images(self) -> bool {
        self.resolve_image.unwrap_or_default() == ResolveImage::Always
    }
}

/// When the client asks the registry for the digest of a tag.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, clap::ValueEnum)]
pub(crate) enum ResolveImage {
    /// For each image
    #[default]
    Always,
    /// Only for an image other than the one that runs
    Changed,
    /// For no image
    Never,
}
