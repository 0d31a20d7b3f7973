"""Every way to write an inventory is updated to match the swarm, and keeps what only its owner knows."""
from pathlib import Path

from mocks import Engine, expect, run

engine = Engine()
engine.deploy("services: {web: {image: 'example/web:1.4', deploy: {replicas: 2}}}")
engine.add_secret("api_key")
engine.node("birch")["Spec"]["Labels"] = {"disk": "ssd", "version": "1.10"}

BLOCK = """# keep 1
x-owner: keep 2
shared-paths: [/mnt/keep]
defaults: {arch: arm64, firewall: [all]}
secrets:
  # keep 3
  - gone
networks:
  gone: {}
  keep_lan: {driver: macvlan}
services:
  shop_web: {replicas: 9, constraints: [node.labels.gone == 1], x-team: keep 4}
tasks:
  - {service: shop_web, node: gone}
nodes:
  # keep 5
  gone:
    cpus: 2
  alder:
    zone: keep
    engine: "20.1.0"
    availability: drain  # keep 6
    resources: {cpus: 1, memory: 1GiB}
    reserved: {memory: 1GiB}  # keep 7
  birch:
    RAM: 2Gi
    labels:
      gone: "1"
      disk: hdd  # keep 8"""
FORMS = [
    BLOCK,
    "\ufeff" + BLOCK.replace("\n", "\r\n"),
    "nodes:\n  alder: manager  # keep\n  birch:  # keep\nsecrets:\nnetworks: [gone]\nservices: {}\ntasks: []\n",
    "nodes:\n- alder  # keep\n- gone: {}\n- name: birch\n  zone: keep\n  labels:\n  - disk=hdd\n  - gone=1\n",
    "managers: [alder, birch]  # keep\nworkers: [gone, gone2]\n",
    "managers:\n  alder: {zone: keep}\n",
    "alder: {role: manager, zone: keep}\ngone: worker\n",
    "{nodes: {alder: {zone: keep}, birch: }, secrets: [gone, gone2, api_key]}\n",
    "nodes:\n  birch: &small {cpus: 1, zone: keep}\n  cedar: *small\n  alder:\n    <<: *small\n",
    "nodes:\n  alder: {}\n  keep: {ip: 192.0.2.2}\n",
    "secrets: [gone]  # keep\n",
]

file = Path("nodes.yml")
for form, encoding in [*((it, "utf-8") for it in FORMS), (BLOCK, "utf-16")]:
    print(form)
    file.write_bytes(form.encode(encoding))
    run("nodes export --update").exits(0).says("node cedar").says("was updated")
    text = file.read_bytes().decode(encoding)
    expect(text.count("keep") >= form.count("keep") and "gone" not in text, text)
    expect(text.count("\r") == (text.count("\n") if "\r" in form else 0), "the line breaks are mixed")
    run("nodes check --live").exits(0).lacks("inventory-drift")
    run("nodes export --update").says("up to date")
