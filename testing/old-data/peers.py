"""What the recorded server talks to: a ZooKeeper client, an identity provider and a webhook receiver."""
import base64
import io
import json
import socket
import struct
import subprocess
import threading
from http.server import BaseHTTPRequestHandler, HTTPServer

OPEN = [(31, "world", "anyone")]


def encode(*fields):
    """Encodes ints, strings, buffers, null, and lists of tuples in Jute."""
    out = b""
    for field in fields:
        match field:
            case int():
                out += struct.pack(">i", field)
            case None:
                out += encode(-1)
            case str():
                out += encode(field.encode())
            case bytes():
                out += encode(len(field)) + field
            case list():
                out += encode(len(field)) + b"".join(encode(*item) for item in field)
    return out


class Reply(io.BytesIO):
    def numbers(self, layout):
        return struct.unpack(">" + layout, self.read(struct.calcsize(">" + layout)))

    def int(self):
        return self.numbers("i")[0]

    def buffer(self):
        length = self.int()
        return None if length < 0 else self.read(length)


class ZooKeeper:
    """A session that stays open for a day. Python's ZooKeeper libraries cannot create every kind of znode."""

    def __init__(self, port, digest):
        self.stream = socket.create_connection(("127.0.0.1", port), timeout=60).makefile("rwb")
        self.exchange(struct.pack(">iqiq", 0, 0, 86_400_000, 0) + encode(bytes(16)))
        self.call(100, encode(0, "digest", digest), xid=-4)

    def exchange(self, request):
        self.stream.write(encode(request))
        self.stream.flush()
        return Reply(self.stream.read(Reply(self.stream.read(4)).int()))

    def call(self, opcode, body, xid=1):
        reply = self.exchange(encode(xid, opcode) + body)
        error = reply.numbers("iqi")[2]
        if error:
            raise OSError(f"request {opcode} failed with error {error}: {body[:100]}")
        return reply

    def create(self, path, data, mode=0, acl=OPEN):
        """The mode is that of ZooKeeper's CreateMode. A TTL is one day."""
        ttl = struct.pack(">q", 86_400_000) if mode > 4 else b""
        self.call(21 if ttl else 19 if mode == 4 else 1, encode(path, data, acl, mode) + ttl)

    def set_data(self, path, data):
        self.call(5, encode(path, data, -1))

    def set_acl(self, path, acl):
        self.call(7, encode(path, acl, -1))

    def delete(self, path):
        self.call(2, encode(path, -1))

    def close(self):
        self.call(-11, b"")

    def walk(self, path):
        """Yields the path and contents of each znode of a subtree, except those that no client can read."""
        reply = self.call(4, encode(path) + b"\0")
        data, stat = reply.buffer(), reply.numbers("qqqqiiiqiiq")
        reply = self.call(6, encode(path))
        acl = [f"{reply.int()}:{reply.buffer().decode()}:{reply.buffer().decode()}" for _ in range(reply.int())]
        names = "czxid mzxid ctime mtime version cversion aversion ephemeralOwner dataLength numChildren pzxid".split()
        yield path, {"data": data if data is None else data.decode("latin-1"), "acl": acl} | dict(zip(names, stat))
        reply = self.call(8, encode(path) + b"\0")
        for name in sorted(reply.buffer().decode() for _ in range(reply.int())):
            child = path.rstrip("/") + "/" + name
            if child != "/latchkey/access":
                yield from self.walk(child)


def serve(respond):
    """Starts an HTTP server and returns its URL. The function maps a path to a status and a JSON body."""
    class Handler(BaseHTTPRequestHandler):
        def do_GET(self):
            self.rfile.read(int(self.headers.get("Content-Length", 0)))
            status, body = respond(self.path)
            content = json.dumps(body).encode()
            self.send_response(status)
            self.send_header("Content-Type", "application/json")
            self.send_header("Content-Length", str(len(content)))
            self.end_headers()
            self.wfile.write(content)

        do_POST = do_GET

    server = HTTPServer(("127.0.0.1", 0), Handler)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    return f"http://127.0.0.1:{server.server_port}"


def base64url(data):
    return base64.urlsafe_b64encode(data).rstrip(b"=").decode()


class Provider:
    """An OpenID Connect provider that signs in the user 'sue'."""

    def __init__(self, directory, now):
        self.key, self.now, self.nonce = directory / "provider.key", now, None
        subprocess.run(["openssl", "genrsa", "-out", self.key, "2048"], check=True)
        self.url = serve(self.respond)

    def respond(self, path):
        if path == "/keys":
            modulus = subprocess.check_output(["openssl", "rsa", "-in", self.key, "-noout", "-modulus"], text=True)
            return 200, {"keys": [{"kty": "RSA", "e": "AQAB", "n": base64url(bytes.fromhex(modulus.split("=")[1]))}]}
        if path == "/token":
            claims = {"iss": self.url, "aud": "latchkey", "sub": "42", "preferred_username": "sue", "groups": ["staff"],
                      "nonce": self.nonce, "iat": self.now(), "exp": self.now() + 600}
            signed = ".".join(base64url(json.dumps(part).encode()) for part in ({"alg": "RS256"}, claims))
            sign = ["openssl", "dgst", "-sha256", "-sign", self.key]
            signature = subprocess.check_output(sign, input=signed.encode())
            return 200, {"id_token": signed + "." + base64url(signature), "token_type": "Bearer", "access_token": "a"}
        return 200, {"issuer": self.url, "authorization_endpoint": self.url + "/authorize",
                     "token_endpoint": self.url + "/token", "jwks_uri": self.url + "/keys"}
