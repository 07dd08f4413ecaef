"""Reads a value under a lock with the installed wheel. The argument is the server's URL."""

import sys

import latchkey

client = latchkey.Client(sys.argv[1], application="release-check")
orders = client.view("orders").ready()
with client.lock("report", timeout=30) as lease:
    print(f"pool.max={orders.get_int('pool.max', 0)} token={lease.token}")
client.close()
