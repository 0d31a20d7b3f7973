# No value makes a directory below /srv the old NFS volume, but a variable for the whole source might.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    volumes:
      - data:/data
volumes:
  data:
    driver_opts: {type: nfs, o: addr=10.0.0.9, device: ":/exports"}
END
put deploy.sh <<'END'
docker stack deploy -c stack.yml shop
END
commit
sed -i "s|- data:|- /srv/\${SITE}:|" stack.yml
run diff HEAD; says 'without its data'
sed -i 's|/srv/||' stack.yml
run diff HEAD; says SITE; lacks 'without its data'
