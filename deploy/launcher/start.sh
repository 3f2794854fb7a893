# shellcheck shell=bash
# shellcheck disable=SC2086  # ANVIL_JAVA_OPTS is a list of options.
# For the script `anvil`: starts the programs that build.sh has built.
app=$root/standalone/target/app
server_options=("@$root/standalone/jvm-options")
# Huge pages for the heap and the compiled code make small requests cheaper. Only the JVM for Linux has this option.
if [[ $OSTYPE == linux* ]]; then server_options+=(-XX:+UseTransparentHugePages -Xlog:pagesize=off); fi

# The jar is unpacked once, because nested jars slow every start down by a second and cannot be used with an AOT cache.
start_server() {
    choose_coder
    # The JVM fails with the cache of a folder that was moved.
    if [ -s "$cache.trained" ] && [ "$(<"$cache.trained")" != "$root" ]; then rm -f "$app"/*.aot*; fi
    if is_packed "$server_jar" || wants_training_run; then unpack "$server_jar"; fi
    if [ -e "$cache" ]; then server_options+=(-XX:AOTCache="$cache" -Xlog:aot=off); fi
    exec "${server_java[@]}" "${server_options[@]}" ${ANVIL_JAVA_OPTS:-$(stored_java_options "$@")} -jar "$app/standalone.jar" "$@"
}

start_client() {
    local target=$root/anvil-cli/target
    local aot
    aot=$target/aot-$(cache_key "$client_jar")
    # The JVM would not notice a new build, because reproducible jars keep their modification time.
    if [ -e "$aot/lock" ] && [ -n "$(find "$client_jar" "$target/lib" "$jdk/release" "$root/anvil-cli/jvm-options" -newercm "$aot/lock" -print -quit)" ]; then
        rm -rf "$aot"
    fi
    exec_client "$jdk/bin/java" "$root/anvil-cli/jvm-options" "$client_jar" "$aot" "$@"
}

# A benchmark runs for seconds on the same cores as the server, which is too short for the C2 compiler to pay off.
start_benchmarks() {
    exec "$jdk/bin/java" "@$root/anvil-cli/jvm-options" ${ANVIL_JAVA_OPTS:-} -jar "$benchmarks_jar" "$@"
}

# The program is started from its sources, because it is the one that builds everything.
start_tests() {
    # The tests call this script, which must not replace the jars that Maven has built for them.
    export ANVIL_BUILD=false
    has_maven || get_maven
    cd "$root"
    JAVA_HOME=$jdk exec "$jdk/bin/java" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC \
        tests/kit/src/main/java/dev/anvil/testkit/run/TestCommand.java "$@"
}

# Chooses the AOT cache for this machine. Erasure coding needs the Vector API only without ISA-L, and with an incubator
# module the JVM ignores the most useful part of the cache: prepared classes.
choose_coder() {
    local library
    server_java=("$jdk/bin/java")
    for library in "$root"/libs/erasure-coding/target/classes/META-INF/native/*/libisal.so.2; do
        if [ -e "$library" ]; then
            cache=$app/isa-l.aot
            return
        fi
    done
    cache=$app/vector.aot
    server_options+=(--add-modules jdk.incubator.vector)
    server_java=("$root/standalone/quiet-incubator" "$jdk/bin/java" "-Danvil.quiet-incubator=$root/standalone/quiet-incubator")
}

# Succeeds if the jar has to be unpacked. The folder may disappear during the check, when another start replaces it.
is_packed() {
    [ ! -e "$app/.unpacked" ] || [ -n "$(find "$1" -newercm "$app/.unpacked" 2>/dev/null || echo gone)" ]
}

# Several nodes may be started at the same time. One of them unpacks the jar and records the training run. The marker files
# are written last.
unpack() {
    exec 9>"$root/standalone/target/anvil-unpack.lock"
    if command -v flock >/dev/null; then flock 9; fi
    if is_packed "$1"; then
        local checksum
        checksum=$(cat "$1" "$jdk/release" "$root/standalone/jvm-options" | cksum)
        # Maven writes the jar in every build. If its content is the same, the AOT cache remains valid.
        if [ -e "$app/.unpacked" ] && [ "$(cat "$app/.unpacked")" = "$checksum" ]; then
            touch "$app/.unpacked"
        else
            rm -rf "$app" "$app.new"
            "$jdk/bin/java" -Djarmode=tools -jar "$1" extract --destination "$app.new" >/dev/null 9>&-
            echo "$checksum" >"$app.new/.unpacked"
            mv "$app.new" "$app"
        fi
    fi
    if wants_training_run; then
        training_run
        echo "$root" >"$cache.trained"
    fi
    exec 9>&-
}

wants_training_run() {
    [ ! -e "$cache.trained" ] && [ "${ANVIL_TRAINING_RUN:-true}" = true ]
}

# Creates the AOT cache. The server also works without it, so a failed training run is ignored. ANVIL_TRAINING_RUN=false
# disables it.
training_run() {
    echo "anvil: recording a training run for the JVM, which makes later starts and first requests faster" >&2
    mkdir -p "$root/target"
    rm -rf "$root/standalone/target/training-run"
    env -i HOME="$HOME" PATH="$jdk/bin:$PATH" "$root/standalone/training-run" "$cache" "$root/standalone/target/training-run" \
        "$app/standalone.jar" "$benchmarks_jar" "${server_options[@]}" \
        >"$root/target/anvil-training-run.log" 2>&1 </dev/null 9>&- || true
}

asks_for_help() {
    case " $* " in
        " test "* | " package "* | " bench "*) false ;;
        " help "* | *" -h " | *" --help ") true ;;
        *) false ;;
    esac
}

# show_help PROGRAM ARGUMENT...: never builds. The programs of an earlier build describe themselves.
show_help() {
    if [ "$1" = server ] && [ -e "$app/standalone.jar" ] && find_jdk; then
        exec "$jdk/bin/java" "${server_options[@]}" -jar "$app/standalone.jar" "${@:2}"
    elif [ "$1" = client ] && [ -e "$client_jar" ] && find_jdk; then
        start_client "${@:2}"
    fi
    cat <<END
Usage: $ANVIL_COMMAND COMMAND
Anvil is an S3-compatible object store. The first command builds it, which takes a few minutes.
It downloads a JDK 25 and Maven into $tools if they are missing.

  up         Start all services on this machine, with the data in ./anvil-data.
  join       Join the cluster of another machine.
  config     Show, check and change the settings of this node.
  backup     Create, list and restore backups of the catalogue.
  recover    Rebuild a lost data folder from its drives.
  rotate     Replace a secret on all nodes.
  test       Build and run the tests. With --help it describes their levels.
  docs       Build the documentation site. With serve, it also serves it.
  package    Build the files of a release.
  ls, find, du, cp, mv, sync, rm, share, mb, rb, bucket watch,
  undo, undelete, restore, snapshot, branch, merge, user, status, admin
             Use and manage a running instance.

After the build, --help describes each command and its options. Until then, see
  $root/docs/operations/one-process.md    the options of up
  $root/docs/operations/scaling.md        join
  $root/docs/operations/command-line.md   the other commands
END
    exit
}
