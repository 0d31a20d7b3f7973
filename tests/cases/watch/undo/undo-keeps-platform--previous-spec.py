"""A rollback restores the platform filter and the registry login of the previous spec. Setting the image restores neither."""
from mocks import Engine, run
from releases import crash_loop, release

for image, architecture, undo in (
    ("registry.example.org/till:1.1", "arm64", "service rollback"),
    ("other.example.org/till:1.1", "amd64", "service rollback"),
    ("registry.example.org/till:1.1", "amd64", "service update --image .* --no-resolve-image"),
):
    engine = Engine()
    engine.deploy("services: {till: {image: 'registry.example.org/till:1.0'}}", running=False)
    template = release(engine, "shop_till", image, "paused")
    template["Placement"] = {"Platforms": [{"Architecture": architecture, "OS": "linux"}]}
    crash_loop(engine, "shop_till")
    run("watch shop").exits(1).says(f"To undo it: docker {undo}")
