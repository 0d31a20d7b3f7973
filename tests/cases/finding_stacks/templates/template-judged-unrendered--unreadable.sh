# A template with a loop is named.
. "$LIB/lib.sh"
put stack.yml <<< 'services: {web: {image: "example/web:1.4"}}'
printf 'services:\n{%% for it in apps %%}\n  {{ it }}:\n    image: example/app:1.4\n{%% endfor %%}\n' | put apps/stack.yml.j2
commit
run check; exits 0; says 'Not checked:.*stack\.yml\.j2'
