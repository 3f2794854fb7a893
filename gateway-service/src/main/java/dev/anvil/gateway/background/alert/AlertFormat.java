package dev.anvil.gateway.background.alert;

import dev.anvil.model.finding.Finding;
import dev.anvil.model.finding.Finding.Severity;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Locale;
import java.util.stream.Stream;
import org.apache.hc.client5.http.classic.methods.HttpGet;
import org.apache.hc.client5.http.classic.methods.HttpPost;
import org.apache.hc.client5.http.classic.methods.HttpUriRequestBase;
import org.apache.hc.core5.http.ContentType;
import org.apache.hc.core5.http.io.entity.ByteArrayEntity;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** How a receiver expects its messages. */
enum AlertFormat {
    /** An <a href="https://api.slack.com/messaging/webhooks">incoming webhook</a>. */
    SLACK,
    /** A <a href="https://docs.ntfy.sh/publish/">topic of ntfy</a>. */
    NTFY,
    /** The <a href="https://prometheus.io/docs/alerting/latest/alerts_api/">API of Alertmanager</a>. */
    ALERTMANAGER,
    /** A request every minute, whose absence the receiver reports. */
    HEARTBEAT,
    MAIL;

    /** Alertmanager ends an alert that is not repeated for this long. */
    private static final Duration VALIDITY = Duration.ofHours(1);

    private static final Duration VALIDITY_OF_A_TEST = Duration.ofMinutes(5);

    boolean isUsualFor(URI url) {
        return switch (this) {
            case SLACK ->
                url.getHost().equals("hooks.slack.com") || url.getPath().endsWith("/slack");
            case NTFY -> url.getHost().startsWith("ntfy.");
            case ALERTMANAGER -> url.getPath().endsWith("/api/v2/alerts");
            case HEARTBEAT -> url.getHost().equals("hc-ping.com");
            case MAIL -> true;
        };
    }

    /** Returns whether the message is sent, this long after the previous one. */
    boolean isDue(AlertMessage message, Duration silence) {
        return switch (this) {
            case SLACK, NTFY, MAIL -> message.hasNews() || (message.isUrgent() && silence.toDays() >= 1);
            case ALERTMANAGER -> message.hasNews() || (!message.open().isEmpty() && silence.toMinutes() >= 1);
            case HEARTBEAT -> silence.toMinutes() >= 1;
        };
    }

    HttpUriRequestBase request(URI url, AlertMessage message) {
        return switch (this) {
            case SLACK -> post(url, slack(message), ContentType.APPLICATION_JSON);
            case NTFY -> ntfy(url, message);
            case ALERTMANAGER -> post(url, alertmanager(message), ContentType.APPLICATION_JSON);
            case HEARTBEAT -> new HttpGet(url);
            case MAIL -> throw new IllegalStateException("a mail is not sent by HTTP");
        };
    }

    private static String slack(AlertMessage message) {
        String text = "*" + message.title() + "*\n" + message.text();
        String escaped = text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
        return JsonMapper.shared().createObjectNode().put("text", escaped).toString();
    }

    private static HttpPost ntfy(URI url, AlertMessage message) {
        HttpPost request = post(url, message.text(), ContentType.TEXT_PLAIN.withCharset(StandardCharsets.UTF_8));
        // The text repeats the title, with the characters that a header cannot have.
        request.setHeader("Title", message.title().replaceAll("[^ -~]", "?"));
        request.setHeader("Priority", message.isUrgent() ? "high" : "default");
        request.setHeader(
                "Tags", message.open().stream().anyMatch(Finding::isProblem) ? "warning" : "white_check_mark");
        return request;
    }

    private static String alertmanager(AlertMessage message) {
        ArrayNode alerts = JsonMapper.shared().createArrayNode();
        // The severity is a label, so a problem that became worse is another alert.
        Stream.concat(message.ended().stream(), message.superseded().stream())
                .forEach(finding -> add(alerts, finding, message, Duration.ZERO));
        message.open()
                .forEach(finding -> add(alerts, finding, message, finding.isProblem() ? VALIDITY : VALIDITY_OF_A_TEST));
        return alerts.toString();
    }

    private static void add(ArrayNode alerts, Finding finding, AlertMessage message, Duration validity) {
        ObjectNode alert = alerts.addObject()
                .put("startsAt", message.time().toString())
                .put("endsAt", message.time().plus(validity).toString());
        alert.putObject("labels")
                .put("alertname", "anvil-" + finding.kind())
                .put("region", message.region())
                .put("subject", finding.subject())
                .put("severity", finding.severity() == Severity.BAD ? "critical" : "warning");
        alert.putObject("annotations").put("summary", finding.title()).put("description", finding.explanation());
    }

    private static HttpPost post(URI url, String body, ContentType type) {
        HttpPost request = new HttpPost(url);
        request.setEntity(new ByteArrayEntity(body.getBytes(StandardCharsets.UTF_8), type));
        return request;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
