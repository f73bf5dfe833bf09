"""Runs the tests of one client's habits, and prints a line for each."""
import sys

PORT = int(sys.argv[1])
PATIENCE_SECONDS = 20
TESTS = []


def test(function):
    """Registers a test. It gets its own name, as a key that no other test uses."""
    TESTS.append(function)
    return function


def require(actual, expected):
    if actual != expected:
        raise AssertionError(f"{actual!r:.200} instead of {expected!r:.200}")


def run():
    failed_count = 0
    for function in TESTS:
        try:
            function(function.__name__)
            print("passed", function.__name__)
        except Exception as failure:
            failed_count += 1
            print(f"FAILED {function.__name__}: {' '.join(repr(failure).split()):.400}")
    sys.exit(failed_count)
