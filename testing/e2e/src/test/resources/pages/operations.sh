for value in 1 2 3 4; do latchkey put orders/pool.max $value; done
for copy in DIR DIR1 DIR2; do cp -r "$HOME/data-1" $copy; done
latchkey users add ann --role admin
latchkey login
