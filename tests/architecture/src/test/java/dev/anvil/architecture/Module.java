package dev.anvil.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.describe;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;

/** The modules with their allowed dependencies, in the order of the build. */
enum Module {
    MODEL,
    NATIVECODE,
    ERASURE,
    CHECKSUM,
    PLACEMENT,
    FAILOVER,
    S3,
    SIGNATURE,
    SELECT,
    STATUS,
    RUNTIME,
    LIBP2P,
    BLOB,
    BACKUP,
    BROKER,
    CATALOGUE,
    POLICY,
    CLIENT,
    DATAFOLDER,
    POSTGRES,
    METADATA,
    STORAGE,
    MEMBERSHIP,
    GC,
    GATEWAY,
    CLI,
    CONSOLE,
    STANDALONE;

    private static final Set<Module> LIBRARIES = EnumSet.of(
            MODEL,
            NATIVECODE,
            ERASURE,
            CHECKSUM,
            PLACEMENT,
            RUNTIME,
            BLOB,
            BACKUP,
            BROKER,
            CATALOGUE,
            POLICY,
            S3,
            SIGNATURE,
            SELECT,
            STATUS);

    Set<Module> permittedModules() {
        return switch (this) {
            // These modules do not depend on other modules.
            case MODEL, NATIVECODE, FAILOVER, LIBP2P, S3 -> EnumSet.noneOf(Module.class);
            case ERASURE, CHECKSUM -> EnumSet.of(NATIVECODE);
            case PLACEMENT, RUNTIME, POLICY, STATUS -> EnumSet.of(MODEL);
            case SIGNATURE, SELECT -> EnumSet.of(MODEL, S3);
            case CLIENT -> EnumSet.of(MODEL, S3, STATUS);
            case DATAFOLDER -> EnumSet.of(MODEL);
            case BLOB -> EnumSet.of(MODEL, ERASURE, PLACEMENT, RUNTIME);
            case BACKUP, BROKER -> EnumSet.of(MODEL, RUNTIME);
            case CATALOGUE -> EnumSet.of(MODEL, RUNTIME, S3, STATUS);
            case POSTGRES -> EnumSet.of(MODEL, NATIVECODE, FAILOVER, RUNTIME, DATAFOLDER, BACKUP);
            // Services do not depend on each other.
            case METADATA, STORAGE, GC, GATEWAY -> LIBRARIES;
            case MEMBERSHIP -> EnumSet.of(MODEL, RUNTIME, LIBP2P);
            case CLI -> EnumSet.of(MODEL, PLACEMENT, RUNTIME, CLIENT, DATAFOLDER, S3, STATUS);
            case CONSOLE -> EnumSet.of(MODEL, RUNTIME, CLIENT, S3, STATUS);
            case STANDALONE -> EnumSet.complementOf(EnumSet.of(STANDALONE));
        };
    }

    /** Returns whether the module may use the contracts at all. Another rule restricts the packages. */
    boolean mayUseContracts() {
        return switch (this) {
            case MODEL,
                    NATIVECODE,
                    ERASURE,
                    CHECKSUM,
                    PLACEMENT,
                    FAILOVER,
                    DATAFOLDER,
                    LIBP2P,
                    POLICY,
                    S3,
                    SIGNATURE,
                    BACKUP,
                    BROKER,
                    SELECT -> false;
            case STATUS,
                    RUNTIME,
                    BLOB,
                    CATALOGUE,
                    CLIENT,
                    POSTGRES,
                    METADATA,
                    STORAGE,
                    MEMBERSHIP,
                    GC,
                    GATEWAY,
                    CLI,
                    CONSOLE,
                    STANDALONE -> true;
        };
    }

    String packageName() {
        return "dev.anvil." + name().toLowerCase(Locale.ROOT);
    }

    boolean contains(JavaClass type) {
        return AnvilClasses.HAND_WRITTEN.test(type) && (type.getPackageName() + ".").startsWith(packageName() + ".");
    }

    DescribedPredicate<JavaClass> classes() {
        return describe("classes of " + packageName(), this::contains);
    }

    DescribedPredicate<JavaClass> permittedDependencies() {
        return describe(
                "itself, " + permittedModules() + (mayUseContracts() ? ", contracts" : "")
                        + ", or classes of other projects",
                type -> {
                    if (AnvilClasses.GENERATED_TYPES.test(type)) {
                        return mayUseContracts();
                    }
                    return !AnvilClasses.HAND_WRITTEN.test(type)
                            || contains(type)
                            || permittedModules().stream().anyMatch(permitted -> permitted.contains(type));
                });
    }
}
