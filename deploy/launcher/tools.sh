# shellcheck shell=bash
# For the script `anvil`: finds a JDK 25 and Maven 3.10, or downloads Eclipse Temurin and Apache Maven into the folder $tools.
# This needs no root. Messages go to standard error, because standard output belongs to the command that the user has called.
temurin=${ANVIL_TEMURIN_API:-https://api.adoptium.net}/v3/assets/latest/25/hotspot
maven_version=3.10.3
maven=${ANVIL_MAVEN_DOWNLOADS:-https://archive.apache.org/dist/maven}/maven-3/$maven_version/binaries/apache-maven-$maven_version-bin.tar.gz
maven_sha512=7d3df2acfb4fd2a6e0e2bd19509e336484cc7c205e6c26bdba4cf5656a6513ee64d97e8de0350eb484b8e905c9b4b0058b9a14086293fed788599b593a3c16ff

is_jdk_25() {
    local line
    [ -x "$1/bin/java" ] && [ -r "$1/release" ] || return 1
    while read -r line; do
        if [[ $line == 'JAVA_VERSION="25'* ]]; then return 0; fi
    done <"$1/release"
    return 1
}

find_jdk() {
    local on_path candidate
    on_path=$(command -v java || true)
    if [ -n "$on_path" ]; then on_path=$(readlink -f "$on_path"); fi
    for candidate in "${JAVA_HOME:-}" "${on_path%/bin/java}" /usr/lib/jvm/* "$tools"/jdk "$HOME"/.sdkman/candidates/java/* "$HOME"/.jdks/* \
        /Library/Java/JavaVirtualMachines/*/Contents/Home; do
        if [ -n "$candidate" ] && is_jdk_25 "$candidate"; then
            jdk=$candidate
            return
        fi
    done
    return 1
}

has_maven() {
    hash -r
    [[ $(JAVA_HOME=${jdk:-} mvn -B --version 2>/dev/null </dev/null) =~ Apache\ Maven\ (3\.[1-9][0-9]|[4-9])\. ]]
}

# download URL CHECKSUM_COMMAND CHECKSUM FOLDER: unpacks an archive with one folder, after its checksum has been verified.
download() {
    echo "anvil: downloading $1 into $4" >&2
    mkdir -p "$tools"
    local work
    work=$(mktemp -d "$tools/.setup-XXXXXX")
    curl -fsSL --retry 3 -o "$work/archive" "$1" || { rm -rf "$work"; fail "could not download $1: try again, or install it with the packages of your system"; }
    if ! echo "$3  $work/archive" | "$2" --check --status; then
        rm -rf "$work"
        fail "the checksum of $1 is wrong, so it was not installed. Try again"
    fi
    mkdir "$work/unpacked"
    tar -xzf "$work/archive" -C "$work/unpacked" --strip-components=1
    rm -rf "$4"
    mv "$work/unpacked" "$4"
    rm -rf "$work"
}

download_jdk() {
    local architecture system=linux asset
    case $(uname -m) in
        x86_64) architecture=x64 ;;
        aarch64 | arm64) architecture=aarch64 ;;
        *) fail "there is no Temurin 25 for $(uname -m): install a JDK 25, and set JAVA_HOME to it" ;;
    esac
    if [ -e /etc/alpine-release ]; then system=alpine-linux; fi
    asset=$(curl -fsSL --retry 3 "$temurin?architecture=$architecture&image_type=jdk&os=$system&vendor=eclipse") ||
        fail "could not ask $temurin for the newest JDK 25: install one, and set JAVA_HOME to it"
    # The answer describes one file.
    download "$(value link <<<"$asset")" sha256sum "$(value checksum <<<"$asset")" "$tools/jdk"
}

# value NAME: prints the first string with this name in the JSON on standard input.
value() {
    tr -d '\n' | grep -o "\"$1\" *: *\"[^\"]*\"" | head -1 | cut -d'"' -f4
}

# announce TOOL: says why a download begins, and checks that it can.
announce() {
    echo "anvil: $1 is required, and this machine has none" >&2
    [ "$(uname -s)" = Linux ] || fail "Anvil runs on Linux, and this is $(uname -s)"
    command -v curl >/dev/null || fail "curl is required to download it: install curl or $1"
}

# Commands that start at the same time download only once.
with_lock() {
    mkdir -p "$tools"
    (
        if command -v flock >/dev/null; then flock 8; fi
        "$@"
    ) 8<"$tools"
}

fetch_jdk() {
    find_jdk || download_jdk
}

fetch_maven() {
    has_maven || download "$maven" sha512sum "$maven_sha512" "$tools/maven"
}

get_jdk() {
    announce "a JDK 25"
    with_lock fetch_jdk
    find_jdk || fail "the download in $tools/jdk is not a JDK 25: install one, and set JAVA_HOME to it"
}

get_maven() {
    announce "Maven 3.10"
    with_lock fetch_maven
}

# Lets the build find ISA-L. Its bridge to Java needs gcc. Without either, Anvil computes parity in Java.
get_isal() {
    command -v gcc >/dev/null && [ ! -f "$(gcc -print-file-name=libisal.so.2)" ] || return 0
    if command -v apt-get >/dev/null && with_lock fetch_isal; then
        export LIBRARY_PATH=$tools/isa-l${LIBRARY_PATH:+:$LIBRARY_PATH}
    fi
}

# Unpacks the package of the distribution. apt verifies it against the signed index, and needs no root for a download.
fetch_isal() {
    [ ! -e "$tools/isa-l" ] || return 0
    local work
    work=$(mktemp -d "$tools/.setup-XXXXXX") || return
    if (cd "$work" && timeout 20 apt-get download libisal2 && dpkg-deb -x libisal2_*.deb . && mkdir isa-l &&
        cp usr/lib/*/libisal.so.2 usr/share/doc/libisal2/copyright isa-l) >/dev/null 2>&1 </dev/null; then
        mv "$work/isa-l" "$tools/"
        echo "anvil: downloaded ISA-L, for fast erasure coding, into $tools/isa-l" >&2
    else
        echo "anvil: building without ISA-L; for faster erasure coding, install the package libisal2" >&2
    fi
    rm -rf "$work"
    [ -e "$tools/isa-l" ]
}
