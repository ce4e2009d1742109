# The web site: its first page, and a client that fetches a file of the volume.
# shellcheck disable=SC2034,SC2154 # client.sh reads and sets variables.

initialise() { # DIRECTORY
  cat >"$1/index.html" <<'PAGE'
<!DOCTYPE html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width">
<title>Failover demo</title>
<body style="font-family: sans-serif; text-align: center; margin-top: 25vh">
<h1 style="font-size: 7vw">Served by <span id="node"><!--# echo var="hostname" --></span></h1>
<p id="state" style="font-size: 3vw">This page is on the replicated volume.</p>
<script>
let answered = Date.now();
const show = (id, text) => { document.getElementById(id).textContent = text; };
setInterval(async () => {
  const seconds = () => Math.round((Date.now() - answered) / 1000);
  try {
    const reply = await fetch("", { method: "HEAD", cache: "no-store", signal: AbortSignal.timeout(900) });
    if (seconds() > 2) show("state", `Back after ${seconds()} s`);
    answered = Date.now();
    show("node", reply.headers.get("X-Served-By"));
  } catch {
    if (seconds() > 2) show("state", `No answer for ${seconds()} s`);
  }
}, 1000);
</script>
</html>
PAGE
}

reload_server() { systemctl try-reload-or-restart nginx.service; }
restart_server() { nginx -q -t && systemctl try-restart nginx.service; }

fetch_record() {
  curl --silent --show-error --noproxy '*' --globoff --max-time 3 --write-out ' %{http_code}' "http://$host/.hatui-test/record"
}
open_records() {
  if [ "$last" = 0 ]; then
    umask 022
    [ -d "$directory" ] && mkdir -p "$directory/.hatui-test" && printf hatui >"$directory/.hatui-test/record" &&
      sync -f "$directory" || return
  fi
  found=$last
  add_record
}
add_record() {
  local answer
  answer=$(fetch_record) || return
  [ "$answer" = 'hatui 200' ] || lost "the file of the test is not served: HTTP ${answer##* }"
}
remove_records() { rm -rf "$1/.hatui-test"; }
