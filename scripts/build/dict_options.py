"""Turns the dicts that users pass as options into the classes of those options.

jsii does so only for a dict that is the direct value of a keyword argument. In a list or a map, it silently drops
every key in snake case. The build copies this file into the Python package.
"""

import copy
import functools
import inspect
import typing
from collections.abc import Callable, Mapping, Sequence

# How jsii annotates an argument that takes either a class of options or a dict.
_OR_DICT = "typing.Dict[builtins.str, typing.Any]]"

_hints_of = functools.cache(typing.get_type_hints)


def convert_dicts_in(module: dict[str, object]) -> None:
    """Wraps each constructor and method of the module's classes that takes options."""
    for cls in [each for each in module.values() if inspect.isclass(each) and each.__module__ == module["__name__"]]:
        for name, member in list(vars(cls).items()):
            if isinstance(member, classmethod) and _takes_options(member.__func__):
                method = classmethod(_converting(member.__func__))
                method.__jsii_name__ = member.__jsii_name__
                setattr(cls, name, method)
            elif inspect.isfunction(member) and _takes_options(member):
                setattr(cls, name, _converting(member))


def _takes_options(function: Callable[..., object]) -> bool:
    return any(_OR_DICT in str(hint) for hint in function.__annotations__.values())


def _converting(function: Callable[..., object]) -> Callable[..., object]:
    signature = functools.cache(lambda: inspect.signature(function))

    @functools.wraps(function)
    def wrapper(*args: object, **kwargs: object) -> object:
        if not any(_may_hold_dict(value) for value in (*args, *kwargs.values())):
            return function(*args, **kwargs)
        call = signature().bind(*args, **kwargs)
        for name, value in call.arguments.items():
            call.arguments[name] = _converted(value, _hints_of(function).get(name))
        return function(*call.args, **call.kwargs)

    return wrapper


def _is_options(cls: object) -> bool:
    return hasattr(cls, "__jsii_name_mapping__")


def _may_hold_dict(value: object) -> bool:
    # The `self` of a constructor has no values yet.
    return isinstance(value, (dict, list, tuple)) or (_is_options(value) and hasattr(value, "_values"))


def _converted(value: typing.Any, hint: object) -> object:
    if not _may_hold_dict(value):
        return value
    if _is_options(value):
        # The options of cdk8s-plus keep the dicts in their lists.
        options = copy.copy(value)
        options._values = _converted_fields(type(value), value._values)
        return options
    choices = typing.get_args(hint) if typing.get_origin(hint) is typing.Union else (hint,)
    for choice in choices:
        origin = typing.get_origin(choice)
        if origin is Sequence and not isinstance(value, dict):
            return [_converted(item, typing.get_args(choice)[0]) for item in value]
        if origin is Mapping and isinstance(value, dict):
            return {key: _converted(item, typing.get_args(choice)[1]) for key, item in value.items()}
        if _is_options(choice) and isinstance(value, dict):
            return _options_of(choice, value)
    return value


def _options_of(cls: typing.Any, entries: dict[str, object]) -> object:
    """Keys may also have the spelling of TypeScript. The class raises a TypeError for any other key."""
    in_python = {theirs: ours for ours, theirs in cls.__jsii_name_mapping__.items()}
    return cls(**_converted_fields(cls, {in_python.get(key, key): value for key, value in entries.items()}))


def _converted_fields(cls: type, fields: dict[str, object]) -> dict[str, object]:
    hints = _hints_of(cls.__init__)
    return {name: _converted(value, hints.get(name)) for name, value in fields.items()}
