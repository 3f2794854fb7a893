package dev.anvil.testkit.run;

import dev.anvil.testkit.Level;
import dev.anvil.testkit.Seed;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;

/**
 * The arguments of {@code anvil test}.
 *
 * @param levels the levels, which run one after the other; empty if the names alone select the tests
 * @param names modules, test classes and methods
 */
record Options(
        List<Level> levels,
        List<String> names,
        long seed,
        boolean strict,
        boolean coverage,
        boolean resume,
        boolean status,
        List<String> forMaven) {
    static final String USAGE = """
            Usage: ./anvil test [--rules | --strict | --ci | --long [PART...]] [NAME...] [--seed N] [-DPROPERTY=VALUE...]
            Builds Anvil and runs tests. The complete output is written to target/test-run.

              (nothing)    %s
              --strict     the same with static analysis; a skipped test is a failure
              --rules      %s
              --ci         %s
                           (.ci/run installs their tools, and runs --rules, --strict and --ci)
              --long       all parts below, with a new seed; `.ci/install long` installs their tools
              --resume     with --long: leaves out the parts that have passed on this code
              --status     with --long: runs nothing, and shows the last commit on which each part has passed
              --coverage   the tests of the services and libraries, with a report in target/coverage
              NAME         only a module, class or method: gateway-service, UpIT, 'SdkIT#method'
              --seed N     the seed of all random choices; by default %d

            The parts of --long, whose names `--long --list` prints:
            %s""".formatted(
                    Level.QUICK.content(),
                    Level.RULES.content(),
                    Level.CI.content(),
                    Seed.value(),
                    Level.longParts().stream()
                            .map(part -> "  %-12s %s".formatted(part, part.content()))
                            .collect(Collectors.joining("\n")));

    /** @throws IllegalArgumentException with a message for the user */
    static Options parse(List<String> arguments) {
        List<Level> parts = new ArrayList<>();
        List<String> names = new ArrayList<>();
        List<String> forMaven = new ArrayList<>();
        Optional<Long> seed = Optional.empty();
        String mode = "";
        boolean resume = false;
        boolean status = false;
        for (Iterator<String> rest = arguments.iterator(); rest.hasNext(); ) {
            String argument = rest.next();
            Optional<Level> part = longPart(argument);
            if (argument.matches("--(rules|strict|ci|long|coverage)")) {
                require(mode.isEmpty(), mode + " and " + argument + " cannot be combined");
                mode = argument;
            } else if (argument.equals("--resume")) {
                resume = true;
            } else if (argument.equals("--status")) {
                status = true;
            } else if (argument.equals("--seed")) {
                seed = Optional.of(parseSeed(rest.hasNext() ? rest.next() : ""));
            } else if (argument.startsWith("-D" + Seed.PROPERTY + "=")) {
                seed = Optional.of(parseSeed(argument.substring(argument.indexOf('=') + 1)));
            } else if (argument.startsWith("-")) {
                require(!argument.startsWith("--"), "there is no option " + argument);
                forMaven.add(argument);
            } else if (mode.equals("--long") && part.isPresent()) {
                parts.add(part.get());
            } else {
                names.add(argument.replaceAll("/$", ""));
            }
        }
        require(names.isEmpty() || !mode.equals("--coverage"), "--coverage takes no names");
        boolean isLong = mode.equals("--long");
        require(!isLong || names.isEmpty() || !parts.isEmpty(), "--long has no part " + String.join(", ", names));
        require(isLong || !(resume || status), "--resume and --status need --long");
        List<Level> levels = switch (mode) {
            case "--rules" -> List.of(Level.RULES);
            case "--long" -> parts.isEmpty() ? Level.longParts() : parts;
            case "--ci" -> List.of(Level.CI);
            case "--coverage" -> List.of();
            default -> names.isEmpty() ? List.of(Level.QUICK) : List.of();
        };
        return new Options(
                levels,
                names,
                seed.orElseGet(() -> isLong ? new Random().nextLong(1_000_000_000) : Seed.value()),
                mode.equals("--strict"),
                mode.equals("--coverage"),
                resume,
                status,
                forMaven);
    }

    /** A skipped test lacks a tool or a right. That is normal on a laptop, but not where a change is judged. */
    boolean allowsSkips() {
        return !strict && !coverage && (levels.isEmpty() || levels.equals(List.of(Level.QUICK)));
    }

    /** A name or a property may leave out or shorten tests. */
    boolean runsWholeParts() {
        return names.isEmpty() && forMaven.isEmpty();
    }

    boolean analyses() {
        return strict || levels.contains(Level.CI);
    }

    private static Optional<Level> longPart(String name) {
        return Level.longParts().stream()
                .filter(part -> part.toString().equals(name))
                .findAny();
    }

    private static long parseSeed(String text) {
        require(text.matches("-?\\d{1,19}"), "the seed must be a number, not '" + text + "'");
        return Long.parseLong(text);
    }

    private static void require(boolean condition, String message) {
        if (!condition) {
            throw new IllegalArgumentException(message);
        }
    }
}
