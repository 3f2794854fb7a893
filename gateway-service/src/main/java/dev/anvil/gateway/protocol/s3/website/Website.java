package dev.anvil.gateway.protocol.s3.website;

import dev.anvil.catalogue.bucket.Bucket;
import dev.anvil.catalogue.bucket.BucketSetting;
import dev.anvil.gateway.backend.cache.ParsedSettings;
import dev.anvil.s3.xml.XmlElement;
import dev.anvil.s3.xml.XmlReader;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/**
 * The website configuration of a bucket. A redirect of all requests is a rule without conditions.
 *
 * @param index the name of the index document in every folder
 * @param errorDocument the key of the page for errors of the client
 */
record Website(String index, Optional<String> errorDocument, List<RoutingRule> rules) {
    private static final ParsedSettings<Optional<Website>> PARSED =
            new ParsedSettings<>(bucket -> bucket.setting(BucketSetting.WEBSITE).map(Website::parse));

    Website {
        rules = List.copyOf(rules);
    }

    static Optional<Website> of(Bucket bucket) {
        return PARSED.of(bucket);
    }

    /** Returns the key of the object for a path, which is the index document for a folder. */
    String keyOf(String path) {
        return path.isEmpty() || path.endsWith("/") ? path + index : path;
    }

    /** Returns the first rule for the path. Rules that would redirect to the same URL again are ignored. */
    Optional<RoutingRule> rule(String path, int errorStatus, String scheme) {
        return rules.stream()
                .filter(rule -> rule.appliesTo(path, errorStatus))
                .filter(rule -> !rule.redirectsToItself(path, scheme))
                .findFirst();
    }

    private static Website parse(String document) {
        XmlElement root = XmlReader.parse(document.getBytes(StandardCharsets.UTF_8));
        List<XmlElement> rules = root.child("RoutingRules")
                .map(list -> list.children("RoutingRule"))
                .orElse(List.of());
        return new Website(
                root.child("IndexDocument").flatMap(page -> page.text("Suffix")).orElse("index.html"),
                root.child("ErrorDocument").flatMap(page -> page.text("Key")),
                root.child("RedirectAllRequestsTo")
                        .map(redirect -> List.of(RoutingRule.of(Optional.empty(), redirect)))
                        .orElseGet(() -> rules.stream()
                                .flatMap(rule -> rule
                                        .child("Redirect")
                                        .map(redirect -> RoutingRule.of(rule.child("Condition"), redirect))
                                        .stream())
                                .toList()));
    }
}
