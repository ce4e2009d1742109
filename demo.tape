# The film: a node of a two-node cluster loses power, and its service fails over. The rest is hidden, and only makes pictures.
#
# The cluster is simulated. The tape waits for text on the screen, never for a time. The pauses are for viewers, and a preview
# needs a moment before it can be confirmed. Play it with `vhs demo.tape`; tests/processes/demo/tape.rs plays it on the built binary;
# packaging/pictures makes the pictures of the README.
#
# hatui-player: cols=120 rows=36

Output docs/pictures/demo.gif
Require hatui
Set Shell bash
Set FontSize 14
Set Width 1080
Set Height 780
Set Padding 20
Set TypingSpeed 60ms
Set WaitTimeout 60s

Hide
Type "hatui demo --seed 1"
Enter
Wait+Screen /web runs on ha-node-1; ha-node-2 can take over/
Sleep 2s
Screenshot docs/pictures/overview.png
Type "W"
Wait+Screen /9 cases: 9 recover/
Screenshot docs/pictures/failover.png
Type "S"
Wait+Screen /address 10.10.0.100/
Show

# ha-node-1 loses power. ha-node-2 fences it, and recovers the service.
Sleep 3s
Type "!"
Wait+Screen /k  . power off ha-node-1/
Sleep 1500ms
Type "k"
Wait+Screen /● fenced/
Wait+Screen /the client waited \d/
Wait+Screen /no write lost/
Sleep 2s
Screenshot docs/pictures/stage.png
Sleep 2s
Hide

# The story of that incident, and what each node reports.
Type "H"
Wait+Screen /Incidents: 4/
Sleep 1s
Screenshot docs/pictures/history.png
Type "v"
Wait+Screen /d only differences/
Sleep 2s
Screenshot docs/pictures/per-node.png

# The configuration, while ha-node-1 boots.
Type "0o"
Wait+Screen /Needed by/
Type "jj"
Wait+Screen /ip = 10.10.0.100/
Sleep 2s
Screenshot docs/pictures/config.png
Type "0"
Wait+Screen /q quit/
Wait+Screen@60s /ha-node-1 +online/
Wait+Screen@120s /web runs on ha-node-2; ha-node-1 can take over/

# The service moves back: menu, preview, confirmation, result.
Type "M"
Wait+Screen /▸ f +move web to ha-node-1/
Sleep 1s
Screenshot docs/pictures/menu.png
Enter
Wait+Screen /Run it/
Sleep 1s
Screenshot docs/pictures/preview.png
Type "y"
Wait+Screen /done in \d+\.\d s, web down \d/
Sleep 1s
Screenshot docs/pictures/result.png
Escape
Wait+Screen /q quit/

# The terminal is restored.
Sleep 1s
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
Sleep 300ms
Screenshot docs/pictures/provision.png
Ctrl+C
Wait+Screen /Ctrl-C leaves now|cancelled/
Ctrl+C
Wait
