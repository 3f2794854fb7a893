# shellcheck shell=bash
# For the script `anvil`: builds a program with Maven if its sources have changed.
client_modules=("$root"/anvil-cli "$root"/shared-proto "$root"/libs/*)
server_modules=("$root"/standalone "$root"/*-service "${client_modules[@]}")
server_jar=$root/standalone/target/standalone.jar
client_jar=$root/anvil-cli/target/anvil-cli.jar
benchmarks_jar=$root/tests/benchmarks/target/benchmarks.jar

# The list of libraries is only needed for a release.
maven_options=(-Dcyclonedx.skip=true)

build_client() {
    build "$client_jar" anvil-cli "${client_modules[@]}"
}

# The benchmarks create the load of the training run.
build_server() {
    build "$server_jar" standalone,tests/benchmarks "${server_modules[@]}"
}

build_benchmarks() {
    build "$benchmarks_jar" tests/benchmarks "$root/tests/benchmarks"
}

# build_release [VERSION]: builds the files of a release for this platform into target/release.
build_release() {
    local version
    version=${1:-$(sed -n 's/^  <version>\(.*\)<\/version>$/\1/p' "$root/pom.xml" | head -1 | sed 's/-SNAPSHOT$//')}
    rm -f "$server_jar"
    maven_options=(-Danvil.version="$version")
    build "$server_jar" standalone,anvil-cli,tests/benchmarks "${server_modules[@]}"
    JAVA_HOME=$jdk exec "$root/deploy/release/build" "$version"
}

# build JAR MODULE[,MODULE] FOLDER...: builds the modules if the sources in one of the folders have changed. It omits the
# static analysis, and shows only the progress or the errors.
build() {
    local jar=$1 module=$2 stamp=${1%/*}/.anvil-built log=$root/target/anvil-build.log began=$SECONDS
    is_stale "$stamp" "$jar" "${@:3}" || return 0
    has_maven || get_maven
    get_isal
    mkdir -p "$root/target"
    # Prevents two commands from building into the same folders.
    exec 9>"$root/target/anvil-build.lock"
    if command -v flock >/dev/null; then flock 9; fi
    if ! is_stale "$stamp" "$jar" "${@:3}"; then
        exec 9>&-
        return
    fi
    echo "anvil: building $module (the first time takes a few minutes)" >&2
    touch "$root/target/.anvil-build-began"
    delete_stale_generated_code
    if ! (cd "$root" && JAVA_HOME=$jdk mvn -B -ntp -pl "$module" -am -Danvil.quick-build -Dmaven.test.skip=true -Dspotless.check.skip=true "${maven_options[@]}" package 9>&-) 2>&1 |
        tee "$log" | sed -nu 's/^\[INFO\] Building \([^ ]*\) .* *\(\[[0-9]*\/[0-9]*\]\)$/  \2 \1/p' >&2; then
        grep -E '^\[ERROR\]' "$log" | head -20 >&2 || true
        fail "the build failed: see $log"
    fi
    touch -r "$root/target/.anvil-build-began" "$stamp"
    echo "anvil: built in $((SECONDS - began)) s" >&2
    exec 9>&-
}

# The generator leaves the classes of removed messages behind, and these no longer compile.
delete_stale_generated_code() {
    local module=$root/shared-proto
    [ -z "$(find "$module/src/main" -newer "$module/target/generated-sources" -print -quit 2>/dev/null)" ] ||
        rm -rf "$module/target"
}

# is_stale STAMP JAR FOLDER...: succeeds if the jar is missing, or the sources are newer than both the jar and the stamp
# of the last build by this script. Maven does not touch a jar that has not changed, hence the stamp. Folders are compared
# as well, because deleting a file changes only them. With ANVIL_BUILD=false only a missing jar is built.
is_stale() {
    local stamp=$1 jar=$2
    shift 2
    [ ! -e "$jar" ] ||
        { [ "${ANVIL_BUILD:-true}" = true ] && is_older -newer "$stamp" "$@" && is_older -newermc "$jar" "$@"; }
}

# For jars the status change time is compared: reproducible jars have the modification time of the release.
is_older() {
    local newer=$1 built=$2
    shift 2
    [ -e "$built" ] || return 0
    local sources=("$root/pom.xml") module
    for module in "$@"; do sources+=("$module/pom.xml" "$module/src/main"); done
    [ -n "$(find "${sources[@]}" "$newer" "$built" -print -quit 2>/dev/null)" ]
}
