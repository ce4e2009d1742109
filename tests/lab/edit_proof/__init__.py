"""The parts of edits.py."""
