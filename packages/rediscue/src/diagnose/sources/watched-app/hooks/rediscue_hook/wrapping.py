"""Wraps a function of the app's libraries without changing what it returns or raises."""


def quietly(function, *args):
    try:
        return function(*args)
    except Exception:
        return None


def wrap(owner, name, before=None, after=None, failed=None):
    """`before(*args, **options)` returns a note. If there is one, it goes to `after` or `failed`."""
    original = getattr(owner, name, None)
    if original is None:
        return

    def wrapper(*args, **options):
        try:
            note = before(*args, **options)
        except Exception:
            note = None
        try:
            result = original(*args, **options)
        except BaseException as error:
            if note is not None and failed is not None:
                quietly(failed, note, error)
            # The app's tracebacks don't show this frame.
            error.__traceback__ = error.__traceback__.tb_next
            raise
        if note is not None and after is not None:
            quietly(after, note, result, *args)
        return result

    for attribute in ('__name__', '__qualname__', '__doc__', '__module__'):
        quietly(lambda: setattr(wrapper, attribute, getattr(original, attribute)))
    wrapper.__wrapped__ = original
    setattr(owner, name, wrapper)
