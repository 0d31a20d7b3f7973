# A cut message gets only the causes whose whole message can begin with all that is visible.
. "$LIB/lib.sh"
run explain '"task: non-zero exit (137): do…"'; says 'health check failed'; says no-trunc; lacks memory
run explain 'no suitable node (insufficien…'; says 'free memory'; lacks 'constraints|\(COUNT'
run explain '"no suitable node (2 nodes not…"'; says drain; lacks memory
run explain '"invalid mount config for type…"'; says 'several errors'; says 'does not have the file or directory'; says 'target of a mount'; says no-trunc
run explain '"starting container failed: OC…"'; says 'several errors'; lacks 'published port'
run explain '"starting container failed: fa…"'; says 'port of the node is already in use\.'; lacks ': WHAT'
run explain 'service web: secret not found: shop_d…'; says 'secret create NAME'
run explain - <<'END'
ID       NAME            IMAGE     NODE   DESIRED STATE   CURRENT STATE          ERROR                              PORTS
a1b2c3   shop_web.1      web:1.4          Running         Pending 1 minute ago   "no suitable node (scheduling …"
d4e5f6   shop_web.2      web:1.4          Running         Pending 1 minute ago   "no suitable node (scheduling …"
a7b8c9    \_ shop_db.1   db:2.1    m1     Shutdown        Failed 1 minute ago    "task: non-zero exit (139)"
END
once 'no suitable node'; says 'placement constraints'; says 'segmentation fault'
attempt explain '"something else has gone wrong…"'; exits 2; says no-trunc
