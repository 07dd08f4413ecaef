# Creates two users: the reader and a colleague.
latchkey users add ann --role admin
latchkey login
latchkey users add ben --role admin
LATCHKEY_LOGIN_FILE=ben command latchkey login --user ben --password-file secret
