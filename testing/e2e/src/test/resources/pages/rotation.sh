latchkey users add ann --role admin
latchkey login
latchkey tokens create orders --role service:orders --expires 90d >orders.token
latchkey init a.example b.example c.example
