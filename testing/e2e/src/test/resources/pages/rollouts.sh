latchkey put orders/pool.max 30
