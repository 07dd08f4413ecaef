latchkey put orders/pool.max 1
cp -r "$HOME/data-1" DIR
openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=CA -keyout ca.key -out ca.crt
latchkey users add ann --role admin
