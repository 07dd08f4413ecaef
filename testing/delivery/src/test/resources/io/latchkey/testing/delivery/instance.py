"""An instance for RolloutIT. It has no shutdown handler. Arguments: the servers and its name."""

import os
import sys
import threading

import latchkey

view = latchkey.Client(sys.argv[1], owner=sys.argv[2], application="python").view("fleet").ready(300)


def apply(*_):
    mode = view.get("mode")
    print("mode=" + mode, flush=True)
    if mode == "reject-python":
        raise ValueError("unsupported mode")
    if mode == "unhealthy-python":
        view.report_unhealthy("errors")
    if mode == "crash":
        threading.Timer(1, os._exit, [1]).start()


view.on_change(apply)
apply()
threading.Event().wait()
