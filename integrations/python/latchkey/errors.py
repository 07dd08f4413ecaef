"""Exceptions and the logger."""

from __future__ import annotations

import logging

_log = logging.getLogger("latchkey")


class LatchkeyError(Exception):
    """Base class of all errors. `status` is the HTTP status or 0, and `kind` is the problem type."""

    def __init__(self, message: str, status: int = 0, kind: str = "") -> None:
        super().__init__(message)
        self.status = status
        self.kind = kind


class UnavailableError(LatchkeyError):
    """No server responded in time, or the cluster has no leader."""


class LeaseLostError(LatchkeyError):
    """The lock is no longer held. Another client may hold it, so stop modifying the protected resource."""


class LockTimeoutError(LatchkeyError):
    """Another client still held the lock when the timeout elapsed."""


class CancelledError(LatchkeyError):
    """The call was cancelled, or the client was closed."""


class VersionConflictError(LatchkeyError):
    """The key does not have the expected version. Nothing was published."""


class InvalidValueError(LatchkeyError, ValueError):
    """A value cannot be decrypted, or cannot be converted to the requested type."""


def _server_status(error: LatchkeyError) -> int:
    """Returns the status of a rejection, or 0 if it came from a proxy, which cannot know what exists."""
    return error.status if error.kind else 0


def _raise_if_scope_is_missing(error: LatchkeyError, scope_prefix: str) -> None:
    if _server_status(error) == 403 and not scope_prefix:
        advice = "if the client's role is limited to a scope, set the scope option or LATCHKEY_SCOPE"
        raise LatchkeyError(f"{error}; {advice}", error.status, error.kind) from None
