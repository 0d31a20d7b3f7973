//! The table of products. Checked on 2026-11-25 against the Dockerfiles (`VOLUME`, `EXPOSE`) and start
//! scripts of the images, and the vendors' documentation of their ports.

use crate::image::product::{Kind, Product, Tool};

/// The default values for the rows of the table.
const PLAIN: Product = Product {
    names: &[],
    kind: Kind::Other,
    speaks: "",
    ports: &[],
    data: &[],
    single_writer: false,
    curl: Tool::Unknown,
    wget: Tool::Unknown,
    boot: 0,
};

const DATABASE: Product = Product { kind: Kind::Database, single_writer: true, ..PLAIN };

const QUORUM: Product = Product { kind: Kind::Quorum, single_writer: true, ..PLAIN };

const KEEPER: Product = Product { kind: Kind::Keeper, ..PLAIN };

pub(super) const PRODUCTS: &[Product] = &[
    Product {
        names: &["postgres", "postgis/postgis", "pgvector/pgvector"],
        speaks: "PostgreSQL",
        ports: &[5432],
        // Since 18, the volume has one directory per major version (docker-library/postgres#1259).
        data: &[(0, "/var/lib/postgresql/data"), (18, "/var/lib/postgresql")],
        curl: Tool::Absent,
        wget: Tool::OnAlpine,
        ..DATABASE
    },
    Product {
        names: &["timescale/timescaledb"],
        speaks: "PostgreSQL",
        ports: &[5432],
        data: &[(0, "/var/lib/postgresql/data"), (18, "/var/lib/postgresql")],
        ..DATABASE
    },
    Product {
        names: &["bitnami/postgresql", "bitnamilegacy/postgresql"],
        speaks: "PostgreSQL",
        ports: &[5432],
        data: &[(0, "/bitnami/postgresql")],
        ..DATABASE
    },
    Product {
        names: &[
            "mysql",
            "mysql/mysql-server",
            "percona",
            "percona/percona-server",
            "percona/percona-xtradb-cluster",
        ],
        speaks: "MySQL",
        ports: &[3306],
        data: &[(0, "/var/lib/mysql")],
        boot: 30,
        ..DATABASE
    },
    Product {
        names: &["mariadb"],
        speaks: "MySQL",
        ports: &[3306],
        data: &[(0, "/var/lib/mysql")],
        curl: Tool::Absent,
        ..DATABASE
    },
    Product {
        names: &["bitnami/mariadb", "bitnamilegacy/mariadb"],
        speaks: "MySQL",
        ports: &[3306],
        data: &[(0, "/bitnami/mariadb")],
        ..DATABASE
    },
    Product {
        names: &["mongo", "mongodb/mongodb-community-server"],
        speaks: "MongoDB",
        ports: &[27017],
        data: &[(0, "/data/db")],
        curl: Tool::Absent,
        wget: Tool::Absent,
        ..DATABASE
    },
    Product {
        names: &["mcr.microsoft.com/mssql/server"],
        speaks: "SQL Server",
        ports: &[1433],
        data: &[(0, "/var/opt/mssql")],
        boot: 30,
        ..DATABASE
    },
    Product {
        names: &["influxdb"],
        speaks: "InfluxDB",
        ports: &[8086],
        data: &[(0, "/var/lib/influxdb"), (2, "/var/lib/influxdb2"), (3, "/var/lib/influxdb3")],
        ..DATABASE
    },
    Product {
        names: &["couchdb", "apache/couchdb"],
        speaks: "CouchDB",
        ports: &[5984],
        data: &[(0, "/opt/couchdb/data")],
        ..DATABASE
    },
    Product {
        names: &["neo4j"],
        speaks: "Neo4j",
        ports: &[7687],
        data: &[(0, "/data")],
        boot: 30,
        ..DATABASE
    },
    Product {
        names: &["cassandra"],
        speaks: "Cassandra",
        ports: &[9042],
        data: &[(0, "/var/lib/cassandra")],
        boot: 60,
        ..DATABASE
    },
    Product {
        names: &["bitnami/cassandra", "bitnamilegacy/cassandra"],
        speaks: "Cassandra",
        ports: &[9042],
        data: &[(0, "/bitnami/cassandra")],
        boot: 60,
        ..DATABASE
    },
    Product {
        names: &["scylladb/scylla"],
        speaks: "Cassandra",
        ports: &[9042],
        data: &[(0, "/var/lib/scylla")],
        boot: 60,
        ..DATABASE
    },
    Product {
        names: &["clickhouse/clickhouse-server", "clickhouse", "yandex/clickhouse-server"],
        speaks: "ClickHouse",
        ports: &[8123],
        data: &[(0, "/var/lib/clickhouse")],
        ..DATABASE
    },
    Product {
        names: &[
            "elasticsearch",
            "docker.elastic.co/elasticsearch/elasticsearch",
            "docker.elastic.co/elasticsearch/elasticsearch-oss",
        ],
        speaks: "Elasticsearch",
        ports: &[9200],
        data: &[(0, "/usr/share/elasticsearch/data")],
        boot: 60,
        ..DATABASE
    },
    Product {
        names: &["opensearchproject/opensearch"],
        speaks: "OpenSearch",
        ports: &[9200],
        data: &[(0, "/usr/share/opensearch/data")],
        boot: 60,
        ..DATABASE
    },
    Product {
        names: &["solr"],
        speaks: "Solr",
        ports: &[8983],
        data: &[(0, "/opt/solr/server/solr"), (8, "/var/solr")],
        ..DATABASE
    },
    Product {
        names: &["rethinkdb"],
        speaks: "RethinkDB",
        ports: &[28015],
        data: &[(0, "/data")],
        ..DATABASE
    },
    Product {
        names: &["arangodb", "arangodb/arangodb"],
        speaks: "ArangoDB",
        ports: &[8529],
        data: &[(0, "/var/lib/arangodb3")],
        ..DATABASE
    },
    Product { names: &["getmeili/meilisearch"], data: &[(0, "/meili_data")], ..DATABASE },
    Product {
        names: &["redis", "valkey/valkey", "redis/redis-stack-server"],
        kind: Kind::Cache,
        speaks: "Redis",
        ports: &[6379],
        data: &[(0, "/data")],
        single_writer: true,
        curl: Tool::Absent,
        wget: Tool::OnAlpine,
        ..PLAIN
    },
    Product {
        names: &["memcached"],
        kind: Kind::Cache,
        speaks: "memcached",
        ports: &[11211],
        curl: Tool::Absent,
        wget: Tool::OnAlpine,
        ..PLAIN
    },
    Product {
        names: &["rabbitmq"],
        kind: Kind::Queue,
        speaks: "AMQP",
        ports: &[5672],
        data: &[(0, "/var/lib/rabbitmq")],
        single_writer: true,
        boot: 20,
        ..PLAIN
    },
    Product { names: &["apache/kafka"], speaks: "Kafka", ports: &[9092], boot: 20, ..QUORUM },
    Product {
        names: &["confluentinc/cp-kafka"],
        speaks: "Kafka",
        ports: &[9092],
        data: &[(0, "/var/lib/kafka/data")],
        boot: 20,
        ..QUORUM
    },
    Product {
        names: &["bitnami/kafka", "bitnamilegacy/kafka"],
        speaks: "Kafka",
        ports: &[9092],
        // Bitnami's manual mounts the parent of Kafka's directory.
        data: &[(0, "/bitnami")],
        boot: 20,
        ..QUORUM
    },
    Product {
        names: &[
            "quay.io/coreos/etcd",
            "gcr.io/etcd-development/etcd",
            "bitnami/etcd",
            "bitnamilegacy/etcd",
        ],
        speaks: "etcd",
        ports: &[2379],
        ..QUORUM
    },
    Product {
        names: &["zookeeper"],
        speaks: "ZooKeeper",
        ports: &[2181],
        data: &[(0, "/data")],
        ..QUORUM
    },
    Product {
        names: &["confluentinc/cp-zookeeper"],
        speaks: "ZooKeeper",
        ports: &[2181],
        data: &[(0, "/var/lib/zookeeper/data")],
        ..QUORUM
    },
    Product {
        names: &["bitnami/zookeeper", "bitnamilegacy/zookeeper"],
        speaks: "ZooKeeper",
        ports: &[2181],
        data: &[(0, "/bitnami/zookeeper")],
        ..QUORUM
    },
    Product {
        names: &["cockroachdb/cockroach"],
        speaks: "CockroachDB",
        ports: &[26257],
        data: &[(0, "/cockroach/cockroach-data")],
        ..QUORUM
    },
    Product {
        names: &["consul", "hashicorp/consul"],
        speaks: "Consul",
        ports: &[8500],
        data: &[(0, "/consul/data")],
        ..QUORUM
    },
    Product { names: &["nats"], kind: Kind::Queue, ..PLAIN },
    Product {
        names: &["prom/prometheus"],
        data: &[(0, "/prometheus")],
        single_writer: true,
        curl: Tool::Absent,
        wget: Tool::Present,
        ..KEEPER
    },
    Product {
        names: &["prom/alertmanager", "prom/node-exporter", "prom/blackbox-exporter"],
        curl: Tool::Absent,
        wget: Tool::Present,
        ..PLAIN
    },
    Product {
        names: &["traefik"],
        kind: Kind::Proxy,
        curl: Tool::Absent,
        wget: Tool::Present,
        ..PLAIN
    },
    Product {
        names: &["caddy"],
        kind: Kind::Proxy,
        data: &[(0, "/data")],
        curl: Tool::Absent,
        wget: Tool::Present,
        ..PLAIN
    },
    Product {
        names: &["haproxy"],
        kind: Kind::Proxy,
        curl: Tool::Absent,
        wget: Tool::OnAlpine,
        ..PLAIN
    },
    Product {
        names: &["nginx", "nginxinc/nginx-unprivileged", "jc21/nginx-proxy-manager", "httpd"],
        kind: Kind::Proxy,
        ..PLAIN
    },
    Product {
        names: &["portainer/portainer", "portainer/portainer-ce", "portainer/portainer-ee"],
        data: &[(0, "/data")],
        curl: Tool::Absent,
        wget: Tool::Absent,
        ..KEEPER
    },
    Product {
        names: &[
            "cloudflare/cloudflared",
            "traefik/whoami",
            "hashicorp/http-echo",
            "containrrr/watchtower",
        ],
        curl: Tool::Absent,
        wget: Tool::Absent,
        ..PLAIN
    },
    Product {
        names: &["registry"],
        data: &[(0, "/var/lib/registry")],
        curl: Tool::Absent,
        wget: Tool::Present,
        ..KEEPER
    },
    Product { names: &["alpine"], curl: Tool::Absent, wget: Tool::Present, ..PLAIN },
    Product {
        names: &["quay.io/keycloak/keycloak"],
        curl: Tool::Absent,
        wget: Tool::Absent,
        boot: 60,
        ..PLAIN
    },
    Product {
        names: &["gitlab/gitlab-ce", "gitlab/gitlab-ee"],
        data: &[(0, "/var/opt/gitlab")],
        single_writer: true,
        boot: 180,
        ..KEEPER
    },
    Product { names: &["minio/minio", "quay.io/minio/minio"], data: &[(0, "/data")], ..KEEPER },
    Product { names: &["sonatype/nexus3"], data: &[(0, "/nexus-data")], ..KEEPER },
    Product { names: &["sonarqube"], boot: 90, ..PLAIN },
    Product { names: &["jenkins/jenkins"], data: &[(0, "/var/jenkins_home")], boot: 60, ..KEEPER },
    Product { names: &["nextcloud"], data: &[(0, "/var/www/html")], boot: 30, ..KEEPER },
    Product { names: &["wordpress"], data: &[(0, "/var/www/html")], ..KEEPER },
    Product {
        names: &["osixia/openldap"],
        speaks: "LDAP",
        ports: &[389, 636],
        data: &[(0, "/var/lib/ldap")],
        ..DATABASE
    },
    Product { names: &["vaultwarden/server"], data: &[(0, "/data")], ..KEEPER },
    Product { names: &["louislam/uptime-kuma"], data: &[(0, "/app/data")], ..KEEPER },
    // These can store all important data in an external database, so they are not keepers.
    Product {
        names: &["grafana/grafana", "grafana/grafana-enterprise", "grafana/grafana-oss"],
        data: &[(0, "/var/lib/grafana")],
        single_writer: true,
        ..PLAIN
    },
    Product {
        names: &["n8nio/n8n", "docker.n8n.io/n8nio/n8n"],
        data: &[(0, "/home/node/.n8n")],
        single_writer: true,
        ..PLAIN
    },
    Product { names: &["gitea/gitea"], data: &[(0, "/data")], ..PLAIN },
];
