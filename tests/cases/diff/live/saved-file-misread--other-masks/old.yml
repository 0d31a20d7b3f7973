services: {app: {image: "example/app:2"}}
