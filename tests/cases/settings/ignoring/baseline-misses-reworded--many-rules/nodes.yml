nodes:
  alder: {role: manager, open_ports: [2377/tcp, 7946, 4789/udp, 80, 443, 5432, 8080]}
  birch: {open_ports: [7946, 4789/udp, 80, 443, 5432]}
