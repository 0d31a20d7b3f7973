services:
  app:
    image: example/app:3
    environment: {DATABASE_URL: "postgres://app:Kx9)Flurb7@db/app", API_TOKEN: Zk3v9QpL72mX, SCHEDULE: "* * * * *"}
