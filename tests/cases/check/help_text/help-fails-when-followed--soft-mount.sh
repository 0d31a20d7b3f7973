# The fix changes the option `soft`, and not a host with that word in its name.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web: {image: "example/web:1.4", volumes: ["files:/files"]}
volumes:
  files:
    driver_opts:
      type: nfs
      device: ":/files"
      o: addr=software.example.org,soft,nfsvers=4.2
END
run check --diff --unsafe-fixes stack.yml; says 'addr=software.example.org,hard,'
