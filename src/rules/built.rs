//! Whether the repository builds the image of a service.

use swarm_plan_core::image::repository;
use swarm_plan_core::stack::{Service, Stack, placeholder};

/// Whether the stack, a script or a workflow builds the image of a service.
pub(super) fn is_built(service: &Service, stack: &Stack) -> bool {
    let Some(image) = &service.image else { return false };
    let image = placeholder::replace(&image.value, "*");
    let mut built = stack.surroundings.built_images.iter();
    stack.images.is_built(service) || built.any(|it| is_same(it, repository(&image)))
}

/// Whether two names without tags mean the same image. `*` stands for an unknown part. The registry and the
/// owner may be unknown, but not all of the last part.
fn is_same(built: &str, used: &str) -> bool {
    // Scripts mark their variables with characters that no image name has.
    let is_open = |it: &str| it.contains('*') || !it.is_ascii();
    let (Some((builder, program)), Some((owner, name))) =
        (built.rsplit_once('/'), used.rsplit_once('/'))
    else {
        return built == used && !is_open(used);
    };
    let is_named = match program.split_once('*').zip(program.rsplit_once('*')) {
        Some(((start, _), (_, end))) => {
            start.len() + end.len() > 1 && name.starts_with(start) && name.ends_with(end)
        }
        None => program == name,
    };
    is_named && (builder == owner || is_open(builder) || is_open(owner))
}

#[cfg(test)]
mod tests {
    use super::is_same;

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
