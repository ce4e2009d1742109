# A node of a two-node cluster loses power: fencing, failover, resync, and the move back.
#
# The cluster is simulated. The tape waits for text on the screen, never for a time; the pauses are for viewers. Play it with
# `vhs demo.tape`; tests/processes/demo/tape.rs plays it on the built binary; packaging/pictures makes the pictures of the README.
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

# Healthy: the service runs on ha-node-1, both DRBD copies are UpToDate.
Type "hatui demo two-nodes --seed 1"
Sleep 500ms
Enter
Wait+Screen /HEALTHY/
Wait+Screen /store +Promoted +ha-node-1/
Sleep 2s

# ha-node-1 loses power.
Type "!"
Wait+Screen /k  . power off ha-node-1/
Sleep 1500ms
Type "k"

# ha-node-2 fences it before it recovers the service. Meanwhile: the per-node view.
Wait+Screen /ha-node-1 lost, fencing pending/
Sleep 400ms
Screenshot docs/pictures/overview.png
Type "v"
Wait+Screen /per-node view/
Wait+Screen /d only differences/
Sleep 100ms
Screenshot docs/pictures/per-node.png
Sleep 1500ms
Escape
Wait+Screen /q quit/

# The recovery on the stage.
Type "S"
Wait+Screen /● fenced/
Wait+Screen /web recovered in \d/
Sleep 1s
Screenshot docs/pictures/stage.png
Sleep 2s

# The downtime of each resource.
Type "T"
Wait+Screen /Y copy/
Wait+Screen /web-app down \d/
Sleep 2s
Screenshot docs/pictures/times.png
Escape
Wait+Screen /P pause  Esc back/
Type "S"
Wait+Screen /q quit/
Wait+Screen /store +Promoted +ha-node-2/
Wait+Screen /web-app +Started +ha-node-2/
Sleep 1s

# The service on ha-node-2, while ha-node-1 boots.
Type "2"
Type "Gkk"
Enter
Wait+Screen /systemd:nginx/
Sleep 3s
Screenshot docs/pictures/details.png
Escape
Wait+Screen /q quit/
Hide
Wait+Screen@60s /ha-node-1 +online/
Show
Sleep 1s

# The resync of ha-node-1, with the time left.
Wait+Screen@30s /resync \d+\.\d %, \d+ s left/
Sleep 4s
Hide
Wait+Screen@60s /[89]\d\.\d %/
Show
Wait+Screen@30s /HEALTHY/
Sleep 3s

# The service moves back: preview, confirmation, verdict.
Type "2g"
Wait+Screen /▸. store-clone/
Sleep 1s
Type "p"
Wait+Screen /store .Promoted. +ha-node-2 +→ +ha-node-1/
Sleep 1s
Screenshot docs/pictures/preview.png
Sleep 2s
Tab
Sleep 600ms
Enter
Wait+Screen /done in \d+\.\d s, web-app down \d/
Sleep 500ms
Sleep 3s
Escape
Wait+Screen /q quit/

# The terminal is restored.
Type "q"
Wait
Sleep 1s

# A new cluster, for a picture only.
Hide
Type "hatui demo provision"
Enter
Wait+Screen /Where will the cluster run/
Enter
Wait+Screen /Which machines/
Enter
Wait+Screen /▸ Network/
Enter
Wait+Screen /▸ Storage/
Enter
Wait+Screen /▸ Service/
Enter
Wait+Screen /Type yes to start/
Type "yes"
Enter
Wait+Screen /install packages/
Sleep 300ms
Screenshot docs/pictures/provision.png
Ctrl+C
Wait+Screen /Ctrl-C leaves now|cancelled/
Ctrl+C
Wait
Show
