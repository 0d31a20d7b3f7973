# Keys in webhook URLs, Telegram's URLs and lists of headers are reported and masked. Names beside them stay readable.
. "$LIB/lib.sh"
put stack.yml <<'END'
services:
  web:
    image: example/web:1.4
    environment:
      MODE: production
END
commit
key=q7mx2kd9wr4tzp8hn3bv6cf5ya
cat >> stack.yml <<END
      NOTIFY: https://chat.example.org/hooks/$key
      ALERT_WEBHOOK: https://example.org/in/a$key
      REDEPLOY: https://example.org/api/webhooks/3f2c9a71-5be4-4d08-9c63-e17a40b8d2f5
      CHAT: https://api.telegram.org/bot583920174:AA${key}Lw4Rk8T/sendMessage
      OTEL_EXPORTER_OTLP_HEADERS: x-dataset=orders,x-vendor-team=b$key
      TRACE_HEADERS: authorization=Bearer%20c$key,x-scope=shop
      CALLBACK: https://example.org/hooks/payment-notifications-2024
END
run diff HEAD -v
lacks 'q7mx2kd9|3f2c9a71'; says payment-notifications-2024
run check --format json
holds '[it["range"]["start"]["line"] for it in errors] == [6, 7, 8, 9, 10, 11]'
