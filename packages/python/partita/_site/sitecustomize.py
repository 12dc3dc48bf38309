"""Installs the redirection in the Python processes that a test starts, which may lack this package.

A worker puts this directory on PYTHONPATH.
"""

import os
import sys


def _install() -> None:
    from importlib.machinery import ModuleSpec, PathFinder
    from importlib.util import module_from_spec, spec_from_file_location

    def load(spec: "ModuleSpec | None") -> None:
        if spec is not None and spec.loader is not None:
            sys.modules[spec.name] = module = module_from_spec(spec)
            spec.loader.exec_module(module)

    here = os.path.dirname(os.path.abspath(__file__))
    sys.path[:] = [entry for entry in sys.path if os.path.abspath(entry) != here]
    if sys.version_info >= (3, 7):
        # Under its own name, so that the package finds this instance.
        name = "partita._redirect"
        if name not in sys.modules:
            load(spec_from_file_location(name, os.path.join(os.path.dirname(here), "_redirect.py")))
        sys.modules[name].inherit()
    load(PathFinder.find_spec("sitecustomize"))  # The module that this one hides.


_install()
