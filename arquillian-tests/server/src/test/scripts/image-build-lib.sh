# Part of the script image: builds the Containerfile with buildah, on bases that are made from Debian's packages, so no registry is needed.
# shellcheck shell=bash disable=SC2154 # server-lib.sh sets here and work
store=$here/target/image
mkdir -p "$store/tmp"

# The limits must be within those of this shell. TMPDIR also holds the cache mounts of a build.
buildah=(env BUILDAH_ISOLATION=chroot TMPDIR="$store/tmp" buildah --root "$store/root" --runroot "$store/run" --storage-driver overlay)
limits=(--ulimit "nofile=$(ulimit -Hn):$(ulimit -Hn)" --ulimit nproc=4096:4096)

has_image() {
    "${buildah[@]}" inspect --type image "$1" > /dev/null 2>&1
}

# build_image TAG [OPTION...] CONTEXT
build_image() {
    "${buildah[@]}" build --pull-never "${limits[@]}" --tag "$@"
}

# A JRE without curl, so that the Containerfile installs it.
create_runtime_base() {
    local container
    apt-config dump Acquire::Check-Valid-Until Acquire::Check-Date Acquire::http::Proxy > "$work/apt.conf"
    # shellcheck source=/dev/null
    mmdebstrap --quiet --variant=apt --aptopt="$work/apt.conf" --include=default-jre-headless "$(. /etc/os-release && echo "$VERSION_CODENAME")" \
        "$work/base.tar"
    container=$("${buildah[@]}" from scratch)
    "${buildah[@]}" add --quiet "$container" "$work/base.tar" /
    "${buildah[@]}" config --env PATH=/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin --env LANG=C.UTF-8 "$container"
    "${buildah[@]}" commit --quiet --rm "$container" runtime-base
}

create_build_base() {
    mkdir "$work/build-base"
    cat > "$work/build-base/Containerfile" <<'END'
FROM localhost/runtime-base
RUN apt-get update -qq && apt-get install -qq -y --no-install-recommends default-jdk-headless maven > /dev/null
RUN mkdir -p /root/.m2 && echo '<settings><offline>true</offline></settings>' > /root/.m2/settings.xml
END
    build_image build-base "$work/build-base"
}

step_bases() {
    has_image runtime-base || create_runtime_base
    has_image build-base || create_build_base
}

# Maven runs offline, so its cache mount gets this machine's repository, without Milena's own artifacts.
fill_maven_cache() {
    mkdir "$work/cache"
    cat > "$work/cache/Containerfile" <<'END'
FROM localhost/build-base
RUN --mount=type=cache,target=/maven-repository tar -C /mnt --exclude=./org/milena -cf - . | tar -C /maven-repository --skip-old-files -xf -
END
    build_image maven-cache --volume "${MAVEN_REPOSITORY:-$HOME/.m2/repository}:/mnt:ro" "$work/cache"
}

# build_containerfile [OPTION...]
build_containerfile() {
    build_image milena --file "$here/deploy/Containerfile" --ignorefile "$here/deploy/Containerfile.dockerignore" \
        --build-arg BUILD_IMAGE=localhost/build-base --build-arg RUNTIME_IMAGE=localhost/runtime-base --build-arg SERVICES="connect sql" \
        "$@" "$here"
    "${buildah[@]}" rmi --prune > /dev/null
}

step_build() {
    fill_maven_cache
    build_containerfile
}

step_build-from-archives() {
    sh "$here/deploy/unpack-for-image.sh" "$work/stage/image" "connect sql"
    build_containerfile --build-context build="$work/stage"
}
