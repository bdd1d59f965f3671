"""Calls every operation under /v1/admin. Each module has a `tour(documents)` that starts its own node."""

import importlib
import pkgutil


def tour(documents):
    for module in pkgutil.iter_modules(__path__):
        importlib.import_module(f"{__name__}.{module.name}").tour(documents)
