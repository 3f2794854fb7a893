# shellcheck shell=sh
# Started by `anvil up --ephemeral` with its data folder as the argument. Ends its PostgreSQL and deletes the folder when
# standard input is closed, which the kernel also does if the instance is killed.
data=$1
trap '' HUP INT TERM
read -r _
[ -e "$data/anvil.ephemeral" ] || exit 0

# Process ids are reused, so the command line must name the folder.
is_server() {
    grep -qsF "$data/postgres" "/proc/$server/cmdline"
}

# Programs that a killed start has left behind may still create files for a moment.
for _ in $(seq 300); do
    server=$(head -n 1 "$data/postgres/data/postmaster.pid" 2>/dev/null)
    if is_server; then
        kill -QUIT "$server"
    elif rm -rf "$data"; then
        exit 0
    fi
    sleep 0.1
done
exit 1
