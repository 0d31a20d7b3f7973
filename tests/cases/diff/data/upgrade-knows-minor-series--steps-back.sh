# A step back to an earlier minor version fails in Elasticsearch and OpenSearch, and might fail in MongoDB.
. "$LIB/lib.sh"
echo 'docker stack deploy -c stack.yml shop' > deploy.sh

# change OLD-IMAGE NEW-IMAGE DATA-PATH
change() {
    put stack.yml <<END
services:
  db:
    image: $1
    volumes: ["data:$3"]
    deploy: {placement: {constraints: [node.hostname == store-1]}}
volumes: {data: {}}
END
    git diff --quiet HEAD 2> /dev/null || commit
    sed -i "s|image: .*|image: $2|" stack.yml
    run diff main
}

change elasticsearch:8.19.5 elasticsearch:8.15.3 /usr/share/elasticsearch/data
exits 1; says 'Elasticsearch 8.15 will not start'
change opensearchproject/opensearch:2.9.0 opensearchproject/opensearch:2.8.0 /usr/share/opensearch/data
exits 1; says 'OpenSearch 2.8 will not start'
change mongo:8.3 mongo:8.0 /data/db
exits 0; says 'MongoDB 8.0 might not start'; says setFeatureCompatibilityVersion
change mongo:8.0 mongo:6.0 /data/db
exits 1; says 'MongoDB 6 will not start'

# A comment still names only the major version. After the commits above, this step would count as a revert.
rm -rf .git
git init -q -b main
change mongo:6.0 mongo:8.0 /data/db
says 'ignore\[image-major-jump: 8\]'

for pair in 'mongo:9.0 mongo:9 /data/db' 'elasticsearch:8.18.2 elasticsearch:9.0.1 /usr/share/elasticsearch/data' \
    'opensearchproject/opensearch:2.11.1 opensearchproject/opensearch:3 /usr/share/opensearch/data'; do
    change $pair
    exits 0; lacks image-major-jump
done
