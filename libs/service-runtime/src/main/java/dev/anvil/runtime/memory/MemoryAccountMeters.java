package dev.anvil.runtime.memory;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Locale;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;

/** Publishes the accounts of a service. */
public final class MemoryAccountMeters implements SmartInitializingSingleton {
    private final MemoryBudget budget;
    private final ObjectProvider<MeterRegistry> registry;

    public MemoryAccountMeters(MemoryBudget budget, ObjectProvider<MeterRegistry> registry) {
        this.budget = budget;
        this.registry = registry;
    }

    /** Runs when all other beans have opened their accounts. */
    @Override
    public void afterSingletonsInstantiated() {
        registry.ifAvailable(meters -> budget.accounts().forEach(account -> register(account, meters)));
    }

    private static void register(MemoryAccount account, MeterRegistry meters) {
        String area = account.area().name().toLowerCase(Locale.ROOT);
        Gauge.builder("anvil.memory.account.used", account, MemoryAccount::usedBytes)
                .baseUnit("bytes")
                .tag("account", account.name())
                .tag("area", area)
                .register(meters);
        Gauge.builder("anvil.memory.account.limit", account, MemoryAccount::maxBytes)
                .baseUnit("bytes")
                .tag("account", account.name())
                .tag("area", area)
                .register(meters);
    }
}
