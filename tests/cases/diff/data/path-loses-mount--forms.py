"""A path and its mount can each move away from the other. The change gets one warning, and none if both move."""
from edits import diff_of, web

DATA = web("environment: {UPLOADS: /srv/uploads}", 'volumes: ["files:/srv/uploads"]') + "volumes: {files: {}}\n"
for edit in (("S: /srv", "S: /opt"), ("files:/srv", "files:/opt"), ('"files:/srv/uploads"', "")):
    diff_of(DATA, *edit).says("data-left-behind").lacks("path-misses-mount")
diff_of(DATA, "/srv", "/opt").verdict("✓")
diff_of(DATA, "S: /srv/uploads", "S: '${UPLOADS}'").lacks("data-left-behind")
diff_of(DATA.replace("UPLOADS", "CACHE_DIR"), "R: /srv", "R: /opt").verdict("✓")

FILE = web("command: serve --config /etc/shop/main.yml", "configs: [{source: main, target: /etc/shop/main.yml}]")
FILE += "configs: {main: {external: true}}\n"
diff_of(FILE, "config /etc/shop/main", "config /etc/shop/other").says("`--config` will name").says("1 warning")
diff_of(FILE, "target: /etc/shop", "target: /opt").says("but its file is").says("1 warning")
diff_of(FILE.replace("--config ", ""), "main.yml}", "other.yml}").verdict("✓")
