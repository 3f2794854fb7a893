# Started by an instance when it is ready. Kills the instance if it does not answer any more, so that it is restarted.
# Arguments: its process id, whether it is restarted even if it was only stopped (true or false), the folder of its heap
# dumps, the host and port of its management port, and those of a second port. Both are asked in turn after a failure,
# because clients can occupy all connections of the management port.
#
# Any response counts, whatever its status: an instance that waits for PostgreSQL, or whose drives are full, would not
# work better after a restart. Attempts are counted instead of seconds, because the machine may have been suspended.
instance=$1
restarts_stopped=$2
dumps=$3
host=$4
port=$5
management_port=$5
other_host=$6
other_port=$7
cores=$(getconf _NPROCESSORS_ONLN)

# Uses only what bash contains, in a process of its own, because connecting can take minutes.
answers() {
    # S3 would take the path of the management port for a bucket, and log a refused request.
    local path=/
    if [ "$port" = "$management_port" ]; then path=/actuator/health/liveness; fi
    timeout 2 "$BASH" -c '
        exec 3<>"/dev/tcp/$0/$1" || exit 1
        printf "GET $2 HTTP/1.1\r\nHost: $0\r\nConnection: close\r\n\r\n" >&3
        read -r line <&3 && [[ $line == HTTP/* ]]' "$host" "$port" "$path" 2>/dev/null
}

# Waits for the given seconds. The instance writes nothing, and the system closes the input when the instance ends.
wait_for() {
    read -r -t "$1" _
    if [ $? -le 128 ]; then exit 0; fi
}

# Asks once a second on one connection, for a minute at most. This needs no new process, and Tomcat answers `OPTIONS *`
# without Spring, so that it costs an idle instance little. Returns 124 if a request gets no answer within two seconds.
keeps_answering() {
    local i line
    for ((i = 0; i < 60; i++)); do
        wait_for 1
        printf 'OPTIONS * HTTP/1.1\r\nHost: %s\r\n\r\n' "$host" >&3 || return 1
        line=
        until [ "$line" = $'\r' ]; do
            read -r -t 2 line <&3 || return $(($? > 128 ? 124 : 1))
        done
    done
}
# Writing to a closed connection must not end this script.
trap '' PIPE

# The first answer can take longer. Without bash's /dev/tcp there is none.
until answers; do
    if [ $? -ne 124 ]; then
        echo "anvil: $host:$port cannot be checked, so the instance is not restarted if it hangs"
        exit 1
    fi
done
# On an overloaded machine everything takes longer, and a restart would add to the load.
max_failures() {
    local load
    read -r load _ </proc/loadavg
    if ((${load%.*} >= 4 * cores)); then echo 20; else echo 3; fi
}

# Succeeds if the process was stopped, for example by Ctrl-Z in a terminal, where `fg` continues it.
is_stopped() {
    local status
    { status=$(<"/proc/$instance/stat"); } 2>/dev/null && [[ $status == *') '[Tt]' '* ]]
}

# Succeeds if a thread computes, or waits for a processor or a disk, as in a long collection or while it is swapped in.
is_busy() {
    grep -qs '^State:.[RD]' "/proc/$instance"/task/*/status
}

# An endless loop looks busy too, so only this many attempts are excused. They take five minutes.
max_excused=150

excused=0
failures=0
pause=1
dumped=$(du -s "$dumps" 2>/dev/null)
while :; do
    wait_for "$pause"
    answers
    status=$?
    if [ $status -eq 0 ]; then
        excused=0 failures=0
        # The port has just accepted a connection, so this one does not take minutes.
        { keeps_answering 3<>"/dev/tcp/$host/$port"; } 2>/dev/null
        status=$?
        # A closed connection is no failure, because the server may close any of them.
        if [ $status -ne 124 ]; then
            pause=0.2
            continue
        fi
    fi
    case $status in
        124) pause=0.01 ;; # The attempt has taken two seconds.
        *) pause=1 ;;
    esac
    if [ "$restarts_stopped" = false ] && is_stopped; then
        failures=0
        continue
    fi
    # Swaps the ports.
    set -- "$host" "$port"
    host=$other_host port=$other_port
    other_host=$1 other_port=$2
    # While the JVM writes a heap dump, all of its threads wait.
    before=$dumped
    dumped=$(du -s "$dumps" 2>/dev/null)
    if [ "$dumped" != "$before" ]; then
        failures=0
    elif [ "$excused" -lt $max_excused ] && is_busy; then
        excused=$((excused + 1))
    else
        failures=$((failures + 1))
    fi
    if [ "$failures" -ge "$(max_failures)" ]; then
        echo "anvil: process $instance was ready, but has not answered $((excused + failures)) requests to $host:$port and $other_host:$other_port; it is killed"
        kill -9 "$instance"
        exit 0
    fi
done
