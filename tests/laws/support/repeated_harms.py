"""Edits of the site in `traefik_site` that do one harm, and later another of the same rule."""
from __future__ import annotations

Replacement = tuple[str, str]

MAILER = "  mailer:\n    image:"
RESIZER = "  resizer:\n    image:"

# Two edits of the shop's text, one after the other. Only the first is planned.
SEQUELS: dict[str, tuple[Replacement, Replacement]] = {
    "next-major-version": (("postgres:16.4", "postgres:17.2"), ("postgres:17.2", "postgres:15.8")),
    "next-host": (("outlet.example", "bargain.example"), ("store.example", "stroe.example")),
    "next-service": ((MAILER, "  postman:\n    image:"), (RESIZER, "  scaler:\n    image:")),
    "next-node": (("hostname == w1", "hostname == m1"), ("hostname == m1", "hostname == w1")),
    "next-volume": (("tables", "records"), ("records", "entries")),
}
