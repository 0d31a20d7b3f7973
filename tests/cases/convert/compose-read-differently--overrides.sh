# A conversion and the pipeline merge these files as Compose does.
. "$LIB/convert.sh"
put compose.yaml <<'END'
include: [{path: parts/base.yml, project_directory: .}]
services:
  web:
    extends: base
    extra_hosts: ["a:10.0.0.1"]
    volumes: ["/run/a:/data/", "files:/files"]
volumes:
  files: {driver: local, driver_opts: {type: none, o: bind, device: ./files}}
END
echo 'services: {base: {image: "example/web:1.0", env_file: base.env}}' | put parts/base.yml
echo LEVEL=3 > base.env
echo 'services: {web: {extra_hosts: {b: 10.0.0.2}, volumes: ["/run/b:/data"]}}' > docker-compose.override.yml
merged() {
    holds "[box['Env'] == ['LEVEL=3'] and len(box['Hosts']) == 2 and len(mounts) == 2 and mounts['/data']['Source'] == '/run/b'
        and mounts['/files']['VolumeOptions']['DriverConfig']['Options']['device'].endswith('/shop/files')
        for box in [report['services']['web']['TaskTemplate']['ContainerSpec']] for mounts in [{it['Target']: it for it in box['Mounts']}]] == [True]"
}
converts 0; run specs -c stack.yml shop; merged
rm stack.yml
echo "docker compose config | sed '/^name:/d' | docker stack deploy -c - shop" > deploy.sh
commit
run specs; exits 0; merged
echo '# Nothing yet.' > docker-compose.override.yml
run specs; exits 0
converts 0
