package org.milena.broker.log;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * The disk for whatever opens files beside a pool: checkpoints, snapshots, directories to sync. When the process has no descriptor left,
 * idle files of the pools give up theirs; when the disk has no space left, the {@link SpaceReserve} is given up. Files are never opened by it
 * under the monitor of a {@link LogFile}.
 */
final class SparingDisk extends DelegatingDisk {

    private final FilePool pool;
    private final SpaceReserve reserve;

    SparingDisk(Disk disk, FilePool pool, SpaceReserve reserve) {
        super(disk);
        this.pool = pool;
        this.reserve = reserve;
    }

    @Override
    public void put(Path file, byte[] bytes, boolean durable) throws IOException {
        reserve.runWithReserve(() -> {
            super.put(file, bytes, durable);
            return null;
        });
    }

    @Override
    public void createDirectories(Path directory) throws IOException {
        reserve.runWithReserve(() -> {
            super.createDirectories(directory);
            return null;
        });
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        reserve.runWithReserve(() -> {
            super.rename(from, to);
            return null;
        });
    }

    @Override
    public void delete(Path path) throws IOException {
        reserve.runWithReserve(() -> {
            super.delete(path);
            return null;
        });
    }

    @Override
    public Handle open(Path file, Mode mode) throws IOException {
        return pool.makingRoom(() -> super.open(file, mode));
    }

    @Override
    public List<Path> list(Path directory) throws IOException {
        return pool.makingRoom(() -> super.list(directory));
    }

    @Override
    public void syncDirectory(Path directory) throws IOException {
        pool.makingRoom(() -> {
            super.syncDirectory(directory);
            return null;
        });
    }
}
