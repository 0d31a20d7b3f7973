# A line of Python leaves its block, so it now always runs. The report shows that line.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh
put stack.yml <<'END'
services:
  job:
    image: python:3.13
    command:
      - python
      - -c
      - |
        if is_sunday():
            report()
            purge()
END
commit
sed -i 's/    purge/purge/' stack.yml
run diff HEAD; says 'purge\(\) \(other indentation\)'; lacks 'only whitespace|report\(\)'
sed -i 's/purge/    purge/; s/report()/&\n/' stack.yml
run diff HEAD; says 'only whitespace'
