package dev.anvil.cluster;

import dev.anvil.testkit.Suite;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.stream.Stream;

/** Reads the metrics of a running service, as Prometheus does. */
final class Meters implements AutoCloseable {
    private final HttpClient http = HttpClient.newHttpClient();
    private final HttpRequest scrape;

    /** Reads the metrics of the gateway. For a suite in one process these include all services. */
    Meters(Suite suite) {
        this(suite.value("ANVIL_MANAGEMENT"));
    }

    Meters(String management) {
        scrape = HttpRequest.newBuilder(URI.create(management + "/actuator/prometheus"))
                .timeout(Duration.ofSeconds(20))
                .build();
    }

    /** Returns the sum of all series with this name whose labels contain the text. */
    double sum(String name, String labels) {
        return series(name)
                .filter(line -> line.contains(labels))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
                .sum();
    }

    Stream<String> series(String name) {
        return text().lines().filter(line -> line.startsWith(name + "{") || line.startsWith(name + " "));
    }

    /** Returns the names of all series. */
    Stream<String> names() {
        return text().lines().filter(line -> !line.startsWith("#")).map(line -> line.split("[{ ]", 2)[0]);
    }

    String text() {
        try {
            return http.send(scrape, HttpResponse.BodyHandlers.ofString()).body();
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while metrics were scraped", e);
        }
    }

    @Override
    public void close() {
        http.close();
    }
}
