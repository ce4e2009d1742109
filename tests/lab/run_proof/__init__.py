"""Drills and rolling runs in a world that misbehaves, judged by the cluster's own tools."""
