package dev.anvil.runtime.memory;

import dev.anvil.runtime.setting.InvalidSettingException;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * The memory that clients can make this process keep, divided into accounts. Everything that is kept for a client
 * belongs to an account: connections, request bodies, parsed documents, cached values. {@link #requireSufficientMemory}
 * compares the sum of all accounts with the memory of the JVM, so no combination of requests can exhaust it.
 */
public final class MemoryBudget {
    private static final Comparator<MemoryAccount> ORDER =
            Comparator.comparing(MemoryAccount::area).thenComparing(MemoryAccount::name);

    /** After its start, a process with all services uses 45 MiB of the heap. */
    private static final long SERVICES_HEAP_BYTES = 64 << 20;

    private static final long PROCESS_DIRECT_BYTES = 8 << 20;

    private final Map<MemoryArea, Long> sizes;
    /** What the process needs without clients. */
    private final Map<MemoryArea, Long> processBytes;

    private final Map<String, MemoryAccount> accounts = new ConcurrentHashMap<>();

    private record Borrower(MemoryAccount account, LongConsumer limit) {}

    /** Those of all services in this process. */
    private final List<Borrower> borrowers;

    /** Includes the accounts of other services in this process, but no borrowers. */
    private final List<MemoryAccount> allAccounts;

    public MemoryBudget(long heapBytes, long directBytes) {
        this(heapBytes, directBytes, SERVICES_HEAP_BYTES);
    }

    /** @param processHeapBytes how much of the heap the process uses without clients */
    public MemoryBudget(long heapBytes, long directBytes, long processHeapBytes) {
        this(
                new EnumMap<>(Map.of(MemoryArea.HEAP, heapBytes, MemoryArea.DIRECT, directBytes)),
                new EnumMap<>(Map.of(MemoryArea.HEAP, processHeapBytes, MemoryArea.DIRECT, PROCESS_DIRECT_BYTES)),
                new CopyOnWriteArrayList<>(),
                new CopyOnWriteArrayList<>());
    }

    private MemoryBudget(
            Map<MemoryArea, Long> sizes,
            Map<MemoryArea, Long> processBytes,
            List<MemoryAccount> allAccounts,
            List<Borrower> borrowers) {
        this.sizes = sizes;
        this.processBytes = processBytes;
        this.allAccounts = allAccounts;
        this.borrowers = borrowers;
    }

    public static MemoryBudget ofThisProcess() {
        return ofThisProcess(SERVICES_HEAP_BYTES);
    }

    /** @param processHeapBytes how much of the heap the process uses without clients */
    public static MemoryBudget ofThisProcess(long processHeapBytes) {
        MachineBudget machine = MachineBudget.ofThisProcess();
        return new MemoryBudget(machine.heapBytes(), machine.directBytes(), processHeapBytes);
    }

    /** Returns the budget of another service in this process. It has its own accounts in the same memory. */
    public MemoryBudget forAnotherService() {
        return new MemoryBudget(sizes, processBytes, allAccounts, borrowers);
    }

    /** Opens an account with a fixed size, for example of a setting. Its name appears in metrics and messages. */
    public MemoryAccount open(String name, MemoryArea area, long maxBytes) {
        return add(new MemoryAccount(name, area, maxBytes, 0));
    }

    /** Opens an account with a part of the memory for clients, in percent. */
    public MemoryAccount openShare(String name, MemoryArea area, int percent) {
        return add(new MemoryAccount(name, area, share(area, percent), percent));
    }

    /**
     * Opens an account for buffers that a pool keeps for later requests. It has no part of the heap of its own, but
     * borrows what the other accounts do not use, see {@link #limitBorrowers}.
     *
     * @param limit makes the pool drop its buffers beyond this number of bytes, and keep no more until the next call
     */
    public MemoryAccount openBorrowing(String name, long maxBytes, LongSupplier keptBytes, LongConsumer limit) {
        MemoryAccount account = new MemoryAccount(name, MemoryArea.HEAP, maxBytes, 0);
        account.countOutside(keptBytes);
        register(account);
        borrowers.add(new Borrower(account, limit));
        return account;
    }

    /** Divides the heap that the other accounts of the process do not use now, in proportion to the maximum sizes. */
    public void limitBorrowers() {
        long used = allAccounts.stream()
                .filter(account -> account.area() == MemoryArea.HEAP)
                .mapToLong(MemoryAccount::usedBytes)
                .sum();
        long unused = Math.max(0, bytesForClients(MemoryArea.HEAP) - used);
        long wanted = sum(borrowers.stream().map(Borrower::account).toList());
        double granted = unused >= wanted ? 1 : (double) unused / wanted;
        borrowers.forEach(
                borrower -> borrower.limit().accept((long) (borrower.account().maxBytes() * granted)));
    }

    /** Drops the unused buffers of all services. Borrowers keep buffers again after {@link #limitBorrowers}. */
    public void emptyPools() {
        borrowers.forEach(borrower -> borrower.limit().accept(0));
        allAccounts.forEach(MemoryAccount::emptyPools);
    }

    private MemoryAccount add(MemoryAccount account) {
        register(account);
        allAccounts.add(account);
        return account;
    }

    private void register(MemoryAccount account) {
        if (accounts.putIfAbsent(account.name(), account) != null) {
            throw new IllegalStateException("the memory account '" + account.name() + "' exists already");
        }
    }

    /** Returns a part of the memory for clients, in percent. */
    public long share(MemoryArea area, int percent) {
        return bytesForClients(area) * percent / 100;
    }

    private long bytesForClients(MemoryArea area) {
        return area.bytesForClients(size(area), processBytes.getOrDefault(area, 0L));
    }

    private long size(MemoryArea area) {
        return sizes.getOrDefault(area, 0L);
    }

    /** Returns the accounts of this service. */
    public List<MemoryAccount> accounts() {
        return accounts.values().stream().sorted(ORDER).toList();
    }

    /** Called when all accounts are open. Throws an exception if they need more memory than there is. */
    public void requireSufficientMemory() {
        for (MemoryArea area : MemoryArea.values()) {
            List<MemoryAccount> inArea = allAccounts.stream()
                    .filter(account -> account.area() == area)
                    .sorted(ORDER)
                    .toList();
            if (sum(inArea) > bytesForClients(area)) {
                throw new InvalidSettingException(
                        area.jvmOption(),
                        megabytes(size(area)),
                        neededSize(area, inArea)
                                        .map(needed -> "give at least " + megabytes(needed) + ", or lower")
                                        .orElse("lower")
                                + " ANVIL_MAX_REQUESTS or ANVIL_MAX_CONNECTIONS. Clients can use "
                                + inArea.stream()
                                        .map(account -> megabytes(account.maxBytes()) + " for " + account.name())
                                        .collect(Collectors.joining(", ")));
            }
        }
    }

    private static long sum(List<MemoryAccount> accounts) {
        return accounts.stream().mapToLong(MemoryAccount::maxBytes).sum();
    }

    /** The accounts with a fixed size must fit into the part that the others leave, which grow with the area. */
    private Optional<Long> neededSize(MemoryArea area, List<MemoryAccount> accounts) {
        int sharedPercent = accounts.stream().mapToInt(MemoryAccount::percent).sum();
        long fixed =
                sum(accounts.stream().filter(account -> account.percent() == 0).toList());
        return sharedPercent < 100
                ? Optional.of(area.sizeFor(
                        Math.ceilDiv(fixed * 100, 100 - sharedPercent), processBytes.getOrDefault(area, 0L)))
                : Optional.empty();
    }

    private static String megabytes(long bytes) {
        return Math.ceilDiv(bytes, 1L << 20) + " MiB";
    }
}
