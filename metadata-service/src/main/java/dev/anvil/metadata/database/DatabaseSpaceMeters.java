package dev.anvil.metadata.database;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.BaseUnits;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.nio.file.Files;
import java.nio.file.Path;

/** The free space for the databases. */
final class DatabaseSpaceMeters implements MeterBinder {
    /** Exists while PostgreSQL runs with this folder. */
    private static final String PID_FILE = "postmaster.pid";

    private final DatabaseSpaceGuard space;
    private final Path folder;

    /** @param folder the data of PostgreSQL, if it runs on this machine */
    DatabaseSpaceMeters(DatabaseSpaceGuard space, Path folder) {
        this.space = space;
        this.folder = folder;
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        Gauge.builder("anvil.database.full", space, current -> current.isFull() ? 1 : 0)
                .register(registry);
        if (Files.exists(folder.resolve(PID_FILE))) {
            Gauge.builder("anvil.database.free", folder, DatabaseSpaceMeters::freeBytes)
                    .baseUnit(BaseUnits.BYTES)
                    .register(registry);
        }
    }

    /** Has no value after the databases have moved to another server. */
    private static double freeBytes(Path data) {
        return Files.exists(data.resolve(PID_FILE)) ? data.toFile().getUsableSpace() : Double.NaN;
    }
}
