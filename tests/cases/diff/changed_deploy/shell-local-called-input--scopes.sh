# An edited assignment leaves the change unchecked exactly if Bash passes its value to Docker.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    environment: {AREA: '${AREA}', ZONE: '${ZONE}'}
END
printf '#!/bin/sh\necho "$@"\n' | put "$HOME/bin/lookup"
printf '#!/bin/sh\nprintenv ZONE\n' | put "$HOME/bin/docker"
chmod +x "$HOME"/bin/*

while read -r line; do
    put deploy.sh <<'END'
#!/bin/bash
area() { local value; value=$(lookup area); export AREA="$value"; }
release() { docker stack deploy -c stack.yml shop; }
area
export ZONE=$(lookup usual)
END
    echo "$line" >> deploy.sh
    put other.sh <<'END'
#!/bin/bash
export ZONE=$(lookup first)
END
    { cat other.sh; echo 'lookup "$ZONE" > /dev/null'; } > notify.sh
    chmod +x other.sh notify.sh
    commit
    sed -i 's/first/second/' deploy.sh other.sh notify.sh

    echo "$line"
    run diff HEAD
    if [ "$(PATH="$HOME/bin:$PATH" bash deploy.sh)" = second ]; then
        says 'variable .ZONE.'; verdict '?'
    else
        verdict ✓
    fi
done <<'END'
f() { local ZONE; ZONE=$(lookup first); }; f; release
f() { local ZONE; ZONE=$(lookup first); release; }; f
f() { ZONE=$(lookup first); local ZONE; }; f; release
f() { declare ZONE=$(lookup first); }; f; release
f() { declare -g ZONE=$(lookup first); }; f; release
f() { local value=$(lookup first); g; }; g() { ZONE=$value; }; f; release
f() { local value=$(lookup first); copy=$value; }; f; ZONE=$copy; release
f() { local value=$(lookup first); echo "$value"; }; ZONE=$(f); release
f() { local ZONE=$(lookup first); "$@"; }; f release
(ZONE=$(lookup first)); release
(ZONE=$(lookup first); release)
bash -c 'export ZONE=$(lookup first)'; release
./other.sh; release
bash notify.sh; release
source notify.sh; release
. ./other.sh; release
END
