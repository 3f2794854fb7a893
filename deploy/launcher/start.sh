# shellcheck shell=bash
# shellcheck disable=SC2086  # ANVIL_JAVA_OPTS is a list of options.
# For the script `anvil`: starts the programs that build.sh has built.
app=$root/standalone/target/app
server_options=("@$root/standalone/jvm-options" "-Djava.library.path=$app/native")
# Huge pages for the heap and the compiled code make small requests cheaper. Only the JVM for Linux has this option.
if [[ $OSTYPE == linux* ]]; then server_options+=(-XX:+UseTransparentHugePages -Xlog:pagesize=off); fi

# The jar is unpacked once, because nested jars slow every start down by a second and cannot be used with an AOT cache.
start_server() {
    local aot options
    if is_packed "$server_jar"; then unpack "$server_jar"; fi
    aot=$root/standalone/target/jvm-cache/aot-$(cut -d' ' -f1 "$app/.unpacked")-$(cache_key "$app/standalone.jar")
    [ -e "$aot" ] || "$root/standalone/create-aot-cache" "$aot" "$jdk" "$app" "$benchmarks_jar" "$*" "${server_options[@]}" || true
    if [ -O "$aot" ]; then
        server_options+=(-XX:AOTCache="$aot/services.aot" -Xlog:aot=off "-Danvil.prepared-databases=$aot/databases.zip")
    fi
    options="$(node_java_options "$@") $(detaching_java_options "$@")"
    exec "$jdk/bin/java" "${server_options[@]}" $options -jar "$app/standalone.jar" "$@"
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
    # No training run may outlive them. JvmSettings decides whether a start waits for one.
    export ANVIL_TRAINING_RUN=false
    has_maven || get_maven
    get_isal
    cd "$root"
    JAVA_HOME=$jdk exec "$jdk/bin/java" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC \
        tests/kit/src/main/java/dev/anvil/testkit/run/TestCommand.java "$@"
}

# Succeeds if the jar has to be unpacked. The folder may disappear during the check, when another start replaces it.
is_packed() {
    [ ! -e "$app/.unpacked" ] || [ -n "$(find "$1" -newercm "$app/.unpacked" 2>/dev/null || echo gone)" ]
}

# Several nodes may be started at the same time. One of them unpacks the jar.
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
            # Otherwise, every start would unpack RocksDB into /tmp.
            mkdir "$app.new/native"
            (cd "$app.new/native" && "$jdk/bin/jar" xf ../lib/rocksdbjni-*.jar librocksdbjni-linux{64,-aarch64}.so 9>&-)
            echo "$checksum" >"$app.new/.unpacked"
            mv "$app.new" "$app"
        fi
    fi
    exec 9>&-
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
    local overview=$root/anvil-cli/src/main/resources/dev/anvil/cli/help.txt
    if [ $# -eq 2 ]; then
        cat "$overview"
        echo "In this repository, there are also: test, docs, bench, package."
    elif [ "$1" = server ] && [ -e "$app/standalone.jar" ] && find_jdk; then
        exec "$jdk/bin/java" "${server_options[@]}" -jar "$app/standalone.jar" "${@:2}"
    elif [ "$1" = client ] && [ -e "$client_jar" ] && find_jdk; then
        start_client "${@:2}"
    else
        cat "$overview"
        echo "That needs a build. Until then, see $root/docs/reference/commands.md."
    fi
    if [ ! -e "$client_jar" ]; then
        echo "The first command builds Anvil, which takes a few minutes."
        echo "It downloads a JDK 25 and Maven into $tools if they are missing."
    fi
    exit
}
