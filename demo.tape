# The film and the pictures of the README: a node of a two-node cluster loses power, and its service fails over and moves back.
#
# The cluster is simulated. The tape waits for text on the screen, never for a time. The pauses are for viewers, and a preview
# needs a moment before it can be confirmed. Play it with `vhs demo.tape`; tests/processes/demo/tape.rs tests it without VHS.
# VHS takes a screenshot from the next frame, so each is a part of the film.
#
# hatui-player: cols=120 rows=36

Output docs/pictures/demo.gif
Require hatui
Set Shell bash
Set FontFamily "DejaVu Sans Mono"
Set FontSize 14
Set Width 1125
Set Height 620
Set Padding 10
Set Framerate 5
Set CursorBlink false
Set TypingSpeed 60ms
Set WaitTimeout 60s

Hide
Type "hatui demo --seed 1"
Enter
Wait+Screen /web runs on ha-node-1; ha-node-2 can take over/
Sleep 2s
Show
Screenshot docs/pictures/overview.png
Sleep 3s
Type "W"
Wait+Screen /9 cases: 9 recover/
Screenshot docs/pictures/failover.png
Sleep 2s

# ha-node-1 loses power. ha-node-2 fences it, and recovers the service.
Type "S"
Wait+Screen /address 10.10.0.100/
Sleep 2s
Type "!"
Wait+Screen /k  . power off ha-node-1/
Sleep 1500ms
Type "k"
Wait+Screen /● fenced/
Wait+Screen /the client waited \d/
Wait+Screen /no write lost/
Screenshot docs/pictures/stage.png
Sleep 3s

# That incident, and what each node reports.
Type "H"
Wait+Screen /Incidents: 4/
Screenshot docs/pictures/history.png
Sleep 3s
Type "v"
Wait+Screen /d only differences/
Screenshot docs/pictures/per-node.png
Sleep 2s

# The configuration, while ha-node-1 boots.
Hide
Type "0o"
Wait+Screen /Needed by/
Type "jj"
Wait+Screen /ip = 10.10.0.100/
Show
Screenshot docs/pictures/config.png
Sleep 2s
Hide
Type "0"
Wait+Screen /q quit/
Wait+Screen@60s /ha-node-1 +online/
Wait+Screen@60s /MiB left/
Sleep 6s
Show
Screenshot docs/pictures/resync.png
Sleep 2s
Hide
Wait+Screen@120s /web runs on ha-node-2; ha-node-1 can take over/
Show

# The service moves back: menu, preview, confirmation, result.
Type "M"
Wait+Screen /▸ f +move web to ha-node-1/
Screenshot docs/pictures/menu.png
Sleep 2s
Enter
Wait+Screen /Run it/
Screenshot docs/pictures/preview.png
Sleep 3s
Type "y"
Wait+Screen /moved web to ha-node-1 in \d+\.\d s, web down \d/
Sleep 2s
Type "a"
Wait+Screen /done in \d+\.\d s, web down \d/
Screenshot docs/pictures/result.png
Sleep 3s
Hide
Escape
Wait+Screen /q quit/

# The terminal is restored.
Sleep 1s
Type "q"
Wait

# A cluster whose next failover would fail.
Type "hatui demo not-ready --seed 1"
Enter
Wait+Screen /lacks .usr.sbin.nginx/
Sleep 2s
Show
Screenshot docs/pictures/not-ready.png
Sleep 2s
Hide
Type "q"
Wait

# A new cluster.
Type "hatui demo provision"
Enter
Wait+Screen /Where will the cluster run/
Enter
Wait+Screen /Which machines\? ─+╮/
Enter
Wait+Screen /▸ Network/
Enter
Wait+Screen /▸ Storage/
Enter
Wait+Screen /▸ Service/
Enter
Wait+Screen /Type yes to start/
Sleep 1s
Type "yes"
Enter
Wait+Screen /install packages/
Show
Screenshot docs/pictures/provision.png
Sleep 2s
Hide
Ctrl+C
Wait+Screen /Ctrl-C leaves now|cancelled/
Ctrl+C
Wait
