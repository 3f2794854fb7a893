# shellcheck shell=sh
# Included by the script anvil of the repository and by that of releases.

# program_for ARGUMENT...: prints the program that has this command. The server has those that need the data folder or
# the secrets of a node.
program_for() {
    case ${1:-} in
        bench | test | package) echo "$1" && return ;;
        help) shift ;;
    esac
    case "$* " in
        "up "* | "join "* | "server "* | "--init-cluster "* | "config "* | "backup "* | "recover "* | "rotate "*) echo server ;;
        "admin bootstrap "* | "admin nodes invite "* | "admin database "*) echo server ;;
        *) echo client ;;
    esac
}

# node_java_options COMMAND ARGUMENT...: prints the options that follow from the machine and the settings of a node.
node_java_options() {
    case $1 in up | join | server | --init-cluster) ;; *) echo "${ANVIL_JAVA_OPTS:-}" && return ;; esac
    data=${ANVIL_DATA:-anvil-data} given=${ANVIL_JAVA_OPTS:-} network=${ANVIL_NETWORK:-} previous=
    for argument; do
        case "$previous $argument" in
            "--data "* | "server "[!-]*) data=$argument ;;
            # An ephemeral store has no settings.env. It rarely runs long enough for the second compiler to pay off.
            # That choice would also shrink the code cache, and cause a full collection during the start.
            *" --ephemeral") data=/dev/null given=${given:--XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=240m} ;;
            *" --data="*) data=${argument#--data=} ;;
            " join" | *" --network"*) network=true ;;
        esac
        previous=$argument
    done
    given=${given:-$(stored_setting ANVIL_JAVA_OPTS)}

    # The server explains other values.
    memory=${ANVIL_MEMORY:-$(stored_setting ANVIL_MEMORY)}
    case $memory in
        *[!0-9]*[MG]iB) ;;
        [1-9]*GiB | [1-9]???*MiB) echo "-XX:MaxRAM=${memory%iB}" ;;
    esac

    # The JVM chooses G1, except on the smallest machines. The serial collector needs less processor time, so it is used
    # where its pauses do no harm: for a small heap, and on two cores unless the node may hold a lease (ADR 27).
    case "$given ${JDK_JAVA_OPTIONS:-} ${JAVA_TOOL_OPTIONS:-} " in
        *-XX:+Use*"GC "*) ;;
        *-Xmx???m*) echo -XX:+UseSerialGC ;;
        *)
            if [ "$(getconf _NPROCESSORS_ONLN)" -le 2 ] && [ -z "${network:-$(stored_setting ANVIL_NETWORK)}" ]; then
                # The property tells supervise.sh to drop the next option when the node enters a network.
                echo -Danvil.alone -XX:+UseSerialGC
            fi
            ;;
    esac
    echo "$given"
}

# stored_setting NAME: options of the JVM can run code, so settings are not taken from the folder of another user.
stored_setting() {
    # shellcheck disable=SC3067  # dash, bash and BusyBox have -O.
    if [ -O "$data" ] && [ -r "$data/settings.env" ]; then
        sed -nE "s/[[:space:]]+(#.*)?\$//; s/^[[:space:]]*(export +)?$1 *= *//p" "$data/settings.env" | tail -n 1 | tr -d "\"'"
    fi
}

# detaching_java_options ARGUMENT...: prints the last options for a JVM that only starts the server and waits for it.
# They leave the processor to the server, which does not inherit them (DetachedProcessLauncher).
detaching_java_options() {
    case " $* " in *" --detach "*) echo -Danvil.detaching -XX:AOTMode=off -XX:TieredStopAtLevel=1 ;; esac
}

# cache_key JAR: an AOT cache is only valid for a jar with the same path and time of modification.
cache_key() {
    key=$(stat -c '%n %Y' "$1" | cksum)
    echo "${key% *}"
}

# exec_client JAVA OPTIONS_FILE JAR CACHE_FOLDER ARGUMENT...
# With an AOT cache of the JVM a command starts faster. The first command creates it in the background. A cache
# is only valid for the same JVM and jars, so the caller chooses another folder or deletes this one if they change.
exec_client() {
    java=$1 options=$2 jar=$3 aot=$4
    shift 4
    # Java decodes arguments and the names of files by the locale, which is ASCII in cron jobs and containers.
    case ${LC_ALL:-${LC_CTYPE:-${LANG:-C}}} in C | POSIX) export LC_ALL=C.UTF-8 ;; esac
    classes=$jar
    set -- dev.anvil.cli.AnvilCli "$@"
    # shellcheck disable=SC3067  # dash, bash and BusyBox have -O.
    if [ -e "$aot" ] && [ ! -O "$aot" ]; then
        # A cache contains code, so that of another user is neither used nor written, for example after sudo -E.
        :
    elif [ -e "$aot/client.aot" ]; then
        classes=$aot/picocli.jar:$jar
        set -- -XX:AOTCache="$aot/client.aot" -Xlog:aot=off -Xlog:cds=off "$@"
    elif [ ! -e "$aot/failed" ]; then
        (train_client &) >/dev/null 2>&1 </dev/null
    fi
    # Most methods that the JVM would compile by default are not called again before the command ends.
    # shellcheck disable=SC2086  # ANVIL_JAVA_OPTS is a list of options.
    exec "$java" "@$options" -XX:CompileThresholdScaling=10 ${ANVIL_JAVA_OPTS:-} -cp "$classes" "$@"
}

train_client() {
    mkdir -p "$aot"
    exec 9>"$aot/lock"
    flock -n 9 && [ ! -e "$aot/client.aot" ] || exit 0
    rm -rf "$aot/new"
    mkdir "$aot/new"
    # With the profiles of methods in the cache, each command would compile all that the training run has used.
    if {
        nice "$java" "@$options" -cp "$jar" dev.anvil.cli.training.ClassFileUpgrader "$aot/picocli.jar" &&
            nice "$java" "@$options" -XX:AOTCacheOutput="$aot/new/client.aot" -XX:+UnlockDiagnosticVMOptions -XX:-AOTRecordTraining \
                -cp "$aot/picocli.jar:$jar" dev.anvil.cli.training.AotCacheTrainingRun "$aot/new/data"
    } >"$aot/training-run.log" 2>&1; then
        mv "$aot/new/client.aot" "$aot/"
    elif [ $? -lt 128 ]; then
        # Only a run that a signal has ended is repeated.
        : >"$aot/failed"
    fi
    rm -rf "$aot/new"
}
