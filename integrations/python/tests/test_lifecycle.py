"""Tests how the exit of a process is reported."""

import os
import signal
import subprocess
import sys
import tempfile

import latchkey
from support import API, LONG, Base, until


class ExitTest(Base):
    PROLOGUE = f"""
import asyncio, latchkey, multiprocessing, os, signal, sys, threading, time
client = latchkey.Client({API!r}, owner=sys.argv[2], labels={{"zone": "a"}},
                         session_timeout=40, retry_timeout={LONG})
def start():
    return client.view(sys.argv[1]).ready({LONG})
def worker(method, work):
    process = multiprocessing.get_context(method).Process(target=work)
    process.start()
    process.join()
def script(method, work):
    import subprocess, tempfile
    with tempfile.NamedTemporaryFile("w", suffix=".py") as file:
        print("import latchkey, multiprocessing, sys", file=file)
        print("def work():", file=file)
        print(f"    latchkey.Client({API!r}, owner=sys.argv[2]).view(sys.argv[1]).ready({LONG}); {{work}}", file=file)
        print("if __name__ == '__main__':", file=file)
        print(f"    multiprocessing.get_context({{method!r}}).Process(target=work).start()", file=file, flush=True)
        path = os.pathsep.join([os.getcwd(), *sys.path])
        subprocess.run([sys.executable, file.name, *sys.argv[1:]], env={{**os.environ, "PYTHONPATH": path}})
def framework(number, resend):
    stopping = threading.Event()
    signal.signal(number, lambda *_: stopping.set())
    start()
    os.kill(os.getpid(), number)
    stopping.wait()
    signal.signal(number, signal.SIG_DFL)
    resend(number)
def celery(status):
    import types
    hooks = []
    shutdown = types.SimpleNamespace(connect=hooks.append)
    sys.modules["celery.signals"] = types.SimpleNamespace(worker_process_shutdown=shutdown)
    if not os.fork():
        start()
        hooks[0](pid=os.getpid(), exitcode=status)
        os._exit(status)
    os.wait()
def terminate(number):
    import subprocess
    subprocess.run(["sh", "-c", f"kill -{{int(number)}} {{os.getpid()}}"])
    time.sleep({LONG})
"""

    def run_all(self, programs):
        """Runs each program as an instance of that name, and returns their exit statuses."""
        self.client.publish(self.name + "/key", "1")
        directory = os.path.dirname(latchkey.__path__[0])
        command = [sys.executable, "-W", "ignore", "-c"]
        return {
            name: subprocess.run(
                [*command, self.PROLOGUE + code, self.name, name], cwd=directory, stderr=subprocess.DEVNULL
            ).returncode
            for name, code in programs.items()
        }

    def test_a_normal_exit_or_a_termination_signal_deregisters_the_instance(self):
        programs = {
            "end": "start()",
            "exit": "start(); sys.exit(0)",
            "caught exit": "start()\ntry: sys.exit(1)\nexcept SystemExit: pass",
            "caught error": "start()\ntry: raise ValueError\nexcept ValueError: client.close()",
            "worker": "start(); worker('fork', start)",
            "spawned worker": "script('spawn', 'sys.exit(0)')",
            "late thread": "def late(): threading.main_thread().join(); start()\n"
            "worker('fork', lambda: threading.Thread(target=late).start())",
            "recycled": "celery(155)",
            "interrupt": "signal.signal(2, signal.default_int_handler)\nwith start(): terminate(signal.SIGINT)",
            "sigterm": "start(); terminate(signal.SIGTERM)",
            "raised again": "framework(signal.SIGTERM, signal.raise_signal)",
            "sent again": "framework(signal.SIGINT, lambda number: os.kill(os.getpid(), number))",
        }
        statuses = self.run_all(programs)

        self.assertEqual([each["instance"] for each in self.instances()], [])
        terminated = {"sigterm": signal.SIGTERM, "raised again": signal.SIGTERM}
        terminated.update({"interrupt": signal.SIGINT, "sent again": signal.SIGINT})
        self.assertEqual(statuses, {name: -terminated.get(name, 0) for name in programs})

    def test_an_uncaught_exception_or_a_failure_status_is_a_crash(self):
        programs = {
            "uncaught": "start(); raise ValueError",
            "with client": "with client: start(); raise ValueError",
            "with view": "with start(): raise SystemExit(1)",
            "finally": "start()\ntry: raise ValueError\nfinally: client.close()",
            "with status": "with client: sys.exit(start() and 1)",
            "immediate exit": "start(); os._exit(0)",
            "Celery worker": "celery(1)",
            "worker": "worker('fork', lambda: start() and 1 / 0)",
            "spawned worker": "script('spawn', '1 / 0')",
            "worker of a fork server": "script('forkserver', 'sys.exit(1)')",
        }
        self.run_all(programs)

        expected = sorted((name, "offline") for name in programs)
        until(lambda: sorted((each["instance"], each["state"]) for each in self.instances()) == expected)

    def test_a_crash_rejects_the_gray_values_and_releases_the_locks(self):
        self.client.publish(self.name + "/key", "1")
        self.start_gray({"key": "key", "delete": True})
        self.run_all({"canary": "start(); client.lock(sys.argv[1]).acquire(); raise ValueError"})

        self.assertEqual([keys for _, keys in self.gray_reports()], [["key"]])
        self.assertEqual(self.queue_length(), 0)

    def test_sigterm_releases_a_lock_once_its_work_has_stopped(self):
        work = """
def work():
    with client.lock(sys.argv[1]):
        write()
def write(*_):
    print(flush=True)
    while True: os.write(2, b".")
def listen():
    with client.lock(sys.argv[1]):
        start().on_change(write)
        client.publish(sys.argv[1] + "/key", "2")
        threading.Event().wait()
"""
        self.publish("key", "1")
        for start in ("work()", "threading.Thread(target=work).start()", "listen()"):
            with self.subTest(start), tempfile.TemporaryFile() as output:
                lengths = []

                def on_release(request):
                    if request.startswith(b"DELETE"):
                        lengths.append(os.fstat(output.fileno()).st_size)

                program = self.PROLOGUE.replace(API, self.proxy(on_release).url) + work + start
                command = [sys.executable, "-c", program, self.name, "worker"]
                directory = os.path.dirname(latchkey.__path__[0])
                with subprocess.Popen(command, cwd=directory, stdout=subprocess.PIPE, stderr=output) as process:
                    process.stdout.readline()
                    process.terminate()
                self.assertEqual(process.returncode, -signal.SIGTERM)
                self.client.lock(self.name).acquire(LONG).release()
                self.assertEqual(set(lengths), {os.fstat(output.fileno()).st_size})

    def test_a_lock_is_left_to_expire_if_a_child_process_outlives_its_holder(self):
        hold = "client.lock(sys.argv[1], shared=True).acquire()"
        program = hold + "; child = os.popen('cat', 'w'); signal.raise_signal(signal.SIGTERM)"
        self.run_all({"parent": program, "without-waitid": "vars(os).pop('waitid', None); " + program})
        self.assertEqual(self.queue_length(), 2)

    def test_the_library_replaces_no_function_of_its_host(self):
        self.publish("key", "1")
        program = f"""
import builtins, os, signal, sys
def functions():
    owners = (builtins, os, signal, sys, type(exit))
    return {{(owner, name): value for owner in owners for name, value in vars(owner).items() if callable(value)}}
before = functions()
import latchkey
client = latchkey.Client({API!r})
client.view({self.name!r}).ready({LONG})
client.lock({self.name!r}).acquire()
assert functions() == before
"""
        subprocess.run([sys.executable, "-c", program], cwd=os.path.dirname(latchkey.__path__[0]), check=True)

    def test_a_clean_exit_sends_a_pending_health_report(self):
        self.client.publish(self.name + "/key", "1")
        self.start_gray({"key": "key", "value": "2"})
        requests = []
        with self.connect(self.proxy(requests.append).url, labels={"zone": "a"}) as client:
            client.view(self.name).ready(LONG).report_unhealthy("errors")

        self.assertIn(b"unhealthy: errors", next(each for each in requests if b'"closed": true' in each))
