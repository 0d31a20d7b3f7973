//! The images that the scripts and workflows of a repository build.

use std::path::PathBuf;
use std::sync::Arc;

use crate::image::dockerfile::DockerfileVariables;
use crate::image::{image_repository_name, tag};

/// One name that a build gives to its image.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ImageBuild {
    /// The name and the tag, with `*` for each unknown part.
    pub image: String,
    /// `None` if the Dockerfile or the stage is unknown.
    pub recipe: Option<Recipe>,
    /// The absolute path of the build context, if it is known.
    pub context: Option<PathBuf>,
}

/// The input of a build.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Recipe {
    /// The absolute path.
    pub dockerfile: PathBuf,
    /// The stage, if it is not the last one.
    pub target: Option<String>,
    pub arguments: DockerfileVariables,
}

/// What the scripts of a repository prepare for one stack, mainly its images.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Builds {
    /// The builds of all scripts.
    pub all: Arc<Vec<ImageBuild>>,
    /// The images that any script pushes, without their tags, and with `*` for each unknown part.
    pub pushed: Arc<Vec<String>>,
    /// The images that the deploy itself builds under a fixed tag, and that nothing pushes.
    pub unpushed: Vec<String>,
    /// Like `unpushed`, for the scripts outside the deploy. Empty if any script runs `docker service update`.
    pub unpushed_elsewhere: Vec<String>,
    /// The images that the deploy builds, and that nothing brings to another node, with `*` for each unknown part.
    pub undistributed: Vec<String>,
    /// The full names of the services that the deploy also updates by command, with `*` for each unknown part.
    pub updated_services: Vec<String>,
    /// What any script creates: `secret`, `config` or `network`, and the name with `*` for each unknown part.
    pub created: Arc<Vec<(&'static str, String)>>,
    /// The secrets and configs that the deploy first removes and creates again.
    pub recreated: Vec<RecreatedObject>,
    /// The networks that the deploy first creates.
    pub networks: Vec<ScriptedNetwork>,
    /// The NFS and SMB volumes that the deploy first creates, and that no command creates on another node.
    pub network_volumes: Vec<ScriptedVolume>,
    /// The volumes that the deploy removes, or lets a container write to, with `*` for each unknown part.
    pub changed_volumes: Vec<String>,
    /// Whether every deploy runs the Docker client on a machine outside the swarm.
    pub has_remote_client: bool,
    /// The unknown program that runs the deploy in place of `docker`. It might rename configs and secrets.
    pub wrapper: Option<String>,
    /// The name of each network that any script creates, with the number of addresses if `--subnet` states it.
    pub network_sizes: Arc<Vec<(String, Option<u64>)>>,
    /// The overlay networks that any script creates, with their MTUs.
    pub network_mtus: Arc<Vec<ScriptedMtu>>,
    /// The names, without directories, of the files that any script edits or renders, with `*` for each unknown part.
    pub rewritten: Arc<Vec<String>>,
}

/// A network that a deploy script creates with `docker network create`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ScriptedNetwork {
    pub name: String,
    /// The script and the line, such as `deploy.sh:3`.
    pub location: String,
    /// Whether it exists on only one node, as a bridge does without `--scope swarm`.
    pub is_local: bool,
    /// The known values of `--subnet`, if it is an overlay network.
    pub subnets: Vec<String>,
    /// Whether the deploy only follows if the command has succeeded. Otherwise the network may exist in another form.
    pub is_certain: bool,
    /// Whether it has the label by which a stack takes it for its own.
    pub has_stack_label: bool,
}

/// The MTU with which a script creates an overlay network.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ScriptedMtu {
    pub network: String,
    /// The script and the line, such as `deploy.sh:3`.
    pub location: String,
    /// `None` if it is not known.
    pub mtu: Option<u32>,
}

impl ScriptedMtu {
    /// The driver option for the MTU. It specifies the MTU of the nodes' network, not of the overlay.
    pub const OPTION: &str = "com.docker.network.driver.mtu";
    /// The MTU that Docker assumes for the nodes' network by default.
    pub const DEFAULT: u32 = 1500;
}

/// A volume that a deploy script creates with `docker volume create`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ScriptedVolume {
    pub name: String,
    /// The script and the line, such as `deploy.sh:3`.
    pub location: String,
}

/// A secret or a config that a deploy script removes, and then creates again under the same name.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RecreatedObject {
    /// `secret` or `config`.
    pub kind: &'static str,
    /// Its name in the swarm.
    pub name: String,
    /// The script and the line of the removal, such as `deploy.sh:3`.
    pub location: String,
    /// The files that have its content, relative to the root of the repository.
    pub files: Vec<String>,
    /// The full names of the services that the script removes or detaches first, with `*` for each unknown part.
    pub released_services: Vec<String>,
}

impl Builds {
    /// Whether a script may change the file at a path before it is deployed.
    pub fn rewrites(&self, path: &str) -> bool {
        let name = path.rsplit(['/', '\\']).next().unwrap_or(path);
        self.rewritten.iter().any(|it| may_equal(it, name))
    }

    /// Returns the builds of an image, whatever their tags are. `*` stands for an unknown part.
    pub fn of<'a>(&'a self, image: &'a str) -> impl Iterator<Item = &'a ImageBuild> + Clone {
        self.all
            .iter()
            .filter(|it| is_same(image_repository_name(&it.image), image_repository_name(image)))
    }

    /// Returns the builds that can give an image its tag.
    pub fn with_tag_of<'a>(&'a self, image: &'a str) -> impl Iterator<Item = &'a ImageBuild> {
        self.of(image).filter(|it| may_equal(tag_of(&it.image), tag_of(image)))
    }

    /// Whether a script may push an image, with any tag.
    pub fn pushes(&self, image: &str) -> bool {
        self.pushed.iter().any(|it| may_equal(it, image_repository_name(image)))
    }

    /// Returns the recipe of an image, unless the builds that can give it its tag disagree.
    pub fn recipe<'a>(&'a self, image: &'a str) -> Option<&'a Recipe> {
        let mut recipes = self.with_tag_of(image).filter_map(|it| it.recipe.as_ref());
        let first = recipes.next()?;
        recipes
            .all(|it| it.dockerfile == first.dockerfile && it.target == first.target)
            .then_some(first)
    }

    /// Whether only the node that runs the deploy gets an image. `*` stands for an unknown part.
    pub fn stays_on_one_node(&self, image: &str) -> bool {
        let is_it = |built: &String| {
            is_same(image_repository_name(built), image_repository_name(image))
                && may_equal(tag_of(built), tag_of(image))
        };
        self.undistributed.iter().any(is_it) && !self.pushes(image)
    }

    /// Whether the deploy builds an image again, but leaves the service with this key on the old one.
    pub fn misses(&self, image: &str, service: &str) -> bool {
        has_image(&self.unpushed, image) && !self.updates(service)
    }

    /// Like [`Self::misses`], for an image that another script builds, as `build.sh` does for `deploy.sh`.
    pub fn misses_build_elsewhere(&self, image: &str, service: &str) -> bool {
        // Between the two scripts, a person can push `acme/shop`, or raise the version of `shop:1.4`.
        let may_be_pushed = image.contains('/');
        let has_version = tag_of(image).contains(|it: char| it.is_ascii_digit());
        if may_be_pushed || has_version {
            return false;
        }
        has_image(&self.unpushed_elsewhere, image) && !self.updates(service)
    }

    /// Whether the deploy also updates the service with this key by command.
    fn updates(&self, service: &str) -> bool {
        let name = format!("*_{service}");
        self.updated_services.iter().any(|it| may_equal(it, &name))
    }
}

fn has_image(images: &[String], image: &str) -> bool {
    images.iter().any(|it| {
        image_repository_name(it) == image_repository_name(image) && tag_of(it) == tag_of(image)
    })
}

/// Returns the tag of an image, which is `latest` if it has none.
pub fn tag_of(image: &str) -> &str {
    tag(image).unwrap_or("latest")
}

/// Whether two names from scripts may be the same, if `*` stands for a part that is unknown, such as a variable.
///
/// For example, `web-*` may be `web-1`, but not `worker-*`. Only the text before the first `*` and after the last one
/// is compared.
pub fn may_equal(one: &str, other: &str) -> bool {
    fn ends(text: &str) -> (&str, &str) {
        (text.split('*').next().unwrap_or(text), text.rsplit('*').next().unwrap_or(text))
    }

    let fits = |pattern: &str, text: &str| {
        let (start, end) = ends(pattern);
        text.starts_with(start) && text.ends_with(end)
    };

    match (one.contains('*'), other.contains('*')) {
        (false, false) => one == other,
        (true, false) => fits(one, other),
        (false, true) => fits(other, one),
        (true, true) => {
            let (start, end) = ends(one);
            let (other_start, other_end) = ends(other);
            (start.starts_with(other_start) || other_start.starts_with(start))
                && (end.ends_with(other_end) || other_end.ends_with(end))
        }
    }
}

/// Whether two names without tags mean the same image. `*` stands for an unknown part. The registry and the
/// owner may be unknown, but not all of the last part.
fn is_same(built: &str, used: &str) -> bool {
    let is_open = |it: &str| it.contains('*');
    let (Some((builder, program)), Some((owner, name))) =
        (built.rsplit_once('/'), used.rsplit_once('/'))
    else {
        return built == used && !is_open(used);
    };

    may_be_name(program, name) && (builder == owner || is_open(builder) || is_open(owner))
}

/// Whether a `name` is the `pattern`, or has its text before the first `*` and after the last one.
fn may_be_name(pattern: &str, name: &str) -> bool {
    /// A single known character, such as the dash in `*-`, fits too many names.
    const FEWEST_KNOWN: usize = 2;

    let Some((start, rest)) = pattern.split_once('*') else { return pattern == name };
    let end = rest.rsplit('*').next().unwrap_or_default();
    start.len() + end.len() >= FEWEST_KNOWN && name.starts_with(start) && name.ends_with(end)
}

#[cfg(test)]
mod tests {
    use super::{is_same, may_equal};

    #[test]
    fn unknown_parts_match_anything() {
        assert!(
            may_equal("web-*", "web-1") && may_equal("*", "latest") && may_equal("*_web", "shop_*")
        );
        assert!(
            !may_equal("web-*", "worker-*")
                && !may_equal("1", "2")
                && !may_equal("*_web", "shop_db")
        );
    }

    #[test]
    fn the_last_part_of_a_name_must_agree() {
        for (built, used, expected) in [
            ("shop", "shop", true),
            ("hub.example/*/api", "hub.example/shop/api", true),
            ("hub.example/shop/api", "*/api", true),
            ("*/shop-*", "hub.example/shop-api", true),
            ("hub.example/*", "hub.example/other/tool", false),
            ("hub.example/shop/api", "hub.example/other/api", false),
            ("*/postgres", "postgres", false),
            ("*", "*", false),
        ] {
            assert_eq!(is_same(built, used), expected, "{built} and {used}");
        }
    }
}
