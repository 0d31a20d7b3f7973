# A route that can no longer be read has not gone away, and neither has its fault.
. "$LIB/proxy_site.sh"
site
put routes/printer.yml <<'END'
http:
  routers:
    printer: {rule: "Host(`printer.example.org`)", service: noop@internal}
    scanner: {rule: "Host(`scanner.example.org`)", service: scanner}
END
commit
only_error traefik-reference-unknown
is_unknown() {
    hook; exits 0; lacks 'change fixes'
    run diff HEAD --new; lacks 'no longer be reachable|lose'
    git checkout -q .
}
printf '{{ if env "MORE" }}\n{{ end }}\n' >> routes/printer.yml; is_unknown
sed -i 's|\./routes|/srv/proxy|' edge.yml; is_unknown
echo ' log: {}' >> traefik.yml
hook; exits 1; lacks 'change fixes'
git checkout -q .
sed -i /scanner/d routes/printer.yml
hook; says 'fixes 1 problem'
