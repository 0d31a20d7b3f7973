# The rest of a listed template is checked, and an edit between its statements has an unknown effect.
. "$LIB/lib.sh"
put stack.yml <<'END'
{# Rendered by: the release job #}
services:
  web:
    image: example/web:{{ release }}
    hostname: {% if is_large %}large{% else %}small{% endif %}
    ports:
      {%- for port in ports %}
      - "{{ port }}:80"
      {%- endfor %}
    deploy:
{% if is_large %}
      mode: global
{% else %}
      mode: replicated
      replicas: 2
{% endif %}
{% if debug %}
    user: root
{% endif %}
{% if not debug %}
    user: app
{% endif %}
  api:
    image: example/api:1.4
    init: true
END
for setting in '' 'placeholders = ["{{ ... }}", "{% ... %}"]' 'discover = false'; do
    printf '%s\nstacks = [{ name = "shop", files = ["stack.yml"] }]\n' "$setting" > swarm-plan.toml
    run check --fail-on warning; exits 0; says 'Not checked.*the placeholders in stack.yml'
done
commit
edit() { git reset -q --hard; sed -i "$1" stack.yml; git add -A; }

edit 's/$/\r/'; run check --fail-on warning; exits 0
edit s/init:/innit:/; run check; exits 1; says innit
edit s/api:1.4/api:1.5/; run diff --git HEAD; says 1.5; lacks '~ [^ ]+ has changed|web has changed'; verdict ✓
for change in 's/replicas: 2/replicas: 3/' 's/if debug/if verbose/'; do
    edit "$change"
    run diff --git HEAD; exits 0; verdict '?'
    hook stack.yml; verdict '?'
done

# A branch that isn't read can contain a password, so no report quotes it.
edit '$a# a comment'; run diff --git HEAD --show all; lacks 'mode: replicated'
