package dev.anvil.gateway.protocol.s3.website;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anvil.gateway.memory.MemoryGateway;
import dev.anvil.gateway.memory.Reply;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WebsiteHandlerTest {
    private static final String INDEX = "<IndexDocument><Suffix>index.html</Suffix></IndexDocument>";
    private static final String ERROR = "<ErrorDocument><Key>error.html</Key></ErrorDocument>";

    private final MemoryGateway gateway = new MemoryGateway();

    @BeforeEach
    void createSite() {
        gateway.send("PUT", "/site");
        allow("s3:GetObject", "site/*");
        put("index.html", "home");
        put("docs/index.html", "documents");
        put("error.html", "sorry");
    }

    @AfterEach
    void close() {
        gateway.close();
    }

    @Test
    void servesIndexDocumentsForFolders() {
        configure(INDEX);
        assertThat(browse("").text()).isEqualTo("home");
        assertThat(browse("docs/").text()).isEqualTo("documents");
        assertThat(browse("docs/index.html").text()).isEqualTo("documents");
    }

    @Test
    void redirectsToTheFolderOnlyIfItHasAnIndexDocument() {
        configure(INDEX);
        assertRedirect(browse("docs"), 302, "/docs/");
        assertThat(browse("other").status()).isEqualTo(403);
    }

    @Test
    void folderRedirectStaysOnTheHost() {
        configure(INDEX);
        put("%2Fevil.example/index.html", "");
        assertRedirect(browse("/evil.example"), 302, "/%2Fevil.example/");
    }

    @Test
    void evaluatesConditionsAndRanges() {
        configure(INDEX + ERROR);
        String tag = browse("").header("ETag");
        assertThat(browse("", "if-none-match", tag).status()).isEqualTo(304);
        assertThat(browse("", "range", "bytes=1-2").text()).isEqualTo("om");
    }

    @Test
    void errorDocumentHasTheStatusOfTheErrorAndIgnoresConditions() {
        configure(INDEX + ERROR);
        allow("s3:ListBucket", "site");
        String tag = browse("error.html").header("ETag");
        Reply missing = browse("nothing", "if-none-match", tag, "range", "bytes=0-1");
        assertThat(missing.status()).isEqualTo(404);
        assertThat(missing.text()).isEqualTo("sorry");
        assertThat(missing.header("x-amz-error-code")).isEqualTo("NoSuchKey");
    }

    @Test
    void doesNotRevealWhetherAPrivateObjectExists() {
        configure(INDEX + ERROR);
        gateway.send("DELETE", "/site?policy");
        Reply existing = browse("index.html");
        Reply missing = browse("missing.html");
        assertThat(existing.status()).isEqualTo(403);
        assertThat(existing.text()).contains("<li>Code: AccessDenied</li>").doesNotContain("home", "sorry");
        assertThat(existing.text()).isEqualTo(missing.text());
        assertThat(browse("docs").text()).isEqualTo(missing.text());
    }

    @Test
    void escapesKeysInErrorPages() {
        configure(INDEX);
        allow("s3:ListBucket", "site");
        Reply page = browse("<script>alert(1)</script>");
        assertThat(page.status()).isEqualTo(404);
        assertThat(page.header("content-type")).isEqualTo("text/html; charset=utf-8");
        assertThat(page.text())
                .contains("<h1>404 Not Found</h1>", "<li>Key: &lt;script&gt;alert(1)&lt;/script&gt;</li>")
                .doesNotContain("<script>");
    }

    @Test
    void bucketsWithoutAConfigurationHaveNoWebsite() {
        assertThat(browse("index.html").code()).isEqualTo("NoSuchWebsiteConfiguration");
        assertThat(gateway.browse("missing", "").code()).isEqualTo("NoSuchBucket");
        assertThat(gateway.browse("-", "").code()).isEqualTo("NoSuchBucket");
    }

    @Test
    void redirectsAllRequests() {
        configure("<RedirectAllRequestsTo><HostName>www.example.com</HostName></RedirectAllRequestsTo>");
        assertRedirect(browse(""), 301, "http://www.example.com/");
        assertRedirect(browse("a b/ü"), 301, "http://www.example.com/a%20b/%C3%BC");
        configure("<RedirectAllRequestsTo><HostName>www.example.com</HostName><Protocol>https</Protocol>"
                + "</RedirectAllRequestsTo>");
        assertRedirect(browse("x"), 301, "https://www.example.com/x");
    }

    @Test
    void objectsCanRedirect() {
        configure(INDEX);
        gateway.send("PUT", "/site/old", "", "x-amz-website-redirect-location", "https://example.com/new?x=1");
        assertRedirect(browse("old"), 301, "https://example.com/new?x=1");
    }

    @ParameterizedTest
    @CsvSource({
        "<ReplaceKeyPrefixWith>new/</ReplaceKeyPrefixWith>, old/a&b, /new/a%26b",
        "<ReplaceKeyPrefixWith>#!/</ReplaceKeyPrefixWith>, old/a, /#!/a",
        "<ReplaceKeyPrefixWith/>, old//evil.example, /%2Fevil.example",
        "<ReplaceKeyWith>a.html?from=old</ReplaceKeyWith>, old/b, /a.html?from=old",
        "<HostName>example.com</HostName>, old/b, http://example.com/old/b",
        "<Protocol>https</Protocol>, old/b, https://s3.example.org/old/b",
        "<HostName>a&#13;&#10;b: c</HostName>, old/b, http://a%0D%0Ab:%20c/old/b",
    })
    void rulesRedirectByPrefix(String redirect, String path, String location) {
        configure(INDEX + rule("<KeyPrefixEquals>old/</KeyPrefixEquals>", redirect));
        assertRedirect(browse(path), 301, location);
        assertThat(browse("").text()).isEqualTo("home");
    }

    @Test
    void rulesRedirectByErrorCode() {
        configure(INDEX
                + ERROR
                + rule(
                        "<HttpErrorCodeReturnedEquals>403</HttpErrorCodeReturnedEquals>",
                        "<ReplaceKeyWith>missing.html</ReplaceKeyWith><HttpRedirectCode>307</HttpRedirectCode>"));
        assertRedirect(browse("nothing"), 307, "/missing.html");
        assertThat(browse("missing.html").text())
                .as("does not redirect to itself")
                .isEqualTo("sorry");
    }

    private void configure(String content) {
        assertThat(gateway.send("PUT", "/site?website", "<WebsiteConfiguration>" + content + "</WebsiteConfiguration>")
                        .status())
                .isEqualTo(200);
    }

    private static String rule(String condition, String redirect) {
        return "<RoutingRules><RoutingRule><Condition>" + condition + "</Condition><Redirect>" + redirect
                + "</Redirect></RoutingRule></RoutingRules>";
    }

    private void allow(String action, String resource) {
        String statement = "{\"Effect\":\"Allow\",\"Principal\":\"*\",\"Action\":\"" + action
                + "\",\"Resource\":\"arn:aws:s3:::" + resource + "\"}";
        String objects = "{\"Effect\":\"Allow\",\"Principal\":\"*\",\"Action\":\"s3:GetObject\","
                + "\"Resource\":\"arn:aws:s3:::site/*\"}";
        assertThat(gateway.send("PUT", "/site?policy", "{\"Statement\":[" + objects + "," + statement + "]}")
                        .status())
                .isEqualTo(204);
    }

    private void put(String key, String text) {
        assertThat(gateway.send("PUT", "/site/" + key, text).status()).isEqualTo(200);
    }

    private Reply browse(String path, String... headers) {
        return gateway.browse("site", path, headers);
    }

    private static void assertRedirect(Reply reply, int status, String location) {
        assertThat(reply.status()).isEqualTo(status);
        assertThat(reply.header("Location")).isEqualTo(location);
    }
}
