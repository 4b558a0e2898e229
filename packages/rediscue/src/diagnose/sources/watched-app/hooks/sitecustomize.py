"""Python runs this at its start, because Rediscue puts this folder on PYTHONPATH. It must work in any version."""
import os
import sys

try:
    if sys.version_info >= (3, 8):
        import rediscue_hook
except Exception:
    pass

# Python loads only the first sitecustomize, so this one runs the one that it hides.
sys.path[:] = [entry for entry in sys.path if entry != os.path.dirname(__file__)]
this = sys.modules.pop('sitecustomize')
try:
    import sitecustomize
except ImportError as error:
    if getattr(error, 'name', 'sitecustomize') != 'sitecustomize':
        raise
finally:
    sys.modules.setdefault('sitecustomize', this)
