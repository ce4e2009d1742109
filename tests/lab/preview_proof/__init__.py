"""The parts of previews.py."""
