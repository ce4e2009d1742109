# The first part of each watcher, in POSIX sh: starts bash in its own process group, with a short line in `ps` that names the user.
read -r _ _ _ _ group _ </proc/$$/stat || exit 64
own=
[ "$group" = $$ ] || own=setsid
unset BASH_ENV
HATUI_WATCH="$1 $2 $3 $4 $5"
export HATUI_WATCH
from=${SSH_CLIENT:-localhost}
exec $own bash --norc -c "eval \"\$(head -c $6)\"" hatui-watch "$2" for "${LOGNAME:-$(id -un)}@${from%% *}"
