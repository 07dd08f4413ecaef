"""Tests the package's public names and its layout."""

import ast
import pathlib
import pickle
import re
import unittest

import latchkey

RELEASED = """
    AsyncClient AsyncElection AsyncLeadership AsyncLease AsyncLock AsyncView CancelledError Client Election Entry
    InvalidValueError LatchkeyError Leader Leadership Lease LeaseLostError Lock LockTimeoutError UnavailableError
    VersionConflictError View
""".split()
INTEGRATIONS = pathlib.Path(__file__).resolve().parents[2]


def python_imports(path):
    """Includes the imports in functions and those that only a type checker sees."""
    for node in ast.walk(ast.parse(path.read_text())):
        if isinstance(node, (ast.Import, ast.ImportFrom)):
            base = "latchkey." * getattr(node, "level", 0) + (getattr(node, "module", None) or "")
            for each in node.names:
                package, *inner = [part for part in f"{base}.{each.name}".split(".") if part]
                if package == "latchkey":
                    yield inner[0] if inner and path.with_name(inner[0] + ".py").exists() else "__init__"


def node_imports(path):
    """Includes dynamic imports and those in JSDoc types."""
    return re.findall(r"[\"']\./(\w+)\.mjs[\"']", path.read_text())


class PackageTest(unittest.TestCase):
    def test_the_released_classes_are_exported_and_pickled_under_the_package_name(self):
        for name in RELEASED:
            self.assertIn(name, latchkey.__all__)
            self.assertIn(f"latchkey\n{name}\n".encode(), pickle.dumps(getattr(latchkey, name), protocol=0))

    def test_the_node_client_has_the_same_modules(self):
        python = {path.stem for path in INTEGRATIONS.glob("python/latchkey/*.py")}
        node = {path.stem for path in INTEGRATIONS.glob("node/lib/*.mjs")}
        self.assertEqual(python ^ node, {"__init__", "aio", "connection"})

    def test_the_modules_of_both_clients_have_no_import_cycles(self):
        for pattern, imports in (("python/latchkey/*.py", python_imports), ("node/lib/*.mjs", node_imports)):
            graph = {path.stem: set(imports(path)) for path in INTEGRATIONS.glob(pattern)}
            self.assertIn("view", graph["client"])
            while leaves := [name for name, imported in graph.items() if not imported & graph.keys()]:
                graph = {name: imported for name, imported in graph.items() if name not in leaves}
            self.assertEqual(graph, {}, "these modules are in a cycle, or depend on one")
