package dev.anvil.console.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.microsoft.playwright.APIResponse;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.FormData;
import com.microsoft.playwright.options.RequestOptions;
import dev.anvil.client.Json;
import java.awt.Color;
import java.awt.GradientPaint;
import java.awt.Graphics2D;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.imageio.ImageIO;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;

/** Fills a store with the requests that the forms of the console send, so that each page has something to show. */
final class SampleData {
    static final String BUCKET = "reports";
    static final String EMPTY_BUCKET = "archive";
    static final String LOCKED_BUCKET = "contracts";
    static final String SITE_BUCKET = "homepage";
    static final String BRANCH = "homepage-autumn";

    private static final String README = """
            # Reports

            The published reports, one folder for each year.

            | report | state |
            | --- | --- |
            | Third quarter | published |
            | Annual report | %s |
            """;
    private static final String READ_REPORTS = """
            {
              "Version": "2012-10-17",
              "Statement": [{
                "Effect": "Allow",
                "Action": ["s3:GetObject", "s3:ListBucket"],
                "Resource": ["arn:aws:s3:::reports", "arn:aws:s3:::reports/*"]
              }]
            }""";

    /** A page of a signed-in administrator. */
    private final Page page;

    private final String origin;

    SampleData(Page page, String console) {
        this.page = page;
        this.origin = console;
    }

    void create() throws IOException {
        for (String bucket : new String[] {BUCKET, EMPTY_BUCKET, "photos", "website"}) {
            post("/buckets", "name", bucket, "versions", "true");
        }
        post("/buckets", "name", LOCKED_BUCKET, "versions", "true", "lock", "true");
        for (String year : new String[] {"2024", "2025", "2026"}) {
            put(BUCKET, year + "/annual-report.pdf", "application/pdf", new byte[2_100_000]);
        }
        put(BUCKET, "README.md", "text/markdown", README.formatted("planned"));
        put(BUCKET, "README.md", "text/markdown", README.formatted("draft"));
        put(BUCKET, "customers.csv", "text/csv", "name,city\n" + "Ada,Zurich\n".repeat(20));
        put(BUCKET, "headquarters.jpg", "image/jpeg", photo(0));
        put(BUCKET, "annual-report-draft.pdf", "application/pdf", new byte[3_412_000]);
        put(BUCKET, "factory-tour.mp4", "video/mp4", new byte[14_800_000]);
        put(BUCKET, "sales.xlsx", "", new byte[925_000]);
        put(BUCKET, "old.txt", "text/plain", "old");
        delete(BUCKET, List.of("old.txt"));
        put(LOCKED_BUCKET, "lease.txt", "text/plain", "signed");
        for (int number = 0; number < 8; number++) {
            put("photos", "alps-" + (number + 1) + ".jpg", "image/jpeg", photo(number));
        }
        put("website", "index.html", "text/html", "<h1>Hello</h1>");
        post("/buckets/website/public", "open", "true");
        post("/buckets/" + BUCKET + "/object/tags?key=README.md", "tags", "stage=draft\nteam=finance");
        post("/buckets/" + BUCKET + "/settings/lifecycle", "prefix", "logs/", "expire", "30");
        post("/buckets/" + BUCKET + "/settings/cors", "origins", "https://www.example.com", "method", "GET");
        post("/buckets/" + BUCKET + "/settings/tags", "tags", "team=finance");

        createHistory();

        post("/access/groups", "name", "finance");
        post("/access/groups/finance", "action", "attach", "value", "arn:aws:iam::aws:policy/AmazonS3ReadOnlyAccess");
        post("/access/users", "name", "ada");
        post("/access/users/ada", "action", "join", "value", "finance");
        post("/access/users/ada/grants", "level", "WRITE", "bucket", BUCKET, "folder", "2026");
        deleteWithoutPermission("ada");
        post("/access/users/ada/policy", "policy", "read-reports", "document", READ_REPORTS);
        post("/access/roles", "name", "auditor");
        // The next page would show the notice of the last request.
        page.context().clearCookies(new BrowserContext.ClearCookiesOptions().setName("anvil_notice"));
    }

    /** Creates a user that may write to a bucket, and returns its client. */
    S3Client writer(String user, String bucket) {
        post("/access/users", "name", user);
        post("/access/users/" + user + "/grants", "level", "WRITE", "bucket", bucket, "folder", "");
        return clientOf(user);
    }

    private S3Client clientOf(String user) {
        Matcher key = Pattern.compile("KEY_ID=(\\S+)\nAWS_SECRET_ACCESS_KEY=(\\S+)\nAWS_ENDPOINT_URL=(\\S+)")
                .matcher(post("/access/users/" + user + "/keys"));
        assertThat(key.find()).isTrue();
        return S3Client.builder()
                .endpointOverride(URI.create(key.group(3)))
                .region(Region.US_EAST_1)
                .forcePathStyle(true)
                .credentialsProvider(
                        StaticCredentialsProvider.create(AwsBasicCredentials.create(key.group(1), key.group(2))))
                .build();
    }

    private void deleteWithoutPermission(String user) {
        try (S3Client s3 = clientOf(user)) {
            assertThatThrownBy(() ->
                            s3.deleteObject(request -> request.bucket(BUCKET).key("2025/annual-report.pdf")))
                    .hasMessageContaining("Access Denied");
        }
    }

    /** Snapshots, a branch with a conflict, a restore and a deleted bucket. */
    private void createHistory() {
        String site = "/buckets/" + SITE_BUCKET;
        post("/buckets", "name", SITE_BUCKET);
        for (String key :
                List.of("index.html", "pricing.html", "jobs.html", "css/site.css", "blog/2026/spring-release.html")) {
            put(SITE_BUCKET, key, "text/html", ("<p>" + key + "</p>\n").repeat(100));
        }
        post(site + "/activity");
        post(site + "/snapshots", "name", "before-relaunch");
        post(site + "/snapshots/before-relaunch/lock", "until", inThreeMonths());
        put(SITE_BUCKET, "index.html", "text/html", "<h1>Spring sale</h1>");
        put(SITE_BUCKET, "sale.html", "text/html", "<h1>Spring sale</h1>");
        delete(SITE_BUCKET, List.of("jobs.html", "css/site.css"));
        postJson(site + "/history/undelete", Map.of("prefix", "css/", "keys", List.of(), "at", ""));
        post(site + "/snapshots", "name", "spring-sale");
        post(site + "/snapshots/schedule", "schedule", "hourly for 2 days, daily for a month");

        post(site + "/branches", "name", BRANCH, "hours", "168");
        put(BRANCH, "blog/2026/autumn-release.html", "text/html", new byte[18_400]);
        put(BRANCH, "images/team.jpg", "image/jpeg", new byte[412_000]);
        put(BRANCH, "css/site.css", "text/css", new byte[9_100]);
        put(BRANCH, "pricing.html", "text/html", new byte[7_300]);
        delete(BRANCH, List.of("sale.html"));
        try (S3Client job = writer("deploy-job", SITE_BUCKET)) {
            for (String key : List.of("index.html", "pricing.html", "debug.log")) {
                job.putObject(request -> request.bucket(SITE_BUCKET).key(key), RequestBody.fromString("undefined"));
            }
            job.deleteObject(request -> request.bucket(SITE_BUCKET).key("blog/2026/spring-release.html"));
        }
        put(SITE_BUCKET, "pricing.html", "text/html", new byte[7_200]);

        post("/buckets", "name", "old-exports");
        post("/buckets/old-exports/remove");
    }

    /** Returns a value for a field with a date and a time. */
    static String inThreeMonths() {
        return LocalDate.now(ZoneOffset.UTC).plusMonths(3) + "T12:00";
    }

    void delete(String bucket, List<String> keys) {
        postJson("/buckets/" + bucket + "/delete", Map.of("keys", keys));
    }

    /** Returns the time by the clock of the catalogue. */
    String now(String bucket) {
        return Json.parseObject(page.request()
                        .get(origin + "/buckets/" + bucket + "/history/now")
                        .text())
                .get("now")
                .getAsString();
    }

    private void postJson(String path, Map<String, ?> body) {
        send(
                "POST",
                path,
                RequestOptions.create()
                        .setHeader("Content-Type", "application/json")
                        .setData(Json.of(body)));
    }

    String post(String path, String... form) {
        FormData data = FormData.create();
        for (int i = 0; i < form.length; i += 2) {
            data.append(form[i], form[i + 1]);
        }
        return send("POST", path, RequestOptions.create().setForm(data));
    }

    void put(String bucket, String key, String type, String content) {
        put(bucket, key, type, content.getBytes(StandardCharsets.UTF_8));
    }

    void put(String bucket, String key, String type, byte[] content) {
        send(
                "PUT",
                "/buckets/" + bucket + "/uploads/whole?key=" + URLEncoder.encode(key, StandardCharsets.UTF_8) + "&type="
                        + URLEncoder.encode(type, StandardCharsets.UTF_8),
                RequestOptions.create()
                        .setHeader("Content-Type", "application/octet-stream")
                        .setData(content));
    }

    private String send(String method, String path, RequestOptions request) {
        APIResponse response = page.request()
                .fetch(
                        origin + path,
                        request.setMethod(method).setHeader("Origin", origin).setMaxRedirects(0));
        assertThat(response.status())
                .as("%s %s: %s", method, path, response.text())
                .isLessThan(400);
        String text = response.text();
        response.dispose();
        return text;
    }

    /** Mountains, which differ with the number. */
    static byte[] photo(int number) throws IOException {
        BufferedImage image = new BufferedImage(900, 600, BufferedImage.TYPE_INT_RGB);
        Graphics2D drawing = image.createGraphics();
        drawing.setPaint(new GradientPaint(
                0, 0, new Color(0x2B5EA7), 0, 600, Color.getHSBColor(0.6f + number * 0.07f, 0.35f, 0.92f)));
        drawing.fillRect(0, 0, 900, 600);
        drawing.setPaint(new Color(0x2A3C50));
        drawing.fillPolygon(new int[] {0, 320 - 30 * number, 640}, new int[] {600, 260, 600}, 3);
        drawing.setPaint(new Color(0x1E2B3A));
        drawing.fillPolygon(new int[] {380, 660, 900}, new int[] {600, 320 - 20 * number, 600}, 3);
        drawing.dispose();
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        ImageIO.write(image, "jpg", file);
        return file.toByteArray();
    }
}
