latchkey put orders/pool.max 1
cp -r "$HOME/data-1" DIR
latchkey init a.example b.example c.example
latchkey users add ann --role admin
