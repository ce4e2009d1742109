"""A random operator on real databases, judged by a client that counts its rows."""
