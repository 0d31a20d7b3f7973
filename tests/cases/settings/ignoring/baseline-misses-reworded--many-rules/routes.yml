http:
  routers:
    blog: {rule: "Host(`a.example.org`, `b.example.org`)", service: blog@file}
    wiki: {rule: "PathPrefix(`wiki`)", service: noop@internal}
