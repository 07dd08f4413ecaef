# There are users: he is one, and somebody else another.
latchkey users add ann --role admin
latchkey login
latchkey users add ben --role admin
LATCHKEY_LOGIN_FILE=ben command latchkey login --user ben --password-file secret
