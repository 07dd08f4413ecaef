"""Prints a namespace after each release. Usage: python3 watch_without_library.py URL NAMESPACE"""

from __future__ import annotations

import http.client
import json
import os
import sys
import time
import urllib.parse
import urllib.request
from typing import Any

API = sys.argv[1] + "/api/v1/namespaces/" + urllib.parse.quote(sys.argv[2], safe="")
TOKEN = {"Authorization": "Bearer " + os.environ["LATCHKEY_TOKEN"]} if "LATCHKEY_TOKEN" in os.environ else {}


class Plain(urllib.request.HTTPErrorProcessor):
    """Returns every response unchanged, because following a redirect could leak the access token."""

    def http_response(self, request: urllib.request.Request, response: Any) -> Any:
        return response

    https_response = http_response


def get(what: str, **query: object) -> Any:
    request = urllib.request.Request(f"{API}/{what}?{urllib.parse.urlencode(query)}", headers=TOKEN)
    with urllib.request.build_opener(Plain).open(request, timeout=15) as answer:
        text = answer.read().decode()
        if answer.status != 200:
            raise OSError(answer.status, f"{answer.status} {answer.headers['Location'] or text}")
        return json.loads(text)


def load(moment: str) -> tuple[list[Any], str]:
    """Returns all entries and the zxid of their snapshot."""
    try:
        page = get("values", consistency="linearizable")
    except OSError as e:
        if e.errno != 404:
            raise
        return [], moment  # the namespace does not exist
    entries, moment = page["entries"], page["zxid"]
    while "next" in page:  # further pages of the same snapshot
        page = get("values", consistency="linearizable", at=moment, after=page["next"])
        entries += page["entries"]
    return entries, moment


after = ""
while True:
    try:
        news = get("changes", after=after, waitMs=10_000)  # long poll
        if news["changes"] or news["restart"] or not after:
            entries, after = load(news["zxid"])
            for entry in entries:
                if entry["encoding"] != "utf-8":
                    print("skipping binary value of", entry["key"], file=sys.stderr)
            print(json.dumps({e["key"]: e["value"] for e in entries if e["encoding"] == "utf-8"}), flush=True)
        else:
            after = news["zxid"]
    except (OSError, http.client.HTTPException) as e:
        print("retrying:", getattr(e, "strerror", None) or e, file=sys.stderr)
        time.sleep(1)
