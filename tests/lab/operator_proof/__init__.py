"""A random operator on the namespace lab: the real cluster judges what hatui announces."""
