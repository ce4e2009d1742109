"""What stands behind the real fence agents in `platforms.py`."""
