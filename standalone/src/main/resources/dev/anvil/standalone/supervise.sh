# Started by `anvil up --detach`. Restarts the instance after a crash until the instance is stopped.
# Arguments: the data folder, then the command that runs the instance.
#
# The file anvil.supervisor contains the process id of this shell. `anvil down` deletes the file, and a later `up --detach`
# replaces it. In both cases this shell does not restart the instance again.
data=$1
shift
marker=$data/anvil.supervisor
child=
stopping=
served=
last=
failures=0

stop() {
    stopping=yes
    if [ -n "$child" ]; then kill -TERM "$child" 2>/dev/null; fi
}

is_wanted() {
    [ -z "$stopping" ] && [ "$(cat "$marker" 2>/dev/null)" = $$ ]
}

trap stop TERM INT HUP
echo $$ >"$marker"
while :; do
    ANVIL_LAST_EXIT=$last "$@" &
    child=$!
    # The signal may have arrived before the process id was known.
    if [ -n "$stopping" ]; then stop; fi
    wait "$child"
    code=$?
    # A signal to this shell ends `wait` before the instance ends.
    while kill -0 "$child" 2>/dev/null; do
        wait "$child"
        code=$?
    done
    child=
    # The file exists while an instance is ready, and after a crash.
    was_ready=
    if [ -e "$data/anvil.pid" ]; then served=yes was_ready=yes; fi
    case $code in
        0 | 129 | 130 | 143) # The instance was stopped: a regular exit, or HUP, INT or TERM.
            # It restarts with other settings if this was requested.
            if is_wanted && rm "$data/anvil.restart" 2>/dev/null; then
                last=
                # It enters a network, so the option for a node that runs alone is dropped (run-client.sh).
                previous=
                for argument; do
                    shift
                    if [ "$previous" != -Danvil.alone ] || [ "$argument" != -XX:+UseSerialGC ]; then set -- "$@" "$argument"; fi
                    previous=$argument
                done
                # If it does not start with the new settings, it is started again, by then with the earlier ones.
                served=yes
                continue
            fi
            break
            ;;
    esac
    # A first start that fails is reported to the terminal instead.
    if [ -z "$served" ] || ! is_wanted; then break; fi
    # This fails on a disk that has become read-only, where no start can succeed.
    rm -f "$data/anvil.pid" "$data/anvil.env" "$data/node.env" "$data/services.env" || break

    last=$code
    # Without a pause or a limit: otherwise a client that can cause a crash could stop the instance for good.
    if [ -n "$was_ready" ]; then
        failures=0
        echo "anvil: ended with exit code $code; restarting"
        continue
    fi
    failures=$((failures + 1))
    if [ "$failures" -ge 10 ]; then
        echo "anvil: ended with exit code $code, for the 10th time in a row before it was ready; it is not restarted"
        break
    fi
    pause=$((1 << (failures - 1)))
    if [ "$pause" -gt 60 ]; then pause=60; fi
    echo "anvil: ended with exit code $code; restarting in $pause s"
    sleep "$pause" &
    wait $!
    if ! is_wanted; then break; fi
done
if [ "$(cat "$marker" 2>/dev/null)" = $$ ]; then rm -f "$marker"; fi
exit "$code"
