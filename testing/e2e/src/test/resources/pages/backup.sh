latchkey put orders/pool.max 30
latchkey put orders/db/url jdbc:mysql://db/orders
# of the programs that encrypt, only how they take and give data matters here
age() { cat "${4--}"; }
gpg() { cat; }
echo "age1" >backup.pub
