latchkey put orders/app.yaml -f app.yaml
latchkey put tls/server.crt -f secret
