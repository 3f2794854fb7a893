package dev.anvil.gateway.backend.cluster;

/** The number of nodes that share the included catalogue, running or not. Only {@code anvil up} has this bean. */
@FunctionalInterface
public interface CatalogueMemberCount {
    int get();
}
