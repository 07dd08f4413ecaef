"""The Python application of the growth benchmark. Performs its task for each line of its input."""
import sys
import time

import latchkey


def main(task: str, namespace: str) -> None:
    client = latchkey.Client()
    view = client.view(namespace).ready(120) if task == "change" else None
    for line in map(str.strip, sys.stdin):
        if view is not None:
            client.publish(namespace + "/probe", line)
            while view.get("probe") != line:
                time.sleep(0.0002)
        elif task == "load":
            client.view(namespace).ready(120).close()
        else:
            with client.lock(namespace + "/own"):
                pass
        print("done", flush=True)


main(sys.argv[1], sys.argv[2])
