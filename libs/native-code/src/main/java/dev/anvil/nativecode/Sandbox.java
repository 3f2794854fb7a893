package dev.anvil.nativecode;

import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.IOException;
import java.io.InputStream;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Runs a program that may contain hostile code.
 * <a href="https://docs.kernel.org/userspace-api/landlock.html">Landlock</a> limits its files, and on newer kernels
 * also its TCP ports and signals. A seccomp filter refuses all other sockets, through which it could ask systemd
 * or Docker to run commands. Another one protects the permissions of files, which Landlock does not cover.
 *
 * <p>A small JVM restricts itself and is then replaced by the program. A restricted thread of the calling JVM would
 * pass its limits on to the threads of shared pools.
 *
 * @param readable the files and folders that may be read and executed; those that do not exist are ignored
 * @param writable those that may be read and changed, without creating links or devices
 * @param ports the only ones that the program may bind or connect to. Without any, it has no network on any kernel: it
 *     can only accept connections on Unix sockets
 */
public record Sandbox(List<Path> readable, List<Path> writable, List<Integer> ports) {
    private static final String CLASS_FILE = "Sandbox.class";

    // The following numbers are those of Linux on x86-64 and AArch64.
    private static final int CREATE_RULESET = 444;
    private static final int ADD_RULE = 445;
    private static final int RESTRICT_SELF = 446;
    private static final int ASK_VERSION = 1;
    private static final int PATH_RULE = 1;
    private static final int PORT_RULE = 2;
    private static final int O_PATH_CLOEXEC = 0x280000;
    private static final int PR_SET_SECCOMP = 22;
    private static final int PR_SET_NO_NEW_PRIVS = 38;
    private static final int SECCOMP_MODE_FILTER = 2;
    private static final long ALLOW = 0x7fff_0000_0000_0006L;
    private static final long REFUSE = 0x0005_000d_0000_0006L; // with EACCES
    private static final long IGNORE = 0x0005_0000_0000_0006L; // reports success
    private static final int AF_UNIX = 1;
    private static final int AF_INET = 2;

    // These are sets of the flags LANDLOCK_ACCESS_* and LANDLOCK_SCOPE_*.
    private static final long READ_AND_EXECUTE = 0xd;
    private static final long READ_AND_CHANGE = 0x63be;
    private static final long APPLICABLE_TO_FILES = 0x4007;
    private static final long BIND_AND_CONNECT = 3;
    private static final long SOCKETS_AND_SIGNALS = 3;

    /** Returns whether the kernel has Landlock, and this process may use it. */
    public static boolean isAvailable() {
        return "Linux".equals(System.getProperty("os.name")) && version() > 0;
    }

    /**
     * Returns the words that precede the absolute path of the program and its arguments.
     *
     * @param classes a folder that the program cannot change; it gets this class, which may be in a nested jar
     */
    public List<String> command(Path classes) throws IOException {
        unpackTo(classes);
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx16m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-XX:-UsePerfData",
                "--enable-native-access=ALL-UNNAMED",
                "-cp",
                classes.toString(),
                Sandbox.class.getName()));
        readable.forEach(path -> command.addAll(List.of("--read", path.toString())));
        writable.forEach(path -> command.addAll(List.of("--write", path.toString())));
        ports.forEach(number -> command.addAll(List.of("--port", String.valueOf(number))));
        return command;
    }

    /** Usually writes nothing, because the disk may be full. */
    private static synchronized void unpackTo(Path classes) throws IOException {
        Path file = Files.createDirectories(
                        classes.resolve(Sandbox.class.getPackageName().replace('.', '/')))
                .resolve(CLASS_FILE);
        try (InputStream in = Objects.requireNonNull(Sandbox.class.getResourceAsStream(CLASS_FILE))) {
            byte[] code = in.readAllBytes();
            if (Files.notExists(file) || !Arrays.equals(Files.readAllBytes(file), code)) {
                Files.write(file, code);
            }
        }
    }

    public static void main(String[] arguments) {
        long version = version();
        long files = version >= 3 ? 0x7fff : 0x1fff;
        long network = version >= 4 ? BIND_AND_CONNECT : 0;
        long handled = struct(files, network, version >= 6 ? SOCKETS_AND_SIGNALS : 0);
        long rules = require("syscall", CREATE_RULESET, handled, 3 * Long.BYTES);
        int next = 0;
        while (arguments[next].startsWith("--")) {
            String option = arguments[next++];
            String value = arguments[next++];
            if (!option.equals("--port")) {
                allow(rules, Path.of(value), files & (option.equals("--write") ? READ_AND_CHANGE : READ_AND_EXECUTE));
            } else if (network != 0) {
                require("syscall", ADD_RULE, rules, PORT_RULE, struct(network, Long.parseLong(value)));
            }
        }
        long[] words = Stream.of(arguments).skip(next).mapToLong(Sandbox::text).toArray();
        require("prctl", PR_SET_NO_NEW_PRIVS, 1);
        boolean arm = "aarch64".equals(System.getProperty("os.arch"));
        boolean tcp = List.of(arguments).subList(0, next).contains("--port");
        for (long[] filter : List.of(socketFilter(arm, tcp), permissionFilter(arm))) {
            require("prctl", PR_SET_SECCOMP, SECCOMP_MODE_FILTER, struct(filter.length, struct(filter)));
        }
        require("syscall", RESTRICT_SELF, rules);
        require("execv", words[0], struct(Arrays.copyOf(words, words.length + 1)));
    }

    private static void allow(long rules, Path path, long access) {
        if (Files.exists(path)) {
            long file = require("open", text(path.toString()), O_PATH_CLOEXEC);
            long applicable = Files.isDirectory(path) ? access : access & APPLICABLE_TO_FILES;
            require("syscall", ADD_RULE, rules, PATH_RULE, struct(applicable, file));
        }
    }

    /** Returns a program in classic BPF over {@code struct seccomp_data}. */
    private static long[] socketFilter(boolean arm, boolean tcp) {
        return new long[] {
            load(4),
            skipIf(arm ? 0xc00000b7 : 0xc000003e),
            REFUSE, // the calls of other architectures
            load(0),
            and(0x4000_0000),
            skipIf(0),
            REFUSE, // those of x32
            load(0),
            skipUnless(425),
            REFUSE, // io_uring_setup
            skipUnless(arm ? 199 : 53),
            REFUSE, // socketpair
            skipUnless(arm ? 203 : 42),
            tcp ? ALLOW : REFUSE, // connect
            skipIf(arm ? 198 : 41),
            ALLOW, // all but socket
            load(16),
            skipIf(tcp ? AF_INET : AF_UNIX),
            REFUSE, // all other families
            load(24),
            and(0xf),
            skipIf(1),
            REFUSE, // all but SOCK_STREAM
            load(32),
            skipUnless(0),
            ALLOW, // the default protocol
            skipIf(6),
            REFUSE, // all but TCP
            ALLOW
        };
    }

    /**
     * Ignores all variants of chmod and chown, and of setxattr and removexattr, which change access control lists.
     * PostgreSQL would not start if the chmod of its socket were refused.
     */
    private static long[] permissionFilter(boolean arm) {
        LongStream calls = arm
                ? LongStream.of(52, 53, 452, 54, 55, 5, 6, 7, 463, 14, 15, 16, 466)
                : LongStream.of(90, 91, 268, 452, 92, 93, 94, 260, 188, 189, 190, 463, 197, 198, 199, 466);
        LongStream.Builder program = LongStream.builder().add(load(0));
        calls.forEach(call -> program.add(skipUnless(call)).add(IGNORE));
        return program.add(ALLOW).build().toArray();
    }

    private static long load(long offset) {
        return offset << 32 | 0x20;
    }

    private static long and(long mask) {
        return mask << 32 | 0x54;
    }

    private static long skipIf(long value) {
        return value << 32 | 0x0001_0015;
    }

    private static long skipUnless(long value) {
        return value << 32 | 0x0100_0015;
    }

    private static long version() {
        return call("syscall", CREATE_RULESET, 0, 0, ASK_VERSION);
    }

    private static long struct(long... fields) {
        return Arena.global().allocateFrom(JAVA_LONG, fields).address();
    }

    private static long text(String value) {
        return Arena.global().allocateFrom(value).address();
    }

    private static long require(String function, long... arguments) {
        long result = call(function, arguments);
        if (result < 0) {
            throw new IllegalStateException("cannot enter the sandbox: " + function + Arrays.toString(arguments));
        }
        return result;
    }

    /** Always passes five registers, of which the unused ones are zero. */
    private static long call(String function, long... arguments) {
        Linker linker = Linker.nativeLinker();
        MethodHandle handle = linker.downcallHandle(
                linker.defaultLookup().findOrThrow(function),
                FunctionDescriptor.of(ValueLayout.JAVA_INT, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG));
        long[] all = Arrays.copyOf(arguments, 5);
        try {
            return (int) handle.invokeExact(all[0], all[1], all[2], all[3], all[4]);
        } catch (Throwable e) {
            throw new IllegalStateException("cannot call " + function, e);
        }
    }
}
