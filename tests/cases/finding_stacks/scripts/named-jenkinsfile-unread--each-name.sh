# The name of a Jenkins pipeline can have its environment on either side. A backup is no pipeline.
. "$LIB/lib.sh"
echo 'services: {web: {image: "example/web:1.4"}}' | put stack.yml
commit
for name in prod.Jenkinsfile Jenkinsfile-prod ci/jenkinsfile.eu Jenkinsfile.bak; do
    echo "node { sh 'docker stack deploy -c stack.yml store' }" | put $name
    run check --format json
    holds "(report['stacks'][0]['name'] == 'store') != ('$name' == 'Jenkinsfile.bak')"
    rm $name
done
