package dev.anvil.signature;

/** Whether clients may name any region, or only that of the gateway. The answer can change during operation. */
@FunctionalInterface
public interface AnyRegionSetting {
    boolean isEnabled();
}
