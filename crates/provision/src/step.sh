# Does one step of `hatui provision`: hatui-step WORDS VERB ARGUMENT... Its input follows it; HATUI_INPUT is the size in bytes.
# One step runs at a time, apart from the verb `watch`. It runs to its end if the connection is lost, because half a step is worse than a late one; until
# then `step` in its folder tells what it is. Exit code: that of the command, 74 if the input is incomplete (nothing was done),
# 75 if another step runs, 76 if the disk is not as it was planned.

# Writes a file at once. Its checksum is recorded before, so that a crash cannot leave a file that hatui does not know.
write() { # MODE PATH
  local new=$2.hatui-new sum
  mkdir -p "${2%/*}" && (umask 077 && cat >"$new") && add_secret "$new" && chmod "$1" "$new" && sync "$new" && sum=$(sha256sum <"$new") &&
    note "$2" "${sum%% *}" more && mv -fT "$new" "$2" && note "$2" "${sum%% *}" || { rm -f "$new"; return 1; }
}
add_secret() { # PATH
  local text secret
  [[ $1 = /etc/drbd.d/* ]] || return 0
  IFS= read -r -d '' text <"$1"
  [[ $text != *"$secret_mark"* ]] || { secret=$(<"$secret_file") && [ -n "$secret" ] && printf %s "${text//"$secret_mark"/$secret}" >"$1"; }
}
# Records the checksum of a file instead of the earlier ones, or besides them. The record is secret: it has those of passwords.
note() { # PATH SUM [more]
  local sum path
  umask 077
  mkdir -p -m 755 "${record%/*}" && touch "$record" && {
    while read -r sum path; do
      [ "$path" = "$1" ] && [ $# = 2 ] || printf '%s  %s\n' "$sum" "$path"
    done <"$record"
    [ -z "$2" ] || printf '%s  %s\n' "$2" "$1"
  } >"$record.new" && sync "$record.new" && mv -f "$record.new" "$record"
}
remove() { # PATH...
  local path
  for path; do rm -f "$path" && note "$path" '' || return; done
  # /etc/hosts is never removed.
  grep -qsv '  /etc/hosts$' "$record" || { rm -f "$record"; rmdir "${record%/*}" 2>/dev/null; }
  return 0
}

erase() { # PATH SIZE SERIAL SIGNATURES COMMAND...; size 0: any. SIGNATURES: all with their UUIDs, or all without.
  local disk=$1 size serial signatures users content
  read -r _ _ _ size serial signatures users content < <(disks "$disk")
  [[ $4 != *=* ]] || signatures=$content
  # Others can use it unseen, from a container for example: then it cannot be opened exclusively, as wipefs does.
  [ "$users" != - ] || wipefs --no-act --all --types none "$disk" >/dev/null 2>&1 || users=unknown
  [ "$2" = 0 ] || [ "$size" = "$2" ] && [ "$serial $signatures $users" = "${3:--} ${4:--} -" ] || {
    echo "$disk is not as it was planned: size ${size:-unknown}, serial ${serial:-unknown}," \
      "signatures ${signatures:-unknown}, used by ${users:-unknown}"
    return 76
  }
  shift 4
  "$@"
}
# Repeats a query until it succeeds. An answer that starts with `done:` is its progress.
await() { # SECONDS COMMAND...
  local left=$1 end=$((SECONDS + $1)) said before=
  shift
  until said=$(timeout -k 1 "$left" "$@" 2>&1); do
    left=$((end - SECONDS))
    [ $left -gt 0 ] || { printf '%s\n' "${said:-no answer}"; return 1; }
    [[ $said = "$before" || $said != done:* ]] || printf '%s\n' "$said"
    before=$said
    # Queries slow down what they wait for.
    if [ $SECONDS -lt 5 ]; then sleep 0.5; else sleep 2; fi
  done
}
run() { "$@"; }

# In braces: if the connection is lost before this program is complete, nothing runs.
{
  set -u
  umask 022
  words=$1 verb=$2 length=${HATUI_INPUT-}
  shift 2
  unset HATUI_INPUT
  # A resync can take days, and the wait for it must keep no other repair from this machine.
  if [ "$verb" = watch ]; then await "$@" </dev/null; exit; fi
  trap '' HUP
  case $verb in run|write|carry|remove|install|erase|await) ;; *) exit 64 ;; esac
  mkdir -p -m 700 "$folder" && exec 9>>"$folder/lock" || exit 74
  flock -w 10 9 || { echo "another step runs: $(cat "$folder/step")" >&2; exit 75; }
  # The input can be secret: its file has no name.
  (umask 077 && : >"$folder/input") && exec 7<"$folder/input" 8>"$folder/input" && rm "$folder/input" || exit 74
  [ "$length" = 0 ] || cat >&8
  [ "${length:-any}" = any ] || [ "$(stat -Lc %s /dev/fd/8)" = "$length" ] || { echo 'the input is incomplete' >&2; exit 74; }
  exec 8>&-
  printf '%s\n' "$words" >"$folder/step"
  restore
  # `tee` reads on when the connection is lost. Descriptor 5 tells when it has ended.
  # With `-p`, the `tee` of Rust coreutils can wait forever if its output is a pipe.
  exec 6>&1
  coproc relay { exec tee --output-error=warn /dev/null 5>&1 >&6 2>/dev/null 7<&- 9>&-; }
  tee=$relay_PID from=${relay[0]} to=${relay[1]}
  exec 5<&"$from" 8>&"$to" {from}<&- {to}>&-
  "$verb" "$@" <&7 >&8 2>&1 5<&- 6>&- 7<&- 8>&- 9>&-
  code=$?
  rm -f "$folder/step"
  exec 8>&-
  # A daemon that was started may keep the output open.
  read -r -t 2 -u 5 || kill $tee 2>/dev/null
  exit $code
}
