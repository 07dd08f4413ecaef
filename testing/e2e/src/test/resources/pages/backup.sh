latchkey put orders/pool.max 30
latchkey put orders/db/url jdbc:mysql://db/orders
# only the input and output of the encryption tools matter here
age() { cat "${4--}"; }
gpg() { cat; }
echo "age1" >backup.pub
latchkey users add ann --role admin
latchkey login
