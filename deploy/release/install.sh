#!/bin/sh
# Installs Anvil without root into your home folder:
#
#   curl -fsSL RELEASES/latest/download/install.sh | sh
#
# ANVIL_RELEASES  the address of the releases (default: the one that this file was published at)
# ANVIL_VERSION   a version instead of the newest one
# ANVIL_HOME      the folder of the installation (default: ~/.local/share/anvil)
# ANVIL_SIGNER    the repository at GitHub whose workflow has signed the release (default: that of this file)
#
# If cosign is installed, the signature of the release is verified.
set -eu

main() {
    # The build of a release inserts its address.
    published=@RELEASES@
    releases=${ANVIL_RELEASES:-$published}
    [ -n "$releases" ] || fail "set ANVIL_RELEASES to the address of the releases"
    home=${ANVIL_HOME:-$HOME/.local/share/anvil}
    bin=$HOME/.local/bin
    if [ -n "${ANVIL_VERSION:-}" ]; then from=$releases/download/v$ANVIL_VERSION; else from=$releases/latest/download; fi

    [ "$(uname -s)" = Linux ] || fail "Anvil runs on Linux, and this is $(uname -s). Run its container image instead"
    case $(uname -m) in
        x86_64 | aarch64) platform=linux-$(uname -m) ;;
        *) fail "there is no release for $(uname -m), only for x86_64 and aarch64" ;;
    esac
    for tool in tar gzip sha256sum; do
        command -v $tool >/dev/null || fail "the command $tool is not installed"
    done

    work=$(mktemp -d)
    trap 'rm -rf "$work"' EXIT
    trap 'exit 1' INT TERM HUP
    download "$from/SHA256SUMS" "$work/SHA256SUMS"
    archive=$(sed -n "s/^[0-9a-f]*  \(anvil-.*-$platform\.tar\.gz\)$/\1/p" "$work/SHA256SUMS")
    [ -n "$archive" ] || fail "$from has no archive for $platform"
    name=${archive%.tar.gz}
    if [ -x "$home/$name/anvil" ]; then
        echo "$name is already installed in $home"
    else
        verify_signature
        echo "Downloading $archive"
        download "$from/$archive" "$work/$archive"
        (cd "$work" && grep "  $archive\$" SHA256SUMS | sha256sum -c - >/dev/null 2>&1) ||
            fail "the checksum of $archive is wrong, so nothing was installed. Try again, or report it"
        mkdir -p "$home"
        # Moved into its place when it is complete, on the same file system.
        rm -rf "$home/.unpacking"
        mkdir "$home/.unpacking"
        tar -xzf "$work/$archive" -C "$home/.unpacking"
        mv "$home/.unpacking/$name" "$home/$name"
        rmdir "$home/.unpacking"
    fi
    mkdir -p "$bin"
    ln -sfn "$home/$name/anvil" "$bin/anvil"

    echo "Installed $("$bin/anvil" version) in $home/$name, with the command $bin/anvil"
    case :$PATH: in
        *":$bin:"*) command=anvil ;;
        *) command=$bin/anvil ;;
    esac
    echo "Start it:   $command up"
    echo "Remove it:  rm -r $home $bin/anvil    # your data stays in the folders where you started it"
}

# The signature covers SHA256SUMS. It must come from the tag of this version, also if the files come from a mirror.
verify_signature() {
    case $published in
        https://github.com/*/releases) signer=${ANVIL_SIGNER:-${published%/releases}} ;;
        *) signer=${ANVIL_SIGNER:-} ;;
    esac
    if [ -z "$signer" ]; then
        echo "This release is not signed, so only its checksum is verified."
    elif ! command -v cosign >/dev/null; then
        [ -z "${ANVIL_SIGNER:-}" ] || fail "ANVIL_SIGNER is set, but the command cosign is not installed"
        echo "Only the checksum is verified. To verify the signature as well, install cosign first."
    else
        version=${name#anvil-}
        version=${ANVIL_VERSION:-${version%-"$platform"}}
        download "$from/SHA256SUMS.sigstore.json" "$work/signature"
        cosign verify-blob "$work/SHA256SUMS" --bundle "$work/signature" \
            --certificate-oidc-issuer https://token.actions.githubusercontent.com \
            --certificate-identity "$signer/.github/workflows/release.yml@refs/tags/v$version" </dev/null ||
            fail "cosign could not verify that $signer has signed version $version, so nothing was installed"
    fi
}

fail() {
    echo "install.sh: $*" >&2
    exit 1
}

download() {
    if command -v curl >/dev/null; then
        curl -fsSL --retry 3 -o "$2" "$1" || fail "could not download $1"
    elif command -v wget >/dev/null; then
        wget -q -O "$2" "$1" || fail "could not download $1"
    else
        fail "curl or wget is required"
    fi
}

# The whole script is read before anything runs, so an interrupted download has no effect.
main
