"""Parses the text of a value for the typed getters, as testing/conversion-vectors.json specifies."""

from __future__ import annotations

import json
import math
import re
from typing import Any, NoReturn


def _match(pattern: str, text: str) -> re.Match[str]:
    found = re.fullmatch(pattern, text.strip(" \t\n\v\f\r"), re.ASCII | re.IGNORECASE)
    if not found:
        _reject(text)
    return found


def _reject(text: str) -> NoReturn:
    raise ValueError(text)


def _parse_int(text: str) -> int:
    number = int(_match(r"[+-]?\d+", text)[0])
    return number if -(2**63) <= number < 2**63 else _reject(text)


def _parse_float(text: str) -> float:
    number = float(_match(r"[+-]?(\d+\.?\d*|\.\d+)(e[+-]?\d+)?", text)[0])
    return number if math.isfinite(number) else _reject(text)


def _parse_duration(text: str) -> float:
    if text.strip()[:1] in ("P", "p"):
        iso = _match(r"P(?=.)(?:(\d+)D)?(?:T(?=.)(?:(\d+)H)?(?:(\d+)M)?(?:(\d+(?:\.\d{1,9})?)S)?)?", text)
        seconds = sum(float(amount or 0) * unit for amount, unit in zip(iso.groups(), (86400, 3600, 60, 1)))
    else:
        amount, unit = _match(r"(\d{1,15})\s*(?-i:(ms|s|m|h|d))", text).groups()
        seconds = int(amount) * {"ms": 1, "s": 1000, "m": 60_000, "h": 3_600_000, "d": 86_400_000}[unit] / 1000
    return seconds if seconds < 2**63 else _reject(text)


def _parse_json(text: str) -> Any:
    return json.loads(text, parse_constant=_reject)
